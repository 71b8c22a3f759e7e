/* Keeps files that a person dropped on a page, within bounds, until they are imported. */
#include "cli/workshop/app/import.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <time.h>
#include <unistd.h>

#include <event2/http.h>

#include "cli/core/output/clock.h"
#include "cli/core/output/files.h"
#include "cli/core/output/text.h"
#include "cli/workshop/import/import.h"
#include "daemon/common/random.h"
#include "proto/base/character.h"

#define PREFIX "drop-"
#define DAY_S 86400
/* Of a file or folder; most systems take 255. */
#define NAME_BYTES 200

/* --- its folder --- */

/* The path of a file of the drop itself: "path". */
static void drop_file(const struct drop *d, const char *name, char out[PATH_MAX])
{
	snprintf(out, PATH_MAX, "%s/%s", d->folder, name);
}

static int drop_place(const struct web *w, struct drop *d, struct fault *f)
{
	snprintf(d->page, sizeof d->page, "/import/%s", d->id);
	if (snprintf(d->folder, sizeof d->folder, "%s/" PREFIX "%s", w->folder, d->id) <
	    (int)sizeof d->folder)
		return 0;
	return fault_set(f, FAULT_IO, "%s: the path is too long", w->folder);
}

int drop_make(const struct web *w, struct drop *d, struct fault *f)
{
	uint8_t random[DROP_ID / 2];
	char files[PATH_MAX];
	struct stat s;
	struct dirent *e;
	DIR *all = opendir(w->folder);
	while (all && (e = readdir(all))) {    /* what nobody imported goes */
		if (!strncmp(e->d_name, PREFIX, strlen(PREFIX))
		    && snprintf(files, sizeof files, "%s/%s", w->folder, e->d_name) < PATH_MAX
		    && stat(files, &s) == 0 && s.st_mtime <= clock_now_ms() / 1000 - DAY_S)
			folder_remove(files);
	}
	if (all)
		closedir(all);
	random_bytes(random, sizeof random);
	hex_write(d->id, random, sizeof random);
	if (drop_place(w, d, f) < 0)
		return -1;
	drop_file(d, "files", files);
	if (mkdir(d->folder, 0700) < 0 || mkdir(files, 0700) < 0)
		return fault_set(f, FAULT_IO, "%s: %s", d->folder, strerror(errno));
	return 0;
}

int drop_find(const struct web *w, const char *id, struct drop *d, struct fault *f)
{
	if (strlen(id) == DROP_ID && strspn(id, "0123456789abcdef") == DROP_ID) {
		snprintf(d->id, sizeof d->id, "%s", id);
		if (drop_place(w, d, f) == 0 && access(d->folder, F_OK) == 0)
			return 0;
	}
	return fault_set(f, FAULT_ABSENT, "the uploaded files are no longer available: choose them "
					  "again");
}

/* --- small texts --- */

void drop_read(const struct drop *d, const char *name, char *out, size_t size)
{
	char path[PATH_MAX];
	drop_file(d, name, path);
	FILE *in = fopen(path, "re");
	const size_t got = in ? fread(out, 1, size - 1, in) : 0;
	out[got] = '\0';
	if (in)
		fclose(in);
}

int drop_write(const struct drop *d, const char *name, const char *text, struct fault *f)
{
	char path[PATH_MAX];
	drop_file(d, name, path);
	return file_write(path, (struct span){ (const uint8_t *)text, strlen(text) }, 0600,
			  FILE_REPLACE, f);
}

/* --- files that arrive in pieces --- */

/* How much of a name is kept: whole letters, in so many bytes. */
static int name_size(const char *name, size_t size, size_t most)
{
	return (int)(size <= most ? size : character_boundary(name, most));
}

/* Writes the path of a dropped file, which is below the drop whatever its name says. Makes the
 * folders on the way. */
