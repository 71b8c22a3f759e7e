/* trac requests: lists, adds, closes and imports requests for equipment. */
#include "cli/workshop/render/request_rows.h"

#include <stdlib.h>
#include <string.h>

#include "cli/core/home/home.h"
#include "cli/core/output/json.h"
#include "cli/core/output/text.h"
#include "cli/core/wording/device_type.h"
#include "cli/terminal/wrap.h"
#include "cli/workshop/files/map.h"
#include "cli/workshop/import/import.h"
#include "cli/workshop/requests/requests.h"
#include "proto/calendar/commune.h"
#include "proto/event/check.h"

static const char *type_word(int type)
{
	return word_of(&trac__device_type__descriptor, type, false);
}

static const char *or_null(const char *text)
{
	return *text ? text : NULL;
}

/* --- the lists --- */

static json_t *flag_json(const char *stored)
{
	return *stored ? json_boolean(*stored == '1') : json_null();
}

static void write_household(struct rows *rows, const struct request *r)
{
	const bool is_offer = r->last.state == REQUEST_WAITING;
	row_text(rows, "person", _("Household"), or_null(r->text[REQUEST_PERSON]));
	row_text(rows, "prescriber", _("Prescriber"), or_null(r->text[REQUEST_PRESCRIBER]));
	row_text(rows, "public", NULL, word_of(&trac__public__descriptor, r->first.public, false));
	row_text(rows, "commune", NULL, or_null(r->text[REQUEST_COMMUNE]));
	row_json(rows, ANSWER_DISTRICT, flag_json(r->text[REQUEST_DISTRICT]));
	row_json(rows, ANSWER_CHARTER, flag_json(r->text[REQUEST_CHARTER]));
	row_text(rows, "reference", NULL, or_null(r->text[REQUEST_REFERENCE]));
	row_text(rows, "contact", NULL, or_null(r->text[REQUEST_CONTACT]));
	row_text(rows, "note", NULL, or_null(r->text[REQUEST_NOTE]));
	row_name(rows, "device", NULL, is_offer ? NULL : or_null(r->device));
	row_name(rows, "offer", NULL, is_offer ? or_null(r->device) : NULL);
	row_name(rows, NULL, _("Device"), r->device);
}

static void write_supplier(struct rows *rows, const struct supplier *s)
{
	row_next(rows);
	row_word(rows, "member", _("Workshop"), s->member, s->title);
	row_word(rows, "department", _("Département"), s->department,
		 department_name(s->department));
	row_count(rows, "ready", _("In stock"), s->count);
	row_day(rows, "counted", _("Counted on"), s->counted_ms, ZONE_HERE);
	row_text(rows, "contact", _("Contact"), or_null(s->contact));
}

/* Prints the suppliers of a type of device, or adds them to `json`. */
static int print_nearby(const struct context *c, struct nearby *n, int type, json_t *json,
			struct fault *f)
{
	struct supplier supplier[NEARBY_MAX];
	const int count = nearby_find(n, type, supplier);
	struct rows rows;
	rows_start(&rows, c, NULL);
	for (int i = 0; i < count; i++)
		write_supplier(&rows, &supplier[i]);
	if (c->json) {
		json_t *list = rows_json(&rows);
		json_object_set(json, type_word(type), count < 0 ? json_null() : list);
		json_decref(list);
		return 0;
	}
	fputc('\n', c->out);
	wrap_format(c->out,
		    count < 0
			    ? _("%s: not enough are ready here. No hub has answered, so the stock "
				"of the other workshops is unknown.\n")
		    : count ? _("%s: not enough are ready here. The nearest workshops that have "
				"one:\n")
			    : _("%s: not enough are ready here, and no other workshop has one.\n"),
		    device_type_name(type_word(type)));
	return rows_print(&rows, c->out, f);
}

