/* Asks hubs, through tracd, to attest that a bundle is complete. */
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "cli/core/output/clock.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/messages.h"
#include "cli/core/output/observer.h"
#include "cli/core/output/text.h"
#include "cli/core/provenance/provenance.h"
#include "proto/wire/unpack.h"

/* An entry usually reaches all nodes within a second. The pause doubles after each request. */
#define PAUSE_FIRST_MS 100
#define WAIT_MS 5000

/* NULL: tracd has refused. */
static Trac__Reply *ask(const struct view *v, const struct claim *claim)
{
	const struct opened_bundle *b = &v->bundle;
	Trac__AttestRequest body = TRAC__ATTEST_REQUEST__INIT;
	Trac__Request request = TRAC__REQUEST__INIT;
	Trac__AttestLog *log = calloc(b->log_count, sizeof *log);
	uint64_t *index = calloc(b->count + 1, sizeof *index);
	Trac__Reply *reply = NULL;
	struct fault ignored;
	body.log = (Trac__AttestLog **)calloc(b->log_count, sizeof *body.log);
	for (unsigned i = 1; i < b->log_count; i++) {
		const unsigned first = b->log[i].first, end = first + b->log[i].count;
		Trac__AttestLog *l = body.log[body.n_log++] = &log[i];
		trac__attest_log__init(l);
		l->origin = (char *)b->log[i].origin;
		l->has_size = true;
		l->size = completeness_size_needed(b, &b->log[i]);
		l->device = index + first;
		for (unsigned k = first; k < end; k++) {
			if (claim->device[k])
				l->device[l->n_device++] = b->entry[k].index;
		}
	}
	body.donor = *claim->donor ? (char *)claim->donor : NULL;
	request.body_case = TRAC__REQUEST__BODY_ATTEST;
	request.attest = &body;
	reply = client_ask_once(v->home, &request, TRAC__REPLY__BODY_ATTEST, &ignored);
	free((void *)body.log);
	free(index);
	free(log);
	return reply;
}

static bool is_unanswered(const Trac__Reply *r)
{
	return !r
	       || (r->asked && !r->asked->n_hub && !r->asked->is_refused
		   && r->asked->shortfall == TRAC__SHORTFALL__SHORTFALL_UNREACHABLE);
}

int attested_check_line(const struct view *v, const struct claim *claim, struct fault *f)
{
	Trac__Reply *r = ask(v, claim);
	const int rc = is_unanswered(r) ? fault_set(f, FAULT_UNAVAILABLE, MESSAGE_NO_HUB) : 0;
	unpack_free(r);
	return rc;
}

/* The attestations that count so far. */
struct collection {
	unsigned count;
	const struct member *hub[ATTESTATIONS_MAX];
	struct buffer all;
	const struct member *objector; /* a hub that lists entries which the bundle lacks */
	bool is_last_round;            /* until then, a hub that lags is given time to catch up */
	Trac__Shortfall shortfall;     /* of the last round */
	bool is_silent;                /* In that round, hubs were asked and none answered. */
};

static void collect(struct collection *c, const struct opened_bundle *b, const struct claim *claim,
		    const ProtobufCBinaryData *text)
{
	struct completeness one;
	struct attestation parsed;
	struct span rest = { text->data, text->len };
	/* more text would be published under this node's name without having been checked */
	const bool is_one = attestation_take(&rest, &parsed) && rest.size == 0;
	attestation_clear(&parsed);
	if (!is_one)
		return;
	completeness_check(&one, b, (struct span){ text->data, text->len }, claim);
	const struct member *hub = one.hub[0];
	if (hub && completeness_is_refuted(&one)) {
		c->objector = hub;
	} else if (hub && c->count < ATTESTATIONS_MAX && hub != c->hub[0]
		   && (!one.is_lagging || c->is_last_round)
		   && text->len <= c->all.max - c->all.used) {
		c->hub[c->count++] = hub;
		write_bytes(&c->all, text->data, text->len);
	}
	completeness_clear(&one);
}

/* Repeats the request while a hub that may still attest lacks recent entries or is busy. */
static void collect_all(struct collection *c, const struct view *v, const struct claim *claim)
{
	const int64_t deadline = clock_steady_ms() + WAIT_MS;
	for (unsigned pause_ms = PAUSE_FIRST_MS;; pause_ms *= 2) {
		Trac__Reply *r = ask(v, claim);
		c->is_last_round = !r || !r->attest->later
				   || clock_steady_ms() + pause_ms > deadline;
		c->shortfall = r && r->asked ? r->asked->shortfall : 0;
		c->is_silent = is_unanswered(r);
		for (size_t i = 0; r && i < r->attest->n_attestation; i++)
			collect(c, &v->bundle, claim, &r->attest->attestation[i]);
		unpack_free(r);
		if (c->is_last_round || c->is_silent || c->objector || c->count == ATTESTATIONS_MAX)
			return;
		usleep(pause_ms * 1000);
	}
}

/* Hubs may store the two branches of a log in either order, so they cannot list such entries. */
static bool has_forked_entry(const struct opened_bundle *b)
{
	for (unsigned i = 0; i < b->count; i++) {
		if (b->entry[i].is_forked)
			return true;
	}
	return false;
}

int attested_fetch(struct completeness *out, struct query *k, const struct claim *claim,
		   unsigned attempt, bool is_strict, struct fault *f)
{
	const struct view *v = &k->view;
	struct collection c = { .count = 0 };
	int rc = 0;
	*out = (struct completeness){ .missing = NULL };
	buffer_init(&c.all, attestations_room(v->bundle.message));
	if (v->pending == 0 && !has_forked_entry(&v->bundle) && !v->bundle.message->cut
	    && (claim->device_count || *claim->donor))
		collect_all(&c, v, claim);
	else if (is_strict)
		rc = attested_check_line(v, claim, f);
	if (rc == 0 && c.objector && attempt < ATTESTED_LOOKUPS_MAX) {
		usleep(attempt * 4 * PAUSE_FIRST_MS * 1000);
		rc = 1;
	} else if (rc == 0 && is_strict && c.objector) {
		rc = fault_set(f, FAULT_UNAVAILABLE,
			       "the hub %s has events about these devices that this node has not "
			       "received. Try again when trac status shows that this node is up to "
			       "date, or add --here",
			       c.objector->name);
	} else if (rc == 0 && is_strict && c.is_silent && c.count == 0) {
		rc = fault_set(f, FAULT_UNAVAILABLE, MESSAGE_NO_HUB);
	} else if (rc == 0 && c.objector) {
		observer_notice(
			_("The file lacks some events about its devices, because this node has "
			  "not received them yet. Hub %s has those events, so it refused to "
			  "confirm that the file is complete. Create the file again when trac "
			  "status shows that this node is up to date.\n"),
			safe(c.objector->name));
	} else if (rc == 0 && c.count == 0 && c.shortfall == TRAC__SHORTFALL__SHORTFALL_BUSY) {
		observer_notice(
			_("The hubs are busy, so none has confirmed that the file is complete. "
			  "Create the file again in a minute.\n"));
	} else if (rc == 0 && c.count == 0 && c.shortfall == TRAC__SHORTFALL__SHORTFALL_TOO_LARGE) {
		observer_notice(_("The file has too many events for a hub to confirm that it is "
				  "complete. Create several files with fewer devices.\n"));
	}
	buffer_clear(&k->attestations);
	k->attestations = c.all;
	if (rc == 0)
		completeness_check(out, &v->bundle, (struct span){ c.all.data, c.all.used }, claim);
	return rc;
}
