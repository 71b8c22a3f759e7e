/* Finds the events that a lookup asks for: about a device, a list of devices, a lot, a donor or a
 * watch. */
#include <stdlib.h>
#include <string.h>

#include "daemon/query/internal.h"
#include "proto/base/array.h"
#include "proto/donation/donation.h"
#include "proto/members/member.h"
#include "proto/redaction/serial_code.h"
#include "proto/wire/unpack.h"
#include "store/index/index.h"

/* Part of a wide bundle that is reserved for the member log and other data: a registry of 4,096
 * members takes 2 MiB. */
#define WIDE_RESERVE (8 * 1024 * 1024)

static int find_wide(struct queries *self, struct txn *t, struct wide_query q, struct found *found,
		     struct fault *f)
{
	const char *name = q.name;
	q.bytes_max = BUNDLE_WIDE_BYTES_MAX - WIDE_RESERVE;
	if (name[0] == '\0' || strlen(name) > TEXT_MAX)
		return fault_set(f, FAULT_INPUT,
				 "the name of the lot, donor or watchlist must "
				 "have 1 to %d bytes",
				 TEXT_MAX);
	return lookup_wide(ledger_index(self->ledger), t, &q, found, f);
}

static int find_watched(struct queries *self, struct txn *t, const Trac__LookupRequest *q,
			const char *name, struct found *found, struct fault *f)
{
	struct wide_query wide = {
		.scope = WIDE_WATCH,
		.name = name,
		.watch = watch_by_name(name),
		.newest = q->own_newest,
		.author = self->settings->member,
		.registry = self->registry,
		.oldest = q->oldest,
		.from_ms = q->from_ms,
	};
	if (!wide.watch)
		return fault_set(f, FAULT_INPUT,
				 "'%.64s' is not a watchlist. Choose limbo "
				 "(devices sent but not received), alarm (devices "
				 "with an alarm), disk (loose disks that still "
				 "hold data) or dispute",
				 name);
	wide.recipient = q->recipient ? registry_by_name(self->registry, q->recipient) : NULL;
	if (q->recipient && !wide.recipient)
		return fault_set(f, FAULT_ABSENT, "there is no member \"%.64s\"", q->recipient);
	return find_wide(self, t, wide, found, f);
}

/* Adds the events of one more device. */
static int add_one(struct found *all, const struct found *one, struct fault *f)
{
	struct position *more;
	if (one->count > LOOKUP_WIDE_EVENTS_MAX - all->count)
		return fault_set(f, FAULT_LIMIT,
				 "these devices have more than %d events. Look up "
				 "fewer devices at once",
				 LOOKUP_WIDE_EVENTS_MAX);
	more = realloc(all->at, (all->count + one->count + 1) * sizeof *more);
	all->at = more;
	for (unsigned i = 0; i < one->count; i++)
		all->at[all->count++] = one->at[i];
	all->cut = all->cut || one->cut;
	return 0;
}

/* Orders the events and keeps each once: one may be about several devices. */
static void sort_once(struct found *all)
{
	if (all->count > 1)
		all->count = array_sort_unique(all->at, all->count, sizeof *all->at,
					       position_compare);
}

/* Adds the events that have a code as an identifier. */
static int add_coded(struct queries *self, struct txn *t, const struct alias *code,
		     struct found *found, struct fault *f)
{
	struct found coded = { 0 };
	if (!ledger_has_identifier(self->ledger, t, code->text))
		return 0;
	int rc = lookup_text(ledger_index(self->ledger), t, code->text, &coded, f);
	if (rc == 0)
		rc = add_one(found, &coded, f);
	sort_once(found);
	free(coded.at);
	return rc;
}

/* Finds an identifier and its shared codes. Failing that, it looks for a redacted one: the node
 * that erased it, and the hub that confirmed this, know it by a keyed hash. */
