/* Finds when a person last recorded an event in a log, which tells whether a workshop is silent. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "proto/base/array.h"
#include "proto/base/keyed_hash.h"
#include "proto/event/event.h"
#include "proto/wire/unpack.h"
#include "store/counters/internal.h"
#include "store/db/guard.h"
#include "store/log/list.h"

/* Entries that are read from the end of a log. tracd writes a few each month. */
#define SEARCH_MAX 4096

static int64_t written_ms(const Trac__Event *e)
{
	return e->has_recorded_ms ? e->recorded_ms : e->time_ms;
}

/* tracd withdraws a total with a correction that has no replacement. In older logs, that correction
 * follows the total that replaces it. */
static bool is_by_person(struct txn *t, struct position at, const Trac__Event *e)
{
	if (e->body_case != TRAC__EVENT__BODY_CORRECTED || at.index == 0)
		return e->body_case != TRAC__EVENT__BODY__NOT_SET;
	const ProtobufCBinaryData *id = &e->corrected->replacement;
	Trac__Event *before = event_stored(t, (struct position){ at.log, at.index - 1 });
	const bool is_of_report = before && before->hand_overs && id->len == EVENT_ID_SIZE
				  && before->id.len == id->len
				  && !memcmp(before->id.data, id->data, id->len);
	unpack_free(before);
	return id->len > 0 && !is_of_report;
}

/* The copy of a redacted event has the time of its original, so the search continues after it.
 * It then sets *may_change, because removing the original adds no entry to the log. */
static int64_t search_last(struct txn *t, uint32_t log, uint64_t size, bool *may_change)
{
	int64_t last_ms = 0;
	bool is_found = false;
	for (uint64_t back = 1; back <= size && back <= SEARCH_MAX && !is_found; back++) {
		const struct position at = { log, size - back };
		struct span entry;
		if (!log_entry(t, log, at.index, &entry) || !event_has_body(entry))
			continue;
		Trac__Event *e = event_open(entry, &(struct fault){ 0 });
		if (e && is_by_person(t, at, e)) {
			const int64_t ms = written_ms(e);
			last_ms = ms > last_ms ? ms : last_ms;
			is_found = !e->has_erases;
			*may_change |= !is_found;
		}
		unpack_free(e);
	}
	return last_ms;
}

int64_t coverage_last_recorded(struct txn *t, const struct member *m, const struct horizon_text *at)
{
	char origin[ORIGIN_MAX + 16];
	int64_t last_ms = 0;
	snprintf(origin, sizeof origin, "%s", m->origin);
	for (unsigned epoch = m->epoch; epoch > 0 && !last_ms; epoch--) {
		const struct horizon_log *then = at ? horizon_find(at, origin) : NULL;
		const uint32_t log = log_find(t, origin);
		if (log && (!at || then))
			last_ms = search_last(t, log, then ? then->size : log_size(t, log),
					      &(bool){ false });
		char *suffix = strrchr(origin, '/');
		if (epoch > 2)
			snprintf(suffix, sizeof origin - (size_t)(suffix - origin), "/%u",
				 epoch - 1);
		else if (epoch == 2)
			*suffix = '\0';
	}
	return last_ms;
}

int64_t last_entry_ms(struct txn *t, const struct member *m, const struct horizon_text *at)
{
	const struct horizon_log *then = at ? horizon_find(at, m->origin) : NULL;
	const uint32_t log = log_find(t, m->origin);
	if (!log || (at && !then))
		return 0;
	const uint64_t size = then ? then->size : log_size(t, log);
	Trac__Event *e = size > 0 ? event_stored(t, (struct position){ log, size - 1 }) : NULL;
	const int64_t ms = e ? written_ms(e) : 0;
	unpack_free(e);
	return ms;
}

/* --- the stored times --- */

/* A ROW_LAST_EVENT has the size of its log, the time, and a guard. */
#define LAST_EVENT_SIZE 16

void coverage_note_log(struct txn *t, uint32_t log, uint64_t size)
{
	uint8_t room[4], value[LAST_EVENT_SIZE + GUARD_SIZE];
	const struct span key = log_key(room, ROW_LAST_EVENT, log);
	bool may_change = false;
	put_u64(value, size);
	put_u64(value + 8, (uint64_t)search_last(t, log, size, &may_change));
	if (may_change || !get_u64(value + 8))
		txn_delete(t, TABLE_DEVICES, key);
	else
		txn_put(t, TABLE_DEVICES, key, guard_put(key, value, LAST_EVENT_SIZE));
}

/* Returns 0 unless the row is for that size of its log. */
static int64_t stored_time(struct span row, uint64_t size)
{
	const bool is_current = row.size == LAST_EVENT_SIZE + GUARD_SIZE
				&& get_u64(row.data) == size;
	return is_current ? (int64_t)get_u64(row.data + 8) : 0;
}

void last_events_read(struct txn *t, struct last_events *out)
{
	struct span key, row;
	struct log_list l;
	struct walk w;
	walk_begin(&w, t, TABLE_DEVICES, ROW_PREFIX(ROW_LAST_EVENT));
	bool has_row = walk_next(&w, &key, &row);
	log_list_begin(&l, t);
	while (log_list_next(&l)) {
		ARRAY_MORE(out->end, out->count, out->room);
		while (has_row && (key.size != 4 || get_u24(key.data + 1) < l.log))
			has_row = walk_next(&w, &key, &row);
		const bool is_noted = has_row && get_u24(key.data + 1) == l.log;
		out->end[out->count++] =
			(struct last_event){ l.size, is_noted ? stored_time(row, l.size) : 0 };
		hashtable_add(&out->by_origin, keyed_hash_text(l.origin));
	}
	walk_end(&l.walk);
	walk_end(&w);
}

struct last_event last_events_find(const struct last_events *ends, const char *origin)
{
	const uint32_t i = hashtable_find(&ends->by_origin, keyed_hash_text(origin));
	return i == HASHTABLE_END ? (struct last_event){ 0 } : ends->end[i];
}

void last_events_clear(struct last_events *ends)
{
	free(ends->end);
	hashtable_clear(&ends->by_origin);
}
