/*
 * The log has removals as `cleared` events, which released versions store and ignore. The origin of
 * the Nth such event is a keyed hash of N, so the index finds them without a scan. Its numbers are
 * 0, for that lookup, and then pairs of a removal's id and its masked digest.
 */
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "daemon/common/clock.h"
#include "daemon/common/log.h"
#include "daemon/privacy/internal.h"
#include "proto/base/array.h"
#include "proto/event/keys.h"
#include "proto/redaction/erases.h"
#include "proto/redaction/name.h"
#include "proto/wire/unpack.h"
#include "store/log/entries.h"
#include "store/private/households.h"
#include "store/private/mentions.h"
#include "store/private/removals.h"

#define PAIRS_MAX ((GAPS_MAX - 1) / 2)
/* Two events have one number if a copy of the node recorded before it learned of the other. */
#define SAME_NUMBER_MAX 16
#define NAME_WORDS_MAX 12

/* --- the log --- */

static void write_origin(const struct removal_key *key, uint64_t number, char out[ORIGIN_MAX + 1])
{
	uint8_t bytes[sizeof number];
	put_u64(bytes, number);
	snprintf(out, ORIGIN_MAX + 1, "removal/%016" PRIx64,
		 removal_digest(key, REMOVAL_RECORD, bytes, sizeof bytes));
}

static uint64_t mask_of(const struct removal_key *key, uint64_t id)
{
	uint8_t bytes[sizeof id];
	put_u64(bytes, id);
	return removal_digest(key, REMOVAL_MASK, bytes, sizeof bytes);
}

static void add_pairs(const struct removal_key *key, const Trac__Cleared *c, struct removals *out)
{
	for (size_t i = 1; i + 1 < c->n_index; i += 2) {
		ARRAY_MORE(out->at, out->count, out->room);
		out->at[out->count++] = (struct removal){
			.id = (int64_t)c->index[i],
			.digest = (int64_t)(c->index[i + 1] ^ mask_of(key, c->index[i])),
		};
	}
}

/* Appends the removals of the events from *number on, and advances it past the last one. */
static int read_log(struct privacy *self, const struct removal_key *key, uint64_t *number,
		    struct removals *out, struct fault *f)
{
	char origin[ORIGIN_MAX + 1], name[CLEARED_KEY_MAX];
	struct position at[SAME_NUMBER_MAX];
	struct txn *t = txn_begin(self->store, false, f);
	if (!t)
		return -1;
	for (bool is_found = true; is_found; *number += is_found) {
		write_origin(key, *number, origin);
		const unsigned count = index_find(ledger_index(self->ledger), t, KEY_CLEARED, name,
						  cleared_key(origin, 0, name), at,
						  SAME_NUMBER_MAX);
		is_found = false;
		for (unsigned i = 0; i < count && i < SAME_NUMBER_MAX; i++) {
			Trac__Event *e = ledger_is_author(self->ledger, t, at[i].log)
						 ? event_stored(t, at[i])
						 : NULL;
			is_found |= e != NULL;
			if (e && e->n_cleared == 1)
				add_pairs(key, e->cleared[0], out);
			unpack_free(e);
		}
	}
	txn_abort(t);
	return 0;
}

static int write_log(struct privacy *self, const struct removal_key *key,
		     const struct removals *all, struct fault *f)
{
	for (unsigned done = 0; done < all->count; self->replay.next_number++) {
		Trac__Event e = TRAC__EVENT__INIT;
		Trac__Cleared body = TRAC__CLEARED__INIT, *cleared = &body;
		char origin[ORIGIN_MAX + 1];
		uint64_t number[1 + 2 * PAIRS_MAX] = { 0 };
		for (body.n_index = 1; done < all->count && body.n_index < 2 * PAIRS_MAX; done++) {
			const uint64_t id = (uint64_t)all->at[done].id;
			number[body.n_index++] = id;
			number[body.n_index++] = (uint64_t)all->at[done].digest ^ mask_of(key, id);
		}
		write_origin(key, self->replay.next_number, origin);
		body.origin = origin;
		body.index = number;
		e.n_cleared = 1;
		e.cleared = &cleared;
		if (record_own_event(self->record, &e, f) < 0)
			return -1;
	}
	return 0;
}

