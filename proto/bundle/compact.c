/*
 * Writes and expands compact answers. Both sides walk a log's tree in the same order, so the hashes
 * need no labels. The writer takes each hash from an inclusion proof, and the reader puts it back.
 */
#include "proto/bundle/compact.h"

#include <string.h>

#include "proto/note/checkpoint.h"

/* A subtree with the leaves [start, end), and the entries of the bundle that are among them. */
struct subtree {
	uint64_t start, end;
	unsigned depth;
	Trac__ProvedEntry **entry;
	size_t count;
};

/* Splits a subtree of at least two leaves as RFC 6962 does. */
static void split(const struct subtree *s, struct subtree half[2])
{
	const uint64_t left_size = UINT64_C(1) << (63 - __builtin_clzll(s->end - s->start - 1));
	const uint64_t middle = s->start + left_size;
	size_t left = 0;
	while (left < s->count && s->entry[left]->index < middle)
		left++;
	half[0] = (struct subtree){ s->start, middle, s->depth + 1, s->entry, left };
	half[1] = (struct subtree){ middle, s->end, s->depth + 1, s->entry + left,
				    s->count - left };
}

/* The tree of the log's checkpoint, without the pending entries. */
static struct subtree signed_tree(const Trac__ProvedLog *log)
{
	const struct span note = { log->checkpoint.data, log->checkpoint.len };
	struct subtree tree = { .entry = log->entry };
	struct head head;
	struct fault ignored;
	if (log->has_checkpoint && head_parse(&head, note, &ignored) == 0
	    && head.c.size <= ENTRIES_MAX)
		tree.end = head.c.size;
	while (tree.count < log->n_entry && log->entry[tree.count]->index < tree.end)
		tree.count++;
	return tree;
}

/* --- writing --- */

static void write_varint(struct buffer *out, uint64_t value)
{
	for (; value >= 0x80; value >>= 7)
		write_u8(out, (uint8_t)(value | 0x80));
	write_u8(out, (uint8_t)value);
}

static uint64_t find_held(const Trac__ProvedLog *log, struct held_logs held)
{
	for (size_t i = 0; i < held.count && !log->branch; i++) {
		const Trac__KnownHead *h = held.log[i];
		if (h->origin && strcmp(h->origin, log->origin) == 0)
			return h->held < ENTRIES_MAX ? h->held : ENTRIES_MAX;
	}
	return 0;
}

size_t compact_count_lacking(const Trac__Bundle *b, struct held_logs held)
{
	size_t count = 0;
	for (size_t i = 0; i < b->n_log; i++) {
		const uint64_t size = find_held(b->log[i], held);
		for (size_t k = 0; k < b->log[i]->n_entry; k++)
			count += b->log[i]->entry[k]->index >= size;
	}
	return count;
}

/* Writes, from left to right, the largest subtrees that have no entry and are not held. */
/* NOLINTNEXTLINE(misc-no-recursion): a tree has at most 40 levels. */
static void write_hashes(const struct subtree *s, uint64_t held, struct buffer *out)
{
	struct subtree half[2];
	if (s->count == 0 || s->end - s->start == 1 || s->end <= held)
		return;
	split(s, half);
	for (unsigned i = 0; i < 2; i++) {
		const Trac__ProvedEntry *sibling = s->entry[0];
		if (half[i].count > 0)
			write_hashes(&half[i], held, out);
		else if (half[i].end > held)
			write_bytes(out, sibling->proof[sibling->n_proof - half[i].depth].data,
				    HASH_SIZE);
	}
}

static void write_log(const Trac__ProvedLog *log, uint64_t held, bool is_outline,
		      struct buffer *out)
{
	const struct subtree tree = signed_tree(log);
	uint64_t next = 0;
	write_varint(out, held);
	write_varint(out, log->n_entry);
	for (size_t i = 0; i < log->n_entry; i++) {
		const Trac__ProvedEntry *e = log->entry[i];
		write_varint(out, e->index - next);
		next = e->index + 1;
		if (e->index < held || is_outline)
			continue;
		write_varint(out, e->bytes.len);
		write_bytes(out, e->bytes.data, e->bytes.len);
	}
	write_hashes(&tree, held, out);
}

void compact_write(Trac__Bundle *b, struct held_logs held, bool is_outline, struct buffer *out)
{
	for (size_t i = 0; i < b->n_log; i++) {
		write_log(b->log[i], find_held(b->log[i], held), is_outline, out);
		b->log[i]->n_entry = 0;
	}
}

