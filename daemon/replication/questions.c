/*
 * Questions of this node to hubs. Two hubs are asked at once, because one alone could leave
 * something out. When one has no time, or its answer is useless, the next is asked in its place.
 * After ASK_WAIT_MS one answer is enough, and the silent hub is asked last for a while.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "daemon/common/clock.h"
#include "daemon/common/log.h"
#include "daemon/common/random.h"
#include "daemon/replication/internal.h"
#include "proto/note/answer.h"
#include "proto/wire/unpack.h"

/* A hub that was silent is asked last for so long: it may be starting, or busy. */
#define SILENT_MS 30000
#define SILENT_HUBS 16
/* Reading so much of an answer takes about 5 ms. A longer one is left to the worker thread. */
#define READ_HERE_MAX (2 * 1024 * 1024)

/* One hub that was asked. */
struct hub_asked {
	bool waits;
	uint32_t link;
	uint64_t nonce, total;
	uint64_t members_size, own_size; /* what it had announced when it was asked */
	uint8_t signature[ANSWER_SIGNATURE_SIZE];
	struct buffer got;
	struct hub_answer told;
	bool useless; /* replication_ask_another() */
	/* once the answer is complete: */
	struct question *question;
	struct read_task task;
	Trac__HubReply *read; /* owned */
	struct fault fault;
};

struct question {
	struct question *next;
	struct replication *replication;
	asker_done *done;
	void *ctx;
	struct buffer text;
	unsigned wanted, answered, tried, rounds;
	bool goes_on;   /* a hub was asked in the place of another one */
	unsigned holds; /* users of its answers; while any, done() is not called */
	struct hub_asked hub[HUBS_TRIED_MAX];
	struct job due;
};

struct asker {
	struct question *first;
	uint64_t nonce;
	unsigned turn; /* which hub is asked first; they take turns */
	struct {
		uint32_t link;
		int64_t until_ms;
	} silent[SILENT_HUBS];
	unsigned silent_next;
};

int asker_create(struct replication *self, struct fault *f)
{
	self->asker = calloc(1, sizeof *self->asker);
	if (!self->asker)
		return fault_set(f, FAULT_FULL, "not enough memory to query the hubs");
	return random_fill(&self->asker->nonce, sizeof self->asker->nonce, f);
}

static void question_free(struct question *q)
{
	for (struct question **at = &q->replication->asker->first; *at; at = &(*at)->next) {
		if (*at == q) {
			*at = q->next;
			break;
		}
	}
	for (unsigned i = 0; i < q->tried; i++) {
		ledger_cancel_read(q->replication->ledger, &q->hub[i].task);
		buffer_clear(&q->hub[i].got);
		unpack_free(q->hub[i].read);
		unpack_free((void *)q->hub[i].told.reply);
	}
	job_cancel(&q->due);
	buffer_clear(&q->text);
	free(q);
}

void asker_destroy(struct replication *self)
{
	while (self->asker && self->asker->first)
		question_free(self->asker->first);
	free(self->asker);
	self->asker = NULL;
}

static struct question *question_of(const struct replication *self, const void *ctx)
{
	struct question *q = self->asker ? self->asker->first : NULL;
	while (q && q->ctx != ctx)
		q = q->next;
	return q;
}

void replication_cancel_question(struct replication *self, const void *ctx)
{
	struct question *q = question_of(self, ctx);
	if (q)
		question_free(q);
}

/* --- whom to ask --- */

static bool is_silent(const struct asker *a, uint32_t link)
{
	for (unsigned i = 0; i < SILENT_HUBS; i++) {
		if (a->silent[i].link == link && a->silent[i].until_ms > clock_mono_ms())
			return true;
	}
	return false;
}

static void note_silent(struct asker *a, uint32_t link)
{
	const unsigned at = a->silent_next++ % SILENT_HUBS;
	a->silent[at].link = link;
	a->silent[at].until_ms = clock_mono_ms() + SILENT_MS;
}

static bool was_tried(const struct question *q, uint32_t link)
{
	for (unsigned i = 0; i < q->tried; i++) {
		if (q->hub[i].link == link)
			return true;
	}
	return false;
}

/* The next hub for this question; one that was silent only if there is no other. false: none is
 * left. */
