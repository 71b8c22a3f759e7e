/* The actions that are not recorded from a form (imports, answers to their questions, and undos),
 * and the events that depend on an action. */
#ifndef TRAC_ACTIONS_HISTORY_H
#define TRAC_ACTIONS_HISTORY_H

#include "cli/core/actions/acts.h"

/* Sets the name under which this process adds imports. It is borrowed, and "" at a terminal. */
void history_set_worker(const char *name);
/* Stores the import as a pending action, with the events that the batch is about to send, so that
 * it is in the history even if this process is killed (act_commit.h). */
void history_stage_import(struct batch *b, const char *path, bool has_more);
/* Adds the new entries of the batch, if it has any, as one action. `path` is the first file that
 * was read. All answers of one process form one action. A failure is only a notice, because
 * the events are recorded anyway. */
void history_add_batch(const struct batch *b, const char *kind, const char *path, bool has_more);
/* Finds the id of a recent import by its entries. Returns false if there is none. */
bool history_find_import(const char *home, const char *entries, char id[2 * EVENT_ID_SIZE + 1]);

/* Follows an undo, or the undo of an undo, to the action that it concerns, and adds that to
 * `origin`. For an undo of single entries, that is the first undo. Returns true if the subject of
 * `undo` counts again. */
bool history_find_origin(const struct act_done *undo, struct acts *origin);
/* Appends the sentence of an import, an answer or an undo. */
void history_say(const struct acts *all, const struct act_done *one, struct people *book,
		 bool french, struct buffer *out);

/* Visits the valid events that follow those of an action on the same device or disk. `what` is the
 * id of the action, or a list of entries. */
typedef void later_visit(void *ctx, const struct view *v, const char *device,
			 const struct life_line *line);
int history_each_later(const char *home, const char *what, later_visit *visit, void *ctx,
		       struct fault *f);

#endif
