/* Follows identifiers and event ids from event to event. */
#include <limits.h>
#include <stdlib.h>
#include <string.h>

#include "proto/base/array.h"
#include "proto/base/keyed_hash.h"
#include "proto/event/join_keys.h"
#include "proto/event/keys.h"
#include "proto/event/mention.h"
#include "proto/ident/ident.h"
#include "proto/members/member.h"
#include "proto/wire/unpack.h"
#include "store/log/branch.h"
#include "store/lookup/internal.h"

/* An id is remembered as part of a device that is too large if so many entries lead from it. */
#define CROWDED_LOOKS 16

static const uint8_t no_id[EVENT_ID_SIZE];

/* --- the set of events --- */

void closure_init(struct closure *c)
{
	*c = (struct closure){
		.wanted = malloc(LOOKUP_IDENTIFIERS_MAX * sizeof *c->wanted),
		.looks = CLOSURE_LOOKS_MAX,
	};
}

static void free_events(struct closure *c)
{
	for (unsigned i = 0; i < c->count; i++)
		unpack_free(c->tied[i].event);
}

void closure_clear(struct closure *c)
{
	free_events(c);
	free(c->tied);
	hashtable_clear(&c->by_position);
	hashtable_clear(&c->followed_ids);
	free(c->wanted);
	*c = (struct closure){ 0 };
}

void closure_reset(struct closure *c)
{
	free_events(c);
	hashtable_cut(&c->by_position, 0);
	hashtable_cut(&c->followed_ids, 0);
	c->count = c->wanted_count = c->own = c->own_wanted = c->judged = 0;
	c->large.value[0] = c->crowded.value[0] = '\0';
	c->cut = c->is_stopped = false;
	c->looks = CLOSURE_LOOKS_MAX;
}

static struct closure_event *find_event(const struct closure *c, struct position at)
{
	const uint32_t number = hashtable_find(&c->by_position, position_hash(at));
	return number != HASHTABLE_END ? &c->tied[number] : NULL;
}

/* --- identifiers --- */

static bool is_wanted(const struct ident *id, const struct ident *want)
{
	if (id->kind != want->kind || strcmp(id->value, want->value) != 0)
		return false;
	return id->kind == TRAC__IDENTIFIER_KIND__SERIAL ||
	       strcmp(id->scope, want->scope) == 0;
}

static_assert(LOOKUP_IDENTIFIERS_MAX <= 64, "numbers of wanted are bits");

/* Bit of an identifier in wanted; 0: it is not there. */
static uint64_t wanted_bit(const struct closure *c, const struct ident *id)
{
	for (unsigned n = 0; n < c->wanted_count; n++) {
		if (is_wanted(id, &c->wanted[n].ident))
			return UINT64_C(1) << n;
	}
	return 0;
}

/* Adds an identifier. closure_run() will add its events. Returns its bit in wanted. */
static uint64_t closure_want(struct closure *c, const struct ident *id, bool joins)
{
	for (unsigned n = 0; n < c->wanted_count; n++) {
		struct wanted *w = &c->wanted[n];
		if (is_wanted(id, &w->ident)) {
			w->joins = w->joins || joins;
			return UINT64_C(1) << n;
		}
	}
	if (c->wanted_count == LOOKUP_IDENTIFIERS_MAX) {
		c->cut = true;
		return 0;
	}
	c->wanted[c->wanted_count] = (struct wanted){ .ident = *id, .joins = joins };
	return UINT64_C(1) << c->wanted_count++;
}

/* Records that each two of these identifiers occur in one event. */
static void closure_pair(struct closure *c, uint64_t mediums)
{
	for (unsigned n = 0; n < c->wanted_count; n++) {
		if (mediums >> n & 1)
			c->wanted[n].pairs |= mediums & ~(UINT64_C(1) << n);
	}
}

/* True if two of these identifiers occur together in an event of the closure. */
static bool closure_has_pair(const struct closure *c, uint64_t mediums)
{
	for (unsigned n = 0; n < c->wanted_count; n++) {
		if ((mediums >> n & 1) && (mediums & c->wanted[n].pairs))
			return true;
	}
	return false;
}

/* True if the identifier has pairs that were added since its last lookup. The other identifier of
 * such a pair has a higher number. */
static bool has_new_pairs(const struct closure *c, unsigned n)
{
	const struct wanted *w = &c->wanted[n];
	return (w->pairs & ~w->pairs_done) >> n > 1;
}

