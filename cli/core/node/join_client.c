/*
 * Connects with the key of an invitation. The connection is made by a tracd-net of our own, so it
 * runs in that program's sandbox, and resolves names exactly as the new node will. If a name has
 * several addresses, all are tried at once, because a firewall may silently drop some of them.
 */
#include "cli/core/node/join_client.h"

#include <errno.h>
#include <fcntl.h>
#include <grp.h>
#include <netdb.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include "cli/core/home/home.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/said.h"
#include "daemon/common/ipc.h"
#include "daemon/common/why.h"
#include "proto/wire/unpack.h"
#include "store/files/beside.h"

#define NOBODY 65534
#define MESSAGE_BYTES_MAX (IPC_JOIN_BYTES_MAX + 256)
/* Longer than a connection attempt and its handshake may take. */
#define SILENCE_S 60
/* The limits for one address. No attempt begins after RETRY_MS. */
#define ATTEMPTS_MAX 4
#define RETRY_MS 15000
/* The name, and the numeric addresses that it has. */
#define TARGETS_MAX 32

struct exchange {
	const struct invitation *invitation;
	struct span request;
	int fd;
	unsigned targets;
	unsigned failures[TARGETS_MAX]; /* ATTEMPTS_MAX: this target is given up */
	enum why why;                   /* the most informative reason of a failure */
	bool is_connected;
	int64_t started_ms;
	bool was_sent;
	Trac__JoinReply *reply;
};

[[noreturn]] static void exec_transport(const char *path, int fd)
{
	char *const argv[] = { (char *)"tracd-net", NULL };
	struct stat s;
	if (dup2(fd, IPC_FD) < 0 || fcntl(IPC_FD, F_SETFD, 0) < 0)
		_exit(1);
	const int program = open(path, O_RDONLY | O_CLOEXEC);
	if (program < 0)
		_exit(1);
	/* A user namespace may have no such user. The sandbox applies in any case. */
	if (getuid() == 0 && fstat(program, &s) == 0 && (s.st_mode & S_IXOTH) && seteuid(0) == 0
	    && setgroups(0, NULL) == 0 && setgid(NOBODY) == 0 && setuid(NOBODY) < 0)
		_exit(1);
	fexecve(program, argv, environ);
	_exit(1);
}

/* Returns the process id, or -1. */
static pid_t start_transport(int *fd, struct fault *f)
{
	const struct timeval silence = { SILENCE_S, 0 };
	char path[PATH_MAX];
	int pair[2];
	if (!beside_program("tracd-net", path))
		return fault_set(f, FAULT_CONFIG,
				 "this machine cannot run a node: install the package tracd");
	if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, pair) < 0)
		return fault_set(f, FAULT_IO, "cannot start %s: %s", path, strerror(errno));
	const pid_t pid = fork();
	if (pid == 0)
		exec_transport(path, pair[1]);
	if (pid < 0) {
		fault_set(f, FAULT_IO, "cannot start %s: %s", path, strerror(errno));
		close(pair[0]);
	} else {
		setsockopt(pair[0], SOL_SOCKET, SO_RCVTIMEO, &silence, sizeof silence);
		*fd = pair[0];
	}
	close(pair[1]);
	return pid;
}

static void begin_message(struct buffer *b, enum ipc_type type)
{
	buffer_init(b, MESSAGE_BYTES_MAX);
	write_u32(b, 0);
	write_u8(b, (uint8_t)type);
}

/* Sends and frees the message. If that fails, the wait for the reply fails too. */
static void send_message(int fd, struct buffer *b)
{
	if (!b->failed)
		put_u32(b->data, (uint32_t)b->used - 4);
	if (b->failed || send(fd, b->data, b->used, MSG_NOSIGNAL) != (ssize_t)b->used)
		shutdown(fd, SHUT_RDWR);
	buffer_clear(b);
}

static void dial_target(struct exchange *x, const char *address)
{
	struct buffer b;
	begin_message(&b, IPC_NET_DIAL);
	write_u32(&b, ++x->targets);
	write_text(&b, address);
	write_bytes(&b, x->invitation->node_key, LINK_KEY_SIZE);
	send_message(x->fd, &b);
}

