/*
 * The local socket for trac (control.proto). Each client has a channel and gets its answers in the
 * order of its requests. The socket has mode 0660: only the user that runs tracd, root, and members
 * of its group can connect.
 */
#include <errno.h>
#include <event2/listener.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <unistd.h>

#include "daemon/common/channel.h"
#include "daemon/common/clock.h"
#include "daemon/common/log.h"
#include "daemon/server/internal.h"
#include "proto/wire/unpack.h"
#include "store/files/folder.h"
#include "store/private/texts.h"

/* For so long after a question, the batches of other processes are recorded in parts. */
#define READER_MS 250
/* A request that waits for the time of the servers is examined this often. */
#define HELD_MS 10

struct client {
	struct server *server;
	struct channel *channel;           /* NULL: the slot is free */
	unsigned waiting;                  /* requests that are answered after the next flush */
	pid_t process;                     /* 0: unknown */
	struct paced *paced;               /* the batch that is recorded in parts; NULL: none */
	struct joining *joining;           /* the request that hubs are asked for; NULL: none */
	struct large_lookup *lookup;       /* the request that the worker answers; NULL: none */
	struct indicator_task *evaluation; /* the same for indicators */
	Trac__Request *held;               /* the request that waits for the clock; NULL: none */
	int64_t held_ms;
	struct job resume;
};

struct control {
	struct evconnlistener *listener;
	char path[sizeof((struct sockaddr_un *)0)->sun_path];
	struct buffer out;
	struct {
		pid_t process;
		int64_t ms;
	} asked; /* the last request that was no append */
	unsigned count;
	struct client client[CONTROL_CLIENTS_MAX];
};

static void client_close(struct client *c)
{
	record_cancel(c->server->record, c);
	job_cancel(&c->resume);
	unpack_free(c->held);
	c->held = NULL;
	record_end_paced(c->paced);
	c->paced = NULL;
	query_cancel_hubs(c->joining);
	c->joining = NULL;
	query_end_large(c->lookup);
	c->lookup = NULL;
	indicators_end(c->evaluation);
	c->evaluation = NULL;
	channel_destroy(c->channel);
	c->channel = NULL;
	c->server->control->count--;
}

static void send_reply(struct client *c, struct buffer *b)
{
	/* disconnect a client that does not read its answers */
	if (b->failed || channel_reply(c->channel, (struct span){ b->data, b->used }) < 0)
		client_close(c);
	/* free the memory of a large answer, which may be 64 MiB */
	if (b->room > BUNDLE_BYTES_MAX)
		buffer_clear(b);
}

static void on_recorded(void *ctx, const struct recorded *r)
{
	struct client *c = ctx;
	Trac__Reply reply = TRAC__REPLY__INIT;
	Trac__AppendReply body = TRAC__APPEND_REPLY__INIT;
	Trac__Refusal refusal;
	struct buffer *b = &c->server->control->out;
	c->waiting--;
	body.n_index = r->count;
	body.index = (uint64_t *)r->index;
	body.has_repeated_count = true;
	body.repeated_count = r->repeated;
	reply.body_case = TRAC__REPLY__BODY_APPEND;
	reply.append = &body;
	if (r->refusal) {
		reply_fill_refusal(r->refusal, &refusal);
		reply.refusal = &refusal;
	}
	reply_write(&reply, b);
	send_reply(c, b);
	buffer_reset(b); /* the request that caused the commit uses the same buffer */
}

static void on_paced(void *ctx, const struct recorded *r)
{
	struct client *c = ctx;
	on_recorded(c, r);
	record_end_paced(c->paced);
	c->paced = NULL;
	if (c->channel)
		channel_pause(c->channel, false);
}

/* Whether another process has just asked a question, so that it will probably ask the next one. */
static bool has_reader(const struct client *c)
{
	const struct control *k = c->server->control;
	return k->asked.process != c->process && clock_mono_ms() - k->asked.ms < READER_MS;
}

/* Takes the request away from the caller if it is recorded in parts. */
static void do_append(struct client *c, Trac__Request **q, struct buffer *b)
{
	const Trac__AppendRequest *a = (*q)->append;
	struct fault f;
	if (a->n_event == 0 || a->n_event > COMMIT_EVENTS_MAX) {
		fault_set(&f, FAULT_LIMIT, "cannot record %zu events in one request: send 1 to %u",
			  a->n_event, COMMIT_EVENTS_MAX);
		reply_refusal(&f, b);
		return;
	}
	const bool is_paced = a->n_event >= PACED_EVENTS_MIN && has_reader(c);
	/* A failure to answer an earlier request would close the client in the middle of a part. */
	if (a->dry_run || (is_paced && c->waiting > 0))
		ledger_flush_batch(c->server->ledger);
	if (!c->channel)
		return;
	c->waiting++;
	if (a->dry_run) {
		record_dry_run(c->server->record, a, on_recorded, c);
		return;
	}
	if (is_paced)
		c->paced = record_begin_paced(c->server->record, *q, on_paced, c);
	if (c->paced) {
		*q = NULL;
		channel_pause(c->channel, true);
		return;
	}
	record_add(c->server->record, a, 0, (unsigned)a->n_event, on_recorded, c);
	if (!c->channel) /* the client was closed while older requests were answered */
		record_cancel(c->server->record, c);
}

