/* Reads and writes the files in which tracd keeps its state for the next start. */
#include "store/home/state_file.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <sys/stat.h>
#include <unistd.h>

#include "store/files/folder.h"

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
