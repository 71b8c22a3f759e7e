/*
 * An action is an operation on devices that a person records, such as "Sell". It has a kind of
 * event, and may imply some answers of that kind's form.
 *
 * A caller selects the devices, asks which actions suit them, and records one action for all of
 * them at once. The ids of the events are derived from that of the request, so a request that is
 * sent twice is recorded once. Editing and undoing belong to the module `corrections`.
 */
#ifndef TRAC_CLI_ACTIONS_H
#define TRAC_CLI_ACTIONS_H

#include "cli/core/actions/action.h"
#include "cli/core/activity/activity.h"
#include "cli/core/forms/forms.h"
#include "cli/core/requests/requests.h"
#include "proto/donation/donation.h"
#include "store/private/placements.h"

/* --- the table --- */

/* The heading under which pages list an action. */
enum action_group {
	GROUP_ARRIVAL,
	GROUP_WORK,
	GROUP_DISKS,
	GROUP_DEPARTURE,
	GROUP_OTHER,
	GROUP_NONE
};

/* The texts are untranslated; the caller translates them. */
struct action_type {
	enum action_id id;
	unsigned tag; /* the kind of its event */
	enum action_group group;
	const char *verb;         /* the button that opens its form, such as "Sell" */
	const char *one, *many;   /* the label for lang_plural(), such as "Sold" */
	const char *field, *word; /* the answer that it implies, or NULL */
	bool is_gift;             /* The devices come from a donor, who may have a name. */
	bool hands_over;          /* The devices go to a recipient, who may have a name. */
	bool takes_request, takes_shelf, takes_due; /* Its form has these answers. */
	const struct action_type *host; /* Menus list this action in its place. It may be NULL. */
};

/* Each function that finds an action returns NULL if there is none with a form. */
const struct action_type *action_get(enum action_id id);
/* Finds an action by its name, or else the first one whose kind of event has that name. */
const struct action_type *action_named(const char *name);
/* Finds an action by its name, label or verb, or by a synonym, in any language. */
const struct action_type *action_typed(const char *word);
/* Returns the word by which the help of trac record names the action. */
const char *action_word(enum action_id id);
const struct action_type *action_of_event(const struct fields *event);
/* Returns the action to which the form of this one can switch, such as "Rent out" for "Lend". */
const struct action_type *action_alternative(const struct action_type *action);
const struct kind *action_kind(const struct action_type *action);
/* Returns true if the device is no longer at the workshop after the action. */
bool action_takes_away(const struct action_type *action);
bool action_has_delivery_note(const struct action_type *action);

/* --- advice for one device; these functions perform no I/O --- */

enum advice_severity {
	ADVICE_NONE,
	ADVICE_NOTICE,  /* The user should know the reason, and may continue. */
	ADVICE_WARNING, /* An action on several devices also skips this device. */
};

struct action_advice {
	bool is_offered; /* false for a senseless action, such as a second arrival */
	enum advice_severity severity;
	char reason[FORM_LINE_MAX + 1]; /* a few translated words, such as "not received yet" */
	struct warnings warnings;       /* those that the user must confirm */
};
struct action_advice action_check(const struct form *device, enum action_id id);

struct action_offer {
	enum action_id id;
	const char *field, *value; /* With this answer, no question is left. Both may be NULL. */
};
#define ACTION_OFFERS_MAX 4
/* Writes the actions that usually come next, the likeliest first, and returns their number. */
unsigned action_find_offers(const struct form *device, struct action_offer out[ACTION_OFFERS_MAX]);

/* Returns true if this workshop has had the device in its current cycle. */
bool action_can_edit(const struct form *device);
bool action_is_with_partner(const struct form_known *device);

/* --- looking up one device --- */

/* Asks tracd for the facts that a form needs about a typed identifier. Pass the result to
 * form_take_known(). */
int action_look_up(const char *home, const char *typed, bool french, struct form_known *out,
		   struct fault *f);
