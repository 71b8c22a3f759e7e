/* Signs, exchanges and stores listings, and chooses the public address for labels. */
#include "daemon/upkeep/listings.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "daemon/ask/asker.h"
#include "daemon/gossip/stick.h"
#include "daemon/host/clock.h"
#include "daemon/process/reply.h"
#include "daemon/record/private_data.h"
#include "proto/event/commune.h"
#include "proto/note/answer.h"
#include "proto/wire/unpack.h"
#include "store/private/facts.h"

#define LISTING_BYTES_MAX 1024
#define SIGNED_BYTES_MAX (LISTING_BYTES_MAX + 128)
#define FACT_NAME_SIZE (sizeof FACT_LISTING + MEMBER_NAME_MAX)
/* A listing may be dated this far in the future. */
#define AHEAD_MAX_MS 3600000
/* The pause between two exchanges doubles up to these values. Hubs relay, so they ask more. */
#define PAUSE_HUB_S 60
#define PAUSE_WORKSHOP_S 3600
/* New listings are written together after this delay, which limits the writes that others cause. */
#define SAVE_DELAY_S 1
#define SAVE_RETRY_S 60
/* The nonce of the answer that carries listings on a USB drive. No question has this nonce. */
#define STICK_NONCE UINT64_C(0xffffffff00000000)

struct slot {
	Trac__SignedListing *sealed; /* owned, like the next; NULL: there is no listing */
	Trac__Listing *listing;
	bool is_unsaved;
};

struct listings {
	struct event *exchange, *save;
	unsigned pause_s;
	unsigned loaded;               /* the number of members that were looked up on disk */
	struct slot slot[MEMBERS_MAX]; /* in the order of the member log */
};

static struct slot *slot_of(const struct node *n, const struct member *m)
{
	return &n->listings->slot[m - registry_member(n->registry, 0)];
}

const Trac__Listing *listing_of(const struct node *n, const struct member *m)
{
	return slot_of(n, m)->listing;
}

static const struct member *self_of(const struct node *n)
{
	return registry_by_name(n->registry, n->settings.member);
}

static bool is_hub(const struct member *m)
{
	return m->role != TRAC__ROLE__WORKSHOP;
}

/* A restored workshop needs its own listing, in case it has to withdraw it. */
static bool is_kept_by(const struct member *keeper, const struct member *m)
{
	return keeper && member_may_link(m) && (is_hub(keeper) || is_hub(m) || m == keeper);
}

static void start_timer(struct event *timer, unsigned seconds)
{
	evtimer_add(timer, &(struct timeval){ .tv_sec = seconds });
}

/* --- one listing --- */

static void slot_clear(struct slot *s)
{
	unpack_free(s->sealed);
	unpack_free(s->listing);
	*s = (struct slot){ 0 };
}

/* Parses a SignedListing. The slot is empty if the bytes are malformed or exceed a limit. */
static struct slot slot_parse(const struct buffer *b)
{
	struct fault f;
	struct slot s = { 0 };
	if (!b->failed)
		s.sealed = unpack(&trac__signed_listing__descriptor,
				  (struct span){ b->data, b->used }, UNPACK_KEEP_UNKNOWN, &f);
	if (s.sealed && s.sealed->signature.len == ANSWER_SIGNATURE_SIZE)
		s.listing = unpack(&trac__listing__descriptor,
				   (struct span){ s.sealed->listing.data, s.sealed->listing.len },
				   UNPACK_KEEP_UNKNOWN, &f);
	const Trac__Listing *l = s.listing;
	if (!l || strlen(l->contact) > NOTICE_MAX || strlen(l->hours) > TITLE_MAX
	    || (*l->public_url && !public_url_is_valid(l->public_url)))
		slot_clear(&s);
	return s;
}

/* A listing is signed like an answer that nobody has asked for. No member has an empty name. */
static struct answered signed_text(const struct node *n, const struct member *m,
				   const Trac__SignedListing *s)
{
	return (struct answered){ .network = n->settings.network,
				  .hub = m->name,
				  .asker = "",
				  .question = { (const uint8_t *)"listing", 7 },
				  .answer = { s->listing.data, s->listing.len } };
}

static bool is_signed_by(const struct node *n, const struct member *m, const Trac__SignedListing *s)
{
	const struct answered text = signed_text(n, m, s);
	struct fault f;
	return answer_check(&m->key, &text, s->signature.data, &f) == 0;
}

