/* How the checks of a store report what they find. */
#ifndef TRAC_DB_FINDINGS_H
#define TRAC_DB_FINDINGS_H

#include <stdarg.h>

#include "store/db/db.h"

/* The differences of one kind that are reported singly. Further ones are only counted. */
#define FINDINGS_MAX 10

struct check_report {
	uint64_t logs, entries, hashes, heads, keys; /* numbers of checked items */
	uint64_t bad;                                /* number of differences */
	void (*tell)(void *ctx, const struct fault *difference);
	void (*progress)(void *ctx, uint64_t entries); /* may be NULL */
	/* Returns 0 if the note of a head with this origin is signed, or if that cannot be decided.
	 * NULL: signatures are not checked. check_keys.h has an implementation. */
	int (*is_signed)(void *ctx, const char *origin, struct span note, struct fault *f);
	void *ctx;
};

/* These count and report a difference. Mark the format with FAULT_WORDS(). */
void check_tell(struct check_report *r, const struct fault *f);
void check_bad(struct check_report *r, const char *fmt, ...) __attribute__((format(printf, 2, 3)));
/* Sets a fault of the kind FAULT_UNPROVED. */
void check_fault(struct fault *f, const char *fmt, va_list args)
	__attribute__((format(printf, 2, 0)));

#endif
