/* Shows what a closing workshop leaves behind, and waits for the end of its log. */
#include "cli/node/retire.h"

#include <inttypes.h>
#include <poll.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "cli/core/client/client.h"
#include "cli/core/logs/logs.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/text.h"
#include "cli/core/provenance/provenance.h"
#include "cli/terminal/person.h"
#include "cli/terminal/wrap.h"
#include "proto/calendar/civil.h"
#include "proto/device/device.h"
#include "proto/wire/unpack.h"
#include "store/log/branch.h"
#include "store/log/entries.h"
#include "store/lookup/lookup.h"
#include "store/watchlist/watchlist.h"

#define NAMED_MAX 10
#define SHIPMENTS_MAX 100000
#define DAY_TEXT 30
#define POLL_MS 250
/* The wait is long enough for a slow line, and for the reports of several years. */
#define POLLS_MAX (60000 / POLL_MS)

static Trac__Reply *ask(const char *home, const char *name, bool sends_request, struct fault *f)
{
	Trac__RetireRequest q = TRAC__RETIRE_REQUEST__INIT;
	Trac__Request request = TRAC__REQUEST__INIT;
	q.name = (char *)name;
	q.has_ask = q.ask = sends_request;
	request.body_case = TRAC__REQUEST__BODY_RETIRE;
	request.retire = &q;
	return client_ask_once(home, &request, TRAC__REPLY__BODY_RETIRE, f);
}

static bool can_confirm(const struct context *c)
{
	return !c->json && !c->quiet && isatty(STDIN_FILENO) && isatty(STDOUT_FILENO);
}

/* --- the stock --- */

static void add_log(struct history *h, struct txn *t, uint32_t log,
		    const struct figures_rules *rules, struct counting_range counted)
{
	char origin[ORIGIN_MAX + 1];
	const uint64_t end = log_origin(t, log, origin) ? counted.to : 0;
	for (uint64_t index = counted.from; index < end; index++) {
		Trac__Event *e = event_stored(t, (struct position){ log, index });
		if (!e)
			continue;
		history_own(h, e);
		standing_add_event(h, rules, origin, index, e);
	}
}

static int read_history(struct held *store, const char *name, struct history *h, struct fault *f)
{
	const struct member *m = registry_by_name(store->registry, name);
	struct standing standing = { store->registry, "" };
	const struct figures_rules rules = standing_rules(&standing);
	struct txn *t = txn_begin(store->store, false, f);
	if (!t)
		return -1;
	struct counting_range *counted = calloc(log_last(t) + 1, sizeof *counted);
	const int rc = standing_ranges(&standing, t, counted, f);
	for (uint32_t log = 1; m && rc == 0 && log <= log_last(t); log++) {
		if (log_author(store->registry, t, branch_is(t, log) ? branch_beside(t, log) : log)
		    == m)
			add_log(h, t, log, &rules, counted[log]);
	}
	free(counted);
	txn_abort(t);
	if (rc == 0)
		history_compute(h);
	return rc;
}

static void print_stock(struct context *c, const char *name, const struct lives *lives)
{
	struct buffer names = { .max = 4096 };
	unsigned count = 0;
	for (const struct life *l = lives->life; l < lives->life + lives->count; l++) {
		if (!life_is_here(l) || strcmp(l->holder, name) != 0 || ++count > NAMED_MAX)
			continue;
		write_format(&names, "  ");
		life_name(l, c->french, &names);
		write_format(&names, "\n");
	}
	fprintf(c->out, _("Devices in stock at %s, according to its own log: %u\n"), name, count);
	fwrite(names.data ? (const char *)names.data : "", 1, names.used, c->out);
	if (count > NAMED_MAX)
		fprintf(c->out, _("  and %u more; trac stock at that workshop lists them all\n"),
			count - NAMED_MAX);
	if (count > 0)
		wrap_format(
			c->out, "%s\n",
			_("A workshop that takes one over records: trac record received SERIAL origin=network"));
	buffer_clear(&names);
}

static int print_shipments(struct context *c, struct held *store, const char *name, struct fault *f)
{
	struct watch_seed *seed = NULL;
	bool is_cut = false;
	unsigned count = 0;
	struct txn *t = txn_begin(store->store, false, f);
	if (!t)
		return -1;
	const unsigned all = watch_seeds(t, WATCH_LIMBO, SHIPMENTS_MAX, &seed, &is_cut);
	for (unsigned i = 0; i < all; i++) {
		Trac__Event *e = event_stored(t, seed[i].at);
		count += e && e->body_case == TRAC__EVENT__BODY_TRANSFER_SENT
			 && e->transfer_sent->recipient
			 && strcmp(e->transfer_sent->recipient, name) == 0;
		unpack_free(e);
	}
	free(seed);
	txn_abort(t);
	if (count > 0)
		wrap_format(
			c->out,
			_("Shipments to %s that have not arrived: %u; trac limbo lists them. After "
			  "the revocation, it cannot record their arrival.\n"),
			name, count);
	return 0;
}

