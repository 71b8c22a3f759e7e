/* Makes the events of an action from its answers, and records them. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cli/core/actions/internal.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/text.h"
#include "proto/base/hashtable.h"

struct form_now action_now(void)
{
	struct form_now now = { .ms = clock_now_ms() };
	now.zone_minutes = clock_zone(now.ms);
	random_event_id(now.ms, now.id);
	return now;
}

void action_event_id(const struct form *s, const uint8_t request[EVENT_ID_SIZE], unsigned number,
		     uint8_t id[EVENT_ID_SIZE])
{
	const uint64_t hash = hash_text(s->query);
	memcpy(id, request, EVENT_ID_SIZE);
	for (unsigned i = 0; i < 7; i++)
		id[EVENT_ID_SIZE - 1 - i] ^= (uint8_t)(hash >> 8 * i);
	id[8] ^= (uint8_t)number; /* This leaves the bits of the UUID's variant intact. */
}

const struct life_line *action_find_recorded(const struct selection *a, unsigned device,
					     const uint8_t request[EVENT_ID_SIZE])
{
	const struct form *s = &a->device[device];
	const struct lives *l = s->known.life ? &s->known.life->view.lives : &a->all.view.lives;
	const struct life_line *line;
	uint8_t id[EVENT_ID_SIZE];
	action_event_id(s, request, 0, id);
	for (unsigned of = 0, n = 0; (line = lives_next(l, &of, &n));) {
		const ProtobufCBinaryData *is = &line->input->event->id;
		/* The first half of an id has the time, which is removed for a household. */
		if (is->len == EVENT_ID_SIZE && !memcmp(is->data + 8, id + 8, EVENT_ID_SIZE - 8))
			return line;
	}
	return NULL;
}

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
	const bool own[] = { s->known.status.type, s->known.storage.disks == 1,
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

int action_give_fields(struct form *s, const struct action_request *q, struct fault *f)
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

/* Adds the errors to the notes, for the entrances that show one text. */
static int refuse_answers(struct selection *a, struct fault *f)
{
	for (unsigned i = 0; i < a->errors.count; i++)
		form_append_line(&a->notes, a->errors.at[i].value);
	return fault_set(f, FAULT_INPUT,
			 "nothing was recorded, because an answer is missing or "
			 "invalid");
}

/* Makes s->event. */
static int make_event(struct selection *a, struct form *s, const struct action_request *q,
		      struct fault *f)
{
	const char *commune = fields_value(q->answers, "commune");
	const char *sure = fields_value(q->answers, ANSWER_SURE);
	struct form_now now = action_now();
	struct fields answers = { 0 };
	action_event_id(s, q->id, 0, now.id);
	if (commune && !*s->commune)
		snprintf(s->commune, sizeof s->commune, "%s", commune);
	if (action_give_fields(s, q, f) < 0)
		return -1;
	bool is_good = action_choose(a, s, q->action)
		       && answers_for(a, s, q->action, q->answers, &answers);
	const char *disk = fields_value(&answers, "medium.serial");
	const char *tag = fields_value(&answers, "asset_tag");
	snprintf(s->doubted, sizeof s->doubted, "%s", sure ? sure : "");
	const char *lot = fields_value(&answers, "lot");
	if (*s->known.place.lot && !(lot && *lot)) /* The default is the announced lot. */
		is_good &= fields_set(&s->given, "lot", s->known.place.lot, f) == 0;
	is_good = is_good
		  && !(a->count == 1
		       && action_has_foreign_number(a->context.home, s, &answers, disk, tag,
						    &a->notes))
		  && share_fill(s, &answers, &now, &a->errors) == 0
		  && action_set_recipient(&s->event, fields_value(q->answers, ANSWER_PERSON));
	fields_clear(&answers);
	return is_good ? 0 : refuse_answers(a, f);
}

/* Turns the warnings for which the batch was refused into an error of the form. */
static void ask_confirmation(struct selection *a, const struct batch *b, struct fault *f)
{
	char device[TEXT_MAX + 1] = "";
	struct buffer text;
	a->unconfirmed = b->result.refused;
	fault_argument(f, 1, device, sizeof device);
	buffer_init(&text, FORM_LINE_MAX);
	write_format(&text, _("Device %s needs your confirmation: "), safe(device));
	warnings_describe(&a->unconfirmed, &text);
	if (fields_add(&a->errors, ANSWER_CONFIRMED, text_end(&text), f) == 0)
		refuse_answers(a, f);
	buffer_clear(&text);
}

bool action_set_recipient(struct fields *event, const char *person)
{
	const char *kind = fields_value(event, "kind");
	struct fault ignored;
	return !person || !*person || !kind || strcmp(kind, "made_available") != 0
	       || fields_set(event, ANSWER_PERSON, person, &ignored) == 0;
}

/* The data that an action stores besides the events of its own devices. */
struct prepared {
	struct placement *placement; /* owned; by device */
	struct fields *answers;      /* owned; by device, completed from its request */
	struct fields *removal;      /* owned; by device, the first event of a change of disks */
	unsigned count;
	struct selection replaced; /* the device of ANSWER_REPLACES, if there is one */
};

static int prepare_replaced(struct selection *a, const struct action_request *q,
			    struct selection *old, struct fault *f)
{
	const char *typed = fields_value(q->answers, ANSWER_REPLACES);
	const char *day = fields_value(q->answers, ANSWER_DAY);
	struct fields answers = { 0 };
	struct action_request other = *q;
	if (q->action->id != ACTION_REPLACEMENT)
		return 0;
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
		rc = make_event(old, old->device, &other, f);
	fields_clear(&answers);
	return rc;
}

static int prepare_removal(struct selection *a, struct form *s, const struct action_request *q,
			   struct fields *answers, struct fields *out, struct fault *f)
{
	const struct form_disk *old = action_find_old_disk(&s->known, 0);
	struct action_request removal = *q;
	struct fields own = { 0 };
	if (action_check_old_disk(s, f) < 0)
		return -1;
	removal.action = action_get(ACTION_DISK_REMOVED);
	removal.answers = &own;
	removal.id[8] ^= 1; /* See action_event_id(). */
	s->changes_disk = true;
	int rc = action_split_disk_change(answers, &own, f);
	if (rc == 0 && old && !action_find_old_disk(&s->known, 1) && !form_names_disk(&own))
		rc = fields_add(&own, "medium.serial", old->serial, f);
	if (rc == 0)
		rc = make_event(a, s, &removal, f);
	fields_clear(&own);
	return rc < 0 ? -1 : fields_copy(out, &s->event, f);
}

/* Makes all events. prepared_clear() is due also after a failure. */
static int prepare(struct selection *a, const struct action_request *q, struct prepared *p,
		   struct fault *f)
{
	struct fault ignored; /* The queries that follow report the error. */
	struct action_request own = *q;
	*p = (struct prepared){ .placement = calloc(a->count + 1, sizeof *p->placement),
				.removal = calloc(a->count + 1, sizeof *p->removal),
				.answers = calloc(a->count + 1, sizeof *p->answers) };
	if (!p->placement || !p->answers)
		return fault_set(f, FAULT_IO, "no memory");
	p->count = a->count;
	int rc = prepare_replaced(a, q, &p->replaced, f);
	struct private_db *db = private_open(a->context.home, PRIVATE_READ,
					     &ignored); /* They share it. */
	for (unsigned i = 0; rc == 0 && i < a->count; i++) {
		struct form *s = &a->device[i];
		s->known.status.type = selection_device_type(s, q->answers);
		rc = action_complete_request(a, i, q, &p->answers[i], f);
		if (rc == 0)
			rc = placement_after(a->context.home, s, q->action, &p->answers[i],
					     &p->placement[i], f);
	}
	private_close(db);
	for (unsigned i = 0; rc == 0 && i < a->count; i++) {
		own.answers = &p->answers[i];
		if (q->action->id == ACTION_DISK_CHANGED)
			rc = prepare_removal(a, &a->device[i], q, &p->answers[i], &p->removal[i],
					     f);
		if (rc == 0)
			rc = make_event(a, &a->device[i], &own, f);
	}
	return rc;
}

static void prepared_clear(struct prepared *p)
{
	for (unsigned i = 0; i < p->count; i++) {
		fields_clear(&p->answers[i]);
		fields_clear(&p->removal[i]);
	}
	free(p->removal);
	free(p->answers);
	free(p->placement);
	action_clear(&p->replaced);
}

static int send_events(const struct selection *a, const struct action_request *q,
		       const struct prepared *p, struct batch *b, struct fault *f)
{
	struct defaults d = { .now_ms = clock_now_ms(), .commune = a->device->commune };
	int rc = household_store_communes(a, p->answers, f);
	for (unsigned i = 0; rc == 0 && i < a->count; i++) {
		if (p->removal[i].count)
			rc = batch_add(b, &p->removal[i], &d, 0, f);
		if (rc == 0)
			rc = share_add(a, i, q->id, b, &d, f);
	}
	if (rc == 0 && p->replaced.count)
		rc = batch_add(b, &p->replaced.device->event, &d, 0, f);
	return rc < 0 ? -1 : action_send(a, p->placement, b, f);
}

int action_record(struct selection *a, const struct action_request *q, struct fault *f)
{
	struct batch *b = malloc(sizeof *b);
	struct prepared p = { 0 };
	if (!b)
		return fault_set(f, FAULT_IO, "no memory");
	int rc = prepare(a, q, &p, f);
	const char *confirmed = fields_value(q->answers, ANSWER_CONFIRMED);
	if (rc == 0) {
		char id[2 * EVENT_ID_SIZE + 1];
		struct activity_commit commit = action_prepare_commit(a, q, id);
		struct entered_donor donor = { .key = "" };
		rc = batch_try(b, a->context.home, f);
		b->options.is_atomic = true;
		b->options.confirmed = confirmed ? confirmed : "";
		activity_commit_begin(&commit, b);
		if (rc == 0)
			rc = donor_enter(&donor, a, q, b, f);
		commit.entry.person = donor.key;
		if (rc == 0)
			rc = send_events(a, q, &p, b, f);
		donor_settle(&donor, a, b, rc == 0);
		if (warnings_first(&b->result.refused) != WARNING_COUNT)
			ask_confirmation(a, b, f);
		activity_commit_end(&commit);
		batch_close(b);
	}
	prepared_clear(&p);
	free(b);
	return rc;
}

int action_preview(struct selection *a, const struct action_request *q, struct buffer *out,
		   struct fault *f)
{
	struct prepared p;
	const int rc = prepare(a, q, &p, f);
	prepared_clear(&p);
	if (rc == 0)
		describe_request(a, q, out);
	return rc;
}

int action_record_with_donor(struct selection *a, const struct action_request *q,
			     struct fields *answers, struct fault *f)
{
	struct donor d;
	if (q->action->is_gift && action_complete_donor(a, answers, &d, f) < 0)
		return -1;
	return action_record(a, q, f);
}
