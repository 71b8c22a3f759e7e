/*
 * trac import: a list that people keep, or files of workshop tools. Of these, machines come first,
 * so that tracd knows whose disks they are; then erasures, with those that waited for one of these
 * machines; then events in CSV and JSON lines. Everything else goes to the review list.
 */
#include "cli/workshop/import/import.h"

#include <dirent.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/stat.h>

#include "cli/core/activity/activity.h"
#include "cli/core/home/drive_files.h"
#include "cli/core/home/home.h"
#include "cli/core/output/files.h"
#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/messages.h"
#include "cli/core/output/progress.h"
#include "cli/core/output/table.h"
#include "cli/core/output/text.h"
#include "cli/core/provenance/provenance.h"
#include "cli/core/recording/recording.h"
#include "cli/workshop/files/markup.h"
#include "cli/workshop/files/shredos.h"
#include "cli/workshop/import/activation_lock.h"
#include "cli/workshop/import/dates.h"
#include "cli/workshop/import/eui.h"
#include "cli/workshop/import/evidence.h"
#include "cli/workshop/import/machine_import.h"
#include "cli/workshop/import/remarks.h"
#include "cli/workshop/import/review.h"
#include "proto/base/array.h"
#include "proto/base/shell.h"
#include "proto/calendar/commune.h"
#include "proto/input/input.h"
#include "proto/input/value.h"

/* --- finding files, in folders recursively, and reading them --- */

static struct import_file *file_new(struct files *l, const char *path, unsigned folder,
				    struct fault *f)
{
	if (l->count == IMPORT_FILES_MAX) {
		fault_set(f, FAULT_LIMIT, "cannot import more than %d files at once. Import the "
					  "directories one at a time",
			  IMPORT_FILES_MAX);
		return NULL;
	}
	ARRAY_MORE(l->at, l->count, l->room);
	struct import_file *file = &l->at[l->count++];
	*file = (struct import_file){ .path = strdup(path), .folder = folder };
	return file;
}

/* The file that is read, and its reports. */
struct load {
	struct files *l;
	struct span bytes, text;
	struct hash whole;
	unsigned first, reports, erasures;
	bool is_converted;          /* the text is that of a sheet, and not the bytes of the file */
};

/* Adds a report of the file. It stands for the whole file when that has no other. */
static int load_report(void *ctx, struct span report, unsigned line)
{
	struct load *r = ctx;
	struct fault ignored;
	struct import_file *file = &r->l->at[r->first];
	if (!r->is_converted && report.size == r->text.size) {
		import_file_read(file, r->bytes, &file->fault);
		return 0;
	}
	if (r->reports++ && !(file = file_new(r->l, file->path, file->folder, &ignored)))
		return -1;
	const struct import_file *first = &r->l->at[r->first];
	file->mtime_ms = first->mtime_ms;
	file->given = first->given;
	file->whole = r->whole;
	import_file_part(file, report, line, &r->erasures);
	return 0;
}

/* Adds the reports in r->bytes. */
static int load_reports(struct load *r)
{
	struct files *l = r->l;
	struct plain p = plain_open(r->bytes);
	r->text = p.text;
	const enum report_format format = report_recognise(r->bytes);
	const enum date_order order = l->import
		? dates_decide_table(l->import, &l->at[r->first], format, p.text) : DATES_UNDECIDED;
	const int rc = report_each_ordered(format, p.text, order, load_report, r);
	for (unsigned k = r->first; l->import && k < l->count; k++)
		dates_decide_report(l->import, &l->at[k]);
	plain_close(&p);
	return rc;
}

/* A file that no tool wrote may be a list of devices, or a workbook with the wipes of a tool. */
static int load_table(struct load *r)
{
	struct import_file *file = &r->l->at[r->first];
	struct buffer text;
	int rc = 0;
	if (lists_recognise(file->path)) {
		file->format = REPORT_LIST;
		file->good = true;
		return 0;
	}
	buffer_init(&text, IMPORT_BYTES_MAX);
	if (list_read_report(file->path, r->l->import ? r->l->import->option.sheet : NULL, &text)) {
		file->fault = (struct fault){ .code = FAULT_NONE };
		r->bytes = (struct span){ text.data, text.used };
		r->is_converted = true;
		rc = load_reports(r);
	}
	buffer_clear(&text);
	return rc;
}

static int file_load(struct files *l, struct import_file *file, const struct stat *s,
		     struct fault *f)
{
	static const uint8_t nothing[1];
	struct buffer b;
	int rc = 0;
	file->mtime_ms = (int64_t)s->st_mtim.tv_sec * 1000 + s->st_mtim.tv_nsec / 1000000;
	file->state = FILE_REFUSED;
	if (!S_ISREG(s->st_mode))
		return fault_set(&file->fault, FAULT_INPUT, "not a regular file or a directory"), 0;
	if (s->st_size > IMPORT_BYTES_MAX)
		return fault_set(&file->fault, FAULT_INPUT,
				 "the file is larger than the limit of %d MiB for a report. If it is a "
				 "log of several runs, split it. If it is a list, import it by itself",
				 IMPORT_BYTES_MAX >> 20), 0;
	buffer_init(&b, IMPORT_BYTES_MAX);
	if (file_read(file->path, &b, &file->fault) == 0) {
		file->state = FILE_UNREAD;
		struct load r = { .l = l, .bytes = { b.data ? b.data : nothing, b.used },
				  .first = (unsigned)(file - l->at) };
		hash_bytes(r.bytes.data, r.bytes.size, &r.whole);
		rc = load_reports(&r);
		if (rc == 0 && !r.reports && l->at[r.first].format == REPORT_UNKNOWN)
			rc = load_table(&r);
	}
	buffer_clear(&b);
	return rc < 0 ? fault_set(f, FAULT_LIMIT, "too many reports. Import fewer files at once")
		      : 0;
}

