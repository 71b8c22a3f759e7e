/*
 * Records events of clients in groups. All requests that are waiting when the loop becomes idle
 * share one record of the journal, and each is answered when that is durable. If the log already
 * has an event with the same id, the answer is the position of that event, or a refusal (retry.c).
 */
#include <stdlib.h>
#include <string.h>

#include "daemon/common/clock.h"
#include "daemon/common/random.h"
#include "daemon/record/clock_rule.h"
#include "daemon/record/internal.h"
#include "proto/base/hashtable.h"
#include "proto/event/event.h"
#include "proto/event/keys.h"
#include "proto/wire/unpack.h"
#include "store/private/texts.h"
#include "store/private/topics.h"

struct request {
	recorder_done *done; /* NULL: cancelled */
	void *ctx;
	unsigned first, count; /* its accepted events, in item of the recorder */
	uint64_t log_size;     /* with those events */
	bool refused;
	struct fault refusal;
};

struct item {
	size_t offset, size; /* Its bytes are in those of the batch. */
	uint8_t id[EVENT_ID_SIZE];
	size_t keys; /* where they begin in the keys of the batch */
	uint64_t index;
	bool repeated;
};

struct recorder {
	struct buffer bytes; /* the bytes of all waiting events */
	unsigned count;
	struct item item[COMMIT_EVENTS_MAX];
	struct hashtable by_id; /* items by the id of their event */
	unsigned fresh;         /* number of items that will be appended */
	unsigned recipients;    /* of those, how many have a private row for their recipient */
	bool has_announcement;  /* One of them announces devices under an agreement. */
	int64_t recorded_ms;    /* This is the time of the last new one. */
	struct job flush;
	struct buffer keys; /* of all events, for the index */
	struct recent recent;
	unsigned request_count;
	struct request request[CONTROL_CLIENTS_MAX];
};

static void on_flush(void *record)
{
	recorder_flush(record);
}

void recorder_create(struct record *self)
{
	struct recorder *r = calloc(1, sizeof *r);
	self->recorder = r;
	job_init(&r->flush, self->runtime, "record events", on_flush, self);
	buffer_init(&r->bytes, COMMIT_BYTES_MAX + CONTROL_BYTES_MAX);
	/* no event has more in its keys than in its bytes, but for their headers */
	buffer_init(&r->keys, 2 * (COMMIT_BYTES_MAX + CONTROL_BYTES_MAX));
}

static void recorder_reset(struct record *self)
{
	struct recorder *r = self->recorder;
	if (r->request_count == 0)
		return;
	r->count = r->request_count = r->fresh = r->recipients = 0;
	r->has_announcement = false;
	job_cancel(&r->flush);
	hashtable_cut(&r->by_id, 0);
	buffer_reset(&r->bytes);
	buffer_reset(&r->keys);
}

void recorder_destroy(struct record *self)
{
	struct recorder *r = self->recorder;
	if (!r)
		return;
	job_cancel(&r->flush);
	buffer_clear(&r->bytes);
	buffer_clear(&r->keys);
	hashtable_clear(&r->by_id);
	recent_clear(&r->recent);
	free(r);
	self->recorder = NULL;
}

/* The last bytes of an id are random. */
static uint64_t id_hash(const uint8_t id[EVENT_ID_SIZE])
{
	return hash_number(get_u64(id + EVENT_ID_SIZE - 8));
}

/* Returns the first item of this batch with that id. HASHTABLE_END: none. */
static uint32_t item_of(const struct recorder *r, const uint8_t id[EVENT_ID_SIZE])
{
	uint32_t i = hashtable_find(&r->by_id, id_hash(id));
	while (i != HASHTABLE_END && memcmp(r->item[i].id, id, EVENT_ID_SIZE))
		i = hashtable_next(&r->by_id, i);
	return i;
}

