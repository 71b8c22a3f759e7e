/* Imports a register: reads all rows, finds the questions and the outcome, and records the rows. */
#include "cli/workshop/lists/register.h"

#include <stdlib.h>
#include <string.h>

#include "cli/core/output/clock.h"
#include "cli/core/output/progress.h"
#include "cli/core/output/text.h"
#include "cli/workshop/files/cell.h"
#include "proto/base/array.h"
#include "proto/input/value.h"

/* --- reading --- */

static bool is_donor_cell(const char *name)
{
	return !strcmp(name, "donor_name") || !strcmp(name, "donor_number");
}

/* A value for all rows fills the empty cells. The type of donor and the date apply later. */
static int add_fixed(const struct list *l, struct fields *cells, struct fault *f)
{
	const char *name_of_all = list_fixed(l, "donor_name"), *donor = row_donor(cells);
	const bool has_other_donor = *donor && !(name_of_all && title_equal(name_of_all, donor));
	for (unsigned k = 0; k < l->fixed.count; k++) {
		const struct field *one = &l->fixed.at[k];
		const char *name = one->name;
		const bool is_skipped = !strcmp(name, "donor_type") || !strcmp(name, "date")
					|| (has_other_donor && is_donor_cell(name))
					|| (!strncmp(name, "price", 5)
					    && (fields_value(cells, "price")
						|| fields_value(cells, "price_cents")));
		if (!is_skipped && !fields_value(cells, name)
		    && fields_add(cells, name, one->value, f) < 0)
			return -1;
	}
	return 0;
}

/* A cell of dates may be a tick. An unticked one states nothing, except about a wipe. */
static bool is_unticked(const struct field *cell)
{
	const size_t size = strlen(cell->name);
	return size > 3 && !strcmp(cell->name + size - 3, "_on") && *cell->name != 'w'
	       && !cell_has_date(cell->value) && cell_answer("is_reset", cell->value) == ANSWER_NO;
}

/* Without a status, the name of a sheet or a recipient may show that the device has left. */
static int imply_status(const struct list *l, struct fields *cells, struct fault *f)
{
	const struct tab *tab = list_tab(l, l->line);
	const char *status = row_status(cells), *name = tab ? tab->sheet->name : "";
	const bool is_in_stock = !strcmp(status, "stock");
	if (fields_value(cells, "status") || (*status && !is_in_stock))
		return 0;
	const char *known = register_known_status(name);
	if (known ? strcmp(known, "stock") != 0 || is_in_stock
		  : l->tabs > 1 && !strpbrk(name, "0123456789") && !list_column(l, "status"))
		return fields_add(cells, "status", name, f);
	return is_in_stock && (fields_value(cells, "recipient") || fields_value(cells, "person"))
		       ? fields_add(cells, "status", STATUS_OF_RECIPIENT, f)
		       : 0;
}

/* A last name and a first name may have a column each. */
static int join_names(struct fields *cells, struct fault *f)
{
	struct buffer name = { .max = CSV_ROW_MAX };
	for (unsigned k = 0; k < cells->count;) {
		if (strcmp(cells->at[k].name, "recipient") != 0) {
			k++;
			continue;
		}
		write_format(&name, "%s%s", name.used ? " " : "", cells->at[k].value);
		fields_drop_at(cells, k);
	}
	const int rc = name.used ? fields_add(cells, "recipient", text_end(&name), f) : 0;
	buffer_clear(&name);
	return rc;
}

