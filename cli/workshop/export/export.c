/* Selects the devices of an export, removes personal fields, and writes the rows. */
#include "cli/workshop/export/export.h"

#include <fcntl.h>
#include <stdlib.h>
#include <string.h>

#include "cli/core/home/home.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/files.h"
#include "cli/core/output/json_line.h"
#include "cli/core/output/observer.h"
#include "cli/core/output/progress.h"
#include "cli/core/output/said.h"
#include "cli/core/output/text.h"
#include "cli/core/wording/view_json.h"
#include "cli/workshop/certificate/certificate.h"
#include "cli/workshop/export/epcis.h"
#include "cli/workshop/export/internal.h"
#include "cli/workshop/export/reuse.h"
#include "cli/workshop/export/template.h"
#include "proto/calendar/commune.h"
#include "proto/device/device.h"
#include "proto/event/check.h"
#include "proto/event/event.h"
#include "store/files/huge_pages.h"

/* --- what speaks of people, and is left out, even as a code --- */

/* In any event: roles or pseudonyms, codes of households and of their requests. */
static const char *const never[] = { "operator", "commitment", "need" };
/* What is left of a hand-over to a household. */
static const char *const household[] = { "mode", "recipient_type", "department", "to_owner" };

bool personal_field(const char *field)
{
	for (unsigned i = 0; i < sizeof never / sizeof *never; i++) {
		if (!strcmp(field, never[i]))
			return true;
	}
	return false;
}

bool household_has(const Trac__Event *e)
{
	if (e->body_case != TRAC__EVENT__BODY_MADE_AVAILABLE)
		return false;
	const Trac__RecipientType to = e->made_available->recipient_type;
	return to != TRAC__RECIPIENT_TYPE__INTERMEDIARY && to != TRAC__RECIPIENT_TYPE__PUBLIC_BODY;
}

static bool is_to_household(json_t *event)
{
	const char *kind = json_string_value(json_object_get(event, "kind"));
	const char *to = json_string_value(json_object_get(json_object_get(event, "body"),
							   "recipient_type"));
	return kind && !strcmp(kind, "made_available")
	       && (!to || (strcmp(to, "intermediary") && strcmp(to, "public_body")));
}

void personal_leave_out_codes(json_t *event)
{
	json_t *body = json_object_get(event, "body");
	json_object_set_new(event, "operator", json_null());
	for (unsigned i = 0; i < sizeof never / sizeof *never; i++)
		json_object_del(body, never[i]);
}

void personal_leave_out(json_t *event)
{
	const json_t *body = json_object_get(event, "body");
	personal_leave_out_codes(event);
	if (!is_to_household(event))
		return;
	json_t *left = json_object();
	for (unsigned i = 0; i < sizeof household / sizeof *household; i++) {
		json_t *value = json_object_get(body, household[i]);
		if (value)
			json_object_set(left, household[i], value);
	}
	json_object_set_new(event, "body", left);
}

/* --- which devices: those of a donor or a lot come in one answer, others part by part --- */

struct asking {
	const struct export_choice *choice;
	export_take *take;
	void *ctx;
	struct progress progress;
	uint64_t listed, taken;
	struct reach reach;            /* of all answers so far */
};

/* --- what is of the choice --- */

bool export_counts(const struct view *v, const struct life_line *line)
{
	return view_entry(v, line)->counts && line_counts(line);
}

static bool fits(const struct asking *a, const struct view *v, const struct life_line *line)
{
	const Trac__Event *e = line->input->event;
	const struct export_choice *c = a->choice;
	char month[30];
	civil_format(e->time_ms, event_zone(e), month);
	month[MONTH_SIZE - 1] = '\0';
	return (!c->member || !strcmp(view_entry(v, line)->author->name, c->member))
	       && (!*c->from || strcmp(month, c->from) >= 0)
	       && (!*c->to || strcmp(month, c->to) <= 0);
}

static int take_events(struct asking *a, const struct view *v, const struct life *l,
		       const struct life_line *line, unsigned count, struct fault *f)
{
	for (unsigned i = 0; i < count; i++) {
		json_t *json = NULL;
		const struct export_row row = {
			.view = v, .life = l, .line = &line[i], .json = &json,
		};
		if (!fits(a, v, &line[i]))
			continue;
		const int rc = a->take(a->ctx, &row, f);
		json_decref(json);
		if (rc < 0)
			return -1;
		a->taken++;
	}
	return 0;
}