/* Adds the known identifiers that contain the typed one, if it is new and short. */
void action_find_containing(const char *home, const char *typed, struct form_known *known);
/* Returns true if the value names one device, and not a part of one. */
bool action_names_device(const char *home, const char *value);

/* --- selecting devices --- */

/* All pointers are borrowed. */
struct action_context {
	const char *home, *member;
	bool french;
	/* The type of new items: "disk", "device", or "guess" to judge by the serial number. If it
	 * is empty, the user is asked about a single item that may be a disk. */
	const char *thing;
	/* Among several devices with one serial number, only the device of this normalised maker is
	 * selected. The maker may be NULL. */
	const char *maker;
	struct batch *batch; /* Lookups include the events that wait in it. It may be NULL. */
};

struct selection {
	struct action_context context;
	struct fields always; /* owned; the fields of every event, such as lot=MAIRIE-7 */
	struct query all;     /* the shared lookup, if there are several devices */
	const char *lot;      /* the name that action_select_lot() was given, or NULL */
	unsigned count;
	struct form *device; /* owned; one form for each device, in their order */
	struct plan {
		bool is_made;
		unsigned count, room;
		struct planned_event *event; /* owned; in the order of recording */
	} plan;                              /* the result of action_complete() */
	struct fields errors;        /* owned; a sentence for each refused answer, by field */
	struct warnings unconfirmed; /* the warnings for which selection_submit() has failed */
	struct buffer notes;         /* lines for the user, including the errors */
};

/* Looks up at most LOOKUP_LIST_MAX devices. Call selection_clear() also after a failure. */
int action_select(struct selection *a, const struct action_context *context, char *const *typed,
		  unsigned count, struct fault *f);
void action_deselect(struct selection *a, unsigned device);
void selection_clear(struct selection *a);
/* Opens the questions of an action for one device. Returns false if the action cannot be recorded
 * yet. */
bool action_choose(struct selection *a, struct form *device, const struct action_type *action);
/* Returns true if each of several devices has this field from its announcement. */
bool action_is_announced(const struct selection *a, const char *field);
/* Prepares the form of one device to ask the questions for all devices. Clears its announced donor
 * and donor type, unless every device has one. */
void action_ask_for_all(const struct selection *a, struct form *device);

/* --- proposing answers --- */

/* Finds the donor of an arrival. Without an answer, the result is the donor that announced most of
 * the devices, or is empty. Fails if the name and the number in the answers belong to different
 * donors. */
int action_find_donor(const struct selection *a, const struct fields *answers, struct donor *out,
		      struct fault *f);
/* Returns true, and appends the reason, if another donor announced the device. */
bool action_has_other_donor(const struct selection *a, unsigned device, const struct donor *d,
			    struct buffer *reason);
/* Adds the donor's name, number and type to the answers that lack them. */
int action_propose_donor(const struct donor *d, struct fields *answers, struct fault *f);
/* The same for the donor that announced the missing devices of a lot, if there is only one. */
int action_propose_lot_donor(const char *home, const struct lot *lot, struct fields *answers,
			     struct fault *f);
/* Completes the answers of an arrival, and refuses the devices of another donor. For a single
 * device, the answers override its announcement. */
int action_complete_donor(const struct selection *a, struct fields *answers, struct donor *out,
			  struct fault *f);

/* Sets the answers that a request for equipment gives, unless they are present and not empty. */
int action_answer_request(const struct request *r, const struct action_type *action,
			  struct fields *answers, struct fault *f);
/* The same for the request that awaits the only device, unless the answers name a request. */
int action_propose_request(const struct selection *a, const struct action_type *action,
			   struct fields *answers, struct fault *f);
/* Proposes the mode in which a partner passes devices on: a loan for a single device that the
 * partner has borrowed, and otherwise a donation. */
int action_propose_mode(const struct selection *a, const struct form *device,
			const struct action_type *action, struct fields *answers, struct fault *f);

