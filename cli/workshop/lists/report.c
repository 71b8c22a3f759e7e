/* Shows how a list was understood, what was passed over, and what became of it. */
#include <string.h>
#include <unistd.h>

#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/messages.h"
#include "cli/core/output/table.h"
#include "cli/core/output/text.h"
#include "cli/workshop/lists/internal.h"

static const char *const passed_text[] = {
	[PASSED_UNKNOWN] = N_("not recorded: unknown title"),
	[PASSED_UNTITLED] = N_("not recorded: no title"),
	[PASSED_REMARK] = N_("not recorded"),
	[PASSED_NOTE] = N_("a private note"),
	[PASSED_LOCK] = N_("a lock, where the cell states one"),
	[PASSED_DISK] = N_("a disk of the device"),
	[PASSED_PART] = N_("further devices of the row"),
	[PASSED_TWICE] = N_("not recorded: this column duplicates another column"),
	[PASSED_KIND] = N_("not recorded: this column does not apply to this kind of event"),
	[PASSED_SCOPE] = N_("not recorded: the donor who assigned these inventory numbers is "
			    "unknown"),
	[PASSED_MAP] = MESSAGE_COLUMN_IGNORED,
};

/* Why nothing is recorded of a column that was passed over: "not recorded: no title". */
void column_passed(const struct list *l, const struct column *c, struct fault *out)
{
	const char *like = c->passed == PASSED_UNKNOWN ? title_like(c->title) : NULL;
	const struct kind *k = list_kind(l);
	if (like)
		fault_set(out, FAULT_INPUT, "not recorded: did you mean \"%s\" as the column "
					    "title?", like);
	/* the number of an inventory is the donor's, as soon as his SIRET is known: see
	 * list_find_owner() */
	else if (c->passed == PASSED_SCOPE && !list_column(l, "label")
		 && (k ? k->tag == TRAC__EVENT__BODY_RECEIVED : !list_column(l, "kind")))
		fault_set(out, FAULT_INPUT, "not recorded unless you give the SIRET of the donor "
					    "who assigned these inventory numbers");
	else if (column_has_donor_names(c))
		fault_set(out, FAULT_INPUT, "the name of the donor, which stays at this workshop");
	else
		fault_words(out, FAULT_INPUT, passed_text[c->passed]);
}

const char *value_label(const char *field, bool is_date, const char *value, bool french,
			char date[TIME_TEXT])
{
	struct civil day;
	const ProtobufCEnumDescriptor *types = &trac__device_type__descriptor;
	const int type = strcmp(field, "device_type") ? 0 : word_value(types, value);
	if (is_date && civil_parse(value, 0, &day) == 0)
		return date_text(civil_to_ms(&day), day.zone_minutes, french, date);
	/* A price with a decimal sign is in euros. */
	const char *cents = strcmp(field, "price_cents") ? NULL : strpbrk(value, ",.");
	if (cents && snprintf(date, TIME_TEXT, french ? "%.*s,%s €" : "%.*s.%s EUR",
			      (int)(cents - value), value, cents + 1) < TIME_TEXT)
		return date;
	return type > 0 ? word_label(types, type, french) : value;
}

/* Names the columns that are passed over for that reason; PASSED_NOT: for any but the kind. */
static void write_columns(const struct list_plan *i, enum passed why, const char *label,
			 struct buffer *out)
{
	struct buffer titles;
	buffer_init(&titles, 4000);
	for (unsigned k = 0; k < i->list.columns; k++) {
		const struct column *c = &i->list.column[k];
		if (!c->passed || !c->filled || c->passed == PASSED_NOTE || c->passed == PASSED_LOCK
		    || c->passed == PASSED_DISK || c->passed == PASSED_PART
		    || column_has_donor_names(c)
		    || (c->passed == PASSED_KIND) != (why == PASSED_KIND))
			continue;
		write_format(&titles, "%s%s", titles.used ? ", " : "",
			     *c->title ? safe(c->title) : _("an untitled column"));
	}
	if (titles.used)
		write_format(out, "%s%s\n", label, text_end(&titles));
	buffer_clear(&titles);
}

/* --- doubts --- */

static struct fault *next(struct doubts *d)
{
	return &d->at[d->count < DOUBTS_MAX ? d->count++ : DOUBTS_MAX - 1];
}

