/*
 * Whose is a disk? The only answer of an import; nobody else compares serials. In this order:
 *
 *	two disks have its serial, or a controller made it    a person says what is on the label
 *	it is the storage of a phone                          that phone
 *	it is built into a received laptop, by the log        that laptop
 *	a machine of this import lists it                     that one
 *	tracd knows its device                                that one
 *	it was received by itself                             none
 *	the log tells that it is built in (disk_is_own)       the machine that wiped it
 *	else                                                  a person says it; likely is the
 *	                                                      machine that the log names
 *
 * A person is also asked if the log may show the disk in another machine than the one found here,
 * and about a success behind USB.
 */
#include <stdio.h>
#include <string.h>

#include "cli/core/output/text.h"
#include "cli/core/provenance/provenance.h"
#include "cli/workshop/import/evidence.h"
#include "proto/base/array.h"
#include "proto/base/shell.h"
#include "proto/history/history.h"
#include "proto/ident/ident.h"

/* Adds the strongest identifier of the device; among equals, the first. */
static int identity_of(const struct life *life, struct fields *l, struct fault *f)
{
	const struct ident *best = NULL;
	for (unsigned i = 0; i < life->ident_count; i++) {
		const struct ident *one = &life->ident[i];
		if (!ident_is_of_part(one->kind) && one->kind != TRAC__IDENTIFIER_KIND__MAC
		    && (!best || one->strength > best->strength))
			best = one;
	}
	if (!best)
		return 0;
	const bool is_label = best->kind == TRAC__IDENTIFIER_KIND__LABEL
		|| best->kind == TRAC__IDENTIFIER_KIND__ASSET_TAG;
	return fields_say(l, f, word_of(&trac__identifier_kind__descriptor, (int)best->kind, false),
			  best->value, is_label ? "scope" : "maker", best->scope, NULL);
}

static bool has_id(const Trac__Event *e, const uint8_t id[EVENT_ID_SIZE])
{
	return e->id.len == EVENT_ID_SIZE && !memcmp(e->id.data, id, EVENT_ID_SIZE);
}

static bool is_provisional(const struct wipe_ids *ids, const Trac__Event *e)
{
	for (unsigned k = WIPE_FINAL + 1; k < WIPE_GUESSED; k++) {
		if (ids->is_recorded[k] && has_id(e, ids->id[k]))
			return true;
	}
	return false;
}

/* Finds the device of the disk's last stay, unless the disk was removed since. */
static int holder_find(const struct view *v, const struct report_disk *disk,
		       struct disk_holder *out, struct fault *f)
{
	char serial[TEXT_MAX + 1], wwn[TEXT_MAX + 1];
	Trac__Medium named = TRAC__MEDIUM__INIT;
	named.serial = (char *)disk->serial;
	medium_name(NULL, &named, serial, wwn);
	out->clash = !disk->wwn[0] && serial_is_shared(&v->lives, serial);
	out->other = *disk;
	const struct ident is = disk->serial[0]
		? ident_of(TRAC__IDENTIFIER_KIND__MEDIUM_SERIAL, disk->serial, "")
		: ident_of(TRAC__IDENTIFIER_KIND__WWN, disk->wwn, "");
	for (unsigned i = 0; !is.junk && i < v->parts.count; i++) {
		const struct part_life *p = &v->parts.part[i];
		const struct stay *last = p->stay_count ? &p->stay[p->stay_count - 1] : NULL;
		/* what the events say of a disk with this serial */
		struct report_disk known = { .capacity_bytes = p->capacity_bytes,
					      .capacity_rough = true };
		memcpy(known.serial, disk->serial, sizeof known.serial);
		memcpy(known.wwn, disk->wwn, sizeof known.wwn);
		found_text(known.model, p->model ? p->model : "", p->model ? strlen(p->model) : 0);
		if (strcmp(p->ident.value, is.value))
			continue;
		/* In a dispute, each version of the device has a copy of the disk. */
		if (last && last->device >= 0 && v->lives.life[last->device].is_shadowed)
			continue;
		if (medium_compare(&known, disk) == MEDIUM_CLASH) {
			out->clash = true;
			out->other = known;
			continue;
		}
		out->is_known = true;
		out->has_data |= last && data_is_left(last->data);
		out->is_loose |= last && !last->to && last->device < 0 && data_is_left(last->data)
				 && !is_provisional(&out->ids, last->from->event);
		if (!last || last->to || last->device < 0)
			continue;
		struct fields identity = { 0 };
		if (identity_of(&v->lives.life[last->device], &identity, f) < 0) {
			fields_clear(&identity);
			return -1;
		}
		if (!identity.count)
			continue;
		fields_clear(&out->identity);
		out->identity = identity;
		out->medium_type = p->medium_type;
		out->is_assumed = is_provisional(&out->ids, last->from->event);
		out->count++;
	}
	return 0;
}

