/* trac overdue: lists devices that were sent and never received. */

#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/render/brief.h"
#include "cli/terminal/rows.h"
#include "cli/terminal/verb.h"
#include "proto/device/device.h"

/* Returns the number of overdue devices. */
static int print_brief(struct context *c, const struct view *v)
{
	const struct brief b = { .view = v, .french = c->french, .out = c->out };
	const int count = limbo_say(&b);
	if (count > 0 && !c->quiet)
		fputs(_("\n"
			"If a device did arrive, the receiving workshop records that with trac "
			"scan.\n"
			"If it cannot be found, the sending workshop records the loss:\n"
			"  trac record lost DEVICE date=DATE\n"),
		      c->out);
	return count;
}

static int print(struct context *c, const struct arguments *a, const struct view *v,
		 struct fault *f)
{
	const bool cut = v->bundle.message->cut;
	struct rows r;
	rows_start(&r, c, a);
	const int count = r.list || r.detail ? late_say(&r, v) : print_brief(c, v);
	if (c->json)
		return json_print(c->out,
				  view_complete_json(v, json_pack("{s:o, s:b}", "limbo",
								  rows_json(&r), "cut", cut)),
				  f);
	if (r.list || r.detail)
		brief_tell_reach(&(struct brief){ .view = v,
						  .french = c->french,
						  .out = r.as == ROWS_CSV ? c->err : c->out });
	if (count < 0 || rows_print(&r, c->out, f) < 0)
		return f->code ? -1 : json_refuse(f);
	if (!count && r.as == ROWS_TEXT && r.detail)
		fprintf(c->out, "%s\n",
			_("Every device that was sent has arrived, as far as this "
			  "node knows."));
	if (count && cut)
		fprintf(r.as == ROWS_CSV ? c->err : c->out, "%s\n",
			_("The list is incomplete: only the newest shipments are shown."));
	return 0;
}

static int run(struct context *c, const struct arguments *a, struct fault *f)
{
	struct query k;
	int rc = limbo_ask(&k, c->home, f);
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

const struct verb verb_overdue = {
	.name = "overdue",
	.alias = "limbo",
	.operands = "",
	.summary = N_("list devices that were sent but have not arrived"),
	.manual = N_("Lists each device that one member has sent and that the recipient has "
		     "neither received\n"
		     "nor refused. Also lists each refused device that is not yet back with its "
		     "sender. The\n"
		     "list is based on the events that this node has received and verified.\n\n"
		     "Example:\n"
		     "  trac overdue --detail"),
	.json = "{\"limbo\": [{\"device\": {\"kind\", \"value\", \"scope\"}, \"reference\",\n"
		" \"time\", \"from\", \"to\", \"refused\": bool, \"missing\": bool}], \"cut\": bool,\n " COMPLETE_JSON
		"}",
	.option = option,
	.paged = true,
	.run = run,
};
