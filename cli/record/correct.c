/* trac undo and trac edit. */
#include "cli/record/correct.h"

#include <string.h>

#include "cli/core/actions/actions.h"
#include "cli/core/activity/activity.h"
#include "cli/core/corrections/corrections.h"
#include "cli/core/home/home.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/json.h"
#include "cli/core/output/text.h"
#include "cli/core/wording/sentences.h"
#include "cli/record/record_complete.h"
#include "cli/terminal/person.h"
#include "cli/terminal/wrap.h"
#include "proto/base/shell.h"
#include "proto/event/check.h"
#include "proto/ident/fold.h"
#include "proto/input/input.h"

/* The most lines of one list that are printed. */
#define LINES_MAX 10

struct command {
	struct context *c;
	char member[MEMBER_NAME_MAX + 1];
	struct fields changes;
	struct correction_request request;
	struct correction_result result;
	unsigned later; /* the events that follow the action to undo */
};

static void command_begin(struct command *k, struct context *c, const struct arguments *a)
{
	*k = (struct command){ .c = c };
	home_member(c->home, k->member);
	k->request = (struct correction_request){
		.by = { c->home, k->member, c->french, .thing = "" },
		.worker = "",
		.target = a->count ? a->operand[0] : NULL,
		.changes = &k->changes,
		.merges = given(a, "merge"),
		.is_dry_run = given(a, "dry-run"),
		.consent.is_strict = given(a, "strict"),
		.no_names = given(a, "no-names"),
	};
}

static int command_end(struct command *k, int rc)
{
	fields_clear(&k->changes);
	correction_clear(&k->result);
	return rc;
}

static const char *text_at(json_t *list, size_t i, const char *key)
{
	const char *text = json_string_value(json_object_get(json_array_get(list, i), key));
	return text ? text : "";
}

/* A list is cut after LINES_MAX effects, but never hides a document. */
static void print_list(const struct command *k, bool is_preview)
{
	struct buffer text = { .max = BRIEF_TEXT_MAX };
	unsigned count = 0;
	for (size_t i = 0; i < json_array_size(k->result.effects); i++) {
		const json_t *effect = json_array_get(k->result.effects, i);
		if ((is_preview && !effect_needs_consent(effect))
		    || (!json_object_get(effect, "document") && count++ >= LINES_MAX))
			continue;
		buffer_reset(&text);
		effect_write(effect, &text);
		wrap_format(k->c->out, "%s%s\n", is_preview ? "  " : "", text_end(&text));
	}
	if (count > LINES_MAX)
		fprintf(k->c->out, "%s\n",
			is_preview
				? "  ..."
				: _("Other devices have changed too: see trac stock and trac alarms."));
	buffer_clear(&text);
}

/* Prints the effects of a dry run that the user must see in advance. */
static void print_preview(const struct command *k)
{
	if (!correction_needs_consent(k->result.effects))
		return;
	fprintf(k->c->out, "%s\n", _("This correction would have these effects:"));
	print_list(k, true);
}

static void print_effects(const struct command *k)
{
	json_t *warnings = k->result.warnings;
	print_list(k, false);
	for (size_t i = 0; i < json_array_size(warnings); i++)
		wrap_format(k->c->err, _("warning: %s: %s\n"), safe(text_at(warnings, i, "device")),
			    _(text_at(warnings, i, "detail")));
	if (k->result.recorded)
		fprintf(k->c->out, _("To undo this: %s\n"),
			shell_command("trac undo %s",
				      text_at(k->result.events,
					      json_array_size(k->result.events) - 1, "reference"))
				.text);
}

/* --- trac undo --- */

