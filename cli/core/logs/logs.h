/* Reads the logs directly from the store, with their checkpoints and keys. It is for commands that
 * list or export logs, and works whether or not tracd is running. */
#ifndef TRAC_CLI_LOGS_H
#define TRAC_CLI_LOGS_H

#include "proto/members/cosign.h"
#include "proto/members/registry.h"
#include "proto/wire/event.pb-c.h"
#include "store/log/heads.h"

struct held {
	const char *home; /* borrowed */
	struct store *store;
	struct registry *registry;
	char network[NETWORK_MAX + 1];
};

/* A log and its verified checkpoint. */
struct held_log {
	uint32_t log;
	struct checkpoint head;
	size_t note_size;
	uint8_t note[CHECKPOINT_BYTES_MAX];
	bool has_key; /* signed with the key that the member log gives */
	struct verifier key;
};

/* held_close() is due also after a failure. */
int held_open(struct held *h, const char *home, struct fault *f);
void held_close(struct held *h);

/* The number of the last log; the first is 1. */
uint32_t held_last(struct held *h, struct fault *f);
/* Returns 1, 0 if the log has no verified checkpoint, or -1. */
int held_log(struct held *h, uint32_t log, struct held_log *out, struct fault *f);
/* Finds a log by MEMBER or MEMBER/EPOCH; FAULT_ABSENT if the store has no signed log of that
 * name. */
int held_find(struct held *h, const char *name, struct held_log *out, struct fault *f);
/* Whether the entry is void: its author was revoked from there on, or its log was closed below
 * it. Void entries stay in the log. */
bool held_is_void(const struct held *h, const char *origin, uint64_t index);
/* Returns one entry; a callback for tile_entries(). */
struct held_source {
	struct txn *txn;
	uint32_t log;
};
int held_entry(void *source, uint64_t index, struct span *out);

/* --- the logs and their latest events --- */

struct latest_query {
	const char *name; /* a member, or MEMBER/EPOCH; NULL selects all logs */
	int64_t from_ms,
		to_ms;  /* the local time of an event, as if it were UTC; to_ms is excluded */
	unsigned limit; /* of events */
};

struct latest_log {
	uint32_t number;
	char origin[ORIGIN_MAX + 1];
	uint64_t size;
	uint64_t signed_size;     /* by a checkpoint whose signature is valid */
	struct vouches cosigners; /* of that checkpoint */
	bool is_forked;
	int64_t recorded_ms; /* of the newest entry; 0 if that is unknown */
};

struct latest_event {
	char reference[REFERENCE_MAX];
	Trac__Event *event; /* as the log has it, without private texts */
	bool is_void;
	bool is_corrected; /* A later event of its log corrects or undoes it. */
};

/* Both lists begin with the newest item. */
struct latest {
	struct latest_log *log;
	struct latest_event *event;
	unsigned log_count, event_count;
	bool has_more; /* Further events match the query. */
};

/* Lists the logs of events that have entries here. The result borrows from `h`. Call
 * latest_clear() also after a failure. */
int latest_read(struct held *h, const struct latest_query *q, struct latest *out, struct fault *f);
void latest_clear(struct latest *l);
/* Returns the name of a log without its network, such as "lac" or "lac/2". */
const char *latest_log_name(const struct latest_log *log);

#endif