static int print_requests(struct context *c, const struct arguments *a, const struct requests *all,
			  struct fault *f)
{
	struct nearby nearby = { .home = c->home };
	uint32_t lacking = 0; /* bits by type of device */
	struct rows rows;
	rows_start(&rows, c, a);
	rows.keys =
		"request,state,device_type,urgent,requested,closed,days,person,prescriber,public,"
		"commune,priority_district,charter_signed,reference,contact,note,device,offer";
	for (unsigned i = 0; i < all->count; i++) {
		const struct request *r = &all->at[i];
		if (!board_matches(r, a->count ? a->operand[0] : ""))
			continue;
		request_write_row(&rows, r);
		write_household(&rows, r);
		if (r->last.state == REQUEST_WAITING && !*r->device && rows.as != ROWS_CSV)
			lacking |= UINT32_C(1) << (r->first.device_type & 31);
	}
	if (!rows.count && rows.as == ROWS_TEXT && !c->quiet)
		fprintf(c->out, "%s\n", _("No request was found."));
	json_t *list = c->json ? rows_json(&rows) : NULL, *suppliers = json_object();
	int rc = c->json ? 0 : rows_print(&rows, c->out, f);
	for (int type = 1; rc == 0 && type < 32 && !home_is_standalone(c->home); type++) {
		if (lacking >> type & 1)
			rc = print_nearby(c, &nearby, type, suppliers, f);
	}
	if (c->json)
		rc = json_print(c->out,
				json_pack("{s:o, s:O}", "requests", list, "nearby", suppliers), f);
	json_decref(suppliers);
	nearby_clear(&nearby);
	return rc;
}

static void write_entrusted(struct rows *rows, const struct partners *p, unsigned i)
{
	const struct stock_row *row = &p->stock.row[i];
	const struct request *r = &p->at[i].request;
	row_next(rows);
	row_text(rows, "partner", _("Partner"), or_null(p->at[i].partner));
	row_name(rows, "device", _("Device"), row->device);
	row_time(rows, "since", NULL, row->since_ms, row->zone_minutes);
	row_count(rows, "days", _("Days"), stock_age(&p->stock, row->since_ms));
	row_name(rows, "request", _("Code"), or_null(r->code));
	row_text(rows, "person", _("Household"), or_null(r->text[REQUEST_PERSON]));
}

static int print_partners(struct context *c, const struct arguments *a, struct fault *f)
{
	struct rows rows;
	int rc = 0;
	rows_start(&rows, c, a);
	rows.keys = "partner,device,since,days,request,person";
	for (unsigned skip = 0, count = LOOKUP_LIST_MAX; rc == 0 && count == LOOKUP_LIST_MAX;
	     skip += count) {
		struct partners p;
		rc = partners_list(&p, c->home, skip, LOOKUP_LIST_MAX, f);
		count = rc == 0 ? p.stock.count : 0;
		for (unsigned i = 0; i < count; i++)
			write_entrusted(&rows, &p, i);
		partners_clear(&p);
	}
	if (rc < 0) {
		json_decref(rows_json(&rows));
		return -1;
	}
	if (c->json)
		return json_print(c->out, json_pack("{s:o}", "devices", rows_json(&rows)), f);
	if (!rows.count && rows.as == ROWS_TEXT && !c->quiet)
		fprintf(c->out, "%s\n", _("No device is with a partner."));
	return rows_print(&rows, c->out, f);
}

static int run_list(struct context *c, const struct arguments *a, struct fault *f)
{
	struct requests all = { 0 };
	int rc = 0;
	if (given(a, "partners") && (given(a, "closed") || a->count))
		return fault_set(f, FAULT_USAGE,
				 "--partners cannot be combined with --closed or a name");
	if (given(a, "partners"))
		return print_partners(c, a, f);
	if (given(a, "closed"))
		rc = board_list_closed(c->home, &all, f);
	else if ((rc = request_load_open(c->home, &all, f)) == 0)
		rc = board_offer(c->home, &all, f);
	if (rc == 0)
		rc = print_requests(c, a, &all, f);
	free(all.at);
	return rc;
}

/* --- changes --- */

