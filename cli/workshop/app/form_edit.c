/* Writes the form that corrects devices, with the list of its changes, and submits it. */
#include "cli/workshop/app/form_edit.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "cli/core/corrections/corrections.h"
#include "cli/core/output/text.h"
#include "cli/core/wording/device_type.h"
#include "cli/core/wording/erasure_text.h"
#include "cli/render/brief.h"
#include "cli/workshop/app/device_page.h"
#include "proto/base/hashtable.h"
#include "proto/device/device.h"

/* The name of a hidden field that identifies the changes which the user has seen. */
#define SHOWN "shown"

/* The prefix of the hidden answer that has the value with which a field was shown. */
#define FORMER "former_"

#define EFFECTS_SHOWN 20

/* An edit as the form shows it. */
struct shown_edit {
	struct edit edit;
	struct fields answers; /* those that the user has changed */
	bool is_tray;
	bool is_preview;      /* No box is ticked then: edit.js keeps the ticks of the user. */
	bool is_valid;        /* all answers could be read */
	struct fault refusal; /* its code is FAULT_NONE if the edit can be recorded */
	unsigned changes;     /* the number of fields that change */
	char digest[20];
};

/* A field that the user has left alone must not revert what a colleague has changed meanwhile. */
static int keep_changed(const struct fields *answers, struct fields *out, struct fault *f)
{
	char name[FIELD_NAME_SIZE];
	if (fields_copy(out, answers, f) < 0)
		return -1;
	for (enum edit_field field = 0; field < EDIT_FIELDS; field++) {
		snprintf(name, sizeof name, FORMER "%s", edit_name(field));
		const char *former = fields_value(answers, name),
			   *value = fields_value(answers, edit_name(field));
		if (former && value && !strcmp(former, value))
			fields_drop(out, edit_name(field));
	}
	return 0;
}

static void close_edit(struct shown_edit *e)
{
	edit_close(&e->edit);
	fields_clear(&e->answers);
}

/* The other fields cannot change "erased" or a document, so their previews need no dry run. */
static bool may_have_effects(const struct edit *e)
{
	return e->changed[EDIT_IMEI] || e->changed[EDIT_SERIAL] || e->changed[EDIT_BRAND]
	       || e->changed[EDIT_TYPE] || e->changed[EDIT_DONOR] || e->changed[EDIT_DONOR_TYPE]
	       || e->changed[EDIT_SENSITIVITY] || e->changed[EDIT_DISKS];
}

static void open_edit(struct shown_edit *e, struct selection *a, const struct fields *answers,
		      bool is_tray)
{
	uint64_t hash = 0;
	*e = (struct shown_edit){ .edit.act = a, .is_tray = is_tray };
	e->is_valid = keep_changed(answers, &e->answers, &e->refusal) == 0
		      && edit_open(&e->edit, a, &e->answers, &e->refusal) == 0;
	e->edit.consent.is_asked = true;
	if (e->is_valid && edit_check(&e->edit, answers, &e->refusal) == 0
	    && (!may_have_effects(&e->edit) || edit_try(&e->edit, &e->refusal) == 0))
		e->refusal.code = FAULT_NONE;
	for (size_t i = 0; i < json_array_size(e->edit.effects); i++)
		hash += effect_needs_consent(json_array_get(e->edit.effects, i));
	for (enum edit_field field = 0; e->is_valid && field < EDIT_FIELDS; field++) {
		e->changes += e->edit.changed[field] > 0;
		hash = 31 * hash + hash_text(e->edit.wanted.of[field]);
	}
	snprintf(e->digest, sizeof e->digest, "%" PRIx64, hash);
}

/* --- the fields --- */

static const char *present_text(const struct visit *v, const struct shown_edit *e,
				enum edit_field field)
{
	struct buffer *text = text_new();
	if (!e->is_tray)
		edit_write_typed(field, e->edit.present.of[field], v->page.french, text);
	return text_end(text);
}