static int walk(struct files *l, const char *path, unsigned folder, unsigned depth,
		struct fault *f);

static int by_name(const struct dirent **a, const struct dirent **b)
{
	return strcmp((*a)->d_name, (*b)->d_name);
}

/* Skips hidden files, and what Windows and office programs leave on a stick. */
static int is_shown(const struct dirent *d)
{
	static const char *const left[] = {
		"Thumbs.db", "ehthumbs.db", "desktop.ini", "System Volume Information",
		"$RECYCLE.BIN", "RECYCLER", "lost+found", "__MACOSX",
	};
	for (size_t i = 0; i < sizeof left / sizeof *left; i++) {
		if (!strcasecmp(d->d_name, left[i]))
			return 0;
	}
	return d->d_name[0] != '.' && strncmp(d->d_name, "~$", 2) != 0;
}

static int walk_folder(struct files *l, const char *path, unsigned depth, struct fault *f)
{
	struct dirent **list;
	char inner[PATH_MAX];
	int rc = 0, count = depth < IMPORT_DEPTH_MAX ? scandir(path, &list, is_shown, by_name) : -1;
	if (count < 0) {
		const int why = errno;
		struct import_file *file = file_new(l, path, 0, f);
		if (!file)
			return -1;
		file->state = FILE_REFUSED;
		if (depth == IMPORT_DEPTH_MAX)
			fault_set(&file->fault, FAULT_INPUT,
				"directories are nested more than %d levels deep",
				  IMPORT_DEPTH_MAX);
		else
			fault_set(&file->fault, FAULT_IO, "cannot be opened: %s", strerror(why));
		return 0;
	}
	const unsigned folder = ++l->folders;
	for (int i = 0; i < count; i++) {
		if (rc == 0 && snprintf(inner, sizeof inner, "%s/%s", path, list[i]->d_name)
		    < PATH_MAX)
			rc = walk(l, inner, folder, depth + 1, f);
		free(list[i]);
	}
	free(list);
	return rc;
}

/* Photos of a folder are only counted: a phone may hold 20,000, with one inventory among them. */
static bool is_photo(const char *path)
{
	uint8_t first[REPORT_PHOTO_BYTES];
	FILE *in = fopen(path, "re");
	const size_t size = in ? fread(first, 1, sizeof first, in) : 0;
	if (in)
		fclose(in);
	return size && report_is_photo((struct span){ first, size });
}

static int walk(struct files *l, const char *path, unsigned folder, unsigned depth, struct fault *f)
{
	struct stat s;
	/* do not follow links inside folders: they may lead anywhere, even in a circle */
	int rc = depth ? lstat(path, &s) : stat(path, &s);
	int why = errno;
	if (rc == 0 && S_ISDIR(s.st_mode))
		return walk_folder(l, path, depth, f);
	if (rc == 0 && S_ISREG(s.st_mode) && shredos_reports_hidden_disk(path))
		return fields_add(&l->raid_logs, "", path, f);
	if (rc == 0 && depth && S_ISREG(s.st_mode)
	    && (shredos_is_own_file(path) || drive_is_own_file(path, depth) || is_photo(path))) {
		l->photos++;
		return 0;
	}
	struct import_file *file = file_new(l, path, folder, f);
	if (!file)
		return -1;
	file->given = !depth;
	if (rc == 0)
		return file_load(l, file, &s, f);
	file->state = FILE_REFUSED;
	fault_set(&file->fault, FAULT_IO, "cannot be opened: %s", strerror(why));
	return 0;
}

int files_add(struct files *l, const char *path, struct fault *f)
{
	char whole[PATH_MAX];
	struct stat s;
	unsigned folder = 0;
	if (!realpath(path, whole))
		snprintf(whole, sizeof whole, "%s", path);
	if (stat(whole, &s) == 0 && S_ISDIR(s.st_mode))
		return walk(l, whole, 0, 0, f);
	/* files that are given one by one have the number of their folder, too */
	const char *slash = strrchr(whole, '/');
	const size_t size = slash ? (size_t)(slash - whole) : 0;
	for (unsigned i = 0; !folder && i < l->count; i++) {
		const char *other = l->at[i].path, *end = strrchr(other, '/');
		if (end && (size_t)(end - other) == size && !memcmp(other, whole, size))
			folder = l->at[i].folder;
	}
	return walk(l, whole, folder ? folder : ++l->folders, 0, f);
}

