/* Dispatches effects, and turns their results into events. replica_execute() is at the end. */
#include "daemon/replica/replica.h"

#include "daemon/replica/internal.h"

/* --- the state of a log --- */

static uint64_t mark_of(const struct evidence_branch *checkpoint)
{
	return checkpoint->head.size > 0 ? root_mark(checkpoint->head.root.b) : 0;
}

static void read_state(const struct replica *r, const struct replica_log *log,
		       struct gossip_log_state *out)
{
	struct fork_evidence known;
	struct fork_view view;
	struct cosigned last = { 0 };
	struct span last_note;
	struct note seen;
	struct fault ignored;
	access_view(r, &log->id, &log->copy, &view, &known);
	*out = (struct gossip_log_state){ .held = view.held,
					  .proved = view.head[FORK_PROVED].head.size,
					  .target = view.head[FORK_TARGET].head.size,
					  .seen = view.head[FORK_SEEN].head.size,
					  .target_mark = mark_of(&view.head[FORK_TARGET]),
					  .seen_mark = mark_of(&view.head[FORK_SEEN]),
					  .fork_level = log_copy_fork_level(&log->copy) };
	fork_is_parted(&view, &out->conflict_size, &out->other_size);
	if (view.head[FORK_SEEN].note.size > 0
	    && note_parse(&seen, view.head[FORK_SEEN].note, &ignored) == 0)
		out->cosigners = cosign_marks(&seen, r->registry);
	if (r->cosigner)
		log->copy.storage->read_cosigned(&log->copy, log->origin, &last, &last_note,
						 &ignored);
	out->cosigned = last.size;
}

/* Returns true if the log is forked. */
static bool report_state(const struct replica *r, const struct log_id *id)
{
	struct gossip_event event = { .type = GOSSIP_ON_LOG, .log = *id };
	struct replica_log log;
	if (!access_read(r, id, &log))
		return false;
	read_state(r, &log, &event.state);
	access_close(r, &log);
	r->host->report(r->context, &event);
	return event.state.fork_level > 0;
}

void replica_report_log(const struct replica *r, const struct log_id *id)
{
	struct log_id branch;
	evidence_branch_id(id, &branch);
	/* The first event makes the second branch known to the state machine. */
	if (report_state(r, id))
		report_state(r, &branch);
}

/* --- the own log --- */

static void report_failure(const struct replica *r, enum gossip_effect_type type)
{
	r->host->report(r->context, &(struct gossip_event){ GOSSIP_ON_FAILED, .failed = type });
}

static void sign(const struct replica *r)
{
	struct fault f = { 0 };
	const int rc = replica_sign(r, &f);
	r->host->finished(r->context, REPLICA_SIGNING, rc < 0 ? &f : NULL);
	if (rc < 0)
		report_failure(r, GOSSIP_DO_SIGN);
}

static void cosign(const struct replica *r, const struct log_id *id)
{
	struct fault f = { 0 };
	r->host->finished(r->context, REPLICA_COSIGNING, sign_cosign(r, id, &f) < 0 ? &f : NULL);
}

static void move_entries(const struct replica *r, enum gossip_effect_type type)
{
	struct fault f = { 0 };
	const int rc = holding_move(r, type, &f);
	r->host->finished(r->context, REPLICA_MOVING, rc < 0 ? &f : NULL);
	if (rc < 0)
		report_failure(r, type);
	replica_report_log(r, &r->own_log);
}

/* --- the data of peers --- */

