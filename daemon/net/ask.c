/*
 * Blocking calls: resolving names, and finding out why a connection failed, which libzmq does not
 * report. Each runs in its own thread, since a dead name server can take half a minute, and writes
 * its answer to a pipe that the loop reads.
 *
 * A dial has at most one open question. If it gives up, the late answer has a number that no dial
 * expects, and is ignored.
 */
#include <arpa/inet.h>
#include <errno.h>
#include <fcntl.h>
#include <netdb.h>
#include <poll.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include <event2/event.h>

#include "daemon/common/mdns.h"
#include "daemon/net/net.h"

#define KNOCK_MS 6000            /* longer than the slowest round trip of 5 s */
/* Threads at once: one for each dial, and as many for dials that were stopped. */
#define QUESTIONS_MAX (2 * DIAL_SLOTS)

struct question {
	int out;                       /* pipe for the answer */
	uint32_t number;
	unsigned turn;                 /* selects one of several addresses of a name */
	char address[ADDRESS_MAX + 1];
};

/* Smaller than PIPE_BUF, so that it is written and read as a whole. */
struct answer {
	uint32_t number;
	enum why why;
	char address[ADDRESS_MAX + 1]; /* numeric; "": none, for the reason in why */
};

static struct addrinfo *look_up(const char *address, int flags, int *error)
{
	const struct addrinfo hints = {
		.ai_socktype = SOCK_STREAM, .ai_flags = flags | AI_NUMERICSERV,
	};
	char host[ADDRESS_MAX + 1];
	struct addrinfo *list = NULL;
	const char *from = address + strlen("tcp://"), *colon = strrchr(from, ':');
	const bool quoted = from[0] == '[' && colon && colon[-1] == ']';
	*error = EAI_NONAME;
	if (!colon)
		return NULL;
	snprintf(host, sizeof host, "%.*s", (int)(colon - from) - 2 * quoted, from + quoted);
	*error = getaddrinfo(host, colon + 1, &hints, &list);
	return *error == 0 ? list : NULL;
}

/* True if there is a route to the address. Connecting a datagram socket sends nothing. */
static bool is_way_there(const struct addrinfo *a)
{
	const int fd = socket(a->ai_family, SOCK_DGRAM | SOCK_CLOEXEC, 0);
	const bool is_way = fd >= 0 && connect(fd, a->ai_addr, a->ai_addrlen) == 0;
	if (fd >= 0)
		close(fd);
	return is_way;
}

/* Chooses one of the addresses with a route, by turn. NULL: there is none. */
static const struct addrinfo *choose(const struct addrinfo *list, unsigned turn)
{
	unsigned count = 0;
	for (const struct addrinfo *a = list; a; a = a->ai_next)
		count += is_way_there(a);
	unsigned before = count > 0 ? turn % count : 0;
	for (const struct addrinfo *a = list; a; a = a->ai_next) {
		if (is_way_there(a) && before-- == 0)
			return a;
	}
	return NULL;
}

static void write_digits(const struct addrinfo *a, char out[ADDRESS_MAX + 1])
{
	char host[ADDRESS_MAX + 1], port[8];
	const bool v6 = a->ai_family == AF_INET6;
	if (getnameinfo(a->ai_addr, a->ai_addrlen, host, sizeof host, port, sizeof port,
			NI_NUMERICHOST | NI_NUMERICSERV) != 0)
		return;
	int size = snprintf(out, ADDRESS_MAX + 1, "tcp://%s%s%s:%s", v6 ? "[" : "", host,
			    v6 ? "]" : "", port);
	if (size > ADDRESS_MAX)
		out[0] = '\0';
}

static void answer(struct question *q, struct answer *a)
{
	a->number = q->number;
	/* if the other end is closed, this process is about to end */
	if (write(q->out, a, sizeof *a) < 0)
		log_line(LOG_TRACE, "cannot report the result of the attempt to reach %s",
			 q->address);
	free(q);
}

/* For a name that the system could not resolve: asks the local network if it ends in .local. */
static void look_up_local(const struct question *q, struct answer *a)
{
	const char *from = q->address + strlen("tcp://"), *colon = strrchr(from, ':');
	char host[ADDRESS_MAX + 1], digits[INET_ADDRSTRLEN];
	struct in_addr found[MDNS_ADDRESSES_MAX];
	snprintf(host, sizeof host, "%.*s", colon ? (int)(colon - from) : 0, from);
	if (!mdns_is_local(host))
		return;
	const unsigned count = mdns_resolve(host, found);
	a->why = WHY_NO_LOCAL_NAME;
	if (count > 0 && inet_ntop(AF_INET, &found[q->turn % count], digits, sizeof digits))
		snprintf(a->address, sizeof a->address, "tcp://%s%.6s", digits, colon);
}

