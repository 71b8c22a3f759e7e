/* trac certificate: makes a donor's certificate, and explains its findings and its files. */
#include <string.h>

#include "cli/core/home/home.h"
#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/said.h"
#include "cli/core/output/text.h"
#include "cli/core/unsent/unsent.h"
#include "cli/core/wording/attested_text.h"
#include "cli/core/wording/example.h"
#include "cli/render/completeness.h"
#include "cli/terminal/verb.h"
#include "cli/terminal/wrap.h"
#include "cli/workshop/certificate/certificate.h"
#include "proto/base/shell.h"
#include "proto/redaction/recipient.h"

/* --- Devices without a year of first service --- */

/* The bytes of serial numbers in a message. The JSON output has all of them. */
#define NAMES_ROOM 400

static void print_types(bool fr, FILE *out)
{
	char text[SAID_ROOM];
	const struct choices english = word_choices(&trac__device_type__descriptor);
	struct choices all = english;
	if (fr)
		choices_french(english.text, &all);
	snprintf(text, sizeof text, _("TYPE is one of %s"), all.text);
	said_print(out, "    ", text);
}

static void print_command(const struct donation *p, const struct donor_device *d, bool fr,
			  FILE *out)
{
	const struct life *l = &p->lives->life[d->life];
	const int at = life_ident(l);
	if (at < 0)
		return;
	const char *number = l->ident[at].value;
	if (l->type)
		fprintf(out, "    %s\n", shell_command(_("trac edit %s year=YYYY"), number).text);
	else
		fprintf(out, "    %s\n",
			shell_command(_("trac edit %s type=TYPE year=YYYY"), number).text);
	if (!l->type)
		print_types(fr, out);
}

static void print_lacking(const struct donation *p, bool fr, FILE *out)
{
	const struct donor_device *first = NULL;
	char text[SAID_ROOM], n[NUMBER_TEXT];
	struct buffer names;
	size_t left = 0;
	if (!p->total.lack_year)
		return;
	buffer_init(&names, SAID_ROOM / 2);
	for (unsigned i = 0; i < p->count; i++) {
		if (!p->device[i].lacks_year)
			continue;
		/* An edit applies to the device's current cycle. */
		if (!first
		    && p->device[i].cycle + 1 == p->lives->life[p->device[i].life].cycle_count)
			first = &p->device[i];
		if (names.used > NAMES_ROOM)
			left++;
		else
			write_format(&names, "%s%s", names.used ? ", " : "",
				     proof_name(p, &p->device[i]));
	}
	if (left)
		write_format(&names, _(" and %zu more"), left);
	snprintf(
		text, sizeof text,
		dngettext(
			"trac",
			"%s device does not count in the reuse rate: the year in which it was put in service is "
			"not recorded: %s",
			"%s devices do not count in the reuse rate: the year in which they were put in service is "
			"not recorded: %s",
			p->total.lack_year),
		number_text(p->total.lack_year, fr, n), proof_text(&names));
	said_print(out, "  ", text);
	said_print(out, "  ",
		   _("Ask the donor in which year each device was put in service, "
		     "record the year as follows, and make the certificate again:"));
	if (first)
		print_command(p, first, fr, out);
	if (p->total.lack_year > 1 || !first)
		said_print(out, "  ",
			   _("To record the year for all devices at once, import a list "
			     "with the columns serial, type and year. When trac import "
			     "asks what happened to the devices, answer \"identified\": "
			     "this event only describes a device. When it asks for a "
			     "date, enter the day on which the devices arrived."));
	buffer_clear(&names);
}

/* --- Devices that may have arrived under another serial number --- */

/* trac lot --donor shows all pairs. */
#define PAIRS_TOLD 10

/* Whether two serials differ only by two neighbouring characters that changed places. */
static bool is_swapped(const char *a, const char *b)
{
	size_t at = 0;
	while (a[at] && a[at] == b[at])
		at++;
	return a[at] && b[at] && a[at] == b[at + 1] && a[at + 1] == b[at]
	       && !strcmp(a + at + 2, b + at + 2);
}

