/* Tests of the succession: guardians replace the authority's key, and nodes accept the new one
 * depending on what they know. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "proto/bundle/bundle.h"
#include "proto/fork/evidence.h"
#include "proto/members/succession.h"
#include "tests/unit/logs.h"

#define NET "fne.example"
#define GUARDIANS 3

struct net {
	struct test_network n;
	struct test_member a, b, hub;
	struct signer *guardian[GUARDIANS];
};

static struct signer *make_signer(const char *name, uint8_t seed)
{
	uint8_t bytes[KEY_SEED_SIZE];
	struct fault f;
	struct signer *s;

	memset(bytes, seed, sizeof bytes);
	s = signer_create(name, KEY_ED25519, bytes, &f);
	assert_non_null(s);
	return s;
}

static int setup(void **state)
{
	static struct net t;

	memset(&t, 0, sizeof t);
	test_network_init(&t.n, NET, 1);
	test_network_admit(&t.n, &t.a, "alpha", TRAC__ROLE__WORKSHOP, 2);
	test_network_admit(&t.n, &t.b, "beta", TRAC__ROLE__WORKSHOP, 3);
	test_network_admit(&t.n, &t.hub, "hub-est", TRAC__ROLE__HUB, 4);
	for (uint8_t i = 0; i < GUARDIANS; i++)
		t.guardian[i] = make_signer(NET "/guardian", (uint8_t)(20 + i));
	*state = &t;
	return 0;
}

static int teardown(void **state)
{
	struct net *t = *state;

	for (unsigned i = 0; i < GUARDIANS; i++)
		signer_destroy(t->guardian[i]);
	test_member_clear(&t->a);
	test_member_clear(&t->b);
	test_member_clear(&t->hub);
	test_network_clear(&t->n);
	return 0;
}

static void say(struct net *t, struct buffer *b)
{
	test_network_say(&t->n, b);
	buffer_clear(b);
}

static void refused(struct net *t, struct buffer *b, const char *word)
{
	struct fault f = { .text = "" };

	assert_int_equal(registry_check(t->n.registry, SPAN(*b), &f), -1);
	if (!strstr(f.text, word))
		fail_msg("%s", f.text);
	buffer_clear(b);
}

static struct buffer name_guardians(struct net *t, unsigned needs, const struct signer *by)
{
	struct guardians g = { .needs = needs, .count = GUARDIANS };
	struct buffer text, b;
	struct fault f;

	for (unsigned i = 0; i < GUARDIANS; i++)
		memcpy(g.key[i], signer_verifier(t->guardian[i])->key, KEY_SIZE);
	buffer_init(&text, NOTE_BYTES_MAX);
	guardians_text(NET, &g, &text);
	signer_sign(by, SPAN(text), g.signature);
	buffer_clear(&text);
	buffer_init(&b, ENTRY_SIZE_MAX);
	assert_int_equal(guardians_write(&b, &g, 1, &f), 0);
	return b;
}

/* A Succeed statement signed by the first `signers` guardians in the registry. */
static struct buffer succeed(struct net *t, uint64_t from, const struct signer *next,
			     unsigned signers)
{
	struct succession s = { .from = from, .own = 0 }, got;
	char network[NETWORK_MAX + 1];
	struct buffer text, note, b;
	struct guardians g = { .needs = 2, .count = GUARDIANS };
	struct fault f = { .text = "" };

	memcpy(s.sign_key, signer_verifier(next)->key, KEY_SIZE);
	memset(s.link_key, s.sign_key[0] ^ 0x55, sizeof s.link_key);
	buffer_init(&text, NOTE_BYTES_MAX);
	buffer_init(&note, NOTE_BYTES_MAX);
	buffer_init(&b, ENTRY_SIZE_MAX);
	succession_text(NET, &s, &text);
	for (unsigned i = 0; i < GUARDIANS; i++)
		memcpy(g.key[i], signer_verifier(t->guardian[i])->key, KEY_SIZE);
	/* this signature does not count */
	assert_int_equal(note_sign(&note, SPAN(text), t->b.signer, &f), 0);
	for (unsigned i = 0; i < signers; i++)
		assert_int_equal(note_add(&note, SPAN(text), t->guardian[i], &f), 0);
	if (succession_open(SPAN(note), network, &got, &f) ||
	    succession_collect(SPAN(note), NET, &g, &got, &f) || succeed_write(&b, &got, 1, &f))
		fail_msg("%s", f.text);
	assert_int_equal(got.count, signers);
	buffer_clear(&text);
	buffer_clear(&note);
	return b;
}

