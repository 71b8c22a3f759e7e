/* The client of log.sql, with which PostgreSQL does tracd's job in the import and the lookup. */
#include <endian.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "proto/note/checkpoint.h"
#include "store/log/log.h"
#include "tests/bench/control.h"
#include "tests/bench/events.h"
#include "tests/bench/measure.h"
#include "tests/bench/pg.h"

static const char usage[] =
	"usage: peer_log copy CONNINFO SEED COUNT             imports events and their tiles\n"
	"       peer_log copy-unpadded CONNINFO SEED COUNT    the same without attachments\n"
	"       peer_log lookup CONNINFO SEED COUNT SECONDS   events and proofs by serial number\n"
	"       peer_log check CONNINFO HOME                  fills an empty node and empty tables,\n"
	"                                                     and compares all their answers\n";

/* --- computing the tiles --- */

#define TILE_LEVELS 4
#define TILE_WIDTH (1 << TILE_LEVELS)
#define TILE_HEIGHT_SHIFT 28
#define TREE_LEVELS_MAX 33

/* All nodes of a Merkle tree. Level 0 has the leaves, and the level above the tiles the root. */
struct tree {
	unsigned tile_heights;
	size_t count[TREE_LEVELS_MAX];
	struct hash *node[TREE_LEVELS_MAX];
};

static struct hash *add_level(struct tree *t, unsigned level, size_t count)
{
	t->count[level] = count;
	t->node[level] = calloc(count, sizeof(struct hash));
	if (!t->node[level])
		die("no memory for %zu hashes", count);
	return t->node[level];
}

/* Computes the levels above the leaves. A last node without a sibling is its own parent. */
static void complete_tree(struct tree *t)
{
	unsigned level = 0;
	do {
		const struct hash *child = t->node[level];
		const size_t count = t->count[level];
		struct hash *parent = add_level(t, ++level, (count + 1) / 2);
		for (size_t i = 0; i < count / 2; i++)
			hash_node(&child[2 * i], &child[2 * i + 1], &parent[i]);
		if (count % 2)
			parent[count / 2] = child[count - 1];
	} while (level % TILE_LEVELS || t->count[level] > 1);
	t->tile_heights = level / TILE_LEVELS;
}

static void clear_tree(struct tree *t)
{
	for (unsigned level = 0; level < TREE_LEVELS_MAX; level++)
		free(t->node[level]);
}

/* --- importing --- */

#define COLUMNS 9

static int text_size(const char *text)
{
	return text ? (int)strlen(text) : 0;
}

static const char *disk_of(const Trac__Event *e)
{
	if (e->body_case == TRAC__EVENT__BODY_IDENTIFIED && e->identified->n_medium)
		return e->identified->medium[0]->serial;
	if (e->body_case == TRAC__EVENT__BODY_DATA_ERASED && e->data_erased->medium)
		return e->data_erased->medium->serial;
	return NULL;
}

static void copy_entry(PGconn *c, uint64_t index, struct span body)
{
	Trac__Event *e = trac__event__unpack(NULL, body.size, body.data);
	if (!e)
		die("entry %llu is not an event", (unsigned long long)index);
	const uint64_t time_ms = htobe64((uint64_t)e->time_ms);
	const uint32_t position = htobe32((uint32_t)index);
	const uint8_t *corrects = e->body_case == TRAC__EVENT__BODY_CORRECTED
					  ? e->corrected->target.data
					  : NULL;
	const char *serial = e->n_device ? e->device[0]->value : NULL, *disk = disk_of(e);
	const char *donor = e->body_case == TRAC__EVENT__BODY_RECEIVED ? e->received->donor : NULL;
	const char *const value[COLUMNS] = {
		(const char *)&time_ms,
		(const char *)&position,
		(const char *)e->id.data,
		(const char *)corrects,
		serial,
		disk,
		donor,
		e->lot,
		(const char *)body.data,
	};
	const int size[COLUMNS] = {
		sizeof time_ms,   sizeof position,   (int)e->id.len,
		(int)e->id.len,   text_size(serial), text_size(disk),
		text_size(donor), text_size(e->lot), (int)body.size,
	};
	pg_copy_row(c, value, size, COLUMNS);
	trac__event__free_unpacked(e, NULL);
}

static void copy_tile(PGconn *c, const struct tree *t, unsigned height, size_t number)
{
	const uint32_t key = htobe32((height << TILE_HEIGHT_SHIFT) + (uint32_t)number);
	const char *value[1 + TILE_LEVELS] = { (const char *)&key };
	int size[1 + TILE_LEVELS] = { sizeof key };
	for (unsigned i = 0; i < TILE_LEVELS; i++) {
		const unsigned level = height * TILE_LEVELS + i;
		const size_t width = TILE_WIDTH >> i, left = t->count[level] - number * width;
		value[1 + i] = (const char *)&t->node[level][number * width];
		size[1 + i] = (int)(left < width ? left : width) * HASH_SIZE;
	}
	pg_copy_row(c, value, size, 1 + TILE_LEVELS);
}

