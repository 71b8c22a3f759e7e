/* What an import could not decide, one question after the other. */
#include "cli/workshop/app/import.h"

#include <stdlib.h>
#include <string.h>

#include "cli/core/wording/example.h"
#include "cli/workshop/app/devices.h"
#include "cli/workshop/files/title.h"
#include "cli/workshop/import/import.h"
#include "cli/workshop/web/ui.h"

/* Further ones follow when these are decided. */
#define SHOWN_MAX 20
/* Words of a decision. */
#define SAID_MAX 40

/* --- what is asked --- */

static void write_line(struct visit *v, const char *name, const char *label, const char *value,
		       bool first)
{
	/* a browser shows days as people write them */
	const bool is_day = !strcmp(name, "date") && (!*value || strlen(value) == strlen("2026-03-12"));
	const bool is_scanned = !strcmp(name, "device") || !strcmp(name, "medium.serial") || !strcmp(name, "serial");
	html(v, "<label>%s <input name=\"%s\"%s value=\"%s\"%s></label>\n", label, name,
		is_day ? " type=\"date\"" : is_scanned ? " data-scan" : "", foreign(value),
		first ? " autofocus" : "");
}

/* A question that takes one of some words; the first choice is none. */
static void write_choice(struct visit *v, const char *name, const char *label, const char *value,
			 const json_t *choices)
{
	const json_t *one;
	size_t k;
	html(v, "<label>%s <select name=\"%s\"><option></option>", label, name);
	json_array_foreach(choices, k, one) {
		const char *word = json_string_value(json_array_get(one, 0));
		html(v, "<option value=\"%s\"%s>%s</option>", word,
			strcmp(word, value) ? "" : " selected",
			foreign(json_string_value(json_array_get(one, v->page.french ? 2 : 1))));
	}
	html(v, "</select></label>\n");
}

static bool is_asked(const json_t *item, const char *name)
{
	const json_t *one;
	size_t k;
	json_array_foreach(json_object_get(item, "questions"), k, one) {
		if (!strcmp(text_in(one, "field"), name))
			return true;
	}
	return false;
}

/* What is good in the row of a list, folded away, in the words that the reader types. */
static void write_more(struct visit *v, json_t *item, bool again)
{
	json_t *row = json_object_get(item, "row"), *values;
	const json_t *kind = json_array_get(json_object_get(row, "kind"), 0);
	const struct kind *k = kind && v->who->french ? kind_by_name(json_string_value(kind))
						      : NULL;
	char word[FIELD_NAME_SIZE];
	const char *name;
	html(v, "<details>\n<summary>%s</summary>\n", _("More fields"));
	json_object_foreach(row, name, values) {
		const char *value = json_string_value(json_array_get(values, 0));
		if (json_array_size(values) != 1 || !value || is_asked(item, name))
			continue;
		if (again)
			value = visit_arg(v, name);
		else if (k && !strcmp(name, "kind"))
			value = kind_typed(k);
		else if (k)
			value = value_french(k, name, value, word);
		write_line(v, name, lists_label(name, v->who->french), value, false);
	}
	html(v, "</details>\n");
}

/* Begins a form that decides about the item with that number. */
static void decision_begin(struct visit *v, const char *more, uint64_t number)
{
	char which[24];
	snprintf(which, sizeof which, "%llu", (unsigned long long)number);
	form_about(v, "/import/decide", more, "which", which);
}

/* Offers to confirm the contradictions for which the last answer was refused. */
static void write_confirmation(struct visit *v, const struct fault *why)
{
	if (!why || !refusal_is_confirmable(&why->about))
		return;
	html(v, "<label><input type=\"checkbox\" name=\"%s\" value=\"%s", FIELD_CONFIRM,
	     foreign(visit_arg(v, FIELD_CONFIRM)));
	for (enum warning w = 0; w < WARNING_COUNT; w++) {
		if (why->about.codes & WARNING_BIT(w))
			html(v, ",%s", warning_code(w));
	}
	html(v, "\"> %s</label>\n", _("Record it despite the warning"));
}

/* The form of an item of which something can be recorded: the questions of trac review, each with
 * its value so far. */
