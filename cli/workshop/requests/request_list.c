/* The titles and the cells that are special to lists of requests and hand-overs. */
#include "cli/workshop/requests/request_list.h"

#include <stdio.h>
#include <string.h>

#include "cli/core/output/messages.h"
#include "cli/workshop/files/cell.h"
#include "cli/workshop/files/cell_date.h"
#include "proto/base/character.h"
#include "proto/event/check.h"
#include "proto/event/words.h"
#include "proto/ident/data.h"
#include "proto/input/input.h"
#include "proto/redaction/name.h"

/* A title is compared without these words. */
#define FILLERS " d de des du l la le les a au of the usage votre souhaite souhaitee "
#define ELLIPSIS "…"

extern const struct data_table data_request_columns;

const char *const request_columns[] = {
	"person",         "first_name",   "prescriber", "device_type", "public",
	"urgent",         "requested_on", "handed_on",  "commune",     "priority_district",
	"charter_signed", "reference",    "contact",    "note",        "status",
	"serial",         "imei",         NULL,
};

/* --- titles --- */

static const char *find_listed(const char *title)
{
	char folded[NAME_FOLDED_SIZE];
	/* "Remis le" is a date, and "Remis à" a name. */
	name_fold(title, folded);
	if (!strcmp(folded, "remis le"))
		return "handed_on";
	name_fold_without(title, FILLERS, folded);
	for (unsigned i = 0; i < data_request_columns.count; i++) {
		const struct data_row row = data_row(&data_request_columns, i);
		if (!strcmp(row.cell[0], folded))
			return row.cell[1];
	}
	return NULL;
}

/* Only whole titles are recognised, but a hint in brackets may follow. */
static bool find_title(const char *title, struct meaning *out)
{
	char bare[TEXT_MAX + 1];
	snprintf(bare, sizeof bare, "%.*s", (int)strcspn(title, "("), title);
	const char *field = find_listed(title);
	if (!field && strchr(title, '('))
		field = find_listed(bare);
	*out = (struct meaning){ .how = HOW_PLAIN };
	if (field && strcmp(field, "-") != 0)
		snprintf(out->field, sizeof out->field, "%s", field);
	return field != NULL;
}

static const char *find_field(const char *name, struct fault *f)
{
	for (const char *const *field = request_columns; *field; field++) {
		if (!strcmp(name, *field))
			return *field;
	}
	if (!strcmp(name, "date"))
		return "dated_on";
	fault_set(f, FAULT_INPUT,
		  "a request has no field \"%s\". Its fields are in trac help requests add",
		  quote_text(name).text);
	return NULL;
}

const struct list_subject request_subject = { find_title, find_field };

/* --- columns --- */

static struct column *find_column(const struct request_list *l, const char *field)
{
	return (struct column *)list_column(&l->list, field);
}

static const char *date_field(const struct request_list *l)
{
	return l->has_devices ? "handed_on" : "requested_on";
}

/* Of two columns, one that is empty yields, and then one that nobody has mapped. */
static unsigned rank_column(const struct column *c)
{
	return 2 * (c->filled > 0) + c->is.is_mapped;
}

static void prefer_better_columns(struct request_list *l)
{
	for (struct column *c = l->list.column; c < l->list.column + l->list.columns; c++) {
		struct column *first = c->passed == PASSED_TWICE ? find_column(l, c->is.field)
								 : NULL;
		if (!first || rank_column(c) <= rank_column(first))
			continue;
		first->passed = PASSED_TWICE;
		c->passed = PASSED_NOT;
	}
}

/* A column "Date" is the date that the list needs, unless another column names that date. */
static void choose_date(struct request_list *l)
{
	const struct column *plain = find_column(l, "dated_on");
	struct column *precise = find_column(l, date_field(l));
	const bool uses_plain = plain
				&& (!precise || (plain->is.is_mapped && !precise->is.is_mapped));
	for (struct column *c = l->list.column; c < l->list.column + l->list.columns; c++) {
		if (c->holds != HOLDS_DATE)
			continue;
		if (!strcmp(c->is.field, uses_plain ? "dated_on" : date_field(l)))
			snprintf(c->is.field, sizeof c->is.field, "%s", date_field(l));
		else if (l->has_devices || strcmp(c->is.field, "handed_on") != 0)
			c->passed = PASSED_KIND;
	}
}

