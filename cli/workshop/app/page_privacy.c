/* Papers for a data-protection officer, to read, print and save; and a name that is taken out:
 * first what would change is shown, then a button does it. */
#include "cli/workshop/web/web.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "cli/core/inventory/inventory.h"
#include "cli/core/output/json.h"
#include "cli/core/output/observer.h"
#include "cli/core/output/text.h"
#include "cli/core/privacy/privacy.h"
#include "cli/workshop/web/ui.h"

static void begin_page(struct visit *v, const char *title)
{
	frame_begin(v, title);
	ui_head(v, title, "", ui_link("", ICON("arrow-left"), "/privacy", _("Data protection")));
}

static void collect_text(void *buffer, const char *text)
{
	write_bytes(buffer, text, strlen(text));
}

static int await_button(struct fault *f)
{
	return fault_set(f, FAULT_USAGE, "not confirmed: nothing was changed");
}

#define NOTE_FIELD_SIZE 32

static const char *note_field(const struct offered_note *note, char out[NOTE_FIELD_SIZE])
{
	snprintf(out, NOTE_FIELD_SIZE, "note%" PRId64, note->id);
	return out;
}

/* Lists the note for the form that confirms the erasure. */
static bool list_note(void *notes, const struct offered_note *note)
{
	char field[NOTE_FIELD_SIZE];
	json_array_append_new(notes, json_pack("{s:s, s:s, s:s, s:b}", "field",
					       note_field(note, field), "device", note->device,
					       "text", note->text, "personal", note->is_personal));
	return false;
}

static void write_notes(struct visit *v, const json_t *notes)
{
	if (json_array_size(notes) == 0)
		return;
	form_hidden(v, "offered", "1");
	html(v, "<p>%s</p>\n", _("These notes are on the person's devices. Tick those to delete."));
	for (size_t i = 0; i < json_array_size(notes); i++) {
		const json_t *note = json_array_get(notes, i);
		html(v,
		     "<label class=\"check\"><input type=\"checkbox\" name=\"%s\" value=\"1\"%s> ",
		     text_in(note, "field"),
		     json_is_true(json_object_get(note, "personal")) ? " checked" : "");
		html_text(&v->page, text_in(note, "device"));
		html(v, "%s", _(": "));
		html_text(&v->page, text_in(note, "text"));
		html(v, "</label>\n");
	}
}

static bool is_ticked(void *visit, const struct offered_note *note)
{
	char field[NOTE_FIELD_SIZE];
	return *visit_arg(visit, "offered") ? *visit_arg(visit, note_field(note, field))
					    : note->is_personal;
}

static void erase(struct visit *v, const char *name)
{
	const bool yes = *visit_arg(v, "yes");
	json_t *notes = json_array();
	const struct erase_request q = {
		.home = v->web->c->home, .name = name, .with_address_book = true,
		.choose_note = yes ? is_ticked : list_note, .context = yes ? (void *)v : notes,
		.confirm = yes ? NULL : await_button,
	};
	struct buffer *text = text_new();
	struct fault f;
	client_commit_journal(q.home, &f);
	const struct observer outer =
		observer_set((struct observer){ .explain = collect_text, .context = text });
	json_t *result = erase_name(&q, &f);
	const int rc = client_end_operation(result ? 0 : -1, &f);
	json_decref(result);
	observer_set(outer);
	html(v, "<div class=\"card prose\">\n");
	frame_lines(v, (char *)text_end(text));
	if (rc < 0 && !yes && f.code == FAULT_USAGE) {
		form_about(v, "/privacy/erase", " class=\"stack\"", "name", name);
		write_notes(v, notes);
		html(v, "<button class=\"primary\" data-records name=\"yes\" value=\"1\">%s</button>\n</form>\n",
			_("Remove the name everywhere (cannot be undone)"));
	} else if (rc < 0) {
		frame_fault(v, &f);
	}
	html(v, "</div>\n");
	json_decref(notes);
}

static int web_erase(struct visit *v, struct fault *f)
{
	const char *name = visit_arg(v, "name");
	if (!v->who->is_here)
		return fault_set(f, FAULT_REFUSED, "a name can be removed only at the workshop's "
						   "computer. Open this page there");
	begin_page(v, _("Remove a name"));
	if (v->is_post && *name) {
		erase(v, name);
	} else {
		form_begin(v, "/privacy/erase", " class=\"card prose\"");
		html(v, "<p>%s</p>\n", _("Remove the name of a donor, a recipient or a volunteer "
					 "from this workshop, and from the logs of the whole network. "
					 "All proofs remain valid. You first see what would change."));
		html(v, "<label>%s <input name=\"name\" required minlength=\"3\" autofocus "
			"autocomplete=\"off\"></label>\n<button class=\"primary\">%s</button>\n"
			"</form>\n", _("The name to remove, or a part of it"), _("Find the name"));
	}
	frame_end(v);
	return 0;
}

/* --- what is kept about somebody --- */

static void write_answer(struct visit *v, const struct personal_data *d)
{
	bool is_list = false;
	html(v, "<article class=\"card prose\">\n");
	for (const struct personal_line *line = d->line; line < d->line + d->count; line++) {
		const bool is_item = line->style == PERSONAL_ITEM;
		const char *tag = is_item ? "li" : line->style == PERSONAL_TITLE ? "h2" : "p";
		if (is_item != is_list)
			html(v, is_item ? "<ul>\n" : "</ul>\n");
		is_list = is_item;
		html(v, "<%s>", tag);
		html_text(&v->page, line->text);
		html(v, "</%s>\n", tag);
	}
	html(v, "%s</article>\n", is_list ? "</ul>\n" : "");
}