static void find_left_out(const struct list *l, struct doubts *out)
{
	struct buffer names = { .max = FAULT_TEXT_MAX / 2 };
	for (const struct sheet *s = l->source.sheet; s < l->source.sheet + l->source.sheets; s++) {
		if (s->lacks_identifier)
			write_format(&names, "%s%.31s", names.used ? ", " : "", s->name);
	}
	if (names.used)
		fault_set(next(out), FAULT_INPUT,
			  "sheets that are left out, because no column identifies devices: %s",
			  text_end(&names));
	buffer_clear(&names);
	if (l->hidden && l->skips_hidden)
		fault_set(next(out), FAULT_INPUT,
			  "rows hidden by a filter in the spreadsheet, which are left out: %u",
			  l->hidden);
	else if (l->hidden && (l->map->subject || fields_value(&l->map->settings, MAP_HIDDEN)))
		fault_set(next(out), FAULT_INPUT, "rows hidden by a filter in the spreadsheet, "
						  "which are also imported: %u",
			  l->hidden);
}

/* True if the rows of a register name another donor than the one that was given for all rows. */
static bool has_other_donors(const struct list *l)
{
	const struct column *c = list_column(l, "donor_name");
	const char *name = list_fixed(l, "donor_name");
	if (!c || !c->filled)
		return false;
	return name ? c->differs || !c->first || !title_equal(c->first, name)
		    : list_fixed(l, "donor") != NULL;
}

void lists_find_doubts(const struct list *l, struct doubts *out)
{
	/* what several rows often share, which people then merge into one cell. The others look
	 * empty: what must be there is refused, and this is told */
	static const char *const shared[] = {
		"donor", "donor_type", "origin_commune", "lot", "device_type", "model", "agreement",
	};
	struct buffer titles;
	buffer_init(&titles, 199);
	out->count = 0;
	for (unsigned k = 0; k < l->columns; k++) {
		const struct column *c = &l->column[k];
		for (size_t n = 0; n < sizeof shared / sizeof *shared; n++) {
			if (!c->passed && !c->is.exact && c->filled && c->filled < c->rows
			    && !strcmp(c->is.field, shared[n]))
				write_format(&titles, "%s%s", titles.used ? ", " : "", c->title);
		}
	}
	if (titles.used && !list_column(l, "kind"))
		fault_set(next(out), FAULT_INPUT,
			  "empty cells in these columns: %s (if cells are merged, only the first "
			  "row has the value; copy it into each row)", text_end(&titles));
	buffer_clear(&titles);
	find_left_out(l, out);
	if (has_other_donors(l))
		fault_set(next(out), FAULT_INPUT,
			  "the donor that you gave does not apply to rows that name another one. To give "
			  "the SIRET of each donor, write siret:NAME=NUMBER in a file for --map");
	for (const struct tab *t = l->tab; l->map->subject && t < l->tab + l->tabs; t++) {
		const struct row_set *rows = &t->sheet->partly_struck_rows;
		if (rows->count)
			fault_set(next(out), FAULT_INPUT, "rows with some text that is struck through, "
				  "which are also imported: %u, the first in row %u",
				  rows->count, rows->row[0]);
	}
	for (unsigned k = 0; k < l->columns; k++) {
		const struct column *c = &l->column[k];
		if (!c->passed && c->errors)
			fault_set(next(out), FAULT_INPUT,
				"formula errors in column %s: %u, the first on line %u. These "
				"cells are not recorded. Correct them in the spreadsheet",
				  c->title, c->errors, c->errors_line);
		/* An unknown type of device is a question. */
		if ((!c->passed || c->passed == PASSED_LOCK) && c->unread
		    && (l->map->subject || strcmp(c->is.field, "device_type")))
			fault_set(next(out), FAULT_INPUT,
				"cells that cannot be read in column %s: %u, the first on line %u "
				"(\"%s\"). Their rows are recorded without this field",
				  c->title, c->unread, c->unread_line, c->unread_text.text);
		if (c->passed || !c->digits_only || c->keeps_zeros)
			continue;
		fault_set(next(out), FAULT_INPUT, "serial numbers made only of digits: %u, the "
						  "first on line %u. Spreadsheets drop leading "
						  "zeros, so compare one of these numbers with the "
						  "label on the device",
			  c->digits_only, c->digits_line);
	}
}

