/* Records the corrections that withdraw the events of an action. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cli/core/corrections/internal.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/text.h"
#include "proto/event/id.h"

struct undoing {
	struct batch batch;
	struct activity_commit commit;
	char id[2 * EVENT_ID_SIZE + 1];
	const struct activity_entry *undone;
	struct buffer versions; /* the ids of one event and of its copies */
	bool is_standing;       /* One of those versions stands. */
	unsigned devices;       /* the number of standing events that have a device */
	char summary[TEXT_MAX + 5];
};

/* An interrupted undo keeps its id, so that its corrections are recorded only once. */
static int choose_id(struct undoing *u, const char *home, const char *what, struct fault *f)
{
	struct activity earlier = { home, .is_offline = true, .ignores_undos = true };
	uint8_t id[EVENT_ID_SIZE];
	random_event_id(clock_now_ms(), id);
	hex_write(u->id, id, EVENT_ID_SIZE);
	const int rc = activity_find(&earlier, ACTIONS_UNDOING, what, 1, f);
	if (earlier.count && earlier.at->is_pending)
		snprintf(u->id, sizeof u->id, "%s", earlier.at->id);
	activity_clear(&earlier);
	return rc;
}

/* The id has the time and version of the undo's id, then a hash of that id and the target's. */
static void derive_correction_id(const struct undoing *u, const uint8_t target[EVENT_ID_SIZE],
				 uint8_t id[EVENT_ID_SIZE])
{
	enum { KEPT_BYTES = 7 };
	uint8_t both[2 * EVENT_ID_SIZE] = { 0 };
	struct hash h;
	hex_read(both, EVENT_ID_SIZE, u->id);
	memcpy(both + EVENT_ID_SIZE, target, EVENT_ID_SIZE);
	hash_bytes(both, sizeof both, &h);
	memcpy(id, both, KEPT_BYTES);
	memcpy(id + KEPT_BYTES, h.b, EVENT_ID_SIZE - KEPT_BYTES);
}

/* All versions of an event are withdrawn together. Otherwise, to undo or restore the edit that has
 * copied it would bring one of them back. */
static int correct_versions(struct undoing *u, struct fault *f)
{
	int rc = buffer_check(&u->versions, FAULT_WORDS("the list"), f);
	const size_t size = u->is_standing ? u->versions.used : 0;
	for (size_t at = 0; rc == 0 && at < size; at += EVENT_ID_SIZE) {
		const uint8_t *target = u->versions.data + at;
		uint8_t id[EVENT_ID_SIZE];
		derive_correction_id(u, target, id);
		rc = correction_add(&u->batch, (struct correction){ target, .id = id }, f);
	}
	buffer_reset(&u->versions);
	u->is_standing = false;
	return rc;
}

/* Returns 1 for a correction whose target is undone with it: to withdraw it would revive that
 * target. A copy cannot come back, because all its versions are withdrawn. */
static int corrects_within(struct undoing *u, const Trac__Event *e, struct fault *f)
{
	char id[2 * EVENT_ID_SIZE + 1], entry[REFERENCE_MAX];
	if (e->body_case != TRAC__EVENT__BODY_CORRECTED || e->corrected->target.len != EVENT_ID_SIZE
	    || (correction_copy(e) && event_id_is_of_copy(e->corrected->target.data)))
		return 0;
	hex_write(id, e->corrected->target.data, EVENT_ID_SIZE);
	const int found = given_id_find(&u->batch, id, entry, f);
	return found <= 0 ? found : activity_has_reference(u->undone, entry);
}

/* Events without an action are described by their first device. */
static void summarise(struct undoing *u, const char *device)
{
	const size_t used = strlen(u->summary);
	if (device && u->devices++ < 2)
		snprintf(u->summary + used, sizeof u->summary - used, "%s", used ? "…" : device);
}

