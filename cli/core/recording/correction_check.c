/*
 * Checks corrections against the log.
 *
 * An event and its replacements are versions of one fact. At most one of them may count, and a fact
 * that was withdrawn may come back only as it was. A correction is refused only if it would break
 * this. One that is merely useless gets a warning, which rules.c refuses.
 *
 * A check fails with FAULT_INPUT if it refuses the correction.
 */
#include <string.h>

#include "cli/core/output/lang.h"
#include "cli/core/recording/internal.h"
#include "proto/event/check.h"
#include "proto/event/id.h"

/* The ids of the corrections of one undo have this many bytes in common. */
#define ACTION_PREFIX 7

/* What a correction does to the history of a device, which is checked after the whole batch. */
struct effect {
	char device[TEXT_MAX + 1];    /* "" if there is nothing to check */
	bool restores;                /* An event of that device counts again. */
	struct life_input withdrawal; /* the position of the correction that had withdrawn it */
	bool undoes_edit;             /* It withdraws the replacement of `original` with `copy`. */
	uint8_t original[EVENT_ID_SIZE], copy[EVENT_ID_SIZE];
};

struct check {
	struct batch *batch;
	unsigned position;
	unsigned idle_count;          /* the corrections that withdraw what is already undone */
	uint8_t cited[EVENT_ID_SIZE]; /* the target as its author gave it */
	struct version target, other;
	struct effect effect[]; /* one for each waiting event */
};

static const Trac__Event *event_of(const struct version *v)
{
	return v->line->input->event;
}

static bool is_logged_after(const struct life_input *a, const struct life_input *b)
{
	return a->epoch != b->epoch ? a->epoch > b->epoch : a->index > b->index;
}

static void warn(const struct check *k, enum warning w, const char *text)
{
	batch_finding(k->batch, k->position)->warnings.text[w] = text;
}

/* Reads an event as the log has it, without this batch. */
static int read_recorded(struct check *k, const uint8_t *id, struct version *v, struct fault *f)
{
	return version_read(k->batch, id, k->batch->queue->first_unsent, v, f);
}

static int refuse_replaced(const struct life_line *current, struct fault *f)
{
	char name[REFERENCE_MAX];
	version_name(current, name);
	return fault_set(f, FAULT_INPUT,
			 "nothing was changed, because this event was corrected since. Its current "
			 "version is %s: edit or undo that event",
			 name);
}

/* --- the target and the replacement --- */

/* Returns true if tracd has recorded this correction with that target. */
static bool is_retry(const struct check *k)
{
	const struct life_line *same = known_event(&k->target.history.lives,
						   batch_id(k->batch, k->position));
	return same && !strcmp(same->input->author, k->batch->member);
}

static void set_target(struct check *k, const uint8_t id[EVENT_ID_SIZE])
{
	memcpy(batch_correction(k->batch, k->position)->target.data, id, EVENT_ID_SIZE);
}

/* Reads the current version of the target. An undo that withdraws every version is left as it is.
 * Returns 1 if the correction was redirected. */
static int redirect(struct check *k, const Trac__Corrected *c, struct fault *f)
{
	unsigned n = 0;
	for (;; n++) {
		if (version_read(k->batch, c->target.data, EVENT_SET_ALL, &k->target, f) < 0)
			return -1;
		const uint8_t *next = version_successor(&k->target);
		if (!next || is_retry(k) || n == CHAIN_MAX)
			break;
		if (c->has_replacement ? !memcmp(next, c->replacement.data, EVENT_ID_SIZE)
				       : batch_withdraws(k->batch, next))
			break;
		set_target(k, next);
	}
	return n > 0;
}

/* An event of an earlier epoch, or one that awaits a recovery, exists although it is not found. */
static void warn_if_unknown(const struct check *k, const uint8_t id[EVENT_ID_SIZE])
{
	struct batch *b = k->batch;
	if (b->epoch == 1 && batch_find(b, id) == b->count && !made_id_is_recorded(&b->client, id))
		warn(k, WARNING_UNKNOWN_EVENT,
		     N_("the correction cites an event that this workshop has not recorded"));
}

