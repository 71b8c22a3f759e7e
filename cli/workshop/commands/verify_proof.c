/*
 * trac verify FILE.pdf: checks signature, document, bundle and pages, which are made again and
 * compared, and says what is proved.
 */
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "cli/core/output/clock.h"
#include "cli/core/output/files.h"
#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/said.h"
#include "cli/core/output/text.h"
#include "cli/core/provenance/provenance.h"
#include "cli/core/wording/attested_text.h"
#include "cli/core/wording/defect_text.h"
#include "cli/render/completeness.h"
#include "cli/terminal/screen.h"
#include "cli/terminal/verb.h"
#include "cli/terminal/wrap.h"
#include "cli/verify/verify.h"
#include "cli/workshop/certificate/certificate.h"
#include "cli/workshop/commands/verify_document.h"
#include "cli/workshop/documents/signature.h"
#include "proto/event/event.h"
#include "proto/members/standalone.h"
#include "proto/note/keys.h"
#include "proto/note/note.h"
#include "proto/note/receipt.h"

static int attest_check(struct span note, const struct verifier *key, struct fault *f)
{
	struct attest again;
	return attest_open(note, key, &again, f);
}

static const struct member *find_signer(const struct registry *r, const char *origin,
					struct span note, struct fault *f)
{
	return verify_author(r, origin, note, attest_check, f);
}

static void say_devices(const struct context *c, const struct donation *p)
{
	char text[SAID_ROOM], a[NUMBER_TEXT], b[NUMBER_TEXT], n[NUMBER_TEXT];
	struct buffer title;
	bool any = false;
	buffer_init(&title, CERTIFICATE_CLAIM_MAX);
	number_text(p->count, c->french, a);
	number_text(p->total.used, c->french, b);
	number_text(p->total.reused, c->french, n);
	snprintf(text, sizeof text,
		 _("number of devices on this certificate: %s. Reused or ready for reuse: %s. "
		   "Counted in the donor's legal reuse rate for %u: %s"),
		 a, b, p->choice.year, n);
	said_print(c->out, _("Devices:     "), text);
	certificate_write_claim(p, c->french, &title);
	said_print(c->out, _("             "), proof_text(&title));
	buffer_reset(&title);
	if (p->loose_count)
		fprintf(c->out, dngettext("trac", "  %u disk arrived without a computer (%u erased "
						  "or destroyed)\n",
					  "  %u disks arrived without a computer (%u of them "
					  "erased or destroyed)\n", p->loose_count),
			p->loose_count, p->total.loose_clean);
	for (unsigned i = 0; i < TROUBLES; i++) {
		if (!trouble_count(p, 1u << i))
			continue;
		trouble_title(p, 1u << i, c->french, &title);
		said_print(c->out, any ? _("             ") : _("Beware:      "),
			   proof_text(&title));
		buffer_reset(&title);
		any = true;
	}
	buffer_clear(&title);
}

/* The number of members' logs in the bundle that this hub has cosigned, and that it has not. */
static void count_cosigned(const struct opened_bundle *b, const struct member *hub, unsigned *has,
			   unsigned *lacks)
{
	*has = *lacks = 0;
	for (unsigned i = 1; i < b->log_count; i++) {
		const struct vouches *v = &b->log[i].vouches;
		bool found = false;
		for (unsigned k = 0; k < v->count; k++)
			found |= v->vouch[k].hub == hub;
		*has += found;
		*lacks += !found && b->log[i].size > 0;
	}
}

static void say_cosigned(const struct context *c, const struct opened_bundle *b)
{
	struct buffer names;
	buffer_init(&names, COSIGNERS_MAX * (MEMBER_NAME_MAX + 64));
	for (unsigned i = 0; i < registry_cosigners(b->registry); i++) {
		const struct member *hub = registry_cosigner(b->registry, i);
		unsigned has, lacks;
		count_cosigned(b, hub, &has, &lacks);
		if (has == 0)
			continue;
		write_format(&names, "%s", names.used ? ", " : "");
		write_format(&names, lacks ? _("%s (cosigned only some of the logs)") : "%s",
			     hub->name);
	}
	said_print(c->out, _("Cosigned:    "), names.used ? proof_text(&names)
		   : _("no third party has cosigned the logs, so their authors could be showing "
		       "different events to different people"));
	buffer_clear(&names);
}