static int correct(void *ctx, const struct life *of, const struct life_line *line, struct fault *f)
{
	struct undoing *u = ctx;
	const ProtobufCBinaryData *target = &line->input->event->id;
	if (u->batch.options.is_dry_run && u->batch.result.acknowledged)
		return -1; /* One full batch is enough for a preview. */
	if (target->len != EVENT_ID_SIZE || !kind_by_tag(line->input->event->body_case))
		return 0;
	const int is_kept = corrects_within(u, line->input->event, f);
	if (is_kept)
		return is_kept < 0 ? -1 : 0;
	if (u->versions.used && !event_id_is_copy(target->data, u->versions.data)
	    && correct_versions(u, f) < 0)
		return -1;
	write_bytes(&u->versions, target->data, EVENT_ID_SIZE);
	u->is_standing |= line_stands(line);
	if (!*u->undone->id && line_stands(line))
		summarise(u, activity_device_name(of, line));
	return batch_cite(&u->batch, line->input, f);
}

static int send_corrections(struct undoing *u, const char *home, struct fault *f)
{
	if (u->batch.options.is_dry_run) {
		const int rc = activity_each_event(home, u->undone, correct, u, f);
		if (rc < 0 && u->batch.result.acknowledged)
			return 0;
		return rc < 0 || correct_versions(u, f) < 0 ? -1 : batch_send(&u->batch, f);
	}
	activity_commit_begin(&u->commit, &u->batch);
	const bool is_sent = activity_each_event(home, u->undone, correct, u, f) == 0
			     && correct_versions(u, f) == 0 && batch_send(&u->batch, f) == 0;
	activity_commit_end(&u->commit);
	return is_sent ? 0 : -1;
}

/* Appends the id or the references. A single event is followed by the rest of its action. */
static int widen(const char *home, const char *what, struct buffer *out, struct fault *f)
{
	const char *slash = strchr(what, '/');
	char reference[REFERENCE_MAX];
	struct target t;
	write_format(out, "%s", what);
	if (!slash || strpbrk(slash, ",-") || strlen(what) >= sizeof reference)
		return 0;
	int rc = target_open(&t, home, f);
	snprintf(t.reference, sizeof t.reference, "%s", what);
	if (rc == 0)
		rc = target_read(&t, f);
	for (unsigned i = 0; rc == 0 && t.life && line_stands(t.line) && i < t.life->line_count;
	     i++) {
		const struct life_line *other = &t.life->line[i];
		if (move_is_companion(t.line, other))
			write_format(out, ",%s",
				     bundle_reference(view_entry(&t.query.view, other), reference));
	}
	target_close(&t);
	return rc;
}

int withdraw_events(const char *home, const char *worker, const char *what, bool is_dry_run,
		    json_t *effects, struct fault *f)
{
	struct undoing *u = calloc(1, sizeof *u);
	struct activity found = { .home = home };
	struct buffer events = { .max = ACTIVITY_BYTES_MAX };
	buffer_init(&u->versions, ACTIVITY_BYTES_MAX);
	u->commit.entry = (struct activity_entry){ ACTION_UNDO, u->id, .worker = worker,
						   .subject = what, .summary = u->summary };
	int rc = batch_open(&u->batch, home, f) < 0 || choose_id(u, home, what, f) < 0
				 || (!is_dry_run && follow_ups_finish(home, f) < 0)
				 || widen(home, what, &events, f) < 0
			 ? -1
			 : activity_open(&found, text_end(&events), f);
	u->undone = found.at;
	consent_set_options(&u->batch, &(struct consent){ 0 }, is_dry_run);
	if (rc == 0 && found.at->is_pending)
		rc = fault_set(f, FAULT_UNAVAILABLE,
			       "tracd did not report what this action has "
			       "recorded, so nothing was undone. Try again");
	if (rc == 0)
		rc = send_corrections(u, home, f);
	const int count = rc < 0 ? -1 : (int)u->batch.result.recorded;
	json_array_extend(effects, u->batch.result.effects);
	buffer_clear(&events);
	buffer_clear(&u->versions);
	activity_clear(&found);
	batch_close(&u->batch);
	free(u);
	return count;
}

int correction_withdraw(const char *home, const char *worker, const char *what, bool is_dry_run,
			json_t *effects, struct fault *f)
{
	const int count = withdraw_events(home, worker, what, is_dry_run, effects, f);
	return count < 0 || (!is_dry_run && follow_ups_finish(home, f) < 0) ? -1 : count;
}
