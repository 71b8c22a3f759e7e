/*
 * A form turns answers about one device into one event. It decides which questions apply, which
 * answers are proposed, and whether an answer is valid. It performs no I/O.
 *
 * A caller identifies the device, passes the result of its lookup, and chooses a kind. A page then
 * passes all answers to form_fill(). The dialogue of trac scan asks one question at a time, with
 * the functions that form_fill() itself uses.
 */
#ifndef TRAC_CLI_FORMS_H
#define TRAC_CLI_FORMS_H

#include "cli/core/forms/answers.h"
#include "cli/core/forms/disk_ask.h"
#include "cli/core/forms/disk_count.h"
#include "cli/core/forms/known.h"
#include "cli/core/forms/steps.h"
#include "cli/core/forms/text.h"
#include "proto/members/registry.h"

/* The notes of a form have at most this size. */
#define FORM_TEXT_MAX 16384
/* A kind has at most this many questions, including that about the owner. */
#define FORM_QUESTIONS_MAX 12
/* The ids of a form's further events differ from that of its event by these numbers, as in
 * action_event_id(). */
#define FORM_ID_REMOVAL 63
#define FORM_ID_DISK_COUNT 62

struct form {
	/* The caller sets these members before form_start(). */
	bool french;
	const char *member;             /* borrowed */
	char commune[COMMUNE_SIZE + 1]; /* of the workshop; may be empty */
	const struct fields *always;    /* borrowed; every event gets these fields */
	unsigned device_count;          /* the answers apply to this many devices */

	char department[4];
	char typed[TEXT_MAX + 1]; /* the identifier as it was typed */
	char query[TEXT_MAX + 1]; /* the same, normalised */
	char typed_kind[24];      /* "imei" for imei=...; empty if the kind is guessed */
	struct form_known known;
	bool is_open;      /* the identifier names one device or one loose disk */
	bool may_be_disk;  /* the user must specify whether the new item is a disk */
	const char *owner; /* "maker" or "scope" if the new identifier needs one, or NULL */

	const struct kind *kind;
	struct fields given;   /* owned; fields for which no question is asked */
	bool has_no_questions; /* the given fields are all that the event needs */
	bool changes_disk;     /* the event is one half of the action "Change the disk" */
	bool finds_disk;       /* the event is the action "Add a disk that was found" */
	bool is_today;         /* the event is happening now, so its date is not asked for */
	struct fields event;   /* owned */
	const char *asked;     /* the field whose choices the user sees, or NULL */

	/* A fitting or a repair also records the removal of the disk that came out. */
	char old_disk[FORM_LINE_MAX + 1], destination[FIELD_NAME_SIZE]; /* the answers */
	struct fields removal; /* owned; made by form_complete() */
};

struct form_now {
	int64_t ms;
	int zone_minutes;
	uint8_t id[EVENT_ID_SIZE]; /* for an event that is completed now */
};

void form_start(struct form *form);
/* Forgets the device and its event. The form can then identify another device. */
void form_clear(struct form *form);

/* Returns true if the form is about one device or one loose disk, so that it can make an event. */
static inline bool form_is_ready(const struct form *form)
{
	return form->is_open && !form->may_be_disk;
}

/* Returns the history of the device, or NULL. */
static inline const struct life *form_life(const struct form *form)
{
	if (form->known.chosen)
		return form->known.chosen;
	return form->known.life ? life_meant(&form->known.life->view.lives, form->typed) : NULL;
}

/* --- the device; a function that returns false has appended the reason to `notes` --- */

/* Reads an identifier as it was scanned or typed. The caller then looks up form->typed. */
bool form_identify(struct form *form, const char *typed, struct buffer *notes);
/* Takes ownership of the result of the lookup. Refuses a part of a device, or several devices. */
bool form_take_known(struct form *form, struct form_known *known, struct buffer *notes);
/* Prepares the identifiers of a device that no event mentions. */
bool form_name_new(struct form *form, struct buffer *notes);
/* Returns true if the new item may be a disk, judging by its serial number, its maker or the kind
 * of its event. `k` may be NULL. */
bool form_may_be_disk(const struct form *form, const struct kind *k);
/* Makes the new item a loose disk. `type` is ignored unless it names a type of disk. */
void form_set_disk(struct form *form, const char *type);
/* Returns true if another member holds the device. */
bool form_is_elsewhere(const struct form *form);
/* Returns the untranslated question about form->owner. */
const char *form_owner_ask(const struct form *form);
/* Reads the answer to that question, and returns the name in it, or NULL after an error. */
const char *form_read_owner(const struct form *form, const char *typed, struct fault *f);

/* --- the kind --- */

