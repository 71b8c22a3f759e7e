/*
 * A cycle keeps all its hand-overs, each with the condition of the device at that time. Later
 * events do not overwrite a hand-over, so a month that was reported keeps its numbers.
 */
#ifndef TRAC_DEVICE_HAND_OVER_H
#define TRAC_DEVICE_HAND_OVER_H

#include "proto/device/life.h"

/* The fold calls these for a line that counts. `has_user` is true if the device still belongs to
 * the recipient of its last hand-over. */
void hand_overs_add(struct life *l, unsigned line, uint32_t passage, int declared_at);
void hand_overs_note_return(struct life *l, unsigned line, bool has_user);
/* Ends the events by which the last hand-over is judged, because the device is back. */
void hand_overs_close(struct life *l, unsigned line);

const Trac__MadeAvailable *hand_over_body(const struct life *l, const struct hand_over *h);
/* Returns the hand-over of that cycle which follows `h`, or the first one if `h` is NULL. It skips
 * delivery errors, and returns NULL after the last. */
const struct hand_over *hand_over_next(const struct life *l, unsigned cycle,
				       const struct hand_over *h);
/* Returns true if the hand-over meets the conditions of the FNE count (I03). If its details are
 * private to another workshop, the result is `if_unknown`. */
bool hand_over_is_fne(const struct life *l, const struct hand_over *h, bool if_unknown);

/* Returns the first line that proves the reuse of the device in that cycle, or -1. That line is a
 * declaration as refurbished that still holds, or a hand-over that is not to an intermediary. */
int cycle_reused_at(const struct life *l, unsigned cycle);

#endif
