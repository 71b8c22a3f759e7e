/*
 * The indicators of a workshop for its own people, which include its households.
 *
 * The store counts devices without households, because copies of it leave the workshop. What the
 * households add (store/households) is kept in the private database, encrypted like the
 * recipients: once for each block of entries, and summed by month. A question reads the months. It
 * computes only the blocks whose stamp has changed since they were saved, so its answer is exact
 * after any crash, restore or repair of either database.
 */
#include <stdlib.h>
#include <string.h>

#include "daemon/common/clock.h"
#include "daemon/indicators/internal.h"
#include "proto/base/array.h"
#include "proto/redaction/recipient.h"
#include "proto/wire/deriving.h"
#include "proto/wire/unpack.h"
#include "store/counters/counters.h"
#include "store/households/households.h"
#include "store/log/entries.h"
#include "store/private/own_counters.h"

/* The padding of a row hides how many kinds of households a small block has. */
#define PADDING 768
#define ROW_MAX ((size_t)1 << 29)
#define KEY_OF_SUMS 'h'
/* So many changed blocks are not worth a durable write. Each takes a question about 5 ms. */
#define UNSAVED_MAX 2
/* A question that finds more changed blocks saves some first, for this long. */
#define ASKED_UNSAVED_MAX 8
#define ASKED_MS 40
#define SLICE_MS 8
/* Events with one id: an event and its copies, in the logs of several epochs. */
#define COPIES_MAX 32
/* Other hand-overs and requests of one device. */
#define SIBLINGS_MAX 256

struct block {
	uint64_t number;
	uint64_t stamp; /* in the store; 0: the store no longer has the block */
};

struct blocks {
	unsigned count, room;
	struct block *at; /* owned; ascending */
};

struct counting {
	struct indicators *indicators;
	struct private_db *db;
	struct txn *txn;
	struct blocks in_store, changed;
	unsigned compared; /* blocks of in_store */
	bool has_expired;  /* a changed block includes an outdated row of recipients */
	struct tally difference;
	int sign;        /* with which add_sealed() adds */
	bool is_derived; /* The table that add_sealed() reads can be computed again. */
	bool is_unreadable;
};

bool own_counters_is_only_member(const struct indicators *self)
{
	return keys_member_signer(self->keys) && registry_count(self->registry) == 1;
}

bool own_counters_are_used(const struct indicators *self)
{
	return self->settings->role == TRAC__ROLE__WORKSHOP || own_counters_is_only_member(self);
}

/* A month keeps the rule of its first report, because a move would locate a household. */
static bool assumes_department(struct indicators *self, unsigned month, struct fault *f)
{
	struct txn *t = txn_begin(self->store, false, f);
	const bool assumes = t && sent_assumes_department(self, t, month);
	txn_abort(t);
	return assumes;
}

/* Adds the household to an event. A user without a département counts in the workshop's. */
static Trac__Event *complete_event(void *reader, const Trac__Event *e)
{
	struct recipients_reader *r = reader;
	Trac__Event *whole = recipients_complete_event(r, e);
	if (whole && whole->body_case == TRAC__EVENT__BODY_MADE_AVAILABLE
	    && !whole->made_available->department && recipient_is_told(whole)
	    && assumes_department(r->owner, recipients_month(e), &r->fault))
		whole->made_available->department = (char *)DEPARTMENT_ASSUMED;
	return whole;
}

struct figures_rules own_counters_rules(struct indicators *self, struct recipients_reader *reader)
{
	struct figures_rules rules = ledger_counting_rules(self->ledger);
	reader->owner = self;
	rules.whole = complete_event;
	rules.whole_ctx = reader;
	return rules;
}

/* --- encryption --- */

static int seal(struct indicators *self, struct buffer *plain, struct buffer *out, struct fault *f)
{
	while (plain->used % PADDING && !plain->failed)
		write_u8(plain, 0);
	if (buffer_check(plain, FAULT_WORDS("the row of the database"), f) < 0)
		return -1;
	return keys_encrypt(self->keys, KEY_OF_SUMS, (struct span){ plain->data, plain->used }, out,
			    f);
}

