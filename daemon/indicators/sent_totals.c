/* Reads and writes the totals of households in this node's log. */
#include <stdlib.h>
#include <string.h>

#include "daemon/common/random.h"
#include "daemon/indicators/internal.h"
#include "proto/base/array.h"
#include "proto/calendar/month.h"
#include "proto/wire/unpack.h"
#include "store/log/entries.h"

/* The padding hides how many rows a total has. */
#define PAD 1024

#define SALT_SIZE 16

/* Releases up to 2.0.0 numbered the totals of each month, and those of the rest of each year. */
struct series {
	enum { SERIES_OF_MONTH, SERIES_OF_YEAR, SERIES_OF_ALL } kind;
	unsigned month;
};

/* Only this node can make these ids. The totals of a series have the numbers 0, 1, 2 and so on. */
static void make_id(const struct indicators *self, struct series s, unsigned number,
		    uint8_t id[EVENT_ID_SIZE])
{
	uint8_t in[16] = { s.kind }, out[HMAC_SIZE];
	put_u32(in + 4, s.month);
	put_u32(in + 8, number);
	keys_hash(self->keys, 's', in, out);
	memcpy(id, out, EVENT_ID_SIZE);
}

static bool find_total(struct indicators *self, struct txn *t, struct series s, unsigned number,
		       struct position *at)
{
	uint8_t id[EVENT_ID_SIZE];
	make_id(self, s, number, id);
	return recipients_find_event(self->privatedb, t, id, at);
}

bool sent_assumes_department(struct indicators *self, struct txn *t, unsigned month)
{
	struct position at;
	if (!find_total(self, t, (struct series){ SERIES_OF_MONTH, month }, 0, &at))
		return true;
	Trac__Event *e = event_stored(t, at);
	const bool assumes = e && e->hand_overs && e->hand_overs->placed;
	unpack_free(e);
	return assumes;
}

void sent_hash_readers(const struct indicators *self, struct hash *out)
{
	struct buffer b;
	buffer_init(&b, MEMBERS_MAX * LINK_KEY_SIZE);
	for (unsigned i = 0; i < registry_count(self->registry); i++) {
		const struct member *m = registry_member(self->registry, i);
		if (segment_is_for(m, SEGMENT_HUBS))
			write_bytes(&b, m->link_key, LINK_KEY_SIZE);
	}
	hash_bytes(b.data, b.used, out);
	buffer_clear(&b);
}

/* --- reading --- */

uint64_t sent_rank(const struct indicators *self, struct position at)
{
	const struct member *me = registry_by_name(self->registry, self->settings->member);
	/* All entries of earlier logs precede the present one. */
	return entry_rank(me ? me->epoch : 1, at.log == self->own->number ? at.index : 0);
}

bool sent_lacks_readers(const struct indicators *self, const Trac__HandOvers *total)
{
	struct hash readers;
	sent_hash_readers(self, &readers);
	return total->readers.len != HASH_SIZE
	       || memcmp(total->readers.data, readers.b, HASH_SIZE) != 0;
}

/* Returns the length of the series. */
static unsigned read_series(struct indicators *self, struct txn *t, struct series s,
			    struct sent_totals *out)
{
	unsigned number = 0;
	for (struct position at; find_total(self, t, s, number, &at); number++) {
		Trac__Event *e = event_stored(t, at);
		if (!e || !e->hand_overs || recipients_is_withdrawn(self->privatedb, t, e)) {
			unpack_free(e);
			continue;
		}
		if (!e->hand_overs->has_until)
			e->hand_overs->until = sent_rank(self, at);
		ARRAY_MORE(out->event, out->count, out->room);
		out->event[out->count++] = e;
	}
	return number;
}

void sent_read(struct indicators *self, struct txn *t, unsigned first_month, unsigned last_month,
	       struct sent_totals *out)
{
	for (unsigned month = first_month / 12 * 12; month / 12 <= last_month / 12; month++) {
		read_series(self, t, (struct series){ SERIES_OF_MONTH, month }, out);
		if (month % 12 == 11)
			read_series(self, t, (struct series){ SERIES_OF_YEAR, month }, out);
	}
	out->next = read_series(self, t, (struct series){ SERIES_OF_ALL, 0 }, out);
}

void sent_clear(struct sent_totals *s)
{
	for (unsigned i = 0; i < s->count; i++)
		unpack_free(s->event[i]);
	free((void *)s->event);
	*s = (struct sent_totals){ 0 };
}

/* --- writing --- */

struct sending sending_begin(struct indicators *self, const struct sent_totals *sent)
{
	return (struct sending){ self, sent->next, .entries.max = SIZE_MAX };
}

