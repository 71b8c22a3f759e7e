/*
 * Recognises a re-entry: a hand-over that replaces one whose row of recipients was lost. The user
 * has either edited the lost hand-over, or undone it and recorded it again.
 */
#include <string.h>

#include "daemon/indicators/internal.h"
#include "proto/wire/unpack.h"
#include "store/log/entries.h"

/* The limits on the other hand-overs of a device, and on the successive edits of a hand-over. */
#define SIBLINGS_MAX 256
#define VERSIONS_MAX 64

static bool is_same_id(ProtobufCBinaryData a, ProtobufCBinaryData b)
{
	return a.len == EVENT_ID_SIZE && b.len == EVENT_ID_SIZE && !memcmp(a.data, b.data, a.len);
}

/* If an edit has made the event, moves *at to its original. An edit records the correction directly
 * after the copy. */
static bool move_to_original(struct indicators *self, struct txn *t, struct position *at)
{
	Trac__Event *copy = event_stored(t, *at);
	Trac__Event *next = at->index + 1 < log_size(t, at->log)
				    ? event_stored(t, (struct position){ at->log, at->index + 1 })
				    : NULL;
	const bool is_found = copy && next && next->body_case == TRAC__EVENT__BODY_CORRECTED
			      && is_same_id(next->corrected->replacement, copy->id)
			      && next->corrected->target.len == EVENT_ID_SIZE
			      && recipients_find_event(self->privatedb, t,
						       next->corrected->target.data, at);
	unpack_free(copy);
	unpack_free(next);
	return is_found;
}

static bool is_withdrawn_without_row(struct indicators *self, struct txn *t, struct position at,
				     unsigned first_month, unsigned last_month)
{
	Trac__Event *e = event_stored(t, at), *typed = NULL;
	struct fault ignored; /* Counting the rows reports the error. */
	const bool is = e && e->has_kept && e->body_case == TRAC__EVENT__BODY_MADE_AVAILABLE
			&& recipients_month(e) >= first_month && recipients_month(e) <= last_month
			&& recipients_is_withdrawn(self->privatedb, t, e)
			&& recipients_read(self->privatedb, e->id.data, &typed, NULL, &ignored)
				   == 0;
	unpack_free(typed);
	unpack_free(e);
	return is;
}

static bool is_hand_over(struct txn *t, struct position at)
{
	Trac__Event *e = event_stored(t, at);
	const bool is = e && e->body_case == TRAC__EVENT__BODY_MADE_AVAILABLE;
	unpack_free(e);
	return is;
}

bool reentry_find_lost(struct indicators *self, struct txn *t, struct position at,
		       unsigned first_month, unsigned last_month, struct position *lost)
{
	struct position candidate[1 + SIBLINGS_MAX], version = at;
	unsigned versions = 0;
	if (!is_hand_over(t, at))
		return false;
	*lost = at;
	/* After an edit of the serial number, the earlier versions belong to another device. */
	do {
		const unsigned count = 1
				       + kept_siblings(ledger_figures(self->ledger), t, version,
						       candidate + 1, SIBLINGS_MAX);
		candidate[0] = version;
		for (unsigned i = 0; i < count; i++) {
			if (reports_is_before(self, candidate[i], *lost)
			    && is_withdrawn_without_row(self, t, candidate[i], first_month,
							last_month))
				*lost = candidate[i];
		}
	} while (++versions < VERSIONS_MAX && move_to_original(self, t, &version));
	return position_compare(lost, &at) != 0;
}

bool reentry_is_blank(struct indicators *self, struct txn *t, const uint8_t id[EVENT_ID_SIZE])
{
	Trac__Event *e;
	struct fault ignored; /* Counting the row reports the error. */
	const bool is = recipients_read(self->privatedb, id, &e, NULL, &ignored) > 0
			&& e->body_case == TRAC__EVENT__BODY_MADE_AVAILABLE
			&& e->made_available->recipient_type == TRAC__RECIPIENT_TYPE__FINAL_USER
			&& !e->made_available->public_
			&& !recipients_is_withdrawn(self->privatedb, t, e);
	unpack_free(e);
	return is;
}
