/*
 * Backups on another machine, which sftp carries there:
 *
 *	FOLDER/MEMBER/2026-12-18/         as trac backup wrote it, and as it was read back
 *	FOLDER/MEMBER/2026-12-18.held     its label and description (coverage.h)
 *	FOLDER/MEMBER/2026-12-18.part/    on its way, or what a broken connection left of one
 *
 * A backup is first made in HOME/sending, which nobody else uses meanwhile.
 */
#ifndef TRAC_BACKUP_SEND_H
#define TRAC_BACKUP_SEND_H

#include "cli/backup/backup_dated.h"
#include "cli/backup/sftp.h"

struct sending {
	const char *home_path;
	const struct home *home;
	struct sftp sftp;
	int lock;
	char here[PATH_MAX];                   /* HOME/sending */
	char made[PATH_MAX];                   /* where the new backup is to be made, in it */
	char name[DATED_SIZE];                 /* of the new one */
	char place[REMOTE_TEXT_MAX];           /* of the new one there, for people */
	char try[COMMAND_MAX + 20];            /* trac backup --copy */
	unsigned count, room;                  /* of those that are there */
	struct dated *there;                   /* owned */
};

/* Asks what is there. Root goes on as the owner of the home, whose keys ssh needs. End it with
 * send_end(), also after -1. */
int send_begin(struct sending *s, const char *home, const struct home *h, const struct remote *to,
	       struct fault *f);
/* Sends the folder `made`, which has so many bytes beside the keys, reads it back, compares, and
 * only then gives it its name there. */
int send_backup(struct sending *s, uint64_t bytes, struct fault *f);
/* Keeps the newest there, as dated_prune() does here. Nothing is fetched to be removed. */
void send_prune(struct sending *s, const struct pruning *p, struct dated_keep keep);
void send_end(struct sending *s);

#endif
