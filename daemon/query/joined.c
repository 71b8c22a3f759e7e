/*
 * Completes the answers of a node that keeps only the logs that concern it: what it holds itself,
 * and what hubs answer, as if they were liars. Every proof is checked, and who leaves out what it
 * must know is told to the administrator.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "daemon/common/log.h"
#include "daemon/query/internal.h"
#include "proto/bundle/attestation.h"
#include "proto/bundle/bundle_join.h"
#include "proto/bundle/compact.h"
#include "proto/device/device.h"
#include "proto/ident/ident.h"
#include "proto/publication/publication.h"
#include "proto/wire/unpack.h"
#include "store/counters/counters.h"

/* Devices in one question: a hub works for a hundredth of a second, and others do not wait long. */
#define DEVICES_ASKED 128
/* Each answer is joined with all that is held, so more devices are asked for in larger parts. */
#define PARTS_MAX 8
/* Joining so many entries takes about 5 ms. More are left to the worker thread. */
#define ENTRIES_HERE_MAX 1000
/* A question names at most so many logs that this node stores. They take up to 22 KiB. */
#define HELD_LOGS_MAX 128

/* What hubs may leave out. If an answer cannot be completed, they are asked again for more. */
enum omission {
	OMIT_DUPLICATES, /* what this node stores, and what the first hub sends */
	OMIT_STORED,
	OMIT_NOTHING,
};

/* The answer of one hub to a lookup. */
struct hub_part {
	struct hub_answer told;
	Trac__Bundle *bundle;            /* in the answer, or in `expanded`; NULL after a failure */
	struct expanded_bundle expanded; /* It is valid while the transaction of a task is open. */
	enum omission retry;             /* A failure may be due to more omission than this. */
	struct fault fault;              /* why it is not proved */
	unsigned entries;
	char left_out[REFERENCE_MAX]; /* an entry that it lacks although the hub knows it; or "" */
};

struct joining {
	struct queries *queries;
	Trac__Reply *here;         /* owned; what this node answers */
	Trac__Reply *held;         /* owned; the same with what hubs have added so far */
	Trac__ProvedLog *members;  /* in here: the member log */
	Trac__ProvedLog head;      /* the same without entries, which the registry has */
	bool client_has_members;   /* The reply then needs only that head. */
	struct values asked;       /* of a lookup, part by part */
	unsigned first, last;      /* the part that is being asked for */
	bool sent_here;            /* devices on their way to this node are asked for */
	bool of_donor;             /* all devices of a donor are asked for */
	bool is_patient;           /* The client has nothing to show unless a hub answers. */
	bool only_known;           /* hubs tell of the devices that are known here, not which
	                                * others a lot or donor has */
	unsigned hub_count;        /* that answered each part */
	Trac__Shortfall shortfall; /* why hubs did not answer, if too few did */
	bool is_huge;              /* Hubs up to version 1.2.0 cannot send so much. */
	enum omission omission;
	Trac__LookupRequest question; /* It borrows its texts from this struct. */
	unsigned turn;
	unsigned refusals; /* answers of hubs that were useless */
	char hub[HUBS_TRIED_MAX][MEMBER_NAME_MAX + 1];
	struct read_task task;
	unsigned part_count;
	struct hub_part part[HUBS_TRIED_MAX];
	struct values named; /* by hubs that lack events of this node */
	Trac__Reply *joined; /* owned; held with the parts */
	struct buffer reply;
	joined_done *done;
	void *ctx;
};

/* Names the reason if fewer hubs answered than were asked. */
static void set_shortfall(Trac__Asked *asked, unsigned wanted, Trac__Shortfall reason)
{
	asked->has_shortfall = asked->n_hub < wanted || asked->kept;
	asked->shortfall = reason;
}

/* --- figures come from one hub whole: sums of several nodes would count events twice --- */

static const Trac__IndicatorReply *figures_of(const struct hub_answer *t)
{
	const Trac__Reply *r = t->reply->reply;
	return r && !r->refusal ? r->indicators : NULL;
}

static uint64_t counted(const Trac__IndicatorReply *r)
{
	uint64_t entries = 0;
	for (size_t i = 0; r && i < r->n_horizon; i++)
		entries += r->horizon[i]->held;
	return entries;
}

static bool same_horizon(const Trac__IndicatorReply *a, const Trac__IndicatorReply *b)
{
	for (size_t i = 0; i < a->n_horizon && a->n_horizon == b->n_horizon; i++) {
		if (a->horizon[i]->held != b->horizon[i]->held
		    || strcmp(a->horizon[i]->origin, b->horizon[i]->origin))
			return false;
	}
	return a->n_horizon == b->n_horizon;
}

static bool same_figures(const Trac__IndicatorReply *a, const Trac__IndicatorReply *b)
{
	for (size_t i = 0; i < a->n_figure && a->n_figure == b->n_figure; i++) {
		if (a->figure[i]->numerator != b->figure[i]->numerator
		    || a->figure[i]->denominator != b->figure[i]->denominator)
			return false;
	}
	return a->n_figure == b->n_figure;
}

/* Some indicators depend on the date and on revocations. */
static bool is_comparable(const struct hub_answer *a, const struct hub_answer *b)
{
	const Trac__IndicatorReply *x = figures_of(a), *y = figures_of(b);
	const int64_t day_ms = INT64_C(86400000);
	return x && y && x->rules == y->rules && same_horizon(x, y)
	       && a->reply->members_size == b->reply->members_size
	       && x->computed_ms / day_ms == y->computed_ms / day_ms;
}

