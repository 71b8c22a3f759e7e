/* The states of the own log, and the effects that change the log. */
#include "daemon/gossip/own_log.h"

#include <inttypes.h>

#include "daemon/gossip/log_table.h"
#include "daemon/gossip/output.h"

/* With 20 signatures a second, the announcements stay far below PEER_RATE, and a bulk import spends
 * 1 ms in 50 on signing. */
#define SIGNATURE_INTERVAL_MS 50
/* The pause after a failure, such as a full disk. Each attempt hashes all unsigned entries. */
#define RETRY_MS 10000
/* The checkpoints of a peer arrive within this time of its hello message. */
#define CHECKPOINTS_WAIT_MS 10000
/* After its quarantine, a server waits this long for absent members, which may never connect. */
#define ABSENT_WAIT_MS (INT64_C(24) * 3600 * 1000)

enum own_log_input {
	OWN_LOG_BEHIND,      /* A peer has proved a checkpoint that this node does not remember. */
	OWN_LOG_MOVED,       /* The own log has no unsigned entry left. */
	OWN_LOG_MOVE_FAILED, /* A move to the holding log, or back, is incomplete. */
	OWN_LOG_RESTORED,    /* The log is complete, and enough peers have reported. */
	OWN_LOG_CONFLICT,    /* A signed history contradicts the signed entries stored here. */
};

static const struct transition {
	enum own_log_state from;
	enum own_log_input input;
	enum own_log_state to;
} transitions[] = {
	{ OWN_LOG_ACTIVE, OWN_LOG_BEHIND, OWN_LOG_MOVING },
	{ OWN_LOG_ACTIVE, OWN_LOG_MOVE_FAILED, OWN_LOG_MOVING },
	{ OWN_LOG_ACTIVE, OWN_LOG_CONFLICT, OWN_LOG_FORKED_MOVING },
	{ OWN_LOG_MOVING, OWN_LOG_MOVED, OWN_LOG_RESTORING },
	{ OWN_LOG_MOVING, OWN_LOG_CONFLICT, OWN_LOG_FORKED_MOVING },
	{ OWN_LOG_RESTORING, OWN_LOG_RESTORED, OWN_LOG_ACTIVE },
	{ OWN_LOG_RESTORING, OWN_LOG_MOVE_FAILED, OWN_LOG_MOVING },
	{ OWN_LOG_RESTORING, OWN_LOG_CONFLICT, OWN_LOG_FORKED },
	{ OWN_LOG_FORKED_MOVING, OWN_LOG_MOVED, OWN_LOG_FORKED },
	{ OWN_LOG_FORKED, OWN_LOG_MOVE_FAILED, OWN_LOG_FORKED_MOVING },
};

struct own_log_machine {
	struct context *ctx;
	struct own_log_facts facts;
	uint64_t verifying_size; /* of the last checkpoint that was passed on for verification */
	int64_t move_ms;         /* when to repeat a failed move, or NEVER */
	bool is_uncertain;
	/* When the uncertainty ends because of the reports, and without them. Both may be NEVER. */
	int64_t reported_end_ms, absent_end_ms;
};

static void begin_uncertainty(struct own_log_machine *o)
{
	o->is_uncertain = !o->ctx->is_standalone;
	o->reported_end_ms = o->absent_end_ms = NEVER;
}

struct own_log_machine *own_log_create(struct context *ctx, const struct gossip_config *config)
{
	struct own_log_machine *o = arena_calloc(ctx->memory, sizeof *o);
	*o = (struct own_log_machine){ .ctx = ctx, .move_ms = NEVER };
	o->facts.state = config->starts_in_quarantine ? OWN_LOG_MOVING : OWN_LOG_ACTIVE;
	/* No peer could return the lost entries of a standalone node. */
	if (!config->is_standalone) {
		o->facts.known_size = config->own_watermark;
		o->facts.known_members_size = config->members_watermark;
		o->facts.doubts_member_log = config->is_authority
					     && (config->doubts_member_log
						 || config->starts_in_quarantine);
	}
	if (config->starts_in_quarantine || o->facts.doubts_member_log)
		begin_uncertainty(o);
	log_table_hide_own(ctx->logs, config->starts_in_quarantine);
	return o;
}

