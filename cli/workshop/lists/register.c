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

/* The most rows of one device. They are compared with the log together. */
#define STAYS_MAX 31

static int refuse_row(struct register_import *r, struct register_row *row, const struct fault *why,
		      struct fault *f)
{
	const struct fault copy = *why;
	row->is_refused = true;
	r->count[COUNT_REFUSED]++;
	r->plan->list.line = row->line;
	return reject_row(r->plan, &row->cells, &copy, f);
}

/* --- reading --- */

static bool is_donor_cell(const char *name)
{
	return !strcmp(name, "donor_name") || !strcmp(name, "donor_number");
}

/* A value for all rows fills the empty cells. register_learn() applies the type of donor. */
static int add_fixed(const struct list *l, struct fields *cells, struct fault *f)
{
	const char *name_of_all = list_fixed(l, "donor_name"), *donor = row_donor(cells);
	const bool has_other_donor = *donor && !(name_of_all && title_equal(name_of_all, donor));
	for (unsigned k = 0; k < l->fixed.count; k++) {
		const struct field *one = &l->fixed.at[k];
		const char *name = strcmp(one->name, "date") ? one->name : "arrived_on";
		const bool is_skipped = !strcmp(name, "donor_type")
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
	if (add_fixed(l, cells, f) < 0 || lists_take_imeis(l, cells, f) < 0
	    || row_take_type(r->plan, cells, f) < 0 || row_take_disks(l, cells, f) < 0
	    || imply_status(l, cells, f) < 0)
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
	if (!ARRAY_MORE(r->row, r->row_count, r->row_capacity))
		return fault_set(f, FAULT_IO, "no memory");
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
	if (!row->key)
		return fault_set(f, FAULT_IO, "no memory");
	if (!is_good)
		return f->code != FAULT_INPUT || refuse_row(r, row, f, f) < 0 ? -1 : 1;
	row->first_note = plan->notes.count;
	notes_collect(plan, &row->cells);
	row->notes = plan->notes.count - row->first_note;
	return register_learn(r, &row->cells, f) < 0 ? -1 : 1;
}

/* Returns the date on which the device first leaves, or "". */
static const char *find_first_exit(const struct register_row *row)
{
	static const char *const fields[] = { "lent_on", "left_on", "given_on", "sold_on",
					      "recycled_on" };
	for (size_t k = 0; k < sizeof fields / sizeof *fields; k++) {
		if (cell_has_date(fields_value(&row->cells, fields[k])))
			return fields_value(&row->cells, fields[k]);
	}
	return "";
}

/* The row of a further loan may lack the arrival. */
static const char *find_first_date(const struct register_row *row)
{
	const char *arrival = fields_value(&row->cells, "arrived_on");
	return arrival ? arrival : find_first_exit(row);
}

/* Sorts the loans that have ended before the other rows with the same arrival. */
static int compare_returns(const struct register_row *a, const struct register_row *b)
{
	const char *x = fields_value(&a->cells, "returned_on"),
		   *y = fields_value(&b->cells, "returned_on");
	return x && y ? strcmp(x, y) : !x - !y;
}

static int compare_rows(const void *left, const void *right)
{
	const struct register_row *a = left, *b = right;
	int order = strcmp(a->key, b->key);
	if (!order)
		order = strcmp(find_first_date(a), find_first_date(b));
	if (!order)
		order = compare_returns(a, b);
	return order ? order : (a->line > b->line) - (a->line < b->line);
}

/* Returns true if the second row has an exit after the return in the first. */
static bool has_next_exit(const struct register_row *a, const struct register_row *b)
{
	const char *back = fields_value(&a->cells, "returned_on"), *left = find_first_exit(b);
	return cell_has_date(back) && strcmp(left, back) >= 0;
}

/* The row of a further loan may leave the arrival empty. It gets that of the loan before it.
 * Returns 1 if it did, 0 if not, or -1. */
static int inherit_arrival(struct register_import *r, unsigned at, struct fault *f)
{
	struct register_row *row = &r->row[at];
	if (row->is_refused || fields_value(&row->cells, "arrived_on"))
		return 0;
	for (unsigned back = 1; back <= at && back <= STAYS_MAX; back++) {
		const struct register_row *before = &r->row[at - back];
		const char *day = fields_value(&before->cells, "arrived_on");
		if (day && !strcmp(before->key, row->key) && has_next_exit(before, row))
			return fields_add(&row->cells, "arrived_on", day, f) < 0 ? -1 : 1;
	}
	return 0;
}

static int sort_rows(struct register_import *r, struct fault *f)
{
	bool has_changed = false;
	qsort(r->row, r->row_count, sizeof *r->row, compare_rows);
	for (unsigned at = 0; at < r->row_count; at++) {
		const int rc = inherit_arrival(r, at, f);
		if (rc < 0)
			return -1;
		has_changed |= rc > 0;
	}
	if (has_changed)
		qsort(r->row, r->row_count, sizeof *r->row, compare_rows);
	return 0;
}

/* Returns true if another sheet has the same loan with its return, or with the same cells. */
static bool is_copied_loan(const struct register_import *r, const struct register_row *row,
			   const struct register_row *other)
{
	const struct list *l = &r->plan->list;
	const struct fields *cells = &row->cells;
	const bool has_ended = cell_has_date(fields_value(&other->cells, "returned_on"))
			       && !fields_value(cells, "returned_on");
	const bool is_lent = fields_value(cells, "lent_on")
			     || !strcmp(register_meaning(r, "status", row_status(cells)), "lent");
	if (!is_lent || !*find_first_exit(row) || other->is_refused || other->is_repeated
	    || list_tab(l, row->line) == list_tab(l, other->line))
		return false;
	for (const struct field *c = cells->at; c < cells->at + cells->count; c++) {
		const char *same = fields_value(&other->cells, c->name);
		const bool may_differ = has_ended && !strcmp(c->name, "status");
		if (!may_differ && (!same || strcmp(same, c->value) != 0))
			return false;
	}
	return true;
}

/* A loan that was open at the end of a year is copied to the next sheet, which has its return. */
static void find_copied_loans(struct register_import *r)
{
	for (unsigned k = 0; r->plan->list.tabs > 1 && k < r->row_count; k++) {
		struct register_row *row = &r->row[k];
		for (unsigned back = 1; back <= k && back <= STAYS_MAX && !row->is_refused;
		     back++) {
			if (!strcmp(r->row[k - back].key, row->key))
				row->is_repeated |= is_copied_loan(r, row, &r->row[k - back]);
		}
	}
}

static bool states_stock(const struct register_import *r, const struct register_row *row)
{
	return !strcmp(register_meaning(r, "status", row_status(&row->cells)), "stock");
}

/* Returns true if the second row leaves that cell empty, or has the same as the first. */
static bool repeats_cell(const struct register_row *a, const struct register_row *b,
			 const char *field)
{
	const char *x = fields_value(&a->cells, field), *y = fields_value(&b->cells, field);
	return !y || (x && !strcmp(x, y));
}

/* Of two rows with one arrival on different sheets, returns the one that adds nothing, or NULL. */
static struct register_row *find_repetition(const struct register_import *r, struct register_row *a,
					    struct register_row *b)
{
	const char *back = fields_value(&a->cells, "returned_on"),
		   *wiped = fields_value(&b->cells, "wiped_on");
	if (has_next_exit(a, b))
		return NULL;
	/* The copy of a device that is back may omit its loan. */
	if (cell_has_date(back) && states_stock(r, b) && !*find_first_exit(b)) {
		if (repeats_cell(a, b, "wiped_on") && repeats_cell(a, b, "wipe_result"))
			return b;
		if (cell_has_date(wiped) && strcmp(wiped, back) >= 0)
			return NULL;
	}
	return states_stock(r, a) ? a : states_stock(r, b) ? b : NULL;
}

/* A device that was in stock at the end of a year is copied to the next sheet. */
static void find_repeated_stays(struct register_import *r)
{
	const struct list *l = &r->plan->list;
	struct register_row *kept = NULL;
	for (struct register_row *row = r->row; l->tabs > 1 && row < r->row + r->row_count; row++) {
		const char *day = fields_value(&row->cells, "arrived_on");
		const char *before = kept ? fields_value(&kept->cells, "arrived_on") : NULL;
		if (day && before && !strcmp(day, before) && !strcmp(row->key, kept->key)
		    && !row->is_refused && !row->is_repeated
		    && list_tab(l, row->line) != list_tab(l, kept->line)) {
			struct register_row *repeated = find_repetition(r, kept, row);
			if (repeated)
				repeated->is_repeated = true;
		}
		kept = row->is_repeated ? kept : row;
	}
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
	return rc == 0 && r->row_count ? sort_rows(r, f) : rc;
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
			rc = f->code == FAULT_INPUT ? refuse_row(r, p->row, f, f) : -1;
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
	int rc = c ? 0 : fault_set(f, FAULT_IO, "no memory");
	progress_start(&progress, activity, observer_explains());
	for (unsigned next = 0; c && rc == 0 && next < r->row_count;) {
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

int register_plan(struct list_plan *plan, struct fault *f)
{
	const struct lists_request *q = plan->request;
	if (plan->reading.rows > REGISTER_ROWS_MAX)
		return fault_set(f, FAULT_LIMIT,
				 "a list with histories can have at most %d rows. Split it by year",
				 REGISTER_ROWS_MAX);
	struct register_import *r = plan->history = malloc(sizeof *r);
	if (!r)
		return fault_set(f, FAULT_IO, "no memory");
	*r = (struct register_import){ plan,
				       plan->batch,
				       q->home,
				       .meanings = json_object(),
				       .questions = json_array(),
				       .cells.unsaved.max = SIZE_MAX,
				       .shelves.max = SIZE_MAX,
				       .copies = { .batch = plan->batch },
				       .corrected.max = SIZE_MAX };
	if (q->connect(q->context, f) < 0)
		return -1;
	types_plan(plan);
	r->db = private_open(q->home, q->is_dry_run ? PRIVATE_READ : PRIVATE_WRITE, f);
	if (!r->db || read_rows(r, f) < 0 || register_settle_values(r, f) < 0)
		return -1;
	register_ask_values(r);
	find_copied_loans(r);
	find_repeated_stays(r);
	ask_struck(r);
	if (register_ask_gaps(r, f) < 0 || register_find_former(r, f) < 0)
		return -1;
	if (plan->refusal.code)
		return 0;
	r->corrections = json_array();
	if (changes_open(r, f) < 0 || visit_rows(r, register_predict, _("checking"), f) < 0)
		return -1;
	memcpy(r->outcome, r->count, sizeof r->outcome);
	plan->count.good = r->row_count - plan->count.bad;
	plan->count.back = r->count[COUNT_UNDONE];
	return 0;
}

bool register_has_changes(const struct register_import *r)
{
	return r->outcome[COUNT_NEW] || r->outcome[COUNT_CORRECTED] || r->outcome[COUNT_WITHDRAWN];
}

/* --- recording --- */

/* register_predict() has given an id to the notes that are new. */
static int store_notes(struct register_import *r, struct fault *f)
{
	struct remarks *all = &r->plan->notes;
	struct remark *chosen = calloc(all->count + 1, sizeof *chosen);
	unsigned count = 0;
	if (!chosen)
		return fault_set(f, FAULT_IO, "no memory");
	for (unsigned i = 0; i < all->count; i++) {
		if (all->at[i].id)
			chosen[count++] = all->at[i];
	}
	const int rc = count ? remarks_add(r->home, chosen, count, f) : 0;
	free(chosen);
	return rc;
}

/* The row is among the last ones that were added. */
static bool note_refused(void *ctx, unsigned line, const struct fault *why)
{
	struct register_import *r = ctx;
	struct register_row *row = r->newest;
	while (row > r->row && row->line != line)
		row--;
	if (row->line != line)
		return false;
	row_forget_queued(r, row);
	r->plan->count.good--;
	r->outcome[COUNT_REFUSED]++;
	reject_show(r->plan, r->plan->count.bad + 1, line, why);
	return refuse_row(r, row, why, &(struct fault){ 0 }) == 0;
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
	int rc = batch_check_space(r->batch, f) < 0 ? -1 : register_save_answers(r, f);
	for (struct register_row *row = r->row; rc == 0 && row < r->row + r->row_count; row++) {
		rc = row->is_renumbered && !row->is_refused ? row_renumber(r, row, f) : 0;
		row->is_renumbered = false;
	}
	if (rc < 0 || store_notes(r, f) < 0 || record_rows(r, f) < 0)
		return -1;
	r->batch->result.known_before = r->outcome[COUNT_UNCHANGED];
	return register_save_rows(r, f) < 0 ? -1 : record_details(r->plan, f);
}

void register_free(struct register_import *r)
{
	if (!r)
		return;
	for (struct register_row *row = r->row; row < r->row + r->row_count; row++) {
		fields_clear(&row->cells);
		free(row->key);
		free(row->former);
	}
	private_close(r->db);
	free(r->row);
	json_decref(r->meanings);
	json_decref(r->questions);
	json_decref(r->corrections);
	buffer_clear(&r->cells.unsaved);
	buffer_clear(&r->shelves);
	buffer_clear(&r->corrected);
	free(r);
}