static void compare_hubs(struct queries *self, const struct hub_answer *a,
			 const struct hub_answer *b)
{
	struct fault f;
	if (!is_comparable(a, b) || same_figures(figures_of(a), figures_of(b)))
		return;
	fault_set(&f, FAULT_UNPROVED,
		  "hubs %s and %s give different counts for the same events. One of them is "
		  "faulty, or a member's log has just forked. Notify the administrators of both",
		  a->hub, b->hub);
	alert_incident(self->runtime, &f);
}

/* Of two hubs that have counted as many events, the one with this node's rules is better. */
static bool is_better(const Trac__IndicatorReply *a, const Trac__IndicatorReply *b)
{
	return counted(a) != counted(b) ? counted(a) > counted(b)
					: a->rules == FOLD_RULES && b->rules != FOLD_RULES;
}

/* Writes the packed reply to b: the figures of the best hub. false: none has answered. Two hubs
 * that counted the same events by the same rules must agree; else the administrator is told. */
static bool joined_figures(const struct joining *j, const struct hub_answer *told, unsigned count,
			   struct buffer *b)
{
	const struct hub_answer *best = NULL;
	Trac__Asked asked = TRAC__ASKED__INIT;
	Trac__Reply reply = *j->held;
	char *hub[HUBS_TRIED_MAX];
	for (unsigned i = 0; i < count; i++) {
		if (!figures_of(&told[i]))
			continue;
		hub[asked.n_hub++] = (char *)told[i].hub;
		if (!best || is_better(figures_of(&told[i]), figures_of(best)))
			best = &told[i];
	}
	if (!best)
		return false;
	if (count > 1)
		compare_hubs(j->queries, &told[0], &told[1]);
	asked.hub = hub;
	asked.has_shortfall = asked.n_hub < HUBS_ASKED;
	asked.shortfall = j->shortfall;
	reply.asked = &asked;
	reply.indicators = best->reply->reply->indicators;
	reply_write(&reply, b);
	return true;
}

/* --- lists of values, each ordered by the look-alike form, then by value --- */

#define LISTS_MAX (1 + HUBS_TRIED_MAX)

static int compare_values(const char *a, const char *b)
{
	char x[TEXT_MAX + 1], y[TEXT_MAX + 1];
	ident_confusable(a, x);
	ident_confusable(b, y);
	const int order = strcmp(x, y);
	return order ? order : strcmp(a, b);
}

static int compare_rows(const void *a, const void *b)
{
	return compare_values(*(char *const *)a, *(char *const *)b);
}

/* Up to where all lists are known: the end of the first one that goes on. NULL: none does. */
static const char *known_end(const Trac__SearchReply *const *list, unsigned count)
{
	const char *end = NULL;
	for (unsigned i = 0; i < count; i++) {
		const char *last = list[i]->n_value ? list[i]->value[list[i]->n_value - 1] : NULL;

		if (list[i]->more && last && (!end || compare_values(last, end) < 0))
			end = last;
	}
	return end;
}

static void write_values(const Trac__SearchReply *const *list, unsigned count,
			 Trac__SearchReply *out)
{
	const char *end = known_end(list, count);
	size_t kept = 0;
	for (unsigned i = 0; i < count; i++) {
		for (size_t k = 0; k < list[i]->n_value; k++)
			out->value[out->n_value++] = list[i]->value[k];
	}
	qsort(out->value, out->n_value, sizeof *out->value, compare_rows);
	for (size_t i = 0; i < out->n_value && kept < SEARCH_VALUES_MAX; i++) {
		if ((!end || compare_values(out->value[i], end) <= 0)
		    && (kept == 0 || strcmp(out->value[i], out->value[kept - 1])))
			out->value[kept++] = out->value[i];
	}
	out->has_more = true;
	out->more = end || kept == SEARCH_VALUES_MAX;
	out->n_value = kept;
}

static void joined_search(const struct joining *j, const struct hub_answer *told, unsigned count,
			  struct buffer *b)
{
	const Trac__Reply *held = j->held;
	const Trac__SearchReply *list[LISTS_MAX] = { held->search };
	char *value[LISTS_MAX * SEARCH_VALUES_MAX], *hub[HUBS_TRIED_MAX];
	Trac__SearchReply search = TRAC__SEARCH_REPLY__INIT;
	Trac__Asked asked = TRAC__ASKED__INIT;
	Trac__Reply reply = *held;
	unsigned lists = 1;
	for (unsigned i = 0; i < count; i++) {
		const Trac__Reply *r = told[i].reply->reply;

		if (!r || !r->search || r->search->n_value > SEARCH_VALUES_MAX)
			continue;
		list[lists++] = r->search;
		hub[asked.n_hub++] = (char *)told[i].hub;
	}
	search.value = value;
	write_values(list, lists, &search);
	search.looked = held->search->looked;
	asked.hub = hub;
	set_shortfall(&asked, 1, j->shortfall);
	reply.search = &search;
	reply.asked = &asked;
	reply_write(&reply, b);
}

/* --- attestations are passed on: trac verifies them against its bundle --- */

/* One more than are needed, so that two hubs can be preferred to the authority. */
#define ATTESTERS_ASKED (ATTESTATIONS_MAX + 1)

