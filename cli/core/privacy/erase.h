/* The steps of an erasure. Used only in this directory. */
#ifndef TRAC_PRIVACY_ERASE_H
#define TRAC_PRIVACY_ERASE_H

#include <jansson.h>

#include "cli/core/client/client.h"
#include "cli/core/privacy/privacy.h"
#include "proto/tree/tree.h"

/* --- files --- */

struct kept_file {
	struct hash hash;
	struct hash now;               /* of the same without the name */
	bool may_cut;                  /* false: a PDF, which only goes as a whole */
};

#define PLACE_INBOX_PDF N_("PDF in the inbox (deleted)")
#define PLACE_HAND_OVER N_("hand-over (replaced by a code)")
#define PLACE_ADDRESS_BOOK N_("address book (deleted)")
#define PLACE_DONOR N_("donor's name (deleted)")

struct erase_files {
	const char *home, *name;       /* borrowed */
	bool with_address_book;
	bool shows;                    /* a bar while files are searched */
	unsigned count, room;
	struct kept_file *kept;        /* owned; those that have the name */
	unsigned cut;                  /* of these, those that may_cut */
	unsigned closed;               /* files that cannot be searched, such as pictures */
	struct hash one_closed;
	unsigned places;               /* in notes, what waits for review, who got a device */
	unsigned copies;               /* old copies of private data that have the name */
	json_t *texts;                 /* owned; {place: {text: true}}; a place is a message id */
	json_t *recipients;            /* owned; [{"event": id, "name"}] */
	json_t *notes;                 /* owned; see erase_notes_find() */
	struct buffer readers;         /* members who may have fetched one of them: " alpha beta" */
};

/* Looks for the name in all files of the home; nothing changes. erase_files_clear() is due. */
int erase_files_find(struct erase_files *e, struct fault *f);
/* Takes it out of those that were found. */
int erase_files_cut(struct erase_files *e, struct fault *f);
void erase_files_clear(struct erase_files *e);
json_t *erase_files_json(const struct erase_files *e);

/* Returns the number of damaged originals (store/private/copies.h) that contain the name. With
 * `cut`, overwrites it where that is possible. */
unsigned erase_copies(const char *home, const char *name, bool cut);

/* Calls parties_find_spellings() for an entry of the address book. */
int erase_find_spellings(const char *home, const char *code, json_t *out, struct fault *f);

json_t *erase_preview_json(const Trac__EraseReply *events, const struct erase_files *e);

/* --- notes on the person's devices --- */

/* Fills `notes` with [{"device", "identifier", "text", "id", "deleted"}]. The personal ones are
 * marked as deleted. */
int erase_notes_find(struct erase_files *e, struct fault *f);
/* Lets the user decide on each note, or else explains what happens to it. */
void erase_notes_offer(struct erase_files *e, const struct erase_request *q);
int erase_notes_delete(const struct erase_files *e, struct fault *f);
/* Returns a new list of {"device", "text", "deleted"}. */
json_t *erase_notes_json(const struct erase_files *e);

/* --- other members --- */

/* Of each other log that has the name, the reference of an event, which says nothing of it. */
struct erase_also {
	json_t *also;                  /* owned; their authors can erase it */
	json_t *gone;                  /* owned; nobody can append to these any more */
};

/* Looks through all logs that this node holds. erase_also_clear() is due. */
int erase_also_find(const char *home, const char *name, struct erase_also *a, struct fault *f);
/* Adds what a hub has told. */
void erase_also_take(struct erase_also *a, const Trac__EraseReply *r);
void erase_also_clear(struct erase_also *a);
/* Notes them, for erase_also_left(). */
int erase_also_note(const char *home, const struct erase_also *a, struct fault *f);
/* Calls tell() for those that have it still, and forgets the others. */
int erase_also_left(const char *home, void (*tell)(void *ctx, const char *reference), void *ctx,
		    struct fault *f);

/* --- what is told --- */

void erase_say_plan(const Trac__EraseReply *r, const struct erase_files *e);
/* What a person has to do: files that only go as a whole, the address book, other members. */
void erase_say_left(const struct erase_files *e, const struct erase_also *a);
void erase_say_done(const Trac__EraseReply *r, const struct erase_files *e,
		    const struct erase_also *a);
json_t *erase_json(const Trac__EraseReply *r, const struct erase_files *e,
	       const struct erase_also *a);

#endif
