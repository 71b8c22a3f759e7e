/* /import: files of tools and lists are taken in: dropped or named here, shown as they were
 * understood, recorded as a task, and all of it can be taken back. */
#include "cli/workshop/app/import.h"

#include <glob.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cli/core/activity/activity.h"
#include "cli/core/attachments/attachments.h"
#include "cli/core/contacts/contacts.h"
#include "cli/core/fields/body.h"
#include "cli/core/forms/forms.h"
#include "cli/core/indicators/indicators.h"
#include "cli/core/output/text.h"
#include "cli/core/provenance/provenance.h"
#include "cli/core/review/review.h"
#include "cli/core/wording/erasure_text.h"
#include "cli/render/brief.h"
#include "cli/workshop/app/devices.h"
#include "cli/workshop/app/form_edit.h"
#include "cli/workshop/app/page_report.h"
#include "cli/workshop/import/import.h"
#include "cli/workshop/web/ui.h"
#include "proto/device/device.h"

/* A list of 10,000 rows, which takes a second. */
#define LONG_BYTES (512 * 1024)
/* Events that are read at a glance; the page of the devices has the others. */
#define SHOWN_MAX 50
/* Entries of an import that are looked through for them. */
#define ASKED_MAX 500

/* --- what several of the pages need --- */

const char *name_in(const json_t *o)
{
	const char *path = text_in(o, "file"), *slash = strrchr(path, '/');
	return slash ? slash + 1 : path;
}

const char *said_in(const struct visit *v, const json_t *o, const char *key)
{
	char parts[80];
	struct fault words;
	snprintf(parts, sizeof parts, "%s_parts", key);
	fault_take(&words, FAULT_INPUT, text_in(o, key),
		   json_string_value(json_object_get(o, parts)));
	return visit_fault(v, &words);
}

struct import_caller import_caller_of(const struct visit *v)
{
	activity_set_worker(visit_who(v));
	return (struct import_caller){ v->web->c->home, v->who->french, true, NULL };
}

void import_total(struct visit *v, uint64_t count, const char *text)
{
	if (count)
		frame_count(v, count, text);
}

#define FORM_CARD " class=\"card next\""

/* Begins a card with that title, and a table with these columns. */
static void table_begin(struct visit *v, const char *title, const char *const *column)
{
	ui_card_begin(v, title, "");
	ui_table_begin(v, title, column);
}

static void table_end(struct visit *v)
{
	ui_table_end(v);
	ui_card_end(v);
}

/* Ends a form with its one button. */
static void form_end(struct visit *v, const char *kind, const char *text)
{
	html(v, "<div class=\"actions\"><button class=\"%s\">%s</button></div>\n</form>\n",
		kind, text);
}

/* Begins the form that records the drop. */
static void record_begin(struct visit *v, const char *id)
{
	form_about(v, "/import/record", FORM_CARD " data-once", "drop", id);
}

static void write_option(struct visit *v, const char *value, const char *text, bool chosen)
{
	html(v, "<option value=\"%s\"%s>%s</option>\n", value, chosen ? " selected" : "",
		foreign(text));
}

/* --- a list, before it is recorded --- */

/* Asks whether the day or the month comes first, if the dates of a file do not show it. An earlier
 * answer is shown and can be changed. Returns true if the answer is still missing. */
static bool ask_date_order(struct visit *v, const struct drop *d, const json_t *j)
{
	const char *example = text_in(j, "ambiguous_date"), *order = text_in(j, "date_order");
	if (!*example)
		return false;
	form_begin(v, d->page, *order ? " class=\"card\"" : FORM_CARD);
	html(v, "<label><span>");
	html(v, _("In dates such as %s, which comes first?"), foreign(example));
	html(v, *order ? "</span> <select name=\"date-order\">\n"
		: "</span> <select name=\"date-order\" required autofocus>\n<option value=\"\"></option>\n");
	write_option(v, "day-first", _("the day (French order)"), !strcmp(order, "day-first"));
	write_option(v, "month-first", _("the month (American order)"), !strcmp(order, "month-first"));
	html(v, "</select></label>\n");
	form_end(v, *order ? "" : "primary", *order ? _("Change the order") : _("Continue"));
	return !*order;
}

static void show_refused(struct visit *v, const json_t *list)
{
	const json_t *refused = json_object_get(list, "refused"), *one;
	size_t k;
	if (!json_array_size(refused))
		return;
	table_begin(v, _("Rows with a problem"), (const char *const[]){
		N_("Line"), N_("Subject"), N_("Problem"), NULL });
	json_array_foreach(refused, k, one) {
		html(v, "<tr><td>%u</td><td>%s</td><td>%s</td></tr>\n",
			(unsigned)number_in(one, "line"), foreign(text_in(one, "what")),
			foreign(said_in(v, one, "why")));
	}
	table_end(v);
}

static void show_notes(struct visit *v, const json_t *list, const char *key)
{
	const json_t *one;
	size_t k;
	json_array_foreach(json_object_get(list, key), k, one)
		frame_note(v, "warn", said_in(v, one, "text"));
}

