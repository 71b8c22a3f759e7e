/*
 * tracd-sql: fills a PostgreSQL database with the events and figures that a node holds, and keeps
 * it up to date. It only reads the store, and is a process of its own, so that a slow or absent
 * database holds up nobody. It may be killed at any time.
 */
#include <getopt.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "cli/core/home/home.h"
#include "cli/core/output/clock.h"
#include "cli/sql/batch.h"
#include "cli/sql/texts.h"
#include "store/counters/counters.h"
#include "store/home/settings.h"
#include "store/home/sql_state.h"

/* Seconds between two looks at the store, and after a failure. */
#define PAUSE 1
#define PAUSE_FAILED 5
/* After a batch, the machine gets some time for its other work. */
#define PAUSE_SENT 2

static const char usage[] =
	"usage: tracd-sql [--home DIR] [--once]\n"
	"\n"
	"  --home DIR   the node's data directory (default: $TRAC_HOME or " SERVICE_HOME ")\n"
	"  --once       exit when the database is up to date\n"
	"\n"
	"Copies events and indicators to the PostgreSQL database in the setting sql of tracd.conf.\n"
	"See tracd.conf(5).\n";

struct sending {
	const char *home, *where;      /* borrowed; the node, and its setting sql */
	PGconn *to;                    /* owned; NULL: not connected */
	uint64_t mark;                 /* the store when it was sent last; 0: it is not known */
	int64_t today;
	uint64_t sent;                 /* entries in the database, as trac status counts them */
	enum counting_state counting;  /* of the store, at the last batch */
	struct sql_state told;         /* what trac status was told last */
};

/* --- one transaction after the other, until the database has what the store has --- */

static const char *const table[SQL_TABLES] = {
	[SQL_REPLACED_LOG] = "replaced_log", [SQL_REPLACED_BLOCK] = "replaced_block",
	[SQL_ERASED] = "erased", [SQL_FIGURE] = "figure", [SQL_EVENT] = "event",
	[SQL_ERASURE] = "erasure", [SQL_POSITION] = "new_position", [SQL_BLOCK] = "block",
	[SQL_CONTRIBUTION] = "contribution", [SQL_WORKSHOP] = "new_workshop",
};

/* Begins the transaction, and reads what the database has. */
static int batch_begin(struct batch *b, struct sending *s, struct fault *f)
{
	for (unsigned i = 0; i < SQL_TABLES; i++) {
		if (copy_open(&b->rows[i], s->home, f) < 0)
			return -1;
	}
	if (database_run(s->to, "begin; " SQL_LOCK, f) < 0)
		return -1;
	b->position = database_ask(s->to, "select log, size, root from position "
				   "order by log collate \"C\"", f);
	b->erasure = b->position ? database_ask(s->to, "select log, index from erasure", f) : NULL;
	b->block = b->erasure ? database_ask(s->to, "select log, number, hash from block "
					     "order by log collate \"C\", number", f) : NULL;
	if (!b->block)
		return -1;
	b->seen = calloc((size_t)PQntuples(b->block) + 1, sizeof *b->seen);
	return 0;
}

/* VACUUM FULL keeps the deleted rows that an older snapshot can still see, so this waits for such
 * snapshots to end. */
static const char await_readers[] =
	"do $$ declare horizon xid := xid(pg_snapshot_xmax(pg_current_snapshot())); begin "
	"for attempt in 1..200 loop perform pg_stat_clear_snapshot(); "
	"if not exists (select from pg_stat_activity where datname = current_database() "
	"and pid <> pg_backend_pid() and age(backend_xmin) > age(horizon)) then return; end if; "
	"perform pg_sleep(0.1); end loop; "
	"raise 'an open transaction prevents the removal of erased rows: end it (see pg_stat_activity)'; end $$";

/* Old text stays in the files of tables until they are written anew: the entry, and a donor that it
 * named, for whom devices count until the figures are those of the copy. So do the statistics of
 * tables that a new layout has replaced. What waits for that is forgotten last, so that a kill in
 * between leaves it to the next batch. */
static int finish_erasing(PGconn *to, struct fault *f)
{
	static const char *const step[] = {
		await_readers, "vacuum full event", "vacuum full contribution",
		"vacuum full pg_statistic",
		("delete from erasure r using event e where e.log = r.log "
		 "and e.index = r.index and e.id is null"),
	};
	for (unsigned i = 0; i < sizeof step / sizeof *step; i++) {
		if (database_run(to, step[i], f) < 0)
			return -1;
	}
	return 0;
}

/* Sends all tables, then commits. */
static int tables_send(struct batch *b, PGconn *to, struct fault *f)
{
	for (unsigned i = 0; i < SQL_TABLES; i++) {
		if ((i == SQL_EVENT && b->figures && database_run(to, sql_figures, f) < 0) ||
		    (i == SQL_EVENT && database_run(to, sql_clear, f) < 0) ||
		    database_copy(to, table[i], &b->rows[i], f) < 0)
			return -1;
	}
	if (database_run(to, "commit", f) < 0)
		return -1;
	return b->erases && b->figures ? finish_erasing(to, f) : 0;
}

/* Reads one moment of the store. */
static int batch_read(struct batch *b, struct sending *s, uint64_t *mark, struct fault *f)
{
	int rc = -1;
	b->txn = txn_begin(b->held->store, false, f);
	if (!b->txn)
		return -1;
	s->counting = counters_state(b->txn, mark);
	batch_workshops(b);
	rc = batch_events(b, f);
	/* Figures that are being counted anew would be too small: the old ones stay until then. */
	if (rc == 0 && s->counting != COUNTING_AGAIN && b->events < BATCH_EVENTS) {
		rc = batch_contributions(b, f);
		if (rc == 0)
			rc = batch_figures(b, f);
		batch_remove_unseen(b);
	}
	s->today = b->today;
	txn_abort(b->txn);
	return rc;
}

