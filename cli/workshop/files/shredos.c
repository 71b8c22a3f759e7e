/* Recognises the files that ShredOS keeps on its USB drive. */
#include "cli/workshop/files/shredos.h"

#include <fnmatch.h>
#include <stdio.h>
#include <string.h>

/* The kernel finds its disks within the first few thousand lines. */
#define KERNEL_LINES_MAX 20000

bool shredos_is_own_file(const char *path)
{
	static const char *const patterns[] = {
		"boot/shredos*",
		"boot/bzImage",
		"boot/version.txt",
		"boot/grub/*",
		"boot/grub/*/*",
		"EFI/BOOT/*",
		"isolinux/*",
		"etc/nwipe/nwipe*.conf*",
		"nwipe_customers.csv*",
		"dmesg.txt",
		"dmesg_[0-9]*.txt",
		"transfer.log",
		"lftp.log",
		"shredos*.ico",
		"shredos*.img",
		"shredos*.iso",
		"autorun.inf",
		"README.txt",
	};
	/* A pattern must match the end of the path. FAT file systems ignore case. */
	for (const char *at = strchr(path, '/'); at; at = strchr(at + 1, '/')) {
		for (size_t i = 0; i < sizeof patterns / sizeof *patterns; i++) {
			if (fnmatch(patterns[i], at + 1, FNM_CASEFOLD | FNM_PATHNAME) == 0)
				return true;
		}
	}
	return false;
}

bool shredos_reports_hidden_disk(const char *path)
{
	char line[512];
	bool is_found = false;
	const char *name = strrchr(path, '/');
	FILE *in = name && fnmatch("/dmesg*", name, FNM_CASEFOLD) == 0 ? fopen(path, "re") : NULL;
	if (!in)
		return false;
	for (unsigned i = 0; !is_found && i < KERNEL_LINES_MAX && fgets(line, sizeof line, in); i++)
		is_found = strstr(line, " remapped NVMe devices") != NULL;
	fclose(in);
	return is_found;
}