static void print_later(void *command, const struct view *v, const char *device,
			const struct life_line *line)
{
	struct command *k = command;
	const struct brief b = { .view = v, .french = k->c->french };
	struct buffer text = { .max = BRIEF_TEXT_MAX };
	char day[TIME_TEXT];
	if (k->later++ == 0)
		fprintf(k->c->out, "%s\n", _("These later events stay valid:"));
	if (k->later == LINES_MAX + 1)
		fputs("  ...\n", k->c->out);
	if (k->later > LINES_MAX)
		return;
	brief_event(&b, line->input, &text);
	wrap_format(k->c->out, "  %s  %s  %s\n", brief_day(&b, line->input, day), safe(device),
		    text_end(&text));
	buffer_clear(&text);
}

static void print_origin(const struct command *k)
{
	const struct correction_result *r = &k->result;
	const int zone = clock_zone(r->recorded_ms);
	char when[TIME_TEXT];
	if (!r->recorded_ms)
		return;
	(r->has_only_day ? date_text : time_text)(r->recorded_ms, zone, k->c->french, when);
	if (*r->worker)
		wrap_format(k->c->out, _("Recorded on %s by %s.\n"), when, safe(r->worker));
	else
		wrap_format(k->c->out, _("Recorded on %s by a command or a program.\n"), when);
}

static int confirm_undo(struct command *k, struct fault *f)
{
	struct correction_request dry = k->request;
	dry.is_dry_run = true;
	if (correction_undo(&dry, &k->result, f) < 0)
		return -1;
	print_preview(k);
	return person_confirm(k->c->out, _("Undo this action? yes or no: "), f);
}

static int undo(struct command *k, bool is_confirmed, struct fault *f)
{
	const struct context *c = k->c;
	struct correction_result *r = &k->result;
	const bool can_ask = !c->json && !c->quiet && person_is_there(c->out);
	if (!k->request.target && !can_ask)
		return fault_set(
			f, FAULT_USAGE,
			"without a terminal, specify what to undo: trac undo DEVICE, or trac undo REFERENCE");
	if (correction_find_undo(&k->request, r, f) < 0)
		return -1;
	if (c->json || c->quiet) {
		const int rc = correction_undo(&k->request, r, f);
		return rc == 0 && c->json ? json_print(c->out, correction_json(r), f) : rc;
	}
	wrap_format(c->out, "%s\n", r->subject);
	if (can_ask)
		print_origin(k);
	if (activity_each_later(c->home, r->action, print_later, k, f) < 0)
		return -1;
	if (can_ask && !is_confirmed
	    && (!k->request.target || k->later || person_typed_command(c->out))
	    && confirm_undo(k, f) < 0)
		return -1;
	if (correction_undo(&k->request, r, f) < 0)
		return -1;
	fprintf(c->out, "%s\n", r->restores ? _("Restored.") : _("Undone."));
	print_effects(k);
	return 0;
}

static int run_undo(struct context *c, const struct arguments *a, struct fault *f)
{
	struct command k;
	command_begin(&k, c, a);
	return command_end(&k, undo(&k, given(a, "yes"), f));
}

static const struct option_row undo_options[] = {
	{ "yes", 'y', NULL, false, N_("do not ask for confirmation") },
	{ 0 },
};

const struct verb verb_undo = {
	.name = "undo",
	.operands = "[DEVICE | REFERENCE]",
	.summary = N_("undo an action that was recorded by mistake"),
	.manual = N_(
		"Undoes the last action or command of this workshop, or the last one on a DEVICE.\n"
		"A REFERENCE names one event (lac/12), a range (lac/12-40), or the id that you gave\n"
		"the event. At a terminal, it first says who recorded that and when, and asks.\n"
		"The events stay in the log, but no longer count. An undo can itself be undone.\n\n"
		"Example:\n"
		"  trac undo 5CD1234XYZ"),
	.json = CORRECTION_JSON,
	.option = undo_options,
	.most = 1,
	.run = run_undo,
};

/* --- trac edit --- */

