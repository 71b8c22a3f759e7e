/* The side of the hub: sends petitions until the member log lists the workshop. */
#include "daemon/members/petitions.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "daemon/core/heard.h"
#include "daemon/gossip/letters.h"
#include "daemon/gossip/stick.h"
#include "daemon/host/clock.h"
#include "daemon/host/log.h"
#include "daemon/host/random.h"
#include "daemon/members/invitations.h"
#include "daemon/members/newcomers.h"
#include "daemon/members/petitions_internal.h"
#include "daemon/process/reply.h"
#include "proto/wire/unpack.h"

#define TURN_MS 500
/* Intervals for repeating an unanswered petition: short at first, since a person may be waiting. */
#define SOON_MS 3000
#define SOON_TRIES 4
#define SELDOM_MS 30000
/* Delay after the answer that the authority cannot decide now. */
#define LATER_MS 600000

/* --- sending petitions --- */

/* why->code 0: there is no problem any more. */
static void waits(struct node *n, struct asked *a, const struct fault *why)
{
	const uint64_t topic = topic_of(TOPIC_ADMISSION, a->member.name);
	struct fault alert;
	if (!strcmp(a->why.text, why->text))
		return;
	node_alert_clear(n, topic);
	a->why = alert = *why;
	if (!why->code)
		return;
	if (a->refused)
		fault_prefix(&alert, "the admission of %s was refused", a->member.name);
	else
		fault_prefix(&alert, "the admission of %s waits for the authority", a->member.name);
	node_alert(n, topic, &alert);
}

static void waits_text(struct node *n, struct asked *a, const char *words)
{
	struct fault why;
	fault_words(&why, FAULT_BUSY, words);
	waits(n, a, &why);
}

static void petitions_refuse(struct node *n, struct asked *a, const struct fault *why)
{
	a->refused = true;
	a->why = (struct fault){ .code = FAULT_NONE };
	waits(n, a, why);
}

int petition_make(const struct node *n, const struct member *m, struct buffer *note,
		  struct fault *f)
{
	const struct member *hub = registry_by_name(n->registry, n->settings.member);
	struct buffer statement;
	struct petition p;
	int rc;
	if (!hub)
		return fault_set(f, FAULT_REFUSED, "this node is not a member yet. Ask the "
				 "authority to admit it");
	if (petition_texts(m, f) ||
	    petition_write(note, n->settings.network, hub, m, n->signer, f))
		return -1;
	buffer_init(&statement, ENTRY_SIZE_MAX);
	rc = petition_judge(n->registry, hub->name, (struct span){ note->data, note->used },
			    clock_wall_ms(), &p, &statement, f);
	buffer_clear(&statement);
	/* the authority alone counts the admissions of a day */
	return rc && f->code != FAULT_BUSY ? -1 : 0;
}

int admission_check(const struct node *n, const struct member *m, struct fault *f)
{
	struct buffer b;
	int rc;
	buffer_init(&b, ENTRY_SIZE_MAX);
	if (!n->member_signer)
		rc = petition_make(n, m, &b, f);
	else if (petition_texts(m, f) || admit_write(&b, m, clock_wall_ms(), f))
		rc = -1;
	else
		rc = registry_check(n->registry, (struct span){ b.data, b.used }, f);
	buffer_clear(&b);
	return rc;
}

/* Makes the letter with that petition, which it borrows. */
static void write_letter(const struct node *n, struct asked *a, struct span note, struct gossip *g)
{
	*g = (struct gossip){ .type = GOSSIP_LETTER };
	g->letter.kind = LETTER_PETITION;
	memcpy(g->letter.to, registry_member(n->registry, 0)->name, sizeof g->letter.to);
	hash_bytes(note.data, note.size, &a->name);
	memcpy(g->letter.sha256, a->name.b, HASH_SIZE);
	g->letter.nonce = a->nonce;
	g->letter.body = note;
}

void petitions_put(struct node *n, struct buffer *body)
{
	struct buffer note;
	struct gossip g;
	struct fault f;
	buffer_init(&note, PETITION_BYTES_MAX);
	for (unsigned i = 0; i < PETITIONS_MAX; i++) {
		struct asked *a = &n->petitions->asked[i];

		buffer_reset(&note);
		if (!a->used || a->refused || petition_make(n, &a->member, &note, &f) < 0)
			continue;
		write_letter(n, a, (struct span){ note.data, note.used }, &g);
		if (letters_sign(n, &g))
			stick_put(body, &g);
	}
	buffer_clear(&note);
}

