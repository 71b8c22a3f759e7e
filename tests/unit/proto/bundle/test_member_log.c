/* Tests of the member log that a process keeps between the answers of its own tracd. */
#include "proto/bundle/member_log.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "proto/wire/unpack.h"
#include "tests/unit/logs.h"

#define NETWORK "fne.example"

struct net {
	struct test_network n;
	struct test_member hub, alpha;
	struct member_log *kept;
	struct buffer bytes;
};

static int setup(void **state)
{
	struct net *t = calloc(1, sizeof *t);
	test_network_init(&t->n, NETWORK, 1);
	test_network_admit(&t->n, &t->hub, "hub", TRAC__ROLE__HUB, 2);
	test_network_admit(&t->n, &t->alpha, "alpha", TRAC__ROLE__WORKSHOP, 3);
	ram_log_append(&t->alpha.log, "event", 5);
	t->alpha.signed_size = 1;
	buffer_init(&t->bytes, BUNDLE_BYTES_MAX);
	*state = t;
	return 0;
}

static int teardown(void **state)
{
	struct net *t = *state;
	member_log_release(t->kept);
	buffer_clear(&t->bytes);
	test_member_clear(&t->hub);
	test_member_clear(&t->alpha);
	test_network_clear(&t->n);
	free(t);
	return 0;
}

static const uint8_t *authority(const struct net *t)
{
	return t->n.authority.member.key.key;
}

/* Writes the answer that tracd gives now to t->bytes, after `edit` has changed its member log. */
static void answer(struct net *t, void (*edit)(Trac__ProvedLog *))
{
	struct fault f;
	buffer_reset(&t->bytes);
	test_bundle(&t->n, &(struct test_member *){ &t->alpha }, 1, &t->bytes);
	Trac__Bundle *b = unpack(&trac__bundle__descriptor, SPAN(t->bytes), UNPACK_STRICT, &f);
	if (edit)
		edit(b->members);
	buffer_reset(&t->bytes);
	pack(b, &t->bytes);
	unpack_free(b);
}

static void omit_entries(Trac__ProvedLog *log)
{
	log->n_entry = 0;
}

static void forge_signature(Trac__ProvedLog *log)
{
	uint8_t *digit = &log->checkpoint.data[log->checkpoint.len - 10];
	*digit = *digit == 'A' ? 'B' : 'A';
}

static void damage_entry(Trac__ProvedLog *log)
{
	log->entry[2]->bytes.data[log->entry[2]->bytes.len - 1] ^= 1;
}

static int open_own(struct net *t, struct opened_bundle *b)
{
	struct fault f;
	return bundle_open_own(b, SPAN(t->bytes), authority(t), true, &t->kept, &f);
}

static void keep_members(struct net *t)
{
	struct opened_bundle b;
	answer(t, NULL);
	assert_int_equal(open_own(t, &b), 0);
	bundle_clear(&b);
}

static void later_answers_borrow_the_registry(void **state)
{
	struct net *t = *state;
	struct buffer whole = { .max = BUNDLE_BYTES_MAX };
	struct opened_bundle b;
	keep_members(t);
	const struct registry *first = t->kept->registry;
	answer(t, omit_entries);
	assert_int_equal(open_own(t, &b), 0);
	assert_ptr_equal(b.registry, first);
	pack(b.message, &whole);
	bundle_clear(&b);

	answer(t, NULL);
	assert_true(span_equal(SPAN(whole), SPAN(t->bytes)));
	assert_int_equal(open_own(t, &b), 0);
	assert_ptr_equal(b.registry, first);
	bundle_clear(&b);
	buffer_clear(&whole);
}

static void a_new_log_replaces_the_kept_one(void **state)
{
	struct net *t = *state;
	struct opened_bundle before, after;
	answer(t, NULL);
	assert_int_equal(open_own(t, &before), 0);
	test_network_revoke(&t->n, "alpha", 0);
	answer(t, NULL);
	assert_int_equal(open_own(t, &after), 0);
	assert_int_equal(after.entry[0].proof, LINE_REVOKED);
	assert_true(member_may_link(registry_by_name(before.registry, "alpha")));
	bundle_clear(&before);
	bundle_clear(&after);
}

