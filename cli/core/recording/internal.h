/* The queue of a batch, and the functions that only the files of this module share. */
#ifndef TRAC_RECORDING_INTERNAL_H
#define TRAC_RECORDING_INTERNAL_H

#include "cli/core/recording/amounts.h"
#include "cli/core/recording/event_set.h"
#include "cli/core/recording/recording.h"

struct queued_event {
	size_t end;    /* its end in the bytes of the queue */
	unsigned line; /* its position in the input, or 0 */
	uint8_t given; /* the field of AppendRequest */
	bool has_agreement;
	bool continues, knows_old_disk; /* see struct event_annex */
	unsigned private_data;          /* its number in the queue, from 1, or 0 if it has none */
	const struct kind *kind;
	char request[REQUEST_CODE_SIZE]; /* the code of the request that it names, or "" */
	Trac__Event *opened;             /* during batch_admit(), if the event needs a history */
	bool is_retry;                   /* An earlier event has its id. */
	bool misses_indicator; /* The hand-over would count in I03 if the device were declared. */
	struct warnings warnings;
	char nearest[3 * (MEMBER_NAME_MAX + 2)]; /* the members that an unknown addressee may be */
	/* A strict batch accepts the event despite these warnings. */
	bool is_tolerated[WARNING_COUNT];
	char similar[TEXT_MAX + 1]; /* the device that a number without an arrival may mean */
	char owner[TEXT_MAX + 1];   /* the other device in which its disk is recorded */
	enum misfit misfit;
	unsigned details; /* of a misfit: the events of its action that precede it */
	bool is_acknowledged;
	uint64_t index; /* in the log, once it is acknowledged */
};

struct batch_queue {
	struct buffer bytes;
	struct queued_event event[BATCH_EVENTS];
	uint8_t id[BATCH_EVENTS][EVENT_ID_SIZE];
	struct made_id made[BATCH_EVENTS]; /* the hashes of the ids that tracd has yet to derive */
	struct buffer private_data;        /* an array of struct private_data */
	struct event_set events;           /* In a dry run, it keeps all events that were sent. */
	uint32_t first_unsent;             /* the number of the first waiting event in that set */
	uint32_t tried;                    /* its value when the request was admitted */
	unsigned identified;               /* This many waiting events have their final ids. */
	uint64_t size_before;              /* the size of the log when the batch was opened */
	unsigned texts_before;             /* the number of private texts at that time */
	struct private_db *private_db;     /* It stays open, because opening it is slow. */
	struct fields cited;               /* the references of batch_cite() */
	json_t *effects;                   /* those of the waiting events */
	bool has_id_secret;
	uint8_t id_secret[EVENT_ID_SIZE];
	char agreement[TEXT_MAX + 1]; /* the last one that was added to the menus */
	struct amounts amounts;
	struct buffer busy_devices; /* see household_next_ms() */
	unsigned sends, suggestions;
};

/* --- queue.c --- */

/* Returns the offset of a waiting event in the bytes of the queue. */
size_t batch_offset(const struct batch *b, unsigned position);
/* Returns the position of a waiting event, or b->count. */
unsigned batch_find(const struct batch *b, const uint8_t id[EVENT_ID_SIZE]);
/* Returns the body of a waiting correction, or NULL for another event. */
Trac__Corrected *batch_correction(const struct batch *b, unsigned position);
/* Returns true if a waiting correction has that target. */
bool batch_corrects(const struct batch *b, const uint8_t id[EVENT_ID_SIZE]);
/* The same for a correction without a replacement. */
bool batch_withdraws(const struct batch *b, const uint8_t id[EVENT_ID_SIZE]);

/* Returns the position of the first event of the action to which a waiting event belongs. */
unsigned batch_action_start(const struct batch *b, unsigned position);
/* Returns the private data of a waiting event, or NULL. */
const struct private_data *batch_private_data(const struct batch *b, unsigned position);

/* --- waiting.c --- */

/* Writes the ids that tracd derives into the waiting events. */
int waiting_derive_ids(struct batch *b, struct fault *f);
/* Adds the first `count` waiting events to the queue's set, unless it has them. */
int waiting_index(struct batch *b, unsigned count, struct fault *f);
/* Removes the waiting events from that set, because some have changed or gone. */
void waiting_unindex(struct batch *b);
/* Notes that the waiting events are about to be sent. Only a dry run keeps them in the set. */
void waiting_settle(struct batch *b);
/* Computes the history to which an identifier leads, once the waiting events are recorded. */
int waiting_look_up(struct batch *b, const char *device, struct history *h, struct fault *f);

/* --- append_request.c --- */

/* Sends the waiting events once, after `resent` events of a dry run. Returns the reply, or NULL. */
Trac__Reply *append_request_send(struct batch *b, const ProtobufCBinaryData *earlier,
				 unsigned resent, struct fault *f);

/* --- admit.c --- */

