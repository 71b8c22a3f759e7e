/* Tests of attachments: upload and download in pieces, permissions, leftovers of a crash. */
#include "daemon/attachments/internal.h"

#include <fcntl.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cmocka.h>

#include "tests/unit/logs.h"
#include "tests/unit/store_help.h"

static struct settings settings;
static struct attachments attachments;
static struct fault fault;
static const char *dir;
static uint8_t bytes[ATTACH_PIECE_MAX + 1000];

static int set_up(void **state)
{
	(void)state;
	attachments = (struct attachments){ .settings = &settings };
	dir = scratch_create();
	snprintf(settings.home, sizeof settings.home, "%s", dir);
	for (size_t i = 0; i < sizeof bytes; i++)
		bytes[i] = (uint8_t)(i * 7 + i / 256);
	assert_int_equal(files_open(&attachments, &fault), 0);
	return 0;
}

static int tear_down(void **state)
{
	(void)state;
	files_close(&attachments);
	scratch_remove(dir);
	return 0;
}

static int add(const struct hash *h, uint64_t size, uint64_t offset, size_t piece)
{
	return attachments_add(&attachments, h, size, offset,
			       (struct span){ bytes + offset, piece }, &fault);
}

static void refused(int rc, enum fault_code code, const char *why)
{
	assert_int_equal(rc, -1);
	if (fault.code != code || !strstr(fault.text, why))
		fail_msg("%s \"%s\" does not say \"%s\"", fault_name(fault.code), fault.text, why);
}

static unsigned files(const char *pattern)
{
	char command[600], line[32] = "";
	FILE *p;

	snprintf(command, sizeof command, "find %s/attachments -name '%s' | wc -l", dir, pattern);
	p = popen(command, "r");
	assert_non_null(fgets(line, sizeof line, p));
	pclose(p);
	return (unsigned)atoi(line);
}

static void a_file_comes_in_pieces(void **state)
{
	uint8_t back[sizeof bytes];
	char path[600];
	struct hash h;
	struct stat st;

	(void)state;
	hash_bytes(bytes, sizeof bytes, &h);
	assert_int_equal(attachments_size(&attachments, &h), -1);
	assert_int_equal(add(&h, sizeof bytes, 0, ATTACH_PIECE_MAX), 0);
	assert_int_equal(attachments_size(&attachments, &h), -1);
	assert_int_equal(attachments_held(&attachments, &h), ATTACH_PIECE_MAX);
	assert_int_equal(files("*.part"), 1);
	assert_int_equal(add(&h, sizeof bytes, ATTACH_PIECE_MAX, 1000), 0);
	assert_int_equal(attachments_size(&attachments, &h), sizeof bytes);
	assert_int_equal(files("*.part"), 0);
	assert_int_equal(attachments_read(&attachments, &h, 0, back, sizeof back, &fault),
			 sizeof back);
	assert_memory_equal(back, bytes, sizeof back);
	assert_int_equal(attachments_read(&attachments, &h, ATTACH_PIECE_MAX, back, 5000, &fault),
			 1000);
	assert_int_equal(attachments_read(&attachments, &h, sizeof bytes, back, 5, &fault), 0);
	assert_int_equal(attachments_read(&attachments, &h, UINT64_MAX, back, 5, &fault), 0);
	snprintf(path, sizeof path, "%s/attachments", dir);
	assert_int_equal(stat(path, &st), 0);
	assert_int_equal(st.st_mode & 0777, 0700);
	/* storing it again is allowed */
	assert_int_equal(add(&h, sizeof bytes, 0, 10), 0);
	assert_int_equal(attachments_size(&attachments, &h), sizeof bytes);
}

static void wrong_bytes_are_no_file(void **state)
{
	struct hash h;

	(void)state;
	hash_bytes(bytes, 100, &h);
	h.b[5] ^= 1;
	refused(add(&h, 100, 0, 100), FAULT_INPUT, "does not match its SHA-256");
	assert_int_equal(files("*"), 1);   /* the folder itself */
	/* a refused upload does not block the correct file */
	hash_bytes(bytes, 100, &h);
	assert_int_equal(add(&h, 100, 0, 100), 0);
}

static void order_and_bounds_are_held(void **state)
{
	struct hash h;

	(void)state;
	hash_bytes(bytes, sizeof bytes, &h);
	refused(add(&h, sizeof bytes, 10, 10), FAULT_INPUT, "again from the start");
	assert_int_equal(add(&h, sizeof bytes, 0, 100), 0);
	refused(add(&h, sizeof bytes, 200, 10), FAULT_INPUT, "but byte 100");
	refused(add(&h, sizeof bytes - 1, 100, 10), FAULT_INPUT, "expected");
	refused(add(&h, sizeof bytes, 100, 0), FAULT_INPUT, "1 to");
	refused(add(&h, sizeof bytes, 100, ATTACH_PIECE_MAX + 1), FAULT_INPUT, "1 to");
	/* refused pieces did not change the upload */
	assert_int_equal(add(&h, sizeof bytes, 100, ATTACH_PIECE_MAX), 0);
	assert_int_equal(add(&h, sizeof bytes, 0, 100), 0);   /* starts again */
	assert_int_equal(attachments_held(&attachments, &h), 100);
	h.b[0] ^= 1;
	refused(add(&h, 0, 0, 1), FAULT_INPUT, "empty");
	refused(add(&h, ATTACHMENT_BYTES_MAX + 1, 0, 1), FAULT_LIMIT, "at most");
	refused(add(&h, 10, 0, 11), FAULT_INPUT, "end within the file");
	assert_int_equal(files("*.part"), 1);
}

