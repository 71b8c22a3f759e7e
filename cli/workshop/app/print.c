/* /print: labels, delivery notes and the certificates of donors. Each form starts a task, which
 * leaves files in a folder of its own. */
#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "cli/core/contacts/contacts.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/files.h"
#include "cli/core/output/text.h"
#include "cli/workshop/app/form.h"
#include "cli/workshop/certificate/certificate.h"
#include "cli/workshop/labels/labels.h"
#include "cli/workshop/report/report.h"
#include "cli/workshop/web/ui.h"

#define PDF "application/pdf"

/* --- what they share --- */

static void form_part(struct visit *v, const char *title, const char *path)
{
	ui_card_begin(v, title, "");
	form_begin(v, path, " class=\"stack\"");
}

static void form_finish(struct visit *v, const char *kind, const char *button)
{
	html(v, "<div class=\"actions\"><button class=\"%s\"" ICON("printer") ">%s</button></div>\n"
		"</form>\n", kind, button);
	ui_card_end(v);
}

static void ask(struct visit *v, const char *name, const char *label, const char *more)
{
	html(v, "<label>%s <input name=\"%s\"%s></label>\n", label, name, more);
}

static void ask_devices(struct visit *v, const char *label)
{
	html(v, "<label>%s <textarea name=\"devices\" data-scan rows=\"3\"></textarea></label>\n",
		label);
}

/* Returns the text of a field, or NULL if it is empty. */
static const char *filled(const struct visit *v, const char *name)
{
	return *visit_arg(v, name) ? visit_arg(v, name) : NULL;
}

static bool has_devices(const struct visit *v)
{
	const char *devices = visit_arg(v, "devices");
	return devices[strspn(devices, " \r\n\t")];
}

/* A folder for what a task writes, with the devices that were typed as a list. */
static int make_folder(const struct visit *v, char folder[PATH_MAX], char list[PATH_MAX],
		       struct fault *f)
{
	const char *text = visit_arg(v, "devices");
	const struct span typed = { (const uint8_t *)text, strlen(text) };
	if (snprintf(folder, PATH_MAX, "%s/print-XXXXXX", v->web->folder) >= PATH_MAX
	    || !mkdtemp(folder))
		return fault_set(f, FAULT_IO, "%s: %s", v->web->folder, strerror(errno));
	if (snprintf(list, PATH_MAX, "%s/" PRINT_LIST, folder) >= PATH_MAX)
		return fault_set(f, FAULT_IO, "%s: the path is too long", folder);
	return has_devices(v) ? file_write(list, typed, 0600, FILE_REPLACE, f) : 0;
}

/* --- files of a task --- */

static const char *type_of(const char *name)
{
	const char *dot = strrchr(name, '.');
	return dot && !strcmp(dot, ".pdf") ? PDF : "application/octet-stream";
}

/* Buttons for a file that the task has written: one opens a PDF, and one saves the file. */
static void write_link(struct visit *v, const struct task *t, const json_t *j, const char *key,
		       const char *text)
{
	const char *path = text_in(j, key), *slash = strrchr(path, '/');
	const bool is_pdf = !strcmp(type_of(path), PDF);
	if (!slash)
		return;
	if (is_pdf)
		html(v, "<a class=\"button primary\"" ICON("printer") " href=\"/print/file/%u/%s\" "
			"target=\"_blank\">%s</a>\n", t->id, foreign(slash + 1), text);
	html(v, "<a class=\"button\"" ICON("download") " href=\"/print/file/%u/%s?save=1\" "
		"download>%s</a>\n", t->id, foreign(slash + 1), is_pdf ? _("Save") : text);
}

/* The card with what was made. Its title is a count. */
static void result_begin(struct visit *v, uint64_t count, const char *text)
{
	char number[NUMBER_TEXT];
	html(v, "<section class=\"card next\">\n<header><h2>%s %s</h2></header>\n",
		number_text(count, v->who->french, number), text);
}

static void result_end(struct visit *v)
{
	ui_card_end(v);
	html(v, "<p>%s</p>\n", ui_link("quiet", ICON("arrow-left"), "/print", _("Print more")));
}

