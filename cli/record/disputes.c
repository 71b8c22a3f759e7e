/* trac disputes: lists contradictions between workshops, and confirms forgotten shipments. */
#include <string.h>

#include "cli/core/corrections/corrections.h"
#include "cli/core/home/home.h"
#include "cli/core/output/json.h"
#include "cli/core/output/text.h"
#include "cli/core/wording/dispute.h"
#include "cli/core/wording/name.h"
#include "cli/render/brief.h"
#include "cli/terminal/screen.h"
#include "cli/terminal/verb.h"
#include "proto/base/shell.h"
#include "proto/calendar/commune.h"
#include "proto/device/device.h"

static json_t *dispute_json(const struct view *v, const struct dispute *d, const char *member)
{
	static const char *const kind[] = {
		[DISPUTE_DEVICE] = "device",
		[DISPUTE_DISK] = "disk",
		[DISPUTE_NOT_COUNTED] = "not_counted",
	};
	const Trac__Event *e = d->line->input->event;
	const Trac__Medium *m = brief_medium(e);
	return json_pack("{s:s, s:o, s:o, s:o, s:o, s:s, s:o, s:b}", "kind", kind[dispute_kind(d)],
			 "device", d->life ? life_json_name(d->life) : json_null(), "medium",
			 json_text(m ? m->serial : NULL), "reference",
			 entry_json(view_entry(v, d->line)), "time",
			 json_time(e->time_ms, event_zone(e)), "author", d->line->input->author,
			 "keeper", json_text(d->line->keeper), "can_confirm",
			 dispute_awaits_shipment(d, member));
}

static void print_dispute(const struct brief *b, const struct dispute *d, const char *member)
{
	const bool is_author = strcmp(d->line->input->author, member) == 0;
	char reference[REFERENCE_MAX];
	struct buffer text;
	buffer_init(&text, BRIEF_TEXT_MAX);
	if (d->life)
		brief_title(b, d->life, &text);
	else
		write_format(&text, _("Disk %s"), safe(dispute_subject(d)));
	brief_say(b, INK_STRONG, &text);
	dispute_write(b, d, &text);
	brief_say(b, INK_PLAIN, &text);
	buffer_clear(&text);
	if (dispute_concerns(d, member))
		brief_tell(b, INK_PLAIN, dispute_advice(d, member));
	if (dispute_awaits_shipment(d, member))
		fprintf(b->out, "  %s\n",
			shell_command("trac disputes --confirm %s", dispute_shipped_item(d)).text);
	else if (is_author)
		fprintf(b->out, "  %s\n",
			shell_command("trac undo %s",
				      bundle_reference(view_entry(b->view, d->line), reference))
				.text);
	fputc('\n', b->out);
}

static int print(struct context *c, const struct view *v, struct fault *f)
{
	const struct brief b = { .view = v, .french = c->french, .out = c->out };
	struct member self;
	json_t *list = json_array();
	int rc = home_member_read(c->home, &self, f);
	const char *only = self.role == TRAC__ROLE__WORKSHOP ? self.name : NULL;
	if (rc == 0 && !c->json)
		brief_tell_reach(&b);
	for (struct dispute d = { 0 }; rc == 0 && dispute_next(v, only, &d);) {
		json_array_append_new(list, dispute_json(v, &d, self.name));
		if (!c->json)
			print_dispute(&b, &d, self.name);
	}
	const bool is_cut = v->bundle.message->cut;
	if (rc == 0 && c->json)
		rc = json_print(c->out,
				view_complete_json(v, json_pack("{s:O, s:b}", "disputes", list,
								"cut", is_cut)),
				f);
	else if (rc == 0 && is_cut)
		brief_tell(&b, INK_PLAIN,
			   _("The list is incomplete: only the newest disputes are shown."));
	else if (rc == 0 && !json_array_size(list))
		brief_tell(&b, INK_PLAIN, _("No dispute is open, as far as this node knows."));
	json_decref(list);
	return rc;
}

static int confirm(struct context *c, const char *device, struct fault *f)
{
	char recipient[MEMBER_NAME_MAX + 1] = "";
	if (shipment_confirm(c->home, device, recipient, f) < 0)
		return -1;
	if (c->json)
		return json_print(c->out, json_pack("{s:s}", "recipient", recipient), f);
	if (!c->quiet)
		fprintf(c->out, _("The shipment of %s to %s is recorded.\n"), safe(device),
			recipient);
	return 0;
}

static int run(struct context *c, const struct arguments *a, struct fault *f)
{
	struct query q;
	if (given(a, "confirm"))
		return confirm(c, given(a, "confirm"), f);
	const int rc = disputes_ask(&q, c->home, f) < 0 ? -1 : print(c, &q.view, f);
	query_clear(&q);
	return rc;
}

static const struct option_row option[] = {
	{ "confirm", 0, "DEVICE", false,
	  N_("record that you sent this device or disk to the other workshop") },
	{ NULL, 0, NULL, false, NULL },
};

const struct verb verb_disputes = {
	.name = "disputes",
	.operands = "",
	.summary = N_("list devices and disks that two workshops claim"),
	.manual = N_(
		"Lists each event about a device or a disk that another workshop had at that time, "
		"and tells\n"
		"you what to do. The usual causes are a forgotten shipment and a mistyped serial "
		"number. Such\n"
		"an event never improves the record of the other workshop. A workshop sees its own "
		"disputes,\n"
		"and a hub sees all.\n\n"
		"Example:\n"
		"  trac disputes --confirm 5CG8301XYZ"),
	.json = "{\"disputes\": [{\"kind\": \"device\", \"disk\" or \"not_counted\",\n"
		" \"device\": {\"kind\", \"value\", \"scope\"} or null, \"medium\", \"reference\", \"time\",\n"
		" \"author\", \"keeper\", \"can_confirm\": bool}], \"cut\": bool,\n"
		" " COMPLETE_JSON "}\n"
		"with --confirm: {\"recipient\"}",
	.option = option,
	.paged = true,
	.run = run,
};
