/* Unpacks the XML files of a workbook with libzip and parses them with Expat. */
#include "cli/workshop/files/package.h"

#include <ctype.h>
#include <errno.h>
#include <expat.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>
#include <zip.h>

#include "cli/workshop/files/zip_directory.h"

#define BLOCK 65536

struct package {
	zip_t *zip;
};

struct parse {
	XML_Parser parser;
	const struct part_reader *reader;
	struct fault *f;
	size_t silent;                  /* bytes since Expat last told anything */
	unsigned depth;                 /* open elements */
	bool refused;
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

static void package_take(struct parse *p, int rc)
{
	if (rc == 0 || p->refused)
		return;
	p->refused = true;
	XML_StopParser(p->parser, XML_FALSE);
}

static void on_start(void *ctx, const XML_Char *name, const XML_Char **attribute)
{
	struct parse *p = ctx;
	p->silent = 0;
	if (++p->depth > PART_DEPTH_MAX && !p->refused)
		package_take(p, fault_set(p->f, FAULT_INPUT, "the workbook's XML is nested deeper than "
					  "the limit of %d levels: save the workbook again",
					  PART_DEPTH_MAX));
	if (!p->refused)
		package_take(p, p->reader->start(p->reader->ctx, local(name), attribute, p->f));
}

static void on_end(void *ctx, const XML_Char *name)
{
	struct parse *p = ctx;
	p->silent = 0;
	p->depth--;
	if (!p->refused && p->reader->end)
		package_take(p, p->reader->end(p->reader->ctx, local(name), p->f));
}

static void on_text(void *ctx, const XML_Char *text, int size)
{
	struct parse *p = ctx;
	p->silent = 0;
	if (!p->refused && p->reader->text)
		package_take(p, p->reader->text(p->reader->ctx, text, (size_t)size, p->f));
}

static void on_doctype(void *ctx, const XML_Char *name, const XML_Char *system,
		       const XML_Char *public, int internal)
{
	struct parse *p = ctx;
	(void)name;
	(void)system;
	(void)public;
	(void)internal;
	package_take(p, fault_set(p->f, FAULT_INPUT,
		"the workbook contains an XML DOCTYPE, which is not allowed. Save it again with a "
		"spreadsheet program"));
}

/* declared: the unpacked size that the archive states. libzip does not enforce it. */
static int parse(struct parse *p, zip_file_t *in, const char *part, uint64_t declared)
{
	char block[BLOCK];
	uint64_t size = 0;
	zip_int64_t got;
	if (declared > PART_BYTES_MAX)
		return fault_set(p->f, FAULT_INPUT, "the part %.100s of the workbook exceeds the "
						    "limit of 1 GB when unpacked. Split the list",
						    part);
	do {
		got = zip_fread(in, block, sizeof block);
		if (got < 0 || (uint64_t)got > declared - size)
			return fault_set(p->f, FAULT_INPUT, "%.100s is damaged: save the workbook again",
					 part);
		size += (uint64_t)got;
		p->silent += (size_t)got;
		if (p->silent > PART_TAG_MAX)
			return fault_set(p->f, FAULT_INPUT,
				"the part %.100s of the workbook contains an XML tag that is too "
				"long. Save the workbook again", part);
		if (XML_Parse(p->parser, block, (int)got, got == 0) != XML_STATUS_OK)
			return p->refused ? -1
				: fault_set(p->f, FAULT_INPUT, "%.100s is damaged: save the workbook "
					    "again", part);
	} while (got);
	return 0;
}

int package_read(struct package *p, const char *part, const struct part_reader *r,
		 struct fault *f)
{
	struct parse x = { .parser = XML_ParserCreate(NULL), .reader = r, .f = f };
	const zip_int64_t index = locate(p, part);
	zip_file_t *in = index < 0 ? NULL : zip_fopen_index(p->zip, (zip_uint64_t)index, 0);
	zip_stat_t entry;
	int rc;
	if (!in || zip_stat_index(p->zip, (zip_uint64_t)index, 0, &entry) < 0)
		rc = fault_set(f, FAULT_INPUT, "cannot read %.100s in the workbook, which is "
					       "damaged or has a password. Save it again without a "
					       "password", part);
	else {
		XML_SetUserData(x.parser, &x);
		XML_SetElementHandler(x.parser, on_start, on_end);
		XML_SetCharacterDataHandler(x.parser, on_text);
		XML_SetStartDoctypeDeclHandler(x.parser, on_doctype);
		rc = parse(&x, in, part, entry.size);
	}
	if (in)
		zip_fclose(in);
	XML_ParserFree(x.parser);
	return rc;
}
