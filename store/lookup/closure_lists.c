/*
 * Announcements that set terms for their devices: an agreement, or a sensitivity above "standard",
 * which decides whether a device is ready. The stock and the indicators read nothing else from
 * them. The announcement of one device is an event of that device. A list of several devices, or
 * the announcement of a whole lot, is only shown in the closure of each device.
 *
 * A lot can have thousands of events, so rows of TABLE_DEVICES lead to its announcements:
 *
 *	zeros                    a mark that the store has any list with terms
 *	hash of lot and owner    the positions of its announcements
 *
 * Each announcement has two owners, its author and its donor.
 */
#include <stdio.h>
#include <string.h>

#include "proto/event/keys.h"
#include "proto/event/mention.h"
#include "proto/ident/ident.h"
#include "proto/wire/unpack.h"
#include "store/db/row.h"
#include "store/db/schema.h"
#include "store/lookup/internal.h"

/* Limits chains of corrections, which may be circular. */
#define CORRECTIONS_MAX 16
/* The most events with a listed identifier that are visited. */
#define VISITS_MAX 64
/* Lots share this many rows, so that a key does not reveal a name that was redacted later. */
#define LOT_ROWS 65536
/* The most announcements in one row. */
#define LOT_ANNOUNCEMENTS_MAX 256

enum { OWNER_MEMBER = 1, OWNER_DONOR };

static const uint8_t mark_key[DEVICE_KEY] = { ROW_LOT_TERMS };

bool lookup_terms_exist(struct txn *t)
{
	struct span value;
	return txn_get(t, TABLE_DEVICES, (struct span){ mark_key, DEVICE_KEY }, &value);
}

bool lookup_is_list_with_terms(const Trac__Event *e)
{
	return event_is_mere_announcement(e)
	       && (event_sensitivity(e) > TRAC__SENSITIVITY__STANDARD
		   || (e->agreement && e->donation_announced->n_announced > 0));
}

/* --- the rows of lots --- */

static void write_lot_key(const struct index *x, const char *lot, char role, const char *owner,
			  uint8_t key[DEVICE_KEY])
{
	char text[2 * TEXT_MAX + ORIGIN_MAX];
	snprintf(text, sizeof text, "%.*s\n%c%.*s", TEXT_MAX, lot, role, TEXT_MAX, owner);
	key[0] = ROW_LOT_TERMS;
	put_u64(key + 1, 1 + key_prefix(index_store(x), KEY_LOT, text, strlen(text)) % LOT_ROWS);
}

/* Writes the keys of the event's lot for each owner, and returns their number. */
static unsigned find_lot_keys(const struct index *x, struct txn *t, const Trac__Event *e,
			      uint32_t log, uint8_t key[2][DEVICE_KEY])
{
	char origin[ORIGIN_MAX + 1];
	char *member = log_origin(t, log, origin) ? strchr(origin, '/') : NULL;
	unsigned count = 0;
	if (member) {
		member[1 + strcspn(member + 1, "/")] = '\0'; /* The epoch follows the name. */
		write_lot_key(x, e->lot, OWNER_MEMBER, member + 1, key[count++]);
	}
	if (event_donor(e))
		write_lot_key(x, e->lot, OWNER_DONOR, event_donor(e), key[count++]);
	return count;
}

/* Returns the number of positions in the row. */
static unsigned read_lot_row(struct txn *t, const uint8_t key[DEVICE_KEY],
			     uint8_t row[LOT_ANNOUNCEMENTS_MAX][ENTRY_KEY_SIZE])
{
	struct span value;
	if (!txn_get(t, TABLE_DEVICES, (struct span){ key, DEVICE_KEY }, &value)
	    || value.size > LOT_ANNOUNCEMENTS_MAX * sizeof *row)
		return 0;
	memcpy(row, value.data, value.size);
	return (unsigned)(value.size / sizeof *row);
}

