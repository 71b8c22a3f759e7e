/* trac alarms: lists disks that changed hands with data on them. */
#include "cli/render/alarm_rows.h"

#include <string.h>

#include "cli/core/client/client.h"
#include "cli/core/home/home.h"
#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/render/brief.h"
#include "cli/terminal/rows.h"
#include "proto/device/device.h"

static void print_whose(const struct brief *b, const char *member, bool own)
{
	const struct parts *p = &b->view->parts;
	bool titled = own;
	for (unsigned i = p->alarm_count; i-- > 0;) {
		const struct alarm *a = &p->alarm[i];
		if (a->healed || !strcmp(a->at->author, member) != own)
			continue;
		if (!titled)
			brief_heading(b, _("Alarms that other workshops are responsible for"));
		titled = true;
		brief_alarm(b, a, true);
	}
}

static void print_brief(struct context *c, const struct view *v, unsigned count)
{
	const struct brief b = { .view = v, .french = c->french, .out = c->out };
	char member[MEMBER_NAME_MAX + 1];
	fprintf(c->out, dngettext("trac", "%u alarm: data may be in the wrong hands.\n\n",
				  "%u alarms: data may be in the wrong hands.\n\n",
				  count), count);
	home_member(c->home, member);
	print_whose(&b, member, true);
	print_whose(&b, member, false);
	if (!c->quiet)
		fputs(_("To correct an event, you need its reference. To see the references: trac "
			"alarms --detail\n"),
		      c->out);
}

static int print(struct context *c, const struct arguments *a, const struct view *v,
		 struct fault *f)
{
	const bool cut = v->bundle.message->cut, csv = given(a, "csv");
	unsigned count = 0;
	if (c->json)
		return json_print(c->out, alarms_json(c, v), f);
	for (unsigned i = 0; i < v->parts.alarm_count; i++)
		count += !v->parts.alarm[i].healed;
	struct rows r;
	brief_tell_reach(&(struct brief){ .view = v, .french = c->french,
					  .out = csv ? c->err : c->out });
	rows_start(&r, c, a);
	if (r.list || r.detail)
		alarms_say(&r, v);
	if (!count && !csv)
		fprintf(c->out, "%s\n", _("No recorded disk has left a workshop without a wipe, as "
					  "far as this node knows."));
	else if (!r.detail && !csv)
		print_brief(c, v, count);
	if (rows_print(&r, c->out, f) < 0)
		return -1;
	if (count && cut)
		fprintf(csv ? c->err : c->out, "%s\n",
			_("The list is incomplete: only the newest alarms are shown."));
	return 0;
}

static int run(struct context *c, const struct arguments *a, struct fault *f)
{
	struct query k;
	int rc = query_ask(&k, c->home, watch_name(WATCH_ALARM),
			    TRAC__LOOKUP_SCOPE__LOOKUP_WATCH, f);
	if (rc == 0)
		rc = print(c, a, &k.view, f);
	query_clear(&k);
	return rc;
}

static const struct option_row option[] = {
	{ "detail", 'd', NULL, false, N_("print a table with the reference of each event") },
	ROWS_CSV_OPTION,
	{ NULL, 0, NULL, false, NULL },
};

const struct verb verb_alarms = {
	.name = "alarms", .operands = "",
	.summary = N_("list disks that changed hands without a valid wipe"),
	.manual = N_("Lists each disk that left a workshop, or was moved to a device at another "
		     "workshop,\n"
		     "without a valid wipe after its last use, and tells you what to do about it. "
		     "The alarm\n"
		     "ends when you record a wipe or the destruction of the disk, or correct the "
		     "event that\n"
		     "caused it. Nodes that have the same events show the same alarms. This node "
		     "verifies\n"
		     "every event.\n\n"
		     "Example:\n"
		     "  trac alarms --detail"),
	.json = "{\"alarms\": [{\"alarm\": \"left\", \"moved\" or \"reused\",\n"
		" \"device\": {\"kind\", \"value\", \"scope\"} or null, \"medium\", \"reference\", \"time\",\n"
		" \"author\"}], \"cut\": bool,\n " COMPLETE_JSON "}",
	.option = option, .paged = true, .run = run,
};
