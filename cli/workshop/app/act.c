/* /act records what a person has seen and pressed. A scan only shows. */
#include <stdlib.h>
#include <string.h>

#include "cli/core/actions/actions.h"
#include "cli/core/corrections/corrections.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/text.h"
#include "cli/workshop/app/devices.h"
#include "cli/workshop/app/disputes.h"
#include "cli/workshop/app/form.h"
#include "cli/workshop/app/form_edit.h"
#include "cli/workshop/web/listing.h"

/* Completes the donor of an arrival, and submits the form. */
static int submit(struct action *said, struct fields *answers, bool is_dry_run, struct fault *f)
{
	struct donor donor;
	if (said->type->is_gift && action_complete_donor(said->selection, answers, &donor, f) < 0)
		return -1;
	said->fields = *answers;
	/* The form shows the warnings beside its preview. */
	said->confirmed = is_dry_run ? UINT64_MAX : 0;
	return selection_submit(said, is_dry_run, f);
}

static int do_act(struct visit *v, struct selection *a, const uint32_t *mark,
		  struct fields *answers, struct fault *f)
{
	const bool is_tray = *visit_arg(v, "tray");
	struct action said = { FROM_FORM, action_named(visit_arg(v, "act")), *answers,
			       .selection = a, .worker = visit_who(v) };
	bool is_other = false;
	if (!said.type || hex_read(said.id, EVENT_ID_SIZE, visit_arg(v, "id")) < 0 || !a->count)
		return fault_set(f, FAULT_INPUT, "this form is incomplete: reload the page");
	/* recorded since they were shown, and not by this act itself */
	for (unsigned i = 0; i < a->count; i++)
		is_other |= a->device[i].known.mark != mark[i]
			    && !action_find_recorded(a, i, said.id);
	if (is_other) {
		write_format(&a->notes, "%s\n", _("Somebody else has just recorded something about "
						 "this device, so your action was not recorded. "
						 "Check the current state below, then try again."));
	} else {
		if (is_tray && tray_sending(v, f) < 0)
			return -1;
		const int rc = said.type->id == ACTION_EDITED
				       ? edit_submit(v, a, &said, f)
				       : submit(&said, answers, false, f);
		if (rc == 0) {
			/* A form that is sent again confirms what it recorded the first time. */
			v->sent_ms = 1;
			tray_recorded(v, a, is_tray);
			if (*visit_arg(v, "requests"))
				return visit_go(v, "/requests?show=%s",
						coded(visit_arg(v, "requests")));
			return is_tray ? 0
				       : visit_go(v, "/device/%s",
						  coded(edit_number_after(a, &said)));
		}
		if (rc < 0 && f->code != FAULT_INPUT)
			return -1;
		/* The notes already ask for a missing confirmation. */
		if (rc < 0 && warnings_first(&a->unconfirmed) == WARNING_COUNT)
			write_format(&a->notes, "%s\n", visit_fault(v, f));
	}
	if (is_tray)
		return tray_show(v, a, f);
	if (!a->device->is_open)
		return fault_set(f, FAULT_INPUT, "%s", text_end(&a->notes));
	device_write(v, a, said.type, answers);
	return 0;
}

void form_answer_preview(struct visit *v, const char *sentence, const char *problem)
{
	form_answer_preview_with(v, sentence, problem, json_object());
}

void form_answer_preview_with(struct visit *v, const char *sentence, const char *problem,
			      json_t *more)
{
	const size_t size = sentence ? strcspn(sentence, "\t") : 0;
	json_t *reply = sentence ? json_pack("{s:s%, s:s}", "head", sentence, size, "rest",
					     sentence + size + 1)
				 : json_pack("{s:s}", "problem", problem);
	json_object_update_new(reply, more);
	char *json = reply ? json_dumps(reply, 0) : NULL;
	snprintf(v->type, sizeof v->type, "application/json");
	html(v, "%s", json ? json : "null");
	free(json);
	json_decref(reply);
}

/* Answers with the sentence of what would be recorded, or with the reason for a refusal. */
static int do_preview(struct visit *v, struct selection *a, struct fields *answers, struct fault *f)
{
	struct action said = { FROM_FORM, action_named(visit_arg(v, "act")), .selection = a };
	struct buffer *text = text_new();
	if (!said.type || !a->count)
		return fault_set(f, FAULT_INPUT, "this form is incomplete: reload the page");
	if (said.type->id == ACTION_EDITED)
		return edit_answer_preview(v, a, answers, f);
	buffer_reset(&a->notes);
	const int rc = submit(&said, answers, true, f);
	if (rc == 0)
		action_describe_request(&said, text);
	if (rc < 0 && f->code != FAULT_INPUT)
		return -1;
	form_answer_preview(v, rc == 0 ? text_end(text) : NULL,
			    rc == 0         ? NULL
			    : a->notes.used ? text_end(&a->notes)
					    : visit_fault(v, f));
	f->code = FAULT_NONE;
	return 0;
}

/* The devices are sent as the page has shown them: "1a2b3c4d 5CG8123ABC", the first being their
 * mark. */
static int web_act(struct visit *v, struct fault *f)
{
	const struct action_context by = act_by(v);
	const bool is_preview = !strcmp(v->path, "/preview");
	char **device = calloc(v->args.count + 1, sizeof *device);
	uint32_t *mark = calloc(v->args.count + 1, sizeof *mark);
	struct fields answers = { 0 };
	struct selection a = { 0 };
	unsigned count = 0;
	int rc = form_answers(v, &answers, f);
	for (unsigned i = 0; rc == 0 && i < v->args.count; i++) {
		const struct field *one = &v->args.at[i];
		char *space = strcmp(one->name, "device") ? NULL : strchr(one->value, ' ');
		if (!space)
			continue;
		mark[count] = (uint32_t)strtoul(one->value, NULL, 16);
		device[count++] = space + 1;
	}
	if (rc == 0 && !v->is_post)
		visit_go(v, "/");
	else if (rc == 0 && (rc = action_select(&a, &by, device, count, f)) == 0)
		rc = is_preview ? do_preview(v, &a, &answers, f) : do_act(v, &a, mark, &answers, f);
	if (rc < 0 && f->code == FAULT_UNAVAILABLE && count == 1 && !*visit_arg(v, "tray")
	    && !is_preview && activity_parse_name(visit_arg(v, "act")) != ACTION_EDITED)
		tray_press(v, *device, &answers);      /* a tray keeps its own */
	selection_clear(&a);
	fields_clear(&answers);
	free(device);
	free(mark);
	return rc;
}

const struct web_page pages_act[] = {
	{ "/act", WEB_APART, web_act },
	{ "/preview", WEB_APART, web_act },
	{ .path = "/undo", .where = WEB_APART, .show = history_undo },
	{ .path = "/event", .where = WEB_APART, .show = event_edit_show },
	{ .path = "/confirm-shipment", .where = WEB_APART, .show = disputes_confirm },
	{ .path = "/acts", .where = WEB_APART, .show = history_show },
	{ 0 },
};
