/* Records and reads requests for equipment (store/private/requests.h). */
#ifndef TRAC_REQUESTS_REQUESTS_H
#define TRAC_REQUESTS_REQUESTS_H

#include "cli/core/recording/recording.h"
#include "store/private/requests.h"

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
int request_read(struct batch *r, const struct fields *fields, struct request *out,
		 struct fault *f);
/*
 * Records it, unless it is recorded already. Requests are the same if they have the same reference
 * and prescriber, or else the same `key`. A NULL key matches no other request. Returns 1 if the
 * request is new, 0 if not, or -1. A dry run only tells which.
 */
int request_add(struct batch *r, const struct fields *fields, const char *key,
		char code[REQUEST_CODE_SIZE], struct fault *f);
/* request_add() fails with this message if the reference is that of a different request. */
extern const char request_conflict[];
/* It fails with this one if the person has an open request for that type of device, unless the
 * fields or the batch confirm WARNING_REPEATED. */
extern const char request_duplicate[];
/* Like request_add(), but only `key` identifies the request. */
int request_add_further(struct batch *r, const struct fields *fields, const char *key,
			char code[REQUEST_CODE_SIZE], struct fault *f);
/* Adds the fields of a recorded request, as request_read() takes them. */
int request_write_fields(const struct request *known, struct fields *out, struct fault *f);
/* Returns 1 if these fields would change the request, 0 if not, or -1. */
int request_differs(struct batch *r, const struct request *known, const struct fields *changes,
		    struct fault *f);
/* Changes an open request. An empty field removes its value. */
int request_edit(struct batch *r, const struct request *known, const struct fields *changes,
		 struct fault *f);
/* Withdraws a request that should not have been recorded, so that it leaves the indicators too. */
int request_retract(const char *home, const struct request *r, struct fault *f);
/* Stores a state after REQUEST_MET. */
int request_store_closure(const char *home, const char *code, enum request_state state,
			  struct fault *f);
/* Refuses a text that is too long for a request, or is not one line. */
int request_check_text(const char *field, const char *text, struct fault *f);

/* Finds the request that is waiting for this device. Returns 1, 0 if there is none (*out is
 * zeroed), or -1. `life` may be NULL. */
int request_find_for_device(const char *home, const struct life *life, struct request *out,
			    struct fault *f);
/* Makes those requests wait again whose device is no longer reserved for them, or has come back
 * from the partner. */
int request_verify_devices(const char *home, struct request *at, unsigned count, struct fault *f);
/* Reads and verifies a request. FAULT_ABSENT: there is none with that code. */
int request_load(const char *home, const char *code, struct request *out, struct fault *f);
/* Reads and verifies the open requests: the urgent ones first, then the oldest. */
int request_load_open(const char *home, struct requests *out, struct fault *f);

#endif
