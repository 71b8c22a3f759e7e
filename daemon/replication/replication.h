/*
 * Replication: exchanges logs with other nodes, and keeps this node a member in good standing.
 *
 * It owns the state machine of daemon/gossip and executes its effects. It also owns the connection
 * to tracd-net, the loading of the member log, quarantine, epochs, key rotation, the choice of logs
 * to keep, and this node's questions to hubs.
 *
 * Invariants: - Nothing from a peer is stored before its signature or proof is verified. - A step
 * of the state machine never changes the member log or destroys the state machine. Such work is a
 * job. - The state machine is replaced in a new epoch, so never keep a pointer to it.
 *
 * Threads: only the event loop may call these functions. The counting thread decrypts segments.
 */
#ifndef TRAC_REPLICATION_REPLICATION_H
#define TRAC_REPLICATION_REPLICATION_H

#include "daemon/common/seal.h"
#include "daemon/common/why.h"
#include "daemon/gossip/gossip.h"
#include "daemon/keys/keys.h"
#include "daemon/ledger/ledger.h"
#include "daemon/replica/replica.h"
#include "daemon/runtime/runtime.h"
#include "proto/wire/control.pb-c.h"
#include "proto/wire/gossip.h"
#include "proto/wire/invitation.pb-c.h"

struct replication;

struct replication_dependencies {
	struct runtime *runtime;
	struct keys *keys;
	struct ledger *ledger;
};

/* Loads the member log, and finds this node's log and keys in it. The ledger need not be
 * started. */
struct replication *replication_create(const struct replication_dependencies *d, struct fault *f);
void replication_destroy(struct replication *self);
/* Creates the state machine. The ledger must be started. */
void replication_prepare(struct replication *self);
/* Starts tracd-net. */
int replication_spawn_network(struct replication *self, struct fault *f);
/* Gives the state machine the state of every stored log, and lets it begin. */
void replication_start(struct replication *self);
/* Applies new settings, and examines the key files again. */
void replication_reload(struct replication *self);
/* Stops the loop with RUNTIME_REOPEN, and returns true, if the node has joined or left a
 * network. */
bool replication_reopen_if_renamed(struct replication *self);

/* Any function may be NULL. Messages are borrowed, and link 0 means a USB drive. */
struct replication_observer {
	void (*link_up)(void *ctx, const struct member *peer); /* An unknown peer is NULL. */
	void (*relayed)(void *ctx, uint32_t link, const struct gossip *g,
			const struct member *from);
	void (*question)(void *ctx, uint32_t link, const struct gossip *g);
	/* This is an answer for which no question of replication_ask() is waiting. */
	void (*notice)(void *ctx, uint32_t link, const struct gossip *g);
	void (*join_request)(void *ctx, uint32_t link, const uint8_t key[LINK_KEY_SIZE],
			     struct span message);
};
void replication_observe(struct replication *self, const struct replication_observer *observer,
			 void *ctx);

/* --- state --- */

struct gossip_node *replication_gossip(const struct replication *self);
/* Returns the replica with the present keys and log. Do not keep the pointer. */
const struct replica *replication_replica(struct replication *self);
/* Returns true if the member log or a peer states that this node is revoked. */
bool replication_is_revoked(const struct replication *self);
/* Passes on the administrator's consent to end a quarantine (trac recover). */
void replication_consent(struct replication *self);
/* Counts the logs with fewer cosignatures than witness_policy requires. The result may be
 * cached. */
unsigned replication_count_undersigned(struct replication *self);
/* Fails unless the member log has this hub's cosigning key. */
int replication_check_cosigner(const struct replication *self, struct fault *f);
/* Finds how much of this node's log one hub, and two hubs, have cosigned. */
void replication_find_copies(const struct replication *self, struct txn *t,
			     struct gossip_copies *one, struct gossip_copies *two);
/* Returns the hubs that cosigned the latest checkpoint of a log. */
uint64_t replication_find_cosigners(struct replication *self, const struct known_log *l);

/* --- connections --- */

/* This allows for the configured addresses, the current ones of those members, and other hubs. */
#define DIALS_ROOM (3 * DIALS_MAX)
/* This is an address to which the node keeps connecting. */
struct dial {
	uint32_t id; /* identifies it to tracd-net; never reused */
	char address[ADDRESS_MAX + 1];
	uint8_t key[LINK_KEY_SIZE];
	bool wanted;
	bool linked;
	enum why why;     /* why it is not linked; see replication_explain_dial() */
	int64_t since_ms; /* start of the present state, linked or not; wall clock */
	int64_t tried_ms; /* the last try; 0: none yet, or it is not being tried */
};
struct dials {
	uint32_t last; /* the last id used */
	unsigned count;
	struct dial dial[DIALS_ROOM];
};

