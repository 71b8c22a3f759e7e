/* Events about households: their coarse times, and the hand-back of a repaired device. */
#ifndef TRAC_RECORDING_HOUSEHOLD_H
#define TRAC_RECORDING_HOUSEHOLD_H

#include "cli/core/fields/fields.h"

struct batch;
struct life;

/* Reduces the time in a new id to its day, if the event may be about a household. */
void household_id(const struct kind *k, uint8_t id[EVENT_ID_SIZE]);
/* Hides the time of day and the place in an event, if it is about a household. The event then
 * borrows from the batch. */
int household_hide(struct batch *b, Trac__Event *e, struct fault *f);
/* Returns the time of recording for the next event, which must follow a hidden one of its
 * device. */
int64_t household_next_ms(struct batch *b, const struct fields *l, int64_t now_ms);
/* Returns the first identifier among the fields, or NULL. */
const char *household_device(const struct fields *l);

/*
 * A hand-back returns a repaired device to the user who already had it. It is a made_available
 * event with to_owner=yes. It repeats the terms of the last hand-over, which count if the fold
 * knows of no user.
 */
bool is_hand_back(const struct fields *event);
/* Returns true if the fields state a hand-back, and lack one that the event requires. */
bool hand_back_is_incomplete(const struct fields *event);
/* Adds the required fields that are absent, as far as the history of the device provides them. */
int hand_back_fill(const struct life *l, struct fields *event, struct fault *f);
/* Looks the device up, and calls that function. Fails if no user is waiting for the device. */
int hand_back_complete(struct batch *b, struct fields *event, struct fault *f);

#endif
