/*
 * Files on another machine, by the program sftp of OpenSSH. It has the keys and the known machines
 * of the user who runs this, ~/.ssh, and asks for no password: at night nobody would answer. In a
 * terminal it asks whether the key of a new machine is right.
 */
#ifndef TRAC_BACKUP_SFTP_H
#define TRAC_BACKUP_SFTP_H

#include "proto/base/bytes.h"
#include "proto/base/fault.h"
#include "store/home/remote.h"

struct sftp {
	struct remote to;
	const char *here;          /* the folder of this machine that commands begin from */
	const char *try;           /* the command that a person types to try it again */
	uint64_t file_max;         /* no file that is fetched may be larger; 0: no limit */
	struct buffer said;        /* what the last commands printed, and a NUL */
};

/* Does the commands of sftp(1), one a line. The first that fails ends them, but for those that
 * begin with a hyphen. The fault says why, and what to do. */
int sftp_do(struct sftp *s, const char *commands, struct fault *f);

#endif
