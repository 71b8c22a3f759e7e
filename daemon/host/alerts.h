/*
 * Alerts: conditions on which the operator must act. Each is listed by `trac status` with the time
 * of its first report, and is logged when it begins and when it ends. The code that raises an alert
 * also clears it.
 */
#ifndef TRAC_HOST_ALERTS_H
#define TRAC_HOST_ALERTS_H

#include <stdbool.h>
#include <stdint.h>

#include "proto/wire/fault.h"
#include "proto/wire/topic.h"

#define ALERTS_MAX 16

struct node;

struct alert {
	uint64_t topic;
	struct fault fault;
	int64_t since_ms;                 /* wall clock */
	bool mild;                        /* does not affect GET /health */
};

struct alerts {
	unsigned count;
	struct alert item[ALERTS_MAX];    /* the oldest first */
	unsigned ended_count;
	struct alert ended[ALERTS_MAX];   /* cleared, but not logged yet */
};

/* Logs the message and adds it to the alerts, unless it is one already. GET /health answers 503
 * until it is cleared. */
void node_alert(struct node *n, uint64_t topic, const struct fault *f);
/* The same with a text, whose translation is found by that name. */
void node_alert_text(struct node *n, uint64_t topic, const char *words);

/* For problems around a node that works itself (no link, a wrong clock, a disk that fills), whose
 * text may change: replaces the alert of that topic and keeps its time. GET /health is not
 * affected. */
void node_warn(struct node *n, uint64_t topic, const struct fault *f);

/* Like node_alert(), for a single event. The alert stays until the settings are read again (trac
 * reload), or it must make room for others. */
void node_tell(struct node *n, const struct fault *f);
void node_tell_text(struct node *n, const char *words);

/* Reports the result of what is tried or looked at now and then: f is its fault, or NULL when all
 * is well. Raises an alert for f, and clears that of the previous failure. */
void node_tried(struct node *n, uint64_t topic, const struct fault *f);
/* Clears all alerts of node_tried(), because there is room to write again. */
void node_can_write(struct node *n);

void node_alert_clear(struct node *n, uint64_t topic);

/* Clears the alerts of node_tell(), because the operator has read them. */
void alerts_read(struct alerts *a);

/* Returns the latest alert that makes GET /health fail. NULL: none. */
const char *alerts_grave(const struct alerts *a);

#endif
