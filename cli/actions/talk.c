/* Handles the input lines of the dialogue: which device is meant, and what a line says of it. */
#include "cli/actions/talk.h"

#include <assert.h>
#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "cli/actions/talk_event.h"
#include "cli/actions/talk_say.h"
#include "cli/output/text.h"
#include "proto/event/check.h"
#include "proto/event/commune.h"
#include "proto/event/reflect.h"
#include "proto/event/value.h"
#include "proto/ident/code.h"
#include "proto/ident/label.h"

void talk_start(struct talk *s)
{
	char department[4] = "";
	struct fault ignored;                  /* then it is asked for */
	const char *given = fields_value(s->always, "commune");
	const char *commune = given ? given : s->commune;
	if (*commune)
		commune_department(commune, department);
	if (*department)
		fields_set(&s->last, "made_available.department", department, &ignored);
	s->want = *commune ? WANT_DEVICE : WANT_COMMUNE;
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
	write_format(out, s->is_many ? _("Nothing was recorded.\n")
		     : s->known.is_new ? _("Nothing was recorded for %s.\n")
		     : _("Nothing more was recorded for %s.\n"), safe(s->typed));
	s->at_hand[0] = '\0';
	talk_drop_device(s);
}

/* --- names in a line --- */

/* Reads the name before "="; false: there is none. */
static bool read_name(const char *line, char name[FIELD_NAME_SIZE])
{
	char typed[FIELD_NAME_SIZE];
	const size_t size = strcspn(line, "=");
	struct fault ignored;
	if (!line[size] || !size || size >= sizeof typed)
		return false;
	snprintf(typed, sizeof typed, "%.*s", (int)size, line);
	return field_typed(NULL, typed, name, &ignored) == 0;
}

/* Whether the line is FIELD=VALUE for an identifier, as imei= or étiquette=; writes its name. */
static bool read_ident(const char *line, char name[FIELD_NAME_SIZE])
{
	return read_name(line, name) && word_value(&trac__identifier_kind__descriptor, name) > 0;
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
	struct talk_step step;
	if (s->want == WANT_DEVICE || talk_command(line) != COMMAND_NONE)
		return NULL;
	if (equals && read_ident(line, name)) {
		name_tag(name, equals + 1);
		return strcmp(name, "asset_tag") ? NULL : equals + 1;
	}
	return *line && s->want == WANT_FIELD && talk_step_of(s->kind->name, s->step, &step)
	       && !strcmp(step.field, "asset_tag") ? line : NULL;
}

/* --- which device is meant --- */

/* Guesses the kind of a new identifier from its form. */
static const char *guess_kind(const struct talk *s)
{
	char label[LABEL_SIZE + 1];
	const bool is_uuid = strlen(s->query) == 32 && strspn(s->query, "0123456789ABCDEF") == 32;
	return *s->typed_kind ? s->typed_kind : label_read(s->query, label) ? "label"
	       : luhn_is_valid(s->query) ? "imei" : is_uuid ? "uuid" : "serial";
}

/* Whether the text would make one device of two. Telephones with two cards have two IMEIs. */
static bool is_several(const struct talk *s, const char *line)
{
	const int kind = word_value(&trac__identifier_kind__descriptor, s->typed_kind);
	if (kind <= 0 || kind == TRAC__IDENTIFIER_KIND__SERIAL)
		return ident_is_several(line);
	return kind != TRAC__IDENTIFIER_KIND__IMEI && strpbrk(line, ",;");
}

