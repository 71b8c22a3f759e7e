/*
 * The parts of a backup other than the store: attachments, the private database, the other files
 * of the home and, with a passphrase, the keys of the node. What the user may not read is left out
 * and reported.
 */
#ifndef TRAC_BACKUP_BACKUP_BESIDE_H
#define TRAC_BACKUP_BACKUP_BESIDE_H

#include <jansson.h>

#include "cli/backup/backup_attachments.h"
#include "cli/backup/backup_private.h"
#include "cli/node/sealed_keys.h"
#include "cli/terminal/verb.h"
#include "store/upkeep/replay.h"

struct beside {
	const char *home, *folder;       /* the home of the node, and its backup */
	char earlier[PATH_MAX];          /* the previous backup, in another folder; "": none */
	const char *passphrase;          /* NULL: copy keys.sealed of the last backup */
	struct made *made;
	struct progress *progress;
	bool json;                       /* left_out stays English */

	/* results */
	struct carrying attachments;
	struct sealed_count sealed;
	struct private_counts counts;
	json_t *left_out;                /* owned; array of messages */
	struct fault lacks;              /* why the attachments could not be saved */
};

/* Saves everything but the attachments. */
int beside_save(struct beside *b, const struct replay_copy *journal, struct fault *f);
/* Saves the attachments. Called after the store is saved, so that a disk too small for the
 * attachments still gets the store. */
void beside_save_attachments(struct beside *b);

void beside_json(const struct beside *b, json_t *into);
void beside_print(const struct beside *b, const struct context *c);

/* sealed: NULL if the sealed keys were not opened. */
void beside_print_held(const struct context *c, const struct carrying *attachments,
		       const struct private_counts *counts, const struct sealed_count *sealed);

#endif
