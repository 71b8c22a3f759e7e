/*
 * Finds the issued documents that a correction makes false.
 *
 * A claim is one statement of a certificate about one device: that it has arrived, what became of
 * its data, or where it has gone. The workshop stores a hash of each claim of the certificates that
 * it has created. A certificate becomes false if one of its claims held before a correction, and
 * does not hold after it. Statements that later work overtakes, such as "in stock", are no claims.
 * A receipt claims only arrivals, and tracd finds it by the events that it cites.
 */
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "cli/core/output/clock.h"
#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/core/recording/internal.h"
#include "proto/base/array.h"
#include "proto/donation/donation.h"
#include "proto/event/id.h"
#include "proto/event/keys.h"
#include "proto/wire/unpack.h"
#include "store/private/certificates.h"

/* The texts are borrowed from a history. */
struct device_claim {
	uint64_t hash;
	enum claim_type type;
	const char *device, *donor, *lot;
	const struct life *life;        /* NULL for a loose disk */
	const struct life_line *origin; /* its arrival, or else its announcement; may be NULL */
};

struct claims {
	unsigned count, room;
	struct device_claim *at;
};

/* --- the claims of a selection of devices --- */

static void add_claim(struct claims *all, struct device_claim c, unsigned cycle,
		      enum claim_type type, unsigned value)
{
	c.hash = claim_hash(c.device, cycle, type, value);
	c.type = type;
	ARRAY_MORE(all->at, all->count, all->room);
	all->at[all->count++] = c;
}

static void add_device(struct claims *all, const struct life *l, const struct donor_device *d)
{
	const struct device_origin o = life_origin(l, d->cycle);
	const struct device_claim c = { .device = d->name,
					.donor = o.donor ? o.donor : "",
					.lot = o.lot,
					.life = l,
					.origin = o.arrival ? o.arrival : o.announcement };
	add_claim(all, c, d->cycle, d->outcome == OUTCOME_ABSENT ? CLAIM_ABSENCE : CLAIM_ARRIVAL,
		  0);
	if (d->outcome != OUTCOME_ABSENT
	    && (d->outcome != OUTCOME_UNPROVED || d->trouble & TROUBLE_FAILED))
		add_claim(all, c, d->cycle, CLAIM_DATA, d->outcome);
	if (d->decided)
		add_claim(all, c, d->cycle, CLAIM_FATE, d->fate);
}

static void add_donation(struct claims *all, const struct donation *p)
{
	for (const struct donor_device *d = p->device; d < p->device + p->count + p->absent; d++)
		add_device(all, &p->lives->life[d->life], d);
	for (const struct donor_loose *disk = p->loose; disk < p->loose + p->loose_count; disk++) {
		const Trac__Event *e = disk->arrival->input->event;
		const struct device_claim c = { .device = disk->part->ident.value,
						.donor = event_donor(e) ? event_donor(e) : "",
						.lot = e->lot,
						.origin = disk->arrival };
		add_claim(all, c, 0, CLAIM_ARRIVAL, 0);
		if (disk->clean)
			add_claim(all, c, 0, CLAIM_DATA, OUTCOME_ERASED);
	}
}

static int compare_hashes(const void *left, const void *right)
{
	return memcmp(left, right, sizeof(uint64_t));
}

static void add_clean(struct buffer *hashes, const char *device, unsigned cycle)
{
	uint64_t hash[CLEAN_CLAIMS];
	claim_hash_clean(device, cycle, hash);
	for (unsigned i = 0; i < CLEAN_CLAIMS; i++)
		write_u64(hashes, hash[i]);
}

/* Stores the certificate. It replaces what earlier ones said about the data of its devices that are
 * not erased. */
static int put_certificate(struct private_db *db, const struct donation *p,
			   const struct issued_certificate *row, struct fault *f)
{
	struct buffer hashes = { .max = SIZE_MAX };
	for (const struct donor_device *d = p->device; d < p->device + p->count; d++) {
		if (d->outcome != OUTCOME_ERASED && d->outcome != OUTCOME_NO_DISK)
			add_clean(&hashes, d->name, d->cycle);
	}
	for (const struct donor_loose *disk = p->loose; disk < p->loose + p->loose_count; disk++) {
		if (!disk->clean)
			add_clean(&hashes, disk->part->ident.value, 0);
	}
	const int rc = certificates_withdraw(db, &hashes, f);
	buffer_clear(&hashes);
	return rc < 0 ? -1 : certificates_put(db, row, f);
}
int claims_store(const char *home, const struct donation *p, const struct issued_certificate *row,
		 struct fault *f)
{
	struct buffer hashes = { .max = SIZE_MAX };
	struct issued_certificate whole = *row;
	struct claims all = { 0 };
	add_donation(&all, p);
	for (unsigned i = 0; i < all.count; i++)
		write_u64(&hashes, all.at[i].hash);
	if (hashes.used)
		qsort(hashes.data, hashes.used / sizeof(uint64_t), sizeof(uint64_t),
		      compare_hashes);
	whole.claims = (struct span){ hashes.data, hashes.used };
	struct private_db *db = private_open(home, PRIVATE_WRITE, f);
	int rc = db ? private_begin(db, f) : -1;
	if (rc == 0)
		rc = private_end(db, put_certificate(db, p, &whole, f), f);
	private_close(db);
	buffer_clear(&hashes);
	free(all.at);
	return rc;
}

