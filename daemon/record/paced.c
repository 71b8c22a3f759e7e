/*
 * Records a batch of an import in parts, each with its own flush, so that the event loop answers
 * the questions of other clients in between. The import is slower meanwhile.
 */
#include <stdlib.h>
#include <string.h>

#include "daemon/common/clock.h"
#include "daemon/record/internal.h"

#define PART_EVENTS 125
/* An event with a recipient takes four times as long as another, and its part has more flushes. */
#define PART_RECIPIENTS 25
/* If a part takes longer, the disk is slow, and many commits would only delay everybody. The next
 * part is then larger by a factor. */
#define SLOW_PART_MS 30
#define SLOW_FACTOR 4

struct paced {
	struct record *record;
	struct call *call;
	struct job next; /* The loop reads its sockets before it runs this. */
	unsigned scale;  /* of the next part */
	uint64_t checked_size;
	int64_t part_began_ms;
	bool has_committed;  /* The commit before the next part is done. */
	struct recorded all; /* of the parts so far */
	uint64_t index[COMMIT_EVENTS_MAX];
};

static void on_part(void *ctx, const struct recorded *part)
{
	struct paced *p = ctx;
	memcpy(p->index + p->all.count, part->index, part->count * sizeof *p->index);
	p->all.count += part->count;
	p->all.repeated += part->repeated;
	p->all.refusal = part->refusal;
	p->all.log_size = part->log_size;
	/* A part without a new event is accepted even if it is overtaken. */
	if (part->repeated < part->count)
		p->checked_size = part->log_size;
	p->scale = clock_mono_ms() - p->part_began_ms > SLOW_PART_MS ? p->scale * SLOW_FACTOR : 1;
	if (!part->refusal && p->all.count < p->call->request->append->n_event) {
		job_schedule(&p->next, 0);
		return;
	}
	record_write_reply(&p->all, &p->call->reply);
	call_finish(p->call, NULL);
}

static void on_next(void *ctx)
{
	struct paced *p = ctx;
	const unsigned left = (unsigned)p->call->request->append->n_event - p->all.count;
	if (ledger_flush_index_early(p->record->ledger)) {
		job_schedule(&p->next, 0);
		return;
	}
	if (!p->has_committed)
		p->part_began_ms = clock_mono_ms();
	/* Saving the recipients of many parts in one late commit would stall the other clients. */
	p->has_committed = !p->has_committed && ledger_unsaved_rows(p->record->ledger).size > 0;
	if (p->has_committed) {
		job_schedule(&p->next, 0);
		ledger_commit(p->record->ledger); /* It may end the batch, so it comes last. */
		return;
	}
	const struct recorder_part part = {
		.first = p->all.count,
		.count = left < p->scale * PART_EVENTS ? left : p->scale * PART_EVENTS,
		.recipients = p->scale * PART_RECIPIENTS,
		.checked_size = p->checked_size,
	};
	recorder_add_part(p->record, p->call->request->append, part, on_part, p);
}

static void paced_destroy(void *work)
{
	struct paced *p = work;
	record_cancel(p->record, p);
	job_cancel(&p->next);
	free(p);
}

void record_start_paced(struct record *self, struct call *c)
{
	static const struct call_work type = { .destroy = paced_destroy };
	struct paced *p = malloc(sizeof *p);
	*p = (struct paced){ .record = self, .call = c, .scale = 1, .all.index = p->index };
	p->checked_size = c->request->append->checked_size;
	job_init(&p->next, self->runtime, "record a part of an import", on_next, p);
	job_schedule(&p->next, 0);
	call_defer(c, &type, p);
}
