/* trac export: reads the selection and the format, and opens the output. */
#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <strings.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cli/core/output/files.h"
#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/text.h"
#include "cli/render/indicator_options.h"
#include "cli/terminal/complete.h"
#include "cli/terminal/verb.h"
#include "cli/workshop/export/export.h"
#include "daemon/common/memory.h"
#include "proto/event/check.h"
#include "store/files/huge_pages.h"

struct exporting {
	struct context *c;
	struct export_choice choice;
	const char *as, *path; /* path NULL: standard output */
	struct file_new file;  /* of path */
	FILE *out;
	char own[MEMBER_NAME_MAX + 1]; /* choice.member may point to it. */
};

static bool ends_in(const char *text, const char *end)
{
	const size_t size = strlen(text), tail = strlen(end);
	return size >= tail && !strcasecmp(text + size - tail, end);
}

static int check_feed_options(const struct arguments *a, struct fault *f)
{
	bool is_valid = a->count && !strcmp(a->operand[0], "events") && given(a, "after");
	for (unsigned i = 0; i < a->given_count; i++)
		is_valid &= !strcmp(a->given[i].name, "after") || !strcmp(a->given[i].name, "wait");
	return is_valid ? 0
			: fault_set(f, FAULT_USAGE,
				    "--after can only be used like this: trac export events "
				    "--after CURSOR [--wait]. CURSOR is the position that the "
				    "previous export printed; the first time, use \"start\" or "
				    "\"now\"");
}

static int open_out(struct exporting *e, struct fault *f)
{
	e->out = e->c->out;
	if (!e->path && !strcmp(e->as, "xlsx") && isatty(fileno(e->out)))
		return fault_set(f, FAULT_USAGE,
				 "a workbook cannot be printed to the terminal. "
				 "Specify a file with -o FILE.xlsx");
	if (!e->path)
		return 0;
	if (file_begin(&e->file, e->path, 0600, FILE_REPLACE, f) < 0)
		return -1;
	memory_set_temporary_file(e->file.temporary);
	const int fd = fcntl(e->file.fd, F_DUPFD_CLOEXEC, 0);
	e->out = fd < 0 ? NULL : fdopen(fd, "w");
	if (e->out)
		return 0;
	fault_set(f, FAULT_IO, "%s: cannot be written: %s", e->path, strerror(errno));
	memory_set_temporary_file(NULL);
	file_drop(&e->file);
	return -1;
}

static int close_out(struct exporting *e, int rc, struct fault *f)
{
	const bool bad = ferror(e->out) || fflush(e->out) != 0;
	if (rc == 0 && bad)
		rc = fault_set(f, FAULT_IO, "%s could not be written: is the disk full?",
			       e->path ? e->path : "the output");
	if (!e->path)
		return rc;
	fclose(e->out);
	memory_set_temporary_file(NULL);
	if (rc == 0)
		return file_end(&e->file, f);
	file_drop(&e->file);
	return -1;
}

static int read_choice(struct exporting *e, const struct arguments *a, struct fault *f)
{
	const char *of = a->count ? a->operand[0] : "devices";
	const char *from = given(a, "from"), *to = given(a, "to");
	struct export_choice *c = &e->choice;
	const bool devices = !strcmp(of, "devices") || !strcmp(of, "appareils");
	c->events = !strcmp(of, "events") || !strcmp(of, "événements") || !strcmp(of, "evenements");
	c->reuse = !strcmp(of, "reuse") || !strcmp(of, "réemploi") || !strcmp(of, "reemploi");
	c->home = e->c->home;
	c->is_quiet = e->c->quiet;
	c->donor = given(a, "donor");
	c->lot = given(a, "lot");
	c->member = given(a, "member");
	if (!devices && !c->events && !c->reuse)
		return fault_set(f, FAULT_USAGE,
				 "cannot export \"%s\". Choose devices, events or "
				 "reuse",
				 quote_text(of).text);
	if ((from && asked_month("from", from, c->from, f) < 0)
	    || (to && asked_month("to", to, c->to, f) < 0))
		return -1;
	return !from || !to || strcmp(c->from, c->to) <= 0
		       ? 0
		       : fault_set(f, FAULT_USAGE, "--from %s is after --to %s", from, to);
}

