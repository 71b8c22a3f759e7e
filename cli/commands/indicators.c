/* trac indicators: prints the figures of the network and the data that they were computed from. */
#include "cli/core/indicators/indicators.h"

#include <stdlib.h>
#include <string.h>

#include "cli/commands/publish.h"
#include "cli/commands/summary.h"
#include "cli/core/client/client.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/csv.h"
#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/said.h"
#include "cli/core/output/table.h"
#include "cli/core/output/text.h"
#include "cli/render/completeness.h"
#include "cli/render/indicator_options.h"
#include "cli/terminal/screen.h"
#include "cli/terminal/verb.h"
#include "cli/terminal/wrap.h"
#include "proto/counting/counting.h"
#include "proto/event/event.h"
#include "proto/input/value.h"
#include "proto/wire/unpack.h"

/* --- output --- */

static void print_horizon(struct context *c, const struct indicator_table *a)
{
	const Trac__IndicatorReply *r = a->reply;
	char n[2][NUMBER_TEXT], when[TIME_TEXT];
	fprintf(c->out, _("\ncomputed on %s; log entries: %s; logs: %s\n"),
		time_text(r->computed_ms, clock_zone(r->computed_ms), c->french, when),
		number_text(a->entries, c->french, n[0]), number_text(a->logs, c->french, n[1]));
	if (r->reporting < r->known)
		fprintf(c->out, _("workshops that have recorded something: %u of %u\n"),
			(unsigned)r->reporting, (unsigned)r->known);
}

/* A single figure is named once, above its table. */
static bool is_single(const struct indicator_table *a)
{
	return a->asked.dimension_count > 0 && a->count > 0 &&
	       a->shown[0].id == a->shown[a->count - 1].id;
}

static void table_columns(struct text_table *t, const struct indicator_table *a, bool single)
{
	if (!single)
		table_column(t, _("ID"), COLUMN_LEFT);
	for (unsigned i = 0; i < a->asked.dimension_count; i++)
		table_column(t, _(a->asked.dimension[i]->title), COLUMN_LEFT);
	if (!single)
		table_column(t, _("INDICATOR"), COLUMN_WRAP);
	table_column(t, _("VALUE"), COLUMN_RIGHT);
	table_column(t, _("OUT OF"), COLUMN_RIGHT);
}

/* What a value is out of. For the CO2e avoided these are the devices that have a factor, which are
 * a figure of their own. */
static const char *out_of(const struct indicator_table *a, const struct shown *s, bool french,
			  char out[2 * NUMBER_TEXT])
{
	shown_parts(s, french, out);
	for (unsigned i = 0; !strcmp(s->id, "I20") && i < a->count; i++) {
		if (!strcmp(a->shown[i].id, "I20c") && !strcmp(a->shown[i].group, s->group))
			shown_parts(&a->shown[i], french, out);
	}
	return out;
}

static void table_figure(struct text_table *t, const struct indicator_table *a,
			 const struct shown *s, bool single, bool french)
{
	char value[NUMBER_TEXT], parts[2 * NUMBER_TEXT], name[MEMBER_NAME_MAX + 1];
	table_line(t);
	if (!single)
		table_cell(t, "%s", safe(s->id));
	for (unsigned i = 0; i < a->asked.dimension_count; i++) {
		group_part(s->group, i, name);
		table_cell(t, "%s", group_text(a->asked.dimension[i], name, french));
	}
	if (!single)
		table_cell(t, "%s", french ? s->label_fr : s->label);
	table_cell(t, "%s", shown_value(s, french, value));
	table_cell(t, "%s", out_of(a, s, french, parts));
}

static int indicators_table(struct context *c, const struct indicator_table *a, struct fault *f)
{
	const bool single = is_single(a);
	/* Scripts may read the list, so only a terminal gets the shorter one. */
	const bool is_short = screen_columns(c->out) > 0 && !a->request.name_count &&
			      !a->request.budget;
	struct text_table t;
	if (single)
		fprintf(c->out, "%s  %s\n\n", a->shown->id,
			c->french ? a->shown->label_fr : a->shown->label);
	table_start(&t);
	table_columns(&t, a, single);
	for (const struct shown *s = a->shown; s < a->shown + a->count; s++) {
		if (!is_short || !(summary_left_out_of(s->id) || summary_is_unrecorded(s)))
			table_figure(&t, a, s, single, c->french);
	}
	if (table_print(&t, c->out, f) < 0)
		return -1;
	summary_print_gaps(c, a);
	print_horizon(c, a);
	if (is_short)
		wrap_format(c->out, "\n%s\n",
			    _("Indicators for which nothing is recorded are omitted. To see what an "
			      "indicator leaves out, run trac indicators explain INDICATOR."));
	return 0;
}