/* Whether the event is a wipe of that disk: nobody wipes one twice without a reason. */
static bool is_wipe_of(const Trac__Event *event, const struct report_disk *disk)
{
	const Trac__DataErased *b = event->data_erased;
	return event->body_case == TRAC__EVENT__BODY_DATA_ERASED && b->medium && b->medium->serial
	       && value_same(TRAC__IDENTIFIER_KIND__MEDIUM_SERIAL, b->medium->serial, "",
			     disk->serial, "");
}

/* Finds out whether the wipe is recorded, and what speaks against its serial. */
static void ask_wipe(const struct import *i, const struct view *v, const struct report_disk *disk,
		     const struct report_wipe *e, struct disk_holder *out)
{
	bool told = false, own = out->ids.is_recorded[WIPE_FINAL];
	const struct life_line *line;
	char date[30] = "";
	int64_t ms = 0;
	if (e->ended.known)
		found_date(&e->ended, date);
	date_parse(date, &ms);
	for (unsigned k = 0, n = 0; (line = lives_next(&v->lives, &k, &n));) {
		const Trac__Event *event = line->input->event;
		const bool is_mine = !strcmp(line->input->author, i->batch.member);
		const bool is_final = is_mine && has_id(event, out->ids.id[WIPE_FINAL]);
		const bool is_guessed = out->ids.is_recorded[WIPE_GUESSED]
					&& has_id(event, out->ids.id[WIPE_GUESSED]);
		const bool is_interim = is_mine && (is_guessed || is_provisional(&out->ids, event));
		const bool is_wipe = !is_interim && is_wipe_of(event, disk)
				     && (line_stands(line) || !import_repeats_undone(i));
		/* from another file this workshop recorded it under another id */
		const bool is_copy = is_mine && is_wipe && !is_final && ms == event->time_ms
			&& event->data_erased->result == e->result;
		out->is_other |= disk->by_usb && is_wipe;
		out->has_success |= is_wipe && line_counts(line)
				    && erasure_succeeded(event->data_erased);
		own |= is_final;
		told |= is_copy;
		if ((is_final || is_copy) && event->data_erased && line_counts(line))
			out->final = (struct recorded_wipe){
				event->time_ms, erasure_succeeded(event->data_erased) };
		if ((is_final || is_copy || is_interim)
		    && (!out->imported_ms || event->recorded_ms < out->imported_ms))
			out->imported_ms = event->recorded_ms;
	}
	out->told = told && !own;
	out->is_recorded = told || own;
	out->is_other &= !own;
}

int disk_holder_ask(const struct import *i, const struct report_disk *disk,
		    const struct report_wipe *erasure, struct disk_holder *out, struct fault *f)
{
	const char *name = disk->serial[0] ? disk->serial : disk->wwn;
	struct view v = { 0 };
	*out = (struct disk_holder){ 0 };
	int rc = erasure ? wipe_ids_ask(i, disk, erasure, &out->ids, f) : 0;
	if (rc == 0 && (*name || !erasure))
		rc = import_look(i, name, &v, f);
	if (rc == 0)
		rc = holder_find(&v, disk, out, f);
	if (rc == 0 && erasure)
		ask_wipe(i, &v, disk, erasure, out);
	view_clear(&v);
	return rc;
}

/* --- serials that two disks have --- */

/* A controller or a dock gives its own serial to several disks. What the files of an import prove
 * of that is recorded first, as an event that tells the serial apart from itself: no order of
 * files, days or workshops then makes "erased" of it. */
static int shared_tell(struct import *i, const struct import_file *file, const char *serial,
		       struct fault *f)
{
	struct fields l = { 0 };
	char what[FOUND_TEXT + 16], date[30] = "";
	uint8_t id[EVENT_ID_SIZE];
	const struct found_time *t = &file->found.time;
	snprintf(what, sizeof what, "shared %s", serial);
	if (t->known && found_check_age(t, f) == 0)
		found_date(t, date);
	else
		civil_format(file->mtime_ms, 0, date);
	int rc = fields_say(&l, f, "kind", "identity_linked", "date", date, "a.kind",
			    "medium_serial", "a.value", serial, "b.kind", "medium_serial",
			    "b.value", serial, "direction", "split", NULL);
	if (rc == 0)
		rc = import_id(i, what, NULL, 0, &(struct found_time){ .known = false }, id, f);
	if (rc == 0)
		rc = import_add(i, &l, id, f);
	fields_clear(&l);
	return rc < 0 ? -1 : batch_send(&i->batch, f);
}

