/* Imports a register: reads all rows, asks what they mean, shows the outcome, and records them. */
#include "cli/workshop/import/register.h"

#include <stdlib.h>
#include <string.h>

#include "cli/core/output/progress.h"
#include "cli/workshop/files/cell.h"
#include "proto/base/array.h"

/* All rows are in memory, at about 1 kB each. */
#define ROWS_MAX 300000
/* The most rows of one device. They are compared with the log together. */
#define STAYS_MAX (PLANS_MAX / 4)

static int refuse_row(struct register_import *r, struct register_row *row, const struct fault *why,
		      struct fault *f)
{
	const struct fault copy = *why;
	row->is_refused = true;
	r->count[COUNT_REFUSED]++;
	r->listing->list.line = row->line;
	return listing_refuse_row(r->listing, &row->cells, &copy, f);
}

/* --- reading --- */

/* A value for all rows fills the empty cells. register_learn() applies the type of donor. */
static int add_fixed(const struct list *l, struct fields *cells, struct fault *f)
{
	for (unsigned k = 0; k < l->fixed.count; k++) {
		const struct field *one = &l->fixed.at[k];
		const char *name = strcmp(one->name, "date") ? one->name : "arrived_on";
		const bool is_skipped = !strcmp(name, "donor_type")
					|| (!strncmp(name, "price", 5)
					    && (fields_value(cells, "price")
						|| fields_value(cells, "price_cents")));
		if (!is_skipped && !fields_value(cells, name)
		    && fields_add(cells, name, one->value, f) < 0)
			return -1;
	}
	return 0;
}

static int clean_row(struct register_import *r, struct register_row *row, struct fault *f)
{
	static const char *const identifier[] = { "imei", "serial", "uuid", "label", "asset_tag" };
	const struct list *l = &r->listing->list;
	struct fields *cells = &row->cells;
	row_make_plain(cells);
	for (unsigned k = cells->count; k-- > 0;) {
		const struct field *c = &cells->at[k];
		/* Another decimal sign is no correction. */
		if (!strcmp(c->name, "price_cents") && strchr(c->value, '.'))
			*strchr(c->value, '.') = ',';
		if (!*c->value
		    || (cell_is_unknown(c->value)
			&& (strcmp(c->name, "status") != 0 || *c->value == '-')))
			fields_drop_at(cells, k);
	}
	if (add_fixed(l, cells, f) < 0 || row_take_imeis(l, cells, f) < 0
	    || row_take_type(cells, f) < 0 || row_take_disks(l, cells, f) < 0)
		return -1;
	/* The inventory numbers of a register are the workshop's own. */
	if ((fields_value(cells, "asset_tag") || fields_value(cells, "label"))
	    && !fields_value(cells, "scope")
	    && fields_add(cells, "scope", r->batch->id_name, f) < 0)
		return -1;
	if (recording_ignores_serial(cells))
		fields_drop(cells, "serial");
	for (size_t k = 0; !*row->key && k < sizeof identifier / sizeof *identifier; k++) {
		if (fields_value(cells, identifier[k]))
			ident_query(fields_value(cells, identifier[k]), row->key);
	}
	return *row->key ? recording_keep_maker(cells, f)
			 : fault_set(f, FAULT_INPUT,
				     "the row does not identify a device. Add its serial number, "
				     "or a column of inventory numbers");
}

/* Returns 1, 0 at the end of the list, or -1. */
static int read_row(struct register_import *r, struct fault *f)
{
	struct list *l = &r->listing->list;
	struct fault why;
	if (!ARRAY_MORE(r->row, r->row_count, r->row_capacity))
		return fault_set(f, FAULT_IO, "no memory");
	struct register_row *row = memset(&r->row[r->row_count], 0, sizeof *row);
	const int got = list_next(l, &row->cells, f);
	if (got == 0)
		return 0;
	r->row_count++;
	row->line = l->line;
	if (clean_row(r, row, got < 0 ? &why : f) < 0 || got < 0)
		return f->code != FAULT_INPUT || refuse_row(r, row, f, f) < 0 ? -1 : 1;
	listing_remark(r->listing, &row->cells);
	return register_learn(r, &row->cells, f) < 0 ? -1 : 1;
}

