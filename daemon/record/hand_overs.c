/* Counts who got devices, and states it to hubs. */
#include "daemon/record/hand_overs.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "daemon/host/clock.h"
#include "daemon/host/log.h"
#include "daemon/process/sheet.h"
#include "daemon/record/derive.h"
#include "daemon/record/hash_key.h"
#include "daemon/record/own_counters.h"
#include "daemon/record/private_data.h"
#include "daemon/record/recipients.h"
#include "daemon/record/recorder.h"
#include "daemon/record/writer.h"
#include "daemon/standing.h"
#include "proto/figure/stated.h"
#include "proto/wire/gossip.h"
#include "proto/wire/keyed_hash.h"
#include "proto/wire/unpack.h"
#include "store/derived/named.h"
#include "store/log/emptied.h"
#include "store/private/facts.h"

/* Devices recorded late on the last of a month are in its first statement. */
#define STATED_DAY 3
#define DAY_MS INT64_C(86400000)
/* Of a sheet, so that its size tells nothing. */
#define PAD 1024
/* For so long others wait while months are counted. */
#define STEP_MS 8
/* Rows that are listed at a time, in about a millisecond. */
#define LIST_ROWS 1024
/* Lower than sockets (1) and commits (2). */
#define IDLE_PRIORITY 3
/* A hub that was updated tells it then: an update that is taken back has told nothing. */
#define TELL_AFTER_MS 3600000
/* Lines are kept until the end of the third year: for after-sales and audits. */
#define KEPT_YEARS 3
#define FACT_NAME_SIZE 32

/* --- who reads them --- */

/* The id of the event by which that hub says that all read sums. */
static void all_read_id(const struct member *m, uint8_t id[EVENT_ID_SIZE])
{
	char text[MEMBER_NAME_MAX + 32];
	struct hash h;
	hash_bytes(text, (size_t)snprintf(text, sizeof text, "all read sums, says %s", m->name), &h);
	memcpy(id, h.b, EVENT_ID_SIZE);
}

static bool says_all_read(const struct node *n, struct txn *t, const struct member *m)
{
	struct position at = { .log = log_find(t, m->origin) };
	uint8_t id[EVENT_ID_SIZE];
	all_read_id(m, id);
	Trac__Event *e = at.log && index_event(n->index, t, at.log, id, &at.index) ?
		event_stored(t, at) : NULL;
	const bool says = e && e->hand_overs && e->hand_overs->all_read;
	unpack_free(e);
	return says;
}

static bool reads(struct txn *t, const struct member *m)
{
	unsigned level;
	return level_recorded(t, m, &level) && level >= LEVEL_HAND_OVERS;
}

bool hand_overs_are_read(const struct node *n, struct txn *t)
{
	unsigned readers = 0, known = 0;
	if (recipients_since(n))
		return true;
	for (unsigned i = 0; i < registry_count(n->registry); i++) {
		const struct member *m = registry_member(n->registry, i);
		if (!sheet_is_for(m, SHEET_HUBS))
			continue;
		if (says_all_read(n, t, m))
			return true;
		readers++;
		known += reads(t, m);
	}
	return readers > 0 && known == readers;
}

bool hand_overs_stay(const struct node *n, struct txn *t)
{
	return registry_size(n->registry) == 0 || registry_keeps_households(n->registry) ||
	       hand_overs_are_read(n, t);
}

/* The salt of a hub's newest event shows its level, so an updated hub records one. A workshop holds
 * the logs of only a few hubs, so each hub also records, once, that all of them read sums. */
static void tell_level(struct node *n)
{
	const struct member *m = registry_by_name(n->registry, n->settings.member);
	Trac__HandOvers all = TRAC__HAND_OVERS__INIT;
	Trac__Event e = TRAC__EVENT__INIT;
	uint8_t id[EVENT_ID_SIZE];
	struct fault f;
	if (!m || !sheet_is_for(m, SHEET_HUBS) || node_is_standalone(n) ||
	    clock_wall_ms() - n->started_ms < TELL_AFTER_MS)
		return;
	struct txn *t = txn_begin(n->store, false, &f);
	const bool is_new = t && !reads(t, m);
	all.has_all_read = all.all_read = t && !says_all_read(n, t, m) && hand_overs_are_read(n, t);
	txn_abort(t);
	if (all.all_read) {
		all_read_id(m, id);
		e.has_id = true;
		e.id = (ProtobufCBinaryData){ EVENT_ID_SIZE, id };
		e.hand_overs = &all;
	}
	if (is_new || all.all_read)
		recorder_say(n, &e, &f);
}

