/* The queue of a batch, and the functions that only the files of this module share. */
#ifndef TRAC_RECORDING_INTERNAL_H
#define TRAC_RECORDING_INTERNAL_H

#include "cli/core/output/lang.h"
#include "cli/core/recording/event_set.h"
#include "cli/core/recording/recording.h"

/* Advice has this placeholder for the reason of a return. */
#define REASON_UNKNOWN "REASON"

/* What the rules have found about one event. */
struct finding {
	struct warnings warnings;
	uint64_t excused;      /* the warnings that need no confirmation, or no second one */
	bool precedes_dispute; /* It is another workshop's later arrival that becomes disputed. */
	bool is_retry;         /* An earlier event has its id. */
	bool misses_indicator; /* The hand-over would count in I03 if the device were declared. */
	const char *reason;    /* the reason of the return that is missing, or NULL */
	/* The later arrival of the same stay, one of whose dates is wrong. Both may be "". */
	char arrival[REFERENCE_MAX], arrival_day[TIME_TEXT];
	/* The shipment whose arrival the event is or implies, and the estimate that this
	 * replaces. */
	uint8_t shipment[EVENT_ID_SIZE], estimate[EVENT_ID_SIZE];
	bool replaces_estimate;
	/* A recorded event with the same values, and whether the event is known to repeat it. */
	uint8_t twin[EVENT_ID_SIZE];
	bool has_twin, is_replayed;
	char nearest[3 * (MEMBER_NAME_MAX + 2)]; /* the members that an unknown addressee may be */
	char similar[TEXT_MAX + 1]; /* the number that was probably meant for the device */
	char owner[TEXT_MAX + 1];   /* the other device in which its disk is recorded */
};

struct queued_event {
	Trac__Event *event; /* owned */
	const struct kind *kind;
	struct event_context context; /* It owns its private data and its action. */
	struct finding *found;        /* owned; NULL until the event is judged */
	bool is_refused;
};

struct batch_queue {
	struct queued_event event[BATCH_EVENTS];
	uint8_t id[BATCH_EVENTS][EVENT_ID_SIZE];
	struct made_id made[BATCH_EVENTS]; /* the hashes of the ids that tracd has yet to derive */
	size_t size;                       /* of the waiting events and their private data */
	unsigned identified;               /* This many waiting events have their final ids. */
	struct fault refusal;              /* It ends the batch unless it is FAULT_NONE. */
	unsigned refused_at;               /* the first event that this refusal holds back */
	bool has_unflushed;                /* see batch_begin_unflushed() */
	struct fields new_names;           /* the codes that no recorded event has yet */
	unsigned window; /* A send takes this many held events, and a lookup as many identifiers. */
	unsigned sends;  /* the calls of batch_send() that are running */
	bool was_repeated; /* The running send has repeated a request, whose reply was lost. */

	struct event_set events; /* In a dry run, it keeps all events that were sent. */
	uint32_t first_unsent;   /* the number of the first waiting event in that set */
	unsigned looked_up;      /* The set has the histories of this many waiting events. */
	json_t *expected;        /* the announced identifiers, as the keys of an object */
	json_t *withheld;        /* likewise, the inventory numbers that hubs are not asked about */
	json_t *references;      /* the announced citations, each with its id once that is known */
	json_t *dependencies;    /* see batch_depend_on() */
	uint64_t size_read;      /* the size of the log before the histories were read */

	uint64_t size_before;          /* the size of the log when the batch was opened */
	unsigned texts_before;         /* the number of private texts at that time */
	struct private_db *private_db; /* It stays open, because opening it is slow. */
	struct fields cited;           /* the references of batch_cite() */
	json_t *effects;               /* those of the waiting events */
	bool has_id_secret;
	uint8_t id_secret[EVENT_ID_SIZE];
	char agreement[TEXT_MAX + 1]; /* the last one that was added to the menus */
	struct buffer busy_devices;   /* see household_next_ms() */
	unsigned suggestions;
	json_t *unwiped;      /* the numbers of the devices that await a wipe; NULL until needed */
	json_t *waiting_rows; /* for each identifier, the kind and the day of its rows in review */
	json_t *replayed;     /* the ids of the recorded events that lines have repeated, as keys */
	json_t *changed;      /* the identifiers of the new events, as keys */
};

/* --- queue.c --- */

