/* Records one event for each device of a lot, with exceptions. */
#include "cli/record/lot_record.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "cli/core/output/clock.h"
#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/text.h"
#include "cli/record/record_confirm.h"
#include "cli/record/typed_action.h"
#include "cli/terminal/screen.h"
#include "cli/terminal/wrap.h"
#include "proto/members/member.h"

struct lot_job {
	struct context *c;
	const struct arguments *a;
	struct typed_action typed;
	struct lot_selection lot;
	const char *except[GIVEN_MAX + 1];
	struct batch batch;
	json_t *events, *left_out;
};

static int add_event(void *batch, const struct fields *event, const uint8_t id[EVENT_ID_SIZE],
		     struct fault *f)
{
	struct batch *b = batch;
	struct defaults d = { .commune = b->commune, .now_ms = clock_now_ms() };
	memcpy(d.id, id, sizeof d.id);
	return batch_add(b, event, &d, 0, f);
}

static int apply(const struct lot_job *j, struct batch *b, struct fault *f)
{
	const struct action_sink sink = { b, add_event, b, .is_id_final = true };
	return action_apply(&j->typed.plan, &sink, f);
}

static int confirm(const struct lot_job *j, struct fault *f)
{
	struct batch *trial = malloc(sizeof *trial);
	int rc = batch_open(trial, j->c->home, f);
	trial->options = j->batch.options;
	trial->options.is_dry_run = true;
	trial->options.reports_names = trial->options.reports_warnings = false;
	if (rc == 0)
		rc = apply(j, trial, f);
	if (rc == 0)
		rc = record_confirm(&j->typed, &trial->result, f);
	batch_close(trial);
	free(trial);
	return rc;
}

/* Prints the events of the first device, which stand for those of the others. */
static void say_understood(const struct lot_job *j)
{
	const struct typed_action *t = &j->typed;
	enum planned_event which;
	unsigned device;
	fflush(j->c->out);
	for (unsigned i = 0; action_event_at(&t->plan, i, &device, &which) && device == 0; i++) {
		struct buffer text = { .max = FORM_TEXT_MAX };
		typed_action_describe(t, 0, action_planned_event(&t->plan, 0, which), &text);
		wrap_format(j->c->err, _("first device, %s: %s\n"),
			    safe(t->selection.device->typed), text_end(&text));
		buffer_clear(&text);
	}
	for (unsigned i = 0; i < t->plan.count; i++) {
		if (!typed_action_fne_gaps(t, i))
			continue;
		wrap_format(
			j->c->err, "%s\n",
			_("Some devices do not count in the FNE indicator, because a detail is not "
			  "stated. To list them: trac stock --step incomplete"));
		break;
	}
}

static void record_tell(void *ctx, const uint8_t id[EVENT_ID_SIZE], uint64_t index, bool is_new)
{
	struct lot_job *j = ctx;
	char reference[REFERENCE_MAX];
	member_reference(j->batch.member, j->batch.epoch, index, reference);
	json_array_append_new(j->events, json_pack(
		"{s:s, s:o, s:b}", "reference", reference, "id",
		json_hex((struct span){ id, EVENT_ID_SIZE }), "new", (int)is_new));
}

static void say_left_out(struct lot_job *j)
{
	const struct lives *lives = &j->typed.selection.all.view.lives;
	for (unsigned i = 0; i < lives->count; i++) {
		if (!j->lot.reason[i])
			continue;
		int at = life_ident(&lives->life[i]);
		const char *name = at >= 0 ? lives->life[i].ident[at].value : "?";
		if (j->c->json)
			json_array_append_new(j->left_out, json_pack("{s:s, s:s}", "device", name,
								     "why", j->lot.reason[i]));
		else
			fprintf(j->c->out, _("left out: %s: %s\n"), safe(name),
				_(j->lot.reason[i]));
	}
}

