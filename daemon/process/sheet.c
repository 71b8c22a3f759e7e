/* Sheets: one key for the body, sealed for each member. */
#include "daemon/process/sheet.h"

#include <stdlib.h>
#include <string.h>

#include "daemon/host/random.h"
#include "daemon/process/transport.h"

#define MAGIC "TRS1"
#define BOX (LOCK_KEY_SIZE + SEAL_BYTES)

bool sheet_is_for(const struct member *m, enum sheet_readers readers)
{
	return member_may_link(m) && (readers == SHEET_ALL || m->role != TRAC__ROLE__WORKSHOP);
}

static void write_boxes(const struct node *n, enum sheet_readers readers,
			const uint8_t key[LOCK_KEY_SIZE], struct buffer *out)
{
	uint32_t count = 0;
	write_bytes(out, MAGIC, strlen(MAGIC));
	write_u32(out, 0);
	for (unsigned i = 0; i < registry_count(n->registry); i++) {
		const struct member *m = registry_member(n->registry, i);
		const struct span bytes = { key, LOCK_KEY_SIZE };
		uint8_t box[BOX];

		if (!sheet_is_for(m, readers) || seal_make(m->link_key, bytes, box) < 0)
			continue;
		write_bytes(out, box, BOX);
		count++;
	}
	if (!out->failed)
		put_u32(out->data + strlen(MAGIC), count);
}

int sheet_seal(const struct node *n, enum sheet_readers readers, struct span body,
	       struct buffer *out, struct fault *f)
{
	const size_t size = body.size + LOCK_BYTES;
	uint8_t *sealed = malloc(size), key[LOCK_KEY_SIZE];
	int rc = -1;
	buffer_reset(out);
	if (!sealed)
		fault_set(f, FAULT_FULL, "not enough memory for %zu bytes of data for the USB "
			  "drive", size);
	else
		rc = random_fill(key, sizeof key, f);
	if (rc == 0) {
		lock_make(key, body, sealed);
		write_boxes(n, readers, key, out);
		write_bytes(out, sealed, size);
		explicit_bzero(key, sizeof key);
	}
	free(sealed);
	if (rc == 0 && out->failed)
		return fault_set(f, FAULT_FULL, "not enough memory for %zu bytes of data for the "
				 "USB drive", size);
	return rc;
}

/* Finds the box that is for this node. */
static bool find_key(const struct node *n, struct reader *r, uint8_t key[LOCK_KEY_SIZE])
{
	const uint8_t *magic = read_bytes(r, strlen(MAGIC));
	const uint32_t count = read_u32(r);
	bool found = false;
	if (r->failed || memcmp(magic, MAGIC, strlen(MAGIC)) != 0 || count > MEMBERS_MAX)
		return false;
	for (uint32_t i = 0; i < count; i++) {
		const uint8_t *box = read_bytes(r, BOX);

		found = found || (box && transport_unseal(n, (struct span){ box, BOX }, key) == 0);
	}
	return found && !r->failed;
}

int sheet_open(const struct node *n, struct span sheet, struct buffer *body)
{
	struct reader r;
	uint8_t key[LOCK_KEY_SIZE], *open;
	int rc = -1;
	buffer_reset(body);
	reader_init(&r, sheet.data, sheet.size);
	if (!find_key(n, &r, key) || r.left < LOCK_BYTES)
		return -1;
	open = malloc(r.left);
	if (open && lock_open(key, (struct span){ r.data, r.left }, open) == 0) {
		write_bytes(body, open, r.left - LOCK_BYTES);
		rc = body->failed ? -1 : 0;
	}
	explicit_bzero(key, sizeof key);
	free(open);
	return rc;
}
