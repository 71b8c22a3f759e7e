/* Handles the input lines of the dialogue: which device is meant, and what a line says of it. */
#include "cli/scan/talk.h"

#include <assert.h>
#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "cli/core/output/text.h"
#include "cli/scan/talk_event.h"
#include "cli/scan/talk_say.h"
#include "proto/event/check.h"
#include "proto/event/reflect.h"
#include "proto/ident/code.h"
#include "proto/ident/label.h"
#include "proto/input/value.h"

void talk_start(struct talk *s)
{
	struct fault ignored;                  /* then it is asked for */
	form_start(&s->form);
	if (*s->form.department)
		fields_set(&s->last, "made_available.department", s->form.department, &ignored);
	const bool has_commune = *s->form.commune || fields_value(s->form.always, "commune");
	s->want = has_commune ? WANT_DEVICE : WANT_COMMUNE;
}

void talk_clear(struct talk *s)
{
	talk_drop_device(s);
	for (unsigned i = 0; i < s->pending_count; i++)
		fields_clear(&s->pending[i]);
	talk_habit_keep(s, s->pending_count + 1);
	s->pending_count = 0;
	fields_clear(&s->last);
}

/* The same as talk_drop_device(), and says that nothing was noted, or nothing more for a device
 * that is known. */
static void leave_device(struct talk *s, struct buffer *out)
{
	write_format(out, s->form.device_count > 1 ? _("Nothing was recorded.\n")
		     : s->form.known.is_new ? _("Nothing was recorded for %s.\n")
		     : _("Nothing more was recorded for %s.\n"), safe(s->form.typed));
	s->at_hand[0] = '\0';
	talk_drop_device(s);
}

/* --- names in a line --- */

/* Whether the line is FIELD=VALUE for an identifier, as imei= or étiquette=; writes its name. */
static bool read_ident(const char *line, char name[FIELD_NAME_SIZE])
{
	return fields_read_name(line, name)
	       && word_value(&trac__identifier_kind__descriptor, name) > 0;
}

/* The fields that all kinds have. */
static bool is_envelope(const char *name)
{
	static const char *const envelope[] = { "lot", "date", "operator", "agreement", "commune" };
	for (size_t i = 0; i < sizeof envelope / sizeof *envelope; i++) {
		if (!strcmp(name, envelope[i]))
			return true;
	}
	return false;
}

/* What people call a label is the inventory number of somebody else, unless it has our form: then
 * changes the name of the field. */
static void name_tag(char name[FIELD_NAME_SIZE], const char *value)
{
	char label[LABEL_SIZE + 1];
	if (!strcmp(name, "label") && !label_read(value, label))
		snprintf(name, FIELD_NAME_SIZE, "asset_tag");
}

const char *talk_tag_in(const struct talk *s, const char *line)
{
	const char *equals = strchr(line, '=');
	char name[FIELD_NAME_SIZE];
	struct form_step step;
	if (s->want == WANT_DEVICE || talk_command(line) != COMMAND_NONE)
		return NULL;
	if (equals && read_ident(line, name)) {
		name_tag(name, equals + 1);
		return strcmp(name, "asset_tag") ? NULL : equals + 1;
	}
	return *line && s->want == WANT_FIELD && form_step_of(s->form.kind->name, s->step, &step)
	       && !strcmp(step.field, "asset_tag") ? line : NULL;
}

/* --- which device is meant --- */

enum talk_act talk_identifier(struct talk *s, const char *typed, struct buffer *out)
{
	s->named = NULL;
	if (!form_identify(&s->form, typed, out))
		return TALK_ASK;
	if (s->pending_count + 1 < TALK_PENDING_MAX) /* A change of disks has two events. */
		return TALK_LOOKUP;
	form_append_line(out, _("Too many events are pending. Press Enter to record them."));
	return TALK_ASK;
}

/* Takes the maker of a new serial, or the owner of an inventory number. */
static int take_owner(struct talk *s, const char *line, bool skip, struct fault *f)
{
	const char *by = talk_recall(s, s->form.owner);
	const bool is_same = talk_command(line) == COMMAND_SAME;
	if (is_same && !by)
		return fault_set(f, FAULT_INPUT, "There is no previous answer to repeat.");
	if (is_same)
		line = by;
	else if (*line && !skip && !(line = form_read_owner(&s->form, line, f)))
		return -1;
	if (*line && !skip) {
		/* A number that may be a label is a serial number if it has a maker. */
		if (fields_value(&s->form.known.ident, "label")) {
			fields_clear(&s->form.known.ident);
			fields_add(&s->form.known.ident, "serial", s->form.typed, f);
		}
		if (fields_add(&s->form.known.ident, s->form.owner, line, f) < 0)
			return -1;
		talk_remember(s, s->form.owner, line);
	}
	talk_kind_propose(s);
	return 0;
}