/* A file that is in memory, and the list that receives its reports. */
struct memory_file {
	struct files *l;
	struct import_file like;
	unsigned erasures;
};

static int add_memory_report(void *ctx, struct span report, unsigned line)
{
	struct memory_file *m = ctx;
	struct fault ignored;
	struct import_file *file = file_new(m->l, m->like.path, m->like.folder, &ignored);
	if (!file || !file->path)
		return -1;
	file->mtime_ms = file->imported_ms = m->like.mtime_ms;
	file->whole = m->like.whole;
	import_file_part(file, report, line, &m->erasures);
	/* record_all() closes the review item of a whole file once its parts are handled. */
	if (hash_equal(&file->whole, &file->hash))
		hash_node(&file->hash, &file->hash, &file->whole);
	return 0;
}

int files_add_bytes(struct files *l, const char *path, unsigned folder, struct span bytes,
		    int64_t mtime_ms, struct fault *f)
{
	struct memory_file m = {
		.l = l, .like = { .path = (char *)path, .folder = folder, .mtime_ms = mtime_ms },
	};
	hash_bytes(bytes.data, bytes.size, &m.like.whole);
	if (report_each(report_recognise(bytes), bytes, add_memory_report, &m) < 0)
		return fault_set(f, FAULT_LIMIT, "too many reports. Import fewer files at once");
	return 0;
}

/* Tells the reports of one file as that file again, when all is decided. */
static void files_join(struct files *l)
{
	unsigned kept = 0;
	for (unsigned k = 0; k < l->count; k++) {
		struct import_file *file = &l->at[k], *first = kept ? &l->at[kept - 1] : NULL;
		if (!file->text || !first || strcmp(first->path, file->path)) {
			l->at[kept++] = *file;
			continue;
		}
		first->disks += file->disks;
		first->wipes += file->wipes;
		first->failed += file->failed;
		first->recorded += file->recorded;
		first->known += file->known;
		first->waiting += file->waiting;
		if (file->state > first->state) {
			first->state = file->state;
			first->format = file->format;
			first->fault = file->fault;
		}
		first->hash = file->whole;
		import_file_clear(file);
	}
	l->count = kept;
	for (unsigned k = 0; k < kept; k++) {
		if (l->at[k].waiting > 1)
			fault_prefix(&l->at[k].fault,
				"%u wipes need review. The first problem is", l->at[k].waiting);
	}
}

int files_group(struct import *i, struct fault *f)
{
	struct files *l = &i->files;
	for (unsigned n = 0; n < l->count; n++) {
		struct import_file *copy = &l->at[n], *first = l->at;
		while (first < copy
		       && !(first->state == FILE_UNREAD && hash_equal(&first->hash, &copy->hash)))
			first++;
		if (first == copy || copy->state != FILE_UNREAD)
			continue;
		/* two machines of one model that give no serial write the same output */
		const bool is_other = copy->folder != first->folder && copy->good
			&& copy->found.has_device && !device_is_named(&copy->found.device);
		copy->state = is_other ? FILE_REFUSED : FILE_KNOWN;
		if (is_other)
			fault_set(&copy->fault, FAULT_INPUT, MESSAGE_MAY_BE_COPY, first->path);
	}
	return hidden_disks_add(i, f) < 0 ? -1 : machines_find(l, &i->machines, f);
}

/* Reads all files that were given, and groups them by machine. */
static int import_read(struct import *i, const struct import_request *a, struct fault *f)
{
	struct files *l = &i->files;
	l->import = i;
	for (int k = 0; k < a->count; k++) {
		if (files_add(l, a->path[k], f) < 0)
			return -1;
	}
	if (!l->count && !l->photos && !l->raid_logs.count)
		return fault_set(f, FAULT_INPUT, "%s contains no files", a->path[0]);
	return files_group(i, f);
}

/* --- what is told of files in which nothing is new: since when, and of which device --- */

/* A file in which nothing is new. */
struct known_file {
	char name[FOUND_TEXT];      /* of its device or disk; of a list: its first event */
	uint8_t id[EVENT_ID_SIZE];  /* of its event; of a list: of its hash */
	int64_t at_ms;              /* when it was recorded */
	int zone_minutes;
};
/* A glance is enough to know a folder again. */
#define KNOWN_TOLD_MAX 10

