/* The table of notes on devices. */
#ifndef TRAC_PRIVATE_NOTES_H
#define TRAC_PRIVATE_NOTES_H

#include "store/private/db.h"

#define NOTE_TEXT_MAX 500

struct note_row {
	int64_t id;         /* assigned by the database, in the order of writing */
	const char *day;    /* "2026-11-12" */
	const char *device; /* a normalised identifier */
	const char *text;
};

typedef int note_visit(void *ctx, const struct note_row *row, struct fault *f);
/* Visits the notes of one identifier, the oldest first. */
int notes_select(struct private_db *db, const char *device, note_visit *visit, void *ctx,
		 struct fault *f);

/* Adds a note, unless the device has one with the same text. */
int notes_add(struct private_db *db, const struct note_row *row, struct fault *f);
/* The same for a note from a list, which must not bring back a name that was erased from it. */
int notes_import(struct private_db *db, struct note_row row, struct fault *f);
int notes_remove(struct private_db *db, const char *device, const char *text, struct fault *f);
int notes_move(struct private_db *db, const char *from, const char *to, struct fault *f);

#endif