static void say_proved(const struct context *c, const struct verified_certificate *k)
{
	const struct view *v = k->view;
	char text[SAID_ROOM], n[NUMBER_TEXT];
	snprintf(text, sizeof text, dngettext("trac",
		"the certificate and its proof file are unchanged. Number of events found in their "
		"author's signed log: %s",
		"the certificate and its proof file are unchanged. Number of events found in their "
		"authors' signed logs: %s",
		v->proved), number_text(v->proved, c->french, n));
	said_print(c->out, _("Proved:      "), text);
	snprintf(text, sizeof text, _("%s: %s"),
		 _("events that are void because their author was revoked"),
		 number_text(v->revoked, c->french, n));
	if (v->revoked)
		said_print(c->out, _("Beware:      "), text);
	if (is_standalone(registry_network(v->bundle.registry)))
		said_print(c->out, _("Cosigned:    "),
			_("no third party has cosigned, because the workshop belongs to no "
			  "network"));
	else
		say_cosigned(c, &v->bundle);
	attested_print(k->attested, c->french, c->out);
	said_print(c->out, _("Not proved:  "),
		   _("this file does not prove that the events are true, or that the "
		     "workshops recorded everything. A newer file may contain more events"));
	if (k->has_name)
		said_print(c->out, _("             "),
			   _("the donor's name, which was typed by the member that signed the "
			     "certificate"));
	if (k->has_stock)
		said_print(c->out, _("             "),
			   _("the size of the donor's stock of retired devices. The member that "
			     "signed the certificate entered this number by hand"));
}

static void say_contradicted(const struct context *c, const json_t *devices)
{
	struct buffer text = { .max = SIZE_MAX };
	if (!json_array_size(devices))
		return;
	write_format(&text, "%s",
		     _("However, later events CONTRADICT it. Ask for a new certificate. These devices "
		       "no longer count as erased:"));
	for (size_t i = 0; i < json_array_size(devices); i++)
		write_format(&text, "%s %s", i ? "," : "",
			     safe(json_string_value(json_array_get(devices, i))));
	fputs(ink(c->out, INK_ALARM), c->out);
	said_print(c->out, "", text_end(&text));
	fprintf(c->out, "%s\n", ink(c->out, INK_PLAIN));
	buffer_clear(&text);
}

/* sure: every event is proved. */
static int verify_print(const struct context *c, const struct verified_certificate *k, bool sure,
			json_t *contradicted, struct fault *f)
{
	char donor[SAID_ROOM], text[SAID_ROOM], day[TIME_TEXT];
	struct civil made;
	if (c->json) {
		static const char *const pages[] = { "same", "same text", "not compared" };
		const struct view *v = k->view;
		return json_print(
			c->out,
			json_pack(
				"{s:s, s:s, s:i, s:s, s:s, s:i, s:i, s:i, s:i, s:i, s:i, s:s, s:i, s:o, s:O}",
				"signed_by", k->attest->origin, "donor", k->attest->donor, "year",
				(int)k->attest->year, "made", k->attest->made, "network",
				registry_network(v->bundle.registry), "proved", (int)v->proved,
				"pending", (int)v->pending, "revoked", (int)v->revoked, "devices",
				(int)k->donation->count, "distributed",
				(int)k->donation->total.distributed, "reused",
				(int)k->donation->total.reused, "pages", pages[k->match], "erased",
				(int)verify_say_erased(c, &v->bundle), "attestation",
				attested_json(k->attested), "contradicted", contradicted),
			f);
	}
	const char *answer = _("This certificate is genuine: its statements about the devices "
			       "match the signed events.");
	enum ink colour = INK_GOOD;
	if (k->match == MATCH_UNKNOWN) {
		colour = INK_STRONG;
		answer = _("This certificate is genuine, but its pages could not be compared with "
			   "the signed events. Another version of trac wrote it, or its language "
			   "is not installed here. Compare the pages with this summary yourself:");
	}
	if (!sure) {
		colour = INK_ALARM;
		answer = _("Do NOT rely on this file: it did not pass every check.");
	}
	fputs(ink(c->out, colour), c->out);
	said_print(c->out, "", answer);
	fprintf(c->out, "%s\n", ink(c->out, INK_PLAIN));
	say_contradicted(c, contradicted);
	/* A list without a donor's number is signed with its length in place of the donor. */
	const char *named = k->attest->donor;
	const bool is_list = strcmp(named + strspn(named, "0123456789"), " devices") == 0;
	snprintf(donor, sizeof donor, _("%s, year %u"), is_list ? _("not identified") : safe(named),
		 k->attest->year);
	said_print(c->out, _("Donor:       "), donor);
	say_devices(c, k->donation);
	if (k->is_of_other_version)
		said_print(c->out, _("Note:        "),
			   _("this summary applies today's rule for \"erased\". The version of trac "
			     "that wrote the certificate may have counted differently"));
	if (civil_parse(k->attest->made, 0, &made) < 0)
		snprintf(day, sizeof day, "%.20s", safe(k->attest->made));
	else
		date_text(civil_to_ms(&made), clock_zone(civil_to_ms(&made)), c->french, day);
	snprintf(text, sizeof text, _("%s (%s), on %s"), safe(k->signer),
		 safe(k->attest->origin), day);
	said_print(c->out, _("Signed by:   "), text);
	say_proved(c, k);
	verify_say_erased(c, &k->view->bundle);
	return 0;
}

