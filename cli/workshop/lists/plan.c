/* Opens a list, runs the stages of its plan, and applies that. */
#include <stdlib.h>
#include <string.h>

#include "cli/core/home/home.h"
#include "cli/core/output/json.h"
#include "cli/core/output/text.h"
#include "cli/workshop/files/cell.h"
#include "cli/workshop/lists/internal.h"

#define EXAMPLE_ROWS 200

/* The import of a folder names its files by itself. Returns -1. */
static int name_list(const struct lists_request *q, struct fault *f)
{
	return q->name_in_folder ? -1 : fault_prefix(f, "%s", q->path);
}

/* --- opening --- */

static void ask_sheet(struct list_plan *plan)
{
	const struct list *l = &plan->list;
	json_t *choices = choices_of(ALL_SHEETS, _("all sheets that have a list"), NULL);
	for (unsigned i = 0; i < (l->needs_sheet ? l->tabs : l->source.sheets); i++) {
		const char *name = l->needs_sheet ? l->tab[i].sheet->name : l->source.sheet[i].name;
		json_array_append_new(choices,
				      json_pack("[o, o]", json_text(name), json_text(name)));
	}
	question_add(
		plan,
		(struct list_question){
			MAP_SHEET, NEED_ANSWER, _("Which sheet has the list?"),
			_("If the workbook has a sheet for each year or for each fate, import all of them together."),
			.choices = choices, .answer = plan->option.sheet });
}

static int reopen(struct list_plan *plan, const char *sheet, struct fault *f)
{
	list_close(&plan->list);
	return list_open(&plan->list, plan->request->path, sheet, &plan->map, f);
}

/* Adds the remembered choice of sheets to the mapping, if there is one. Only a person sees which
 * single sheet is read. */
static int recall_sheet(struct list_plan *plan, struct fault *f)
{
	struct fields choices = { 0 };
	int rc = fields_add(&choices, MAP_SHEET, ALL_SHEETS, f);
	for (unsigned i = 0; rc == 0 && plan->request->is_attended && i < plan->list.tabs; i++)
		rc = fields_add(&choices, MAP_SHEET, plan->list.tab[i].sheet->name, f);
	for (unsigned i = 0; rc == 0 && i < choices.count && !plan_setting(plan, MAP_SHEET); i++) {
		const char *choice = choices.at[i].value;
		if (reopen(plan, choice, &(struct fault){ 0 }) == 0
		    && memory_has_sheet(plan, choice))
			rc = fields_add(&plan->map.settings, MAP_SHEET, choice, f);
	}
	fields_clear(&choices);
	return rc;
}

static const char *chosen_sheet(const struct list_plan *plan)
{
	const char *line = plan_setting(plan, MAP_SHEET);
	return line ? line : plan->request->options.sheet;
}

/* The titles select the remembered reading, with which the list is then opened again. */
static int open_list(struct list_plan *plan, struct fault *f)
{
	const struct lists_request *q = plan->request;
	if ((q->options.map && map_read(&plan->file, q->options.map, f) < 0)
	    || (q->options.encoding
		&& map_set(&plan->file, MAP_ENCODING, q->options.encoding, f) < 0)
	    || (q->answers && map_complete(&plan->map, q->answers, f) < 0)
	    || map_complete(&plan->map, &plan->file, f) < 0)
		return -1;
	plan->stated_columns = plan->map.column.count;
	plan->map.accepts_any_table = plan->map.divides_rows = true;
	int rc = list_open(&plan->list, q->path, chosen_sheet(plan), &plan->map, f);
	if (plan->list.needs_sheet)
		rc = recall_sheet(plan, f) < 0 ? -1 : reopen(plan, chosen_sheet(plan), f);
	if (rc == 0 && (rc = memory_recall_reading(plan, f)) > 0)
		rc = reopen(plan, chosen_sheet(plan), f);
	plan->option.sheet = chosen_sheet(plan);
	if (plan->list.needs_sheet)
		*question_refusal(plan) = *f;
	if (plan->list.needs_sheet
	    || (rc == 0 && plan->option.sheet && plan->list.source.sheets > 1))
		ask_sheet(plan);
	return plan->list.needs_sheet ? 0 : rc < 0 ? name_list(q, f) : 0;
}

