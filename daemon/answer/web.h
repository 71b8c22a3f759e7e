/*
 * The connection of tracd to its child tracd-http, and what that is answered: health, readiness,
 * metrics, the facts of public pages, open data, the logs as static files, and cosignatures.
 */
#ifndef TRAC_ANSWER_WEB_H
#define TRAC_ANSWER_WEB_H

#include "daemon/node.h"
#include "daemon/process/ipc.h"

/* A large body is sent in several answers, so that neither process holds all of it. */
#define WEB_PIECE_MAX FRAME_BYTES_MAX

/* The answer to a request for one path. */
struct web_answer {
	unsigned status;
	const char *type;          /* content type; static */
	enum ipc_cache cache;
	size_t total;              /* size of the whole body; 0: body is complete */
	unsigned more;             /* where the next piece begins; 0: this is the last one */
	struct buffer body;        /* at most WEB_PIECE_MAX bytes */
};

int web_create(struct node *n, struct fault *f);
/* Starts tracd-http if the settings enable HTTP. */
int web_start(struct node *n, struct fault *f);
void web_destroy(struct node *n);
/* The settings were read again. */
void web_reload(struct node *n);
/* The port on which it listens; 0: none. */
unsigned web_port(const struct node *n);

/* --- what it is answered; from: 0, or `more` of the previous answer for that path --- */

/* The metrics of the node, for Prometheus or as OpenMetrics (daemon/answer/status.c). */
void metrics_write(struct node *n, struct buffer *b, bool openmetrics);

/* What the public pages may show (daemon/pages/facts.h). People never ask for it. -1: the store
 * cannot be read. */
int page_figures(struct node *n, struct buffer *out, struct fault *f);
int page_device_facts(struct node *n, const char *code, struct buffer *out, struct fault *f);
int page_directory_facts(struct node *n, struct buffer *out, struct fault *f);
void page_data_facts(const struct node *n, struct buffer *out);
/* A file of open data. */
void page_data_file(const struct node *n, const char *name, uint32_t from, struct web_answer *out);
/* Counts the households of the last month on each 10th; call it now and then. */
void page_households_look(struct node *n);
/* Writes the reply to another hub that asks for that count. */
void page_households_answer(struct node *n, struct buffer *b);
/* Appends the text that is kept of them; none: there is none yet. */
int page_households_read(const struct node *n, struct buffer *out, struct fault *f);

/* Logs as static files (daemon/answer/tiles.c). */
bool tiles_serve(const char *path);
void tiles_answer(struct node *n, const char *path, uint32_t from, struct web_answer *out);

/* Checkpoints that were cosigned, and a request for a cosignature (daemon/answer/witness.c). */
#define WITNESS_ADD "/witness/add-checkpoint"
bool witness_serves(const char *path);
void witness_get(struct node *n, const char *path, struct web_answer *out);
void witness_post(struct node *n, struct span body, struct web_answer *out);

#endif