static int file_place(const struct drop *d, const char *name, char out[PATH_MAX], struct fault *f)
{
	size_t used = (size_t)snprintf(out, PATH_MAX, "%s/files", d->folder);
	unsigned depth = 0;
	while (*name) {
		const size_t whole = strcspn(name, "/\\");
		const size_t size = (size_t)name_size(name, whole, NAME_BYTES);
		if (!whole) {
			name++;
			continue;
		}
		if (++depth > IMPORT_DEPTH_MAX || used + size + 2 > PATH_MAX)
			return fault_set(f, FAULT_INPUT,
				"the folders are nested more than %d levels deep. Choose an inner "
				"folder",
					 IMPORT_DEPTH_MAX);
		if (depth > 1 && mkdir(out, 0700) < 0 && errno != EEXIST)
			return fault_set(f, FAULT_IO, "%s: %s", out, strerror(errno));
		out[used++] = '/';
		memcpy(out + used, name, size);
		if (out[used] == '.')          /* ".." and hidden files */
			out[used] = '_';
		used += size;
		out[used] = '\0';
		name += whole;
	}
	return depth ? 0 : fault_set(f, FAULT_INPUT,
		"one of the files has no name. Choose the files again");
}

int drop_check_size(uint64_t bytes, struct fault *f)
{
	char limit[NUMBER_TEXT];
	if (bytes <= DROP_BYTES_MAX)
		return 0;
	return fault_set(f, FAULT_LIMIT, "cannot upload more than %s at once. Choose fewer files, "
					 "or type the path of the folder",
					 size_text(DROP_BYTES_MAX, false, limit));
}

/* Counts the files and bytes of the drop, so that it stays within its bounds. */
static int count_piece(const struct drop *d, bool is_new, size_t size, struct fault *f)
{
	char text[60];
	struct statvfs disk;
	unsigned long files = 0, bytes = 0;
	drop_read(d, "count", text, sizeof text);
	sscanf(text, "%lu %lu", &files, &bytes);
	files += is_new;
	bytes += size;
	if (files > IMPORT_FILES_MAX)
		return fault_set(f, FAULT_LIMIT, "cannot import more than %d files at once. Import "
						 "the folders one after the other",
						 IMPORT_FILES_MAX);
	if (drop_check_size(bytes, f) < 0)
		return -1;
	if (statvfs(d->folder, &disk) == 0 &&
	    (uint64_t)disk.f_bavail * disk.f_frsize < DROP_LEAVES + size)
		return fault_set(f, FAULT_FULL, "this computer has too little disk space to upload "
						"these files. Type the path of their folder to "
						"import them from where they are");
	snprintf(text, sizeof text, "%lu %lu\n", files, bytes);
	return drop_write(d, "count", text, f);
}

/* Makes a file that is not there yet: the next "a/list.csv" is "a/2 list.csv". */
static int open_new(char path[PATH_MAX])
{
	char name[NAME_BYTES + 1];
	char *last = strrchr(path, '/') + 1;
	const size_t room = PATH_MAX - (size_t)(last - path);
	int fd = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
	snprintf(name, sizeof name, "%s", last);
	const int size = name_size(name, strlen(name), NAME_BYTES - 8);
	for (unsigned n = 2; fd < 0 && errno == EEXIST && n <= IMPORT_FILES_MAX; n++) {
		if (snprintf(last, room, "%u %.*s", n, size, name) >= (int)room)
			break;
		fd = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
	}
	return fd;
}

int drop_add(const struct drop *d, const char *name, uint64_t at, struct span piece,
	     char kept[PATH_MAX], struct fault *f)
{
	char path[PATH_MAX];
	struct stat s;
	if (file_place(d, name, path, f) < 0 || count_piece(d, !at, piece.size, f) < 0)
		return -1;
	int fd = at ? open(path, O_WRONLY | O_NOFOLLOW | O_CLOEXEC) : open_new(path);
	int rc = fd < 0 || fstat(fd, &s) < 0 || (uint64_t)s.st_size < at ||
		 ftruncate(fd, (off_t)at) < 0 ? -1 : 0;
	if (rc == 0 && piece.size)
		rc = pwrite(fd, piece.data, piece.size, (off_t)at) == (ssize_t)piece.size ? 0 : -1;
	if (fd >= 0)
		close(fd);
	snprintf(kept, PATH_MAX, "%s", path + strlen(d->folder) + strlen("/files/"));
	return rc == 0 ? 0 : fault_set(f, FAULT_IO, "cannot store %s. Choose the files again",
				       safe(name));
}

