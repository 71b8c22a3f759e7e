/* What the dialogue says. A question has its choices in lines above, and then one short line that
 * ends in what an empty answer means. */
#include "cli/scan/talk_say.h"

#include <stdio.h>
#include <string.h>

#include "cli/core/output/text.h"
#include "cli/scan/talk_event.h"
#include "proto/event/reflect.h"
#include "proto/input/value.h"

/* --- choices --- */

void talk_say_kinds(bool all, bool french, struct buffer *out)
{
	const struct kind *k;
	write_format(out, "  ");
	for (unsigned i = 0; (k = form_kind_at(i)) && (all || i < TALK_KINDS_SHOWN); i++)
		form_append_choice(i + 1, french ? k->label_fr : k->label, out);
	if (!all)
		write_format(out, ", %s", _("0 more"));
	write_format(out, "\n");
}

void talk_ask_disk(const struct form *form, enum disk_ask ask, struct buffer *out)
{
	struct disk_choice choice;
	for (unsigned i = 0; form_disk_choice(form, ask, i, &choice); i++)
		write_format(out, "  %u. %s\n", i + 1, choice.label);
	write_format(out, _("%s Type its number in this list, or its serial number: "),
		     _(form_disk_question(ask)));
}

/* --- events --- */

void talk_say_pending(const struct talk *s, struct buffer *out)
{
	if (!s->pending_count)
		write_format(out, "%s\n", _("No events are pending."));
	for (unsigned i = 0; i < s->pending_count; i++) {
		write_format(out, "  %2u. ", i + 1);
		form_append_event(&s->pending[i], s->form.french, out);
		write_format(out, "\n");
	}
}

/* --- what is known of the device --- */

void talk_say_next(const struct talk *s, const struct kind *next, struct buffer *out)
{
	write_format(out, _("  next step: %s\n"), s->form.french ? next->label_fr : next->label);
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
	const struct kind *last = s->last_kind;
	talk_say_next(s, s->form.kind, out);
	talk_say_kinds(false, s->form.french, out);
	/* the habit of one event after the other: = saves its questions */
	if (last)
		write_format(out, _("What happened? (type \"=\" to repeat \"%s\"): "),
			     s->form.french ? last->label_fr : last->label);
	else
		say_question(_("What happened?"), NULL, out);
}

void talk_write_choices(const struct form *form, const struct form_step *step, struct buffer *out)
{
	const ProtobufCEnumDescriptor *functions = &trac__function__descriptor;
	const ProtobufCFieldDescriptor *d = form_answer_field(form->kind, step->field);
	const bool tests = !strcmp(step->field, "failed");
	const bool is_word = d && d->type == PROTOBUF_C_TYPE_ENUM;
	const bool asks_member = form_asks_member(form, step->field)
				 && form_member_at(form, 0)
				 && !form_member_at(form, FORM_MEMBERS_SHOWN);
	const char *name;
	if (tests || is_word || asks_member)
		write_format(out, "  ");
	/* the functions that a test of that kind of device includes; all if it is not known */
	for (unsigned i = 0; tests && (name = form_grid_at(form->known.status.type, i)); i++) {
		const int v = word_value(functions, name);
		form_append_choice((unsigned)v, word_label(functions, v, form->french), out);
	}
	const bool is_return = is_word && d->descriptor == &trac__return_reason__descriptor;
	for (int v = 1; is_return && (name = word_label(d->descriptor, v, form->french)); v++) {
		if (status_fits_return(&form->known.status, (Trac__ReturnReason)v))
			form_append_choice((unsigned)v, name, out);
	}
	if ((is_word && !is_return) || (tests && !form_grid_at(form->known.status.type, 0)))
		form_append_words(tests ? functions : d->descriptor, form->french, out);
	for (unsigned i = 0; asks_member && form_member_at(form, i); i++)
		form_append_choice(i + 1, safe(form_member_title(form_member_at(form, i))), out);
	if (tests || is_word || asks_member)
		write_format(out, "\n");
}

