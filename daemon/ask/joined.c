/* Joins what is held here with the answers of hubs. */
#include "daemon/ask/joined.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "daemon/ask/asker.h"
#include "daemon/ask/question.h"
#include "daemon/gossip/scope.h"
#include "daemon/hooks.h"
#include "daemon/host/alerts.h"
#include "daemon/host/log.h"
#include "daemon/process/reply.h"
#include "proto/bundle/attestation.h"
#include "proto/bundle/bundle_join.h"
#include "proto/device/watch.h"
#include "proto/ident/ident.h"
#include "proto/wire/unpack.h"

/* Devices in one question: a hub works for a hundredth of a second, and others do not wait long. */
#define DEVICES_ASKED 128

struct joining {
	struct node *node;
	Trac__Reply *here;             /* owned; what this node answers */
	Trac__Reply *held;             /* owned; the same with what hubs have added so far */
	Trac__ProvedLog *members;      /* in here: the member log */
	Trac__ProvedLog head;          /* the same without entries, which the registry has */
	struct values asked;           /* of a lookup, part by part */
	unsigned first, last;          /* the part that is being asked for */
	bool sent_here;                /* devices on their way to this node are asked for */
	bool of_donor;                 /* all devices of a donor are asked for */
	bool only_known;               /* hubs tell of the devices that are known here, not which
	                                * others a lot or donor has */
	unsigned hub_count;            /* that answered each part */
	unsigned refusals;             /* answers of hubs that were useless */
	char hub[HUBS_TRIED_MAX][MEMBER_NAME_MAX + 1];
	joined_done *done;
	void *ctx;
};

/* --- figures come from one hub whole: sums of several nodes would count events twice --- */

static const Trac__IndicatorReply *figures_of(const struct told *t)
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
		if (a->horizon[i]->held != b->horizon[i]->held ||
		    strcmp(a->horizon[i]->origin, b->horizon[i]->origin))
			return false;
	}
	return a->n_horizon == b->n_horizon;
}

static bool same_figures(const Trac__IndicatorReply *a, const Trac__IndicatorReply *b)
{
	for (size_t i = 0; i < a->n_figure && a->n_figure == b->n_figure; i++) {
		if (a->figure[i]->numerator != b->figure[i]->numerator ||
		    a->figure[i]->denominator != b->figure[i]->denominator)
			return false;
	}
	return a->n_figure == b->n_figure;
}

static void compare_hubs(struct node *n, const struct told *a, const struct told *b)
{
	const Trac__IndicatorReply *x = figures_of(a), *y = figures_of(b);
	struct fault f;
	if (!x || !y || !same_horizon(x, y) || same_figures(x, y))
		return;
	fault_set(&f, FAULT_UNPROVED, "hubs %s and %s count the same events differently: tell "
		  "both, one of them is faulty or lies", a->hub, b->hub);
	node_tell(n, &f);
}

/* Writes the packed reply to b: the figures of the hub that has counted most. false: none has
 * answered. Two hubs that counted the same events must agree; else the operator is told. */
static bool joined_figures(struct node *n, const Trac__Reply *held, const struct told *told,
		    unsigned count, struct buffer *b)
{
	const struct told *best = NULL;
	Trac__Asked asked = TRAC__ASKED__INIT;
	Trac__Reply reply = *held;
	char *hub;
	for (unsigned i = 0; i < count; i++) {
		if (figures_of(&told[i]) &&
		    (!best || counted(figures_of(&told[i])) > counted(figures_of(best))))
			best = &told[i];
	}
	if (!best)
		return false;
	if (count > 1)
		compare_hubs(n, &told[0], &told[1]);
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
		if ((!end || compare_values(out->value[i], end) <= 0) &&
		    (kept == 0 || strcmp(out->value[i], out->value[kept - 1])))
			out->value[kept++] = out->value[i];
	}
	out->has_more = true;
	out->more = end || kept == SEARCH_VALUES_MAX;
	out->n_value = kept;
}

