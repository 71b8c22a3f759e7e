/* Marks the devices that are too large to fold, so that they are not read again. */
#include <string.h>

#include "store/fold/fold.h"

#define IDENT_KEY (1 + 16)

static const struct span large = { (const uint8_t *)"L", 1 };

static struct span ident_key(uint8_t to[IDENT_KEY], const struct ident *id)
{
	uint8_t text[2 * (TEXT_MAX + 1) + 1];
	const bool serial = id->kind == TRAC__IDENTIFIER_KIND__SERIAL;
	const size_t value = strlen(id->value), scope = serial ? 0 : strlen(id->scope);
	struct hash h;
	text[0] = (uint8_t)id->kind;
	memcpy(text + 1, id->value, value);
	text[1 + value] = '\0';
	memcpy(text + 2 + value, id->scope, scope);
	hash_bytes(text, 2 + value + scope, &h);
	to[0] = ROW_LARGE;
	memcpy(to + 1, h.b, IDENT_KEY - 1);
	return (struct span){ to, IDENT_KEY };
}

struct span way_key(uint8_t to[DEVICE_KEY], struct position at)
{
	to[0] = ROW_PATH;
	entry_key(to + 1, at.log, at.index);
	return (struct span){ to, DEVICE_KEY };
}

bool device_is_large(struct txn *t, const struct ident *id, struct position at)
{
	uint8_t key[IDENT_KEY];
	struct span v;
	return txn_get(t, TABLE_DEVICES, id ? ident_key(key, id) : way_key(key, at), &v)
	       && v.size == large.size;
}

bool stop_at_large(void *txn, const struct ident *id, struct position at)
{
	return device_is_large(txn, id, at);
}

void medium_mark_large(const struct ident *id, struct txn *t)
{
	uint8_t key[IDENT_KEY];
	txn_put(t, TABLE_DEVICES, ident_key(key, id), large);
}

void device_mark_large(const struct lookup_result *c, struct txn *t)
{
	uint8_t key[DEVICE_KEY];
	if (c->crowded_id)
		medium_mark_large(c->crowded_id, t);
	for (unsigned i = 0; i < c->identifiers.count; i++)
		medium_mark_large(c->identifiers.at[i], t);
	for (unsigned i = 0, own = c->own_count; i < own; i++) {
		if (c->event[i].is_unjoined && !c->event[i].is_context)
			txn_put(t, TABLE_DEVICES, way_key(key, c->event[i].at), large);
	}
}
