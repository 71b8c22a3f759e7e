/* Converts the ids that users choose into event ids. */
#include "cli/actions/given_id.h"

#include <string.h>

#include "cli/actions/hand_back.h"

/* The secret is the id that tracd derives from a constant with the node's hash key. No event has
 * that id, and it survives a restore of the keys. */
static int load_secret(struct batch *b, struct fault *f)
{
	static const char constant[] = "secret of text ids";
	struct made_id made = { .count = 1 };
	struct hash hash;
	if (b->has_id_secret)
		return 0;
	hash_bytes(constant, strlen(constant), &hash);
	memcpy(made.way[0], hash.b, EVENT_ID_SIZE);
	if (made_id_ask(&b->client, &made, b->id_secret, f) < 0)
		return -1;
	if (memcmp(b->id_secret, made.way[0], EVENT_ID_SIZE) == 0)
		return fault_set(f, FAULT_UNAVAILABLE,
				 "this event's id is free text, but the running tracd is an old "
				 "version that accepts only hexadecimal ids. Restart tracd so that "
				 "the upgraded version runs");
	b->has_id_secret = true;
	return 0;
}

static int hash_text_id(struct batch *b, const char *text, uint8_t id[EVENT_ID_SIZE],
			struct fault *f)
{
	uint8_t input[EVENT_ID_SIZE + HASH_SIZE] = { 0 };
	struct hash hash;
	if (b && load_secret(b, f) < 0)
		return -1;
	if (b)
		memcpy(input, b->id_secret, EVENT_ID_SIZE);
	hash_bytes(text, strlen(text), &hash);
	memcpy(input + EVENT_ID_SIZE, hash.b, HASH_SIZE);
	hash_bytes(input, sizeof input, &hash);
	memcpy(id, hash.b, EVENT_ID_SIZE);
	return 0;
}

static bool is_recorded(struct client *c, const uint8_t id[EVENT_ID_SIZE])
{
	struct made_id made = { .count = 1 };
	bool recorded;
	memcpy(made.way[0], id, EVENT_ID_SIZE);
	made_ids_recorded(c, &made, 1, &recorded);
	return recorded;
}

static bool is_earlier_event(struct batch *b, const uint8_t id[EVENT_ID_SIZE])
{
	for (unsigned i = 0; i < b->count; i++) {
		if (memcmp(b->id[i], id, EVENT_ID_SIZE) == 0)
			return true;
	}
	return is_recorded(&b->client, id);
}

/* A citation that is not the id of an earlier event is left as it is: it may be "member/12". */
static int resolve_field(struct batch *b, struct fields *l, const char *name, bool is_citation,
			 struct fault *f)
{
	const char *text = fields_value(l, name);
	char hex[2 * EVENT_ID_SIZE + 1];
	uint8_t id[EVENT_ID_SIZE];
	if (!text || hex_read(id, sizeof id, text) == 0)
		return 0;
	if (hash_text_id(b, text, id, f) < 0)
		return is_citation ? 0 : -1;
	if (is_citation && b && !is_earlier_event(b, id))
		return 0;
	hex_write(hex, id, sizeof id);
	return fields_set(l, name, hex, f);
}

static unsigned find_given_parts(const struct fields *l)
{
	const char *date = fields_value(l, "date");
	return TRAC__GIVEN__GIVEN_ID | (date ? TRAC__GIVEN__GIVEN_DAY : 0)
	       | (date && strchr(date, ':') ? TRAC__GIVEN__GIVEN_TIME : 0)
	       | (fields_value(l, "commune") ? TRAC__GIVEN__GIVEN_COMMUNE : 0)
	       | (hand_back_is_incomplete(l) ? 0 : TRAC__GIVEN__GIVEN_BODY);
}

int given_id_resolve(struct batch *b, struct fields *l, struct defaults *d, struct fault *f)
{
	const char *id = fields_value(l, "id");
	if (id && (!id[strspn(id, " \t")] || strlen(id) > GIVEN_ID_MAX))
		return fault_set(f, FAULT_INPUT,
				 "%1s must be a text of 1 to %d bytes, such as ERP-2026-000123",
				 "id", GIVEN_ID_MAX);
	d->given = id ? find_given_parts(l) : 0;
	if (resolve_field(b, l, "id", false, f) < 0 || resolve_field(b, l, "target", true, f) < 0)
		return -1;
	return resolve_field(b, l, "replacement", true, f);
}

bool given_id_is_recorded(struct client *c, const struct fields *l)
{
	const char *hex = fields_value(l, "id");
	uint8_t id[EVENT_ID_SIZE];
	return hex && hex_read(id, sizeof id, hex) == 0 && is_recorded(c, id);
}
