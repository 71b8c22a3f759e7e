/* Answers which ids events get that trac makes from what they say. */
#include <string.h>

#include "daemon/answer/answers.h"
#include "daemon/record/hash_key.h"

bool answer_find_event(struct node *n, struct txn *t, const uint8_t id[EVENT_ID_SIZE],
		       uint64_t *index)
{
	if (index_event(n->index, t, n->own, id, index))
		return true;
	const bool is_held = n->aside && index_event(n->index, t, n->aside, id, index);
	*index = is_held ? *index + n->own_held : 0;   /* the holding log will follow the own log */
	return is_held;
}

/* Whether it is recorded. Versions without a key recorded the plain hash. */
static bool settle(struct node *n, struct txn *t, struct span made, uint8_t id[EVENT_ID_SIZE],
		   uint64_t *index)
{
	for (size_t at = 0; at < made.size; at += EVENT_ID_SIZE) {
		memcpy(id, made.data + at, EVENT_ID_SIZE);
		if (answer_find_event(n, t, id, index))
			return true;
		hash_key_id(n, id);
		if (answer_find_event(n, t, id, index))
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
			return fault_set(f, FAULT_INPUT,
				"invalid request to generate event ids: the request must give 1 to "
				"%d hashes of %d bytes for each event",
					 ID_WAYS_MAX, EVENT_ID_SIZE);
	}
	return 0;
}

void answer_ids(struct node *n, const Trac__Request *request, struct buffer *b)
{
	const Trac__IdsRequest *q = request->ids;
	uint8_t id[COMMIT_EVENTS_MAX][EVENT_ID_SIZE];
	ProtobufCBinaryData out[COMMIT_EVENTS_MAX];
	protobuf_c_boolean recorded[COMMIT_EVENTS_MAX];
	uint64_t index[COMMIT_EVENTS_MAX];
	Trac__IdsReply body = TRAC__IDS_REPLY__INIT;
	struct fault f = { 0 };
	struct txn *t = ids_check(q, &f) < 0 ? NULL : txn_begin(n->store, false, &f);
	if (!t) {
		reply_refusal(&f, b);
		return;
	}
	for (size_t i = 0; i < q->n_made; i++) {
		recorded[i] = settle(n, t, (struct span){ q->made[i].data, q->made[i].len }, id[i],
				     &index[i]);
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
