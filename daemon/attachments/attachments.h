/*
 * Attachments: the files that events cite by their hash, such as wipe reports.
 *
 * It owns the directory attachments/, the list of members that may read each file, and the
 * transfers between members, over the network or by USB drive.
 *
 * Invariants:
 * - A file is in no log, so it can be deleted. A marker and an event record the deletion, so that a
 *   restore repeats it.
 * - A file gets its name only when it is complete, verified and on disk.
 * - A file is sent only to a member that its owner has allowed, and is encrypted for that member.
 *
 * Threads: only the event loop may call these functions.
 */
#ifndef TRAC_ATTACHMENTS_ATTACHMENTS_H
#define TRAC_ATTACHMENTS_ATTACHMENTS_H

#include "daemon/keys/keys.h"
#include "daemon/ledger/ledger.h"
#include "daemon/record/record.h"
#include "daemon/replication/replication.h"
#include "daemon/runtime/runtime.h"

struct attachments;

struct attachments_dependencies {
	struct runtime *runtime;
	struct keys *keys;
	struct ledger *ledger;
	struct replication *replication;
	struct record *record;
};

struct attachments *attachments_create(const struct attachments_dependencies *d, struct fault *f);
void attachments_destroy(struct attachments *self);

/* --- handlers of requests (daemon/server/requests.c). Each writes one packed Reply. --- */

typedef void attachments_handler(struct attachments *self, const Trac__Request *q,
				 struct buffer *b);
attachments_handler attachments_answer_attach;
attachments_handler attachments_answer_read;
attachments_handler attachments_answer_share;
/* Starts the transfer of a file from another member, or reports its progress. */
attachments_handler attachments_answer_fetch;

/* --- transfers by USB drive --- */

/* This is the progress of an export. It starts zeroed. */
struct shared_place {
	uint32_t file;
	uint64_t offset;
};

/* Appends the requests for files that no connection could supply. */
void attachments_put_requests(struct attachments *self, struct buffer *messages);
/* Appends the next pieces that another node's summary asks for. The body stays empty at the end. */
void attachments_put_pieces(struct attachments *self, struct span lacks, struct shared_place *at,
			    struct buffer *body);
/* Returns how many requested files have arrived since the last call. */
unsigned attachments_count_arrived(struct attachments *self);

#endif
