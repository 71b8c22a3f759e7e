/* Opens logs through the host, and finds the keys that sign them. */
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "daemon/replica/internal.h"

static_assert((int)FORK_PROVED == HEAD_PROVED && (int)FORK_TARGET == HEAD_TARGET
		      && (int)FORK_SEEN == HEAD_SEEN,
	      "a view has the first three kinds of checkpoint");

bool access_is_own(const struct replica *r, const struct log_id *id)
{
	return memcmp(id, &r->own_log, sizeof *id) == 0;
}

bool access_is_member_log(const struct replica *r, const struct log_id *id)
{
	return memcmp(id, registry_log(r->registry), sizeof *id) == 0;
}

int access_open(const struct replica *r, const struct log_id *id, enum replica_access access,
		struct replica_log *out, struct fault *f)
{
	out->id = *id;
	out->access = access;
	return r->host->open(r->context, out, f);
}

enum outcome access_begin_intake(struct intake *in, enum replica_access access)
{
	const int opened = access_open(in->r, &in->effect->log, access, &in->log, &in->error);
	return opened > 0 ? OUTCOME_ACCEPTED : opened == 0 ? OUTCOME_STALE : OUTCOME_FAILED;
}

bool access_read(const struct replica *r, const struct log_id *id, struct replica_log *out)
{
	struct fault ignored;
	return access_open(r, id, REPLICA_READ, out, &ignored) > 0;
}

void access_close(const struct replica *r, struct replica_log *log)
{
	struct fault ignored;
	r->host->close(r->context, log, &ignored);
}

void access_note(const struct replica *r, const struct replica_log *log,
		 enum replica_change_kind kind, size_t bytes)
{
	r->host->changed(r->context, log, &(struct replica_change){ .kind = kind, .bytes = bytes });
}

void access_view(const struct replica *r, const struct log_id *id, const struct log_copy *log,
		 struct fork_view *out, struct fork_evidence *known)
{
	char origin[ORIGIN_MAX + 1], main_origin[ORIGIN_MAX + 1];
	*out = (struct fork_view){ .own = access_is_own(r, id), .tree = log_copy_tree(log) };
	if (!log->number || !log->storage->read_origin(log, origin))
		return;
	out->branch = branch_main(origin, main_origin);
	out->held = log_copy_size(log);
	for (unsigned kind = 0; kind < FORK_HEADS; kind++) {
		struct evidence_branch *b = &out->head[kind];
		if (log->storage->read_checkpoint(log, kind, &b->head, &b->note))
			memcpy(b->head.origin, origin, sizeof origin);
	}
	if (known && log_copy_read_evidence(log, known))
		out->known = known;
}

/* --- keys --- */

static bool is_known(const struct replica *r, const struct log_id *id)
{
	const struct closed_log *closed;
	return access_is_member_log(r, id) || access_is_own(r, id)
	       || registry_author(r->registry, id, &closed);
}

/* The second branch of a forked log is signed with the key and the name of the log itself. */
static struct log_id find_signed_log(const struct replica *r, const struct log_id *id)
{
	struct log_id other;
	evidence_branch_id(id, &other);
	return !is_known(r, id) && is_known(r, &other) ? other : *id;
}

const struct verifier *replica_find_key(const struct replica *r, const struct log_id *id,
					uint64_t size)
{
	const struct log_id log = find_signed_log(r, id);
	const struct verifier *key = registry_key(r->registry, &log, size);
	/* A node knows its own key before the member log lists it. */
	return key || !access_is_own(r, &log) ? key : signer_verifier(r->signer);
}

/* Returns true if one of the log's first `count` keys is the one for that size. */
static bool is_among_first_keys(const struct registry *registry, const struct log_id *log,
				unsigned count, uint64_t size)
{
	const struct verifier *key = registry_key(registry, log, size);
	while (count > 0 && registry_past_key(registry, log, count - 1) != key)
		count--;
	return count > 0;
}

bool replica_is_void_checkpoint(const struct registry *registry, struct span note,
				uint64_t *valid_size)
{
	const struct verifier *key;
	struct head checkpoint;
	struct fault ignored;
	struct log_id log;
	unsigned count = 0;
	if (head_parse(&checkpoint, note, &ignored) < 0)
		return false;
	log_id_of(checkpoint.c.origin, &log);
	do
		key = registry_past_key(registry, &log, count++);
	while (key && head_check(&checkpoint, key, &ignored) < 0);
	if (!key || is_among_first_keys(registry, &log, count, checkpoint.c.size))
		return false;
	uint64_t low = 0, high = checkpoint.c.size;
	while (high - low > 1) {
		const uint64_t middle = low + (high - low) / 2;
		if (is_among_first_keys(registry, &log, count, middle))
			low = middle;
		else
			high = middle;
	}
	*valid_size = low;
	return true;
}

enum outcome access_verify(const struct replica *r, const struct log_id *id,
			   const struct head *checkpoint, struct verifier *key, struct fault *f)
{
	const struct log_id log = find_signed_log(r, id);
	const struct verifier *expected = replica_find_key(r, &log, checkpoint->c.size);
	int rc;
	if (expected && !registry_key(r->registry, &log, 0)) {
		*key = *expected;
		rc = head_check(checkpoint, expected, f);
	} else {
		rc = registry_check_head(r->registry, &log, checkpoint, key, f);
	}
	if (rc == 0)
		return OUTCOME_ACCEPTED;
	return expected && head_is_of_other_key(checkpoint, expected) ? OUTCOME_UNKNOWN_KEY
								      : OUTCOME_INVALID;
}

void access_log_line(const struct replica *r, bool is_urgent, const char *format, ...)
{
	char line[2 * FAULT_TEXT_MAX];
	va_list arguments;
	va_start(arguments, format);
	vsnprintf(line, sizeof line, format, arguments);
	va_end(arguments);
	r->host->write_log(r->context, is_urgent, line);
}