/* The module translates the names, because they depend on the kind of the event. */
static int read_changes(struct command *k, char *const *word, int count, struct fault *f)
{
	char name[FIELD_NAME_SIZE];
	for (int i = 0; i < count; i++) {
		const size_t size = strcspn(word[i], "=");
		const char *field = word[i][size] ? NULL : statement_find_device_field(word[i]);
		if (field)
			return fault_set(f, FAULT_USAGE,
					 "\"%s\" is not FIELD=VALUE. Did you mean %s?",
					 quote_text(word[i]).text,
					 shell_command("%s=%s", field, word[i]).text);
		if (!size || !word[i][size] || size >= sizeof name)
			return fault_set(f, FAULT_USAGE, "\"%s\" is not FIELD=VALUE",
					 quote_text(word[i]).text);
		snprintf(name, sizeof name, "%.*s", (int)size, word[i]);
		if (fields_add_argument(&k->changes, name, word[i] + size + 1, f) < 0)
			return -1;
	}
	return 0;
}

static void print_changes(const struct command *k)
{
	json_t *changes = k->result.changes;
	wrap_format(k->c->out, "%s\n", k->result.subject);
	for (size_t i = 0; i < json_array_size(changes); i++) {
		const char *from = text_at(changes, i, "from"), *to = text_at(changes, i, "to");
		wrap_format(k->c->out, "  %s%s%s -> %s\n", text_at(changes, i, "label"), _(": "),
			    *from ? safe(from) : "-", *to ? safe(to) : "-");
	}
}

static void print_outcome(const struct command *k)
{
	print_effects(k);
	if (!k->result.recorded)
		fprintf(k->c->out, "%s\n",
			json_array_size(k->result.changes)
				? _("Nothing was recorded in this dry run.")
				: _("Nothing was recorded, because no value differs."));
}

/* Returns 1 if the user was shown the changes and has accepted their effects, 0 if they need no
 * question, or -1. */
static int confirm_edit(struct command *k, struct fault *f)
{
	struct correction_request dry = k->request;
	const struct context *c = k->c;
	if (dry.is_dry_run || c->json || c->quiet || !person_typed_command(c->out))
		return 0;
	dry.is_dry_run = dry.consent.is_asked = true;
	correction_clear(&k->result);
	int rc = correction_edit(&dry, &k->result, f);
	k->request.consent.confirmed = k->result.contradictions;
	if (rc == 0 && correction_needs_consent(k->result.effects)) {
		print_changes(k);
		print_preview(k);
		rc = person_confirm(c->out, _("Record the correction? yes or no: "), f) < 0 ? -1
											    : 1;
	}
	return rc;
}

/* `more` has further members for the JSON, or is NULL. It is freed. */
static int edit(struct command *k, json_t *more, struct fault *f)
{
	const int is_confirmed = confirm_edit(k, f);
	correction_clear(&k->result);
	int rc = is_confirmed < 0 ? -1 : correction_edit(&k->request, &k->result, f);
	if (rc == 0 && k->c->json) {
		json_t *document = correction_json(&k->result);
		json_object_update(document, more);
		if (k->request.is_dry_run) /* An edit counts as one event here. */
			json_object_set_new(document, "would_record",
					    json_integer(json_array_size(k->result.changes) > 0));
		rc = json_print(k->c->out, document, f);
	} else if (rc == 0 && !k->c->quiet) {
		if (!is_confirmed)
			print_changes(k);
		print_outcome(k);
	}
	json_decref(more);
	return rc;
}

static int run_edit(struct context *c, const struct arguments *a, struct fault *f)
{
	struct command k;
	command_begin(&k, c, a);
	return command_end(&k, read_changes(&k, a->operand + 1, a->count - 1, f) < 0
				       ? -1
				       : edit(&k, NULL, f));
}

static const struct option_row edit_options[] = {
	{ "merge", 0, NULL, false,
	  N_("confirm that the device which has the new serial number is the same one") },
	{ 0 },
};

