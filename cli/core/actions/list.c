/* Records the actions that a program has listed, in a stream or in a request. */
#include <string.h>

#include "cli/core/actions/internal.h"

/* Most lines are complete events, which need no plan. */
static int add_listed(struct batch *b, const struct listed_action *one, struct fault *f)
{
	const char *word = fields_value(&one->fields, statement_action_key(&one->fields));
	const struct kind *k = word ? statement_find_kind(word, &(const struct action *){ 0 }, f)
				    : NULL;
	struct defaults d = defaults_with_id(one->id);
	const bool has_effects = fields_value(&one->fields, "beneficiary") != NULL;
	household_id(k, d.id);
	d.needs_details = true;
	if (k && fields_value(&one->fields, "kind") && kind_by_name(word)
	    && (!has_effects || recording_is_complete(b->commune, &one->fields))) {
		if (batch_add_typed(b, &one->fields, d, f) == 0)
			return 0;
		if (f->code != FAULT_INPUT || recording_is_complete(b->commune, &one->fields))
			return -1;
	}
	return action_add_fields(b, &one->fields, d.id, f);
}

/* The actions are completed from the history under the lock, so that nobody overtakes them. */
static int lock(struct batch *b, struct fault *f)
{
	const int has_grown = batch_lock(b, f);
	return has_grown > 0 ? batch_read_expected(b, f) : has_grown;
}

/* Returns 0 if the list goes on after an action that could not be added. */
static int reject(struct batch *b, unsigned line, struct fault *f)
{
	const bool is_invalid = f->code == FAULT_INPUT || f->code == FAULT_USAGE
				|| f->code == FAULT_ABSENT || f->code == FAULT_LIMIT;
	if (b->result.stopped_at) /* The error is about an action that has waited. */
		return -1;
	fault_unprefix(f, "line %u");
	if (is_invalid && b->listener.refused && b->listener.refused(b->listener.ctx, line, f))
		return 0;
	const struct fault why = *f;
	if (!b->listener.refused)
		batch_truncate(b, 0);
	if (batch_send(b, f) < 0)
		return -1;
	*f = why;
	b->result.stopped_at = line;
	return fault_prefix(f, "line %u", line);
}

static int record_rows(struct batch *b, const struct listed_action *list, unsigned count,
		       struct fault *f)
{
	batch_forget(b);
	for (unsigned i = 0; i < count; i++)
		batch_expect_fields(b, &list[i].fields);
	b->result.stopped_at = list->line;
	if (batch_read_expected(b, f) < 0)
		return -1;
	for (const struct listed_action *one = list; one < list + count; one++) {
		if (!batch_has_room(b, PLANNED_COUNT) && batch_send(b, f) < 0)
			return -1;
		b->result.stopped_at = one->line;
		if (lock(b, f) < 0)
			return -1;
		b->result.stopped_at = 0;
		b->line = one->line;
		const int rc = add_listed(b, one, f);
		b->line = 0;
		if (rc < 0 && reject(b, one->line, f) < 0)
			return -1;
	}
	return batch_send(b, f);
}

int actions_record(struct batch *b, const struct listed_action *list, unsigned count,
		   struct fault *f)
{
	int rc = 0;
	for (unsigned done = 0; rc == 0 && done < count; done += BATCH_ROWS)
		rc = record_rows(b, list + done,
				 count - done < BATCH_ROWS ? count - done : BATCH_ROWS, f);
	return rc;
}
