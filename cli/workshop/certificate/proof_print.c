/* What trac proof prints when it has written the files. */
#include <string.h>

#include "cli/core/actions/scan_keep.h"
#include "cli/core/home/home.h"
#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/said.h"
#include "cli/core/output/text.h"
#include "cli/core/wording/attested_text.h"
#include "cli/render/completeness.h"
#include "cli/terminal/wrap.h"
#include "cli/workshop/certificate/proof_work.h"
#include "proto/event/recipient.h"

static json_t *lacking_json(const struct donation *p)
{
	json_t *all = json_array();
	for (unsigned i = 0; i < p->count; i++) {
		if (p->device[i].lacks_year)
			json_array_append_new(all, json_string(
				proof_name(p, &p->device[i])));
	}
	return all;
}

/* The serials of the devices with this trouble. */
static json_t *names_json(const struct donation *p, enum donor_trouble t)
{
	json_t *all = json_array();
	for (unsigned i = 0; i < p->count + p->absent; i++) {
		if (p->device[i].trouble & t)
			json_array_append_new(all, json_string(
				proof_name(p, &p->device[i])));
	}
	return all;
}

static const char *const glpi_key[GLPI_FILES] = {
	"glpi", "glpi_no_number", "glpi_comment", "glpi_by_number", "glpi_by_number_comment",
};

/* True if a public donor's year is certified as a list of devices, which has no reuse rate. */
static bool lacks_reuse_section(const struct proof_work *w)
{
	return w->choice.is_listed_by_name && w->proof.total.under_decree;
}

static int print_json(const struct proof_work *w, struct fault *f)
{
	char document[2 * HASH_SIZE + 1];
	struct hash pdf_hash;
	hash_bytes(w->pdf.data, w->pdf.used, &pdf_hash);
	hex_write(document, pdf_hash.b, HASH_SIZE);
	const struct donation *p = &w->proof;
	json_t *all = json_pack(
		"{s:s, s:i, s:i, s:i, s:i, s:i, s:I, s:b, s:s, s:s, s:s, s:o}", "donor", p->donor,
		"year", (int)p->choice.year, "devices", (int)p->count,
		"refurbished", (int)p->total.refurbished,
		"distributed", (int)p->total.distributed, "reused", (int)p->total.reused, "stock",
		(json_int_t)w->frame.stock, "public_donor", p->total.under_decree > 0, "document",
		w->pdf_path, "bundle", w->bundle_path, "document_sha256", document, "bundle_sha256",
		json_hex((struct span){ w->frame.bundle.b, HASH_SIZE }));
	json_t *more = json_pack(
		"{s:i, s:i, s:i, s:i, s:o, s:o, s:o, s:o, s:o, s:o, s:o, s:i}", "announced",
		(int)p->total.announced, "arrived", (int)p->total.arrived, "with_disk",
		(int)p->total.with_disk, "erased", (int)p->total.clean, "left_with_data",
		names_json(p, TROUBLE_LEFT), "left_unknown", names_json(p, TROUBLE_UNKNOWN),
		"erasure_failed", names_json(p, TROUBLE_FAILED), "erasure_doubtful",
		names_json(p, TROUBLE_DOUBT), "lost", names_json(p, TROUBLE_LOST), "never_arrived",
		names_json(p, TROUBLE_ABSENT), "not_erased_yet", names_json(p, TROUBLE_WAITING),
		"never_arrived_unnamed", (int)p->unlisted);
	json_object_set_new(all, "erasure_too_low", names_json(p, TROUBLE_LEVEL));
	json_object_set_new(all, "on_the_way", names_json(p, TROUBLE_ON_WAY));
	json_object_set_new(all, "given_back", names_json(p, TROUBLE_BACK));
	json_object_set_new(all, "other_serial", names_json(p, TROUBLE_SERIAL));
	json_object_set_new(all, "disputed", names_json(p, TROUBLE_DISPUTED));
	json_object_set_new(all, "used", json_integer(p->total.used));
	json_object_set_new(all, "handed_over", json_integer(proof_use(p).hand_overs));
	json_object_set_new(all, "disks", json_integer(p->loose_count));
	json_object_set_new(all, "disks_erased", json_integer(p->total.loose_clean));
	json_object_set_new(all, "year_unknown", lacking_json(p));
	json_object_set_new(all, "waiting_rows", json_integer(w->frame.waiting));
	json_object_set_new(all, "replaces", json_boolean(w->replaces));
	json_object_set_new(all, "lacks_reuse_section", json_boolean(lacks_reuse_section(w)));
	reach_json(&w->query.view.reach, all);
	json_object_set_new(all, "attestation", attested_json(&w->frame.attested));
	json_object_update(all, more);
	json_decref(more);
	if (w->reports + w->reports_left)
		json_object_set_new(all, "reports",
				    json_pack("{s:s, s:i, s:i}", "folder", w->reports_path,
					      "written", (int)w->reports, "left",
					      (int)w->reports_left));
	if (w->book.used)
		json_object_set_new(all, "workbook", json_string(w->book_path));
	for (unsigned i = 0; i < GLPI_FILES; i++) {
		if (w->glpi[i].used)
			json_object_set_new(all, glpi_key[i], json_string(w->glpi_path[i]));
	}
	return json_print(w->c->out, all, f);
}

