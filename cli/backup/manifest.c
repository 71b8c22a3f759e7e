/* Writes and reads the list of files that marks a backup as complete. */
#include "cli/backup/manifest.h"

#include <dirent.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "cli/backup/backup_attachments.h"
#include "cli/backup/sealed_backup.h"
#include "cli/core/output/clock.h"
#include "proto/event/event.h"

/* This allows for three million attachments. */
#define MANIFEST_BYTES_MAX ((size_t)256 << 20)
#define LINE_BYTES_MAX 128
#define MADE_LINE "made "
#define FILE_LINE "file "
#define ATTACHMENT_LINE FILE_LINE ATTACHMENTS "/"

static DIR *open_attachments(const char *folder)
{
	char path[PATH_MAX];
	return home_path(folder, ATTACHMENTS, path) ? opendir(path) : NULL;
}

/* The sealed keys are not listed, because users may move them to a safer place. */
static void list_files(const char *folder, struct buffer *out)
{
	for (const char *const *name = backup_file; *name; name++) {
		if (strcmp(*name, MANIFEST_FILE) && strcmp(*name, SEALED_KEYS) && **name != '.'
		    && made_exists(folder, *name))
			write_format(out, FILE_LINE "%s\n", *name);
	}
	DIR *attachments = open_attachments(folder);
	if (!attachments)
		return;
	for (const struct dirent *e; (e = readdir(attachments));) {
		if (attachment_is_name(e->d_name))
			write_format(out, ATTACHMENT_LINE "%s\n", e->d_name);
	}
	closedir(attachments);
}

int manifest_finish(const char *folder, struct fault *f)
{
	char path[PATH_MAX], time_text[30];
	const int64_t now_ms = clock_now_ms();
	struct buffer text;
	if (made_path(folder, MANIFEST_FILE, path, f) < 0)
		return -1;
	civil_format(now_ms, clock_zone(now_ms), time_text);
	buffer_init(&text, MANIFEST_BYTES_MAX);
	write_format(&text, MADE_LINE "%s\n", time_text);
	list_files(folder, &text);
	write_format(&text, "end\n");
	const int rc = buffer_check(&text, FAULT_WORDS("the list"), f) < 0
			       ? -1
			       : made_replace(path, (struct span){ text.data, text.used }, f);
	buffer_clear(&text);
	return rc;
}

static FILE *open_manifest(const char *folder)
{
	char path[PATH_MAX];
	return made_exists(folder, MANIFEST_FILE) && home_path(folder, MANIFEST_FILE, path)
		       ? fopen(path, "re")
		       : NULL;
}

static bool read_line(FILE *manifest, char line[LINE_BYTES_MAX])
{
	if (!fgets(line, LINE_BYTES_MAX, manifest))
		return false;
	line[strcspn(line, "\r\n")] = '\0';
	return true;
}

static bool has_partial_attachment(const char *folder)
{
	DIR *attachments = open_attachments(folder);
	bool has = false;
	if (!attachments)
		return false;
	for (const struct dirent *e; !has && (e = readdir(attachments));)
		has = strstr(e->d_name, ".part") != NULL;
	closedir(attachments);
	return has;
}

static enum backup_state parse(FILE *manifest, const char *folder, int64_t *made_ms)
{
	char line[LINE_BYTES_MAX];
	struct civil made;
	while (read_line(manifest, line)) {
		if (!strcmp(line, "end"))
			return BACKUP_COMPLETE;
		if (text_starts_with(line, MADE_LINE)
		    && civil_parse(line + strlen(MADE_LINE), 0, &made) == 0)
			*made_ms = civil_to_ms(&made);
		if (text_starts_with(line, FILE_LINE)
		    && backup_is_file_name(line + strlen(FILE_LINE))
		    && !made_exists(folder, line + strlen(FILE_LINE)))
			return BACKUP_TRUNCATED;
	}
	return BACKUP_INTERRUPTED;
}

enum backup_state manifest_read(const char *folder, int64_t *made_ms)
{
	char data[PATH_MAX];
	*made_ms = 0;
	if (!backup_find_data(folder, data))
		return BACKUP_ABSENT;
	const bool is_sealed = made_exists(folder, SEALED_BACKUP);
	if (is_sealed && sealed_backup_is_truncated(data))
		return BACKUP_TRUNCATED;
	/* The replacement of an older backup in this directory has begun, and has not ended. */
	if (made_exists(folder, MANIFEST_FILE ".new"))
		return BACKUP_INTERRUPTED;
	FILE *manifest = open_manifest(folder);
	if (!manifest)
		return is_sealed || has_partial_attachment(folder) ? BACKUP_INTERRUPTED
								   : BACKUP_UNLISTED;
	const enum backup_state state = parse(manifest, folder, made_ms);
	fclose(manifest);
	return state;
}

void manifest_report_missing(const char *folder, const char *holder,
			     void (*report)(void *ctx, const struct fault *why), void *ctx)
{
	char line[LINE_BYTES_MAX], held[PATH_MAX];
	struct fault why;
	FILE *manifest = home_path(holder, ATTACHMENTS, held) ? open_manifest(folder) : NULL;
	if (!manifest)
		return;
	while (read_line(manifest, line)) {
		const char *name = line + strlen(ATTACHMENT_LINE);
		if (!text_starts_with(line, ATTACHMENT_LINE)
		    || made_exists(folder, line + strlen(FILE_LINE))
		    || attachments_cover_one(name, held, &why) == 0)
			continue;
		fault_set(&why, FAULT_UNPROVED, "the attachment %s is missing from the backup",
			  name);
		report(ctx, &why);
	}
	fclose(manifest);
}
