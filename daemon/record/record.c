/* Connects the recorder to the ledger, and finds recorded events by their ids. */
#include "daemon/record/record.h"

#include <stdlib.h>
#include <string.h>

#include "daemon/record/internal.h"
#include "proto/members/cosign.h"
#include "store/log/heads.h"

/* Returns the number of hubs if that key id is unknown. */
static unsigned find_hub(const struct cosigned_times *c, const uint8_t *key)
{
	unsigned i = 0;
	while (i < c->count && memcmp(c->hub[i].key, key, sizeof c->hub[i].key) != 0)
		i++;
	return i;
}

/* Remembers when each hub last cosigned a stored log, which shows that the hub still exists. */
static void read_cosigned_times(struct record *self, struct txn *t, uint32_t log)
{
	struct cosigned_times *c = &self->cosigned;
	struct span bytes;
	struct note note;
	struct fault f;
	uint64_t time_s;
	if (!head_get(t, log, HEAD_SEEN, NULL, &bytes) || note_parse(&note, bytes, &f) < 0)
		return;
	for (const struct note_line *l = note.line; l < note.line + note.count; l++) {
		const unsigned i = find_hub(c, l->id);
		if (i == COSIGNERS_MAX || !note_line_time(l, &time_s) || time_s > COSIGN_TIME_MAX_S)
			continue;
		if (i == c->count)
			memcpy(c->hub[c->count++].key, l->id, sizeof l->id);
		if ((int64_t)time_s * 1000 > c->hub[i].ms)
			c->hub[i].ms = (int64_t)time_s * 1000;
	}
}

int64_t record_last_cosigned_ms(const struct record *self, const struct member *hub)
{
	const struct cosigned_times *c = &self->cosigned;
	struct verifier v;
	const unsigned i = member_cosigner(hub, &v) ? find_hub(c, v.id) : c->count;
	return i < c->count ? c->hub[i].ms : 0;
}

static void flush(void *ctx)
{
	recorder_flush(ctx);
}

static int save_rows(void *ctx, struct span rows, struct fault *f)
{
	const struct record *self = ctx;
	return privatedb_save_rows(self->privatedb, rows, f);
}

static void on_committed(void *ctx, uint32_t log)
{
	struct record *self = ctx;
	deliveries_schedule(self);
	struct txn *t = txn_begin(self->store, false, &(struct fault){ 0 });
	if (!t)
		return;
	read_cosigned_times(self, t, log);
	if (log == self->own->number || log == self->own->holding_log)
		clock_watch_read_log(self, t, log);
	txn_abort(t);
}

static int read_times(struct record *self, struct fault *f)
{
	struct txn *t = txn_begin(self->store, false, f);
	if (!t)
		return -1;
	for (uint32_t log = 1; log <= log_last(t); log++)
		read_cosigned_times(self, t, log);
	clock_watch_create(self, t);
	txn_abort(t);
	return 0;
}

static const struct batch_source source = { flush, save_rows };
static const struct ledger_observer observer = { .committed = on_committed };

struct record *record_create(const struct record_dependencies *d, struct fault *f)
{
	struct record *self = malloc(sizeof *self);
	*self = (struct record){
		.runtime = d->runtime,
		.keys = d->keys,
		.ledger = d->ledger,
		.replication = d->replication,
		.privatedb = d->privatedb,
		.settings = ledger_settings(d->ledger),
		.store = ledger_store(d->ledger),
		.registry = ledger_registry(d->ledger),
		.own = ledger_own_log(d->ledger),
	};
	deliveries_start(self);
	recorder_create(self);
	if (read_times(self, f) < 0) {
		record_destroy(self);
		return NULL;
	}
	ledger_set_batch_source(self->ledger, &source, self);
	ledger_observe(self->ledger, &observer, self);
	return self;
}

void record_destroy(struct record *self)
{
	if (!self)
		return;
	deliveries_stop(self);
	clock_watch_destroy(self);
	recorder_destroy(self);
	free(self);
}

