/*
 * Random lives of devices that share a disk, asked of this node and two or three hubs. One hub is
 * honest; the others leave entries out, answer an old state, or nothing. This node may have been
 * put back from a copy, and have recorded other things since. What is joined has all that anybody
 * gave, and what was recorded here last; the verdict is never better than with all logs; the honest
 * hub is not blamed.
 *
 *	test_bundle_lives [--seed S] [--count N]
 */
#include <getopt.h>
#include <inttypes.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "cli/core/provenance/provenance.h"
#include "proto/bundle/bundle_join.h"
#include "proto/verdict/verdict.h"
#include "proto/wire/unpack.h"
#include "tests/unit/events.h"
#include "tests/unit/logs.h"

#define SERIAL "5CG8123ABC"
#define DRAWS 300
#define WORKSHOPS 3                /* the first is this node */
#define EVENTS_MAX 24

static uint64_t seed = 1, draws = DRAWS;
static uint64_t seen_erased, seen_blamed, seen_moved;

static uint64_t below(uint64_t *rng, uint64_t n)
{
	*rng ^= *rng << 13;
	*rng ^= *rng >> 7;
	*rng ^= *rng << 17;
	return *rng % n;
}

struct draw {
	uint64_t rng;
	struct test_network n;
	struct test_member shop[WORKSHOPS];
	struct ram_log here;               /* the first log, as this node has it */
	uint64_t split;                    /* from there on it is another one */
	unsigned count, number[WORKSHOPS][EVENTS_MAX];
};

/* --- lives --- */

#define DEVICE "serial=" SERIAL " maker=HP "
#define OTHER "serial=CZC0000001 maker=HP "
#define DISK "medium.serial=S4EUNX01 medium.type=hdd "
#define WIPE "level=clear technique=overwrite tool=nwipe verification=full "
#define GOOD "verification_result=success result=success"
#define WORKS "power:success,display:success,pointer:success,storage:success,memory:success," \
	"battery:success,sound:success,wireless:success,ports:success,charger:success," \
	"keyboard:success"
#define BAD "verification_result=failure result=failure"

static const struct {
	const char *kind, *pairs;
} deeds[] = {
	{ "received", DEVICE "origin=external donor_type=company device_type=laptop" },
	{ "identified", DEVICE "device_type=laptop " DISK },
	{ "data_erased", DEVICE DISK WIPE GOOD },
	{ "data_erased", DEVICE DISK WIPE GOOD },
	{ "data_erased", DEVICE DISK WIPE BAD },
	{ "data_erased", DISK WIPE GOOD },
	{ "data_erased", DISK WIPE BAD },
	{ "identified", OTHER "device_type=laptop " DISK },
	{ "data_erased", OTHER DISK WIPE BAD },
	{ "received", OTHER "origin=external donor_type=company" },
	{ "tested", DEVICE "grid=standard grid_version=1 functions_expected=11 results=" WORKS },
	{ "corrected", NULL },
};

/* Somebody records something, or takes back what was recorded there before. */
static void record(struct draw *d, unsigned shop)
{
	const unsigned at = (unsigned)below(&d->rng, sizeof deeds / sizeof *deeds);
	struct test_member *m = &d->shop[shop];
	const uint64_t size = ram_log_size(&m->log);
	char target[64] = "target=", *to = target + strlen(target);
	struct buffer b;
	if (!deeds[at].pairs && size == 0)
		return;
	if (!deeds[at].pairs) {
		uint8_t id[EVENT_ID_SIZE];

		event_sample_id(d->number[shop][below(&d->rng, size)], id);
		for (unsigned i = 0; i < EVENT_ID_SIZE; i++)
			to += sprintf(to, "%02x", id[i]);
		strcpy(to, " reason=did_not_occur");
	}
	buffer_init(&b, ENTRY_SIZE_MAX);
	event_build(&b, deeds[at].kind, deeds[at].pairs ? deeds[at].pairs : target, ++d->count);
	d->number[shop][size] = d->count;
	if (shop > 0 || size < d->split || below(&d->rng, 2))
		ram_log_append(&m->log, b.data, b.used);
	if (shop == 0 && (size < d->split || size == ram_log_size(&m->log)))
		ram_log_append(&d->here, b.data, b.used);
	buffer_clear(&b);
}

static void begin(struct draw *d, uint64_t number)
{
	static const char *const name[WORKSHOPS] = { "lea", "max", "zoe" };
	*d = (struct draw){ .rng = number * 0x9e3779b97f4a7c15 + 1 };
	test_network_init(&d->n, "fne.example", 1);
	for (unsigned i = 0; i < WORKSHOPS; i++)
		test_network_admit(&d->n, &d->shop[i], name[i], TRAC__ROLE__WORKSHOP,
				   (uint8_t)(2 + i));
	d->split = below(&d->rng, 4) ? UINT64_MAX : below(&d->rng, 6);
	for (uint64_t i = 4 + below(&d->rng, EVENTS_MAX - 4); i > 0; i--)
		record(d, (unsigned)below(&d->rng, WORKSHOPS));
}