/* --- events that wait --- */

/* Identifier k of the event; its kind is 0 if the field names no device. */
static struct ident ident_at(const struct fields *l, unsigned k)
{
	const int kind = word_value(&trac__identifier_kind__descriptor, l->at[k].name);
	const char *maker = fields_value(l, "maker");
	return kind <= 0 ? (struct ident){ 0 }
	       : ident_of((Trac__IdentifierKind)kind, l->at[k].value, maker ? maker : "");
}

/* Whether the event is about the device that is called so. */
static bool is_about(const struct fields *l, const char *typed)
{
	char query[TEXT_MAX + 1];
	ident_query(typed, query);
	for (unsigned k = 0; *query && k < l->count; k++) {
		const struct ident id = ident_at(l, k);
		if (id.kind && (!strcmp(id.value, query) || ident_is(&id, typed)))
			return true;
	}
	return false;
}

/* Whether events that wait are about the device; if so, adds what they say to
 * s->form.known. */
static bool known_from_pending(struct talk *s)
{
	bool waits = false;
	struct fault ignored;
	for (unsigned i = 0; i < s->pending_count; i++) {
		const struct fields *l = &s->pending[i];
		if (!is_about(l, s->form.typed))
			continue;
		for (unsigned k = 0; !s->form.known.candidates && !waits && k < l->count; k++) {
			const char *name = l->at[k].name;
			if (word_value(&trac__identifier_kind__descriptor, name) > 0
			    || !strcmp(name, "maker") || !strcmp(name, "scope"))
				fields_add(&s->form.known.ident, name, l->at[k].value, &ignored);
		}
		waits = true;
	}
	if (waits)
		form_known_update(&s->form, &(struct unsent_events){ s->pending, s->pending_count,
								     s->now_ms });
	return waits;
}

/* Whether pending events are about the device with that code. */
static bool is_waiting(const struct talk *s, const char *line)
{
	char typed[TEXT_MAX + 1];
	bool waits = false;
	if (strlen(line) > TEXT_MAX)
		return false;
	label_typed(line, typed);
	for (unsigned i = 0; i < s->pending_count && !waits; i++)
		waits = is_about(&s->pending[i], typed);
	return waits;
}

/* An identifier of the event that looks like the one that was scanned; NULL: none. */
static const char *alike_in(const struct talk *s, const struct fields *l)
{
	char wanted[TEXT_MAX + 1], seen[TEXT_MAX + 1];
	ident_confusable(s->form.query, wanted);
	for (unsigned k = 0; k < l->count; k++) {
		const struct ident id = ident_at(l, k);
		ident_confusable(id.value, seen);
		if (id.kind && !strcmp(seen, wanted))
			return l->at[k].value;
	}
	return NULL;
}

/* An O for a zero makes another serial, also of a device that waits. */
static void say_alike(struct talk *s, struct buffer *out)
{
	char *alike = s->form.known.alike;
	if (*s->form.known.inside) {
		write_format(out, *alike ? _("CAREFUL: %s is only part of the known identifier "
					     "%s.\n")
			     : _("CAREFUL: %s is part of several known identifiers: %s. If you "
				 "mean one of them, type it in full.\n"),
			       safe(s->form.typed), s->form.known.inside);
		return;
	}
	for (unsigned i = 0; i < s->pending_count && !*alike; i++) {
		const char *found = alike_in(s, &s->pending[i]);
		snprintf(alike, sizeof s->form.known.alike, "%s", found ? found : "");
	}
	if (*alike)
		write_format(out, _("CAREFUL: a known device has the similar identifier %s.\n"),
				  safe(alike));
}

/* --- disks by themselves --- */

/* One that lies on the table has a serial as a computer has, and would become one. This is recorded
 * of a disk in no device. */
static const char *const disk_kind[] = { "data_erased", "medium_destroyed", "medium_received" };
#define DISK_KINDS (sizeof disk_kind / sizeof *disk_kind)

/* From now on events name it as their disk. line: the answer, which may say its type. */
static void name_disk(struct talk *s, const char *line)
{
	form_set_disk(&s->form, line);
	s->want = WANT_DISK;
}

bool talk_ask_thing(struct talk *s, const struct kind *k)
{
	if (!form_may_be_disk(&s->form, k))
		return false;
	/* which says that it is one */
	if (k && k->tag == TRAC__EVENT__BODY_MEDIUM_RECEIVED) {
		name_disk(s, "");
		return false;
	}
	s->after_thing = k ? WANT_FIELD : s->want;
	s->then_kind = k;
	s->form.kind = k ? k : s->form.kind;
	s->want = WANT_THING;
	return true;
}