/* tracd-net keeps the first connection that succeeds, and closes the others unused. */
static void dial_each_address(struct exchange *x)
{
	const struct addrinfo hints = { .ai_socktype = SOCK_STREAM, .ai_flags = AI_NUMERICSERV };
	const char *name = x->invitation->address + strlen("tcp://"), *port = strrchr(name, ':');
	char host[ADDRESS_MAX + 1], address[ADDRESS_MAX + 1];
	struct addrinfo *list;
	snprintf(host, sizeof host, "%.*s", port ? (int)(port - name) : 0, name);
	if (!port || *host == '[' || getaddrinfo(host, port + 1, &hints, &list) != 0)
		return;
	for (const struct addrinfo *a = list; a && list->ai_next && x->targets < TARGETS_MAX;
	     a = a->ai_next) {
		const char *format = a->ai_family == AF_INET6 ? "tcp://[%s]%s" : "tcp://%s%s";
		const int error = getnameinfo(a->ai_addr, a->ai_addrlen, host, sizeof host, NULL, 0,
					      NI_NUMERICHOST);
		if (error == 0
		    && snprintf(address, sizeof address, format, host, port) <= ADDRESS_MAX)
			dial_target(x, address);
	}
	freeaddrinfo(list);
}

static int dial(struct exchange *x, struct fault *f)
{
	uint8_t secret[LINK_KEY_SIZE], public[LINK_KEY_SIZE];
	struct buffer b;
	if (invitation_keys(x->invitation, secret, public, f) < 0)
		return -1;
	begin_message(&b, IPC_NET_CONFIG);
	write_bytes(&b, secret, sizeof secret);
	write_bytes(&b, public, sizeof public);
	write_text(&b, "");
	send_message(x->fd, &b);
	begin_message(&b, IPC_NET_INVITED);
	write_bytes(&b, x->invitation->node_key, LINK_KEY_SIZE);
	send_message(x->fd, &b);
	dial_target(x, x->invitation->address);
	dial_each_address(x);
	return 0;
}

static void send_request(struct exchange *x, uint32_t link)
{
	Trac__JoinRequest q = TRAC__JOIN_REQUEST__INIT;
	struct buffer b;
	q.has_request = x->request.size > 0;
	q.request = (ProtobufCBinaryData){ x->request.size, (uint8_t *)x->request.data };
	begin_message(&b, IPC_NET_SEND);
	write_u32(&b, link);
	pack(&q, &b);
	send_message(x->fd, &b);
	x->was_sent = true;
}

static int refuse_connection(const struct exchange *x, enum why why, struct fault *f)
{
	const char *address = x->invitation->address + strlen("tcp://");
	if (why == WHY_KEY_REFUSED)
		return fault_set(
			f, FAULT_REFUSED,
			"the node at %s does not know this invitation. Either the invitation "
			"expired more than 30 days ago, or that node was restored after creating "
			"it. Ask for a new invitation",
			address);
	/* A restored authority accepts every key until it has regained its members. */
	if (why == WHY_SILENT && x->is_connected)
		return fault_set(
			f, FAULT_UNAVAILABLE,
			"the node at %s accepted the connection, but did not answer. If it was "
			"restored after creating this invitation, ask for a new one. Otherwise "
			"repeat this command",
			address);
	if (why == WHY_REFUSED)
		fault_set(f, FAULT_UNAVAILABLE,
			  "the connection was refused. Check that tracd runs on the remote "
			  "machine, and that the firewall of this network allows outgoing "
			  "connections to that port, then repeat this command");
	else if (why == WHY_SILENT || why == WHY_LOST)
		fault_set(
			f, FAULT_UNAVAILABLE,
			"no answer came from the remote machine. Check that it is on, and that no "
			"firewall blocks the port there or for outgoing connections here, then "
			"repeat this command. If this network allows only port 443, ask for an "
			"invitation with that port");
	else
		fault_words(f, FAULT_UNAVAILABLE, why_text(why));
	return fault_prefix(f, "cannot reach the inviting node at %s", address);
}

static int parse_reply(struct exchange *x, struct reader *r, struct fault *f)
{
	read_bytes(r, 4 + LINK_KEY_SIZE);
	Trac__JoinReply *reply = unpack(&trac__join_reply__descriptor,
					(struct span){ r->data, r->left }, UNPACK_KEEP_UNKNOWN, f);
	if (reply && reply->has_outcome && reply->outcome >= TRAC__JOIN_REPLY__OUTCOME__TERMS
	    && reply->outcome <= TRAC__JOIN_REPLY__OUTCOME__REFUSED && reply->invitation
	    && reply->invitation->name && reply->inviter && reply->authority
	    && (reply->outcome != TRAC__JOIN_REPLY__OUTCOME__REFUSED || reply->text)) {
		x->reply = reply;
		return 0;
	}
	unpack_free(reply);
	return fault_set(f, FAULT_PROTOCOL,
			 "the reply of the inviting node cannot be read: upgrade tracd here");
}

