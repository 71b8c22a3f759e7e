/* Turns each row of a list into a request, or into the action "passed_on". */
#include "cli/workshop/requests/requests.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cli/core/output/clock.h"
#include "cli/core/output/day.h"
#include "cli/core/output/json.h"
#include "cli/core/output/messages.h"
#include "cli/core/output/observer.h"
#include "cli/core/output/progress.h"
#include "cli/core/output/text.h"
#include "cli/core/parties/parties.h"
#include "cli/core/provenance/provenance.h"
#include "cli/workshop/files/map.h"
#include "cli/workshop/import/import.h"
#include "cli/workshop/requests/request_list.h"
#include "proto/base/array.h"
#include "proto/calendar/commune.h"
#include "proto/device/device.h"
#include "proto/event/check.h"
#include "proto/redaction/name.h"
#include "proto/wire/unpack.h"

#define KEY_SIZE_MAX (2 * NAME_FOLDED_SIZE + TEXT_MAX + 100)

struct row {
	unsigned line;
	struct fields fields; /* owned */
	json_t *refusal;      /* owned; NULL unless the row is refused */
	/* These members are for a request. */
	struct request wanted;
	char day[TIME_TEXT];  /* "" if the list has no dates */
	struct request *same; /* It is the recorded request with that household, type and day. */
};

struct work {
	struct request_import *im;
	struct batch recording;
	unsigned count, room;
	struct row *row;       /* owned */
	struct requests known; /* They were recorded before. A row takes each at most once. */
	json_t *unclaimed;     /* It has their indexes, by make_family(). */
	json_t *seen;
};

/* Returns how often the key has occurred in the list so far. */
static json_int_t count_key(json_t *seen, const char *key)
{
	const json_int_t count = json_integer_value(json_object_get(seen, key)) + 1;
	json_object_set_new_nocheck(seen, key, json_integer(count));
	return count;
}

/* --- requests --- */

static bool is_same_name(const char *a, const char *b)
{
	char one[NAME_FOLDED_SIZE], other[NAME_FOLDED_SIZE];
	name_sort_key(a, one);
	name_sort_key(b, other);
	return !strcmp(one, other);
}

/* A row can only be a request that has the same prescriber, and the same reference or name. */
static const char *make_family(const struct request *r, char out[KEY_SIZE_MAX])
{
	char person[NAME_FOLDED_SIZE], prescriber[NAME_FOLDED_SIZE];
	const char *reference = r->text[REQUEST_REFERENCE];
	name_sort_key(*reference ? "" : r->text[REQUEST_PERSON], person);
	name_fold(r->text[REQUEST_PRESCRIBER], prescriber);
	snprintf(out, KEY_SIZE_MAX, "%s\t%s\t%s", prescriber, reference, person);
	return out;
}

static int read_known(struct work *w, struct fault *f)
{
	char key[KEY_SIZE_MAX];
	struct private_db *db = private_open(w->im->by.home, PRIVATE_READ, f);
	const bool is_read = db && requests_list(db, true, &w->known, f) == 0
			     && requests_list(db, false, &w->known, f) == 0;
	private_close(db);
	for (unsigned i = 0; is_read && i < w->known.count; i++) {
		if (!json_object_get(w->unclaimed, make_family(&w->known.at[i], key)))
			json_object_set_new_nocheck(w->unclaimed, key, json_array());
		json_array_append_new(json_object_get(w->unclaimed, key), json_integer(i));
	}
	return is_read ? 0 : -1;
}

enum { SAME_PERSON = 1, SAME_TYPE = 2, SAME_DAY = 4, SAME_ALL = 7 };

/* Takes the first unclaimed request that agrees with the row in exactly these points, or returns
 * NULL. A closed request is taken only for a row that is certainly the same. */