/* Disks come in piles: what the one before was, Enter says of the next that looks like one. */
static bool is_by_habit(const struct talk *s)
{
	return form_may_be_disk(&s->form, NULL) && talk_recall(s, "disk");
}

void talk_prompt_thing(const struct talk *s, struct buffer *out)
{
	write_format(out, "  ");
	form_append_choice(1, _("disk on its own"), out);
	form_append_choice(2, _("computer or other device"), out);
	write_format(out, "\n%s", _("What is it?"));
	if (is_by_habit(s))
		write_format(out, _(" (Enter: %s)"), _("disk on its own"));
	write_format(out, "%s", is_by_habit(s) ? _(": ") : " ");
}

static void line_thing(struct talk *s, const char *line, const struct form_now *now,
		       struct buffer *out)
{
	const bool is_disk = !*line ? is_by_habit(s) : !strcmp(line, "1")
		|| word_value(&trac__medium_type__descriptor, line) > 0
		|| word_value(&trac__component__descriptor, line) == TRAC__COMPONENT__DISK;
	if (!is_disk && strcmp(line, "2") != 0
	    && word_value(&trac__device_type__descriptor, line) <= 0) {
		form_append_line(out, _("Type 1 or 2."));
		return;
	}
	s->form.known.is_device = !is_disk;
	s->want = s->after_thing;
	if (is_disk)
		name_disk(s, line);
	if (!s->then_kind)
		return;
	s->want = is_disk ? WANT_KIND : s->want;
	talk_kind_begin(s, s->then_kind, now, out);
}

void talk_prompt_disk(const struct talk *s, struct buffer *out)
{
	write_format(out, "  ");
	for (unsigned i = 0; i < DISK_KINDS; i++) {
		const struct kind *k = kind_by_name(disk_kind[i]);
		form_append_choice(i + 1, s->form.french ? k->label_fr : k->label, out);
	}
	if (s->form.known.is_part)
		form_append_choice(DISK_KINDS + 1, _("undo a mistake"), out);
	write_format(out, "\n%s", s->last_kind && form_is_of_disk(s->last_kind)
		     ? _("What happened to this disk? (Enter: nothing; =: same as the previous "
			 "disk): ")
		     : _("What happened to this disk? (Enter: nothing): "));
}

static enum talk_act line_disk(struct talk *s, const char *line, const struct form_now *now,
			       struct buffer *out)
{
	const struct kind *k = talk_kind_typed(s, line);
	if (!*line) {
		leave_device(s, out);
	} else if (talk_command(line) == COMMAND_SAME && s->last_kind
		   && form_is_of_disk(s->last_kind)) {
		talk_kind_same(s, now, out);
	} else if (!k && *line == '1' + DISK_KINDS && !line[1] && s->form.known.is_part) {
		snprintf(s->about, sizeof s->about, "%s", s->form.typed);
		return TALK_RECALL;
	} else if (k && form_is_of_disk(k)) {
		s->want = WANT_KIND;
		talk_kind_begin(s, k, now, out);
	} else {
		write_format(out, _("\"%s\" is not in the list"), safe(line));
		write_format(out, "\n");
	}
	return TALK_ASK;
}

static void begin_new(struct talk *s, struct buffer *out)
{
	if (!form_name_new(&s->form, out)) {
		talk_drop_device(s);
		return;
	}
	form_append_line(out, _("New here. This workshop does not know this device. (Type < if you "
			     "scanned the wrong code.)"));
	say_alike(s, out);
	if (!s->form.owner) {
		talk_kind_propose(s);
		return;
	}
	s->want = WANT_OWNER;
	talk_ask_thing(s, NULL);
}

void talk_looked(struct talk *s, struct form_known *known, struct buffer *out)
{
	write_format(out, "%s", known->summary);
	if (!form_take_known(&s->form, known, out)) {
		talk_drop_device(s);
		return;
	}
	if (s->form.known.is_loose) {
		s->want = WANT_DISK;
		return;
	}
	const bool waits = known_from_pending(s);
	if (waits)
		form_append_line(out, _("An earlier event for this device is still waiting to be "
				     "recorded."));
	if (!s->form.known.candidates && !waits) {
		begin_new(s, out);
		return;
	}
	form_append_broken(&s->form, out);
	form_append_doubt(&s->form, out);
	talk_kind_propose(s);
}

/* --- lines about the device --- */

