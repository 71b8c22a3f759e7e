/*
 * Proposes the columns that state wipes and exits. A title alone does not decide: « Effacement »
 * may hold dates or results, and a donor's list has exit dates too, but before the collection.
 *
 * An unread column becomes an open question if its cells look like a step of a device, and the list
 * has no other column for such a step. No word in this file decides a meaning.
 */
#include <stdlib.h>
#include <string.h>

#include "cli/core/output/text.h"
#include "cli/workshop/files/cell.h"
#include "cli/workshop/files/cell_date.h"
#include "cli/workshop/lists/register.h"

#define EXIT_DATES " left_on sold_on given_on lent_on recycled_on "
#define STEP_DATES " wiped_on refurbished_on" EXIT_DATES
#define ASK_RESULTS N_("This column may state the results of the wipes. What does it contain?")
#define ASK_STEP N_("This column may state a wipe or an exit. What does it contain?")
/* A list that exceeds the limit of a register is judged by this many rows. */
#define SAMPLE_ROWS 2000
/* A column is searched for dates until it has had this many other cells, and no date. */
#define UNDATED_CELLS_MAX 200

/* The contents of one column. */
struct contents {
	const char *field; /* in a register, or NULL */
	unsigned rank;     /* Of two columns for one field, that with the higher rank wins. */
	unsigned cells, dates, amounts, words, answers, failures, denials, exits, sales, loans,
		in_stock, types;
	const char *status;                /* the last known one */
	bool has_statuses;                 /* It has different ones. */
	unsigned later, same_day, earlier; /* the dates after, on and before their row's arrival */
	unsigned contradictions;           /* the denials in rows that have the date of a wipe */
	unsigned strays;                   /* the cells that say yes in other rows */
	const struct contents *rival;      /* the column that suits its field better, or NULL */
	bool differs;                      /* A cell states something else than that column's. */
	bool is_mapped;                    /* by the user, not by this file */
	bool is_of_disk;                   /* The title names the disk or its wipe. */
	struct column *as_date;
};

struct survey {
	struct list_plan *plan;
	struct list *list;
	struct contents *of, *end;
	struct hashtable serials; /* the hashes of the serial numbers, if the list has one date */
	unsigned repeats;
	struct cached_day {
		uint64_t key;
		int64_t day;
	} cache[4096];
};

static bool is_among(const char *word, const char *words)
{
	for (const char *at = words; word && *word && (at = strstr(at + 1, word));) {
		if (at[-1] == ' ' && at[strlen(word)] == ' ')
			return true;
	}
	return false;
}

static struct column *column_of(const struct survey *s, const struct contents *c)
{
	return &s->list->column[c - s->of];
}

/* Returns the first filled column for one of these fields, or NULL. */
static struct contents *find_field(const struct survey *s, const char *fields)
{
	for (struct contents *c = s->of; c < s->end; c++) {
		if (is_among(c->field, fields) && c->cells)
			return c;
	}
	return NULL;
}

/* --- reading the cells --- */

/* Returns the day or the month in a cell of the current row, or 0. */
static int64_t read_day(struct survey *s, const struct contents *c)
{
	const char *text = list_text(s->list, (unsigned)(c - s->of));
	const uint64_t key = hash_text(text) + c->as_date->date_order;
	struct cached_day *cached = &s->cache[key % (sizeof s->cache / sizeof *s->cache)];
	char room[CELL_VALUE_SIZE];
	struct civil day;
	if (strlen(text) <= 5 || !strpbrk(text, "0123456789"))
		return 0;
	if (cached->key != key) {
		const char *date = cell_value(c->as_date, text, room, &(struct fault){ 0 });
		const bool is_day = date
				    && (civil_parse(date, 0, &day) == 0 || cell_period(date, &day));
		*cached = (struct cached_day){ key, is_day ? civil_to_ms(&day) : 0 };
	}
	return cached->day;
}

static bool is_denial(const char *text)
{
	const char *result = cell_result(text);
	return result != text ? strcmp(result, "success") != 0
			      : title_has_word(text, FAILURE_WORDS);
}