static void write_types(struct visit *v, const char *present, const char *chosen)
{
	const char *word;
	if (!*present)
		html(v, "<option value=\"\">–</option>\n");
	for (int type = 1; (word = word_of(&trac__device_type__descriptor, type, false)); type++) {
		html(v, "<option value=\"%s\"%s>%s</option>\n", word,
		     strcmp(word, chosen) ? "" : " selected", device_type_name(word));
	}
}

void edit_write_words(struct visit *v, const ProtobufCEnumDescriptor *words, const char *present,
		      const char *chosen)
{
	const char *word;
	if (!*present)
		html(v, "<option value=\"\">–</option>\n");
	for (int value = 1; (word = word_of(words, value, false)); value++)
		html(v, "<option value=\"%s\"%s>%s</option>\n", word,
		     strcmp(word, chosen) ? "" : " selected",
		     word_label(words, value, v->page.french));
}

static void write_disk_counts(struct visit *v, const char *present, const char *chosen)
{
	/* An inventory may list more disks than a person can choose. */
	if (!*present || strtol(present, NULL, 10) > DISK_COUNT_MAX)
		html(v, "<option value=\"%s\">%s</option>\n", present, *present ? present : "–");
	form_write_disk_counts(v, chosen);
}

static void write_field(struct visit *v, const struct shown_edit *e, enum edit_field field)
{
	static const char *const attributes[EDIT_FIELDS] = {
		[EDIT_IMEI] = " inputmode=\"numeric\" data-scan",
		[EDIT_SERIAL] = " spellcheck=\"false\" data-scan",
		[EDIT_MEMORY] = " inputmode=\"decimal\"",
		[EDIT_YEAR] = " inputmode=\"numeric\"",
		[EDIT_DUE] = " type=\"date\"",
	};
	const char *present = present_text(v, e, field);
	const char *answer = fields_value(&e->answers, edit_name(field));
	const char *value = answer ? answer : present;
	const bool is_choice = edit_words(field) || field == EDIT_DISKS;
	if (!e->is_tray)
		form_hidden(v, ui_text(ANSWER FORMER "%s", edit_name(field)), present);
	html(v, "<label%s>%s ", *value && strcmp(value, present) ? " class=\"changed\"" : "",
	     edit_label(field));
	if (field == EDIT_MEMORY)
		html(v, "<small>%s</small> ", _("in GB"));
	html(v, "<%s name=\"" ANSWER "%s\" data-present=\"%s\" autocomplete=\"off\"",
	     is_choice ? "select" : "input", edit_name(field), foreign(present));
	if (is_choice) {
		html(v, ">\n");
		if (field == EDIT_TYPE)
			write_types(v, present, value);
		else if (field == EDIT_DISKS)
			write_disk_counts(v, present, value);
		else
			edit_write_words(v, edit_words(field), present, value);
		html(v, "</select>");
	} else {
		html(v, "%s value=\"%s\">", attributes[field] ? attributes[field] : "",
		     foreign(value));
	}
	html(v, "</label>\n");
}

static void write_half(struct visit *v, const struct shown_edit *e, enum edit_field field)
{
	html(v, "<div class=\"even\">");
	write_field(v, e, field);
	html(v, "<div></div></div>\n");
}

static void write_description(struct visit *v, const struct shown_edit *e)
{
	for (enum edit_field field = EDIT_BRAND; field < EDIT_YEAR; field += 2) {
		html(v, "<div class=\"even\">");
		write_field(v, e, field);
		write_field(v, e, field + 1);
		html(v, "</div>\n");
	}
	bool has_computer = false;
	for (unsigned i = 0; i < e->edit.act->count; i++)
		has_computer |= disk_count_applies(e->edit.act->device[i].known.status.type);
	if (has_computer)
		write_half(v, e, EDIT_DISKS);
}

static void write_terms(struct visit *v, const struct shown_edit *e)
{
	html(v, "<div class=\"even\">");
	write_field(v, e, EDIT_DONOR);
	write_field(v, e, EDIT_DONOR_TYPE);
	html(v, "</div>\n<div class=\"even\">");
	write_field(v, e, EDIT_LOT);
	write_field(v, e, EDIT_AGREEMENT);
	html(v, "</div>\n");
	write_half(v, e, EDIT_SENSITIVITY);
	html(v, "<small>%s</small>\n", _(SENSITIVITY_HELP));
}

