/* Completes an action: finds its events, their ids, and its private data. */
#include <stdlib.h>
#include <string.h>

#include "cli/core/actions/internal.h"
#include "cli/core/output/clock.h"
#include "proto/base/array.h"

/* The id of a statement's further event differs from that of its main event by this number. */
enum detail { DETAIL_REMOVAL = 1, DETAIL_DESCRIPTION, DETAIL_GRADE, DETAIL_INVENTORY };

/* --- the plan --- */

int plan_append(struct selection *s, unsigned device, const struct fields *event, const uint8_t *id,
		struct fault *f)
{
	struct plan *p = &s->plan;
	if (!event->count)
		return 0;
	ARRAY_MORE(p->event, p->count, p->room);
	struct planned_event *one = &p->event[p->count++];
	*one = (struct planned_event){ .device = device };
	if (id)
		memcpy(one->id, id, EVENT_ID_SIZE);
	else
		hex_read(one->id, EVENT_ID_SIZE, fields_text(event, "id"));
	return fields_copy(&one->fields, event, f);
}

void plan_clear(struct plan *p)
{
	for (unsigned i = 0; i < p->count; i++) {
		fields_clear(&p->event[i].fields);
		fields_clear(&p->event[i].data.notes);
	}
	free(p->event);
	*p = (struct plan){};
}

/* --- ids --- */

int plan_find_id(struct batch *b, const struct action *a, bool is_final, uint8_t out[EVENT_ID_SIZE],
		 struct fault *f)
{
	static const uint8_t none[EVENT_ID_SIZE];
	const char *given = a->source == FROM_FORM ? nullptr : fields_value(&a->fields, "id");
	memcpy(out, a->made.count ? a->made.way[a->made.count - 1] : a->id, EVENT_ID_SIZE);
	if (b->is_offline)
		return 0;
	if (given)
		return given_id_read(b, given, out, f);
	if (!memcmp(out, none, sizeof none))
		random_event_id(clock_now_ms(), out);
	return is_final ? made_id_ask(&b->client, &a->made, out, f) : 0;
}

static int find_lot_ids(struct batch *b, const struct action *a, uint8_t id[][EVENT_ID_SIZE],
			struct fault *f)
{
	enum { AT_ONCE = 200 };
	const struct selection *s = a->selection;
	for (unsigned first = 0; first < s->count; first += AT_ONCE) {
		const unsigned count = s->count - first < AT_ONCE ? s->count - first : AT_ONCE;
		struct made_id made[AT_ONCE] = { 0 };
		for (unsigned i = 0; i < count; i++)
			lot_make_id(s, &s->device[first + i], a, b->id_name, &made[i]);
		if (made_ids_ask(&b->client, made, count, id + first, f) < 0)
			return -1;
	}
	return 0;
}

/* All ids follow from that of the first device, so one id= repeats the whole statement. */
static int find_ids(struct batch *b, const struct action *a, uint8_t id[][EVENT_ID_SIZE],
		    struct fault *f)
{
	if (a->selection->lot)
		return find_lot_ids(b, a, id, f);
	if (plan_find_id(b, a, true, id[0], f) < 0)
		return -1;
	for (unsigned i = 1; i < a->selection->count; i++) {
		action_event_id(&a->selection->device[i], id[0], 0, id[i]);
		household_id(a->kind, id[i]);
	}
	return 0;
}

/* --- the further events of a statement --- */

static int make_further(const struct form *s, const char *kind, const struct fields *stated,
			struct fields *out, struct fault *f)
{
	if (fields_add(out, "kind", kind, f) < 0 || form_copy_envelope(&s->event, out, f) < 0)
		return -1;
	return fields_copy(out, stated, f);
}

/* The description is an edit, so it states nothing about the device's disks or its place. */
static int make_description(const struct form *s, const struct fields *stated, struct fields *out,
			    struct fault *f)
{
	const char *type = word_of(&trac__device_type__descriptor, s->known.status.type, false);
	if (make_further(s, "identified", stated, out, f) < 0)
		return -1;
	return fields_say(out, f, "edit", "yes", "device_type",
			  fields_value(stated, "device_type") ? NULL : type, NULL);
}

static int make_inventory(const struct form *s, const struct fields *stated, struct fields *out,
			  struct fault *f)
{
	if (!disk_count_applies(selection_device_type(s, &s->event)))
		return fault_set(
			f, FAULT_INPUT,
			"%1s applies only to a computer. Give its type, such as type=laptop",
			ANSWER_DISK_COUNT);
	return disk_count_at_arrival(s, stated->at->value, out, f);
}

static int make_detail(const struct form *s, const struct action *a, enum detail which,
		       struct fields *out, struct fault *f)
{
	if (which == DETAIL_DESCRIPTION && a->description.count)
		return make_description(s, &a->description, out, f);
	if (which == DETAIL_GRADE && a->grade.count)
		return make_further(s, "graded", &a->grade, out, f);
	if (which == DETAIL_INVENTORY && a->inventory.count)
		return make_inventory(s, &a->inventory, out, f);
	return which == DETAIL_REMOVAL ? fields_copy(out, &s->removal, f) : 0;
}

