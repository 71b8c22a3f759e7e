/* The top of a device's page: warnings, name, badges and stages. */
#include "cli/workshop/app/device_page.h"

#include <ctype.h>
#include <string.h>

#include "cli/core/forms/forms.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/text.h"
#include "cli/core/provenance/provenance.h"
#include "cli/core/wording/device_type.h"
#include "cli/core/wording/disk_question.h"
#include "cli/core/wording/erasure_text.h"
#include "cli/core/wording/lock.h"
#include "cli/core/wording/sentences.h"
#include "cli/workshop/app/disputes.h"
#include "cli/workshop/app/form_edit.h"
#include "proto/calendar/commune.h"
#include "proto/calendar/month.h"
#include "proto/device/device.h"
#include "proto/event/keys.h"
#include "proto/history/history.h"

#define HALF_DAY_MS INT64_C(43200000)

const struct life *device_life(const struct form *s)
{
	return s->known.life ? life_meant(&s->known.life->view.lives, s->typed) : NULL;
}

bool device_has_left(const struct form *s)
{
	return state_has_left(s->known.status.state);
}

const char *device_name(const struct form *s)
{
	const struct life *l = device_life(s);
	const struct life_input *at = l ? life_identified(l) : NULL;
	const char *brand = NULL, *model = NULL;
	const char *type = word_of(&trac__device_type__descriptor, s->known.status.type, false);
	struct buffer *name = text_new();
	char both[TEXT_MAX + 1];
	if (!l)
		return s->known.is_loose ? _("Loose disk") : _("New device");
	if (at)
		event_model(at->event, &brand, &model);
	if (!brand)
		brand = fields_value(&s->known.ident, "maker");
	if (!model) {
		const char *kind = type ? device_type_name(type) : _("device");
		const bool is_accented = !strncmp(kind, "é", 2);
		write_format(name, is_accented ? "É" : "%c", toupper((unsigned char)*kind));
		write_format(name, "%s%s", kind + 1 + is_accented, brand ? " " : "");
	}
	model_name(brand, model, both);
	write_format(name, "%s", both);
	return foreign(text_end(name));
}

const char *device_number(const struct form *s)
{
	const struct life *l = device_life(s);
	const struct ident *right = l ? life_corrected_serial(l) : NULL;
	return right && !ident_is(right, s->typed) ? right->value : s->typed;
}

const char *device_event_day(const struct life_input *at)
{
	const char *day = ui_day(at->event->time_ms, event_zone(at->event));
	return at->event->estimated ? ui_text("%s%s", day, _(" (estimated)")) : day;
}

int64_t device_warranty_end_ms(const struct device_page *p)
{
	const unsigned months = p->hand_over ? warranty_months(p->life, p->hand_over->cycle) : 0;
	const Trac__Event *e = months ? p->hand_over->input->event : NULL;
	return e ? month_add_ms(e->time_ms, event_zone(e), months) : 0;
}

/* --- badges --- */

static const char *departure_name(enum life_state state)
{
	static const char *const name[] = {
		[STATE_IN_TRANSFER] = N_("On its way"),
		[STATE_DISTRIBUTED] = N_("Handed over"),
		[STATE_REFUSED] = N_("Refused at intake"),
		[STATE_DISMANTLED] = N_("Dismantled"),
		[STATE_WEEE] = N_("Recycled"),
		[STATE_LOST] = N_("Lost or stolen device"),
	};
	return _(name[state]);
}

/* True if its data are not those of a user who has the device or expects it back. */
static bool must_be_wiped(const struct form *s)
{
	const struct form_known *k = &s->known;
	return !k->is_new && !device_has_left(s) && k->status.state != STATE_ANNOUNCED
	       && status_holds_data(&k->status) && !status_holds_user_files(&k->status);
}

static const char *stage_badge(const struct form *s)
{
	const struct form_known *k = &s->known;
	if (k->is_new)
		return ui_badge(UI_PLAIN, "", _("Never seen here"));
	const struct life *l = form_life(s);
	const struct life_input *loan = l ? life_loan(l) : NULL;
	if (loan)
		return ui_badge(UI_PLAIN, ICON("box-arrow-right"),
				device_hand_over_name(loan->event->made_available));
	if (device_has_left(s))
		return ui_badge(UI_PLAIN, ICON("box-arrow-right"), departure_name(k->status.state));
	if (k->is_loose || !l)
		return "";
	if (k->status.state == STATE_ANNOUNCED)
		return ui_badge(UI_PLAIN, ICON("truck"),
				k->place.is_given_up ? _("Will not come") : _("Expected"));
	if (form_is_elsewhere(s))
		return ui_badge(UI_PLAIN, ICON("geo-alt"), _("At another workshop"));
	if (!k->status.has_arrived)
		return ui_badge(UI_WARN, "", _("Not received"));
	if (life_is_ready(l))
		return ui_badge(UI_OK, "", _("Ready"));
	/* Another badge says what the device waits for. */
	if (life_step(l) != STEP_WORK || l->in_repair || k->status.locks)
		return "";
	return ui_badge(UI_PLAIN, "", k->status.is_tested ? _("To declare") : _("To test"));
}

