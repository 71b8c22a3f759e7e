/* Writes the questions of an act. */
#include "cli/workshop/app/form.h"

#include <stdlib.h>
#include <string.h>

#include "cli/core/actions/actions.h"
#include "cli/core/contacts/contacts.h"
#include "cli/core/fields/body.h"
#include "cli/core/forms/forms.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/text.h"
#include "cli/core/parties/parties.h"
#include "cli/core/wording/device_type.h"
#include "cli/workshop/app/page_report.h"
#include "cli/workshop/trays/trays.h"
#include "cli/workshop/web/ui.h"
#include "proto/input/value.h"

/* Names of people that are offered: those of late, which stand in the last bytes of the acts. Each
 * is compared with all later ones. */
#define NAMES_MAX 200

/* --- what is sent --- */

struct action_context act_by(const struct visit *v)
{
	return (struct action_context){ .home = v->web->c->home, .member = v->web->member,
				.french = v->page.french, .thing = visit_arg(v, "thing"),
				.maker = *visit_arg(v, "maker") ? visit_arg(v, "maker") : NULL };
}

int form_answers(const struct visit *v, struct fields *out, struct fault *f)
{
	const bool has_shelf = fields_value(&v->args, ANSWER ANSWER_SHELF);
	int rc = 0;
	for (unsigned i = out->count; i-- > 0;) {
		const char *name = out->at[i].name;
		if (strcmp(name, TRAY_SENT) != 0 && (has_shelf || strcmp(name, ANSWER_SHELF) != 0))
			fields_drop_at(out, i);
	}
	for (unsigned i = 0; rc == 0 && i < v->args.count; i++) {
		const struct field *a = &v->args.at[i];
		if (!strncmp(a->name, ANSWER, strlen(ANSWER)))
			rc = fields_add(out, a->name + strlen(ANSWER), a->value, f);
	}
	return rc;
}

void act_begin(struct visit *v, const struct selection *a, const struct action_type *k,
	       const char *more)
{
	char id[2 * EVENT_ID_SIZE + 1], text[TEXT_MAX + 12];
	uint8_t raw[EVENT_ID_SIZE];
	random_event_id(clock_now_ms(), raw);
	hex_write(id, raw, EVENT_ID_SIZE);
	form_about(v, "/act", more, "act", activity_name(k->id));
	form_hidden(v, "id", id);
	if (*a->context.thing)
		form_hidden(v, "thing", a->context.thing);
	if (a->context.maker)
		form_hidden(v, "maker", a->context.maker);
	if (k->field) {                        /* on which other questions depend */
		snprintf(text, sizeof text, ANSWER "%s", k->field);
		form_hidden(v, text, k->word);
	}
	for (unsigned i = 0; i < a->count; i++) {
		snprintf(text, sizeof text, "%08x %s", a->device[i].known.mark, a->device[i].typed);
		form_hidden(v, "device", text);
	}
}

/* --- answers to choose --- */

/* is_list: several may be chosen. */
static void write_chip(struct visit *v, const char *field, const char *value, const char *label,
		       bool is_list, bool chosen)
{
	html(v, "<label><input name=\"" ANSWER "%s\" value=\"%s\" type=\"%s\"%s><span>%s</span></label>\n",
		field, value, is_list ? "checkbox" : "radio", chosen ? " checked" : "", label);
}

static void write_choice(struct visit *v, const struct form_question *q,
			 const ProtobufCEnumDescriptor *e, int value, bool is_list)
{
	const char *word = word_of(e, value, false);
	char list[FORM_LINE_MAX + 1], *at = list, *one;
	bool chosen = false;
	snprintf(list, sizeof list, "%s", q->value);
	while ((one = strsep(&at, ",")) != NULL)       /* "display,keyboard" */
		chosen |= *one && word_value(e, one) == value;
	write_chip(v, q->step.field, word,
		   e == &trac__device_type__descriptor ? device_type_name(word)
						       : word_label(e, value, v->who->french),
		   is_list, chosen);
}

