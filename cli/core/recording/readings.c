/* Keeps the topics that a batch has read, and one computed history for each device. */
#include "cli/core/recording/readings.h"

/* A caller may look at many devices without sending anything. */
#define KEPT_MAX 2048

static struct reading *reading_at(const struct readings *r, uint32_t reader)
{
	return (struct reading *)r->devices.data + reader;
}

static uint32_t reader_of(const struct readings *r, uint32_t item)
{
	return ((const uint32_t *)r->readers.data)[item];
}

static void discard(struct reading *one)
{
	history_clear(&one->history);
	*one = (struct reading){ .from = 1 };
}

void readings_drop(struct readings *r, uint32_t number)
{
	for (uint32_t i = 0; i < r->by_device.count; i++) {
		if (reading_at(r, i)->from > number)
			discard(reading_at(r, i));
	}
}

void readings_drop_all(struct readings *r)
{
	for (uint32_t i = 0; i < r->by_device.count; i++)
		discard(reading_at(r, i));
}

void readings_clear(struct readings *r)
{
	readings_drop_all(r);
	hashtable_clear(&r->by_device);
	hashtable_clear(&r->by_topic);
	buffer_clear(&r->devices);
	buffer_clear(&r->topics);
	buffer_clear(&r->readers);
}

uint32_t readings_find(struct readings *r, uint64_t device)
{
	const uint32_t reader = hashtable_find(&r->by_device, device);
	if (reader != HASHTABLE_END)
		return reader;
	if (r->by_device.count >= KEPT_MAX)
		discard(reading_at(r, r->by_device.count - KEPT_MAX));
	r->devices.max = SIZE_MAX / 2;
	write_bytes(&r->devices, &(struct reading){ .from = 1 }, sizeof(struct reading));
	hashtable_add(&r->by_device, device);
	return r->by_device.count - 1;
}

bool readings_get(const struct readings *r, uint32_t reader, uint32_t limit, struct history *out)
{
	const struct reading *one = reading_at(r, reader);
	const bool is_kept = one->from <= limit && limit <= one->until;
	*out = is_kept ? history_share(&one->history) : (struct history){};
	return is_kept;
}

void readings_keep(struct readings *r, uint32_t reader, struct reading computed)
{
	discard(reading_at(r, reader));
	computed.history = history_share(&computed.history);
	*reading_at(r, reader) = computed;
}

void readings_add_topic(struct readings *r, uint32_t reader, uint64_t topic)
{
	for (uint32_t i = hashtable_find(&r->by_topic, topic); i != HASHTABLE_END;
	     i = hashtable_next(&r->by_topic, i)) {
		if (reader == READER_NONE || reader_of(r, i) == reader)
			return;
	}
	r->topics.max = r->readers.max = SIZE_MAX / 2;
	write_bytes(&r->topics, &topic, sizeof topic);
	write_bytes(&r->readers, &reader, sizeof reader);
	hashtable_add(&r->by_topic, topic);
}

void readings_limit(struct readings *r, uint64_t topic, uint32_t number)
{
	for (uint32_t i = hashtable_find(&r->by_topic, topic); i != HASHTABLE_END;
	     i = hashtable_next(&r->by_topic, i)) {
		struct reading *one = reader_of(r, i) == READER_NONE
					      ? nullptr
					      : reading_at(r, reader_of(r, i));
		if (one && number < one->until)
			one->until = number;
	}
}
