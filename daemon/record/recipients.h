/*
 * Who got a device. What events say of that (proto/event/recipient.h) leaves this node in no log:
 * HOME/private/recipients has each such event as it was typed, in a line of its own that only a key
 * of this home opens. Lines are only appended, and on the disk before the log has the event.
 * Nothing of them enters the store, whose copies travel.
 */
#ifndef TRAC_RECORD_RECIPIENTS_H
#define TRAC_RECORD_RECIPIENTS_H

#include "daemon/node.h"
#include "store/derived/index.h"

int recipients_create(struct node *n, struct fault *f);
void recipients_destroy(struct node *n);

/* Keeps an event that is to be recorded, and takes out of e what stays here: until all hubs know
 * sums (hand_overs.h), only the name. Returns 1: e has changed; what it has got is valid until the
 * next call. */
int recipients_keep(struct node *n, struct txn *t, Trac__Event *e, struct fault *f);
/* Call it before the commit of these events. */
int recipients_sync(struct node *n, struct fault *f);

/* Since when households stay out of the log, in ms since 1970; 0: they do not yet. */
int64_t recipients_since(const struct node *n);

/* --- the lines, read --- */

struct recipient {
	uint8_t id[EVENT_ID_SIZE];     /* of the event */
	uint16_t month;                /* year * 12 + month - 1, where the workshop is; 0: a later
	                                * line is about the same event */
	size_t event, event_size;      /* as it was typed: in bytes of the list */
	size_t at;                     /* of the line in the file */
	bool goes;                     /* somebody asked for that: it only counts still */
};
struct recipients {
	unsigned count, room;
	struct recipient *one;         /* owned */
	struct hashtable by_id;
	struct buffer bytes;
};

/* Reads the lines of so many events, or with count 0 all. Clear it also after a failure. */
int recipients_read(const struct node *n, const ProtobufCBinaryData *id, size_t count,
		    struct recipients *out, struct fault *f);
void recipients_clear(struct recipients *r);
/* NULL: the list has no event with that id. */
struct recipient *recipients_find(const struct recipients *r, const uint8_t id[EVENT_ID_SIZE]);
/* The event of a line, for unpack_free(); NULL: no memory. */
Trac__Event *recipients_event(const struct recipients *r, const struct recipient *one);
/* The same for struct figures_rules. NULL: nothing of it stays here. */
Trac__Event *recipients_whole(void *recipients, const Trac__Event *e);
/* The month of an event, as lines have it. */
unsigned recipients_month(const Trac__Event *e);
/* Finds an own event, in whichever of the own logs it is; not its copy, until it is emptied. */
bool recipients_logged(struct node *n, struct txn *t, const uint8_t id[EVENT_ID_SIZE],
		       struct position *at);

/* Keeps an event of the log that still says its household, and takes that out of e, as
 * recipients_keep() does. r has the line of it, if there is one. */
int recipients_move(struct node *n, const struct recipients *r, Trac__Event *e, struct fault *f);
/* Puts an event in the place of a line. */
int recipients_replace(struct node *n, const struct recipient *one, const Trac__Event *typed,
		       struct fault *f);
/* The name goes now. Nobody is told of the rest any more, which goes once its month is stated. */
int recipients_let_go(struct node *n, const struct recipients *r, struct recipient *one,
		      struct fault *f);
/* Overwrites a line where it lies; recipients_sync() is due. */
int recipients_forget(struct node *n, const struct recipient *one, struct fault *f);

#endif
