/* Makes events about households coarse. */
#include "cli/core/recording/household.h"

#include <string.h>
#include <unistd.h>

#include "cli/core/provenance/provenance.h"
#include "cli/core/recording/internal.h"
#include "proto/calendar/commune.h"
#include "proto/event/event.h"
#include "proto/wire/unpack.h"

#define DAY_MS INT64_C(86400000)
/* A day alone is its noon: fields_event() */
#define NOON_MS (DAY_MS / 2)

bool household_may(const struct fields *l)
{
	const char *name = fields_value(l, "kind");
	const struct kind *k = name ? kind_by_name(name) : NULL;
	return k
	       && (k->tag == TRAC__EVENT__BODY_MADE_AVAILABLE
		   || k->tag == TRAC__EVENT__BODY_RETURNED
		   || k->tag == TRAC__EVENT__BODY_TRAINING_GIVEN);
}

void household_id(const struct fields *l, uint8_t id[EVENT_ID_SIZE])
{
	/* The first 48 bits are milliseconds; the version follows, and 12 bits of chance, which all
	 * of a batch share. These come from the rest of the id: the index finds events by its first
	 * half, which would be that of many. */
	const uint64_t head = get_u64(id), ms = head >> 16;
	const uint64_t mixed = get_u64(id + 8) * UINT64_C(0x9e3779b97f4a7c15) >> 52;
	if (household_may(l))
		put_u64(id, (ms - ms % DAY_MS) << 16 | (head & 0xf000) | mixed);
}

static bool is_about_household(const Trac__Event *e)
{
	if (e->body_case == TRAC__EVENT__BODY_MADE_AVAILABLE)
		return e->made_available->recipient_type == TRAC__RECIPIENT_TYPE__FINAL_USER;
	return e->body_case == TRAC__EVENT__BODY_RETURNED
	       || (e->body_case == TRAC__EVENT__BODY_TRAINING_GIVEN
		   && e->training_given->has_commitment);
}

const char *household_device(const struct fields *l)
{
	for (unsigned i = 0; i < l->count; i++) {
		if (word_value(&trac__identifier_kind__descriptor, l->at[i].name) > 0)
			return l->at[i].value;
	}
	return NULL;
}

/* The time of the last event of a log within these times, if it is later than last. */
static int64_t later_ms(const Trac__ProvedLog *log, int64_t last, int64_t to_ms)
{
	struct fault ignored;
	for (size_t i = 0; i < log->n_entry; i++) {
		const ProtobufCBinaryData *bytes = &log->entry[i]->bytes;
		Trac__Event *e = event_open((struct span){ bytes->data, bytes->len }, &ignored);
		if (e && e->time_ms > last && e->time_ms <= to_ms)
			last = e->time_ms;
		unpack_free(e);
	}
	return last;
}

/* Like later_ms(), for the events that tracd does not have yet. */
static int64_t later_unsent_ms(struct batch *b, const char *device, int64_t last, int64_t to_ms)
{
	struct history h;
	struct fault ignored;
	event_set_collect(&b->queue->events, device, EVENT_SET_ALL, &h, &ignored);
	for (unsigned i = 0; i < h.count; i++) {
		const int64_t ms = h.input[i].event->time_ms;
		last = ms > last && ms <= to_ms ? ms : last;
	}
	history_clear(&h);
	return last;
}

/* The time of the last event about the device between these times, by what this node holds; before
 * from_ms: there is none. A node that has no member log yet refuses the question, and so does a
 * tracd of an earlier version: if there may be one, the order goes first, and the time stays. */
static int64_t last_ms(struct batch *b, const char *device, int64_t from_ms, int64_t to_ms)
{
	Trac__LookupRequest lookup = TRAC__LOOKUP_REQUEST__INIT;
	struct query k;
	int64_t last = from_ms - 1;
	struct fault ignored;
	if (!device || b->client.fd < 0)
		return last;
	lookup.query = (char *)device;
	lookup.has_here = lookup.here = true;
	if (query_fetch(&k, &b->client, &lookup, &ignored) < 0)
		last = identifier_is_known(&b->client, device) ? to_ms - 1 : last;
	else
		for (size_t i = 0; i < k.view.bundle.message->n_log; i++)
			last = later_ms(k.view.bundle.message->log[i], last, to_ms);
	query_clear(&k);
	return later_unsent_ms(b, device, last, to_ms);
}

