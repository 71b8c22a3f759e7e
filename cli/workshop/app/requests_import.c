/* /requests/import: sheet.js sends a list twice, first to check it and then to record it. */
#include "cli/workshop/app/page_requests.h"

#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#include "cli/core/output/text.h"
#include "cli/core/wording/device_type.h"
#include "cli/workshop/app/form.h"
#include "cli/workshop/files/map.h"
#include "cli/workshop/import/import.h"
#include "cli/workshop/requests/requests.h"

#define REFUSED_SHOWN 100

/* The list has names, so it is written to no disk. */
static int import_body(const struct visit *v, struct request_import *im, struct fault *f)
{
	char path[sizeof "/proc/self/fd/" + 12];
	const int fd = memfd_create("list", MFD_CLOEXEC);
	snprintf(path, sizeof path, "/proc/self/fd/%d", fd);
	const int rc = fd >= 0 && write(fd, v->body.data, v->body.size) == (ssize_t)v->body.size
			       ? request_import_run(im, path, f)
			       : fault_set(f, FAULT_IO, "%s: %s", path, strerror(errno));
	if (fd >= 0)
		close(fd);
	return rc;
}

static void write_result(struct visit *v, const struct request_import *im)
{
	const size_t refused = json_array_size(im->refused);
	struct buffer *text = text_new();
	request_import_describe(im, text);
	ui_card_begin(v, im->is_dry_run ? _("Nothing is recorded yet") : _("The list is imported"),
		      "");
	frame_lines(v, (char *)text_end(text));
	if (refused)
		ui_note(v, UI_WARN, ui_text(_("Rows that are refused: %zu."), refused),
			_("Correct them, and import the whole list again."));
	for (size_t i = 0; i < refused && i < REFUSED_SHOWN; i++) {
		const json_t *row = json_array_get(im->refused, i);
		html(v, "<p>%s</p>\n",
		     ui_text(_("Line %d: %s\n"), (int)number_in(row, "line"),
			     foreign(text_in(row, "reason"))));
	}
	html(v, "<div class=\"actions\">");
	if (im->is_dry_run && (im->count[ROW_RECORDED] || im->count[ROW_UPDATED]))
		html(v, "<button class=\"primary\" data-records data-sheet-record%s>%s</button>",
		     ICON("check-lg"), _("Record the list"));
	html(v, "%s</div>\n",
	     ui_link("", "",
		     im->list && im->list->has_devices ? "/requests?show=partners" : "/requests",
		     _("Back to the requests")));
	ui_card_end(v);
}

/* --- answers about one file, which sheet.js drops when another file is chosen --- */

static void write_option(struct visit *v, const char *name, const char *value, const char *label)
{
	html(v, "<option value=\"%s\"%s>%s</option>", foreign(value),
	     strcmp(visit_arg(v, name), value) ? "" : " selected", label);
}

static void begin_select(struct visit *v, const char *name, const char *label, const char *usual)
{
	html(v, "<label>%s<select name=\"%s\" data-of-file>", label, name);
	write_option(v, name, "", usual);
}

static const char *name_field(const char *field)
{
	static const char *const name[][2] = {
		{ "person", N_("Household") },
		{ "first_name", N_("First name") },
		{ "prescriber", N_("Prescriber") },
		{ "device_type", N_("Device") },
		{ "public", N_("Target group") },
		{ "urgent", N_("Urgency") },
		{ "requested_on", N_("Date of the request") },
		{ "handed_on", N_("Date of the hand-over") },
		{ "commune", N_("Household's commune") },
		{ "priority_district", N_("Priority district") },
		{ "charter_signed", N_("Charter signed") },
		{ "reference", N_("Prescriber's reference") },
		{ "contact", N_("Contact") },
		{ "note", N_("Note") },
		{ "status", N_("State") },
		{ "serial", N_("Serial number") },
	};
	for (size_t i = 0; i < sizeof name / sizeof *name; i++) {
		if (!strcmp(field, name[i][0]))
			return _(name[i][1]);
	}
	return "IMEI";
}

static void write_column(struct visit *v, const struct column *c, unsigned number)
{
	const char *name = ui_text("c%u", number);
	const bool is_read = !c->passed || c->passed == PASSED_TWICE;
	html(v, "<input type=\"hidden\" name=\"t%u\" value=\"%s\" data-of-file>", number,
	     foreign(c->title));
	begin_select(v, name,
		     ui_text("<span>%s</span> <small>%s</small>", foreign(c->title),
			     foreign(c->sample[0].text)),
		     c->is.is_mapped ? _("as its title says")
		     : is_read       ? name_field(c->is.field)
				     : _("not recorded"));
	for (const char *const *field = request_columns; *field; field++)
		write_option(v, name, *field, name_field(*field));
	write_option(v, name, "-", _("not recorded"));
	html(v, "</select></label>\n");
}

