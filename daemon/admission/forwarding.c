/*
 * Petitions: a hub with a delegated region has its workshops admitted by one command. Its tracd
 * stores the request of the workshop in HOME/petitions. It signs a petition for it and sends it as
 * a relayed message, again and again, until the member log lists the workshop or the authority
 * refuses. The tracd of the authority decides with petition_judge() and appends the admission
 * itself.
 */
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "daemon/admission/internal.h"
#include "daemon/common/clock.h"
#include "daemon/common/log.h"
#include "daemon/common/random.h"
#include "proto/wire/reason.h"
#include "proto/wire/unpack.h"
#include "store/files/folder.h"

#define TURN_MS 500
/* Intervals for repeating an unanswered petition: short at first, since a person may be waiting. */
#define SOON_MS 3000
#define SOON_TRIES 4
#define SELDOM_MS 30000
/* Delay after the answer that the authority cannot decide now. */
#define LATER_MS 600000

/* --- sending petitions --- */

/* why->code 0: there is no problem any more. */
static void waits(struct admission *self, struct asked *a, const struct fault *why)
{
	const uint64_t topic = topic_of(TOPIC_ADMISSION, a->member.name);
	struct fault alert;
	if (!strcmp(a->why.text, why->text))
		return;
	alert_clear(self->runtime, topic);
	a->why = alert = *why;
	if (!why->code)
		return;
	if (a->refused)
		fault_prefix(&alert, "the admission of %s was refused", a->member.name);
	else
		fault_prefix(&alert, "the admission of %s waits for the authority", a->member.name);
	alert_raise(self->runtime, topic, &alert);
}

static void waits_text(struct admission *self, struct asked *a, const char *words)
{
	struct fault why;
	fault_words(&why, FAULT_BUSY, words);
	waits(self, a, &why);
}

static void forwarding_refuse(struct admission *self, struct asked *a, const struct fault *why)
{
	a->refused = true;
	a->why = (struct fault){ .code = FAULT_NONE };
	waits(self, a, why);
}

/* Writes the petition for a workshop to note. -1: the authority would refuse it, as far as this
 * node can tell. */
static int forwarding_make(const struct admission *self, const struct member *m,
			   struct buffer *note, struct fault *f)
{
	const struct member *hub = registry_by_name(self->registry, self->settings->member);
	struct buffer statement;
	struct petition p;
	int rc;
	if (!hub)
		return fault_set(f, FAULT_REFUSED,
				 "this node is not a member yet. Ask the "
				 "authority to admit it");
	if (forwarding_texts(m, f)
	    || petition_write(note, self->settings->network, hub, m, keys_signer(self->keys), f))
		return -1;
	buffer_init(&statement, ENTRY_SIZE_MAX);
	rc = petition_judge(self->registry, hub->name, (struct span){ note->data, note->used },
			    clock_wall_ms(), &p, &statement, f);
	buffer_clear(&statement);
	/* the authority alone counts the admissions of a day */
	return rc && f->code != FAULT_BUSY ? -1 : 0;
}

int admission_check(const struct admission *self, const struct member *m, struct fault *f)
{
	struct buffer b;
	int rc;
	buffer_init(&b, ENTRY_SIZE_MAX);
	if (!keys_member_signer(self->keys))
		rc = forwarding_make(self, m, &b, f);
	else if (forwarding_texts(m, f) || admit_write(&b, m, clock_wall_ms(), f))
		rc = -1;
	else
		rc = registry_check(self->registry, (struct span){ b.data, b.used }, f);
	buffer_clear(&b);
	return rc;
}

/* Makes the relayed message with that petition, which it borrows. */
static void write_relay(const struct admission *self, struct asked *a, struct span note,
			struct gossip *g)
{
	*g = (struct gossip){ .type = GOSSIP_LETTER };
	g->letter.kind = LETTER_PETITION;
	memcpy(g->letter.to, registry_member(self->registry, 0)->name, sizeof g->letter.to);
	hash_bytes(note.data, note.size, &a->name);
	memcpy(g->letter.sha256, a->name.b, HASH_SIZE);
	g->letter.nonce = a->nonce;
	g->letter.body = note;
}

