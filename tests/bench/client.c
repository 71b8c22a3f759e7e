/* Generates load for tracd over its control socket. For the commands see the usage text below;
 * each prints lines with "key value". */
#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#include "proto/note/checkpoint.h"
#include "tests/bench/control.h"
#include "tests/bench/events.h"
#include "tests/bench/measure.h"

#define LANES_MAX 128

static const char usage[] =
	"usage: client record HOME SEED LANES SECONDS     one event a request, closed loop\n"
	"       client hand-over HOME SEED LANES SECONDS  the same, each with a recipient\n"
	"       client import HOME SEED COUNT BATCH       two requests on their way\n"
	"       client import-unpadded HOME SEED COUNT BATCH  the same without attachments\n"
	"       client lookup HOME SEED COUNT SECONDS     devices among COUNT events\n"
	"       client idle HOME SEED COUNT SECONDS       lookups with pauses of 2 ms\n"
	"       client indicators HOME SEED SECONDS [ID...]   these or all, each time with an event\n"
	"       client start HOME ENTRIES OUT COMMAND...  becomes the daemon; time to its first\n"
	"                                                 answer, and to so many entries\n"
	"       client process SEED COUNT ROUNDS COMMAND...   whole processes, serial last\n"
	"       client once COUNT COMMAND...              one process that does COUNT things\n"
	"       client serials SEED COUNT LINES           prints serial numbers of devices\n"
	"       client events SEED COUNT                  prints events, each after its size in\n"
	"                                                 two bytes\n";

static size_t frame_events(const struct bench_event *event, unsigned count, uint8_t **frame)
{
	Trac__Request q = TRAC__REQUEST__INIT;
	Trac__AppendRequest a = TRAC__APPEND_REQUEST__INIT;
	ProtobufCBinaryData *list = calloc(count, sizeof *list);

	for (unsigned i = 0; i < count; i++)
		list[i] = (ProtobufCBinaryData){ event[i].size, (uint8_t *)event[i].bytes };
	a.n_event = count;
	a.event = list;
	q.body_case = TRAC__REQUEST__BODY_APPEND;
	q.append = &a;
	size_t size = control_frame(&q, frame);
	free(list);
	return size;
}

/* --- record and lookup: a closed loop with several lanes --- */

struct loop {
	unsigned lanes;
	struct control lane[LANES_MAX];
	uint64_t seed, next, count;
	bool looks_up, only_hand_overs;
	size_t reply_bytes, replies;
	struct hash members_root;    /* known after the first reply */
};

static int lane_fd(void *ctx, unsigned lane)
{
	struct loop *l = ctx;

	return l->lane[lane].fd;
}

static void ask_record(void *ctx, unsigned lane)
{
	struct loop *l = ctx;
	struct bench_event one;
	uint8_t *frame;

	event_make_single(l->seed, l->next++, l->only_hand_overs, &one);
	size_t size = frame_events(&one, 1, &frame);
	control_send(&l->lane[lane], frame, size);
	free(frame);
}

static void ask_lookup(void *ctx, unsigned lane)
{
	struct loop *l = ctx;
	Trac__Request q = TRAC__REQUEST__INIT;
	Trac__LookupRequest lookup = TRAC__LOOKUP_REQUEST__INIT;
	char serial[SERIAL_ROOM];

	serial_pick(l->seed, l->count, mix(l->next++), serial);
	lookup.query = serial;
	q.body_case = TRAC__REQUEST__BODY_LOOKUP;
	q.lookup = &lookup;
	q.has_members_root = l->replies > 0;
	q.members_root = (ProtobufCBinaryData){ HASH_SIZE, l->members_root.b };
	control_ask(&l->lane[lane], &q);
}

/* Like trac, the client names the member log that it has, so that later replies leave it out. */
static void note_members(struct loop *l, const Trac__ProvedLog *members)
{
	const struct span note = { members->checkpoint.data, members->checkpoint.len };
	struct head head;
	struct fault f;

	if (head_parse(&head, note, &f) < 0)
		die("%s", f.text);
	l->members_root = head.c.root;
}

