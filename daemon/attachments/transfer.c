/*
 * Transfers files between members on request. A member requests a file piece by piece, in relayed
 * messages signed with its log key. The owner sends each piece, sealed to the link key of the
 * member, if it has allowed the member to read that file. Otherwise it refuses. It keeps no state
 * between pieces. Relayed messages use a direct link or one hub, which cannot read the file
 * (daemon/gossip/router.c).
 *
 * The requester sends a probe over every route, and fetches over the route that answers first. A
 * probe requests an offset beyond the end of any file, so every version answers it with a short
 * refusal. Answers keep the order of the requests. If a probe is answered before an earlier piece,
 * that piece was therefore lost, and only then is it requested again on the same route.
 * daemon/attachments/files.c checks the SHA-256 of the complete file.
 */
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <unistd.h>

#include "daemon/attachments/internal.h"
#include "daemon/common/clock.h"
#include "daemon/common/log.h"
#include "daemon/common/random.h"
#include "daemon/common/seal.h"
#include "proto/base/shell.h"
#include "proto/note/letter.h"
#include "proto/wire/unpack.h"

#define PROBE_OFFSET ATTACHMENT_BYTES_MAX
/* Interval of the probes while no piece arrives, and of the timer that checks all time limits. */
#define PROBE_MS 3000
#define TURN_MS 500
/* A transfer fails if the owner never answers, or if no piece arrives, for these times. The second
 * is long enough to notice a dead connection and to open a new one. */
#define NO_ANSWER_MS 45000
#define NO_PROGRESS_MS 120000
/* A silent route is abandoned after the first time, until its speed is known. Afterwards it gets
 * four times the longest wait for a piece, and at least the second time. */
#define FIRST_PIECE_MS 60000
#define PATIENCE_MIN_MS 15000
/* A transfer pauses if no client has asked about it for this time. */
#define FORGET_MS 30000
/* A piece has the size that the route carries in PIECE_MS, so that progress stays visible. */
#define PIECE_MS 1500
#define PIECE_MIN (16 * 1024)
#define PIECES_IN_FLIGHT 4

/* --- start and end --- */

static void on_turn(void *ctx);

