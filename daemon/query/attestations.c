/* Signs attestations for other members (proto/bundle/attestation.h). */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "daemon/common/clock.h"
#include "daemon/gossip/gossip.h"
#include "daemon/query/internal.h"
#include "proto/bundle/attestation.h"
#include "proto/redaction/recipient.h"
#include "proto/wire/unpack.h"
#include "store/index/index.h"
#include "store/log/branch.h"
#include "store/log/emptied.h"

static uint64_t signed_size(struct txn *t, uint32_t log)
{
	struct log_state s;
	log_state(t, log, &s);
	return s.head[HEAD_PROVED];
}

/* Adds a log to the attestation, with no entries yet. */
static struct attested_log *add_log(struct attestation *a, struct txn *t, uint32_t log)
{
	char origin[ORIGIN_MAX + 1];
	struct frontier empty;
	struct attested_log *l = log_origin(t, log, origin) ? attestation_log(a, origin) : NULL;
	if (l) {
		l->size = signed_size(t, log);
		frontier_init(&empty);
		frontier_root(&empty, &l->root);
	}
	return l;
}

/* True if this node holds as much of each log as the requester's bundle covers. */
static bool is_up_to_date(struct txn *t, const Trac__AttestRequest *q)
{
	for (size_t i = 0; i < q->n_log; i++) {
		const char *origin = q->log[i]->origin;
		const uint32_t log = origin && strlen(origin) <= ORIGIN_MAX ? log_find(t, origin)
									    : 0;
		if (!log || signed_size(t, log) < q->log[i]->size)
			return false;
	}
	return true;
}

/* Copies the question into the attestation, and the positions of its devices into seeds, which has
 * room for LOOKUP_WIDE_EVENTS_MAX. false: the question is malformed. */
static bool take_question(const struct queries *self, struct txn *t, const Trac__AttestRequest *q,
			  struct attestation *a, struct found *seeds)
{
	for (size_t i = 0; i < q->n_log; i++) {
		const uint32_t log = log_find(t, q->log[i]->origin);
		struct attested_log *l = add_log(a, t, log);
		if (!l || log == ledger_member_log(self->ledger) || log == self->own->holding_log
		    || branch_is(t, log))
			return false;
		for (size_t k = 0; k < q->log[i]->n_device; k++) {
			const uint64_t index = q->log[i]->device[k];
			if (index >= l->size || seeds->count == LOOKUP_WIDE_EVENTS_MAX
			    || !index_list_add(&l->devices, index))
				return false;
			seeds->at[seeds->count++] =
				(struct position){ log, emptied_copy(t, log, index) };
		}
	}
	return !q->donor || donor_number(q->donor, a->donor);
}

/* An event about a household is not listed if the workshop may detach it from the device. */
static bool is_listed(struct txn *t, struct position at)
{
	Trac__Event *e = event_at(t, at);
	const bool listed = e && !recipient_hides_device(e);
	unpack_free(e);
	return listed;
}

/* Lists count entries of one log. */
static int list_log(struct txn *t, const struct position *at, unsigned count, struct attestation *a,
		    struct fault *f)
{
	struct frontier tree;
	if (branch_is(t, at->log))
		return fault_set(f, FAULT_REFUSED,
				 "cannot attest that the history of these devices is complete: "
				 "some of their events are in a log that was signed in two "
				 "conflicting versions");
	if (at->index >= signed_size(t, at->log))
		return 0;
	struct attested_log *l = add_log(a, t, at->log);
	if (!l)
		return fault_set(f, FAULT_FULL, "not enough memory");
	frontier_init(&tree);
	for (unsigned i = 0; i < count && at[i].index < l->size; i++) {
		struct span bytes;
		struct hash leaf;
		if (!is_listed(t, at[i]))
			continue;
		if (!log_entry(t, at->log, at[i].index, &bytes)
		    || !index_list_add(&l->entries, at[i].index))
			return fault_set(f, FAULT_FULL, "not enough memory");
		hash_leaf(bytes.data, bytes.size, &leaf);
		frontier_append(&tree, &leaf, NULL, NULL);
	}
	frontier_root(&tree, &l->root);
	return 0;
}

