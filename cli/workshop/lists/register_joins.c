/*
 * Finds the rows that are about one stay. A row without an arrival continues the open stay of its
 * device, in the list or else in the log. A row that another sheet repeats is left out.
 */
#include <stdlib.h>
#include <string.h>

#include "cli/workshop/lists/register.h"
#include "proto/event/id.h"

static const char *const identifiers[] = { "imei", "serial", "uuid", "label", "asset_tag" };
#define IDENTIFIERS (sizeof identifiers / sizeof *identifiers)

void register_refuse_row(struct register_import *r, struct register_row *row,
			 const struct fault *why)
{
	const struct fault copy = *why;
	row->is_refused = true;
	r->count[COUNT_REFUSED]++;
	r->plan->list.line = row->line;
	reject_row(r->plan, &row->cells, &copy);
}

/* --- the order of the rows --- */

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

static bool states_stock(const struct register_import *r, const struct register_row *row)
{
	return !strcmp(register_meaning(r, "status", row_status(&row->cells)), "stock");
}

/* --- a stay in the list --- */

static bool has_arrival(const struct register_row *row)
{
	return fields_value(&row->cells, "arrived_on") != NULL;
}

/* Returns "" if the row lacks that identifier. */
static const char *make_name(const struct register_row *row, size_t kind, char name[TEXT_MAX + 1])
{
	const char *value = fields_value(&row->cells, identifiers[kind]);
	*name = '\0';
	if (value)
		ident_query(value, name);
	return name;
}

/* Returns the key of the device for each identifier, or null if several devices have it. */
static json_t *index_arrivals(const struct register_import *r)
{
	json_t *keys = json_object();
	char name[TEXT_MAX + 1];
	for (const struct register_row *row = r->row; row < r->row + r->row_count; row++) {
		for (size_t k = 0; has_arrival(row) && k < IDENTIFIERS; k++) {
			json_t *key = json_string_nocheck(row->key);
			const json_t *other = json_object_get(keys, make_name(row, k, name));
			if (*name)
				json_object_set_nocheck(keys, name,
							other && !json_equal(other, key)
								? json_null()
								: key);
			json_decref(key);
		}
	}
	return keys;
}

/* Gives a row without an arrival the key under which its device has arrived. */
static void adopt_keys(struct register_import *r)
{
	json_t *keys = NULL;
	for (struct register_row *row = r->row; row < r->row + r->row_count; row++) {
		if (has_arrival(row))
			continue;
		keys = keys ? keys : index_arrivals(r);
		const char *key = json_string_value(json_object_get(keys, row->key));
		if (!key)
			continue;
		free(row->key);
		row->key = strdup(key);
	}
	json_decref(keys);
}

/* Returns the first date of the row's work or exit, or "". */
static const char *find_first_step(const struct register_row *row)
{
	const char *wiped = fields_value(&row->cells, "wiped_on");
	return *find_first_exit(row) || !cell_has_date(wiped) ? find_first_exit(row) : wiped;
}

static bool has_left(const struct register_import *r, const struct register_row *row)
{
	const char *status = register_meaning(r, "status", row_status(&row->cells));
	return *find_first_exit(row) || (*status && strcmp(status, "stock") != 0);
}

/* Returns the row with the last arrival of this device that is not later than this row, or NULL. */
static struct register_row *find_stay(struct register_import *r, const struct register_row *row)
{
	const size_t at = (size_t)(row - r->row);
	const char *day = find_first_step(row);
	struct register_row *found = NULL;
	for (size_t k = at > STAYS_MAX ? at - STAYS_MAX : 0; k < r->row_count && k < at + STAYS_MAX;
	     k++) {
		struct register_row *other = &r->row[k];
		if (!has_arrival(other) || strcmp(other->key, row->key) != 0)
			continue;
		/* Of several loans in one stay, this row follows one that has ended. */
		if (found && has_next_exit(found, row)
		    && !strcmp(find_first_date(found), find_first_date(other)))
			continue;
		if (!found || !*day || strcmp(find_first_date(other), day) <= 0)
			found = other;
	}
	return found;
}

static bool is_of_work(const char *field)
{
	return !strncmp(field, "wipe", strlen("wipe"));
}

/* Two rows with different wipes may be about two attempts, whose order only a person knows. */
static bool has_other_wipe(const struct register_row *stay, const struct register_row *row)
{
	for (const struct field *c = row->cells.at; c < row->cells.at + row->cells.count; c++) {
		const char *other = fields_value(&stay->cells, c->name);
		if (is_of_work(c->name) && other && strcmp(other, c->value) != 0)
			return true;
	}
	return false;
}

static void refuse_both(struct register_import *r, struct register_row *stay,
			struct register_row *row)
{
	struct fault why;
	fault_set(&why, FAULT_INPUT, "two rows have different wipes of %s. Keep only the last one",
		  row->key);
	register_refuse_row(r, stay, &why);
	register_refuse_row(r, row, &why);
}

