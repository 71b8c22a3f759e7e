/* Reads and writes the files in which tracd keeps its state for the next start. */
#include "store/home/state_file.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "store/files/folder.h"

#define FILE_BYTES_MAX (1 << 20)

void state_file_read(const char *home, const char *name, struct buffer *out)
{
	char path[PATH_MAX + NAME_MAX];
	struct stat s;
	snprintf(path, sizeof path, "%s/%s", home, name);
	const int fd = open(path, O_RDONLY | O_CLOEXEC | O_NOFOLLOW);
	if (fd < 0)
		return;
	const size_t size = fstat(fd, &s) == 0 ? (size_t)s.st_size : 0;
	uint8_t *to = size > 0 ? buffer_grow(out, size) : NULL;
	if (to && folder_read(fd, to, size, 0) != (long)size)
		out->used -= size;
	close(fd);
}

int state_file_write(const char *home, const char *name, struct span content)
{
	const int folder = open(home, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	int rc = 0;
	if (folder < 0)
		return -1;
	if (content.size > 0)
		rc = folder_put(folder, name, content);
	else if (unlinkat(folder, name, 0) == 0)
		rc = fsync(folder);
	else if (errno != ENOENT)
		rc = -1;
	close(folder);
	return rc;
}

void incident_write(struct buffer *out, const struct fault *incident, int64_t since_ms)
{
	write_u64(out, (uint64_t)since_ms);
	write_u8(out, incident->code);
	write_text(out, incident->text);
	write_text(out, incident->parts);
}

bool incident_read(struct reader *r, struct fault *incident, int64_t *since_ms)
{
	char text[FAULT_TEXT_MAX], parts[FAULT_PARTS_MAX];
	*since_ms = (int64_t)read_u64(r);
	const uint8_t code = read_u8(r);
	read_text(r, text, sizeof text);
	read_text(r, parts, sizeof parts);
	if (!r->failed)
		fault_take(incident, code, text, parts);
	return !r->failed;
}

void state_file_remove_incidents(const char *home, const char *advice)
{
	struct buffer file = { .max = FILE_BYTES_MAX }, kept = { .max = FILE_BYTES_MAX };
	struct reader r;
	struct fault incident;
	int64_t since_ms;
	state_file_read(home, STATE_INCIDENTS, &file);
	reader_init(&r, file.data, file.used);
	while (incident_read(&r, &incident, &since_ms)) {
		if (!strstr(incident.text, advice))
			incident_write(&kept, &incident, since_ms);
	}
	state_file_write(home, STATE_INCIDENTS, (struct span){ kept.data, kept.used });
	buffer_clear(&file);
	buffer_clear(&kept);
}
