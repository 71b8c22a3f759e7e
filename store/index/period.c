/* Walks the index keys of months. */
#include <string.h>

#include "proto/event/mention.h"
#include "proto/wire/unpack.h"
#include "store/index/internal.h"

/* Corrections of corrections that are followed to find a device. */
#define CORRECTIONS_MAX 8

/* Visits the events of one month, from place->at on. Returns true if the visitor stopped. */
static bool visit_month(struct index *x, struct txn *t, struct period_place *place,
			const struct period_visitor *v)
{
	uint8_t key[MONTH_KEY_SIZE];
	struct candidates c;
	uint32_t wanted_log = 0;
	bool stopped = false;
	month_key(place->month, key);
	const uint64_t prefix = key_prefix(index_store(x), KEY_MONTH, key, sizeof key);
	candidates_begin(&c, x, t, KEY_MONTH, prefix, 0);
	c.left = UINT32_MAX;
	candidates_skip(&c, x, t, place->at);
	while (!stopped && candidates_next(&c, &place->at)) {
		if (place->at.log != wanted_log && !v->wants_log(v->ctx, place->at.log)) {
			candidates_skip(&c, x, t, (struct position){ place->at.log + 1, 0 });
			continue;
		}
		wanted_log = place->at.log;
		stopped = !v->visit(v->ctx, place->at);
	}
	candidates_end(&c);
	return stopped;
}

bool period_visit(struct index *x, struct txn *t, struct period_place *place, unsigned last_month,
		  const struct period_visitor *v)
{
	place->month = month_indexed(place->month);
	while (place->month <= month_indexed(last_month) && !txn_failed(t)) {
		if (visit_month(x, t, place, v))
			return true;
		*place = (struct period_place){ .month = place->month + 1 };
	}
	return false;
}

/* Serial numbers come first, because other values are more often shared by different devices. */
static int rank_of(const struct ident *id)
{
	return id->kind == TRAC__IDENTIFIER_KIND__SERIAL ? STRONG + 1 : (int)id->strength;
}

static int keep_best(void *ctx, const struct ident *id, enum mention how)
{
	struct ident *best = ctx;
	if (how != MENTION_ANNOUNCED && (!*best->value || rank_of(id) > rank_of(best)))
		*best = *id;
	return 0;
}

/* Moves *at to the event that e corrects. false: there is none. */
static bool find_target(struct index *x, struct txn *t, const Trac__Event *e, struct position *at)
{
	if (!e || e->body_case != TRAC__EVENT__BODY_CORRECTED
	    || e->corrected->target.len != EVENT_ID_SIZE)
		return false;
	/* Members may use the same id, so the correction's own log comes first. */
	const uint8_t *id = e->corrected->target.data;
	return index_event(x, t, at->log, id, &at->index)
	       || index_find(x, t, KEY_EVENT, id, EVENT_ID_SIZE, at, 1) > 0;
}

bool period_device(struct index *x, struct txn *t, struct position at, char value[TEXT_MAX + 1])
{
	struct ident best = { .junk = false };
	bool has_target = true;
	for (unsigned i = 0; i <= CORRECTIONS_MAX && has_target && !*best.value; i++) {
		Trac__Event *e = event_at(t, at);
		if (e)
			event_mentions(e, "", keep_best, &best);
		has_target = find_target(x, t, e, &at);
		unpack_free(e);
	}
	memcpy(value, best.value, sizeof best.value);
	return *value != '\0';
}