/* --- counting here --- */

static bool is_reporting(const struct node *n)
{
	return recipients_since(n) && !own_counters_is_only_member(n) &&
	       registry_size(n->registry) > 0;
}

/* Passes on the error of a row that could not be read while counting. */
static int check_reader(const struct recipients_reader *reader, int rc, struct fault *f)
{
	if (!reader->fault.code)
		return rc;
	*f = reader->fault;
	return -1;
}

/* --- reading what others state --- */

Trac__Event *hand_overs_open(void *node, const Trac__Event *e)
{
	const struct node *n = node;
	const Trac__HandOvers *b = e->hand_overs;
	struct buffer body;
	struct reader r;
	struct fault ignored;
	Trac__Event *whole = NULL;
	if (!b || !b->has_sheet)
		return NULL;
	buffer_init(&body, SHEET_BODY_MAX);
	if (sheet_open(n, (struct span){ b->sheet.data, b->sheet.len }, &body) == 0) {
		reader_init(&r, body.data, body.used);
		whole = event_open(read_span(&r, ENTRY_SIZE_MAX), &ignored);
	}
	buffer_clear(&body);
	if (whole) {
		Trac__HandOvers *rows = whole->hand_overs;
		*whole = *e;               /* borrowed: it is folded beside e */
		whole->hand_overs = rows;
	}
	return whole;
}

/* --- what was stated --- */

/* A month, or the year that ends with it. */
struct period {
	unsigned month;
	bool whole_year;
};

static unsigned first_month_of(struct period p)
{
	return p.whole_year ? p.month - 11 : p.month;
}

static bool is_in_period(struct period p, unsigned month)
{
	return month >= first_month_of(p) && month <= p.month;
}

/* Ids that only this home can make find the statements of a period: 0, 1, 2... */
static void statement_id(const struct node *n, struct period p, unsigned number,
			 uint8_t id[EVENT_ID_SIZE])
{
	uint8_t in[16] = { p.whole_year }, out[HMAC_SIZE];
	put_u32(in + 4, p.month);
	put_u32(in + 8, number);
	hash_key_use(n, 's', in, out);
	memcpy(id, out, EVENT_ID_SIZE);
}

/* Returns how many there are, and where the last one is. */
static unsigned statements(struct node *n, struct txn *t, struct period p, struct position *last)
{
	uint8_t id[EVENT_ID_SIZE];
	struct position at;
	for (unsigned number = 0;; number++) {
		statement_id(n, p, number, id);
		if (!recipients_logged(n, t, id, &at))
			return number;
		*last = at;
	}
}

/* A hash of who reads the sheets now. */
static void readers_hash(const struct node *n, struct hash *out)
{
	struct buffer b;
	buffer_init(&b, MEMBERS_MAX * LINK_KEY_SIZE);
	for (unsigned i = 0; i < registry_count(n->registry); i++) {
		const struct member *m = registry_member(n->registry, i);
		if (sheet_is_for(m, SHEET_HUBS))
			write_bytes(&b, m->link_key, LINK_KEY_SIZE);
	}
	hash_bytes(b.data, b.used, out);
	buffer_clear(&b);
}

static bool is_stated(struct node *n, struct txn *t, struct period p)
{
	struct position last;
	struct hash now;
	Trac__Event *e = statements(n, t, p, &last) ? event_stored(t, last) : NULL;
	readers_hash(n, &now);
	const ProtobufCBinaryData *then = e && e->hand_overs ? &e->hand_overs->readers : NULL;
	const bool is = then && then->len == HASH_SIZE && !memcmp(then->data, now.b, HASH_SIZE);
	unpack_free(e);
	return is;
}

/* --- counting a period --- */

struct statement {
	struct period period;
	unsigned number;               /* of those before it */
	struct position last;          /* of them */
	uint64_t last_events, last_moved;   /* what that one says */
	bool replaces;                 /* it does not stand beside that one */
	uint8_t mark[EVENT_ID_SIZE];   /* of that one */
	bool has_first;                /* lines before first are in statements that stand */
	struct position first;
	bool has_source;
	struct hash source;            /* of all that the sums depend on, before they are counted */
	Trac__HandOvers said;
	struct stated sums;
};

