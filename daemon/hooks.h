/*
 * Callbacks from lower rooms of the daemon to higher ones. node.c fills the table, so that rooms
 * only include those below them.
 */
#ifndef TRAC_DAEMON_HOOKS_H
#define TRAC_DAEMON_HOOKS_H

#include "proto/members/registry.h"
#include "proto/wire/control.pb-c.h"
#include "proto/wire/gossip.h"

struct node;
struct txn;

struct hooks {
	/* Called by daemon/process/transport.c for links and messages, which are borrowed. */
	void (*link_up)(struct node *n, uint32_t link, const uint8_t key[LINK_KEY_SIZE],
			bool inbound);
	void (*link_down)(struct node *n, uint32_t link);
	void (*message)(struct node *n, uint32_t link, const struct gossip *g);
	/* Called by daemon/process/transport.c for a JoinRequest that came with that key. */
	void (*invited)(struct node *n, uint32_t link, const uint8_t key[LINK_KEY_SIZE],
			struct span message);
	/* Called by daemon/gossip/letters.c for a verified letter to this node; borrowed. */
	void (*letter)(struct node *n, uint32_t link, const struct gossip *g,
		       const struct member *from);
	/* Called by daemon/gossip/engine.c for a question to this hub, or the answer of one;
	 * borrowed. Link 0: a stick brought the answer. */
	void (*asked)(struct node *n, uint32_t link, const struct gossip *g);
	/* Called by daemon/upkeep/partners.c: answers a request from what is held here. */
	void (*answer)(struct node *n, const Trac__Request *q, struct buffer *out);
	/* Called by daemon/ask/joined.c, also in the worker thread: lookup_write_entries(). */
	void (*find_entries)(struct node *n, struct txn *t, const Trac__LookupRequest *q,
			     struct buffer *out);
	/* Called by daemon/record/writer.c after a commit: members_stored first, if the member log
	 * was changed; it returns true if the registry has grown. Then log_changed for each changed
	 * log, and last members_changed if the registry has grown. */
	void (*log_changed)(struct node *n, const struct log_id *log);
	bool (*members_stored)(struct node *n);
	void (*members_changed)(struct node *n);
	/* Called by daemon/record/derive_figures.c when all entries are counted. */
	void (*counted)(struct node *n);
};

#endif
