/* What a reservation or a hand-over takes from a request (store/private/requests.h). */
#ifndef TRAC_ACTIONS_ACT_REQUEST_H
#define TRAC_ACTIONS_ACT_REQUEST_H

#include "cli/core/actions/act.h"
#include "cli/core/actions/acts.h"
#include "store/private/requests.h"

/* The names of the answers. A request is a code, or "" for none. Without this answer, each device
 * takes the request for which it is reserved, or for which a partner has it. */
#define ACT_REQUEST "request"
#define ACT_PRESCRIBER "prescriber"
#define ACT_DISTRICT "priority_district"
#define ACT_CHARTER "charter_signed"
#define ACT_HOUSEHOLD_COMMUNE "household_commune"

/* Whether the user may pick a request for this action. */
bool act_takes_request(const struct act_kind *k);

/* Finds the request that is waiting for this device. Returns 1, 0 if there is none (*out is
 * zeroed), or -1. `life` may be NULL. */
int act_request_of(const char *home, const struct life *life, struct request *out, struct fault *f);
/* Makes those requests wait again whose device is no longer reserved for them, or has come back
 * from the partner. */
int act_requests_verify(const char *home, struct request *at, unsigned count, struct fault *f);
/* Reads and verifies a request. FAULT_ABSENT: there is none with that code. */
int act_request_read(const char *home, const char *code, struct request *out, struct fault *f);
/* Reads and verifies the open requests: the urgent ones first, then the oldest. */
int act_requests_list(const char *home, struct requests *out, struct fault *f);

/* Sets the answers that the request gives, unless they are present and not empty. */
int act_request_answer(const struct request *r, const struct act_kind *k, struct fields *answers,
		       struct fault *f);
/* The same for the own request of an action's only device, unless the answers pick a request. */
int act_request_propose(const struct act *a, const struct act_kind *k, struct fields *answers,
			struct fault *f);
/* Proposes how a partner passes a device on: it lends what it has borrowed, and gives the rest. */
int act_propose_mode(const struct act *a, const struct form *s, const struct act_kind *k,
		     struct fields *answers, struct fault *f);

/* --- for act.c --- */

/* Copies the answers for one device, and completes them from its request. Refuses a request that
 * is closed or has another device. */
int act_request_complete(const struct act *a, unsigned device, const struct act_said *said,
			 struct fields *out, struct fault *f);
/* Adds the request, the prescriber, the district and the charter to the fields of a hand-over. */
int act_request_give(struct form *s, const struct fields *answers, struct fault *f);
/* Stores the household's commune for each pending hand-over. `answers` is indexed by device. */
int act_communes_store(const struct act *a, const struct fields *answers, struct fault *f);

/* Refuses a text that is too long for a request, or is not one line. */
int request_check_text(const char *field, const char *text, struct fault *f);

#endif