struct dials *replication_dials(const struct replication *self);
/* Tests all connections if the wall clock has jumped ahead, as it does after a machine's sleep. */
void replication_check_sleep(struct replication *self);
/* Asks the peer of a connection what it holds, for gossip_count_behind(). */
void replication_inquire(struct replication *self, uint32_t link);
/* Returns why an address is not connected. */
enum why replication_explain_dial(const struct replication *self, const struct dial *d);
/* Writes why the node has no connection. Returns false if it only waits for others to connect. */
bool replication_explain_isolation(const struct replication *self, struct fault *why);
/* Returns "" if tracd-net does not listen yet. */
const char *replication_listen_address(const struct replication *self);
/* Returns the address that was dialled for a link, or "". */
const char *replication_link_address(const struct replication *self, uint32_t link);
/* Returns the present if that key is connected, and 0 if no connection is remembered. */
int64_t replication_last_connected_ms(const struct replication *self,
				      const uint8_t key[LINK_KEY_SIZE]);
unsigned replication_count_restarts(const struct replication *self);
int replication_link_key(const struct replication *self, uint8_t key[LINK_KEY_SIZE],
			 struct fault *f);
/* Closes a link whose queue is full. Synchronisation repeats what is lost. */
void replication_send(struct replication *self, uint32_t link, const struct gossip *g);
/* Sets the keys of all invitations. Their connections carry only a join request. */
void replication_set_invited(struct replication *self, struct span keys);
void replication_reply_to_join(struct replication *self, uint32_t link,
			       const Trac__JoinReply *reply);

/* --- data that arrives without a connection --- */

/* Executes GOSSIP_DO_STORE_CHECKPOINT, _ENTRIES or _EVIDENCE as for an unknown peer. Returns true
 * if the data was stored. */
bool replication_import(struct replication *self, const struct gossip_effect *effect);
/* Passes on the answer of a hub that a USB drive has brought. */
void replication_import_answer(struct replication *self, const struct gossip *g);
/* Reports a change that did not go through the ledger's shared transaction. */
void replication_notify_log(struct replication *self, const struct log_id *log);

/* --- signed messages between members, relayed by at most one hub --- */

/* A node tries the hubs that it dials, and as many that dial it. */
#define ROUTES_MAX (2 * DIALS_MAX)

/* Returns false if the message is too large. */
bool relay_sign(struct replication *self, struct gossip *g);
/* Signs a message and sends it. */
void relay_send(struct replication *self, uint32_t link, struct gossip *g);
void relay_make_refusal(const struct gossip *q, enum letter_refusal code, struct gossip *g);
void relay_refuse(struct replication *self, uint32_t link, const struct gossip *q,
		  enum letter_refusal code);
/* Verifies a message for this node, and passes it to the observers. */
void relay_receive(struct replication *self, uint32_t link, const struct gossip *g);
/* Opens a box that was sealed to this node's link key. */
int relay_decrypt(const struct replication *self, struct span sealed, uint8_t *out);

/* --- segments: bytes that only present members can read (doc/spec/protocol.md) --- */

/* With its framing, a segment of this size fits into one request. */
#define SEGMENT_BODY_MAX (1024 * 1024)
#define SEGMENT_BYTES_MAX (SEGMENT_BODY_MAX + MEMBERS_MAX * (LOCK_KEY_SIZE + SEAL_BYTES) + 64)
/* The readers are either all members, or the hubs and the authority. */
enum segment_readers { SEGMENT_ALL, SEGMENT_HUBS };

bool segment_is_for(const struct member *m, enum segment_readers readers);
int segment_seal(const struct replication *self, enum segment_readers readers, struct span body,
		 struct buffer *out, struct fault *f);
/* The same with a key that was never used before. Its owner can open the segment again. */
int segment_seal_with(const struct replication *self, enum segment_readers readers,
		      const uint8_t key[LOCK_KEY_SIZE], struct span body, struct buffer *out,
		      struct fault *f);
