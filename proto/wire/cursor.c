/* Encodes and decodes the cursor of the event feed. */
#include "proto/wire/cursor.h"

#include <stdlib.h>
#include <string.h>

#define PREFIX "c1"
#define CHECKSUM_SIZE 4

/* FNV-1a. It detects a cursor that was cut, for example by a database column. */
static uint32_t checksum(const uint8_t *data, size_t size)
{
	uint32_t sum = 2166136261u;
	for (size_t i = 0; i < size; i++)
		sum = (sum ^ data[i]) * 16777619u;
	return sum;
}

static bool read_position(struct reader *r, struct cursor_position *p)
{
	const uint8_t *tag = read_bytes(r, CURSOR_TAG_SIZE);
	const uint8_t *check = read_bytes(r, CURSOR_CHECK_SIZE);
	if (!tag || !check)
		return false;
	memcpy(p->tag, tag, CURSOR_TAG_SIZE);
	memcpy(p->check, check, CURSOR_CHECK_SIZE);
	p->size = 0;
	for (unsigned shift = 0; ENTRIES_MAX >> shift; shift += 7) {
		const uint8_t byte = read_u8(r);
		p->size |= (uint64_t)(byte & 0x7f) << shift;
		if (byte < 0x80)
			return !r->failed;
	}
	return false;
}

static bool read_positions(struct cursor *c, struct span bytes)
{
	struct reader r;
	if (bytes.size < CHECKSUM_SIZE)
		return false;
	const size_t size = bytes.size - CHECKSUM_SIZE;
	for (reader_init(&r, bytes.data, size); r.left; c->count++) {
		struct cursor_position *p = &c->at[c->count];
		if (c->count == CURSOR_LOGS_MAX || !read_position(&r, p)
		    || (c->count && memcmp(p[-1].tag, p->tag, CURSOR_TAG_SIZE) >= 0))
			return false;
	}
	return get_u32(bytes.data + size) == checksum(bytes.data, size);
}

int cursor_parse(struct cursor *c, const char *text, struct fault *f)
{
	c->count = 0;
	if (!strcmp(text, CURSOR_START))
		return 0;
	uint8_t *bytes = malloc(CURSOR_TEXT_MAX);
	const long size = strncmp(text, PREFIX, strlen(PREFIX)) == 0
				  ? base64_url_read(bytes, CURSOR_TEXT_MAX, text + strlen(PREFIX))
				  : -1;
	const bool is_valid = size >= 0 && read_positions(c, (struct span){ bytes, (size_t)size });
	free(bytes);
	return is_valid ? 0
			: fault_set(
				  f, FAULT_USAGE,
				  "the cursor is invalid or incomplete. Copy the whole cursor from "
				  "an earlier response, or use \"start\" or \"now\" as the cursor");
}

void cursor_write(const struct cursor *c, struct buffer *out)
{
	struct buffer bytes;
	buffer_init(&bytes, CURSOR_TEXT_MAX);
	for (const struct cursor_position *p = c->at; p < c->at + c->count; p++) {
		if (p->size == 0)
			continue;
		write_bytes(&bytes, p->tag, CURSOR_TAG_SIZE);
		write_bytes(&bytes, p->check, CURSOR_CHECK_SIZE);
		for (uint64_t rest = p->size; rest; rest >>= 7)
			write_u8(&bytes, (uint8_t)(rest < 0x80 ? rest : rest | 0x80));
	}
	write_u32(&bytes, checksum(bytes.data, bytes.used));
	write_format(out, PREFIX);
	base64_url_write(out, (struct span){ bytes.data, bytes.used });
	out->failed |= bytes.failed;
	buffer_clear(&bytes);
}

struct cursor_position *cursor_find(struct cursor *c, const uint8_t tag[CURSOR_TAG_SIZE])
{
	unsigned low = 0, high = c->count;
	while (low < high) {
		const unsigned middle = (low + high) / 2;
		const int order = memcmp(c->at[middle].tag, tag, CURSOR_TAG_SIZE);
		if (order == 0)
			return &c->at[middle];
		if (order < 0)
			low = middle + 1;
		else
			high = middle;
	}
	if (c->count == CURSOR_LOGS_MAX)
		return NULL;
	memmove(&c->at[low + 1], &c->at[low], (c->count++ - low) * sizeof *c->at);
	c->at[low] = (struct cursor_position){ .size = 0 };
	memcpy(c->at[low].tag, tag, CURSOR_TAG_SIZE);
	return &c->at[low];
}