void admission_put_forwarded(struct admission *self, struct buffer *body)
{
	struct buffer note;
	struct gossip g;
	struct fault f;
	buffer_init(&note, PETITION_BYTES_MAX);
	for (unsigned i = 0; i < PETITIONS_MAX; i++) {
		struct asked *a = &self->forwarding->asked[i];

		buffer_reset(&note);
		if (!a->used || a->refused || forwarding_make(self, &a->member, &note, &f) < 0)
			continue;
		write_relay(self, a, (struct span){ note.data, note.used }, &g);
		if (relay_sign(self->replication, &g))
			usb_put_message(body, &g);
	}
	buffer_clear(&note);
}

static void send_it(struct admission *self, struct asked *a, struct span note)
{
	const struct member *authority = registry_member(self->registry, 0);
	struct gossip g;
	uint32_t route[ROUTES_MAX];
	const unsigned routes = gossip_list_routes(replication_gossip(self->replication),
						   authority->name, route, ROUTES_MAX);
	if (routes == 0) {
		waits_text(self, a,
			   FAULT_WORDS("this node is connected neither to the authority nor "
				       "to a hub. Run trac peers"));
		return;
	}
	write_relay(self, a, note, &g);
	relay_send(self->replication, route[a->tries % routes], &g);
	if (++a->tries == SOON_TRIES && !a->why.code)
		waits_text(self, a,
			   FAULT_WORDS("the authority does not answer. Its tracd may be stopped"));
}

static void forwarding_ask(struct admission *self, struct asked *a)
{
	struct buffer note;
	struct fault f;
	a->due_ms = clock_mono_ms() + (a->tries < SOON_TRIES ? SOON_MS : SELDOM_MS);
	if (!registry_by_name(self->registry, self->settings->member)) {
		waits_text(self, a,
			   FAULT_WORDS("this node must first get the member log back from a "
				       "peer"));
		return;
	}
	buffer_init(&note, PETITION_BYTES_MAX);
	if (forwarding_make(self, &a->member, &note, &f) < 0)
		forwarding_refuse(self, a, &f);
	else
		send_it(self, a, (struct span){ note.data, note.used });
	buffer_clear(&note);
}

bool forwarding_is_done(const struct admission *self, const struct member *m)
{
	const struct member *now = registry_by_name(self->registry, m->name);
	return now && member_may_link(now) && !memcmp(now->key.key, m->key.key, KEY_SIZE);
}

static void turn_in(struct admission *self, int64_t wait_ms)
{
	job_schedule(&self->forwarding->turn, wait_ms);
}

static void on_turn(void *ctx)
{
	struct admission *self = ctx;
	bool busy = false;
	for (unsigned i = 0; i < PETITIONS_MAX; i++) {
		struct asked *a = &self->forwarding->asked[i];

		if (!a->used)
			continue;
		if (forwarding_is_done(self, &a->member)) {
			log_line(LOG_NOTE, "%s is admitted", a->member.name);
			forwarding_drop(self, a);
			continue;
		}
		if (!a->refused && clock_mono_ms() >= a->due_ms)
			forwarding_ask(self, a);
		busy |= !a->refused;
	}
	if (busy)
		turn_in(self, TURN_MS);
}

/* --- answers --- */

