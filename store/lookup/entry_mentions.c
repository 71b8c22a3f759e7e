/* The identifiers that can join an entry to others. */
#include <string.h>

#include "proto/event/mention.h"
#include "proto/ident/ident.h"
#include "store/lookup/internal.h"

struct strong_only {
	mention_visit *visit;
	void *ctx;
};

static int visit_strong(void *ctx, const struct ident *id, enum mention how)
{
	const struct strong_only *s = ctx;
	return id->strength == WEAK ? 0 : s->visit(s->ctx, id, how);
}

/* Reads the member from "<network>/<member>[/<epoch>]". */
static void author_of(struct txn *t, uint32_t log, char *name, size_t room)
{
	char origin[ORIGIN_MAX + 1];
	name[0] = '\0';
	const char *from = log_origin(t, log, origin) ? strchr(origin, '/') : NULL;
	size_t size = from ? strcspn(from + 1, "/") : 0;
	if (size == 0 || size >= room)
		return;
	memcpy(name, from + 1, size);
	name[size] = '\0';
}

void entry_mentions(const Trac__Event *e, struct txn *t, uint32_t log, mention_visit *visit,
		    void *ctx)
{
	struct strong_only s = { visit, ctx };
	char author[TEXT_MAX + 1];
	author_of(t, log, author, sizeof author);
	event_mentions(e, author, visit_strong, &s);
}