struct taking {
	struct closure *closure;
	bool alone;
	bool better;             /* the event has an identifier that names the machine by itself */
	uint64_t names, mediums, boards;   /* wanted identifiers that it has, as bits */
};

static int take_mention(void *ctx, const struct ident *id, enum mention how)
{
	struct taking *w = ctx;
	bool joins = how == MENTION_LINKED || join_is_sufficient(id);

	/* the serials announced by a donation do not join each other */
	if (how == MENTION_ANNOUNCED)
		return 0;
	w->alone = w->alone && !joins;
	const uint64_t bit = closure_want(w->closure, id, joins);
	w->names |= bit;
	if (how == MENTION_DEVICE && join_needs_pair(id))
		w->mediums |= bit;
	if (how == MENTION_DEVICE && join_is_of_board(id))
		w->boards |= bit;
	w->better = w->better || (how == MENTION_DEVICE && join_is_sufficient(id));
	return 0;
}

static void id_copy(uint8_t to[EVENT_ID_SIZE], bool has, const ProtobufCBinaryData *id)
{
	memset(to, 0, EVENT_ID_SIZE);
	if (has && id->len == EVENT_ID_SIZE)
		memcpy(to, id->data, EVENT_ID_SIZE);
}

static struct closure_event *add_event(struct closure *c, struct position at, Trac__Event *e)
{
	if (c->count == LOOKUP_EVENTS_MAX) {
		c->cut = true;
		unpack_free(e);
		return NULL;
	}
	ARRAY_MORE(c->tied, c->count, c->room);
	hashtable_add(&c->by_position, position_hash(at));
	struct closure_event *d = &c->tied[c->count++];
	*d = (struct closure_event){ .at = at, .event = e, .shown = true };
	id_copy(d->id, e->has_id, &e->id);
	if (e->body_case == TRAC__EVENT__BODY_CORRECTED)
		id_copy(d->target, e->corrected->has_target, &e->corrected->target);
	return d;
}

/* Frees an event that is not the one kept in d. */
static void drop_event(const struct closure_event *d, Trac__Event *e)
{
	if (!d || d->event != e)
		unpack_free(e);
}

void closure_add(struct closure *c, struct txn *t, struct position at, Trac__Event *e)
{
	struct closure_event *d = find_event(c, at);
	struct taking w = { .closure = c, .alone = true };
	if (d)
		drop_event(d, e);
	else
		d = add_event(c, at, e);
	if (!d || !d->shown)
		return;
	d->shown = false;
	entry_mentions(d->event, t, at.log, take_mention, &w);
	closure_pair(c, w.mediums);
	for (unsigned n = 0; !w.better && n < c->wanted_count; n++)
		c->wanted[n].bare = c->wanted[n].bare || (w.boards >> n & 1);
	d->alone = w.alone;
	d->names = w.names;
}

void closure_show(struct closure *c, struct position at, Trac__Event *e)
{
	const struct closure_event *d = find_event(c, at);
	if (d)
		drop_event(d, e);
	else
		add_event(c, at, e);
}

/* --- following --- */

/* Selects events among those filed under a key. */
struct seek {
	const struct ident *ident;   /* NULL: all events with the key */
	bool links_only;
	bool show_only;              /* reached from an event that is only shown */
	bool tied, announced;        /* properties of the current event */
	const struct closure *closure;
	uint64_t mediums;            /* wanted identifiers that the event has, as bits */
	bool bare;                   /* events that name nothing better than ident are tied */
	bool named, better;          /* the event names ident; and something better */
	unsigned wanted_max;         /* stops when the closure has more identifiers; 0: never */
};

static int match_mention(void *ctx, const struct ident *id, enum mention how)
{
	struct seek *k = ctx;
	if (how == MENTION_DEVICE) {
		k->named = k->named || is_wanted(id, k->ident);
		k->better = k->better || join_is_sufficient(id);
	}
	if (k->links_only && how == MENTION_DEVICE && join_needs_pair(id))
		k->mediums |= wanted_bit(k->closure, id);
	if ((k->links_only && how != MENTION_LINKED) || !is_wanted(id, k->ident))
		return 0;
	if (how == MENTION_ANNOUNCED)
		k->announced = true;
	else
		k->tied = true;
	return 0;
}

