/*
 * Finds the columns that state wipes and exits. Their titles alone do not decide: « Effacement »
 * may hold dates or results, and a donor's list has exit dates too, but before the collection.
 */
#include <stdlib.h>
#include <string.h>

#include "cli/workshop/files/cell.h"
#include "cli/workshop/import/listing.h"

#define STEP_DATES " wiped_on refurbished_on left_on sold_on given_on lent_on recycled_on "

/* The contents of one column. */
struct survey {
	const char *field; /* in a register, or NULL */
	unsigned dates, results, failures, denials, exits, sales, in_stock, types;
	const char *status;      /* the last known one */
	bool has_statuses;       /* It has different ones. */
	unsigned later, earlier; /* the dates after and before the arrival of their row */
	bool is_mapped;          /* by the user, not by this file */
	struct column as_date;
};

static bool is_among(const char *word, const char *words)
{
	const char *at = word && *word ? strstr(words, word) : NULL;
	return at && at > words && at[-1] == ' ' && at[strlen(word)] == ' ';
}

static bool contains_any(const char *text, const char *const *parts)
{
	while (*parts && !strcasestr(text, *parts))
		parts++;
	return *parts != NULL;
}
#define CONTAINS(text, ...) contains_any(text, (const char *const[]){ __VA_ARGS__, NULL })

static const char *find_field(const struct column *c)
{
	if (c->is.is_mapped)
		return title_in_register(c->is.field, true);
	return c->is.how == HOW_RESET ? "wipe_result" : title_in_register(c->title, false);
}

/* Returns the day in a cell of the current row, or 0. */
static int64_t read_day(const struct list *l, const struct survey *all, unsigned k)
{
	char room[CELL_VALUE_SIZE];
	struct fault ignored;
	struct civil day;
	const char *text = list_text(l, k);
	const char *date = strlen(text) > 5 ? cell_value(&all[k].as_date, text, room, &ignored)
					    : NULL;
	return date && civil_parse(date, 0, &day) == 0 ? civil_to_ms(&day) : 0;
}

static void survey_cell(const struct list *l, struct survey *all, unsigned k)
{
	const struct column *c = &l->column[k];
	struct survey *s = &all[k];
	const char *text = list_text(l, k);
	if (!*text)
		return;
	if (!strcmp(c->is.field, "device_type"))
		s->types += word_value(&trac__device_type__descriptor,
				       cell_word("device_type", text))
			    > 0;
	if (s->field || !strcmp(c->is.field, "date")) {
		cell_see(&s->as_date, text, l->line);
		s->dates += read_day(l, all, k) != 0;
	}
	if (!s->field && c->passed != PASSED_UNKNOWN)
		return;
	/* The first letter of « échec » may be in any encoding. */
	s->denials += CONTAINS(text, "échec", "Échec", "echec", "chou", "fail", "erreur", "error")
		      || (CONTAINS(text, "chec") && !CONTAINS(text, "check"));
	if (strlen(text) > 1 && strpbrk(text, "0123456789"))
		return;
	const char *result = cell_result(text), *status = register_known_status(text);
	s->results += result != text;
	s->failures += !strcmp(result, "failure");
	s->denials += result != text && strcmp(result, "success") != 0;
	if (!status)
		return;
	s->in_stock += !strcmp(status, "stock");
	s->exits += strcmp(status, "stock") != 0;
	s->sales += !strcmp(status, "sold");
	s->has_statuses |= s->status && s->status != status;
	s->status = status;
}

/* Returns the column of the arrival's date, or -1. */
static int find_arrival(const struct list *l, const struct survey *all, const char *fields)
{
	const struct column *date = list_column(l, "date");
	if (date && is_among(all[date - l->column].field, " given_on "))
		date = NULL;
	for (unsigned k = 0; k < l->columns; k++) {
		if (is_among(all[k].field, fields) && all[k].dates
		    && (!date || l->column[k].is.is_mapped))
			return (int)k;
	}
	return date ? (int)(date - l->column) : -1;
}

