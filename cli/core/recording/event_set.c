/* Indexes events in memory, and collects those of one device. */
#include "cli/core/recording/event_set.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cli/core/recording/recording.h"
#include "proto/event/keys.h"
#include "proto/history/history.h"
#include "proto/wire/unpack.h"
#include "store/private/requests.h"
#include "store/private/topics.h"

/* The most events with an IMEI that one search reaches by another identifier. Thousands of phones
 * may share a serial number. */
#define PHONE_EVENTS_MAX 32
#define SET_BYTES_MAX ((size_t)1 << 31)

struct item {
	size_t offset, size; /* in bytes of the set */
	uint8_t id[EVENT_ID_SIZE];
	uint8_t replacement[EVENT_ID_SIZE]; /* It is zero unless a correction names one. */
	const char *author;                 /* one of the set's authors */
	struct life_input input;            /* without its event and author */
	uint64_t imei;                      /* the hash of its first IMEI, or 0 */
	uint32_t search;
	bool is_dropped, is_hidden;
};

static struct item *item_at(const struct event_set *s, size_t number)
{
	return (struct item *)s->items.data + number;
}

static struct item *item_of_key(const struct event_set *s, uint32_t key)
{
	return item_at(s, ((const uint32_t *)s->key_items.data)[key]);
}

static struct span bytes_of(const struct event_set *s, const struct item *item)
{
	return (struct span){ s->bytes.data + item->offset, item->size };
}

void event_set_reset(struct event_set *s)
{
	buffer_clear(&s->bytes);
	buffer_clear(&s->items);
	buffer_clear(&s->key_items);
	hashtable_clear(&s->by_key);
	hashtable_clear(&s->asked_here);
	hashtable_clear(&s->asked_hubs);
	member_log_release(s->members);
	readings_clear(&s->readings);
	*s = (struct event_set){ .authors = s->authors, .member = s->member };
}

void event_set_clear(struct event_set *s)
{
	event_set_reset(s);
	fields_clear(&s->authors);
}

/* --- adding --- */

/* An event leads to the others of its identifiers, and to its corrections. */
static bool is_link(enum event_key type)
{
	return type == KEY_VALUE || type == KEY_EVENT || type == KEY_TARGET;
}

static void add_key(struct event_set *s, uint64_t hash)
{
	const uint32_t number = (uint32_t)(s->items.used / sizeof(struct item));
	write_bytes(&s->key_items, &number, sizeof number);
	hashtable_add(&s->by_key, hash);
	if (s->unsent_count)
		readings_limit(&s->readings, hash, s->unsent_count - 1);
}

static void index_key(void *set, enum event_key type, const void *key, size_t size)
{
	if (is_link(type))
		add_key(set, topic_of_key(type, key, size));
}

static void index_lot(void *set, enum event_key type, const void *key, size_t size)
{
	if (type == KEY_LOT)
		add_key(set, topic_of_key(type, key, size));
}

static void index_listed(void *set, enum event_key type, const void *key, size_t size)
{
	if (type == KEY_ANNOUNCED)
		add_key(set, topic_of_key(type, key, size));
}

static void index_request(struct event_set *s, const Trac__Event *e)
{
	const char *need = request_read_step(e, &(struct request_step){ 0 });
	if (need)
		add_key(s, topic_of_request(need));
}

/* Returns true for the announcement of a lot or of a list that raises the required erasure. */
static bool is_sensitive_list(const Trac__Event *e)
{
	return event_is_mere_announcement(e) && event_sensitivity(e) > TRAC__SENSITIVITY__STANDARD;
}

static void note_imei(void *item, const struct ident *id)
{
	struct item *to = item;
	if (id->kind == TRAC__IDENTIFIER_KIND__IMEI && !to->imei)
		to->imei = hash_data((const uint8_t *)id->value, strlen(id->value));
}

static int add(struct event_set *s, const struct life_input *input, struct fault *f)
{
	struct item item = { .offset = s->bytes.used, .input = *input };
	item.input.event = NULL;
	item.input.author = NULL;
	s->bytes.max = s->items.max = s->key_items.max = SET_BYTES_MAX;
	if (!fields_value(&s->authors, input->author)
	    && fields_add(&s->authors, input->author, input->author, f) < 0)
		return -1;
	item.author = fields_value(&s->authors, input->author);
	if (input->event->id.len == EVENT_ID_SIZE)
		memcpy(item.id, input->event->id.data, EVENT_ID_SIZE);
	if (input->event->body_case == TRAC__EVENT__BODY_CORRECTED
	    && input->event->corrected->replacement.len == EVENT_ID_SIZE)
		memcpy(item.replacement, input->event->corrected->replacement.data, EVENT_ID_SIZE);
	if (is_sensitive_list(input->event))
		event_keys(input->event,
			   event_announces_lot(input->event) ? index_lot : index_listed, s);
	else
		event_idents(input->event, note_imei, &item);
	pack(input->event, &s->bytes);
	item.size = s->bytes.used - item.offset;
	event_keys(input->event, index_key, s);
	if (input->index >= INDEX_PENDING)
		index_request(s, input->event);
	write_bytes(&s->items, &item, sizeof item);
	const struct buffer *fullest = s->items.failed       ? &s->items
				       : s->key_items.failed ? &s->key_items
							     : &s->bytes;
	return buffer_check(fullest, FAULT_WORDS("the list"), f);
}

