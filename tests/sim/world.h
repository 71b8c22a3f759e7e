/*
 * Simulation of a network: nodes that run the core of the daemon, links with
 * delays, and a virtual clock. Everything is an event in one priority queue,
 * ordered by (time, sequence), so the same seed gives the same run and the same
 * trace.
 *
 * The daemon's replica executes their effects (host.c), on logs in memory
 * (storage.c). Invariants are checked after every step (check.c).
 */
#ifndef TRAC_SIM_WORLD_H
#define TRAC_SIM_WORLD_H

#include "daemon/replica/replica.h"
#include "proto/base/rng.h"
#include "proto/note/fence.h"
#include "proto/note/keys.h"
#include "tests/sim/disk.h"
#include "tests/sim/spec.h"

#define NETWORK "fne.example"
#define DIALS_ROOM 16
#define AUTHORITY 0            /* node 0 */
#define MEMBERS_LOG 0          /* log 0; node i writes log i + 1 */

/* How a lying node changes the messages that it sends. */
enum lie {
	LIE_FRAMES = 1,        /* changes a byte in entries of others */
	LIE_HEADS = 2,         /* raises the size in heads of others */
	LIE_SILENCE = 4,       /* claims to have entries but never sends them */
	LIE_CLAIM = 8,         /* claims to know more of the receiver's log */
	LIE_JUNK = 16,         /* sends unrequested frames and invalid heads */
	LIE_FORK = 32,         /* signs more than one history; see node_twin() */
};

struct pending {               /* an event for the core, not delivered yet */
	struct gossip_event event;
	struct fault fault;
};

struct sim_fence {
	uint64_t size, store;          /* size; id of the store; 0: none */
	struct hash root;
	uint64_t cosigned;             /* cosign_sum() */
};

struct node {
	struct world *world;
	unsigned id;
	unsigned own;                  /* its log: id + 1, except for a twin */
	char name[MEMBER_NAME_MAX + 1];
	unsigned role;
	unsigned lies;                 /* enum lie */
	bool up;
	bool born;                     /* was started at least once */
	unsigned group;                /* links exist only within a group */
	unsigned dial_count;
	unsigned dial[DIALS_ROOM];     /* peers from its settings */
	unsigned dial_members;
	struct signer *signer;
	struct signer *members_signer; /* the authority's, for the member log */
	struct signer *cosigner;       /* of a hub that cosigns */
	struct sim_vouch *vouch;       /* owned; all its cosignatures */
	uint64_t vouch_count, vouch_room;
	uint8_t link_key[LINK_KEY_SIZE];
	struct registry *registry;     /* in memory; rebuilt at each start */
	struct gossip_node *core;
	struct gossip_effects effects;
	struct ram_log *log;           /* persistent; for all logs */
	struct ram_log aside;          /* persistent; entries in quarantine */
	bool doubt;                    /* persistent; it died in quarantine */
	struct sim_fence fence;        /* persistent; not part of disk copies */
	uint64_t number;               /* persistent, beside the fence; see sticks.h */
	bool own_soon, own_scope;      /* persistent; it keeps only the logs that concern it */
	bool in_aside;                 /* new entries go to quarantine */
	uint64_t *checked;             /* number of entries in each log seen by check.c */
	uint64_t wake;                 /* number of the last GOSSIP_DO_WAKE */
	unsigned crash_in;             /* dies before that effect from now; 0: never */
	unsigned pending_count;
	struct pending *pending;
	uint64_t pending_room;
	uint64_t recorded;
	unsigned kbit;                 /* rate at which it sends, over all links; 0: no limit */
	int64_t line_free_ms;          /* when its last message will have left */
	uint64_t sent_bytes;
	uint64_t store;                /* id of the store */
	bool has_journal;              /* its own log has entries that no commit has reported */
	unsigned change_count;         /* logs changed since the last commit */
	unsigned *changed;
	uint64_t change_room;
};

struct conn {
	bool open;
	bool hung;                     /* messages disappear until it breaks */
	unsigned node[2];              /* the dialling and the listening node */
	int64_t last[2];               /* arrival of the last message to that side */
};