static int indicators_summary(struct context *c, const struct indicator_table *a, struct fault *f)
{
	if (summary_print(c, a, f) < 0)
		return -1;
	summary_print_gaps(c, a);
	print_horizon(c, a);
	fprintf(c->out, "\n%s\n", _("For all indicators, add --all."));
	return 0;
}

/* With several dimensions, each has a column of its own behind the others. */
static void csv_groups(struct context *c, const struct asked_room *asked, const char *group)
{
	char joined[2 * GROUP_NAME_SIZE], name[MEMBER_NAME_MAX + 1];
	csv_cell(c->out, safe(group_joined(group, joined)));
	for (unsigned i = 0; asked->dimension_count > 1 && i < asked->dimension_count; i++) {
		fputc(',', c->out);
		csv_cell(c->out, safe(group_part(group, i, name)));
	}
}

static int indicators_csv(struct context *c, const struct indicator_table *a)
{
	const Trac__IndicatorReply *r = a->reply;
	char when[30], value[NUMBER_TEXT], under[NUMBER_TEXT];
	civil_format(r->computed_ms, 0, when);
	fputs("id,label,value,numerator,denominator,computed,logs,entries,missing,reporting,known,"
	      "unit,group", c->out);
	for (unsigned i = 0; a->asked.dimension_count > 1 && i < a->asked.dimension_count; i++)
		fprintf(c->out, ",%s", a->asked.dimension[i]->word);
	fputs(",status,unattributed,at_most\r\n", c->out);
	for (unsigned i = 0; i < a->count; i++) {
		const struct shown *s = &a->shown[i];
		under[0] = '\0';
		if (s->divided)
			snprintf(under, sizeof under, "%llu", (unsigned long long)s->denominator);
		fprintf(c->out, "%s,\"%s\",%s,%llu,%s,%s,%llu,%llu,%llu,%u,%u,%s,", s->id, s->label,
			shown_plain(s, value), (unsigned long long)(s->numerator - s->withdrawn),
			under, when, (unsigned long long)a->logs, (unsigned long long)a->entries,
			(unsigned long long)a->missing, (unsigned)r->reporting, (unsigned)r->known,
			unit_name(s->unit));
		if (a->asked.dimension_count > 0)
			csv_groups(c, &a->asked, s->group);
		fprintf(c->out, ",%s,%llu,%s\r\n", figure_status_name(s->status),
			(unsigned long long)s->unattributed, shown_at_most(s, value));
	}
	return 0;
}

static int indicators_print(struct context *c, const struct arguments *a,
			    const struct indicator_table *t, struct fault *f)
{
	const int rc = c->json ? json_print(c->out, indicators_json(t), f)
		: given(a, "csv") ? indicators_csv(c, t)
		: summary_is_wanted(c, a, t) ? indicators_summary(c, t, f)
		: indicators_table(c, t, f);
	if (rc == 0 && !c->json)
		reach_print(&t->reach, given(a, "csv") ? c->err : c->out);
	return rc;
}

/* --- what a figure means --- */

static void list_figures(struct context *c)
{
	fprintf(c->out, "\n%s\n", _("Indicators (for a definition, run trac indicators --help "
				    "I03):"));
	for (const struct figure *d = figures; d->id; d++)
		fprintf(c->out, "  %-5s %s\n", d->id, c->french ? d->label_fr : d->label);
}

static int indicators_help(struct context *c, const char *topic, struct fault *f)
{
	const struct figure *d = topic ? figure_find(topic) : NULL;
	if (!topic) {
		help_verb(c, &verb_indicators);
		list_figures(c);
		return 0;
	}
	if (!d)
		return fault_set(f, FAULT_USAGE, "there is no indicator \"%.40s\". Run trac "
						 "indicators --help to list them", topic);
	fprintf(c->out, "%s  ", d->id);
	said_print(c->out, "", c->french ? d->label_fr : d->label);
	said_print(c->out, "", c->french ? d->formula_fr : d->formula);
	return 0;
}

/* --- trac indicators --recompute --- */