static int run(struct context *c, const struct arguments *a, struct fault *f)
{
	struct exporting e = { .c = c, .as = given(a, "as"), .path = given(a, "output") };
	if (given(a, "after") || given(a, "wait"))
		return check_feed_options(a, f) < 0 ? -1
						    : feed_write(c->home, given(a, "after"),
								 given(a, "wait"), c->out, f);
	huge_pages_for_heap();
	if (!e.as)
		e.as = e.path && ends_in(e.path, ".xlsx")  ? "xlsx"
		       : e.path && ends_in(e.path, ".csv") ? "csv"
							   : "json";
	if (read_choice(&e, a, f) < 0)
		return -1;
	if (e.choice.reuse && !given(a, "as") && !strcmp(e.as, "json") && (e.path || !c->json))
		e.as = "csv";
	if (e.choice.reuse && (!strcmp(e.as, "json") || !strcmp(e.as, "epcis")))
		return fault_set(f, FAULT_USAGE,
				 "trac export reuse cannot write JSON or EPCIS. "
				 "Set --as to csv, xlsx, or the name of a table "
				 "template");
	if (e.choice.reuse && !e.choice.member && !given(a, "donor") && !given(a, "lot"))
		e.choice.member = asked_default_member(c, e.own);
	if (open_out(&e, f) < 0)
		return -1;
	e.choice.out = e.out;
	e.choice.shows_progress = !c->quiet && !c->json && (e.path || !isatty(fileno(e.out)));
	const struct export_format format = {
		.name = e.as,
		.is_workbook = !strcmp(e.as, "xlsx") || (e.path && ends_in(e.path, ".xlsx")),
		.french = c->french,
	};
	const int rc = close_out(&e, export_write(&e.choice, &format, f), f);
	if (rc == 0 && e.path && c->json)
		return json_print(c->out, json_pack("{s:o}", "file", json_path(e.path)), f);
	if (rc == 0 && e.path && !c->quiet)
		fprintf(c->out, _("%s: written\n"), safe(e.path));
	return rc;
}

static void complete(const struct completion *request)
{
	static const char *const formats[] = { "json", "csv", "xlsx", "epcis" };
	if (!complete_is_option(request, "as"))
		return;
	for (size_t i = 0; i < sizeof formats / sizeof *formats; i++)
		complete_offer(request, formats[i]);
}

static const struct option_row option[] = {
	{ "as", 'a', "FORMAT", false,
	  N_("json (one object per line), csv, xlsx, epcis, or a partner's template") },
	{ "donor", 'd', "SIRET", false,
	  N_("only devices of this donor: its SIRET, SIREN, RNA or name") },
	{ "lot", 'l', "LOT", false, N_("only devices of this lot") },
	{ "from", 0, "YYYY-MM", false, N_("the first month to include") },
	{ "to", 0, "YYYY-MM", false, N_("the last month to include") },
	{ "member", 0, "NAME", false, N_("only the devices or events that this member recorded") },
	{ "output", 'o', "FILE", false,
	  N_("write to this file; its extension sets the default "
	     "format") },
	{ "after", 0, "CURSOR", false,
	  N_("export only events stored after this cursor, which the previous export printed; the "
	     "first time, use \"start\" or \"now\"") },
	{ "wait", 0, NULL, false, N_("with --after: wait until there is an event") },
	{ NULL, 0, NULL, false, NULL },
};

const struct verb verb_export = {
	.name = "export",
	.operands = "[devices|events|reuse]",
	.most = 1,
	.summary = N_("export devices or events for other software"),
	.manual = N_("Exports devices or events as JSON, CSV, a workbook or EPCIS (events only).\n"
		     "Personal fields are never exported. Texts typed at this workshop, such as "
		     "lot\n"
		     "names, may be exported in full: check them for names.\n\n"
		     "--from and --to give a range of months, and select the devices that have an\n"
		     "event in it. --member selects those with an event recorded by that member.\n"
		     "\n"
		     "A template (CSV or a workbook) defines the table that a partner expects.\n"
		     "Line 1 has the column titles. Line 2 has the field for each column, such as\n"
		     "serial, model or graded.grade. An optional line 3 translates values:\n"
		     "reuse=Réemploi|weee=DEEE. Store CSV templates in the subdirectory export of\n"
		     "the data directory.\n\n"
		     "\"trac export reuse\" writes the quarterly report for an éco-organisme (a "
		     "French\n"
		     "body that organises reuse and recycling). The report's columns, equipment\n"
		     "categories and default weights are only proposals, which that body must\n"
		     "accept. To change them, copy eco-organisme.csv and usual-weights.csv from\n"
		     "/usr/share/tracd/export to your export subdirectory, and edit the copies in "
		     "a\n"
		     "spreadsheet.\n\n"
		     "Example:\n"
		     "  trac export devices --from 2026-01 -o devices.xlsx"),
	.json = "One object per line: a device as in trac show --json, or an EVENT\n"
		"with the \"identifiers\" of its device.\n"
		"With --after: one EVENT per line, as in GET /events, then {\"cursor\"},\n"
		"with \"restarted\" after a restore\n"
		"With --output: {\"file\"}",
	.option = option,
	.run = run,
	.complete = complete,
};
