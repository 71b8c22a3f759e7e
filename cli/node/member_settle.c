/* trac member settle: the authority chooses the valid history of a revoked member's log. */
#include <inttypes.h>

#include "cli/core/logs/logs.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/text.h"
#include "cli/node/statement.h"
#include "cli/terminal/verb.h"
#include "cli/terminal/wrap.h"
#include "proto/base/shell.h"
#include "proto/members/final.h"
#include "proto/members/request.h"
#include "store/validity/validity.h"

static int choose(struct held *h, const struct member *m, bool other, struct checkpoint *out,
		  struct fault *f)
{
	if (member_may_link(m))
		return fault_set(f, FAULT_REFUSED,
				 "%s is not revoked. If its log has forked, that member must run "
				 "trac recover --new-epoch",
				 m->name);
	struct txn *t = txn_begin(h->store, false, f);
	if (!t)
		return -1;
	const bool is_found = contest_choose_final(t, h->registry, m, m->revoked_from, other, out);
	txn_abort(t);
	return is_found ? 0
			: fault_set(f, FAULT_REFUSED,
				    "this node does not hold that history of the log of %s. Run "
				    "trac evidence to see what it holds",
				    m->name);
}

/* A revoked member cannot be moved, so a Move of the authority carries the version. */
static int state(const struct held *h, const struct member *m, const struct checkpoint *version,
		 struct fault *f)
{
	const struct member *authority = registry_member(h->registry, 0);
	struct buffer final = { .max = ENTRY_SIZE_MAX };
	const bool has_failed = final_write(&final, authority, m, version, clock_now_ms(), f) < 0
				|| statement_state(h->home, &final, f) < 0;
	buffer_clear(&final);
	return has_failed ? -1 : 0;
}

static int settle(struct held *h, const char *name, bool other, uint64_t *size, struct fault *f)
{
	const struct member *m = registry_by_name(h->registry, name);
	struct checkpoint version = { 0 };
	if (!m)
		return fault_set(f, FAULT_ABSENT,
				 "there is no member named \"%s\". Run trac members for the list",
				 name);
	if (choose(h, m, other, &version, f) < 0)
		return -1;
	*size = version.size < m->revoked_from ? version.size : m->revoked_from;
	return state(h, m, &version, f);
}

static int run(struct context *c, const struct arguments *a, struct fault *f)
{
	const char *name = a->operand[0];
	uint64_t size = 0;
	struct held h;
	int rc = held_open(&h, c->home, f);
	if (rc == 0)
		rc = settle(&h, name, given(a, "other") != NULL, &size, f);
	held_close(&h);
	if (rc < 0)
		return -1;
	if (c->json)
		return json_print(
			c->out,
			json_pack("{s:s, s:I}", "settled", name, "entries", (json_int_t)size), f);
	if (!c->quiet)
		wrap_format(c->out,
			    _("The history of %s is chosen. Valid entries: %" PRIu64 ". Run trac "
			      "evidence to list any discarded events. To keep those instead, run "
			      "%s\n"),
			    safe(name), size,
			    shell_command("trac member settle %s --other", name).text);
	return 0;
}

static const struct option_row option[] = {
	{ "other", 0, NULL, false, N_("choose the other of the two histories") },
	{ NULL, 0, NULL, false, NULL },
};

const struct verb verb_member_settle = {
	.name = "member settle",
	.operands = "NAME",
	.summary = N_("choose the history of a revoked member's forked log (authority only)"),
	.manual = N_(
		"If a revoked member's log has forked, one of its two histories must be chosen.\n"
		"A revocation makes that choice, unless an older version issued it. This\n"
		"command keeps the history that matches the revocation. Events that are only in\n"
		"the other history are discarded, but a failed wipe always counts.\n\n"
		"Example:\n"
		"  trac member settle envie-strasbourg"),
	.json = "{\"settled\": NAME, \"entries\": N}",
	.option = option,
	.least = 1,
	.most = 1,
	.run = run,
};