/* A pass over the lines of a period that were recorded between two places; NULL: no such bound. */
struct lines {
	const struct position *after, *before;
	unsigned next;                 /* in the list */
	struct hashtable seen;         /* ids, because the list has a replaced row twice */
	unsigned found;
	uint64_t moved;                /* the highest Event.moved of them so far */
};

/* One round over all periods. No transaction stays open between its steps, so each step first adds
 * the new rows to the list: a statement covers all lines that were recorded before it. */
struct reporting {
	struct event *next_step;
	int64_t step_end_ms;
	bool only_moved;               /* states only periods whose households have left the log */
	bool are_sums_saved;           /* the saved sums show which months have changed */
	unsigned last;                 /* month */
	struct recipient_list list;
	enum phase {
		PHASE_LIST,            /* until the list is complete for the first time */
		PHASE_MOVED,           /* looks for moved lines that are not stated */
		PHASE_STATED,          /* counts the lines that the last statement covered */
		PHASE_SUM,
		PHASE_NEXT,            /* the period is done */
		PHASE_SWEEP,
		PHASE_END,
	} phase;
	struct statement statement;
	struct lines lines;
};

static bool has_time(const struct reporting *r)
{
	return clock_mono_ms() < r->step_end_ms;
}

static void begin_phase(struct reporting *r, enum phase phase, const struct position *after,
			const struct position *before)
{
	hashtable_clear(&r->lines.seen);
	r->lines = (struct lines){ .after = after, .before = before };
	r->phase = phase;
}

/* Own entries are in the order in which they were recorded; only the present log grows. */
static bool is_before(const struct node *n, struct position a, struct position b)
{
	return a.log == b.log ? a.index < b.index : b.log == n->own;
}

/* Whether the household of a line is not in the log. The line is compared with the bounds by the
 * first entry that lacked the household: the event itself, or the copy that moved it. */
static bool is_counted(struct node *n, struct txn *t, struct lines *l, const struct recipient *one,
		       struct position *at)
{
	Trac__Event *e = recipients_logged(n, t, one->id, at) ? event_stored(t, *at) : NULL;
	bool is = false;
	if (e && e->has_kept) {
		const struct position since = { at->log, e->has_moved ? e->moved :
						emptied_place(t, at->log, at->index) };
		is = (!l->after || is_before(n, *l->after, since)) &&
		     (!l->before || is_before(n, since, *l->before));
		l->moved = e->moved > l->moved ? e->moved : l->moved;
	}
	unpack_free(e);
	return is;
}

static void take_difference(void *ctx, const struct contribution *c, int sign)
{
	stated_add(ctx, c, sign);
}

/* Continues the pass by at least one line. Returns 1 at its end, 0 if the time is up, or -1. */
static int continue_pass(struct node *n, struct txn *t, struct reporting *r, struct fault *f)
{
	struct recipients_reader reader = { .node = n };
	const struct figures_rules rules = own_counters_rules(&reader);
	struct lines *l = &r->lines;
	struct position at;
	int rc = 0;
	while (rc == 0 && l->next < r->list.count) {
		const struct recipient *one = &r->list.one[l->next++];
		if (!is_in_period(r->statement.period, one->month))
			continue;
		const uint64_t hash = keyed_hash(one->id, EVENT_ID_SIZE);
		if (hashtable_find(&l->seen, hash) == HASHTABLE_END &&
		    is_counted(n, t, l, one, &at)) {
			l->found++;
			if (hashtable_add(&l->seen, hash) < 0)
				rc = fault_set(f, FAULT_FULL, "not enough memory to count "
					       "hand-overs");
			else if (r->phase == PHASE_SUM)
				rc = figures_compare(n->figures, t, &rules, &at, 1, take_difference,
						     &r->statement.sums, f);
		}
		if (!has_time(r))
			break;
	}
	return check_reader(&reader, rc, f) < 0 ? -1 : l->next == r->list.count;
}

