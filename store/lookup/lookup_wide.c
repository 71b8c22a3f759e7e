/*
 * Finds all devices of a lot, of a donor, or under a watch. The events that name it are the seeds,
 * and each leads to the closure of its device. The newest devices come first, so that a limit cuts
 * off the oldest.
 */
#include <stdlib.h>
#include <string.h>

#include "proto/base/array.h"
#include "proto/calendar/commune.h"
#include "proto/event/keys.h"
#include "proto/members/member.h"
#include "proto/wire/unpack.h"
#include "store/log/branch.h"
#include "store/log/entries.h"
#include "store/lookup/internal.h"
#include "store/watchlist/watchlist.h"

/* Largest number of entries read for one answer: four for each event in it. At 3 us each this takes
 * 0.8 s. */
#define WIDE_LOOKS_MAX (4 * LOOKUP_WIDE_EVENTS_MAX)
/* For one year of a donor, all devices are read, because an old one may be reused in that year. */
#define YEAR_LOOKS_MAX (8 * WIDE_LOOKS_MAX)
/* Largest number of events that name one lot or donor. A device usually has three of them. */
#define SEEDS_MAX LOOKUP_WIDE_EVENTS_MAX
/* Size of an entry in a bundle besides its bytes: index and lengths, and one hash for each level of
 * its tree. */
#define ENTRY_COST 48
#define LEVEL_COST 34

struct wide {
	struct index *index;         /* borrowed, like the next two */
	struct txn *txn;
	const struct wide_query *query;
	unsigned seed_count, seed_room;
	struct watch_seed *seed;     /* owned */
	struct hashtable taken;      /* positions that were found */
	struct hashtable done;       /* those whose device was followed to its disks */
	struct closure closure;
	unsigned looks;              /* number of entries that may still be read */
	size_t bytes;                /* size of the result in a bundle */
	uint32_t log;                /* the log that levels belongs to */
	unsigned levels;
	struct found *out;
};

static bool is_in(const struct hashtable *all, struct position at)
{
	return hashtable_find(all, position_hash(at)) != HASHTABLE_END;
}

/* --- seeds --- */

static void seed_add(struct wide *w, struct position at, int64_t time_ms)
{
	ARRAY_MORE(w->seed, w->seed_count, w->seed_room);
	w->seed[w->seed_count++] = (struct watch_seed){ at, time_ms };
}

/* The lots that a donor announced. Events of a reception need not name the donor again. */
struct lots {
	unsigned count, room;
	char (*name)[TEXT_MAX + 1];  /* owned */
	struct hashtable hashes;     /* of these names */
	bool has_announcement;       /* among the donor's events, with or without a lot */
};

static void lot_add(struct lots *l, const Trac__Event *e)
{
	char name[TEXT_MAX + 1];
	if (e->body_case != TRAC__EVENT__BODY_DONATION_ANNOUNCED)
		return;
	l->has_announcement = true;
	if (!e->lot)
		return;
	ident_scope(e->lot, name);
	if (hashtable_find(&l->hashes, hash_text(name)) != HASHTABLE_END)
		return;
	ARRAY_MORE(l->name, l->count, l->room);
	hashtable_add(&l->hashes, hash_text(name));
	memcpy(l->name[l->count++], name, sizeof name);
}

/* Adds the events filed under a name. If lots is not NULL, it also collects the lots that they
 * announce. */
static void seeds_named(struct wide *w, enum event_key type, const char *called,
			struct lots *lots)
{
	char name[TEXT_MAX + 1];
	struct candidates c;
	struct position at;
	ident_scope(called, name);
	size_t size = strlen(name);
	candidates_begin(&c, w->index, w->txn, type,
			 key_prefix(index_store(w->index), type, name, size), 0);
	c.left = w->query->year ? YEAR_LOOKS_MAX : SEEDS_MAX;
	while (w->looks > 0 && candidates_next(&c, &at)) {
		w->looks--;
		if (branch_repeats(w->txn, at.log, at.index))
			continue;
		Trac__Event *e = event_at(w->txn, at);
		if (e && event_has_key(e, type, name, size)) {
			seed_add(w, at, e->time_ms);
			if (lots)
				lot_add(lots, e);
		}
		unpack_free(e);
	}
	w->out->cut = w->out->cut || c.cut || w->looks == 0;
	candidates_end(&c);
}

/* Whether the event records that the device arrived. A list often lacks the maker of a serial. */
static bool is_arrival(const Trac__Event *e, const struct ident *id)
{
	const bool arrives = e->body_case == TRAC__EVENT__BODY_RECEIVED ||
			     e->body_case == TRAC__EVENT__BODY_COLLECTED;
	for (size_t i = 0; arrives && i < e->n_device && i < EVENT_IDENTIFIERS_MAX; i++) {
		struct ident own;

		ident_normalise(e->device[i], &own);
		if (own.kind == id->kind && !strcmp(own.value, id->value) &&
		    (id->kind == TRAC__IDENTIFIER_KIND__SERIAL || !strcmp(own.scope, id->scope)))
			return true;
	}
	return false;
}