static void count_words(struct contents *c, const char *text)
{
	const char *result = cell_result(text), *status = register_known_status(text);
	c->answers += result != text;
	c->words += result == text;
	c->failures += !strcmp(result, "failure");
	c->denials += is_denial(text);
	if (!status)
		return;
	c->in_stock += !strcmp(status, "stock");
	c->exits += strcmp(status, "stock") != 0;
	c->sales += !strcmp(status, "sold");
	c->loans += !strcmp(status, "lent");
	c->has_statuses |= c->status && c->status != status;
	c->status = status;
}

static void count_cell(struct survey *s, struct contents *c, const char *text)
{
	const struct column *column = column_of(s, c);
	c->cells++;
	const ProtobufCEnumDescriptor *types = &trac__device_type__descriptor;
	if (!strcmp(column->is.field, "device_type"))
		c->types += word_value(types, cell_word("device_type", text)) > 0;
	if (!c->field && column->passed != PASSED_UNKNOWN && column->passed != PASSED_TWICE) {
		c->answers += c->is_of_disk && cell_result(text) != text;
		return;
	}
	if ((c->field || c->dates || c->cells <= UNDATED_CELLS_MAX)
	    && strpbrk(text, "0123456789")) {
		cell_see(c->as_date, text, s->list->line);
		c->dates += read_day(s, c) != 0;
	}
	c->amounts += strlen(text) < 12 && !text[strspn(text, "0123456789.,€EUR ")];
	/* Stages may be numbered, as in « 4 - Donné ». */
	const char *name = text + strspn(text, "0123456789 -.)");
	if (strlen(text) == 1 || !strpbrk(text, "0123456789"))
		count_words(c, text);
	else if (*name && register_known_status(name))
		count_words(c, name);
}

static int count_row(struct survey *s, struct fault *f)
{
	(void)f;
	for (struct contents *c = s->of; c < s->end; c++) {
		const char *text = list_text(s->list, (unsigned)(c - s->of));
		if (*text)
			count_cell(s, c, text);
	}
	return 0;
}

/* Returns the day that the best column for a field has in the current row, or 0. */
static int64_t read_field(struct survey *s, const char *field)
{
	const struct contents *best = NULL;
	for (const struct contents *c = s->of; c < s->end; c++) {
		if (c->dates && c->field && !strcmp(c->field, field)
		    && (!best || c->rank > best->rank) && s->list->place[c - s->of] != NOWHERE)
			best = c;
	}
	return best ? read_day(s, best) : 0;
}

static void count_serial(struct survey *s)
{
	const struct column *c = list_column(s->list, "serial");
	const char *text = c ? list_text(s->list, (unsigned)(c - s->list->column)) : "";
	if (!*text)
		return;
	if (hashtable_find(&s->serials, hash_text(text)) == HASHTABLE_END) {
		hashtable_add(&s->serials, hash_text(text));
		return;
	}
	s->repeats++;
}

static const char *cell_of(const struct survey *s, const struct contents *c)
{
	return c ? list_text(s->list, (unsigned)(c - s->of)) : "";
}

/* Returns true if a cell states something that its rival does not. */
static bool contradicts_rival(struct survey *s, const struct contents *c, const char *text)
{
	const char *other = cell_of(s, c->rival);
	if (is_among(c->field, " status ")) {
		const char *own = register_known_status(text), *its = register_known_status(other);
		/* A device that has left may still be « Testé ». */
		if (!own
		    || (!strcmp(own, "stock")
			&& (!its || !strcasestr(column_of(s, c)->title, "stat"))))
			return false;
		return its ? own != its : !*other;
	}
	if (is_among(c->field, " wipe_result "))
		return cell_result(text) != text
		       && strcmp(cell_result(text), cell_result(other)) != 0;
	if (is_among(c->field, " recipient price "))
		return !title_equal(text, other);
	return c->dates && read_day(s, c) && read_day(s, c) != read_day(s, c->rival);
}

