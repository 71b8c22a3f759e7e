/* What a restore does about removals that are newer than its backup (store/private/removals.h). */
#ifndef TRAC_BACKUP_RESTORE_REMOVALS_H
#define TRAC_BACKUP_RESTORE_REMOVALS_H

#include <jansson.h>

#include "cli/terminal/verb.h"
#include "store/private/removals.h"

struct undone_removals {
	struct removals known; /* of the database that is replaced */
	int64_t since_ms;      /* the time of the backup; 0: the home has kept its own database */
	json_t *tokens;        /* the names of the tokens that are valid afterwards */
	bool is_log_kept;      /* only the private data is restored */
	bool is_unlisted;      /* The backup is from a version that wrote no manifest. */
};

/* Call it before the home changes. A damaged database yields what is readable. */
void undone_begin(struct undone_removals *u, const char *home, bool is_log_kept);
/* Call it once the private data of the backup in `folder` is in place. */
int undone_finish(struct undone_removals *u, const char *home, const char *folder, struct fault *f);
void undone_print(const struct undone_removals *u, const struct context *c);
/* Adds the keys "removals_undone_since" and "tokens", and returns the object. */
json_t *undone_json(const struct undone_removals *u, json_t *object);
void undone_clear(struct undone_removals *u);

#endif
