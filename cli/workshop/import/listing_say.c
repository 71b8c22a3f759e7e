/* Shows how a list was understood, what was passed over, and what became of it. */
#include <string.h>
#include <unistd.h>

#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/messages.h"
#include "cli/core/output/table.h"
#include "cli/core/output/text.h"
#include "cli/workshop/import/listing.h"

/* More refused rows than this are only counted. */
#define TOLD_MAX 20

const char *listing_name(const struct listing *i)
{
	char name[FILE_NAME_SHORT];
	if (i->among)
		return safe(files_name(&i->import->files, i->path, 1, name));
	const char *slash = strrchr(i->path, '/');
	return safe(slash ? slash + 1 : i->path);
}

void listing_tell_bad(const struct listing *i, unsigned number, const struct fault *why)
{
	char words[FAULT_TEXT_MAX], line[2 * FAULT_TEXT_MAX];
	struct fault placed = *why;
	if (number > TOLD_MAX || i->c->wants_result || i->among)
		return;
	listing_place(i, &placed);
	snprintf(line, sizeof line, "%s%s%s", listing_name(i), _(": "),
		 safe_sentence(lang_fault(&placed, words)));
	/* on a terminal a bar of progress may stand there */
	observer_clear_status();
	observer_notice("%s\n", line);
}

void listing_place(const struct listing *i, struct fault *why)
{
	if (i->list.source.workbook)
		fault_prefix(why, "row %u", i->list.line);
	else
		fault_prefix(why, "line %u", i->list.line);
}

/* Explains something about the list. The first line names a list of a folder. */
static void explain(struct listing *i, const char *format, ...)
	__attribute__((format(printf, 2, 3)));
static void explain(struct listing *i, const char *format, ...)
{
	char text[8000];
	va_list arguments;
	va_start(arguments, format);
	vsnprintf(text, sizeof text, format, arguments);
	va_end(arguments);
	if (i->among && !i->was_named)
		observer_explain(_("%s:\n"), listing_name(i));
	i->was_named = true;
	observer_explain("%s", text);
}

static const char *const passed_text[] = {
	[PASSED_UNKNOWN] = N_("not recorded: unknown title"),
	[PASSED_UNTITLED] = N_("not recorded: no title"),
	[PASSED_REMARK] = N_("not recorded"),
	[PASSED_NOTE] = N_("a private note"),
	[PASSED_LOCK] = N_("a lock, where the cell states one"),
	[PASSED_DISK] = N_("a disk of the device"),
	[PASSED_TWICE] = N_("not recorded: this column duplicates another column"),
	[PASSED_KIND] = N_("not recorded: this column does not apply to this kind of event"),
	[PASSED_SCOPE] = N_("not recorded: the donor who assigned these inventory numbers is "
			    "unknown"),
	[PASSED_MAP] = MESSAGE_COLUMN_IGNORED,
};

const char *listing_label(const char *field, bool french)
{
	const ProtobufCEnumDescriptor *e = &trac__identifier_kind__descriptor;
	static const char *const of_register[][2] = {
		{ "arrived_on", N_("date of arrival") }, { "wiped_on", N_("date of the wipe") },
		{ "wipe_result", N_("result of the wipe") }, { "status", N_("status") },
		{ "refurbished_on", N_("date of refurbishment") }, { "left_on", N_("date of exit") },
		{ "donor_name", N_("name of the donor") }, { "donor_number", N_("SIRET of the donor") },
		{ "price", N_("price in euros") },
	};
	for (size_t k = 0; k < sizeof of_register / sizeof *of_register; k++) {
		if (!strcmp(field, of_register[k][0]))
			return _(of_register[k][1]);
	}
	const int kind = word_value(e, field);
	return kind > 0 ? word_label(e, kind, french) : field_label(field, french);
}

