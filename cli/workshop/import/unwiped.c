/* Lists the disks that the wipe reports of an import show and that still hold data after it. */
#include <string.h>

#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/text.h"
#include "cli/workshop/import/evidence.h"
#include "proto/base/shell.h"

/* The last run on that disk; NULL if the tool did not work on it. */
static const struct report_wipe *last_run(const struct report *report, unsigned disk)
{
	for (unsigned k = report->wipe_count; k-- > 0;) {
		if (report->wipe[k].disk == disk && !wipe_found_blank(&report->wipe[k]))
			return &report->wipe[k];
	}
	return NULL;
}

static void add_once(json_t *list, json_t *disk)
{
	for (size_t k = 0; k < json_array_size(list); k++) {
		if (json_equal(json_array_get(list, k), disk)) {
			json_decref(disk);
			return;
		}
	}
	json_array_append_new(list, disk);
}

/* Adds the disk if it holds data. A disk that is in no known device is added only if its wipe
 * failed or nothing was wiped, because it is probably the system disk of a bench. `run` is the last
 * run on the disk, or NULL. */
static int check_disk(struct import *i, const struct import_file *file,
		      const struct report_disk *disk, const struct report_wipe *run,
		      struct fault *f)
{
	const struct report *report = &file->found;
	const bool has_failed = run && run->result != TRAC__OUTCOME__SUCCESS;
	struct fault why = { .code = FAULT_NONE };
	if (has_failed)
		erasure_doubt(run, &why);
	else if (!run && *disk->name == '?')
		fault_set(&why, FAULT_INPUT,
			  "nwipe could not open this disk, and does not name it");
	struct disk_holder asked = { 0 };
	struct host h = { 0 };
	const bool is_named = medium_key(disk) != 0;
	int rc = is_named ? disk_holder_ask(i, disk, NULL, &asked, f)
			  : host_open(i, &report->device, &h, f);
	const char *device = h.life ? fields_device(&h.identity) : fields_device(&asked.identity);
	if (disk->is_of_phone && *report->device.imei)
		device = report->device.imei;
	const bool is_known = h.life || asked.is_known;
	const bool has_data = h.life ? data_is_left(h.life->data) : asked.has_data;
	const bool is_success = run && !has_failed;
	const struct fields *holder = h.life ? &h.identity : &asked.identity;
	struct wipe_order order = { 0 };
	if (rc == 0 && is_success && has_data)
		rc = wipe_order_find(i, file, run, holder, disk->serial, &order, f);
	if (*order.later_failure)
		fault_set(&why, FAULT_INPUT,
			  "a failed wipe is dated after this one, but a bench's clock may be in "
			  "UTC. If you know that the failure came first, run %s",
			  shell_command("trac undo %s", order.later_failure).text);
	else if (rc == 0 && is_success)
		rc = wipe_explain_void(i, holder, disk, &why, f);
	const bool is_left = is_known ? has_data : has_failed || !report->wipe_count;
	if (rc == 0 && (is_success ? why.code != FAULT_NONE : is_left))
		add_once(i->unwiped,
			 json_pack("{s:o, s:b, s:o, s:o, s:b, s:o, s:o}", "device",
				   json_text(device), "phone", disk->is_of_phone, "disk",
				   json_text(*disk->serial ? disk->serial : disk->name), "model",
				   json_text(disk->model), "failed", has_failed, "why",
				   json_text(why.text), "why_parts", json_text(why.parts)));
	fields_clear(&asked.identity);
	host_close(&h);
	return rc;
}

/* True if the run failed, or is a success that this import may have recorded. */
static bool is_decided(struct import *i, const struct import_file *file,
		       const struct report_wipe *e)
{
	const struct waiting_item *item = import_waits(i, file, e->line);
	return e->result == TRAC__OUTCOME__SUCCESS ? file->recorded && !item : e->result != 0;
}

int unwiped_find(struct import *i, struct fault *f)
{
	for (unsigned n = 0; n < i->files.count; n++) {
		const struct import_file *file = &i->files.at[n];
		const struct report *report = &file->found;
		if (!file->good || file->state == FILE_SETTLED
		    || !(report->is_wipe_log || report->wipe_count))
			continue;
		for (unsigned k = 0; k < report->disk_count; k++) {
			const struct report_wipe *e = last_run(report, k);
			if ((e ? is_decided(i, file, e) : storage_is_part(&report->disk[k]))
			    && check_disk(i, file, &report->disk[k], e, f) < 0)
				return -1;
		}
	}
	return 0;
}

static void print_reason(const json_t *disk)
{
	const char *text = json_string_value(json_object_get(disk, "why"));
	char words[FAULT_TEXT_MAX];
	struct fault why;
	if (!text)
		return;
	fault_take(&why, FAULT_INPUT, text, json_string_value(json_object_get(disk, "why_parts")));
	observer_explain(_("    Reason: %s\n"), safe_sentence(lang_fault(&why, words)));
}

void unwiped_print(const struct import *i)
{
	const char *above = "";
	for (size_t k = 0; k < json_array_size(i->unwiped); k++) {
		const json_t *one = json_array_get(i->unwiped, k);
		const char *device = json_string_value(json_object_get(one, "device"));
		char name[DISK_WORDS_SIZE];
		disk_words(one, name);
		if (device && (!k || strcmp(device, above)))
			observer_explain(_("%s is NOT ERASED:\n"), safe(device));
		else if (!device && (!k || *above))
			observer_explain("%s\n", _("NOT ERASED, and not in any known device:"));
		above = device ? device : "";
		observer_explain(
			json_is_true(json_object_get(one, "phone"))
				? _("  Its built-in storage may still hold data. Reset the device again.\n")
			: json_is_true(json_object_get(one, "failed"))
				? _("  The wipe of disk %s did not succeed. Wipe it again, or remove it.\n")
			: json_is_string(json_object_get(one, "why"))
				? _("  Disk %s does not count as erased. Wipe it, or remove it.\n")
				: _("  Disk %s was seen but not wiped. Wipe it, or remove it.\n"),
			safe(name));
		print_reason(one);
	}
}
