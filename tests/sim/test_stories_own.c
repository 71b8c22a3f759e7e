/* Stories of a node whose peers know, or claim to know, more of its log than itself. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "tests/sim/story.h"

#define TELLS(known, signed) \
	"a: tells: other nodes hold " known " signed entries of this node's log, but this " \
	"node has signed only " signed ". This node's database is an old copy, or a second " \
	"node uses the same name. Nothing is published until the log is restored\n"

#define FORGED \
	"liar was disconnected because its data failed verification: the signature of " \
	"\"fne.example/a\" is not valid: the text was modified, or was signed with another key\n"

static const char *const names[] = { "authority", "hub", "a", "liar" };

/* Node a publishes 4 entries, which are backed up, then 6 more, and dies. */
static struct story *story_of_a_backup(struct ram_log *backup)
{
	struct story *s = story_begin(3, 1, names);
	struct node *a = &s->w->node[2];

	story_found(s);
	node_dials(s->w, 2, 1);
	node_start(s->w, 2);
	story_run(s, 1000);
	node_record(s->w, 2, 4);
	story_run(s, 100);
	ram_copy(backup, &a->log[3]);
	node_record(s->w, 2, 6);
	story_run(s, 100);
	node_stop(s->w, 2);
	story_run(s, 100);
	story_forget(s);
	return s;
}

/* After the restore, more entries are recorded than were lost, before any peer is reached. */
static void an_old_backup_comes_back_whole(void **state)
{
	struct ram_log backup = { .count = 0 };
	struct story *s = story_of_a_backup(&backup);

	(void)state;
	ram_copy(&s->w->node[2].log[3], &backup);
	node_start(s->w, 2);
	node_record(s->w, 2, 20);
	story_run(s, 1500);
	story_expect(s, "[ 3300] a: starts again\n"
	       "[ 3300] a: is in quarantine, 0 aside\n"
	       "[ 3300] a: records 20, holds 20 aside\n"
	       "[ 4220] a: link to hub\n"
	       "[ 4220] hub: link from a\n"
	       "[ 4260] a: head of a grew 4 -> 10, wants 6\n"
	       "[ 4280] a: a [4, 10) is proved, holds 10 of 10\n"
	       "[ 4280] a: leaves quarantine, holds 30\n"
	       "[ 4280] a: signs 30\n"
	       "[ 4290] hub: head of a grew 10 -> 30, wants 20\n"
	       "[ 4310] hub: a [10, 30) is proved, holds 30 of 30\n"
	       "[ 4320] authority: head of a grew 10 -> 30, wants 20\n"
	       "[ 4340] authority: a [10, 30) is proved, holds 30 of 30\n");
	story_expect_equal(s);
	ram_clear(&backup);
	story_end(s);
}

/* A snapshot restores the fence, too. The greeting of the hub reveals it, and entries that the
 * snapshot had not published contradict those published later. */
static void a_snapshot_is_found_out_by_a_greeting(void **state)
{
	struct ram_log backup = { .count = 0 };
	struct story *s = story_of_a_backup(&backup);
	struct node *a = &s->w->node[2];

	(void)state;
	ram_copy(&a->log[3], &backup);
	a->fence.size = backup.head[HEAD_PROVED].size;
	a->fence.root = backup.head[HEAD_PROVED].root;
	node_start(s->w, 2);
	node_record(s->w, 2, 20);
	story_run(s, 1500);
	story_expect(s, "[ 3300] a: starts again\n"
	       "[ 3300] a: records 20, holds 24\n"
	       "[ 4220] a: link to hub\n"
	       "[ 4220] hub: link from a\n"
	       "[ 4260] a: a has forked\n"
	       "[ 4260] a: is in quarantine, 20 aside\n"
	       "[ 4260] " TELLS("10", "4")
	       "[ 4300] a: head of a grew 4 -> 10, wants 6\n"
	       "[ 4320] a: a [4, 10) is proved, holds 10 of 10\n"
	       "[ 4320] a: leaves quarantine, holds 30\n"
	       "[ 4320] a: signs 30\n"
	       "[ 4330] hub: head of a grew 10 -> 30, wants 20\n"
	       "[ 4350] hub: a [10, 30) is proved, holds 30 of 30\n"
	       "[ 4360] authority: head of a grew 10 -> 30, wants 20\n"
	       "[ 4380] authority: a [10, 30) is proved, holds 30 of 30\n");
	story_expect_equal(s);
	ram_clear(&backup);
	story_end(s);
}

/* The entry is still in the journal when the hub's checkpoint arrives, so the state machine knows
 * of no unsigned entry that the checkpoint could contradict. */