static int compare_row(struct survey *s, struct fault *f)
{
	(void)f;
	const int64_t arrival = read_field(s, "arrived_on");
	const int64_t from = arrival ? arrival : read_field(s, "created_on");
	const bool is_wiped = read_field(s, "wiped_on") != 0;
	unsigned dated = 0;
	for (struct contents *c = s->of; c < s->end; c++) {
		const int64_t day = from && c->dates ? read_day(s, c) : 0;
		const char *text = cell_of(s, c);
		c->later += day > from;
		c->same_day += day && day == from;
		c->earlier += day && day < from;
		c->differs = c->differs || (c->rival && *text && contradicts_rival(s, c, text));
		if (c->denials && !c->field && *text) {
			const bool is_yes = !strcmp(cell_result(text), "success");
			c->contradictions += is_wiped && is_denial(text);
			c->strays += !is_wiped && is_yes;
		}
		dated += c->dates > 0;
	}
	if (dated == 1)
		count_serial(s);
	return 0;
}

static int visit_rows(struct survey *s, unsigned most,
		      int (*visit)(struct survey *, struct fault *), struct fault *f)
{
	int got = list_again(s->list, f) < 0 ? -1 : 1;
	while (s->list->rows < most && (got > 0 || (got < 0 && f->code == FAULT_INPUT))) {
		got = list_skip(s->list, f);
		if (got > 0 && visit(s, f) < 0)
			return -1;
	}
	return got < 0 && f->code != FAULT_INPUT ? -1 : 0;
}

/* --- from titles and contents to fields --- */

static void read_title(struct contents *c, const struct column *column)
{
	const bool is_date = !strcmp(column->is.field, "date");
	c->is_mapped = column->is.is_mapped;
	c->is_of_disk = title_has_word(column->title, WIPE_WORDS DISK_WORDS);
	if (c->is_mapped)
		c->field = title_in_register(column->is.field, true);
	else
		c->field = column->is.how == HOW_RESET ? "wipe_result"
						       : title_in_register(column->title, false);
	if (!c->field && is_date)
		c->field = "arrived_on";
	c->rank = c->is_mapped ? 3 + !is_date : is_date ? 1 + !column->passed : 0;
}

/* Returns the field of a title that is itself the status of an exit, as « Vendu » is, or NULL. */
static const char *field_of_fate(const char *title)
{
	static const char *const fields[] = { "sold_on", "given_on", "lent_on", "recycled_on" };
	const char *status = register_known_status(title);
	for (size_t i = 0; status && i < sizeof fields / sizeof *fields; i++) {
		if (!strncmp(fields[i], status, strlen(status)) && fields[i][strlen(status)] == '_')
			return fields[i];
	}
	return NULL;
}

static bool has_status(const struct survey *s)
{
	for (const struct contents *c = s->of; c < s->end; c++) {
		if (is_among(c->field, " status ") && (c->status || c->is_mapped))
			return true;
	}
	return false;
}

/* Corrects the field of a title by what its cells hold. */
static void read_contents(struct survey *s, struct contents *c)
{
	const struct column *column = column_of(s, c);
	const bool is_dated = c->dates > c->answers + c->exits;
	if (c->is_mapped)
		return;
	if (is_dated && is_among(c->field, " wipe_result status "))
		c->field = is_among(c->field, " wipe_result ") ? "wiped_on" : "left_on";
	if (c->field || column->passed != PASSED_UNKNOWN || has_status(s))
		return;
	/* A lone « Don » may be the origin of a device. */
	if (c->exits && (c->has_statuses || strcasestr(column->title, "stat")))
		c->field = "status";
	else if (2 * (c->dates + c->answers) > c->cells && !title_equal(column->title, "don"))
		c->field = field_of_fate(column->title);
}

/* « Date du don » may be an arrival or an exit. Beside another arrival, it is compared with
 * that. */
static struct contents *find_gift_date(struct survey *s)
{
	struct contents *gift = NULL, *arrival = NULL;
	for (struct contents *c = s->of; c < s->end; c++) {
		const struct column *column = column_of(s, c);
		if (!is_among(c->field, " arrived_on "))
			continue;
		if (!c->is_mapped && !strcmp(column->is.field, "date")
		    && strcasestr(column->title, "don"))
			gift = c;
		else if (!arrival)
			arrival = c;
	}
	if (!gift || !arrival)
		return NULL;
	gift->field = "given_on";
	/* Each row has an arrival, so a column with gaps is none. */
	return gift->dates < arrival->dates
			       && find_field(
				       s,
				       " status wiped_on refurbished_on left_on sold_on lent_on recycled_on ")
		       ? NULL
		       : gift;
}

