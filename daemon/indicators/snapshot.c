/*
 * The figures of an earlier horizon (proto/publication/publication.h), for trac indicators --at and
 * for publications. A node has those of one horizon at a time. Each request computes a slice of
 * them, so that the node goes on with its other work. A snapshot of the present is a copy of the
 * counters, which is made in slices while its request waits.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "daemon/common/clock.h"
#include "daemon/indicators/internal.h"
#include "proto/base/array.h"
#include "proto/base/hashtable.h"
#include "proto/calendar/month.h"
#include "proto/event/event.h"
#include "proto/input/input.h"
#include "proto/publication/publication.h"
#include "proto/wire/deriving.h"
#include "proto/wire/unpack.h"
#include "store/log/entries.h"
#include "store/lookup/lookup.h"
#include "store/snapshot/snapshot.h"

/* The most entries that are folded, and bytes that are copied, in one transaction. */
#define SLICE 1024
#define COPY_BYTES (1 << 20)
/* The event loop does other work after this time. */
#define SLICE_MS 100
/* Who asks for another horizon waits until the present one was not asked for during this time. */
#define KEEP_MS 2000
/* Counters that nobody asks for take memory and disk no longer than this. */
#define FORGET_MS 600000
/* One answer about a difference: entries compared at once, and the most devices in it. */
#define DIFF_SLICE 64
#define DEVICES_MAX 256
#define FIGURES_MAX 64
#define SHOWN_MAX 16

/* --- a horizon that is open: its entries are held, and the members are those of that day --- */

struct snapshot {
	struct hash id; /* of the text */
	struct horizon_text text;
	struct registry *registry; /* the members as they were; owned */
	struct standing standing;
	struct past *past; /* owned */
	bool lists;        /* also what each device counts for */
	int64_t left;      /* entries to fold; -1: it failed */
	enum { COPY_NONE, COPY_RUNNING, COPY_CANCELLED } copy;
	int64_t counted_ms, asked_ms;
	int pins;
};

enum snapshot_how {
	SNAPSHOT_FOLD, /* its figures are to be computed */
	SNAPSHOT_LIST, /* the same, and what each device counts for */
	SNAPSHOT_NOW,  /* its figures are those of the store */
	SNAPSHOT_BARE, /* it is compared with another only */
};

/* NULL is allowed. */
static void snapshot_free(struct snapshot *h)
{
	if (!h)
		return;
	horizon_clear(&h->text);
	registry_destroy(h->registry);
	past_destroy(h->past);
	free(h);
}

/* The rules by which entries counted then; valid as long as h. */
static struct figures_rules snapshot_rules(struct indicators *self, struct snapshot *h)
{
	const struct figures_rules now = ledger_counting_rules(self->ledger);
	h->standing = (struct standing){ h->registry, "" };
	struct figures_rules rules = standing_rules(&h->standing);
	rules.whole = now.whole;
	rules.whole_ctx = now.whole_ctx;
	return rules;
}

/* Other rules would give other figures without a word. */
static int check_rules(const struct indicators *self, const struct snapshot *h, struct fault *f)
{
	struct hash tables;
	horizon_tables(&tables);
	if (strcmp(h->text.network, self->settings->network) != 0)
		return fault_set(f, FAULT_INPUT,
				 "the snapshot of the logs (horizon.txt) belongs "
				 "to the network %s, but this node belongs to the "
				 "network %s",
				 h->text.network, self->settings->network);
	if (h->text.rules != FOLD_RULES)
		return fault_set(f, FAULT_UNPROVED,
				 "the indicators of this snapshot were computed "
				 "with version %u of the counting rules, on %s. "
				 "This tracd uses version %u and may get other "
				 "results. Use a node that runs the version of "
				 "tracd that was in use on that date",
				 h->text.rules, h->text.counted, FOLD_RULES);
	if (!hash_equal(&tables, &h->text.tables))
		return fault_set(f, FAULT_UNPROVED,
				 "the indicators computed on %s cannot be "
				 "reproduced here, because tracd's reference "
				 "tables (legal limits, tests or placeholder "
				 "serial numbers) have changed since. Use a "
				 "node that runs the version of tracd that was "
				 "in use on that date",
				 h->text.counted);
	return 0;
}