/* Returns 1, or -1. */
static int hide_time(struct batch *b, const struct fields *l, const Trac__Event *e,
		     struct defaults *d, struct fault *f)
{
	const char *device = household_device(l);
	const int64_t ms = e->time_ms;
	/* days are cut where the workshop is, whatever zone was given */
	d->zone_minutes = commune_zone(b->commune, ms, e->zone_minutes);
	const int64_t day = ms - (ms + d->zone_minutes * INT64_C(60000)) % DAY_MS;
	const bool is_day = ms == day + NOON_MS;
	if (!is_day && (waiting_derive_ids(b, f) < 0 || waiting_index(b, b->count, f) < 0))
		return -1;
	/* On the day when summer time begins, midnight still had the winter offset. */
	const int gained = d->zone_minutes - commune_zone(b->commune, day, e->zone_minutes);
	const int64_t start = gained > 0 ? day + gained * INT64_C(60000) : day;
	d->coarse = true;
	d->time_ms = is_day ? ms : last_ms(b, device, start, ms) + 1;
	/* The answer about a serial number that many phones share may omit this phone. */
	const char *imei = fields_value(l, "imei");
	if (!is_day && imei && imei != device)
		d->time_ms = last_ms(b, imei, d->time_ms, ms) + 1;
	/* who records it on the day itself says when it was */
	d->recorded_ms = d->now_ms - day < DAY_MS ? d->time_ms : d->now_ms;
	return 1;
}

/* A history places an event with a hidden time 3 ms after the one before it (day_order.c). The next
 * event of that device must be later, although a batch may build it within the same millisecond. */
#define HIDDEN_GAP_MS 4
#define RECENT_MS 1000

struct busy_device {
	uint64_t hash;
	int64_t until_ms;
};

int64_t household_next_ms(struct batch *b, const struct fields *l, int64_t now_ms)
{
	struct buffer *all = &b->queue->busy_devices;
	struct busy_device *one = (struct busy_device *)all->data;
	const char *device = all->used ? household_device(l) : NULL;
	int64_t ms = now_ms;
	size_t kept = 0;
	if (!device)
		return ms;
	for (size_t i = 0; i < all->used / sizeof *one; i++) {
		if (one[i].until_ms > ms && one[i].hash == hash_text(device))
			ms = one[i].until_ms;
		if (one[i].until_ms > now_ms)
			one[kept++] = one[i];
	}
	all->used = kept * sizeof *one;
	if (ms > now_ms)
		usleep(HIDDEN_GAP_MS * 1000);
	return ms;
}

int household_hide(struct batch *b, const struct fields *l, struct span tried, struct defaults *d,
		   struct fault *f)
{
	struct fault ignored;
	Trac__Event *e = event_open(tried, &ignored);
	const int rc = e && is_about_household(e) ? hide_time(b, l, e, d, f) : 0;
	unpack_free(e);
	if (rc > 0 && household_device(l) && d->now_ms - d->time_ms < RECENT_MS) {
		const struct busy_device busy = { hash_text(household_device(l)),
						  d->now_ms + HIDDEN_GAP_MS };
		write_bytes(&b->queue->busy_devices, &busy, sizeof busy);
	}
	return rc;
}

int household_hide_copy(struct batch *b, Trac__Event *copy, struct fault *f)
{
	struct field device = { "serial", event_lookup_key(copy) };
	struct defaults d = { .now_ms = copy->recorded_ms };
	if (!is_about_household(copy))
		return 0;
	if (hide_time(b, &(struct fields){ .count = 1, .at = &device }, copy, &d, f) < 0)
		return -1;
	copy->time_ms = d.time_ms;
	copy->recorded_ms = d.recorded_ms;
	copy->zone_minutes = d.zone_minutes;
	return 0;
}