/* Accepts FIELD=VALUE at any question, for a field of the envelope or of the kind. */
static bool take_named(struct talk *s, const char *line, struct buffer *out)
{
	char name[FIELD_NAME_SIZE], typed[FORM_LINE_MAX + 1];
	const char *equals = strchr(line, '=');
	struct fault f;
	if (!equals || equals == line || (size_t)(equals - line) >= sizeof name)
		return false;
	snprintf(typed, sizeof typed, "%.*s", (int)(equals - line), line);
	if (field_typed(s->form.kind, typed, name, &f) < 0) {
		form_append_fault(&f, out);
		return true;
	}
	name_tag(name, equals + 1);
	const char *value = equals + 1, *own = value_own_field(name);
	const bool by_people = own && form_field(s->form.kind, own);
	if (by_people)                                  /* price=15 */
		snprintf(name, sizeof name, "%s", own);
	const ProtobufCFieldDescriptor *d = form_field(s->form.kind, name);
	if (!d && !is_envelope(name) && word_value(&trac__identifier_kind__descriptor, name) <= 0)
		return false;
	int rc = 0;
	if (by_people || (d && d->type == PROTOBUF_C_TYPE_ENUM)) {
		rc = form_read(&s->form, name, value, typed, &f);
		value = typed;
	}
	if (rc < 0 || form_set(&s->form, name, value, &f) < 0)
		form_append_fault(&f, out);
	else if (d) /* "Noted:" tells only what was asked */
		write_format(out, "%s%s%s\n", field_label(name, s->form.french), _(": "), safe(value));
	return true;
}

/* Whether the line is the identifier of the current device again; scanners may read it twice. */
static bool is_same_device(const struct talk *s, const char *line)
{
	char value[TEXT_MAX + 1];
	if (strlen(line) > TEXT_MAX)
		return false;
	ident_query(line, value);
	return *value && !strcmp(value, s->form.query);
}

static void say_same_device(struct buffer *out)
{
	form_append_line(out, _("This device is already selected, so you need not scan it again. "
			     "Answer the current question."));
}

static void step_back(struct talk *s, const struct form_now *now, struct buffer *out)
{
	if (s->want != WANT_FIELD && s->want != WANT_MORE) {
		leave_device(s, out);
	} else if (s->answers) {
		const struct talk_answer *a = &s->answer[--s->answers];
		s->repeats = false;
		fields_cut(&s->form.event, a->fields);
		s->step = a->step;
		talk_advance(s, now, out);
	} else {
		talk_drop_event(s);
		talk_kind_propose(s);      /* not the kind that was wrong */
	}
}

static void line_owner(struct talk *s, const char *line, bool skip, struct buffer *out)
{
	struct fault f;
	if (take_owner(s, line, skip, &f) < 0)
		form_append_fault(&f, out);
}

static void line_field(struct talk *s, const char *line, bool skip, const struct form_now *now,
		       struct buffer *out)
{
	const unsigned before = s->form.event.count;
	struct form_step step;
	struct fault f;
	if (is_same_device(s, line) && !form_disk_named(&s->form.known, line)) {
		say_same_device(out);
		return;
	}
	const bool there = form_step_of(s->form.kind->name, s->step, &step);
	if (take_named(s, line, out)) {
		if (fields_value(&s->form.event, step.field))
			talk_advance(s, now, out);      /* it answered this question */
		return;
	}
	assert(there && s->answers < sizeof s->answer / sizeof *s->answer);
	if (talk_take(s, &step, skip ? "" : line, skip, &f) < 0) {
		fields_cut(&s->form.event, before);
		form_append_fault(&f, out);
		return;
	}
	if (!strcmp(step.field, "donor") && s->form.event.count == before)
		form_append_line(out, _("Note: without the SIRET of its donor, this device cannot "
				     "appear on the donor's certificate."));
	s->answer[s->answers++] = (struct talk_answer){ s->step++, before };
	talk_advance(s, now, out);
	if (s->repeats)
		talk_repeat(s, now, out);
}

const struct kind *talk_kind_typed(const struct talk *s, const char *line)
{
	char *end;
	const long number = strtol(line, &end, 10);
	if (!*line || (s->want != WANT_KIND && s->want != WANT_DISK))
		return NULL;
	if (*end || number <= 0 || number >= KIND_COUNT)
		return talk_kind_named(line);
	return s->want == WANT_KIND ? form_kind_at((unsigned)number - 1)
	       : number <= (long)DISK_KINDS ? kind_by_name(disk_kind[number - 1]) : NULL;
}

