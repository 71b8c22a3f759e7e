/* Checks an undo against the edits of serial numbers, and moves their notes. */
#include "cli/core/actions/edit_undo.h"

#include <stdio.h>
#include <string.h>

#include "cli/core/actions/edit.h"
#include "cli/core/actions/edit_copy.h"
#include "cli/core/provenance/provenance.h"
#include "cli/core/recording/recording.h"
#include "proto/device/device.h"
#include "proto/event/check.h"
#include "proto/event/id.h"

#define EDITS_AT_ONCE 500

struct edit_state {
	const struct act_done *edit;
	bool has_copy, has_lost_copy;
};

static int note_edit_state(void *ctx, const struct life *of, const struct life_line *line,
			   struct fault *f)
{
	struct edit_state *s = ctx;
	const Trac__Event *e = line->input->event;
	(void)of, (void)f;
	s->has_copy |= correction_copy(e) && line_stands(line);
	s->has_lost_copy |= !line_stands(line) && e->id.len == EVENT_ID_SIZE
			    && event_id_is_of_copy(e->id.data)
			    && act_has_event(s->edit->events, e->id.data);
	return 0;
}

/* To undo an edit restores the originals of its copies, which is wrong for a copy that was itself
 * undone or edited since. */
static int check_edit(const char *home, const struct act_done *one, struct fault *f)
{
	struct edit_state s = { .edit = one };
	if (strcmp(one->kind, ACT_EDIT) != 0)
		return 0;
	if (act_each_event(home, one, note_edit_state, &s, f) < 0)
		return -1;
	if (s.has_copy && s.has_lost_copy)
		return fault_set(
			f, FAULT_INPUT,
			"this edit cannot be undone, because one of its "
			"events was undone or edited since. Edit the device again instead");
	return 0;
}

struct later_edits {
	struct acts edits;
	int64_t after;
};

/* Returns the identifier from which the edit has moved events away, or NULL. */
static const char *find_freed_number(const struct act_done *edit)
{
	const char *number = strchr(edit->what, '=');
	return number && !edit->undone_by && strstr(edit->answers, EDIT_EVENTS_MOVED) ? number + 1
										      : NULL;
}

static int refuse_freed(void *ctx, const struct life *of, const struct life_line *line,
			struct fault *f)
{
	const struct later_edits *later = ctx;
	(void)line;
	for (unsigned i = 0; of && i < later->edits.count; i++) {
		const char *number = find_freed_number(&later->edits.at[i]);
		if (number && later->edits.at[i].seq > later->after && life_is_meant(of, number))
			return fault_set(f, FAULT_INPUT,
					 "this action cannot be restored, because "
					 "the number %s was corrected since. Record the action "
					 "again",
					 quote_text(number).text);
	}
	return 0;
}

/* An edit moves only the events that stand. One that is restored later would count for the device
 * that really has the old number. */
static int check_restore(const char *home, const struct act_done *one, struct fault *f)
{
	struct later_edits later = { .edits = { .home = home }, .after = one->seq };
	struct acts *edits = &later.edits;
	if (strcmp(one->kind, ACT_UNDO) != 0)
		return 0;
	int rc = acts_find(edits, ACTIONS_OF_KIND, ACT_EDIT, EDITS_AT_ONCE, f);
	for (unsigned read = EDITS_AT_ONCE;
	     rc == 0 && edits->count == read && edits->at[read - 1].seq > one->seq;
	     read += EDITS_AT_ONCE)
		rc = acts_find_more(edits, EDITS_AT_ONCE, f);
	if (rc == 0 && edits->count && edits->at->seq > one->seq)
		rc = act_each_event(home, one, refuse_freed, &later, f);
	acts_clear(edits);
	return rc;
}

int edit_check_undo(const char *home, const struct act_done *one, struct fault *f)
{
	return check_edit(home, one, f) < 0 ? -1 : check_restore(home, one, f);
}

static int move_notes(const char *home, const char *answers, bool is_undone, struct fault *f)
{
	char old[TEXT_MAX + 1];
	const char *pair = strstr(answers, EDIT_NOTES_MOVED);
	const char *arrow = pair ? strstr(pair, EDIT_BECOMES) : NULL;
	if (!arrow)
		return 0;
	pair += strlen(EDIT_NOTES_MOVED);
	snprintf(old, sizeof old, "%.*s", (int)(arrow - pair), pair);
	const char *now = arrow + strlen(EDIT_BECOMES);
	return device_move_notes(home, is_undone ? now : old, is_undone ? old : now, f);
}

int edit_follow_undo(const char *home, const struct act_done *one, bool is_undone, struct fault *f)
{
	struct acts subject = { .home = home };
	if (!strcmp(one->kind, ACT_EDIT))
		return move_notes(home, one->answers, is_undone, f);
	if (strcmp(one->kind, ACT_UNDO) != 0)
		return 0;
	int rc = acts_find(&subject, ACTIONS_WITH_ID, one->what, 1, f);
	if (rc == 0 && subject.count)
		rc = edit_follow_undo(home, subject.at, !is_undone, f);
	acts_clear(&subject);
	return rc;
}
