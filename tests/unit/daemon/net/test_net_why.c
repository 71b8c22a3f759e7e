/* Tests that tracd-net reports why an address cannot be linked and tries all addresses of a
 * peer. Sockets of this test play the wrong peers. */
/* cost: waiting short unsanitized */
#include <arpa/inet.h>
#include <netinet/in.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include <cmocka.h>

#include "tests/short.h"
#include "tests/unit/net_node.h"

static struct key_pair nobody;

/* Opens a socket on a free port and returns its address. */
static int take_port(char address[ADDRESS_MAX + 1])
{
	struct sockaddr_in at = { .sin_family = AF_INET, .sin_addr = { htonl(INADDR_LOOPBACK) } };
	socklen_t size = sizeof at;
	int fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
	assert_int_equal(bind(fd, (struct sockaddr *)&at, size), 0);
	assert_int_equal(getsockname(fd, (struct sockaddr *)&at, &size), 0);
	snprintf(address, ADDRESS_MAX + 1, "tcp://127.0.0.1:%u", ntohs(at.sin_port));
	return fd;
}

static int two_who_know_each_other(void **state)
{
	two_nodes(state);
	make_keys(&nobody);
	node_allow(a, 1, b->keys.public, NULL);
	node_allow(b, 2, a->keys.public, nobody.public);
	return 0;
}

static void nobody_listens(void **state)
{
	char address[ADDRESS_MAX + 1];
	int fd = take_port(address);
	(void)state;
	node_dial_at(b, 7, address, nobody.public);
	UNTIL(node_heard(b, WHY_REFUSED));
	assert_non_null(strstr(b->notes, "cannot be reached: nothing listens at that address"));
	/* b keeps trying, and connects when a node listens there */
	assert_int_equal(close(fd), 0);
	node_destroy(a);
	a = node_create();
	node_config(a, address);
	node_allow(a, 1, b->keys.public, NULL);
	node_allow(b, 1, a->keys.public, NULL);
	node_dial_at(b, 7, address, a->keys.public);
	UNTIL(b->ups == 1);
}

static void another_key_answers(void **state)
{
	(void)state;
	node_dial_at(b, 7, a->address, nobody.public);
	UNTIL(node_heard(b, WHY_OTHER_KEY));
	assert_int_equal(b->ups, 0);
}

/* With a full accept queue the kernel does not answer further connections. */
static int fill_queue(char address[ADDRESS_MAX + 1], int guest[2])
{
	struct sockaddr_in at;
	socklen_t size = sizeof at;
	int fd = take_port(address);
	assert_int_equal(listen(fd, 0), 0);
	assert_int_equal(getsockname(fd, (struct sockaddr *)&at, &size), 0);
	for (int i = 0; i < 2; i++) {
		guest[i] = socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
		connect(guest[i], (struct sockaddr *)&at, size);
	}
	return fd;
}

static void refuse_as_a_web_server(int fd)
{
	static const char refusal[] = "HTTP/1.1 400 Bad Request\r\nConnection: close\r\n\r\n";
	char heard[100];
	int guest = accept(fd, NULL, NULL);
	assert_true(recv(guest, heard, sizeof heard, 0) > 0);
	assert_true(send(guest, refusal, sizeof refusal - 1, MSG_NOSIGNAL) > 0);
	shutdown(guest, SHUT_WR);
}

/* All at once, because each takes half a minute. */
static void who_is_no_node_is_told_apart(void **state)
{
	char full[ADDRESS_MAX + 1], web[ADDRESS_MAX + 1], mute[ADDRESS_MAX + 1];
	int guest[2];
	const int fd[] = { fill_queue(full, guest), take_port(web), take_port(mute) };
	(void)state;
	assert_int_equal(listen(fd[1], 5), 0);
	assert_int_equal(listen(fd[2], 5), 0);
	node_dial_at(b, 7, full, nobody.public);
	node_dial_at(b, 8, mute, nobody.public);
	node_dial_at(b, 9, web, nobody.public);
	refuse_as_a_web_server(fd[1]);
	UNTIL(dial_heard(b, 7, WHY_SILENT) && dial_heard(b, 8, WHY_OTHER_PROGRAM)
	      && dial_heard(b, 9, WHY_OTHER_PROGRAM));
	assert_false(node_heard(b, WHY_OTHER_KEY));
	for (unsigned i = 0; i < 3; i++)
		close(fd[i]);
	close(guest[0]);
	close(guest[1]);
}

