/* Records the machines that inventories describe. */
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cli/core/output/clock.h"
#include "cli/core/output/messages.h"
#include "cli/core/provenance/provenance.h"
#include "cli/workshop/import/evidence.h"
#include "proto/base/shell.h"

/*
 * --- is it known? ---
 *
 * Makers give one serial or UUID to a whole series, a serial that was typed has an O for a zero,
 * and a new mainboard has another one. What speaks for or against one device is for a person.
 */

/* Whether the event names the device by this value alone. */
static bool names(const Trac__Event *e, const struct found_device *d)
{
	bool named = false;
	for (size_t i = 0; i < e->n_device; i++) {
		const Trac__Identifier *id = e->device[i];
		if (id->kind == TRAC__IDENTIFIER_KIND__SERIAL)
			return false;
		named |= id->value && (value_same(id->kind, id->value, "", d->uuid, "")
				       || value_same(id->kind, id->value, "", d->board_serial, ""));
	}
	return named;
}

/* Refuses a new serial that only looks like one that people typed. */
static int check_alike(struct client *c, const struct found_device *d, struct fault *f)
{
	char alike[TEXT_MAX + 1];
	struct query k = { 0 };
	device_alike(c, d->serial, alike);
	const struct life *l = *alike ? known_device(c, alike, &k) : NULL;
	bool is_typed = l != NULL;
	for (unsigned i = 0; l && i < l->ident_count; i++)
		is_typed &= l->ident[i].kind != TRAC__IDENTIFIER_KIND__UUID
			    && l->ident[i].kind != TRAC__IDENTIFIER_KIND__BOARD_SERIAL;
	query_clear(&k);
	if (!is_typed)
		return 0;
	fault_set(f, FAULT_INPUT, MESSAGE_SIMILAR_SERIAL, d->serial, alike,
		  shell_command("%s", alike).text, shell_command("%s", d->serial).text);
	f->about.codes = WARNING_BIT(WARNING_SIMILAR_NUMBER);
	return -1;
}

/* Refuses a machine that may be one that is known under another identifier, or that gives the
 * identifier of another one, and a virtual one. */
static int known_machine_check(const struct import *i, const struct machine *m, struct fault *f)
{
	const struct found_device *d = &m->all.device;
	/* what runs in a window of a computer is none */
	static const char *const sign[] = {
		"QEMU", "VMware", "VirtualBox", "innotek", "Xen", "Bochs", "Parallels", "KVM",
		"Virtual Machine", "Standard PC (",
	};
	const char *named = d->serial[0] ? d->serial : d->uuid[0] ? d->uuid
		: d->board_serial[0] ? d->board_serial : d->imei;
	struct client *c = (struct client *)&i->batch.client;
	struct view v = { 0 };
	for (size_t k = 0; k < sizeof sign / sizeof *sign; k++) {
		if (strcasestr(d->maker, sign[k]) || strcasestr(d->model, sign[k]))
			return fault_set(f, FAULT_INPUT,
				"%.60s %.60s is a virtual machine. Run the inventory tool on the "
				"physical computer, and dismiss this item", d->maker, d->model);
	}
	int rc = import_look(i, named, &v, f);
	const struct life *l = rc == 0 && d->serial[0] ? life_meant(&v.lives, d->serial) : NULL;
	const bool is_new = !v.lives.count;
	struct fields own = { 0 };
	if (rc == 0 && (rc = device_fields(d, &own, f)) == 0)
		rc = known_check_imei(&v.lives, &own, f);
	fields_clear(&own);
	/* a mainboard that was replaced has another UUID, and another serial of its own */
	if (rc == 0 && l && life_has_other(l, TRAC__IDENTIFIER_KIND__UUID, d->uuid))
		rc = fault_set(f, FAULT_INPUT, "the serial number %.60s is already recorded with a "
					       "different hardware UUID. If the mainboard was "
					       "replaced, accept this import. If this is a second "
					       "machine with the same serial number, label it and "
					       "accept with label=...",
					       d->serial);
	for (unsigned k = 0; rc == 0 && !d->serial[0] && k < v.count; k++) {
		const Trac__Event *e = v.event[k];
		const char *model = e->body_case == TRAC__EVENT__BODY_IDENTIFIED
			? e->identified->model : NULL;
		if (model && !model_agrees(model, d->model) && names(e, d))
			rc = fault_set(f, FAULT_INPUT,
				"two machines, of the models %.60s and %.60s, both report the "
				"identifier %.60s, and neither has a serial number. Put a label on "
				"this machine, and specify label=...",
				model, d->model,
				       d->uuid[0] ? d->uuid : d->board_serial);
	}
	view_clear(&v);
	if (rc < 0 || (d->serial[0] && !is_new))
		return rc;
	if (*d->chassis_serial && !value_same(TRAC__IDENTIFIER_KIND__SERIAL, d->serial, "",
					      d->chassis_serial, "")
	    && value_names_device(c, d->chassis_serial))
		return fault_set(f, FAULT_INPUT, MESSAGE_SAME_CHASSIS, d->chassis_serial,
				 shell_command("%s", d->chassis_serial).text,
				 shell_command("%s", *d->serial ? d->serial : d->uuid).text);
	return m->has_look_alike ? check_alike(c, d, f) : 0;
}

