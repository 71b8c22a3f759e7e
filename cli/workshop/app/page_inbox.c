/* /inbox: lists the waiting reports by bench, and records or discards them. */
#include "cli/workshop/app/page_inbox.h"

#include <stdlib.h>

#include "cli/core/output/text.h"
#include "cli/workshop/app/import.h"
#include "cli/workshop/web/ui.h"

/* The reports of each bench that are listed: failures first, then the newest. */
#define SHOWN_MAX 100

/* The button records only the reports that had arrived when the page was written. */
static void write_button(struct visit *v, const struct inbox *in, const char *bench,
			 const char *text)
{
	char last[24];
	snprintf(last, sizeof last, "%lld", (long long)in->last_number);
	form_about(v, "/inbox", FORM_ONE, "last", last);
	form_hidden(v, "bench", bench);
	html(v, "<button class=\"%s\" data-records>%s</button></form>\n", *bench ? "" : "primary",
	     text);
}

static const char *count_reports(unsigned count)
{
	return ui_text(dngettext("trac", "%u report", "%u reports", count), count);
}

static void record_begin(struct visit *v, const struct inbox *in)
{
	unsigned wipes = 0, failures = 0;
	for (unsigned k = 0; k < in->bench_count; k++) {
		wipes += in->bench[k].wipes;
		failures += in->bench[k].failures;
	}
	struct buffer *sentence = text_new();
	write_format(sentence, "<strong>%s</strong>", count_reports(in->reports.count));
	if (wipes)
		write_format(sentence,
			     dngettext("trac", ", with %u wipe", ", with %u wipes", wipes), wipes);
	if (failures)
		write_format(sentence, dngettext("trac", " (%u failed)", " (%u failed)", failures),
			     failures);
	ui_record_begin(v, text_end(sentence));
	write_button(v, in, "", _("Record all reports"));
}

void inbox_write_card(struct visit *v, const struct inbox *in)
{
	if (!in->bench_count)
		return;
	ui_card_begin(v, _("Reports from benches"), "");
	html(v, "<ul class=\"rows\">\n");
	for (const struct inbox_bench *b = in->bench; b < in->bench + in->bench_count; b++)
		html(v, "<li><p><strong>%s</strong></p>%s</li>\n", foreign(b->name),
		     ui_badge(b->failures ? UI_RISK : UI_PLAIN, "", count_reports(b->count)));
	html(v, "</ul>\n");
	record_begin(v, in);
	html(v, "%s", ui_link("quiet", "", "/inbox", _("View")));
	ui_record_end(v);
	ui_card_end(v);
}

static void write_report(struct visit *v, const struct inbox_report *r)
{
	html(v, "<li>%s<p><strong><code>%s</code></strong> %s <small>%s · %s</small></p>",
	     ui_tile(r->failures ? UI_RISK : UI_PLAIN, r->failures ? ""
						       : r->wipes  ? ICON("device-hdd")
								   : ICON("cpu")),
	     foreign(*r->device ? r->device : r->name),
	     r->failures ? ui_badge(UI_RISK UI_LOUD, "", _("Wipe failed")) : "",
	     foreign(_(r->format)), ui_time(r->received_ms));
	html(v, "<a class=\"button quiet\" href=\"/inbox?discard=%lld\">%s</a>",
	     (long long)r->number, _("Discard…"));
	ui_row_end(v);
}

static void write_bench(struct visit *v, const struct inbox *in, const struct inbox_bench *b)
{
	ui_card_begin(v, foreign(b->name), ui_badge(UI_PLAIN, "", count_reports(b->count)));
	if (b->urgent)
		ui_note(v, UI_RISK, "",
			_("A report of a failed wipe arrived but could not be recorded, so the "
			  "page of the device does not show the failure yet."));
	html(v, "<ul class=\"rows\">\n");
	unsigned shown = 0;
	for (int failed = 1; failed >= 0; failed--) {
		for (unsigned k = b->count; k-- > 0 && shown < SHOWN_MAX;) {
			if ((b->report[k].failures > 0) != failed)
				continue;
			write_report(v, &b->report[k]);
			shown++;
		}
	}
	html(v, "</ul>\n");
	if (shown < b->count) {
		html(v, "<p>");
		html(v, _("Older reports that are not listed: %u."), b->count - shown);
		html(v, "</p>\n");
	}
	if (in->bench_count > 1) {
		html(v, "<div class=\"actions\">");
		write_button(v, in, b->name, _("Record the reports of this bench (wipe station)"));
		html(v, "</div>\n");
	}
	ui_card_end(v);
}