/* Takes the event, or frees it. */
static void follow_one(struct closure *c, struct txn *t, struct position at, Trac__Event *e,
		       const struct seek *k)
{
	if (k->tied && !k->show_only)
		closure_add(c, t, at, e);
	else if (k->tied || k->announced)
		closure_show(c, at, e);
	else
		drop_event(find_event(c, at), e);
}

static bool is_left_out(const struct closure *c, struct txn *t, struct position at)
{
	if (c->rules.contest && !contest_counts(c->rules.contest, t, at)
	    && !contest_spares(c->rules.contest, t, at))
		return true;
	return c->rules.without_repeats && branch_repeats(t, at.log, at.index);
}

Trac__Event *closure_read(const struct closure *c, struct txn *t, struct position at)
{
	return is_left_out(c, t, at) ? NULL : event_at(t, at);
}

static void follow(struct closure *c, struct index *x, struct txn *t, enum event_key type,
		   const void *key, size_t size, struct seek *k)
{
	struct candidates found;
	struct position at;
	candidates_begin(&found, x, t, type, key_prefix(index_store(x), type, key, size), 0);
	/* A disk that leads to too many devices is given up at once. */
	while (c->looks > 0 && !(c->cut && c->own > 0)
	       && !(k->wanted_max && c->wanted_count > k->wanted_max)
	       && candidates_next(&found, &at)) {
		const struct closure_event *d = find_event(c, at);
		if (d && !d->shown)
			continue;
		c->looks--;
		if (is_left_out(c, t, at))
			continue;
		Trac__Event *e = d ? d->event : event_at(t, at);
		if (!e)
			continue;
		if (c->rules.without_announced && !(c->rules.with_own_announced && e->n_device) &&
		    event_is_mere_announcement(e)) {
			drop_event(d, e);
			continue;
		}
		k->tied = !k->ident && event_has_key(e, type, key, size);
		k->announced = k->named = k->better = false;
		k->mediums = 0;
		if (k->ident)
			entry_mentions(e, t, at.log, match_mention, k);
		k->tied = k->tied || closure_has_pair(c, k->mediums) ||
			  (k->bare && k->named && !k->better);
		follow_one(c, t, at, e, k);
	}
	c->cut = c->cut || found.cut || c->looks == 0;
	candidates_end(&found);
}

void closure_add_value(struct closure *c, struct index *x, struct txn *t, const char *value)
{
	struct seek k = { .wanted_max = LOOKUP_IDENTIFIERS_MAX - 1 };
	follow(c, x, t, KEY_VALUE, value, strlen(value), &k);
	if (c->wanted_count > k.wanted_max && closure_finds_shared(c, x, t, value)) {
		c->cut = true;
		return;
	}
	k.wanted_max = 0;
	if (c->wanted_count == LOOKUP_IDENTIFIERS_MAX)
		follow(c, x, t, KEY_VALUE, value, strlen(value), &k);
	if (!c->rules.without_announced)
		follow(c, x, t, KEY_ANNOUNCED, value, strlen(value), &k);
}

/* Finds up to most + 1 events with this value. Of the tail, it reads only the newest tail_most. */
static unsigned find_named(struct closure *c, struct index *x, struct txn *t, const char *value,
			   unsigned tail_most, struct position *named, unsigned most)
{
	const size_t size = strlen(value);
	unsigned count = 0;
	struct candidates found;
	struct position at;
	candidates_begin_some(&found, x, t, KEY_VALUE,
			      key_prefix(index_store(x), KEY_VALUE, value, size), 0, tail_most);
	while (count <= most && c->looks > 0 && candidates_next(&found, &at)) {
		const struct closure_event *d = find_event(c, at);
		Trac__Event *e = is_left_out(c, t, at) ? NULL : d ? d->event : event_at(t, at);
		c->looks--;
		if (e && event_has_key(e, KEY_VALUE, value, size))
			named[count++] = at;
		drop_event(d, e);
	}
	const bool may_miss = count <= most && found.tail_count == (long)tail_most;
	candidates_end(&found);
	return may_miss ? find_named(c, x, t, value, UINT_MAX, named, most) : count;
}

void closure_show_value(struct closure *c, struct index *x, struct txn *t, const char *value,
			unsigned most)
{
	struct position *named = calloc(most + 1, sizeof *named);
	const unsigned count = find_named(c, x, t, value, 2 * most, named, most);
	for (unsigned i = 0; count <= most && i < count; i++) {
		Trac__Event *e = find_event(c, named[i]) ? NULL : event_at(t, named[i]);

		if (e)
			closure_show(c, named[i], e);
	}
	free(named);
}