static void compare_cell(const struct list *l, struct survey *all, unsigned k)
{
	const int arrival = all[k].dates ? find_arrival(l, all, " arrived_on ") : -1;
	const int64_t from = arrival < 0 ? 0 : read_day(l, all, (unsigned)arrival);
	const int64_t day = from ? read_day(l, all, k) : 0;
	all[k].later += day > from;
	all[k].earlier += day && day < from;
}

static int visit_cells(struct list *l, struct survey *all,
		       void (*visit)(const struct list *, struct survey *, unsigned),
		       struct fault *f)
{
	int got = list_again(l, f) < 0 ? -1 : 1;
	while (got > 0 || (got < 0 && f->code == FAULT_INPUT)) {
		got = list_next(l, NULL, f);
		for (unsigned k = 0; got != 0 && k < l->columns; k++)
			visit(l, all, k);
	}
	return got;
}

/* Finds the statuses under an unknown title. A lone « Don » may be the origin of a device. */
static void guess_status(const struct list *l, struct survey *all)
{
	for (const struct survey *s = all; s < all + l->columns; s++) {
		if (is_among(s->field, " status ") && s->status)
			return;
	}
	for (unsigned k = 0; k < l->columns; k++) {
		if (!all[k].field && all[k].exits
		    && (all[k].has_statuses || CONTAINS(l->column[k].title, "stat")))
			all[k].field = "status";
	}
}

/* « Date du don » is an exit in a list that has other steps, and a fuller column of arrivals. */
static void guess_gift_date(const struct list *l, struct survey *all)
{
	struct survey *gift = NULL, *arrival = NULL;
	bool has_steps = false;
	for (unsigned k = 0; k < l->columns; k++) {
		const struct column *c = &l->column[k];
		const bool is_date = !all[k].field && !strcmp(c->is.field, "date");
		has_steps |= is_among(all[k].field, STEP_DATES "status ");
		if (is_date && !c->is.is_mapped && CONTAINS(c->title, "don"))
			gift = &all[k];
		else if (!arrival && (is_date || is_among(all[k].field, " arrived_on ")))
			arrival = &all[k];
	}
	if (has_steps && gift && arrival && gift->dates < arrival->dates) {
		gift->field = "given_on";
		arrival->field = "arrived_on";
	}
}

static int survey_columns(struct listing *i, struct survey *all, struct fault *f)
{
	struct list *l = &i->list;
	enum date_order order = DATES_UNDECIDED;
	for (unsigned k = 0; k < l->columns; k++) {
		all[k].field = find_field(&l->column[k]);
		all[k].is_mapped = l->column[k].is.is_mapped;
		all[k].as_date = (struct column){ .is.field = "dated_on", .holds = HOLDS_DATE };
	}
	if (visit_cells(l, all, survey_cell, f) < 0)
		return -1;
	for (unsigned k = 0; k < l->columns; k++)
		order |= all[k].as_date.date_order;
	for (unsigned k = 0; k < l->columns; k++) {
		struct survey *s = &all[k];
		if (!s->as_date.date_order)
			s->as_date.date_order = order ? order : i->import->dates;
		if (!l->column[k].is.is_mapped && s->dates > s->results + s->exits)
			s->field = is_among(s->field, " wipe_result ") ? "wiped_on"
				   : is_among(s->field, " status ")    ? "left_on"
								       : s->field;
	}
	guess_status(l, all);
	guess_gift_date(l, all);
	return visit_cells(l, all, compare_cell, f);
}

