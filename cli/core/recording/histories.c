/* Reads the histories that a batch needs, with few questions, and adds its waiting events. */
#include <string.h>

#include "cli/core/recording/internal.h"
#include "cli/core/wording/sentences.h"
#include "proto/event/keys.h"

/* A set that has grown to this size is emptied when no event waits. */
#define SET_KEPT_BYTES ((size_t)16 << 20)

char *event_lookup_key(const Trac__Event *e)
{
	struct ident best = { .junk = true }, id;
	char *value = NULL;
	for (size_t i = 0; e && i < e->n_device; i++) {
		ident_normalise(e->device[i], &id);
		if (!id.junk && !ident_is_of_part(id.kind)
		    && (best.junk || id.strength > best.strength
			|| id.kind == TRAC__IDENTIFIER_KIND__IMEI)) {
			best = id;
			value = e->device[i]->value;
		}
	}
	if (value || !e)
		return value;
	if (e->body_case == TRAC__EVENT__BODY_IDENTITY_LINKED)
		return e->identity_linked->a ? e->identity_linked->a->value : NULL;
	return brief_medium(e) ? brief_medium(e)->serial : NULL;
}

bool lookup_is_unavailable(const struct batch *b, const struct fault *f)
{
	return b->client.fd >= 0 && f->code != FAULT_IO;
}

int batch_derive_ids(struct batch *b, struct fault *f)
{
	struct batch_queue *q = b->queue;
	const unsigned first = q->identified;
	if (made_ids_ask(&b->client, q->made + first, b->count - first, q->id + first, f) < 0)
		return -1;
	for (unsigned i = first; i < b->count; i++)
		memcpy(q->event[i].event->id.data, q->id[i], EVENT_ID_SIZE);
	q->identified = b->count;
	return 0;
}

/* --- announcing --- */

void batch_expect(struct batch *b, const char *identifier)
{
	char key[TEXT_MAX + 1];
	if (!b->queue || !identifier || strlen(identifier) > TEXT_MAX
	    || !text_is_clean(identifier, strlen(identifier)))
		return;
	ident_query(identifier, key);
	if (*key && !json_object_get(b->queue->expected, key))
		json_object_set_new(b->queue->expected, key, json_string(identifier));
}

/* Hubs know an inventory number only as a code, so it is not sent if its device has another one. */
static void withhold(struct batch *b, const char *number)
{
	char key[TEXT_MAX + 1];
	ident_query(number, key);
	json_object_set_new_nocheck(b->queue->withheld, key, json_true());
}

static bool is_withheld(const struct batch *b, const char *identifier)
{
	char key[TEXT_MAX + 1];
	if (json_object_size(b->queue->withheld) == 0)
		return false;
	ident_query(identifier, key);
	return json_object_get(b->queue->withheld, key) != NULL;
}

static void withhold_ident(void *batch, const struct ident *id)
{
	if (id->kind == TRAC__IDENTIFIER_KIND__ASSET_TAG)
		withhold(batch, id->value);
}

static void withhold_of_event(struct batch *b, const Trac__Event *e)
{
	for (size_t i = 0; i < e->n_device; i++) {
		if (e->device[i]->kind != TRAC__IDENTIFIER_KIND__ASSET_TAG) {
			event_idents(e, withhold_ident, b);
			return;
		}
	}
}

void batch_expect_fields(struct batch *b, const struct fields *l)
{
	const char *number = fields_value(l, "asset_tag");
	if (b->queue && number && strlen(number) <= TEXT_MAX
	    && (fields_value(l, "serial") || fields_value(l, "imei")))
		withhold(b, number);
	for (const struct field *one = l->at; one < l->at + l->count; one++) {
		if (word_value(&trac__identifier_kind__descriptor, one->name) > 0
		    || !strcmp(one->name, "device") || !strcmp(one->name, "medium.serial"))
			batch_expect(b, one->value);
		else if (b->queue)
			given_id_expect(b, one);
	}
}

void batch_forget(struct batch *b)
{
	json_object_clear(b->queue->expected);
	json_object_clear(b->queue->references);
	if (!b->count && !b->options.is_dry_run)
		event_set_reset(&b->queue->events);
}

/* --- reading --- */

struct question {
	struct batch *batch;
	bool asks_hubs;
	json_t *identifiers; /* an array */
};

