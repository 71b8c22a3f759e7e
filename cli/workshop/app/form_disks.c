/* Writes the questions about disks. cli/core/forms/disk_ask.h decides what they are. */
#include "cli/workshop/app/form.h"

#include <string.h>

#include "cli/core/output/text.h"
#include "cli/core/wording/edit_field.h"
#include "cli/workshop/web/ui.h"

/* Returns a form that borrows the facts of one device, and has the kind of the action. */
static struct form form_of(const struct act_form *f, unsigned device)
{
	struct form form = f->act->device[device];
	form.kind = f->s->kind;
	form.changes_disk = f->s->changes_disk;
	return form;
}

static bool is_asked_of_any(const struct act_form *f, enum disk_ask ask)
{
	for (unsigned i = 0; i < f->act->count; i++) {
		const struct form form = form_of(f, i);
		if (form_must_ask(&form, ask))
			return true;
	}
	return false;
}

bool form_asks_old_disk(const struct act_form *f)
{
	return is_asked_of_any(f, DISK_ASK_OUT);
}

bool form_is_disk_field(const struct act_form *f, const char *field)
{
	if (!form_may_fit_disk(f->s->kind))
		return !strcmp(field, "medium.serial")
		       && (f->is_tray || form_needs_disk(f->s, field));
	if (!strcmp(field, "part"))
		return f->kind->id != ACTION_REPAIRED;
	return !strcmp(field, ANSWER_OLD_DISK) || !strcmp(field, ANSWER_OLD_DESTINATION)
	       || !strcmp(field, "medium.serial");
}

/* A tray keeps its answers for the next devices, so each device has its own fields there. */
static const char *name_of(const struct act_form *f, const struct form *form, const char *field)
{
	char name[FIELD_NAME_SIZE];
	return f->is_tray ? ui_text("%s", form_own_field(form, field, name)) : field;
}

static const char *answer_of(const struct act_form *f, const char *name)
{
	return fields_text(f->answers, name);
}

static void write_radio(struct visit *v, const char *name, const char *value, const char *label,
			const char *chosen)
{
	html(v,
	     "<label><input name=\"" ANSWER
	     "%s\" value=\"%s\" type=\"radio\"%s><span>%s</span></label>\n",
	     name, foreign(value), strcmp(value, chosen) ? "" : " checked", foreign(label));
}

static void write_scan(struct visit *v, const struct act_form *f, const char *name,
		       const char *label)
{
	html(v,
	     "<label><small>%s</small><input name=\"" ANSWER
	     "%s\" autocomplete=\"off\" data-scan value=\"%s\"></label>",
	     label, name, foreign(answer_of(f, name)));
}

/* `when` has the answers after which form.js shows the question, or is empty. */
static void begin_question(struct visit *v, const char *legend, const char *when)
{
	html(v,
	     "<fieldset class=\"question\" data-needed%s><legend>%s</legend>\n"
	     "<div class=\"chips\">\n",
	     *when ? ui_text(" data-when=\"%s\"", when) : "", legend);
}

static void write_question(struct visit *v, const struct act_form *f, const struct form *form,
			   enum disk_ask ask, const char *field, const char *when)
{
	const char *name = name_of(f, form, field);
	const char *device = f->is_tray ? ui_text("<code>%s</code> ", foreign(form->typed)) : "";
	struct disk_choice choice;
	begin_question(v, ui_text("%s%s", device, _(form_disk_question(ask))), when);
	for (unsigned i = 0; form_disk_choice(form, ask, i, &choice); i++)
		write_radio(v, name, choice.value, choice.label, answer_of(f, name));
	html(v, "</div>\n");
	write_scan(v, f, name_of(f, form, form_disk_scan_field(ask)),
		   _("Its serial number, if you have it"));
	html(v, "</fieldset>\n");
}