struct refusal {
	unsigned position;    /* the first event that is refused, or the size of the batch */
	unsigned replacement; /* the event that it names as a replacement, or that size */
	unsigned allowed;     /* the number of events before it that may be sent */
	struct fault why;
};
/* Applies the rules to the waiting events. No event is sent without this call. */
int batch_admit(struct batch *b, struct refusal *out, struct fault *f);

/* --- identifiers.c --- */

/* Sets `out` to the cleaned fields, or leaves it empty if they need no change. */
int identifiers_clean(struct batch *b, const struct fields *l, struct fields *out, struct fault *f);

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
int corrections_admit(struct batch *b, struct refusal *out, struct fault *f);

/* --- effects.c and claims.c --- */

/* Finds the effects of the first `count` waiting events, which are in the queue's set. */
int effects_find(struct batch *b, unsigned count, struct fault *f);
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
int claims_compare(struct lost_claims *lost, const char *member, const char *name,
		   const struct history *before, const struct history *after, struct fault *f);
/* Adds an effect for each document that has one of the claims. */
int claims_find_documents(struct batch *b, const struct lost_claims *lost, struct fault *f);
void claims_clear(struct lost_claims *lost);

/* --- requests.c --- */

/* Refuses with FAULT_INPUT if a hand-over counts only in the second history, and another device has
 * met its request. */
int requests_check_restored(const struct batch *b, const struct history *before,
			    const struct history *after, struct fault *f);
bool event_is_delivery_error(const Trac__Event *e);
/* Warns of each waiting hand-over whose request another device has met. */
void requests_find_warnings(struct batch *b);

/* --- batch_warnings.c and warning.c --- */

/* Returns the identifier by which the device of an event is looked up, or NULL. */
char *event_lookup_key(const Trac__Event *e);
/* Returns true if a failed lookup only means that this node cannot answer yet. It still records. */
bool lookup_is_unavailable(const struct batch *b, const struct fault *f);
/* Finds the warnings of the opened events. Each is judged by what precedes it in time, among the
 * recorded events and those that were added before it. */
int batch_find_warnings(struct batch *b, struct fault *f);
bool batch_is_confirmed(const struct batch *b, enum warning w);
/* Reports the warnings of the waiting event at that position. `index` is its place among all events
 * of the batch. */
void batch_report_warnings(struct batch *b, unsigned position, uint64_t index);
/* Returns true if this line is a departure, and the device leaves again without having come
 * back. */
bool warnings_leaves_again(const struct life *l, const struct life_line *line);
/* Returns true if an event of this kind can contradict another member's record. */
bool warnings_may_dispute(const struct kind *k);
/* Adds the warnings that follow from the notes of the new event in the history. */
void warnings_add_disputes(struct warnings *w, unsigned notes);
/* Adds a warning if the reason of a return is untrue for the status before it. */
void warnings_add_reason(struct warnings *w, const struct device_status *device,
			 Trac__ReturnReason reason);
/* `broken` is the result of obligations_broken_by(). */
void warnings_add_obligations(struct warnings *w, unsigned broken);

/* --- misfit_warning.c --- */

/* Sets the misfit of a waiting event. `input` is that event in `all`, or NULL. */
void misfit_check(struct batch *b, unsigned position, const struct lives *all,
		  const struct life_input *input);
/* Returns the "advice" of a warning, which is a command, or NULL unless it is about a misfit. */
json_t *misfit_advise(const struct batch *b, unsigned position, enum warning w);
/* Passes the commands that correct the event to the observer. `advice` may be NULL. */
void misfit_tell(const struct batch *b, unsigned position, enum warning w, const json_t *advice);

/* --- typed_numbers.c --- */

/* Warns if a number of an opened event belongs to another device. `input` is that event in `h`. */
void numbers_check_owners(const struct batch *b, struct queued_event *one, const struct history *h,
			  const struct life_input *input);
/* Warns of work on a device that has not arrived, and looks for a similar number. Call it last. */
void numbers_check_arrival(struct batch *b, struct queued_event *one);

/* --- made_id.c and given_id.c --- */

/* Finds the position of an event in this node's log. Returns 1, 0 if it is not recorded, or -1. */
int made_id_find(struct client *c, const uint8_t id[EVENT_ID_SIZE], uint64_t *index,
		 struct fault *f);
/* Whether the fields, once resolved, have the id of a recorded event. */
bool given_id_is_recorded(struct client *c, const struct fields *l);
/* Finds the id of the event with a reference such as "member/12". An error names `field`. */
int given_id_of_reference(struct batch *b, const char *field, const char *reference,
			  uint8_t id[EVENT_ID_SIZE], struct fault *f);

/* --- hand_back.c --- */

/*
 * A hand-back returns a repaired device to the user who already had it. It is a made_available
 * event with to_owner=yes. The fold ignores its other fields, but the event requires them, and
 * older nodes count them in place of those of the first hand-over.
 */
/* True if the fields state a hand-back, and lack one that the event requires. */
bool hand_back_is_incomplete(const struct fields *event);
/* Calls hand_back_fill(). Fails if no user is waiting for the device. `l` may be NULL. */
int hand_back_complete(const struct life *l, const char *device, struct fields *event,
		       struct fault *f);

#endif
