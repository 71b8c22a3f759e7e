/* Lists the disks of a device, and writes the fields by which an event cites one of them. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cli/core/forms/forms.h"
#include "cli/core/output/text.h"
#include "cli/core/wording/disk_text.h"
#include "proto/base/hashtable.h"
#include "proto/event/check.h"
#include "proto/event/event.h"
#include "proto/event/fact.h"
#include "proto/event/reflect.h"

/* --- the choices --- */

static bool is_choice(const struct disk_entry *d)
{
	const bool is_inside = d->place == DISK_INSIDE || d->place == DISK_DISPLACED;
	if (d->is_retired || d->place == DISK_RETURNED)
		return false;
	return d->data != DATA_DESTROYED || is_inside;
}

static bool has_number(const struct life_input *at, unsigned position)
{
	struct fact fact[FACTS_MAX];
	const struct fact *f = &fact[position];
	if (position >= event_facts(at->event, fact))
		return false;
	return f->medium ? f->medium->serial || medium_wwn(f->medium) : f->part && f->part->serial;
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
		.is_fitted = d->is_fitted,
		.has_wipe = d->by != NULL,
		.is_original = disk_is_cited_as_original(l, d),
		.position = d->position,
	};
	choice.has_unnamed_record = d->serial
				    && ((d->by && !has_number(d->by->input, 0))
					|| (d->is_fitted && !has_number(d->opened, d->position)));
	struct buffer name = { .max = TEXT_MAX };
	disk_write_name(l, d, lang_is_french(), &name);
	snprintf(choice.name, sizeof choice.name, "%s", text_end(&name));
	buffer_clear(&name);
	disk_word(l, d, choice.word);
	snprintf(choice.serial, sizeof choice.serial, "%s", d->serial ? d->serial : choice.word);
	snprintf(choice.model, sizeof choice.model, "%s", d->model ? d->model : "");
	if (d->opened && d->opened->event->id.len == EVENT_ID_SIZE)
		hex_write(choice.entry, d->opened->event->id.data, EVENT_ID_SIZE);
	if (d->opened && medium_is_other_disk(event_medium(d->opened->event)))
		choice.is_original = false;
	if (!d->type)
		choice.type = TRAC__MEDIUM_TYPE__MEDIUM_OTHER;
	return choice;
}

