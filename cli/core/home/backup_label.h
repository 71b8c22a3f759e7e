/*
 * The readable lines at the start of backup.sealed. They tell whose backup it is and how much it
 * holds, so that backups can be chosen and removed without their code. They contain no private
 * text, and the encryption authenticates them.
 *
 *	tracd backup 2
 *	network NETWORK
 *	member MEMBER
 *	standalone NETWORK     the network that it had as a standalone workshop, or "-"
 *	code ID                recovery_id()
 *	entries N              of all logs; 0 if the node may drop those of others
 *
 * A description (cli/backup/coverage.h) and an empty line follow.
 */
#ifndef TRAC_HOME_BACKUP_LABEL_H
#define TRAC_HOME_BACKUP_LABEL_H

#include "cli/core/home/home.h"
#include "store/files/recovery.h"

struct backup_label {
	char network[NETWORK_MAX + 1], member[MEMBER_NAME_MAX + 1], standalone[NETWORK_MAX + 1];
	char code_id[RECOVERY_ID_SIZE];
	uint64_t entries;
};

void backup_label_write(const struct backup_label *label, struct buffer *out);
/* Returns the length of the label with which the text begins, or 0 if there is none. */
size_t backup_label_parse(const char *text, struct backup_label *out);
/* Returns false if the file does not begin with a label. */
bool backup_label_read_file(const char *path, struct backup_label *out);
/* The same for the backup in a folder. */
bool backup_label_read(const char *folder, struct backup_label *out);
/* Describes the node of a backup by its names. It has no keys. */
void backup_label_node(const struct backup_label *label, struct home *out);

#endif