bool form_kind_fits(const struct form *form, const struct kind *k);
/* Returns true if `k` is a test, and the type of the device is unknown. */
bool form_lacks_type(const struct form *form, const struct kind *k);
/* Sets form->kind to `k`, or to the kind that must be recorded in its place, with a note. Returns
 * false if that other kind is only a proposal. */
bool form_choose(struct form *form, const struct kind *k, struct buffer *notes);
/* Adds the fields that a hand-back copies from the history of the device. */
void form_fill_hand_back(const struct form *form, struct fields *event);

/* --- all answers at once --- */

struct form_question {
	struct form_step step;
	bool is_asked;                 /* given the answers to the earlier questions */
	char value[FORM_LINE_MAX + 1]; /* the answer, or else the proposed one; may be empty */
};

/* In `answers`, an absent field accepts the proposed answer, and an empty one skips its question.
 * Returns the number of questions. */
unsigned form_questions(const struct form *form, const struct fields *answers,
			struct form_question out[FORM_QUESTIONS_MAX]);
/* Makes form->event. On failure, `errors` receives a sentence for each refused field. An error of
 * the whole event has the name "event". */
int form_fill(struct form *form, const struct fields *answers, const struct form_now *now,
	      struct fields *errors);

/* Refuses a value of ANSWER_EXTRAS that is not one short line. `text` may be NULL. */
int form_check_extras(const char *text, struct fault *f);

/* --- one answer at a time --- */

/* Begins form->event with its kind, its identifiers and the given fields. */
int form_start_event(struct form *form, struct fault *f);
/* An arrival under a number that an edit has replaced may be that of another device, so the event
 * keeps that number for the rules. */
int form_keep_typed_number(const struct form *form, struct fields *event, struct fault *f);
/* Returns true if the question applies to the event so far, and has no answer yet. */
bool form_is_due(const struct form *form, const struct form_step *step);
/* Returns true if the question may be left without an answer. */
bool form_is_optional(const struct form *form, const struct form_step *step);
/* Returns true if each device has its own answer, such as its disk or its sticker. */
bool form_is_single(const char *field);
/* Returns the disk that the event names, or NULL. A wipe that names none means the only disk, if
 * that has a number and no disk has moved. */
const struct form_disk *form_disk_meant(const struct form *form);
/* Returns true if the event has the number of its disk, or cites its entry. */
bool form_names_disk(const struct fields *event);
/* Adds the fields that identify the disk to form->event. */
int form_cite_disk(struct form *form, const struct form_disk *d, struct fault *f);
/* Adds only the citation, which form_cite_disk() omits if the serial number is enough. */
int form_cite_entry(struct form *form, const struct form_disk *d, struct fault *f);
/* States that the disk of a removal is none of those recorded so far. */
int form_mark_other_disk(struct form *form, struct fault *f);
/* Adds the type of the listed disk that form->event names, unless the event has a type. */
int form_add_disk_type(struct form *form, struct fault *f);
/* Copies the fields that all events of one action share: the device, the date and the place. */
int form_copy_envelope(const struct fields *from, struct fields *to, struct fault *f);
/* Returns true if form->event is half of a change, or fits a disk into an empty device. */
bool form_needs_disk_description(const struct form *form);
/* Describes the disk of a change, without which earlier versions ignore a new one. */
int form_describe_changed_disk(struct form *form, struct fault *f);
/* Turns the description of a disk that was found into an inventory of all disks in the device. */
int form_list_found_disk(struct form *form, struct fault *f);
/* Returns the answer that follows from the history of the device, or NULL. */
const char *form_known_answer(const struct form *form, const struct form_step *step);
/* Returns the usual answer to a question, or NULL. */
const char *form_usual_answer(const struct form *form, const struct form_step *step);
/* Checks a value that form_read() returned, and adds it to the event. */
int form_set(struct form *form, const char *field, const char *value, struct fault *f);
/* Adds the fields of a test, given the functions that failed. NULL means that the question was not
 * answered. `failed` receives the names of these functions. */
int form_set_test(struct form *form, const char *typed, char failed[FORM_LINE_MAX + 1],
		  struct fault *f);
/* Sets the fault for a required question without an answer, and returns -1. */
int form_refuse_empty(const struct form *form, const struct form_step *step, struct fault *f);
/* Makes the donor the owner of an inventory number that has none. */
int form_scope_tag(struct form *form, struct fault *f);
int form_add_date(struct fields *event, int64_t ms, int zone_minutes, struct fault *f);
/* Checks the whole event, and adds its date, commune and id. */
int form_complete(struct form *form, const struct form_now *now, struct fault *f);

#endif