/* Sets the position of the item if that id is recorded or in this batch. false: it is new. */
static bool find_item(struct record *self, struct item *it, const uint8_t id[EVENT_ID_SIZE],
		      struct txn *reader)
{
	const struct recorder *r = self->recorder;
	const uint32_t same = item_of(r, id);
	if (same != HASHTABLE_END) {
		it->index = r->item[same].index;
		it->repeated = true;
	} else if (index_event(ledger_index(self->ledger), reader, self->own->number, id,
			       &it->index)) {
		it->repeated = true;
	} else if (self->own->holding_log
		   && index_event(ledger_index(self->ledger), reader, self->own->holding_log, id,
				  &it->index)) {
		/* entries in the holding log will follow this node's log */
		it->index += self->own->size;
		it->repeated = true;
	}
	return it->repeated;
}

/* Refuses an event that is not a retry of the one that find_item() found. */
static int check_retry(struct record *self, struct txn *reader, const struct item *it,
		       Trac__Event *e, unsigned given, struct fault *f)
{
	const struct recorder *r = self->recorder;
	const uint32_t same = item_of(r, it->id);
	struct span entry = { NULL, 0 };
	if (same != HASHTABLE_END && !r->item[same].repeated)
		entry = (struct span){ r->bytes.data + r->item[same].offset, r->item[same].size };
	else if (it->index < self->own->size)
		log_entry(reader, self->own->number, it->index, &entry);
	else
		log_entry(reader, self->own->holding_log, it->index - self->own->size, &entry);
	return retry_check(self, e, given, entry, it->index, f);
}

/* What holds for all events of a request: the clock, and what somebody said of them. */
struct moment {
	const Trac__AppendRequest *request;
	int64_t now_ms;
	bool wrong; /* the clock is not plausible; why has the reason */
	struct fault why;
	bool is_overtaken; /* The events were checked against a log that has changed for them. */
};

/* Returns the index that the next new event will get. */
static uint64_t next_index(const struct record *self)
{
	const struct own_log *own = self->own;
	return own->size + (own->holding_log ? own->holding_size : 0) + self->recorder->fresh;
}

/* The field "salt" of an event: its tag and size, the level of this node, and random bytes.
 * Appended, it is a part of the message, whose other bytes stay as they came. */
#define SALT_TAG (11 << 3 | 2)
#define SALT_SIZE 16

int record_add_salt(size_t size, struct buffer *b, struct fault *f)
{
	uint8_t salt[2 + SALT_SIZE] = { SALT_TAG, SALT_SIZE, GREETING_LEVEL };
	if (size + sizeof salt > ENTRY_SIZE_MAX)
		return fault_set(f, FAULT_INPUT,
				 "the event has %zu bytes: at most %zu fit into an "
				 "entry of the log",
				 size, ENTRY_SIZE_MAX - sizeof salt);
	random_salt(salt + 3, SALT_SIZE - 1);
	write_bytes(b, salt, sizeof salt);
	return 0;
}

static int add_salt(struct recorder *r, struct item *it, struct fault *f)
{
	const size_t before = r->bytes.used;
	if (record_add_salt(it->size, &r->bytes, f) < 0)
		return -1;
	it->size += r->bytes.used - before;
	return 0;
}

/* Leaves in the event what may leave the workshop, and writes its keys. With nothing to take out,
 * its bytes stay as they came. */
static int take_out(struct record *self, struct txn *reader, struct item *it, Trac__Event *e,
		    bool no_names, struct fault *f)
{
	struct recorder *r = self->recorder;
	bool changed;
	event_keys_write(e, &r->keys);
	recent_add(&r->recent, it->index, e,
		   (struct span){ r->keys.data + it->keys, r->keys.used - it->keys });
	const int recipients = prepare_event(self, reader, e, no_names, &changed, f);
	if (recipients < 0)
		return -1;
	r->recipients += (unsigned)recipients;
	if (changed) {
		r->bytes.used = it->offset;
		pack(e, &r->bytes);
		it->size = r->bytes.used - it->offset;
		r->keys.used = it->keys;
		event_keys_write(e, &r->keys);
	}
	return 0;
}