/* Counts a failed attempt. Fails once every target is given up. */
static int count_failure(struct exchange *x, uint32_t id, enum why why, struct fault *f)
{
	if (why == WHY_TWIN || id == 0 || id > x->targets)
		return 0;
	if (why == WHY_KEY_REFUSED)
		return refuse_connection(x, why, f);
	if (!x->why || why != WHY_NO_WAY)
		x->why = why;
	if (++x->failures[id - 1] < ATTEMPTS_MAX && clock_steady_ms() - x->started_ms >= RETRY_MS)
		x->failures[id - 1] = ATTEMPTS_MAX;
	for (unsigned i = 0; i < x->targets; i++) {
		if (x->failures[i] < ATTEMPTS_MAX)
			return 0;
	}
	return x->is_connected ? 0 : refuse_connection(x, x->why, f);
}

/* Like recv() with MSG_WAITALL. On a socket with a timeout, that call fails if the process is
 * suspended and resumed. */
static ssize_t receive_exactly(int fd, uint8_t *out, size_t size)
{
	size_t used = 0;
	while (used < size) {
		const ssize_t got = recv(fd, out + used, size - used, 0);
		if (got > 0)
			used += (size_t)got;
		else if (got == 0 || errno != EINTR)
			return got;
	}
	return (ssize_t)used;
}

/* Waits for one message of tracd-net, and handles it. */
static int receive(struct exchange *x, struct fault *f)
{
	uint8_t bytes[MESSAGE_BYTES_MAX];
	struct reader r;
	ssize_t got = receive_exactly(x->fd, bytes, 4);
	const size_t size = got == 4 ? get_u32(bytes) : 0;
	if (size > 0 && size <= sizeof bytes)
		got = receive_exactly(x->fd, bytes, size);
	if (got < 0 && errno == EAGAIN)
		return refuse_connection(x, WHY_SILENT, f);
	if (size == 0 || got != (ssize_t)size)
		return fault_set(f, FAULT_IO, "tracd-net ended unexpectedly: repeat this command");
	reader_init(&r, bytes, size);
	const uint8_t type = read_u8(&r);
	if (type == IPC_NET_JOIN)
		return parse_reply(x, &r, f);
	const uint32_t id = read_u32(&r);
	if (type == IPC_NET_UP)
		send_request(x, id);
	if (type == IPC_NET_UP || type == IPC_NET_DOWN)
		x->is_connected = type == IPC_NET_UP;
	const uint8_t why = read_u8(&r);
	return type == IPC_NET_TRIED && why < WHY_COUNT ? count_failure(x, id, why, f) : 0;
}

Trac__JoinReply *join_client_ask(const struct invitation *in, struct span request, bool *was_sent,
				 struct fault *f)
{
	struct exchange x = { in, request, .fd = -1, .started_ms = clock_steady_ms() };
	const pid_t pid = start_transport(&x.fd, f);
	if (pid < 0 || x.fd < 0)
		return NULL;
	int rc = dial(&x, f);
	while (rc == 0 && !x.reply)
		rc = receive(&x, f);
	/* tracd-net also ends when its socket is closed, but may linger for a second */
	kill(pid, SIGKILL);
	close(x.fd);
	waitpid(pid, NULL, 0);
	*was_sent |= x.was_sent;
	return x.reply;
}

int join_check_reply(const Trac__JoinReply *r, struct fault *f)
{
	if (r->outcome != TRAC__JOIN_REPLY__OUTCOME__REFUSED)
		return 0;
	/* the other node's code describes its own state, such as a full disk */
	const bool is_temporary = r->code == FAULT_BUSY || r->code == FAULT_FULL
				  || r->code == FAULT_IO;
	said_fault(f, is_temporary ? FAULT_BUSY : FAULT_REFUSED, r->text, &r->parts);
	if (!is_temporary)
		return -1;
	return fault_prefix(f, "%s cannot admit members at present; repeat this command later",
			    r->inviter);
}

Trac__JoinReply *join_ask_terms(const struct invitation *in, char network[NETWORK_MAX + 1],
				struct fault *f)
{
	struct verifier authority;
	bool was_sent = false;
	Trac__JoinReply *reply = join_client_ask(in, (struct span){ NULL, 0 }, &was_sent, f);
	if (reply && join_check_reply(reply, f) == 0
	    && authority_parse(reply->authority, &authority, network, f) == 0)
		return reply;
	unpack_free(reply);
	return NULL;
}
