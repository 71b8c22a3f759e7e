/*
 * Finds out which statement of the member log in an opened bundle gave a key or revoked a member,
 * so that a reader can look it up. Also compares a bundle with an earlier one to find what it
 * hides. Pure.
 */
#ifndef TRAC_BUNDLE_BUNDLE_SAID_H
#define TRAC_BUNDLE_BUNDLE_SAID_H

#include "proto/bundle/bundle.h"

/* A statement of the member log. Borrows from the bundle. */
struct said {
	uint64_t index;
	int64_t time_ms;                /* by the authority's clock */
};

/* The last statement of the log. */
void bundle_last_said(const struct opened_bundle *b, struct said *out);
/* The first statement with this signing key. false: there is none. */
bool bundle_key_said(const struct opened_bundle *b, const uint8_t key[KEY_SIZE],
		     struct said *out);
/* The last statement that revokes this member. false: there is none. */
bool bundle_revoked_said(const struct opened_bundle *b, const char *name, struct said *out);
/* Whom people ask about the devices of this member, as its present log says; "": it does not. */
void bundle_contact(const struct opened_bundle *b, const char *name, char out[NOTICE_MAX + 1]);

/*
 * Checks that this bundle is as new as an earlier one. FAULT_UNPROVED names the log if one of its
 * checkpoints is older, which hides later events (a replay), or if it has another history: another
 * root for the same size, or another entry at the same index.
 */
int bundle_follows(const struct opened_bundle *b, const struct opened_bundle *known,
		   struct fault *f);
/*
 * Number of entries that the known bundle proves and this one leaves out although both answer the
 * same query. *first is set to one of them. 0 if the queries differ or if this bundle is marked as
 * cut.
 */
unsigned bundle_left_out(const struct opened_bundle *b, const struct opened_bundle *known,
			 const struct proved_entry **first);

#endif
