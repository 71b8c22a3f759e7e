/* trac sync: takes in what other nodes left on a stick, and leaves what they lack. */
#ifndef TRAC_NODE_SYNC_H
#define TRAC_NODE_SYNC_H

#include <jansson.h>
#include <limits.h>
#include <stdint.h>
#include <stdio.h>

#include "cli/core/client/client.h"
#include "proto/base/bytes.h"
#include "proto/base/fault.h"
#include "proto/members/registry.h"

/* Nodes that share one stick. Their summaries are all in memory. */
#define SHEETS_FILES_MAX 64
#define SHEETS_NAME_MAX 32
/* A sheet has to fit into a request to tracd. */
#define SHEET_MAX (2 * 1024 * 1024)

/* Opens DIR/tracd for this process alone, and creates it if necessary. Returns a descriptor, or -1.
 * FAULT_BUSY: another one has it. */
int sheets_open(const char *dir, struct fault *f);

/* The name of the file of a node, from what tracd says. */
void sheets_name(const char *node, char out[SHEETS_NAME_MAX]);

/* The number in the file of that node. 0: it has none. off: takes it off the stick, so that nobody
 * finds it again. */
uint64_t sheets_number(int folder, const char *own, bool off);

/* The names of the files of other nodes, at most SHEETS_FILES_MAX. Returns their number, or -1. */
int sheets_list(int folder, const char *own, char name[SHEETS_FILES_MAX][SHEETS_NAME_MAX],
		struct fault *f);
/* Calls each() with every sheet of that file until it returns other than 0, which is returned.
 * *cut is set if the file does not end with a whole sheet. */
int sheets_read(int folder, const char *name, int (*each)(void *ctx, struct span sheet), void *ctx,
		bool *cut);

/* The new file of a node. */
struct sheets {
	int folder, fd;
	const char *name;          /* borrowed */
	uint64_t number;           /* 0: none */
	size_t used;
	bool full;                 /* the stick has no more room */
};
int sheets_begin(struct sheets *s, int folder, const char *own, struct fault *f);
/* On a full stick sets full, and the file keeps the sheets before. */
int sheets_add(struct sheets *s, struct span sheet, struct fault *f);
/* Replaces the old file. */
int sheets_keep(struct sheets *s, struct fault *f);
/* Removes the new file, unless it was kept. */
void sheets_close(struct sheets *s);

/* A workshop that asks on the stick to be admitted. */
struct sync_asks {
	char name[MEMBER_NAME_MAX + 1], title[TITLE_MAX + 1], vkey[VKEY_TEXT_MAX];
	struct fault why;              /* why it does not wait at this node; code 0: it does */
};

struct sync_told {
	uint64_t taken, given;         /* events and statements: came, and left for others */
	uint64_t waiting;              /* own events that are not signed */
	unsigned came;                 /* attached files */
	unsigned readers;              /* other nodes on the stick */
	unsigned unread;               /* parts that were left out */
	bool full;
	bool quarantine;               /* of this node */
	bool alone;                    /* this hub has met nobody since it started: no answers */
	bool confirmed;                /* this node may sign for the stick: see trac sync --sign */
	bool asked, asks;              /* this node, to be admitted: before this visit, and still */
	char vkey[VKEY_TEXT_MAX];      /* of this node, if it asked */
	unsigned count;
	struct sync_asks newcomer[SHEETS_FILES_MAX];
};

/* What somebody has to confirm before this node signs for a stick. */
#define SYNC_QUESTION \
	N_("Is this the only machine that runs this node? If another machine or an old copy of " \
	   "the node also signs events, this node's log splits into two conflicting versions " \
	   "and cannot be continued.")

/* Prints who requests admission, and the command that admits that node. */
void request_say(const char *name, const char *title, const char *vkey, FILE *out);
/* One sentence or more on each line. */
void sync_say(const struct sync_told *t, bool french, FILE *out);
/* Whether it would help a workshop without a network to confirm that. */
bool sync_may_ask(const struct sync_told *t);

/* The JSON of trac sync, and back: -1 if it is none. */
json_t *sync_json(const struct sync_told *t);
int sync_read(const json_t *j, struct sync_told *t);

struct sync_request {
	const char *home, *directory;
	bool signs;                    /* The user has confirmed SYNC_QUESTION. */
	bool shows_progress;
};
/* Exchanges events with the USB drive that is mounted at the directory. */
int sync_exchange(const struct sync_request *q, struct sync_told *out, struct fault *f);

#endif