static void doubt(struct survey *s, struct contents *c, const char *field, const char *ask)
{
	doubt_column(s->plan, (unsigned)(c - s->of), field, ask);
	c->field = NULL;
}

static bool is_doubted(const struct survey *s, const struct contents *c)
{
	return s->plan->reading.doubt[c - s->of].ask != NULL;
}

static uint64_t score(const struct survey *s, const struct contents *c)
{
	/* « État » is often the condition of a device. */
	const bool is_vague = !strcmp(c->field, "status")
			      && !strcasestr(column_of(s, c)->title, "stat");
	const unsigned rank = c->dates || c->rank ? c->rank : 0;
	return ((uint64_t)rank << 56) + ((uint64_t)c->exits << 28) + c->in_stock + c->dates
	       + (is_vague ? 0 : 1 + !!c->cells);
}

static bool overlaps(const struct survey *s, const struct contents *a, const struct contents *b)
{
	return list_overlaps(s->list, column_of(s, a), column_of(s, b));
}

/* Two mapped columns of a table share their field if no row fills both. */
static bool competes(const struct survey *s, const struct contents *a, const struct contents *b)
{
	return column_of(s, a)->tables & column_of(s, b)->tables
	       && !(a->is_mapped && b->is_mapped && !overlaps(s, a, b));
}

/* Returns the column of its tables that suits its field best, which may be itself. */
static const struct contents *find_best(const struct survey *s, const struct contents *c)
{
	const struct contents *best = c;
	for (const struct contents *other = s->of; c->field && other < s->end; other++) {
		if (other->field && !strcmp(other->field, c->field) && competes(s, c, other)
		    && score(s, other) + (other < best) > score(s, best))
			best = other;
	}
	return best;
}

static bool is_best(const struct survey *s, const struct contents *c)
{
	return find_best(s, c) == c && score(s, c) > 0;
}

static int survey_columns(struct survey *s, struct contents **gift, struct fault *f)
{
	const unsigned most = s->plan->reading.rows > REGISTER_ROWS_MAX && !list_kind(s->list)
				      ? SAMPLE_ROWS
				      : UINT_MAX;
	enum date_order order = DATES_UNDECIDED;
	if (visit_rows(s, most, count_row, f) < 0)
		return -1;
	for (const struct contents *c = s->of; c < s->end; c++)
		order |= c->field ? c->as_date->date_order : 0;
	for (struct contents *c = s->of; c < s->end; c++) {
		if (!c->as_date->date_order)
			c->as_date->date_order = order;
		read_contents(s, c);
	}
	*gift = find_gift_date(s);
	for (struct contents *c = s->of; c < s->end; c++) {
		const struct contents *best = c != *gift ? find_best(s, c) : c;
		c->rival = best != c && best != *gift ? best : NULL;
	}
	return visit_rows(s, most, compare_row, f);
}

/* --- assigning --- */

static void assign(struct survey *s, struct contents *c, const char *field)
{
	struct column *column = column_of(s, c);
	list_assign(s->list, column, field);
	column->date_order = c->as_date->date_order;
	column->ambiguous = c->as_date->ambiguous;
	/* The user may give another meaning to a known word. */
	column->holds = column->holds == HOLDS_WORD ? HOLDS_TEXT : column->holds;
}

/* Returns the column of results that is read, or NULL. A mapped one wins. */
static struct contents *find_results(const struct survey *s)
{
	struct contents *own = NULL, *plain = NULL;
	for (struct contents *c = s->end; c-- > s->of;) {
		if (is_among(c->field, " wipe_result result ") && is_best(s, c))
			*(is_among(c->field, " result ") ? &plain : &own) = c;
	}
	return !own || (plain && plain->is_mapped) ? plain : own;
}

static bool is_unread(const struct column *c)
{
	return c->passed ? c->passed != PASSED_MAP && c->passed != PASSED_PART
				   && !(c->passed == PASSED_NOTE && c->is.is_mapped)
			 : !strcmp(c->is.field, "result");
}

