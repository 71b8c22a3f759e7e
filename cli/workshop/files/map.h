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

/* The names of the settings. doc/spec/import.md describes their values. */
#define MAP_SHEET "sheet"
#define MAP_IDENTIFIER "identifier"
#define MAP_DATE_ORDER "date_order"
#define MAP_UNDATED "undated"
#define MAP_WIPE_DATE "wipe_date"
#define MAP_STRUCK "struck"
#define MAP_HIDDEN "hidden"
#define MAP_STOCK_EXIT "exit_in_stock"
#define MAP_ENCODING "encoding"
#define MAP_SALES "sales"
#define MAP_REMARKS "remarks"
#define MAP_PARTLY_STRUCK "partly_struck"
/* "public_column=Situation" is another form of "Situation -> public". */
#define MAP_COLUMN_OF "_column"
#define MAP_NO_COLUMN "none"
#define MAP_SIRET "donor_siret"
#define MAP_DONOR_NAME "donor_name"
#define MAP_DATA "donor_data"
#define MAP_TAG_NAMES "tags_have_names" /* Saved answers may have it; it has no effect. */
#define MAP_AGAIN "came_again"
#define MAP_CHANGE_DONOR "change_donor"
#define MAP_REOPEN "anything_new"

void map_clear(struct map *m);   /* a zeroed struct is an empty map */
/* Adds what the file says. */
int map_read(struct map *m, const char *path, struct fault *f);
/* The same for a text, which it modifies. `source` names the text in errors. */
int map_parse(struct map *m, struct buffer *text, const char *source, struct fault *f);
void map_write(const struct map *m, struct buffer *out);

/* Maps a title to a field of m->subject, or to "-". */
int map_add_column(struct map *m, const char *title, const char *name, struct fault *f);
/* Adds or replaces one line. The key is the text before "=", or MAP_COLUMN and a title. */
int map_set(struct map *m, const char *key, const char *value, struct fault *f);
#define MAP_COLUMN "column:"
/* Adds the lines about which `to` has none. */
int map_complete(struct map *to, const struct map *from, struct fault *f);

/* Writes and returns the key under which answers about such lists are saved. */
const char *list_hash_titles(const struct list *l, char hex[17]);

#endif