/* Serials of one batch often differ in this way, so such a pair is proposed and never assumed. */
static void print_swapped(const struct donation *p, FILE *out)
{
	unsigned told = 0;
	for (unsigned i = 0; i < p->count; i++) {
		const struct donor_device *came = &p->device[i], *absent = p->device + p->count;
		if (came->announcement || came->listed_life)
			continue;
		for (unsigned k = 0; k < p->absent && told < PAIRS_TOLD; k++) {
			if (!is_swapped(came->name, absent[k].name))
				continue;
			fprintf(out,
				_("    a serial number in the donor's list may have two characters swapped.\n"
				  "    If the list is right, run: %s\n"
				  "    If the list is wrong, run: %s\n"),
				shell_command("trac edit %s serial=%s", proof_name(p, came),
					      proof_name(p, &absent[k]))
					.text,
				shell_command("trac merge %s %s", proof_name(p, came),
					      proof_name(p, &absent[k]))
					.text);
			told++;
		}
	}
}

static void print_pairs(const struct donation *p, FILE *out)
{
	unsigned told = 0;
	for (unsigned i = 0; i < p->count && told < PAIRS_TOLD; i++) {
		const struct donor_device *d = &p->device[i];
		if (!certificate_assumes_pair(p, d))
			continue;
		const char *came = proof_name(p, d), *said = proof_listed(p, d);
		fprintf(out,
			_("    the device %s is assumed to be the one that the donor listed as %s.\n"
			  "    If they are different devices, run: %s\n"),
			safe(came), safe(said),
			shell_command("trac merge --not %s %s", came, said).text);
		told++;
	}
	if (told)
		fprintf(out, "    %s\n",
			_("To confirm that both serial numbers belong to one "
			  "device, run trac merge without --not."));
	print_swapped(p, out);
}

/* --- The command --- */

static void print_outcomes(const struct donation *p, bool french, FILE *out)
{
	struct buffer title;
	buffer_init(&title, CERTIFICATE_CLAIM_MAX);
	certificate_write_claim(p, french, &title);
	said_print(out, "  ", proof_text(&title));
	buffer_reset(&title);
	for (unsigned i = 0; i < TROUBLES; i++) {
		if (!trouble_count(p, 1u << i))
			continue;
		trouble_title(p, 1u << i, french, &title);
		fprintf(out, "  %s\n", proof_text(&title));
		buffer_reset(&title);
	}
	buffer_clear(&title);
}

static void print_glpi(const struct context *c, const struct certificate *made)
{
	static const char *const what[GLPI_FILES] = {
		[GLPI_ALL] = N_("what became of each device, for the Data Injection plugin of "
				"GLPI"),
		[GLPI_NO_NUMBER] = N_("this file lists the devices without an inventory number; "
				      "import it into GLPI too"),
		[GLPI_COMMENT] = N_("an additional file to import into GLPI; it updates the "
				    "comments of devices that keep their current status"),
		[GLPI_BY_NUMBER] = N_("an additional file to import into GLPI; it updates the "
				      "devices that must be looked up by inventory number"),
		[GLPI_NUMBER_COMMENT] = N_("an additional file to import into GLPI; it looks up "
					   "devices by inventory number and updates only their "
					   "comments"),
	};
	for (unsigned i = 0; i < GLPI_FILES; i++) {
		if (made->glpi_path[i])
			fprintf(c->out, "%s%s%s\n", made->glpi_path[i], _(": "), _(what[i]));
	}
	if (made->glpi_left)
		fprintf(c->out,
			dngettext(
				"trac",
				"  %u device is in none of the files for GLPI, because it has no serial or "
				"inventory number\n",
				"  %u devices are in none of the files for GLPI, because they have no "
				"serial or inventory number\n",
				made->glpi_left),
			made->glpi_left);
}

static void print_waiting_rows(const struct context *c, const struct certificate *made)
{
	char text[SAID_ROOM];
	if (!made->waiting)
		return;
	snprintf(
		text, sizeof text,
		dngettext(
			"trac",
			"%u row of the donor's list waits for a decision and is not counted: %s. Run trac review, "
			"then make the certificate again.",
			"%u rows of the donor's lists wait for a decision and are not counted: %s. Run trac review, "
			"then make the certificate again.",
			made->waiting),
		made->waiting, safe(made->waiting_names));
	said_print(c->out, "  ", text);
}

