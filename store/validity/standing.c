/* Reads the registry for the figures. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "proto/event/wipe.h"
#include "proto/members/confirmed.h"
#include "proto/members/final.h"
#include "proto/members/standalone.h"
#include "store/log/branch.h"
#include "store/validity/validity.h"

static bool standing_author(const struct registry *r, const char *self, const char *origin,
			    uint64_t index, char *name)
{
	const char *slash = strchr(origin, '/');
	char main[ORIGIN_MAX + 1];
	const struct member *m;
	if (!slash)
		return false;
	/* other epochs and the log aside belong to the same member */
	snprintf(name, MEMBER_NAME_MAX + 1, "%.*s", (int)strcspn(slash + 1, "/"), slash + 1);
	m = registry_by_name(r, name);
	/* a node counts its own entries before it is listed */
	if (!m)
		return !strcmp(name, self);
	/* Entries beyond the end of a closed epoch count too, but each event only once, by its id.
	 * Entries in doubt after a fork were excluded before (store/lookup/lookup.h). */
	branch_main(origin, main);
	return strcmp(main, m->origin) || member_entry_valid(m, index);
}

static bool author(void *ctx, const char *origin, uint64_t index, char *name)
{
	const struct standing *s = ctx;
	return standing_author(s->registry, s->self, origin, index, name);
}

static bool is_hub(void *ctx, const char *member)
{
	const struct standing *s = ctx;
	const struct member *m = registry_by_name(s->registry, member);
	return m && m->role != TRAC__ROLE__WORKSHOP;
}

static bool is_authority(void *ctx, const char *member)
{
	const struct standing *s = ctx;
	const struct member *m = registry_by_name(s->registry, member);
	return m && m->role == TRAC__ROLE__AUTHORITY;
}

static bool is_revoked(void *ctx, const char *member)
{
	const struct standing *s = ctx;
	const struct member *m = registry_by_name(s->registry, member);
	return m && !member_may_link(m);
}

static bool closed(void *ctx, const char *origin, struct log_end *end)
{
	const struct standing *s = ctx;
	const struct closed_log *log = registry_final_of(s->registry, origin);
	if (!log)
		return false;
	*end = (struct log_end){ log->size, log->root };
	return true;
}

static bool confirmed(void *ctx, const char *origin, const Trac__Gap *gap)
{
	const struct standing *s = ctx;
	return gap_is_confirmed(s->registry, origin, gap);
}

struct figures_rules standing_rules(struct standing *s)
{
	return (struct figures_rules){
		.author = author, .ctx = s, .closed = closed, .confirmed = confirmed,
		.is_hub = is_hub, .is_authority = is_authority,
		.is_revoked = is_revoked, .self = s->self,
	};
}

/* An origin is "<network>/<member>", followed by "/<epoch>" from the second epoch on, and by
 * "/branch" for the other branch of a fork. The holding log has "/aside" instead of an epoch. */
static unsigned epoch_of(const char *origin)
{
	const char *member = strchr(origin, '/');
	const char *suffix = member ? strchr(member + 1, '/') : NULL;
	if (!suffix || strcmp(suffix, "/branch") == 0)
		return 1;
	return strcmp(suffix, "/aside") == 0 ? EPOCH_PENDING
					     : (unsigned)strtoul(suffix + 1, NULL, 10);
}

void standing_add_event(struct history *h, const struct figures_rules *rules, const char *origin,
			uint64_t index, const Trac__Event *e)
{
	char name[MEMBER_NAME_MAX + 1] = "";
	const bool is_valid = rules->author(rules->ctx, origin, index, name);
	const bool is_link = e->body_case == TRAC__EVENT__BODY_IDENTITY_LINKED;
	const bool is_revoked = rules->is_revoked && rules->is_revoked(rules->ctx, name);
	const struct life_input input = {
		.event = e,
		.author = name,
		.epoch = epoch_of(origin),
		.index = index,
		.valid = is_valid || (is_revoked && event_counts_despite_fork(e)),
		.is_by_hub = is_link && rules->is_hub && rules->is_hub(rules->ctx, name),
		.is_by_authority = e->hand_overs && rules->is_authority
				   && rules->is_authority(rules->ctx, name),
		.is_revoked = is_revoked,
	};
	history_add(h, &input);
}

/* A revocation makes all entries void from one on. */
static uint64_t valid_until(const struct standing *s, const char *origin, uint64_t size)
{
	char name[MEMBER_NAME_MAX + 1];
	uint64_t low = 0, high = size;
	while (low < high) {
		const uint64_t middle = low + (high - low) / 2;

		if (standing_author(s->registry, s->self, origin, middle, name))
			low = middle + 1;
		else
			high = middle;
	}
	return low;
}

int standing_ranges(struct standing *s, struct txn *t, struct counting_range *out, struct fault *f)
{
	const struct figures_rules rules = standing_rules(s);
	struct contest contest = { 0 };
	char origin[ORIGIN_MAX + 1];
	if (contest_read(&contest, t, &rules, f) < 0) {
		contest_clear(&contest);
		return -1;
	}
	for (uint32_t log = 1, last = log_last(t); log <= last; log++) {
		const struct contested *row = contest_row(&contest, log);
		const uint64_t size = log_size(t, log);
		const uint64_t end = row ? row->to : branch_is(t, log) ? 0 : size;

		out[log].from = row ? row->from : 0;
		out[log].to = log_origin(t, log, origin) ? valid_until(s, origin, size) : 0;
		if (out[log].to > end)
			out[log].to = end;
	}
	contest_clear(&contest);
	return 0;
}
