/*
 * Sends events to tracd in batches of at most BATCH_EVENTS. tracd acknowledges
 * events when they are on disk. Each event gets its id before it is sent, and tracd
 * records an id only once, so a batch whose reply was lost can be sent again.
 */
#ifndef TRAC_ACTIONS_BATCH_H
#define TRAC_ACTIONS_BATCH_H

#include <jansson.h>
#include <stdbool.h>
#include <stdio.h>

#include "cli/actions/amounts.h"
#include "cli/actions/event_set.h"
#include "cli/actions/made_id.h"
#include "cli/actions/warning.h"
#include "cli/home/client.h"
#include "cli/home/people.h"
#include "cli/output/fields.h"
#include "proto/members/registry.h"

#define BATCH_EVENTS 1000
#define BATCH_BYTES (CONTROL_BYTES_MAX / 2)
/* Others who record at the same time leave so many gaps between new entries at most. */
#define BATCH_RUNS_MAX 1024

struct batch {
	struct client client;
	char member[MEMBER_NAME_MAX + 1];    /* of this node */
	char id_name[MEMBER_NAME_MAX + 1];   /* its first name, from which event ids are derived */
	char commune[COMMUNE_SIZE + 1];      /* of this node; "" if the settings name none */
	unsigned epoch;                      /* of its log */
	struct people people;                /* whose names events have as codes */
	unsigned typed;                      /* texts that stayed here before (cli/home/typed.h) */
	unsigned no_names;                   /* as AppendRequest has it */
	uint64_t size_before;                /* of its log at the start, with quarantine */
	uint64_t next;                       /* new entries have at least this index */
	unsigned count;
	struct private_db *private_db;       /* kept open: opening it for each device is slow */
	size_t end[BATCH_EVENTS];            /* the end of each event in bytes */
	unsigned line[BATCH_EVENTS];         /* the input line of each event; 0: none */
	uint8_t id[BATCH_EVENTS][EVENT_ID_SIZE];
	struct made_id made[BATCH_EVENTS];   /* of events whose id tracd has still to tell */
	uint8_t given[BATCH_EVENTS];         /* as in AppendRequest */
	struct {
		const struct kind *kind;     /* It is NULL if no warnings are looked for. */
		bool is_retry;               /* an earlier event has its id */
		struct warnings found;
	} warning[BATCH_EVENTS];
	json_t *warnings;                    /* owned; if NULL, no warnings are looked for */
	FILE *warns_on;                      /* prints them for people; may be NULL */
	bool is_strict;                      /* a new event with a warning is refused */
	bool is_dry_run;                     /* tracd answers as usual, but stores nothing */
	struct event_set events;             /* in a dry run, it keeps all that were sent */
	size_t tried_bytes;                  /* its size before the waiting events were added */
	bool has_id_secret;                  /* given_id.c */
	uint8_t id_secret[EVENT_ID_SIZE];
	struct buffer bytes;
	struct amounts amounts;              /* of the list that is being read */
	bool amounts_checked;                /* the caller has compared them in each column */
	unsigned sends;                      /* calls of batch_send() */
	/*
	 * Set after a failure. stopped_at: the line of the first event that was not
	 * acknowledged. unsure: that event and those after it may have been
	 * recorded, so they may be sent again only with the same ids.
	 */
	unsigned stopped_at;
	bool unsure;
	/* totals of acknowledged events */
	uint64_t acknowledged;               /* all of them */
	uint64_t would_record;               /* new events of a dry run */
	uint64_t recorded;                   /* new entries */
	uint64_t known_before;               /* recorded before this batch was opened */
	uint64_t repeated;                   /* given twice in this call */
	/* the new entries, one behind the other; more than BATCH_RUNS_MAX runs: not all */
	struct batch_run { uint64_t first, count; } run[BATCH_RUNS_MAX];
	unsigned runs;
	/* callback for each acknowledged event, in order; may be NULL */
	void (*tell)(void *ctx, const uint8_t id[EVENT_ID_SIZE], uint64_t index, bool is_new);
	/* callback for an event that tracd refuses: the others are sent all the same. NULL: the
	 * first refusal ends the batch. */
	void (*refused)(void *ctx, unsigned line, const struct fault *why);
	/* called before events are sent: may refuse some with batch_refuse(). -1: nothing is sent.
	 * May be NULL. */
	int (*check)(void *ctx, struct fault *f);
	void *ctx;
	/* Called with `owner` before events are sent, once all have their ids. May be NULL. */
	void (*stage)(void *owner);
	void *owner;
	char action[2 * EVENT_ID_SIZE + 1];  /* id of its row in the history; "": none yet */
};

/* Connects and asks tracd for the node's name and log size. batch_close() is due also after a
 * failure. */
int batch_open(struct batch *b, const char *home, struct fault *f);
/* Like batch_open(), but the batch never waits for a tracd that has ended, and repeats nothing: for
 * callers who keep the events and may send them again later. */
int batch_try(struct batch *b, const char *home, struct fault *f);
void batch_close(struct batch *b);
/* Fails if tracd would refuse events for lack of space. Call it before storing private data for an
 * event, because there might be no space to delete that data again. */
int batch_check_space(const struct batch *b, struct fault *f);
/*
 * Builds an event with fields_event() and adds it; sends the batch when it is full. line: input
 * line for errors, or 0. When a list turns out to mix cents and euros, its events from the first
 * doubtful one on are taken out of the batch again.
 */
int batch_add(struct batch *b, const struct fields *l, const struct defaults *d, unsigned line,
	      struct fault *f);
/* The same for an event whose id is made from what it says, unless the fields give one. */
int batch_add_made(struct batch *b, const struct fields *l, const struct defaults *d,
		   const struct made_id *made, unsigned line, struct fault *f);
/* Checks a complete event, and adds it as it is. */
int batch_add_event(struct batch *b, const Trac__Event *e, struct fault *f);
/* Returns the bytes of the waiting event at that position. */
struct span batch_event(const struct batch *b, unsigned position);
/* Leaves out the event at that place, and those that follow from its line. */
void batch_refuse(struct batch *b, unsigned at, const struct fault *why);
/* Sends the collected events. An error names the line; the events before it are recorded. */
int batch_send(struct batch *b, struct fault *f);

#endif
