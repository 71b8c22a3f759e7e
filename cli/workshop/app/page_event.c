/* The form that corrects the fields of one event. */
#include <ctype.h>
#include <inttypes.h>
#include <string.h>

#include "cli/core/corrections/corrections.h"
#include "cli/workshop/app/device_page.h"
#include "cli/workshop/app/form.h"
#include "cli/workshop/app/form_edit.h"
#include "cli/workshop/web/ui.h"
#include "proto/base/hashtable.h"
#include "proto/input/value.h"

/* The prefix of the hidden field that has the value with which an answer was shown. */
#define FORMER "former."
/* The hidden field that identifies the changes whose effects the user has seen. */
#define SHOWN "shown"
/* The change that moves the event to another device. */
#define OTHER_DEVICE "serial"
/* With this parameter, the form has only the due date of a loan. */
#define EXTENDS "extend"

struct event_form {
	struct fields present, changes;
	struct correction_result event;
	json_t *effects;  /* those that the user has yet to accept, or NULL */
	unsigned written; /* the number of fields on the page */
};

static const char *address(const char *reference, const char *device)
{
	return ui_text("/event?entry=%s&amp;device=%s", coded(reference), coded(device));
}

const char *event_edit_link(const struct form *s, const struct life_line *line, const char *label)
{
	char entry[REFERENCE_MAX];
	member_reference(line->input->author, line->input->epoch, line->input->index, entry);
	return ui_link("quiet", "", address(entry, s->typed), label);
}

const char *device_extension_link(const struct form *s, const struct life_input *loan)
{
	char entry[REFERENCE_MAX];
	member_reference(loan->author, loan->epoch, loan->index, entry);
	return ui_link("", "", ui_text("%s&amp;" EXTENDS "=1", address(entry, s->typed)),
		       ui_text("%s…", _("Extend the loan")));
}

void event_ask_disk(struct visit *v, const char *reference, const char *device, const char *event)
{
	ui_note(v, UI_WARN, _("Which disk?"),
		ui_text("%s. %s <a href=\"%s\">%s</a>", event,
			_("This record does not show which disk it was."),
			address(reference, device), _("State which disk it was")));
}

/* A field that the user has left alone must not revert what a colleague has changed meanwhile. */
static int read_changes(const struct visit *v, struct fields *changes, struct fault *f)
{
	const int rc = form_answers(v, changes, f);
	for (unsigned i = changes->count; i-- > 0;) {
		if (!strcmp(changes->at[i].value,
			    visit_arg(v, ui_text(FORMER "%s", changes->at[i].name))))
			fields_drop_at(changes, i);
	}
	return rc;
}

static const char *digest(const struct fields *changes, const json_t *effects)
{
	uint64_t hash = json_array_size(effects);
	for (unsigned i = 0; i < changes->count; i++)
		hash = 31 * hash
		       + (hash_text(changes->at[i].name) ^ hash_text(changes->at[i].value));
	return ui_text("%" PRIx64, hash);
}

static void write_choice(struct visit *v, const ProtobufCFieldDescriptor *field,
			 const char *present, const char *value)
{
	if (field->type == PROTOBUF_C_TYPE_ENUM) {
		edit_write_words(v, field->descriptor, present, value);
		return;
	}
	html(v, "<option value=\"\">–</option>\n");
	html(v, "<option value=\"true\"%s>%s</option>\n", strcmp(value, "true") ? "" : " selected",
	     _("yes"));
	html(v, "<option value=\"false\"%s>%s</option>\n",
	     strcmp(value, "false") ? "" : " selected", _("no"));
}

/* Amounts are typed in euros, under the name for people. `field` is NULL outside the body. */
static void write_field(struct visit *v, struct event_form *e, const char *name, const char *label,
			const ProtobufCFieldDescriptor *field)
{
	const char *present = fields_value(&e->present, name), *accepted;
	const bool is_date = !strcmp(name, "date") || !strcmp(name, ANSWER_DUE);
	present = ui_text(is_date ? "%.10s" : "%s", present ? present : "");
	if (strstr(name, "_cents") && value_own_name(name, false, &accepted)) {
		const unsigned long cents = strtoul(present, NULL, 10);
		name = value_own_name(name, false, &accepted);
		label = ui_text("%s <small>€</small>", label);
		if (*present)
			present = ui_text("%lu%s%02lu", cents / 100, v->page.french ? "," : ".",
					  cents % 100);
	}
	const char *value = fields_value(&e->changes, name) ? fields_value(&e->changes, name)
							    : present;
	html(v, "%s", e->written++ % 2 ? "" : "<div class=\"even\">");
	form_hidden(v, ui_text(FORMER "%s", name), present);
	html(v, "<label>%c%s ", toupper((unsigned char)*label), label + 1);
	if (field && (field->type == PROTOBUF_C_TYPE_ENUM || field->type == PROTOBUF_C_TYPE_BOOL)) {
		html(v, "<select name=\"" ANSWER "%s\" data-present=\"%s\">\n", name,
		     foreign(present));
		write_choice(v, field, present, value);
		html(v, "</select>");
	} else {
		html(v,
		     "<input name=\"" ANSWER
		     "%s\" data-present=\"%s\" value=\"%s\" autocomplete=\"off\"%s>",
		     name, foreign(present), foreign(value), is_date ? " type=\"date\"" : "");
	}
	html(v, "</label>%s\n", e->written % 2 ? "" : "</div>");
}