static void line_kind(struct talk *s, const char *line, enum talk_command command,
		      const struct form_now *now, struct buffer *out)
{
	const struct kind *k = talk_kind_typed(s, line);
	if (command == COMMAND_MORE)
		talk_say_kinds(true, s->form.french, out);
	else if (command == COMMAND_SAME)
		talk_kind_same(s, now, out);
	else if (k)
		talk_kind_begin(s, k, now, out);
	else if (!*line)
		form_append_line(out, _("There is no default answer. Type the number or name of an "
				     "event from the list, or type < to record nothing."));
	else if (is_same_device(s, line))
		say_same_device(out);
	else if (!form_ask_kind(line, s->form.french, out))
		write_format(out, _("\"%s\" is not in the list. Type a number or a name, or 0 for "
				    "more choices.\n"),
			     safe(line));
}

static enum talk_act line_device(struct talk *s, const char *line, enum talk_command command,
				 struct buffer *out)
{
	const struct kind *k = *line ? talk_kind_named(line) : NULL;
	char device[TEXT_MAX + 1];
	if (command == COMMAND_SEND || !*line)
		return s->pending_count ? TALK_SEND : TALK_ASK;
	if (command == COMMAND_UNDO && s->pending_count) {
		struct fields *last = &s->pending[--s->pending_count];
		write_format(out, "%s ", _("Undone:"));
		form_append_event(last, s->form.french, out);
		write_format(out, "\n");
		fields_clear(last);
		talk_habit_drop(s);
		s->at_hand[0] = '\0';
		return TALK_ASK;
	}
	if (command == COMMAND_QUIT) {
		if (!s->pending_count)
			return TALK_QUIT;
		talk_say_pending(s, out);
		form_append_line(out, _("These events are not recorded yet. Press Enter to record "
				     "them, or type < to drop the last one."));
		return TALK_ASK;
	}
	if (command != COMMAND_NONE || (k && !*s->at_hand)) {
		form_append_line(out, _("First scan a device."));
		return TALK_ASK;
	}
	if (!k && form_ask_kind(line, s->form.french, out))
		return TALK_ASK;
	if (!k)
		return talk_identifier(s, line, out);
	/* who says what happened next means the device that was just worked on */
	snprintf(device, sizeof device, "%s", s->at_hand);
	const enum talk_act act = talk_identifier(s, device, out);
	s->named = act == TALK_LOOKUP ? k : NULL;
	if (s->named)
		write_format(out, _("For %s:\n"), safe(device));
	return act;
}

/* Takes the answer about the commune. */
static void line_commune(struct talk *s, const char *line, struct buffer *out)
{
	char code[VALUE_TEXT_SIZE], words[FAULT_TEXT_MAX];
	struct fault f;
	const int rc = strlen(line) > TEXT_MAX ? 1 : value_commune("commune", line, code, &f);
	if (rc > 0)
		snprintf(code, sizeof code, "%s", line);
	const char *why = rc < 0 ? lang_fault(&f, words) : text_refusal("commune", code);
	if (why) {
		write_format(out, "%s\n", _(why));
		return;
	}
	snprintf(s->form.commune, sizeof s->form.commune, "%.*s", COMMUNE_SIZE, code);
	talk_start(s);
}

/* Leaves the question whether to record. */
static void close_event(struct talk *s, struct buffer *out)
{
	if (s->form.known.ident.count)
		talk_finished(s, out);
	else
		talk_drop_device(s);
}

void talk_sent(struct talk *s, unsigned count, const char *why, struct buffer *out)
{
	write_format(out, dngettext("trac", "recorded: %u event\n",
				    "recorded: %u events\n", count), count);
	count += s->set_aside;
	s->set_aside = 0;
	count -= count && s->form.removal.count; /* It is sent first, and is not pending. */
	assert(count <= s->pending_count);
	if (why)
		s->want = WANT_RECORD;             /* a yes tries again */
	else if (s->want == WANT_RECORD)
		close_event(s, out);
	for (unsigned i = 0; i < count; i++)
		fields_clear(&s->pending[i]);
	s->pending_count -= count;
	memmove(s->pending, s->pending + count, s->pending_count * sizeof *s->pending);
	talk_habit_keep(s, count);
	s->recorded += count;
	if (why)
		write_format(out, "%s\n", why);
}

