/* An arrival has one donor. These functions determine that donor from the answers, the known donors
 * and the announcements, and keep the devices of other donors out of the action. */
#ifndef TRAC_ACTIONS_ACT_DONOR_H
#define TRAC_ACTIONS_ACT_DONOR_H

#include "cli/core/actions/act.h"
#include "cli/core/contacts/contacts.h"
#include "proto/donation/donation.h"

/* Without an answer, the donor is the one that announced most of the devices. If none did, *out is
 * empty. Fails if the name and the number in the answers belong to different donors. */
int act_donor_find(const struct act *a, const struct fields *answers, struct donor *out,
		   struct fault *f);
/* Returns true, and appends the reason, if another donor announced the device. */
bool act_donor_excludes(const struct act *a, unsigned device, const struct donor *d,
			struct buffer *why);
/* Adds the donor's name, number and type to the answers that lack them. */
int act_donor_answer(const struct donor *d, struct fields *answers, struct fault *f);
/* The same for the donor that announced the missing devices of a lot, if there is only one. */
int act_donor_expect(const char *home, const struct lot *lot, struct fields *answers,
		     struct fault *f);

/* Before an arrival is recorded: completes the answers, and refuses the devices of another donor.
 * For a single device, the answers override its announcement. */
int act_donor_complete(const struct act *a, struct fields *answers, struct donor *out,
		       struct fault *f);
/* Like act_record(), where `answers` is said->answers. For an arrival, it first completes them, and
 * afterwards stores what was not known of the donor. */
int act_donor_record(struct act *a, const struct act_said *said, struct fields *answers,
		     struct fault *f);

#endif
