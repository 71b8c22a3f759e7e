/*
 * A misfit is an event that does not fit the known history of its device, and is probably not what
 * the user meant. This is the only rule for it. A person is asked before the event is signed, a
 * program gets a warning, and strict mode refuses the event. These functions perform no I/O.
 */
#ifndef TRAC_RECORDING_MISFIT_H
#define TRAC_RECORDING_MISFIT_H

#include "proto/history/history.h"

enum misfit {
	MISFIT_NONE,
	MISFIT_UNKNOWN, /* The device has no other event, and this one is no arrival. */
	/* A device arrives although this workshop expects it back. */
	MISFIT_LENT,
	MISFIT_RENTED,
	MISFIT_WITH_PARTNER,
	MISFIT_REPEATED, /* The latest action of that day had the same values. */
};

/* Judges a kind of event before its values are known, so the result is never MISFIT_REPEATED. `l`
 * is NULL for a device without events. */
enum misfit misfit_foresee(const struct life *l, const char *member, const struct kind *k);
/* Judges the main event of an action, in a history that includes it. The action begins with that
 * many `details`, which directly precede the event in its log. */
enum misfit misfit_find(const struct lives *all, const struct life_input *main, unsigned details);
/* Returns true if an action may record an event of this kind before its main event. */
bool misfit_is_detail(const struct kind *k);

#endif