/* Reads the member log as far as the horizon goes. */
static int members_read(struct indicators *self, struct snapshot *h, struct txn *t, struct fault *f)
{
	const struct horizon_log *to = horizon_find(&h->text,
						    registry_verifier(self->registry)->name);
	struct fault newer;
	struct span bytes;
	h->registry = registry_create(self->settings->network, self->settings->authority.key);
	if (!h->registry)
		return fault_words(f, FAULT_CONFIG, registry_refusal);
	if (!to || log_size(t, ledger_member_log(self->ledger)) < to->size)
		return fault_set(f, FAULT_ABSENT,
				 "the requested indicators are based on a newer "
				 "list of members than this node has. Try again "
				 "after this node has synchronised with a hub");
	for (uint64_t i = 0;
	     i < to->size && log_entry(t, ledger_member_log(self->ledger), i, &bytes); i++) {
		/* a newer statement ends it, as in daemon/replication/membership.c */
		if (registry_apply(h->registry, i, bytes, &newer) < 0)
			break;
	}
	return 0;
}

static int bounds_set(struct indicators *self, struct snapshot *h, enum snapshot_how how,
		      struct txn *t, struct fault *f)
{
	char dir[sizeof self->settings->home + 16];
	snprintf(dir, sizeof dir, "%s/hindsight", self->settings->home);
	h->past = past_create(self->store, ledger_index(self->ledger),
			      how == SNAPSHOT_BARE ? NULL : dir, how == SNAPSHOT_LIST, f);
	if (!h->past)
		return -1;
	for (unsigned i = 0; i < h->text.count; i++) {
		const struct horizon_log *log = &h->text.log[i];
		const struct log_end end = { log->size, log->root };
		if (strcmp(log->origin, registry_verifier(self->registry)->name)
		    && past_bound(h->past, t, log->origin, &end, f) < 0)
			return -1;
	}
	return 0;
}

/* FAULT_ABSENT: not all of its entries are held here. FAULT_UNPROVED: another history is, or this
 * tracd counts by other rules. */
static struct snapshot *snapshot_open(struct indicators *self, struct span text,
				      enum snapshot_how how, struct fault *f)
{
	struct snapshot *h = calloc(1, sizeof *h);
	struct txn *t = txn_begin(self->store, false, f);
	struct civil when;
	bool good = false;
	if (!t)
		goto out;
	hash_bytes(text.data, text.size, &h->id);
	if (horizon_parse(text, &h->text, f) < 0
	    || civil_read("counted", h->text.counted, &when, f) < 0)
		goto out;
	h->counted_ms = civil_to_ms(&when);
	if (check_rules(self, h, f) < 0 || members_read(self, h, t, f) < 0
	    || bounds_set(self, h, how, t, f) < 0)
		goto out;
	if (how == SNAPSHOT_NOW) {
		past_begin_copy(h->past, t);
		h->copy = COPY_RUNNING;
		t = NULL;
	}
	h->lists = how == SNAPSHOT_LIST;
	h->left = h->lists || how == SNAPSHOT_FOLD ? (int64_t)past_entries(h->past) : 0;
	good = true;
out:
	txn_abort(t);
	if (good)
		return h;
	snapshot_free(h);
	return NULL;
}

/* --- the horizon whose figures this node has --- */

void snapshot_destroy(struct indicators *self)
{
	snapshot_free(self->snapshot);
	self->snapshot = NULL;
}

void snapshot_expire(struct indicators *self)
{
	if (self->snapshot && !self->snapshot->pins
	    && clock_mono_ms() - self->snapshot->asked_ms > FORGET_MS)
		snapshot_destroy(self);
}

/* Refuses while somebody else uses the present one. */
static int make_way(const struct indicators *self, struct fault *f)
{
	const struct snapshot *h = self->snapshot;
	if (!h || (!h->pins && clock_mono_ms() - h->asked_ms > KEEP_MS))
		return 0;
	return fault_set(f, FAULT_BUSY,
			 "tracd is busy computing indicators for another snapshot "
			 "of the logs. Try again in a moment");
}

/* Whether the present horizon is that one, and has what is asked for. */
static bool is_present(const struct indicators *self, struct span text, bool listed)
{
	struct hash id;
	hash_bytes(text.data, text.size, &id);
	return self->snapshot && hash_equal(&id, &self->snapshot->id) && self->snapshot->left >= 0
	       && self->snapshot->copy == COPY_NONE && (self->snapshot->lists || !listed);
}