/* The checkpoint of the member log at that size, signed by s, with the succession lines from r. */
static struct buffer members_at(struct net *t, uint64_t size, const struct registry *r,
				const struct signer *s)
{
	struct buffer text, note;
	struct checkpoint c;
	struct fault f;

	ram_log_checkpoint(&t->n.members, NET "/members", size, &c);
	buffer_init(&text, CHECKPOINT_BYTES_MAX);
	buffer_init(&note, CHECKPOINT_BYTES_MAX);
	checkpoint_write(&c, &text);
	registry_successions(r, &text);
	assert_int_equal(note_sign(&note, SPAN(text), s, &f), 0);
	buffer_clear(&text);
	return note;
}

static struct buffer members_head(struct net *t, const struct registry *r, const struct signer *s)
{
	return members_at(t, ram_log_size(&t->n.members), r, s);
}

static int opens_members(const struct registry *r, const struct buffer *note)
{
	struct fault f;
	struct head h;

	return registry_open(r, registry_log(r), SPAN(*note), &h, &f);
}

static bool is_succeeded(const struct registry *r, const struct buffer *note)
{
	struct fault f;
	struct head h;

	assert_int_equal(head_parse(&h, SPAN(*note), &f), 0);
	return registry_is_succeeded(r, &h);
}

static bool supersedes(const struct registry *r, const struct buffer *a, const struct buffer *b)
{
	struct head one, other;
	struct fault f;

	assert_int_equal(head_parse(&one, SPAN(*a), &f), 0);
	assert_int_equal(head_parse(&other, SPAN(*b), &f), 0);
	return registry_supersedes(r, &one, &other);
}

/* From one of them to all, and no other number. */
static void any_number_of_guardians_may_be_needed(void **state)
{
	struct net *t = *state;
	struct fault f;
	for (unsigned needs = 0; needs <= GUARDIANS + 1; needs++) {
		struct buffer b = name_guardians(t, needs, t->n.signer);
		const int rc = registry_check(t->n.registry, SPAN(b), &f);
		assert_int_equal(rc, needs >= 1 && needs <= GUARDIANS ? 0 : -1);
		buffer_clear(&b);
	}
}