enum talk_act talk_line(struct talk *s, const char *line, const struct form_now *now,
			struct buffer *out)
{
	const enum talk_command command = talk_command(line);
	s->now_ms = now->ms;
	if (command == COMMAND_HELP)
		talk_say_help(s, out);
	else if (command == COMMAND_LIST)
		talk_say_pending(s, out);
	else if (s->want == WANT_COMMUNE && command != COMMAND_QUIT)
		line_commune(s, line, out);
	else if (s->want == WANT_COMMUNE || s->want == WANT_DEVICE)
		return line_device(s, line, command, out);
	else if (command == COMMAND_UNDO)
		step_back(s, now, out);
	else if (command == COMMAND_QUIT)
		leave_device(s, out);
	else if (s->want == WANT_OWNER)
		line_owner(s, line, command == COMMAND_SKIP, out);
	else if (s->want == WANT_KIND)
		line_kind(s, line, command, now, out);
	else if (s->want == WANT_THING)
		line_thing(s, line, now, out);
	else if (s->want == WANT_DISK)
		return line_disk(s, line, now, out);
	else if (s->want == WANT_FIELD)
		line_field(s, line, command == COMMAND_SKIP, now, out);
	else if (*line && !take_named(s, line, out))
		write_format(out, _("\"%s\" is not FIELD=VALUE.\n"), safe(line));
	else
		talk_finish(s, now, out);
	return TALK_ASK;
}

/* --- a device that is next is no answer --- */

/* In capitals or digits alone, as on labels of makers. */
static bool is_serial_like(const char *line)
{
	const size_t size = strlen(line), digits = strspn(line, "0123456789-");
	return size >= 7 && size <= 20 && strpbrk(line, "0123456789")
	       && strspn(line, "ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-") == size
	       && (digits < size || !strchr(line, '-'));
}

/* Whether the question takes any name, and the line says what happened, as "testé" does. */
static bool is_out_of_turn(const struct talk *s, const char *line)
{
	struct form_step step;
	if (s->want == WANT_OWNER)
		return talk_kind_named(line);
	if (s->want != WANT_FIELD || !form_step_of(s->form.kind->name, s->step, &step))
		return false;
	return (!strcmp(step.field, "model") || !strcmp(step.field, "medium.serial"))
	       && strlen(line) > 2 && talk_kind_named(line);
}

/* Whether the question takes that line, which looks like a serial. Text may be anything that has
 * its form, but a brand or a place does not look so. */
static bool is_answer(const struct talk *s, const char *line)
{
	static const char *const free_text[] = {
		"model", "version", "medium.serial", "donor", "recipient", "need", "asset_tag",
	};
	char value[FORM_LINE_MAX + 1];
	struct form_step step;
	struct fault ignored;
	if (s->want != WANT_FIELD || !form_step_of(s->form.kind->name, s->step, &step))
		return s->want == WANT_OWNER && *s->form.owner != 'm';
	if (form_disk_ask(&s->form, step.field))
		return true;
	for (size_t i = 0; i < sizeof free_text / sizeof *free_text; i++) {
		if (!strcmp(step.field, free_text[i]))
			return true;
	}
	const ProtobufCFieldDescriptor *d = form_field(s->form.kind, step.field);
	return d && d->type != PROTOBUF_C_TYPE_STRING
	       && form_read(&s->form, step.field, line, value, &ignored) == 0;
}

static bool is_next_device(const struct talk *s, const char *line)
{
	char value[TEXT_MAX + 1];
	/* devices of one delivery have serials alike, and no disk or model is called so */
	const bool is_sibling = strlen(line) == strlen(s->form.typed)
				&& !strncmp(line, s->form.typed, 3);
	if (talk_command(line) != COMMAND_NONE || talk_kind_named(line))
		return false;
	/* a label, a code of ours or an IMEI can be nothing else */
	if (strlen(line) <= TEXT_MAX
	    && (code_read(line, value) || luhn_is_valid(line)
		|| (strlen(line) == LABEL_SHOWN_SIZE && label_read(line, value))))
		return true;
	return is_serial_like(line) && (!is_answer(s, line) || is_waiting(s, line) || is_sibling);
}

static enum talk_act go_on(struct talk *s, const char *line, struct buffer *out)
{
	leave_device(s, out);
	return talk_identifier(s, line, out);
}

/* Takes date=18/12/2026 or étiquette=MUR-0231 before anybody has said what happened. false: it is
 * no such field. */
