/* /inbox: lists the waiting reports by bench, and records them. */
#include "cli/web/page_inbox.h"

#include <stdlib.h>

#include "cli/import/inbox.h"
#include "cli/output/clock.h"
#include "cli/output/text.h"
#include "cli/web/devices.h"

/* The newest reports of each bench. */
#define SHOWN_MAX 100

/* The button records only the reports that had arrived when the page was written. */
static void write_button(struct visit *v, const struct inbox *in, const char *bench,
			 const char *text)
{
	char last[24];
	snprintf(last, sizeof last, "%lld", (long long)in->last_number);
	form_about(v, "/inbox", FORM_ONE, "last", last);
	form_hidden(v, "bench", bench);
	html(v, "<button class=\"record\">%s</button></form>\n", text);
}

void inbox_write_todo(struct visit *v)
{
	struct fault ignored; /* the page itself reports it */
	struct inbox in;
	if (inbox_load(&in, v->web->c->home, &ignored) == 0 && in.bench_count) {
		todo_begin(v, false, _("Reports from benches"));
		for (unsigned k = 0; k < in.bench_count; k++)
			html(v, "%s%s (%u)", k ? ", " : "", foreign(in.bench[k].name),
			     in.bench[k].count);
		todo_buttons(v);
		write_button(v, &in, "", _("Record all reports"));
		todo_end(v, "/inbox", _("Look"));
	}
	inbox_clear(&in);
}

static void write_bench(struct visit *v, const struct inbox *in, const struct inbox_bench *b)
{
	static const char *const title[] = { N_("Arrival"), N_("Format"), N_("Device"),
					     N_("Wipes"),   N_("Failed"), NULL };
	html(v, "<h2>%s (%u)</h2>\n", foreign(b->name), b->count);
	if (b->urgent)
		frame_note(
			v, "warn",
			_("A failed wipe could not be recorded on arrival, so its device does not "
			  "show it yet."));
	html(v, "<table>\n");
	frame_columns(v, title);
	for (unsigned k = b->count; k-- > 0 && b->count - k <= SHOWN_MAX;) {
		const struct inbox_report *r = &b->report[k];
		char when[TIME_TEXT];
		time_text(r->received_ms, clock_zone(r->received_ms), v->page.french, when);
		html(v, "<tr><td>%s</td><td>%s</td><td>%s</td><td>%u</td><td>%u</td></tr>\n", when,
		     foreign(_(r->format)), *r->device ? device_link(r->device, "") : "", r->wipes,
		     r->failures);
	}
	html(v, "</tbody></table>\n");
	if (in->bench_count > 1)
		write_button(v, in, b->name, _("Record the reports of this bench"));
}

static int record(struct visit *v, struct fault *f)
{
	const struct inbox_selection which = { .bench = visit_arg(v, "bench"),
					       .last = strtoll(visit_arg(v, "last"), NULL, 10) };
	struct context c = *v->web->c;
	struct inbox_result r;
	c.quiet = true;
	if (inbox_record(&c, &which, false, &r, f) < 0)
		return -1;
	return visit_go(v, "/inbox?recorded=%llu&questions=%u", (unsigned long long)r.recorded,
			r.questions);
}

static void write_result(struct visit *v)
{
	const unsigned long questions = strtoul(visit_arg(v, "questions"), NULL, 10);
	if (!*visit_arg(v, "recorded"))
		return;
	html(v, "<p role=\"status\">");
	html(v, _("Events recorded: %lu."), strtoul(visit_arg(v, "recorded"), NULL, 10));
	if (questions) {
		html(v, " <a href=\"/import/decide\">");
		html(v, _("Questions to answer: %lu."), questions);
		html(v, "</a>");
	}
	html(v, "</p>\n");
}

static int web_inbox(struct visit *v, struct fault *f)
{
	struct inbox in;
	if (v->is_post)
		return record(v, f);
	const int rc = inbox_load(&in, v->web->c->home, f);
	frame_titled(v, _("Reports from benches"));
	write_result(v);
	if (in.bench_count)
		write_button(v, &in, "", _("Record all reports"));
	else
		html(v, "<p>%s</p>\n", _("The inbox is empty."));
	for (unsigned k = 0; k < in.bench_count; k++)
		write_bench(v, &in, &in.bench[k]);
	frame_end(v);
	inbox_clear(&in);
	return rc;
}

const struct web_page pages_inbox[] = {
	{ "/inbox", NULL, WEB_APART, web_inbox },
	{ 0 },
};
