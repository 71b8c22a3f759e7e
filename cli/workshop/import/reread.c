/*
 * trac import --again: reads the reports that this workshop has kept with today's readers, and
 * records the disks and failures that an earlier import left out. It records no success and does
 * not change the review list.
 */
#include <stdlib.h>
#include <string.h>

#include "cli/core/attachments/attachments.h"
#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/progress.h"
#include "cli/core/output/table.h"
#include "cli/core/output/text.h"
#include "cli/core/provenance/provenance.h"
#include "cli/workshop/import/evidence.h"
#include "proto/base/array.h"

struct reread {
	struct import *i;
	struct fault *f;
	unsigned reports; /* that were examined */
	unsigned count, room;
	struct hash *kept;    /* owned; all attachments that tracd holds */
	struct fault refusal; /* the first; the other reports are read all the same */
	/* the attachment that is being read */
	struct hash hash;
	char name[2 * HASH_SIZE + 1];
	struct span bytes, text;
	unsigned erasures;
};

/* Turns the refusal of one report into 0, and keeps it for the end. */
static int defer_refusal(struct reread *r, int rc, const char *name)
{
	if (rc == 0 || r->i->batch.client.fd < 0)
		return rc;
	if (!r->refusal.text[0]) {
		r->refusal = *r->f;
		fault_prefix(&r->refusal, "%s", safe(name));
	}
	return 0;
}

static int record(struct reread *r, struct import_file *file, const struct found_device *device)
{
	return defer_refusal(r, evidence_record(r->i, file, device, r->f), file->path);
}

/* --- files that wait in the review list --- */

static bool is_same_folder(const char *a, const char *b)
{
	const char *x = strrchr(a, '/'), *y = strrchr(b, '/');
	return x && y && x - a == y - b && !memcmp(a, b, (size_t)(x - a));
}

/* Moves an inventory to i->files, where the files of one folder are grouped by machine. */
static void keep_inventory(struct files *l, struct import_file *file)
{
	ARRAY_MORE(l->at, l->count, l->room);
	unsigned k = 0;
	while (k < l->count && !is_same_folder(l->at[k].path, file->path))
		k++;
	file->folder = k < l->count ? l->at[k].folder : ++l->folders;
	l->at[l->count++] = *file;
	*file = (struct import_file){ 0 };
}

static int reread_waiting(struct reread *r)
{
	struct import *i = r->i;
	int rc = 0;
	for (unsigned n = 0; rc == 0 && n < i->review.count; n++) {
		const struct waiting_item *item = &i->review.item[n];
		struct import_file file;
		struct fault gone;
		if (item->state != ITEM_WAITS || item->row || waiting_is_back(item))
			continue;
		if (waiting_file_open(i, item, &file, &gone) == 0 && file.good
		    && (file.found.disk_count || file.found.has_device)) {
			r->reports += waiting_is_first(&i->review, item);
			if (file.found.is_wipe_log || item->line)
				rc = record(r, &file, &file.found.device);
			else
				keep_inventory(&i->files, &file);
		}
		import_file_clear(&file);
	}
	if (rc == 0)
		rc = machines_find(&i->files, &i->machines, r->f);
	for (unsigned n = 0; rc == 0 && n < i->machines.count; n++) {
		const struct machine *m = &i->machines.at[n];
		for (unsigned k = 0; rc == 0 && k < m->file_count; k++)
			rc = record(r, &i->files.at[m->file[k]], &m->all.device);
	}
	return rc;
}

/* --- wipe reports that events cite --- */

static bool cites(const Trac__Event *e, const struct hash *hash)
{
	for (size_t k = 0; k < e->n_attachment; k++) {
		const ProtobufCBinaryData *cited = &e->attachment[k]->sha256;
		if (cited->len == HASH_SIZE && !memcmp(cited->data, hash->b, HASH_SIZE))
			return true;
	}
	return false;
}

/* Sets file->imported_ms if a valid event of this workshop about that device or disk cites the
 * attachment. No such event exists for another member's file, or after a retraction. */
static int find_import(struct reread *r, const char *name, struct import_file *file)
{
	const struct life_line *line;
	struct view v = { 0 };
	if (file->imported_ms || !*name)
		return 0;
	const int rc = known_look(&r->i->batch.client, name, &v, r->f);
	for (unsigned k = 0, n = 0; rc == 0 && (line = lives_next(&v.lives, &k, &n));) {
		const Trac__Event *e = line->input->event;
		if (line_stands(line) && !strcmp(line->input->author, r->i->batch.member)
		    && cites(e, &r->hash)
		    && (!file->imported_ms || e->recorded_ms < file->imported_ms))
			file->imported_ms = e->recorded_ms;
	}
	view_clear(&v);
	return rc;
}

/* The review list knows a file by the hash of the original, from which names were not removed. */
static struct hash original_hash(const struct reread *r)
{
	for (unsigned n = 0; n < r->i->review.count; n++) {
		if (hash_equal(&r->i->review.item[n].kept, &r->hash))
			return r->i->review.item[n].hash;
	}
	return r->hash;
}

static int reread_cited(struct reread *r, struct import_file *file)
{
	const struct report *report = &file->found;
	for (unsigned k = 0; k < report->wipe_count; k++) {
		const struct waiting_item *item = import_waits(r->i, file, report->wipe[k].line);
		if (item && item->state == ITEM_WAITS && !waiting_is_back(item))
			return 0; /* reread_waiting() has read it */
	}
	int rc = find_import(r, report->device.serial, file);
	for (unsigned k = 0; rc == 0 && k < report->disk_count; k++)
		rc = find_import(r, report->disk[k].serial, file);
	if (rc < 0 || !file->imported_ms)
		return rc;
	r->reports++;
	return record(r, file, &report->device);
}