static bool take_early(struct talk *s, const char *line, struct buffer *out)
{
	char name[FIELD_NAME_SIZE];
	struct fields event = { 0 };
	struct fault f;
	if (!fields_read_name(line, name) || (!is_envelope(name) && !read_ident(line, name)))
		return false;
	const char *value = strchr(line, '=') + 1;
	name_tag(name, value);
	const int kind = word_value(&trac__identifier_kind__descriptor, name);
	if (fields_add(&event, "kind", form_kind_at(0)->name, &f) < 0
	    || fields_copy(&event, &s->form.known.ident, &f) < 0
	    || fields_copy(&event, &s->form.given, &f) < 0
	    || form_check_value(&event, name, value, &f) < 0
	    || form_check_serial(&s->form.known, name, value, &f) < 0
	    || fields_add(&s->form.given, name, value, &f) < 0)
		form_append_fault(&f, out);
	else
		write_format(out, "%s%s%s\n", kind > 0
			     ? word_label(&trac__identifier_kind__descriptor, kind, s->form.french)
			     : field_label(name, s->form.french), _(": "), safe(value));
	fields_clear(&event);
	return true;
}

void talk_ask_alike(struct talk *s)
{
	if (!*s->form.known.alike || !s->form.known.is_new /* else it was answered before */
	    || (s->want != WANT_OWNER && s->want != WANT_KIND && s->want != WANT_THING))
		return;
	s->then = s->want;
	s->want = WANT_ALIKE;
}

static enum talk_act line_alike(struct talk *s, const char *line, struct buffer *out)
{
	const enum talk_command command = talk_command(line);
	char alike[TEXT_MAX + 1];
	struct fault ignored;
	bool yes = !*line;
	if (command == COMMAND_UNDO || command == COMMAND_QUIT) {
		leave_device(s, out);
	} else if (command == COMMAND_SKIP || is_same_device(s, line)
		   || (*line && value_yes("", line, &yes, &ignored) == 0 && !yes)) {
		s->want = s->then;
	} else if (yes) {
		snprintf(alike, sizeof alike, "%s", s->form.known.alike);
		talk_drop_device(s);
		return talk_identifier(s, alike, out);
	} else if (is_next_device(s, line)) {
		return go_on(s, line, out);
	} else {
		form_append_line(out, _("Answer yes or no."));
	}
	return TALK_ASK;
}

void talk_go_on(struct talk *s, const struct form_now *now, struct buffer *out)
{
	const struct kind *k = s->named;
	s->named = NULL;
	if (k && (s->want == WANT_KIND || s->want == WANT_DISK))
		talk_line(s, k->name, now, out);
}

/* Keeps the event of a pipe for later. The removal of a disk that belongs to it goes before it. */
static void keep_pending(struct talk *s, struct buffer *out)
{
	if (s->form.removal.count) {
		s->pending[s->pending_count] = s->pending[s->pending_count - 1];
		s->pending[s->pending_count++ - 1] = s->form.removal;
		s->form.removal = (struct fields){ 0 };
	}
	close_event(s, out);
}

/* Only yes records. The next device leaves it, unless it is what an older version left. */
static enum talk_act line_record(struct talk *s, const char *line, const struct form_now *now,
				 struct buffer *out)
{
	const enum talk_command command = talk_command(line);
	const bool is_open = s->form.known.ident.count,
		   is_next = is_open && is_next_device(s, line);
	struct fault ignored;
	bool yes = false;
	const bool is_said = value_yes("", line, &yes, &ignored) == 0;
	if (yes || (s->is_piped && !*line))
		return TALK_SEND;
	if (command == COMMAND_HELP)
		return talk_line(s, line, now, out);
	if (s->is_piped && !is_said && command != COMMAND_UNDO) {
		keep_pending(s, out);
		return talk_enter(s, line, false, now, out);
	}
	if (command == COMMAND_QUIT && !is_open)
		return TALK_QUIT;
	if (command == COMMAND_UNDO && is_open) {
		s->form.event = s->pending[--s->pending_count];
		s->want = WANT_MORE;
		return talk_line(s, line, now, out);
	}
	if (is_same_device(s, line)) {
		say_same_device(out);
		return TALK_ASK;
	}
	if (!is_said && !is_next && command != COMMAND_QUIT) {
		form_append_line(out, _("Answer yes or no."));
		return TALK_ASK;
	}
	while (s->pending_count) {             /* it was not recorded, and = does not repeat it */
		fields_clear(&s->pending[--s->pending_count]);
		talk_habit_drop(s);
	}
	if (is_next)
		return go_on(s, line, out);
	if (is_open)
		leave_device(s, out);
	else
		talk_drop_device(s);
	return TALK_ASK;
}

/* --- what was recorded is taken back: by a correction, as nothing in a log is removed --- */

/* Whether the line is a code that stands in an offered event, in whatever form. */
static bool void_lists(const struct talk *s, const char *line)
{
	const bool is_code = strlen(line) >= 5 && strpbrk(line, "0123456789");
	for (unsigned i = 0; is_code && i < s->done_count; i++) {
		if (strcasestr(s->done[i].text, line))
			return true;
	}
	return false;
}

