/* Reads the end records of a ZIP archive (PKWARE's APPNOTE.TXT, 4.3.14 to 4.3.16). */
#include "cli/workshop/files/zip_directory.h"

#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define END_SIZE 22
#define LOCATOR_SIZE 20
#define END64_SIZE 56
#define COMMENT_MAX 65536
#define ENTRY_MIN 46

static uint64_t little_endian(const uint8_t *at, unsigned size)
{
	uint64_t n = 0;
	while (size-- > 0)
		n = n << 8 | at[size];
	return n;
}

static uint64_t larger(uint64_t a, uint64_t b)
{
	return a > b ? a : b;
}

/* libzip rejects a directory that is larger than the file, so that counts as none. */
static uint64_t size_to_load(uint64_t entries, uint64_t size, uint64_t file_size)
{
	if (size > file_size)
		return 0;
	return larger(size, entries > file_size ? file_size : entries * ENTRY_MIN);
}

/* Evaluates an end record, which has LOCATOR_SIZE readable bytes before it. */
static uint64_t stated_size(int fd, const uint8_t *end, uint64_t file_size)
{
	const uint8_t *locator = end - LOCATOR_SIZE;
	const uint64_t size = size_to_load(little_endian(end + 10, 2), little_endian(end + 12, 4),
					   file_size);
	uint8_t end64[END64_SIZE];
	if (memcmp(locator, "PK\6\7", 4) != 0
	    || pread(fd, end64, END64_SIZE, (off_t)little_endian(locator + 8, 8)) != END64_SIZE)
		return size;
	/* With Zip64, the short count may be a placeholder. */
	return larger(size_to_load(0, little_endian(end + 12, 4), file_size),
		      size_to_load(little_endian(end64 + 32, 8), little_endian(end64 + 40, 8),
				   file_size));
}

/* A comment may follow the end record, so libzip tries every place that has its signature. */
uint64_t zip_directory_size(int fd)
{
	uint8_t bytes[2 * LOCATOR_SIZE + END_SIZE + COMMENT_MAX] = { 0 };
	uint8_t *tail = bytes + LOCATOR_SIZE;
	const off_t room = sizeof bytes - LOCATOR_SIZE;
	uint64_t sum = 0;
	struct stat s;
	if (fstat(fd, &s) < 0)
		return 0;
	const ssize_t got = pread(fd, tail, room, s.st_size > room ? s.st_size - room : 0);
	for (ssize_t at = 0; at + END_SIZE <= got; at++) {
		if (!memcmp(tail + at, "PK\5\6", 4))
			sum += stated_size(fd, tail + at, (uint64_t)s.st_size);
	}
	return sum;
}