static void import_begin(PGconn *c)
{
	pg_run(c, "begin");
	pg_copy_begin(c, "entry");
}

/* Stores the tree of the entries that were copied, and commits. */
static void import_end(PGconn *c, const struct tree *t)
{
	const uint32_t top = htobe32(t->tile_heights - 1);
	const char *const head[] = { (const char *)&top,
				     (const char *)t->node[(size_t)t->tile_heights * TILE_LEVELS] };
	pg_copy_end(c);
	pg_copy_begin(c, "tile");
	for (unsigned height = 0; height < t->tile_heights; height++) {
		for (size_t n = 0; n * TILE_WIDTH < t->count[(size_t)height * TILE_LEVELS]; n++)
			copy_tile(c, t, height, n);
	}
	pg_copy_end(c);
	pg_copy_begin(c, "checkpoint");
	pg_copy_row(c, head, (const int[]){ sizeof top, HASH_SIZE }, 2);
	pg_copy_end(c);
	pg_run(c, "commit");
}

/* The time does not include any hashing, which favours PostgreSQL. */
static void import(PGconn *c, uint64_t seed, uint64_t count, const struct event_change *how)
{
	struct bench_event e;
	struct tree tree = { 0 };
	struct hash *leaf = add_level(&tree, 0, count);
	for (uint64_t i = 0; i < count; i++) {
		event_make_changed(seed, i, how, &e);
		hash_leaf(e.bytes, e.size, &leaf[i]);
	}
	complete_tree(&tree);

	const int64_t begin = now_ns();
	import_begin(c);
	for (uint64_t i = 0; i < count; i++) {
		event_make_changed(seed, i, how, &e);
		copy_entry(c, i, (struct span){ e.bytes, e.size });
	}
	import_end(c, &tree);
	tell("per_s", (double)count * 1e9 / (double)(now_ns() - begin));
	clear_tree(&tree);
}

/* --- looking up --- */

static void prepare_lookup(PGconn *c)
{
	/* Planning takes longer than running. The estimates for arrays would also turn JIT on. */
	pg_run(c, "set plan_cache_mode = force_generic_plan; set jit = off;"
		  "set enable_bitmapscan = off");
	pg_prepare(c, "get", "select * from look_up($1)");
}

static PGresult *look_up(PGconn *c, const char *serial)
{
	return pg_check(c, PQexecPrepared(c, "get", 1, &serial, NULL, NULL, 1));
}

static uint32_t key_of(const PGresult *r, int row)
{
	return get_u32((const uint8_t *)PQgetvalue(r, row, 0));
}

static struct span column_of(const PGresult *r, int row, int column)
{
	return (struct span){ (const uint8_t *)PQgetvalue(r, row, column),
			      (size_t)PQgetlength(r, row, column) };
}

static int count_entries(const PGresult *r)
{
	int count = 0;
	while (!PQgetisnull(r, count, 0) && PQgetisnull(r, count, 2))
		count++;
	return count;
}

/* Picks the inclusion proof of an entry from the tiles of an answer, which are ordered by key. */
static void read_proof(const PGresult *r, int first_tile, uint32_t position, struct proof *out)
{
	out->count = 0;
	for (int row = first_tile; row < PQntuples(r) - 1; row++) {
		const uint32_t key = key_of(r, row), height = key >> TILE_HEIGHT_SHIFT;
		const uint32_t node = position >> (TILE_LEVELS * height);
		if (key != (height << TILE_HEIGHT_SHIFT) + (node >> TILE_LEVELS))
			continue;
		for (int level = 0; level < TILE_LEVELS; level++) {
			const struct span hashes = column_of(r, row, 1 + level);
			const size_t at = (((node % TILE_WIDTH) >> level) ^ 1);
			if (at * HASH_SIZE < hashes.size)
				memcpy(&out->hash[out->count++], hashes.data + at * HASH_SIZE,
				       HASH_SIZE);
		}
	}
}

