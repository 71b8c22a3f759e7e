/*
 * An act: something that happened to one device or to several, as a person says it. The devices are
 * looked up together, judged, and recorded at once: nothing waits. The ids of events follow from
 * that of the act, so who sends an act twice records it once.
 */
#ifndef TRAC_ACTIONS_ACT_H
#define TRAC_ACTIONS_ACT_H

#include "cli/core/actions/act_commit.h"
#include "cli/core/actions/act_day.h"
#include "cli/core/actions/act_kind.h"
#include "cli/core/actions/act_placement.h"
#include "cli/core/actions/acts.h"
#include "cli/core/provenance/provenance.h"

/* For whom devices are looked up. */
struct act_by {
	const char *home, *member;     /* borrowed */
	bool french;
	/* What new items are: "disk", "device", or "guess" to judge by the serial number. If it is
	 * empty, the user is asked about a single item that may be a disk. */
	const char *thing;
};

struct act {
	struct act_by by;
	struct fields always;          /* owned; said of all events, as lot=MAIRIE-7 */
	struct query all;              /* about several devices */
	unsigned count;
	struct form *device;           /* owned; a form for each, in their order */
	struct fields errors;          /* owned; a sentence for each refused answer, by field */
	struct warnings unconfirmed;   /* those for which act_record() has refused the action */
	struct buffer said;            /* notes and errors, in lines */
};

/* Looks up devices as typed, at most LOOKUP_LIST_MAX. act_close() is due also after a failure. */
int act_open(struct act *a, const struct act_by *by, char *const *typed, unsigned count,
	     struct fault *f);
void act_close(struct act *a);
/* Leaves out one of them. */
void act_drop(struct act *a, unsigned device);
/* Whether something can be recorded of it: it is one device, or a disk by itself. */
bool act_is_open(const struct form *s);
/* The time of an answer, and an id for what it records. */
struct form_now act_now(void);
/* Opens the questions of an act for the device. Returns false if it cannot be recorded yet. */
bool act_choose(struct act *a, struct form *s, const struct act_kind *k);

/* Who gave the devices, or got them: a name, which no log has. */
#define ACT_PERSON "person"
/* Says in a hand-over who gets the device, for tracd to keep. false: no memory. */
bool act_name(struct fields *event, const char *person);
/* A text that was doubted, and is meant. */
#define ACT_SURE "sure"
/* The codes of the warnings that the user has accepted, as warnings_write_codes() lists them. */
#define ACT_CONFIRMED "confirmed"

/* Of a hand-over: its warranty, in place of the one that was declared. */
#define ACT_WARRANTY "warranty_months"
/* Of a replacement: the device in after-sales that it replaces. The same action records that this
 * one no longer belongs to its user. */
#define ACT_REPLACES "replaces"

/* What a person says, and who that is. */
struct act_said {
	const struct act_kind *kind;
	uint8_t id[EVENT_ID_SIZE];     /* drawn when the questions were shown */
	const struct fields *answers;  /* by field, as typed; and ACT_PERSON */
	const char *who;               /* works here */
};
/* Adds to s->given the fields of the event that no question asks for. */
int act_give_fields(struct form *s, const struct act_said *said, struct fault *f);
/* Records it of all devices that were looked up, and adds it to the history. FAULT_INPUT: an
 * answer was refused or a warning was not confirmed: see a->errors. */
int act_record(struct act *a, const struct act_said *said, struct fault *f);
/* Checks the answers as act_record() does, and appends the sentence that the history would have,
 * with a tab after its head. Records nothing.
 * After either call, only act_close() is left to do. */
int act_preview(struct act *a, const struct act_said *said, struct buffer *out, struct fault *f);
/* Appends which devices it is about, as struct act_done has it: "laptop:5 screen:2", or of a single
 * one "laptop=5CG8123ABC". */
void act_write_what(const struct act *a, struct buffer *out);
/* An act for the history. act_note_clear() is due after act_note_prepare(). */
struct act_note {
	struct act_commit commit;
	char id[2 * EVENT_ID_SIZE + 1];
	struct buffer what, answers;
};
/* Describes the act whose events are pending, for act_commit_begin(). `said` is borrowed. */
void act_note_prepare(struct act_note *n, const struct act *a, const struct act_said *said);
void act_note_clear(struct act_note *n);
/* Each of several devices keeps who announced it. Whether all have that: nobody is asked then. */
bool act_keeps(const struct act *a, const char *field);
/* One device is asked for all of them: who announced that one is not proposed for the others. */
void act_ask_one(const struct act *a, struct form *s);
/* Derives the id of a device's event from that of the act. `number` is below 64, and is 0 for the
 * first event of the device. */
void act_event_id(const struct form *s, const uint8_t act[EVENT_ID_SIZE], unsigned number,
		  uint8_t id[EVENT_ID_SIZE]);
/* Stores the placement of each device, and sends the batch. A refusal removes them again. */
int act_send(const struct act *a, const struct placement *placed, struct batch *b, struct fault *f);
/* Whether the act with that id has recorded something of the device already. */
bool act_is_recorded(const struct act *a, unsigned device, const uint8_t id[EVENT_ID_SIZE]);
/* The same, unless that was undone. */
bool act_is_in_force(const struct act *a, unsigned device, const uint8_t id[EVENT_ID_SIZE]);

/* --- a single device --- */

/* Asks tracd what a form needs to know about an identifier as typed or scanned. The caller
 * clears known with form_known_clear(). */
int act_look(const char *home, const char *typed, bool french, struct form_known *known,
	     struct fault *f);
/* Finds the known identifiers that a new and short one is a part of, for a person to answer. */
void act_look_inside(const char *home, const char *typed, struct form_known *known);
/* Whether the value names one device, and not a part of one. */
bool act_names_device(const char *home, const char *value);
/* Whether the serial of a disk or a sticker belongs to another thing, or what was said may name a
 * person; says so. It would make one device of two, or count a wipe for a disk that nobody has
 * seen. disk, tag: as given for the device; NULL: not given. */
bool act_mixes(const char *home, struct form *s, const struct fields *said, const char *disk,
	       const char *tag, struct buffer *out);

/* --- what was recorded, or will be: "5 laptops, sold to Mme Benali, 90.00 EUR" --- */

/* Whether the answer to that question is told: the others are the same for most devices. */
bool act_tells(const char *field);
/* What people call that type of device. */
const char *act_type_name(const char *word);
/* Appends "5 laptops, sold". what: as in struct act_done. */
void act_say_head(const char *what, const struct act_kind *k, struct buffer *out);
/* Appends the answer to a question; nothing if it is not told. */
void act_say_answer(const struct act_kind *k, const char *field, const char *value, bool french,
		    struct buffer *out);
/* Appends it without the devices, as it would be said of the next one: "Received from Mme Vasseur,
 * company, laptop". */
void act_say_again(const struct act_done *one, struct people *book, bool french,
		   struct buffer *out);
/* Appends what will be recorded, given the event of the first device. */
void act_say_open(struct act *a, const struct fields *event, struct buffer *out);
/* Appends the whole sentence. Names come from the address book, if they still stand there. */
void act_say(const struct acts *a, const struct act_done *one, struct people *book, bool french,
	     struct buffer *out);

#endif
