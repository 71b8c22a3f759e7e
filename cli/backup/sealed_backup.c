/* Packs the files of a backup into one encrypted stream, and unpacks them. */
#include "cli/backup/sealed_backup.h"

#include <fcntl.h>
#include <string.h>
#include <unistd.h>

#include "cli/backup/sealed_keys.h"
#include "cli/core/home/drive_files.h"
#include "store/files/folder.h"
#include "store/files/sealed.h"
#include "store/private/db.h"
#include "store/upkeep/backup.h"

#define TRAILER "\nend\n"
#define TRAILER_SIZE (sizeof TRAILER - 1)

static const char *const data_file[] = { PRIVATE_FILE, ARCHIVE_FILE, "data.mdb" };
#define DATA_FILES (sizeof data_file / sizeof *data_file)

/* --- reading --- */

static int refuse_damaged(const char *path, struct fault *f)
{
	return fault_set(f, FAULT_UNPROVED, "%.300s is damaged or incomplete. Use another backup",
			 path);
}

/* Reads up to the empty line. The caller's buffer limits the size. */
static bool read_clear_text(FILE *file, struct buffer *out)
{
	for (int last = 0, c; !out->failed && (c = getc(file)) > 0; last = c) {
		if (c == '\n' && last == '\n')
			return true;
		write_u8(out, (uint8_t)c);
	}
	return false;
}

int sealed_backup_read_text(const char *path, struct buffer *out, struct fault *f)
{
	FILE *file = fopen(path, "re");
	if (!file)
		return folder_fault(f, path, "cannot be opened");
	const bool is_read = read_clear_text(file, out);
	fclose(file);
	write_u8(out, 0);
	return is_read && !out->failed ? 0 : refuse_damaged(path, f);
}

static bool reads_trailer(FILE *file)
{
	char last[TRAILER_SIZE + 1];
	return fread(last, 1, sizeof last, file) == TRAILER_SIZE
	       && memcmp(last, TRAILER, TRAILER_SIZE) == 0;
}

bool sealed_backup_is_truncated(const char *path)
{
	FILE *file = fopen(path, "re");
	if (!file)
		return true;
	const bool is_whole = fseeko(file, -(off_t)TRAILER_SIZE, SEEK_END) == 0
			      && reads_trailer(file);
	fclose(file);
	return !is_whole;
}

static struct sealed *open_stream(FILE *file, const struct recovery_code *code)
{
	uint8_t key[SEALED_KEY_SIZE];
	struct buffer text;
	struct sealed *stream = NULL;
	buffer_init(&text, BACKUP_TOLD_MAX);
	if (read_clear_text(file, &text)) {
		recovery_derive(code, (struct span){ text.data, text.used }, key);
		stream = sealed_open_with_key(file, key, &(struct fault){ 0 });
		secret_wipe(key, sizeof key);
	}
	buffer_clear(&text);
	return stream;
}

static bool is_data_file(const char *name)
{
	for (size_t i = 0; i < DATA_FILES; i++) {
		if (!strcmp(name, data_file[i]))
			return true;
	}
	return false;
}

/* Handles one message. Returns 1 to stop early, and -1 on failure. */
static int unpack(struct span message, enum sealed_part part, const char *to, struct fault *f)
{
	const char *name = (const char *)message.data;
	const size_t head = strnlen(name, message.size) + 1;
	char path[PATH_MAX];
	if (head > message.size)
		return 0;
	const bool is_home_file = text_starts_with(name, HOME_FILES "/");
	if (!is_home_file && !is_data_file(name))
		return sealed_keys_unpack(message, to, f);
	if (part == SEALED_KEYS_ONLY)
		return 1;
	const struct span content = { message.data + head, message.size - head };
	if (is_home_file)
		return home_files_unpack(name, content, to, f);
	return made_path(to, name, path, f) < 0 ? -1 : made_append(path, content, f);
}

/* With `to` NULL, the file is only verified. */
int sealed_backup_extract(const char *path, const struct recovery_code *code, enum sealed_part part,
			  const char *to, struct fault *f)
{
	uint8_t message[SEALED_BYTES_MAX];
	size_t size;
	int more = -1, rc = 0;
	FILE *file = fopen(path, "re");
	if (!file)
		return folder_fault(f, path, "cannot be opened");
	struct sealed *stream = open_stream(file, code);
	while (stream && rc == 0 && (more = sealed_next(stream, message, &size, f)) > 0)
		rc = to ? unpack((struct span){ message, size }, part, to, f) : 0;
	if (rc == 0 && (more < 0 || !reads_trailer(file)))
		rc = refuse_damaged(path, f);
	secret_wipe(message, sizeof message);
	sealed_free(stream);
	fclose(file);
	return rc < 0 ? -1 : 0;
}

/* --- writing --- */

static int pack(struct sealed *stream, const char *folder, const char *name, struct fault *f)
{
	char path[PATH_MAX];
	FILE *file = made_path(folder, name, path, f) < 0 ? NULL : made_open(path, O_RDONLY, f);
	if (!file)
		return -1;
	const struct span head = { (const uint8_t *)name, strlen(name) + 1 };
	const int rc = sealed_add_file(stream, head, file, path, f);
	fclose(file);
	return rc;
}

static int write_stream(struct sealing_backup *s, FILE *file, struct fault *f)
{
	uint8_t key[SEALED_KEY_SIZE];
	recovery_derive(s->code, s->text, key);
	struct sealed *stream = sealed_begin_with_key(file, key, f);
	secret_wipe(key, sizeof key);
	int rc = stream ? sealed_keys_pack(stream, s->home, &s->keys, f) : -1;
	for (size_t i = 0; rc == 0 && i < DATA_FILES; i++) {
		if (made_exists(s->staged, data_file[i]))
			rc = pack(stream, s->staged, data_file[i], f);
	}
	if (rc == 0)
		rc = home_files_pack(stream, s->home, s->left_out, s->ctx, f);
	if (rc == 0)
		rc = sealed_end(stream, f);
	sealed_free(stream);
	return rc;
}

int sealed_backup_write(struct sealing_backup *s, const char *path, struct fault *f)
{
	FILE *file = made_open(path, O_WRONLY | O_CREAT | O_TRUNC, f);
	if (!file)
		return -1;
	fwrite(s->text.data, 1, s->text.size, file);
	fputc('\n', file);
	int rc = write_stream(s, file, f) < 0 ? fault_prefix(f, "%s", path) : 0;
	if (rc == 0 && (fputs(TRAILER, file) < 0 || fflush(file) != 0 || fsync(fileno(file)) < 0))
		rc = folder_fault(f, path, "cannot be written");
	/* Otherwise the file would be read back from memory. */
	posix_fadvise(fileno(file), 0, 0, POSIX_FADV_DONTNEED);
	fclose(file);
	if (rc == 0 && sealed_backup_extract(path, s->code, SEALED_ALL, NULL, f) < 0)
		rc = fault_set(f, FAULT_IO,
			       "%.300s cannot be read back as it was written. Use another disk",
			       path);
	return rc;
}
