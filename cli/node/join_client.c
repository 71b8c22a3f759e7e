/*
 * Connects with the key of an invitation. The connection is made by a tracd-net of our own, so it
 * runs in that program's sandbox, and resolves names exactly as the new node will.
 */
#include "cli/node/join_client.h"

#include <errno.h>
#include <fcntl.h>
#include <grp.h>
#include <signal.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include "cli/output/clock.h"
#include "daemon/common/ipc.h"
#include "daemon/common/why.h"
#include "proto/wire/unpack.h"
#include "store/files/beside.h"

#define NOBODY 65534
#define MESSAGE_BYTES_MAX (IPC_JOIN_BYTES_MAX + 256)
/* Longer than a connection attempt and its handshake may take. */
#define SILENCE_S 60
/* Each attempt uses the next address of a name. No attempt begins after RETRY_MS. */
#define ATTEMPTS_MAX 4
#define RETRY_MS 15000

struct exchange {
	const struct invitation *invitation;
	struct span request;
	int fd;
	unsigned failures;
	int64_t started_ms;
	bool was_sent;
	Trac__JoinReply *reply;
};

static _Noreturn void exec_transport(const char *path, int fd)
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
	static const char *const place[] = { "tracd-net", NULL };
	const struct timeval silence = { SILENCE_S, 0 };
	char path[PATH_MAX];
	int pair[2];
	if (!beside_find(place, path))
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

static int dial(const struct exchange *x, struct fault *f)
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
	begin_message(&b, IPC_NET_DIAL);
	write_u32(&b, 1);
	write_text(&b, x->invitation->address);
	write_bytes(&b, x->invitation->node_key, LINK_KEY_SIZE);
	send_message(x->fd, &b);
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
	if (why == WHY_REFUSED)
		fault_set(f, FAULT_UNAVAILABLE,
			  "the connection was refused. Check that tracd runs on the remote "
			  "machine, then repeat this command");
	else if (why == WHY_SILENT || why == WHY_LOST)
		fault_set(f, FAULT_UNAVAILABLE,
			  "no answer came from the remote machine. Check that it is on and that no "
			  "firewall blocks the port, then repeat this command");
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

/* Waits for one message of tracd-net, and handles it. */
static int receive(struct exchange *x, struct fault *f)
{
	uint8_t bytes[MESSAGE_BYTES_MAX];
	struct reader r;
	ssize_t got = recv(x->fd, bytes, 4, MSG_WAITALL);
	const size_t size = got == 4 ? get_u32(bytes) : 0;
	if (size > 0 && size <= sizeof bytes)
		got = recv(x->fd, bytes, size, MSG_WAITALL);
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
	const uint8_t why = read_u8(&r);
	if (type != IPC_NET_TRIED || why >= WHY_COUNT)
		return 0;
	const bool retries = why != WHY_KEY_REFUSED && ++x->failures < ATTEMPTS_MAX
			     && clock_steady_ms() - x->started_ms < RETRY_MS;
	return retries ? 0 : refuse_connection(x, why, f);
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