static const struct shared *shared_find(const struct import *i, const struct report_disk *disk)
{
	for (unsigned k = 0; k < i->shared_count; k++) {
		if (medium_compare(&i->shared[k].one, disk) != MEDIUM_OTHER)
			return &i->shared[k];
	}
	return NULL;
}

int shared_record(struct import *i, struct fault *f)
{
	for (unsigned n = 0; n < i->files.count; n++) {
		const struct import_file *file = &i->files.at[n];
		for (unsigned k = 0; file->good && k < file->found.disk_count; k++) {
			const struct report_disk *one = &file->found.disk[k];
			const struct report_disk *twin = medium_twin(&file->found, k);
			if (!twin || shared_find(i, twin))
				continue;
			ARRAY_MORE(i->shared, i->shared_count, i->shared_room);
			i->shared[i->shared_count++] = (struct shared){ *twin, *one };
			if (!i->batch.is_offline && shared_tell(i, file, twin->serial, f) < 0)
				return -1;
		}
	}
	return 0;
}

int shared_check(const struct import *i, const struct report_disk *disk, struct fault *f)
{
	const struct shared *known = shared_find(i, disk);
	if (known)
		return medium_clash(&known->one, &known->other, f);
	return !storage_is_volume(disk->model) ? 0
		: fault_set(f, FAULT_INPUT, "%.60s is a logical volume of a disk controller, so %s "
					    "is not the serial number of a disk. Specify the "
					    "serial number on the label of each disk",
					    disk->model, disk->serial);
}

/* --- the answer --- */

/* A laptop has room for two disks: one that lists more wipes those of others. */
#define BUILT_IN_MAX 2

static bool has_room(const struct report *log)
{
	unsigned parts = 0;
	for (unsigned k = 0; k < log->disk_count; k++)
		parts += storage_is_part(&log->disk[k]);
	return parts <= BUILT_IN_MAX;
}

bool disk_is_own(const struct report *log, const struct report_disk *disk)
{
	if (disk->is_of_phone)
		return device_is_named(&log->device);
	return log->is_wipe_log && log->device.type == TRAC__DEVICE_TYPE__LAPTOP
	       && storage_is_part(disk) && has_room(log)
	       && (!log->is_selective || disk->interface || disk->type || *disk->kind)
	       && device_is_named(&log->device);
}

/* The machines of this import have the first word, then tracd, then the log itself. */
static int whose_find(struct import *i, struct import_file *file, const struct report_disk *disk,
		      const struct disk_holder *asked, struct whose *out, struct fault *f)
{
	const struct found_device *own = &file->found.device;
	const struct report_disk *known = disk;
	const char *name = *disk->serial ? disk->serial : *disk->wwn ? disk->wwn : disk->name;
	bool several;
	if (disk->is_of_phone && device_is_named(own))
		return device_fields(own, &out->device, f);
	const struct machine *m = machine_with(&i->machines, file->folder, disk, &several, &known);
	if (several)
		return fault_set(f, FAULT_INPUT, "the inventories of several machines in this "
						 "directory list the disk %s",
				 disk->serial);
	if (m && m->clash.text[0])
		return fault_take(f, m->clash.code, m->clash.text, m->clash.parts);
	if (m) {
		/* the log may give a serial that was cut */
		out->disk = *known;
		if (!known->serial[0])
			memcpy(out->disk.serial, disk->serial, sizeof disk->serial);
		if (disk->capacity_bytes)
			out->disk.capacity_bytes = disk->capacity_bytes;
		out->disk.type = known->type ? known->type : disk->type;
		out->disk.interface = known->interface ? known->interface : disk->interface;
		return device_fields(&m->all.device, &out->device, f);
	}
	if (asked->count > 1)
		return fault_set(f, FAULT_INPUT, "the disk %s is recorded in %u devices. Specify "
						 "which one has it",
				 disk->serial, asked->count);
	if (asked->count && !asked->is_assumed) {
		out->disk.type = asked->medium_type ? asked->medium_type : disk->type;
		return fields_join(&out->device, &asked->identity, f);
	}
	/* nobody is asked about a wipe that is recorded */
	if (asked->is_loose || asked->is_recorded)
		return 0;
	if ((i->own_disks && device_is_named(own) && storage_is_part(disk))
	    || disk_is_own(&file->found, disk))
		return device_fields(own, &out->device, f);
	char host[200];
	device_words(own, host);
	if (!*host)
		return fault_set(f, FAULT_INPUT,
				 "the disk %s is not in any known device. Import an inventory of "
				 "its device, or specify the device", name);
	if (storage_is_part(disk) && has_room(&file->found))
		memcpy(file->likely, own->serial, sizeof file->likely);
	fault_set(f, FAULT_INPUT, "the computer %s wiped the disk %s, but the disk may belong to "
				  "another device. Specify which device it belongs to", host, name);
	return fault_add_cause(f, CAUSE_WHOSE_DISK);
}

