/* trac inbox, and its subcommands record, discard and watch. */
#include "cli/workshop/commands/inbox.h"

#include <stdlib.h>
#include <string.h>

#include "cli/core/home/home.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/terminal/person.h"
#include "cli/terminal/rows.h"
#include "cli/terminal/wrap.h"

/* --- listing --- */

static void add_bench_rows(struct rows *r, const struct inbox *in)
{
	for (unsigned k = 0; k < in->bench_count; k++) {
		const struct inbox_bench *b = &in->bench[k];
		row_next(r);
		row_name(r, "bench", _("BENCH"), b->name);
		row_count(r, "reports", _("REPORTS"), b->count);
		row_count(r, "wipes", _("WIPES"), b->wipes);
		row_count(r, "failures", _("FAILED"), b->failures);
		row_time(r, "last", _("LAST RECEIVED"), b->last_ms, ZONE_HERE);
	}
}

json_t *inbox_benches_json(const struct inbox *in)
{
	struct rows r;
	rows_start(&r, &(struct context){ .json = true }, NULL);
	add_bench_rows(&r, in);
	return rows_json(&r);
}

static void print_advice(struct context *c, const struct inbox *in)
{
	unsigned urgent = 0;
	for (unsigned k = 0; k < in->bench_count; k++)
		urgent += in->bench[k].urgent;
	if (urgent)
		wrap_format(c->out, "\n%s\n",
			    _("A report of a failed wipe arrived but could not be recorded, so the "
			      "device does not show the failure yet."));
	if (!c->quiet)
		fputs(_("\nTo record these reports: trac inbox record\n"), c->out);
}

int inbox_print_benches(struct context *c, const struct inbox *in, struct fault *f)
{
	struct rows r;
	if (!in->bench_count)
		return 0;
	fputs(_("Reports that wipe stations have delivered (trac inbox lists them):\n"), c->out);
	rows_start(&r, c, NULL);
	add_bench_rows(&r, in);
	if (rows_print(&r, c->out, f) < 0)
		return -1;
	print_advice(c, in);
	return 0;
}

static void add_report_row(struct rows *r, const struct inbox_report *report)
{
	row_next(r);
	row_count(r, "number", _("No."), (uint64_t)report->number);
	row_name(r, "bench", _("BENCH"), report->bench);
	row_time(r, "received", _("RECEIVED"), report->received_ms, ZONE_HERE);
	row_word(r, "format", _("FORMAT"), report->format, _(report->format));
	row_name(r, "device", _("DEVICE"), report->device);
	row_count(r, "wipes", _("WIPES"), report->wipes);
	row_count(r, "failures", _("FAILED"), report->failures);
	row_name(r, "name", NULL, report->name);
	row_json(r, "failures_recorded", json_boolean(report->state != INBOX_URGENT));
}

static int print_reports(struct context *c, const struct inbox *in, struct fault *f)
{
	struct rows r;
	rows_start(&r, c, NULL);
	for (unsigned k = 0; k < in->reports.count; k++)
		add_report_row(&r, &in->reports.at[k]);
	if (c->json)
		return json_print(c->out,
				  json_pack("{s:o, s:o}", "benches", inbox_benches_json(in),
					    "reports", rows_json(&r)),
				  f);
	if (rows_print(&r, c->out, f) < 0)
		return -1;
	if (in->reports.count)
		print_advice(c, in);
	else
		fprintf(c->out, "%s\n", _("The inbox is empty."));
	return 0;
}

static int run_list(struct context *c, const struct arguments *a, struct fault *f)
{
	struct inbox in;
	(void)a;
	if (home_check(c->home, f) < 0)
		return -1;
	const int rc = inbox_load(&in, c->home, f) < 0 ? -1 : print_reports(c, &in, f);
	inbox_clear(&in);
	return rc;
}

const struct verb verb_inbox = {
	.name = "inbox",
	.operands = "",
	.summary = N_("list the reports that wipe stations (benches) have delivered"),
	.manual = N_(
		"Wipe stations (benches) send their wipe logs and inventories over the network.\n"
		"The reports wait in the inbox until you run trac inbox record. Only a failed\n"
		"wipe is recorded as soon as its report arrives.\n"
		"To connect a bench, run trac token add NAME --scope upload.\n\n"
		"Example:\n"
		"  trac inbox"),
	.json = "{\"benches\": [{\"bench\", \"reports\": N, \"wipes\": N, \"failures\": N, \"last\": time}],\n"
		" \"reports\": [{\"number\": N, \"bench\", \"received\": time, \"format\", \"device\",\n"
		"  \"wipes\": N, \"failures\": N, \"name\", \"failures_recorded\": bool}]}",
	.paged = true,
	.run = run_list,
};

/* --- recording and discarding --- */

static int parse_selection(const struct arguments *a, struct inbox_selection *out, struct fault *f)
{
	char *end;
	*out = (struct inbox_selection){ .bench = given(a, "bench") };
	if (!a->count)
		return 0;
	out->first = out->last = strtoll(a->operand[0], &end, 10);
	if (*end == '-')
		out->last = strtoll(end + 1, &end, 10);
	if (*end || out->first < 1 || out->last < out->first)
		return fault_set(
			f, FAULT_USAGE,
			"\"%.40s\" is not the number of a report, or a range such as 2-6. To "
			"select the reports of one wipe station, use --bench",
			a->operand[0]);
	return 0;
}

static int refuse_selection(struct fault *f)
{
	return fault_set(f, FAULT_ABSENT,
			 "no such report is waiting: trac inbox lists the reports");
}