static bool next_hub(const struct question *q, uint32_t *link)
{
	struct asker *a = q->replication->asker;
	uint32_t hub[LINKS_MAX];
	const unsigned count = core_hubs(q->replication->core, hub, LINKS_MAX);
	for (unsigned pass = 0; pass < 2; pass++) {
		for (unsigned i = 0; i < count; i++) {
			*link = hub[(a->turn + i) % count];
			if (!was_tried(q, *link) && (pass == 1 || !is_silent(a, *link)))
				return true;
		}
	}
	return false;
}

static const struct member *member_of(const struct replication *self, uint32_t link,
				      struct core_link *l)
{
	for (unsigned i = 0; core_link(self->core, i, l); i++) {
		if (l->link == link)
			return l->member;
	}
	return NULL;
}

static bool ask_next(struct question *q)
{
	struct replication *self = q->replication;
	struct gossip g = { .type = GOSSIP_ASK };
	struct hub_asked *a = &q->hub[q->tried];
	const struct member *m;
	struct core_link l;
	uint32_t link;
	if (q->tried == HUBS_TRIED_MAX || !next_hub(q, &link))
		return false;
	m = member_of(self, link, &l);
	if (!m)
		return false;
	q->tried++;
	a->waits = true;
	a->link = link;
	a->members_size = l.members_size;
	a->own_size = l.own_size;
	a->nonce = g.ask.nonce = ++self->asker->nonce;
	snprintf(a->told.hub, sizeof a->told.hub, "%s", m->name);
	buffer_init(&a->got, ANSWER_BYTES_MAX);
	g.ask.body = (struct span){ q->text.data, q->text.used };
	replication_send(self, link, &g);
	return true;
}

/* --- the end of a question --- */

static void wait_on(struct question *q)
{
	job_schedule(&q->due, ASK_WAIT_MS);
}

static void question_release(struct question *q)
{
	if (--q->holds > 0)
		return;
	if (q->goes_on)
		wait_on(q);
	else
		question_free(q);
}

void replication_hold_answers(struct replication *self, const void *ctx)
{
	question_of(self, ctx)->holds++;
}

void replication_release_answers(struct replication *self, const void *ctx)
{
	question_release(question_of(self, ctx));
}

static void finish(struct question *q)
{
	struct hub_answer told[HUBS_TRIED_MAX];
	unsigned count = 0;
	if (q->holds > 0)
		return;
	for (unsigned i = 0; i < q->tried; i++) {
		if (q->hub[i].told.reply && !q->hub[i].useless)
			told[count++] = q->hub[i].told;
		if (q->hub[i].waits)
			note_silent(q->replication->asker, q->hub[i].link);
	}
	q->goes_on = false;
	q->holds++;
	job_cancel(&q->due);
	q->done(q->ctx, told, count);
	question_release(q);
}

bool replication_ask_another(struct replication *self, const void *ctx, const char *hub)
{
	struct question *q = question_of(self, ctx);
	for (unsigned i = 0; q && i < q->tried; i++) {
		struct hub_asked *a = &q->hub[i];

		if (!a->told.reply || a->useless || strcmp(a->told.hub, hub))
			continue;
		a->useless = true;
		q->answered--;
		q->goes_on |= ask_next(q);
	}
	return q && q->goes_on;
}

/* One answer is enough by now. Without any, the next hub is asked, too, and all are waited for:
 * when a hub was away, everybody asks at once. */
static void on_due(void *ctx)
{
	struct question *q = ctx;
	if (q->answered > 0 || ++q->rounds == ASK_ROUNDS) {
		finish(q);
		return;
	}
	ask_next(q);
	wait_on(q);
}

static bool is_waiting(const struct question *q)
{
	for (unsigned i = 0; i < q->tried; i++) {
		if (q->hub[i].waits)
			return true;
	}
	return false;
}

/* --- answers --- */

/* Whether the answer is as new as what the hub has said: an old one would hide what came later. */
static int check_new(const struct hub_asked *a, struct fault *f)
{
	const Trac__HubReply *r = a->told.reply;
	if (r->members_size >= a->members_size && r->your_size >= a->own_size)
		return 0;
	return fault_set(f, FAULT_UNPROVED,
			 "the hub's answer was rejected as out of date: it is "
			 "based on fewer log entries than the hub had already "
			 "announced");
}

