/*
 * Fork evidence. Key: number of the log. Value: level u64, time u64, length of the peer's name u8,
 * the name, the evidence, the guard.
 */
#include "store/log/evidence.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

#include "store/db/guard.h"
#include "store/db/row.h"

#define FIXED (8 + 8 + 1)

static struct span fork_key(uint8_t to[3], uint32_t log)
{
	put_u24(to, log);
	return (struct span){ to, 3 };
}

static int damaged(struct txn *t, uint32_t log, struct fault *f)
{
	char origin[ORIGIN_MAX + 1];
	if (!log_origin(t, log, origin))
		snprintf(origin, sizeof origin, "log %u", (unsigned)log);
	return fault_set(f, FAULT_UNPROVED, "%s has two conflicting versions, but the stored "
					    "evidence of this conflict is damaged: stop tracd, "
					    "then run 'trac store repair'", origin);
}

/* Returns 1: read, 0: no row, -1: damaged. */
static int row_read(struct txn *t, uint32_t log, uint64_t *level, struct fork_row *out)
{
	uint8_t bytes[3];
	const struct span key = fork_key(bytes, log);
	struct span v;
	if (!txn_get(t, TABLE_EVIDENCE, key, &v))
		return 0;
	if (!guard_is_good(key, v))
		return -1;
	v = guard_cut(v);
	if (v.size <= FIXED || v.data[16] > MEMBER_NAME_MAX ||
	    v.size <= FIXED + (size_t)v.data[16])
		return -1;
	const size_t name = v.data[16];
	*level = get_u64(v.data);
	out->found_ms = (int64_t)get_u64(v.data + 8);
	memcpy(out->from, v.data + FIXED, name);
	out->from[name] = '\0';
	out->bytes = (struct span){ v.data + FIXED + name, v.size - FIXED - name };
	return 1;
}

int fork_find(struct txn *t, uint32_t log, struct fork_row *out, struct fault *f)
{
	uint64_t level;
	const int rc = row_read(t, log, &level, out);
	return rc < 0 ? damaged(t, log, f) : rc;
}

bool fork_get(struct txn *t, uint32_t log, struct fork_row *out)
{
	uint64_t level;
	return row_read(t, log, &level, out) > 0;
}

uint64_t fork_level(struct txn *t, uint32_t log)
{
	struct fork_row row;
	uint64_t level;
	const int rc = row_read(t, log, &level, &row);

	return rc < 0 ? 1 : rc > 0 ? level : 0;
}

void fork_put(struct txn *t, uint32_t log, uint64_t level, const struct fork_row *row)
{
	uint8_t key[3], value[FIXED + MEMBER_NAME_MAX + EVIDENCE_BYTES_MAX + GUARD_SIZE];
	const size_t name = strlen(row->from);
	assert(name <= MEMBER_NAME_MAX && row->bytes.size <= EVIDENCE_BYTES_MAX);
	put_u64(value, level);
	put_u64(value + 8, (uint64_t)row->found_ms);
	value[16] = (uint8_t)name;
	memcpy(value + FIXED, row->from, name);
	/* row->bytes may be borrowed from the row that is replaced */
	memcpy(value + FIXED + name, row->bytes.data, row->bytes.size);
	txn_put(t, TABLE_EVIDENCE, fork_key(key, log),
		guard_put(fork_key(key, log), value, FIXED + name + row->bytes.size));
}

void fork_clear(struct txn *t, uint32_t log)
{
	uint8_t key[3];
	txn_delete(t, TABLE_EVIDENCE, fork_key(key, log));
}