/* A total of forgotten recipients whose key is lost is skipped, which leaves a lower bound. */
static int add_sealed(void *ctx, struct span sealed, struct fault *f)
{
	struct counting *c = ctx;
	uint8_t *plain = malloc(sealed.size + 1);
	int rc = 0;
	if (hash_key_decrypt(keys_hash_key(c->indicators->keys), KEY_OF_SUMS, sealed, plain)) {
		const struct span sums = { plain, sealed.size - HASH_KEY_OVERHEAD };
		rc = kept_sums_read(&c->difference, sums, c->sign, f);
	} else if (c->is_derived) {
		c->is_unreadable = true;
		rc = fault_set(f, FAULT_BUSY, "cannot read the counters of the indicators");
	}
	free(plain);
	return rc;
}

static int add_saved(struct counting *c, enum counter_table table, int64_t first, int64_t last,
		     int sign, struct fault *f)
{
	c->sign = sign;
	c->is_derived = table != COUNTER_FORGOTTEN;
	return counter_sums_select(c->db, table, first, last, add_sealed, c, f);
}

/* --- finding the changed blocks --- */

static void add_block(void *ctx, uint64_t number, uint64_t stamp)
{
	struct blocks *b = ctx;
	ARRAY_MORE(b->at, b->count, b->room);
	b->at[b->count++] = (struct block){ number, stamp };
}

/* The blocks of the store up to this number were never saved. */
static void add_unsaved(struct counting *c, uint64_t end)
{
	for (; c->compared < c->in_store.count; c->compared++) {
		const struct block *b = &c->in_store.at[c->compared];
		if (b->number >= end)
			return;
		add_block(&c->changed, b->number, b->stamp);
	}
}

static void compare_saved(void *ctx, uint64_t number, uint64_t stamp)
{
	struct counting *c = ctx;
	add_unsaved(c, number);
	const bool exists = c->compared < c->in_store.count
			    && c->in_store.at[c->compared].number == number;
	const uint64_t now = exists ? c->in_store.at[c->compared++].stamp : 0;
	if (!exists || now != stamp)
		add_block(&c->changed, number, now);
	c->has_expired |= stamp == 0;
}

static int find_changed(struct counting *c, struct fault *f)
{
	const struct indicators *self = c->indicators;
	for (uint32_t log = 1, last = log_last(c->txn); log <= last; log++) {
		const struct member *m = log_author(self->registry, c->txn, log);
		if (log == self->own->number || (m && !strcmp(m->name, self->settings->member)))
			kept_blocks(c->txn, log, add_block, &c->in_store);
	}
	/* Without households, the indicators do not depend on the private database. */
	if (!(c->db = privatedb_read(self->privatedb, f)))
		return c->in_store.count > 0 ? -1 : 0;
	if (counter_stamps_select(c->db, compare_saved, c, f) < 0)
		return -1;
	add_unsaved(c, UINT64_MAX);
	return 0;
}

static int expire_event(struct counting *c, const uint8_t id[EVENT_ID_SIZE], struct fault *f)
{
	struct position at[COPIES_MAX];
	const unsigned count = index_find(ledger_index(c->indicators->ledger), c->txn, KEY_EVENT,
					  id, EVENT_ID_SIZE, at, COPIES_MAX);
	if (count > COPIES_MAX && counters_delete_all(c->db, f) < 0)
		return -1;
	for (unsigned i = 0; i < count && i < COPIES_MAX; i++) {
		if (counter_block_expire(c->db, kept_block_of(at[i]), f) < 0)
			return -1;
	}
	return counter_change_delete(c->db, id, f);
}

