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
#include "cli/render/completeness.h"
#include "cli/terminal/screen.h"
#include "cli/terminal/verb.h"
#include "cli/terminal/wrap.h"
#include "cli/verify/verify.h"
#include "cli/workshop/certificate/proof.h"
#include "cli/workshop/report/signature.h"
#include "proto/event/event.h"
#include "proto/members/standalone.h"
#include "proto/note/keys.h"
#include "proto/note/note.h"

struct checked {
	struct attest attest;
	const struct member *author;      /* points into the bundle */
	struct query query;
	struct proof_shape shape;
	struct donation proof;
	enum proof_match match;
};

static int check_bundle(const char *path, const char *pdf, struct span bundle,
			const struct attest *a, struct fault *f)
{
	struct hash h;
	hash_bytes(bundle.data, bundle.size, &h);
	if (hash_equal(&h, &a->bundle))
		return 0;
	return fault_set(f, FAULT_UNPROVED, "%s is not the bundle (proof file) of %s, or was "
					    "changed: its hash does not match", path, pdf);
}

static int attest_check(struct span note, const struct verifier *key, struct fault *f)
{
	struct attest again;
	return attest_open(note, key, &again, f);
}

static int check_author(struct checked *k, struct span note, struct fault *f)
{
	k->author = verify_author(k->query.view.bundle.registry, k->attest.origin, note,
				  attest_check, f);
	if (k->author && k->author->revoked_from != REVOKED_NEVER)
		return fault_set(f, FAULT_UNPROVED, "this certificate cannot be trusted: the "
						    "authority revoked its signer \"%s\", and it "
						    "may have been signed after that. Ask another "
						    "member of the network to issue a new "
						    "certificate",
						    k->author->name);
	return k->author ? 0 : -1;
}