/* Writes the date at the workshop, such as "2026-03-02", and returns `out`. */
const char *action_today(const struct form *device, char out[TIME_TEXT]);
/* Refuses a loan that ends before it begins. Both days have the format of action_today(). */
int action_check_due(const char *due, const char *lent_on, struct fault *f);

/* --- recording --- */

/* These functions take an action FROM_FORM, whose id was generated when the form was shown. */

/* Records it for all devices of its selection, in a batch of its own, and adds it to the history of
 * actions. FAULT_INPUT means that an answer was refused, or that a warning was not confirmed: see
 * the selection's errors. */
int selection_submit(const struct action *q, bool is_dry_run, struct fault *f);
/* Appends the sentence of the history, with a tab after its head, once the action is completed. */
void action_describe_request(const struct action *q, struct buffer *out);
/* Returns the first event that the request with that id has recorded of the device, or NULL. */
const struct life_line *action_find_recorded(const struct selection *a, unsigned device,
					     const uint8_t id[EVENT_ID_SIZE]);

/* --- for the dialogue and for edits --- */

/* Returns the current time, and a new id. */
struct form_now action_now(void);
/* Names the recipient in a hand-over, for tracd to keep. Returns false if the event has too many
 * fields. */
bool action_set_recipient(struct fields *event, const char *person);
/* Derives the id of a device's event from that of the request. `number` is below 64, and is 0 for
 * the first event of the device. */
void action_event_id(const struct form *device, const uint8_t request[EVENT_ID_SIZE],
		     unsigned number, uint8_t out[EVENT_ID_SIZE]);
/* Describes the action for activity_commit_begin(). The result borrows `id`, which it writes. */
struct activity_commit action_prepare_commit(const struct action *q,
					     char id[2 * EVENT_ID_SIZE + 1]);

/* --- changing a disk --- */

/* Fails if the device is known to have no disk that a change could take out. */
int action_check_old_disk(const struct form *device, struct fault *f);

/* --- placements --- */

int action_read_placement(const char *home, const struct form *device, struct placement *out,
			  struct fault *f);
/* The same for a history, or for the typed identifier if the history is NULL. */
int action_find_placement(const char *home, const struct life *l, const char *typed,
			  struct placement *out, struct fault *f);

/* --- sentences, such as "5 laptops, sold to Mme Benali, 90.00 EUR" --- */

/* Appends the whole sentence of an entry. A name is included if the address book still has it. */
void action_describe(const struct activity *list, const struct activity_entry *e, bool french,
		     struct buffer *out);
/* The same without the devices, to repeat the action on the next device: "Received from Mme
 * Vasseur, company, laptop". */
void action_describe_again(const struct activity_entry *e, const char *home, bool french,
			   struct buffer *out);
/* Appends the start of the sentence: "5 laptops, sold". */
void action_describe_subject(const struct selection *a, const struct action_type *action,
			     struct buffer *out);
/* Appends the sentence of the pending action, given the event of the first device. */
void action_describe_pending(struct selection *a, const struct fields *event, struct buffer *out);
/* Appends one answer with its separator, or nothing if sentences omit it. */
void action_describe_answer(const struct action_type *action, const char *field, const char *value,
			    bool french, struct buffer *out);
/* Returns false for the answers that sentences omit, because they are the same for most devices. */
bool action_describes_field(const char *field);

/* The details of an event that only the action that recorded it has. Unknown texts are "". */
struct event_source {
	char move[FORM_LINE_MAX]; /* EDIT_MOVED, if an edit has brought it from another device */
	char worker[TEXT_MAX + 1];
	/* These members are set only if the action is an edit. */
	char edit[FORM_LINE_MAX + 1];       /* a sentence with its changes */
	char action[2 * EVENT_ID_SIZE + 1]; /* its id, if it concerns only this device */
};
void action_find_source(const struct action_context *context, const struct life_input *event,
			struct event_source *out);

#endif