/* The same list once more: nobody is asked what it does not say, unless the devices came again. */
static void show_known(struct visit *v, const struct drop *d, const json_t *before)
{
	char words[FAULT_TEXT_MAX], n[NUMBER_TEXT];
	struct civil at;
	civil_parse(text_in(before, "time"), 0, &at);
	snprintf(words, sizeof words, _("This list was already recorded on %s (rows: %s). Nothing "
					"is recorded twice."),
		 ui_day(civil_to_ms(&at), at.zone_minutes),
		 number_text(number_in(before, "rows"), v->who->french, n));
	frame_note(v, "good", words);
	form_about(v, d->page, " class=\"card\"", MAP_REOPEN, "yes");
	html(v, "<p>%s</p>\n", device_link(text_in(before, "reference"),
					   _("Show the first device of this list")));
	form_end(v, "", _("Import the list anyway, as a new arrival or a correction"));
}

static const char *link_others(void)
{
	return ui_link("", ICON("upload"), "/import", _("Choose other files"));
}

static void ask_record(struct visit *v, const struct drop *d, const json_t *list, uint64_t good,
		       uint64_t bad)
{
	char n[NUMBER_TEXT];
	if (good)
		record_begin(v, d->id);
	import_total(v, json_object_get(list, "history") ? 0 : bad, dngettext(
		"tracd", "%s row has a problem, and will not be recorded until you review it",
		"%s rows have a problem, and will not be recorded until you review them", bad));
	if (!good)
		return;
	import_total(v, number_in(list, "successful_wipes"),
		     _("wipes that will be recorded as successful: %s"));
	import_total(v, number_in(list, "types_corrected"),
		     _("devices whose type will be corrected: %s"));
	if (!json_object_get(list, "history"))
		list_write_questions(v, list, true);
	ui_record_begin(v, _("The rows of this list will be imported with the column mapping shown "
			     "below."));
	html(v, "<button class=\"primary\"" ICON("check-lg") ">");
	html(v, dngettext("tracd", "Record %s row", "Record %s rows", good),
		number_text(good, v->who->french, n));
	html(v, "</button>");
	ui_record_end(v);
	html(v, "</form>\n");
}

/* why: the list was refused, else FAULT_NONE. */
static void show_list(struct visit *v, const struct drop *d, const json_t *list,
		      const struct fault *why)
{
	const uint64_t rows = number_in(list, "rows"), bad = number_in(list, "waiting"),
		       good = rows - bad;
	const json_t *history = json_object_get(list, "history");
	const json_t *open = question_find(list, "state", "open");
	/* The outcome of a register depends on all answers, so they precede it. */
	const bool asks = open || (history && question_find(list, "state", "offered"));
	char n[NUMBER_TEXT];
	struct buffer *line = text_new();
	write_format(line, "%s %s", number_text(rows, v->who->french, n),
		     dngettext("tracd", "row", "rows", rows));
	ui_head(v, foreign(name_in(list)), rows ? text_end(line) : "", link_others());
	if (!strcmp(text_in(open, "key"), MAP_REOPEN)) {
		show_known(v, d, json_object_get(list, "recorded_before"));
		return;
	}
	if (ask_date_order(v, d, list))
		return;
	if (json_object_get(list, "refused_answer"))
		frame_note(v, "warn", said_in(v, json_object_get(list, "refused_answer"), "why"));
	show_notes(v, list, "doubts");
	show_notes(v, list, "advice");
	if (asks) {
		form_begin(v, d->page, " class=\"card next stack\"");
		list_write_questions(v, list, false);
		if (json_array_size(json_object_get(list, "columns")))
			html(v, "<p><small>%s</small></p>\n",
			     _("If a column is read wrongly, first change it in the column mapping "
			       "below."));
		form_end(v, "primary", _("Continue"));
	} else if (why->code != FAULT_NONE && !bad) {
		frame_note(v, "warn", visit_fault(v, why));
	} else {
		list_write_outcome(v, history);
		ask_record(v, d, list, good, bad);
	}
	show_refused(v, list);
	if (json_array_size(json_object_get(list, "columns")))
		list_write_reading(v, d, list, history != NULL);
}

static int take_answers(struct visit *v, const struct drop *d, struct fault *f)
{
	const char *order = visit_arg(v, "date-order");
	if (*order && (dates_parse_option(order, &(enum date_order){ 0 }, f) < 0
		       || drop_write(d, "dates", order, f) < 0))
		return -1;
	return list_take_answers(v, d, f) < 0 ? -1 : visit_go(v, "%s", d->page);
}

/* --- what an import has recorded --- */

