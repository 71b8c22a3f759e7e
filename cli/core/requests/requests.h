/* Reads and describes requests for equipment (store/private/requests.h). */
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