/* Expires the blocks of the rows of recipients that have changed. */
static int expire_blocks(struct counting *c, struct fault *f)
{
	uint8_t id[EVENT_ID_SIZE];
	struct fault ignored; /* find_changed() reports it */
	c->db = privatedb_read(c->indicators->privatedb, &ignored);
	int rc = c->db ? counter_change_get(c->db, id, f) : 0;
	if (rc <= 0)
		return rc;
	if (private_begin(c->db, f) < 0)
		return -1;
	while (rc > 0)
		rc = expire_event(c, id, f) < 0 ? -1 : counter_change_get(c->db, id, f);
	return private_end(c->db, rc, f);
}

bool own_counters_are_outdated(struct indicators *self)
{
	uint8_t id[EVENT_ID_SIZE];
	struct fault ignored; /* the next question reports it */
	struct private_db *db = privatedb_read(self->privatedb, &ignored);
	return db && own_counters_are_used(self) && counter_change_get(db, id, &ignored) > 0;
}

static int counting_begin(struct counting *c, struct indicators *self, struct fault *f)
{
	*c = (struct counting){ .indicators = self };
	c->txn = txn_begin(self->store, false, f);
	return !c->txn || expire_blocks(c, f) < 0 ? -1 : find_changed(c, f);
}

/* Sums that another key has encrypted are deleted, and computed again. */
static void counting_end(struct counting *c)
{
	struct fault ignored; /* then the next attempt fails in the same way */
	if (c->is_unreadable)
		counters_delete_all(c->db, &ignored);
	txn_abort(c->txn);
	tally_clear(&c->difference);
	free(c->in_store.at);
	free(c->changed.at);
}

/* --- computing --- */

/* Writes the current sums of a block, and adds by how much they differ from the saved ones. */
static int recount(struct counting *c, const struct block *b, struct buffer *sums, struct fault *f)
{
	struct recipients_reader reader = { .privatedb = c->indicators->privatedb };
	const struct figures_rules rules = own_counters_rules(c->indicators, &reader);
	struct tally now = { 0 };
	int rc = 0;
	if (b->stamp)
		rc = kept_sums_add_block(&now, ledger_figures(c->indicators->ledger), c->txn,
					 &rules, b->number, f);
	if (reader.fault.code) {
		*f = reader.fault;
		rc = -1;
	}
	buffer_reset(sums);
	if (rc == 0)
		kept_sums_write(&now, -1, sums);
	tally_clear(&now);
	if (rc < 0 || buffer_check(sums, FAULT_WORDS("the row of the database"), f) < 0)
		return -1;
	if (kept_sums_read(&c->difference, (struct span){ sums->data, sums->used }, 1, f) < 0)
		return -1;
	return add_saved(c, COUNTER_BLOCKS, (int64_t)b->number, (int64_t)b->number, -1, f);
}

static int save_block(struct counting *c, const struct block *b, struct fault *f)
{
	struct buffer sums = { .max = ROW_MAX }, sealed = { .max = ROW_MAX };
	int rc = recount(c, b, &sums, f) < 0 ? -1 : seal(c->indicators, &sums, &sealed, f);
	if (rc == 0)
		rc = counter_block_put(c->db, b->number, b->stamp,
				       (struct span){ sealed.data, sealed.used }, f);
	buffer_clear(&sums);
	buffer_clear(&sealed);
	return rc;
}

static int save_month(struct counting *c, enum counter_table table, int month, struct fault *f)
{
	struct buffer sums = { .max = ROW_MAX }, sealed = { .max = ROW_MAX };
	if (add_saved(c, table, month, month, 1, f) < 0)
		return -1;
	kept_sums_write(&c->difference, month, &sums);
	int rc = seal(c->indicators, &sums, &sealed, f);
	if (rc == 0)
		rc = (table == COUNTER_MONTHS ? counter_month_put : counter_forgotten_put)(
			c->db, month, (struct span){ sealed.data, sealed.used }, f);
	buffer_clear(&sums);
	buffer_clear(&sealed);
	return rc;
}