/* /print/file/TASK/NAME */
static int web_file(struct visit *v, struct fault *f)
{
	char path[PATH_MAX], *name;
	const unsigned long id = strtoul(v->rest, &name, 10);
	for (unsigned k = 0; *name == '/' && k < TASKS_MAX; k++) {
		const struct task *t = v->web->task[k];
		if (!t || t->id != id || !*t->folder || strchr(name + 1, '/') || name[1] == '.' ||
		    snprintf(path, sizeof path, "%s%s", t->folder, name) >= PATH_MAX)
			continue;
		v->out.max = BUNDLE_WIDE_BYTES_MAX;
		snprintf(v->type, sizeof v->type, "%s", type_of(name));
		if (*visit_arg(v, "save") || strcmp(v->type, PDF) != 0)
			snprintf(v->file, sizeof v->file, "%s", name + 1);
		return file_read(path, &v->out, f);
	}
	return fault_set(f, FAULT_ABSENT, "this file is no longer available. Create it again");
}

/* --- labels: new ones, or those of devices --- */

/* A choice of the form. The last one is saved, because the button on a device's page uses it. */
struct choice {
	const char *value, *text;
};

/* A sheet has its number of labels as value, and a roll its size. */
static const struct choice papers[] = {
	{ "24", N_("A4, 24 labels (70 x 37 mm)") },
	{ "65", N_("A4, 65 labels (38 x 21 mm)") },
	{ "62x29", N_("Roll, 62 x 29 mm (Brother)") },
	{ "89x36", N_("Roll, 89 x 36 mm (Dymo)") },
	{ "57x32", N_("Roll, 57 x 32 mm (Zebra)") },
	{ "70x37", N_("Roll, 70 x 37 mm") },
	{ 0 },
};

/* For ZPL, the value is the resolution. */
static const struct choice printers[] = {
	{ "pdf", N_("Brother, Dymo and others (PDF)") },
	{ "203", N_("Zebra, 203 dpi (ZPL)") },
	{ "300", N_("Zebra, 300 dpi (ZPL)") },
	{ 0 },
};

/* The value that the form has sent, else the one that was used last, else the first. */
static const char *chosen(const struct visit *v, const char *name, const struct choice *all)
{
	const char *home = v->web->c->home, *sent = visit_arg(v, name);
	struct buffer *saved = text_new();
	struct fault ignored;
	answer_recall(home, SAVED_LABEL_SHEET, name, saved, &ignored);
	for (const struct choice *c = all; c->value; c++) {
		if (strcmp(c->value, *sent ? sent : text_end(saved)) != 0)
			continue;
		if (*sent && v->is_post)
			answer_save(home, SAVED_LABEL_SHEET, name, sent, &ignored);
		return c->value;
	}
	return all->value;
}

static void ask_choice(struct visit *v, const char *name, const char *label,
		       const struct choice *all)
{
	const char *now = chosen(v, name, all);
	html(v, "<label>%s <select name=\"%s\">\n", label, name);
	for (const struct choice *c = all; c->value; c++)
		html(v, "<option value=\"%s\"%s>%s</option>\n", c->value,
			c->value == now ? " selected" : "", _(c->text));
	html(v, "</select></label>\n");
}

static void show_labels(struct visit *v, const struct task *t, const json_t *j)
{
	const size_t count = json_array_size(json_object_get(j, "labels"));
	result_begin(v, count, dngettext("trac", "label", "labels", count));
	html(v, "<p>%s</p>\n", *text_in(j, "zpl")
		? _("Send this file unchanged to the Zebra printer, for example with lp -o raw labels.zpl.")
		: _("Print at actual size (100 %), not fitted to the page."));
	if (number_in(j, "next") > 1)
		html(v, "<p>%s <b>%u</b></p>\n", _("Position of the next unused label on the last "
						   "printed sheet:"),
			(unsigned)number_in(j, "next"));
	if (number_in(j, "without_bars"))
		ui_note(v, UI_WARN, "", _("Some labels have only a QR code, because their "
					  "identifier does not fit into a bar code."));
	if (t->state == TASK_REFUSED)
		task_refusal(v, t);
	html(v, "<div class=\"actions\">");
	write_link(v, t, j, "pdf", _("Open and print"));
	write_link(v, t, j, "zpl", _("Save the ZPL file"));
	html(v, "</div>\n");
	result_end(v);
}

