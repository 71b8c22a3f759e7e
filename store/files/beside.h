/*
 * Files that are installed with this program. They are found from the place of the program itself,
 * never from the working directory or $PATH, which others may choose.
 */
#ifndef TRAC_FILES_BESIDE_H
#define TRAC_FILES_BESIDE_H

#include <limits.h>

/* Writes the path of the first place that exists to out. Places are relative to the folder of the
 * program, that of a build first, then those of an installation; the last is NULL. false: none. */
bool beside_find(const char *const place[], char out[PATH_MAX]);
/* The same for a file of share/tracd, such as export/glpi.states, which lies in the folder tree of
 * the sources until it is installed. */
bool beside_shared(const char *tree, const char *name, char out[PATH_MAX]);

/* The same for another program of tracd, whether this one is in bin, sbin or libexec/tracd. */
bool beside_program(const char *name, char out[PATH_MAX]);

#endif