static void write_questions(struct visit *v, json_t *item, const struct fault *why, bool first)
{
	const bool again = why != NULL;
	const char *likely = text_in(item, "likely");
	const bool is_row = json_is_object(json_object_get(item, "row"));
	const json_t *one;
	size_t k;
	decision_begin(v, " class=\"stack\"", number_in(item, "number"));
	json_array_foreach(json_object_get(item, "questions"), k, one) {
		const char *name = text_in(one, "field"), *words = text_in(one, "ask");
		const char *label = *words ? _(words) : lists_label(name, v->who->french);
		const char *value = again ? visit_arg(v, name) : text_in(one, "value");
		const json_t *choices = json_object_get(one, "choices");
		if (json_array_size(choices))
			write_choice(v, name, label, value, choices);
		else
			write_line(v, name, label, value, first && k == 0);
	}
	if (is_row)
		write_more(v, item, again);
	write_confirmation(v, why);
	html(v, "<div class=\"actions\"><button class=\"primary\" data-records>%s</button>\n",
		_("Record"));
	if (*likely && is_asked(item, "device"))
		html(v, "<button data-records name=\"device\" value=\"%s\">%s %s</button>\n",
			foreign(likely), _("It belongs to"), foreign(likely));
	if (json_is_true(json_object_get(item, "may_be_other")))
		html(v, "<button data-records name=\"other\" value=\"1\">%s</button>\n",
			_("It is another device"));
	if (number_in(item, "line") && !is_row && is_asked(item, "device"))
		html(v, "<button data-records name=\"alone\" value=\"1\">%s</button>\n",
			_("Device unknown: record only the disk"));
	html(v, "</div>\n</form>\n");
}

/* why: that the answer to this item was refused; NULL: it was not. */
static void show_item(struct visit *v, json_t *item, const struct fault *why, bool first)
{
	const bool is_row = json_is_object(json_object_get(item, "row")),
		   is_said = *text_in(item, "what");
	const bool is_list = !strcmp(text_in(item, "format"), "list") && !is_row;
	html(v, "<section class=\"card item prose\">\n<h2>%s</h2>\n<p>%s",
		foreign(is_said ? said_in(v, item, "what") : name_in(item)),
		foreign(said_in(v, item, "why")));
	html(v, " <small>%s", foreign(is_said ? name_in(item) : ""));
	if (is_row && number_in(item, "line"))
		html(v, _(", line %u"), (unsigned)number_in(item, "line"));
	html(v, "</small></p>\n");
	if (why)
		frame_note(v, "warn", visit_fault(v, why));
	if (is_list && v->who->is_here) {      /* it is looked at alone */
		form_about(v, "/import", "", "path", text_in(item, "file"));
		html(v, "<button>%s</button>\n</form>\n", _("Open the list"));
	} else if (!is_list && json_array_size(json_object_get(item, "questions"))) {
		write_questions(v, item, why, first);
	}
	html(v, "<details>\n<summary>%s</summary>\n", _("Leave it out"));
	decision_begin(v, " class=\"actions\"", number_in(item, "number"));
	for (unsigned k = 0; k < REVIEW_REASONS; k++)
		html(v, "<button data-records name=\"leave\" value=\"%s\">%s</button>\n",
			review_reason[k].word, _(review_reason[k].text));
	html(v, "</form>\n</details>\n</section>\n");
}

/* One press answers for all disks of an import of which that is likely (review_likely()). */
static const struct {
	const char *answer, *text;
} guess[] = {
	{ "own", N_("Record each disk as part of the computer in which it was wiped (disks: %u)") },
	{ "none", N_("These disks do not belong to any device (%u)") },
};
#define GUESSES (sizeof guess / sizeof *guess)