/* --- expanding --- */

struct expander {
	struct expanded_bundle *out;
	const struct compact_source *source;
	struct reader reader;
	bool is_outline;
	size_t entries_left;
	enum fault_code error;
	/* The following fields describe the current log. */
	uint64_t held;
	struct tree_reader stored;
	const Trac__ProvedLog *other; /* NULL: the source has no such log. */
	size_t other_next;
};

static bool fail(struct expander *x, enum fault_code code)
{
	x->error = code;
	return false;
}

static void *allocate(struct expander *x, size_t size)
{
	void *memory = arena_alloc(x->out->arena, size + 1);
	if (!memory)
		x->error = FAULT_FULL;
	return memory;
}

/* Sets the reader's failure flag if the value is larger than `most`. */
static uint64_t read_varint(struct reader *r, uint64_t most)
{
	uint64_t value = 0;
	uint8_t byte = 0x80;
	for (unsigned shift = 0; byte & 0x80 && shift < 56; shift += 7) {
		byte = read_u8(r);
		value |= (uint64_t)(byte & 0x7f) << shift;
	}
	r->failed |= byte & 0x80 || value > most;
	return r->failed ? 0 : value;
}

static bool read_from_other(struct expander *x, uint64_t index, struct span *bytes)
{
	const size_t count = x->other ? x->other->n_entry : 0;
	while (x->other_next < count && x->other->entry[x->other_next]->index < index)
		x->other_next++;
	if (x->other_next >= count || x->other->entry[x->other_next]->index != index)
		return false;
	const ProtobufCBinaryData *found = &x->other->entry[x->other_next]->bytes;
	*bytes = (struct span){ found->data, found->len };
	return true;
}

static bool read_content(struct expander *x, uint64_t index, struct span *bytes)
{
	if (index < x->held)
		return x->source->read(x->source->ctx, index, bytes) || fail(x, FAULT_ABSENT);
	if (x->is_outline) {
		x->out->uses_other = true;
		return read_from_other(x, index, bytes) || fail(x, FAULT_ABSENT);
	}
	bytes->size = read_varint(&x->reader, ENTRY_SIZE_MAX);
	bytes->data = read_bytes(&x->reader, bytes->size);
	return !x->reader.failed || fail(x, FAULT_INPUT);
}

/* Reads the entries of a log. They are pending until their proofs are made. */
static bool read_entries(struct expander *x, Trac__ProvedLog *log)
{
	const size_t count = read_varint(&x->reader, x->entries_left);
	Trac__ProvedEntry *entry = allocate(x, count * sizeof *entry);
	log->entry = (Trac__ProvedEntry **)allocate(x, count * sizeof *log->entry);
	if (!entry || !log->entry)
		return false;
	x->entries_left -= count;
	uint64_t next = 0;
	for (log->n_entry = 0; log->n_entry < count; log->n_entry++) {
		Trac__ProvedEntry *e = log->entry[log->n_entry] = &entry[log->n_entry];
		struct span bytes;
		trac__proved_entry__init(e);
		e->has_index = e->has_bytes = e->has_pending = e->pending = true;
		e->index = next + read_varint(&x->reader, ENTRIES_MAX);
		next = e->index + 1;
		if (x->reader.failed)
			return fail(x, FAULT_INPUT);
		if (!read_content(x, e->index, &bytes))
			return false;
		e->bytes = (ProtobufCBinaryData){ bytes.size, (uint8_t *)bytes.data };
	}
	return true;
}

/* Hashes a leaf, and makes room for its proof. */
static bool hash_entry(struct expander *x, const struct subtree *s, struct hash *out)
{
	Trac__ProvedEntry *e = s->entry[0];
	hash_leaf(e->bytes.data, e->bytes.len, out);
	e->has_pending = e->pending = false;
	e->proof = allocate(x, s->depth * sizeof *e->proof);
	return e->proof != NULL;
}

