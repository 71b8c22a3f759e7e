/*
 * The private part of a record of the journal (store/home/journal.h). It is a list of rows: the
 * recipients of its events, and the other changes that they have made to the private database.
 * daemon/privatedb/unsaved.c writes and applies them.
 */
#ifndef TRAC_PRIVATE_JOURNAL_ROWS_H
#define TRAC_PRIVATE_JOURNAL_ROWS_H

#include "store/private/recipients.h"

/* Any lower tag is the month of a recipient. Version 1.2.0 skips these rows, because it cannot
 * decrypt them. */
enum journal_tag {
	TAG_TEXT = 0xff00, /* The bytes are an encrypted key, a NUL, and a text. */
	TAG_CORRECTION,    /* The bytes are the id of the event that this one replaces. */
	TAG_UNDO,          /* The same for an event that is retracted. */
	TAG_RETURN,        /* The same for a hand-over that was a delivery error. */
	TAG_HOUSEHOLDS,    /* Households stay out of the log from this event on. */
	TAG_DELIVERY,      /* The bytes are the id of a hand-over that is no delivery error. */
	TAG_PRIVATE_DATA,  /* The bytes are an encrypted PrivateData message. */
	TAG_UNPLACE,       /* The bytes are the target for placements_correct(). */
};

struct journal_row {
	const uint8_t *event; /* The event's id. */
	uint16_t tag;
	struct span bytes;
};

void journal_row_write(struct buffer *rows, const struct journal_row *row);
/* Reads the next row, which borrows from the reader. Returns false at the end. */
bool journal_row_read(struct reader *rows, struct journal_row *out);
/* Returns true if the row is that of a recipient, and sets its unencrypted part. */
bool journal_row_is_recipient(const struct journal_row *row, struct recipient *out);

/* Adds rows to the private database of a backup, which needs no key. The recipients are inserted,
 * and the whole list becomes FACT_JOURNAL_ROWS, which tracd applies after a restore. The history
 * does not change, so a later backup may replace this one. */
int journal_rows_keep(struct private_db *db, struct span rows, struct fault *f);

#endif
