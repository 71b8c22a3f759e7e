/*
 * Records a batch of an import in parts, each with its own commit, so that the event loop answers
 * the questions of other clients in between. The import is slower meanwhile.
 */
#ifndef TRAC_RECORD_PACED_H
#define TRAC_RECORD_PACED_H

#include "daemon/record/recorder.h"

/* A full batch of trac. A smaller request may be one action, which is committed as a whole. */
#define PACED_EVENTS_MIN 1000

struct paced;

/* Starts to record an append request, and owns it from then on. done is called as for
 * recorder_add(), and may destroy the result. NULL: no memory. */
struct paced *paced_create(struct node *n, Trac__Request *request, recorder_done *done, void *ctx);
/* Parts that have not begun are not recorded. Accepts NULL. */
void paced_destroy(struct paced *p);

#endif
