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
};

struct privacy *privacy_create(const struct privacy_dependencies *d, struct fault *f);
void privacy_destroy(struct privacy *self);
/* Raises one alert, once the log has come back, if a restore has lost private data. */
void privacy_report_restore_losses(struct privacy *self);

/* --- handlers of requests (daemon/server/requests.c). Each writes one packed Reply. --- */

typedef void privacy_handler(struct privacy *self, const Trac__Request *q, struct buffer *b);
/* Erases a name from this node's log. */
privacy_handler privacy_answer_erase;
/* These four serve an erasure elsewhere. They report whether entries may be redacted, which nodes
 * may still store them, what was redacted from an old proof, and which other logs have the name. */
privacy_handler privacy_answer_confirm;
privacy_handler privacy_answer_holders;
privacy_handler privacy_answer_gaps;
privacy_handler privacy_answer_sayers;
/* Reads or changes the private details of hand-overs. */
privacy_handler privacy_answer_recipients;
/* These two link a beneficiary to events, and destroy the keys of that link. */
privacy_handler privacy_answer_commit;
privacy_handler privacy_answer_forget;
/* Records the removals from the private database in the log. */
privacy_handler privacy_answer_log_removals;

#endif