/* --- the claims that a correction removes --- */

static void add_choice(struct claims *all, const struct history *h, const struct donor_choice *c)
{
	struct donation p;
	donor_collect(&h->lives, &h->parts, c, &p);
	add_donation(all, &p);
	donor_clear(&p);
}

/* A list selects the last cycle of a device. Its donors select the earlier ones. */
static void add_history(struct claims *all, const struct history *h, const char *member,
			const char *name)
{
	const char *last = "";
	add_choice(all, h,
		   &(struct donor_choice){ .donor = "",
					   .device = (char *const *)&name,
					   .device_count = 1,
					   .issuer = member });
	for (unsigned i = 0; i < h->count; i++) {
		const char *donor = event_donor(h->input[i].event);
		if (!donor || !strcmp(donor, last))
			continue;
		add_choice(all, h, &(struct donor_choice){ .donor = donor, .issuer = member });
		last = donor;
	}
}

static bool has_claim(const struct claims *all, const struct device_claim *c)
{
	for (unsigned i = 0; i < all->count; i++) {
		if (all->at[i].hash == c->hash && !strcmp(all->at[i].donor, c->donor))
			return true;
	}
	return false;
}

/* A receipt may cite any version of the arrival, and follows the first one in the log. */
static void add_versions(struct lost_claims *lost, const char *member, const struct device_claim *c)
{
	const struct life_line *first = c->life ? c->life->line : c->origin;
	for (const struct life_line *l = first; l < first + (c->life ? c->life->line_count : 1);
	     l++) {
		const struct life_input *at = l->input;
		const Trac__Event *e = at->event;
		if (strcmp(at->author, member) != 0 || e->id.len != EVENT_ID_SIZE
		    || (c->life
			&& (kind_movement(kind_by_tag(e->body_case)) != MOVEMENT_ARRIVAL
			    || (line_stands(l) && l->cycle != c->origin->cycle))))
			continue;
		const uint64_t index = at->epoch > 1 || e->has_erases
						       || event_id_is_of_copy(e->id.data)
					       ? 0
					       : at->index;
		if (!lost->arrivals.used || index < lost->first_index)
			lost->first_index = index;
		write_bytes(&lost->arrivals, e->id.data, EVENT_ID_SIZE);
	}
}

static void add_lost(struct lost_claims *lost, const char *member, const struct device_claim *c)
{
	char key[17];
	unsigned year, month;
	snprintf(key, sizeof key, "%016" PRIx64, c->hash);
	if (!c->origin || json_object_get(lost->by_hash, key))
		return;
	line_month(c->origin, &year, &month);
	json_object_set_new(lost->by_hash, key,
			    json_pack("[o, o, o, i, I]", json_path(c->device), json_path(c->donor),
				      json_path(c->lot ? c->lot : ""), year,
				      (json_int_t)c->origin->input->event->recorded_ms));
	if (c->type != CLAIM_ARRIVAL)
		return;
	snprintf(lost->device, sizeof lost->device, "%s", lost->arrivals.used ? "" : c->device);
	add_versions(lost, member, c);
}

void claims_compare(struct lost_claims *lost, const char *member, const char *name,
		    const struct history *before, const struct history *after)
{
	struct claims old = { 0 }, new = { 0 };
	char value[TEXT_MAX + 1];
	ident_query(name, value);
	if (!lost->by_hash)
		*lost = (struct lost_claims){ .by_hash = json_object(), .arrivals.max = SIZE_MAX };
	add_history(&old, before, member, name);
	add_history(&new, after, member, name);
	for (const struct device_claim *c = old.at; c && c < old.at + old.count; c++) {
		if ((c->life ? life_is_meant(c->life, name) : !strcmp(c->device, value))
		    && !has_claim(&new, c))
			add_lost(lost, member, c);
	}
	free(old.at);
	free(new.at);
}

void claims_clear(struct lost_claims *lost)
{
	json_decref(lost->by_hash);
	buffer_clear(&lost->arrivals);
}

/* --- the documents that have these claims --- */

struct search {
	struct batch *batch;
	const struct lost_claims *lost;
};