static bool is_same(const Trac__Figure *a, const Trac__Figure *b)
{
	return !strcmp(a->id, b->id) && !strcmp(a->group ? a->group : "", b->group ? b->group : "")
	       && a->numerator == b->numerator && a->denominator == b->denominator;
}

/* Prints each figure that differs. Returns their number. */
static size_t differences(struct context *c, const Trac__IndicatorReply *was,
			  const Trac__IndicatorReply *now)
{
	const size_t most = was->n_figure > now->n_figure ? was->n_figure : now->n_figure;
	size_t count = 0;
	for (size_t i = 0; i < most; i++) {
		const Trac__Figure *a = i < was->n_figure ? was->figure[i] : NULL;
		const Trac__Figure *b = i < now->n_figure ? now->figure[i] : NULL;
		if (a && b && is_same(a, b))
			continue;
		count++;
		if (!c->json)
			fprintf(c->out, _("indicator %s: %llu before recomputing, %llu "
					  "after\n"), safe(a ? a->id : b->id),
				(unsigned long long)(a ? a->numerator : 0),
				(unsigned long long)(b ? b->numerator : 0));
	}
	return count;
}

static int say_compared(struct context *c, const Trac__IndicatorReply *was,
			const Trac__IndicatorReply *now, struct fault *f)
{
	const size_t different = differences(c, was, now);
	if (c->json && json_print(c->out, json_pack("{s:I, s:I}", "compared",
						    (json_int_t)now->n_figure, "different",
						    (json_int_t)different), f) < 0)
		return -1;
	if (different)
		return fault_set(f, FAULT_UNPROVED, "%zu indicators changed when they were "
						    "recomputed. Unless events arrived in the "
						    "meantime, this is a bug: please report it",
						    different);
	if (!c->json && !c->quiet)
		fprintf(c->out, _("%zu indicators recomputed: no difference\n"), now->n_figure);
	return 0;
}

/* --- the verb --- */

static int check_combination(const struct arguments *a, struct fault *f)
{
	static const char *const of_publication[] = { "at", "publish", "threshold" };
	for (size_t i = 0; i < sizeof of_publication / sizeof *of_publication; i++) {
		if (given(a, "population") && given(a, of_publication[i]))
			return fault_set(f, FAULT_USAGE,
					 "--population prints only I23, from the current data. Remove --%s",
					 of_publication[i]);
	}
	if (given(a, "publish") && a->count > 0)
		return fault_set(f, FAULT_USAGE,
				 "--publish always writes the same indicators. Remove \"%s\"",
				 safe(a->operand[0]));
	if (given(a, "threshold") && !given(a, "publish"))
		return fault_set(f, FAULT_USAGE,
				 "--threshold hides small counts only with --publish. Add that, or remove --threshold");
	return 0;
}

/* A budget belongs to one contract and has one tax basis. */
static void warn_budget(struct context *c, struct budget_doubts doubts)
{
	char amount[NUMBER_TEXT];
	if (doubts.of_agreements)
		wrap_format(c->err, _("The balance adds up all contracts, including %s recorded "
				      "under agreements. To select one, use --agreement at its "
				      "workshop.\n"),
			    euros_text(doubts.of_agreements, c->french, amount));
	if (doubts.with_tax)
		wrap_format(c->err, _("The balance omits %s of costs that were recorded with tax "
				      "(I30t).\n"), euros_text(doubts.with_tax, c->french, amount));
}

static int run(struct context *c, const struct arguments *a, struct fault *f)
{
	const struct indicator_request request = indicator_options(c, a);
	struct indicator_table t;
	if (check_combination(a, f) < 0)
		return -1;
	if (given(a, "population"))
		return indicators_fragile(c, a, f);
	if (indicators_prepare(&t, &request, f) < 0)
		return -1;
	if (given(a, "publish"))
		return indicators_publish(c, a, f);
	if (request.at && given(a, "recompute"))
		return fault_set(f, FAULT_USAGE, "--recompute checks the current indicators, and "
						 "cannot be combined with --at");
	int rc = indicators_query(&t, f);
	if (rc == 0 && given(a, "recompute")) {
		Trac__Reply *now = indicators_recompute(&t, f);
		rc = now ? say_compared(c, t.reply, now->indicators, f) : -1;
		unpack_free(now);
	} else if (rc == 0) {
		rc = indicators_print(c, a, &t, f);
		if (rc == 0 && request.budget && !c->quiet)
			warn_budget(c, indicators_check_budget(&t));
	}
	indicators_clear(&t);
	return rc;
}

