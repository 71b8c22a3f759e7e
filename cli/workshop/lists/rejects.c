/* Rows that cannot be recorded wait in the review list, each with its reason and what it says. */
#include <stdlib.h>
#include <string.h>

#include "cli/core/actions/actions.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/text.h"
#include "cli/workshop/lists/internal.h"

const char *plan_name(const struct list_plan *i)
{
	const char *path = i->request->path, *slash = strrchr(path, '/');
	return safe(i->request->name_in_folder ? i->request->name_in_folder
		    : slash ? slash + 1 : path);
}

void reject_place(const struct list_plan *i, unsigned line, struct fault *why)
{
	if (i->list.tabs > 1)
		fault_prefix(why, "sheet \"%.60s\", row %u", list_tab(&i->list, line)->sheet->name,
			     list_row_number(&i->list, line));
	else if (i->list.source.workbook)
		fault_prefix(why, "row %u", list_row_number(&i->list, line));
	else
		fault_prefix(why, "line %u", list_row_number(&i->list, line));
}

void reject_show(const struct list_plan *i, unsigned number, unsigned line, const struct fault *why)
{
	char words[FAULT_TEXT_MAX];
	struct fault placed = *why;
	if (number > ROWS_SHOWN_MAX || i->request->wants_result || i->request->name_in_folder)
		return;
	reject_place(i, line, &placed);
	/* on a terminal a bar of progress may stand there */
	observer_clear_status();
	observer_notice("%s%s%s\n", plan_name(i), _(": "),
			safe_sentence(lang_fault(&placed, words)));
}

void reject_row(struct list_plan *i, const struct fields *l, const struct fault *why)
{
	const char *maker = fields_value(l, "maker"), *serial = fields_value(l, "serial");
	const bool is_signed = !i->request->is_dry_run
			       && action_sign_failure(i->request->home, l, &(struct fault){ 0 })
					  > 0;
	if (i->batch->queue && i->batch->options.keeps_order)
		waiting_hold_row(l, i->batch);
	if (!i->count.bad++) {
		i->reject.first = *why;
		reject_place(i, i->list.line, &i->reject.first);
	}
	if (i->count.bad > ROWS_WAIT_MAX)
		return;
	struct bad_row *row = &i->reject.wait[i->count.bad - 1];
	*row = (struct bad_row){ .line = i->list.line, .why = *why, .row = fields_row(l) };
	if (is_signed)
		fault_add_cause(&row->why, CAUSE_FAILED_WIPE);
	/* "HP 5CG8123ABC", or the first value that is there */
	if (fields_value(l, "imei"))
		serial = fields_value(l, "imei");
	if (!serial && !maker && l->count)
		serial = l->at[0].value;
	snprintf(row->what, sizeof row->what, "%.40s%s%.50s", maker ? maker : "",
		 maker && serial ? " " : "", serial ? serial : "");
	hash_bytes(i->list.csv.text, i->list.csv.used, &row->hash);
	/* The devices of one row wait separately. */
	row->hash.b[0] ^= (uint8_t)(i->list.parts.next > 1 ? i->list.parts.next : 0);
}

static unsigned noted(const struct list_plan *i)
{
	return i->count.bad < ROWS_WAIT_MAX ? i->count.bad : ROWS_WAIT_MAX;
}

void bad_row_old_hash(const struct list_plan *i, const struct bad_row *row, struct hash *out)
{
	char path[PATH_MAX];
	json_t *cells = row->row ? json_loads(row->row, 0, NULL) : NULL;
	/* The rows that older versions kept had no notes. */
	char *plain = json_object_del(cells, FIELD_REMARK) == 0 ? json_dumps(cells, JSON_COMPACT)
								: NULL;
	const char *text = plain ? plain : row->row && strcmp(row->row, "{}") ? row->row
		: realpath(i->request->path, path) ? path : i->request->path;
	hash_bytes(text, strlen(text), out);
	json_decref(cells);
	free(plain);
}

static int keep(struct list_plan *i, struct waiting *r, const struct bad_row *row)
{
	char path[PATH_MAX];
	struct waiting_item like = {
		.line = list_row_number(&i->list, row->line),
		.file = realpath(i->request->path, path) ? path : (char *)i->request->path,
		.format = (char *)"list",
		.what = (char *)row->what,
		.why = (char *)row->why.text,
		.why_parts = (char *)row->why.parts,
		.about = row->why.about,
		.row = row->row,
		.at_ms = clock_now_ms(),
	};
	/* a row is known by its cells and its line, so that it is listed once, however the file is
	 * called and however long it has grown. What an older version listed for the same reason
	 * keeps its key */
	bad_row_old_hash(i, row, &like.hash);
	const struct waiting_item *item = waiting_find(r, &like.hash, like.line);
	if (row->line && !(item && strstr(item->why, row->why.text)))
		like.hash = row->hash;
	item = waiting_add(r, &like);
	i->count.waiting += item && item->state == ITEM_WAITS;
	return item ? 0 : -1;
}

int bad_rows_keep(struct list_plan *i, struct fault *f)
{
	struct waiting *r = i->request->review;
	/* the import of a folder has opened it */
	int rc = !i->request->name_in_folder && !r->home
			 ? waiting_open(r, i->request->home, f)
			 : 0;
	for (unsigned k = 0; rc == 0 && k < noted(i); k++)
		rc = keep(i, r, &i->reject.wait[k]);
	if (rc == 0 && i->count.bad > ROWS_WAIT_MAX) {
		struct fault all = i->reject.first;
		fault_prefix(&all, "%u more rows were rejected. Correct the list and import it "
				   "again. The first error is",
			     i->count.bad - ROWS_WAIT_MAX);
		rc = keep(i, r, &(struct bad_row){ .why = all });
		i->count.waiting += i->count.bad - ROWS_WAIT_MAX - 1;
	}
	return rc == 0 ? waiting_save(r, f) : rc;
}

void bad_rows_clear(struct list_plan *i)
{
	for (unsigned k = 0; k < noted(i); k++)
		free(i->reject.wait[k].row);
}
