/*
 * tracd-net: the process that talks to peers over ZeroMQ. It only has the CURVE key of the node: no
 * file, no signing key, no store. It decodes and checks received messages for tracd, and encodes
 * those that tracd sends (daemon/common/ipc.h).
 *
 * All functions below are called from one libevent loop in one thread. libzmq has its own threads
 * for input, output and encryption, and ask.c uses some for blocking calls.
 *
 *	main.c     start, limits, sandbox, the loop, the end
 *	command.c  commands of tracd
 *	report.c   messages to tracd
 *	socket.c   ZeroMQ sockets in libevent: options, draining, back-pressure
 *	zap.c      which keys may connect
 *	listen.c   the ROUTER socket and its inbound connections
 *	fallback_keys.c  more listeners, for the node's next and former keys
 *	dial.c     when to connect to which address; dial_socket.c has the socket
 *	ask.c      name lookups, and the reason why a connection fails
 *	link.c     links in both directions, by number
 *	rate.c     rate limit of a peer
 *	watch.c    why a ping has no answer yet; tcp_state.c reads the kernel's counters
 */
#ifndef TRAC_NET_NET_H
#define TRAC_NET_NET_H

#include <stdint.h>

#include "daemon/common/channel.h"
#include "daemon/common/log.h"
#include "daemon/common/why.h"
#include "daemon/net/rate.h"
#include "daemon/net/socket.h"
#include "daemon/net/tcp_state.h"
#include "proto/wire/gossip.h"

#define KEY_BYTES 32

/* Inbound connections. A hub may have LINKS_MAX members. The rest is for members that reconnect
 * before their old connection is known to be dead, and for strangers during the handshake. Above
 * this number, the oldest connection that has sent nothing is closed, so that strangers who stay
 * silent for HANDSHAKE_MS cannot keep others out. */
#define CONNECTIONS_MAX (LINKS_MAX + 256)
/* File descriptors, for connections in both directions and eventfds of sockets. Each takes 8 bytes
 * of struct net. */
#define DESCRIPTORS_MAX 4096
/* Slots for links in both directions, and for dials. */
#define LINK_SLOTS 1024
#define DIAL_SLOTS 64
/* libzmq accepts connections in its own thread, and blocks when this many events of the monitor
 * are unread (two default high-water marks). A burst can exceed CONNECTIONS_MAX by that number. */
#define UNREAD_EVENTS_MAX 2000
/* A dial has up to 16 descriptors: those of its sockets, of closing sockets, and of ask.c. */
static_assert(CONNECTIONS_MAX + UNREAD_EVENTS_MAX + 16 * DIAL_SLOTS < DESCRIPTORS_MAX,
	       "peers must not be able to use up the descriptors");
/* Inbound links with the key of an invitation, in addition to LINKS_MAX. Each key has at most one.
 * Above this number, the oldest is closed. */
#define INVITED_LINKS_MAX 32
/* A peer that sends more invalid messages is closed and banned. */
#define JUNK_MAX 100
/* Timeouts for slow lines. Satellites and poor mobile lines have a round trip of up to 5 s.
 * Connecting takes one, the handshake of ZMTP and CURVE four; the rest is for lost packets. */
#define CONNECT_MS 10000
#define HANDSHAKE_MS 30000
/* How long a key is refused after a flood or too many invalid messages. */
#define BAN_MS 30000
#define BANS_MAX 64
/* Log lines about refused keys in an hour. A stranger may try a hundred thousand keys. */
#define REFUSALS_TOLD_MAX 16
/* Bytes that may wait for one peer (30 frames, or the heads of 4,096 members), and for all. */
#define LINK_QUEUE_MAX (8 * 1024 * 1024)
#define QUEUES_MAX (64 * 1024 * 1024)
/* Bytes that may wait for tracd. Above the first limit, ZeroMQ sockets are not read. The second is
 * never reached, except by a bug. */
#define CHANNEL_BUSY (8 * 1024 * 1024)
#define CHANNEL_MAX (32 * 1024 * 1024)
/* Two former keys and the next one. The rest is for next keys that were discarded. */
#define FALLBACK_KEYS_MAX 8

struct dialer;
struct net;

/* The observation of a connection while a ping is unanswered. */
struct watch {
	bool is_on;
	bool is_delivered;             /* the peer's kernel has acknowledged the last ping */
	struct tcp_state last;
	unsigned quiet_s;              /* time since a byte last moved */
	uint32_t question;             /* number of the expected answer of ask_why(); 0: none */
};

struct link {
	uint32_t id;
	struct net *net;               /* borrowed */
	bool inbound, is_up;           /* is_up: reported to tracd */
	bool is_invited;               /* carries one message of invitation.proto, and no gossip */
	bool has_sent;                 /* is_invited: that message has arrived */
	struct dialer *dial;             /* outbound; borrowed */
	uint8_t routing_id[255];       /* inbound */
	uint8_t routing_id_size;
	int fd;                        /* descriptor of its connection, owned by libzmq */
	uint8_t key[KEY_BYTES];
	struct rate rate;
	struct watch watch;
	unsigned frames_due;           /* requested frames that have not arrived */
	unsigned junk;
	bool is_rate_noted;
	struct waiting *first, **last; /* messages that libzmq did not accept yet; owned */
	size_t waiting_bytes;
};

