/* Lists the lots that this workshop works on, and the donors who have announced devices. */
#include <stdlib.h>
#include <string.h>

#include "daemon/query/internal.h"
#include "proto/calendar/commune.h"
#include "proto/ident/ident.h"
#include "proto/wire/unpack.h"
#include "store/index/index.h"
#include "store/log/entries.h"
#include "store/lookup/lookup.h"
#include "store/private/texts.h"

#define SET(r, field, value) ((r)->has_##field = true, (r)->field = (value))

/* Lots, or donors, that one reply tells; the next one goes on behind them. */
#define LOTS_MAX 256
/* Events that one reply about donors examines. */
#define DONOR_EVENTS_MAX 4096
/* Events of a lot that are searched for an announcement. A larger lot may have one. */
#define LOT_EVENTS_MAX 1024
/* Entries before the newest lots that are searched for announcements: those of 5,000 devices. */
#define ANNOUNCEMENTS_SPAN 32768

/* Names, each once. */
struct names {
	unsigned count;
	bool keeps_latest; /* A row has the time of its latest event, not of the last recorded. */
	Trac__Lot row[LOTS_MAX], *pointer[LOTS_MAX];
	char scope[LOTS_MAX][TEXT_MAX + 1]; /* as they are compared */
};

struct listing {
	const struct queries *queries;
	struct txn *txn;
	struct names lots, donors;
	bool only_donors; /* and also those that announced nothing */
	bool only_announcements;
	unsigned count;
	Trac__Event *event[2 * LOTS_MAX]; /* owned; has the texts */
};

/* Whether this node wrote the log, in any epoch. */
static bool is_own(void *ctx, uint32_t log)
{
	const struct listing *w = ctx;
	const struct member *m = log_author(w->queries->registry, w->txn, log);
	return log == w->queries->own->number
	       || (m && !strcmp(m->name, w->queries->settings->member));
}

/* Takes the name, which lives in the event, if it is the first here. */
static bool names_take(struct names *n, char *name, const Trac__Event *e)
{
	char scope[TEXT_MAX + 1];
	Trac__Lot *r = &n->row[n->count];
	ident_scope(name ? name : "", scope);
	for (unsigned i = 0; *scope && i < n->count; i++) {
		if (strcmp(n->scope[i], scope) != 0)
			continue;
		*scope = '\0';
		if (n->keeps_latest && e->time_ms > n->row[i].time_ms)
			n->row[i].time_ms = e->time_ms;
	}
	if (!*scope)
		return false;
	trac__lot__init(r);
	r->name = name;
	r->has_time_ms = r->has_zone_minutes = true;
	r->time_ms = e->time_ms;
	r->zone_minutes = event_zone(e);
	SET(r, donor_type, event_donor_type(e));
	memcpy(n->scope[n->count], scope, sizeof scope);
	n->pointer[n->count++] = r;
	return true;
}

static void lots_take(struct listing *w, struct catalog_walk *walk, struct position at)
{
	Trac__Event *e = event_stored(w->txn, at);
	const bool is_promise = e && e->body_case == TRAC__EVENT__BODY_DONATION_ANNOUNCED;
	const bool is_withdrawn = e && w->only_donors && event_donor(e)
				  && index_is_withdrawn(ledger_index(w->queries->ledger), w->txn,
							w->queries->registry, at, e);
	/* A page lists only the last entry of each donor, but an earlier one may still count. */
	if (is_withdrawn)
		memset(walk->chosen, true, sizeof walk->chosen);
	if (is_withdrawn || (w->only_announcements && !is_promise)) {
		unpack_free(e);
		return;
	}
	if (e && (!w->only_donors || (event_donor(e) && alias_is(event_donor(e)))))
		texts_return_event(privatedb_texts(w->queries->privatedb), e);
	bool is_kept = e && !w->only_donors && names_take(&w->lots, e->lot, e);
	if (is_promise || (e && w->only_donors))
		is_kept |= names_take(&w->donors, (char *)event_donor(e), e);
	if (is_kept)
		w->event[w->count++] = e;
	else
		unpack_free(e);
}

static bool choose_names(void *ctx, const struct catalog_page *page, bool chosen[CATALOG_PAGE])
{
	(void)ctx;
	for (size_t i = 0; i < page->name_entries.size; i++)
		chosen[page->name_entries.data[i]] = true;
	return page->name_entries.size > 0;
}

