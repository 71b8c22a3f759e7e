/* trac export: writes many devices or events for the systems of others. */
#include "cli/workshop/export/export.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "cli/core/home/home.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/files.h"
#include "cli/core/output/json_line.h"
#include "cli/core/output/progress.h"
#include "cli/core/output/said.h"
#include "cli/core/output/text.h"
#include "cli/core/wording/view_json.h"
#include "cli/render/completeness.h"
#include "cli/render/indicator_options.h"
#include "cli/terminal/complete.h"
#include "cli/workshop/certificate/proof_choice.h"
#include "cli/workshop/export/epcis.h"
#include "cli/workshop/export/export_period.h"
#include "cli/workshop/export/feed.h"
#include "cli/workshop/export/reuse.h"
#include "cli/workshop/export/template.h"
#include "proto/device/device.h"
#include "proto/event/check.h"
#include "proto/event/commune.h"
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
	struct context *c;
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
	const struct export_row row = { .view = v, .life = l };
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
	int rc = is_named ? 0 : fault_set(f, FAULT_IO, "not enough memory");
	if (is_named)
		donor_mark_lives(of, is_named);
	for (unsigned i = 0; is_named && i < v->lives.count && rc == 0; i++) {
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
	named.issuer = a->choice->member;
	const int rc = proof_collect(q, &named, &of, f) < 0 ? -1 : take_named(a, &q->view, &of, f);
	donor_clear(&of);
	return rc;
}

