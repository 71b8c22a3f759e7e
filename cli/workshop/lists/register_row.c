/*
 * Converts a row of a register to events. A required detail that the row lacks gets the value that
 * claims least.
 */
#include <stdlib.h>
#include <string.h>

#include "cli/core/output/clock.h"
#include "cli/workshop/files/cell.h"
#include "cli/workshop/lists/register.h"
#include "proto/calendar/commune.h"
#include "proto/wire/unpack.h"

/* The cells that each step copies. */
static const char *const identity[] = { "serial", "maker",     "imei",  "uuid",
					"label",  "asset_tag", "scope", NULL };
static const char *const of_arrival[] = { "device_type", "model",          "lot",
					  "agreement",   "origin_commune", "in_service_on",
					  "retired_on",  "sensitivity",    "acquired",
					  NULL };
static const char *const of_description[] = { "cpu", "memory_bytes", "year", "weight_grams", NULL };
static const char *const of_wipe[] = { "tool",      "verification",  "verification_result",
				       "encrypted", "medium.serial", "medium.type",
				       NULL };
static const char *const of_hand_over[] = { "department", "priority_district", "prescriber",
					    "warranty_months", NULL };
static const char *const of_sale[] = { "price", "price_cents", NULL };
/* The cells that are converted. */
static const char *const converted[] = { "donor_number", "donor_type", "recipient_type", "person",
					 "waste_code",   "system",     "grade",          NULL };

static const struct exit {
	const char *status, *kind, *field, *word;
	enum register_count fate;
} exits[] = {
	{ "sold", "made_available", "mode", "solidarity_sale", COUNT_SOLD },
	{ "sold_dear", "made_available", "mode", "market_sale", COUNT_SOLD },
	{ "given", "made_available", "mode", "donation", COUNT_GIVEN },
	{ "lent", "made_available", "mode", "loan", COUNT_LENT },
	{ "rented", "made_available", "mode", "rental", COUNT_LENT },
	{ "recycled", "weee_handed_over", "waste_code", "160214", COUNT_RECYCLED },
	{ "dismantled", "dismantled", "part", "other", COUNT_OTHER_EXITS },
	{ "lost", "lost", "nature", "loss", COUNT_OTHER_EXITS },
	{ "stolen", "lost", "nature", "theft", COUNT_OTHER_EXITS },
	{ 0 },
};

static bool is_listed(const char *name, const char *const *names)
{
	while (*names && strcmp(*names, name) != 0)
		names++;
	return *names != NULL;
}

bool register_reads(const char *field)
{
	static const char *const *const lists[] = { identity, of_arrival,   of_description,
						    of_wipe,  of_hand_over, of_sale,
						    converted };
	for (size_t k = 0; k < sizeof lists / sizeof *lists; k++) {
		if (is_listed(field, lists[k]))
			return true;
	}
	return title_in_register(field, true) && strcmp(field, "result") != 0;
}

static int copy_cells(const struct row_plan *p, const char *const *names, struct fields *event,
		      struct fault *f)
{
	const struct fields *cells = &p->row->cells;
	for (const struct field *c = cells->at; c < cells->at + cells->count; c++) {
		if (is_listed(c->name, names) && fields_add(event, c->name, c->value, f) < 0)
			return -1;
	}
	return 0;
}

static int add_default(struct fields *event, const char *name, const char *value, struct fault *f)
{
	return fields_value(event, name) ? 0 : fields_say(event, f, name, value, NULL);
}

static const char *cell_of(const struct row_plan *p, const char *field)
{
	return fields_value(&p->row->cells, field);
}

static const char *meaning_or(const struct register_import *r, const struct row_plan *p,
			      const char *field, const char *otherwise)
{
	return cell_of(p, field) ? register_meaning(r, field, cell_of(p, field)) : otherwise;
}