/* A correction applies together with its replacement, which has a lower number. */
int event_set_add_unsent(struct event_set *s, const Trac__Event *e, struct fault *f)
{
	const struct life_input input = history_pending(e, s->member, s->unsent_count++);
	if (e->body_case == TRAC__EVENT__BODY_CORRECTED)
		readings_drop_all(&s->readings);
	return add(s, &input, f);
}

void event_set_drop_unsent(struct event_set *s, uint32_t first)
{
	for (size_t i = s->items.used / sizeof(struct item); s->unsent_count > first && i-- > 0;) {
		struct item *item = item_at(s, i);
		if (item->is_dropped || item->input.index < INDEX_PENDING)
			continue;
		item->is_dropped = true;
		s->unsent_count--;
	}
	s->unsent_count = first;
	readings_drop(&s->readings, first);
}

/* Returns the item with that id and the lowest index from `least` on. `author` may be NULL. */
static const struct item *find_by_id(const struct event_set *s, const uint8_t id[EVENT_ID_SIZE],
				     const char *author, uint64_t least)
{
	const struct item *first = NULL;
	uint32_t key = hashtable_find(&s->by_key, hash_data(id, EVENT_ID_SIZE));
	for (; key != HASHTABLE_END; key = hashtable_next(&s->by_key, key)) {
		const struct item *item = item_of_key(s, key);
		if (!memcmp(item->id, id, EVENT_ID_SIZE) && item->input.index >= least
		    && !item->is_dropped && !item->is_hidden
		    && (!author || !strcmp(item->author, author))
		    && (!first || item->input.index < first->input.index))
			first = item;
	}
	return first;
}

void event_set_hide(struct event_set *s, const uint8_t id[EVENT_ID_SIZE], uint32_t number)
{
	struct item *item = (struct item *)find_by_id(s, id, NULL, INDEX_PENDING + number);
	if (item && item->input.index == INDEX_PENDING + number)
		item->is_hidden = true;
	readings_drop_all(&s->readings);
}

/* Returns the next unsent event after that index which names the request, or NULL. */
static const struct item *find_step(const struct event_set *s, const char *code, uint64_t after)
{
	const struct item *next = NULL;
	uint32_t key = hashtable_find(&s->by_key, topic_of_request(code));
	for (; key != HASHTABLE_END; key = hashtable_next(&s->by_key, key)) {
		const struct item *item = item_of_key(s, key);
		if (item->input.index > after && find_by_id(s, item->id, item->author, 0) == item
		    && (!next || item->input.index < next->input.index))
			next = item;
	}
	return next;
}

void event_set_each_step(struct event_set *s, const char *code, uint32_t limit,
			 void (*visit)(void *ctx, const Trac__Event *e), void *ctx)
{
	struct fault ignored; /* The bytes were an event when they were added. */
	readings_add_topic(&s->readings, READER_NONE, topic_of_request(code));
	readings_add_topic(&s->readings, READER_NONE, TOPIC_ANY_REQUEST);
	for (const struct item *item = find_step(s, code, INDEX_PENDING - 1);
	     item && item->input.index - INDEX_PENDING < limit;
	     item = find_step(s, code, item->input.index)) {
		Trac__Event *e = event_open(bytes_of(s, item), &ignored);
		visit(ctx, e);
		unpack_free(e);
	}
}

struct span event_set_find_unsent(const struct event_set *s, const uint8_t id[EVENT_ID_SIZE],
				  uint32_t limit)
{
	const struct item *item = find_by_id(s, id, NULL, INDEX_PENDING);
	return item && item->input.index - INDEX_PENDING < limit ? bytes_of(s, item)
								 : (struct span){ NULL, 0 };
}

static int add_unless_known(struct event_set *s, const struct life_input *input, struct fault *f)
{
	const ProtobufCBinaryData *id = &input->event->id;
	const struct item *known = id->len == EVENT_ID_SIZE
					   ? find_by_id(s, id->data, input->author, input->index)
					   : NULL;
	return known && known->input.index == input->index ? 0 : add(s, input, f);
}

