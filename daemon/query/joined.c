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
#include "proto/device/watch.h"
#include "proto/figure/publication.h"
#include "proto/ident/ident.h"
#include "proto/wire/unpack.h"
#include "store/derived/tally.h"

/* Devices in one question: a hub works for a hundredth of a second, and others do not wait long. */
#define DEVICES_ASKED 128
/* Each answer is joined with all that is held, so more devices are asked for in larger parts. */
#define PARTS_MAX 8
/* Joining so many entries takes about 5 ms. More are left to the worker thread. */
#define ENTRIES_HERE_MAX 1000

/* The answer of one hub to a lookup. */
struct hub_part {
	struct hub_answer told;
	struct fault fault; /* why it is not proved */
	unsigned entries;
	char left_out[REFERENCE_MAX]; /* an entry that it lacks although the hub knows it; or "" */
};

struct joining {
	struct queries *queries;
	Trac__Reply *here;        /* owned; what this node answers */
	Trac__Reply *held;        /* owned; the same with what hubs have added so far */
	Trac__ProvedLog *members; /* in here: the member log */
	Trac__ProvedLog head;     /* the same without entries, which the registry has */
	bool client_has_members;  /* The reply then needs only that head. */
	struct values asked;      /* of a lookup, part by part */
	unsigned first, last;     /* the part that is being asked for */
	bool sent_here;           /* devices on their way to this node are asked for */
	bool of_donor;            /* all devices of a donor are asked for */
	bool only_known;          /* hubs tell of the devices that are known here, not which
	                                * others a lot or donor has */
	unsigned hub_count;       /* that answered each part */
	unsigned refusals;        /* answers of hubs that were useless */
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

static void compare_hubs(struct queries *self, const struct hub_answer *a,
			 const struct hub_answer *b)
{
	const Trac__IndicatorReply *x = figures_of(a), *y = figures_of(b);
	struct fault f;
	if (!x || !y || x->rules != y->rules || !same_horizon(x, y) || same_figures(x, y))
		return;
	fault_set(&f, FAULT_UNPROVED,
		  "hubs %s and %s give different counts for the same events, "
		  "so one of them is faulty or dishonest. Notify the administrators of both",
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
static bool joined_figures(struct queries *self, const Trac__Reply *held,
			   const struct hub_answer *told, unsigned count, struct buffer *b)
{
	const struct hub_answer *best = NULL;
	Trac__Asked asked = TRAC__ASKED__INIT;
	Trac__Reply reply = *held;
	char *hub;
	for (unsigned i = 0; i < count; i++) {
		if (figures_of(&told[i])
		    && (!best || is_better(figures_of(&told[i]), figures_of(best))))
			best = &told[i];
	}
	if (!best)
		return false;
	if (count > 1)
		compare_hubs(self, &told[0], &told[1]);
	hub = (char *)best->hub;
	asked.n_hub = 1;
	asked.hub = &hub;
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

static void joined_search(const Trac__Reply *held, const struct hub_answer *told, unsigned count,
			  struct buffer *b)
{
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
	reply.search = &search;
	reply.asked = &asked;
	reply_write(&reply, b);
}

/* --- attestations are passed on: trac verifies them against its bundle --- */

/* One more than are needed, so that two hubs can be preferred to the authority. */
#define ATTESTERS_ASKED (ATTESTATIONS_MAX + 1)

/* answered: the number of hubs that sent any answer, including a refusal. */
static void joined_attestations(const struct queries *self, const struct hub_answer *told,
				unsigned count, unsigned answered, struct buffer *b)
{
	Trac__AttestReply all = TRAC__ATTEST_REPLY__INIT;
	ProtobufCBinaryData text[HUBS_TRIED_MAX];
	const ProtobufCBinaryData *of_authority = NULL;
	uint32_t link[ATTESTATIONS_MAX];
	all.attestation = text;
	all.has_later = true;
	all.later = answered
		    < core_hubs(replication_core(self->replication), link, ATTESTATIONS_MAX);
	for (unsigned i = 0; i < count; i++) {
		const Trac__AttestReply *r = told[i].reply->reply->attest;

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
	reply_body(TRAC__REPLY__BODY_ATTEST, &all, b);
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

/* --- lookups. A function with a transaction is the work of a task (daemon/ledger/read_task.c)
 * --- */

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
		fault_set(f, FAULT_FULL, "not enough memory for the answer of a hub");
	else if (is_read)
		rc = bundle_open_among(out, bytes, self->registry, f);
	else
		rc = bundle_open(out, bytes, self->settings->authority.key, f);
	buffer_clear(&b);
	return rc;
}

/* An answer that names a member whom this node does not know yet is no lie. */
static void report_false(struct queries *self, const struct hub_answer *told, struct fault *f)
{
	if (told->reply->members_size > registry_size(self->registry)) {
		log_line(LOG_NOTE, "hub %s has a newer member log than this node: %s", told->hub,
			 f->text);
		return;
	}
	fault_prefix(f, "the answer of hub %s failed verification and was ignored", told->hub);
	alert_incident(self->runtime, f);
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

/* Lists the identifiers in the answers of hubs that lack events of this node. */
static void find_named(void *ctx, struct ledger *ledger, struct txn *t)
{
	struct joining *j = ctx;
	struct queries view = query_view(j->queries, ledger);
	struct queries *self = &view;
	struct opened_bundle opened;
	struct fault ignored; /* join_parts() finds it again */
	(void)t;
	for (const struct hub_part *p = j->part; p < j->part + j->part_count; p++) {
		if (p->told.reply->your_size >= self->own->size + self->own->holding_size
		    || open_part(j, self, p->told.reply->reply->bundle, &opened, &ignored) < 0)
			continue;
		event_values(opened.message, &j->named);
		bundle_clear(&opened);
	}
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
	part[parts++] = (struct join_part){ &opened[0], NULL };
	for (struct hub_part *p = j->part; p < j->part + j->part_count; p++) {
		if (open_part(j, self, p->told.reply->reply->bundle, &opened[parts], &f) < 0) {
			p->fault = f;
			continue;
		}
		p->entries = opened[parts].count;
		part[parts] = (struct join_part){ &opened[parts], p->told.hub };
		parts++;
	}
	if (look_again(j, self, t, &opened[parts])) {
		part[parts] = (struct join_part){ &opened[parts], NULL };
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
	j->joined = unpack(&trac__reply__descriptor, (struct span){ b.data, b.used }, UNPACK_STRICT,
			   &f);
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
	};
	struct joined_bundle joined = { .log = NULL };
	struct fault f = { 0 };
	if (parts > 0 && bundle_join(&joined, &q, &f) == 0)
		copy_joined(j, &joined);
	joined_clear(&joined);
	for (unsigned i = 0; i < parts; i++)
		bundle_clear(&opened[i]);
}

/* Reports answers that are not proved. true: other hubs are asked in their place. */
static bool replace_false(struct joining *j)
{
	bool more = false;
	for (struct hub_part *p = j->part; p < j->part + j->part_count; p++) {
		if (!p->fault.code)
			continue;
		report_false(j->queries, &p->told, &p->fault);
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
	reply.asked = &asked;
	reply_write(&reply, &j->reply);
}

/* --- questions --- */

static asker_done on_answers;

static bool ask_lookup(struct joining *j, Trac__LookupRequest *lookup)
{
	Trac__Request request = TRAC__REQUEST__INIT;
	request.body_case = TRAC__REQUEST__BODY_LOOKUP;
	request.lookup = lookup;
	return replication_ask(j->queries->replication, &request, HUBS_ASKED, on_answers, j);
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
	j->of_donor = q->has_scope && q->scope == TRAC__LOOKUP_SCOPE__LOOKUP_DONOR && q->query
		      && query_may_send_donor(q->query) && ask_lookup(j, &lookup);
	return j->of_donor;
}

/* Hubs of an older version do not say which devices a donor gave. */
static bool ask_known_instead(struct joining *j)
{
	Trac__LookupRequest q = TRAC__LOOKUP_REQUEST__INIT;
	q.has_scope = true;
	q.scope = TRAC__LOOKUP_SCOPE__LOOKUP_DONOR;
	if (!j->of_donor || j->hub_count > 0)
		return false;
	j->of_donor = false;
	return ask_known(j, &q);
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
		*more |= replication_ask_another(j->queries->replication, j, told[i].hub);
	}
	return answers;
}

static size_t count_entries(const Trac__Bundle *b)
{
	size_t count = 0;
	for (size_t i = 0; i < b->n_log; i++)
		count += b->log[i]->n_entry;
	return count;
}

static void run_task(struct joining *j, struct read_task task)
{
	size_t entries = count_entries(j->held->bundle);
	for (unsigned i = 0; i < j->part_count; i++)
		entries += count_entries(j->part[i].told.reply->reply->bundle);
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
	const bool more = replace_false(j);
	(void)failure;
	if (!more)
		keep_joined(j);
	unpack_free(j->joined);
	j->joined = NULL;
	values_clear(&j->named);
	j->part_count = 0;
	replication_release_answers(j->queries->replication, j);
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
	count = keep_answers(j, all, count, told, &more);
	if (more)
		return;
	if (j->held->body_case == TRAC__REPLY__BODY_BUNDLE) {
		join_lookup(j, told, count);
		return;
	}
	if (j->held->body_case == TRAC__REPLY__BODY_SEARCH)
		joined_search(j->held, told, count, &j->reply);
	else if (j->held->body_case == TRAC__REPLY__BODY_ATTEST)
		joined_attestations(j->queries, told, count, count + j->refusals, &j->reply);
	else if (!joined_figures(j->queries, j->held, told, count, &j->reply))
		query_refuse_without_hubs(j->queries, &j->reply);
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
	return !q->search->inside && query_may_send_text(text)
	       && replication_ask(j->queries->replication, q, 1, on_answers, j);
}

bool joined_is_possible(const struct queries *self, const Trac__Request *q)
{
	uint32_t hub;
	return (self->own->keeps_own_scope || q->body_case == TRAC__REQUEST__BODY_ATTEST)
	       && core_hubs(replication_core(self->replication), &hub, 1) > 0;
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
		j->members = here->bundle->members;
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

void query_refuse_without_hubs(const struct queries *self, struct buffer *b)
{
	struct fault f;
	fault_set(&f, FAULT_UNAVAILABLE,
		  "the indicators of other members are not available: this "
		  "node does not store all logs, and no hub supplied the "
		  "results. Run the command on a hub, or add --member %s to "
		  "see only this node's indicators",
		  self->settings->member);
	reply_refusal(&f, b);
}