/* Finds out when the file was recorded, and of which device: the event has it attached. */
static bool know(const struct import *i, const struct import_file *file, struct known_file *out)
{
	const struct recorded_before *list = &file->before;
	const struct report *all = &file->found;
	const struct found_device *d = &all->device;
	const char *name = list->rows ? list->event : !file->good ? ""
		: all->has_device && *d->serial ? d->serial : all->has_device && *d->imei ? d->imei
		: all->has_device && *d->uuid ? d->uuid
		: all->has_device && *d->board_serial ? d->board_serial
		: all->wipe_count ? wiped_disk(all, all->wipe)->serial
		: all->disk_count ? all->disk[0].serial : "";
	struct view v = { 0 };
	struct fault ignored;
	bool found = list->rows > 0;
	*out = (struct known_file){ .at_ms = list->at_ms, .zone_minutes = list->zone_minutes };
	memcpy(out->id, file->hash.b, EVENT_ID_SIZE);
	snprintf(out->name, sizeof out->name, "%s", name);
	if (!found && *name)
		known_look(&i->batch.client, name, &v, &ignored);
	for (unsigned n = 0; !found && n < v.count; n++) {
		const Trac__Event *e = v.event[n];
		for (size_t k = 0; !found && k < e->n_attachment; k++) {
			const ProtobufCBinaryData *hash = &e->attachment[k]->sha256;
			found = hash->len == HASH_SIZE
				&& !memcmp(hash->data, file->kept.b, HASH_SIZE);
		}
		if (found && e->id.len == EVENT_ID_SIZE)
			memcpy(out->id, e->id.data, EVENT_ID_SIZE);
		out->at_ms = e->recorded_ms;
		out->zone_minutes = event_zone(e);
	}
	view_clear(&v);
	return found;
}

/* Returns how many were found, the first ones: an event of several files counts once. */
static unsigned import_known(const struct import *i, struct known_file out[KNOWN_TOLD_MAX])
{
	unsigned count = 0;
	for (unsigned k = 0; k < i->files.count && count < KNOWN_TOLD_MAX; k++) {
		bool is_new = i->files.at[k].state == FILE_KNOWN
			&& know(i, &i->files.at[k], &out[count]);
		for (unsigned n = 0; is_new && n < count; n++)
			is_new = memcmp(out[n].id, out[count].id, EVENT_ID_SIZE) != 0;
		count += is_new;
	}
	return count;
}

/* --- the result for each file --- */

static const char *const state_name[] = {
	[FILE_UNREAD] = "unread", [FILE_RECORDED] = "recorded", [FILE_KNOWN] = "known",
	[FILE_WAITS] = "waits", [FILE_SETTLED] = "settled", [FILE_PASSED] = "passed_over",
	[FILE_REFUSED] = "refused",
};

struct counts {
	unsigned waiting, refused, passed;
	unsigned before;           /* nothing new is in them */
	unsigned reports;          /* of those passed over: logs that have nothing to record */
};

static int make_result(struct import *i, const struct counts *n, struct fault *f)
{
	struct known_file known[KNOWN_TOLD_MAX];
	const unsigned count = import_known(i, known);
	json_t *list = json_array(), *before = json_array(), *pdf = json_array();
	for (unsigned k = 0; k < count; k++)
		json_array_append_new(before,
				      json_pack("{s:s, s:o}", "device", known[k].name, "time",
						json_time(known[k].at_ms, known[k].zone_minutes)));
	for (unsigned k = 0; k < i->files.count; k++) {
		const struct import_file *file = &i->files.at[k];
		json_array_append_new(
			list,
			json_pack("{s:o, s:o, s:s, s:s, s:I, s:I, s:o}", "file",
				  json_path(file->path), "sha256",
				  file->state == FILE_REFUSED
					  ? json_null()
					  : json_hex((struct span){ file->hash.b, HASH_SIZE }),
				  "format", report_name(file->format), "state",
				  state_name[file->state], "recorded", (json_int_t)file->recorded,
				  "known", (json_int_t)file->known, "why",
				  json_text(safe(file->fault.text))));
		/* in which nothing can be cut (cli/workshop/files/cut.c) */
		if (file->format == REPORT_PDF && file->attached)
			json_array_append_new(pdf,
					      json_hex((struct span){ file->kept.b, HASH_SIZE }));
	}
	return import_set_result(i,
		json_pack("{s:o, s:o, s:o, s:I, s:I, s:I, s:I, s:I, s:I, s:o, s:O, s:O, s:O?, s:I}",
			  "files", list, "entries", import_entries(i), "before", before,
			  "files_before", (json_int_t)n->before, "recorded",
			  (json_int_t)i->batch.result.recorded, "known_before",
			  (json_int_t)(i->batch.result.known_before + i->batch.result.repeated),
			  "waiting", (json_int_t)n->waiting, "passed_over", (json_int_t)n->passed,
			  "taken_up", (json_int_t)i->taken_up, "kept_pdf", pdf, "not_wiped",
			  i->unwiped, "left_out", i->left_out, "warnings",
			  i->batch.result.warnings, "undone",
			  (json_int_t)json_object_size(i->undone)),
		f);
}

/* Rows that are looked through for the same reason. */
#define SAME_ABOVE 200

static bool needs_look(const struct import_file *file)
{
	return file->state == FILE_WAITS || file->state == FILE_REFUSED;
}