static int read_words(char *const *word, int count, struct fields *out, struct fault *f)
{
	char name[FIELD_NAME_SIZE];
	for (int i = 0; i < count; i++) {
		const char *equals = strchr(word[i], '=');
		if (!equals)
			return fault_set(f, FAULT_USAGE, "\"%s\" is not of the form FIELD=VALUE",
					 quote_text(word[i]).text);
		/* Elsewhere "note" is the French name of another field. */
		if (!strncmp(word[i], "note=", strlen("note=")) || !fields_read_name(word[i], name))
			snprintf(name, sizeof name, "%.*s", (int)(equals - word[i]), word[i]);
		fields_drop(out, name);
		if (fields_add_argument(out, name, equals + 1, f) < 0)
			return -1;
	}
	return 0;
}

static int run_add(struct context *c, const struct arguments *a, struct fault *f)
{
	struct batch *r = calloc(1, sizeof *r);
	struct fields fields = { 0 };
	char code[REQUEST_CODE_SIZE];
	int rc = batch_open(r, c->home, f);
	if (rc == 0 && (rc = read_words(a->operand, a->count, &fields, f)) == 0)
		rc = request_add(r, &fields, NULL, code, f);
	if (rc >= 0 && c->json)
		rc = json_print(c->out, json_pack("{s:s, s:b}", "request", code, "new", rc), f);
	else if (rc >= 0 && !c->quiet)
		fprintf(c->out,
			rc ? _("Request %s is recorded.\n")
			   : _("Request %s was recorded earlier.\n"),
			code);
	fields_clear(&fields);
	batch_close(r);
	free(r);
	return rc < 0 ? -1 : 0;
}

static int run_edit(struct context *c, const struct arguments *a, struct fault *f)
{
	struct batch *r = calloc(1, sizeof *r);
	struct fields changes = { 0 };
	struct request known;
	const bool is_done = batch_open(r, c->home, f) == 0
			     && read_words(a->operand + 1, a->count - 1, &changes, f) == 0
			     && request_load(c->home, a->operand[0], &known, f) == 0
			     && request_edit(r, &known, &changes, f) == 0;
	fields_clear(&changes);
	batch_close(r);
	free(r);
	if (!is_done)
		return -1;
	if (c->json)
		return json_print(c->out, json_pack("{s:s}", "request", known.code), f);
	if (!c->quiet)
		fprintf(c->out, _("Request %s is updated.\n"), known.code);
	return 0;
}

static struct action_context act_by_terminal(const struct context *c,
					     char member[MEMBER_NAME_MAX + 1])
{
	home_member(c->home, member);
	return (struct action_context){ c->home, member, c->french, .thing = "device" };
}

static int run_close(struct context *c, const struct arguments *a, struct fault *f)
{
	char member[MEMBER_NAME_MAX + 1];
	const struct action_context by = act_by_terminal(c, member);
	const bool is_served = !strcmp(a->operand[1], REQUEST_SERVED);
	if (is_served != (a->count == 3))
		return fault_set(
			f, FAULT_USAGE,
			"specify a DEVICE after the reason served, and after no other reason");
	const int rc = (is_served ? request_serve(&by, "", a->operand[0], a->operand[2], f)
				  : request_close(&by, "", a->operand[0], a->operand[1], f));
	if (rc < 0)
		return -1;
	if (c->json)
		return json_print(c->out, json_pack("{s:o}", "closed", json_text(a->operand[0])),
				  f);
	if (!c->quiet)
		fprintf(c->out, "%s\n", _("The request is closed."));
	return 0;
}

static int run_reopen(struct context *c, const struct arguments *a, struct fault *f)
{
	if (request_reopen(c->home, a->operand[0], f) < 0)
		return -1;
	if (c->json)
		return json_print(c->out, json_pack("{s:o}", "request", json_text(a->operand[0])),
				  f);
	if (!c->quiet)
		fprintf(c->out, "%s\n", _("The request is open."));
	return 0;
}