/* Saves changed blocks and their months in one transaction. Returns how many are left, or -1. */
static int save_changed(struct counting *c, int ms, struct fault *f)
{
	const int64_t end = clock_mono_ms() + ms;
	unsigned saved = 0;
	int rc = 0, month = -1;
	if (private_begin(c->db, f) < 0)
		return -1;
	do
		rc = save_block(c, &c->changed.at[saved++], f);
	while (rc == 0 && saved < c->changed.count && clock_mono_ms() < end);
	while (rc == 0 && (month = kept_sums_next_month(&c->difference, month)) >= 0)
		rc = save_month(c, COUNTER_MONTHS, month, f);
	return private_end(c->db, rc, f) < 0 ? -1 : (int)(c->changed.count - saved);
}

/* Saves some blocks if more than `most` have changed. Returns how many are left then, or -1. */
static int save_if_many(struct indicators *self, unsigned most, int ms, struct fault *f)
{
	struct counting c;
	int rc = counting_begin(&c, self, f);
	if (rc == 0 && (c.changed.count > most || c.has_expired)
	    && cells_lack(ledger_index(self->ledger), c.txn) == 0)
		rc = save_changed(&c, ms, f);
	counting_end(&c);
	return rc;
}

int own_counters_catch_up(struct indicators *self, struct fault *f)
{
	if (!own_counters_are_used(self))
		return 0;
	const int left = save_if_many(self, UNSAVED_MAX, SLICE_MS, f);
	return left > 0 ? 1 : left;
}

/* Reads the rows of recipients as if one of them were already deleted. */
struct reader_without {
	struct recipients_reader *reader;
	const uint8_t *id;
};

static Trac__Event *complete_other_event(void *ctx, const Trac__Event *e)
{
	const struct reader_without *r = ctx;
	const bool is_deleted = e->id.len == EVENT_ID_SIZE && !memcmp(e->id.data, r->id, e->id.len);
	return is_deleted ? NULL : complete_event(r->reader, e);
}

static bool has_sums(const struct tally *difference, int month)
{
	struct buffer sums = { .max = ROW_MAX }, none = { .max = ROW_MAX };
	kept_sums_write(difference, month, &sums);
	kept_sums_write(&(struct tally){ 0 }, month, &none);
	const bool has = sums.failed || sums.used != none.used;
	buffer_clear(&sums);
	buffer_clear(&none);
	return has;
}

/* Returns 1 if these events count differently once the row with that id is deleted, 0, or -1. */
static int depend_on_row(struct counting *c, const struct figures_rules *rules,
			 const struct position *event, unsigned count,
			 const uint8_t id[EVENT_ID_SIZE])
{
	struct figures *g = ledger_figures(c->indicators->ledger);
	struct reader_without reader = { rules->whole_ctx, id };
	struct figures_rules without = *rules;
	struct tally lost = { 0 };
	int rc = 0;
	without.whole = complete_other_event;
	without.whole_ctx = &reader;
	for (unsigned i = 0; i < count; i++) {
		kept_sums_add_stated(&lost, g, c->txn, rules, event[i], 1);
		kept_sums_add_stated(&lost, g, c->txn, &without, event[i], -1);
	}
	rc = has_sums(&lost, -1);
	tally_clear(&lost);
	return rc;
}

/*
 * Adds the other hand-overs of a device to the retained totals, if they depend on the row that is
 * deleted. For example, a gift after a loan counts in I03 only while the loan is known not to
 * count. They are added whole, so that a later withdrawal is subtracted as for any deleted row.
 */
static int retain_siblings(struct counting *c, const struct figures_rules *rules,
			   struct position at, const uint8_t id[EVENT_ID_SIZE], struct fault *f)
{
	struct figures *g = ledger_figures(c->indicators->ledger);
	struct position sibling[SIBLINGS_MAX];
	const unsigned count = kept_siblings(g, c->txn, at, sibling, SIBLINGS_MAX);
	int rc = depend_on_row(c, rules, sibling, count, id);
	if (rc <= 0)
		return rc;
	for (unsigned i = 0; i < count; i++)
		kept_sums_add_stated(&c->difference, g, c->txn, rules, sibling[i], 1);
	for (unsigned i = 0; rc >= 0 && i < count; i++) {
		Trac__Event *e = event_stored(c->txn, sibling[i]);
		if (e && e->id.len == EVENT_ID_SIZE)
			rc = recipients_mark_retained(c->indicators->privatedb, e->id.data, f);
		unpack_free(e);
	}
	return rc < 0 ? -1 : 0;
}