/* Opens the horizon if it is not the present one, and computes a part. */
static int advance(struct indicators *self, struct span text, bool listed, struct fault *f)
{
	const enum snapshot_how how = listed ? SNAPSHOT_LIST : SNAPSHOT_FOLD;
	struct snapshot *h = self->snapshot;
	if (!is_present(self, text, listed)) {
		h = make_way(self, f) < 0 ? NULL : snapshot_open(self, text, how, f);
		if (!h)
			return -1;
		snapshot_destroy(self);
		self->snapshot = h;
	}
	const struct figures_rules rules = snapshot_rules(self, h);
	const int64_t end = clock_mono_ms() + SLICE_MS;
	past_limit_time(h->past, clock_mono_ms, end);
	while (h->left > 0 && clock_mono_ms() < end)
		h->left = past_fold(h->past, &rules, SLICE, f);
	h->asked_ms = clock_mono_ms();
	return h->left < 0 ? -1 : 0;
}

/* --- a horizon of now --- */

static int add_log(void *ctx, uint32_t log, const char *origin, const struct log_end *end,
		   struct fault *f)
{
	(void)f;
	struct horizon_log one = { .size = end->size, .root = end->root };
	(void)log;
	snprintf(one.origin, sizeof one.origin, "%s", origin);
	horizon_add(ctx, &one);
	return 0;
}

static int write_now(struct indicators *self, struct buffer *text, struct fault *f)
{
	const struct figures_rules rules = ledger_counting_rules(self->ledger);
	struct horizon_text now = { .rules = FOLD_RULES };
	struct txn *t = txn_begin(self->store, false, f);
	char when[30];
	int rc = t ? past_now(t, &rules, add_log, &now, f) : -1;
	txn_abort(t);
	snprintf(now.network, sizeof now.network, "%s", self->settings->network);
	civil_format(clock_wall_ms(), 0, when);
	snprintf(now.counted, sizeof now.counted, "%.19sZ", when);
	horizon_tables(&now.tables);
	if (rc == 0)
		horizon_write(&now, text);
	horizon_clear(&now);
	return rc == 0 && text->failed ? fault_set(f, FAULT_LIMIT,
						   "cannot list the logs that the "
						   "indicators are based on: there are too many "
						   "logs")
				       : rc;
}

static int make_now(struct indicators *self, struct fault *f)
{
	struct snapshot *h = NULL;
	struct buffer text;
	if (!ledger_is_admitted(self->ledger) || self->own->is_suspect || self->own->holding_size)
		return fault_set(f, FAULT_REFUSED,
				 "cannot make a snapshot of the logs (the list "
				 "of their current sizes), because other nodes "
				 "could not verify it. This node is not "
				 "admitted, was revoked, or is in quarantine. "
				 "Run trac status to find out which");
	if (make_way(self, f) < 0 || ledger_count_now(self->ledger, f) < 0)
		return -1;
	buffer_init(&text, HORIZON_BYTES_MAX);
	if (write_now(self, &text, f) == 0)
		h = snapshot_open(self, (struct span){ text.data, text.used }, SNAPSHOT_NOW, f);
	buffer_clear(&text);
	if (!h)
		return -1;
	snapshot_destroy(self);
	self->snapshot = h;
	return 0;
}

struct snapshot *snapshot_request(struct indicators *self, const Trac__HorizonRequest *q,
				  struct fault *f)
{
	const struct span text = { q->text.data, q->text.len };
	const int rc = q->has_text ? advance(self, text, q->listed, f) : make_now(self, f);
	return rc < 0 ? NULL : self->snapshot;
}

int snapshot_copy(struct snapshot *h, struct fault *f)
{
	if (h->copy == COPY_NONE)
		return 0;
	if (h->copy == COPY_CANCELLED) /* The client repeats its request. */
		return fault_set(f, FAULT_BUSY, deriving_snapshot,
				 (long long)past_entries(h->past));
	past_limit_time(h->past, clock_mono_ms, clock_mono_ms() + SLICE_MS);
	const int rc = past_copy(h->past, COPY_BYTES, f);
	if (rc == 0)
		h->copy = COPY_NONE;
	return rc;
}

void snapshot_cancel_copy(struct indicators *self)
{
	struct snapshot *h = self->snapshot;
	if (!h || h->copy != COPY_RUNNING)
		return;
	past_cancel_copy(h->past);
	h->copy = COPY_CANCELLED;
}

/* --- what answers about figures take from it --- */

struct snapshot *snapshot_find(struct indicators *self, struct span text, bool listed,
			       struct fault *f)
{
	if (advance(self, text, listed, f) < 0)
		return NULL;
	if (self->snapshot->left == 0)
		return self->snapshot;
	fault_set(f, FAULT_BUSY, deriving_snapshot, (long long)self->snapshot->left);
	return NULL;
}

