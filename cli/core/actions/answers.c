/* Checks the answers of a form, and lists the events that they state. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cli/core/actions/internal.h"
#include "cli/core/output/text.h"
#include "proto/facts/facts.h"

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

static int fill_from_form(struct selection *a, struct form *s, const struct action_request *q,
			  struct fault *f)
{
	const char *commune = fields_value(q->answers, "commune");
	struct form_now now = action_now();
	struct fields answers = { 0 };
	action_event_id(s, q->id, 0, now.id);
	if (commune && !*s->commune)
		snprintf(s->commune, sizeof s->commune, "%s", commune);
	if (plan_give_fields(s, q, f) < 0
	    || (q->action->id == ACTION_RECEIVED && give_facts(s, q->answers, f) < 0))
		return -1;
	bool is_good = action_choose(a, s, q->action)
		       && answers_for(a, s, q->action, q->answers, &answers);
	const char *lot = fields_value(&answers, "lot");
	if (*s->known.place.lot && !(lot && *lot)) /* The default is the announced lot. */
		is_good &= fields_set(&s->given, "lot", s->known.place.lot, f) == 0;
	is_good = is_good && share_fill(s, &answers, &now, &a->errors) == 0
		  && action_set_recipient(&s->event, fields_value(q->answers, ANSWER_PERSON));
	fields_clear(&answers);
	return is_good ? 0 : answers_refuse(a, f);
}

static int fill_replaced(struct selection *a, const struct action_request *q, struct selection *old,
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

/* A request for equipment proposes answers, so it is read before the form is filled. */
static int read_requests(struct selection *a, const struct action_request *q,
			 struct filled_forms *out, struct fault *f)
{
	/* The queries share this connection, and report its error. */
	struct private_db *db = private_open(a->context.home, PRIVATE_READ, &(struct fault){ 0 });
	int rc = 0;
	for (unsigned i = 0; rc == 0 && i < a->count; i++) {
		a->device[i].known.status.type = selection_device_type(&a->device[i], q->answers);
		rc = action_complete_request(a, i, q, &out->answers[i], f);
	}
	private_close(db);
	return rc;
}

static int fill_device(struct selection *a, unsigned device, struct action_request q,
		       struct filled_forms *out, struct fault *f)
{
	struct form *s = &a->device[device];
	q.answers = &out->answers[device];
	if ((q.action->id == ACTION_DISK_CHANGED && action_check_old_disk(s, f) < 0)
	    || fill_from_form(a, s, &q, f) < 0)
		return -1;
	if (q.action->id != ACTION_RECEIVED)
		return 0;
	return disk_count_at_arrival(s, fields_value(q.answers, ANSWER_DISK_COUNT),
				     &out->inventory[device], f);
}

int answers_fill(struct selection *a, const struct action_request *q, struct filled_forms *out,
		 struct fault *f)
{
	*out = (struct filled_forms){ a->count,
				      .answers = calloc(a->count + 1, sizeof *out->answers),
				      .inventory = calloc(a->count + 1, sizeof *out->inventory) };
	if (form_check_extras(fields_value(q->answers, ANSWER_EXTRAS), f) < 0)
		return -1;
	if (q->action->id == ACTION_REPLACEMENT && fill_replaced(a, q, &out->replaced, f) < 0)
		return -1;
	int rc = read_requests(a, q, out, f);
	for (unsigned i = 0; rc == 0 && i < a->count; i++)
		rc = fill_device(a, i, *q, out, f);
	return rc;
}

int answers_list_events(const struct selection *a, const struct action_request *q,
			const struct filled_forms *filled, struct answered_events *out,
			struct fault *f)
{
	*out = (struct answered_events){ .commune = a->device->commune, .is_one_action = true };
	for (unsigned i = 0; i < a->count; i++) {
		const struct form *s = &a->device[i];
		const struct answered_event further = { .device = s };
		const struct answered_event own = { s, q->action, .answers = &filled->answers[i] };
		if (answered_add(out, further, &s->removal, f) < 0
		    || (q->action->id == ACTION_READY && preparation_add(s, q, out, f) < 0)
		    || share_add(a, i, q->id, own, out, f) < 0
		    || answered_add(out, further, &filled->inventory[i], f) < 0)
			return -1;
	}
	const struct form *old = filled->replaced.device;
	const struct answered_event replaced = { old, .action = action_get(ACTION_REPLACED) };
	return old ? answered_add(out, replaced, &old->event, f) : 0;
}

void answers_clear(struct filled_forms *filled)
{
	for (unsigned i = 0; i < filled->count; i++) {
		fields_clear(&filled->answers[i]);
		fields_clear(&filled->inventory[i]);
	}
	free(filled->answers);
	free(filled->inventory);
	action_clear(&filled->replaced);
}