/* --- the changes --- */

static const char *value_text(const struct visit *v, enum edit_field field, const char *value)
{
	struct buffer *text = text_new();
	edit_write_value(field, value, v->page.french, text);
	return ui_text(field <= EDIT_SERIAL ? "<code>%s</code>" : "%s", foreign(text_end(text)));
}

static const char *change_name(const struct shown_edit *e, enum edit_field field)
{
	const char *before = e->edit.present.of[field];
	const unsigned count = e->edit.changed[field];
	if (e->edit.act->count > 1)
		return ui_text(dngettext("trac", "%u device", "%u devices", count), count);
	if (!*before)
		return _("Addition");
	if (field == EDIT_DUE && strcmp(e->edit.wanted.of[field], before) > 0)
		return _("Extension");
	return _("Correction");
}

static void write_change(struct visit *v, const struct shown_edit *e, enum edit_field field)
{
	const char *before = e->edit.present.of[field];
	html(v, "<li><p><small>%s</small> <span>", edit_label(field));
	if (e->edit.act->count == 1)
		html(v, "%s <span aria-hidden=\"true\">→</span><span class=\"unseen\"> %s</span> ",
		     *before ? value_text(v, field, before) : _("not known"), _("becomes"));
	html(v, "<strong>%s</strong></span></p> %s</li>\n",
	     value_text(v, field, e->edit.wanted.of[field]),
	     ui_badge(UI_PLAIN, "", change_name(e, field)));
}

void edit_write_effects(struct visit *v, const json_t *effects)
{
	struct buffer *lines = text_new();
	unsigned count = 0;
	for (size_t i = 0; i < json_array_size(effects); i++) {
		const json_t *effect = json_array_get(effects, i);
		if (!effect_needs_consent(effect)
		    || (!json_object_get(effect, "document") && count++ >= EFFECTS_SHOWN))
			continue;
		struct buffer *text = text_new();
		effect_write(effect, text);
		write_format(lines, "<br>%s", foreign(text_end(text)));
	}
	if (count > EFFECTS_SHOWN) {
		write_format(lines, "<br>");
		write_format(lines, _("and %u more"), count - EFFECTS_SHOWN);
	}
	if (lines->used)
		ui_note(v, UI_WARN, _("This correction would have these effects:"),
			text_end(lines));
}

static void write_changes(struct visit *v, const struct shown_edit *e)
{
	for (enum edit_field field = 0; e->is_valid && field < EDIT_FIELDS; field++) {
		if (e->edit.changed[field])
			write_change(v, e, field);
	}
	if (e->is_valid && e->edit.changed[EDIT_DONOR] && *e->edit.present.of[EDIT_DONOR])
		html(v,
		     "<li><p><small>%s</small> <a href=\"/donors/%s?correct=1#donor\">%s</a></p></li>\n",
		     _("This moves the device to another donor. Is it the same donor?"),
		     coded(e->edit.present.of[EDIT_DONOR]), _("Correct its name or add its SIRET"));
	if (!correction_needs_consent(e->edit.effects))
		return;
	html(v, "<li>");
	edit_write_effects(v, e->edit.effects);
	html(v, "</li>\n");
}

static const char *count_text(const struct shown_edit *e)
{
	if (!e->changes)
		return _("No change");
	return ui_text(dngettext("trac", "%u change", "%u changes", e->changes), e->changes);
}

static void write_twin(struct visit *v, const struct form *s)
{
	const struct life_input *since = life_since(device_life(s));
	html(v, "<li><p><strong>%s</strong> <code>%s</code>", device_name(s), foreign(s->typed));
	if (since)
		html(v, " <small>%s</small>", ui_text(_("Since %s"), device_event_day(since)));
	html(v, "</p>%s</li>\n", device_badges(s, 1));
}