/* If tracd must be asked anyway, the identifiers that were announced next are added. */
static void add_identifier(struct question *q, const char *identifier)
{
	const struct batch_queue *queue = q->batch->queue;
	const size_t most = queue->window < BATCH_ROWS ? queue->window : BATCH_ROWS;
	char key[TEXT_MAX + 1];
	if (event_set_has_asked(&queue->events, identifier,
				q->asks_hubs && !is_withheld(q->batch, identifier)))
		return;
	json_array_append_new(q->identifiers, json_string(identifier));
	ident_query(identifier, key);
	for (void *at = json_object_iter_at(queue->expected, key);
	     at && json_array_size(q->identifiers) < most;
	     at = json_object_iter_next(queue->expected, at)) {
		json_array_append(q->identifiers, json_object_iter_value(at));
		q->asks_hubs = true; /* They would be asked about these later. */
	}
}

static void add_of_event(void *question, const struct ident *id)
{
	add_identifier(question, id->value);
}

static int ask(struct question *q, struct fault *f)
{
	const size_t count = json_array_size(q->identifiers);
	char **list = calloc(count + 1, sizeof *list);
	int rc = 0;
	for (int asks_hubs = 0; rc == 0 && asks_hubs <= q->asks_hubs; asks_hubs++) {
		unsigned listed = 0;
		for (size_t i = 0; i < count; i++) {
			const char *text = json_string_value(json_array_get(q->identifiers, i));
			if (asks_hubs == (q->asks_hubs && !is_withheld(q->batch, text)))
				list[listed++] = (char *)text;
		}
		rc = event_set_look_up(&q->batch->queue->events, &q->batch->client, list, listed,
				       asks_hubs, f);
	}
	free((void *)list);
	json_decref(q->identifiers);
	return rc;
}

int histories_read(struct batch *b, const char *identifier, bool asks_hubs, struct fault *f)
{
	struct batch_queue *queue = b->queue;
	struct question q = { b, asks_hubs, json_array() };
	if (identifier)
		add_identifier(&q, identifier);
	/* Only a send must have asked the hubs about every waiting event. */
	for (unsigned i = identifier ? queue->looked_up : 0; i < b->count; i++) {
		if (!kind_is_judged(queue->event[i].kind))
			continue;
		withhold_of_event(b, queue->event[i].event);
		event_idents(queue->event[i].event, add_of_event, &q);
	}
	const int rc = ask(&q, f);
	queue->looked_up = rc < 0 ? 0 : b->count;
	return rc;
}

/* --- the waiting events --- */

int histories_add_waiting(struct batch *b, unsigned count, struct fault *f)
{
	struct batch_queue *q = b->queue;
	for (unsigned i = q->events.unsent_count - q->first_unsent; i < count; i++) {
		if (resolve_device(b, &q->event[i], f) < 0
		    || share_inventory_number(b, &q->event[i], f) < 0
		    || event_set_add_unsent(&q->events, q->event[i].event, f) < 0)
			return -1;
		if (q->event[i].is_refused)
			event_set_hide(&q->events, q->id[i], q->first_unsent + i);
	}
	return 0;
}

void histories_drop_waiting(struct batch *b)
{
	event_set_drop_unsent(&b->queue->events, b->queue->first_unsent);
}

void histories_outdate(struct batch *b)
{
	event_set_outdate(&b->queue->events);
	b->queue->looked_up = 0;
}

void histories_settle(struct batch *b)
{
	struct batch_queue *q = b->queue;
	readings_clear(&q->events.readings);
	if (b->options.is_dry_run)
		q->first_unsent = q->events.unsent_count;
	else if (!json_object_size(q->expected) || q->events.bytes.used > SET_KEPT_BYTES)
		event_set_reset(&q->events);
}

/* --- looking --- */

int histories_prepare(struct batch *b, const char *identifier, bool asks_hubs, struct fault *f)
{
	if (batch_derive_ids(b, f) < 0 || histories_read(b, identifier, asks_hubs, f) < 0)
		return -1;
	return histories_add_waiting(b, b->count, f);
}

int batch_look(struct batch *b, const char *identifier, struct view *v, struct fault *f)
{
	struct event_set *set = &b->queue->events;
	*v = (struct view){ 0 };
	if (query_check_text(identifier, f) < 0)
		return -1;
	if (b->is_offline)
		return 0;
	if (histories_prepare(b, identifier, true, f) < 0)
		return -1;
	*v = (struct view){ .reach = set->reach, .home = b->client.home };
	event_set_fold(set, identifier, EVENT_SET_ALL, &v->history);
	return view_adopt_history(v, identifier, set->members, f);
}

int batch_look_fields(struct batch *b, const struct fields *device, const char *name,
		      struct view *v, struct fault *f)
{
	for (const struct field *one = device->at; one < device->at + device->count; one++) {
		if (strcmp(one->name, "imei") != 0 || one->value == name)
			continue;
		const int rc = batch_look(b, one->value, v, f);
		if (rc < 0 || v->lives.count)
			return rc;
		view_clear(v);
	}
	return batch_look(b, name, v, f);
}
