/* What a device at a workshop waits for. */
#ifndef TRAC_DEVICE_STEP_H
#define TRAC_DEVICE_STEP_H

#include "proto/device/part.h"

/* The numbers are used in StockReply. */
enum device_step { STEP_WIPE, STEP_WORK, STEP_READY, STEPS };

/* A device that was never wiped waits for a wipe like one whose wipe failed. */
enum device_step step_awaited(enum life_state stage, enum data_state data, Trac__DeviceType type,
			      bool in_repair, bool is_locked);

#endif