static int send_batch(struct sending *s, struct held *held, bool *more, struct fault *f)
{
	char self[MEMBER_NAME_MAX + 1];
	struct standing standing = { held->registry, self };
	struct batch b = { .held = held, .standing = &standing,
		.today = clock_now_ms() / 86400000 };
	uint64_t mark = 0;
	home_member(s->home, self);
	int rc = batch_begin(&b, s, f);
	if (rc == 0)
		rc = batch_read(&b, s, &mark, f);
	if (rc == 0)
		rc = tables_send(&b, s->to, f);
	if (rc == 0) {
		*more = b.more;
		s->mark = b.more || !b.figures ? 0 : mark;
		s->sent = b.sent;
	}
	for (unsigned i = 0; i < SQL_TABLES; i++)
		copy_close(&b.rows[i]);
	PQclear(b.position);
	PQclear(b.erasure);
	PQclear(b.block);
	free(b.seen);
	return rc;
}

/* Tells what has changed: to the journal, and to trac status. */
static void tell(struct sending *s, const struct fault *failed)
{
	struct sql_state *const last = &s->told;
	struct sql_state now = { .sent = s->sent ? s->sent : last->sent,
		.since_ms = clock_now_ms() };
	struct fault f;
	now.why = failed ? *failed : now.why;
	const bool same = !strcmp(now.why.text, last->why.text);
	if (same && failed)
		return;
	if (failed)
		fprintf(stderr, "%s\n", now.why.text);
	else if (!same || !last->since_ms)
		fprintf(stderr, "PostgreSQL has %llu events\n", (unsigned long long)now.sent);
	*last = now;
	if (sql_state_write(s->home, &now, &f) < 0)
		fprintf(stderr, "%s\n", f.text);
}

static bool is_new(struct sending *s, struct held *held)
{
	struct fault ignored;
	uint64_t mark = 0;
	struct txn *t = txn_begin(held->store, false, &ignored);
	if (t)
		counters_state(t, &mark);
	txn_abort(t);
	return !s->to || mark != s->mark || s->today != clock_now_ms() / 86400000;
}

/* Sends what is new. Returns 1 if something was sent, 0: there is nothing new, -1: it failed; the
 * next call begins a new connection. The store is opened each time: tracd replaces its file when a
 * name was erased. */
static int send_new(struct sending *s, struct fault *f)
{
	struct held held;
	bool more = true;
	int rc = held_open(&held, s->home, f);
	const bool due = rc == 0 && is_new(s, &held);
	if (due && !s->to) {
		s->mark = 0;
		s->to = database_open(s->where, f);
		rc = s->to ? indicators_send(s->to, s->home, f) : -1;
	}
	while (rc == 0 && due && more) {
		rc = send_batch(s, &held, &more, f);
		if (rc == 0)
			tell(s, NULL);
	}
	held_close(&held);
	/* Without new events, nothing else would show that the tables or the server are gone. */
	if (rc == 0 && !due)
		rc = database_run(s->to, "select 'position'::regclass", f);
	if (rc < 0) {
		PQfinish(s->to);
		s->to = NULL;
	}
	return rc < 0 ? -1 : due;
}

/* --- the program --- */

/* Returns an exit code, or -1 to continue. */
static int read_options(int argc, char **argv, const char **home, bool *once)
{
	static const struct option known[] = {
		{ "home", required_argument, NULL, 'h' },
		{ "once", no_argument, NULL, 'o' },
		{ "version", no_argument, NULL, 'v' },
		{ "help", no_argument, NULL, '?' + 256 },
		{ 0 },
	};
	int c;
	while ((c = getopt_long(argc, argv, "", known, NULL)) != -1) {
		if (c == 'h')
			*home = optarg;
		else if (c == 'o')
			*once = true;
		else if (c == 'v')
			return puts("tracd-sql " TRAC_VERSION) < 0;
		else if (c == '?' + 256)
			return fputs(usage, stdout) < 0;
		else
			return fputs(usage, stderr), fault_exit(FAULT_USAGE);
	}
	return optind == argc ? -1 : (fputs(usage, stderr), fault_exit(FAULT_USAGE));
}

static int run(struct sending *s, bool once)
{
	struct fault f;
	sql_state_read(s->home, &s->told);
	s->told.since_ms = 0;
	for (;;) {
		const int rc = send_new(s, &f);
		if (rc < 0)
			tell(s, &f);
		else
			sql_state_note_current(s->home);
		if (once && rc < 0)
			return fault_exit(f.code);
		if (once && s->mark && s->counting == COUNTING_DONE)
			return 0;
		sleep(rc < 0 ? PAUSE_FAILED : rc > 0 && !once ? PAUSE_SENT : PAUSE);
	}
}

int main(int argc, char **argv)
{
	const char *home = getenv("TRAC_HOME");
	struct settings settings;
	struct fault f;
	bool once = false;
	home = home && *home ? home : SERVICE_HOME;
	const int code = read_options(argc, argv, &home, &once);
	if (code >= 0)
		return code;
	if (settings_read(&settings, home, &f) < 0) {
		fprintf(stderr, "%s\n", f.text);
		return fault_exit(f.code);
	}
	if (!*settings.sql) {
		fprintf(stderr, "%s/tracd.conf names no database. Add the line sql = \"dbname=tracd\"\n", home);
		return fault_exit(FAULT_CONFIG);
	}
	struct sending s = { .home = home, .where = settings.sql };
	const int status = run(&s, once);
	PQfinish(s.to);
	return status;
}