static void follow_join(struct closure *c, struct index *x, struct txn *t, enum join how,
			const struct ident *id, const struct ident *other, struct seek *k)
{
	uint8_t key[JOIN_KEY_MAX];
	follow(c, x, t, KEY_JOIN, key, join_key(how, id, other, key), k);
}

/* Whether the store has a log of this member. The network is that of the closure's first event. */
static bool is_author(const struct closure *c, struct txn *t, const char *name)
{
	char network[ORIGIN_MAX + 1], origin[ORIGIN_MAX + 1];
	if (strlen(name) > MEMBER_NAME_MAX || !log_origin(t, c->tied[0].at.log, network))
		return false;
	network[strcspn(network, "/")] = '\0';
	for (unsigned epoch = 1; epoch <= EPOCHS_MAX; epoch++) {
		epoch_origin(network, name, epoch, origin);
		if (log_find(t, origin))
			return true;
	}
	return false;
}

static void follow_scoped(struct closure *c, struct index *x, struct txn *t, struct seek *k)
{
	struct ident unscoped = *k->ident;
	follow_join(c, x, t, JOIN_SCOPED, k->ident, NULL, k);
	if (unscoped.kind != TRAC__IDENTIFIER_KIND__LABEL || !is_author(c, t, unscoped.scope))
		return;
	memcpy(unscoped.scope, JOIN_SCOPE_OF_AUTHOR, sizeof JOIN_SCOPE_OF_AUTHOR);
	follow_join(c, x, t, JOIN_SCOPED, &unscoped, NULL, k);
}

/* Removes the events and identifiers that were added since the closure had these numbers. */
static void take_back(struct closure *c, unsigned count, unsigned wanted_count)
{
	const uint64_t kept = UINT64_MAX >> (64 - wanted_count);
	while (c->count > count)
		unpack_free(c->tied[--c->count].event);
	hashtable_cut(&c->by_position, count);
	c->wanted_count = wanted_count;
	for (unsigned n = 0; n < wanted_count; n++)
		c->wanted[n].pairs &= kept;
}

/* Adds the events of a serial number, unless many phones share it. That is examined only when the
 * closure has many identifiers, so that an ordinary device pays nothing for it. */
static void follow_serial(struct closure *c, struct index *x, struct txn *t, struct wanted *w,
			  struct seek *k)
{
	const char *value = w->ident.value;
	const unsigned count = c->count, wanted_count = c->wanted_count;
	const bool was_cut = c->cut;
	if (strcmp(c->shared.value, value) != 0) {
		k->wanted_max = SHARED_PHONES_MAX;
		follow(c, x, t, KEY_VALUE, value, strlen(value), k);
		k->wanted_max = 0;
		if (c->wanted_count <= SHARED_PHONES_MAX)
			return;
	}
	w->is_shared = closure_finds_shared(c, x, t, value);
	if (!w->is_shared) {
		follow(c, x, t, KEY_VALUE, value, strlen(value), k);
		return;
	}
	take_back(c, count, wanted_count);
	c->cut = was_cut || c->looks == 0;
}

static void follow_ident(struct closure *c, struct index *x, struct txn *t, unsigned n)
{
	struct wanted *w = &c->wanted[n];
	struct seek k = { .ident = &w->ident, .links_only = !w->joins, .closure = c,
			  .bare = w->bare };
	const struct wanted was = *w;
	w->done = true;
	w->pairs_done = w->pairs;
	w->joined = w->joins;
	w->bare_done = w->bare;
	if (was.joins && join_has_keys(k.ident) && *k.ident->scope)
		follow_scoped(c, x, t, &k);
	else if (was.joins && k.ident->kind == TRAC__IDENTIFIER_KIND__SERIAL)
		follow_serial(c, x, t, w, &k);
	else if (was.joins)
		follow(c, x, t, KEY_VALUE, k.ident->value, strlen(k.ident->value), &k);
	else if (!was.done)
		follow_join(c, x, t, JOIN_LINKED, k.ident, NULL, &k);
	if (!was.joins && was.bare && !was.bare_done)
		follow_join(c, x, t, JOIN_BARE, k.ident, NULL, &k);
	for (unsigned other = n + 1; !was.joins && other < c->wanted_count; other++) {
		if ((was.pairs & ~was.pairs_done) >> other & 1)
			follow_join(c, x, t, JOIN_PAIR, k.ident, &c->wanted[other].ident, &k);
	}
	if (was.joins && !w->is_shared && !c->rules.without_announced)
		follow(c, x, t, KEY_ANNOUNCED, k.ident->value, strlen(k.ident->value), &k);
}

