/* trac backup --show-code, --confirm-code and --new-code. */
#ifndef TRAC_BACKUP_BACKUP_CODE_H
#define TRAC_BACKUP_BACKUP_CODE_H

#include "cli/terminal/verb.h"

/* Fails with advice unless the home exists and this user can read its keys. */
int code_require_access(const char *home, struct fault *f);

int code_show(struct context *c, struct fault *f);
/* Reads the code from the first line of `file`, or asks for it if that is NULL. */
int code_confirm(struct context *c, const char *file, struct fault *f);
int code_replace(struct context *c, struct fault *f);

#endif
