/* The current event of the dialogue: its questions in order, defaults, answers and its end. */
#include "cli/scan/talk_event.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cli/core/output/text.h"
#include "cli/core/recording/recording.h"
#include "cli/scan/talk_say.h"
#include "proto/event/reflect.h"
#include "proto/input/value.h"

/* --- what is remembered from one device to the next --- */

/* Answers, names and what came after what are kept by the event that they came with, so that they
 * go with an event that is taken back. */
void talk_remember(struct talk *s, const char *name, const char *value)
{
	struct fault ignored;                  /* on failure there is just no default */
	fields_set(&s->habit[s->pending_count], name, value, &ignored);
}

const char *talk_recall(const struct talk *s, const char *name)
{
	const char *value = NULL;
	for (unsigned i = s->pending_count + 1; i-- > 0 && !value;)
		value = fields_value(&s->habit[i], name);
	return value ? value : fields_value(&s->last, name);
}

void talk_habit_keep(struct talk *s, unsigned count)
{
	const unsigned rest = TALK_PENDING_MAX + 1 - count;
	struct fault ignored;
	for (unsigned i = 0; i < count; i++) {
		const struct fields *l = &s->habit[i];
		for (unsigned k = 0; k < l->count; k++)
			fields_set(&s->last, l->at[k].name, l->at[k].value, &ignored);
		fields_clear(&s->habit[i]);
	}
	memmove(s->habit, s->habit + count, rest * sizeof *s->habit);
	memset(s->habit + rest, 0, count * sizeof *s->habit);
}

void talk_habit_drop(struct talk *s)
{
	struct fields *l = &s->habit[s->pending_count];
	fields_clear(l);
	l[0] = l[1];                           /* of the current event */
	l[1] = (struct fields){ 0 };
	const char *kind = talk_recall(s, "kind");
	s->last_kind = kind ? kind_by_name(kind) : NULL;
}

/* --- what is asked, and proposed --- */

static bool is_due(const struct talk *s, const struct form_step *step)
{
	const bool is_open = form_step_applies(step, &s->form.event)
			     && !fields_value(&s->form.event, step->field);
	if (!strcmp(step->field, "to_owner"))
		return is_open && talk_asks_hand_back(s);
	if (!strcmp(step->field, "agreement")) /* a terminal has the option --agreement */
		return false;
	if (!strcmp(step->field, "sensitivity")) /* sensitivity=personal_data gives it */
		return false;
	if (!strcmp(step->field, "part") && !strcmp(step->of, "repaired")) /* part=new gives it */
		return is_open && form_takes_disk_out(&s->form);
	return form_is_due(&s->form, step);
}

static void last_name(const struct talk *s, const char *field, char out[128])
{
	/* Phones are not wiped with the tool and the technique of the computer before them. */
	const bool is_apart = (!strcmp(field, "tool") || !strcmp(field, "technique"))
		&& (s->form.known.status.type == TRAC__DEVICE_TYPE__SMARTPHONE
		    || s->form.known.status.type == TRAC__DEVICE_TYPE__TABLET);
	/* The size of a memory is no proposal for that of a disk. */
	const char *component = strstr(field, "_bytes") ? fields_value(&s->form.event, "component")
							: NULL;
	snprintf(out, 128, "%s.%s%s%s", s->form.kind->name, is_apart ? "mobile_" : "",
		 component && !strcmp(component, "disk") ? "disk_" : "", field);
}

/* Whether a person is asked what kind of disk was wiped. */
static bool is_wiped_type(const struct talk *s, const char *field)
{
	return form_is_wipe(s->form.kind) && !strcmp(field, "medium.type");
}

const char *talk_last(const struct talk *s, const struct form_step *step)
{
	char name[128];
	last_name(s, step->field, name);
	/* A person states the type of each disk, and the outcome of each wipe. */
	const bool is_witnessed = !strcmp(step->field, "medium.type")
				  || (form_is_wipe(s->form.kind)
				      && (!strcmp(step->field, "result")
					  || !strcmp(step->field, "verification")));
	if (is_witnessed || form_is_single(step->field) || form_disk_ask(&s->form, step->field))
		return NULL;
	return talk_recall(s, name);
}

const char *talk_default(const struct talk *s, const struct form_step *step)
{
	const char *known = form_known_answer(&s->form, step), *last = talk_last(s, step);
	if (known)
		return known;
	if (step->is_spoken || is_wiped_type(s, step->field))
		return NULL;
	if (last && *last)
		return last;
	return step->is_chosen ? NULL : form_usual_answer(&s->form, step);
}

