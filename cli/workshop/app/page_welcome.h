/* The home page of a computer without a node, and of a workshop without a device. */
#ifndef TRAC_APP_PAGE_WELCOME_H
#define TRAC_APP_PAGE_WELCOME_H

#include "cli/workshop/web/web.h"

/* Writes the whole page. Fails if the computer had a node whose disk is now missing. */
int welcome_show_without_node(struct visit *v, struct fault *f);
/* Explains the command that restores a backup. */
void welcome_write_restore(struct visit *v);

/* The title and the three first steps; then what can wait. */
void welcome_write_steps(struct visit *v);
void welcome_write_later(struct visit *v);
/* The second step, as a row of the list "To do". */
void welcome_write_wipe_row(struct visit *v);

#endif
