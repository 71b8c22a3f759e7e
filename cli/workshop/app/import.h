/*
 * What the pages of an import share. Files that a person dropped on a page, or a path that was
 * typed there, lie in a folder until they are imported:
 *
 *	drop-ID/files/   as they were dropped, with their folders
 *	drop-ID/path     the path that was typed instead
 *	drop-ID/questions  those about a list, as the page has shown them
 *	drop-ID/answers  what was answered about it
 *	drop-ID/refused  the last answer that was not accepted
 *	drop-ID/dates    the answer for trac import --date-order
 *	drop-ID/count    how many files and bytes it has
 *
 * A drop that is imported goes with its task; one that was forgotten goes after a day.
 */
#ifndef TRAC_APP_IMPORT_H
#define TRAC_APP_IMPORT_H

#include "cli/workshop/files/map.h"
#include "cli/workshop/import/import.h"
#include "cli/workshop/web/web.h"

#define DROP_ID 16
/* A stick of wipe logs has some MB, a list of a million devices 100 MB; the folder may lie in
 * memory. */
#define DROP_BYTES_MAX (256 * 1024 * 1024)
/* What a drop leaves free on the disk. */
#define DROP_LEAVES (64 * 1024 * 1024)

struct drop {
	char id[DROP_ID + 1];
	char page[DROP_ID + 10];       /* "/import/ID" shows how it is understood */
	char folder[PATH_MAX / 2];
};

int drop_make(const struct web *w, struct drop *d, struct fault *f);
int drop_find(const struct web *w, const char *id, struct drop *d, struct fault *f);
/* Fails if one upload may not have so many bytes. */
int drop_check_size(uint64_t bytes, struct fault *f);
/* Adds a piece to a file at the place where it ends so far. name: with its folders; foreign. The
 * first piece makes the file, never in place of another one: kept is the name for what follows. */
int drop_add(const struct drop *d, const char *name, uint64_t at, struct span piece,
	     char kept[PATH_MAX], struct fault *f);
/* The time of the file, which says when a wipe was if the file does not. */
void drop_date(const struct drop *d, const char *name, uint64_t ms);
/* Takes a path as people write or paste it. */
int drop_type(const struct drop *d, const char *path, struct fault *f);
/* The request for an import of the only file or the folder, without the answers about a list. */
struct drop_words {
	char dates[16], target[PATH_MAX];
	char *path;
	struct import_request request; /* It points to the members above, and lacks its caller. */
};
int drop_words(const struct drop *d, struct drop_words *out, struct fault *f);

/* The caller clears the map, also after a failure. */
int drop_read_answers(const struct drop *d, struct map *out, struct fault *f);
int drop_write_answers(const struct drop *d, const struct map *answers, struct fault *f);
/* Returns NULL if the drop has no such file. */
json_t *drop_read_json(const struct drop *d, const char *name);
int drop_write_json(const struct drop *d, const char *name, const json_t *j, struct fault *f);
/* A short text of the drop; "": there is none. */
void drop_read(const struct drop *d, const char *name, char *out, size_t size);
int drop_write(const struct drop *d, const char *name, const char *text, struct fault *f);

/* A text of the JSON of a verb in the language of the reader: KEY, and KEY_parts. */
const char *said_in(const struct visit *v, const json_t *o, const char *key);
/* The name of a file, without its folders. */
const char *name_in(const json_t *o);
/* As frame_count(), but nothing of 0. */
void import_total(struct visit *v, uint64_t count, const char *text);

/* Returns the arguments by which the next page finds the events that were just recorded. */
const char *import_range_args(struct import_range recorded);
/* Asks "which disk?" about the events in these arguments. Returns the number of questions. */
size_t import_write_disk_questions(struct visit *v);

/* What waits for a decision, as questions. */
int import_decide(struct visit *v, struct fault *f);
/* The same as items of what waits, those of one folder as one: who brought a stick of reports
 * answers them together. Writes either the folders with failed wipes, or the others. */
void import_questions_write(struct visit *v, bool with_failures);

/* --- import_list.c: `list` is the result of lists_result() --- */

bool question_has_state(const json_t *question, const char *state);
/* Returns the first question in which that member has the value, or NULL. */
const json_t *question_find(const json_t *list, const char *member, const char *value);
/* Writes the open and the offered questions into a form. */
void list_write_questions(struct visit *v, const json_t *list, bool with_optional);
/* Writes the form in which the settled questions can be changed. */
void list_write_reading(struct visit *v, const struct drop *d, const json_t *list,
			bool with_optional);
/* Stores the answers of these forms. Returns 1, 0 if one of them is refused, or -1. */
int list_take_answers(const struct visit *v, const struct drop *d, struct fault *f);
void list_write_outcome(struct visit *v, const json_t *history);

/* Returns the caller for the module import, and names the visitor in the history. */
struct import_caller import_caller_of(const struct visit *v);

#endif