static void many_files_come_at_once(void **state)
{
	const struct span twice[] = { { bytes, 100 }, { bytes, 200 }, { bytes, 100 } };
	const struct span large[] = { { bytes, 400 }, { bytes, ATTACH_PIECE_MAX + 1 } };
	struct hash h;

	(void)state;
	/* one of them is on its way in pieces */
	hash_bytes(bytes, 200, &h);
	assert_int_equal(add(&h, 200, 0, 10), 0);
	assert_int_equal(attachments_add_all(&attachments, twice, 3, &fault), 0);
	assert_int_equal(attachments_size(&attachments, &h), 200);
	assert_int_equal(files("*"), 1 + 2);
	refused(attachments_add_all(&attachments, large, 2, &fault), FAULT_INPUT, "1 to");
	assert_int_equal(files("*.part"), 0);
	hash_bytes(bytes, 400, &h);
	assert_int_equal(attachments_size(&attachments, &h), 400);
}

/* The number of parallel uploads is limited; a running one is never dropped for a new one. */
static void uploads_are_bounded(void **state)
{
	struct hash h = { { 0 } };
	unsigned taken = 0;

	(void)state;
	while (taken < 1000 && add(&h, 1000, 0, 10) == 0) {
		h.b[0] = (uint8_t)++taken;
		h.b[1] = (uint8_t)(taken >> 8);
	}
	assert_in_range(taken, 8, 64);
	assert_int_equal(fault.code, FAULT_BUSY);
}

static void a_start_removes_halves(void **state)
{
	struct hash half, whole;
	char path[700];

	(void)state;
	hash_bytes(bytes, 100, &whole);
	hash_bytes(bytes, 1000, &half);
	assert_int_equal(add(&whole, 100, 0, 100), 0);
	assert_int_equal(add(&half, 1000, 0, 10), 0);
	files_close(&attachments);
	assert_int_equal(files("*.part"), 0);
	/* a partial file as left by a crash */
	snprintf(path, sizeof path, "%s/attachments/0123.part", dir);
	close(open(path, O_WRONLY | O_CREAT, 0600));
	assert_int_equal(files_open(&attachments, &fault), 0);
	assert_int_equal(files("*.part"), 0);
	assert_int_equal(attachments_size(&attachments, &whole), 100);
}

static void others_may_not_read_the_folder(void **state)
{
	char path[600];

	(void)state;
	files_close(&attachments);
	snprintf(path, sizeof path, "%s/attachments", dir);
	chmod(path, 0750);
	refused(files_open(&attachments, &fault), FAULT_CONFIG, "0700");
}

static void readers_are_members_that_were_named(void **state)
{
	struct test_network net;
	struct test_member a, b;
	struct readers r;
	struct hash h;

	(void)state;
	test_network_init(&net, "fne.example", 1);
	test_network_admit(&net, &a, "alpha", TRAC__ROLE__WORKSHOP, 2);
	test_network_admit(&net, &b, "beta", TRAC__ROLE__WORKSHOP, 3);
	attachments.registry = net.registry;
	hash_bytes(bytes, 100, &h);
	refused(attachments_share(&attachments, &h, "alpha", false, &fault), FAULT_ABSENT, "does not have");
	assert_int_equal(add(&h, 100, 0, 100), 0);
	refused(attachments_share(&attachments, &h, "gamma", false, &fault), FAULT_ABSENT, "not a member");
	refused(attachments_share(&attachments, &h, "../x", false, &fault), FAULT_INPUT, "name");
	assert_false(attachments_may_read(&attachments, &h, "alpha"));
	assert_int_equal(attachments_share(&attachments, &h, "alpha", false, &fault), 0);
	assert_int_equal(attachments_share(&attachments, &h, "beta", false, &fault), 0);
	assert_int_equal(attachments_share(&attachments, &h, "beta", false, &fault), 0);
	assert_int_equal(attachments_readers(&attachments, &h, &r, &fault), 0);
	assert_int_equal(r.count, 2);
	assert_true(attachments_may_read(&attachments, &h, "beta"));
	assert_false(attachments_may_read(&attachments, &h, "bet"));
	/* permissions survive a restart, and their file is not listed as an attachment */
	files_close(&attachments);
	assert_int_equal(files_open(&attachments, &fault), 0);
	assert_true(attachments_may_read(&attachments, &h, "alpha"));
	assert_int_equal(attachments_share(&attachments, &h, "alpha", true, &fault), 0);
	assert_false(attachments_may_read(&attachments, &h, "alpha"));
	assert_true(attachments_may_read(&attachments, &h, "beta"));
	test_member_clear(&a);
	test_member_clear(&b);
	test_network_clear(&net);
}

static void the_list_is_in_order_and_in_pages(void **state)
{
	struct hash h, after = { { 0 } }, page[3];
	int total = 0, got;

	(void)state;
	for (size_t size = 1; size <= 8; size++) {
		hash_bytes(bytes, size, &h);
		assert_int_equal(add(&h, size, 0, size), 0);
	}
	while ((got = attachments_list(&attachments, &after, page, 3, &fault)) > 0) {
		for (int i = 0; i < got; i++) {
			assert_true(memcmp(after.b, page[i].b, HASH_SIZE) < 0);
			after = page[i];
			assert_true(attachments_size(&attachments, &page[i]) > 0);
		}
		total += got;
	}
	assert_int_equal(got, 0);
	assert_int_equal(total, 8);
}

#define CASE(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

int main(void)
{
	const struct CMUnitTest tests[] = {
		CASE(a_file_comes_in_pieces),
		CASE(wrong_bytes_are_no_file),
		CASE(order_and_bounds_are_held),
		CASE(many_files_come_at_once),
		CASE(uploads_are_bounded),
		CASE(a_start_removes_halves),
		CASE(others_may_not_read_the_folder),
		CASE(readers_are_members_that_were_named),
		CASE(the_list_is_in_order_and_in_pages),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