/* --- one machine --- */

static int by_hash(const void *a, const void *b)
{
	return memcmp(a, b, HASH_SIZE);
}

/* The id of the event with the files from that one on. Earlier versions read what one tool had
 * appended to a file as one: what they recorded of it is not recorded again. */
static void machine_id(const struct import *i, const struct machine *m, unsigned from,
		       struct made_id *id)
{
	struct hash hash[EVENT_ATTACHMENTS_MAX], whole[EVENT_ATTACHMENTS_MAX];
	unsigned count = 0, wholes = 0;
	bool is_joined = false, is_mixed = false;
	for (; count < EVENT_ATTACHMENTS_MAX && from + count < m->file_count; count++) {
		const struct import_file *file = &i->files.at[m->file[from + count]];
		bool is_there = false;
		hash[count] = file->hash;
		for (unsigned k = 0; file->text && k < count; k++) {
			const struct import_file *other = &i->files.at[m->file[from + k]];
			if (!other->text || !hash_equal(&other->whole, &file->whole))
				continue;
			is_there = true;
			is_mixed |= other->format != file->format;
		}
		is_joined |= is_there;
		if (!is_there)
			whole[wholes++] = file->text ? file->whole : file->hash;
	}
	qsort(whole, wholes, sizeof *whole, by_hash);
	if (is_joined && !is_mixed)
		files_id_add(i->batch.id_name, "identified", whole, wholes, &m->all.time, id);
	files_id_add(i->batch.id_name, "identified", hash, count, &m->all.time, id);
}

/* Describes the machine for an event, with its files from that one on: an event has at most 16
 * attachments, and more files need further events with the same content. */
static int machine_fields(struct import *i, const struct machine *m, unsigned from,
			  struct fields *l, uint8_t id[EVENT_ID_SIZE], struct fault *f)
{
	struct made_id made = { 0 };
	if (known_machine_check(i, m, f) < 0 || identified_fields(&m->all, l, f) < 0
	    || device_fields(&m->all.device, l, f) < 0
	    || date_field(i, &m->all.time, &i->files.at[m->file[from]], l, f) < 0)
		return -1;
	for (unsigned k = from; k < m->file_count && k < from + EVENT_ATTACHMENTS_MAX; k++) {
		struct import_file *file = &i->files.at[m->file[k]];
		if (import_attach(i, file, f) < 0 || attachment_field(file, l, f) < 0)
			return -1;
	}
	machine_id(i, m, from, &made);
	return import_id_ask(i, &made, id, f) < 0 ? -1 : 0;
}

static int machine_done(struct import *i, const struct machine *m)
{
	for (unsigned k = 0; k < m->file_count; k++) {
		struct import_file *file = &i->files.at[m->file[k]];
		file->state = i->files.at[m->file[0]].state;
		waiting_done(&i->review, &file->hash, 0);
	}
	return 0;
}

