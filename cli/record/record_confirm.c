/* Shows the misfits of a typed action, and asks for a confirmation. */
#include "cli/record/record_confirm.h"

#include <string.h>

#include "cli/core/output/text.h"
#include "cli/terminal/person.h"
#include "cli/terminal/wrap.h"
#include "proto/base/shell.h"

/* The question about a large lot must fit one screen. */
#define SHOWN_MAX 8

bool record_is_attended(const struct context *c, const struct arguments *a)
{
	return !c->json && !c->quiet && !given(a, "strict") && !given(a, "dry-run")
	       && person_typed_command(c->out);
}

/* Returns the first warning about a misfit from *at on, and advances *at, or returns NULL. */
static const json_t *find_misfit(const json_t *warnings, size_t *at)
{
	const json_t *one;
	do
		one = json_array_get(warnings, (*at)++);
	while (one && !json_object_get(one, "advice"));
	return one;
}

static const char *text_of(const json_t *warning, const char *key)
{
	return json_string_value(json_object_get(warning, key));
}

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

static void advise_lot(const struct typed_action *t, const char *lot, FILE *out)
{
	const struct arguments *a = t->arguments;
	fprintf(out, _("%s is a lot. For all its devices, run:\n"), safe(lot));
	fprintf(out, "  %s", shell_command("trac record %s --lot %s", t->statement.word, lot).text);
	for (int i = 0; i < a->count; i++) {
		if (strcmp(a->operand[i], lot) != 0)
			fprintf(out, " %s", shell_command("%s", a->operand[i]).text);
	}
	fputc('\n', out);
}

void record_advise_unknown(const struct typed_action *t, const json_t *warnings, FILE *out)
{
	const json_t *misfit = find_misfit(warnings, &(size_t){ 0 });
	if (!misfit || t->statement.devices.count != 1 || !t->selection.device->known.is_new)
		return;
	const char *word = t->statement.devices.at->value;
	if (is_lot(&t->batch->client, word))
		advise_lot(t, word, out);
	else if (!json_object_get(misfit, "nearest"))
		fprintf(out, _("To record that this device has arrived, run:\n  %s\n"),
			shell_command("trac record received %s", word).text);
}

static void print_misfit(const json_t *misfit, FILE *out)
{
	const json_t *nearest = json_array_get(json_object_get(misfit, "nearest"), 0);
	wrap_format(out, "%s%s%s\n", safe(text_of(misfit, "device")), _(": "),
		    _(text_of(misfit, "detail")));
	if (nearest)
		fprintf(out, _("Did you mean %s?\n"), safe(json_string_value(nearest)));
	if (!strcmp(text_of(misfit, "code"), warning_code(WARNING_STILL_AWAY)))
		fprintf(out, _("To record that it has come back, run:\n  %s\n"),
			text_of(misfit, "advice"));
}

int record_confirm(const struct typed_action *t, const struct batch_result *trial, struct fault *f)
{
	FILE *out = t->context->out;
	const json_t *misfit;
	unsigned count = 0;
	for (size_t at = 0; trial->would_record && (misfit = find_misfit(trial->warnings, &at));) {
		if (count++ < SHOWN_MAX)
			print_misfit(misfit, out);
	}
	if (!count)
		return 0;
	if (count > SHOWN_MAX)
		fprintf(out, _("The command does not fit %u devices in all.\n"), count);
	record_advise_unknown(t, trial->warnings, out);
	struct buffer sentence = { .max = FORM_TEXT_MAX };
	typed_action_describe(t, 0, &t->selection.device->event, &sentence);
	wrap_format(out, _("The command would record: %s\n"), text_end(&sentence));
	buffer_clear(&sentence);
	return person_confirm(out, _("Record it anyway? [y/N] "), f);
}