/* d: the field; NULL: the functions that a test of that kind of device includes. */
static void write_choices(struct visit *v, const struct form *s, const struct form_question *q,
			  const ProtobufCFieldDescriptor *d)
{
	static const char *const months[] = { "6", "12", "24", "0" };      /* of a warranty */
	const bool is_list = !d || d->label == PROTOBUF_C_LABEL_REPEATED
			     || !strcmp(q->step.field, "operation");
	const bool is_enum = d && d->type == PROTOBUF_C_TYPE_ENUM;
	const bool is_bool = d && d->type == PROTOBUF_C_TYPE_BOOL;
	const bool is_release = s->kind->tag == TRAC__EVENT__BODY_UNLOCKED;
	const bool is_spare_part = s->kind->tag == TRAC__EVENT__BODY_REPAIRED
				   && !strcmp(q->step.field, "part");
	const bool is_sensitivity = !strcmp(q->step.field, "sensitivity");
	const char *ask = _(q->step.ask), *name;
	const size_t size = strcspn(ask, "?");     /* without how several are typed */
	char label[80];
	html(v, "<legend>%.*s</legend>\n<div class=\"chips\">\n",
		(int)(size + (ask[size] == '?')), ask);
	if (is_list)                           /* none chosen is an answer, too */
		html(v, "<input type=\"hidden\" name=\"" ANSWER "%s\" value=\"\">", q->step.field);
	for (unsigned i = 0; !d && (name = form_grid_at(s->known.status.type, i)); i++)
		write_choice(v, q, &trac__function__descriptor,
			     word_value(&trac__function__descriptor, name), true);
	if (is_spare_part)
		write_chip(v, "part", "", _("none"), false, !*q->value);
	if (is_sensitivity)
		write_chip(v, q->step.field, "", _("not stated by the donor"), false, !*q->value);
	for (int i = 1; is_enum && word_label(d->descriptor, i, false); i++) {
		if (!is_release || s->known.status.locks >> i & 1 || s->device_count > 1)
			write_choice(v, q, d->descriptor, i, is_list);
	}
	if (q->step.may_be_unstated)
		write_chip(v, q->step.field, FORM_NOT_STATED, _("not stated"), false,
			   !strcmp(q->value, FORM_NOT_STATED));
	if (is_bool) {
		write_chip(v, q->step.field, "yes", _("yes"), false, !strcmp(q->value, "yes"));
		write_chip(v, q->step.field, "no", _("no"), false, !strcmp(q->value, "no"));
	}
	for (unsigned i = 0; d && !is_enum && !is_bool && i < 4; i++) {
		snprintf(label, sizeof label, *months[i] == '0' ? _("none") : _("%s months"), months[i]);
		write_chip(v, q->step.field, months[i], label, false, !strcmp(q->value, months[i]));
	}
	if (!strcmp(q->step.field, "public"))
		write_chip(v, "public", "public_body", _("school, town hall"), false,
			   !strcmp(q->value, "public_body"));
	html(v, "</div>\n");
	if (!d || is_release || is_sensitivity || !strcmp(q->step.field, FIELD_ENCRYPTED))
		html(v, "<small>%s</small>\n",
			d ? _(q->step.help) : _("Tick no box if the device has no defect."));
}

/* Offers the reasons for a return that fit at least one of the devices. */
static void write_reasons(struct visit *v, const struct selection *a, const struct form_question *q)
{
	const ProtobufCEnumDescriptor *e = &trac__return_reason__descriptor;
	html(v, "<legend>%s</legend>\n<div class=\"chips\">\n", _(q->step.ask));
	for (int reason = 1; word_of(e, reason, false); reason++) {
		bool fits = false;
		for (unsigned i = 0; i < a->count; i++)
			fits |= status_fits_return(&a->device[i].known.status,
						   (Trac__ReturnReason)reason);
		if (fits)
			write_choice(v, q, e, reason, false);
	}
	html(v, "</div>\n");
}

/* --- questions --- */

/* After which answers it is asked: "mode=solidarity_sale mode=market_sale". same: so many rows ask
 * for the same field, after different answers. */
static void write_when(struct visit *v, const struct act_form *f, const struct form_question *q,
		       unsigned same)
{
	/* The spare part in a repair of the storage is the disk that went in. */
	if (!strcmp(q->step.field, "part") && f->kind->id == ACTION_REPAIRED
	    && form_asks_old_disk(f))
		html(v, " data-unless=\"operation=storage\"");
	if (!strcmp(q->step.field, "donor"))   /* the whole network would read the name */
		html(v, " data-unless=\"donor_type=individual\"");
	if (!strcmp(q->step.field, "recipient_type"))  /* that answer says it */
		html(v, " data-unless=\"public=public_body\"");
	for (unsigned i = 0; q->step.when && i < same; i++)
		html(v, "%s%s%s", i ? " " : " data-when=\"", q[i].step.when,
			i + 1 < same ? "" : "\"");
}

