/*
 * Ids of events that are made from what the events say: who imports a list again, or repeats a
 * command, records nothing new. tracd turns these hashes into ids that nobody else can compute.
 */
#ifndef TRAC_ACTIONS_MADE_ID_H
#define TRAC_ACTIONS_MADE_ID_H

#include "cli/home/client.h"
#include "proto/base/limits.h"
#include "proto/event/event.h"
#include "proto/tree/tree.h"

/* The hashes of one event: those by which earlier versions knew it, then the present one. */
struct made_id {
	unsigned count;
	unsigned released;         /* the way of the last version whose tracd does not make ids */
	uint8_t way[ID_WAYS_MAX][EVENT_ID_SIZE];
};

/* Adds a hash of all that the event says. Its first bytes become the time, so that events close in
 * time are close in the index. */
void made_id_add(struct made_id *m, const struct hash *all, int64_t time_ms);
/* The same for an event whose time the hash must not depend on, or that has none. */
void made_id_add_timeless(struct made_id *m, const struct hash *all);

/* Asks tracd for the ids that the events have, or will get. Ids without a hash stay as they are. */
int made_ids_ask(struct client *c, const struct made_id *of, unsigned count,
		 uint8_t id[][EVENT_ID_SIZE], struct fault *f);
int made_id_ask(struct client *c, const struct made_id *of, uint8_t id[EVENT_ID_SIZE],
		struct fault *f);
/* Whether the events are recorded already; false also if tracd does not answer. */
void made_ids_recorded(struct client *c, const struct made_id *of, unsigned count, bool out[]);
bool made_id_is_recorded(struct client *c, const uint8_t id[EVENT_ID_SIZE]);
/* Finds the position of an event in this node's log. Returns 1, 0 if it is not recorded, or -1. */
int made_id_find(struct client *c, const uint8_t id[EVENT_ID_SIZE], uint64_t *index,
		 struct fault *f);

#endif