static void an_entry_in_the_journal_is_no_fork(void **state)
{
	struct ram_log backup = { .count = 0 };
	struct story *s = story_of_a_backup(&backup);
	struct node *a = &s->w->node[2];

	(void)state;
	ram_copy(&a->log[3], &backup);
	a->fence.size = backup.head[HEAD_PROVED].size;
	a->fence.root = backup.head[HEAD_PROVED].root;
	node_start(s->w, 2);
	story_run(s, 950);
	node_journal(s->w, 2, 20);
	story_run(s, 1000);
	assert_non_null(strstr(s->text, "a: a has forked"));
	assert_false(node_status(a).is_forked);
	assert_int_equal(30, s->w->node[1].log[3].count);
	story_expect_equal(s);
	ram_clear(&backup);
	story_end(s);
}

static void only_the_keys_are_left(void **state)
{
	struct ram_log backup = { .count = 0 };
	struct story *s = story_of_a_backup(&backup);

	(void)state;
	disk_lose(&s->w->node[2]);
	story_forget(s);
	node_start(s->w, 2);
	node_record(s->w, 2, 1);
	story_run(s, 1500);
	story_expect(s, "[ 3300] a: starts again\n"
	       "[ 3300] a: is in quarantine, 0 aside\n"
	       "[ 3300] a: records 1, holds 1 aside\n"
	       "[ 4220] a: link to hub\n"
	       "[ 4220] hub: link from a\n"
	       "[ 4260] a: head of a grew 0 -> 10, wants 10\n"
	       "[ 4260] a: head of members grew 0 -> 3, wants 3\n"
	       "[ 4280] a: a [0, 10) is proved, holds 10 of 10\n"
	       "[ 4280] a: members [0, 3) is proved, holds 3 of 3\n"
	       "[ 4280] a: knows 3 members\n"
	       "[ 4280] a: leaves quarantine, holds 11\n"
	       "[ 4280] a: signs 11\n"
	       "[ 4290] hub: head of a grew 10 -> 11, wants 1\n"
	       "[ 4310] hub: a [10, 11) is proved, holds 11 of 11\n"
	       "[ 4320] authority: head of a grew 10 -> 11, wants 1\n"
	       "[ 4340] authority: a [10, 11) is proved, holds 11 of 11\n");
	story_expect_equal(s);
	ram_clear(&backup);
	story_end(s);
}

/* A copy of the folder runs on another machine. The hub detects two nodes with one name; the
 * second signs nothing until the first is gone. */
static void a_copied_folder_runs_beside_the_first(void **state)
{
	static const char *const three[] = { "authority", "hub", "a", "spare" };
	struct story *s = story_begin(4, 1, three);
	struct world *w = s->w;

	(void)state;
	story_found(s);
	node_dials(w, 2, 1);
	node_dials(w, 3, 1);
	node_start(w, 2);
	story_run(s, 1000);
	node_record(w, 2, 4);
	story_run(s, 200);
	node_twin(w, 3, 2);
	node_start(w, 3);
	story_run(s, 2000);
	node_record(w, 3, 2);
	node_record(w, 2, 1);
	story_forget(s);
	story_run(s, 20000);
	assert_true(w->node[3].in_aside);
	assert_int_equal(5, w->node[2].log[3].head[HEAD_PROVED].size);
	/* the first node is stopped for good: the second continues its log */
	node_stop(w, 2);
	story_run(s, 30000);
	assert_false(w->node[3].in_aside);
	assert_int_equal(7, w->node[3].log[3].head[HEAD_PROVED].size);
	assert_int_equal(7, w->node[1].log[3].count);
	/* the first returns with its older store and is the second node this time */
	node_record(w, 3, 1);
	node_start(w, 2);
	node_record(w, 2, 1);
	story_run(s, 20000);
	assert_int_equal(8, w->node[1].log[3].head[HEAD_PROVED].size);
	assert_string_equal(w->failure, "");
	story_end(s);
}

/* During a month without a network, recording and lookups work as usual. */
static void a_month_offline(void **state)
{
	struct story *s = story_begin(3, 1, names);
	struct world *w = s->w;

	(void)state;
	story_found(s);
	node_dials(w, 2, 1);
	node_start(w, 2);
	story_run(s, 1000);
	node_record(w, 2, 3);
	story_run(s, 200);
	w->node[2].group = 1;
	net_partition(w);
	for (unsigned hour = 0; hour < 30 * 24; hour++) {
		story_run(s, 3600000);
		if (hour % 6 == 0)
			node_record(w, 2, 1);
		if (hour == 400) {
			node_stop(w, 2);
			node_start(w, 2);
		}
		story_forget(s);
	}
	assert_int_equal(123, w->node[2].log[3].count);
	assert_int_equal(3, w->node[2].log[3].head[HEAD_PROVED].size);
	w->node[2].group = 0;
	story_run(s, 60000);
	assert_int_equal(123, w->node[1].log[3].head[HEAD_PROVED].size);
	story_expect_equal(s);
	story_end(s);
}

