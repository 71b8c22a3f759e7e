/* The output of the gossip state machine. Include gossip.h instead of this file. */
#ifndef TRAC_GOSSIP_EFFECT_H
#define TRAC_GOSSIP_EFFECT_H

#include "proto/base/arena.h"
#include "proto/members/registry.h"
#include "proto/wire/gossip.h"
#include "proto/wire/topic.h"

/*
 * Each comment begins with the members of struct gossip_effect that the type uses.
 *
 * The host sends only committed data. Several writes may share one commit, after which the host
 * reports each changed log with GOSSIP_ON_LOG. If the host does not store a peer's data, it reports
 * GOSSIP_ON_INVALID or GOSSIP_ON_UNUSED instead. Results are reported after the last effect of the
 * step has been executed.
 */
enum gossip_effect_type {
	GOSSIP_DO_SEND,            /* connection, message */
	GOSSIP_DO_SEND_CHECKPOINT, /* connection, log: send the largest stored checkpoint */
	/* connection, log, start, end, tree_size, mark: send a Frame with these entries, or as many
	 * as fit. If the stored tree has another root, send a Proof that shows the difference. */
	GOSSIP_DO_SEND_ENTRIES,
	GOSSIP_DO_STORE_CHECKPOINT, /* connection, log, message, checkpoint: verify and store */
	GOSSIP_DO_STORE_ENTRIES,    /* connection, log, message: verify against the target, store */

	GOSSIP_DO_SIGN, /* log: sign a checkpoint for all entries of the own log */
	/* Move the unsigned entries of the own log to the holding log, and record new entries
	 * there. */
	GOSSIP_DO_HOLD,
	/* Append the holding log to the own log, except duplicates, and record in the own log
	 * again. */
	GOSSIP_DO_RESUME,
	GOSSIP_DO_COSIGN, /* log: cosign the proved checkpoint */

	GOSSIP_DO_SEND_EVIDENCE,  /* connection, log: send the stored evidence of the fork */
	GOSSIP_DO_STORE_EVIDENCE, /* connection, log, message: verify, store and freeze the log */
	/* connection, log, start, tree_size: send the proof that the first `start` entries are a
	 * prefix of the tree. */
	GOSSIP_DO_SEND_PROOF,
	/* connection, log, message, is_final: compare a Proof with the stored log. The final proof
	 * of a search for the common prefix is added to the evidence. */
	GOSSIP_DO_CHECK_PROOF,
	GOSSIP_DO_COMPARE_BRANCHES, /* log: add the common prefix of both copies to the evidence */

	GOSSIP_DO_STORE_SCOPE,     /* is_limited: the scope of this node has changed */
	GOSSIP_DO_UPDATE_DIALS,    /* gossip_list_dials() or gossip_may_connect() has changed */
	GOSSIP_DO_CLOSE,           /* connection, error: send a Bye, and close the connection */
	GOSSIP_DO_DELIVER_RELAYED, /* connection, message: a relayed message for this node */
	GOSSIP_DO_DELIVER_QUERY,   /* connection, message: a query to this hub, or a hub's answer */
	GOSSIP_DO_RAISE_ALERT,     /* topic, error */
	GOSSIP_DO_CLEAR_ALERT,     /* topic */
	GOSSIP_DO_WAKE,            /* at_ms: report a tick then; replaces the previous request */
};

struct gossip_effect {
	enum gossip_effect_type type;
	uint32_t connection;
	struct log_id log;
	const struct gossip *message;
	const struct head *checkpoint; /* parsed, but not verified */
	const struct fault *error;
	uint64_t start, end, tree_size;
	uint64_t mark; /* root_mark() of the requested tree; 0 accepts any root */
	uint64_t topic;
	int64_t at_ms;
	bool is_final, is_limited;
};

/* The effects of one step, which are valid until the next step. Initialise the list with zeros. */
struct gossip_effects {
	unsigned count, capacity;
	struct gossip_effect *item;
	struct arena *memory; /* the messages and errors to which the items point */
};

/* Frees the memory of the list, and leaves it empty. */
void gossip_effects_clear(struct gossip_effects *effects);

#endif