static void guardians_name_the_next_key(void **state)
{
	struct net *t = *state;
	struct signer *next = make_signer(NET "/members", 9), *third = make_signer(NET "/members", 10);
	struct registry *fresh = registry_create(NET, t->n.authority.member.key.key);
	struct buffer b, old, head;

	b = succeed(t, registry_size(t->n.registry), next, 3);
	refused(t, &b, "has named no guardians");
	b = name_guardians(t, 2, t->a.signer);
	refused(t, &b, "not signed by the authority's key");
	b = name_guardians(t, 4, t->n.signer);
	refused(t, &b, "between 1 and the number of guardians");
	b = name_guardians(t, 2, t->n.signer);
	say(t, &b);
	assert_int_equal(registry_guardians(t->n.registry)->needs, 2);
	assert_int_equal(registry_guardians(t->n.registry)->count, 3);
	assert_int_equal(registry_count(t->n.registry), 4);
	old = members_head(t, t->n.registry, t->n.signer);
	b = succeed(t, registry_size(t->n.registry), next, 1);
	refused(t, &b, "1 of the 2 required guardians");
	b = succeed(t, registry_size(t->n.registry) - 1, next, 2);
	refused(t, &b, "Create the succession again");
	b = succeed(t, registry_size(t->n.registry), next, 2);
	say(t, &b);
	assert_memory_equal(registry_verifier(t->n.registry)->key, signer_verifier(next)->key,
			    KEY_SIZE);
	assert_memory_equal(registry_by_name(t->n.registry, "authority")->key.key,
			    signer_verifier(next)->key, KEY_SIZE);
	/* earlier heads stay valid, but the old key can sign no new ones */
	assert_int_equal(opens_members(t->n.registry, &old), 0);
	head = members_head(t, t->n.registry, next);
	assert_int_equal(opens_members(t->n.registry, &head), 0);
	/* a node that knows only the first key accepts the new one from the succession line */
	assert_int_equal(opens_members(fresh, &old), 0);
	assert_int_equal(opens_members(fresh, &head), 0);
	buffer_clear(&head);
	/* a head below the change is refused */
	head = members_at(t, ram_log_size(&t->n.members) - 1, t->n.registry, next);
	assert_int_equal(opens_members(fresh, &head), -1);
	buffer_clear(&head);
	head = members_head(t, fresh, next);
	assert_int_equal(opens_members(fresh, &head), -1);
	buffer_clear(&head);
	head = members_head(t, t->n.registry, t->n.signer);
	assert_int_equal(opens_members(t->n.registry, &head), -1);
	buffer_clear(&head);
	head = members_head(t, t->n.registry, third);
	assert_int_equal(opens_members(fresh, &head), -1);
	/* the new key must name its own guardians */
	b = succeed(t, registry_size(t->n.registry), third, 3);
	refused(t, &b, "has named no guardians");
	b = name_guardians(t, 2, t->n.signer);
	refused(t, &b, "not signed by the authority's key");
	b = name_guardians(t, 2, next);
	say(t, &b);
	b = succeed(t, registry_size(t->n.registry), third, 2);
	say(t, &b);
	buffer_clear(&head);
	head = members_head(t, t->n.registry, third);
	assert_int_equal(opens_members(fresh, &head), 0);
	assert_true(head.used < CHECKPOINT_BYTES_MAX);
	buffer_clear(&head);
	buffer_clear(&old);
	registry_destroy(fresh);
	signer_destroy(next);
	signer_destroy(third);
}

/* A registry that knows only the first `size` statements. */
static struct registry *behind_at(struct net *t, uint64_t size)
{
	struct registry *r = registry_create(NET, t->n.authority.member.key.key);
	struct fault f;

	for (uint64_t i = 0; i < size; i++)
		assert_int_equal(registry_apply(r, i, t->n.members.entry[i], &f), 0);
	return r;
}

/* A checkpoint signed by next, with a forged succession line: a thief with the authority's first
 * key names his own guardian, who names next. */
static struct buffer forged_head(struct net *t, uint64_t from, const struct signer *next)
{
	struct succession s = { .from = from, .count = 1 };
	struct signer *thief = make_signer(NET "/guardian", 40);
	struct buffer text, note;
	struct checkpoint c;
	struct fault f;

	s.guardians.needs = s.guardians.count = 1;
	memcpy(s.guardians.key[0], signer_verifier(thief)->key, KEY_SIZE);
	buffer_init(&text, CHECKPOINT_BYTES_MAX);
	buffer_init(&note, CHECKPOINT_BYTES_MAX);
	guardians_text(NET, &s.guardians, &text);
	signer_sign(t->n.signer, SPAN(text), s.guardians.signature);
	memcpy(s.sign_key, signer_verifier(next)->key, KEY_SIZE);
	memset(s.link_key, 7, sizeof s.link_key);
	buffer_reset(&text);
	succession_text(NET, &s, &text);
	signer_sign(thief, SPAN(text), s.signature[0].bytes);
	buffer_reset(&text);
	ram_log_checkpoint(&t->n.members, NET "/members", ram_log_size(&t->n.members), &c);
	checkpoint_write(&c, &text);
	succession_line(&s, &text);
	assert_int_equal(note_sign(&note, SPAN(text), next, &f), 0);
	buffer_clear(&text);
	signer_destroy(thief);
	return note;
}

/* A node that was offline accepts a new key even if the guardians were replaced before. A node
 * that knows the member log up to the change accepts only the guardians named there. */