/* Returns the column that suits a field best, or NULL. A mapped one always wins. */
static struct column *find_best(struct list *l, const struct survey *all, const char *field)
{
	struct column *best = NULL;
	uint64_t most = 0;
	for (unsigned k = 0; k < l->columns; k++) {
		struct column *c = &l->column[k];
		const struct survey *s = &all[k];
		if (!s->field || strcmp(s->field, field) != 0)
			continue;
		/* « État » is often the condition of a device. */
		const bool is_vague = !strcmp(field, "status") && !strcasestr(c->title, "stat");
		const uint64_t score = c->is.is_mapped
					       ? UINT64_MAX
					       : ((uint64_t)s->exits << 32) + s->in_stock + s->dates
							 + (is_vague ? 0 : 1 + !!c->filled);
		best = score > most ? c : best;
		most = score > most ? score : most;
	}
	return best;
}

static void assign(struct list *l, const struct survey *all, struct column *c, const char *field)
{
	if (!c)
		return;
	list_assign(l, c, field);
	c->date_order = all[c - l->column].as_date.date_order;
	c->ambiguous = all[c - l->column].as_date.ambiguous;
	/* The user may give another meaning to a known word. */
	c->holds = c->holds == HOLDS_WORD ? HOLDS_TEXT : c->holds;
}

/* `results` is the column of results that is read, or NULL. */
static bool may_state_results(const struct column *c, const struct survey *s,
			      const struct survey *results)
{
	const bool names_wipe = CONTAINS(c->title, "effac", "wip", "eras");
	const bool names_result = CONTAINS(c->title, "sultat", "result", "ussi", "succ")
				  && !CONTAINS(c->title, "test");
	if (results)
		return s->denials && (names_wipe || (names_result && !results->is_mapped));
	return s->failures || (names_wipe && s->results + s->denials)
	       || (names_result && c->filled);
}

/* Refuses a list in which an unread column may contradict the success of its wipes. */
static int check_unread_results(struct listing *i, const struct survey *all,
				const struct column *results, struct fault *f)
{
	for (unsigned k = 0; k < i->list.columns; k++) {
		const struct column *c = &i->list.column[k];
		const bool is_unread = c->passed ? c->passed != PASSED_MAP
						 : !strcmp(c->is.field, "result");
		if (c != results && is_unread
		    && may_state_results(c, &all[k],
					 results ? &all[results - i->list.column] : NULL)) {
			i->unread_results = c;
			return fault_set(
				f, FAULT_INPUT,
				"the column \"%.60s\" may state the results of the wipes. In a file for "
				"--map, write %.60s -> wipe_result to read it, or %.60s -> - to ignore it",
				c->title, c->title, c->title);
		}
	}
	return 0;
}

static struct column *find_results(struct list *l, const struct survey *all)
{
	struct column *own = find_best(l, all, "wipe_result"), *plain = find_best(l, all, "result");
	return !own || (plain && plain->is.is_mapped) ? plain : own;
}

/* --- a list of wipes --- */

static int assign_wipes(struct listing *i, const struct survey *all, struct fault *f)
{
	struct list *l = &i->list;
	struct column *date = (struct column *)list_column(l, "date"),
		      *results = find_results(l, all);
	assign(l, all, date && date->is.is_mapped ? date : find_best(l, all, "wiped_on"), "date");
	if (results && results->is.how != HOW_RESET && !(results->is.exact && !results->passed)) {
		assign(l, all, results, "result");
		results->is.how = HOW_RESULT;
	}
	return check_unread_results(i, all, results, f);
}

/* --- a register --- */

static bool is_register(const struct listing *i, const struct survey *all)
{
	const struct list *l = &i->list;
	const char *kind = list_fixed(l, "kind");
	unsigned later = 0, earlier = 0;
	bool is_mapped = i->map.values.count > 0, has_fates = false, has_exits = false;
	for (unsigned k = 0; k < l->columns; k++)
		has_exits |= is_among(all[k].field, " status ") && all[k].exits;
	for (unsigned k = 0; k < l->columns; k++) {
		const struct survey *s = &all[k];
		is_mapped |= l->column[k].is.is_mapped && s->field && !is_field(s->field);
		has_fates |= is_among(s->field, " status ")
			     && (s->sales || (s->exits && s->in_stock));
		/* A donor's delivery follows the collection too. */
		if (is_among(s->field, STEP_DATES)
		    && (has_exits || !CONTAINS(l->column[k].title, "livr", "deliver"))) {
			later += s->later;
			earlier += s->earlier;
		}
	}
	if (is_mapped || (kind && !strcmp(kind, KIND_REGISTER)))
		return true;
	/* A stated kind wins over the guess from dates and statuses. */
	return !kind && find_arrival(l, all, " arrived_on ") >= 0 && later + has_fates > earlier;
}

