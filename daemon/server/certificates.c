/* Compares the certificates that this node has made with the devices that are not erased. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "daemon/common/clock.h"
#include "daemon/server/internal.h"
#include "proto/donation/donation.h"
#include "proto/event/fact.h"
#include "proto/event/keys.h"
#include "proto/wire/unpack.h"
#include "store/home/saved.h"
#include "store/private/certificates.h"
#include "store/watchlist/watchlist.h"

/* A longer check is followed by a pause of that many times its duration, to spare a large hub. */
#define BRIEF_MS 20
#define PAUSE_FACTOR 100

/* A claim that would be false, and an event that names its device. */
struct false_claim {
	uint64_t hash;
	struct position at;
};

struct comparison {
	struct server *server;
	struct txn *txn;
	struct buffer claims; /* of struct false_claim, sorted */
	bool has_claims;      /* They are read only if there is a certificate. */
	struct buffer found;  /* the hashes of those that certificates state */
	struct position first;
	char donor[TEXT_MAX + 1]; /* of the certificate that counts `first` */
};

static int compare_claims(const void *left, const void *right)
{
	const struct false_claim *a = left, *b = right;
	return (a->hash > b->hash) - (a->hash < b->hash);
}

static void add_name(struct comparison *c, const char *name, unsigned cycle, struct position at)
{
	uint64_t hash[CLEAN_CLAIMS];
	claim_hash_clean(name, cycle, hash);
	for (unsigned i = 0; i < CLEAN_CLAIMS; i++)
		write_bytes(&c->claims, &(struct false_claim){ hash[i], at },
			    sizeof(struct false_claim));
}

static const char *find_disk_number(const Trac__Event *e)
{
	const Trac__Medium *m = e->body_case == TRAC__EVENT__BODY_MEDIUM_RECEIVED
					? e->medium_received->medium
					: event_medium(e);
	return !m ? NULL : m->serial ? m->serial : m->wwn;
}

/* A certificate has the identifiers as they were typed. */
static void add_watch(struct comparison *c, enum watch_kind kind, const struct watch_seed *seed)
{
	Trac__Event *e = event_stored(c->txn, seed->at);
	struct ident name;
	if (!e)
		return;
	texts_return_event(privatedb_texts(c->server->privatedb), e);
	for (size_t i = 0; kind == WATCH_SUSPECT && i < e->n_device; i++) {
		ident_normalise(e->device[i], &name);
		add_name(c, name.value, (unsigned)seed->time_ms, seed->at);
	}
	if (kind == WATCH_DISK && !e->n_device && find_disk_number(e)) {
		ident_query(find_disk_number(e), name.value);
		add_name(c, name.value, 0, seed->at);
	}
	unpack_free(e);
}

static void read_claims(struct comparison *c)
{
	static const enum watch_kind kinds[] = { WATCH_SUSPECT, WATCH_DISK };
	for (size_t k = 0; k < sizeof kinds / sizeof *kinds; k++) {
		const unsigned room = (unsigned)watch_count(c->txn, kinds[k], "");
		struct watch_seed *seed = calloc((size_t)room + 1, sizeof *seed);
		const unsigned count = watch_seeds_from(c->txn, kinds[k], INT64_MIN, seed, room);
		for (unsigned i = 0; i < count; i++)
			add_watch(c, kinds[k], &seed[i]);
		free(seed);
	}
	if (c->claims.used)
		qsort(c->claims.data, c->claims.used / sizeof(struct false_claim),
		      sizeof(struct false_claim), compare_claims);
	c->has_claims = true;
}

static void compare_certificate(void *comparison, const struct issued_certificate *row)
{
	struct comparison *c = comparison;
	if (!c->has_claims)
		read_claims(c);
	for (size_t at = 0; c->claims.used && at + sizeof(uint64_t) <= row->claims.size;
	     at += sizeof(uint64_t)) {
		const struct false_claim key = { .hash = get_u64(row->claims.data + at) };
		const struct false_claim *match = bsearch(&key, c->claims.data,
							  c->claims.used / sizeof key, sizeof key,
							  compare_claims);
		if (match && !c->found.used) {
			c->first = match->at;
			snprintf(c->donor, sizeof c->donor, "%s", row->donor);
		}
		if (match)
			write_u64(&c->found, key.hash);
	}
}

/* An alert is logged, so it has the texts of the public event. */
static void describe(const struct comparison *c, struct fault *f)
{
	Trac__Event *e = event_stored(c->txn, c->first);
	const char *donor = *c->donor ? c->donor : event_donor(e);
	const char *device = e->n_device ? event_device(e) : find_disk_number(e);
	if (donor)
		fault_set(f, FAULT_UNPROVED,
			  "the certificate for the donor %s counts %s as erased, and later events "
			  "contradict that. Run trac reassess, which lists all such devices",
			  donor, device);
	else
		fault_set(
			f, FAULT_UNPROVED,
			"a certificate counts %s as erased, and later events contradict that. Run "
			"trac reassess, which lists all such devices and their donors",
			device);
	unpack_free(e);
}

static int withdraw(struct privatedb *private, struct buffer *claims, struct fault *f)
{
	struct private_db *db = privatedb_write(private, f);
	return db ? privatedb_commit(private, certificates_withdraw(db, claims, f), f) : -1;
}

/* Leaves the result unchanged if a database cannot be read, which has its own alert. */
static void compare(struct server *self, bool is_acknowledged, struct fault *result)
{
	struct fault ignored;
	struct comparison c = { .server = self, .claims.max = SIZE_MAX, .found.max = SIZE_MAX };
	if (is_acknowledged)
		privatedb_settle(self->privatedb);
	struct private_db *db = privatedb_read(self->privatedb, &ignored);
	c.txn = db ? txn_begin(ledger_store(self->ledger), false, &ignored) : NULL;
	if (!c.txn)
		return;
	if (certificates_each(db, compare_certificate, &c, &ignored) == 0)
		*result = (struct fault){ 0 };
	if (c.found.used
	    && !(is_acknowledged && withdraw(self->privatedb, &c.found, &ignored) == 0))
		describe(&c, result);
	txn_abort(c.txn);
	buffer_clear(&c.claims);
	buffer_clear(&c.found);
}

int certificates_check(struct server *self, struct fault *f)
{
	char marker[sizeof self->settings->home + sizeof CERTIFICATES_ACKNOWLEDGED];
	const int64_t began_ms = clock_mono_ms();
	snprintf(marker, sizeof marker, "%s/" CERTIFICATES_ACKNOWLEDGED, self->settings->home);
	const bool is_acknowledged = unlink(marker) == 0;
	if (is_acknowledged || began_ms >= self->health.certificates_next_ms) {
		compare(self, is_acknowledged, &self->health.certificates);
		const int64_t took_ms = clock_mono_ms() - began_ms;
		self->health.certificates_next_ms = took_ms < BRIEF_MS
							    ? 0
							    : began_ms + PAUSE_FACTOR * took_ms;
	}
	*f = self->health.certificates;
	return f->code ? -1 : 0;
}