static struct request *claim_request(struct work *w, const struct row *row, unsigned points)
{
	char key[KEY_SIZE_MAX], day[TIME_TEXT];
	const char *person = row->wanted.text[REQUEST_PERSON];
	const bool is_certain = points == SAME_ALL
				&& (*row->day || *row->wanted.text[REQUEST_REFERENCE]);
	json_t *family = json_object_get(w->unclaimed, make_family(&row->wanted, key));
	for (size_t i = 0; i < json_array_size(family); i++) {
		struct request *r = &w->known.at[json_integer_value(json_array_get(family, i))];
		date_text(r->first.time_ms, r->first.zone_minutes, false, day);
		const unsigned same =
			(!*person || is_same_name(person, r->text[REQUEST_PERSON]) ? SAME_PERSON
										   : 0)
			| (r->first.device_type == row->wanted.first.device_type ? SAME_TYPE : 0)
			| (!*row->day || !strcmp(day, row->day) ? SAME_DAY : 0);
		if (same != points
		    || (r->last.state >= REQUEST_MET && !is_certain && points & SAME_PERSON))
			continue;
		json_array_remove(family, i);
		return r;
	}
	return NULL;
}

static int read_request(struct work *w, struct row *row, struct fault *f)
{
	const char *date = fields_text(&row->fields, "date");
	if (request_read(&w->recording, &row->fields, &row->wanted, f) < 0
	    || (*date && day_read(date, row->day, f) < 0))
		return -1;
	if (!*row->wanted.text[REQUEST_PERSON] && !*row->wanted.text[REQUEST_REFERENCE])
		return fault_set(f, FAULT_INPUT,
				 "the row has neither a name nor a reference. Add one");
	row->same = claim_request(w, row, SAME_ALL);
	return 0;
}

static int update_request(struct work *w, const struct request *r, const struct row *row,
			  struct fault *f)
{
	const int differs = request_differs(&w->recording, r, &row->fields, f);
	if (differs <= 0)
		return differs < 0 ? -1 : ROW_REPEATED;
	if (r->last.state >= REQUEST_MET)
		return ROW_CLOSED;
	return w->im->is_dry_run || request_edit(&w->recording, r, &row->fields, f) == 0
		       ? ROW_UPDATED
		       : -1;
}

/* Returns the request that the row changes, or NULL. Sets *f if a person has to decide. */
static struct request *find_changed(struct work *w, const struct row *row, struct fault *f)
{
	const bool has_reference = *row->wanted.text[REQUEST_REFERENCE];
	struct request *r = has_reference || *row->day
				    ? claim_request(w, row, SAME_PERSON | SAME_DAY)
				    : NULL;
	if (r && !has_reference)
		fault_set(f, FAULT_INPUT,
			  "this household has requested another type of device on the same "
			  "day (%s). Edit that request, or add the second one by hand",
			  r->code);
	if (r || !has_reference)
		return r;
	if ((r = claim_request(w, row, SAME_PERSON | SAME_TYPE)))
		return r;
	r = claim_request(w, row, SAME_TYPE | SAME_DAY);
	if (r
	    && (!name_is_cut(r->text[REQUEST_PERSON])
		|| request_differs(&w->recording, r, &row->fields, f)))
		fault_set(f, FAULT_INPUT,
			  "the request %s has this reference, but another name. Edit that "
			  "request, or give this row another reference",
			  r->code);
	return r;
}

/* A list that is sent again, with more rows or in another format, must give the same keys. Equal
 * rows without a reference are separate requests, and are numbered. */
static int add_request(struct work *w, const struct row *row, struct fault *f)
{
	char person[NAME_FOLDED_SIZE], prescriber[NAME_FOLDED_SIZE];
	char key[KEY_SIZE_MAX], code[REQUEST_CODE_SIZE];
	const char *reference = row->wanted.text[REQUEST_REFERENCE];
	name_sort_key(row->wanted.text[REQUEST_PERSON], person);
	name_fold(row->wanted.text[REQUEST_PRESCRIBER], prescriber);
	const int size = snprintf(key, sizeof key, "%s\t%s\t%d\t%s\t%s", person, prescriber,
				  row->wanted.first.device_type, row->day, reference);
	const json_int_t number = count_key(w->seen, key);
	snprintf(key + size, sizeof key - (size_t)size, "%lld", number);
	if (*reference && number > 1)
		return fault_set(f, FAULT_INPUT,
				 "an earlier row has the same reference, name, device and "
				 "date. Remove one row, or give it another reference");
	f->code = FAULT_NONE;
	const struct request *known = row->same ? row->same : find_changed(w, row, f);
	if (known)
		return f->code ? -1 : update_request(w, known, row, f);
	/* The list itself shows how many requests a household has. */
	w->recording.options.confirmed |= WARNING_BIT(WARNING_REPEATED);
	int is_new = request_add(&w->recording, &row->fields, key, code, f);
	/* A household may have one file number for all its requests. */
	if (is_new < 0 && fault_is(f, request_conflict))
		is_new = request_add_further(&w->recording, &row->fields, key, code, f);
	return is_new < 0 ? -1 : is_new ? ROW_RECORDED : ROW_REPEATED;
}

