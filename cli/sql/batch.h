/*
 * One transaction of PostgreSQL: what it has of the store, and the rows that bring it up to one
 * moment of the store. Positions and rows are written together, so whatever is killed in between,
 * each event is there once.
 */
#ifndef TRAC_SQL_BATCH_H
#define TRAC_SQL_BATCH_H

#include "cli/core/logs/logs.h"
#include "cli/sql/database.h"
#include "store/lookup/lookup.h"

/* Events in one transaction: some MB. Figures follow once all events are there. */
#define BATCH_EVENTS 20000

/* In the order in which they are sent; clear.sql runs before SQL_EVENT. */
enum sql_table {
	SQL_REPLACED_LOG, SQL_REPLACED_BLOCK, SQL_ERASED, SQL_POSITION, SQL_WORKSHOP,
	SQL_EVENT, SQL_ERASURE, SQL_BLOCK, SQL_CONTRIBUTION, SQL_FIGURE,
	SQL_TABLES
};

struct batch {
	/* of the database, owned: log, size and root of each position; log and index of each
	 * entry to be erased; log, number and hash of each block */
	PGresult *position, *erasure, *block;
	bool *seen;                    /* owned; for each of those blocks: the store has it */
	struct copy rows[SQL_TABLES];
	struct held *held;             /* borrowed, like the next two */
	struct txn *txn;
	struct standing *standing;
	int64_t today;                 /* days since 1970-01-01 */
	unsigned events;
	uint64_t sent;                 /* entries in the database then, as trac status counts */
	bool more;                     /* another one must follow at once */
	bool figures;                  /* it has all figures */
	bool erases;
};

/* What a log is called in references: its origin without the network. */
const char *log_name(struct txn *t, uint32_t log, char origin[ORIGIN_MAX + 1]);

/* Events, positions and what is erased. FAULT_BUSY: the database has more than the store, which was
 * restored from a backup and has to catch up first. */
int batch_events(struct batch *b, struct fault *f);
/* What devices contribute (contributions.c), and finished figures (figures.c). */
int batch_contributions(struct batch *b, struct fault *f);
int batch_figures(struct batch *b, struct fault *f);
/* A block holds the contributions of some devices of a log, or the figures of a group, whose name
 * is "by|period|place". Returns true if the database needs its rows. */
bool batch_renews_block(struct batch *b, const char *name, uint64_t number, uint64_t hash);
/* Removes the blocks for which that function was not called. */
void batch_remove_unseen(struct batch *b);
/* All members, with their places. */
void batch_workshops(struct batch *b);
/* Fills the table of figures that there are. */
int indicators_send(PGconn *to, const char *home, struct fault *f);

#endif
