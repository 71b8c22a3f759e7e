/* The table of actions: what people recorded at the bench. cli/core/activity/activity.h
 * describes how a row and its events become durable together. */
#ifndef TRAC_PRIVATE_ACTIONS_H
#define TRAC_PRIVATE_ACTIONS_H

#include "proto/base/bytes.h"
#include "store/private/db.h"

/* The columns are described in schema.sql. No text is NULL. */
struct action_row {
	int64_t seq; /* assigned by the database */
	int64_t ms;
	const char *id, *worker, *kind, *subject, *person, *answers, *hand_over, *entries;
	struct span events;
	bool is_pending;
};

enum action_filter {
	ACTIONS_EXCEPT_UNDO, /* ignores the value */
	ACTIONS_WITH_ID,
	ACTIONS_OF_WORKER,
	ACTIONS_OF_KIND,
	ACTIONS_OF_PERSON,
	ACTIONS_OF_HAND_OVER,
	ACTIONS_UNDOING,    /* the value is the subject of an undo */
	ACTIONS_CORRECTING, /* edits and undos; ignores the value */
};

struct action_query {
	enum action_filter filter;
	const char *value;
	int64_t before; /* only rows with a lower seq; 0: all */
	int64_t after;  /* only rows with a higher seq */
};

typedef int action_visit(void *ctx, const struct action_row *row, struct fault *f);
/* Visits at most `limit` rows, the newest first. */
int actions_select(struct private_db *db, const struct action_query *q, unsigned limit,
		   action_visit *visit, void *ctx, struct fault *f);

/* Adds a row, unless its id exists. */
int actions_add(struct private_db *db, const struct action_row *row, struct fault *f);
/* Adds a row without events, person and answers. If its id exists, appends the entries to it. */
int actions_add_entries(struct private_db *db, const struct action_row *row, struct fault *f);
/* Adds a row without person. If its id exists, replaces its other columns. */
int actions_put(struct private_db *db, const struct action_row *row, struct fault *f);
/* Stores a pending row. If the action exists and has entries, only its events are replaced. */
int actions_stage(struct private_db *db, const struct action_row *row, struct fault *f);
/* Stores the entries and is_pending of a row, unless other events were staged in the meantime. */
int actions_confirm(struct private_db *db, const struct action_row *row, struct fault *f);
/* Deletes the action, unless it has entries. */
int actions_discard(struct private_db *db, const char *id, struct fault *f);

#endif
