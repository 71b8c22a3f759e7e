/*
 * Counts hand-overs with what only this node knows of them (recipients.h): in answers to its own
 * people, and once a month for hubs, as sums without devices (proto/figure/stated.h).
 *
 * A month is stated on the 3rd of the next one, or when the node runs again, and then stands. When
 * a device has come back since, or other hubs have to read it, it is stated anew on a 3rd, and the
 * earlier one is corrected. So no sum moves on the day on which one device does.
 *
 * A period is counted again only if its state has changed since it was last counted: its rows, the
 * saved sums of its months (own_counters.h), its readers or the version of tracd.
 *
 * Lines may be lost, or forgotten. What was stated with them stands, and later ones of that month
 * are stated beside it.
 */
#ifndef TRAC_RECORD_HAND_OVERS_H
#define TRAC_RECORD_HAND_OVERS_H

#include "daemon/node.h"

/* Whether all hubs and the authority are known to read these sums. Also true once a household
 * has stayed out of this node's log, so that the admission of a hub does not undo that. */
bool hand_overs_are_read(const struct node *n, struct txn *t);
/* Whether the household of a new hand-over stays out of the log. It leaves only in a network that
 * an older version founded, until hand_overs_are_read(). Without the member log, it stays. */
bool hand_overs_stay(const struct node *n, struct txn *t);

/* For struct figures_rules: opens the sums of another member. NULL: the event has none for us. */
Trac__Event *hand_overs_open(void *node, const Trac__Event *e);

/* The last month that is due to be stated: year * 12 + month - 1. */
unsigned hand_overs_last(void);
/* States what is due, and with n->hand_overs_moved at once the months whose households have left
 * the log. This continues in short steps while the loop is idle. A hub tells in its log what it
 * reads. */
void hand_overs_look(struct node *n);
/* Counts the current month of those steps again, because entries may move. */
void hand_overs_restart(struct node *n);
/* Ends those steps. */
void hand_overs_cancel(struct node *n);

#endif
