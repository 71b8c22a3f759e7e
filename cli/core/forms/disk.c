/* The question "which disk?": its choices, and the fields by which an event cites the answer. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cli/core/forms/forms.h"
#include "cli/core/output/text.h"
#include "cli/core/wording/disk_text.h"
#include "proto/base/hashtable.h"
#include "proto/event/event.h"
#include "proto/event/fact.h"
#include "proto/event/law.h"
#include "proto/event/reflect.h"

/* --- the choices --- */

static bool is_choice(const struct disk_entry *d)
{
	const bool is_inside = d->place == DISK_INSIDE || d->place == DISK_DISPLACED;
	if (d->is_retired || d->place == DISK_RETURNED)
		return false;
	return d->data != DATA_DESTROYED || is_inside;
}

static struct form_disk make_choice(const struct life *l, const struct disk_entry *d)
{
	struct form_disk choice = {
		.type = d->type,
		.capacity_bytes = d->capacity_bytes,
		.data = d->data,
		.place = d->place,
		.is_unnamed = !d->serial,
		.is_new = data_is_gone(d->data) && !d->by,
		.is_wwn = d->is_wwn,
		.is_listed = d->is_listed,
		.is_original = disk_is_cited_as_original(l, d),
		.position = d->position,
	};
	struct buffer name = { .max = TEXT_MAX };
	disk_write_name(l, d, lang_is_french(), &name);
	snprintf(choice.name, sizeof choice.name, "%s", text_end(&name));
	buffer_clear(&name);
	disk_word(l, d, choice.word);
	snprintf(choice.serial, sizeof choice.serial, "%s", d->serial ? d->serial : choice.word);
	snprintf(choice.model, sizeof choice.model, "%s", d->model ? d->model : "");
	if (d->opened && d->opened->event->id.len == EVENT_ID_SIZE) {
		hex_write(choice.entry, d->opened->event->id.data, EVENT_ID_SIZE);
		choice.opened_day = event_day(d->opened->event);
	}
	const char *wwn = d->place == DISK_REMOVED ? event_placeholder(d->moved_by->event) : NULL;
	snprintf(choice.placeholder, sizeof choice.placeholder, "%s", wwn ? wwn : "");
	if (!d->type && !d->serial)
		choice.type = TRAC__MEDIUM_TYPE__MEDIUM_OTHER;
	return choice;
}

void form_read_disks(struct form_known *k, const struct life *l)
{
	unsigned choices = 0;
	for (const struct disk_entry *d = l->disk; d < l->disk + l->disk_count; d++)
		choices += is_choice(d) && (d->serial || d->data != DATA_DESTROYED);
	k->storage.has_open_spare = false;
	k->storage.sole = (struct form_disk){ 0 };
	for (const struct disk_entry *d = l->disk; d < l->disk + l->disk_count; d++) {
		if (!is_choice(d))
			continue;
		const struct form_disk choice = make_choice(l, d);
		const bool is_outside = d->place != DISK_INSIDE;
		k->storage.has_open_spare |= disk_is_task(l, d);
		if (choices > 1 || d->serial || (is_outside && !life_is_here(l)))
			form_disk_add(k, &choice);
		else if (!*k->storage.sole.word || d->data != DATA_DESTROYED)
			k->storage.sole = choice;
	}
}

/* --- citing the answer --- */

static int add_absent(struct fields *event, const char *name, const char *value, struct fault *f)
{
	return !*value || fields_value(event, name) ? 0 : fields_add(event, name, value, f);
}

bool form_names_disk(const struct fields *event)
{
	return fields_value(event, "medium.serial") || fields_value(event, "medium.wwn")
	       || fields_value(event, "medium.original") || fields_value(event, "medium.entry");
}

/* See WWN_PLACEHOLDER. Later events about the disk repeat the placeholder of its removal. */
static int add_placeholder(struct form *form, const struct form_disk *d, struct fault *f)
{
	char wwn[TEXT_MAX + 1];
	const bool is_removal = form->kind->tag == TRAC__EVENT__BODY_MEDIUM_REMOVED;
	if (*d->placeholder)
		return add_absent(&form->event, "medium.wwn", d->placeholder, f);
	if (fields_value(&form->event, "medium.serial") || (!is_removal && d->place == DISK_INSIDE))
		return 0;
	const uint64_t hash = hash_number(hash_text(d->entry) + d->position + form->known.mark);
	/* The letters keep the filter for names from taking the digits for a telephone number. */
	snprintf(wwn, sizeof wwn, WWN_PLACEHOLDER "%05uX%05uX%05u", (uint16_t)hash,
		 (uint16_t)(hash >> 16), (uint16_t)(hash >> 32));
	return add_absent(&form->event, "medium.wwn", wwn, f);
}

