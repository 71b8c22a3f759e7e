/* Records one event for each device of a lot, with exceptions. */
#include "cli/record/lot_record.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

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
	json_t *left_out;
};

/* Prints the events of the first device, which stand for those of the others. */
static void say_understood(const struct lot_job *j)
{
	const struct typed_action *t = &j->typed;
	const struct plan *p = &t->selection.plan;
	fflush(j->c->out);
	for (unsigned i = 0; i < p->count && p->event[i].device == 0; i++) {
		struct buffer text = { .max = FORM_TEXT_MAX };
		typed_action_describe(t, &p->event[i], &text);
		wrap_format(j->c->err, _("first device, %s: %s\n"),
			    safe(t->selection.device->typed), text_end(&text));
		buffer_clear(&text);
	}
	for (unsigned i = 0; i < t->selection.count; i++) {
		if (!typed_action_fne_gaps(t, i))
			continue;
		wrap_format(
			j->c->err, "%s\n",
			_("Some devices do not count in the FNE indicator, because a detail is not "
			  "stated. To list them: trac stock --step incomplete"));
		break;
	}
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
		json_t *report = batch_result_json(b, SIZE_MAX);
		json_object_update_new(report, json_pack("{s:s, s:i, s:O}", "lot", j->lot.name,
							 "devices", (int)j->typed.selection.count,
							 "left_out", j->left_out));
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
	struct action *s = &j->typed.action;
	if (action_read_words(s, word, j->a->operand, j->a->count, f) < 0
	    || fields_check_typed(&s->fields, NULL, f) < 0)
		return -1;
	if (s->devices.count || fields_device(&s->fields))
		return fault_set(f, FAULT_USAGE, "give either a device or --lot, not both");
	if (fields_value(&s->fields, "id"))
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
	if (read_typed(j, word, f) < 0 || record_open(&j->batch, j->c, j->a, f) < 0
	    || typed_action_select(&j->typed, f) < 0)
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
	int rc = typed_action_plan(&j->typed, f) < 0 ? -1 : record_typed(&j->typed, f);
	if (rc == 0 && !j->c->json && !j->c->quiet)
		say_understood(j);
	if (rc < 0 && !j->batch.result.recorded && !(j->c->json && f->about.codes))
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
	j->typed = (struct typed_action){ c, a, .batch = &j->batch, .lot = &j->lot };
	j->lot = (struct lot_selection){ given(a, "lot"), .except = j->except };
	for (unsigned i = 0; i < a->given_count; i++)
		j->except[i] = given_at(a, "except", i);
	j->left_out = json_array();
	j->batch.client.fd = -1;
	int rc = work(j, kind, f);
	json_decref(j->left_out);
	free(j->lot.reason);
	typed_action_clear(&j->typed);
	activity_add_command(&j->batch, "trac record --lot");
	batch_close(&j->batch);
	free(j);
	return rc;
}
