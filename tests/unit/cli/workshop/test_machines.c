/* Tests of the grouping of files by machine. */

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include <cmocka.h>

#include "cli/workshop/import/import.h"
#include "cli/workshop/import/machine_import.h"
#define OWN "tests/vectors/bench/vm-elitebook"

static struct files read_folder(const char *path)
{
	struct files l = { 0 };
	struct fault f;
	if (files_add(&l, path, &f) < 0)
		fail_msg("%s: %s", path, f.text);
	return l;
}

static struct machines find(struct files *l)
{
	struct machines m;
	struct fault f;
	if (machines_find(l, &m, &f) < 0)
		fail_msg("%s", f.text);
	return m;
}

static const struct report_disk *disk(const struct machine *m, const char *serial)
{
	for (unsigned i = 0; i < m->all.disk_count; i++) {
		if (!strcmp(m->all.disk[i].serial, serial))
			return &m->all.disk[i];
	}
	fail_msg("no disk %s", serial);
	return NULL;
}

static void test_one_machine(void **state)
{
	(void)state;
	struct files l = read_folder(OWN);
	struct machines m = find(&l);
	assert_int_equal(l.count, 10);
	assert_int_equal(m.count, 1);
	const struct machine *one = &m.at[0];
	/* all except the report about a disk that smartctl could not read */
	assert_int_equal(one->file_count, 9);
	assert_int_equal(one->all.disk_count, 5);
	/* each value comes from the tool with the best data */
	assert_string_equal(disk(one, "S21HNXAG512345X")->model, "SAMSUNG MZ7LN256HCHP-000L7");
	assert_int_equal(disk(one, "S21HNXAG512345X")->capacity_bytes, 67108864);
	assert_int_equal(disk(one, "S21HNXAG512345X")->type, TRAC__MEDIUM_TYPE__SSD);
	assert_int_equal(disk(one, "WX71A5512345")->interface, TRAC__MEDIUM_INTERFACE__SATA);
	assert_int_equal(disk(one, "5VE0BAD7")->type, TRAC__MEDIUM_TYPE__HDD);
	assert_int_equal(disk(one, "5VE0BAD7")->capacity_bytes, 33554432);
	assert_true(one->all.time.known);
	machines_clear(&m);
	files_clear(&l);
}

static struct fields said(const struct machine *m)
{
	struct fields l = { 0 };
	struct fault f;
	assert_int_equal(identified_fields(&m->all, &l, &f), 0);
	assert_int_equal(device_fields(&m->all.device, &l, &f), 0);
	return l;
}

static void assert_same(const struct machine *a, const struct machine *b)
{
	struct fields x = said(a), y = said(b);
	assert_int_equal(x.count, y.count);
	for (unsigned i = 0; i < x.count; i++) {
		assert_string_equal(x.at[i].name, y.at[i].name);
		assert_string_equal(x.at[i].value, y.at[i].value);
	}
	fields_clear(&x);
	fields_clear(&y);
}

/* The order of the files does not change the event. */
static void test_any_order(void **state)
{
	(void)state;
	struct files l = read_folder(OWN), turned = read_folder(OWN);
	for (unsigned i = 0, k = turned.count - 1; i < k; i++, k--) {
		struct import_file file = turned.at[i];
		turned.at[i] = turned.at[k];
		turned.at[k] = file;
	}
	struct machines a = find(&l), b = find(&turned);
	assert_int_equal(a.count, b.count);
	assert_same(&a.at[0], &b.at[0]);
	for (unsigned i = 0; i < a.at[0].file_count; i++)
		assert_true(hash_equal(&l.at[a.at[0].file[i]].hash,
				       &turned.at[b.at[0].file[i]].hash));
	machines_clear(&a);
	machines_clear(&b);
	files_clear(&l);
	files_clear(&turned);
}

/* A second machine in the same folder, whose disks have the same device names sda and sdb. */
static struct import_file other_machine(unsigned folder, const char *serial,
					const char *disk_serial)
{
	char text[1000];
	struct fault f;
	struct import_file file = { .path = strdup("/other"), .folder = folder };
	snprintf(text, sizeof text, "{\"action\": \"inventory\", \"content\": {\"bios\": {\"ssn\": "
		 "\"%s\", \"smanufacturer\": \"Dell Inc.\"}, \"storages\": [{\"name\": \"sda\", "
		 "\"serial\": \"%s\", \"disksize\": 500}]}}", serial, disk_serial);
	const struct span bytes = { (const uint8_t *)text, strlen(text) };
	assert_int_equal(import_file_read(&file, bytes, &f), 0);
	return file;
}

static void add(struct files *l, struct import_file file)
{
	l->at = realloc(l->at, (l->count + 1) * sizeof *l->at);
	l->room = l->count + 1;
	l->at[l->count++] = file;
}

static void test_two_machines(void **state)
{
	struct report_disk sda = { .serial = "WX71A5512345" };
	bool several;
	(void)state;
	struct files l = read_folder(OWN);
	add(&l, other_machine(l.at[0].folder, "7XK2LQ2", "Z1W0ABCD9"));
	struct machines m = find(&l);
	assert_int_equal(m.count, 2);
	const struct machine *owner = machine_with(&m, l.at[0].folder, &sda, &several, NULL);
	assert_non_null(owner);
	assert_string_equal(owner->all.device.serial, "5CG7TEST0V");
	/* another folder is a separate bench */
	assert_null(machine_with(&m, l.at[0].folder + 1, &sda, &several, NULL));
	machines_clear(&m);
	files_clear(&l);
}

