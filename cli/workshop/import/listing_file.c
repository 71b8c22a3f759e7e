/* Opens a list, given alone or found in a folder, and records it as a list or as a register. */
#include "cli/workshop/import/listing.h"

#include <stdlib.h>
#include <string.h>

#include "cli/workshop/files/cell.h"
#include "cli/workshop/import/listing_dates.h"

/* --- a list that waits as a whole --- */

static struct waiting_item *whole_list(const struct waiting *r, const char *path)
{
	for (unsigned k = 0; k < r->count; k++) {
		struct waiting_item *item = &r->item[k];
		if (item->state == ITEM_WAITS && !item->line && !item->row
		    && !strcmp(item->file, path))
			return item;
	}
	return NULL;
}

/* Takes the list out of the review list, if it waited there as a whole since it was found in a
 * folder. */
static int whole_list_done(struct listing *i, struct fault *f)
{
	char path[PATH_MAX];
	struct waiting seen, *r = &i->import->review;
	if (!realpath(i->path, path))
		return 0;
	int rc = waiting_open(&seen, i->c->home, false, f);
	const bool waits = rc == 0 && whole_list(&seen, path);
	waiting_close(&seen);
	if (!waits)
		return rc;
	if (r->lock < 0 && waiting_open(r, i->c->home, true, f) < 0)
		return -1;
	struct waiting_item *item = whole_list(r, path);
	if (item)
		waiting_done(r, &item->hash, 0);
	return waiting_save(r, f);
}

/* --- a list is read twice: first to find out what is in doubt --- */

/* Reads all cells once. Returns the number of rows that are refused; -1: a fault. */
static int read_cells(struct listing *i, bool tell, struct fault *f)
{
	int got, refused = 0;
	while ((got = list_next(&i->list, NULL, f)) != 0) {
		if (got < 0 && f->code != FAULT_INPUT)
			return -1;
		refused += got < 0;
		if (got < 0 && tell)
			listing_tell_bad(i, (unsigned)refused, f);
	}
	return refused;
}

/* Finds out all that is needed before the first row is recorded, and names those that cannot be
 * recorded as they are. */
static int open_list(struct listing *i, struct fault *f)
{
	if (list_open(&i->list, i->path, i->import->sheet, &i->map, f) < 0
	    || listing_take_date(i, f) < 0)
		return -1;
	int refused = read_cells(i, false, f);
	i->rows = i->list.rows;
	if (refused >= 0 && (listing_survey(i, f) < 0
			     || dates_decide_list(i->import, i->path, &i->list, f) < 0))
		return -1;
	/* cells in doubt beside others of their column, which may have come later */
	bool is_mixed = false;
	for (unsigned k = 0; k < i->list.columns; k++) {
		const struct column *c = &i->list.column[k];
		is_mixed |= !c->passed && ((c->date_order & DATES_MONTH_FIRST)
					   || (c->has_cents && c->has_whole));
	}
	list_find_model(&i->list);
	list_find_owner(&i->list);
	if (refused >= 0 && listing_check_identifiers(i, f) < 0)
		return -1;
	if (!i->is_register && (refused > 0 || (refused == 0 && is_mixed)))
		refused = list_again(&i->list, f) < 0 ? -1 : read_cells(i, true, f);
	i->spoilt = refused > 0 ? (unsigned)refused : 0;
	return refused < 0 ? -1 : listing_complete(i, f);
}

static struct listing *listing_new(struct import *import, const char *path, struct fault *f)
{
	struct listing *i = calloc(1, sizeof *i);
	if (!i) {
		fault_set(f, FAULT_IO, "no memory");
		return NULL;
	}
	i->import = import;
	i->c = import->c;
	i->path = path;
	return i;
}

/* --- a list given alone --- */

static int record(struct listing *i, struct fault *f)
{
	struct fault later = { .code = FAULT_NONE };
	const bool dry = i->import->dry;
	if (!dry && (import_connect(i->import, true, f) < 0
		     || listing_check_recorded(i, f) < 0 || listing_ask_names(i, f) < 0))
		return -1;
	i->import->batch.options.no_names = i->import->no_names;
	i->import->batch.options.reports_names = observer_explains();
	int rc = listing_record(i, f);
	if (rc < 0)
		fault_prefix(f, "%s", i->path);
	/* each is done whatever became of the one before; the first fault is told */
	if (rc == 0 && old_rows_done(i, &later) < 0)
		rc = fault_take(f, later.code, later.text, later.parts);
	if (i->bad && !dry && bad_rows_keep(i, &later) < 0 && rc == 0)
		rc = fault_take(f, later.code, later.text, later.parts);
	if (rc == 0 && !dry && whole_list_done(i, &later) < 0)
		rc = fault_take(f, later.code, later.text, later.parts);
	/* last, because a repeated import may skip a list that is remembered */
	if (rc == 0 && !dry)
		listing_remember(i);
	if (listing_report(i, &later) < 0 && rc == 0)
		rc = fault_take(f, later.code, later.text, later.parts);
	return rc;
}