static void write_box(struct visit *v, const char *name, const char *value, bool is_ticked,
		      const char *label)
{
	html(v,
	     "<label class=\"check\"><input type=\"checkbox\" name=\"" ANSWER
	     "%s\" value=\"%s\"%s> %s</label>\n",
	     name, foreign(value), is_ticked ? " checked" : "", label);
}

static void write_events(struct visit *v, const struct shown_edit *e, const struct move *m,
			 enum move_choice choice, const char *title)
{
	const struct form *s = e->edit.act->device;
	const struct brief b = { .view = &s->known.life->view, .french = v->page.french };
	char id[2 * EVENT_ID_SIZE + 1];
	unsigned count = 0;
	for (unsigned i = 0; i < m->life->line_count; i++) {
		const struct life_line *line = &m->life->line[i];
		if (move_choice_of(m, line) != choice)
			continue;
		if (count++ == 0)
			html(v, "<fieldset><legend>%s</legend>\n", title);
		struct buffer *text = text_new();
		brief_event(&b, line->input, text);
		hex_write(id, line->input->event->id.data, EVENT_ID_SIZE);
		write_box(v, MOVE_EXCEPT, id, !e->is_preview && move_is_excepted(m, line),
			  ui_text("%s%s%s", device_event_day(line->input), _(": "),
				  foreign(text_end(text))));
	}
	html(v, "%s", count ? "</fieldset>\n" : "");
}

static void write_move(struct visit *v, const struct shown_edit *e)
{
	const struct move m = edit_move(&e->edit, e->edit.act->device);
	ui_card_begin(v, _("What moves to the new number"), "");
	html(v, "<div class=\"stack\">\n");
	if (edit_moves_events(&e->edit)) {
		write_events(
			v, e, &m, MOVE_BY_DEFAULT,
			_("These events move. Tick those that really were about the old number."));
		write_events(v, e, &m, MOVE_ON_REQUEST,
			     _("These events stay. Tick those that were about this device."));
		if (move_count(&m).foreign)
			html(v, "<small>%s</small>\n",
			     _("The events of other workshops stay with the old number."));
	}
	if (e->edit.number == EDIT_SERIAL)
		write_box(v, EDIT_MAINBOARD, "yes",
			  !e->is_preview && fields_value(&e->answers, EDIT_MAINBOARD),
			  _("The old number was right: the mainboard was replaced"));
	html(v, "</div>\n");
	ui_card_end(v);
}

static bool has_notes(const struct shown_edit *e)
{
	return e->is_valid && (e->edit.joins || edit_replaces_number(&e->edit));
}

static void write_notes(struct visit *v, const struct shown_edit *e)
{
	if (!has_notes(e))
		return;
	if (e->edit.joins) {
		ui_card_begin(v, _("Another device has this number"), "");
		html(v, "<ul class=\"rows\">\n");
		write_twin(v, e->edit.act->device);
		write_twin(v, e->edit.other.device);
		html(v, "</ul>\n");
		write_box(v, ANSWER_CONFIRMED, edit_new_number(&e->edit),
			  !e->is_preview && !e->refusal.code,
			  _("Both are the same device: merge their histories"));
		ui_card_end(v);
	}
	if (edit_replaces_number(&e->edit))
		write_move(v, e);
}

/* Returns the plain sentence, with a tab after its head, or NULL if the edit is refused. */
static const char *sentence_of(const struct shown_edit *e)
{
	const unsigned *changed = e->edit.changed;
	struct buffer *text = text_new();
	if (e->refusal.code)
		return NULL;
	write_format(text, "%s\t",
		     e->edit.joins          ? _("One device instead of two")
		     : changed[EDIT_SERIAL] ? _("A correction of the serial number")
					    : _("A correction"));
	if (changed[EDIT_DUE])
		write_format(text, "%s", _(", with the new end of the same loan"));
	write_format(text, ". %s", _("The old values stay in the history."));
	const struct move m = edit_move(&e->edit, e->edit.act->device);
	if (edit_moves_events(&e->edit) && !move_count(&m).left)
		write_format(text, " %s",
			     _("The old number is free again. Replace any label that shows it."));
	else if (edit_moves_events(&e->edit))
		write_format(text, " %s", _("Some events stay with the old number."));
	else if (changed[EDIT_SERIAL])
		write_format(text, " %s", _("The label and the old number still find the device."));
	return text_end(text);
}