void record_write_reply(const struct recorded *r, struct buffer *b)
{
	Trac__Reply reply = TRAC__REPLY__INIT;
	Trac__AppendReply body = TRAC__APPEND_REPLY__INIT;
	Trac__Refusal refusal;
	body.n_index = r->count;
	body.index = (uint64_t *)r->index;
	body.has_repeated_count = true;
	body.repeated_count = r->repeated;
	reply.body_case = TRAC__REPLY__BODY_APPEND;
	reply.append = &body;
	if (r->refusal) {
		reply_fill_refusal(r->refusal, &refusal);
		reply.refusal = &refusal;
		body.has_overtaken_size = r->refusal->about.causes & CAUSE_OVERTAKEN;
		body.overtaken_size = r->log_size;
	}
	reply_write(&reply, b);
}

/* Answers which ids events get that trac makes from what they say. */

bool record_find_event(struct record *self, struct txn *t, const uint8_t id[EVENT_ID_SIZE],
		       uint64_t *index)
{
	if (index_event(ledger_index(self->ledger), t, self->own->number, id, index))
		return true;
	const bool is_held = self->own->holding_log
			     && index_event(ledger_index(self->ledger), t, self->own->holding_log,
					    id, index);
	/* the holding log will follow this node's log */
	*index = is_held ? *index + self->own->size : 0;
	return is_held;
}

/* Whether it is recorded. Versions without a key recorded the plain hash. */
static bool settle(struct record *self, struct txn *t, struct span made, uint8_t id[EVENT_ID_SIZE],
		   uint64_t *index)
{
	for (size_t at = 0; at < made.size; at += EVENT_ID_SIZE) {
		memcpy(id, made.data + at, EVENT_ID_SIZE);
		if (record_find_event(self, t, id, index))
			return true;
		keys_hide_id(self->keys, id);
		if (record_find_event(self, t, id, index))
			return true;
	}
	return false;
}

static int ids_check(const Trac__IdsRequest *q, struct fault *f)
{
	if (q->n_made > COMMIT_EVENTS_MAX)
		return fault_set(f, FAULT_LIMIT, "at most %d event ids can be requested at once",
				 COMMIT_EVENTS_MAX);
	for (size_t i = 0; i < q->n_made; i++) {
		const size_t size = q->made[i].len;

		if (size == 0 || size % EVENT_ID_SIZE || size > ID_WAYS_MAX * EVENT_ID_SIZE)
			return fault_set(
				f, FAULT_INPUT,
				"invalid request to generate event ids: the request must give 1 to "
				"%d hashes of %d bytes for each event",
				ID_WAYS_MAX, EVENT_ID_SIZE);
	}
	return 0;
}

void record_answer_ids(struct record *self, const Trac__Request *request, struct buffer *b)
{
	const Trac__IdsRequest *q = request->ids;
	uint8_t id[COMMIT_EVENTS_MAX][EVENT_ID_SIZE];
	ProtobufCBinaryData out[COMMIT_EVENTS_MAX];
	protobuf_c_boolean recorded[COMMIT_EVENTS_MAX];
	uint64_t index[COMMIT_EVENTS_MAX];
	Trac__IdsReply body = TRAC__IDS_REPLY__INIT;
	struct fault f = { 0 };
	struct txn *t = ids_check(q, &f) < 0 ? NULL : txn_begin(self->store, false, &f);
	if (!t) {
		reply_refusal(&f, b);
		return;
	}
	for (size_t i = 0; i < q->n_made; i++) {
		recorded[i] = settle(self, t, (struct span){ q->made[i].data, q->made[i].len },
				     id[i], &index[i]);
		out[i] = (ProtobufCBinaryData){ EVENT_ID_SIZE, id[i] };
	}
	txn_abort(t);
	body.n_id = q->n_made;
	body.id = out;
	body.n_recorded = q->n_made;
	body.recorded = recorded;
	body.n_index = q->n_made;
	body.index = index;
	reply_body(TRAC__REPLY__BODY_IDS, &body, b);
}
