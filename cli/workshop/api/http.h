/*
 * Parses HTTP/1.1 requests (RFC 9112). No I/O.
 *
 * evhttp, which trac web uses, is not suitable here: it buffers a whole body before the token can
 * be checked, and it answers an oversized or malformed request itself, in HTML.
 */
#ifndef TRAC_API_HTTP_H
#define TRAC_API_HTTP_H

#include "proto/base/bytes.h"

/* The request line and the headers. The cursor of a node with LOGS_MAX logs fits. */
#define HTTP_HEAD_MAX (96 * 1024)
#define HTTP_HEADERS_MAX 64
#define HTTP_PARAMETERS_MAX 32
#define HTTP_CREDENTIAL_MAX 256

struct http_field {
	const char *name, *value;
};

/* All strings point into the parsed text. */
struct http_request {
	const char *method;
	const char *path; /* percent-decoded, valid UTF-8 */
	unsigned header_count, parameter_count;
	struct http_field header[HTTP_HEADERS_MAX];
	struct http_field parameter[HTTP_PARAMETERS_MAX]; /* of the query; decoded like the path */
	uint64_t content_length;
	bool is_chunked, keeps_alive, expects_continue;
};

/* A reason to reject a request. It quotes nothing of the request. */
struct http_error {
	int status;
	const char *detail;
};

/* The size of the head at the start of the bytes, with its empty line; 0 if it is incomplete. */
size_t http_head_size(struct span bytes);
/* Parses a complete head in place. Returns NULL, or the error. */
const struct http_error *http_parse_head(char *text, size_t size, struct http_request *out);

/* The value of the first header or query parameter with that name; NULL if there is none. */
const char *http_header(const struct http_request *r, const char *name);
const char *http_parameter(const struct http_request *r, const char *name);
/* Whether the headers with that name, which are comma-separated lists, contain no other word. */
bool http_has_only(const struct http_request *r, const char *name, const char *word);
/* Copies the token of "Authorization: Bearer", or the password of "Authorization: Basic". */
bool http_credential(const struct http_request *r, char out[HTTP_CREDENTIAL_MAX]);

/* The state of a chunked body. Start with a zeroed struct. */
struct http_chunks {
	enum { CHUNK_SIZE, CHUNK_DATA, CHUNK_END, CHUNK_TRAILER, CHUNK_DONE } state;
	uint64_t left;
	unsigned trailers;
};

extern const struct http_error http_too_large;

/* Moves what it can from the front of *in to the body, of which max is the limit. An incomplete
 * line stays in *in. Returns NULL, or the error. */
const struct http_error *http_decode_chunks(struct http_chunks *c, struct span *in,
					    struct buffer *body);

/* The reason phrase of a status code, such as "Not Found". */
const char *http_reason(int status);

#endif