/* Offers one answer for all wipe logs that name their computers, from whichever folder. */
static void offer_own_disks(struct visit *v)
{
	struct waiting r;
	struct fault ignored;
	unsigned count = 0, number = 0;
	const unsigned all = waiting_open(&r, v->web->c->home, &ignored) < 0 ? 0 : r.count;
	for (unsigned i = 0; i < all; i++) {
		if (!strcmp(review_likely(&r.item[i]), guess->answer) && !count++)
			number = r.item[i].number;
	}
	waiting_close(&r);
	if (count < 2)
		return;
	decision_begin(v, " class=\"card next stack\"", number);
	form_hidden(v, "everywhere", "1");
	html(v, "<p>%s</p>\n<div class=\"actions\"><button class=\"primary\" data-records "
		"name=\"likely\" value=\"%s\">",
	     _("If each computer wiped its own disks, one answer is enough. If one of them wiped "
	       "the disks of others, answer those questions first."), guess->answer);
	html(v, _(guess->text), count);
	html(v, "</button></div></form>\n");
}

/* refused: the number of an item whose answer was refused; 0: none. */
static int show_all(struct visit *v, unsigned refused, const struct fault *why, struct fault *f)
{
	struct waiting r;
	size_t k;
	const bool is_read = waiting_open(&r, v->web->c->home, f) == 0;
	json_t *j = is_read ? review_list(&r, false) : NULL, *item;
	waiting_close(&r);
	if (!j)
		return -1;
	const uint64_t waiting = json_array_size(j);
	frame_begin(v, _("To decide"));
	ui_head(v, _("To decide"), "", ui_link("", ICON("upload"), "/import", _("Import more")));
	if (!import_write_disk_questions(v) && !waiting) {
		html(v, "<div class=\"card\">");
		ui_empty(v, ICON("check2-all"), _("No decision is needed"),
			 _("Questions appear here when an import cannot record something."));
		html(v, "</div>\n");
	}
	if (waiting > 1)
		import_total(v, waiting, _("%s questions about imported items are waiting. Each "
					   "item is kept, but not recorded, until you answer."));
	offer_own_disks(v);
	json_array_foreach(j, k, item) {
		const bool is_refused = number_in(item, "number") == refused;
		if (k < SHOWN_MAX)
			show_item(v, item, is_refused ? why : NULL, refused ? is_refused : k == 0);
	}
	frame_end(v);
	json_decref(j);
	return 0;
}

/* --- the decision --- */

static int accept_item(const struct import_caller *c, const char *number, char *const *field,
		       int count, struct fault *f)
{
	const struct review_request q = {
		.caller = *c, .items = number, .field = field, .count = count
	};
	return review_decide(&q, f);
}

static int record(const struct visit *v, const struct import_caller *c, const char *number,
		  struct fault *f)
{
	char *field[SAID_MAX];
	struct buffer words;
	int n = 0;
	buffer_init(&words, WEB_BODY_MAX);
	for (unsigned k = 0; k < v->args.count; k++) {
		const struct field *one = &v->args.at[k];
		const bool is_device = !strcmp(one->name, "device");
		/* a device that was typed does not count when the disk is recorded alone */
		const bool is_answer = is_field(one->name) || !strcmp(one->name, FIELD_CONFIRM);
		if (!*one->value || (is_device ? *visit_arg(v, "alone") : !is_answer))
			continue;
		write_format(&words, "%s=%s", one->name, !strcmp(one->name, "serial")
			     && *visit_arg(v, "other") ? "none" : one->value);
		write_u8(&words, 0);
	}
	for (size_t at = 0; at < words.used && n < SAID_MAX; n++) {
		field[n] = (char *)words.data + at;
		at += strlen(field[n]) + 1;
	}
	const int rc = accept_item(c, number, field, n, f);
	buffer_clear(&words);
	return rc;
}

/* Whether their files lie in one folder. */
static bool is_beside(const struct waiting_item *a, const struct waiting_item *b)
{
	const char *slash = strrchr(a->file, '/');
	const size_t folder = slash ? (size_t)(slash - a->file) + 1 : 0;
	return !strncmp(a->file, b->file, folder) && !strchr(b->file + folder, '/');
}