/* Appends the answers which state that a disk came out of the device. */
static void list_removals(const struct act_form *f, const struct form *form, struct buffer *out)
{
	struct disk_choice choice;
	write_format(out, "%s%s", out->used ? " " : "",
		     name_of(f, form, form_disk_scan_field(DISK_ASK_OUT)));
	for (unsigned i = 0; form_disk_choice(form, DISK_ASK_OUT, i, &choice); i++) {
		if (strcmp(choice.value, DISK_NONE) != 0)
			write_format(out, " %s=%s", name_of(f, form, ANSWER_OLD_DISK),
				     coded(choice.value));
	}
}

static void write_destination(struct visit *v, const struct act_form *f, const char *when)
{
	const ProtobufCEnumDescriptor *places = &trac__medium_destination__descriptor;
	begin_question(v, _("Where did the old disk go?"), when);
	for (int place = 1; word_of(places, place, false); place++)
		write_radio(v, ANSWER_OLD_DESTINATION, word_of(places, place, false),
			    word_label(places, place, v->page.french),
			    answer_of(f, ANSWER_OLD_DESTINATION));
	html(v, "</div></fieldset>\n");
}

static void write_fitting(struct visit *v, const struct act_form *f)
{
	const bool is_repair = f->kind->id == ACTION_REPAIRED;
	const char *when = is_repair ? "operation=storage" : "component=disk";
	struct buffer *any_removal = text_new();
	for (unsigned i = 0; i < f->act->count; i++) {
		const struct form form = form_of(f, i);
		struct buffer *removal = text_new();
		if (form_must_ask(&form, DISK_ASK_OUT)) {
			write_question(v, f, &form, DISK_ASK_OUT, ANSWER_OLD_DISK, when);
			list_removals(f, &form, removal);
			list_removals(f, &form, any_removal);
		} else if (form.changes_disk && f->act->count == 1) {
			html(v, "<div class=\"question\">");
			write_scan(v, f, name_of(f, &form, ANSWER_OLD_DISK),
				   _("Serial number of the old disk, if you have it"));
			html(v, "</div>\n");
		}
		if (!is_repair || removal->used)
			write_question(v, f, &form, DISK_ASK_IN, "part",
				       is_repair ? text_end(removal) : when);
	}
	if (f->s->changes_disk || any_removal->used)
		write_destination(v, f, f->s->changes_disk ? "" : text_end(any_removal));
}

void form_write_disks(struct visit *v, const struct act_form *f)
{
	if (form_may_fit_disk(f->s->kind)) {
		write_fitting(v, f);
		return;
	}
	for (unsigned i = 0; i < f->act->count; i++) {
		const struct form form = form_of(f, i);
		if (form_needs_disk(&form, "medium.serial"))
			write_question(v, f, &form, form_disk_ask(&form, "medium.serial"),
				       "medium.serial", "");
	}
}

void form_write_disk_counts(struct visit *v, const char *chosen)
{
	for (int count = DISK_COUNT_UNKNOWN; count <= DISK_COUNT_MAX; count++) {
		const char *value = disk_count_value(count);
		html(v, "<option value=\"%s\"%s>%s</option>\n", value,
		     strcmp(value, chosen) ? "" : " selected", edit_disks_label(value));
	}
}

void form_write_disk_count(struct visit *v, const struct act_form *f)
{
	const char *word;
	struct buffer *when = text_new();
	bool has_computer = false;
	for (unsigned i = 0; f->act->count > 1 && i < f->act->count; i++)
		has_computer |= disk_count_applies(f->act->device[i].known.status.type);
	for (int type = 1; (word = word_of(&trac__device_type__descriptor, type, false)); type++) {
		if (!has_computer && disk_count_applies((Trac__DeviceType)type))
			write_format(when, "%sdevice_type=%s", when->used ? " " : "", word);
	}
	html(v,
	     "<div class=\"question\"%s><label><span>%s</span>"
	     "<select name=\"" ANSWER ANSWER_DISK_COUNT "\">\n",
	     when->used ? ui_text(" data-when=\"%s\"", text_end(when)) : "",
	     f->act->count > 1 ? _("Disks in each computer") : _("Number of disks"));
	form_write_disk_counts(v, answer_of(f, ANSWER_DISK_COUNT));
	html(v, "</select></label></div>\n");
}