static int take_life(struct asking *a, const struct view *v, const struct life *l, struct fault *f)
{
	const struct export_row row = { .view = v, .life = l, .is_for_donor = a->choice->donor };
	unsigned i = 0;
	if (a->choice->events)
		return take_events(a, v, l, l->line, l->line_count, f);
	while (i < l->line_count && !fits(a, v, &l->line[i]))
		i++;
	if (i == l->line_count)
		return 0;
	a->taken++;
	return a->take(a->ctx, &row, f);
}

/* --- of a donor or a lot --- */

/* Other devices are in the answer because they have had a disk of the lot's or donor's devices. */
static int take_named(struct asking *a, const struct view *v, const struct donation *of,
		      struct fault *f)
{
	bool *is_named = calloc(v->lives.count + 1, sizeof *is_named);
	int rc = 0;
	donor_mark_lives(of, is_named);
	for (unsigned i = 0; i < v->lives.count && rc == 0; i++) {
		if (is_named[i])
			rc = take_life(a, v, &v->lives.life[i], f);
		progress_update(&a->progress, i, v->lives.count, a->taken);
	}
	for (unsigned i = 0; rc == 0 && a->choice->events && i < v->lives.other_count; i++) {
		if (donor_has_event(of, &v->lives.other[i]))
			rc = take_events(a, v, NULL, &v->lives.other[i], 1, f);
	}
	free(is_named);
	return rc;
}

static int take_answer(struct asking *a, const struct query *q, struct donor_choice named,
		       struct fault *f)
{
	struct donation of;
	if (q->view.bundle.message->cut)
		return fault_set(f, FAULT_LIMIT, "there are too many events for one export. Export "
						 "one lot at a time, with --lot");
	named.year = 0;
	named.accepts_any_donors = true;
	named.issuer = a->choice->member;
	const int rc = proof_collect(q, &named, &of, f) < 0 ? -1 : take_named(a, &q->view, &of, f);
	donor_clear(&of);
	return rc;
}

static int ask_named(struct asking *a, struct fault *f)
{
	struct query q = { 0 };
	struct proof_choice named;
	const struct choice_request request = { .donor = a->choice->donor, .lot = a->choice->lot };
	int rc = choice_read(&named, &request, a->choice->home, f);
	if (rc == 0)
		rc = choice_ask(&named, a->choice->home, &q, f);
	reach_add(&a->reach, &q.view.reach);
	if (rc == 0)
		rc = take_answer(a, &q, named.choice, f);
	query_clear(&q);
	choice_clear(&named);
	return rc;
}

/* --- of all --- */

#define DEVICES_PER_WRITEBACK 1000

static int take_listed(void *ctx, const struct view *v, const struct life *l, struct fault *f)
{
	struct asking *a = ctx;
	/* Start writing to disk early. If a large file were flushed all at once at the end, tracd's
	 * commits could wait for the disk meanwhile. */
	if (a->choice->out && ++a->listed % DEVICES_PER_WRITEBACK == 0)
		sync_file_range(fileno(a->choice->out), 0, 0, SYNC_FILE_RANGE_WRITE);
	progress_update(&a->progress, 0, 0, a->taken);
	return take_life(a, v, l, f);
}

static void notify_reach(const struct reach *r)
{
	struct buffer text = { .max = SAID_ROOM };
	reach_write(r, &text);
	if (text.used)
		observer_notice("%s\n", text_end(&text));
	buffer_clear(&text);
}

static int take_all(const struct export_choice *choice, export_take *take, void *ctx,
		    struct fault *f)
{
	struct asking a = { .choice = choice, .take = take, .ctx = ctx };
	const bool named = choice->donor || choice->lot;
	progress_start(&a.progress, _("exported"), choice->shows_progress);
	int rc = named ? ask_named(&a, f) : export_period(choice, take_listed, &a, &a.reach, f);
	progress_end(&a.progress);
	if (rc == 0 && (!choice->is_quiet || (reach_is_here(&a.reach) && !a.reach.kept)))
		notify_reach(&a.reach);
	if (rc == 0 && !a.taken)
		return fault_set(f, FAULT_ABSENT, "this node knows no device that matches. Check "
						  "the lot (trac lot), the member (trac members) "
						  "or the donor's SIRET");
	return rc;
}