static void write_total(struct visit *v, const struct inbox *in)
{
	html(v, "<section class=\"card next\">\n<h2>%s</h2>\n<p>%s</p>\n",
	     _("These reports are waiting to be recorded"),
	     _("A device counts as erased only after you have recorded its wipe report. A report "
	       "of a failed wipe is recorded automatically when it arrives."));
	record_begin(v, in);
	ui_record_end(v);
	ui_card_end(v);
}

/* Returns false if no such report is waiting. */
static bool ask_discard(struct visit *v, const struct inbox *in, const char *number)
{
	const struct inbox_report *r = in->reports.at;
	unsigned k = 0;
	while (k < in->reports.count && r[k].number != strtoll(number, NULL, 10))
		k++;
	if (k == in->reports.count)
		return false;
	form_about(v, "/inbox", " class=\"card next\"", "discard", number);
	html(v, "<h2>%s</h2>\n<p><code>%s</code> <small>%s · %s</small></p>\n<p>%s</p>\n",
	     _("Discard this report?"), foreign(r[k].device), foreign(r[k].bench),
	     foreign(r[k].name),
	     _("The report will be deleted without being recorded. A failed wipe that was recorded "
	       "automatically when the report arrived remains recorded."));
	html(v,
	     "<div class=\"actions\"><button class=\"primary\" data-records>%s</button>%s</div>\n"
	     "</form>\n",
	     _("Discard the report"), ui_link("quiet", "", "/inbox", _("Close")));
	return true;
}

static int discard(struct visit *v, struct fault *f)
{
	const int64_t number = strtoll(visit_arg(v, "discard"), NULL, 10);
	const struct inbox_selection which = { .first = number, .last = number };
	const struct import_caller c = import_caller_of(v);
	struct inbox_result r;
	return number > 0 && inbox_discard(&c, &which, &r, f) < 0 ? -1 : visit_go(v, "/inbox");
}

static int record(struct visit *v, struct fault *f)
{
	const struct inbox_selection which = { .bench = visit_arg(v, "bench"),
					       .last = strtoll(visit_arg(v, "last"), NULL, 10) };
	struct import_caller c = import_caller_of(v);
	struct import_range recorded = { 0 };
	struct inbox_result r;
	c.recorded = &recorded;
	if (inbox_record(&c, &which, false, &r, f) < 0)
		return -1;
	return visit_go(v, "/inbox?recorded=%llu&questions=%u&%s", (unsigned long long)r.recorded,
			r.questions, import_range_args(recorded));
}

static void write_result(struct visit *v)
{
	const unsigned long questions = strtoul(visit_arg(v, "questions"), NULL, 10);
	if (!*visit_arg(v, "recorded"))
		return;
	html(v, "<div class=\"note %s\" role=\"status\"><p>", questions ? UI_WARN : UI_OK);
	html(v, _("Events recorded: %lu."), strtoul(visit_arg(v, "recorded"), NULL, 10));
	if (questions) {
		html(v, " <a href=\"/import/decide\">");
		html(v, _("Questions to answer: %lu."), questions);
		html(v, "</a>");
	}
	html(v, "</p></div>\n");
	import_write_disk_questions(v);
}

static int web_inbox(struct visit *v, struct fault *f)
{
	struct inbox in;
	if (v->is_post)
		return *visit_arg(v, "discard") ? discard(v, f) : record(v, f);
	const int rc = inbox_load(&in, v->web->c->home, f);
	frame_begin(v, _("Reports from benches"));
	ui_head(v, _("Reports from benches"), "",
		ui_link("", ICON("plug"), "/tokens", _("Connect a bench")));
	write_result(v);
	if (!in.bench_count) {
		html(v, "<div class=\"card\">");
		ui_empty(v, ICON("envelope"), _("The inbox is empty."),
			 _("Connected benches (wipe stations) send their wipe logs and inventories "
			   "here."));
		html(v, "</div>\n");
	} else if (!ask_discard(v, &in, visit_arg(v, "discard"))) {
		write_total(v, &in);
	}
	html(v, "<div class=\"cards\">\n");
	for (unsigned k = 0; k < in.bench_count; k++)
		write_bench(v, &in, &in.bench[k]);
	html(v, "</div>\n");
	frame_end(v);
	inbox_clear(&in);
	return rc;
}

const struct web_page pages_inbox[] = {
	{ "/inbox", WEB_APART, web_inbox },
	{ 0 },
};
