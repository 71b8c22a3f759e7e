/*
 * Compares the clock of this machine with the release date of this program, the last event recorded
 * here, and the clocks of hubs. A cosignature contains the time of the hub, and arrives within
 * seconds after this node has signed a head. A wrong clock raises an alert until it is right again.
 */
#include <stdlib.h>
#include <string.h>

#include "daemon/common/clock.h"
#include "daemon/common/log.h"
#include "daemon/record/clock_rule.h"
#include "daemon/record/internal.h"
#include "proto/members/cosign.h"
#include "proto/wire/unpack.h"
#include "store/log/heads.h"

/* All hubs cosign a head within this time. The clock nearest to ours counts, so that a single hub
 * with a wrong clock causes no alert. */
#define ROUND_MS 60000
/* How long a comparison is valid. If a virtual machine is suspended, its clocks drift apart. */
#define COMPARED_MS (24 * 3600000)
/* People notice an error of so much in what they record. */
#define OFF_MS (5 * 60000)

/* The latest time in a cosignature of a hub. */
struct hub {
	uint8_t key[4]; /* key id in its signature lines */
	int64_t ms;
};

struct clock_watch {
	int64_t last_ms; /* as in struct clock_facts */
	unsigned hubs;
	struct hub hub[COSIGNERS_MAX];
	/* The last own head to be cosigned. Times are those of clock_boot_ms(). */
	uint32_t log;
	uint64_t size;
	int64_t signed_ms;
	bool heard; /* a hub has cosigned it */
	int64_t heard_ms;
	/* Offset between clock_boot_ms() and the time of the nearest hub. */
	bool compared;
	int64_t behind_ms;
};

/* --- known times --- */

static bool is_linked(const struct record *self)
{
	struct core_link l;
	for (unsigned i = 0; core_link(replication_core(self->replication), i, &l); i++) {
		if (l.greeted && l.member && l.member->cosigns)
			return true;
	}
	return false;
}

/* A time that is certainly past. A single hub may have a wrong clock, so the second latest counts
 * if there are several. */
static int64_t passed_ms(const struct clock_watch *w)
{
	int64_t first_ms = 0, second_ms = 0;
	for (unsigned i = 0; i < w->hubs; i++) {
		if (w->hub[i].ms > first_ms) {
			second_ms = first_ms;
			first_ms = w->hub[i].ms;
		} else if (w->hub[i].ms > second_ms) {
			second_ms = w->hub[i].ms;
		}
	}
	return w->hubs > 1 ? second_ms : first_ms;
}

static void facts(const struct record *self, struct clock_facts *c)
{
	const struct clock_watch *w = self->clock;
	const int64_t now_ms = clock_wall_ms(), steady_ms = clock_boot_ms();
	*c = (struct clock_facts){
		.now_ms = now_ms,
		.last_ms = w->last_ms,
		.hub_ms = passed_ms(w),
		.linked = is_linked(self),
		.compared = w->compared && steady_ms - w->heard_ms < COMPARED_MS,
		.ahead_ms = now_ms - steady_ms - w->behind_ms,
	};
}

int clock_watch_check(const struct record *self, struct fault *f)
{
	struct clock_facts c;
	facts(self, &c);
	return clock_check(&c, f);
}

void record_check_clock(struct record *self)
{
	struct clock_facts c;
	struct fault f;
	facts(self, &c);
	const bool is_refused = clock_check(&c, &f) < 0;
	if (!is_refused && (!c.compared || llabs(c.ahead_ms) < OFF_MS)) {
		alert_clear(self->runtime, TOPIC_CLOCK);
		return;
	}
	if (!is_refused && c.ahead_ms > 0)
		fault_set(&f, FAULT_INPUT,
			  "clock: this machine is %lld minutes ahead of the hubs, "
			  "so events are recorded with the wrong time. Set the clock",
			  (long long)c.ahead_ms / 60000);
	else if (!is_refused)
		fault_set(&f, FAULT_INPUT,
			  "clock: this machine is %lld minutes behind the hubs, "
			  "so events are recorded with the wrong time. Set the clock",
			  (long long)-c.ahead_ms / 60000);
	alert_warn(self->runtime, TOPIC_CLOCK, &f);
}

int64_t record_last_cosigned_ms(const struct record *self, const struct member *hub)
{
	const struct clock_watch *w = self->clock;
	struct verifier v;
	for (unsigned i = 0; member_cosigner(hub, &v) && i < w->hubs; i++) {
		if (!memcmp(w->hub[i].key, v.id, sizeof v.id))
			return w->hub[i].ms;
	}
	return 0;
}

void clock_watch_note_event(struct record *self, int64_t recorded_ms)
{
	self->clock->last_ms = recorded_ms;
}

void record_confirm_clock(struct record *self)
{
	log_line(LOG_NOTE, "the administrator has confirmed that the clock is correct");
	self->clock->last_ms = 0;
	record_check_clock(self);
}

void record_fill_clock_status(const struct record *self, Trac__StatusReply *s)
{
	struct clock_facts c;
	facts(self, &c);
	s->has_last_event_ms = c.last_ms > 0;
	s->last_event_ms = c.last_ms;
	s->has_clock_ahead_ms = c.compared;
	s->clock_ahead_ms = c.ahead_ms;
}

/* --- times in the store --- */

struct lines {
	uint64_t size; /* of the head */
	unsigned count;
	struct hub by[NOTE_SIGNATURES_MAX];
};

