/* The lifetime of a certificate, and its result as a struct and as JSON. */
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "cli/core/output/clock.h"
#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/observer.h"
#include "cli/core/output/text.h"
#include "cli/core/recording/recording.h"
#include "cli/core/wording/attested_text.h"
#include "cli/core/wording/defect_text.h"
#include "cli/workshop/certificate/proof_work.h"
#include "cli/workshop/documents/book.h"
#include "proto/base/hashtable.h"
#include "proto/note/note.h"
#include "store/files/huge_pages.h"
#include "store/private/certificates.h"

static json_t *lacking_json(const struct donation *p)
{
	json_t *all = json_array();
	for (unsigned i = 0; i < p->count; i++) {
		if (p->device[i].lacks_year)
			json_array_append_new(all, json_string(proof_name(p, &p->device[i])));
	}
	return all;
}

/* Returns the serial numbers of the devices with this trouble. */
static json_t *names_json(const struct donation *p, enum donor_trouble t)
{
	json_t *all = json_array();
	for (unsigned i = 0; i < p->count + p->absent; i++) {
		if (p->device[i].trouble & t)
			json_array_append_new(all, json_string(proof_name(p, &p->device[i])));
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

json_t *certificate_json(const struct certificate *c)
{
	const struct proof_work *w = c->work;
	char document[2 * HASH_SIZE + 1];
	struct hash pdf_hash;
	hash_bytes(w->pdf.data, w->pdf.used, &pdf_hash);
	hex_write(document, pdf_hash.b, HASH_SIZE);
	const struct donation *p = &w->proof;
	json_t *all = json_pack("{s:s, s:i, s:i, s:i, s:i, s:i, s:I, s:b, s:s, s:s, s:s, s:o}",
				"donor", p->donor, "year", (int)p->choice.year, "devices",
				(int)p->count, "refurbished", (int)p->total.refurbished,
				"distributed", (int)p->total.distributed, "reused",
				(int)p->total.reused, "stock", (json_int_t)w->frame.stock,
				"public_donor", p->total.under_decree > 0, "document", w->pdf_path,
				"bundle", w->bundle_path, "document_sha256", document,
				"bundle_sha256",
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
	json_object_set_new(all, "verifiable", json_boolean(!c->warning));
	json_object_set_new(all, "replaces", json_boolean(w->replaces));
	json_object_set_new(all, "compressed", json_boolean(c->is_compressed));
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
	return all;
}

/* Stores a typed name, so that the user does not need the donor's SIRET the next time. */
static void learn_name(const struct proof_work *w)
{
	const char *name = w->request->name, *donor = w->choice.choice.donor;
	if (name && w->request->devices.donor && !w->choice.name
	    && strspn(donor, "0123456789") == SIRET_SIZE)
		donors_keep(w->home, name, donor, &(struct fault){ 0 });
}

static void fill_result(struct proof_work *w, struct certificate *out)
{
	const struct donor_choice *choice = &w->choice.choice;
	*out = (struct certificate){
		.work = w,
		.pdf = { w->pdf.data, w->pdf.used },
		.choice = &w->choice,
		.donation = &w->proof,
		.view = &w->query.view,
		.attested = &w->frame.attested,
		.warning = defect_warning(
			bundle_find_defect(&w->query.view.bundle, &w->frame.attested, w->member)),
		.subject = w->proof.donor,
		.stock = w->frame.stock,
		.has_name = proof_shows_name(&w->proof, &w->frame),
		.has_rate = w->frame.stock && w->proof.total.under_decree && !choice->lot
			    && !choice->device_count && !choice->receipt,
		.embeds_bundle = w->frame.embedded.size,
		.is_compressed = w->frame.embedding == EMBEDDED_COMPRESSED,
		.lacks_reuse_section = lacks_reuse_section(w),
		.replaces = w->replaces,
		.waiting = w->frame.waiting,
		.waiting_names = w->waiting_names,
		.pdf_path = w->pdf_path,
		.bundle_path = w->bundle_path,
		.reports_path = w->reports_path,
		.book_path = w->book.used ? w->book_path : NULL,
		.glpi_left = w->glpi_left,
		.reports = w->reports,
		.reports_left = w->reports_left,
	};
	for (unsigned i = 0; i < GLPI_FILES; i++)
		out->glpi_path[i] = w->glpi[i].used ? w->glpi_path[i] : NULL;
	if (choice->device_count)
		out->subject = w->choice.file;
	else if (*w->choice.donor)
		out->subject = proof_subject(&w->proof, &w->frame, w->subject);
}

/* Returns a hash that is equal for equal choices. It reveals no name. */
static uint64_t hash_choice(const struct donor_choice *c)
{
	uint64_t hash = 31 * hash_text(c->donor ? c->donor : "") + c->year;
	hash = 31 * hash + hash_text(c->lot ? c->lot : "");
	hash = 31 * hash + hash_text(c->receipt ? c->receipt : "");
	for (unsigned i = 0; i < c->device_count; i++)
		hash += hash_text(c->device[i]);
	return hash;
}

/* The certificate is valid even if this fails, so that is only a notice. */
static void note_issued(const struct proof_work *w)
{
	const struct choice_request *asked = &w->request->devices;
	const struct donor_choice *choice = &w->choice.choice;
	const char *named = asked->donor ? asked->donor : w->proof.only_donor;
	char selection[SELECTION_SIZE], key[CERTIFICATE_KEY_SIZE], why[FAULT_TEXT_MAX];
	struct donor donor = { 0 };
	struct fault f;
	if (named && donor_find(w->home, named, &donor, &f) < 0)
		donor = (struct donor){ 0 };
	const bool is_yearly = asked->donor && !choice->lot && !choice->receipt;
	certificate_key(donor.code, donor.name, key);
	const struct issued_certificate row = { .selection = selection,
						.donor = donor.number,
						.key = *donor.number ? donor.number
						       : *donor.name ? key
								     : NULL,
						.year = is_yearly ? choice->year : 0,
						.is_of_lot = choice->lot != NULL,
						.devices = w->proof.count,
						.time_ms = clock_now_ms() };
	if (row.key && row.year)
		snprintf(selection, sizeof selection, "%s/%u", row.key, row.year);
	else
		snprintf(selection, sizeof selection, "%016" PRIx64, hash_choice(choice));
	if (claims_store(w->home, &w->proof, &row, &f) < 0)
		observer_notice(
			_("The certificate is valid, but later corrections will not mention "
			  "it: %s\n"),
			safe_sentence(lang_fault(&f, why)));
}

int certificate_make(const struct certificate_request *r, struct certificate *out, struct fault *f)
{
	huge_pages_for_heap();
	struct proof_work *w = calloc(1, sizeof *w);
	*out = (struct certificate){ .work = w };
	w->request = r;
	w->home = r->home;
	w->numbers = json_object();
	buffer_init(&w->bundle, BUNDLE_WIDE_BYTES_MAX);
	buffer_init(&w->compressed, 2 * (size_t)BUNDLE_WIDE_BYTES_MAX);
	buffer_init(&w->pdf, PDF_BYTES_MAX);
	buffer_init(&w->note, NOTE_BYTES_MAX);
	buffer_init(&w->book, BOOK_BYTES_MAX);
	for (unsigned i = 0; i < GLPI_FILES; i++)
		buffer_init(&w->glpi[i], BOOK_BYTES_MAX);
	if (proof_make(w, f) < 0)
		return -1;
	learn_name(w);
	note_issued(w);
	fill_result(w, out);
	return 0;
}

void certificate_clear(struct certificate *c)
{
	struct proof_work *w = c->work;
	if (!w)
		return;
	json_decref(w->numbers);
	donor_clear(&w->proof);
	query_clear(&w->query);
	buffer_clear(&w->bundle);
	buffer_clear(&w->compressed);
	buffer_clear(&w->pdf);
	buffer_clear(&w->note);
	buffer_clear(&w->book);
	for (unsigned i = 0; i < GLPI_FILES; i++)
		buffer_clear(&w->glpi[i]);
	completeness_clear(&w->frame.attested);
	picture_clear(&w->frame.logo);
	typed_close(w->frame.typed);
	choice_clear(&w->choice);
	free(w);
	c->work = NULL;
}