/* The form has the fields that were recorded, the details that were not stated, and the
 * fields that people often add to a hand-over. */
static void write_message(struct visit *v, struct event_form *e,
			  const ProtobufCMessageDescriptor *type, const char *outer)
{
	for (const ProtobufCFieldDescriptor *field = type->fields;
	     field < type->fields + type->n_fields; field++) {
		const char *name = outer ? ui_text("%s.%s", outer, field->name) : field->name;
		const char *label = field_label(field->name, v->page.french);
		if (field->label == PROTOBUF_C_LABEL_REPEATED
		    || field->type == PROTOBUF_C_TYPE_BYTES)
			continue;
		if (outer)
			label = ui_text("%s%s%s", field_label(outer, v->page.french), _(": "),
					label);
		if (field->type == PROTOBUF_C_TYPE_MESSAGE && !outer)
			write_message(v, e, field->descriptor, field->name);
		else if (fields_value(&e->present, name) || !strcmp(name, ANSWER_PERSON)
			 || !strcmp(name, "price_cents")
			 || (!outer && message_rules(type)[field - type->fields].is_detail)
			 || !strcmp(name, "mode"))
			write_field(v, e, name, label, field);
	}
}

/* No disk is chosen in advance, because a wrong answer would call a disk erased. */
static void write_disks(struct visit *v, const struct event_form *e)
{
	const char *chosen = fields_value(&e->changes, STATED_DISK);
	const char *serial = fields_value(&e->present, "medium.serial");
	const json_t *choice;
	if (!json_array_size(e->event.disks))
		return;
	if (serial)
		html(v, "<p>%s%s<code>%s</code></p>\n", _("Serial number of its disk"), _(": "),
		     foreign(serial));
	html(v, "<fieldset class=\"question act\"><legend>%s</legend>\n<div class=\"chips\">\n",
	     _("Which disk?"));
	for (size_t i = 0; (choice = json_array_get(e->event.disks, i)); i++) {
		const char *word = json_string_value(json_array_get(choice, 0));
		html(v,
		     "<label><input type=\"radio\" name=\"" ANSWER STATED_DISK
		     "\" value=\"%s\"%s> %s</label>\n",
		     word, chosen && !strcmp(chosen, word) ? " checked" : "",
		     foreign(json_string_value(json_array_get(choice, 1))));
	}
	html(v, "</div>\n<small>%s</small></fieldset>\n",
	     _("If it was another disk, or if you are not sure, choose nothing and wipe the disk."));
}

static void write_move(struct visit *v, const struct event_form *e)
{
	const char *typed = fields_value(&e->changes, OTHER_DEVICE);
	html(v,
	     "<details class=\"settled\"%s><summary><span>%s</span></summary>\n"
	     "<label>%s <input name=\"" ANSWER OTHER_DEVICE "\" value=\"%s\" data-scan "
	     "data-present=\"\" autocomplete=\"off\"></label></details>\n",
	     typed || (e->event.is_fixed && !json_array_size(e->event.disks)) ? " open" : "",
	     _("Was this recorded for the wrong device?"),
	     _("Serial number, IMEI or label of the right device"), foreign(typed ? typed : ""));
}

static const char *explain(const struct visit *v, const struct fault *refusal)
{
	if (!fault_is(refusal, correction_move_refusal))
		return foreign(visit_fault(v, refusal));
	return _("No single device with this number is recorded. Check the number, or receive "
		 "that device first.");
}

static void write_page(struct visit *v, struct event_form *e, const char *back,
		       const struct fault *refusal)
{
	const bool is_loan = fields_value(&e->present, ANSWER_DUE);
	const bool extends = is_loan && *visit_arg(v, EXTENDS);
	const char *title = extends ? _("Extend the loan") : _("Correct an event");
	frame_begin(v, title);
	ui_head(v, title, foreign(e->event.subject), "");
	edit_write_effects(v, e->effects);
	if (refusal)
		ui_note(v, UI_WARN, "", explain(v, refusal));
	form_about(v, "/event", " class=\"card\"", "entry", e->event.current);
	form_hidden(v, "device", visit_arg(v, "device"));
	if (extends)
		form_hidden(v, EXTENDS, "1");
	if (e->effects)
		form_hidden(v, SHOWN, digest(&e->changes, e->effects));
	html(v, "<div class=\"stack\">\n");
	write_disks(v, e);
	if (is_loan)
		write_field(v, e, ANSWER_DUE, _("Due back"), NULL);
	if (!e->event.is_fixed && !extends) {
		const struct kind *k = kind_by_name(fields_value(&e->present, "kind"));
		write_field(v, e, "date", field_label("date", v->page.french), NULL);
		write_message(v, e, kind_body_type(k), NULL);
	}
	html(v, "%s", e->written % 2 ? "<div></div></div>" : "");
	if (e->event.can_move && !extends)
		write_move(v, e);
	html(v, "</div>\n");
	ui_record_begin(v, _("The old values stay in the history."));
	html(v, "<button class=\"primary\"" ICON("check-lg") ">%s</button>%s",
	     extends ? _("Record") : _("Record the correction"),
	     ui_link("quiet", "", back, _("Go back")));
	ui_record_end(v);
	html(v, "</form>\n");
	frame_end(v);
}

