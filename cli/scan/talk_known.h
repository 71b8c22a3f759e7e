/* What usually comes next for the scanned device. */
#ifndef TRAC_SCAN_TALK_KNOWN_H
#define TRAC_SCAN_TALK_KNOWN_H

#include "cli/core/forms/forms.h"

struct talk;
/* True if the user is asked whether the device goes back to its user. */
bool talk_asks_hand_back(const struct talk *s);

/* --- what comes next --- */

/* The kind that usually follows for a device in that state, with a last event of that kind. */
const struct kind *talk_kind_after(enum life_state state, unsigned last_tag);
/*
 * What comes next for the device that was scanned: what came after the same event of another one,
 * else the usual, unless its life asks for something before. A broken device is repaired and a
 * disk is wiped before it is called refurbished or given away.
 */
const struct kind *talk_kind_next(const struct talk *s);
/* s->form.kind came next: a habit for the devices after this one, unless it ends a life. */
void talk_kind_remember(struct talk *s);
/* Says what speaks against the kind. true: that is grave, another kind is proposed, and the same
 * must be chosen again. */
bool talk_kind_warn(struct talk *s, struct buffer *out);

struct warnings;
/* Adds to an event the field that confirms these warnings, beside those that it has. */
void talk_confirm(struct fields *event, const struct warnings *w);

#endif