static void who_was_away_follows(void **state)
{
	struct net *t = *state;
	struct signer *next = make_signer(NET "/members", 9), *thief = make_signer(NET "/members", 10);
	struct registry *away, *near;
	struct buffer b = name_guardians(t, 1, t->n.signer), head;
	uint64_t from;

	say(t, &b);
	away = behind_at(t, ram_log_size(&t->n.members));
	b = name_guardians(t, 2, t->n.signer);
	say(t, &b);
	from = ram_log_size(&t->n.members);
	near = behind_at(t, from);
	b = succeed(t, from, next, 2);
	say(t, &b);
	head = members_head(t, t->n.registry, next);
	assert_int_equal(opens_members(near, &head), 0);
	assert_int_equal(opens_members(away, &head), 0);
	/* forged at the known size of the member log, and below it */
	for (unsigned below = 0; below < 2; below++) {
		buffer_clear(&head);
		head = forged_head(t, from - below, thief);
		assert_int_equal(opens_members(near, &head), -1);
		assert_int_equal(opens_members(t->n.registry, &head), -1);
	}
	buffer_clear(&head);
	registry_destroy(away);
	registry_destroy(near);
	signer_destroy(next);
	signer_destroy(thief);
}

/* Makes evidence from two heads of the same size with these keys; returns whether r accepts it. */
static int accuses(struct net *t, const struct registry *r, uint64_t size, const struct signer *by,
		   const struct signer *other_by, const char **why)
{
	static struct fault f;
	struct fork_evidence e = { .has_prefix = false };
	struct buffer note[2], text;
	int rc;

	note[0] = members_at(t, size, t->n.registry, by);
	ram_log_checkpoint(&t->n.members, NET "/members", size, &e.small.head);
	e.large.head = e.small.head;
	e.large.head.root.b[0] ^= 1;
	buffer_init(&text, CHECKPOINT_BYTES_MAX);
	buffer_init(&note[1], CHECKPOINT_BYTES_MAX);
	checkpoint_write(&e.large.head, &text);
	assert_int_equal(note_sign(&note[1], SPAN(text), other_by, &f), 0);
	e.small.note = SPAN(note[0]);
	e.large.note = SPAN(note[1]);
	rc = evidence_check_in(&e, r, &f);
	*why = f.text;
	buffer_clear(&text);
	buffer_clear(&note[0]);
	buffer_clear(&note[1]);
	return rc;
}

/* Evidence made with a replaced key is refused, because a thief could sign another history with
 * it at any size. Evidence with the current key is accepted. */
static void a_replaced_key_accuses_nobody(void **state)
{
	struct net *t = *state;
	struct signer *next = make_signer(NET "/members", 9);
	struct buffer b = name_guardians(t, 2, t->n.signer), head;
	struct registry *before;
	const char *why;
	uint64_t from;

	say(t, &b);
	from = ram_log_size(&t->n.members);
	before = behind_at(t, from);
	assert_int_equal(accuses(t, t->n.registry, from, t->n.signer, t->n.signer, &why), 0);
	b = succeed(t, from, next, 2);
	say(t, &b);
	for (uint64_t size = 1; size <= from; size++) {
		assert_int_equal(accuses(t, t->n.registry, size, t->n.signer, t->n.signer, &why),
				 -1);
		assert_non_null(strstr(why, "evidence is out of date"));
	}
	assert_int_equal(accuses(t, t->n.registry, from + 1, next, t->n.signer, &why), -1);
	assert_int_equal(accuses(t, t->n.registry, from + 1, next, next, &why), 0);
	/* a node that does not know the change learns of it from the next head only */
	assert_int_equal(accuses(t, before, from, t->n.signer, t->n.signer, &why), 0);
	head = members_head(t, t->n.registry, next);
	assert_true(is_succeeded(before, &head));
	assert_false(is_succeeded(t->n.registry, &head));
	buffer_clear(&head);
	head = members_at(t, from, before, t->n.signer);
	assert_false(is_succeeded(before, &head));
	buffer_clear(&head);
	head = forged_head(t, from, next);
	assert_false(is_succeeded(before, &head));
	buffer_clear(&head);
	registry_destroy(before);
	signer_destroy(next);
}