/* Returns the position of a waiting event that is not refused, or b->count. */
unsigned batch_find(const struct batch *b, const uint8_t id[EVENT_ID_SIZE]);
/* Returns the body of a waiting correction that is not refused, or NULL for another event. */
Trac__Corrected *batch_correction(const struct batch *b, unsigned position);
/* Returns the waiting correction that names this event as its replacement, or NULL. */
const Trac__Corrected *batch_find_replacing(const struct batch *b, const Trac__Event *e);
/* Returns true if a waiting correction has that target. */
bool batch_corrects(const struct batch *b, const uint8_t id[EVENT_ID_SIZE]);
/* The same for a correction without a replacement. */
bool batch_withdraws(const struct batch *b, const uint8_t id[EVENT_ID_SIZE]);
/* Returns what the rules have found about a waiting event, which is empty at first. */
struct finding *batch_finding(const struct batch *b, unsigned position);
/* Returns the position after the last event of the same action or row. */
unsigned batch_action_end(const struct batch *b, unsigned position);
/* Removes the refused events, and the first `sent` ones. */
void batch_compact(struct batch *b, unsigned sent);

/* Moves the waiting events to the front of the held ones, which are a stack. */
void batch_hold(struct batch *b, struct buffer *held);
/* Adds the next held actions, and completes them again if they are repeatable. */
void batch_release(struct batch *b, struct buffer *held);
void held_clear(struct buffer *held);

/* --- names.c --- */

/* Keeps the new names whose codes are in these events, because they are recorded. */
void names_keep(struct batch *b, struct span events);
/* Deletes the other new names from the address book. */
void names_discard(struct batch *b);

/* --- histories.c and resolve.c --- */

/* Writes the ids that tracd derives into the waiting events. */
int batch_derive_ids(struct batch *b, struct fault *f);
/* Adds the recorded events of the waiting ones to the queue's set, and those of `identifier`
 * unless it is NULL. */
int histories_read(struct batch *b, const char *identifier, bool asks_hubs, struct fault *f);
/* Resolves the devices of the first `count` waiting events, and adds these to the set. */
int histories_add_waiting(struct batch *b, unsigned count, struct fault *f);
/* Removes the waiting events from the set, because some have changed or gone. */
void histories_drop_waiting(struct batch *b);
/* Notes that the log has grown, so that this node is asked again. */
void histories_outdate(struct batch *b);
/* Notes that no event waits any more. Only a dry run keeps them in the set. */
void histories_settle(struct batch *b);
/* Makes the set ready for a search for that identifier, with the waiting events. */
int histories_prepare(struct batch *b, const char *identifier, bool asks_hubs, struct fault *f);
/* Returns true if a failed lookup only means that this node cannot answer yet. It still records. */
bool lookup_is_unavailable(const struct batch *b, const struct fault *f);
/* Returns the identifier by which the device of an event is looked up, or NULL. */
char *event_lookup_key(const Trac__Event *e);
/* Gives a waiting event the identifiers of the device that its only identifier finds. */
int resolve_device(struct batch *b, struct queued_event *one, struct fault *f);

/* --- shared_number.c --- */

/* Adds the shared code of its inventory number to an event that moves a device between workshops,
 * if the device has no serial number or IMEI. */
int share_inventory_number(struct batch *b, struct queued_event *one, struct fault *f);

/* --- dependencies.c --- */

/* Fails with CAUSE_OVERTAKEN: see batch_depend_on(). */
int dependencies_check(struct batch *b, struct fault *f);

/* --- append_request.c --- */

/* Sends the waiting events, and sets *accepted to the number of those on disk. */
int append_request_send(struct batch *b, unsigned *accepted, struct fault *f);

/* --- rules.c and report.c --- */

/* Judges the waiting events, and refuses those that break a rule. No event is sent without this
 * call. Without `has_histories`, the events only get a warning that they were not checked. */
int rules_apply(struct batch *b, bool has_histories, struct fault *f);
/* Returns true if the event is signed only when this warning, which it has, is confirmed. */
bool rule_needs_confirmation(const struct queued_event *one, enum warning w);
/* Returns the command that the user has probably meant, or NULL. */
json_t *rule_advise(const struct queued_event *one, enum warning w);
/* Adds the warnings of a waiting event to the result. `index` is its place among all events of the
 * batch. The observer is not told of a refused event, because its refusal has the reasons. */