static void send_it(struct node *n, struct asked *a, struct span note)
{
	const struct member *authority = registry_member(n->registry, 0);
	struct gossip g;
	uint32_t route[ROUTES_MAX];
	const unsigned routes = core_routes(n->core, authority->name, route, ROUTES_MAX);
	if (routes == 0) {
		waits_text(n, a, FAULT_WORDS("this node is connected neither to the authority nor "
					     "to a hub. Run trac peers"));
		return;
	}
	write_letter(n, a, note, &g);
	letters_send(n, route[a->tries % routes], &g);
	if (++a->tries == SOON_TRIES && !a->why.code)
		waits_text(n, a, FAULT_WORDS("the authority does not answer. Its tracd is stopped, "
					     "or is an older version"));
}

static void petitions_ask(struct node *n, struct asked *a)
{
	struct buffer note;
	struct fault f;
	a->due_ms = clock_mono_ms() + (a->tries < SOON_TRIES ? SOON_MS : SELDOM_MS);
	if (!registry_by_name(n->registry, n->settings.member)) {
		waits_text(n, a, FAULT_WORDS("this node must first get the member log back from a "
					     "peer"));
		return;
	}
	buffer_init(&note, PETITION_BYTES_MAX);
	if (petition_make(n, &a->member, &note, &f) < 0)
		petitions_refuse(n, a, &f);
	else
		send_it(n, a, (struct span){ note.data, note.used });
	buffer_clear(&note);
}

bool petition_is_done(const struct node *n, const struct member *m)
{
	const struct member *now = registry_by_name(n->registry, m->name);
	return now && member_may_link(now) && !memcmp(now->key.key, m->key.key, KEY_SIZE);
}

static void turn_in(struct node *n, int64_t wait_ms)
{
	const struct timeval tv = { wait_ms / 1000, wait_ms % 1000 * 1000 };
	evtimer_add(n->petitions->turn, &tv);
}

static void on_turn(evutil_socket_t fd, short what, void *ctx)
{
	struct node *n = ctx;
	bool busy = false;
	(void)fd;
	(void)what;
	for (unsigned i = 0; i < PETITIONS_MAX; i++) {
		struct asked *a = &n->petitions->asked[i];

		if (!a->used)
			continue;
		if (petition_is_done(n, &a->member)) {
			log_line(LOG_NOTE, "%s is admitted", a->member.name);
			petition_drop(n, a);
			continue;
		}
		if (!a->refused && clock_mono_ms() >= a->due_ms)
			petitions_ask(n, a);
		busy |= !a->refused;
	}
	if (busy)
		turn_in(n, TURN_MS);
}

/* --- answers --- */

/* Handles the answer of the authority, or the refusal of a hub without a route. */
static void take_answer(struct node *n, const struct gossip *g)
{
	const bool is_of_authority = !strcmp(registry_member(n->registry, 0)->name,
					     g->letter.from);
	struct asked *a = NULL;
	char text[FAULT_TEXT_MAX];
	struct fault why = { 0 };
	for (unsigned i = 0; i < PETITIONS_MAX && !a; i++) {
		struct asked *one = &n->petitions->asked[i];

		if (one->used && !one->refused && one->nonce == g->letter.nonce &&
		    !memcmp(one->name.b, g->letter.sha256, HASH_SIZE))
			a = one;
	}
	if (!a || (!is_of_authority && g->letter.kind == LETTER_ANSWER))
		return;   /* late, or for no petition of ours */
	if (g->letter.kind == LETTER_REFUSAL) {
		waits_text(n, a, FAULT_WORDS("none of this node's hubs is connected to the "
					     "authority at the moment"));
		return;
	}
	snprintf(text, sizeof text, "%.*s", (int)g->letter.body.size,
		 g->letter.body.data ? (const char *)g->letter.body.data : "");
	if (text[0])
		heard_fault(&why, FAULT_REFUSED, text);
	if (g->letter.code == LETTER_BUSY)
		a->due_ms = clock_mono_ms() + LATER_MS;
	if (g->letter.code == LETTER_REFUSED)
		petitions_refuse(n, a, &why);
	else
		waits(n, a, &why);
}

