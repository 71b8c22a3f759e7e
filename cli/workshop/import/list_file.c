/* Imports a list, given alone or found in a folder, through the module `lists`. */
#include <stdlib.h>
#include <string.h>

#include "cli/core/output/json.h"
#include "cli/core/output/text.h"
#include "cli/workshop/import/dates.h"
#include "cli/workshop/import/dialogue.h"
#include "proto/base/shell.h"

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
static int whole_list_done(struct import *i, const char *file, struct fault *f)
{
	char path[PATH_MAX];
	struct waiting seen, *r = &i->review;
	if (!realpath(file, path))
		return 0;
	int rc = waiting_open(&seen, i->c->home, f);
	const bool waits = rc == 0 && whole_list(&seen, path);
	waiting_close(&seen);
	if (!waits)
		return rc;
	if (!r->home && waiting_open(r, i->c->home, f) < 0)
		return -1;
	struct waiting_item *item = whole_list(r, path);
	if (item)
		waiting_done(r, &item->hash, 0);
	return waiting_save(r, f);
}

/* --- the request --- */

struct list_job {
	struct import *import;
	struct lists_request request;
};

static int connect_tracd(void *context, struct fault *f)
{
	struct import *i = ((struct list_job *)context)->import;
	if (i->batch.client.fd >= 0 || i->batch.is_offline)
		return 0;
	batch_close(&i->batch);
	return import_connect(i, f);
}

static int order_dates(void *context, struct list *l, const char *answer, struct fault *f)
{
	const struct list_job *job = context;
	if (answer && *answer && dates_parse_option(answer, &job->import->dates, f) < 0)
		return -1;
	return dates_decide_list(job->import, job->request.path, l, f);
}

static void job_init(struct list_job *job, struct import *i, const char *path)
{
	job->import = i;
	job->request = (struct lists_request){
		.home = i->c->home, .path = path, .options = i->option, .french = i->c->french,
		.is_dry_run = i->dry, .wants_result = i->c->wants_result, .batch = &i->batch,
		.review = &i->review, .connect = connect_tracd, .order_dates = order_dates,
		.context = job,
	};
}

/* --- a list given alone --- */

/* Adds what only the import knows to the result of the list. */
static void set_result(struct import *i, json_t *result)
{
	if (!result)
		return;
	if (*i->ambiguous && !i->ambiguous_read)
		json_array_append_new(json_object_get(result, "questions"),
				      lists_date_question(i->ambiguous));
	if (i->dry)
		json_object_update_new(result, json_pack("{s:o, s:s?}", "ambiguous_date",
							 json_text(i->ambiguous), "date_order",
							 i->ambiguous_read));
	else
		json_object_set_new(result, "entries", import_entries(i));
	import_set_result(i, result, &(struct fault){ 0 });
}

/* Other events may have been recorded in between. */
static void suggest_undo(const struct batch *b)
{
	char range[RANGE_SIZE];
	for (unsigned k = b->result.runs; b->result.runs <= 5 && k-- > 0;)
		observer_explain(_("To undo this import: %s\n"),
				 shell_command("trac undo %s", import_name_run(b, k, range)).text);
}

static int apply(struct import *i, const char *path, struct list_plan *plan, struct fault *f)
{
	struct fault later = { 0 };
	int rc = lists_apply(plan, f);
	/* a list that is recorded may have waited as a whole since it was found in a folder */
	if (rc == 0 && !i->dry)
		rc = whole_list_done(i, path, f);
	if ((rc == 0 || i->batch.result.recorded || lists_summarise(plan).rejected)
	    && lists_report(plan, &later) < 0 && rc == 0)
		rc = fault_take(f, later.code, later.text, later.parts);
	suggest_undo(&i->batch);
	return rc;
}

int import_list(struct import *i, const char *path, struct fault *f)
{
	const bool asks = observer_can_ask() && strcmp(path, "-") != 0;
	struct map typed = { 0 };
	struct list_plan *plan = NULL;
	struct list_job job;
	job_init(&job, i, path);
	job.request.answers = asks ? &typed : i->answers;
	job.request.is_attended = job.request.answers != NULL;
	int rc = asks ? dialogue_plan(&job.request, &typed, &plan, f)
		: lists_plan(&job.request, &plan, f) < 0 ? -1 : lists_explain(plan, f);
	const bool is_planned = rc == 0;
	if (is_planned)
		rc = apply(i, path, plan, f);
	else if (plan && lists_summarise(plan).is_report && strcmp(path, "-") != 0)
		rc = 1;
	if (rc <= 0 && plan && i->c->wants_result && (is_planned || i->dry))
		set_result(i, lists_result(plan));
	lists_free(plan);
	map_clear(&typed);
	return rc;
}

/* --- a list in a folder --- */

int import_list_among(struct import *import, struct import_file *file, struct fault *f)
{
	struct batch *b = &import->batch;
	const uint64_t recorded = b->result.recorded,
		       known = b->result.known_before + b->result.repeated;
	char name[FILE_NAME_SHORT];
	struct fault what;
	struct list_plan *plan;
	struct list_job job;
	job_init(&job, import, file->path);
	job.request.name_in_folder = files_name(&import->files, file->path, 1, name);
	const int rc = lists_plan(&job.request, &plan, f) < 0 || lists_explain(plan, f) < 0 ? -1
		: lists_apply(plan, f);
	if (!plan)
		return -1;
	const struct lists_summary s = lists_summarise(plan);
	file->recorded += (unsigned)(b->result.recorded - recorded);
	file->known += (unsigned)(b->result.known_before + b->result.repeated - known);
	import->rows += s.rows;
	file->rows = (unsigned)s.rows;
	if (rc == 0) {
		/* all of its rows are recorded or noted */
		file->state = s.waiting || (import->dry && s.rejected) ? FILE_WAITS
			      : file->recorded                         ? FILE_RECORDED
			      : file->known || !s.rejected             ? FILE_KNOWN
								       : FILE_SETTLED;
		file->fault = *s.first;
		if (s.rejected > 1)
			fault_prefix(&file->fault, "the file has %u invalid lines. The first error "
						   "is", s.rejected);
		waiting_done(&import->review, &file->hash, 0);
		if (s.before) {
			file->known += (unsigned)s.before->rows;
			file->before = *s.before;
		}
		lists_report(plan, &what);
	} else {
		file->fault = *f;
	}
	lists_free(plan);
	if (rc == 0)
		return 0;
	fault_words(&what, FAULT_INPUT, FAULT_WORDS("a list of devices"));
	return b->client.fd < 0 && !import->dry ? -1 : import_wait(import, file, 0, &what, f);
}
