/* Checks the answers of a form, and plans the events that they state. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cli/core/actions/internal.h"
#include "cli/core/output/text.h"
#include "proto/facts/facts.h"

/* Copies the answers for one device. Among several devices, each keeps the facts that are known of
 * it. The form offers a public body as a public, but the event has it as a type of recipient. */
static bool answers_for(const struct selection *a, const struct form *s,
			const struct action_type *k, const struct fields *all, struct fields *out)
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

int answers_refuse(struct selection *a, struct fault *f)
{
	for (unsigned i = 0; i < a->errors.count; i++)
		form_append_line(&a->notes, a->errors.at[i].value);
	return fault_set(f, FAULT_INPUT,
			 "nothing was recorded, because an answer is missing or "
			 "invalid");
}

/* Gives the facts that the form of reception asks for. */
static int give_facts(struct form *s, const struct fields *answers, struct fault *f)
{
	for (const struct device_fact *fact = device_facts; fact->name; fact++) {
		const char *value = fields_value(answers, fact->name);
		if (!(fact->uses & FACT_IN_RECEPTION) || !value || !value[strspn(value, " ")])
			continue;
		if (fields_set(&s->given, fact->name, value, f) < 0)
			return -1;
	}
	return 0;
}

static int fill_from_form(struct selection *a, struct form *s, const struct planning *q,
			  struct fault *f)
{
	const char *commune = fields_value(q->answers, "commune");
	struct form_now now = action_now();
	struct fields answers = { 0 };
	action_event_id(s, q->id, 0, now.id);
	if (commune && !*s->commune)
		snprintf(s->commune, sizeof s->commune, "%s", commune);
	if (plan_give_fields(s, q, f) < 0
	    || (q->type->id == ACTION_RECEIVED && give_facts(s, q->answers, f) < 0))
		return -1;
	bool is_good = action_choose(a, s, q->type)
		       && answers_for(a, s, q->type, q->answers, &answers);
	const char *lot = fields_value(&answers, "lot");
	if (*s->known.place.lot && !(lot && *lot)) /* The default is the announced lot. */
		is_good &= fields_set(&s->given, "lot", s->known.place.lot, f) == 0;
	is_good = is_good && share_fill(s, &answers, &now, &a->errors) == 0
		  && action_set_recipient(&s->event, fields_value(q->answers, ANSWER_PERSON));
	fields_clear(&answers);
	return is_good ? 0 : answers_refuse(a, f);
}

static int fill_replaced(struct selection *a, const struct planning *q, struct selection *old,
			 struct fault *f)
{
	const char *typed = fields_value(q->answers, ANSWER_REPLACES);
	const char *day = fields_value(q->answers, ANSWER_DAY);
	struct fields answers = { 0 };
	struct planning other = *q;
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
	other.type = action_get(ACTION_REPLACED);
	other.answers = &answers;
	int rc = fields_add(&answers, ANSWER_DAY, day ? day : "", f);
	if (rc == 0)
		rc = fill_from_form(old, old->device, &other, f);
	fields_clear(&answers);
	return rc;
}

static int plan_inventory(struct selection *a, unsigned device, const struct planning *q,
			  struct fault *f)
{
	struct fields event = {};
	int rc = disk_count_at_arrival(&a->device[device],
				       fields_value(q->answers, ANSWER_DISK_COUNT), &event, f);
	if (rc == 0)
		rc = plan_append(a, device, &event, nullptr, f);
	fields_clear(&event);
	return rc;
}

static int plan_events(struct selection *a, unsigned device, const struct planning *q,
		       struct fault *f)
{
	struct form *s = &a->device[device];
	const enum action_id id = q->type->id;
	if ((id == ACTION_DISK_CHANGED && action_check_old_disk(s, f) < 0)
	    || fill_from_form(a, s, q, f) < 0 || plan_append(a, device, &s->removal, nullptr, f) < 0
	    || (id == ACTION_READY && preparation_plan(a, device, q, f) < 0))
		return -1;
	const unsigned main = a->plan.count;
	if (share_plan(a, device, q->id, f) < 0 || private_plan(s, q, &a->plan.event[main], f) < 0)
		return -1;
	return id == ACTION_RECEIVED ? plan_inventory(a, device, q, f) : 0;
}

/* A request for equipment proposes answers, so it is read before the form is filled. */
static int plan_device(struct selection *a, unsigned device, struct planning q, struct fault *f)
{
	struct fields answers = {};
	a->device[device].known.status.type = selection_device_type(&a->device[device], q.answers);
	int rc = action_complete_request(a, device, &q, &answers, f);
	q.answers = &answers;
	if (rc == 0)
		rc = plan_events(a, device, &q, f);
	fields_clear(&answers);
	return rc;
}

int answers_plan(struct selection *a, struct planning q, struct fault *f)
{
	struct selection old = {};
	int rc = form_check_extras(fields_value(q.answers, ANSWER_EXTRAS), f);
	if (rc == 0 && q.type->id == ACTION_REPLACEMENT)
		rc = fill_replaced(a, &q, &old, f);
	for (unsigned i = 0; rc == 0 && i < a->count; i++)
		rc = plan_device(a, i, q, f);
	if (rc == 0 && old.count)
		rc = plan_append(a, 0, &old.device->event, nullptr, f);
	selection_clear(&old);
	return rc;
}