static void *name_thread(void *arg)
{
	struct question *q = arg;
	struct answer a = { .why = WHY_NO_WAY };
	int error;
	struct addrinfo *list = look_up(q->address, 0, &error);
	const struct addrinfo *chosen = list ? choose(list, q->turn) : NULL;
	if (chosen)
		write_digits(chosen, a.address);
	else if (!list)
		a.why = error == EAI_AGAIN || error == EAI_SYSTEM ? WHY_NO_NAMES : WHY_NO_NAME;
	if (list)
		freeaddrinfo(list);
	else
		look_up_local(q, &a);
	answer(q, &a);
	return NULL;
}

/* True if a node answers. It sends the first byte (ZMTP 3.1: "signature = %xFF"), while a captive
 * portal waits or closes the connection. */
static bool is_node(int fd)
{
	struct pollfd p = { .fd = fd, .events = POLLIN };
	uint8_t first = 0;
	return poll(&p, 1, KNOCK_MS) > 0 && recv(fd, &first, 1, 0) == 1 && first == 0xff;
}

/* Tries to connect. Returns 0 or the errno. node: whether a node answers there. */
static int knock(const struct addrinfo *to, bool *node)
{
	const int fd = socket(to->ai_family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
	struct pollfd p = { .fd = fd, .events = POLLOUT };
	int error = 0;
	socklen_t size = sizeof error;
	if (fd < 0)
		return errno;
	if (connect(fd, to->ai_addr, to->ai_addrlen) < 0)
		error = errno;
	if (error == EINPROGRESS && poll(&p, 1, KNOCK_MS) <= 0)
		error = ETIMEDOUT;
	else if (error == EINPROGRESS)
		getsockopt(fd, SOL_SOCKET, SO_ERROR, &error, &size);
	*node = error == 0 && is_node(fd);
	close(fd);
	return error;
}

static void *knock_thread(void *arg)
{
	struct question *q = arg;
	struct answer a = { .why = WHY_SILENT };
	bool node = false;
	int error;
	struct addrinfo *to = look_up(q->address, AI_NUMERICHOST, &error);
	if (to) {
		error = knock(to, &node);
		freeaddrinfo(to);
	}
	if (error == 0)
		a.why = node ? WHY_LOST : WHY_OTHER_PROGRAM;
	else if (error == ECONNREFUSED)
		a.why = WHY_REFUSED;
	else if (error == ENETUNREACH)
		a.why = WHY_NO_WAY;
	else if (error == EMFILE || error == ENFILE || error == ENOBUFS || error == ENOMEM)
		a.why = WHY_NO_ROOM;
	answer(q, &a);
	return NULL;
}

static uint32_t ask(struct net *n, void *(*thread)(void *), const char *address, unsigned turn)
{
	pthread_t id;
	struct question *q = n->questions < QUESTIONS_MAX ? calloc(1, sizeof *q) : NULL;
	if (!q)
		return 0;
	if (++n->question_turn == 0)
		n->question_turn = 1;
	*q = (struct question){ .out = n->answers[1], .number = n->question_turn, .turn = turn };
	snprintf(q->address, sizeof q->address, "%s", address);
	if (pthread_create(&id, NULL, thread, q) != 0) {
		free(q);
		return 0;
	}
	pthread_detach(id);
	n->questions++;
	return n->question_turn;
}

uint32_t ask_name(struct net *n, const char *address, unsigned turn)
{
	return ask(n, name_thread, address, turn);
}

uint32_t ask_why(struct net *n, const char *address)
{
	return ask(n, knock_thread, address, 0);
}

static void on_answer(evutil_socket_t fd, short what, void *arg)
{
	struct net *n = arg;
	struct answer a;
	(void)what;
	while (read(fd, &a, sizeof a) == sizeof a) {
		n->questions--;
		dial_answer(n, a.number, a.address, a.why);
		watch_answer(n, a.number, a.why);
	}
}

int ask_open(struct net *n, struct fault *f)
{
	static_assert(sizeof(struct answer) <= 512, "PIPE_BUF of POSIX");
	if (pipe2(n->answers, O_CLOEXEC) < 0 ||
	    fcntl(n->answers[0], F_SETFL, O_NONBLOCK) < 0)
		return fault_set(f, FAULT_FULL, "cannot create a pipe: %s", strerror(errno));
	n->answered = event_new(n->base, n->answers[0], EV_READ | EV_PERSIST, on_answer, n);
	if (event_add(n->answered, NULL) < 0)
		return fault_set(f, FAULT_FULL, "%s: %s", "epoll", strerror(errno));
	return 0;
}

/* Threads may still write to the pipe, so it stays open until the process ends. */
void ask_close(struct net *n)
{
	if (n->answered)
		event_free(n->answered);
	n->answered = NULL;
}
