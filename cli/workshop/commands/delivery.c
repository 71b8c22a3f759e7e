/* trac delivery: writes a delivery note. */
#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/observer.h"
#include "cli/core/output/text.h"
#include "cli/render/completeness.h"
#include "cli/terminal/verb.h"
#include "cli/workshop/labels/labels.h"

static int run(struct context *c, const struct arguments *a, struct fault *f)
{
	const struct delivery_request r = {
		.home = c->home,
		.devices = { .lot = given(a, "lot"),
			     .list = given(a, "devices"),
			     .act = given(a, "act"),
			     .device = (const char *const *)a->operand,
			     .device_count = (unsigned)a->count },
		.to = given(a, "to"),
		.warranty = given(a, "warranty"),
		.extras = given(a, "extras"),
		.path = given(a, "pdf") ? given(a, "pdf") : "delivery.pdf",
		.french = c->french,
	};
	struct delivery_note note;
	char number[NUMBER_TEXT], warning[DELIVERY_WARNING];
	if (delivery_make(&r, &note, f) < 0)
		return -1;
	if (c->json)
		return json_print(c->out, delivery_json(&note), f);
	if (note.omits_name)
		observer_notice("%s\n", delivery_name_advice());
	if (c->quiet)
		return 0;
	fprintf(c->out, dngettext("trac", "%s: %s device\n", "%s: %s devices\n", note.devices),
		safe(note.path), number_text(note.devices, c->french, number));
	reach_print(&note.reach, c->out);
	if (note.not_erased)
		fprintf(c->out, "%s\n", delivery_warning(note.not_erased, c->french, warning));
	return 0;
}

static const struct option_row option[] = {
	{ "lot", 'l', "LOT", false, N_("the devices of this lot") },
	{ "devices", 'd', "FILE", false,
	  N_("the devices in this list (a workbook, CSV, or one serial number per line)") },
	{ "act", 0, "ID", false,
	  N_("the devices of one action in the web application, such as a "
	     "hand-over") },
	{ "to", 't', "TEXT", false,
	  N_("the recipient's name (default: the recipient of --act, or "
	     "a blank line to fill in)") },
	{ "warranty", 'w', "MONTHS", false,
	  N_("the warranty to print for devices that have no "
	     "recorded warranty") },
	{ "extras", 0, "TEXT", false,
	  N_("one line about things without a serial number, such as chargers") },
	{ "pdf", 'o', "FILE", false, N_("the file to write (default: delivery.pdf)") },
	{ NULL, 0, NULL, false, NULL },
};

const struct verb verb_delivery = {
	.name = "delivery",
	.operands = "[SERIAL...]",
	.summary = N_("write a delivery note for devices"),
	.manual = N_("Writes a delivery note as a PDF, for a buyer or another workshop. The note "
		     "lists each\n"
		     "device with its serial number, label, warranty, and when and how its disks "
		     "were wiped.\n"
		     "For a sale, it also shows the price. It has space for two signatures. This\n"
		     "command records no event.\n\n"
		     "Example:\n"
		     "  trac delivery 5CD1234XYZ --to \"Mairie de Muret\" --pdf delivery.pdf"),
	.json = "{\"pdf\", \"devices\": N, \"not_erased\": N, \"name_omitted\": bool,\n " REACH_JSON
		"}",
	.option = option,
	.most = OPERANDS_ANY,
	.run = run,
};
