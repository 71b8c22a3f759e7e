/* Tests of tracd-net against strangers and hostile members: junk, floods and duplicate
 * connections, from sockets of this test that have an admitted key. */
#include <arpa/inet.h>
#include <netinet/in.h>
#include <poll.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <unistd.h>

#include <cmocka.h>
#include <zmq.h>

#include "tests/unit/net_node.h"

/* AddressSanitizer keeps freed memory for a while, which must not count. */
#ifdef __SANITIZE_ADDRESS__
#define FLOOD_MIB 128
#else
#define FLOOD_MIB 16
#endif

static void *context;
static void *stranger[3];
static unsigned strangers;

static int open_context(void **state)
{
	context = zmq_ctx_new();
	return find_net_program(state);
}

static int close_context(void **state)
{
	(void)state;
	return zmq_ctx_term(context);
}

static void *stranger_made(const struct key_pair *keys)
{
	void *s = zmq_socket(context, ZMQ_DEALER);
	int none = 0;
	assert_non_null(s);
	stranger[strangers++] = s;
	zmq_setsockopt(s, ZMQ_LINGER, &none, sizeof none);
	zmq_setsockopt(s, ZMQ_CURVE_SECRETKEY, keys->secret, 32);
	zmq_setsockopt(s, ZMQ_CURVE_PUBLICKEY, keys->public, 32);
	zmq_setsockopt(s, ZMQ_CURVE_SERVERKEY, a->keys.public, 32);
	return s;
}

static void *stranger_with(const struct key_pair *keys)
{
	void *s = stranger_made(keys);
	assert_int_equal(zmq_connect(s, a->address), 0);
	return s;
}

static void end_strangers(void)
{
	while (strangers > 0)
		zmq_close(stranger[--strangers]);
}

/* Runs also after a failure: the context would wait for open sockets forever. */
static int end_all(void **state)
{
	end_strangers();
	return end_nodes(state);
}

static size_t pack_ping(uint8_t *to, size_t room, uint64_t nonce)
{
	struct buffer out;
	struct fault f;
	struct gossip g = ping(nonce);
	buffer_init(&out, room);
	assert_int_equal(gossip_pack(&g, &out, &f), 0);
	size_t used = out.used;
	memcpy(to, out.data, used);
	buffer_clear(&out);
	return used;
}

static void junk_is_dropped_and_reported(void **state)
{
	struct key_pair keys;
	(void)state;
	make_keys(&keys);
	node_allow(a, 1, keys.public, NULL);
	void *s = stranger_with(&keys);
	assert_int_equal(zmq_send(s, "\xff\xfe junk", 7, 0), 7);
	assert_int_equal(zmq_send(s, "", 0, 0), 0);
	UNTIL(strstr(a->notes, "sends invalid messages"));
	assert_int_equal(a->ups, 0);           /* junk does not open a link */
	/* messages with several frames are invalid, too */
	zmq_send(s, "a", 1, ZMQ_SNDMORE);
	zmq_send(s, "b", 1, 0);
	uint8_t good[64];
	size_t size = pack_ping(good, sizeof good, 5);
	assert_int_equal(zmq_send(s, good, size, 0), size);
	UNTIL(a->ups == 1 && a->messages == 1 && a->last.ping.nonce == 5);
	for (int i = 0; i < 200; i++)
		zmq_send(s, "junk", 4, 0);
	UNTIL(a->downs == 1);
	assert_string_equal(a->why, "sends invalid messages");
	UNTIL(strstr(a->notes, "after flooding or invalid messages"));    /* it reconnects and is refused */
	assert_int_equal(a->ups, 1);
}

static void a_message_over_the_limit_cuts_the_line(void **state)
{
	struct key_pair keys;
	(void)state;
	make_keys(&keys);
	node_allow(a, 1, keys.public, NULL);
	void *s = stranger_with(&keys);
	uint8_t good[64];
	size_t size = pack_ping(good, sizeof good, 5);
	zmq_send(s, good, size, 0);
	UNTIL(a->ups == 1);
	uint8_t *big = calloc(1, 1024 * 1024);
	zmq_send(s, big, 1024 * 1024, 0);
	free(big);
	UNTIL(a->downs == 1);
}

