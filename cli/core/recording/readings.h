/*
 * What a batch has read since it last sent events: the topics (store/private/topics.h), which tracd
 * compares with later entries, and the history that it has computed last for each device.
 */
#ifndef TRAC_RECORDING_READINGS_H
#define TRAC_RECORDING_READINGS_H

#include "proto/base/hashtable.h"
#include "proto/history/history.h"

struct reading {
	struct history history;
	/* It is the history for these limits on the unsent events. It is absent if from > until. */
	uint32_t from, until;
};

/* A zeroed struct is empty. */
struct readings {
	struct hashtable by_device, by_topic;
	struct buffer devices; /* a struct reading for each item of by_device */
	struct buffer topics;  /* a uint64_t for each item of by_topic */
	struct buffer
		readers; /* likewise, the number of the device that has read it, as uint32_t */
};

#define READER_NONE UINT32_MAX

void readings_clear(struct readings *r);
/* Returns the number of a device, by any hash of its identifier. */
uint32_t readings_find(struct readings *r, uint64_t device);
/* Shares the history of that device, if it is kept for that limit. */
bool readings_get(const struct readings *r, uint32_t reader, uint32_t limit, struct history *out);
/* Keeps a share of a computed history, in place of the previous one. */
void readings_keep(struct readings *r, uint32_t reader, struct reading computed);
/* Notes that the history of a device, or READER_NONE, depends on a topic. */
void readings_add_topic(struct readings *r, uint32_t reader, uint64_t topic);
/* Notes an unsent event with that number and topic. */
void readings_limit(struct readings *r, uint64_t topic, uint32_t number);
/* Discards the histories that have an unsent event from that number on. */
void readings_drop(struct readings *r, uint32_t number);
/* Discards all histories, and keeps the topics. */
void readings_drop_all(struct readings *r);

#endif
