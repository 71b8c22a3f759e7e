/* The one rule for which storage is a part of a machine. */
#include "cli/workshop/files/storage.h"

#include <ctype.h>
#include <string.h>
#include <strings.h>

#include "cli/workshop/files/tree.h"
#include "proto/base/array.h"

#define WORDS(...) ((const char *const[]){ __VA_ARGS__, NULL })

static bool contains_any(const char *text, const char *const *words)
{
	while (*words && !strcasestr(text, *words))
		words++;
	return *words != NULL;
}

/* True if the name is one of the prefixes, followed by a number. */
static bool is_numbered(const char *name, const char *const *prefixes)
{
	for (; *prefixes; prefixes++) {
		const char *number = after(name, *prefixes);
		if (number && isdigit((unsigned char)*number))
			return true;
	}
	return false;
}

static bool is_virtual(const struct report_disk *m)
{
	/* An eMMC chip has boot and RPMB areas besides its main one. */
	if (after(m->name, "mmcblk") && contains_any(m->name, WORDS("boot", "rpmb")))
		return true;
	return is_numbered(m->name, WORDS("loop", "ram", "zram", "md", "dm-", "nbd"))
	       || !strcmp(m->name, "mapper") || after(m->kind, "raid")
	       || contains_any(m->kind, WORDS("virtual", "loop", "part", "lvm", "crypt", "mpath"));
}

static bool is_drive(const struct report_disk *m)
{
	return is_numbered(m->name, WORDS("sr", "fd")) || !strcmp(m->kind, "rom")
	       || contains_any(m->kind, WORDS("cd", "dvd", "burning", "tape", "floppy"))
	       || contains_any(m->model, WORDS("DVD", "CD-ROM"));
}

/* libparted names a card "SD SC16G", and soldered memory "MMC DA4064". */
static bool is_card(const struct report_disk *m)
{
	return !strcasecmp(m->kind, "SD") || (after(m->name, "mmcblk") && after(m->model, "SD "))
	       || contains_any(m->model, WORDS("SDHC", "SDXC", "SD Card", "Card Reader"));
}

enum exclusion storage_exclusion(const struct report_disk *m)
{
	if (is_virtual(m))
		return EXCLUDED_VIRTUAL;
	if (is_drive(m))
		return EXCLUDED_DRIVE;
	if (m->is_boot_drive)
		return EXCLUDED_BOOT;
	if (m->by_usb)
		return EXCLUDED_USB;
	if (is_card(m))
		return EXCLUDED_CARD;
	/* "Removable" alone proves nothing: Linux also says it of a disk on a hot-plug port. */
	if (m->is_removable && !m->capacity_bytes && !m->serial[0])
		return EXCLUDED_EMPTY;
	return m->has_listed_members ? EXCLUDED_VOLUME : EXCLUDED_NOT;
}

bool storage_is_part(const struct report_disk *m)
{
	return storage_exclusion(m) == EXCLUDED_NOT;
}

bool storage_is_volume(const char *model)
{
	return contains_any(model, WORDS("LOGICAL VOLUME", "HPT DISK", "PERC H", "PERC 6", "PERC 5",
					 "MR9", "RAID", "Virtual Disk"));
}

bool storage_is_kernel_name(const char *name)
{
	const bool is_lettered = *name && strchr("shv", name[0]) && name[1] == 'd' && name[2]
				 && strlen(name + 2)
					    == strspn(name + 2, "abcdefghijklmnopqrstuvwxyz");
	return is_lettered || is_numbered(name, WORDS("nvme", "mmcblk", "sr", "disk"))
	       || contains_any(name, WORDS("PHYSICALDRIVE", "PhysicalDisk"));
}

int storage_add(struct report *r, const struct report_disk *m, struct fault *f)
{
	if (!m->capacity_bytes && !m->name[0] && !m->serial[0] && !m->wwn[0])
		return 0;
	return report_add_disk(r, m, f) ? 0 : -1;
}

static bool may_be_built_in(const struct report_disk *m)
{
	return storage_is_part(m)
	       || (storage_exclusion(m) == EXCLUDED_USB && !m->is_removable && m->capacity_bytes);
}

void storage_settle(struct report *r)
{
	for (unsigned k = 0; k < r->disk_count; k++) {
		struct report_disk *m = &r->disk[k];
		if (after(m->name, "mmcblk") && storage_is_part(m)) {
			m->type = TRAC__MEDIUM_TYPE__EMMC;
			m->interface = TRAC__MEDIUM_INTERFACE__MMC;
		}
	}
	if (r->is_wipe_log || r->wipe_count)
		return;
	const unsigned count = r->disk_count;
	r->disk_count = 0;
	for (unsigned k = 0; k < count; k++) {
		struct report_disk m = r->disk[k];
		/* The identifiers of a volume are those of its controller, not of a disk. */
		if (storage_is_volume(m.model))
			m.serial[0] = m.wwn[0] = '\0';
		if (may_be_built_in(&m))
			r->disk[r->disk_count++] = m;
		else {
			ARRAY_MORE(r->left_out, r->left_out_count, r->left_out_room);
			r->left_out[r->left_out_count++] = m;
		}
	}
}