static bool prefers_all(const struct arguments *a)
{
	return given(a, "publish") || given(a, "population");
}

static const struct option_row option[] = {
	ASKED_OPTIONS,
	{ "all", 0, NULL, false, N_("print every indicator that has data; a terminal otherwise gets a summary") },
	{ "by", 0, "GROUP", false,
	  N_("group the results. For periods, use month, quarter or year. For places, use "
	     "department or region. For workshops, use structure. For devices, use type, origin or "
	     "destination. For donors and other partners, use party. For kinds of donor, use "
	     "donor-type. For categories of recipient, use public. You can combine up to three, as "
	     "in month,department") },
	{ "budget", 0, "EUROS", false,
	  N_("the period's budget in euros; also prints the advance payment (40 %) and the "
	     "balance, which covers the rest of the eligible cost (I30), up to the budget") },
	{ "target", 0, "N", false,
	  N_("the target number of devices for low-income households; also prints the progress") },
	{ "population", 0, "FILE", true,
	  N_("print indicator I23 for each département: the number of devices given to low-income "
	     "households, per 10,000 inhabitants. FILE (CSV or workbook) supplies the populations. "
	     "To show the digital fragility index (IFN) too, add it as a column of FILE, or repeat "
	     "--population with a second file") },
	{ "recompute", 0, NULL, false,
	  N_("recompute the indicators from all events, and report any difference") },
	{ "csv", 0, NULL, false, N_("print CSV: UTF-8, commas, CRLF, decimal points") },
	{ "at", 0, "PATH", false,
	  N_("use the data as it was when indicators were published earlier. PATH is the directory "
	     "that --publish wrote at that time, or the file horizon.txt in it") },
	{ "publish", 0, "DIR", false,
	  N_("write a signed directory for an open-data portal: CSV, schema and workbook") },
	{ "threshold", 0, "N", false,
	  N_("with --publish: hide counts of low-income households below N, for privacy (default: "
	     "from tracd.conf)") },
	{ NULL, 0, NULL, false, NULL },
};

const struct verb verb_indicators = {
	.name = "indicators", .operands = "[INDICATOR...]", .most = OPERANDS_ANY,
	.summary = N_("print the indicators of the network"),
	.manual = N_("Prints the indicators, computed from the log entries on this node. A hub "
		     "holds\n"
		     "all entries, and two hubs with the same logs print the same values. Each\n"
		     "device counts once per passage through the network. Costs are as recorded,\n"
		     "with no tax conversion.\n\n"
		     "The output compares what workshops declare (for example, that a device is\n"
		     "refurbished) with what the recorded events confirm. It applies the same "
		     "rules\n"
		     "as trac show. An indicator is omitted if it cannot be filtered or grouped "
		     "as\n"
		     "you ask.\n\n"
		     "With \"--by party\", the grouping depends on what the indicator counts:\n"
		     "  - collected or refurbished devices are grouped by donor;\n"
		     "  - waste is grouped by the organisation that received it;\n"
		     "  - hand-overs are grouped by prescriber (who referred the beneficiary).\n\n"
		     "To list the devices that an indicator counts, run trac indicators explain.\n"
		     "\n"
		     "Example:\n"
		     "  trac indicators --from 2026-01 --to 2026-06 --by month"),
	.json = "{\"figures\": [{\"id\", \"label\", \"group\": string or null,\n"
		"   \"groups\": {\"month\": string or null, ...} with --by, \"unit\",\n"
		"   \"value\": string or null, \"numerator\": N, \"denominator\": N or null,\n"
		"   \"status\": \"exact\", \"at_least\" or \"unknown\", \"unattributed\": N,\n"
		"   \"at_most\": string, or null if the value has no upper end,\n"
		"   \"percent\": string, for percentages}], \"computed\": time, \"entries\": N, \"missing\": N,\n"
		" \"not_said_to_whom\": N devices missing from household indicators,\n"
		" \"unattributed\": N hand-overs that no total covers yet, or null,\n"
		" \"declared_by_authority\": N households that revoked members have not reported,\n"
		" \"reporting\": N, \"known\": N, \"horizon\": [{\"log\", \"known\": N, \"held\": N}],\n"
		" " COMPLETE_JSON "}",
	.option = option, .paged = true, .run = run,
	.prefers_all = prefers_all,
	.explain = indicators_help, .complete = asked_complete,
};
