/* Records the action of a form in a batch of its own, and adds it to the history of actions. */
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

/* The first attempt has changed the disks, so its answers no longer fit. */
static bool is_recorded(const struct action *q)
{
	unsigned i = 0;
	while (i < q->selection->count && action_find_recorded(q->selection, i, q->id))
		i++;
	return i == q->selection->count
	       && (q->type->group == GROUP_DISKS || form_may_fit_disk(action_kind(q->type)));
}

static int send_completed(struct batch *b, const struct action *q, struct fault *f)
{
	char id[2 * EVENT_ID_SIZE + 1];
	struct activity_commit commit = action_prepare_commit(q, id);
	struct entered_donor donor = { .key = "" };
	activity_commit_begin(&commit, b);
	int rc = donor_enter(&donor, q, b, f);
	commit.entry.person = donor.key;
	if (rc == 0)
		rc = batch_add_action(b, q, f) < 0 ? -1 : batch_send(b, f);
	if (!b->options.is_dry_run)
		donor_settle(&donor, q->selection, b, rc == 0);
	if (rc < 0 && refusal_is_confirmable(&f->about))
		ask_confirmation(q->selection, b, f);
	activity_commit_end(&commit);
	return rc;
}

int selection_submit(const struct action *q, bool is_dry_run, struct fault *f)
{
	struct batch *b = malloc(sizeof *b);
	int rc = batch_open(b, q->selection->context.home, f);
	b->options = (struct batch_options){ REFUSES_RISKS, .is_dry_run = is_dry_run };
	if (rc == 0)
		rc = warnings_read_codes(fields_value(&q->fields, ANSWER_CONFIRMED),
					 &b->options.confirmed, f);
	if (rc == 0 && (rc = action_complete(b, q, f)) == 0) {
		rc = send_completed(b, q, f);
	} else if (f->code == FAULT_INPUT && !is_dry_run && is_recorded(q)) {
		f->code = FAULT_NONE;
		rc = 0;
	}
	batch_close(b);
	free(b);
	return rc;
}