enum dial_state { DIAL_FREE, DIAL_WAITING, DIAL_ASKING, DIAL_TRYING, DIAL_UP };

struct dialer {
	uint32_t id;
	enum dial_state state;
	struct net *net;               /* borrowed */
	char address[ADDRESS_MAX + 1];
	char digits[ADDRESS_MAX + 1];  /* numeric address of the last try */
	uint8_t key[KEY_BYTES];
	struct source dealer, monitor;
	struct link *link;             /* borrowed; only in state UP */
	struct event *timer;           /* end of the waiting time or of the try */
	unsigned wait_ms;
	unsigned failures;             /* selects the address of a name */
	unsigned refusals;             /* since the last link; selects this node's key */
	int fd;                        /* descriptor of the last connection, owned by libzmq */
	uint32_t question;             /* ASKING: number of the expected answer */
	enum why guess;                /* why the try failed, if ask_why() finds a node there */
	int64_t connected_ms;          /* time of the TCP connection */
	int64_t up_ms;                 /* start of state UP */
	int64_t failed_ms;             /* when the present failure began */
	bool is_noted;                 /* the present failure was logged */
	enum why barred;               /* reason for not trying, UNLISTED or TWIN; else 0 */
};

struct connection {
	bool is_open, is_doomed;       /* doomed: being closed; its messages are ignored */
	bool has_link;
	uint32_t turn;                 /* rising number, to find the oldest */
};

struct ban {
	uint8_t key[KEY_BYTES];
	int64_t until_ms;
};

/* Keys whose refusal was logged within the last hour. Further refusals are only counted. */
struct refusals {
	unsigned count;
	struct {
		uint8_t key[KEY_BYTES];
		bool is_banned;
	} told[REFUSALS_TOLD_MAX];
	int64_t since_ms;
	unsigned untold;               /* refusals since the last log line */
};

struct key_pair {
	uint8_t secret[KEY_BYTES], public[KEY_BYTES];
};

struct fallback_keys {
	struct key_pair key[FALLBACK_KEYS_MAX];
	unsigned count;
	unsigned listeners;            /* the number of these keys that have a listener */
	int listener_fd;               /* of the current key, owned by libzmq; 0: none yet */
	unsigned selected;             /* the listener that gets new connections */
	struct event *deselect;
};

struct net {
	struct event_base *base;
	struct channel *channel;
	int exit_code;
	bool is_configured;
	bool is_held;                  /* tracd is busy: do not read messages */
	uint8_t secret[KEY_BYTES], public[KEY_BYTES];
	struct fallback_keys fallback;
	char listen[ADDRESS_MAX + 1];

	struct source zap, router, router_monitor;
	struct event *again;           /* continues draining in the next turn of the loop */
	struct event *listen_again;
	struct event *sample;          /* the timer of watch.c */

	uint8_t (*allowed)[KEY_BYTES]; /* sorted; owned */
	unsigned allowed_count;
	uint8_t (*invited)[KEY_BYTES]; /* keys of invitations; sorted; owned */
	unsigned invited_count;
	bool is_open;                  /* any key may connect */
	struct ban ban[BANS_MAX];
	unsigned ban_next;
	struct refusals refusals;

	struct connection connection[DESCRIPTORS_MAX];
	unsigned connection_count;
	uint32_t connection_turn;
	struct link *link[LINK_SLOTS]; /* owned */
	unsigned link_turn, inbound_count;
	size_t waiting_bytes;
	struct dialer dial[DIAL_SLOTS];
	int answers[2];                /* pipe for the answers of ask.c */
	struct event *answered;
	unsigned questions;            /* number of open questions */
	uint32_t question_turn;
	struct buffer out;             /* buffers for the current message, to tracd */
};

/* --- command.c --- */

/* Handles a message of tracd. An invalid one is a bug of tracd and ends the process. */
void command_take(struct net *n, struct span bytes);

/* --- report.c: messages to tracd --- */

void report_ready(struct net *n, const char *address);
/* Reports why it does not listen yet. */
void report_deaf(struct net *n, const struct fault *why);
void report_up(struct net *n, const struct link *l);
void report_down(struct net *n, const struct link *l, const char *why);
/* The two findings of watch.c. */
void report_busy(struct net *n, const struct link *l);
void report_blocked(struct net *n, const struct link *l);
/* Reports why a dial is not linked. */
void report_dial(struct net *n, const struct dialer *d, enum why why);
/* These bytes came over l; holds the sockets when tracd is behind. */
void report_message(struct net *n, const struct link *l, struct span bytes);
/* The one message of an invited link. */
void report_join(struct net *n, const struct link *l, struct span bytes);
void report_note(struct net *n, enum log_level level, const char *fmt, ...)
	__attribute__((format(printf, 3, 4)));