/* The runs of entries that an import has recorded, as "alpha/4410-4421"; false: there is none. */
static bool run_at(const json_t *done, size_t k, char out[2 * REFERENCE_MAX])
{
	const json_t *run = json_array_get(json_object_get(done, "entries"), k);
	const char *first = text_in(run, "first"), *slash = strrchr(first, '/');
	if (slash)
		snprintf(out, 2 * REFERENCE_MAX, "%s-%llu", first, strtoull(slash + 1, NULL, 10)
			 + (unsigned long long)number_in(run, "count") - 1);
	return slash;
}

/* Whether this import recorded it; an entry that was asked about brings the life of its device. */
static bool is_ours(const struct visit *v, const json_t *done, const struct life_input *at)
{
	char run[2 * REFERENCE_MAX], *end;
	for (size_t k = 0; run_at(done, k, run); k++) {
		const unsigned long long first = strtoull(strrchr(run, '/') + 1, &end, 10);
		if (at->index >= first && at->index <= strtoull(end + 1, NULL, 10))
			return !strcmp(at->author, v->web->member);
	}
	return false;
}

static bool has_failed(const struct life_line *line)
{
	const Trac__Event *e = line->input->event;
	return line->doubts || (e->body_case == TRAC__EVENT__BODY_DATA_ERASED
				&& !erasure_succeeded(e->data_erased));
}

/* "PF0ABC12: erasure FAILED"; of: its device, or NULL for a disk that is in none. */
static void write_line(struct visit *v, const struct brief *b, const struct life *of,
		       const struct life_line *line)
{
	const Trac__Medium *m = brief_medium(line->input->event);
	const int ident = of ? life_ident(of) : -1;
	const char *number = ident >= 0 ? of->ident[ident].value : m ? m->serial : NULL;
	struct buffer *words = text_new();
	brief_event(b, line->input, words);
	const char *status = !line_counts(line) ? UI_PLAIN : has_failed(line) ? UI_RISK : UI_OK;
	html(v, "<li>%s<p>%s <small>%s</small></p>", ui_tile(status, *status ? "" : ICON("x-lg")),
		number ? device_link(number, "") : "", foreign(text_end(words)));
	if (!line_stands(line))
		html(v, "%s", ui_badge(UI_PLAIN, "", _("undone")));
	else if (!line_counts(line))
		html(v, "%s", ui_badge(UI_WARN, "", _("not counted")));
	html(v, "</li>\n");
}

/* Those that a person has to look at come first. Returns how many of those that are shown count. */
static unsigned tell_events(struct visit *v, const struct query *q, const json_t *done)
{
	const struct brief b = { .view = &q->view, .french = v->who->french };
	const struct lives *l = &q->view.lives;
	const struct life_line *line;
	unsigned shown = 0, counting = 0;
	ui_card_begin(v, _("What was recorded"), "");
	html(v, "<ul class=\"rows told\">\n");
	for (int failed = 1; failed >= 0; failed--) {
		for (unsigned i = 0, k = 0; shown < SHOWN_MAX && (line = lives_next(l, &i, &k));) {
			if (has_failed(line) != failed || !is_ours(v, done, line->input))
				continue;
			shown++;
			counting += line_stands(line);
			write_line(v, &b, i < l->count ? &l->life[i] : NULL, line);
		}
	}
	html(v, "</ul>\n");
	ui_card_end(v);
	return counting;
}

/* Asks for the devices of the first ASKED_MAX entries. Returns the number of these entries. */
static int ask_recorded(const struct visit *v, const json_t *done, struct query *q, struct fault *f)
{
	char (*name)[REFERENCE_MAX] = calloc(ASKED_MAX, sizeof *name), run[2 * REFERENCE_MAX], *end;
	char **list = calloc(ASKED_MAX, sizeof *list);
	unsigned count = 0;
	for (size_t k = 0; name && run_at(done, k, run); k++) {
		const char *slash = strrchr(run, '/');
		unsigned long long at = strtoull(slash + 1, &end, 10);
		const unsigned long long last = strtoull(end + 1, NULL, 10);
		for (; at <= last && count < ASKED_MAX; at++, count++) {
			snprintf(name[count], REFERENCE_MAX, "%.*s/%llu", (int)(slash - run), run,
				 at);
			list[count] = name[count];
		}
	}
	const int rc = count ? query_run(q,
					 &(struct query_request){ .home = v->web->c->home,
								  .list = list,
								  .count = count },
					 f)
			     : 0;
	free(list);
	free(name);
	return rc < 0 ? -1 : (int)count;
}

static bool has_wipe_of_import(const struct visit *v, const json_t *done, const struct life *l)
{
	for (const struct life_line *line = l->line; line < l->line + l->line_count; line++) {
		if (line->input->event->body_case == TRAC__EVENT__BODY_DATA_ERASED
		    && line_stands(line) && is_ours(v, done, line->input))
			return true;
	}
	return false;
}

