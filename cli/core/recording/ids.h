/* The ids of events. They are chosen so that a repeated action records nothing. */
#ifndef TRAC_RECORDING_IDS_H
#define TRAC_RECORDING_IDS_H

#include "cli/core/client/client.h"
#include "cli/core/fields/fields.h"
#include "proto/members/registry.h"
#include "proto/tree/tree.h"

struct batch;

/* --- ids that are derived from the content --- */

/* The hashes of one event: those of earlier versions, then the present one. tracd turns them into
 * an id that no other member can compute. */
struct made_id {
	unsigned count;
	uint8_t way[ID_WAYS_MAX][EVENT_ID_SIZE];
};
/* Adds a hash. The time replaces its first bytes, which keeps the index of ids local. */
void made_id_add(struct made_id *m, const struct hash *all, int64_t time_ms);
void made_id_add_timeless(struct made_id *m, const struct hash *all);
/* Adds the id of these fields, which does not depend on their order. */
int made_id_add_fields(const char *member, const struct fields *l, struct made_id *id,
		       struct fault *f);
/* Asks tracd for the ids that the events have, or will get. Ids without a hash stay as they are. */
int made_ids_ask(struct client *c, const struct made_id *of, unsigned count,
		 uint8_t id[][EVENT_ID_SIZE], struct fault *f);
/* The same, and tells which of them are recorded. `id` may be NULL. */
int made_ids_read(struct client *c, const struct made_id *of, unsigned count,
		  uint8_t id[][EVENT_ID_SIZE], bool is_recorded[], struct fault *f);
int made_id_ask(struct client *c, const struct made_id *of, uint8_t id[EVENT_ID_SIZE],
		struct fault *f);
bool made_id_is_recorded(struct client *c, const uint8_t id[EVENT_ID_SIZE]);

/* --- ids that a user or a program chooses --- */

/* 32 hexadecimal digits are the id itself. Any other text is hashed with a secret of this node. */
#define GIVEN_ID_MAX 128
/* Replaces the texts and references ("member/12") in the fields that cite events with their ids. */
int given_id_resolve(struct batch *b, struct fields *l, struct fault *f);
/* Returns the Given bits of fields that have an id, with which tracd refuses the event if its id
 * belongs to a different one (proto/event/id.h). */
unsigned given_id_find_parts(const struct fields *l);
/* Returns true if the fields have the id of a recorded event, in hexadecimal. */
bool given_id_is_recorded(struct client *c, const struct fields *l);
/* Converts the value of the field "id". */
int given_id_read(struct batch *b, const char *text, uint8_t id[EVENT_ID_SIZE], struct fault *f);
/* Prepares fields that are only validated: checks and removes the id, and replaces each citation
 * with a placeholder, because the cited event may not be recorded yet. */
int given_id_validate(struct fields *l, struct fault *f);
/* Writes the reference of the event that this node has recorded with that id. Returns 1, 0 if there
 * is none, or -1. */
int given_id_find(struct batch *b, const char *text, char reference[REFERENCE_MAX],
		  struct fault *f);
/* Fails if the text is a reference to this node's log, or a range, with a number that was given to
 * another event during a quarantine. */
int stale_reference_check(struct batch *b, const char *text, struct fault *f);
/* Appends the indexes, as uint64_t, of those ids that are recorded. There are at most
 * BATCH_EVENTS. */
int recording_find_indexes(struct client *client, struct span events, struct buffer *indexes,
			   struct fault *f);

#endif
