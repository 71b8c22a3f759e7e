/* Passes the events of libxml2's push parser to a reader, within the limits of xml.h. */
#include "cli/workshop/files/xml.h"

#include <libxml/parser.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

static constexpr size_t PIECE_BYTES = 16 * 1024;

struct xml_parser {
	xmlParserCtxt *library;
	const struct xml_reader *reader;
	struct fault *fault;
	size_t silent_bytes; /* since the last event */
	unsigned depth;
	enum xml_status status;
};

static void stop(struct xml_parser *p, enum xml_status status)
{
	p->status = status;
	xmlStopParser(p->library);
}

static const char *without_prefix(const xmlChar *name)
{
	const char *colon = strchr((const char *)name, ':');
	return colon ? colon + 1 : (const char *)name;
}

static void on_start(void *ctx, const xmlChar *name, const xmlChar **attributes)
{
	struct xml_parser *p = ctx;
	const char **pairs = attributes ? (const char **)attributes : (const char *[]){ nullptr };
	size_t count = 0;
	while (pairs[2 * count])
		count++;
	p->silent_bytes = 0;
	if (++p->depth > XML_DEPTH_MAX)
		stop(p, XML_TOO_DEEP);
	else if (count > XML_ATTRIBUTES_MAX)
		stop(p, XML_TAG_TOO_LONG);
	else if (p->reader->start(p->reader->ctx, without_prefix(name), pairs, p->fault) < 0)
		stop(p, XML_STOPPED);
}

static void on_end(void *ctx, const xmlChar *name)
{
	struct xml_parser *p = ctx;
	p->silent_bytes = 0;
	p->depth--;
	if (p->reader->end && p->reader->end(p->reader->ctx, without_prefix(name), p->fault) < 0)
		stop(p, XML_STOPPED);
}

static void on_text(void *ctx, const xmlChar *text, int size)
{
	struct xml_parser *p = ctx;
	p->silent_bytes = 0;
	if (p->reader->text
	    && p->reader->text(p->reader->ctx, (const char *)text, (size_t)size, p->fault) < 0)
		stop(p, XML_STOPPED);
}

static void on_doctype(void *ctx, const xmlChar *, const xmlChar *, const xmlChar *)
{
	stop(ctx, XML_HAS_DOCTYPE);
}

static void ignore_message(void *, const char *, ...)
{
}

struct xml_parser *xml_parser_create(const struct xml_reader *r, bool is_utf8, struct fault *f)
{
	xmlSAXHandler handlers = { .internalSubset = on_doctype,
				   .startElement = on_start,
				   .endElement = on_end,
				   .characters = on_text,
				   .ignorableWhitespace = on_text,
				   .cdataBlock = on_text };
	struct xml_parser *p = malloc(sizeof *p);
	*p = (struct xml_parser){ .reader = r, .fault = f };
	xmlSetGenericErrorFunc(nullptr, ignore_message);
	p->library = xmlCreatePushParserCtxt(&handlers, p, nullptr, 0, nullptr);
	/* Without XML_PARSE_NOENT, an attribute would keep "&#38;" for an ampersand. */
	xmlCtxtUseOptions(p->library, XML_PARSE_NOENT | (is_utf8 ? XML_PARSE_IGNORE_ENC : 0));
	return p;
}

void xml_parser_free(struct xml_parser *p)
{
	xmlFreeParserCtxt(p->library);
	free(p);
}

enum xml_status xml_parse(struct xml_parser *p, struct span bytes, bool is_last)
{
	size_t done = 0;
	do {
		const size_t size = MIN(bytes.size - done, PIECE_BYTES);
		p->silent_bytes += size;
		if (p->silent_bytes > XML_TAG_MAX)
			return p->status = XML_TAG_TOO_LONG;
		const int error = xmlParseChunk(p->library, (const char *)bytes.data + done,
						(int)size, is_last && done + size == bytes.size);
		if (p->status == XML_GOOD && error)
			p->status = XML_INVALID;
		done += size;
	} while (p->status == XML_GOOD && done < bytes.size);
	return p->status;
}

unsigned long xml_line(const struct xml_parser *p)
{
	return (unsigned long)xmlSAX2GetLineNumber(p->library);
}