int row_step_begin(const struct row_plan *p, struct row_step *s, const char *kind, struct fault *f)
{
	return fields_add(&s->event, "kind", kind, f) < 0 ? -1
							  : copy_cells(p, identity, &s->event, f);
}

bool row_step_is_failure(const struct row_step *s)
{
	const char *result = fields_value(&s->event, "result");
	return result && strcmp(result, "success") != 0;
}

bool row_step_is_loan(const struct row_step *s)
{
	const char *mode = fields_value(&s->event, "mode");
	return mode && (!strcmp(mode, "loan") || !strcmp(mode, "rental"));
}

bool line_is_loan(const struct life_line *line)
{
	const Trac__Event *e = line ? line->input->event : NULL;
	return e && e->body_case == TRAC__EVENT__BODY_MADE_AVAILABLE
	       && (e->made_available->mode == TRAC__MODE__LOAN
		   || e->made_available->mode == TRAC__MODE__RENTAL);
}

/* row_plan_date() adds the date. */
static int begin_step(struct row_plan *p, unsigned kind, const char *name, const char *date,
		      struct fault *f)
{
	struct row_step *s = &p->step[kind];
	return period_read(date, &s->stated, f) < 0 ? -1 : row_step_begin(p, s, name, f);
}

static int make_arrival(const struct register_import *r, struct row_plan *p, struct fault *f)
{
	struct fields *event = &p->step[ROW_ARRIVAL].event;
	const char *name = row_donor(&p->row->cells), *listed = cell_of(p, "donor_number");
	const char *type = meaning_or(r, p, "donor_type", register_meaning(r, "donor", name));
	char room[SIRET_SIZE + 2];
	const char *number = listed ? donor_read_number(listed, room)
				    : register_meaning(r, "siret", name);
	if (listed && !*number)
		return fault_set(f, FAULT_INPUT,
				 "\"%s\" is neither a SIRET (14 digits) nor an "
				 "association's RNA (W and 9 digits)",
				 quote_text(listed).text);
	/* « Particulier » is a type, and no name. */
	if (word_value(&trac__donor_type__descriptor, cell_word("donor_type", name)) > 0)
		name = "";
	if (begin_step(p, ROW_ARRIVAL, "received", cell_of(p, "arrived_on"), f) < 0
	    || copy_cells(p, of_arrival, event, f) < 0)
		return -1;
	return fields_say(event, f, "origin", "external", "donor_type", type, "donor",
			  *number ? number : name, NULL);
}

static int make_description(const struct register_import *r, struct row_plan *p, struct fault *f)
{
	struct fields *event = &p->step[ROW_DESCRIPTION].event;
	const char *result = row_wipe(r, &p->row->cells, 0).result;
	int rc = copy_cells(p, of_description, event, f);
	for (unsigned disk = 0; rc == 0 && disk < LIST_DISKS_MAX; disk++)
		rc = row_add_disk(&p->row->cells, disk, event, f);
	if (rc == 0 && !strcmp(register_meaning(r, "wipe_result", result), "no_disk"))
		rc = fields_add(event, "no_medium", "yes", f);
	if (rc < 0 || !event->count)
		return rc;
	if (fields_say(event, f, "device_type", cell_of(p, "device_type"), NULL) < 0
	    || add_default(event, "device_type", "other", f) < 0)
		return -1;
	return begin_step(p, ROW_DESCRIPTION, "identified", cell_of(p, "arrived_on"), f);
}

static bool names_reset(const char *text)
{
	return text && (strcasestr(text, "reset") || strcasestr(text, "initialis"));
}

/* A reset is stated by the title of a column, by the result, or by the encryption before it. */
static bool states_reset(const struct register_import *r, const struct row_plan *p)
{
	const struct list *l = &r->plan->list;
	for (const struct column *c = l->column; c < l->column + l->columns; c++) {
		if (!c->passed && names_reset(c->title))
			return true;
	}
	return names_reset(cell_of(p, "wipe_result")) || cell_of(p, FIELD_ENCRYPTED);
}