static int add_entry(struct sending *s, Trac__Event *e, struct fault *f)
{
	struct buffer packed = { .max = ENTRY_SIZE_MAX };
	const int rc = record_pack_own_event(s->indicators->record, e, &packed, f);
	write_span(&s->entries, (struct span){ packed.data, packed.used });
	s->count++;
	buffer_clear(&packed);
	return rc;
}

int sending_withdraw(struct sending *s, const Trac__Event *total, struct fault *f)
{
	Trac__Event e = TRAC__EVENT__INIT;
	Trac__Corrected wrong = TRAC__CORRECTED__INIT;
	wrong.has_target = wrong.has_reason = true;
	wrong.target = total->id;
	wrong.reason = TRAC__CORRECTION_REASON__INCORRECT_DATA;
	e.body_case = TRAC__EVENT__BODY_CORRECTED;
	e.corrected = &wrong;
	return add_entry(s, &e, f);
}

/* The workshop can open its own total again, which it needs to repeat it for a new hub. */
static void derive_key(const struct sending *s, const uint8_t salt[SALT_SIZE],
		       uint8_t key[LOCK_KEY_SIZE])
{
	static_assert(LOCK_KEY_SIZE == HMAC_SIZE, "a hash is a key");
	keys_hash(s->indicators->keys, 'T', salt, key);
}

static int add_sealed(struct sending *s, Trac__HandOvers total, struct span body, struct fault *f)
{
	struct buffer sealed = { .max = SEGMENT_BYTES_MAX };
	uint8_t id[EVENT_ID_SIZE], salt[SALT_SIZE], key[LOCK_KEY_SIZE];
	Trac__Event e = TRAC__EVENT__INIT;
	struct hash readers;
	random_bytes(salt, sizeof salt);
	derive_key(s, salt, key);
	int rc = segment_seal_with(s->indicators->replication, SEGMENT_HUBS, key, body, &sealed, f);
	explicit_bzero(key, sizeof key);
	sent_hash_readers(s->indicators, &readers);
	make_id(s->indicators, (struct series){ SERIES_OF_ALL, 0 }, s->number++, id);
	total.has_total = total.has_salt = total.has_readers = e.has_id = true;
	total.total = (ProtobufCBinaryData){ sealed.used, sealed.data };
	total.salt = (ProtobufCBinaryData){ SALT_SIZE, salt };
	total.readers = (ProtobufCBinaryData){ HASH_SIZE, readers.b };
	e.id = (ProtobufCBinaryData){ EVENT_ID_SIZE, id };
	e.hand_overs = &total;
	if (rc == 0)
		rc = add_entry(s, &e, f);
	buffer_clear(&sealed);
	return rc;
}

int sending_add_total(struct sending *s, Trac__HandOvers header, struct total *sums,
		      struct fault *f)
{
	struct buffer body = { .max = SEGMENT_BODY_MAX };
	write_u32(&body, 0);
	total_write(sums, &header, &body);
	put_u32(body.data, (uint32_t)(body.used - 4));
	while (body.used % PAD && !body.failed)
		write_u8(&body, 0);
	const int rc = add_sealed(s, header, (struct span){ body.data, body.used }, f);
	buffer_clear(&body);
	return rc;
}

int sending_repeat(struct sending *s, const Trac__Event *total, struct fault *f)
{
	const Trac__HandOvers *old = total->hand_overs;
	struct buffer body = { .max = SEGMENT_BODY_MAX };
	uint8_t key[LOCK_KEY_SIZE];
	int rc = 0;
	if (old->salt.len != SALT_SIZE)
		return 0;
	derive_key(s, old->salt.data, key);
	if (segment_open_with(key, (struct span){ old->total.data, old->total.len }, &body) == 0)
		rc = sending_withdraw(s, total, f) < 0
			     ? -1
			     : add_sealed(s, *old, (struct span){ body.data, body.used }, f);
	explicit_bzero(key, sizeof key);
	buffer_clear(&body);
	return rc;
}

int sending_end(struct sending *s, int rc, struct fault *f)
{
	struct span *entry = calloc(s->count + 1, sizeof *entry);
	struct reader r;
	reader_init(&r, s->entries.data, s->entries.used);
	for (unsigned i = 0; i < s->count; i++)
		entry[i] = read_span(&r, ENTRY_SIZE_MAX);
	if (rc == 0 && s->count > 0)
		rc = record_own_entries(s->indicators->record, entry, s->count, f);
	free(entry);
	buffer_clear(&s->entries);
	return rc;
}
