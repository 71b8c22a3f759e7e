/* Reads the rows of a list of events that use the words of trac record, or that omit details. */
#include <ctype.h>
#include <string.h>

#include "cli/core/actions/actions.h"
#include "cli/core/output/text.h"
#include "cli/workshop/files/cell.h"
#include "cli/workshop/lists/internal.h"
#include "proto/base/shell.h"

/* --- the columns --- */

/* A spreadsheet begins each title with a capital. */
static const char *field_of(const struct column *c, char field[FIELD_NAME_SIZE])
{
	snprintf(field, FIELD_NAME_SIZE, "%s", c->title);
	*field = (char)tolower((unsigned char)*field);
	return field;
}

static bool is_action_field(const struct column *c)
{
	char field[FIELD_NAME_SIZE];
	return c->passed == PASSED_UNKNOWN && c->filled && statement_is_field(field_of(c, field));
}

static struct column *find_action_column(struct list *l)
{
	for (struct column *c = l->column; c < l->column + l->columns; c++) {
		if (!c->passed && !strcmp(c->is.field, "kind"))
			return c;
		if (c->passed == PASSED_UNKNOWN && title_equal(c->title, "action")
		    && !list_has(l, "kind") && list_has(l, "date"))
			return c;
	}
	return NULL;
}

/* A list of kinds with a column "kind" keeps the reading of released versions. */
int actions_find_columns(struct list *l, struct fault *f)
{
	struct column *words = find_action_column(l), *end = l->column + l->columns;
	bool has_unread = words && words->passed, has_action = false, has_other = false;
	for (const struct column *c = l->column; words && c < end; c++)
		has_unread |= is_action_field(c);
	if (!has_unread)
		return 0;
	int got = list_again(l, f);
	if (got < 0)
		return -1;
	while ((got >= 0 || f->code == FAULT_INPUT) && (got = list_next(l, NULL, f)) != 0) {
		char text[TEXT_MAX + 1];
		snprintf(text, sizeof text, "%s", list_text(l, (unsigned)(words - l->column)));
		const char *word = cell_text(words, text);
		if (got < 0 || kind_by_name(word))
			continue;
		has_action |= action_typed(word) != NULL;
		has_other |= !action_typed(word);
	}
	if (got < 0 || (words->passed && has_other))
		return got;
	has_action |= words->passed;
	if (words->passed)
		list_assign(l, words, "kind");
	for (struct column *c = l->column; c < end; c++) {
		char field[FIELD_NAME_SIZE];
		field_of(c, field);
		c->may_be_empty |= has_action && !c->is.exact && !strcmp(c->is.field, "maker");
		if (!is_action_field(c)
		    || (!has_action && strcmp(field, STATED_FAILED) != 0
			&& strcmp(field, FIELD_CONFIRM) != 0))
			continue;
		list_assign(l, c, field);
		c->is.how = HOW_ADDED;
	}
	return 0;
}

/* --- the rows --- */

/* Marks that the list has a column for the result, so that an action implies none. A column that is
 * not read counts too, unless it reports a success in this row. */
static void mark_result(const struct list *l, struct fields *row)
{
	for (unsigned i = 0; i < l->columns; i++) {
		const struct column *c = &l->column[i];
		if (strcmp(c->is.field, "result") != 0 && !statement_is_result(c->title))
			continue;
		if (!c->passed || strcmp(cell_result(list_text(l, i)), "success") != 0)
			fields_mark_empty(row, "result");
	}
}

/* The word of an action implies its success, unless an ignored cell contradicts it. */
static int check_ignored_cells(const struct list *l, const struct fields *row, struct fault *f)
{
	for (unsigned i = 0; !fields_value(row, "result") && i < l->columns; i++) {
		if (l->column[i].passed && statement_is_failure(list_text(l, i)))
			return fault_set(f, FAULT_INPUT,
					 "the column \"%s\" is not read, but reports a failure. "
					 "State the outcome in a column named result",
					 quote_text(l->column[i].title).text);
	}
	return 0;
}

/* Version 1.5.0 recorded a row with an empty result as a success. */
static int refuse_recorded(const struct batch *b, const struct fields *row,
			   const uint8_t id[EVENT_ID_SIZE], struct fault *f)
{
	const char *device = fields_device(row) ? fields_device(row)
						: fields_value(row, STATED_DEVICE);
	char reference[REFERENCE_MAX];
	struct view v = { 0 };
	const struct life_line *line = NULL;
	if (device && known_look(&b->client, device, &v, &(struct fault){ 0 }) == 0)
		line = known_event(&v.lives, id);
	if (line && line_stands(line))
		fault_set(
			f, FAULT_INPUT,
			"%1s is empty, but an earlier import recorded this row as a success. If that "
			"is true, dismiss the row. Otherwise run: %s",
			"result",
			shell_command("trac undo %s",
				      bundle_reference(view_entry(&v, line), reference))
				.text);
	view_clear(&v);
	return -1;
}

int actions_read_row(struct list_plan *plan, struct fields *row, struct action *out,
		     struct fault *f)
{
	struct batch *b = plan->batch;
	uint8_t id[EVENT_ID_SIZE];
	mark_result(&plan->list, row);
	if (action_read_fields(out, row, f) == 0)
		return action_is_literal(out) ? 0 : check_ignored_cells(&plan->list, row, f);
	if (!(f->about.causes & CAUSE_EMPTY_RESULT) || b->is_offline
	    || made_id_ask(&b->client, &out->made, id, f) < 0)
		return -1;
	return refuse_recorded(b, row, id, f);
}
