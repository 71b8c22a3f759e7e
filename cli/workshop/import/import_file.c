/* Reads the files of workshop tools, and names them; what becomes of each. */
#include <stdlib.h>
#include <string.h>

#include "cli/core/activity/activity.h"
#include "cli/core/attachments/attachments.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/files.h"
#include "cli/core/output/json.h"
#include "cli/workshop/import/machine_import.h"

void import_file_part(struct import_file *one, struct span report, unsigned line,
		      unsigned *erasures)
{
	one->text = malloc(report.size + 1);
	memcpy(one->text, report.data, report.size);
	import_file_read(one, report, &one->fault);
	one->above = report_has_rows(one->format) ? line : *erasures;
	*erasures += one->found.wipe_count;
}

int import_file_bytes(const struct import_file *file, struct buffer *b, struct fault *f)
{
	struct hash now;
	if (file->text)
		write_bytes(b, file->text, file->size);
	else if (file_read(file->path, b, f) < 0)
		return -1;
	hash_bytes(b->data ? b->data : (const uint8_t *)"", b->used, &now);
	if (!hash_equal(&now, &file->hash))
		return fault_set(f, FAULT_INPUT, "%s changed while it was being read. Import it "
						 "again", file->path);
	/* what it says of people is not kept */
	report_cut(file->format, b->data, b->used);
	return 0;
}

int import_file_read(struct import_file *file, struct span bytes, struct fault *f)
{
	uint8_t *copy = malloc(bytes.size + 1);
	hash_bytes(bytes.data, bytes.size, &file->hash);
	file->size = bytes.size;
	file->format = report_recognise(bytes);
	/* what is attached says nothing of people */
	file->kept = file->hash;
	memcpy(copy, bytes.data, bytes.size);
	if (report_cut(file->format, copy, bytes.size))
		hash_bytes(copy, bytes.size, &file->kept);
	free(copy);
	if (file->format == REPORT_CSV || file->format == REPORT_JSON_LINES) {
		file->good = true;
		return 0;
	}
	file->good = report_read(file->format, bytes, &file->found, f) == 0;
	file->disks = file->good && !file->found.is_wipe_log ? file->found.disk_count : 0;
	for (unsigned k = 0; file->good && k < file->found.wipe_count; k++) {
		const struct report_wipe *e = &file->found.wipe[k];
		file->wipes += e->is_erasure;
		file->failed += e->is_erasure && e->result == TRAC__OUTCOME__FAILURE;
	}
	return file->good ? 0 : -1;
}

void import_file_clear(struct import_file *file)
{
	free(file->path);
	free(file->text);
	report_clear(&file->found);
	*file = (struct import_file){ 0 };
}

void files_clear(struct files *l)
{
	for (unsigned i = 0; i < l->count; i++)
		import_file_clear(&l->at[i]);
	fields_clear(&l->raid_logs);
	free(l->at);
	*l = (struct files){ 0 };
}

const char *files_name(const struct files *l, const char *path, unsigned steps,
		       char out[FILE_NAME_SHORT])
{
	unsigned needed = 1;
	for (unsigned k = 0; k < l->count; k++)
		needed = file_steps(path, l->at[k].path, needed);
	return file_name_end(path, steps, needed, out);
}

/* --- what becomes of it: an event, or it waits --- */

int import_attach(struct import *i, struct import_file *file, struct fault *f)
{
	struct hash now;
	struct buffer b;
	if (file->attached || i->dry)
		return 0;
	buffer_init(&b, IMPORT_BYTES_MAX);
	int rc = import_file_bytes(file, &b, f);
	if (rc == 0 && i->group && b.used && b.used <= ATTACH_PIECE_MAX)
		rc = group_take_file(i, &b, f);
	else if (rc == 0)
		rc = attach_bytes(&i->batch.client, file->path,
				  (struct span){ b.data, b.used }, now.b, f);
	buffer_clear(&b);
	file->attached = rc == 0;
	return rc;
}

int import_set_result(struct import *i, json_t *result, struct fault *f)
{
	json_decref(i->result);
	i->result = result;
	return result ? 0 : json_refuse(f);
}

const char *import_path(const struct import *i)
{
	const char *path = i->files.count ? i->files.at[0].path : i->path;
	return path ? path : "";
}

static int stage(void *import, struct fault *f)
{
	struct import *i = import;
	return activity_stage_import(&i->batch, import_path(i), i->files.count > 1, f);
}