struct sim_event {
	int64_t at;
	uint64_t seq;
	void (*run)(struct world *w, struct sim_event *e);
	uint32_t a, b;
	uint64_t c;
	struct span bytes;             /* owned */
};

struct world {
	uint64_t seed;
	struct rng rng;
	int64_t now;
	uint64_t seq;
	struct sim_event *heap;
	uint64_t heap_count, heap_room;
	unsigned count;                /* number of nodes */
	struct node *node;
	struct log_id *log_id;         /* ids of all logs */
	uint32_t *log_sorted;          /* log numbers by id */
	struct ram_log *truth;         /* the published entries of each log */
	uint64_t *shown;               /* how many of them another node has seen */
	struct ram_log *said;          /* acknowledged entries of each node, which must survive */
	uint8_t *dialling;             /* count * count; a dial between the pair is scheduled */
	struct conn *conn;
	uint64_t conn_count, conn_room;
	int64_t delay_min, delay_max;
	unsigned double_in;            /* one message in this many is delivered twice; 0: none */
	bool fake;                     /* fake signatures, for large simulations */
	unsigned frame_entries;        /* maximum per frame; 0: that of the protocol */
	uint64_t hash;                 /* over all events */
	uint64_t steps, messages;
	void (*line)(struct world *w, const char *line);   /* receives the trace; may be NULL */
	void *ctx;
	char failure[256];             /* from check.c; "": no failure */
};

/* Creates the nodes; none is started. Node 0 is the authority, the next `hubs` nodes are hubs.
 * names may be NULL. */
struct world *world_create(uint64_t seed, unsigned count, unsigned hubs,
			   const char *const *names, bool fake);
void world_destroy(struct world *w);
/* Selects a hash or Ed25519 for all signatures of the process. */
void signatures_set_fake(bool fake);
void world_at(struct world *w, int64_t at, void (*run)(struct world *, struct sim_event *),
	      uint32_t a, uint32_t b, uint64_t c, struct span bytes);
/* Runs all events up to that time, or until a check fails. */
void world_run(struct world *w, int64_t until);
void world_say(struct world *w, const struct node *n, const char *fmt, ...)
	__attribute__((format(printf, 3, 4)));
void world_mix(struct world *w, uint64_t x);
void world_fail(struct world *w, const struct node *n, const char *fmt, ...)
	__attribute__((format(printf, 3, 4)));
unsigned world_log(const struct world *w, const struct log_id *id);   /* UINT_MAX: unknown */
const char *world_log_name(const struct world *w, unsigned log);
/* world_logs(): number of logs, including one for the other branch of each log. The other two
 * convert between a log and its other branch. */
unsigned world_logs(const struct world *w);
unsigned world_branch(const struct world *w, unsigned log);
unsigned world_main(const struct world *w, unsigned log);

/* --- actions of tests on nodes (node.c) --- */
void node_start(struct world *w, unsigned id);
void node_stop(struct world *w, unsigned id);     /* like SIGKILL */
void node_dials(struct world *w, unsigned id, unsigned to);
void node_record(struct world *w, unsigned id, unsigned count);
void node_consent(struct world *w, unsigned id);
void node_admit(struct world *w, unsigned id);    /* by the authority */
void node_revoke(struct world *w, unsigned id);
void node_step(struct node *n, const struct gossip_event *ev);
/* Passes a GOSSIP_SET_* event. */
void node_set(const struct node *n, struct gossip_event ev);
struct gossip_status node_status(const struct node *n);
/* Loads the registry from the member log; returns whether it grew. */
bool node_members(struct node *n);
void node_follow(struct node *n);
/* Records entries that the gossip state machine learns of only at a later commit. */
void node_journal(struct world *w, unsigned id, unsigned count);
/* Queues an event that the state machine gets after this step. */
void node_queue(struct node *n, const struct gossip_event *ev);
/* Notes that a log has changed. node_commit() queues the reports of all such logs, and
 * node_commit_journal() does so if the journal has entries. */
