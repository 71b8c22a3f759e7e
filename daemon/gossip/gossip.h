/*
 * The gossip protocol of one node (doc/spec/protocol.md), as a pure state machine.
 *
 * gossip_step() takes an event and returns a list of effects. The state machine uses no socket,
 * file, clock, key or random source: each event carries the time, and the configuration has a seed.
 * The *host*, which is tracd or the simulator, executes the effects in the given order and reports
 * their results as further events. daemon/replica executes the effects on storage.
 *
 * An entry reaches a peer in these steps:
 *
 *	author                                   peer
 *	GOSSIP_ON_LOG (a new entry is stored)
 *	GOSSIP_DO_SIGN
 *	GOSSIP_ON_LOG (the checkpoint is stored)
 *	GOSSIP_DO_SEND_CHECKPOINT     -- Head -->  GOSSIP_DO_STORE_CHECKPOINT
 *	                                           GOSSIP_ON_LOG (entries are missing)
 *	GOSSIP_DO_SEND_ENTRIES        <-- Want --  GOSSIP_DO_SEND
 *	                              -- Frame ->  GOSSIP_DO_STORE_ENTRIES
 *	                                           GOSSIP_ON_LOG (the copy is complete)
 *
 * node.h lists the parts of the implementation.
 */
#ifndef TRAC_GOSSIP_GOSSIP_H
#define TRAC_GOSSIP_GOSSIP_H

#include "daemon/gossip/effect.h"
#include "daemon/gossip/event.h"
#include "daemon/gossip/status.h"

struct gossip_config {
	const char *member, *network; /* names; both are copied */
	uint64_t seed;                /* for random choices, none of which is secret */
	bool is_authority;            /* The node also signs the member log. */
	bool is_standalone;           /* The node has no peers, and signs without asking any. */
	bool is_cosigner;             /* The node is a hub with a cosigning key. */

	struct gossip_keys peers; /* the configured peers; copied */
	unsigned hubs_to_dial;    /* besides the configured peers; at most DIALS_MAX */
	bool has_limited_scope;   /* The node stores only the logs that concern it. */
	bool wants_limited_scope; /* The scope becomes limited once two hubs answer queries. */

	bool starts_in_quarantine; /* The database may be an old copy. */
	bool doubts_member_log;    /* The authority has signed no statement since a quarantine. */
	/* The signed sizes according to the high-water marks, of the own log and, at the authority,
	 * of the member log. A quarantine does not end below these sizes. */
	uint64_t own_watermark, members_watermark;
};

/* The registry is borrowed. It may grow between steps, which the host reports with
 * GOSSIP_ON_MEMBERS. */
struct gossip_node *gossip_create(const struct gossip_config *config,
				  const struct registry *registry);
void gossip_destroy(struct gossip_node *n);

/* Handles one event, and replaces the contents of `out` with the effects. The effects may point
 * into the event. */
void gossip_step(struct gossip_node *n, const struct gossip_event *event,
		 struct gossip_effects *out);

#endif
