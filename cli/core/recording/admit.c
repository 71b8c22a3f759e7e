/* Decides which events of a batch are sent, and with which warnings. */
#include "cli/core/recording/internal.h"
#include "proto/wire/unpack.h"

static bool needs_history(const struct kind *k)
{
	return warnings_concern(k) || warnings_may_dispute(k)
	       || kind_movement(k) == MOVEMENT_OUTSIDE || k->tag == TRAC__EVENT__BODY_CORRECTED
	       || k->tag == TRAC__EVENT__BODY_COST_RECORDED;
}

/* Returns the number of events that need a history, or -1. */
static int open_events(struct batch *b, struct fault *f)
{
	int count = 0;
	for (unsigned i = 0; i < b->count; i++) {
		struct queued_event *one = &b->queue->event[i];
		if (!one->kind || !needs_history(one->kind))
			continue;
		one->opened = event_open(batch_event(b, i), f);
		if (!one->opened)
			return -1;
		/* A correction may get another target before it enters the set. */
		if (one->kind->tag == TRAC__EVENT__BODY_CORRECTED)
			waiting_unindex(b);
		count++;
	}
	return count;
}

/* The dialogue of trac scan shows its warnings in advance, but cannot foresee a repetition. */
static bool needs_confirmation(const struct batch *b, const struct queued_event *one,
			       enum warning w)
{
	if (!b->options.is_atomic)
		return w == WARNING_REPEATED;
	return w < WARNING_REQUEST_MET
	       || (w == WARNING_NOT_ARRIVED && one->misfit == MISFIT_UNKNOWN);
}

static int refuse_unconfirmed(const struct batch *b, const struct queued_event *one,
			      const char *device, struct fault *f)
{
	for (enum warning w = 0; b->options.confirmed && w < WARNING_COUNT; w++) {
		if (one->warnings.text[w] && needs_confirmation(b, one, w)
		    && !batch_is_confirmed(b, w))
			return fault_set(f, FAULT_INPUT, "the event for %s needs a confirmation",
					 device);
	}
	return 0;
}

static int refuse_warned(const struct batch *b, const struct queued_event *one, struct fault *f)
{
	enum warning first = 0;
	while (first < WARNING_COUNT && (!one->warnings.text[first] || one->is_tolerated[first]))
		first++;
	if (first == WARNING_COUNT || one->is_retry)
		return 0;
	const char *key = event_lookup_key(one->opened), *device = key ? key : one->kind->name;
	if (!b->options.is_strict)
		return refuse_unconfirmed(b, one, device, f);
	if (one->kind->tag == TRAC__EVENT__BODY_CORRECTED)
		return fault_set(
			f, FAULT_INPUT,
			"the correction is refused in strict mode, because of the warning %s. "
			"Check the events that it cites",
			warning_code(first));
	return fault_set(f, FAULT_INPUT,
			 "the event for %s is refused in strict mode, because of the warning %s. "
			 "Record what is missing first, or record the event without strict mode",
			 device, warning_code(first));
}

static int apply_rules(struct batch *b, struct refusal *out, struct fault *f)
{
	struct batch_queue *q = b->queue;
	if (corrections_admit(b, out, f) < 0 || batch_find_warnings(b, f) < 0)
		return -1;
	requests_find_warnings(b);
	for (unsigned i = 0; i < out->position; i++) {
		if (refuse_warned(b, &q->event[i], &out->why) < 0) {
			b->result.refused = q->event[i].warnings;
			out->position = i;
		}
	}
	return 0;
}

/* A replacement is held back with its correction, or both versions would count. */
static unsigned count_allowed(const struct batch *b, unsigned refused)
{
	unsigned allowed = refused < b->count ? batch_action_start(b, refused) : refused;
	for (unsigned i = b->count; i-- > allowed;) {
		const Trac__Corrected *c = batch_correction(b, i);
		if (c && c->has_replacement && batch_find(b, c->replacement.data) < allowed)
			allowed = batch_find(b, c->replacement.data);
	}
	return refused < b->count && b->options.is_atomic ? 0 : allowed;
}

int batch_admit(struct batch *b, struct refusal *out, struct fault *f)
{
	struct batch_queue *q = b->queue;
	out->position = b->count;
	int rc = open_events(b, f);
	const bool has_rules = rc > 0
			       || (rc == 0 && (b->options.is_dry_run || b->options.finds_effects));
	if (has_rules)
		rc = apply_rules(b, out, f);
	const Trac__Corrected *c = out->position < b->count ? batch_correction(b, out->position)
							    : NULL;
	out->replacement = c && c->has_replacement ? batch_find(b, c->replacement.data) : b->count;
	out->allowed = count_allowed(b, out->position);
	if (has_rules && rc == 0)
		rc = effects_find(b, out->allowed, f);
	for (unsigned i = 0; i < b->count; i++) {
		unpack_free(q->event[i].opened);
		q->event[i].opened = NULL;
	}
	return rc;
}