static int make_removal(struct row_plan *p, unsigned disk, const char *date, bool is_destroyed,
			struct fault *f)
{
	struct fields *event = &p->step[ROW_WIPE + disk].event;
	if (begin_step(p, ROW_WIPE + disk, is_destroyed ? "medium_destroyed" : "medium_removed",
		       date, f)
		    < 0
	    || row_add_disk(&p->row->cells, disk, event, f) < 0
	    || add_default(event, "medium.type", "other", f) < 0)
		return -1;
	return is_destroyed ? fields_add(event, "result", "success", f)
			    : fields_add(event, "destination", "to_stock", f);
}

static int make_wipe(const struct register_import *r, struct row_plan *p, unsigned disk,
		     struct fault *f)
{
	struct fields *event = &p->step[ROW_WIPE + disk].event;
	const struct row_wipe wipe = row_wipe(r, &p->row->cells, disk);
	const char *type = cell_of(p, "device_type"),
		   *result = register_meaning(r, "wipe_result", wipe.result);
	const bool is_phone = type
			      && type_is_phone((Trac__DeviceType)word_value(
				      &trac__device_type__descriptor, type));
	if (!*result || !strcmp(result, "none") || !strcmp(result, "no_disk")
	    || (wipe.is_implied && plan_setting_is(r->plan, MAP_WIPE_DATE, "unknown")))
		return 0;
	if (!strcmp(result, "destroyed") || !strcmp(result, "removed"))
		return make_removal(p, disk, wipe.date, !strcmp(result, "destroyed"), f);
	if (wipe.date && !strcmp(result, "success")
	    && !strcmp(cell_word("pending_step", row_status(&p->row->cells)), "wipe"))
		return fault_set(
			f, FAULT_INPUT,
			"the row has a wipe, but its status says that the device is yet to be wiped");
	if (begin_step(p, ROW_WIPE + disk, "data_erased", wipe.date, f) < 0
	    || copy_cells(p, of_wipe, event, f) < 0
	    || row_add_disk(&p->row->cells, disk, event, f) < 0)
		return -1;
	const int rc =
		fields_say(event, f, "result", result, "technique",
			   meaning_or(r, p, "technique", is_phone ? "factory_reset" : "overwrite"),
			   NULL);
	if (rc < 0)
		return -1;
	if (!cell_of(p, "technique") && !(is_phone && states_reset(r, p)))
		p->step[ROW_WIPE + disk].unstated = "technique";
	if (fields_are_reset(event))
		return 0;
	return add_default(event, "medium.type", "other", f) < 0
			       || add_default(event, "tool", "unknown", f) < 0
		       ? -1
		       : add_default(event, "verification", "no_verification", f);
}

/* Returns true if an earlier disk of the row has the very same event. */
static bool repeats_wipe(const struct row_plan *p, const struct row_step *s)
{
	for (const struct row_step *other = &p->step[ROW_WIPE]; other < s; other++) {
		bool is_same = other->event.count == s->event.count
			       && other->stated.from == s->stated.from;
		for (unsigned k = 0; is_same && k < s->event.count; k++)
			is_same = !strcmp(other->event.at[k].value, s->event.at[k].value);
		if (is_same)
			return true;
	}
	return false;
}

