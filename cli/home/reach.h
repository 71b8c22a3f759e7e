/*
 * The reach of an answer: the nodes whose knowledge it contains. tracd reports it with each reply.
 * Every command, page and route that shows events of other workshops also shows the reach, so that
 * an answer is either complete, or states that it may not be.
 *
 * An answer is complete if two servers contributed to it. A node that keeps only some logs asks two
 * hubs. A node that stores all logs must be connected to two servers, or to the only one.
 */
#ifndef TRAC_HOME_REACH_H
#define TRAC_HOME_REACH_H

#include <jansson.h>
#include <stdbool.h>
#include <stdio.h>

#include "proto/base/bytes.h"
#include "proto/base/fault.h"
#include "proto/base/limits.h"
#include "proto/wire/control.pb-c.h"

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
/* Prints the same on lines of its own. */
void reach_print(const struct reach *r, FILE *out);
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

#endif