static void a_key_that_connects_often_keeps_the_newest_links(void **state)
{
	struct key_pair keys;
	uint8_t good[64];
	(void)state;
	make_keys(&keys);
	node_allow(a, 1, keys.public, NULL);
	void *first = stranger_with(&keys);
	zmq_send(first, good, pack_ping(good, sizeof good, 1), 0);
	UNTIL(a->ups == 1);
	uint32_t old = a->link;
	/* two connections with one key are tolerated; a third replaces the first */
	void *second = stranger_with(&keys);
	zmq_send(second, good, pack_ping(good, sizeof good, 2), 0);
	UNTIL(a->ups == 2 && a->last.ping.nonce == 2);
	assert_int_equal(a->downs, 0);
	zmq_send(first, good, pack_ping(good, sizeof good, 3), 0);
	UNTIL(a->last.ping.nonce == 3);
	void *third = stranger_with(&keys);
	zmq_send(third, good, pack_ping(good, sizeof good, 4), 0);
	UNTIL(a->ups == 3 && a->downs == 1 && a->last.ping.nonce == 4);
	assert_string_equal(a->why, "the same key opened a new connection");
	assert_int_not_equal(a->link, old);
	zmq_send(second, good, pack_ping(good, sizeof good, 5), 0);
	UNTIL(a->last.ping.nonce == 5);
}

/* Counts the lines that contain what. */
static unsigned lines_with(const char *notes, const char *what)
{
	unsigned count = 0;
	for (const char *at = notes; (at = strstr(at, what)); at++)
		count++;
	return count;
}

/* Connects with that key and expects to be refused. */
static void be_refused(const struct key_pair *keys)
{
	static unsigned count;
	uint8_t head[6];
	char name[32];
	void *s = stranger_made(keys), *monitor = zmq_socket(context, ZMQ_PAIR);
	stranger[strangers++] = monitor;
	snprintf(name, sizeof name, "inproc://refused-%u", count++);
	zmq_socket_monitor(s, name, ZMQ_EVENT_HANDSHAKE_FAILED_AUTH);
	assert_int_equal(zmq_connect(monitor, name), 0);
	/* watched before it connects, as the refusal may come at once */
	assert_int_equal(zmq_connect(s, a->address), 0);
	UNTIL(zmq_recv(monitor, head, sizeof head, ZMQ_DONTWAIT) == sizeof head);
	zmq_socket_monitor(s, NULL, 0);
	end_strangers();
}

static void a_refused_key_is_told_once(void **state)
{
	struct key_pair keys[2];
	(void)state;
	make_keys(&keys[0]);
	make_keys(&keys[1]);
	for (int i = 0; i < 3; i++)
		be_refused(&keys[0]);
	be_refused(&keys[1]);
	UNTIL(lines_with(a->notes, "is refused") == 2);
	assert_non_null(strstr(a->notes, "(2 earlier refusals not shown)"));
}

/* Opens a TCP connection to node a, on which nothing is sent. */
static int connect_silently(void)
{
	struct sockaddr_in at = { .sin_family = AF_INET };
	at.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
	at.sin_port = htons((uint16_t)atoi(strrchr(a->address, ':') + 1));
	const int fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
	assert_int_equal(connect(fd, (struct sockaddr *)&at, sizeof at), 0);
	turn(0);
	return fd;
}

/* Silent connections, more than the maximum number of links, must not keep members out. */
static void the_silent_keep_nobody_out(void **state)
{
	static int silent[LINKS_MAX + 256];
	const unsigned count = sizeof silent / sizeof *silent;
	(void)state;
	for (unsigned i = 0; i < count; i++)
		silent[i] = connect_silently();
	link_nodes();
	assert_non_null(strstr(a->notes, "Closing the silent ones"));
	assert_int_equal(b->tried[7], 0);         /* accepted at the first attempt */
	for (unsigned i = 0; i < count; i++)
		close(silent[i]);
}

/* Sets the soft limit on the descriptors of a running node. */
static void limit_descriptors(const struct node *n, rlim_t count)
{
	struct rlimit files;
	assert_int_equal(prlimit(n->pid, RLIMIT_NOFILE, NULL, &files), 0);
	files.rlim_cur = count;
	assert_int_equal(prlimit(n->pid, RLIMIT_NOFILE, &files, NULL), 0);
}

/* Counts the connections that the other side has closed. */
static unsigned count_closed(const int *fd, unsigned count)
{
	unsigned closed = 0;
	for (unsigned i = 0; i < count; i++) {
		struct pollfd p = { .fd = fd[i], .events = POLLRDHUP };
		closed += poll(&p, 1, 0) == 1;
	}
	return closed;
}