/* Ends the loop. */
void net_end(struct net *n, int exit_code);
/* Returns the first 4 bytes in hexadecimal, enough to distinguish members. Static memory. */
const char *key_name(const uint8_t key[KEY_BYTES]);

/* --- zap.c --- */

int zap_open(struct net *n, struct fault *f);
/* Replaces the list of admitted keys with a copy of keys: count times KEY_BYTES. */
void zap_allow(struct net *n, const uint8_t *keys, unsigned count);
bool zap_is_allowed(const struct net *n, const uint8_t key[KEY_BYTES]);
/* The same two functions for the keys of invitations. An admitted key is never invited. */
void zap_invite(struct net *n, const uint8_t *keys, unsigned count);
bool zap_is_invited(const struct net *n, const uint8_t key[KEY_BYTES]);
/* True if the key may connect to this node. */
bool zap_may_come(const struct net *n, const uint8_t key[KEY_BYTES]);
/* Refuses the key for BAN_MS. */
void zap_ban(struct net *n, const uint8_t key[KEY_BYTES]);

/* --- listen.c --- */

/* Binds n->listen, and tries again later if that fails. */
void listen_start(struct net *n);
void listen_stop(struct net *n);
/* Closes the connection of an inbound link that was released: at once, or after its queued messages
 * were sent. */
void connection_doom(struct net *n, int fd, bool at_once);
/* -1: errno is set; EAGAIN: the message must wait. */
int listen_send(struct net *n, const struct link *l, struct span bytes);

/* --- fallback_keys.c --- */

/* Ignores a key that is known already. */
void fallback_keys_add(struct net *n, const uint8_t secret[KEY_BYTES],
		       const uint8_t public[KEY_BYTES]);
/* Call it for each event of the ROUTER socket's monitor. */
void fallback_keys_observe(struct net *n, const struct monitor_event *e);
/* Returns the key with which to dial a peer after that many refusals. NULL: the current key. */
const struct key_pair *fallback_keys_choose(const struct net *n, unsigned refusals);
void fallback_keys_close(struct net *n);

/* --- dial.c --- */

void dial_start(struct net *n, uint32_t id, const char *address, const uint8_t key[KEY_BYTES]);
void dial_stop(struct net *n, uint32_t id);
void dial_stop_all(struct net *n);
/* Tries barred dials again, after the admitted keys have changed. */
void dial_check_all(struct net *n);
/* Receives an answer of ask.c: a numeric address, or "" and the reason why there is none or the
 * connection failed. */
void dial_answer(struct net *n, uint32_t question, const char *digits, enum why why);
/* Delays the next try by BAN_MS, after the link was closed for a fault of its peer. */
void dial_ban(struct dialer *d);
/* Handles the loss of the link: closes the socket, and connects again later. */
void dial_lost(struct dialer *d, const char *why);

/* --- dial_socket.c --- */

/* Starts to connect to d->digits. dial_event() gets the result. */
int dial_open(struct dialer *d, struct fault *f);
void dial_event(struct dialer *d, const struct monitor_event *e);
void dial_close(struct dialer *d);
int dial_send(struct dialer *d, struct span bytes);

/* --- ask.c --- */

int ask_open(struct net *n, struct fault *f);
void ask_close(struct net *n);
/* Resolves the name in that address. turn selects one of several addresses. This and ask_why()
 * return the number of the question, which dial_answer() gets with the answer. 0: no room. */
uint32_t ask_name(struct net *n, const char *address, unsigned turn);
/* Finds out why a connection failed, with another TCP connection. WHY_LOST: a node answers. */
uint32_t ask_why(struct net *n, const char *digits);

/* --- watch.c --- */

void watch_open(struct net *n);
/* A ping is sent, and a pong has arrived. */
void watch_begin(struct link *l);
void watch_end(struct link *l);
/* Receives an answer of ask.c, which may be meant for a dial instead. */
void watch_answer(struct net *n, uint32_t question, enum why why);

/* --- link.c --- */

/* Creates a link that is not up yet. NULL: no room. */
struct link *link_create(struct net *n, bool inbound, const uint8_t key[KEY_BYTES]);
struct link *link_by_id(const struct net *n, uint32_t id);
struct link *link_by_routing_id(const struct net *n, const uint8_t *id, size_t size);
struct link *link_by_fd(const struct net *n, int fd);
void link_up(struct link *l);
/* Frees a link whose connection is gone, and reports it. */
void link_release(struct link *l, const char *why);
/* Releases the link and closes its connection. */
void link_drop(struct link *l, const char *why, bool at_once);
/* Drops the links whose key is no longer admitted. */
void link_check_all(struct net *n);
/* Handles a received message. May drop the link, so look it up again afterwards. */
void link_receive(struct link *l, struct span bytes);
void link_junk(struct link *l, const char *what);
/* A gossip message from tracd. May drop the link. */
void link_send(struct link *l, struct span bytes);
/* Sends waiting messages as far as possible. May drop the link. */
void link_flush(struct link *l);
void link_flush_inbound(struct net *n);

#endif