const struct verb verb_edit = {
	.name = "edit",
	.complete = edit_complete,
	.operands = "DEVICE|REFERENCE FIELD=VALUE...",
	.summary = N_("correct a device, or a field of one event"),
	.manual = N_(
		"The fields of a DEVICE are serial, imei, maker, model, type, cpu, memory, year,\n"
		"donor, donor_type, lot, sensitivity, agreement, due, disks (how many it came with:\n"
		"0, 1, 2 or unknown), and those of its last hand-over.\n"
		"A new number takes the events with it, except those of lists and tools. If the old\n"
		"one was right until the mainboard was replaced, add mainboard=yes.\n\n"
		"A REFERENCE, which trac show --detail prints, names one event. Its fields are those\n"
		"of trac record, and an empty value removes one. A serial number moves the event to\n"
		"that device. The old values stay in the log.\n\n"
		"Examples:\n"
		"  trac edit 5CD1234XYZ maker=Dell\n"
		"  trac edit lac/12 price=80"),
	.json = CORRECTION_JSON,
	.option = edit_options,
	.least = 2,
	.most = OPERANDS_ANY,
	.run = run_edit,
};

/* --- trac record --- */

/* Moves a field from the changes to `out`, and makes it the target. */
static void take_target(struct command *k, const char *name, char out[TEXT_MAX + 2])
{
	const char *value = fields_value(&k->changes, name);
	snprintf(out, TEXT_MAX + 2, "%s", value ? value : "");
	fields_drop(&k->changes, name);
	k->request.target = out;
}

/* Returns true if the fields of "corrected" include one that only its target can have. */
static bool corrects_fields(const struct fields *all)
{
	struct draft *draft = draft_create(kind_by_tag(TRAC__EVENT__BODY_CORRECTED));
	char name[FIELD_NAME_SIZE];
	struct fault why;
	bool has_other = false;
	for (unsigned i = 0; i < all->count; i++) {
		const struct kind *corrected = kind_by_tag(TRAC__EVENT__BODY_CORRECTED);
		has_other |= field_typed(corrected, all->at[i].name, name, &why) == 0
			     && strcmp(name, "date") != 0 && strcmp(name, "id") != 0
			     && strcmp(name, FIELD_CONFIRM) != 0
			     && draft_set(draft, name, all->at[i].value, &why) < 0
			     && (fault_is(&why, draft_unknown_field)
				 || fault_is(&why, draft_mistyped_field));
	}
	draft_destroy(draft);
	return has_other && fields_value(all, "target") && !fields_value(all, "replacement");
}

int record_as_edit(struct context *c, const char *kind, const struct arguments *a, struct fault *f)
{
	const struct action_type *action = kind_by_name(kind) ? NULL : action_typed(kind);
	const bool is_correction = kind_by_name(kind) == kind_by_tag(TRAC__EVENT__BODY_CORRECTED);
	const bool has_device = a->count && !strchr(a->operand[0], '=');
	char target[TEXT_MAX + 2];
	struct command k;
	if (!strcmp(kind, "undo") || (is_correction && has_device && a->count == 1))
		return fault_set(
			f, FAULT_USAGE,
			"to withdraw an event, use trac undo. To correct one of its fields, use trac edit");
	if (!is_correction
	    && !(action && (action->id == ACTION_EDITED || fold_is_same(kind, "edit"))))
		return 0;
	command_begin(&k, c, a);
	int rc = read_changes(&k, a->operand + has_device, a->count - has_device, f);
	for (unsigned i = 0; rc == 0 && given_at(a, "confirm", i); i++)
		rc = warnings_read_codes(given_at(a, "confirm", i), &k.request.consent.confirmed,
					 f);
	if (rc == 0 && is_correction) {
		rc = !has_device && corrects_fields(&k.changes);
		take_target(&k, "target", target);
		fields_drop(&k.changes, "reason");
		k.request.only_events = true;
	} else if (rc == 0) {
		if (!has_device)
			take_target(&k, "serial", target);
		rc = *k.request.target != '\0';
	}
	if (rc > 0) {
		json_t *more = json_pack("{s:i, s:[]}", "repeated", 0, "beneficiaries");
		rc = edit(&k, more, f) < 0 ? -1 : 1;
	}
	return command_end(&k, rc);
}