static int find_named(struct queries *self, struct txn *t, const char *query, struct found *found,
		      struct fault *f)
{
	char value[TEXT_MAX + 1];
	struct serial_readings serial;
	struct alias alias;
	int rc = lookup_text(ledger_index(self->ledger), t, query, found, f);
	serial_readings(query, &serial);
	for (unsigned i = 0; rc == 0 && i < serial.count; i++)
		rc = add_coded(self, t, &serial.code[i], found, f);
	if (rc < 0 || found->count > 0 || strlen(query) > TEXT_MAX)
		return rc;
	ident_query(query, value);
	for (unsigned i = 0; rc == 0 && i <= serial.count; i++) {
		keys_make_alias(self->keys, i < serial.count ? serial.code[i].text : value, &alias);
		rc = add_coded(self, t, &alias, found, f);
	}
	return rc;
}

static int find_one(struct queries *self, struct txn *t, const char *query, struct found *found,
		    struct fault *f)
{
	uint64_t index;
	if (!ledger_find_held(self->ledger, query, &index))
		return find_named(self, t, query, found, f);
	*found = (struct found){ .count = 1, .at = malloc(sizeof *found->at) };
	found->at[0] = (struct position){ self->own->holding_log, index };
	return 0;
}

static int find_list(struct queries *self, struct txn *t, const Trac__LookupRequest *q,
		     struct found *found, struct fault *f)
{
	int rc = 0;
	*found = (struct found){ 0 };
	if (q->n_device == 0 || q->n_device > LOOKUP_LIST_MAX || q->n_device_code > q->n_device)
		return fault_set(f, FAULT_INPUT, "a lookup accepts 1 to %d devices, not %zu",
				 LOOKUP_LIST_MAX, q->n_device);
	for (size_t i = 0; i < q->n_device + q->n_device_code && rc == 0; i++) {
		const char *text = i < q->n_device ? q->device[i] : q->device_code[i - q->n_device];
		struct found one = { 0 };

		rc = find_one(self, t, text, &one, f);
		if (rc == 0)
			rc = add_one(found, &one, f);
		free(one.at);
	}
	sort_once(found);
	return rc;
}

/* --- receipts --- */

/* The most versions of one cited event that are looked up. */
#define VERSIONS_MAX 32

uint32_t query_find_log(const struct queries *self, struct txn *t, const char *member,
			unsigned epoch)
{
	char origin[ORIGIN_MAX + 1];
	epoch_origin(self->settings->network, member, epoch, origin);
	return log_find(t, origin);
}

/* Returns the epoch in which a member has recorded an id, or 0. */
static unsigned find_id(struct queries *self, struct txn *t, const struct member *m,
			const uint8_t *id, struct position *at)
{
	for (unsigned epoch = m ? m->epoch : 0; epoch > 0; epoch--) {
		at->log = query_find_log(self, t, m->name, epoch);
		if (at->log && index_event(ledger_index(self->ledger), t, at->log, id, &at->index))
			return epoch;
	}
	return 0;
}

int query_find_reference(struct queries *self, const char *member, const uint8_t id[EVENT_ID_SIZE],
			 char out[REFERENCE_MAX], struct fault *f)
{
	struct position at;
	struct txn *t = txn_begin(self->store, false, f);
	if (!t)
		return -1;
	const unsigned epoch = find_id(self, t, registry_by_name(self->registry, member), id, &at);
	txn_abort(t);
	if (epoch)
		member_reference(member, epoch, at.index, out);
	return epoch > 0;
}

/* Appends the ids by which the author has replaced an event, even if that was undone. */
static void list_replacements(struct queries *self, struct txn *t, const struct member *author,
			      const uint8_t *id, struct buffer *ids)
{
	struct position at[VERSIONS_MAX];
	const unsigned count = index_find(ledger_index(self->ledger), t, KEY_TARGET, id,
					  EVENT_ID_SIZE, at, VERSIONS_MAX);
	ids->failed |= count > VERSIONS_MAX;
	for (unsigned i = 0; !ids->failed && i < count; i++) {
		Trac__Event *e = event_at(t, at[i]);
		if (e && log_author(self->registry, t, at[i].log) == author
		    && e->corrected->replacement.len == EVENT_ID_SIZE)
			write_bytes(ids, e->corrected->replacement.data, EVENT_ID_SIZE);
		unpack_free(e);
	}
}

