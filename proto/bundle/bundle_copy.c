/* Finds the copy that says the same as an entry, without a name. */
#include <string.h>

#include "proto/bundle/bundle.h"
#include "proto/redaction/erases.h"
#include "proto/wire/unpack.h"

/* An event begins with its id, which its copy keeps. */
#define ID_FIELD_SIZE (2 + EVENT_ID_SIZE)

static bool has_same_id(struct span a, struct span b)
{
	return a.size > ID_FIELD_SIZE && b.size > ID_FIELD_SIZE &&
	       !memcmp(a.data, b.data, ID_FIELD_SIZE);
}

/* It may be the copy of one that was emptied, too, when another name went. */
static bool is_copy(const struct proved_entry *old, const struct proved_entry *copy)
{
	struct fault ignored;
	Trac__Event *a = event_open(old->bytes, &ignored), *b = event_open(copy->bytes, &ignored);
	const bool is = a && b && b->erases >= old->index && erases_only_texts(a, b);
	unpack_free(a);
	unpack_free(b);
	return is;
}

bool bundle_has_copy(const struct opened_bundle *b, const struct proved_log *l,
		     const struct proved_entry *e)
{
	for (unsigned i = l->first; i < l->first + l->count; i++) {
		const struct proved_entry *copy = &b->entry[i];

		if (copy->index > e->index && copy->proof == LINE_PROVED &&
		    has_same_id(e->bytes, copy->bytes) && is_copy(e, copy))
			return true;
	}
	return false;
}
