/*
 * Nobody may list the devices of the network by guessing codes. Pages are found by drawn labels
 * alone (proto/ident/label.h). There are 2^38; the check character helps against misreading, not
 * against guessing, since anyone can compute it. With 300,000 labels in use one guess in 900,000 is
 * right.
 *
 * Each network may ask for GUESSES labels within an hour, and for each as often as it likes: a
 * workshop shows the same page to many people. So an address finds a label by guessing once in half
 * a year. Networks share a few slots, which also limits who has many addresses; no address is kept.
 */
#include <arpa/inet.h>
#include <string.h>

#include <event2/http.h>

#include "daemon/common/clock.h"
#include "daemon/http/http.h"
#include "proto/base/hashtable.h"
#include "proto/ident/label.h"

#define GUESSES 200
#define HOUR_MS 3600000
#define SLOTS 64

/* A label that was asked for. at_ms: when first; 0: none. */
struct guess {
	uint64_t label;
	int64_t at_ms;
};

/* Reads an IPv4 or IPv6 address; the former becomes ::ffff:a.b.c.d. */
static bool parse_address(const char *text, struct in6_addr *out)
{
	*out = (struct in6_addr){ .s6_addr = { [10] = 0xff, [11] = 0xff } };
	return inet_pton(AF_INET, text, out->s6_addr + 12) == 1 ||
	       inet_pton(AF_INET6, text, out) == 1;
}

/* A proxy runs on this machine, in another container or on the local network. */
static bool may_be_proxy(const struct in6_addr *a)
{
	const uint32_t v4 = get_u32(a->s6_addr + 12);
	if (!IN6_IS_ADDR_V4MAPPED(a))
		return IN6_IS_ADDR_LOOPBACK(a) || (a->s6_addr[0] & 0xfe) == 0xfc;
	/* 127/8, 10/8, 172.16/12 and 192.168/16 */
	return v4 >> 24 == 127 || v4 >> 24 == 10 || v4 >> 20 == 0xac1 || v4 >> 16 == 0xc0a8;
}

/* The visitor's network: the first 24 bits of an IPv4 address, 48 of an IPv6 one. The address is
 * the last one in X-Forwarded-For if a proxy may have sent it, and otherwise the connection's. */
static uint64_t network_of(struct evhttp_request *r)
{
	const char *list = evhttp_find_header(evhttp_request_get_input_headers(r),
					      "X-Forwarded-For");
	const char *last = list ? strrchr(list, ',') : NULL;
	struct in6_addr address, forwarded;
	char *peer = NULL;
	ev_uint16_t port;
	evhttp_connection_get_peer(evhttp_request_get_connection(r), &peer, &port);
	if (!peer || !parse_address(peer, &address))
		return 0;
	last = last ? last + 1 : list ? list : "";
	if (may_be_proxy(&address) && parse_address(last + strspn(last, " "), &forwarded))
		address = forwarded;
	if (IN6_IS_ADDR_V4MAPPED(&address))
		return hash_number(get_u32(address.s6_addr + 12) >> 8);
	return hash_number(get_u64(address.s6_addr) >> 16 | UINT64_C(1) << 60);
}

/* A label is the same one however it is typed. */
static uint64_t label_hash(const char *typed)
{
	char label[LABEL_SIZE + 1];
	return hash_text(label_read(typed, label) ? label : typed);
}

unsigned guess_wait_s(struct evhttp_request *r, const char *typed)
{
	static struct guess all[SLOTS][GUESSES];
	struct guess *slot = all[network_of(r) % SLOTS], *oldest = slot;
	const uint64_t label = label_hash(typed);
	const int64_t now = clock_mono_ms();
	for (unsigned i = 0; i < GUESSES; i++) {
		if (slot[i].at_ms && slot[i].label == label)
			return 0;
		oldest = slot[i].at_ms < oldest->at_ms ? &slot[i] : oldest;
	}
	if (oldest->at_ms && now - oldest->at_ms < HOUR_MS)
		return (unsigned)((HOUR_MS - (now - oldest->at_ms)) / 1000) + 1;
	*oldest = (struct guess){ label, now };
	return 0;
}
