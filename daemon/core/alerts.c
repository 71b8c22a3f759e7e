/* Messages and alerts to the operator. Repetitions are suppressed. */
#include "daemon/core/state.h"
#include "proto/base/hashtable.h"

static bool was_told(struct core *c, uint64_t hash, uint64_t topic)
{
	for (unsigned i = 0; i < TOLD_MAX; i++) {
		struct told *t = &c->told[i];

		if (t->hash == hash && c->now_ms - t->at_ms < TOLD_MS)
			return true;
	}
	c->told[c->told_next] = (struct told){ hash, topic, c->now_ms };
	c->told_next = (c->told_next + 1) % TOLD_MAX;
	return false;
}

void core_alert(struct core *c, uint32_t link, uint64_t topic, const struct fault *f)
{
	struct core_effect *x;
	if (was_told(c, hash_text(f->text), topic))
		return;
	x = core_effect(c, FX_TELL, link);
	if (!x)
		return;
	x->fault = *f;
	x->topic = topic;
}

void core_tell(struct core *c, uint32_t link, const struct fault *f)
{
	core_alert(c, link, TOPIC_PAST, f);
}

void core_alert_clear(struct core *c, uint64_t topic)
{
	struct core_effect *x = core_effect(c, FX_ALERT_CLEAR, 0);
	if (x)
		x->topic = topic;
	/* report it again if the condition returns */
	for (unsigned i = 0; i < TOLD_MAX; i++) {
		if (c->told[i].topic == topic)
			c->told[i] = (struct told){ .hash = 0 };
	}
}

void core_fault(struct core *c, struct link *l, const struct fault *f)
{
	l->faults++;
	l->last_fault = *f;
	if (!l->faulted)
		core_tell(c, l->id, f);
	l->faulted = true;
}
