/* Makes events about households coarse. */
#include "cli/core/recording/household.h"

#include <string.h>
#include <unistd.h>

#include "cli/core/provenance/provenance.h"
#include "cli/core/recording/internal.h"
#include "proto/calendar/civil.h"
#include "proto/calendar/commune.h"

/* A day alone is its noon: fields_event() */
#define NOON_MS (DAY_MS / 2)

static bool household_may(const struct kind *k)
{
	return k
	       && (k->tag == TRAC__EVENT__BODY_MADE_AVAILABLE
		   || k->tag == TRAC__EVENT__BODY_RETURNED
		   || k->tag == TRAC__EVENT__BODY_TRAINING_GIVEN);
}

void household_id(const struct kind *k, uint8_t id[EVENT_ID_SIZE])
{
	/* The first 48 bits are milliseconds; the version follows, and 12 bits of chance, which all
	 * of a batch share. These come from the rest of the id: the index finds events by its first
	 * half, which would be that of many. */
	const uint64_t head = get_u64(id), ms = head >> 16;
	const uint64_t mixed = get_u64(id + 8) * UINT64_C(0x9e3779b97f4a7c15) >> 52;
	if (household_may(k))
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

/* Returns the time of the last event about the device between these times, or else an earlier one.
 * A node that has no member log yet refuses the question: if there may be such an event, the order
 * goes first, and the time stays. */
static int64_t last_ms(struct batch *b, const char *device, int64_t from_ms, int64_t to_ms)
{
	struct history h = { 0 };
	struct fault ignored; /* A lost connection also fails the send. */
	int64_t last = from_ms - 1;
	if (histories_prepare(b, device, false, &ignored) < 0)
		last = identifier_is_known(&b->client, device) ? to_ms - 1 : last;
	if (histories_add_waiting(b, b->count, &ignored) == 0)
		event_set_collect(&b->queue->events, device, EVENT_SET_ALL, &h);
	for (unsigned i = 0; i < h.count; i++) {
		const int64_t ms = h.input[i].event->time_ms;
		last = ms > last && ms <= to_ms ? ms : last;
	}
	history_clear(&h);
	return last;
}

static void hide_time(struct batch *b, Trac__Event *e)
{
	const int64_t ms = e->time_ms;
	/* days are cut where the workshop is, whatever zone was given */
	const int zone = commune_zone(b->commune, ms, e->zone_minutes);
	const int64_t day = ms - (ms + zone * INT64_C(60000)) % DAY_MS;
	/* On the day when summer time begins, midnight still had the winter offset. */
	const int gained = zone - commune_zone(b->commune, day, e->zone_minutes);
	if (ms != day + NOON_MS) {
		e->time_ms = gained > 0 ? day + gained * INT64_C(60000) : day;
		/* The answer about a serial number that many phones share may omit this phone. */
		for (size_t i = 0; i < e->n_device; i++)
			e->time_ms = last_ms(b, e->device[i]->value, e->time_ms, ms) + 1;
	}
	e->zone_minutes = zone;
	/* who records it on the day itself says when it was */
	if (e->recorded_ms - day < DAY_MS)
		e->recorded_ms = e->time_ms;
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

int household_hide(struct batch *b, Trac__Event *e, struct fault *f)
{
	const int64_t now_ms = e->recorded_ms;
	if (!is_about_household(e))
		return 0;
	if (batch_derive_ids(b, f) < 0)
		return -1;
	hide_time(b, e);
	if (*b->commune)
		e->commune = b->commune;
	if (e->n_device && now_ms - e->time_ms < RECENT_MS) {
		const struct busy_device busy = { hash_text(e->device[0]->value),
						  now_ms + HIDDEN_GAP_MS };
		write_bytes(&b->queue->busy_devices, &busy, sizeof busy);
	}
	return 0;
}