static int refuse_overtaken(struct fault *f)
{
	fault_set(f, FAULT_BUSY, "the log has changed since these events were checked");
	return fault_add_cause(f, CAUSE_OVERTAKEN);
}

static int take_event(struct record *self, struct txn *reader, unsigned position, Trac__Event *e,
		      const struct moment *at, struct fault *f)
{
	const Trac__AppendRequest *a = at->request;
	const struct span bytes = { a->event[position].data, a->event[position].len };
	const unsigned given = a->given.len == a->n_event ? a->given.data[position] : 0;
	struct recorder *r = self->recorder;
	struct item *it = &r->item[r->count];
	*it = (struct item){ .offset = r->bytes.used, .size = bytes.size, .keys = r->keys.used };
	memcpy(it->id, e->id.data, EVENT_ID_SIZE);
	write_bytes(&r->bytes, bytes.data, bytes.size);
	/* Recorded events are answered even if the clock has become wrong since. */
	if (!find_item(self, it, it->id, reader)) {
		if (at->is_overtaken)
			return refuse_overtaken(f);
		it->index = next_index(self);
		/* a date that a person gave stands for itself */
		if (at->wrong && clock_dated(e))
			return fault_take(f, at->why.code, at->why.text, at->why.parts);
		if (a->n_private_data
		    && privatedb_add_data(self->privatedb, a->private_data[position], f) < 0)
			return -1;
		if (keys_check_commitment(self->keys, e, f) < 0
		    || take_out(self, reader, it, e, a->no_names, f) < 0
		    || corrections_check(self, reader, e, f) < 0 || add_salt(r, it, f) < 0)
			return -1;
		r->recorded_ms = e->recorded_ms;
		r->has_announcement |= agreement_is_announced(e);
	} else if ((given && check_retry(self, reader, it, e, given, f) < 0)
		   || (a->n_private_data
		       && privatedb_import_notes(self->privatedb, a->private_data[position], f)
				  < 0)) {
		return -1;
	}
	if (buffer_check(r->keys.failed ? &r->keys : &r->bytes, FAULT_WORDS("the list"), f) < 0)
		return -1;
	hashtable_add(&r->by_id, id_hash(it->id));
	return 0;
}

static int check_and_take(struct record *self, struct txn *reader, unsigned position,
			  const struct moment *at, struct fault *f)
{
	const ProtobufCBinaryData *bytes = &at->request->event[position];
	struct recorder *r = self->recorder;
	struct item *it = &r->item[r->count];
	privatedb_begin_event(self->privatedb, it->id);
	Trac__Event *e = event_checked((struct span){ bytes->data, bytes->len }, at->now_ms, f);
	const int rc = e ? take_event(self, reader, position, e, at, f) : -1;
	unpack_free(e);
	if (rc < 0)
		return -1;
	r->fresh += !it->repeated;
	r->count++;
	return 0;
}

static bool continues_action(const Trac__AppendRequest *a, unsigned position)
{
	return position < a->n_event && a->continues.len == a->n_event
	       && a->continues.data[position];
}

/* Takes all events of the action that begins at *position, or none. Advances *position to the next
 * action, or to the refused event. */
static int take_action(struct record *self, struct txn *reader, unsigned *position,
		       const struct moment *at, struct fault *f)
{
	struct recorder *r = self->recorder;
	const unsigned count = r->count, fresh = r->fresh;
	const size_t keys = r->keys.used;
	int rc;
	do
		rc = check_and_take(self, reader, *position, at, f);
	while (rc == 0 && continues_action(at->request, ++*position));
	if (privatedb_end_action(self->privatedb, rc, f) >= 0)
		return 0;
	*position -= rc == 0;
	hashtable_cut(&r->by_id, count);
	r->keys.used = keys;
	r->count = count;
	r->fresh = fresh;
	return -1;
}

