/* Tests of the spawner with the real programs: start, exit, restart, and the end of tracd. */
#include <errno.h>
#include <limits.h>
#include <poll.h>
#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#include <cmocka.h>

#include "daemon/runtime/spawner.h"

#define WAIT_MS 10000

static char folder[PATH_MAX];
static struct spawner s;
static struct fault f;

static void leave(const struct spawned *program)
{
	close(program->fd);
	close(program->said);
}

static int find_folder(void **state)
{
	char self[PATH_MAX - 8];
	const char *given = getenv("TRAC_BIN");
	(void)state;
	signal(SIGPIPE, SIG_IGN);
	if (given) {
		snprintf(folder, sizeof folder, "%s", given);
		return 0;
	}
	ssize_t size = readlink("/proc/self/exe", self, sizeof self - 1);
	self[size > 0 ? size : 0] = '\0';
	*strrchr(self, '/') = '\0';
	snprintf(folder, sizeof folder, "%s/../bin", self);
	return 0;
}

static int start(void **state)
{
	(void)state;
	s = (struct spawner){ .fd = -1, .net_memory_mib = 100 };
	return spawner_start(&s, folder, &f);
}

static int stop(void **state)
{
	(void)state;
	spawner_stop(&s);
	spawner_stop(&s);              /* allowed twice */
	return 0;
}

static bool is_alive(pid_t pid)
{
	return kill(pid, 0) == 0 || errno != ESRCH;
}

static bool ends(pid_t pid)
{
	const struct timespec step = { 0, 10 * 1000000L };
	for (int waited_ms = 0; is_alive(pid); waited_ms += 10) {
		if (waited_ms > WAIT_MS)
			return false;
		nanosleep(&step, NULL);
	}
	return true;
}

/* Whether the other end closes the channel. */
static bool closes(int fd)
{
	struct pollfd p = { .fd = fd, .events = POLLIN };
	char byte;
	return poll(&p, 1, WAIT_MS) == 1 && read(fd, &byte, 1) <= 0;
}

static void both_programs_start_and_start_again(void **state)
{
	const enum spawn_program programs[] = { SPAWN_NET, SPAWN_HTTP };
	(void)state;
	for (int i = 0; i < 2; i++) {
		struct spawned one, other;
		assert_int_equal(spawner_spawn(&s, programs[i], &one, &f), 0);
		assert_true(one.fd >= 0 && is_alive(one.pid));
		assert_int_equal(one.before, 0);
		kill(one.pid, SIGABRT);
		assert_true(closes(one.fd));
		assert_int_equal(spawner_spawn(&s, programs[i], &other, &f), 0);
		assert_true(is_alive(other.pid));
		assert_true(ends(one.pid));    /* no zombie is left */
		assert_true(WIFSIGNALED(other.before) && WTERMSIG(other.before) == SIGABRT);
		leave(&one);
		leave(&other);
	}
}

static void a_new_one_replaces_the_old(void **state)
{
	struct spawned one, other;
	(void)state;
	assert_int_equal(spawner_spawn(&s, SPAWN_NET, &one, &f), 0);
	assert_int_equal(spawner_spawn(&s, SPAWN_NET, &other, &f), 0);
	assert_true(ends(one.pid));
	assert_true(closes(one.fd));
	assert_true(is_alive(other.pid));
	leave(&one);
	leave(&other);
}

static void children_end_with_the_spawner(void **state)
{
	struct spawned net, http;
	(void)state;
	assert_int_equal(spawner_spawn(&s, SPAWN_NET, &net, &f), 0);
	assert_int_equal(spawner_spawn(&s, SPAWN_HTTP, &http, &f), 0);
	spawner_stop(&s);              /* although their channels are still open */
	assert_false(is_alive(net.pid));
	assert_false(is_alive(http.pid));
	leave(&net);
	leave(&http);
}