static int write_labels(void *request, FILE *out, struct fault *f)
{
	struct labels made;
	int rc = labels_make(request, &made, f);
	if (rc == 0)
		rc = json_print(out, labels_json(&made), f) < 0 ? -1 : labels_check_rows(&made, f);
	labels_clear(&made);
	return rc;
}

static int make_labels(struct visit *v, struct fault *f)
{
	char folder[PATH_MAX], file[PATH_MAX + 20], list[PATH_MAX];
	if (!v->is_post)
		return visit_go(v, "/print");
	const char *paper = chosen(v, "sheet", papers), *printer = chosen(v, "printer", printers);
	const bool is_roll = strchr(paper, 'x'), is_zpl = is_roll && printer != printers->value;
	/* The button on a device's page sends no paper, and gets one label on a page. */
	const char *sheet = is_roll ? NULL : filled(v, "sheet");
	struct labels_request r = {
		.home = v->web->c->home,
		.list = has_devices(v) ? list : NULL,
		.adds_new = !has_devices(v),
		.count = has_devices(v) ? NULL : visit_arg(v, "count"),
		.sheet = sheet, .from = sheet ? filled(v, "from") : NULL,
		.roll = is_roll ? paper : NULL, .dpi = is_zpl ? printer : NULL,
		.pdf = is_zpl ? NULL : file, .zpl = is_zpl ? file : NULL,
	};
	if (make_folder(v, folder, list, f) < 0)
		return -1;
	snprintf(file, sizeof file, "%s/labels.%s", folder, is_zpl ? "zpl" : "pdf");
	return task_start_work(v, N_("Labels"), write_labels, &r, folder, "", show_labels, f);
}

static void ask_labels(struct visit *v)
{
	char from[80];
	snprintf(from, sizeof from, " type=\"number\" min=\"1\" max=\"65\" value=\"%u\"",
		 label_sheet_begun(v->web->c->home).next);
	form_part(v, _("Labels"), "/print/labels");
	ask(v, "count", _("New labels"), " type=\"number\" min=\"1\" max=\"2000\" value=\"24\"");
	ask_devices(v, _("or scan existing devices"));
	ask_choice(v, "sheet", _("Paper"), papers);
	ask_choice(v, "printer", _("Label printer"), printers);
	ask(v, "from", _("Position of the first unused label on the sheet"), from);
	form_finish(v, "primary", _("Create the labels"));
}

/* --- a delivery note, for devices that are scanned or for a lot --- */

static void show_delivery(struct visit *v, const struct task *t, const json_t *j)
{
	const uint64_t count = number_in(j, "devices"), left = number_in(j, "not_erased");
	char words[DELIVERY_WARNING];
	result_begin(v, count, dngettext("tracd", "device on the delivery note",
		"devices on the delivery note", count));
	if (left)
		frame_note(v, "warn", delivery_warning(left, v->who->french, words));
	if (json_is_true(json_object_get(j, "name_omitted")))
		frame_note(v, "warn", delivery_name_advice());
	html(v, "<div class=\"actions\">");
	write_link(v, t, j, "pdf", _("Open and print"));
	html(v, "</div>\n");
	result_end(v);
}

static int write_delivery(void *request, FILE *out, struct fault *f)
{
	struct delivery_note note;
	return delivery_make(request, &note, f) < 0 ? -1 : json_print(out, delivery_json(&note), f);
}