void report_warnings(struct batch *b, unsigned position, uint64_t index, bool is_refused);

/* --- correction.c --- */

/* The most replacements, or corrections of corrections, that are followed from one event. */
#define CHAIN_MAX 200

/* One event of this workshop, with its corrections. The lines belong to the history. */
struct version {
	struct history history;
	const struct life_line *line;       /* NULL if the event is unknown */
	const struct life_line *correction; /* one that stands, preferably with a replacement */
};
/* Reads an event, and looks it up if necessary. Waiting events count if their number is below
 * `limit`. `v` is zeroed or holds an earlier result, into which `id` may point. The caller clears
 * its history in any case. */
int version_read(struct batch *b, const uint8_t id[EVENT_ID_SIZE], uint32_t limit,
		 struct version *v, struct fault *f);
/* Returns the id of the event that has replaced this one, or NULL. */
const uint8_t *version_successor(const struct version *v);
/* Writes the reference of an event, or its id if it is not recorded yet, and returns `out`. */
const char *version_name(const struct life_line *line, char out[REFERENCE_MAX]);
/* Looks up the events that the waiting corrections cite, with few requests. */
int corrections_look_up(struct batch *b, struct fault *f);
/* Returns true if two events have an identifier in common, or if neither has any. */
bool events_share_device(const Trac__Event *a, const Trac__Event *b);

/* --- correction_check.c --- */

/* Checks the waiting corrections, and redirects each to the current version of its target. It adds
 * all waiting events to the queue's set. */
int corrections_judge(struct batch *b, struct fault *f);

/* --- effects.c and claims.c --- */

/* Finds the effects of the waiting events, which are in the queue's set. */
int effects_find(struct batch *b, struct fault *f);
/* Moves these effects to the result, once the events are acknowledged. */
void effects_report(struct batch *b);

/* A zeroed struct is empty. */
struct lost_claims {
	json_t *by_hash;
	struct buffer arrivals;    /* the ids of the arrivals that a receipt may cite */
	uint64_t first_index;      /* No receipt before this entry cites them. */
	char device[TEXT_MAX + 1]; /* the device of these arrivals, if there is only one */
};
/* Adds the claims about one device that hold only in the first history. */
void claims_compare(struct lost_claims *lost, const char *member, const char *name,
		    const struct history *before, const struct history *after);
/* Adds an effect for each document that has one of the claims. */
int claims_find_documents(struct batch *b, const struct lost_claims *lost, struct fault *f);
void claims_clear(struct lost_claims *lost);

/* --- requests.c --- */

/* Refuses with FAULT_INPUT if a hand-over counts only in the second history, and another device has
 * met its request. */
int requests_check_restored(const struct batch *b, const struct history *before,
			    const struct history *after, struct fault *f);
bool event_cancels_hand_over(const Trac__Event *e);
/* Warns of a hand-over to a person whose device is in after-sales (replacement.c). */
int replacement_judge(struct batch *b, unsigned position, const struct life *before,
		      struct fault *f);
/* Warns if a waiting event breaks a promise. `before` is its device until then, or NULL. */
int requests_judge(struct batch *b, unsigned position, const struct life *before, struct fault *f);

/* --- judge.c, warning.c and repetition.c --- */

/* Returns true if events of this kind are compared with the history of their device. */
bool kind_is_judged(const struct kind *k);
/* Finds the warnings of a waiting event, by what precedes it in time among the recorded events and
 * those that were added before it. */
int judge_event(struct batch *b, unsigned position, struct fault *f);
/* Returns the current stay of a part, if it is a disk in that device, or else NULL. */
const struct stay *disk_stay_in(const struct part_life *part, int device);
/* Returns the reason with which such a device comes back, REASON_UNKNOWN, or NULL if it cannot. */
const char *status_return_reason(const struct device_status *s);
/* Returns true if such an event shows that a workshop has the device. */
bool kind_needs_device(const struct kind *k);
/* Returns true if this line is a departure, and the device leaves again without having come
 * back. */
bool warnings_leaves_again(const struct life *l, const struct life_line *line);
/* Warns of an arrival of a device that should come back instead, after its first `count` lines.
 * Returns the reason of such a return, or NULL. */
const char *warnings_add_still_away(struct warnings *w, const struct life *l, unsigned count,
				    const char *member, const Trac__Event *e);