static void joined_attestations(const struct joining *j, const struct hub_answer *told,
				unsigned count, struct buffer *b)
{
	const struct queries *self = j->queries;
	Trac__Reply reply = TRAC__REPLY__INIT;
	Trac__Asked asked = TRAC__ASKED__INIT;
	char *hub[HUBS_TRIED_MAX];
	Trac__AttestReply all = TRAC__ATTEST_REPLY__INIT;
	ProtobufCBinaryData text[HUBS_TRIED_MAX];
	const ProtobufCBinaryData *of_authority = NULL;
	uint32_t link[ATTESTATIONS_MAX];
	all.attestation = text;
	all.has_later = true;
	all.later = count + j->refusals < gossip_list_servers(replication_gossip(self->replication),
							      link, ATTESTATIONS_MAX);
	for (unsigned i = 0; i < count; i++) {
		const Trac__AttestReply *r = told[i].reply->reply->attest;

		hub[asked.n_hub++] = (char *)told[i].hub;
		all.later |= r->later;
		if (r->n_attestation != 1 || r->attestation->len > ATTESTATIONS_BYTES_MAX)
			continue;
		if (!strcmp(told[i].hub, registry_member(self->registry, 0)->name))
			of_authority = r->attestation;
		else
			text[all.n_attestation++] = *r->attestation;
	}
	if (of_authority)
		text[all.n_attestation++] = *of_authority;
	asked.hub = hub;
	set_shortfall(&asked, ATTESTATIONS_MAX, j->shortfall);
	reply.body_case = TRAC__REPLY__BODY_ATTEST;
	reply.attest = &all;
	reply.asked = &asked;
	reply_write(&reply, b);
}

/* --- joining --- */

static void joining_free(struct joining *j)
{
	values_clear(&j->asked);
	values_clear(&j->named);
	unpack_free(j->joined);
	buffer_clear(&j->reply);
	if (j->held != j->here)
		unpack_free(j->held);
	unpack_free(j->here);
	free(j);
}

void query_cancel_hubs(struct joining *j)
{
	if (!j)
		return;
	ledger_cancel_read(j->queries->ledger, &j->task);
	replication_cancel_question(j->queries->replication, j);
	joining_free(j);
}

void query_read_progress(const struct joining *j, Trac__Progress *out)
{
	if (j)
		replication_read_progress(j->queries->replication, j, out);
}

/* --- lookups. A function with a transaction is the work of a task (daemon/ledger/read_task.c)
 * --- */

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
	const Trac__HubReply *r = p->told.reply;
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
static void expand_parts(struct joining *j, struct txn *t)
{
	struct stored_log stored = { .txn = t };
	struct compact_source source = { select_stored, read_stored, &stored, NULL };
	for (struct hub_part *p = j->part; p < j->part + j->part_count; p++) {
		if (p->told.reply->is_outline)
			continue;
		expand_part(p, &source);
		source.other = source.other ? source.other : p->bundle;
	}
	for (struct hub_part *p = j->part; p < j->part + j->part_count; p++) {
		if (p->told.reply->is_outline)
			expand_part(p, &source);
	}
}

static void release_parts(struct joining *j)
{
	for (struct hub_part *p = j->part; p < j->part + j->part_count; p++) {
		compact_clear(&p->expanded);
		p->bundle = NULL;
	}
}

/* Opens the bundle of a hub, or that of this node. Both come without the member log. */
static int open_part(const struct joining *j, const struct queries *self, Trac__Bundle *bundle,
		     struct opened_bundle *out, struct fault *f)
{
	/* reading it once more takes longer than all else, and is due only if it has grown since */
	const bool is_read = j->members->n_entry == registry_size(self->registry);
	struct buffer b;
	struct span bytes;
	int rc = -1;
	buffer_init(&b, BUNDLE_WIDE_BYTES_MAX);
	bundle->members = is_read ? (Trac__ProvedLog *)&j->head : j->members;
	pack(bundle, &b);
	bytes = (struct span){ b.data, b.used };
	if (b.failed)
		fault_set(f, FAULT_LIMIT, "the answer is larger than the limit of %zu bytes",
			  b.max);
	else if (is_read)
		rc = bundle_open_among(out, bytes, self->registry, f);
	else
		rc = bundle_open(out, bytes, self->settings->authority.key, f);
	buffer_clear(&b);
	return rc;
}

/* Only a false proof is evidence, and only if the hub had the same member log. Otherwise it may
 * know other members and keys, be of a newer version, or this node may be short of memory. */
static void report_false(const struct joining *j, const struct hub_answer *told, struct fault *f)
{
	if (f->code != FAULT_UNPROVED || told->reply->members_size != j->members->n_entry) {
		log_line(LOG_NOTE, "the answer of hub %s cannot be verified here: %s", told->hub,
			 f->text);
		return;
	}
	fault_prefix(f, "the answer of hub %s failed verification and was ignored", told->hub);
	alert_incident(j->queries->runtime, f);
}

static void report_omissions(struct queries *self, const char *hub, const char *reference)
{
	struct fault f;
	fault_set(&f, FAULT_UNPROVED,
		  "hub %s omitted event %s from its answer about a device, "
		  "although the hub holds that event. Report this to the "
		  "authority",
		  hub, reference);
	alert_incident(self->runtime, &f);
}

static bool lacks_own_events(const struct queries *self, const struct hub_part *p)
{
	const Trac__Bundle *b = p->told.reply->reply->bundle;
	/* A hub receives a checkpoint before the entries that it covers. */
	for (size_t i = 0; i < b->n_known; i++) {
		if (b->known[i]->origin && strcmp(b->known[i]->origin, self->own->origin) == 0)
			return true;
	}
	return p->told.reply->your_size < self->own->size + self->own->holding_size;
}