static int run_record(struct context *c, const struct arguments *a, struct fault *f)
{
	struct inbox_selection which;
	struct inbox_result r;
	struct import_range recorded = { 0 };
	const struct import_caller caller = { c->home, c->french, c->json, &recorded };
	if (home_check(c->home, f) < 0 || parse_selection(a, &which, f) < 0)
		return -1;
	if (inbox_record(&caller, &which, given(a, "own-disks"), &r, f) < 0)
		return -1;
	if (!r.reports && (which.bench || which.first))
		return refuse_selection(f);
	if (c->json)
		return json_print(c->out,
				  json_pack("{s:i, s:i, s:I, s:I, s:i}", "reports", (int)r.reports,
					    "failures", (int)r.failures, "recorded",
					    (json_int_t)r.recorded, "known_before",
					    (json_int_t)r.known, "waiting", (int)r.questions),
				  f);
	if (c->quiet)
		return 0;
	fprintf(c->out, _("Reports read: %u. Events recorded: %llu.\n"), r.reports,
		(unsigned long long)r.recorded);
	if (r.failures)
		fprintf(c->out, _("Wipes that FAILED: %u.\n"), r.failures);
	if (r.questions)
		fprintf(c->out, _("Questions to answer: %u. Run trac review.\n"), r.questions);
	if (person_typed_command(c->out))
		import_ask_disks(&caller);
	return 0;
}

static const struct option_row record_option[] = {
	{ "bench", 'b', "NAME", false, N_("only the reports of this bench (wipe station)") },
	{ "own-disks", 0, NULL, false,
	  N_("assume that each unknown disk belongs to the computer on which the wipe ran, except "
	     "USB and removable disks") },
	{ 0 },
};

const struct verb verb_inbox_record = {
	.name = "inbox record",
	.operands = "[N]",
	.summary = N_("record the reports in the inbox"),
	.manual = N_(
		"Imports the reports in the inbox, as trac import does: all reports, report N,\n"
		"or a range such as 2-6. A report without a date gets the date of its arrival.\n"
		"A report that needs a decision is kept for trac review.\n\n"
		"Example:\n"
		"  trac inbox record 2-6"),
	.json = "{\"reports\": N, \"failures\": N, \"recorded\": N, \"known_before\": N,\n"
		" \"waiting\": N items in trac review}",
	.option = record_option,
	.most = 1,
	.run = run_record,
};

static int run_discard(struct context *c, const struct arguments *a, struct fault *f)
{
	struct inbox_selection which;
	struct inbox_result r;
	if (home_check(c->home, f) < 0 || parse_selection(a, &which, f) < 0)
		return -1;
	if (!which.first && (!which.bench || !*which.bench))
		return fault_set(
			f, FAULT_USAGE,
			"specify the reports to discard: a number, a range such as 2-6, or "
			"--bench NAME");
	const int rc = inbox_discard(&(struct import_caller){ c->home, c->french, c->json, NULL },
				     &which, &r, f);
	if (rc < 0)
		return -1;
	if (!r.reports)
		return refuse_selection(f);
	if (c->json)
		return json_print(c->out,
				  json_pack("{s:i, s:i}", "reports", (int)r.reports, "failures",
					    (int)r.failures),
				  f);
	if (!c->quiet)
		fprintf(c->out, _("Reports discarded: %u.\n"), r.reports);
	if (!c->quiet && r.failures)
		wrap_format(c->out,
			    _("Any failed wipe that was already recorded from a report stays on "
			      "record. That disk does not count as erased until it is wiped "
			      "again.\n"));
	return 0;
}

static const struct option_row discard_option[] = {
	{ "bench", 'b', "NAME", false, N_("only the reports of this bench (wipe station)") },
	{ 0 },
};

const struct verb verb_inbox_discard = {
	.name = "inbox discard",
	.operands = "[N]",
	.summary = N_("delete reports from the inbox without recording them"),
	.manual = N_("Deletes report N, a range such as 2-6, or all reports of one wipe station.\n"
		     "Their failed wipes stay on record.\n\n"
		     "Example:\n"
		     "  trac inbox discard 2-6"),
	.json = "{\"reports\": N, \"failures\": N that remain recorded}",
	.option = discard_option,
	.most = 1,
	.run = run_discard,
};

/* --- watching a directory --- */

static int run_watch(struct context *c, const struct arguments *a, struct fault *f)
{
	return home_check(c->home, f) < 0
		       ? -1
		       : inbox_watch(&(struct import_caller){ c->home, c->french, c->json, NULL },
				     a->operand[0], given(a, "once"), !c->quiet, f);
}

static const struct option_row watch_option[] = {
	{ "once", 0, NULL, false, N_("check the directory once, then exit") },
	{ 0 },
};

const struct verb verb_inbox_watch = {
	.name = "inbox watch",
	.operands = "DIR",
	.summary = N_("move the files that wipe stations upload by SFTP into the inbox"),
	.manual = N_(
		"Each subdirectory of DIR receives the uploads of one wipe station. A report is\n"
		"copied to the inbox once it stops changing, and is deleted from DIR an hour\n"
		"later. Other files stay in DIR.\n"
		"The service tracd-inbox runs this command for /var/spool/tracd.\n\n"
		"Example:\n"
		"  trac inbox watch --once /var/spool/tracd"),
	.option = watch_option,
	.least = 1,
	.most = 1,
	.serves = true,
	.run = run_watch,
};
