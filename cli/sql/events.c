/* Entries of logs as rows, and how far each log is copied. */
#include <jansson.h>
#include <stdlib.h>
#include <string.h>

#include "cli/core/fields/body.h"
#include "cli/sql/batch.h"
#include "proto/calendar/commune.h"
#include "proto/event/event.h"
#include "proto/event/keys.h"
#include "proto/wire/unpack.h"
#include "store/log/branch.h"
#include "store/log/emptied.h"

const char *log_name(struct txn *t, uint32_t log, char origin[ORIGIN_MAX + 1])
{
	const char *slash = log_origin(t, log, origin) ? strchr(origin, '/') : NULL;
	return slash ? slash + 1 : "";
}

/* --- one entry --- */

static void write_body(struct copy *to, const Trac__Event *e)
{
	json_t *body = body_json(e);
	if (body && e->estimated)
		json_object_set_new(body, "estimated", json_true());
	char *text = body ? json_dumps(body, JSON_COMPACT) : NULL;
	copy_text(to, text);
	free(text);
	json_decref(body);
}

static void write_event(struct copy *to, const Trac__Event *e)
{
	char id[2 * EVENT_ID_SIZE + 1] = "", time[30], department[4];
	const struct kind *k = NULL;
	event_body(e, &k);
	if (e->id.len == EVENT_ID_SIZE)
		hex_write(id, e->id.data, e->id.len);
	civil_format(e->time_ms, event_zone(e), time);
	commune_department(e->commune, department);
	copy_text(to, *id ? id : NULL);
	copy_text(to, k ? k->name : NULL);
	copy_text(to, time);
	time[sizeof "2026-03-02" - 1] = '\0';
	copy_text(to, time);
	copy_text(to, e->commune);
	copy_text(to, department);
	copy_text(to, e->lot);
	copy_text(to, event_device(e));
	write_body(to, e);
}

/* The entries that an event says may be erased are looked at again in the next batch. */
static void write_gaps(struct batch *b, const char *log, const Trac__Event *e)
{
	struct copy *const to = &b->rows[SQL_ERASURE];
	for (size_t i = 0; i < e->n_gap; i++) {
		copy_text(to, log);
		copy_number(to, e->gap[i]->index);
		copy_end(to);
		b->more = true;
	}
}

static void write_entry(struct batch *b, const char *log, uint64_t index, struct span entry)
{
	struct copy *const to = &b->rows[SQL_EVENT];
	struct fault ignored;
	Trac__Event *e = gap_is_like(entry) ? NULL : event_open(entry, &ignored);
	copy_text(to, log);
	copy_number(to, index);
	if (e) {
		write_event(to, e);
		write_gaps(b, log, e);
	}
	for (unsigned i = 0; !e && i < 9; i++)
		copy_text(to, NULL);
	copy_end(to);
	unpack_free(e);
	b->events++;
}

/* --- positions --- */

/* The row of a log in the database; -1: it has none. */
static int position_find(const struct batch *b, const char *log)
{
	int low = 0, high = PQntuples(b->position) - 1;
	while (low <= high) {
		const int middle = (low + high) / 2;
		const int order = strcmp(PQgetvalue(b->position, middle, 0), log);
		if (order == 0)
			return middle;
		if (order < 0)
			low = middle + 1;
		else
			high = middle - 1;
	}
	return -1;
}

static int root_text(struct txn *t, uint32_t log, uint64_t size, char out[2 * HASH_SIZE + 1],
		     struct fault *f)
{
	struct tree_reader reader;
	struct log_tree tree;
	struct hash root;
	log_tree(&tree, &reader, t, log);
	if (tree_root(&reader, size, &root) < 0)
		return fault_set(f, FAULT_IO, "hashes are missing from the node's database. Run "
					      "trac store check");
	hex_write(out, root.b, HASH_SIZE);
	return 0;
}

/* Sets the first entry to send. A log that goes on from another history than before, after a fork
 * was settled, is sent anew. */
