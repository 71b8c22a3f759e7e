/* Fuzz target for a request of the API: its head, credential, cursor, chunks and JSON objects. */
#include "cli/workshop/api/http.h"
#include "cli/workshop/api/objects.h"
#include "proto/wire/cursor.h"
#include "tests/fuzz/fuzz.h"

#define BODY_MAX 4096

static void check_cursor(const char *text)
{
	static struct cursor first, second;
	struct buffer written, again;
	struct fault f;
	if (cursor_parse(&first, text, &f) < 0)
		return;
	buffer_init(&written, CURSOR_TEXT_MAX);
	buffer_init(&again, CURSOR_TEXT_MAX);
	cursor_write(&first, &written);
	REQUIRE(cursor_parse(&second, (const char *)written.data, &f) == 0);
	cursor_write(&second, &again);
	fuzz_require_same(&written, &again);
	buffer_clear(&written);
	buffer_clear(&again);
}

static void check_objects(struct span body)
{
	struct objects objects;
	struct span one;
	objects_begin(&objects, body);
	while (objects_next(&objects, &one) > 0)
		REQUIRE(one.size >= 2 && one.data[0] == '{' && one.data[one.size - 1] == '}');
}

/* Decodes the bytes as they would arrive in pieces of that size. Returns whether they are whole. */
static bool decode(struct span bytes, size_t piece, struct buffer *body)
{
	struct http_chunks chunks = { 0 };
	struct span in = { bytes.data, 0 };
	buffer_init(body, BODY_MAX);
	for (size_t left = bytes.size; left && chunks.state != CHUNK_DONE;) {
		const size_t size = piece < left ? piece : left;
		in.size += size;
		left -= size;
		if (http_decode_chunks(&chunks, &in, body))
			return false;
	}
	return chunks.state == CHUNK_DONE;
}

static void check_chunks(struct span bytes)
{
	struct buffer at_once, bytewise;
	const bool is_whole = decode(bytes, SIZE_MAX, &at_once);
	REQUIRE(decode(bytes, 1, &bytewise) == is_whole);
	if (is_whole) {
		fuzz_require_same(&at_once, &bytewise);
		check_objects(fuzz_span(&at_once));
	}
	buffer_clear(&at_once);
	buffer_clear(&bytewise);
}

static void check_request(const struct http_request *r, struct span rest)
{
	char credential[HTTP_CREDENTIAL_MAX];
	REQUIRE(*r->path == '/' && text_is_clean(r->path, strlen(r->path)));
	REQUIRE(!r->is_chunked || !http_header(r, "Content-Length"));
	for (unsigned i = 0; i < r->header_count; i++)
		REQUIRE(!strpbrk(r->header[i].value, "\r\n"));
	for (unsigned i = 0; i < r->parameter_count; i++) {
		REQUIRE(text_is_clean(r->parameter[i].value, strlen(r->parameter[i].value)));
		check_cursor(r->parameter[i].value);
	}
	if (http_credential(r, credential))
		REQUIRE(strlen(credential) < sizeof credential);
	if (r->is_chunked)
		check_chunks(rest);
	else
		check_objects(rest);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	const size_t head_size = http_head_size((struct span){ data, size });
	char *head = head_size ? malloc(head_size) : NULL;
	struct http_request r;
	if (!head)
		return 0;
	memcpy(head, data, head_size);
	const struct http_error *error = http_parse_head(head, head_size, &r);
	if (error)
		REQUIRE(*http_reason(error->status));
	else
		check_request(&r, (struct span){ data + head_size, size - head_size });
	free(head);
	return 0;
}
