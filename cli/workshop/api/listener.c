/* The parent process of trac api. It reads nothing from clients. */
#include "cli/workshop/api/listener.h"

#include <errno.h>
#include <poll.h>
#include <signal.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/signalfd.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include "cli/core/output/clock.h"
#include "cli/core/provenance/provenance.h"

/* How long requests in progress may delay the end of the service. */
#define STOP_MS 10000
/* How often the slots are examined while all are busy. */
#define RETRY_MS 50

struct listener {
	struct api_service *service;
	int fd, signals;
	pid_t child[LIMITS_CONNECTIONS]; /* 0: the slot is free */
};

static void release(struct listener *l, unsigned slot)
{
	l->child[slot] = 0;
	limits_free_slot(l->service->limits, slot);
}

/* Returns the number of processes that still run. */
static unsigned reap(struct listener *l)
{
	unsigned running = 0;
	for (unsigned i = 0; i < LIMITS_CONNECTIONS; i++) {
		int status = 0;
		if (!l->child[i] || waitpid(l->child[i], &status, WNOHANG) <= 0) {
			running += l->child[i] != 0;
			continue;
		}
		if (status != 0)
			fprintf(l->service->context.err,
				"error: the process of a connection failed with status %#x\n",
				status);
		release(l, i);
	}
	return running;
}

static void kill_child(struct listener *l, unsigned slot)
{
	kill(l->child[slot], SIGKILL);
	waitpid(l->child[slot], NULL, 0);
	release(l, slot);
}

/* Returns a free slot, or -1 if every connection is serving a request. */
static int find_slot(struct listener *l)
{
	for (int i = 0; i < LIMITS_CONNECTIONS; i++) {
		if (!l->child[i])
			return i;
	}
	const int slot = limits_evict(l->service->limits);
	if (slot >= 0)
		kill_child(l, (unsigned)slot);
	return slot;
}

/* The child keeps SIGTERM and SIGINT blocked: the parent decides when it ends. */
static bool accept_one(struct listener *l)
{
	const int slot = find_slot(l);
	const int fd = slot < 0 ? -1 : accept4(l->fd, NULL, NULL, SOCK_NONBLOCK | SOCK_CLOEXEC);
	if (fd < 0)
		return false;
	limits_open_slot(l->service->limits, (unsigned)slot);
	query_prepare_fork(l->service->context.home);
	const pid_t pid = fork();
	if (pid == 0) {
		prctl(PR_SET_PDEATHSIG, SIGKILL);
		close(l->fd);
		close(l->signals);
		session_serve(l->service, (unsigned)slot, fd);
		_exit(0);
	}
	close(fd);
	l->child[slot] = pid;
	if (pid < 0)
		release(l, (unsigned)slot);
	return pid > 0;
}

static bool read_stop_signal(const struct listener *l)
{
	struct signalfd_siginfo info;
	bool is_stop = false;
	while (read(l->signals, &info, sizeof info) == sizeof info)
		is_stop |= info.ssi_signo != SIGCHLD;
	return is_stop;
}

static void stop(struct listener *l)
{
	const int64_t deadline = clock_steady_ms() + STOP_MS;
	struct pollfd p = { .fd = l->signals, .events = POLLIN };
	shutdown(l->fd, SHUT_RDWR);
	limits_stop(l->service->limits);
	while (clock_steady_ms() < deadline && !read_stop_signal(l)) {
		for (int slot; (slot = limits_evict(l->service->limits)) >= 0;)
			kill_child(l, (unsigned)slot);
		if (!reap(l))
			return;
		poll(&p, 1, RETRY_MS);
	}
	for (unsigned i = 0; i < LIMITS_CONNECTIONS; i++) {
		if (l->child[i])
			kill_child(l, i);
	}
}

int listener_run(struct api_service *service, int fd, struct fault *f)
{
	struct listener l = { .service = service, .fd = fd };
	sigset_t signals;
	sigemptyset(&signals);
	sigaddset(&signals, SIGCHLD);
	sigaddset(&signals, SIGINT);
	sigaddset(&signals, SIGTERM);
	sigprocmask(SIG_BLOCK, &signals, NULL);
	signal(SIGPIPE, SIG_IGN);
	l.signals = signalfd(-1, &signals, SFD_NONBLOCK | SFD_CLOEXEC);
	if (l.signals < 0)
		return fault_set(f, FAULT_IO, "cannot wait for signals: %s", strerror(errno));
	bool is_paused = false;
	while (!read_stop_signal(&l)) {
		struct pollfd p[] = { { .fd = l.signals, .events = POLLIN },
				      { .fd = fd, .events = POLLIN } };
		poll(p, is_paused ? 1 : 2, is_paused ? RETRY_MS : -1);
		if (p[0].revents)
			reap(&l);
		is_paused = p[1].revents && !accept_one(&l);
	}
	stop(&l);
	close(l.signals);
	return 0;
}