void petitions_letter(struct node *n, uint32_t link, const struct gossip *g)
{
	if (g->letter.kind == LETTER_PETITION)
		petition_take(n, link, g);
	else if (g->letter.kind == LETTER_ANSWER ||
		 (g->letter.kind == LETTER_REFUSAL && g->letter.code == LETTER_NO_ROUTE))
		take_answer(n, g);
}

/* --- the local socket --- */

static struct asked *petitions_find(struct node *n, const char *name)
{
	for (unsigned i = 0; i < PETITIONS_MAX; i++) {
		struct asked *a = &n->petitions->asked[i];

		if (a->used && !strcmp(a->member.name, name))
			return a;
	}
	return NULL;
}

bool petition_waits(struct node *n, const char *name)
{
	const struct asked *a = petitions_find(n, name);
	return a && !a->refused;
}

/* Returns the slot of that workshop, a free one, or that of a refused petition. */
static struct asked *place(struct node *n, const char *name, struct fault *f)
{
	struct asked *best = petitions_find(n, name);
	for (unsigned i = 0; i < PETITIONS_MAX && !best; i++) {
		if (!n->petitions->asked[i].used)
			best = &n->petitions->asked[i];
	}
	for (unsigned i = 0; i < PETITIONS_MAX && !best; i++) {
		if (n->petitions->asked[i].refused)
			best = &n->petitions->asked[i];
	}
	if (!best)
		fault_set(f, FAULT_BUSY, "the admission requests of %d workshops are already "
					 "waiting for the authority, which is the limit (see trac "
					 "status). Withdraw a request, or try again when the "
					 "authority has answered", PETITIONS_MAX);
	return best;
}

static int petitions_begin(struct node *n, const struct member *m, struct span request,
			   struct fault *f)
{
	struct buffer note;
	struct asked *a;
	int rc;
	if (n->petitions->folder < 0)
		return fault_set(f, FAULT_REFUSED, "this node is not a hub, so it cannot admit "
						   "members. Use the authority's node, or the hub "
						   "of the workshop's region");
	if (request.size > PETITION_BYTES_MAX)
		return fault_set(f, FAULT_INPUT, "the request has %zu bytes, at most %d are "
				 "accepted",
				 request.size, PETITION_BYTES_MAX);
	buffer_init(&note, PETITION_BYTES_MAX);
	rc = petition_make(n, m, &note, f);
	buffer_clear(&note);
	a = rc < 0 ? NULL : place(n, m->name, f);
	if (!a)
		return -1;
	if (a->used)
		petition_drop(n, a);
	*a = (struct asked){ .member = *m, .size = request.size };
	memcpy(a->request, request.data, request.size);
	if (random_fill(&a->nonce, sizeof a->nonce, f) < 0 || petition_keep(n, a, f) < 0)
		return -1;
	a->used = true;
	newcomers_drop(n, m->name);
	petitions_ask(n, a);
	turn_in(n, TURN_MS);
	return 0;
}

static bool is_for(const struct asked *a, const struct member *m)
{
	return a && !memcmp(a->member.key.key, m->key.key, KEY_SIZE);
}

int petition_check_slot(struct node *n, const struct member *m, struct fault *f)
{
	if (petition_waits(n, m->name) && !is_for(petitions_find(n, m->name), m))
		return fault_set(f, FAULT_REFUSED, "another node is already waiting to be admitted as %s. "
				 "Ask %s for an invitation with another name", m->name,
				 n->settings.member);
	if (!place(n, m->name, f))
		return fault_set(f, FAULT_BUSY, "the hub %s already has %d admission requests that await "
				 "the authority, which is its limit", n->settings.member, PETITIONS_MAX);
	return 0;
}

int petition_submit(struct node *n, const struct member *m, struct span request, bool *is_delayed,
		    struct fault *f)
{
	if (!is_for(petitions_find(n, m->name), m) && petitions_begin(n, m, request, f) < 0)
		return -1;
	struct asked *a = petitions_find(n, m->name);
	*is_delayed = a->why.code != FAULT_NONE;
	if (!a->refused)
		return 0;
	fault_take(f, FAULT_REFUSED, a->why.text, a->why.parts);
	petition_drop(n, a);
	return -1;
}

bool petition_cancel(struct node *n, const char *name)
{
	struct asked *a = petitions_find(n, name);
	if (a)
		petition_drop(n, a);
	return a != NULL;
}

