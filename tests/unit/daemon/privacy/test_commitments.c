/* Tests of commitments for beneficiaries, whose keys can be destroyed. */
#include "daemon/privacy/internal.h"

#include <dirent.h>
#include <fcntl.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cmocka.h>

#include "proto/note/hmac.h"
#include "store/files/keyfile.h"
#include "tests/unit/store_help.h"

static struct settings settings;
static struct privacy privacy;
static struct fault fault;
static const char *dir;
static char path[700];

static void write_key(const char *name, uint8_t first)
{
	const uint8_t key[32] = { first };
	char file[700];

	snprintf(file, sizeof file, "%s/keys/%s", dir, name);
	unlink(file);
	assert_int_equal(keyfile_create(file, key, &fault), 0);
}

static int set_up(void **state)
{
	(void)state;
	privacy = (struct privacy){ .settings = &settings };
	dir = scratch_create();
	snprintf(settings.home, sizeof settings.home, "%s", dir);
	strcpy(settings.network, "fne.example");
	strcpy(settings.member, "alpha");
	snprintf(path, sizeof path, "%s/keys", dir);
	assert_int_equal(mkdir(path, 0700), 0);
	write_key("sign.key", 1);
	assert_non_null(privacy.keys = keys_open(&settings, &fault));
	assert_int_equal(commitments_create(&privacy, &fault), 0);
	return 0;
}

static int tear_down(void **state)
{
	(void)state;
	commitments_destroy(&privacy);
	keys_close(privacy.keys);
	scratch_remove(dir);
	return 0;
}

/* Returns the path of the only file in the folder; NULL if it is empty. */
static const char *key_file(void)
{
	char folder[600];
	struct dirent *e;
	const char *found = NULL;

	snprintf(folder, sizeof folder, "%s/private", dir);
	DIR *d = opendir(folder);
	while ((e = readdir(d))) {
		if (e->d_name[0] == '.')
			continue;
		assert_null(found);
		snprintf(path, sizeof path, "%s/%.80s", folder, e->d_name);
		found = path;
	}
	closedir(d);
	return found;
}

static struct tied make(const uint8_t token[TOKEN_SIZE], uint8_t event)
{
	struct tied t = { .event = { event } };

	assert_int_equal(commitments_make(&privacy, token, &t, &fault), 0);
	return t;
}

static void each_event_has_its_own_commitment(void **state)
{
	uint8_t token[TOKEN_SIZE];
	struct tied list[4], a, b, again;
	struct stat st;

	(void)state;
	assert_int_equal(commitments_draw(&privacy, token, &fault), 0);
	a = make(token, 1);
	b = make(token, 2);
	again = make(token, 1);
	assert_memory_not_equal(a.commitment, b.commitment, COMMITMENT_SIZE);
	assert_memory_equal(a.commitment, again.commitment, COMMITMENT_SIZE);
	/* events without an id never share a commitment */
	assert_memory_not_equal(make(token, 0).commitment, make(token, 0).commitment,
				COMMITMENT_SIZE);
	assert_int_equal(commitments_list(&privacy, token, list, 4, &fault), 4);
	assert_memory_equal(&list[1], &b, sizeof b);
	assert_int_equal(stat(key_file(), &st), 0);
	assert_int_equal(st.st_mode & 0777, 0600);
	/* after a restart */
	commitments_destroy(&privacy);
	assert_int_equal(commitments_create(&privacy, &fault), 0);
	assert_int_equal(commitments_list(&privacy, token, list, 4, &fault), 4);
	assert_memory_equal(&list[0], &a, sizeof a);
}

static int check(uint8_t commitment[COMMITMENT_SIZE])
{
	Trac__MadeAvailable given = TRAC__MADE_AVAILABLE__INIT;
	Trac__Event event = TRAC__EVENT__INIT;

	given.has_commitment = true;
	given.commitment = (ProtobufCBinaryData){ COMMITMENT_SIZE, commitment };
	event.body_case = TRAC__EVENT__BODY_MADE_AVAILABLE;
	event.made_available = &given;
	return keys_check_commitment(privacy.keys, &event, &fault);
}

