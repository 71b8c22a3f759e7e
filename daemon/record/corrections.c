/* Compares the identifiers of a correction with those of its target. */
#include "daemon/record/corrections.h"

#include <stdlib.h>
#include <string.h>

#include "daemon/record/recipients.h"
#include "proto/event/keys.h"
#include "proto/wire/unpack.h"
#include "store/derived/named.h"

struct comparison {
	const char *value;
	bool is_equal;
};

static void compare(void *comparison, const struct ident *id)
{
	struct comparison *c = comparison;
	c->is_equal |= !strcmp(c->value, id->value);
}

/* Returns 1 if the identifier is in the event or leads to it through others, 0 if not, or -1. */
static int identifies(struct node *n, struct txn *t, const Trac__Identifier *identifier,
		      const Trac__Event *target, struct position at, struct fault *f)
{
	struct ident id;
	struct found all;
	ident_normalise(identifier, &id);
	struct comparison c = { id.value, false };
	event_idents(target, compare, &c);
	if (c.is_equal || !*id.value)
		return c.is_equal;
	if (index_lookup(n->index, t, id.value, &all, f) < 0)
		return -1;
	for (unsigned i = 0; i < all.count; i++)
		c.is_equal |= all.at[i].log == at.log && all.at[i].index == at.index;
	free(all.at);
	return c.is_equal || all.cut;
}

int corrections_check(struct node *n, struct txn *t, const Trac__Event *e, struct fault *f)
{
	char reference[REFERENCE_MAX];
	struct position at;
	if (e->body_case != TRAC__EVENT__BODY_CORRECTED || e->n_device == 0
	    || e->corrected->target.len != EVENT_ID_SIZE
	    || !recipients_logged(n, t, e->corrected->target.data, &at))
		return 0;
	Trac__Event *target = event_stored(t, at);
	int rc = target ? 0 : 1;
	for (size_t i = 0; rc == 0 && i < e->n_device; i++)
		rc = identifies(n, t, e->device[i], target, at, f);
	unpack_free(target);
	if (rc != 0)
		return rc < 0 ? -1 : 0;
	reference_write(t, at, reference);
	return fault_set(
		f, FAULT_INPUT,
		"%1s: the event %s is not about the device that this correction names. Check "
		"it with trac show %s. A reference can change when a node is restored, so a "
		"program should cite the event's id",
		"target", reference, reference);
}
