/*
 * Heads. Key: log, kind. Value: size and root, then the signed note verbatim, so that sizes can be
 * read without parsing.
 */
#include "store/log/heads.h"

#include <assert.h>
#include <string.h>

#include "store/db/progress.h"
#include "store/db/row.h"

#define HEAD_FIXED (8 + HASH_SIZE)

static const char *const kind_name[HEAD_KINDS] = { "proved", "target", "seen", "vouched" };

static struct span head_key(uint8_t to[4], uint32_t log, enum head_kind kind)
{
	put_u24(to, log);
	to[3] = (uint8_t)kind;
	return (struct span){ to, 4 };
}

bool head_find(struct txn *t, uint32_t log, enum head_kind kind,
	       struct checkpoint *c, struct span *note)
{
	uint8_t key[4];
	struct span v;
	struct fault f;
	memset(c, 0, sizeof *c);
	if (!txn_get(t, TABLE_HEADS, head_key(key, log, kind), &v))
		return false;
	if (v.size <= HEAD_FIXED) {
		fault_set(&f, FAULT_IO, "the \"%s\" checkpoint of log %u is damaged in the "
			  "database. Run 'trac store check'", kind_name[kind], (unsigned)log);
		txn_fail(t, &f);
		return false;
	}
	c->size = get_u64(v.data);
	memcpy(c->root.b, v.data + 8, HASH_SIZE);
	if (note)
		*note = (struct span){ v.data + HEAD_FIXED, v.size - HEAD_FIXED };
	return true;
}

void head_put(struct txn *t, uint32_t log, enum head_kind kind,
	      const struct checkpoint *c, struct span note)
{
	uint8_t key[4], row[HEAD_FIXED + CHECKPOINT_BYTES_MAX];
	assert(note.size > 0 && note.size <= CHECKPOINT_BYTES_MAX);
	put_u64(row, c->size);
	memcpy(row + 8, c->root.b, HASH_SIZE);
	/* note may be borrowed from the table that is written */
	memcpy(row + HEAD_FIXED, note.data, note.size);
	txn_put(t, TABLE_HEADS, head_key(key, log, kind),
		(struct span){ row, HEAD_FIXED + note.size });
}

void head_delete(struct txn *t, uint32_t log, enum head_kind kind)
{
	uint8_t key[4];
	txn_delete(t, TABLE_HEADS, head_key(key, log, kind));
}

bool head_get(struct txn *t, uint32_t log, enum head_kind kind, struct checkpoint *c,
	      struct span *note)
{
	struct checkpoint own;
	if (!c)
		c = &own;
	return head_find(t, log, kind, c, note) && log_origin(t, log, c->origin);
}

int head_take(struct txn *t, uint32_t log, const struct checkpoint *c, struct span note,
	      struct fault *f)
{
	return log_copy_accept(STORED_LOG(t, log), c, note, f);
}

void head_advance(struct txn *t, uint32_t log)
{
	log_copy_advance(STORED_LOG(t, log));
}

void head_vouch(struct txn *t, uint32_t log)
{
	struct checkpoint proved;
	struct span note;
	if (head_find(t, log, HEAD_PROVED, &proved, &note))
		head_put(t, log, HEAD_VOUCHED, &proved, note);
}

uint64_t head_copied(struct txn *t, uint32_t log)
{
	return progress_get(t, COPIED_ROW, log);
}

void head_set_copied(struct txn *t, uint32_t log, uint64_t size)
{
	progress_put(t, COPIED_ROW, log, size);
}

void head_drop_all(struct txn *t, uint32_t log)
{
	for (unsigned kind = 0; kind < HEAD_KINDS; kind++)
		head_delete(t, log, (enum head_kind)kind);
}

void log_state(struct txn *t, uint32_t log, struct log_state *out)
{
	struct checkpoint c;
	struct span note;
	out->held = log_size(t, log);
	for (unsigned k = 0; k < HEAD_KINDS; k++) {
		head_find(t, log, (enum head_kind)k, &c, &note);
		out->head[k] = c.size;
	}
}