static int make_delivery(struct visit *v, struct fault *f)
{
	char folder[PATH_MAX], pdf[PATH_MAX + 20], list[PATH_MAX];
	const bool has_list = has_devices(v), has_lot = *visit_arg(v, "lot");
	if (!v->is_post)
		return visit_go(v, "/print");
	if (!*visit_arg(v, "act") && has_list == has_lot)
		return fault_words(f, FAULT_USAGE, has_lot
			? FAULT_WORDS("enter either a list of devices or a lot name, not both. "
				      "Clear one of the two fields")
			: FAULT_WORDS("no device was entered. Scan a device into the field, or "
				      "enter the name of a lot"));
	if (make_folder(v, folder, list, f) < 0)
		return -1;
	snprintf(pdf, sizeof pdf, "%s/delivery.pdf", folder);
	struct delivery_request r = {
		.home = v->web->c->home, .path = pdf, .french = v->who->french,
		.devices = { .lot = filled(v, "lot"), .act = filled(v, "act"),
			     .list = has_list ? list : NULL },
		.to = filled(v, "to"), .warranty = filled(v, "warranty"),
		.extras = filled(v, ANSWER_EXTRAS),
	};
	return task_start_work(v, N_("Delivery note"), write_delivery, &r, folder, "",
			       show_delivery, f);
}

static void ask_delivery(struct visit *v)
{
	form_part(v, _("Delivery note"), "/print/delivery");
	ask_devices(v, _("Devices (scan each one)"));
	ask(v, "lot", _("or a lot"), "");
	ask(v, "to", _("Delivered to"), "");
	ask(v, "warranty", _("Warranty in months"), " type=\"number\" min=\"1\" max=\"120\"");
	form_write_extras(v, ANSWER_EXTRAS, NULL);
	form_finish(v, "", _("Create the delivery note"));
}

/* --- the certificate of a donor --- */

static void show_proof(struct visit *v, const struct task *t, const json_t *j)
{
	const size_t others = json_array_size(json_object_get(j, "other_serial"));
	const uint64_t count = number_in(j, "devices");
	result_begin(v, count, dngettext("trac", "device on the certificate",
		"devices on the certificate", count));
	html(v, "<p>");
	html(v, _("Recorded as erased: %u"), (unsigned)number_in(j, "erased"));
	html(v, "<br>");
	html(v, _("%u of these devices are reused, or ready for reuse"),
	     (unsigned)number_in(j, "used"));
	html(v, "</p>\n");
	if (*text_in(j, "warning"))
		ui_note(v, UI_WARN, "", text_in(j, "warning"));
	if (others)
		html(v, "<p class=\"note warn\"><a href=\"/lots\">%s</a></p>\n",
			dngettext("tracd", "A device arrived with a serial number other than the "
					   "one that its donor announced. Compare the numbers",
				  "Devices arrived with serial numbers other than those that their "
				  "donor announced. Compare the numbers",
				  others));
	if (json_is_true(json_object_get(j, "compressed")))
		html(v, "<p>%s</p>\n", certificate_compression_note());
	if (json_is_true(json_object_get(j, "lacks_reuse_section")))
		html(v, "<p class=\"note warn\">%s</p>\n",
		     _("The certificate lacks the section on reuse under décret n° 2023-266, "
		       "because some devices were recorded with the donor's name but no SIRET. To "
		       "get that section for the devices that were recorded with the SIRET, enter "
		       "the SIRET instead of the name on the Print page."));
	html(v, "<div class=\"actions\">");
	write_link(v, t, j, "document", _("Open the certificate"));
	html(v, "</div>\n<p>%s</p>\n<div class=\"actions\">",
		_("The PDF contains its proof, which is also available as a separate file."));
	write_link(v, t, j, "bundle", _("Proofs"));
	write_link(v, t, j, "workbook", _("Workbook"));
	html(v, "</div>\n");
	result_end(v);
}

/* The form has the chosen logo as a PNG in base64 (pictures.js). */
static int write_logo(const char *base64, const char *path, struct fault *f)
{
	const size_t length = strlen(base64);
	uint8_t *png = malloc(length);
	const long size = base64_read(png, length, base64, length);
	const int rc = size > 0
		? file_write(path, (struct span){ png, (size_t)size }, 0600, FILE_REPLACE, f)
		: fault_set(f, FAULT_INPUT, "the logo cannot be read: choose a PNG or JPEG file");
	free(png);
	return rc;
}

static int write_proof(void *request, FILE *out, struct fault *f)
{
	struct certificate made;
	int rc = certificate_make(request, &made, f);
	if (rc == 0) {
		json_t *result = certificate_json(&made);
		json_object_set_new(result, "warning", json_string(made.warning ? made.warning : ""));
		rc = json_print(out, result, f);
	}
	certificate_clear(&made);
	return rc;
}

