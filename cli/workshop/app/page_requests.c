/* /requests: chooses the tab, and has the forms that add and close a request. */
#include "cli/workshop/app/page_requests.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "cli/core/output/clock.h"
#include "cli/core/output/text.h"
#include "cli/core/wording/device_type.h"
#include "cli/workshop/app/devices.h"
#include "cli/workshop/app/form.h"
#include "cli/workshop/requests/requests.h"
#include "daemon/common/random.h"
#include "store/private/households.h"

#define FOUND_MAX 50
/* Precedes the name of a field that has the value which the form first showed. */
#define FORMER "former_"

/* --- shared parts --- */

static const char *type_name(int type)
{
	const char *name = device_type_name(word_of(&trac__device_type__descriptor, type, false));
	if (!strncmp(name, "é", strlen("é")))
		return ui_text("É%s", name + strlen("é"));
	return ui_text("%c%s", toupper((unsigned char)*name), name + 1);
}

const char *request_household(const struct request *r)
{
	const char *person = r->text[REQUEST_PERSON];
	return household_is_erased(person) ? _("name removed")
	       : *person                   ? foreign(person)
					   : r->code;
}

const char *request_title(const struct request *r)
{
	const char *person = r->text[REQUEST_PERSON], *reference = r->text[REQUEST_REFERENCE];
	if (*person && !household_is_erased(person))
		return ui_text(_("%s for %s"), type_name(r->first.device_type), foreign(person));
	return ui_text("%s, %s", type_name(r->first.device_type),
		       *reference ? foreign(reference) : r->code);
}

const char *request_days(unsigned days)
{
	return ui_text(dngettext("trac", "%u day", "%u days", days), days);
}

const char *request_mail_link(const char *contact, const char *subject, const char *body,
			      const char *text)
{
	char address[NOTICE_MAX + 1];
	contact_find_mail(contact, address);
	/* A percent sign in the address would otherwise be decoded. */
	address[strchr(address, '%') ? 0 : strlen(address)] = '\0';
	return ui_link("quiet", ICON("envelope"),
		       ui_text("mailto:%s?subject=%s&amp;body=%s", address, coded(subject),
			       coded(body)),
		       text);
}

static const char *tab_of(const struct request *r)
{
	return r->last.state >= REQUEST_MET            ? "closed"
	       : r->last.state == REQUEST_WITH_PARTNER ? "partners"
						       : "waiting";
}

int requests_write_found(const struct visit *v, const char *typed, struct buffer *out,
			 struct fault *f)
{
	struct requests found = { 0 };
	struct private_db *db = private_open(v->web->c->home, PRIVATE_READ, f);
	int rc = db ? requests_search(db, typed, FOUND_MAX, &found, f) : -1;
	private_close(db);
	if (rc == 0)
		rc = request_verify_devices(v->web->c->home, found.at, found.count, f);
	for (unsigned i = 0; rc == 0 && i < found.count; i++) {
		const struct request *r = &found.at[i];
		if (!board_matches(r, typed))
			continue;
		write_format(out, "<li>%s<p><a href=\"/requests?show=%s&amp;%s=%s\">%s</a> ",
			     ui_tile(UI_PLAIN, ICON("person-hearts")), tab_of(r),
			     r->last.state == REQUEST_WITH_PARTNER ? "device" : "q",
			     r->last.state == REQUEST_WITH_PARTNER ? coded(r->device) : r->code,
			     request_title(r));
		write_format(out, "<small>%s</small></p></li>\n",
			     _(request_states[r->last.state].label));
	}
	free(found.at);
	return rc;
}

static void write_tab(struct visit *v, const char *name, const char *title, uint64_t count)
{
	const char *shown = *visit_arg(v, "show") ? visit_arg(v, "show") : "waiting";
	char number[NUMBER_ROOM];
	html(v, "<a href=\"/requests?show=%s\"%s>%s", name,
	     strcmp(shown, name) ? "" : " aria-current=\"true\"", title);
	if (count)
		html(v, " <span class=\"badge wide\">%s</span>",
		     html_number(&v->page, count, number));
	html(v, "</a>\n");
}