const char *device_badges(const struct form *s, unsigned most)
{
	const struct form_known *k = &s->known;
	const bool is_here = !device_has_left(s), has_failed = k->status.data == DATA_FAILED;
	const bool is_doubted = k->status.data == DATA_DOUBTED || k->status.doubts;
	const bool is_clean = is_here && !is_doubted && !k->status.in_repair
			      && !status_holds_data(&k->status);
	const char *const badge[] = {
		has_failed ? ui_badge(UI_RISK UI_LOUD, "", _("Wipe failed")) : "",
		k->status.in_repair ? ui_badge(UI_OWNED, "", _("In after-sales")) : "",
		k->status.locks ? ui_badge(UI_WARN, ICON("key"), _("Locked")) : "",
		must_be_wiped(s) && !has_failed && !is_doubted ? ui_badge(UI_RISK, "", _("To wipe"))
							       : "",
		is_doubted && !has_failed ? ui_badge(UI_RISK, "", _("Wipe in doubt")) : "",
		k->status.broken && is_here ? ui_badge(UI_WARN, "", _("To repair")) : "",
		k->place.is_reserved && is_here
			? ui_badge(UI_OWNED, "", lang_plural("Reserved", "Reserved", 1))
			: "",
		k->storage.has_open_spare ? ui_badge(UI_RISK, "", _("Old disk to wipe")) : "",
		stage_badge(s),
		is_clean && k->status.data == DATA_ERASED
			? ui_badge(UI_OK, ICON("shield-fill-check"),
				   form_life(s) && !life_last_wipe(form_life(s))
					   ? _("No data in the device")
					   : _("Disk erased"))
			: "",
		is_clean && k->status.data == DATA_DESTROYED
			? ui_badge(UI_OK, ICON("shield-fill-check"),
				   lang_plural("Disk destroyed", "Disks destroyed", 1))
			: "",
	};
	struct buffer *out = text_new();
	for (size_t i = 0; i < sizeof badge / sizeof *badge && most; i++) {
		write_format(out, "%s", badge[i]);
		most -= *badge[i] != '\0';
	}
	return text_end(out);
}

/* --- stages --- */

static const char *participle(const char *action)
{
	const struct action_type *k = action_named(action);
	return lang_plural(k->one, k->many, 1);
}

static const char *name_reached(const struct life *l, enum milestone_kind kind)
{
	static const char *const action[MILESTONE_KINDS] = {
		[MILESTONE_RECEIVED] = "received", [MILESTONE_RETURNED] = "returned",
		[MILESTONE_WIPED] = "wiped",       [MILESTONE_REPAIRED] = "repaired",
		[MILESTONE_TESTED] = "tested",
	};
	if (action[kind])
		return participle(action[kind]);
	if (kind == MILESTONE_HANDED_OVER || kind == MILESTONE_LEFT)
		return departure_name(l->state);
	return kind == MILESTONE_READY ? _("Ready") : _("Handed back");
}

static const char *name_awaited(const struct life *l, enum milestone_kind kind)
{
	static const char *const name[MILESTONE_KINDS] = {
		[MILESTONE_RECEIVED] = N_("To receive"),
		[MILESTONE_RETURNED] = N_("To receive"),
		[MILESTONE_WIPED] = N_("To wipe"),
		[MILESTONE_REPAIRED] = N_("To repair"),
		[MILESTONE_TESTED] = N_("To test"),
		[MILESTONE_READY] = N_("To declare"),
		[MILESTONE_HANDED_OVER] = N_("To hand over"),
		[MILESTONE_HANDED_BACK] = N_("To hand back"),
	};
	if (kind == MILESTONE_TESTED && life_defects(l) && !l->in_repair)
		return _("To repair");
	if (kind == MILESTONE_READY && life_locks(l, l->cycle_count))
		return _("To unlock");
	return _(name[kind]);
}

