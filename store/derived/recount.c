/* Works through the queue of entries whose devices must be counted again (store/db/stale.h). */
#include "store/db/progress.h"
#include "store/db/stale.h"
#include "store/derived/internal.h"

/* The cost of taking an entry from the queue, in the unit of WORK_OF_DEVICE. */
#define WORK_OF_ENTRY 2

static int remove_rows(struct pass *p, struct txn *t, struct position at, struct fault *f)
{
	const int removed = device_forget_at(t, at, &p->summaries, f);
	if (removed > 0)
		p->work += WORK_OF_DEVICE;
	pass_forget(p);
	stale_add(t, (struct stale_range){ STALE_COUNT, at.log, at.index, at.index + 1 });
	return removed < 0 ? -1 : 0;
}

static int take_step(struct pass *p, struct concerned *c, struct stale_range first, struct fault *f)
{
	const struct position at = { first.log, first.from };
	stale_pop(c->to, first);
	if (at.index >= index_told(p->index, at.log))
		return 0; /* The log was cut, or the entry will be counted when it is indexed. */
	if (first.step == STALE_REMOVE)
		return remove_rows(p, c->to, at, f);
	if (first.step == STALE_COUNT)
		return pass_count_entry(p, c->to, at, f);
	concerned_queue(c, at);
	return 0;
}

int recount_slice(struct pass *p, struct txn *t, enum stale_step last, unsigned devices,
		  struct fault *f)
{
	struct stale_range first;
	struct concerned c;
	unsigned work = 0;
	int rc = 0;
	pass_begin(p, t);
	concerned_begin(&c, p->index, t, false);
	while (rc == 0 && work + c.work < devices * WORK_OF_DEVICE && !c.is_unbounded
	       && !p->has_met_large && stale_peek(t, &first) && first.step <= last) {
		rc = take_step(p, &c, first, f);
		work += WORK_OF_ENTRY + pass_take_work(p);
	}
	summaries_write(&p->summaries, t);
	/* The rows of a device that is too large depend on the order in which its events were
	 * counted. Only a full recount corrects them. */
	if (p->has_met_large)
		progress_disown_figures(t);
	progress_note_recount(t);
	concerned_end(&c);
	return rc;
}
