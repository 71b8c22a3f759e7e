/*
 * Converts a row of a register to events. A required detail that the row lacks gets the value that
 * claims least. An event that has no date is never recorded.
 */
#include <string.h>

#include "cli/core/output/clock.h"
#include "cli/workshop/files/cell.h"
#include "cli/workshop/import/register.h"
#include "proto/event/commune.h"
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
static const char *const converted[] = { "donor_number", "donor_type", "recipient_type",
					 "person",       "waste_code", NULL };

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

static int begin_step(struct row_plan *p, unsigned kind, const char *name, const char *date,
		      struct fault *f)
{
	struct row_step *s = &p->step[kind];
	struct civil c;
	char day[40];
	if (civil_read("date", date, &c, f) < 0)
		return -1;
	snprintf(day, sizeof day, "%04d-%02d-%02d", c.year, c.month, c.day);
	s->day = civil_to_ms(
		&(struct civil){ .year = c.year, .month = c.month, .day = c.day, .hour = 12 });
	return fields_say(&s->event, f, "kind", name, "date", day, NULL) < 0
		       ? -1
		       : copy_cells(p, identity, &s->event, f);
}

static int make_arrival(const struct register_import *r, struct row_plan *p, struct fault *f)
{
	struct fields *event = &p->step[ROW_ARRIVAL].event;
	const char *name = row_donor(&p->row->cells), *listed = cell_of(p, "donor_number");
	const char *type = meaning_or(r, p, "donor_type", register_meaning(r, "donor", name));
	char room[SIRET_SIZE + 2];
	const char *number = listed ? donor_read_number(listed, room)
				    : register_meaning(r, "siret", name);
	if (!cell_of(p, "arrived_on"))
		return fault_set(f, FAULT_INPUT, "the row has no date of arrival");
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
	const char *date, *result = row_wipe(r, &p->row->cells, 0, &date);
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

static int make_wipe(struct register_import *r, struct row_plan *p, unsigned disk, struct fault *f)
{
	struct fields *event = &p->step[ROW_WIPE + disk].event;
	const char *date, *type = cell_of(p, "device_type");
	const char *result = register_meaning(r, "wipe_result",
					      row_wipe(r, &p->row->cells, disk, &date));
	const bool is_phone = type
			      && type_is_phone((Trac__DeviceType)word_value(
				      &trac__device_type__descriptor, type));
	r->count[COUNT_UNDATED_WIPES] += !date && !strcmp(result, "success");
	if (!date || !strcmp(result, "none") || !strcmp(result, "no_disk"))
		return 0;
	if (!strcmp(result, "success")
	    && !strcmp(cell_word("pending_step", row_status(&p->row->cells)), "wipe"))
		return fault_set(
			f, FAULT_INPUT,
			"the row has a wipe, but its status says that the device is yet to be wiped");
	if (begin_step(p, ROW_WIPE + disk, "data_erased", date, f) < 0
	    || copy_cells(p, of_wipe, event, f) < 0
	    || row_add_disk(&p->row->cells, disk, event, f) < 0
	    || fields_say(event, f, "result", result, "technique",
			  meaning_or(r, p, "technique", is_phone ? "factory_reset" : "overwrite"),
			  NULL)
		       < 0)
		return -1;
	if (fields_are_reset(event))
		return 0;
	return add_default(event, "medium.type", "other", f) < 0
			       || add_default(event, "tool", "unknown", f) < 0
		       ? -1
		       : add_default(event, "verification", "no_verification", f);
}

static int make_declaration(struct row_plan *p, struct fault *f)
{
	const char *date = cell_of(p, "refurbished_on");
	if (!date || cell_answer("is_reset", date) != ANSWER_UNCLEAR)
		return 0;
	return begin_step(p, ROW_DECLARATION, "refurbished_declared", date, f);
}

static int complete_hand_over(const struct register_import *r, struct row_plan *p,
			      const char *person, struct fault *f)
{
	struct fields *event = &p->step[ROW_EXIT].event;
	char department[4];
	commune_department(r->batch->commune, department);
	if (p->fate == COUNT_SOLD && !cell_of(p, "price") && !cell_of(p, "price_cents"))
		return fault_set(f, FAULT_INPUT, "the device is sold, but the row has no price");
	if ((p->fate == COUNT_SOLD && copy_cells(p, of_sale, event, f) < 0)
	    || copy_cells(p, of_hand_over, event, f) < 0
	    || add_default(event, "department", department, f) < 0)
		return -1;
	return fields_say(event, f, "person", person, "public",
			  meaning_or(r, p, "public", "not_known"), "recipient_type",
			  meaning_or(r, p, "recipient_type", "final_user"), NULL);
}

static const char *find_exit_date(const struct row_plan *p)
{
	static const char *const own[REGISTER_COUNTS] = { [COUNT_SOLD] = "sold_on",
							  [COUNT_GIVEN] = "given_on",
							  [COUNT_LENT] = "lent_on",
							  [COUNT_RECYCLED] = "recycled_on" };
	const char *date = own[p->fate] ? cell_of(p, own[p->fate]) : NULL;
	date = date ? date : cell_of(p, "left_on");
	/* Some workshops write every exit under « Date de vente ». */
	for (unsigned k = COUNT_SOLD; !date && k <= COUNT_RECYCLED; k++)
		date = k != COUNT_LENT || p->fate == COUNT_STOCK ? cell_of(p, own[k]) : NULL;
	return date;
}

static int make_exit(const struct register_import *r, struct row_plan *p, struct fault *f)
{
	struct fields *event = &p->step[ROW_EXIT].event;
	const char *cell = row_status(&p->row->cells),
		   *status = register_meaning(r, "status", cell);
	const char *recipient = cell_of(p, cell_of(p, "person") ? "person" : "recipient");
	const struct exit *e = exits;
	while (e->status && strcmp(e->status, status) != 0)
		e++;
	p->fate = e->fate;
	const char *date = find_exit_date(p);
	if (!e->status)
		return !date ? 0
			     : fault_set(f, FAULT_INPUT,
					 "the device is in stock, but has an exit date. "
					 "If it came back, give its return a row of its own");
	if (!date)
		return fault_set(f, FAULT_INPUT,
				 "the status is \"%s\", but the row has no exit date",
				 quote_text(cell).text);
	if (begin_step(p, ROW_EXIT, e->kind, date, f) < 0)
		return -1;
	if (e->fate == COUNT_RECYCLED
	    && fields_say(event, f, "waste_code", cell_of(p, "waste_code"), "recipient",
			  recipient ? recipient : "unknown", NULL)
		       < 0)
		return -1;
	if (add_default(event, e->field, e->word, f) < 0)
		return -1;
	return e->fate <= COUNT_LENT ? complete_hand_over(r, p, recipient, f) : 0;
}

Trac__Event *row_step_try(const struct register_import *r, const struct row_step *s,
			  struct fault *f)
{
	struct defaults d = { .commune = r->batch->commune, .now_ms = clock_now_ms() };
	struct buffer bytes = { .max = SIZE_MAX };
	uint8_t id[EVENT_ID_SIZE];
	memcpy(d.id, s->id, EVENT_ID_SIZE);
	Trac__Event *e = fields_event(&s->event, &d, &bytes, id, f) < 0
				 ? NULL
				 : event_open((struct span){ bytes.data, bytes.used }, f);
	buffer_clear(&bytes);
	return e;
}

static int check_step(const struct register_import *r, const struct row_plan *p,
		      const struct row_step *s, struct fault *f)
{
	const struct row_step *arrival = &p->step[ROW_ARRIVAL], *left = &p->step[ROW_EXIT];
	const char *date = fields_value(&s->event, "date");
	if (s->day < arrival->day)
		return fault_set(f, FAULT_INPUT, "the date %s is before the arrival on %s", date,
				 fields_value(&arrival->event, "date"));
	if (left->day >= arrival->day && s->day > left->day)
		return fault_set(f, FAULT_INPUT, "the date %s is after the exit on %s", date,
				 fields_value(&left->event, "date"));
	Trac__Event *e = row_step_try(r, s, f);
	const int rc = e ? 0 : -1;
	unpack_free(e);
	return rc;
}

int row_plan_make(struct register_import *r, struct row_plan *p, struct fault *f)
{
	int rc = make_arrival(r, p, f) < 0 || make_description(r, p, f) < 0
				 || make_declaration(p, f) < 0
			 ? -1
			 : make_exit(r, p, f);
	for (unsigned disk = 0; rc == 0 && disk < LIST_DISKS_MAX; disk++)
		rc = make_wipe(r, p, disk, f);
	for (unsigned k = 0; rc == 0 && k < ROW_STEPS; k++)
		rc = p->step[k].event.count ? check_step(r, p, &p->step[k], f) : 0;
	return rc;
}

void row_plan_clear(struct row_plan *p)
{
	for (unsigned k = 0; k < ROW_STEPS; k++)
		fields_clear(&p->step[k].event);
	*p = (struct row_plan){ 0 };
}
