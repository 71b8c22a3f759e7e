/* Verifies a certificate offline: its signature, its bundle, and its pages. */
#include <stdlib.h>
#include <string.h>

#include "cli/core/output/files.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/text.h"
#include "cli/core/wording/defect_text.h"
#include "cli/workshop/certificate/proof.h"
#include "cli/workshop/documents/signature.h"
#include "proto/members/standalone.h"
#include "proto/note/note.h"

struct verification {
	struct certificate_files files;
	const char *bundle;     /* the path of the file that has the bundle */
	char beside[PATH_MAX];  /* FILE.bundle for FILE.pdf */
	bool is_embedded;       /* The PDF contains the bundle. */
	struct buffer document; /* the signed bytes of the PDF */
	struct buffer note, bundle_bytes;
	struct buffer compressed; /* the embedded bundle, if it has that form */
	struct attest attest;
	const struct member *author; /* borrowed from the query */
	struct query query;
	struct proof_shape shape;
	int shaped;      /* the result of proof_shape_read() */
	bool has_bundle; /* The bundle is verified, so a later fault is about the document. */
	struct donation proof;
	enum proof_match match;
};

static struct span span_of(const struct buffer *b)
{
	return (struct span){ b->data, b->used };
}

static int check_bundle(const char *path, const char *pdf, struct span bundle,
			const struct attest *a, struct fault *f)
{
	struct hash h;
	hash_bytes(bundle.data, bundle.size, &h);
	if (hash_equal(&h, &a->bundle))
		return 0;
	return fault_set(f, FAULT_UNPROVED,
			 "%s is not the bundle (proof file) of %s, or was "
			 "changed: its hash does not match",
			 path, pdf);
}

static int check_author(struct verification *k, struct span note, struct fault *f)
{
	const struct view *v = &k->query.view;
	k->author = k->files.find_signer(v->bundle.registry, k->attest.origin, note, f);
	if (!k->author)
		return -1;
	if (bundle_find_defect(&v->bundle, NULL, k->author->name) == DEFECT_SIGNER_REVOKED)
		return defect_refuse(v, NULL, k->author->name, k->files.pdf, f);
	return 0;
}

/* The document has the texts of some codes. It is read only if a member has signed it. */
static int read_shape(void *verification, struct view *v, struct texts **out, struct fault *f)
{
	struct verification *k = verification;
	(void)v;
	k->has_bundle = true;
	if (check_author(k, span_of(&k->note), f) < 0)
		return -1;
	k->shaped = proof_shape_read(&k->shape, span_of(&k->document), f);
	*out = k->shape.frame.typed;
	return k->shaped < 0 ? -1 : 0;
}

static int read_query(struct verification *k, struct fault *f)
{
	const struct query_request q = { .choose_texts = read_shape, .context = k };
	return query_read(&k->query, span_of(&k->bundle_bytes), k->files.authority->key, &q, f);
}

/* Selects the devices as the document did. */
static int select_devices(struct verification *k, struct fault *f)
{
	struct proof_frame *by = &k->shape.frame;
	proof_shape_apply(&k->shape, &k->query.view);
	by->choice.donor = k->attest.donor;
	by->choice.year = k->attest.year;
	by->choice.issuer = k->author->name;
	lives_prefer(&k->query.view.lives, k->author->name);
	return proof_collect(&k->query, &by->choice, &k->proof, f);
}

static void check_attested(struct verification *k)
{
	struct proof_frame *by = &k->shape.frame;
	struct claim claim;
	claim_of_certificate(&claim, &k->query.view, &k->proof, &by->choice);
	claim.signer = k->author->name;
	claim.made_ms = by->made_ms;
	completeness_read(&by->attested, &k->query.view.bundle, &claim);
	free(claim.device);
}

/* Makes the pages of the document again and compares them. */
static int check_pages(struct verification *k, struct fault *f)
{
	struct proof_frame *by = &k->shape.frame;
	const struct span document = span_of(&k->document);
	const int shaped = select_devices(k, f) < 0 ? -1 : k->shaped;
	if (k->is_embedded) {
		by->embedding = k->compressed.used ? EMBEDDED_COMPRESSED : EMBEDDED_PLAIN;
		by->embedded = span_of(k->compressed.used ? &k->compressed : &k->bundle_bytes);
	}
	by->shows_progress = k->files.shows_progress;
	by->network = registry_network(k->query.view.bundle.registry);
	by->member = k->author->name;
	by->title = *k->author->title ? k->author->title : k->author->name;
	by->authority = k->files.authority->key;
	by->proved = &k->query.view.bundle;
	by->bundle = k->attest.bundle;
	k->match = MATCH_UNKNOWN;
	if (shaped < 0)
		return -1;
	check_attested(k);
	/* The caller names the missing events, which helps more than a differing word. */
	if (!shaped || completeness_is_refuted(&by->attested) || !lang_use(by->french)) {
		lang_use(k->files.french);
		return 0;
	}
	int rc = proof_compare(&k->proof, &k->shape, document, &k->match, f);
	lang_use(k->files.french);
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
		return fault_set(
			f, FAULT_UNPROVED,
			"the certificate was not verified: it claims to be "
			"from a workshop that belonged to no network at the time. Ask the "
			"workshop for its key \"%s/members\" (the file standalone.vkey, if it "
			"has joined a network since), and use --authority",
			safe(network));
	return fault_set(f, FAULT_UNPROVED,
			 "the certificate was not verified: it claims to be from "
			 "another network. Ask that network's authority for the key "
			 "\"%s/members\", and use --authority",
			 safe(network));
}

