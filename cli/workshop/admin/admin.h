/*
 * The operations of trac web that need the keys or the settings of the node:
 *
 *	backup     DRIVE
 *	code       no value, to read the recovery code, or the code, to confirm it
 *	join       INVITATION, and "yes" for monthly totals: only for a standalone workshop
 *	totals     the setting monthly_totals
 *	directory  the settings directory_accepts, contact, directory_hours and directory_contact
 *
 * DRIVE is the mount point of a drive that drives_find() offers to the user who asks.
 *
 * The owner of a home runs them in the calling process. For the installed node, other users run the
 * program tracd-admin through pkexec, which asks for an administrator's password each time. That
 * program takes the operation as its only argument, and one value on each line of standard input.
 * Its caller cannot choose a home, a file name, an option or the name of a setting.
 */
#ifndef TRAC_ADMIN_ADMIN_H
#define TRAC_ADMIN_ADMIN_H

#include <stdio.h>

#include "proto/base/fault.h"

/* Runs an operation, and prints the JSON of its command to out. value ends with NULL. Call it in a
 * process that ends afterwards: it may change the user. */
int admin_request(const char *home, const char *operation, const char *const *value, FILE *out,
		  struct fault *f);

/* The work of tracd-admin. Prints lines "progress DONE TOTAL COUNT", then the JSON of the command
 * or {"code", "text", "parts"} of a fault. Returns the exit code. */
int admin_serve(const char *operation);

#endif
