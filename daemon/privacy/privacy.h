/*
 * Privacy: removes a person from this node and from the network.
 *
 * It owns a redaction from the request to the purge of the files: the copy of an event without the
 * name, its confirmation by a hub, the tombstone, and the compaction of the store. It also owns the
 * keys of beneficiary tokens, in private/.
 *
 * Invariants:
 * - An entry is emptied only after a hub has checked that its copy differs by the name alone.
 *   Existing proofs remain valid.
 * - Every removal is recorded in the log as a keyed digest, so a restored backup repeats it.
 * - The key of a beneficiary is in one file, and never in the store or in a backup.
 *
 * Threads: only the event loop may call these functions, with no transaction open.
 */
#ifndef TRAC_PRIVACY_PRIVACY_H
#define TRAC_PRIVACY_PRIVACY_H

#include "daemon/indicators/indicators.h"
#include "daemon/keys/keys.h"
#include "daemon/ledger/ledger.h"
#include "daemon/privatedb/privatedb.h"
#include "daemon/record/record.h"
#include "daemon/replication/replication.h"
#include "daemon/runtime/runtime.h"

struct privacy;

struct privacy_dependencies {
	struct runtime *runtime;
	struct keys *keys;
	struct ledger *ledger;
	struct replication *replication;
	struct privatedb *privatedb;
	struct record *record;
	struct indicators *indicators;
};

struct privacy *privacy_create(const struct privacy_dependencies *d, struct fault *f);
void privacy_destroy(struct privacy *self);
/* Writes the reply to a request of trac. Returns false if the request is for another subsystem. */
bool privacy_answer(struct privacy *self, const Trac__Request *q, struct buffer *b);
/* Raises one alert, once the log has come back, if a restore has lost private data. */
void privacy_report_restore_losses(struct privacy *self);

#endif