/* --- repeating removals --- */

static int compare_ids(const void *a, const void *b)
{
	const struct removal *left = a, *right = b;
	return (left->id > right->id) - (left->id < right->id);
}

static int compare_digests(const void *a, const void *b)
{
	const struct removal *left = a, *right = b;
	return (left->digest > right->digest) - (left->digest < right->digest);
}

struct replay {
	const struct removal_key *key;
	struct removals *due; /* ordered by digest */
	/* the last words of the text that is being read, the newest first */
	unsigned words;
	uint64_t digest[NAME_WORDS_MAX];
	char word[NAME_WORDS_MAX][TEXT_MAX + 1];
	struct buffer names; /* those that were recognised, each with its NUL */
};

static struct removal *find_due(const struct replay *r, uint64_t digest)
{
	return bsearch(&(struct removal){ .digest = (int64_t)digest }, r->due->at, r->due->count,
		       sizeof *r->due->at, compare_digests);
}

/* A record does not contain the name, so each run of words is tried. */
static void try_word(void *replay, const char *word)
{
	struct replay *r = replay;
	uint64_t sum = 0;
	memmove(r->digest + 1, r->digest, sizeof r->digest - sizeof *r->digest);
	memmove(r->word + 1, r->word, sizeof r->word - sizeof *r->word);
	r->digest[0] = removal_digest(r->key, REMOVAL_OF_WORD, word, strlen(word));
	snprintf(r->word[0], sizeof *r->word, "%s", word);
	r->words += r->words < NAME_WORDS_MAX;
	for (unsigned last = 0; last < r->words; last++) {
		struct removal *one = find_due(r, sum += r->digest[last]);
		if (!one || !one->is_due)
			continue;
		one->is_due = false;
		for (unsigned i = last + 1; i-- > 0;)
			write_format(&r->names, "%s ", r->word[i]);
		write_u8(&r->names, 0);
	}
}

static void try_text(void *replay, const char *text)
{
	((struct replay *)replay)->words = 0;
	name_each_word(text, try_word, replay);
}

static const char *try_event_text(void *replay, const char *text)
{
	try_text(replay, text);
	return NULL;
}

/* Forgets the recipients that are due, and reads the others for names. */
static int read_recipients(struct privacy *self, struct private_db *db, struct replay *r,
			   struct fault *f)
{
	struct recipient_list all = { .count = 0 };
	int rc = recipient_list_all(db, &all, f);
	for (unsigned i = 0; rc == 0 && i < all.count; i++) {
		const uint8_t *id = all.one[i].id;
		Trac__Event *e = NULL;
		if (find_due(r, removal_digest(r->key, REMOVAL_OF_RECIPIENT, id, EVENT_ID_SIZE)))
			rc = recipients_hide(self->privatedb, id, f);
		else if (recipients_read(self->privatedb, id, &e, NULL, f) < 0)
			rc = -1;
		if (e)
			erases_texts(e, 0, try_event_text, r);
		unpack_free(e);
	}
	recipient_list_clear(&all);
	return rc;
}

static int repeat_in_database(struct privacy *self, struct replay *r, struct fault *f)
{
	struct private_db *db = privatedb_write(self->privatedb, f);
	buffer_init(&r->names, CONTROL_BYTES_MAX);
	int rc = !db || read_recipients(self, db, r, f) < 0
			 ? -1
			 : mentions_each_text(db, try_text, r, f);
	if (rc == 0)
		rc = buffer_check(&r->names, FAULT_WORDS("the list"), f);
	struct txn *t = rc == 0 ? txn_begin(self->store, false, f) : NULL;
	rc = t ? 0 : -1;
	for (size_t at = 0; rc == 0 && at < r->names.used;) {
		const char *name = (const char *)r->names.data + at;
		if (recipients_erase_name(self->privatedb, t, name, f) < 0
		    || household_erase(db, name, clock_wall_ms(), f) < 0
		    || mentions_erase(db, name, f) < 0)
			rc = -1;
		at += strlen(name) + 1;
	}
	txn_abort(t);
	buffer_clear(&r->names);
	if (privatedb_commit(self->privatedb, rc < 0 ? -1 : removals_settle(db, f), f) < 0)
		return -1;
	log_line(LOG_NOTE, "repeated %u removals that a backup had undone", r->due->count);
	return 0;
}

