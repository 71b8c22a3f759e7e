/* Converts the ids that users choose, and the references that they cite, into event ids. */
#include <stdlib.h>
#include <string.h>

#include "cli/core/output/text.h"
#include "cli/core/provenance/provenance.h"
#include "cli/core/recording/internal.h"
#include "proto/wire/unpack.h"

/* The secret is the id that tracd derives from a constant with the node's hash key. No event has
 * that id, and it survives a restore of the keys. */
static int load_secret(struct batch *b, struct fault *f)
{
	static const char constant[] = "secret of text ids";
	struct made_id made = { .count = 1 };
	struct hash hash;
	if (b->queue->has_id_secret)
		return 0;
	hash_bytes(constant, strlen(constant), &hash);
	memcpy(made.way[0], hash.b, EVENT_ID_SIZE);
	if (made_id_ask(&b->client, &made, b->queue->id_secret, f) < 0)
		return -1;
	b->queue->has_id_secret = true;
	return 0;
}

static int hash_text_id(struct batch *b, const char *text, uint8_t id[EVENT_ID_SIZE],
			struct fault *f)
{
	uint8_t input[EVENT_ID_SIZE + HASH_SIZE];
	struct hash hash;
	if (load_secret(b, f) < 0)
		return -1;
	memcpy(input, b->queue->id_secret, EVENT_ID_SIZE);
	hash_bytes(text, strlen(text), &hash);
	memcpy(input + EVENT_ID_SIZE, hash.b, HASH_SIZE);
	hash_bytes(input, sizeof input, &hash);
	memcpy(id, hash.b, EVENT_ID_SIZE);
	return 0;
}

static bool is_earlier_event(struct batch *b, const uint8_t id[EVENT_ID_SIZE])
{
	return batch_find(b, id) < b->count
	       || event_set_find_unsent(&b->queue->events, id, EVENT_SET_ALL).size
	       || made_id_is_recorded(&b->client, id);
}

/* This is the only list of the fields that cite events. */
static bool is_citing(const char *field)
{
	static const char *const citing[] = { "target", "replacement", "shipment", "reference",
					      "evidence" };
	for (size_t i = 0; i < sizeof citing / sizeof *citing; i++) {
		if (!strcmp(field, citing[i]))
			return true;
	}
	return false;
}

void given_id_expect(struct batch *b, const struct field *one)
{
	if (!is_citing(one->name) || !strcmp(one->name, "target"))
		return;
	for (const char *at = one->value; *at; at += strspn(at, ",")) {
		const size_t size = strcspn(at, ",");
		if (size < REFERENCE_MAX && memchr(at, '/', size))
			json_object_setn_new(b->queue->references, at, size, json_null());
		at += size;
	}
}

/* Looks up the announced references together. Each then has its id, or false. */
static void read_expected(struct batch *b)
{
	json_t *all = b->queue->references;
	char *list[LOOKUP_LIST_MAX], hex[2 * EVENT_ID_SIZE + 1];
	struct query_request request = { .client = &b->client, .list = list };
	struct fault ignored; /* Each reference is then looked up alone, which reports the error. */
	struct query q;
	for (void *at = json_object_iter(all); at && request.count < LOOKUP_LIST_MAX;
	     at = json_object_iter_next(all, at)) {
		if (!json_is_null(json_object_iter_value(at)))
			continue;
		list[request.count++] = (char *)json_object_iter_key(at);
		json_object_iter_set_new(all, at, json_false());
	}
	const int rc = query_run(&q, &request, &ignored);
	for (unsigned i = 0; rc == 0 && i < request.count; i++) {
		const struct life_line *line = known_entry(&q.view, list[i]);
		if (!line || line->input->event->id.len != EVENT_ID_SIZE
		    || !strcmp(line->input->author, b->member))
			continue;
		hex_write(hex, line->input->event->id.data, EVENT_ID_SIZE);
		json_object_set_new(all, list[i], json_string(hex));
	}
	query_clear(&q);
}