/* Asks about each unread column that may contradict the success of the wipes. */
static void doubt_results(struct survey *s, const struct contents *results)
{
	const bool has_dates = find_field(s, " wiped_on ") != NULL;
	for (struct contents *c = s->of; c < s->end; c++) {
		const char *title = column_of(s, c)->title;
		const bool names_wipe = title_has_word(title, WIPE_WORDS);
		const bool is_other = !names_wipe && title_has_word(title, OTHER_WORDS);
		const bool names_result = title_has_word(title,
							 " resultat result reussi succes success ")
					  || !strcmp(cell_result(title), "success");
		if (c == results || is_other || !is_unread(column_of(s, c)) || is_doubted(s, c))
			continue;
		if (results ? c->denials && (names_wipe || (names_result && !results->is_mapped))
			    : (names_wipe && c->answers + c->denials)
				      || (names_result && c->cells)) {
			doubt(s, c, "wipe_result", ASK_RESULTS);
			continue;
		}
		/* A column that says yes where there is no wipe has no results. */
		if (results || (c->strays && has_dates) || !(c->failures || c->contradictions))
			continue;
		if (2 * c->answers > c->cells || !s->plan->reading.is_register)
			doubt(s, c, "wipe_result", ASK_RESULTS);
	}
}

static void assign_wipes(struct survey *s)
{
	const struct column *date = list_column(s->list, "date");
	struct contents *results = find_results(s), *wiped = NULL;
	for (struct contents *c = s->of; c < s->end; c++)
		wiped = is_among(c->field, " wiped_on ") && is_best(s, c) ? c : wiped;
	if (date && date->is.is_mapped)
		wiped = &s->of[date - s->list->column];
	if (wiped)
		assign(s, wiped, "date");
	struct column *column = results ? column_of(s, results) : NULL;
	if (column && column->is.how != HOW_RESET && !(column->is.exact && !column->passed)) {
		assign(s, results, "result");
		column->is.how = HOW_RESULT;
	}
	doubt_results(s, results);
}

/* --- a register --- */

static bool looks_like_register(const struct survey *s)
{
	unsigned later = 0, earlier = 0;
	bool has_fates = false, has_exits = false, has_arrival = false;
	for (const struct contents *c = s->of; c < s->end; c++)
		has_exits |= is_among(c->field, " status ") && c->exits;
	for (const struct contents *c = s->of; c < s->end; c++) {
		const char *title = column_of(s, c)->title;
		has_arrival |= is_among(c->field, " arrived_on ") && (c->dates || c->rank);
		has_fates |= is_among(c->field, " status ")
			     && (c->sales || (c->exits && c->in_stock));
		/* A donor's delivery follows the collection too. */
		if (is_among(c->field, STEP_DATES)
		    && (has_exits
			|| !(strcasestr(title, "livr") || strcasestr(title, "deliver")))) {
			later += c->later;
			earlier += c->earlier;
		}
	}
	return has_arrival && later + has_fates > earlier;
}

/* A mapping that assigns a column or a value of a register states that the list is one. */
static bool is_mapped_as_register(const struct survey *s)
{
	for (const struct contents *c = s->of; c < s->end; c++) {
		if (c->is_mapped && c->field && !is_field(column_of(s, c)->is.field))
			return true;
	}
	return plan_maps_register_values(s->plan);
}

/* Version 1.3.0 advised kind=received for registers too. A donor does not give what it has sold, so
 * sales overrule that line, unless a person has answered or the donor is named. */
static bool has_own_sales(const struct survey *s)
{
	const struct lists_request *q = s->plan->request;
	if (*q->options.donor || q->options.donor_name || list_fixed(s->list, "donor")
	    || (q->answers && fields_value(&q->answers->fixed, "kind")))
		return false;
	for (const struct contents *c = s->of; c < s->end; c++) {
		if (is_among(c->field, " status ") && c->sales)
			return true;
	}
	return false;
}

