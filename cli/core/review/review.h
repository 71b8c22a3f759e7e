/*
 * The review list: files, and parts of files, that need a decision by a person. It is read from the
 * private database (store/private/review_items.h), changed in memory, and saved. Accepted and
 * dismissed items are kept for a while, so that the same file is not listed again. Nobody locks the
 * list: a save stores only what has changed, and never reverts another person's decision.
 */
#ifndef TRAC_CLI_REVIEW_H
#define TRAC_CLI_REVIEW_H

#include <jansson.h>

#include "cli/core/fields/fields.h"
#include "proto/base/fault.h"
#include "proto/base/hashtable.h"
#include "proto/tree/tree.h"

/* The number of accepted and dismissed items that are kept: some years of decisions. */
#define WAITING_DECIDED_KEPT 4096

struct batch;

enum item_state { ITEM_WAITS, ITEM_ACCEPTED, ITEM_DISMISSED };

struct waiting_item {
	unsigned number; /* shown to users; rises, and is never reused */
	enum item_state state;
	struct hash hash;                 /* of the file */
	struct hash kept;                 /* of its copy in tracd, without personal data */
	unsigned line;                    /* of the part to review; 0: the whole file */
	char *file, *format, *what, *why; /* owned */
	char *what_parts, *why_parts;     /* owned; of a fault, to show them in French, or NULL */
	char *reason;                     /* owned; reason for a dismissal, or NULL */
	char *likely;         /* owned; serial of the device that is probably meant, or NULL */
	char *row;            /* owned; the fields of a row of a list as JSON, or NULL */
	char *event;          /* owned; reference of the event that it became, or NULL */
	int64_t at_ms;        /* when it was added */
	struct refusal about; /* the data of `why`, without a line */
	enum item_state stored_state;       /* when it was read or saved */
	bool was_pending;                   /* when the list was read */
	bool is_undone;                     /* The event that its row became is withdrawn. */
	bool has_new_reason, has_new_event; /* since then */
};

struct waiting {
	const char *home; /* borrowed; NULL unless the list is open */
	unsigned count, room, last;
	unsigned last_stored;      /* the highest number when the list was read or saved */
	struct waiting_item *item; /* owned; sorted by number */
	struct hashtable by_key;   /* the items, by hash and line */
	json_t *paths;             /* for each name of a file, its paths as keys */
	bool is_pruned;
};

/* Reads the list. A file whose event was withdrawn is pending again, if tracd answers. Call
 * waiting_close() also after a failure. */
int waiting_open(struct waiting *r, const char *home, struct fault *f);
/* The same for the pending items alone. Nothing may be added to that list. */
int waiting_open_pending(struct waiting *r, const char *home, struct fault *f);
/* Makes the later rows of the batch wait behind the pending rows of their devices. */
void waiting_hold_back(const struct waiting *r, struct batch *b);
/* The same for a row that is about to be added. */
void waiting_hold_row(const struct fields *row, struct batch *b);
/* Stores the items that have changed, in one transaction. New items get other numbers if somebody
 * has taken theirs, and are left out if somebody has listed the same. */
int waiting_save(struct waiting *r, struct fault *f);
/* Fails if somebody else has decided about the item since it was read. */
int waiting_check_unchanged(const struct waiting *r, const struct waiting_item *i, struct fault *f);
void waiting_close(struct waiting *r);

/* Restores the fault for which an item waits. */
void waiting_read_reason(const struct waiting_item *i, struct fault *out);
/* Both return NULL if the item is not in the list. */
struct waiting_item *waiting_find(struct waiting *r, const struct hash *hash, unsigned line);
struct waiting_item *waiting_number(struct waiting *r, unsigned number);
/* Adds a copy of an item. If the file and line are already listed and open, updates their path and
 * reason. */
struct waiting_item *waiting_add(struct waiting *r, const struct waiting_item *like);
/* Computes the key of an action of a program: its id, or else its fields and its day. */
void waiting_action_key(const struct fields *action, struct hash *out);
/* Adds such an action, under the name of its source. It gets the present time unless it has a date.
 * Returns NULL after a failure. */
struct waiting_item *waiting_add_action(struct waiting *r, const char *source,
					const struct fields *action, const struct fault *why,
					struct fault *f);
/* The same for a list that is not open. */
int waiting_keep_action(const char *home, const char *source, const struct fields *action,
			const struct fault *why, struct fault *f);
/* Marks the item as accepted, because it was imported after all. An item whose event was withdrawn
 * stays pending, since importing the same file again records nothing. */
void waiting_done(struct waiting *r, const struct hash *hash, unsigned line);
/* Marks the item as accepted, and drops its row. `event` is the reference of what it became, or
 * NULL. */
void waiting_became(struct waiting_item *i, const char *event);
/* Marks the item as dismissed, and drops its text. Only its hash stays, so that the same file is
 * not listed again. */
void waiting_dismiss(struct waiting_item *i, const char *reason);
/* Returns the paths of the files with the same name as the item's, as the keys of an object. */
json_t *waiting_namesakes(const struct waiting *r, const struct waiting_item *i);
/* Whether all items of the file were dismissed, so that its copy in tracd is not needed. */
bool waiting_is_whole(const struct waiting *r, const struct waiting_item *i);
/* True if no earlier item of the same file waits. */
bool waiting_is_first(const struct waiting *r, const struct waiting_item *i);
/* Whether the item is pending because its event was withdrawn. */
bool waiting_is_back(const struct waiting_item *i);
const char *item_state_name(enum item_state s);
unsigned waiting_count(const struct waiting *r);

#endif
