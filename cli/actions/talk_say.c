/* What the dialogue says. A question has its choices in lines above, and then one short line that
 * ends in what an empty answer means. */
#include "cli/actions/talk_say.h"

#include <stdio.h>
#include <string.h>

#include "cli/actions/hand_back.h"
#include "cli/actions/talk_event.h"
#include "cli/device/event_sentence.h"
#include "cli/output/body.h"
#include "cli/output/text.h"
#include "proto/device/doubt.h"
#include "proto/event/reflect.h"
#include "proto/event/value.h"
#include "proto/wire/unpack.h"

#define NO_BREAK "\xc2\xa0"

void talk_say_line(struct buffer *out, const char *sentence)
{
	write_format(out, "%s\n", sentence);
}

void talk_say_fault(const struct fault *f, struct buffer *out)
{
	char words[FAULT_TEXT_MAX];
	write_format(out, "%s\n", safe_sentence(lang_fault(f, words)));
}

/* --- choices --- */

void talk_say_choice(unsigned number, const char *label, struct buffer *out)
{
	const bool is_first = !out->used || out->data[out->used - 1] == ' ';
	write_format(out, "%s%u" NO_BREAK, is_first ? "" : ", ", number);
	for (size_t size; *label; label += size + (label[size] == ' ')) {
		size = strcspn(label, " ");
		write_format(out, "%.*s%s", (int)size, label, label[size] ? NO_BREAK : "");
	}
}

void talk_say_words(const ProtobufCEnumDescriptor *e, bool french, struct buffer *out)
{
	for (int v = 1; word_label(e, v, french); v++)
		talk_say_choice((unsigned)v, word_label(e, v, french), out);
}

void talk_say_kinds(bool all, bool french, struct buffer *out)
{
	const struct kind *k;
	write_format(out, "  ");
	for (unsigned i = 0; (k = talk_kind_at(i)) && (all || i < TALK_KINDS_SHOWN); i++)
		talk_say_choice(i + 1, french ? k->label_fr : k->label, out);
	if (!all)
		write_format(out, ", %s", _("0 more"));
	write_format(out, "\n");
}

void talk_ask_disk(const struct talk *s, struct buffer *out)
{
	const struct talk_known *k = &s->known;
	char size[NUMBER_TEXT];
	/* "  1. Samsung MZ7LN256, S4EUNX0M715, 256 GB, erased" */
	for (unsigned i = 0; i < k->disks && i < TALK_DISKS_MAX; i++) {
		const struct talk_disk *d = &k->disk[i];
		write_format(out, k->disks > 1 ? "  %u. " : "  ", i + 1);
		write_format(out, "%s%s%s", safe(d->model), *d->model ? ", " : "", safe(d->serial));
		if (d->capacity_bytes)
			write_format(out, ", %s", size_text(d->capacity_bytes, s->french, size));
		if (d->data == DATA_ERASED || d->data == DATA_DESTROYED)
			write_format(out, ", %s", data_state_label(d->data, s->french));
		write_format(out, "\n");
	}
	if (k->disks > 1)
		write_format(out, "%s", _("Which disk? Type its number in this list, or its serial "
					  "number: "));
	else
		write_format(out, "%s\n%s", _("Compare this serial number with the disk, or with the "
			     "report of the wipe."),
				_("Is it the same serial number? (Enter: yes; otherwise scan the "
				  "correct one): "));
}

/* --- values --- */

