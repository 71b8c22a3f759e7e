/* Generates load for PostgreSQL over its Unix socket. It uses prepared statements and the binary
 * format, and one transaction for each single event. run.sh creates the tables. */
#include <endian.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "tests/bench/events.h"
#include "tests/bench/measure.h"
#include "tests/bench/pg.h"

#define LANES_MAX 128
#define COLUMNS 5

static const char usage[] =
	"usage: peer_pg record CONNINFO SEED LANES SECONDS     INSERT into the table event\n"
	"       peer_pg hand-over CONNINFO SEED LANES SECONDS  the same, each with a recipient\n"
	"       peer_pg lookup CONNINFO SEED COUNT SECONDS     SELECT by serial\n"
	"       peer_pg copy CONNINFO SEED COUNT TABLE         COPY into the table event or plain\n"
	"       peer_pg copy-unpadded CONNINFO SEED COUNT TABLE   the same without attachments\n"
	"       peer_pg sums CONNINFO SEED SECONDS QUERY INSERT   the query, each time with an event\n"
	"       peer_pg follow CONNINFO SOURCE COUNT           copies event from another cluster\n";

static const int binary[COLUMNS] = { 1, 1, 1, 1, 1 };

/* The columns of the table event. The table plain has the first two. */
struct row {
	struct bench_event event;
	uint64_t time_ms; /* big-endian */
	const char *value[COLUMNS];
	int size[COLUMNS];
};

static void fill_columns(struct row *r)
{
	const struct bench_event *e = &r->event;
	const char *const value[COLUMNS] = { e->serial, (const char *)e->bytes, (const char *)e->id,
					     e->lot, (const char *)&r->time_ms };
	const int size[COLUMNS] = { SERIAL_LENGTH, (int)e->size, sizeof e->id, (int)strlen(e->lot),
				    sizeof r->time_ms };

	r->time_ms = htobe64((uint64_t)e->time_ms);
	memcpy(r->value, value, sizeof value);
	memcpy(r->size, size, sizeof size);
}

struct loop {
	unsigned lanes;
	PGconn *lane[LANES_MAX];
	uint64_t seed, next, count;
	bool looks_up, only_hand_overs;
};

static int lane_fd(void *ctx, unsigned lane)
{
	struct loop *l = ctx;

	return PQsocket(l->lane[lane]);
}

static void ask_record(void *ctx, unsigned lane)
{
	struct loop *l = ctx;
	struct row r;

	event_make_single(l->seed, l->next++, l->only_hand_overs, &r.event);
	fill_columns(&r);
	if (!PQsendQueryPrepared(l->lane[lane], "put", COLUMNS, r.value, r.size, binary, 1))
		die("PostgreSQL: %s", PQerrorMessage(l->lane[lane]));
}

static void ask_lookup(void *ctx, unsigned lane)
{
	struct loop *l = ctx;
	char serial[SERIAL_ROOM];
	const char *values[] = { serial };

	serial_pick(l->seed, l->count, mix(l->next++), serial);
	if (!PQsendQueryPrepared(l->lane[lane], "get", 1, values, NULL, NULL, 1))
		die("PostgreSQL: %s", PQerrorMessage(l->lane[lane]));
}

static bool lane_answered(void *ctx, unsigned lane)
{
	struct loop *l = ctx;
	PGconn *c = l->lane[lane];
	PGresult *r;

	if (l->lanes > 1) {
		if (!PQconsumeInput(c))
			die("PostgreSQL: %s", PQerrorMessage(c));
		if (PQisBusy(c))
			return false;
	}
	while ((r = PQgetResult(c))) {
		pg_check(c, r);
		if (l->looks_up && PQntuples(r) != EVENTS_PER_DEVICE)
			die("PostgreSQL found %d events instead of 10", PQntuples(r));
		PQclear(r);
	}
	return true;
}

static void run_loop(struct loop *l, char **arg)
{
	struct load load = {
		.lanes = l->lanes,
		.seconds = strtod(arg[3], NULL),
		.ctx = l,
		.fd = lane_fd,
		.ask = l->looks_up ? ask_lookup : ask_record,
		.answered = lane_answered,
	};

	for (unsigned i = 0; i < l->lanes; i++) {
		PGconn *c = l->lane[i] = pg_connect(arg[0]);
		pg_prepare(c, "put", "insert into event values ($1, $2, $3, $4, $5)");
		pg_prepare(c, "get", "select body from event where serial = $1");
	}
	load_run(&load);
	for (unsigned i = 0; i < l->lanes; i++)
		PQfinish(l->lane[i]);
}

