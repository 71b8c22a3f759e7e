/* Reads the texts of other tools: their letters, lines, JSON and XML. Any value may be missing or
 * have the wrong type. */
#ifndef TRAC_FILES_TREE_H
#define TRAC_FILES_TREE_H

#include <jansson.h>
#include <stddef.h>

#include "cli/workshop/files/report.h"

/* --- lines --- */

/* Longer lines are cut; no supported tool writes one. */
#define ROW_MAX 1024

/* The lines of a text in memory. */
struct rows {
	struct span left;
	unsigned number;          /* of the current row */
	char row[ROW_MAX + 1];    /* without newline; invalid bytes become '?' */
	size_t size;
};
bool rows_next(struct rows *r);

/* The rest of row after the prefix `start`; NULL if row does not begin with it. */
const char *after(const char *row, const char *start);
/* The value in "KEY = value"; NULL if row has another key. */
const char *value_of(const char *row, const char *key);
/* Whether the text has these words. */
bool span_has(struct span text, const char *words);

/* --- trees --- */

/* The JSON documents of a text, one after the other; what stands between them is skipped. */
struct documents {
	char *text;                    /* owned */
	char *at;
	unsigned count;                /* returned so far */
	bool failed;
};
/* Takes at most REPORT_JSON_MAX bytes. documents_close() is due also after a failure. */
int documents_open(struct documents *d, struct span bytes, struct fault *f);
/* Returns the next document, which the caller frees. NULL: there are no more, or with d->failed a
 * fault. Duplicate names are refused. */
json_t *documents_next(struct documents *d, struct fault *f);
void documents_close(struct documents *d);

/*
 * The tree of an XML document: names in lower case, repeated elements as lists. Of <entry
 * name="serial">, as Blancco writes it, the name is the one given. Text that is no UTF-8 is taken
 * for windows-1252. NULL: refused. The caller frees the tree.
 */
json_t *xml_read(struct span bytes, struct fault *f);

/* The hash of all that it says, however it is written. */
void tree_hash(const json_t *j, struct hash *out);
/* The value at a path such as "a.b.c"; NULL if a step is missing or not an object. */
json_t *tree_at(const json_t *j, const char *path);
/* The string at path; "" if there is none or the value has another type. */
const char *tree_text(const json_t *j, const char *path);
/* The number at path, also if it is written as text; 0 if it is missing or negative. */
uint64_t tree_number(const json_t *j, const char *path);
/* The boolean at path: 1 or 0; -1 if there is none. */
int tree_yes(const json_t *j, const char *path);
/* Item i of a list; NULL past the end. A single object counts as a list of one, because XML does
 * not tell them apart. */
json_t *tree_item(json_t *list, size_t i);
/* found_words() for the text at path. */
void tree_words(char to[FOUND_TEXT], const json_t *j, const char *path);

/* Where a tool has a field: a reader is a list of these, which ends with an empty one. */
struct tree_row {
	const char *path;
	size_t at;                     /* of the field in its struct */
	Trac__IdentifierKind kind;     /* of an identifier; else it is words */
};
#define DEVICE(field) offsetof(struct found_device, field)
#define MEDIUM(field) offsetof(struct report_disk, field)
#define PART(field) offsetof(struct report_part, field)
#define IS(kind) TRAC__IDENTIFIER_KIND__##kind
/* Sets a field from what a tool says. */
void found_field(void *to, const struct tree_row *row, const char *value);
/* Fills the fields of *to that are empty; of several places for one, the first that says it
 * counts. */
void tree_take(void *to, const json_t *j, const struct tree_row *row);
/* What most tools call the fields of a disk. */
extern const struct tree_row disk_rows[];
/* Adds "Key: value" to an object; other lines say nothing. Changes the line. */
void tree_line(json_t *j, char *row);
/* Adds a part that has a serial, and a memory module only with its size. */
int tree_part(struct report *out, Trac__Component component, uint64_t size, const json_t *j,
	      const struct tree_row *row, struct fault *f);

/* Readers of one document; that of smartctl also takes what stands inside of the files of
 * others. */
typedef int tree_reader(json_t *j, struct report *out, struct fault *f);
tree_reader smartctl_read, lshw_read, glpi_json_read, glpi_xml_read, apple_json_read,
	workbench_read, sanitize_read, nvme_list_read, lsblk_read, blancco_read, killdisk_read;

#endif