/* Returns true if the row has changed. */
static bool add_to_lot_row(struct txn *t, const uint8_t key[DEVICE_KEY], struct position at)
{
	uint8_t row[LOT_ANNOUNCEMENTS_MAX][ENTRY_KEY_SIZE];
	const unsigned count = read_lot_row(t, key, row);
	if (count == LOT_ANNOUNCEMENTS_MAX)
		return false;
	entry_key(row[count], at.log, at.index);
	for (unsigned i = 0; i < count; i++) {
		if (memcmp(row[i], row[count], sizeof *row) == 0)
			return false;
	}
	txn_put(t, TABLE_DEVICES, (struct span){ key, DEVICE_KEY },
		(struct span){ *row, (count + 1) * sizeof *row });
	return true;
}

bool lookup_terms_register(const struct index *x, struct txn *t, const Trac__Event *list,
			   struct position at)
{
	uint8_t key[2][DEVICE_KEY];
	const unsigned keys = event_announces_lot(list) ? find_lot_keys(x, t, list, at.log, key)
							: 0;
	bool is_new = !lookup_terms_exist(t);
	if (is_new)
		txn_put(t, TABLE_DEVICES, (struct span){ mark_key, DEVICE_KEY },
			(struct span){ mark_key, 1 });
	for (unsigned i = 0; i < keys; i++)
		is_new |= add_to_lot_row(t, key[i], at);
	return is_new;
}

/* --- from a device to its lists --- */

static bool is_arrival_in_lot(const Trac__Event *e)
{
	return e->lot
	       && (e->body_case == TRAC__EVENT__BODY_RECEIVED
		   || e->body_case == TRAC__EVENT__BODY_COLLECTED
		   || e->body_case == TRAC__EVENT__BODY_RETURNED);
}

/* A position can be outdated, because logs are cut and entries are redacted. */
static void show_lot_row(struct closure *c, struct txn *t, const uint8_t key[DEVICE_KEY],
			 const char *lot)
{
	uint8_t row[LOT_ANNOUNCEMENTS_MAX][ENTRY_KEY_SIZE];
	const unsigned count = read_lot_row(t, key, row);
	for (unsigned i = 0; i < count; i++) {
		const struct position at = { get_u24(row[i]), get_u40(row[i] + 3) };
		Trac__Event *e = at.index < log_size(t, at.log) ? closure_read(c, t, at) : NULL;
		if (e && event_announces_lot(e) && strcmp(e->lot, lot) == 0)
			closure_show(c, at, e);
		else
			unpack_free(e);
	}
}

void closure_add_lots(struct closure *c, struct index *x, struct txn *t)
{
	const unsigned count = c->count;
	for (unsigned i = 0; i < count && !c->cut; i++) {
		const Trac__Event *e = c->tied[i].event;
		uint8_t key[2][DEVICE_KEY];
		if (c->tied[i].shown || !is_arrival_in_lot(e) || !lookup_terms_exist(t))
			continue;
		for (unsigned k = find_lot_keys(x, t, e, c->tied[i].at.log, key); k-- > 0;)
			show_lot_row(c, t, key[k], e->lot);
	}
	if (c->count > count)
		closure_run(c, x, t); /* This adds their corrections. */
}

/* Returns true for an announcement of devices that the closure has only because of its terms. */
static bool is_read_for_terms(const Trac__Event *e)
{
	if (e->body_case != TRAC__EVENT__BODY_DONATION_ANNOUNCED || event_announces_lot(e))
		return false;
	if (event_sensitivity(e) <= TRAC__SENSITIVITY__STANDARD)
		return lookup_is_list_with_terms(e);
	Trac__Event standard = *e;
	Trac__DonationAnnounced body = *e->donation_announced;
	body.sensitivity = TRAC__SENSITIVITY__STANDARD;
	standard.donation_announced = &body;
	return event_is_mere_announcement(&standard);
}

/* The event lies in one arena, so its fields need not be freed. */
static void keep_only_terms(Trac__Event *e)
{
	Trac__DonationAnnounced *b = e->donation_announced;
	const Trac__DonationAnnounced stated = *b;
	trac__donation_announced__init(b);
	b->has_sensitivity = stated.has_sensitivity;
	b->sensitivity = stated.sensitivity;
	b->n_announced = stated.n_announced;
	b->announced = stated.announced;
	b->donor = e->agreement ? stated.donor : NULL; /* An agreement is for one donor's gift. */
	e->lot = NULL;
}