/* Whether a person has to answer it: nothing is proposed. */
static bool is_needed(const struct form *s, const struct form_question *q)
{
	return !*q->value && !form_is_optional(s, &q->step);
}

static void write_question(struct visit *v, const struct act_form *f, const struct form_question *q,
			   unsigned same)
{
	const char *field = q->step.field;
	const ProtobufCFieldDescriptor *d = q->step.of ? form_field(f->s->kind, field) : NULL;
	const bool is_test = !strcmp(field, "failed");
	const bool has_choices = is_test || !strcmp(field, "warranty_months")
				 || !strcmp(field, "sent_back") || !strcmp(field, FIELD_ENCRYPTED)
				 || (d && d->type == PROTOBUF_C_TYPE_ENUM);
	html(v, "<%s class=\"question\"%s", has_choices ? "fieldset" : "div",
		is_needed(f->s, q) ? " data-needed" : "");
	write_when(v, f, q, same);
	html(v, ">");
	if (d && d->descriptor == &trac__return_reason__descriptor) {
		write_reasons(v, f->act, q);
	} else if (has_choices) {
		write_choices(v, f->s, q, is_test ? NULL : d);
	} else { /* people scan the bar code of a disk, the sticker of a donor */
		html(v, "<label><span>%s</span><input name=\"" ANSWER "%s\" "
			"autocomplete=\"off\"%s%s value=\"%s\"></label>", _(q->step.ask), field,
			!strcmp(field, "medium.serial") || !strcmp(field, "asset_tag") ? " data-scan" : "",
			!strcmp(field, "agreement") ? " list=\"" AGREEMENTS_LIST "\"" :
			strcmp(field, "donor") ? "" : " list=\"" DONORS_LIST "\"",
			foreign(strcmp(q->value, "no") ? q->value : _("no")));
		if (!strcmp(field, "agreement"))
			agreements_offer(v);
	}
	html(v, has_choices ? "</fieldset>\n" : "</div>\n");
}

/* Writes a question of another kind of event, for which nothing is proposed. */
static void write_borrowed(struct visit *v, const struct act_form *f, const char *kind,
			   const char *field, const char *when)
{
	const ProtobufCFieldDescriptor *d = form_field(kind_by_name(kind), field);
	const char *value = fields_value(f->answers, field);
	struct form_question q;
	form_step_about(kind, field, f->answers, &q.step);
	snprintf(q.value, sizeof q.value, "%s", value ? value : "");
	if (d->type != PROTOBUF_C_TYPE_ENUM) {
		html(v, "<div class=\"question\"%s><label><span>%s</span><input name=\"" ANSWER "%s\" "
			"autocomplete=\"off\" value=\"%s\"></label></div>\n", when, _(q.step.ask),
			field, foreign(q.value));
		return;
	}
	html(v, "<fieldset class=\"question\"%s><legend>%s</legend>\n<div class=\"chips\">\n", when,
		_(q.step.ask));
	for (int i = 1; word_of(d->descriptor, i, false); i++)
		write_choice(v, &q, d->descriptor, i, false);
	write_chip(v, field, "", _("not stated"), false, !*q.value);
	html(v, "</div></fieldset>\n");
}

static void write_preparation(struct visit *v, const struct act_form *f)
{
	static const char with_system[] = " data-when=\"" ANSWER_SYSTEM "\"";
	write_borrowed(v, f, "graded", ANSWER_GRADE, "");
	html(v, "<div class=\"even\">\n");
	write_borrowed(v, f, "os_installed", ANSWER_SYSTEM, "");
	write_borrowed(v, f, "os_installed", ANSWER_SYSTEM_VERSION, with_system);
	html(v, "</div>\n");
	write_borrowed(v, f, "os_installed", ANSWER_LICENCE, with_system);
}

/* Whether nobody is asked: the act says it, each device has its own, or form_write_details() asks
 * it in another way. */
static bool is_said(const struct act_form *f, const char *field)
{
	return (f->kind->field && !strcmp(field, f->kind->field)) || !strcmp(field, "date")
	       || !strcmp(field, "need") || (f->act->count > 1 && form_is_single(field))
	       || action_is_announced(f->act, field) || form_is_disk_field(f, field);
}