struct lost_claim {
	const char *device, *donor, *lot;
	int year;               /* the year of the arrival */
	json_int_t recorded_ms; /* when the arrival was recorded */
};

static struct lost_claim read_lost(void *iterator)
{
	struct lost_claim c = { "", "", "", 0, 0 };
	json_unpack(json_object_iter_value(iterator), "[s, s, s, i, I]", &c.device, &c.donor,
		    &c.lot, &c.year, &c.recorded_ms);
	return c;
}

static void add_certificate(struct batch *b, const struct issued_certificate *row,
			    const struct lost_claim *c, const char *detail)
{
	json_t *document = json_pack("{s:o, s:s, s:s, s:i, s:i}", "created",
				     json_time(row->time_ms, clock_zone(row->time_ms)), "donor",
				     row->donor, "lot", row->is_of_lot ? c->lot : "", "year",
				     row->year, "devices", row->devices);
	json_array_append_new(b->queue->effects,
			      json_pack("{s:s, s:s, s:s, s:o}", "device", c->device, "code",
					"certificate", "detail", detail, "document", document));
}

/* Version 1.3.0 stored no claims, so its certificates are judged by their donor and year. */
static void match_certificate(void *search, const struct issued_certificate *row)
{
	const struct search *s = search;
	json_t *all = s->lost->by_hash;
	for (void *at = json_object_iter(all); at; at = json_object_iter_next(all, at)) {
		const struct lost_claim c = read_lost(at);
		if (certificate_has_claim(row, strtoull(json_object_iter_key(at), NULL, 16))) {
			add_certificate(
				s->batch, row, &c,
				N_("a signed certificate is no longer right: create a new one"));
			return;
		}
		if (!row->selection && !strcmp(row->donor, c.donor) && row->year == (unsigned)c.year
		    && row->time_ms >= c.recorded_ms) {
			add_certificate(
				s->batch, row, &c,
				N_("a signed certificate may be wrong now: create a new one"));
			return;
		}
	}
}

static int add_receipt(struct batch *b, const char *reference, const char *device, struct fault *f)
{
	uint8_t id[EVENT_ID_SIZE];
	struct version v = { 0 };
	int rc = given_id_of_reference(b, "target", reference, id, f);
	if (rc == 0)
		rc = version_read(b, id, EVENT_SET_ALL, &v, f);
	if (rc == 0 && (!v.line || line_stands(v.line)))
		json_array_append_new(
			b->queue->effects,
			json_pack("{s:o, s:s, s:s, s:{s:s}}", "device", json_path(device), "code",
				  "receipt", "detail",
				  N_("a signed receipt is no longer right: print it again"),
				  "document", "reference", reference));
	history_clear(&v.history);
	return rc;
}

static int find_receipts(struct batch *b, const struct lost_claims *lost, struct fault *f)
{
	Trac__ReceiptRequest q = TRAC__RECEIPT_REQUEST__INIT;
	Trac__Request request = TRAC__REQUEST__INIT;
	q.has_cited = q.has_from_index = true;
	q.cited = (ProtobufCBinaryData){ lost->arrivals.used, lost->arrivals.data };
	q.from_index = b->epoch > 1 ? 0 : lost->first_index;
	request.body_case = TRAC__REQUEST__BODY_RECEIPT;
	request.receipt = &q;
	Trac__Reply *r = client_answer(&b->client, &request, TRAC__REPLY__BODY_RECEIPT, f);
	int rc = r ? 0 : -1;
	for (size_t i = 0; rc == 0 && i < r->receipt->n_reference; i++)
		rc = add_receipt(b, r->receipt->reference[i], lost->device, f);
	unpack_free(r);
	return rc;
}

int claims_find_documents(struct batch *b, const struct lost_claims *lost, struct fault *f)
{
	if (!json_object_size(lost->by_hash))
		return 0;
	struct private_db *db = private_open(b->client.home, PRIVATE_READ, f);
	const int rc = db ? certificates_each(db, match_certificate, &(struct search){ b, lost }, f)
			  : -1;
	private_close(db);
	if (rc < 0) {
		f->code = FAULT_UNAVAILABLE; /* A correction does not need this database. */
		return -1;
	}
	return lost->arrivals.used ? find_receipts(b, lost, f) : 0;
}

bool claims_state_erased(const struct issued_certificate *row, const struct life *l, unsigned cycle)
{
	uint64_t hash[CLEAN_CLAIMS];
	for (unsigned i = 0; i < l->ident_count; i++) {
		claim_hash_clean(l->ident[i].value, cycle, hash);
		if (certificate_has_claim(row, hash[0]) || certificate_has_claim(row, hash[1]))
			return true;
	}
	return false;
}