static int print_import(struct context *c, const struct request_import *im, struct fault *f)
{
	struct buffer text;
	if (c->json)
		return json_print(c->out,
				  json_pack("{s:i, s:i, s:i, s:i, s:i, s:i, s:O}",
					    im->is_dry_run ? "would_record" : "recorded",
					    (int)im->count[ROW_RECORDED], "updated",
					    (int)im->count[ROW_UPDATED], "repeated",
					    (int)im->count[ROW_REPEATED], "closed",
					    (int)im->count[ROW_CLOSED], "skipped",
					    (int)im->list->settled, "undated",
					    (int)im->count[ROW_UNDATED], "refused", im->refused),
				  f);
	buffer_init(&text, FORM_TEXT_MAX);
	request_import_describe(im, &text);
	if (!c->quiet)
		wrap_format(c->out, "%s", text_end(&text));
	buffer_clear(&text);
	for (size_t i = 0; i < json_array_size(im->refused); i++) {
		const json_t *row = json_array_get(im->refused, i);
		wrap_format(c->err, _("Line %d: %s\n"),
			    (int)json_integer_value(json_object_get(row, "line")),
			    safe_sentence(json_string_value(json_object_get(row, "reason"))));
	}
	return 0;
}

static int run_import(struct context *c, const struct arguments *a, struct fault *f)
{
	char member[MEMBER_NAME_MAX + 1];
	struct request_import im = { .by = act_by_terminal(c, member),
				     .who = "",
				     .map.subject = &request_subject,
				     .sheet = given(a, "sheet"),
				     .is_dry_run = given(a, "dry-run") != NULL };
	int rc = dates_parse_option(given(a, "date-order"), &im.dates, f);
	if (rc == 0 && given(a, "map"))
		rc = map_read(&im.map, given(a, "map"), f);
	if (rc == 0 && given(a, "encoding"))
		rc = fields_set(&im.map.settings, MAP_ENCODING, given(a, "encoding"), f);
	if (rc == 0)
		rc = read_words(a->operand + 1, a->count - 1, &im.map.fixed, f);
	if (rc == 0 && (rc = request_import_run(&im, a->operand[0], f)) == 0)
		rc = print_import(c, &im, f);
	if (rc == 0 && json_array_size(im.refused))
		rc = fault_set(
			f, FAULT_INPUT,
			"some rows were refused. Correct them, and import the whole list again");
	request_import_clear(&im);
	return rc;
}

static const struct option_row list_options[] = {
	{ "closed", 0, NULL, false, N_("list the requests that are met or closed") },
	{ "partners", 0, NULL, false, N_("list the devices that partners have not passed on yet") },
	ROWS_CSV_OPTION,
	{ 0 },
};

const struct verb verb_requests = {
	.name = "requests",
	.operands = "[NAME]",
	.summary = N_("list the requests for equipment"),
	.manual = N_(
		"Lists the open requests: the urgent ones first, then the oldest. A waiting request\n"
		"is shown with a ready device. If there is none, the nearest workshops that have\n"
		"one are listed. NAME selects a household, a prescriber or the code of a request.\n\n"
		"To serve a request, give its code as the field need of a reservation or hand-over.\n\n"
		"Example:\n"
		"  trac requests CCAS"),
	.json = "{\"requests\": [{\"request\", \"state\", \"device_type\", \"urgent\": bool,\n"
		"   \"requested\": time, \"closed\": time, \"days\": N, \"person\", \"prescriber\",\n"
		"   \"public\", \"commune\", \"priority_district\": bool, \"charter_signed\": bool,\n"
		"   \"reference\", \"contact\", \"note\", \"device\", \"offer\"}],\n"
		" \"nearby\": {TYPE: [{\"member\", \"department\", \"ready\": N, \"counted\",\n"
		"   \"contact\"}] or null (no hub answered)}}\n"
		"--partners: {\"devices\": [{\"partner\", \"device\", \"since\": time, \"days\": N,\n"
		"   \"request\", \"person\"}]}",
	.option = list_options,
	.most = 1,
	.paged = true,
	.run = run_list,
};