/* The answer of hubs or of the worker. Further requests of this client have waited. */
static void on_answered(void *ctx, struct buffer *reply)
{
	struct client *c = ctx;
	const bool is_sent = !reply->failed && channel_send_buffer(c->channel, reply) == 0;
	c->joining = NULL;
	query_end_large(c->lookup);
	c->lookup = NULL;
	indicators_end(c->evaluation);
	c->evaluation = NULL;
	if (is_sent)
		channel_pause(c->channel, false);
	else
		client_close(c);
}

/* Takes the request away from the caller, unless it is refused at once. */
static void do_large_lookup(struct client *c, Trac__Request **q, struct buffer *b)
{
	struct fault f = { 0 };
	c->lookup = query_begin_large(c->server->queries, *q, on_answered, c, &f);
	if (!c->lookup) {
		reply_refusal(&f, b);
		return;
	}
	*q = NULL;
	channel_pause(c->channel, true);
}

static void on_evaluated(void *ctx, struct indicator_result *r)
{
	struct client *c = ctx;
	const Trac__Request request = { .body_case = TRAC__REQUEST__BODY_INDICATORS };
	if (r->fault.code)
		reply_refusal(&r->fault, &r->bytes);
	query_append_contact(c->server->queries, &request, &r->bytes);
	on_answered(c, &r->bytes);
}

static void do_indicators(struct client *c, const Trac__IndicatorRequest *q, struct buffer *b)
{
	struct fault f = { 0 };
	c->evaluation = indicators_begin(c->server->indicators, q, NULL, on_evaluated, c, &f);
	if (c->evaluation)
		channel_pause(c->channel, true);
	else
		reply_refusal(&f, b);
}

static void on_snapshot(void *ctx, struct indicator_result *r)
{
	if (r->fault.code)
		reply_refusal(&r->fault, &r->bytes);
	on_answered(ctx, &r->bytes);
}

static void do_snapshot(struct client *c, const Trac__Request *q, struct buffer *b)
{
	struct server *self = c->server;
	struct fault f = { 0 };
	if (query_needs_hubs(self->queries, q)) {
		query_refuse_without_hubs(self->queries, TRAC__SHORTFALL__SHORTFALL_UNREACHABLE, b);
		return;
	}
	c->evaluation = indicators_begin_snapshot(self->indicators, q->horizon, on_snapshot, c, &f);
	if (c->evaluation)
		channel_pause(c->channel, true);
	else
		reply_refusal(&f, b);
}

/* Reports on the request that the same process is waiting for on another connection. */
static void do_progress(const struct client *asker, struct buffer *b)
{
	Trac__Progress progress = TRAC__PROGRESS__INIT;
	for (unsigned i = 0; i < CONTROL_CLIENTS_MAX; i++) {
		const struct client *c = &asker->server->control->client[i];
		if (!c->channel || c->process != asker->process
		    || (!c->joining && !c->lookup && !c->evaluation))
			continue;
		progress.has_is_pending = progress.is_pending = true;
		if (!c->evaluation)
			query_read_progress(c->joining ? c->joining : query_joining_of(c->lookup),
					    &progress);
	}
	reply_body(TRAC__REPLY__BODY_PROGRESS, &progress, b);
}

/* Only the requests around the recording of an event may leave the journal as it is. Any other,
 * also a future one, finds the events in both databases, and signed if they can be. */
static bool needs_commit(const Trac__Request *q)
{
	static const Trac__Request__BodyCase quick[] = {
		TRAC__REQUEST__BODY_APPEND,   TRAC__REQUEST__BODY_IDS,
		TRAC__REQUEST__BODY_STATUS,   TRAC__REQUEST__BODY_MEMBERS,
		TRAC__REQUEST__BODY_PEERS,    TRAC__REQUEST__BODY_SEARCH,
		TRAC__REQUEST__BODY_ATTACH,   TRAC__REQUEST__BODY_COMMIT,
		TRAC__REQUEST__BODY_PROGRESS,
	};
	if (q->body_case == TRAC__REQUEST__BODY_LOOKUP)
		return query_is_large(q) && q->lookup->scope != TRAC__LOOKUP_SCOPE__LOOKUP_LIST;
	if (q->body_case == TRAC__REQUEST__BODY_RECIPIENTS)
		return q->recipients->forget || q->recipients->has_changed || q->recipients->name;
	for (size_t i = 0; i < sizeof quick / sizeof *quick; i++) {
		if (q->body_case == quick[i])
			return false;
	}
	return true;
}