static bool is_removed_text(void *replay, const char *alias)
{
	const struct replay *r = replay;
	return find_due(r, removal_digest(r->key, REMOVAL_OF_TEXT, alias, strlen(alias)));
}

/* --- comparing --- */

/* Moves the records that are due to the front, and returns them. */
static struct removals select_due(struct removals *all)
{
	struct removals due = { .at = all->at };
	for (unsigned i = 0; i < all->count; i++) {
		const struct removal one = all->at[i];
		if (!one.is_due)
			continue;
		all->at[i] = all->at[due.count];
		all->at[due.count++] = one;
	}
	if (due.count)
		qsort(due.at, due.count, sizeof *due.at, compare_digests);
	return due;
}

static struct removals select_unlogged(struct removals *stored, struct removals *logged)
{
	if (logged->count)
		qsort(logged->at, logged->count, sizeof *logged->at, compare_ids);
	for (unsigned i = 0; i < stored->count; i++)
		stored->at[i].is_due = !logged->count
				       || !bsearch(&stored->at[i], logged->at, logged->count,
						   sizeof *logged->at, compare_ids);
	return select_due(stored);
}

static int reconcile(struct privacy *self, struct private_db *db, const struct removal_key *key,
		     struct fault *f)
{
	struct removals logged = { 0 }, stored = { 0 }, due = { 0 };
	struct replay r = { .key = key, .due = &due };
	self->replay.next_number = 0;
	int rc = read_log(self, key, &self->replay.next_number, &logged, f);
	if (rc == 0 && logged.count)
		rc = removals_import(db, &logged, f);
	if (rc == 0 && (rc = removals_list(db, &stored, f)) == 0)
		due = select_due(&stored);
	if (due.count)
		rc = repeat_in_database(self, &r, f);
	self->replay.stored = stored.count;
	due = select_unlogged(&stored, &logged);
	/* In a network, redactions return with the log. A standalone log is rewritten in place. */
	if (rc == 0 && due.count && !self->replay.has_run && ledger_is_standalone(self->ledger))
		rc = eraser_repeat(self, is_removed_text, &r, f);
	self->replay.has_run |= rc == 0;
	/* The numbers of the next events are not known until the log has come back. */
	if (rc == 0 && !self->replay.waits)
		rc = write_log(self, key, &due, f);
	free(logged.at);
	free(stored.at);
	return rc;
}

static bool is_unchanged(struct privacy *self, struct private_db *db, const struct removal_key *key)
{
	struct removals more = { 0 };
	struct fault ignored;
	uint64_t number = self->replay.next_number;
	int64_t stored;
	const bool is_read = read_log(self, key, &number, &more, &ignored) == 0
			     && removals_count(db, &stored, &ignored) == 0;
	free(more.at);
	return is_read && number == self->replay.next_number && stored == self->replay.stored;
}

void replay_reconcile(struct privacy *self)
{
	struct fault f;
	struct private_db *db = runtime_is_stopping(self->runtime)
					? NULL
					: privatedb_read(self->privatedb, &f);
	if (!db)
		return;
	const struct removal_key key = removal_key(self->privatedb);
	ledger_settle(self->ledger);
	const bool waits = !ledger_is_complete(self->ledger);
	/* After a failure, the next look tries again. A full disk or damage has its own alert. */
	if (!self->replay.is_settled || waits != self->replay.waits
	    || !is_unchanged(self, db, &key)) {
		self->replay.waits = waits;
		self->replay.is_settled = reconcile(self, db, &key, &f) == 0;
	}
	/* A revoked token works until its record is back, so this must not wait long. */
	if (waits && !job_is_scheduled(&self->replay.retry))
		job_schedule(&self->replay.retry, 1000);
}

void privacy_answer_log_removals(struct privacy *self, const Trac__Request *q, struct buffer *b)
{
	(void)q;
	replay_reconcile(self);
	reply_done(b);
}
