/* Verifies the hubs' answers to a lookup, and merges them into the bundle of this node. */
#include "daemon/query/lookup_merge.h"

#include <string.h>

#include "daemon/common/log.h"
#include "proto/bundle/bundle_join.h"
#include "proto/wire/unpack.h"
#include "store/log/checked.h"

void merge_init(struct lookup_merge *m, struct queries *queries, Trac__Reply *local)
{
	*m = (struct lookup_merge){
		.queries = queries,
		.local = local,
		.result = local,
		.members = local->bundle->members,
		.members_checkpoint = *local->bundle->members,
	};
	m->members_checkpoint.n_entry = 0;
	const struct span note = { m->members->checkpoint.data, m->members->checkpoint.len };
	struct head head;
	struct fault ignored; /* verify_bundle() reports it. */
	if (head_parse(&head, note, &ignored) == 0)
		m->members_size = head.c.size;
}

void merge_clear(struct lookup_merge *m)
{
	merge_end_round(m);
	if (m->result != m->local)
		unpack_free(m->result);
	m->result = m->local;
}

void merge_begin_round(struct lookup_merge *m, const struct hub_replies *replies, char **asked,
		       unsigned asked_count)
{
	m->asked = asked;
	m->asked_count = asked_count;
	m->part_count = replies->count;
	for (unsigned i = 0; i < replies->count; i++)
		m->part[i] = (struct hub_part){ .answer = replies->answer[i] };
}

void merge_end_round(struct lookup_merge *m)
{
	unpack_free(m->candidate);
	m->candidate = NULL;
	m->is_too_large = false;
	values_clear(&m->identifiers);
	m->part_count = 0;
}

static size_t count_entries(const Trac__Bundle *b)
{
	size_t count = 0;
	for (size_t i = 0; i < b->n_log; i++)
		count += b->log[i]->n_entry;
	return count;
}

size_t merge_estimate_entries(const struct lookup_merge *m)
{
	size_t count = count_entries(m->result->bundle);
	for (unsigned i = 0; i < m->part_count; i++) {
		const Trac__HubReply *r = m->part[i].answer.reply;
		/* An entry may take a single byte of a compact answer. */
		count += count_entries(r->reply->bundle) + r->compact.len / 8;
	}
	return count;
}

/* --- restoring the entries that hubs have omitted --- */

/* The log that compact_expand() is reading from the store. */
struct stored_log {
	struct txn *txn;
	uint32_t number;
	struct log_tree tree;
};

static bool select_stored(void *ctx, const char *origin, struct tree_reader *tree)
{
	struct stored_log *l = ctx;
	l->number = log_find(l->txn, origin);
	log_tree(&l->tree, tree, l->txn, l->number);
	return l->number != 0;
}

static bool read_stored(void *ctx, uint64_t index, struct span *entry)
{
	const struct stored_log *l = ctx;
	return log_entry(l->txn, l->number, index, entry);
}

static void expand_part(struct hub_part *p, const struct compact_source *source)
{
	const Trac__HubReply *r = p->answer.reply;
	const struct compact_answer answer = {
		.bundle = r->reply->bundle,
		.bytes = { r->compact.data, r->compact.len },
		.is_outline = r->is_outline,
	};
	p->bundle = r->reply->bundle;
	if (!r->has_compact)
		return;
	p->fault.code = FAULT_NONE;
	const int rc = compact_expand(&p->expanded, &answer, source, &p->fault);
	p->bundle = rc == 0 ? &p->expanded.bundle : NULL;
	if (p->expanded.uses_other)
		p->retry = OMIT_STORED;
	else if (p->expanded.uses_stored)
		p->retry = OMIT_NOTHING;
}

/* Gives each part its bundle. Outlines come last, because they need the entries of another part. */
static void expand_parts(struct lookup_merge *m, struct txn *t)
{
	struct stored_log stored = { .txn = t };
	struct compact_source source = { select_stored, read_stored, &stored, NULL };
	for (struct hub_part *p = m->part; p < m->part + m->part_count; p++) {
		if (p->answer.reply->is_outline)
			continue;
		expand_part(p, &source);
		if (!source.other)
			source.other = p->bundle;
	}
	for (struct hub_part *p = m->part; p < m->part + m->part_count; p++) {
		if (p->answer.reply->is_outline)
			expand_part(p, &source);
	}
}

static void release_parts(struct lookup_merge *m)
{
	for (struct hub_part *p = m->part; p < m->part + m->part_count; p++) {
		compact_clear(&p->expanded);
		p->bundle = NULL;
	}
}

