/*
 * The activity of a workshop: the actions that people have recorded here, with their workers and
 * answers. The history and undo use this module. The rows are in the private database
 * (store/private/actions.h), and only this module reads or writes their texts.
 *
 * An entry has the answers as they were typed, even if they were corrected since. For the current
 * donor or recipient of a device, ask cli/core/parties. An entry has the code or the number of its
 * donor. tracd keeps the recipient of a hand-over and the answers about that person.
 */
#ifndef TRAC_CLI_ACTIVITY_H
#define TRAC_CLI_ACTIVITY_H

#include <jansson.h>

#include "cli/core/recording/recording.h"
#include "store/private/actions.h"

/* The actions that have a form come first, in the usual order of work. */
enum action_id {
	ACTION_RECEIVED,
	ACTION_WIPED,
	ACTION_RESET,
	ACTION_TESTED,
	ACTION_REPAIRED,
	ACTION_READY,
	ACTION_STORED,
	ACTION_SOLD,
	ACTION_GIVEN,
	ACTION_LENT,
	ACTION_SENT,
	ACTION_RECYCLED,
	ACTION_DISMANTLED,
	ACTION_DISK_REMOVED,
	ACTION_DISK_DESTROYED,
	ACTION_RETURNED,
	ACTION_HANDED_BACK,
	ACTION_LOST,
	ACTION_ARRIVED,
	ACTION_SORTED,
	ACTION_DESCRIBED,
	ACTION_EDITED,
	ACTION_UPGRADED,
	ACTION_INSTALLED,
	ACTION_GRADED,
	ACTION_RESERVED,
	ACTION_SOLD_DEAR,
	ACTION_RENTED,
	ACTION_REFUSED,
	ACTION_NOT_COMING,
	ACTION_TAUGHT,
	ACTION_DISK_RECEIVED,
	ACTION_COST,
	ACTION_LOCKED,
	ACTION_UNLOCKED,
	ACTION_UNRESERVED,
	ACTION_PASSED_ON,
	ACTION_DISK_CHANGED,
	ACTION_DISK_FOUND,
	ACTION_REPLACEMENT,
	ACTION_REPLACED,
	/* The following actions have no form. */
	ACTION_IMPORTED,
	ACTION_ANSWERED, /* the answers to the questions of an import */
	ACTION_REPORTED, /* an event about no device, entered on the report's page */
	ACTION_RECORDED, /* a command or a request that has recorded several events */
	ACTION_UNDO,
	ACTION_UNKNOWN, /* an action of a later version, or events without an action */
};
#define ACTIONS_WITH_FORM ACTION_IMPORTED

/* Returns the name of an action in the database and in addresses, such as "sold". */
const char *activity_name(enum action_id action);
enum action_id activity_parse_name(const char *name);

/* --- entries --- */

#define ACTIVITY_DEVICE_TYPES 32
#define ACTIVITY_LOOSE_DISK (ACTIVITY_DEVICE_TYPES - 1)

struct activity_devices {
	unsigned total;
	unsigned of_type[ACTIVITY_DEVICE_TYPES]; /* by Trac__DeviceType, or ACTIVITY_LOOSE_DISK */
	const char *number;                      /* the typed number of a single device, or NULL */
};

/* In a list, only `hand_over`, `undone_by` and `devices.number` can be NULL. */
struct activity_entry {
	enum action_id action;
	const char *id;
	int64_t seq; /* the position in the order of recording */
	int64_t ms;
	const char *worker; /* "" for the command line */

	/* These members describe an action with a form. */
	struct activity_devices devices;
	struct fields answers;
	const char *person;    /* see activity_person() */
	const char *hand_over; /* the id of the event under which tracd keeps the recipient */

	/* These members describe the other actions. */
	const char *subject; /* a file name, or the id or the references that an undo withdraws */
	const char *summary; /* the first device of an undo of references */

	const char *references; /* its events, such as "lac/12-14,lac/20"; "" if none is recorded */
	struct span event_ids;  /* empty for a batch, and for an action of an old version */
	const char *undone_by;  /* the id of the undo that is in force */
	bool is_corrected;      /* A correction has replaced or withdrawn one of its events. */
	bool is_pending;        /* tracd could not be asked, so references may be missing. */
};

/* Writes the name of the donor or the recipient. Returns `out`, or NULL if none is known now. */
const char *activity_person(const struct activity_entry *e, const char *home,
			    char out[DONOR_NAME_SIZE]);
/* Returns true for the actions that activity_add_batch() stores. */
bool activity_is_batch(enum action_id action);
bool activity_has_reference(const struct activity_entry *e, const char *reference);
/* Returns true if the action has recorded that event. */
bool activity_has_event(const struct activity_entry *e, const struct life_input *event);
uint64_t activity_count_events(const struct activity_entry *e);
/* Writes the reference of the first event. Returns false if there is none. */
bool activity_first_reference(const struct activity_entry *e, char out[REFERENCE_MAX]);
/* Appends the fields of an event that answer the questions of its kind, except those that differ
 * between devices by nature, such as the disk. */
int activity_select_answers(const struct kind *k, const struct fields *event, struct fields *out,
			    struct fault *f);

/* --- finding entries --- */

/* A list of entries, the newest first. Set the home and the options, and zero the rest. */
struct activity {
	const char *home;
	bool with_recipients;      /* tracd is asked who received the devices. */
	bool is_offline;           /* tracd is never asked, so pending entries stay pending. */
	bool ignores_undos;        /* `undone_by` is not read, which is faster. */
	struct action_query query; /* the position at which activity_find_more() continues */
	unsigned count, room;
	struct activity_entry *at; /* owned; it moves when entries are added */
	json_t *texts;             /* owned; the memory to which the entries point */
};
void activity_clear(struct activity *list);

