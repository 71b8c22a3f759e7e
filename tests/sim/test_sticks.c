/*
 * Tests that signing by stick forks no log, on thousands of small networks. Two workshops record,
 * and are rarely linked. Sticks go round between them and two hubs: they are lost, old, swapped,
 * pulled out in the middle, or read again and again, and nodes crash at any point. The seed says
 * what else happens to the first workshop:
 *
 *	ONE     nothing: its log never has two histories, and it is never in quarantine
 *	IMAGE   it is put back from images of the whole machine: no second history either, as
 *	        long as nobody confirms an old copy
 *	TWO     two copies run, and both are confirmed again and again: a hub that was shown both
 *	        histories has evidence at once
 *
 * In the end, what was acknowledged still exists, and what one copy recorded reaches the hubs.
 *
 *	test_sticks [--seed S] [--count N]
 */
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "tests/sim/seeds.h"
#include "tests/sim/sticks.h"

#define HUBS 2
#define SHOP 3
#define OTHER 4
#define TWIN 5                  /* the other copy of SHOP */
#define NODES 6
#define LOG (SHOP + 1)
#define STICKS 3
#define IMAGES 2
#define STEPS 40
#define DAY_S 86400

enum tale { ONE, IMAGE, TWO, TALES };

static enum tale tale;
static struct stick stick[STICKS], old;
static struct disk_copy image[IMAGES];
static bool asked[NODES];       /* trac has asked for --sign */
static bool put_back;
static uint64_t day;
static uint64_t seen_signed, seen_images, seen_forks;

static unsigned below(struct world *w, unsigned n)
{
	return (unsigned)rng_below(&w->rng, n);
}

/* --- the people --- */

/* Nobody confirms an old copy who knows that it is one. */
static bool confirms(struct world *w, unsigned id)
{
	if (below(w, 3) == 0)
		return false;
	if (tale == TWO)
		return true;
	if (!asked[id] || (id == SHOP && put_back))
		return false;
	/* an image from before would meet the stick that signed then */
	for (unsigned i = 0; id == SHOP && i < IMAGES; i++)
		disk_clear(&image[i]);
	return true;
}

/* Whether that hub has evidence, if what is on the stick contradicts what it holds. While it still
 * waits for entries from a link, it cannot know. */
static void check_found(struct world *w, const struct node *hub, const struct stick *s)
{
	const struct ram_log *l = &hub->log[LOG], *shown;
	const struct tree_reader reader = ram_reader(l);
	struct hash root;

	if (!s->file[LOG].used || l->fork_level || l->count < l->head[HEAD_TARGET].size)
		return;
	shown = &s->file[LOG].log[LOG];
	if (shown->count > l->count)
		world_fail(w, hub, "does not take a longer log");
	else if (shown->count > 0 && (tree_root(&reader, shown->count, &root) ||
				      !hash_equal(&root, &shown->head[HEAD_PROVED].root)))
		world_fail(w, hub, "was shown two histories and does not say so");
}

static void visit(struct world *w, unsigned id, struct stick *s, enum stick_pull pull)
{
	struct node *n = &w->node[id];
	const uint64_t before = n->log[n->own].head[HEAD_PROVED].size;
	const struct stick_visit v = { .pull = pull, .confirm = confirms(w, id),
				       .now_s = day * DAY_S };

	if (!n->up)
		return;
	asked[id] = stick_visit(n, s, &v);
	seen_signed += n->role == TRAC__ROLE__WORKSHOP &&
		       n->log[n->own].head[HEAD_PROVED].size > before;
	if (n->role == TRAC__ROLE__HUB && n->up)
		check_found(w, n, s);
}

static unsigned someone(struct world *w)
{
	static const unsigned who[] = { 1, 2, 1, 2, SHOP, SHOP, OTHER, TWIN };
	const unsigned id = who[below(w, sizeof who / sizeof *who)];

	return id == TWIN && tale != TWO ? SHOP : id;
}

static enum stick_pull pull(struct world *w)
{
	static const enum stick_pull some[] = { PULL_NEVER, PULL_NEVER, PULL_EARLY, PULL_LATE };

	return some[below(w, sizeof some / sizeof *some)];
}

static void carry(struct world *w)
{
	visit(w, someone(w), &stick[below(w, STICKS)], pull(w));
}

/* Each has a stick that goes to and fro, and takes another one now and then. */
static struct stick *usual(struct world *w, unsigned id)
{
	return &stick[below(w, 4) ? id % STICKS : below(w, STICKS)];
}