/* Peers open more connections than the node has descriptors. The node can still dial. */
static void peers_leave_descriptors_for_dials(void **state)
{
	enum { DESCRIPTORS = 256, KEPT = DESCRIPTORS / 4 * 3, OPENED = 2 * DESCRIPTORS };
	int silent[OPENED];
	(void)state;
	node_destroy(b);
	b = node_create();
	node_config(b, "tcp://127.0.0.1:0");
	node_allow(b, 1, a->keys.public, NULL);
	node_allow(a, 1, b->keys.public, NULL);
	UNTIL(b->ready);
	limit_descriptors(a, DESCRIPTORS);
	for (unsigned i = 0; i < OPENED; i++)
		silent[i] = connect_silently();
	UNTIL(count_closed(silent, OPENED) >= OPENED - KEPT);
	node_dial(a, b);
	UNTIL(a->ups == 1);
	/* The node has closed the excess, and has not waited for the handshakes to time out. */
	assert_non_null(strstr(a->notes, "more than 192 connections are open"));
	for (unsigned i = 0; i < OPENED; i++)
		close(silent[i]);
}

/* zsock_new() would abort here. The dial must fail instead, and succeed later. */
static void a_dial_without_descriptors_is_retried(void **state)
{
	(void)state;
	node_allow(a, 1, b->keys.public, NULL);
	node_allow(b, 1, a->keys.public, NULL);
	limit_descriptors(b, 8);
	node_dial(b, a);
	UNTIL(node_heard(b, WHY_NO_ROOM));
	assert_non_null(strstr(b->notes, "cannot create a socket"));
	limit_descriptors(b, 256);
	UNTIL(b->ups == 1);
}

/* Sends pings for ms milliseconds, as fast as possible. Returns their number. */
static unsigned flood(void *s, int64_t ms)
{
	unsigned sent = 0;
	for (int64_t until_ms = now_ms() + ms; now_ms() < until_ms;) {
		uint8_t good[64];
		size_t size = pack_ping(good, sizeof good, sent);
		for (int i = 0; i < 100; i++)
			sent += zmq_send(s, good, size, ZMQ_DONTWAIT) >= 0;
		turn(0);
	}
	return sent;
}

static void a_flood_is_cut_and_memory_stays(void **state)
{
	struct key_pair keys;
	(void)state;
	make_keys(&keys);
	node_allow(a, 1, keys.public, NULL);
	void *s = stranger_with(&keys);
	size_t before_mib = node_rss_mib(a);
	unsigned sent = 0;
	/* on a busy machine it takes longer to send more than is allowed */
	const int64_t began_ms = now_ms();
	while (a->downs == 0 && now_ms() < began_ms + NET_WAIT_MS)
		sent += flood(s, 500);
	const unsigned seconds = (unsigned)((now_ms() - began_ms) / 1000);
	if (a->downs == 0 && sent <= PEER_BURST + 2 * PEER_RATE * (seconds + 1)) {
		print_message("not possible: this machine is too busy to send a flood\n");
		skip();
	}
	assert_true(a->downs >= 1);
	assert_string_equal(a->why, "floods");
	print_message("flood: %u sent, %u passed, memory %zu to %zu MiB\n", sent, a->messages,
		      before_mib, node_rss_mib(a));
	assert_true(a->messages <= PEER_BURST + 2 * PEER_RATE * (seconds + 1));
	assert_true(node_rss_mib(a) < before_mib + FLOOD_MIB);
}

#define NET_TEST(f) cmocka_unit_test_setup_teardown(f, two_nodes, end_all)

int main(void)
{
	const struct CMUnitTest tests[] = {
		NET_TEST(junk_is_dropped_and_reported),
		NET_TEST(a_message_over_the_limit_cuts_the_line),
		NET_TEST(a_key_that_connects_often_keeps_the_newest_links),
		NET_TEST(a_refused_key_is_told_once),
		NET_TEST(the_silent_keep_nobody_out),
		NET_TEST(peers_leave_descriptors_for_dials),
		NET_TEST(a_dial_without_descriptors_is_retried),
		NET_TEST(a_flood_is_cut_and_memory_stays),
	};
	return cmocka_run_group_tests_name("net_hostile", tests, open_context, close_context);
}
