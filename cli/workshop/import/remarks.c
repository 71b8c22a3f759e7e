/* Stores the answer about the remark of a wiping tool, and applies it to equal remarks. */
#include "cli/workshop/import/remarks.h"

#include <string.h>

#include "cli/core/contacts/contacts.h"
#include "cli/core/output/text.h"
#include "store/private/saved_answers.h"

/* --- the question --- */

int remark_refuse(const struct report_wipe *e, struct fault *f)
{
	fault_set(f, FAULT_INPUT,
		  "the report states a success, with the remark \"%s\". Decide whether the disk "
		  "counts as erased",
		  e->remark);
	return fault_add_cause(f, CAUSE_ONLY_REMARK);
}

void remark_describe(const struct report_wipe *e, const struct fault *why, struct fault *out)
{
	if (why->about.causes & CAUSE_ONLY_REMARK)
		fault_set(out, FAULT_INPUT, "success with a remark");
	else
		fault_set(out, FAULT_INPUT, "success with a remark, \"%s\"", e->remark);
	fault_add_cause(out, CAUSE_OPEN_REMARK);
}

bool remark_is_asked(const struct waiting_item *item)
{
	return item->about.causes & CAUSE_OPEN_REMARK;
}

bool remark_is_only_question(const struct waiting_item *item)
{
	return item->about.causes & CAUSE_ONLY_REMARK;
}

/* --- the answer --- */

int remark_save_answer(const struct import *i, const struct report_wipe *e,
		       const uint8_t id[EVENT_ID_SIZE], struct fault *f)
{
	char key[2 * HASH_SIZE + 1], value[2 * EVENT_ID_SIZE + 1];
	hex_write(key, e->remark_hash.b, HASH_SIZE);
	hex_write(value, id, EVENT_ID_SIZE);
	return answer_save(i->c->home, SAVED_REMARK, key, value, f);
}

/* Returns 1 and the id of the event that is the answer, 0 if there is none, or -1. */
static int recall_answer(const struct import *i, const struct report_wipe *e,
			 uint8_t id[EVENT_ID_SIZE], struct fault *f)
{
	char key[2 * HASH_SIZE + 1];
	struct buffer value = { .max = FOUND_TEXT };
	hex_write(key, e->remark_hash.b, HASH_SIZE);
	int rc = answer_recall(i->c->home, SAVED_REMARK, key, &value, f);
	if (rc >= 0)
		rc = value.used && hex_read(id, EVENT_ID_SIZE, text_end(&value)) == 0;
	buffer_clear(&value);
	return rc;
}

bool remark_has_answer(const struct import *i, const struct report_wipe *e)
{
	uint8_t id[EVENT_ID_SIZE];
	struct fault ignored;
	return recall_answer(i, e, id, &ignored) > 0;
}

int remarks_apply_answers(struct import *i, struct report *report, struct fault *f)
{
	for (unsigned k = 0; k < report->wipe_count; k++) {
		struct report_wipe *e = &report->wipe[k];
		Trac__Outcome result = TRAC__OUTCOME__OUTCOME_UNSPECIFIED;
		uint8_t id[EVENT_ID_SIZE];
		const int found = e->is_remark_open ? recall_answer(i, e, id, f) : 0;
		if (found < 0 || (found && wipe_read_result(i, id, &result, f) < 0))
			return -1;
		if (result)
			wipe_decide_remark(e, result);
	}
	return 0;
}

/* --- the other items with that remark --- */

static bool has_remark(const struct report *report, const struct hash *remark)
{
	for (unsigned k = 0; k < report->wipe_count; k++) {
		if (hash_equal(&report->wipe[k].remark_hash, remark))
			return true;
	}
	return false;
}

static int count_asked(const struct waiting *r)
{
	int count = 0;
	for (const struct waiting_item *item = r->item; item < r->item + r->count; item++)
		count += item->state == ITEM_WAITS && remark_is_asked(item);
	return count;
}

int remark_record_waiting(struct import *i, const struct report_wipe *answered, bool repeats_undone,
			  struct fault *f)
{
	const int waiting = count_asked(&i->review);
	int rc = 0;
	for (unsigned n = 0; rc == 0 && n < i->review.count; n++) {
		const struct waiting_item *item = &i->review.item[n];
		struct import_file file;
		struct fault gone;
		if (item->state != ITEM_WAITS || !remark_is_asked(item)
		    || (waiting_is_back(item) && !repeats_undone))
			continue;
		i->repeats_undone = waiting_is_back(item);
		if (waiting_file_open(i, item, &file, &gone) == 0 && file.good
		    && has_remark(&file.found, &answered->remark_hash))
			rc = erasures_record(i, &file, f);
		import_file_clear(&file);
	}
	i->repeats_undone = false;
	const int settled = waiting - count_asked(&i->review);
	if (rc < 0)
		return -1;
	return settled > 0 ? settled : 0;
}