/* Computes the members as they were when the lookup began. */
static struct registry *read_former_members(const struct lookup_merge *m,
					    const struct queries *view, struct txn *t,
					    struct fault *f)
{
	struct registry *r = registry_create(view->settings->network,
					     view->settings->authority.key);
	for (uint64_t i = 0; i < m->members_size; i++) {
		struct span statement;
		if (!checked_entry(t, ledger_member_log(view->ledger), i, &statement, f)
		    || registry_replay(r, i, statement, f) < 0) {
			registry_destroy(r);
			return NULL;
		}
	}
	return r;
}

/* Verifies a bundle that lacks the member log, with the members that trac will use for it. */
static int verify_bundle(const struct lookup_merge *m, const struct queries *view, struct txn *t,
			 Trac__Bundle *bundle, struct opened_bundle *out, struct fault *f)
{
	struct registry *former = NULL;
	struct buffer b = { .max = BUNDLE_WIDE_BYTES_MAX };
	int rc = -1;
	if (m->members_size != registry_size(view->registry)
	    && !(former = read_former_members(m, view, t, f)))
		return -1;
	bundle->members = (Trac__ProvedLog *)&m->members_checkpoint;
	pack(bundle, &b);
	if (b.failed)
		fault_set(f, FAULT_LIMIT, "the answer is larger than the limit of %zu bytes",
			  b.max);
	else
		rc = bundle_open_among(out, (struct span){ b.data, b.used },
				       former ? former : view->registry, f);
	if (rc == 0)
		out->folded = former;
	else
		registry_destroy(former);
	buffer_clear(&b);
	return rc;
}

/*
 * A second local lookup. An event that the hubs have not received yet may concern a disk, and only
 * the hubs may know that this disk is in the device. This node therefore also looks up the
 * identifiers in their answers.
 */

static bool lacks_own_events(const struct queries *view, const struct hub_part *p)
{
	const Trac__Bundle *b = p->answer.reply->reply->bundle;
	/* A hub receives a checkpoint before the entries that it covers. */
	for (size_t i = 0; i < b->n_known; i++) {
		if (b->known[i]->origin && strcmp(b->known[i]->origin, view->own->origin) == 0)
			return true;
	}
	return p->answer.reply->your_size < view->own->size + view->own->holding_size;
}

void merge_list_identifiers(struct lookup_merge *m, struct ledger *snapshot, struct txn *t)
{
	const struct queries view = query_view(m->queries, snapshot);
	struct opened_bundle opened;
	struct fault ignored; /* merge_join() finds the same error. */
	bool is_needed = false;
	for (const struct hub_part *p = m->part; p < m->part + m->part_count; p++)
		is_needed |= lacks_own_events(&view, p);
	if (!is_needed)
		return;
	expand_parts(m, t);
	for (const struct hub_part *p = m->part; p < m->part + m->part_count; p++) {
		if (!p->bundle || !lacks_own_events(&view, p)
		    || verify_bundle(m, &view, t, p->bundle, &opened, &ignored) < 0)
			continue;
		event_values(opened.message, &m->identifiers);
		bundle_clear(&opened);
	}
	release_parts(m);
}

/* Keeps as many identifiers as one lookup accepts. Those for which this node's events have a code
 * are followed by it, which needs the private database, and therefore the event loop. */
void merge_encode_identifiers(struct lookup_merge *m)
{
	struct privatedb *db = m->queries->privatedb;
	struct values encoded = { 0 };
	struct alias code;
	if (m->identifiers.count == 0)
		return;
	privatedb_hold(db);
	for (unsigned i = 0; i < m->identifiers.count && encoded.count < LOOKUP_LIST_MAX; i++) {
		const char *value = m->identifiers.value[i];
		values_add(&encoded, value);
		if (encoded.count < LOOKUP_LIST_MAX && privatedb_find_code(db, value, &code))
			values_add(&encoded, code.text);
	}
	privatedb_release(db);
	values_clear(&m->identifiers);
	m->identifiers = encoded;
}

/* Returns true if it has opened `out`. */
static bool look_up_identifiers(const struct lookup_merge *m, struct queries *view, struct txn *t,
				struct opened_bundle *out)
{
	Trac__LookupRequest lookup = TRAC__LOOKUP_REQUEST__INIT;
	Trac__Bundle *found = NULL;
	struct buffer b = { .max = BUNDLE_WIDE_BYTES_MAX };
	struct fault ignored;
	if (m->identifiers.count == 0)
		return false;
	lookup.has_scope = true;
	lookup.scope = TRAC__LOOKUP_SCOPE__LOOKUP_LIST;
	lookup.n_device = m->identifiers.count;
	lookup.device = m->identifiers.value;
	lookup_write_entries(view, t, &lookup, &b);
	if (b.used > 0)
		found = unpack(&trac__bundle__descriptor, (struct span){ b.data, b.used },
			       UNPACK_STRICT, &ignored);
	buffer_clear(&b);
	const bool is_open = found && verify_bundle(m, view, t, found, out, &ignored) == 0;
	unpack_free(found);
	return is_open;
}

/* --- joining --- */