const struct verb verb_requests_add = {
	.name = "requests add",
	.operands = "FIELD=VALUE...",
	.summary = N_("record a request for equipment"),
	.manual = N_(
		"The field device_type is required. The other fields are person, prescriber, public,\n"
		"urgent, date, commune, priority_district, charter_signed, reference, contact and\n"
		"note. A request with the same prescriber and reference is recorded only once, and is\n"
		"refused if its details differ. A person's second open request for one type of device\n"
		"needs confirm=repeated. Other members learn only the type of device, the urgency\n"
		"and the date.\n\n"
		"Example:\n"
		"  trac requests add device_type=laptop person=\"Mme Benali\" prescriber=CCAS"),
	.json = "{\"request\", \"new\": bool}",
	.least = 1,
	.most = OPERANDS_ANY,
	.run = run_add,
};

const struct verb verb_requests_edit = {
	.name = "requests edit",
	.operands = "REQUEST FIELD=VALUE...",
	.summary = N_("change a request"),
	.manual = N_(
		"The fields are those of trac requests add. An empty value removes the old one.\n\n"
		"Example:\n"
		"  trac requests edit n-7f3a9c21b04e urgent=yes contact=0612345678"),
	.json = "{\"request\"}",
	.least = 2,
	.most = OPERANDS_ANY,
	.run = run_edit,
};

const struct verb verb_requests_close = {
	.name = "requests close",
	.operands = "REQUEST REASON [DEVICE]",
	.summary = N_("close a request"),
	.manual = N_(
		"REASON is withdrawn, equipped_elsewhere, unreachable or mistake. A mistake is also\n"
		"removed from the indicators. A device that is reserved for the request is freed.\n"
		"If the household got a device by a hand-over that did not name the request, give\n"
		"the reason served and that DEVICE.\n\n"
		"Example:\n"
		"  trac requests close n-7f3a9c21b04e withdrawn"),
	.json = "{\"closed\"}",
	.least = 2,
	.most = 3,
	.run = run_close,
};

const struct verb verb_requests_reopen = {
	.name = "requests reopen",
	.operands = "REQUEST",
	.summary = N_("reopen a request that was closed without a device"),
	.manual = N_("The request keeps its date, and so its place in the list.\n\n"
		     "Example:\n"
		     "  trac requests reopen n-7f3a9c21b04e"),
	.json = "{\"request\"}",
	.least = 1,
	.most = 1,
	.run = run_reopen,
};

static const struct option_row import_options[] = {
	{ "dry-run", 'n', NULL, false, N_("check the list, but record nothing") },
	{ "map", 0, "FILE", false,
	  N_("a file of lines TITLE -> FIELD, TITLE -> - or FIELD=VALUE") },
	{ "sheet", 0, "NAME", false, N_("the sheet to read, if several contain a list") },
	{ "encoding", 0, "NAME", false,
	  N_("character encoding of a list from MS-DOS (CP850) or an old Mac (MACINTOSH)") },
	{ "date-order", 0, "ORDER", false,
	  N_("day-first or month-first, for dates such as 03/11/2026") },
	{ 0 },
};

const struct verb verb_requests_import = {
	.name = "requests import",
	.operands = "FILE [FIELD=VALUE...]",
	.summary = N_("import a prescriber's requests, or a partner's hand-overs"),
	.manual = N_(
		"FILE is a CSV, Excel or OpenDocument list. If it has serial numbers or IMEIs, each\n"
		"row with a date records that a partner has passed that device on to a household.\n"
		"Otherwise each row is a request. FIELD=VALUE applies to the rows that lack that field.\n"
		"A row that was imported before is not recorded again, and a changed one updates\n"
		"its request.\n\n"
		"Example:\n"
		"  trac requests import demandes.xlsx prescriber=CCAS"),
	.json = "{\"recorded\" or \"would_record\": N, \"repeated\": N, \"undated\": N,\n"
		" \"updated\": N, \"closed\": N (changed, but not taken), \"skipped\": N,\n"
		" \"refused\": [{\"line\": N, \"reason\"}]}",
	.option = import_options,
	.least = 1,
	.most = OPERANDS_ANY,
	.run = run_import,
};
