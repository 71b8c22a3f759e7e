/* Reads the logs directly from the store, with their checkpoints and keys. It is for commands that
 * export whole logs, and works whether or not tracd is running. */
#ifndef TRAC_CLI_LOGS_H
#define TRAC_CLI_LOGS_H

#include "proto/members/registry.h"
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
bool held_is_void(const struct held *h, const struct held_log *l, uint64_t index);
/* Returns one entry; a callback for tile_entries(). */
struct held_source {
	struct txn *txn;
	uint32_t log;
};
int held_entry(void *source, uint64_t index, struct span *out);

#endif
