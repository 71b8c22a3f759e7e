/*
 * Transfers files between members on request. A member requests a file piece by piece, in relayed
 * messages signed with its log key. The owner sends each piece, sealed to the link key of the
 * member, if it has allowed the member to read that file. Otherwise it refuses. It keeps no state
 * between pieces. Relayed messages use a direct link or one hub, which cannot read the file
 * (daemon/core/letters.c).
 *
 * The requester tries its routes in turn, repeats requests for missing pieces, and checks the
 * SHA-256 of the complete file (daemon/attachments/files.c).
 */
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "daemon/attachments/internal.h"
#include "daemon/common/clock.h"
#include "daemon/common/log.h"
#include "daemon/common/random.h"
#include "daemon/common/seal.h"
#include "proto/note/letter.h"
#include "proto/wire/unpack.h"

/* --- start and end --- */

static void on_turn(void *ctx);

int transfer_create(struct attachments *self, struct fault *f)
{
	struct transfers *l = calloc(1, sizeof *l);
	if (!l)
		return fault_set(f, FAULT_FULL, "not enough memory for fetching files");
	self->transfers = l;
	l->wanted = -1;
	job_init(&l->turn, self->runtime, "repeat requests for files", on_turn, self);
	return wanted_open(self, f);
}

void transfer_destroy(struct attachments *self)
{
	struct transfers *l = self->transfers;
	if (!l)
		return;
	job_cancel(&l->turn);
	if (l->wanted >= 0)
		close(l->wanted);
	free(l);
	self->transfers = NULL;
}

static void turn_in(struct attachments *self, int64_t wait_ms)
{
	job_schedule(&self->transfers->turn, wait_ms);
}

/* --- requests --- */

static void give_up(struct fetch *f, const char *sentence, const char *member)
{
	fault_set(&f->refusal, FAULT_UNAVAILABLE, sentence, member);
}

static void give_up_routes(struct attachments *self, struct fetch *f)
{
	if (f->no_route || f->tries == 0)
		wanted_add(self, &f->name, f->member);
	if (f->no_route)
		give_up(f,
			FAULT_WORDS("%s is not connected to any of this node's hubs: it is "
				    "offline or uses another hub. Try again when it is online, "
				    "connect both nodes to the same hub, or use a USB drive "
				    "(trac sync)"),
			f->member);
	else if (f->tries > 0)
		give_up(f,
			FAULT_WORDS("%s did not answer: its tracd is stopped, or is an older "
				    "version"),
			f->member);
	else
		give_up(f,
			FAULT_WORDS("this node is connected neither to %s nor to a hub. Check "
				    "trac peers, or use a USB drive (trac sync)"),
			f->member);
}