/* A task (daemon/ledger/read_task.c) that verifies the hub's signature, and unpacks its answer. */
static void read_answer(void *ctx, struct ledger *snapshot, struct txn *t)
{
	struct hub_asked *a = ctx;
	const struct question *q = a->question;
	const struct member *hub = registry_by_name(ledger_registry(snapshot), a->told.hub);
	const struct answered is = {
		.network = ledger_settings(snapshot)->network,
		.hub = a->told.hub,
		.asker = ledger_settings(snapshot)->member,
		.nonce = a->nonce,
		.question = { q->text.data, q->text.used },
		.answer = { a->got.data, a->got.used },
	};
	(void)t;
	if (!hub)
		fault_set(&a->fault, FAULT_ABSENT, "the hub that answered is no longer a member");
	else if (answer_check(&hub->key, &is, a->signature, &a->fault) == 0)
		a->read = unpack(&trac__hub_reply__descriptor, is.answer, UNPACK_KEEP_UNKNOWN,
				 &a->fault);
}

/* The answer of that hub is complete, or there is none. */
static void hub_is_done(struct question *q, struct hub_asked *a, const struct fault *f)
{
	a->waits = false;
	if (f->code) {
		log_line(LOG_NOTE, "hub %s: %s", a->told.hub, f->text);
		unpack_free((void *)a->told.reply);
		a->told.reply = NULL;
		ask_next(q);
	} else {
		q->answered++;
	}
	if (q->answered >= q->wanted || !is_waiting(q))
		finish(q);
}

static void on_read(void *ctx, const struct fault *failure)
{
	struct hub_asked *a = ctx;
	a->told.reply = a->read;
	a->read = NULL;
	if (a->told.reply)
		check_new(a, &a->fault);
	hub_is_done(a->question, a, failure ? failure : &a->fault);
}

static void ask_on(struct question *q, const struct hub_asked *a)
{
	const struct gossip g = {
		.type = GOSSIP_ASK,
		.ask = { .nonce = a->nonce, .offset = a->got.used },
	};
	replication_send(q->replication, a->link, &g);
}

static void take_piece(struct question *q, struct hub_asked *a, const struct gossip *g)
{
	struct fault f = { 0 };
	if (g->answer.offset != a->got.used || (a->total && g->answer.total != a->total))
		return; /* a piece that came twice */
	if (g->answer.total == 0)
		fault_set(&f, FAULT_BUSY, "the hub is too busy to answer this node");
	a->total = g->answer.total;
	if (g->answer.offset == 0)
		memcpy(a->signature, g->answer.signature, sizeof a->signature);
	write_bytes(&a->got, g->answer.body.data, g->answer.body.size);
	if (a->got.failed)
		fault_set(&f, FAULT_FULL, "not enough memory for the hub's answer");
	if (!f.code && a->got.used < a->total) {
		ask_on(q, a);
		return;
	}
	if (f.code) {
		hub_is_done(q, a, &f);
		return;
	}
	a->question = q;
	a->task = (struct read_task){ .work = read_answer, .done = on_read, .ctx = a };
	if (a->got.used > READ_HERE_MAX)
		ledger_queue_read(q->replication->ledger, &a->task);
	else
		ledger_read_here(q->replication->ledger, &a->task);
}

void asker_answer(struct replication *self, uint32_t link, const struct gossip *g)
{
	for (struct question *q = self->asker->first; q; q = q->next) {
		for (unsigned i = 0; i < q->tried; i++) {
			struct hub_asked *a = &q->hub[i];

			if (a->waits && !a->question && a->link == link
			    && a->nonce == g->answer.nonce) {
				take_piece(q, a, g);
				return;
			}
		}
	}
}

bool replication_ask(struct replication *self, const Trac__Request *request, unsigned hubs,
		     asker_done *done, void *ctx)
{
	struct question *q = calloc(1, sizeof *q);
	if (!q)
		return false;
	*q = (struct question){ .replication = self, .done = done, .ctx = ctx, .wanted = hubs };
	buffer_init(&q->text, ASK_BYTES_MAX);
	pack(request, &q->text);
	job_init(&q->due, self->runtime, "wait for hubs", on_due, q);
	q->next = self->asker->first;
	self->asker->first = q;
	for (unsigned i = 0; i < hubs && !q->text.failed; i++)
		ask_next(q);
	self->asker->turn++;
	if (q->tried == 0) {
		question_free(q);
		return false;
	}
	wait_on(q);
	return true;
}
