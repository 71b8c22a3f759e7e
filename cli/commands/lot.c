/* trac lot: compares what was announced for a lot with what was received. */
#include "cli/render/lot_text.h"

#include <stdlib.h>

#include "cli/core/client/client.h"
#include "cli/core/contacts/contacts.h"
#include "cli/core/home/home.h"
#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/table.h"
#include "cli/core/output/text.h"
#include "cli/core/wording/name.h"
#include "cli/terminal/verb.h"
#include "cli/terminal/wrap.h"
#include "proto/wire/unpack.h"

/* Lots of a list without a name: some years of a workshop. */
#define LISTED_MAX 1000

/* --- the lot as a table, and for programs --- */

static const char *const match_name[] = { "arrived", "missing", "unexpected", "mismatch" };

static json_t *reference(const struct view *v, const struct life_input *at)
{
	return at ? entry_json(v->entry[at - v->input]) : json_null();
}

static json_t *types_json(const struct lot_report *r)
{
	json_t *list = json_array();
	for (unsigned i = 0; i < LOT_TYPES; i++) {
		if (r->announced[i] || r->received[i])
			json_array_append_new(list, json_pack(
				"{s:o, s:I, s:I}", "type",
				json_text(word_of(&trac__device_type__descriptor, (int)i, false)),
				"announced", (json_int_t)r->announced[i], "received",
				(json_int_t)r->received[i]));
	}
	return list;
}

static int print_json(struct context *c, const struct lot_report *r, struct fault *f)
{
	json_t *rows = json_array();
	for (unsigned i = 0; i < r->lot.count; i++) {
		const struct lot_row *row = &r->lot.row[i];
		json_array_append_new(rows, json_pack(
			"{s:s, s:o, s:o, s:o, s:o, s:b}", "match", match_name[row->match],
			"announced", ident_json(&row->announced), "received",
			ident_json(&row->received), "announcement",
			reference(&r->query.view, row->announcement), "reception",
			reference(&r->query.view, row->reception), "said", (int)row->is_given_up));
	}
	const unsigned *n = r->lot.number;
	return json_print(
		c->out,
		view_complete_json(&r->query.view,
				   json_pack("{s:o, s:o, s:I, s:i, s:i, s:i, s:i, s:o, s:o, s:b}",
					     "lot", json_text(r->choice.lot), "donor",
					     json_text(r->choice.donor), "promised",
					     (json_int_t)r->lot.promised, "arrived",
					     (int)n[LOT_ARRIVED], "missing", (int)n[LOT_MISSING],
					     "unexpected", (int)n[LOT_UNEXPECTED], "mismatch",
					     (int)n[LOT_MISMATCH], "types", types_json(r), "rows",
					     rows, "cut", (int)r->query.view.bundle.message->cut)),
		f);
}

static void events_cell(struct text_table *t, const struct view *v, const struct lot_row *row)
{
	const struct life_input *const at[] = { row->announcement, row->reception };
	char text[2][REFERENCE_MAX] = { "", "" };
	for (unsigned i = 0; i < 2; i++) {
		if (at[i])
			bundle_reference(v->entry[at[i] - v->input], text[i]);
	}
	table_cell(t, "%s%s%s", text[0], *text[0] && *text[1] ? " " : "", text[1]);
}

/* The rows that ask for something come first, in the order of enum lot_match behind "arrived". */
static int print_rows(struct context *c, const struct lot_report *r, const struct arguments *a,
		      struct fault *f)
{
	struct text_table t;
	char name[2][NAME_TEXT];
	const unsigned arrived = r->lot.number[LOT_ARRIVED];
	const unsigned count = given(a, "all") ? r->lot.count : r->lot.count - arrived;
	const bool detail = given(a, "detail");
	table_start(&t);
	table_column(&t, _("ANNOUNCED"), COLUMN_LEFT);
	table_column(&t, _("ARRIVED"), COLUMN_LEFT);
	table_column(&t, "", COLUMN_WRAP);
	if (detail)
		table_column(&t, _("EVENTS"), COLUMN_LEFT);
	for (unsigned i = 0; i < count; i++) {
		const struct lot_row *row = &r->lot.row[(i + arrived) % r->lot.count];
		table_line(&t);
		table_cell(&t, "%s", *row->announced.value
			   ? ident_text(&row->announced, c->french, name[0]) : "-");
		table_cell(&t, "%s", *row->received.value
			   ? ident_text(&row->received, c->french, name[1]) : "-");
		table_cell(&t, "%s", lot_row_text(row));
		if (detail)
			events_cell(&t, &r->query.view, row);
	}
	return table_print(&t, c->out, f);
}

