/*
 * Hello messages, and the rules for which peers may be connected.
 *
 * The dialling side sends its hello message first, and the other side replies. Either side may
 * repeat the message at any time to compare the logs again. The message also carries a random
 * *instance number*, by which a peer notices that two processes run with the same key.
 *
 * The functions that return int return -1, with the reason, if the caller must close the
 * connection.
 */
#ifndef TRAC_GOSSIP_HANDSHAKE_H
#define TRAC_GOSSIP_HANDSHAKE_H

#include "daemon/gossip/claims.h"
#include "daemon/gossip/log_scope.h"
#include "daemon/gossip/own_log.h"

struct handshake *handshake_create(struct context *ctx, uint64_t seed,
				   const struct log_scope *scope, const struct claims *claims,
				   const struct own_log_machine *own);
void handshake_attach(struct connection *c);

/* --- admission --- */

/* Checks the peer's key against the member log, and changes the connection's state accordingly. */
int handshake_check_key(struct handshake *h, struct connection *c, struct fault *f);
/* Returns the bootstrap connection that must be closed, because it has expired or because there are
 * too many, or NULL. */
struct connection *handshake_find_excess_bootstrap(const struct handshake *h);
/* Call it when the registry has grown. */
void handshake_update_members(struct handshake *h);
/* Implements gossip_accepts_any_key(). */
bool handshake_accepts_any_key(const struct handshake *h);
/* Refuses an unknown peer whose copy of the member log cannot add to this node's, and a peer with
 * a replaced key whose copy is up to date. */
int handshake_check_bootstrap(const struct handshake *h, const struct connection *c,
			      struct fault *f);

/* Records that a peer has closed its connection because this node is revoked. */
void handshake_note_revocation(struct handshake *h);
bool handshake_is_revoked(const struct handshake *h);

/* --- hello messages --- */

/* Validates a hello message, and stores it in the connection. */
int handshake_accept_hello(struct handshake *h, struct connection *c, const struct gossip *hello,
			   struct fault *f);
/* Sends the hello messages that an accepted one requires, on all connections with the peer's key.
 * After the first, it also challenges the connections of the peer's other instances. */
void handshake_reply(struct handshake *h, struct connection *c, bool is_first);
void handshake_send_hello(struct handshake *h, struct connection *c);
/* Sends a hello message on each connection with this key whose report about a second instance has
 * changed. */
void handshake_update_instances(struct handshake *h, const uint8_t key[LINK_KEY_SIZE]);
/* Chooses a new instance number, because one of its bits states the scope. */
void handshake_renew_instance(struct handshake *h);

/* --- comparing the logs again --- */

void handshake_resync(struct handshake *h, struct connection *c);
/* If this node's scope is limited, the first function makes a resync due on all connections. The
 * third function performs a resync that is due. */
void handshake_schedule_resync(struct handshake *h);
bool handshake_is_resync_due(const struct connection *c);
void handshake_run_resync(struct handshake *h, struct connection *c);

/* Anti-entropy repairs lost messages, by a periodic resync with a random peer. The second function
 * returns that peer if a resync is due, and otherwise NULL. */
void handshake_start_anti_entropy(struct handshake *h);
struct connection *handshake_pick_anti_entropy(struct handshake *h);
int64_t handshake_anti_entropy_ms(const struct handshake *h);

#endif
