/*
 * Derived: the counters of the figures. When an event affects a device, the device is folded again,
 * and the difference of its contributions is applied. The result is exact and does not depend on
 * the order of arrival.
 */
#ifndef TRAC_DERIVED_FIGURES_H
#define TRAC_DERIVED_FIGURES_H

#include "proto/figure/figure_sum.h"
#include "store/derived/index.h"

struct figures;
struct tally;

/* The size and root at which the member log closed a log. */
struct log_end {
	uint64_t size;
	struct hash root;
};

/*
 * Callbacks that read the registry. author: returns whether entry index of the log with this origin
 * counts, and sets name (MEMBER_NAME_MAX + 1 bytes) to its member. closed: returns whether the log
 * was closed, and where; NULL: no log ever was. confirmed: returns whether a hub has signed that
 * gap of the log with this origin; NULL: nothing is emptied. whole: returns the event that this
 * node knows for one that says less, to be freed with unpack_free(), or NULL; may be called in the
 * second thread; NULL: it knows no more than the logs.
 */
struct figures_rules {
	bool (*author)(void *ctx, const char *origin, uint64_t index, char *name);
	void *ctx;
	bool (*is_hub)(void *ctx, const char *member);  /* It is NULL if the network has no hub. */
	bool (*closed)(void *ctx, const char *origin, struct log_end *end);
	bool (*confirmed)(void *ctx, const char *origin, const Trac__Gap *gap);
	Trac__Event *(*whole)(void *whole_ctx, const Trac__Event *e);
	void *whole_ctx;
	const char *self;              /* the member whose stock is kept (held.h), or NULL */
};

struct figures *figures_create(struct store *s, struct index *x, struct figures_rules rules);
void figures_destroy(struct figures *g);

/* Folds at most max devices, and fewer if they have long lives. Returns the number of entries that
 * remain, or -1 on a fault. FAULT_UNPROVED: entries to be counted are damaged in the store. */
int64_t figures_catch_up(struct figures *g, unsigned max, struct fault *f);
/*
 * The same in a second thread, for many: it folds what the index has written. Each call takes over
 * what that thread has done, and has it go on with so many devices. Returns how many entries were
 * not counted when it last went on, 0 when it has nothing left to do, -1 on a fault.
 */
int64_t figures_ahead(struct figures *g, unsigned max, struct fault *f);
bool figures_are_ahead(const struct figures *g);   /* true while that thread runs */
/* Ends that thread, if there is one, releases its snapshot, and stores its results. */
int figures_collect(struct figures *g, struct fault *f);
/* Ends it; what it has counted since it last went on is counted again later. Call this before the
 * rules may answer otherwise, a log is cut or the file of the store is replaced. */
void figures_pause(struct figures *g);
/* Drops all counters, so that they are recomputed (after a revocation). */
int figures_drop(struct figures *g, struct fault *f);
/* Call this when evidence of a fork or the registry has changed. The next figures_catch_up() then
 * reads again which entries of forked logs count (contest.h), and recomputes the figures if that
 * has changed. */
void figures_contest_changed(struct figures *g);

/*
 * For what a node knows and its store must not have. All entries have to be counted. Changes
 * nothing: it tells what the events count for by the rules `whole`, with sign 1, and by those of g,
 * with -1.
 */
typedef void figures_differ(void *ctx, const struct contribution *c, int sign);
int figures_compare(struct figures *g, struct txn *t, const struct figures_rules *whole,
		    const struct position *at, unsigned count, figures_differ *differ, void *ctx,
		    struct fault *f);

/* The version of the rules by which events become figures. */
unsigned figures_version(void);
/* True if entries of that log were last folded by a version that called devices erased without
 * positive evidence. */
bool figures_were_lenient(struct txn *t, uint32_t log);

/* Selects cells. Both bounds are included; 0 and "" select all. */
struct figures_query {
	uint16_t from_month, to_month;
	char department[4], origin[4], destination[4];
	char structure[MEMBER_NAME_MAX + 1];
	const char *stated_by;         /* whose sums of households alone count; NULL: all */
	/* Events have the name of an agreement as typed or as a code, so it has two keys. Both are
	 * "" to select what has no agreement. */
	bool has_agreement;
	char agreement[2][AGREEMENT_KEY_MAX + 1];
	/* This is NULL, or a sorted list of changes that are added to the stored cells. */
	const struct tally *changes;
};
bool figures_asked(const struct figures_query *q, const struct contribution *c);
/* Adds the selected cells to sum, without those that it does not need. */
int figures_sum(struct txn *t, const struct figures_query *q, struct figure_sum *sum);

#endif
