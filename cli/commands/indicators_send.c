/* trac indicators send: reports a workshop's totals of households before they are due. */
#include "cli/core/indicators/indicators.h"
#include "cli/core/output/json.h"
#include "cli/core/output/text.h"
#include "cli/terminal/person.h"
#include "cli/terminal/verb.h"
#include "cli/terminal/wrap.h"
#include "proto/wire/unpack.h"

static void print_content(FILE *out, const Trac__EarlyReportReply *r)
{
	wrap_format(out,
		    dngettext("trac", "The report covers %u new hand-over to a household.\n",
			      "The report covers %u new hand-overs to households.\n",
			      r->households),
		    (unsigned)r->households);
	if (r->corrected)
		wrap_format(out,
			    dngettext("trac", "It replaces the earlier totals of %u month.\n",
				      "It replaces the earlier totals of %u months.\n",
				      r->corrected),
			    (unsigned)r->corrected);
	wrap_format(
		out, "%s\n",
		_("Totals have no names. But the operator of a hub or of the authority can deduce "
		  "one household's situation, département and price from a small total, from a "
		  "correction, or if its device differs from the others."));
}

static int confirm(struct context *c, const struct arguments *a, const Trac__EarlyReportReply *r,
		   struct fault *f)
{
	const bool must_ask = r->is_few && !given(a, "yes");
	const bool can_ask = !c->json && person_is_there(c->out);
	if ((!c->json && !c->quiet) || (must_ask && can_ask))
		print_content(c->out, r);
	fflush(c->out);
	if (!must_ask)
		return 0;
	if (!can_ask)
		return fault_set(
			f, FAULT_USAGE,
			"nothing was sent: a total would add or change fewer than %d "
			"hand-overs, so the operators of hubs could learn the situation of "
			"one household. To send it anyway, add --yes",
			TOTAL_HAND_OVERS_MIN);
	wrap_format(c->out, _("A total adds or changes fewer than %d hand-overs.\n"),
		    TOTAL_HAND_OVERS_MIN);
	return person_confirm(c->out, _("Send it anyway? [y/N] "), f);
}

static int print_json(struct context *c, const Trac__EarlyReportReply *r, struct fault *f)
{
	json_t *hubs = json_array();
	for (size_t i = 0; i < r->n_hub; i++)
		json_array_append_new(hubs, json_text(r->hub[i]));
	return json_print(c->out,
			  json_pack("{s:I, s:I, s:o, s:o, s:o}", "households",
				    (json_int_t)r->households, "corrected_months",
				    (json_int_t)r->corrected, "reported",
				    r->has_written_ms ? json_time(r->written_ms, 0) : json_null(),
				    "hubs", hubs, "next_report", json_time(r->next_ms, 0)),
			  f);
}

static void print_delivery(struct context *c, const Trac__EarlyReportReply *r)
{
	struct buffer hubs = { .max = 1024 };
	for (size_t i = 0; i < r->n_hub; i++)
		write_format(&hubs, "%s%s", i ? ", " : "", safe(r->hub[i]));
	if (r->n_hub > 0)
		wrap_format(c->out, _("The report has arrived at: %s.\n"), text_end(&hubs));
	else if (r->is_connected)
		wrap_format(c->out, "%s\n",
			    _("The report is recorded, but no hub has confirmed it yet. To check "
			      "again, repeat the command."));
	else
		wrap_format(c->out, "%s\n",
			    _("The report is recorded, but no hub is connected. It leaves with the "
			      "next connection, or with trac sync."));
	buffer_clear(&hubs);
}

static int print_result(struct context *c, const Trac__EarlyReportReply *r, struct fault *f)
{
	if (c->json)
		return print_json(c, r, f);
	if (!c->quiet && !r->has_news)
		wrap_format(c->out, "%s\n",
			    _("There is nothing to send: no household awaits a report."));
	if (!c->quiet && r->has_written_ms)
		print_delivery(c, r);
	return 0;
}

static int send_report(struct context *c, const struct arguments *a,
		       const Trac__EarlyReportReply *preview, struct fault *f)
{
	if (!preview->has_news)
		return print_result(c, preview, f);
	if (confirm(c, a, preview, f) < 0)
		return -1;
	Trac__Reply *sent = early_report_send(c->home, f);
	const int rc = sent ? print_result(c, sent->early_report, f) : -1;
	unpack_free(sent);
	return rc;
}

static int run(struct context *c, const struct arguments *a, struct fault *f)
{
	Trac__Reply *preview = early_report_preview(c->home, f);
	const int rc = preview ? send_report(c, a, preview->early_report, f) : -1;
	unpack_free(preview);
	return rc;
}

static const struct option_row option[] = {
	{ "yes", 'y', NULL, false, N_("send the report without asking for confirmation") },
	{ NULL, 0, NULL, false, NULL },
};

const struct verb verb_indicators_send = {
	.name = "indicators send",
	.operands = "",
	.summary = N_("send this workshop's totals of households to the hubs now"),
	.manual = N_(
		"Hubs learn the situation of households from totals. By itself, a workshop sends\n"
		"only totals of ten or more new hand-overs, so hubs know its numbers as ranges.\n"
		"This command sends each month that is not exact in a total of its own, for\n"
		"example before a funder's deadline. The setting monthly_totals does so on the\n"
		"3rd of every month.\n\n"
		"The operator of a hub can deduce a household's situation from a small total or\n"
		"from a correction. The command says so, and asks before it sends such a total.\n"
		"It then waits up to 15 seconds for the connected hubs to confirm.\n\n"
		"Example:\n"
		"  trac indicators send"),
	.json = "{\"households\": N hand-overs that this command reported, \"corrected_months\": N,\n"
		" \"reported\": time at which it last sent a total, or null,\n"
		" \"hubs\": [name] that confirmed it, \"next_report\": time}",
	.option = option,
	.run = run,
};