/* Reads all cells once, and notes the rows that have an unreadable one. */
static int read_cells(struct list_plan *plan, struct fault *f)
{
	struct list_rejects *r = &plan->reject;
	int got;
	r->spoilt = 0;
	while ((got = list_next(&plan->list, NULL, f)) != 0) {
		if (got < 0 && f->code != FAULT_INPUT)
			return -1;
		if (!plan->list.is_read && plan->list.csv.cells <= plan->list.width)
			types_count_row(plan);
		if (got < 0 && r->spoilt++ < ROWS_SHOWN_MAX)
			r->unreadable[r->spoilt - 1] = (struct refused_row){ plan->list.line, *f };
	}
	plan->reading.rows = plan->list.rows;
	return 0;
}

/* Only the cells show whether an answer about a column displaces an earlier one. */
static int read_first(struct list_plan *plan, struct fault *f)
{
	for (;;) {
		if (missing_take_date(plan, f) < 0 || read_cells(plan, f) < 0)
			return -1;
		if (!sharing_drop_displaced(plan))
			break;
		json_object_clear(plan->types);
		plan->reading =
			(struct list_reading){ .is_remembered = plan->reading.is_remembered };
		plan->refusal.code = FAULT_NONE;
		if (reopen(plan, plan->option.sheet, f) < 0)
			return -1;
	}
	sharing_join_columns(plan);
	return 0;
}

/* A cell may be doubtful because of a later cell of its column. */
static bool needs_second_reading(const struct list_plan *plan)
{
	const struct list *l = &plan->list;
	for (const struct column *c = l->column; c < l->column + l->columns; c++) {
		if (!c->passed
		    && ((c->date_order & DATES_MONTH_FIRST) || (c->has_cents && c->has_whole)))
			return true;
	}
	return plan->reject.spoilt > 0 || plan->reading.is_surveyed;
}

/* A later reading may end after a few rows. */
static void take_findings(struct list_plan *plan)
{
	const struct list *l = &plan->list;
	if (plan->found.is_taken)
		return;
	const struct doubts warnings = plan->found.doubts;
	plan->found = (struct list_findings){ true, l->empty, l->totals, .titles = l->titles };
	lists_find_doubts(l, &plan->found.doubts);
	for (unsigned k = 0; k < warnings.count; k++)
		*plan_warning(plan) = warnings.at[k];
}

/* Until a register has read its rows, its first rows give the examples of its dates. */
static int read_examples(struct list *l, struct fault *f)
{
	int got = list_again(l, f) < 0 ? -1 : 1;
	while (l->rows < EXAMPLE_ROWS && (got > 0 || (got < 0 && f->code == FAULT_INPUT)))
		got = list_next(l, NULL, f);
	return got < 0 && f->code != FAULT_INPUT ? -1 : 0;
}

/* --- a list of events --- */

/* The field of a misspelt title would be missing in all events, for good. */
static void doubt_misspelt_titles(struct list_plan *plan)
{
	const struct list *l = &plan->list;
	for (unsigned i = 0; i < l->columns; i++) {
		const struct column *c = &l->column[i];
		const char *like = c->passed == PASSED_UNKNOWN && c->filled ? title_like(c->title)
									    : NULL;
		/* The list may yet turn out to be a register, which knows more titles. */
		const bool may_be_known = !list_has(l, "kind")
					  && title_in_register(c->title, false);
		if (!like || may_be_known || plan->reading.doubt[i].ask)
			continue;
		fault_set(
			question_refusal(plan), FAULT_INPUT,
			"unknown column \"%.60s\". If you meant \"%.60s\", rename the column. Otherwise "
			"pass a file to --map. In that file, write %.60s -> FIELD to map the column to "
			"a field, or %.60s -> - to ignore the column",
			c->title, like, c->title, c->title);
		plan->reading.doubt[i] = (struct column_doubt){
			N_("This title may be misspelt. What does the column contain?"),
			.proposal = like
		};
	}
}