/* Why nothing is recorded of a column that was passed over: "not recorded: no title". */
static void column_passed(const struct list *l, const struct column *c, struct fault *out)
{
	const char *like = c->passed == PASSED_UNKNOWN ? title_like(c->title) : NULL;
	const struct kind *k = listing_kind(l);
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

const char *listing_value(const char *field, bool is_date, const char *value, bool french,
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

int listing_show(struct listing *i, struct fault *f)
{
	struct text_table t;
	struct fault why;
	char words[FAULT_TEXT_MAX], field[100], date[TIME_TEXT];
	struct buffer values;
	const bool french = i->c->french;
	if (!observer_explains())
		return 0;
	buffer_init(&values, SAMPLES * 1024);
	table_start(&t);
	table_column(&t, _("Column"), COLUMN_WRAP);
	table_column(&t, _("Recorded as"), COLUMN_WRAP);
	table_column(&t, _("First values"), COLUMN_WRAP);
	for (unsigned k = 0; k < i->list.columns; k++) {
		const struct column *c = &i->list.column[k];
		if (!c->filled && c->passed)
			continue;
		/* a French reader sees the name for people first; --map takes the other one */
		const char *label = listing_label(c->is.field, true);
		if (french && strcmp(label, c->is.field))
			snprintf(field, sizeof field, "%s (%s)", label, c->is.field);
		else
			snprintf(field, sizeof field, "%s", c->is.field);
		if (c->passed)
			column_passed(&i->list, c, &why);
		table_line(&t);
		table_cell(&t, "%s", safe(c->title));
		if (!c->passed && c->is.how == HOW_NUMBER)
			table_cell(&t, _("%s: only SIRET numbers are imported from this column, "
					 "not donors' names"), safe(field));
		else
			table_cell(&t, "%s", safe(c->passed ? lang_fault(&why, words) : field));
		buffer_reset(&values);
		for (unsigned n = 0; n < c->samples; n++)
			write_format(&values, "%s%s", n ? ", " : "",
				     safe(listing_value(c->is.field, c->holds == HOLDS_DATE,
							c->sample[n].text, french, date)));
		write_u8(&values, 0);
		table_cell(&t, "%s", values.failed ? "" : (const char *)values.data);
	}
	buffer_clear(&values);
	i->was_shown = true;
	return observer_show_table(&t, f);
}

/* Names the columns that are passed over for that reason; PASSED_NOT: for any but the kind. */
static void tell_columns(struct listing *i, enum passed why, const char *label)
{
	struct buffer titles;
	buffer_init(&titles, 4000);
	for (unsigned k = 0; k < i->list.columns; k++) {
		const struct column *c = &i->list.column[k];
		if (!c->passed || !c->filled || c->passed == PASSED_NOTE || c->passed == PASSED_LOCK
		    || c->passed == PASSED_DISK || column_has_donor_names(c)
		    || (c->passed == PASSED_KIND) != (why == PASSED_KIND))
			continue;
		write_format(&titles, "%s%s", titles.used ? ", " : "",
			     *c->title ? safe(c->title) : _("an untitled column"));
	}
	if (titles.used)
		explain(i, "%s%s\n", label, text_end(&titles));
	buffer_clear(&titles);
}

/* --- doubts --- */

static struct fault *next(struct doubts *d)
{
	return &d->at[d->count < DOUBTS_MAX ? d->count++ : DOUBTS_MAX - 1];
}

void list_doubts(const struct list *l, struct doubts *out)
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
	if (titles.used)
		fault_set(next(out), FAULT_INPUT,
			  "empty cells in these columns: %s (if cells are merged, only the first "
			  "row has the value; copy it into each row)", text_end(&titles));
	buffer_clear(&titles);
	if (l->hidden)
		fault_set(next(out), FAULT_INPUT, "rows hidden by a filter in the spreadsheet, "
						  "which are also imported: %u",
			  l->hidden);
	if (l->sheet && l->sheet->partly_struck)
		fault_set(next(out), FAULT_INPUT, "rows with some text that is struck through, which "
						  "are also imported: %u, the first in row %u",
			  l->sheet->partly_struck, l->sheet->partly_struck_row);
	for (unsigned k = 0; k < l->columns; k++) {
		const struct column *c = &l->column[k];
		if (!c->passed && c->errors)
			fault_set(next(out), FAULT_INPUT,
				"formula errors in column %s: %u, the first on line %u. These "
				"cells are not recorded. Correct them in the spreadsheet",
				  c->title, c->errors, c->errors_line);
		if ((!c->passed || c->passed == PASSED_LOCK) && c->unread)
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

void listing_warn(struct listing *i)
{
	struct doubts d;
	char words[FAULT_TEXT_MAX];
	if (i->was_warned || !observer_explains())
		return;
	i->was_warned = true;
	list_doubts(&i->list, &d);
	for (unsigned k = 0; k < d.count; k++)
		observer_notice("%s%s%s\n", listing_name(i), _(": "),
			    safe_sentence(lang_fault(&d.at[k], words)));
}

void listing_tell(struct listing *i)
{
	const struct list *l = &i->list;
	const bool french = i->c->french;
	char a[NUMBER_TEXT], b[NUMBER_TEXT], d[NUMBER_TEXT];
	if (i->was_told || !observer_explains())
		return;
	i->was_told = true;
	if (!i->was_shown)
		tell_columns(i, PASSED_NOT, _("columns not recorded: "));
	tell_columns(i, PASSED_KIND, i->announces ? _("some columns are not recorded, because the "
						      "devices have not arrived yet. When they "
						      "arrive, import the list again and confirm "
						      "their arrival. Columns not recorded: ")
		     : _("some columns do not apply to the kind of event that you are importing. "
			 "To record them, import the list again and choose the kind that they "
			 "belong to, such as a device's identification. Columns not recorded: "));
	if (l->maker_in)
		explain(i, _("each device's maker is taken from the first words of its "
				       "cell in the column %s\n"),
				       safe(l->maker_in->title));
	if (l->above[0])
		explain(i, _("text above the header row: %s\n"), safe(l->above));
	if (l->empty || l->totals || l->titles)
		explain(i, _("rows skipped: empty: %s, totals: %s, repeated headers: %s\n"
				       ),
			    number_text(l->empty, french, a), number_text(l->totals, french, b),
			    number_text(l->titles, french, d));
	if (l->source.letters)
		explain(i, _("character encoding: %s\n"), l->source.letters);
	listing_warn(i);
}

/* --- the end --- */

static int report_json(struct listing *i, struct fault *f)
{
	const struct batch *b = &i->import->batch;
	json_t *j =
		json_pack("{s:o, s:o, s:I, s:I, s:I, s:I, s:I, s:I, s:I, s:I, s:I, s:I}", "file",
			  json_path(i->path), "entries", import_entries(i->import), "rows",
			  (json_int_t)(i->good + i->bad), "recorded",
			  (json_int_t)(b->result.recorded - i->mended - i->locks - i->described),
			  "known_before", (json_int_t)b->result.known_before, "repeated",
			  (json_int_t)b->result.repeated, "waiting", (json_int_t)i->waiting,
			  "without_donor", (json_int_t)i->nameless, "without_sensitivity",
			  (json_int_t)i->unsaid, "here_already", (json_int_t)i->here, "taken_back",
			  (json_int_t)i->back, "maybe_names", (json_int_t)i->named);
	json_object_set_new(j, "locked", json_integer(i->locks));
	json_object_set(j, "history", i->history);
	json_object_set(j, "warnings", b->result.warnings);
	return import_set_result(i->import, j, f);
}

static void report_people(const struct listing *i)
{
	const struct batch *b = &i->import->batch;
	const bool french = i->c->french;
	char n[4][NUMBER_TEXT];
	if (i->import->dry) {
		observer_explain(_("%s: rows read: %s, can be recorded: %s; nothing was recorded\n"),
			    listing_name(i), number_text(i->good + i->bad, french, n[0]),
			    number_text(i->good, french, n[1]));
		return;
	}
	observer_explain(i->is_register ? _("%s: rows read: %s, events recorded: %s, unchanged: %s\n")
				   : _("%s: rows read: %s, recorded: %s, recorded before: %s\n"),
		    listing_name(i), number_text(i->good + i->bad, french, n[0]),
		    number_text(b->result.recorded - i->mended - i->locks - i->described, french,
				n[1]),
		    number_text(b->result.known_before, french, n[2]));
	if (b->result.repeated) {
		observer_explain(_("duplicate rows, counted once: %s (if they are different "
					 "events, give each row its own value in a column "
					 "\"id\")\n"),
			    number_text(b->result.repeated, french, n[3]));
	}
	if (i->bad > i->waiting && !i->is_register)
		observer_explain(_("rows already decided in a review: %s (trac review --all "
					 "lists them)\n"),
			    number_text(i->bad - i->waiting, french, n[3]));
	listing_tell_known(i);
	if (i->mended)
		observer_explain(_("rows corrected, because they had been recorded earlier "
					 "with another donor or with no donor: %s\n"),
					 number_text(i->mended, french, n[3]));
	if (i->settled)
		observer_explain(_("rows that an earlier import had kept for review, and "
					 "that are now recorded: %s\n"),
			    number_text(i->settled, french, n[3]));
	if (i->announces && i->good)
		observer_explain("%s\n",
			    _("The devices are recorded as announced: they are not here yet. When "
			      "they arrive, scan each one, or import the list of those that "
			      "arrived." ));
	listing_tell_donor(i);
}

int listing_report(struct listing *i, struct fault *f)
{
	const unsigned long rows = (unsigned long)(i->good + i->bad);
	if (i->is_recorded && !i->asks)
		listing_tell_before(i);
	if (i->c->wants_result && (i->import->dry ? listing_look(i, f) : report_json(i, f)) < 0)
		return -1;
	if (observer_explains() && !i->is_recorded)
		report_people(i);
	if (i->import->dry && i->bad) {
		fault_take(f, FAULT_INPUT, i->first.text, i->first.parts);
		fault_prefix(f, "rows that cannot be recorded: %u of %lu", i->bad, rows);
		return fault_prefix(f, "%s", i->path);
	}
	if (i->is_register && i->bad) {
		*f = i->first;
		return fault_prefix(f, "rows that are not recorded: %u of %lu. Correct them, and import "
				       "the list again. The first error is", i->bad, rows);
	}
	if (!i->waiting)
		return 0;
	if (i->waiting == 1 && !i->c->wants_result)
		return fault_set(f, FAULT_INPUT, "%s: one row needs a decision. Run trac review to "
						 "see it",
				 i->path);
	/* people have read the reasons already */
	if (!i->c->wants_result)
		return fault_set(f, FAULT_INPUT, "%s: %u of %lu rows need a decision. Run trac "
						 "review to list them",
				 i->path, i->waiting, rows);
	fault_take(f, FAULT_INPUT, i->first.text, i->first.parts);
	return fault_prefix(f, "%s: %u of %lu rows need a decision. Run trac review to list them",
			    i->path, i->waiting, rows);
}

/* --- for programs --- */

int listing_look(const struct listing *i, struct fault *f)
{
	const char *donor = i->donor_type
		? word_of(&trac__donor_type__descriptor, i->donor_type, false) : NULL;
	const uint64_t rows = i->good + i->bad;
	json_t *columns = json_array(), *missing = json_array(), *refused = json_array();
	json_t *doubts = json_array(), *sheets = json_array();
	struct doubts d;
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
			json_pack("{s:o, s:o, s:o, s:o, s:o, s:o, s:I, s:o}", "column",
				  json_text(c->title), "field",
				  json_text(c->passed ? NULL : c->is.field), "why",
				  json_text(why.text), "why_parts", json_text(why.parts), "like",
				  json_text(c == i->unread_results ? "wipe_result"
					    : c->passed == PASSED_UNKNOWN && !i->is_register
						    ? title_like(c->title)
						    : NULL),
				  "may_name", json_text(c->names ? c->name.text : NULL), "filled",
				  (json_int_t)c->filled, "values", values));
	}
	/* a person answers them at once, so the date is named beside what is asked before it */
	if (i->missing)
		json_array_append_new(missing, json_string(i->missing));
	if (i->missing && strcmp(i->missing, "date") && !listing_has(&i->list, "date"))
		json_array_append_new(missing, json_string("date"));
	for (unsigned k = 0; k < i->bad && k < ROWS_WAIT_MAX; k++) {
		const struct bad_row *row = &i->wait[k];
		json_array_append_new(refused, json_pack("{s:I, s:o, s:o, s:o}",
			"line", (json_int_t)row->line, "what", json_text(row->what),
			"why", json_text(row->why), "why_parts", json_text(row->why_parts)));
	}
	list_doubts(&i->list, &d);
	for (unsigned k = 0; k < d.count; k++)
		json_array_append_new(doubts,
				      json_pack("{s:o, s:o}", "text", json_text(d.at[k].text),
						"text_parts", json_text(d.at[k].parts)));
	/* those of a workbook, for --sheet */
	for (unsigned k = 0; k < i->list.source.sheets; k++)
		json_array_append_new(sheets, json_text(i->list.source.sheet[k].name));
	return import_set_result(
		i->import,
		json_pack(
			"{s:o, s:o, s:I, s:I, s:I, s:I, s:I, s:I, s:I, s:o, s:o, s:o, s:o, s:o, s:o, s:o, s:s?, s:O*}",
			"file", json_path(i->path), "recorded_before", listing_before_json(i),
			"rows", (json_int_t)(rows ? rows : i->rows), "recorded", (json_int_t)0,
			"known_before", (json_int_t)0, "repeated", (json_int_t)0, "waiting",
			(json_int_t)i->bad, "without_donor", (json_int_t)i->nameless,
			"without_sensitivity", (json_int_t)i->unsaid, "columns", columns, "missing",
			missing, "donor_type", json_text(donor), "refused", refused, "doubts",
			doubts, "sheets", sheets, "ambiguous_date", json_text(i->import->ambiguous),
			"date_order", i->import->ambiguous_read, "history", i->history),
		f);
}
