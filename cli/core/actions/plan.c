/* Turns an action into its events and placements. */
#include "cli/core/actions/plan.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cli/core/actions/internal.h"
#include "cli/core/output/text.h"

/* --- the answers of a form --- */

/* Copies the answers for one device. Among several devices, each keeps the facts that are known of
 * it. The form offers a public body as a public, but the event has it as a type of recipient. */
static bool answers_for(const struct selection *a, const struct form *s, const struct action *k,
			const struct fields *all, struct fields *out)
{
	const char *public = fields_value(all, "public");
	struct fault ignored;
	bool whole = fields_copy(out, all, &ignored) == 0;
	if (k->field)
		whole &= fields_set(out, k->field, k->word, &ignored) == 0;
	const struct form_storage *storage = &s->known.storage;
	const bool own[] = { s->known.status.type,
			     storage->disks == 1 && !storage->disk->is_unnamed
				     && form_is_wipe(action_kind(k)),
			     selection_is_announced(s, "donor"),
			     selection_is_announced(s, "donor_type") };
	static const char *const field[] = { "device_type", "medium.type", "donor", "donor_type" };
	for (unsigned i = 0; a->count > 1 && i < sizeof own / sizeof *own; i++) {
		if (own[i])
			fields_drop(out, field[i]);
	}
	if (public && !strcmp(public, "public_body"))
		whole &= fields_set(out, "recipient_type", public, &ignored) == 0
			 && fields_set(out, "public", "everyone", &ignored) == 0;
	fields_drop(out, ANSWER_PERSON); /* No question asks for this answer. */
	return whole;
}

/* Adds to s->given the fields of the event that no question asks for. */
static int give_fields(struct form *s, const struct action_request *q, struct fault *f)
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

int plan_refuse_answers(struct selection *a, struct fault *f)
{
	for (unsigned i = 0; i < a->errors.count; i++)
		form_append_line(&a->notes, a->errors.at[i].value);
	return fault_set(f, FAULT_INPUT,
			 "nothing was recorded, because an answer is missing or "
			 "invalid");
}

static bool has_foreign_number(struct selection *a, struct form *s, const struct fields *answers)
{
	static const char *const disk_field[] = { "medium.serial", ANSWER_OLD_DISK, "scanned" };
	const char *home = a->context.home;
	for (size_t i = 0; i < sizeof disk_field / sizeof *disk_field; i++) {
		const char *disk = form_own_answer(s, answers, disk_field[i]);
		const bool is_choice = form_disk_called(&s->known, disk)
				       || form_is_disk_word(s, DISK_ASK_OUT, disk);
		if (!is_choice
		    && action_has_foreign_number(home, s, answers, disk, NULL, &a->notes))
			return true;
	}
	return a->count == 1
	       && action_has_foreign_number(home, s, answers, NULL,
					    fields_value(answers, "asset_tag"), &a->notes);
}

static int fill_from_form(struct selection *a, struct form *s, const struct action_request *q,
			  struct fault *f)
{
	const char *commune = fields_value(q->answers, "commune");
	const char *sure = fields_value(q->answers, ANSWER_SURE);
	struct form_now now = action_now();
	struct fields answers = { 0 };
	action_event_id(s, q->id, 0, now.id);
	if (commune && !*s->commune)
		snprintf(s->commune, sizeof s->commune, "%s", commune);
	if (give_fields(s, q, f) < 0)
		return -1;
	bool is_good = action_choose(a, s, q->action)
		       && answers_for(a, s, q->action, q->answers, &answers);
	snprintf(s->doubted, sizeof s->doubted, "%s", sure ? sure : "");
	const char *lot = fields_value(&answers, "lot");
	if (*s->known.place.lot && !(lot && *lot)) /* The default is the announced lot. */
		is_good &= fields_set(&s->given, "lot", s->known.place.lot, f) == 0;
	is_good = is_good && !has_foreign_number(a, s, &answers)
		  && share_fill(s, &answers, &now, &a->errors) == 0
		  && action_set_recipient(&s->event, fields_value(q->answers, ANSWER_PERSON));
	fields_clear(&answers);
	return is_good ? 0 : plan_refuse_answers(a, f);
}