/* A device that has left shows only the stages that it went through. */
static void write_stages(struct visit *v, const struct device_page *p)
{
	const struct milestones all = life_milestones(p->life, &p->view->parts);
	bool has_current = false;
	html(v, "<ol class=\"steps\" aria-label=\"%s\">\n", _("Stages"));
	for (const struct milestone *m = all.milestone; m < all.milestone + all.count; m++) {
		const bool has_failed = m->kind == MILESTONE_WIPED && p->life->data == DATA_FAILED;
		if (m->at && !m->is_past) {
			html(v, "<li class=\"ok\">%s <small>%s</small></li>\n",
			     name_reached(p->life, m->kind), device_event_day(m->at));
		} else if (!m->at && !all.has_left) {
			html(v, "<li%s%s>%s</li>\n", has_failed ? " class=\"risk\"" : "",
			     has_current ? "" : " aria-current=\"step\"",
			     name_awaited(p->life, m->kind));
			has_current = true;
		}
	}
	html(v, "</ol>\n");
}

/* --- warnings --- */

static void write_alarm(struct visit *v, const struct device_page *p)
{
	const struct parts *all = &p->view->parts;
	const struct alarm *a = all->alarm;
	const int life = (int)(p->life - p->view->lives.life);
	while (a < all->alarm + all->alarm_count && (a->device != life || a->healed))
		a++;
	if (a == all->alarm + all->alarm_count)
		return;
	if (a->kind == ALARM_REUSED)
		ui_note(v, UI_RISK UI_LOUD, _("Contains a disk without a recorded wipe"),
			_("The disk comes from another device. Wipe the disk, and record the "
			  "wipe."));
	else if (a->is_weak)
		ui_note(v, UI_RISK UI_LOUD, _("Left with a wipe that is too weak"),
			_("The donor's data require a stronger wipe. Get the device back and "
			  "wipe it, or inform the donor."));
	else
		ui_note(v, UI_RISK UI_LOUD, _("Left without a recorded wipe"),
			a->after_sales ? _("This device was here for a repair. If it went back to "
					   "its owner, the wrong type of event was recorded when "
					   "it left. Undo that event, then choose \"Hand back\".")
				       : _("Get the device back and wipe it, or inform the donor. "
					   "If it was wiped before it left, record that wipe with "
					   "its date."));
}

static void write_required_method(struct visit *v, const struct form *s)
{
	const struct device_erasure *e = &s->known.status.erasure;
	const bool is_weak = s->known.status.data == DATA_WEAK;
	if (must_be_wiped(s) && e->method)
		ui_note(v, is_weak ? UI_RISK : "",
			is_weak ? _("The recorded wipe is not enough:") : _("Before you wipe it:"),
			ui_text("%s.", _(erasure_method_advice(e->method))));
}

static const char *link_disk_action(const struct device_page *p, enum action_id id,
				    const char *label)
{
	return ui_text("<a href=\"/device/%s?act=%s\">%s</a>", coded(p->form->typed),
		       activity_name(id), label);
}

static void write_disk_tasks(struct visit *v, const struct device_page *p)
{
	const struct life *l = p->life;
	for (const struct disk_entry *d = l->disk; d < l->disk + l->disk_count; d++) {
		if (!disk_is_task(l, d))
			continue;
		struct buffer *text = text_new();
		disk_write_name(l, d, v->page.french, text);
		write_format(text, ", %s. %s · %s · %s", disk_place_label(d->place),
			     link_disk_action(p, ACTION_WIPED, _("Wipe")),
			     link_disk_action(p, ACTION_DISK_DESTROYED, _("Destroy a disk")),
			     link_disk_action(p, ACTION_DISK_REMOVED, _("State where it went")));
		ui_note(v, UI_RISK, _("An earlier disk may still hold data:"), text_end(text));
	}
}

/* Only the author of an event can state its disk. */
static void write_disk_questions(struct visit *v, const struct device_page *p)
{
	const struct brief b = { .view = p->view, .french = v->page.french };
	const struct life *l = p->life;
	char reference[REFERENCE_MAX];
	for (const struct life_line *line = l->line; line < l->line + l->line_count; line++) {
		if (strcmp(line->input->author, v->web->member) != 0
		    || !disk_question_is_open(l, line))
			continue;
		struct buffer *text = text_new();
		brief_entry(&b, line, NULL, text);
		event_ask_disk(v, bundle_reference(view_entry(p->view, line), reference),
			       p->form->typed, foreign(text_end(text)));
	}
}

