/* The fold of one life, entry by entry; used only inside the fold. */
#ifndef TRAC_HISTORY_CYCLE_H
#define TRAC_HISTORY_CYCLE_H

#include "proto/history/part_work.h"

struct fold {
	struct life *life;
	uint32_t number;              /* number of this life */
	unsigned next;                /* index of the next line */
	const struct entry *entry;    /* all entries */
	const struct group_member *member;  /* the entry of each line */
	struct part_work *parts;      /* shared by all lives */
	const struct lives *draft;    /* see cycles_fold() */
	struct cycle *now;            /* current cycle; NULL before the first event that counts */
	bool closed;                  /* the current cycle has ended */
	const struct life_line *weak_declaration; /* it awaits a stronger wipe; may be NULL */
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
	const struct life_input *gift; /* the last arrival of this cycle that names a donor */
	bool is_collected;            /* the last arrival is a collection, not yet received */
	bool is_sighted;              /* it was seen again, and its return is not recorded */
	bool has_user;                /* it belongs to the user who had it last */
	/* The cycle before a return reopened it, for a hand-back to restore. */
	struct cycle given;
	bool is_cancelled, was_closed;
};

const struct entry *fold_entry(const struct fold *f, unsigned line);

/* Called before a line changes the state. They return notes. */
unsigned custody_check_shipment(const struct fold *f, const struct entry *e);
unsigned custody_apply(struct fold *f, const struct entry *e, const struct step *step);
/* Called after it. Nobody holds a device that has left. */
void custody_release(struct fold *f, const struct entry *e);

/* Called before the facts of a line are applied: handles an arrival or a return. */
void movement_arrive(struct fold *f, unsigned at, const struct entry *e);
/* Called after the facts: handles a departure. */
void movement_leave(struct fold *f, unsigned at, const struct entry *e);

/* These record hand-overs, for a line that counts. `has_user` is true if the device still belongs
 * to the recipient of its last hand-over. */
void hand_overs_add(struct life *l, unsigned line, uint32_t passage, int declared_at);
void hand_overs_note_return(struct life *l, unsigned line, bool has_user);
/* Ends the events by which the last hand-over is evaluated, because the device is back. */
void hand_overs_close(struct life *l, unsigned line);

#endif
