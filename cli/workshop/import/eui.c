/* Matches the EUI of an NVMe disk with its serial, by the device that holds it. Likewise finds the
 * serial number of eMMC memory, which nwipe never logs. */
#include "cli/workshop/import/eui.h"

#include <string.h>

#include "cli/core/provenance/provenance.h"
#include "proto/event/fact.h"
#include "proto/history/history.h"

static bool has_one_name(const struct report_disk *d)
{
	return storage_is_part(d) && !d->serial[0] != !d->wwn[0];
}

/* True if one reading has only the EUI and the other only the serial of what may be one disk. */
static bool may_match(const struct report_disk *a, const struct report_disk *b)
{
	const uint64_t x = a->capacity_bytes, y = b->capacity_bytes;
	/* Windows agents count in MB or in MiB. */
	const bool is_same_size = !x || !y || (x > y ? x - y : y - x) <= x / 16;
	return has_one_name(a) && has_one_name(b) && !a->serial[0] != !b->serial[0]
	       && (a->type == TRAC__MEDIUM_TYPE__NVME || b->type == TRAC__MEDIUM_TYPE__NVME)
	       && is_same_size;
}

static bool is_listed(const struct report *r, const struct report_disk *disk)
{
	for (unsigned k = 0; k < r->disk_count; k++) {
		if (medium_compare(&r->disk[k], disk) != MEDIUM_OTHER)
			return true;
	}
	return false;
}

static bool is_nameless_emmc(const struct report_disk *d)
{
	return storage_is_part(d) && d->type == TRAC__MEDIUM_TYPE__EMMC && !d->serial[0];
}

/* Gives eMMC memory the serial number of the only such chip in its device. Version 1.0.0 recorded
 * these chips as SSDs, but only their serial numbers begin with "0x". */
static void match_emmc(struct report_disk *disk, const struct report *report,
		       const struct report *known)
{
	const struct report_disk *match = NULL;
	unsigned chips = 0;
	for (unsigned k = 0; k < report->disk_count; k++)
		chips += is_nameless_emmc(&report->disk[k]);
	for (unsigned k = 0; k < known->disk_count; k++) {
		const struct report_disk *one = &known->disk[k];
		if (storage_is_part(one) && one->serial[0]
		    && (one->type == TRAC__MEDIUM_TYPE__EMMC || !strncmp(one->serial, "0x", 2))
		    && size_agrees(one->capacity_bytes, disk->capacity_bytes)) {
			match = one;
			chips++;
		}
	}
	if (match && chips == 2)
		memcpy(disk->serial, match->serial, sizeof disk->serial);
}

/* known: the disks that other sources place in the device of the report. */
static void match_disk(struct report_disk *disk, const struct report *report,
		       const struct report *known)
{
	const struct report_disk *match = NULL;
	unsigned candidates = 0, rivals = 0;
	if (is_nameless_emmc(disk))
		match_emmc(disk, report, known);
	if (is_listed(known, disk))
		return;
	for (unsigned k = 0; k < known->disk_count; k++) {
		if (may_match(disk, &known->disk[k]) && !is_listed(report, &known->disk[k])) {
			match = &known->disk[k];
			candidates++;
		}
	}
	if (!match)
		return;
	for (unsigned k = 0; k < report->disk_count; k++)
		rivals += may_match(&report->disk[k], match) && !is_listed(known, &report->disk[k]);
	disk->is_eui_open = candidates > 1 || rivals > 1 || !disk->model[0] || !match->model[0]
			    || !model_agrees(disk->model, match->model);
	if (disk->is_eui_open)
		return;
	if (disk->serial[0])
		memcpy(disk->wwn, match->wwn, sizeof disk->wwn);
	else
		memcpy(disk->serial, match->serial, sizeof disk->serial);
}

