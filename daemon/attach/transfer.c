/* The side of the requester: requests and stores pieces, or reports why it gave up. */
#include "daemon/attach/transfer.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "daemon/attach/attachments.h"
#include "daemon/attach/transfer_internal.h"
#include "daemon/attach/wanted.h"
#include "daemon/gossip/letters.h"
#include "daemon/host/clock.h"
#include "daemon/host/log.h"
#include "daemon/host/random.h"
#include "daemon/process/reply.h"
#include "daemon/process/seal.h"
#include "daemon/process/transport.h"
#include "proto/note/letter.h"
#include "proto/wire/unpack.h"

/* --- start and end --- */

static void on_turn(evutil_socket_t fd, short what, void *ctx);

int transfer_create(struct node *n, struct fault *f)
{
	struct transfers *l = calloc(1, sizeof *l);
	if (!l)
		return fault_set(f, FAULT_FULL, "not enough memory for fetching files");
	n->transfers = l;
	l->wanted = -1;
	l->turn = evtimer_new(n->base, on_turn, n);
	if (!l->turn)
		return fault_set(f, FAULT_FULL, "not enough memory for fetching files");
	return wanted_open(n, f);
}

void transfer_destroy(struct node *n)
{
	struct transfers *l = n->transfers;
	if (!l)
		return;
	if (l->turn)
		event_free(l->turn);
	if (l->wanted >= 0)
		close(l->wanted);
	free(l);
	n->transfers = NULL;
}

static void turn_in(struct node *n, int64_t wait_ms)
{
	const struct timeval tv = { wait_ms / 1000, wait_ms % 1000 * 1000 };
	evtimer_add(n->transfers->turn, &tv);
}

/* --- requests --- */

static void give_up(struct fetch *f, const char *sentence, const char *member)
{
	fault_set(&f->refusal, FAULT_UNAVAILABLE, sentence, member);
}

static void give_up_routes(struct node *n, struct fetch *f)
{
	if (f->no_route || f->tries == 0)
		wanted_add(n, &f->name, f->member);
	if (f->no_route)
		give_up(f, FAULT_WORDS("%s is not connected to any of this node's hubs: it is "
				       "offline or uses another hub. Try again when it is online, "
				       "connect both nodes to the same hub, or use a USB drive "
				       "(trac sync)"), f->member);
	else if (f->tries > 0)
		give_up(f, FAULT_WORDS("%s did not answer: its tracd is stopped, or is an older "
				       "version"), f->member);
	else
		give_up(f, FAULT_WORDS("this node is connected neither to %s nor to a hub. Check "
				       "trac peers, or use a USB drive (trac sync)"), f->member);
}

/* Requests the next piece over the current route. */
static void transfer_ask(struct node *n, struct fetch *f)
{
	struct gossip g = { .type = GOSSIP_LETTER };
	uint32_t route[ROUTES_MAX];
	unsigned routes = core_routes(n->core, f->member, route, ROUTES_MAX);
	if (routes == 0 && f->next > 0 && f->tries < TRIES_MAX) {
		f->tries++;          /* the transfer had begun: a hub may be restarting */
		f->asked_ms = clock_mono_ms();
		return;
	}
	if (routes == 0 || f->tries >= TRIES_MAX * routes) {
		give_up_routes(n, f);
		return;
	}
	f->link = route[f->route % routes];
	f->asked_ms = clock_mono_ms();
	f->tries++;
	g.letter.kind = LETTER_REQUEST;
	snprintf(g.letter.to, sizeof g.letter.to, "%s", f->member);
	memcpy(g.letter.sha256, f->name.b, HASH_SIZE);
	g.letter.nonce = f->nonce;
	g.letter.offset = f->next;
	letters_send(n, f->link, &g);
}

