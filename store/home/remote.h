/*
 * A folder on another machine, as people write it:
 *
 *	[USER@]HOST:FOLDER                  as for scp
 *	ssh://[USER@]HOST[:PORT]/FOLDER     as for git and borg: the whole path; /~/FOLDER: from the
 *	                                    folder in which a login ends
 */
#ifndef TRAC_HOME_REMOTE_H
#define TRAC_HOME_REMOTE_H

#include "store/home/settings.h"

struct remote {
	char host[PROGRAM_MAX + 1];        /* [USER@]HOST, as ssh takes it */
	char port[6];                    /* "": what ssh has for that host */
	char folder[PROGRAM_MAX + 1];      /* "": the one in which a login ends */
};

/* False: it names no folder of another machine. */
bool remote_parse(struct remote *out, const char *text);

/* Host, port, folder and a name in it. */
#define REMOTE_TEXT_MAX (3 * (PROGRAM_MAX + 1))
/* Writes the address of something in that folder, as remote_parse() takes it. */
void remote_write(const struct remote *r, const char *name, char out[REMOTE_TEXT_MAX]);

#endif