static void assign_donors(struct survey *s)
{
	for (struct contents *c = s->of; c < s->end; c++) {
		struct column *column = column_of(s, c);
		if (strcmp(column->is.field, "donor") != 0)
			continue;
		bool is_number = strcasestr(column->title, "sire") != NULL;
		for (const struct contents *other = s->of; other < c; other++)
			is_number |= column->names_donor && is_among(other->field, " donor_name ")
				     && column_of(s, other)->tables & column->tables;
		column->passed = PASSED_TWICE;
		c->field = !c->cells ? NULL : is_number ? "donor_number" : "donor_name";
		c->rank = 1 + 2 * c->is_mapped;
	}
}

/* Asks about the titles that have two meanings. */
static void doubt_titles(struct survey *s, struct contents *gift)
{
	struct contents *results = find_results(s);
	bool has_tests = false;
	for (struct contents *c = s->of; c < s->end; c++) {
		const char *title = column_of(s, c)->title;
		has_tests |= title_has_word(title, TEST_WORDS);
		if (!c->is_mapped && c->cells && is_among(c->field, " lent_on ")
		    && spelling_may_mean_ready(title))
			doubt(s, c, NULL,
			      N_("Is this the day of a loan, or the day on which the device was ready?"));
	}
	/* « Résultat » is that of the wipe only beside its date, and in a list without tests. */
	const bool has_wipes = find_field(s, " wiped_on ") != NULL;
	if (results && !results->is_mapped && !strcmp(results->field, "result") && results->cells
	    && (has_tests || !has_wipes))
		doubt(s, results, "wipe_result", ASK_RESULTS);
	if (gift && gift->later > gift->earlier && !find_field(s, " left_on ") && !has_status(s))
		doubt(s, gift, "given_on", ASK_STEP);
}

/* Asks about each column that would lose its field to another one, unless an answer has decided. */
static void doubt_rivals(struct survey *s)
{
	const struct column *price = list_column(s->list, "price_cents");
	for (struct contents *c = s->of; c < s->end; c++) {
		const struct column *column = column_of(s, c);
		const bool is_shared = column_shares_title(s->list, column);
		if (c->is_mapped || !c->cells || is_doubted(s, c))
			continue;
		if ((c->differs && (is_shared || !c->rival->is_mapped))
		    || (is_shared && column->passed == PASSED_TWICE && c->exits))
			doubt(s, c, is_among(c->field, " wipe_result ") ? c->field : NULL,
			      ASK_RIVAL);
		else if (c->differs && !overlaps(s, c, c->rival))
			doubt(s, c, c->field, ASK_RIVAL);
		else if (price && price != column && !price->is.is_mapped && price->filled
			 && (is_among(c->field, " price ")
			     || !strcmp(column->is.field, "price_cents")))
			doubt(s, c, "price", ASK_RIVAL);
	}
}

/* Asks about a column whose title announces statuses, but whose values are all unknown. */
static void doubt_statuses(struct survey *s)
{
	const bool has_exits = find_field(s, EXIT_DATES) != NULL;
	for (struct contents *c = s->of; !list_column(s->list, "status") && c < s->end; c++) {
		const struct column *column = column_of(s, c);
		/* « État » is a known title, because it is often the condition. */
		const bool may_be_condition = column->passed == PASSED_REMARK;
		const bool is_named = is_among(c->field, " status ")
				      || (!c->field && column->passed == PASSED_UNKNOWN
					  && !c->is_of_disk
					  && title_has_word(column->title, " statut status ")
					  && !title_has_word(column->title, OTHER_WORDS));
		if (is_named && c->words && !c->is_mapped && !is_doubted(s, c)
		    && !(may_be_condition && has_exits))
			doubt(s, c, "status",
			      N_("This column may state what became of the devices. What does it contain?"));
	}
}

/* The steps for which a register has no column. */
struct missing_steps {
	bool arrival, wipe, wipe_date, status, exit_date, other_exit_dates, return_date;
};

