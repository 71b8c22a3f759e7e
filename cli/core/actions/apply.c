/* Validates and records the plan of a statement. */
#include <stdio.h>
#include <string.h>

#include "cli/core/actions/internal.h"
#include "cli/core/inventory/inventory.h"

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

static int validate_event(const struct fields *event, struct batch *b, struct fault *f)
{
	const struct kind *k = kind_by_name(fields_value(event, "kind"));
	struct fields copy = { 0 };
	if (k->tag == TRAC__EVENT__BODY_TESTED && !fields_value(event, "results")
	    && !fields_value(event, "results.function") && !fields_value(event, "grid"))
		return fault_set(
			f, FAULT_INPUT,
			"%1s is missing: list the functions that do not work, or write 0 if "
			"everything works",
			STATED_FAILED);
	int rc = fields_copy(&copy, event, f);
	fields_drop(&copy, "attachment"); /* It is checked when its file is read. */
	if (rc == 0)
		rc = fields_check_typed(&copy, NULL, f);
	if (rc == 0)
		rc = recording_validate(b, &copy, f);
	fields_clear(&copy);
	return rc < 0 ? -1 : known_check_serials(&b->client, event, f);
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

/* --- recording --- */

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

bool action_is_compound(const struct action_plan *p)
{
	const struct device_plan *first = p->device;
	return (p->count > 1 && !p->selection->lot) || first->removal.count
	       || first->description.count || first->grade.count;
}

static int add_events(const struct action_plan *p, const struct action_sink *sink, struct fault *f)
{
	const struct statement *s = p->statement;
	struct private_data data;
	uint8_t id[EVENT_ID_SIZE];
	enum planned_event which;
	unsigned device;
	int rc = 0;
	for (unsigned i = 0; rc == 0 && action_event_at(p, i, &device, &which); i++) {
		plan_event_id(&p->device[device], which, id);
		read_private_data(p, device, &data);
		sink->batch->annex = (struct event_annex){
			.continues = i ? action_is_compound(p) : sink->continues,
			.knows_old_disk = s->knows_old_disk || p->device->removal.count
					  || fields_value(&s->event, ANSWER_OLD_DISK),
			.private_data = which == PLANNED_MAIN ? &data : NULL,
		};
		rc = sink->add(sink->context, action_planned_event(p, device, which), id, f);
	}
	sink->batch->annex = (struct event_annex){ 0 };
	return rc;
}

int action_apply(const struct action_plan *p, const struct action_sink *sink, struct fault *f)
{
	struct batch *b = sink->batch;
	if (!sink->continues && batch_reserve(b, p->count * PLANNED_COUNT, f) < 0)
		return -1;
	const unsigned earlier = b->count;
	if (add_events(p, sink, f) == 0)
		return sink->may_wait ? 0 : batch_send(b, f);
	if (b->count > earlier)
		batch_truncate(b, earlier);
	return -1;
}

int action_record_fields(const struct fields *fields, const uint8_t id[EVENT_ID_SIZE],
			 const struct action_sink *sink, struct fault *f)
{
	struct statement s = { 0 };
	struct selection a = { 0 };
	struct action_plan p = { 0 };
	struct action_request q = { .statement = &s,
				    .batch = sink->batch,
				    .is_id_final = sink->is_id_final };
	int rc = 0;
	memcpy(q.id, id, sizeof q.id);
	if (statement_read_fields(&s, fields, f) < 0 || action_select_stated(&a, &s, q.batch, f) < 0
	    || action_plan(&a, &q, &p, f) < 0 || action_validate(&p, 0, q.batch, f) < 0)
		rc = -1;
	else if (sink->add)
		rc = action_apply(&p, sink, f);
	action_plan_clear(&p);
	action_clear(&a);
	statement_clear(&s);
	return rc;
}

/* --- the objects of programs --- */

struct object {
	struct recording *recording;
	unsigned line;
};

static int add_of_object(void *object, const struct fields *event, const uint8_t id[EVENT_ID_SIZE],
			 struct fault *f)
{
	const struct object *o = object;
	return recording_add(o->recording, event, id, o->line, f);
}

int action_add_object(struct recording *r, const struct fields *fields,
		      const uint8_t id[EVENT_ID_SIZE], unsigned line, struct fault *f)
{
	const struct action_sink sink = { &r->batch, add_of_object, &(struct object){ r, line },
					  .may_wait = true };
	const int is_literal = recording_add_complete(r, fields, id, line, f);
	if (is_literal)
		return is_literal < 0 ? -1 : 0;
	if (batch_reserve(&r->batch, PLANNED_COUNT, f) < 0)
		return -1;
	if (action_record_fields(fields, id, &sink, f) == 0)
		return 0;
	if (r->batch.result.stopped_at) /* The error is about an event that has waited. */
		return -1;
	fault_unprefix(f, "line %u");
	if (line)
		fault_prefix(f, "line %u", line);
	return -1;
}