static int clean_row(struct register_import *r, struct fields *cells, char key[TEXT_MAX + 1],
		     struct fault *f)
{
	static const char *const identifier[] = { "imei", "serial", "uuid", "label", "asset_tag" };
	const struct list *l = &r->plan->list;
	row_make_plain(cells);
	for (unsigned k = cells->count; k-- > 0;) {
		const struct field *c = &cells->at[k];
		/* Another decimal sign is no correction. */
		if (!strcmp(c->name, "price_cents") && strchr(c->value, '.'))
			*strchr(c->value, '.') = ',';
		if (!*c->value || is_unticked(c)
		    || (cell_is_unknown(c->value)
			&& (strcmp(c->name, "status") != 0 || *c->value == '-')))
			fields_drop_at(cells, k);
	}
	if (join_names(cells, f) < 0 || add_fixed(l, cells, f) < 0
	    || lists_take_imeis(l, cells, f) < 0 || row_take_type(r->plan, cells, f) < 0
	    || row_take_disks(l, cells, f) < 0 || imply_status(l, cells, f) < 0)
		return -1;
	/* The inventory numbers of a register are the workshop's own. */
	if ((fields_value(cells, "asset_tag") || fields_value(cells, "label"))
	    && !fields_value(cells, "scope")
	    && fields_add(cells, "scope", r->batch->id_name, f) < 0)
		return -1;
	if (recording_ignores_serial(cells))
		fields_drop(cells, "serial");
	for (size_t k = 0; !*key && k < sizeof identifier / sizeof *identifier; k++) {
		if (fields_value(cells, identifier[k]))
			ident_query(fields_value(cells, identifier[k]), key);
	}
	return *key ? recording_keep_maker(cells, f)
		    : fault_set(f, FAULT_INPUT,
				"the row does not identify a device. Add its serial number, "
				"or a column of inventory numbers");
}

/* Returns 1, 0 at the end of the list, or -1. */
static int read_row(struct register_import *r, struct fault *f)
{
	struct list_plan *plan = r->plan;
	char key[TEXT_MAX + 1] = "";
	struct fault why;
	ARRAY_MORE(r->row, r->row_count, r->row_capacity);
	struct register_row *row = memset(&r->row[r->row_count], 0, sizeof *row);
	const int got = list_next(&plan->list, &row->cells, f);
	const bool is_struck = got != 0 && list_is_struck(&plan->list);
	r->count[COUNT_STRUCK] += is_struck;
	if (got == 0 || (is_struck && !plan_setting_is(plan, MAP_STRUCK, "read"))) {
		fields_clear(&row->cells);
		return got != 0;
	}
	r->row_count++;
	row->line = plan->list.line;
	row->lacks_type = types_lacks_answer(plan);
	const bool is_good = clean_row(r, &row->cells, key, got < 0 ? &why : f) == 0 && got > 0;
	row->key = strdup(key);
	if (!is_good && f->code != FAULT_INPUT)
		return -1;
	if (!is_good) {
		register_refuse_row(r, row, f);
		return 1;
	}
	if (row_take_remarks(&plan->list, &row->cells, &row->notes, f) < 0)
		return -1;
	return register_learn(r, &row->cells, f) < 0 ? -1 : 1;
}

/* Returns the donor that all rows name, or NULL. The first reading has found it. */
static const char *find_only_donor(const struct list *l)
{
	const struct column *c = list_column(l, "donor_name");
	return c && !c->differs && c->filled == c->rows ? c->first : NULL;
}

/* Takes the donor and the sensitivity from the options, or else from the lines of the mapping. */
static int fix_donor(struct list_plan *plan, struct fault *f)
{
	const char *home = plan->request->home, *siret = plan_setting(plan, MAP_SIRET),
		   *data = plan_setting(plan, MAP_DATA);
	const ProtobufCEnumDescriptor *e = &trac__sensitivity__descriptor;
	struct lists_options *o = &plan->option;
	struct donor known;
	if (!*o->donor && siret && *siret && donor_typed(home, siret, o->donor, f) < 0)
		return fault_prefix(f, "%s", MAP_SIRET);
	if (!o->sensitivity && data && *data
	    && value_word(MAP_DATA, e, data, &o->sensitivity, f) < 0)
		return -1;
	const char *name = o->donor_name ? o->donor_name : plan_setting(plan, MAP_DONOR_NAME);
	name = name && *name ? name : *o->donor ? find_only_donor(&plan->list) : NULL;
	if (name && *o->donor && donor_find_both(home, name, o->donor, &known, f) < 0)
		return -1;
	return fields_say(&plan->list.fixed, f, name ? "donor_number" : "donor", o->donor,
			  "donor_name", name, "sensitivity", word_of(e, o->sensitivity, false),
			  NULL);
}

