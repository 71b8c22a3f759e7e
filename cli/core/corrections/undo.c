/* Finds the action that the user wants to undo, and undoes it. */
#include <string.h>

#include "cli/core/activity/activity.h"
#include "cli/core/corrections/internal.h"
#include "cli/core/output/messages.h"
#include "cli/core/output/text.h"
#include "cli/core/wording/sentences.h"
#include "proto/event/check.h"
#include "proto/event/id.h"
#include "proto/redaction/recipient.h"

/* The number of entries at the end of the log among which the last action is sought. */
#define LAST_ENTRIES 500

static bool is_correction(const Trac__Event *e)
{
	return e->body_case == TRAC__EVENT__BODY_CORRECTED;
}

/* An undo is skipped, so that a second one goes further back. So is an entry that tracd wrote. */
static bool is_candidate(const struct target *t, const struct life_line *line)
{
	const Trac__Event *e = line->input->event;
	return line_stands(line) && !strcmp(line->input->author, t->batch.member)
	       && kind_by_tag(e->body_case) && e->id.len == EVENT_ID_SIZE
	       && (!is_correction(e) || e->corrected->has_replacement);
}

/* An announcement of several devices is no action on one of them. */
static bool is_about(const struct life *of, const struct life_line *line, const char *name)
{
	const Trac__Event *e = line->input->event;
	const Trac__Medium *disk = brief_medium(e);
	if (is_correction(e)
	    || (e->body_case == TRAC__EVENT__BODY_DONATION_ANNOUNCED && !e->n_device))
		return false;
	return (of && life_is_meant(of, name))
	       || (disk && disk->serial && form_disk_same(disk->serial, name));
}

/* A redaction logs an old event again. */
static bool is_newer(const struct life_input *a, const struct life_input *b)
{
	const uint64_t left = a->event->has_erases ? a->event->erases : a->index;
	const uint64_t right = b->event->has_erases ? b->event->erases : b->index;
	return a->epoch != b->epoch ? a->epoch > b->epoch : left > right;
}

/* Chooses the newest event of the lookup, or of that device. */
static int choose_newest(struct target *t, const char *device, struct fault *f)
{
	const struct lives *all = &t->query.view.lives;
	const struct life_line *line, *newest = NULL;
	const struct life *only = NULL;
	for (unsigned life = 0, n = 0; (line = lives_next(all, &life, &n));) {
		const struct life *of = life < all->count ? &all->life[life] : NULL;
		if (!is_candidate(t, line) || (device && !is_about(of, line, device)))
			continue;
		if (device && of && life_is_meant(of, device)) {
			if (only && only != of)
				return fault_set(f, FAULT_INPUT, MESSAGE_NOT_ONE_DEVICE,
						 quote_text(device).text, quote_text(device).text);
			only = of;
		}
		newest = !newest || is_newer(line->input, newest->input) ? line : newest;
	}
	if (!newest)
		return fault_set(
			f, FAULT_ABSENT,
			"no action of this workshop was found to undo. To undo or restore one "
			"event, give its reference, which trac show --detail prints");
	bundle_reference(view_entry(&t->query.view, newest), t->reference);
	return target_read(t, f);
}

static int look_up_last_entries(struct target *t, struct fault *f)
{
	const struct batch *b = &t->batch;
	char entry[LAST_ENTRIES][REFERENCE_MAX], *list[LAST_ENTRIES];
	struct query_request request = { .client = &t->batch.client,
					 .list = list,
					 .is_local = true };
	for (uint64_t i = b->result.next; i-- > 0 && request.count < LAST_ENTRIES;
	     request.count++) {
		list[request.count] = entry[request.count];
		member_reference(b->member, b->epoch, i, entry[request.count]);
	}
	return request.count ? query_run(&t->query, &request, f) : 0;
}

/* --- the action of an event --- */

static int describe_action(const struct correction_request *q, struct correction_result *r,
			   struct fault *f)
{
	struct activity found = { .home = q->by.home, .with_recipients = true }, origin = found;
	struct buffer text = { .max = sizeof r->subject - 4 };
	const int rc = activity_find(&found, ACTIONS_WITH_ID, r->action, 1, f);
	if (found.count)
		action_describe(&found, found.at, q->by.french, &text);
	if (found.count && found.at->action == ACTION_UNDO)
		r->restores = !activity_find_origin(&origin, found.at);
	snprintf(r->subject, sizeof r->subject, "%s", safe_sentence(text_end(&text)));
	buffer_clear(&text);
	activity_clear(&origin);
	activity_clear(&found);
	return rc;
}

/* Returns the correction that names this event as a replacement, or NULL. */
static const struct life_line *find_replacing(const struct target *t)
{
	const struct life_line *line;
	for (unsigned life = 0, n = 0; (line = lives_next(&t->query.view.lives, &life, &n));) {
		const Trac__Event *e = line->input->event;
		if (is_candidate(t, line) && is_correction(e)
		    && e->corrected->replacement.len == EVENT_ID_SIZE
		    && !memcmp(e->corrected->replacement.data, t->line->input->event->id.data,
			       EVENT_ID_SIZE))
			return line;
	}
	return NULL;
}

