/* Computes the index keys by which identifiers join events. */
#include "proto/event/join_keys.h"

#include <string.h>

#include "proto/event/mention.h"

/* Those of the envelope, and those that an inventory saw. */
#define MENTIONS_MAX (2 * EVENT_IDENTIFIERS_MAX)

bool join_is_sufficient(const struct ident *id)
{
	return id->strength == STRONG || id->kind == TRAC__IDENTIFIER_KIND__SERIAL;
}

bool join_needs_pair(const struct ident *id)
{
	return id->strength == MEDIUM && id->kind != TRAC__IDENTIFIER_KIND__SERIAL;
}

bool join_is_of_board(const struct ident *id)
{
	return id->kind == TRAC__IDENTIFIER_KIND__UUID
	       || id->kind == TRAC__IDENTIFIER_KIND__BOARD_SERIAL;
}

bool join_has_keys(const struct ident *id)
{
	return id->kind != TRAC__IDENTIFIER_KIND__SERIAL && (id->strength == MEDIUM || *id->scope);
}

static uint8_t *put_text(uint8_t *to, const char *text)
{
	return mempcpy(to, text, strlen(text) + 1);
}

static uint8_t *put_ident(uint8_t *to, const struct ident *id)
{
	*to = (uint8_t)id->kind;
	return put_text(put_text(to + 1, id->value), id->scope);
}

/* Identifiers that need a pair have no scope. */
static bool precedes(const struct ident *a, const struct ident *b)
{
	return a->kind != b->kind ? a->kind < b->kind : strcmp(a->value, b->value) < 0;
}

size_t join_key(enum join how, const struct ident *id, const struct ident *other,
		uint8_t key[JOIN_KEY_MAX])
{
	const bool swap = other && precedes(other, id);
	key[0] = (uint8_t)how;
	uint8_t *end = put_ident(key + 1, swap ? other : id);
	if (other)
		end = put_ident(end, swap ? id : other);
	return (size_t)(end - key);
}

struct joining {
	key_visit *tell;
	void *ctx;
	bool has_sufficient;
	unsigned count;
	struct ident medium[MENTIONS_MAX];
};

static void tell_key(const struct joining *j, enum join how, const struct ident *id,
		     const struct ident *other)
{
	uint8_t key[JOIN_KEY_MAX];
	j->tell(j->ctx, KEY_JOIN, key, join_key(how, id, other, key));
}

static int take_mention(void *ctx, const struct ident *id, enum mention how)
{
	struct joining *j = ctx;
	if (how == MENTION_ANNOUNCED)
		return 0;
	j->has_sufficient = j->has_sufficient || join_is_sufficient(id);
	if (!join_has_keys(id))
		return 0;
	if (*id->scope)
		tell_key(j, JOIN_SCOPED, id, NULL);
	else if (how == MENTION_LINKED)
		tell_key(j, JOIN_LINKED, id, NULL);
	else if (j->count < MENTIONS_MAX)
		j->medium[j->count++] = *id;
	return 0;
}

void event_join_keys(const Trac__Event *e, key_visit *tell, void *ctx)
{
	struct joining j = { .tell = tell, .ctx = ctx };
	event_mentions(e, JOIN_SCOPE_OF_AUTHOR, take_mention, &j);
	for (unsigned i = 0; i < j.count; i++) {
		if (!j.has_sufficient && join_is_of_board(&j.medium[i]))
			tell_key(&j, JOIN_BARE, &j.medium[i], NULL);
		for (unsigned k = 0; k < i; k++)
			tell_key(&j, JOIN_PAIR, &j.medium[i], &j.medium[k]);
	}
}
