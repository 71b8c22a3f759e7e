/* Adds reports to the inbox, lists them, and imports or discards them. */
#include "cli/workshop/import/import.h"

#include <stdlib.h>
#include <string.h>

#include "cli/core/home/home.h"
#include "cli/core/output/clock.h"
#include "cli/workshop/import/evidence.h"
#include "cli/workshop/import/machine_import.h"

/* --- reports as the files of an import --- */

/* A report without a date of its own has that of its arrival. import_destroy() frees it. */
static struct import *open_import(const struct import_caller *c, struct fault *f)
{
	struct import *i = import_create(c);
	i->option.date = "mtime";
	if (import_connect(i, f) == 0 && waiting_open(&i->review, c->home, f) == 0)
		return i;
	import_destroy(i);
	return NULL;
}

/* A report that somebody has recorded or discarded meanwhile adds no file. */
static int load_report(struct import *i, struct private_db *db, const struct inbox_report *r,
		       unsigned folder, struct fault *f)
{
	char path[PATH_MAX];
	struct buffer body;
	snprintf(path, sizeof path, "inbox/%s/%lld%s%s", r->bench, (long long)r->number,
		 *r->name ? "_" : "", r->name);
	buffer_init(&body, IMPORT_BYTES_MAX);
	int rc = inbox_reports_read(db, r->number, &body, f);
	if (rc > 0)
		rc = files_add_bytes(&i->files, path, folder, (struct span){ body.data, body.used },
				     r->received_ms, f);
	buffer_clear(&body);
	return rc;
}

/* --- failed wipes --- */

static int record_file_failures(struct import *i, struct import_file *file, struct fault *f)
{
	struct fault ignored; /* a refused list of disks must not hide the failure */
	struct host h;
	int rc = host_open(i, &file->found.device, &h, f);
	if (rc == 0)
		evidence_record_disks(i, file, &h, &ignored);
	for (unsigned k = 0; rc == 0 && k < file->found.wipe_count; k++)
		rc = evidence_record_failure(i, file, &h, &file->found.wipe[k], f);
	host_close(&h);
	return rc;
}

/* Does not lock the review list, so a person who answers questions delays nothing. */
static int record_failures(const struct import_caller *c, struct private_db *db,
			   struct inbox_report *r, struct fault *f)
{
	if (r->state != INBOX_URGENT)
		return 0;
	struct import *i = open_import(c, f);
	if (!i)
		return -1;
	int rc = load_report(i, db, r, 1, f);
	for (unsigned k = 0; rc >= 0 && k < i->files.count; k++) {
		struct import_file *file = &i->files.at[k];
		if (file->good && upload_count_failures(&file->found))
			rc = record_file_failures(i, file, f);
	}
	import_destroy(i);
	if (rc < 0 || client_check_operation(f) < 0
	    || inbox_reports_clear_urgent(db, r->number, f) < 0)
		return fault_prefix(f, "report %lld", (long long)r->number);
	r->state = INBOX_WAITING;
	return 0;
}

/* Opens the database and lists the waiting reports. NULL: there is nothing to free. */
static struct private_db *open_reports(const char *home, enum private_mode mode,
				       struct inbox_reports *all, struct fault *f)
{
	struct private_db *db = private_open(home, mode, f);
	*all = (struct inbox_reports){ 0 };
	if (!db || inbox_reports_list(db, all, f) == 0)
		return db;
	private_close(db);
	free(all->at);
	*all = (struct inbox_reports){ 0 };
	return NULL;
}

int inbox_record_failures(const struct import_caller *c, struct fault *f)
{
	struct inbox_reports all;
	struct private_db *db = open_reports(c->home, PRIVATE_WRITE, &all, f);
	int rc = db ? 0 : -1;
	for (unsigned k = 0; k < all.count; k++) {
		struct fault why;
		if (record_failures(c, db, &all.at[k], &why) == 0)
			continue;
		*f = why;
		rc = -1;
		if (why.code == FAULT_UNAVAILABLE)
			break;
	}
	private_close(db);
	free(all.at);
	return rc;
}

/* --- adding --- */

