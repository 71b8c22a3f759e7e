/*
 * The spawner. A request is a packet with the number of the program. The answer is a packet with
 * struct answer, our end of the socket pair and the reading end of the child's stderr. The only
 * state is the last process of each program.
 */
#include "daemon/runtime/spawner.h"

#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#include "daemon/common/ipc.h"
#include "daemon/common/log.h"
#include "daemon/common/sandbox.h"

#define PROGRAMS 2
#define GRACE_MS 2000 /* children that have not ended by then are killed */
#define GRACE_STEP_MS 10
#define ANSWER_MS 5000

struct answer {
	int error; /* errno; 0: started */
	pid_t pid;
	int before; /* wait status of the last process of that program */
};

enum { ENDS_PAIR, ENDS_SAID, ENDS }; /* the descriptors sent with an answer */

/* A control message with these descriptors, aligned. */
union packet {
	char room[CMSG_SPACE(ENDS * sizeof(int))];
	struct cmsghdr header;
};

static const char *const name[PROGRAMS] = {
	[SPAWN_NET] = "tracd-net",
	[SPAWN_HTTP] = "tracd-http",
};

/* --- in the spawner --- */

struct spawning {
	int fd; /* socket to tracd */
	char path[PROGRAMS][PATH_MAX];
	char memory_mib[16];
	pid_t running[PROGRAMS]; /* 0: none */
};

/* Kills the process of that program. Returns its wait status, its own if it had ended before. */
static int kill_child(struct spawning *s, unsigned program)
{
	int status = 0;
	if (s->running[program] <= 0)
		return 0;
	kill(s->running[program], SIGKILL);
	waitpid(s->running[program], &status, 0);
	s->running[program] = 0;
	return status;
}

/* Runs in the child after fork: executes the program, with its end of the pair at IPC_FD. */
static void child_become(const struct spawning *s, unsigned program, int end, int said)
{
	bool is_limited = program == SPAWN_NET && *s->memory_mib;
	char *const argv[] = { (char *)name[program], is_limited ? (char *)s->memory_mib : NULL,
			       NULL };
	/* if the spawner is killed, its children must not survive */
	prctl(PR_SET_PDEATHSIG, SIGKILL);
	signal(SIGTERM, SIG_DFL);
	if (dup2(said, STDERR_FILENO) < 0 || (end != IPC_FD && dup2(end, IPC_FD) < 0))
		_exit(127);
	if (fcntl(IPC_FD, F_SETFD, 0) < 0)
		_exit(127);
	close_range(IPC_FD + 1, ~0U, 0);
	unsetenv("NOTIFY_SOCKET");
	execv(s->path[program], argv);
	_exit(127);
}

/* Opens a socket pair and a pipe. Element 0 of each is for tracd. */
static int open_ends(int pair[2], int said[2])
{
	if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, pair) < 0)
		return -1;
	if (pipe2(said, O_CLOEXEC) == 0)
		return 0;
	close(pair[0]);
	close(pair[1]);
	return -1;
}

/* Starts the program. end: the descriptors for tracd. -1: answer->error has the reason. */
static int child_start(struct spawning *s, unsigned program, struct answer *answer, int end[ENDS])
{
	int pair[2], said[2];
	answer->before = kill_child(s, program);
	if (access(s->path[program], X_OK) < 0 || open_ends(pair, said) < 0) {
		answer->error = errno;
		return -1;
	}
	pid_t pid = fork();
	if (pid == 0)
		child_become(s, program, pair[1], said[1]);
	answer->error = pid < 0 ? errno : 0;
	answer->pid = pid;
	close(pair[1]);
	close(said[1]);
	if (pid < 0) {
		close(pair[0]);
		close(said[0]);
		return -1;
	}
	s->running[program] = pid;
	end[ENDS_PAIR] = pair[0];
	end[ENDS_SAID] = said[0];
	return 0;
}

/* end may be NULL. */
static int send_answer(int to, const struct answer *answer, const int *end)
{
	struct iovec piece = { (void *)answer, sizeof *answer };
	union packet control = { .room = { 0 } };
	struct msghdr m = { .msg_iov = &piece, .msg_iovlen = 1 };
	if (end) {
		m.msg_control = control.room;
		m.msg_controllen = sizeof control.room;
		struct cmsghdr *c = CMSG_FIRSTHDR(&m);
		c->cmsg_level = SOL_SOCKET;
		c->cmsg_type = SCM_RIGHTS;
		c->cmsg_len = CMSG_LEN(ENDS * sizeof *end);
		memcpy(CMSG_DATA(c), end, ENDS * sizeof *end);
	}
	return sendmsg(to, &m, MSG_NOSIGNAL) < 0 ? -1 : 0;
}

/* Collects ended children. Returns true if any is still running. */
static bool reap(struct spawning *s)
{
	bool left = false;
	for (unsigned i = 0; i < PROGRAMS; i++) {
		if (s->running[i] > 0 && waitpid(s->running[i], NULL, WNOHANG) != 0)
			s->running[i] = 0;
		left = left || s->running[i] > 0;
	}
	return left;
}

/* tracd has ended. The children notice this too and get some time to end. */
static void spawner_end(struct spawning *s)
{
	const struct timespec step = { 0, GRACE_STEP_MS * 1000000L };
	for (int waited_ms = 0; reap(s) && waited_ms < GRACE_MS; waited_ms += GRACE_STEP_MS)
		nanosleep(&step, NULL);
	for (unsigned i = 0; i < PROGRAMS; i++)
		kill_child(s, i);
	_exit(0);
}

