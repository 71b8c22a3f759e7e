/* trac report: prints the activity report, or writes its files. */
#include "cli/core/output/files.h"
#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/text.h"
#include "cli/terminal/verb.h"
#include "cli/terminal/wrap.h"
#include "cli/workshop/documents/pdf.h"
#include "cli/workshop/report/report.h"

static int print_table(struct context *c, const struct report_table *from, struct fault *f)
{
	char text[REPORT_CELL_SIZE];
	struct text_table t;
	if (from->rows == 0)
		return 0;
	fprintf(c->out, "\n%s\n", from->title);
	table_start(&t);
	table_column(&t, from->heading, COLUMN_WRAP);
	for (unsigned i = 0; i < from->columns; i++)
		table_column(&t, from->column[i].title, COLUMN_RIGHT);
	for (const struct report_row *row = from->row; row < from->row + from->rows; row++) {
		if (row->is_detail)
			continue;
		table_line(&t);
		table_cell(&t, "%s", safe(row->label));
		for (unsigned i = 0; i < from->columns; i++)
			table_cell(&t, "%s", report_cell_text(&row->cell[i], text));
	}
	const int rc = table_print(&t, c->out, f);
	if (from->note)
		wrap_print(c->out, from->note, 0, 0);
	return rc;
}

static void print_sentences(struct context *c, const char *title, const struct buffer *sentences)
{
	if (sentences->used)
		fprintf(c->out, "\n%s\n", title);
	for (const char *at = NULL; (at = report_next_sentence(sentences, at));) {
		fputs("- ", c->out);
		wrap_print(c->out, at, 2, 2);
	}
}

static int print(struct context *c, const struct report *r, struct fault *f)
{
	fprintf(c->out, "%s · %s\n", safe(r->subject), r->period);
	if (r->confidential)
		wrap_print(c->out, r->confidential, 0, 0);
	for (unsigned i = 0; i < REPORT_TABLES; i++) {
		if (print_table(c, &r->table[i], f) < 0)
			return -1;
	}
	print_sentences(c, _("Missing data"), &r->gaps);
	print_sentences(c, _("How the numbers are counted"), &r->method);
	return 0;
}

static int write_file(struct context *c, const struct report *r, const char *path, bool is_pdf,
		      struct fault *f)
{
	struct buffer b = { .max = PDF_BYTES_MAX };
	if (!path)
		return 0;
	int rc = is_pdf ? report_pdf(c->home, r, &b, f) : report_book(r, &b, f);
	if (rc == 0)
		rc = client_check_operation(f);
	if (rc == 0)
		rc = file_write(path, (struct span){ b.data, b.used },
				r->confidential ? 0600 : 0644, FILE_REPLACE, f);
	buffer_clear(&b);
	if (rc == 0 && !c->json && !c->quiet)
		wrap_format(c->err,
			    is_pdf ? _("%s: the signed report, which trac verify can check\n")
				   : _("%s: the report as a workbook\n"),
			    safe(path));
	return rc;
}

/* --- the command --- */

static int save_terms(struct context *c, const struct arguments *a, const struct report_scope *s,
		      struct fault *f)
{
	const struct agreement_terms terms = { given(a, "budget"), given(a, "advance"),
					       given(a, "with-tax") != NULL };
	if (!terms.euros && (terms.advance_percent || terms.has_tax))
		return fault_set(f, FAULT_USAGE,
				 "--advance and --with-tax describe a budget. Add --budget");
	return terms.euros ? agreement_save(c->home, s->agreement, s->to / 12, &terms, f) : 0;
}

static int run(struct context *c, const struct arguments *a, struct fault *f)
{
	const struct report_choice typed = { given(a, "from"),      given(a, "to"),
					     given(a, "agreement"), given(a, "department"),
					     given(a, "member"),    given(a, "region") };
	const char *pdf = given(a, "pdf"), *book = given(a, "workbook");
	struct report_scope scope;
	if (report_scope_read(&scope, &typed, f) < 0 || save_terms(c, a, &scope, f) < 0)
		return -1;
	scope.is_public = given(a, "public");
	struct report *r = report_make(c->home, &scope, c->french, f);
	int rc = !r || write_file(c, r, pdf, true, f) < 0 ? -1 : write_file(c, r, book, false, f);
	if (rc == 0 && c->json)
		rc = json_print(c->out, report_json(r), f);
	else if (rc == 0 && !pdf && !book)
		rc = print(c, r, f);
	report_destroy(r);
	return rc;
}

static const struct option_row option[] = {
	{ "from", 0, "YYYY-MM", false,
	  N_("the first month (default: January of the last month's year)") },
	{ "to", 0, "YYYY-MM", false, N_("the last month (default: the last complete month)") },
	{ "agreement", 0, "NAME", false,
	  N_("at a workshop: count only its activity under this agreement, or under none if NAME "
	     "is empty") },
	{ "region", 0, "R", false, N_("on a hub: count only workshops in this region") },
	{ "department", 0, "D", false, N_("on a hub: count only workshops in these départements") },
	{ "member", 0, "NAME", false, N_("on a hub: count only the activity of this member") },
	{ "public", 0, NULL, false,
	  N_("on a hub: give the numbers of the open data, which anybody may read") },
	{ "pdf", 0, "FILE", false, N_("write the report as a signed PDF") },
	{ "workbook", 0, "FILE", false, N_("write the report as a workbook (.xlsx)") },
	{ "budget", 0, "EUROS", false,
	  N_("save the agreement's budget for the year in which the period ends; 0 removes it") },
	{ "advance", 0, "PERCENT", false,
	  N_("with --budget: the share that is paid in advance (default: 40)") },
	{ "with-tax", 0, NULL, false,
	  N_("with --budget: it covers the costs recorded with tax, not those before tax") },
	{ NULL, 0, NULL, false, NULL },
};

const struct verb verb_report = {
	.name = "report",
	.operands = "",
	.summary = N_("make an activity report for a funder"),
	.manual = N_(
		"Reports a period with the numbers of trac indicators, and compares it with\n"
		"the same months one year earlier. A workshop reports its own activity. A hub\n"
		"reports the network, with one line for each workshop. That report is\n"
		"confidential, unless you add --public.\n\n"
		"A device belongs to the agreement under which it was received. Costs before\n"
		"tax and costs with tax are never added up or converted.\n\n"
		"Example:\n"
		"  trac report --to 2026-09 --agreement SIEG --pdf report.pdf"),
	.json = "{\"from\", \"to\", \"agreement\", \"region\", \"department\", \"member\": string or null,\n"
		" \"figures\", \"stock\", \"balance\":\n"
		"   [{\"id\", \"unit\", \"period\": VALUE, \"earlier\": VALUE}],\n"
		" \"costs\": [{\"id\", \"unit\", \"before_tax\": VALUE, \"with_tax\": VALUE}],\n"
		" \"confidential\": bool,\n"
		" \"months\", \"workshops\", and \"communes\" or \"departments\": [{\"id\", \"unit\",\n"
		"   \"given\": VALUE, \"low_income\": VALUE, \"given_earlier\": VALUE}],\n"
		" \"prescribers\": [{\"id\", \"unit\", \"name\", \"requests_met\": VALUE}]}\n"
		"VALUE: {\"value\": string or null,\n"
		"   \"status\": \"exact\", \"at_least\", \"unknown\" or \"secret\"}",
	.option = option,
	.run = run,
};