/* Data that was stored needs no event here, because GOSSIP_ON_LOG follows the commit. */
static void report_outcome(struct intake *in, enum outcome outcome)
{
	const struct replica *r = in->r;
	const struct gossip_effect *effect = in->effect;
	struct gossip_event event = { GOSSIP_ON_UNUSED, .connection = effect->connection,
				      .log = effect->log };
	switch (outcome) {
	case OUTCOME_ACCEPTED:
		if (effect->type != GOSSIP_DO_CHECK_PROOF) {
			r->host->finished(r->context, REPLICA_STORING, NULL);
			return;
		}
		event.type = GOSSIP_ON_COMPARED;
		event.prefix.size = effect->message->proof.from;
		event.prefix.is_common = in->is_common;
		break;
	case OUTCOME_STALE:
		break;
	case OUTCOME_UNKNOWN_KEY:
		event.unused.cause = GOSSIP_UNUSED_UNKNOWN_KEY;
		break;
	case OUTCOME_CONFLICT:
		event.unused.cause = GOSSIP_UNUSED_CONFLICT;
		event.unused.has_uncommitted = r->host->has_uncommitted(r->context);
		break;
	case OUTCOME_INVALID:
		event.type = GOSSIP_ON_INVALID;
		event.error = &in->error;
		break;
	case OUTCOME_FAILED:
		r->host->finished(r->context, REPLICA_STORING, &in->error);
		break;
	}
	r->host->report(r->context, &event);
}

static bool receive(const struct replica *r, const struct gossip_effect *effect,
		    enum outcome (*handle)(struct intake *))
{
	struct intake in = { .r = r, .effect = effect };
	const enum outcome outcome = handle(&in);
	if (outcome == OUTCOME_CONFLICT && in.conflict_size > 0)
		r->host->report(r->context,
				&(struct gossip_event){ .type = GOSSIP_ON_FORK,
							.connection = effect->connection,
							.log = effect->log,
							.prefix = { .size = in.conflict_size,
								    .tree_size = in.other_size } });
	report_outcome(&in, outcome);
	return outcome == OUTCOME_ACCEPTED;
}

static bool store_checkpoint(const struct replica *r, const struct gossip_effect *effect)
{
	if (!receive(r, effect, intake_checkpoint))
		return false;
	/* A peer's checkpoint of the own log may cover entries that only the holding log has. */
	if (effect->connection && access_is_own(r, &effect->log) && holding_has_signed(r))
		move_entries(r, GOSSIP_DO_HOLD);
	return true;
}

bool replica_execute(const struct replica *r, const struct gossip_effect *effect)
{
	switch (effect->type) {
	case GOSSIP_DO_STORE_CHECKPOINT:
		return store_checkpoint(r, effect);
	case GOSSIP_DO_STORE_ENTRIES:
		return receive(r, effect, intake_entries);
	case GOSSIP_DO_STORE_EVIDENCE:
		return receive(r, effect, forks_receive_evidence);
	case GOSSIP_DO_CHECK_PROOF:
		return receive(r, effect, forks_receive_proof);
	case GOSSIP_DO_COMPARE_BRANCHES:
		forks_compare_branches(r, effect);
		break;
	case GOSSIP_DO_SEND_CHECKPOINT:
	case GOSSIP_DO_SEND_ENTRIES:
	case GOSSIP_DO_SEND_EVIDENCE:
	case GOSSIP_DO_SEND_PROOF:
		send_stored(r, effect);
		break;
	case GOSSIP_DO_SIGN:
		sign(r);
		break;
	case GOSSIP_DO_COSIGN:
		cosign(r, &effect->log);
		break;
	case GOSSIP_DO_HOLD:
	case GOSSIP_DO_RESUME:
		move_entries(r, effect->type);
		break;
	case GOSSIP_DO_SEND:
		r->host->send(r->context, effect->connection, effect->message);
		break;
	case GOSSIP_DO_STORE_SCOPE:
	case GOSSIP_DO_UPDATE_DIALS:
	case GOSSIP_DO_CLOSE:
	case GOSSIP_DO_DELIVER_RELAYED:
	case GOSSIP_DO_DELIVER_QUERY:
	case GOSSIP_DO_RAISE_ALERT:
	case GOSSIP_DO_CLEAR_ALERT:
	case GOSSIP_DO_WAKE:
		r->host->execute(r->context, effect);
		break;
	}
	return false;
}
