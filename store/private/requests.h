/*
 * Requests for equipment. A request is a sequence of steps, of which the last one that is not
 * undone gives its state. tracd adds a step for each event that names the request, however the
 * event was entered (daemon/privatedb/requests.c).
 */
#ifndef TRAC_PRIVATE_REQUESTS_H
#define TRAC_PRIVATE_REQUESTS_H

#include "proto/base/limits.h"
#include "proto/calendar/commune.h"
#include "proto/event/event.h"
#include "store/private/db.h"

#define REQUEST_CODE_SIZE sizeof "n-0123456789abcdef"

/* The values are stored. The states from REQUEST_MET on are final. */
enum request_state {
	REQUEST_WAITING,
	REQUEST_RESERVED,
	REQUEST_WITH_PARTNER,
	REQUEST_MET,
	REQUEST_WITHDRAWN,
	REQUEST_EQUIPPED_ELSEWHERE,
	REQUEST_UNREACHABLE,
	REQUEST_STATES,
};

enum request_text {
	REQUEST_PERSON,
	REQUEST_PRESCRIBER,
	REQUEST_COMMUNE,   /* of the household */
	REQUEST_DISTRICT,  /* "1" for a priority district, "0" for another */
	REQUEST_CHARTER,   /* "1" if it is signed, "0" if not */
	REQUEST_REFERENCE, /* the prescriber's own number */
	REQUEST_CONTACT,   /* how to reach the household or the prescriber */
	REQUEST_NOTE,
	REQUEST_TEXTS,
};

struct request_step {
	enum request_state state;
	int64_t time_ms;
	int zone_minutes;
	uint8_t event[EVENT_ID_SIZE]; /* random for a closure, which has no event */
	/* Only the step that opens a request has these. */
	int device_type, public;
	bool is_urgent;
};

struct request {
	char code[REQUEST_CODE_SIZE];
	struct request_step first, last;
	char text[REQUEST_TEXTS][TEXT_MAX + 1]; /* "": not known */
	char device[TEXT_MAX + 1];              /* of the last step; "": none */
};

/* Start with a zeroed list. The caller frees `at`, also after a failure. */
struct requests {
	unsigned count, room;
	struct request *at;
};

/* Reads the step that an event adds. Returns the request that it names, or NULL. */
const char *request_read_step(const Trac__Event *e, struct request_step *out);
/* Updates a request with its next step. Only a hand-over to the household changes a final state,
 * and of several, the earliest meets the request. */
void request_apply_step(struct request *r, const struct request_step *step);
/* Writes the code for the field `need` of an event: the text itself if it is a code, or a hash. */
void request_code(const char *need, char out[REQUEST_CODE_SIZE]);

/* Returns 1, 0 if there is no such request, or -1. */
int requests_get(struct private_db *db, const char *code, struct request *out, struct fault *f);
/* The same for the request to which an event has added a step. */
int requests_of_event(struct private_db *db, const uint8_t event[EVENT_ID_SIZE],
		      struct request *out, struct fault *f);
/* Returns 1 if a request that this workshop lacks cannot exist, else 0, or -1. A member of a
 * network that has never recorded one serves the requests of another member, which it cannot
 * see. */
int requests_are_checked(struct private_db *db, bool is_standalone, struct fault *f);
/* Notes that a hand-over cites a request that does not exist. */
int requests_mark_unknown(struct private_db *db, const uint8_t event[EVENT_ID_SIZE],
			  struct fault *f);
/* Returns 1 if a hand-over counts for the request that it cites, else 0, or -1. */
int requests_is_met_by(struct private_db *db, const uint8_t event[EVENT_ID_SIZE], struct fault *f);
/* Returns 1 if the request has a step, even an undone one, else 0, or -1. */
int requests_have_steps(struct private_db *db, const char *code, struct fault *f);
/* Appends the open requests, or else the closed ones, in no particular order. */
int requests_list(struct private_db *db, bool is_open, struct requests *out, struct fault *f);
/* Appends the closed requests that have a step between these times. */
int requests_list_closed_between(struct private_db *db, int64_t from_ms, int64_t to_ms,
				 struct requests *out, struct fault *f);
/* Appends at most `most` requests that have this code, or whose household's name
 * contains the longest word of the text. */
int requests_search(struct private_db *db, const char *text, unsigned most, struct requests *out,
		    struct fault *f);
/* Returns 1 if a request was ever recorded, 0 if not, or -1. */
int requests_exist(struct private_db *db, struct fault *f);
/* Counts the open requests whose device has not left. */
int requests_count_waiting(struct private_db *db, int64_t *out, struct fault *f);
/* Visits each prescriber once, the most recent first. */
int requests_each_prescriber(struct private_db *db, unsigned most,
			     void (*visit)(void *ctx, const char *name), void *ctx,
			     struct fault *f);

/* Stores a text, or deletes it if it is "". */
int requests_set_text(struct private_db *db, const char *code, enum request_text which,
		      const char *text, struct fault *f);
/* Stores or lists the communes of households that got a device, by the id of the hand-over. */
int requests_set_commune(struct private_db *db, const uint8_t event[EVENT_ID_SIZE],
			 const char *commune, struct fault *f);
int requests_get_commune(struct private_db *db, const uint8_t event[EVENT_ID_SIZE],
			 char out[TEXT_MAX + 1], struct fault *f);
int requests_each_commune(struct private_db *db,
			  void (*visit)(void *ctx, const uint8_t event[EVENT_ID_SIZE],
					const char *commune),
			  void *ctx, struct fault *f);

/* These need an open transaction. */
/* Adds a step, unless the request has it. `device` may be NULL. */
int requests_add_step(struct private_db *db, const char *code, const struct request_step *step,
		      const char *device, struct fault *f);
/* Sets whether a delivery error has cancelled the step of a hand-over. */
int requests_cancel_step(struct private_db *db, const uint8_t step[EVENT_ID_SIZE],
			 bool is_cancelled, struct fault *f);
/* Returns 1 if any request has a cancelled step, 0 if none has, or -1. It reads all steps. */
int requests_have_cancelled_step(struct private_db *db, struct fault *f);
/* Undoes the step of an event, or restores it if the target is its correction. */
int requests_correct(struct private_db *db, const uint8_t target[EVENT_ID_SIZE],
		     const uint8_t correction[EVENT_ID_SIZE], struct fault *f);

/* Returns 1 if requests_correct() has something to do for this event, 0 if not, or -1. */
int requests_have_event(struct private_db *db, const uint8_t event[EVENT_ID_SIZE], struct fault *f);

#endif
