/*
 * What people say happened to a device, and what usually comes next. "Sold" is one of the ways in
 * which a device is made available: an act is of a kind of event, and may have answered some of its
 * questions. Pages show these; at a terminal the kinds themselves have numbers.
 */
#ifndef TRAC_ACTIONS_ACT_KIND_H
#define TRAC_ACTIONS_ACT_KIND_H

#include "cli/core/actions/form.h"
#include "cli/core/recording/recording.h"

/* Where pages list an action. */
enum act_group { GROUP_ARRIVAL, GROUP_WORK, GROUP_DISKS, GROUP_DEPARTURE, GROUP_OTHER, ACT_GROUPS };

struct act_kind {
	const char *name;              /* in addresses and files: "sold" */
	const char *kind;              /* of its event */
	enum act_group group;
	const char *verb;              /* on the button that opens its form: "Sell", N_() */
	const char *one, *many;        /* "Sold", for lang_plural() */
	const char *field, *word;      /* the question that it answers itself; NULL: none */
};

/* The action that corrects devices. It has a form of its own (edit.h). */
#define ACT_EDIT "edited"

/* NULL past the last. */
const struct act_kind *act_kind_at(unsigned i);
/* By its name, or else the first of that kind of event; NULL: there is none. */
const struct act_kind *act_kind_named(const char *name);
/* Finds an action by its name, or by its label or verb in English or in the user's language, such
 * as "Sell". Returns NULL if there is none. */
const struct act_kind *act_kind_typed(const char *word);
/* That of an event, by its fields. */
const struct act_kind *act_kind_of(const struct fields *event);

/* Whether it came from a donor, who may have a name. */
bool act_is_gift(const struct act_kind *k);

/* True if it states that an announced device will not come. */
bool act_gives_up(const struct act_kind *k);
bool act_is_reset(const struct act_kind *k);
bool act_is_edit(const struct act_kind *k);
/* True if this workshop has the device, or was the last to have it. */
bool act_can_edit(const struct form *s);

/* True if it returns a repaired device to its user. */
bool act_hands_back(const struct act_kind *k);

/* True if it gives a device to a recipient, who may have a name. */
bool act_hands_over(const struct act_kind *k);
/* Returns true for both halves of a replacement. */
bool act_is_exchange(const struct act_kind *k);
/* True if it records that an intermediary has given the device to a household. */
bool act_passes_on(const struct act_kind *k);
/* True if an intermediary has the device. */
bool act_is_with_partner(const struct form_known *k);
/* True if the device is no longer at the workshop afterwards. */
bool act_takes_away(const struct act_kind *k);
/* False if the action makes no sense for the device, as "unlocked" for one without a lock. */
bool act_applies(const struct form *s, const struct act_kind *k);

/* An act that usually comes next. */
struct act_offer {
	const struct act_kind *kind;
	const char *field, *value;     /* with it nothing is left to ask; NULL: it is asked */
};
#define ACT_OFFERS_MAX 4
/* Writes the likeliest acts for the device that was looked up, and returns their number. */
unsigned act_offers(const struct form *s, struct act_offer out[ACT_OFFERS_MAX]);

/* True if the device may hold data, or is erased less thoroughly than its donor requires. */
bool act_needs_wipe(const struct form_known *k);

struct warnings act_warnings(const struct form *s, const struct act_kind *k);

/* What speaks against an act for a device. */
enum against {
	AGAINST_NOTHING,
	AGAINST_LITTLE,                /* people should know it, and may go on */
	AGAINST_MUCH,                  /* it is not done together with others */
};
/* Appends the reason in a few words: "never wiped". A warning always counts as much. */
enum against act_against(const struct form *s, const struct act_kind *k, struct buffer *why);

#endif