static void assign_donors(struct list *l, const struct survey *all)
{
	for (struct column *c = l->column; c < l->column + l->columns; c++) {
		if (strcmp(c->is.field, "donor") != 0)
			continue;
		const char *field = strcasestr(c->title, "sire") ? "donor_number" : "donor_name";
		if (c->names_donor && list_column(l, "donor_name"))
			field = "donor_number";
		c->passed = PASSED_TWICE;
		if (c->filled && !list_column(l, field))
			assign(l, all, c, field);
	}
}

static int assign_register(struct listing *i, const struct survey *all, struct fault *f)
{
	struct list *l = &i->list;
	int arrival = find_arrival(l, all, " arrived_on ");
	if (arrival < 0 && !list_fixed(l, "date"))
		arrival = find_arrival(l, all, " created_on ");
	i->is_register = true;
	fields_drop(&l->fixed, "kind");
	assign(l, all, arrival < 0 ? NULL : &l->column[arrival], "arrived_on");
	assign_donors(l, all);
	assign(l, all, find_results(l, all), "wipe_result");
	for (unsigned k = 0; k < l->columns; k++) {
		struct column *c = &l->column[k];
		const struct column *type = list_column(l, "device_type");
		const char *field = all[k].field;
		if (field && !is_among(field, " arrived_on created_on result wipe_result ")
		    && c == find_best(l, all, field) && (!c->passed || !list_column(l, field)))
			assign(l, all, c, field);
		else if (!c->passed && !strcmp(c->is.field, "donor_type"))
			assign(l, all, c, "donor_type");
		if (type && !type->is.is_mapped && !all[type - l->column].types && all[k].types) {
			l->column[type - l->column].passed = PASSED_TWICE;
			c->passed = PASSED_NOT;
		}
		c->may_be_empty = true;
	}
	return list_column(l, "wiped_on")
		       ? check_unread_results(i, all, list_column(l, "wipe_result"), f)
		       : 0;
}

int listing_survey(struct listing *i, struct fault *f)
{
	struct list *l = &i->list;
	const struct kind *k = listing_kind(l);
	const bool has_wipes = k ? k->tag == TRAC__EVENT__BODY_DATA_ERASED
				 : list_column(l, "kind") && list_fixed(l, "result");
	bool is_candidate = !k && list_fixed(l, "kind");
	for (unsigned n = 0; n < l->columns; n++)
		is_candidate |= l->column[n].filled
				&& (find_field(&l->column[n])
				    || CONTAINS(l->column[n].title, "stat"));
	if (!has_wipes
	    && (!is_candidate || list_column(l, "kind")
		|| (k && k->tag != TRAC__EVENT__BODY_RECEIVED)))
		return 0;
	struct survey *all = calloc(CSV_COLUMNS_MAX, sizeof *all);
	if (!all)
		return fault_set(f, FAULT_IO, "no memory");
	int rc = survey_columns(i, all, f);
	for (unsigned n = 0; n < l->columns; n++)
		i->has_register_columns |= is_among(all[n].field, STEP_DATES)
					   || is_among(all[n].field, " status created_on ");
	if (rc == 0 && has_wipes)
		rc = assign_wipes(i, all, f);
	else if (rc == 0 && is_register(i, all))
		rc = assign_register(i, all, f);
	free(all);
	return rc;
}