/* Who writes the hash of a name instead has it refused. */
static void only_own_commitments_are_recorded(void **state)
{
	uint8_t token[TOKEN_SIZE];
	struct hash name;
	struct tied t;

	(void)state;
	assert_int_equal(commitments_draw(&privacy, token, &fault), 0);
	t = make(token, 1);
	assert_int_equal(check(t.commitment), 0);
	hash_bytes("Aline Kowalczyk", 15, &name);
	assert_int_equal(check(name.b), -1);
	/* the signing key was changed, and the next start finds the key for hashes */
	write_key("sign.key", 2);
	keys_close(privacy.keys);
	assert_non_null(privacy.keys = keys_open(&settings, &fault));
	assert_int_equal(check(t.commitment), 0);
}

/* A released version has drawn the key of the first event: its commitment is recorded so. */
static void older_keys_keep_their_commitments(void **state)
{
	uint8_t token[TOKEN_SIZE], key[HMAC_KEY_SIZE] = { 7 }, want[HMAC_SIZE];
	struct tied t;

	(void)state;
	assert_int_equal(commitments_draw(&privacy, token, &fault), 0);
	make(token, 1);
	int fd = open(key_file(), O_WRONLY);
	assert_int_equal(pwrite(fd, key, sizeof key, EVENT_ID_SIZE), sizeof key);
	close(fd);
	t = make(token, 1);
	secret_hmac(key, token, TOKEN_SIZE, want);
	assert_memory_equal(t.commitment, want, sizeof want);
}

/* RFC 4231, test case 2, has a short key, which is padded with zeros as HMAC requires. */
static void it_is_hmac_sha_256(void **state)
{
	static const uint8_t key[HMAC_KEY_SIZE] = "Jefe";
	uint8_t out[HMAC_SIZE], expected[HMAC_SIZE];

	(void)state;
	assert_int_equal(0, hex_read(expected, sizeof expected,
		"5bdcc146bf60754e6a042426089575c75a003f089d2739839dec58b964ec3843"));
	secret_hmac(key, "what do ya want for nothing?", 28, out);
	assert_memory_equal(out, expected, sizeof out);

	struct hmac_key *prepared = hmac_key_create(key);
	for (int use = 0; use < 2; use++) {
		memset(out, 0, sizeof out);
		hmac_compute(prepared, "what do ya want for nothing?", 28, out);
		assert_memory_equal(out, expected, sizeof out);
	}
	hmac_key_free(prepared);
}

static void the_token_is_on_no_disk(void **state)
{
	uint8_t token[TOKEN_SIZE], content[4096];
	char hex[2 * TOKEN_SIZE + 1];

	(void)state;
	assert_int_equal(commitments_draw(&privacy, token, &fault), 0);
	make(token, 1);
	hex_write(hex, token, sizeof token);
	int fd = open(key_file(), O_RDONLY);
	ssize_t size = read(fd, content, sizeof content);
	close(fd);
	assert_int_equal(size, 48);
	assert_null(memmem(content, (size_t)size, token, sizeof token));
	assert_null(strstr(path, hex));
}

/* Keys are overwritten before the file is deleted: a descriptor opened earlier reads zeros. */
static void forgetting_destroys(void **state)
{
	static const uint8_t zero[96];
	uint8_t token[TOKEN_SIZE], content[200];
	struct tied t = { .event = { 3 } };

	(void)state;
	assert_int_equal(commitments_draw(&privacy, token, &fault), 0);
	make(token, 1);
	make(token, 2);
	int fd = open(key_file(), O_RDONLY);
	assert_int_equal(commitments_forget(&privacy, token, &fault), 2);
	assert_null(key_file());
	assert_int_equal(read(fd, content, sizeof content), sizeof zero);
	assert_memory_equal(content, zero, sizeof zero);
	close(fd);
	assert_int_equal(commitments_forget(&privacy, token, &fault), -1);
	assert_int_equal(fault.code, FAULT_ABSENT);
	assert_int_equal(commitments_make(&privacy, token, &t, &fault), -1);
	assert_int_equal(commitments_list(&privacy, token, &t, 1, &fault), -1);
}

