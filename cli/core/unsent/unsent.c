/* Reads what waited in files of earlier versions, below the folder for what programs of a person
 * remember. */
#include "cli/core/unsent/unsent.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cli/core/output/files.h"

#define KEPT_BYTES_MAX (TALK_PENDING_MAX * ENTRY_SIZE_MAX)

/* The file has a line NAME=VALUE for each field, and an empty one after each event. */
static unsigned read_file(const char *path, struct fields out[TALK_PENDING_MAX])
{
	unsigned count = 0;
	struct fields event = { 0 };
	struct buffer text;
	struct fault ignored;
	buffer_init(&text, KEPT_BYTES_MAX + 1);
	const bool is_read = file_read(path, &text, &ignored) == 0;
	write_u8(&text, 0);
	char *at = is_read ? (char *)text.data : NULL, *line;
	while ((line = strsep(&at, "\n")) != NULL && count < TALK_PENDING_MAX) {
		char *equals = strchr(line, '=');
		const char *kind = fields_value(&event, "kind");
		if (equals) {
			*equals = '\0';
			fields_add(&event, line, equals + 1, &ignored);
		} else if (kind && kind_by_name(kind) && fields_value(&event, "id")) {
			out[count++] = event;
			event = (struct fields){ 0 };
		}
	}
	fields_clear(&event);
	buffer_clear(&text);
	return count;
}

/* --- the files of a node --- */

/* Two people at one account had a file each. */
#define FILES_MAX 32

/* The path of file i; false: there is no folder for it. */
static bool path_of(const char *by, const char *home, unsigned i, char out[PATH_MAX])
{
	const char *state = getenv("XDG_STATE_HOME"), *own = getenv("HOME");
	const bool is_set = state && *state == '/';
	uint32_t hash = UINT32_C(2166136261);  /* FNV-1a, of the home */
	if (!is_set && (!own || *own != '/'))
		return false;
	char *whole = realpath(home, NULL);
	for (const char *at = whole ? whole : home; *at; at++)
		hash = (hash ^ (uint8_t)*at) * UINT32_C(16777619);
	free(whole);
	return snprintf(out, PATH_MAX, "%s%s/%s/%08x-%u", is_set ? state : own,
			is_set ? "" : "/.local/state", by, hash, i) < PATH_MAX;
}

unsigned scan_kept_read(const char *by, const char *home, struct fields out[TALK_PENDING_MAX],
			char path[PATH_MAX])
{
	unsigned count = 0;
	for (unsigned i = 0; i < FILES_MAX && !count && path_of(by, home, i, path); i++)
		count = read_file(path, out);
	if (!count)
		path[0] = '\0';
	return count;
}

void scan_kept_clear(struct fields *event, unsigned count)
{
	while (count)
		fields_clear(&event[--count]);
}

unsigned scan_kept_count(const char *by, const char *home)
{
	struct fields event[TALK_PENDING_MAX];
	char path[PATH_MAX];
	unsigned total = 0;
	for (unsigned i = 0; i < FILES_MAX && path_of(by, home, i, path); i++) {
		const unsigned count = read_file(path, event);
		scan_kept_clear(event, count);
		total += count;
	}
	return total;
}
