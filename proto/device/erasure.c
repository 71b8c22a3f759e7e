/* Finds the method of erasure that a device needs. */
#include "proto/device/device.h"
#include "proto/event/law.h"

static enum erasure_method find_method(const struct life *l, const struct disk_entry *d)
{
	const int day = event_day(l->line[l->line_count - 1].input->event);
	const struct wipe_requirement r = wipe_required(d->sensitivity, d->type, day);
	const Trac__DataErased reset = { .technique = TRAC__ERASURE_TECHNIQUE__FACTORY_RESET };
	if (r.level == WIPE_DESTROYED)
		return METHOD_DESTRUCTION;
	if (r.level != WIPE_PURGE)
		return r.needs_verification ? METHOD_VERIFIED_WIPE : METHOD_ANY;
	if (!life_is_phone(l))
		return METHOD_PURGE;
	return phone_is_purged(l, &reset) ? METHOD_ANY : METHOD_ENCRYPTED_RESET;
}

struct device_erasure device_erasure(const struct lives *all, const struct life *l)
{
	struct device_erasure out = { 0 };
	enum erasure_method met = METHOD_ANY;
	bool has_open_disk = false;
	if (l->cycle_count)
		out.sensitivity = device_sensitivity(all, l, l->cycle_count - 1).value;
	for (const struct disk_entry *d = l->disk; d < l->disk + l->disk_count; d++) {
		if (d->place > DISK_DISPLACED || d->is_retired)
			continue;
		has_open_disk |= disk_is_open(d);
		const enum erasure_method method = d->sensitivity > TRAC__SENSITIVITY__STANDARD
							   ? find_method(l, d)
							   : METHOD_ANY;
		enum erasure_method *to = disk_is_open(d) ? &out.method : &met;
		if (method > *to)
			*to = method;
	}
	if (!has_open_disk)
		out.method = met;
	return out;
}