/* tracd reads the last message of a program, which says why it ended. */
static void what_it_says_is_heard(void **state)
{
	struct spawned net;
	char said[256];
	(void)state;
	assert_int_equal(spawner_spawn(&s, SPAWN_NET, &net, &f), 0);
	/* a message of an unknown type */
	assert_int_equal(write(net.fd, "\0\0\0\1\377", 5), 5);
	ssize_t size = read(net.said, said, sizeof said - 1);
	assert_true(size > 0);
	said[size] = '\0';
	assert_non_null(strstr(said, "tracd-net: bug: invalid message from tracd"));
	leave(&net);
}

#if defined(__has_feature)
#if __has_feature(address_sanitizer)
#define SANITIZED
#endif
#endif
#ifdef __SANITIZE_ADDRESS__
#define SANITIZED
#endif

static void the_memory_limit_is_handed_on(void **state)
{
#ifndef SANITIZED
	const struct timespec step = { 0, 10 * 1000000L };
	char path[64], line[256];
	struct spawned net;
	long limit = 0;
	(void)state;
	assert_int_equal(spawner_spawn(&s, SPAWN_NET, &net, &f), 0);
	snprintf(path, sizeof path, "/proc/%d/limits", (int)net.pid);
	for (int waited_ms = 0; limit != 100 * 1024 * 1024; waited_ms += 10) {
		FILE *in = fopen(path, "r");
		assert_non_null(in);
		while (fgets(line, sizeof line, in))
			sscanf(line, "Max data size %ld", &limit);
		fclose(in);
		assert_true(waited_ms < WAIT_MS);
		nanosleep(&step, NULL);
	}
	leave(&net);
#else
	(void)state;
	print_message("built with a sanitizer: memory is not limited\n");
#endif
}

/* No process may be left after tracd was killed. */
static void all_end_when_tracd_is_killed(void **state)
{
	pid_t pids[3];
	int tell[2];
	(void)state;
	assert_int_equal(pipe(tell), 0);
	pid_t tracd = fork();
	if (tracd == 0) {
		struct spawner mine = { .fd = -1 };
		struct spawned net, http;
		if (spawner_start(&mine, folder, &f) < 0 ||
		    spawner_spawn(&mine, SPAWN_NET, &net, &f) < 0 ||
		    spawner_spawn(&mine, SPAWN_HTTP, &http, &f) < 0)
			_exit(1);
		pids[0] = net.pid;
		pids[1] = http.pid;
		pids[2] = mine.pid;
		if (write(tell[1], pids, sizeof pids) != sizeof pids)
			_exit(1);
		pause();
	}
	close(tell[1]);
	assert_int_equal(read(tell[0], pids, sizeof pids), sizeof pids);
	close(tell[0]);
	kill(tracd, SIGKILL);
	waitpid(tracd, NULL, 0);
	for (int i = 0; i < 3; i++)
		assert_true(ends(pids[i]));
}

static void what_cannot_be_started_is_said(void **state)
{
	struct spawner none = { .fd = -1 };
	struct spawned net;
	(void)state;
	assert_int_equal(spawner_start(&none, "/nonexistent", &f), -1);
	assert_int_equal(f.code, FAULT_CONFIG);
	assert_non_null(strstr(f.text, "cannot run /nonexistent/tracd-net"));
	assert_int_equal(spawner_spawn(&none, SPAWN_NET, &net, &f), -1);
	assert_non_null(strstr(f.text, "the process launcher has exited"));

	kill(s.pid, SIGKILL);
	assert_true(closes(s.fd));
	assert_int_equal(spawner_spawn(&s, SPAWN_NET, &net, &f), -1);
	assert_non_null(strstr(f.text, "Restart tracd"));
}

#define SPAWNER_TEST(t) cmocka_unit_test_setup_teardown(t, start, stop)

int main(void)
{
	const struct CMUnitTest tests[] = {
		SPAWNER_TEST(both_programs_start_and_start_again),
		SPAWNER_TEST(a_new_one_replaces_the_old),
		SPAWNER_TEST(children_end_with_the_spawner),
		SPAWNER_TEST(what_it_says_is_heard),
		SPAWNER_TEST(the_memory_limit_is_handed_on),
		cmocka_unit_test(all_end_when_tracd_is_killed),
		SPAWNER_TEST(what_cannot_be_started_is_said),
	};
	return cmocka_run_group_tests_name("spawner", tests, find_folder, NULL);
}
