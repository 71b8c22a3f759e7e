/* This is the state of the subsystem, and what its files share. No other directory includes it. */
#ifndef TRAC_REPLICATION_INTERNAL_H
#define TRAC_REPLICATION_INTERNAL_H

#include "daemon/common/seal.h"
#include "daemon/common/why.h"
#include "daemon/replication/replication.h"
#include "proto/members/registry.h"
#include "proto/tree/tree.h"
#include "proto/wire/control.pb-c.h"
#include "proto/wire/invitation.pb-c.h"
#include "store/log/cosigned.h"
#include "store/log/evidence.h"

#define FALLBACK_KEY_FILES 3

struct fallback_key {
	uint8_t *secret; /* locked memory; NULL: there is no such key */
	uint8_t public[LINK_KEY_SIZE];
};

struct replication {
	struct runtime *runtime;
	struct keys *keys;
	struct ledger *ledger;
	const struct settings *settings;
	struct store *store;
	struct registry *registry;
	const struct own_log *own;

	struct gossip_node *gossip;
	struct replica replica; /* see replication_replica() */
	struct engine *engine;
	struct transport *transport;
	struct fallback_key fallback_key[FALLBACK_KEY_FILES];
	struct asker *asker;
	struct arrivals *arrivals;
	struct report_keys *report_keys; /* only at a hub */
	uint32_t former_log; /* This log has entries that were recorded under a former name. */
	struct job epoch_due, rekey_due, former_due;
	struct {
		struct job update;
		uint64_t saved_hash; /* of the file STATE_RECOVERY */
		int64_t resumed_ms;  /* the wall-clock time at which the quarantine ended, or 0 */
		bool is_over;        /* Neither that file nor an alert needs an update. */
	} recovery;
	struct {
		unsigned logs, policy;
		int64_t due_ms;
	} few; /* This caches replication_count_undersigned(). */
	OBSERVERS(struct replication_observer) observers;
};

struct net_link {
	uint32_t id;                /* 0: unused, or the link has ended */
	uint32_t dial;              /* 0: inbound */
	uint8_t key[LINK_KEY_SIZE]; /* authenticated key of the peer */
	bool has_replaced_key;      /* that key was replaced before the link began */
	int64_t ended_ms;           /* end of the link; wall clock */
};

struct net_links {
	struct net_link item[LINKS_MAX];
};
#define NET_LINK_UP INT64_MAX

/* --- transport.c --- */

/* Receives the events of connections. */
typedef void transport_observer(struct replication *self, const struct gossip_event *event);
/* Copies the CURVE secret key into locked memory. transport_destroy() wipes it. */
int transport_create(struct replication *self, const uint8_t secret[32], transport_observer *report,
		     struct fault *f);
/* Changes the link key, which restarts tracd-net. */
int transport_rekey(struct replication *self, const uint8_t secret[32], struct fault *f);
void transport_send_fallback_keys(struct replication *self);
/* Restarts tracd-net if the setting listen has changed. */
void transport_reload(struct replication *self);
void transport_destroy(struct replication *self);
void transport_drop(struct replication *self, uint32_t link, const struct fault *why);
/* Call it when the admitted keys or the members to dial may have changed. */
void transport_update(struct replication *self);
/* Tells tracd-net to keep a connection to that address, under that id; or to end it. */
void transport_dial(struct replication *self, uint32_t id, const char *address,
		    const uint8_t key[LINK_KEY_SIZE]);
void transport_undial(struct replication *self, uint32_t id);
/* True if the node with that key is linked, whichever side connected. */
bool transport_is_linked(const struct replication *self, const uint8_t key[LINK_KEY_SIZE]);

/* --- fallback_keys.c --- */

/* Reads the files of the fallback keys again, and passes the keys to tracd-net. */
void fallback_keys_read(struct replication *self);
void fallback_keys_clear(struct replication *self);
/* Like seal_open(), with each fallback key. */
int fallback_keys_decrypt(const struct replication *self, struct span sealed, uint8_t *out);
/* Call it before keys/link.key.next replaces the current key. A server, or a workshop that listens,
 * then keeps a copy of the latter. */
int fallback_keys_retain_current(const struct replication *self, struct fault *f);

/* --- dials.c --- */

/* Tells tracd-net which addresses to dial and which no longer. */
void dials_update(struct replication *self, struct dials *d);
/* Reports of tracd-net about one dial. */
void dials_linked(struct dials *d, uint32_t id);
void dials_tried(struct dials *d, uint32_t id, enum why why);
/* NULL: unknown. */
struct dial *dials_find(struct dials *d, uint32_t id);

/* --- segment.c --- */

/* These are the two steps of segment_open(). The first returns false if no box is for this node. */
bool segment_find_key(const struct replication *self, struct span segment,
		      uint8_t key[LOCK_KEY_SIZE]);

/* --- report_keys.c --- */

/* Call it when the registry is loaded, and before entries are counted. */
void report_keys_create(struct replication *self);
void report_keys_destroy(struct replication *self);
/* Call it when a log has changed. */
void report_keys_follow(struct replication *self, const struct log_id *log);
/* Implements the ledger's report_reader. Returns NULL if the event has no readable totals. */
Trac__Event *report_keys_open(void *replication, const Trac__Event *e);

/* --- engine.c --- */