static void write_record(struct visit *v, const struct shown_edit *e, const char *close)
{
	const char *sentence = sentence_of(e);
	const int size = sentence ? (int)strcspn(sentence, "\t") : 0;
	html(v, "<ul class=\"rows\" data-part=\"changes\"%s>\n", e->changes ? "" : " hidden");
	write_changes(v, e);
	html(v, "</ul>\n");
	form_write_sentence(v, sentence ? ui_text("%.*s", size, sentence) : NULL,
			    sentence ? sentence + size + 1 : foreign(visit_fault(v, &e->refusal)));
	html(v,
	     "</p>\n<div class=\"actions\"><button class=\"primary\"" ICON(
		     "check-lg") ">%s</button>%s",
	     _("Record the correction"), ui_link("quiet", "", close, _("Go back")));
	ui_record_end(v);
}

/* --- the form --- */

static void begin_form(struct visit *v, const struct shown_edit *e, const char *classes)
{
	act_begin(v, e->edit.act, action_get(ACTION_EDITED),
		  ui_text(" class=\"%s act\" aria-labelledby=\"act\" data-preview=\"/preview\"",
			  classes));
	form_hidden(v, SHOWN, e->digest);
}

static void write_head(struct visit *v, struct selection *a)
{
	struct device_page p;
	struct fault ignored; /* the form reports an error of the same database */
	const struct form *s = a->device;
	device_page_open(&p, a, &ignored);
	html(v, "<header class=\"head\">%s<div><h1 id=\"act\">%s</h1><p><code>%s</code> %s ",
	     ui_tile("big", device_type_icon((int)s->known.status.type)), _("Edit the device"),
	     foreign(device_number(s)), device_name(s));
	if (edit_loan(s) && p.owner)
		html(v, "%s", ui_badge(UI_OWNED, "", ui_text(_("Lent to %s"), foreign(p.owner))));
	else
		html(v, "%s", device_badges(s, 1));
	html(v, "</p></div></header>\n");
	device_page_close(&p);
}

static void write_columns(struct visit *v, const struct shown_edit *e)
{
	const struct form *s = e->edit.act->device;
	const struct life_input *loan = edit_loan(s);
	const struct life_line *hand_over = life_hand_over(device_life(s),
							   device_life(s)->cycle_count - 1);
	html(v, "<div class=\"stack\">\n");
	ui_card_begin(v, _("Device"),
		      ui_text("<small>%s</small>", _("What you change turns blue")));
	html(v, "<div class=\"stack\">\n");
	write_field(v, e, EDIT_SERIAL);
	if (s->known.is_phone)
		write_field(v, e, EDIT_IMEI);
	write_description(v, e);
	write_terms(v, e);
	html(v, "</div>\n");
	ui_card_end(v);
	if (hand_over && !strcmp(hand_over->input->author, s->member))
		html(v, "<p>%s</p>\n",
		     event_edit_link(s, hand_over,
				     _("Edit the recipient, the price or the date…")));
	if (loan) {
		ui_card_begin(v, _("Current loan"),
			      ui_text("<small>%s</small>",
				      ui_text(_("Since %s"), device_event_day(loan))));
		write_half(v, e, EDIT_DUE);
		ui_card_end(v);
	}
	html(v, "</div>\n<div class=\"stack\">\n<div class=\"stack\" data-part=\"notes\"%s>",
	     has_notes(e) ? "" : " hidden");
	write_notes(v, e);
	html(v,
	     "</div>\n<section class=\"card next\">"
	     "<header><h2 data-part=\"count\">%s</h2></header>\n",
	     count_text(e));
	write_record(v, e, ui_text("/device/%s", coded(s->typed)));
	html(v, "</section></div>\n");
}

