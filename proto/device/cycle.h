/* The fold of one life, entry by entry; used only inside the fold. */
#ifndef TRAC_DEVICE_CYCLE_H
#define TRAC_DEVICE_CYCLE_H

#include "proto/device/part_work.h"

struct fold {
	struct life *life;
	uint32_t number;              /* number of this life */
	unsigned next;                /* index of the next line */
	const struct entry *entry;    /* all entries */
	const struct group_member *member;  /* the entry of each line */
	struct part_work *parts;      /* shared by all lives */
	struct cycle *now;            /* current cycle; NULL before the first event that counts */
	bool closed;                  /* the current cycle has ended */
	bool identified;              /* life->type comes from an identification */
	const char *holder;           /* "": unknown */
	enum life_state before_end;   /* the state before the last final one */
	/* of the current transfer */
	enum life_state before_transfer;
	const struct life_input *shipment;
	bool sent_back;               /* the recipient has refused it */
	/* of movement.c */
	const struct life_input *left;   /* its last departure; NULL: it is in a workshop */
	bool has_arrived;             /* an arrival is recorded */
	bool is_collected;            /* the last arrival is a collection, not yet received */
	bool is_sighted;              /* it was seen again, and its return is not recorded */
	bool has_user;                /* it belongs to the user who had it last */
	/* The cycle before a return reopened it, for a hand-back to restore. */
	struct cycle given;
	bool is_cancelled, was_closed;
};

const struct entry *fold_entry(const struct fold *f, unsigned line);

/* The tag of an entry's kind, 0 for kinds of a newer version. */
unsigned entry_tag(const struct entry *e);
/* True for the arrival of a device from outside the network, or from another member. A missing
 * device is no arrival. */
bool entry_is_from_outside(const struct entry *e);
bool entry_is_from_network(const struct entry *e);
/* True for a reception that reports a missing device. */
bool entry_is_missing(const struct entry *e);
/* True for a reception that refuses the device and sends it back. */
bool entry_is_refused(const struct entry *e);

/* Returns true if the device leaves the workshops with this entry. */
bool entry_is_departure(const struct entry *e);
bool event_goes_to_intermediary(const Trac__Event *e);

/* Called before a line changes the state. They return notes. */
unsigned custody_check_shipment(const struct fold *f, const struct entry *e);
unsigned custody_apply(struct fold *f, const struct entry *e, const struct step *step);
/* Called after it. Nobody holds a device that has left. */
void custody_release(struct fold *f, const struct entry *e);

/* Called before the facts of a line are applied: handles an arrival or a return. */
void movement_arrive(struct fold *f, unsigned at, const struct entry *e);
/* True if the event names a device that has left, but is only about a disk removed from it. */
bool movement_spares_device(const struct fold *f, const struct entry *e);
/* Called after the facts: handles a departure. */
void movement_leave(struct fold *f, unsigned at, const struct entry *e);

#endif