static int list_entries(struct queries *self, struct txn *t, const struct found *seeds,
			struct attestation *a, struct fault *f)
{
	const struct wide_query q = {
		.scope = *a->donor ? WIDE_DONOR : WIDE_DEVICES,
		.name = a->donor,
		.devices = seeds,
		.bytes_max = BUNDLE_WIDE_BYTES_MAX,
	};
	struct found found;
	int rc = lookup_wide(ledger_index(self->ledger), t, &q, &found, f);
	if (rc == 0 && found.cut)
		rc = fault_set(f, FAULT_LIMIT,
			       "cannot attest that the history of these devices is complete: they "
			       "have too many events for a single request. Select fewer devices");
	for (unsigned first = 0, end = 0; rc == 0 && first < found.count; first = end) {
		while (end < found.count && found.at[end].log == found.at[first].log)
			end++;
		rc = list_log(t, found.at + first, end - first, a, f);
	}
	free(found.at);
	return rc;
}

/* True if workshops may have sent entries to another hub, and none can pass them on. */
static bool is_cut_off(const struct queries *self)
{
	uint32_t link;
	bool has_other_hub = false;
	for (unsigned i = 0; i < registry_count(self->registry); i++) {
		const struct member *m = registry_member(self->registry, i);
		has_other_hub |= m->role == TRAC__ROLE__HUB && member_may_link(m)
				 && strcmp(m->name, self->settings->member) != 0;
	}
	return has_other_hub
	       && gossip_list_servers(replication_gossip(self->replication), &link, 1) == 0;
}

static bool is_catching_up(const struct queries *self)
{
	struct gossip_status counts;
	gossip_read_status(replication_gossip(self->replication), &counts);
	return counts.missing > 0;
}

/* A restored authority may lack members, revocations and entries that an absent member holds. */
static bool awaits_members(const struct queries *self)
{
	struct gossip_decision d;
	gossip_decide_statement(replication_gossip(self->replication), &d);
	return d.verdict != GOSSIP_SIGN_NOW;
}

void query_prepare_attestation(const struct queries *self, struct attesting *a)
{
	struct fault f;
	const bool has_time = runtime_check_clock(self->runtime, &f) == 0;
	const bool is_in_doubt = awaits_members(self);
	*a = (struct attesting){
		.can_attest = has_time && !is_in_doubt && ledger_is_admitted(self->ledger),
		.is_unable = is_in_doubt || (!has_time && f.code != FAULT_BUSY),
		.is_catching_up = is_catching_up(self),
	};
	a->attestation.time_s = clock_wall_ms() / 1000;
	a->attestation.is_lagging = is_cut_off(self) || a->is_catching_up;
	snprintf(a->attestation.hub, sizeof a->attestation.hub, "%s/%s", self->settings->network,
		 self->settings->member);
}

void query_list_attestation(const struct queries *self, struct ledger *snapshot, struct txn *t,
			    const Trac__AttestRequest *q, struct attesting *a)
{
	struct queries view = query_view(self, snapshot);
	a->can_attest = a->can_attest && is_up_to_date(t, q);
	if (!a->can_attest)
		return;
	struct found seeds = { .at = calloc(LOOKUP_WIDE_EVENTS_MAX, sizeof *seeds.at) };
	if (!seeds.at || !take_question(&view, t, q, &a->attestation, &seeds))
		fault_set(&a->fault, FAULT_INPUT, "the request for an attestation is malformed");
	else if (list_entries(&view, t, &seeds, &a->attestation, &a->fault) == 0 && txn_failed(t))
		fault_set(&a->fault, FAULT_IO,
			  "cannot sign an attestation about these devices, because the "
			  "database is damaged: run trac store check");
	free(seeds.at);
}

void query_sign_attestation(const struct queries *self, struct attesting *a, struct buffer *b)
{
	Trac__AttestReply reply = TRAC__ATTEST_REPLY__INIT;
	struct buffer text;
	buffer_init(&text, ATTESTATIONS_BYTES_MAX);
	if (a->can_attest && !a->fault.code)
		attestation_sign(&a->attestation, keys_signer(self->keys), &text);
	if (text.failed)
		fault_set(&a->fault, FAULT_LIMIT,
			  "cannot attest that the history of these devices is complete: they "
			  "have too many events for a single request. Select fewer devices");
	reply.has_later = reply.later = !a->is_unable && (!a->can_attest || a->is_catching_up);
	reply.n_attestation = a->can_attest;
	reply.attestation = &(ProtobufCBinaryData){ text.used, text.data };
	if (a->fault.code)
		reply_refusal(&a->fault, b);
	else
		reply_body(TRAC__REPLY__BODY_ATTEST, &reply, b);
	buffer_clear(&text);
}

void answer_attest(struct queries *self, const Trac__Request *q, struct buffer *b)
{
	Trac__AttestReply none = TRAC__ATTEST_REPLY__INIT;
	(void)self;
	(void)q;
	reply_body(TRAC__REPLY__BODY_ATTEST, &none, b);
}
