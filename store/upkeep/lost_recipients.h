/*
 * Detects recipients that a crash has lost together with the private database's WAL.
 *
 * While tracd runs, the private database holds a position in this node's log. All recipients of
 * earlier events were stored no later than that position, so a lost WAL takes the position back
 * too. Every later hand-over must then have its row. A clean stop removes the position.
 */
#ifndef TRAC_UPKEEP_LOST_RECIPIENTS_H
#define TRAC_UPKEEP_LOST_RECIPIENTS_H

#include "store/db/db.h"
#include "store/private/db.h"

/* Stores the position. The log number 0 removes it. */
int lost_recipients_set_start(struct private_db *db, uint32_t log, uint64_t index, struct fault *f);

/* Returns 0, or -1 with FAULT_ABSENT if recipients are lost, or with another code on an error. */
int lost_recipients_check(struct store *store, struct private_db *db, const char *home,
			  struct fault *f);

#endif
