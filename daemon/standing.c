/* What the registry says about this node. */
#include "daemon/standing.h"

#include <string.h>

#include "daemon/record/hand_overs.h"
#include "proto/members/standalone.h"
#include "store/derived/named.h"

bool node_is_standalone(const struct node *n)
{
	return is_standalone(n->settings.network);
}

bool node_is_revoked(const struct node *n)
{
	const struct member *m = registry_by_name(n->registry, n->settings.member);
	return m && (!member_may_link(m) || core_is_revoked(n->core));
}

bool node_is_admitted(const struct node *n)
{
	const struct member *m = registry_by_name(n->registry, n->settings.member);
	return m && member_may_link(m) &&
	       !memcmp(m->key.key, signer_verifier(n->signer)->key, KEY_SIZE);
}

struct figures_rules node_figures_rules(struct node *n)
{
	n->standing = (struct standing){ n->registry, n->settings.member };
	struct figures_rules rules = standing_rules(&n->standing);
	if (n->settings.role != TRAC__ROLE__WORKSHOP)
		rules.whole = hand_overs_open;
	rules.whole_ctx = n;
	return rules;
}

bool node_is_author(const struct node *n, struct txn *t, uint32_t log)
{
	const struct member *m = log_author(n->registry, t, log);
	return log == n->own || (m && !strcmp(m->name, n->settings.member));
}