/* A date in the future comes from a wrong clock. It counts as 0, so that it blocks no update. */
static int64_t date_of(const struct slot *s)
{
	const int64_t ms = s->listing ? s->listing->made_ms : 0;
	return ms > 0 && ms <= clock_wall_ms() + AHEAD_MAX_MS ? ms : 0;
}

/* --- the public address --- */

/* A hub ranks first if this node's region is delegated to it, and second if it is in the region. */
static int rank_hub(const struct member *hub, const struct member *self)
{
	char here[4], there[4];
	commune_department(self->commune, here);
	commune_department(hub->commune, there);
	const char *region = department_region(here);
	if (!*region)
		return 1;
	if (!strncmp(hub->region, region, 2))
		return 3;
	return strcmp(department_region(there), region) != 0 ? 1 : 2;
}

static const char *choose_address(const struct node *n)
{
	const struct member *self = self_of(n);
	const char *url = "";
	int best = 0;
	for (unsigned i = 0; self && i < registry_count(n->registry); i++) {
		const struct member *m = registry_member(n->registry, i);
		const Trac__Listing *l = listing_of(n, m);
		if (l && *l->public_url && is_hub(m) && member_may_link(m)
		    && rank_hub(m, self) > best) {
			best = rank_hub(m, self);
			url = l->public_url;
		}
	}
	return url;
}

/* --- storage --- */

static const char *fact_name(const struct member *m, char out[FACT_NAME_SIZE])
{
	snprintf(out, FACT_NAME_SIZE, FACT_LISTING "%s", m->name);
	return out;
}

/* Reads the listings of new members. Returns false if the private database is unreadable. */
static bool load(struct node *n)
{
	struct listings *all = n->listings;
	char name[FACT_NAME_SIZE];
	struct fault f;
	struct private_db *db = private_data(n, &f);
	for (; db && all->loaded < registry_count(n->registry); all->loaded++) {
		const struct member *m = registry_member(n->registry, all->loaded);
		struct buffer b = { .max = SIGNED_BYTES_MAX };
		const int found = fact_get_text(db, fact_name(m, name), &b, &f);
		if (found > 0)
			*slot_of(n, m) = slot_parse(&b);
		buffer_clear(&b);
		if (found < 0)
			return false;
	}
	return db != NULL;
}

static int save_listing(struct node *n, const struct member *m, struct fault *f)
{
	char name[FACT_NAME_SIZE];
	struct buffer b = { .max = SIGNED_BYTES_MAX };
	struct private_db *db = private_data_write(n, f);
	int rc = -1;
	pack(slot_of(n, m)->sealed, &b);
	if (db && !b.failed)
		rc = fact_set_text(db, fact_name(m, name), (struct span){ b.data, b.used }, f);
	buffer_clear(&b);
	return rc;
}

/* The address is stored where trac finds it even while tracd is stopped. */
static int save_address(struct node *n, struct fault *f)
{
	const char *url = choose_address(n);
	char stored[PUBLIC_URL_MAX + 1];
	struct private_db *db = private_data(n, f);
	if (!db || fact_get_string(db, FACT_PUBLIC_URL, stored, sizeof stored, f) < 0)
		return -1;
	if (!strcmp(stored, url))
		return 0;
	const struct span text = { (const uint8_t *)url, strlen(url) };
	return private_data_write(n, f) ? fact_set_text(db, FACT_PUBLIC_URL, text, f) : -1;
}

/* Writes run from a timer, because the recorder may have a transaction open during an exchange. */
static void on_save(evutil_socket_t fd, short what, void *ctx)
{
	struct node *n = ctx;
	struct listings *all = n->listings;
	struct fault f = { 0 };
	(void)fd;
	(void)what;
	private_data_settle(n);
	int rc = load(n) ? save_address(n, &f) : -1;
	for (unsigned i = 0; rc == 0 && i < all->loaded; i++) {
		if (all->slot[i].is_unsaved)
			rc = save_listing(n, registry_member(n->registry, i), &f);
	}
	if (private_data_commit(n, rc, &f) < 0) {
		start_timer(all->save, SAVE_RETRY_S);
		return;
	}
	for (unsigned i = 0; i < all->loaded; i++)
		all->slot[i].is_unsaved = false;
}