/* Computes the root of a subtree, and extends the proofs of its entries up to that root. */
/* NOLINTNEXTLINE(misc-no-recursion): a tree has at most 40 levels. */
static bool hash_subtree(struct expander *x, const struct subtree *s, struct hash *out)
{
	const uint64_t size = s->end - s->start;
	if (s->count == 0 && s->end > x->held) {
		const uint8_t *sent = read_bytes(&x->reader, HASH_SIZE);
		if (sent)
			memcpy(out->b, sent, HASH_SIZE);
		return sent || fail(x, FAULT_INPUT);
	}
	if (s->count == 0 && (size & (size - 1)) == 0) {
		const unsigned level = (unsigned)__builtin_ctzll(size);
		return x->stored.node(x->stored.ctx, level, s->start >> level, out) == 0
		       || fail(x, FAULT_ABSENT);
	}
	if (size == 1)
		return hash_entry(x, s, out);
	struct subtree half[2];
	struct hash *hash = allocate(x, 2 * sizeof *hash);
	split(s, half);
	if (!hash || !hash_subtree(x, &half[0], &hash[0]) || !hash_subtree(x, &half[1], &hash[1]))
		return false;
	for (size_t i = 0; i < s->count; i++) {
		Trac__ProvedEntry *e = s->entry[i];
		e->proof[e->n_proof++] = (ProtobufCBinaryData){ HASH_SIZE,
								hash[i < half[0].count ? 1 : 0].b };
	}
	hash_node(&hash[0], &hash[1], out);
	return true;
}

static const Trac__ProvedLog *find_log(const Trac__Bundle *b, const Trac__ProvedLog *like)
{
	for (size_t i = 0; b && i < b->n_log; i++) {
		const Trac__ProvedLog *log = b->log[i];
		if (log->origin && log->branch == like->branch
		    && strcmp(log->origin, like->origin) == 0)
			return log;
	}
	return NULL;
}

static bool expand_log(struct expander *x, Trac__ProvedLog *log)
{
	struct hash root;
	if (!log->origin || strlen(log->origin) > ORIGIN_MAX)
		return fail(x, FAULT_INPUT);
	x->held = read_varint(&x->reader, ENTRIES_MAX);
	x->other = x->is_outline ? find_log(x->source->other, log) : NULL;
	x->other_next = 0;
	x->out->uses_stored |= x->held > 0;
	if (x->held > 0 && !x->source->select(x->source->ctx, log->origin, &x->stored))
		return fail(x, FAULT_ABSENT);
	if (!read_entries(x, log))
		return false;
	const struct subtree tree = signed_tree(log);
	return tree.count == 0 || hash_subtree(x, &tree, &root);
}

static bool expand_logs(struct expander *x, const Trac__Bundle *from)
{
	if (from->n_log > LOGS_MAX)
		return fail(x, FAULT_INPUT);
	Trac__ProvedLog *log = allocate(x, from->n_log * sizeof *log);
	Trac__ProvedLog **list = (Trac__ProvedLog **)allocate(x, from->n_log * sizeof *list);
	if (!log || !list)
		return false;
	for (size_t i = 0; i < from->n_log; i++) {
		log[i] = *from->log[i];
		list[i] = &log[i];
		if (!expand_log(x, &log[i]))
			return false;
	}
	x->out->bundle.log = list;
	return reader_done(&x->reader) || fail(x, FAULT_INPUT);
}

int compact_expand(struct expanded_bundle *out, const struct compact_answer *answer,
		   const struct compact_source *source, struct fault *f)
{
	struct expander x = {
		.out = out,
		.source = source,
		.is_outline = answer->is_outline,
		.entries_left = LOOKUP_WIDE_EVENTS_MAX,
		.error = FAULT_FULL,
	};
	*out = (struct expanded_bundle){
		.bundle = *answer->bundle,
		.arena = arena_create(65536, 2 * (size_t)BUNDLE_WIDE_BYTES_MAX),
	};
	reader_init(&x.reader, answer->bytes.data, answer->bytes.size);
	if (expand_logs(&x, answer->bundle))
		return 0;
	if (x.error == FAULT_FULL)
		return fault_set(f, FAULT_LIMIT, "%s is larger than the limit of %zu bytes",
				 FAULT_WORDS("the answer"), 2 * (size_t)BUNDLE_WIDE_BYTES_MAX);
	if (x.error == FAULT_ABSENT)
		return fault_set(f, FAULT_ABSENT,
				 "the hub's answer refers to entries that this node does not have");
	return fault_set(f, FAULT_INPUT, "the list of entries in the hub's answer is malformed");
}

void compact_clear(struct expanded_bundle *e)
{
	if (e->arena)
		arena_destroy(e->arena);
	*e = (struct expanded_bundle){ .arena = NULL };
}