int requests_begin_card(struct visit *v, struct fault *f)
{
	const char *home = v->web->c->home;
	struct stock s = { 0 };
	int64_t waiting = 0;
	struct private_db *db = private_open(home, PRIVATE_READ, f);
	int rc = db ? requests_count_waiting(db, &waiting, f) : -1;
	private_close(db);
	if (rc == 0)
		rc = stock_ask(&s, home, &(struct stock_query){ 0 }, f);
	html(v, "<div class=\"card\"><nav class=\"tabs\" aria-label=\"%s\">", _("Requests"));
	write_tab(v, "waiting", _("Waiting requests"), (uint64_t)waiting);
	write_tab(v, "partners", _("With a partner"), s.in_view[TRAC__DEVICE_VIEW__VIEW_PARTNER]);
	write_tab(v, "closed", _("Closed requests"), 0);
	html(v, "</nav>\n");
	stock_clear(&s);
	return rc;
}

/* --- a new request --- */

static bool is_chosen(const struct fields *answers, const char *name, const char *value,
		      const char *usual)
{
	const char *given = fields_value(answers, name);
	return !strcmp(given ? given : usual, value);
}

static void write_types(struct visit *v, const struct fields *answers)
{
	const char *word;
	html(v, "<fieldset class=\"question\"><legend>%s</legend><div class=\"chips\">\n",
	     _("Which device?"));
	for (int type = 1; (word = word_of(&trac__device_type__descriptor, type, false)); type++) {
		if (type > TRAC__DEVICE_TYPE__SMARTPHONE && type != TRAC__DEVICE_TYPE__DEVICE_OTHER)
			continue;
		html(v,
		     "<label><input type=\"radio\" name=\"" ANSWER
		     "device_type\" value=\"%s\"%s><span>%s</span></label>\n",
		     word, is_chosen(answers, "device_type", word, "laptop") ? " checked" : "",
		     type_name(type));
	}
	html(v, "</div></fieldset>\n");
}

/* The target group counts in the indicators, so none is proposed. */
static void write_selects(struct visit *v, const struct fields *answers)
{
	const char *word;
	html(v, "<div class=\"even\">\n<label>%s<select name=\"" ANSWER "public\">",
	     _("Target group"));
	for (int i = 1; (word = word_of(&trac__public__descriptor, i, false)); i++)
		html(v, "<option value=\"%s\"%s>%s</option>", word,
		     is_chosen(answers, "public", word, "not_known") ? " selected" : "",
		     word_label(&trac__public__descriptor, i, v->page.french));
	html(v,
	     "</select></label>\n<label>%s<select name=\"" ANSWER "urgent\"><option value=\"no\">%s"
	     "</option><option value=\"yes\"%s>%s</option></select></label>\n</div>\n",
	     _("Urgency"), _("Normal"), is_chosen(answers, "urgent", "yes", "") ? " selected" : "",
	     _("Urgent"));
}

static void write_question(struct visit *v, const struct fields *answers, const char *name,
			   const char *label)
{
	const char *value = fields_value(answers, name);
	html(v,
	     "<div class=\"question\"><label><span>%s</span><input name=\"" ANSWER
	     "%s\" autocomplete=\"off\" "
	     "maxlength=\"%d\" value=\"%s\"></label></div>\n",
	     label, name, TEXT_MAX, foreign(value ? value : ""));
}

static void write_former_values(struct visit *v, const struct fields *answers)
{
	for (const struct field *one = answers->at; one < answers->at + answers->count; one++) {
		if (!v->is_post)
			form_hidden(v, ui_text(FORMER "%s", one->name), one->value);
		else if (fields_value(&v->args, ui_text(FORMER "%s", one->name)))
			form_hidden(v, ui_text(FORMER "%s", one->name),
				    visit_arg(v, ui_text(FORMER "%s", one->name)));
	}
}

