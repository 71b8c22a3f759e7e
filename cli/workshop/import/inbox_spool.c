/*
 * Takes the files that an SFTP server writes into DIRECTORY/BENCH/.
 *
 * Nothing tells us when a transfer has ended. A file is therefore copied to the inbox once it has
 * stopped changing, but it is deleted only when no connection can still be writing to it. If it
 * grows meanwhile, the longer copy replaces the shorter one.
 */
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <fnmatch.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cli/core/client/client.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/observer.h"
#include "cli/core/output/text.h"
#include "cli/workshop/import/import.h"

/* How long a file must be unchanged: if it looks complete, if it does not, and to be deleted. */
#define COMPLETE_MS 2000
#define TRUNCATED_MS 60000
#define ABANDONED_MS 3600000
/* After an error that may pass, such as a full inbox or a stopped tracd. */
#define RETRY_MS 10000
/* The bench of the files that are directly in the directory. */
#define DEFAULT_BENCH "sftp"

/* What became of one version of a file. Positive values are the time of the next attempt. */
enum { FILE_STORED = -1, FILE_REJECTED = -2 };

struct spool {
	const struct import_caller *c;
	bool logs_reports;
	json_t *before,
		*now; /* those values, by inode and time; of the last scan and of this one */
	char last_error[FAULT_TEXT_MAX];
};

static void log_error(struct spool *s, const struct fault *f)
{
	char text[FAULT_TEXT_MAX];
	if (strcmp(s->last_error, f->text) != 0)
		observer_notice("%s\n", safe_sentence(lang_fault(f, text)));
	snprintf(s->last_error, sizeof s->last_error, "%s", f->text);
}

static bool is_temporary(const char *name)
{
	static const char *const patterns[] = { ".*", "*.part", "*.filepart", "*.tmp" };
	for (size_t i = 0; i < sizeof patterns / sizeof *patterns; i++) {
		if (fnmatch(patterns[i], name, 0) == 0)
			return true;
	}
	return false;
}

/* Reads one byte more than a report may have, so that upload_parse() rejects a larger file. */
static int read_file(int directory, const char *name, struct buffer *out, struct fault *f)
{
	const int fd = openat(directory, name, O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC);
	uint8_t piece[65536];
	ssize_t got = fd < 0 ? -1 : 1;
	while (got > 0 && out->used <= UPLOAD_BYTES_MAX && !out->failed) {
		got = read(fd, piece, sizeof piece);
		write_bytes(out, piece, got > 0 ? (size_t)got : 0);
	}
	if (got < 0 || out->failed)
		fault_set(f, FAULT_IO, "cannot be opened: %s", strerror(errno));
	if (fd >= 0)
		close(fd);
	return got < 0 || out->failed ? -1 : 0;
}

/* Returns what became of the file. */
static int64_t take_file(struct spool *s, int directory, const char *bench, const char *name,
			 int64_t changed_ms)
{
	const int64_t now_ms = clock_now_ms();
	struct inbox_report report;
	struct upload upload = { 0 };
	struct buffer bytes;
	struct fault f;
	int64_t result = FILE_STORED;
	buffer_init(&bytes, 2 * UPLOAD_BYTES_MAX);
	int rc = read_file(directory, name, &bytes, &f);
	if (rc == 0)
		rc = upload_parse((struct span){ bytes.data, bytes.used }, &upload, &f);
	if ((rc < 0 || upload.is_truncated) && now_ms < changed_ms + TRUNCATED_MS) {
		result = changed_ms + TRUNCATED_MS;
	} else if (rc < 0 || (rc = inbox_add(s->c, bench, name, &upload, &report, &f)) < 0) {
		result = f.code == FAULT_INPUT ? FILE_REJECTED : now_ms + RETRY_MS;
		fault_prefix(&f, "%s/%s", bench, name);
		log_error(s, &f);
	} else if (rc > 0 && s->logs_reports) {
		observer_notice(_("%s: report %lld is in the inbox\n"), safe(report.bench),
				(long long)report.number);
	}
	buffer_clear(&upload.body);
	buffer_clear(&bytes);
	return result;
}

/* The time of the last change is st_ctime, because clients copy st_mtime from the bench. */
static void visit_file(struct spool *s, int directory, const char *bench, const char *name,
		       const struct stat *st)
{
	const int64_t changed_ms = st->st_ctim.tv_sec * INT64_C(1000)
				   + st->st_ctim.tv_nsec / 1000000;
	const int64_t now_ms = clock_now_ms();
	char key[64];
	snprintf(key, sizeof key, "%llu %lld", (unsigned long long)st->st_ino,
		 (long long)changed_ms);
	int64_t state = json_integer_value(json_object_get(s->before, key));
	/* A change in the future means that the clock was set back. */
	if (state == 0)
		state = (changed_ms < now_ms ? changed_ms : now_ms)
			+ (is_temporary(name) ? ABANDONED_MS : COMPLETE_MS);
	if (state > 0 && now_ms >= state)
		state = take_file(s, directory, bench, name, changed_ms);
	if (state == FILE_STORED && now_ms - changed_ms >= ABANDONED_MS)
		unlinkat(directory, name, 0);
	json_object_set_new(s->now, key, json_integer(state));
}

/* bench: NULL for the top directory, whose subdirectories are the benches. */
static int scan(struct spool *s, int parent, const char *path, const char *bench, struct fault *f)
{
	const int fd = openat(parent, path,
			      O_RDONLY | O_DIRECTORY | O_CLOEXEC | (bench ? O_NOFOLLOW : 0));
	DIR *d = fd < 0 ? NULL : fdopendir(fd);
	if (!d) {
		fault_set(f, FAULT_IO, "cannot be opened: %s", strerror(errno));
		if (fd >= 0)
			close(fd);
		return fault_prefix(f, "%s", path);
	}
	for (const struct dirent *e; (e = readdir(d));) {
		struct stat st;
		if (fstatat(fd, e->d_name, &st, AT_SYMLINK_NOFOLLOW) < 0)
			continue;
		if (S_ISREG(st.st_mode))
			visit_file(s, fd, bench ? bench : DEFAULT_BENCH, e->d_name, &st);
		else if (S_ISDIR(st.st_mode) && !bench && *e->d_name != '.'
			 && strcmp(e->d_name, "lost+found") != 0
			 && scan(s, fd, e->d_name, e->d_name, f) < 0)
			log_error(s, f);
	}
	closedir(d);
	return 0;
}

static int record_failures(const struct import_caller *c, struct fault *f)
{
	client_begin_operation();
	return client_end_operation(inbox_record_failures(c, f), f);
}

int inbox_watch(const struct import_caller *c, const char *directory, bool once, bool logs_reports,
		struct fault *f)
{
	struct spool s = { .c = c, .logs_reports = logs_reports };
	int rc = 0;
	for (unsigned round = 0; rc == 0; round++) {
		s.now = json_object();
		rc = scan(&s, AT_FDCWD, directory, NULL, f);
		json_decref(s.before);
		s.before = s.now;
		if (rc == 0 && round % (RETRY_MS / 1000) == 0 && record_failures(c, f) < 0) {
			if (once)
				rc = -1;
			else
				log_error(&s, f);
		}
		if (once)
			break;
		sleep(1);
	}
	json_decref(s.before);
	return rc;
}