/* Only what a person has to look at. */
static int print_table(const struct import *i, struct fault *f)
{
	struct text_table t;
	char name[FILE_NAME_SHORT], why[FAULT_TEXT_MAX];
	table_start(&t);
	table_column(&t, _("To check"), COLUMN_LEFT);
	table_column(&t, _("Format"), COLUMN_LEFT);
	table_column(&t, _("Why"), COLUMN_WRAP);
	for (unsigned k = 0; k < i->files.count; k++) {
		const struct import_file *file = &i->files.at[k];
		const struct import_file *first = &i->files.at[k > SAME_ABOVE ? k - SAME_ABOVE : 0];
		if (!needs_look(file))
			continue;
		table_line(&t);
		table_cell(&t, "%s", safe(files_name(&i->files, file->path, 3, name)));
		table_cell(&t, "%s", _(report_name(file->format)));
		/* a long reason is not said twice */
		while (!needs_look(first) || strcmp(first->fault.text, file->fault.text))
			first++;
		if (first != file)
			table_cell(&t, _("as %s"),
				   safe(files_name(&i->files, first->path, 3, name)));
		else
			table_cell(&t, "%s", safe_sentence(lang_fault(&file->fault, why)));
	}
	return observer_show_table(&t, f);
}

static void print_unreceived(const struct import *i)
{
	json_t *all = i->batch.result.warnings, *told = json_object(), *refused = json_object();
	for (size_t k = 0; k < json_array_size(all); k++) {
		const json_t *one = json_array_get(all, k);
		if (json_object_get(one, "contradicts"))
			json_object_set_new(refused, text_in(one, "device"), json_true());
	}
	for (size_t k = 0; k < json_array_size(all); k++) {
		const json_t *one = json_array_get(all, k);
		const char *device = text_in(one, "device");
		if (strcmp(text_in(one, "code"), warning_code(WARNING_NOT_ARRIVED)) != 0
		    || json_object_get(refused, device) || json_object_get(told, device))
			continue;
		json_object_set_new(told, device, json_true());
		if (json_object_size(told) <= KNOWN_TOLD_MAX)
			observer_explain(_("%s is recorded, but was never received. To record its "
					   "arrival: %s\n"), safe(device), text_in(one, "advice"));
	}
	if (json_object_size(told) > KNOWN_TOLD_MAX)
		observer_explain(_("devices of these files that were never received: %zu\n"),
				 json_object_size(told));
	json_decref(refused);
	json_decref(told);
}

static int print_people(const struct import *i, const struct counts *n, struct fault *f)
{
	char a[NUMBER_TEXT], b[NUMBER_TEXT], d[NUMBER_TEXT], e[NUMBER_TEXT];
	char day[TIME_TEXT], hex[2 * HASH_SIZE + 1];
	struct known_file known[KNOWN_TOLD_MAX];
	const bool french = i->c->french;
	if (!observer_explains())
		return 0;
	observer_explain(_("events: %s newly recorded, %s already recorded; files: %s read, "
				 "%s needing your attention\n"),
		    number_text(i->batch.result.recorded, french, a),
		    number_text(i->batch.result.known_before + i->batch.result.repeated, french, b),
		    number_text(i->files.count, french, d),
		    number_text(n->waiting + n->refused, french, e));
	if (n->before)
		observer_explain(_("files already imported, with nothing new: %s (trac stock "
					 "lists the devices; trac review --all lists your earlier "
					 "decisions)\n"),
			    number_text(n->before, french, a));
	if (json_object_size(i->undone))
		observer_explain(_("events skipped because they were undone: %s (to record them "
				   "again, use --again)\n"),
			    number_text(json_object_size(i->undone), french, a));
	const unsigned count = n->before ? import_known(i, known) : 0;
	for (unsigned k = 0; k < count; k++)
		observer_explain(_("  recorded on %s: %s\n"),
				 date_text(known[k].at_ms, known[k].zone_minutes, french, day),
				 shell_command("trac show %s", known[k].name).text);
	if (i->taken_up)
		observer_explain(_("some wipes imported earlier could not be recorded, "
					 "because their devices were unknown. Those devices are "
					 "now identified. Wipes now recorded: %s\n"
					 ), number_text(i->taken_up, french, a));
	if (n->reports)
		observer_explain(_("wipe reports that show no wipe, and no disk of a recorded "
					 "device: %s\n"), number_text(n->reports, french, a));
	if (n->passed > n->reports)
		observer_explain(_("files skipped (photos, music, programs, backups, "
					 "empty files): %s\n"),
				       number_text(n->passed - n->reports, french, a));
	/* nothing can be cut out of a PDF (cli/workshop/files/cut.c): who owns the names in it
	 * decides */
	unsigned pdf = 0;
	while (pdf < i->files.count
	       && !(i->files.at[pdf].format == REPORT_PDF && i->files.at[pdf].attached))
		pdf++;
	if (pdf < i->files.count) {
		hex_write(hex, i->files.at[pdf].kept.b, HASH_SIZE);
		observer_explain(
			_("%s and any other PDF files are stored unchanged. If one contains "
			  "personal data, you can delete it: %s\n"),
			safe(i->files.at[pdf].path),
			shell_command("trac attach --delete %s", hex).text);
	}
	print_unreceived(i);
	left_out_print(i);
	selective_logs_print(i);
	unwiped_print(i);
	if (!n->waiting && !n->refused)
		return 0;
	observer_explain("\n");
	if (print_table(i, f) < 0)
		return -1;
	for (unsigned k = 0; k < i->files.count; k++) {
		const struct import_file *file = &i->files.at[k];
		const struct waiting_item *item = file->state != FILE_WAITS ? NULL
			: waiting_find((struct waiting *)&i->review, &file->hash, 0);
		if (item)
			review_tell_list(&i->review, item);
	}
	return 0;
}

