/*
 * Tests of stores moved between machines. LMDB creates a file with the page size of
 * the machine (4, 16 or 64 KiB) and reads it on any other; check, backup, restore
 * and repair must do so, too. An unused page must not matter.
 */
#include "store/upkeep/repair.h"

#include <fcntl.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>
#include <cmocka.h>

#include "cli/workshop/import/machines.h"
#include "store/upkeep/backup.h"
#include "tests/unit/check_help.h"
#include "tests/unit/store_help.h"

/* 0: the real page size of this machine. */
static long page_size;

/* Overrides sysconf() of the C library, also for LMDB. __sysconf() is the original function. */
long __sysconf(int name);
long sysconf(int name)
{
	return name == _SC_PAGESIZE && page_size ? page_size : __sysconf(name);
}

static const long machine[] = { 4096, 16384, 65536 };
#define MACHINES (sizeof machine / sizeof *machine)

static struct verifier own, authority;

static void name_keys(void)
{
	struct fault f;
	struct signer *s = signer_create("fne.example/w0", KEY_ED25519, (uint8_t[32]){ 1 }, &f);

	own = *signer_verifier(s);
	signer_destroy(s);
	s = signer_create("fne.example/members", KEY_ED25519, (uint8_t[32]){ 7 }, &f);
	authority = *signer_verifier(s);
	signer_destroy(s);
}

/* Creates a store in it.dir with one page size, closes it and switches to the other. */
static void move_store(long from, long to)
{
	page_size = from;
	check_set_up(NULL);
	store_close(it.s);
	page_size = to;
}

static void end(void)
{
	it.s = NULL;
	check_tear_down(NULL);
	page_size = 0;
}

static void each_pair(void (*test)(void))
{
	name_keys();
	for (size_t i = 0; i < MACHINES; i++) {
		for (size_t k = 0; k < MACHINES; k++) {
			move_store(machine[i], machine[k]);
			test();
			end();
		}
	}
}

static void all_is_good(enum store_open mode)
{
	struct check_report r;
	struct store *s = must_open(it.dir, mode);

	assert_int_equal(check_it(s, &r), 0);
	if (r.bad)
		fail_msg("%s", it.first);
	assert_true(r.entries >= CHECK_EVENTS + CHECK_TAIL);
	store_close(s);
}

static void check(void)
{
	all_is_good(STORE_DOUBTED);
	all_is_good(STORE_WRITE);
	all_is_good(STORE_DOUBTED);
}

static void a_store_of_any_machine_is_checked(void **state)
{
	(void)state;
	each_pair(check);
}

static void back_up_and_restore(void)
{
	struct backup b = { .authority = &authority, .own = &own };
	char file[4200], folder[4200];
	struct fault f;

	snprintf(file, sizeof file, "%s/saved", it.dir);
	assert_int_equal(mkdir(file, 0700), 0);
	snprintf(file, sizeof file, "%s/saved/data.mdb", it.dir);
	snprintf(folder, sizeof folder, "%s/restored", it.dir);
	if (store_backup(&b, it.dir, file, &f))
		fail_msg("%s", f.text);
	assert_int_equal(mkdir(folder, 0700), 0);
	if (store_restore(&b, file, folder, &f))
		fail_msg("%s", f.text);
	assert_true(b.entries >= CHECK_EVENTS + CHECK_TAIL);
	store_close(must_open(folder, STORE_WRITE));
}

static void a_store_of_any_machine_is_backed_up_and_restored(void **state)
{
	(void)state;
	each_pair(back_up_and_restore);
}

static void tell(void *ctx, const struct fault *sentence)
{
	(void)ctx;
	(void)sentence;
}

static void must_repair(struct repair *r)
{
	struct fault f;

	*r = (struct repair){ .store = it.dir, .own = &own, .authority = &authority,
			      .confirmed = true, .tell = tell };
	if (store_repair(r, &f))
		fail_msg("%s", f.text);
}

/* Overwrites size bytes with zeros. */
static void wipe(off_t at, size_t size)
{
	static const uint8_t zeros[64];
	char path[4200];

	snprintf(path, sizeof path, "%s/data.mdb", it.dir);
	int fd = open(path, O_WRONLY);
	assert_true(size <= sizeof zeros && pwrite(fd, zeros, size, at) == (ssize_t)size);
	close(fd);
}

static void repair(void)
{
	struct repair r;

	must_repair(&r);
	assert_int_equal(r.bad, 0);
	wipe(0, 64);
	must_repair(&r);
	assert_true(r.bad > 0 && r.kept >= CHECK_EVENTS + CHECK_TAIL);
	all_is_good(STORE_DOUBTED);
}

static void a_store_of_any_machine_is_repaired(void **state)
{
	(void)state;
	each_pair(repair);
}

/* The first two pages, which contain the page size, are damaged; it must be found from the
 * others. */
static void a_store_without_its_first_pages_is_repaired(void **state)
{
	struct repair r;
	(void)state;

	name_keys();
	for (size_t i = 0; i < MACHINES; i++) {
		move_store(machine[i], machine[0]);
		wipe(0, 64);
		wipe(machine[i] < 32768 ? machine[i] : 32768, 64);
		must_repair(&r);
		assert_true(r.kept >= CHECK_EVENTS);
		all_is_good(STORE_DOUBTED);
		end();
	}
}

/* --- a page that is neither used nor free --- */

/* Increases the number of pages in the newer meta page, as if one more had been allocated. */
static void lose_page(void)
{
	const size_t size = 4096, last = 16 + 24 + 2 * 48, txnid = last + 8;
	uint64_t number[2], count;
	char path[4200];

	snprintf(path, sizeof path, "%s/data.mdb", it.dir);
	int fd = open(path, O_RDWR);
	for (size_t i = 0; i < 2; i++)
		assert_int_equal(pread(fd, &number[i], 8, (off_t)(i * size + txnid)), 8);
	off_t at = (off_t)((number[1] > number[0]) * size + last);
	assert_int_equal(pread(fd, &count, 8, at), 8);
	count++;
	assert_int_equal(pwrite(fd, &count, 8, at), 8);
	close(fd);
}

static void a_store_with_a_lost_page_is_backed_up(void **state)
{
	struct backup b = { .authority = &authority, .own = &own };
	char file[4200];
	struct fault f;
	(void)state;

	name_keys();
	move_store(4096, 4096);
	snprintf(file, sizeof file, "%s/saved", it.dir);
	assert_int_equal(mkdir(file, 0700), 0);
	snprintf(file, sizeof file, "%s/saved/data.mdb", it.dir);
	if (store_backup(&b, it.dir, file, &f))
		fail_msg("%s", f.text);
	assert_true(b.compact);
	uint64_t bytes = b.bytes;
	lose_page();
	unlink(file);
	if (store_backup(&b, it.dir, file, &f))
		fail_msg("%s", f.text);
	assert_true(!b.compact && b.bytes > bytes);
	assert_true(b.entries >= CHECK_EVENTS + CHECK_TAIL);
	end();
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_store_of_any_machine_is_checked),
		cmocka_unit_test(a_store_of_any_machine_is_backed_up_and_restored),
		cmocka_unit_test(a_store_of_any_machine_is_repaired),
		cmocka_unit_test(a_store_without_its_first_pages_is_repaired),
		cmocka_unit_test(a_store_with_a_lost_page_is_backed_up),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
