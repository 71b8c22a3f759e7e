/* The rules for the checkpoints and branches of a stored log. */
#include "proto/fork/log_copy.h"

#include <stdio.h>
#include <string.h>

/* A stored checkpoint without its origin. */
struct slot {
	bool exists;
	struct checkpoint c;
	struct span note;
};

uint64_t log_copy_size(const struct log_copy *log)
{
	return log->storage->size(log);
}

struct tree_reader log_copy_tree(const struct log_copy *log)
{
	return (struct tree_reader){ log->storage->read_node, (void *)log };
}

/* --- checkpoints --- */

static struct slot read_slot(const struct log_copy *log, enum head_kind kind)
{
	struct slot s = { 0 };
	s.exists = log->storage->read_checkpoint(log, kind, &s.c, &s.note);
	return s;
}

bool log_copy_read(const struct log_copy *log, enum head_kind kind, struct checkpoint *c,
		   struct span *note)
{
	return log->storage->read_checkpoint(log, kind, c, note)
	       && log->storage->read_origin(log, c->origin);
}

uint64_t log_copy_read_size(const struct log_copy *log, enum head_kind kind)
{
	return read_slot(log, kind).c.size;
}

static int compute_root(const struct log_copy *log, uint64_t size, struct hash *out)
{
	const struct tree_reader tree = log_copy_tree(log);
	struct frontier frontier;
	if (!log->storage->read_frontier(log, &frontier))
		return -1;
	if (frontier.size != size)
		return tree_root(&tree, size, out);
	frontier_root(&frontier, out);
	return 0;
}

static int report_fork(const struct checkpoint *c, const char *where, struct fault *f)
{
	return fault_set(
		f, FAULT_UNPROVED,
		"the log %s is forked (signed in two conflicting versions): its first %llu "
		"entries have one hash in the checkpoint received, and a different hash in "
		"the %s stored on this node",
		c->origin, (unsigned long long)c->size, where);
}

static int check_against_entries(const struct log_copy *log, const struct checkpoint *c,
				 struct fault *f)
{
	struct hash root;
	if (compute_root(log, c->size, &root) != 0)
		return fault_set(f, FAULT_IO,
				 "log %u: cannot read the hash tree of its first %llu entries. Run "
				 "'trac store check'",
				 (unsigned)log->number, (unsigned long long)c->size);
	return hash_equal(&root, &c->root) ? 0 : report_fork(c, "tree", f);
}

int log_copy_accept(const struct log_copy *log, const struct checkpoint *c, struct span note,
		    struct fault *f)
{
	const uint64_t held = log_copy_size(log);
	uint64_t size[HEAD_KINDS];
	if (note.size == 0 || note.size > CHECKPOINT_BYTES_MAX)
		return fault_set(f, FAULT_INPUT,
				 "the checkpoint of %s has %zu bytes, and the limit is %d",
				 c->origin, note.size, CHECKPOINT_BYTES_MAX);
	for (enum head_kind kind = 0; kind < HEAD_KINDS; kind++) {
		const struct slot s = read_slot(log, kind);
		if (c->size > 0 && s.c.size == c->size && !hash_equal(&s.c.root, &c->root))
			return report_fork(c, "checkpoint", f);
		size[kind] = s.c.size;
	}
	if (c->size <= held && check_against_entries(log, c, f) < 0)
		return -1;
	if (c->size > size[HEAD_SEEN])
		log->storage->write_checkpoint(log, HEAD_SEEN, c, note);
	if (c->size > size[HEAD_TARGET] && size[HEAD_TARGET] <= held)
		log->storage->write_checkpoint(log, HEAD_TARGET, c, note);
	if (c->size > size[HEAD_PROVED] && c->size <= held)
		log->storage->write_checkpoint(log, HEAD_PROVED, c, note);
	return 0;
}

