/*
 * The states of a device and of its data, and the effect of each kind of event on a device's state.
 * That effect depends on the kind alone. proto/history applies it to the events of a device.
 */
#ifndef TRAC_EVENT_STATE_H
#define TRAC_EVENT_STATE_H

#include "proto/event/kind.h"

enum life_state {
	STATE_UNKNOWN,
	STATE_ANNOUNCED,
	STATE_COLLECTED,
	STATE_RECEIVED,
	STATE_IDENTIFIED,
	STATE_AUDITED,
	STATE_IN_WORK,
	STATE_REFURBISHED,
	STATE_STOCKED,
	STATE_RESERVED,
	STATE_IN_TRANSFER,
	STATE_DISTRIBUTED,
	STATE_RETURNED,
	STATE_REFUSED,
	STATE_DISMANTLED,
	STATE_WEEE,
	STATE_LOST,
};

/* Return the name in JSON, such as "in_work", and the label for people. */
const char *life_state_name(enum life_state s);
const char *life_state_label(enum life_state s, bool fr);
/* Returns true if a device in that state was refused, dismantled, discarded or lost. */
bool state_is_final(enum life_state s);
/* Returns true if a device in that state has left the workshop, or no longer exists. */
bool state_has_left(enum life_state s);

/* The state of the data on a disk, or on all disks of a device. */
enum data_state {
	DATA_UNKNOWN,
	DATA_NO_MEDIUM,
	DATA_TO_ERASE,
	DATA_ERASED,
	DATA_DESTROYED,
	DATA_DOUBTED, /* only for a device: erased, but an erasure is in doubt */
	DATA_FAILED,
	DATA_WEAK, /* wiped, but less thoroughly than the data require */
};
#define DATA_STATES (DATA_WEAK + 1)

const char *data_state_name(enum data_state s);
const char *data_state_label(enum data_state s, bool fr);
/* Returns true if a disk has data, so that nobody else should get the device. */
bool data_is_left(enum data_state d);
/* Returns true only if the events prove that no data is left. */
bool data_is_gone(enum data_state d);
/* Returns the state of two disks together. */
enum data_state data_worse(enum data_state a, enum data_state b);

enum custody {
	CUSTODY_NONE, /* Any member may record the event. */
	CUSTODY_TAKE, /* The author has the device from then on. */
	CUSTODY_HOLD, /* The author must have the device. */
};

struct step {
	uint32_t from;        /* bit set of the states in which the event is expected */
	uint32_t keep;        /* bit set of the states that the event does not change */
	enum life_state next; /* STATE_UNKNOWN if the event never changes the state */
	enum custody custody;
};

/* Returns the effect of a kind, never NULL. A NULL kind, from a newer version, has no effect. */
const struct step *state_step(const struct kind *k);

/* The role of a kind of event in a device's stay at a workshop. */
enum movement {
	MOVEMENT_NONE,
	MOVEMENT_ARRIVAL,
	MOVEMENT_WORK,
	MOVEMENT_DEPARTURE,
	MOVEMENT_OUTSIDE, /* before or after the stay, like a training */
};

enum movement kind_movement(const struct kind *k);

bool event_goes_to_intermediary(const Trac__Event *e);
/* Returns true if a hand-over continues the last one: a loan becomes a gift or a sale, or an
 * intermediary passes the device on. */
bool hand_over_continues(const Trac__MadeAvailable *last, const Trac__MadeAvailable *next);

#endif