enum talk_act talk_identifier(struct talk *s, const char *typed, struct buffer *out)
{
	char room[CODE_MAX + 1], field[FIELD_NAME_SIZE], label[LABEL_SIZE + 1];
	const char *line = code_serial(typed, room), *equals = strchr(line, '=');
	const bool is_field = read_name(line, field) && (is_envelope(field) || (talk_is_by_person(s)
							 && !read_ident(line, field)));
	const char *why = is_field ? _("First scan a device.") : NULL;
	s->named = NULL;
	if (line != typed)
		write_format(out, _("The scanner is set to another keyboard layout. The code was "
				    "read as %s.\n"), safe(line));
	s->typed_kind[0] = '\0';
	if (equals && equals > line && (size_t)(equals - line) < sizeof s->typed_kind) {
		snprintf(s->typed_kind, sizeof s->typed_kind, "%.*s", (int)(equals - line), line);
		if (word_value(&trac__identifier_kind__descriptor, s->typed_kind) > 0)
			line = equals + 1;
		else
			s->typed_kind[0] = '\0';
	}
	if (!why && is_several(s, line))
		why = _("One device at a time: scan or type a single identifier, then the next one.");
	if (!why && strlen(line) > TEXT_MAX)
		why = _("That is too long for an identifier.");
	/* K7QX-3M9T-C has the form of our labels */
	if (!why && (label_typed(line, s->typed) == TYPED_WRONG
		     || (strlen(s->typed) == LABEL_SHOWN_SIZE && s->typed[4] == '-'
			 && s->typed[9] == '-' && !label_read(s->typed, label))))
		why = _("The code was misread: its check character is wrong. Scan or type the code "
			"again.");
	if (!why) {
		ident_query(s->typed, s->query);
		why = !*s->query ? _("That is not an identifier.") : s->pending_count == TALK_PENDING_MAX
			? _("Too many events are pending. Press Enter to record them.") : NULL;
	}
	if (why)
		talk_say_line(out, why);
	return why ? TALK_ASK : TALK_LOOKUP;
}

/* --- who made it, or whose number it is --- */

const char *talk_owner_ask(const struct talk *s)
{
	return *s->owner == 'm' ? N_("Its maker") : N_("Which donor assigned this inventory "
						       "number?");
}

static int check_owner(const struct talk *s, const char *line, struct fault *f)
{
	unsigned letters = 0;
	struct fault ignored;
	bool yes;
	for (const char *at = line; *at; at++)
		letters += isalpha((unsigned char)*at) || (unsigned char)*at >= 0xc0;
	if (strcmp(s->owner, "maker"))
		return talk_refuse_number(s->owner, line, f);
	const bool is_serials = strpbrk(line, "0123456789") && ident_is_several(line);
	if (letters < 2 || is_serials || value_yes("", line, &yes, &ignored) == 0)
		return fault_set(f, FAULT_INPUT, "\"%s\" is not a maker. Type a name such as HP, "
						 "or - if you do not know it", line);
	return 0;
}

int talk_owner(struct talk *s, const char *line, bool skip, struct fault *f)
{
	char name[FIELD_NAME_SIZE];
	const char *by = talk_recall(s, s->owner);
	const bool is_same = talk_command(line) == COMMAND_SAME;
	if (is_same && !by && s->is_typed)
		return fault_set(f, FAULT_INPUT, "There is no previous answer to repeat.");
	if (is_same || (!*line && !talk_is_by_person(s)))
		line = by ? by : "";
	else if (read_name(line, name) && !strcmp(name, s->owner))
		line = strchr(line, '=') + 1;          /* maker=3M is taken as it is */
	else if (*line && !skip && check_owner(s, line, f) < 0)
		return -1;
	if (*line && !skip) {
		if (fields_add(&s->known.ident, s->owner, line, f) < 0)
			return -1;
		talk_remember(s, s->owner, line);
	}
	talk_kind_propose(s);
	return 0;
}