/* What stands in the way of a machine that is recorded already needs nobody's decision. */
static int machine_wait(struct import *i, const struct machine *m, const struct fault *why,
			struct fault *f)
{
	struct made_id id = { 0 };
	char name[200];
	struct fault what;
	uint8_t event[EVENT_ID_SIZE];
	machine_id(i, m, 0, &id);
	const int is_known = import_id_ask(i, &id, event, f);
	if (is_known < 0)
		return -1;
	if (is_known) {
		import_told(&i->files.at[m->file[0]], false);
		return machine_done(i, m);
	}
	device_words(&m->all.device, name);
	fault_copy(&what, FAULT_INPUT, name);
	for (unsigned k = 0; k < m->file_count; k++) {
		struct import_file *file = &i->files.at[m->file[k]];
		file->fault = *why;
		if ((evidence_record(i, file, &m->all.device, f) < 0 && i->batch.client.fd < 0)
		    || import_wait(i, file, 0, &what, f) < 0)
			return -1;
	}
	return 0;
}

/* Retracts the provisional events of the machine's files that had waited. */
static int machine_retract(struct import *i, const struct machine *m, struct fault *f)
{
	struct fields device = { 0 };
	struct made_id made = { 0 };
	uint8_t id[EVENT_ID_SIZE];
	int rc = device_fields(&m->all.device, &device, f);
	machine_id(i, m, 0, &made);
	for (unsigned k = 0; rc == 0 && k < m->file_count; k++) {
		const struct import_file *file = &i->files.at[m->file[k]];
		const struct waiting_item *item = import_waits(i, file, 0);
		if (item && item->state == ITEM_WAITS
		    && (rc = import_id_ask(i, &made, id, f)) >= 0)
			rc = evidence_retract_disks(i, &file->found, &device, id, f);
	}
	fields_clear(&device);
	return rc;
}

static int machine_record(struct import *i, unsigned number, struct fault *f)
{
	const struct machine *m = &i->machines.at[number];
	if (m->clash.text[0])
		return machine_wait(i, m, &m->clash, f);
	for (unsigned from = 0; from < m->file_count; from += EVENT_ATTACHMENTS_MAX) {
		struct fields l = { 0 };
		uint8_t id[EVENT_ID_SIZE];
		int rc = machine_fields(i, m, from, &l, id, f);
		if (rc == 0)
			rc = import_send(i, &i->files.at[m->file[from]], &l, id, f);
		fields_clear(&l);
		if (rc == 0)
			continue;
		const struct fault why = *f;
		return i->batch.client.fd < 0 ? -1 : machine_wait(i, m, &why, f);
	}
	return machine_retract(i, m, f) < 0 ? -1 : machine_done(i, m);
}

/* --- all machines --- */

/* A machine without a serial number, or with an IMEI, is compared with all that are recorded. */
static bool may_join_group(struct import *i, unsigned number)
{
	const struct machine *m = &i->machines.at[number];
	bool may_join = !*m->clash.text && *m->all.device.serial && !*m->all.device.imei
			&& m->file_count <= EVENT_ATTACHMENTS_MAX;
	for (unsigned k = 0; may_join && k < m->file_count; k++)
		may_join = !import_waits(i, &i->files.at[m->file[k]], 0);
	return may_join;
}

static int find_look_alikes(struct import *i, struct fault *f)
{
	struct alike_asked *asked = calloc(i->machines.count + 1, sizeof *asked);
	for (unsigned k = 0; k < i->machines.count; k++)
		ident_query(i->machines.at[k].all.device.serial, asked[k].value);
	const int rc = devices_alike(&i->batch.client, asked, i->machines.count, false, f);
	for (unsigned k = 0; k < i->machines.count; k++)
		i->machines.at[k].has_look_alike = asked[k].has_others;
	free(asked);
	return rc;
}

int machines_record(struct import *i, struct progress *p, struct fault *f)
{
	const struct reports all = { i->machines.count, may_join_group, machine_record };
	return find_look_alikes(i, f) < 0 ? -1 : groups_record(i, &all, p, f);
}

/* --- what was plugged in --- */