/* Returns the size of a note's text, which is everything before its last empty line. */
static size_t measure_text(struct span note)
{
	size_t size = note.size;
	while (size > 1 && (note.data[size - 1] != '\n' || note.data[size - 2] != '\n'))
		size--;
	return size;
}

bool log_copy_update_signatures(const struct log_copy *log, const struct checkpoint *c,
				struct span note)
{
	const size_t text_size = measure_text(note);
	bool is_found = false;
	for (enum head_kind kind = 0; kind < HEAD_KINDS; kind++) {
		const struct slot s = read_slot(log, kind);
		if (!s.exists || s.c.size != c->size || !hash_equal(&s.c.root, &c->root)
		    || measure_text(s.note) != text_size
		    || memcmp(s.note.data, note.data, text_size) != 0)
			continue;
		log->storage->write_checkpoint(log, kind, c, note);
		is_found = true;
	}
	return is_found;
}

/* The entries were verified against the checkpoint, so a different root is a bug or damage. */
static bool confirm_root(const struct log_copy *log, const struct checkpoint *c)
{
	struct hash root;
	struct fault f;
	if (compute_root(log, c->size, &root) == 0 && hash_equal(&root, &c->root))
		return true;
	fault_set(&f, FAULT_BUG,
		  "log %u: the stored entries do not match the checkpoint of size %llu. Run 'trac "
		  "store check'",
		  (unsigned)log->number, (unsigned long long)c->size);
	log->storage->fail(log, &f);
	return false;
}

void log_copy_advance(const struct log_copy *log)
{
	const uint64_t held = log_copy_size(log);
	for (struct slot target;
	     (target = read_slot(log, HEAD_TARGET)).exists && target.c.size <= held;) {
		if (target.c.size > log_copy_read_size(log, HEAD_PROVED)) {
			if (!confirm_root(log, &target.c))
				return;
			log->storage->write_checkpoint(log, HEAD_PROVED, &target.c, target.note);
		}
		if (log_copy_read_size(log, HEAD_SEEN) <= target.c.size)
			return;
		log_copy_replace(log, HEAD_TARGET, HEAD_SEEN);
	}
}

void log_copy_set_target(const struct log_copy *log, const struct checkpoint *c, struct span note)
{
	log->storage->write_checkpoint(log, HEAD_TARGET, c, note);
	log->storage->write_checkpoint(log, HEAD_SEEN, c, note);
}

void log_copy_replace(const struct log_copy *log, enum head_kind kind, enum head_kind by)
{
	const struct slot s = read_slot(log, by);
	log->storage->write_checkpoint(log, kind, s.exists ? &s.c : NULL, s.note);
}

/* --- forks --- */

static const char suffix[] = "/branch";

void branch_origin(const char *origin, char out[ORIGIN_MAX + 1])
{
	const int most = ORIGIN_MAX - (int)(sizeof suffix - 1);
	snprintf(out, ORIGIN_MAX + 1, "%.*s%s", most, origin, suffix);
}

bool branch_main(const char *origin, char out[ORIGIN_MAX + 1])
{
	const size_t size = strlen(origin), end = sizeof suffix - 1;
	/* requires another '/' before it, so a member named "branch" does not match */
	const bool is = size > end && !strcmp(origin + size - end, suffix)
			&& memchr(origin, '/', size - end) != NULL;
	const size_t length = is ? size - end : size;
	const size_t kept = length < ORIGIN_MAX ? length : ORIGIN_MAX;
	memcpy(out, origin, kept);
	out[kept] = '\0';
	return is;
}

uint64_t log_copy_fork_level(const struct log_copy *log)
{
	struct fork_row row;
	return log->storage->read_evidence(log, &row);
}

bool log_copy_read_evidence(const struct log_copy *log, struct fork_evidence *out)
{
	struct fork_row row;
	struct fault ignored;
	return log->storage->read_evidence(log, &row) > 0 && row.bytes.size > 0
	       && evidence_parse(out, row.bytes, &ignored) == 0;
}

