/* Passes the parts of a batch to the recorder, one in each turn of the event loop. */
#include "daemon/record/paced.h"

#include <stdlib.h>
#include <string.h>

#include "daemon/host/clock.h"
#include "daemon/record/derive.h"
#include "proto/wire/unpack.h"

#define PART_EVENTS 125
/* An event with a recipient takes four times as long as another, and its part has more flushes. */
#define PART_RECIPIENTS 25
/* If a part takes longer, the disk is slow, and many commits would only delay everybody. The next
 * part is then larger by a factor. */
#define SLOW_PART_MS 30
#define SLOW_FACTOR 4

struct paced {
	struct node *node;
	Trac__Request *request; /* owned */
	recorder_done *done;
	void *ctx;
	struct event *next; /* a timer, so that the loop reads its sockets first */
	unsigned scale;     /* of the next part */
	int64_t part_began_ms;
	struct recorded all; /* of the parts so far */
	uint64_t index[COMMIT_EVENTS_MAX];
};

static const struct timeval at_once = { 0, 0 };

static void on_part(void *ctx, const struct recorded *part)
{
	struct paced *p = ctx;
	memcpy(p->index + p->all.count, part->index, part->count * sizeof *p->index);
	p->all.count += part->count;
	p->all.repeated += part->repeated;
	p->all.refusal = part->refusal;
	p->scale = clock_mono_ms() - p->part_began_ms > SLOW_PART_MS ? p->scale * SLOW_FACTOR : 1;
	if (part->refusal || p->all.count == p->request->append->n_event)
		p->done(p->ctx, &p->all);
	else
		evtimer_add(p->next, &at_once);
}

static void on_next(evutil_socket_t fd, short what, void *ctx)
{
	struct paced *p = ctx;
	const unsigned left = (unsigned)p->request->append->n_event - p->all.count;
	(void)fd;
	(void)what;
	if (derive_early(p->node)) {
		evtimer_add(p->next, &at_once);
		return;
	}
	p->part_began_ms = clock_mono_ms();
	const struct recorder_part part = {
		.first = p->all.count,
		.count = left < p->scale * PART_EVENTS ? left : p->scale * PART_EVENTS,
		.recipients = p->scale * PART_RECIPIENTS,
	};
	recorder_add_part(p->node, p->request->append, part, on_part, p);
}

struct paced *paced_create(struct node *n, Trac__Request *request, recorder_done *done, void *ctx)
{
	struct paced *p = malloc(sizeof *p);
	if (!p)
		return NULL;
	*p = (struct paced){ .node = n,
			     .request = request,
			     .done = done,
			     .ctx = ctx,
			     .next = evtimer_new(n->base, on_next, p),
			     .scale = 1,
			     .all.index = p->index };
	if (p->next && evtimer_add(p->next, &at_once) == 0)
		return p;
	p->request = NULL;
	paced_destroy(p);
	return NULL;
}

void paced_destroy(struct paced *p)
{
	if (!p)
		return;
	recorder_cancel(p->node, p);
	if (p->next)
		event_free(p->next);
	unpack_free(p->request);
	free(p);
}
