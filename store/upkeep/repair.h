/*
 * Repairs a store by copying everything that can be proved into a new one. The old file is never
 * modified; it is kept in aside/.
 *
 * Of each log the entries before the first damaged one are copied. Hashes and derived tables are
 * recomputed. The missing entries of other members' logs are fetched again from peers. Damaged
 * entries of the own logs are taken from a backup. Other signed ones come back from peers: until
 * then the node is in quarantine, and the undamaged entries of the tail wait in the log aside
 * (aside.h). An own entry that nobody else has is lost (repair_lost.c): it is reported, and its
 * bytes are kept.
 */
#ifndef TRAC_UPKEEP_REPAIR_H
#define TRAC_UPKEEP_REPAIR_H

#include "proto/note/fence.h"
#include "proto/note/keys.h"
#include "store/db/db.h"

/* How the file is called in aside/ that was whole before the store was shrunk. tracd looks after it
 * (daemon/partners/pruning.c); it was changed last when it was put there. */
#define SHRUNK_PREFIX "all-"

struct repair {
	const char *store;                   /* folder of the store; tracd must not run */
	const struct verifier *authority;    /* NULL: signatures are not checked */
	const struct verifier *own;          /* named by the own log; NULL: no log is own */
	const struct fence *fence;           /* what was signed last; NULL: unknown */
	bool confirmed;                      /* false: only report what would be done */
	bool shrink;                         /* copy an undamaged store, without spare logs
	                                      * (store/log/followed.h) */
	int64_t now_ms;                      /* decides which logs are spare; dates new entries */
	struct store *backup;                /* of this node; may be NULL */
	const struct fault *missing_backup;  /* if set, the repair fails with it to avoid a loss */
	/* Asked before a store is replaced by one that lacks entries; the results are set. NULL
	 * means yes. If it returns false, the store is unchanged: FAULT_REFUSED. */
	bool (*may_shrink)(void *ctx, const struct repair *r);
	void (*tell)(void *ctx, const struct fault *said);
	void (*progress)(void *ctx, uint64_t entries);   /* may be NULL */
	void *ctx;

	/* results */
	uint64_t bad;                        /* number of differences; 0: nothing to repair */
	uint64_t held, holds;                /* entries in the damaged and in the repaired store */
	uint64_t kept, fetched, aside, lost; /* of held: kept, to be fetched, moved aside, lost */
	uint64_t from_backup;                /* of kept */
	uint64_t suspended;                  /* wipes that do not count until they are checked */
	uint64_t spared;                     /* of held: left out, as two hubs have them */
	char old[32];                        /* name of the damaged file in aside/ */
};

/*
 * Builds the new store beside the old one and checks it. With confirmed it then replaces the old
 * store. This needs as much free space as the store takes. An empty result is refused:
 * FAULT_REFUSED. FAULT_BUSY when the store is open.
 */
int store_repair(struct repair *r, struct fault *f);

/* Keeps tracd and other writers out of the store in that directory. Returns a descriptor for the
 * caller to close, or -1. FAULT_BUSY: the store is in use. */
int repair_lock_store(const char *store, struct fault *f);

#endif
