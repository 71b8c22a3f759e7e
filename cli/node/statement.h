/* Checks statements of the authority and sends them to its tracd. */
#ifndef TRAC_NODE_STATEMENT_H
#define TRAC_NODE_STATEMENT_H

#include "proto/base/bytes.h"
#include "proto/base/fault.h"
#include "proto/members/registry.h"

/* Sends a packed Statement of member.proto to tracd. */
int statement_state(const char *home, const struct buffer *statement, struct fault *f);
/* Writes a note to path or standard output, and prints the command with which the authority
 * accepts it, unless that is NULL. */
struct context;
int statement_deliver(struct context *c, const char *path, const struct buffer *note,
		      const char *command, struct fault *f);

/* Reads a signed note that may have been mailed. Removes a byte order mark, carriage returns and
 * blank lines at the end, none of which a note contains. */
int statement_read_note(const char *path, struct buffer *note, struct fault *f);

/* Checks that title and structure of a member may be published in the member log for ever: they
 * must name a structure, never a person. */
int statement_names_check(const struct member *m, struct fault *f);

#endif
