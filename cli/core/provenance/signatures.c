/* Waits for the signatures and cosignatures of events that were recorded a moment ago. */
#include <string.h>
#include <unistd.h>

#include "cli/core/home/home.h"
#include "cli/core/provenance/provenance.h"
#include "proto/wire/unpack.h"

/*
 * tracd signs an event just after it has acknowledged it, so the first pauses are short. A hub
 * cosigns one second later, and tells the author at once. Other nodes, and all peers of an older
 * hub, learn of it five seconds after that. The pauses are few, because a lookup may be large.
 */
static const unsigned pause_ms[] = { 100, 200, 400, 1200, 1200, 4800 };
#define SIGNATURE_PAUSES 3

static bool is_reachable(const struct member *hub, const char *self, const Trac__PeersReply *r)
{
	for (size_t i = 0; i < r->n_peer; i++) {
		if (r->peer[i]->member && strcmp(r->peer[i]->member, hub->name) == 0)
			return true;
	}
	return strcmp(hub->name, self) == 0;
}

/* Hubs cosign no log that is closed or forked, or whose author is revoked. */
static bool is_open(const struct opened_bundle *b, const struct proved_log *l)
{
	for (unsigned i = 0; i < b->fork_count; i++) {
		if (strcmp(b->fork[i].origin, l->origin) == 0)
			return false;
	}
	return member_may_link(l->author) && strcmp(l->author->origin, l->origin) == 0;
}

/* Counts this node and the connected hubs, if they may cosign the log. */
static unsigned count_cosigners(const struct view *v, const struct proved_log *l)
{
	const struct registry *r = v->bundle.registry;
	char self[MEMBER_NAME_MAX + 1];
	struct fault ignored; /* The next request reports it. */
	unsigned count = 0;
	Trac__Reply *reply = client_ask_plain(v->home, TRAC__REQUEST__BODY_PEERS,
					      TRAC__REPLY__BODY_PEERS, &ignored);
	home_member(v->home, self);
	for (unsigned i = 0; reply && i < registry_cosigners(r); i++) {
		const struct member *hub = registry_cosigner(r, i);
		count += hub != l->author && member_may_link(hub)
			 && is_reachable(hub, self, reply->peers);
	}
	unpack_free(reply);
	return count;
}

static bool expects_cosignature(const struct view *v)
{
	const struct opened_bundle *b = &v->bundle;
	for (const struct proved_log *l = b->log + 1; l < b->log + b->log_count; l++) {
		if (l->vouches.count < v->reach.need && is_open(b, l)
		    && l->vouches.count < count_cosigners(v, l))
			return true;
	}
	return false;
}

bool view_await_signatures(const struct view *v, unsigned *pauses)
{
	if (v->pending > 0 && *pauses >= SIGNATURE_PAUSES)
		return false;
	if (v->pending == 0 && *pauses < SIGNATURE_PAUSES)
		*pauses = SIGNATURE_PAUSES;
	if (*pauses == sizeof pause_ms / sizeof *pause_ms
	    || (v->pending == 0 && !expects_cosignature(v)))
		return false;
	usleep(pause_ms[(*pauses)++] * 1000);
	return true;
}
