/* Whether a wipe succeeded, and the one kind of event that a fork cannot discount. */
#ifndef TRAC_EVENT_WIPE_H
#define TRAC_EVENT_WIPE_H

#include "proto/event/kind.h"

/* True if an erasure succeeded. Remaining hidden areas or a failed verification mean failure,
 * whatever the tool reports (doc/erasure.md). */
bool erasure_succeeded(const Trac__DataErased *b);
/* Returns true if all or a sample of the disk was read back. An unverified success counts, too. */
bool erasure_is_verified(const Trac__DataErased *b);
/* Returns true if the event is an erasure that nobody verified. */
bool event_is_unverified(const Trac__Event *e);
/* Returns the hash of the report that a wipe or a destruction cites, or NULL. */
const ProtobufCBinaryData *event_cited_report(const Trac__Event *e);

/* Returns the highest level that a technique can reach. Overwriting and a factory reset do not
 * reach all cells of flash memory; the commands that are built into a disk do. */
Trac__ErasureLevel technique_level(Trac__ErasureTechnique technique);

/*
 * True if the event counts in the state of a device even when it is disputed in a forked log, or
 * void. That holds for a failed wipe or destruction: its author signed it, and ignoring it would
 * let an earlier success show the device as erased.
 */
bool event_counts_despite_fork(const Trac__Event *e);

#endif