static int compare_rows(const void *left, const void *right)
{
	const struct register_row *a = left, *b = right;
	const char *x = fields_value(&a->cells, "arrived_on"),
		   *y = fields_value(&b->cells, "arrived_on");
	const int by_key = strcmp(a->key, b->key), by_date = strcmp(x ? x : "", y ? y : "");
	return by_key ? by_key : by_date ? by_date : (a->line > b->line) - (a->line < b->line);
}

static int read_rows(struct register_import *r, struct fault *f)
{
	struct listing *i = r->listing;
	struct list *l = &i->list;
	if (i->rows > ROWS_MAX)
		return fault_set(f, FAULT_LIMIT,
				 "a list with histories can have at most %d rows. Split it by year",
				 ROWS_MAX);
	for (struct column *c = l->column; c < l->column + l->columns; c++) {
		if (!c->passed || c->passed == PASSED_SCOPE)
			c->passed = register_reads(c->is.field) ? PASSED_NOT : PASSED_REMARK;
	}
	l->omits_fixed = true;
	l->donor_owns = false;
	if (fields_say(&l->fixed, f, "donor", i->import->donor, "sensitivity",
		       i->import->sensitivity ? word_of(&trac__sensitivity__descriptor,
							i->import->sensitivity, false)
					      : NULL,
		       NULL)
	    < 0)
		return -1;
	int rc = list_check_serials(l, f) < 0 || list_again(l, f) < 0 ? -1 : 1;
	while (rc > 0)
		rc = read_row(r, f);
	if (r->row_count)
		qsort(r->row, r->row_count, sizeof *r->row, compare_rows);
	return rc;
}

/* --- comparing with the log, some rows at a time --- */

struct chunk {
	unsigned count;
	struct row_plan plan[PLANS_MAX];
	char *name[2 * PLANS_MAX];
	struct query query;
};

typedef int plan_visit(struct register_import *r, const struct row_plan *p, struct fault *f);

static int fill_chunk(struct register_import *r, struct chunk *c, unsigned *next, struct fault *f)
{
	for (unsigned stays = 0; *next < r->row_count; ++*next) {
		struct register_row *row = &r->row[*next];
		stays = *next && !strcmp(row[-1].key, row->key) ? stays + 1 : 0;
		if (!stays && c->count + STAYS_MAX >= PLANS_MAX)
			break;
		if (row->is_refused)
			continue;
		struct row_plan *p = &c->plan[c->count];
		p->row = row;
		if (stays >= STAYS_MAX)
			fault_set(f, FAULT_INPUT,
				  "more than %d rows have this serial number. Check the labels",
				  STAYS_MAX);
		if (stays < STAYS_MAX && row_plan_make(r, p, f) == 0) {
			c->count++;
			continue;
		}
		row_plan_clear(p);
		if (f->code == FAULT_IO || refuse_row(r, row, f, f) < 0)
			return -1;
	}
	return 0;
}

static int visit_chunk(struct register_import *r, struct chunk *c, plan_visit *visit,
		       struct fault *f)
{
	struct query_request q = { .client = &r->batch->client, .list = c->name, .is_local = true };
	const struct row_plan *last = NULL;
	for (const struct row_plan *p = c->plan; p < c->plan + c->count; p++) {
		c->name[q.count++] = p->row->key;
		if (*p->row->former)
			c->name[q.count++] = p->row->former;
	}
	int rc = row_plans_identify(r, c->plan, c->count, f) < 0 ? -1 : query_run(&c->query, &q, f);
	if (rc == 0 && c->query.view.bundle.message->cut)
		rc = fault_set(f, FAULT_LIMIT,
			       "a device near %s has too many events to be compared with the list. "
			       "Remove its row: trac status names it",
			       c->name[0]);
	for (struct row_plan *p = c->plan; rc == 0 && p < c->plan + c->count; p++) {
		last = last && !strcmp(last->row->key, p->row->key) ? last : NULL;
		if (p + 1 < c->plan + c->count && !strcmp(p[1].row->key, p->row->key))
			p->later = p + 1;
		if (row_plan_match(r, p, last, &c->query.view, f) < 0) {
			rc = refuse_row(r, p->row, f, f);
			continue;
		}
		last = p;
		rc = visit(r, p, f);
	}
	return rc;
}

