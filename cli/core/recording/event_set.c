/* Indexes events in memory, and collects those of one device. */
#include "cli/core/recording/event_set.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cli/core/provenance/provenance.h"
#include "proto/event/keys.h"
#include "proto/history/history.h"
#include "proto/wire/unpack.h"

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
	bool is_dropped;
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

static int refuse_memory(struct fault *f)
{
	return fault_set(f, FAULT_IO, "no memory");
}

void event_set_clear(struct event_set *s)
{
	buffer_clear(&s->bytes);
	buffer_clear(&s->items);
	buffer_clear(&s->key_items);
	hashtable_clear(&s->by_key);
	hashtable_clear(&s->asked);
	fields_clear(&s->authors);
	member_log_release(s->members);
	*s = (struct event_set){ 0 };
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
	s->key_items.failed |= hashtable_add(&s->by_key, hash) < 0;
}

/* The name of a lot may equal an identifier. */
static uint64_t hash_key(enum event_key type, const void *key, size_t size)
{
	return hash_data(key, size) ^ (type == KEY_LOT);
}

static void index_key(void *set, enum event_key type, const void *key, size_t size)
{
	if (is_link(type))
		add_key(set, hash_key(type, key, size));
}

static void index_lot(void *set, enum event_key type, const void *key, size_t size)
{
	if (type == KEY_LOT)
		add_key(set, hash_key(type, key, size));
}

static void index_listed(void *set, enum event_key type, const void *key, size_t size)
{
	if (type == KEY_ANNOUNCED)
		add_key(set, hash_key(type, key, size));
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
	write_bytes(&s->items, &item, sizeof item);
	return s->bytes.failed || s->items.failed || s->key_items.failed ? refuse_memory(f) : 0;
}

int event_set_add_unsent(struct event_set *s, struct span event, const char *member,
			 struct fault *f)
{
	Trac__Event *e = event_open(event, f);
	const struct life_input input = history_pending(e, member, s->unsent_count++);
	const int rc = e ? add(s, &input, f) : -1;
	unpack_free(e);
	return rc;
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
		    && !item->is_dropped && (!author || !strcmp(item->author, author))
		    && (!first || item->input.index < first->input.index))
			first = item;
	}
	return first;
}

struct span event_set_find_unsent(const struct event_set *s, const uint8_t id[EVENT_ID_SIZE],
				  uint32_t limit)
{
	const struct item *item = find_by_id(s, id, NULL, INDEX_PENDING);
	return item && item->input.index - INDEX_PENDING < limit ? bytes_of(s, item)
								 : (struct span){ NULL, 0 };
}

static int add_recorded(struct event_set *s, const struct view *v, struct fault *f)
{
	member_log_release(s->members);
	s->members = member_log_share(v->bundle.shared);
	for (const struct life_input *input = v->input; input < v->input + v->count; input++) {
		const ProtobufCBinaryData *id = &input->event->id;
		const struct item *known = id->len == EVENT_ID_SIZE
						   ? find_by_id(s, id->data, input->author,
								input->index)
						   : NULL;
		if ((!known || known->input.index != input->index) && add(s, input, f) < 0)
			return -1;
	}
	return 0;
}

/* --- collecting --- */

struct search {
	struct event_set *set;
	uint32_t limit;
	struct history *history;
	unsigned phone_events;
	bool only_ids; /* Identifiers and lots are not followed. */
	bool has_failed;
};

/* tracd records an id only once, so a retry adds nothing to the history. A correction must follow
 * its replacement, but applies together with it. */
static bool is_included(const struct search *s, const struct item *item)
{
	if (item->input.index < INDEX_PENDING)
		return true;
	const struct item *replacement = find_by_id(s->set, item->replacement, item->author,
						    INDEX_PENDING);
	return (replacement ? replacement : item)->input.index - INDEX_PENDING < s->limit
	       && find_by_id(s->set, item->id, item->author, 0) == item;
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
	if (s->only_ids && type != KEY_EVENT && type != KEY_TARGET)
		return;
	const uint64_t hash = hash_key(type, data, size);
	uint32_t key = is_link(type) || type == KEY_LOT ? hashtable_find(by_key, hash)
							: HASHTABLE_END;
	for (; key != HASHTABLE_END; key = hashtable_next(by_key, key)) {
		struct item *item = item_of_key(s->set, key);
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
		s->has_failed |= !e || history_own(s->history, e) < 0
				 || history_add(s->history, &input) < 0;
	}
}

int event_set_collect(struct event_set *set, const char *identifier, uint32_t limit,
		      struct history *out, struct fault *f)
{
	struct search s = { .set = set, .limit = limit, .history = out };
	char value[TEXT_MAX + 1];
	*out = (struct history){ 0 };
	set->search++;
	ident_query(identifier, value);
	follow_key(&s, KEY_VALUE, value, strlen(value));
	for (unsigned i = 0; i < out->count; i++)
		event_keys(out->input[i].event, follow_key, &s);
	return s.has_failed ? refuse_memory(f) : 0;
}