/* Repeats requests over another route, and forgets transfers that no client asks about. */
static void on_turn(evutil_socket_t fd, short what, void *ctx)
{
	struct node *n = ctx;
	const int64_t now_ms = clock_mono_ms();
	bool busy = false;
	(void)fd;
	(void)what;
	for (unsigned i = 0; i < TRANSFERS_MAX; i++) {
		struct fetch *f = &n->transfers->fetch[i];

		if (!f->used)
			continue;
		if (now_ms - f->polled_ms > FORGET_MS) {
			f->used = false;
			continue;
		}
		busy = true;
		if (!f->refusal.code && now_ms - f->asked_ms >= LETTER_WAIT_MS) {
			f->route++;
			transfer_ask(n, f);
		}
	}
	if (busy)
		turn_in(n, LETTER_TURN_MS);
}

/* --- received letters --- */

static struct fetch *find_fetch(struct transfers *l, const struct gossip *g)
{
	for (unsigned i = 0; i < TRANSFERS_MAX; i++) {
		struct fetch *f = &l->fetch[i];

		if (f->used && !f->refusal.code && f->nonce == g->letter.nonce &&
		    f->next == g->letter.offset &&
		    !memcmp(f->name.b, g->letter.sha256, HASH_SIZE))
			return f;
	}
	return NULL;
}

int transfer_store(struct node *n, const struct gossip *g, struct fault *f)
{
	const struct span sealed = g->letter.body;
	const size_t size = sealed.size > SEAL_BYTES ? sealed.size - SEAL_BYTES : 0;
	uint8_t *piece = n->transfers->piece;
	struct hash name;
	memcpy(name.b, g->letter.sha256, HASH_SIZE);
	if (size == 0 || transport_unseal(n, sealed, piece) < 0)
		return fault_set(f, FAULT_PROTOCOL, "%s sent data that this node cannot decrypt "
						    "with its link key (the key that secures its "
						    "connections). The key may have been changed "
						    "recently",
				 g->letter.from);
	return attachments_add(n, &name, g->letter.total, g->letter.offset,
			       (struct span){ piece, size }, f);
}

static void take_part(struct node *n, uint32_t link, const struct gossip *g)
{
	struct fetch *f = find_fetch(n->transfers, g);
	if (!f || strcmp(f->member, g->letter.from) != 0)
		return;   /* late, or not requested */
	if (transfer_store(n, g, &f->refusal) < 0)
		return;
	f->size = g->letter.total;
	f->next = g->letter.offset + g->letter.body.size - SEAL_BYTES;
	f->tries = 0;
	f->no_route = false;
	if (f->next < f->size && link == f->link)
		transfer_ask(n, f);
	else if (f->next < f->size)
		f->asked_ms = 0;   /* late, over the previous route: the timer asks again */
}

int transfer_refused(const struct node *n, const struct gossip *g, struct fault *f)
{
	const char *owner = g->letter.from;
	if (g->letter.code == LETTER_NOT_SHARED)
		return fault_set(f, FAULT_REFUSED, "the member %s does not share this file with %s "
						   "(this node). Ask that member to run: trac "
						   "attach --share HASH %s",
				 owner, n->settings.member,
				 n->settings.member);
	if (g->letter.code == LETTER_ABSENT)
		return fault_set(f, FAULT_ABSENT, "%s no longer has this file", owner);
	return fault_set(f, FAULT_BUSY, "%s cannot send the file now. Try again later", owner);
}

static void take_refusal(struct node *n, const struct gossip *g)
{
	struct fetch *f = find_fetch(n->transfers, g);
	const bool of_owner = f && !strcmp(f->member, g->letter.from);
	if (!f)
		return;
	if (!of_owner) {   /* from a hub; another one may have a link */
		f->no_route = true;
		f->route++;
		transfer_ask(n, f);
	} else {
		transfer_refused(n, g, &f->refusal);
	}
}

void transfer_letter(struct node *n, uint32_t link, const struct gossip *g,
		  const struct member *from)
{
	if (link == 0 && (g->letter.kind == LETTER_PART || g->letter.kind == LETTER_REFUSAL))
		wanted_letter(n, g);
	else if (g->letter.kind == LETTER_REQUEST)
		transfer_take_request(n, link, g, from);
	else if (g->letter.kind == LETTER_PART)
		take_part(n, link, g);
	else if (g->letter.kind == LETTER_REFUSAL)
		take_refusal(n, g);
}