int form_cite_disk(struct form *form, const struct form_disk *d, struct fault *f)
{
	struct fields *event = &form->event;
	char position[NUMBER_TEXT] = "";
	if (!d->is_unnamed) {
		const char *typed = fields_value(event, "medium.serial");
		if (typed && !d->is_wwn && !form_disk_same(typed, d->serial))
			return fault_set(f, FAULT_INPUT,
					 "that disk has the serial number %s. Check the number, or "
					 "choose another disk",
					 d->serial);
		if (add_absent(event, d->is_wwn ? "medium.wwn" : "medium.serial", d->serial, f) < 0)
			return -1;
		/* After a departure, the number alone would mean that the device is back. */
		if (d->place == DISK_INSIDE
		    || !(state_has_left(form->known.status.state) || form_is_elsewhere(form)))
			return 0;
	} else if (add_placeholder(form, d, f) < 0) {
		return -1;
	}
	if (d->is_original)
		return add_absent(event, "medium.original", "yes", f);
	if (d->position)
		snprintf(position, sizeof position, "%u", d->position);
	if (add_absent(event, "medium.entry", d->entry, f) < 0)
		return -1;
	return add_absent(event, "medium.entry_position", position, f);
}

const struct form_disk *form_disk_called(const struct form_known *k, const char *answer)
{
	for (unsigned i = 0; i < k->storage.disks && i < FORM_DISKS_MAX; i++) {
		const struct form_disk *d = &k->storage.disk[i];
		if (word_is(answer, d->word) || form_disk_same(answer, d->serial))
			return d;
	}
	return *answer && word_is(answer, k->storage.sole.word) ? &k->storage.sole : NULL;
}

const struct form_disk *form_disk_meant(const struct form *form)
{
	const struct form_storage *storage = &form->known.storage;
	const char *serial = fields_value(&form->event, "medium.serial");
	const char *entry = fields_value(&form->event, "medium.entry");
	const char *position = fields_value(&form->event, "medium.entry_position");
	for (unsigned i = 0; i < storage->disks && i < FORM_DISKS_MAX; i++) {
		const struct form_disk *d = &storage->disk[i];
		if (entry ? !strcmp(entry, d->entry)
				    && d->position == strtoul(position ? position : "0", NULL, 10)
			  : d->is_original && fields_value(&form->event, "medium.original"))
			return d;
	}
	if (serial)
		return form_disk_named((struct form_known *)&form->known, serial);
	if (storage->disks != 1 || form->kind->tag == TRAC__EVENT__BODY_UPGRADED)
		return NULL;
	const bool is_inventory = form->kind->tag == TRAC__EVENT__BODY_IDENTIFIED;
	return is_inventory && storage->disk->place != DISK_INSIDE ? NULL : storage->disk;
}

bool form_is_disk_certain(const struct form *form)
{
	const struct form_disk *d = form_disk_meant(form);
	const char *type = fields_value(&form->event, "medium.type");
	const char *date = fields_value(&form->event, "date");
	const int typed = type ? word_value(&trac__medium_type__descriptor, type) : 0;
	struct civil day;
	if (!d || !form_asks_disk(form, "medium.serial") || !(d->is_listed || d->is_unnamed))
		return false;
	if (fields_value(&form->event, "medium.capacity_bytes")
	    || fields_value(&form->event, "medium.model")
	    || (typed && typed != (int)d->type && typed != TRAC__MEDIUM_TYPE__MEDIUM_OTHER))
		return false;
	/* The wipe of an empty device may be about a disk whose fitting is not recorded yet. */
	if (d->place != DISK_INSIDE && form->kind->tag == TRAC__EVENT__BODY_DATA_ERASED)
		return false;
	if (!date)
		return true;
	/* A disk that was first seen on the day of a removal may be its replacement. */
	const bool needs_later_day = !form_is_wipe(form->kind) || !d->is_original;
	return civil_parse(date, 0, &day) == 0
	       && (int)(day.year * 10000 + day.month * 100 + day.day)
			  >= d->opened_day + needs_later_day;
}

int form_describe_changed_disk(struct form *form, struct fault *f)
{
	const char *size = fields_value(&form->event, "after_bytes");
	if (add_absent(&form->event, "medium.type", "other", f) < 0)
		return -1;
	return add_absent(&form->event, "medium.capacity_bytes", size ? size : "", f);
}

bool form_script_needs_disk(const struct form *form, const char *field)
{
	const struct form_storage *storage = &form->known.storage;
	unsigned numbered = 0;
	for (unsigned i = 0; i < storage->disks && i < FORM_DISKS_MAX; i++)
		numbered += !storage->disk[i].is_unnamed && storage->disk[i].place != DISK_REMOVED;
	return form_needs_disk(form, field) && form_is_wipe(form->kind) && numbered > 1;
}