static void save_soon(struct node *n)
{
	if (!evtimer_pending(n->listings->save, NULL))
		start_timer(n->listings->save, SAVE_DELAY_S);
}

/* Keeps a copy of a listing if it is newer than the one held, and its member has signed it. */
static void keep(struct node *n, const Trac__SignedListing *sealed)
{
	struct buffer b = { .max = SIGNED_BYTES_MAX };
	pack(sealed, &b);
	struct slot s = slot_parse(&b);
	const struct member *m = s.listing ? registry_by_name(n->registry, s.listing->member)
					   : NULL;
	buffer_clear(&b);
	if (!m || !is_kept_by(self_of(n), m) || date_of(&s) <= date_of(slot_of(n, m))
	    || !is_signed_by(n, m, s.sealed)) {
		slot_clear(&s);
		return;
	}
	s.is_unsaved = true;
	slot_clear(slot_of(n, m));
	*slot_of(n, m) = s;
	save_soon(n);
}

static void keep_all(struct node *n, const Trac__ListingsReply *r)
{
	for (size_t i = 0; i < r->n_listing && i < registry_count(n->registry); i++)
		keep(n, r->listing[i]);
}

/* --- this node's listing --- */

static void describe_self(struct node *n, Trac__Listing *l)
{
	struct settings *s = &n->settings;
	const unsigned needed = PAGES_DEVICES | PAGES_VERIFY;
	l->member = s->member;
	if (s->role != TRAC__ROLE__WORKSHOP) {
		if (*s->http && (settings_pages(s) & needed) == needed)
			l->public_url = s->public_url;
		return;
	}
	l->has_accepts = true;
	l->accepts = settings_accepted_types(s);
	if (s->directory_contact) {
		l->contact = s->contact;
		l->hours = s->directory_hours;
	}
}

static bool is_same(const Trac__Listing *a, const Trac__Listing *b)
{
	return !strcmp(a->public_url, b->public_url) && !strcmp(a->contact, b->contact)
	       && !strcmp(a->hours, b->hours) && a->accepts == b->accepts;
}

/* Signs a new listing if the settings or the keys have changed. Returns this node's member, or NULL
 * if the node cannot take part in an exchange yet. */
static const struct member *prepare(struct node *n)
{
	const struct member *self = self_of(n);
	if (!self || n->stopping || !load(n))
		return NULL;
	const struct slot *own = slot_of(n, self);
	const Trac__Listing empty = TRAC__LISTING__INIT;
	Trac__Listing now = empty;
	describe_self(n, &now);
	if (is_same(&now, own->listing ? own->listing : &empty)
	    && (!own->listing || (date_of(own) && is_signed_by(n, self, own->sealed))))
		return self;
	Trac__SignedListing s = TRAC__SIGNED_LISTING__INIT;
	uint8_t signature[ANSWER_SIGNATURE_SIZE];
	struct buffer b = { .max = LISTING_BYTES_MAX };
	struct fault f;
	now.has_made_ms = s.has_listing = s.has_signature = true;
	now.made_ms = clock_wall_ms() > date_of(own) ? clock_wall_ms() : date_of(own) + 1;
	pack(&now, &b);
	s.listing = (ProtobufCBinaryData){ b.used, b.data };
	s.signature = (ProtobufCBinaryData){ sizeof signature, signature };
	const struct answered text = signed_text(n, self, &s);
	if (!b.failed && answer_sign(n->signer, &text, signature, &f) == 0)
		keep(n, &s);
	buffer_clear(&b);
	return self;
}

/* --- the exchange over the network --- */

void listings_answer(struct node *n, const Trac__ListingsRequest *q, const struct member *asker,
		     struct buffer *b)
{
	Trac__SignedListing *listing[MEMBERS_MAX];
	Trac__ListingsReply reply = TRAC__LISTINGS_REPLY__INIT;
	const unsigned count = prepare(n) ? registry_count(n->registry) : 0;
	if (count && q->own)
		keep(n, q->own);
	for (unsigned i = 0; i < count; i++) {
		const struct slot *s = &n->listings->slot[i];
		const int64_t known_ms = i < q->n_known_ms ? q->known_ms[i] : 0;
		if (s->sealed && date_of(s) > known_ms
		    && is_kept_by(asker, registry_member(n->registry, i)))
			listing[reply.n_listing++] = s->sealed;
	}
	reply.listing = listing;
	reply_body(TRAC__REPLY__BODY_LISTINGS, &reply, b);
}

