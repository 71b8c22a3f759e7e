/*
 * Carries out the redactions that the logs contain (doc/spec/privacy.md).
 *
 * An author first records a copy of an event without a name, and then a confirmation that a hub has
 * signed. This module searches the indexed entries for confirmations. It replaces each confirmed
 * entry by a tombstone, removes its keys from the index, and queues the devices concerned for a
 * recount (store/db/stale.h), all in one transaction.
 *
 * The search has its own progress for each log, so a redaction never waits for counting, and damage
 * to other entries does not stop it. A confirmation that is in doubt after a fork, or whose hub is
 * not known yet, is examined again when the membership or the fork changes.
 *
 * Threads: one thread calls these functions. Others may keep reading their snapshots.
 */
#ifndef TRAC_STORE_REDACTION_H
#define TRAC_STORE_REDACTION_H

#include "store/validity/validity.h"

/* The store and the index are borrowed. Create the object again after a log was cut. */
struct redaction *redaction_create(struct store *s, struct index *x, struct figures_rules rules);
void redaction_destroy(struct redaction *r);

enum redaction_state {
	REDACTION_DONE,      /* All indexed entries have been searched. */
	REDACTION_SEARCHING, /* Call redaction_search() again. */
	REDACTION_MUST_WRITE /* Call redaction_write(), and then search again. */
};

/* Searches some thousand entries. It only reads, so a write transaction may be open. */
enum redaction_state redaction_search(struct redaction *r);
/* Carries out the confirmation that the search has found, and saves the progress. It may flush the
 * index. After a failure, the next search finds the same confirmation. */
int redaction_write(struct redaction *r, struct fault *f);
/* Call this when the membership has changed. */
void redaction_rules_changed(struct redaction *r);

#endif
