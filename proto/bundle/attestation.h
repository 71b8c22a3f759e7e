/*
 * An attestation: a hub's signed list of all entries that it holds about some devices, or about
 * all devices of a donor. doc/spec/bundle.md specifies the text and how a bundle carries it. Pure.
 */
#ifndef TRAC_BUNDLE_ATTESTATION_H
#define TRAC_BUNDLE_ATTESTATION_H

#include "proto/note/keys.h"
#include "proto/tree/tree.h"
#include "proto/wire/bundle.pb-c.h"

/* A bundle has at most this many attestations. */
#define ATTESTATIONS_MAX 2
/* They are carried in pieces, in place of known checkpoints, of which a bundle has LOGS_MAX. */
#define ATTESTATION_PIECE_SIZE 117
#define ATTESTATIONS_BYTES_MAX ((size_t)LOGS_MAX * ATTESTATION_PIECE_SIZE)

/* Indexes of entries, in strictly ascending order. */
struct index_list {
	unsigned count, room;
	uint64_t *index; /* owned */
};

struct attested_log {
	char origin[ORIGIN_MAX + 1];
	uint64_t size;             /* the hub holds all entries below this index */
	struct index_list devices; /* the question: one entry about each device */
	struct index_list entries; /* the answer */
	struct hash root;          /* of a tree whose leaves are those entries */
};

struct attestation {
	char hub[ORIGIN_MAX + 1]; /* <network>/<name> */
	int64_t time_s;
	bool is_lagging;          /* the hub was cut off, or knew of entries that it lacked */
	char donor[TEXT_MAX + 1]; /* the question also covers all devices of this donor; "": none */
	unsigned log_count, log_room;
	struct attested_log *log; /* owned */
	/* Set by attestation_take(). */
	struct span text; /* borrowed; the signed bytes */
	uint8_t signature[SIGNATURE_SIZE];
};

/* Normalises a SIREN, SIRET or RNA. Anything else may be a name: out is "" and the result false. */
bool donor_number(const char *typed, char out[TEXT_MAX + 1]);

/* false: the index is not larger than the last one. */
bool index_list_add(struct index_list *l, uint64_t index);
/* Finds a log, or adds it. Valid until the next call. NULL: too many logs. */
struct attested_log *attestation_log(struct attestation *a, const char *origin);
void attestation_clear(struct attestation *a);

/* Appends the text without its signature. */
void attestation_write(const struct attestation *a, struct buffer *out);
/* Appends the text and its signature. */
void attestation_sign(const struct attestation *a, const struct signer *s, struct buffer *out);
/* Parses the first attestation of rest and removes it, but does not verify it. false: malformed.
 * Call attestation_clear() in either case. */
bool attestation_take(struct span *rest, struct attestation *out);

/* Appends attestations to a packed bundle that has none, in a form that all versions accept. They
 * must fit: see attestations_room(). */
void attestations_attach(struct span all, struct buffer *bundle);
/* The number of bytes that attestations_attach() can add to this bundle. */
size_t attestations_room(const Trac__Bundle *b);
/* Appends the attestations that a bundle carries. false: a piece is damaged. */
bool attestations_extract(const Trac__Bundle *b, struct buffer *out);

#endif
