/* Reads the rows of a list of events that use the words of trac record, or that omit details. */
#include <ctype.h>
#include <string.h>

#include "cli/core/actions/actions.h"
#include "cli/core/output/clock.h"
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

void actions_mark_result(const struct list *l, struct fields *row)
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

struct action_row_state {
	const struct made_id *made;
	struct defaults defaults;
};

static int add_event(void *context, const struct fields *event, const uint8_t id[EVENT_ID_SIZE],
		     struct fault *f)
{
	struct list_plan *plan = context;
	const struct action_row_state *row = plan->action_row;
	struct defaults d = row->defaults;
	struct fields own = { 0 };
	const bool is_main = !memcmp(id, d.id, sizeof d.id);
	if (plan->request->is_dry_run)
		return recording_validate(plan->batch, event, f);
	int rc = fields_copy(&own, event, f);
	memcpy(d.id, id, sizeof d.id);
	d.now_ms = clock_now_ms();
	if (rc == 0 && row_states_wipe(&own))
		rc = event_take_noon(&own, f);
	if (rc == 0 && is_main)
		rc = known_add_row(plan, &own, &d, row->made, f);
	else if (rc == 0)
		rc = batch_add(plan->batch, &own, &d, plan->list.line, f);
	fields_clear(&own);
	return rc;
}

int actions_add_row(struct list_plan *plan, const struct fields *fields, const struct defaults *d,
		    const struct made_id *made, struct fault *f)
{
	struct batch *b = plan->batch;
	struct action_row_state row = { made, *d };
	row.defaults.needs_details = false;
	if (check_ignored_cells(&plan->list, fields, f) < 0
	    || made_id_ask(&plan->batch->client, made, row.defaults.id, f) < 0)
		return -1;
	plan->action_row = &row;
	b->listener.add = add_event;
	b->listener.ctx = plan;
	const int rc = action_add_fields(b, fields, row.defaults.id, f);
	b->listener.add = NULL;
	plan->action_row = NULL;
	if (rc == 0)
		return 0;
	return fault_is(f, statement_empty_result)
		       ? refuse_recorded(plan->batch, fields, row.defaults.id, f)
		       : -1;
}
