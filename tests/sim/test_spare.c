/*
 * Tests that making room loses nothing, on thousands of small networks. Workshops record, and their
 * machines are lost for good. Hubs burn down, alone or together, and come back empty or from old
 * copies. Meanwhile one workshop that holds all makes room, keeps all again, and looks at what it
 * has put aside; it decides as tracd does (proto/members/spare.h). The authority is linked for
 * moments only, and no copy of it counts.
 *
 * An acknowledged event is only lost with the last disk that has it, and in the end two hubs have
 * each one that is on any disk, if the rest of its log is, too.
 *
 * 	test_spare [--seed S] [--count N]
 *
 */
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "proto/members/spare.h"
#include "tests/sim/seeds.h"
#include "tests/sim/world.h"

#define HUBS 3
#define SHOP 4                  /* it makes room */
#define AUTHORS 5               /* from here on */
#define NODES 8
#define STEPS 30
#define STORES 4                /* stores put aside at the same time */

/* A store as it was before room was made. */
struct aside {
	bool used, missing[NODES + 1];      /* logs that were left out */
	uint64_t day;
	struct ram_log log[NODES + 1];
};

static struct aside aside[STORES];
static struct ram_log live;     /* acknowledged events that are on any disk */
static bool lent[NODES];        /* members whose logs hubs get from the shop */
static bool retired[NODES];
static bool calm;               /* nothing burns any more */
static struct disk_copy copy[HUBS + 1];
static uint64_t day;
static uint64_t seen_left, seen_back, seen_removed, seen_burnt;

static unsigned below(struct world *w, unsigned n)
{
	return (unsigned)rng_below(&w->rng, n);
}

/* --- what must survive --- */

static bool is_on_disk(const struct world *w, struct span entry)
{
	for (unsigned log = AUTHORS + 1; log <= NODES; log++) {
		for (unsigned id = 1; id < NODES; id++) {
			if (ram_has(&w->node[id].log[log], entry))
				return true;
		}
		for (unsigned i = 0; i < STORES; i++) {
			if (aside[i].used && ram_has(&aside[i].log[log], entry))
				return true;
		}
	}
	return false;
}

static void note_events(struct world *w)
{
	for (unsigned id = AUTHORS; id < NODES; id++) {
		for (uint64_t i = 0; i < w->said[id].count; i++)
			ram_append(&live, w->said[id].entry[i]);
		ram_clear(&w->said[id]);
	}
}

/* A disk is gone, and with it what was nowhere else. */
static void forget_lost(struct world *w)
{
	struct ram_log kept = { .count = 0 };

	for (uint64_t i = 0; i < live.count; i++) {
		if (is_on_disk(w, live.entry[i]))
			ram_append(&kept, live.entry[i]);
	}
	ram_clear(&live);
	live = kept;
}

static void check_live(struct world *w, const char *after)
{
	for (uint64_t i = 0; i < live.count && !w->failure[0]; i++) {
		if (!is_on_disk(w, live.entry[i]))
			world_fail(w, &w->node[SHOP], "loses \"%.*s\" when it %s",
				   (int)live.entry[i].size, live.entry[i].data, after);
	}
}

/* --- what hubs show --- */

static bool has_all(const struct ram_log *l, const struct ram_log *of)
{
	return l->count >= of->count &&
	       (of->count == 0 || hash_equal(&l->level[0].hash[of->count - 1],
					     &of->level[0].hash[of->count - 1]));
}

static enum spare_fate judge(const struct world *w, const struct ram_log *log, unsigned number,
			     int days)
{
	struct spare_facts f = { .aside_days = days };

	for (unsigned id = 1; id <= HUBS; id++) {
		f.hubs += w->node[id].up;
		f.whole += w->node[id].up && has_all(&w->node[id].log[number], log);
	}
	return spare_judge(&f);
}

/* --- the workshop that makes room --- */

static void follow_lent(struct world *w)
{
	const struct node *n = &w->node[SHOP];

	for (unsigned i = 0; n->up && i < registry_count(n->registry); i++) {
		for (unsigned id = AUTHORS; id < NODES; id++) {
			if (lent[id] && !strcmp(registry_member(n->registry, i)->name,
						w->node[id].name))
				node_set(n,
					 (struct gossip_event){ GOSSIP_SET_PARTNER, .member = i });
		}
	}
}

static void start_shop(struct world *w)
{
	node_start(w, SHOP);
	follow_lent(w);
	world_run(w, w->now + 3000);
}

static void keep_all(struct world *w)
{
	struct node *n = &w->node[SHOP];

	node_stop(w, SHOP);
	n->own_soon = n->own_scope = false;
	start_shop(w);
}

static struct aside *free_aside(void)
{
	for (unsigned i = 0; i < STORES; i++) {
		if (!aside[i].used)
			return &aside[i];
	}
	return NULL;
}

