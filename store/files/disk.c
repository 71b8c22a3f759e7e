/* Follows volumes and partitions down to their disk. */
#include "store/files/disk.h"

#include <glob.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

/* An encrypted volume may be inside a logical volume, and so on. */
static constexpr unsigned LAYERS_MAX = 8;

/* Replaces a partition with its disk, and a volume with its first part. */
static bool descend(char device[PATH_MAX])
{
	char path[PATH_MAX + sizeof "/partition"];
	snprintf(path, sizeof path, "%s/partition", device);
	if (access(path, F_OK) == 0) {
		*strrchr(device, '/') = '\0';
		return true;
	}
	glob_t parts;
	snprintf(path, sizeof path, "%s/slaves/*", device);
	const bool has_part = glob(path, 0, nullptr, &parts) == 0
			      && realpath(parts.gl_pathv[0], device);
	globfree(&parts);
	return has_part;
}

bool disk_find(const char *device, char out[PATH_MAX])
{
	if (!realpath(device, out))
		return false;
	for (unsigned i = 0; i < LAYERS_MAX && descend(out); i++)
		continue;
	return true;
}