/* A replacement and its correction are undone together, which restores the original. */
static int choose_entries(struct target *t, bool is_named, bool french, struct correction_result *r,
			  struct fault *f)
{
	const struct life_line *replacing = is_named ? NULL : find_replacing(t);
	char id[2 * EVENT_ID_SIZE + 1], other[REFERENCE_MAX] = "";
	if (replacing) {
		t->line = replacing;
		bundle_reference(view_entry(&t->query.view, replacing), t->reference);
	}
	const Trac__Event *e = t->line->input->event;
	if (is_correction(e) && e->corrected->replacement.len == EVENT_ID_SIZE) {
		hex_write(id, e->corrected->replacement.data, EVENT_ID_SIZE);
		if (given_id_find(&t->batch, id, other, f) < 0)
			return -1;
	}
	snprintf(r->action, sizeof r->action, "%s%s%s", other, *other ? "," : "", t->reference);
	target_describe(t, french, r);
	return 0;
}

/* Selects the events of one device among those of an action on several. */
static int choose_part(const struct target *t, const struct activity_entry *action,
		       const char *device, bool french, struct correction_result *r,
		       struct fault *f)
{
	struct buffer references = { .max = sizeof r->action - 1 };
	const struct lives *all = &t->query.view.lives;
	const struct life_line *line;
	char reference[REFERENCE_MAX];
	unsigned count = 0;
	for (unsigned life = 0, n = 0; (line = lives_next(all, &life, &n));) {
		const struct life *of = life < all->count ? &all->life[life] : NULL;
		if (is_candidate(t, line) && activity_has_event(action, line->input)
		    && (of && life_is_meant(of, device) ? of == t->life
							: is_about(of, line, device)))
			write_format(&references, "%s%s", count++ ? "," : "",
				     bundle_reference(view_entry(&t->query.view, line), reference));
	}
	snprintf(r->action, sizeof r->action, "%s", text_end(&references));
	const bool has_failed = references.failed;
	buffer_clear(&references);
	target_describe(t, french, r);
	const size_t used = strlen(r->subject);
	if (count > 1)
		snprintf(r->subject + used, sizeof r->subject - used,
			 dngettext("trac", ", and %u more event of the same action",
				   ", and %u more events of the same action", count - 1),
			 count - 1);
	return has_failed
		       ? fault_set(
				 f, FAULT_LIMIT,
				 "the last action has too many events about this device. Undo the whole action")
		       : (int)count;
}

/* A reference names one event, and a device its own part of an action. The corrections of an edit
 * or of an undo belong together. */
static int choose_in(struct target *t, const struct correction_request *q, bool is_named,
		     const struct activity_entry *action, struct correction_result *r,
		     struct fault *f)
{
	const bool is_edit = action->action == ACTION_EDITED;
	const bool is_whole =
		is_named
			? action->action == ACTION_UNDO || !strcmp(action->references, t->reference)
				  || (is_edit
				      && !event_id_is_of_copy(t->line->input->event->id.data))
			: !q->target || action->devices.number;
	snprintf(r->worker, sizeof r->worker, "%s", action->worker);
	r->recorded_ms = action->ms;
	r->has_only_day = false;
	if (is_whole) {
		snprintf(r->action, sizeof r->action, "%s", action->id);
		return describe_action(q, r, f);
	}
	if (is_edit && !is_named)
		return fault_set(
			f, FAULT_INPUT,
			"the last action on this device has edited several devices. Edit this "
			"one again, or undo that action in the application");
	const int count = is_named ? 0 : choose_part(t, action, q->target, q->by.french, r, f);
	return count > 1 ? 0 : count < 0 ? -1 : choose_entries(t, is_named, q->by.french, r, f);
}

static int choose(struct target *t, const struct correction_request *q, bool is_named,
		  struct correction_result *r, struct fault *f)
{
	const Trac__Event *e = t->line->input->event;
	struct activity found = { q->by.home, .ignores_undos = true };
	if (!kind_by_tag(e->body_case) || e->id.len != EVENT_ID_SIZE)
		return fault_set(
			f, FAULT_INPUT,
			"%s cannot be undone, because it is no event that a user has recorded",
			t->reference);
	if (!line_stands(t->line))
		return target_refuse_undone(t, f);
	r->recorded_ms = e->recorded_ms;
	r->has_only_day = event_is_dated_by_day(e);
	int rc = activity_find_recorder(&found, t->line->input, f);
	if (rc == 0)
		rc = found.count ? choose_in(t, q, is_named, found.at, r, f)
				 : choose_entries(t, is_named, q->by.french, r, f);
	activity_clear(&found);
	return rc;
}

