/*
 * Files that wait are read again: for a person who decides, and by itself once an inventory tells
 * whose disk it was. Apart from waiting.c, because trac counts what waits without reading files.
 */
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "cli/core/attachments/attachments.h"
#include "cli/core/output/files.h"
#include "cli/workshop/import/evidence.h"

/* An earlier version kept all reports of a file together: this finds the one of an item. */
struct choice {
	struct import_file *file;
	struct span text;
	unsigned line, erasures;
};

static int choose_report(void *ctx, struct span report, unsigned line)
{
	struct choice *c = ctx;
	struct import_file one = { .mtime_ms = c->file->mtime_ms };
	bool is_it = false;
	if (report.size == c->text.size)
		return 0;
	import_file_part(&one, report, line, &c->erasures);
	for (unsigned k = 0; k < one.found.wipe_count; k++) {
		one.found.wipe[k].line += one.above;
		is_it |= one.found.wipe[k].line == c->line;
	}
	if (is_it) {
		one.path = strdup(c->file->path);
		import_file_clear(c->file);
		*c->file = one;
		return -1;
	}
	import_file_clear(&one);
	return 0;
}

int waiting_file_open(struct import *i, const struct waiting_item *item, struct import_file *file,
		      struct fault *f)
{
	struct fault unread = { 0 };
	struct buffer b;
	struct stat s;
	struct hash h;
	buffer_init(&b, IMPORT_BYTES_MAX);
	*file = (struct import_file){ .path = strdup(item->file) };
	int rc = 0;
	/* whether the file still stands where it was, unchanged */
	bool is_there = stat(item->file, &s) == 0 && file_read(item->file, &b, &unread) == 0;
	if (is_there) {
		hash_bytes(b.data ? b.data : (const uint8_t *)"", b.used, &h);
		is_there = hash_equal(&h, &item->hash);
	}
	if (is_there) {
		file->mtime_ms = (int64_t)s.st_mtim.tv_sec * 1000;
	} else {
		buffer_clear(&b);
		buffer_init(&b, IMPORT_BYTES_MAX);
		file->attached = true;
		rc = attach_read(&i->batch.client, item->kept.b, &b, f);
		if (rc < 0)
			fault_prefix(f, "%s was removed or changed. Import it again from its "
					"current location",
				     item->file);
	}
	if (rc == 0) {
		const struct span bytes = { b.data ? b.data : (const uint8_t *)"", b.used };
		struct plain p = plain_open(bytes);
		struct choice c = { .file = file, .text = p.text, .line = item->line };
		import_file_read(file, bytes, &unread);
		file->hash = item->hash;       /* by which its events are known */
		if (item->line)
			report_each(file->format, p.text, choose_report, &c);
		plain_close(&p);
		file->imported_ms = item->at_ms;
	}
	buffer_clear(&b);
	return rc;
}

/* --- those that waited for an inventory --- */

/* Whether the item is the first that waits of its file, and this import has no copy of that. */
static bool is_first(const struct import *i, unsigned n)
{
	const struct waiting_item *item = &i->review.item[n];
	if (item->state != ITEM_WAITS || item->row || !waiting_is_first(&i->review, item))
		return false;
	for (unsigned k = 0; k < i->files.count; k++) {
		if (hash_equal(&i->files.at[k].hash, &item->hash))
			return false;
	}
	return true;
}

static bool has_disk_of(const struct report *machine, const struct report *log)
{
	for (unsigned n = 0; n < machine->disk_count; n++) {
		for (unsigned k = 0; k < log->wipe_count; k++) {
			if (medium_compare(&machine->disk[n], wiped_disk(log, &log->wipe[k]))
			    == MEDIUM_SAME)
				return true;
		}
		for (unsigned k = 0; !log->has_device && !log->is_wipe_log
		     && k < log->disk_count; k++) {
			if (medium_compare(&machine->disk[n], &log->disk[k]) == MEDIUM_SAME)
				return true;
		}
	}
	return false;
}

/* Whether the file is about a disk of a machine that is known now, and then puts it beside that. */
static bool is_wanted(const struct import *i, const struct report *learnt,
		      struct import_file *file)
{
	if (learnt)
		return has_disk_of(learnt, &file->found);
	for (unsigned k = 0; k < i->machines.count; k++) {
		file->folder = i->machines.at[k].folder;
		if (has_disk_of(&i->machines.at[k].all, &file->found))
			return true;
	}
	return false;
}

int waiting_files_record(struct import *i, const struct report *learnt, struct fault *f)
{
	/* the options of this import are about its own files */
	const char *date = i->option.date;
	const bool own_disks = i->own_disks;
	int rc = 0;
	i->option.date = NULL;
	i->own_disks = false;
	i->batch.listener.acknowledged = NULL;
	for (unsigned n = 0; rc == 0 && (learnt || i->machines.count) && n < i->review.count; n++) {
		struct import_file file;
		struct fault gone;
		if (!is_first(i, n) || (learnt && !i->review.item[n].line))
			continue;
		if (waiting_file_open(i, &i->review.item[n], &file, &gone) == 0 && file.good
		    && is_wanted(i, learnt, &file)) {
			if (learnt && learnt->is_wipe_log) {
				evidence_record(i, &file, &file.found.device, f);
				rc = i->batch.client.fd < 0 ? -1 : 0;
			} else {
				rc = file.found.wipe_count ? erasures_record(i, &file, f)
					: import_rest(i, &file, f);
				i->taken_up += file.recorded;
			}
		}
		import_file_clear(&file);
	}
	i->option.date = date;
	i->own_disks = own_disks;
	return rc;
}