static int read_rows(struct register_import *r, struct fault *f)
{
	struct list *l = &r->plan->list;
	for (struct column *c = l->column; c < l->column + l->columns; c++) {
		if (!c->passed || c->passed == PASSED_SCOPE)
			c->passed = register_reads(c->is.field) ? PASSED_NOT : PASSED_REMARK;
	}
	l->omits_fixed = l->reads_struck = true;
	l->donor_owns = false;
	int rc = fix_donor(r->plan, f) < 0 || list_check_serials(l, f) < 0 || list_again(l, f) < 0
			 ? -1
			 : 1;
	while (rc > 0)
		rc = read_row(r, f);
	return rc;
}

/* --- comparing with the log, some rows at a time --- */

struct chunk {
	unsigned count;
	struct row_plan plan[PLANS_MAX];
	char *name[3 * PLANS_MAX];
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
		if (row->is_refused || row->is_repeated)
			continue;
		struct row_plan *p = &c->plan[c->count];
		p->row = row;
		if (stays >= STAYS_MAX)
			fault_set(f, FAULT_INPUT,
				  "more than %d rows have this serial number. Check the labels",
				  STAYS_MAX);
		if (stays < STAYS_MAX && row_plan_make(r, p, f) == 0) {
			if (c->count++ && row_plan_continue(p, p - 1, f) < 0)
				return -1;
			continue;
		}
		row_plan_clear(p);
		if (f->code == FAULT_IO)
			return -1;
		register_refuse_row(r, row, f);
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
		if (p->row->former)
			c->name[q.count++] = p->row->former;
		if (p->row->may_be_tagged)
			c->name[q.count++] = (char *)row_tag(&p->row->cells);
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
			rc = f->code == FAULT_INPUT ? 0 : -1;
			if (rc == 0)
				register_refuse_row(r, p->row, f);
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
	struct chunk *c = calloc(1, sizeof *c);
	int rc = 0;
	progress_start(&progress, activity, observer_explains());
	for (unsigned next = 0; rc == 0 && next < r->row_count;) {
		rc = fill_chunk(r, c, &next, f);
		if (rc == 0 && c->count)
			rc = visit_chunk(r, c, visit, f);
		while (c->count)
			row_plan_clear(&c->plan[--c->count]);
		query_clear(&c->query);
		c->query = (struct query){ 0 };
		progress_update(&progress, next, r->row_count, next);
	}
	progress_end(&progress);
	free(c);
	return rc;
}

/* --- the plan --- */

static void ask_struck(struct register_import *r)
{
	const bool reads = plan_setting_is(r->plan, MAP_STRUCK, "read");
	if (r->count[COUNT_STRUCK])
		question_add(r->plan,
			     (struct list_question){
				     MAP_STRUCK, NEED_NOTHING, _("Rows that are struck through"),
				     .choices = choices_of("skip", _("left out"), "read",
							   _("read like the others"), NULL),
				     .answer = reads ? "read" : "skip",
				     .count = r->count[COUNT_STRUCK] });
	r->count[COUNT_STRUCK] *= !reads;
}

/* Asks for the day of all arrivals, unless a column that is in doubt may have them. */
static bool lacks_arrivals(struct register_import *r)
{
	struct list_plan *plan = r->plan;
	const bool has_date = list_has(&plan->list, "date");
	bool is_needed = false;
	for (const struct register_row *row = r->row; row < r->row + r->row_count; row++)
		is_needed |= !row->continues && !row->is_refused;
	if (!is_needed || list_has(&plan->list, "arrived_on"))
		return false;
	if (has_date || !doubt_lacking_field(plan, "arrived_on", NULL))
		missing_ask_arrival(plan);
	return !has_date;
}

