/*
 * The fork evidence that a node keeps: at most one piece for each log, with the peer that showed
 * it. Primary data: peers may not send it again. The bytes (proto/fork/evidence.h) were checked
 * before they are stored.
 */
#ifndef TRAC_LOG_EVIDENCE_H
#define TRAC_LOG_EVIDENCE_H

#include "proto/fork/evidence.h"
#include "store/log/heads.h"

/*
 * Finds evidence. Returns 1: found, 0: the log is not known to be forked, -1: the row is damaged
 * (FAULT_UNPROVED) and must not be used. The transaction continues.
 */
int fork_find(struct txn *t, uint32_t log, struct fork_row *out, struct fault *f);
/* The same for callers that ignore damaged evidence; the next evidence shown then replaces it. The
 * log stays frozen (fork_level()). */
bool fork_get(struct txn *t, uint32_t log, struct fork_row *out);
/* Writes the row for log_copy_store_evidence(). If that is not possible, the transaction fails. */
void fork_put(struct txn *t, uint32_t log, uint64_t level, const struct fork_row *row);

/* Removes the evidence once it is settled which history continues. The heads stay as they are. */
void fork_clear(struct txn *t, uint32_t log);

/* 0: not forked. Otherwise one more than the proved number of common entries. Of two pieces of
 * evidence the one with the higher level says more. 1 for a damaged row. */
uint64_t fork_level(struct txn *t, uint32_t log);

#endif
