/* Reads and writes the notes on devices. */
#include "cli/core/inventory/inventory.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cli/core/client/client.h"
#include "cli/core/output/clock.h"
#include "proto/base/array.h"
#include "proto/base/bytes.h"
#include "proto/base/shell.h"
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
	(void)f;
	struct remarks *n = ctx;
	unsigned at = n->count;
	while (at > 0 && n->at[at - 1].id > row->id)
		at--;
	if (at > 0 && n->at[at - 1].id == row->id)
		return 0;
	struct remark one = { .ident = strdup(row->device), .text = strdup(row->text),
			      .id = row->id };
	ARRAY_MORE(n->at, n->count, n->room);
	snprintf(one.day, sizeof one.day, "%.10s", row->day);
	memmove(&n->at[at + 1], &n->at[at], (n->count++ - at) * sizeof *n->at);
	n->at[at] = one;
	return 0;
}

static int remarks_read(struct remarks *n, const char *home, const struct life *l, struct fault *f)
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

int remark_check(const char *text, struct fault *f)
{
	if (strlen(text) > REMARK_MAX)
		return fault_set(f, FAULT_INPUT, "a note has at most %d characters: shorten it, or write two",
				 REMARK_MAX);
	return 0;
}

int remarks_remove(const char *home, const struct remark *gone, struct fault *f)
{
	struct private_db *db = private_open(home, PRIVATE_WRITE, f);
	const int rc = db ? notes_remove(db, gone->ident, gone->text, f) : -1;
	private_close(db);
	client_log_removals(home);
	return rc;
}

int device_remarks_read(struct remarks *n, const char *home, const struct view *v, struct fault *f)
{
	*n = (struct remarks){ .count = 0 };
	for (unsigned i = 0; i < v->lives.count; i++) {
		if (v->asked[i] && remarks_read(n, home, &v->lives.life[i], f) < 0)
			return -1;
	}
	return 0;
}

int device_remark_add(const char *home, const struct view *v, const char *text, struct fault *f)
{
	const int64_t now_ms = clock_now_ms();
	const struct life *one = NULL;
	char day[30];
	for (unsigned i = 0; i < v->lives.count; i++)
		one = v->asked[i] ? &v->lives.life[i] : one;
	const int at = one && v->asked_count == 1 ? life_ident(one) : -1;
	if (at < 0)
		return fault_set(f, FAULT_ABSENT, "\"%s\" does not identify exactly one known "
						  "device. Specify a serial number or label that "
						  "trac show finds",
				 v->bundle.message->query);
	civil_format(now_ms, clock_zone(now_ms), day);
	day[strlen("2027-01-15")] = '\0';
	if (remark_check(text, f) < 0)
		return -1;
	struct private_db *db = private_open(home, PRIVATE_WRITE, f);
	const int rc = db ? notes_add(db, &(struct note_row){ 0, day, one->ident[at].value, text },
				      f)
			  : -1;
	private_close(db);
	return rc;
}

int device_remark_remove(const char *home, const struct view *v, const char *number,
			 struct fault *f)
{
	struct remarks own;
	const unsigned long at = strtoul(number, NULL, 10);
	int rc = device_remarks_read(&own, home, v, f);
	if (rc == 0 && at && at <= own.count)
		rc = remarks_remove(home, &own.at[at - 1], f);
	else if (rc == 0)
		rc = fault_set(f, FAULT_USAGE,
			       "there is no note %s. To list the notes with their numbers, run %s",
			       number,
			       shell_command("trac note %s", v->bundle.message->query).text);
	remarks_clear(&own);
	return rc;
}