const struct own_log_facts *own_log_facts(const struct own_log_machine *o)
{
	return &o->facts;
}

bool own_log_is_quarantined(const struct own_log_machine *o)
{
	return o->facts.state != OWN_LOG_ACTIVE;
}

bool own_log_is_forked(const struct own_log_machine *o)
{
	return o->facts.state == OWN_LOG_FORKED || o->facts.state == OWN_LOG_FORKED_MOVING;
}

static const struct gossip_log_state *stored(const struct own_log_machine *o)
{
	return log_table_state(o->ctx->logs, ROW_OWN);
}

/* Applies an input. Returns false if the state has no transition for it. */
static bool step(struct own_log_machine *o, enum own_log_input input)
{
	for (size_t i = 0; i < sizeof transitions / sizeof *transitions; i++) {
		if (transitions[i].from != o->facts.state || transitions[i].input != input)
			continue;
		o->facts.state = transitions[i].to;
		log_table_hide_own(o->ctx->logs, own_log_is_quarantined(o));
		return true;
	}
	return false;
}

static void request_move(struct own_log_machine *o)
{
	output_add(o->ctx, (struct gossip_effect){ .type = GOSSIP_DO_HOLD });
}

static void begin_quarantine(struct own_log_machine *o)
{
	o->facts.has_consent = false;
	o->facts.doubts_member_log = o->ctx->is_authority && !o->ctx->is_standalone;
	begin_uncertainty(o);
	request_move(o);
}

void own_log_start(struct own_log_machine *o)
{
	if (own_log_is_quarantined(o))
		request_move(o);
}

void own_log_suspend(struct own_log_machine *o, bool is_suspended)
{
	o->facts.is_suspended = is_suspended;
}

void own_log_consent(struct own_log_machine *o)
{
	o->facts.has_consent = true;
	o->is_uncertain = false;
	o->facts.retry_ms = 0;
}

void own_log_trust_member_log(struct own_log_machine *o)
{
	o->facts.doubts_member_log = false;
}

/* A fork may never be repaired, so no workshop waits for that. */
bool own_log_is_uncertain(const struct own_log_machine *o)
{
	return o->is_uncertain && !own_log_is_forked(o)
	       && (o->ctx->is_authority || is_server(context_self(o->ctx)));
}

void own_log_resume_uncertainty(struct own_log_machine *o, int64_t since_ms)
{
	begin_uncertainty(o);
	o->absent_end_ms = since_ms + ABSENT_WAIT_MS;
}

int64_t own_log_update_certainty(struct own_log_machine *o, bool has_reports)
{
	const int64_t now_ms = o->ctx->now_ms;
	o->reported_end_ms = has_reports ? earlier(o->reported_end_ms, now_ms + CHECKPOINTS_WAIT_MS)
					 : NEVER;
	if (!own_log_is_quarantined(o))
		o->absent_end_ms = earlier(o->absent_end_ms, now_ms + ABSENT_WAIT_MS);
	const int64_t end_ms = earlier(o->reported_end_ms, o->absent_end_ms);
	o->is_uncertain = now_ms < end_ms;
	return o->is_uncertain ? end_ms : NEVER;
}

/* --- checkpoints of the own log that come from peers --- */

bool own_log_needs_checkpoint(const struct own_log_machine *o, uint64_t size)
{
	/* In RESTORING, a checkpoint of any size shows whether the peer has the same history. In
	 * MOVING it could conflict with unsigned entries, which proves nothing. */
	return o->facts.state == OWN_LOG_RESTORING
	       || (o->facts.state == OWN_LOG_ACTIVE && size > stored(o)->seen);
}

void own_log_begin_verification(struct own_log_machine *o, uint64_t size)
{
	o->facts.verifying++;
	o->verifying_size = size;
}