static int count_wipes(struct list_plan *plan, struct fault *f)
{
	const struct kind *k = list_kind(&plan->list);
	int got = !list_has(&plan->list, "result") || (k && k->tag != TRAC__EVENT__BODY_DATA_ERASED)
			  ? 0
		  : list_again(&plan->list, f) < 0 ? -1
						   : 1;
	while (got > 0 || (got < 0 && f->code == FAULT_INPUT)) {
		struct fields row = { 0 };
		got = list_next(&plan->list, &row, f);
		plan->count.wipes += got > 0 && row_states_wipe(&row)
				     && !row_is_not_reset(&plan->list, &row);
		fields_clear(&row);
	}
	return got;
}

static int plan_events(struct list_plan *plan, struct fault *f)
{
	const struct lists_request *q = plan->request;
	struct list *l = &plan->list;
	if (donors_plan(plan, f) < 0)
		return -1;
	list_settle(l);
	types_plan(plan);
	take_findings(plan);
	if (list_check_serials(l, f) < 0
	    || (observer_explains() || q->is_dry_run ? count_wipes(plan, f) : 0) < 0)
		return -1;
	if (q->name_in_folder || plan->refusal.code)
		return 0;
	if (q->connect(q->context, f) < 0
	    || (!plan->batch->is_offline && known_check_rows(plan, f) < 0))
		return -1;
	const struct kind *k = list_kind(l);
	if (k && !list_column(l, "agreement")
	    && (k->tag == TRAC__EVENT__BODY_RECEIVED
		|| k->tag == TRAC__EVENT__BODY_DONATION_ANNOUNCED))
		question_add(plan, (struct list_question){ "agreement", NEED_NOTHING,
							   _("Agreement with a funder"),
							   .type = "agreement" });
	return 0;
}

static void ask_unusual_rows(struct list_plan *plan)
{
	const struct list *l = &plan->list;
	unsigned partly_struck = 0;
	for (const struct tab *t = l->tab; t < l->tab + l->tabs; t++)
		partly_struck += t->sheet->partly_struck_rows.count;
	const struct list_question rows[] = {
		{ MAP_HIDDEN, NEED_ANSWER, _("Rows that are hidden in the spreadsheet"),
		  .count = l->hidden },
		{ MAP_PARTLY_STRUCK, NEED_ANSWER, _("Rows in which some cells are struck through"),
		  .count = partly_struck },
	};
	for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
		struct list_question q = rows[i];
		if (!q.count)
			continue;
		q.choices = choices_of("skip", _("left out"), "read", _("read like the others"),
				       NULL);
		question_add(plan, q);
	}
}

static void ask_encoding(struct list_plan *plan)
{
	const struct list *l = &plan->list;
	if (*l->accented.text && !plan_setting(plan, MAP_ENCODING))
		question_add(plan,
			     (struct list_question){
				     MAP_ENCODING, NEED_NOTHING,
				     _("If these accents are wrong, where was the file saved?"),
				     .subject = _("Accents"), .answer = l->source.encoding,
				     .choices = choices_of("WINDOWS-1252", "Windows", "CP850",
							   "MS-DOS", "MACINTOSH", "Macintosh",
							   NULL),
				     .meaning = l->accented.text, .examples = l->accented.text });
}