/* Shows how many of the devices that have a wipe in this import are erased now. */
static void show_wiped(struct visit *v, const struct query *events, const json_t *done)
{
	unsigned erased = 0, left = 0;
	struct query whole;
	const struct lives *l = &whole.view.lives;
	const bool is_read = import_read_devices(events, &whole, &(struct fault){ 0 }) == 0
			     && l->count && !whole.view.bundle.message->cut;
	for (const struct life *life = l->life; is_read && life < l->life + l->count; life++) {
		if (!has_wipe_of_import(v, done, life))
			continue;
		erased += life->data == DATA_ERASED;
		left += device_may_hold_data(life->data, life->type);
	}
	query_clear(&whole);
	import_total(v, erased,
		     dngettext("tracd", "%s device erased", "%s devices erased", erased));
	import_total(v, left,
		     dngettext("tracd", "%s device not erased", "%s devices not erased", left));
}

/* Each device of it and what happened, and a button that takes all of it back. */
static void tell_devices(struct visit *v, const struct query *q, const json_t *done)
{
	char run[2 * REFERENCE_MAX];
	if (!tell_events(v, q, done))
		return;
	struct buffer *entries = text_new();
	for (size_t k = 0; run_at(done, k, run); k++)
		write_format(entries, "%s%s", k ? "," : "", run);
	html(v, "<details>\n<summary>%s</summary>\n", _("Was this import a mistake?"));
	undo_button(v, "entries", text_end(entries), _("Undo the whole import"));
	html(v, "</details>\n");
}

/* --- PDF that an import has kept: nothing can be cut out of them, so a person decides --- */

static void ignore_reader(void *ctx, const char *member)
{
	(void)ctx;
	(void)member;
}

/* Returns how many are still kept, and deletes them if c is given. */
static int kept_pdf(const struct visit *v, const json_t *done, struct client *c, struct fault *f)
{
	const json_t *one;
	uint8_t sha256[ATTACH_HASH_SIZE];
	struct fault ignored;
	int count = 0;
	size_t k;
	json_array_foreach(json_object_get(done, "kept_pdf"), k, one) {
		const char *hex = json_string_value(one);
		if (!hex || hex_read(sha256, sizeof sha256, hex) < 0
		    || attach_readers(v->web->c->home, sha256, ignore_reader, NULL, &ignored) < 0)
			continue;
		if (c && attach_delete(c, sha256, f) < 0)
			return -1;
		count++;
	}
	return count;
}

static int delete_pdf(struct visit *v, struct fault *f)
{
	const struct task *t = task_find(v->web, visit_arg(v, "task"));
	struct client c;
	if (!v->is_post)
		return visit_go(v, "/import");
	json_t *done = t ? task_json(t) : NULL;
	int rc = done ? client_open(&c, v->web->c->home, f)
		: fault_set(f, FAULT_ABSENT, "the result of this task is no longer available. The "
					     "history shows what was recorded");
	if (rc == 0) {
		rc = kept_pdf(v, done, &c, f);
		client_close(&c);
	}
	json_decref(done);
	return rc < 0 ? -1 : visit_go(v, "/task/%u", t->id);
}

/* --- the page of an import that has ended --- */

/* What an import left out, and a button that records it after all. */
static void show_left(struct visit *v, const struct task *t, uint64_t count, const char *text,
		      const char *name, const char *button)
{
	import_total(v, count, text);
	if (!count)
		return;
	form_about(v, "/import/record", " data-once", "drop", strrchr(t->folder, '-') + 1);
	html(v, "<button data-records name=\"%s\" value=\"1\">%s</button>\n</form>\n", name, button);
}

/* The same files once more: when they were recorded, and of which device. */
static void show_before(struct visit *v, const json_t *j, uint64_t count)
{
	const json_t *one;
	size_t k;
	import_total(v, count, dngettext("tracd", "%s file was recorded already: nothing is "
						  "recorded twice",
					 "%s files were recorded already: nothing is recorded "
					 "twice", count));
	html(v, "<ul>\n");
	json_array_foreach(json_object_get(j, "before"), k, one) {
		struct civil at;
		civil_parse(text_in(one, "time"), 0, &at);
		html(v, "<li>%s%s", device_link(text_in(one, "device"), ""), _(": "));
		html(v, _("recorded on %s"),
			ui_day(civil_to_ms(&at), at.zone_minutes));
		html(v, "</li>\n");
	}
	html(v, "</ul>\n");
}