/* Behaves like a captive portal that requires a login. */
static void a_portal_hangs_up(void **state)
{
	char address[ADDRESS_MAX + 1];
	int fd = take_port(address);
	(void)state;
	assert_int_equal(listen(fd, 5), 0);
	node_dial_at(b, 7, address, nobody.public);
	/* the second connection, to find the reason, is closed, too */
	for (int i = 0; i < 2; i++)
		close(accept(fd, NULL, NULL));
	UNTIL(node_heard(b, WHY_OTHER_PROGRAM));
	assert_false(node_heard(b, WHY_OTHER_KEY));
	close(fd);
}

/* The first release closed the connection after 3 s. */
static void a_node_waits_no_longer(void **state)
{
	static const uint8_t signature[10] = { 0xff, [9] = 0x7f };
	char address[ADDRESS_MAX + 1];
	int fd = take_port(address);
	(void)state;
	assert_int_equal(listen(fd, 5), 0);
	node_dial_at(b, 7, address, nobody.public);
	for (int i = 0; i < 2; i++) {
		int guest = accept(fd, NULL, NULL);
		assert_int_equal(send(guest, signature, sizeof signature, 0), sizeof signature);
		turns(i == 0 ? 3000 : 0);
		shutdown(guest, SHUT_WR);
	}
	UNTIL(node_heard(b, WHY_SLOW));
	assert_false(node_heard(b, WHY_OTHER_KEY));
	close(fd);
}

static void a_key_is_refused_here_or_there(void **state)
{
	struct key_pair unlisted;
	(void)state;
	make_keys(&unlisted);
	node_dial_at(b, 8, a->address, unlisted.public);
	UNTIL(node_heard(b, WHY_UNLISTED));
	node_allow(a, 0, NULL, NULL);
	node_dial(b, a);
	UNTIL(node_heard(b, WHY_KEY_REFUSED));
}

static void a_name_cannot_be_looked_up(void **state)
{
	(void)state;
	if (!net_is_closed)
		skip();                /* the query would leave this machine */
	node_dial_at(b, 7, "tcp://no-such-host.invalid:1", nobody.public);
	UNTIL(node_heard(b, WHY_NO_NAMES) || node_heard(b, WHY_NO_NAME));
}

static void no_network_leads_there(void **state)
{
	(void)state;
	if (!net_is_closed)
		skip();
	node_dial_at(b, 7, "tcp://192.0.2.1:7400", nobody.public);
	UNTIL(node_heard(b, WHY_NO_WAY));
}

static void a_wrong_address_beside_the_right_one_harms_nothing(void **state)
{
	char wrong[ADDRESS_MAX + 1];
	int fd = take_port(wrong);
	struct gossip g = ping(1);
	(void)state;
	node_dial_at(b, 8, wrong, a->keys.public);
	node_dial(b, a);
	UNTIL(b->ups == 1 && node_heard(b, WHY_REFUSED));
	assert_int_equal(b->dial, 7);
	UNTIL(node_heard(b, WHY_TWIN));
	node_send(b, &g);
	UNTIL(a->ups == 1);
	assert_int_equal(b->downs, 0);
	close(fd);
}

static void of_two_right_addresses_one_is_linked(void **state)
{
	char other[ADDRESS_MAX + 1];
	struct gossip g = ping(1);
	(void)state;
	snprintf(other, sizeof other, "tcp://localhost%s", strrchr(a->address, ':'));
	node_dial(b, a);
	node_dial_at(b, 8, other, a->keys.public);
	UNTIL(b->ups == 1 && node_heard(b, WHY_TWIN));
	node_send(b, &g);
	UNTIL(a->messages == 1);
	assert_int_equal(a->ups, 1);
	assert_int_equal(a->downs + b->downs, 0);
	/* the other address takes over */
	node_number(b, IPC_NET_UNDIAL, b->dial);
	UNTIL(b->ups == 2 && b->downs == 1);
}

#define WHY_TEST(f) cmocka_unit_test_setup_teardown(f, two_who_know_each_other, end_nodes)

int main(void)
{
	const struct CMUnitTest tests[] = {
		WHY_TEST(nobody_listens),
		WHY_TEST(another_key_answers),
		WHY_TEST(who_is_no_node_is_told_apart),
		WHY_TEST(a_portal_hangs_up),
		WHY_TEST(a_node_waits_no_longer),
		WHY_TEST(a_key_is_refused_here_or_there),
		WHY_TEST(a_name_cannot_be_looked_up),
		WHY_TEST(no_network_leads_there),
		WHY_TEST(a_wrong_address_beside_the_right_one_harms_nothing),
		WHY_TEST(of_two_right_addresses_one_is_linked),
	};
	/* This case waits for the time limit of a handshake. */
	if (is_short_run)
		cmocka_set_skip_filter("who_is_no_node_is_told_apart");
	return cmocka_run_group_tests_name("net_why", tests, find_net_program, NULL);
}