static void say_devices(const struct context *c, const struct donation *p)
{
	char text[SAID_ROOM], a[NUMBER_TEXT], b[NUMBER_TEXT], n[NUMBER_TEXT];
	struct buffer title;
	bool any = false;
	buffer_init(&title, 512);
	number_text(p->count, c->french, a);
	number_text(p->total.used, c->french, b);
	number_text(p->total.reused, c->french, n);
	snprintf(text, sizeof text,
		 _("number of devices on this certificate: %s. Reused or ready for reuse: %s. "
		   "Counted in the donor's legal reuse rate for %u: %s"),
		 a, b, p->choice.year, n);
	said_print(c->out, _("Devices:     "), text);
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

static void say_proved(const struct context *c, const struct checked *k)
{
	const struct view *v = &k->query.view;
	char text[SAID_ROOM], n[NUMBER_TEXT];
	snprintf(text, sizeof text, dngettext("trac",
		"the certificate and its proof file are unchanged. Number of events found in their "
		"author's signed log: %s",
		"the certificate and its proof file are unchanged. Number of events found in their "
		"authors' signed logs: %s",
		v->proved), number_text(v->proved, c->french, n));
	said_print(c->out, _("Proved:      "), text);
	if (is_standalone(registry_network(v->bundle.registry)))
		said_print(c->out, _("Cosigned:    "),
			_("no third party has cosigned, because the workshop belongs to no "
			  "network"));
	else
		say_cosigned(c, &v->bundle);
	attested_print(&k->shape.frame.attested, c->french, c->out);
	said_print(c->out, _("Not proved:  "),
		   _("this file does not prove that the events are true, or that the "
		     "workshops recorded everything. A newer file may contain more events"));
	if (k->shape.frame.name)
		said_print(c->out, _("             "),
			   _("the donor's name, which was typed by the member that signed the "
			     "certificate"));
	if (k->shape.frame.stock)
		said_print(c->out, _("             "),
			   _("the size of the donor's stock of retired devices. The member that "
			     "signed the certificate entered this number by hand"));
}

/* sure: every event is proved. */
static int verify_print(const struct context *c, const struct checked *k, bool sure,
			struct fault *f)
{
	char donor[SAID_ROOM], text[SAID_ROOM], day[TIME_TEXT];
	struct civil made;
	if (c->json) {
		static const char *const pages[] = { "same", "same text", "not compared" };
		const struct view *v = &k->query.view;
		return json_print(
			c->out,
			json_pack(
				"{s:s, s:s, s:i, s:s, s:s, s:i, s:i, s:i, s:i, s:i, s:i, s:s, s:i, s:o}",
				"signed_by", k->attest.origin, "donor", k->attest.donor, "year",
				(int)k->attest.year, "made", k->attest.made, "network",
				registry_network(v->bundle.registry), "proved", (int)v->proved,
				"pending", (int)v->pending, "revoked", (int)v->revoked, "devices",
				(int)k->proof.count, "distributed", (int)k->proof.total.distributed,
				"reused", (int)k->proof.total.reused, "pages", pages[k->match],
				"erased", (int)verify_say_erased(c, &v->bundle), "attestation",
				attested_json(&k->shape.frame.attested)),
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
	snprintf(donor, sizeof donor, _("%s, year %u"), safe(k->attest.donor), k->attest.year);
	said_print(c->out, _("Donor:       "), donor);
	say_devices(c, &k->proof);
	if (civil_parse(k->attest.made, 0, &made) < 0)
		snprintf(day, sizeof day, "%.20s", safe(k->attest.made));
	else
		date_text(civil_to_ms(&made), clock_zone(civil_to_ms(&made)), c->french, day);
	snprintf(text, sizeof text, _("%s (%s), on %s"), safe(k->shape.frame.title),
		 safe(k->attest.origin), day);
	said_print(c->out, _("Signed by:   "), text);
	say_proved(c, k);
	verify_say_erased(c, &k->query.view.bundle);
	return 0;
}

/* Prints what is proved, and refuses a bundle of which a part is not. */
static int answer(const struct context *c, const struct checked *k, const char *bundle,
		  struct fault *f)
{
	struct fault doubt;
	const bool sure = attested_refuse(&k->shape.frame.attested, bundle, &doubt) == 0
			  && verify_doubts(&k->query.view, bundle, &doubt) == 0;
	if (verify_print(c, k, sure, f) < 0)
		return -1;
	if (!sure)
		*f = doubt;
	return sure ? 0 : -1;
}

/* Selects the devices as the document did. Returns as proof_shape_read() does. */
static int select_devices(struct checked *k, struct span document, struct fault *f)
{
	struct proof_frame *by = &k->shape.frame;
	const int shaped = proof_shape_read(&k->shape, document, f);
	/* the document has texts in the place of some codes */
	if (shaped >= 0 && by->typed && view_fold(&k->query.view, by->typed, f) < 0)
		return -1;
	proof_shape_apply(&k->shape, &k->query.view);
	by->choice.donor = k->attest.donor;
	by->choice.year = k->attest.year;
	by->choice.issuer = k->author->name;
	lives_prefer(&k->query.view.lives, k->author->name);
	return shaped < 0 || proof_collect(&k->query, &by->choice, &k->proof, f) < 0 ? -1 : shaped;
}

static int check_attested(struct checked *k, struct fault *f)
{
	struct proof_frame *by = &k->shape.frame;
	struct claim claim;
	int rc = claim_of_certificate(&claim, &k->query.view, &k->proof, &by->choice, f);
	claim.signer = k->author->name;
	claim.made_ms = by->made_ms;
	if (rc == 0)
		rc = completeness_read(&by->attested, &k->query.view.bundle, &claim, f);
	free(claim.device);
	return rc;
}

/* The two files of a proof. */
struct pair {
	const char *pdf, *bundle;          /* paths */
	bool is_given;                     /* the user named the bundle's file */
	bool is_embedded;                  /* the PDF contains the bundle */
	struct buffer document;            /* the signed bytes of the PDF */
	struct buffer note, proof;         /* that signature; the bytes of the bundle */
};

static struct span span_of(const struct buffer *b)
{
	return (struct span){ b->data, b->used };
}

/* Makes the pages of the document again and compares them. */
static int check_pages(struct checked *k, const struct pair *p, const struct verifier *authority,
		       bool french, struct fault *f)
{
	struct proof_frame *by = &k->shape.frame;
	const struct span document = span_of(&p->document);
	const int shaped = select_devices(k, document, f);
	if (p->is_embedded)
		by->embedded = span_of(&p->proof);
	by->network = registry_network(k->query.view.bundle.registry);
	by->member = k->author->name;
	by->title = *k->author->title ? k->author->title : k->author->name;
	by->authority = authority->key;
	by->proved = &k->query.view.bundle;
	by->bundle = k->attest.bundle;
	k->match = MATCH_UNKNOWN;
	if (shaped < 0 || check_attested(k, f) < 0)
		return -1;
	/* naming the missing events is of more use than the first word that differs */
	if (!shaped || completeness_is_refuted(&by->attested) || !lang_use(by->french)) {
		lang_use(french);
		return 0;
	}
	int rc = proof_compare(&k->proof, &k->shape, document, &k->match, f);
	lang_use(french);
	return rc;
}

/* Names the key that is needed if the certificate claims to be from another network. */
static int check_network(const struct attest *a, const struct verifier *authority, struct fault *f)
{
	const int size = (int)strcspn(a->origin, "/");
	if (!strncmp(a->origin, authority->name, (size_t)size + 1))
		return 0;
	char network[NETWORK_MAX + 1];
	snprintf(network, sizeof network, "%.*s", size, a->origin);
	if (is_standalone(network))
		return fault_set(f, FAULT_UNPROVED, "the certificate was not verified: it claims to be "
				 "from a workshop that belonged to no network at the time. Ask the "
				 "workshop for its key \"%s/members\" (the file standalone.vkey, if it "
				 "has joined a network since), and use --authority", safe(network));
	return fault_set(f, FAULT_UNPROVED, "the certificate was not verified: it claims to be from "
			 "another network. Ask that network's authority for the key "
			 "\"%s/members\", and use --authority", safe(network));
}

/* Reads the bundle in the PDF if the signature names it, and otherwise the separate file. */
static int read_bundle(struct pair *p, const struct attest *a, struct fault *f)
{
	struct fault ignored;
	p->is_embedded = proof_extract_bundle(span_of(&p->document), &p->proof)
			 && check_bundle(p->pdf, p->pdf, span_of(&p->proof), a, &ignored) == 0;
	if (p->is_embedded && !p->is_given) {
		p->bundle = p->pdf;
		return 0;
	}
	buffer_clear(&p->proof);
	return file_read(p->bundle, &p->proof, f);
}

/* Checks that a member signed both files. */
static int check_signed(struct checked *k, struct pair *p, struct span file,
			const struct verifier *authority, struct fault *f)
{
	struct hash h;
	if (proof_note_find(file, &p->document, &p->note, f) < 0
	    || attest_claim(span_of(&p->note), &k->attest, f) < 0)
		return fault_prefix(f, "%s", p->pdf);
	hash_bytes(p->document.data, p->document.used, &h);
	if (!hash_equal(&h, &k->attest.document))
		return fault_set(f, FAULT_UNPROVED, "%s: the document was changed after it was "
						    "signed; its hash does not match the signature",
						    p->pdf);
	if (check_network(&k->attest, authority, f) < 0)
		return fault_prefix(f, "%s", p->pdf);
	if (read_bundle(p, &k->attest, f) < 0)
		return fault_prefix(f, "%s matches its signature, but its proof file is needed to "
				       "verify the signer (use --bundle)", p->pdf);
	if (check_bundle(p->bundle, p->pdf, span_of(&p->proof), &k->attest, f) < 0) {
		/* it may be genuine, and of the same donor and year: then the proof was only made
		 * again, and the files were mixed */
		struct fault ignored;
		if (query_read(&k->query, span_of(&p->proof), authority->key, NULL, &ignored) < 0
		    || check_author(k, span_of(&p->note), &ignored) < 0
		    || select_devices(k, span_of(&p->document), &ignored) < 0
		    || !(k->proof.count + k->proof.total.announced + k->proof.loose_count))
			return -1;
		return fault_set(f, FAULT_UNPROVED, "%s is for the same donor and year as %s, but "
						    "they were made at different times. Use the "
						    "two files that you received together",
						    p->bundle,
				 p->pdf);
	}
	if (query_read(&k->query, span_of(&p->proof), authority->key, NULL, f) < 0)
		return fault_prefix(f, "%s", p->bundle);
	return check_author(k, span_of(&p->note), f) < 0 ? fault_prefix(f, "%s", p->pdf) : 0;
}

static void checked_clear(struct checked *k, struct pair *p)
{
	completeness_clear(&k->shape.frame.attested);
	donor_clear(&k->proof);
	proof_shape_clear(&k->shape);
	query_clear(&k->query);
	buffer_clear(&p->document);
	buffer_clear(&p->note);
	buffer_clear(&p->proof);
}

struct texts *verify_typed(const char *bundle, const struct verifier *authority)
{
	struct checked k = { .author = NULL };
	struct buffer file;
	struct fault ignored;
	struct texts *typed = NULL;
	char pdf[PATH_MAX];
	if (!verify_pdf_beside(bundle, pdf))
		return NULL;
	struct pair p = { .pdf = pdf, .bundle = bundle, .is_given = true };
	buffer_init(&file, PDF_BYTES_MAX);
	buffer_init(&p.document, BUNDLE_WIDE_BYTES_MAX + PDF_BYTES_MAX);
	buffer_init(&p.note, NOTE_BYTES_MAX);
	buffer_init(&p.proof, BUNDLE_WIDE_BYTES_MAX);
	if (file_read(pdf, &file, &ignored) == 0
	    && check_signed(&k, &p, span_of(&file), authority, &ignored) == 0
	    && proof_shape_read(&k.shape, span_of(&p.document), &ignored) > 0) {
		typed = k.shape.frame.typed;
		k.shape.frame.typed = NULL;
	}
	checked_clear(&k, &p);
	buffer_clear(&file);
	return typed;
}

static int verify_pages(struct context *c, const struct arguments *a, struct span file,
		 const struct verifier *authority, struct fault *f)
{
	const char *path = a->operand[0], *bundle = given(a, "bundle");
	struct checked k = { .author = NULL };
	struct pair p = { .pdf = path, .bundle = bundle, .is_given = bundle != NULL };
	char found[PATH_MAX];
	if (!bundle) {
		/* FILE.bundle next to FILE.pdf */
		size_t size = strlen(path);
		if (size > 4 && !strcmp(path + size - 4, ".pdf"))
			size -= 4;
		if (snprintf(found, PATH_MAX, "%.*s.bundle", (int)size, path) >= PATH_MAX)
			return fault_set(f, FAULT_USAGE, "%.100s...: the path is too long", path);
		p.bundle = found;
	}
	buffer_init(&p.document, BUNDLE_WIDE_BYTES_MAX + PDF_BYTES_MAX);
	buffer_init(&p.note, NOTE_BYTES_MAX);
	buffer_init(&p.proof, BUNDLE_WIDE_BYTES_MAX);
	int rc = check_signed(&k, &p, file, authority, f);
	if (rc == 0 && check_pages(&k, &p, authority, c->french, f) < 0)
		rc = fault_prefix(f, "%s", path);
	if (rc == 0)
		rc = verify_known(c, a, &k.query.view, authority, f);
	if (rc == 0)
		rc = answer(c, &k, p.bundle, f);
	checked_clear(&k, &p);
	return rc;
}

int verify_pdf(struct context *c, const struct arguments *a, struct span file,
	       const struct verifier *authority, struct fault *f)
{
	struct report_signature s;
	if (!report_is_signed(file))
		return verify_pages(c, a, file, authority, f);
	report_signature_read(&s, file);
	const int rc = verify_report(c, a->operand[0], &s, authority, f);
	report_signature_clear(&s);
	return rc;
}
