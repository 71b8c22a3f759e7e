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
#include "proto/device/device.h"
#include "proto/wire/unpack.h"
#include "store/log/branch.h"
#include "store/log/entries.h"
#include "store/lookup/lookup.h"

#define NAMED_MAX 10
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

/* --- the stock --- */

static int add_log(struct history *h, struct txn *t, uint32_t log,
		   const struct figures_rules *rules, struct counting_range counted)
{
	char origin[ORIGIN_MAX + 1];
	const uint64_t end = log_origin(t, log, origin) ? counted.to : 0;
	for (uint64_t index = counted.from; index < end; index++) {
		Trac__Event *e = event_stored(t, (struct position){ log, index });
		if (e
		    && (history_own(h, e) < 0
			|| standing_add_event(h, rules, origin, index, e) < 0))
			return -1;
	}
	return 0;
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
	bool has_memory = counted != NULL;
	const int rc = counted ? standing_ranges(&standing, t, counted, f) : 0;
	for (uint32_t log = 1; m && rc == 0 && has_memory && log <= log_last(t); log++) {
		if (log_author(store->registry, t, branch_is(t, log) ? branch_beside(t, log) : log)
		    == m)
			has_memory = add_log(h, t, log, &rules, counted[log]) == 0;
	}
	free(counted);
	txn_abort(t);
	return rc == 0 && (!has_memory || history_compute(h) < 0)
		       ? fault_set(f, FAULT_FULL, "not enough memory")
		       : rc;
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

static int print_review(struct context *c, const char *name, uint64_t unreported, struct fault *f)
{
	struct history history = { 0 };
	struct held store;
	int rc = held_open(&store, c->home, f);
	if (rc == 0)
		rc = read_history(&store, name, &history, f);
	if (rc == 0) {
		print_stock(c, name, &history.lives);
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
	if (rc == 0 && !is_confirmed && isatty(STDIN_FILENO) && isatty(STDOUT_FILENO))
		rc = person_confirm(
			c->out, _("A revocation cannot be undone. Revoke this workshop? [y/N] "),
			f);
	return rc;
}

/* --- the end of the log --- */

static int check_end(const char *name, const Trac__RetireReply *r, struct fault *f)
{
	if (r->answered && r->is_pending)
		return fault_set(
			f, FAULT_BUSY,
			"%s is not revoked, because its last events are still arriving. Repeat the command",
			name);
	if (r->unreported > 0 && r->answered)
		return fault_set(
			f, FAULT_REFUSED,
			"%s is not revoked: it cannot report the households of %" PRIu64
			" hand-overs now. Repeat the command after the 3rd of next month. To lose "
			"those households instead, add --from %" PRIu64,
			name, r->unreported, r->size);
	if (r->unreported > 0)
		return fault_set(
			f, FAULT_REFUSED,
			"%s is not revoked: it has not reported the households of %" PRIu64
			" hand-overs, and did not answer. Start its node with tracd 1.4 or later, "
			"and repeat the command. If that node is lost, add --from %" PRIu64,
			name, r->unreported, r->size);
	if (r->absent > 0 || r->is_pending)
		return fault_set(
			f, FAULT_REFUSED,
			"%s is not revoked: it did not answer, and other members may hold events "
			"of it that are unknown here. Start its node with tracd 1.4 or later, and "
			"repeat the command. If that node is lost, let its peer workshops connect, "
			"then add --from %" PRIu64,
			name, r->size);
	return 0;
}

int retire_find_end(struct context *c, const char *name, uint64_t *end, struct fault *f)
{
	Trac__Reply *r = ask(c->home, name, true, f);
	for (unsigned i = 0; i < POLLS_MAX && (r ? r->retire->is_pending : f->code == FAULT_BUSY);
	     i++) {
		unpack_free(r);
		poll(NULL, 0, POLL_MS);
		r = ask(c->home, name, false, f);
	}
	const int rc = r ? check_end(name, r->retire, f) : -1;
	if (rc == 0)
		*end = r->retire->size;
	unpack_free(r);
	return rc;
}
