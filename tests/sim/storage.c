/* Implements struct log_storage on a node's logs in memory. The number of a copy is its log's plus
 * 1. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "tests/sim/world.h"

/* Number 0 reads as an empty log, and is never written. */
static struct ram_log *ram_of(const struct log_copy *log)
{
	static struct ram_log empty;
	return log->number ? &((struct node *)log->txn)->log[log->number - 1] : &empty;
}

static bool read_origin(const struct log_copy *log, char out[ORIGIN_MAX + 1])
{
	const struct world *w = ((struct node *)log->txn)->world;
	const unsigned number = log->number - 1;
	if (log->number)
		snprintf(out, ORIGIN_MAX + 1, NETWORK "/%s%s", world_log_name(w, number),
			 world_main(w, number) == number ? "" : "/branch");
	return log->number;
}

static unsigned find_origin(const struct world *w, const char *origin)
{
	char main_origin[ORIGIN_MAX + 1];
	struct log_id id;
	const bool is_branch = branch_main(origin, main_origin);
	log_id_of(main_origin, &id);
	return is_branch ? world_branch(w, world_log(w, &id)) : world_log(w, &id);
}

static uint32_t find(const struct log_copy *log, const char *origin, bool create)
{
	struct node *n = log->txn;
	const unsigned number = find_origin(n->world, origin);
	const struct ram_log *l = &n->log[number];
	return create || l->count > 0 || l->head[HEAD_SEEN].note || l->fork_level ? number + 1 : 0;
}

static uint64_t size(const struct log_copy *log)
{
	return ram_of(log)->count;
}

static bool read_frontier(const struct log_copy *log, struct frontier *out)
{
	*out = ram_of(log)->frontier;
	return true;
}

static int read_node(void *log, unsigned level, uint64_t index, struct hash *out)
{
	const struct tree_reader reader = ram_reader(ram_of(log));
	return reader.node(reader.ctx, level, index, out);
}

static bool read_entry(const struct log_copy *log, uint64_t index, struct span *out,
		       struct fault *f)
{
	if (index >= ram_of(log)->count)
		return fault_set(f, FAULT_BUG, "reads an entry that it lacks") == 0;
	*out = ram_of(log)->entry[index];
	return true;
}

static int append(const struct log_copy *log, const struct span *entry, const struct hash *leaf,
		  unsigned count)
{
	(void)leaf;
	for (unsigned i = 0; i < count; i++)
		ram_append(ram_of(log), entry[i]);
	return 0;
}

static bool read_checkpoint(const struct log_copy *log, enum head_kind kind, struct checkpoint *c,
			    struct span *note)
{
	const struct ram_head *h = &ram_of(log)->head[kind];
	c->size = h->size;
	c->root = h->root;
	*note = (struct span){ h->note, h->note_size };
	return h->note != NULL;
}

static void write_checkpoint(const struct log_copy *log, enum head_kind kind,
			     const struct checkpoint *c, struct span note)
{
	ram_head_set(ram_of(log), kind, c, note);
}

static uint64_t read_evidence(const struct log_copy *log, struct fork_row *out)
{
	*out = (struct fork_row){ .bytes = ram_of(log)->evidence };
	return ram_of(log)->fork_level;
}

static void write_evidence(const struct log_copy *log, uint64_t level, const struct fork_row *row)
{
	ram_replace(&ram_of(log)->evidence, row ? row->bytes : (struct span){ NULL, 0 });
	ram_of(log)->fork_level = level;
}

static int read_cosigned(const struct log_copy *log, const char *origin, struct cosigned *out,
			 struct span *note, struct fault *f)
{
	const struct node *n = log->txn;
	const struct ram_log *l = &n->log[find_origin(n->world, origin)];
	(void)f;
	*out = l->cosigned;
	*note = l->cosigned_note;
	return 0;
}

static void write_cosigned(const struct log_copy *log, const struct checkpoint *c, int64_t time_s,
			   struct span note)
{
	ram_of(log)->cosigned = (struct cosigned){ true, c->size, c->root, time_s };
	ram_replace(&ram_of(log)->cosigned_note, note);
}

static void fail(const struct log_copy *log, const struct fault *f)
{
	const struct node *n = log->txn;
	world_fail(n->world, n, "%.150s", f->text);
}

static bool has_failed(const struct log_copy *log)
{
	(void)log;
	return false;
}

static const struct log_storage storage = {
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

struct log_copy ram_log_copy(struct node *n, unsigned log)
{
	return (struct log_copy){ &storage, n, log + 1 };
}
