/* Lists the storage that the files of an import name and that is not recorded, with the reason. */
#include <fnmatch.h>
#include <stdio.h>
#include <string.h>

#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/text.h"
#include "cli/workshop/import/evidence.h"

/* People see this many different drives for each reason. The JSON output has all of them. */
#define NAMES_MAX 20

static const struct {
	const char *code, *words;
} reasons[] = {
	[EXCLUDED_VIRTUAL] = { "virtual", N_("Left out (partition or virtual device): %s\n") },
	[EXCLUDED_DRIVE] = { "drive", N_("Left out (optical, tape or floppy drive): %s\n") },
	[EXCLUDED_BOOT] = { "boot_drive", N_("Left out (boot drive of the tool): %s\n") },
	[EXCLUDED_USB] = { "usb", N_("Left out (connected by USB): %s\n") },
	[EXCLUDED_CARD] = { "card", N_("Left out (memory card): %s\n") },
	[EXCLUDED_EMPTY] = { "empty", N_("Left out (drive without a medium): %s\n") },
	[EXCLUDED_VOLUME] = { "volume", N_("Left out (RAID volume whose disks are listed): %s\n") },
	[EXCLUDED_RAID_MODE] = { "raid_mode",
				 N_("NOT WIPED: the BIOS is in RAID mode, and hides an NVMe disk. Set the "
				    "storage mode to AHCI, and wipe again: %s\n") },
	[EXCLUDED_BENCH] = { "bench",
			     N_("Left out (not wiped, and in a computer that is not recorded): %s\n") },
};

void left_out_add(struct import *i, const struct import_file *file, const struct report_disk *disk,
		  enum exclusion reason)
{
	if (reason == EXCLUDED_NOT)
		return;
	json_array_append_new(
		i->left_out,
		json_pack("{s:o, s:o, s:o, s:s}", "file", json_path(file->path), "disk",
			  json_text(*disk->serial ? disk->serial : disk->name), "model",
			  json_text(disk->model), "reason", reasons[reason].code));
}

static bool has_nvme_disk(const struct report *r)
{
	for (unsigned k = 0; k < r->disk_count; k++) {
		if (r->disk[k].type == TRAC__MEDIUM_TYPE__NVME)
			return true;
	}
	return false;
}

/* Returns the wipe log of the machine that the path names, preferably one with an NVMe disk. */
static struct report *find_wipe_log(const struct files *l, const char *path)
{
	struct report *found = NULL;
	for (unsigned k = 0; k < l->count; k++) {
		struct report *r = &l->at[k].found;
		if (r->is_wipe_log && *r->device.uuid && strcasestr(path, r->device.uuid)
		    && (!found || has_nvme_disk(r)))
			found = r;
	}
	return found;
}

/* A kernel log without a UUID may be about any machine of its folder that shows no NVMe disk. */
static void question_wipes_beside(struct files *l, const char *path)
{
	const size_t folder = (size_t)(strrchr(path, '/') + 1 - path);
	if (fnmatch("*uuid*", path + folder, FNM_CASEFOLD) == 0)
		return;
	for (struct import_file *file = l->at; file < l->at + l->count; file++) {
		struct report *r = &file->found;
		if (!r->is_wipe_log || has_nvme_disk(r) || strncmp(file->path, path, folder) != 0)
			continue;
		for (struct report_wipe *e = r->wipe; e < r->wipe + r->wipe_count; e++) {
			if (e->result != TRAC__OUTCOME__SUCCESS)
				continue;
			snprintf(e->remark, sizeof e->remark, "%s",
				 _("NOT WIPED: RAID mode may hide an NVMe disk of this computer"));
			e->remark_hash = file->hash;
			e->is_remark_open = true;
		}
	}
}

int hidden_disks_add(struct import *i, struct fault *f)
{
	for (unsigned k = 0; k < i->files.raid_logs.count; k++) {
		const struct import_file kernel_log = { .path = i->files.raid_logs.at[k].value };
		struct report *log = find_wipe_log(&i->files, kernel_log.path);
		struct report_disk disk = { .name = "NVMe", .is_excluded = true };
		if (log && has_nvme_disk(log))
			continue;
		if (!log)
			question_wipes_beside(&i->files, kernel_log.path);
		found_wire(&disk, "nvme");
		if (log && !report_add_disk(log, &disk, f))
			return -1;
		snprintf(disk.model, sizeof disk.model, "%s",
			 log && *log->device.serial ? log->device.serial
						    : strrchr(kernel_log.path, '/') + 1);
		left_out_add(i, &kernel_log, &disk, EXCLUDED_RAID_MODE);
	}
	return 0;
}