void talk_say_value(const ProtobufCFieldDescriptor *d, const char *value, bool french,
		    struct buffer *out)
{
	char list[TALK_LINE_MAX + 1], *at = list, *word, text[NUMBER_TEXT];
	const char *separator = "", *unit = NULL;
	struct fault ignored;
	uint64_t n;
	bool yes;
	if (d && d->type == PROTOBUF_C_TYPE_ENUM) {
		snprintf(list, sizeof list, "%s", value);
		for (; (word = strsep(&at, ",")) != NULL; separator = ", ") {
			const int v = word_value(d->descriptor, word);
			write_format(out, "%s%s", separator,
				     v > 0 ? word_label(d->descriptor, v, french) : safe(word));
		}
		return;
	}
	if (d && !value[strspn(value, "0123456789")])
		unit = field_unit(d->name);
	if (d && d->type == PROTOBUF_C_TYPE_BOOL && value_yes(d->name, value, &yes, &ignored) == 0)
		value = yes ? _("yes") : _("no");
	/* amounts, sizes and numbers have their unit, all else is as it was typed */
	const bool cents = d && strstr(d->name, "_cents"), bytes = d && strstr(d->name, "_bytes");
	if ((cents || bytes) && value_number(d->name, value, &n, &ignored) == 0)
		write_format(out, "%s", cents ? euros_text(n, french, text)
			     : size_text(n, french, text));
	else
		write_format(out, "%s%s%s", safe(value), unit ? NO_BREAK : "", unit ? unit : "");
}

void talk_say_functions(uint32_t functions, bool french, struct buffer *out)
{
	bool first = true;
	for (int v = 1; v < 32; v++) {
		const char *word = functions >> v & 1
			? word_label(&trac__function__descriptor, v, french) : NULL;
		if (word)
			write_format(out, "%s%s", first ? "" : ", ", word);
		first = first && !word;
	}
}

void talk_say_results(const char *results, bool french, struct buffer *out)
{
	char list[TALK_LINE_MAX + 1], *at = list, *one;
	uint32_t failed = 0;
	snprintf(list, sizeof list, "%s", results);
	while ((one = strsep(&at, ",")) != NULL) {
		char *colon = strchr(one, ':');
		if (!colon || !strcmp(colon, ":success"))
			continue;
		*colon = '\0';
		failed |= UINT32_C(1) << (word_value(&trac__function__descriptor, one) & 31);
	}
	write_format(out, ", %s", failed ? _("does not work: ") : _("everything works"));
	talk_say_functions(failed, french, out);
}

/* --- events --- */

/* The first identifier of the device that the event names; "": none, as for a disk by itself. */
static const char *device_of(const struct fields *l)
{
	for (unsigned i = 0; i < l->count; i++) {
		if (word_value(&trac__identifier_kind__descriptor, l->at[i].name) > 0)
			return l->at[i].value;
	}
	return "";
}

static bool has_failed(const Trac__Event *e)
{
	return e->body_case == TRAC__EVENT__BODY_DATA_ERASED ? !erasure_succeeded(e->data_erased)
	       : e->body_case == TRAC__EVENT__BODY_MEDIUM_DESTROYED
	       ? e->medium_destroyed->result != TRAC__OUTCOME__SUCCESS
	       : e->body_case == TRAC__EVENT__BODY_REPAIRED
	       && e->repaired->result != TRAC__OUTCOME__SUCCESS;
}

void talk_say_event(const struct fields *l, bool french, struct buffer *out)
{
	const char *results = fields_value(l, "results"), *device = device_of(l);
	const char *date = fields_value(l, "date"), *lot = fields_value(l, "lot");
	const char *tag = fields_value(l, "asset_tag");
	const struct kind *k = kind_by_name(fields_value(l, "kind"));
	struct talk_step step;
	struct fault ignored;
	const char *last = "";         /* a price has a question for each way of selling */
	unsigned told = 0;
	Trac__Event *e = talk_event_open(l, NULL, NULL, &ignored);
	write_format(out, "%s%s", safe(device), *device ? ", " : "");
	/* the name of the kind would say that it was done: what failed is told as trac show tells
	 * it */
	if (e && (has_failed(e) || is_hand_back(l)))
		event_sentence(e, "", french, out);
	else
		write_format(out, "%s", french ? k->label_fr : k->label);
	unpack_free(e);
	for (unsigned i = 0; !is_hand_back(l) && talk_step_of(k->name, i, &step); i++) {
		const char *value = fields_value(l, step.field);
		if (!value || !strcmp(step.field, last) || !talk_field(k, step.field))
			continue;
		last = step.field;
		write_format(out, "%s", told++ ? ", " : " (");
		talk_say_value(talk_field(k, step.field), value, french, out);
	}
	write_format(out, "%s", told ? ")" : "");
	if (results)
		talk_say_results(results, french, out);
	if (tag && strcmp(tag, device) != 0)
		write_format(out, _(", sticker %s"), safe(tag));
	/* that of an event that is noted at once has its time, as civil_format() writes it */
	if (date && !(strlen(date) > 10 && date[10] == 'T'))
		write_format(out, ", %s", safe(date));
	if (lot)
		write_format(out, _(", lot %s"), safe(lot));
}