static int plan_replaced(struct selection *a, const struct action_request *q, struct selection *old,
			 struct fault *f)
{
	const char *typed = fields_value(q->answers, ANSWER_REPLACES);
	const char *day = fields_value(q->answers, ANSWER_DAY);
	struct fields answers = { 0 };
	struct action_request other = *q;
	const int result = action_select(old, &a->context,
					 (char *const[]){ (char *)(typed ? typed : "") }, 1, f);
	if (result < 0)
		return -1;
	const struct form_known *known = &old->device->known;
	if (a->count > 1 || known->mark == a->device->known.mark
	    || (!known->status.in_repair && !action_find_recorded(old, 0, q->id)))
		return fault_set(f, FAULT_INPUT,
				 _("Cannot record this replacement. The old device "
				   "must be in the workshop for an after-sales "
				   "repair. You must select exactly one other "
				   "device to replace it. Start again from the old "
				   "device's page."));
	other.action = action_get(ACTION_REPLACED);
	other.answers = &answers;
	int rc = fields_add(&answers, ANSWER_DAY, day ? day : "", f);
	if (rc == 0)
		rc = fill_from_form(old, old->device, &other, f);
	fields_clear(&answers);
	return rc;
}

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
		household_id(event, first);
	if (fields_value(event, "id")
	    && given_id_read(q->batch, fields_value(event, "id"), first, f) < 0)
		return -1;
	for (unsigned i = 1; i < p->count; i++) {
		action_event_id(&p->selection->device[i], first, 0, p->device[i].id);
		household_id(event, p->device[i].id);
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

/* --- the plan --- */

static int make_stated(struct selection *a, struct form *s, const struct action_request *q,
		       const struct fields *stated, struct fault *f)
{
	if (q->action && !fields_value(stated, "need") && give_fields(s, q, f) < 0)
		return -1;
	return stated_fill(a, s, q, stated, f);
}

/* Plans the removal of the disk that came out, if any, and removes its fields from `stated`. */
static int plan_removal(struct selection *a, struct form *s, const struct action_request *q,
			struct fields *stated, struct device_plan *out, struct fault *f)
{
	struct action_request removal = *q;
	struct fields own = { 0 };
	int rc = q->action ? disk_change_split(s, q->action, stated, &own, f) : 0;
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

static int plan_form(struct action_plan *p, unsigned device, struct action_request q,
		     struct fault *f)
{
	struct form *s = &p->selection->device[device];
	struct device_plan *own = &p->device[device];
	q.answers = &p->answers[device];
	if ((q.action->id == ACTION_DISK_CHANGED && action_check_old_disk(s, f) < 0)
	    || fill_from_form(p->selection, s, &q, f) < 0
	    || fields_copy(&own->removal, &s->removal, f) < 0)
		return -1;
	if (q.action->id != ACTION_RECEIVED)
		return 0;
	return disk_count_at_arrival(s, fields_value(q.answers, ANSWER_DISK_COUNT),
				     &own->description, f);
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
	    || plan_further_event(s, "graded", &statement->grade, &own->grade, f) < 0)
		return -1;
	return fields_value(&statement->event, "id") ? write_ids(p, device, f) : 0;
}

/* Reads the request for equipment and the placement of a device. */
static int plan_private_data(struct action_plan *p, unsigned device, const struct action_request *q,
			     struct fault *f)
{
	const struct statement *statement = q->statement;
	const char *home = p->selection->context.home;
	struct form *s = &p->selection->device[device];
	struct fields *answers = &p->answers[device];
	if (statement && fields_value(&statement->description, "device_type")) {
		s->known.status.type = 0;
		s->known.status.type = selection_device_type(s, &statement->description);
	}
	s->known.status.type = selection_device_type(s, q->answers);
	const bool serves_request = !statement || (q->action && !fields_value(q->answers, "need"));
	if (serves_request && action_complete_request(p->selection, device, q, answers, f) < 0)
		return -1;
	if (statement)
		return placement_after_statement(p, device, f);
	return placement_after(home, s, q->action, answers, &p->placement[device], f);
}

int action_plan(struct selection *a, const struct action_request *request, struct action_plan *p,
		struct fault *f)
{
	const struct statement *statement = request->statement;
	struct action_request q = *request;
	struct private_db *db = NULL;
	int rc = 0;
	*p = (struct action_plan){ a,
				   statement,
				   a->count,
				   .device = calloc(a->count + 1, sizeof *p->device),
				   .answers = calloc(a->count + 1, sizeof *p->answers),
				   .placement = calloc(a->count + 1, sizeof *p->placement) };
	if (statement) {
		q.action = statement->action ? statement->action
					     : action_named(statement->kind->name);
		q.answers = &statement->event;
		rc = find_ids(p, &q, f);
	} else if (q.action->id == ACTION_REPLACEMENT) {
		p->replaced = calloc(1, sizeof *p->replaced);
		rc = plan_replaced(a, &q, p->replaced, f);
	}
	/* The queries share this connection, and report its error. */
	if (!statement || a->count > 1)
		db = private_open(a->context.home, PRIVATE_READ, &(struct fault){ 0 });
	for (unsigned i = 0; rc == 0 && i < a->count; i++)
		rc = plan_private_data(p, i, &q, f);
	private_close(db);
	for (unsigned i = 0; rc == 0 && i < a->count; i++) {
		if (statement)
			rc = plan_statement(p, i, q, f);
		else
			rc = plan_form(p, i, q, f);
	}
	return rc;
}

const struct fields *action_planned_event(const struct action_plan *p, unsigned device,
					  enum planned_event which)
{
	const struct device_plan *own = &p->device[device];
	const struct fields *event[PLANNED_COUNT] = { &p->selection->device[device].event,
						      &own->removal, &own->description,
						      &own->grade };
	return event[which];
}

void action_plan_clear(struct action_plan *p)
{
	for (unsigned i = 0; i < p->count; i++) {
		fields_clear(&p->answers[i]);
		fields_clear(&p->device[i].removal);
		fields_clear(&p->device[i].description);
		fields_clear(&p->device[i].grade);
	}
	if (p->replaced)
		action_clear(p->replaced);
	free(p->replaced);
	free(p->device);
	free(p->answers);
	free(p->placement);
	*p = (struct action_plan){ 0 };
}
