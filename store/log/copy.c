/* Implements struct log_storage on a transaction of the database. */
#include "store/log/copy.h"

#include <string.h>

#include "store/log/checked.h"
#include "store/log/cosigned.h"
#include "store/log/evidence.h"

static uint32_t find(const struct log_copy *log, const char *origin, bool create)
{
	return create ? log_open(log->txn, origin) : log_find(log->txn, origin);
}

static bool read_origin(const struct log_copy *log, char out[ORIGIN_MAX + 1])
{
	return log_origin(log->txn, log->number, out);
}

static uint64_t size(const struct log_copy *log)
{
	return log->number ? log_size(log->txn, log->number) : 0;
}

static bool read_frontier(const struct log_copy *log, struct frontier *out)
{
	return log_frontier(log->txn, log->number, out);
}

static int read_node(void *context, unsigned level, uint64_t index, struct hash *out)
{
	const struct log_copy *log = context;
	struct tree_reader reader;
	struct log_tree tree;
	log_tree(&tree, &reader, log->txn, log->number);
	return reader.node(reader.ctx, level, index, out);
}

static bool read_entry(const struct log_copy *log, uint64_t index, struct span *out,
		       struct fault *f)
{
	return checked_entry(log->txn, log->number, index, out, f);
}

static int append(const struct log_copy *log, const struct span *entry, const struct hash *leaf,
		  unsigned count)
{
	return log_append_hashed(log->txn, log->number, entry, leaf, count, NULL);
}

static bool read_checkpoint(const struct log_copy *log, enum head_kind kind, struct checkpoint *c,
			    struct span *note)
{
	return head_find(log->txn, log->number, kind, c, note);
}

static void write_checkpoint(const struct log_copy *log, enum head_kind kind,
			     const struct checkpoint *c, struct span note)
{
	if (c)
		head_put(log->txn, log->number, kind, c, note);
	else
		head_delete(log->txn, log->number, kind);
}

static uint64_t read_evidence(const struct log_copy *log, struct fork_row *out)
{
	const uint64_t level = fork_level(log->txn, log->number);
	if (level == 0 || !fork_get(log->txn, log->number, out))
		*out = (struct fork_row){ 0 };
	return level;
}

static void write_evidence(const struct log_copy *log, uint64_t level, const struct fork_row *row)
{
	if (row)
		fork_put(log->txn, log->number, level, row);
	else
		fork_clear(log->txn, log->number);
}

static int read_cosigned(const struct log_copy *log, const char *origin, struct cosigned *out,
			 struct span *note, struct fault *f)
{
	struct cosigned_row row;
	struct hash key;
	hash_bytes(origin, strlen(origin), &key);
	const int found = cosigned_find(log->txn, &key, &row, f);
	*out = row.last;
	*note = row.note;
	return found < 0 ? fault_prefix(f, "%s", origin) : 0;
}

static void write_cosigned(const struct log_copy *log, const struct checkpoint *c, int64_t time_s,
			   struct span note)
{
	cosigned_put(log->txn, c, time_s, note);
}

static void fail(const struct log_copy *log, const struct fault *f)
{
	txn_fail(log->txn, f);
}

static bool has_failed(const struct log_copy *log)
{
	return txn_failed(log->txn);
}

const struct log_storage lmdb_log_storage = {
	.find = find,
	.read_origin = read_origin,
	.size = size,
	.read_frontier = read_frontier,
	.read_node = read_node,
	.read_entry = read_entry,
	.append = append,
	.read_checkpoint = read_checkpoint,
	.write_checkpoint = write_checkpoint,
	.read_evidence = read_evidence,
	.write_evidence = write_evidence,
	.read_cosigned = read_cosigned,
	.write_cosigned = write_cosigned,
	.fail = fail,
	.has_failed = has_failed,
};