/* Adds the arrivals of the device with this identifier. */
static void seeds_arrived(struct wide *w, const Trac__Identifier *listed)
{
	struct ident id;
	struct candidates c;
	struct position at;
	ident_normalise(listed, &id);
	if (id.junk)
		return;
	const uint64_t prefix = key_prefix(index_store(w->index), KEY_VALUE, id.value,
					   strlen(id.value));
	candidates_begin(&c, w->index, w->txn, KEY_VALUE, prefix, 0);
	while (w->looks > 0 && candidates_next(&c, &at)) {
		w->looks--;
		Trac__Event *e = event_at(w->txn, at);
		if (e && is_arrival(e, &id) && !branch_repeats(w->txn, at.log, at.index))
			seed_add(w, at, e->time_ms);
		unpack_free(e);
	}
	w->out->cut = w->out->cut || c.cut || w->looks == 0;
	candidates_end(&c);
}

/* A device that an announcement lists may arrive without a word of its donor. Those that events of
 * their own announce are found with these. */
static void seeds_listed(struct wide *w)
{
	const unsigned named = w->seed_count;
	for (unsigned i = 0; i < named; i++) {
		Trac__Event *e = event_at(w->txn, w->seed[i].at);
		if (e && e->body_case == TRAC__EVENT__BODY_DONATION_ANNOUNCED && !e->n_device) {
			const Trac__DonationAnnounced *b = e->donation_announced;
			for (size_t k = 0; k < b->n_announced && k < EVENT_LIST_MAX; k++)
				seeds_arrived(w, b->announced[k]);
		}
		unpack_free(e);
	}
}

/* The newest come first. The order is the same on nodes with the same entries. */
static int seed_compare(const void *left, const void *right)
{
	const struct watch_seed *a = left, *b = right;
	if (a->time_ms != b->time_ms)
		return a->time_ms > b->time_ms ? -1 : 1;
	return -position_compare(&a->at, &b->at);
}

static void seeds_of_donor(struct wide *w)
{
	struct lots lots = { 0 };
	seeds_named(w, KEY_DONOR, w->query->name, &lots);
	if (lots.has_announcement)
		seeds_listed(w);
	for (unsigned i = 0; i < lots.count; i++)
		seeds_named(w, KEY_LOT, lots.name[i], NULL);
	free(lots.name);
	hashtable_clear(&lots.hashes);
}

static bool is_sent_to(const Trac__Event *e, const struct member *m)
{
	const char *to = e && e->body_case == TRAC__EVENT__BODY_TRANSFER_SENT ?
		e->transfer_sent->recipient : NULL;
	return to && member_is_named(m, to);
}

static void seeds_sent_to(struct wide *w, const struct member *m)
{
	unsigned kept = 0;
	for (unsigned i = 0; i < w->seed_count; i++) {
		Trac__Event *e = event_at(w->txn, w->seed[i].at);

		if (is_sent_to(e, m))
			w->seed[kept++] = w->seed[i];
		unpack_free(e);
	}
	w->seed_count = kept;
}

static void seeds_of_author(struct wide *w)
{
	const struct wide_query *q = w->query;
	unsigned kept = 0;
	for (unsigned i = 0; i < w->seed_count && kept < q->newest; i++) {
		const struct member *m = log_author(q->registry, w->txn, w->seed[i].at.log);

		if (m && !strcmp(m->name, q->author))
			w->seed[kept++] = w->seed[i];
	}
	w->seed_count = kept;
}

/* Reads one watch more than is asked for, to report where the next page begins. */
static void seeds_oldest(struct wide *w)
{
	const struct wide_query *q = w->query;
	const unsigned most = q->oldest < SEEDS_MAX ? q->oldest : SEEDS_MAX;
	w->seed = calloc(most + 1, sizeof *w->seed);
	w->seed_count = watch_seeds_from(w->txn, q->watch, q->from_ms, w->seed, most + 1);
	if (w->seed_count > most)
		w->out->until_ms = w->seed[--w->seed_count].time_ms;
}

static void seeds_find(struct wide *w)
{
	switch (w->query->scope) {
	case WIDE_LOT:
		seeds_named(w, KEY_LOT, w->query->name, NULL);
		break;
	case WIDE_DONOR:
		seeds_of_donor(w);
		break;
	case WIDE_WATCH:
		if (w->query->oldest)
			seeds_oldest(w);
		else
			w->seed_count = watch_seeds(w->txn, w->query->watch, SEEDS_MAX, &w->seed,
						    &w->out->cut);
		if (w->query->recipient)
			seeds_sent_to(w, w->query->recipient);
		break;
	case WIDE_DEVICES:
		break;
	}
	for (unsigned i = 0; w->query->devices && i < w->query->devices->count; i++)
		seed_add(w, w->query->devices->at[i], INT64_MIN);
	if (w->seed_count > 1)
		qsort(w->seed, w->seed_count, sizeof *w->seed, seed_compare);
	if (w->query->newest)
		seeds_of_author(w);
}

/* --- devices --- */