/* Compares the device that was found with the machine that the report names. */
static int whose_check(const struct report *log, const struct host *h,
		       const struct report_wipe *wipe, struct whose *out, struct fault *f)
{
	const struct report_disk *disk = wiped_disk(log, wipe);
	const bool is_success = wipe->result == TRAC__OUTCOME__SUCCESS;
	const char *holder = fields_device(&out->device);
	if (is_success && disk->by_usb)
		return fault_set(f, FAULT_INPUT, "the disk %s was wiped through USB, where an adapter may report "
				 "its own serial number. Check the label of the disk, then accept the wipe",
				 disk->serial);
	if (!storage_is_part(disk) || host_is(h, &out->device))
		return 0;
	if (h->is_received && disk_is_own(log, disk)) {
		fields_clear(&out->device);
		return fields_join(&out->device, &h->identity, f);
	}
	/* A bench keeps its own disks. If one is missing, disks may have been swapped. */
	if (holder && (disk_is_own(log, disk) || (h->life && !is_success)
		       || (h->is_received && host_misses_disk(h, log))))
		return fault_set(f, FAULT_INPUT, "the report shows the disk %s in device %.60s, "
						 "but the disk is recorded in device %.60s. "
						 "Specify which device has it", disk->serial,
				 fields_device(&h->identity), holder);
	return 0;
}

int disk_whose(struct import *i, struct import_file *file, const struct host *h,
	       const struct report_disk *disk, const struct report_wipe *wipe, struct whose *out,
	       struct fault *f)
{
	struct disk_holder asked;
	file->likely[0] = '\0';
	int rc = disk_holder_ask(i, disk, wipe, &asked, f);
	*out = (struct whose){ .disk = *disk, .is_told = asked.told,
			       .is_recorded = asked.is_recorded, .ids = asked.ids };
	if (rc == 0)
		rc = shared_check(i, disk, f);
	if (rc == 0 && asked.clash)
		rc = medium_clash(&asked.other, disk, f);
	if (rc == 0 && asked.is_other)
		rc = medium_by_usb(disk, f);
	if (rc == 0 && disk->is_eui_open && wipe && wipe->result == TRAC__OUTCOME__SUCCESS
	    && !asked.is_recorded)
		rc = fault_set(
			f, FAULT_INPUT,
			"the disk %s may already be recorded without its serial number, "
			"because Windows reports another ID, the EUI. To see the disks of its "
			"device, run %s. If this disk is listed, copy its EUI, and add "
			"medium.wwn=EUI when you accept this wipe. If not, accept the wipe "
			"unchanged",
			disk->serial,
			shell_command("trac show %s", file->found.device.serial).text);
	if (rc == 0)
		rc = whose_find(i, file, disk, &asked, out, f);
	if (rc == 0 && wipe && !asked.is_recorded)
		rc = whose_check(&file->found, h, wipe, out, f);
	fields_clear(&asked.identity);
	return rc;
}

/* --- which device a person means who only scans its label --- */

static int add_known(const struct import *i, const char *code, const char *likely,
		     struct fields *out, struct fault *f)
{
	const struct life *meant = NULL;
	unsigned count = 0;
	struct query k;
	int rc = query_ask(&k, i->c->home, code, TRAC__LOOKUP_SCOPE__LOOKUP_DEVICE, f);
	for (unsigned n = 0; rc == 0 && n < k.view.lives.count; n++) {
		if (!life_is_meant(&k.view.lives.life[n], code))
			continue;
		meant = &k.view.lives.life[n];
		count++;
	}
	if (rc == 0 && !count && likely && !strcmp(code, likely))
		rc = fields_add(out, "serial", likely, f);
	else if (rc == 0 && count == 1)
		rc = life_fields(meant, out, f);
	else if (rc == 0)
		rc = fault_set(f, FAULT_ABSENT, count
			? "several devices have the identifier %.60s. Scan another label of the "
			  "device"
			: FAULT_WORDS("no known device has the identifier %.60s. Record its "
				      "reception first, or specify its serial number and maker"),
			safe(code));
	query_clear(&k);
	return rc;
}

int named_device_find(const struct import *i, const char *likely, struct fields *l, struct fault *f)
{
	struct fields out = { 0 };
	int rc = 0;
	for (unsigned k = 0; rc == 0 && k < l->count; k++) {
		const struct field *one = &l->at[k];
		rc = strcmp(one->name, "device") ? fields_add(&out, one->name, one->value, f)
			: add_known(i, one->value, likely, &out, f);
	}
	fields_clear(l);
	*l = out;
	return rc;
}
