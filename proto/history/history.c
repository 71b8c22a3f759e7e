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
	unsigned shares;     /* the copies from history_share() that are not cleared yet */
	unsigned input_capacity, owned_count, owned_capacity;
	Trac__Event **owned;
};

/* --- the passes --- */

/* The state of one computation. */
struct work {
	struct history *history;
	struct entry *entry;
	unsigned count;
	struct groups groups;
	struct claims claims;
	bool has_several_authors;
};

static void sort_events(struct work *w)
{
	order_entries(w->history->input, w->history->count, &w->entry, &w->count);
	for (unsigned i = 1; i < w->count && !w->has_several_authors; i++)
		w->has_several_authors = strcmp(w->entry[i].input->author, w->entry->input->author);
}

static void group_by_device(struct work *w)
{
	groups_clear(&w->groups);
	entries_group(w->entry, w->count, &w->groups);
}

/* Groups the entries again if a step has changed them. Returns the result of that step. */
static bool regroup(struct work *w, bool has_changed)
{
	if (has_changed)
		group_by_device(w);
	return has_changed;
}

static void correct_order(struct work *w)
{
	regroup(w, order_settle(w->entry, w->count, &w->groups));
}

static void move_late_shipments(struct work *w)
{
	bool moved = true;
	for (unsigned i = 0; moved && i < VERSIONS_MAX; i++)
		moved = regroup(w, order_settle_shipments(w->entry, w->count, &w->groups));
}

static void discount_strangers_links(struct work *w)
{
	regroup(w, keepers_judge_links(w->entry, w->count));
}

/* The event of a stranger must not join the identifiers that it names, so the keepers are
 * determined again for the new groups. */
static void discount_strangers_events(struct work *w)
{
	if (regroup(w, keepers_judge(w->entry, &w->groups)))
		keepers_judge(w->entry, &w->groups);
}

static void discount_unfounded_edits(struct work *w)
{
	regroup(w, entries_discount_edits(w->entry, &w->groups));
}

static void split_claims(struct work *w)
{
	keepers_split(w->entry, &w->groups, &w->claims);
}

static void link_renamed_parts(struct work *w)
{
	struct lives *lives = &w->history->lives;
	same_parts_find(w->entry, w->count, &lives->same);
	for (unsigned i = 0; i < w->count; i++)
		w->entry[i].input->same = lives->same;
}

static void create_lives(struct work *w)
{
	lives_create(&w->history->lives, w->entry, w->count, &w->groups, &w->claims);
}

static void doubt_shared_reports(struct work *w)
{
	lives_doubt(&w->history->lives);
}

static void apply_events(struct work *w)
{
	struct history *h = w->history;
	cycles_fold(&h->lives, NULL, w->entry, w->count, &w->groups, &h->parts);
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
static void apply_events_with_levels(struct work *w)
{
	struct history *h = w->history;
	if (!has_sensitive_data(w))
		return;
	struct lives draft = h->lives;
	h->lives = (struct lives){ .same = draft.same };
	draft.same = NULL;
	parts_clear(&h->parts);
	create_lives(w);
	doubt_shared_reports(w);
	cycles_fold(&h->lives, &draft, w->entry, w->count, &w->groups, &h->parts);
	lives_clear(&draft);
}

static void prefer_first_versions(struct work *w)
{
	lives_prefer(&w->history->lives, "");
}

/* The order of the passes is part of the rules on which all nodes agree. */
static const struct pass {
	void (*run)(struct work *w);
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

void history_compute(struct history *h)
{
	struct work w = { .history = h };
	clear_results(h);
	for (size_t i = 0; h->count > 0 && i < sizeof passes / sizeof *passes; i++) {
		if (w.has_several_authors || !passes[i].needs_several_authors)
			passes[i].run(&w);
	}
	free(w.entry);
	free(w.claims.rival);
	groups_clear(&w.groups);
}

void history_rewind(struct history *h, const struct life_input *first)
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
	history_compute(h);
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

void history_reserve(struct history *h, unsigned count)
{
	struct history_memory *m = get_memory(h);
	if (count <= m->input_capacity)
		return;
	struct life_input *input = reallocarray(h->input, count, sizeof *input);
	h->input = input;
	m->input_capacity = count;
}

/* The events of one author are usually consecutive, and then share one copy of the name. */
static const char *copy_author(struct history *h, const char *name)
{
	if (h->count > 0 && strcmp(h->input[h->count - 1].author, name) == 0)
		return h->input[h->count - 1].author;
	const size_t size = strlen(name) + 1;
	char *copy = arena_alloc(h->memory->arena, size);
	return memcpy(copy, name, size);
}

void history_add(struct history *h, const struct life_input *input)
{
	struct history_memory *m = get_memory(h);
	const char *author = copy_author(h, input->author);
	ARRAY_MORE(h->input, h->count, m->input_capacity);
	h->input[h->count] = *input;
	h->input[h->count++].author = author;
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

void history_add_pending(struct history *h, const Trac__Event *e, const char *member,
			 uint32_t number)
{
	const struct life_input input = history_pending(e, member, number);
	history_add(h, &input);
}

void history_add_bundle(struct history *h, const struct opened_bundle *b,
			Trac__Event *const *decoded)
{
	struct fault ignored; /* An entry that is not an event is skipped. */
	history_reserve(h, h->count + b->count);
	for (unsigned i = 0; i < b->count; i++) {
		const struct proved_entry *entry = &b->entry[i];
		Trac__Event *e = decoded ? decoded[i] : event_open(entry->bytes, &ignored);
		if (!e)
			continue;
		if (!decoded)
			history_own(h, e);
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
}

void history_own(struct history *h, Trac__Event *e)
{
	struct history_memory *m = get_memory(h);
	ARRAY_MORE(m->owned, m->owned_count, m->owned_capacity);
	m->owned[m->owned_count++] = e;
}

struct history history_share(const struct history *h)
{
	if (h->memory)
		h->memory->shares++;
	return *h;
}

void history_clear(struct history *h)
{
	struct history_memory *m = h->memory;
	if (m && m->shares) {
		m->shares--;
		*h = (struct history){ 0 };
		return;
	}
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
