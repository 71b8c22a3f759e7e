/* Client for the local socket of tracd, home/tracd.sock: one Request, then one Reply. Every call
 * has a timeout, every reply a size limit. */
#ifndef TRAC_HOME_CLIENT_H
#define TRAC_HOME_CLIENT_H

#include <stdbool.h>

#include "cli/home/reach.h"
#include "proto/base/bytes.h"
#include "proto/base/fault.h"
#include "proto/base/limits.h"
#include "proto/wire/control.pb-c.h"

/* The wait begins again whenever tracd reports that it is still working on the request. */
#define CLIENT_WAIT_MS 30000
/* How long to wait for tracd to return after its connection was lost. systemd restarts the
 * service after 2 s, and a large store opens within seconds. */
#define CLIENT_BACK_MS 60000
/* Maximum number of times one request is sent. systemd gives up on a service that ends 5 times;
 * a request that crashes tracd must not cause that. */
#define CLIENT_SENDS_MAX 4
/* A command waits this long for derived data. A page or an API request must be answered before the
 * usual timeout of a proxy, which is one minute. */
#define CLIENT_DERIVE_COMMAND_MS INT64_C(600000)
#define CLIENT_DERIVE_SERVING_MS INT64_C(50000)

struct client {
	int fd;             /* -1: closed */
	const char *home;   /* borrowed; named in errors */
	bool repeats;       /* set by the caller if requests may reach tracd twice: when the
			     * connection is lost without a reply, client_ask() waits for tracd
			     * and repeats the request */
	unsigned repeated;  /* number of repeated requests */
	bool never_waits;   /* The caller sets it to turn client_await_derived() off. */
};

/* From now on, a request is repeated for at most this time while tracd is computing the derived
 * data that the answer needs (proto/wire/deriving.h). After that, the caller gets the refusal. */
void client_await_derived(int64_t limit_ms, bool shows_progress);

/*
 * An operation is one command, API request, page, or line of trac scan. Once it has lost a request,
 * whatever it concludes may be wrong: its later requests fail at once, and so does the operation,
 * even if the caller ignored the error. An operation that never reached tracd has lost nothing.
 */
void client_begin_operation(void);
/* Returns -1 and sets f if the operation has lost a request. Call it before writing a result. */
int client_check_operation(struct fault *f);
/* Takes the operation's own result and fault, and returns its final ones. It also fails if data
 * that the user has deleted remains on the disk. */
int client_end_operation(int rc, struct fault *f);

/* If tracd does not run, the fault is FAULT_UNAVAILABLE and its text says how to start it. */
int client_open(struct client *c, const char *home, struct fault *f);
void client_close(struct client *c);   /* may be called on a closed client */

/*
 * Sends the request and waits for the reply; see c->repeats. The caller frees the
 * reply with unpack_free(). NULL: no valid reply; the client is closed. A refusal
 * by tracd is a reply, too: see reply_refused().
 */
Trac__Reply *client_ask(struct client *c, const Trac__Request *request, struct fault *f);
/* Sends all requests before it waits for the first reply, which saves the way there and back for
 * each; together they have at most CONTROL_BYTES_MAX. take() gets the reply to each, in order. -1:
 * no valid reply, as above. */
typedef void client_take(void *ctx, unsigned at, const Trac__Reply *r);
int client_ask_all(struct client *c, const Trac__Request *request, unsigned count,
		   client_take *take, void *ctx, struct fault *f);
/* Returns true and sets f if the reply is a refusal or not of the wanted kind. */
bool reply_refused(const Trac__Reply *r, Trac__Reply__BodyCase wanted, struct fault *f);

/* Like client_ask(), but returns NULL also if tracd refuses. */
Trac__Reply *client_answer(struct client *c, const Trac__Request *request,
			   Trac__Reply__BodyCase wanted, struct fault *f);
/* Opens, asks for that and closes. */
Trac__Reply *client_ask_once(const char *home, const Trac__Request *request,
			     Trac__Reply__BodyCase wanted, struct fault *f);

/* The same for a question that is one word, such as TRAC__REQUEST__BODY_STATUS. */
Trac__Reply *client_ask_plain(const char *home, Trac__Request__BodyCase what,
			      Trac__Reply__BodyCase wanted, struct fault *f);

/* Lets tracd read its settings again. */
int client_reload(const char *home, struct fault *f);
/* Call this before reading the databases as files. It has tracd commit its journal, and fails if
 * they still lack acknowledged events, as after a crash. */
int client_commit_journal(const char *home, struct fault *f);
/* Has tracd copy new removals (store/private/removals.h) to its log now, not within ten seconds. */
void client_log_removals(const char *home);

/* From now on, a lookup of a device that this node does not know waits some seconds for hubs that
 * are slow to respond. Without this call it gives up early, because recording must not wait. */
void client_await_hubs(void);
/* Looks up query and appends the bundle of the reply, not yet verified, to out. reach may
 * be NULL. */
int client_lookup(struct client *c, const char *query, Trac__LookupScope scope,
		  struct buffer *out, struct reach *reach, struct fault *f);
/* The same for a list of devices. */
int client_lookup_list(struct client *c, char *const *device, unsigned count, bool asks_hubs,
		       struct buffer *out, struct reach *reach, struct fault *f);

/* Asks once what this workshop keeps of who got devices. */
Trac__Reply *client_recipients(const char *home, Trac__RecipientsRequest *q, struct fault *f);
/* Asks for the private details of the hand-overs with these ids. *out is NULL if count is 0, or if
 * tracd is too old to keep such details. After a failure the details are unknown, not absent. */
int client_hand_overs(const char *home, ProtobufCBinaryData *id, size_t count, Trac__Reply **out,
		      struct fault *f);

#endif