/* All entries are there, but the last signature is missing: the head from a peer matches. */
static void a_lost_signature_comes_back(void **state)
{
	struct ram_log backup = { .count = 0 };
	struct story *s = story_of_a_backup(&backup);
	struct ram_log *own = &s->w->node[2].log[3];

	(void)state;
	for (int kind = HEAD_PROVED; kind <= HEAD_SEEN; kind++) {
		const struct ram_head *h = &backup.head[kind];
		const struct checkpoint c = { .size = h->size, .root = h->root };

		ram_head_set(own, kind, &c, (struct span){ h->note, h->note_size });
	}
	node_start(s->w, 2);
	node_record(s->w, 2, 1);
	story_run(s, 2500);
	story_expect(s, "[ 3300] a: starts again\n"
	       "[ 3300] a: records 1, holds 11\n"
	       "[ 4220] a: link to hub\n"
	       "[ 4220] hub: link from a\n"
	       "[ 4260] a: head of a grew 4 -> 10, wants 0\n"
	       "[ 4260] a: signs 11\n"
	       "[ 4270] hub: head of a grew 10 -> 11, wants 1\n"
	       "[ 4290] hub: a [10, 11) is proved, holds 11 of 11\n"
	       "[ 4300] authority: head of a grew 10 -> 11, wants 1\n"
	       "[ 4320] authority: a [10, 11) is proved, holds 11 of 11\n");
	story_expect_equal(s);
	ram_clear(&backup);
	story_end(s);
}

/* The node dies between writing the fence and signing, and then enters quarantine. No peer can
 * have that signature, so the node does not wait for it. */
static void a_fence_without_its_signature_is_not_waited_for(void **state)
{
	struct story *s = story_begin(3, 1, names);
	struct node *a = &s->w->node[2];

	(void)state;
	story_found(s);
	node_dials(s->w, 2, 1);
	node_start(s->w, 2);
	story_run(s, 1000);
	node_record(s->w, 2, 4);
	story_run(s, 100);
	a->crash_in = 3;   /* the effect itself, before the fence, after the fence */
	node_record(s->w, 2, 1);
	story_run(s, 100);
	assert_false(a->up);
	assert_int_equal(5, a->fence.size);
	assert_int_equal(4, a->log[3].head[HEAD_PROVED].size);
	/* warned of a twin, it enters quarantine and is stopped before any peer answers */
	a->doubt = true;
	a->group = 1;
	node_start(s->w, 2);
	story_run(s, 1000);
	assert_int_equal(1, a->aside.count);
	node_stop(s->w, 2);
	a->group = 0;
	story_run(s, 100);
	story_forget(s);
	node_start(s->w, 2);
	story_run(s, 20000);
	assert_false(a->in_aside);
	assert_int_equal(5, s->w->node[1].log[3].head[HEAD_PROVED].size);
	story_expect_equal(s);
	story_end(s);
}

static void a_claim_alone_only_delays(void **state)
{
	struct story *s = story_begin(4, 1, names);

	(void)state;
	story_found(s);
	s->w->node[3].lies = LIE_CLAIM;
	node_dials(s->w, 2, 1);
	node_dials(s->w, 3, 2);
	node_start(s->w, 2);
	story_run(s, 1000);
	story_forget(s);
	node_start(s->w, 3);
	story_run(s, 500);
	node_record(s->w, 2, 1);
	story_run(s, PROVE_MS);
	story_expect(s, "[ 3000] liar: starts\n"
	       "[ 3010] liar: link to a\n"
	       "[ 3010] a: link from liar\n"
	       "[ 3050] liar: head of members grew 0 -> 4, wants 4\n"
	       "[ 3070] liar: members [0, 4) is proved, holds 4 of 4\n"
	       "[ 3070] liar: knows 4 members\n"
	       "[ 3500] a: records 1, holds 1\n"
	       "[13020] a: signs 1\n"
	       "[13030] liar: head of a grew 0 -> 1, wants 1\n"
	       "[13030] hub: head of a grew 0 -> 1, wants 1\n"
	       "[13050] liar: a [0, 1) is proved, holds 1 of 1\n"
	       "[13050] hub: a [0, 1) is proved, holds 1 of 1\n"
	       "[13060] authority: head of a grew 0 -> 1, wants 1\n"
	       "[13080] authority: a [0, 1) is proved, holds 1 of 1\n");
	/* it reconnects and repeats its claim, which is accepted only a few times */
	for (unsigned i = 0; i < CLAIMS_FREE; i++) {
		net_break(s->w, s->w->conn_count - 1);
		story_run(s, i + 1 < CLAIMS_FREE ? PROVE_MS + 1100 : 1100);
	}
	story_forget(s);
	node_record(s->w, 2, 1);
	story_run(s, 100);
	story_expect(s, "[36800] a: records 1, holds 2\n"
	       "[36800] a: signs 2\n"
	       "[36810] hub: head of a grew 1 -> 2, wants 1\n"
	       "[36810] liar: head of a grew 1 -> 2, wants 1\n"
	       "[36830] hub: a [1, 2) is proved, holds 2 of 2\n"
	       "[36830] liar: a [1, 2) is proved, holds 2 of 2\n"
	       "[36840] authority: head of a grew 1 -> 2, wants 1\n"
	       "[36860] authority: a [1, 2) is proved, holds 2 of 2\n");
	story_expect_equal(s);
	story_end(s);
}