/* Hashes all that the sums of the period depend on. Returns false if that is not known. */
static bool hash_source(struct node *n, const struct reporting *r, struct hash *out)
{
	const struct period p = r->statement.period;
	struct buffer b = { .max = ENTRY_SIZE_MAX };
	struct hash readers;
	struct fault ignored;          /* the period is then counted */
	unsigned rows = 0;
	if (!r->are_sums_saved)
		return false;
	for (unsigned i = 0; i < r->list.count; i++)
		rows += is_in_period(p, r->list.one[i].month);
	readers_hash(n, &readers);
	write_format(&b, "%s %u ", TRAC_VERSION, rows);
	write_bytes(&b, readers.b, HASH_SIZE);
	const int rc = own_counters_write_version(n, (int)first_month_of(p), (int)p.month, &b,
						  &ignored);
	const bool is_known = rc == 0 && !b.failed;
	hash_bytes(b.data, b.used, out);
	buffer_clear(&b);
	return is_known;
}

/* Returns the value of the fact that says that the source leads to the last statement. */
static int64_t reported_fact(const struct statement *s, char name[FACT_NAME_SIZE])
{
	uint8_t both[HASH_SIZE + sizeof s->mark];
	struct hash h;
	snprintf(name, FACT_NAME_SIZE, FACT_REPORTED "%u-%u", first_month_of(s->period),
		 s->period.month);
	memcpy(both, s->source.b, HASH_SIZE);
	memcpy(both + HASH_SIZE, s->mark, sizeof s->mark);
	hash_bytes(both, sizeof both, &h);
	return (int64_t)get_u64(h.b);
}

static bool is_unchanged(struct node *n, const struct statement *s)
{
	char name[FACT_NAME_SIZE];
	struct fault ignored;          /* the period is then counted */
	struct private_db *db = s->has_source ? private_data(n, &ignored) : NULL;
	const int64_t now = reported_fact(s, name);
	int64_t then;
	return db && fact_get_number(db, name, &then, &ignored) > 0 && then == now;
}

static void note_reported(struct node *n, const struct statement *s)
{
	char name[FACT_NAME_SIZE];
	struct fault ignored;          /* the next report then counts the period again */
	const int64_t value = reported_fact(s, name);
	struct private_db *db = s->has_source ? private_data_write(n, &ignored) : NULL;
	if (db)
		private_data_commit(n, fact_set_number(db, name, value, &ignored), &ignored);
}

/* Reads what stands of the period, and begins the first pass over it. */
static void begin_period(struct node *n, struct txn *t, struct reporting *r, struct period p)
{
	struct statement *s = &r->statement;
	uint8_t id[EVENT_ID_SIZE];
	stated_clear(&s->sums);
	*s = (struct statement){ .period = p, .said = TRAC__HAND_OVERS__INIT };
	s->sums.whole_year = p.whole_year;
	s->number = statements(n, t, p, &s->last);
	Trac__Event *e = s->number ? event_stored(t, s->last) : NULL;
	if (e && e->hand_overs) {
		const Trac__HandOvers *was = e->hand_overs;
		s->replaces = true;
		s->last_events = was->events;
		s->last_moved = was->moved;
		s->said.standing = was->standing;
		if (was->mark.len == sizeof s->mark)
			memcpy(s->mark, was->mark.data, sizeof s->mark);
		statement_id(n, p, was->standing - 1, id);
		s->has_first = was->standing > 0 && recipients_logged(n, t, id, &s->first);
	}
	unpack_free(e);
	s->has_source = hash_source(n, r, &s->source);
	if (r->only_moved)
		begin_phase(r, PHASE_MOVED, NULL, NULL);
	else if (is_unchanged(n, s))
		begin_phase(r, PHASE_NEXT, NULL, NULL);
	else
		begin_phase(r, PHASE_STATED, s->has_first ? &s->first : NULL, &s->last);
}

/* Begins to count what the period comes to, beside what stands of it. */
static void begin_sum(struct reporting *r)
{
	struct statement *s = &r->statement;
	s->replaces = s->replaces && r->lines.found >= s->last_events;
	if (s->number && !s->replaces) {
		/* lines were lost or forgotten */
		s->said.standing = s->number;
		s->has_first = true;
		s->first = s->last;
	}
	begin_phase(r, PHASE_SUM, s->has_first ? &s->first : NULL, NULL);
}

/* --- stating --- */