static int visit_rows(struct register_import *r, plan_visit *visit, const char *activity,
		      struct fault *f)
{
	struct progress progress;
	int rc = 0;
	progress_start(&progress, activity, observer_explains());
	for (unsigned next = 0; rc == 0 && next < r->row_count;) {
		struct chunk c = { 0 };
		rc = fill_chunk(r, &c, &next, f);
		if (rc == 0 && c.count)
			rc = visit_chunk(r, &c, visit, f);
		for (unsigned k = 0; k < c.count; k++)
			row_plan_clear(&c.plan[k]);
		query_clear(&c.query);
		progress_update(&progress, next, r->row_count, next);
	}
	progress_end(&progress);
	return rc;
}

/* --- the import --- */

static int preview(struct register_import *r, struct fault *f)
{
	struct listing *i = r->listing;
	struct text_table table[REGISTER_TABLES];
	int rc = 0;
	if (read_rows(r, f) < 0 || listing_show(i, f) < 0)
		return -1;
	listing_tell(i);
	if (register_ask(r, f) < 0 || register_find_former(r, f) < 0
	    || visit_rows(r, register_predict, _("checking"), f) < 0)
		return -1;
	json_object_update_new(i->history, register_outcome(r));
	i->good = r->row_count - i->bad;
	i->back = r->count[COUNT_UNDONE];
	register_tabulate(i->history, i->c->french, table);
	for (unsigned k = 0; k < REGISTER_TABLES; k++) {
		observer_explain("%s", table[k].text.used ? "\n" : "");
		rc |= observer_show_table(&table[k], f);
	}
	observer_explain("\n");
	return rc;
}

static int record(struct register_import *r, struct fault *f)
{
	struct listing *i = r->listing;
	const bool has_changes = r->count[COUNT_NEW] || r->count[COUNT_CORRECTED]
				 || r->count[COUNT_WITHDRAWN];
	if (has_changes && i->asks
	    && listing_ask_yes(i, _("Record the list as shown? yes or no: "),
			       _("Check the warnings above. If you answer no, nothing is recorded, "
				 "and you can correct the list and import it again."),
			       f)
		       < 0)
		return -1;
	/* The preview has counted the alarms. */
	r->batch->options.reports_warnings = false;
	r->batch->options.no_names = i->import->no_names;
	r->batch->result.known_before = r->count[COUNT_UNCHANGED];
	if (batch_check_space(r->batch, f) < 0 || register_save_answers(r, f) < 0
	    || listing_store_notes(i, f) < 0
	    || (has_changes && visit_rows(r, row_plan_record, _("importing"), f) < 0)
	    || batch_send(r->batch, f) < 0)
		return -1;
	return register_save_rows(r, f) < 0 ? -1 : listing_record_details(i, f);
}

int register_import(struct listing *i, struct fault *f)
{
	struct register_import r = { .listing = i,
				     .batch = &i->import->batch,
				     .home = i->c->home,
				     .meanings = json_object(),
				     .questions = json_array(),
				     .corrections = json_array() };
	i->history = json_pack("{s:O}", "questions", r.questions);
	int rc = import_connect(i->import, true, f) < 0 ? -1 : preview(&r, f);
	if (rc == 0 && !i->import->dry)
		rc = record(&r, f);
	for (unsigned k = 0; k < r.row_count; k++)
		fields_clear(&r.row[k].cells);
	free(r.row);
	json_decref(r.meanings);
	json_decref(r.questions);
	json_decref(r.corrections);
	return rc;
}