static void a_forged_own_head_is_its_senders_fault(void **state)
{
	static const char *const others[] = { "authority", "hub", "liar", "a" };
	struct story *s = story_begin(4, 2, others);

	(void)state;
	story_found(s);
	node_dials(s->w, 2, 1);
	node_dials(s->w, 3, 1);
	node_start(s->w, 2);
	node_start(s->w, 3);
	story_run(s, 1500);
	node_record(s->w, 3, 3);
	story_run(s, 500);
	/* a loses its data, and the liar is the first to answer */
	node_stop(s->w, 3);
	story_run(s, 100);
	s->w->node[2].lies = LIE_HEADS | LIE_CLAIM;
	s->w->node[3].dial[0] = 2;
	ram_clear(&s->w->node[3].log[4]);
	s->w->node[3].fence.size = 0;
	story_forget(s);
	node_start(s->w, 3);
	story_run(s, 500);
	story_expect(s, "[ 4100] a: starts again\n"
	       "[ 4110] a: link to liar\n"
	       "[ 4110] liar: link from a\n"
	       "[ 4150] a: tells: " FORGED "[ 4150] a: drops liar: " FORGED
	       "[ 4160] liar: tells: a closed the connection: " FORGED
	       "[ 4160] liar: link with a is down\n");
	story_end(s);
}

/* A workshop whose only address is that of the authority has published 4 entries. The authority
 * goes, and 6 more are published. Then the workshop is put back as it was in between, without its
 * fence. */
static struct story *story_of_a_restore(void)
{
	static const char *const many[] = { "authority", "lille", "metz", "a" };
	struct story *s = story_begin(4, 2, many);
	struct disk_copy copy = { .logs = 0 };
	struct node *a = &s->w->node[3];

	story_found(s);
	node_dials(s->w, 2, AUTHORITY);
	node_dials(s->w, 2, 1);
	node_start(s->w, 2);
	node_dials(s->w, 3, AUTHORITY);
	a->dial_members = 2;
	node_start(s->w, 3);
	story_run(s, 5000);
	node_record(s->w, 3, 4);
	story_run(s, 1000);
	disk_save(&copy, a);
	node_stop(s->w, AUTHORITY);
	node_record(s->w, 3, 6);
	story_run(s, 1000);
	assert_int_equal(a->log[4].head[HEAD_PROVED].size, 10);
	node_stop(s->w, 3);
	disk_restore(a, &copy, FENCE_LOST);
	disk_clear(&copy);
	return s;
}

static void expect_published(struct story *s, uint64_t size)
{
	assert_string_equal(s->w->failure, "");
	assert_false(s->w->node[3].in_aside);
	assert_int_equal(s->w->node[3].log[4].head[HEAD_PROVED].size, size);
}

static void two_hubs_are_enough(void **state)
{
	struct story *s = story_of_a_restore();

	(void)state;
	node_start(s->w, 3);
	node_record(s->w, 3, 1);
	story_run(s, 7000);
	expect_published(s, 11);
	story_end(s);
}

static void an_address_that_was_off_is_not(void **state)
{
	struct story *s = story_of_a_restore();

	(void)state;
	node_stop(s->w, 1);
	node_stop(s->w, 2);
	node_start(s->w, AUTHORITY);
	node_start(s->w, 3);
	node_record(s->w, 3, 1);
	story_run(s, 20000);
	assert_true(s->w->node[3].in_aside);
	node_start(s->w, 1);
	node_start(s->w, 2);
	story_run(s, 7000);
	expect_published(s, 11);
	story_end(s);
}

