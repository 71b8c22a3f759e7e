/* Plans a typed action with the user's help, and says what it means. */
#include "cli/record/typed_action.h"

#include <stdlib.h>
#include <string.h>

#include "cli/core/fields/body.h"
#include "cli/core/home/home.h"
#include "cli/core/output/text.h"
#include "cli/core/wording/event_sentence.h"
#include "cli/core/wording/fne_gap.h"
#include "cli/record/record_ask.h"
#include "cli/record/record_refuse.h"
#include "cli/terminal/person.h"
#include "cli/terminal/wrap.h"
#include "proto/base/shell.h"
#include "proto/input/input.h"
#include "proto/wire/unpack.h"

/* --- planning --- */

int typed_action_select(struct typed_action *t, struct fault *f)
{
	selection_clear(&t->selection);
	t->action.selection = &t->selection;
	if (!t->lot)
		return action_select_stated(&t->selection, &t->action, t->batch, f);
	free((void *)t->lot->reason);
	*t->lot = (struct lot_selection){ t->lot->name, .except = t->lot->except };
	return action_select_lot(&t->selection, &t->action, t->batch, t->lot, f);
}

static bool may_ask(const struct typed_action *t)
{
	const struct context *c = t->context;
	return !t->is_final && !c->json && !c->quiet && t->selection.count == 1 && !t->selection.lot
	       && t->selection.device->is_open && person_is_there(c->out);
}

/* Returns 1 if an answer was added to the statement, or else -1. `f` has the first problem. */
static int ask_or_refuse(struct typed_action *t, unsigned device, struct fault *f)
{
	const struct form *form = &t->selection.device[device];
	struct problems *problems = malloc(sizeof *problems);
	problems_find(&t->action, form, t->batch, problems);
	int rc = problems->count ? 0 : -1;
	for (unsigned i = 0; rc == 0 && i < problems->count; i++) {
		*f = problems->at[i].why;
		rc = home_blame_settings(t->context->home, f) ? -1 : 0;
	}
	if (rc == 0 && problems->missing == problems->count && may_ask(t)) {
		const char *disk = action_find_disk_prompt(&t->action, form);
		rc = record_ask(t->context, form, disk ? disk : problems->at->field, false,
				&t->action, f);
	}
	if (rc == 0)
		rc = record_refuse(t->context, t->arguments, &t->action, form, problems, f);
	if (rc < 0 && (t->selection.lot || t->selection.count > 1))
		fault_prefix(f, "%s: nothing was recorded", form->typed);
	free(problems);
	return rc;
}

unsigned typed_action_fne_gaps(const struct typed_action *t, unsigned device)
{
	const struct form *form = &t->selection.device[device];
	Trac__Event *e = action_try_event(t->batch, &form->event, &(struct fault){ 0 });
	unsigned gaps = 0;
	if (e && e->body_case == TRAC__EVENT__BODY_MADE_AVAILABLE)
		gaps = hand_over_fne_gaps(e->made_available, form->known.status.type);
	unpack_free(e);
	return gaps;
}

/* Asks the questions without which the event is valid, but counts for less. `asked` has the gaps
 * that need no further question. Returns 1 if an answer was added, 0, or -1. */
static int ask_details(struct typed_action *t, unsigned *asked, struct fault *f)
{
	const struct form *form = t->selection.device;
	const unsigned gaps = typed_action_fne_gaps(t, 0);
	const char *disk = action_find_disk_prompt(&t->action, form);
	int rc = 0;
	if (disk)
		return record_ask(t->context, form, disk, false, &t->action, f);
	if (gaps & ~*asked & FNE_GAP_PUBLIC) {
		*asked |= FNE_GAP_PUBLIC;
		rc = record_ask(t->context, form, "public", true, &t->action, f);
	}
	if (rc == 0 && gaps & ~*asked & FNE_GAP_TYPE) {
		*asked |= FNE_GAP_TYPE;
		rc = record_ask(t->context, form, "device_type", true, &t->action, f);
	}
	return rc;
}