/* A signed event cannot be handed out in part. */
static void print_households(const struct context *c, const struct view *v)
{
	unsigned count = 0;
	for (unsigned i = 0; i < v->count; i++)
		count += recipient_has_details(v->event[i]);
	if (count)
		fprintf(c->out,
			dngettext(
				"trac",
				"  note: %u event in the proof file contains details about a device's "
				"recipient, but no name\n",
				"  note: %u events in the proof file contain details about recipients of "
				"devices, but no names\n",
				count),
			count);
}

/* Only the certificate of a public donor's whole year has the section about the décret. */
static void warn_without_rate(const struct context *c, const struct certificate *made)
{
	const struct proof_choice *p = made->choice;
	const bool has_number = *p->donor && !p->donor[strspn(p->donor, "0123456789")];
	char text[SAID_ROOM];
	if (made->lacks_reuse_section) {
		snprintf(text, sizeof text,
			 _("The certificate lacks the section on reuse under décret n° 2023-266, "
			   "because some devices were recorded with the donor's name but no "
			   "SIRET. To get that section for the devices that were recorded with "
			   "the SIRET, run %s"),
			 shell_command("trac certificate --donor %s --year %u",
				       has_number ? p->donor : "SIRET", made->donation->choice.year)
				 .text);
		said_print(c->err, "", text);
	}
	if (made->stock && !made->has_rate)
		said_print(c->err, "",
			   _("--stock has no effect on the certificate, because a reuse rate is "
			     "given only for a whole year of the State or of a local authority, "
			     "and not for a lot or a list of devices."));
}

static void print_findings(const struct context *c, const struct certificate *made,
			   bool is_this_year)
{
	char number[NUMBER_TEXT], rate[NUMBER_TEXT];
	const struct donation *p = made->donation;
	fprintf(c->out, dngettext("trac", "%s, %u: %s device\n", "%s, %u: %s devices\n", p->count),
		safe(made->subject), p->choice.year, number_text(p->count, c->french, number));
	if (p->loose_count)
		fprintf(c->out,
			dngettext("trac",
				  "  %u disk arrived without a computer (%u erased "
				  "or destroyed)\n",
				  "  %u disks arrived without a computer (%u of them "
				  "erased or destroyed)\n",
				  p->loose_count),
			p->loose_count, p->total.loose_clean);
	if (is_this_year)
		fprintf(c->out,
			_("  the certificate covers the year %u; use --year for another "
			  "one\n"),
			p->choice.year);
	reach_print(&made->view->reach, c->out);
	print_outcomes(p, c->french, c->out);
	print_pairs(p, c->out);
	print_waiting_rows(c, made);
	print_lacking(p, c->french, c->out);
	if (made->stock && made->stock < p->total.reused)
		fprintf(c->out, "  %s\n",
			_("--stock is too small: it cannot be less than the "
			  "number of devices reused in the year. Specify how "
			  "many retired devices the donor had in stock on 1 "
			  "January"));
	if (made->has_rate)
		fprintf(c->out,
			_("reuse rate (devices reused in the year / donor's stock of "
			  "retired devices on 1 January): %s\n"),
			percent_text(p->total.reused, made->stock, 1, c->french, rate));
}

static void print_files(const struct context *c, const struct certificate *made)
{
	char vkey[VKEY_TEXT_MAX];
	fprintf(c->out,
		made->embeds_bundle ? _("%s: the signed certificate, which contains its proof\n"
					"%s: the same proof, as a separate file\n")
				    : _("%s: the signed certificate\n"
					"%s: its proof file, to send with it\n"),
		made->pdf_path, made->bundle_path);
	if (made->is_compressed)
		said_print(c->out, "  ", certificate_compression_note());
	if (made->replaces)
		said_print(c->out, "  ",
			   _("the new PDF and its proof file replace earlier ones. "
			     "Send the new version to the donor"));
	if (made->book_path)
		fprintf(c->out,
			_("%s: the certificate's totals and devices as a workbook, not "
			  "signed\n"),
			made->book_path);
	print_glpi(c, made);
	if (made->reports)
		fprintf(c->out,
			_("%s: the wipe reports; each file has the name by which the "
			  "certificate's annex cites it\n"),
			made->reports_path);
	if (made->reports_left)
		fprintf(c->out,
			dngettext(
				"trac",
				"  %u wipe report was left out: it belongs to another workshop, or may "
				"contain personal names\n",
				"  %u wipe reports were left out: they belong to another workshop, or may "
				"contain personal names\n",
				made->reports_left),
			made->reports_left);
	print_households(c, made->view);
	attested_print(made->attested, c->french, c->out);
	if (!made->warning)
		fprintf(c->out, _("the donor verifies the certificate with: %s\n"),
			shell_command("trac verify %s --authority %s", made->pdf_path,
				      home_vkey(c->home, vkey))
				.text);
	if (!made->has_name)
		fprintf(c->out, "%s\n",
			_("the certificate does not show the donor's name. To add "
			  "it, use --name \"Mairie de ...\""));
}