static void spawner_run(struct spawning *s)
{
	for (;;) {
		uint8_t program;
		ssize_t got = recv(s->fd, &program, 1, 0);
		if (got < 0 && errno == EINTR)
			continue;
		if (got != 1 || program >= PROGRAMS)
			spawner_end(s);
		struct answer answer = { .error = 0 };
		int end[ENDS];
		bool started = child_start(s, program, &answer, end) == 0;
		int sent = send_answer(s->fd, &answer, started ? end : NULL);
		for (unsigned i = 0; started && i < ENDS; i++)
			close(end[i]);
		if (sent < 0)
			spawner_end(s);
	}
}

static void spawner_main(struct spawning *s)
{
	struct fault f;
	/* Only tracd decides when to end, also if a terminal or systemd signals the whole group. */
	signal(SIGINT, SIG_IGN);
	signal(SIGHUP, SIG_IGN);
	signal(SIGTERM, SIG_IGN);
	signal(SIGPIPE, SIG_IGN);
	prctl(PR_SET_NAME, "tracd-spawner");
	if (s->fd != IPC_FD && dup2(s->fd, IPC_FD) < 0)
		_exit(1);
	s->fd = IPC_FD;
	fcntl(s->fd, F_SETFD, FD_CLOEXEC);
	close_range(IPC_FD + 1, ~0U, 0);
	if (sandbox_enter(SANDBOX_SPAWNER, NULL, NULL, 0, &f) < 0) {
		log_line(LOG_ALERT, "process launcher: %s", f.text);
		_exit(1);
	}
	spawner_run(s);
}

/* --- in tracd --- */

int spawner_start(struct spawner *s, const char *folder, struct fault *f)
{
	static struct spawning child; /* large; only the forked process uses it */
	int pair[2];
	s->fd = -1;
	for (unsigned i = 0; i < PROGRAMS; i++) {
		int size = snprintf(child.path[i], PATH_MAX, "%s/%s", folder, name[i]);
		if (size < 0 || size >= PATH_MAX)
			return fault_set(f, FAULT_CONFIG, "%.80s...: the path is too long", folder);
		if (access(child.path[i], X_OK) < 0)
			return fault_set(f, FAULT_CONFIG, "cannot run %.300s: %s. Reinstall tracd",
					 child.path[i], strerror(errno));
	}
	if (s->net_memory_mib > 0)
		snprintf(child.memory_mib, sizeof child.memory_mib, "%u", s->net_memory_mib);
	if (socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0, pair) < 0)
		return fault_set(f, FAULT_IO,
				 "cannot create a socket pair for the process "
				 "launcher: %s",
				 strerror(errno));
	pid_t pid = fork();
	if (pid == 0) {
		close(pair[0]);
		child.fd = pair[1];
		spawner_main(&child);
	}
	close(pair[1]);
	if (pid < 0) {
		close(pair[0]);
		return fault_set(f, FAULT_IO, "cannot start the process launcher: %s",
				 strerror(errno));
	}
	struct timeval wait = { ANSWER_MS / 1000, 0 };
	setsockopt(pair[0], SOL_SOCKET, SO_RCVTIMEO, &wait, sizeof wait);
	s->fd = pair[0];
	s->pid = pid;
	return 0;
}

/* Gets the descriptors from a message. */
static bool received_ends(struct msghdr *m, int end[ENDS])
{
	struct cmsghdr *c = CMSG_FIRSTHDR(m);
	if (!c || c->cmsg_level != SOL_SOCKET || c->cmsg_type != SCM_RIGHTS
	    || c->cmsg_len != CMSG_LEN(ENDS * sizeof *end))
		return false;
	memcpy(end, CMSG_DATA(c), ENDS * sizeof *end);
	return true;
}

int spawner_spawn(struct spawner *s, enum spawn_program program, struct spawned *out,
		  struct fault *f)
{
	uint8_t number = (uint8_t)program;
	struct answer answer;
	struct iovec piece = { &answer, sizeof answer };
	union packet control;
	struct msghdr m = { .msg_iov = &piece,
			    .msg_iovlen = 1,
			    .msg_control = control.room,
			    .msg_controllen = sizeof control.room };
	int end[ENDS];
	assert(program < PROGRAMS);
	if (s->fd < 0 || send(s->fd, &number, 1, MSG_NOSIGNAL) != 1)
		return fault_set(f, FAULT_IO,
				 "cannot start %s: the process launcher has exited. "
				 "Restart tracd",
				 name[program]);
	ssize_t got;
	do {
		got = recvmsg(s->fd, &m, MSG_CMSG_CLOEXEC);
	} while (got < 0 && errno == EINTR);
	if (got != sizeof answer)
		return fault_set(f, FAULT_IO,
				 "cannot start %s: the process launcher does not "
				 "answer. Restart tracd",
				 name[program]);
	if (answer.error != 0 || !received_ends(&m, end))
		return fault_set(f, FAULT_IO, "cannot start %s: %s", name[program],
				 strerror(answer.error ? answer.error : EPROTO));
	*out = (struct spawned){ .pid = answer.pid,
				 .fd = end[ENDS_PAIR],
				 .said = end[ENDS_SAID],
				 .before = answer.before };
	return 0;
}

void spawner_stop(struct spawner *s)
{
	if (s->fd < 0)
		return;
	close(s->fd);
	s->fd = -1;
	/* It ends as soon as its children have ended. The sandbox of tracd allows this wait. */
	waitpid(s->pid, NULL, 0);
}