static int check_complete(const struct typed_action *t, unsigned device, struct fault *f)
{
	return action_check_event(t->batch, &t->selection.device[device].event, f);
}

int typed_action_plan(struct typed_action *t, struct fault *f)
{
	unsigned asked = 0;
	int rc;
	do {
		rc = action_complete(t->batch, &t->action, f);
		for (unsigned i = 0; rc == 0 && i < t->selection.count; i++) {
			if (action_validate(t->batch, &t->selection, i, f) < 0
			    || (may_ask(t) && check_complete(t, i, f) < 0))
				rc = ask_or_refuse(t, i, f);
		}
		if (rc == 0 && may_ask(t))
			rc = ask_details(t, &asked, f);
	} while (rc > 0);
	t->is_final = true;
	return rc;
}

/* --- recording --- */

/* Replaces the error of an event that could not be built with the list of all its problems. */
static int explain_invalid(struct typed_action *t, struct fault *f)
{
	struct fault why;
	if (f->about.codes || t->batch->client.fd < 0)
		return -1;
	for (unsigned i = 0; i < t->selection.count; i++) {
		if (check_complete(t, i, &why) < 0)
			return ask_or_refuse(t, i, f);
	}
	return -1;
}

/* A lot that needs several requests is tried first. */
static int try_lot(struct typed_action *t, struct fault *f)
{
	struct batch *b = t->batch;
	if (b->options.is_dry_run || t->selection.plan.count <= BATCH_ROWS)
		return 0;
	struct batch *trial = malloc(sizeof *trial);
	int rc = batch_open(trial, b->client.home, f);
	trial->options = b->options;
	trial->options.is_dry_run = true;
	trial->options.reports_names = trial->options.reports_warnings = false;
	if (rc == 0)
		rc = batch_add_action(trial, &t->action, f) < 0 ? -1 : batch_send(trial, f);
	if (rc < 0)
		json_array_extend(b->result.warnings, trial->result.warnings);
	b->result.refused = trial->result.refused;
	batch_close(trial);
	free(trial);
	return rc;
}

static int send_plan(struct typed_action *t, struct fault *f)
{
	for (unsigned i = 0; i < t->selection.count; i++)
		batch_expect_fields(t->batch, &t->selection.device[i].event);
	if (try_lot(t, f) < 0)
		return -1;
	if (batch_add_action(t->batch, &t->action, f) == 0)
		return batch_send(t->batch, f);
	batch_truncate(t->batch, 0);
	return t->context->details ? -1 : explain_invalid(t, f);
}

/* The plan is completed from the history, so it is made again if another writer changes that. */
int typed_action_record(struct typed_action *t, struct fault *f)
{
	t->batch->options.is_planned = true;
	while (send_plan(t, f) < 0) {
		if (!(f->about.causes & CAUSE_OVERTAKEN) || typed_action_select(t, f) < 0
		    || typed_action_plan(t, f) < 0)
			return -1;
	}
	return 0;
}

const struct planned_event *typed_action_find_main(const struct typed_action *t)
{
	const struct plan *p = &t->selection.plan;
	for (const struct planned_event *one = p->event; one < p->event + p->count; one++) {
		if (one->is_main)
			return one;
	}
	return nullptr;
}

void typed_action_clear(struct typed_action *t)
{
	selection_clear(&t->selection);
	action_clear(&t->action);
}

/* --- sentences --- */

/* Appends "laptop HP EliteBook, ". */
static void write_arriving(const Trac__Received *b, const char *maker, bool french,
			   struct buffer *out)
{
	const char *word[] = { word_label(&trac__device_type__descriptor, b->device_type, french),
			       maker, b->model };
	const size_t start = out->used;
	for (size_t i = 0; i < sizeof word / sizeof *word; i++) {
		if (word[i] && *word[i])
			write_format(out, "%s%s", out->used > start ? " " : "", safe(word[i]));
	}
	if (out->used > start)
		write_format(out, ", ");
}