void record_add(struct record *self, const Trac__AppendRequest *a, unsigned first, unsigned count,
		recorder_done *done, void *ctx)
{
	const struct recorder_part whole = { first, count, count, a->checked_size };
	recorder_add_part(self, a, whole, done, ctx);
}

static int prepare_batch(struct record *self, struct fault *f)
{
	if (self->own->is_blocked)
		return fault_set(
			f, FAULT_FULL,
			"no events can be recorded for now, because tracd could not finish a "
			"database update. Free some space on the disk of %s",
			self->settings->home);
	if (!ledger_reserve_index(self->ledger))
		return fault_set(f, FAULT_FULL,
				 "nothing is recorded, because the index cannot be written. "
				 "Free some space on the disk of %s",
				 self->settings->home);
	return ledger_prepare_append(self->ledger, f);
}

void recorder_add_part(struct record *self, const Trac__AppendRequest *a, struct recorder_part part,
		       recorder_done *done, void *ctx)
{
	struct recorder *r = self->recorder;
	struct moment at = { .request = a, .now_ms = clock_wall_ms() };
	unsigned next = part.first;
	struct request *q;
	struct txn *reader;
	struct fault f = { 0 };
	while (continues_action(a, part.first + part.count))
		part.count++;
	if (r->request_count == CONTROL_CLIENTS_MAX || r->count + part.count > COMMIT_EVENTS_MAX
	    || r->bytes.used > COMMIT_BYTES_MAX)
		recorder_flush(self);
	const bool ready = prepare_batch(self, &f) == 0;
	if (runtime_is_stopping(self->runtime))
		return; /* no answer: trac repeats the request to the next tracd */
	q = &r->request[r->request_count++];
	*q = (struct request){ .done = done, .ctx = ctx, .first = r->count };
	at.wrong = clock_watch_check(self, &at.why) < 0;
	recent_seek(&r->recent, next_index(self));
	at.is_overtaken = a->has_checked_size
			  && recent_has_topic(&r->recent, part.checked_size, a->topic, a->n_topic);
	reader = ready ? txn_begin(self->store, false, &f) : NULL;
	const bool has_begun = reader != NULL;
	q->refused = !has_begun;
	if (part.count > 1)
		privatedb_hold(self->privatedb);
	const unsigned end = part.first + part.count, full = r->recipients + part.recipients;
	while (next < end && r->recipients < full && !q->refused)
		q->refused = take_action(self, reader, &next, &at, &f) < 0;
	privatedb_release(self->privatedb);
	txn_abort(reader);
	q->count = r->count - q->first;
	q->log_size = next_index(self);
	if (q->refused)
		ledger_explain_full(self->ledger, &f);
	if (q->refused && has_begun && a->n_event > 1)
		fault_prefix(&f, "event %u of %u", next + 1, (unsigned)a->n_event);
	q->refusal = f;
	job_activate(&r->flush);
}

unsigned recorder_count(const struct record *self)
{
	return self->recorder->count;
}

struct span recorder_event(const struct record *self, unsigned i)
{
	const struct item *it = &self->recorder->item[i];
	return (struct span){ self->recorder->bytes.data + it->offset,
			      it->repeated ? 0 : it->size };
}

bool recorder_has_announcement(const struct record *self)
{
	return self->recorder->has_announcement;
}

void record_cancel(struct record *self, void *ctx)
{
	struct recorder *r = self->recorder;
	for (unsigned i = 0; r && i < r->request_count; i++) {
		if (r->request[i].ctx == ctx)
			r->request[i].done = NULL;
	}
}

static void answer(struct record *self, struct request *q, const struct fault *failure)
{
	struct recorder *r = self->recorder;
	uint64_t index[COMMIT_EVENTS_MAX];
	struct recorded out = { .index = index };
	if (!q->done)
		return;
	if (failure) {
		out.refusal = failure;
	} else {
		out.count = q->count;
		out.log_size = q->log_size;
		out.refusal = q->refused ? &q->refusal : NULL;
		for (unsigned i = 0; i < q->count; i++) {
			index[i] = r->item[q->first + i].index;
			out.repeated += r->item[q->first + i].repeated;
		}
	}
	q->done(q->ctx, &out);
}