/* Checks the reply, because a wrong one could be fast. */
static void check_first(struct loop *l, struct control *c)
{
	Trac__Reply *r = control_reply(c);
	size_t entries = 0;

	if (!l->looks_up) {
		if (r->body_case != TRAC__REPLY__BODY_APPEND || r->append->n_index != 1)
			die("an append was not acknowledged");
	} else {
		for (size_t i = 0; r->body_case == TRAC__REPLY__BODY_BUNDLE &&
		     i < r->bundle->n_log; i++)
			entries += r->bundle->log[i]->n_entry;
		if (entries != EVENTS_PER_DEVICE)
			die("a lookup found %zu events instead of 10", entries);
		note_members(l, r->bundle->members);
	}
	trac__reply__free_unpacked(r, NULL);
}

static bool lane_answered(void *ctx, unsigned lane)
{
	struct loop *l = ctx;
	struct control *c = &l->lane[lane];

	if (!control_receive(c, l->lanes == 1))
		return false;
	l->reply_bytes += c->used;
	/* check one reply in 64, which does not slow down the others */
	if (l->replies++ % 64 == 0)
		check_first(l, c);
	else
		control_skip(c);
	return true;
}

static void open_or_die(struct control *c, const char *home)
{
	if (!control_open(c, home))
		die("%s: nobody answers", home);
}

static void run_loop(struct loop *l, const char *home, double seconds)
{
	struct load load = {
		.lanes = l->lanes, .seconds = seconds, .ctx = l, .fd = lane_fd,
		.ask = l->looks_up ? ask_lookup : ask_record, .answered = lane_answered,
	};

	for (unsigned i = 0; i < l->lanes; i++)
		open_or_die(&l->lane[i], home);
	load_run(&load);
	tell("reply_bytes", (double)l->reply_bytes / (double)l->replies);
}

static int record_singly(char **arg, bool only_hand_overs)
{
	static struct loop l;

	l.only_hand_overs = only_hand_overs;
	l.seed = number_of(arg[1]);
	l.lanes = (unsigned)number_of(arg[2]);
	if (l.lanes == 0 || l.lanes > LANES_MAX)
		die("1 to %d lanes", LANES_MAX);
	run_loop(&l, arg[0], strtod(arg[3], NULL));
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
	run_loop(&l, arg[0], strtod(arg[3], NULL));
	return 0;
}

/* Lookups by a person while others load the node: few, with pauses. */
static int do_idle(char **arg)
{
	static struct loop l = { .lanes = 1, .looks_up = true };
	struct samples s = { 0 };
	const struct timespec pause = { .tv_nsec = 2000000 };

	l.seed = number_of(arg[1]);
	l.count = number_of(arg[2]);
	open_or_die(&l.lane[0], arg[0]);
	int64_t end = now_ns() + (int64_t)(strtod(arg[3], NULL) * 1e9);
	do {
		int64_t begin = now_ns();
		ask_lookup(&l, 0);
		lane_answered(&l, 0);
		samples_add(&s, now_ns() - begin);
		nanosleep(&pause, NULL);
	} while (now_ns() < end);
	samples_tell(&s);
	return 0;
}

/* --- indicators --- */

static void await_indicators(struct control *c, char **ids)
{
	Trac__Request q = TRAC__REQUEST__INIT;
	Trac__IndicatorRequest all = TRAC__INDICATOR_REQUEST__INIT;
	q.body_case = TRAC__REQUEST__BODY_INDICATORS;
	q.indicators = &all;
	for (all.figure = ids; ids[all.n_figure];)
		all.n_figure++;
	control_ask(c, &q);
	control_receive(c, true);
	Trac__Reply *r = control_reply(c);
	if (r->body_case != TRAC__REPLY__BODY_INDICATORS || r->indicators->n_figure == 0
	    || r->indicators->figure[0]->numerator == 0)
		die("the indicators count nothing");
	trac__reply__free_unpacked(r, NULL);
}

