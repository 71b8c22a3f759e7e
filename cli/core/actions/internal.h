/* The functions that only the files of this module share. */
#ifndef TRAC_ACTIONS_INTERNAL_H
#define TRAC_ACTIONS_INTERNAL_H

#include "cli/core/actions/actions.h"

/* An action while one of its events is completed. */
struct planning {
	struct batch *batch;
	const struct action *action;
	const struct action_type *type; /* that of this event; may be NULL */
	const struct fields *answers;   /* completed from the device's request for equipment */
	uint8_t id[EVENT_ID_SIZE];
};

/* --- lookup.c --- */

/* Reads the facts that a form needs about a typed identifier from a lookup that includes it. */
int lookup_read_known(const struct query *k, const char *typed, bool french,
		      struct form_known *known, struct fault *f);
int lookup_device(const struct action_context *context, const char *typed, struct form_known *known,
		  struct fault *f);

/* --- selection.c --- */

void selection_begin_stated(struct selection *a, struct batch *b);
void selection_make_forms(struct selection *a, unsigned count);
/* Writes the normalised identifier under which private data are stored, and returns `out`. */
const char *selection_device_key(const struct form *device, char out[TEXT_MAX + 1]);
/* Returns the event with this id that the workshop has recorded of the device, or NULL. */
const Trac__Event *selection_find_event(const struct form *device, const uint8_t id[EVENT_ID_SIZE]);
bool selection_is_announced(const struct form *device, const char *field);
/* Returns the type that is known, or else the one in the answers, or 0. */
Trac__DeviceType selection_device_type(const struct form *device, const struct fields *answers);
struct activity_devices selection_count(const struct selection *a);

/* --- synonyms.c --- */

/* Both texts are empty for an unknown word. */
struct synonym {
	const char *meaning, *implied;
};
/* A NULL scope matches all rows of the class. */
struct synonym synonym_find(const char *class, const char *scope, const char *word);
/* Returns a word that word_value() knows, or NULL. */
const char *synonym_value(const ProtobufCEnumDescriptor *e, const char *word);
/* Takes the next word of a list with commas. Returns false at its end. */
bool synonym_next(const char **list, char out[FIELD_NAME_SIZE]);

/* --- stated_devices.c, lot.c and stated_event.c --- */

void lot_make_id(const struct selection *a, const struct form *device, const struct action *s,
		 const char *id_name, struct made_id *out);
/* Makes form->event from the stated fields. q->id is the id of that event. */
int stated_fill(struct selection *a, struct form *form, const struct planning *q,
		const struct fields *stated, struct fault *f);

/* --- plan.c --- */

/* Finds the id of the action's first event. Unless `is_final`, a made id is left to the batch. */
int plan_find_id(struct batch *b, const struct action *a, bool is_final, uint8_t out[EVENT_ID_SIZE],
		 struct fault *f);
/* Appends a copy of an event, unless it is empty. Without `id`, the event has it as a field. */
int plan_append(struct selection *s, unsigned device, const struct fields *event, const uint8_t *id,
		struct fault *f);
void plan_clear(struct plan *p);
/* Adds to s->given the fields of the event that no question asks for. */
int plan_give_fields(struct form *s, const struct planning *q, struct fault *f);

/* --- build.c --- */

/* Builds a planned event, and adds it to a batch that has room for it. It takes c.action. */
int build_event(struct batch *b, const struct action *a, const struct planned_event *planned,
		struct event_context c, struct fault *f);

/* --- answers.c and preparation.c --- */

/* Checks the answers of a form, fills the form of each device, and plans their events. */
int answers_plan(struct selection *a, struct planning q, struct fault *f);
/* Adds the errors to the notes, for the entrances that show one text. Returns -1. */
int answers_refuse(struct selection *a, struct fault *f);
/* Plans the events for the system and the grade that the answers of a declaration state. */
int preparation_plan(struct selection *a, unsigned device, const struct planning *q,
		     struct fault *f);

/* --- disk_change.c --- */

/* Moves the fields about the old disk from a statement to `removal`, and copies those that both
 * events share. Returns 1 if a disk came out, 0 if not, or -1. */
int disk_change_split(struct form *form, const struct action_type *action, struct fields *stated,
		      struct fields *removal, struct fault *f);

/* --- day.c --- */

/* Dates the event of this device. An earlier day gets no time of day, so the history orders the
 * event within that day (proto/history/day_order.c). Refuses a day in the future, and one that
 * contradicts the history of the device. */
int day_apply(struct form *s, const struct action_type *k, const char *typed, struct fault *f);
/* Returns true if the device has moved on a later day. `typed` may be NULL. */
bool day_precedes_move(const struct form *s, const char *typed);

/* --- private.c --- */

/* Makes that planned event the main one of its device, and gives it the private data of the action.
 * Refuses those that cannot be stored. */
int private_plan(const struct form *form, const struct planning *q, struct planned_event *main,
		 struct fault *f);
/* Adds the notes that a list has about the device of these fields. */
int private_add_remarks(const struct fields *event, struct private_data *out, struct fault *f);

/* --- request.c --- */

/* Copies the answers for one device, and completes them from its request for equipment. Refuses a
 * request that is closed or has another device. */
int action_complete_request(const struct selection *a, unsigned device, const struct planning *q,
			    struct fields *out, struct fault *f);
/* Adds the situation of the request that a statement names with `need`. */
int action_take_request(const struct planning *q, struct fields *out, struct fault *f);
/* Adds the request, the prescriber, the district and the charter to the fields of a hand-over. */
int household_give_fields(struct form *s, const struct fields *answers, struct fault *f);

/* --- share.c --- */

/* Works like form_fill(), but a repair may have several functions, which form->event then lists. */
int share_fill(struct form *form, struct fields *answers, const struct form_now *now,
	       struct fields *errors);
/* Plans the main event of one device, or one event for each repaired function. */
int share_plan(struct selection *a, unsigned device, const uint8_t request[EVENT_ID_SIZE],
	       struct fault *f);

/* --- donor.c --- */

/* The donor whose name was typed for an arrival. */
struct entered_donor {
	struct donor donor;
	const char *key; /* its number or its code, or "" */
	bool is_new;     /* This action has created the donor's entry in the address book. */
};
/* Puts the donor into each planned event that names none, and if necessary into the address
 * book. */
int donor_enter(struct entered_donor *d, const struct action *q, struct batch *b, struct fault *f);
/* Stores the donor's details in the address book, or removes a new entry after a refusal. */
void donor_settle(const struct entered_donor *d, const struct selection *a, struct batch *b,
		  bool is_recorded);

#endif
