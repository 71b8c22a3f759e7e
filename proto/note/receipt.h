/*
 * The secret code of a donor's receipt, and the signed text of its PDF.
 *
 * The code is 80 bits of a keyed hash that only the workshop can compute. The id of the receipt's
 * event is a hash of the code, so a hub finds the event from the code, but no log reveals the code.
 */
#ifndef TRAC_NOTE_RECEIPT_H
#define TRAC_NOTE_RECEIPT_H

#include "proto/note/note.h"
#include "proto/tree/tree.h"

#define RECEIPT_SECRET_SIZE 10
/* The size of a code such as "K7QX-3M9T-C4WD-8HNB", with its NUL. */
#define RECEIPT_CODE_SIZE 20

void receipt_format_code(const uint8_t secret[RECEIPT_SECRET_SIZE], char out[RECEIPT_CODE_SIZE]);
/* Ignores case and hyphens, and reads O, I and L as digits. Returns false for a malformed code. */
bool receipt_derive_id(const char *code, uint8_t id[EVENT_ID_SIZE]);

#define RECEIPT_FIRST_LINE "tracd receipt v1\n"

struct receipt_note {
	char origin[ORIGIN_MAX + 1];
	char made[21];
	struct hash document; /* of the PDF without its signature */
};

void receipt_note_write(const struct receipt_note *r, struct buffer *out);
/* Parses a note without checking its signature. */
int receipt_note_parse(struct span note, struct receipt_note *out, struct fault *f);
/* Fails with FAULT_UNPROVED unless that key has signed the note. */
int receipt_note_check(struct span note, const struct verifier *key, struct fault *f);

#endif
