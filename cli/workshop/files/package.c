/* Unpacks the XML files of a workbook with libzip and parses them. */
#include "cli/workshop/files/package.h"

#include <ctype.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>
#include <zip.h>

#include "cli/workshop/files/zip_directory.h"

#define BLOCK 65536

struct package {
	zip_t *zip;
};

struct package *package_open(FILE *file, struct fault *f)
{
	if (zip_directory_size(fileno(file)) > ZIP_DIRECTORY_MAX) {
		fault_set(f, FAULT_INPUT, "the workbook contains too many files: its ZIP directory exceeds "
			  "the limit of %d MiB. Copy the list into a new workbook",
			  ZIP_DIRECTORY_MAX >> 20);
		return NULL;
	}
	int why = 0, fd = dup(fileno(file));
	struct package *p = malloc(sizeof *p);
	if (fd >= 0 && lseek(fd, 0, SEEK_SET) == 0)
		p->zip = zip_fdopen(fd, 0, &why);
	if (fd >= 0 && p->zip)
		return p;
	if (fd >= 0)
		close(fd);
	free(p);
	fault_set(f, FAULT_INPUT, "the workbook is damaged: open it in a spreadsheet program and save "
		  "it again");
	return NULL;
}

void package_close(struct package *p)
{
	if (p)
		zip_discard(p->zip);
	free(p);
}

static int fold_name(char c)
{
	return c == '\\' ? '/' : tolower((unsigned char)c);
}

/* Some Windows programs separate the folders in an archive with backslashes. Returns the index of
 * the part, or -1. */
static zip_int64_t locate(struct package *p, const char *part)
{
	const zip_int64_t count = zip_get_num_entries(p->zip, 0);
	for (zip_int64_t i = 0; i < count; i++) {
		const char *name = zip_get_name(p->zip, (zip_uint64_t)i, 0), *wanted = part;
		for (; name && *name && fold_name(*name) == fold_name(*wanted); name++)
			wanted++;
		if (name && !*name && !*wanted)
			return i;
	}
	return -1;
}

bool package_has(struct package *p, const char *part)
{
	return locate(p, part) >= 0;
}

static const char *local(const char *name)
{
	const char *colon = strchr(name, ':');
	return colon ? colon + 1 : name;
}

const char *part_attribute(const char **attribute, const char *name)
{
	for (; *attribute; attribute += 2) {
		if (!strcmp(local(attribute[0]), name))
			return attribute[1];
	}
	return NULL;
}

unsigned part_number(const char **attribute, const char *name, unsigned other)
{
	const char *text = part_attribute(attribute, name);
	char *end;
	const unsigned long n = text ? strtoul(text, &end, 10) : 0;
	return text && *text && !*end && n <= INT32_MAX ? (unsigned)n : other;
}

bool part_boolean(const char **attribute, const char *name, bool other)
{
	const char *text = part_attribute(attribute, name);
	return text ? !strcmp(text, "1") || !strcmp(text, "true") : other;
}

/* Returns 0 for XML_GOOD. */
static int refuse_part(enum xml_status status, const char *part, struct fault *f)
{
	switch (status) {
	case XML_GOOD:
		return 0;
	case XML_STOPPED:
		return -1;
	case XML_HAS_DOCTYPE:
		return fault_set(f, FAULT_INPUT,
			"the workbook contains an XML DOCTYPE, which is not allowed. Save it again with a "
			"spreadsheet program");
	case XML_TOO_DEEP:
		return fault_set(f, FAULT_INPUT, "the workbook's XML is nested deeper than "
				 "the limit of %d levels: save the workbook again", XML_DEPTH_MAX);
	case XML_TAG_TOO_LONG:
		return fault_set(f, FAULT_INPUT,
			"the part %.100s of the workbook contains an XML tag that is too "
			"long. Save the workbook again", part);
	case XML_INVALID:
		break;
	}
	return fault_set(f, FAULT_INPUT, "%.100s is damaged: save the workbook again", part);
}

/* declared: the unpacked size that the archive states. libzip does not enforce it. */
static int parse(struct xml_parser *p, zip_file_t *in, const char *part, uint64_t declared,
		 struct fault *f)
{
	uint8_t block[BLOCK];
	uint64_t size = 0;
	zip_int64_t got;
	if (declared > PART_BYTES_MAX)
		return fault_set(f, FAULT_INPUT, "the part %.100s of the workbook exceeds the "
						 "limit of 1 GB when unpacked. Split the list", part);
	do {
		got = zip_fread(in, block, sizeof block);
		if (got < 0 || (uint64_t)got > declared - size)
			return refuse_part(XML_INVALID, part, f);
		size += (uint64_t)got;
		const struct span bytes = { block, (size_t)got };
		if (refuse_part(xml_parse(p, bytes, got == 0), part, f) < 0)
			return -1;
	} while (got);
	return 0;
}

int package_read(struct package *p, const char *part, const struct xml_reader *r, struct fault *f)
{
	const zip_int64_t index = locate(p, part);
	zip_stat_t entry;
	const bool is_listed = index >= 0
			       && zip_stat_index(p->zip, (zip_uint64_t)index, 0, &entry) == 0;
	zip_file_t *in = is_listed ? zip_fopen_index(p->zip, (zip_uint64_t)index, 0) : NULL;
	if (!in)
		return fault_set(f, FAULT_INPUT, "cannot read %.100s in the workbook, which is "
						 "damaged or has a password. Save it again without a "
						 "password", part);
	struct xml_parser *parser = xml_parser_create(r, false, f);
	const int rc = parse(parser, in, part, entry.size, f);
	xml_parser_free(parser);
	zip_fclose(in);
	return rc;
}
