/* trac verify: verifies a bundle offline, with only the authority's public key. */
#ifndef TRAC_VERIFY_VERIFY_H
#define TRAC_VERIFY_VERIFY_H

#include "cli/core/provenance/provenance.h"
#include "cli/terminal/verb.h"
#include "proto/note/keys.h"

/* If the node of this home knows that names were erased from entries of a bundle, prints that a new
 * one is due. Returns their number. */
unsigned verify_say_erased(const struct context *c, const struct opened_bundle *b);
/* Fails with FAULT_UNPROVED if trac verify refuses that bundle. path names its file. */
int verify_doubts(const struct view *v, const char *path, struct fault *f);

/* Reads the key from --authority, text or file, else from the home. */
int verify_authority(struct context *c, const struct arguments *a, struct verifier *v,
		     char network[NETWORK_MAX + 1], struct fault *f);

typedef int verify_check(struct span note, const struct verifier *key, struct fault *f);
/* Finds who signed the note among the members whom the authority has signed, and checks it with a
 * former key of theirs or the present one. NULL: refused. */
const struct member *verify_author(const struct registry *r, const char *origin, struct span note,
				   verify_check *check, struct fault *f);

/* Returns true if the command names no file and no key, and there is a node to ask. */
bool verify_is_about_node(const struct context *c, const struct arguments *a);
/* Verifies the histories of the devices in `a`, or all logs of the node if it names none. */
int verify_node(struct context *c, const struct arguments *a, struct fault *f);

/* One log and its witnesses; a note cannot have more signatures. */
#define VKEYS_MAX NOTE_SIGNATURES_MAX

struct vkeys {
	unsigned count;
	struct verifier key[VKEYS_MAX];
};

/* Runs trac verify with --vkey; a has its operand and options. */
int verify_note_file(struct context *c, const struct arguments *a, struct fault *f);

/*
 * Checks that each key has signed the note; of several keys with one name, for a
 * log that changed its key, one is enough. Prints the signers unless quiet. A
 * witness may be given by its Ed25519 key: its cosignature is checked with the
 * cosignature type of that key.
 */
int verify_signatures(struct context *c, const struct note *n, const struct vkeys *keys,
		      struct fault *f);
/* Finds the key that is named after the origin and has a signature line on n. The signature is
 * not checked. FAULT_UNPROVED: none. */
int verify_log_key(const struct vkeys *keys, const char *origin, const struct note *n,
		   const struct verifier **out, struct fault *f);

/* Verifies a folder with checkpoints and tiles. */
int verify_tiles(struct context *c, const char *dir, const struct vkeys *keys, struct fault *f);

bool verify_is_evidence(struct span file);
/* The log's key comes from --vkey, or from the bundle given with --bundle, which is verified
 * with authority. authority may be NULL with --vkey. */
int verify_evidence(struct context *c, const struct arguments *a, struct span file,
		    const struct verifier *authority, struct fault *f);

/* Fails if the view is older than a bundle given by --known, or lacks some of its entries. */
int verify_known(struct context *c, const struct arguments *a, const struct view *v,
		 const struct verifier *authority, struct fault *f);

/* Runs trac verify on a PDF. Its bundle is that of --bundle, or FILE.bundle next to FILE.pdf. */
int verify_pdf(struct context *c, const struct arguments *a, struct span file,
		 const struct verifier *authority, struct fault *f);

/* What the donor typed, where the events of this bundle have codes: it stands in the PDF beside it,
 * if one signature is for both. typed_close() is due; NULL: there is none. */
struct texts *verify_typed(const char *bundle, const struct verifier *authority);

/* Returns the member that signed the note of a publication or a report. Fails with NULL if the
 * signature is invalid, or if the member is revoked. */
const struct member *verify_publisher(const struct registry *r, const char *origin,
				      struct span note, struct fault *f);
/* True for the folder that trac indicators --publish wrote, and for its publication.txt. */
bool verify_is_publication(const char *path);
int verify_publication(struct context *c, const char *path, const struct verifier *authority,
		       struct fault *f);
/* Writes FILE.pdf for FILE.bundle, and returns true if that file can be read. */
bool verify_pdf_beside(const char *bundle, char out[PATH_MAX]);

#endif
