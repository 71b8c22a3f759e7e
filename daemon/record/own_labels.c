/* Keeps the name of a standalone workshop out of the scopes of its labels. */
#include "daemon/record/own_labels.h"

#include "daemon/standing.h"
#include "proto/ident/ident.h"
#include "proto/members/standalone.h"

static bool unscope(const struct node *n, Trac__Identifier *id)
{
	char scope[TEXT_MAX + 1];
	if (!id || id->kind != TRAC__IDENTIFIER_KIND__LABEL || !id->scope)
		return false;
	ident_scope(id->scope, scope);
	if (!is_standalone_member(n->settings.standalone, scope))
		return false;
	/* in a network, the name means the member that has it */
	if (!node_is_standalone(n) && registry_by_name(n->registry, scope))
		return false;
	id->scope = NULL;
	return true;
}

static bool unscope_all(const struct node *n, Trac__Identifier *const *id, size_t count)
{
	bool changed = false;
	for (size_t i = 0; i < count; i++)
		changed |= unscope(n, id[i]);
	return changed;
}

bool own_labels_unscope(const struct node *n, Trac__Event *e)
{
	if (!*n->settings.standalone)
		return false;
	bool changed = unscope_all(n, e->device, e->n_device);
	if (e->body_case == TRAC__EVENT__BODY_IDENTIFIED)
		changed |= unscope_all(n, e->identified->seen, e->identified->n_seen);
	if (e->body_case == TRAC__EVENT__BODY_DONATION_ANNOUNCED)
		changed |= unscope_all(n, e->donation_announced->announced,
				       e->donation_announced->n_announced);
	if (e->body_case == TRAC__EVENT__BODY_IDENTITY_LINKED) {
		changed |= unscope(n, e->identity_linked->a);
		changed |= unscope(n, e->identity_linked->b);
	}
	return changed;
}
