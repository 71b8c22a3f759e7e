/* Fixture with real tracd-net processes; the test plays tracd to each over a socket pair. Tests
 * wait for a state with a timeout, never for a fixed time. */
#ifndef TRAC_UNIT_NET_NODE_H
#define TRAC_UNIT_NET_NODE_H

#include <stdint.h>
#include <sys/types.h>

#include "daemon/common/ipc.h"
#include "daemon/common/why.h"

/* Longer than the handshake timeout, after which a silent peer is detected. */
#define NET_WAIT_MS 60000
#define NET_NOTES_MAX 16384
/* Tests number their dials from 1; most use 7 alone. */
#define DIALS 10

struct key_pair {
	uint8_t public[32], secret[32];
};

/* A tracd-net process and what it has reported. */
struct node {
	pid_t pid;
	int fd;
	struct key_pair keys;
	char address[ADDRESS_MAX + 1];
	unsigned ready, ups, downs, messages;
	uint32_t link;                 /* number of the last link that came up */
	bool inbound;
	uint32_t dial;                 /* dial that the link belongs to */
	uint8_t peer[32];
	char why[FAULT_TEXT_MAX];      /* reason why the last link went down */
	unsigned tried[DIALS];         /* reasons reported for each dial, as a bit mask */
	char notes[NET_NOTES_MAX];
	struct gossip last;            /* last message; its spans are not valid */
	size_t last_bytes;             /* size of its entries */
	uint8_t in[IPC_BYTES_MAX + 4];
	size_t used;
	bool deaf;                     /* do not read, as if tracd were busy */
};

/* The two nodes of a test: a listens, b dials. Then the setup of the group, and the setup and
 * teardown of each test. */
extern struct node *a, *b;
extern char net_program[];
/* Also moves the test to an empty network namespace, if permitted; see net_is_closed. */
int find_net_program(void **state);
extern bool net_is_closed;
int two_nodes(void **state);
int end_nodes(void **state);
/* Links the nodes: b dials a, each allows the other, and b has sent a ping with nonce 1. */
void link_nodes(void);

void make_keys(struct key_pair *k);
struct node *node_create(void);
void node_spawn(struct node *n);
void node_kill(struct node *n);
/* Closes the channel and checks that the process exits without error. NULL is allowed. */
void node_destroy(struct node *n);
size_t node_rss_mib(const struct node *n);

/* Messages from tracd to tracd-net. */
void node_config(struct node *n, const char *listen);
void node_allow(struct node *n, unsigned count, const uint8_t *first, const uint8_t *second);
void node_dial(struct node *n, const struct node *to);   /* uses dial number 7 */
void node_dial_at(struct node *n, uint32_t dial, const char *address, const uint8_t key[32]);
/* Whether that reason was reported for any dial, or for this one. */
bool node_heard(const struct node *n, enum why why);
bool dial_heard(const struct node *n, uint32_t dial, enum why why);
void node_number(struct node *n, enum ipc_type type, uint32_t number);
void node_send(struct node *n, const struct gossip *g);
struct gossip ping(uint64_t nonce);

/* turn() polls both nodes once, for at most ms; turns() polls for ms. */
void turn(int ms);
void turns(int64_t ms);
int64_t now_ms(void);

#define UNTIL(condition) do { \
	int64_t until_ms = now_ms() + NET_WAIT_MS; \
	while (!(condition)) { \
		if (now_ms() > until_ms) \
			fail_msg("never: %s; a: %s b: %s", #condition, a->notes, b->notes); \
		turn(100); \
	} \
} while (0)

#endif
