/*
 * Answers an ExplainRequest that names no indicator, as trac export sends it. The reply lists the
 * events of the months and the member asked for, each with an identifier of its device. Events
 * about no single device are omitted.
 */
#ifndef TRAC_ANSWER_PERIOD_H
#define TRAC_ANSWER_PERIOD_H

#include "daemon/node.h"
#include "proto/wire/control.pb-c.h"
#include "store/derived/figures.h"

/* Writes one page to b. asked: the months of q. */
int period_answer(struct node *n, const Trac__ExplainRequest *q, const struct figures_query *asked,
		  struct buffer *b, struct fault *f);

#endif