void report_doubts(const struct list_plan *i)
{
	const struct doubts *d = &i->found.doubts;
	char words[FAULT_TEXT_MAX];
	for (unsigned k = 0; observer_explains() && k < d->count; k++)
		observer_notice("%s%s%s\n", plan_name(i), _(": "),
				safe_sentence(lang_fault(&d->at[k], words)));
}

void report_reading(const struct list_plan *i)
{
	const struct list *l = &i->list;
	const bool french = i->request->french;
	char a[NUMBER_TEXT], b[NUMBER_TEXT], d[NUMBER_TEXT];
	struct buffer text = { .max = 16000 };
	if (!i->has_shown_columns)
		write_columns(i, PASSED_NOT, _("columns not recorded: "), &text);
	write_columns(i, PASSED_KIND, i->reading.announces
		     ? _("some columns are not recorded, because the devices have not arrived yet. "
			 "When they arrive, import the list again and confirm their arrival. "
			 "Columns not recorded: ")
		     : _("some columns do not apply to the kind of event that you are importing. "
			 "To record them, import the list again and choose the kind that they "
			 "belong to, such as a device's identification. Columns not recorded: "), &text);
	if (l->maker_in)
		write_format(&text, _("each device's maker is taken from the first words of its "
				       "cell in the column %s\n"),
				       safe(l->maker_in->title));
	if (l->above[0])
		write_format(&text, _("text above the header row: %s\n"), safe(l->above));
	if (i->found.empty || i->found.totals || i->found.titles)
		write_format(&text,
			     _("rows skipped: empty: %s, totals: %s, repeated headers: %s\n"),
			     number_text(i->found.empty, french, a),
			     number_text(i->found.totals, french, b),
			     number_text(i->found.titles, french, d));
	if (*l->source.encoding)
		write_format(&text, _("character encoding: %s\n"), l->source.encoding);
	if (*l->accented.text)
		write_format(&text, _("a cell with accents, as it was decoded: %s\n"),
			     safe(l->accented.text));
	if (i->count.wipes)
		write_format(&text, list_column(l, "result")
			? _("wipes recorded as successful, because their cells state it: %s\n")
			: _("wipes recorded as successful, because that is the answer for all rows: %s\n"),
			number_text(i->count.wipes, french, a));
	if (text.used && i->request->name_in_folder)
		observer_explain(_("%s:\n"), plan_name(i));
	observer_explain("%s", text_end(&text));
	buffer_clear(&text);
	report_doubts(i);
}

int report_outcome(const struct list_plan *i, struct fault *f)
{
	struct text_table table[LISTS_OUTCOME_TABLES];
	json_t *history = register_result(i->history);
	int rc = 0;
	for (unsigned k = 0; k < i->count.bad && k < ROWS_SHOWN_MAX; k++) {
		struct fault why;
		why = i->reject.wait[k].why;
		reject_show(i, k + 1, i->reject.wait[k].line, &why);
	}
	lists_tabulate_outcome(history, i->request->french, table);
	for (unsigned k = 0; k < LISTS_OUTCOME_TABLES; k++) {
		observer_explain("%s", table[k].text.used ? "\n" : "");
		rc |= observer_show_table(&table[k], f);
	}
	observer_explain("\n");
	json_decref(history);
	return rc;
}

/* --- the end --- */

static uint64_t count_recorded(const struct list_plan *i)
{
	const struct list_counts *c = &i->count;
	return i->batch->result.recorded + c->renumbering - c->mended - c->locks - c->described
	       + (c->retyping ? c->retyped : 0) - c->retyping;
}

static json_t *recorded_json(const struct list_plan *i)
{
	const struct batch *b = i->batch;
	json_t *j =
		json_pack("{s:o, s:I, s:I, s:I, s:I, s:I, s:I, s:I, s:I, s:I}", "file",
			  json_path(i->request->path), "rows",
			  (json_int_t)(i->count.good + i->count.bad), "recorded",
			  (json_int_t)(count_recorded(i)),
			  "known_before", (json_int_t)b->result.known_before, "repeated",
			  (json_int_t)b->result.repeated, "waiting", (json_int_t)i->count.waiting,
			  "without_donor", (json_int_t)i->count.nameless, "without_sensitivity",
			  (json_int_t)i->count.no_sensitivity, "here_already", (json_int_t)i->count.here, "taken_back",
			  (json_int_t)i->count.back);
	json_object_set_new(j, "locked", json_integer(i->count.locks));
	return j;
}