static struct missing_steps find_missing_steps(const struct survey *s)
{
	const struct contents *status = find_field(s, " status "), *left = NULL;
	for (const struct contents *c = s->of; c < s->end; c++)
		left = is_among(c->field, EXIT_DATES) && c->dates ? c : left;
	const bool has_loans = find_field(s, " lent_on ") || (status && status->loans);
	return (struct missing_steps){
		.arrival = !list_has(s->list, "arrived_on") && !list_fixed(s->list, "date"),
		.wipe = !find_field(s, " wiped_on wipe_result result "),
		.wipe_date = !find_field(s, " wiped_on "),
		.status = !has_status(s),
		.exit_date = !left,
		.other_exit_dates = left && !has_status(s) && strcmp(left->field, "left_on") != 0,
		.return_date = has_loans && !find_field(s, " returned_on "),
	};
}

static bool may_be_step(const struct contents *c, const struct missing_steps *lacks)
{
	if (c->exits && strcmp(c->status, "given") != 0 && lacks->status)
		return true;
	if (2 * c->answers > c->cells)
		return (lacks->status && lacks->exit_date) || lacks->wipe;
	if (2 * c->dates <= c->cells)
		return false;
	return lacks->arrival
	       || ((c->later || c->same_day)
		   && (lacks->exit_date || lacks->other_exit_dates || lacks->wipe_date
		       || lacks->return_date));
}

/* Asks about the unknown columns that may hold a step which the list otherwise lacks. */
static void doubt_unknown(struct survey *s)
{
	const struct missing_steps lacks = find_missing_steps(s);
	for (struct contents *c = s->of; c < s->end; c++) {
		const struct column *column = column_of(s, c);
		const bool names_wipe = title_has_word(column->title, WIPE_WORDS);
		if (!is_unread(column) || c->field || !c->cells || is_doubted(s, c)
		    || (title_has_word(column->title, OTHER_WORDS) && !names_wipe)
		    || title_has_word(column->title, TITLE_PLANS))
			continue;
		if (column->passed == PASSED_UNKNOWN && may_be_step(c, &lacks))
			doubt(s, c, NULL, ASK_STEP);
		else if (lacks.wipe && (names_wipe || (c->is_of_disk && c->answers)))
			doubt(s, c, "wipe_result", ASK_RESULTS);
	}
}

/* Notes the unread columns that may deny a wipe, or have what the rows turn out to lack. */
static void note_candidates(struct survey *s)
{
	for (const struct contents *c = s->of; c < s->end; c++) {
		const struct column *column = column_of(s, c);
		const bool is_unknown = column->passed == PASSED_UNKNOWN;
		s->plan->reading.topic[c - s->of] = column_find_topic(column);
		if (column->passed == PASSED_REMARK && title_has_word(column->title, " cp postal "))
			s->plan->reading.doubt[c - s->of].candidate = "department";
		else if (2 * c->amounts > c->cells
			 && (is_unknown || column->passed == PASSED_REMARK))
			s->plan->reading.doubt[c - s->of].candidate = "price";
		else if (is_unknown && 2 * c->words > c->cells
			 && !title_has_word(column->title, OTHER_WORDS))
			s->plan->reading.doubt[c - s->of].candidate = "status";
	}
}

/* Returns true if a column in the same table is read as that field. */
static bool is_taken(const struct list *l, const struct column *c, const char *field)
{
	for (const struct column *other = l->column; other < l->column + l->columns; other++) {
		if (!other->passed && other->tables & c->tables && !strcmp(other->is.field, field))
			return true;
	}
	return false;
}

static void assign_register(struct survey *s, struct contents *gift)
{
	struct list *l = s->list;
	s->plan->reading.is_register = true;
	fields_drop(&l->fixed, "kind");
	assign_donors(s);
	doubt_titles(s, gift);
	doubt_rivals(s);
	if (gift && gift->field)
		gift->field = "arrived_on";
	struct contents *results = find_results(s);
	const bool has_arrival = find_field(s, " arrived_on ") || list_fixed(l, "date");
	for (struct contents *c = s->of; c < s->end; c++) {
		struct column *column = column_of(s, c);
		const struct column *type = list_column(l, "device_type");
		const char *field = c->field;
		if (is_among(field, " result created_on "))
			field = c == results                                ? "wipe_result"
				: *field == 'c' && !has_arrival && c->dates ? "arrived_on"
									    : NULL;
		else if (is_among(field, " wipe_result ") && results
			 && strcmp(results->field, field) != 0)
			field = NULL;
		if (field && is_best(s, c)
		    && (c->cells || strcmp(field, "arrived_on") != 0 || c->rank)
		    && (!column->passed || !is_field(field) || !is_taken(l, column, field)))
			assign(s, c, field);
		else if (!column->passed && !strcmp(column->is.field, "donor_type"))
			assign(s, c, "donor_type");
		if (type && !type->is.is_mapped && !s->of[type - l->column].types && c->types) {
			l->column[type - l->column].passed = PASSED_TWICE;
			column->passed = PASSED_NOT;
		}
		column->may_be_empty = true;
	}
	if (list_column(l, "wiped_on"))
		doubt_results(s, results);
	doubt_statuses(s);
	doubt_unknown(s);
	note_candidates(s);
}

