/* Signs attestations (proto/bundle/attestation.h) for other members, and collects those of hubs. */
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
		return fault_set(f, FAULT_LIMIT, "the answer has more than %d logs", LOGS_MAX);
	frontier_init(&tree);
	for (unsigned i = 0; i < count && at[i].index < l->size; i++) {
		struct span bytes;
		struct hash leaf;
		if (!is_listed(t, at[i]))
			continue;
		if (!log_entry(t, at->log, at[i].index, &bytes)
		    || !index_list_add(&l->entries, at[i].index))
			return fault_set(f, FAULT_IO,
					 "cannot read an entry of a log. Run trac store check");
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
	bool has_other_hub = false;
	for (unsigned i = 0; i < registry_count(self->registry); i++) {
		const struct member *m = registry_member(self->registry, i);
		has_other_hub |= m->role == TRAC__ROLE__HUB && member_may_link(m)
				 && strcmp(m->name, self->settings->member) != 0;
	}
	return has_other_hub && !query_has_server(self);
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

/* The work of a call for which this node signs an attestation. */
struct attesting {
	struct queries *queries;
	struct call *call;
	struct read_task task;
	struct attestation attestation;
	bool can_attest, is_catching_up;
	bool is_unable; /* Asking again would not help. */
	struct fault fault;
};

static void prepare(void *ctx, struct txn *t)
{
	struct attesting *a = ctx;
	const struct queries *self = a->queries;
	struct fault f;
	const bool has_time = runtime_check_clock(self->runtime, &f) == 0;
	const bool is_in_doubt = awaits_members(self);
	(void)t;
	a->can_attest = has_time && !is_in_doubt && ledger_is_admitted(self->ledger);
	a->is_unable = is_in_doubt || (!has_time && f.code != FAULT_BUSY);
	a->is_catching_up = is_catching_up(self);
	a->attestation.time_s = clock_wall_ms() / 1000;
	a->attestation.is_lagging = is_cut_off(self) || a->is_catching_up;
	snprintf(a->attestation.hub, sizeof a->attestation.hub, "%s/%s", self->settings->network,
		 self->settings->member);
	a->call->members_size = registry_size(self->registry);
}

static void fill_attestation(struct attesting *a, struct ledger *snapshot, struct txn *t)
{
	const Trac__AttestRequest *q = a->call->request->attest;
	struct queries view = query_view(a->queries, snapshot);
	a->can_attest = a->can_attest && is_up_to_date(t, q);
	if (!a->can_attest)
		return;
	struct found seeds = { .at = calloc(LOOKUP_WIDE_EVENTS_MAX, sizeof *seeds.at) };
	if (!take_question(&view, t, q, &a->attestation, &seeds))
		fault_set(&a->fault, FAULT_INPUT, "the request for an attestation is malformed");
	else if (list_entries(&view, t, &seeds, &a->attestation, &a->fault) == 0 && txn_failed(t))
		fault_set(&a->fault, FAULT_IO,
			  "cannot sign an attestation about these devices, because the "
			  "database is damaged: run trac store check");
	free(seeds.at);
}

static void work(void *ctx, struct ledger *snapshot, struct txn *t)
{
	struct attesting *a = ctx;
	const int64_t began_us = clock_work_us();
	fill_attestation(a, snapshot, t);
	a->call->work_us = clock_work_us() - began_us;
}

static int write_signed(struct attesting *a, struct fault *f)
{
	Trac__AttestReply reply = TRAC__ATTEST_REPLY__INIT;
	struct buffer text = { .max = ATTESTATIONS_BYTES_MAX };
	int rc = 0;
	if (a->can_attest)
		attestation_sign(&a->attestation, keys_signer(a->queries->keys), &text);
	reply.has_later = reply.later = !a->is_unable && (!a->can_attest || a->is_catching_up);
	reply.n_attestation = a->can_attest;
	reply.attestation = &(ProtobufCBinaryData){ text.used, text.data };
	if (text.failed)
		rc = fault_set(f, FAULT_LIMIT,
			       "cannot attest that the history of these devices is complete: they "
			       "have too many events for a single request. Select fewer devices");
	else
		reply_body(TRAC__REPLY__BODY_ATTEST, &reply, &a->call->reply);
	buffer_clear(&text);
	return rc;
}

static void on_filled(void *ctx, const struct fault *failure)
{
	struct attesting *a = ctx;
	if (!failure && (a->fault.code || write_signed(a, &a->fault) < 0))
		failure = &a->fault;
	call_finish(a->call, failure);
}

static void attesting_destroy(void *attesting)
{
	struct attesting *a = attesting;
	ledger_cancel_read(a->queries->ledger, &a->task);
	attestation_clear(&a->attestation);
	free(a);
}

void query_start_attestation(struct queries *self, struct call *c)
{
	static const struct call_work type = { .destroy = attesting_destroy };
	struct attesting *a = malloc(sizeof *a);
	*a = (struct attesting){
		.queries = self,
		.call = c,
		.task = { .prepare = prepare, .work = work, .done = on_filled, .ctx = a },
	};
	ledger_queue_read(self->ledger, &a->task);
	call_defer(c, &type, a);
}

/* --- the attestations of hubs, which trac verifies against its bundle --- */

/* Lists the attestations of hubs first, and that of the authority last. */
static void merge_attestations(void *ctx, const struct hub_replies *r, struct buffer *out)
{
	const struct queries *self = ctx;
	Trac__Reply reply = TRAC__REPLY__INIT;
	Trac__AttestReply all = TRAC__ATTEST_REPLY__INIT;
	ProtobufCBinaryData text[HUBS_TRIED_MAX];
	const ProtobufCBinaryData *of_authority = NULL;
	uint32_t link[ATTESTATIONS_MAX];
	const unsigned servers = gossip_list_servers(replication_gossip(self->replication), link,
						     ATTESTATIONS_MAX);
	all.attestation = text;
	all.has_later = true;
	all.later = r->count + r->refusals < servers;
	for (const struct hub_answer *a = r->answer; a < r->answer + r->count; a++) {
		const Trac__AttestReply *one = a->reply->reply->attest;
		all.later |= one->later;
		if (one->n_attestation != 1 || one->attestation->len > ATTESTATIONS_BYTES_MAX)
			continue;
		if (strcmp(a->hub, registry_member(self->registry, 0)->name) == 0)
			of_authority = one->attestation;
		else
			text[all.n_attestation++] = *one->attestation;
	}
	if (of_authority)
		text[all.n_attestation++] = *of_authority;
	reply.body_case = TRAC__REPLY__BODY_ATTEST;
	reply.attest = &all;
	query_write_merged(r, ATTESTATIONS_MAX, &reply, out);
}

void query_collect_attestations(struct queries *self, struct call *c)
{
	/* With one server more than needed, two hubs can be preferred to the authority. */
	static const struct hub_merger merger = {
		.hubs = ATTESTATIONS_MAX + 1,
		.merge = merge_attestations,
	};
	const Trac__AttestReply none =
		TRAC__ATTEST_REPLY__INIT; /* A node attests only for others. */
	reply_body(TRAC__REPLY__BODY_ATTEST, &none, &c->reply);
	query_ask_hubs(self, c, &merger, self);
}
