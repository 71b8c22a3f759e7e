/* Code shared by the parts of store_repair(), and used only by them. */
#ifndef TRAC_UPKEEP_REPAIR_INTERNAL_H
#define TRAC_UPKEEP_REPAIR_INTERNAL_H

#include "proto/base/limits.h"
#include "store/upkeep/check_keys.h"
#include "store/upkeep/repair.h"

struct repairing {
	struct repair *r;             /* borrowed */
	struct store *from, *to;
	struct check_keys *keys;      /* keys of the readable members; may be NULL */
	struct txn *t;                /* reads from; restarted when a row makes it fail */
	struct txn *backup;           /* reads r->backup; may be NULL */
	uint64_t written;             /* the entries of repair_lost.c */
	bool salvaged;                /* from contains rows read without LMDB */
	int aside_fd;                 /* the folder aside/; -1: nothing is stored there */
	struct fault *f;
};

void repair_tell(struct repairing *p, const char *fmt, ...)
	__attribute__((format(printf, 2, 3)));

/* True for tables that are copied row by row. The others are rebuilt. */
bool repair_copies(enum table table);
/* True for the rows of TABLE_META that are copied: all except progress and format. */
bool repair_keeps_meta(struct span key);

/* Creates a log. Its number must be the next free one in the new store. */
int repair_log_make(struct repairing *p, uint32_t log);
/* Copies the valid entries and heads of a log. All logs must exist. */
int repair_log(struct repairing *p, uint32_t log);

/* What is known about the entries that a log has lost for good. */
struct lost_entries {
	bool concerns_all;
	unsigned count;               /* of identifiers */
	char identifier[256][TEXT_MAX + 1];
	int64_t until_ms;             /* all were recorded before then; 0: not known yet */
};

/* Appends an entry without effect in place of a lost one, so that later entries keep their
 * references. `damaged` is what is left of the lost one, and may be empty. */
void lost_replace(struct repairing *p, struct txn *t, uint32_t log, struct span damaged,
		  struct lost_entries *lost);
/* Notes the next intact entry. */
void lost_follow(struct lost_entries *lost, struct span entry);
/* Appends a failed wipe to `tail` for each successful one that a lost entry may have voided. `tail`
 * is the log itself, or its log aside. */
int lost_suspend_wipes(struct repairing *p, uint32_t log, uint32_t tail,
		       const struct lost_entries *lost);

/* Copies the rows of a file that LMDB cannot read safely, except derived tables, into a new store
 * in this folder. */
int repair_salvage(const char *file, const char *folder, struct fault *f);

#endif