int own_counters_retain(struct indicators *self, struct txn *t, struct position at,
			const struct recipient *row, struct fault *f)
{
	struct recipients_reader reader = { .privatedb = self->privatedb };
	const struct figures_rules rules = own_counters_rules(self, &reader);
	struct counting c = { .indicators = self,
			      .db = privatedb_write(self->privatedb, f),
			      .txn = t };
	if (!c.db)
		return -1;
	kept_sums_add_stated(&c.difference, ledger_figures(self->ledger), t, &rules, at, 1);
	int rc = 0;
	rc = retain_siblings(&c, &rules, at, row->id, f);
	if (reader.fault.code) {
		*f = reader.fault;
		rc = -1;
	}
	for (int month = -1;
	     rc == 0 && (month = kept_sums_next_month(&c.difference, month)) >= 0;) {
		if (has_sums(&c.difference, month))
			rc = save_month(&c, COUNTER_FORGOTTEN, month, f);
	}
	tally_clear(&c.difference);
	return rc;
}

int own_counters_add_retained(struct indicators *self, int month, struct total *sums,
			      struct fault *f)
{
	struct counting c = { .indicators = self, .db = privatedb_read(self->privatedb, f) };
	struct contribution cell;
	const int rc = c.db ? add_saved(&c, COUNTER_FORGOTTEN, month, month, 1, f) : -1;
	for (unsigned i = 0; rc == 0 && i < c.difference.count; i++) {
		if (change_read(&c.difference.change[i], &cell))
			total_add_retained(sums, &cell, c.difference.change[i].sign);
	}
	tally_clear(&c.difference);
	return rc;
}

/* --- answering --- */

/* Adds the saved months, and what has changed since. */
static int sum_up(struct counting *c, int from_month, int to_month, struct fault *f)
{
	struct buffer sums = { .max = ROW_MAX };
	if (private_begin_read(c->db, f) < 0)
		return -1;
	int rc = add_saved(c, COUNTER_MONTHS, from_month, to_month, 1, f);
	if (rc == 0)
		rc = add_saved(c, COUNTER_FORGOTTEN, from_month, to_month, 1, f);
	for (unsigned i = 0; rc == 0 && i < c->changed.count; i++)
		rc = recount(c, &c->changed.at[i], &sums, f);
	buffer_clear(&sums);
	return private_end(c->db, rc, f);
}

struct txn *own_counters_begin(struct indicators *self, const struct figures_query *q,
			       struct tally *changes, struct fault *f)
{
	const int to_month = q->to_month ? q->to_month : UINT16_MAX;
	struct counting c;
	struct fault ignored; /* on a full disk, all changed blocks are computed for this answer */
	struct txn *t = NULL;
	if (!own_counters_are_used(self))
		return txn_begin(self->store, false, f);
	int rc = counting_begin(&c, self, f);
	if (rc == 0 && (c.changed.count > ASKED_UNSAVED_MAX || c.has_expired)) {
		counting_end(&c);
		if (save_if_many(self, 0, ASKED_MS, &ignored) > ASKED_UNSAVED_MAX) {
			fault_words(f, FAULT_BUSY, deriving_hand_overs);
			return NULL;
		}
		rc = counting_begin(&c, self, f);
	}
	if (rc == 0 && c.db)
		rc = sum_up(&c, q->from_month, to_month, f);
	txn_abort(c.txn);
	c.txn = NULL;
	if (rc == 0) {
		kept_sums_select(&c.difference, q->from_month, to_month, changes);
		t = txn_begin(self->store, false, f);
	}
	counting_end(&c);
	return t;
}
