/*
 * Questions of other nodes to this hub: devices by their identifiers, values, figures. Nothing that
 * is asked is logged or stored. A member gets at most 5 % of the hub's time, so that a script at
 * one workshop keeps nobody else waiting.
 */
#include <stdlib.h>
#include <string.h>

#include "daemon/common/clock.h"
#include "daemon/server/internal.h"
#include "proto/note/answer.h"
#include "proto/wire/unpack.h"

/* Processor time that a member may use: 50 of each 1,000 microseconds, and so much at once. */
#define SHARE_US_A_MS 50
#define SHARE_MOST_US 1000000
/* Answers of several pieces are kept until the last one is fetched, for so long at most. */
#define KEPT_MAX 16
#define KEPT_MS 10000

struct share {
	int64_t left_us, filled_ms;
};

/* An answer of which pieces are still to be fetched. */
struct kept {
	uint32_t link;
	uint64_t nonce;
	int64_t until_ms;
	struct buffer answer;
};

struct hub_work {
	struct share share[MEMBERS_MAX]; /* by place in the registry */
	struct kept kept[KEPT_MAX];
	unsigned next;
};

void hub_answers_destroy(struct server *self)
{
	for (unsigned i = 0; self->hub_work && i < KEPT_MAX; i++)
		buffer_clear(&self->hub_work->kept[i].answer);
	free(self->hub_work);
	self->hub_work = NULL;
}

/* --- the share of a member --- */

static struct share *share_of(struct server *self, const struct member *m)
{
	struct share *s = &self->hub_work->share[m - registry_member(self->registry, 0)];
	const int64_t now_ms = clock_mono_ms(), passed_ms = now_ms - s->filled_ms;
	const bool full = !s->filled_ms || passed_ms > SHARE_MOST_US / SHARE_US_A_MS;
	s->left_us = full ? SHARE_MOST_US : s->left_us + passed_ms * SHARE_US_A_MS;
	if (s->left_us > SHARE_MOST_US)
		s->left_us = SHARE_MOST_US;
	s->filled_ms = now_ms;
	return s;
}

/* --- making an answer --- */

struct hub_reply_to {
	const struct member *asker;
	struct buffer *out;
	Trac__HubReply *reply;
};

static void write_hub_reply(const struct hub_reply_to *to, Trac__Reply *reply)
{
	to->reply->reply = reply;
	pack(to->reply, to->out);
	to->reply->reply = NULL;
}

/* The other side has the member log. */
static void take_bundle(void *ctx, Trac__Bundle *bundle)
{
	Trac__Reply reply = TRAC__REPLY__INIT;
	bundle->members = NULL;
	reply.body_case = TRAC__REPLY__BODY_BUNDLE;
	reply.bundle = bundle;
	write_hub_reply(ctx, &reply);
}

/* Devices that are named, on their way to a member, or of a donor. */
static bool is_of_devices(const Trac__LookupRequest *q)
{
	return !q->has_scope || q->scope == TRAC__LOOKUP_SCOPE__LOOKUP_DEVICE
	       || q->scope == TRAC__LOOKUP_SCOPE__LOOKUP_LIST
	       || (q->scope == TRAC__LOOKUP_SCOPE__LOOKUP_WATCH && q->recipient)
	       || (q->scope == TRAC__LOOKUP_SCOPE__LOOKUP_DONOR && q->query
		   && query_may_send_donor(q->query));
}

/* Answers as trac would be answered here. */
static void answer_like_trac(struct server *self, const Trac__Request *q,
			     const struct hub_reply_to *to)
{
	struct buffer b;
	struct fault f;
	buffer_init(&b, ANSWER_BYTES_MAX);
	if (q->body_case == TRAC__REQUEST__BODY_INDICATORS)
		indicators_answer_member(self->indicators, q->indicators, to->asker, &b);
	else if (q->body_case == TRAC__REQUEST__BODY_ATTEST)
		query_attest(self->queries, q->attest, &b);
	else if (q->body_case == TRAC__REQUEST__BODY_HORIZON)
		indicators_answer_households(self->indicators, &b);
	else if (q->body_case == TRAC__REQUEST__BODY_LISTINGS)
		partners_exchange_listings(self->partners, q->listings, to->asker, &b);
	else
		requests_answer(self, q, &b);
	Trac__Reply *reply = unpack(&trac__reply__descriptor, (struct span){ b.data, b.used },
				    UNPACK_STRICT, &f);
	if (reply)
		write_hub_reply(to, reply);
	unpack_free(reply);
	buffer_clear(&b);
}

static void refuse_question(const struct fault *f, const struct hub_reply_to *to)
{
	Trac__Reply reply = TRAC__REPLY__INIT;
	Trac__Refusal refusal;
	reply_fill_refusal(f, &refusal);
	reply.refusal = &refusal;
	write_hub_reply(to, &reply);
}