/* True if this node has refused a question about indicators as invalid. A hub would do the same. */
static bool is_invalid_question(const Trac__Request *q, const struct buffer *reply)
{
	struct fault ignored;
	if (q->body_case != TRAC__REQUEST__BODY_INDICATORS
	    && q->body_case != TRAC__REQUEST__BODY_EXPLAIN)
		return false;
	Trac__Reply *r = unpack(&trac__reply__descriptor, (struct span){ reply->data, reply->used },
				UNPACK_STRICT, &ignored);
	const bool is_invalid = r && r->refusal && r->refusal->code == FAULT_INPUT;
	unpack_free(r);
	return is_invalid;
}

/* Answers a request in b, which stays empty if the answer follows later. */
static void handle(struct client *c, Trac__Request **request, struct buffer *b)
{
	const Trac__Request *q = *request;
	struct server *self = c->server;

	if (needs_commit(q))
		ledger_settle(self->ledger);
	else if (q->body_case != TRAC__REQUEST__BODY_APPEND && c->waiting > 0)
		ledger_flush_batch(self->ledger); /* The answers keep their order. */
	else if (q->body_case != TRAC__REQUEST__BODY_APPEND)
		privatedb_settle(self->privatedb);
	if (!c->channel)
		return;
	buffer_reset(b);
	texts_release(privatedb_texts(self->privatedb));
	if (q->body_case == TRAC__REQUEST__BODY_APPEND) {
		do_append(c, request, b);
		return;
	}
	if (q->body_case == TRAC__REQUEST__BODY_PROGRESS) {
		do_progress(c, b);
		return;
	}
	self->control->asked.process = c->process;
	self->control->asked.ms = clock_mono_ms();
	if (query_is_large(q)) {
		do_large_lookup(c, request, b);
		return;
	}
	if (q->body_case == TRAC__REQUEST__BODY_INDICATORS
	    && indicators_use_worker(self->indicators)) {
		do_indicators(c, q->indicators, b);
		return;
	}
	if (q->body_case == TRAC__REQUEST__BODY_HORIZON) {
		do_snapshot(c, q, b);
		return;
	}
	requests_answer(self, q, b);
	c->joining = query_ask_hubs(self->queries, q, (struct span){ b->data, b->used },
				    on_answered, c);
	if (c->joining) {
		channel_pause(c->channel, true);
		buffer_reset(b);
	} else if (query_needs_hubs(self->queries, q) && !is_invalid_question(q, b)) {
		query_refuse_without_hubs(self->queries, TRAC__SHORTFALL__SHORTFALL_UNREACHABLE, b);
	} else {
		query_append_contact(self->queries, q, b);
	}
}

/* Answers the held request, unless it must wait for the servers to report their time. */
static void on_resume(void *ctx)
{
	struct client *c = ctx;
	struct buffer *b = &c->server->control->out;
	Trac__Request *q = c->held;
	const bool waits = record_awaits_clock(c->server->record, q, clock_mono_ms() - c->held_ms);
	channel_pause(c->channel, waits);
	if (waits) {
		job_schedule(&c->resume, HELD_MS);
		return;
	}
	c->held = NULL;
	buffer_reset(b);
	handle(c, &q, b);
	unpack_free(q);
	if (c->channel && b->used > 0)
		send_reply(c, b);
}

static void on_message(void *ctx, struct span bytes)
{
	struct client *c = ctx;
	struct buffer *b = &c->server->control->out;
	struct fault f = { 0 };
	c->held = unpack(&trac__request__descriptor, bytes, UNPACK_STRICT, &f);
	c->held_ms = clock_mono_ms();
	if (c->held) {
		on_resume(c);
		return;
	}
	reply_refusal(&f, b);
	send_reply(c, b);
}

static void on_closed(void *ctx, const char *why)
{
	(void)why;
	client_close(ctx);
}

