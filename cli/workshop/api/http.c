/* Parses the head and the chunked body of a request. Ambiguous framing is rejected, because a proxy
 * in front might read it differently. */
#include "cli/workshop/api/http.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#define CHUNK_LINE_MAX 1024
#define DIGITS "0123456789"
#define TOKEN_CHARACTERS \
	DIGITS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ!#$%&'*+-.^_`|~"

const struct http_error http_too_large = { 413, "The body is too large." };
static const struct http_error bad_line = {
	400, "The request line is not METHOD /PATH HTTP/1.1. Write a space in a URL as %20."
};
static const struct http_error bad_url = {
	400, "The URL is not percent-encoded UTF-8, or contains a control character."
};
static const struct http_error bad_header = { 400, "A header is not NAME: VALUE on one line." };
static const struct http_error bad_length = {
	400, "Send either one Content-Length or, with HTTP/1.1, Transfer-Encoding: chunked."
};
static const struct http_error bad_chunk = { 400, "The chunked encoding of the body is invalid." };
static const struct http_error bad_host = { 400, "Send exactly one Host header." };
static const struct http_error many_headers = { 431, "The request has too many headers." };
static const struct http_error many_parameters = { 400, "The URL has too many parameters." };

size_t http_head_size(struct span bytes)
{
	struct span rest = bytes, line;
	bool has_begun = false;
	while (span_take_line(&rest, &line)) {
		const bool is_empty = line.size == 0 || (line.size == 1 && *line.data == '\r');
		if (is_empty && has_begun)
			return bytes.size - rest.size;
		has_begun |= !is_empty;
	}
	return 0;
}

/* --- the URL --- */

static bool percent_decode(char *text, bool plus_is_space)
{
	char *to = text;
	for (const char *from = text; *from; from++, to++) {
		if (*from != '%') {
			*to = *from == '+' && plus_is_space ? ' ' : *from;
			continue;
		}
		if (!from[1] || hex_read(to, 1, (const char[]){ from[1], from[2], '\0' }) < 0)
			return false;
		from += 2;
	}
	*to = '\0';
	return text_is_clean(text, (size_t)(to - text));
}

static const struct http_error *parse_query(char *query, struct http_request *r)
{
	for (char *value; (value = strsep(&query, "&"));) {
		if (!*value)
			continue;
		if (r->parameter_count == HTTP_PARAMETERS_MAX)
			return &many_parameters;
		char *name = strsep(&value, "=");
		if (!percent_decode(name, true) || (value && !percent_decode(value, true)))
			return &bad_url;
		r->parameter[r->parameter_count++] = (struct http_field){ name,
									  value ? value : "" };
	}
	return NULL;
}

static const struct http_error *parse_target(char *target, struct http_request *r)
{
	char *path = strsep(&target, "?");
	if (!strncasecmp(path, "http://", 7) || !strncasecmp(path, "https://", 8))
		path = strchr(strchr(path, '/') + 2, '/');
	if (!path || *path != '/')
		return &bad_line;
	if (!percent_decode(path, false))
		return &bad_url;
	r->path = path;
	return parse_query(target, r);
}

/* --- headers --- */

static bool is_token(const char *text)
{
	return *text && !text[strspn(text, TOKEN_CHARACTERS)];
}

static const struct http_error *parse_header(char *line, struct http_request *r)
{
	const char *name = strsep(&line, ":");
	if (!line || !is_token(name))
		return &bad_header;
	if (r->header_count == HTTP_HEADERS_MAX)
		return &many_headers;
	line += strspn(line, " \t");
	size_t size = strlen(line);
	while (size && strchr(" \t", line[size - 1]))
		line[--size] = '\0';
	for (size_t i = 0; i < size; i++) {
		if ((unsigned char)line[i] < ' ' && line[i] != '\t')
			return &bad_header;
	}
	r->header[r->header_count++] = (struct http_field){ name, line };
	return NULL;
}

static unsigned count_headers(const struct http_request *r, const char *name)
{
	unsigned count = 0;
	for (unsigned i = 0; i < r->header_count; i++)
		count += !strcasecmp(r->header[i].name, name);
	return count;
}

static const struct http_error *parse_framing(struct http_request *r, bool is_1_1)
{
	const unsigned count = count_headers(r, "Content-Length")
			       + count_headers(r, "Transfer-Encoding");
	const char *length = http_header(r, "Content-Length");
	const char *encoding = http_header(r, "Transfer-Encoding");
	if (count > 1 || (encoding && (!is_1_1 || strcasecmp(encoding, "chunked")))
	    || (length && (!*length || length[strspn(length, DIGITS)])))
		return &bad_length;
	r->is_chunked = encoding != NULL;
	r->content_length = length ? strtoull(length, NULL, 10) : 0; /* saturates */
	return NULL;
}

/* Cuts the next line from *text, which has one. */
static char *take_line(char **text)
{
	char *line = strsep(text, "\n");
	const size_t size = strlen(line);
	if (size && line[size - 1] == '\r')
		line[size - 1] = '\0';
	return line;
}