static bool is_stopped(struct closure *c, const struct ident *id, struct position at)
{
	bool stop = c->rules.stop && c->rules.stop(c->rules.stop_ctx, id, at);
	c->cut = c->cut || stop;
	c->is_stopped |= stop;
	return stop;
}

/* Adds the events that have this id, or those that correct it. Any number of events may lead to one
 * id, so it is looked up once, and not at all if it belongs to a device that is too large. */
static void follow_id(struct closure *c, struct index *x, struct txn *t, enum event_key type,
		      const uint8_t id[EVENT_ID_SIZE], bool show_only)
{
	const uint64_t hash = keyed_hash(id, EVENT_ID_SIZE) ^ ((uint64_t)type << 1 | show_only);
	const unsigned looks = c->looks;
	struct seek k = { .show_only = show_only };
	struct ident named = { .kind = TRAC__IDENTIFIER_KIND__IDENTIFIER_UNSPECIFIED };
	if (hashtable_find(&c->followed_ids, hash) != HASHTABLE_END)
		return;
	hashtable_add(&c->followed_ids, hash);
	hex_write(named.value, id, EVENT_ID_SIZE);
	if (!show_only && is_stopped(c, &named, (struct position){ 0 }))
		return;
	follow(c, x, t, type, id, EVENT_ID_SIZE, &k);
	if (!show_only && looks - c->looks >= CROWDED_LOOKS && !*c->crowded.value)
		c->crowded = named;
}

/* Follows the ids of an event to its repetitions, to its corrections and to the event that it
 * corrects. */
static void follow_ids(struct closure *c, struct index *x, struct txn *t, unsigned n)
{
	const struct closure_event d = c->tied[n];
	if (memcmp(d.id, no_id, EVENT_ID_SIZE) != 0 && event_is_mentioned(x, t, d.id)) {
		follow_id(c, x, t, KEY_EVENT, d.id, d.shown);
		follow_id(c, x, t, KEY_TARGET, d.id, d.shown);
	}
	if (memcmp(d.target, no_id, EVENT_ID_SIZE) != 0)
		follow_id(c, x, t, KEY_EVENT, d.target, d.shown);
	c->tied[n].followed = true;
	c->tied[n].followed_shown = d.shown;
}

/* Follows each identifier once, and again if a link has made it join or if an event has added a
 * pair. false: stopped. */
static bool follow_idents(struct closure *c, struct index *x, struct txn *t, bool *more)
{
	for (unsigned n = 0; n < c->wanted_count; n++) {
		const struct wanted *w = &c->wanted[n];
		if (w->done && (w->joined || (!w->joins && !has_new_pairs(c, n) &&
					      w->bare == w->bare_done)))
			continue;
		if (w->joins && is_stopped(c, &w->ident, (struct position){ 0 }))
			return false;
		follow_ident(c, x, t, n);
		*more = true;
	}
	return true;
}

static void follow_shared(struct closure *c, struct index *x, struct txn *t, unsigned n)
{
	for (unsigned i = 0; i < c->wanted_count && !c->tied[n].is_assigned; i++) {
		if (c->wanted[i].is_shared && c->tied[n].names >> i & 1)
			closure_follow_shared(c, x, t, c->wanted[i].ident.value, n);
	}
}

/* Follows each event once, and again if it was only shown before. */
static bool follow_events(struct closure *c, struct index *x, struct txn *t, bool *more)
{
	for (unsigned n = 0; n < c->count; n++) {
		const struct closure_event *d = &c->tied[n];
		if (d->followed && (d->shown || !d->followed_shown))
			continue;
		if (d->alone && !d->shown && is_stopped(c, NULL, d->at))
			return false;
		/* The serial numbers of a new event must be examined first. */
		if (c->wanted_count > 0 && !c->wanted[c->wanted_count - 1].done)
			break;
		follow_ids(c, x, t, n);
		if (*c->shared.value)
			follow_shared(c, x, t, n);
		*more = true;
	}
	return true;
}

void closure_run(struct closure *c, struct index *x, struct txn *t)
{
	bool more = true;
	while (more && c->looks > 0 && !txn_failed(t)) {
		more = false;
		if (!follow_idents(c, x, t, &more) || !follow_events(c, x, t, &more))
			return;
	}
}
