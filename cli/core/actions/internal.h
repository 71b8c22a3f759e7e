/* The functions that only the files of this module share. */
#ifndef TRAC_ACTIONS_INTERNAL_H
#define TRAC_ACTIONS_INTERNAL_H

#include "cli/core/actions/actions.h"

/* --- lookup.c --- */

/* Reads the facts that a form needs about a typed identifier from a lookup that includes it. */
int lookup_read_known(const struct query *k, const char *typed, bool french,
		      struct form_known *known, struct fault *f);
int lookup_device(const struct action_context *context, const char *typed, struct form_known *known,
		  struct fault *f);

/* --- selection.c --- */

bool selection_is_announced(const struct form *device, const char *field);
/* Returns the type that is known, or else the one in the answers, or 0. */
Trac__DeviceType selection_device_type(const struct form *device, const struct fields *answers);
struct activity_devices selection_count(const struct selection *a);

/* --- describe.c --- */

/* Appends the sentence for a request whose events are made, with a tab after its head. */
void describe_request(const struct selection *a, const struct action_request *q,
		      struct buffer *out);

/* --- day.c --- */

/* Dates the event of this device. An earlier day gets no time of day, so the history orders the
 * event within that day (proto/history/day_order.c). Refuses a day in the future, and one that
 * contradicts the history of the device. */
int day_apply(struct form *s, const struct action *k, const char *typed, struct fault *f);

/* --- placement.c --- */

/* Computes the placement after the action. out->device is "" if the action does not change it. */
int placement_after(const char *home, const struct form *s, const struct action *k,
		    const struct fields *answers, struct placement *out, struct fault *f);

/* --- request.c --- */

/* Adds the request, the prescriber, the district and the charter to the fields of a hand-over. */
int household_give_fields(struct form *s, const struct fields *answers, struct fault *f);
/* Stores the household's commune for each pending hand-over. `answers` is indexed by device. */
int household_store_communes(const struct selection *a, const struct fields *answers,
			     struct fault *f);

/* --- share.c --- */

/* Works like form_fill(), but a repair may have several functions, which form->event then lists. */
int share_fill(struct form *form, struct fields *answers, const struct form_now *now,
	       struct fields *errors);
/* Adds the events of one device to the batch, and advances d->now_ms for each. */
int share_add(const struct selection *a, unsigned device, const uint8_t request[EVENT_ID_SIZE],
	      struct batch *b, struct defaults *d, struct fault *f);

/* --- donor.c --- */

/* The donor whose name was typed for an arrival. */
struct entered_donor {
	struct donor donor;
	const char *key; /* its number or its code, or "" */
	bool is_new;     /* This action has created the donor's entry in the address book. */
};
/* Puts the donor into each event that names none, and if necessary into the address book. */
int donor_enter(struct entered_donor *d, struct selection *a, const struct action_request *q,
		struct batch *b, struct fault *f);
/* Stores the donor's details in the address book, or removes a new entry after a refusal. */
void donor_settle(const struct entered_donor *d, const struct selection *a, struct batch *b,
		  bool is_recorded);

#endif