/* Lists the identifiers in the answers of hubs that lack events of this node. */
static void find_named(void *ctx, struct ledger *ledger, struct txn *t)
{
	struct joining *j = ctx;
	struct queries view = query_view(j->queries, ledger);
	struct queries *self = &view;
	struct opened_bundle opened;
	struct fault ignored; /* join_parts() finds it again */
	bool is_needed = false;
	for (const struct hub_part *p = j->part; p < j->part + j->part_count; p++)
		is_needed |= lacks_own_events(self, p);
	if (!is_needed)
		return;
	expand_parts(j, t);
	for (const struct hub_part *p = j->part; p < j->part + j->part_count; p++) {
		if (!p->bundle || !lacks_own_events(self, p)
		    || open_part(j, self, p->bundle, &opened, &ignored) < 0)
			continue;
		event_values(opened.message, &j->named);
		bundle_clear(&opened);
	}
	release_parts(j);
}

/* Keeps as many values as one lookup takes, each as the events of this node have it. */
static void encode_named(struct joining *j)
{
	struct values coded = { 0 };
	struct alias code;
	if (j->named.count == 0)
		return;
	privatedb_hold(j->queries->privatedb);
	for (unsigned i = 0; i < j->named.count && i < LOOKUP_LIST_MAX; i++) {
		const char *value = j->named.value[i];

		values_add(&coded, privatedb_find_code(j->queries->privatedb, value, &code)
					   ? code.text
					   : value);
	}
	privatedb_release(j->queries->privatedb);
	values_clear(&j->named);
	j->named = coded;
}

/* Looks here for what hubs named: an event that they do not have yet may be about a disk of which
 * only they know that it is in the device. false: out was not opened. */
static bool look_again(const struct joining *j, struct queries *self, struct txn *t,
		       struct opened_bundle *out)
{
	Trac__LookupRequest lookup = TRAC__LOOKUP_REQUEST__INIT;
	struct buffer b;
	struct fault f;
	if (j->named.count == 0)
		return false;
	lookup.has_scope = true;
	lookup.scope = TRAC__LOOKUP_SCOPE__LOOKUP_LIST;
	lookup.n_device = j->named.count;
	lookup.device = j->named.value;
	buffer_init(&b, BUNDLE_WIDE_BYTES_MAX);
	lookup_write_entries(self, t, &lookup, &b);
	const struct span s = { b.data, b.used };
	Trac__Bundle *here = s.size ? unpack(&trac__bundle__descriptor, s, UNPACK_STRICT, &f)
				    : NULL;
	buffer_clear(&b);
	const bool is_open = here && open_part(j, self, here, out, &f) == 0;
	unpack_free(here);
	return is_open;
}

/* Opens what was told and is proved. Returns the number of parts; the first is our own, and perhaps
 * the last. */
static unsigned open_parts(struct joining *j, struct queries *self, struct txn *t,
			   struct opened_bundle *opened, struct join_part *part)
{
	struct fault f = { 0 };
	unsigned parts = 0;
	if (open_part(j, self, j->held->bundle, &opened[0], &f) < 0) {
		log_line(LOG_BUG, "cannot verify this node's own answer: %s", f.text);
		return 0;
	}
	part[parts++] = (struct join_part){ .bundle = &opened[0] };
	expand_parts(j, t);
	for (struct hub_part *p = j->part; p < j->part + j->part_count; p++) {
		if (!p->bundle || open_part(j, self, p->bundle, &opened[parts], &p->fault) < 0)
			continue;
		p->entries = opened[parts].count;
		part[parts] = (struct join_part){ .bundle = &opened[parts], .hub = p->told.hub };
		if (p->told.reply->members_size == j->members->n_entry) {
			part[parts].signed_size = p->told.reply->signed_size;
			part[parts].signed_count = p->told.reply->n_signed_size;
		}
		parts++;
	}
	release_parts(j);
	if (look_again(j, self, t, &opened[parts])) {
		part[parts] = (struct join_part){ .bundle = &opened[parts] };
		parts++;
	}
	return parts;
}

/* Members that recorded something about a device of this node are its partners. ours: one of the
 * devices is on its way here. */
static void follow_authors(struct queries *self, const Trac__Bundle *b, bool ours)
{
	const struct member *us = registry_by_name(self->registry, self->settings->member);
	const struct member *author[LOGS_MAX];
	size_t count = 0;
	for (size_t i = 0; i < b->n_log; i++) {
		const struct closed_log *closed;
		struct log_id id;

		log_id_of(b->log[i]->origin, &id);
		author[count] = registry_author(self->registry, &id, &closed);
		ours |= us && author[count] == us;
		count += author[count] != NULL;
	}
	for (size_t i = 0; ours && i < count; i++)
		scope_add_partner(self->replication, author[i]);
}

/* Remembers who answered; only who answered each part counts. A hub that has nothing where another
 * one has something confirms nothing. */
static void note_hubs(struct joining *j)
{
	char hub[HUBS_TRIED_MAX][MEMBER_NAME_MAX + 1];
	const struct hub_part *const end = j->part + j->part_count;
	unsigned count = 0;
	bool any = false;
	for (const struct hub_part *p = j->part; p < end; p++)
		any |= p->entries > 0;
	for (const struct hub_part *p = j->part; p < end; p++) {
		if (p->fault.code)
			continue;
		if (any && p->entries == 0)
			log_line(LOG_NOTE, "hub %s returned no result, but another hub did",
				 p->told.hub);
		else
			memcpy(hub[count++], p->told.hub, sizeof *hub);
	}
	if (j->first > 0 && j->hub_count < count)
		return;
	j->hub_count = count;
	memcpy(j->hub, hub, sizeof hub);
}

