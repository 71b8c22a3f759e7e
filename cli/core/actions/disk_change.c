/* The action "Change the disk", which records a removal and then a fitting. */
#include <string.h>

#include "cli/core/actions/internal.h"

int action_copy_envelope(const struct fields *from, struct fields *to, struct fault *f)
{
	static const char *const shared[] = { ANSWER_DAY, "date",  "zone",  FIELD_ESTIMATED,
					      "commune",  "maker", "scope", "operator" };
	for (unsigned i = 0; i < from->count; i++) {
		const struct field *one = &from->at[i];
		bool is_shared = word_value(&trac__identifier_kind__descriptor, one->name) > 0;
		for (size_t n = 0; n < sizeof shared / sizeof *shared; n++)
			is_shared |= !strcmp(one->name, shared[n]);
		if (is_shared && fields_add(to, one->name, one->value, f) < 0)
			return -1;
	}
	return 0;
}

int action_split_disk_change(struct fields *answers, struct fields *removal, struct fault *f)
{
	static const char *const moved[][2] = {
		{ ANSWER_OLD_DISK, "medium.serial" },
		{ ANSWER_OLD_DESTINATION, "destination" },
	};
	if (action_copy_envelope(answers, removal, f) < 0)
		return -1;
	for (size_t i = 0; i < sizeof moved / sizeof *moved; i++) {
		const char *value = fields_value(answers, moved[i][0]);
		if (value && *value && fields_add(removal, moved[i][1], value, f) < 0)
			return -1;
		fields_drop(answers, moved[i][0]);
	}
	return 0;
}

const struct form_disk *action_find_old_disk(const struct form_known *device, unsigned index)
{
	const struct form_storage *storage = &device->storage;
	for (unsigned i = 0; i < storage->disks && i < FORM_DISKS_MAX; i++) {
		if (storage->disk[i].place != DISK_REMOVED && index-- == 0)
			return &storage->disk[i];
	}
	const bool has_sole = *storage->sole.word && storage->sole.place != DISK_REMOVED;
	return has_sole && index == 0 ? &storage->sole : NULL;
}

int action_check_old_disk(const struct form *device, struct fault *f)
{
	if (device->known.is_new || action_find_old_disk(&device->known, 0))
		return 0;
	return fault_set(f, FAULT_INPUT,
			 "%s has no disk to take out. Record the fitted disk as an upgrade",
			 device->typed);
}