void engine_create(struct replication *self);
void engine_destroy(struct replication *self);
/* Creates the state machine from the settings and the state of the ledger. */
void replication_create_gossip(struct replication *self);
/* Passes the present addresses and keys of the peers to the state machine and to tracd-net. */
void replication_update_dials(struct replication *self);
/* Suspends signing while this node's keys may not continue its log. */
void replication_update_keys(struct replication *self);
/* Passes an event to the state machine, and then all events that result from it. */
void engine_report(struct replication *self, const struct gossip_event *ev);
void engine_wake_at(struct replication *self, int64_t at_ms);
/* Passes a GOSSIP_SET_* event at once, even while effects are being executed. */
void engine_set(struct replication *self, struct gossip_event event);
/* Lets the state machine do what has become due. */
void engine_tick(struct replication *self);

/* --- host.c --- */

void arrivals_create(struct replication *self);
void arrivals_destroy(struct replication *self);

/* --- recovery.c --- */

/* Passes the saved answers to a new state machine. */
void recovery_load(struct replication *self);
/* Call it after each step of the state machine. It schedules recovery_update() if necessary. */
void recovery_follow(struct replication *self);
/* Updates the alerts, and saves the answers. */
void recovery_update(void *replication);

/* --- scope.c --- */

/* Reads whether the scope has begun. Call it before the state machine is created. */
int scope_open(struct replication *self, struct fault *f);
/* Tells the state machine which members are followed. Call it after the state machine was
 * created. */
void scope_start(struct replication *self);
/* The state machine has begun, or ended, to keep only what concerns this node. */
void scope_changed(struct replication *self, bool is_limited);
/* The settings were read again. */
void scope_reload(struct replication *self);

/* --- epoch.c --- */

/*
 * Sets the origin, id, local number and signer of this node's log according to the registry. The
 * store must be open. If a crash interrupted a change of epoch before the unsigned entries were put
 * aside, this is still the old log, and epoch_follow() completes the change.
 */
int epoch_open(struct replication *self, struct fault *f);
/* Call it when the registry has grown. Changes to a new epoch, if there is one, when the loop
 * becomes idle. */
void epoch_follow(struct replication *self);
/* Closes all connections, and creates the state machine again for the current epoch. */
int epoch_restart(struct replication *self, struct fault *f);

/* --- replaced_keys.c --- */

/* The excess is what a replaced key has signed beyond the size that the member log leaves to it. */
bool replaced_keys_have_excess(const struct replication *self);
int replaced_keys_discard_excess(struct replication *self, struct fault *f);

/* --- rekey.c --- */

/* Call it at the start, when the registry is complete. Adopts the next keys if they are listed;
 * otherwise signing is suspended. */
int rekey_open(struct replication *self, struct fault *f);
/* Checks the key files again after they were created or removed. */
void rekey_check(struct replication *self);
/* Call it when the registry has grown. When the loop becomes idle, it adopts the next keys if they
 * are listed, and the new keys of dialled peers. */
void rekey_follow(struct replication *self);
/*
 * True if the name in the settings belongs to another member, or the keys belong to a member with
 * another name. The log of that name is not this node's then. New entries wait aside until the
 * administrator has corrected the name. Always false for a home made by trac restore until its log
 * has come back.
 */
bool rekey_is_misnamed(const struct replication *self);
/* True if the member log shows that this node's signing key was replaced. */
bool rekey_was_replaced(const struct replication *self);
/* True if the member log has the next key. */
bool rekey_is_named(const struct replication *self);
/* Returns a signer for the next key with that name, to be freed with signer_destroy(). NULL: there
 * is none. */
struct signer *rekey_next(const struct replication *self, const char *name, struct fault *f);

/* --- quarantine.c --- */

/* Both continue where they were if they are called again after a fault. FAULT_FULL: the disk is
 * full. Index and figures are open again, unless they are NULL. */
int quarantine_begin(struct replication *self, struct fault *f);
int quarantine_end(struct replication *self, struct fault *f);

/* --- former_name.c --- */

/* Call it at the start, before the state machine is told about any log. If the disk is full, the
 * entries stay where they are until the next start, and the administrator is informed. */
void former_name_gather(struct replication *self);
/*
 * Call it when data signed by the author of that log contradicts the held entries. If those were
 * recorded here, and left behind by an older version, they are moved to this node's log when the
 * loop becomes idle. t is the open transaction of the writer.
 */
void former_name_contradicted(struct replication *self, struct txn *t, uint32_t log);

/* --- standalone.c --- */

/* Renames the logs to match the settings, in one transaction. Call it right after the store is
 * opened. */
int standalone_open(struct replication *self, struct fault *f);

/* --- membership.c --- */

/* Builds the registry from the store. At its first start, the authority writes entry 0, and sets
 * *is_founding. */
int membership_open(struct replication *self, bool *is_founding, struct fault *f);
/* Applies stored statements that are not applied yet. Returns true if the registry has grown. It
 * stops with an alert at a statement that this version does not understand. */
bool membership_follow(struct replication *self);
/* Returns true if the authority has added no statement since its last quarantine. */
bool membership_may_be_outdated(const struct replication *self);

/* --- questions.c --- */

void asker_create(struct replication *self);
void asker_destroy(struct replication *self);
/* Passes a question or an answer to whoever waits for it. */
void replication_deliver(struct replication *self, uint32_t link, const struct gossip *g);

#endif