/* Records it, and takes back the one that it replaces, in one commit. */
static int record(struct node *n, struct statement *s, struct fault *f)
{
	Trac__Event e[2] = { TRAC__EVENT__INIT, TRAC__EVENT__INIT };
	Trac__Corrected wrong = TRAC__CORRECTED__INIT;
	uint8_t id[EVENT_ID_SIZE], was[EVENT_ID_SIZE];
	struct buffer b[2];
	struct span entry[2];
	const unsigned entries = s->replaces ? 2 : 1;
	int rc = 0;
	statement_id(n, s->period, s->number, id);
	statement_id(n, s->period, s->number - 1, was);
	e[0].has_id = true;
	e[0].id = (ProtobufCBinaryData){ EVENT_ID_SIZE, id };
	e[0].hand_overs = &s->said;
	wrong.has_target = wrong.has_reason = wrong.has_replacement = true;
	wrong.target = (ProtobufCBinaryData){ EVENT_ID_SIZE, was };
	wrong.replacement = (ProtobufCBinaryData){ EVENT_ID_SIZE, id };
	wrong.reason = TRAC__CORRECTION_REASON__INCORRECT_DATA;
	e[1].body_case = TRAC__EVENT__BODY_CORRECTED;
	e[1].corrected = &wrong;
	for (unsigned i = 0; i < entries; i++) {
		buffer_init(&b[i], ENTRY_SIZE_MAX);
		if (rc == 0)
			rc = recorder_pack(n, &e[i], &b[i], f);
		entry[i] = (struct span){ b[i].data, b[i].used };
	}
	if (rc == 0)
		rc = recorder_own(n, entry, entries, f);
	for (unsigned i = 0; i < entries; i++)
		buffer_clear(&b[i]);
	return rc;
}

/* Seals the sums and records them, unless the same was said to the same readers. */
static int state(struct node *n, struct statement *s, struct fault *f)
{
	struct buffer body, sheet;
	struct hash readers, h;
	uint8_t mark[HMAC_SIZE];
	int rc = 0;
	buffer_init(&body, SHEET_BODY_MAX);
	buffer_init(&sheet, SHEET_BYTES_MAX);
	readers_hash(n, &readers);
	s->said.has_readers = true;
	s->said.readers = (ProtobufCBinaryData){ HASH_SIZE, readers.b };
	write_u32(&body, 0);
	stated_write(&s->sums, &s->said, &body);
	if (s->sums.failed || body.failed) {
		rc = fault_set(f, FAULT_FULL, "not enough memory to count hand-overs");
		goto out;
	}
	put_u32(body.data, (uint32_t)(body.used - 4));
	hash_bytes(body.data, body.used, &h);
	hash_key_use(n, 'm', h.b, mark);
	if (!memcmp(mark, s->mark, sizeof s->mark))
		goto out;
	while (body.used % PAD && !body.failed)
		write_u8(&body, 0);
	rc = sheet_seal(n, SHEET_HUBS, (struct span){ body.data, body.used }, &sheet, f);
	s->said.has_mark = s->said.has_sheet = true;
	memcpy(s->mark, mark, sizeof s->mark);
	s->said.mark = (ProtobufCBinaryData){ sizeof s->mark, s->mark };
	s->said.sheet = (ProtobufCBinaryData){ sheet.used, sheet.data };
	if (rc == 0)
		rc = record(n, s, f);
out:
	buffer_clear(&body);
	buffer_clear(&sheet);
	return rc;
}

static int state_period(struct node *n, struct reporting *r, struct fault *f)
{
	struct statement *s = &r->statement;
	s->said.has_month = s->said.has_events = true;
	s->said.month = s->period.month;
	s->said.events = r->lines.found;
	s->said.has_whole_year = s->said.whole_year = s->period.whole_year;
	s->said.has_standing = s->said.standing > 0;
	s->said.has_moved = r->lines.moved > 0;
	s->said.moved = r->lines.moved;
	if (state(n, s, f) < 0)
		return -1;
	note_reported(n, s);
	return 0;
}

static unsigned first_month(const struct recipient_list *list, unsigned last)
{
	unsigned first = last;
	for (unsigned i = 0; i < list->count; i++) {
		if (list->one[i].month < first)
			first = list->one[i].month;
	}
	return first;
}

static int delete_row(struct node *n, struct txn *t, const struct recipient *one, struct fault *f)
{
	struct position at;
	const bool is_logged = recipients_logged(n, t, one->id, &at);
	if (is_logged && event_is_copied(n->index, t, at))
		return 0;
	if (is_logged && own_counters_are_used(n) && own_counters_retain(n, t, at, f) < 0)
		return -1;
	return recipients_forget(n, one->id, f);
}

/* Deletes the rows that are old or were let go. All months up to the last are
 * stated; one whose event is on its way out of the log has to be counted yet. */