/* A fire destroys the first workshop and its server, which are restored while the survivor is off.
 * If the survivor is the server, the network has no third node. */
static void run_fire(unsigned count, unsigned hubs, unsigned server, unsigned survivor)
{
	struct story *s = story_begin(count, hubs, names);
	struct disk_copy backup[2] = { 0 };
	const unsigned lost[2] = { server, 1 + hubs };
	struct node *a = &s->w->node[lost[1]];

	for (unsigned i = 0; i < count; i++) {
		if (i != AUTHORITY)
			node_dials(s->w, i, i == a->id ? server : AUTHORITY);
		node_start(s->w, i);
	}
	node_record(s->w, server, 1);
	node_record(s->w, a->id, 4);
	story_run(s, 8000);
	for (unsigned i = 0; i < 2; i++)
		disk_save(&backup[i], &s->w->node[lost[i]]);
	node_record(s->w, a->id, survivor == server ? 0 : 6);
	story_run(s, 1000);
	for (unsigned i = 0; i < count; i++)
		node_stop(s->w, i);
	for (unsigned i = 0; i < 2; i++) {
		disk_restore(&s->w->node[lost[i]], &backup[i], FENCE_LOST);
		disk_clear(&backup[i]);
		node_start(s->w, lost[i]);
	}
	node_record(s->w, a->id, 1);
	story_run(s, 120000);
	assert_int_equal(a->in_aside, survivor != server);
	node_start(s->w, survivor);
	story_run(s, 60000);
	assert_false(a->in_aside);
	assert_int_equal(a->log[a->id + 1].count, survivor == server ? 5 : 11);
	story_expect_equal(s);
	story_end(s);
}

static void a_restored_server_ends_no_quarantine_while_another_node_is_off(void **state)
{
	(void)state;
	run_fire(3, 1, 1, AUTHORITY);
	run_fire(3, 1, AUTHORITY, 1);
	run_fire(3, 0, AUTHORITY, 2);
	run_fire(2, 0, AUTHORITY, AUTHORITY);
}

/* The hubs form a chain, so the restored one never hears from the last. */
static void two_servers_end_the_uncertainty_of_a_restored_hub(void **state)
{
	enum { HUBS = 4, RESTORED = 2, WORKSHOP = 1 + HUBS };
	struct story *s = story_begin(WORKSHOP + 1, HUBS, NULL);
	const unsigned lost[2] = { RESTORED, WORKSHOP };
	(void)state;

	for (unsigned i = 0; i <= WORKSHOP; i++) {
		if (i != AUTHORITY)
			node_dials(s->w, i, i == WORKSHOP ? RESTORED : i - 1);
		node_start(s->w, i);
	}
	node_record(s->w, RESTORED, 1);
	node_record(s->w, WORKSHOP, 4);
	story_run(s, 20000);
	for (unsigned i = 0; i < 2; i++) {
		struct disk_copy backup = { 0 };
		disk_save(&backup, &s->w->node[lost[i]]);
		node_stop(s->w, lost[i]);
		disk_restore(&s->w->node[lost[i]], &backup, FENCE_LOST);
		disk_clear(&backup);
		node_start(s->w, lost[i]);
	}
	node_record(s->w, WORKSHOP, 1);
	assert_true(s->w->node[WORKSHOP].in_aside);
	story_run(s, 120000);
	assert_false(s->w->node[WORKSHOP].in_aside);
	story_expect_equal(s);
	story_end(s);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(an_old_backup_comes_back_whole),
		cmocka_unit_test(a_snapshot_is_found_out_by_a_greeting),
		cmocka_unit_test(an_entry_in_the_journal_is_no_fork),
		cmocka_unit_test(only_the_keys_are_left),
		cmocka_unit_test(a_copied_folder_runs_beside_the_first),
		cmocka_unit_test(a_month_offline),
		cmocka_unit_test(a_lost_signature_comes_back),
		cmocka_unit_test(a_fence_without_its_signature_is_not_waited_for),
		cmocka_unit_test(two_hubs_are_enough),
		cmocka_unit_test(an_address_that_was_off_is_not),
		cmocka_unit_test(a_restored_server_ends_no_quarantine_while_another_node_is_off),
		cmocka_unit_test(two_servers_end_the_uncertainty_of_a_restored_hub),
		cmocka_unit_test(a_claim_alone_only_delays),
		cmocka_unit_test(a_forged_own_head_is_its_senders_fault),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