static int make_proof(struct visit *v, struct fault *f)
{
	char folder[PATH_MAX], list[PATH_MAX], logo[PATH_MAX + 20];
	if (!v->is_post)
		return visit_go(v, "/print");
	if (!*visit_arg(v, "lot") && !*visit_arg(v, "receipt")
	    && (!*visit_arg(v, "donor") || !*visit_arg(v, "year")))
		return fault_set(f, FAULT_USAGE, "enter the donor and the year, or the name of a "
						 "lot");
	struct certificate_request r = {
		.home = v->web->c->home, .directory = folder, .french = v->who->french,
		.devices = { .donor = filled(v, "donor"), .year = filled(v, "year"),
			     .lot = filled(v, "lot"), .receipt = filled(v, "receipt") },
		.name = filled(v, "name"), .stock = filled(v, "stock"),
		.logo = filled(v, "logo") ? logo : NULL,
		.with_annex = filled(v, "annex"), .with_workbook = filled(v, "xlsx"),
		.accepts_unsigned = filled(v, "pending"),
		.confirm = filled(v, CERTIFICATE_SAME_PERSON) ? CERTIFICATE_SAME_PERSON : NULL,
	};
	if (make_folder(v, folder, list, f) < 0)
		return -1;
	snprintf(logo, sizeof logo, "%s/logo.png", folder);
	if (r.logo && write_logo(visit_arg(v, "logo"), logo, f) < 0) {
		folder_remove(folder);
		return -1;
	}
	return task_start_work(v, N_("Donor's certificate"), write_proof, &r, folder, "",
			       show_proof, f);
}

static void ask_proof(struct visit *v)
{
	char year[60];
	snprintf(year, sizeof year, " type=\"number\" min=\"2000\" max=\"2100\" value=\"%u\"",
		 report_default_year());
	form_part(v, _("Donor's certificate"), "/print/proof");
	ask(v, "donor", _("SIRET, RNA or name of the donor"), " list=\"" DONORS_LIST "\"");
	html(v, "<div class=\"even\">\n");
	ask(v, "year", _("Year"), year);
	ask(v, "lot", _("or a lot"), "");
	html(v, "</div>\n");
	ask(v, "name", _("Donor's name to print"), "");
	form_check(v, CERTIFICATE_SAME_PERSON, _("All gifts under this name are from one person"));
	html(v, "<details><summary>%s</summary>\n<div class=\"stack\">\n", _("More options"));
	html(v, "<label>%s <input type=\"file\" accept=\"image/*\" data-logo=\"%s\"></label>\n",
		_("Logo of the workshop"), _("This file is not a picture that the browser can read. "
					     "Choose a JPEG or PNG file."));
	form_hidden(v, "logo", "");
	ask(v, "stock", _("Number of retired devices that the donor had in stock on 1 January"),
			" type=\"number\" min=\"1\"");
	html(v, "<div>\n");
	form_check(v, "annex", _("Details of each device"));
	form_check(v, "xlsx", _("Also as a spreadsheet"));
	form_check(v, "pending", _("Include records that no hub has confirmed yet"));
	html(v, "</div>\n</div></details>\n");
	donors_offer(v);
	form_finish(v, "", _("Create the certificate"));
}

/* --- the page --- */

static int web_print(struct visit *v, struct fault *f)
{
	(void)f;
	frame_begin(v, _("Print"));
	ui_head(v, _("Print"), "",
		ui_link("", ICON("shield-lock"), "/privacy", _("Data protection documents")));
	html(v, "<div class=\"cards level\">\n");
	ask_labels(v);
	ask_delivery(v);
	ask_proof(v);
	html(v, "</div>\n");
	frame_end(v);
	return 0;
}

const struct web_page pages_print[] = {
	{ "/print/file", WEB_HERE, web_file },
	{ "/print/labels", WEB_HERE, make_labels },
	{ "/print/delivery", WEB_HERE, make_delivery },
	{ "/print/proof", WEB_HERE, make_proof },
	{ "/print", WEB_APART, web_print },
	{ 0 },
};