/* The later row decides about the exit, and the first one about everything else. */
static int merge_row(struct register_import *r, struct register_row *stay, struct register_row *row,
		     struct fault *f)
{
	const bool leaves = has_left(r, row);
	if (leaves)
		fields_drop(&stay->cells, "status");
	for (const struct field *c = row->cells.at; c < row->cells.at + row->cells.count; c++) {
		const bool is_of_exit = title_has_word(c->name, " status price recipient public ");
		if ((is_of_exit ? leaves : !fields_value(&stay->cells, c->name))
		    && fields_set(&stay->cells, c->name, c->value, f) < 0)
			return -1;
	}
	if (!stay->notes.count) {
		stay->notes = row->notes;
		row->notes = (struct fields){ 0 };
	}
	fields_clear(&row->cells);
	fields_clear(&row->notes);
	return 0;
}

/* The row of a further loan stays a row of its own, with the same arrival. */
static int inherit_arrival(struct register_row *row, const struct register_row *stay,
			   struct fault *f)
{
	for (const struct field *c = stay->cells.at; c < stay->cells.at + stay->cells.count; c++) {
		if (title_has_word(c->name, " arrived donor serial maker imei device ")
		    && !fields_value(&row->cells, c->name)
		    && fields_add(&row->cells, c->name, c->value, f) < 0)
			return -1;
	}
	return 0;
}

static int join_row(struct register_import *r, struct register_row *row, struct fault *f)
{
	struct register_row *stay = find_stay(r, row);
	struct fault why;
	if (!stay)
		return 0;
	if (stay->is_refused) {
		fault_set(&why, FAULT_INPUT,
			  "the row continues line %u, which is not recorded. Correct that line",
			  list_row_number(&r->plan->list, stay->line));
		register_refuse_row(r, row, &why);
		return 0;
	}
	if (has_left(r, stay) && has_left(r, row))
		return has_next_exit(stay, row) ? inherit_arrival(row, stay, f) : 0;
	if (!has_other_wipe(stay, row))
		return merge_row(r, stay, row, f);
	refuse_both(r, stay, row);
	return 0;
}

static int join_in_list(struct register_import *r, struct fault *f)
{
	unsigned kept = 0;
	adopt_keys(r);
	qsort(r->row, r->row_count, sizeof *r->row, compare_rows);
	for (struct register_row *row = r->row; row < r->row + r->row_count; row++) {
		if (!row->is_refused && !has_arrival(row) && join_row(r, row, f) < 0)
			return -1;
	}
	for (struct register_row *row = r->row; row < r->row + r->row_count; row++) {
		if (row->cells.count || row->is_refused)
			r->row[kept++] = *row;
		else
			free(row->key);
	}
	r->joined = r->row_count - kept;
	r->row_count = kept;
	return 0;
}

/* --- a stay in the log --- */

/* Returns the arrival of the stay that was open on that day, or NULL. */
static const struct life_line *find_arrival(const char *member, const struct life *l, int64_t day)
{
	const struct life_line *arrival = NULL;
	bool has_ended = false;
	for (const struct life_line *line = l->line; line < l->line + l->line_count; line++) {
		const unsigned step = line_step(line, member);
		if (step == ROW_ARRIVAL && (!day || !arrival || line_day(line) <= day))
			arrival = line;
		if (step == ROW_ARRIVAL || step == ROW_RETURN)
			has_ended = false;
		/* An earlier import of this row has recorded its exit, perhaps on another day. */
		else if (step == ROW_EXIT && line_day(line) < day)
			has_ended = !line_has_mark(line, ROW_EXIT)
				    && !event_id_is_of_copy(line_id(line));
	}
	/* An estimated arrival is that of this very row. */
	return arrival && !has_ended && !line_is_estimated(arrival) ? arrival : NULL;
}

static int join_in_log(struct register_import *r, struct register_row *row, struct fault *f)
{
	struct view v = { 0 };
	struct period first;
	char day[TIME_TEXT];
	period_read(find_first_step(row), &first, &(struct fault){ 0 });
	int rc = known_look(&r->batch->client, row->key, &v, f);
	const struct life *l = rc == 0 ? life_of_fields(&v.lives, &row->cells, row->key) : NULL;
	const struct life_line *arrival = l ? find_arrival(r->batch->member, l, first.until) : NULL;
	row->continues = arrival != NULL;
	if (arrival)
		rc = fields_add(&row->cells, "arrived_on",
				date_text(line_day(arrival), 0, false, day), f);
	view_clear(&v);
	return rc;
}

/* --- a stay on several sheets --- */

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

int register_join_rows(struct register_import *r, struct fault *f)
{
	const char *day_of_all = list_fixed(&r->plan->list, "date");
	if (!r->row_count)
		return 0;
	int rc = join_in_list(r, f);
	for (struct register_row *row = r->row; rc == 0 && row < r->row + r->row_count; row++) {
		if (row->is_refused)
			continue;
		if (!has_arrival(row))
			rc = join_in_log(r, row, f);
		if (rc == 0 && !has_arrival(row))
			rc = fields_say(&row->cells, f, "arrived_on", day_of_all, NULL);
		if (rc == 0 && !row->continues)
			rc = register_learn_donor(r, &row->cells, f);
	}
	qsort(r->row, r->row_count, sizeof *r->row, compare_rows);
	find_copied_loans(r);
	find_repeated_stays(r);
	return rc;
}