static void warn_unrecorded(const struct context *c)
{
	const unsigned count = scan_kept_count(KEPT_BY_SCAN, c->home);
	char text[SAID_ROOM];
	if (!count)
		return;
	snprintf(
		text, sizeof text,
		dngettext(
			"trac",
			"%u event entered in trac scan is not recorded yet, and appears in no certificate. "
			"Record it with trac scan, then make the certificate again",
			"%u events entered in trac scan are not recorded yet, and appear in no "
			"certificate. Record them with trac scan, then make the certificate again",
			count),
		count);
	said_print(c->err, "", text);
}

static int print_result(const struct context *c, const struct choice_request *asked,
			const struct certificate *made, struct fault *f)
{
	warn_without_rate(c, made);
	if (made->warning)
		said_print(c->err, "", made->warning);
	if (c->json)
		return json_print(c->out, certificate_json(made), f);
	if (!c->quiet) {
		print_findings(c, made,
			       !asked->year && !asked->lot && !asked->list && !asked->act
				       && !asked->receipt && !asked->device_count);
		print_files(c, made);
	}
	return 0;
}

static int run(struct context *c, const struct arguments *a, struct fault *f)
{
	const struct certificate_request r = {
		.home = c->home,
		.devices = { .donor = given(a, "donor"),
			     .year = given(a, "year"),
			     .lot = given(a, "lot"),
			     .list = given(a, "devices"),
			     .receipt = given(a, "receipt"),
			     .device = (const char *const *)a->operand,
			     .device_count = (unsigned)a->count,
			     .with_missing = true,
			     .is_typed = true,
			     .act = given(a, "act") },
		.name = given(a, "name"),
		.stock = given(a, "stock"),
		.logo = given(a, "logo"),
		.confirm = given(a, "confirm"),
		.directory = given(a, "output") ? given(a, "output") : ".",
		.french = c->french,
		.with_annex = given(a, "annex"),
		.with_workbook = given(a, "xlsx"),
		.with_glpi = given(a, "glpi"),
		.with_reports = given(a, "reports"),
		.accepts_no_hub = given(a, "here"),
		.accepts_unsigned = given(a, "pending"),
		.shows_progress = !c->quiet && !c->json,
	};
	struct certificate made;
	warn_unrecorded(c);
	const int rc = certificate_make(&r, &made, f) < 0 ? -1
							  : print_result(c, &r.devices, &made, f);
	certificate_clear(&made);
	return rc;
}

static const struct option_row option[] = {
	{ "donor", 'd', "SIRET", false, N_("the donor's SIRET, SIREN, RNA or name") },
	{ "year", 'y', "YEAR", false,
	  N_("the year to certify (default: this year). The "
	     "certificate covers the devices that were retired or "
	     "assigned to reuse in that year. If a device has no "
	     "retirement date, its arrival date is used") },
	{ "lot", 'l', "LOT", false,
	  N_("select the devices of this lot, instead of a year. Add "
	     "--donor if several lots have this name") },
	{ "devices", 0, "FILE", false,
	  N_("select the devices in this list (a workbook, CSV, or one serial number per line)") },
	{ "act", 0, "ID", false,
	  N_("select the devices of one action, such as a hand-over. ID is "
	     "the action's identifier in the web application. "
	     "An organisation's donation also selects its other donations and its missing devices") },
	{ "receipt", 0, "REFERENCE", false, N_("select the devices of this receipt") },
	{ "name", 'n', "TEXT", false, N_("the donor's name, as printed on the certificate") },
	{ "logo", 0, "FILE", false,
	  N_("a PNG logo for page 1 (default: logo.png in the data "
	     "directory)") },
	{ "annex", 0, NULL, false,
	  N_("add an annex with the wipes of each device, and the list of "
	     "signed logs used") },
	{ "xlsx", 0, NULL, false, N_("also write the totals and the devices as a workbook") },
	{ "glpi", 0, NULL, false, N_("also write CSV files that the donor can import into GLPI") },
	{ "reports", 0, NULL, false,
	  N_("also write the wipe reports that contain no personal "
	     "names, into a directory") },
	{ "stock", 0, "B", false,
	  N_("the number of retired devices that the donor had in stock on "
	     "1 January, to compute the reuse rate") },
	{ "output", 'o', "DIR", false,
	  N_("the output directory (default: the current one), or the name of the PDF") },
	{ "confirm", 0, "CODE", false,
	  N_("same_person: the gifts under this private donor's name are all from one person") },
	{ "here", 0, NULL, false,
	  N_("continue if no hub answers; the certificate then warns that "
	     "events may be missing") },
	{ "pending", 0, NULL, false,
	  N_("include entries that are unsigned, void or in doubt; trac verify then rejects the certificate") },
	{ NULL, 0, NULL, false, NULL },
};

