/* Adds to the stock of the network what a member needs to ask another one for a device. */
#ifndef TRAC_ANSWER_SUPPLIERS_H
#define TRAC_ANSWER_SUPPLIERS_H

#include "daemon/node.h"
#include "proto/wire/control.pb-c.h"

/* Lists the workshops whose logs this node holds. Without memory, the list stays empty. */
void suppliers_list(const struct node *n, struct txn *t, Trac__IndicatorReply *reply);
void suppliers_clear(Trac__IndicatorReply *reply);

#endif
