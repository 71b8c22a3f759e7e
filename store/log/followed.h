/*
 * The logs that a node with scope own follows, besides the member log. Its own log is among them as
 * soon as the scope has begun (daemon/replication/scope.c).
 */
#ifndef TRAC_LOG_FOLLOWED_H
#define TRAC_LOG_FOLLOWED_H

#include "store/log/log.h"

#define FOLLOWED_ROW 'f'               /* in TABLE_META, with the number of the log */

bool followed_has(struct txn *t, uint32_t log);
void followed_set(struct txn *t, uint32_t log, bool followed);
/* The same for a log that is only held because hubs had lost it: they get it from here. */
bool followed_is_lent(struct txn *t, uint32_t log);
void followed_lend(struct txn *t, uint32_t log);
/*
 * How many entries of a log that concerns this node no longer two hubs have shown, and when. While
 * no more are held here, and for an hour, store_repair() leaves the log out when the store is
 * shrunk. The row has the hour, counted from 1970, above the 40 bits of the size. Older rows have
 * none: hubs had only said that they hold these entries.
 */
#define SPARE_ROW 's'                  /* in TABLE_META, as progress.h has them */
void spare_set(struct txn *t, uint32_t log, uint64_t size, int64_t now_ms);   /* size 0: it stays */
bool spare_is(struct txn *t, uint32_t log, int64_t now_ms);

/* How many own entries were searched for partners. A hub searches other logs for what was erased
 * (daemon/privacy/renamed.c). */
#define SEARCHED_ROW 'p'               /* in TABLE_META, as progress.h has them */
uint64_t followed_reached(struct txn *t, uint32_t log);
void followed_set_reached(struct txn *t, uint32_t log, uint64_t size);

#endif
