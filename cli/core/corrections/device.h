/*
 * Corrects the recorded facts of devices.
 *
 * - Each changed device gets an "identified" event with the new values, which is marked as an edit.
 *   It is dated just after the corrected event.
 * - A new number or maker moves events or links both identifiers (identity.c).
 * - A year of service from a donor's list outweighs an identification, and so does an earlier
 *   agreement. The events that state them are replaced by corrected copies.
 * - The sensitivity of the donor's data is corrected in the arrival, and in each event that states
 *   a stricter one.
 * - The donor is corrected in the arrival, and the lot in each event that names it.
 * - The number of disks is corrected in the event that states it, or else added at the arrival.
 * - The due date of a loan is a placement, which belongs to the "identified" event.
 */
#ifndef TRAC_CORRECTIONS_DEVICE_H
#define TRAC_CORRECTIONS_DEVICE_H

#include "cli/core/actions/actions.h"
#include "cli/core/corrections/move.h"
#include "cli/core/wording/edit_field.h"

/* This answer states that the serial number has changed with the mainboard. */
#define EDIT_MAINBOARD "mainboard"

/* A recorded edit has these answers if events have moved to another number or maker, and if notes
 * and photos have moved between two numbers. */
#define EDIT_EVENTS_MOVED "events_moved"
#define EDIT_NOTES_MOVED "notes_moved"
/* After a merge, an undo could not tell the notes of the two devices apart. */
#define EDIT_NOTES_MERGED "notes_merged"

/* What the author of a correction accepts. */
struct consent {
	uint64_t confirmed; /* warnings */
	bool is_asked;      /* A dry run lists its contradictions as effects, instead of failing. */
	bool is_strict;
};

/* Each value is written in the format of the event's field. An unknown value is "". */
struct edit_values {
	char of[EDIT_FIELDS][TEXT_MAX + 1];
};

struct edit {
	struct selection *act;         /* borrowed */
	const struct fields *answers;  /* borrowed */
	struct edit_values wanted;     /* an empty value changes nothing */
	struct edit_values present;    /* of a single device; empty for several */
	unsigned changed[EDIT_FIELDS]; /* the number of devices for which each field changes */
	enum edit_field number;        /* EDIT_IMEI if the IMEI changes, else EDIT_SERIAL */
	struct selection other;        /* owned; the lookup of the new number or maker */
	bool joins;      /* Another device has that number, so the user must confirm. */
	json_t *reports; /* owned; see struct move */
	json_t *effects; /* owned; as in a batch, after edit_try() or edit_record() */
	/* The caller may set these two. edit_try() confirms the contradictions that it lists.
	 * edit_record() clears `no_names` if it copies events, because their other texts may be
	 * private. */
	struct consent consent;
	bool no_names;
};

/* Returns the year in which a device entered service, or 0. */
unsigned edit_service_year(const struct view *v, const struct life *l);
/* Returns the loan of a device that is lent or rented out now, or NULL. */
const struct life_input *edit_loan(const struct form *s);

/* Compares the answers with the devices. FAULT_INPUT means that an answer is invalid; `present` is
 * set all the same. Call edit_close() also after a failure. */
int edit_open(struct edit *e, struct selection *a, const struct fields *answers, struct fault *f);
void edit_close(struct edit *e);
/* Refuses an edit without a change, and a merge of two devices unless the answer ANSWER_CONFIRMED
 * is the number. */
int edit_check(const struct edit *e, const struct fields *answers, struct fault *f);

/* Returns the wanted value of EDIT_DISKS. */
int edit_disk_count(const struct edit *e);
/* Returns the number that the single device has after the edit. */
const char *edit_new_number(const struct edit *e);
/* The first function returns true if a recorded number is replaced, and the second if events also
 * move to the new number. */
bool edit_replaces_number(const struct edit *e);
bool edit_moves_events(const struct edit *e);
struct move edit_move(const struct edit *e, const struct form *s);

/* Finds the effects of a checked edit, and records nothing. */
int edit_try(struct edit *e, struct fault *f);
/* Records the changes as one action. Devices without a change are dropped from e->act. */
int edit_record(struct edit *e, const struct action *q, struct fault *f);

#endif
