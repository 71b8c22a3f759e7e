/* Computes the topics of events, keys and requests, and indexes the newest entries by them. */
#include "store/private/topics.h"

#include <stdlib.h>

#include "proto/base/array.h"
#include "store/private/requests.h"

/* The name of a lot may equal an identifier. */
uint64_t topic_of_key(enum event_key type, const void *key, size_t size)
{
	return hash_data(key, size) ^ (type == KEY_LOT);
}

uint64_t topic_of_request(const char *need)
{
	char code[REQUEST_CODE_SIZE];
	request_code(need, code);
	return ~hash_text(code);
}

struct visitor {
	topic_visit *visit;
	void *ctx;
	bool announces_lot;
};

/* The devices of a lot depend on its announcement, but not on each other. */
static void visit_key(void *visitor, enum event_key type, const void *key, size_t size)
{
	const struct visitor *v = visitor;
	if (type == KEY_VALUE || type == KEY_ANNOUNCED || type == KEY_EVENT || type == KEY_TARGET
	    || (type == KEY_LOT && v->announces_lot))
		v->visit(v->ctx, topic_of_key(type, key, size));
}

void topics_of_event(const Trac__Event *e, struct span keys, topic_visit *visit, void *ctx)
{
	const char *need = request_read_step(e, &(struct request_step){});
	event_keys_read(keys, visit_key, &(struct visitor){ visit, ctx, event_announces_lot(e) });
	if (need)
		visit(ctx, topic_of_request(need));
	if (e->body_case == TRAC__EVENT__BODY_CORRECTED
	    || e->body_case == TRAC__EVENT__BODY_RETURNED)
		visit(ctx, TOPIC_ANY_REQUEST);
}

/* --- the newest entries --- */

/* The topics of some 20,000 events. A client that has checked before them simply checks again. */
#define TOPICS_MAX 65536

void recent_clear(struct recent *r)
{
	hashtable_clear(&r->by_topic);
	free(r->index);
	*r = (struct recent){};
}

void recent_seek(struct recent *r, uint64_t next)
{
	unsigned kept = r->by_topic.count;
	if (!r->has_begun || next < r->first || kept > TOPICS_MAX) {
		r->has_begun = true;
		r->first = next;
		kept = 0;
	}
	while (kept && r->index[kept - 1] >= next)
		kept--;
	hashtable_cut(&r->by_topic, kept);
}

struct addition {
	struct recent *recent;
	uint64_t index;
};

static void add_topic(void *addition, uint64_t topic)
{
	const struct addition *a = addition;
	struct recent *r = a->recent;
	ARRAY_MORE(r->index, r->by_topic.count, r->room);
	r->index[r->by_topic.count] = a->index;
	hashtable_add(&r->by_topic, topic);
}

void recent_add(struct recent *r, uint64_t index, const Trac__Event *e, struct span keys)
{
	topics_of_event(e, keys, add_topic, &(struct addition){ r, index });
}

bool recent_has_topic(const struct recent *r, uint64_t from, const uint64_t *topic, size_t count)
{
	if (from < r->first)
		return true;
	if (count == 0)
		return r->by_topic.count && r->index[r->by_topic.count - 1] >= from;
	for (size_t i = 0; i < count; i++) {
		const uint32_t newest = hashtable_find(&r->by_topic, topic[i]);
		if (newest != HASHTABLE_END && r->index[newest] >= from)
			return true;
	}
	return false;
}