static void show_totals(struct visit *v, const struct task *t, const json_t *j)
{
	const uint64_t recorded = number_in(j, "recorded"), waiting = number_in(j, "waiting"),
		before = number_in(j, "files_before");
	const uint64_t known = number_in(j, "known_before"), here = number_in(j, "here_already"),
		undone = number_in(j, "taken_back");
	frame_count(v, recorded, dngettext("tracd", "%s event recorded",
		"%s events recorded", recorded));
	if (before)
		show_before(v, j, before);
	else
		import_total(v, known, dngettext("tracd",
			"%s event was already recorded, and is not recorded again",
			"%s events were already recorded, and are not recorded again", known));
	show_left(v, t, here, dngettext("tracd",
		  "%s device was already received on another day, so no new arrival was recorded",
		  "%s devices were already received on another day, so no new arrival was recorded",
		  here), "again", _("Record a new arrival"));
	show_left(v, t, undone, dngettext("tracd",
		  "%s row was skipped, because its event was recorded earlier and then undone",
		  "%s rows were skipped, because their events were recorded earlier and then "
		  "undone",
		  undone), "again", _("Record them after all"));
	show_left(v, t, number_in(j, "undone"),
		  _("events skipped because they were undone: %s"), "again",
		  _("Record them after all"));
	import_total(v, number_in(j, "types_corrected"), _("devices whose type is corrected: %s"));
	import_total(v, number_in(j, "repeated"), _("%s identical rows were counted once"));
	import_total(v, number_in(j, "passed_over"),
		_("files skipped, such as photos and backups: %s"));
	import_total(v, waiting,
		     dngettext("tracd", "%s question needs your decision",
			"%s questions need your decision", waiting));
	if (waiting)
		html(v, "<form action=\"/import/decide\"><button class=\"primary\" autofocus>%s"
			"</button></form>\n", _("Decide now"));
	show_notes(v, j, "advice");
	if (json_array_size(json_object_get(j, "advice")) && question_find(j, "type", "donor")
	    && *t->again)
		html(v, "<p>%s</p>\n", ui_link("", "", t->again, _("Add their SIRET")));
}

/* Names the devices in which the reports show a disk that still holds data. */
static void show_unwiped(struct visit *v, const json_t *j)
{
	const json_t *one;
	size_t k;
	json_array_foreach(json_object_get(j, "not_wiped"), k, one) {
		if (k == SHOWN_MAX)
			break;
		if (!*text_in(one, "device"))
			continue;
		const char *device = device_link(text_in(one, "device"), "");
		const char *disk = foreign(text_in(one, "disk"));
		html(v, "<div class=\"note risk\"><p>");
		if (json_is_true(json_object_get(one, "phone")))
			html(v, _("%s is not erased. Reset it again."), device);
		else if (*text_in(one, "why"))
			html(v, _("%s is not erased. Disk %s: %s"), device, disk, said_in(v, one, "why"));
		else
			html(v, _("%s is not erased: disk %s still holds data."), device, disk);
		html(v, "</p></div>\n");
	}
}

static size_t write_disk_questions(struct visit *v, struct import_range recorded)
{
	const struct import_caller c = import_caller_of(v);
	struct fault f;
	json_t *all = import_find_disk_questions(&c, recorded, &f);
	const size_t count = json_array_size(all);
	if (!all)
		frame_fault(v, &f);
	for (size_t k = 0; k < count && k < SHOWN_MAX; k++) {
		const json_t *one = json_array_get(all, k);
		event_ask_disk(v, text_in(one, "reference"), text_in(one, "device"),
			       foreign(text_in(one, "event")));
	}
	json_decref(all);
	return count;
}

const char *import_range_args(struct import_range recorded)
{
	return ui_text("first=%llu&end=%llu", (unsigned long long)recorded.first,
		       (unsigned long long)recorded.end);
}

size_t import_write_disk_questions(struct visit *v)
{
	return write_disk_questions(v, (struct import_range){
					       strtoull(visit_arg(v, "first"), NULL, 10),
					       strtoull(visit_arg(v, "end"), NULL, 10) });
}

static struct import_range range_of(const json_t *done)
{
	struct import_range all = { 0 };
	char run[2 * REFERENCE_MAX], *end;
	for (size_t k = 0; run_at(done, k, run); k++) {
		const uint64_t first = strtoull(strrchr(run, '/') + 1, &end, 10);
		all = (struct import_range){ k ? all.first : first,
					     strtoull(end + 1, NULL, 10) + 1 };
	}
	return all;
}

static void show_left_out(struct visit *v, const json_t *j)
{
	char name[DISK_WORDS_SIZE];
	const json_t *one;
	size_t k;
	json_array_foreach(json_object_get(j, "left_out"), k, one) {
		if (k == SHOWN_MAX)
			break;
		disk_words(one, name);
		html(v, "<p>");
		html(v, left_out_format(one), foreign(name));
		html(v, "</p>\n");
	}
}

