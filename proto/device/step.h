/* What a device at a workshop waits for. */
#ifndef TRAC_DEVICE_STEP_H
#define TRAC_DEVICE_STEP_H

#include "proto/device/part.h"

/* The numbers are used in StockReply. */
enum device_step { STEP_WIPE, STEP_WORK, STEP_REPAIR, STEP_READY, STEPS };

/* A device that was never wiped waits for a wipe like one whose wipe failed. */
enum device_step step_awaited(bool is_declared, enum data_state data, Trac__DeviceType type,
			      bool in_repair, bool is_locked, bool is_broken);
/* The same for a device whose history is at hand. */
enum device_step life_step(const struct life *l);
/* A device is ready if it is at a workshop and waits for nothing but a hand-over. */
bool life_is_ready(const struct life *l);

/* Returns true if the event makes earlier tests and declarations obsolete. */
bool event_requires_retest(const Trac__Event *e);
/* Returns true if the device is declared refurbished, and the declaration is not obsolete. */
bool life_is_declared(const struct life *l);

/* The function that a new component restores, as an enum Function; 0 if there is none. */
int component_function(Trac__Component c);
/* The functions that do not work after an event, as bits by enum Function. */
uint32_t defects_after(uint32_t before, const Trac__Event *e);
/* Whether a defect that was found since the device's last donation is not repaired. */
bool life_is_broken(const struct life *l);

#endif
