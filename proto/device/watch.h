/*
 * Devices that need attention: those that were sent and never arrived, those with alarms (part.h),
 * and media by themselves with data on them. Each node stores the list of watched devices, so that
 * `trac limbo`, `trac alarms` and `trac status` need not read all logs. A client that gets the list
 * folds the devices again and checks for itself.
 */
#ifndef TRAC_DEVICE_WATCH_H
#define TRAC_DEVICE_WATCH_H

#include "proto/device/part.h"

enum watch_kind {
	WATCH_LIMBO = 1,     /* sent, but neither received nor refused so far */
	WATCH_ALARM = 2,     /* has an alarm that is not healed */
	WATCH_DISK = 3,      /* a medium in no device has data on it */
	WATCH_DISPUTE = 4,   /* An event is disputed, or is not by the keeper (keeper.h). */
	WATCH_LARGE = 5,     /* A device has too many events to be counted. */
	WATCH_KINDS = 6
};

/* "limbo", "alarm", "disk", "dispute" or "large"; NULL: unknown kind. */
const char *watch_name(enum watch_kind k);
enum watch_kind watch_by_name(const char *name);   /* 0: none */

/* A device, or a medium in no device, that is watched because of this event. */
struct watch {
	enum watch_kind kind;
	int device;                        /* index in lives.life; -1: a medium in no device */
	const struct life_input *at;       /* borrowed */
	const char *opponent;              /* This keeper is told of a dispute too. */
};

/* Lists all watches of these lives, ordered by event. The caller frees *out with free(). Returns
 * their number, or -1: no memory. */
int lives_watch(const struct lives *l, const struct parts *p, struct watch **out);

/* Where a disk lies by itself with data on it; NULL: it does not. */
const struct stay *part_is_open(const struct part_life *p);
/* The last shipment of a device if it has not arrived; else NULL. refused: the recipient sent it
 * back, and nobody has confirmed its return. */
const struct life_line *life_limbo(const struct life *l, bool *refused);

#endif