static int check_replacement(struct check *k, const uint8_t id[EVENT_ID_SIZE], bool is_redirected,
			     struct fault *f)
{
	if (version_read(k->batch, id, EVENT_SET_ALL, &k->other, f) < 0)
		return -1;
	if (!k->other.line) {
		warn_if_unknown(k, id);
		return 0;
	}
	const Trac__Event *old = event_of(&k->target), *new = event_of(&k->other);
	if (!line_stands(k->other.line))
		warn(k, WARNING_ALREADY_UNDONE,
		     N_("the replacement was itself corrected, so neither event counts"));
	if (events_share_device(old, new) || event_id_is_copy(id, old->id.data))
		return 0;
	/* The author does not know that an edit has given the device another number. */
	if (is_redirected && event_id_is_copy(old->id.data, k->cited))
		return refuse_replaced(k->target.line, f);
	if (old->body_case != new->body_case)
		warn(k, WARNING_UNRELATED_REPLACEMENT,
		     N_("the replacement is another kind of event, about another device"));
	return 0;
}

/* --- corrections of corrections --- */

/* A large or interrupted undo takes several batches. */
static bool is_changed_by_same_action(const struct check *k, const struct version *v)
{
	for (unsigned i = 0; i < v->history.count; i++) {
		const Trac__Event *e = v->history.input[i].event;
		if (e->body_case == TRAC__EVENT__BODY_CORRECTED && e->id.len == EVENT_ID_SIZE
		    && !memcmp(e->id.data, batch_id(k->batch, k->position), ACTION_PREFIX))
			return true;
	}
	return false;
}

/* Returns true if another action has corrected the event, and this batch does not revert that. */
static bool is_corrected_since(const struct check *k, const struct version *v)
{
	return v->correction && !batch_corrects(k->batch, v->correction->input->event->id.data)
	       && !is_changed_by_same_action(k, v);
}

/* To withdraw a replacement restores the original, which is wrong if the fact has changed since. */
static int check_undone_replacement(struct check *k, const Trac__Event *e, struct fault *f)
{
	struct effect *effect = &k->effect[k->position];
	effect->undoes_edit = correction_copy(e) != NULL;
	memcpy(effect->original, e->corrected->target.data, EVENT_ID_SIZE);
	memcpy(effect->copy, e->corrected->replacement.data, EVENT_ID_SIZE);
	if (read_recorded(k, e->corrected->replacement.data, &k->other, f) < 0)
		return -1;
	if (!is_corrected_since(k, &k->other)
	    || (!correction_copy(e) && !version_successor(&k->other)))
		return 0;
	return fault_set(f, FAULT_INPUT,
			 "this edit cannot be undone, because one of its "
			 "events was undone or edited since. Edit the device again instead");
}

static int check_restored_replacement(struct check *k, const Trac__Event *e, struct fault *f)
{
	if (read_recorded(k, e->corrected->target.data, &k->other, f) < 0)
		return -1;
	if (!is_corrected_since(k, &k->other))
		return 0;
	if (version_read(k->batch, e->corrected->replacement.data, EVENT_SET_ALL, &k->other, f) < 0)
		return -1;
	if (!k->other.line || !line_stands(k->other.line))
		return 0;
	return fault_set(f, FAULT_INPUT,
			 "this edit cannot be restored, because one of its "
			 "events was undone or edited since. Edit the device again instead");
}

/* `by` is the correction of the event that the new one withdraws or restores, or NULL. */
static int note_effect(struct check *k, bool is_restored, const struct life_input *by,
		       bool by_replacement, struct fault *f)
{
	struct effect *effect = &k->effect[k->position];
	const Trac__Event *e = event_of(&k->target);
	const uint8_t *successor = version_successor(&k->target);
	if (by && !is_restored && !by_replacement && successor
	    && is_logged_after(k->target.correction->input, by)) {
		if (read_recorded(k, successor, &k->other, f) < 0)
			return -1;
		return k->other.line ? refuse_replaced(k->other.line, f) : 0;
	}
	if (!e->n_device || !event_lookup_key(e) || (!is_restored && !event_cancels_hand_over(e)))
		return 0;
	snprintf(effect->device, sizeof effect->device, "%s", event_lookup_key(e));
	effect->restores = is_restored && !by_replacement;
	if (by)
		effect->withdrawal = *by;
	return 0;
}

/* Follows the target down to an event that is no correction. The events on the way are withdrawn
 * and restored in turn. */
