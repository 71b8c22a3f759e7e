/*
 * Derived: the devices that members hold now, each at its stage. device.c writes them together with
 * the counters:
 *	TABLE_DEVICES	's' key of a device -> its lives that somebody holds, one after the other
 * What has left, or is on its way, has no row: the list is as long as the shelves are. Disks in no
 * device are among them while data are on them: nobody records where a clean one goes.
 */
#ifndef TRAC_DERIVED_HELD_H
#define TRAC_DERIVED_HELD_H

#include "proto/device/part.h"
#include "store/derived/counted.h"

/* A disk by itself. */
#define HELD_DISK 255

struct held {
	enum life_state state;
	enum data_state data;
	unsigned type;                 /* enum DeviceType, or HELD_DISK */
	bool in_repair;                /* it holds the files of a user who brought it for repair */
	bool is_locked;                /* life_locks() */
	bool is_broken;                /* life_is_broken() */
	bool unreceived;               /* the holder has recorded no arrival of it */
	int64_t since_ms;              /* time of the event that brought it into this state */
	struct position since;         /* that event */
	struct position named, lot;    /* events that name its model, and its lot; log 0: none */
	char holder[MEMBER_NAME_MAX + 1];
	char disk[TEXT_MAX + 1];       /* its serial as first read; "": it is a device */
};

typedef void held_visit(void *ctx, const struct held *h);

/* Goes through what is held from a place on, and moves it behind them. It stops when `most` devices
 * were seen. They are in no order. -1: the rows are damaged. */
int held_part(struct txn *t, unsigned most, struct counted_place *from, held_visit *visit,
	      void *ctx, struct fault *f);

/* --- used inside store/ only --- */

/* Appends the lives and disks that somebody holds. where() returns the position of an event, or log
 * 0 if it is of another device, whose row has the life then; the event may be NULL. */
void held_take(const struct lives *l, const struct parts *p,
	       struct position (*where)(const void *ctx, const struct life_input *input),
	       const void *ctx, struct buffer *out);
/* Writes the row of a device: these lives, with a guard (guard.h), which is appended to them. */
void held_put(struct txn *t, struct span key, struct buffer *lives);
/* Whether the row is as it was written. */
bool held_is_whole(struct span key, struct span row);

#endif