/* Requests the next piece over the current route. */
static void transfer_ask(struct attachments *self, struct fetch *f)
{
	struct gossip g = { .type = GOSSIP_LETTER };
	uint32_t route[ROUTES_MAX];
	unsigned routes = core_routes(replication_core(self->replication), f->member, route,
				      ROUTES_MAX);
	if (routes == 0 && f->next > 0 && f->tries < TRIES_MAX) {
		f->tries++; /* the transfer had begun: a hub may be restarting */
		f->asked_ms = clock_mono_ms();
		return;
	}
	if (routes == 0 || f->tries >= TRIES_MAX * routes) {
		give_up_routes(self, f);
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
	relay_send(self->replication, f->link, &g);
}

/* Repeats requests over another route, and forgets transfers that no client asks about. */
static void on_turn(void *ctx)
{
	struct attachments *self = ctx;
	const int64_t now_ms = clock_mono_ms();
	bool busy = false;
	for (unsigned i = 0; i < TRANSFERS_MAX; i++) {
		struct fetch *f = &self->transfers->fetch[i];

		if (!f->used)
			continue;
		if (now_ms - f->polled_ms > FORGET_MS) {
			f->used = false;
			continue;
		}
		busy = true;
		if (!f->refusal.code && now_ms - f->asked_ms >= RELAY_WAIT_MS) {
			f->route++;
			transfer_ask(self, f);
		}
	}
	if (busy)
		turn_in(self, RELAY_TURN_MS);
}

/* --- received relayed messages --- */

static struct fetch *find_fetch(struct transfers *l, const struct gossip *g)
{
	for (unsigned i = 0; i < TRANSFERS_MAX; i++) {
		struct fetch *f = &l->fetch[i];

		if (f->used && !f->refusal.code && f->nonce == g->letter.nonce
		    && f->next == g->letter.offset
		    && !memcmp(f->name.b, g->letter.sha256, HASH_SIZE))
			return f;
	}
	return NULL;
}

int transfer_store(struct attachments *self, const struct gossip *g, struct fault *f)
{
	const struct span sealed = g->letter.body;
	const size_t size = sealed.size > SEAL_BYTES ? sealed.size - SEAL_BYTES : 0;
	uint8_t *piece = self->transfers->piece;
	struct hash name;
	memcpy(name.b, g->letter.sha256, HASH_SIZE);
	if (size == 0 || relay_decrypt(self->replication, sealed, piece) < 0)
		return fault_set(f, FAULT_PROTOCOL,
				 "%s sent data that this node cannot decrypt "
				 "with its link key (the key that secures its "
				 "connections). The key may have been changed "
				 "recently",
				 g->letter.from);
	return attachments_add(self, &name, g->letter.total, g->letter.offset,
			       (struct span){ piece, size }, f);
}

static void take_part(struct attachments *self, uint32_t link, const struct gossip *g)
{
	struct fetch *f = find_fetch(self->transfers, g);
	if (!f || strcmp(f->member, g->letter.from) != 0)
		return; /* late, or not requested */
	if (transfer_store(self, g, &f->refusal) < 0)
		return;
	f->size = g->letter.total;
	f->next = g->letter.offset + g->letter.body.size - SEAL_BYTES;
	f->tries = 0;
	f->no_route = false;
	if (f->next < f->size && link == f->link)
		transfer_ask(self, f);
	else if (f->next < f->size)
		f->asked_ms = 0; /* late, over the previous route: the timer asks again */
}

int transfer_refused(const struct attachments *self, const struct gossip *g, struct fault *f)
{
	const char *owner = g->letter.from;
	if (g->letter.code == LETTER_NOT_SHARED)
		return fault_set(f, FAULT_REFUSED,
				 "the member %s does not share this file with %s "
				 "(this node). Ask that member to run: trac "
				 "attach --share HASH %s",
				 owner, self->settings->member, self->settings->member);
	if (g->letter.code == LETTER_ABSENT)
		return fault_set(f, FAULT_ABSENT, "%s no longer has this file", owner);
	return fault_set(f, FAULT_BUSY, "%s cannot send the file now. Try again later", owner);
}

static void take_refusal(struct attachments *self, const struct gossip *g)
{
	struct fetch *f = find_fetch(self->transfers, g);
	const bool of_owner = f && !strcmp(f->member, g->letter.from);
	if (!f)
		return;
	if (!of_owner) { /* from a hub; another one may have a link */
		f->no_route = true;
		f->route++;
		transfer_ask(self, f);
	} else {
		transfer_refused(self, g, &f->refusal);
	}
}

void transfer_receive(struct attachments *self, uint32_t link, const struct gossip *g,
		      const struct member *from)
{
	if (link == 0 && (g->letter.kind == LETTER_PART || g->letter.kind == LETTER_REFUSAL))
		wanted_receive(self, g);
	else if (g->letter.kind == LETTER_REQUEST)
		transfer_take_request(self, link, g, from);
	else if (g->letter.kind == LETTER_PART)
		take_part(self, link, g);
	else if (g->letter.kind == LETTER_REFUSAL)
		take_refusal(self, g);
}

/* --- the local socket --- */

static struct fetch *transfer_begin(struct attachments *self, const struct hash *name,
				    const char *member, struct fault *f)
{
	const struct member *m = registry_by_name(self->registry, member);
	struct fetch *free_slot = NULL;
	for (unsigned i = 0; i < TRANSFERS_MAX && !free_slot; i++) {
		if (!self->transfers->fetch[i].used)
			free_slot = &self->transfers->fetch[i];
	}
	if (!m || !member_may_link(m)) {
		fault_set(f, FAULT_ABSENT,
			  "\"%s\" is not a member of this network. Run trac "
			  "members to list the members",
			  member_name_is_valid(member) ? member : "?");
		return NULL;
	}
	if (!strcmp(member, self->settings->member)) {
		fault_set(f, FAULT_ABSENT,
			  "this node does not have the file, and cannot fetch it "
			  "from %s, because that is this node's own name",
			  member);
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
	transfer_ask(self, free_slot);
	turn_in(self, RELAY_TURN_MS);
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

void answer_fetch(struct attachments *self, const Trac__Request *request, struct buffer *b)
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
	whole = attachments_size(self, &name);
	f = find_asked(self->transfers, &name, member);
	if (whole < 0 && !f)
		f = transfer_begin(self, &name, member, &fault);
	if (whole < 0 && !f) {
		reply_refusal(&fault, b);
		return;
	}
	write_progress(f, whole, b);
	if (!f)
		return;
	f->polled_ms = clock_mono_ms();
	if (whole >= 0 || f->refusal.code)
		f->used = false; /* the result was reported: the next request starts again */
}

/* The side of the owner: sends a file to members that may read it. */

/* Makes the relayed message with the piece that q asks for. Returns 0 or a letter_refusal. */
static unsigned make_part(struct attachments *self, const struct gossip *q, const struct member *to,
			  struct gossip *g)
{
	struct transfers *l = self->transfers;
	struct fault f = { 0 };
	struct hash name;
	memcpy(name.b, q->letter.sha256, HASH_SIZE);
	/* others do not even learn whether the file exists */
	if (!attachments_may_read(self, &name, to->name))
		return LETTER_NOT_SHARED;
	const int64_t size = attachments_size(self, &name);
	if (size <= 0 || q->letter.offset >= (uint64_t)size)
		return LETTER_ABSENT;
	const long got = attachments_read(self, &name, q->letter.offset, l->piece, LETTER_PIECE_MAX,
					  &f);
	if (got <= 0 || size > ATTACHMENT_BYTES_MAX
	    || seal_make(to->link_key, (struct span){ l->piece, (size_t)got }, l->sealed) < 0) {
		log_line(LOG_NOTE, "cannot send an attachment to %s: %s", to->name, f.text);
		return LETTER_BUSY;
	}
	*g = (struct gossip){ .type = GOSSIP_LETTER };
	g->letter.kind = LETTER_PART;
	memcpy(g->letter.to, q->letter.from, sizeof g->letter.to);
	memcpy(g->letter.sha256, q->letter.sha256, sizeof g->letter.sha256);
	g->letter.nonce = q->letter.nonce;
	g->letter.offset = q->letter.offset;
	g->letter.total = (uint64_t)size;
	g->letter.body = (struct span){ l->sealed, (size_t)got + SEAL_BYTES };
	return 0;
}

void transfer_take_request(struct attachments *self, uint32_t link, const struct gossip *q,
			   const struct member *from)
{
	struct gossip g;
	const unsigned code = make_part(self, q, from, &g);
	if (code)
		relay_refuse(self->replication, link, q, code);
	else
		relay_send(self->replication, link, &g);
}

/* --- by a USB drive --- */

/* Appends pieces from *offset on, or the refusal. Returns true when there are no more. */
static bool put_pieces(struct attachments *self, struct gossip q, const struct member *to,
		       uint64_t *offset, struct buffer *body)
{
	struct gossip g;
	while (body->used + GOSSIP_BYTES_MAX + 4 <= body->max && !body->failed) {
		q.letter.offset = *offset;
		const unsigned code = make_part(self, &q, to, &g);
		if (code && *offset > 0)
			return true;
		if (code)
			relay_make_refusal(&q, code, &g);
		if (relay_sign(self->replication, &g))
			usb_put_message(body, &g);
		if (code)
			return true;
		*offset += g.letter.body.size - SEAL_BYTES;
		if (*offset >= g.letter.total)
			return true;
	}
	return false;
}

/* Whether it asks this node for a file; *from is set to who asks. */
static bool is_for_us(const struct attachments *self, const struct gossip *g,
		      const struct member **from)
{
	struct fault f;
	if (g->type != GOSSIP_LETTER || g->letter.kind != LETTER_REQUEST
	    || strcmp(g->letter.to, self->settings->member) != 0)
		return false;
	*from = registry_by_name(self->registry, g->letter.from);
	return *from && member_may_link(*from)
	       && letter_check(&(*from)->key, self->settings->network, g, &f) == 0;
}

void attachments_put_pieces(struct attachments *self, struct span lacks, struct shared_place *at,
			    struct buffer *body)
{
	const struct member *from;
	struct reader r;
	uint32_t file = 0;
	bool full = false;
	reader_init(&r, lacks.data, lacks.size);
	while (r.left > 0 && !r.failed && !full && file < WANTED_MAX) {
		struct gossip_box box;
		struct fault f;

		if (gossip_unpack(&box, read_span(&r, GOSSIP_BYTES_MAX), &f) < 0)
			continue;
		if (is_for_us(self, &box.msg, &from) && file++ == at->file) {
			full = !put_pieces(self, box.msg, from, &at->offset, body);
			at->file += !full;
			at->offset = full ? at->offset : 0;
		}
		gossip_box_clear(&box);
	}
}