/* --- hand-overs --- */

static int make_answers(const struct selection *a, const struct action_type *k,
			const struct fields *row, struct fields *out, struct fault *f)
{
	static const char *const name[][2] = {
		{ "person", ANSWER_PERSON },
		{ "public", "public" },
		{ "date", ANSWER_DAY },
		{ "commune", ANSWER_HOUSEHOLD_COMMUNE },
		{ ANSWER_DISTRICT, ANSWER_DISTRICT },
		{ ANSWER_CHARTER, ANSWER_CHARTER },
		{ ANSWER_PRESCRIBER, ANSWER_PRESCRIBER },
	};
	for (size_t i = 0; i < sizeof name / sizeof *name; i++) {
		const char *value = fields_value(row, name[i][0]);
		if (value && fields_add(out, name[i][1], value, f) < 0)
			return -1;
	}
	if (action_propose_request(a, k, out, f) < 0)
		return -1;
	if (fields_value(out, "public"))
		return 0;
	/* "Not known" would keep the device out of the indicators for good. */
	return fault_set(f, FAULT_INPUT,
			 "this device has no request, so its target group is unknown. Add a column "
			 "named Public");
}

static int record_hand_over(const struct request_import *im, struct selection *a,
			    const struct fields *row, struct fault *f)
{
	struct action said = { FROM_FORM, action_get(ACTION_PASSED_ON), .selection = a,
			       .worker = im->who };
	random_event_id(clock_now_ms(), said.id);
	int rc = make_answers(a, said.type, row, &said.fields, f);
	if (rc == 0)
		rc = selection_submit(&said, im->is_dry_run, f);
	if (rc < 0 && a->errors.count)
		fault_set(f, FAULT_INPUT, "%s", a->errors.at->value);
	action_clear(&said);
	return rc < 0 ? -1 : ROW_RECORDED;
}

/* A row about a device that a household has is only a repetition if it states the same. */
static int compare_hand_over(const struct selection *a, const struct fields *row, struct fault *f)
{
	const struct form *s = a->device;
	const struct life *life = life_meant(&s->known.life->view.lives, s->typed);
	const struct life_line *line = life ? life_hand_over(life, life->cycle_count - 1) : NULL;
	const char *person = fields_text(row, "person");
	char day[TIME_TEXT], recorded[TIME_TEXT] = "";
	Trac__Event *typed = NULL;
	if (day_read(fields_text(row, "date"), day, f) < 0
	    || (line && parties_read_hand_over(a->context.home, line->input->event, &typed, f) < 0))
		return -1;
	if (line)
		date_text(line->input->event->time_ms, event_zone(line->input->event), false,
			  recorded);
	const char *name = typed ? parties_recipient_name(typed) : NULL;
	const bool is_same = !strcmp(day, recorded)
			     && (!name || !*person || is_same_name(name, person));
	unpack_free(typed);
	if (is_same)
		return ROW_REPEATED;
	return fault_set(f, FAULT_INPUT,
			 "the device \"%s\" is recorded as handed to another household, "
			 "or on another day (%s). Check its number and the date",
			 quote_text(s->typed).text, recorded);
}