static bool is_wanted_value(const void *closure, const char *value)
{
	const struct closure *c = closure;
	for (unsigned i = 0; i < c->wanted_count; i++) {
		if (strcmp(c->wanted[i].ident.value, value) == 0)
			return true;
	}
	return false;
}

static void show_lists(struct closure *c, struct index *x, struct txn *t, const char *value)
{
	const uint64_t prefix = key_prefix(index_store(x), KEY_ANNOUNCED, value, strlen(value));
	struct candidates found;
	struct position at;
	candidates_begin(&found, x, t, KEY_ANNOUNCED, prefix, 0);
	while (c->looks > 0 && !c->cut && candidates_next(&found, &at)) {
		Trac__Event *e = closure_read(c, t, at);
		c->looks--;
		if (!e || !lookup_is_list_with_terms(e)) {
			unpack_free(e);
			continue;
		}
		event_narrow_list(e, is_wanted_value, c);
		closure_show(c, at, e);
	}
	c->cut = c->cut || found.cut || c->looks == 0;
	candidates_end(&found);
}

void closure_add_terms(struct closure *c, struct index *x, struct txn *t, bool with_lists)
{
	const unsigned count = c->count;
	for (unsigned i = 0; with_lists && i < c->wanted_count; i++) {
		if (c->wanted[i].joins && !c->wanted[i].is_shared)
			show_lists(c, x, t, c->wanted[i].ident.value);
	}
	if (c->count > count)
		closure_run(c, x, t); /* This adds their corrections. */
	if (with_lists)
		closure_add_lots(c, x, t);
	for (unsigned i = 0; i < c->count; i++) {
		if (is_read_for_terms(c->tied[i].event))
			keep_only_terms(c->tied[i].event);
	}
}

/* --- from a list to its devices --- */

Trac__Event *lookup_terms_find(struct index *x, struct txn *t, struct position *at)
{
	Trac__Event *e = event_at(t, *at);
	for (unsigned i = 0; e && e->body_case == TRAC__EVENT__BODY_CORRECTED; i++) {
		const ProtobufCBinaryData *id = &e->corrected->target;
		const bool has_target = i < CORRECTIONS_MAX && id->len == EVENT_ID_SIZE
					&& index_find(x, t, KEY_EVENT, id->data, id->len, at, 1);
		unpack_free(e);
		e = has_target ? event_at(t, *at) : NULL;
	}
	if (e && lookup_is_list_with_terms(e))
		return e;
	unpack_free(e);
	return NULL;
}

struct listed_walk {
	struct index *index;
	struct txn *txn;
	listed_visit *visit;
	void *ctx;
	int rc;
};

static int visit_listed(void *ctx, const struct ident *id, enum mention how)
{
	struct listed_walk *w = ctx;
	struct position at[VISITS_MAX] = { 0 };
	if (how != MENTION_ANNOUNCED)
		return 0;
	const unsigned count = index_find(w->index, w->txn, KEY_VALUE, id->value, strlen(id->value),
					  at, VISITS_MAX);
	for (unsigned i = 0; w->rc == 0 && i < count && i < VISITS_MAX && at[i].log; i++)
		w->rc = w->visit(w->ctx, at[i]);
	return w->rc;
}

static void visit_lot(struct listed_walk *w, const char *lot)
{
	char name[TEXT_MAX + 1];
	struct candidates found;
	struct position at;
	ident_scope(lot, name);
	const uint64_t prefix = key_prefix(index_store(w->index), KEY_LOT, name, strlen(name));
	candidates_begin(&found, w->index, w->txn, KEY_LOT, prefix, 0);
	found.left = LOOKUP_WIDE_EVENTS_MAX;
	while (w->rc == 0 && candidates_next(&found, &at))
		w->rc = w->visit(w->ctx, at);
	candidates_end(&found);
}

int lookup_terms_visit(struct index *x, struct txn *t, const Trac__Event *list, uint32_t log,
		       listed_visit *visit, void *ctx)
{
	struct listed_walk w = { x, t, visit, ctx, 0 };
	if (event_announces_lot(list))
		visit_lot(&w, list->lot);
	else
		entry_mentions(list, t, log, visit_listed, &w);
	return w.rc;
}