struct txn *snapshot_begin(struct snapshot *h, struct fault *f)
{
	return past_begin(h->past, f);
}

void snapshot_pin(struct snapshot *h)
{
	h->pins++;
}

void snapshot_unpin(struct indicators *self)
{
	struct snapshot *h = self->snapshot;
	h->pins--;
	h->asked_ms = clock_mono_ms();
	if (h->copy != COPY_NONE)
		snapshot_destroy(self);
}

int64_t snapshot_ms(const struct snapshot *h)
{
	return h->counted_ms;
}

void snapshot_describe(const struct snapshot *h, struct counters_source *out)
{
	out->registry = h->registry;
	out->now_ms = h->counted_ms;
	out->snapshot = &h->text;
}

unsigned snapshot_read(const struct snapshot *h, struct horizon *row, unsigned room)
{
	const char *members = registry_verifier(h->registry)->name;
	unsigned count = 0;
	for (unsigned i = 0; i < h->text.count; i++) {
		const struct horizon_log *log = &h->text.log[i];
		if (!strcmp(log->origin, members))
			continue;
		if (row && count < room) {
			row[count] = (struct horizon){ .seen = log->size, .held = log->size };
			snprintf(row[count].origin, sizeof row[count].origin, "%s", log->origin);
		}
		count++;
	}
	return count;
}

/* --- how many workshops report from each département --- */

/* The workshops that were active in a period: a row for each département, and one for France. */
struct reporting {
	unsigned row_count;
	struct place_count {
		Trac__Reporting row;
		char place[4];
	} *row;
	Trac__Reporting **pointer;
};

static void count_workshop(struct reporting *r, const char *place, size_t size)
{
	struct place_count *to = &r->row[r->row_count];
	memcpy(to->place, place, size);
	to->place[size] = '\0';
	if (r->row_count == 0 || strcmp(to->place, to[-1].place) != 0) {
		trac__reporting__init(&to->row);
		to->row.department = to->place;
		to->row.has_workshops = true;
		r->pointer[r->row_count++] = &to->row;
	}
	r->row[r->row_count - 1].row.workshops++;
}

/* The groups are ordered by département. */
static void count_workshops(struct reporting *r, const struct evaluation *e,
			    const struct registry *members)
{
	bool is_active[MEMBERS_MAX] = { false };
	r->row = calloc(e->group_count + 2, sizeof *r->row);
	r->pointer = (Trac__Reporting **)calloc(e->group_count + 2, sizeof(void *));
	for (const struct figure_group *g = e->group; g < e->group + e->group_count; g++) {
		const char *end = strchr(g->name, GROUP_SEPARATOR);
		const struct member *m = end && g->has_activity ? registry_by_name(members, end + 1)
								: NULL;
		if (m && m->role == TRAC__ROLE__WORKSHOP) {
			count_workshop(r, g->name, (size_t)(end - g->name));
			is_active[m - registry_member(members, 0)] = true;
		}
	}
	for (unsigned i = 0; i < registry_count(members); i++) {
		if (is_active[i])
			count_workshop(r, AREA_COUNTRY, strlen(AREA_COUNTRY));
	}
}

static bool parse_month(const char *text, uint16_t *out)
{
	unsigned year, month;
	if (sscanf(text, "%4u-%2u", &year, &month) != 2 || year > 2999 || month < 1 || month > 12)
		return false;
	*out = (uint16_t)MONTH_NUMBER(year, month);
	return true;
}

/* Makes the task count the workshops of these months, which are written as YYYY-MM. */
static int ask_reporting(struct indicator_task *task, const char *from, const char *to,
			 struct fault *f)
{
	struct indicator_query *q = &task->query;
	if (!parse_month(from, &q->cells.from_month) || !parse_month(to, &q->cells.to_month))
		return fault_set(f, FAULT_INPUT,
				 "the first and last month of the requested period "
				 "must be written as YYYY-MM, for example 2026-03");
	q->by[q->by_count++] = TRAC__GROUP_BY__BY_DEPARTMENT;
	q->by[q->by_count++] = TRAC__GROUP_BY__BY_STRUCTURE;
	q->omits_statuses = true;
	return 0;
}

