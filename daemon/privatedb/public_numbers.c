/*
 * Finds the inventory numbers that a log already has without a code, as earlier releases recorded
 * them. Such a number may be all that identifies its device, so new events must keep it.
 */
#include <string.h>

#include "daemon/privatedb/internal.h"
#include "proto/event/keys.h"
#include "proto/wire/unpack.h"
#include "store/log/entries.h"

/* Many owners use a number such as 12. */
#define EVENTS_MAX 1024

struct search {
	struct ident number;
	struct ident coded; /* the same, with the code of its owner if there is one */
	bool is_found;
};

static void compare(void *search, const struct ident *id)
{
	struct search *s = search;
	s->is_found |= ident_same(id, &s->number) || ident_same(id, &s->coded);
}

static void search_events(const struct privatedb *self, struct txn *t, enum event_key key,
			  struct search *s)
{
	struct position at[EVENTS_MAX];
	struct alias owner;
	const unsigned count = index_find(ledger_index(self->ledger), t, key, s->number.value,
					  strlen(s->number.value), at, EVENTS_MAX);
	if (count > 0 && *s->number.scope && privatedb_find_code(self, s->number.scope, &owner))
		ident_scope(owner.text, s->coded.scope);
	for (unsigned i = 0; !s->is_found && i < count && i < EVENTS_MAX; i++) {
		Trac__Event *e = event_stored(t, at[i]);
		if (e)
			event_idents(e, compare, s);
		unpack_free(e);
	}
}

bool privatedb_is_public_number(const struct privatedb *self, struct txn *t,
				const struct ident *number)
{
	struct search s = { .number = *number, .coded = *number };
	search_events(self, t, KEY_VALUE, &s);
	search_events(self, t, KEY_ANNOUNCED, &s);
	return s.is_found;
}