bool event_set_exceeds(const struct event_set *s, const char *identifier, unsigned most)
{
	char value[TEXT_MAX + 1];
	ident_query(identifier, value);
	uint32_t key = hashtable_find(&s->by_key, hash_key(KEY_VALUE, value, strlen(value)));
	for (unsigned count = 0; key != HASHTABLE_END && count < most; count++)
		key = hashtable_next(&s->by_key, key);
	return key != HASHTABLE_END;
}

int event_set_fold(struct event_set *s, const char *identifier, uint32_t limit, struct history *out,
		   struct fault *f)
{
	if (event_set_collect(s, identifier, limit, out, f) < 0)
		return -1;
	return history_compute(out) < 0 ? refuse_memory(f) : 0;
}

int event_set_fold_event(struct event_set *set, const uint8_t id[EVENT_ID_SIZE], uint32_t limit,
			 struct history *out, struct fault *f)
{
	struct search s = { .set = set, .limit = limit, .history = out, .only_ids = true };
	*out = (struct history){ 0 };
	set->search++;
	follow_key(&s, KEY_EVENT, id, EVENT_ID_SIZE);
	for (unsigned i = 0; i < out->count; i++)
		event_keys(out->input[i].event, follow_key, &s);
	return s.has_failed || history_compute(out) < 0 ? refuse_memory(f) : 0;
}

bool event_set_has(const struct event_set *s, const uint8_t id[EVENT_ID_SIZE], const char *author)
{
	return find_by_id(s, id, author, 0) != NULL;
}

/* --- looking up --- */

/* The identifiers of one lookup. */
struct lookup {
	struct event_set *set;
	struct client *client;
	bool asks_hubs;
	struct fields values;
	int rc;
	struct fault *fault;
};

/* The answer of the hubs includes that of this node. */
static uint64_t hash_question(const char *identifier, bool asks_hubs)
{
	return hash_text(identifier) ^ asks_hubs;
}

static bool was_asked(const struct event_set *s, const char *identifier, bool asks_hubs)
{
	return hashtable_find(&s->asked, hash_question(identifier, true)) != HASHTABLE_END
	       || hashtable_find(&s->asked, hash_question(identifier, asks_hubs)) != HASHTABLE_END;
}

int event_set_add_answer(struct event_set *s, const char *identifier, const struct view *v,
			 struct fault *f)
{
	if (add_recorded(s, v, f) < 0)
		return -1;
	return hashtable_add(&s->asked, hash_question(identifier, true)) < 0 ? refuse_memory(f) : 0;
}

static void add_question(struct lookup *l, const char *identifier)
{
	if (l->rc < 0 || l->values.count == LOOKUP_LIST_MAX
	    || was_asked(l->set, identifier, l->asks_hubs))
		return;
	l->rc = hashtable_add(&l->set->asked, hash_question(identifier, l->asks_hubs)) < 0
			? refuse_memory(l->fault)
			: fields_add(&l->values, "", identifier, l->fault);
}

static void add_value(void *lookup, const struct ident *id)
{
	add_question(lookup, id->value);
}

static int send_lookup(struct lookup *l)
{
	char *list[LOOKUP_LIST_MAX];
	struct query q;
	for (unsigned i = 0; i < l->values.count; i++)
		list[i] = l->values.at[i].value;
	int rc = query_run(&q,
			   &(struct query_request){ .client = l->client,
						    .list = list,
						    .count = l->values.count,
						    .is_local = !l->asks_hubs },
			   l->fault);
	if (rc == 0)
		rc = add_recorded(l->set, &q.view, l->fault);
	query_clear(&q);
	fields_clear(&l->values);
	return rc;
}

/* Unsent events may link the identifier to others, of which tracd knows nothing yet. */
static void add_linked(struct lookup *l, const char *identifier)
{
	struct history h;
	l->rc = event_set_collect(l->set, identifier, EVENT_SET_ALL, &h, l->fault);
	add_question(l, identifier);
	for (unsigned k = 0; k < h.count; k++) {
		if (h.input[k].index >= INDEX_PENDING)
			event_idents(h.input[k].event, add_value, l);
	}
	history_clear(&h);
}

int event_set_look_up(struct event_set *s, struct client *c, char *const *identifier,
		      unsigned count, bool asks_hubs, struct fault *f)
{
	struct lookup l = { .set = s, .client = c, .asks_hubs = asks_hubs, .fault = f };
	for (unsigned i = 0; l.rc == 0 && i < count; i++) {
		if (i == 0 || strcmp(identifier[i], identifier[i - 1]) != 0)
			add_linked(&l, identifier[i]);
		const bool is_full = l.values.count + LOOKUP_IDENTIFIERS_MAX > LOOKUP_LIST_MAX;
		if (l.rc == 0 && l.values.count && (is_full || i + 1 == count))
			l.rc = send_lookup(&l);
	}
	if (l.rc < 0)
		hashtable_clear(&s->asked);
	fields_clear(&l.values);
	return l.rc;
}