static bool may_be_announced(const struct listing *w, const char *lot)
{
	struct position at[LOT_EVENTS_MAX];
	char scope[TEXT_MAX + 1];
	ident_scope(lot, scope);
	const unsigned count = index_find(ledger_index(w->queries->ledger), w->txn, KEY_LOT, scope,
					  strlen(scope), at, LOT_EVENTS_MAX);
	bool may = count > LOT_EVENTS_MAX;
	for (unsigned i = 0; !may && i < count; i++) {
		Trac__Event *e = event_stored(w->txn, at[i]);
		may = e && e->body_case == TRAC__EVENT__BODY_DONATION_ANNOUNCED;
		unpack_free(e);
	}
	return may;
}

/* Continues the walk for older announcements, which lots without one must not hide. */
static void add_announcements(struct listing *w, struct catalog_walk *walk)
{
	const struct position from = walk->before;
	struct position at;
	w->only_announcements = true;
	while (w->lots.count < LOTS_MAX && w->donors.count < LOTS_MAX && catalog_previous(walk, &at)
	       && (at.log != from.log || at.index + ANNOUNCEMENTS_SPAN > from.index))
		lots_take(w, walk, at);
	walk->before = (struct position){ 0 };
}

/* Returns the position before which the next reply continues; log 0: there is none. */
static struct position list_names(struct queries *self, struct listing *w,
				  const Trac__LotsRequest *q)
{
	struct catalog_walk walk = {
		.txn = w->txn,
		.wants_log = is_own,
		.choose = choose_names,
		.ctx = w,
		.before = { q->has_log ? q->log : UINT32_MAX,
			    q->has_before ? q->before : UINT64_MAX },
	};
	struct position at;
	const unsigned donors = q->donors && q->donors < LOTS_MAX ? q->donors : LOTS_MAX;
	const unsigned lots = q->lots && q->lots < LOTS_MAX ? q->lots : LOTS_MAX;
	w->only_donors = w->donors.keeps_latest = q->donors > 0;
	privatedb_hold(self->privatedb);
	for (unsigned read = 0;
	     w->lots.count < lots && w->donors.count < donors
	     && (!w->only_donors || read < DONOR_EVENTS_MAX) && catalog_previous(&walk, &at);
	     read++)
		lots_take(w, &walk, at);
	for (unsigned i = 0; q->find_unannounced && i < w->lots.count; i++) {
		Trac__Lot *lot = &w->lots.row[i];
		struct alias code;
		SET(lot, unannounced,
		    !may_be_announced(w, lot->name)
			    && !(privatedb_find_code(self->privatedb, lot->name, &code)
				 && may_be_announced(w, code.text)));
	}
	if (q->find_unannounced && w->lots.count == lots)
		add_announcements(w, &walk);
	privatedb_release(self->privatedb);
	return walk.before;
}

void query_answer_lots(struct queries *self, const Trac__Request *request, struct buffer *b)
{
	Trac__LotsReply reply = TRAC__LOTS_REPLY__INIT;
	const Trac__LotsRequest *q = request->lots;
	struct fault f;
	if (q->lot && q->called) {
		if (privatedb_name_lot(self->privatedb, q->lot, q->called, &f) < 0)
			reply_refusal(&f, b);
		else
			reply_body(TRAC__REPLY__BODY_LOTS, &reply, b);
		return;
	}
	struct listing *w = calloc(1, sizeof *w);
	*w = (struct listing){ .queries = self, .txn = txn_begin(self->store, false, &f) };
	if (!w->txn) {
		reply_refusal(&f, b);
		free(w);
		return;
	}
	const struct position next = list_names(self, w, q);
	reply.has_next_log = reply.has_next_before = next.log > 0;
	reply.next_log = next.log;
	reply.next_before = next.index;
	reply.lot = w->lots.pointer;
	reply.n_lot = w->lots.count;
	reply.donor = w->donors.pointer;
	reply.n_donor = w->donors.count;
	reply_body(TRAC__REPLY__BODY_LOTS, &reply, b);
	txn_abort(w->txn);
	while (w->count > 0)
		unpack_free(w->event[--w->count]);
	free(w);
}
