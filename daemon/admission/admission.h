/*
 * Admission: how a workshop or a hub becomes a member.
 *
 * It owns three directories. invitations/ has the open invitations of the authority or of a hub.
 * petitions/ has the requests that a hub forwards to the authority. newcomers/ has the requests
 * that came by USB drive and wait for a person.
 *
 * Invariants:
 * - Only the authority adds a member. A hub forwards its request until the member log lists the
 *   workshop, or until the authority refuses.
 * - An invitation is bound to the first acceptable signing key, on disk, before that member is
 *   admitted. Its secret is never stored.
 *
 * Threads: only the event loop may call these functions, and never from a step of the core.
 */
#ifndef TRAC_ADMISSION_ADMISSION_H
#define TRAC_ADMISSION_ADMISSION_H

#include "daemon/keys/keys.h"
#include "daemon/ledger/ledger.h"
#include "daemon/replication/replication.h"
#include "daemon/runtime/runtime.h"
#include "daemon/usb/usb.h"

struct admission;

struct admission_dependencies {
	struct runtime *runtime;
	struct keys *keys;
	struct ledger *ledger;
	struct replication *replication;
	struct usb *usb;
};

struct admission *admission_create(const struct admission_dependencies *d, struct fault *f);
void admission_destroy(struct admission *self);

/* --- handlers of requests (daemon/server/requests.c). Each writes one packed Reply. --- */

typedef void admission_handler(struct admission *self, const Trac__Request *q, struct buffer *b);
admission_handler admission_answer_request;
admission_handler admission_answer_invite;

/* --- requests that a hub forwards --- */

/* Appends this hub's waiting requests to the summary for a USB drive. */
void admission_put_forwarded(struct admission *self, struct buffer *body);
/* At the authority, decides on the requests that have arrived. */
void admission_decide_forwarded(struct admission *self);

/* --- applicants: workshops that ask by USB drive --- */

/* Anybody can leave a request on a drive, and a person must look at each. */
#define APPLICANTS_MAX 64

/* Both spans point into the segment. */
struct applicant {
	struct span request; /* See proto/members/request.h. */
	struct span lacks;   /* This is a summary, as in usb_write_summary(). */
};

/* Returns true if this node must still ask for its own admission. */
bool admission_is_needed(const struct admission *self);
/* Makes the segment with which it asks. Only a workshop may. */
int admission_write_application(struct admission *self, struct buffer *segment, struct fault *f);
/* Returns false for a segment of another kind. */
bool admission_read_application(struct span segment, struct applicant *out);
/* Keeps the request of another workshop, unless the member log already lists it. */
int admission_add_applicant(struct admission *self, struct span request, bool *admitted,
			    struct fault *f);
void admission_list_applicants(struct admission *self, void (*each)(void *ctx, struct span request),
			       void *ctx);

#endif