void form_read_disks(struct form_known *k, const struct life *l)
{
	struct form_storage *storage = &k->storage;
	free(storage->disk);
	storage->disk = calloc(l->disk_count + 1, sizeof *storage->disk);
	storage->disks = storage->inside = 0;
	storage->has_moved = storage->has_open_spare = false;
	for (const struct disk_entry *d = l->disk; d < l->disk + l->disk_count; d++) {
		storage->has_moved |= d->is_fitted || d->place != DISK_INSIDE
				      || d->data == DATA_DESTROYED;
		if (!is_choice(d))
			continue;
		storage->disk[storage->disks++] = make_choice(l, d);
		storage->inside += d->place != DISK_REMOVED;
		storage->has_open_spare |= disk_is_task(l, d);
	}
	*storage->exchanged = '\0';
	for (unsigned i = l->disk_count; i < l->disk_count + l->moved_on_count; i++) {
		if (l->disk[i].was_original)
			snprintf(storage->exchanged, sizeof storage->exchanged, "%s",
				 l->disk[i].serial);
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

int form_mark_other_disk(struct form *form, struct fault *f)
{
	char wwn[TEXT_MAX + 1];
	wwn_write_other_disk(hash_text(form->query) + form->known.mark, wwn);
	return add_absent(&form->event, "medium.wwn", wwn, f);
}

int form_cite_entry(struct form *form, const struct form_disk *d, struct fault *f)
{
	struct fields *event = &form->event;
	const bool is_fitting = form->kind->tag == TRAC__EVENT__BODY_UPGRADED;
	char position[NUMBER_TEXT] = "";
	/* A disk that is recorded inside before its own fitting is not the original. */
	if (d->is_original && !(is_fitting && d->place != DISK_REMOVED))
		return add_absent(event, "medium.original", "yes", f);
	if (d->position)
		snprintf(position, sizeof position, "%u", d->position);
	if (add_absent(event, "medium.entry", d->entry, f) < 0)
		return -1;
	return add_absent(event, "medium.entry_position", position, f);
}

int form_cite_disk(struct form *form, const struct form_disk *d, struct fault *f)
{
	struct fields *event = &form->event;
	if (!d->is_unnamed) {
		const char *typed = fields_value(event, "medium.serial");
		if (typed && !d->is_wwn && !form_disk_same(typed, d->serial))
			return fault_set(f, FAULT_INPUT,
					 "that disk has the serial number %s. Check the number, or "
					 "choose another disk",
					 d->serial);
		if (add_absent(event, d->is_wwn ? "medium.wwn" : "medium.serial", d->serial, f) < 0)
			return -1;
		/* Naming a listed disk confirms its records, which its number would not do. */
		if (d->has_unnamed_record && form->kind->tag == TRAC__EVENT__BODY_MEDIUM_REMOVED)
			return form_cite_entry(form, d, f);
		/* After a departure, the number alone would mean that the device is back. */
		if (d->place == DISK_INSIDE
		    || !(state_has_left(form->known.status.state) || form_is_elsewhere(form)))
			return 0;
	}
	return form_cite_entry(form, d, f);
}

const struct form_disk *form_disk_called(const struct form_known *k, const char *answer)
{
	for (unsigned i = 0; *answer && i < k->storage.disks; i++) {
		const struct form_disk *d = &k->storage.disk[i];
		if (word_is(answer, d->word) || form_disk_same(answer, d->serial))
			return d;
	}
	return NULL;
}

const struct form_disk *form_disk_meant(const struct form *form)
{
	const struct form_storage *storage = &form->known.storage;
	const char *serial = fields_value(&form->event, "medium.serial");
	const char *entry = fields_value(&form->event, "medium.entry");
	const char *position = fields_value(&form->event, "medium.entry_position");
	for (unsigned i = 0; i < storage->disks; i++) {
		const struct form_disk *d = &storage->disk[i];
		if (entry ? !strcmp(entry, d->entry)
				    && d->position == strtoul(position ? position : "0", NULL, 10)
			  : d->is_original && fields_value(&form->event, "medium.original"))
			return d;
	}
	if (serial)
		return form_disk_named((struct form_known *)&form->known, serial);
	const bool is_only = storage->disks == 1 && !storage->has_moved
			     && !storage->disk->is_unnamed;
	return is_only && form_is_wipe(form->kind) ? storage->disk : NULL;
}

int form_add_disk_type(struct form *form, struct fault *f)
{
	const struct form_disk *d = form_names_disk(&form->event) ? form_disk_meant(form) : NULL;
	const char *type = d ? word_of(&trac__medium_type__descriptor, d->type, false) : NULL;
	return add_absent(&form->event, "medium.type", type ? type : "", f);
}

bool form_needs_disk_description(const struct form *form)
{
	if (form->changes_disk)
		return true;
	if (form->kind->tag != TRAC__EVENT__BODY_UPGRADED || !form_works_on_storage(form))
		return false;
	return form_takes_disk_out(form)
	       || (form->known.status.data == DATA_NO_MEDIUM
		   && !fields_value(&form->event, "before_bytes"));
}

int form_describe_changed_disk(struct form *form, struct fault *f)
{
	const char *size = fields_value(&form->event, "after_bytes");
	const char *serial = fields_value(&form->event, "medium.serial");
	/* The second half of an exchange confirms the records of its disk, like the first. */
	const bool is_exchanged = form->kind->tag == TRAC__EVENT__BODY_MEDIUM_REMOVED && serial
				  && form_disk_same(serial, form->known.storage.exchanged);
	if (add_absent(&form->event, "medium.type", "other", f) < 0
	    || add_absent(&form->event, "medium.original", is_exchanged ? "yes" : "", f) < 0)
		return -1;
	return add_absent(&form->event, "medium.capacity_bytes", size ? size : "", f);
}

/* A disk without a number is not cited, because an earlier wipe may have been of either disk. */
static int list_disk(struct fields *event, const struct form_disk *d, struct fault *f)
{
	const char *type = word_of(&trac__medium_type__descriptor, d->type, false);
	if (fields_add(event, "medium.type", type ? type : "other", f) < 0)
		return -1;
	if (!d->is_unnamed)
		return fields_add(event, d->is_wwn ? "medium.wwn" : "medium.serial", d->serial, f);
	return d->is_fitted && *d->entry ? fields_add(event, "medium.entry", d->entry, f) : 0;
}

int form_list_found_disk(struct form *form, struct fault *f)
{
	const struct form_storage *storage = &form->known.storage;
	const char *serial = fields_value(&form->event, "medium.serial");
	const char *type = word_of(&trac__device_type__descriptor, form->known.status.type, false);
	const struct form_disk *same = form_disk_called(&form->known, serial ? serial : "");
	if (same && same->place == DISK_INSIDE)
		return fault_set(f, FAULT_INPUT, "the disk %s is already recorded in this device",
				 quote_text(serial).text);
	if (add_absent(&form->event, "device_type", type ? type : "", f) < 0
	    || (!fields_value(&form->event, "medium")
		&& add_absent(&form->event, "medium.type", "other", f) < 0))
		return -1;
	for (const struct form_disk *d = storage->disk; d < storage->disk + storage->disks; d++) {
		if (d->place == DISK_INSIDE && list_disk(&form->event, d, f) < 0)
			return -1;
	}
	return 0;
}

int form_copy_envelope(const struct fields *from, struct fields *to, struct fault *f)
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