static void test_disk_of_two_machines(void **state)
{
	struct report_disk sda = { .serial = "WX71A5512345" };
	bool several;
	(void)state;
	struct files l = read_folder(OWN);
	add(&l, other_machine(l.at[0].folder, "7XK2LQ2", "WX71A5512345"));
	struct machines m = find(&l);
	assert_int_equal(m.count, 2);
	assert_null(machine_with(&m, l.at[0].folder, &sda, &several, NULL));
	assert_true(several);
	/* reports about that disk match neither machine: they wait, with the reason */
	unsigned waiting = 0;
	for (unsigned i = 0; i < l.count; i++)
		waiting += strstr(l.at[i].fault.text, "several machines") != NULL;
	assert_true(waiting >= 2);
	machines_clear(&m);
	files_clear(&l);
}

static void test_same_device(void **state)
{
	struct found_device a = { .serial = "5CG7TEST0V", .maker = "HP", .uuid = "" };
	struct found_device b = { .serial = "5cg7test0v", .maker = "Hewlett-Packard" };
	(void)state;
	assert_true(device_same(&a, &b));
	memcpy(b.maker, "Dell Inc.", 10);
	assert_false(device_same(&a, &b));
	/* two different serials separate machines, whatever else is equal */
	memcpy(b.serial, "5CG7TEST1W", 11);
	memcpy(a.board_serial, "PGEXX018J8F0TE", 15);
	memcpy(b.board_serial, "PGEXX018J8F0TE", 15);
	assert_false(device_same(&a, &b));
	b.serial[0] = '\0';
	assert_true(device_same(&a, &b));
	/* nor does one serial make two machines one */
	memcpy(b.serial, a.serial, sizeof b.serial);
	memcpy(b.maker, "HP", 3);
	memcpy(a.uuid, "4c4c4544-004b-3110-804c-b6c04f545401", 37);
	memcpy(b.uuid, "44454C4C-4B00-1031-804C-B6C04F545401", 37);
	assert_true(device_same(&a, &b));
	b.uuid[35] = '2';
	assert_false(device_same(&a, &b));
}

/* The serial agrees in each row; the rest says whether it is one disk. */
static void test_one_disk(void **state)
{
	static const struct {
		struct report_disk a, b;
		enum medium_match match;
	} row[] = {
		{ { .model = "WDC WD10EZEX-08WN4A0", .capacity_bytes = 1000204886016 },
		  { .model = "WD10EZEX-08W", .capacity_bytes = 931000000000, .capacity_rough = 1 },
		  MEDIUM_SAME },
		{ { .capacity_bytes = 1000204886016 }, { .capacity_bytes = 320072933376 },
		  MEDIUM_CLASH },
		/* 931 GB in the wrong unit */
		{ { .capacity_bytes = 1000204886016 }, { .capacity_bytes = 931 }, MEDIUM_SAME },
		{ { .model = "WDC WD10EZEX-08WN4A0" }, { .model = "USB 3.0 Device" }, MEDIUM_SAME },
		{ { .model = "MZ7LN256HMJP" }, { .model = "Samsung" }, MEDIUM_SAME },
		{ { .model = "CT240BX500SSD1" }, { .model = "CT480BX500SSD1" }, MEDIUM_CLASH },
		{ { .wwn = "5000c500a1b2c3d7" }, { .wwn = "5000c500a1b2c3d5" }, MEDIUM_SAME },
		{ { .wwn = "5000c500a1b2c3d7" }, { .wwn = "5000c500ffb2c3d7" }, MEDIUM_CLASH },
	};
	(void)state;
	for (size_t i = 0; i < sizeof row / sizeof *row; i++) {
		struct report_disk a = row[i].a, b = row[i].b;
		memcpy(a.serial, "WCC6YTEST1", 11);
		memcpy(b.serial, "wcc6ytest1", 11);
		assert_int_equal(medium_compare(&a, &b), row[i].match);
		assert_int_equal(medium_compare(&b, &a), row[i].match);
	}
}

/* The id by which such an event is known now. */
static const uint8_t *id_of(const char *member, unsigned files, const struct found_time *t)
{
	static struct made_id id[8];
	static unsigned next;
	const struct hash h[2] = { { { 1 } }, { { 2 } } };
	struct made_id *one = &id[next++ % 8];
	one->count = 0;
	files_id_add(member, "identified", h, files, t, one);
	return one->way[one->count - 1];
}

static void test_ids(void **state)
{
	static const uint8_t zeros[6];
	struct found_time t = { .known = true }, none = { .known = false };
	(void)state;
	t.at = (struct civil){ .year = 2026, .month = 11, .day = 22 };
	const uint8_t *a = id_of("alpha", 2, &t);
	assert_memory_equal(a, id_of("alpha", 2, &t), EVENT_ID_SIZE);
	assert_memory_not_equal(a, id_of("beta", 2, &t), EVENT_ID_SIZE);
	assert_memory_equal(a, id_of("beta", 2, &t), 6);      /* the time */
	assert_memory_not_equal(a, id_of("alpha", 1, &t), EVENT_ID_SIZE);
	/* tracd leaves these bytes as they are, so they must not be of the hash */
	assert_memory_equal(id_of("alpha", 2, &none), zeros, sizeof zeros);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_one_machine),
		cmocka_unit_test(test_any_order),
		cmocka_unit_test(test_two_machines),
		cmocka_unit_test(test_disk_of_two_machines),
		cmocka_unit_test(test_same_device),
		cmocka_unit_test(test_one_disk),
		cmocka_unit_test(test_ids),
	};
	return cmocka_run_group_tests_name("import_match", tests, NULL, NULL);
}
