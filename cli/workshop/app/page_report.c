/* /report: the activity report as a page, and its two downloads. */
#include "cli/workshop/app/page_report.h"

#include <string.h>

#include "cli/core/output/text.h"
#include "cli/workshop/report/report.h"
#include "cli/workshop/web/ui.h"
#include "proto/calendar/commune.h"
#include "proto/wire/unpack.h"

/* The values of the two lists. A period is otherwise "2026-01/2026-09". The argument "of" is
 * empty, or a letter and a name: "a:SIEG" or "a:" for agreements, "r:76", "d:31,32", "m:alpha". */
#define OTHER_PERIOD "other"
#define NEW_AGREEMENT "new"
#define SEVERAL "several"
#define PAST_YEARS 3

/* --- the address --- */

static const char *period_value(unsigned from, unsigned to)
{
	char first[MONTH_SIZE], last[MONTH_SIZE];
	month_name(from, first);
	month_name(to, last);
	return ui_text("%s/%s", first, last);
}

static const char *subject_value(const struct report_scope *s)
{
	if (s->has_agreement)
		return ui_text("a:%s", s->agreement);
	if (*s->member)
		return ui_text("m:%s", s->member);
	char codes[AREA_SIZE];
	const bool is_region = *s->area == 'R';
	return *s->area ? ui_text("%c:%s", is_region ? 'r' : 'd',
				  area_codes(s->area, is_region, codes))
			: "";
}

const char *report_query(const struct report_scope *s)
{
	return ui_text("period=%s&of=%s", period_value(s->from, s->to), coded(subject_value(s)));
}

static int read_scope(const struct visit *v, struct report_scope *s, struct fault *f)
{
	const char *period = visit_arg(v, "period"), *slash = strchr(period, '/');
	const char *of = visit_arg(v, "of");
	const struct report_choice typed = {
		.from = slash ? ui_text("%.*s", (int)(slash - period), period)
			      : visit_arg(v, "from"),
		.to = slash ? slash + 1 : visit_arg(v, "to"),
		.agreement = strncmp(of, "a:", 2) ? NULL : of + 2,
		.region = strncmp(of, "r:", 2) ? NULL : of + 2,
		.department = !*of                   ? visit_arg(v, "departments")
			      : strncmp(of, "d:", 2) ? NULL
						     : of + 2,
		.member = strncmp(of, "m:", 2) ? NULL : of + 2,
	};
	const int rc = report_scope_read(s, &typed, f);
	s->avoids_empty_period = !*v->rest && !*typed.from && !*typed.to;
	return rc;
}

/* --- the choice of a report --- */

/* Returns whether the option is the chosen one. value and label: foreign. */
static bool write_option(struct visit *v, const char *value, const char *label, const char *chosen)
{
	const bool is_chosen = strcmp(value, chosen) == 0;
	html(v, "<option value=\"%s\"%s>%s</option>\n", foreign(value),
	     is_chosen ? " selected" : "", foreign(label));
	return is_chosen;
}

static bool write_period(struct visit *v, unsigned from, unsigned to, const char *chosen)
{
	char label[REPORT_LABEL_SIZE];
	return write_option(v, period_value(from, to),
			    report_period(from, to, v->page.french, label), chosen);
}

static void write_month(struct visit *v, const char *label, const char *name, unsigned month)
{
	char value[MONTH_SIZE];
	month_name(month, value);
	html(v, "<label>%s <input type=\"month\" name=\"%s\" value=\"%s\" required></label>\n",
	     label, name, value);
}

static void write_periods(struct visit *v, const struct report_scope *s)
{
	const unsigned now = report_this_month(), january = now / 12 * 12;
	char chosen[2 * MONTH_SIZE];
	if (!strcmp(visit_arg(v, "period"), OTHER_PERIOD)) {
		write_month(v, _("First month"), "from", s->from);
		write_month(v, _("Last month"), "to", s->to);
		return;
	}
	snprintf(chosen, sizeof chosen, "%s", period_value(s->from, s->to));
	html(v, "<label>%s <select name=\"period\">\n", _("Period"));
	bool is_listed = write_period(v, january, now, chosen);
	if (now > january)
		is_listed |= write_period(v, january, now - 1, chosen);
	for (unsigned i = 1; i <= PAST_YEARS; i++)
		is_listed |= write_period(v, january - 12 * i, january - 12 * i + 11, chosen);
	if (!is_listed)
		write_period(v, s->from, s->to, chosen);
	write_option(v, OTHER_PERIOD, _("Other months…"), chosen);
	html(v, "</select></label>\n");
}