static void show_done(struct visit *v, const struct task *t, const json_t *j)
{
	const json_t *file;
	struct fault ignored, f;
	struct query q = { 0 };
	size_t k;
	/* an answer in the last form has raised another question */
	if (question_find(j, "state", "open")) {
		frame_note(v, "warn", _("Nothing is recorded yet: the list has another question."));
		html(v, "<p>%s</p>\n", ui_link("primary", "", t->again, _("Continue")));
		return;
	}
	const int asked = ask_recorded(v, j, &q, &f);
	/* it was cut off, and has not only left something to decide */
	if (t->state == TASK_REFUSED
	    && (t->fault.code != FAULT_INPUT || json_object_get(j, "history")))
		task_refusal(v, t);
	if (t->state == TASK_DONE)
		list_write_outcome(v, json_object_get(j, "history"));
	write_disk_questions(v, range_of(j));
	show_unwiped(v, j);
	html(v, "<div class=\"even\">\n<div class=\"stack\">\n");
	ui_card_begin(v, _("Result"), "");
	if (asked > 0 && (uint64_t)asked >= number_in(j, "recorded"))
		show_wiped(v, &q, j);
	show_totals(v, t, j);
	show_left_out(v, j);
	const int pdf = kept_pdf(v, j, NULL, &ignored);
	if (pdf > 0) {
		import_total(v, (uint64_t)pdf, dngettext("tracd",
			"%s PDF file is stored at this workshop unchanged, including any personal "
			"names in it",
							 "%s PDF files are stored at this workshop "
							 "unchanged, including any personal names "
							 "in them", pdf));
		form_begin(v, "/import/pdf", "");
		html(v, "<input type=\"hidden\" name=\"task\" value=\"%u\">\n"
			"<button data-records>%s</button>\n</form>\n", t->id,
				_("Delete the stored PDFs"));
	}
	ui_card_end(v);
	json_array_foreach(json_object_get(j, "files"), k, file) {
		if (strcmp(text_in(file, "state"), "refused") != 0)
			continue;              /* it could at least be opened */
		struct buffer *words = text_new();
		write_format(words, "%s%s%s", name_in(file), _(": "), said_in(v, file, "why"));
		frame_note(v, "warn", text_end(words));
	}
	html(v, "<p>%s</p>\n</div>\n<div class=\"stack\">\n",
		ui_link("", ICON("upload"), "/import", _("Import more")));
	if (asked < 0)
		frame_fault(v, &f);
	else if (asked)
		tell_devices(v, &q, j);
	query_clear(&q);
	html(v, "</div>\n</div>\n");
}

/* --- the first page --- */

/* Files that are there already, for who sits at this machine: those of sticks and disks that the
 * desktop has opened, one button each. */
static void show_paths(struct visit *v)
{
	glob_t found = { 0 };
	ui_card_begin(v, _("From this computer"), "");
	glob("/media/*/*", GLOB_ONLYDIR, NULL, &found);
	glob("/run/media/*/*", GLOB_ONLYDIR | GLOB_APPEND, NULL, &found);
	for (size_t k = 0; k < found.gl_pathc; k++) {
		if (access(found.gl_pathv[k], R_OK | X_OK) < 0)
			continue;
		form_about(v, "/import", "", "path", found.gl_pathv[k]);
		html(v, "<button" ICON("usb-drive") ">%s %s</button>\n</form>\n",
			_("Everything on the USB drive"),
			foreign(strrchr(found.gl_pathv[k], '/') + 1));
	}
	globfree(&found);
	form_begin(v, "/import", " class=\"stack\"");
	html(v, "<label>%s <input name=\"path\" required placeholder=\"/media/usb/logs\"></label>\n",
		_("Path of a file or folder"));
	form_end(v, "", _("Preview"));
	ui_card_end(v);
}

/* Those that run or have ended: nobody loses one by closing the browser. */
static void show_tasks(struct visit *v)
{
	static const char *const state[] = {
		[TASK_RUNS] = N_("is being recorded"), [TASK_DONE] = N_("recorded"),
		[TASK_REFUSED] = N_("partly recorded"),
	};
	bool any = false;
	for (unsigned k = 0; k < TASKS_MAX; k++) {
		const struct task *t = v->web->task[k];
		struct drop_words words;
		struct drop d;
		struct fault ignored;
		if (!t || t->show != show_done || !strchr(t->folder, '-'))
			continue;
		if (!any) {
			ui_card_begin(v, _("Last imports"), "");
			html(v, "<ul class=\"rows\">\n");
		}
		any = true;
		/* "dons.csv", or the folder that was named */
		const char *id = strrchr(t->folder, '-') + 1, *name = "";
		if (drop_find(v->web, id, &d, &ignored) == 0
		    && drop_words(&d, &words, &ignored) == 0)
			name = strrchr(words.target, '/') + 1;
		html(v, "<li><p><a href=\"/task/%u\">%s</a></p>%s</li>\n", t->id,
			foreign(*name && strcmp(name, "files") != 0 ? name : _("several files")),
			ui_badge(t->state == TASK_DONE ? UI_OK
				 : t->state == TASK_RUNS ? UI_PLAIN : UI_WARN,
				 "", _(state[t->state])));
	}
	html(v, any ? "</ul>\n</section>\n" : "");
}