/* Prepares a device that is not recorded yet; it is identified only by the scanned value. */
static void name_new(struct talk *s)
{
	const char *kind = guess_kind(s);
	struct fault f;
	fields_add(&s->known.ident, kind, s->typed, &f);
	s->known.is_new = true;
	if (!strcmp(kind, "label"))
		fields_add(&s->known.ident, "scope", s->member, &f);
	s->owner = !strcmp(kind, "serial") ? "maker" : !strcmp(kind, "asset_tag") ? "scope" : NULL;
	if (!s->owner) {
		talk_kind_propose(s);
		return;
	}
	s->want = WANT_OWNER;
	talk_ask_thing(s, NULL);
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
 * s->known. */
static bool known_from_pending(struct talk *s)
{
	bool waits = false;
	struct fault ignored;
	for (unsigned i = 0; i < s->pending_count; i++) {
		const struct fields *l = &s->pending[i];
		if (!is_about(l, s->typed))
			continue;
		talk_learn(s, l);
		for (unsigned k = 0; !s->known.candidates && !waits && k < l->count; k++) {
			const char *name = l->at[k].name;
			if (word_value(&trac__identifier_kind__descriptor, name) > 0
			    || !strcmp(name, "maker") || !strcmp(name, "scope"))
				fields_add(&s->known.ident, name, l->at[k].value, &ignored);
		}
		waits = true;
	}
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
	ident_confusable(s->query, wanted);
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
	char *alike = s->known.alike;
	if (*s->known.inside) {
		write_format(out, *alike ? _("CAREFUL: %s is only part of the known identifier "
					     "%s.\n")
			     : _("CAREFUL: %s is part of several known identifiers: %s. If you "
				 "mean one of them, type it in full.\n"),
			       safe(s->typed), s->known.inside);
		return;
	}
	for (unsigned i = 0; i < s->pending_count && !*alike; i++) {
		const char *found = alike_in(s, &s->pending[i]);
		snprintf(alike, sizeof s->known.alike, "%s", found ? found : "");
	}
	if (*alike)
		write_format(out, _("CAREFUL: a known device has the similar identifier %s.\n"),
				  safe(alike));
}

/* Whether the typed text cannot be a serial: "inconnu", or 1,23457E+12 of a spreadsheet. */
static bool is_nothing(const struct talk *s)
{
	char clean[TEXT_MAX + 1];
	return !strcmp(guess_kind(s), "serial")
	       && (ident_typed(TRAC__IDENTIFIER_KIND__SERIAL, s->typed, clean)
		   || ident_of(TRAC__IDENTIFIER_KIND__SERIAL, clean, "").junk);
}

/* --- disks by themselves --- */

/* One that lies on the table has a serial as a computer has, and would become one. This is recorded
 * of a disk in no device. */
static const char *const disk_kind[] = { "data_erased", "medium_destroyed", "medium_received" };
#define DISK_KINDS (sizeof disk_kind / sizeof *disk_kind)

bool talk_kind_fits(const struct talk *s, const struct kind *k)
{
	return s->known.is_loose ? talk_is_of_disk(k)
	       : k->tag != TRAC__EVENT__BODY_MEDIUM_RECEIVED || s->known.is_new;
}

static bool is_likely_disk(const struct talk *s)
{
	const char *maker = fields_value(&s->known.ident, "maker");
	return ident_is_disk_like(s->typed, maker ? maker : "");
}

/* From now on events name it as their disk. line: the answer, which may say its type. */
static void name_disk(struct talk *s, const char *line)
{
	const int type = word_value(&trac__medium_type__descriptor, line);
	char clean[TEXT_MAX + 1];
	struct fault ignored;
	ident_typed(TRAC__IDENTIFIER_KIND__SERIAL, s->typed, clean);
	fields_clear(&s->known.ident);
	fields_add(&s->known.ident, "medium.serial", clean, &ignored);
	if (type > 0)
		fields_add(&s->known.ident, "medium.type",
			   word_of(&trac__medium_type__descriptor, type, false), &ignored);
	s->known.is_loose = true;
	s->want = WANT_DISK;
}

bool talk_ask_thing(struct talk *s, const struct kind *k)
{
	const struct talk_known *known = &s->known;
	if (!talk_is_by_person(s) || !known->is_new || known->is_device
	    || !fields_value(&known->ident, "serial")
	    || !((k && talk_is_of_disk(k)) || is_likely_disk(s)))
		return false;
	/* which says that it is one */
	if (k && k->tag == TRAC__EVENT__BODY_MEDIUM_RECEIVED) {
		name_disk(s, "");
		return false;
	}
	s->after_thing = k && !s->is_form ? WANT_FIELD : s->want;
	s->then_kind = k;
	s->kind = k ? k : s->kind;
	s->want = WANT_THING;
	return true;
}

/* Disks come in piles: what the one before was, Enter says of the next that looks like one. */
static bool is_by_habit(const struct talk *s)
{
	return is_likely_disk(s) && talk_recall(s, "disk");
}

void talk_prompt_thing(const struct talk *s, struct buffer *out)
{
	write_format(out, "  ");
	talk_say_choice(1, _("disk on its own"), out);
	talk_say_choice(2, _("computer or other device"), out);
	write_format(out, "\n%s", _("What is it?"));
	if (is_by_habit(s))
		write_format(out, _(" (Enter: %s)"), _("disk on its own"));
	write_format(out, "%s", is_by_habit(s) ? _(": ") : " ");
}

void talk_line_thing(struct talk *s, const char *line, const struct talk_now *now,
		     struct buffer *out)
{
	const bool is_disk = !*line ? is_by_habit(s) : !strcmp(line, "1")
		|| word_value(&trac__medium_type__descriptor, line) > 0
		|| word_value(&trac__component__descriptor, line) == TRAC__COMPONENT__DISK;
	if (!is_disk && strcmp(line, "2") != 0
	    && word_value(&trac__device_type__descriptor, line) <= 0) {
		talk_say_line(out, _("Type 1 or 2."));
		return;
	}
	s->known.is_device = !is_disk;
	s->want = s->after_thing;
	if (is_disk)
		name_disk(s, line);
	if (!s->then_kind)
		return;
	s->want = is_disk ? WANT_KIND : s->want;
	if (s->is_form)                        /* a page asks all at once */
		talk_form_open(s, s->then_kind, out);
	else
		talk_kind_begin(s, s->then_kind, now, out);
}

void talk_prompt_disk(const struct talk *s, struct buffer *out)
{
	write_format(out, "  ");
	for (unsigned i = 0; i < DISK_KINDS; i++) {
		const struct kind *k = kind_by_name(disk_kind[i]);
		talk_say_choice(i + 1, s->french ? k->label_fr : k->label, out);
	}
	if (s->known.is_part)
		talk_say_choice(DISK_KINDS + 1, _("undo a mistake"), out);
	write_format(out, "\n%s", s->last_kind && talk_is_of_disk(s->last_kind)
		     ? _("What happened to this disk? (Enter: nothing; =: same as the previous "
			 "disk): ")
		     : _("What happened to this disk? (Enter: nothing): "));
}

static enum talk_act line_disk(struct talk *s, const char *line, const struct talk_now *now,
			       struct buffer *out)
{
	const struct kind *k = talk_kind_typed(s, line);
	if (!*line) {
		leave_device(s, out);
	} else if (talk_command(line) == COMMAND_SAME && s->last_kind
		   && talk_is_of_disk(s->last_kind)) {
		talk_kind_same(s, now, out);
	} else if (!k && *line == '1' + DISK_KINDS && !line[1] && s->known.is_part) {
		snprintf(s->about, sizeof s->about, "%s", s->typed);
		return TALK_RECALL;
	} else if (k && talk_is_of_disk(k)) {
		s->want = WANT_KIND;
		talk_kind_begin(s, k, now, out);
	} else {
		write_format(out, _("\"%s\" is not in the list"), safe(line));
		write_format(out, "\n");
	}
	return TALK_ASK;
}

void talk_looked(struct talk *s, struct talk_known *known, struct buffer *out)
{
	const char *why = NULL;
	talk_known_clear(&s->known);
	s->known = *known;
	*known = (struct talk_known){ 0 };
	write_format(out, "%s", s->known.summary);
	if (s->known.candidates > 1) {
		why = _("Several devices have this identifier. Enter another identifier of the "
			"device.");
	} else if (s->known.is_loose && talk_is_by_person(s)) {
		s->want = WANT_DISK;
		return;
	} else if (s->known.is_part) {
		why = *s->known.summary && !s->known.is_loose
		      ? _("You scanned a part, such as a disk, of the device shown above. Scan the "
			  "device itself.")
		      : _("You scanned a part, such as a disk, that is not in any known device. "
			  "Scan a device instead.");
	}
	if (why) {
		talk_say_line(out, why);
		talk_drop_device(s);
		return;
	}
	const bool waits = known_from_pending(s);
	struct fault refusal;
	if (waits)
		talk_say_line(out, _("An earlier event for this device is still waiting to be "
				     "recorded."));
	if (s->known.candidates || waits) {
		talk_say_broken(s, out);
		talk_say_doubt(s, out);
		talk_kind_propose(s);
	} else if (is_nothing(s)) {
		write_format(out, _("\"%s\" is not a usable identifier. Enter another one, or put "
				    "your workshop's label on the device and scan that.\n"),
				  safe(s->typed));
		talk_drop_device(s);
	} else if (!strcmp(guess_kind(s), "serial")
		   && (fields_check_new_serial("serial", s->typed, &refusal) < 0
		       || fields_check_serial("serial", s->typed, &refusal) < 0)) {
		talk_say_fault(&refusal, out);
		talk_drop_device(s);
	} else {
		/* a page has a button for a wrong scan */
		talk_say_line(out, s->is_form ? _("New here.")
			: _("New here. This workshop does not know this device. (Type < if you "
			    "scanned the wrong code.)"));
		say_alike(s, out);
		name_new(s);
	}
}

/* --- lines about the device --- */

/* Accepts FIELD=VALUE at any question, for a field of the envelope or of the kind. */
static bool take_named(struct talk *s, const char *line, struct buffer *out)
{
	char name[FIELD_NAME_SIZE], typed[TALK_LINE_MAX + 1];
	const char *equals = strchr(line, '=');
	struct fault f;
	if (!equals || equals == line || (size_t)(equals - line) >= sizeof name)
		return false;
	snprintf(typed, sizeof typed, "%.*s", (int)(equals - line), line);
	if (field_typed(s->kind, typed, name, &f) < 0) {
		talk_say_fault(&f, out);
		return true;
	}
	if (s->is_typed)                                /* a program says what it means */
		name_tag(name, equals + 1);
	const char *value = equals + 1, *own = value_own_field(name);
	const bool by_people = own && talk_field(s->kind, own);
	if (by_people)                                  /* price=15 */
		snprintf(name, sizeof name, "%s", own);
	const ProtobufCFieldDescriptor *d = talk_field(s->kind, name);
	if (!d && !is_envelope(name) && word_value(&trac__identifier_kind__descriptor, name) <= 0)
		return false;
	int rc = 0;
	if (by_people || (d && d->type == PROTOBUF_C_TYPE_ENUM)) {
		rc = talk_read(s, name, value, typed, &f);
		value = typed;
	}
	if (rc < 0 || talk_check(&s->event, name, value, &f) < 0
	    || talk_check_serial(&s->known, name, value, &f) < 0
	    || fields_add(&s->event, name, value, &f) < 0)
		talk_say_fault(&f, out);
	else if (s->is_typed && d)                      /* "Noted:" tells only what was asked */
		write_format(out, "%s%s%s\n", field_label(name, s->french), _(": "), safe(value));
	return true;
}

/* Whether the line is the identifier of the current device again; scanners may read it twice. */
static bool is_same_device(const struct talk *s, const char *line)
{
	char value[TEXT_MAX + 1];
	if (strlen(line) > TEXT_MAX)
		return false;
	ident_query(line, value);
	return *value && !strcmp(value, s->query);
}

static void say_same_device(struct buffer *out)
{
	talk_say_line(out, _("This device is already selected, so you need not scan it again. "
			     "Answer the current question."));
}

static void step_back(struct talk *s, const struct talk_now *now, struct buffer *out)
{
	if (s->want != WANT_FIELD && s->want != WANT_MORE) {
		leave_device(s, out);
	} else if (s->answers) {
		const struct talk_answer *a = &s->answer[--s->answers];
		s->repeats = false;
		talk_fields_cut(&s->event, a->fields);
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
	if (talk_owner(s, line, skip, &f) < 0)
		talk_say_fault(&f, out);
}

static void line_field(struct talk *s, const char *line, bool skip, const struct talk_now *now,
		       struct buffer *out)
{
	const unsigned before = s->event.count;
	struct talk_step step;
	struct fault f;
	if (is_same_device(s, line) && !talk_disk_named(&s->known, line)) {
		say_same_device(out);
		return;
	}
	const bool there = talk_step_of(s->kind->name, s->step, &step);
	if (take_named(s, line, out)) {
		if (fields_value(&s->event, step.field))
			talk_advance(s, now, out);      /* it answered this question */
		return;
	}
	assert(there && s->answers < sizeof s->answer / sizeof *s->answer);
	if (talk_take(s, &step, skip ? "" : line, skip, &f) < 0) {
		talk_fields_cut(&s->event, before);
		talk_say_fault(&f, out);
		return;
	}
	if (s->is_typed && !strcmp(step.field, "donor") && s->event.count == before)
		talk_say_line(out, _("Note: without the SIRET of its donor, this device cannot "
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
	return s->want == WANT_KIND ? talk_kind_at((unsigned)number - 1)
	       : number <= (long)DISK_KINDS ? kind_by_name(disk_kind[number - 1]) : NULL;
}

static void line_kind(struct talk *s, const char *line, enum talk_command command,
		      const struct talk_now *now, struct buffer *out)
{
	const struct kind *k = *line ? talk_kind_typed(s, line) : s->is_typed ? NULL : s->kind;
	if (command == COMMAND_MORE)
		talk_say_kinds(true, s->french, out);
	else if (command == COMMAND_SAME)
		talk_kind_same(s, now, out);
	else if (k)
		talk_kind_begin(s, k, now, out);
	else if (!*line)
		talk_say_line(out, _("There is no default answer. Type the number or name of an "
				     "event from the list, or type < to record nothing."));
	else if (is_same_device(s, line))
		say_same_device(out);
	else if (!talk_ask_kind(line, s->french, out))
		write_format(out, _("\"%s\" is not in the list. Type a number or a name, or 0 for "
				    "more choices.\n"),
			     safe(line));
}

static enum talk_act line_device(struct talk *s, const char *line, enum talk_command command,
				 struct buffer *out)
{
	const struct kind *k = talk_is_by_person(s) && *line ? talk_kind_named(line) : NULL;
	char device[TEXT_MAX + 1];
	if (command == COMMAND_SEND || !*line)
		return s->pending_count ? TALK_SEND : TALK_ASK;
	if (command == COMMAND_UNDO && s->pending_count) {
		struct fields *last = &s->pending[--s->pending_count];
		write_format(out, "%s ", _("Undone:"));
		talk_say_event(last, s->french, out);
		write_format(out, "\n");
		fields_clear(last);
		talk_habit_drop(s);
		s->at_hand[0] = '\0';
		memset(s->recent, 0, sizeof s->recent);   /* it may be entered again at once */
		return TALK_ASK;
	}
	if (command == COMMAND_QUIT) {
		if (!s->pending_count)
			return TALK_QUIT;
		talk_say_pending(s, out);
		talk_say_line(out, _("These events are not recorded yet. Press Enter to record "
				     "them, or type < to drop the last one."));
		return TALK_ASK;
	}
	if (command != COMMAND_NONE || (k && !*s->at_hand)) {
		talk_say_line(out, _("First scan a device."));
		return TALK_ASK;
	}
	if (!k && talk_is_by_person(s) && talk_ask_kind(line, s->french, out))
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
	snprintf(s->commune, sizeof s->commune, "%.*s", COMMUNE_SIZE, code);
	talk_start(s);
}

void talk_sent(struct talk *s, unsigned count, const char *why, struct buffer *out)
{
	assert(count <= s->pending_count);
	write_format(out, dngettext("trac", "recorded: %u event\n",
				    "recorded: %u events\n", count), count);
	if (s->is_typed && why)
		s->want = WANT_RECORD;             /* a yes tries again */
	else if (s->known.ident.count)
		talk_finished(s, s->pending, out);
	else if (s->want == WANT_RECORD)
		talk_drop_device(s);
	for (unsigned i = 0; i < count; i++)
		fields_clear(&s->pending[i]);
	s->pending_count -= count;
	memmove(s->pending, s->pending + count, s->pending_count * sizeof *s->pending);
	talk_habit_keep(s, count);
	s->recorded += count;
	if (why)
		write_format(out, "%s\n", why);
	if (why && !s->is_typed)
		talk_say_pending(s, out);
}

enum talk_act talk_line(struct talk *s, const char *line, const struct talk_now *now,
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
		talk_line_thing(s, line, now, out);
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

/* --- lines at a terminal: a device that is next is no answer --- */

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
	struct talk_step step;
	if (s->want == WANT_OWNER)
		return talk_kind_named(line);
	if (s->want != WANT_FIELD || !talk_step_of(s->kind->name, s->step, &step))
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
	char value[TALK_LINE_MAX + 1];
	struct talk_step step;
	struct fault ignored;
	if (s->want != WANT_FIELD || !talk_step_of(s->kind->name, s->step, &step))
		return s->want == WANT_OWNER && *s->owner != 'm';
	for (size_t i = 0; i < sizeof free_text / sizeof *free_text; i++) {
		if (!strcmp(step.field, free_text[i]))
			return true;
	}
	const ProtobufCFieldDescriptor *d = talk_field(s->kind, step.field);
	return d && d->type != PROTOBUF_C_TYPE_STRING
	       && talk_read(s, step.field, line, value, &ignored) == 0;
}

static bool is_next_device(const struct talk *s, const char *line)
{
	char value[TEXT_MAX + 1];
	/* devices of one delivery have serials alike, and no disk or model is called so */
	const bool is_sibling = strlen(line) == strlen(s->typed) && !strncmp(line, s->typed, 3);
	if (talk_command(line) != COMMAND_NONE || talk_kind_named(line))
		return false;
	/* a label, a code of ours or an IMEI can be nothing else */
	if (strlen(line) <= TEXT_MAX
	    && (code_read(line, value) || luhn_is_valid(line)
		|| (strlen(line) == LABEL_SHOWN_SIZE && label_read(line, value))))
		return true;
	return is_serial_like(line)
	       && (!is_answer(s, line) || s->is_recorded || is_waiting(s, line) || is_sibling);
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
	if (!read_name(line, name) || (!is_envelope(name) && !read_ident(line, name)))
		return false;
	const char *value = strchr(line, '=') + 1;
	name_tag(name, value);
	const int kind = word_value(&trac__identifier_kind__descriptor, name);
	if (fields_add(&event, "kind", talk_kind_at(0)->name, &f) < 0
	    || !talk_fields_copy(&event, &s->known.ident) || !talk_fields_copy(&event, &s->given)
	    || talk_check(&event, name, value, &f) < 0
	    || talk_check_serial(&s->known, name, value, &f) < 0
	    || fields_add(&s->given, name, value, &f) < 0)
		talk_say_fault(&f, out);
	else
		write_format(out, "%s%s%s\n", kind > 0
			     ? word_label(&trac__identifier_kind__descriptor, kind, s->french)
			     : field_label(name, s->french), _(": "), safe(value));
	fields_clear(&event);
	return true;
}

void talk_ask_alike(struct talk *s)
{
	if (!*s->known.alike || !s->known.is_new       /* it was answered when it was new */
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
		snprintf(alike, sizeof alike, "%s", s->known.alike);
		talk_drop_device(s);
		return talk_identifier(s, alike, out);
	} else if (is_next_device(s, line)) {
		return go_on(s, line, out);
	} else {
		talk_say_line(out, _("Answer yes or no."));
	}
	return TALK_ASK;
}

void talk_go_on(struct talk *s, const struct talk_now *now, struct buffer *out)
{
	const struct kind *k = s->named;
	s->named = NULL;
	if (k && (s->want == WANT_KIND || s->want == WANT_DISK))
		talk_line(s, k->name, now, out);
}

/* Only yes records. The next device leaves it, unless it is what an older version left. */
static enum talk_act line_record(struct talk *s, const char *line, const struct talk_now *now,
				 struct buffer *out)
{
	const enum talk_command command = talk_command(line);
	const bool is_open = s->known.ident.count, is_next = is_open && is_next_device(s, line);
	struct fault ignored;
	bool yes = false;
	const bool is_said = value_yes("", line, &yes, &ignored) == 0;
	if (yes)
		return TALK_SEND;
	if (command == COMMAND_HELP)
		return talk_line(s, line, now, out);
	if (command == COMMAND_QUIT && !is_open)
		return TALK_QUIT;
	if (command == COMMAND_UNDO && is_open) {
		s->event = s->pending[--s->pending_count];
		s->want = WANT_MORE;
		return talk_line(s, line, now, out);
	}
	if (is_same_device(s, line)) {
		say_same_device(out);
		return TALK_ASK;
	}
	if (!is_said && !is_next && command != COMMAND_QUIT) {
		talk_say_line(out, _("Answer yes or no."));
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
		talk_say_line(out, s->older ? _("There are no older events to undo.")
			      : _("There is no recent event to undo. To correct an older one, use "
				  "trac record corrected."));
		s->want = WANT_DEVICE;
		return;
	}
	memcpy(s->done, done, TALK_DONE_MAX * sizeof *done);
	s->done_count = count;
	s->wrong = *s->about && count == 1 ? s->done : NULL;
	s->want = WANT_VOID;
	if (s->wrong)
		return;
	talk_say_line(out, _("Recently recorded, newest first:"));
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
		talk_say_line(out, _("Answer yes or no."));
	} else if (!s->wrong && s->is_typed && command == COMMAND_MORE
		   && s->done_count == TALK_DONE_MAX) {
		s->older += s->done_count;
		return TALK_RECALL;
	} else if (s->wrong || !*line || command != COMMAND_NONE) {
		talk_drop_device(s);
		memset(s->recent, 0, sizeof s->recent);        /* it may be entered again at once */
	} else if (!*end && number && number <= s->done_count) {
		s->wrong = &s->done[number - 1];
	} else {
		write_format(out, _("Type a number from 1 to %u, or scan the device concerned.\n"),
			     s->done_count);
	}
	return yes ? TALK_VOID : TALK_ASK;
}

enum talk_act talk_enter(struct talk *s, const char *typed, const struct talk_now *now,
			 struct buffer *out)
{
	char room[CODE_MAX + 1];
	const char *line = code_serial(typed, room);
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
	if (s->is_typed && is_early && s->want != WANT_COMMUNE
	    && (!strcmp(line, "+") || word_is(line, "all") || word_is(line, "tous")))
		return TALK_ALL;
	if (s->want == WANT_COMMUNE || s->want == WANT_DEVICE)
		return talk_line(s, typed, now, out);      /* which tells how it was read */
	if (is_early && is_same_device(s, line))
		say_same_device(out);
	else if (is_out_of_turn(s, line)
		 || (s->want == WANT_OWNER && (command == COMMAND_SEND || command == COMMAND_MORE)))
		talk_say_line(out, _("First answer this question."));
	else if (!is_same_device(s, line) && is_next_device(s, line))
		return go_on(s, line, out);
	else if (!is_early || !take_early(s, line, out))
		return talk_line(s, line, now, out);
	return TALK_ASK;
}
