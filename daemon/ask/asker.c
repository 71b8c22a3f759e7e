/* Sends questions to hubs and gathers the pieces of their answers. */
#include "daemon/ask/asker.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "daemon/host/clock.h"
#include "daemon/host/log.h"
#include "daemon/host/random.h"
#include "daemon/process/transport.h"
#include "daemon/process/worker.h"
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
	uint64_t members_size, own_size;   /* what it had announced when it was asked */
	uint8_t signature[ANSWER_SIGNATURE_SIZE];
	struct buffer got;
	struct told told;
	bool useless;                  /* asker_replace() */
	/* once the answer is complete: */
	struct question *question;
	struct job job;
	Trac__HubReply *read;          /* owned */
	struct fault fault;
};

struct question {
	struct question *next;
	struct node *node;
	asker_done *done;
	void *ctx;
	struct buffer text;
	unsigned wanted, answered, tried, rounds;
	bool goes_on;                  /* a hub was asked in the place of another one */
	unsigned holds;                /* users of its answers; while any, done() is not called */
	struct hub_asked hub[HUBS_TRIED_MAX];
	struct event *due;
};

struct asker {
	struct question *first;
	uint64_t nonce;
	unsigned turn;                 /* which hub is asked first; they take turns */
	struct {
		uint32_t link;
		int64_t until_ms;
	} silent[SILENT_HUBS];
	unsigned silent_next;
};

int asker_create(struct node *n, struct fault *f)
{
	n->asker = calloc(1, sizeof *n->asker);
	if (!n->asker)
		return fault_set(f, FAULT_FULL, "not enough memory to query the hubs");
	return random_fill(&n->asker->nonce, sizeof n->asker->nonce, f);
}

static void question_free(struct question *q)
{
	for (struct question **at = &q->node->asker->first; *at; at = &(*at)->next) {
		if (*at == q) {
			*at = q->next;
			break;
		}
	}
	for (unsigned i = 0; i < q->tried; i++) {
		worker_cancel(q->node, &q->hub[i].job);
		buffer_clear(&q->hub[i].got);
		unpack_free(q->hub[i].read);
		unpack_free((void *)q->hub[i].told.reply);
	}
	if (q->due)
		event_free(q->due);
	buffer_clear(&q->text);
	free(q);
}

void asker_destroy(struct node *n)
{
	while (n->asker && n->asker->first)
		question_free(n->asker->first);
	free(n->asker);
	n->asker = NULL;
}

static struct question *question_of(const struct node *n, const void *ctx)
{
	struct question *q = n->asker ? n->asker->first : NULL;
	while (q && q->ctx != ctx)
		q = q->next;
	return q;
}

void asker_cancel(struct node *n, const void *ctx)
{
	struct question *q = question_of(n, ctx);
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
	struct asker *a = q->node->asker;
	uint32_t hub[LINKS_MAX];
	const unsigned count = core_hubs(q->node->core, hub, LINKS_MAX);
	for (unsigned pass = 0; pass < 2; pass++) {
		for (unsigned i = 0; i < count; i++) {
			*link = hub[(a->turn + i) % count];
			if (!was_tried(q, *link) && (pass == 1 || !is_silent(a, *link)))
				return true;
		}
	}
	return false;
}

static const struct member *member_of(const struct node *n, uint32_t link, struct core_link *l)
{
	for (unsigned i = 0; core_link(n->core, i, l); i++) {
		if (l->link == link)
			return l->member;
	}
	return NULL;
}

static bool ask_next(struct question *q)
{
	struct node *n = q->node;
	struct gossip g = { .type = GOSSIP_ASK };
	struct hub_asked *a = &q->hub[q->tried];
	const struct member *m;
	struct core_link l;
	uint32_t link;
	if (q->tried == HUBS_TRIED_MAX || !next_hub(q, &link))
		return false;
	m = member_of(n, link, &l);
	if (!m)
		return false;
	q->tried++;
	a->waits = true;
	a->link = link;
	a->members_size = l.members_size;
	a->own_size = l.own_size;
	a->nonce = g.ask.nonce = ++n->asker->nonce;
	snprintf(a->told.hub, sizeof a->told.hub, "%s", m->name);
	buffer_init(&a->got, ANSWER_BYTES_MAX);
	g.ask.body = (struct span){ q->text.data, q->text.used };
	transport_send(n, link, &g);
	return true;
}