static int show_first(struct visit *v)
{
	struct waiting r;
	struct fault ignored;
	char n[NUMBER_TEXT];
	const bool is_read = waiting_open(&r, v->web->c->home, &ignored) == 0;
	const unsigned waiting = is_read ? waiting_count(&r) : 0;
	waiting_close(&r);
	frame_begin(v, _("Import"));
	ui_head(v, _("Import"), "",
		ui_link("", ICON("envelope"), "/inbox", _("Reports from benches")));
	if (waiting) {
		html(v, "<div class=\"note warn\"><p>");
		html(v, dngettext("tracd", "%s question needs your decision",
			"%s questions need your decision",
				  waiting), number_text(waiting, v->who->french, n));
		html(v, "</p>%s</div>\n", ui_link("quiet", "", "/import/decide", _("Decide now")));
	}
	html(v, "<div class=\"cols\">\n<div class=\"drop\" data-import=\"/import/piece?form=%s\" "
		"hidden>\n%s<h2>%s</h2>\n<small>%s</small>\n", v->who->form,
		ui_tile("big", ICON("upload")), _("Drop files or a folder here"),
		_("Lists of devices (Excel, LibreOffice, CSV), wipe reports or inventories. You "
		  "can check them before anything is recorded."));
	html(v, "<div class=\"actions\"><label class=\"button primary\">%s"
		"<input class=\"unseen\" type=\"file\" multiple></label>\n<label class=\"button\">%s"
		"<input class=\"unseen\" type=\"file\" webkitdirectory></label></div>\n"
		"<progress aria-label=\"%s\" max=\"1\" value=\"0\" hidden></progress>\n"
		"<p role=\"status\"></p>\n</div>\n<div class=\"stack\">\n", _("Choose files"),
		_("Choose a folder"), _("Progress"));
	if (v->who->is_here)
		show_paths(v);
	show_tasks(v);
	html(v, "</div>\n</div>\n");
	frame_end(v);
	return 0;
}

/* --- what is sent --- */

/* A piece of a file, from import.js. The first one of all makes the drop. */
static int take_piece(struct visit *v, struct fault *f)
{
	const char *id = visit_arg(v, "drop"), *name = visit_arg(v, "name");
	char kept[PATH_MAX];
	struct drop d;
	if (!v->is_post)
		return visit_go(v, "/import");
	if (drop_check_size(strtoull(visit_arg(v, "total"), NULL, 10), f) < 0 ||
	    (*id ? drop_find(v->web, id, &d, f) : drop_make(v->web, &d, f)) < 0)
		return -1;
	if (drop_add(&d, name, strtoull(visit_arg(v, "at"), NULL, 10), v->body, kept, f) < 0) {
		folder_remove(d.folder);       /* the script sends no more */
		return -1;
	}
	drop_date(&d, kept, strtoull(visit_arg(v, "time"), NULL, 10));
	snprintf(v->type, sizeof v->type, "application/json");
	json_t *said = json_pack("{s:s, s:s}", "drop", d.id, "name", kept);
	char *text = said ? json_dumps(said, 0) : NULL;
	write_format(&v->out, "%s\n", text ? text : "{}");
	free(text);
	json_decref(said);
	return 0;
}

/* --- how it is understood, before anything is recorded --- */

static void show_tools(struct visit *v, const struct drop *d, const json_t *j)
{
	const uint64_t waiting = number_in(j, "waiting"), rows = number_in(j, "rows"),
		devices = number_in(j, "devices"), wipes = number_in(j, "erasures"),
		failed = number_in(j, "failed");
	const json_t *file;
	size_t k;
	char n[NUMBER_TEXT];
	ui_head(v, _("Content of the files"), "", link_others());
	ask_date_order(v, d, j);       /* failed wipes can be recorded without an answer */
	record_begin(v, d->id);
	if (failed) {
		html(v, "<p class=\"total risk\">");
		frame_count_text(v, failed,
				 dngettext("tracd", "%s failed wipe: data remain on the disk",
					   "%s failed wipes: data remain on the disks", failed));
		html(v, "</p>\n");
	}
	import_total(v, devices, dngettext("tracd", "%s device in inventories",
		"%s devices in inventories", devices));
	import_total(v, wipes, dngettext("tracd", "%s wipe", "%s wipes", wipes));
	import_total(v, rows, dngettext("tracd", "%s row in lists", "%s rows in lists", rows));
	import_total(v, waiting, dngettext("tracd", "%s file needs checking: you will be asked "
						    "about it after the import",
					   "%s files need checking: you will be asked about them "
					   "after the import", waiting));
	form_check(v, "mtime", _("If a report contains no date, use the modification date of its "
				 "file"));
	ui_record_begin(v, _("The content of the files listed below will be imported."));
	html(v, "<button class=\"primary\"" ICON("check-lg") ">%s</button>", _("Record"));
	ui_record_end(v);
	html(v, "</form>\n");
	table_begin(v, _("Files"), (const char *const[]){
		N_("File"), N_("Format"), N_("Wipes or rows"), N_("To check"), NULL });
	for (int doubt = 1; doubt >= 0; doubt--) {     /* those with one come first */
		json_array_foreach(json_object_get(j, "files"), k, file) {
			const uint64_t count = number_in(file, "erasures") + number_in(file, "rows");
			if (json_is_true(json_object_get(file, "doubt")) != doubt)
				continue;
			html(v, "<tr><td>%s</td><td>%s</td><td>%s</td><td>%s</td></tr>\n",
				foreign(name_in(file)), foreign(_(text_in(file, "format"))),
				count ? number_text(count, v->who->french, n) : "",
				foreign(doubt ? said_in(v, file, "why") : ""));
		}
	}
	table_end(v);
}

