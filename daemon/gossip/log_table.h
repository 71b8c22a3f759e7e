/*
 * The logs that this node knows, with their stored state, and the sizes that the node advertises.
 *
 * Other parts identify a log by its *row*, and keep their own data in *columns*. Row 0 is the
 * member log, and row 1 the own log. There is a further row for each epoch of each member, and for
 * the second branch of each forked log. Rows are never removed. A pointer into the table is valid
 * until a row is added.
 */
#ifndef TRAC_GOSSIP_LOG_TABLE_H
#define TRAC_GOSSIP_LOG_TABLE_H

#include "daemon/gossip/context.h"

#define ROW_MEMBERS 0
#define ROW_OWN 1
#define NO_ROW UINT32_MAX

struct log_row {
	struct log_id id;
	uint32_t author;       /* index in the registry, or NO_MEMBER */
	uint32_t other_branch; /* Links the two rows of a forked log; otherwise NO_ROW. */
	bool is_second_branch;
	struct gossip_log_state state;
};

/* Creates the first two rows. */
struct log_table *log_table_create(struct context *ctx);
void log_table_destroy(struct log_table *t);

/* Makes *array an array by row, which the table extends with zeros, moves and frees. */
#define LOG_TABLE_ADD_COLUMN(t, array) log_table_add_column(t, &(array), sizeof *(array))
void log_table_add_column(struct log_table *t, void *array, size_t item_size);

/* Adds rows for the new members and epochs of the registry. Returns true if a new epoch has closed
 * a forked log. */
bool log_table_add_members(struct log_table *t);
/* Records the stored state of a log. A fork adds a row for the second branch. The fork level never
 * decreases, except to 0, which ends the fork and empties that row. */
void log_table_update(struct log_table *t, uint32_t row, const struct gossip_log_state *state);

/* In quarantine, the node advertises no size of its own log, so that each peer sends the latest
 * checkpoint that it holds. */
void log_table_hide_own(struct log_table *t, bool is_hidden);
bool log_table_is_own_hidden(const struct log_table *t);

unsigned log_table_count(const struct log_table *t);
unsigned log_table_count_forks(const struct log_table *t);
const struct log_row *log_table_row(const struct log_table *t, uint32_t row);
const struct gossip_log_state *log_table_state(const struct log_table *t, uint32_t row);
/* Returns NO_ROW if the log is unknown. */
uint32_t log_table_find(const struct log_table *t, const struct log_id *id);
/* Returns the row with this position in the order of log ids. */
uint32_t log_table_sorted(const struct log_table *t, unsigned position);

/* Returns the end of a forked log that the authority has closed, or NULL. Either row may be
 * given. */
const struct closed_log *log_table_final(const struct log_table *t, uint32_t row);
/* Returns true if the row has all entries of that end, and no more. */
bool log_table_holds_final(const struct log_table *t, uint32_t row);
/* Returns true if the log has such an end, and neither of its rows holds it. The own log, which is
 * never fetched after a fork, lacks nothing. */
bool log_table_lacks_final(const struct log_table *t, uint32_t row);
bool log_table_lacks_any_final(const struct log_table *t);

/* Returns the state of a log as it is advertised to peers. Unsigned entries are not advertised. */
struct log_size log_table_advertise(const struct log_table *t, uint32_t row);
/* Returns the set of hubs whose cosignatures count, as in cosign_marks(). */
uint64_t log_table_cosigners(const struct log_table *t);

/* All advertised logs, in the order of their ids, and their digest. */
struct log_summary {
	struct log_size *item;
	uint32_t count;
	struct hash digest;
};
const struct log_summary *log_table_summarise(struct log_table *t);

#endif
