/* Records the events that a form or the dialogue has made, each as a statement. */
#include <stdlib.h>
#include <string.h>

#include "cli/core/actions/internal.h"
#include "proto/base/array.h"

int answered_add(struct answered_events *all, struct answered_event one, const struct fields *event,
		 struct fault *f)
{
	if (!event->count)
		return 0;
	ARRAY_MORE(all->at, all->count, all->room);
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

static int plan_and_add(struct selection *a, const struct statement *s, bool is_preview,
			struct fault *f)
{
	struct action_request q = { .statement = s, .batch = a->context.batch };
	struct action_plan p;
	memcpy(q.id, action_now().id, sizeof q.id);
	int rc = action_plan(a, &q, &p, f);
	if (rc == 0 && !is_preview)
		rc = action_add(&p, q.batch, f);
	action_plan_clear(&p);
	return rc;
}

/* A plan writes its event into the form, so it gets a copy that borrows all else. */
static int add_of_form(const struct form *device, const struct statement *s, struct batch *b,
		       bool is_preview, struct fault *f)
{
	struct form copy = *device;
	struct selection a;
	copy.event = copy.given = (struct fields){ 0 };
	selection_begin_stated(&a, b);
	a.device = &copy;
	a.count = 1;
	const int rc = plan_and_add(&a, s, is_preview, f);
	fields_clear(&copy.event);
	fields_clear(&copy.given);
	buffer_clear(&a.notes);
	return rc;
}

static int add_one(const struct answered_events *all, const struct answered_event *e,
		   struct batch *b, bool is_preview, struct fault *f)
{
	struct selection a = { 0 };
	struct statement s;
	int rc = statement_from_form(&s, e, f);
	s.commune = all->commune;
	s.knows_old_disk = all->is_one_action;
	if (rc == 0 && e->device)
		rc = add_of_form(e->device, &s, b, is_preview, f);
	else if (rc == 0 && (rc = action_select_stated(&a, &s, b, f)) == 0)
		rc = plan_and_add(&a, &s, is_preview, f);
	action_clear(&a);
	statement_clear(&s);
	return rc;
}

int answered_apply(const struct answered_events *all, struct batch *b, bool is_preview,
		   struct fault *f)
{
	int rc = 0;
	for (unsigned i = 0; i < all->count; i++)
		batch_expect_fields(b, &all->at[i].event);
	for (unsigned i = 0; rc == 0 && i < all->count; i++) {
		b->line = all->is_one_action ? 0 : i + 1;
		b->annex.continues = all->is_one_action && i > 0;
		rc = add_one(all, &all->at[i], b, is_preview, f);
	}
	b->line = 0;
	if (rc == 0)
		rc = batch_send(b, f);
	batch_truncate(b, 0);
	batch_forget(b);
	return rc;
}
