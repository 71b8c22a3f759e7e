/*
 * Format, id and salt of a store. History of formats:
 *	1	entries by log and index; never released
 *	2	entries by arrival, runs, salted keys; never released
 *	3	names, watch; keys of donors and lots
 *	4	the same with emptied entries, which older versions take for damaged ones
 *	5, 6	formats 3 and 4 with a journal
 */
#include "store/db/identity.h"

#include <sodium.h>
#include <string.h>

#include "store/db/guard.h"

static struct span meta_key(const char *name)
{
	return (struct span){ (const uint8_t *)name, strlen(name) };
}

static bool has_rows(struct txn *t)
{
	struct span key, value;
	bool found = false;
	for (int i = 0; i < TABLE_COUNT && !found; i++) {
		struct walk w;
		walk_begin(&w, t, (enum table)i, (struct span){ NULL, 0 });
		found = walk_next(&w, &key, &value);
		walk_end(&w);
	}
	return found;
}

static void guarded_write(struct txn *t, const char *name, const uint8_t *from, size_t size)
{
	uint8_t value[64 + GUARD_SIZE];
	memcpy(value, from, size);
	txn_put(t, TABLE_META, meta_key(name), guard_put(meta_key(name), value, size));
}

void identity_write(struct txn *t, const struct identity *of)
{
	guarded_write(t, "uuid", of->uuid, STORE_UUID_SIZE);
	guarded_write(t, "salt", of->salt, STORE_SALT_SIZE);
}

static void format_write(struct txn *t, uint32_t number)
{
	uint8_t format[4];
	put_u32(format, number);
	txn_put(t, TABLE_META, meta_key("format"), (struct span){ format, sizeof format });
}

static uint32_t format_read(struct txn *t)
{
	struct span v;
	return txn_get(t, TABLE_META, meta_key("format"), &v) && v.size == 4 ? get_u32(v.data) : 0;
}

static uint32_t format_without_journal(struct txn *t)
{
	const uint32_t format = format_read(t);
	return format > STORE_FORMAT_GAPS ? format - STORE_FORMAT_JOURNAL : format;
}

bool identity_may_have_gaps(struct txn *t)
{
	return format_without_journal(t) == STORE_FORMAT_GAPS;
}

void identity_has_gaps(struct txn *t)
{
	if (!identity_may_have_gaps(t))
		format_write(t, format_read(t) + STORE_FORMAT_GAPS - STORE_FORMAT);
}

void identity_note_journal(struct txn *t, uint64_t sequence)
{
	uint8_t value[8];
	put_u64(value, sequence);
	guarded_write(t, "journal", value, sizeof value);
	if (format_read(t) <= STORE_FORMAT_GAPS)
		format_write(t, format_read(t) + STORE_FORMAT_JOURNAL);
}

static bool sequence_read(struct txn *t, enum table table, struct span key, uint64_t *sequence)
{
	struct span v;
	const bool has = txn_get(t, table, key, &v) && v.size == 8 + GUARD_SIZE &&
			 guard_is_good(key, v);
	*sequence = has ? get_u64(v.data) : 0;
	return has;
}

bool identity_read_journal(struct txn *t, uint64_t *sequence)
{
	return sequence_read(t, TABLE_META, meta_key("journal"), sequence);
}

/* This row is in TABLE_LOGS, because released versions take an unknown row of TABLE_META for
 * damage. */
#define SAVED_KEY meta_key("saved")

void identity_note_saved(struct txn *t, uint64_t sequence)
{
	uint8_t value[8 + GUARD_SIZE];
	put_u64(value, sequence);
	txn_put(t, TABLE_LOGS, SAVED_KEY, guard_put(SAVED_KEY, value, 8));
}

bool identity_read_saved(struct txn *t, uint64_t *sequence)
{
	return sequence_read(t, TABLE_LOGS, SAVED_KEY, sequence);
}

void identity_forget_saved(struct txn *t)
{
	txn_delete(t, TABLE_LOGS, SAVED_KEY);
}

void identity_forget_journal(struct txn *t)
{
	txn_delete(t, TABLE_META, meta_key("journal"));
	if (format_read(t) > STORE_FORMAT_GAPS)
		format_write(t, format_without_journal(t));
}

static int identity_create(struct txn *t, const char *path, struct identity *out,
			   struct fault *f)
{
	if (has_rows(t))
		return fault_set(f, FAULT_INPUT, "database %s has rows but no format number. It is "
				 "damaged, or was not created by tracd", path);
	randombytes_buf(out, sizeof *out);
	identity_write(t, out);
	format_write(t, STORE_FORMAT);
	return 0;
}

static int format_check(uint32_t format, const char *path, struct fault *f)
{
	if (format > STORE_FORMAT_GAPS + STORE_FORMAT_JOURNAL)
		return fault_set(f, FAULT_INPUT, "database %s has format %u, but this program "
				 "reads format %d. Install a newer version", path, (unsigned)format,
			STORE_FORMAT_GAPS + STORE_FORMAT_JOURNAL);
	if (format < STORE_FORMAT)
		return fault_set(f, FAULT_INPUT, "database %s has format %u, which predates the "
						 "first release, and this program reads format %d. "
						 "Move the database to another directory, then "
						 "restore from peers",
				 path, (unsigned)format, STORE_FORMAT);
	return 0;
}

static int bytes_read(struct txn *t, const char *name, uint8_t *to, size_t size,
		      const char *path, struct fault *f)
{
	struct span v;

	/* a row without a guard comes from an older store */
	if (!txn_get(t, TABLE_META, meta_key(name), &v) ||
	    (v.size != size && v.size != size + GUARD_SIZE))
		return fault_set(f, FAULT_INPUT, "database %s is damaged: its record '%s' is "
						 "missing. Move the database to another directory, "
						 "then restore from peers", path, name);
	memcpy(to, v.data, size);
	return 0;
}

int identity_open(struct txn *t, bool write, const char *path, struct identity *out,
		  struct fault *f)
{
	struct span v;
	bool found = txn_get(t, TABLE_META, meta_key("format"), &v);
	if (!found && write)
		return identity_create(t, path, out, f);
	if (!found || v.size != 4)
		return fault_set(f, FAULT_INPUT, "database %s has no format number. It is damaged, "
				 "or was not created by tracd", path);
	if (format_check(get_u32(v.data), path, f) ||
	    bytes_read(t, "uuid", out->uuid, STORE_UUID_SIZE, path, f))
		return -1;
	return bytes_read(t, "salt", out->salt, STORE_SALT_SIZE, path, f);
}