static int report(struct lot_job *j, bool dry, int rc, struct fault *f)
{
	struct context *c = j->c;
	const struct batch *b = &j->batch;
	uint64_t before = b->result.known_before + b->result.repeated;
	say_left_out(j);
	if (c->json) {
		struct fault later;
		json_t *report = json_pack("{s:s, s:i, s:I, s:I, s:O, s:O, s:O}", "lot",
					   j->lot.name, "devices", (int)j->typed.selection.count,
					   "recorded", (json_int_t)b->result.recorded, "repeated",
					   (json_int_t)before, "left_out", j->left_out, "events",
					   j->events, "warnings", b->result.warnings);
		return json_print(c->out, report, rc < 0 ? &later : f) < 0 ? -1 : rc;
	}
	if (dry)
		fprintf(c->out,
			dngettext("trac", "lot %s: %u event would be recorded\n",
				  "lot %s: %u events would be recorded\n", b->result.would_record),
			safe(j->lot.name), (unsigned)b->result.would_record);
	else
		fprintf(c->out,
			dngettext("trac",
				  "lot %s: %llu event recorded, %llu already "
				  "recorded\n",
				  "lot %s: %llu events recorded, %llu already recorded\n",
				  b->result.recorded),
			safe(j->lot.name), (unsigned long long)b->result.recorded,
			(unsigned long long)before);
	return rc;
}

static int read_typed(struct lot_job *j, const char *word, struct fault *f)
{
	struct statement *s = &j->typed.statement;
	if (statement_read_words(s, word, j->a->operand, j->a->count, f) < 0
	    || fields_check_typed(&s->event, NULL, f) < 0)
		return -1;
	if (s->devices.count || fields_device(&s->event))
		return fault_set(f, FAULT_USAGE, "give either a device or --lot, not both");
	if (fields_value(&s->event, "id"))
		return fault_set(f, FAULT_USAGE,
				 "the field id cannot be used with --lot, because "
				 "each device gets its own event. Omit the id. "
				 "Repeating the command on the same day will not "
				 "create duplicates");
	return 0;
}

static int work(struct lot_job *j, const char *word, struct fault *f)
{
	bool dry = given(j->a, "dry-run") != NULL;
	if (read_typed(j, word, f) < 0 || batch_open(&j->batch, j->c->home, f) < 0)
		return -1;
	j->batch.listener.acknowledged = record_tell;
	j->batch.listener.ctx = j;
	j->batch.options.no_names = given(j->a, "no-names") ? 2 : 0;
	j->batch.options.checks_numbers = true;
	j->batch.options.reports_names = j->batch.options.reports_warnings = !j->c->quiet
									     && !j->c->json;
	j->batch.options.is_strict = given(j->a, "strict");
	j->batch.options.is_dry_run = dry;
	j->batch.options.is_attended = record_is_attended(j->c, j->a);
	if (action_select_lot(&j->typed.selection, &j->typed.statement, &j->batch, &j->lot, f) < 0)
		return -1;
	const unsigned members = j->typed.selection.count + j->lot.left_out;
	if (!j->c->json && !j->c->quiet)
		fprintf(j->c->out,
			dngettext("trac",
				  "lot %s: %u device, of which %u will not get "
				  "the new event\n",
				  "lot %s: %u devices, of which %u will not get the new "
				  "event\n",
				  members),
			safe(j->lot.name), members, j->lot.left_out);
	int rc = typed_action_plan(&j->typed, f);
	if (rc == 0 && j->batch.options.is_attended)
		rc = confirm(j, f);
	if (rc == 0)
		rc = apply(j, &j->batch, f);
	if (rc == 0 && !j->c->json && !j->c->quiet)
		say_understood(j);
	if (rc < 0 && !j->batch.result.recorded)
		return -1;
	rc = report(j, dry, rc, f);
	const struct batch *b = &j->batch;
	char first[REFERENCE_MAX], range[2 * REFERENCE_MAX];
	snprintf(range, sizeof range, "%s-%" PRIu64,
		 member_reference(b->member, b->epoch, b->result.run->first, first),
		 b->result.next - 1);
	if (b->result.runs == 1 && !j->c->json && !j->c->quiet && screen_columns(j->c->out))
		fprintf(j->c->out, _("To undo this: trac undo %s\n"), range);
	return rc;
}

int lot_record(struct context *c, const char *kind, const struct arguments *a, struct fault *f)
{
	struct lot_job *j = calloc(1, sizeof *j);
	j->c = c;
	j->a = a;
	j->typed = (struct typed_action){ c, a, .batch = &j->batch };
	j->lot = (struct lot_selection){ given(a, "lot"), .except = j->except };
	for (unsigned i = 0; i < a->given_count; i++)
		j->except[i] = given_at(a, "except", i);
	j->events = json_array();
	j->left_out = json_array();
	j->batch.client.fd = -1;
	int rc = work(j, kind, f);
	json_decref(j->events);
	json_decref(j->left_out);
	free(j->lot.reason);
	typed_action_clear(&j->typed);
	activity_add_command(&j->batch, "trac record --lot");
	batch_close(&j->batch);
	free(j);
	return rc;
}