int register_plan(struct list_plan *plan, struct fault *f)
{
	const struct lists_request *q = plan->request;
	if (plan->reading.rows > REGISTER_ROWS_MAX)
		return fault_set(f, FAULT_LIMIT,
				 "a list with histories can have at most %d rows. Split it by year",
				 REGISTER_ROWS_MAX);
	struct register_import *r = plan->history = malloc(sizeof *r);
	*r = (struct register_import){ plan,
				       plan->batch,
				       q->home,
				       .meanings = json_object(),
				       .questions = json_array(),
				       .cells.unsaved.max = SIZE_MAX,
				       .copies = { .batch = plan->batch },
				       .corrected.max = SIZE_MAX };
	if (q->connect(q->context, f) < 0 || plan->batch->is_offline)
		return -1;
	types_plan(plan);
	r->db = private_open(q->home, q->is_dry_run ? PRIVATE_READ : PRIVATE_WRITE, f);
	if (!r->db || read_rows(r, f) < 0 || register_settle_values(r, f) < 0
	    || register_join_rows(r, f) < 0)
		return -1;
	if (lacks_arrivals(r))
		return 0;
	register_ask_values(r);
	ask_struck(r);
	register_ask_gaps(r);
	if (register_find_former(r, f) < 0)
		return -1;
	if (plan->refusal.code)
		return 0;
	r->corrections = json_array();
	if (changes_open(r, f) < 0 || visit_rows(r, register_predict, _("checking"), f) < 0)
		return -1;
	memcpy(r->outcome, r->count, sizeof r->outcome);
	plan->count.good = r->row_count + r->joined - plan->count.bad;
	plan->count.back = r->count[COUNT_UNDONE];
	return 0;
}

bool register_has_changes(const struct register_import *r)
{
	return r->outcome[COUNT_NEW] || r->outcome[COUNT_CORRECTED] || r->outcome[COUNT_WITHDRAWN];
}

/* --- recording --- */

/* The row is among the last ones that were added. */
static bool note_refused(void *ctx, const struct fault *why)
{
	const unsigned line = why->about.line;
	struct register_import *r = ctx;
	struct register_row *row = r->newest;
	while (row > r->row && row->line != line)
		row--;
	if (row->line != line)
		return false;
	changes_forget(r, row);
	r->plan->count.good--;
	r->outcome[COUNT_REFUSED]++;
	reject_show(r->plan, r->plan->count.bad + 1, line, why);
	register_refuse_row(r, row, why);
	return true;
}

static int record_rows(struct register_import *r, struct fault *f)
{
	struct batch_listener *listener = &r->batch->listener;
	const bool is_due = register_has_changes(r) || r->cells.has_new_hashes;
	listener->refused = note_refused;
	listener->ctx = r;
	const int rc = is_due && visit_rows(r, row_plan_record, _("importing"), f) < 0
			       ? -1
			       : register_flush(r, f);
	listener->refused = NULL;
	return rc;
}

int register_apply(struct register_import *r, struct fault *f)
{
	/* The preview has counted the alarms. */
	r->batch->options.reports_warnings = false;
	r->batch->options.no_names = r->plan->option.no_names;
	random_event_id(clock_now_ms(), r->copies.edit);
	const bool is_real = !r->batch->options.is_dry_run;
	int rc = batch_check_space(r->batch, f) < 0 || (is_real && register_save_answers(r, f) < 0)
			 ? -1
			 : 0;
	for (struct register_row *row = r->row; is_real && rc == 0 && row < r->row + r->row_count;
	     row++) {
		rc = row->is_renumbered && !row->is_refused ? row_renumber(r, row, f) : 0;
		row->is_renumbered = false;
	}
	if (rc < 0 || record_rows(r, f) < 0)
		return -1;
	r->batch->result.known_before = r->outcome[COUNT_UNCHANGED];
	return is_real && register_save_rows(r, f) < 0 ? -1 : record_details(r->plan, f);
}

void register_free(struct register_import *r)
{
	if (!r)
		return;
	for (struct register_row *row = r->row; row < r->row + r->row_count; row++) {
		fields_clear(&row->cells);
		fields_clear(&row->notes);
		free(row->key);
		free(row->former);
	}
	private_close(r->db);
	free(r->row);
	json_decref(r->meanings);
	json_decref(r->questions);
	json_decref(r->corrections);
	buffer_clear(&r->cells.unsaved);
	buffer_clear(&r->corrected);
	free(r);
}