/* Copies a name that a bench has chosen, so that it is safe to print and is one step of a path. */
static void copy_name(char *to, size_t size, const char *name)
{
	snprintf(to, size, "%s", name);
	const bool is_clean = text_is_clean(to, strlen(to));
	for (; *to; to++) {
		if (*to == '/' || (!is_clean && (*to < ' ' || *to > '~')))
			*to = '_';
	}
}

static int check_space(struct private_db *db, const char *bench, struct fault *f)
{
	struct inbox_usage own, all;
	if (inbox_reports_usage(db, bench, &own, f) < 0
	    || inbox_reports_usage(db, NULL, &all, f) < 0)
		return -1;
	if (own.parts <= INBOX_PARTS_MAX / 2 && own.bytes <= INBOX_BYTES_MAX / 2
	    && all.parts <= INBOX_PARTS_MAX && all.bytes <= INBOX_BYTES_MAX)
		return 0;
	return fault_set(f, FAULT_FULL,
			 "the inbox has no space for this report from %s. Run trac inbox record on "
			 "the workshop's node, then send the report again",
			 bench);
}

static int store_report(struct private_db *db, struct span body, struct inbox_report *r,
			struct fault *f)
{
	struct hash sha256;
	hash_bytes(body.data, body.size, &sha256);
	if (private_begin(db, f) < 0)
		return -1;
	const int found = inbox_reports_find(db, &sha256, r, f);
	int rc = found < 0 ? -1 : !found;
	if (rc > 0
	    && (inbox_reports_insert(db, r, &sha256, body, f) < 0
		|| check_space(db, r->bench, f) < 0))
		rc = -1;
	return private_end(db, rc, f);
}

int inbox_add(const struct import_caller *c, const char *bench, const char *name,
	      const struct upload *upload, struct inbox_report *out, struct fault *f)
{
	struct fault ignored; /* the report stays urgent, and inbox_record_failures() tries again */
	*out = (struct inbox_report){ .state = upload->failures ? INBOX_URGENT : INBOX_WAITING,
				      .received_ms = clock_now_ms(),
				      .parts = upload->parts,
				      .wipes = upload->wipes,
				      .failures = upload->failures,
				      .size = upload->body.used };
	copy_name(out->bench, sizeof out->bench, bench);
	copy_name(out->name, sizeof out->name, name);
	snprintf(out->format, sizeof out->format, "%s", report_name(upload->format));
	snprintf(out->device, sizeof out->device, "%s", upload->device);
	struct private_db *db = private_open(c->home, PRIVATE_WRITE, f);
	const struct span body = { upload->body.data, upload->body.used };
	const int rc = db ? store_report(db, body, out, f) : -1;
	if (rc >= 0)
		record_failures(c, db, out, &ignored);
	private_close(db);
	return rc;
}

/* --- listing --- */

int inbox_load(struct inbox *out, const char *home, struct fault *f)
{
	*out = (struct inbox){ 0 };
	struct private_db *db = open_reports(home, PRIVATE_READ, &out->reports, f);
	if (!db)
		return -1;
	private_close(db);
	out->bench = calloc(out->reports.count + 1, sizeof *out->bench);
	for (unsigned k = 0; k < out->reports.count; k++) {
		const struct inbox_report *r = &out->reports.at[k];
		if (k == 0 || strcmp(r->bench, r[-1].bench) != 0)
			out->bench[out->bench_count++] = (struct inbox_bench){ .name = r->bench,
									       .report = r };
		struct inbox_bench *b = &out->bench[out->bench_count - 1];
		b->count++;
		b->wipes += r->wipes;
		b->failures += r->failures;
		b->urgent += r->state == INBOX_URGENT;
		b->last_ms = r->received_ms;
		if (r->number > out->last_number)
			out->last_number = r->number;
	}
	return 0;
}

void inbox_clear(struct inbox *in)
{
	free(in->reports.at);
	free(in->bench);
	*in = (struct inbox){ 0 };
}

/* --- recording and discarding --- */

static void keep_selected(struct inbox_reports *all, const struct inbox_selection *which)
{
	unsigned kept = 0;
	for (unsigned k = 0; k < all->count; k++) {
		const struct inbox_report *r = &all->at[k];
		if ((!which->bench || !*which->bench || strcmp(which->bench, r->bench) == 0)
		    && r->number >= which->first && (!which->last || r->number <= which->last))
			all->at[kept++] = *r;
	}
	all->count = kept;
}