void edit_write_page(struct visit *v, struct selection *a, const struct fields *answers)
{
	struct shown_edit e;
	open_edit(&e, a, answers, false);
	frame_begin(v, _("Edit the device"));
	if (a->notes.used && v->is_post)
		ui_note(v, UI_WARN, "", foreign(text_end(&a->notes)));
	write_head(v, a);
	begin_form(v, &e, "cols");
	write_columns(v, &e);
	html(v, "</form>\n");
	frame_end(v);
	close_edit(&e);
}

void edit_write_card(struct visit *v, struct selection *a, const struct fields *answers,
		     const char *tabs)
{
	struct shown_edit e;
	bool has_loan = false;
	open_edit(&e, a, answers, true);
	for (unsigned i = 0; i < a->count; i++)
		has_loan |= edit_loan(&a->device[i]) != NULL;
	begin_form(v, &e, "card next");
	form_hidden(v, "tray", "1");
	html(v,
	     "%s<h2 id=\"act\" class=\"unseen\">%s</h2>\n"
	     "<div class=\"stack\">\n<small>%s</small>\n",
	     tabs, _("Edit"), _("An empty field changes nothing."));
	write_description(v, &e);
	write_terms(v, &e);
	if (has_loan)
		write_half(v, &e, EDIT_DUE);
	html(v, "</div>\n");
	write_record(v, &e, "/tray?act=");
	html(v, "</form>\n");
	close_edit(&e);
}

/* --- what the form sends --- */

/* Returns what was written to the page so far, and removes it from there. */
static json_t *take_html(struct visit *v)
{
	json_t *text = json_string(text_end(&v->out));
	buffer_reset(&v->out);
	return text;
}

int edit_answer_preview(struct visit *v, struct selection *a, const struct fields *answers,
			struct fault *f)
{
	struct shown_edit e;
	open_edit(&e, a, answers, *visit_arg(v, "tray"));
	const bool has_failed = e.refusal.code && e.refusal.code != FAULT_INPUT;
	if (has_failed) {
		*f = e.refusal;
	} else {
		e.is_preview = true;
		write_notes(v, &e);
		json_t *notes = take_html(v);
		write_changes(v, &e);
		json_t *changes = take_html(v);
		form_answer_preview_with(v, sentence_of(&e),
					 e.refusal.code ? visit_fault(v, &e.refusal) : NULL,
					 json_pack("{s:s, s:{s:o, s:o, s:s}}", SHOWN, e.digest,
						   "parts", "notes", notes, "changes", changes,
						   "count", count_text(&e)));
	}
	close_edit(&e);
	return has_failed ? -1 : 0;
}

const char *edit_number_after(const struct selection *a, const struct action *said)
{
	char name[FIELD_NAME_SIZE];
	for (enum edit_field field = 0; said->type->id == ACTION_EDITED && field <= EDIT_SERIAL;
	     field++) {
		snprintf(name, sizeof name, FORMER "%s", edit_name(field));
		const char *former = fields_value(&said->fields, name);
		const char *value = fields_value(&said->fields, edit_name(field));
		if (value && value[strspn(value, " ")] && !(former && !strcmp(former, value))
		    && (field == EDIT_IMEI || !a->device->known.is_phone || !former
			|| !strcmp(former, a->device->query)))
			return value;
	}
	return a->device->typed;
}

int edit_submit(struct visit *v, struct selection *a, const struct action *said, struct fault *f)
{
	struct shown_edit e;
	for (unsigned i = 0; i < a->count; i++) {
		if (action_find_recorded(a, i, said->id))
			return 0;
	}
	open_edit(&e, a, &said->fields, *visit_arg(v, "tray"));
	int rc = 1;
	if (e.refusal.code && e.refusal.code != FAULT_INPUT) {
		*f = e.refusal;
		rc = -1;
	} else if (!e.refusal.code && !strcmp(e.digest, visit_arg(v, SHOWN))) {
		rc = edit_record(&e.edit, said, f);
	}
	close_edit(&e);
	return rc;
}