static size_t count_entries(const Trac__Bundle *b)
{
	size_t count = 0;
	for (size_t i = 0; i < b->n_log; i++)
		count += b->log[i]->n_entry;
	return count;
}

/* Copies the result of a join, which borrows from its parts. */
static void copy_joined(struct joining *j, const struct joined_bundle *joined)
{
	Trac__Reply reply = *j->held;
	struct buffer b;
	struct fault f;
	unsigned number = 1; /* of the part that a proved answer became */
	for (struct hub_part *p = j->part; p < j->part + j->part_count; p++) {
		const struct proved_entry *e = p->fault.code ? NULL : joined->left_out[number++];

		if (e)
			bundle_reference(e, p->left_out);
	}
	buffer_init(&b, BUNDLE_WIDE_BYTES_MAX);
	reply.bundle = (Trac__Bundle *)&joined->bundle;
	reply_write(&reply, &b);
	if (b.failed || count_entries(reply.bundle) > LOOKUP_WIDE_EVENTS_MAX)
		j->shortfall = TRAC__SHORTFALL__SHORTFALL_TOO_LARGE;
	else
		j->joined = unpack(&trac__reply__descriptor, (struct span){ b.data, b.used },
				   UNPACK_STRICT, &f);
	buffer_clear(&b);
}

static void join_parts(void *ctx, struct ledger *ledger, struct txn *t)
{
	struct joining *j = ctx;
	struct queries view = query_view(j->queries, ledger);
	struct queries *self = &view;
	struct opened_bundle opened[JOIN_PARTS_MAX];
	struct join_part part[JOIN_PARTS_MAX];
	const unsigned parts = open_parts(j, self, t, opened, part);
	const struct join_question q = {
		.part = part,
		.count = parts,
		.value = j->asked.value + j->first,
		.value_count = j->last - j->first,
		.own_origin = self->own->origin,
		.own_size = self->own->size,
	};
	struct joined_bundle joined = { .log = NULL };
	struct fault f = { 0 };
	if (parts > 0 && bundle_join(&joined, &q, &f) == 0)
		copy_joined(j, &joined);
	joined_clear(&joined);
	for (unsigned i = 0; i < parts; i++)
		bundle_clear(&opened[i]);
}

/* An answer that fails after this node has completed it proves nothing against the hub: the other
 * hub may have lied, or this node may store another history or a redacted entry. Returns true if
 * the question must be asked again with less omitted. */
static bool reduce_omission(struct joining *j)
{
	const enum omission before = j->omission;
	for (const struct hub_part *p = j->part; p < j->part + j->part_count; p++) {
		if (!p->fault.code || p->fault.code == FAULT_LIMIT || p->retry == OMIT_DUPLICATES
		    || before == OMIT_NOTHING)
			continue;
		if (p->retry == OMIT_NOTHING || before == OMIT_STORED)
			j->omission = OMIT_NOTHING;
		else if (j->omission == OMIT_DUPLICATES)
			j->omission = OMIT_STORED;
	}
	return j->omission != before;
}

/* Reports answers that are not proved. true: other hubs are asked in their place. */
static bool replace_false(struct joining *j)
{
	bool more = false;
	for (struct hub_part *p = j->part; p < j->part + j->part_count; p++) {
		if (!p->fault.code)
			continue;
		if (p->fault.code == FAULT_LIMIT)
			j->shortfall = TRAC__SHORTFALL__SHORTFALL_TOO_LARGE;
		report_false(j, &p->told, &p->fault);
		more |= replication_ask_another(j->queries->replication, j, p->told.hub);
	}
	return more;
}

/* Makes the joined bundle what is held, for the next part and for the answer. */
static void keep_joined(struct joining *j)
{
	if (!j->joined) {
		j->hub_count = 0;
		return;
	}
	if (j->held != j->here)
		unpack_free(j->held);
	j->held = j->joined;
	j->joined = NULL;
	note_hubs(j);
	if (!j->of_donor)
		follow_authors(j->queries, j->held->bundle, j->sent_here);
	for (const struct hub_part *p = j->part; p < j->part + j->part_count; p++) {
		if (*p->left_out)
			report_omissions(j->queries, p->told.hub, p->left_out);
	}
}

static void write_joined(void *ctx, struct ledger *ledger, struct txn *t)
{
	struct joining *j = ctx;
	struct queries view = query_view(j->queries, ledger);
	struct queries *self = &view;
	(void)self;
	(void)t;
	Trac__Reply reply = *j->held;
	Trac__Asked asked = TRAC__ASKED__INIT;
	reply.bundle->members = j->client_has_members ? &j->head : j->members;
	char *hub[HUBS_TRIED_MAX];
	for (unsigned i = 0; i < j->hub_count; i++)
		hub[asked.n_hub++] = (char *)j->hub[i];
	asked.hub = hub;
	asked.has_kept = asked.kept = j->only_known;
	set_shortfall(&asked, HUBS_ASKED, j->shortfall);
	reply.asked = &asked;
	reply_write(&reply, &j->reply);
}

/* --- questions --- */

static asker_done on_answers;

static bool is_forked(const Trac__Bundle *b, const char *origin)
{
	for (size_t i = 0; i < b->n_fork; i++) {
		if (strcmp(b->fork[i]->origin, origin) == 0)
			return true;
	}
	return false;
}