void import_questions_write(struct visit *v, bool with_failures)
{
	struct waiting r;
	struct fault ignored;
	const unsigned all = waiting_open(&r, v->web->c->home, &ignored) < 0 ? 0 : r.count;
	for (unsigned i = 0; i < all; i++) {
		const struct waiting_item *one = &r.item[i];
		const char *slash = strrchr(one->file, '/');
		unsigned count = 0, failures = 0, of[GUESSES] = { 0 }, k = 0;
		for (; one->state == ITEM_WAITS && k < all; k++) {
			if (r.item[k].state != ITEM_WAITS || !is_beside(one, &r.item[k]))
				continue;
			if (k < i)
				break;             /* it was told with that one */
			count++;
			failures += (r.item[k].about.causes & CAUSE_FAILED_WIPE) != 0;
			for (size_t n = 0; n < GUESSES; n++)
				of[n] += !strcmp(review_likely(&r.item[k]), guess[n].answer);
		}
		if (!count || k < all || !failures == with_failures)
			continue;
		todo_begin(v, failures, _("Questions about an import"));
		if (failures)
			html(v, dngettext("trac", "%u wipe has failed. ", "%u wipes have failed. ", failures),
				failures);
		html(v, dngettext("trac", "%u question needs an answer:",
			"%u questions need an answer:", count),
			count);
		html(v, " %s%s", foreign(slash ? slash + 1 : one->file), count > 1 ? "…" : "");
		todo_buttons(v);
		for (size_t n = 0; n < GUESSES; n++) {
			if (!of[n])
				continue;
			decision_begin(v, FORM_ONE, one->number);
			html(v, "<button data-records name=\"likely\" value=\"%s\">",
				guess[n].answer);
			html(v, _(guess[n].text), of[n]);
			html(v, "</button></form>\n");
		}
		todo_end(v, "/import/decide", _("Answer them"));
	}
	waiting_close(&r);
}

/* Gives that answer to all questions beside the one with the number. What is refused goes on
 * waiting, and hinders no other. */
static int record_likely(const struct visit *v, const struct import_caller *c, const char *number,
			 const char *answer, struct fault *f)
{
	struct waiting r;
	int rc = waiting_open(&r, v->web->c->home, f);
	const struct waiting_item *first = rc == 0 ? review_find_number(&r, number, f) : NULL;
	rc = first ? 0 : -1;
	for (unsigned i = 0; first && i < r.count; i++) {
		const struct waiting_item *one = &r.item[i];
		char which[16], device[TEXT_MAX + 10];
		if (strcmp(review_likely(one), answer)
		    || !(*visit_arg(v, "everywhere") || is_beside(first, one)))
			continue;
		snprintf(which, sizeof which, "%u", one->number);
		snprintf(device, sizeof device, "device=%s", one->likely ? one->likely : "");
		rc |= accept_item(c, which, (char *[]){ device }, one->likely != NULL, f);
	}
	waiting_close(&r);
	return rc;
}

/* Goes to `next`, unless the recorded events need the question "which disk?". */
static int go_on(struct visit *v, const struct import_caller *c, const char *next)
{
	json_t *questions = import_find_disk_questions(c, *c->recorded, &(struct fault){ 0 });
	const bool has_questions = json_array_size(questions) > 0;
	json_decref(questions);
	return has_questions ? visit_go(v, "/import/decide?%s", import_range_args(*c->recorded))
			     : visit_go(v, "%s", next);
}

int import_decide(struct visit *v, struct fault *f)
{
	const char *number = visit_arg(v, "which"), *leave = visit_arg(v, "leave");
	struct import_caller c = import_caller_of(v);
	const struct review_request left_out = {
		.caller = c, .items = number, .dismisses = true, .reason = leave
	};
	struct import_range recorded = { 0 };
	struct fault why;
	c.recorded = &recorded;
	if (!v->is_post)
		return show_all(v, 0, NULL, f);
	if (*visit_arg(v, "likely"))
		return record_likely(v, &c, number, visit_arg(v, "likely"), f) < 0
			       ? -1
			       : go_on(v, &c, *visit_arg(v, "everywhere") ? "/import/decide" : "/");
	if ((*leave ? review_decide(&left_out, &why) : record(v, &c, number, &why)) == 0)
		return go_on(v, &c, "/import/decide");
	return show_all(v, (unsigned)strtoul(number, NULL, 10), &why, f);
}