/* The time includes the event that precedes each question. With the seed 0, there is none. */
static int do_indicators(char **arg)
{
	static struct loop l = { .lanes = 1 };
	struct samples s = { 0 };
	l.seed = number_of(arg[1]);
	open_or_die(&l.lane[0], arg[0]);
	const int64_t end = now_ns() + (int64_t)(strtod(arg[2], NULL) * 1e9);
	do {
		const int64_t begin = now_ns();
		if (l.seed) {
			ask_record(&l, 0);
			lane_answered(&l, 0);
		}
		await_indicators(&l.lane[0], arg + 3);
		samples_add(&s, now_ns() - begin);
	} while (now_ns() < end);
	samples_tell(&s);
	return 0;
}

/* --- import --- */

/* Makes the next batch while tracd works on the last ones. */
static uint64_t send_batch(struct control *c, const struct event_change *how, uint64_t seed,
			   uint64_t first, uint64_t count)
{
	struct bench_event *e = malloc(count * sizeof *e);
	uint8_t *frame;

	if (!e)
		die("no memory for a batch");
	for (uint64_t i = 0; i < count; i++)
		event_make_changed(seed, first + i, how, &e[i]);
	const size_t size = frame_events(e, (unsigned)count, &frame);
	control_send(c, frame, size);
	free(frame);
	free(e);
	return count;
}

static void await_batch(struct control *c)
{
	control_receive(c, true);
	Trac__Reply *r = control_reply(c);

	if (!r->append || r->append->n_index == 0)
		die("a batch was not acknowledged");
	trac__reply__free_unpacked(r, NULL);
}

static int import(char **arg, const struct event_change *how)
{
	const uint64_t seed = number_of(arg[1]), count = number_of(arg[2]);
	const uint64_t batch = number_of(arg[3]);
	uint64_t sent = 0, done = 0;
	struct control c;

	open_or_die(&c, arg[0]);
	const int64_t begin = now_ns();
	while (done < count) {
		while (sent < count && sent < done + 2 * batch)
			sent += send_batch(&c, how, seed, sent,
					   count - sent < batch ? count - sent : batch);
		await_batch(&c);
		done += count - done < batch ? count - done : batch;
	}
	tell("per_s", (double)count * 1e9 / (double)(now_ns() - begin));
	return 0;
}

static int do_import(char **arg)
{
	return import(arg, NULL);
}

static int do_import_unpadded(char **arg)
{
	return import(arg, &event_unpadded);
}

/* --- start of tracd --- */

static uint64_t held_entries(const char *home)
{
	Trac__Reply *r;

	if (!control_status(home, &r))
		return UINT64_MAX;
	uint64_t held = r->status->entries;
	trac__reply__free_unpacked(r, NULL);
	return held;
}

/* Measures the time until tracd answers and until it has all entries; writes the results to a
 * file. */
static void watch_start(const char *home, uint64_t entries, const char *out, int64_t begin)
{
	const struct timespec brief = { .tv_nsec = 200000 }, pause = { .tv_nsec = 10000000 };
	/* a minute, and more for many entries */
	const int64_t end = begin + 60000000000 + (int64_t)entries * 100000;
	uint64_t held;
	char part[4096];

	snprintf(part, sizeof part, "%s.part", out);
	if (!freopen(part, "w", stdout))
		die("%s: %s", part, strerror(errno));
	while ((held = held_entries(home)) == UINT64_MAX && now_ns() < end)
		nanosleep(&brief, NULL);
	tell("first_ms", (double)(now_ns() - begin) / 1e6);
	while (entries > 0 && held < entries && now_ns() < end) {
		nanosleep(&pause, NULL);
		held = held_entries(home);
	}
	if (held == UINT64_MAX || held < entries)
		tell("failed", 1);
	else if (entries > 0)
		tell("per_s", (double)entries * 1e9 / (double)(now_ns() - begin));
	fflush(stdout);
	rename(part, out);
	_exit(0);
}