static void answer_all(struct record *self, const struct fault *failure)
{
	for (unsigned i = 0; i < self->recorder->request_count; i++)
		answer(self, &self->recorder->request[i], failure);
}

/* The client may read the private database at once, so its commit precedes the answers. It needs a
 * flush only if the events have new texts, or concern requests. */
static void acknowledge(void *record)
{
	struct record *self = record;
	privatedb_end_batch(self->privatedb, true);
	answer_all(self, NULL);
}

static int append_batch(struct record *self, struct fault *f)
{
	const struct recorder *r = self->recorder;
	struct span entry[COMMIT_EVENTS_MAX], keys[COMMIT_EVENTS_MAX];
	struct ledger_batch b = { 0,           entry, keys, privatedb_staged_rows(self->privatedb),
				  acknowledge, self };
	for (unsigned i = 0; i < r->count; i++) {
		const struct item *it = &r->item[i];
		const size_t keys_end = i + 1 < r->count ? it[1].keys : r->keys.used;
		if (it->repeated)
			continue;
		entry[b.count] = (struct span){ r->bytes.data + it->offset, it->size };
		keys[b.count++] = (struct span){ r->keys.data + it->keys, keys_end - it->keys };
	}
	if (b.count == 0)
		acknowledge(self);
	else if (ledger_append(self->ledger, &b, f) < 0)
		return -1;
	else
		clock_watch_note_event(self, r->recorded_ms);
	return 0;
}

void recorder_flush(struct record *self)
{
	struct fault f;
	if (append_batch(self, &f) < 0) {
		privatedb_end_batch(self->privatedb, false);
		answer_all(self, &f);
	}
	recorder_reset(self);
}

void record_dry_run(struct record *self, const Trac__AppendRequest *a, recorder_done *done,
		    void *ctx)
{
	record_add(self, a, 0, (unsigned)a->n_event, done, ctx);
	privatedb_end_batch(self->privatedb, false);
	texts_release(privatedb_texts(self->privatedb));
	answer_all(self, NULL);
	recorder_reset(self);
}

int record_own_entries(struct record *self, const struct span *entry, unsigned count,
		       struct fault *f)
{
	const bool ready = ledger_reserve_index(self->ledger);
	ledger_settle(self->ledger);
	if (!ready || !ledger_may_append(self->ledger))
		return fault_set(f, FAULT_BUSY,
				 "nothing can be added to this node's log at the moment. "
				 "Run trac status for the reason");
	if (count == 0)
		return 0;
	if (ledger_prepare_append(self->ledger, f) < 0)
		return -1;
	const int rc = ledger_append(self->ledger,
				     &(struct ledger_batch){ .count = count, .entry = entry }, f);
	if (rc < 0)
		return -1;
	ledger_commit(self->ledger);
	return 0;
}

int record_pack_own_event(struct record *self, const Trac__Event *draft, struct buffer *b,
			  struct fault *f)
{
	Trac__Event e = *draft;
	uint8_t id[EVENT_ID_SIZE];
	if (!e.has_id) {
		random_bytes(id, sizeof id);
		e.id = (ProtobufCBinaryData){ sizeof id, id };
	}
	e.has_id = e.has_time_ms = e.has_zone_minutes = e.has_recorded_ms = true;
	e.time_ms = e.recorded_ms = clock_wall_ms();
	e.commune = (char *)self->settings->commune;
	pack(&e, b);
	return record_add_salt(b->used, b, f);
}

int record_own_event(struct record *self, Trac__Event *e, struct fault *f)
{
	struct buffer b;
	buffer_init(&b, ENTRY_SIZE_MAX);
	int rc = record_pack_own_event(self, e, &b, f);
	if (rc == 0)
		rc = record_own_entries(self, &(struct span){ b.data, b.used }, 1, f);
	buffer_clear(&b);
	return rc;
}
