/*
 * A listing holds the details that a member publishes about itself and can change: its version,
 * title and commune, and a hub's public address or a workshop's entry in the directory and its
 * number of open requests. Listings are signed but are in no log. Members exchange them with hubs,
 * and keep the newest one of each member in the private database. A hub keeps all listings, and a
 * workshop only its own and those of the hubs.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "daemon/common/clock.h"
#include "daemon/partners/internal.h"
#include "proto/calendar/civil.h"
#include "proto/calendar/commune.h"
#include "proto/note/answer.h"
#include "proto/wire/unpack.h"
#include "store/private/facts.h"
#include "store/private/members.h"
#include "store/private/requests.h"

#define LISTING_BYTES_MAX 1024
#define SIGNED_BYTES_MAX (LISTING_BYTES_MAX + 128)
#define VERSION_MAX 40
/* A listing may be dated this far in the future. */
#define AHEAD_MAX_MS 3600000
/* The pause between two exchanges doubles up to these values. Hubs relay, so they ask more. */
#define PAUSE_HUB_S 60
#define PAUSE_WORKSHOP_S 3600
/* New listings are written together after this delay, which limits the writes that others cause. */
#define SAVE_DELAY_S 1
#define SAVE_RETRY_S 60
/* The nonce of the answer that carries listings on a USB drive. No question has this nonce. */
#define DRIVE_NONCE UINT64_C(0xffffffff00000000)

struct slot {
	Trac__SignedListing *sealed; /* owned, like the next; NULL: there is no listing */
	Trac__Listing *listing;
	bool is_unsaved;
};

struct listings {
	struct job exchange, save;
	unsigned pause_s;
	unsigned loaded;                   /* the number of members that were looked up on disk */
	struct slot slot[MEMBERS_MAX];     /* in the order of the member log */
	int64_t connected_ms[MEMBERS_MAX]; /* the values of FACT_CONNECTED, in the same order */
};

static struct slot *slot_of(const struct partners *self, const struct member *m)
{
	return &self->listings->slot[m - registry_member(self->registry, 0)];
}

const Trac__Listing *partners_find_listing(const struct partners *self, const struct member *m)
{
	return slot_of(self, m)->listing;
}