static int ask_named(struct asking *a, struct fault *f)
{
	struct query q = { .bytes = { 0 } };
	struct proof_choice named;
	int rc = proof_choice_read(&named, a->choice->given, a->c->home, clock_now_ms(), f);
	if (rc == 0)
		rc = choice_ask(&named, a->c->home, &q, f);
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

int export_each(struct context *c, const struct export_choice *choice, bool progress,
		export_take *take, void *ctx, struct fault *f)
{
	struct asking a = { .c = c, .choice = choice, .take = take, .ctx = ctx };
	const bool named = given(choice->given, "donor") || given(choice->given, "lot");
	progress_start(&a.progress, _("exported"), progress);
	int rc = named ? ask_named(&a, f) : export_period(c, choice, take_listed, &a, &a.reach, f);
	progress_end(&a.progress);
	if (rc == 0 && (!c->quiet || (reach_is_here(&a.reach) && !a.reach.kept)))
		reach_print(&a.reach, c->err);
	if (rc == 0 && !a.taken)
		return fault_set(f, FAULT_ABSENT, "this node knows no device that matches. Check "
						  "the lot (trac lot), the member (trac members) "
						  "or the donor's SIRET");
	return rc;
}

/* --- JSON lines --- */

struct exporting {
	struct context *c;
	struct export_choice choice;
	const char *as, *path;             /* path NULL: standard output */
	struct file_new file;              /* of path */
	FILE *out;
	uint64_t rows;
	char own[MEMBER_NAME_MAX + 1];     /* choice.member may point to it. */
};

static bool ends_in(const char *text, const char *end)
{
	const size_t size = strlen(text), tail = strlen(end);
	return size >= tail && !strcasecmp(text + size - tail, end);
}

static int lines_row(void *ctx, const struct export_row *row, struct fault *f)
{
	const struct exporting *e = ctx;
	size_t i;
	if (json_scratch_begin() < 0)
		return fault_set(f, FAULT_IO, "not enough memory");
	json_t *event, *j = row->line ? view_event_json(row->view, row->line)
		: view_life_json(row->view, (unsigned)(row->life - row->view->lives.life));
	if (row->line) {
		personal_leave_out(j);
		json_object_set_new(j, "identifiers", row->life ? view_idents_json(row->life)
				    : json_array());
	}
	json_array_foreach(json_object_get(j, "events"), i, event)
		personal_leave_out(event);
	const int rc = json_line_write(j, e->out);
	json_scratch_end();
	fputc('\n', e->out);
	return rc < 0 ? fault_set(f, FAULT_IO, "cannot write the JSON output") : 0;
}

/* --- tables --- */

static const char *template_of(const struct exporting *e)
{
	if (strcmp(e->as, "csv") && strcmp(e->as, "xlsx"))
		return e->as;
	if (e->choice.reuse)
		return "eco-organisme";
	if (e->choice.events)
		return e->c->french ? "evenements" : "events";
	return e->c->french ? "appareils" : "devices";
}

/* Adds all devices up before the first row is written. */
static int write_reuse(struct exporting *e, struct template *t, bool progress, struct fault *f)
{
	struct reuse *r = reuse_begin(&e->choice, e->c->home, f);
	const int rc = !r || export_each(e->c, &e->choice, progress, reuse_device, r, f) < 0
		       ? -1 : reuse_rows(r, template_row, t, f);
	const char *lacks = rc == 0 ? reuse_without_siret(r) : NULL;
	if (lacks && !e->c->quiet)
		fprintf(e->c->err, _("the workshop %s has no SIRET in the member log. To add the "
				     "number to the export, edit a copy of the template "
				     "eco-organisme.csv (see man trac). In the cell below the "
				     "title \"siret\", write an equals sign (which marks a fixed "
				     "value) and the number, as in =73282932000074\n"), lacks);
	reuse_end(r);
	return rc;
}

static int write_table(struct exporting *e, bool progress, struct fault *f)
{
	struct template *t = malloc(sizeof *t);
	const bool book = !strcmp(e->as, "xlsx") || (e->path && ends_in(e->path, ".xlsx"));
	if (!t)
		return fault_set(f, FAULT_IO, "not enough memory");
	int rc = template_open(t, e->c->home, template_of(e), book, e->out, f);
	if (rc == 0 && e->choice.reuse)
		rc = write_reuse(e, t, progress, f);
	else if (rc == 0)
		rc = export_each(e->c, &e->choice, progress, template_row, t, f);
	if (rc == 0)
		rc = template_finish(t, f);
	template_close(t);
	free(t);
	return rc;
}

/* --- EPCIS --- */

static int write_epcis(struct exporting *e, bool progress, struct fault *f)
{
	struct epcis document;
	if (!e->choice.events)
		return fault_set(f, FAULT_USAGE, "EPCIS describes events, not devices. Run trac "
						 "export events --as epcis");
	if (epcis_begin(&document, e->out, e->c->home, f) < 0
	    || export_each(e->c, &e->choice, progress, epcis_row, &document, f) < 0)
		return -1;
	epcis_finish(&document);
	return 0;
}

/* --- where it goes --- */

static int open_out(struct exporting *e, struct fault *f)
{
	e->out = e->c->out;
	if (!e->path && !strcmp(e->as, "xlsx") && isatty(fileno(e->out)))
		return fault_set(f, FAULT_USAGE, "a workbook cannot be printed to the terminal. "
						 "Specify a file with -o FILE.xlsx");
	if (!e->path)
		return 0;
	const mode_t hidden = umask(022);
	umask(hidden);
	if (file_begin(&e->file, e->path, 0666 & ~hidden, FILE_REPLACE, f) < 0)
		return -1;
	const int fd = fcntl(e->file.fd, F_DUPFD_CLOEXEC, 0);
	e->out = fd < 0 ? NULL : fdopen(fd, "w");
	if (e->out)
		return 0;
	fault_set(f, FAULT_IO, "%s: cannot be written: %s", e->path, strerror(errno));
	file_drop(&e->file);
	return -1;
}

static int close_out(struct exporting *e, int rc, struct fault *f)
{
	const bool bad = ferror(e->out) || fflush(e->out) != 0;
	if (rc == 0 && bad)
		rc = fault_set(f, FAULT_IO, "%s could not be written: is the disk full?",
			       e->path ? e->path : "the output");
	if (!e->path)
		return rc;
	fclose(e->out);
	if (rc == 0)
		return file_end(&e->file, f);
	file_drop(&e->file);
	return -1;
}

static int read_choice(struct exporting *e, const struct arguments *a, struct fault *f)
{
	const char *of = a->operand[0], *from = given(a, "from"), *to = given(a, "to");
	struct export_choice *c = &e->choice;
	const bool devices = !strcmp(of, "devices") || !strcmp(of, "appareils");
	c->events = !strcmp(of, "events") || !strcmp(of, "événements") || !strcmp(of, "evenements");
	c->reuse = !strcmp(of, "reuse") || !strcmp(of, "réemploi") || !strcmp(of, "reemploi");
	c->given = a;
	c->member = given(a, "member");
	if (!devices && !c->events && !c->reuse)
		return fault_set(f, FAULT_USAGE, "cannot export \"%s\". Choose devices, events or "
						 "reuse",
				 quote_text(of).text);
	if ((from && asked_month("from", from, c->from, f) < 0)
	    || (to && asked_month("to", to, c->to, f) < 0))
		return -1;
	return !from || !to || strcmp(c->from, c->to) <= 0 ? 0
		: fault_set(f, FAULT_USAGE, "--from %s is after --to %s", from, to);
}

static int run(struct context *c, const struct arguments *a, struct fault *f)
{
	struct exporting e = { .c = c, .as = given(a, "as"), .path = given(a, "output") };
	if (given(a, "after") || given(a, "wait"))
		return feed_export(c, a, f);
	huge_pages_for_heap();
	if (!e.as)
		e.as = e.path && ends_in(e.path, ".xlsx") ? "xlsx"
			: e.path && ends_in(e.path, ".csv") ? "csv" : "json";
	if (read_choice(&e, a, f) < 0)
		return -1;
	if (e.choice.reuse && !given(a, "as") && !strcmp(e.as, "json"))
		e.as = "csv";
	if (e.choice.reuse && (!strcmp(e.as, "json") || !strcmp(e.as, "epcis")))
		return fault_set(f, FAULT_USAGE, "trac export reuse cannot write JSON or EPCIS. "
						 "Set --as to csv, xlsx, or the name of a table "
						 "template");
	if (e.choice.reuse && !e.choice.member && !given(a, "donor") && !given(a, "lot"))
		e.choice.member = asked_default_member(c, e.own);
	if (open_out(&e, f) < 0)
		return -1;
	e.choice.out = e.out;
	const bool progress = !c->quiet && !c->json && (e.path || !isatty(fileno(e.out)));
	int rc = !strcmp(e.as, "json") ? export_each(c, &e.choice, progress, lines_row, &e, f)
		: !strcmp(e.as, "epcis") ? write_epcis(&e, progress, f)
		: write_table(&e, progress, f);
	rc = close_out(&e, rc, f);
	if (rc == 0 && e.path && !c->quiet)
		fprintf(c->out, _("%s: written\n"), safe(e.path));
	return rc;
}

static void complete(const struct completion *request)
{
	static const char *const formats[] = { "json", "csv", "xlsx", "epcis" };
	if (!complete_is_option(request, "as"))
		return;
	for (size_t i = 0; i < sizeof formats / sizeof *formats; i++)
		complete_offer(request, formats[i]);
}

static const struct option_row option[] = {
	{ "as", 'a', "FORMAT", false,
	  N_("json (one object per line), csv, xlsx, epcis, or a partner's template") },
	{ "donor", 'd', "SIRET", false, N_("only devices of this donor: its SIRET, SIREN, RNA or name") },
	{ "lot", 'l', "LOT", false, N_("only devices of this lot") },
	{ "from", 0, "YYYY-MM", false, N_("the first month to include") },
	{ "to", 0, "YYYY-MM", false, N_("the last month to include") },
	{ "member", 0, "NAME", false, N_("only the devices or events that this member recorded") },
	{ "output", 'o', "FILE", false, N_("write to this file; its extension sets the default "
					   "format") },
	{ "after", 0, "CURSOR", false,
	  N_("export only events stored after this cursor, which the previous export printed; the "
	     "first time, use \"start\" or \"now\"") },
	{ "wait", 0, NULL, false, N_("with --after: wait until there is an event") },
	{ NULL, 0, NULL, false, NULL },
};

const struct verb verb_export = {
	.name = "export", .operands = "devices|events|reuse", .least = 1, .most = 1,
	.summary = N_("export devices or events for other software"),
	.manual = N_("Exports devices or events as JSON, CSV, a workbook or EPCIS (events only).\n"
		     "Personal fields are never exported. Texts typed at this workshop, such as "
		     "lot\n"
		     "names, may be exported in full: check them for names.\n\n"
		     "--from and --to give a range of months, and select the devices that have an\n"
		     "event in it. --member selects those with an event recorded by that member.\n"
		     "\n"
		     "A template (CSV or a workbook) defines the table that a partner expects.\n"
		     "Line 1 has the column titles. Line 2 has the field for each column, such as\n"
		     "serial, model or graded.grade. An optional line 3 translates values:\n"
		     "reuse=Réemploi|weee=DEEE. Store CSV templates in the subdirectory export of\n"
		     "the data directory.\n\n"
		     "\"trac export reuse\" writes the quarterly report for an éco-organisme (a "
		     "French\n"
		     "body that organises reuse and recycling). The report's columns, equipment\n"
		     "categories and default weights are only proposals, which that body must\n"
		     "accept. To change them, copy eco-organisme.csv and usual-weights.csv from\n"
		     "/usr/share/tracd/export to your export subdirectory, and edit the copies in "
		     "a\n"
		     "spreadsheet.\n\n"
		     "Example:\n"
		     "  trac export devices --from 2026-01 -o devices.xlsx"),
	.json = "One object per line: a device as in trac show --json, or an EVENT\n"
		"with the \"identifiers\" of its device.\n"
		"With --after: one EVENT per line, as in GET /events, then {\"cursor\"},\n"
		"with \"restarted\" after a restore",
	.option = option, .run = run, .complete = complete,
};