static int sweep(struct node *n, struct txn *t, struct reporting *r, struct fault *f)
{
	int rc = 0;
	while (rc == 0 && r->lines.next < r->list.count) {
		const struct recipient *one = &r->list.one[r->lines.next++];
		const bool is_old = one->month / 12u + KEPT_YEARS < (r->last + 1) / 12;
		if (!is_old && (!one->is_leaving || one->month > r->last))
			continue;
		rc = delete_row(n, t, one, f);
		if (!has_time(r))
			break;
	}
	rc = private_data_commit(n, rc, f);
	if (rc == 0 && r->lines.next == r->list.count)
		r->phase = PHASE_END;
	return rc;
}

/* --- the steps of a round --- */

/* Months are stated in order, up to the last one that is due, which is how it is known that the
 * others were. A year comes before its December. Then old lines go. */
static void begin_month(struct node *n, struct txn *t, struct reporting *r, unsigned month)
{
	if (!r->only_moved)
		n->hand_overs_month = month;
	if (month <= r->last)
		begin_period(n, t, r, (struct period){ month, month % 12 == 11 });
	else
		begin_phase(r, r->only_moved ? PHASE_END : PHASE_SWEEP, NULL, NULL);
}

static unsigned first_to_state(const struct node *n, const struct reporting *r)
{
	/* While events say all, there is nothing to state. */
	const unsigned first = r->only_moved || is_reporting(n) ? first_month(&r->list, r->last)
								: r->last + 1;
	/* The months that an only member skipped are reported once it has admitted others. */
	return r->only_moved || n->hand_overs_month < first || n->hand_overs_month > r->last
		? first : n->hand_overs_month;
}

/* Returns 1 if the list is complete, 0 if the time is up, or -1. */
static int list_new_rows(struct node *n, struct reporting *r, struct fault *f)
{
	struct private_db *db = private_data(n, f);
	for (;;) {
		const int64_t before = r->list.last_number;
		if (!db || recipient_list_more(db, LIST_ROWS, &r->list, f) < 0)
			return -1;
		if (r->list.last_number == before || !has_time(r))
			return r->list.last_number == before;
	}
}

/* Counts until a sum is complete, which returns 1, or for one pass at most. */
static int count(struct node *n, struct txn *t, struct reporting *r, struct fault *f)
{
	const struct statement *s = &r->statement;
	if (r->phase == PHASE_STATED && !s->replaces)
		begin_sum(r);
	private_data_hold(n);
	const int rc = continue_pass(n, t, r, f);
	private_data_unhold(n);
	if (rc <= 0 || r->phase == PHASE_SUM)
		return rc;
	if (r->phase == PHASE_STATED)
		begin_sum(r);
	else if (r->lines.moved > s->last_moved)
		begin_phase(r, PHASE_STATED, s->has_first ? &s->first : NULL, &s->last);
	else
		r->phase = PHASE_NEXT;
	return 0;
}

static int advance(struct node *n, struct reporting *r, struct fault *f)
{
	const struct period p = r->statement.period;
	struct txn *t = txn_begin(n->store, false, f);
	int rc = 0;
	if (!t)
		return -1;
	if (r->phase == PHASE_LIST)
		begin_month(n, t, r, first_to_state(n, r));
	else if (r->phase == PHASE_NEXT && p.whole_year)
		begin_period(n, t, r, (struct period){ p.month, false });
	else if (r->phase == PHASE_NEXT)
		begin_month(n, t, r, p.month + 1);
	else if (r->phase == PHASE_SWEEP)
		rc = sweep(n, t, r, f);
	else
		rc = count(n, t, r, f);
	txn_abort(t);
	if (rc <= 0)
		return rc;
	r->phase = PHASE_NEXT;
	return state_period(n, r, f);
}

/* Returns false if the next step must continue. After a failure, all periods are counted. */
static bool save_sums(struct node *n, struct reporting *r)
{
	struct fault ignored;
	const bool is_needed = !r->only_moved && is_reporting(n) && own_counters_are_used(n);
	const int rc = is_needed ? own_counters_save_all(n, &ignored) : -1;
	r->are_sums_saved = rc == 0;
	return rc <= 0;
}