static int print_types(struct context *c, const struct lot_report *r, struct fault *f)
{
	struct text_table t;
	char number[NUMBER_TEXT];
	table_start(&t);
	table_column(&t, _("TYPE"), COLUMN_LEFT);
	table_column(&t, _("ANNOUNCED"), COLUMN_RIGHT);
	table_column(&t, _("ARRIVED"), COLUMN_RIGHT);
	for (unsigned i = 0; i < LOT_TYPES; i++) {
		const char *type = i ? word_label(&trac__device_type__descriptor, (int)i, c->french)
			: _("type not known");
		if (!r->announced[i] && !r->received[i])
			continue;
		table_line(&t);
		table_cell(&t, "%s", type ? type : _("not stated"));
		table_cell(&t, "%s", number_text(r->announced[i], c->french, number));
		table_cell(&t, "%s", number_text(r->received[i], c->french, number));
	}
	return table_print(&t, c->out, f);
}

static int print_text(struct context *c, const struct lot_report *r, const struct arguments *a,
		      struct fault *f)
{
	const struct brief b = { .view = &r->query.view, .french = c->french, .out = c->out };
	const bool needs = lot_say_needs(&b, r);
	struct buffer sum;
	buffer_init(&sum, BRIEF_TEXT_MAX);
	lot_say_sum(&b, r, &sum);
	brief_say(&b, INK_PLAIN, &sum);
	buffer_clear(&sum);
	if (needs || (given(a, "all") && r->lot.count)) {
		fputc('\n', c->out);
		if (print_rows(c, r, a, f) < 0)
			return -1;
	}
	fputc('\n', c->out);
	if (print_types(c, r, f) < 0)
		return -1;
	if (r->query.view.bundle.message->cut)
		fprintf(c->out, "%s\n", _("The list is incomplete: only the newest devices are "
					  "shown."));
	brief_tell_reach(&b);
	return 0;
}

/* --- which lots and donors there are --- */

/* The lots, or the donors who have announced devices. */
static int print_some(struct context *c, const struct lot_names *l, bool donors, struct fault *f)
{
	struct text_table t;
	char day[TIME_TEXT], known[DONOR_NAME_SIZE];
	table_start(&t);
	table_column(&t, donors ? _("DONOR") : _("LOT"), COLUMN_LEFT);
	table_column(&t, donors ? _("ANNOUNCED") : _("LAST EVENT"), COLUMN_LEFT);
	if (donors)
		table_column(&t, "", COLUMN_WRAP);
	for (unsigned i = 0; i < l->count; i++) {
		const struct lot_name *one = &l->at[i];
		if (one->is_donor != donors)
			continue;
		table_line(&t);
		table_cell(&t, "%s", safe(one->name));
		table_cell(&t, "%s", date_text(one->time_ms, one->zone_minutes, c->french, day));
		if (donors)
			table_cell(&t, "%s",
				   donors_name(c->home, one->name, known) ? safe(known) : "");
	}
	return table_print(&t, c->out, f);
}

static int print_names(struct context *c, const struct lot_names *l, struct fault *f)
{
	if (l->count == l->donors)
		fprintf(c->out, "%s\n", _("This workshop has not recorded any event with a lot."));
	else if (print_some(c, l, false, f) < 0)
		return -1;
	if (l->donors) {
		fprintf(c->out, "\n");
		if (print_some(c, l, true, f) < 0)
			return -1;
	}
	if (l->more)
		fprintf(c->out, "%s\n", _("Older lots and donors are not shown."));
	return 0;
}

static json_t *some_json(const struct lot_names *l, bool donors)
{
	json_t *list = json_array();
	for (unsigned i = 0; i < l->count; i++) {
		if (l->at[i].is_donor == donors)
			json_array_append_new(list, json_pack(
				"{s:s, s:o}", donors ? "donor" : "lot", l->at[i].name, "time",
				json_time(l->at[i].time_ms, l->at[i].zone_minutes)));
	}
	return list;
}