/* --- the end of a question --- */

static void wait_on(struct question *q)
{
	const struct timeval tv = { ASK_WAIT_MS / 1000, ASK_WAIT_MS % 1000 * 1000 };
	evtimer_add(q->due, &tv);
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

void asker_hold(struct node *n, const void *ctx)
{
	question_of(n, ctx)->holds++;
}

void asker_release(struct node *n, const void *ctx)
{
	question_release(question_of(n, ctx));
}

static void finish(struct question *q)
{
	struct told told[HUBS_TRIED_MAX];
	unsigned count = 0;
	if (q->holds > 0)
		return;
	for (unsigned i = 0; i < q->tried; i++) {
		if (q->hub[i].told.reply && !q->hub[i].useless)
			told[count++] = q->hub[i].told;
		if (q->hub[i].waits)
			note_silent(q->node->asker, q->hub[i].link);
	}
	q->goes_on = false;
	q->holds++;
	evtimer_del(q->due);
	q->done(q->ctx, told, count);
	question_release(q);
}

bool asker_replace(struct node *n, const void *ctx, const char *hub)
{
	struct question *q = question_of(n, ctx);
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
static void on_due(evutil_socket_t fd, short what, void *ctx)
{
	struct question *q = ctx;
	(void)fd;
	(void)what;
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
	return fault_set(f, FAULT_UNPROVED, "the hub's answer was rejected as out of date: it is "
					    "based on fewer log entries than the hub had already "
					    "announced");
}

/* A job (worker.h) that verifies the hub's signature, and unpacks its answer. */
static void read_answer(void *ctx, struct node *n, struct txn *t)
{
	struct hub_asked *a = ctx;
	const struct question *q = a->question;
	const struct member *hub = registry_by_name(n->registry, a->told.hub);
	const struct answered is = {
		.network = n->settings.network, .hub = a->told.hub, .asker = n->settings.member,
		.nonce = a->nonce, .question = { q->text.data, q->text.used },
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
		.type = GOSSIP_ASK, .ask = { .nonce = a->nonce, .offset = a->got.used },
	};
	transport_send(q->node, a->link, &g);
}

static void take_piece(struct question *q, struct hub_asked *a, const struct gossip *g)
{
	struct fault f = { 0 };
	if (g->answer.offset != a->got.used || (a->total && g->answer.total != a->total))
		return;   /* a piece that came twice */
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
	a->job = (struct job){ .work = read_answer, .done = on_read, .ctx = a };
	if (a->got.used > READ_HERE_MAX)
		worker_add(q->node, &a->job);
	else
		worker_run_here(q->node, &a->job);
}

void asker_answer(struct node *n, uint32_t link, const struct gossip *g)
{
	for (struct question *q = n->asker->first; q; q = q->next) {
		for (unsigned i = 0; i < q->tried; i++) {
			struct hub_asked *a = &q->hub[i];

			if (a->waits && !a->question && a->link == link &&
			    a->nonce == g->answer.nonce) {
				take_piece(q, a, g);
				return;
			}
		}
	}
}

bool asker_ask(struct node *n, const Trac__Request *request, unsigned hubs, asker_done *done,
	       void *ctx)
{
	struct question *q = calloc(1, sizeof *q);
	if (!q)
		return false;
	*q = (struct question){ .node = n, .done = done, .ctx = ctx, .wanted = hubs };
	buffer_init(&q->text, ASK_BYTES_MAX);
	pack(request, &q->text);
	q->due = evtimer_new(n->base, on_due, q);
	q->next = n->asker->first;
	n->asker->first = q;
	for (unsigned i = 0; i < hubs && q->due && !q->text.failed; i++)
		ask_next(q);
	n->asker->turn++;
	if (q->tried == 0) {
		question_free(q);
		return false;
	}
	wait_on(q);
	return true;
}