static void the_kept_log_excuses_no_other_check(void **state)
{
	struct net *t = *state;
	struct opened_bundle b;
	struct fault f;
	keep_members(t);
	answer(t, forge_signature);
	assert_int_equal(open_own(t, &b), -1);

	keep_members(t);
	assert_int_equal(
		bundle_open_own(&b, SPAN(t->bytes), t->hub.member.key.key, true, &t->kept, &f), -1);

	keep_members(t);
	test_network_revoke(&t->n, "alpha", 0);
	answer(t, omit_entries);
	assert_int_equal(open_own(t, &b), -1);
}

static void a_copy_is_verified_before_its_use(void **state)
{
	struct net *t = *state;
	struct buffer packed = { .max = BUNDLE_BYTES_MAX };
	struct opened_bundle b;
	struct fault f;
	keep_members(t);
	damage_entry(t->kept->message);
	pack(t->kept->message, &packed);
	member_log_release(t->kept);
	t->kept = member_log_read(&packed, &f);
	assert_non_null(t->kept);
	answer(t, omit_entries);
	assert_int_equal(open_own(t, &b), -1);
	assert_null(t->kept);
}

/* The authority signs an admission whose request has a signature by the wrong key. */
static void admit_with_forged_request(struct net *t)
{
	struct buffer note = { .max = NOTE_BYTES_MAX }, statement = { .max = ENTRY_SIZE_MAX };
	char network[NETWORK_MAX + 1];
	struct test_member beta;
	struct petition p;
	struct fault f;
	assert_int_equal(delegate_write(&statement, "hub", "44", 1, (char *[]){ "67" }, 1, &f), 0);
	test_network_say(&t->n, &statement);
	buffer_reset(&statement);
	test_member_init(&beta, NETWORK, "beta", TRAC__ROLE__WORKSHOP, 4);
	strcpy(beta.member.commune, "67482");
	if (petition_write(&note, NETWORK, registry_by_name(t->n.registry, "hub"), &beta.member,
			   t->alpha.signer, &f)
	    || petition_open(SPAN(note), network, &p, &f) || petition_admit(&statement, &p, 1, &f))
		fail_msg("%s", f.text);
	ram_log_append(&t->n.members, statement.data, statement.used);
	test_member_clear(&beta);
	buffer_clear(&statement);
	buffer_clear(&note);
}

static void only_own_answers_skip_the_signatures_of_hubs(void **state)
{
	struct net *t = *state;
	struct opened_bundle b;
	struct fault f;
	admit_with_forged_request(t);
	answer(t, NULL);
	assert_int_equal(bundle_open_own(&b, SPAN(t->bytes), authority(t), false, &t->kept, &f),
			 -1);
	keep_members(t);
	const struct span admission = t->n.members.entry[ram_log_size(&t->n.members) - 1];
	assert_int_equal(bundle_open(&b, SPAN(t->bytes), authority(t), &f), -1);
	assert_non_null(strstr(f.text, "not signed by the key of hub"));
	assert_int_equal(bundle_open_in_place(&b, SPAN(t->bytes), authority(t), &f), -1);
	assert_non_null(strstr(f.text, "not signed by the key of hub"));
	assert_int_equal(registry_apply(t->n.registry, registry_size(t->n.registry), admission, &f),
			 -1);
}

#define NET_TEST(name) cmocka_unit_test_setup_teardown(name, setup, teardown)

int main(void)
{
	const struct CMUnitTest tests[] = {
		NET_TEST(later_answers_borrow_the_registry),
		NET_TEST(a_new_log_replaces_the_kept_one),
		NET_TEST(the_kept_log_excuses_no_other_check),
		NET_TEST(a_copy_is_verified_before_its_use),
		NET_TEST(only_own_answers_skip_the_signatures_of_hubs),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