/* The time does not include picking the hashes from the tiles, which favours PostgreSQL. */
static void measure_lookups(PGconn *c, uint64_t seed, uint64_t count, double seconds)
{
	const int64_t end = now_ns() + (int64_t)(seconds * 1e9);
	struct samples s = { 0 };
	char serial[SERIAL_ROOM];
	prepare_lookup(c);
	for (int64_t begin = now_ns(); begin < end; begin = now_ns()) {
		serial_pick(seed, count, mix((uint64_t)begin), serial);
		PGresult *r = look_up(c, serial);
		if (count_entries(r) != EVENTS_PER_DEVICE || PQntuples(r) < EVENTS_PER_DEVICE + 2)
			die("PostgreSQL did not find the 10 events of %s with tiles", serial);
		PQclear(r);
		samples_add(&s, now_ns() - begin);
	}
	samples_tell(&s);
}

/* --- comparing the answers --- */

#define CHECK_SEED 7
#define CHECK_EVENTS (DEVICES_AT_ONCE * EVENTS_PER_DEVICE)
/* One device in so many has the disk of the one before it, and one has a corrected event. */
#define CHECK_PERIOD 10

static void share_disk(void *ctx, uint64_t device, unsigned step, Trac__Event *e)
{
	(void)step;
	if (!disk_of(e))
		return;
	Trac__Medium *m = e->body_case == TRAC__EVENT__BODY_IDENTIFIED ? e->identified->medium[0]
								       : e->data_erased->medium;
	m->serial = ctx;
	sprintf(ctx, "S3T%09u", (unsigned)(device - (device % CHECK_PERIOD == 1)));
}

/* Makes the correction of an event. It names no device, so only its target can lead to it. */
static void make_correction(const struct bench_event *target, struct bench_event *out)
{
	Trac__Event e = TRAC__EVENT__INIT;
	Trac__Corrected body = TRAC__CORRECTED__INIT;
	memcpy(out->id, target->id, sizeof out->id);
	out->id[sizeof out->id - 1] ^= 1;
	e.has_id = e.has_time_ms = e.has_recorded_ms = e.has_zone_minutes = true;
	body.has_target = body.has_reason = true;
	e.commune = (char *)"31555";
	e.id = (ProtobufCBinaryData){ sizeof out->id, out->id };
	e.time_ms = e.recorded_ms = target->time_ms + 120000;
	e.body_case = TRAC__EVENT__BODY_CORRECTED;
	e.corrected = &body;
	body.target = (ProtobufCBinaryData){ sizeof target->id, (uint8_t *)target->id };
	body.reason = TRAC__CORRECTION_REASON__DID_NOT_OCCUR;
	out->size = trac__event__pack(&e, out->bytes);
}

static void record_events(struct control *node)
{
	static struct bench_event event[2 * DEVICES_AT_ONCE];
	static ProtobufCBinaryData list[2 * DEVICES_AT_ONCE];
	char disk[SERIAL_ROOM];
	const struct event_change how = { share_disk, disk };
	Trac__Request q = TRAC__REQUEST__INIT;
	Trac__AppendRequest append = TRAC__APPEND_REQUEST__INIT;
	q.body_case = TRAC__REQUEST__BODY_APPEND;
	q.append = &append;
	append.event = list;
	for (unsigned i = 0; i < CHECK_EVENTS; i++) {
		const size_t n = append.n_event++;
		event_make_changed(CHECK_SEED, i, &how, &event[n]);
		/* A repair of every seventh device, so that some of them also share a disk. */
		if (i / DEVICES_AT_ONCE == 4 && i % 7 == 0)
			make_correction(&event[n], &event[append.n_event++]);
		if (append.n_event < DEVICES_AT_ONCE / 2 && i + 1 < CHECK_EVENTS)
			continue;
		for (size_t k = 0; k < append.n_event; k++)
			list[k] = (ProtobufCBinaryData){ event[k].size, event[k].bytes };
		trac__reply__free_unpacked(control_call(node, &q), NULL);
		append.n_event = 0;
	}
}

/* Returns tracd's answer once the last of its entries has a proof. */
static Trac__Reply *ask_node(struct control *node, char *serial)
{
	Trac__Request q = TRAC__REQUEST__INIT;
	Trac__LookupRequest lookup = TRAC__LOOKUP_REQUEST__INIT;
	q.body_case = TRAC__REQUEST__BODY_LOOKUP;
	q.lookup = &lookup;
	lookup.query = serial;
	for (unsigned tries = 0; tries < 600; tries++) {
		Trac__Reply *r = control_call(node, &q);
		if (r->body_case != TRAC__REPLY__BODY_BUNDLE || r->bundle->n_log != 1)
			die("tracd does not find %s in one log", serial);
		if (!r->bundle->log[0]->entry[r->bundle->log[0]->n_entry - 1]->pending)
			return r;
		trac__reply__free_unpacked(r, NULL);
		usleep(100000);
	}
	die("tracd does not sign its log");
}

