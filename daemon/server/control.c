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
#include "proto/wire/refusals.h"
#include "proto/wire/unpack.h"
#include "store/files/folder.h"
#include "store/private/texts.h"

/* For so long after a question, the batches of other processes are recorded in parts. */
#define READER_MS 250
/* A request that waits for the time of the servers is examined this often. */
#define HELD_MS 10
/* A client keeps a buffer of this size for its next reply. */
#define REPLY_KEPT_MAX ((size_t)256 * 1024)

struct client {
	struct server *server;
	struct channel *channel; /* NULL: the slot is free */
	unsigned waiting;        /* requests that are answered after the next flush */
	pid_t process;           /* 0: unknown */
	/* The channel is paused while a request waits for the clock, or its call is pending. */
	Trac__Request *request; /* owned; NULL: neither is the case */
	unsigned flags;         /* of the latest request */
	int64_t received_ms;
	struct call call;
	struct job resume;
};

struct control {
	struct evconnlistener *listener;
	char path[sizeof((struct sockaddr_un *)0)->sun_path];
	struct buffer out; /* for the replies to appends */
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
	call_cancel(&c->call);
	buffer_clear(&c->call.reply);
	unpack_free(c->request);
	c->request = NULL;
	channel_destroy(c->channel);
	c->channel = NULL;
	c->server->control->count--;
}

/* Sends the reply and empties the buffer. A client that does not read its replies is closed. */
static void send_reply(struct client *c, struct buffer *b)
{
	int rc = -1;
	if (!b->failed && b->room > REPLY_KEPT_MAX)
		rc = channel_send_buffer(c->channel, b);
	else if (!b->failed)
		rc = channel_reply(c->channel, (struct span){ b->data, b->used });
	if (b->room > REPLY_KEPT_MAX)
		buffer_clear(b);
	buffer_reset(b);
	if (rc < 0)
		client_close(c);
}

/* --- appends --- */

static void on_recorded(void *ctx, const struct recorded *r)
{
	struct client *c = ctx;
	c->waiting--;
	record_write_reply(r, &c->server->control->out);
	send_reply(c, &c->server->control->out);
}

/* Whether another process has just asked a question, so that it will probably ask the next one. */
static bool has_reader(const struct client *c)
{
	const struct control *k = c->server->control;
	return k->asked.process != c->process && clock_mono_ms() - k->asked.ms < READER_MS;
}

/* Unless the batch is recorded in parts, the call ends without a reply, and on_recorded() sends
 * one. The client can thus send further appends before the flush. */
void control_append(struct server *self, struct call *call)
{
	struct client *c = call->ctx;
	const Trac__AppendRequest *a = call->request->append;
	struct fault f;
	if (a->n_event == 0 || a->n_event > COMMIT_EVENTS_MAX) {
		fault_set(&f, FAULT_LIMIT, "cannot record %zu events in one request: send 1 to %u",
			  a->n_event, COMMIT_EVENTS_MAX);
		reply_refusal(&f, &call->reply);
		return;
	}
	if (a->n_private_data && a->n_private_data != a->n_event) {
		fault_set(&f, FAULT_INPUT, "the private data of the event are not valid");
		reply_refusal(&f, &call->reply);
		return;
	}
	const bool is_paced = a->n_event >= PACED_EVENTS_MIN && has_reader(c);
	/* A failure to answer an earlier request would close the client in the middle of a part. */
	if (a->dry_run || (is_paced && c->waiting > 0))
		ledger_flush_batch(self->ledger);
	if (!c->channel)
		return;
	if (is_paced && !a->dry_run) {
		record_start_paced(self->record, call);
		return;
	}
	c->waiting++;
	if (a->dry_run)
		record_dry_run(self->record, a, on_recorded, c);
	else
		record_add(self->record, a, 0, (unsigned)a->n_event, on_recorded, c);
	if (!c->channel) /* the client was closed while older requests were answered */
		record_cancel(self->record, c);
}

/* --- all requests --- */