/* A second column of serial numbers would otherwise leave its devices out. */
static void doubt_further_serials(struct list_plan *plan)
{
	const struct list *l = &plan->list;
	for (unsigned i = 0; list_column(l, "serial") && i < l->columns; i++) {
		const struct column *c = &l->column[i];
		if (c->passed == PASSED_UNKNOWN && c->filled && !plan->reading.doubt[i].ask
		    && title_has_word(c->title, SERIAL_WORDS) && !title_like(c->title)
		    && !title_has_word(c->title, DISK_WORDS PART_WORDS))
			doubt_column(
				plan, i, "screen_serial",
				N_("This column may have further devices. What does it contain?"));
	}
}

/* The rows below a heading would get the donor and the date of other rows. */
static int check_headings(const struct list *l, struct fault *f)
{
	if (!l->heading
	    || ((list_column(l, "date") || list_column(l, "arrived_on"))
		&& (list_column(l, "donor") || list_column(l, "donor_name"))))
		return 0;
	return fault_set(
		f, FAULT_INPUT,
		"row %u is the heading of a donation, which cannot be read. Add the columns "
		"\"%s\" and \"%s\", and fill them in each row",
		list_row_number(l, l->heading), FAULT_WORDS("Donor name"),
		FAULT_WORDS("Date received"));
}

static int plan_list(struct list_plan *plan, struct fault *f)
{
	const struct lists_request *q = plan->request;
	struct list *l = &plan->list;
	ask_unusual_rows(plan);
	if (read_first(plan, f) < 0 || actions_find_columns(l, f) < 0
	    || columns_propose(plan, f) < 0 || check_headings(l, f) < 0
	    || q->order_dates(q->context, l, plan_setting(plan, MAP_DATE_ORDER), f) < 0)
		return -1;
	ask_encoding(plan);
	list_find_model(l);
	list_find_owner(l);
	const int is_identified = missing_plan_identifier(plan, f);
	if (is_identified <= 0)
		return is_identified;
	doubt_further_serials(plan);
	if (!plan->reading.is_register && needs_second_reading(plan)
	    && (list_again(l, f) < 0 || read_cells(plan, f) < 0))
		return -1;
	if (missing_plan_fields(plan, f) < 0)
		return -1;
	if (plan->reading.is_register)
		return plan->open ? read_examples(l, f) : register_plan(plan, f);
	/* A script may correct the types of a recorded list. A person has declined that. */
	if (plan->reading.is_recorded && !q->is_attended)
		types_plan(plan);
	if (plan->reading.is_recorded)
		return 0;
	doubt_misspelt_titles(plan);
	return plan->open ? 0 : plan_events(plan, f);
}

int lists_plan(const struct lists_request *q, struct list_plan **out, struct fault *f)
{
	struct list_plan *plan = *out = calloc(1, sizeof *plan);
	plan->request = q;
	plan->option = q->options;
	plan->batch = q->batch;
	plan->questions = json_array();
	plan->used_lines = json_object();
	plan->types = json_object();
	plan->donors = json_object();
	home_commune(q->home, plan->commune);
	if (open_list(plan, f) < 0)
		return -1;
	const int rc = plan->open ? 0 : plan_list(plan, f);
	take_findings(plan);
	preview_add_columns(plan);
	if (rc == 0 && !plan->open && !q->name_in_folder)
		preview_warn_of_unused_lines(plan);
	return rc < 0 && f->code != FAULT_UNAVAILABLE ? name_list(q, f) : rc;
}

void lists_free(struct list_plan *plan)
{
	if (!plan)
		return;
	register_free(plan->history);
	bad_rows_clear(plan);
	known_clear(plan);
	json_decref(plan->donors);
	json_decref(plan->questions);
	json_decref(plan->used_lines);
	json_decref(plan->types);
	map_clear(&plan->file);
	list_close(&plan->list);
	map_clear(&plan->map);
	free(plan);
}

/* --- applying --- */

