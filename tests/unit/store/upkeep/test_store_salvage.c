/* Tests of the repair of files that LMDB cannot read: what is good in their pages is kept. */
/* cost: light short */
#include <fcntl.h>
#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>
#include <cmocka.h>

#include "cli/core/review/review.h"
#include "store/upkeep/aside.h"
#include "tests/short.h"
#include "tests/unit/check_help.h"
#include "tests/unit/repair_help.h"
#include "tests/unit/store_help.h"

#define FLIPS (is_short_run ? 12 : 40)
#define HANG_SECONDS 60

/* Damages a row, so that the store can only be salvaged. */
static void spoil_logs(struct txn *t)
{
	static const char row[] = "ofne.example/w1";

	txn_put(t, TABLE_LOGS, (struct span){ (const uint8_t *)row, sizeof row - 1 },
		(struct span){ (const uint8_t *)"\0\0\0", 3 });
}

/* Rows are collected from the pages, and the hashes among them tell which entries are good. */
static void a_salvaged_log_is_cut_at_its_first_bad_entry(void **state)
{
	uint32_t log = it.w.log[1];
	struct repair r;
	(void)state;

	harm_entry(log, 40);
	struct txn *t = must_begin(it.s, true);
	spoil_logs(t);
	must_commit(t);
	store_close(it.s);
	must_repair(&r, true);
	assert_true(was_told("the rows of a log are damaged"));
	it.s = must_open(it.dir, STORE_WRITE);
	all_is_good(it.s);
	assert_int_equal(size_of(log), 40);
}

/* An entry of the greatest size is one, too. */
static void the_largest_entry_is_kept(void **state)
{
	static uint8_t bytes[ENTRY_SIZE_MAX];
	const struct buffer large = { .data = bytes, .used = sizeof bytes };
	const struct span entry = { bytes, sizeof bytes };
	const uint32_t log = it.w.log[0];
	const uint64_t held = size_of(log);
	struct repair r;
	(void)state;

	struct txn *t = must_begin(it.s, true);
	assert_int_equal(log_append(t, log, &entry, 1, NULL), 0);
	spoil_logs(t);
	must_commit(t);
	store_close(it.s);
	must_repair(&r, true);
	it.s = must_open(it.dir, STORE_WRITE);
	t = must_begin(it.s, false);
	assert_true(is_entry(t, log, held, &large));
	txn_abort(t);
}

/* --- flipped bits in the file --- */

struct harm {
	uint8_t *data;
	size_t size;
	char path[4200];
	uint64_t fetched, lost, repaired;
};

static void file_write(const struct harm *h)
{
	int fd = open(h->path, O_WRONLY | O_CREAT | O_TRUNC, 0600);

	assert_int_equal(write(fd, h->data, h->size), h->size);
	close(fd);
}

/* Entries must equal the recorded ones; of the own log only reported ones may be missing. */
static bool is_true(const struct repair *r)
{
	struct txn *t = must_begin(it.s, false);
	uint32_t own_log = it.w.log[0], aside = aside_find(t, "fne.example/w0");
	uint64_t missing = 0, waiting = aside ? log_size(t, aside) : 0;
	bool good = true;

	for (unsigned i = 0; i < it.w.count; i++) {
		const struct position at = it.w.item[i].at;
		bool same = is_entry(t, at.log, at.index, &it.w.item[i].bytes);
		bool held = at.index < log_size(t, at.log);
		if (held && !same && (at.log != own_log || r->lost == 0))
			good = false;
		missing += !held && at.log == own_log;
	}
	txn_abort(t);
	for (unsigned i = 0; i < told_count && (!good || missing > waiting); i++)
		dprintf(2, "%s\n", told[i]);
	return good && missing <= waiting + r->lost + r->fetched;
}

/* Runs in a child. Returns 0 if the store is good, else a code for the problem. */
static int repaired(uint64_t out[3])
{
	struct check_report report = { .tell = NULL };   /* signatures are not checked */
	struct repair r;
	struct fault f;

	alarm(HANG_SECONDS);
	if (repair_it(&r, true, &f)) {
		dprintf(2, "%s\n", f.text);
		return 2;
	}
	it.s = store_open(it.dir, STORE_DOUBTED, &f);
	if (!it.s) {
		dprintf(2, "%s\n", f.text);
		return 3;
	}
	if (store_check(it.s, &report, &f) || report.bad)
		return 4;
	out[0] = r.fetched;
	out[1] = r.lost;
	out[2] = r.bad > 0;
	return is_true(&r) ? 0 : 5;
}

static void flip_one(struct harm *h, size_t at, uint8_t bit)
{
	uint64_t out[3] = { 0 };
	int pipe_fd[2], status;

	h->data[at] ^= bit;
	file_write(h);
	h->data[at] ^= bit;
	assert_int_equal(pipe(pipe_fd), 0);
	pid_t pid = fork();
	if (pid == 0) {
		signal(SIGSEGV, SIG_DFL);
		signal(SIGBUS, SIG_DFL);
		signal(SIGABRT, SIG_DFL);
		int rc = repaired(out);
		_exit(write(pipe_fd[1], out, sizeof out) == sizeof out ? rc : 9);
	}
	assert_int_equal(waitpid(pid, &status, 0), pid);
	if (!WIFEXITED(status) || WEXITSTATUS(status) != 0)
		fail_msg("bit %u of byte %zu: status %x", bit, at, (unsigned)status);
	assert_int_equal(read(pipe_fd[0], out, sizeof out), sizeof out);
	close(pipe_fd[0]);
	close(pipe_fd[1]);
	h->fetched += out[0];
	h->lost += out[1];
	h->repaired += out[2];
	char aside[4300];
	snprintf(aside, sizeof aside, "%s/aside/data-1.mdb", it.dir);
	unlink(aside);
}

static void any_flipped_bit_is_repaired(void **state)
{
	struct harm h = { .fetched = 0 };
	struct stat st;
	(void)state;

	store_close(it.s);
	snprintf(h.path, sizeof h.path, "%s/data.mdb", it.dir);
	int fd = open(h.path, O_RDONLY);
	assert_int_equal(fstat(fd, &st), 0);
	h.size = (size_t)st.st_size;
	h.data = malloc(h.size);
	assert_int_equal(read(fd, h.data, h.size), h.size);
	close(fd);
	dice_seed(getenv("FLIP_SEED") ? strtoull(getenv("FLIP_SEED"), NULL, 10) : 5);
	for (int i = 0; i < FLIPS; i++) {
		size_t page = (size_t)dice(h.size / 4096) * 4096;
		flip_one(&h, page + (size_t)dice(i % 2 ? 64 : 4096), (uint8_t)(1u << dice(8)));
	}
	printf("%d bits: %llu repairs, %llu entries to be fetched, %llu lost\n", FLIPS,
	       (unsigned long long)h.repaired, (unsigned long long)h.fetched,
	       (unsigned long long)h.lost);
	assert_true(h.repaired > FLIPS / 4);
	/* a page holds dozens of entries: one bit must cost no more than a page and the rest of
	 * one log */
	assert_true(h.fetched < h.repaired * CHECK_EVENTS / 4 && h.lost <= h.repaired);
	file_write(&h);
	free(h.data);
	it.s = must_open(it.dir, STORE_WRITE);
}

int main(void)
{
#define TEST(x) cmocka_unit_test_setup_teardown(x, repair_set_up, check_tear_down)
	const struct CMUnitTest tests[] = {
		TEST(a_salvaged_log_is_cut_at_its_first_bad_entry),
		TEST(the_largest_entry_is_kept),
		TEST(any_flipped_bit_is_repaired),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
