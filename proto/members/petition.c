/* Judges petitions that the authority's node receives over the network. */
#include <string.h>

#include "proto/calendar/civil.h"
#include "proto/members/request.h"
#include "proto/wire/reason.h"

/* Counts recent admissions for a hub. They are read from the member log, so a restart does not
 * reset the count. */
static unsigned admitted_lately(const struct registry *r, const char *hub, int64_t now_ms)
{
	unsigned count = 0;
	for (unsigned i = 0; i < registry_count(r); i++) {
		const struct member *m = registry_member(r, i);

		count += !strcmp(m->by, hub) && m->admitted_ms > now_ms - DAY_MS;
	}
	return count;
}

/* True if the workshop is already admitted. A hub that missed the answer asks again. */
static bool is_done(const struct registry *r, const struct petition *p)
{
	const struct member *m = registry_by_name(r, p->member.name);
	return m && member_may_link(m) && !strcmp(m->by, p->hub) &&
	       !memcmp(m->key.key, p->member.key.key, KEY_SIZE);
}

static int judge(const struct registry *r, const struct petition *p, int64_t now_ms,
		 struct buffer *statement, struct fault *f)
{
	if (is_done(r, p))
		return 0;
	if (petition_admit(statement, p, now_ms, f) ||
	    registry_check(r, (struct span){ statement->data, statement->used }, f))
		return -1;
	if (admitted_lately(r, p->hub, now_ms) >= PETITIONS_A_DAY)
		return reason_set(f, REFUSAL_HUB_LIMIT, p->hub, PETITIONS_A_DAY);
	return 0;
}

int petition_judge(const struct registry *r, const char *from, struct span note, int64_t now_ms,
		   struct petition *p, struct buffer *statement, struct fault *f)
{
	char network[NETWORK_MAX + 1];
	buffer_reset(statement);
	if (petition_open(note, network, p, f))
		return -1;
	if (strcmp(network, registry_network(r)))
		return fault_set(f, FAULT_REFUSED, "the hub's admission request is for the network "
				 "%s, but this network is %s",
				 network, registry_network(r));
	if (strcmp(p->hub, from))
		return fault_set(f, FAULT_REFUSED, "hub \"%s\" sent an admission request signed by "
						   "\"%s\", but a hub may send only the requests "
						   "that it has signed itself", from, p->hub);
	if (judge(r, p, now_ms, statement, f)) {
		buffer_reset(statement);
		return -1;
	}
	return 0;
}