static void on_accept(struct evconnlistener *l, evutil_socket_t fd, struct sockaddr *from, int size,
		      void *ctx)
{
	struct server *self = ctx;
	struct client *c = NULL;
	(void)l;
	(void)from;
	(void)size;
	for (unsigned i = 0; i < CONTROL_CLIENTS_MAX && !c; i++) {
		if (!self->control->client[i].channel)
			c = &self->control->client[i];
	}
	if (!c) {
		close(fd); /* trac then reports that the daemon is busy */
		return;
	}
	const struct channel_calls calls = {
		.message = on_message,
		.closed = on_closed,
		.ctx = c,
	};
	struct ucred peer = { .pid = 0 };
	getsockopt(fd, SOL_SOCKET, SO_PEERCRED, &peer, &(socklen_t){ sizeof peer });
	*c = (struct client){ .server = self, .process = peer.pid };
	job_init(&c->resume, self->runtime, "wait for the time of the servers", on_resume, c);
	c->channel = channel_create(runtime_event_base(self->runtime), fd, CONTROL_BYTES_MAX,
				    BUNDLE_WIDE_BYTES_MAX + (size_t)CONTROL_BYTES_MAX, &calls);
	if (c->channel)
		self->control->count++;
}

/* True if a tracd answers on this socket. */
static bool is_answered(const struct sockaddr_un *at)
{
	int fd = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
	bool is = fd >= 0 && connect(fd, (const struct sockaddr *)at, sizeof *at) == 0;
	if (fd >= 0)
		close(fd);
	return is;
}

static int listen_there(struct server *self, struct fault *f)
{
	struct control *k = self->control;
	struct sockaddr_un at = { .sun_family = AF_UNIX };
	struct evconnlistener *fresh;
	memcpy(at.sun_path, k->path, sizeof at.sun_path);
	if (is_answered(&at))
		return fault_set(f, FAULT_BUSY,
				 "another tracd is already listening on %s. Stop it "
				 "with trac stop, or use another data directory",
				 k->path);
	unlink(k->path);
	const int fd = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
	if (fd < 0)
		return fault_set(f, FAULT_IO, "cannot open the socket %s: %s", k->path,
				 strerror(errno));
	if (bind(fd, (struct sockaddr *)&at, sizeof at) < 0 || chmod(k->path, 0660) < 0
	    || listen(fd, CONTROL_CLIENTS_MAX) < 0) {
		folder_fault(f, k->path, "cannot create the socket");
		close(fd);
		return -1;
	}
	fresh = evconnlistener_new(runtime_event_base(self->runtime), on_accept, self,
				   LEV_OPT_CLOSE_ON_FREE | LEV_OPT_CLOSE_ON_EXEC, 0, fd);
	if (!fresh) {
		close(fd);
		return fault_set(f, FAULT_FULL, "not enough memory for the control socket");
	}
	if (k->listener)
		evconnlistener_free(k->listener);
	k->listener = fresh;
	return 0;
}

static void report_unasked(struct server *self, struct fault *f)
{
	fault_prefix(f, "trac cannot connect to this node");
	alert_raise(self->runtime, TOPIC_CONTROL, f);
}

void control_check_socket(struct server *self)
{
	const char *path = self->control->path;
	struct fault f = { 0 };
	if (access(path, F_OK) == 0 || errno != ENOENT)
		return;
	if (listen_there(self, &f) < 0) {
		report_unasked(self, &f);
		return;
	}
	log_line(LOG_NOTE, "the socket %s had been deleted and was created again", path);
	alert_clear(self->runtime, TOPIC_CONTROL);
}

int server_listen(struct server *self, struct fault *f)
{
	struct control *k = calloc(1, sizeof *k);
	if (!k)
		return fault_set(f, FAULT_FULL, "not enough memory for the control socket");
	self->control = k;
	buffer_init(&k->out, BUNDLE_WIDE_BYTES_MAX);
	if (snprintf(k->path, sizeof k->path, "%s/tracd.sock", self->settings->home)
	    >= (int)sizeof k->path)
		return fault_set(f, FAULT_CONFIG,
				 "the path of the data directory %s is too long "
				 "for a socket (at most %zu bytes). Choose a shorter path",
				 self->settings->home, sizeof k->path - sizeof "/tracd.sock");
	if (listen_there(self, f) < 0 && f->code != FAULT_FULL)
		return -1;
	if (!k->listener)
		report_unasked(self, f);
	return 0;
}

void control_destroy(struct server *self)
{
	struct control *k = self->control;
	if (!k)
		return;
	if (k->listener) {
		evconnlistener_free(k->listener);
		unlink(k->path);
	}
	for (unsigned i = 0; i < CONTROL_CLIENTS_MAX; i++) {
		if (k->client[i].channel)
			client_close(&k->client[i]);
	}
	buffer_clear(&k->out);
	free(k);
	self->control = NULL;
}

unsigned control_clients(const struct server *self)
{
	return self->control->count;
}