static void circle(struct world *w)
{
	const unsigned id = someone(w);
	struct stick *s = usual(w, id);

	visit(w, id, s, PULL_NEVER);
	visit(w, 1 + below(w, HUBS), s, PULL_NEVER);
	visit(w, id, s, PULL_NEVER);
}

static void work(struct world *w)
{
	static const unsigned who[] = { SHOP, SHOP, OTHER, TWIN };

	node_record(w, who[below(w, 4)], 1 + below(w, 3));
}

/* --- accidents --- */

/* A stick is lost, or another one gets what it has. With images, an old stick would be a second old
 * copy, which nothing can tell from the truth. */
static void mislay(struct world *w)
{
	struct stick *s = &stick[below(w, STICKS)];

	if (below(w, 3) == 0)
		stick_clear(s);
	else if (tale != IMAGE && below(w, 2))
		stick_copy(&old, s);
	else if (tale != IMAGE)
		stick_copy(s, &old);
}

static void crash(struct world *w)
{
	const unsigned id = tale == TWO && below(w, 2) ? TWIN : SHOP + below(w, 2);

	w->node[id].crash_in = 1 + below(w, 3);
	visit(w, id, &stick[below(w, STICKS)], PULL_NEVER);
	node_stop(w, id);
	node_start(w, id);
}

static void put_back_image(struct world *w)
{
	const struct disk_copy *d = &image[below(w, IMAGES)];

	if (d->logs == 0)
		return;
	node_stop(w, SHOP);
	disk_restore(&w->node[SHOP], d, FENCE_COPIED);
	node_start(w, SHOP);
	put_back = true;
	seen_images++;
}

/* An image is made before some visits, which may go wrong, and is put back soon after. */
static void machine(struct world *w)
{
	if (tale != IMAGE)
		return;
	circle(w);
	node_record(w, SHOP, 1 + below(w, 3));
	visit(w, 1 + below(w, HUBS), &stick[SHOP % STICKS], PULL_NEVER);
	disk_save(&image[below(w, IMAGES)], &w->node[SHOP]);
	visit(w, SHOP, &stick[SHOP % STICKS], pull(w));
	for (unsigned i = below(w, 4); i > 0; i--)
		carry(w);
	if (below(w, 2))
		put_back_image(w);
	node_record(w, SHOP, 1 + below(w, 3));
	visit(w, SHOP, usual(w, SHOP), pull(w));
}

/* Both copies ask a hub before either has signed. */
static void race(struct world *w)
{
	static const unsigned who[] = { SHOP, TWIN };

	for (unsigned i = 0; tale == TWO && i < 6; i++) {
		const unsigned id = who[i % 2];

		node_record(w, id, 1 + below(w, 3));
		visit(w, id, &stick[id % STICKS], i < 4 ? PULL_NEVER : pull(w));
		if (i < 2)
			visit(w, 1 + below(w, HUBS), &stick[id % STICKS], PULL_NEVER);
	}
}

/* Whether the hub does not know yet what the first workshop has signed for a stick. */
static bool is_on_its_way(const struct world *w)
{
	const uint64_t known = w->node[1].log[LOG].head[HEAD_SEEN].size;
	bool more = w->node[OTHER].log[LOG].head[HEAD_SEEN].size > known;

	for (unsigned i = 0; i < STICKS; i++) {
		for (unsigned k = 0; k < STICK_FILES; k++)
			more = more || (stick[i].file[k].used &&
					stick[i].file[k].log[LOG].head[HEAD_PROVED].size > known);
	}
	return more;
}

/* A workshop that has a network for a moment learns whether it is an old copy, if the hub knows
 * what it had signed. */
static void link_up(struct world *w)
{
	const unsigned id = SHOP + below(w, 2);

	if (tale == TWO || (put_back && is_on_its_way(w)))
		return;
	w->node[id].group = 0;
	world_run(w, w->now + 10000);
	w->node[id].group = id;
	net_partition(w);
	world_run(w, w->now + 200);
	put_back = put_back && w->node[SHOP].in_aside;
}

static void (*const acts[])(struct world *w) = {
	work, work, work, circle, circle, circle, carry, carry, carry, carry,
	mislay, crash, machine, machine, race, link_up,
};

/* --- a world --- */

static struct world *make(uint64_t seed)
{
	struct world *w = world_create(seed, NODES, HUBS, NULL, true);