/* Adds the WWN that an inventory recorded with the disk's serial. */
static void find_wwn(const struct view *v, struct report_disk *disk)
{
	for (unsigned k = 0; k < v->count; k++) {
		const Trac__Event *e = v->event[k];
		if (e->body_case != TRAC__EVENT__BODY_IDENTIFIED)
			continue;
		for (size_t n = 0; n < e->identified->n_medium; n++) {
			const Trac__Medium *m = e->identified->medium[n];
			if (m->serial && m->wwn
			    && value_same(TRAC__IDENTIFIER_KIND__MEDIUM_SERIAL, m->serial, "",
					  disk->serial, ""))
				found_wwn(disk->wwn, m->wwn);
		}
	}
}

/* Adds the disks that the recorded events place in the device. */
static int add_recorded(const struct import *i, const char *device, struct report *known,
			struct fault *f)
{
	struct view v = { 0 };
	int rc = import_look(i, device, &v, f);
	const struct life *life = rc == 0 ? life_meant(&v.lives, device) : NULL;
	for (unsigned k = 0; life && rc == 0 && k < v.parts.count; k++) {
		const struct part_life *p = &v.parts.part[k];
		const struct stay *last = p->stay_count ? &p->stay[p->stay_count - 1] : NULL;
		struct report_disk disk = { .capacity_bytes = p->capacity_bytes,
					    .type = p->medium_type };
		if (p->ident.kind == TRAC__IDENTIFIER_KIND__PART_SERIAL || !last || last->to
		    || last->device != life - v.lives.life)
			continue;
		const char *name = p->said ? p->said : p->ident.value;
		found_text(p->ident.kind == TRAC__IDENTIFIER_KIND__WWN ? disk.wwn : disk.serial,
			   name, strlen(name));
		if (p->model)
			found_text(disk.model, p->model, strlen(p->model));
		find_wwn(&v, &disk);
		rc = report_add_disk(known, &disk, f) ? 0 : -1;
	}
	view_clear(&v);
	return rc;
}

/* Adds the disks that an inventory of this import lists in the device. */
static int add_imported(const struct import *i, const struct found_device *device,
			struct report *known, struct fault *f)
{
	for (unsigned n = 0; n < i->machines.count; n++) {
		const struct report *all = &i->machines.at[n].all;
		if (!device_same(&all->device, device))
			continue;
		for (unsigned k = 0; k < all->disk_count; k++) {
			if (!is_listed(known, &all->disk[k])
			    && !report_add_disk(known, &all->disk[k], f))
				return -1;
		}
	}
	return 0;
}

static int match_report(const struct import *i, struct report *r, struct fault *f)
{
	struct report known = { 0 };
	bool is_needed = false;
	for (unsigned k = 0; k < r->disk_count; k++)
		is_needed |= is_nameless_emmc(&r->disk[k])
			     || (has_one_name(&r->disk[k])
				 && r->disk[k].type == TRAC__MEDIUM_TYPE__NVME);
	if (!is_needed || !r->device.serial[0])
		return 0;
	int rc = add_recorded(i, r->device.serial, &known, f);
	if (rc == 0 && r->is_wipe_log)
		rc = add_imported(i, &r->device, &known, f);
	for (unsigned k = 0; rc == 0 && k < r->disk_count; k++)
		match_disk(&r->disk[k], r, &known);
	report_clear(&known);
	return rc;
}

int eui_match_all(struct import *i, struct fault *f)
{
	/* A report that cannot be matched is imported as it is, unless tracd is gone. */
	for (unsigned n = 0; n < i->machines.count; n++) {
		if (match_report(i, &i->machines.at[n].all, f) < 0 && i->batch.client.fd < 0)
			return -1;
	}
	for (unsigned n = 0; n < i->files.count; n++) {
		struct import_file *file = &i->files.at[n];
		if (file->good && file->found.is_wipe_log && match_report(i, &file->found, f) < 0
		    && i->batch.client.fd < 0)
			return -1;
	}
	return 0;
}

int eui_match_disk(const struct import *i, const struct report *report, const char *device,
		   struct report_disk *disk, struct fault *f)
{
	struct report known = { 0 };
	const int rc = add_recorded(i, device, &known, f);
	if (rc == 0)
		match_disk(disk, report, &known);
	report_clear(&known);
	return rc;
}
