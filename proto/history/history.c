/* Collects the inputs of a history, and computes it in a fixed sequence of passes. */
#include "proto/history/history.h"

#include <stdlib.h>
#include <string.h>

#include "proto/base/arena.h"
#include "proto/base/array.h"
#include "proto/bundle/bundle.h"
#include "proto/event/event.h"
#include "proto/event/keys.h"
#include "proto/history/keeper.h"
#include "proto/history/passes.h"
#include "proto/wire/unpack.h"

struct history_memory {
	struct arena *arena; /* holds this struct and the names of authors */
	unsigned input_capacity, owned_count, owned_capacity;
	Trac__Event **owned;
};

/* --- the passes --- */

/* The state of one computation. Each pass returns -1 if memory runs out. */
struct work {
	struct history *history;
	struct entry *entry;
	unsigned count;
	struct groups groups;
	struct claims claims;
	bool has_several_authors;
};

static int sort_events(struct work *w)
{
	if (order_entries(w->history->input, w->history->count, &w->entry, &w->count) < 0)
		return -1;
	for (unsigned i = 1; i < w->count && !w->has_several_authors; i++)
		w->has_several_authors = strcmp(w->entry[i].input->author, w->entry->input->author);
	return 0;
}

static int group_by_device(struct work *w)
{
	groups_clear(&w->groups);
	return entries_group(w->entry, w->count, &w->groups);
}

/* Groups the entries again if a step has changed them. Returns the result of that step, or -1. */
static int regroup(struct work *w, int changed)
{
	return changed > 0 && group_by_device(w) < 0 ? -1 : changed;
}

static int correct_order(struct work *w)
{
	return regroup(w, order_settle(w->entry, w->count, &w->groups));
}

static int move_late_shipments(struct work *w)
{
	int moved = 1;
	for (unsigned i = 0; moved > 0 && i < VERSIONS_MAX; i++)
		moved = regroup(w, order_settle_shipments(w->entry, w->count, &w->groups));
	return moved;
}

static int discount_strangers_links(struct work *w)
{
	return regroup(w, keepers_judge_links(w->entry, w->count));
}

/* The event of a stranger must not join the identifiers that it names, so the keepers are
 * determined again for the new groups. */
static int discount_strangers_events(struct work *w)
{
	const int marked = regroup(w, keepers_judge(w->entry, &w->groups));
	if (marked > 0)
		keepers_judge(w->entry, &w->groups);
	return marked;
}

static int discount_unfounded_edits(struct work *w)
{
	return regroup(w, entries_discount_edits(w->entry, &w->groups));
}

static int split_claims(struct work *w)
{
	return keepers_split(w->entry, &w->groups, &w->claims);
}

static int link_renamed_parts(struct work *w)
{
	struct lives *lives = &w->history->lives;
	if (same_parts_find(w->entry, w->count, &lives->same) < 0)
		return -1;
	for (unsigned i = 0; i < w->count; i++)
		w->entry[i].input->same = lives->same;
	return 0;
}

static int create_lives(struct work *w)
{
	return lives_create(&w->history->lives, w->entry, w->count, &w->groups, &w->claims);
}

static int doubt_shared_reports(struct work *w)
{
	return lives_doubt(&w->history->lives);
}

static int apply_events(struct work *w)
{
	struct history *h = w->history;
	return cycles_fold(&h->lives, NULL, w->entry, w->count, &w->groups, &h->parts);
}

static bool has_sensitive_data(const struct work *w)
{
	for (const struct entry *e = w->entry; e < w->entry + w->count; e++) {
		if (e->counted && event_sensitivity(e->input->event) > TRAC__SENSITIVITY__STANDARD)
			return true;
	}
	return false;
}

/* Any event of a cycle may state its sensitivity, which is therefore known only afterwards. */
static int apply_events_with_levels(struct work *w)
{
	struct history *h = w->history;
	if (!has_sensitive_data(w))
		return 0;
	struct lives draft = h->lives;
	h->lives = (struct lives){ .same = draft.same };
	draft.same = NULL;
	parts_clear(&h->parts);
	const bool is_done =
		create_lives(w) == 0 && doubt_shared_reports(w) >= 0
		&& cycles_fold(&h->lives, &draft, w->entry, w->count, &w->groups, &h->parts) == 0;
	lives_clear(&draft);
	return is_done ? 0 : -1;
}

static int prefer_first_versions(struct work *w)
{
	lives_prefer(&w->history->lives, "");
	return 0;
}

/* The order of the passes is part of the rules on which all nodes agree. */
static const struct pass {
	int (*run)(struct work *w);
	bool needs_several_authors;
} passes[] = {
	{ sort_events, false },              /* order.c: by date; corrections and repetitions */
	{ group_by_device, false },          /* proto/grouping */
	{ correct_order, false },            /* order.c: dates without a time, and wrong clocks */
	{ move_late_shipments, true },       /* order.c: a shipment precedes its arrival */
	{ discount_strangers_links, true },  /* keeper_link.c */
	{ discount_strangers_events, true }, /* keeper.c */
	{ discount_unfounded_edits, false }, /* entry.c: an edit is undone with its arrival */
	{ split_claims, true },              /* keeper.c: a version of the life for each claim */
	{ link_renamed_parts, false },       /* same_part.c */
	{ create_lives, false },             /* life.c: identifiers and lines */
	{ doubt_shared_reports, false },     /* doubt_report.c */
	{ apply_events, false },             /* cycle.c: states, cycles, disks, passages, alarms */
	{ apply_events_with_levels, false }, /* the same again, with level.c */
	{ prefer_first_versions, false },    /* life.c */
};