	tale = (enum tale)(seed % TALES);
	day = 100;
	put_back = false;
	memset(asked, 0, sizeof asked);
	asked[SHOP] = asked[OTHER] = true;
	for (unsigned id = 1; id < TWIN; id++) {
		node_admit(w, id);
		node_dials(w, id, id < SHOP ? AUTHORITY : 1);
		w->node[id].group = id < SHOP ? 0 : id;
	}
	node_dials(w, 1, 2);
	for (unsigned id = 0; id < TWIN; id++)
		node_start(w, id);
	world_run(w, 3000);
	return w;
}

/* The copy has all that the first one has, also what lies beside its fence. */
static void clone(struct world *w)
{
	node_twin(w, TWIN, SHOP);
	w->node[TWIN].fence = w->node[SHOP].fence;
	w->node[TWIN].store = w->node[SHOP].store;
	w->node[TWIN].number = w->node[SHOP].number;
	w->node[SHOP].lies = w->node[TWIN].lies = LIE_FORK;
	w->node[TWIN].group = TWIN;
	node_start(w, TWIN);
}

static void check_alone(struct world *w)
{
	for (unsigned id = SHOP; id <= OTHER; id++) {
		const struct node *n = &w->node[id];

		if (n->in_aside && (id == OTHER || tale == ONE))
			world_fail(w, n, "is in quarantine, and is the only copy");
	}
}

/* --- the end --- */

static bool has_all(const struct world *w, unsigned id)
{
	const struct ram_log *own = &w->node[id].log[id + 1], *hub = &w->node[1].log[id + 1];

	return hub->count == own->count && hub->head[HEAD_PROVED].size == own->count;
}

/* A new stick goes to and fro until the hub has all. */
static void deliver(struct world *w, unsigned id)
{
	stick_clear(&stick[0]);
	for (unsigned i = 0; i < 4 && !has_all(w, id); i++) {
		const struct stick_visit v = { .confirm = true, .now_s = day * DAY_S };

		stick_visit(&w->node[id], &stick[0], &v);
		visit(w, 1, &stick[0], PULL_NEVER);
	}
	if (!has_all(w, id))
		world_fail(w, &w->node[id], "cannot bring its log to a hub");
}

static bool is_somewhere(const struct world *w, const struct node *n, struct span entry)
{
	bool found = ram_has(&n->aside, entry);

	for (unsigned id = 0; id < NODES; id++)
		found = found || ram_has(&w->node[id].log[n->own], entry);
	return found;
}

static void check_kept(struct world *w, unsigned id)
{
	const struct node *n = &w->node[id];
	const struct ram_log *said = &w->said[id];

	for (uint64_t i = 0; i < said->count; i++) {
		if (!is_somewhere(w, n, said->entry[i]))
			world_fail(w, n, "lost \"%.*s\", which it acknowledged",
				   (int)said->entry[i].size, said->entry[i].data);
	}
}

static void finish(struct world *w)
{
	for (unsigned id = SHOP; id < NODES; id++)
		check_kept(w, id);
	if (tale == ONE)
		deliver(w, SHOP);
	deliver(w, OTHER);
	seen_forks += w->node[1].log[LOG].fork_level || w->node[2].log[LOG].fork_level;
}

static void tell(struct world *w, const char *line)
{
	(void)w;
	puts(line);
}

static bool run(uint64_t seed, bool loud)
{
	struct world *w = make(seed);
	bool well;

	if (loud)
		w->line = tell;
	for (unsigned i = 0; i < STEPS && !w->failure[0]; i++) {
		if (tale == TWO && i == STEPS / 4)
			clone(w);
		acts[below(w, sizeof acts / sizeof *acts)](w);
		day += below(w, 4) ? below(w, 7) : 0;
		if (below(w, 4) == 0)
			world_run(w, w->now + 1 + below(w, 2000));
		check_alone(w);
	}
	if (!w->failure[0])
		finish(w);
	well = !w->failure[0];
	if (!well)
		printf("FAILED: test_sticks --seed %" PRIu64 " --count 1\n  %s\n", seed,
		       w->failure);
	for (unsigned i = 0; i < STICKS; i++)
		stick_clear(&stick[i]);
	stick_clear(&old);
	for (unsigned i = 0; i < IMAGES; i++)
		disk_clear(&image[i]);
	world_destroy(w);
	return well;
}

/* `make sim-long` runs thousands. */
#define SEEDS 90

int main(int argc, char **argv)
{
	uint64_t count = SEEDS;
	const int rc = seeds_run(argc, argv, &count, run);

	printf("%" PRIu64 " signatures by stick, %" PRIu64 " images put back, %" PRIu64 " logs "
	       "forked\n", seen_signed, seen_images, seen_forks);
	return count > 20 && (seen_signed < count || !seen_images || !seen_forks) ? 1 : rc;
}