/* Handles the answer of the authority, or the refusal of a hub without a route. */
static void take_answer(struct admission *self, const struct gossip *g)
{
	const bool is_of_authority = !strcmp(registry_member(self->registry, 0)->name,
					     g->letter.from);
	struct asked *a = NULL;
	char text[FAULT_TEXT_MAX];
	struct fault why = { 0 };
	for (unsigned i = 0; i < PETITIONS_MAX && !a; i++) {
		struct asked *one = &self->forwarding->asked[i];

		if (one->used && !one->refused && one->nonce == g->letter.nonce
		    && !memcmp(one->name.b, g->letter.sha256, HASH_SIZE))
			a = one;
	}
	if (!a || (!is_of_authority && g->letter.kind == LETTER_ANSWER))
		return; /* late, or for no petition of ours */
	if (g->letter.kind == LETTER_REFUSAL) {
		waits_text(self, a,
			   FAULT_WORDS("none of this node's hubs is connected to the "
				       "authority at the moment"));
		return;
	}
	snprintf(text, sizeof text, "%.*s", (int)g->letter.body.size,
		 g->letter.body.data ? (const char *)g->letter.body.data : "");
	if (text[0])
		reason_decode(&why, FAULT_REFUSED, text);
	if (g->letter.code == LETTER_BUSY)
		a->due_ms = clock_mono_ms() + LATER_MS;
	if (g->letter.code == LETTER_REFUSED)
		forwarding_refuse(self, a, &why);
	else
		waits(self, a, &why);
}

void forwarding_receive(struct admission *self, uint32_t link, const struct gossip *g)
{
	if (g->letter.kind == LETTER_PETITION)
		forwarding_take(self, link, g);
	else if (g->letter.kind == LETTER_ANSWER
		 || (g->letter.kind == LETTER_REFUSAL && g->letter.code == LETTER_NO_ROUTE))
		take_answer(self, g);
}

/* --- the local socket --- */

static struct asked *forwarding_find(struct admission *self, const char *name)
{
	for (unsigned i = 0; i < PETITIONS_MAX; i++) {
		struct asked *a = &self->forwarding->asked[i];

		if (a->used && !strcmp(a->member.name, name))
			return a;
	}
	return NULL;
}

bool forwarding_waits(struct admission *self, const char *name)
{
	const struct asked *a = forwarding_find(self, name);
	return a && !a->refused;
}

/* Returns the slot of that workshop, a free one, or that of a refused petition. */
static struct asked *place(struct admission *self, const char *name, struct fault *f)
{
	struct asked *best = forwarding_find(self, name);
	for (unsigned i = 0; i < PETITIONS_MAX && !best; i++) {
		if (!self->forwarding->asked[i].used)
			best = &self->forwarding->asked[i];
	}
	for (unsigned i = 0; i < PETITIONS_MAX && !best; i++) {
		if (self->forwarding->asked[i].refused)
			best = &self->forwarding->asked[i];
	}
	if (!best)
		fault_set(f, FAULT_BUSY,
			  "the admission requests of %d workshops are already "
			  "waiting for the authority, which is the limit (see trac "
			  "status). Withdraw a request, or try again when the "
			  "authority has answered",
			  PETITIONS_MAX);
	return best;
}

static int forwarding_begin(struct admission *self, const struct member *m, struct span request,
			    struct fault *f)
{
	struct buffer note;
	struct asked *a;
	int rc;
	if (self->forwarding->folder < 0)
		return fault_set(f, FAULT_REFUSED,
				 "this node is not a hub, so it cannot admit "
				 "members. Use the authority's node, or the hub "
				 "of the workshop's region");
	if (request.size > PETITION_BYTES_MAX)
		return fault_set(f, FAULT_INPUT,
				 "the request has %zu bytes, at most %d are "
				 "accepted",
				 request.size, PETITION_BYTES_MAX);
	buffer_init(&note, PETITION_BYTES_MAX);
	rc = forwarding_make(self, m, &note, f);
	buffer_clear(&note);
	a = rc < 0 ? NULL : place(self, m->name, f);
	if (!a)
		return -1;
	if (a->used)
		forwarding_drop(self, a);
	*a = (struct asked){ .member = *m, .size = request.size };
	memcpy(a->request, request.data, request.size);
	random_bytes(&a->nonce, sizeof a->nonce);
	if (forwarding_keep(self, a, f) < 0)
		return -1;
	a->used = true;
	applicants_drop(self, m->name);
	forwarding_ask(self, a);
	turn_in(self, TURN_MS);
	return 0;
}

static bool is_for(const struct asked *a, const struct member *m)
{
	return a && !memcmp(a->member.key.key, m->key.key, KEY_SIZE);
}

