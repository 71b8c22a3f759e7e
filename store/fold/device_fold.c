/* Folds the events of a closure. */
#include "store/fold/fold.h"

#include <stdlib.h>
#include <string.h>

#include "proto/device/device.h"
#include "proto/donation/donation.h"
#include "proto/verdict/verdict.h"

/* What is known about an input of the history. */
struct stored_input {
	unsigned tied;                            /* index in the closure */
	bool is_spared;                           /* see contest_spares() */
};

struct folding {
	struct history history;
	struct stored_input *stored;              /* owned; one for each input */
	struct tally *tally;                      /* borrowed, like the next one */
	const struct lookup_result *closure;
};

static void folding_clear(struct folding *g)
{
	history_clear(&g->history);
	free(g->stored);
}

static void folding_begin(struct folding *g)
{
	g->stored = calloc(g->closure->count + 1, sizeof *g->stored);
	history_reserve(&g->history, g->closure->count);
}

/* Adds the events of the closure from `first` to before `end`. A disputed failure does not count
 * until admit_spared(). */
static void folding_add(struct folding *g, struct txn *t, const struct figures_rules *rules,
			unsigned first, unsigned end)
{
	const struct lookup_result *c = g->closure;
	struct history *h = &g->history;
	char origin[ORIGIN_MAX + 1];
	for (unsigned i = first; i < end; i++) {
		const struct position at = c->event[i].at;
		const Trac__Event *e = c->event[i].event;
		if (!log_origin(t, at.log, origin))
			continue;
		Trac__Event *whole = rules->whole ? rules->whole(rules->whole_ctx, e) : NULL;
		if (whole)
			history_own(h, whole);
		standing_add_event(h, rules, origin, at.index, whole ? whole : e);
		struct life_input *input = &h->input[h->count - 1];
		const bool is_spared = input->valid && c->forks &&
			!contest_counts(c->forks, t, at) && contest_spares(c->forks, t, at);
		input->valid &= !is_spared;
		g->stored[h->count - 1] = (struct stored_input){ i, is_spared };
	}
}

static unsigned tied_index(const struct folding *g, const struct life_input *input)
{
	return g->stored[input - g->history.input].tied;
}

/* True if the event belongs to this device. Lives that are only partly here, because a donation
 * announced them or they have had its disk, count with their own device. */
static bool is_own(void *ctx, const struct life_input *input)
{
	const struct folding *g = ctx;
	const unsigned k = tied_index(g, input);
	return !g->closure->event[k].is_context && k < g->closure->own_count;
}

static void add_contribution(void *ctx, const struct contribution *c)
{
	struct folding *g = ctx;
	tally_add(g->tally, c, g->closure->event[tied_index(g, c->at)].at, 1);
}

/* The correction of another phone with the same serial number can be a line of this life. */
static bool is_of_other_phone(const struct folding *g, const struct life_input *input)
{
	const struct lookup_event *e = &g->closure->event[tied_index(g, input)];
	return g->closure->identifiers.shared_serial && e->is_context &&
	       e->event->body_case == TRAC__EVENT__BODY_CORRECTED;
}

/* An alarm concerns its author, and each member that has recorded an event about the device. */
static void add_concerned(struct watches *now, const struct folding *g, const struct lives *l,
			  const struct watch *alarm, struct position at)
{
	const struct life *life = alarm->device >= 0 ? &l->life[alarm->device] : NULL;
	const char *last = alarm->at->author;
	watches_add_member(now, WATCH_ALARM, last, at);
	int rc = 0;
	for (unsigned i = 0; !rc && life && i < life->line_count; i++) {
		const char *author = life->line[i].input->author;
		if (line_counts(&life->line[i]) && strcmp(author, last) != 0 &&
		    !is_of_other_phone(g, life->line[i].input))
			watches_add_member(now, WATCH_ALARM, last = author, at);
	}
}

/* A shipment concerns its sender and its recipient. */
static void add_shipment_parties(struct watches *now, const struct life_input *shipment,
				 struct position at)
{
	const char *recipient = shipment->event->transfer_sent->recipient;
	watches_add_member(now, WATCH_LIMBO, shipment->author, at);
	if (recipient)
		watches_add_member(now, WATCH_LIMBO, recipient, at);
}

/* Takes the watches that are caused by events of this device. Those of devices that have had its
 * disks belong to them. */
static void watches_take(struct watches *now, const struct folding *g, const struct lives *l,
			 const struct parts *parts)
{
	const struct lookup_result *c = g->closure;
	struct watch *list = NULL;
	const int count = lives_watch(l, parts, &list);
	for (int i = 0; i < count; i++) {
		unsigned k = tied_index(g, list[i].at);
		if (k >= c->own_count || c->event[k].is_context)
			continue;
		watches_add(now, list[i].kind, list[i].at->event->time_ms, c->event[k].at);
		if (list[i].kind == WATCH_ALARM)
			add_concerned(now, g, l, &list[i], c->event[k].at);
		if (list[i].kind == WATCH_LIMBO)
			add_shipment_parties(now, list[i].at, c->event[k].at);
		if (list[i].kind == WATCH_DISPUTE)
			watches_add_member(now, WATCH_DISPUTE, list[i].at->author, c->event[k].at);
		if (list[i].opponent)
			watches_add_member(now, WATCH_DISPUTE, list[i].opponent, c->event[k].at);
	}
	watches_sort(now);
	free(list);
}

