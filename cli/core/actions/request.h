/* Records and closes requests for equipment. */
#ifndef TRAC_ACTIONS_REQUEST_H
#define TRAC_ACTIONS_REQUEST_H

#include "cli/core/actions/act_request.h"
#include "cli/core/recording/recording.h"

/* The reason for closing a request that should not have been recorded. */
#define REQUEST_MISTAKE "mistake"
/* The reason for closing a request whose hand-over did not name it. */
#define REQUEST_SERVED "served"

/* By enum request_state. */
extern const struct request_state_name {
	const char *word, *label; /* the label is N_() */
} request_states[REQUEST_STATES];
/* The field for each enum request_text. */
extern const char *const request_text_fields[REQUEST_TEXTS];

/* Appends "Request: laptop, for Mme Benali, made by CCAS, low income", and all its other
 * details. */
void request_describe(const struct request *r, bool french, struct buffer *out);

/*
 * Validates a new request. Its fields are device_type, public, urgent, date and
 * request_text_fields; an empty one counts as absent. Fills `out`, except for its code and time.
 */
int request_read(struct recording *r, const struct fields *fields, struct request *out,
		 struct fault *f);
/*
 * Records it, unless it is recorded already. Requests are the same if they have the same reference
 * and prescriber, or else the same `key`. A NULL key matches no other request. Returns 1 if the
 * request is new, 0 if not, or -1. A dry run only tells which.
 */
int request_add(struct recording *r, const struct fields *fields, const char *key,
		char code[REQUEST_CODE_SIZE], struct fault *f);
/* request_add() fails with this message if the reference is that of a different request. */
extern const char request_conflict[];
/* Like request_add(), but only `key` identifies the request. */
int request_add_further(struct recording *r, const struct fields *fields, const char *key,
			char code[REQUEST_CODE_SIZE], struct fault *f);
/* Adds the fields of a recorded request, as request_read() takes them. */
int request_write_fields(const struct request *known, struct fields *out, struct fault *f);
/* Returns 1 if these fields would change the request, 0 if not, or -1. */
int request_differs(struct recording *r, const struct request *known, const struct fields *changes,
		    struct fault *f);
/* Changes an open request. An empty field removes its value. */
int request_edit(struct recording *r, const struct request *known, const struct fields *changes,
		 struct fault *f);
/* Replaces the last hand-over of the device by one that names the request. */
int request_serve(const struct act_by *by, const char *who, const char *code, const char *device,
		  struct fault *f);
/* Closes a request without a hand-over, and cancels its reservation. The reason is the word of a
 * state after REQUEST_MET, or REQUEST_MISTAKE. */
int request_close(const struct act_by *by, const char *who, const char *code, const char *reason,
		  struct fault *f);

#endif