static bool extract_bundle(struct verification *k)
{
	if (pdf_extract_bundle(span_of(&k->document), EMBEDDED_COMPRESSED, &k->compressed))
		return pdf_expand_bundle(span_of(&k->compressed), &k->bundle_bytes);
	buffer_clear(&k->compressed);
	return pdf_extract_bundle(span_of(&k->document), EMBEDDED_PLAIN, &k->bundle_bytes);
}

/* Reads the bundle in the PDF if the signature names it, and otherwise the separate file. */
static int read_bundle(struct verification *k, const struct attest *a, struct fault *f)
{
	struct fault ignored;
	const char *pdf = k->files.pdf;
	k->is_embedded = extract_bundle(k)
			 && check_bundle(pdf, pdf, span_of(&k->bundle_bytes), a, &ignored) == 0;
	if (k->is_embedded && !k->files.bundle) {
		k->bundle = k->files.pdf;
		return 0;
	}
	buffer_clear(&k->bundle_bytes);
	return file_read(k->bundle, &k->bundle_bytes, f);
}

/* Checks that a member signed both files. */
static int check_signed(struct verification *k, struct fault *f)
{
	struct hash h;
	if (proof_note_find(k->files.bytes, &k->document, &k->note, f) < 0
	    || attest_claim(span_of(&k->note), &k->attest, f) < 0)
		return fault_prefix(f, "%s", k->files.pdf);
	hash_bytes(k->document.data, k->document.used, &h);
	if (!hash_equal(&h, &k->attest.document))
		return fault_set(f, FAULT_UNPROVED,
				 "%s: the document was changed after it was "
				 "signed; its hash does not match the signature",
				 k->files.pdf);
	if (check_network(&k->attest, k->files.authority, f) < 0)
		return fault_prefix(f, "%s", k->files.pdf);
	if (read_bundle(k, &k->attest, f) < 0)
		return fault_prefix(f,
				    "%s matches its signature, but its proof file is needed to "
				    "verify the signer (use --bundle)",
				    k->files.pdf);
	if (check_bundle(k->bundle, k->files.pdf, span_of(&k->bundle_bytes), &k->attest, f) < 0) {
		/* The user may have mixed the files of two genuine certificates. */
		struct fault ignored;
		if (read_query(k, &ignored) < 0 || select_devices(k, &ignored) < 0
		    || !(k->proof.count + k->proof.total.announced + k->proof.loose_count))
			return -1;
		return fault_set(f, FAULT_UNPROVED,
				 "%s is for the same donor and year as %s, but "
				 "they were made at different times. Use the "
				 "two files that you received together",
				 k->bundle, k->files.pdf);
	}
	return read_query(k, f) < 0
		       ? fault_prefix(f, "%s", k->has_bundle ? k->files.pdf : k->bundle)
		       : 0;
}

/* Allocates out->work, and verifies everything but the pages. */
static int open_signed(const struct certificate_files *files, struct verified_certificate *out,
		       struct fault *f)
{
	struct verification *k = calloc(1, sizeof *k);
	size_t size = strlen(files->pdf);
	*out = (struct verified_certificate){ .work = k };
	k->files = *files;
	k->bundle = files->bundle ? files->bundle : k->beside;
	buffer_init(&k->document, BUNDLE_WIDE_BYTES_MAX + PDF_BYTES_MAX);
	buffer_init(&k->note, NOTE_BYTES_MAX);
	buffer_init(&k->bundle_bytes, BUNDLE_WIDE_BYTES_MAX);
	buffer_init(&k->compressed, PDF_BYTES_MAX);
	if (size > 4 && !strcmp(files->pdf + size - 4, ".pdf"))
		size -= 4;
	if (!files->bundle
	    && snprintf(k->beside, PATH_MAX, "%.*s.bundle", (int)size, files->pdf) >= PATH_MAX)
		return fault_set(f, FAULT_USAGE, "%.100s...: the path is too long", files->pdf);
	return check_signed(k, f);
}

int certificate_verify(const struct certificate_files *files, struct verified_certificate *out,
		       struct fault *f)
{
	if (open_signed(files, out, f) < 0)
		return -1;
	struct verification *k = out->work;
	const struct proof_frame *by = &k->shape.frame;
	if (check_pages(k, f) < 0)
		return fault_prefix(f, "%s", files->pdf);
	*out = (struct verified_certificate){
		.work = k,
		.attest = &k->attest,
		.member = by->member,
		.signer = by->title,
		.bundle = k->bundle,
		.view = &k->query.view,
		.donation = &k->proof,
		.attested = &by->attested,
		.match = k->match,
		.is_of_other_version = !proof_shape_is_ours(&k->shape),
		.has_name = by->name,
		.has_stock = by->stock,
	};
	return 0;
}

void certificate_verified_clear(struct verified_certificate *v)
{
	struct verification *k = v->work;
	if (!k)
		return;
	completeness_clear(&k->shape.frame.attested);
	donor_clear(&k->proof);
	proof_shape_clear(&k->shape);
	query_clear(&k->query);
	buffer_clear(&k->document);
	buffer_clear(&k->note);
	buffer_clear(&k->bundle_bytes);
	buffer_clear(&k->compressed);
	free(k);
	v->work = NULL;
}

struct texts *certificate_read_texts(const struct certificate_files *files)
{
	struct verified_certificate v;
	struct fault ignored;
	struct texts *typed = NULL;
	if (open_signed(files, &v, &ignored) == 0 && v.work->shaped > 0) {
		typed = v.work->shape.frame.typed;
		v.work->shape.frame.typed = NULL;
	}
	certificate_verified_clear(&v);
	return typed;
}