static void answer_person(struct visit *v, const char *name)
{
	const bool wants_others = *visit_arg(v, "others");
	const struct personal_request q = {
		.home = v->web->c->home, .name = name, .french = v->who->french,
		.form = wants_others ? PERSONAL_OTHERS : PERSONAL_PAGE,
	};
	struct personal_data d;
	struct fault f;
	client_commit_journal(q.home, &f);
	const int rc = personal_data_find(&q, &d, &f);
	if (rc < 0)
		frame_fault(v, &f);
	else
		write_answer(v, &d);
	personal_data_clear(&d);
	if (wants_others || (rc < 0 && f.code != FAULT_INPUT))
		return;
	form_about(v, "/privacy/person", "", "name", name);
	html(v, "<button name=\"others\" value=\"1\">%s</button>\n</form>\n",
		_("Show omitted records that mention a similar name (for workshop staff only)"));
}

/* The instructions are part of the form, so that they are not printed. */
static int web_person(struct visit *v, struct fault *f)
{
	const char *name = visit_arg(v, "name");
	if (!v->who->is_here)
		return fault_set(f, FAULT_REFUSED, "personal data is shown only at the workshop's "
						   "computer. Open this page there");
	begin_page(v, _("What data do you hold about me?"));
	form_begin(v, "/privacy/person", " class=\"card prose unprinted\"");
	html(v, "<p>%s %s</p>\n", _("Staff, volunteers, donors and recipients may ask what data "
				    "you hold about them. Answer within a month. You can print "
				    "this page."),
		_("Before you give this page to the person who asked for their data, check their "
		  "identity and read the page. The page may include other people with the same "
		  "name, and a note can mention other people."));
	html(v, "<label>%s <input name=\"name\" required minlength=\"2\" autofocus autocomplete=\"off\"></label>\n"
		"<button class=\"primary\">%s</button>\n</form>\n",
		_("The person's name, or their code, such as p-482193"), _("View"));
	if (v->is_post && *name)
		answer_person(v, name);
	frame_end(v);
	return 0;
}

/* --- papers --- */

static int show_list(struct visit *v)
{
	const struct paper *p;
	char text[SAID_ROOM];
	struct exposure e;
	struct fault why;
	frame_titled(v, _("Data protection"));
	const bool is_asked = *visit_arg(v, "check");  /* the check reads the whole log */
	if (is_asked && exposure_ask(v->web->c->home, &e, &why) == 0)
		frame_note(v, UI_PLAIN, exposure_text(&e, text));
	else if (is_asked)
		frame_fault(v, &why);
	html(v, "<div class=\"cols\">\n");
	ui_card_begin(v, _("Documents"), "");
	html(v, "<p>%s</p>\n<ul class=\"rows\">\n",
		_("Documents to complete and sign. The details of this workshop are already filled "
		  "in."));
	for (unsigned i = 0; (p = paper_at(i)); i++)
		html(v, "<li>%s<p><a href=\"/privacy/%s\" lang=\"fr\">%s</a></p></li>\n",
			ui_tile(UI_PLAIN, ICON("file-earmark-text")), p->name, p->title);
	html(v, "</ul>\n");
	ui_card_end(v);
	ui_card_begin(v, _("Requests and checks"), "");
	html(v, "<ul class=\"rows\">\n");
	ui_row_begin(v, ui_tile(UI_PLAIN, ICON("search")), "/privacy/person",
		     _("What data do you hold about me?"),
			_("A printable answer for a person who asks about their data"));
	ui_row_end(v);
	ui_row_begin(v, ui_tile(UI_PLAIN, ICON("eraser")), "/privacy/erase", _("Remove a name"),
		     _("At a person's request, or after a mistake"));
	ui_row_end(v);
	ui_row_begin(v, ui_tile(UI_PLAIN, ICON("shield-check")), "/privacy?check=1",
		     _("Check whether the shared log contains personal data about recipient "
		       "households"), "");
	ui_row_end(v);
	html(v, "</ul>\n");
	ui_card_end(v);
	html(v, "</div>\n");
	frame_end(v);
	return 0;
}

static int show_privacy(struct visit *v, struct fault *f)
{
	const struct paper *p = paper_named(v->rest);
	if (!p)
		return show_list(v);
	if (*visit_arg(v, "save")) {
		snprintf(v->file, sizeof v->file, "%s.html", p->name);
		return paper_write(p, v->web->c->home, &v->out, f);
	}
	frame_begin(v, p->title);
	html(v, "<p><a class=\"button\" download href=\"/privacy/%s?save=1\"" ICON("download") ">%s"
		"</a></p>\n<article class=\"card prose\" lang=\"fr\">\n", p->name,
		_("Download this document to fill it in with a word processor"));
	if (paper_fill(p, v->web->c->home, &v->out, f) < 0)
		return -1;
	html(v, "</article>\n");
	frame_end(v);
	return 0;
}

const struct web_page pages_privacy[] = {
	{ "/privacy/erase", WEB_APART, web_erase },
	{ "/privacy/person", WEB_APART, web_person },
	{ "/privacy", WEB_APART, show_privacy },
	{ 0 },
};