/* Opens the result so far, then each valid answer of a hub, and last the second local lookup.
 * Returns the number of opened bundles. */
static unsigned open_bundles(struct lookup_merge *m, struct queries *view, struct txn *t,
			     struct opened_bundle *opened, struct join_part *part)
{
	struct fault f = { 0 };
	unsigned count = 0;
	if (verify_bundle(m, view, t, m->result->bundle, &opened[0], &f) < 0) {
		log_line(LOG_BUG, "cannot verify this node's own answer: %s", f.text);
		return 0;
	}
	part[count++] = (struct join_part){ .bundle = &opened[0] };
	expand_parts(m, t);
	for (struct hub_part *p = m->part; p < m->part + m->part_count; p++) {
		const Trac__HubReply *r = p->answer.reply;
		if (!p->bundle
		    || verify_bundle(m, view, t, p->bundle, &opened[count], &p->fault) < 0)
			continue;
		p->entry_count = opened[count].count;
		part[count] = (struct join_part){ .bundle = &opened[count], .hub = p->answer.hub };
		if (r->members_size == m->members_size) {
			part[count].signed_size = r->signed_size;
			part[count].signed_count = r->n_signed_size;
		}
		count++;
	}
	release_parts(m);
	if (look_up_identifiers(m, view, t, &opened[count])) {
		part[count] = (struct join_part){ .bundle = &opened[count] };
		count++;
	}
	return count;
}

static void note_omissions(struct lookup_merge *m, const struct joined_bundle *joined)
{
	unsigned position = 1; /* in the order of open_bundles() */
	for (struct hub_part *p = m->part; p < m->part + m->part_count; p++) {
		if (p->fault.code)
			continue;
		if (joined->left_out[position])
			bundle_reference(joined->left_out[position], p->omitted);
		position++;
	}
}

/* The joined bundle borrows from the opened ones, so the candidate is a copy. */
static void make_candidate(struct lookup_merge *m, const struct joined_bundle *joined)
{
	Trac__Reply reply = *m->result;
	struct buffer b = { .max = BUNDLE_WIDE_BYTES_MAX };
	struct fault ignored;
	reply.bundle = (Trac__Bundle *)&joined->bundle;
	reply_write(&reply, &b);
	m->is_too_large = b.failed || count_entries(reply.bundle) > LOOKUP_WIDE_EVENTS_MAX;
	if (!m->is_too_large)
		m->candidate = unpack(&trac__reply__descriptor, (struct span){ b.data, b.used },
				      UNPACK_STRICT, &ignored);
	buffer_clear(&b);
}

void merge_join(struct lookup_merge *m, struct ledger *snapshot, struct txn *t)
{
	struct queries view = query_view(m->queries, snapshot);
	struct opened_bundle opened[JOIN_PARTS_MAX];
	struct join_part part[JOIN_PARTS_MAX];
	const unsigned count = open_bundles(m, &view, t, opened, part);
	const struct join_question q = {
		.part = part,
		.count = count,
		.value = m->asked,
		.value_count = m->asked_count,
		.own_origin = view.own->origin,
		.own_size = view.own->size,
	};
	struct joined_bundle joined = { .log = NULL };
	if (count > 0) {
		bundle_join(&joined, &q);
		note_omissions(m, &joined);
		make_candidate(m, &joined);
	}
	joined_clear(&joined);
	for (unsigned i = 0; i < count; i++)
		bundle_clear(&opened[i]);
}

/* --- reporting --- */

/* Only a false proof is evidence, and only if the hub had the same member log. Otherwise the hub
 * may know other members and keys, or run a newer version. */
void merge_report_invalid(const struct lookup_merge *m, struct hub_part *p)
{
	struct fault *f = &p->fault;
	if (f->code != FAULT_UNPROVED || p->answer.reply->members_size != m->members_size) {
		log_line(LOG_NOTE, "the answer of hub %s cannot be verified here: %s",
			 p->answer.hub, f->text);
		return;
	}
	fault_prefix(f, "the answer of hub %s failed verification and was ignored", p->answer.hub);
	alert_incident(m->queries->runtime, f);
}

static void report_omission(const struct lookup_merge *m, const struct hub_part *p)
{
	struct fault f;
	fault_set(&f, FAULT_UNPROVED,
		  "hub %s omitted event %s from its answer about a device, "
		  "although the hub holds that event. Report this to the authority",
		  p->answer.hub, p->omitted);
	alert_incident(m->queries->runtime, &f);
}

bool merge_accept(struct lookup_merge *m)
{
	if (!m->candidate)
		return false;
	if (m->result != m->local)
		unpack_free(m->result);
	m->result = m->candidate;
	m->candidate = NULL;
	for (const struct hub_part *p = m->part; p < m->part + m->part_count; p++) {
		if (*p->omitted)
			report_omission(m, p);
	}
	return true;
}