/* Largest size that an entry takes in a bundle. */
static size_t cost_of(struct wide *w, struct position at)
{
	struct span entry = { NULL, 0 };
	if (w->log != at.log) {
		w->log = at.log;
		w->levels = 1;
		for (uint64_t size = log_size(w->txn, at.log); size > 1; size /= 2)
			w->levels++;
	}
	log_entry(w->txn, at.log, at.index, &entry);
	return entry.size + ENTRY_COST + LEVEL_COST * w->levels;
}

/* Takes all events of a device or none, because half a life would be misleading. false: there is no
 * room. */
static bool device_take(struct wide *w)
{
	const struct closure *c = &w->closure;
	size_t bytes = 0;
	unsigned count = 0;
	for (unsigned i = 0; i < c->count; i++) {
		if (is_in(&w->taken, c->tied[i].at))
			continue;
		bytes += cost_of(w, c->tied[i].at);
		count++;
	}
	if (bytes > w->query->bytes_max - w->bytes ||
	    count > LOOKUP_WIDE_EVENTS_MAX - w->out->count)
		return false;
	for (unsigned i = 0; i < c->count; i++) {
		const uint64_t hash = position_hash(c->tied[i].at);

		if (i < closure_own(c) && !c->tied[i].shown)
			hashtable_add(&w->done, hash);
		if (is_in(&w->taken, c->tied[i].at))
			continue;
		hashtable_add(&w->taken, hash);
		w->out->at[w->out->count++] = c->tied[i].at;
	}
	w->bytes += bytes;
	return true;
}

static void device_find(struct wide *w, struct position at)
{
	struct closure *c = &w->closure;
	closure_reset(c);
	/* events that announce a lot or name a donor are seeds themselves; another donor may have
	 * announced the device, too */
	c->rules.without_announced = c->rules.with_own_announced = c->rules.without_repeats = true;
	c->looks = c->looks < w->looks ? c->looks : w->looks;
	unsigned looks = c->looks;
	Trac__Event *e = event_at(w->txn, at);
	if (e)
		closure_add(c, w->txn, at, e);
	closure_run(c, w->index, w->txn);
	if (!c->cut)
		closure_add_media(c, w->index, w->txn);
	if (!c->cut)
		closure_add_reports(c, w->index, w->txn);
	w->out->cut = w->out->cut || c->cut;
	w->looks -= looks - c->looks;
}

/* An announcement is matched with the arrivals of the next year too, so a certificate needs the
 * years on both sides of its own. */
static bool is_near_year(const Trac__Event *e, unsigned year)
{
	const char *retired = e->body_case == TRAC__EVENT__BODY_RECEIVED ? e->received->retired_on
		: e->body_case == TRAC__EVENT__BODY_DONATION_ANNOUNCED
			? e->donation_announced->retired_on : NULL;
	struct civil day;
	civil_from_ms(e->time_ms, event_zone(e), &day);
	return labs(day.year - (long)year) <= 1
	       || (retired && labs(strtol(retired, NULL, 10) - (long)year) <= 1);
}

/* Marks a device of other years as done, and returns true for it. */
static bool skip_other_years(struct wide *w)
{
	const struct closure *c = &w->closure;
	for (unsigned i = 0; i < closure_own(c); i++) {
		if (!w->query->year || is_near_year(c->tied[i].event, w->query->year))
			return false;
	}
	for (unsigned i = 0; i < closure_own(c); i++) {
		if (!c->tied[i].shown)
			hashtable_add(&w->done, position_hash(c->tied[i].at));
	}
	return true;
}

static void devices_find(struct wide *w)
{
	for (unsigned i = 0; i < w->seed_count; i++) {
		if (is_in(&w->done, w->seed[i].at))
			continue;
		if (w->looks == 0) {
			w->out->cut = true;
			return;
		}
		device_find(w, w->seed[i].at);
		if (!skip_other_years(w) && !device_take(w)) {
			w->out->cut = true;
			return;
		}
	}
}

static void wide_init(struct wide *w)
{
	w->out->at = calloc(LOOKUP_WIDE_EVENTS_MAX, sizeof *w->out->at);
	closure_init(&w->closure);
}

int lookup_wide(struct index *x, struct txn *t, const struct wide_query *q,
		      struct found *out, struct fault *f)
{
	struct wide w = { .index = x, .txn = t, .query = q, .out = out,
			  .looks = q->year ? YEAR_LOOKS_MAX : WIDE_LOOKS_MAX };
	int rc = 0;
	*out = (struct found){ 0 };
	wide_init(&w);
	seeds_find(&w);
	devices_find(&w);
	if (txn_failed(t))
		rc = fault_set(f, FAULT_IO, "cannot look up '%.64s': the database is damaged. Run "
			       "'trac store check'", q->name);
	if (out->count > 1)
		qsort(out->at, out->count, sizeof *out->at, position_compare);
	closure_clear(&w.closure);
	hashtable_clear(&w.taken);
	hashtable_clear(&w.done);
	free(w.seed);
	if (rc) {
		free(out->at);
		*out = (struct found){ 0 };
	}
	return rc;
}
