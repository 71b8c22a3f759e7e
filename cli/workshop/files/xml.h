/*
 * Parses XML piece by piece, with libxml2. A document type is refused, so no entity is loaded or
 * expanded except the five that XML predefines.
 */
#ifndef TRAC_FILES_XML_H
#define TRAC_FILES_XML_H

#include "proto/base/bytes.h"
#include "proto/base/fault.h"

/* The time to parse a tag grows with the square of its size. No cell of a workbook is longer. */
constexpr size_t XML_TAG_MAX = 128 * 1024;
constexpr unsigned XML_ATTRIBUTES_MAX = 256;
/* Spreadsheet programs nest elements about 15 deep. */
constexpr unsigned XML_DEPTH_MAX = 256;

/* A handler that returns -1 ends the parsing. Element names come without their prefix. Attributes
 * are pairs of a name and a value, followed by nullptr. */
struct xml_reader {
	int (*start)(void *ctx, const char *name, const char **attribute, struct fault *f);
	int (*end)(void *ctx, const char *name, struct fault *f);               /* optional */
	int (*text)(void *ctx, const char *text, size_t size, struct fault *f); /* optional */
	void *ctx;
};

enum xml_status {
	XML_GOOD,
	XML_STOPPED, /* A handler has failed, and has filled the fault. */
	XML_INVALID,
	XML_HAS_DOCTYPE,
	XML_TOO_DEEP,
	XML_TAG_TOO_LONG,
};

struct xml_parser;

/* With is_utf8, the encoding that the document declares is ignored. The handlers get f. */
struct xml_parser *xml_parser_create(const struct xml_reader *r, bool is_utf8, struct fault *f);
void xml_parser_free(struct xml_parser *p);
/* Parses the next bytes of the document. Any other status than XML_GOOD is final. */
[[nodiscard]] enum xml_status xml_parse(struct xml_parser *p, struct span bytes, bool is_last);
unsigned long xml_line(const struct xml_parser *p);

#endif