/* What is the same for most devices stands back, with its answer. */
static bool is_aside(const struct act_form *f, const struct form_question *opened)
{
	const char *field = opened->step.field;
	const bool is_announced = !strcmp(field, "donor_type") && f->s->known.place.donor_type;
	/* The type of a disk decides whether a verified overwrite is enough for personal data. */
	for (unsigned i = 0; !strcmp(field, "medium.type") && i < f->act->count; i++) {
		if (f->act->device[i].known.status.erasure.method == METHOD_PURGE)
			return false;
	}
	return !f->s->changes_disk && !f->s->finds_disk && !is_needed(f->s, opened)
	       && (!action_describes_field(field) || !strcmp(field, "lot")
		   || !strcmp(field, "sensitivity") || is_announced);
}

/* opened: the questions before anybody answered. */
static void write_some(struct visit *v, const struct act_form *f,
		       const struct form_question *opened, bool aside)
{
	struct form_question q[FORM_QUESTIONS_MAX];
	const unsigned count = form_questions(f->s, f->answers, q);
	const char *disk_field = form_may_fit_disk(f->s->kind) ? ANSWER_OLD_DISK : "medium.serial";
	for (unsigned i = 0, same; i < count; i += same) {
		const char *field = q[i].step.field;
		same = 1;
		while (i + same < count && !strcmp(field, q[i + same].step.field))
			same++;
		if (!aside && !strcmp(field, disk_field))
			form_write_disks(v, f);
		if (!is_said(f, field) && is_aside(f, &opened[i]) == aside)
			write_question(v, f, &q[i], same);
	}
}

void form_write_extras(struct visit *v, const char *name, const char *value)
{
	html(v, "<div class=\"question\"><label><span>%s</span> <small>%s</small><input name=\"%s\" "
		"autocomplete=\"off\" maxlength=\"%d\" value=\"%s\"></label></div>\n",
		_("Things without a serial number"),
		_("For example, 3 chargers. This text is printed, and is not sent to the network."),
		name, EXTRAS_MAX, foreign(value ? value : ""));
}

/* The title of the fold lists its questions, with what is recorded unless somebody changes it. */
static void write_aside(struct visit *v, const struct act_form *f,
			const struct form_question *opened)
{
	struct form_question now[FORM_QUESTIONS_MAX];
	const unsigned count = form_questions(f->s, f->answers, now);
	struct buffer *text = text_new();
	for (unsigned i = 0; i < count; i++) {
		const struct form_question *q = &now[i];
		const char *field = q->step.field, *dot = strchr(field, '.');
		if (!is_aside(f, &opened[i]) || is_said(f, field))
			continue;
		const char *label = field_label(dot ? dot + 1 : field, v->page.french);
		if (!strcmp(field, "asset_tag"))
			label = word_label(&trac__identifier_kind__descriptor,
					   TRAC__IDENTIFIER_KIND__ASSET_TAG, v->page.french);
		write_format(text, "%s%s", text->used ? ", " : "", label);
		if (!q->is_asked || !*q->value || !strcmp(field, "recipient_type"))
			continue;
		write_format(text, " (");
		form_append_value(form_field(f->s->kind, field), q->value, v->page.french, text);
		write_format(text, ")");
	}
	const bool has_household = f->kind->takes_request && f->kind->hands_over;
	const char *request = fields_value(f->answers, ANSWER_REQUEST);
	if (action_has_delivery_note(f->kind))
		write_format(text, "%s%s", text->used ? ", " : "", _("accessories"));
	if (has_household)
		write_format(text, "%s%s…", text->used ? ", " : "",
			     field_label(ANSWER_PRESCRIBER, v->page.french));
	if (!text->used)
		return;
	html(v, "<details class=\"settled\"%s><summary><span>%s <span>%s</span></span></summary>\n"
		"<div class=\"stack\">\n", request && *request ? " open" : "", _("More:"),
		foreign(text_end(text)));
	write_some(v, f, opened, true);
	if (action_has_delivery_note(f->kind))
		form_write_extras(v, ANSWER ANSWER_EXTRAS, fields_value(f->answers, ANSWER_EXTRAS));
	if (has_household) {
		form_write_prescriber(v, f->answers, _("Prescriber"));
		form_write_household(v, f->answers, ANSWER_HOUSEHOLD_COMMUNE);
	}
	html(v, "</div></details>\n");
}