/* The form edits the request that the visit names in "edit", or else adds one. */
static void write_form(struct visit *v, const struct fields *answers, const char *problem)
{
	const bool is_edit = *visit_arg(v, "edit");
	const char *person = fields_value(answers, ANSWER_PERSON),
		   *date = fields_value(answers, "date");
	uint8_t key[EVENT_ID_SIZE];
	char hex[2 * EVENT_ID_SIZE + 1];
	random_bytes(key, sizeof key);
	hex_write(hex, key, sizeof key);
	form_about(
		v, "/requests",
		" class=\"card next act\" aria-labelledby=\"act\" data-preview=\"/requests/preview\"",
		"key", hex);
	html(v, "<h2 id=\"act\">%s</h2>\n<div class=\"stack\">\n",
	     is_edit ? _("Edit the request") : _("New request"));
	if (is_edit) {
		form_hidden(v, "edit", visit_arg(v, "edit"));
		write_former_values(v, answers);
	}
	if (problem)
		ui_note(v, UI_WARN, "", foreign(problem));
	if (fields_value(answers, FIELD_CONFIRM))
		html(v,
		     "<label class=\"check\"><input type=\"checkbox\" name=\"" ANSWER FIELD_CONFIRM
		     "\" value=\"repeated\"> %s</label>\n",
		     _("This person needs a second device"));
	form_write_prescriber(v, answers, _("Who makes it?"));
	html(v,
	     "<div class=\"question\" data-needed><label><span>%s</span> <small>%s</small>"
	     "<input name=\"" ANSWER ANSWER_PERSON "\" autocomplete=\"off\" maxlength=\"100\" "
	     "value=\"%s\"></label></div>\n",
	     _("For whom?"), _("This name is not shared outside the workshop."),
	     foreign(person ? person : ""));
	write_types(v, answers);
	write_selects(v, answers);
	write_question(v, answers, "contact", _("Telephone or e-mail"));
	html(v,
	     "<details class=\"settled\"><summary><span>%s</span></summary>\n"
	     "<div class=\"stack\">\n"
	     "<label>%s<input type=\"date\" name=\"" ANSWER "date\" value=\"%s\"></label>\n",
	     _("Date, commune, priority district, charter, note"),
	     _("Date of the request, if not today"), foreign(date ? date : ""));
	form_write_household(v, answers, "commune");
	write_question(v, answers, "note", _("Note"));
	html(v, "</div></details>\n</div>\n");
	form_begin_sentence(v, "");
	html(v, "</p>\n<div class=\"actions\"><button class=\"primary\"%s>%s</button>",
	     ICON("check-lg"), is_edit ? _("Record the changes") : _("Record the request"));
	ui_record_end(v);
	html(v, "</form>\n");
}

/* --- closing --- */

static void begin_close(struct visit *v, const char *attributes, const struct request *r)
{
	form_about(v, "/requests/close", attributes, "request", r->code);
}

static void write_reason(struct visit *v, const char *word, const char *label)
{
	html(v,
	     "<label class=\"check\"><input type=\"radio\" name=\"reason\" value=\"%s\" required> "
	     "%s</label>\n",
	     word, label);
}

static void write_close_form(struct visit *v, const struct request *r)
{
	begin_close(v, " class=\"card next\" aria-labelledby=\"act\"", r);
	html(v, "<h2 id=\"act\">%s</h2>\n<fieldset><legend>%s</legend>\n", request_title(r),
	     _("Why is the request closed?"));
	for (unsigned state = REQUEST_MET + 1; state < REQUEST_STATES; state++)
		write_reason(v, request_states[state].word, _(request_states[state].label));
	write_reason(v, REQUEST_MISTAKE, _("Recorded by mistake"));
	html(v, "</fieldset>\n");
	ui_record_begin(
		v, r->last.state == REQUEST_RESERVED
			   ? ui_text(_("The request is closed, and the device %s is free again."),
				     foreign(r->device))
			   : _("The request is closed without a device."));
	html(v, "<button class=\"primary\"%s>%s</button>%s", ICON("check-lg"),
	     _("Record the closure"), ui_link("", "", "/requests", _("Close")));
	ui_record_end(v);
	html(v, "</form>\n");
}

static void write_served_form(struct visit *v, const struct request *r, const char *problem)
{
	begin_close(v, " class=\"card stack\"", r);
	form_hidden(v, "reason", REQUEST_SERVED);
	html(v, "<h2>%s</h2>\n", _("The household already got a device from us"));
	if (problem)
		ui_note(v, UI_WARN, "", foreign(problem));
	html(v,
	     "<label>%s<input name=\"device\" data-scan required autocomplete=\"off\" value=\"%s\"></label>\n"
	     "<div class=\"actions\"><button data-records>%s</button></div></form>\n",
	     _("Its serial number, IMEI or label"), foreign(visit_arg(v, "device")),
	     _("Mark the request as served"));
}

