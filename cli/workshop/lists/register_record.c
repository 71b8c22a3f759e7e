/* Records what the plan of a row has decided. All edits go through the module `corrections`. */
#include <string.h>

#include "cli/core/activity/activity.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/text.h"
#include "cli/workshop/lists/register.h"
#include "proto/base/character.h"
#include "store/private/placements.h"

/* The hashes of this many bytes are stored together, which are those of some thousand rows. */
#define UNSAVED_MAX ((size_t)512 * 1024)

int row_renumber(struct register_import *r, const struct register_row *row, struct fault *f)
{
	const char *imei = fields_value(&row->cells, "imei"),
		   *serial = fields_value(&row->cells, "serial");
	struct correction_result result;
	struct fields changes = { 0 };
	const struct correction_request q = {
		.by = { r->home, r->batch->member, r->plan->request->french, .thing = "device" },
		.worker = "",
		.target = row->former ? row->former : row->key,
		.changes = &changes,
		.consent.confirmed = r->batch->options.confirmed,
	};
	int rc = fields_say(&changes, f, imei ? "imei" : "serial",
			    !row->former ? NULL
			    : imei       ? imei
					 : serial,
			    "maker", serial ? fields_value(&row->cells, "maker") : NULL, NULL);
	if (rc == 0) {
		rc = correction_edit(&q, &result, f);
		r->plan->count.renumbering += result.recorded;
		correction_clear(&result);
	}
	fields_clear(&changes);
	if (rc < 0)
		reject_place(r->plan, row->line, f);
	return rc;
}

static int add_new(struct batch *b, const struct row_step *s, unsigned line, struct fault *f)
{
	struct defaults d = { .commune = b->commune, .now_ms = clock_now_ms() };
	struct fields event = { 0 };
	memcpy(d.id, s->id, EVENT_ID_SIZE);
	const int rc = row_step_copy_stated(s, &event, f) < 0 || event_take_noon(&event, f) < 0
			       ? -1
			       : batch_add(b, &event, &d, line, f);
	fields_clear(&event);
	return rc;
}

static int record_step(struct register_import *r, const struct row_step *s, unsigned line,
		       struct fault *f)
{
	uint8_t id[EVENT_ID_SIZE];
	if ((s->is_new && add_new(r->batch, s, line, f) < 0)
	    || (s->old && batch_cite(r->batch, s->old->input, f) < 0))
		return -1;
	if (!s->old)
		return 0;
	if (s->changes.count) {
		write_bytes(&r->corrected, line_id(s->old), EVENT_ID_SIZE);
		return copies_add(&r->copies, s->old->input->event,
				  &(struct amendment){ .changes = &s->changes }, f);
	}
	random_event_id(clock_now_ms(), id);
	step_mark(id, ROW_CORRECTION);
	return correction_add(r->batch, id, line_id(s->old), s->is_new ? s->id : NULL, f);
}

static int add_further(struct batch *b, const struct fields *link, unsigned line, struct fault *f)
{
	struct defaults d = { .commune = b->commune, .now_ms = clock_now_ms() };
	struct made_id id = { 0 };
	return made_id_add_fields(b->id_name, link, &id, f) < 0
		       ? -1
		       : batch_add_made(b, link, &d, &id, line, f);
}

/* The shelf belongs to the arrival, so it is undone with the import. The queue has the id first. */
static void queue_shelf(struct register_import *r, const struct row_plan *p)
{
	const char *shelf = fields_value(&p->row->cells, "shelf");
	struct placement placed = { 0 };
	if (p->fate != COUNT_IN_STOCK || p->is_undone || !changes_has(p, ROW_ARRIVAL, "shelf"))
		return;
	/* The first import of this version must not undo a move that was recorded since. */
	if (!p->has_earlier && p->life
	    && placements_get(r->db, p->row->key, &placed, &(struct fault){ 0 }) != 0)
		return;
	const size_t size = shelf ? character_boundary(shelf, strnlen(shelf, SHELF_NAME_MAX)) : 0;
	snprintf(placed.device, sizeof placed.device, "%s", p->row->key);
	snprintf(placed.shelf, sizeof placed.shelf, "%.*s", (int)size, shelf ? shelf : "");
	write_bytes(&r->shelves, p->row->arrival, EVENT_ID_SIZE);
	write_bytes(&r->shelves, &placed, sizeof placed);
}

void row_forget_queued(struct register_import *r, const struct register_row *row)
{
	const size_t size = EVENT_ID_SIZE + sizeof(struct placement);
	changes_forget(r, row);
	for (size_t at = 0; at < r->shelves.used; at += size) {
		uint8_t *entry = r->shelves.data + at;
		if (memcmp(entry, row->arrival, EVENT_ID_SIZE) != 0)
			continue;
		r->shelves.used -= size;
		memmove(entry, entry + size, r->shelves.used - at);
		return;
	}
}

static int store_shelves(struct register_import *r, struct fault *f)
{
	struct placement placed;
	int rc = buffer_check(&r->shelves, FAULT_WORDS("the list"), f);
	for (size_t at = 0; rc == 0 && at < r->shelves.used; at += EVENT_ID_SIZE + sizeof placed) {
		memcpy(&placed, r->shelves.data + at + EVENT_ID_SIZE, sizeof placed);
		rc = placements_remove(r->db, r->shelves.data + at, f) < 0
			     ? -1
			     : placements_add(r->db, r->shelves.data + at, &placed, f);
	}
	buffer_reset(&r->shelves);
	return rc;
}

int register_flush(struct register_import *r, struct fault *f)
{
	if (batch_send(r->batch, f) < 0
	    || (r->corrected.used && requests_follow_names(r->home, &r->corrected, f) < 0))
		return -1;
	buffer_reset(&r->corrected);
	if (!r->cells.unsaved.used)
		return 0;
	return private_begin(r->db, f) < 0
		       ? -1
		       : private_end(r->db, store_shelves(r, f) < 0 ? -1 : changes_store(r, f), f);
}

int row_plan_record(struct register_import *r, const struct row_plan *p, struct fault *f)
{
	/* One request holds a whole row, so that no replacement counts without its correction. */
	int rc = r->cells.unsaved.used > UNSAVED_MAX
			 ? register_flush(r, f)
			 : batch_reserve(r->batch, 2 * ROW_STEPS + ROW_FACTS + 6, f);
	r->newest = p->row;
	r->batch->line = p->row->line;
	for (unsigned k = 0; rc == 0 && k < sizeof p->links / sizeof *p->links; k++)
		rc = p->links[k].count ? add_further(r->batch, &p->links[k], p->row->line, f) : 0;
	if (rc == 0)
		rc = record_step(r, &p->comeback, p->row->line, f);
	if (rc == 0)
		rc = record_step(r, &p->naming, p->row->line, f);
	for (unsigned k = 0; rc == 0 && k < ROW_STEPS; k++) {
		for (unsigned i = 0; rc == 0 && k == ROW_DECLARATION && i < ROW_FACTS; i++)
			rc = p->fact[i].count ? add_further(r->batch, &p->fact[i], p->row->line, f)
					      : 0;
		if (rc == 0)
			rc = record_step(r, &p->step[k], p->row->line, f);
	}
	r->batch->line = 0;
	queue_shelf(r, p);
	changes_queue(r, p);
	return rc;
}