static void prompt_field(const struct talk *s, struct buffer *out)
{
	struct form_step step;
	struct buffer text;
	if (!form_step_of(s->form.kind->name, s->step, &step))
		return;
	const ProtobufCFieldDescriptor *d = form_answer_field(s->form.kind, step.field);
	const bool tests = !strcmp(step.field, "failed");
	const bool is_word = d && d->type == PROTOBUF_C_TYPE_ENUM;
	const char *by = tests ? NULL : talk_default(s, &step), *last = talk_last(s, &step);
	const char *ask = _(step.ask);
	if (form_needs_disk(&s->form, step.field)) {
		talk_ask_disk(&s->form, form_disk_ask(&s->form, step.field), out);
		return;
	}
	talk_write_choices(&s->form, &step, out);
	buffer_init(&text, TEXT_MAX + 1);
	/* "solidarity_sale" is "solidarity sale", "no" is "non" */
	if (by && (is_word || (d && d->type == PROTOBUF_C_TYPE_BOOL)))
		form_append_value(d, by, s->form.french, &text);
	else if (by)
		write_format(&text, "%s", by);
	const bool is_free = form_is_optional(&s->form, &step);
	if (!strcmp(step.field, "asset_tag")) {
		say_question(ask, _("none"), out);
	} else if (!strcmp(step.field, "date") && by) {
		/* what was done here before it came, by the log, would be in doubt for ever */
		const struct kind *k = kind_by_tag(s->form.known.place.early_tag);
		write_format(out, _("  Recorded here on %s: %s.\n"), s->form.known.place.early_day,
			     s->form.french ? k->label_fr : k->label);
		say_question(ask, s->form.known.place.early_day, out);
	} else if (tests) {
		write_format(out, _("%s (0: everything works): "), ask);
	} else if (!by && is_free && last && *last && !is_word) {
		write_format(out, _("%s (Enter: skip; \"=\": repeat %s): "), ask, safe(last));
	} else {
		const char *skip = is_free ? _("skip") : NULL;
		say_question(ask, by ? text_end(&text) : skip, out);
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
		by = talk_recall(s, s->form.owner);
		if (by)         /* Enter claims none */
			write_format(out, _("%s (Enter: not known; type = to repeat %s): "),
					  _(form_owner_ask(&s->form)), safe(by));
		else
			say_question(_(form_owner_ask(&s->form)), _("not known"), out);
		break;
	case WANT_KIND:
		prompt_kind(s, out);
		break;
	case WANT_FIELD:
		prompt_field(s, out);
		break;
	case WANT_ALIKE:
		write_format(out, _("Did you mean device %s? (Enter: yes; type - for no): "),
			     safe(s->form.known.alike));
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
			if (s->form.removal.count) {
				form_append_event(&s->form.removal, s->form.french, out);
				write_format(out, "%s", _("; "));
			}
			form_append_event(s->pending, s->form.french, out);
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
	struct form_step q;
	if (s->want == WANT_KIND) {
		for (unsigned i = 0; i < sizeof meaning / sizeof *meaning; i++) {
			const struct kind *k = kind_by_name(meaning[i].kind);
			write_format(out, "  %u. %s%s%s\n", i + 1, s->form.french ? k->label_fr : k->label,
				     _(": "), _(meaning[i].means));
		}
		form_append_line(out, _("Type 0 for more choices, or < to record nothing."));
	} else if (s->want == WANT_FIELD
		   && form_step_of(s->form.kind->name, s->step, &q)) {
		if (q.help)
			write_format(out, "%s ", _(q.help));
		form_append_line(out, !strcmp(q.field, "failed")
			      ? _("Type the numbers of the functions that do not work, or 0 for "
				  "none.")
			      : q.optional && !form_needs_disk(&s->form, q.field)
				? _("Type - to skip this question.")
			      : talk_default(s, &q) ? _("Press Enter to accept the default.")
			      : _("This question needs an answer."));
	} else {
		form_append_line(out, _(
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
			"When the input is a pipe, no confirmation is needed. Send an empty line "
			"to\n"
			"record the pending events, or the word \"list\" to show them."));
	}
}
