/* Counts who got devices, and states it to hubs. */
#include "daemon/record/hand_overs.h"

#include <stdio.h>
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
#include "proto/wire/unpack.h"
#include "store/derived/named.h"
#include "store/log/emptied.h"

/* Devices recorded late on the last of a month are in its first statement. */
#define STATED_DAY 3
#define DAY_MS INT64_C(86400000)
/* Of a sheet, so that its size tells nothing. */
#define PAD 1024
/* For so long others wait while months are counted, every 10 seconds. */
#define TURN_MS 200
/* A hub that was updated tells it then: an update that is taken back has told nothing. */
#define TELL_AFTER_MS 3600000
/* Lines are kept until the end of the third year: for after-sales and audits. */
#define KEPT_YEARS 3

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

static int list_recipients(struct node *n, struct recipient_list *list, struct fault *f)
{
	struct private_db *db = private_data(n, f);
	*list = (struct recipient_list){ .count = 0 };
	return db ? recipient_list_all(db, list, f) : -1;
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
	bool replaces;                 /* the last of them */
	uint8_t mark[EVENT_ID_SIZE];   /* of that one */
	Trac__HandOvers said;
	struct stated sums;
};

/* The lines of a period that were recorded between two places; NULL: no such bound. */
struct lines {
	struct recipient_list *list;
	struct period period;
	const struct position *after, *before;
	unsigned next;
	uint64_t moved;                /* the highest Event.moved of them so far */
};

/* Own entries are in the order in which they were recorded; only the present log grows. */
static bool is_before(const struct node *n, struct position a, struct position b)
{
	return a.log == b.log ? a.index < b.index : b.log == n->own;
}

/* Finds the next line whose household is not in the log. It is compared with the bounds by the
 * first entry that lacked the household: the event itself, or the copy that moved it. */
static bool lines_next(struct node *n, struct txn *t, struct lines *l, struct position *at)
{
	const unsigned months = l->period.whole_year ? 12 : 1;
	bool found = false;
	while (!found && l->next < l->list->count) {
		const struct recipient *one = &l->list->one[l->next++];
		if (one->month > l->period.month || one->month + months <= l->period.month ||
		    !recipients_logged(n, t, one->id, at))
			continue;
		Trac__Event *e = event_stored(t, *at);
		if (e && e->has_kept) {
			const struct position since = { at->log, e->has_moved ? e->moved :
							emptied_place(t, at->log, at->index) };
			found = (!l->after || is_before(n, *l->after, since)) &&
				(!l->before || is_before(n, since, *l->before));
			l->moved = e->moved > l->moved ? e->moved : l->moved;
		}
		unpack_free(e);
	}
	return found;
}

static void take_difference(void *ctx, const struct contribution *c, int sign)
{
	stated_add(ctx, c, sign);
}

/* Counts what the period comes to, beside what stands of it. */
static int count(struct node *n, struct txn *t, struct recipient_list *list, struct statement *s,
		 struct fault *f)
{
	struct lines old = { .list = list, .period = s->period }, all = old;
	struct recipients_reader reader = { .node = n };
	const struct figures_rules rules = own_counters_rules(&reader);
	struct position last, from, at;
	uint8_t id[EVENT_ID_SIZE];
	int rc = 0;
	s->number = statements(n, t, s->period, &last);
	Trac__Event *e = s->number ? event_stored(t, last) : NULL;
	if (e && e->hand_overs) {
		const Trac__HandOvers *was = e->hand_overs;
		unsigned there = 0;
		s->said.standing = was->standing;
		if (was->mark.len == sizeof s->mark)
			memcpy(s->mark, was->mark.data, sizeof s->mark);
		statement_id(n, s->period, was->standing - 1, id);
		if (was->standing > 0 && recipients_logged(n, t, id, &from))
			old.after = all.after = &from;
		for (old.before = &last; lines_next(n, t, &old, &at);)
			there++;
		s->replaces = there >= was->events;
	}
	if (s->number && !s->replaces) {
		/* lines were lost or forgotten */
		s->said.standing = s->number;
		all.after = &last;
	}
	unpack_free(e);
	while (rc == 0 && lines_next(n, t, &all, &at)) {
		s->said.events++;
		rc = figures_compare(n->figures, t, &rules, &at, 1, take_difference, &s->sums, f);
	}
	s->said.has_moved = all.moved > 0;
	s->said.moved = all.moved;
	return check_reader(&reader, rc, f);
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
		rc = fault_set(f, FAULT_FULL, "no memory to count hand-overs");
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
	s->said.mark = (ProtobufCBinaryData){ sizeof s->mark, mark };
	s->said.sheet = (ProtobufCBinaryData){ sheet.used, sheet.data };
	if (rc == 0)
		rc = record(n, s, f);
out:
	buffer_clear(&body);
	buffer_clear(&sheet);
	return rc;
}