static int position_begin(struct batch *b, uint32_t log, const char *name, uint64_t *first,
			  struct fault *f)
{
	const int row = position_find(b, name);
	char root[2 * HASH_SIZE + 1];
	*first = row < 0 ? 0 : strtoull(PQgetvalue(b->position, row, 1), NULL, 10);
	if (*first > log_size(b->txn, log))
		return fault_set(f, FAULT_BUSY, "PostgreSQL has %llu events of the log %s, but "
						"this node has only %llu, perhaps because it was "
						"restored from a backup. Nothing is sent to "
						"PostgreSQL until the node has fetched the rest "
						"from its peers",
						(unsigned long long)*first, name,
				 (unsigned long long)log_size(b->txn, log));
	if (row < 0)
		return 0;
	if (root_text(b->txn, log, *first, root, f) < 0)
		return -1;
	if (strcmp(root, PQgetvalue(b->position, row, 2)) != 0) {
		copy_text(&b->rows[SQL_REPLACED_LOG], name);
		copy_end(&b->rows[SQL_REPLACED_LOG]);
		*first = 0;
	}
	return 0;
}

/* The member log has no events; those of a log aside (store/upkeep/aside.h) move to another one. */
static bool is_copied(const char *name)
{
	const char *const end = strrchr(name, '/');
	return strcmp(name, "members") != 0 && (!end || strcmp(end, "/aside") != 0);
}

static int write_log(struct batch *b, uint32_t log, const struct counting_range *counts,
		     struct fault *f)
{
	struct copy *const to = &b->rows[SQL_POSITION];
	const uint64_t size = log_size(b->txn, log);
	char origin[ORIGIN_MAX + 1], root[2 * HASH_SIZE + 1];
	const char *const name = log_name(b->txn, log, origin);
	struct span entry;
	uint64_t at;
	if (size == 0 || !is_copied(name))
		return 0;
	if (position_begin(b, log, name, &at, f) < 0)
		return -1;
	for (; at < size && b->events < BATCH_EVENTS; at++) {
		if (!log_entry(b->txn, log, at, &entry))
			return fault_set(f, FAULT_IO,
				"entry %s/%llu is missing from the node's database. Run trac store "
				"check", name, (unsigned long long)at);
		write_entry(b, name, at, entry);
	}
	b->more = b->more || at < size;
	b->sent += branch_is(b->txn, log) ? 0 : at;
	if (root_text(b->txn, log, at, root, f) < 0)
		return -1;
	copy_text(to, name);
	copy_number(to, at);
	copy_text(to, root);
	copy_number(to, counts->from);
	copy_number(to, counts->to);
	copy_end(to);
	return 0;
}

/* --- what was erased since it was sent --- */

static void write_erased(struct batch *b)
{
	char origin[ORIGIN_MAX + 1];
	for (int i = 0; i < PQntuples(b->erasure); i++) {
		const char *const name = PQgetvalue(b->erasure, i, 0);
		const uint64_t index = strtoull(PQgetvalue(b->erasure, i, 1), NULL, 10);
		snprintf(origin, sizeof origin, "%s/%s", b->held->network, name);

		const uint32_t log = log_find(b->txn, origin);
		if (!log || emptied_copy(b->txn, log, index) == index)
			continue;
		copy_text(&b->rows[SQL_ERASED], name);
		copy_number(&b->rows[SQL_ERASED], index);
		copy_end(&b->rows[SQL_ERASED]);
		b->erases = true;
	}
}

/* A log that the store lacks altogether was there before it was restored. */
static int check_logs(struct batch *b, struct fault *f)
{
	char origin[ORIGIN_MAX + 1];
	for (int i = 0; i < PQntuples(b->position); i++) {
		const char *const name = PQgetvalue(b->position, i, 0);
		snprintf(origin, sizeof origin, "%s/%s", b->held->network, name);
		if (!log_find(b->txn, origin))
			return fault_set(f, FAULT_BUSY,
				"PostgreSQL has events of %s, but this node has none. Either the "
				"PostgreSQL database belongs to another network, or the node was "
				"restored from a backup. Nothing is sent to PostgreSQL until the "
				"node has fetched those events from its peers", name);
	}
	return 0;
}

int batch_events(struct batch *b, struct fault *f)
{
	const uint32_t last = log_last(b->txn);
	struct counting_range *counts = calloc((size_t)last + 1, sizeof *counts);
	int rc = standing_ranges(b->standing, b->txn, counts, f);
	if (rc == 0)
		rc = check_logs(b, f);
	for (uint32_t log = 1; rc == 0 && log <= last; log++)
		rc = write_log(b, log, &counts[log], f);
	if (rc == 0)
		write_erased(b);
	free(counts);
	return rc;
}