int transfer_create(struct attachments *self, struct fault *f)
{
	struct transfers *l = calloc(1, sizeof *l);
	self->transfers = l;
	l->wanted = -1;
	job_init(&l->turn, self->runtime, "watch transfers of files", on_turn, self);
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

static bool is_running(const struct fetch *f)
{
	return f->used && !f->refusal.code && (f->size == 0 || f->next < f->size);
}

static unsigned list_routes(struct attachments *self, const struct fetch *f,
			    uint32_t route[ROUTES_MAX])
{
	return gossip_list_routes(replication_gossip(self->replication), f->member, route,
				  ROUTES_MAX);
}

static bool is_among(uint32_t link, const uint32_t *list, unsigned count)
{
	for (unsigned i = 0; i < count; i++) {
		if (list[i] == link)
			return true;
	}
	return false;
}

/* False if this node has no route, or if each of its hubs has reported that it has none. */
static bool may_reach_owner(struct attachments *self, const struct fetch *f)
{
	uint32_t route[ROUTES_MAX];
	const unsigned routes = list_routes(self, f, route);
	for (unsigned i = 0; i < routes; i++) {
		if (!is_among(route[i], f->dead_end, f->dead_ends))
			return true;
	}
	return false;
}

static void give_up(struct attachments *self, struct fetch *f)
{
	uint32_t route[ROUTES_MAX];
	if (!may_reach_owner(self, f))
		wanted_add(self, &f->name, f->member);
	if (list_routes(self, f, route) == 0)
		fault_set(&f->refusal, FAULT_UNAVAILABLE,
			  "this node is connected neither to %s nor to a hub. Check "
			  "trac peers, or use a USB drive (trac sync)",
			  f->member);
	else if (!may_reach_owner(self, f))
		fault_set(&f->refusal, FAULT_UNAVAILABLE,
			  "%s is not connected to any of this node's hubs: it is "
			  "offline or uses another hub. Try again when it is online, "
			  "connect both nodes to the same hub, or use a USB drive "
			  "(trac sync)",
			  f->member);
	else
		fault_set(&f->refusal, FAULT_UNAVAILABLE,
			  "no data has arrived from %s for %d s. A connection between the two "
			  "nodes may have failed, or that member's tracd does not respond. Check "
			  "trac peers, then repeat the command",
			  f->member, (f->has_answered ? NO_PROGRESS_MS : NO_ANSWER_MS) / 1000);
	if (f->next > 0)
		fault_prefix(&f->refusal, "the transfer stopped after %llu of %llu bytes",
			     (unsigned long long)f->next, (unsigned long long)f->size);
}

static void send_request(struct attachments *self, const struct fetch *f, uint32_t link,
			 uint64_t offset, uint64_t size)
{
	struct gossip g = { .type = GOSSIP_LETTER };
	g.letter.kind = LETTER_REQUEST;
	snprintf(g.letter.to, sizeof g.letter.to, "%s", f->member);
	memcpy(g.letter.sha256, f->name.b, HASH_SIZE);
	g.letter.nonce = f->nonce + f->round;
	g.letter.offset = offset;
	g.letter.total = size;
	relay_send(self->replication, link, &g);
}

/* Probes the current route. Without one, probes all routes except `skipped`. */
static void send_probes(struct attachments *self, struct fetch *f, uint32_t skipped)
{
	uint32_t route[ROUTES_MAX];
	const unsigned routes = list_routes(self, f, route);
	f->probed_ms = clock_mono_ms();
	for (unsigned i = 0; i < routes; i++) {
		if (f->link ? route[i] == f->link : route[i] != skipped)
			send_request(self, f, route[i], PROBE_OFFSET, 0);
	}
}

/* The route that has just failed is probed one interval later than the others. */
static void search_route(struct attachments *self, struct fetch *f)
{
	const uint32_t failed = f->link;
	f->link = 0;
	f->dead_ends = 0;
	f->round++;
	send_probes(self, f, failed);
}

/* The first piece on a route is requested alone: it shows the size of the file and of a piece. */
static void request_pieces(struct attachments *self, struct fetch *f)
{
	const uint64_t end = f->next == f->route_offset
				     ? f->next + 1
				     : MIN(f->size, f->next + PIECES_IN_FLIGHT * f->piece);
	for (f->asked = MAX(f->asked, f->next); f->asked < end; f->asked += f->piece) {
		f->round++;
		send_request(self, f, f->link, f->asked, f->piece);
	}
}

static void begin_route(struct attachments *self, struct fetch *f, uint32_t link)
{
	f->link = link;
	f->has_answered = true;
	f->dead_ends = 0;
	f->route_ms = f->probed_ms = clock_mono_ms();
	f->route_offset = f->asked = f->next;
	f->piece = PIECE_MIN;
	request_pieces(self, f);
}

static bool has_route_failed(struct attachments *self, const struct fetch *f, int64_t now_ms)
{
	uint32_t route[ROUTES_MAX];
	const unsigned routes = list_routes(self, f, route);
	const int64_t patience_ms = f->next == f->route_offset
					    ? FIRST_PIECE_MS
					    : MAX(PATIENCE_MIN_MS, 4 * f->longest_wait_ms);
	return !is_among(f->link, route, routes)
	       || now_ms - MAX(f->route_ms, f->progress_ms) >= patience_ms;
}

static void watch_fetch(struct attachments *self, struct fetch *f, int64_t now_ms)
{
	if (now_ms - f->progress_ms >= (f->has_answered ? NO_PROGRESS_MS : NO_ANSWER_MS))
		give_up(self, f);
	else if (f->link && has_route_failed(self, f, now_ms))
		search_route(self, f);
	else if (now_ms - MAX(f->probed_ms, f->progress_ms) >= PROBE_MS)
		send_probes(self, f, 0);
}

static void on_turn(void *ctx)
{
	struct attachments *self = ctx;
	const int64_t now_ms = clock_mono_ms();
	bool busy = false;
	for (unsigned i = 0; i < TRANSFERS_MAX; i++) {
		struct fetch *f = &self->transfers->fetch[i];

		f->used = f->used && now_ms - f->polled_ms <= FORGET_MS;
		busy = busy || f->used;
		if (is_running(f))
			watch_fetch(self, f, now_ms);
	}
	if (busy)
		turn_in(self, TURN_MS);
}

/* --- received relayed messages --- */

static struct fetch *find_fetch(struct transfers *l, const struct gossip *g)
{
	for (unsigned i = 0; i < TRANSFERS_MAX; i++) {
		struct fetch *f = &l->fetch[i];

		if (is_running(f) && g->letter.nonce - f->nonce <= f->round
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

/* The size of the next pieces, from the speed of the route so far. */
static uint64_t choose_piece(const struct fetch *f, int64_t now_ms)
{
	const uint64_t spent_ms = (uint64_t)(now_ms - f->route_ms) + 1;
	const uint64_t size = (f->next - f->route_offset) * PIECE_MS / spent_ms;
	return MIN(MAX(size, PIECE_MIN), LETTER_PIECE_MAX);
}

/* A late piece from an earlier route is as good as any other. */
static void take_part(struct attachments *self, const struct gossip *g)
{
	struct fetch *f = find_fetch(self->transfers, g);
	const int64_t now_ms = clock_mono_ms();
	if (!f || strcmp(f->member, g->letter.from) != 0 || g->letter.offset != f->next)
		return;
	if (transfer_store(self, g, &f->refusal) < 0) {
		f->next = 0; /* The next attempt must not resume. */
		return;
	}
	const uint64_t size = g->letter.body.size - SEAL_BYTES;
	f->size = g->letter.total;
	f->next += size;
	f->longest_wait_ms = MAX(f->longest_wait_ms, now_ms - f->progress_ms);
	f->progress_ms = now_ms;
	f->piece = choose_piece(f, now_ms);
	if (f->link && is_running(f))
		request_pieces(self, f);
}

int transfer_refused(const struct attachments *self, const struct gossip *g, struct fault *f)
{
	const char *owner = g->letter.from;
	if (g->letter.code == LETTER_NOT_SHARED)
		return fault_set(
			f, FAULT_REFUSED,
			"the member %s does not share this file with %s (this node). Ask that "
			"member to run: %s",
			owner, self->settings->member,
			shell_command("trac attach --share HASH %s", self->settings->member).text);
	if (g->letter.code == LETTER_ABSENT)
		return fault_set(f, FAULT_ABSENT, "%s no longer has this file", owner);
	return fault_set(f, FAULT_BUSY, "%s cannot send the file now. Try again later", owner);
}

/* The hub on that link is not connected to the owner. */
static void take_dead_end(struct attachments *self, struct fetch *f, uint32_t link)
{
	if (link == f->link)
		search_route(self, f);
	if (!is_among(link, f->dead_end, f->dead_ends) && f->dead_ends < ROUTES_MAX)
		f->dead_end[f->dead_ends++] = link;
	if (!f->has_answered && !may_reach_owner(self, f))
		give_up(self, f);
}

static void take_refusal(struct attachments *self, uint32_t link, const struct gossip *g)
{
	struct fetch *f = find_fetch(self->transfers, g);
	if (!f)
		return;
	const bool is_current = g->letter.nonce == f->nonce + f->round;
	if (strcmp(f->member, g->letter.from) != 0)
		take_dead_end(self, f, link);
	else if (g->letter.offset != PROBE_OFFSET || g->letter.code != LETTER_ABSENT)
		transfer_refused(self, g, &f->refusal);
	else if (is_current && f->link)
		search_route(self,
			     f); /* The probe has overtaken a piece, which is therefore lost. */
	else if (is_current)
		begin_route(self, f, link);
}

void transfer_receive(struct attachments *self, uint32_t link, const struct gossip *g,
		      const struct member *from)
{
	if (link == 0 && (g->letter.kind == LETTER_PART || g->letter.kind == LETTER_REFUSAL))
		wanted_receive(self, g);
	else if (g->letter.kind == LETTER_REQUEST)
		transfer_take_request(self, link, g, from);
	else if (g->letter.kind == LETTER_PART)
		take_part(self, g);
	else if (g->letter.kind == LETTER_REFUSAL)
		take_refusal(self, link, g);
}

/* --- the local socket --- */

static bool is_same(const struct fetch *f, const struct hash *name, const char *member)
{
	return hash_equal(&f->name, name) && !strcmp(f->member, member);
}

/* Returns the slot of an earlier attempt at this transfer, or else the slot that has been free for
 * longest. NULL: all are in use. */
static struct fetch *find_slot(struct transfers *l, const struct hash *name, const char *member)
{
	struct fetch *oldest = NULL;
	for (unsigned i = 0; i < TRANSFERS_MAX; i++) {
		struct fetch *f = &l->fetch[i];

		if (is_same(f, name, member))
			return f;
		if (!f->used && (!oldest || f->polled_ms < oldest->polled_ms))
			oldest = f;
	}
	return oldest;
}

/* Starts a transfer, or resumes it if the bytes of an earlier attempt are still stored. */
static struct fetch *transfer_begin(struct attachments *self, const struct hash *name,
				    const char *member, struct fault *f)
{
	const struct member *m = registry_by_name(self->registry, member);
	struct fetch *slot = find_slot(self->transfers, name, member);
	struct fetch fresh = { .used = true, .name = *name };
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
	if (!slot) {
		fault_set(f, FAULT_BUSY, "%d files are being fetched at once: try again later",
			  TRANSFERS_MAX);
		return NULL;
	}
	random_bytes(&fresh.nonce, sizeof fresh.nonce);
	snprintf(fresh.member, sizeof fresh.member, "%s", member);
	if (is_same(slot, name, member) && slot->next > 0
	    && slot->next == attachments_held(self, name)) {
		fresh.size = slot->size;
		fresh.next = slot->next;
	}
	fresh.polled_ms = fresh.progress_ms = clock_mono_ms();
	*slot = fresh;
	search_route(self, slot);
	if (!may_reach_owner(self, slot))
		give_up(self, slot);
	turn_in(self, TURN_MS);
	return slot;
}

static struct fetch *find_asked(struct transfers *l, const struct hash *name, const char *member)
{
	for (unsigned i = 0; i < TRANSFERS_MAX; i++) {
		struct fetch *f = &l->fetch[i];

		if (f->used && is_same(f, name, member))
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

void attachments_answer_fetch(struct attachments *self, const Trac__Request *request,
			      struct buffer *b)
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
	const size_t wanted = q->letter.total ? MIN(q->letter.total, LETTER_PIECE_MAX)
					      : LETTER_PIECE_MAX;
	const long got = attachments_read(self, &name, q->letter.offset, l->piece, wanted, &f);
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
