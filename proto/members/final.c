/* Reads and writes the final version of a revoked member's log. */
#include "proto/members/final.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "proto/base/array.h"
#include "proto/members/registry_internal.h"
#include "proto/members/request_internal.h"

/* No socket can exist below this path. The longest address has exactly ADDRESS_MAX bytes. */
#define PREFIX "ipc:///dev/null/"

static void write_address(const struct log_id *log, uint64_t size, const struct hash *root,
			  char out[ADDRESS_MAX + 1])
{
	char log_hex[2 * LOG_ID_SIZE + 1], root_hex[2 * HASH_SIZE + 1];
	hex_write(log_hex, log->b, LOG_ID_SIZE);
	hex_write(root_hex, root->b, HASH_SIZE);
	snprintf(out, ADDRESS_MAX + 1, PREFIX "%s/%" PRIu64 "/%s", log_hex, size & ENTRIES_MAX,
		 root_hex);
}

/* Copies the text before the next slash, and skips both. Returns false if it does not fit. */
static bool take_part(const char **text, char *out, size_t room)
{
	const size_t length = strcspn(*text, "/");
	if (length >= room)
		return false;
	memcpy(out, *text, length);
	out[length] = '\0';
	*text += length + ((*text)[length] == '/');
	return true;
}

/* Accepts only the exact text of write_address(), so that all verifiers agree. */
static bool read_address(const char *address, struct closed_log *out)
{
	char log[2 * LOG_ID_SIZE + 1], size[14], root[2 * HASH_SIZE + 1], again[ADDRESS_MAX + 1];
	if (strncmp(address, PREFIX, strlen(PREFIX)) != 0)
		return false;
	const char *rest = address + strlen(PREFIX);
	if (!take_part(&rest, log, sizeof log) || !take_part(&rest, size, sizeof size)
	    || !take_part(&rest, root, sizeof root) || hex_read(out->log.b, LOG_ID_SIZE, log) < 0
	    || request_number(size, ENTRIES_MAX, &out->size) < 0
	    || hex_read(out->root.b, HASH_SIZE, root) < 0)
		return false;
	write_address(&out->log, out->size, &out->root, again);
	return out->size > 0 && strcmp(address, again) == 0;
}

bool change_final(const struct registry *r, const char *address, struct change *c)
{
	struct closed_log final = { 0 };
	const struct member *m = read_address(address, &final) ? registry_by_log(r, &final.log)
							       : NULL;
	if (!m)
		return false;
	final.member = (unsigned)(m - r->member);
	final.epoch = m->epoch;
	final.key = m->key;
	memcpy(final.origin, m->origin, sizeof final.origin);
	c->closed = final;
	c->is_final = true;
	return true;
}

static struct closed_log *find_stated(const struct registry *r, const struct log_id *log)
{
	for (unsigned i = 0; i < r->final_count; i++) {
		if (memcmp(r->final[i].log.b, log->b, LOG_ID_SIZE) == 0)
			return &r->final[i];
	}
	return NULL;
}

void registry_keep_final(struct registry *r, const struct closed_log *final)
{
	struct closed_log *earlier = find_stated(r, &final->log);
	if (earlier)
		*earlier = *final;
	else {
		ARRAY_MORE(r->final, r->final_count, r->final_room);
		r->final[r->final_count++] = *final;
	}
}

const struct closed_log *registry_final(const struct registry *r, const struct log_id *log)
{
	const struct closed_log *closed;
	const struct member *m = registry_author(r, log, &closed);
	return closed || !m || member_may_link(m) ? closed : find_stated(r, log);
}

const struct closed_log *registry_final_of(const struct registry *r, const char *origin)
{
	struct log_id log;
	log_id_of(origin, &log);
	const struct closed_log *final = registry_final(r, &log);
	return final && strcmp(final->origin, origin) == 0 ? final : NULL;
}

bool registry_settles_fork(const struct registry *r, const char *origin)
{
	struct log_id log;
	log_id_of(origin, &log);
	const struct member *m = registry_by_log(r, &log);
	return registry_final(r, &log) || (m && m->revoked_from == 0);
}

int final_write(struct buffer *out, const struct member *carrier, const struct member *m,
		const struct checkpoint *version, int64_t time_ms, struct fault *f)
{
	char address[ADDRESS_MAX + 1];
	write_address(&m->log, version->size, &version->root, address);
	return move_write(out, carrier->name, 1, (char *[]){ address }, time_ms, f);
}
