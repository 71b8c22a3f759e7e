/*
 * The XML files in a workbook, which is a ZIP archive. They are unpacked and parsed piece
 * by piece and never held as a whole.
 */
#ifndef TRAC_FILES_PACKAGE_H
#define TRAC_FILES_PACKAGE_H

#include <stdint.h>
#include <stdio.h>

#include "cli/workshop/files/xml.h"

/* The most that one file of a workbook may unpack to: a sheet of 1,048,576 rows, the most that
 * Excel and LibreOffice have, with 1,000 bytes for each row. A ZIP bomb ends here. */
#define PART_BYTES_MAX (1048576ull * 1000)

struct package;

/* file stays open and must not be read meanwhile. NULL: not a ZIP archive. */
struct package *package_open(FILE *file, struct fault *f);
void package_close(struct package *p);
bool package_has(struct package *p, const char *part);
int package_read(struct package *p, const char *part, const struct xml_reader *r, struct fault *f);

/* The value of an attribute; NULL: none. */
const char *part_attribute(const char **attribute, const char *name);
/* A whole number in an attribute, or `other` if there is none or it is larger than 2^31. */
unsigned part_number(const char **attribute, const char *name, unsigned other);
/* An xsd:boolean, which is "1", "true", "0" or "false"; `other` if the attribute is missing. */
bool part_boolean(const char **attribute, const char *name, bool other);

#endif