static int pass_on(struct work *w, struct fields *row, struct fault *f)
{
	struct selection a;
	if (lists_take_imeis(&w->im->list->list, row, f) < 0)
		return -1;
	char *name = (char *)fields_text(row, *fields_text(row, "imei") ? "imei" : "serial");
	if (!*name)
		return fault_set(f, FAULT_INPUT, "the row has no serial number. Add it");
	if (!*fields_text(row, "date"))
		return ROW_UNDATED;
	int rc = action_select(&a, &w->im->by, &name, 1, f);
	if (rc == 0 && !a.device->known.candidates && *fields_text(row, "serial")) {
		name = (char *)fields_text(row, "serial");
		selection_clear(&a);
		rc = action_select(&a, &w->im->by, &name, 1, f);
	}
	const struct form_known *known = rc == 0 ? &a.device->known : NULL;
	if (known && action_is_with_partner(known))
		rc = count_key(w->seen, a.device->query) == 1
			     ? record_hand_over(w->im, &a, row, f)
			     : fault_set(f, FAULT_INPUT,
					 "an earlier row has the same device. Remove one row");
	else if (known && known->status.state == STATE_DISTRIBUTED)
		rc = compare_hand_over(&a, row, f);
	else if (known)
		rc = fault_set(f, FAULT_INPUT,
			       "no partner has a device \"%s\". Check its serial number",
			       quote_text(name).text);
	selection_clear(&a);
	return rc;
}

/* --- the list --- */

static int choose_column(struct request_import *im, struct column *rival[2], struct fault *f)
{
	char above[600], answer[ANSWER_MAX] = "";
	const char *field = rival[0]->holds == HOLDS_DATE ? "date" : rival[0]->is.field;
	struct question q = { .above = above,
			      .ask = _("Type 1 or 2: "),
			      .help = _("The other column is not read.") };
	if (!observer_can_ask())
		return fault_set(f, FAULT_INPUT, MESSAGE_RIVAL_COLUMNS, rival[0]->title,
				 rival[1]->title, field);
	snprintf(above, sizeof above,
		 _("Which column has the field \"%s\"?\n  1 %s (%s)\n  2 %s (%s)\n"),
		 lists_label(field, im->by.french), safe(quote_text(rival[0]->title).text),
		 safe(rival[0]->sample[0].text), safe(quote_text(rival[1]->title).text),
		 safe(rival[1]->sample[0].text));
	while (strcmp(answer, "1") != 0 && strcmp(answer, "2") != 0) {
		if (observer_ask(&q, answer, f) < 0)
			return -1;
	}
	rival[*answer == '2']->passed = PASSED_NOT;
	rival[*answer != '2']->passed = PASSED_MAP;
	return 0;
}

static int open_list(struct request_import *im, const char *path, struct fault *f)
{
	struct column *rival[2];
	/* The reader would give the fixed fields also to the rows that have them. */
	im->defaults = im->map.fixed;
	im->map.fixed = (struct fields){ 0 };
	if (request_list_open(im->list, path, im->sheet, &im->map, f) < 0)
		return -1;
	while (request_list_find_rivals(im->list, rival)) {
		if (choose_column(im, rival, f) < 0)
			return -1;
	}
	if (request_list_check_dates(im->list, &im->defaults, f) < 0)
		return -1;
	const int rc = import_order_dates(im->by.home, im->dates, im->is_dry_run, path,
					  &im->list->list, &im->has_ambiguous_dates, f);
	if (rc < 0)
		return -1;
	return list_again(&im->list->list, f);
}

/* Keeps the fault as the row's refusal. Returns -1 if it is not a fault of that row. */
static int refuse_row(struct row *row, struct fault *f)
{
	char reason[FAULT_TEXT_MAX];
	if (f->code != FAULT_INPUT && f->code != FAULT_USAGE)
		return fault_prefix(f, "line %u", row->line);
	row->refusal = json_pack("{s:i, s:o}", "line", (int)row->line, "reason",
				 json_path(lang_fault(f, reason)));
	return 0;
}

/* All rows claim the requests that they repeat before any row is taken for a change. */
static int read_rows(struct work *w, struct fault *f)
{
	struct request_list *l = w->im->list;
	for (;;) {
		ARRAY_MORE(w->row, w->count, w->room);
		struct row *row = &w->row[w->count];
		*row = (struct row){ 0 };
		const int got = request_list_next(l, &w->im->defaults, &row->fields, f);
		if (got == 0)
			return 0;
		w->count++;
		row->line = l->list.line;
		if ((got < 0 || (!l->has_devices && read_request(w, row, f) < 0))
		    && refuse_row(row, f) < 0)
			return -1;
	}
}

