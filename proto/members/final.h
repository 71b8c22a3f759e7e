/*
 * The final version of a log: the size and root that decide which branch counts if the log is
 * forked. An Epoch statement gives it for a closed log.
 *
 * A Revoke statement has no root, and released versions refuse a member log with an unknown field.
 * A Move statement therefore carries the final version of a revoked member's log, as a last address
 * that leads nowhere (doc/spec/bundle.md). Such a statement changes no address. Pure.
 */
#ifndef TRAC_MEMBERS_FINAL_H
#define TRAC_MEMBERS_FINAL_H

#include "proto/members/registry.h"

/* Returns the final version of a closed log or of a revoked member's log, or NULL if the member log
 * has none. It is borrowed until the next apply. */
const struct closed_log *registry_final(const struct registry *r, const struct log_id *log);
/* The same for the log with that origin. */
const struct closed_log *registry_final_of(const struct registry *r, const char *origin);

/* Returns true if a fork of that log leaves nothing for the authority to decide, because the log
 * has a final version or is void from its first entry. */
bool registry_settles_fork(const struct registry *r, const char *origin);

/* Writes the statement that makes `version` the final one of the member's current log, once the
 * member is revoked. It is a Move of `carrier`, which must not be revoked. */
int final_write(struct buffer *out, const struct member *carrier, const struct member *m,
		const struct checkpoint *version, int64_t time_ms, struct fault *f);

#endif