static void joined_search(const Trac__Reply *held, const struct told *told, unsigned count,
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
static void joined_attestations(const struct node *n, const struct told *told, unsigned count,
				unsigned answered, struct buffer *b)
{
	Trac__AttestReply all = TRAC__ATTEST_REPLY__INIT;
	ProtobufCBinaryData text[HUBS_TRIED_MAX];
	const ProtobufCBinaryData *of_authority = NULL;
	uint32_t link[ATTESTATIONS_MAX];
	all.attestation = text;
	all.has_later = true;
	all.later = answered < core_hubs(n->core, link, ATTESTATIONS_MAX);
	for (unsigned i = 0; i < count; i++) {
		const Trac__AttestReply *r = told[i].reply->reply->attest;

		all.later |= r->later;
		if (r->n_attestation != 1 || r->attestation->len > ATTESTATIONS_BYTES_MAX)
			continue;
		if (!strcmp(told[i].hub, registry_member(n->registry, 0)->name))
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
	if (j->held != j->here)
		unpack_free(j->held);
	unpack_free(j->here);
	free(j);
}

void joined_cancel(struct joining *j)
{
	if (!j)
		return;
	asker_cancel(j->node, j);
	joining_free(j);
}

/* --- lookups --- */

/* Opens the bundle of a hub, or that of this node. Both come without the member log. */
static int open_part(const struct joining *j, Trac__Bundle *bundle, struct opened_bundle *out,
		     struct fault *f)
{
	const struct node *n = j->node;
	/* reading it once more takes longer than all else, and is due only if it has grown since */
	const bool is_read = j->members->n_entry == registry_size(n->registry);
	struct buffer b;
	struct span bytes;
	int rc;
	buffer_init(&b, BUNDLE_WIDE_BYTES_MAX);
	bundle->members = is_read ? (Trac__ProvedLog *)&j->head : j->members;
	pack(bundle, &b);
	bytes = (struct span){ b.data, b.used };
	if (b.failed)
		rc = fault_set(f, FAULT_FULL, "no memory for the answer of a hub");
	else if (is_read)
		rc = bundle_open_among(out, bytes, n->registry, f);
	else
		rc = bundle_open(out, bytes, n->settings.authority.key, f);
	buffer_clear(&b);
	return rc;
}

/* An answer that names a member whom this node does not know yet is no lie. */
static void tell_false(struct node *n, const struct told *told, struct fault *f)
{
	if (told->reply->members_size > registry_size(n->registry)) {
		log_line(LOG_NOTE, "hub %s knows newer members: %s", told->hub, f->text);
		return;
	}
	fault_prefix(f, "hub %s answered what is not proved, and was not believed", told->hub);
	node_tell(n, f);
}

static void tell_left_out(struct node *n, const char *hub, const struct proved_entry *e)
{
	char reference[REFERENCE_MAX];
	struct fault f;
	fault_set(&f, FAULT_UNPROVED, "hub %s left out event %s, which it knows, when it was asked "
		  "for the device: tell the authority", hub, bundle_reference(e, reference));
	node_tell(n, &f);
}

/* Looks here for what hubs named: an event that they do not have yet may be about a disk of which
 * only they know that it is in the device. The result is freed by the caller; NULL: none. */
static Trac__Reply *look_again(const struct joining *j, const struct values *named)
{
	Trac__LookupRequest lookup = TRAC__LOOKUP_REQUEST__INIT;
	Trac__Request request = TRAC__REQUEST__INIT;
	Trac__Reply *reply = NULL;
	struct buffer b;
	struct fault f;
	lookup.has_scope = true;
	lookup.scope = TRAC__LOOKUP_SCOPE__LOOKUP_LIST;
	lookup.n_device = named->count < LOOKUP_LIST_MAX ? named->count : LOOKUP_LIST_MAX;
	lookup.device = named->value;
	request.body_case = TRAC__REQUEST__BODY_LOOKUP;
	request.lookup = &lookup;
	buffer_init(&b, BUNDLE_WIDE_BYTES_MAX);
	if (named->count > 0) {
		j->node->hooks->answer(j->node, &request, &b);
		reply = unpack(&trac__reply__descriptor, (struct span){ b.data, b.used },
			       UNPACK_STRICT, &f);
	}
	buffer_clear(&b);
	return reply;
}

/* Opens what was told and is proved. Returns the number of parts; the first is our own, and perhaps
 * the last. *more: other hubs are asked in the place of those that did not answer the question. */
static unsigned open_parts(const struct joining *j, const struct told *told, unsigned count,
			   struct opened_bundle *opened, struct join_part *part, bool *more)
{
	struct values named = { 0 };
	struct fault f = { 0 };
	Trac__Reply *here;
	unsigned parts = 0;
	if (open_part(j, j->held->bundle, &opened[0], &f) < 0) {
		log_line(LOG_BUG, "own answer: %s", f.text);
		return 0;
	}
	part[parts++] = (struct join_part){ &opened[0], NULL };
	for (unsigned i = 0; i < count; i++) {
		if (open_part(j, told[i].reply->reply->bundle, &opened[parts], &f) < 0) {
			tell_false(j->node, &told[i], &f);
			*more |= asker_replace(j->node, j, told[i].hub);
			continue;
		}
		if (told[i].reply->your_size < j->node->own_held + j->node->aside_held)
			event_values(opened[parts].message, &named);
		part[parts] = (struct join_part){ &opened[parts], told[i].hub };
		parts++;
	}
	here = look_again(j, &named);
	if (here && here->bundle && open_part(j, here->bundle, &opened[parts], &f) == 0) {
		part[parts] = (struct join_part){ &opened[parts], NULL };
		parts++;
	}
	unpack_free(here);
	values_clear(&named);
	return parts;
}

/* Members that recorded something about a device of this node are its partners. ours: one of the
 * devices is on its way here. */
static void follow_authors(struct node *n, const Trac__Bundle *b, bool ours)
{
	const struct member *us = registry_by_name(n->registry, n->settings.member);
	const struct member *author[LOGS_MAX];
	size_t count = 0;
	for (size_t i = 0; i < b->n_log; i++) {
		const struct closed_log *closed;
		struct log_id id;

		log_id_of(b->log[i]->origin, &id);
		author[count] = registry_author(n->registry, &id, &closed);
		ours |= us && author[count] == us;
		count += author[count] != NULL;
	}
	for (size_t i = 0; ours && i < count; i++)
		scope_follow(n, author[i]);
}

/* Remembers who answered; only who answered each part counts. A hub that has nothing where another
 * one has something confirms nothing. */
static void note_hubs(struct joining *j, const struct join_part *part, unsigned parts)
{
	char hub[HUBS_TRIED_MAX][MEMBER_NAME_MAX + 1];
	unsigned count = 0;
	bool any = false;
	for (unsigned i = 1; i < parts; i++)
		any |= part[i].hub && part[i].bundle->count > 0;
	for (unsigned i = 1; i < parts && part[i].hub; i++) {
		if (any && part[i].bundle->count == 0)
			log_line(LOG_NOTE, "hub %s has nothing of what was asked, and another one "
				 "has", part[i].hub);
		else
			snprintf(hub[count++], sizeof *hub, "%s", part[i].hub);
	}
	if (j->first > 0 && j->hub_count < count)
		return;
	j->hub_count = count;
	memcpy(j->hub, hub, sizeof hub);
}

/* Makes the joined bundle what is held, for the next part and for the answer. */
static void keep_joined(struct joining *j, const struct joined_bundle *joined)
{
	Trac__Reply reply = *j->held, *next;
	struct buffer b;
	struct fault f;
	buffer_init(&b, BUNDLE_WIDE_BYTES_MAX);
	reply.bundle = (Trac__Bundle *)&joined->bundle;
	reply_write(&reply, &b);
	next = unpack(&trac__reply__descriptor, (struct span){ b.data, b.used }, UNPACK_STRICT, &f);
	buffer_clear(&b);
	if (!next)
		return;
	if (j->held != j->here)
		unpack_free(j->held);
	j->held = next;
}

/* false: more hubs are asked first. */
static bool join_lookup(struct joining *j, const struct told *told, unsigned count)
{
	struct opened_bundle opened[JOIN_PARTS_MAX];
	struct join_part part[JOIN_PARTS_MAX];
	bool more = false;
	const unsigned parts = open_parts(j, told, count, opened, part, &more);
	const struct join_question q = {
		.part = part, .count = parts,
		.value = j->asked.value + j->first, .value_count = j->last - j->first,
	};
	struct joined_bundle joined = { .log = NULL };
	struct fault f = { 0 };
	if (!more && parts > 0 && bundle_join(&joined, &q, &f) == 0) {
		note_hubs(j, part, parts);
		if (!j->of_donor)
			follow_authors(j->node, &joined.bundle, j->sent_here);
		for (unsigned i = 1; i < parts; i++) {
			if (joined.left_out[i])
				tell_left_out(j->node, part[i].hub, joined.left_out[i]);
		}
		keep_joined(j, &joined);
	}
	joined_clear(&joined);
	for (unsigned i = 0; i < parts; i++)
		bundle_clear(&opened[i]);
	return !more;
}

static void write_joined(const struct joining *j, struct buffer *b)
{
	Trac__Reply reply = *j->held;
	Trac__Asked asked = TRAC__ASKED__INIT;
	reply.bundle->members = j->members;
	char *hub[HUBS_TRIED_MAX];
	for (unsigned i = 0; i < j->hub_count; i++)
		hub[asked.n_hub++] = (char *)j->hub[i];
	asked.hub = hub;
	asked.has_kept = asked.kept = j->only_known;
	reply.asked = &asked;
	reply_write(&reply, b);
}

/* --- questions --- */

static asker_done on_told;

static bool ask_lookup(struct joining *j, Trac__LookupRequest *lookup)
{
	Trac__Request request = TRAC__REQUEST__INIT;
	request.body_case = TRAC__REQUEST__BODY_LOOKUP;
	request.lookup = lookup;
	return asker_ask(j->node, &request, HUBS_ASKED, on_told, j);
}

/* Asks hubs for the next devices. */
static bool ask_part(struct joining *j)
{
	Trac__LookupRequest lookup = TRAC__LOOKUP_REQUEST__INIT;
	const unsigned left = j->asked.count - j->last;
	j->first = j->last;
	j->last += left < DEVICES_ASKED ? left : DEVICES_ASKED;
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
	lookup.recipient = j->node->settings.member;
	j->sent_here = true;
	return q->query && watch_by_name(q->query) == WATCH_LIMBO && !q->recipient &&
	       ask_lookup(j, &lookup);
}

/* Asks for the devices in what is held here. */
static bool ask_known(struct joining *j, const Trac__LookupRequest *q)
{
	const Trac__LookupScope scope = q->has_scope ? q->scope : 0;
	j->only_known = scope == TRAC__LOOKUP_SCOPE__LOOKUP_LOT ||
			scope == TRAC__LOOKUP_SCOPE__LOOKUP_DONOR;
	return lookup_values(q, j->held->bundle, &j->asked) == 0 && j->asked.count > 0 &&
	       ask_part(j);
}

static bool ask_donor(struct joining *j, const Trac__LookupRequest *q)
{
	Trac__LookupRequest lookup = *q;
	j->of_donor = q->has_scope && q->scope == TRAC__LOOKUP_SCOPE__LOOKUP_DONOR && q->query &&
		      donor_travels(q->query) && ask_lookup(j, &lookup);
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
static unsigned keep_answers(struct joining *j, const struct told *told, unsigned count,
			     struct told *kept, bool *more)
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
		*more |= asker_replace(j->node, j, told[i].hub);
	}
	return answers;
}

static void on_told(void *ctx, const struct told *all, unsigned count)
{
	struct joining *j = ctx;
	struct told told[HUBS_TRIED_MAX];
	struct buffer b;
	bool more = false;
	count = keep_answers(j, all, count, told, &more);
	if (more)
		return;
	buffer_init(&b, BUNDLE_WIDE_BYTES_MAX);
	if (j->held->body_case == TRAC__REPLY__BODY_SEARCH) {
		joined_search(j->held, told, count, &b);
	} else if (j->held->body_case == TRAC__REPLY__BODY_ATTEST) {
		joined_attestations(j->node, told, count, count + j->refusals, &b);
	} else if (j->held->body_case == TRAC__REPLY__BODY_INDICATORS) {
		if (!joined_figures(j->node, j->held, told, count, &b))
			joined_refuse(j->node, &b);
	} else {
		if (!join_lookup(j, told, count))
			return;
		if (ask_known_instead(j) ||
		    (j->last < j->asked.count && j->hub_count > 0 && ask_part(j)))
			return;
		if (j->last < j->asked.count)
			j->hub_count = 0;
		write_joined(j, &b);
	}
	j->done(j->ctx, (struct span){ b.data, b.used });
	buffer_clear(&b);
	joining_free(j);
}

static bool ask_hubs(struct joining *j, const Trac__Request *q)
{
	const char *text;
	if (j->held->refusal)
		return false;
	if (q->body_case == TRAC__REQUEST__BODY_ATTEST)
		return asker_ask(j->node, q, ATTESTERS_ASKED, on_told, j);
	if (q->body_case == TRAC__REQUEST__BODY_LOOKUP && !j->held->asked)
		return false;      /* nobody else has to be asked */
	if (q->body_case == TRAC__REQUEST__BODY_LOOKUP && q->lookup->has_scope &&
	    q->lookup->scope == TRAC__LOOKUP_SCOPE__LOOKUP_WATCH)
		return ask_sent_here(j, q->lookup);
	if (q->body_case == TRAC__REQUEST__BODY_LOOKUP)
		return !q->lookup->here && (ask_donor(j, q->lookup) || ask_known(j, q->lookup));
	if (q->body_case == TRAC__REQUEST__BODY_INDICATORS)
		return !q->indicators->recompute && !q->indicators->structure &&
		       asker_ask(j->node, q, HUBS_ASKED, on_told, j);
	if (q->body_case != TRAC__REQUEST__BODY_SEARCH)
		return false;
	text = q->search->text ? q->search->text : "";
	return !q->search->inside && is_identifier_like(text) &&
	       asker_ask(j->node, q, 1, on_told, j);
}

struct joining *joined_ask(struct node *n, const Trac__Request *q, struct span held,
			   joined_done *done, void *ctx)
{
	const bool needs_hubs = n->own_scope || q->body_case == TRAC__REQUEST__BODY_ATTEST;
	struct joining *j = needs_hubs ? calloc(1, sizeof *j) : NULL;
	struct fault f;
	if (!j)
		return NULL;
	*j = (struct joining){ .node = n, .done = done, .ctx = ctx };
	j->held = j->here = unpack(&trac__reply__descriptor, held, UNPACK_STRICT, &f);
	if (j->here && j->here->body_case == TRAC__REPLY__BODY_BUNDLE) {
		j->members = j->here->bundle->members;
		j->head = *j->members;
		j->head.n_entry = 0;
	}
	if (j->here && ask_hubs(j, q))
		return j;
	joining_free(j);
	return NULL;
}

bool joined_is_missed(const struct node *n, const Trac__Request *q)
{
	const Trac__Request__BodyCase body = q->body_case;
	if (!n->own_scope)
		return false;
	if (body == TRAC__REQUEST__BODY_INDICATORS)
		return !q->indicators->structure;
	if (body == TRAC__REQUEST__BODY_EXPLAIN)
		return !q->explain->here && (!q->explain->asked || !q->explain->asked->structure ||
					     q->explain->asked->n_figure == 0);
	return body == TRAC__REQUEST__BODY_HORIZON || body == TRAC__REQUEST__BODY_DIFFERENCE ||
	       body == TRAC__REQUEST__BODY_SIGN_PUBLICATION;
}

void joined_refuse(const struct node *n, struct buffer *b)
{
	struct fault f;
	fault_set(&f, FAULT_UNAVAILABLE, "this node holds only what concerns it, and no hub tells "
		  "it this of the others: ask at a hub, or for its own figures with --member %s",
		  n->settings.member);
	reply_refusal(&f, b);
}