/* Returns true for a range of this workshop's log, such as lac/12-40. */
static bool is_range(const struct batch *b, const char *text)
{
	const char *slash = strrchr(text, '/');
	char first[REFERENCE_MAX], expected[2 * REFERENCE_MAX], *end;
	if (!slash)
		return false;
	const unsigned long long from = strtoull(slash + 1, &end, 10);
	const unsigned long long to = *end ? strtoull(end + 1, NULL, 10) : 0;
	snprintf(expected, sizeof expected, "%s-%llu",
		 member_reference(b->member, b->epoch, from, first), to);
	return !strcmp(text, expected) && from <= to && to < b->result.next;
}

/* `first` points to the index at which the range begins. */
static int refuse_older(void *first, const struct life *of, const struct life_line *line,
			struct fault *f)
{
	const struct life_input *at = line->input;
	char name[REFERENCE_MAX];
	(void)of;
	if (!at->event->has_erases || at->event->erases >= *(const uint64_t *)first)
		return 0;
	return fault_set(f, FAULT_INPUT,
			 "nothing was undone, because %s is an older event that a redaction has "
			 "logged again. Choose a range without it",
			 member_reference(at->author, at->epoch, at->index, name));
}

/* --- an undo that was interrupted --- */

struct sought {
	const struct correction_request *request;
	bool is_found;
};

static int match_target(void *sought, const struct life *of, const struct life_line *line,
			struct fault *f)
{
	struct sought *s = sought;
	const struct life_input *at = line->input;
	const char *target = s->request->target, *name = activity_device_name(of, line);
	char reference[REFERENCE_MAX];
	(void)f;
	member_reference(at->author, at->epoch, at->index, reference);
	s->is_found |= !strcmp(target, reference) || (of && life_is_meant(of, target))
		       || (name && !strcmp(target, name));
	return 0;
}

/* A repeated command completes that undo, instead of going further back. Returns 1 if it does. */
static int find_interrupted(const struct batch *b, const struct correction_request *q,
			    struct correction_result *r, struct fault *f)
{
	struct activity last = { q->by.home, .ignores_undos = true }, undone = last;
	struct sought s = { q, !q->target };
	char newest[REFERENCE_MAX];
	member_reference(b->member, b->epoch, b->result.next - 1, newest);
	int rc = follow_ups_find_last(&last, f);
	if (rc > 0 && last.at->action == ACTION_UNDO && activity_has_reference(last.at, newest)) {
		s.is_found = s.is_found || !strcmp(q->target, last.at->subject);
		rc = activity_open(&undone, last.at->subject, f);
		if (rc == 0 && !s.is_found)
			rc = activity_each_event(q->by.home, undone.at, match_target, &s, f);
		r->was_interrupted = rc == 0 && s.is_found;
	}
	if (r->was_interrupted) {
		snprintf(r->action, sizeof r->action, "%s", last.at->subject);
		snprintf(r->subject, sizeof r->subject, "%s", last.at->subject);
		rc = strchr(r->action, '/') ? 0 : describe_action(q, r, f);
	}
	activity_clear(&undone);
	activity_clear(&last);
	return rc < 0 ? -1 : r->was_interrupted;
}

/* --- undoing --- */

static int find(struct target *t, const struct correction_request *q, struct correction_result *r,
		struct fault *f)
{
	const int is_interrupted = find_interrupted(&t->batch, q, r, f);
	if (is_interrupted)
		return is_interrupted < 0 ? -1 : 0;
	if (q->target && is_range(&t->batch, q->target)) {
		if (stale_reference_check(&t->batch, q->target, f) < 0)
			return -1;
		snprintf(r->action, sizeof r->action, "%s", q->target);
		snprintf(r->subject, sizeof r->subject, "%s", q->target);
		uint64_t first = strtoull(strrchr(q->target, '/') + 1, NULL, 10);
		return activity_each_event(q->by.home,
					   &(struct activity_entry){ ACTION_UNKNOWN,
								     .references = q->target },
					   refuse_older, &first, f);
	}
	const int is_named = q->target ? target_find(t, q, f) : look_up_last_entries(t, f);
	if (is_named < 0 || (!is_named && choose_newest(t, q->target, f) < 0))
		return -1;
	return choose(t, q, is_named, r, f);
}

int correction_find_undo(const struct correction_request *q, struct correction_result *out,
			 struct fault *f)
{
	struct target t;
	result_begin(out);
	const int rc = target_open(&t, q->by.home, f) < 0 ? -1 : find(&t, q, out, f);
	target_close(&t);
	return rc;
}

int correction_undo(const struct correction_request *q, struct correction_result *r,
		    struct fault *f)
{
	json_array_clear(r->effects);
	const int count = withdraw_events(q->by.home, q->worker, r->action, q->is_dry_run,
					  r->effects, f);
	if (count < 0 || q->is_dry_run)
		return count < 0 ? -1 : 0;
	if (count == 0 && !r->was_interrupted)
		return fault_set(f, FAULT_INPUT,
				 "nothing was changed, because these events are already undone");
	/* Until its last step, a repeated command recognises this undo. */
	return result_list_events(r, q->by.home, ACTIONS_UNDOING, r->action, f) < 0
		       ? -1
		       : follow_ups_finish(q->by.home, f);
}