/* Evidence that stays valid while checkpoints are written. */
struct evidence_copy {
	uint8_t bytes[EVIDENCE_BYTES_MAX];
	struct fork_evidence parsed;
};

static int copy_evidence(struct evidence_copy *out, struct span bytes, struct fault *f)
{
	if (bytes.size == 0 || bytes.size > sizeof out->bytes)
		return evidence_parse(&out->parsed, bytes, f); /* which refuses these sizes */
	memcpy(out->bytes, bytes.data, bytes.size);
	return evidence_parse(&out->parsed, (struct span){ out->bytes, bytes.size }, f);
}

static bool copy_stored_evidence(const struct log_copy *log, struct evidence_copy *out)
{
	struct fork_row row;
	struct fault ignored;
	return log->storage->read_evidence(log, &row) > 0 && row.bytes.size > 0
	       && copy_evidence(out, row.bytes, &ignored) == 0;
}

void log_copy_freeze(const struct log_copy *log)
{
	const uint64_t proved = log_copy_read_size(log, HEAD_PROVED);
	if (log_copy_read_size(log, HEAD_TARGET) <= proved || log_copy_size(log) <= proved)
		log_copy_replace(log, HEAD_TARGET, HEAD_PROVED);
	log_copy_replace(log, HEAD_SEEN, HEAD_TARGET);
}

/* Chooses which checkpoint of the evidence to fetch, unless entries of the target are stored. */
static void choose_branch(const struct log_copy *log, const struct fork_evidence *e,
			  const struct hash *tried, bool may_return)
{
	const uint64_t proved = log_copy_read_size(log, HEAD_PROVED);
	const struct tree_reader tree = log_copy_tree(log);
	if (log_copy_size(log) > proved)
		return;
	const struct evidence_branch *next = evidence_next(e, proved, &tree, tried, may_return);
	if (next)
		log_copy_set_target(log, &next->head, next->note);
	else
		log_copy_freeze(log);
}

void log_copy_store_evidence(const struct log_copy *log, const struct fork_row *row)
{
	struct evidence_copy e;
	struct fault f;
	if (copy_evidence(&e, row->bytes, &f) != 0) {
		log->storage->fail(log, &f);
		return;
	}
	log->storage->write_evidence(log, e.parsed.common + 1, row);
	log_copy_freeze(log);
	choose_branch(log, &e.parsed, NULL, true);
}

void log_copy_switch_branch(const struct log_copy *log, bool may_return)
{
	const struct slot target = read_slot(log, HEAD_TARGET);
	struct evidence_copy e;
	if (target.exists && copy_stored_evidence(log, &e))
		choose_branch(log, &e.parsed, &target.c.root, may_return);
}

uint32_t log_copy_follow_branch(const struct log_copy *log)
{
	char origin[ORIGIN_MAX + 1], name[ORIGIN_MAX + 1];
	struct evidence_copy e;
	if (!copy_stored_evidence(log, &e) || !log->storage->read_origin(log, origin))
		return 0;
	const struct slot proved = read_slot(log, HEAD_PROVED);
	const bool is_complete = proved.exists
				 && log_copy_read_size(log, HEAD_TARGET) == proved.c.size;
	const struct tree_reader tree = log_copy_tree(log);
	const struct evidence_branch *other = evidence_other(&e.parsed, log_copy_size(log), &tree,
							     is_complete);
	if (!other)
		return 0;
	branch_origin(origin, name);
	const struct log_copy branch = { log->storage, log->txn,
					 log->storage->find(log, name, true) };
	if (!branch.number || log_copy_size(&branch) > 0)
		return 0;
	const struct slot target = read_slot(&branch, HEAD_TARGET);
	if (target.exists && hash_equal(&target.c.root, &other->head.root))
		return 0;
	log_copy_set_target(&branch, &other->head, other->note);
	return branch.number;
}