static void write_reading(struct visit *v, const struct request_import *im, bool has_failed)
{
	const struct list *l = &im->list->list;
	if (l->source.sheets > 1) {
		begin_select(v, "sheet", _("Which sheet has the list?"), "");
		for (unsigned i = 0; i < l->source.sheets; i++)
			write_option(v, "sheet", l->source.sheet[i].name,
				     foreign(l->source.sheet[i].name));
		html(v, "</select></label>\n");
	}
	if (im->has_ambiguous_dates) {
		begin_select(v, "date-order", _("What comes first in the dates?"), "");
		write_option(v, "date-order", "day-first", _("the day (French order)"));
		write_option(v, "date-order", "month-first", _("the month (American order)"));
		html(v, "</select></label>\n");
	}
	if (!l->columns)
		return;
	html(v, "<details%s><summary>%s</summary><div class=\"stack\">\n",
	     has_failed || im->map.column.count ? " open" : "", _("What each column contains"));
	for (unsigned i = 0; i < l->columns; i++) {
		if (*l->column[i].title && l->column[i].filled)
			write_column(v, &l->column[i], i);
	}
	html(v, "</div></details>\n");
}

static int read_answers(struct visit *v, struct request_import *im, struct fault *f)
{
	char name[16];
	const char *order = visit_arg(v, "date-order");
	im->sheet = *visit_arg(v, "sheet") ? visit_arg(v, "sheet") : NULL;
	for (unsigned i = 0; i < CSV_COLUMNS_MAX; i++) {
		snprintf(name, sizeof name, "t%u", i);
		const char *title = visit_arg(v, name);
		*name = 'c';
		if (*title && *visit_arg(v, name)
		    && map_add_column(&im->map, title, visit_arg(v, name), f) < 0)
			return -1;
	}
	return dates_parse_option(*order ? order : NULL, &im->dates, f);
}

/* --- the page --- */

static void write_form(struct visit *v, const struct fields *defaults,
		       const struct request_import *im, bool has_failed)
{
	const char *chosen = fields_value(defaults, "device_type"), *word;
	form_begin(v, "/requests/import",
		   ui_text(" class=\"card next\" data-sheet=\"%d\" data-large=\"%s\"", WEB_BODY_MAX,
			   _("This file is too large. Save the list alone, as CSV.")));
	html(v, "<h2>%s</h2>\n<div class=\"stack\">\n<p>%s</p>\n<p>%s</p>\n", _("Choose a list"),
	     _("A prescriber's list has the columns Name, Device, Public and Date."),
	     _("A partner's list has the columns Serial number, Date, Name and Public."));
	form_write_prescriber(v, defaults, _("Prescriber, if the list does not say"));
	html(v, "<label>%s<select name=\"" ANSWER "device_type\"><option value=\"\">%s</option>",
	     _("Device, if the list does not say"), _("not known"));
	for (int i = 1; (word = word_of(&trac__device_type__descriptor, i, false)); i++)
		html(v, "<option value=\"%s\"%s>%s</option>", word,
		     chosen && !strcmp(chosen, word) ? " selected" : "", device_type_name(word));
	html(v,
	     "</select></label>\n<label>%s<input type=\"file\" accept=\".csv,.xlsx,.ods,.txt\">"
	     "</label>\n",
	     _("File (Excel, OpenDocument or CSV)"));
	if (im->list && im->is_dry_run)
		write_reading(v, im, has_failed);
	html(v, "</div>\n</form>\n");
}

int requests_show_import(struct visit *v, struct fault *f)
{
	struct fields defaults = { 0 };
	struct request_import im = { .by = act_by(v),
				     .who = visit_who(v),
				     .map.subject = &request_subject,
				     .is_dry_run = !*visit_arg(v, "record") };
	im.by.thing = "device";
	int rc = form_answers(v, &defaults, f);
	if (rc == 0 && v->is_post)
		rc = fields_copy(&im.map.fixed, &defaults, f) < 0 || read_answers(v, &im, f) < 0
			     ? -1
			     : import_body(v, &im, f);
	if (rc == 0 || f->code == FAULT_INPUT || f->code == FAULT_LIMIT) {
		frame_titled(v, _("Import requests or hand-overs"));
		html(v, "<div class=\"cols\">\n");
		write_form(v, &defaults, &im, rc < 0);
		if (rc < 0)
			ui_note(v, UI_WARN, "", foreign(visit_fault(v, f)));
		else if (v->is_post)
			write_result(v, &im);
		html(v, "</div>\n");
		frame_end(v);
		f->code = FAULT_NONE;
		rc = 0;
	}
	request_import_clear(&im);
	fields_clear(&defaults);
	return rc;
}