/* The next disk that hung at a machine which is recorded: disk number *n - 1 of machine *k. */
static const struct report_disk *plugged_next(const struct import *i, unsigned *k, unsigned *n)
{
	for (; *k < i->machines.count; ++*k, *n = 0) {
		const struct machine *m = &i->machines.at[*k];
		const enum file_state state = i->files.at[m->file[0]].state;
		while ((state == FILE_RECORDED || state == FILE_KNOWN)
		       && *n < m->all.disk_count) {
			const struct report_disk *disk = &m->all.disk[(*n)++];
			if (disk->by_usb && medium_key(disk))
				return disk;
		}
	}
	return NULL;
}

/* The item of the disk: it is known by its serial, and asked about once, whichever machines it hung
 * at. */
static struct waiting_item *plugged_item(struct import *i, const struct report_disk *disk,
					 struct hash *key)
{
	char text[60];
	snprintf(text, sizeof text, "disk at a USB port %" PRIu64, medium_key(disk));
	hash_bytes(text, strlen(text), key);
	return waiting_find(&i->review, key, 0);
}

/* True if the item's reason names that machine. The wording around the name depends on the version
 * that stored the item. */
static bool is_about_machine(const struct waiting_item *item, const char *host)
{
	struct fault why;
	char named[200];
	waiting_read_reason(item, &why);
	return fault_argument(&why, 1, named, sizeof named) && !strcmp(named, host);
}

/* Has the disk wait, with the event that says that it is a part of the machine after all. */
static int plugged_ask(struct import *i, const struct machine *m, const struct report_disk *disk,
		       struct fault *f)
{
	const struct import_file *file = &i->files.at[m->file[0]];
	const struct found_device *d = &m->all.device;
	/* the disk alone: the event of the machine says what else names that */
	const struct report with = { .device = { .type = d->type }, .disk_count = 1,
				     .disk = (struct report_disk *)disk };
	struct fields l = { 0 };
	struct fault what, why, ignored;
	char host[200];
	struct waiting_item like = {
		.file = file->path,
		.format = (char *)report_name(file->format),
		.at_ms = clock_now_ms(),
		.what = what.text,
		.what_parts = what.parts,
		.why = why.text,
		.why_parts = why.parts,
	};
	struct waiting_item *before = plugged_item(i, disk, &like.hash);
	device_words(d, host);
	fault_set(&what, FAULT_INPUT, "disk %.60s %.60s", disk->model, disk->serial);
	fault_set(&why, FAULT_INPUT, "this disk was connected to %s by USB, so it is probably "
				     "external. Dismiss this item, or accept it if the disk is "
				     "built in", host);
	if (before && (before->state != ITEM_WAITS || waiting_is_back(before)))
		return 0;
	if (before && !is_about_machine(before, host)) {
		waiting_dismiss(before, "not_ours");
		return 0;
	}
	int rc = identified_fields(&with, &l, f);
	if (rc == 0)
		rc = device_fields(d, &l, f);
	/* without a date that can be read, who accepts it says one */
	if (rc == 0)
		date_field(i, &m->all.time, file, &l, &ignored);
	if (rc == 0)
		like.row = fields_row(&l);
	if (rc == 0)
		rc = waiting_add(&i->review, &like) ? 0 : -1;
	fields_clear(&l);
	free(like.row);
	return rc;
}

int plugged_wait(struct import *i, struct fault *f)
{
	const struct report_disk *disk;
	for (unsigned k = 0, n = 0; (disk = plugged_next(i, &k, &n));) {
		struct disk_holder asked = { 0 };
		int rc = disk_holder_ask(i, disk, NULL, &asked, f);
		if (rc == 0 && !asked.count)
			rc = plugged_ask(i, &i->machines.at[k], disk, f);
		fields_clear(&asked.identity);
		if (rc < 0)
			return -1;
	}
	/* the file of the machine waits with the disk, unless that hung at another one since */
	for (unsigned k = 0, n = 0; (disk = plugged_next(i, &k, &n));) {
		struct import_file *file = &i->files.at[i->machines.at[k].file[0]];
		struct hash key;
		const struct waiting_item *item = plugged_item(i, disk, &key);
		if (!item || item->state != ITEM_WAITS)
			continue;
		file->state = FILE_WAITS;
		waiting_read_reason(item, &file->fault);
		fault_prefix(&file->fault, "%s", disk->serial);
	}
	return 0;
}
