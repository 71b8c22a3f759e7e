/*
 * What a person said of a list, as text: in the file of --map, and where trac keeps its
 * answers. A line is "TITLE -> FIELD", "TITLE -> -" for a column that is passed over, or
 * "FIELD=VALUE" for all rows. Empty lines and those that begin with "#" say nothing.
 */
#ifndef TRAC_FILES_MAP_H
#define TRAC_FILES_MAP_H

#include "cli/workshop/files/list.h"

/* Some lines for each column. */
#define MAP_BYTES_MAX 65536

void map_clear(struct map *m);   /* a zeroed struct is an empty map */
/* Adds what the file says. */
int map_read(struct map *m, const char *path, struct fault *f);

/* Maps a title to a field of m->subject, or to "-". */
int map_add_column(struct map *m, const char *title, const char *name, struct fault *f);

/* Adds the answers that were saved for lists with the titles of this one. */
int map_recall(struct map *m, const struct list *l, const char *home, struct fault *f);
/* Saves the fixed fields of the list as these answers. */
int map_keep(const struct list *l, const char *home, struct fault *f);

/* Writes and returns the key under which answers about such lists are saved. */
const char *list_hash_titles(const struct list *l, char hex[17]);

#endif
