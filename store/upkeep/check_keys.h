/*
 * Knows the key with which each log of a store is signed. The authority's key and the own key are
 * given; the others come from the member log in the store.
 */
#ifndef TRAC_UPKEEP_CHECK_KEYS_H
#define TRAC_UPKEEP_CHECK_KEYS_H

#include "proto/note/keys.h"
#include "store/db/db.h"

struct check_keys;

/* Borrows both keys. own is NULL, or the key named by the own log. NULL: the name of the
 * authority's key contains no network. */
struct check_keys *check_keys_create(struct store *s, const struct verifier *authority,
				     const struct verifier *own, struct fault *f);
void check_keys_destroy(struct check_keys *k);   /* NULL is allowed */

/* An implementation of check_report.is_signed. A log whose author is unknown passes. */
int check_keys_signed(const struct check_keys *k, const char *origin, struct span note,
		      struct fault *f);

enum own_key {
	OWN_KEY_PRESENT,      /* the one that signs the own log now, or unknown */
	OWN_KEY_REPLACED,     /* an earlier key of the own log */
	OWN_KEY_UNKNOWN,      /* nobody's key: the change may be missing in this store */
	OWN_KEY_OTHERS,       /* a current or earlier key of another member */
};
enum own_key check_keys_own(const struct check_keys *k);

#endif
