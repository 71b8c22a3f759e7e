/* Answers questions about the entries in a device's census of disks. */
#include "proto/device/device.h"

bool device_may_hold_data(enum data_state data, Trac__DeviceType type)
{
	return data == DATA_UNKNOWN ? device_has_medium(type) : !data_is_gone(data);
}

bool disk_is_open(const struct disk_entry *d)
{
	return !data_is_gone(d->data) && d->place != DISK_RETURNED;
}

bool disk_is_task(const struct life *l, const struct disk_entry *d)
{
	const bool is_users = l->in_repair || l->handed_back_at >= 0;
	return disk_is_open(d)
	       && (d->place == DISK_REMOVED || (d->place == DISK_DISPLACED && !is_users));
}

bool disk_is_cited_as_original(const struct life *l, const struct disk_entry *d)
{
	const bool is_described = d->opened
				  && kind_movement(kind_by_tag(d->opened->event->body_case))
					     != MOVEMENT_ARRIVAL;
	return d->is_original
	       && (!is_described || (l->original_disks == 1 && !d->is_by_elimination));
}