void left_out_find(struct import *i)
{
	for (unsigned n = 0; n < i->files.count; n++) {
		const struct import_file *file = &i->files.at[n];
		const struct report *r = &file->found;
		for (unsigned k = 0; k < r->left_out_count; k++)
			left_out_add(i, file, &r->left_out[k], storage_exclusion(&r->left_out[k]));
		for (unsigned k = 0; k < r->disk_count; k++) {
			if (!report_has_run(r, k))
				left_out_add(i, file, &r->disk[k], storage_exclusion(&r->disk[k]));
		}
	}
	/* Only the files of a machine together show that the disks of a volume are listed. */
	for (unsigned n = 0; n < i->machines.count; n++) {
		const struct machine *m = &i->machines.at[n];
		for (unsigned k = 0; k < m->all.disk_count; k++) {
			if (m->all.disk[k].has_listed_members)
				left_out_add(i, &i->files.at[m->file[0]], &m->all.disk[k],
					     EXCLUDED_VOLUME);
		}
	}
}

void disk_words(const json_t *one, char out[DISK_WORDS_SIZE])
{
	const char *disk = json_string_value(json_object_get(one, "disk"));
	const char *model = json_string_value(json_object_get(one, "model"));
	if (disk && model)
		snprintf(out, DISK_WORDS_SIZE, "%s (%s)", disk, model);
	else
		snprintf(out, DISK_WORDS_SIZE, "%s", disk ? disk : model ? model : "?");
}

static void print_reason(const struct import *i, enum exclusion reason)
{
	json_t *seen = json_object();
	char name[DISK_WORDS_SIZE];
	struct buffer names;
	buffer_init(&names, (size_t)(NAMES_MAX + 1) * 4 * DISK_WORDS_SIZE);
	for (size_t k = 0; k < json_array_size(i->left_out); k++) {
		const json_t *one = json_array_get(i->left_out, k);
		const char *code = json_string_value(json_object_get(one, "reason"));
		disk_words(one, name);
		if (strcmp(code, reasons[reason].code) != 0 || json_object_get(seen, name))
			continue;
		json_object_set_new(seen, name, json_true());
		if (json_object_size(seen) <= NAMES_MAX)
			write_format(&names, "%s%s", names.used ? ", " : "", safe(name));
	}
	if (json_object_size(seen) > NAMES_MAX)
		write_format(&names, ", ... (+%zu)", json_object_size(seen) - NAMES_MAX);
	if (names.used)
		observer_explain(_(reasons[reason].words), text_end(&names));
	buffer_clear(&names);
	json_decref(seen);
}

const char *left_out_format(const json_t *one)
{
	const char *code = json_string_value(json_object_get(one, "reason"));
	enum exclusion reason = EXCLUDED_VIRTUAL;
	while (reason < EXCLUDED_BENCH && strcmp(code, reasons[reason].code) != 0)
		reason++;
	return _(reasons[reason].words);
}

void left_out_print(const struct import *i)
{
	for (enum exclusion reason = EXCLUDED_VIRTUAL; reason <= EXCLUDED_BENCH; reason++)
		print_reason(i, reason);
}

void selective_logs_print(const struct import *i)
{
	char name[FILE_NAME_SHORT];
	for (unsigned n = 0; n < i->files.count; n++) {
		const struct import_file *file = &i->files.at[n];
		const struct report *r = &file->found;
		const bool is_own = i->own_disks || r->device.type == TRAC__DEVICE_TYPE__LAPTOP;
		if (r->is_selective && is_own && file->recorded)
			observer_explain(
				_("%s lists only the disks that were named on nwipe's command line. If "
				  "the computer has other disks, import an inventory of it.\n"),
				safe(files_name(&i->files, file->path, 1, name)));
	}
}