/* Whose devices they are, or which. */
static const char *subject_of(const struct proof_work *w, char room[2 * TEXT_MAX])
{
	if (w->choice.choice.device_count)
		return w->choice.file;
	return *w->choice.donor ? proof_subject(&w->proof, &w->frame, room) : w->proof.donor;
}

static void print_glpi(const struct proof_work *w)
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
		if (w->glpi[i].used)
			fprintf(w->c->out, "%s%s%s\n", w->glpi_path[i], _(": "), _(what[i]));
	}
	if (w->glpi_left)
		fprintf(w->c->out, dngettext("trac",
			"  %u device is in none of the files for GLPI, because it has no serial or "
			"inventory number\n",
			"  %u devices are in none of the files for GLPI, because they have no "
			"serial or inventory number\n",
			w->glpi_left), w->glpi_left);
}

static void print_waiting_rows(const struct proof_work *w)
{
	char text[SAID_ROOM];
	if (!w->frame.waiting)
		return;
	snprintf(text, sizeof text, dngettext("trac",
		"%u row of the donor's list waits for a decision and is not counted: %s. Run trac review, "
		"then make the certificate again.",
		"%u rows of the donor's lists wait for a decision and are not counted: %s. Run trac review, "
		"then make the certificate again.", w->frame.waiting), w->frame.waiting,
		 safe(w->frame.waiting_names));
	said_print(w->c->out, "  ", text);
}

/* A signed event cannot be handed out in part. */
static void say_households(const struct context *c, const struct view *v)
{
	unsigned count = 0;
	for (unsigned i = 0; i < v->count; i++)
		count += recipient_has_details(v->event[i]);
	if (count)
		fprintf(c->out, dngettext("trac",
			"  note: %u event in the proof file contains details about a device's "
			"recipient, but no name\n",
			"  note: %u events in the proof file contain details about recipients of "
			"devices, but no names\n",
			count), count);
}

/* Only the certificate of a public donor's whole year has the section about the décret. */
static void warn_without_rate(const struct proof_work *w)
{
	const struct proof_choice *p = &w->choice;
	const bool has_number = *p->donor && !p->donor[strspn(p->donor, "0123456789")];
	char text[SAID_ROOM];
	if (lacks_reuse_section(w)) {
		snprintf(text, sizeof text,
			 _("The certificate lacks the section on reuse under décret n° 2023-266, "
			   "because some devices were recorded with the donor's name but no SIRET. "
			   "To get that section for the devices that were recorded with the SIRET, "
			   "run trac certificate --donor %s --year %u"),
			 has_number ? p->donor : "SIRET", w->proof.choice.year);
		said_print(w->c->err, "", text);
	}
	if (w->frame.stock
	    && (!w->proof.total.under_decree || p->choice.lot || p->choice.device_count))
		said_print(w->c->err, "",
			   _("--stock has no effect on the certificate, because a reuse rate is "
			     "given only for a whole year of the State or of a local authority, "
			     "and not for a lot or a list of devices."));
}