/* Adds the newest `most` entries that match, except actions that have recorded no event. */
int activity_find(struct activity *list, enum action_filter filter, const char *value,
		  unsigned most, struct fault *f);
/* Adds the next older entries. The value of the last activity_find() must still be valid. */
int activity_find_more(struct activity *list, unsigned most, struct fault *f);
/* Adds the entries of the donors and recipients that a text names, at most `most` of each. */
int activity_find_by_name(struct activity *list, const char *text, unsigned most, struct fault *f);

/* The following functions need an empty list, and add at most one entry. */

/* Adds the action with that id, or else an ACTION_UNKNOWN that has the text as its references. */
int activity_open(struct activity *list, const char *id_or_references, struct fault *f);
/* Finds the action that has recorded an event of this workshop. For a copy, it finds the edit. */
int activity_find_recorder(struct activity *list, const struct life_input *event, struct fault *f);
/* The same, but for a copy it finds the action that has recorded the original. */
int activity_find_source(struct activity *list, const struct life_input *event, struct fault *f);
/* Follows an undo, or the undo of an undo, to the action that it concerns. For an undo of
 * references, the result is the first undo. Returns true if the action counts again after
 * `undo`. */
bool activity_find_origin(struct activity *list, const struct activity_entry *undo);
/* Finds the id of a recent import by its references. Returns false if there is none. */
bool activity_find_import(const char *home, const char *references, char id[2 * EVENT_ID_SIZE + 1]);

/* --- the events of an entry --- */

/* `device` is NULL if the event is about no device. */
typedef int activity_event_visit(void *ctx, const struct life *device, const struct life_line *line,
				 struct fault *f);
/* Visits all events of the action, each followed by the copies that edits have made of it. */
int activity_each_event(const char *home, const struct activity_entry *e,
			activity_event_visit *visit, void *ctx, struct fault *f);
/* Returns the identifier of the device or the disk of an event, or NULL. */
const char *activity_device_name(const struct life *device, const struct life_line *line);

typedef int activity_device_visit(void *ctx, const char *device, const struct life_line *line,
				  struct fault *f);
/* Visits the action's events that are in force, each with the name of its device or disk. */
int activity_each_device(const char *home, const struct activity_entry *e,
			 activity_device_visit *visit, void *ctx, struct fault *f);
/* The same for the action with that id, without the device that was returned in exchange for a
 * replacement. Returns 1, 0 if there is no such action, or -1. */
int activity_select_devices(const char *home, const char *id, activity_device_visit *visit,
			    void *ctx, struct fault *f);
/* Returns the number of devices for which an action on several devices was undone separately. */
unsigned activity_count_undone(const struct activity *list, const struct activity_entry *e);

typedef void activity_later_visit(void *ctx, const struct view *v, const char *device,
				  const struct life_line *line);
/* Visits the valid events that follow those of an action on the same device or disk. */
int activity_each_later(const char *home, const char *id_or_references, activity_later_visit *visit,
			void *ctx, struct fault *f);

/*
 * --- adding entries ---
 *
 * An action and its events become durable together, although they are in different databases.
 *
 * 1. Before events are sent, the action's row is committed as pending, with the ids of the events.
 *    If that fails, nothing is sent.
 * 2. tracd appends the events. It records each id only once.
 * 3. The row gets the references of the events, and is no longer pending.
 *
 * If the process dies after step 1, the next reader asks tracd which of the ids are recorded, and
 * performs step 3. A row without a recorded event is never shown. Readers do not delete it either,
 * because its events may still be on their way, from a killed trac or from a peer after a restore.
 */

/* This limit on the memory for one action suffices to undo an import of four million events. */
#define ACTIVITY_BYTES_MAX ((size_t)64 << 20)

struct activity_commit {
	/* The caller sets these members. The entry needs its action, id, worker and description. */
	struct activity_entry entry;
	bool is_hand_over; /* tracd stores the recipient. */

	struct batch *batch;
	struct buffer events; /* the ids in the row */
	size_t earlier_size;  /* the part of these ids that an earlier attempt has stored */
	uint64_t first;       /* the number of events that the batch had acknowledged before */
	bool is_staged;
};

/* Attaches to an open batch: all events that it sends from now on belong to the action. */
void activity_commit_begin(struct activity_commit *c, struct batch *b);
/* Call it after the last send, whatever the result. Frees the answers of the entry. The function
 * cannot fail, because the next reader completes the row. */
void activity_commit_end(struct activity_commit *c);

/* Sets the worker for the batches of this process. The name is borrowed. */
void activity_set_worker(const char *name);
/* Stores an import as pending, with the events that the batch is about to send. An import may be
 * large, so the row has the references of its earlier batches, and the ids of the last one only. */
int activity_stage_import(struct batch *b, const char *path, bool has_more, struct fault *f);
/* Adds the new events of the batch, if it has any, as one action. `path` is the first file that was
 * read. All answers of one process form one action. A failure is only a notice, because the events
 * are recorded anyway. */
void activity_add_batch(const struct batch *b, enum action_id action, const char *path,
			bool has_more);
/* The same for a command or a request, such as "trac label". A single event needs no action. */
void activity_add_command(const struct batch *b, const char *command);

#endif