enum lists_consent lists_needs_consent(const struct list_plan *plan)
{
	const struct list *l = &plan->list;
	const struct map *answers = plan->request->answers;
	bool is_proposed = false, is_doubtful = plan->reject.spoilt || l->hidden;
	if (plan->request->is_dry_run || plan->reading.is_recorded)
		return CONSENT_NEEDLESS;
	if (plan->history)
		return register_has_changes(plan->history) ? CONSENT_REQUIRED : CONSENT_OFFERED;
	for (const struct column *c = l->column; c < l->column + l->columns; c++) {
		is_doubtful |= !c->passed && c->digits_only && !c->keeps_zeros;
		is_proposed |= c->filled && !c->is.exact && !c->is.is_mapped;
	}
	if (is_doubtful)
		return answers && answers->fixed.count ? CONSENT_OFFERED : CONSENT_REQUIRED;
	return is_proposed && !plan->reading.is_remembered ? CONSENT_OFFERED : CONSENT_NEEDLESS;
}

/* Each part is done whatever became of the one before. The first fault is returned. */
static int apply_events(struct list_plan *plan, struct fault *f)
{
	const struct lists_request *q = plan->request;
	struct fault later = { 0 };
	if (!q->is_dry_run && donors_store(plan, f) < 0)
		return -1;
	if (!q->name_in_folder) {
		plan->batch->options.no_names = plan->option.no_names;
		plan->batch->options.reports_names = observer_explains();
	}
	int rc = rows_record(plan, f) < 0 ? -1 : old_rows_done(plan, f);
	if (rc == 0 && (plan->batch->result.known_before || plan->count.here))
		rc = types_correct(plan, f);
	if (plan->count.bad && !q->is_dry_run && bad_rows_keep(plan, &later) < 0 && rc == 0)
		rc = fault_take(f, later.code, later.text, later.parts);
	return rc;
}

int lists_apply(struct list_plan *plan, struct fault *f)
{
	const struct lists_request *q = plan->request;
	if (plan->open) {
		if (!q->name_in_folder && preview_open_questions(plan, f) < 0)
			return -1;
		*f = plan->refusal;
		return name_list(q, f);
	}
	if (plan->reading.is_recorded && q->is_attended)
		return 0;
	if (!q->is_dry_run)
		types_store(plan);
	if (plan->reading.is_recorded)
		return types_correct(plan, f);
	if (!q->is_dry_run && !q->name_in_folder)
		memory_store(plan);
	if (plan->history)
		return register_apply(plan->history, f);
	if (apply_events(plan, f) < 0)
		return name_list(q, f);
	/* A repeated import may skip a list that is remembered, so this comes last. */
	if (!q->is_dry_run)
		known_store_list(plan);
	return 0;
}

struct lists_summary lists_summarise(const struct list_plan *plan)
{
	return (struct lists_summary){
		.is_report = plan->list.is_report,
		.rows = plan->count.good + plan->count.bad,
		.rejected = plan->count.bad,
		.waiting = plan->count.waiting,
		.first = &plan->reject.first,
		.before = plan->reading.is_recorded ? &plan->known.before : NULL,
	};
}

bool lists_recognise(const char *path)
{
	static const struct map nothing;
	unsigned char first[512] = "";
	FILE *in = fopen(path, "re");
	const size_t size = in ? fread(first, 1, sizeof first, in) : 0;
	if (in)
		fclose(in);
	/* It must be a workbook, or a text of no other format. */
	const bool is_wide = first[0] + first[1] == 0xff + 0xfe;
	const bool may_be = size && !strchr("{[", first[0])
			    && (is_wide || !memcmp(first, "PK\3\4", 4) || !memchr(first, 0, size));
	struct list *l = may_be ? malloc(sizeof *l) : NULL;
	if (!l)
		return false;
	unsigned known = 0, names = 0;
	const int rc = list_open(l, path, NULL, &nothing, &(struct fault){ 0 });
	for (const struct column *c = l->column; rc == 0 && c < l->column + l->columns; c++) {
		known += !c->passed;
		names += !c->passed && (c->holds == HOLDS_SERIAL || c->holds == HOLDS_IDENTIFIER);
	}
	list_close(l);
	free(l);
	return names > 0 && known > 1;
}