int segment_open_with(const uint8_t key[LOCK_KEY_SIZE], struct span segment, struct buffer *body);
/* Fails if the segment is damaged, or was not made for this node. */
int segment_open(const struct replication *self, struct span segment, struct buffer *body);
/* Returns true for a segment that looks intact, but was not made for this node. */
bool segment_is_for_others(const struct replication *self, struct span segment);

/* Appends the key of a monthly report to a list for other hubs. Returns false if the event is no
 * report that this node can read. */
bool replication_write_report_key(const struct replication *self, const struct log_id *log,
				  uint64_t index, const Trac__Event *e, struct buffer *out);

/* --- questions to hubs --- */

/* Two hubs are asked, because one alone could omit something. */
#define HUBS_ASKED 2
#define HUBS_TRIED_MAX 6

struct hub_answer {
	char hub[MEMBER_NAME_MAX + 1];
	/* It is signed, and no older than what that hub had announced. */
	const Trac__HubReply *reply;
};

/* The answers are borrowed, and there may be none. */
typedef void asker_done(void *ctx, const struct hub_answer *answer, unsigned count);

/* Returns false if no hub can be asked. Otherwise done() is called later, unless the question is
 * cancelled. */
bool replication_ask(struct replication *self, const Trac__Request *request, unsigned hubs,
		     asker_done *done, void *ctx);

struct hub_question {
	const Trac__Request *request;
	/* Unless it is NULL, a hub gets this if another hub has been asked for the whole answer. */
	const Trac__Request *outline;
	unsigned hubs;
	unsigned turn;  /* The same number selects the same hubs. */
	bool is_urgent; /* Somebody is waiting to record, so a silent hub is given up early. */
};

/* Like replication_ask(). The requests are copied. */
bool replication_ask_as(struct replication *self, const struct hub_question *question,
			asker_done *done, void *ctx);
/* Returns why hubs have not answered. It may be called until done() returns. */
Trac__Shortfall replication_shortfall(const struct replication *self, const void *ctx);
/* Sets the bytes that have arrived, and the total of the answers that have begun. */
void replication_read_progress(const struct replication *self, const void *ctx,
			       Trac__Progress *out);
/* done() may also call this. */
void replication_cancel_question(struct replication *self, const void *ctx);
/* Rejects the answer of one hub, and calls done() again once another has answered or failed.
 * Returns false if none is left. */
bool replication_ask_another(struct replication *self, const void *ctx, const char *hub);
/* Keeps the answers valid after done() has returned, until they are released. */
void replication_hold_answers(struct replication *self, const void *ctx);
void replication_release_answers(struct replication *self, const void *ctx);

/* --- the member log --- */

/* Checks, signs and applies a statement. Only the authority may, and never from a step of the
 * core. */
int replication_add_statement(struct replication *self, struct span statement, struct fault *f);
/* Fails unless this node is an authority whose member log is known to be complete. */
int replication_check_authority(const struct replication *self, struct fault *f);
/* Fails if the member log is forked. */
int replication_check_member_log(const struct replication *self, struct fault *f);
/* This size leaves room in a message for the advice that follows the list. */
#define MEMBER_LIST_TEXT 140
/* Appends the name of a member to a list for a message. A full list ends with an ellipsis. */
void member_list_append(char list[MEMBER_LIST_TEXT], const struct member *m);
/* Fails, and names the members, while a restored authority awaits their copies of the member
 * log. */
int replication_check_awaited(const struct replication *self, struct fault *f);
/* Describes this node from its settings, as a request for admission does. */
int replication_describe_self(const struct replication *self, struct member *m, struct fault *f);

/* --- scope: a workshop may keep only the logs of members that handled its devices --- */

/* Returns true if the settings ask for that scope. */
bool scope_is_wanted(const struct replication *self);
/* Begins it without the two hubs that it normally waits for, because the node uses a USB drive. */
void scope_begin_offline(struct replication *self);
void scope_add_partner(struct replication *self, const struct member *m);
/* Keeps a log that the hubs have lost, so that they can fetch it from here. */
void scope_lend(struct replication *self, const struct member *m);
bool scope_is_lent(const struct replication *self, struct txn *t, const struct member *m);

/* Replaces entries of a standalone log, given by rising index, and signs it again. Nobody else
 * holds that log, so this needs no tombstones. */
int replication_rewrite_standalone(struct replication *self, const uint64_t *index,
				   const struct span *entry, unsigned count, struct fault *f);

#endif
