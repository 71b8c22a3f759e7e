/* What the files of this module share. */
#ifndef TRAC_SNAPSHOT_INTERNAL_H
#define TRAC_SNAPSHOT_INTERNAL_H

#include "store/fold/fold.h"
#include "store/snapshot/snapshot.h"

struct past {
	struct store *store; /* borrowed, like the index */
	struct index *index;
	struct store *counters; /* owned; NULL: only compared */
	bool lists;             /* they have a row for each device */
	struct lookup *lookup;
	struct lookup_result closure; /* of the last device */
	struct contest bound;         /* a row for each log of which entries count */
	uint64_t *first;              /* owned; of each row, its first bit in done */
	uint8_t *done;                /* owned; a bit for each entry */
	uint64_t entries, folded;
	unsigned row; /* the next entry to fold */
	uint64_t at;
	int64_t (*clock_ms)(void); /* NULL if there is no time limit */
	int64_t end_ms;
	struct {
		struct txn *source; /* NULL unless the current counters are being copied */
		unsigned range;     /* an index in the list of copy.c */
		struct walk walk;
	} copy;
};

/* True if the time that past_limit_time() allows is over. */
bool past_is_late(const struct past *p);

/* Call it after the last bound: orders the logs, and gives each entry a bit. */
void past_prepare(struct past *p);
/* True if the entry counts, and its device was not folded yet. */
bool past_is_due(const struct past *p, struct txn *t, struct position at);
/* Folds the device of an event into p->closure and adds what it contributes to tally. Takes the
 * event. to remembers devices that are too large; it may be NULL. */
void past_device(struct past *p, struct txn *t, struct txn *to, const struct figures_rules *rules,
		 struct position at, Trac__Event *e, struct tally *tally);

#endif