void drop_date(const struct drop *d, const char *name, uint64_t ms)
{
	char path[PATH_MAX];
	struct fault ignored;
	const struct timespec at = { (time_t)(ms / 1000), 0 };
	if (ms && file_place(d, name, path, &ignored) == 0)
		utimensat(AT_FDCWD, path, (const struct timespec[]){ at, at }, AT_SYMLINK_NOFOLLOW);
}

/* --- a path of this computer --- */

int drop_type(const struct drop *d, const char *path, struct fault *f)
{
	static const char scheme[] = "file://";
	char text[PATH_MAX];
	path += strspn(path, " \t\r\n\"'");
	size_t size = strlen(path);
	while (size && strchr(" \t\r\n\"'", path[size - 1]))
		size--;
	snprintf(text, sizeof text, "%.*s", (int)size, path);
	if (!strncmp(text, scheme, strlen(scheme))) {      /* copied from a file manager */
		char *plain = evhttp_uridecode(text + strlen(scheme), 0, NULL);
		snprintf(text, sizeof text, "%s", plain ? plain : "");
		free(plain);
	}
	if (*text != '/')
		return fault_set(f, FAULT_INPUT, "\"%s\" is not a full path. Begin with /, as in "
						 "/media/usb/logs", safe(text));
	if (access(text, R_OK) < 0)
		return fault_set(f, FAULT_ABSENT, "%s: cannot be opened: %s", safe(text),
				 strerror(errno));
	return drop_write(d, "path", text, f);
}

int drop_words(const struct drop *d, struct drop_words *out, struct fault *f)
{
	struct dirent *e;
	unsigned count = 0;
	drop_read(d, "path", out->target, PATH_MAX);
	if (!*out->target) {                   /* the only file, or the folder */
		char only[NAME_MAX + 1] = "";
		drop_file(d, "files", out->target);
		DIR *all = opendir(out->target);
		while (all && (e = readdir(all))) {
			if (*e->d_name != '.' && !count++)
				snprintf(only, sizeof only, "%s", e->d_name);
		}
		if (all)
			closedir(all);
		if (!count)
			return fault_set(f, FAULT_INPUT, "no file was chosen");
		const size_t used = strlen(out->target);
		if (count == 1 && used + strlen(only) + 2 < PATH_MAX)
			snprintf(out->target + used, PATH_MAX - used, "/%s", only);
	}
	drop_read(d, "dates", out->dates, sizeof out->dates);
	out->path = out->target;
	out->request = (struct import_request){
		.path = &out->path,
		.count = 1,
		.date_order = *out->dates ? out->dates : NULL,
	};
	return 0;
}

/* --- answers --- */

json_t *drop_read_json(const struct drop *d, const char *name)
{
	char path[PATH_MAX];
	drop_file(d, name, path);
	return json_load_file(path, 0, NULL);
}

int drop_write_json(const struct drop *d, const char *name, const json_t *j, struct fault *f)
{
	char *text = json_dumps(j, JSON_COMPACT | JSON_ENCODE_ANY);
	const int rc = text ? drop_write(d, name, text, f) : json_refuse(f);
	free(text);
	return rc;
}

/* Each answer is stored as the number of its part of the map, its name and its value. */
#define MAP_PARTS(m) { &(m)->column, &(m)->fixed, &(m)->settings, &(m)->values }

int drop_read_answers(const struct drop *d, struct map *out, struct fault *f)
{
	struct fields *const part[] = MAP_PARTS(out);
	json_t *all = drop_read_json(d, "answers"), *one;
	const char *name, *value;
	int rc = 0, at;
	for (size_t k = 0; rc == 0 && (one = json_array_get(all, k)); k++) {
		if (json_unpack(one, "[iss]", &at, &name, &value) == 0)
			rc = fields_add(part[(size_t)at % (sizeof part / sizeof *part)], name,
					value, f);
	}
	json_decref(all);
	return rc;
}

int drop_write_answers(const struct drop *d, const struct map *answers, struct fault *f)
{
	const struct fields *const part[] = MAP_PARTS(answers);
	json_t *all = json_array();
	for (size_t at = 0; at < sizeof part / sizeof *part; at++) {
		for (unsigned k = 0; k < part[at]->count; k++)
			json_array_append_new(all, json_pack("[iss]", (int)at, part[at]->at[k].name,
							     part[at]->at[k].value));
	}
	const int rc = drop_write_json(d, "answers", all, f);
	json_decref(all);
	return rc;
}
