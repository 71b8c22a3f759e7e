/*
 * What people recorded here, act by act. It is a file in the home of the node, bench/acts, a line
 * for each, with tabs between:
 *
 *	1766399999000 Léa 0193… received alpha/4410-4421 laptop:12 p-482193 donor_type=individual
 *
 * Names of donors stand in the address book (cli/home/people.h). Who got a device, and all that was
 * answered then, is kept by tracd (daemon/record/recipients.h): such a line has the id of its first
 * event instead. Without this file nothing is lost: the log has what was recorded, and all of it
 * can be taken back entry by entry.
 */
#ifndef TRAC_SCAN_ACTS_H
#define TRAC_SCAN_ACTS_H

#include <jansson.h>

#include "cli/device/batch.h"
#include "cli/device/view.h"
#include "cli/home/people.h"
#include "cli/output/fields.h"
#include "cli/scan/talk.h"

/* Ten years of a large workshop. */
#define ACTS_BYTES_MAX (32 * 1024 * 1024)
/* What a day has, and more. */
#define ACTS_LAST 65536
/* The kind of an act that took back another one, whose id is its subject. */
#define ACT_UNDO "undo"
#define ACT_ENTRIES_MAX 400

struct act_done {
	int64_t ms;
	/* "": none. answers: FIELD=VALUE, with tabs between; of ACT_UNDO its devices */
	const char *who, *id, *kind, *entries, *what, *person, *answers;
	/* in hexadecimal: the event whose person and answers tracd keeps; NULL: none. Then person
	 * is a name, not a code. */
	const char *kept;
};

struct acts {
	unsigned count, room;
	struct act_done *at;           /* owned; the oldest first */
	char *text;                    /* owned; all of them point into it, or into */
	json_t *told;                  /* owned; the texts that tracd has told */
};
/* Reads the last `most` bytes of them. Without a file that can be read there are none. */
void acts_read(struct acts *a, const char *home, size_t most);
/* Asks tracd who got the devices of the acts from that one on; NULL: of all. Without its answer
 * they are told without. */
void acts_complete(struct acts *a, const char *home, const struct act_done *from);
void acts_clear(struct acts *a);
/* Adds an act, unless one with its id is there. */
int acts_add(const char *home, const struct act_done *one, struct fault *f);
/* NULL: none has that id. */
const struct act_done *acts_find(const struct acts *a, const char *id);
/* The last one of somebody, of that kind; either may be NULL, for any. NULL: none. */
const struct act_done *acts_last(const struct acts *a, const char *who, const char *kind);
/* The act that took it back, and was not taken back itself; NULL: it counts. */
const struct act_done *acts_undone(const struct acts *a, const struct act_done *one);
/* Who gave or got the devices; NULL: nobody is known any more. */
const char *act_person(const struct act_done *one, const struct people *book);
/* Appends what fields answer to the questions of a kind of event, as struct act_done has it, but
 * for what one device alone has. */
void act_write_answers(const char *kind, const struct fields *l, struct buffer *out);
/* Whether an act, also one that was taken back, has recorded that entry of the own log. */
bool acts_have(const struct acts *a, const char *entry);

/* Writes the entries that were just recorded: "alpha/4410-4421,alpha/4430". */
void act_entries(const struct batch *b, char out[ACT_ENTRIES_MAX]);

/* Takes back what still counts of an act by its id, or of entries, by corrections: nothing in a log
 * is removed. A correction is taken back as well: then what it took back counts again. Notes who
 * did it. Returns the number of corrections, or -1. */
int undo_act(const char *home, const char *who, const char *what, struct fault *f);

/* For papers: writes the devices of an act, a line each, and the name of who got or gave them; "":
 * none is known. An arrival brings all that the same person has given. */
int act_devices(const char *home, const char *id, struct buffer *out, char name[TEXT_MAX + 1],
		struct fault *f);

#endif
