/*
 * Wipes that a tool reports as successful, with a remark. Only a person can judge whether the
 * remark means that data remain, so such a wipe waits in the review list, and no event states it.
 *
 * The answer is the result of the wipe that the person has accepted. It applies to all wipes with
 * an equal remark, until that event is undone or edited.
 */
#ifndef TRAC_IMPORT_REMARKS_H
#define TRAC_IMPORT_REMARKS_H

#include "cli/workshop/import/machine_import.h"

/* Sets the reason of an item that waits only for this answer. Returns -1. */
int remark_refuse(const struct report_wipe *e, struct fault *f);

/* Describes a wipe whose remark is open, for its item. `why` is the reason for which it waits. */
void remark_describe(const struct report_wipe *e, const struct fault *why, struct fault *out);
/* Returns true if remark_describe() has described the item. */
bool remark_is_asked(const struct waiting_item *item);
/* Returns true if the item waits for nothing else. */
bool remark_is_only_question(const struct waiting_item *item);

/* Makes the event with that id the answer for the remark of the wipe. */
int remark_save_answer(const struct import *i, const struct report_wipe *e,
		       const uint8_t id[EVENT_ID_SIZE], struct fault *f);
/* Returns true if an answer was ever saved. This needs no tracd. */
bool remark_has_answer(const struct import *i, const struct report_wipe *e);
/* Gives the wipes of the report the results that a person has chosen for their remarks. */
int remarks_apply_answers(struct import *i, struct report *report, struct fault *f);
/* Imports the waiting reports again that have the remark of the answered wipe. Items whose event
 * was undone are included only with `repeats_undone`. Returns the number of settled items, or
 * -1. */
int remark_record_waiting(struct import *i, const struct report_wipe *answered, bool repeats_undone,
			  struct fault *f);

#endif
