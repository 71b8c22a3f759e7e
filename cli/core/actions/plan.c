/* Completes a statement: finds its events, their ids, and its placements. */
#include "cli/core/actions/plan.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cli/core/actions/internal.h"
#include "cli/core/output/text.h"

/* --- the ids and further events of a statement --- */

void plan_event_id(const struct device_plan *device, enum planned_event which,
		   uint8_t out[EVENT_ID_SIZE])
{
	memcpy(out, device->id, EVENT_ID_SIZE);
	out[EVENT_ID_SIZE - 1] ^= which;
}

static int find_lot_ids(struct action_plan *p, struct batch *b, struct fault *f)
{
	enum { AT_ONCE = 200 };
	uint8_t id[AT_ONCE][EVENT_ID_SIZE];
	for (unsigned first = 0; first < p->count; first += AT_ONCE) {
		const unsigned count = p->count - first < AT_ONCE ? p->count - first : AT_ONCE;
		struct made_id made[AT_ONCE] = { 0 };
		for (unsigned i = 0; i < count; i++)
			lot_make_id(p->selection, &p->selection->device[first + i], p->statement,
				    b->id_name, &made[i]);
		if (made_ids_ask(&b->client, made, count, id, f) < 0)
			return -1;
		for (unsigned i = 0; i < count; i++)
			memcpy(p->device[first + i].id, id[i], EVENT_ID_SIZE);
	}
	return 0;
}

/* All ids follow from that of the first device, so one id= repeats the whole statement. */
static int find_ids(struct action_plan *p, const struct action_request *q, struct fault *f)
{
	const struct fields *event = &p->statement->event;
	uint8_t *first = p->device->id;
	if (p->selection->lot)
		return find_lot_ids(p, q->batch, f);
	memcpy(first, q->id, EVENT_ID_SIZE);
	if (!q->is_id_final)
		household_id(p->statement->kind, first);
	if (fields_value(event, "id")
	    && given_id_read(q->batch, fields_value(event, "id"), first, f) < 0)
		return -1;
	for (unsigned i = 1; i < p->count; i++) {
		action_event_id(&p->selection->device[i], first, 0, p->device[i].id);
		household_id(p->statement->kind, p->device[i].id);
	}
	return 0;
}

/* An event that has its id as a field is refused if a different one already has that id. */
static int write_ids(struct action_plan *p, unsigned device, struct fault *f)
{
	char hex[2 * EVENT_ID_SIZE + 1];
	uint8_t id[EVENT_ID_SIZE];
	for (enum planned_event i = 0; i < PLANNED_COUNT; i++) {
		struct fields *event = (struct fields *)action_planned_event(p, device, i);
		plan_event_id(&p->device[device], i, id);
		hex_write(hex, id, sizeof id);
		if (event->count && fields_set(event, "id", hex, f) < 0)
			return -1;
	}
	return 0;
}

static int plan_further_event(const struct form *s, const char *kind, const struct fields *stated,
			      struct fields *out, struct fault *f)
{
	if (!stated->count)
		return 0;
	if (fields_add(out, "kind", kind, f) < 0 || form_copy_envelope(&s->event, out, f) < 0)
		return -1;
	return fields_copy(out, stated, f);
}

/* The description is an edit, so it states nothing about the device's disks or its place. */
static int plan_description(const struct form *s, const struct fields *stated, struct fields *out,
			    struct fault *f)
{
	const char *type = word_of(&trac__device_type__descriptor, s->known.status.type, false);
	if (!stated->count)
		return 0;
	if (plan_further_event(s, "identified", stated, out, f) < 0)
		return -1;
	return fields_say(out, f, "edit", "yes", "device_type",
			  fields_value(stated, "device_type") ? NULL : type, NULL);
}

static int plan_inventory(const struct form *s, const struct fields *stated, struct fields *out,
			  struct fault *f)
{
	if (!stated->count)
		return 0;
	if (!disk_count_applies(selection_device_type(s, &s->event)))
		return fault_set(
			f, FAULT_INPUT,
			"%1s applies only to a computer. Give its type, such as type=laptop",
			ANSWER_DISK_COUNT);
	if (disk_count_at_arrival(s, stated->at->value, out, f) < 0)
		return -1;
	fields_drop(out, "id");
	return 0;
}

/* --- the plan --- */

int plan_give_fields(struct form *s, const struct action_request *q, struct fault *f)
{
	const struct action *k = q->action;
	const char *request = fields_value(q->answers, ANSWER_REQUEST);
	const char *months = fields_value(q->answers, ANSWER_WARRANTY);
	char need[sizeof "n-7f3a9c21"] = "n-";
	if (k->hands_over && months && *months
	    && fields_set(&s->given, ANSWER_WARRANTY, months, f) < 0)
		return -1;
	if (k->hands_over && household_give_fields(s, q->answers, f) < 0)
		return -1;
	if ((k->id == ACTION_REPLACEMENT || k->id == ACTION_REPLACED)
	    && fields_set(&s->given, "exchange", "yes", f) < 0)
		return -1;
	/* A page asks for a name, but the event requires the code of a request. */
	hex_write(need + 2, q->id + EVENT_ID_SIZE - 4, 4);
	if (k->tag == TRAC__EVENT__BODY_RESERVED && !fields_value(q->answers, "need")
	    && (fields_set(&s->given, "need", request && *request ? request : need, f) < 0
		|| (k->field && fields_set(&s->given, k->field, k->word, f) < 0)))
		return -1;
	return day_apply(s, k, fields_value(q->answers, ANSWER_DAY), f);
}

