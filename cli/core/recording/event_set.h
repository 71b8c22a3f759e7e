/*
 * Recorded events together with events that tracd does not have yet, indexed by identifier. The
 * set answers what the history of a device will be once its unsent events are recorded.
 */
#ifndef TRAC_RECORDING_EVENT_SET_H
#define TRAC_RECORDING_EVENT_SET_H

#include "cli/core/client/client.h"
#include "cli/core/fields/fields.h"
#include "cli/core/recording/readings.h"
#include "proto/base/hashtable.h"
#include "proto/bundle/member_log.h"
#include "proto/history/history.h"

#define EVENT_SET_ALL UINT32_MAX

/* A set that has only its member is empty. */
struct event_set {
	struct buffer bytes, items;
	struct hashtable by_key;
	struct buffer key_items;    /* the item of each key in by_key, as uint32_t */
	struct fields authors;      /* Histories point to these names, also while the set grows. */
	struct member_log *members; /* of the last lookup, or NULL */
	const char *member;         /* Histories prefer its version of a disputed device. */
	struct reach reach;         /* of the last lookup */
	bool awaits_admission;      /* The set therefore has only the events of this node. */
	bool lacks_hubs;            /* None has answered the last question to them. */
	/* The identifiers for which the set has the events of this node, and those of the hubs. */
	struct hashtable asked_here, asked_hubs;
	struct readings readings;
	uint32_t unsent_count;
	uint32_t search; /* marks the items that the current search has found */
};

void event_set_clear(struct event_set *s);
/* Empties the set, but keeps the authors, to which earlier histories point. */
void event_set_reset(struct event_set *s);
/* Adds an event that the member is about to record. Its index is INDEX_PENDING plus its number,
 * which is s->unsent_count. */
int event_set_add_unsent(struct event_set *s, const Trac__Event *e, struct fault *f);
/* Removes the unsent events from that number on. */
void event_set_drop_unsent(struct event_set *s, uint32_t first);
/* Takes one unsent event out of all histories. The others keep their numbers. */
void event_set_hide(struct event_set *s, const uint8_t id[EVENT_ID_SIZE], uint32_t number);
/* Notes that a request is read, and visits the unsent events below that number that name it, in
 * their order. */
void event_set_each_step(struct event_set *s, const char *code, uint32_t limit,
			 void (*visit)(void *ctx, const Trac__Event *e), void *ctx);
/* Returns the first unsent event with that id and a number below `limit`, or an empty span. */
struct span event_set_find_unsent(const struct event_set *s, const uint8_t id[EVENT_ID_SIZE],
				  uint32_t limit);
/* Adds the recorded events of these identifiers. With `asks_hubs`, the events that only other
 * nodes hold are included. Nothing is asked twice. */
int event_set_look_up(struct event_set *s, struct client *c, char *const *identifier,
		      unsigned count, bool asks_hubs, struct fault *f);
/* Returns true if such a lookup would ask nothing. */
bool event_set_has_asked(const struct event_set *s, const char *identifier, bool asks_hubs);
/* Has this node asked again, because it has recorded more events. */
void event_set_outdate(struct event_set *s);

/* Finds the events of one identifier. Unsent events count if their number is below `limit`. The
 * result may be shared, so the caller must only read and clear it. */
void event_set_collect(struct event_set *s, const char *identifier, uint32_t limit,
		       struct history *out);
/* The same, and computes the history unless the set has kept it. */
void event_set_fold(struct event_set *s, const char *identifier, uint32_t limit,
		    struct history *out);
/* The same, but returns false instead of computing it. */
bool event_set_recall(struct event_set *s, const char *identifier, uint32_t limit,
		      struct history *out);
/* Computes the history of one event, its corrections, and the event that it corrects. */
void event_set_fold_event(struct event_set *set, const uint8_t id[EVENT_ID_SIZE], uint32_t limit,
			  struct history *out);
bool event_set_has(const struct event_set *s, const uint8_t id[EVENT_ID_SIZE], const char *author);

#endif