int given_id_of_reference(struct batch *b, const char *field, const char *reference,
			  uint8_t id[EVENT_ID_SIZE], struct fault *f)
{
	if (json_is_null(json_object_get(b->queue->references, reference)))
		read_expected(b);
	const char *known = json_string_value(json_object_get(b->queue->references, reference));
	if (known && strcmp(field, "target") != 0)
		return hex_read(id, EVENT_ID_SIZE, known);
	struct query q;
	int rc = query_run(&q, &(struct query_request){ .client = &b->client, .text = reference },
			   f);
	const struct life_line *line = rc == 0 ? known_entry(&q.view, reference) : NULL;
	if (rc == 0 && (!line || line->input->event->id.len != EVENT_ID_SIZE))
		rc = fault_set(
			f, FAULT_ABSENT,
			"%1s: this node has no event %.80s. Check the reference with trac show "
			"%.80s, or specify the event's id",
			field, reference, reference);
	else if (line && !strcmp(field, "target") && strcmp(line->input->author, b->member) != 0)
		rc = fault_set(f, FAULT_INPUT,
			       "%1s: %.80s was recorded by another member, and only its author can "
			       "correct it. Record a new event with what you observed instead",
			       field, reference);
	else if (line)
		memcpy(id, line->input->event->id.data, EVENT_ID_SIZE);
	if (rc == 0 && line)
		rc = batch_cite(b, line->input, f);
	query_clear(&q);
	return rc;
}

/* Returns true if the text is the user's own id of an earlier event. */
static bool find_own_id(struct batch *b, const char *text, uint8_t id[EVENT_ID_SIZE])
{
	struct fault ignored;
	return hash_text_id(b, text, id, &ignored) == 0 && is_earlier_event(b, id);
}

/* Appends the id of a cited event. Text that names none is appended as it is, for fields_event() to
 * refuse. */
static int resolve_citation(struct batch *b, const char *field, const char *text,
			    struct buffer *out, struct fault *f)
{
	char hex[2 * EVENT_ID_SIZE + 1];
	uint8_t id[EVENT_ID_SIZE];
	bool is_found = hex_read(id, sizeof id, text) == 0 || find_own_id(b, text, id);
	if (!is_found && strchr(text, '/')) {
		if (stale_reference_check(b, text, f) < 0
		    || given_id_of_reference(b, field, text, id, f) < 0)
			return -1;
		is_found = true;
	}
	if (is_found)
		hex_write(hex, id, sizeof id);
	write_format(out, "%s%s", out->used ? "," : "", is_found ? hex : text);
	return 0;
}

/* A value is one citation or a comma-separated list. An own id may contain commas, too. */
static int resolve_field(struct batch *b, struct field *field, struct fault *f)
{
	char *list = field->value, *text;
	uint8_t id[EVENT_ID_SIZE];
	struct buffer out;
	int rc = 0;
	const char *separator = strchr(list, ',') && find_own_id(b, list, id) ? "" : ",";
	buffer_init(&out, EVENT_LIST_MAX * (2 * EVENT_ID_SIZE + 1) + GIVEN_ID_MAX);
	while (rc == 0 && !out.failed && (text = strsep(&list, separator)))
		rc = resolve_citation(b, field->name, text, &out, f);
	char *value = rc == 0 && !out.failed ? strdup(text_end(&out)) : NULL;
	if (rc == 0 && !value)
		rc = fault_set(f, FAULT_LIMIT, "the field %1s refers to too many events",
			       field->name);
	if (value) {
		free(field->value);
		field->value = value;
	}
	buffer_clear(&out);
	return rc;
}

unsigned given_id_find_parts(const struct fields *l)
{
	const char *date = fields_value(l, "date");
	return TRAC__GIVEN__GIVEN_ID | (date ? TRAC__GIVEN__GIVEN_DAY : 0)
	       | (date && strchr(date, ':') ? TRAC__GIVEN__GIVEN_TIME : 0)
	       | (fields_value(l, "commune") ? TRAC__GIVEN__GIVEN_COMMUNE : 0)
	       | (hand_back_is_incomplete(l) ? 0 : TRAC__GIVEN__GIVEN_BODY);
}