static int record_rows(struct work *w, struct fault *f)
{
	struct request_import *im = w->im;
	struct progress p;
	int rc = 0;
	progress_start(&p, _("importing"), observer_explains());
	for (unsigned i = 0; rc == 0 && i < w->count; i++) {
		struct row *row = &w->row[i];
		const int result = row->refusal            ? -1
				   : im->list->has_devices ? pass_on(w, &row->fields, f)
							   : add_request(w, row, f);
		if (result >= 0)
			im->count[result]++;
		else if (!row->refusal)
			rc = refuse_row(row, f);
		if (row->refusal)
			json_array_append(im->refused, row->refusal);
		progress_update(&p, i, w->count, i);
	}
	progress_end(&p);
	return rc;
}

static int import_rows(struct work *w, struct fault *f)
{
	w->seen = json_object();
	w->unclaimed = json_object();
	const int rc = batch_open(&w->recording, w->im->by.home, f);
	w->recording.options.is_dry_run = w->im->is_dry_run;
	const bool is_done = rc == 0 && (w->im->list->has_devices || read_known(w, f) == 0)
			     && read_rows(w, f) == 0 && record_rows(w, f) == 0;
	batch_close(&w->recording);
	for (unsigned i = 0; i < w->count; i++) {
		fields_clear(&w->row[i].fields);
		json_decref(w->row[i].refusal);
	}
	free(w->row);
	free(w->known.at);
	json_decref(w->unclaimed);
	json_decref(w->seen);
	return is_done ? 0 : -1;
}

int request_import_run(struct request_import *im, const char *path, struct fault *f)
{
	struct work *w = calloc(1, sizeof *w);
	im->list = calloc(1, sizeof *im->list);
	im->refused = json_array();
	w->im = im;
	const int rc = open_list(im, path, f) < 0 ? -1 : import_rows(w, f);
	free(w);
	return rc;
}

static void describe_reading(const struct list *l, struct buffer *out)
{
	char words[FAULT_TEXT_MAX];
	struct doubts doubts;
	unsigned count = 0;
	for (const struct column *c = l->column; c < l->column + l->columns; c++) {
		if (c->passed && c->filled)
			write_format(out, "%s%s", count++ ? ", " : _("Columns that are not read: "),
				     *c->title ? safe(c->title) : _("an untitled column"));
	}
	write_format(out, "%s", count ? ".\n" : "");
	lists_find_doubts(l, &doubts);
	for (unsigned i = 0; i < doubts.count; i++)
		write_format(out, _("Warning: %s.\n"),
			     safe_sentence(lang_fault(&doubts.at[i], words)));
}

void request_import_describe(const struct request_import *im, struct buffer *out)
{
	const unsigned *count = im->count;
	if (im->list->has_devices)
		write_format(out,
			     im->is_dry_run ? _("Hand-overs to households to record: %u.\n")
					    : _("Hand-overs to households recorded: %u.\n"),
			     count[ROW_RECORDED]);
	else
		write_format(out,
			     im->is_dry_run ? _("Requests to record: %u.\n")
					    : _("Requests recorded: %u.\n"),
			     count[ROW_RECORDED]);
	if (count[ROW_UPDATED])
		write_format(out,
			     im->is_dry_run ? _("Requests to update: %u.\n")
					    : _("Requests updated: %u.\n"),
			     count[ROW_UPDATED]);
	if (count[ROW_REPEATED])
		write_format(out, _("Rows that were recorded earlier: %u.\n"), count[ROW_REPEATED]);
	if (count[ROW_CLOSED])
		write_format(
			out,
			_("Changed rows that are not taken, because their request is closed: %u.\n"),
			count[ROW_CLOSED]);
	if (count[ROW_UNDATED])
		write_format(out,
			     _("Rows without a date, whose device stays with the partner: %u.\n"),
			     count[ROW_UNDATED]);
	if (im->list->settled)
		write_format(
			out,
			_("Rows skipped as refused, cancelled, delivered or drafts: %u. If such a "
			  "request is still open here, close it.\n"),
			im->list->settled);
	if (im->list->computers)
		write_format(
			out,
			_("Rows that ask for a computer, which is taken to be a laptop: %u.\n"),
			im->list->computers);
	describe_reading(&im->list->list, out);
}

void request_import_clear(struct request_import *im)
{
	if (im->list)
		list_close(&im->list->list);
	free(im->list);
	map_clear(&im->map);
	fields_clear(&im->defaults);
	json_decref(im->refused);
}