int request_list_open(struct request_list *l, const char *path, const char *sheet,
		      const struct map *map, struct fault *f)
{
	int got = list_open(&l->list, path, sheet, map, f) < 0 ? -1 : 1;
	if (got < 0 && l->list.is_untitled)
		return fault_set(
			f, FAULT_INPUT,
			"no column titles were recognised. A list of requests needs titles such as "
			"Name and Device, and a partner's list needs Serial number and Date");
	if (got < 0)
		return -1;
	while (got != 0 && l->list.rows <= REQUEST_ROWS_MAX) {
		got = list_next(&l->list, NULL, f);
		if (got < 0 && f->code != FAULT_INPUT)
			return -1;
	}
	if (l->list.rows > REQUEST_ROWS_MAX)
		return fault_set(f, FAULT_LIMIT,
				 "the list has more than %d rows. Split it into smaller files",
				 REQUEST_ROWS_MAX);
	prefer_better_columns(l);
	l->has_devices = find_column(l, "serial") || find_column(l, "imei");
	choose_date(l);
	return 0;
}

bool request_list_find_rivals(struct request_list *l, struct column *rival[2])
{
	for (struct column *c = l->list.column; c < l->list.column + l->list.columns; c++) {
		rival[0] = c->passed == PASSED_TWICE ? find_column(l, c->is.field) : NULL;
		rival[1] = c;
		if (rival[0] && c->filled && rank_column(c) == rank_column(rival[0]))
			return true;
	}
	return false;
}

static bool has_dates(const struct column *c)
{
	const struct column any = { .is = { .field = "dated_on" } };
	char room[CELL_VALUE_SIZE];
	struct fault ignored;
	struct civil day;
	for (unsigned i = 0; i < c->samples; i++) {
		const char *text = c->sample[i].text, *date = cell_date(&any, text, room, &ignored);
		if (date_order_shown(text)
		    || (date && strpbrk(text, "/.- ")
			&& civil_read("date", date, &day, &ignored) >= 0))
			return true;
	}
	return false;
}

int request_list_check_dates(const struct request_list *l, const struct fields *defaults,
			     struct fault *f)
{
	if (find_column(l, date_field(l)))
		return 0;
	if (l->has_devices)
		return fault_set(
			f, FAULT_INPUT,
			"the list identifies devices, but has no date of hand-over. Add a column "
			"named Date, with the day on which each household received its device");
	for (const struct column *c = l->list.column; c < l->list.column + l->list.columns; c++) {
		const bool is_unread = c->passed == PASSED_UNKNOWN || c->passed == PASSED_UNTITLED
				       || (!c->passed && c->holds == HOLDS_DATE);
		if (is_unread && !fields_value(defaults, "date") && has_dates(c))
			return fault_set(f, FAULT_INPUT, MESSAGE_REQUEST_DATES, c->title, c->title);
	}
	return 0;
}

/* --- rows --- */

static bool is_flag(const char *field)
{
	return !strcmp(field, "urgent") || !strcmp(field, "priority_district")
	       || !strcmp(field, "charter_signed");
}

/* Returns the value of an optional cell, or NULL if it cannot be read. */
static const char *read_optional(const char *field, const char *text)
{
	if (is_flag(field)) {
		const enum cell_answer answer = cell_answer("is_flagged", text);
		return answer == ANSWER_UNCLEAR ? NULL : answer == ANSWER_YES ? "yes" : "no";
	}
	return strcmp(field, "commune") != 0 || strlen(text) <= TEXT_MAX ? text : NULL;
}

/* Appends a contact or a note to those of the row, and shortens what a request has no room for. */
static int join_text(struct fields *row, const struct field *cell, struct fault *f)
{
	char all[2 * TEXT_MAX];
	const char *before = fields_value(row, cell->name);
	snprintf(all, sizeof all, "%s%s%s", before ? before : "", before ? ", " : "", cell->value);
	if (strlen(all) > TEXT_MAX)
		memcpy(all + character_boundary(all, TEXT_MAX - strlen(ELLIPSIS)), ELLIPSIS,
		       sizeof ELLIPSIS);
	return fields_set(row, cell->name, all, f);
}

