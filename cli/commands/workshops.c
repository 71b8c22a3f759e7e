/* trac workshops: prints the workshops of a region. */

#include "cli/core/home/home.h"
#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/render/workshops.h"
#include "cli/terminal/rows.h"

static int run(struct context *c, const struct arguments *a, struct fault *f)
{
	struct rows r, missing = { .as = ROWS_TEXT, .french = c->french };
	rows_start(&r, c, a);
	table_start(&missing.table);
	const struct workshops_request q = {
		c->home,        a->count ? a->operand[0] : NULL,     given(a, "from"),
		given(a, "to"), r.as == ROWS_TEXT ? &missing : NULL,
	};
	if (workshops_list(&q, &r, f) < 0)
		return -1;
	if (c->json)
		return json_print(c->out, json_pack("{s:o}", "workshops", rows_json(&r)), f);
	const int rc = rows_print(&r, c->out, f);
	if (!missing.count)
		return rc;
	fputc('\n', c->out);
	return rows_print(&missing, c->out, f) < 0 ? -1 : rc;
}

static const struct option_row option[] = {
	{ "from", 0, "YYYY-MM", false, N_("the first month to include") },
	{ "to", 0, "YYYY-MM", false, N_("the last month to include") },
	{ "csv", 0, NULL, false, N_("print CSV: UTF-8, commas, CRLF, decimal points") },
	{ NULL, 0, NULL, false, NULL },
};

const struct verb verb_workshops = {
	.name = "workshops",
	.operands = "[REGION]",
	.most = 1,
	.summary = N_("list the workshops of a region, with their totals and what their records "
		      "lack"),
	.manual = N_("Lists the workshops of a region, with their commune, version of tracd, last\n"
		     "contact and totals, and what their records lack.\n"
		     "REGION is a name (Occitanie), a number (76), or all. The default is this "
		     "hub's\n"
		     "region, or all if it has none. To list the devices of one workshop, run\n"
		     "trac indicators explain INDICATOR --member NAME.\n\n"
		     "Example:\n"
		     "  trac workshops Occitanie --from 2026-01"),
	.json = "{\"workshops\": [{\"name\", \"title\", \"department\", \"region\",\n"
		" \"commune\", \"version\": string or null, \"last_contact\": time or null,\n"
		" \"collected\": N, \"refurbished\": N, \"given\": N, \"recorded\": time or null,\n"
		" \"missing\": string, \"ready\": N, \"stock\": {TYPE: N}, \"left_with_data\": N,\n"
		" \"overdue\": N hand-overs of past months that no total covers}]}",
	.option = option,
	.paged = true,
	.run = run,
};