int forwarding_check_slot(struct admission *self, const struct member *m, struct fault *f)
{
	if (forwarding_waits(self, m->name) && !is_for(forwarding_find(self, m->name), m))
		return fault_set(f, FAULT_REFUSED,
				 "another node is already waiting to be admitted as %s. "
				 "Ask %s for an invitation with another name",
				 m->name, self->settings->member);
	if (!place(self, m->name, f))
		return fault_set(f, FAULT_BUSY,
				 "the hub %s already has %d admission requests that await "
				 "the authority, which is its limit",
				 self->settings->member, PETITIONS_MAX);
	return 0;
}

int forwarding_submit(struct admission *self, const struct member *m, struct span request,
		      bool *is_delayed, struct fault *f)
{
	if (!is_for(forwarding_find(self, m->name), m) && forwarding_begin(self, m, request, f) < 0)
		return -1;
	struct asked *a = forwarding_find(self, m->name);
	*is_delayed = a->why.code != FAULT_NONE;
	if (!a->refused)
		return 0;
	fault_take(f, FAULT_REFUSED, a->why.text, a->why.parts);
	forwarding_drop(self, a);
	return -1;
}

bool forwarding_cancel(struct admission *self, const char *name)
{
	struct asked *a = forwarding_find(self, name);
	if (a)
		forwarding_drop(self, a);
	return a != NULL;
}