int proof_print(const struct proof_work *w, struct fault *f)
{
	struct context *c = w->c;
	char number[NUMBER_TEXT], rate[NUMBER_TEXT];
	char vkey[VKEY_TEXT_MAX], subject[2 * TEXT_MAX];
	const struct donation *p = &w->proof;
	warn_without_rate(w);
	if (c->json)
		return print_json(w, f);
	if (c->quiet)
		return 0;
	fprintf(c->out, dngettext("trac", "%s, %u: %s device\n", "%s, %u: %s devices\n", p->count),
		safe(subject_of(w, subject)), p->choice.year,
		number_text(p->count, c->french, number));
	if (p->loose_count)
		fprintf(c->out, dngettext("trac", "  %u disk arrived without a computer (%u erased "
						  "or destroyed)\n",
					  "  %u disks arrived without a computer (%u of them "
					  "erased or destroyed)\n", p->loose_count),
			p->loose_count, p->total.loose_clean);
	if (w->is_this_year)
		fprintf(c->out, _("  the certificate covers the year %u; use --year for another "
				  "one\n"), p->choice.year);
	reach_print(&w->query.view.reach, c->out);
	trouble_print(p, c->french, c->out);
	proof_print_pairs(p, c->out);
	print_waiting_rows(w);
	proof_print_lacking(p, c->french, c->out);
	if (w->frame.stock && w->frame.stock < p->total.reused)
		fprintf(c->out, "  %s\n", _("--stock is too small: it cannot be less than the "
					    "number of devices reused in the year. Specify how "
					    "many retired devices the donor had in stock on 1 "
					    "January"));
	if (w->frame.stock && p->total.under_decree && !w->frame.choice.lot
	    && !w->frame.choice.device_count)
		fprintf(c->out, _("reuse rate (devices reused in the year / donor's stock of "
				  "retired devices on 1 January): %s\n"),
			percent_text(p->total.reused, w->frame.stock, 1, c->french, rate));
	fprintf(c->out, w->frame.embedded.size
		? _("%s: the signed certificate, which contains its proof\n"
		    "%s: the same proof, for verifiers older than version 1.1\n")
		: _("%s: the signed certificate\n"
		    "%s: its proof file, to send with it\n"), w->pdf_path, w->bundle_path);
	if (w->replaces)
		said_print(c->out, "  ", _("the new PDF and its proof file replace earlier ones. "
					   "Send the new version to the donor"));
	if (w->book.used)
		fprintf(c->out, _("%s: the certificate's totals and devices as a workbook, not "
				  "signed\n"), w->book_path);
	print_glpi(w);
	if (w->reports)
		fprintf(c->out, _("%s: the wipe reports; each file has the name by which the "
				  "certificate's annex cites it\n"),
				w->reports_path);
	if (w->reports_left)
		fprintf(c->out, dngettext("trac",
			"  %u wipe report was left out: it belongs to another workshop, or may "
			"contain personal names\n",
			"  %u wipe reports were left out: they belong to another workshop, or may "
			"contain personal names\n",
			w->reports_left), w->reports_left);
	say_households(c, &w->query.view);
	attested_print(&w->frame.attested, c->french, c->out);
	fprintf(c->out, _("the donor verifies the certificate with: trac verify %s --authority "
			  "%s\n"),
		w->pdf_path, home_vkey(c->home, vkey));
	if (!w->frame.name)
		fprintf(c->out, "%s\n", _("the certificate does not show the donor's name. To add "
					  "it, use --name \"Mairie de ...\""));
	return 0;
}

void proof_print_waiting(const struct context *c)
{
	const unsigned count = scan_kept_count(KEPT_BY_SCAN, c->home);
	char text[SAID_ROOM];
	if (!count)
		return;
	snprintf(text, sizeof text, dngettext("trac",
		"%u event entered in trac scan is not recorded yet, and appears in no certificate. "
		"Record it with trac scan, then make the certificate again",
		"%u events entered in trac scan are not recorded yet, and appear in no "
		"certificate. Record them with trac scan, then make the certificate again",
		count), count);
	said_print(c->err, "", text);
}
