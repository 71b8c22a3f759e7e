/*
 * A form, the dialogue, a command, a stream, a list and the API all produce statements.
 * action_plan() completes a statement, and action_add() adds the plan to a batch. The private data
 * of an event travel with it, and tracd records an action whole or not at all.
 *
 * A kind of event with all its fields, and without a plain device, is literal: it is recorded with
 * exactly those fields, if the rules let it pass.
 */
#ifndef TRAC_ACTIONS_PLAN_H
#define TRAC_ACTIONS_PLAN_H

#include "cli/core/actions/statement.h"
#include "cli/core/recording/recording.h"
#include "store/private/placements.h"

struct selection;
struct action_request;

/* The events that an action may have for one device. */
enum planned_event {
	PLANNED_MAIN, /* It is the event of the device's form. */
	PLANNED_REMOVAL,
	PLANNED_DESCRIPTION,
	PLANNED_GRADE,
	PLANNED_INVENTORY,
	PLANNED_COUNT
};

/* The grid of a passed test, if the type of the device has none. */
#define GRID_GENERAL "general"

struct device_plan {
	/* Each is empty if there is no such event. */
	struct fields removal, description, grade, inventory;
	uint8_t id[EVENT_ID_SIZE]; /* of the main event of a statement */
};

/* The arrays have one element for each selected device. */
struct action_plan {
	struct selection *selection;
	const struct statement *statement;
	unsigned count;
	struct device_plan *device;
	struct fields *answers; /* completed from the device's request for equipment */
	struct placement *placement;
};

/* The events may still lack fields: see action_validate(). Call action_plan_clear()
 * also after a failure. */
int action_plan(struct selection *a, const struct action_request *q, struct action_plan *out,
		struct fault *f);
void action_plan_clear(struct action_plan *p);
/* Returns the fields of a planned event, which are empty if the action does not have it. */
const struct fields *action_planned_event(const struct action_plan *p, unsigned device,
					  enum planned_event which);

/* --- statements --- */

/* Returns true if a statement need not give this field. `action` is NULL for the name of a kind. */
bool action_implies(const struct kind *k, const struct action *action, const char *field);
/* Looks up the devices of a statement. Call action_clear() also after a failure. */
int action_select_stated(struct selection *a, const struct statement *s, struct batch *b,
			 struct fault *f);

struct lot_selection {
	const char *name;
	const char *const *except; /* typed identifiers, followed by NULL */
	/* For each life of the selection's lookup, the untranslated reason why it is left out, or
	 * NULL. The caller frees the array. */
	const char **reason;
	unsigned left_out;
};
/* The same for the devices of a lot that suit the statement. Their ids depend on the statement and
 * on the day, so repeating it on that day records nothing. */
int action_select_lot(struct selection *a, const struct statement *s, struct batch *b,
		      struct lot_selection *lot, struct fault *f);

/* Returns the name of the next question about disks that the statement must answer, or NULL. `why`
 * receives the reason. */
const char *action_find_disk_question(const struct action_plan *p, unsigned device,
				      struct fault *why);
/* Returns the name of the next question about disks that a person must answer, or NULL. A script
 * is not asked, and gets a warning instead. */
const char *action_find_disk_prompt(const struct action_plan *p, unsigned device);
/* Checks the events of one device. */
int action_validate(const struct action_plan *p, unsigned device, struct batch *b, struct fault *f);

/* Finds an event by its position in the order of recording. Returns false after the last. */
bool action_event_at(const struct action_plan *p, uint64_t position, unsigned *device,
		     enum planned_event *which);
/* Adds the events of a plan to the batch, with its placements and its note. */
int action_add(const struct action_plan *p, struct batch *b, struct fault *f);
/* Reads, plans and adds the fields of a JSON object or of a row, with the final id of its event. */
int action_add_fields(struct batch *b, const struct fields *fields, const uint8_t id[EVENT_ID_SIZE],
		      struct fault *f);

/* --- the lists of programs --- */

struct listed_action {
	struct fields fields;
	uint8_t id[EVENT_ID_SIZE]; /* unless the fields have one */
	unsigned line;             /* its position in the input, from 1 */
};

/* Records a list. The listener's `refused` also gets the actions that are invalid. */
int actions_record(struct batch *b, const struct listed_action *list, unsigned count,
		   struct fault *f);

/* --- forms and the dialogue --- */

/* An event whose questions a user has answered. The pointers are borrowed, and may be NULL. */
struct answered_event {
	const struct form *device;    /* Without it, the device is looked up. */
	const struct action *action;  /* Without it, the action follows from the event. */
	const struct fields *answers; /* those of a form, which include the private ones */
	struct fields event;
};

/* A zeroed list is empty. */
struct answered_events {
	struct answered_event *at;
	unsigned count, room;
	const char *commune;
	/* A person has answered for all events at once. Otherwise each is an action of its own, and
	 * an error has its number. */
	bool is_one_action;
};

/* Appends a copy of the event, unless it is empty. */
int answered_add(struct answered_events *all, struct answered_event one, const struct fields *event,
		 struct fault *f);
/* Plans each event as a statement, and records them unless this is a preview. */
int answered_apply(const struct answered_events *all, struct batch *b, bool is_preview,
		   struct fault *f);
void answered_clear(struct answered_events *all);

#endif