/* A hub of version 1.0.0 replies with a refusal. */
static void on_replies(void *ctx, const struct told *told, unsigned count)
{
	struct node *n = event_get_callback_arg(ctx);
	for (unsigned i = 0; i < count && load(n); i++) {
		const Trac__Reply *r = told[i].reply->reply;
		if (r && r->body_case == TRAC__REPLY__BODY_LISTINGS)
			keep_all(n, r->listings);
	}
}

static void on_exchange(evutil_socket_t fd, short what, void *ctx)
{
	struct node *n = ctx;
	struct listings *all = n->listings;
	Trac__ListingsRequest q = TRAC__LISTINGS_REQUEST__INIT;
	Trac__Request request = TRAC__REQUEST__INIT;
	int64_t known_ms[MEMBERS_MAX];
	const unsigned most_s = n->settings.role == TRAC__ROLE__WORKSHOP ? PAUSE_WORKSHOP_S
									 : PAUSE_HUB_S;
	const struct member *self = prepare(n);
	(void)fd;
	(void)what;
	all->pause_s = 2 * all->pause_s < most_s ? 2 * all->pause_s : most_s;
	start_timer(all->exchange, all->pause_s);
	if (!self)
		return;
	/* The chosen hub may have been revoked. */
	save_soon(n);
	for (; q.n_known_ms < all->loaded; q.n_known_ms++)
		known_ms[q.n_known_ms] = date_of(&all->slot[q.n_known_ms]);
	q.known_ms = known_ms;
	q.own = slot_of(n, self)->sealed;
	request.body_case = TRAC__REQUEST__BODY_LISTINGS;
	request.listings = &q;
	asker_ask(n, &request, HUBS_TRIED_MAX, on_replies, all->exchange);
}

void listings_soon(struct node *n)
{
	if (n->listings->pause_s == 1)
		return;
	n->listings->pause_s = 1;
	start_timer(n->listings->exchange, 1);
}

/* --- the exchange by USB drive --- */

void listings_put(struct node *n, struct buffer *messages)
{
	Trac__SignedListing *listing[MEMBERS_MAX];
	Trac__ListingsReply reply = TRAC__LISTINGS_REPLY__INIT;
	struct gossip g = { .type = GOSSIP_ANSWER };
	struct buffer b = { .max = ANSWER_PIECE_MAX };
	const struct member *self = prepare(n);
	for (unsigned i = 0; self && i < registry_count(n->registry); i++) {
		const struct member *m = registry_member(n->registry, i);
		if (slot_of(n, m)->sealed && (is_hub(m) || m == self))
			listing[reply.n_listing++] = slot_of(n, m)->sealed;
	}
	if (!reply.n_listing)
		return;
	reply.listing = listing;
	pack(&reply, &b);
	g.answer.nonce = STICK_NONCE;
	g.answer.total = b.used;
	g.answer.body = (struct span){ b.data, b.used };
	if (!b.failed)
		stick_put(messages, &g);
	buffer_clear(&b);
}

bool listings_take(struct node *n, const struct gossip *answer)
{
	struct fault f;
	if (answer->answer.nonce != STICK_NONCE)
		return false;
	Trac__ListingsReply *r = unpack(&trac__listings_reply__descriptor, answer->answer.body,
					UNPACK_KEEP_UNKNOWN, &f);
	if (r && load(n))
		keep_all(n, r);
	unpack_free(r);
	return true;
}

/* --- creation --- */

int listings_create(struct node *n, struct fault *f)
{
	struct listings *all = n->listings = calloc(1, sizeof *all);
	if (all) {
		all->exchange = evtimer_new(n->base, on_exchange, n);
		all->save = evtimer_new(n->base, on_save, n);
	}
	if (!all || !all->exchange || !all->save)
		return fault_set(f, FAULT_FULL, "not enough memory for the workshops");
	load(n);
	listings_soon(n);
	return 0;
}

void listings_destroy(struct node *n)
{
	struct listings *all = n->listings;
	if (!all)
		return;
	if (all->exchange)
		event_free(all->exchange);
	if (all->save)
		event_free(all->save);
	for (unsigned i = 0; i < all->loaded; i++)
		slot_clear(&all->slot[i]);
	free(all);
	n->listings = NULL;
}