/* --- answers --- */

static int take_test(struct talk *s, const char *name, const char *line, bool skip,
		     struct fault *f)
{
	char failed[FORM_LINE_MAX + 1];
	if (!*line && !skip)
		return fault_set(f, FAULT_INPUT, "type the numbers of the functions that do not "
						 "work, or 0 if everything works");
	if (form_set_test(&s->form, skip ? "" : *line ? line : NULL, failed, f) < 0)
		return -1;
	talk_remember(s, name, failed);
	return 0;
}

/* Says how to answer, when Enter is no answer. */
static int refuse_empty(const struct talk *s, const struct form_step *step, struct fault *f)
{
	const ProtobufCFieldDescriptor *d = form_answer_field(s->form.kind, step->field);
	const char *last = talk_last(s, step);
	struct buffer text;
	if (form_needs_disk(&s->form, step->field))
		return form_refuse_disk(&s->form, form_disk_ask(&s->form, step->field), f);
	if (!last || !*last || !d || d->type != PROTOBUF_C_TYPE_ENUM)
		return form_refuse_empty(&s->form, step, f);
	buffer_init(&text, FORM_LINE_MAX);
	form_append_value(d, last, s->form.french, &text);
	fault_set(f, FAULT_INPUT, _("an answer is needed here. Type a number or a word from the "
				    "list, or = to repeat your previous answer (%s)"),
				  text_end(&text));
	buffer_clear(&text);
	return -1;
}

int talk_take(struct talk *s, const struct form_step *step, const char *line, bool skip,
	      struct fault *f)
{
	char value[FORM_LINE_MAX + 1], name[128];
	const char *by = talk_default(s, step), *last = talk_last(s, step);
	last_name(s, step->field, name);
	/* also when it was left out, or all worked */
	if (talk_command(line) == COMMAND_SAME) {
		skip = form_needs_disk(&s->form, step->field)
		       || (last && !*last && !s->form.known.status.broken);
		line = last ? last : "";
	}
	if (!strcmp(step->field, "failed"))
		return take_test(s, name, line, skip, f);
	if (skip || (!*line && !by)) {
		const bool may_skip = (skip && step->may_be_unstated)
				      || form_is_optional(&s->form, step);
		if (!may_skip || form_needs_disk(&s->form, step->field))
			return refuse_empty(s, step, f);
		talk_remember(s, name, "");
		return 0;
	}
	if (!*line)
		snprintf(value, sizeof value, "%s", by);
	else if (form_read(&s->form, step->field, line, value, f) < 0)
		return -1;
	if (form_set(&s->form, step->field, value, f) < 0)
		return -1;
	if (form_disk_ask(&s->form, step->field) && form_add_disk_type(&s->form, f) < 0)
		return -1;
	if (!strcmp(step->field, "donor_type") && last && strcmp(last, value) != 0)
		talk_remember(s, "received.donor", "");         /* it is another one */
	talk_remember(s, name, value);
	return 0;
}

/* --- the end of an event --- */

void talk_finished(struct talk *s, struct buffer *out)
{
	if (!s->form.known.is_loose) {
		const struct unsent_events unsent = { s->pending, s->pending_count, s->now_ms };
		form_known_update(&s->form, &unsent);
		if (s->form.known.place.last_tag == TRAC__EVENT__BODY_DATA_ERASED)
			form_append_doubt(&s->form, out); /* while the disk is still at hand */
		/* what follows for that device, when the order of work says so */
		if (talk_kind_after(STATE_UNKNOWN, s->form.known.place.last_tag) != form_kind_at(0))
			talk_say_next(s, talk_kind_next(s), out);
	}
	snprintf(s->at_hand, sizeof s->at_hand, "%s", s->form.typed);
	talk_drop_device(s);
}

void talk_finish(struct talk *s, const struct form_now *now, struct buffer *out)
{
	struct fields *l = &s->form.event;
	struct fault f;
	if (form_scope_tag(&s->form, &f) < 0 || form_complete(&s->form, now, &f) < 0) {
		form_append_fault(&f, out);
		s->want = WANT_MORE;
		return;
	}
	if (s->warned == s->form.kind->tag)
		talk_confirm(l, &s->foreseen);
	s->last_kind = s->form.kind;
	talk_remember(s, "kind", s->form.kind->name);
	if (!s->form.known.is_loose)
		talk_kind_remember(s);
	else
		talk_remember(s, "disk", "yes");
	s->pending[s->pending_count++] = *l;
	*l = (struct fields){ 0 };
	s->want = WANT_RECORD;
}