/* --- names --- */

/* The names that the form offers. Each has the answers that were given with it last. */
struct offers {
	struct visit *visit;
	json_t *names;
};

static void write_offer(struct offers *o, const char *name, const struct fields *answers)
{
	if (!name || !*name || json_object_get(o->names, name))
		return;
	json_object_set_nocheck(o->names, name, json_true());
	html(o->visit, "<option value=\"%s\" data-said=\"", foreign(name));
	for (unsigned i = 0; i < answers->count; i++)
		html(o->visit, "%s%s=%s", i ? "\t" : "", foreign(answers->at[i].name),
		     foreign(answers->at[i].value));
	html(o->visit, "\">\n");
}

static void offer_donor(struct offers *o, const char *name, int donor_type)
{
	const char *word = word_of(&trac__donor_type__descriptor, donor_type, false);
	struct field type = { "donor_type", (char *)(donor_type && word ? word : "") };
	write_offer(o, name, &(struct fields){ .count = 1, .at = &type });
}

static void offer_numbered_donor(void *offers, const char *number, const char *name)
{
	struct offers *o = offers;
	struct donor d;
	if (donor_find(o->visit->web->c->home, number, &d, &(struct fault){ 0 }) == 0)
		offer_donor(o, name, d.type);
}

static void offer_donors(struct offers *o)
{
	const char *home = o->visit->web->c->home;
	struct donor_roster all;
	struct fault ignored; /* The name can still be typed. */
	parties_list_donors(&all, home, NAMES_MAX, true, &ignored);
	for (unsigned i = 0; i < all.count; i++)
		offer_donor(o, all.at[i].donor.name, all.at[i].donor.type);
	free(all.at);
	donors_each(home, offer_numbered_donor, o);
}

static void offer_recipients(struct offers *o, const struct kind *hand_over)
{
	Trac__RecipientsRequest q = TRAC__RECIPIENTS_REQUEST__INIT;
	struct recipient_records all;
	struct fault ignored; /* The name can still be typed. */
	q.has_newest = true;
	q.newest = 2 * NAMES_MAX; /* Some rows are requests or reservations. */
	parties_ask_recipients(&all, o->visit->web->c->home, &q, &ignored);
	for (unsigned i = all.count; i-- > 0;) {
		struct fields body = { 0 }, answers = { 0 };
		if (body_fields(all.at[i].typed, &body, &ignored) == 0)
			activity_select_answers(hand_over, &body, &answers, &ignored);
		write_offer(o, parties_recipient_name(all.at[i].typed), &answers);
		fields_clear(&answers);
		fields_clear(&body);
	}
	parties_clear_recipients(&all);
}

static void write_person(struct visit *v, const struct act_form *f)
{
	const bool gives = f->kind->is_gift;
	const char *typed = fields_value(f->answers, ANSWER_PERSON);
	if (!gives && !f->kind->hands_over)
		return;
	if (!typed && !gives)
		typed = f->recipient;
	html(v, "<div class=\"question\"><label><span>%s</span> <small>%s</small>"
		"<input name=\"" ANSWER ANSWER_PERSON "\" list=\"names\" autocomplete=\"off\" value=\"%s\">"
		"</label></div>\n<datalist id=\"names\">\n", gives ? _("From whom?") : _("To whom?"),
		_("This name is not shared outside the workshop."), foreign(typed ? typed : ""));
	struct offers o = { v, json_object() };
	if (gives)
		offer_donors(&o);
	else
		offer_recipients(&o, action_kind(f->kind));
	json_decref(o.names);
	html(v, "</datalist>\n");
}

static void write_donor(void *ctx, const char *number, const char *name)
{
	struct visit *v = ctx;
	html(v, "<option value=\"%s\">%s</option>\n", foreign(number), foreign(name));
}

void donors_offer(struct visit *v)
{
	html(v, "<datalist id=\"" DONORS_LIST "\">\n");
	donors_each(v->web->c->home, write_donor, v);
	html(v, "</datalist>\n");
}

/* --- the form --- */

