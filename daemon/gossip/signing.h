/*
 * The only rule for whether this node may sign its log (doc/spec/protocol.md, "When a node signs
 * its log" and "When a quarantine ends"), and the authority its member log. The rule has no state,
 * and changes nothing.
 */
#ifndef TRAC_GOSSIP_SIGNING_H
#define TRAC_GOSSIP_SIGNING_H

#include "daemon/gossip/claims.h"
#include "daemon/gossip/log_scope.h"
#include "daemon/gossip/own_log.h"

struct signing_inputs {
	const struct context *ctx;
	const struct own_log_facts *own;
	const struct claims *claims;
	const struct log_scope *scope;
};

void signing_decide(const struct signing_inputs *in, struct gossip_decision *out);
/* Implements gossip_decide_statement(). */
void signing_decide_statement(const struct signing_inputs *in, struct gossip_decision *out);

#endif
