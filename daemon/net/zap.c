/*
 * Decides which keys may connect. libzmq asks this REP socket during every CURVE handshake (RFC 27,
 * ZAP 1.0), and the loop answers from a table in memory. The User-Id in the answer, the key in
 * hexadecimal, is then attached to every message.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "daemon/common/clock.h"
#include "daemon/net/net.h"

#define ZAP_FRAMES 7             /* version, id, domain, address, routing id, mechanism, key */
#define REFUSALS_MS 3600000

static int compare_keys(const void *a, const void *b)
{
	return memcmp(a, b, KEY_BYTES);
}

static void replace_keys(uint8_t (**list)[KEY_BYTES], unsigned *list_count, const uint8_t *keys,
			 unsigned count)
{
	uint8_t (*copy)[KEY_BYTES] = calloc((size_t)count + 1, KEY_BYTES);
	if (count > 0)
		memcpy(copy, keys, (size_t)count * KEY_BYTES);
	qsort(copy, count, KEY_BYTES, compare_keys);
	free(*list);
	*list = copy;
	*list_count = count;
}

void zap_allow(struct net *n, const uint8_t *keys, unsigned count)
{
	replace_keys(&n->allowed, &n->allowed_count, keys, count);
}

void zap_invite(struct net *n, const uint8_t *keys, unsigned count)
{
	replace_keys(&n->invited, &n->invited_count, keys, count);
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

static bool admit_key(struct net *n, const uint8_t key[KEY_BYTES])
{
	if (zap_may_come(n, key) && !is_banned(n, key))
		return true;
	note_refusal(n, key);
	return false;
}

static void zap_take(struct source *s)
{
	char user[2 * KEY_BYTES + 1] = "";
	zframe_t *frame[ZAP_FRAMES];
	zmsg_t *request = zmsg_recv(s->socket);
	if (!request)
		return;
	for (unsigned i = 0; i < ZAP_FRAMES; i++)
		frame[i] = i == 0 ? zmsg_first(request) : zmsg_next(request);
	const bool good = zmsg_size(request) == ZAP_FRAMES && zframe_streq(frame[0], "1.0") &&
			  zframe_streq(frame[5], "CURVE") && zframe_size(frame[6]) == KEY_BYTES &&
			  admit_key(s->net, zframe_data(frame[6]));
	if (good)
		hex_write(user, zframe_data(frame[6]), KEY_BYTES);
	/* The reply has the version, the request's id, a status with its text, the User-Id and no
	 * metadata. With status 300 instead of 400, the client would try again at once. */
	zsock_send(s->socket, "sfsssz", "1.0", frame[1], good ? "200" : "400",
		   good ? "OK" : "refused", user);
	zmsg_destroy(&request);
}

int zap_open(struct net *n, struct fault *f)
{
	static const struct source_calls calls = { .take = zap_take };
	zsock_t *socket = socket_create(ZMQ_REP, f);
	if (!socket)
		return -1;
	if (zmq_bind(zsock_resolve(socket), "inproc://zeromq.zap.01") < 0) {
		fault_set(f, FAULT_IO, "cannot create the socket that authenticates peers (ZAP): "
			  "%s", zmq_strerror(zmq_errno()));
		zsock_destroy(&socket);
		return -1;
	}
	return source_open(&n->zap, n, socket, &calls, f);
}