int import_connect(struct import *i, struct fault *f)
{
	const int rc = batch_open(&i->batch, i->c->home, f);
	i->batch.listener.stage = stage;
	i->batch.listener.owner = i;
	i->batch.options.reports_warnings = observer_explains();
	i->batch.options.confirmed = i->confirmed;
	i->batch.options.is_dry_run = i->dry;
	i->batch.is_offline = rc < 0 && i->dry;
	return i->dry ? 0 : rc;
}

int import_look(const struct import *i, const char *identifier, struct view *v, struct fault *f)
{
	return batch_look((struct batch *)&i->batch, identifier, v, f);
}

void import_expect(struct import *i)
{
	for (const struct import_file *file = i->files.at; file < i->files.at + i->files.count;
	     file++) {
		const struct report *r = &file->found;
		const char *const names[] = { r->device.serial, r->device.imei, r->device.uuid,
					      r->device.board_serial, r->device.chassis_serial };
		for (size_t k = 0; k < sizeof names / sizeof *names; k++)
			batch_expect(&i->batch, names[k]);
		for (unsigned k = 0; k < r->disk_count; k++) {
			batch_expect(&i->batch, r->disk[k].serial);
			batch_expect(&i->batch, r->disk[k].wwn);
		}
	}
}

int import_add(struct import *i, const struct fields *l, const uint8_t id[EVENT_ID_SIZE],
	       struct fault *f)
{
	struct action a = { FROM_EVENT, .fields = *l, .is_report = true, .needs_date = true };
	memcpy(a.id, id, EVENT_ID_SIZE);
	const int rc = batch_add_action(&i->batch, &a, f);
	if (rc == 0 && i->group)
		i->group->new_events += !made_id_is_recorded(&i->batch.client, id);
	return rc;
}

int import_flush(struct import *i, struct fault *f)
{
	return i->group ? 0 : batch_send(&i->batch, f);
}

uint64_t import_count_new(const struct import *i)
{
	return i->batch.result.recorded + i->batch.result.would_record
	       + (i->group ? i->group->new_events : 0);
}

json_t *import_entries(const struct import *i)
{
	const struct batch *b = &i->batch;
	char first[REFERENCE_MAX];
	json_t *all = b->result.runs > BATCH_RUNS_MAX ? json_null() : json_array();
	for (unsigned k = 0; k < b->result.runs && json_is_array(all); k++)
		json_array_append_new(all, json_pack("{s:s, s:I}", "first",
			member_reference(b->member, b->epoch, b->result.run[k].first, first),
			"count", (json_int_t)b->result.run[k].count));
	return all;
}

void import_told(struct import_file *file, bool is_new)
{
	if (is_new)
		file->recorded++;
	else
		file->known++;
	if (file->state == FILE_UNREAD || file->state == FILE_KNOWN)
		file->state = file->recorded ? FILE_RECORDED : FILE_KNOWN;
}

int import_send(struct import *i, struct import_file *file, const struct fields *l,
		const uint8_t id[EVENT_ID_SIZE], struct fault *f)
{
	const uint64_t before = import_count_new(i);
	if (import_add(i, l, id, f) < 0 || import_flush(i, f) < 0)
		return -1;
	import_told(file, import_count_new(i) > before);
	return 0;
}

const char *import_name_run(const struct batch *b, unsigned index, char out[RANGE_SIZE])
{
	const struct batch_run *run = &b->result.run[index];
	char first[REFERENCE_MAX];
	snprintf(out, RANGE_SIZE, "%s-%llu",
		 member_reference(b->member, b->epoch, run->first, first),
		 (unsigned long long)(run->first + run->count - 1));
	return out;
}

struct waiting_item *import_waits(struct import *i, const struct import_file *file, unsigned line)
{
	struct waiting_item *one = waiting_find(&i->review, &file->hash, line);
	if (one || !file->text)
		return one;
	one = waiting_find(&i->review, &file->whole, line ? line + file->above : 0);
	/* a whole file that waits is asked about again, report by report */
	return one && (line || one->state != ITEM_WAITS) ? one : NULL;
}