static int add_recorded(struct event_set *s, const struct view *v, struct fault *f)
{
	member_log_release(s->members);
	s->members = member_log_share(v->bundle.shared);
	s->reach = v->reach;
	const size_t before = s->items.used;
	for (const struct life_input *input = v->input; input < v->input + v->count; input++) {
		if (add_unless_known(s, input, f) < 0)
			return -1;
	}
	if (s->items.used > before)
		readings_drop_all(&s->readings);
	return 0;
}

/* --- collecting --- */

#define MANY_EVENTS 16

struct search {
	struct event_set *set;
	uint32_t limit;
	struct history *history;
	uint32_t reader;      /* in the set's readings */
	uint32_t from, until; /* All these limits find the same events. */
	unsigned phone_events;
	struct hashtable followed; /* the keys with many events, which most of these have too */
	bool only_ids;             /* Identifiers and lots are not followed. */
};

/* tracd records an id only once, so a retry adds nothing to the history. A correction must follow
 * its replacement, but applies together with it. */
static bool is_included(struct search *s, const struct item *item)
{
	if (item->input.index < INDEX_PENDING)
		return true;
	if (find_by_id(s->set, item->id, item->author, 0) != item)
		return false;
	const struct item *replacement = find_by_id(s->set, item->replacement, item->author,
						    INDEX_PENDING);
	const uint32_t number = (replacement ? replacement : item)->input.index - INDEX_PENDING;
	if (number < s->limit && number >= s->from)
		s->from = number + 1;
	if (number >= s->limit && number < s->until)
		s->until = number;
	return number < s->limit;
}

static bool is_value(const void *span, const char *value)
{
	const struct span *wanted = span;
	return strlen(value) == wanted->size && memcmp(value, wanted->data, wanted->size) == 0;
}

static void follow_key(void *search, enum event_key type, const void *data, size_t size)
{
	struct search *s = search;
	const struct hashtable *by_key = &s->set->by_key;
	struct fault ignored; /* the bytes were an event when they were added */
	if (s->only_ids ? type != KEY_EVENT && type != KEY_TARGET
			: !is_link(type) && type != KEY_LOT)
		return;
	const uint64_t hash = topic_of_key(type, data, size);
	uint32_t key = hashtable_find(by_key, hash);
	readings_add_topic(&s->set->readings, s->reader, hash);
	if (key == HASHTABLE_END || hashtable_find(&s->followed, hash) != HASHTABLE_END)
		return;
	for (unsigned n = 1; key != HASHTABLE_END; key = hashtable_next(by_key, key), n++) {
		struct item *item = item_of_key(s->set, key);
		if (n == MANY_EVENTS)
			hashtable_add(&s->followed, hash);
		if (item->search == s->set->search || s->history->count == LOOKUP_EVENTS_MAX)
			continue;
		if (type == KEY_VALUE && item->imei && item->imei != hash
		    && ++s->phone_events > PHONE_EVENTS_MAX)
			continue;
		item->search = s->set->search;
		if (!is_included(s, item))
			continue;
		Trac__Event *e = event_open(bytes_of(s->set, item), &ignored);
		if (e && type == KEY_VALUE && is_sensitive_list(e))
			event_narrow_list(e, is_value, &(struct span){ data, size });
		struct life_input input = item->input;
		input.event = e;
		input.author = item->author;
		if (!e)
			return;
		history_own(s->history, e);
		history_add(s->history, &input);
	}
}

/* Follows the keys of the events that are found, until they lead to no further one. */
static void follow_events(struct search *s)
{
	for (unsigned i = 0; i < s->history->count; i++)
		event_keys(s->history->input[i].event, follow_key, s);
	hashtable_clear(&s->followed);
}

enum effort { RECALL, COLLECT, COMPUTE };

/* Returns true if the history is computed. */
static bool search_device(struct event_set *set, const char *identifier, uint32_t limit,
			  enum effort effort, struct history *out)
{
	char value[IDENT_READINGS_MAX][TEXT_MAX + 1];
	const unsigned values = ident_readings(identifier, value);
	uint64_t device = 0;
	for (unsigned i = 0; i < values; i++)
		device = hash_number(device ^ hash_text(value[i]));
	struct search s = { set, limit < set->unsent_count ? limit : set->unsent_count, out,
			    readings_find(&set->readings, device), .until = UINT32_MAX };
	const bool is_kept = readings_get(&set->readings, s.reader, s.limit, out);
	if (is_kept || effort == RECALL)
		return is_kept;
	set->search++;
	for (unsigned i = 0; i < values; i++)
		follow_key(&s, KEY_VALUE, value[i], strlen(value[i]));
	follow_events(&s);
	if (effort == COLLECT)
		return false;
	history_compute(out);
	lives_prefer(&out->lives, set->member);
	readings_keep(&set->readings, s.reader, (struct reading){ *out, s.from, s.until });
	return true;
}