void talk_say_pending(const struct talk *s, struct buffer *out)
{
	if (!s->pending_count)
		write_format(out, "%s\n", _("No events are pending."));
	for (unsigned i = 0; i < s->pending_count; i++) {
		write_format(out, "  %2u. ", i + 1);
		talk_say_event(&s->pending[i], s->french, out);
		write_format(out, "\n");
	}
}

/* --- what is known of the device --- */

void talk_say_next(const struct talk *s, const struct kind *next, struct buffer *out)
{
	write_format(out, _("  next step: %s\n"), s->french ? next->label_fr : next->label);
}

void talk_say_broken(const struct talk *s, struct buffer *out)
{
	if (!s->known.broken)
		return;
	write_format(out, "%s ", _("CAREFUL: this device was found broken and not repaired:"));
	talk_say_functions(s->known.broken, s->french, out);
	write_format(out, "\n");
}

void talk_say_doubt(const struct talk *s, struct buffer *out)
{
	const unsigned doubts = talk_disk_doubts(&s->known);
	if (doubts)                                /* the lowest bit is the gravest */
		write_format(out, _("CAREFUL: the wipe of the device's disk is in doubt: %s.\n"),
			     doubt_label((enum doubt)(doubts & -doubts), s->french));
}

/* --- questions --- */

/* "What is it? (Enter: laptop): ". by: what Enter stands for; NULL: an answer is needed. */
static void say_question(const char *ask, const char *by, struct buffer *out)
{
	const bool is_asked = *ask && ask[strlen(ask) - 1] == '?';
	write_format(out, "%s", ask);
	if (by)
		write_format(out, _(" (Enter: %s)"), safe(by));
	write_format(out, "%s", is_asked && !by ? " " : _(": "));
}

static void prompt_kind(const struct talk *s, struct buffer *out)
{
	const struct kind *last = s->is_typed ? s->last_kind : NULL;
	if (s->is_typed)
		talk_say_next(s, s->kind, out);
	talk_say_kinds(false, s->french, out);
	/* the habit of one event after the other: = saves its questions */
	if (last)
		write_format(out, _("What happened? (type \"=\" to repeat \"%s\"): "),
			     s->french ? last->label_fr : last->label);
	else
		say_question(_("What happened?"), s->is_typed ? NULL : s->french ? s->kind->label_fr
			     : s->kind->label, out);
}