static void burn(struct world *w);

static void leave_out(struct world *w, struct aside *a, const bool spare[NODES + 1])
{
	struct node *n = &w->node[SHOP];

	*a = (struct aside){ .used = true, .day = day };
	for (unsigned log = AUTHORS + 1; log <= NODES; log++) {
		ram_copy(&a->log[log], &n->log[log]);
		a->missing[log] = spare[log];
		if (!spare[log])
			continue;
		seen_left += n->log[log].count;
		ram_clear(&n->log[log]);
		n->checked[log] = 0;
		lent[log - 1] = false;
	}
}

/* Hubs show what they have, and may burn down before the store is copied. */
static void make_room(struct world *w)
{
	struct node *n = &w->node[SHOP];
	bool spare[NODES + 1] = { false }, any = false;
	struct aside *a = free_aside();

	if (!n->own_scope) {
		node_stop(w, SHOP);
		n->own_soon = true;
		start_shop(w);
	}
	for (unsigned log = AUTHORS + 1; n->own_scope && log <= NODES; log++) {
		const struct ram_log *l = &n->log[log];

		if (l->count == 0 || l->count != l->head[HEAD_PROVED].size ||
		    (gossip_wants_log(n->core, &w->log_id[log]) && !lent[log - 1]))
			continue;
		const enum spare_fate fate = judge(w, l, log, -1);
		any |= spare[log] = fate == SPARE_GOES;
		lent[log - 1] |= fate == SPARE_IS_LACKING;
	}
	follow_lent(w);
	if (!calm && below(w, 4) == 0)
		burn(w);
	if (!a || !any)
		return;
	node_stop(w, SHOP);
	leave_out(w, a, spare);
	check_live(w, "makes room");
	start_shop(w);
}

static void bring_back(struct world *w, const struct ram_log *from, unsigned log)
{
	struct node *n = &w->node[SHOP];
	const struct ram_head *h = &from->head[HEAD_PROVED];
	const struct log_copy stored = ram_log_copy(n, log);
	struct fault f;

	lent[log - 1] = true;
	follow_lent(w);
	for (uint64_t i = n->log[log].count; i < from->count; i++)
		ram_append(&n->log[log], from->entry[i]);
	if (h->size > n->log[log].head[HEAD_PROVED].size) {
		const struct checkpoint c = { .size = h->size, .root = h->root };

		log_copy_accept(&stored, &c, (struct span){ h->note, h->note_size }, &f);
	}
	node_report_log(n, log);
	seen_back++;
}

static void look_aside(struct world *w, struct aside *a)
{
	const int days = (int)(day - a->day);
	bool whole = true;

	for (unsigned log = AUTHORS + 1; a->used && log <= NODES; log++) {
		if (a->log[log].count <= w->node[SHOP].log[log].count)
			continue;
		const enum spare_fate fate = judge(w, &a->log[log], log, days);
		whole &= fate == SPARE_GOES;
		if (fate == SPARE_IS_LACKING)
			bring_back(w, &a->log[log], log);
	}
	if (!a->used || !whole || days < SPARE_DAYS)
		return;
	for (unsigned log = 0; log <= NODES; log++)
		ram_clear(&a->log[log]);
	a->used = false;
	seen_removed++;
	check_live(w, "removes what lay aside");
}

static void pass_day(struct world *w)
{
	day += 1 + below(w, 5);
	for (unsigned i = 0; i < STORES && w->node[SHOP].up; i++)
		look_aside(w, &aside[i]);
	world_run(w, w->now + 3000);
}

/* --- accidents --- */

/* The authority gives new hubs the member log, and goes before anybody relies on its copies. */
static void meet_authority(struct world *w)
{
	struct node *n = &w->node[AUTHORITY];

	node_start(w, AUTHORITY);
	world_run(w, w->now + 5000);
	node_stop(w, AUTHORITY);
	for (unsigned log = AUTHORS + 1; log <= NODES; log++) {
		ram_clear(&n->log[log]);
		n->checked[log] = 0;
	}
	forget_lost(w);
}

static void burn(struct world *w)
{
	const unsigned all = below(w, 3) == 0;

	for (unsigned id = 1; id <= HUBS; id++) {
		if (!all && below(w, 3))
			continue;
		node_stop(w, id);
		if (copy[id].log && below(w, 2))
			disk_restore(&w->node[id], &copy[id], FENCE_LOST);
		else
			disk_lose(&w->node[id]);
		seen_burnt++;
	}
	forget_lost(w);
	for (unsigned id = 1; id <= HUBS; id++)
		node_start(w, id);
	meet_authority(w);
}

static void copy_hub(struct world *w)
{
	const unsigned id = 1 + below(w, HUBS);

	disk_save(&copy[id], &w->node[id]);
}