static int record_register(struct listing *i, struct fault *f)
{
	struct fault ignored;
	if (register_import(i, f) == 0 && (i->import->dry || whole_list_done(i, f) == 0))
		return listing_report(i, f);
	if (i->c->wants_result || i->import->batch.result.recorded)
		listing_report(i, &ignored);
	return -1;
}

int listing_import(struct import *import, const char *path, struct fault *f)
{
	const struct import_caller *c = import->c;
	struct listing *i = listing_new(import, path, f);
	struct fault unsaid;
	if (!i)
		return -1;
	i->asks = observer_can_ask() && strcmp(path, "-");
	int rc = import->map ? map_read(&i->map, import->map, f) : 0;
	if (rc == 0 && open_list(i, f) < 0) {
		if (i->list.is_report && strcmp(path, "-")) {
			listing_free(i);
			return 1;
		}
		rc = fault_prefix(f, "%s", path);
		if (import->dry && c->wants_result
		    && (i->list.columns || i->list.source.sheets > 1))
			listing_look(i, &unsaid);
	}
	/* a list that is recorded may have waited as a whole since it was found in a folder */
	if (rc == 0 && i->is_recorded)
		rc = !import->dry && whole_list_done(i, f) < 0 ? -1 : listing_report(i, f);
	else if (rc == 0)
		rc = i->is_register ? record_register(i, f) : record(i, f);
	listing_free(i);
	return rc;
}

/* --- a list in a folder --- */

int listing_file(struct import *import, struct import_file *file, struct fault *f)
{
	struct batch *b = &import->batch;
	const uint64_t recorded = b->result.recorded,
		       known = b->result.known_before + b->result.repeated;
	struct fault what;
	struct listing *i = listing_new(import, file->path, f);
	if (!i)
		return -1;
	i->among = true;
	int rc = import->map ? map_read(&i->map, import->map, f) : 0;
	if (rc == 0)
		rc = open_list(i, f);
	if (rc == 0 && !i->is_recorded)
		rc = listing_record(i, f) < 0 || old_rows_done(i, f) < 0
			|| (i->bad && !import->dry && bad_rows_keep(i, f) < 0) ? -1 : 0;
	if (rc == 0 && !i->is_recorded && !import->dry)
		listing_remember(i);
	file->recorded += (unsigned)(b->result.recorded - recorded);
	file->known += (unsigned)(b->result.known_before + b->result.repeated - known);
	import->rows += i->good + i->bad;
	if (rc == 0) {
		/* all of its rows are recorded or noted */
		file->state = i->waiting ? FILE_WAITS : file->recorded ? FILE_RECORDED
			: file->known || !i->bad ? FILE_KNOWN : FILE_SETTLED;
		file->fault = i->first;
		if (i->bad > 1)
			fault_prefix(&file->fault, "the file has %u invalid lines. The first error "
						   "is", i->bad);
		waiting_done(&import->review, &file->hash, 0);
		if (i->is_recorded) {
			file->known += (unsigned)i->before.rows;
			file->before = i->before;
		}
		listing_tell_known(i);
		listing_tell_donor(i);
	} else {
		file->fault = *f;
	}
	listing_free(i);
	if (rc == 0)
		return 0;
	fault_words(&what, FAULT_INPUT, FAULT_WORDS("a list of devices"));
	return b->client.fd < 0 && !import->dry ? -1 : import_wait(import, file, 0, &what, f);
}

bool listing_is_list(const char *path)
{
	static const struct map nothing;
	struct fault ignored;
	unsigned char first[512] = "";
	FILE *in = fopen(path, "re");
	const size_t size = in ? fread(first, 1, sizeof first, in) : 0;
	if (in)
		fclose(in);
	/* a workbook, or text that is not of another kind */
	const bool is_wide = first[0] + first[1] == 0xff + 0xfe;
	const bool may_be = size && !strchr("{[", first[0])
		&& (is_wide || !memcmp(first, "PK\3\4", 4) || !memchr(first, 0, size));
	struct list *l = may_be ? malloc(sizeof *l) : NULL;
	if (!l)
		return false;
	unsigned known = 0, names = 0;
	const int rc = list_open(l, path, NULL, &nothing, &ignored);
	for (unsigned k = 0; rc == 0 && k < l->columns; k++) {
		const struct column *c = &l->column[k];
		known += !c->passed;
		names += !c->passed && (c->holds == HOLDS_SERIAL || c->holds == HOLDS_IDENTIFIER);
	}
	list_close(l);
	free(l);
	return names > 0 && known > 1;
}