static void end(struct draw *d)
{
	for (unsigned i = 0; i < WORKSHOPS; i++)
		test_member_clear(&d->shop[i]);
	ram_log_clear(&d->here);
	test_network_clear(&d->n);
}

/* --- answers --- */

/* How a node answers: what it holds, and what it leaves out of that. */
struct manner {
	uint64_t size[WORKSHOPS];          /* of the signed heads that it knows */
	bool unsigned_too;                 /* of the first log */
	unsigned left_out;                 /* so many entries of ten */
};

static void answer(struct draw *d, const struct manner *how, struct buffer *out)
{
	struct test_member *shop[WORKSHOPS];
	struct buffer all;
	struct fault f;
	size_t logs = 0;
	for (unsigned i = 0; i < WORKSHOPS; i++) {
		shop[i] = &d->shop[i];
		shop[i]->signed_size = how->size[i];
	}
	buffer_init(&all, BUNDLE_BYTES_MAX);
	test_bundle(&d->n, shop, WORKSHOPS, &all);
	Trac__Bundle *b = unpack(&trac__bundle__descriptor, SPAN(all), UNPACK_STRICT, &f);
	assert_non_null(b);
	for (unsigned i = 0; i < WORKSHOPS; i++) {
		Trac__ProvedLog *l = b->log[i];
		size_t kept = 0;

		for (size_t k = 0; k < l->n_entry; k++) {
			if (l->entry[k]->pending ? i == 0 && how->unsigned_too
						 : below(&d->rng, 10) >= how->left_out)
				l->entry[kept++] = l->entry[k];
		}
		l->n_entry = kept;
		if (kept > 0)
			b->log[logs++] = l;
	}
	b->n_log = logs;
	b->query = SERIAL;
	buffer_init(out, BUNDLE_BYTES_MAX);
	pack(b, out);
	unpack_free(b);
	buffer_clear(&all);
}

static void open_answer(struct draw *d, const struct manner *how, struct opened_bundle *out)
{
	struct buffer b;
	struct fault f;
	answer(d, how, &b);
	if (bundle_open(out, SPAN(b), d->n.authority.member.key.key, &f))
		fail_msg("%s", f.text);
	buffer_clear(&b);
}

/* --- what is concluded --- */

struct verdicts {
	int data;                          /* 0: there may be some, 1: in doubt, 2: none */
	bool refurbished;
};

static int rank(enum data_state s)
{
	if (s == DATA_ERASED || s == DATA_DESTROYED || s == DATA_NO_MEDIUM)
		return 2;
	return s == DATA_DOUBTED || s == DATA_UNKNOWN;
}

static struct verdicts judge(struct draw *d, struct span bundle)
{
	struct verdicts is = { .data = 1 };
	struct verdict rule[RULE_COUNT];
	struct fault f;
	struct view v;
	if (view_open(&v, bundle, d->n.authority.member.key.key, NULL, &f))
		fail_msg("%s", f.text);
	for (unsigned i = 0; i < v.lives.count; i++) {
		const struct life *l = &v.lives.life[i];

		for (unsigned k = 0; k < l->ident_count; k++) {
			if (strcmp(l->ident[k].value, SERIAL))
				continue;
			verdicts_judge(&v.lives, &v.parts, i, l->cycle_count - 1, rule);
			is.data = rank(l->data);
			is.refurbished = rule[RULE_REFURBISHED].truth == TRUE_;
		}
	}
	view_clear(&v);
	return is;
}

/* What is not signed may get another index. */
static bool has_entry(const struct opened_bundle *b, const struct proved_entry *e)
{
	for (unsigned i = 0; i < b->count; i++) {
		const struct proved_entry *is = &b->entry[i];

		if ((is->index == e->index || e->tree_size == 0) &&
		    !strcmp(is->author->name, e->author->name) &&
		    is->bytes.size == e->bytes.size &&
		    !memcmp(is->bytes.data, e->bytes.data, e->bytes.size))
			return true;
	}
	return false;
}

/* --- a draw --- */

static void old_sizes(struct draw *d, const struct manner *all, struct manner *how)
{
	for (unsigned i = 0; i < WORKSHOPS; i++)
		how->size[i] = below(&d->rng, all->size[i] + 1);
}

/* This node's own answer, from its own history. */
static void open_own(struct draw *d, struct manner *how, struct opened_bundle *out)
{
	const struct ram_log log = d->shop[0].log;
	d->shop[0].log = d->here;
	if (how->size[0] > d->split)
		how->size[0] = d->split;
	if (how->size[0] > ram_log_size(&d->here))
		how->size[0] = ram_log_size(&d->here);
	open_answer(d, how, out);
	d->shop[0].log = log;
}