void agreements_offer(struct visit *v)
{
	struct buffer names = { .max = WEB_PAGE_MAX };
	struct fault ignored; /* a name can still be typed */
	agreements_list(v->web->c->home, &names, &ignored);
	html(v, "<datalist id=\"" AGREEMENTS_LIST "\">\n");
	for (const char *at = NULL; (at = report_next_sentence(&names, at));)
		html(v, "<option value=\"%s\">\n", foreign(at));
	html(v, "</datalist>\n");
	buffer_clear(&names);
}

static int write_agreements(struct visit *v, const struct report *r, const char *chosen,
			    struct fault *f)
{
	struct buffer names = { .max = WEB_PAGE_MAX };
	const int rc = agreements_list(v->web->c->home, &names, f);
	bool is_listed = write_option(v, "", _("All activity"), chosen);
	for (const char *at = NULL; (at = report_next_sentence(&names, at));)
		is_listed |= write_option(v, ui_text("a:%s", at), at, chosen);
	is_listed |= write_option(v, "a:", _("Without an agreement"), chosen);
	if (!is_listed)
		write_option(v, chosen, r->subject, chosen);
	write_option(v, NEW_AGREEMENT, _("New agreement…"), chosen);
	buffer_clear(&names);
	return rc;
}

/* Offers the regions, or the départements, that have a workshop. */
static bool write_places(struct visit *v, const Trac__MembersReply *members, bool of_regions,
			 const char *chosen)
{
	json_t *seen = json_object();
	bool is_listed = false;
	for (size_t i = 0; i < members->n_member; i++) {
		const Trac__Member *m = members->member[i]->member;
		char code[4];
		if (!m || m->role != TRAC__ROLE__WORKSHOP)
			continue;
		commune_department(m->commune ? m->commune : "", code);
		const char *place = of_regions ? department_region(code) : code;
		if (!*place || json_object_get(seen, place))
			continue;
		json_object_set_new(seen, place, json_true());
		is_listed |= of_regions
				     ? write_option(v, ui_text("r:%.2s", place), place + 3, chosen)
				     : write_option(v, ui_text("d:%s", code),
						    ui_text("%s (%s)", department_name(code), code),
						    chosen);
	}
	json_decref(seen);
	return is_listed;
}

static int write_territories(struct visit *v, const struct report *r, const char *chosen,
			     struct fault *f)
{
	Trac__Reply *reply = client_ask_plain(v->web->c->home, TRAC__REQUEST__BODY_MEMBERS,
					      TRAC__REPLY__BODY_MEMBERS, f);
	if (!reply)
		return -1;
	const Trac__MembersReply *members = reply->members;
	write_option(v, "", _("The whole network"), chosen);
	const bool is_region = write_places(v, members, true, chosen);
	if (!write_places(v, members, false, chosen) && !is_region && *r->scope.area)
		write_option(v, chosen, r->subject, chosen);
	write_option(v, SEVERAL, _("Several départements…"), chosen);
	for (size_t i = 0; i < members->n_member; i++) {
		const Trac__Member *m = members->member[i]->member;
		if (m && m->role == TRAC__ROLE__WORKSHOP)
			write_option(v, ui_text("m:%s", m->name),
				     m->title && *m->title ? m->title : m->name, chosen);
	}
	unpack_free(reply);
	return 0;
}

static int write_filter(struct visit *v, const struct report *r, struct fault *f)
{
	char chosen[AREA_SIZE + 2];
	snprintf(chosen, sizeof chosen, "%s", subject_value(&r->scope));
	html(v, "<form class=\"filter\" action=\"/report\" aria-label=\"%s\">\n",
	     _("Choice of the report"));
	write_periods(v, &r->scope);
	if (!strcmp(visit_arg(v, "of"), SEVERAL)) {
		html(v,
		     "<label>%s <input name=\"departments\" required autofocus></label>\n"
		     "<button>%s</button>\n</form>\n",
		     _("Départements, such as 31, 32, 81"), _("Show"));
		return 0;
	}
	html(v, "<label>%s <select name=\"of\">\n", r->is_hub ? _("Territory") : _("Agreement"));
	const int rc = r->is_hub ? write_territories(v, r, chosen, f)
				 : write_agreements(v, r, chosen, f);
	html(v, "</select></label>\n<button>%s</button>\n</form>\n", _("Show"));
	return rc;
}

/* --- the report --- */

/* Cells and labels are our own texts. */
static const char *number_of(const struct report_cell *cell)
{
	return !*cell->text
		       ? "–"
		       : ui_text("%s%s", report_cell_is_minimum(cell) ? "≥\u00a0" : "", cell->text);
}