/* Wipes without serial numbers would count as attempts on one disk, so the worst result decides. */
static void keep_worst_wipes(const struct register_import *r, struct row_plan *p)
{
	bool has_data = false, has_unnamed = false;
	for (unsigned disk = 0; disk < LIST_DISKS_MAX; disk++) {
		const struct row_step *s = &p->step[ROW_WIPE + disk];
		const struct row_wipe wipe = row_wipe(r, &p->row->cells, disk);
		const bool is_unwiped = !wipe.is_implied
					&& !strcmp(register_meaning(r, "wipe_result", wipe.result),
						   "none");
		has_data |= is_unwiped || row_step_is_failure(s);
		has_unnamed |= (s->event.count || is_unwiped)
			       && !row_names_disk(&p->row->cells, disk);
	}
	for (struct row_step *s = &p->step[ROW_WIPE]; s < &p->step[ROW_DECLARATION]; s++) {
		if (!(has_data && has_unnamed && !row_step_is_failure(s)) && !repeats_wipe(p, s))
			continue;
		fields_clear(&s->event);
		*s = (struct row_step){ 0 };
	}
}

static int make_declaration(struct row_plan *p, struct fault *f)
{
	const char *date = cell_of(p, "refurbished_on");
	if (!date || cell_answer("is_reset", date) == ANSWER_NO)
		return 0;
	return begin_step(p, ROW_DECLARATION, "refurbished_declared", date, f);
}

static int complete_hand_over(const struct register_import *r, const struct row_plan *p,
			      const struct exit *e, struct fields *event, struct fault *f)
{
	char department[4];
	commune_department(r->batch->commune, department);
	if ((e->fate == COUNT_SOLD && copy_cells(p, of_sale, event, f) < 0)
	    || copy_cells(p, of_hand_over, event, f) < 0
	    || add_default(event, "department", department, f) < 0)
		return -1;
	return fields_say(event, f, "public", meaning_or(r, p, "public", "not_known"),
			  "recipient_type", meaning_or(r, p, "recipient_type", "final_user"), NULL);
}

static const struct exit *find_exit(const char *status)
{
	const struct exit *e = exits;
	while (e->status && strcmp(e->status, status) != 0)
		e++;
	return e;
}

/* Returns the first of these cells that has a date, or NULL. */
static const char *find_exit_date(const struct row_plan *p, enum register_count fate)
{
	static const char *const own[REGISTER_COUNTS] = { [COUNT_SOLD] = "sold_on",
							  [COUNT_GIVEN] = "given_on",
							  [COUNT_LENT] = "lent_on",
							  [COUNT_RECYCLED] = "recycled_on" };
	/* Some workshops write every exit under « Date de vente ». */
	const char *const field[] = { own[fate], "left_on", "sold_on", "given_on", "recycled_on" };
	for (size_t i = 0; i < sizeof field / sizeof *field; i++) {
		if (field[i] && cell_has_date(cell_of(p, field[i])))
			return cell_of(p, field[i]);
	}
	return NULL;
}

/* The row names the recipient of its last exit. */
static int make_exit(const struct register_import *r, struct row_plan *p, unsigned kind,
		     const struct exit *e, const char *date, struct fault *f)
{
	struct fields *event = &p->step[kind].event;
	const bool is_last = kind == ROW_SECOND_EXIT || p->fate == COUNT_IN_STOCK
			     || p->fate == e->fate;
	const char *recipient = is_last ? cell_of(p, cell_of(p, "person") ? "person" : "recipient")
					: NULL;
	if (begin_step(p, kind, e->kind, date, f) < 0)
		return -1;
	const int rc = e->fate == COUNT_RECYCLED
			       ? fields_say(event, f, "waste_code", cell_of(p, "waste_code"),
					    "recipient", recipient ? recipient : "unknown", NULL)
			       : 0;
	if (rc < 0)
		return -1;
	if (e->fate == COUNT_RECYCLED && !cell_of(p, "waste_code"))
		p->step[kind].unstated = "waste_code";
	if (add_default(event, e->field, e->word, f) < 0)
		return -1;
	if (e->fate > COUNT_LENT)
		return 0;
	return complete_hand_over(r, p, e, event, f) < 0
		       ? -1
		       : fields_say(event, f, "person", recipient, NULL);
}

