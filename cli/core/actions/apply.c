/* Validates the plan of a statement, and adds it to a batch. */
#include <stdio.h>
#include <string.h>

#include "cli/core/actions/internal.h"
#include "cli/core/inventory/inventory.h"
#include "cli/core/output/clock.h"

/* --- validating --- */

const char *action_find_disk_question(const struct action_plan *p, unsigned device,
				      struct fault *why)
{
	const struct form *form = &p->selection->device[device];
	const struct device_plan *own = &p->device[device];
	if (own->removal.count && !fields_value(&own->removal, ANSWER_OLD_DESTINATION)) {
		fault_set(why, FAULT_INPUT,
			  "state where the old disk went: add destination= with to_stock, "
			  "to_destruction, back_to_donor or to_device");
		return ANSWER_OLD_DESTINATION;
	}
	/* Without a fitting, the device would count as having no disk. */
	if (own->removal.count && form->kind->tag == TRAC__EVENT__BODY_REPAIRED
	    && !fields_value(&form->event, "part")
	    && !fields_value(&form->event, "installed.serial")) {
		fault_set(why, FAULT_INPUT,
			  "state which disk went in: add part=new or part=used. If none went in, "
			  "record disk_removed instead");
		return "part";
	}
	return NULL;
}

static bool names_donor_and_workshop(const struct fields *event)
{
	const char *origin = fields_value(event, "origin"),
		   *type = fields_value(event, "donor_type");
	return origin && word_value(&trac__origin__descriptor, origin) == TRAC__ORIGIN__NETWORK
	       && type
	       && word_value(&trac__donor_type__descriptor, type) != TRAC__DONOR_TYPE__REFURBISHER;
}

/* What people mistype is refused here. The batch refuses the rest when it builds the event. */
static int validate_event(const struct fields *event, struct batch *b, struct fault *f)
{
	const struct kind *k = kind_by_name(fields_value(event, "kind"));
	if (k->tag == TRAC__EVENT__BODY_TESTED && !fields_value(event, "results")
	    && !fields_value(event, "results.function") && !fields_value(event, "grid"))
		return fault_set(
			f, FAULT_INPUT,
			"%1s is missing: list the functions that do not work, or write 0 if "
			"everything works",
			STATED_FAILED);
	if (k->tag == TRAC__EVENT__BODY_RECEIVED && names_donor_and_workshop(event))
		return fault_set(f, FAULT_INPUT,
				 "a device comes either from a donor or from another workshop. "
				 "Remove %1s or the donor",
				 "origin");
	return fields_check_typed(event, NULL, f) < 0 ? -1
						      : known_check_serials(&b->client, event, f);
}

int action_validate(const struct action_plan *p, unsigned device, struct batch *b, struct fault *f)
{
	const char *note = fields_value(&p->statement->private, STATED_NOTE);
	if (action_find_disk_question(p, device, f))
		return -1;
	for (enum planned_event i = 0; i < PLANNED_COUNT; i++) {
		const struct fields *event = action_planned_event(p, device, i);
		if (event->count && validate_event(event, b, f) < 0)
			return -1;
	}
	return note && *note ? remark_check(note, f) : 0;
}

/* --- adding --- */

/* A description and a grade follow an arrival, and precede any other event. */
bool action_event_at(const struct action_plan *p, uint64_t position, unsigned *device,
		     enum planned_event *which)
{
	enum planned_event order[PLANNED_COUNT];
	unsigned count = 0;
	for (unsigned n = 0; p->count && n < PLANNED_COUNT; n++) {
		const bool arrives = kind_movement(p->statement->kind) == MOVEMENT_ARRIVAL;
		order[count] = (n + !arrives) % PLANNED_COUNT;
		count += action_planned_event(p, 0, order[count])->count > 0;
	}
	if (!count || position / count >= p->count)
		return false;
	*device = (unsigned)(position / count);
	*which = order[position % count];
	return true;
}

static void read_private_data(const struct action_plan *p, unsigned device,
			      struct private_data *out)
{
	const struct form *form = &p->selection->device[device];
	const char *note = fields_value(&p->statement->private, STATED_NOTE);
	char day[TIME_TEXT];
	*out = (struct private_data){ .placement = p->placement[device] };
	snprintf(out->household_commune, sizeof out->household_commune, "%s",
		 household_commune(p, device));
	if (!note)
		return;
	selection_device_key(form, out->note.device);
	memcpy(out->note.day, action_today(form, day), sizeof out->note.day - 1);
	snprintf(out->note.text, sizeof out->note.text, "%s", note);
}

static int add_event(const struct statement *s, struct batch *b, const struct fields *event,
		     const uint8_t id[EVENT_ID_SIZE], struct fault *f)
{
	struct defaults d = defaults_with_id(id);
	if (b->listener.add)
		return b->listener.add(b->listener.ctx, event, id, f);
	if (!s->is_complete)
		return batch_add_typed(b, event, d, f);
	/* The ids of a form are not the user's, and its events keep their order within one date. */
	const int64_t last_ms = b->count ? batch_event(b, b->count - 1)->recorded_ms : 0;
	d.commune = s->commune;
	d.now_ms = clock_now_ms() > last_ms ? clock_now_ms() : last_ms + 1;
	return batch_add(b, event, &d, 0, f);
}

int action_add(const struct action_plan *p, struct batch *b, struct fault *f)
{
	const struct statement *s = p->statement;
	const bool continues = b->annex.continues;
	struct private_data data;
	uint8_t id[EVENT_ID_SIZE];
	enum planned_event which;
	unsigned device, last = 0, earlier = b->count;
	int rc = 0;
	for (unsigned i = 0; rc == 0 && action_event_at(p, i, &device, &which); i++) {
		/* A lot may exceed a batch, so each of its devices is an action. */
		const bool begins = p->selection->lot && device != last;
		if (begins && batch_reserve(b, PLANNED_COUNT, f) < 0)
			return -1;
		last = device;
		earlier = earlier < b->count ? earlier : b->count;
		plan_event_id(&p->device[device], which, id);
		read_private_data(p, device, &data);
		b->annex = (struct event_annex){
			.continues = i ? !begins : continues,
			.knows_old_disk = s->knows_old_disk || p->device->removal.count
					  || fields_value(&s->event, ANSWER_OLD_DISK),
			.confirmed = s->confirmed,
			.private_data = which == PLANNED_MAIN ? &data : NULL,
		};
		rc = add_event(s, b, action_planned_event(p, device, which), id, f);
	}
	b->annex = (struct event_annex){ 0 };
	if (rc < 0 && b->count > earlier)
		batch_truncate(b, earlier);
	return rc;
}

int action_add_fields(struct batch *b, const struct fields *fields, const uint8_t id[EVENT_ID_SIZE],
		      struct fault *f)
{
	struct statement s = { 0 };
	struct selection a = { 0 };
	struct action_plan p = { 0 };
	struct action_request q = { .statement = &s, .batch = b, .is_id_final = true };
	memcpy(q.id, id, sizeof q.id);
	const bool is_added = statement_read_fields(&s, fields, f) == 0
			      && action_select_stated(&a, &s, b, f) == 0
			      && action_plan(&a, &q, &p, f) == 0
			      && action_validate(&p, 0, b, f) == 0 && action_add(&p, b, f) == 0;
	action_plan_clear(&p);
	action_clear(&a);
	statement_clear(&s);
	return is_added ? 0 : -1;
}
