/* The file is a sequence of records: the epoch as u32, the index as u64, and the event's id. */
#include "store/home/held_numbers.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#define FILE_NAME "held-numbers"
#define RECORD_SIZE (4 + 8 + EVENT_ID_SIZE)

void held_numbers_add(struct buffer *list, unsigned epoch, uint64_t index,
		      const uint8_t id[EVENT_ID_SIZE])
{
	write_u32(list, epoch);
	write_u64(list, index);
	write_bytes(list, id, EVENT_ID_SIZE);
}

int held_numbers_save(const char *home, const struct buffer *list, struct fault *f)
{
	char path[PATH_MAX + sizeof "/" FILE_NAME];
	snprintf(path, sizeof path, "%s/" FILE_NAME, home);
	const int fd = open(path, O_WRONLY | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0640);
	const off_t size = fd < 0 ? -1 : lseek(fd, 0, SEEK_END);
	/* A crash may have left part of a record, which is overwritten. */
	const bool is_saved = size >= 0
			      && pwrite(fd, list->data, list->used, size - size % RECORD_SIZE)
					 == (ssize_t)list->used
			      && fsync(fd) == 0;
	const int error = errno;
	if (fd >= 0)
		close(fd);
	return is_saved ? 0
			: fault_set(f, FAULT_FULL, "cannot write %s: %s", path, strerror(error));
}

int held_numbers_each(const char *home, unsigned epoch, uint64_t first, uint64_t last,
		      held_number_visit *visit, void *ctx, struct fault *f)
{
	char path[PATH_MAX + sizeof "/" FILE_NAME];
	uint8_t record[RECORD_SIZE];
	int rc = 0;
	snprintf(path, sizeof path, "%s/" FILE_NAME, home);
	FILE *file = fopen(path, "re");
	if (!file)
		return errno == ENOENT ? 0
				       : fault_set(f, FAULT_IO, "cannot read %s: %s", path,
						   strerror(errno));
	while (rc == 0 && fread(record, sizeof record, 1, file) == 1) {
		const uint64_t index = get_u64(record + 4);
		if (get_u32(record) == epoch && index >= first && index <= last)
			rc = visit(ctx, index, record + 12, f);
	}
	fclose(file);
	return rc;
}