void talk_void_found(struct talk *s, const struct talk_done done[TALK_DONE_MAX], unsigned count,
		     struct buffer *out)
{
	if (!count && *s->about) {
		write_format(out, _("%s: this workshop has no recent event to undo for this "
				    "device.\n"),
			     safe(s->about));
		return;
	}
	if (!count) {
		form_append_line(out, s->older ? _("There are no older events to undo.")
			      : _("There is no recent event to undo. To correct an older one, use "
				  "trac undo."));
		s->want = WANT_DEVICE;
		return;
	}
	memcpy(s->done, done, TALK_DONE_MAX * sizeof *done);
	s->done_count = count;
	s->wrong = *s->about && count == 1 ? s->done : NULL;
	s->want = WANT_VOID;
	if (s->wrong)
		return;
	form_append_line(out, _("Recently recorded, newest first:"));
	for (unsigned i = 0; i < count; i++)
		write_format(out, "  %u. %s\n", i + 1, s->done[i].text);
}

/* Which one, and whether it was a mistake. Enter and a command leave all as it is. */
static enum talk_act line_void(struct talk *s, const char *line, struct buffer *out)
{
	const enum talk_command command = talk_command(line);
	struct fault ignored;
	char *end;
	const unsigned long number = strtoul(line, &end, 10);
	bool yes = false;
	if (s->wrong && *line && command == COMMAND_NONE
	    && value_yes("", line, &yes, &ignored) < 0) {
		form_append_line(out, _("Answer yes or no."));
	} else if (!s->wrong && command == COMMAND_MORE
		   && s->done_count == TALK_DONE_MAX) {
		s->older += s->done_count;
		return TALK_RECALL;
	} else if (s->wrong || !*line || command != COMMAND_NONE) {
		talk_drop_device(s);
	} else if (!*end && number && number <= s->done_count) {
		s->wrong = &s->done[number - 1];
	} else {
		write_format(out, _("Type a number from 1 to %u, or scan the device concerned.\n"),
			     s->done_count);
	}
	return yes ? TALK_VOID : TALK_ASK;
}

enum talk_act talk_enter(struct talk *s, const char *typed, bool is_known_device,
			 const struct form_now *now, struct buffer *out)
{
	char room[CODE_MAX + 1];
	/* The underscores in weee_handed_over resemble digits from another keyboard layout. */
	const bool is_word = !typed[strspn(typed, "abcdefghijklmnopqrstuvwxyz_")];
	const char *line = is_word || talk_kind_named(typed) ? typed : code_serial(typed, room);
	const enum talk_command command = talk_command(line);
	const bool is_early = s->want != WANT_FIELD && s->want != WANT_MORE;
	/* no device or name is written as "trac stock", which is for the shell */
	const unsigned char verb = strncmp(line, "trac ", 5) ? 0 : (unsigned char)line[5];
	if (islower(verb) || verb >= 0xc0) {
		write_format(out, _("You are still in trac scan. Type quit to leave it, then run "
				    "%s.\n"),
			     safe(line));
		return TALK_ASK;
	}
	if (s->want == WANT_ALIKE)
		return line_alike(s, line, out);
	if (s->want == WANT_RECORD)
		return line_record(s, line, now, out);
	if (s->want == WANT_VOID && (is_next_device(s, line) || void_lists(s, line))) {
		snprintf(s->about, sizeof s->about, "%s", line);
		s->older = 0;
		return TALK_RECALL;        /* its events alone */
	}
	if (s->want == WANT_VOID)
		return line_void(s, line, out);
	if (s->want == WANT_DEVICE && command == COMMAND_UNDO && !s->pending_count) {
		s->about[0] = '\0';
		s->older = 0;
		return TALK_RECALL;
	}
	if (is_early && s->want != WANT_COMMUNE
	    && (!strcmp(line, "+") || word_is(line, "all") || word_is(line, "tous")))
		return TALK_ALL;
	if (s->want == WANT_COMMUNE || s->want == WANT_DEVICE)
		return talk_line(s, typed, now, out);      /* which tells how it was read */
	if (is_early && is_same_device(s, line))
		say_same_device(out);
	else if (is_out_of_turn(s, line)
		 || (s->want == WANT_OWNER && (command == COMMAND_SEND || command == COMMAND_MORE)))
		form_append_line(out, _("First answer this question."));
	else if (!is_same_device(s, line)
		 && (is_next_device(s, line) || (is_known_device && is_serial_like(line))))
		return go_on(s, line, out);
	else if (!is_early || !take_early(s, line, out))
		return talk_line(s, line, now, out);
	return TALK_ASK;
}