static void report_people(const struct list_plan *i)
{
	const struct batch *b = i->batch;
	const bool french = i->request->french;
	char n[4][NUMBER_TEXT];
	if (i->request->is_dry_run) {
		observer_explain(_("%s: rows read: %s, can be recorded: %s; nothing was recorded\n"),
			    plan_name(i), number_text(i->count.good + i->count.bad, french, n[0]),
			    number_text(i->count.good, french, n[1]));
		if (b->is_offline)
			observer_notice(_(MESSAGE_NOT_CHECKED));
		return;
	}
	observer_explain(i->reading.is_register ? _("%s: rows read: %s, events recorded: %s, unchanged: %s\n")
				   : _("%s: rows read: %s, recorded: %s, recorded before: %s\n"),
		    plan_name(i), number_text(i->count.good + i->count.bad, french, n[0]),
		    number_text(count_recorded(i), french,
				n[1]),
		    number_text(b->result.known_before, french, n[2]));
	if (b->result.repeated) {
		observer_explain(_("duplicate rows, counted once: %s (if they are different "
					 "events, give each row its own value in a column "
					 "\"id\")\n"),
			    number_text(b->result.repeated, french, n[3]));
	}
	if (i->count.bad > i->count.waiting && !i->reading.is_register)
		observer_explain(_("rows already decided in a review: %s (trac review --all "
					 "lists them)\n"),
			    number_text(i->count.bad - i->count.waiting, french, n[3]));
	if (i->count.mended)
		observer_explain(_("rows corrected, because they had been recorded earlier "
					 "with another donor or with no donor: %s\n"),
					 number_text(i->count.mended, french, n[3]));
	if (i->count.settled)
		observer_explain(_("rows that an earlier import had kept for review, and "
					 "that are now recorded: %s\n"),
			    number_text(i->count.settled, french, n[3]));
	if (i->reading.announces && i->count.good)
		observer_explain("%s\n",
			    _("The devices are recorded as announced: they are not here yet. When "
			      "they arrive, scan each one, or import the list of those that "
			      "arrived." ));
}

int lists_report(struct list_plan *i, struct fault *f)
{
	const unsigned long rows = (unsigned long)(i->count.good + i->count.bad);
	if (i->reading.is_recorded && !i->request->name_in_folder)
		known_explain_list(i);
	else if (!i->request->name_in_folder)
		report_people(i);
	known_explain_rows(i);
	donors_advise(i);
	if (i->request->name_in_folder)
		return 0;
	if (i->request->is_dry_run && i->count.bad) {
		fault_take(f, FAULT_INPUT, i->reject.first.text, i->reject.first.parts);
		fault_prefix(f, "rows that cannot be recorded: %u of %lu", i->count.bad, rows);
		return fault_prefix(f, "%s", i->request->path);
	}
	if (i->reading.is_register && i->count.bad) {
		*f = i->reject.first;
		return fault_prefix(f, "rows that are not recorded: %u of %lu. Correct them, and import "
				       "the list again. The first error is", i->count.bad, rows);
	}
	if (!i->count.waiting)
		return 0;
	if (i->count.waiting == 1 && !i->request->wants_result)
		return fault_set(f, FAULT_INPUT, "%s: one row needs a decision. Run trac review to "
						 "see it",
				 i->request->path);
	/* people have read the reasons already */
	if (!i->request->wants_result)
		return fault_set(f, FAULT_INPUT, "%s: %u of %lu rows need a decision. Run trac "
						 "review to list them",
				 i->request->path, i->count.waiting, rows);
	fault_take(f, FAULT_INPUT, i->reject.first.text, i->reject.first.parts);
	return fault_prefix(f, "%s: %u of %lu rows need a decision. Run trac review to list them",
			    i->request->path, i->count.waiting, rows);
}

/* --- for programs --- */

