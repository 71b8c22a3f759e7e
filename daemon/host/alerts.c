/* The list of alerts. */
#include "daemon/host/alerts.h"

#include <string.h>

#include "daemon/host/clock.h"
#include "daemon/host/log.h"
#include "daemon/node.h"

/* Whether the alert is of that topic, or of one that a bare topic stands for. */
static bool is_about(const struct alert *a, uint64_t topic)
{
	return a->topic == topic || (topic <= UINT8_MAX && (a->topic & UINT8_MAX) == topic);
}

static struct alert *alerts_find(struct alerts *a, uint64_t topic)
{
	for (unsigned i = 0; i < a->count; i++) {
		if (is_about(&a->item[i], topic))
			return &a->item[i];
	}
	return NULL;
}

static void take_out(struct alerts *a, unsigned i)
{
	a->count--;
	memmove(&a->item[i], &a->item[i + 1], (a->count - i) * sizeof a->item[0]);
}

/* If the list is full, removes the oldest alert of node_tell(), or else the oldest one. */
static void make_room(struct alerts *a)
{
	const struct alert *past = alerts_find(a, TOPIC_PAST);
	if (a->count == ALERTS_MAX)
		take_out(a, past ? (unsigned)(past - a->item) : 0);
}

static void alerts_say(struct node *n, uint64_t topic, const struct fault *f, bool mild)
{
	struct alerts *a = &n->alerts;
	for (unsigned i = 0; i < a->count; i++) {
		if (!strcmp(a->item[i].fault.text, f->text))
			return;
	}
	log_line(LOG_ALERT, "%s", f->text);
	make_room(a);
	a->item[a->count++] = (struct alert){
		.topic = topic, .fault = *f, .since_ms = clock_wall_ms(), .mild = mild,
	};
}

void node_alert(struct node *n, uint64_t topic, const struct fault *f)
{
	alerts_say(n, topic, f, false);
}

void node_alert_text(struct node *n, uint64_t topic, const char *words)
{
	struct fault f;
	fault_words(&f, FAULT_REFUSED, words);
	node_alert(n, topic, &f);
}

void node_warn(struct node *n, uint64_t topic, const struct fault *f)
{
	struct alert *old = alerts_find(&n->alerts, topic);
	if (old)
		old->fault = *f;
	else
		alerts_say(n, topic, f, true);
}

void node_tell(struct node *n, const struct fault *f)
{
	node_alert(n, TOPIC_PAST, f);
}

void node_tell_text(struct node *n, const char *words)
{
	node_alert_text(n, TOPIC_PAST, words);
}

/* An alert that was only reworded is raised again before this runs. */
static void log_ended(evutil_socket_t fd, short what, void *alerts)
{
	struct alerts *a = alerts;
	(void)fd;
	(void)what;
	for (unsigned i = 0; i < a->ended_count; i++) {
		if (!alerts_find(a, a->ended[i].topic))
			log_line(LOG_NOTE, "alert ended: %s", a->ended[i].fault.text);
	}
	a->ended_count = 0;
}

static void note_ended(struct node *n, const struct alert *ended)
{
	struct alerts *a = &n->alerts;
	if (a->ended_count == 0 && event_base_once(n->base, -1, EV_TIMEOUT, log_ended, a, NULL) < 0)
		return;
	if (a->ended_count < ALERTS_MAX)
		a->ended[a->ended_count++] = *ended;
}

void node_alert_clear(struct node *n, uint64_t topic)
{
	struct alerts *a = &n->alerts;
	for (unsigned i = a->count; i-- > 0;) {
		if (!is_about(&a->item[i], topic))
			continue;
		note_ended(n, &a->item[i]);
		take_out(a, i);
	}
}

void node_tried(struct node *n, uint64_t topic, const struct fault *f)
{
	const struct alert *last = alerts_find(&n->alerts, topic);

	/* On a full disk small writes may succeed: keep the alert until room.h sees space. */
	if (last && !(last->fault.code == FAULT_FULL && n->room_low) &&
	    (!f || strcmp(f->text, last->fault.text)))
		node_alert_clear(n, topic);
	if (f)
		node_alert(n, topic, f);
}

void node_can_write(struct node *n)
{
	for (enum topic t = TOPIC_COMMIT; t <= TOPIC_SIGN; t++)
		node_alert_clear(n, t);
}

void alerts_read(struct alerts *a)
{
	for (unsigned i = a->count; i-- > 0;) {
		if (a->item[i].topic == TOPIC_PAST)
			take_out(a, i);
	}
}

const char *alerts_grave(const struct alerts *a)
{
	for (unsigned i = a->count; i-- > 0;) {
		if (!a->item[i].mild)
			return a->item[i].fault.text;
	}
	return NULL;
}
