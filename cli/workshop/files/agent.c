/* Decodes the requests of inventory agents, and encodes the replies. */
#include "cli/workshop/files/agent.h"

#include <string.h>

#include <zlib.h>

#include "cli/workshop/files/tree.h"

/* A question is a few hundred bytes. Anything larger is not parsed twice. */
#define QUESTION_MAX 16384
/* For inflateInit2(): the largest window, with a header of either zlib or gzip. */
#define ZLIB_OR_GZIP (MAX_WBITS + 32)
/* zlib knows after so many bytes whether they are such a header. */
#define MAGIC_BYTES 2

/* Returns 1, 0 if zlib finds no header of its own or of gzip, or -1. */
static int inflate_body(struct span body, struct buffer *out, struct fault *f)
{
	z_stream z = { .next_in = (Bytef *)body.data, .avail_in = (uInt)body.size };
	uint8_t piece[16384];
	int status = inflateInit2(&z, ZLIB_OR_GZIP);
	while (status == Z_OK && !out->failed) {
		z.next_out = piece;
		z.avail_out = sizeof piece;
		status = inflate(&z, Z_NO_FLUSH);
		write_bytes(out, piece, sizeof piece - z.avail_out);
		/* A gzip file may have several members. */
		if (status == Z_STREAM_END && z.avail_in > 0)
			status = inflateReset(&z);
	}
	inflateEnd(&z);
	if (body.size - z.avail_in <= MAGIC_BYTES
	    && (status == Z_DATA_ERROR || body.size < MAGIC_BYTES))
		return 0;
	if (out->failed)
		return fault_set(f, FAULT_LIMIT, "a report may have at most %d bytes",
				 (int)out->max);
	if (status != Z_STREAM_END)
		return fault_set(
			f, FAULT_INPUT,
			"the compressed data is damaged or incomplete. Send the report again");
	return 1;
}

static enum agent_message classify(struct span text)
{
	struct fault ignored;
	const bool is_xml = text.size && report_recognise(text) == REPORT_GLPI_XML;
	enum agent_message message = is_xml ? AGENT_XML_INVENTORY : AGENT_OTHER;
	if (!text.size || text.size > QUESTION_MAX)
		return message;
	json_t *j = is_xml ? xml_read(text, &ignored)
			   : json_loadb((const char *)text.data, text.size, 0, NULL);
	if (is_xml && strcmp(tree_text(j, "request.query"), "PROLOG") == 0)
		message = AGENT_PROLOG;
	if (!is_xml && strcmp(tree_text(j, "action"), "contact") == 0)
		message = AGENT_CONTACT;
	json_decref(j);
	return message;
}

int agent_parse(struct span body, size_t max, struct agent_request *out, struct fault *f)
{
	*out = (struct agent_request){ .content = body };
	buffer_init(&out->inflated, max);
	const int is_compressed = inflate_body(body, &out->inflated, f);
	if (is_compressed < 0)
		return -1;
	if (is_compressed)
		out->content = (struct span){ out->inflated.data, out->inflated.used };
	out->message = classify(out->content);
	return 0;
}

/* Makes glpi-agent repeat its question in JSON at once. */
static const char use_json[] = "{\"status\":\"pending\",\"expiration\":\"0\"}";
/* What describes the previous owner is not needed, so it need not cross the network. */
static const char send_json[] =
	"{\"status\":\"ok\",\"expiration\":\"24h\",\"tasks\":{\"inventory\":{\"no-category\":"
	"\"environment,local_group,local_user,user,process,software,printer,licenseinfo,"
	"remote_mgmt,database\"}}}";
#define XML_REPLY(content) \
	"<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<REPLY>" content "</REPLY>\n"
static const char send_xml[] = XML_REPLY("<RESPONSE>SEND</RESPONSE><PROLOG_FREQ>24</PROLOG_FREQ>");
static const char received_xml[] = XML_REPLY("<RESPONSE>NO_ACCOUNT_UPDATE</RESPONSE>");

const char *agent_reply(const struct agent_request *request, bool speaks_json, struct buffer *out)
{
	const bool is_prolog = request->message == AGENT_PROLOG;
	const char *xml = is_prolog ? send_xml : received_xml, *type = "application/xml";
	uint8_t compressed[2 * sizeof send_xml];
	uLongf size = sizeof compressed;
	if (request->message == AGENT_CONTACT || (is_prolog && speaks_json)) {
		write_format(out, "%s", is_prolog ? use_json : send_json);
		type = "application/json";
	} else if (!request->inflated.used) {
		write_format(out, "%s", xml);
	} else if (compress(compressed, &size, (const Bytef *)xml, strlen(xml)) == Z_OK) {
		write_bytes(out, compressed, size);
		type = "application/x-compress-zlib";
	} else {
		return NULL;
	}
	return out->failed ? NULL : type;
}
