/* Records the events that a form or the dialogue has made, each as a statement. */
#include <stdlib.h>
#include <string.h>

#include "cli/core/actions/internal.h"
#include "cli/core/output/clock.h"
#include "proto/base/array.h"

int answered_add(struct answered_events *all, struct answered_event one, const struct fields *event,
		 struct fault *f)
{
	if (!event->count)
		return 0;
	if (!ARRAY_MORE(all->at, all->count, all->room))
		return fault_set(f, FAULT_IO, "no memory");
	all->at[all->count] = one;
	return fields_copy(&all->at[all->count++].event, event, f);
}

void answered_clear(struct answered_events *all)
{
	for (unsigned i = 0; i < all->count; i++)
		fields_clear(&all->at[i].event);
	free(all->at);
	*all = (struct answered_events){ 0 };
}

static int add_private(struct statement *s, const struct fields *answers, const char *name,
		       bool is_asked, struct fault *f)
{
	const char *value = is_asked ? fields_value(answers, name) : NULL;
	return value && *value ? fields_add(&s->private, name, value, f) : 0;
}

/* The user has seen the usual answers, so they count as stated. A form has also shown the request
 * for equipment, so its statement says which one is served, or that none is. */
static int statement_from_form(struct statement *s, const struct answered_event *e, struct fault *f)
{
	const struct action *k = e->action ? e->action : action_of_event(&e->event);
	const struct kind *kind = kind_by_name(fields_value(&e->event, "kind"));
	*s = (struct statement){ kind->name, kind, k, .is_complete = true };
	if (fields_copy(&s->event, &e->event, f) < 0)
		return -1;
	if (!e->answers || !k)
		return 0;
	if (k->takes_request && !fields_value(&s->event, "need")
	    && fields_add(&s->event, "need", "", f) < 0)
		return -1;
	if (add_private(s, e->answers, ANSWER_SHELF, k->takes_shelf, f) < 0
	    || add_private(s, e->answers, ANSWER_DUE, k->takes_due, f) < 0
	    || add_private(s, e->answers, ANSWER_HOUSEHOLD_COMMUNE, k->hands_over, f) < 0)
		return -1;
	return add_private(s, e->answers, ANSWER_RESERVED_FOR, k->id == ACTION_RESERVED, f);
}

struct adding {
	struct batch *batch;
	struct defaults defaults;
	unsigned line;
};

static int add_event(void *adding, const struct fields *event, const uint8_t id[EVENT_ID_SIZE],
		     struct fault *f)
{
	struct adding *to = adding;
	memcpy(to->defaults.id, id, EVENT_ID_SIZE);
	const int rc = batch_add(to->batch, event, &to->defaults, to->line, f);
	to->defaults
		.now_ms++; /* The time of recording preserves the order of events with one date. */
	return rc;
}

static int plan_and_apply(struct selection *a, const struct statement *s,
			  const struct action_sink *sink, struct fault *f)
{
	struct action_request q = { .statement = s, .batch = sink->batch };
	struct action_plan p;
	memcpy(q.id, action_now().id, sizeof q.id);
	int rc = action_plan(a, &q, &p, f);
	if (rc == 0 && sink->add)
		rc = action_apply(&p, sink, f);
	action_plan_clear(&p);
	return rc;
}

/* A plan writes its event into the form, so it gets a copy that borrows all else. */
static int apply_to_form(const struct form *device, const struct statement *s,
			 const struct action_sink *sink, struct fault *f)
{
	struct form copy = *device;
	struct selection a;
	copy.event = copy.given = (struct fields){ 0 };
	selection_begin_stated(&a, sink->batch);
	a.device = &copy;
	a.count = 1;
	const int rc = plan_and_apply(&a, s, sink, f);
	fields_clear(&copy.event);
	fields_clear(&copy.given);
	buffer_clear(&a.notes);
	return rc;
}

static int apply_one(const struct answered_event *e, bool knows_old_disk,
		     const struct action_sink *sink, struct fault *f)
{
	struct selection a = { 0 };
	struct statement s;
	int rc = statement_from_form(&s, e, f);
	s.knows_old_disk = knows_old_disk;
	if (rc == 0 && e->device)
		rc = apply_to_form(e->device, &s, sink, f);
	else if (rc == 0 && (rc = action_select_stated(&a, &s, sink->batch, f)) == 0)
		rc = plan_and_apply(&a, &s, sink, f);
	action_clear(&a);
	statement_clear(&s);
	return rc;
}

int answered_apply(const struct answered_events *all, struct batch *b, bool is_preview,
		   struct fault *f)
{
	struct adding to = { b, .defaults = { all->commune, .now_ms = clock_now_ms() } };
	struct action_sink sink = { b, is_preview ? NULL : add_event, .context = &to };
	int rc = 0;
	for (unsigned i = 0; rc == 0 && i < all->count; i++) {
		to.line = all->is_one_action ? 0 : i + 1;
		sink.continues = all->is_one_action && i > 0;
		sink.may_wait = i + 1 < all->count;
		rc = apply_one(&all->at[i], all->is_one_action, &sink, f);
	}
	batch_truncate(b, 0);
	return rc;
}