static int show_drop(struct visit *v, const struct drop *d, struct fault *f)
{
	struct map answers = { 0 };
	struct fault why = { .code = FAULT_NONE };
	struct drop_words target;
	json_t *j = NULL;
	struct stat s;
	const bool is_chosen = drop_words(d, &target, &why) == 0;
	const bool is_long = is_chosen && stat(target.target, &s) == 0 && S_ISREG(s.st_mode)
			     && s.st_size > LONG_BYTES;
	/* a browser shows this page until the next one arrives */
	if (is_long && !*visit_arg(v, "read")) {
		frame_titled(v, _("The list is being read"));
		html(v, "<progress aria-label=\"%s\" data-then=\"%s?read=1\">"
			"</progress>\n<noscript><p><a href=\"%s?read=1\">%s</a></p></noscript>\n",
			_("Progress"), d->page, d->page, _("Continue"));
		frame_end(v);
		return 0;
	}
	if (is_chosen && drop_read_answers(d, &answers, &why) == 0) {
		target.request.caller = import_caller_of(v);
		target.request.answers = &answers;
		target.request.is_dry_run = true;
		/* it may refuse, and tell why in the JSON */
		if (import_run(&target.request, &j, &why) == 0)
			why.code = FAULT_NONE;
		else
			fault_unprefix(&why, "%s");    /* the path, which is ours */
	}
	map_clear(&answers);
	const json_t *questions = json_object_get(j, "questions");
	if (questions && drop_write_json(d, "questions", questions, f) < 0) {
		json_decref(j);
		return -1;
	}
	json_object_set_new(j, "refused_answer", drop_read_json(d, "refused"));
	frame_begin(v, _("Import"));
	if (!j || (questions && !json_array_size(questions))) {
		ui_head(v, _("The file cannot be read"), "", link_others());
		frame_note(v, "warn", visit_fault(v, &why));
	} else if (json_object_get(j, "files")) {
		show_tools(v, d, j);
	} else {
		show_list(v, d, j, &why);
	}
	frame_end(v);
	json_decref(j);
	return 0;
}

static int web_import(struct visit *v, struct fault *f)
{
	struct drop d;
	if (!strcmp(v->rest, "decide"))
		return import_decide(v, f);
	if (!*v->rest && !v->is_post)
		return show_first(v);
	if (*v->rest) {
		if (drop_find(v->web, v->rest, &d, f) < 0)
			return -1;
		return v->is_post ? take_answers(v, &d, f) : show_drop(v, &d, f);
	}
	if (!v->who->is_here)
		return fault_set(f, FAULT_REFUSED, "a file path can be typed only at the "
						   "workshop's computer. In this browser, press "
						   "\"Choose files\" instead");
	if (drop_make(v->web, &d, f) < 0 || drop_type(&d, visit_arg(v, "path"), f) < 0)
		return -1;
	return visit_go(v, "%s", d.page);
}

/* --- recording it --- */

static int run_import(void *request, FILE *out, struct fault *f)
{
	struct fault later;
	json_t *result;
	const int rc = import_run(request, &result, f);
	return result && json_print(out, result, rc < 0 ? &later : f) < 0 ? -1 : rc;
}

static int record_drop(struct visit *v, struct fault *f)
{
	struct map answers = { 0 };
	struct drop_words words;
	struct drop d;
	if (!v->is_post)
		return visit_go(v, "/import");
	if (drop_find(v->web, visit_arg(v, "drop"), &d, f) < 0)
		return -1;
	for (unsigned k = 0; k < TASKS_MAX; k++) {     /* somebody clicked twice */
		const struct task *t = v->web->task[k];
		if (t && t->state == TASK_RUNS && !strcmp(t->folder, d.folder))
			return visit_go(v, "/task/%u", t->id);
	}
	/* the page of the list shows a refused answer again, and says why */
	int rc = list_take_answers(v, &d, f);
	if (rc <= 0 || drop_words(&d, &words, f) < 0)
		return rc == 0 ? visit_go(v, "%s", d.page) : -1;
	struct import_request *q = &words.request;
	q->caller = import_caller_of(v);
	q->answers = &answers;
	q->date = *visit_arg(v, "mtime") ? "mtime" : NULL;
	q->again = *visit_arg(v, "again");
	rc = drop_read_answers(&d, &answers, f) < 0 ? -1
		: task_start_work(v, N_("Import"), run_import, q, d.folder, d.page, show_done, f);
	map_clear(&answers);
	return rc;
}

const struct web_page pages_import[] = {
	{ "/import/piece", WEB_HERE, take_piece },
	{ "/import/record", WEB_HERE, record_drop },
	{ "/import/pdf", WEB_APART, delete_pdf },
	{ "/import", WEB_APART, web_import },
	{ 0 },
};
