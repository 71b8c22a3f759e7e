/*
 * tracd refuses a request with one of these messages while it computes the derived data that the
 * answer needs. Such a request has had no effect, and each repetition advances the computation.
 * Clients recognise the messages by their text, also from released versions: never reword them.
 */
#ifndef TRAC_WIRE_DERIVING_H
#define TRAC_WIRE_DERIVING_H

#include <stdint.h>

#include "proto/base/fault.h"

/* The first two messages take the number of remaining entries, as a long long. */
extern const char deriving_indicators[], deriving_snapshot[], deriving_hand_overs[];

/* Returns true for these refusals, and sets *remaining, which is 0 if the message has no number. */
bool fault_is_deriving(const struct fault *f, uint64_t *remaining);

#endif
