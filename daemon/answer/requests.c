/* Which function answers which request of trac. */
#include "daemon/answer/answers.h"

#include "daemon/answer/feed.h"
#include "daemon/answer/replay.h"
#include "daemon/attach/attachments.h"
#include "daemon/attach/transfer.h"
#include "daemon/members/invitations.h"
#include "daemon/members/membership.h"
#include "daemon/members/petitions.h"
#include "daemon/upkeep/checks.h"
#include "daemon/upkeep/partners.h"
#include "daemon/upkeep/spare.h"
#include "proto/wire/unpack.h"

static void answer_state(struct node *n, const Trac__Request *q, struct buffer *b)
{
	struct buffer statement;
	struct fault f = { 0 };
	buffer_init(&statement, ENTRY_SIZE_MAX);
	pack(q->state, &statement);
	if (membership_state(n, (struct span){ statement.data, statement.used }, &f) < 0)
		reply_refusal(&f, b);
	else
		reply_done(b);
	buffer_clear(&statement);
}

static void answer_reload(struct node *n, const Trac__Request *q, struct buffer *b)
{
	Trac__Reply reply = TRAC__REPLY__INIT;
	Trac__Empty empty = TRAC__EMPTY__INIT;
	char late[SETTINGS_NAMES_MAX];
	struct fault f = { 0 };
	(void)q;
	if (node_reload(n, late, &f) < 0) {
		reply_refusal(&f, b);
		return;
	}
	reply.body_case = TRAC__REPLY__BODY_DONE;
	reply.done = &empty;
	reply.late = *late ? late : NULL;
	reply_write(&reply, b);
}

static void answer_current_status(struct node *n, const Trac__Request *q, struct buffer *b)
{
	checks_look_for_damage(n);
	answer_status(n, q, b);
}

static void answer_log_removals(struct node *n, const Trac__Request *q, struct buffer *b)
{
	(void)q;
	replay_look(n);
	reply_done(b);
}

static void answer_stop(struct node *n, const Trac__Request *q, struct buffer *b)
{
	(void)q;
	reply_done(b);
	node_stop(n, 0);
}

static const struct {
	Trac__Request__BodyCase body;
	answer_request *answer;
} row[] = {
	{ TRAC__REQUEST__BODY_LOOKUP, answer_lookup },
	{ TRAC__REQUEST__BODY_FEED, answer_feed },
	{ TRAC__REQUEST__BODY_SEARCH, answer_search },
	{ TRAC__REQUEST__BODY_STATUS, answer_current_status },
	{ TRAC__REQUEST__BODY_PEERS, answer_peers },
	{ TRAC__REQUEST__BODY_MEMBERS, answer_members },
	{ TRAC__REQUEST__BODY_INDICATORS, answer_indicators },
	{ TRAC__REQUEST__BODY_EXPLAIN, answer_explain },
	{ TRAC__REQUEST__BODY_STOCK, answer_stock },
	{ TRAC__REQUEST__BODY_LOTS, answer_lots },
	{ TRAC__REQUEST__BODY_WORDS, answer_words },
	{ TRAC__REQUEST__BODY_HORIZON, answer_horizon },
	{ TRAC__REQUEST__BODY_DIFFERENCE, answer_difference },
	{ TRAC__REQUEST__BODY_SIGN_PUBLICATION, answer_sign_publication },
	{ TRAC__REQUEST__BODY_EVIDENCE, answer_evidence },
	{ TRAC__REQUEST__BODY_SIGN_PROOF, answer_sign_proof },
	{ TRAC__REQUEST__BODY_ATTEST, answer_attest },
	{ TRAC__REQUEST__BODY_IDS, answer_ids },
	{ TRAC__REQUEST__BODY_ERASE, answer_erase },
	{ TRAC__REQUEST__BODY_CONFIRM, answer_confirm },
	{ TRAC__REQUEST__BODY_HOLDERS, answer_holders },
	{ TRAC__REQUEST__BODY_SHOW, answer_show },
	{ TRAC__REQUEST__BODY_SPARE, answer_spare },
	{ TRAC__REQUEST__BODY_PARTNERS, answer_partners },
	{ TRAC__REQUEST__BODY_SAYERS, answer_sayers },
	{ TRAC__REQUEST__BODY_GAPS, answer_gaps },
	{ TRAC__REQUEST__BODY_RECIPIENTS, answer_recipients },
	{ TRAC__REQUEST__BODY_EXPOSURE, answer_exposure },
	{ TRAC__REQUEST__BODY_COMMIT, answer_commit },
	{ TRAC__REQUEST__BODY_FORGET, answer_forget },
	{ TRAC__REQUEST__BODY_ATTACH, answer_attach },
	{ TRAC__REQUEST__BODY_READ, answer_read },
	{ TRAC__REQUEST__BODY_SHARE, answer_share },
	{ TRAC__REQUEST__BODY_FETCH, answer_fetch },
	{ TRAC__REQUEST__BODY_STATE, answer_state },
	{ TRAC__REQUEST__BODY_PETITION, answer_petition },
	{ TRAC__REQUEST__BODY_INVITE, answer_invite },
	{ TRAC__REQUEST__BODY_RECOVER, answer_recover },
	{ TRAC__REQUEST__BODY_SYNC, answer_sync },
	{ TRAC__REQUEST__BODY_LOG_REMOVALS, answer_log_removals },
	{ TRAC__REQUEST__BODY_RELOAD, answer_reload },
	{ TRAC__REQUEST__BODY_STOP, answer_stop },
};

void requests_answer(struct node *n, const Trac__Request *q, struct buffer *b)
{
	struct fault f;
	for (size_t i = 0; i < sizeof row / sizeof row[0]; i++) {
		if (row[i].body == q->body_case) {
			row[i].answer(n, q, b);
			return;
		}
	}
	fault_set(&f, FAULT_PROTOCOL, "this tracd (%s) does not know the request. If trac was "
		  "updated, restart tracd",
		  TRAC_VERSION);
	reply_refusal(&f, b);
}
