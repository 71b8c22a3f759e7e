/* The certificates that this node has created. Their files are not kept. */
#ifndef TRAC_PRIVATE_CERTIFICATES_H
#define TRAC_PRIVATE_CERTIFICATES_H

#include "proto/base/bytes.h"
#include "store/private/db.h"

#define SELECTION_SIZE 160

struct issued_certificate {
	/* A key for the choice of devices, "KEY/YEAR" for a yearly certificate. It is NULL for a
	 * certificate of version 1.3.0. */
	const char *selection;
	const char *donor; /* a SIRET, SIREN or RNA, never a name; may be "" */
	const char *key;   /* lists it if it is yearly: the number, or certificate_key(); or NULL */
	unsigned year;     /* 0 unless it covers a donor's year */
	bool is_of_lot;
	unsigned devices;
	int64_t time_ms;
	struct span claims; /* sorted results of claim_hash(), each written by write_u64() */
};

#define CERTIFICATE_KEY_SIZE 20
/* Writes the key of a donor without a number: its code in the address book if that is not "", or
 * else a hash of its name. */
void certificate_key(const char *code, const char *name, char out[CERTIFICATE_KEY_SIZE]);

/* Replaces the earlier certificate of the same selection. */
int certificates_put(struct private_db *db, const struct issued_certificate *row, struct fault *f);
typedef void certificate_visit(void *ctx, const struct issued_certificate *row);
int certificates_each(struct private_db *db, certificate_visit *visit, void *ctx, struct fault *f);

bool certificate_has_claim(const struct issued_certificate *row, uint64_t hash);
/* Sorts these claims, and removes them from all certificates. Call it in a transaction. */
int certificates_withdraw(struct private_db *db, struct buffer *claims, struct fault *f);

struct certificate_row {
	unsigned year, devices;
	int64_t time_ms;
};
/* Reads at most `most` yearly certificates of a donor, the last year first. Returns their number,
 * or -1. */
int certificates_list(struct private_db *db, const char *key, struct certificate_row *out, int most,
		      struct fault *f);

#endif