static int check_chain(struct check *k, struct fault *f)
{
	struct life_input by = { 0 };
	bool by_replacement = false;
	for (unsigned depth = 0; k->target.line && depth < CHAIN_MAX; depth++) {
		const Trac__Event *e = event_of(&k->target);
		const bool is_restored = depth % 2;
		if (e->body_case != TRAC__EVENT__BODY_CORRECTED)
			return note_effect(k, is_restored, depth ? &by : NULL, by_replacement, f);
		if (line_stands(k->target.line) == is_restored
		    || e->corrected->target.len != EVENT_ID_SIZE)
			break;
		by = *k->target.line->input;
		by_replacement = e->corrected->replacement.len == EVENT_ID_SIZE;
		const int rc = by_replacement ? (is_restored ? check_restored_replacement
							     : check_undone_replacement)(k, e, f)
					      : 0;
		if (rc < 0)
			return -1;
		const int result = version_read(k->batch, e->corrected->target.data, EVENT_SET_ALL,
						&k->target, f);
		if (result < 0)
			return -1;
	}
	return 0;
}

static int check_correction(struct check *k, const Trac__Corrected *c, struct fault *f)
{
	memcpy(k->cited, c->target.data, EVENT_ID_SIZE);
	const int is_redirected = redirect(k, c, f);
	if (is_redirected < 0 || is_retry(k))
		return is_redirected < 0 ? -1 : 0;
	if (!k->target.line) {
		warn_if_unknown(k, c->target.data);
		batch_finding(k->batch, k->position)->is_retry =
			made_id_is_recorded(&k->batch->client, batch_id(k->batch, k->position));
		return 0;
	}
	/* A copy of an outdated version would revert the edit that has replaced that version. */
	if (is_redirected && c->has_replacement && k->target.line->input->index < INDEX_PENDING
	    && event_id_is_copy(c->replacement.data, k->cited)
	    && batch_find(k->batch, c->replacement.data) < k->batch->count)
		return refuse_replaced(k->target.line, f);
	/* An undo withdraws all versions of an event, of which only one stands. */
	const bool is_undone = k->target.correction && !c->has_replacement
			       && !version_successor(&k->target);
	if (is_undone && !k->batch->options.is_correction)
		warn(k, WARNING_ALREADY_UNDONE, N_("the event was already undone"));
	k->idle_count += is_undone;
	if (c->has_replacement && check_replacement(k, c->replacement.data, is_redirected, f) < 0)
		return -1;
	return check_chain(k, f);
}

/* --- the histories of devices --- */

/* Returns 1 if the correction has moved an event away from that identifier, or to another maker. */
static int moves_away(struct check *k, const struct history *h, const Trac__Event *correction,
		      struct fault *f)
{
	const struct life_line *original = known_event(&h->lives,
						       correction->corrected->target.data);
	if (read_recorded(k, correction_copy(correction), &k->other, f) < 0)
		return -1;
	if (!original || !k->other.line)
		return 0;
	const Trac__Event *old = original->input->event;
	/* The first identifier of a moved copy is its new serial number. */
	Trac__Event copy = *event_of(&k->other);
	copy.n_device = copy.n_device > 0;
	return !events_share_device(old, &copy);
}

/* An edit moves only the events that stand. One that is restored later would count for the device
 * that really has the old number. */
static int check_not_moved(struct check *k, const struct effect *effect, const struct history *h,
			   struct fault *f)
{
	const struct life_line *line;
	int rc = 0;
	for (unsigned life = 0, n = 0; rc == 0 && (line = lives_next(&h->lives, &life, &n));) {
		const struct life_input *at = line->input;
		if (line_stands(line) && correction_copy(at->event)
		    && !strcmp(at->author, k->batch->member)
		    && is_logged_after(at, &effect->withdrawal) && life < h->lives.count
		    && life_is_meant(&h->lives.life[life], effect->device))
			rc = moves_away(k, h, at->event, f);
	}
	if (rc <= 0)
		return rc;
	return fault_set(f, FAULT_INPUT,
			 "this action cannot be restored, because "
			 "the number %s was corrected since. Record the action again",
			 quote_text(effect->device).text);
}