static int import_report(struct import *i, struct fault *f)
{
	files_join(&i->files);
	struct counts n = { .passed = i->files.photos };
	for (unsigned k = 0; k < i->files.count; k++) {
		n.waiting += i->files.at[k].state == FILE_WAITS;
		n.passed += i->files.at[k].state == FILE_PASSED;
		n.reports += i->files.at[k].state == FILE_PASSED && i->files.at[k].good;
		n.refused += i->files.at[k].state == FILE_REFUSED;
		n.before += i->files.at[k].state == FILE_KNOWN
			    || i->files.at[k].state == FILE_SETTLED;
	}
	int rc = i->c->wants_result ? make_result(i, &n, f) : print_people(i, &n, f);
	if (rc < 0)
		return -1;
	for (unsigned k = 0; k < i->files.count; k++) {
		const struct import_file *file = &i->files.at[k];
		if (file->state != FILE_REFUSED)
			continue;
		*f = file->fault;
		return fault_prefix(f, "%s", safe(file->path));
	}
	/* as many as the list has: one file may tell several wipes */
	const unsigned waiting = n.waiting ? waiting_count(&i->review) : 0;
	for (unsigned k = 0; waiting && k < i->files.count; k++) {
		if (i->files.at[k].fault.about.causes & CAUSE_WHOSE_DISK)
			return fault_set(f, FAULT_INPUT, "a wipe log does not say whose disk it wiped. If "
					 "each computer wiped its own disks, repeat the command with "
					 "--own-disks. Otherwise run trac review, and trac review "
					 "--accept N for each item");
	}
	if (waiting == 1)
		return fault_set(f, FAULT_INPUT, "one item needs a decision before it can be "
						 "imported. Run trac review to see it, and trac "
						 "review --accept N to record it");
	if (waiting)
		return fault_set(f, FAULT_INPUT, "%u items need a decision. Run trac review to "
						 "list them, and trac review --accept N to record "
						 "one", waiting);
	return 0;
}

/* --- --dry-run: how files are understood, and what would wait --- */

/* Without tracd, only the files themselves can be checked. */
static int check_alone(struct import *i, struct import_file *file, struct fault *f)
{
	if (file->state != FILE_UNREAD)
		return 0;
	if (file->format == REPORT_CSV || file->format == REPORT_LIST)
		return import_list_among(i, file, f);
	if (!file->good)
		file->state = FILE_WAITS;
	for (unsigned k = 0; !file->fault.text[0] && k < file->found.wipe_count; k++) {
		const struct report_wipe *e = &file->found.wipe[k];
		if (e->is_remark_open && !remark_has_answer(i, e))
			remark_refuse(e, &file->fault);
		shared_check(i, wiped_disk(&file->found, e), &file->fault);
	}
	return 0;
}

/* Counts the wipes that --own-disks would assign to the machine that their log names. */
static unsigned count_unsure(const struct import *i, const struct import_file *file)
{
	unsigned count = 0;
	for (unsigned k = 0; file->good && k < file->found.wipe_count; k++) {
		const struct report_disk *disk = wiped_disk(&file->found, &file->found.wipe[k]);
		bool several;
		count += shared_check(i, disk, &(struct fault){ 0 }) == 0
			&& !disk_is_own(&file->found, disk)
			&& device_is_named(&file->found.device)
			&& !machine_with(&i->machines, file->folder, disk, &several, NULL);
	}
	return count;
}

static int try_files(struct import *i, struct fault *f)
{
	if (!i->batch.is_offline)
		return waiting_open(&i->review, i->c->home, f) < 0 ? -1 : import_record(i, f);
	int rc = shared_record(i, f);
	for (unsigned k = 0; rc == 0 && k < i->files.count; k++)
		rc = check_alone(i, &i->files.at[k], f);
	return rc;
}

struct sums {
	unsigned erasures, failed, doubts;
	unsigned unsure;           /* wipes of disks that may be of the machine named */
};

static int print_seen(const struct import *i, const struct sums *n, struct fault *f)
{
	char name[FILE_NAME_SHORT], why[FAULT_TEXT_MAX];
	char a[NUMBER_TEXT], b[NUMBER_TEXT], d[NUMBER_TEXT];
	const bool french = i->c->french;
	struct text_table t;
	if (!observer_explains())
		return 0;
	table_start(&t);
	table_column(&t, _("File"), COLUMN_LEFT);
	table_column(&t, _("Format"), COLUMN_LEFT);
	table_column(&t, _("Wipes"), COLUMN_RIGHT);
	table_column(&t, _("To check"), COLUMN_WRAP);
	for (unsigned k = 0; k < i->files.count; k++) {
		const struct import_file *file = &i->files.at[k];
		table_line(&t);
		table_cell(&t, "%s", safe(files_name(&i->files, file->path, 3, name)));
		table_cell(&t, "%s", _(report_name(file->format)));
		table_cell(&t, "%s", number_text(file->wipes, french, a));
		table_cell(&t, "%s", file->fault.text[0]
			   ? safe_sentence(lang_fault(&file->fault, why)) : "");
	}
	if (observer_show_table(&t, f) < 0)
		return -1;
	if (n->failed)
		observer_explain(_("\nwipes that FAILED: %s\n"), number_text(n->failed, french, a));
	observer_explain(_("\ndevices in inventories: %s, wipes: %s, rows of lists: %s; nothing was recorded\n"),
				 number_text(i->machines.count, french, a),
		    number_text(n->erasures, french, b), number_text(i->rows, french, d));
	if (i->batch.is_offline)
		observer_notice(_(MESSAGE_NOT_CHECKED));
	return 0;
}

