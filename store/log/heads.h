/* The signed checkpoints of each log, verbatim. proto/fork/log_copy.h has their kinds and rules. */
#ifndef TRAC_LOG_HEADS_H
#define TRAC_LOG_HEADS_H

#include "store/log/copy.h"
#include "store/log/log.h"

struct log_state {
	uint64_t held;                 /* number of entries stored */
	uint64_t head[HEAD_KINDS];     /* sizes; 0: none */
};

/* Reads a head: the signed note (borrowed) and its content. Either may be NULL. false: there is
 * none. */
bool head_get(struct txn *t, uint32_t log, enum head_kind kind, struct checkpoint *c,
	      struct span *note);

/* The same without the origin. The size and the root are zero if there is no such checkpoint. */
bool head_find(struct txn *t, uint32_t log, enum head_kind kind, struct checkpoint *c,
	       struct span *note);
void head_put(struct txn *t, uint32_t log, enum head_kind kind, const struct checkpoint *c,
	      struct span note);
void head_delete(struct txn *t, uint32_t log, enum head_kind kind);

/* log_copy_accept() and log_copy_advance() for a log of the database. */
int head_take(struct txn *t, uint32_t log, const struct checkpoint *c, struct span note,
	      struct fault *f);
void head_advance(struct txn *t, uint32_t log);

/* Stores the proved head as the vouched one. */
void head_vouch(struct txn *t, uint32_t log);

/* How many entries of the own log two hubs have vouched for. The heads do not tell: they keep their
 * lines only until a larger one has any. */
#define COPIED_ROW 't'                 /* in TABLE_META, as progress.h has them */
uint64_t head_copied(struct txn *t, uint32_t log);
void head_set_copied(struct txn *t, uint32_t log, uint64_t size);

void head_drop_all(struct txn *t, uint32_t log);

void log_state(struct txn *t, uint32_t log, struct log_state *out);

#endif
