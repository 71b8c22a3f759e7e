/* The persistent state of one log in the simulation: entries, tree and heads in memory. It
 * survives a crash of its node. */
#ifndef TRAC_SIM_DISK_H
#define TRAC_SIM_DISK_H

#include "proto/fork/log_copy.h"

#define RAM_LEVELS 40

struct ram_head {
	uint64_t size;
	struct hash root;
	uint8_t *note;                 /* owned */
	size_t note_size;
};

struct ram_level {
	struct hash *hash;             /* owned */
	uint64_t count, room;
};

struct ram_log {
	uint64_t count, room;
	struct span *entry;            /* owned, with the bytes */
	struct ram_level level[RAM_LEVELS];
	struct frontier frontier;
	struct ram_head head[HEAD_KINDS];
	struct cosigned cosigned;      /* what this node cosigned last */
	struct span cosigned_note;     /* owned */
	uint64_t fork_level;
	struct span evidence;          /* owned; evidence of a fork; empty: none */
};

/* A zeroed ram_log is empty. If memory runs out, the program exits. */
void ram_append(struct ram_log *l, struct span entry);
void ram_clear(struct ram_log *l);
/* Like log_cut() of store/log/log.h; heads stay. */
void ram_cut(struct ram_log *l, uint64_t size);
/* Whether the log contains an entry with these bytes. */
bool ram_has(const struct ram_log *l, struct span entry);
/* Makes a deep copy, for backups. */
void ram_copy(struct ram_log *to, const struct ram_log *from);
struct tree_reader ram_reader(const struct ram_log *l);
/* A NULL checkpoint removes the head. */
void ram_head_set(struct ram_log *l, enum head_kind kind, const struct checkpoint *c,
		  struct span note);
/* Frees an owned span, and sets it to a copy of the bytes, which may lie in it. */
void ram_replace(struct span *owned, struct span bytes);
void *ram_grow(void *old, uint64_t count, uint64_t *room, size_t size);

#endif