/* Lists the logs of this node's own answer, which the hubs' answers will mostly repeat. */
static void list_held(const Trac__Bundle *b, Trac__KnownHead *row, Trac__CompactRequest *out)
{
	for (size_t i = 0; i < b->n_log && out->n_held < HELD_LOGS_MAX; i++) {
		const Trac__ProvedLog *log = b->log[i];
		const struct span note = { log->checkpoint.data, log->checkpoint.len };
		struct head head;
		struct fault ignored;
		if (!log->has_checkpoint || is_forked(b, log->origin)
		    || head_parse(&head, note, &ignored) < 0)
			continue;
		Trac__KnownHead *held = out->held[out->n_held] = &row[out->n_held];
		out->n_held++;
		trac__known_head__init(held);
		held->origin = log->origin;
		held->has_held = true;
		held->held = head.c.size;
	}
}

static bool send_lookup(struct joining *j)
{
	Trac__KnownHead row[HELD_LOGS_MAX], *held[HELD_LOGS_MAX];
	Trac__CompactRequest whole = TRAC__COMPACT_REQUEST__INIT;
	whole.held = held;
	if (j->omission != OMIT_NOTHING)
		list_held(j->here->bundle, row, &whole);
	Trac__CompactRequest indexes = whole;
	indexes.has_outline = indexes.outline = true;
	Trac__Request plain = TRAC__REQUEST__INIT;
	plain.body_case = TRAC__REQUEST__BODY_LOOKUP;
	plain.lookup = &j->question;
	Trac__Request compact = plain, outline = plain;
	compact.compact = &whole;
	outline.compact = &indexes;
	const bool is_of_donor = j->question.scope == TRAC__LOOKUP_SCOPE__LOOKUP_DONOR;
	const struct hub_question question = {
		.request = is_of_donor && j->is_huge ? NULL : &plain,
		.compact = &compact,
		.outline = j->omission == OMIT_DUPLICATES ? &outline : NULL,
		.hubs = HUBS_ASKED,
		.turn = j->turn,
		.is_urgent = j->question.scope == TRAC__LOOKUP_SCOPE__LOOKUP_LIST && !j->only_known
			     && !j->is_patient,
	};
	return replication_ask_as(j->queries->replication, &question, on_answers, j);
}

/* The texts of the lookup must live as long as j. */
static bool ask_lookup(struct joining *j, const Trac__LookupRequest *lookup)
{
	j->question = *lookup;
	j->question.code = NULL;
	if (lookup->scope != TRAC__LOOKUP_SCOPE__LOOKUP_LIST)
		j->question.n_device = 0;
	j->turn = j->queries->turn++;
	return send_lookup(j);
}

/* Asks hubs for the next devices. */
static bool ask_part(struct joining *j)
{
	Trac__LookupRequest lookup = TRAC__LOOKUP_REQUEST__INIT;
	const unsigned left = j->asked.count - j->last;
	unsigned most = (j->asked.count + PARTS_MAX - 1) / PARTS_MAX;
	most = most < DEVICES_ASKED ? DEVICES_ASKED : most;
	most = most > LOOKUP_LIST_MAX ? LOOKUP_LIST_MAX : most;
	j->first = j->last;
	j->last += left < most ? left : most;
	lookup.has_scope = true;
	lookup.scope = TRAC__LOOKUP_SCOPE__LOOKUP_LIST;
	lookup.n_device = j->last - j->first;
	lookup.device = j->asked.value + j->first;
	if (ask_lookup(j, &lookup))
		return true;
	j->last = j->first;
	return false;
}

/* Who sends a device is often no partner yet, so only hubs know that it is on its way. */
static bool ask_sent_here(struct joining *j, const Trac__LookupRequest *q)
{
	Trac__LookupRequest lookup = *q;
	lookup.query = j->here->bundle->query;
	lookup.recipient = (char *)j->queries->settings->member;
	j->sent_here = true;
	return q->query && watch_by_name(q->query) == WATCH_LIMBO && !q->recipient
	       && ask_lookup(j, &lookup);
}

/* Asks for the devices in what is held here. */
static bool ask_known(struct joining *j, const Trac__LookupRequest *q)
{
	const Trac__LookupScope scope = q->has_scope ? q->scope : TRAC__LOOKUP_SCOPE__LOOKUP_DEVICE;
	j->only_known = scope == TRAC__LOOKUP_SCOPE__LOOKUP_LOT
			|| scope == TRAC__LOOKUP_SCOPE__LOOKUP_DONOR;
	return !j->asked.failed && j->asked.count > 0 && ask_part(j);
}

static bool ask_donor(struct joining *j, const Trac__LookupRequest *q)
{
	Trac__LookupRequest lookup = *q;
	lookup.query = j->here->bundle->query;
	j->of_donor = q->has_scope && q->scope == TRAC__LOOKUP_SCOPE__LOOKUP_DONOR && q->query
		      && query_may_send_donor(q->query) && ask_lookup(j, &lookup);
	return j->of_donor;
}

/* Hubs of an older version refuse to say which devices a donor gave, or cannot send them at once.
 * A busy or silent hub would not answer the smaller questions either. */