static void write_passed(const Trac__Tested *b, struct buffer *out)
{
	for (size_t i = 0; i < b->n_results; i++) {
		if (b->results[i]->result != TRAC__OUTCOME__SUCCESS)
			return;
	}
	if (b->n_results > 1 && b->n_results == b->functions_expected)
		write_format(out, _(", all %zu functions work"), b->n_results);
	else
		write_format(out, "%s", _(", no failure"));
}

/* The sentence of a history omits some details that the user has just stated or implied. */
static void write_event(const Trac__Event *e, const char *maker, const char *other, bool french,
			struct buffer *out)
{
	const bool is_arrival = e->body_case == TRAC__EVENT__BODY_RECEIVED;
	if (is_arrival)
		write_arriving(e->received, maker, french, out);
	if (is_arrival && e->received->origin == TRAC__ORIGIN__NETWORK && !e->received->discrepancy)
		write_format(out, "%s", _("received from another workshop"));
	else if (e->body_case == TRAC__EVENT__BODY_IDENTIFIED && e->identified->edit)
		body_words(e, french, out);
	else
		event_sentence(e, other, french, out);
	if (e->body_case == TRAC__EVENT__BODY_TESTED)
		write_passed(e->tested, out);
}

static void write_day(const char *label, const char *typed, struct buffer *out)
{
	char text[TIME_TEXT];
	struct civil day;
	if (typed && civil_read("date", typed, &day, &(struct fault){ 0 }) >= 0)
		write_format(out, "%s %s", label,
			     date_text(civil_to_ms(&day), day.zone_minutes, lang_is_french(),
				       text));
}

void typed_action_describe(const struct typed_action *t, const struct planned_event *one,
			   struct buffer *out)
{
	const struct form *form = &t->selection.device[one->device];
	const struct fields *event = &one->fields;
	const struct fields *private = &t->action.private;
	const bool french = t->context->french;
	const char *other = fields_value(event, "recipient");
	const char *shelf = fields_value(private, ANSWER_SHELF);
	const char *note = fields_value(private, STATED_NOTE);
	Trac__Event *e = action_try_event(t->batch, event, &(struct fault){ 0 });
	if (!other)
		other = fields_value(event, "target");
	if (e)
		write_event(e, fields_value(event, "maker"),
			    other ? other : form->known.status.sender, french, out);
	else
		write_format(out, "%s", french ? form->kind->label_fr : form->kind->label);
	unpack_free(e);
	if (!one->is_main)
		return;
	write_day(_(", on"), fields_value(event, "date"), out);
	write_day(_(", due on"), fields_value(private, ANSWER_DUE), out);
	if (shelf && *shelf)
		write_format(out, _(", shelf %s"), safe(shelf));
	if (note && *note)
		write_format(out, "%s", _(", with a private note"));
}

void typed_action_advise(const struct typed_action *t, unsigned device, const char *reference)
{
	const struct form *form = &t->selection.device[device];
	const char *grid = fields_value(&form->event, "grid");
	struct buffer text = { .max = FORM_TEXT_MAX };
	if (!form->is_open) /* The type of the device was not looked up. */
		return;
	fne_gap_advise(&form->event, form->known.status.type, form->typed, reference, &text);
	if (grid && !strcmp(grid, GRID_GENERAL) && !form->known.status.type)
		write_format(&text,
			     _("A full test needs the type of the device. To record one:\n"
			       "  %s\n"),
			     shell_command(_("trac record tested %s passed type=TYPE"), form->typed)
				     .text);
	if (reference && form->kind->tag == TRAC__EVENT__BODY_REPAIRED && form->known.status.broken
	    && !fields_value(&form->event, "operation"))
		write_format(&text,
			     _("A recorded defect remains until you state what was repaired:\n"
			       "  %s\n"),
			     shell_command("trac edit %s operation=OPERATION", reference).text);
	fflush(t->context->out);
	wrap_format(t->context->err, "%s", text_end(&text));
	buffer_clear(&text);
}