static int take_cell(struct request_list *l, const struct field *cell, struct fields *row,
		     struct fault *f)
{
	const char *name = cell->name;
	struct column *c = find_column(l, name);
	if (!c || cell_is_error(cell->value) || cell_is_unknown(cell->value)
	    || !strcmp(name, "status") || !strcmp(name, "first_name"))
		return 0;
	if (!strcmp(name, "contact") || !strcmp(name, "note"))
		return join_text(row, cell, f);
	const char *value = read_optional(name, cell->value);
	if (!value)
		list_leave_out(&l->list, c, cell->value);
	if (c->holds == HOLDS_DATE)
		name = strcmp(name, date_field(l)) ? NULL : "date";
	return value && name ? fields_add(row, name, value, f) : 0;
}

static int join_names(const struct fields *cells, struct fields *row, struct fault *f)
{
	const char *first = fields_value(cells, "first_name"), *last = fields_value(row, "person");
	char name[2 * TEXT_MAX];
	if (!first || cell_is_error(first) || cell_is_unknown(first))
		return 0;
	snprintf(name, sizeof name, "%s%s%s", first, last ? " " : "", last ? last : "");
	return fields_set(row, "person", name, f);
}

/* "Ordinateur" leaves the type open. It is the type for all rows if that is a computer's. */
static int settle_type(struct request_list *l, const struct fields *defaults, struct fields *row,
		       struct fault *f)
{
	const char *type = fields_value(row, "device_type");
	const char *usual = fields_value(defaults, "device_type");
	if (l->has_devices || !type || strcmp(cell_word("is_computer", type), "yes") != 0)
		return 0;
	const bool is_desktop = usual
				&& word_value(&trac__device_type__descriptor, usual)
					   == TRAC__DEVICE_TYPE__DESKTOP;
	l->computers += !is_desktop;
	return fields_set(row, "device_type", is_desktop ? "desktop" : "laptop", f);
}

static int make_row(struct request_list *l, const struct fields *cells,
		    const struct fields *defaults, struct fields *row, struct fault *f)
{
	for (unsigned i = 0; i < cells->count; i++) {
		if (take_cell(l, &cells->at[i], row, f) < 0)
			return -1;
	}
	if (join_names(cells, row, f) < 0 || settle_type(l, defaults, row, f) < 0)
		return -1;
	for (unsigned i = 0; i < defaults->count; i++) {
		const struct field *one = &defaults->at[i];
		if (*one->value && !fields_value(row, one->name)
		    && fields_add(row, one->name, one->value, f) < 0)
			return -1;
	}
	if (l->has_devices)
		return 1;
	if (find_column(l, "requested_on") && !fields_value(row, "date"))
		return fault_set(f, FAULT_INPUT,
				 "the row has no date, but the list has a column of "
				 "dates. Add the day of the request");
	/* A tick that was removed is a change, too. */
	const bool is_unticked = find_column(l, "urgent") && !fields_value(cells, "urgent")
				 && !fields_value(row, "urgent");
	return is_unticked && fields_add(row, "urgent", "no", f) < 0 ? -1 : 1;
}

static bool is_settled(const struct request_list *l, const struct fields *cells)
{
	const char *status = fields_value(cells, "status"), *day = fields_value(cells, "handed_on");
	return !l->has_devices
	       && ((day && !cell_is_unknown(day))
		   || (status && !strcmp(cell_word("is_settled", status), "yes")));
}

int request_list_next(struct request_list *l, const struct fields *defaults, struct fields *row,
		      struct fault *f)
{
	struct fields cells = { 0 };
	int got;
	while ((got = list_next(&l->list, &cells, f)) > 0 && is_settled(l, &cells)) {
		l->settled++;
		fields_clear(&cells);
	}
	if (got < 0 && list_is_struck(&l->list))
		fault_set(f, FAULT_INPUT, "the row is struck out");
	if (got > 0)
		got = make_row(l, &cells, defaults, row, f);
	fields_clear(&cells);
	return got;
}