/* Free what r owns also after a failure. */
static int reporting_read(struct reporting *r, const struct indicator_task *task, struct fault *f)
{
	struct evaluation e;
	int rc = counters_evaluate(&task->source, &task->query, &e, f);
	if (rc == 0)
		count_workshops(r, &e, task->source.registry);
	evaluation_clear(&e);
	return rc;
}

/* --- the reply about a snapshot --- */

int snapshot_prepare_reply(struct indicator_task *task, const Trac__HorizonRequest *q,
			   struct fault *f)
{
	task->entries_left = (uint64_t)task->snapshot->left;
	if (task->entries_left == 0 && q->from && q->to
	    && ask_reporting(task, q->from, q->to, f) < 0)
		return -1;
	return years_read_text(task->indicators, task->table_text, f);
}

int snapshot_write_reply(struct indicator_task *task, struct ledger *ledger)
{
	Trac__HorizonReply r = TRAC__HORIZON_REPLY__INIT;
	struct reporting who = { .row_count = 0 };
	struct buffer text = { .max = HORIZON_BYTES_MAX };
	const int rc = task->query.by_count ? reporting_read(&who, task, &task->fault) : 0;
	horizon_write(&task->snapshot->text, &text);
	years_add_text(task->table_text, &r);
	r.has_text = r.has_entries = r.has_left = r.has_threshold = true;
	r.threshold = ledger_settings(ledger)->publish_threshold;
	r.text = (ProtobufCBinaryData){ text.used, text.data };
	r.entries = past_entries(task->snapshot->past);
	r.left = task->entries_left;
	r.n_reporting = who.row_count;
	r.reporting = who.pointer;
	if (rc == 0)
		reply_body(TRAC__REPLY__BODY_HORIZON, &r, &task->call->reply);
	free(who.row);
	free(who.pointer);
	buffer_clear(&text);
	return rc;
}

/* --- what changed between two horizons --- */

struct difference {
	struct snapshot *before, *after; /* owned */
	struct past_pair pair;
};

void difference_destroy(struct indicators *self)
{
	struct difference *d = self->difference;
	if (!d)
		return;
	free(d->pair.range);
	snapshot_free(d->before);
	snapshot_free(d->after);
	free(d);
	self->difference = NULL;
}

static int diff_begin(struct indicators *self, const Trac__DifferenceRequest *q, struct fault *f)
{
	struct difference *d = calloc(1, sizeof *d);
	difference_destroy(self);
	self->difference = d;
	d->before = snapshot_open(self, (struct span){ q->before.data, q->before.len },
				  SNAPSHOT_BARE, f);
	if (!d->before)
		return fault_prefix(f, "the first snapshot");
	d->after = snapshot_open(self, (struct span){ q->after.data, q->after.len }, SNAPSHOT_BARE,
				 f);
	if (!d->after)
		return fault_prefix(f, "the second snapshot");
	d->pair = (struct past_pair){ .a = d->before->past,
				      .b = d->after->past,
				      .rules_a = snapshot_rules(self, d->before),
				      .rules_b = snapshot_rules(self, d->after) };
	return 0;
}

/* Its messages, in one piece of memory. */
struct device {
	Trac__ChangedDevice said;
	Trac__ChangedFigure figure[FIGURES_MAX], *figure_at[FIGURES_MAX];
	char month[FIGURES_MAX][8];
	Trac__ChangedEntry entry[SHOWN_MAX], *entry_at[SHOWN_MAX];
	char reference[SHOWN_MAX][REFERENCE_MAX];
};

struct devices {
	unsigned count, room;
	struct device **device;     /* owned, and each of them */
	Trac__ChangedDevice **said; /* owned */
};

static void figure_add(struct device *d, const char *id, const char month[8], int64_t by)
{
	size_t i = 0;
	while (i < d->said.n_figure && (strcmp(d->figure[i].id, id) || strcmp(d->month[i], month)))
		i++;
	if (i == FIGURES_MAX)
		return;
	if (i == d->said.n_figure) {
		d->said.n_figure++;
		d->figure_at[i] = &d->figure[i];
		trac__changed_figure__init(&d->figure[i]);
		snprintf(d->month[i], sizeof d->month[i], "%s", month);
		d->figure[i].id = (char *)id;
		d->figure[i].month = d->month[i];
		d->figure[i].has_by = true;
	}
	d->figure[i].by += by;
}