int import_wait(struct import *i, struct import_file *file, unsigned line, const struct fault *what,
		struct fault *f)
{
	if (i->batch.is_offline) {
		file->state = FILE_WAITS;
		return 0;
	}
	if (i->group)
		return fault_copy(f, FAULT_INPUT, what->text); /* It is then recorded alone. */
	/* The doubt may come from a lost request, which no person can answer. */
	if (client_check_operation(f) < 0)
		return -1;
	if (file->fault.code == FAULT_FULL || file->fault.code == FAULT_BUSY) {
		*f = file->fault;
		return -1;
	}
	const struct waiting_item *before = import_waits(i, file, line);
	struct waiting_item like = {
		.hash = before ? before->hash : file->hash, .kept = file->kept,
		.line = before ? before->line : line, .file = file->path,
		.format = (char *)report_name(file->format),
		.what = (char *)what->text, .what_parts = (char *)what->parts,
		.why = file->fault.text, .why_parts = file->fault.parts,
		.about = file->fault.about,
		.likely = *file->likely ? file->likely : NULL, .at_ms = clock_now_ms(),
	};
	/* tracd does not store what nobody can read, nor lists, which may name people */
	const bool is_kept = file->format != REPORT_UNKNOWN && file->format != REPORT_EMPTY
		&& file->format != REPORT_LIST && file->format != REPORT_OTHER_TEXT;
	if (is_kept && import_attach(i, file, f) < 0 && i->batch.client.fd < 0)
		return -1;
	like.about.causes |= what->about.causes;
	struct waiting_item *item = waiting_add(&i->review, &like);
	if (!item)
		return -1;
	if (item->state == ITEM_WAITS)
		file->state = FILE_WAITS;
	else if (file->state == FILE_UNREAD)
		file->state = FILE_SETTLED;
	return 0;
}

/* --- what nobody could assign --- */

/* Returns 1 if the devices of all its disks are known, so that it contains nothing new. */
static int disks_known(struct import *i, struct import_file *file, struct fault *f)
{
	struct fault why = file->fault;
	char likely[FOUND_TEXT];
	int known = 1;
	memcpy(likely, file->likely, sizeof likely);
	for (unsigned k = 0; known && k < file->found.disk_count; k++) {
		struct whose whose;
		known = disk_whose(i, file, NULL, &file->found.disk[k], NULL, &whose, f) == 0;
		fields_clear(&whose.device);
		if (!known && i->batch.client.fd < 0)
			return -1;
	}
	if (!known && !why.text[0])
		file->fault = *f;
	if (*likely)
		memcpy(file->likely, likely, sizeof likely);
	return known;
}

/* Whether it is an empty file beside others that were read. An empty file alone may be output that
 * is missing. */
static bool is_passed_over(const struct import *i, const struct import_file *file)
{
	if (file->given || file->format != REPORT_EMPTY)
		return false;
	for (unsigned k = 0; k < i->files.count; k++) {
		const struct import_file *other = &i->files.at[k];
		if (other->folder == file->folder
		    && (other->state == FILE_RECORDED || other->state == FILE_KNOWN))
			return true;
	}
	return false;
}

int import_rest(struct import *i, struct import_file *file, struct fault *f)
{
	const struct waiting_item *before = import_waits(i, file, 0);
	char device[200] = "";
	struct fault what;
	if (before && before->state != ITEM_WAITS) {
		file->state = FILE_SETTLED;
		return 0;
	}
	if (is_passed_over(i, file)) {
		file->state = FILE_PASSED;
		waiting_done(&i->review, &file->hash, 0);
		return 0;
	}
	const bool is_disk_report = file->good && !file->found.has_device && file->found.disk_count;
	if (is_disk_report && !report_names_disk(&file->found) && file->found.unnamed.code) {
		file->fault = file->found.unnamed;
	} else if (is_disk_report) {
		int known = disks_known(i, file, f);
		if (known < 0)
			return -1;
		if (known) {
			file->state = FILE_KNOWN;
			waiting_done(&i->review, &file->hash, 0);
			return 0;
		}
	}
	const struct report *found = &file->found;
	const struct report_disk *m = found->disk;
	if (found->has_device)
		device_words(&found->device, device);
	if (found->has_device || !found->disk_count)
		fault_copy(&what, FAULT_INPUT, device);
	else if (found->disk_count == 1)
		fault_set(&what, FAULT_INPUT, "disk %.60s %.60s", m->model, m->serial);
	else
		fault_set(&what, FAULT_INPUT, "%u disks (model and serial number of the first: "
			"%.60s %.60s)", found->disk_count,
			  m->model, m->serial);
	return import_wait(i, file, 0, &what, f);
}