/* The box is never ticked in advance. A tray keeps back the devices whose warnings it foresees. */
static void write_confirmation(struct visit *v, const struct act_form *f)
{
	const struct warnings w = warnings_first(&f->act->unconfirmed) != WARNING_COUNT
		? f->act->unconfirmed : action_check(f->s, f->kind->id).warnings;
	struct buffer *codes = text_new(), *risk = text_new();
	if (warnings_first(&w) == WARNING_COUNT)
		return;
	warnings_write_set(warnings_set(&w), codes);
	warnings_describe(&w, risk);
	html(v, "<fieldset class=\"question\" data-needed><legend>%s</legend>\n<div class=\"chips\">\n",
	     _("Record it despite the warning?"));
	write_chip(v, ANSWER_CONFIRMED, text_end(codes),
		   ui_text(_("Yes, I accept the risk: %s"), foreign(text_end(risk))), true, false);
	html(v, "</div></fieldset>\n");
}

/* form.js fills in the sentence, and replaces its label while the answers cannot be recorded. */
void form_write_sentence(struct visit *v, const char *head, const char *rest)
{
	html(v, "<div class=\"record\"><p aria-live=\"polite\"><small%s data-records-as=\"%s\" "
		"data-lacks=\"%s\" data-refused=\"%s\">%s</small> ", head ? "" : " class=\"problem\"",
		_("Will be recorded"), _("An answer is missing"), _("Cannot be recorded"),
		head ? _("Will be recorded") : _("Cannot be recorded"));
	html(v, "<span class=\"sentence\"><strong>%s</strong><span>%s</span></span>",
		head ? head : "", rest);
}

void form_begin_sentence(struct visit *v, const char *head)
{
	form_write_sentence(v, head, "");
}

static void write_record(struct visit *v, const struct act_form *f)
{
	struct buffer *head = text_new();
	action_describe_subject(f->act, f->kind, head);
	form_begin_sentence(v, foreign(text_end(head)));
	if (f->left_out)
		html(v, " <small>%s</small>",
			ui_text(dngettext("trac", "The action does not apply to %u other device.",
					  "The action does not apply to the %u other devices.",
					  f->left_out),
				f->left_out));
	html(v,
	     "</p>\n<div class=\"actions\"><button class=\"primary\"" ICON(
		     "check-lg") ">%s</button>"
				 "%s",
	     _("Record"), ui_link("", "", f->close, _("Close")));
	ui_record_end(v);
}

static void write_form(struct visit *v, const struct act_form *f)
{
	struct form_question opened[FORM_QUESTIONS_MAX];
	/* A partner passes a device on as it has received it, so that question stands back. */
	struct field mode = { "mode", "donation" };
	form_questions(f->s,
		       &(const struct fields){ .count = f->kind->id == ACTION_PASSED_ON,
					       .at = &mode },
		       opened);
	act_begin(v, f->act, f->kind, " class=\"card next act\" aria-labelledby=\"act\"");
	if (f->is_tray)
		form_hidden(v, "tray", "1");
	if (f->requests)
		form_hidden(v, "requests", f->requests);
	html(v, "%s<h2 id=\"act\"%s>%s</h2>\n<div class=\"stack\">\n", f->tabs ? f->tabs : "",
		f->tabs ? " class=\"unseen\"" : "", _(f->kind->verb));
	form_write_request(v, f);
	write_person(v, f);
	write_some(v, f, opened, false);
	if (f->kind->id == ACTION_READY)
		write_preparation(v, f);
	if (!*f->s->commune)
		html(v, "<div class=\"question\" data-needed><label><span>%s</span><input name=\""
			ANSWER "commune\" autocomplete=\"on\"></label></div>\n",
			_("In which commune is this workshop? Enter its INSEE code, such as "
			  "31555: "));
	form_write_details(v, f);
	write_aside(v, f, opened);
	write_confirmation(v, f);
	html(v, "</div>\n");
	write_record(v, f);
	html(v, "</form>\n");
	if (f->kind->is_gift)
		donors_offer(v);
}

void form_write(struct visit *v, const struct act_form *f)
{
	struct act_form proposed = *f;
	struct fields answers = { 0 };
	struct fault why;
	/* A tray keeps its answers for the next devices, so none may come from a request. */
	if (fields_copy(&answers, f->answers, &why) < 0
	    || action_propose_mode(f->act, f->s, f->kind, &answers, &why) < 0
	    || (!f->is_tray && action_propose_request(f->act, f->kind, &answers, &why) < 0))
		ui_note(v, UI_WARN, "", foreign(visit_fault(v, &why)));
	proposed.answers = &answers;
	write_form(v, &proposed);
	fields_clear(&answers);
}