/* In a list of movements, a device has one row for each step, and each row has one date. */
static int check_movements(const struct survey *s, struct fault *f)
{
	bool has_exits = false;
	for (const struct contents *c = s->of; c < s->end; c++)
		has_exits |= c->exits > 0;
	if (!has_exits || s->repeats < 2 || 4 * s->repeats < s->serials.count + s->repeats)
		return 0;
	return fault_set(
		f, FAULT_INPUT,
		"this is a list of movements, with several rows for each device, which "
		"cannot be imported. Copy it into a list with one row for each device, and "
		"these titles: %s",
		FAULT_WORDS("Serial number;Type;Manufacturer;Donor name;Date received;Wipe "
			    "date;Wipe result;Status;Exit date;Recipient;Price"));
}

static int propose(struct survey *s, bool has_wipes, struct fault *f)
{
	struct list_reading *reading = &s->plan->reading;
	const char *kind = list_fixed(s->list, "kind");
	const bool is_stated = kind && !strcmp(kind, KIND_REGISTER);
	struct contents *gift;
	if (survey_columns(s, &gift, f) < 0 || ((!kind || is_stated) && check_movements(s, f) < 0))
		return -1;
	for (const struct contents *c = s->of; c < s->end; c++) {
		reading->has_register_columns |=
			c != gift && is_among(c->field, STEP_DATES "status created_on ");
		reading->may_be_register |= c->cells
					    && is_among(c->field, STEP_DATES "status wipe_result ");
	}
	if (has_wipes)
		assign_wipes(s);
	else if (is_stated || is_mapped_as_register(s)
		 || (kind ? has_own_sales(s) : looks_like_register(s)))
		assign_register(s, gift);
	return 0;
}

int columns_propose(struct list_plan *plan, struct fault *f)
{
	struct list *l = &plan->list;
	const struct kind *k = list_kind(l);
	const bool has_wipes = k ? k->tag == TRAC__EVENT__BODY_DATA_ERASED
				 : list_column(l, "kind") && list_fixed(l, "result");
	bool is_candidate = !k;
	for (const struct column *c = l->column; c < l->column + l->columns; c++)
		is_candidate |= c->filled
				&& (title_in_register(c->is.is_mapped ? c->is.field : c->title,
						      c->is.is_mapped)
				    || c->is.how == HOW_RESET || strcasestr(c->title, "stat"));
	if (!has_wipes
	    && (!is_candidate || list_column(l, "kind")
		|| (k && k->tag != TRAC__EVENT__BODY_RECEIVED)))
		return 0;
	struct survey *s = calloc(1, sizeof *s);
	struct contents *all = calloc(l->columns + 1, sizeof *all);
	struct column *as_dates = calloc(l->columns + 1, sizeof *as_dates);
	int rc = -1;
	for (unsigned i = 0; i < l->columns; i++) {
		as_dates[i] = (struct column){ .is.field = "dated_on", .holds = HOLDS_DATE };
		all[i].as_date = &as_dates[i];
		read_title(&all[i], &l->column[i]);
	}
	plan->reading.is_surveyed = true;
	*s = (struct survey){ plan, l, all, .end = all + l->columns };
	rc = propose(s, has_wipes, f);
	hashtable_clear(&s->serials);
	free(as_dates);
	free(all);
	free(s);
	return rc;
}
