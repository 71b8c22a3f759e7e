/*
 * Decides which keys may connect. libzmq asks this REP socket during every CURVE handshake (RFC 27,
 * ZAP 1.0), and the loop answers from a table in memory. The User-Id in the answer, the key in
 * hexadecimal, is then attached to every message.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <zmq.h>

#include "daemon/host/clock.h"
#include "daemon/net/net.h"

#define ZAP_FRAMES 7             /* version, id, domain, address, routing id, mechanism, key */
#define ZAP_FRAME_MAX 256
#define REFUSALS_MS 3600000

struct request {
	unsigned frames;
	size_t size[ZAP_FRAMES];
	uint8_t frame[ZAP_FRAMES][ZAP_FRAME_MAX];
	bool is_odd;             /* too many frames, or a frame that is too long */
};

static int compare_keys(const void *a, const void *b)
{
	return memcmp(a, b, KEY_BYTES);
}

static int replace_keys(uint8_t (**list)[KEY_BYTES], unsigned *list_count, const uint8_t *keys,
			unsigned count)
{
	uint8_t (*copy)[KEY_BYTES] = calloc((size_t)count + 1, KEY_BYTES);
	if (!copy)
		return -1;
	if (count > 0)
		memcpy(copy, keys, (size_t)count * KEY_BYTES);
	qsort(copy, count, KEY_BYTES, compare_keys);
	free(*list);
	*list = copy;
	*list_count = count;
	return 0;
}

int zap_allow(struct net *n, const uint8_t *keys, unsigned count)
{
	return replace_keys(&n->allowed, &n->allowed_count, keys, count);
}

int zap_invite(struct net *n, const uint8_t *keys, unsigned count)
{
	return replace_keys(&n->invited, &n->invited_count, keys, count);
}

static bool is_banned(const struct net *n, const uint8_t key[KEY_BYTES])
{
	int64_t now_ms = clock_mono_ms();
	for (unsigned i = 0; i < BANS_MAX; i++) {
		if (n->ban[i].until_ms > now_ms && memcmp(n->ban[i].key, key, KEY_BYTES) == 0)
			return true;
	}
	return false;
}

bool zap_is_allowed(const struct net *n, const uint8_t key[KEY_BYTES])
{
	return n->allowed &&
	       bsearch(key, n->allowed, n->allowed_count, KEY_BYTES, compare_keys) != NULL;
}

bool zap_is_invited(const struct net *n, const uint8_t key[KEY_BYTES])
{
	return n->invited && !zap_is_allowed(n, key) &&
	       bsearch(key, n->invited, n->invited_count, KEY_BYTES, compare_keys) != NULL;
}

bool zap_may_come(const struct net *n, const uint8_t key[KEY_BYTES])
{
	return n->is_open || zap_is_allowed(n, key) || zap_is_invited(n, key);
}

void zap_ban(struct net *n, const uint8_t key[KEY_BYTES])
{
	struct ban *b = &n->ban[n->ban_next++ % BANS_MAX];
	memcpy(b->key, key, KEY_BYTES);
	b->until_ms = clock_mono_ms() + BAN_MS;
}

static bool request_read(void *socket, struct request *r)
{
	int more = 1;
	size_t more_size = sizeof more;
	*r = (struct request){ .frames = 0 };
	while (more) {
		uint8_t left_over[1];
		bool fits = r->frames < ZAP_FRAMES;
		int size = zmq_recv(socket, fits ? r->frame[r->frames] : left_over,
				    fits ? ZAP_FRAME_MAX : 1, ZMQ_DONTWAIT);
		if (size < 0)
			return false;
		if (!fits || size > ZAP_FRAME_MAX)
			r->is_odd = true;
		else
			r->size[r->frames++] = (size_t)size;
		if (zmq_getsockopt(socket, ZMQ_RCVMORE, &more, &more_size) < 0)
			return false;
	}
	return true;
}

static bool frame_is(const struct request *r, unsigned i, const char *text)
{
	return r->size[i] == strlen(text) && memcmp(r->frame[i], text, r->size[i]) == 0;
}

static bool is_told(const struct refusals *r, const uint8_t key[KEY_BYTES], bool is_banned)
{
	for (unsigned i = 0; i < r->count; i++) {
		if (r->told[i].is_banned == is_banned &&
		    memcmp(r->told[i].key, key, KEY_BYTES) == 0)
			return true;
	}
	return r->count == REFUSALS_TOLD_MAX;
}

static void note_refusal(struct net *n, const uint8_t key[KEY_BYTES])
{
	struct refusals *r = &n->refusals;
	const bool is_banned = zap_may_come(n, key);
	char before[64] = "";
	if (clock_mono_ms() - r->since_ms >= REFUSALS_MS) {
		r->since_ms = clock_mono_ms();
		r->count = 0;
	}
	if (is_told(r, key, is_banned)) {
		r->untold++;
		return;
	}
	if (r->untold > 0)
		snprintf(before, sizeof before, " (%u earlier refusals not shown)", r->untold);
	report_note(n, LOG_NOTE, "key %s... is refused: %s%s", key_name(key),
		    is_banned ? "it is blocked for 30 s after flooding or invalid messages" :
		    "it belongs to no member, or was revoked", before);
	memcpy(r->told[r->count].key, key, KEY_BYTES);
	r->told[r->count++].is_banned = is_banned;
	r->untold = 0;
}

/* Returns 200 if the key may connect, else 400. With 300, the client would try again at once. */
static const char *zap_judge(struct net *n, const struct request *r)
{
	if (r->is_odd || r->frames != ZAP_FRAMES || !frame_is(r, 0, "1.0") ||
	    !frame_is(r, 5, "CURVE") || r->size[6] != KEY_BYTES)
		return "400";
	const uint8_t *key = r->frame[6];
	if (zap_may_come(n, key) && !is_banned(n, key))
		return "200";
	note_refusal(n, key);
	return "400";
}

static void zap_take(struct source *s)
{
	static struct request r;
	char user[2 * KEY_BYTES + 1] = "";
	if (!request_read(s->socket, &r))
		return;
	const char *status = zap_judge(s->net, &r);
	bool good = strcmp(status, "200") == 0;
	if (good)
		hex_write(user, r.frame[6], KEY_BYTES);
	zmq_send(s->socket, "1.0", 3, ZMQ_SNDMORE);
	zmq_send(s->socket, r.frame[1], r.frames > 1 ? r.size[1] : 0, ZMQ_SNDMORE);
	zmq_send(s->socket, status, 3, ZMQ_SNDMORE);
	zmq_send(s->socket, good ? "OK" : "refused", good ? 2 : 7, ZMQ_SNDMORE);
	zmq_send(s->socket, user, strlen(user), ZMQ_SNDMORE);
	zmq_send(s->socket, "", 0, ZMQ_DONTWAIT);
}

int zap_open(struct net *n, struct fault *f)
{
	static const struct source_calls calls = { .take = zap_take };
	void *socket = zmq_socket(n->context, ZMQ_REP);
	if (!socket || zmq_bind(socket, "inproc://zeromq.zap.01") < 0) {
		fault_set(f, FAULT_IO, "cannot create the socket that authenticates peers (ZAP): "
			  "%s", zmq_strerror(zmq_errno()));
		if (socket)
			zmq_close(socket);
		return -1;
	}
	return source_open(&n->zap, n, socket, &calls, f);
}