static const struct member *self_of(const struct partners *self)
{
	return registry_by_name(self->registry, self->settings->member);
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

static void start_timer(struct job *timer, unsigned seconds)
{
	job_schedule(timer, seconds * INT64_C(1000));
}

/* --- one listing --- */

static void slot_clear(struct slot *s)
{
	unpack_free(s->sealed);
	unpack_free(s->listing);
	*s = (struct slot){ 0 };
}

static bool is_valid(const Trac__Listing *l)
{
	return strlen(l->contact) <= NOTICE_MAX && strlen(l->hours) <= TITLE_MAX
	       && (!*l->public_url || public_url_is_valid(l->public_url))
	       && strlen(l->version) <= VERSION_MAX && strlen(l->title) <= TITLE_MAX
	       && strlen(l->commune) <= COMMUNE_SIZE;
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
	if (!s.listing || !is_valid(s.listing))
		slot_clear(&s);
	return s;
}

/* A listing is signed like an answer that nobody has asked for. No member has an empty name. */
static struct answered signed_text(const struct partners *self, const struct member *m,
				   const Trac__SignedListing *s)
{
	return (struct answered){ .network = self->settings->network,
				  .hub = m->name,
				  .asker = "",
				  .question = { (const uint8_t *)"listing", 7 },
				  .answer = { s->listing.data, s->listing.len } };
}

static bool is_signed_by(const struct partners *self, const struct member *m,
			 const Trac__SignedListing *s)
{
	const struct answered text = signed_text(self, m, s);
	struct fault f;
	return answer_check(&m->key, &text, s->signature.data, &f) == 0;
}

/* A date in the future comes from a wrong clock. It counts as 0, so that it blocks no update. */
static int64_t date_of(const struct slot *s)
{
	const int64_t ms = s->listing ? s->listing->made_ms : 0;
	return ms > 0 && ms <= clock_wall_ms() + AHEAD_MAX_MS ? ms : 0;
}

/* --- what is known of a member --- */

const char *partners_member_title(const struct partners *self, const struct member *m)
{
	const Trac__Listing *l = partners_find_listing(self, m);
	return l && *l->title ? l->title : m->title;
}

const char *partners_member_commune(const struct partners *self, const struct member *m)
{
	const Trac__Listing *l = partners_find_listing(self, m);
	char department[4];
	commune_department(l ? l->commune : "", department);
	return l && *department ? l->commune : m->commune;
}

int64_t partners_noted_contact_ms(const struct partners *self, const struct member *m)
{
	const int64_t saved_ms =
		self->listings->connected_ms[m - registry_member(self->registry, 0)];
	const int64_t listed_ms = date_of(slot_of(self, m));
	return saved_ms > listed_ms && saved_ms <= clock_wall_ms() ? saved_ms : listed_ms;
}

/* --- the public address --- */

/* A hub ranks first if this node's region is delegated to it, and second if it is in the region. */
static int rank_hub(const struct member *hub, const struct member *me)
{
	char here[4], there[4];
	commune_department(me->commune, here);
	commune_department(hub->commune, there);
	const char *region = department_region(here);
	if (!*region)
		return 1;
	if (!strncmp(hub->region, region, 2))
		return 3;
	return strcmp(department_region(there), region) != 0 ? 1 : 2;
}

static const char *choose_address(const struct partners *self, bool for_gifts)
{
	const struct member *me = self_of(self);
	const char *url = "";
	int best = 0;
	for (unsigned i = 0; me && i < registry_count(self->registry); i++) {
		const struct member *m = registry_member(self->registry, i);
		const Trac__Listing *l = partners_find_listing(self, m);
		if (l && *l->public_url && (l->follows_gifts || !for_gifts) && is_hub(m)
		    && member_may_link(m) && rank_hub(m, me) > best) {
			best = rank_hub(m, me);
			url = l->public_url;
		}
	}
	return url;
}

/* --- storage --- */

/* Reads the listings of new members. Returns false if the private database is unreadable. */
static bool load(struct partners *self)
{
	struct listings *all = self->listings;
	struct fault f;
	struct private_db *db = privatedb_read(self->privatedb, &f);
	for (; db && all->loaded < registry_count(self->registry); all->loaded++) {
		const struct member *m = registry_member(self->registry, all->loaded);
		struct buffer b = { .max = SIGNED_BYTES_MAX };
		if (member_contact_get(db, m->name, &all->connected_ms[all->loaded], &f) < 0)
			return false;
		const int found = member_listing_get(db, m->name, &b, &f);
		if (found > 0)
			*slot_of(self, m) = slot_parse(&b);
		buffer_clear(&b);
		if (found < 0)
			return false;
	}
	return db != NULL;
}

static int save_listing(struct partners *self, const struct member *m, struct fault *f)
{
	struct buffer b = { .max = SIGNED_BYTES_MAX };
	struct private_db *db = privatedb_write(self->privatedb, f);
	int rc = -1;
	pack(slot_of(self, m)->sealed, &b);
	if (db && !b.failed)
		rc = member_listing_set(db, m->name, (struct span){ b.data, b.used }, f);
	buffer_clear(&b);
	return rc;
}

/* A server stores the day of each member's last connection, so that a restart does not make the
 * member look silent. After a failed commit, the next day's connection is stored again. */
static int save_connection(struct partners *self, unsigned member, struct fault *f)
{
	const struct member *m = registry_member(self->registry, member);
	const int64_t last_ms = replication_last_connected_ms(self->replication, m->link_key);
	int64_t *saved_ms = &self->listings->connected_ms[member];
	if (!last_ms || last_ms / DAY_MS == *saved_ms / DAY_MS)
		return 0;
	struct private_db *db = privatedb_write(self->privatedb, f);
	if (!db || member_contact_set(db, m->name, last_ms, f) < 0)
		return -1;
	*saved_ms = last_ms;
	return 0;
}

/* The address is stored where trac finds it even while tracd is stopped. */
static int save_address(struct partners *self, bool for_gifts, struct fault *f)
{
	const char *url = choose_address(self, for_gifts);
	const char *fact = for_gifts ? FACT_GIFT_URL : FACT_PUBLIC_URL;
	char stored[PUBLIC_URL_MAX + 1];
	struct private_db *db = privatedb_read(self->privatedb, f);
	if (!db || fact_get_string(db, fact, stored, sizeof stored, f) < 0)
		return -1;
	if (!strcmp(stored, url))
		return 0;
	const struct span text = { (const uint8_t *)url, strlen(url) };
	return privatedb_write(self->privatedb, f) ? fact_set_text(db, fact, text, f) : -1;
}

/* Writes run from a timer, because the recorder may have a transaction open during an exchange. */
static void on_save(void *ctx)
{
	struct partners *self = ctx;
	struct listings *all = self->listings;
	struct fault f = { 0 };
	privatedb_settle(self->privatedb);
	int rc = load(self) && save_address(self, false, &f) == 0 ? save_address(self, true, &f)
								  : -1;
	for (unsigned i = 0; rc == 0 && i < all->loaded; i++) {
		if (all->slot[i].is_unsaved)
			rc = save_listing(self, registry_member(self->registry, i), &f);
		if (rc == 0 && self->settings->role != TRAC__ROLE__WORKSHOP)
			rc = save_connection(self, i, &f);
	}
	if (privatedb_commit(self->privatedb, rc, &f) < 0) {
		start_timer(&all->save, SAVE_RETRY_S);
		return;
	}
	for (unsigned i = 0; i < all->loaded; i++)
		all->slot[i].is_unsaved = false;
}

static void save_soon(struct partners *self)
{
	if (!job_is_scheduled(&self->listings->save))
		start_timer(&self->listings->save, SAVE_DELAY_S);
}

/* Keeps a copy of a listing if it is newer than the one held, and its member has signed it. */
static void keep(struct partners *self, const Trac__SignedListing *sealed)
{
	struct buffer b = { .max = SIGNED_BYTES_MAX };
	pack(sealed, &b);
	struct slot s = slot_parse(&b);
	const struct member *m = s.listing ? registry_by_name(self->registry, s.listing->member)
					   : NULL;
	buffer_clear(&b);
	if (!m || !is_kept_by(self_of(self), m) || date_of(&s) <= date_of(slot_of(self, m))
	    || !is_signed_by(self, m, s.sealed)) {
		slot_clear(&s);
		return;
	}
	s.is_unsaved = true;
	slot_clear(slot_of(self, m));
	*slot_of(self, m) = s;
	save_soon(self);
}

static void keep_all(struct partners *self, const Trac__ListingsReply *r)
{
	for (size_t i = 0; i < r->n_listing && i < registry_count(self->registry); i++)
		keep(self, r->listing[i]);
}

/* --- this node's listing --- */

static void count_requests(struct partners *self, Trac__Listing *l)
{
	struct fault ignored; /* The hub then shows that the number is not known. */
	struct private_db *db = privatedb_read(self->privatedb, &ignored);
	int64_t count = 0;
	l->has_open_requests = db && requests_count_waiting(db, &count, &ignored) == 0;
	l->open_requests = (uint32_t)count;
}

static void describe_self(struct partners *self, Trac__Listing *l)
{
	const struct settings *s = self->settings;
	const unsigned needed = PAGES_DEVICES | PAGES_VERIFY;
	l->member = (char *)s->member;
	l->version = (char *)TRAC_VERSION;
	l->title = (char *)s->title;
	l->commune = (char *)s->commune;
	if (s->role != TRAC__ROLE__WORKSHOP) {
		if ((*s->http || *s->http_public) && (settings_pages(s) & needed) == needed)
			l->public_url = (char *)s->public_url;
		l->has_follows_gifts = l->follows_gifts = *l->public_url != '\0';
		return;
	}
	count_requests(self, l);
	l->has_accepts = true;
	l->accepts = settings_accepted_types(s);
	if (s->directory_contact) {
		l->contact = (char *)s->contact;
		l->hours = (char *)s->directory_hours;
	}
}

static bool is_same(const Trac__Listing *a, const Trac__Listing *b)
{
	return !strcmp(a->public_url, b->public_url) && !strcmp(a->contact, b->contact)
	       && !strcmp(a->hours, b->hours) && a->accepts == b->accepts
	       && a->follows_gifts == b->follows_gifts && !strcmp(a->version, b->version)
	       && !strcmp(a->title, b->title) && !strcmp(a->commune, b->commune)
	       && a->open_requests == b->open_requests;
}

/* Signs a new listing if the settings or the keys have changed, and on each new day. Its date thus
 * shows that the node runs, also to the servers that it does not dial. Returns this node's member,
 * or NULL if the node cannot take part in an exchange yet. */
static const struct member *prepare(struct partners *self)
{
	const struct member *me = self_of(self);
	if (!me || ledger_is_standalone(self->ledger) || runtime_is_stopping(self->runtime)
	    || !load(self))
		return NULL;
	const struct slot *own = slot_of(self, me);
	Trac__Listing now = TRAC__LISTING__INIT;
	describe_self(self, &now);
	if (own->listing && is_same(&now, own->listing)
	    && date_of(own) / DAY_MS >= clock_wall_ms() / DAY_MS
	    && is_signed_by(self, me, own->sealed))
		return me;
	Trac__SignedListing s = TRAC__SIGNED_LISTING__INIT;
	uint8_t signature[ANSWER_SIGNATURE_SIZE];
	struct buffer b = { .max = LISTING_BYTES_MAX };
	struct fault f;
	now.has_made_ms = s.has_listing = s.has_signature = true;
	now.made_ms = clock_wall_ms() > date_of(own) ? clock_wall_ms() : date_of(own) + 1;
	pack(&now, &b);
	s.listing = (ProtobufCBinaryData){ b.used, b.data };
	s.signature = (ProtobufCBinaryData){ sizeof signature, signature };
	const struct answered text = signed_text(self, me, &s);
	if (!b.failed && answer_sign(keys_signer(self->keys), &text, signature, &f) == 0)
		keep(self, &s);
	buffer_clear(&b);
	return me;
}

/* --- the exchange over the network --- */

void partners_exchange_listings(struct partners *self, const Trac__ListingsRequest *q,
				const struct member *asker, struct buffer *b)
{
	Trac__SignedListing *listing[MEMBERS_MAX];
	Trac__ListingsReply reply = TRAC__LISTINGS_REPLY__INIT;
	const unsigned count = prepare(self) ? registry_count(self->registry) : 0;
	if (count && q->own)
		keep(self, q->own);
	for (unsigned i = 0; i < count; i++) {
		const struct slot *s = &self->listings->slot[i];
		const int64_t known_ms = i < q->n_known_ms ? q->known_ms[i] : 0;
		if (s->sealed && date_of(s) > known_ms
		    && is_kept_by(asker, registry_member(self->registry, i)))
			listing[reply.n_listing++] = s->sealed;
	}
	reply.listing = listing;
	reply_body(TRAC__REPLY__BODY_LISTINGS, &reply, b);
}

static void on_replies(void *ctx, const struct hub_answer *told, unsigned count)
{
	struct partners *self = ((struct job *)ctx)->owner;
	for (unsigned i = 0; i < count && load(self); i++) {
		const Trac__Reply *r = told[i].reply->reply;
		if (r && r->body_case == TRAC__REPLY__BODY_LISTINGS)
			keep_all(self, r->listings);
	}
}

static void on_exchange(void *ctx)
{
	struct partners *self = ctx;
	struct listings *all = self->listings;
	Trac__ListingsRequest q = TRAC__LISTINGS_REQUEST__INIT;
	Trac__Request request = TRAC__REQUEST__INIT;
	int64_t known_ms[MEMBERS_MAX];
	const unsigned most_s = self->settings->role == TRAC__ROLE__WORKSHOP ? PAUSE_WORKSHOP_S
									     : PAUSE_HUB_S;
	const struct member *me = prepare(self);
	all->pause_s = 2 * all->pause_s < most_s ? 2 * all->pause_s : most_s;
	start_timer(&all->exchange, all->pause_s);
	if (!me)
		return;
	/* The chosen hub may have been revoked. */
	save_soon(self);
	for (; q.n_known_ms < all->loaded; q.n_known_ms++)
		known_ms[q.n_known_ms] = date_of(&all->slot[q.n_known_ms]);
	q.known_ms = known_ms;
	q.own = slot_of(self, me)->sealed;
	request.body_case = TRAC__REQUEST__BODY_LISTINGS;
	request.listings = &q;
	replication_ask(self->replication, &request, HUBS_TRIED_MAX, on_replies, &all->exchange);
}

void listings_soon(struct partners *self)
{
	if (self->listings->pause_s == 1)
		return;
	self->listings->pause_s = 1;
	start_timer(&self->listings->exchange, 1);
}

/* --- the exchange by USB drive --- */

void partners_put_listings(struct partners *self, struct buffer *messages)
{
	Trac__SignedListing *listing[MEMBERS_MAX];
	Trac__ListingsReply reply = TRAC__LISTINGS_REPLY__INIT;
	struct gossip g = { .type = GOSSIP_ANSWER };
	struct buffer b = { .max = ANSWER_PIECE_MAX };
	const struct member *me = prepare(self);
	for (unsigned i = 0; me && i < registry_count(self->registry); i++) {
		const struct member *m = registry_member(self->registry, i);
		if (slot_of(self, m)->sealed && (is_hub(m) || m == me))
			listing[reply.n_listing++] = slot_of(self, m)->sealed;
	}
	if (!reply.n_listing)
		return;
	reply.listing = listing;
	pack(&reply, &b);
	g.answer.nonce = DRIVE_NONCE;
	g.answer.total = b.used;
	g.answer.body = (struct span){ b.data, b.used };
	if (!b.failed)
		usb_put_message(messages, &g);
	buffer_clear(&b);
}

bool listings_take(struct partners *self, const struct gossip *answer)
{
	struct fault f;
	if (answer->answer.nonce != DRIVE_NONCE)
		return false;
	Trac__ListingsReply *r = unpack(&trac__listings_reply__descriptor, answer->answer.body,
					UNPACK_KEEP_UNKNOWN, &f);
	if (r && load(self))
		keep_all(self, r);
	unpack_free(r);
	return true;
}

/* --- creation --- */

void listings_create(struct partners *self)
{
	struct listings *all = self->listings = calloc(1, sizeof *all);
	job_init(&all->exchange, self->runtime, "exchange listings", on_exchange, self);
	job_init(&all->save, self->runtime, "save listings", on_save, self);
	load(self);
	listings_soon(self);
}

void listings_destroy(struct partners *self)
{
	struct listings *all = self->listings;
	if (!all)
		return;
	job_cancel(&all->exchange);
	job_cancel(&all->save);
	for (unsigned i = 0; i < all->loaded; i++)
		slot_clear(&all->slot[i]);
	free(all);
	self->listings = NULL;
}