static int check_effect(struct check *k, const struct effect *effect, struct fault *f)
{
	struct batch_queue *q = k->batch->queue;
	struct history before = { 0 }, after = { 0 };
	event_set_fold(&q->events, effect->device, q->first_unsent, &before);
	event_set_fold(&q->events, effect->device, EVENT_SET_ALL, &after);
	const bool is_allowed = requests_check_restored(k->batch, &before, &after, f) == 0
				&& (!effect->restores
				    || check_not_moved(k, effect, &after, f) == 0);
	const struct life_line *own =
		is_allowed ? known_event(&after.lives, batch_id(k->batch, k->position)) : NULL;
	if (effect->restores && own && own->notes & NOTE_OUT_OF_ORDER)
		warn(k, WARNING_ALREADY_UNDONE,
		     N_("the event stays undone, because this correction is dated before the undo. "
			"Record it without a date"));
	history_clear(&before);
	history_clear(&after);
	return is_allowed ? 0 : -1;
}

/* An undo that fills its batch may withdraw the copy in the next one. */
static int check_one_version(struct check *k, const struct effect *effect, struct fault *f)
{
	char original[REFERENCE_MAX], copy[REFERENCE_MAX];
	struct batch *b = k->batch;
	if (b->count == BATCH_EVENTS && b->options.is_correction)
		return 0;
	if (version_read(b, effect->original, EVENT_SET_ALL, &k->target, f) < 0
	    || version_read(b, effect->copy, EVENT_SET_ALL, &k->other, f) < 0)
		return -1;
	if (!k->target.line || !line_stands(k->target.line) || !k->other.line
	    || !line_stands(k->other.line))
		return 0;
	return fault_set(f, FAULT_INPUT,
			 "nothing was changed, because %s and its edited copy %s would both count. "
			 "Undo the whole edit with trac undo, or edit the event again",
			 version_name(k->target.line, original), version_name(k->other.line, copy));
}

static int look_up_devices(struct check *k, struct fault *f)
{
	char *device[BATCH_EVENTS];
	unsigned count = 0;
	for (unsigned i = 0; i < k->batch->count; i++) {
		if (*k->effect[i].device)
			device[count++] = k->effect[i].device;
	}
	return event_set_look_up(&k->batch->queue->events, &k->batch->client, device, count, false,
				 f);
}

/* Handles the failure of a check. Returns -1 if it ends the batch. */
static int handle_failure(const struct check *k, const struct fault *f)
{
	if (f->code == FAULT_INPUT)
		batch_refuse(k->batch, k->position, f);
	else
		warn(k, WARNING_NOT_CHECKED, warning_not_checked);
	return lookup_is_unavailable(k->batch, f) ? 0 : -1;
}

static int check_all(struct check *k, struct fault *f)
{
	struct batch *b = k->batch;
	const bool is_readable = corrections_look_up(b, f) == 0;
	if (!is_readable && !lookup_is_unavailable(b, f))
		return -1;
	for (k->position = 0; k->position < b->count; k->position++) {
		const Trac__Corrected *c = batch_correction(b, k->position);
		if (c && !is_readable)
			warn(k, WARNING_NOT_CHECKED, warning_not_checked);
		if (c && is_readable && check_correction(k, c, f) < 0 && handle_failure(k, f) < 0)
			return -1;
		if (histories_add_waiting(b, k->position + 1, f) < 0)
			return -1;
	}
	if (look_up_devices(k, f) < 0)
		return -1;
	for (k->position = 0; k->position < b->count; k->position++) {
		const struct effect *effect = &k->effect[k->position];
		if (!batch_correction(b, k->position))
			continue;
		if (k->idle_count == b->count)
			warn(k, WARNING_ALREADY_UNDONE, N_("the event was already undone"));
		const bool has_failed = (effect->undoes_edit && check_one_version(k, effect, f) < 0)
					|| (*effect->device && check_effect(k, effect, f) < 0);
		if (has_failed && handle_failure(k, f) < 0)
			return -1;
	}
	return 0;
}

int corrections_judge(struct batch *b, struct fault *f)
{
	struct check *k = calloc(1, sizeof *k + b->count * sizeof *k->effect);
	k->batch = b;
	const int rc = check_all(k, f);
	history_clear(&k->target.history);
	history_clear(&k->other.history);
	free(k);
	return rc;
}