/* This process becomes the daemon, so that the caller can wait for it; an orphaned child
 * measures. */
static int do_start(char **arg)
{
	int64_t begin = now_ns();
	pid_t between = fork();

	if (between == 0) {
		if (fork() == 0)
			watch_start(arg[0], number_of(arg[1]), arg[2], begin);
		_exit(0);
	}
	waitpid(between, NULL, 0);
	execv(arg[3], arg + 3);
	die("%s: %s", arg[3], strerror(errno));
}

/* --- whole commands --- */

static void run_once(char **command)
{
	int status;
	pid_t pid = fork();

	if (pid == 0) {
		int null = open("/dev/null", O_WRONLY);
		dup2(null, STDOUT_FILENO);
		execv(command[0], command);
		_exit(127);
	}
	if (pid < 0 || waitpid(pid, &status, 0) < 0 || status != 0)
		die("%s failed", command[0]);
}

static int do_once(char **arg)
{
	const int64_t begin = now_ns();

	run_once(arg + 1);
	tell("per_s", (double)number_of(arg[0]) * 1e9 / (double)(now_ns() - begin));
	return 0;
}

static int do_process(char **arg)
{
	uint64_t seed = number_of(arg[0]), count = number_of(arg[1]), rounds = number_of(arg[2]);
	char **command = arg + 3, **with_serial, serial[SERIAL_ROOM];
	struct samples s = { 0 };
	size_t words = 0;

	while (command[words])
		words++;
	with_serial = calloc(words + 2, sizeof *with_serial);
	memcpy(with_serial, command, words * sizeof *command);
	with_serial[words] = serial;
	for (uint64_t i = 0; i < rounds; i++) {
		serial_pick(seed, count, mix((uint64_t)now_ns()), serial);
		int64_t begin = now_ns();
		run_once(with_serial);
		samples_add(&s, now_ns() - begin);
	}
	samples_tell(&s);
	free(with_serial);
	return 0;
}

static int do_events(char **arg)
{
	const uint64_t seed = number_of(arg[0]), count = number_of(arg[1]);
	struct bench_event e;

	for (uint64_t i = 0; i < count; i++) {
		event_make(seed, i, &e);
		putchar((int)(e.size >> 8));
		putchar((int)(e.size & 255));
		fwrite(e.bytes, 1, e.size, stdout);
	}
	return fflush(stdout);
}

static int do_serials(char **arg)
{
	char serial[SERIAL_ROOM];

	for (uint64_t i = 0; i < number_of(arg[2]); i++) {
		serial_pick(number_of(arg[0]), number_of(arg[1]), mix(i), serial);
		puts(serial);
	}
	return 0;
}

int main(int argc, char **argv)
{
	static const struct {
		const char *name;
		int args;
		int (*run)(char **arg);
	} verbs[] = {
		{ "record", 4, do_record }, { "hand-over", 4, do_hand_over },
		{ "import", 4, do_import }, { "indicators", 3, do_indicators },
		{ "lookup", 4, do_lookup }, { "idle", 4, do_idle },
		{ "start", 4, do_start }, { "process", 4, do_process },
		{ "once", 2, do_once }, { "events", 2, do_events },
		{ "serials", 3, do_serials }, { "import-unpadded", 4, do_import_unpadded },
	};

	signal(SIGPIPE, SIG_IGN);
	for (size_t i = 0; argc > 1 && i < sizeof verbs / sizeof *verbs; i++) {
		if (strcmp(argv[1], verbs[i].name) == 0 && argc >= 2 + verbs[i].args)
			return verbs[i].run(argv + 2);
	}
	fputs(usage, stderr);
	return 2;
}