/* --- the sequence of questions --- */

/* Discards the answers about the current event. */
void talk_drop_event(struct talk *s)
{
	fields_clear(&s->form.event);
	fields_clear(&s->form.removal);
	s->form.asked = NULL;
	s->answers = s->step = 0;
	s->repeats = false;
}

void talk_drop_device(struct talk *s)
{
	talk_drop_event(s);
	form_clear(&s->form);
	s->warned = 0;
	s->want = WANT_DEVICE;
}

void talk_kind_propose(struct talk *s)
{
	s->form.kind = talk_kind_next(s);
	s->want = s->form.known.is_loose ? WANT_DISK : WANT_KIND;
	talk_ask_thing(s, NULL);
}

void talk_advance(struct talk *s, const struct form_now *now, struct buffer *out)
{
	struct form_step step;
	if (is_hand_back(&s->form.event)) {
		form_fill_hand_back(&s->form, &s->form.event);
	} else if (fields_value(&s->form.event, "to_owner") && talk_kind_warn(s, out)) {
		talk_drop_event(s);
		return;
	}
	for (; form_step_of(s->form.kind->name, s->step, &step); s->step++) {
		if (is_due(s, &step)) {
			s->form.asked = step.field;
			s->want = WANT_FIELD;
			return;
		}
	}
	talk_finish(s, now, out);
}

/* Sets the kind. false: it does not fit the device, or what is known of it speaks against it; the
 * reason was said and another kind is proposed. In the second case the same may be chosen again. */
static bool allow_kind(struct talk *s, const struct kind *k, struct buffer *out)
{
	s->form.kind = k;
	if (!form_choose(&s->form, k, out)) {
		s->want = WANT_KIND;
		return false;
	}
	return !talk_kind_warn(s, out);
}

void talk_kind_begin(struct talk *s, const struct kind *k, const struct form_now *now,
		     struct buffer *out)
{
	struct fault f;
	talk_drop_event(s);
	if (talk_ask_thing(s, k) || !allow_kind(s, k, out))
		return;
	char type[128];
	last_name(s, "medium.type", type);
	talk_remember(s, type, ""); /* An answer for several devices must be given with them. */
	const bool is_unsent = k->tag == TRAC__EVENT__BODY_TRANSFER_RECEIVED && s->form.kind != k;
	if (form_start_event(&s->form, &f) == 0
	    && (!is_unsent || fields_add(&s->form.event, "origin", "network", &f) == 0)) {
		talk_advance(s, now, out);
	} else {
		form_append_line(out, lang_fault(&f, (char[FAULT_TEXT_MAX]){ 0 }));
		talk_drop_device(s);
	}
}

void talk_repeat(struct talk *s, const struct form_now *now, struct buffer *out)
{
	char name[128];
	struct form_step step;
	struct fault f;
	while (s->want == WANT_FIELD && form_step_of(s->form.kind->name, s->step, &step)
	       && !form_needs_disk(&s->form, step.field)) {
		const unsigned before = s->form.event.count;
		const bool tests = !strcmp(step.field, "failed");   /* nobody says that all works */
		/* no two devices have the same disk or sticker: who named one before is asked */
		last_name(s, step.field, name);
		const char *own = form_is_single(step.field) ? talk_recall(s, name) : NULL;
		if (!strcmp(step.field, "date") || (own && *own))
			return;
		/* what the device before had for an answer */
		const char *last = talk_last(s, &step), *line = talk_default(s, &step);
		if (step.may_be_unstated && !last && !line)
			return;
		const bool was_left_out = last && !*last
					  && (line == step.value || step.may_be_unstated);
		if (!line || was_left_out || tests)
			line = last ? last : "";
		if (talk_take(s, &step, line, !*line && !(tests && s->form.known.status.broken), &f)
		    < 0) {
			fields_cut(&s->form.event, before);
			return;      /* the stored answer is refused, so ask the question */
		}
		s->answer[s->answers++] = (struct talk_answer){ s->step++, before };
		talk_advance(s, now, out);
	}
}

void talk_kind_same(struct talk *s, const struct form_now *now, struct buffer *out)
{
	const struct kind *k = s->last_kind;
	if (!k) {
		form_append_line(out, _("There is no previous answer to repeat."));
		return;
	}
	const bool is_later = form_lacks_type(&s->form, k);
	talk_kind_begin(s, k, now, out);
	if (is_later)
		return;
	s->repeats = s->want == WANT_FIELD;
	talk_repeat(s, now, out);
}