static bool ask_known_instead(struct joining *j)
{
	Trac__LookupRequest q = TRAC__LOOKUP_REQUEST__INIT;
	q.has_scope = true;
	q.scope = TRAC__LOOKUP_SCOPE__LOOKUP_DONOR;
	const bool is_refused = j->shortfall == TRAC__SHORTFALL__SHORTFALL_TOO_LARGE
				|| (j->refusals > 0
				    && j->shortfall != TRAC__SHORTFALL__SHORTFALL_BUSY);
	if (!j->of_donor || j->hub_count > 0 || !is_refused)
		return false;
	j->of_donor = false;
	return ask_known(j, &q);
}

static void note_shortfall(struct joining *j, Trac__Shortfall reason)
{
	j->shortfall = reason > j->shortfall ? reason : j->shortfall;
}

static void note_refusal(struct joining *j, uint32_t code)
{
	if (code == FAULT_LIMIT)
		note_shortfall(j, TRAC__SHORTFALL__SHORTFALL_TOO_LARGE);
	else if (code == FAULT_BUSY)
		note_shortfall(j, TRAC__SHORTFALL__SHORTFALL_BUSY);
}

/* Keeps the answers to the question. *more: other hubs are asked in the place of the rest. */
static unsigned keep_answers(struct joining *j, const struct hub_answer *told, unsigned count,
			     struct hub_answer *kept, bool *more)
{
	unsigned answers = 0;
	for (unsigned i = 0; i < count; i++) {
		const Trac__Reply *r = told[i].reply->reply;

		if (r && !r->refusal && r->body_case == j->here->body_case) {
			kept[answers++] = told[i];
			continue;
		}
		log_line(LOG_NOTE, "hub %s: %s", told[i].hub,
			 r && r->refusal && r->refusal->text ? r->refusal->text : "no answer");
		j->refusals++;
		if (r && r->refusal)
			note_refusal(j, r->refusal->code);
		*more |= replication_ask_another(j->queries->replication, j, told[i].hub);
	}
	return answers;
}

static void run_task(struct joining *j, struct read_task task)
{
	size_t entries = count_entries(j->held->bundle);
	for (unsigned i = 0; i < j->part_count; i++)
		/* An entry may take a single byte of a compact answer. */
		entries += count_entries(j->part[i].told.reply->reply->bundle)
			   + j->part[i].told.reply->compact.len / 8;
	j->task = task;
	j->task.ctx = j;
	if (entries > ENTRIES_HERE_MAX)
		ledger_queue_read(j->queries->ledger, &j->task);
	else
		ledger_read_here(j->queries->ledger, &j->task);
}

static void on_written(void *ctx, const struct fault *failure)
{
	struct joining *j = ctx;
	if (failure)
		reply_refusal(failure, &j->reply);
	j->done(j->ctx, &j->reply);
	joining_free(j);
}

/* After a failure nothing was joined, so no hub counts as having answered. */
static void on_parts_joined(void *ctx, const struct fault *failure)
{
	struct joining *j = ctx;
	const bool asks_again = reduce_omission(j);
	const bool more = !asks_again && replace_false(j);
	(void)failure;
	if (!more && !asks_again)
		keep_joined(j);
	unpack_free(j->joined);
	j->joined = NULL;
	values_clear(&j->named);
	j->part_count = 0;
	replication_release_answers(j->queries->replication, j);
	if (asks_again && send_lookup(j))
		return;
	if (asks_again)
		j->hub_count = 0;
	if (more || ask_known_instead(j))
		return;
	const bool has_next = !j->of_donor && j->last < j->asked.count;
	if (has_next && j->hub_count > 0 && ask_part(j))
		return;
	if (has_next)
		j->hub_count = 0;
	run_task(j, (struct read_task){ .work = write_joined, .done = on_written });
}

static void on_named(void *ctx, const struct fault *failure)
{
	struct joining *j = ctx;
	if (failure) {
		on_parts_joined(j, failure);
		return;
	}
	encode_named(j);
	run_task(j, (struct read_task){ .work = join_parts, .done = on_parts_joined });
}

static void join_lookup(struct joining *j, const struct hub_answer *told, unsigned count)
{
	replication_hold_answers(j->queries->replication, j);
	for (j->part_count = 0; j->part_count < count; j->part_count++)
		j->part[j->part_count] = (struct hub_part){ .told = told[j->part_count] };
	run_task(j, (struct read_task){ .work = find_named, .done = on_named });
}

static void on_answers(void *ctx, const struct hub_answer *all, unsigned count)
{
	struct joining *j = ctx;
	struct hub_answer told[HUBS_TRIED_MAX];
	bool more = false;
	note_shortfall(j, replication_shortfall(j->queries->replication, j));
	count = keep_answers(j, all, count, told, &more);
	if (more)
		return;
	if (j->held->body_case == TRAC__REPLY__BODY_BUNDLE) {
		join_lookup(j, told, count);
		return;
	}
	if (j->held->body_case == TRAC__REPLY__BODY_SEARCH)
		joined_search(j, told, count, &j->reply);
	else if (j->held->body_case == TRAC__REPLY__BODY_ATTEST)
		joined_attestations(j, told, count, &j->reply);
	else if (!joined_figures(j, told, count, &j->reply))
		query_refuse_without_hubs(j->queries, j->shortfall, &j->reply);
	on_written(j, NULL);
}

