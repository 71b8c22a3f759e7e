/* Shows what a typed action contradicts, and how to go on. */
#include "cli/record/record_confirm.h"

#include <stdlib.h>
#include <string.h>

#include "cli/core/output/json.h"
#include "cli/core/output/text.h"
#include "cli/record/record_refuse.h"
#include "cli/terminal/person.h"
#include "cli/terminal/wrap.h"
#include "proto/base/shell.h"

/* The refusal of a large lot must fit one screen. */
#define SHOWN_MAX 8

int record_open(struct batch *b, const struct context *c, const struct arguments *a,
		struct fault *f)
{
	int rc = batch_open(b, c->home, f);
	b->options = (struct batch_options){
		.strictness = given(a, "strict") ? REFUSES_NOTICES : REFUSES_CONTRADICTIONS,
		.is_dry_run = given(a, "dry-run"),
		.no_names = given(a, "no-names"),
		.reads_files = true,
		.gives_tokens = true,
		.reports_warnings = !c->quiet && !c->json,
		.reports_names = !c->quiet && !c->json,
	};
	for (unsigned i = 0; rc == 0 && given_at(a, "confirm", i); i++)
		rc = warnings_read_codes(given_at(a, "confirm", i), &b->options.confirmed, f);
	return rc;
}

/* --- the commands that were probably meant --- */

static bool is_lot(struct client *client, const char *word)
{
	const struct query_request request = {
		.client = client,
		.text = word,
		.scope = TRAC__LOOKUP_SCOPE__LOOKUP_LOT,
		.is_local = true,
	};
	struct fault ignored; /* The advice is then that for a device. */
	struct query lot;
	const bool has_devices = query_run(&lot, &request, &ignored) == 0 && lot.view.lives.count;
	query_clear(&lot);
	return has_devices;
}

static void advise_lot(const struct typed_action *t, const char *lot, struct buffer *out)
{
	const struct arguments *a = t->arguments;
	write_format(out, _("%s is a lot. For all its devices, run:\n"), safe(lot));
	write_format(out, "  %s",
		     shell_command("trac record %s --lot %s", t->action.word, lot).text);
	for (int i = 0; i < a->count; i++) {
		if (strcmp(a->operand[i], lot) != 0)
			write_format(out, " %s", shell_command("%s", a->operand[i]).text);
	}
	write_u8(out, '\n');
}

/* Even a failed wipe, which no rule refuses, must not make a device of a lot's name. */
static int check_not_lot(struct typed_action *t, struct fault *f)
{
	const struct action *s = &t->action;
	struct buffer details = { .max = FORM_TEXT_MAX };
	if (s->devices.count != 1 || !t->selection.device->known.is_new
	    || kind_movement(s->kind) == MOVEMENT_ARRIVAL
	    || !is_lot(&t->batch->client, s->devices.at->value))
		return 0;
	advise_lot(t, s->devices.at->value, &details);
	t->context->details = strdup(text_end(&details));
	buffer_clear(&details);
	return fault_set(f, FAULT_INPUT, "no device has the number %s", s->devices.at->value);
}

static const char *introduce(const char *command)
{
	if (strstr(command, "trac record received") == command)
		return _("To record that this device has arrived, run:");
	if (strstr(command, "trac record returned") == command)
		return _("To record that it has come back, run:");
	if (strstr(command, "trac edit") == command)
		return _("If the recorded arrival has the wrong date, run:");
	return strstr(command, "trac show") == command ? _("To see its history, run:")
						       : _("You may first have to run:");
}

static void advise(const json_t *warning, struct buffer *out)
{
	const json_t *nearest = json_array_get(json_object_get(warning, "nearest"), 0);
	const char *command = text_in(warning, "advice");
	if (*command)
		write_format(out, "%s\n  %s\n", introduce(command), command);
	if (strstr(command, "=DATE") || strstr(command, "=REASON"))
		write_format(out, "%s\n", _("Replace the words in capitals with the true values."));
	if (strstr(command, "trac record received") == command && !strstr(command, "origin="))
		write_format(out, "%s\n",
			     _("If it came from another workshop, add origin=network."));
	if (nearest)
		write_format(out, _("Did you mean %s?\n"), safe(json_string_value(nearest)));
}

/* The error has the reasons of the first event, unless the user is asked instead. */
static void write_refused(const struct typed_action *t, bool is_asked, struct buffer *out)
{
	const json_t *all = t->batch->result.warnings, *first = NULL;
	unsigned count = 0;
	for (size_t i = 0; i < json_array_size(all); i++) {
		const json_t *one = json_array_get(all, i);
		if (!json_object_get(one, "contradicts") && !json_object_get(one, "nearest"))
			continue;
		first = first ? first : one;
		const bool is_first = json_equal(json_object_get(one, "index"),
						 json_object_get(first, "index"));
		if ((is_asked || !is_first) && count++ < SHOWN_MAX)
			write_format(out, "%s%s%s\n", safe(text_in(one, "device")), _(": "),
				     _(text_in(one, "detail")));
		if (one == first)
			advise(one, out);
	}
	if (count > SHOWN_MAX)
		write_format(out, _("The command does not fit %u devices in all.\n"),
			     count + !is_asked);
}

static void explain(struct typed_action *t, bool can_confirm)
{
	struct buffer details = { .max = FORM_TEXT_MAX }, codes = details;
	write_refused(t, false, &details);
	warnings_write_set(warnings_set(&t->batch->result.refused), &codes);
	if (can_confirm) {
		write_format(&details, "%s\n", _("If the event is true as you typed it, run:"));
		record_write_confirmed(t, text_end(&codes), &details);
	}
	t->context->details = strdup(text_end(&details));
	buffer_clear(&details);
	buffer_clear(&codes);
}

/* --- asking --- */

static bool is_attended(const struct typed_action *t)
{
	const struct context *c = t->context;
	return !c->json && !c->quiet && !given(t->arguments, "strict")
	       && !given(t->arguments, "dry-run") && person_typed_command(c->out);
}

static int ask(const struct typed_action *t, struct fault *f)
{
	struct buffer text = { .max = FORM_TEXT_MAX };
	write_refused(t, true, &text);
	wrap_format(t->context->out, "%s", text_end(&text));
	buffer_reset(&text);
	typed_action_describe(t, typed_action_find_main(t), &text);
	wrap_format(t->context->out, _("The command would record: %s\n"), text_end(&text));
	buffer_clear(&text);
	return person_confirm(t->context->out, _("Record it anyway? [y/N] "), f);
}

int record_typed(struct typed_action *t, struct fault *f)
{
	struct batch *b = t->batch;
	if (check_not_lot(t, f) < 0)
		return -1;
	while (typed_action_record(t, f) < 0) {
		const bool confirmable = refusal_is_confirmable(&f->about);
		if (!f->about.codes)
			return -1;
		if (!confirmable || b->result.acknowledged || !is_attended(t)) {
			explain(t, confirmable);
			return -1;
		}
		if (ask(t, f) < 0)
			return -1;
		b->options.confirmed |= warnings_set(&b->result.refused);
		json_array_clear(b->result.warnings);
		f->code = FAULT_NONE;
	}
	return 0;
}
