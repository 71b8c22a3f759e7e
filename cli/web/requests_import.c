/* /requests/import: sheet.js sends a list twice, first to check it and then to record it. */
#include "cli/web/page_requests.h"

#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#include "cli/output/text.h"
#include "cli/requests/request_import.h"
#include "cli/web/form.h"

#define REFUSED_SHOWN 100

/* The list has names, so it is written to no disk. */
static int import_body(const struct visit *v, struct request_import *im, struct fault *f)
{
	char path[sizeof "/proc/self/fd/" + 12];
	const int fd = memfd_create("list", MFD_CLOEXEC);
	snprintf(path, sizeof path, "/proc/self/fd/%d", fd);
	const int rc = fd >= 0 && write(fd, v->body.data, v->body.size) == (ssize_t)v->body.size
			       ? request_import_run(im, path, f)
			       : fault_set(f, FAULT_IO, "no memory");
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
	if (im->is_dry_run && im->recorded)
		html(v, "<button class=\"primary\" data-records data-sheet-record%s>%s</button>",
		     ICON("check-lg"), _("Record the list"));
	html(v, "%s</div>\n",
	     ui_link("", "", im->sheet.has_devices ? "/requests?show=partners" : "/requests",
		     _("Back to the requests")));
	ui_card_end(v);
}

static void write_form(struct visit *v, const struct fields *defaults)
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
		     chosen && !strcmp(chosen, word) ? " selected" : "", act_type_name(word));
	html(v,
	     "</select></label>\n<label>%s<input type=\"file\" accept=\".csv,.xlsx,.ods,.txt\">"
	     "</label>\n</div>\n</form>\n",
	     _("File (Excel, OpenDocument or CSV)"));
}

int requests_show_import(struct visit *v, struct fault *f)
{
	struct fields defaults = { 0 };
	struct request_import im = { .by = act_by(v),
				     .who = visit_who(v),
				     .defaults = &defaults,
				     .is_dry_run = !*visit_arg(v, "record") };
	im.by.thing = "device";
	int rc = form_answers(v, &defaults, f);
	if (rc == 0 && v->is_post)
		rc = import_body(v, &im, f);
	if (rc == 0 || f->code == FAULT_INPUT || f->code == FAULT_LIMIT) {
		frame_titled(v, _("Import requests or hand-overs"));
		html(v, "<div class=\"cols\">\n");
		write_form(v, &defaults);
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