/* Returns 1 and records nothing if the user has not seen the effects yet. */
static int submit(const struct visit *v, struct event_form *e, struct correction_request q,
		  struct fault *f)
{
	q.shows_effects = q.is_dry_run = q.consent.is_asked = true;
	int rc = correction_edit(&q, &e->event, f);
	if (rc == 0 && correction_needs_consent(e->event.effects)
	    && strcmp(visit_arg(v, SHOWN), digest(&e->changes, e->event.effects)) != 0) {
		e->effects = json_incref(e->event.effects);
		rc = 1;
	} else if (rc == 0) {
		q.is_dry_run = false;
		q.consent.confirmed = e->event.contradictions;
		correction_clear(&e->event);
		rc = correction_edit(&q, &e->event, f);
	}
	correction_clear(&e->event);
	return rc;
}

/* The due date belongs to the device, and not to the event. It is checked before the event is
 * corrected, and recorded afterwards. */
static int submit_with_due(const struct visit *v, struct event_form *e,
			   const struct correction_request *q, struct fault *f)
{
	const char *typed = fields_value(&e->changes, ANSWER_DUE);
	if (!typed)
		return submit(v, e, *q, f);
	const char *other = fields_value(&e->changes, OTHER_DEVICE);
	struct field due = { ANSWER_DUE, (char *)typed };
	struct fields rest = { 0 };
	struct correction_request of_event = *q;
	struct correction_request of_device = { q->by, q->worker, visit_arg(v, "device"),
						&(struct fields){ .count = 1, .at = &due },
						.is_dry_run = true };
	int rc = correction_edit(&of_device, &e->event, f);
	correction_clear(&e->event);
	if (rc == 0)
		rc = fields_copy(&rest, &e->changes, f);
	fields_drop(&rest, ANSWER_DUE);
	of_event.changes = &rest;
	if (rc == 0 && rest.count)
		rc = submit(v, e, of_event, f);
	fields_clear(&rest);
	if (rc != 0)
		return rc;
	of_device.is_dry_run = false;
	of_device.target = other ? other : of_device.target;
	rc = correction_edit(&of_device, &e->event, f);
	correction_clear(&e->event);
	return rc;
}

/* Adds the due date to the present values if the event is the current loan of the device. */
static int read_due(const struct visit *v, struct event_form *e, const struct action_context *by,
		    struct fault *f)
{
	char *device = (char *)visit_arg(v, "device"), entry[REFERENCE_MAX];
	struct placement placed;
	struct selection a;
	int rc = action_select(&a, by, &device, 1, f);
	const struct life_input *loan = rc == 0 ? edit_loan(a.device) : NULL;
	if (loan
	    && !strcmp(member_reference(loan->author, loan->epoch, loan->index, entry),
		       e->event.current)) {
		rc = action_read_placement(by->home, a.device, &placed, f);
		if (rc == 0)
			rc = fields_add(&e->present, ANSWER_DUE, placed.due, f);
	}
	selection_clear(&a);
	return rc;
}

static int show(struct visit *v, struct event_form *e, struct fault *f)
{
	const char *back = ui_text("/device/%s", coded(visit_arg(v, "device")));
	struct correction_request q = { .by = act_by(v),
					.worker = visit_who(v),
					.target = visit_arg(v, "entry"),
					.changes = &e->changes,
					.only_events = true,
					.is_current = true };
	struct fault refusal;
	if (!*q.target)
		return visit_go(v, "/");
	if (v->is_post) {
		if (read_changes(v, &e->changes, f) < 0)
			return -1;
		const char *other = fields_value(&e->changes, OTHER_DEVICE);
		if (submit_with_due(v, e, &q, &refusal) == 0)
			return visit_go(v, "%s",
					other ? ui_text("/device/%s", coded(other)) : back);
	}
	q.changes = NULL;
	if (correction_read_event(&q, &e->event, &e->present, f) < 0
	    || read_due(v, e, &q.by, f) < 0)
		return -1;
	write_page(v, e, back, v->is_post && !e->effects ? &refusal : NULL);
	return 0;
}

int event_edit_show(struct visit *v, struct fault *f)
{
	struct event_form e = { 0 };
	const int rc = show(v, &e, f);
	correction_clear(&e.event);
	json_decref(e.effects);
	fields_clear(&e.present);
	fields_clear(&e.changes);
	return rc;
}