/* A date of return that is still to come, or that a lent device has, is when the loan is due. */
static const char *find_return(const struct row_plan *p)
{
	const char *back = cell_of(p, "returned_on");
	struct period day;
	if (!back || (p->fate == COUNT_LENT && cell_of(p, "status")))
		return NULL;
	return period_read(back, &day, &(struct fault){ 0 }) == 0
			       && day.from > clock_now_ms() + 12 * INT64_C(3600000)
		       ? NULL
		       : back;
}

static const char *status_of(const struct register_import *r, const struct row_plan *p)
{
	const char *status = register_meaning(r, "status", row_status(&p->row->cells));
	if (strcmp(status, "sold") != 0)
		return status;
	const char *kind = row_sale_kind(r, &p->row->cells);
	kind = kind ? kind : plan_setting(r->plan, MAP_SALES);
	return kind && !strcmp(kind, "market") ? "sold_dear" : status;
}

bool row_plan_has_exit_in_stock(const struct register_import *r, const struct row_plan *p)
{
	return !strcmp(status_of(r, p), "stock") && cell_has_date(cell_of(p, "left_on"))
	       && !cell_of(p, "lent_on") && !list_column(&r->plan->list, "returned_on");
}

/* Some workshops repeat the day of an exit in several columns, but a device leaves only once. */
static bool has_two_exits(const struct row_plan *p)
{
	const char *const day[] = { cell_of(p, "sold_on"), cell_of(p, "given_on"),
				    cell_of(p, "recycled_on") };
	for (size_t i = 0; i < 3; i++) {
		const char *other = day[(i + 1) % 3];
		if (day[i] && other && (!cell_of(p, "status") || strcmp(day[i], other) != 0))
			return true;
	}
	return false;
}

static int make_exits(const struct register_import *r, struct row_plan *p, struct fault *f)
{
	const struct exit *e = find_exit(status_of(r, p));
	const struct list *l = &r->plan->list;
	/* The question about this status is open. */
	if (!*status_of(r, p))
		return 0;
	if (has_two_exits(p))
		return fault_set(
			f, FAULT_INPUT,
			"the row has two exits. Keep one, and add a row if the device came back");
	p->fate = e->fate;
	const char *back = find_return(p), *date = find_exit_date(p, e->fate),
		   *lent = cell_of(p, "lent_on");
	if (back && e->fate == COUNT_LENT)
		p->fate = COUNT_IN_STOCK;
	/* In a list of loans, the exit of a device that is in stock was a loan. */
	if (!lent && p->fate == COUNT_IN_STOCK
	    && (back || list_column(l, "returned_on")
		|| plan_setting_is(r->plan, MAP_STOCK_EXIT, "loan")))
		lent = cell_of(p, "left_on");
	if (row_plan_has_exit_in_stock(r, p) && plan_setting_is(r->plan, MAP_STOCK_EXIT, "ignore"))
		return 0;
	if (!lent || (!back && p->fate != COUNT_IN_STOCK)) {
		if (e->status)
			return make_exit(r, p, ROW_EXIT, e, date, f);
		return !date ? 0
			     : fault_set(
				       f, FAULT_INPUT,
				       "the device is in stock, but has an exit date. Empty that cell, or "
				       "answer with exit_in_stock=ignore or exit_in_stock=loan");
	}
	if (make_exit(r, p, ROW_EXIT, e->fate == COUNT_LENT ? e : find_exit("lent"), lent, f) < 0
	    || begin_step(p, ROW_RETURN, "returned", back, f) < 0
	    || fields_add(&p->step[ROW_RETURN].event, "reason", "loan_ended", f) < 0)
		return -1;
	return p->fate == COUNT_IN_STOCK ? 0 : make_exit(r, p, ROW_SECOND_EXIT, e, date, f);
}