static bool ask_hubs(struct joining *j, const Trac__Request *q)
{
	const char *text;
	if (j->held->refusal)
		return false;
	if (q->body_case == TRAC__REQUEST__BODY_ATTEST)
		return replication_ask(j->queries->replication, q, ATTESTERS_ASKED, on_answers, j);
	if (q->body_case == TRAC__REQUEST__BODY_LOOKUP && !j->held->asked)
		return false; /* nobody else has to be asked */
	if (q->body_case == TRAC__REQUEST__BODY_LOOKUP && q->lookup->has_scope
	    && q->lookup->scope == TRAC__LOOKUP_SCOPE__LOOKUP_WATCH)
		return ask_sent_here(j, q->lookup);
	if (q->body_case == TRAC__REQUEST__BODY_LOOKUP)
		return !q->lookup->here && (ask_donor(j, q->lookup) || ask_known(j, q->lookup));
	if (q->body_case == TRAC__REQUEST__BODY_INDICATORS)
		return !q->indicators->recompute && !q->indicators->structure
		       && !q->indicators->agreement
		       && replication_ask(j->queries->replication, q, HUBS_ASKED, on_answers, j);
	if (q->body_case != TRAC__REQUEST__BODY_SEARCH)
		return false;
	text = q->search->text ? q->search->text : "";
	const struct hub_question search = {
		.request = q, .hubs = 1, .turn = j->queries->turn++, .is_urgent = true
	};
	return !q->search->inside && !q->search->here && query_may_send_text(text)
	       && replication_ask_as(j->queries->replication, &search, on_answers, j);
}

bool joined_is_possible(const struct queries *self, const Trac__Request *q)
{
	uint32_t hub;
	return (self->own->keeps_own_scope || q->body_case == TRAC__REQUEST__BODY_ATTEST)
	       && gossip_list_servers(replication_gossip(self->replication), &hub, 1) > 0;
}

static bool has_root(const Trac__ProvedLog *log, const ProtobufCBinaryData *root)
{
	const struct span note = { log->checkpoint.data, log->checkpoint.len };
	struct head head;
	struct fault ignored;
	return root->len == HASH_SIZE && head_parse(&head, note, &ignored) == 0
	       && memcmp(root->data, head.c.root.b, HASH_SIZE) == 0;
}

struct joining *joined_prepare(struct queries *self, const Trac__Request *q, struct span held)
{
	struct fault f;
	Trac__Reply *here = unpack(&trac__reply__descriptor, held, UNPACK_STRICT, &f);
	struct joining *j = here ? calloc(1, sizeof *j) : NULL;
	if (!j) {
		unpack_free(here);
		return NULL;
	}
	j->queries = self;
	j->held = j->here = here;
	buffer_init(&j->reply, BUNDLE_WIDE_BYTES_MAX);
	if (q->body_case == TRAC__REQUEST__BODY_LOOKUP && !here->refusal) {
		j->is_patient = q->lookup->is_patient && here->bundle->n_log == 0;
		j->members = here->bundle->members;
		j->is_huge = held.size - protobuf_c_message_get_packed_size(&j->members->base)
			     > (size_t)ANSWER_BYTES_MAX_V1_2;
		j->head = *j->members;
		j->head.n_entry = 0;
		j->client_has_members = has_root(j->members, &q->members_root);
		lookup_values(q->lookup, here->bundle, &j->asked);
	}
	return j;
}

struct joining *joined_start(struct joining *j, const Trac__Request *q, joined_done *done,
			     void *ctx)
{
	if (!j)
		return NULL;
	j->done = done;
	j->ctx = ctx;
	if (ask_hubs(j, q))
		return j;
	joining_free(j);
	return NULL;
}

struct joining *query_ask_hubs(struct queries *self, const Trac__Request *q, struct span held,
			       joined_done *done, void *ctx)
{
	return joined_is_possible(self, q)
		       ? joined_start(joined_prepare(self, q, held), q, done, ctx)
		       : NULL;
}

bool query_needs_hubs(const struct queries *self, const Trac__Request *q)
{
	const Trac__Request__BodyCase body = q->body_case;
	if (!self->own->keeps_own_scope)
		return false;
	if (body == TRAC__REQUEST__BODY_INDICATORS)
		return !q->indicators->structure;
	if (body == TRAC__REQUEST__BODY_EXPLAIN)
		return !q->explain->here
		       && (!q->explain->asked || !q->explain->asked->structure
			   || q->explain->asked->n_figure == 0);
	if (body == TRAC__REQUEST__BODY_SIGN_PUBLICATION) /* a report needs no other logs */
		return q->sign_publication->n_file == 0
		       || !publication_names_report(q->sign_publication->file[0]->name);
	return body == TRAC__REQUEST__BODY_HORIZON || body == TRAC__REQUEST__BODY_DIFFERENCE;
}

void query_refuse_without_hubs(const struct queries *self, Trac__Shortfall reason, struct buffer *b)
{
	struct fault f;
	if (reason == TRAC__SHORTFALL__SHORTFALL_TOO_LARGE)
		fault_set(&f, FAULT_LIMIT,
			  "the table of indicators is too large for a hub to send. Select fewer "
			  "indicators, a shorter period or fewer groups");
	else if (reason == TRAC__SHORTFALL__SHORTFALL_BUSY)
		fault_set(&f, FAULT_UNAVAILABLE,
			  "the indicators of other members are not available, because the hubs "
			  "are busy. Try again in a minute, or add --member %s to see only this "
			  "node's indicators",
			  self->settings->member);
	else
		fault_set(&f, FAULT_UNAVAILABLE,
			  "the indicators of other members are not available: this "
			  "node does not store all logs, and no hub supplied the "
			  "results. Run the command on a hub, or add --member %s to "
			  "see only this node's indicators",
			  self->settings->member);
	reply_refusal(&f, b);
}