/* The figures that are numbers of devices or people: the others follow from them. */
static void cell_add(struct device *d, const struct past_cell *c)
{
	uint64_t measure[MEASURE_COUNT] = { 0 };
	char month[8];
	measure_cell(&c->cell, -1, measure);
	month_name(c->cell.month, month);
	for (const struct figure *g = figures; g->id; g++) {
		const int64_t by = (int64_t)measure[g->numerator];
		if (g->unit == UNIT_COUNT && !g->denominator && !g->target && by)
			figure_add(d, g->id, month, c->gone ? -by : by);
	}
}

static void entries_add(struct device *d, struct txn *t, const struct past_change *change, bool all)
{
	for (unsigned i = change->events; i-- > 0 && d->said.n_entry < SHOWN_MAX;) {
		const struct past_event *e = &change->event[i];
		Trac__ChangedEntry *to = &d->entry[d->said.n_entry];
		struct span bytes;
		if ((!all && e->before == e->after)
		    || !log_entry(t, e->at.log, e->at.index, &bytes))
			continue;
		trac__changed_entry__init(to);
		reference_write(t, e->at, d->reference[d->said.n_entry]);
		to->reference = d->reference[d->said.n_entry];
		to->has_entry = to->has_gone = true;
		to->gone = e->before && !e->after;
		/* copied, because the answer is written after the transaction */
		to->entry = (ProtobufCBinaryData){ bytes.size, malloc(bytes.size) };
		if (!to->entry.data)
			return;
		memcpy(to->entry.data, bytes.data, bytes.size);
		d->entry_at[d->said.n_entry++] = to;
	}
	d->said.entry = d->entry_at;
}

static int device_add(void *ctx, struct txn *t, const struct past_change *change)
{
	struct devices *all = ctx;
	struct device *d = calloc(1, sizeof *d);
	ARRAY_MORE(all->device, all->count, all->room);
	all->device[all->count++] = d;
	trac__changed_device__init(&d->said);
	for (unsigned i = 0; i < change->cells; i++)
		cell_add(d, &change->cell[i]);
	/* takes out what did not change after all: the same device in another cell of a month */
	size_t kept = 0;
	for (size_t i = 0; i < d->said.n_figure; i++) {
		if (d->figure[i].by)
			d->figure_at[kept++] = &d->figure[i];
	}
	d->said.n_figure = kept;
	d->said.figure = d->figure_at;
	entries_add(d, t, change, false);
	d->said.has_joined = true;
	d->said.joined = d->said.n_entry == 0;
	if (d->said.joined)
		entries_add(d, t, change, true);
	return 0;
}

static int compare(struct difference *d, struct devices *all, struct fault *f)
{
	const int64_t end = clock_mono_ms() + SLICE_MS;
	int64_t left = 1;
	while (left > 0 && all->count < DEVICES_MAX && clock_mono_ms() < end)
		left = past_diff(&d->pair, DIFF_SLICE, device_add, all, f);
	return left < 0 ? -1 : 0;
}

static void write_difference(const struct difference *d, struct devices *all, struct buffer *b)
{
	Trac__DifferenceReply r = TRAC__DIFFERENCE_REPLY__INIT;
	all->said = calloc(all->count + 1, sizeof *all->said);
	for (unsigned i = 0; i < all->count; i++) {
		/* what changed may be a price or a delay alone */
		if (all->device[i]->said.n_figure)
			all->said[r.n_device++] = &all->device[i]->said;
	}
	r.device = all->said;
	r.has_left = true;
	r.left = d->pair.left;
	reply_body(TRAC__REPLY__BODY_DIFFERENCE, &r, b);
}

void indicators_answer_difference(struct indicators *self, const Trac__Request *request,
				  struct buffer *b)
{
	const Trac__DifferenceRequest *q = request->difference;
	struct devices all = { .count = 0 };
	struct fault f = { 0 };
	int rc = 0;
	if (q->begin)
		rc = diff_begin(self, q, &f);
	else if (!self->difference)
		rc = fault_set(&f, FAULT_UNAVAILABLE,
			       "tracd was restarted during the request. Try "
			       "again");
	struct difference *d = rc == 0 ? self->difference : NULL;
	if (d)
		rc = compare(d, &all, &f);
	if (d && rc == 0)
		write_difference(d, &all, b);
	if (rc < 0) {
		difference_destroy(self);
		reply_refusal(&f, b);
	}
	for (unsigned i = 0; i < all.count; i++) {
		for (size_t k = 0; k < all.device[i]->said.n_entry; k++)
			free(all.device[i]->entry[k].entry.data);
		free(all.device[i]);
	}
	free(all.device);
	free(all.said);
}