/* Reports on the question that the same process is waiting for on another connection. */
void control_report_progress(struct server *self, struct call *call)
{
	const struct client *asker = call->ctx;
	Trac__Progress progress = TRAC__PROGRESS__INIT;
	for (unsigned i = 0; i < CONTROL_CLIENTS_MAX; i++) {
		const struct client *c = &self->control->client[i];
		if (call_is_pending(&c->call) && c->process == asker->process
		    && !(c->flags & RECORDS))
			call_read_progress(&c->call, &progress);
	}
	reply_body(TRAC__REPLY__BODY_PROGRESS, &progress, &call->reply);
}

static void on_call_done(void *ctx, const struct fault *error)
{
	struct client *c = ctx;
	unpack_free(c->request);
	c->request = NULL;
	if (error)
		reply_refusal(error, &c->call.reply);
	send_reply(c, &c->call.reply);
	if (c->channel)
		channel_pause(c->channel, false);
}

/* Lets the next request see the events that were recorded before it. This may close the client. */
static void settle(struct client *c)
{
	struct server *self = c->server;
	if (c->flags & RECORDS)
		return;
	if (!(c->flags & SKIPS_COMMIT))
		ledger_settle(self->ledger);
	else if (c->waiting > 0)
		ledger_flush_batch(self->ledger); /* The answers keep their order. */
	else
		privatedb_settle(self->privatedb);
}

static void dispatch(struct client *c, const Trac__Request *q)
{
	struct server *self = c->server;
	texts_release(privatedb_texts(self->privatedb));
	if (!(c->flags & (RECORDS | POLLS))) {
		self->control->asked.process = c->process;
		self->control->asked.ms = clock_mono_ms();
	}
	c->call.request = q;
	request_dispatch(self, &c->call, c->flags);
}

static void answer_request(struct client *c)
{
	/* The client may be closed meanwhile, and that must not free the request. */
	Trac__Request *q = c->request;
	c->request = NULL;
	settle(c);
	if (c->channel)
		dispatch(c, q);
	if (call_is_pending(&c->call)) {
		c->request = q;
		channel_pause(c->channel, true);
		return;
	}
	unpack_free(q);
	if (c->channel && c->call.reply.used > 0)
		send_reply(c, &c->call.reply);
}

/* Answers the request, unless it must wait for the servers to report their time. */
static void on_resume(void *ctx)
{
	struct client *c = ctx;
	const bool waits = (c->flags & (SIGNS | RECORDS))
			   && record_awaits_clock(c->server->record, c->flags & SIGNS,
						  clock_mono_ms() - c->received_ms);
	channel_pause(c->channel, waits);
	if (waits)
		job_schedule(&c->resume, HELD_MS);
	else
		answer_request(c);
}

/* Any version of trac can find out which version runs, and can stop it. */
static int check_version(const Trac__Request *q, struct fault *f)
{
	if (q->body_case == TRAC__REQUEST__BODY_STATUS || q->body_case == TRAC__REQUEST__BODY_STOP
	    || (q->version && !strcmp(q->version, TRAC_VERSION)))
		return 0;
	return fault_set(f, FAULT_PROTOCOL, refusal_other_version, q->version ? q->version : "?");
}

static void on_message(void *ctx, struct span bytes)
{
	struct client *c = ctx;
	struct fault f = { 0 };
	c->request = unpack(&trac__request__descriptor, bytes, UNPACK_STRICT, &f);
	if (!c->request || check_version(c->request, &f) < 0) {
		unpack_free(c->request);
		c->request = NULL;
		reply_refusal(&f, &c->call.reply);
		send_reply(c, &c->call.reply);
		return;
	}
	c->flags = request_flags(c->request);
	c->received_ms = clock_mono_ms();
	on_resume(c);
}

/* --- the socket --- */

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
	*c = (struct client){
		.server = self,
		.process = peer.pid,
		.call = { .reply.max = BUNDLE_WIDE_BYTES_MAX, .done = on_call_done, .ctx = c },
	};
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
		fault_set(f, FAULT_FULL, "%s: %s", "listen", strerror(errno));
		close(fd);
		return -1;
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
