/*
 * The client is the only code of trac that talks to the local tracd.
 *
 * It sends the requests of proto/wire/control.proto over the socket in the data directory. Every
 * call has a timeout, and every reply a size limit. The client verifies nothing: the module
 * `provenance` does that for lookups.
 *
 * A log has codes in place of the texts that might be names. The client restores those texts in
 * replies, from the workshop's private database.
 *
 * The state of the current operation belongs to the process, so only one thread may use the module.
 */
#ifndef TRAC_CLI_CLIENT_H
#define TRAC_CLI_CLIENT_H

#include <jansson.h>

#include "proto/base/bytes.h"
#include "proto/base/fault.h"
#include "proto/base/limits.h"
#include "proto/tree/tree.h"
#include "proto/wire/control.pb-c.h"
#include "proto/wire/event.pb-c.h"

struct reach;
struct texts;

/* --- requests --- */

/* The wait begins again whenever tracd reports that it is still working on the request. */
#define CLIENT_WAIT_MS 30000
/* How long to wait for tracd to return after its connection was lost. systemd restarts the
 * service after 2 s, and a large store opens within seconds. */
#define CLIENT_BACK_MS 60000
/* Maximum number of times one request is sent. systemd restarts tracd after every failure, so a
 * request that crashes tracd would otherwise do so again until the client's deadline. */
#define CLIENT_SENDS_MAX 4
/* A command waits this long for derived data. A page or an API request must be answered before the
 * usual timeout of a proxy, which is one minute. */
#define CLIENT_DERIVE_COMMAND_MS INT64_C(600000)
#define CLIENT_DERIVE_SERVING_MS INT64_C(50000)

