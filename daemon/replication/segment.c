/*
 * A segment: bytes that present members of the network can read, and nobody else. They are
 * encrypted with a key of their own, and that key is sealed for each member (daemon/common/seal.h).
 * doc/spec/protocol.md has the format.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "daemon/common/random.h"
#include "daemon/replication/internal.h"

#define MAGIC "TRS1"
#define BOX (LOCK_KEY_SIZE + SEAL_BYTES)

bool segment_is_for(const struct member *m, enum segment_readers readers)
{
	return member_may_link(m) && (readers == SEGMENT_ALL || m->role != TRAC__ROLE__WORKSHOP);
}

static void write_boxes(const struct replication *self, enum segment_readers readers,
			const uint8_t key[LOCK_KEY_SIZE], struct buffer *out)
{
	uint32_t count = 0;
	write_bytes(out, MAGIC, strlen(MAGIC));
	write_u32(out, 0);
	for (unsigned i = 0; i < registry_count(self->registry); i++) {
		const struct member *m = registry_member(self->registry, i);
		const struct span bytes = { key, LOCK_KEY_SIZE };
		uint8_t box[BOX];

		if (!segment_is_for(m, readers) || seal_make(m->link_key, bytes, box) < 0)
			continue;
		write_bytes(out, box, BOX);
		count++;
	}
	if (!out->failed)
		put_u32(out->data + strlen(MAGIC), count);
}

int segment_seal_with(const struct replication *self, enum segment_readers readers,
		      const uint8_t key[LOCK_KEY_SIZE], struct span body, struct buffer *out,
		      struct fault *f)
{
	const size_t size = body.size + LOCK_BYTES;
	uint8_t *sealed = malloc(size);
	buffer_reset(out);
	lock_make(key, body, sealed);
	write_boxes(self, readers, key, out);
	write_bytes(out, sealed, size);
	free(sealed);
	return buffer_check(out, FAULT_WORDS("the file for the USB drive"), f);
}

int segment_seal(const struct replication *self, enum segment_readers readers, struct span body,
		 struct buffer *out, struct fault *f)
{
	uint8_t key[LOCK_KEY_SIZE];
	random_bytes(key, sizeof key);
	const int rc = segment_seal_with(self, readers, key, body, out, f);
	explicit_bzero(key, sizeof key);
	return rc;
}

/* Returns the number of boxes, and leaves the reader at the first. */
static uint32_t read_header(struct reader *r, struct span segment)
{
	reader_init(r, segment.data, segment.size);
	const uint8_t *magic = read_bytes(r, strlen(MAGIC));
	const uint32_t count = read_u32(r);
	r->failed |= !magic || memcmp(magic, MAGIC, strlen(MAGIC)) != 0 || count > MEMBERS_MAX;
	return r->failed ? 0 : count;
}

bool segment_find_key(const struct replication *self, struct span segment,
		      uint8_t key[LOCK_KEY_SIZE])
{
	struct reader r;
	for (uint32_t count = read_header(&r, segment); count > 0; count--) {
		const uint8_t *box = read_bytes(&r, BOX);
		if (box && relay_decrypt(self, (struct span){ box, BOX }, key) == 0)
			return true;
	}
	return false;
}

bool segment_is_for_others(const struct replication *self, struct span segment)
{
	uint8_t key[LOCK_KEY_SIZE];
	struct reader r;
	const bool is = read_header(&r, segment) > 0 && !segment_find_key(self, segment, key);
	explicit_bzero(key, sizeof key);
	return is;
}

int segment_open_with(const uint8_t key[LOCK_KEY_SIZE], struct span segment, struct buffer *body)
{
	struct reader r;
	int rc = -1;
	buffer_reset(body);
	const size_t boxes = (size_t)read_header(&r, segment) * BOX;
	read_bytes(&r, boxes);
	if (r.failed || r.left < LOCK_BYTES)
		return -1;
	uint8_t *open = malloc(r.left);
	if (lock_open(key, (struct span){ r.data, r.left }, open) == 0) {
		write_bytes(body, open, r.left - LOCK_BYTES);
		rc = body->failed ? -1 : 0;
	}
	free(open);
	return rc;
}

int segment_open(const struct replication *self, struct span segment, struct buffer *body)
{
	uint8_t key[LOCK_KEY_SIZE];
	buffer_reset(body);
	const int rc = segment_find_key(self, segment, key) ? segment_open_with(key, segment, body)
							    : -1;
	explicit_bzero(key, sizeof key);
	return rc;
}
