/*
 * A node is a set of parts. Each part owns its state, and calls only the parts listed before it
 * here. A part returns any fact that concerns a later part, and one of these top-level files passes
 * the fact on:
 *
 *	gossip.c    the step function: dispatches events, and runs what any event may make due
 *	receive.c   the handler of each type of message
 *	session.c   opens and closes connections, and runs their timers
 *	doubt.c     ends the doubts of a restored server
 *	status.c    the queries of status.h
 *
 * PART_create() allocates a part's state from the node's arena, and PART_attach() its state for a
 * connection from that connection's arena.
 */
#ifndef TRAC_GOSSIP_NODE_H
#define TRAC_GOSSIP_NODE_H

#include "daemon/gossip/connection.h"

struct gossip_node {
	struct context ctx;          /* with output.h, log_table.h and connection.h */
	struct keepalive *keepalive; /* pings and timeouts */
	struct peer_views *views;    /* what peers know of each log */
	struct own_log_machine *own; /* quarantine */
	struct claims *claims;       /* what peers report about this node */
	struct log_scope *scope;     /* which logs this node stores */
	/* signing.h decides from the three parts above whether the node may sign. */
	struct handshake *handshake;     /* hello messages and admission; with summary.h */
	struct announcer *announcer;     /* which checkpoints to send */
	struct wants *wants;             /* requests in flight */
	struct fetcher *fetcher;         /* which entries to request; with upload.h */
	struct fork_search *fork_search; /* the common prefix of a fork */
	struct cosign_timer *cosigning;  /* when a hub cosigns */
	struct dialer *dialer;           /* which hubs to dial */
	/* serve.h and router.h handle requests and relayed messages, with no state for the node. */
	int64_t wake_ms;    /* the last GOSSIP_DO_WAKE, or NEVER */
	bool was_uncertain; /* own_log_is_uncertain(), as last sent to the workshops */
};

/* --- session.c --- */

void session_open(struct gossip_node *n, const struct gossip_event *connect);
/* Closes a connection. It stays in the table until session_remove_closed(). */
void session_close(struct gossip_node *n, struct connection *c, const struct fault *reason);
/* The same, and counts the reason as an error of the peer. */
void session_fail(struct gossip_node *n, struct connection *c, const struct fault *reason);
/* Removes a connection that the transport has lost. */
void session_lose(struct gossip_node *n, struct connection *c);
void session_remove_closed(struct gossip_node *n);
void session_remove_all(struct gossip_node *n);

/* Checks a peer's key again, and closes the connection if the peer must leave. */
void session_check_key(struct gossip_node *n, struct connection *c);
/* Switches the scope if that is due, which closes all connections. */
void session_switch_scope(struct gossip_node *n);

/* Runs the timers of one connection. */
void session_tick(struct gossip_node *n, struct connection *c);
int64_t session_due_ms(const struct connection *c);

/* --- doubt.c --- */

/* Returns the time of the next call. */
int64_t doubt_run(struct gossip_node *n);

/* --- receive.c --- */

void receive_message(struct gossip_node *n, struct connection *c, const struct gossip *message);

#endif
