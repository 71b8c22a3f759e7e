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

/* --- the note and the shelf, which belong to the arrival --- */

/* Only a changed note is stored, so that one that was removed or erased does not return. */
static bool has_new_note(const struct row_plan *p)
{
	return !p->is_undone && changes_has(p, ROW_ARRIVAL, "note");
}

static bool has_new_shelf(const struct register_import *r, const struct row_plan *p)
{
	if (p->fate != COUNT_IN_STOCK || p->is_undone || !changes_has(p, ROW_ARRIVAL, "shelf"))
		return false;
	/* The first import of this version must not undo a move that was recorded since. */
	return p->has_earlier || !p->life
	       || placements_get(r->db, p->row->key, &(struct placement){}, &(struct fault){}) == 0;
}

static struct placement make_placement(const struct register_row *row)
{
	const char *shelf = fields_text(&row->cells, "shelf");
	const size_t size = character_boundary(shelf, strnlen(shelf, SHELF_NAME_MAX));
	struct placement placed = {};
	snprintf(placed.device, sizeof placed.device, "%s", row->key);
	snprintf(placed.shelf, sizeof placed.shelf, "%.*s", (int)size, shelf);
	return placed;
}

/* A changed cell of a recorded arrival has no event. It is stored with the hashes of its row. */
static int store_changed_cells(struct private_db *db, const struct register_row *row,
			       struct fault *f)
{
	const struct placement placed = make_placement(row);
	const int64_t now_ms = clock_now_ms();
	char today[TIME_TEXT];
	for (unsigned i = 0; row->has_new_note && i < row->notes.count; i++) {
		date_text(now_ms, clock_zone(now_ms), false, today);
		if (notes_import(db,
				 (struct note_row){ 0, today, row->key, row->notes.at[i].value }, f)
		    < 0)
			return -1;
	}
	if (!row->has_new_shelf)
		return 0;
	return placements_remove(db, row->arrival, f) < 0
		       ? -1
		       : placements_add(db, row->arrival, &placed, f);
}

static int store_changes(struct register_import *r, struct fault *f)
{
	for (; r->row + r->flushed <= r->newest; r->flushed++) {
		const struct register_row *row = &r->row[r->flushed];
		if (!row->is_refused && store_changed_cells(r->db, row, f) < 0)
			return -1;
	}
	return changes_store(r, f);
}

/* --- events --- */

static int add_new(struct register_import *r, const struct row_plan *p, const struct row_step *s,
		   struct fault *f)
{
	const struct placement placed = make_placement(p->row);
	struct action a = { FROM_EVENT, .line = p->row->line };
	memcpy(a.id, s->id, EVENT_ID_SIZE);
	int rc = row_step_copy_stated(s, &a.fields, f) < 0 ? -1 : event_take_noon(&a.fields, f);
	if (rc == 0 && s == &p->step[ROW_ARRIVAL]) {
		a.placement = has_new_shelf(r, p) ? &placed : NULL;
		rc = has_new_note(p) ? fields_copy(&a.fields, &p->row->notes, f) : 0;
	}
	if (rc == 0)
		rc = batch_add_action(r->batch, &a, f);
	action_clear(&a);
	return rc;
}

static int record_step(struct register_import *r, const struct row_plan *p,
		       const struct row_step *s, struct fault *f)
{
	uint8_t id[EVENT_ID_SIZE];
	if ((s->is_new && add_new(r, p, s, f) < 0)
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
	return correction_add(r->batch,
			      (struct correction){ line_id(s->old), s->is_new ? s->id : NULL, id,
						   .line = p->row->line },
			      f);
}

static int add_further(struct batch *b, const struct fields *link, unsigned line, struct fault *f)
{
	struct action a = { FROM_EVENT, .fields = *link, .line = line };
	return made_id_add_fields(b->id_name, link, &a.made, f) < 0 ? -1
								    : batch_add_action(b, &a, f);
}

int register_flush(struct register_import *r, struct fault *f)
{
	if (batch_send(r->batch, f) < 0)
		return -1;
	if (r->batch->options.is_dry_run) {
		buffer_reset(&r->cells.unsaved);
		return 0;
	}
	if (r->corrected.used && requests_follow_names(r->home, &r->corrected, f) < 0)
		return -1;
	buffer_reset(&r->corrected);
	if (!r->cells.unsaved.used)
		return 0;
	return private_begin(r->db, f) < 0 ? -1 : private_end(r->db, store_changes(r, f), f);
}

int row_plan_record(struct register_import *r, const struct row_plan *p, struct fault *f)
{
	/* A dry run has not edited the number, so the row would seem to be of another device. */
	if (p->row->is_renumbered)
		return 0;
	/* One request holds a whole row, so that no replacement counts without its correction. */
	int rc = r->cells.unsaved.used > UNSAVED_MAX
			 ? register_flush(r, f)
			 : batch_reserve(r->batch, 2 * ROW_STEPS + ROW_FACTS + 6, f);
	r->newest = p->row;
	r->copies.line = p->row->line;
	for (unsigned k = 0; rc == 0 && k < sizeof p->links / sizeof *p->links; k++)
		rc = p->links[k].count ? add_further(r->batch, &p->links[k], p->row->line, f) : 0;
	if (rc == 0)
		rc = record_step(r, p, &p->comeback, f);
	if (rc == 0)
		rc = record_step(r, p, &p->naming, f);
	for (unsigned k = 0; rc == 0 && k < ROW_STEPS; k++) {
		for (unsigned i = 0; rc == 0 && k == ROW_DECLARATION && i < ROW_FACTS; i++)
			rc = p->fact[i].count ? add_further(r->batch, &p->fact[i], p->row->line, f)
					      : 0;
		if (rc == 0)
			rc = record_step(r, p, &p->step[k], f);
	}
	p->row->has_new_note = !p->step[ROW_ARRIVAL].is_new && has_new_note(p);
	p->row->has_new_shelf = !p->step[ROW_ARRIVAL].is_new && has_new_shelf(r, p);
	changes_queue(r, p);
	return rc;
}