static void prompt_field(const struct talk *s, struct buffer *out)
{
	const ProtobufCEnumDescriptor *functions = &trac__function__descriptor;
	struct talk_step step;
	struct buffer text;
	const char *name;
	if (!talk_step_of(s->kind->name, s->step, &step))
		return;
	const ProtobufCFieldDescriptor *d = talk_field(s->kind, step.field);
	const bool tests = !strcmp(step.field, "failed");
	const bool is_word = d && d->type == PROTOBUF_C_TYPE_ENUM;
	const bool asks_member = talk_asks_member(s, step.field) && talk_member_at(s, 0)
				 && !talk_member_at(s, TALK_MEMBERS_SHOWN);
	const char *by = tests ? NULL : talk_default(s, &step), *last = talk_last(s, &step);
	const char *ask = _(step.ask);
	if (tests || is_word || asks_member)
		write_format(out, "  ");
	/* the functions that a test of that kind of device includes; all if it is not known */
	for (unsigned i = 0; tests && (name = talk_grid_at(s->known.type, i)); i++) {
		const int v = word_value(functions, name);
		talk_say_choice((unsigned)v, word_label(functions, v, s->french), out);
	}
	if (is_word || (tests && !talk_grid_at(s->known.type, 0)))
		talk_say_words(tests ? functions : d->descriptor, s->french, out);
	for (unsigned i = 0; asks_member && talk_member_at(s, i); i++)
		talk_say_choice(i + 1, safe(talk_member_at(s, i)->value), out);
	if (tests || is_word || asks_member)
		write_format(out, "\n");
	buffer_init(&text, TEXT_MAX + 1);
	/* "solidarity_sale" is "solidarity sale", "no" is "non" */
	if (by && (is_word || (d && d->type == PROTOBUF_C_TYPE_BOOL)))
		talk_say_value(d, by, s->french, &text);
	else if (by)
		write_format(&text, "%s", by);
	const bool is_free = step.optional && !(tests && s->known.broken);
	if (talk_asks_disk(s, step.field) && (s->is_typed || s->known.disks > 1)) {
		talk_ask_disk(s, out);
	} else if (!strcmp(step.field, "asset_tag")) {
		say_question(ask, _("none"), out);
	} else if (!strcmp(step.field, "date") && by) {
		/* what was done here before it came, by the log, would be in doubt for ever */
		const struct kind *k = kind_by_tag(s->known.early_tag);
		write_format(out, _("  Recorded here on %s: %s.\n"), s->known.early_day,
			     s->french ? k->label_fr : k->label);
		say_question(ask, s->known.early_day, out);
	} else if (tests && s->is_typed) {
		write_format(out, _("%s (0: everything works): "), ask);
	} else if (s->is_typed && !by && is_free && last && *last && !is_word) {
		write_format(out, _("%s (Enter: skip; \"=\": repeat %s): "), ask, safe(last));
	} else {
		say_question(ask, by ? text_end(&text) : !is_free ? NULL
			     : tests ? _("everything works")
			     : _("skip"), out);
	}
	buffer_clear(&text);
}

void talk_prompt(const struct talk *s, struct buffer *out)
{
	const char *by;
	switch (s->want) {
	case WANT_COMMUNE:
		write_format(out, "%s", _("In which commune is this workshop? Type its INSEE code, "
					  "such as 31555: "));
		break;
	case WANT_DEVICE:
		if (s->pending_count)
			write_format(out, dngettext("trac",
				"Next device (press Enter to record %u pending event, \"<\" to "
				"drop it): ",
							"Next device (press Enter to record %u "
							"pending events, \"<\" to drop the last): ",
							s->pending_count), s->pending_count);
		else
			write_format(out, "%s", _("Scan a device, or type its serial number (? for "
						  "help, quit to leave): "));
		break;
	case WANT_OWNER:                       /* another maker makes another device */
		by = talk_recall(s, s->owner);
		if (s->is_typed && by)         /* Enter claims none */
			write_format(out, _("%s (Enter: not known; type = to repeat %s): "),
					  _(talk_owner_ask(s)), safe(by));
		else
			say_question(_(talk_owner_ask(s)), by ? by : _("not known"), out);
		break;
	case WANT_KIND:
		prompt_kind(s, out);
		break;
	case WANT_FIELD:
		prompt_field(s, out);
		break;
	case WANT_ALIKE:
		write_format(out, _("Did you mean device %s? (Enter: yes; type - for no): "),
			     safe(s->known.alike));
		break;
	case WANT_VOID:
		if (s->wrong)
			write_format(out, "  %s\n%s", s->wrong->text,
				     _("Was this a mistake? Type yes to undo it (Enter: no): "));
		else
			write_format(out, "%s", _("Which event was a mistake? Type its number "
						  "(Enter: none): "));
		break;
	case WANT_THING:
		talk_prompt_thing(s, out);
		break;
	case WANT_DISK:
		talk_prompt_disk(s, out);
		break;
	case WANT_RECORD:
		if (s->pending_count == 1) {
			write_format(out, "%s ", _("Record:"));
			talk_say_event(s->pending, s->french, out);
		} else {
			talk_say_pending(s, out);
			write_format(out, "%s", _("Record all these events"));
		}
		write_format(out, "%s", _("? (y/n): "));
		break;
	case WANT_MORE:
		write_format(out, "%s", _("Type FIELD=VALUE, or < to go back: "));
		break;
	}
}