static const char *brief_of(const struct report_cell *cell)
{
	return !*cell->text && *cell->more ? cell->more : number_of(cell);
}

static void write_figures(struct visit *v, const struct report_table *t)
{
	html(v, "<ul class=\"figures many\">\n");
	for (const struct report_row *row = t->row; row < t->row + t->rows; row++) {
		if (row->is_detail)
			continue;
		html(v, "<li data-figure=\"%s\">%s <strong>%s", row->id, row->label,
		     number_of(row->cell));
		if (*row->cell->more)
			html(v, " <small>%s</small>", row->cell->more);
		html(v, "</strong>");
		if (t->columns > 1)
			html(v, " <small>%s%s%s</small>", t->column[1].title, _(": "),
			     brief_of(&row->cell[1]));
		html(v, "</li>\n");
	}
	html(v, "</ul>\n");
}

static void write_table(struct visit *v, const struct report_table *t)
{
	html(v, "<div class=\"table\" role=\"region\" aria-label=\"%s\" tabindex=\"0\">", t->title);
	html(v, "<table id=\"%s\">\n<caption class=\"unseen\">%s</caption>\n", t->id, t->title);
	html(v, "<thead><tr><th scope=\"col\">%s</th>", t->heading);
	for (unsigned i = 0; i < t->columns; i++)
		html(v, "<th scope=\"col\" class=\"num\">%s</th>", t->column[i].title);
	html(v, "</tr></thead>\n<tbody>\n");
	bool is_in_foot = false;
	for (const struct report_row *row = t->row; row < t->row + t->rows; row++) {
		if (row->is_detail)
			continue;
		if (row->is_total && !is_in_foot)
			html(v, "</tbody><tfoot>\n");
		is_in_foot |= row->is_total;
		const char *format = is_in_foot && !row->is_total ? "small" : "span";
		html(v, "<tr><th scope=\"row\"><%s>%s</%s></th>", format, foreign(row->label),
		     format);
		for (unsigned i = 0; i < t->columns; i++)
			html(v, "<td class=\"num\"><%s>%s</%s></td>", format,
			     number_of(&row->cell[i]), format);
		html(v, "</tr>\n");
	}
	html(v, "</%s></table></div>\n", is_in_foot ? "tfoot" : "tbody");
	if (t->note)
		html(v, "<small>%s</small>\n", t->note);
}

static const char *link_to(const struct report *r, const char *page, const char *anchor,
			   const char *text)
{
	return ui_link("quiet", "",
		       ui_text("/report/%s?%s%s", page, foreign(report_query(&r->scope)), anchor),
		       text);
}

static void write_card(struct visit *v, const struct report_table *t, const char *aside,
		       const char *empty)
{
	ui_card_begin(v, t->title, aside);
	if (t->rows)
		write_table(v, t);
	else
		html(v, "<p>%s</p>\n", empty);
	ui_card_end(v);
}

static void write_money(struct visit *v, const struct report *r)
{
	const struct report_table *balance = &r->table[REPORT_BALANCE];
	if (r->is_hub && !r->table[REPORT_COSTS].rows)
		return;
	html(v, "<div class=\"%s\">\n", balance->rows ? "cols" : "stack");
	write_card(v, &r->table[REPORT_COSTS],
		   r->is_hub ? "" : link_to(r, "add", "#cost", _("Add a cost…")),
		   _("No cost is recorded for this period."));
	if (balance->rows)
		write_card(v, balance, link_to(r, "agreement", "", _("Change…")), "");
	html(v, "</div>\n");
}

static void write_hand_overs(struct visit *v, const struct report *r)
{
	const struct report_table *months = &r->table[REPORT_MONTHS];
	const struct report_table *places = &r->table[REPORT_PLACES];
	if (!months->rows)
		return;
	html(v, "<div class=\"%s\">\n", places->rows ? "cols" : "stack");
	ui_card_begin(v, months->title, "");
	if (r->is_compared) {
		report_chart(v, months, r->scope.from);
		html(v, "<details><summary>%s</summary>\n", _("See the figures month by month"));
	}
	write_table(v, months);
	html(v, "%s", r->is_compared ? "</details>\n" : "");
	ui_card_end(v);
	if (places->rows)
		write_card(v, places, "", "");
	html(v, "</div>\n");
}