static int make_stated(struct selection *a, struct form *s, const struct action_request *q,
		       const struct fields *stated, struct fault *f)
{
	if (q->action && !fields_value(stated, "need") && plan_give_fields(s, q, f) < 0)
		return -1;
	return stated_fill(a, s, q, stated, f);
}

/* Plans the removal of the disk that came out, if any, and removes its fields from `stated`. */
static int plan_removal(struct selection *a, struct form *s, const struct action_request *q,
			struct fields *stated, struct device_plan *out, struct fault *f)
{
	struct action_request removal = *q;
	struct fields own = { 0 };
	int rc = q->action && !q->statement->is_complete
			 ? disk_change_split(s, q->action, stated, &own, f)
			 : 0;
	if (rc > 0) {
		removal.action = action_get(ACTION_DISK_REMOVED);
		removal.answers = &own;
		plan_event_id(out, PLANNED_REMOVAL, removal.id);
		s->changes_disk = true;
		rc = make_stated(a, s, &removal, &own, f);
		s->changes_disk = q->action->id == ACTION_DISK_CHANGED;
		if (rc == 0)
			rc = fields_copy(&out->removal, &s->event, f);
	}
	fields_clear(&own);
	return rc;
}

static int plan_statement(struct action_plan *p, unsigned device, struct action_request q,
			  struct fault *f)
{
	const struct statement *statement = q.statement;
	struct form *s = &p->selection->device[device];
	struct device_plan *own = &p->device[device];
	struct fields stated = { 0 };
	q.answers = &p->answers[device];
	memcpy(q.id, own->id, sizeof q.id);
	const bool is_made = fields_copy(&stated, &statement->event, f) == 0
			     && plan_removal(p->selection, s, &q, &stated, own, f) == 0
			     && make_stated(p->selection, s, &q, &stated, f) == 0;
	fields_clear(&stated);
	if (!is_made || plan_description(s, &statement->description, &own->description, f) < 0
	    || plan_further_event(s, "graded", &statement->grade, &own->grade, f) < 0
	    || plan_inventory(s, &statement->inventory, &own->inventory, f) < 0)
		return -1;
	return fields_value(&statement->event, "id") ? write_ids(p, device, f) : 0;
}

/* Reads the request for equipment and the placement of a device. */
static int plan_private_data(struct action_plan *p, unsigned device, const struct action_request *q,
			     struct fault *f)
{
	const struct fields *description = &q->statement->description;
	struct form *s = &p->selection->device[device];
	if (fields_value(description, "device_type")) {
		s->known.status.type = 0;
		s->known.status.type = selection_device_type(s, description);
	}
	s->known.status.type = selection_device_type(s, q->answers);
	if (q->action && !fields_value(q->answers, "need")
	    && action_complete_request(p->selection, device, q, &p->answers[device], f) < 0)
		return -1;
	return placement_plan(p, device, q->batch, f);
}

int action_plan(struct selection *a, const struct action_request *request, struct action_plan *p,
		struct fault *f)
{
	const struct statement *statement = request->statement;
	struct action_request q = *request;
	*p = (struct action_plan){ a,
				   statement,
				   a->count,
				   .device = calloc(a->count + 1, sizeof *p->device),
				   .answers = calloc(a->count + 1, sizeof *p->answers),
				   .placement = calloc(a->count + 1, sizeof *p->placement) };
	q.action = statement->action ? statement->action : action_named(statement->kind->name);
	q.answers = &statement->event;
	int rc = find_ids(p, &q, f);
	for (unsigned i = 0; rc == 0 && i < a->count; i++)
		rc = plan_private_data(p, i, &q, f);
	for (unsigned i = 0; rc == 0 && i < a->count; i++)
		rc = plan_statement(p, i, q, f);
	return rc;
}

const struct fields *action_planned_event(const struct action_plan *p, unsigned device,
					  enum planned_event which)
{
	const struct device_plan *own = &p->device[device];
	const struct fields *event[PLANNED_COUNT] = { &p->selection->device[device].event,
						      &own->removal, &own->description, &own->grade,
						      &own->inventory };
	return event[which];
}

void action_plan_clear(struct action_plan *p)
{
	for (unsigned i = 0; i < p->count; i++) {
		fields_clear(&p->answers[i]);
		fields_clear(&p->device[i].removal);
		fields_clear(&p->device[i].description);
		fields_clear(&p->device[i].grade);
		fields_clear(&p->device[i].inventory);
	}
	free(p->device);
	free(p->answers);
	free(p->placement);
	*p = (struct action_plan){ 0 };
}
