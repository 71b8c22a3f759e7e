/* Records the action of a form. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cli/core/actions/internal.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/json.h"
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

/* Turns the warnings for which the batch was refused into an error of the form. */
static void ask_confirmation(struct selection *a, const struct batch *b, struct fault *f)
{
	const json_t *first = json_array_get(b->result.warnings, 0);
	struct buffer text;
	a->unconfirmed = b->result.refused;
	buffer_init(&text, FORM_LINE_MAX);
	write_format(&text, _("Device %s needs your confirmation: "),
		     safe(text_in(first, "device")));
	warnings_describe(&a->unconfirmed, &text);
	if (fields_add(&a->errors, ANSWER_CONFIRMED, text_end(&text), f) == 0)
		answers_refuse(a, f);
	buffer_clear(&text);
}

bool action_set_recipient(struct fields *event, const char *person)
{
	const char *kind = fields_value(event, "kind");
	struct fault ignored;
	return !person || !*person || !kind || strcmp(kind, "made_available") != 0
	       || fields_set(event, ANSWER_PERSON, person, &ignored) == 0;
}

static int apply_forms(const struct selection *a, const struct action_request *q,
		       const struct filled_forms *filled, struct batch *b, bool is_preview,
		       struct fault *f)
{
	struct answered_events events;
	int rc = answers_list_events(a, q, filled, &events, f);
	if (rc == 0)
		rc = answered_apply(&events, b, is_preview, f);
	answered_clear(&events);
	return rc;
}

static bool is_recorded(const struct selection *a, const struct action_request *q)
{
	unsigned i = 0;
	while (i < a->count && action_find_recorded(a, i, q->id))
		i++;
	return i == a->count
	       && (q->action->group == GROUP_DISKS || form_may_fit_disk(action_kind(q->action)));
}

int action_record(struct selection *a, const struct action_request *q, struct fault *f)
{
	struct batch *b = malloc(sizeof *b);
	struct filled_forms filled;
	int rc = answers_fill(a, q, &filled, f);
	const char *confirmed = fields_value(q->answers, ANSWER_CONFIRMED);
	if (rc == 0) {
		char id[2 * EVENT_ID_SIZE + 1];
		struct activity_commit commit = action_prepare_commit(a, q, id);
		struct entered_donor donor = { .key = "" };
		uint64_t confirmable;
		rc = batch_open(b, a->context.home, f);
		b->options.strictness = REFUSES_RISKS;
		if (rc == 0)
			rc = warnings_read_codes(confirmed, &b->options.confirmed, f);
		activity_commit_begin(&commit, b);
		if (rc == 0)
			rc = donor_enter(&donor, a, q, b, f);
		commit.entry.person = donor.key;
		if (rc == 0)
			rc = apply_forms(a, q, &filled, b, false, f);
		donor_settle(&donor, a, b, rc == 0);
		if (rc < 0 && fault_is_refusal(f, &confirmable) && confirmable)
			ask_confirmation(a, b, f);
		activity_commit_end(&commit);
		batch_close(b);
	} else if (f->code == FAULT_INPUT && is_recorded(a, q)) {
		/* The first attempt has changed the disks, so its answers no longer fit. */
		f->code = FAULT_NONE;
		rc = 0;
	}
	answers_clear(&filled);
	free(b);
	return rc;
}

int action_preview(struct selection *a, const struct action_request *q, struct buffer *out,
		   struct fault *f)
{
	struct filled_forms filled;
	int rc = answers_fill(a, q, &filled, f);
	if (rc == 0) {
		struct batch *b = malloc(sizeof *b);
		rc = batch_open(b, a->context.home, f);
		if (rc == 0)
			rc = apply_forms(a, q, &filled, b, true, f);
		batch_close(b);
		free(b);
	}
	answers_clear(&filled);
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
