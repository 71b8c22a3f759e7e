/* Finds and erases a name in the copies of private data that are kept in the home. */
#include <fcntl.h>
#include <ftw.h>
#include <stdio.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#include "cli/core/privacy/erase.h"
#include "proto/redaction/name.h"
#include "store/private/copies.h"

/* nftw() passes no context. */
static struct walk {
	const char *name;
	bool cut;
	unsigned files; /* that contain the name */
} walk;

/* Returns the number of occurrences that were found, or overwritten. */
static unsigned search_file(int fd, size_t size)
{
	uint8_t *bytes = mmap(NULL, size, PROT_READ | PROT_WRITE, MAP_PRIVATE, fd, 0);
	if (bytes == MAP_FAILED)
		return 0;
	unsigned count = name_cut_raw(walk.name, bytes, size, walk.cut);
	if (count && walk.cut && (pwrite(fd, bytes, size, 0) != (ssize_t)size || fsync(fd) < 0))
		count = 0;
	munmap(bytes, size);
	return count;
}

/* Other members of the group can write here, so a link is never followed. */
static int visit_file(const char *path, const struct stat *listed, int type, struct FTW *at)
{
	struct stat s;
	(void)at;
	if (type != FTW_F || !S_ISREG(listed->st_mode))
		return 0;
	const int fd = open(path,
			    (walk.cut ? O_RDWR : O_RDONLY) | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC);
	if (fd < 0)
		return 0;
	if (fstat(fd, &s) == 0 && S_ISREG(s.st_mode) && (!walk.cut || s.st_nlink == 1))
		walk.files += search_file(fd, (size_t)s.st_size) > 0;
	close(fd);
	return 0;
}

unsigned erase_copies(const char *home, const char *name, bool cut)
{
	char path[PATH_MAX];
	snprintf(path, sizeof path, "%s/" COPIES_DAMAGED, home);
	walk = (struct walk){ name, cut, 0 };
	nftw(path, visit_file, 4, FTW_PHYS);
	return walk.files;
}