static int print_review(struct context *c, const char *name, uint64_t unreported, struct fault *f)
{
	struct history history = { 0 };
	struct held store;
	int rc = held_open(&store, c->home, f);
	if (rc == 0)
		rc = read_history(&store, name, &history, f);
	if (rc == 0) {
		print_stock(c, name, &history.lives);
		rc = print_shipments(c, &store, name, f);
		fprintf(c->out,
			_("Hand-overs whose households are not reported yet: %" PRIu64 "\n"),
			unreported);
		fflush(c->out);
	}
	history_clear(&history);
	held_close(&store);
	return rc;
}

int retire_review(struct context *c, const char *name, bool is_confirmed, struct fault *f)
{
	if (c->json || c->quiet)
		return 0;
	Trac__Reply *r = ask(c->home, name, false, f);
	int rc = r ? print_review(c, name, r->retire->unreported, f) : -1;
	unpack_free(r);
	if (rc == 0 && !is_confirmed && can_confirm(c))
		rc = person_confirm(
			c->out, _("A revocation cannot be undone. Revoke this workshop? [y/N] "),
			f);
	return rc;
}

/* --- the end of the log --- */

/* Writes the day of the workshop's last connection, or of its last event if that is later. */
static const char *find_last_contact(const char *home, const char *name, char day[DAY_TEXT])
{
	Trac__Reply *r = client_ask_plain(home, TRAC__REQUEST__BODY_MEMBERS,
					  TRAC__REPLY__BODY_MEMBERS, &(struct fault){ 0 });
	*day = '\0';
	for (size_t i = 0; r && i < r->members->n_member; i++) {
		const Trac__MemberRow *row = r->members->member[i];
		if (row->has_heard_ms && row->member && row->member->name
		    && strcmp(row->member->name, name) == 0)
			civil_format(row->heard_ms, 0, day);
	}
	unpack_free(r);
	day[strcspn(day, "T")] = '\0';
	return *day ? day : FAULT_WORDS("never");
}

static int check_answer(const char *name, const Trac__RetireReply *r, struct fault *f)
{
	if (r->is_pending)
		return fault_set(
			f, FAULT_BUSY,
			"%s is not revoked, because its last events are still arriving. Repeat the command",
			name);
	if (r->unreported == 0)
		return 0;
	return fault_set(
		f, FAULT_REFUSED,
		"%s is not revoked: no total has the households of %" PRIu64
		" hand-overs, because they were edited, or a restore has lost their "
		"details. Run trac indicators send there first. To revoke it without those "
		"households, add --from %" PRIu64,
		name, r->unreported, r->size);
}

static int check_silence(struct context *c, const char *name, const Trac__RetireReply *r,
			 bool is_confirmed, struct fault *f)
{
	char room[DAY_TEXT];
	const char *day = find_last_contact(c->home, name, room);
	if (r->is_pending)
		return fault_set(
			f, FAULT_REFUSED,
			"%s is not revoked: it did not answer with the end of its log (last known "
			"contact: %s). Run trac status there: a node cannot sign its last events while "
			"its new keys await approval. Then repeat the command. To void all but the "
			"events that are known here, add --from %" PRIu64,
			name, day, r->size);
	if (r->unreported > 0)
		return fault_set(
			f, FAULT_REFUSED,
			"%s is not revoked: it has not reported the households of %" PRIu64
			" hand-overs, and did not answer (last known contact: %s). Start its node with "
			"tracd, and repeat the command. If it works by USB, first run "
			"trac indicators send there, then trac sync there and here. If that node is "
			"lost, add --from %" PRIu64,
			name, r->unreported, day, r->size);
	if (r->absent > 0)
		return fault_set(
			f, FAULT_REFUSED,
			"%s is not revoked: it did not answer (last known contact: %s). These absent "
			"members may hold its last events: %s. Start its node with tracd, "
			"or let them connect and read its USB drive. To continue without them, and "
			"void the events that are unknown here, add --from %" PRIu64,
			name, day, r->absent_names ? r->absent_names : "?", r->size);
	if (is_confirmed)
		return 0;
	if (!can_confirm(c))
		return fault_set(
			f, FAULT_REFUSED,
			"%s is not revoked: it did not answer (last known contact: %s), and may have "
			"events that are unknown here. Start its node with tracd, or "
			"read its USB drive with trac sync. Then repeat the command. To void all but "
			"the events that are known here, add --from %" PRIu64,
			name, day, r->size);
	wrap_format(
		c->out,
		_("%s did not answer (last known contact: %s). Entries of its log that are known "
		  "here: %" PRIu64 ". Any later ones, on its computer or on a USB drive, will "
		  "be void for ever.\n"),
		name, _(day), r->size);
	return person_confirm(c->out, _("Revoke it without an answer? [y/N] "), f);
}

int retire_find_end(struct context *c, const char *name, bool is_confirmed, uint64_t *end,
		    struct fault *f)
{
	Trac__Reply *r = ask(c->home, name, true, f);
	for (unsigned i = 0; i < POLLS_MAX && (r ? r->retire->is_pending : f->code == FAULT_BUSY);
	     i++) {
		unpack_free(r);
		poll(NULL, 0, POLL_MS);
		r = ask(c->home, name, false, f);
	}
	if (!r)
		return -1;
	const int rc = r->retire->answered ? check_answer(name, r->retire, f)
					   : check_silence(c, name, r->retire, is_confirmed, f);
	if (rc == 0)
		*end = r->retire->size;
	unpack_free(r);
	return rc;
}