const struct verb verb_certificate = {
	.name = "certificate",
	.alias = "proof",
	.operands = "[SERIAL...]",
	.most = OPERANDS_ANY,
	.summary = N_("write a donor's signed certificate of erasure and reuse"),
	.manual = N_(
		"Writes a certificate for a donor, proof-DONOR-YEAR.pdf, signed by this "
		"member. It also\n"
		"writes proof-DONOR-YEAR.bundle, a file with the signed events that prove "
		"every line.\n"
		"The first page states how many devices were announced, arrived, erased and "
		"reused. It\n"
		"lists problems by serial and inventory number. For a public donor's year, it "
		"gives the\n"
		"reuse rate of décret n° 2023-266 if you add --stock.\n"
		"A line for each device follows. For a device given to a household, the line\n"
		"shows the month, but neither a price nor whether it was sold.\n\n"
		"Select a donor, a lot or serial numbers. If the workshop has only one donor,\n"
		"that donor is the default. A certificate covers at most 65,536 events,\n"
		"and a list at most 1,000 devices.\n\n"
		"Examples:\n"
		"  trac certificate --donor \"Mairie de Muret\" --year 2026\n"
		"  trac certificate 5CD1234XYZ -o certificate.pdf"),
	.json = "{\"donor\", \"year\": N, \"devices\": N, \"refurbished\": N, \"distributed\": N,\n"
		" \"reused\": N (A), \"stock\": N (B; 0 if --stock was not given), \"public_donor\": bool,\n"
		" \"document\", \"bundle\", \"document_sha256\", \"bundle_sha256\",\n"
		" \"workbook\", \"glpi\", \"glpi_no_number\", \"glpi_comment\",\n"
		" \"glpi_by_number\", \"glpi_by_number_comment\",\n"
		" \"reports\": {\"folder\", \"written\": N, \"left\": N}, if asked for,\n"
		" \"announced\": N, \"arrived\": N, \"with_disk\": N, \"erased\": N,\n"
		" \"left_with_data\": [serial], \"left_unknown\": [serial],\n"
		" \"erasure_failed\": [serial], \"erasure_doubtful\": [serial],\n"
		" \"erasure_too_low\": [serial] (less than the donor's data ask), \"lost\": [serial],\n"
		" \"never_arrived\": [serial], \"never_arrived_unnamed\": N,\n"
		" \"other_serial\": [serial] (than announced),\n"
		" \"not_erased_yet\": [serial], \"on_the_way\": [serial], \"given_back\": [serial],\n"
		" \"disputed\": [serial], \"handed_over\": N (as in the indicator I03t),\n"
		" \"used\": N, \"year_unknown\": [serial], \"disks\": N, \"disks_erased\": N,\n"
		" \"waiting_rows\": N (of the donor's lists, in trac review),\n"
		" \"compressed\": bool (its proof; needs 1.6),\n"
		" \"lacks_reuse_section\": bool (a public donor's name stood for a list of "
		"devices),\n"
		" \"verifiable\": bool (false only with --pending),\n"
		" \"replaces\": bool (files made before),\n " REACH_JSON ",\n " ATTESTED_JSON "}",
	.option = option,
	.run = run,
};