/* An inventory that an event cites was recorded with all its disks, and is skipped. */
static int reread_report(void *ctx, struct span report, unsigned line)
{
	struct reread *r = ctx;
	struct import_file file = { .path = strdup(r->name) };
	int rc = 0;
	if (report.size == r->text.size) {
		import_file_read(&file, r->bytes, &file.fault);
		file.hash = original_hash(r);
		file.kept = r->hash;
		file.attached = true;
	} else {
		/* Early versions kept all reports of a file together. */
		import_file_part(&file, report, line, &r->erasures);
		file.whole = original_hash(r);
	}
	if (file.good && file.found.is_wipe_log)
		rc = reread_cited(r, &file);
	import_file_clear(&file);
	return rc;
}

static int reread_attachment(struct reread *r, const struct hash *hash)
{
	struct buffer b;
	buffer_init(&b, IMPORT_BYTES_MAX);
	int rc = attach_read(&r->i->batch.client, hash->b, &b, r->f);
	if (rc == 0 && b.used) {
		r->hash = *hash;
		r->bytes = (struct span){ b.data, b.used };
		r->erasures = 0;
		struct plain p = plain_open(r->bytes);
		r->text = p.text;
		rc = report_each(report_recognise(r->bytes), p.text, reread_report, r);
		plain_close(&p);
	}
	buffer_clear(&b);
	return rc;
}

static void note_attachment(void *ctx, const Trac__HeldFile *file)
{
	struct reread *r = ctx;
	ARRAY_MORE(r->kept, r->count, r->room);
	memcpy(r->kept[r->count++].b, file->sha256.data, HASH_SIZE);
}

static int reread_attachments(struct reread *r)
{
	const struct import_caller *c = r->i->c;
	struct progress p;
	int rc = attach_each(c->home, note_attachment, r, r->f);
	progress_start(&p, _("importing"), observer_explains());
	for (unsigned k = 0; rc == 0 && k < r->count; k++) {
		hex_write(r->name, r->kept[k].b, HASH_SIZE);
		rc = defer_refusal(r, reread_attachment(r, &r->kept[k]), r->name);
		progress_update(&p, k, r->count, k);
	}
	progress_end(&p);
	return rc;
}

/* --- the result --- */

static int print_added(const json_t *added, struct fault *f)
{
	struct text_table t;
	table_start(&t);
	table_column(&t, _("Device"), COLUMN_LEFT);
	table_column(&t, _("Event"), COLUMN_LEFT);
	table_column(&t, _("Disks"), COLUMN_WRAP);
	for (size_t n = 0; n < json_array_size(added); n++) {
		const json_t *one = json_array_get(added, n),
			     *disks = json_object_get(one, "disks");
		const char *device = json_string_value(json_object_get(one, "device"));
		const char *kind = json_string_value(json_object_get(one, "kind"));
		struct buffer names;
		buffer_init(&names, 1024);
		for (size_t k = 0; k < json_array_size(disks); k++)
			write_format(&names, "%s%s", k ? " " : "",
				     json_string_value(json_array_get(disks, k)));
		table_line(&t);
		table_cell(&t, "%s", device ? safe(device) : "-");
		table_cell(&t, "%s",
			   strcmp(kind, "identified") ? _("wipe failed") : _("disks seen"));
		table_cell(&t, "%s", names.used ? safe(text_end(&names)) : "-");
		buffer_clear(&names);
	}
	return observer_show_table(&t, f);
}

static int print_people(const struct reread *r, const json_t *added)
{
	const struct import_caller *c = r->i->c;
	const size_t count = json_array_size(added);
	char reports[NUMBER_TEXT], events[NUMBER_TEXT];
	if (count && print_added(added, r->f) < 0)
		return -1;
	observer_explain(
		r->i->dry ? _("Reports read: %s. Missing events: %s. Nothing was recorded.\n")
			  : _("Reports read: %s. Events added: %s.\n"),
		number_text(r->reports, c->french, reports), number_text(count, c->french, events));
	if (count && !r->i->dry)
		observer_explain(
			"%s\n  trac reassess\n",
			_("To list the devices that no longer count as erased, and their donors, run:"));
	return 0;
}

static int print_result(const struct reread *r)
{
	const struct import_caller *c = r->i->c;
	json_t *added = json_array();
	for (void *at = json_object_iter(r->i->added); at;
	     at = json_object_iter_next(r->i->added, at))
		json_array_append(added, json_object_iter_value(at));
	int rc = 0;
	if (c->wants_result)
		rc = import_set_result(r->i,
				       json_pack("{s:I, s:I, s:O, s:o}", "reports",
						 (json_int_t)r->reports, "recorded",
						 (json_int_t)r->i->batch.result.recorded, "added",
						 added, "entries", import_entries(r->i)),
				       r->f);
	else if (observer_explains())
		rc = print_people(r, added);
	json_decref(added);
	return rc;
}

int reread_run(struct import *i, struct fault *f)
{
	struct reread r = { .i = i, .f = f };
	i->added = json_object();
	int rc = import_connect(i, f) < 0 || i->batch.is_offline ? -1 : 0;
	if (rc == 0
	    && (waiting_open(&i->review, i->c->home, f) < 0 || reread_attachments(&r) < 0
		|| reread_waiting(&r) < 0 || print_result(&r) < 0))
		rc = -1;
	if (rc == 0 && r.refusal.text[0])
		rc = fault_take(f, r.refusal.code, r.refusal.text, r.refusal.parts);
	free(r.kept);
	json_decref(i->added);
	return rc;
}