static void write_reopen_form(struct visit *v, const struct request *r)
{
	form_about(v, "/requests/reopen", " class=\"card stack\"", "request", r->code);
	html(v,
	     "<h2>%s</h2>\n<div class=\"actions\"><button data-records>%s</button></div></form>\n",
	     _(request_states[r->last.state].label), _("Reopen the request"));
}

/* --- the first tab --- */

static void write_added(struct visit *v, const struct request *r)
{
	struct buffer *text = text_new();
	request_describe(r, v->page.french, text);
	html(v, "<div class=\"note ok\" role=\"status\"><p><b>%s</b> %s</p>", _("Recorded:"),
	     foreign(text_end(text)));
	begin_close(v, FORM_ONE, r);
	form_hidden(v, "reason", REQUEST_MISTAKE);
	html(v, "<button class=\"quiet\" data-records>%s</button></form></div>\n", _("Undo"));
}

/* `problem` is the reason why a form was refused, or NULL. */
static int show_waiting(struct visit *v, const struct fields *answers, const char *problem,
			struct fault *f)
{
	const char *closing = visit_arg(v, *visit_arg(v, "reason") ? "request" : "close"),
		   *edited = visit_arg(v, "edit"),
		   *code = *closing  ? closing
			   : *edited ? edited
				     : visit_arg(v, "added");
	struct request r = { 0 };
	if (*code && request_load(v->web->c->home, code, &r, f) < 0 && f->code != FAULT_ABSENT)
		return -1;
	f->code = FAULT_NONE;
	frame_begin(v, _("Requests"));
	if (*r.code && !*closing && !*edited && r.last.state == REQUEST_WAITING)
		write_added(v, &r);
	html(v, "<div class=\"cols\">\n<div class=\"stack\">\n");
	ui_head(v, _("Requests"), _("The urgent ones, then the oldest"),
		ui_text("%s %s", ui_link("", ICON("upload"), "/requests/import", _("Import")),
			ui_link("narrow", "", "#act", _("New request"))));
	if (requests_write_waiting(v, f) < 0)
		return -1;
	html(v, "</div>\n");
	if (*r.code && *closing) {
		html(v, "<div class=\"stack\">\n");
		write_close_form(v, &r);
		write_served_form(v, &r, problem);
		html(v, "</div>\n");
	} else if (r.last.state > REQUEST_MET && !household_is_erased(r.text[REQUEST_PERSON])) {
		html(v, "<div class=\"stack\">\n");
		write_reopen_form(v, &r);
		write_form(v, answers, problem);
		html(v, "</div>\n");
	} else {
		write_form(v, answers, problem);
	}
	html(v, "</div>\n");
	frame_end(v);
	return 0;
}

static int close_request(struct visit *v, struct fault *f)
{
	const struct action_context by = act_by(v);
	const char *code = visit_arg(v, "request"), *reason = visit_arg(v, "reason");
	char problem[FAULT_TEXT_MAX];
	if (!v->is_post)
		return visit_go(v, "/requests");
	if (strcmp(reason, REQUEST_SERVED) != 0)
		return request_close(&by, visit_who(v), code, reason, f) < 0
			       ? -1
			       : visit_go(v, "/requests");
	if (request_serve(&by, visit_who(v), code, visit_arg(v, "device"), f) == 0)
		return visit_go(v, "/requests?show=closed");
	return f->code == FAULT_INPUT
		       ? show_waiting(v, &(const struct fields){ 0 }, lang_fault(f, problem), f)
		       : -1;
}

static int reopen_request(struct visit *v, struct fault *f)
{
	if (v->is_post && request_reopen(v->web->c->home, visit_arg(v, "request"), f) < 0)
		return -1;
	return visit_go(v, "/requests");
}

static int show_edit(struct visit *v, struct fault *f)
{
	struct fields answers = { 0 };
	struct request r;
	const int rc = request_load(v->web->c->home, visit_arg(v, "edit"), &r, f) < 0
				       || request_write_fields(&r, &answers, f) < 0
			       ? -1
			       : show_waiting(v, &answers, NULL, f);
	fields_clear(&answers);
	return rc;
}

