/*
 * A topic is the hash of something on which the verdict about a new event can depend: an
 * identifier, an event, a lot, or a request for equipment. A client lists the topics that it has
 * read, and tracd compares them with those of the entries that were added since.
 */
#ifndef TRAC_PRIVATE_TOPICS_H
#define TRAC_PRIVATE_TOPICS_H

#include "proto/base/hashtable.h"
#include "proto/event/keys.h"

/* A correction or a return can change a request that it does not name. */
#define TOPIC_ANY_REQUEST UINT64_C(1)

uint64_t topic_of_key(enum event_key type, const void *key, size_t size);
/* `need` is a code, or the text by which an event names its request. */
uint64_t topic_of_request(const char *need);

typedef void topic_visit(void *ctx, uint64_t topic);
/* Visits the topics that an event changes. `keys` is what event_keys_write() makes of it. */
void topics_of_event(const Trac__Event *e, struct span keys, topic_visit *visit, void *ctx);

/* The topics of the entries that clients have added last. A zeroed struct knows no entry. */
struct recent {
	bool has_begun;
	uint64_t first; /* The topics of earlier entries are unknown. */
	struct hashtable by_topic;
	uint64_t *index; /* the entry of each item of by_topic, in rising order */
	unsigned room;
};

void recent_clear(struct recent *r);
/* Call it before the other functions, with the index that the next entry will get. It forgets the
 * entries from that index on, which were refused or only tried. */
void recent_seek(struct recent *r, uint64_t next);
/* Notes an event as its client has sent it. `keys` is what event_keys_write() makes of it. */
void recent_add(struct recent *r, uint64_t index, const Trac__Event *e, struct span keys);
/* Returns true if an entry from that index on may have one of the topics. An empty list stands
 * for all topics. */
bool recent_has_topic(const struct recent *r, uint64_t from, const uint64_t *topic, size_t count);

#endif