static int step(struct node *n, struct reporting *r, struct fault *f)
{
	private_data_settle(n);
	if ((r->only_moved || is_reporting(n) || own_counters_are_used(n)) && derive_now(n, f) < 0)
		return -1;
	r->step_end_ms = clock_mono_ms() + STEP_MS;
	/* Rows that are newer than the statements must not be swept. */
	const int is_listed = r->phase == PHASE_SWEEP ? 1 : list_new_rows(n, r, f);
	if (is_listed <= 0)
		return is_listed;
	if (r->phase == PHASE_LIST && !save_sums(n, r))
		return 0;
	do {
		if (advance(n, r, f) < 0) {
			/* a later step repeats the whole month, or the whole sweep */
			hand_overs_restart(n);
			r->lines.next = 0;
			return -1;
		}
	} while (r->phase != PHASE_END && has_time(r) && !n->stopping);
	return 0;
}

void hand_overs_restart(struct node *n)
{
	if (n->reporting && n->reporting->phase < PHASE_SWEEP)
		n->reporting->phase = PHASE_LIST;
}

void hand_overs_cancel(struct node *n)
{
	struct reporting *r = n->reporting;
	if (!r)
		return;
	n->hand_overs_moved |= r->only_moved && r->phase != PHASE_END;
	if (r->next_step)
		event_free(r->next_step);
	recipient_list_clear(&r->list);
	hashtable_clear(&r->lines.seen);
	stated_clear(&r->statement.sums);
	free(r);
	n->reporting = NULL;
}

static void log_failure(const struct fault *f)
{
	if (f->code && f->code != FAULT_BUSY)
		log_line(LOG_NOTE, "cannot publish the totals of hand-overs yet: %s", f->text);
}

static void begin_round(struct node *n, bool only_moved);

static void on_step(evutil_socket_t fd, short what, void *ctx)
{
	static const struct timeval at_once = { 0, 0 }, later = { 1, 0 };
	struct node *n = ctx;
	struct reporting *r = n->reporting;
	struct fault f = { 0 };
	(void)fd;
	(void)what;
	const bool may_go_on = !n->stopping && !n->aside && step(n, r, &f) == 0;
	if (may_go_on ? r->phase != PHASE_END : f.code == FAULT_BUSY) {
		evtimer_add(r->next_step, may_go_on ? &at_once : &later);
		return;
	}
	hand_overs_cancel(n);
	if (!may_go_on)
		log_failure(&f);
	else if (n->hand_overs_moved)
		begin_round(n, true);
}

/* A hub no longer counts households once it has emptied their entries. With only_moved, their
 * months are therefore stated now, without waiting for a 3rd. */
static void begin_round(struct node *n, bool only_moved)
{
	struct reporting *r = n->reporting = calloc(1, sizeof *r);
	if (!r)
		return;
	r->only_moved = only_moved;
	n->hand_overs_moved &= !only_moved;
	r->last = hand_overs_last();
	r->next_step = evtimer_new(n->base, on_step, n);
	if (!r->next_step) {
		hand_overs_cancel(n);
		return;
	}
	event_priority_set(r->next_step, IDLE_PRIORITY);
	on_step(-1, 0, n);
}

/* --- when --- */

/* The last 3rd. */
static struct civil stated_day(void)
{
	struct civil day;
	civil_from_ms(clock_wall_ms() - (STATED_DAY - 1) * DAY_MS, 0, &day);
	return (struct civil){ .year = day.year, .month = day.month, .day = STATED_DAY };
}

unsigned hand_overs_last(void)
{
	const struct civil day = stated_day();
	return (unsigned)(day.year * 12 + day.month - 2);
}

static bool is_due(struct node *n, unsigned last, struct fault *f)
{
	const struct civil day = stated_day();
	if (!is_reporting(n))
		return n->hand_overs_month <= last;
	const bool begun = recipients_since(n) < civil_to_ms(&day);
	struct txn *t = begun ? txn_begin(n->store, false, f) : NULL;
	const bool due = t && !is_stated(n, t, (struct period){ last, false });
	txn_abort(t);
	if (!due)
		n->hand_overs_month = 0;
	return due;
}

void hand_overs_look(struct node *n)
{
	const unsigned last = hand_overs_last();
	struct fault f = { 0 };
	if (n->stopping || n->aside)
		return;
	private_data_settle(n);
	tell_level(n);
	if (n->reporting)
		return;
	if (is_due(n, last, &f))
		begin_round(n, false);
	else if (n->hand_overs_moved)
		begin_round(n, true);
	log_failure(&f);
}