static json_t *names_json(const struct lot_names *l)
{
	return json_pack("{s:o, s:o, s:b}", "lots", some_json(l, false), "donors",
			 some_json(l, true), "more", (int)l->more);
}

static int list_lots(struct context *c, struct fault *f)
{
	struct lot_names l;
	int rc = lot_names_ask(&l, c->home, LISTED_MAX, f);
	if (rc == 0)
		rc = c->json ? json_print(c->out, names_json(&l), f) : print_names(c, &l, f);
	free(l.at);
	return rc;
}

static int call_lot(struct context *c, char *lot, const char *name, struct fault *f)
{
	Trac__LotsRequest q = TRAC__LOTS_REQUEST__INIT;
	Trac__Request request = TRAC__REQUEST__INIT;
	if (!lot)
		return fault_set(f, FAULT_USAGE, "specify which lot to name: trac lot CODE "
						 "--called TEXT");
	q.lot = lot;
	q.called = (char *)name;
	request.body_case = TRAC__REQUEST__BODY_LOTS;
	request.lots = &q;
	Trac__Reply *r = client_ask_once(c->home, &request, TRAC__REPLY__BODY_LOTS, f);
	const int rc = r ? 0 : -1;
	unpack_free(r);
	return rc;
}

static int run(struct context *c, const struct arguments *a, struct fault *f)
{
	const char *typed = given(a, "donor"), *called = given(a, "called");
	char donor[TEXT_MAX + 1];
	struct lot_report r;
	if (called && call_lot(c, a->operand[0], called, f) < 0)
		return -1;
	if (!a->count && !typed)
		return list_lots(c, f);
	if (typed && donors_typed(c->home, typed, donor, f) < 0)
		return -1;
	const struct lot_choice choice = { .lot = a->operand[0], .donor = typed ? donor : NULL };
	int rc = lot_report_ask(&r, c->home, &choice, f);
	if (rc == 0)
		rc = c->json ? print_json(c, &r, f) : print_text(c, &r, a, f);
	lot_report_clear(&r);
	return rc;
}

static const struct option_row option[] = {
	{ "donor", 0, "SIRET", false, N_("compare this donor's announced devices with those that "
					 "arrived, in LOT or in all lots") },
	{ "called", 0, "TEXT", false, N_("give the lot a name on this node; other members see only "
					 "the lot's code") },
	{ "all", 'a', NULL, false, N_("also list the devices that arrived as announced") },
	{ "detail", 'd', NULL, false, N_("also print the references of the events") },
	{ NULL, 0, NULL, false, NULL },
};

const struct verb verb_lot = {
	.name = "lot", .operands = "[LOT]",
	.summary = N_("compare the devices announced for a lot or donor with those that arrived"),
	.manual = N_("Lists missing devices first, then unexpected devices, then misread serial "
		     "numbers.\n"
		     "Devices are matched by any of their identifiers. This node verifies every "
		     "event.\n"
		     "Without LOT, lists this workshop's lots and the donors who have announced "
		     "devices,\n"
		     "newest first.\n\n"
		     "Example:\n"
		     "  trac lot MAIRIE-7"),
	.json = "{\"lot\", \"donor\", \"promised\": N, \"arrived\", \"missing\", \"unexpected\", \"mismatch\": N,\n"
		" \"types\": [{\"type\", \"announced\": N, \"received\": N}],\n"
		" \"rows\": [{\"match\", \"announced\": IDENT or null, \"received\": IDENT or null,\n"
		"   \"announcement\", \"reception\": reference or null, \"said\": bool}], \"cut\": bool,\n"
		" " COMPLETE_JSON "}\n"
		"IDENT: {\"kind\", \"value\", \"scope\"}\n"
		"\"said\" is true if the workshop recorded that the device is missing.\n"
		"Without LOT: {\"lots\": [{\"lot\", \"time\"}],\n \"donors\": [{\"donor\", \"time\"}], \"more\": bool}",
	.option = option, .least = 0, .most = 1, .paged = true, .run = run,
};
