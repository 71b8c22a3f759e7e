/* trac indicators send: reports a workshop's totals of households before they are due. */
#include "cli/core/indicators/indicators.h"
#include "cli/core/output/json.h"
#include "cli/core/output/text.h"
#include "cli/terminal/person.h"
#include "cli/terminal/verb.h"
#include "cli/terminal/wrap.h"
#include "proto/wire/unpack.h"

static bool has_news(const Trac__EarlyReportReply *r)
{
	return r->households > 0 || r->corrected > 0;
}

static bool has_valid_report(const Trac__EarlyReportReply *r)
{
	return r->has_written_ms && !r->is_withdrawn;
}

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
		  "one household's situation from a small total, from a total whose households "
		  "are all alike, or from a correction."));
}

static int refuse_unconfirmed(const Trac__EarlyReportReply *r, struct fault *f)
{
	if (r->is_withdrawn)
		return fault_set(
			f, FAULT_LIMIT,
			"nothing was sent: the operators of hubs could compare this report with the "
			"withdrawn one, and learn the situation of the household that was "
			"corrected. To send it anyway, add --yes");
	return fault_set(f, FAULT_USAGE,
			 "nothing was sent: a month of this report has fewer than %u new "
			 "households, so the operators of hubs could learn the situation of one "
			 "of them. To send it anyway, add --yes",
			 (unsigned)r->threshold);
}

static int confirm(struct context *c, const struct arguments *a, const Trac__EarlyReportReply *r,
		   struct fault *f)
{
	const bool must_ask = (r->is_few || r->is_withdrawn) && !given(a, "yes");
	const bool can_ask = !c->json && person_is_there(c->out);
	if ((!c->json && !c->quiet) || (must_ask && can_ask))
		print_content(c->out, r);
	fflush(c->out);
	if (!must_ask)
		return 0;
	if (!can_ask)
		return refuse_unconfirmed(r, f);
	if (r->is_withdrawn) {
		wrap_format(c->out, "%s\n",
			    _("This month's early report was withdrawn after a correction. The two "
			      "reports together can reveal the household that was corrected."));
		return person_confirm(c->out, _("Send the totals again? [y/N] "), f);
	}
	wrap_format(c->out, _("A month of this report has fewer than %u new households.\n"),
		    (unsigned)r->threshold);
	return person_confirm(c->out, _("Send this month's only early report now? [y/N] "), f);
}

static int refuse_second(const struct context *c, const Trac__EarlyReportReply *r, struct fault *f)
{
	char day[TIME_TEXT];
	return fault_set(
		f, FAULT_LIMIT,
		"nothing was sent: this month already has an early report, and a second one "
		"could reveal a household. Hubs will get the rest on %s",
		date_text(r->next_ms, 0, c->french, day));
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
	char day[TIME_TEXT];
	if (c->json)
		return print_json(c, r, f);
	if (c->quiet)
		return 0;
	if (!has_news(r))
		wrap_format(c->out, "%s\n",
			    has_valid_report(r)
				    ? _("Nothing has changed since this month's early report.")
				    : _("There is nothing to send: no household awaits a report."));
	if (!has_valid_report(r))
		return 0;
	print_delivery(c, r);
	wrap_format(c->out,
		    _("The full month follows on %s. If you undo or edit a reported hand-over, "
		      "run this command again. Until you do, hubs count no household of this "
		      "workshop for this month.\n"),
		    date_text(r->next_ms, 0, c->french, day));
	return 0;
}

static int send_report(struct context *c, const struct arguments *a,
		       const Trac__EarlyReportReply *preview, struct fault *f)
{
	const bool is_sent = has_valid_report(preview);
	if (is_sent && has_news(preview))
		return refuse_second(c, preview, f);
	if (!is_sent && !has_news(preview))
		return print_result(c, preview, f);
	if (!is_sent && confirm(c, a, preview, f) < 0)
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
		"Hubs learn the situation of households from totals, which a workshop sends on\n"
		"the 3rd of the next month. This command sends them now, including the current\n"
		"month, for example before a funder's deadline. Hubs show that month as a lower\n"
		"bound until it is over.\n\n"
		"The operator of a hub can deduce a household's situation from a small total or\n"
		"from a correction. A workshop can therefore send only one report in each month,\n"
		"unless an undo or an edit has withdrawn that report. The command asks before it\n"
		"sends a report again, or one with few households. It then waits up to 15 seconds\n"
		"for the connected hubs to confirm the report.\n\n"
		"Example:\n"
		"  trac indicators send"),
	.json = "{\"households\": N hand-overs that this command reported, \"corrected_months\": N,\n"
		" \"reported\": time of this month's early report, or null,\n"
		" \"hubs\": [name] that confirmed it, \"next_report\": time}",
	.option = option,
	.run = run,
};