static int finish_reports(struct private_db *db, const struct inbox_reports *all,
			  struct inbox_result *out, struct fault *f)
{
	if (private_begin(db, f) < 0)
		return -1;
	int rc = 0;
	for (unsigned k = 0; rc == 0 && k < all->count; k++) {
		rc = inbox_reports_finish(db, all->at[k].number, clock_now_ms(), f);
		out->failures += all->at[k].failures;
	}
	out->reports = all->count;
	return private_end(db, rc, f);
}

/* The files of a bench share a folder, in which a PDF finds its log. An inventory gets a folder of
 * its own, because two inventories of one machine may list different disks. */
static int load_reports(struct import *i, struct private_db *db, const struct inbox_reports *all,
			struct fault *f)
{
	struct files *l = &i->files;
	unsigned folder = 0;
	for (unsigned k = 0; k < all->count; k++) {
		const unsigned first = l->count;
		if (k == 0 || strcmp(all->at[k].bench, all->at[k - 1].bench) != 0)
			folder = ++l->folders;
		if (load_report(i, db, &all->at[k], folder, f) < 0)
			return -1;
		bool has_inventory = false;
		for (unsigned n = first; n < l->count; n++)
			has_inventory |= report_is_inventory(l->at[n].format);
		l->folders += has_inventory;
		for (unsigned n = first; has_inventory && n < l->count; n++)
			l->at[n].folder = l->folders;
	}
	return 0;
}

/* An import tolerates a waiting file that it cannot attach, because the original exists. */
static int attach_waiting(struct import *i, struct fault *f)
{
	for (unsigned k = 0; k < i->files.count; k++) {
		struct import_file *file = &i->files.at[k];
		const bool is_kept = file->format != REPORT_UNKNOWN
				     && file->format != REPORT_OTHER_TEXT;
		if (file->state == FILE_WAITS && is_kept && import_attach(i, file, f) < 0)
			return -1;
	}
	return 0;
}

static int import_reports(const struct import_caller *c, struct private_db *db,
			  const struct inbox_reports *all, bool own_disks, struct inbox_result *out,
			  struct fault *f)
{
	struct import *i = open_import(c, f);
	if (!i)
		return -1;
	i->own_disks = own_disks;
	int rc = -1;
	if (load_reports(i, db, all, f) == 0 && files_group(i, f) == 0 && import_record(i, f) == 0
	    && attach_waiting(i, f) == 0 && client_check_operation(f) == 0)
		rc = finish_reports(db, all, out, f);
	out->recorded = i->batch.result.recorded;
	out->known = i->batch.result.known_before + i->batch.result.repeated;
	out->questions = waiting_count(&i->review);
	import_destroy(i);
	return rc;
}

int inbox_record(const struct import_caller *c, const struct inbox_selection *which, bool own_disks,
		 struct inbox_result *out, struct fault *f)
{
	struct inbox_reports all;
	struct private_db *db = open_reports(c->home, PRIVATE_WRITE, &all, f);
	*out = (struct inbox_result){ 0 };
	keep_selected(&all, which);
	const int rc = !db ? -1 : all.count ? import_reports(c, db, &all, own_disks, out, f) : 0;
	private_close(db);
	free(all.at);
	return rc;
}

int inbox_discard(const struct import_caller *c, const struct inbox_selection *which,
		  struct inbox_result *out, struct fault *f)
{
	struct inbox_reports all;
	struct private_db *db = open_reports(c->home, PRIVATE_WRITE, &all, f);
	int rc = db ? 0 : -1;
	*out = (struct inbox_result){ 0 };
	keep_selected(&all, which);
	for (unsigned k = 0; rc == 0 && k < all.count; k++) {
		/* A failure that tracd refuses as invalid must not stay in the inbox for ever. */
		if (record_failures(c, db, &all.at[k], f) < 0 && f->code != FAULT_INPUT)
			rc = -1;
	}
	if (rc == 0)
		rc = finish_reports(db, &all, out, f);
	private_close(db);
	free(all.at);
	return rc;
}