/* Where the event is stored, if it belongs to this device; else log 0. */
static struct position own_position(const void *ctx, const struct life_input *input)
{
	const struct folding *g = ctx;
	const unsigned k = input ? tied_index(g, input) : 0;
	return input && k < g->closure->own_count && !g->closure->event[k].is_context ?
	       g->closure->event[k].at : (struct position){ 0 };
}

/* Returns the first own event that counts and has the identifier, preferably of that cycle. The log
 * is 0 if there is none. */
static struct position find_naming(const struct folding *g, const struct life *l, unsigned cycle,
				   const struct ident *wanted)
{
	struct position first = { 0 };
	for (const struct life_line *line = l->line; line < l->line + l->line_count; line++) {
		const Trac__Event *e = line->input->event;
		const struct position at = own_position(g, line->input);
		for (size_t i = 0; at.log && line_counts(line) && i < e->n_device; i++) {
			struct ident one;
			ident_normalise(e->device[i], &one);
			if (strcmp(one.value, wanted->value) != 0)
				continue;
			if (line->cycle == cycle)
				return at;
			first = first.log ? first : at;
		}
	}
	return first;
}

/* A certificate may name a device by any of its identifiers. */
static void watch_suspects(struct watches *now, const struct folding *g)
{
	const struct history *h = &g->history;
	for (unsigned life = 0; life < h->lives.count; life++) {
		const struct life *l = &h->lives.life[life];
		for (unsigned cycle = 0; cycle < l->cycle_count; cycle++) {
			if (!reassess_is_suspect(h, life, cycle))
				continue;
			for (unsigned i = 0; i < l->ident_count; i++) {
				const struct position at = find_naming(g, l, cycle, &l->ident[i]);
				if (at.log)
					watches_add(now, WATCH_SUSPECT, cycle, at);
			}
		}
	}
}

/* Folds the device with what was recorded of it and its disks, and adds what it counts for. These
 * events come first in the closure. */
static void contribute(struct folding *g, struct txn *t, const struct figures_rules *rules)
{
	const struct contribution_sink sink = { add_contribution, is_own, g };
	folding_begin(g);
	folding_add(g, t, rules, 0, g->closure->disk_count);
	history_compute(&g->history);
	lives_contribute(&g->history.lives, &g->history.parts, &sink);
}

/* Makes the disputed failures count. Returns whether there are any. */
static bool admit_spared(struct folding *g)
{
	bool has_any = false;
	for (unsigned i = 0; i < g->history.count; i++) {
		g->history.input[i].valid |= g->stored[i].is_spared;
		has_any |= g->stored[i].is_spared;
	}
	return has_any;
}

void device_fold(const struct lookup_result *c, struct txn *t, const struct figures_rules *rules,
		 const struct folded *out)
{
	struct folding g = { .closure = c, .tally = out->tally };
	struct history *h = &g.history;
	contribute(&g, t, rules);
	const unsigned judged = h->count;
	folding_add(&g, t, rules, c->disk_count, c->count);
	if (admit_spared(&g) || judged < h->count)
		history_compute(h);
	if (rules->self)
		held_take(&h->lives, &h->parts, rules->self,
			  rules->is_hub && rules->is_hub(rules->ctx, rules->self), own_position, &g,
			  out->held);
	watch_suspects(out->watches, &g);
	watches_take(out->watches, &g, &h->lives, &h->parts);
	folding_clear(&g);
}

void device_watch_large(const struct lookup_result *c, struct txn *t,
			const struct figures_rules *rules, struct watches *out)
{
	struct folding g = { .closure = c };
	folding_begin(&g);
	folding_add(&g, t, rules, 0, c->count);
	const struct life_input *input = g.history.input;
	/* In a flood, the events in the middle are those of its author. */
	unsigned typical = g.history.count / 2;
	while (typical > 0 && !event_device(input[typical].event))
		typical--;
	if (g.history.count > 0) {
		const struct position at = c->event[g.stored[typical].tied].at;
		watches_add(out, WATCH_LARGE, input[typical].event->time_ms, at);
		for (unsigned i = 0; i < g.history.count; i++) {
			if (i == 0 || strcmp(input[i].author, input[i - 1].author) != 0)
				watches_add_member(out, WATCH_LARGE, input[i].author, at);
		}
	}
	folding_clear(&g);
}

void device_contribute(const struct lookup_result *c, struct txn *t,
		       const struct figures_rules *rules, struct tally *out)
{
	struct folding g = { .closure = c, .tally = out };
	contribute(&g, t, rules);
	folding_clear(&g);
}
