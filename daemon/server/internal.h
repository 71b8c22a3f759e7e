/* This is the state of the subsystem, and what its files share. No other directory includes it. */
#ifndef TRAC_SERVER_INTERNAL_H
#define TRAC_SERVER_INTERNAL_H

#include "daemon/common/ipc.h"
#include "daemon/server/server.h"
#include "proto/wire/control.pb-c.h"

struct server {
	struct runtime *runtime;
	struct keys *keys;
	struct ledger *ledger;
	struct replication *replication;
	struct privatedb *privatedb;
	struct record *record;
	struct usb *usb;
	struct admission *admission;
	struct attachments *attachments;
	struct queries *queries;
	struct indicators *indicators;
	struct privacy *privacy;
	struct partners *partners;
	const struct settings *settings;
	struct registry *registry;

	struct control *control;
	struct web *web;
	struct hub_work *hub_work; /* This is NULL until another node asks. */
	struct {
		int64_t few_since_ms;         /* Cosignatures have been missing since then. */
		struct fault certificates;    /* This result of certificates_check() is reused... */
		int64_t certificates_next_ms; /* ...until this time of the steady clock. */
	} health;
	struct {
		server_reloader *run;
		void *ctx;
	} reloader;
};

/* A handler writes one packed Reply. */
typedef void request_handler(struct server *self, const Trac__Request *q, struct buffer *b);
/* Such a handler may instead make the call pending. */
typedef void call_handler(struct server *self, struct call *c);

/* A large body is sent in several answers, so that neither process holds all of it. */
#define WEB_PIECE_MAX FRAME_BYTES_MAX

/* The answer to a request for one path. */
struct web_answer {
	unsigned status;
	const char *type; /* content type; static */
	enum ipc_cache cache;
	size_t total;       /* size of the whole body; 0: body is complete */
	unsigned more;      /* where the next piece begins; 0: this is the last one */
	struct buffer body; /* at most WEB_PIECE_MAX bytes */
};

/* Checkpoints that were cosigned, and a request for a cosignature. */
#define WITNESS_ADD "/witness/add-checkpoint"

/* Redacts the texts of a standalone log whose alias passes the test. */
typedef bool removed_test(void *ctx, const char *alias);

static inline int64_t later_ms(int64_t a_ms, int64_t b_ms)
{
	return a_ms > b_ms ? a_ms : b_ms;
}

/* --- server.c --- */

/* Appends a statement to the member log. */
request_handler answer_state;
request_handler answer_reload;
/* Checks for damage before it answers like answer_status(). */
request_handler answer_current_status;
request_handler answer_commit_journal;
request_handler answer_stop;

/* --- requests.c --- */

/* The default of each flag is the safe choice. */
enum request_flag {
	/* These say who may ask over the network. By default, only trac may ask. */
	FOR_MEMBERS = 1 << 0,
	FOR_SERVERS = 1 << 1, /* hubs and the authority */
	/* These apply when another member asks, and select its share of the worker thread. */
	USES_WORKER = 1 << 2,
	EVALUATES = 1 << 3,
	/* These apply when trac asks. By default, the request finds all acknowledged events in the
	 * databases, and signed if they can be. */
	SKIPS_COMMIT = 1 << 4,
	RECORDS = 1 << 5,        /* The reply follows the next flush of the journal. */
	SIGNS = 1 << 6,          /* The request waits until the clock has been checked. */
	NEEDS_ALL_LOGS = 1 << 7, /* A node that stores only some logs refuses the request. */
	POLLS = 1 << 8,          /* The request does not announce further questions. */
};

unsigned request_flags(const Trac__Request *q);
bool request_is_open_to(unsigned flags, const struct member *asker);
/* Passes a call to the handler of its request. The asker, if there is one, must be allowed. */
void request_dispatch(struct server *self, struct call *c, unsigned flags);

/* --- control.c --- */

/* These two need a call of the control socket. */
call_handler control_append;
call_handler control_report_progress;
/* Creates the socket again if it is missing, for example because somebody deleted it as rubbish.
 * Without it nobody could control this node. */
void control_check_socket(struct server *self);
void control_destroy(struct server *self);
unsigned control_clients(const struct server *self);

/* --- hub_answers.c --- */

void hub_answers_take(struct server *self, uint32_t link, const struct gossip *ask);
void hub_answers_destroy(struct server *self);
/* This needs the call of another member. */
call_handler hub_answers_look_up;

/* --- sync_answers.c --- */

/* Segments of a USB drive. */
request_handler answer_sync;

/* --- web.c --- */

void web_create(struct server *self);
void web_destroy(struct server *self);
/* The port on which it listens; 0: none. */
unsigned web_port(const struct server *self);
/* Returns the address of the dashboard, "" if tracd-http has not started yet, or NULL if the
 * settings disable that page. */
const char *web_dashboard(const struct server *self);

/* --- page_data.c --- */

int page_directory_facts(struct server *self, struct buffer *out, struct fault *f);
void page_data_facts(const struct server *self, struct buffer *out);
/* A file of open data. */
void page_data_file(const struct server *self, const char *name, uint32_t from,
		    struct web_answer *out);

/* --- page_device.c --- */

int page_device_facts(struct server *self, const char *code, struct buffer *out, struct fault *f);
/* `path` is "MEMBER/CODE". An unknown code is not an error. */
int page_gift_facts(struct server *self, const char *path, struct buffer *out, struct fault *f);

/* --- tiles.c --- */

/* Logs as static files. */
bool tiles_serve(const char *path);
void tiles_answer(struct server *self, const char *path, uint32_t from, struct web_answer *out);

/* --- witness.c --- */

bool witness_serves(const char *path);
void witness_get(struct server *self, const char *path, struct web_answer *out);
void witness_post(struct server *self, struct span body, struct web_answer *out);

/* --- status.c --- */

/* The metrics of the node, for Prometheus or as OpenMetrics. */
void metrics_write(struct server *self, struct buffer *b, bool openmetrics);
/* How this node is; the forked logs with their evidence; the state of quarantine. With consent, the
 * last first passes on the administrator's consent. */
request_handler answer_status;
request_handler answer_evidence;
request_handler answer_recover;

/* --- members.c --- */

/* Returns the last contact with a workshop, or else its admission. Returns 0 unless this node is a
 * server that follows the member. A hub with a region follows only the workshops of that region. */
int64_t members_silent_since_ms(const struct server *self, struct txn *t, const struct member *m);
/* Fails with the text of an alert if one of those workshops has been silent for a month. */
int members_check_silence(struct server *self, struct fault *f);
/* Fails if later events contradict the word "erased" on a certificate that this node has made. */
int certificates_check(struct server *self, struct fault *f);
/* Members and what they recorded; links, and the addresses to dial. */
request_handler answer_members;
request_handler answer_peers;
/* The same, but first asks the peers that may be behind. */
request_handler answer_compare_peers;
/* Fills the rows and their pointers, and returns their number. Texts are borrowed. */
unsigned fill_dials(const struct server *self, Trac__Dial row[DIALS_ROOM],
		    Trac__Dial *pointer[DIALS_ROOM]);
/* Time at which the last of so many entries of that log was recorded, by its author's clock. 0:
 * unknown. */
int64_t answer_recorded_ms(struct txn *t, uint32_t log, uint64_t held);

/* --- health.c --- */

/* The part of it that is cheap enough to precede each status. */
void health_check_damage(struct server *self);
/* Records that a server has answered, by a USB drive. */
void health_note_server(struct server *self);

#endif
