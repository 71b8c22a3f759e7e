/* Decides from the index alone whether an event was undone or replaced. */
#include "proto/wire/unpack.h"
#include "store/validity/validity.h"

/* The corrections of one event that are examined, and those of all levels together. */
#define CORRECTIONS_MAX 64
#define READS_MAX 512

struct corrections {
	struct index *index;
	struct txn *txn;
	const struct registry *registry;
	struct position author;
	unsigned reads;
};

/* A node that awaits admission is in no registry, and has only one log. */
static bool has_same_author(const struct corrections *w, struct position at)
{
	const struct member *m = log_author(w->registry, w->txn, at.log);
	return at.log == w->author.log
	       || (m && m == log_author(w->registry, w->txn, w->author.log));
}

static bool is_withdrawn(struct corrections *w, const ProtobufCBinaryData *id)
{
	struct position at[CORRECTIONS_MAX];
	bool result = false;
	if (id->len != EVENT_ID_SIZE)
		return false;
	const unsigned count = index_find(w->index, w->txn, KEY_TARGET, id->data, id->len, at,
					  CORRECTIONS_MAX);
	for (unsigned i = count < CORRECTIONS_MAX ? count : CORRECTIONS_MAX;
	     !result && i-- > 0 && w->reads++ < READS_MAX;) {
		Trac__Event *correction = has_same_author(w, at[i]) ? event_stored(w->txn, at[i])
								    : NULL;
		result = correction && !is_withdrawn(w, &correction->id);
		unpack_free(correction);
	}
	return result;
}

bool index_is_withdrawn(struct index *x, struct txn *t, const struct registry *registry,
			struct position at, const Trac__Event *e)
{
	return is_withdrawn(&(struct corrections){ x, t, registry, at, 0 }, &e->id);
}
