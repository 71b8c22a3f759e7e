/* Edits tracd.conf. The file keeps its owner, its comments and its other settings. */
#ifndef TRAC_NODE_CONF_FILE_H
#define TRAC_NODE_CONF_FILE_H

#include "proto/base/bytes.h"
#include "store/home/settings_table.h"

#define CONF_BYTES_MAX SETTINGS_BYTES_MAX

/* Appends a text as a quoted value. */
void conf_write_quoted(struct buffer *out, const char *text);
/* Appends the line for one setting of `s`, without a newline. */
void conf_write_setting(struct buffer *out, const struct setting *t, const struct settings *s);

/* These read and replace the whole file, so that a command can undo its changes. */
int conf_read(const char *home, struct buffer *text, struct fault *f);
int conf_write(const char *home, const struct buffer *text, struct fault *f);

/* Appends a line to the file, such as scope = "own". The assignments to the setting `replaced` are
 * removed first, unless it is NULL. */
int conf_add(const char *home, const char *line, const char *replaced, struct fault *f);
/* Fails if tracd would refuse the file after that change. The file is not changed. */
int conf_check_line(const char *home, const char *line, const char *replaced, struct fault *f);

#endif