static int state_period(struct node *n, struct recipient_list *list, struct period p,
			struct fault *f)
{
	struct statement s = { .period = p, .said = TRAC__HAND_OVERS__INIT };
	struct txn *t = txn_begin(n->store, false, f);
	s.sums.whole_year = p.whole_year;
	private_data_hold(n);
	int rc = t ? count(n, t, list, &s, f) : -1;
	private_data_unhold(n);
	txn_abort(t);
	s.said.has_month = s.said.has_events = true;
	s.said.month = p.month;
	s.said.has_whole_year = s.said.whole_year = p.whole_year;
	s.said.has_standing = s.said.standing > 0;
	if (rc == 0)
		rc = state(n, &s, f);
	stated_clear(&s.sums);
	return rc;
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

/* Deletes the rows that are old or were let go. All months up to the last are
 * stated; one whose event is on its way out of the log has to be counted yet. */
static int sweep(struct node *n, const struct recipient_list *list, unsigned last, struct fault *f)
{
	struct txn *t = txn_begin(n->store, false, f);
	struct position at;
	int rc = t ? 0 : -1;
	for (unsigned i = 0; rc == 0 && i < list->count; i++) {
		const struct recipient *one = &list->one[i];
		const bool is_old = one->month / 12u + KEPT_YEARS < (last + 1) / 12;
		if (!is_old && (!one->is_leaving || one->month > last))
			continue;
		if (!recipients_logged(n, t, one->id, &at) || !event_is_copied(n->index, t, at))
			rc = recipients_forget(n, one->id, f);
	}
	txn_abort(t);
	return private_data_commit(n, rc, f);
}

/* States one month after the other, up to the last one that is due, which is how it is known that
 * the others were. While events say all, there is nothing to state. Then old lines go. */
static int state_some(struct node *n, unsigned last, struct fault *f)
{
	const int64_t end = clock_mono_ms() + TURN_MS;
	struct recipient_list list;
	int rc = list_recipients(n, &list, f);
	const unsigned first = is_reporting(n) ? first_month(&list, last) : last + 1;
	/* The months that an only member skipped are reported once it has admitted others. */
	if (n->hand_overs_month < first || n->hand_overs_month > last)
		n->hand_overs_month = first;
	while (rc == 0 && n->hand_overs_month <= last && clock_mono_ms() < end && !n->stopping) {
		const unsigned month = n->hand_overs_month;
		if (month % 12 == 11)
			rc = state_period(n, &list, (struct period){ month, true }, f);
		if (rc == 0)
			rc = state_period(n, &list, (struct period){ month, false }, f);
		n->hand_overs_month += rc == 0;
	}
	if (rc == 0 && n->hand_overs_month > last)
		rc = sweep(n, &list, last, f);
	recipient_list_clear(&list);
	return rc;
}

/* --- hand-overs that have left the log --- */

/* Whether hand-overs of the period have moved that its last statement does not count. */
static bool has_moved(struct node *n, struct recipient_list *list, struct period p)
{
	struct lines all = { .list = list, .period = p };
	struct position at;
	struct fault ignored;                  /* stating it will tell */
	struct txn *t = txn_begin(n->store, false, &ignored);
	if (!t)
		return true;
	while (lines_next(n, t, &all, &at))
		continue;
	Trac__Event *e = statements(n, t, p, &at) ? event_stored(t, at) : NULL;
	const bool has = all.moved > (e && e->hand_overs ? e->hand_overs->moved : 0);
	unpack_free(e);
	txn_abort(t);
	return has;
}

/* A hub no longer counts these households once it has emptied their entries, so all their months
 * are stated now, without waiting for a 3rd. */
static int state_moved(struct node *n, unsigned last, struct fault *f)
{
	struct recipient_list list;
	int rc = list_recipients(n, &list, f);
	for (unsigned month = first_month(&list, last); rc == 0 && month <= last; month++) {
		const struct period year = { month, true }, alone = { month, false };
		if (month % 12 == 11 && has_moved(n, &list, year))
			rc = state_period(n, &list, year, f);
		if (rc == 0 && has_moved(n, &list, alone))
			rc = state_period(n, &list, alone, f);
	}
	recipient_list_clear(&list);
	return rc;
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
	if (is_due(n, last, &f) && (!is_reporting(n) || derive_now(n, &f) == 0))
		state_some(n, last, &f);
	if (n->hand_overs_moved && derive_now(n, &f) == 0)
		n->hand_overs_moved = state_moved(n, last, &f) < 0;
	if (f.code && f.code != FAULT_BUSY)
		log_line(LOG_NOTE, "hand-overs are not stated yet: %s", f.text);
}