/* Adds the device of each version of the event that a line cites. */
static int add_cited(struct queries *self, struct txn *t, const struct member *author,
		     const ProtobufCBinaryData *line, struct found *found, struct fault *f)
{
	struct index *index = ledger_index(self->ledger);
	struct buffer ids = { .max = (size_t)VERSIONS_MAX * EVENT_ID_SIZE };
	struct position at;
	int rc = 0;
	if (line->len >= EVENT_ID_SIZE)
		write_bytes(&ids, line->data, EVENT_ID_SIZE);
	for (size_t next = 0; rc == 0 && next < ids.used; next += EVENT_ID_SIZE) {
		struct found one = { 0 };
		Trac__Event *e = find_id(self, t, author, ids.data + next, &at) ? event_at(t, at)
										: NULL;
		if (!e)
			continue;
		const Trac__Identifier *listed = receipt_find_listed(line, e);
		if (listed && listed->value)
			rc = lookup_text(index, t, listed->value, &one, f);
		else
			lookup_entry(index, t, at, &one);
		if (rc == 0)
			rc = add_one(found, &one, f);
		list_replacements(self, t, author, e->id.data, &ids);
		free(one.at);
		unpack_free(e);
	}
	found->cut |= ids.failed;
	buffer_clear(&ids);
	return rc;
}

/* Finds nothing unless the reference is that of a receipt. */
static int find_receipt(struct queries *self, struct txn *t, const char *reference,
			struct found *found, struct fault *f)
{
	int rc = find_one(self, t, reference, found, f);
	bool has_receipt = false;
	for (unsigned i = 0; rc == 0 && !has_receipt && i < found->count; i++) {
		const struct member *author = log_author(self->registry, t, found->at[i].log);
		Trac__Event *e = event_at(t, found->at[i]);
		has_receipt = e && e->body_case == TRAC__EVENT__BODY_RECEIPT_ISSUED;
		const size_t lines = has_receipt ? e->receipt_issued->n_receipt_line : 0;
		for (size_t k = 0; rc == 0 && !found->cut && k < lines && k < EVENT_LIST_MAX; k++)
			rc = add_cited(self, t, author, &e->receipt_issued->receipt_line[k], found,
				       f);
		unpack_free(e);
	}
	if (!has_receipt)
		found->count = 0;
	sort_once(found);
	return rc;
}

/* --- any lookup --- */

static int find_asked(struct queries *self, struct txn *t, const Trac__LookupRequest *q,
		      const char *query, struct found *found, struct fault *f)
{
	if (!q->has_scope)
		return find_one(self, t, query, found, f);
	switch (q->scope) {
	case TRAC__LOOKUP_SCOPE__LOOKUP_DEVICE:
		return find_one(self, t, query, found, f);
	case TRAC__LOOKUP_SCOPE__LOOKUP_LOT:
		return find_wide(self, t, (struct wide_query){ .scope = WIDE_LOT, .name = query },
				 found, f);
	case TRAC__LOOKUP_SCOPE__LOOKUP_DONOR:
		return find_wide(self, t,
				 (struct wide_query){
					 .scope = WIDE_DONOR, .name = query, .year = q->year },
				 found, f);
	case TRAC__LOOKUP_SCOPE__LOOKUP_WATCH:
		return find_watched(self, t, q, query, found, f);
	case TRAC__LOOKUP_SCOPE__LOOKUP_LIST:
		return find_list(self, t, q, found, f);
	case TRAC__LOOKUP_SCOPE__LOOKUP_RECEIPT:
		return find_receipt(self, t, query, found, f);
	case _TRAC__LOOKUP_SCOPE_IS_INT_SIZE:
		break;
	}
	return fault_set(f, FAULT_PROTOCOL,
			 "this tracd does not know this kind of lookup. If trac "
			 "was updated, restart tracd");
}

int query_find_events(struct queries *self, struct txn *t, const Trac__LookupRequest *q,
		      const char *query, struct found *found, struct fault *f)
{
	struct found coded = { 0 };
	int rc = find_asked(self, t, q, query, found, f);
	if (rc < 0 || !q->code)
		return rc;
	rc = find_asked(self, t, q, q->code, &coded, f);
	if (rc == 0)
		rc = add_one(found, &coded, f);
	sort_once(found);
	free(coded.at);
	return rc;
}
