/* trac label: prints labels on the terminal, or reports the file that contains them. */
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "cli/core/output/files.h"
#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/text.h"
#include "cli/terminal/verb.h"
#include "cli/workshop/documents/qr.h"
#include "cli/workshop/labels/labels.h"

/* Whether the locale of the terminal is UTF-8; the output of trac always is. */
static bool is_utf8(void)
{
	static const char *const name[] = { "LC_ALL", "LC_CTYPE", "LANG" };
	for (unsigned i = 0; i < sizeof name / sizeof *name; i++) {
		const char *value = getenv(name[i]);
		if (value && *value)
			return strcasestr(value, "utf-8") || strcasestr(value, "utf8");
	}
	return false;
}

/* Explains what to do with new labels, and which codes open no page. */
static void advise(const struct context *c, const struct labels *l)
{
	if (l->unknown)
		fprintf(c->err,
			_("Devices not recorded on this node: %u. Their QR codes will not "
			  "open a device page.\n"
			  "Record or import these devices, then print the labels again.\n"),
			l->unknown);
	if (c->quiet || c->json)
		return;
	if (l->drawn)
		fputs(l->drawn > 1
			      ? _("Stick the labels on the devices, then scan each one with "
				  "trac scan.\n")
			      : _("Stick this new label on the device, then scan it with trac scan.\n"),
		      c->out);
	if (l->tied)
		fprintf(c->out,
			_("New labels recorded: %u. Stick each label on the device that it "
			  "was made for.\n"),
			l->tied);
}

static int print_codes(const struct context *c, const struct labels *l, bool is_ascii,
		       struct fault *f)
{
	for (const struct label *at = l->at; at < l->at + l->count; at++) {
		struct qr q;
		if (qr_make(&q, at->code, f) < 0)
			return -1;
		if (!l->request->svg)
			qr_print(&q,
				 is_ascii                 ? QR_ASCII
				 : isatty(fileno(c->out)) ? QR_COLOUR
							  : QR_BLOCKS,
				 c->out);
		qr_clear(&q);
		fprintf(c->out, "%s%s%s\n", safe(at->shown), *at->device ? "  " : "",
			safe(at->device));
	}
	return 0;
}

static void print_file(const struct context *c, const struct labels *l)
{
	if (l->without_bars)
		fprintf(c->err,
			_("Labels with only a QR code: %d. Their identifiers do not fit into a bar "
			  "code.\n"),
			(int)l->without_bars);
	if (c->quiet || (l->request->roll && file_descriptor(l->path) >= 0))
		return;
	fprintf(c->out, dngettext("trac", "%s: %u label\n", "%s: %u labels\n", l->count),
		safe(l->path), l->count);
	if (l->request->sheet)
		fputs(_("Print the file at actual size (100 %), not fitted to the page.\n"),
		      c->out);
	if (l->next > 1)
		fprintf(c->out,
			_("The last sheet is blank from label position %u on. To use the "
			  "rest next time, add --from %u\n"),
			l->next, l->next);
}

static int run(struct context *c, const struct arguments *a, struct fault *f)
{
	const struct labels_request r = {
		.home = c->home,
		.device = (const char *const *)a->operand,
		.device_count = (unsigned)a->count,
		.is_verbatim = given(a, "as-is"),
		.list = given(a, "devices"),
		.count = given(a, "count"),
		.sheet = given(a, "sheet"),
		.from = given(a, "from"),
		.roll = given(a, "roll"),
		.dpi = given(a, "dpi"),
		.pdf = given(a, "pdf"),
		.zpl = given(a, "zpl"),
		.svg = given(a, "svg"),
	};
	struct labels l;
	int rc = labels_make(&r, &l, f);
	if (rc == 0 && c->json)
		rc = json_print(c->out, labels_json(&l), f);
	else if (rc == 0 && l.path)
		print_file(c, &l);
	else if (rc == 0)
		rc = print_codes(c, &l, given(a, "ascii") || !is_utf8(), f);
	if (rc == 0) {
		advise(c, &l);
		rc = labels_check_rows(&l, f);
	}
	labels_clear(&l);
	return rc;
}

static const struct option_row option[] = {
	{ "sheet", 0, "24|65", false, N_("write a PDF for A4 sheets of 24 or 65 labels") },
	{ "from", 0, "N", false, N_("on a partly used sheet, start at this label position") },
	{ "pdf", 'o', "FILE", false, N_("write a PDF; without --sheet, one label per page") },
	{ "roll", 0, "WxH", false,
	  N_("the label size of a label printer, in mm: 62x29 (Brother), "
	     "89x36 (Dymo)") },
	{ "zpl", 0, "FILE", false, N_("with --roll: write ZPL for a Zebra printer, not a PDF") },
	{ "dpi", 0, "203|300", false,
	  N_("the printer's resolution in dpi (default: 300, or 203 "
	     "with --zpl)") },
	{ "count", 'n', "N", false, N_("the number of new labels") },
	{ "devices", 'd', "FILE", false, N_("print a label for each device in this list") },
	{ "svg", 's', "FILE", false, N_("write the label as an image (SVG, 30 mm wide)") },
	{ "ascii", 0, NULL, false,
	  N_("draw the QR code with ## instead of blocks, for terminals "
	     "without UTF-8") },
	{ "as-is", 0, NULL, false,
	  N_("make a QR code of the text as typed (for commands such as "
	     "TRAC-UNDO)") },
	{ NULL, 0, NULL, false, NULL },
};

const struct verb verb_label = {
	.name = "label",
	.operands = "[IDENT... | new]",
	.summary = N_("print labels with a QR code and a short identifier"),
	.manual = N_("Prints labels that trac scan and trac show can read. IDENT is the device's\n"
		     "serial number or IMEI.\n\n"
		     "If the device has neither, use \"new\" to generate a random identifier. "
		     "Stick\n"
		     "the label on the device, then register it by scanning it with trac scan. "
		     "You\n"
		     "can also use trac record, with label=IDENTIFIER and scope=MEMBER. The scope\n"
		     "says whose label it is: give your workshop's member name.\n\n"
		     "Each printed identifier ends with a check character, after the last - or /.\n"
		     "It lets trac scan detect typing errors.\n\n"
		     "If a hub has public pages, the QR code holds the address of the device's\n"
		     "page there. The setting public_url overrides the hub's address. The address\n"
		     "contains a random code, so that it is hard to guess. If the device has no\n"
		     "such code yet, the command creates and records one. A serial number or IMEI\n"
		     "gets an address only if tracd is running and knows the device.\n"
		     "\n"
		     "Example:\n"
		     "  trac label new --count 24 --sheet 24 --pdf labels.pdf"),
	.json = "{\"value\", \"shown\", \"code\", \"check\", \"new\": bool,\n"
		" \"device\": the requested identifier if the label differs, or null}\n"
		"For several labels: {\"labels\": [the object above]}\n"
		"With --pdf or --sheet, even for one label:\n"
		"{\"labels\": [the object above], \"pdf\", \"pages\": N, \"next\": N}\n"
		"With --roll also \"without_bars\": N labels; with --zpl, \"zpl\" replaces \"pdf\"",
	.option = option,
	.most = OPERANDS_ANY,
	.run = run,
};