/* A head of that size signed by next, after a change confirmed by guardians whom the current key
 * names only in that line. */
static struct buffer own_guardians(struct net *t, uint64_t from, uint64_t size,
				   const struct registry *lines, const struct signer *next)
{
	struct signer *thief = make_signer(NET "/guardian", 77);
	struct succession s = { .from = from, .guardians = { .needs = 1, .count = 1 }, .count = 1 };
	struct checkpoint c = { .origin = NET "/members", .size = size };
	struct buffer text, note;
	struct fault f;

	memcpy(s.guardians.key[0], signer_verifier(thief)->key, KEY_SIZE);
	buffer_init(&text, CHECKPOINT_BYTES_MAX);
	buffer_init(&note, CHECKPOINT_BYTES_MAX);
	guardians_text(NET, &s.guardians, &text);
	signer_sign(t->n.signer, SPAN(text), s.guardians.signature);
	memcpy(s.sign_key, signer_verifier(next)->key, KEY_SIZE);
	memset(s.link_key, 7, sizeof s.link_key);
	buffer_reset(&text);
	succession_text(NET, &s, &text);
	signer_sign(thief, SPAN(text), s.signature[0].bytes);
	buffer_reset(&text);
	checkpoint_write(&c, &text);
	succession_line(&s, &text);
	registry_successions(lines, &text);
	assert_int_equal(note_sign(&note, SPAN(text), next, &f), 0);
	buffer_clear(&text);
	signer_destroy(thief);
	return note;
}

/* A head signed with a replaced key is dropped, however large it claims to be. So is a change
 * made by a thief with his own guardians. */
static void a_later_key_supersedes(void **state)
{
	struct net *t = *state;
	struct signer *next = make_signer(NET "/members", 9), *thief = make_signer(NET "/members", 10);
	struct buffer b = name_guardians(t, 2, t->n.signer), now, old, bare, forged;
	struct checkpoint large = { .origin = NET "/members", .size = 1000 };
	const struct registry *r = t->n.registry;
	struct registry *before, *fresh;
	struct fault f;
	uint64_t from;

	say(t, &b);
	from = ram_log_size(&t->n.members);
	before = behind_at(t, from);
	fresh = behind_at(t, 0);
	old = members_at(t, from, before, t->n.signer);
	b = succeed(t, from, next, 2);
	say(t, &b);
	now = members_head(t, r, next);
	buffer_init(&b, CHECKPOINT_BYTES_MAX);
	buffer_init(&bare, CHECKPOINT_BYTES_MAX);
	checkpoint_write(&large, &b);
	assert_int_equal(note_sign(&bare, SPAN(b), t->n.signer, &f), 0);
	buffer_clear(&b);
	forged = own_guardians(t, 500, 1000, r, thief);

	assert_true(supersedes(before, &now, &bare));
	assert_true(supersedes(fresh, &now, &bare));
	assert_true(supersedes(r, &now, &bare));
	assert_true(supersedes(r, &now, &forged));
	assert_true(supersedes(before, &now, &forged));
	assert_false(supersedes(before, &forged, &now));
	assert_false(supersedes(before, &bare, &now));
	assert_false(supersedes(r, &bare, &now));
	assert_false(supersedes(before, &now, &now));
	assert_false(supersedes(before, &bare, &old));
	assert_false(supersedes(before, &old, &bare));
	/* heads signed before the change stay valid */
	assert_false(supersedes(r, &bare, &old));
	buffer_clear(&now);
	buffer_clear(&old);
	buffer_clear(&bare);
	buffer_clear(&forged);
	registry_destroy(before);
	registry_destroy(fresh);
	signer_destroy(next);
	signer_destroy(thief);
}

int main(void)
{
#define NET_TEST(name) cmocka_unit_test_setup_teardown(name, setup, teardown)
	const struct CMUnitTest tests[] = {
		NET_TEST(any_number_of_guardians_may_be_needed),
		NET_TEST(guardians_name_the_next_key),
		NET_TEST(who_was_away_follows),
		NET_TEST(a_replaced_key_accuses_nobody),
		NET_TEST(a_later_key_supersedes),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