const struct http_error *http_parse_head(char *text, size_t size, struct http_request *out)
{
	*out = (struct http_request){ .method = "", .path = "" };
	if (memchr(text, '\0', size))
		return &bad_header;
	text[size - 1] = '\0';
	text += strspn(text, "\r\n");
	char *version = take_line(&text);
	const char *method = strsep(&version, " ");
	char *target = strsep(&version, " ");
	const bool is_1_1 = version && !strcmp(version, "HTTP/1.1");
	if (!is_token(method) || !version || (!is_1_1 && strcmp(version, "HTTP/1.0")))
		return &bad_line;
	out->method = method;
	const struct http_error *error = parse_target(target, out);
	for (char *line; !error && text && *(line = take_line(&text));)
		error = parse_header(line, out);
	if (error)
		return error;
	const unsigned hosts = count_headers(out, "Host");
	if (hosts > 1 || (is_1_1 && hosts == 0))
		return &bad_host;
	const char *connection = http_header(out, "Connection");
	const char *expect = http_header(out, "Expect");
	out->keeps_alive = is_1_1 && !(connection && strcasestr(connection, "close"));
	out->expects_continue = is_1_1 && expect && !strcasecmp(expect, "100-continue");
	return parse_framing(out, is_1_1);
}

const char *http_header(const struct http_request *r, const char *name)
{
	for (unsigned i = 0; i < r->header_count; i++) {
		if (!strcasecmp(r->header[i].name, name))
			return r->header[i].value;
	}
	return NULL;
}

static bool lists_only(const char *list, const char *word)
{
	for (size_t size; *(list += strspn(list, ", \t")); list += size) {
		size = strcspn(list, ", \t");
		if (size != strlen(word) || strncasecmp(list, word, size))
			return false;
	}
	return true;
}

bool http_has_only(const struct http_request *r, const char *name, const char *word)
{
	for (unsigned i = 0; i < r->header_count; i++) {
		if (!strcasecmp(r->header[i].name, name) && !lists_only(r->header[i].value, word))
			return false;
	}
	return true;
}

const char *http_parameter(const struct http_request *r, const char *name)
{
	for (unsigned i = 0; i < r->parameter_count; i++) {
		if (!strcmp(r->parameter[i].name, name))
			return r->parameter[i].value;
	}
	return NULL;
}

bool http_credential(const struct http_request *r, char out[HTTP_CREDENTIAL_MAX])
{
	char pair[HTTP_CREDENTIAL_MAX];
	const char *scheme = http_header(r, "Authorization");
	const char *value = scheme ? strchr(scheme, ' ') : NULL;
	if (!value)
		return false;
	value += strspn(value, " ");
	if (!strncasecmp(scheme, "Basic ", 6)) {
		const long size = base64_read(pair, sizeof pair - 1, value, strlen(value));
		if (size < 0 || memchr(pair, '\0', (size_t)size))
			return false;
		pair[size] = '\0';
		const char *colon = strchr(pair, ':');
		if (!colon)
			return false;
		value = colon + 1;
	} else if (strncasecmp(scheme, "Bearer ", 7)) {
		return false;
	}
	return snprintf(out, HTTP_CREDENTIAL_MAX, "%s", value) < HTTP_CREDENTIAL_MAX;
}

/* --- chunked bodies --- */

static const struct http_error *chunk_line(struct http_chunks *c, struct span line)
{
	char text[CHUNK_LINE_MAX];
	if (line.size == 0 || line.size >= sizeof text || line.data[line.size - 1] != '\r')
		return &bad_chunk;
	if (c->state == CHUNK_END) {
		c->state = CHUNK_SIZE;
		return line.size == 1 ? NULL : &bad_chunk;
	}
	if (c->state == CHUNK_TRAILER) {
		c->state = line.size == 1 ? CHUNK_DONE : CHUNK_TRAILER;
		return c->trailers++ > HTTP_HEADERS_MAX ? &many_headers : NULL;
	}
	memcpy(text, line.data, line.size);
	text[line.size] = '\0';
	const size_t digits = strspn(text, DIGITS "abcdefABCDEF");
	const char *extension = text + digits + strspn(text + digits, " \t");
	if (digits == 0 || (digits + 1 < line.size && *extension != ';'))
		return &bad_chunk;
	c->left = strtoull(text, NULL, 16); /* saturates */
	c->state = c->left ? CHUNK_DATA : CHUNK_TRAILER;
	return NULL;
}

const struct http_error *http_decode_chunks(struct http_chunks *c, struct span *in,
					    struct buffer *body)
{
	const struct http_error *error = NULL;
	struct span line;
	while (!error && in->size && c->state != CHUNK_DONE) {
		if (c->state != CHUNK_DATA) {
			if (!span_take_line(in, &line))
				return in->size < CHUNK_LINE_MAX ? NULL : &bad_chunk;
			error = chunk_line(c, line);
			continue;
		}
		if (c->left > body->max - body->used)
			return &http_too_large;
		const size_t size = c->left < in->size ? (size_t)c->left : in->size;
		write_bytes(body, in->data, size);
		*in = (struct span){ in->data + size, in->size - size };
		c->left -= size;
		c->state = c->left ? CHUNK_DATA : CHUNK_END;
		error = body->failed ? &http_too_large : NULL;
	}
	return error;
}

const char *http_reason(int status)
{
	static const struct {
		int status;
		const char *reason;
	} row[] = {
		{ 200, "OK" },
		{ 201, "Created" },
		{ 202, "Accepted" },
		{ 400, "Bad Request" },
		{ 401, "Unauthorized" },
		{ 403, "Forbidden" },
		{ 404, "Not Found" },
		{ 405, "Method Not Allowed" },
		{ 408, "Request Timeout" },
		{ 409, "Conflict" },
		{ 413, "Content Too Large" },
		{ 415, "Unsupported Media Type" },
		{ 422, "Unprocessable Content" },
		{ 429, "Too Many Requests" },
		{ 431, "Request Header Fields Too Large" },
		{ 500, "Internal Server Error" },
		{ 503, "Service Unavailable" },
		{ 507, "Insufficient Storage" },
	};
	for (size_t i = 0; i < sizeof row / sizeof *row; i++) {
		if (row[i].status == status)
			return row[i].reason;
	}
	return "";
}