static void clear_results(struct history *h)
{
	parts_clear(&h->parts);
	lives_clear(&h->lives);
}

int history_compute(struct history *h)
{
	struct work w = { .history = h };
	int rc = 0;
	clear_results(h);
	for (size_t i = 0; h->count > 0 && rc >= 0 && i < sizeof passes / sizeof *passes; i++) {
		if (w.has_several_authors || !passes[i].needs_several_authors)
			rc = passes[i].run(&w);
	}
	if (rc < 0)
		clear_results(h);
	free(w.entry);
	free(w.claims.rival);
	groups_clear(&w.groups);
	return rc < 0 ? -1 : 0;
}

int history_rewind(struct history *h, const struct life_input *first)
{
	const struct life_input end = *first;
	unsigned kept = 0;
	for (unsigned i = 0; i < h->count; i++) {
		const Trac__Event__BodyCase tag = h->input[i].event->body_case;
		/* Corrections and links state what was true all along. */
		if (tag == TRAC__EVENT__BODY_CORRECTED || tag == TRAC__EVENT__BODY_IDENTITY_LINKED
		    || order_compare(&h->input[i], &end) < 0)
			h->input[kept++] = h->input[i];
	}
	h->count = kept;
	return history_compute(h);
}

/* --- the inputs --- */

/* The first block of the arena holds struct history_memory, and the authors of a usual device. */
#define ARENA_BYTES 256

static struct history_memory *get_memory(struct history *h)
{
	struct arena *arena = h->memory ? NULL : arena_create(ARENA_BYTES, SIZE_MAX);
	if (arena) {
		h->memory = arena_alloc(arena, sizeof *h->memory);
		*h->memory = (struct history_memory){ .arena = arena };
	}
	return h->memory;
}

int history_reserve(struct history *h, unsigned count)
{
	struct history_memory *m = get_memory(h);
	if (!m)
		return -1;
	if (count <= m->input_capacity)
		return 0;
	struct life_input *input = reallocarray(h->input, count, sizeof *input);
	if (!input)
		return -1;
	h->input = input;
	m->input_capacity = count;
	return 0;
}

/* The events of one author are usually consecutive, and then share one copy of the name. */
static const char *copy_author(struct history *h, const char *name)
{
	if (h->count > 0 && strcmp(h->input[h->count - 1].author, name) == 0)
		return h->input[h->count - 1].author;
	const size_t size = strlen(name) + 1;
	char *copy = arena_alloc(h->memory->arena, size);
	return copy ? memcpy(copy, name, size) : NULL;
}

int history_add(struct history *h, const struct life_input *input)
{
	struct history_memory *m = get_memory(h);
	const char *author = m ? copy_author(h, input->author) : NULL;
	if (!author || !ARRAY_MORE(h->input, h->count, m->input_capacity))
		return -1;
	h->input[h->count] = *input;
	h->input[h->count++].author = author;
	return 0;
}

struct life_input history_pending(const Trac__Event *e, const char *member, uint32_t number)
{
	return (struct life_input){
		.event = e,
		.author = member,
		.epoch = EPOCH_PENDING,
		.index = INDEX_PENDING + number,
		.valid = true,
	};
}

int history_add_pending(struct history *h, const Trac__Event *e, const char *member,
			uint32_t number)
{
	const struct life_input input = history_pending(e, member, number);
	return history_add(h, &input);
}

int history_add_bundle(struct history *h, const struct opened_bundle *b,
		       Trac__Event *const *decoded)
{
	struct fault ignored; /* An entry that is not an event is skipped. */
	if (history_reserve(h, h->count + b->count) < 0)
		return -1;
	for (unsigned i = 0; i < b->count; i++) {
		const struct proved_entry *entry = &b->entry[i];
		Trac__Event *e = decoded ? decoded[i] : event_open(entry->bytes, &ignored);
		if (!e)
			continue;
		if (!decoded && history_own(h, e) < 0)
			return -1;
		h->input[h->count++] = (struct life_input){
			.event = e,
			.author = entry->author->name,
			.epoch = bundle_epoch(entry),
			.index = entry->index,
			.valid = entry->counts,
			.is_by_hub = entry->author->role != TRAC__ROLE__WORKSHOP,
			.is_revoked = !member_may_link(entry->author),
		};
	}
	return 0;
}

int history_own(struct history *h, Trac__Event *e)
{
	struct history_memory *m = get_memory(h);
	if (!m || !ARRAY_MORE(m->owned, m->owned_count, m->owned_capacity)) {
		unpack_free(e);
		return -1;
	}
	m->owned[m->owned_count++] = e;
	return 0;
}

void history_clear(struct history *h)
{
	struct history_memory *m = h->memory;
	clear_results(h);
	free(h->input);
	*h = (struct history){ 0 };
	if (!m)
		return;
	for (unsigned i = 0; i < m->owned_count; i++)
		unpack_free(m->owned[i]);
	free(m->owned);
	arena_destroy(m->arena);
}