/* Runs trac import --dry-run PATH... for anything but a single list. */
static int import_dry(struct import *i, const struct import_request *a, struct fault *f)
{
	struct sums n = { 0 };
	json_t *list = json_array();
	int rc = import_connect(i, f) < 0 || import_read(i, a, f) < 0 ? -1 : try_files(i, f);
	for (unsigned k = 0; rc == 0 && k < i->files.count; k++)
		n.unsure += count_unsure(i, &i->files.at[k]);
	files_join(&i->files);
	for (unsigned k = 0; k < i->files.count; k++) {
		const struct import_file *file = &i->files.at[k];
		const bool is_doubtful = needs_look(file) || file->fault.text[0];
		n.erasures += file->wipes;
		n.failed += file->failed;
		n.doubts += is_doubtful;
		json_array_append_new(
			list, json_pack("{s:o, s:s, s:b, s:I, s:I, s:I, s:o, s:o}", "file",
					json_path(file->path), "format", report_name(file->format),
					"doubt", is_doubtful, "rows", (json_int_t)file->rows,
					"disks", (json_int_t)file->disks, "erasures",
					(json_int_t)file->wipes, "why", json_text(file->fault.text),
					"why_parts", json_text(file->fault.parts)));
	}
	if (rc == 0 && i->c->wants_result)
		return import_set_result(i,
			json_pack("{s:o, s:I, s:I, s:I, s:I, s:I, s:I, s:I, s:o, s:s?, s:b, s:O}", "files",
				  list, "devices", (json_int_t)i->machines.count, "erasures",
				  (json_int_t)n.erasures, "failed", (json_int_t)n.failed,
				  "own_disks", (json_int_t)n.unsure, "rows", (json_int_t)i->rows,
				  "waiting", (json_int_t)n.doubts, "passed_over",
				  (json_int_t)i->files.photos, "ambiguous_date",
				  json_text(i->ambiguous), "date_order", i->ambiguous_read,
				  "checked", !i->batch.is_offline, "warnings",
				  i->batch.result.warnings),
			f);
	json_decref(list);
	return rc < 0 ? -1 : print_seen(i, &n, f);
}

/* --- recording --- */

/* Has the files wait of which a person has taken back what they became. */
static void wait_again(struct import *i)
{
	for (unsigned n = 0; n < i->review.count; n++) {
		const struct waiting_item *item = &i->review.item[n];
		for (unsigned k = 0; k < i->files.count && waiting_is_back(item); k++) {
			struct import_file *file = &i->files.at[k];
			if (file->state == FILE_WAITS || file->state == FILE_REFUSED
			    || !(hash_equal(&file->hash, &item->hash)
				 || (file->text && hash_equal(&file->whole, &item->hash))))
				continue;
			file->state = FILE_WAITS;
			waiting_read_reason(item, &file->fault);
		}
	}
}

static int record_all(struct import *i, struct fault *f)
{
	struct files *l = &i->files;
	struct progress p;
	progress_start(&p, _("importing"), observer_explains());
	import_expect(i);
	int rc = eui_match_all(i, f) < 0 ? -1 : shared_record(i, f);
	if (rc == 0)
		rc = machines_record(i, &p, f);
	if (rc == 0)
		rc = erasures_record_all(i, &p, f);
	if (rc == 0)
		rc = waiting_files_record(i, NULL, f);
	for (unsigned k = 0; rc == 0 && k < l->count; k++) {
		struct import_file *file = &l->at[k];
		const bool is_unread = file->state == FILE_UNREAD && file->good;
		if (is_unread && file->format == REPORT_JSON_LINES)
			rc = json_lines_record(i, file, f);
		else if (is_unread && (file->format == REPORT_CSV || file->format == REPORT_LIST))
			rc = import_list_among(i, file, f);
		if (rc == 0 && file->state == FILE_UNREAD)
			rc = import_rest(i, file, f);
		if (rc == 0 && file->text)
			waiting_done(&i->review, &file->whole, 0);
	}
	if (rc == 0)
		rc = plugged_wait(i, f);
	if (rc == 0)
		rc = unwiped_find(i, f);
	left_out_find(i);
	progress_end(&p);
	if (rc == 0)
		rc = activation_locks_record(i, f);
	wait_again(i);
	return rc;
}