/* A workshop closes, and its disk is wiped. One goes on. */
static void retire(struct world *w)
{
	const unsigned id = AUTHORS + 1 + below(w, NODES - AUTHORS - 1);

	if (retired[id] || below(w, 3))
		return;
	node_stop(w, id);
	disk_lose(&w->node[id]);
	retired[id] = true;
	forget_lost(w);
}

static void work(struct world *w)
{
	node_record(w, AUTHORS + below(w, NODES - AUTHORS), 1 + below(w, 5));
	note_events(w);
	world_run(w, w->now + below(w, 2000));
}

static void (*const acts[])(struct world *w) = {
	work, work, work, work, make_room, make_room, keep_all, pass_day, pass_day, burn, copy_hub,
	retire,
};

/* --- a world --- */

static struct world *make(uint64_t seed)
{
	struct world *w = world_create(seed, NODES, HUBS, NULL, true);

	day = 100;
	calm = false;
	memset(lent, 0, sizeof lent);
	memset(retired, 0, sizeof retired);
	for (unsigned id = 1; id < NODES; id++) {
		node_admit(w, id);
		for (unsigned hub = 1; hub <= HUBS; hub++) {
			if (hub != id)
				node_dials(w, id, hub);
		}
		w->node[id].own_soon = id >= AUTHORS;
	}
	for (unsigned id = 1; id <= HUBS; id++)
		node_dials(w, id, AUTHORITY);
	for (unsigned id = 0; id < NODES; id++)
		node_start(w, id);
	world_run(w, 5000);
	meet_authority(w);
	return w;
}

/* Whether the end of a log is lost, and known: entries prove against the largest head that hubs
 * know, and who has only the first ones, a hub or another, cannot do that. They stay where they
 * are. */
static bool is_cut(const struct world *w, unsigned log)
{
	uint64_t known = 0, held = 0;

	for (unsigned id = 1; id < NODES; id++) {
		const struct ram_log *l = &w->node[id].log[log];

		if (id <= HUBS && l->head[HEAD_SEEN].size > known)
			known = l->head[HEAD_SEEN].size;
		held = l->count > held ? l->count : held;
	}
	return known > held;
}

static bool is_at_hubs(const struct world *w, struct span entry)
{
	for (unsigned log = AUTHORS + 1; log <= NODES; log++) {
		unsigned hubs = 0, others = 0;

		for (unsigned id = 1; id < NODES; id++)
			*(id <= HUBS ? &hubs : &others) += ram_has(&w->node[id].log[log], entry);
		if (hubs >= 2 || (hubs + others > 0 && is_cut(w, log)))
			return true;
	}
	return false;
}

/* Nothing burns any more: within some days two hubs have all that was on any disk. */
static void finish(struct world *w)
{
	calm = true;
	for (unsigned i = 0; i < 4 && !w->failure[0]; i++) {
		pass_day(w);
		make_room(w);
		world_run(w, w->now + 60000);
	}
	forget_lost(w);
	for (uint64_t i = 0; i < live.count && !w->failure[0]; i++) {
		if (!is_at_hubs(w, live.entry[i]))
			world_fail(w, NULL, "\"%.*s\" is on a disk, and not at two hubs",
				   (int)live.entry[i].size, live.entry[i].data);
	}
}

static void clear(struct world *w)
{
	for (unsigned i = 0; i < STORES; i++) {
		for (unsigned log = 0; log <= NODES; log++)
			ram_clear(&aside[i].log[log]);
		aside[i].used = false;
	}
	for (unsigned id = 0; id <= HUBS; id++)
		disk_clear(&copy[id]);
	ram_clear(&live);
	world_destroy(w);
}

static void tell(struct world *w, const char *line)
{
	(void)w;
	puts(line);
}

static bool run(uint64_t seed, bool loud)
{
	struct world *w = make(seed);

	if (loud)
		w->line = tell;
	for (unsigned i = 0; i < STEPS && !w->failure[0]; i++)
		acts[below(w, sizeof acts / sizeof *acts)](w);
	if (!w->failure[0])
		finish(w);
	const bool well = !w->failure[0];
	if (!well)
		printf("FAILED: test_spare --seed %" PRIu64 " --count 1\n  %s\n", seed, w->failure);
	clear(w);
	return well;
}

/* `make sim-long` runs thousands. */
#define SEEDS 300

int main(int argc, char **argv)
{
	uint64_t count = SEEDS;
	const int rc = seeds_run(argc, argv, &count, run);

	printf("%" PRIu64 " hubs burnt, %" PRIu64 " events left out, %" PRIu64 " logs brought back, %"
	       PRIu64 " stores removed\n", seen_burnt, seen_left, seen_back, seen_removed);
	return count > 20 && (!seen_left || !seen_back || !seen_removed) ? 1 : rc;
}