/* Makes the answers, of which the first is our own. */
static void make_answers(struct draw *d, const struct manner *all, unsigned count, unsigned honest,
			 bool behind, struct opened_bundle *out)
{
	for (unsigned i = 0; i < count; i++) {
		struct manner how = *all;

		how.unsigned_too = i == 0;
		how.left_out = i == honest || i == 0 ? 0 : (unsigned)below(&d->rng, 11);
		if (i == honest ? behind : below(&d->rng, 2) == 0)
			old_sizes(d, all, &how);
		if (i == 0)
			open_own(d, &how, &out[i]);
		else
			open_answer(d, &how, &out[i]);
	}
}

static void check(struct draw *d, uint64_t number, const struct join_question *q,
		  const struct joined_bundle *j, struct span joined)
{
	struct opened_bundle result;
	struct fault f;
	if (bundle_open(&result, joined, d->n.authority.member.key.key, &f))
		fail_msg("seed %" PRIu64 ": %s", number, f.text);
	for (unsigned i = 0; i < q->count; i++) {
		const struct opened_bundle *b = q->part[i].bundle;

		for (unsigned k = 0; k < b->count; k++) {
			if (!has_entry(&result, &b->entry[k]))
				fail_msg("seed %" PRIu64 ": an entry of answer %u is lost", number, i);
		}
		seen_blamed += j->left_out[i] != NULL;
	}
	seen_moved += j->made != NULL;
	bundle_clear(&result);
}

static void ask(struct draw *d, uint64_t number)
{
	static char *const value[] = { SERIAL };
	static const char *const hub[] = { NULL, "hub-a", "hub-b", "hub-c" };
	struct manner all = { .unsigned_too = true };
	struct opened_bundle opened[4];
	struct join_part part[4];
	const struct join_question q = { part, 3 + (unsigned)below(&d->rng, 2), value, 1,
					 NULL, 0 };
	const unsigned honest = 1 + (unsigned)below(&d->rng, q.count - 1);
	const bool behind = below(&d->rng, 4) == 0;   /* it has not heard of all yet */
	struct joined_bundle j;
	struct buffer b, whole;
	for (unsigned i = 0; i < WORKSHOPS; i++)
		all.size[i] = ram_log_size(&d->shop[i].log);
	all.size[0] -= below(&d->rng, all.size[0] + 1) / 2;
	make_answers(d, &all, q.count, honest, behind, opened);
	for (unsigned i = 0; i < q.count; i++)
		part[i] = (struct join_part){ .bundle = &opened[i], .hub = hub[i] };
	bundle_join(&j, &q);
	buffer_init(&b, BUNDLE_BYTES_MAX);
	pack(&j.bundle, &b);
	check(d, number, &q, &j, SPAN(b));
	if (j.left_out[honest])
		fail_msg("seed %" PRIu64 ": the honest hub is blamed", number);
	answer(d, &all, &whole);
	const struct verdicts is = judge(d, SPAN(b)), truth = judge(d, SPAN(whole));
	if (!behind && d->split == UINT64_MAX &&
	    (is.data > truth.data || is.refurbished > truth.refurbished))
		fail_msg("seed %" PRIu64 ": the verdict is better than with all logs", number);
	seen_erased += truth.data == 2;
	buffer_clear(&b);
	buffer_clear(&whole);
	joined_clear(&j);
	for (unsigned i = 0; i < q.count; i++)
		bundle_clear(&opened[i]);
}

static void nobody_improves_a_verdict(void **state)
{
	(void)state;
	for (uint64_t i = 0; i < draws; i++) {
		struct draw d;

		begin(&d, seed + i);
		ask(&d, seed + i);
		end(&d);
	}
	printf("%" PRIu64 " draws: %" PRIu64 " erased, %" PRIu64 " hubs blamed, %" PRIu64 " with a "
	       "moved proof\n", draws, seen_erased, seen_blamed, seen_moved);
	assert_true(draws < DRAWS || (seen_erased && seen_blamed && seen_moved));
}

static const struct option options[] = {
	{ "seed", required_argument, NULL, 's' },
	{ "count", required_argument, NULL, 'n' },
	{ NULL, 0, NULL, 0 },
};

int main(int argc, char **argv)
{
	const struct CMUnitTest tests[] = { cmocka_unit_test(nobody_improves_a_verdict) };
	int o;

	while ((o = getopt_long(argc, argv, "", options, NULL)) != -1) {
		if (o != 's' && o != 'n')
			return 64;
		*(o == 's' ? &seed : &draws) = strtoull(optarg, NULL, 10);
	}
	return cmocka_run_group_tests(tests, NULL, NULL);
}