static int record_singly(char **arg, bool only_hand_overs)
{
	static struct loop l;

	l.only_hand_overs = only_hand_overs;
	l.seed = number_of(arg[1]);
	l.lanes = (unsigned)number_of(arg[2]);
	if (l.lanes == 0 || l.lanes > LANES_MAX)
		die("1 to %d lanes", LANES_MAX);
	run_loop(&l, arg);
	return 0;
}

static int do_record(char **arg)
{
	return record_singly(arg, false);
}

static int do_hand_over(char **arg)
{
	return record_singly(arg, true);
}

static int do_lookup(char **arg)
{
	static struct loop l = { .lanes = 1, .looks_up = true };

	l.seed = number_of(arg[1]);
	l.count = number_of(arg[2]);
	l.next = (uint64_t)now_ns();
	run_loop(&l, arg);
	return 0;
}

static int copy_events(char **arg, const struct event_change *how)
{
	const uint64_t seed = number_of(arg[1]), count = number_of(arg[2]);
	const unsigned columns = strcmp(arg[3], "plain") != 0 ? COLUMNS : 2;
	PGconn *c = pg_connect(arg[0]);
	struct row r;

	const int64_t begin = now_ns();
	pg_copy_begin(c, arg[3]);
	for (uint64_t i = 0; i < count; i++) {
		event_make_changed(seed, i, how, &r.event);
		fill_columns(&r);
		pg_copy_row(c, r.value, r.size, columns);
	}
	pg_copy_end(c);
	tell("per_s", (double)count * 1e9 / (double)(now_ns() - begin));
	PQfinish(c);
	return 0;
}

static int do_copy(char **arg)
{
	return copy_events(arg, NULL);
}

static int do_copy_unpadded(char **arg)
{
	return copy_events(arg, &event_unpadded);
}

/* The time includes the event that precedes each query. With the seed 0, there is none. */
static int do_sums(char **arg)
{
	const uint64_t seed = number_of(arg[1]);
	PGconn *c = pg_connect(arg[0]);
	struct samples s = { 0 };
	struct row r;

	pg_prepare(c, "sums", arg[3]);
	pg_prepare(c, "put", arg[4]);
	const int64_t end = now_ns() + (int64_t)(strtod(arg[2], NULL) * 1e9);
	for (int64_t begin = now_ns(); begin < end; begin = now_ns()) {
		if (seed) {
			event_make_single(seed, s.count, false, &r.event);
			fill_columns(&r);
			PQclear(pg_check(c, PQexecPrepared(c, "put", COLUMNS, r.value, r.size,
							   binary, 1)));
		}
		PQclear(pg_check(c, PQexecPrepared(c, "sums", 0, NULL, NULL, NULL, 1)));
		samples_add(&s, now_ns() - begin);
	}
	samples_tell(&s);
	PQfinish(c);
	return 0;
}

/* Measures logical replication of a full table to an empty one; the copy commits at once. */
static int do_follow(char **arg)
{
	PGconn *c = pg_connect(arg[0]);
	static const char copied[] =
		"select from pg_subscription_rel where srsubstate not in ('i', 'd')";
	char sql[512];
	bool has = false;

	snprintf(sql, sizeof sql, "create subscription bench connection '%s' publication bench",
		 arg[1]);
	pg_run(c, "set client_min_messages = warning");
	int64_t begin = now_ns();
	pg_run(c, sql);
	while (!has) {
		usleep(10000); /* A busy loop would take one of the cores that the copy needs. */
		PGresult *r = pg_check(c, PQexec(c, copied));
		has = PQntuples(r) > 0;
		PQclear(r);
		if (now_ns() - begin > 60000000000)
			die("PostgreSQL does not replicate");
	}
	tell("per_s", (double)number_of(arg[2]) * 1e9 / (double)(now_ns() - begin));
	pg_run(c, "drop subscription bench");
	PQfinish(c);
	return 0;
}

int main(int argc, char **argv)
{
	static const struct {
		const char *name;
		int args;
		int (*run)(char **arg);
	} verbs[] = {
		{ "record", 4, do_record },
		{ "hand-over", 4, do_hand_over },
		{ "copy", 4, do_copy },
		{ "lookup", 4, do_lookup },
		{ "follow", 3, do_follow },
		{ "sums", 5, do_sums },
		{ "copy-unpadded", 4, do_copy_unpadded },
	};

	for (size_t i = 0; argc > 1 && i < sizeof verbs / sizeof *verbs; i++) {
		if (strcmp(argv[1], verbs[i].name) == 0 && argc >= 2 + verbs[i].args)
			return verbs[i].run(argv + 2);
	}
	fputs(usage, stderr);
	return 2;
}
