/* The disk that comes out in a change, a fitting or a repair, whose removal is recorded first. */
#include <stdio.h>
#include <string.h>

#include "cli/core/actions/internal.h"
#include "proto/event/reflect.h"

int action_check_old_disk(const struct form *device, struct fault *f)
{
	if (device->known.is_new || device->known.storage.inside
	    || *device->known.storage.exchanged)
		return 0;
	return fault_set(f, FAULT_INPUT,
			 "%s has no disk to take out. Record the fitted disk as an upgrade",
			 device->typed);
}

int disk_change_split(struct form *form, const struct action_type *action, struct fields *stated,
		      struct fields *removal, struct fault *f)
{
	const char *old = fields_value(stated, ANSWER_OLD_DISK);
	const char *destination = fields_value(stated, ANSWER_OLD_DESTINATION);
	struct form_step step;
	form->changes_disk = action->id == ACTION_DISK_CHANGED;
	form->old_disk[0] = '\0';
	if (!form_step_about(action_kind(action)->name, ANSWER_OLD_DISK, stated, &step))
		return 0;
	const bool is_none = old && !form->changes_disk
			     && (word_is(old, DISK_NONE) || word_is(old, "aucun"));
	const bool takes_out = form->changes_disk || (old && *old && !is_none);
	if (old)
		snprintf(form->old_disk, sizeof form->old_disk, "%s", is_none ? DISK_NONE : old);
	if (takes_out
	    && (form_copy_envelope(stated, removal, f) < 0
		|| fields_say(removal, f, ANSWER_OLD_DISK, old && *old ? old : NULL,
			      ANSWER_OLD_DESTINATION,
			      destination && *destination ? destination : NULL, NULL)
			   < 0))
		return -1;
	fields_drop(stated, ANSWER_OLD_DISK);
	if (takes_out)
		fields_drop(stated, ANSWER_OLD_DESTINATION);
	return takes_out;
}

/* Returns true if the statement has a field such as "removed" or "removed.serial". */
static bool has_part(const struct fields *stated, const char *name)
{
	const size_t size = strlen(name);
	for (const struct field *one = stated->at; one < stated->at + stated->count; one++) {
		if (!strncmp(one->name, name, size) && strchr(".", one->name[size]))
			return true;
	}
	return false;
}

const char *action_find_disk_prompt(const struct action *a, const struct form *form)
{
	const struct fields *stated = &a->fields;
	const bool has_old_disk = fields_value(stated, ANSWER_OLD_DISK);
	if (!form->is_open)
		return NULL;
	if (form_needs_disk(form, ANSWER_OLD_DISK) && !has_old_disk && !has_part(stated, "removed"))
		return ANSWER_OLD_DISK;
	if (!form_needs_disk(form, ANSWER_DISK) || form_names_disk(stated)
	    || fields_value(stated, ANSWER_DISK) || fields_value(stated, "medium"))
		return NULL;
	if (form_may_fit_disk(form->kind))
		return fields_value(stated, "part") || has_part(stated, "installed") ? NULL
										     : ANSWER_DISK;
	return has_old_disk ? NULL : ANSWER_DISK;
}