/* Returns true if an event of this kind needs an arrival that the device lacks. `own` is the line
 * of that event. Both pointers may be NULL. */
bool warnings_lacks_arrival(const struct life *l, const struct life_line *own, const char *member,
			    const struct kind *k);
extern const char warning_not_arrived[], warning_not_checked[];
/* Adds the warnings that follow from the notes of the new event in the history. */
void warnings_add_disputes(struct warnings *w, unsigned notes);
/* Adds a warning if the reason of a return is untrue for the status before it. It then returns
 * status_return_reason(). */
const char *warnings_add_reason(struct warnings *w, const struct device_status *device,
				Trac__ReturnReason reason);
/* `broken` is the result of obligations_broken_by(). */
void warnings_add_obligations(struct warnings *w, unsigned broken);
/* Returns true if a waiting event repeats the latest action of its day. `l` may be NULL. */
bool repetition_find(const struct batch *b, unsigned position, const struct lives *all,
		     const struct life *l, const struct life_input *input);

/* Looks for a recorded event that a line may repeat. */
int repetition_find_twin(struct batch *b, unsigned position, const struct life *l, struct fault *f);
/* Makes the waiting event a retry of that one. */
void repetition_adopt_twin(struct batch *b, unsigned position);

/* --- stay.c and implied_arrival.c --- */

/* Returns the next movement of the device if it is an arrival at the same workshop, or NULL. */
const struct life_line *stay_next_arrival(const struct life *l, const struct life_line *line);
/* Returns true if the line is an arrival, and another follows although the device has not left. */
bool stay_arrives_twice(const struct life *l, const struct life_line *line);
/* Returns true if the member has confirmed that the device is here, although its history says
 * otherwise. That holds for the stay around the line `own`, or for the present one if it is
 * NULL. */
bool stay_is_confirmed(const struct life *l, const struct life_line *own, const char *member);
/* Returns true if the member has recorded a departure, so the device has been here. */
bool stay_has_ended(const struct life *l, const char *member);
/* Returns true if the member has declared the device refurbished since it was last examined. */
bool stay_has_declaration(const struct life *l, const char *member);
/* Returns true if the line is about a disk that has left the device. */
bool line_is_of_spare(const struct life *l, const struct life_line *line);
/* Appends the arrivals that the judged events imply. */
int implied_arrivals_add(struct batch *b, struct fault *f);

/* --- borrower.c --- */

/* Sets *out to a copy of a hand-over of this workshop, with its recipient if that is known. */
int hand_over_read_whole(const struct batch *b, const struct life_input *input, Trac__Event **out,
			 struct fault *f);
/* Warns of a hand-over of a lent device to another person. */
int borrower_judge(struct batch *b, unsigned position, const struct life *before, struct fault *f);

/* --- backlog.c --- */

void backlog_add_event_keys(const Trac__Event *e, json_t *keys);
/* Does for a refused event what backlog_hold() does for a row. */
void backlog_hold_event(struct batch *b, const struct queued_event *one);
/* Returns true if the event must wait behind a row about its device. */
bool backlog_holds_back(const struct batch *b, const struct queued_event *one,
			const struct life *l);
/* Fails if a hand-over waits, and the inbox has a failed wipe that is not recorded. */
int backlog_check_inbox(const struct batch *b, struct fault *f);

/* --- typed_numbers.c --- */

/* Warns if a number of an event belongs to another device. `input` is that event in `h`. */
void numbers_check_owners(const struct queued_event *one, const struct history *h,
			  const struct life_input *input, struct finding *out);
/* Looks for the device that a number without an arrival may mean. */
void numbers_find_similar(struct batch *b, unsigned position);

/* --- made_id.c and given_id.c --- */

/* Finds the position of an event in this node's log. Returns 1, 0 if it is not recorded, or -1. */
int made_id_find(struct client *c, const uint8_t id[EVENT_ID_SIZE], uint64_t *index,
		 struct fault *f);
/* Announces the references in a field that cites the events of other members. */
void given_id_expect(struct batch *b, const struct field *one);
/* Finds the id of the event with a reference such as "member/12". An error names `field`. */
int given_id_of_reference(struct batch *b, const char *field, const char *reference,
			  uint8_t id[EVENT_ID_SIZE], struct fault *f);

#endif