void node_note_change(struct node *n, unsigned log);
void node_commit(struct node *n);
void node_commit_journal(struct node *n);
/* Reports a log that the test has changed. */
void node_report_log(struct node *n, unsigned log);
/* Executes an effect that did not come from a step, and its results. */
void node_perform(struct node *n, const struct gossip_effect *x);
/* Whether this node accepts links to that one: it is a member, or the registry is still empty. */
bool node_admits(const struct node *n, unsigned id);
/* Compares the fence with the store. */
enum fence_word node_fence(const struct node *n);

/* --- host.c and storage.c --- */
struct replica host_replica(const struct node *n);
void host_execute(struct node *n, const struct gossip_effect *effect);
struct log_copy ram_log_copy(struct node *n, unsigned log);

/* --- aside.c --- */
/* Return false if the node died. */
bool aside_sign(struct node *n, const struct checkpoint *c);   /* writes the fence before signing */
bool aside_begin(struct node *n);     /* GOSSIP_DO_HOLD */
bool aside_return(struct node *n);
bool aside_end(struct node *n);       /* GOSSIP_DO_RESUME */
/* Computes the root of the own log, continued by the entries in quarantine. */
int aside_root(void *node, uint64_t size, struct hash *out);

struct disk_copy {
	unsigned logs;
	struct ram_log *log;           /* owned */
	struct ram_log aside;
	bool doubt;
	uint64_t store;
	struct sim_fence fence;
	uint64_t number;
};
/* What happens to the fence when a copy is restored: it is kept, because it is stored elsewhere;
 * it is lost; or it is restored as well, as by a snapshot of the whole machine. */
enum disk_fence { FENCE_KEPT, FENCE_LOST, FENCE_COPIED };
void disk_save(struct disk_copy *to, const struct node *n);
void disk_restore(struct node *n, const struct disk_copy *d, enum disk_fence fence);
void disk_clear(struct disk_copy *d);
/* After the loss of a disk: entries that no node has any more need not survive. */
void disk_forget_lost(struct node *n);
/* Deletes everything except the keys. */
void disk_lose(struct node *n);
/* Makes node id a copy of another node, with the same keys; both run at the same time. */
void node_twin(struct world *w, unsigned id, unsigned of);

/* --- cosign.c --- */
/* Gives the hub a key for cosignatures; to be called before it is admitted. */
void node_cosigns(struct world *w, unsigned id);
void node_cosign_key(const struct node *n, struct member *m);
/* Checks and records the cosignature that the hub has just stored. */
void cosign_record(struct node *n, unsigned log);
/* Like cosigned_sum() of store/log/cosigned.h. */
uint64_t cosign_sum(const struct node *n);
void cosign_clear(struct node *n);
/* Whether all running nodes know the cosignatures of all running hubs for that log. */
bool check_vouched(struct world *w, unsigned log, char *why, size_t room);

/* --- net.c --- */
void net_dial(struct world *w, unsigned from, unsigned to, int64_t in_ms);
void net_dial_all(struct world *w, unsigned from);
/* Closes the links that this node has dialled and does not want any more. */
void net_undial(struct world *w, unsigned from);
void net_send(struct node *n, uint32_t link, const struct gossip *g);
void net_drop(struct node *n, uint32_t link, const struct fault *f);
void net_break(struct world *w, uint64_t conn);
void net_hang(struct world *w, uint64_t conn);
void net_down(struct world *w, unsigned id);      /* closes all links of a node */
void net_partition(struct world *w);              /* breaks links between groups */
unsigned net_other(const struct world *w, uint32_t link);

/* --- liar.c: changes the messages of a liar; false: send nothing --- */
bool liar_bend(struct node *n, struct gossip *g, struct buffer *room);

/* --- check.c --- */
/* Another node has verified that head. */
void check_shown(struct node *n, unsigned log, const struct checkpoint *c);
/* Whether an author of that log forks it on purpose. */
bool log_forks(const struct world *w, unsigned log);
/* A node stored evidence of a fork: the author must have forked the log. */
void check_accused(struct node *n, unsigned log);
void check_signed(struct node *n, unsigned log, const struct checkpoint *c);
void check_node(struct node *n);
/* Whether all running honest nodes have the same logs. If not, why is the difference. */
bool check_equal(struct world *w, char *why, size_t room);

#endif
