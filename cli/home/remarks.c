/* Reads and writes the notes on devices. */
#include "cli/home/remarks.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cli/home/client.h"
#include "proto/base/array.h"
#include "proto/base/bytes.h"
#include "store/private/notes.h"

void remarks_clear(struct remarks *n)
{
	for (unsigned i = 0; i < n->count; i++) {
		free(n->at[i].ident);
		free(n->at[i].text);
	}
	free(n->at);
	*n = (struct remarks){ .count = 0 };
}

/* Inserts the note at its place. Two identifiers of a device may have the same value. */
static int take_note(void *ctx, const struct note_row *row, struct fault *f)
{
	struct remarks *n = ctx;
	unsigned at = n->count;
	while (at > 0 && n->at[at - 1].id > row->id)
		at--;
	if (at > 0 && n->at[at - 1].id == row->id)
		return 0;
	struct remark one = { .ident = strdup(row->device), .text = strdup(row->text),
			      .id = row->id };
	if (!one.ident || !one.text || !ARRAY_MORE(n->at, n->count, n->room)) {
		free(one.ident);
		free(one.text);
		return fault_set(f, FAULT_IO, "out of memory");
	}
	snprintf(one.day, sizeof one.day, "%.10s", row->day);
	memmove(&n->at[at + 1], &n->at[at], (n->count++ - at) * sizeof *n->at);
	n->at[at] = one;
	return 0;
}

int remarks_read(struct remarks *n, const char *home, const struct life *l, struct fault *f)
{
	struct private_db *db = private_open(home, PRIVATE_READ, f);
	int rc = db ? 0 : -1;
	for (unsigned i = 0; rc == 0 && i < l->ident_count; i++) {
		if (!ident_is_of_part(l->ident[i].kind))
			rc = notes_select(db, l->ident[i].value, take_note, n, f);
	}
	private_close(db);
	return rc;
}

static int check_text(const char *text, struct fault *f)
{
	if (strlen(text) > REMARK_MAX)
		return fault_set(f, FAULT_INPUT, "a note has at most %d characters: shorten it, or write two",
				 REMARK_MAX);
	return text_is_clean(text, strlen(text)) ? 0
		: fault_set(f, FAULT_INPUT, "a note must be a single line of text");
}

static int add_all(struct private_db *db, const struct remark *more, unsigned count,
		   struct fault *f)
{
	for (const struct remark *one = more; one < more + count; one++) {
		const struct note_row row = { 0, one->day, one->ident, one->text };
		if (check_text(one->text, f) < 0 || notes_add(db, &row, f) < 0)
			return -1;
	}
	return 0;
}

int remarks_add(const char *home, const struct remark *more, unsigned count, struct fault *f)
{
	struct private_db *db = private_open(home, PRIVATE_WRITE, f);
	int rc = db ? private_begin(db, f) : -1;
	if (rc == 0)
		rc = private_end(db, add_all(db, more, count, f), f);
	private_close(db);
	return rc;
}

int remarks_remove(const char *home, const struct remark *gone, struct fault *f)
{
	struct private_db *db = private_open(home, PRIVATE_WRITE, f);
	const int rc = db ? notes_remove(db, gone->ident, gone->text, f) : -1;
	private_close(db);
	client_log_removals(home);
	return rc;
}