int row_plan_fill(const struct register_import *r, struct row_plan *p, struct fault *f)
{
	int rc = make_arrival(r, p, f) < 0 || (!p->row->continues && make_description(r, p, f) < 0)
				 || make_declaration(p, f) < 0
			 ? -1
			 : make_exits(r, p, f);
	for (unsigned disk = 0; rc == 0 && disk < LIST_DISKS_MAX; disk++)
		rc = make_wipe(r, p, disk, f);
	keep_worst_wipes(r, p);
	return rc;
}

bool row_plan_lacks_price(const struct row_plan *p)
{
	return p->fate == COUNT_SOLD && !cell_of(p, "price") && !cell_of(p, "price_cents");
}

int row_step_copy_stated(const struct row_step *s, struct fields *out, struct fault *f)
{
	const int rc = fields_copy(out, &s->event, f);
	if (s->unstated)
		fields_drop(out, s->unstated);
	return rc;
}

/* --- validation --- */

Trac__Event *row_step_try(const struct register_import *r, const struct row_step *s,
			  struct fault *f)
{
	struct defaults d = { .commune = r->batch->commune, .now_ms = clock_now_ms() };
	struct buffer bytes = { .max = SIZE_MAX };
	struct fields stated = { 0 };
	uint8_t id[EVENT_ID_SIZE];
	memcpy(d.id, s->id, EVENT_ID_SIZE);
	Trac__Event *e = row_step_copy_stated(s, &stated, f) < 0
					 || fields_event(&stated, &d, &bytes, id, f) < 0
				 ? NULL
				 : event_open((struct span){ bytes.data, bytes.used }, f);
	fields_clear(&stated);
	buffer_clear(&bytes);
	return e;
}

static int check_step(const struct register_import *r, const struct row_plan *p, unsigned kind,
		      struct fault *f)
{
	const struct row_step *s = &p->step[kind], *arrival = &p->step[ROW_ARRIVAL];
	const struct row_step *left =
		&p->step[p->step[ROW_RETURN].day ? ROW_SECOND_EXIT : ROW_EXIT];
	const char *date = fields_value(&s->event, "date");
	if (s->day < arrival->day)
		return fault_set(f, FAULT_INPUT, "the date %s is before the arrival on %s", date,
				 fields_value(&arrival->event, "date"));
	if (left->day >= arrival->day && s->day > left->day)
		return fault_set(f, FAULT_INPUT, "the date %s is after the exit on %s", date,
				 fields_value(&left->event, "date"));
	if (kind == ROW_RETURN && s->day < s[-1].day)
		return fault_set(f, FAULT_INPUT, "the return on %s is before the loan on %s", date,
				 fields_value(&s[-1].event, "date"));
	Trac__Event *e = row_step_try(r, s, f);
	const int rc = e ? 0 : -1;
	unpack_free(e);
	return rc;
}

int row_plan_make(struct register_import *r, struct row_plan *p, struct fault *f)
{
	int rc = row_plan_fill(r, p, f) < 0 ? -1 : row_plan_date(r, p, f);
	if (rc == 0 && row_plan_lacks_price(p))
		return fault_set(f, FAULT_INPUT, "the device is sold, but the row has no price");
	for (unsigned k = p->row->continues ? ROW_WIPE : 0; rc == 0 && k < ROW_STEPS; k++)
		rc = p->step[k].event.count ? check_step(r, p, k, f) : 0;
	return rc;
}

static void clear_step(struct row_step *s)
{
	fields_clear(&s->event);
	fields_clear(&s->changes);
	unpack_free(s->edited);
	json_decref(s->differences);
}

void row_plan_clear(struct row_plan *p)
{
	for (unsigned k = 0; k < ROW_STEPS; k++)
		clear_step(&p->step[k]);
	clear_step(&p->comeback);
	clear_step(&p->naming);
	for (unsigned k = 0; k < ROW_FACTS; k++)
		fields_clear(&p->fact[k]);
	fields_clear(&p->links[0]);
	fields_clear(&p->links[1]);
	json_decref(p->renumbering);
	*p = (struct row_plan){ 0 };
}