/* Reads the times at which hubs cosigned that head. Stored signatures were verified. */
static void read_lines(struct txn *t, uint32_t log, enum head_kind kind, struct lines *out)
{
	struct checkpoint c;
	struct span bytes;
	struct note note;
	struct fault f;
	uint64_t time_s;
	*out = (struct lines){ .size = 0 };
	if (!head_get(t, log, kind, &c, &bytes) || note_parse(&note, bytes, &f) < 0)
		return;
	out->size = c.size;
	for (unsigned i = 0; i < note.count; i++) {
		if (!note_line_time(&note.line[i], &time_s) || time_s > COSIGN_TIME_MAX_S)
			continue;
		memcpy(out->by[out->count].key, note.line[i].id, sizeof note.line[i].id);
		out->by[out->count++].ms = (int64_t)time_s * 1000;
	}
}

static void hear_hub(struct clock_watch *w, const struct hub *by)
{
	unsigned i = 0;
	while (i < w->hubs && memcmp(w->hub[i].key, by->key, sizeof by->key) != 0)
		i++;
	if (i == COSIGNERS_MAX)
		return;
	if (i == w->hubs)
		w->hub[w->hubs++] = *by;
	else if (by->ms > w->hub[i].ms)
		w->hub[i].ms = by->ms;
}

static void hear_hubs(struct clock_watch *w, struct txn *t, uint32_t log)
{
	struct lines l;
	read_lines(t, log, HEAD_SEEN, &l);
	for (unsigned i = 0; i < l.count; i++)
		hear_hub(w, &l.by[i]);
}

static void read_last(struct clock_watch *w, struct txn *t, uint32_t log)
{
	struct fault f;
	struct span bytes;
	uint64_t size = log ? log_size(t, log) : 0;
	Trac__Event *e = size > 0 && log_entry(t, log, size - 1, &bytes) ? event_open(bytes, &f)
									 : NULL;
	struct lines l;
	if (!e)
		return;
	w->last_ms = e->recorded_ms;
	unpack_free(e);
	/* If the clock was ahead, the event is not later than its first cosignature. */
	read_lines(t, log, HEAD_PROVED, &l);
	for (unsigned i = 0; l.size == size && i < l.count; i++)
		w->last_ms = l.by[i].ms < w->last_ms ? l.by[i].ms : w->last_ms;
}

/* --- comparison --- */

static void compare(struct clock_watch *w, const struct lines *l)
{
	const int64_t now_ms = clock_wall_ms(), steady_ms = clock_boot_ms();
	const int64_t from_ms = now_ms - (steady_ms - w->signed_ms);
	if (w->heard && steady_ms - w->heard_ms > ROUND_MS)
		return;
	for (unsigned i = 0; i < l->count; i++) {
		const int64_t ahead_ms = clock_ahead(from_ms, now_ms, l->by[i].ms);

		if (w->heard && llabs(ahead_ms) >= llabs(now_ms - steady_ms - w->behind_ms))
			continue;
		if (!w->heard)
			w->heard_ms = steady_ms;
		w->heard = w->compared = true;
		w->behind_ms = now_ms - steady_ms - ahead_ms;
	}
}

/* Ignores heads up to this one: the time from signature to cosignature is unknown. */
static void pass_over(struct clock_watch *w, struct txn *t, uint32_t log)
{
	struct lines l;
	read_lines(t, log, HEAD_PROVED, &l);
	w->log = log;
	w->size = l.size;
	w->heard = true;
	w->heard_ms = clock_boot_ms() - ROUND_MS - 1;
}

/* Handles a new signature or cosignature of this node's log. */
static void follow_own(struct clock_watch *w, struct txn *t, uint32_t log)
{
	struct lines proved, vouched;
	read_lines(t, log, HEAD_PROVED, &proved);
	read_lines(t, log, HEAD_VOUCHED, &vouched);
	if ((proved.size > w->size && w->heard) || log != w->log) {
		w->log = log; /* a new log after a change of epoch */
		w->size = proved.size;
		w->signed_ms = clock_boot_ms();
		w->heard = false;
	}
	if (proved.size >= w->size)
		compare(w, &proved);
	if (vouched.size >= w->size)
		compare(w, &vouched);
}

void clock_watch_log(struct record *self, uint32_t log)
{
	struct fault f;
	struct txn *t = self->clock && replication_core(self->replication)
				? txn_begin(self->store, false, &f)
				: NULL;
	struct core_counts c;
	if (!t)
		return;
	hear_hubs(self->clock, t, log);
	core_counts(replication_core(self->replication), &c);
	/* heads that return to a restored node were signed long ago */
	if (log == self->own->number && (self->own->is_suspect || c.quarantine))
		pass_over(self->clock, t, log);
	else if (log == self->own->number)
		follow_own(self->clock, t, log);
	if (log == self->own->number || log == self->own->holding_log)
		read_last(self->clock, t, log);
	txn_abort(t);
}

/* --- interface --- */

static void watch_begin(struct record *self, struct txn *t)
{
	for (uint32_t log = 1; log <= log_last(t); log++)
		hear_hubs(self->clock, t, log);
	read_last(self->clock, t,
		  self->own->holding_log && self->own->holding_size > 0 ? self->own->holding_log
									: self->own->number);
	pass_over(self->clock, t, self->own->number);
}

int clock_watch_create(struct record *self, struct fault *f)
{
	struct txn *t = txn_begin(self->store, false, f);
	if (!t)
		return -1;
	self->clock = calloc(1, sizeof *self->clock);
	if (self->clock)
		watch_begin(self, t);
	txn_abort(t);
	return self->clock ? 0 : fault_set(f, FAULT_FULL, "not enough memory to watch the clock");
}

void clock_watch_destroy(struct record *self)
{
	free(self->clock);
	self->clock = NULL;
}