static void write_warnings(struct visit *v, const struct device_page *p)
{
	const struct form_known *k = &p->form->known;
	struct buffer *text = text_new(), *locks = text_new();
	if (p->life) {
		write_alarm(v, p);
		write_disk_questions(v, p);
		write_disk_tasks(v, p);
		disputes_write_notes(v, p->view, p->life);
	}
	if (k->status.data == DATA_FAILED)
		ui_note(v, UI_RISK UI_LOUD, _("Wipe failed"),
			k->is_phone ? _("Data remain on the device. Reset it again, or destroy it.")
				    : _("Data remain on the disk. Wipe it again, or destroy it."));
	write_required_method(v, p->form);
	if (p->life && status_holds_user_files(&k->status)) {
		if (p->owner)
			write_format(text, _("This device belongs to %s, whose files are on it."),
				     foreign(p->owner));
		else
			write_format(text, "%s",
				     _("This device belongs to its user, whose files are on it."));
		if (p->life->has_foreign_data)
			write_format(text, " %s",
				     _("Wipe only the disk that was installed during the repair."));
		ui_note(v, UI_OWNED UI_LOUD, _("Do not wipe"), text_end(text));
	}
	if (k->status.locks) {
		locks_write(k->status.locks, v->page.french, locks);
		buffer_reset(text);
		write_format(text,
			     _("%s. The device cannot be reused until its donor removes the lock."),
			     text_end(locks));
		ui_note(v, UI_WARN, _("Locked:"), text_end(text));
	}
}

/* --- the card --- */

const char *device_type_icon(int type)
{
	static const char *const icon[] = {
		[TRAC__DEVICE_TYPE__DESKTOP] = ICON("pc-display"),
		[TRAC__DEVICE_TYPE__LAPTOP] = ICON("laptop"),
		[TRAC__DEVICE_TYPE__TABLET] = ICON("tablet"),
		[TRAC__DEVICE_TYPE__SMARTPHONE] = ICON("phone"),
		[TRAC__DEVICE_TYPE__SCREEN] = ICON("display"),
		[TRAC__DEVICE_TYPE__PRINTER] = ICON("printer"),
		[TRAC__DEVICE_TYPE__SERVER] = ICON("hdd-rack"),
		[TRAC__DEVICE_TYPE__NETWORK_DEVICE] = ICON("router"),
		[TRAC__DEVICE_TYPE__CONSOLE] = ICON("controller"),
	};
	return type > 0 && (size_t)type < sizeof icon / sizeof *icon ? icon[type]
								     : ICON("upc-scan");
}

static const char *icon_of(const struct form_known *k)
{
	return k->is_loose ? ICON("device-hdd") : device_type_icon((int)k->status.type);
}

static const char *warranty_badge(const struct device_page *p)
{
	const int64_t end_ms = device_warranty_end_ms(p);
	if (!end_ms)
		return "";
	return clock_now_ms() < end_ms + HALF_DAY_MS
		       ? ui_badge(UI_OK, "", _("Under warranty"))
		       : ui_badge(UI_PLAIN, "", _("Warranty expired"));
}

void device_write_status(struct visit *v, const struct device_page *p)
{
	const struct form *s = p->form;
	write_warnings(v, p);
	html(v, "<div class=\"card\"><header class=\"head\">%s<div><h1>%s</h1>\n",
	     ui_tile("big", icon_of(&s->known)), device_name(s));
	html(v, "<p><code>%s</code> ", foreign(device_number(s)));
	html(v, "%s", p->life && life_is_void(p->life) ? "" : device_badges(s, UINT_MAX));
	html(v, "%s</p></div>\n<div class=\"actions\">", warranty_badge(p));
	if (action_can_edit(s))
		html(v, "%s\n",
		     ui_link("", "", ui_text("/device/%s?act=edited", coded(s->typed)),
			     ui_text("%s…", _("Edit"))));
	form_about(v, "/tray", FORM_ONE, "code", s->typed);
	html(v, "<button name=\"do\" value=\"put\"" ICON("inbox") ">%s</button></form>\n",
	     _("Put on the tray"));
	if (p->life) {
		form_about(v, "/print/labels", FORM_ONE, "devices", device_number(s));
		html(v, "<button" ICON("printer") ">%s</button></form>\n", _("Label"));
	}
	html(v, "</div></header>\n");
	if (p->life && !life_is_void(p->life))
		write_stages(v, p);
	html(v, "</div>\n");
}