/* Copies the entries as tracd has stored them, with their salt and without the households. */
static void copy_log(PGconn *c, const char *home, const struct checkpoint *head)
{
	struct tree tree = { 0 };
	struct hash *leaf = add_level(&tree, 0, head->size);
	struct fault f = { 0 };
	struct span entry;
	char path[4096];
	snprintf(path, sizeof path, "%s/store", home);
	struct store *s = store_open(path, STORE_READ_ONLY, &f);
	struct txn *t = s ? txn_begin(s, false, &f) : NULL;
	if (!t)
		die("%s", f.text);
	const uint32_t log = log_find(t, head->origin);
	import_begin(c);
	for (uint64_t i = 0; i < head->size && log_entry(t, log, i, &entry); i++) {
		hash_leaf(entry.data, entry.size, &leaf[i]);
		copy_entry(c, i, entry);
	}
	complete_tree(&tree);
	import_end(c, &tree);
	clear_tree(&tree);
	txn_abort(t);
	store_close(s);
	pg_run(c, "analyze");
}

static bool has_entry(const PGresult *r, const Trac__ProvedEntry *e)
{
	const int count = count_entries(r);
	struct proof proof;
	int row = 0;
	while (row < count && key_of(r, row) != e->index)
		row++;
	read_proof(r, count, (uint32_t)e->index, &proof);
	bool is_same = row < count && proof.count == e->n_proof
		       && span_equal(column_of(r, row, 1),
				     (struct span){ e->bytes.data, e->bytes.len });
	for (unsigned i = 0; is_same && i < proof.count; i++)
		is_same = !memcmp(&proof.hash[i], e->proof[i].data, HASH_SIZE);
	return is_same;
}

/* Returns the number of entries in the answer. */
static size_t compare_answers(PGconn *c, struct control *node, char *serial,
			      const struct hash *root)
{
	Trac__Reply *reply = ask_node(node, serial);
	const Trac__ProvedLog *ours = reply->bundle->log[0];
	const size_t count = ours->n_entry;
	PGresult *r = look_up(c, serial);
	if (!span_equal(column_of(r, PQntuples(r) - 1, 1), (struct span){ root->b, HASH_SIZE }))
		die("PostgreSQL's tree has another root");
	if ((size_t)count_entries(r) != count)
		die("%s has %zu events in tracd, and %d in PostgreSQL", serial, count,
		    count_entries(r));
	for (size_t i = 0; i < count; i++) {
		if (!has_entry(r, ours->entry[i]))
			die("event %zu of %s, or its proof, differs in PostgreSQL", i + 1, serial);
	}
	PQclear(r);
	trac__reply__free_unpacked(reply, NULL);
	return count;
}

static void check(PGconn *c, const char *home)
{
	char serial[SERIAL_ROOM];
	struct control node;
	struct fault f = { 0 };
	struct head head;
	unsigned shared = 0, corrected = 0;
	if (!control_open(&node, home))
		die("%s: nobody answers", home);
	record_events(&node);
	serial_make(CHECK_SEED, CHECK_EVENTS - 1, serial);
	Trac__Reply *last = ask_node(&node, serial);
	const ProtobufCBinaryData *note = &last->bundle->log[0]->checkpoint;
	if (head_parse(&head, (struct span){ note->data, note->len }, &f) < 0)
		die("%s", f.text);
	copy_log(c, home, &head.c);
	prepare_lookup(c);
	for (unsigned device = 0; device < DEVICES_AT_ONCE; device++) {
		serial_make(CHECK_SEED, device, serial);
		const size_t count = compare_answers(c, &node, serial, &head.c.root);
		shared += count / EVENTS_PER_DEVICE > 1;
		corrected += count % EVENTS_PER_DEVICE > 0;
	}
	trac__reply__free_unpacked(last, NULL);
	if (!shared || !corrected)
		die("no answer has a shared disk, or none has a correction");
	printf("both systems return the same events and proofs for %d devices, %u of them with a "
	       "shared disk and %u with a correction\n",
	       DEVICES_AT_ONCE, shared, corrected);
}

int main(int argc, char **argv)
{
	const char *verb = argc > 3 ? argv[1] : "";
	if (argc == 5 && (!strcmp(verb, "copy") || !strcmp(verb, "copy-unpadded")))
		import(pg_connect(argv[2]), number_of(argv[3]), number_of(argv[4]),
		       strcmp(verb, "copy") != 0 ? &event_unpadded : NULL);
	else if (argc == 6 && !strcmp(verb, "lookup"))
		measure_lookups(pg_connect(argv[2]), number_of(argv[3]), number_of(argv[4]),
				strtod(argv[5], NULL));
	else if (argc == 4 && !strcmp(verb, "check"))
		check(pg_connect(argv[2]), argv[3]);
	else
		die("%s", usage);
	return 0;
}