/* A power failure after the keys were overwritten, but before the file was deleted. */
static void forgetting_goes_on_past_a_crash(void **state)
{
	uint8_t token[TOKEN_SIZE], zeros[48] = { 0 };
	struct tied t = { .event = { 3 } }, list[4];
	int fd;

	(void)state;
	assert_int_equal(commitments_draw(&privacy, token, &fault), 0);
	make(token, 1);
	make(token, 2);
	fd = open(key_file(), O_WRONLY);
	assert_int_equal(write(fd, zeros, sizeof zeros), sizeof zeros);
	close(fd);
	assert_int_equal(commitments_list(&privacy, token, list, 4, &fault), -1);
	assert_int_equal(fault.code, FAULT_ABSENT);
	assert_null(key_file());
	assert_int_equal(commitments_make(&privacy, token, &t, &fault), -1);
}

static void a_torn_key_is_none(void **state)
{
	uint8_t token[TOKEN_SIZE];
	struct tied list[3], a, b;

	(void)state;
	assert_int_equal(commitments_draw(&privacy, token, &fault), 0);
	a = make(token, 1);
	int fd = open(key_file(), O_WRONLY | O_APPEND);
	assert_int_equal(write(fd, "half a key", 10), 10);
	close(fd);
	assert_int_equal(commitments_list(&privacy, token, list, 3, &fault), 1);
	b = make(token, 2);
	assert_int_equal(commitments_list(&privacy, token, list, 3, &fault), 2);
	assert_memory_equal(&list[0], &a, sizeof a);
	assert_memory_equal(&list[1], &b, sizeof b);
	assert_int_equal(commitments_forget(&privacy, token, &fault), 2);
	assert_null(key_file());
}

static void keys_of_a_token_are_bounded(void **state)
{
	uint8_t token[TOKEN_SIZE];
	struct tied t = { .event = { 0 } };

	(void)state;
	assert_int_equal(commitments_draw(&privacy, token, &fault), 0);
	for (unsigned i = 0; i < TOKEN_KEYS_MAX; i++) {
		t.event[0] = 1;
		t.event[1] = (uint8_t)i;
		t.event[2] = (uint8_t)(i >> 8);
		assert_int_equal(commitments_make(&privacy, token, &t, &fault), 0);
	}
	t.event[0] = 2;
	assert_int_equal(commitments_make(&privacy, token, &t, &fault), -1);
	assert_int_equal(fault.code, FAULT_LIMIT);
	assert_int_equal(commitments_forget(&privacy, token, &fault), TOKEN_KEYS_MAX);
}

#define CASE(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

static void an_alias_is_of_one_name(void **state)
{
	static const struct { const char *one, *other; bool same; } pair[] = {
		{ "1-12", "11-2", false },
		{ "lot 2024 1", "lot 202 41", false },
		{ "Jean-Luc Kowalczyk", "jean luc KOWALCZYK", true },
		{ "M-12", "m12", true },
		{ "1-12", "1 12", true },
	};
	(void)state;
	for (unsigned i = 0; i < sizeof pair / sizeof *pair; i++) {
		struct alias one, other;
		keys_make_alias(privacy.keys, pair[i].one, &one);
		keys_make_alias(privacy.keys, pair[i].other, &other);
		assert_int_equal(strcmp(one.text, other.text) == 0, pair[i].same);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		CASE(each_event_has_its_own_commitment),
		CASE(only_own_commitments_are_recorded),
		CASE(older_keys_keep_their_commitments),
		cmocka_unit_test(it_is_hmac_sha_256),
		CASE(forgetting_goes_on_past_a_crash),
		CASE(the_token_is_on_no_disk),
		CASE(forgetting_destroys),
		CASE(a_torn_key_is_none),
		CASE(an_alias_is_of_one_name),
		CASE(keys_of_a_token_are_bounded),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
