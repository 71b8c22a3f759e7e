/* Decides what a device at a workshop waits for. */
#include "proto/device/step.h"

#include "proto/device/media.h"

enum device_step step_awaited(enum life_state stage, enum data_state data, Trac__DeviceType type,
			      bool in_repair, bool is_locked)
{
	if (in_repair)
		return STEP_WORK;
	if (data_is_left(data) || data == DATA_DOUBTED
	    || (data == DATA_UNKNOWN && device_has_medium(type)))
		return STEP_WIPE;
	const bool is_finished = stage >= STATE_REFURBISHED && stage <= STATE_RESERVED;
	return is_finished && !is_locked ? STEP_READY : STEP_WORK;
}
