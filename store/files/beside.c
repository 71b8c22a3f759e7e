/* Reads where the running program lies from /proc, which follows links to it. */
#include "store/files/beside.h"

#include <stdio.h>
#include <string.h>
#include <unistd.h>

bool beside_find(const char *const place[], char out[PATH_MAX])
{
	char self[PATH_MAX];
	const ssize_t size = readlink("/proc/self/exe", self, sizeof self - 1);
	self[size > 0 ? size : 0] = '\0';
	const char *slash = strrchr(self, '/');
	for (; slash && *place; place++) {
		if (snprintf(out, PATH_MAX, "%.*s/%s", (int)(slash - self), self, *place) < PATH_MAX
		    && access(out, F_OK) == 0)
			return true;
	}
	return false;
}

bool beside_shared(const char *tree, const char *name, char out[PATH_MAX])
{
	/* programs lie in bin, and in libexec/tracd */
	static const char *const installed[] = { "../share/tracd", "../../share/tracd" };
	char place[3][PATH_MAX];
	snprintf(place[0], PATH_MAX, "../../%s/%s", tree, name);
	for (unsigned i = 0; i < 2; i++)
		snprintf(place[i + 1], PATH_MAX, "%s/%s", installed[i], name);
	return beside_find((const char *const[]){ place[0], place[1], place[2], NULL }, out);
}

bool beside_program(const char *name, char out[PATH_MAX])
{
	static const char *const directory[] = { "", "../libexec/tracd/", "../sbin/",
						 "../../sbin/" };
	char place[PATH_MAX];
	for (size_t i = 0; i < sizeof directory / sizeof *directory; i++) {
		snprintf(place, sizeof place, "%s%s", directory[i], name);
		if (beside_find((const char *const[]){ place, NULL }, out))
			return true;
	}
	return false;
}