/* Events are exported as other members see them, so a lot or a donor is selected by its code. */
int export_each(const struct export_choice *choice, export_take *take, void *ctx, struct fault *f)
{
	char lot[TEXT_MAX + 1], donor[TEXT_MAX + 1];
	struct export_choice coded = *choice;
	if (!choice->events)
		return take_all(choice, take, ctx, f);
	coded.lot = typed_code(choice->home, choice->lot, lot);
	coded.donor = typed_code(choice->home, choice->donor, donor);
	const bool was_withheld = typed_withhold(true);
	const int rc = take_all(&coded, take, ctx, f);
	typed_withhold(was_withheld);
	return rc;
}

/* --- JSON lines --- */

static int lines_row(void *out, const struct export_row *row, struct fault *f)
{
	size_t i;
	json_scratch_begin();
	json_t *event, *j = row->line ? view_event_json(row->view, row->line)
		: view_life_json(row->view, (unsigned)(row->life - row->view->lives.life));
	if (row->line) {
		personal_leave_out(j);
		json_object_set_new(j, "identifiers", row->life ? view_idents_json(row->life)
				    : json_array());
	}
	json_array_foreach(json_object_get(j, "events"), i, event)
		personal_leave_out(event);
	const int rc = json_line_write(j, out);
	json_scratch_end();
	fputc('\n', out);
	return rc < 0 ? fault_set(f, FAULT_IO, "cannot write the JSON output") : 0;
}

/* --- tables --- */

static const char *template_of(const struct export_choice *c, const struct export_format *as)
{
	if (strcmp(as->name, "csv") && strcmp(as->name, "xlsx"))
		return as->name;
	if (c->reuse)
		return "eco-organisme";
	if (c->events)
		return as->french ? "evenements" : "events";
	return as->french ? "appareils" : "devices";
}

/* Adds all devices up before the first row is written. */
static int write_reuse(const struct export_choice *c, struct template *t, struct fault *f)
{
	struct reuse *r = reuse_begin(c, c->home, f);
	const int rc = !r || export_each(c, reuse_device, r, f) < 0
		       ? -1 : reuse_rows(r, template_row, t, f);
	const char *lacks = rc == 0 ? reuse_without_siret(r) : NULL;
	if (lacks && !c->is_quiet)
		observer_notice(_("the workshop %s has no SIRET in the member log. To add the "
				  "number to the export, edit a copy of the template "
				  "eco-organisme.csv (see man trac). In the cell below the "
				  "title \"siret\", write an equals sign (which marks a fixed "
				  "value) and the number\n"), lacks);
	reuse_end(r);
	return rc;
}

static int write_table(const struct export_choice *c, const struct export_format *as,
		       struct fault *f)
{
	struct template *t = malloc(sizeof *t);
	int rc = template_open(t, c->home, template_of(c, as), as->is_workbook, c->out, f);
	if (rc == 0 && c->reuse)
		rc = write_reuse(c, t, f);
	else if (rc == 0)
		rc = export_each(c, template_row, t, f);
	if (rc == 0)
		rc = template_finish(t, f);
	template_close(t);
	free(t);
	return rc;
}

/* --- EPCIS --- */

static int write_epcis(const struct export_choice *c, struct fault *f)
{
	struct epcis document;
	if (!c->events)
		return fault_set(f, FAULT_USAGE, "EPCIS describes events, not devices. Run trac "
						 "export events --as epcis");
	if (epcis_begin(&document, c->out, c->home, f) < 0
	    || export_each(c, epcis_row, &document, f) < 0)
		return -1;
	epcis_finish(&document);
	return 0;
}

int export_write(const struct export_choice *choice, const struct export_format *format,
		 struct fault *f)
{
	if (!strcmp(format->name, "json"))
		return export_each(choice, lines_row, choice->out, f);
	if (!strcmp(format->name, "epcis"))
		return write_epcis(choice, f);
	return write_table(choice, format, f);
}
