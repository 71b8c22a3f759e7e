/*
 * Corrections undo and edit the events of this workshop, for commands, pages and routes alike.
 *
 * No event is deleted from the log. An undo withdraws events, and an edit replaces them with
 * corrected copies. Either is one action in the history, so it can itself be undone. The module
 * `recording` decides whether the log permits a correction.
 *
 * A result states the changes and their effects. A dry run gives the same result, so that the user
 * can see the effects first.
 */
#ifndef TRAC_CLI_CORRECTIONS_H
#define TRAC_CLI_CORRECTIONS_H

#include "cli/core/corrections/copy.h"
#include "cli/core/corrections/device.h"
#include "cli/core/corrections/move.h"
#include "cli/core/corrections/same.h"

/* All pointers are borrowed. */
struct correction_request {
	struct action_context by;
	const char *worker; /* the name for the history, or "" */
	/* A device, the reference of an event, or the id that its author gave it. An undo also
	 * accepts a range such as lac/12-40, or NULL for the last action. */
	const char *target;
	const struct fields
		*changes;       /* the fields of an edit, with the names that the user typed */
	bool only_events;       /* The target is never a device. */
	bool is_current;        /* The reference comes from a fresh lookup, so it is not stale. */
	bool shows_effects;     /* The user sees the effects first, and confirms them. */
	struct consent consent; /* The change FIELD_CONFIRM adds to it. */
	bool merges;            /* A new serial number may be that of another device. */
	bool is_dry_run;
	bool no_names; /* No text is a personal name. Ignored for copies, which have older texts. */
};

#define CORRECTION_TEXT_MAX 2000
#define CORRECTION_REFERENCES_MAX 8000

/* Call correction_clear() after each function that fills a result, also after a failure. */
struct correction_result {
	char subject
		[CORRECTION_TEXT_MAX]; /* a translated description of the action, event or device */
	char current[TEXT_MAX + 1];    /* after an edit, the name of the device or of the event */
	char action[CORRECTION_REFERENCES_MAX]; /* the id or references of the undone action */
	char worker[TEXT_MAX + 1]; /* who recorded the action; "" for a command or a program */
	int64_t recorded_ms;       /* when the action was recorded, or 0 for a range */
	bool has_only_day;         /* The log hides the time of day. */
	bool restores;             /* That action is itself an undo. */
	json_t *changes;           /* [{"field", "label", "from", "to"}], with private values */
	json_t *effects;           /* as in a batch */
	json_t *events;   /* [{"reference", "id", "new"}]: the first events that were recorded */
	json_t *warnings; /* those of an edited event, as in a batch */
	uint64_t contradictions; /* the warnings that need a confirmation, or have one */
	bool was_interrupted;    /* An earlier attempt has begun this undo. */
	unsigned recorded;
	/* correction_read_event() sets these three. If the event needs the question "which disk?",
	 * `disks` has its choices as [word, label]. The change STATED_DISK takes such a word. */
	json_t *disks;
	bool is_fixed; /* No other field of the event can be edited. */
	bool can_move; /* The change "serial" moves the event alone to another device. */
};
void correction_clear(struct correction_result *r);

#define CORRECTION_JSON \
	"{\"recorded\": N, \"events\": [{\"reference\", \"id\", \"new\": true}], \"changed\": [field],\n" \
	" \"current\": device, reference or null, \"effects\": [{\"device\", \"code\", \"detail\"}],\n " WARNINGS_JSON \
	"}"
/* Returns the document of CORRECTION_JSON, which has no private value. */
json_t *correction_json(const struct correction_result *r);
/* Returns true if the user must see one of these effects before the correction is recorded. */
bool correction_needs_consent(const json_t *effects);

/* Finds the action or the events that an undo would withdraw, so that the user can confirm. */
int correction_find_undo(const struct correction_request *q, struct correction_result *out,
			 struct fault *f);
/* Withdraws the action or the events that correction_find_undo() has found. */
int correction_undo(const struct correction_request *q, struct correction_result *r,
		    struct fault *f);
/* Withdraws the events of an action that are still in force, given its id or its references, and
 * appends the effects. Returns the number of corrections, or -1. A dry run covers only the start of
 * a large action. */
int correction_withdraw(const char *home, const char *worker, const char *what, bool is_dry_run,
			json_t *effects, struct fault *f);

/* Edits a device, or the current version of an event. It succeeds without recording anything if no
 * value differs, so a retry is harmless. */
int correction_edit(const struct correction_request *q, struct correction_result *out,
		    struct fault *f);
/* An edit fails with this message if it would move an event to an unknown device. */
extern const char correction_move_refusal[];
/* Returns true if an event of this workshop can be edited alone. */
bool correction_can_edit(const Trac__Event *e);
/* Describes the current version of an event, and appends its kind and its fields to `fields`. */
int correction_read_event(const struct correction_request *q, struct correction_result *out,
			  struct fields *fields, struct fault *f);
/* Corrects the donor that q->target names. A new name or number changes only the private database,
 * so receipts keep their lines. A new type is also corrected in this workshop's events. */
int correction_edit_donor(const struct correction_request *q, struct donor *after, struct fault *f);
/* Returns 1 if the donor that q->target names can be merged into another that has this name, 0 if
 * not, or -1. */
int correction_can_merge_donor(const struct correction_request *q, const char *name,
			       struct fault *f);
/* Merges them. The gifts keep their codes, so all receipts keep their lines. They take the type of
 * the other donor. people_set_name() separates an entry of the address book again. */
int correction_merge_donor(const struct correction_request *q, const char *name, struct fault *f);
/* Gives the requests of a recipient the name that this hand-over has now. `is_same_person` means
 * that the user has corrected the name, and not who received the device. */
int correction_rename_requests(const char *home, const Trac__Event *hand_over, const char *former,
			       bool is_same_person, struct fault *f);
/* Cancels the reservation of a device for a request. */
int correction_release_device(const struct action_context *by, const char *worker, char *device,
			      struct fault *f);
/* Replaces a hand-over by a copy that names this request for equipment. */
int correction_set_request(const char *home, const Trac__Event *hand_over, const char *code,
			   struct fault *f);

/* Records the shipment that this workshop forgot, after another workshop has recorded the arrival.
 * If `recipient` is empty, the first such workshop is chosen, and `recipient` receives its name. */
int shipment_confirm(const char *home, const char *device, char recipient[MEMBER_NAME_MAX + 1],
		     struct fault *f);

#endif