static int plan_details(struct selection *s, unsigned device, const struct planning *q,
			struct fault *f)
{
	int rc = 0;
	for (enum detail which = DETAIL_REMOVAL; rc == 0 && which <= DETAIL_INVENTORY; which++) {
		struct fields event = {};
		uint8_t id[EVENT_ID_SIZE];
		memcpy(id, q->id, sizeof id);
		id[EVENT_ID_SIZE - 1] ^= which;
		rc = make_detail(&s->device[device], q->action, which, &event, f);
		if (rc == 0)
			rc = plan_append(s, device, &event, id, f);
		fields_clear(&event);
	}
	return rc;
}

/* --- statements --- */

int plan_give_fields(struct form *s, const struct planning *q, struct fault *f)
{
	const struct action_type *k = q->type;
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
	/* A failed wipe gets today's date rather than wait for a usable one. */
	const bool is_bad_news = form_is_wipe(action_kind(k))
				 && statement_is_failure(fields_text(q->answers, "result"));
	if (day_apply(s, k, fields_value(q->answers, ANSWER_DAY), f) == 0)
		return 0;
	s->is_today = is_bad_news;
	return is_bad_news ? 0 : -1;
}

static int make_stated(struct selection *a, struct form *s, const struct planning *q,
		       const struct fields *stated, struct fault *f)
{
	if (q->type && !fields_value(stated, "need") && plan_give_fields(s, q, f) < 0)
		return -1;
	return stated_fill(a, s, q, stated, f);
}

/* Makes s->removal for the disk that came out, if any, and removes its fields from `stated`. */
static int make_removal(struct selection *a, struct form *s, const struct planning *q,
			struct fields *stated, struct fault *f)
{
	struct planning removal = *q;
	struct fields own = { 0 };
	fields_clear(&s->removal);
	int rc = q->type && q->action->source == FROM_WORDS
			 ? disk_change_split(s, q->type, stated, &own, f)
			 : 0;
	if (rc > 0) {
		removal.type = action_get(ACTION_DISK_REMOVED);
		removal.answers = &own;
		removal.id[EVENT_ID_SIZE - 1] ^= DETAIL_REMOVAL;
		s->changes_disk = true;
		rc = make_stated(a, s, &removal, &own, f);
		s->changes_disk = q->type->id == ACTION_DISK_CHANGED;
		if (rc == 0)
			rc = fields_copy(&s->removal, &s->event, f);
	}
	fields_clear(&own);
	return rc;
}

/* A description and a grade follow an arrival, and precede any other event. */
static int plan_events(struct selection *s, unsigned device, const struct planning *q,
		       struct fault *f)
{
	const struct form *form = &s->device[device];
	const bool arrives = kind_movement(q->action->kind) == MOVEMENT_ARRIVAL;
	if ((!arrives && plan_details(s, device, q, f) < 0)
	    || plan_append(s, device, &form->event, q->id, f) < 0
	    || private_plan(form, q, &s->plan.event[s->plan.count - 1], f) < 0)
		return -1;
	return arrives ? plan_details(s, device, q, f) : 0;
}

static int plan_statement(struct selection *s, unsigned device, struct planning q, struct fault *f)
{
	const struct action *a = q.action;
	struct form *form = &s->device[device];
	struct fields answers = {}, stated = {};
	if (fields_value(&a->description, "device_type")) {
		form->known.status.type = 0;
		form->known.status.type = selection_device_type(form, &a->description);
	}
	form->known.status.type = selection_device_type(form, &a->fields);
	const bool has_answers = !q.type
				 || (fields_value(&a->fields, "need")
					     ? action_take_request(&q, &answers, f)
					     : action_complete_request(s, device, &q, &answers, f))
					    == 0;
	q.answers = &answers;
	const bool is_planned = has_answers && fields_copy(&stated, &a->fields, f) == 0
				&& make_removal(s, form, &q, &stated, f) == 0
				&& make_stated(s, form, &q, &stated, f) == 0
				&& plan_events(s, device, &q, f) == 0;
	fields_clear(&answers);
	fields_clear(&stated);
	return is_planned ? 0 : -1;
}

static int plan_statements(struct selection *s, struct planning q, struct fault *f)
{
	uint8_t (*id)[EVENT_ID_SIZE] = calloc(s->count + 1, sizeof *id);
	int rc = find_ids(q.batch, q.action, id, f);
	q.type = q.type ? q.type : action_named(q.action->kind->name);
	for (unsigned i = 0; rc == 0 && i < s->count; i++) {
		memcpy(q.id, id[i], sizeof q.id);
		rc = plan_statement(s, i, q, f);
	}
	free(id);
	return rc;
}

int action_complete(struct batch *b, const struct action *a, struct fault *f)
{
	struct selection *s = a->selection;
	struct planning q = { b, a, a->type, .answers = &a->fields };
	memcpy(q.id, a->id, sizeof q.id);
	plan_clear(&s->plan);
	const int rc = a->source == FROM_FORM ? answers_plan(s, q, f) : plan_statements(s, q, f);
	s->plan.is_made = rc == 0;
	return rc;
}
