/* What the files of this module share. */
#ifndef TRAC_REDACTION_INTERNAL_H
#define TRAC_REDACTION_INTERNAL_H

#include "store/redaction/redaction.h"

/* The log that contains a confirmation, and the transaction in which it is examined. */
struct emptying {
	struct store *store;
	struct txn *txn;
	const struct figures_rules *rules;
	uint32_t log;
};

enum gap_state {
	GAP_VOID,        /* The entry is emptied already, or the copy cannot replace it. */
	GAP_UNCONFIRMED, /* No hub that this node knows has signed the gap. */
	GAP_DUE,
};

/* Decides about one gap of a confirmation, without writing. */
enum gap_state emptying_judge(const struct emptying *w, const Trac__Gap *g);
/* Empties the entry if that is due, also in the other branch of a fork. The index must be
 * flushed, and no merge may be in progress. */
void emptying_follow(const struct emptying *w, const Trac__Gap *g);

#endif