/* --- the local socket --- */

static struct fetch *transfer_begin(struct node *n, const struct hash *name, const char *member,
				    struct fault *f)
{
	const struct member *m = registry_by_name(n->registry, member);
	struct fetch *free_slot = NULL;
	for (unsigned i = 0; i < TRANSFERS_MAX && !free_slot; i++) {
		if (!n->transfers->fetch[i].used)
			free_slot = &n->transfers->fetch[i];
	}
	if (!m || !member_may_link(m)) {
		fault_set(f, FAULT_ABSENT, "\"%s\" is not a member of this network. Run trac "
			  "members to list the members",
			  member_name_is_valid(member) ? member : "?");
		return NULL;
	}
	if (!strcmp(member, n->settings.member)) {
		fault_set(f, FAULT_ABSENT, "this node does not have the file, and cannot fetch it "
					   "from %s, because that is this node's own name", member);
		return NULL;
	}
	if (!free_slot) {
		fault_set(f, FAULT_BUSY, "%d files are being fetched at once: try again later",
			  TRANSFERS_MAX);
		return NULL;
	}
	*free_slot = (struct fetch){ .used = true, .name = *name };
	snprintf(free_slot->member, sizeof free_slot->member, "%s", member);
	if (random_fill(&free_slot->nonce, sizeof free_slot->nonce, f) < 0) {
		free_slot->used = false;
		return NULL;
	}
	free_slot->polled_ms = clock_mono_ms();
	transfer_ask(n, free_slot);
	turn_in(n, LETTER_TURN_MS);
	return free_slot;
}

static struct fetch *find_asked(struct transfers *l, const struct hash *name, const char *member)
{
	for (unsigned i = 0; i < TRANSFERS_MAX; i++) {
		struct fetch *f = &l->fetch[i];

		if (f->used && hash_equal(&f->name, name) && !strcmp(f->member, member))
			return f;
	}
	return NULL;
}

static void write_progress(struct fetch *f, int64_t whole, struct buffer *b)
{
	Trac__Reply reply = TRAC__REPLY__INIT;
	Trac__FetchReply body = TRAC__FETCH_REPLY__INIT;
	body.has_size_bytes = body.has_held = true;
	body.size_bytes = whole >= 0 ? (uint64_t)whole : f->size;
	body.held = whole >= 0 ? (uint64_t)whole : f->next;
	if (whole < 0 && f->refusal.code) {
		body.refusal = f->refusal.text;
		body.has_refusal_parts = true;
		body.refusal_parts = reply_parts(&f->refusal);
	}
	reply.body_case = TRAC__REPLY__BODY_FETCH;
	reply.fetch = &body;
	reply_write(&reply, b);
}

void answer_fetch(struct node *n, const Trac__Request *request, struct buffer *b)
{
	const Trac__FetchRequest *q = request->fetch;
	const char *member = q->member ? q->member : "";
	struct fault fault = { 0 };
	struct fetch *f = NULL;
	struct hash name;
	int64_t whole;
	if (!q->has_sha256 || q->sha256.len != HASH_SIZE) {
		fault_set(&fault, FAULT_INPUT, "to fetch a file, give its SHA-256 (32 bytes)");
		reply_refusal(&fault, b);
		return;
	}
	memcpy(name.b, q->sha256.data, HASH_SIZE);
	whole = attachments_size(n, &name);
	f = find_asked(n->transfers, &name, member);
	if (whole < 0 && !f)
		f = transfer_begin(n, &name, member, &fault);
	if (whole < 0 && !f) {
		reply_refusal(&fault, b);
		return;
	}
	write_progress(f, whole, b);
	if (!f)
		return;
	f->polled_ms = clock_mono_ms();
	if (whole >= 0 || f->refusal.code)
		f->used = false;   /* the result was reported: the next request starts again */
}