static int check_id(const char *id, struct fault *f)
{
	if (!id[strspn(id, " \t")] || strlen(id) > GIVEN_ID_MAX)
		return fault_set(f, FAULT_INPUT,
				 "%1s must be a text of 1 to %d bytes, such as ERP-2026-000123",
				 "id", GIVEN_ID_MAX);
	return 0;
}

int given_id_validate(struct fields *l, struct fault *f)
{
	const char *id = fields_value(l, "id");
	if (id && check_id(id, f) < 0)
		return -1;
	fields_drop(l, "id");
	for (struct field *field = l->at; field < l->at + l->count; field++) {
		uint8_t bytes[EVENT_ID_SIZE];
		struct hash hash;
		char *hex = is_citing(field->name)
					    && hex_read(bytes, sizeof bytes, field->value) < 0
				    ? malloc(2 * EVENT_ID_SIZE + 1)
				    : NULL;
		if (!hex)
			continue;
		hash_bytes(field->value, strlen(field->value), &hash);
		hex_write(hex, hash.b, EVENT_ID_SIZE);
		free(field->value);
		field->value = hex;
	}
	return 0;
}

int given_id_read(struct batch *b, const char *text, uint8_t id[EVENT_ID_SIZE], struct fault *f)
{
	if (check_id(text, f) < 0)
		return -1;
	return hex_read(id, EVENT_ID_SIZE, text) == 0 ? 0 : hash_text_id(b, text, id, f);
}

int given_id_resolve(struct batch *b, struct fields *l, struct fault *f)
{
	for (struct field *field = l->at; field < l->at + l->count; field++) {
		if (is_citing(field->name) && resolve_field(b, field, f) < 0)
			return -1;
	}
	return 0;
}

int given_id_find(struct batch *b, const char *text, char reference[REFERENCE_MAX], struct fault *f)
{
	uint8_t id[EVENT_ID_SIZE];
	uint64_t index;
	if (hex_read(id, sizeof id, text) < 0 && hash_text_id(b, text, id, f) < 0)
		return -1;
	const int found = made_id_find(&b->client, id, &index, f);
	if (found > 0)
		member_reference(b->member, b->epoch, index, reference);
	return found;
}

bool given_id_is_recorded(struct client *c, const struct fields *l)
{
	const char *hex = fields_value(l, "id");
	uint8_t id[EVENT_ID_SIZE];
	return hex && hex_read(id, sizeof id, hex) == 0 && made_id_is_recorded(c, id);
}

int recording_find_indexes(struct client *client, struct span events, struct buffer *indexes,
			   struct fault *f)
{
	ProtobufCBinaryData id[BATCH_EVENTS];
	Trac__IdsRequest ids = TRAC__IDS_REQUEST__INIT;
	Trac__Request request = TRAC__REQUEST__INIT;
	for (size_t at = 0; at + EVENT_ID_SIZE <= events.size; at += EVENT_ID_SIZE)
		id[ids.n_made++] = (ProtobufCBinaryData){ EVENT_ID_SIZE,
							  (uint8_t *)events.data + at };
	ids.made = id;
	request.body_case = TRAC__REQUEST__BODY_IDS;
	request.ids = &ids;
	Trac__Reply *r = client_answer(client, &request, TRAC__REPLY__BODY_IDS, f);
	if (!r)
		return -1;
	const bool has_indexes = r->ids->n_index == ids.n_made && r->ids->n_recorded == ids.n_made;
	for (size_t i = 0; has_indexes && i < ids.n_made; i++) {
		if (r->ids->recorded[i])
			write_bytes(indexes, &r->ids->index[i], sizeof(uint64_t));
	}
	unpack_free(r);
	return has_indexes ? 0
			   : fault_set(f, FAULT_PROTOCOL,
				       "tracd's reply lacks the ids of some submitted events");
}
