/* Compares two backups, log by log. */
#include "store/upkeep/backup_judge.h"

#include <stdlib.h>
#include <string.h>

#include "proto/event/event.h"
#include "proto/members/standalone.h"
#include "store/log/emptied.h"
#include "store/log/followed.h"

static bool is_own(const struct verifier *own, const char *origin)
{
	size_t size = strlen(own->name);
	/* a backup from before the node joined its network */
	if (is_standalone(origin))
		return strcmp(origin + strcspn(origin, "/"), "/members") != 0;
	return !strncmp(origin, own->name, size) &&
	       (origin[size] == '\0' || origin[size] == '/');
}

/* Stands for the root of a standalone node's log. A redaction rewrites the entries of that log, but
 * not the ids with which they begin. */
static bool hash_ids(struct txn *t, uint32_t log, uint64_t size, struct hash *out)
{
	struct { struct hash before; uint8_t id[2 + EVENT_ID_SIZE]; } chain = { 0 };
	struct span entry;
	for (uint64_t i = 0; i < size; i++) {
		if (!log_entry(t, log, emptied_copy(t, log, i), &entry))
			return false;
		memcpy(chain.id, entry.data,
		       entry.size < sizeof chain.id ? entry.size : sizeof chain.id);
		hash_bytes(&chain, sizeof chain, out);
		chain.before = *out;
	}
	*out = chain.before;
	return true;
}

int backup_weigh(struct store *s, const struct verifier *own, struct backup_weight *out,
		 struct fault *f)
{
	struct txn *t = txn_begin(s, false, f);
	char origin[ORIGIN_MAX + 1];
	if (!t)
		return -1;
	*out = (struct backup_weight){ .logs = log_last(t), .known = log_find(t, own->name) > 0,
				       .own_scope = followed_has(t, log_find(t, own->name)) };
	for (uint32_t log = 1; log <= out->logs && log_origin(t, log, origin); log++) {
		uint64_t size = log_size(t, log);
		out->known |= is_standalone(origin) && !is_standalone(own->name);
		out->entries += size;
		out->own_entries += is_own(own, origin) ? size : 0;
	}
	return txn_commit(t, f);
}

bool backup_is_steady(const struct verifier *own, const char *origin)
{
	const char *last = strrchr(origin, '/');
	return is_own(own, origin) && strcmp(last, "/aside") && strcmp(last, "/branch");
}

int backup_describe(struct store *s, const struct verifier *own, struct buffer *out,
		    struct fault *f)
{
	char origin[ORIGIN_MAX + 1], hex[2 * HASH_SIZE + 1];
	struct backup_weight w;
	struct frontier held;
	struct hash root;
	struct txn *t = backup_weigh(s, own, &w, f) ? NULL : txn_begin(s, false, f);
	if (!t)
		return -1;
	write_format(out, "%s %llu %llu\n", own->name, (unsigned long long)w.own_entries,
		     (unsigned long long)w.entries);
	int rc = 0;
	for (uint32_t log = 1, last = log_last(t); log <= last && rc == 0; log++) {
		if (!log_origin(t, log, origin) || !backup_is_steady(own, origin))
			continue;
		if (!log_frontier(t, log, &held))
			rc = fault_set(f, FAULT_UNPROVED, "cannot read the hash tree of %s",
				       origin);
		frontier_root(&held, &root);
		if (is_standalone(origin))
			hash_ids(t, log, held.size, &root);
		hex_write(hex, root.b, HASH_SIZE);
		write_format(out, "%s %llu %s\n", origin, (unsigned long long)held.size, hex);
	}
	write_u8(out, 0);
	txn_abort(t);
	return rc < 0 ? -1 : buffer_check(out, FAULT_WORDS("the list"), f);
}

/* Takes a line apart: a name, a number, and the rest. */
static bool split(char *line, const char **name, uint64_t *number, const char **rest)
{
	char *space = strchr(line, ' '), *end;
	if (!space)
		return false;
	*space = '\0';
	*name = line;
	*number = strtoull(space + 1, &end, 10);
	*rest = end + 1;
	return *end == ' ';
}

/* True if the new log begins with all entries of the old one. */
static bool continues(struct txn *new, const struct verifier *own, const char *origin,
		      uint64_t size, const char *hex)
{
	const uint32_t log = log_find(new, is_standalone(origin) ? own->name : origin);
	struct tree_reader reader;
	struct hash root, want;
	struct log_tree lt;
	if (hex_read(want.b, HASH_SIZE, hex) || size > log_size(new, log))
		return false;
	if (is_standalone(origin))
		return hash_ids(new, log, size, &root) && hash_equal(&root, &want);
	log_tree(&lt, &reader, new, log);
	return size == 0 || (tree_root(&reader, size, &root) == 0 && hash_equal(&root, &want));
}

static int compare_weights(uint64_t own_there, uint64_t all_there, const struct backup_weight *is,
			   const char *path, struct fault *f)
{
	const bool all = own_there <= is->own_entries && !is->own_scope;
	const uint64_t there = all ? all_there : own_there;
	const uint64_t here = all ? is->entries : is->own_entries;
	if (there <= here)
		return 0;
	return fault_set(f, FAULT_REFUSED, all
			 ? FAULT_WORDS("the existing backup %s holds %llu entries, but the "
				       "database only %llu. A larger backup is never replaced. "
				       "Choose another directory")
			 : FAULT_WORDS("the existing backup %s holds %llu entries of this node, "
				       "but the database only %llu. A larger backup is never "
				       "replaced. Choose another directory"),
			 path, (unsigned long long)there, (unsigned long long)here);
}

int backup_judge(char *told, struct store *new, const struct verifier *own, const char *path,
		 struct fault *f)
{
	char *next, *line = strtok_r(told, "\n", &next);
	const char *name, *rest;
	struct backup_weight is;
	uint64_t number;
	if (!line || !split(line, &name, &number, &rest) ||
	    (strcmp(name, own->name) != 0 && !is_standalone(name)))
		return fault_set(f, FAULT_REFUSED, "the backup belongs to another node");
	if (backup_weigh(new, own, &is, f) ||
	    compare_weights(number, strtoull(rest, NULL, 10), &is, path, f))
		return -1;
	struct txn *t = txn_begin(new, false, f);
	int rc = t ? 0 : -1;
	while (rc == 0 && (line = strtok_r(NULL, "\n", &next))) {
		if (!split(line, &name, &number, &rest) ||
		    !continues(t, own, name, number, rest))
			rc = fault_set(f, FAULT_REFUSED,
				"the backup %s was not replaced: it holds entries of the log %s "
				"that are not in the database and may exist nowhere else. Choose "
				"another directory", path, line);
	}
	txn_abort(t);
	return rc;
}