/* Prints what is proved, and refuses a bundle of which a part is not. */
static int answer(const struct context *c, const struct verified_certificate *k, const char *bundle,
		  struct fault *f)
{
	struct fault doubt;
	const bool sure = defect_refuse(k->view, k->attested, k->member, bundle, &doubt) == 0;
	json_t *contradicted = certificate_find_contradicted(c->home, k);
	const int rc = verify_print(c, k, sure, contradicted, f);
	json_decref(contradicted);
	if (rc < 0)
		return -1;
	if (!sure)
		*f = doubt;
	return sure ? 0 : -1;
}

struct texts *verify_typed(const char *bundle, const struct verifier *authority)
{
	struct buffer file;
	struct texts *typed = NULL;
	char pdf[PATH_MAX];
	buffer_init(&file, PDF_BYTES_MAX);
	if (verify_pdf_beside(bundle, pdf) && file_read(pdf, &file, &(struct fault){ 0 }) == 0)
		typed = certificate_read_texts(&(struct certificate_files){
			.bytes = { file.data, file.used }, .pdf = pdf, .bundle = bundle,
			.authority = authority, .find_signer = find_signer });
	buffer_clear(&file);
	return typed;
}

static int verify_pages(struct context *c, const struct arguments *a, struct span file,
		 const struct verifier *authority, struct fault *f)
{
	const struct certificate_files files = {
		.bytes = file,
		.pdf = a->operand[0],
		.bundle = given(a, "bundle"),
		.authority = authority,
		.find_signer = find_signer,
		.french = c->french,
		.shows_progress = !c->quiet && !c->json,
	};
	struct verified_certificate k;
	int rc = certificate_verify(&files, &k, f);
	if (rc == 0)
		rc = verify_known(c, a, k.view, authority, f);
	if (rc == 0)
		rc = answer(c, &k, k.bundle, f);
	certificate_verified_clear(&k);
	return rc;
}

int verify_pdf(struct context *c, const struct arguments *a, struct span file,
	       const struct verifier *authority, struct fault *f)
{
	struct pdf_signature s;
	const bool is_receipt = pdf_is_signed(file, RECEIPT_FIRST_LINE);
	if (!is_receipt && !pdf_is_signed(file, "tracd publication v1\n"))
		return verify_pages(c, a, file, authority, f);
	pdf_signature_read(&s, file);
	const int rc = is_receipt ? verify_receipt(c, a->operand[0], &s, authority, f)
				  : verify_report(c, a->operand[0], &s, authority, f);
	pdf_signature_clear(&s);
	return rc;
}