bool event_set_recall(struct event_set *s, const char *identifier, uint32_t limit,
		      struct history *out)
{
	return search_device(s, identifier, limit, RECALL, out);
}

void event_set_collect(struct event_set *s, const char *identifier, uint32_t limit,
		       struct history *out)
{
	search_device(s, identifier, limit, COLLECT, out);
}

void event_set_fold(struct event_set *s, const char *identifier, uint32_t limit,
		    struct history *out)
{
	search_device(s, identifier, limit, COMPUTE, out);
}

void event_set_fold_event(struct event_set *set, const uint8_t id[EVENT_ID_SIZE], uint32_t limit,
			  struct history *out)
{
	struct search s = { set, limit, out, READER_NONE, .only_ids = true };
	*out = (struct history){ 0 };
	set->search++;
	follow_key(&s, KEY_EVENT, id, EVENT_ID_SIZE);
	follow_events(&s);
	history_compute(out);
}

bool event_set_has(const struct event_set *s, const uint8_t id[EVENT_ID_SIZE], const char *author)
{
	return find_by_id(s, id, author, 0) != NULL;
}

/* --- looking up --- */

/* A reference is no identifier, although it may have the same letters as one. */
static uint64_t hash_question(const char *identifier)
{
	char value[TEXT_MAX + 1];
	if (strchr(identifier, '/'))
		return hash_text(identifier);
	ident_query(identifier, value);
	return hash_text(value);
}

static bool has(const struct hashtable *asked, uint64_t hash)
{
	return hashtable_find(asked, hash) != HASHTABLE_END;
}

bool event_set_has_asked(const struct event_set *s, const char *identifier, bool asks_hubs)
{
	const uint64_t hash = hash_question(identifier);
	return has(&s->asked_here, hash) && (!asks_hubs || has(&s->asked_hubs, hash));
}

void event_set_outdate(struct event_set *s)
{
	hashtable_clear(&s->asked_here);
	readings_clear(&s->readings);
}

/* A workshop that awaits its admission cannot verify a lookup, but trusts its own log. */
static int add_own(struct event_set *s, const struct query_request *list, struct fault *f)
{
	Trac__OwnEventsRequest q = TRAC__OWN_EVENTS_REQUEST__INIT;
	Trac__Request request = TRAC__REQUEST__INIT;
	q.n_device = list->count;
	q.device = (char **)list->list;
	request.body_case = TRAC__REQUEST__BODY_OWN_EVENTS;
	request.own_events = &q;
	Trac__Reply *r = client_answer(list->client, &request, TRAC__REPLY__BODY_OWN_EVENTS, f);
	int rc = r ? 0 : -1;
	for (size_t i = 0; rc == 0 && i < r->own_events->n_event && i < r->own_events->n_index;
	     i++) {
		const ProtobufCBinaryData bytes = r->own_events->event[i];
		Trac__Event *e = event_open((struct span){ bytes.data, bytes.len }, f);
		const struct life_input input = { e, s->member, 1, r->own_events->index[i],
						  .valid = true };
		rc = e ? add_unless_known(s, &input, f) : 0;
		unpack_free(e);
	}
	unpack_free(r);
	readings_drop_all(&s->readings);
	return rc;
}

static int send_lookup(struct event_set *s, const struct query_request *request, struct fault *f)
{
	struct query q;
	int rc = query_run(&q, request, f);
	s->awaits_admission = rc < 0 && query_awaits_admission(&q, f);
	if (s->awaits_admission)
		rc = add_own(s, request, f);
	else if (rc == 0)
		rc = add_recorded(s, &q.view, f);
	if (!request->is_local)
		s->lacks_hubs = s->awaits_admission || reach_is_here(&q.view.reach);
	query_clear(&q);
	if (rc < 0) {
		hashtable_clear(&s->asked_here);
		hashtable_clear(&s->asked_hubs);
	}
	return rc;
}

int event_set_look_up(struct event_set *s, struct client *c, char *const *identifier,
		      unsigned count, bool asks_hubs, struct fault *f)
{
	char *list[BATCH_ROWS];
	struct query_request q = { .client = c, .list = list, .is_local = true };
	for (unsigned i = 0; i < count; i++) {
		const uint64_t hash = hash_question(identifier[i]);
		const bool needs_hubs = asks_hubs && !has(&s->asked_hubs, hash);
		if (needs_hubs || !has(&s->asked_here, hash)) {
			list[q.count++] = identifier[i];
			hashtable_add(&s->asked_here, hash);
		}
		if (needs_hubs) {
			q.is_local = false;
			hashtable_add(&s->asked_hubs, hash);
		}
		if (q.count == BATCH_ROWS || (q.count && i + 1 == count)) {
			if (send_lookup(s, &q, f) < 0)
				return -1;
			q.count = 0;
			q.is_local = true;
		}
	}
	return 0;
}
