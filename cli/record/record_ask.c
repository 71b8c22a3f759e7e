/* Runs the dialogue of trac scan for one event whose device and kind are known. */
#include "cli/record/record_ask.h"

#include <stdlib.h>
#include <string.h>

#include "cli/core/output/text.h"
#include "cli/core/recording/recording.h"
#include "cli/scan/scan.h"
#include "cli/scan/talk_event.h"
#include "cli/scan/talk_say.h"
#include "cli/terminal/person.h"
#include "proto/input/value.h"

/* A form cannot check these fields, which are resolved when the event is recorded. */
static bool is_resolved_later(const char *name)
{
	return !strcmp(name, "id") || !strcmp(name, "attachment") || !strcmp(name, "beneficiary")
	       || given_id_is_citing(name);
}

/* Gives the fields to the form, by the names of its questions: price becomes price_cents. */
static int give_fields(struct form *form, const struct fields *event, struct fault *f)
{
	char value[FORM_LINE_MAX + 1];
	fields_clear(&form->known.ident);
	fields_clear(&form->given);
	for (const struct field *at = event->at; at < event->at + event->count; at++) {
		const char *own = value_own_field(at->name);
		const bool is_converted = own && form_field(form->kind, own);
		if (!strcmp(at->name, "kind") || is_resolved_later(at->name))
			continue;
		if ((is_converted && form_read(form, own, at->value, value, f) < 0))
			return -1;
		const int rc = fields_add(&form->given, is_converted ? own : at->name,
					  is_converted ? value : at->value, f);
		if (rc < 0)
			return -1;
	}
	return 0;
}

static int converse(struct context *c, struct talk *talk, const struct kind *kind, struct fault *f)
{
	char answer[ANSWER_MAX];
	struct form_now now = action_now();
	struct buffer out;
	int rc = 0;
	buffer_init(&out, FORM_TEXT_MAX);
	talk->warned = kind->tag; /* Warnings are printed when the event is recorded. */
	talk_kind_begin(talk, kind, &now, &out);
	while (rc == 0 && (talk->want == WANT_FIELD || talk->want == WANT_MORE)) {
		talk_prompt(talk, &out);
		scan_print(c->out, &out);
		rc = person_answer(answer, f);
		now = action_now();
		if (rc == 0 && text_is_clean(answer, strlen(answer)))
			talk_line(talk, answer, &now, &out);
	}
	buffer_clear(&out);
	if (rc == 0 && !talk->pending_count)
		return fault_set(f, FAULT_USAGE, "no answer was given, so nothing was recorded");
	return rc;
}

/* Replaces the event with the form's, and keeps the fields that the form has not seen. */
static int take_answers(struct fields *event, struct fields *answered, struct fault *f)
{
	fields_drop(answered, "id");
	for (const struct field *at = event->at; at < event->at + event->count; at++) {
		if (is_resolved_later(at->name) && fields_add(answered, at->name, at->value, f) < 0)
			return -1;
	}
	fields_clear(event);
	return fields_copy(event, answered, f);
}

int record_ask(struct context *c, struct typed_event *t, struct fault *f)
{
	struct talk *talk = calloc(1, sizeof *talk);
	if (!talk)
		return fault_set(f, FAULT_IO, "out of memory");
	talk->form = t->form;
	talk->is_typed = true;
	t->form.known = (struct form_known){ 0 };
	t->form.given = t->form.event = (struct fields){ 0 };
	talk_start(talk);
	int rc = give_fields(&talk->form, &t->event, f);
	if (rc == 0)
		rc = converse(c, talk, t->kind, f);
	if (rc == 0)
		rc = take_answers(&t->event, talk->pending, f);
	talk_clear(talk);
	free(talk);
	return rc;
}