static void answer_question(struct server *self, const Trac__Request *q, struct hub_reply_to *to)
{
	struct fault f = { 0 };
	if (q->body_case == TRAC__REQUEST__BODY_SEARCH
	    || q->body_case == TRAC__REQUEST__BODY_MEMBERS
	    || q->body_case == TRAC__REQUEST__BODY_CONFIRM
	    || q->body_case == TRAC__REQUEST__BODY_HOLDERS
	    || q->body_case == TRAC__REQUEST__BODY_SHOW
	    || q->body_case == TRAC__REQUEST__BODY_PARTNERS
	    || q->body_case == TRAC__REQUEST__BODY_LISTINGS
	    || (q->body_case == TRAC__REQUEST__BODY_HORIZON && q->horizon->households
		&& to->asker->role != TRAC__ROLE__WORKSHOP)
	    || q->body_case == TRAC__REQUEST__BODY_ATTEST
	    || (q->body_case == TRAC__REQUEST__BODY_INDICATORS && !q->indicators->recompute
		&& !q->indicators->has_at && !q->indicators->agreement))
		answer_like_trac(self, q, to);
	else if (q->body_case != TRAC__REQUEST__BODY_LOOKUP || !is_of_devices(q->lookup))
		fault_set(&f, FAULT_REFUSED,
			  "a hub answers only requests about devices and "
			  "identifiers");
	else
		query_make_bundle(self->queries, q->lookup, take_bundle, to, &f);
	if (f.code)
		refuse_question(&f, to);
}

/* --- sending it --- */

static void send_piece(struct server *self, uint32_t link, const struct gossip *ask,
		       struct span answer, const uint8_t *signature)
{
	struct gossip g = { .type = GOSSIP_ANSWER };
	const uint64_t left = answer.size - ask->ask.offset;
	g.answer.nonce = ask->ask.nonce;
	g.answer.offset = ask->ask.offset;
	g.answer.total = answer.size;
	g.answer.body.data = answer.data + ask->ask.offset;
	g.answer.body.size = left < ANSWER_PIECE_MAX ? left : ANSWER_PIECE_MAX;
	if (signature)
		memcpy(g.answer.signature, signature, sizeof g.answer.signature);
	replication_send(self->replication, link, &g);
}

static void send_busy(struct server *self, uint32_t link, uint64_t nonce)
{
	const struct gossip g = { .type = GOSSIP_ANSWER, .answer = { .nonce = nonce } };
	replication_send(self->replication, link, &g);
}

static void send_first(struct server *self, uint32_t link, const struct gossip *ask,
		       const struct member *asker)
{
	struct answered is = {
		.network = self->settings->network,
		.hub = self->settings->member,
		.asker = asker->name,
		.nonce = ask->ask.nonce,
		.question = ask->ask.body,
	};
	uint8_t signature[ANSWER_SIGNATURE_SIZE];
	Trac__HubReply reply = TRAC__HUB_REPLY__INIT;
	struct buffer b;
	struct hub_reply_to to = { asker, &b, &reply };
	struct fault f = { 0 };
	Trac__Request *q = unpack(&trac__request__descriptor, is.question, UNPACK_STRICT, &f);
	buffer_init(&b, ANSWER_BYTES_MAX);
	reply.has_members_size = reply.has_your_size = true;
	reply.members_size = registry_size(self->registry);
	reply.your_size = core_seen(replication_core(self->replication), &asker->log);
	if (q)
		answer_question(self, q, &to);
	else
		refuse_question(&f, &to);
	unpack_free(q);
	is.answer = (struct span){ b.data, b.used };
	if (b.failed || answer_sign(keys_signer(self->keys), &is, signature, &f) < 0)
		send_busy(self, link, ask->ask.nonce);
	else
		send_piece(self, link, ask, is.answer, signature);
	if (b.failed || b.used <= ANSWER_PIECE_MAX) {
		buffer_clear(&b);
		return;
	}
	struct kept *k = &self->hub_work->kept[self->hub_work->next++ % KEPT_MAX];
	buffer_clear(&k->answer);
	*k = (struct kept){ link, ask->ask.nonce, clock_mono_ms() + KEPT_MS, b };
}

/* Sends a further piece, and frees the answer with the last one. */
static void send_next(struct server *self, uint32_t link, const struct gossip *ask)
{
	for (unsigned i = 0; i < KEPT_MAX; i++) {
		struct kept *k = &self->hub_work->kept[i];
		const uint64_t offset = ask->ask.offset;

		if (k->link != link || k->nonce != ask->ask.nonce || offset >= k->answer.used)
			continue;
		send_piece(self, link, ask, (struct span){ k->answer.data, k->answer.used }, NULL);
		k->until_ms = clock_mono_ms() + KEPT_MS;
		if (offset + ANSWER_PIECE_MAX >= k->answer.used)
			buffer_clear(&k->answer);
		return;
	}
	send_busy(self, link, ask->ask.nonce);
}

void hub_answers_take(struct server *self, uint32_t link, const struct gossip *ask)
{
	const struct member *asker = NULL;
	const int64_t began_us = clock_work_us();
	struct core_link l;
	struct share *share;
	for (unsigned i = 0; !asker && core_link(replication_core(self->replication), i, &l); i++)
		asker = l.link == link ? l.member : NULL;
	if (!self->hub_work)
		self->hub_work = calloc(1, sizeof *self->hub_work);
	if (!asker || !self->hub_work)
		return;
	for (unsigned i = 0; i < KEPT_MAX; i++) {
		if (self->hub_work->kept[i].until_ms < clock_mono_ms())
			buffer_clear(&self->hub_work->kept[i].answer);
	}
	share = share_of(self, asker);
	if (share->left_us <= 0)
		send_busy(self, link, ask->ask.nonce);
	else if (ask->ask.offset > 0)
		send_next(self, link, ask);
	else
		send_first(self, link, ask, asker);
	share->left_us -= clock_work_us() - began_us;
}