int import_record(struct import *i, struct fault *f)
{
	struct fault later = { 0 };
	const int rc = record_all(i, f);
	/* save the decisions made so far, even if the connection to tracd was lost */
	if (!i->dry && waiting_save(&i->review, &later) < 0 && rc == 0)
		return fault_take(f, later.code, later.text, later.parts);
	return rc;
}

struct import *import_create(const struct import_caller *c)
{
	struct import *i = calloc(1, sizeof *i);
	i->c = c;
	i->batch.client.fd = -1;
	i->unwiped = json_array();
	i->left_out = json_array();
	i->undone = json_object();
	home_commune(c->home, i->commune);
	return i;
}

void import_destroy(struct import *i)
{
	activity_add_batch(&i->batch, ACTION_IMPORTED, import_path(i), i->files.count > 1);
	import_note_range(i);
	batch_close(&i->batch);
	waiting_close(&i->review);
	machines_clear(&i->machines);
	files_clear(&i->files);
	free(i->shared);
	json_decref(i->unwiped);
	json_decref(i->left_out);
	json_decref(i->undone);
	free(i);
}

/* Runs trac import PATH... for anything but a single list. */
static int import_reports(struct import *i, const struct import_request *a, struct fault *f)
{
	struct fault later = { 0 };
	int rc = import_connect(i, f);
	i->batch.options.no_names = i->option.no_names;
	i->batch.options.reports_names = observer_explains();
	if (rc == 0)
		rc = waiting_open(&i->review, i->c->home, f);
	if (rc == 0)
		rc = import_read(i, a, f);
	if (rc < 0)
		return -1;
	rc = import_record(i, f);
	/* what was recorded before a failure stays */
	if (rc < 0 && i->c->wants_result)
		import_report(i, &later);
	return rc < 0 ? -1 : import_report(i, f);
}

/* --- a request --- */

/* A single file that no tool wrote is treated as a list, even if it is invalid. */
static bool is_single_list(const struct import_request *a)
{
	struct stat s;
	if (a->count != 1)
		return false;
	const char *path = a->path[0];
	if (!strcmp(path, "-") || stat(path, &s) < 0)
		return true;
	if (S_ISDIR(s.st_mode))
		return false;
	if (!S_ISREG(s.st_mode))
		return true;
	/* The beginning of a file shows whether it is a report, which has a lower limit. */
	if (s.st_size > IMPORT_BYTES_MAX)
		s.st_size = CSV_ROW_MAX;
	FILE *in = fopen(path, "re");
	uint8_t *text = malloc((size_t)s.st_size + 1);
	size_t size = in ? fread(text, 1, (size_t)s.st_size, in) : 0;
	enum report_format format = size ? report_recognise((struct span){ text, size })
		: REPORT_UNKNOWN;
	/* JSON and most XML have no columns that could be named in a refusal */
	bool rows = !size || !strchr("{[<", text[0])
		|| markup_has_table((struct span){ text, size });
	free(text);
	if (in)
		fclose(in);
	return format == REPORT_CSV || format == REPORT_EMPTY || (format == REPORT_UNKNOWN && rows);
}

static int take_request(struct import *i, const struct import_request *q, bool is_list,
			struct fault *f)
{
	struct civil day;
	i->option.date = q->date;
	i->option.map = q->map;
	i->option.sheet = q->sheet;
	i->option.encoding = q->encoding;
	i->answers = q->answers;
	i->dry = q->is_dry_run;
	i->own_disks = q->own_disks;
	i->confirmed = q->confirmed;
	i->option.again = q->again;
	i->option.no_names = q->no_names;
	i->option.donor_name = q->donor_name;
	i->path = q->count ? q->path[0] : NULL;
	if (!is_list && q->sheet)
		return fault_set(f, FAULT_USAGE, "--sheet applies to a single list of devices. "
						 "Import that file by itself");
	if (!is_list && (q->donor || q->sensitivity || q->donor_name))
		return fault_set(f, FAULT_USAGE, "--donor and --sensitivity apply to a single list "
						 "of devices. Import that file by itself");
	if (q->date && strcmp(q->date, "mtime") && civil_read("--date", q->date, &day, f) < 0)
		return fault_prefix(f, "--date must be a date, or mtime for the file's "
				       "modification time");
	if (q->donor && donor_typed(i->c->home, q->donor, i->option.donor, f) < 0)
		return fault_prefix(f, "--donor");
	if (q->sensitivity && value_word("--sensitivity", &trac__sensitivity__descriptor,
					 q->sensitivity, &i->option.sensitivity, f) < 0)
		return -1;
	return dates_parse_option(q->date_order, &i->dates, f);
}

int import_run(const struct import_request *q, json_t **result, struct fault *f)
{
	const bool is_list = is_single_list(q);
	struct import *i = import_create(&q->caller);
	*result = NULL;
	int rc = take_request(i, q, is_list, f);
	if (rc < 0)
		f->code = FAULT_USAGE;
	else
		rc = !q->count ? reread_run(i, f) : is_list ? import_list(i, q->path[0], f) : 1;
	if (rc > 0)
		rc = i->dry ? import_dry(i, q, f) : import_reports(i, q, f);
	*result = i->result;
	import_destroy(i);
	return rc;
}
