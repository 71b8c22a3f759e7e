/* Tests of the attestations that no honest node produces: other signers, other entries under the
 * same references, and damage. tests/net/verify covers the rest. */
#include "proto/bundle/completeness.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>

#include <cmocka.h>

#include "tests/unit/logs.h"

#define NETWORK "fne.example"
#define ENTRIES 3

struct net {
	struct test_network network;
	struct test_member lille, metz, alpha;
	struct buffer text;
};

static int net_setup(void **state)
{
	struct net *t = calloc(1, sizeof *t);
	assert_non_null(t);
	test_network_init(&t->network, NETWORK, 1);
	test_network_admit(&t->network, &t->lille, "lille", TRAC__ROLE__HUB, 2);
	test_network_admit(&t->network, &t->metz, "metz", TRAC__ROLE__HUB, 4);
	test_network_admit(&t->network, &t->alpha, "alpha", TRAC__ROLE__WORKSHOP, 6);
	for (unsigned i = 0; i < ENTRIES; i++)
		ram_log_append(&t->alpha.log, &"abc"[i], 1);
	t->alpha.signed_size = ENTRIES;
	buffer_init(&t->text, ATTESTATIONS_BYTES_MAX);
	*state = t;
	return 0;
}

static int net_teardown(void **state)
{
	struct net *t = *state;
	test_member_clear(&t->lille);
	test_member_clear(&t->metz);
	test_member_clear(&t->alpha);
	test_network_clear(&t->network);
	buffer_clear(&t->text);
	free(t);
	return 0;
}

/* Adds an attestation that the entries of alpha are these characters. */
static void attest(struct net *t, const struct test_member *by, const char *entries)
{
	struct attestation a = { .time_s = 1798272900 };
	struct attested_log *l = attestation_log(&a, NETWORK "/alpha");
	struct frontier tree;
	snprintf(a.hub, sizeof a.hub, NETWORK "/%s", by->member.name);
	frontier_init(&tree);
	assert_true(index_list_add(&l->devices, 0));
	for (; entries[l->size]; l->size++) {
		hash_leaf(&entries[l->size], 1, &l->root);
		frontier_append(&tree, &l->root, NULL, NULL);
		assert_true(index_list_add(&l->entries, l->size));
	}
	frontier_root(&tree, &l->root);
	attestation_sign(&a, by->signer, &t->text);
	attestation_clear(&a);
}

/* Returns the result for a bundle that carries t->text. Only its numbers remain valid. */
static struct completeness check(struct net *t)
{
	bool device[ENTRIES] = { true };
	const struct claim claim = { .device = device, .device_count = 1, .signer = "beta" };
	struct completeness c;
	struct opened_bundle b;
	struct buffer bytes;
	struct fault f;
	buffer_init(&bytes, BUNDLE_BYTES_MAX);
	test_bundle(&t->network, (struct test_member *[]){ &t->alpha }, 1, &bytes);
	attestations_attach(SPAN(t->text), &bytes);
	assert_int_equal(bundle_open(&b, SPAN(bytes), t->network.authority.member.key.key, &f), 0);
	completeness_read(&c, &b, &claim);
	const struct completeness result = c;
	completeness_clear(&c);
	bundle_clear(&b);
	buffer_clear(&bytes);
	return result;
}

static void a_hub_counts_once(void **state)
{
	struct net *t = *state;
	attest(t, &t->lille, "abc");
	attest(t, &t->lille, "abc");
	assert_int_equal(check(t).hub_count, 1);
}

static void workshops_and_revoked_hubs_do_not_count(void **state)
{
	struct net *t = *state;
	attest(t, &t->alpha, "abc");
	attest(t, &t->metz, "abc");
	assert_int_equal(check(t).hub_count, 1);
	test_network_revoke(&t->network, "metz", 0);
	assert_int_equal(check(t).hub_count, 0);
	assert_int_equal(check(t).flaw, FLAW_INVALID);
}

static void one_hub_is_enough_to_refute(void **state)
{
	struct net *t = *state;
	attest(t, &t->lille, "abc");
	attest(t, &t->metz, "abcd");
	assert_int_equal(check(t).missing_count, 1);
}

static void another_history_is_contradicted(void **state)
{
	struct net *t = *state;
	attest(t, &t->lille, "aXc");
	assert_true(check(t).differs);
}

static void a_pending_entry_does_not_replace_a_listed_one(void **state)
{
	struct net *t = *state;
	attest(t, &t->lille, "abc");
	t->alpha.signed_size--;
	assert_int_equal(check(t).missing_count, 1);
}

static void no_byte_can_be_changed(void **state)
{
	struct net *t = *state;
	attest(t, &t->lille, "abc");
	assert_int_equal(check(t).hub_count, 1);
	for (size_t i = 0; i < t->text.used; i++) {
		t->text.data[i] ^= 1;
		assert_int_equal(check(t).hub_count, 0);
		t->text.data[i] ^= 1;
	}
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, net_setup, net_teardown)

int main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(a_hub_counts_once),
		TEST(workshops_and_revoked_hubs_do_not_count),
		TEST(one_hub_is_enough_to_refute),
		TEST(another_history_is_contradicted),
		TEST(a_pending_entry_does_not_replace_a_listed_one),
		TEST(no_byte_can_be_changed),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
