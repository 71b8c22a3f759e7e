/* The one function that accepts an action. */
#include <stdlib.h>
#include <string.h>

#include "cli/core/actions/internal.h"

/* --- adding an action again, after another writer has changed its device --- */

struct kept_action {
	struct repeatable repeatable;
	struct action action;
};

static int add_again(struct batch *b, const struct repeatable *self, struct fault *f)
{
	return batch_add_action(b, &((const struct kept_action *)self)->action, f);
}

static void destroy_kept(struct repeatable *self)
{
	action_clear(&((struct kept_action *)self)->action);
	free(self);
}

static void own_fields(struct fields *l)
{
	const struct fields borrowed = *l;
	*l = (struct fields){};
	fields_copy(l, &borrowed, &(struct fault){});
}

/* The copy has the id that the action has got. */
static struct repeatable *keep_action(const struct action *a, const struct plan *p)
{
	struct kept_action *kept = malloc(sizeof *kept);
	*kept = (struct kept_action){ { p->count, add_again, destroy_kept }, *a };
	struct action *own = &kept->action;
	struct fields *const all[] = { &own->fields, &own->devices,   &own->description,
				       &own->grade,  &own->inventory, &own->private };
	for (size_t i = 0; i < sizeof all / sizeof *all; i++)
		own_fields(all[i]);
	own->selection = nullptr;
	own->made.count = 0;
	for (const struct planned_event *one = p->event; one < p->event + p->count; one++) {
		if (one->is_main)
			memcpy(own->id, one->id, EVENT_ID_SIZE);
	}
	return &kept->repeatable;
}

/* --- adding --- */

static struct event_context find_context(const struct action *a, const struct planned_event *one)
{
	return (struct event_context){
		.line = a->line,
		.continues = a->continues,
		.knows_old_disk = a->knows_old_disk || a->source == FROM_FORM
				  || fields_value(&a->fields, ANSWER_OLD_DISK),
		.is_report = a->is_report,
		.confirmed = a->confirmed,
		.made = one->is_main && a->made.count ? &a->made : nullptr,
		.private_data = &one->data,
	};
}

static int make_room(struct batch *b, unsigned events, struct fault *f)
{
	return batch_has_room(b, events) ? 0 : batch_send(b, f);
}

static unsigned count_of_device(const struct plan *p, unsigned first)
{
	unsigned end = first;
	while (end < p->count && p->event[end].device == p->event[first].device)
		end++;
	return end - first;
}

/* A lot or a tray may exceed a batch, which then ends between two devices. */
static int add_plan(struct batch *b, const struct action *a, bool is_repeatable, struct fault *f)
{
	const struct selection *s = a->selection;
	unsigned earlier = b->count;
	for (unsigned i = 0; i < s->plan.count; i++) {
		const struct planned_event *one = &s->plan.event[i];
		const bool begins = i && one->device != one[-1].device;
		const unsigned events = begins ? count_of_device(&s->plan, i) : 0;
		if (begins && (s->lot ? batch_reserve : make_room)(b, events, f) < 0)
			return -1;
		earlier = earlier < b->count ? earlier : b->count;
		struct event_context c = find_context(a, one);
		c.continues |= i && !(begins && s->lot);
		c.knows_old_disk |= s->device[one->device].removal.count > 0;
		c.action = !i && is_repeatable ? keep_action(a, &s->plan) : nullptr;
		if (build_event(b, a, one, c, f) < 0) {
			batch_truncate(b, earlier < b->count ? earlier : b->count);
			return -1;
		}
	}
	return 0;
}

static int add_selected(struct batch *b, const struct action *a, bool is_repeatable,
			struct fault *f)
{
	if (a->selection->plan.is_made)
		return add_plan(b, a, is_repeatable, f);
	if (action_complete(b, a, f) < 0
	    || (a->source == FROM_WORDS && action_validate(b, a->selection, 0, f) < 0))
		return -1;
	return add_plan(b, a, is_repeatable, f);
}

/* An action with a beneficiary is sent as it is added, to return its token. */
static int add_looked_up(struct batch *b, const struct action *a, struct fault *f)
{
	const bool is_repeatable = !b->options.is_dry_run
				   && !fields_value(&a->fields, "beneficiary");
	struct selection s;
	struct action own = *a;
	own.selection = &s;
	const int rc = action_select_stated(&s, a, b, f) < 0
			       ? -1
			       : add_selected(b, &own, is_repeatable, f);
	selection_clear(&s);
	return rc;
}

/* Most actions of programs and tools are one event, which needs no history before it is judged. */
static bool is_one_event(const struct action *a)
{
	return a->source != FROM_DIALOGUE && !a->description.count && !a->grade.count
	       && !a->inventory.count && !a->private.count && action_is_literal(a);
}

static int add_one_event(struct batch *b, const struct action *a, struct fault *f)
{
	struct planned_event one = { .is_main = true, .fields = a->fields };
	if (a->placement)
		one.data.placement = *a->placement;
	const bool is_added = plan_find_id(b, a, false, one.id, f) == 0
			      && private_add_remarks(&a->fields, &one.data, f) == 0
			      && build_event(b, a, &one, find_context(a, &one), f) == 0;
	fields_clear(&one.data.notes);
	return is_added ? 0 : -1;
}

int batch_add_action(struct batch *b, const struct action *a, struct fault *f)
{
	const bool is_simple = !a->selection && is_one_event(a);
	b->result.stopped_at = 0;
	if (make_room(b, is_simple ? 1 : ACTION_EVENTS_MAX, f) < 0)
		return -1;
	int rc;
	if (is_simple)
		rc = add_one_event(b, a, f);
	else
		rc = a->selection ? add_selected(b, a, false, f) : add_looked_up(b, a, f);
	if (rc < 0 && !b->result.stopped_at)
		f->about.line = a->line;
	return rc;
}
