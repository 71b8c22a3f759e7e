/* What the node holds, but has not recorded: the items in review, and the reports in the inbox. */
#ifndef TRAC_RECORDING_BACKLOG_H
#define TRAC_RECORDING_BACKLOG_H

#include <jansson.h>

#include "cli/core/fields/fields.h"

struct batch;

/* Adds the normalised identifiers of a row's device to `keys`, which is an object. */
void backlog_add_keys(const struct fields *row, json_t *keys);
/* The same for a review item, given its row as JSON and its likely device. Both may be NULL. */
void backlog_add_item_keys(const char *row_json, const char *likely, json_t *keys);
/* Returns true if those two objects have a key in common. */
bool backlog_keys_meet(json_t *few, const json_t *many);

/* Notes that a row waits in review, so that a batch with `keeps_order` refuses the later rows of
 * its device. The kind may be NULL. */
void backlog_hold(struct batch *b, const struct fields *row, const struct kind *k);
/* Has the items of these devices judged again, if a rule has refused them. */
void backlog_judge_again(const char *home, const json_t *devices, bool tells);

#endif