/* The kinds that are listed, in half a line each. */
static const struct {
	const char *kind, *means;
} meaning[] = {
	{ "received", N_("the device arrived from a donor or from another workshop") },
	{ "identified", N_("the device's type, brand, model and disk") },
	{ "audited", N_("the decision to reuse the device, keep its parts or recycle it") },
	{ "data_erased", N_("its disk was wiped") },
	{ "tested", N_("which functions of the device work, and which do not") },
	{ "refurbished_declared", N_("the device is wiped, tested, free of defects and ready") },
	{ "stocked", N_("where the device is stored until it is handed over") },
	{ "made_available", N_("the device was given, sold or lent to somebody") },
	{ "transfer_sent", N_("the device leaves for another workshop") },
};

void talk_say_help(const struct talk *s, struct buffer *out)
{
	struct talk_step q;
	if (s->is_typed && s->want == WANT_KIND) {
		for (unsigned i = 0; i < sizeof meaning / sizeof *meaning; i++) {
			const struct kind *k = kind_by_name(meaning[i].kind);
			write_format(out, "  %u. %s%s%s\n", i + 1, s->french ? k->label_fr : k->label,
				     _(": "), _(meaning[i].means));
		}
		talk_say_line(out, _("Type 0 for more choices, or < to record nothing."));
	} else if (s->is_typed && s->want == WANT_FIELD
		   && talk_step_of(s->kind->name, s->step, &q)) {
		if (q.help)
			write_format(out, "%s ", _(q.help));
		talk_say_line(out, !strcmp(q.field, "failed")
			      ? _("Type the numbers of the functions that do not work, or 0 for "
				  "none.")
			      : q.optional && !talk_needs_disk(s, q.field)
				? _("Type - to skip this question.")
			      : talk_default(s, &q) ? _("Press Enter to accept the default.")
			      : _("This question needs an answer."));
	} else {
		talk_say_line(out, _(
			"Scan a device, then answer each question with a number or a word. Press "
			"Enter\n"
			"to accept the default that the question shows. At the end, check the "
			"summary\n"
			"and type yes to record it.\n"
			"  <      go back one question; before a scan, undo a recorded event\n"
			"  =      repeat the answer given for the previous device\n"
			"  +      apply the next answers to all the devices that you have just "
			"scanned\n"
			"  -      skip a question\n"
			"  quit   leave trac scan\n"
			"Type FIELD=VALUE to set any other field, such as lot=MAIRIE-7 or\n"
			"date=12/03/2026.\n"
			"You can also scan commands: TRAC-UNDO, TRAC-SAME, TRAC-SKIP, TRAC-QUIT, "
			"and\n"
			"kinds of event such as TRAC-RECEIVED. To print such a bar code, run\n"
			"trac label --as-is TRAC-UNDO.\n"
			"When the input is a pipe, no confirmation is asked. Send an empty line "
			"to\n"
			"record the pending events, or the word \"list\" to show them."));
	}
}