/* Handles a valid checkpoint of this size, which this node does not remember signing. */
static void fall_behind(struct own_log_machine *o, uint32_t connection, uint64_t size)
{
	struct fault f;
	if (o->facts.known_size < size)
		o->facts.known_size = size;
	if (!step(o, OWN_LOG_BEHIND))
		return;
	begin_quarantine(o);
	fault_set(&f, FAULT_REFUSED,
		  "other nodes hold %" PRIu64
		  " signed entries of this node's log, but this node has "
		  "signed only %" PRIu64
		  ". This node's database is an old copy, or a second node uses "
		  "the same name. Nothing is published until the log is restored",
		  size, stored(o)->proved);
	output_raise_alert(o->ctx, connection, TOPIC_OWN_LOG, &f);
	if (!o->facts.has_signed)
		return;
	/* A node that has signed since its start is no old copy. This alert is separate, because
	 * the quarantine may end before anybody reads the first. */
	fault_set(
		&f, FAULT_REFUSED,
		"a second node uses this node's keys and has signed entries of this node's log. Find "
		"that node and stop it, or the log will fork into two conflicting versions");
	output_raise_alert(o->ctx, connection, TOPIC_PAST, &f);
}

static void end_log(struct own_log_machine *o, uint32_t connection)
{
	struct fault f;
	const bool was_active = !own_log_is_quarantined(o);
	if (!step(o, OWN_LOG_CONFLICT))
		return;
	if (was_active)
		begin_quarantine(o);
	fault_set(
		&f, FAULT_REFUSED,
		"this node's log has two conflicting histories, because a second node signed under the "
		"same name. They diverge before entry %" PRIu64
		". The log cannot continue. Start a new "
		"log with trac recover --new-epoch",
		stored(o)->held + 1);
	output_raise_alert(o->ctx, connection, TOPIC_OWN_LOG, &f);
}

bool own_log_handle_change(struct own_log_machine *o)
{
	const struct gossip_log_state *log = stored(o);
	o->facts.verifying = 0;
	if (log->seen > log->proved)
		fall_behind(o, 0, log->seen);
	return o->ctx->is_started && log->held <= log->proved && o->move_ms == NEVER
	       && step(o, OWN_LOG_MOVED);
}

void own_log_handle_invalid(struct own_log_machine *o)
{
	if (o->facts.verifying > 0)
		o->facts.verifying--;
}

void own_log_handle_unused(struct own_log_machine *o, uint32_t connection,
			   const struct gossip_event *event)
{
	const bool was_checkpoint = o->facts.verifying > 0;
	o->facts.verifying -= was_checkpoint;
	if (event->unused.cause != GOSSIP_UNUSED_CONFLICT || own_log_is_forked(o))
		return;
	/* A conflict with unsigned entries is no fork. The peer sends its checkpoint again when
	 * they have been moved. */
	const bool has_unsigned = o->facts.state != OWN_LOG_RESTORING
				  && (event->unused.has_uncommitted
				      || stored(o)->held > stored(o)->proved);
	if (was_checkpoint || (!has_unsigned && !own_log_is_quarantined(o)))
		fall_behind(o, connection, o->verifying_size);
	if (!has_unsigned)
		end_log(o, connection);
}

void own_log_handle_fork(struct own_log_machine *o)
{
	end_log(o, 0);
}

/* --- changing the log --- */

void own_log_handle_failure(struct own_log_machine *o, enum gossip_effect_type effect)
{
	if (effect == GOSSIP_DO_SIGN) {
		o->facts.retry_ms = o->ctx->now_ms + RETRY_MS;
	} else if (effect == GOSSIP_DO_HOLD || effect == GOSSIP_DO_RESUME) {
		/* Entries may be in both logs, so the quarantine begins again with the move. */
		step(o, OWN_LOG_MOVE_FAILED);
		o->move_ms = o->ctx->now_ms + RETRY_MS;
	}
}

int64_t own_log_sign(struct own_log_machine *o)
{
	struct context *ctx = o->ctx;
	output_add(ctx, (struct gossip_effect){ GOSSIP_DO_SIGN, .log = ctx->own_log });
	o->facts.has_signed = true;
	o->facts.next_signature_ms = ctx->now_ms + SIGNATURE_INTERVAL_MS;
	return o->facts.next_signature_ms;
}

int64_t own_log_resume(struct own_log_machine *o)
{
	output_add(o->ctx, (struct gossip_effect){ .type = GOSSIP_DO_RESUME });
	step(o, OWN_LOG_RESTORED);
	o->facts.retry_ms = 0;
	return NEVER;
}

int64_t own_log_retry_move(struct own_log_machine *o)
{
	if (o->move_ms <= o->ctx->now_ms) {
		request_move(o);
		o->move_ms = NEVER;
	}
	return o->move_ms;
}
