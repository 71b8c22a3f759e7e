/* Tests that a full disk is distinguished from a truncated file when a page cannot be read. */
#include "store/db/locks.h"

#include <fcntl.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>
#include <cmocka.h>

#include "tests/unit/store_help.h"

#define LOCK_BYTES (192 + 511 * 64)

/* Runs a process that accesses a mapped page beyond the end of the file; returns its exit code. */
static int end_of(int protection, char said[400])
{
	int out[2], status;

	assert_int_equal(pipe(out), 0);
	pid_t pid = fork();
	if (pid == 0) {
		int fd = open("/tmp", O_RDWR | O_TMPFILE, 0600);
		volatile char *at = mmap(NULL, 4096, protection, MAP_SHARED, fd, 0);

		dup2(out[1], STDERR_FILENO);
		store_guard(NULL);
		if (protection & PROT_WRITE)
			*at = 1;
		else
			_exit(*at);
		_exit(0);
	}
	close(out[1]);
	ssize_t got = read(out[0], said, 399);
	said[got > 0 ? got : 0] = '\0';
	close(out[0]);
	assert_int_equal(waitpid(pid, &status, 0), pid);
	assert_true(WIFEXITED(status));
	return WEXITSTATUS(status);
}

static void test_lost_page(void **state)
{
	char said[400];

	(void)state;
	assert_int_equal(end_of(PROT_READ | PROT_WRITE, said), fault_exit(FAULT_FULL));
	assert_non_null(strstr(said, "Free some space"));
	assert_int_equal(end_of(PROT_READ, said), fault_exit(FAULT_IO));
	assert_non_null(strstr(said, "trac store repair"));
}

/* Reserves the space of the lock file on any file system; existing content must stay. */
static void test_prepare(void **state)
{
	const char *dir = scratch_create();
	char path[4200], was[LOCK_BYTES], is[LOCK_BYTES];
	struct fault f;
	int held;

	(void)state;
	store_close(must_open(dir, STORE_WRITE));
	snprintf(path, sizeof path, "%s/lock.mdb", dir);
	int fd = open(path, O_RDONLY), folder = open(dir, O_RDONLY);
	assert_int_equal(pread(fd, was, sizeof was, 0), sizeof was);
	assert_int_equal(locks_prepare(folder, 512, &held, &f), 0);
	assert_int_equal(pread(fd, is, sizeof is, 0), sizeof is);
	assert_memory_equal(was, is, sizeof was);
	close(held);
	close(fd);
	close(folder);
	scratch_remove(dir);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_lost_page),
		cmocka_unit_test(test_prepare),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