/* Only what this user has changed is saved, so that a colleague's changes stay. */
static int edit_request(struct visit *v, struct batch *r, const struct fields *answers,
			struct fault *f)
{
	struct fields changes = { 0 };
	struct request request;
	int rc = request_load(v->web->c->home, visit_arg(v, "edit"), &request, f);
	for (const struct field *one = answers->at; rc == 0 && one < answers->at + answers->count;
	     one++) {
		const char *former = fields_value(&v->args, ui_text(FORMER "%s", one->name));
		if (!former || strcmp(former, one->value) != 0)
			rc = fields_add(&changes, one->name, one->value, f);
	}
	if (rc == 0)
		rc = request_edit(r, &request, &changes, f);
	fields_clear(&changes);
	return rc;
}

/* Records the request of the form, or only describes it in `sentence`. */
static int take_request(struct visit *v, const struct fields *answers, struct buffer *sentence,
			char code[REQUEST_CODE_SIZE], struct fault *f)
{
	struct batch *r = calloc(1, sizeof *r);
	struct request request;
	int rc = batch_open(r, v->web->c->home, f);
	if (rc == 0 && !sentence && *visit_arg(v, "edit"))
		rc = edit_request(v, r, answers, f);
	else if (rc == 0 && !sentence)
		rc = request_add(r, answers, *visit_arg(v, "key") ? visit_arg(v, "key") : NULL,
				 code, f);
	else if (rc == 0 && (rc = request_read(r, answers, &request, f)) == 0)
		request_describe(&request, v->page.french, sentence);
	batch_close(r);
	free(r);
	return rc < 0 ? -1 : 0;
}

static int preview_request(struct visit *v, struct fault *f)
{
	struct buffer *text = text_new();
	struct fields answers = { 0 };
	const int rc = form_answers(v, &answers, f) < 0 ? -1
							: take_request(v, &answers, text, NULL, f);
	fields_clear(&answers);
	if (rc < 0 && f->code != FAULT_INPUT)
		return -1;
	const char *all = text_end(text), *rest = all + strcspn(all, ",");
	form_answer_preview(v, rc < 0 ? NULL : ui_text("%.*s\t%s", (int)(rest - all), all, rest),
			    rc < 0 ? visit_fault(v, f) : NULL);
	f->code = FAULT_NONE;
	return 0;
}

static int add_request(struct visit *v, struct fault *f)
{
	char code[REQUEST_CODE_SIZE] = "", problem[FAULT_TEXT_MAX];
	struct fields answers = { 0 };
	int rc = form_answers(v, &answers, f) < 0 ? -1 : take_request(v, &answers, NULL, code, f);
	struct request edited;
	if (rc == 0 && *visit_arg(v, "edit")
	    && request_load(v->web->c->home, visit_arg(v, "edit"), &edited, f) == 0
	    && edited.last.state >= REQUEST_MET)
		rc = visit_go(v, "/requests?show=closed&q=%s", edited.code);
	else if (rc == 0)
		rc = visit_go(v, "/requests?added=%s", code);
	else if (fault_is(f, request_duplicate) && fields_set(&answers, FIELD_CONFIRM, "", f) == 0)
		rc = show_waiting(v, &answers,
				  _("This person already has an open request for such a device."),
				  f);
	else if (f->code == FAULT_INPUT)
		rc = show_waiting(v, &answers, lang_fault(f, problem), f);
	fields_clear(&answers);
	return rc;
}

static int show_requests(struct visit *v, struct fault *f)
{
	if (v->is_post)
		return add_request(v, f);
	if (*visit_arg(v, "edit"))
		return show_edit(v, f);
	if (!strcmp(visit_arg(v, "show"), "partners"))
		return requests_show_partners(v, f);
	if (!strcmp(visit_arg(v, "show"), "closed"))
		return requests_show_closed(v, f);
	return show_waiting(v, &(const struct fields){ 0 }, NULL, f);
}

const struct web_page pages_requests[] = {
	{ "/requests/preview", WEB_APART, preview_request },
	{ "/requests/close", WEB_APART, close_request },
	{ "/requests/reopen", WEB_APART, reopen_request },
	{ "/requests/import", WEB_APART, requests_show_import },
	{ "/requests", WEB_APART, show_requests },
	{ 0 },
};
