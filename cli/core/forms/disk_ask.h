/*
 * The questions about disks: when a person is asked, the choices, and what each answer signs. Every
 * entrance uses these functions. None proposes an answer, and none signs a serial number or a
 * citation that the user has not given.
 *
 * An answer is the value of a choice, a serial number, or both, as in "another:WD12345".
 */
#ifndef TRAC_FORMS_DISK_ASK_H
#define TRAC_FORMS_DISK_ASK_H

#include "cli/core/forms/known.h"
#include "cli/core/forms/steps.h"

enum disk_ask {
	DISK_ASK_NOTHING,
	DISK_ASK_WHICH, /* "Which disk?", at a wipe or a destruction */
	DISK_ASK_OUT,   /* "Which disk came out?", at a removal, a fitting or a repair */
	DISK_ASK_IN,    /* "Which disk went in?", at a fitting, or after a removal in a repair */
};

/* The choices that are not listed disks. "other" is not free: disk_word() returns it. */
#define DISK_ANOTHER "another"
#define DISK_UNKNOWN "unknown"
#define DISK_NONE "none"

/* --- what is asked --- */

/* Returns true for an upgrade or a repair, whichever part it concerns. */
bool form_may_fit_disk(const struct kind *k);
/* Returns true if form->event is the fitting of a disk, or a repair of the storage. */
bool form_works_on_storage(const struct form *form);
/* Returns true if the answer form->old_disk gives a fitting or a repair a removal. */
bool form_takes_disk_out(const struct form *form);
/* Returns the question that a field answers in form->event. */
enum disk_ask form_disk_ask(const struct form *form, const char *field);
/* Returns true if a person must answer the question. Otherwise a serial number is optional. */
bool form_must_ask(const struct form *form, enum disk_ask ask);
/* The same for the question that a field answers. */
bool form_needs_disk(const struct form *form, const char *field);
/* Returns the untranslated question. */
const char *form_disk_question(enum disk_ask ask);
/* Sets the fault for a missing answer, and returns -1. */
int form_refuse_disk(const struct form *form, enum disk_ask ask, struct fault *f);

/* --- the choices --- */

struct disk_choice {
	const char *value;
	char label[FORM_LINE_MAX + 1]; /* translated */
};
/* Finds a choice by its position. Returns false after the last. */
bool form_disk_choice(const struct form *form, enum disk_ask ask, unsigned position,
		      struct disk_choice *out);
/* Returns true if the answer begins with the word of a choice, rather than a serial number. */
bool form_is_disk_word(const struct form *form, enum disk_ask ask, const char *answer);
/* Returns true if the answer has the form of disk_word(), so that it is not a serial number. */
bool form_looks_like_disk_word(const char *answer);
/* Sets the fault for the word of a disk that the device does not have, and returns -1. */
int form_refuse_unlisted_disk(const struct form *form, const char *answer, struct fault *f);

/* --- reading an answer --- */

/* Reads a line of a dialogue: a position in the list, a serial number, or both. */
int form_read_disk(const struct form *form, enum disk_ask ask, const char *line,
		   char out[FORM_LINE_MAX + 1], struct fault *f);
/* A page has a field for the choice, and this one for the serial number. */
const char *form_disk_scan_field(enum disk_ask ask);
/* Writes the name that a field has for this device on a page of several, and returns `out`. The
 * name changes with each event, so that a stored answer is never used twice. */
const char *form_own_field(const struct form *form, const char *field, char out[FIELD_NAME_SIZE]);
/* Returns the answer for this device, or else the answer for all devices, or "". */
const char *form_own_answer(const struct form *form, const struct fields *answers,
			    const char *field);
/* Reads the answer from the two fields of a page. `out` is empty if there is none. */
int form_find_disk_answer(const struct form *form, const struct fields *answers, const char *field,
			  char out[FORM_LINE_MAX + 1], struct fault *f);

/* --- what an answer signs --- */

/* Adds the fields of the answer to form->event. For the disk that comes out in a fitting or a
 * repair, it sets form->old_disk instead. */
int form_answer_disk(struct form *form, enum disk_ask ask, const char *answer, struct fault *f);
/* Makes form->removal for a complete event. It is empty if no disk came out. */
int form_make_removal(struct form *form, const uint8_t id[EVENT_ID_SIZE], struct fault *f);

#endif