/* Reports the state of a petition. A refusal is forgotten once it was reported. */
static int petitions_tell(struct node *n, const struct member *m, struct buffer *b, struct fault *f)
{
	Trac__Reply reply = TRAC__REPLY__INIT;
	Trac__PetitionReply body = TRAC__PETITION_REPLY__INIT;
	struct asked *a = petitions_find(n, m->name);
	body.has_admitted = true;
	body.admitted = petition_is_done(n, m);
	if (body.admitted && a)
		petition_drop(n, a);
	if (!body.admitted && !a)
		return fault_set(f, FAULT_ABSENT, "the admission request for %s was withdrawn",
				 m->name);
	if (!body.admitted && a->refused) {
		*f = a->why;
		f->code = FAULT_REFUSED;
		petition_drop(n, a);
		return -1;
	}
	if (!body.admitted && a->why.code) {
		body.waits = a->why.text;
		body.has_waits_parts = true;
		body.waits_parts = reply_parts(&a->why);
	}
	reply.body_case = TRAC__REPLY__BODY_PETITION;
	reply.petition = &body;
	reply_write(&reply, b);
	return 0;
}

static int withdraw(struct node *n, const char *name, struct buffer *b, struct fault *f)
{
	const bool asked = petition_cancel(n, name);
	const bool waited = newcomers_drop(n, name);
	if (!asked && !waited)
		return fault_set(f, FAULT_ABSENT, "no admission request for \"%s\" is waiting "
				 "here. Run trac status to list the requests",
				 member_name_is_valid(name) ? name : "?");
	/* an invited workshop could otherwise repeat its request */
	if (asked && invitations_revoke(n, name, f) < 0)
		return -1;
	reply_done(b);
	return 0;
}

void answer_petition(struct node *n, const Trac__Request *asked, struct buffer *b)
{
	const Trac__PetitionRequest *q = asked->petition;
	const struct span request = { q->request.data, q->has_request ? q->request.len : 0 };
	char network[NETWORK_MAX + 1];
	struct fault f = { 0 };
	struct member m;
	int rc;
	if (q->withdraw)
		rc = withdraw(n, q->withdraw, b, &f);
	else
		rc = request_open(request, network, &m, &f);
	if (rc == 0 && !q->withdraw && strcmp(network, n->settings.network))
		rc = fault_set(&f, FAULT_REFUSED, "the request is for the network %s, but this "
			       "network is %s",
			       network,
			       n->settings.network);
	if (rc == 0 && !q->withdraw && !q->again && !petition_is_done(n, &m))
		rc = petitions_begin(n, &m, request, &f);
	if (rc == 0 && !q->withdraw)
		rc = petitions_tell(n, &m, b, &f);
	if (rc < 0)
		reply_refusal(&f, b);
}

/* --- start and end --- */

static void on_work(evutil_socket_t fd, short what, void *ctx)
{
	(void)fd;
	(void)what;
	petitions_work(ctx);
}

int petitions_create(struct node *n, struct fault *f)
{
	struct petitions *p = calloc(1, sizeof *p);
	if (!p)
		return fault_set(f, FAULT_FULL, "not enough memory for admission requests");
	n->petitions = p;
	p->folder = p->newcomers = -1;
	p->turn = evtimer_new(n->base, on_turn, n);
	p->work = evtimer_new(n->base, on_work, n);
	if (!p->turn || !p->work)
		return fault_set(f, FAULT_FULL, "not enough memory for admission requests");
	if (newcomers_open(n, f) < 0 || invitations_open(n, f) < 0)
		return -1;
	if (n->settings.role != TRAC__ROLE__HUB)
		return 0;
	if (petitions_open(n, f) < 0)
		return -1;
	for (unsigned i = 0; i < PETITIONS_MAX; i++) {
		if (p->asked[i].used &&
		    random_fill(&p->asked[i].nonce, sizeof p->asked[i].nonce, f) < 0)
			return -1;
	}
	turn_in(n, TURN_MS);
	return 0;
}

void petitions_destroy(struct node *n)
{
	struct petitions *p = n->petitions;
	if (!p)
		return;
	invitations_close(n);
	if (p->turn)
		event_free(p->turn);
	if (p->work)
		event_free(p->work);
	if (p->folder >= 0)
		close(p->folder);
	if (p->newcomers >= 0)
		close(p->newcomers);
	free(p);
	n->petitions = NULL;
}