/* Reports the state of a petition. A refusal is forgotten once it was reported. */
static int forwarding_report(struct admission *self, const struct member *m, struct buffer *b,
			     struct fault *f)
{
	Trac__Reply reply = TRAC__REPLY__INIT;
	Trac__PetitionReply body = TRAC__PETITION_REPLY__INIT;
	struct asked *a = forwarding_find(self, m->name);
	body.has_admitted = true;
	body.admitted = forwarding_is_done(self, m);
	if (body.admitted && a)
		forwarding_drop(self, a);
	if (!body.admitted && !a)
		return fault_set(f, FAULT_ABSENT, "the admission request for %s was withdrawn",
				 m->name);
	if (!body.admitted && a->refused) {
		*f = a->why;
		f->code = FAULT_REFUSED;
		forwarding_drop(self, a);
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

static int withdraw(struct admission *self, const char *name, struct buffer *b, struct fault *f)
{
	const bool asked = forwarding_cancel(self, name);
	const bool waited = applicants_drop(self, name);
	if (!asked && !waited)
		return fault_set(f, FAULT_ABSENT,
				 "no admission request for \"%s\" is waiting "
				 "here. Run trac status to list the requests",
				 member_name_is_valid(name) ? name : "?");
	/* an invited workshop could otherwise repeat its request */
	if (asked && invitations_revoke(self, name, f) < 0)
		return -1;
	reply_done(b);
	return 0;
}

void admission_answer_request(struct admission *self, const Trac__Request *asked, struct buffer *b)
{
	const Trac__PetitionRequest *q = asked->petition;
	const struct span request = { q->request.data, q->has_request ? q->request.len : 0 };
	char network[NETWORK_MAX + 1];
	struct fault f = { 0 };
	struct member m;
	int rc;
	if (q->withdraw)
		rc = withdraw(self, q->withdraw, b, &f);
	else
		rc = request_open(request, network, &m, &f);
	if (rc == 0 && !q->withdraw && strcmp(network, self->settings->network))
		rc = fault_set(&f, FAULT_REFUSED,
			       "the request is for the network %s, but this "
			       "network is %s",
			       network, self->settings->network);
	if (rc == 0 && !q->withdraw && !q->again && !forwarding_is_done(self, &m))
		rc = forwarding_begin(self, &m, request, &f);
	if (rc == 0 && !q->withdraw)
		rc = forwarding_report(self, &m, b, &f);
	if (rc < 0)
		reply_refusal(&f, b);
}

/* --- start and end --- */

static void on_work(void *ctx)
{
	admission_decide_forwarded(ctx);
}

int forwarding_create(struct admission *self, struct fault *f)
{
	struct forwarding *p = calloc(1, sizeof *p);
	self->forwarding = p;
	p->folder = p->applicants = -1;
	job_init(&p->turn, self->runtime, "forward admissions", on_turn, self);
	job_init(&p->work, self->runtime, "decide on admissions", on_work, self);
	if (applicants_open(self, f) < 0 || invitations_open(self, f) < 0)
		return -1;
	if (self->settings->role != TRAC__ROLE__HUB)
		return 0;
	if (forwarding_open(self, f) < 0)
		return -1;
	for (unsigned i = 0; i < PETITIONS_MAX; i++) {
		if (p->asked[i].used)
			random_bytes(&p->asked[i].nonce, sizeof p->asked[i].nonce);
	}
	turn_in(self, TURN_MS);
	return 0;
}

void forwarding_destroy(struct admission *self)
{
	struct forwarding *p = self->forwarding;
	if (!p)
		return;
	invitations_close(self);
	job_cancel(&p->turn);
	job_cancel(&p->work);
	if (p->folder >= 0)
		close(p->folder);
	if (p->applicants >= 0)
		close(p->applicants);
	free(p);
	self->forwarding = NULL;
}

/* The requests of workshops in HOME/petitions of a hub. Each file has the name of its workshop. */

#define FOLDER "petitions"

int forwarding_keep(struct admission *self, const struct asked *a, struct fault *f)
{
	const struct span request = { a->request, a->size };
	if (folder_put(self->forwarding->folder, a->member.name, request) < 0)
		return folder_fault(f, FOLDER, "cannot save the request");
	return 0;
}

void forwarding_drop(struct admission *self, struct asked *a)
{
	struct fault f;
	alert_clear(self->runtime, topic_of(TOPIC_ADMISSION, a->member.name));
	a->used = false;
	if (unlinkat(self->forwarding->folder, a->member.name, 0) < 0 && errno != ENOENT) {
		folder_fault(&f, FOLDER,
			     "cannot delete the file of a completed admission request, "
			     "so the request will be sent again after a restart");
		log_line(LOG_NOTE, "%s", f.text);
	}
}

static int load(struct admission *self, const char *name, struct asked *a, struct fault *f)
{
	char network[NETWORK_MAX + 1];
	int fd = openat(self->forwarding->folder, name, O_RDONLY | O_CLOEXEC | O_NOFOLLOW);
	long got = fd < 0 ? -1 : folder_read(fd, a->request, sizeof a->request, 0);
	if (got < 0)
		folder_fault(f, FOLDER, "cannot read a request");
	if (fd >= 0)
		close(fd);
	if (got < 0)
		return -1;
	a->size = (size_t)got;
	if (request_open((struct span){ a->request, a->size }, network, &a->member, f))
		return -1;
	if (strcmp(a->member.name, name) || strcmp(network, self->settings->network))
		return fault_set(f, FAULT_INPUT,
				 "the saved admission request belongs to another "
				 "node, %s/%s",
				 network, a->member.name);
	return 0;
}

static int load_next(void *ctx, const char *name)
{
	struct admission *self = ctx;
	struct asked *a = self->forwarding->asked;
	struct fault f = { 0 };
	while (a->used && a < self->forwarding->asked + PETITIONS_MAX - 1)
		a++;
	if (a->used) {
		log_line(LOG_ALERT,
			 FOLDER ": more than %d requests. The others will be read after "
				"a restart",
			 PETITIONS_MAX);
		return 1;
	}
	memset(a, 0, sizeof *a);
	a->used = load(self, name, a, &f) == 0;
	if (!a->used)
		log_line(LOG_ALERT,
			 FOLDER "/%s is not a valid request for this hub (%s). Delete "
				"the file",
			 name, f.text);
	return 0;
}

int forwarding_open(struct admission *self, struct fault *f)
{
	struct forwarding *p = self->forwarding;
	p->folder = folder_open(self->settings->home, FOLDER, f);
	if (p->folder < 0)
		return -1;
	if (folder_each(p->folder, load_next, self) < 0)
		return folder_fault(f, FOLDER, "cannot read this directory");
	return 0;
}