struct client {
	int fd;           /* the socket, or -1 if the client is closed */
	const char *home; /* the data directory; borrowed */
	/* The caller sets this if its requests are safe to repeat. When the connection is lost,
	 * client_ask() then waits for tracd, and sends the request again. */
	bool repeats;
	unsigned repeated; /* the number of repeated requests */
	bool never_waits;  /* The caller sets it to turn client_await_derived() off. */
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
/* Until the operation ends, its connections, lookups and searches wait for a restart of tracd. */
void client_await_restart(void);
/* Returns -1 and sets f if the operation has lost a request. Call it before writing a result. */
int client_check_operation(struct fault *f);
/* Takes the operation's own result and fault, and returns its final ones. It also fails if data
 * that the user has deleted remains on the disk. */
int client_end_operation(int rc, struct fault *f);

/* If tracd does not run, the fault is FAULT_UNAVAILABLE and its text says how to start it. */
int client_open(struct client *c, const char *home, struct fault *f);
void client_close(struct client *c); /* may be called on a closed client */

/*
 * Sends the request and waits for the reply; see c->repeats. The caller frees the
 * reply with unpack_free(). NULL: no valid reply; the client is closed. A refusal
 * by tracd is a reply, too: see reply_refused().
 */
Trac__Reply *client_ask(struct client *c, const Trac__Request *request, struct fault *f);
/* Returns true and sets f if the reply is a refusal or not of the wanted kind. */
bool reply_refused(const Trac__Reply *r, Trac__Reply__BodyCase wanted, struct fault *f);

/* Like client_ask(), but returns NULL also if tracd refuses. */
Trac__Reply *client_answer(struct client *c, const Trac__Request *request,
			   Trac__Reply__BodyCase wanted, struct fault *f);
/* Like client_answer(), on a connection of its own. */
Trac__Reply *client_ask_once(const char *home, const Trac__Request *request,
			     Trac__Reply__BodyCase wanted, struct fault *f);

/* The same for a request without a body, such as TRAC__REQUEST__BODY_STATUS. */
Trac__Reply *client_ask_plain(const char *home, Trac__Request__BodyCase what,
			      Trac__Reply__BodyCase wanted, struct fault *f);

/* Has tracd read its settings again. */
int client_reload(const char *home, struct fault *f);
/* Call this before reading the databases as files. It has tracd commit its journal, and fails if
 * they still lack acknowledged events, as after a crash. */
int client_commit_journal(const char *home, struct fault *f);
/* Returns true if tracd accepts a connection. The operation does not fail otherwise. */
bool client_is_running(const char *home);
/* Has tracd copy new removals (store/private/removals.h) to its log now, not within ten seconds. */
void client_log_removals(const char *home);

/* From now on, a lookup of a device that this node does not know waits some seconds for hubs that
 * are slow to respond. Without this call it gives up early, because recording must not wait. */
void client_await_hubs(void);
/* While this is set, lookups and searches ask no hub, because other writers are waiting. */
void client_avoid_hubs(bool avoids);
/* Sends a lookup for query_fetch(). Returns the reply, which may be a refusal, or NULL. `bundle`
 * receives the packed bundle, which is not verified. It may lack the entries of a member log with
 * that root, which may be NULL. */
Trac__Reply *client_lookup(struct client *c, Trac__LookupRequest *lookup,
			   const struct hash *members_root, struct buffer *bundle, struct fault *f);

/* Sends a request about the private data of recipients, on a connection of its own. */
Trac__Reply *client_recipients(const char *home, Trac__RecipientsRequest *q, struct fault *f);
/* Asks for the private details of the hand-overs with these ids. *out is NULL if count is 0.
 * After a failure the details are unknown, not absent. */
int client_hand_overs(const char *home, ProtobufCBinaryData *id, size_t count, Trac__Reply **out,
		      struct fault *f);

/* --- reach --- */

/*
 * The reach of an answer: the nodes whose knowledge it contains. tracd reports it with each reply.
 * Every command, page and route that shows events of other workshops also shows the reach, so that
 * an answer is either complete, or states that it may not be.
 *
 * An answer is complete if two servers contributed to it. A node that keeps only some logs asks two
 * hubs. A node that stores all logs must be connected to two servers, or to the only one.
 */
#define REACH_HUBS_MAX 4

struct reach {
	unsigned need;     /* the number of hubs that must cosign a log, by tracd's settings */
	bool limited;      /* This node alone is not enough for a complete answer. */
	bool has_all_logs; /* The hubs below are connected, but were not asked. */
	/* The query may be a name, which is never sent to hubs. Of a lot or a donor, they have
	 * answered only about the devices that are known here. */
	bool kept;
	Trac__Shortfall shortfall; /* the reason if fewer than two hubs answered */
	unsigned hub_count;
	char hub[REACH_HUBS_MAX][MEMBER_NAME_MAX + 1];
};

struct reach reach_of_reply(const Trac__Reply *r);
/* The same for a list, such as the alarms, that a connected node makes from its own logs. */
struct reach reach_of_list(struct reach r);
/* Makes `all` the reach of an answer that also contains `part`. It begins as zero. */
void reach_add(struct reach *all, const struct reach *part);

/* True if the answer contains only what this node knows, and that may not be all. */
static inline bool reach_is_here(const struct reach *r)
{
	return r->limited && r->hub_count == 0;
}

bool reach_is_complete(const struct reach *r);

/* Appends the sentences that state why the answer may be incomplete; nothing if it is complete. */
void reach_write(const struct reach *r, struct buffer *out);
/* Fails with the reason why an identifier that was not found may exist all the same. Returns 0 if
 * the answer is complete. */
int reach_refuse_unknown(const struct reach *r, const char *typed, struct fault *f);

/* Adds the keys of REACH_JSON. */
void reach_json(const struct reach *r, json_t *to);
#define REACH_JSON \
	"\"only_here\": bool (no hub answered), \"hubs\": [name] (asked besides),\n" \
	" \"only_known\": bool (of a lot or donor: others may know more devices)"

/* Adds the keys of COMPLETE_JSON. lacks_events: the answer is incomplete for another reason. */
void reach_complete_json(const struct reach *r, bool lacks_events, json_t *to);
#define COMPLETE_JSON \
	"\"complete\": bool, \"shortfall\": \"unreachable\", \"busy\", \"too_large\" or null"

/* --- private texts (store/private/texts.h) --- */

/* While this is set, the process shows codes as if the workshop had no texts. It is for programs
 * that must not receive private names. Returns the previous value. */
bool typed_withhold(bool withholds);
/* Returns the code that events have in place of a text, or else the text, which may be NULL. */
const char *typed_code(const char *home, const char *text, char room[TEXT_MAX + 1]);
/* Opens the texts of a workshop. Returns NULL if it has none; the next calls accept NULL. */
struct texts *typed_open(const char *home);
/* Frees the texts that were read, and reports an error in reading them. `t` remains open. */
void typed_release(struct texts *t);
void typed_close(struct texts *t);

/* Returns the number of texts, as the argument `before` of typed_say_new(). */
unsigned typed_count(const char *home);
/* Tells the observer which texts were hidden from other members since then. */
void typed_say_new(const char *home, unsigned before);

/* These take ownership of a message, and return it with its texts restored. */
Trac__Event *typed_event(struct texts *t, Trac__Event *e);
Trac__Reply *typed_reply(const char *home, Trac__Reply *r);
/* Returns the current name of a lot, given its code or an earlier name. `lot` may be NULL. */
const char *typed_lot(const char *home, const char *lot, char room[TEXT_MAX + 1]);
/* Writes the name of a lot for a document, with its code if it has one. */
#define TYPED_LOT_SIZE (TEXT_MAX + 100)
void typed_say_lot(struct texts *t, const char *lot, char out[TYPED_LOT_SIZE]);

/* A certificate includes the texts that its donor supplied. These functions collect them in *to,
 * which they create if it is NULL. */
bool typed_has_code(struct span entry);
void typed_pick(struct texts *from, struct span entry, const Trac__Event *e, struct texts **to);
void typed_pick_text(struct texts *from, const char *text, struct texts **to);
void typed_pick_code(struct texts *from, const char *code, struct texts **to);
/* Adds the serial numbers that the user gave, if the events have their shared codes
 * (proto/redaction/serial_code.h). An event may be NULL. */
void typed_pick_serials(char *const *given, unsigned given_count, Trac__Event *const *event,
			unsigned event_count, struct texts **to);
/* Appends a line for each text, which begins with `word`. typed_read() parses the rest of one. */
void typed_write(struct texts *t, const char *word, struct buffer *out);
int typed_read(const char *line, struct texts **to);

#endif