static void write_gaps(struct visit *v, const struct report *r)
{
	if (!r->gaps.used)
		return;
	html(v, "<div class=\"note warn\"><p><b>%s%s</b>", _("Missing data"), _(": "));
	for (const char *at = NULL; (at = report_next_sentence(&r->gaps, at));)
		html(v, "%s ", foreign(at));
	html(v, "</p>%s</div>\n",
	     r->is_hub ? ui_link("quiet", "", "/region", _("See the workshops"))
		       : link_to(r, "add", "", _("Complete")));
}

static void write_head(struct visit *v, const struct report *r)
{
	static const char download[] =
		"<a class=\"button %s\" href=\"/report/%s?%s\" download%s>%s</a>\n";
	const char *query = foreign(report_query(&r->scope));
	struct buffer *actions = text_new();
	if (*r->scope.agreement && !r->table[REPORT_BALANCE].rows)
		write_format(actions, "%s ", link_to(r, "agreement", "", _("Budget…")));
	if (!r->is_hub)
		write_format(actions, "%s ",
			     link_to(r, "add", "", _("Add training or satisfaction…")));
	write_format(actions, download, "", "workbook", query, ICON("download"), _("Spreadsheet"));
	if (r->is_hub)
		write_format(actions, download, "", "public", query, ICON("download"),
			     _("PDF for the public"));
	write_format(actions, download, "primary", "pdf", query, ICON("file-earmark-check"),
		     _("Create the signed PDF"));
	ui_head(v, _("Activity report"), r->comparison, text_end(actions));
}

static int write_page(struct visit *v, const struct report *r, struct fault *f)
{
	frame_begin(v, _("Activity report"));
	write_head(v, r);
	if (write_filter(v, r, f) < 0)
		return -1;
	if (r->confidential)
		html(v, "<div class=\"note\"><p>%s</p></div>\n", r->confidential);
	write_figures(v, &r->table[REPORT_FIGURES]);
	write_gaps(v, r);
	if (r->table[REPORT_WORKSHOPS].rows)
		write_card(v, &r->table[REPORT_WORKSHOPS], "", "");
	if (r->table[REPORT_STOCK].rows)
		write_card(v, &r->table[REPORT_STOCK], "", "");
	write_money(v, r);
	write_hand_overs(v, r);
	if (r->table[REPORT_PRESCRIBERS].rows)
		write_card(v, &r->table[REPORT_PRESCRIBERS], "", "");
	ui_card_begin(v, _("How the numbers are counted"),
		      ui_text("<small>%s</small>",
			      _("\"–\" means not known or not recorded. \"≥\" means at least.")));
	for (const char *at = NULL; (at = report_next_sentence(&r->method, at));)
		html(v, "<p>%s</p>\n", foreign(at));
	ui_card_end(v);
	frame_end(v);
	return 0;
}

static int write_file(struct visit *v, const struct report *r, struct fault *f)
{
	const bool is_pdf = strcmp(v->rest, "workbook") != 0;
	char from[MONTH_SIZE], to[MONTH_SIZE];
	if ((is_pdf ? report_pdf(v->web->c->home, r, &v->out, f) : report_book(r, &v->out, f)) < 0)
		return -1;
	month_name(r->scope.from, from);
	month_name(r->scope.to, to);
	snprintf(v->type, sizeof v->type, "%s",
		 is_pdf ? "application/pdf"
			: "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet");
	snprintf(v->file, sizeof v->file, "%s-%s-%s%s.%s", say(&v->page, "bilan", "report"), from,
		 to, r->confidential ? say(&v->page, "-confidentiel", "-confidential") : "",
		 is_pdf ? "pdf" : "xlsx");
	return 0;
}

static int web_report(struct visit *v, struct fault *f)
{
	struct report_scope scope;
	if (read_scope(v, &scope, f) < 0)
		return -1;
	if (!strcmp(v->rest, "agreement") || !strcmp(visit_arg(v, "of"), NEW_AGREEMENT))
		return report_show_agreement(v, &scope, f);
	const bool is_adding = !strcmp(v->rest, "add");
	scope.is_public = !strcmp(v->rest, "public");
	const bool is_file = scope.is_public || !strcmp(v->rest, "pdf")
			     || !strcmp(v->rest, "workbook");
	if (*v->rest && !is_adding && !is_file)
		return fault_set(f, FAULT_ABSENT, "there is no page at this address");
	struct report *r = report_make(v->web->c->home, &scope, v->page.french, f);
	if (!r)
		return -1;
	const int rc = is_adding ? report_show_add(v, &scope, &r->gaps, f)
		       : is_file ? write_file(v, r, f)
				 : write_page(v, r, f);
	report_destroy(r);
	return rc;
}

const struct web_page pages_report[] = {
	{ "/report", WEB_APART, web_report },
	{ 0 },
};