static json_t *preview_json(const struct list_plan *i)
{
	const char *donor = i->reading.donor_type
		? word_of(&trac__donor_type__descriptor, i->reading.donor_type, false) : NULL;
	const uint64_t rows = i->count.good + i->count.bad;
	json_t *columns = json_array(), *missing = json_array(), *refused = json_array();
	json_t *sheets = json_array();
	for (unsigned k = 0; k < i->list.columns; k++) {
		const struct column *c = &i->list.column[k];
		struct fault why = { .code = FAULT_NONE };
		json_t *values = json_array();
		if (c->passed)
			column_passed(&i->list, c, &why);
		for (unsigned n = 0; n < c->samples; n++)
			json_array_append_new(values, json_text(c->sample[n].text));
		json_array_append_new(
			columns,
			json_pack("{s:o, s:o, s:o, s:o, s:o, s:I, s:o}", "column",
				  json_text(c->title), "field",
				  json_text(c->passed ? NULL : c->is.field), "why",
				  json_text(why.text), "why_parts", json_text(why.parts), "like",
				  json_text(i->reading.doubt[k].proposal
						    ? i->reading.doubt[k].proposal
					    : c->passed == PASSED_UNKNOWN && !i->reading.is_register
						    ? title_like(c->title)
						    : NULL),
				  "filled",
				  (json_int_t)c->filled, "values", values));
	}
	/* a person answers them at once, so the date is named beside what is asked before it */
	if (i->reading.missing)
		json_array_append_new(missing, json_string(i->reading.missing));
	if (i->reading.missing && strcmp(i->reading.missing, "date") && !list_has(&i->list, "date"))
		json_array_append_new(missing, json_string("date"));
	for (unsigned k = 0; k < i->count.bad && k < ROWS_WAIT_MAX; k++) {
		const struct bad_row *row = &i->reject.wait[k];
		json_array_append_new(refused, json_pack("{s:I, s:o, s:o, s:o}",
			"line", (json_int_t)list_row_number(&i->list, row->line), "what", json_text(row->what),
			"why", json_text(row->why.text), "why_parts", json_text(row->why.parts)));
	}
	/* those of a workbook, for --sheet */
	for (unsigned k = 0; k < i->list.source.sheets; k++)
		json_array_append_new(sheets, json_text(i->list.source.sheet[k].name));
	return json_pack(
		"{s:o, s:o, s:I, s:I, s:I, s:I, s:I, s:I, s:I, s:o, s:o, s:o, s:o, s:o}",
		"file", json_path(i->request->path), "recorded_before", known_list_json(i),
		"rows", (json_int_t)(rows ? rows : i->reading.rows), "recorded", (json_int_t)0,
		"known_before", (json_int_t)0, "repeated", (json_int_t)0, "waiting",
		(json_int_t)i->count.bad, "without_donor", (json_int_t)i->count.nameless,
		"without_sensitivity", (json_int_t)i->count.no_sensitivity, "columns", columns,
		"missing", missing, "donor_type", json_text(donor), "refused", refused, "sheets",
		sheets);
}

static json_t *text_json(const struct fault *text)
{
	return json_pack("{s:o, s:o}", "text", json_text(text->text), "text_parts",
			 json_text(text->parts));
}

json_t *lists_result(const struct list_plan *i)
{
	if (!i->list.columns && i->list.source.sheets <= 1)
		return NULL;
	json_t *j = i->request->is_dry_run ? preview_json(i) : recorded_json(i);
	json_t *advice = json_array(), *doubts = json_array();
	struct fault text;
	if (donors_find_advice(i, &text))
		json_array_append_new(advice, text_json(&text));
	for (unsigned k = 0; k < i->found.doubts.count; k++)
		json_array_append_new(doubts, text_json(&i->found.doubts.at[k]));
	json_object_set_new(j, "warnings", i->batch->queue ? json_incref(i->batch->result.warnings)
							   : json_array());
	if (i->request->is_dry_run)
		json_object_set_new(j, "checked",
				    json_boolean(i->batch->queue && !i->batch->is_offline));
	json_object_set_new(j, "advice", advice);
	json_object_set_new(j, "doubts", doubts);
	json_object_set(j, "questions", i->questions);
	json_object_set_new(j, "successful_wipes", json_integer(i->count.wipes));
	json_object_set_new(j, "types_corrected", json_integer(i->count.retyped));
	if (i->history)
		json_object_set_new(j, "history", register_result(i->history));
	return j;
}
