/* /device/NUMBER: assembles the page of a device (device_page.h). It only shows: a button sends
 * what is to be recorded to /act. */
#include "cli/workshop/app/device_page.h"

#include <stdlib.h>
#include <string.h>

#include "cli/core/corrections/corrections.h"
#include "cli/core/output/text.h"
#include "cli/core/parties/parties.h"
#include "cli/core/provenance/provenance.h"
#include "cli/workshop/app/form.h"
#include "cli/workshop/app/form_edit.h"
#include "cli/workshop/app/page_photos.h"
#include "proto/device/device.h"
#include "proto/ident/code.h"
#include "proto/wire/unpack.h"

int device_page_open(struct device_page *p, struct selection *a, struct fault *f)
{
	struct form *s = a->device;
	*p = (struct device_page){ .act = a, .form = s, .life = device_life(s),
				   .view = s->known.life ? &s->known.life->view : NULL };
	if (p->view && view_find_missing_reports(&s->known.life->view, f) < 0)
		return -1;
	if (p->life && (p->life->in_repair || p->life->state == STATE_DISTRIBUTED))
		p->hand_over = life_hand_over(p->life, p->life->cycle_count - 1);
	if (p->hand_over && !strcmp(p->hand_over->input->author, a->context.member)
	    && parties_read_hand_over(a->context.home, p->hand_over->input->event, &p->details, f)
		       < 0)
		return -1;
	p->owner = p->details ? parties_recipient_name(p->details) : NULL;
	return action_read_placement(a->context.home, s, &p->placement, f);
}

void device_page_close(struct device_page *p)
{
	unpack_free(p->details);
}

/* --- what is not clear yet --- */

/* Links that answer a question about what was scanned; each changes nothing but the page. */
static void write_question(struct visit *v, const char *ask, const char *const answer[][2])
{
	html(v, "<section class=\"card next\"><h2>%s</h2>\n<div class=\"actions\">\n",
	     foreign(ask));
	for (unsigned i = 0; answer[i][0]; i++)
		html(v, "%s\n", ui_link(i ? "" : "primary", "", answer[i][0], answer[i][1]));
	html(v, "</div></section>\n");
}

/* It has 13 digits, the last of which follows from the others. */
bool device_is_ean(const char *code)
{
	unsigned sum = 0;
	if (strlen(code) != 13 || strspn(code, "0123456789") != 13)
		return false;
	for (unsigned i = 0; i < 13; i++)
		sum += (unsigned)(code[i] - '0') * (i % 2 ? 3 : 1);
	return sum % 10 == 0;
}

/* What has to be clear before anything is recorded of a new number. false: all is. */
static bool write_doubt(struct visit *v, const struct form *s)
{
	const bool is_doubtful = s->known.is_new && !*visit_arg(v, "new");
	char like[3 * TEXT_MAX + 40], words[2 * TEXT_MAX + 100];
	if (is_doubtful && *s->known.alike) {
		snprintf(like, sizeof like, "/device/%s", coded(s->known.alike));
		snprintf(words, sizeof words, _("You scanned %s. Did you mean the known device "
						"%s?"), s->typed, s->known.alike);
		write_question(v, words, (const char *const[][2]){
			{ like, _("Yes, that one") }, { "?new=1", _("No, another one") }, { NULL } });
	} else if (is_doubtful && device_is_ean(s->typed)) {
		write_question(v, _("This bar code identifies the model, not the device. Scan the "
				    "serial number, often marked S/N."), (const char *const[][2]){
			{ "?new=1", _("Use this code as the serial number anyway") }, { NULL } });
	} else if (s->may_be_disk) {
		write_question(v, _("What is it?"), (const char *const[][2]){
			{ "?thing=disk", _("Loose disk") },
			{ "?thing=device", _("Computer or other device") }, { NULL } });
	} else {
		return false;
	}
	return true;
}

/* --- notes and proofs --- */

/* As trac show --detail prints it. */
static void write_proofs(struct visit *v, const struct view *view)
{
	struct fault ignored;
	char *text = NULL;
	size_t size = 0;
	FILE *detail = open_memstream(&text, &size);
	view_print(view, true, v->page.french, detail, &ignored);
	fclose(detail);
	ui_card_begin(v, _("Proofs and rules"),
		      ui_link("quiet", "", ui_text("/device/%s", coded(v->rest)), _("Close")));
	html(v, "<pre class=\"proofs\" tabindex=\"0\">%s</pre>\n", foreign(text));
	ui_card_end(v);
	free(text);
}

static void write_notes(struct visit *v, const struct device_page *p)
{
	struct remarks n;
	struct fault f;
	struct civil day;
	ui_card_begin(v, _("Notes and photos"),
		      ui_text("<small>%s</small>", _("Kept at the workshop")));
	if (p->life)
		photos_write(v, p->life, p->form->typed);
	if (device_remarks_read(&n, v->web->c->home, p->view, &f) < 0)
		frame_note(v, "warn", visit_fault(v, &f));
	for (unsigned i = 0; i < n.count; i++) {
		form_about(v, "/note", " class=\"remark\"", "device", p->form->typed);
		html(v,
		     "<p>%s <small>%s</small></p><button class=\"quiet\" data-records name=\"remove\" "
		     "value=\"%u\">%s</button></form>\n",
		     foreign(n.at[i].text),
		     civil_parse(n.at[i].day, 0, &day) < 0 ? "" : ui_day(civil_to_ms(&day), 0),
		     i + 1, _("Remove"));
	}
	html(v, "<details><summary>%s</summary>\n", _("Add a note"));
	form_about(v, "/note", " class=\"stack\"", "device", p->form->typed);
	html(v, "<label>%s <input name=\"text\" maxlength=\"%d\" required></label>\n"
		"<div class=\"actions\"><button>%s</button></div></form></details>\n",
		_("New note"), REMARK_MAX, _("Add the note"));
	ui_card_end(v);
	remarks_clear(&n);
}

/* A mistyped serial number makes a second record of a device. */
static void write_same(struct visit *v, const struct form *s)
{
	form_about(v, "/same", " class=\"card next stack\"", "device", s->typed);
	html(v, "<h2>%s</h2>\n<label>%s <input name=\"other\" data-scan autofocus required></label>\n",
		_("Is this device recorded twice?"),
			_("Scan or type the number of the duplicate record"));
	html(v, "<div class=\"actions\"><button data-records>%s</button>\n"
		"<button data-records name=\"not\" value=\"1\">%s</button>%s</div></form>\n",
		_("Both are the same device"), _("They are different devices"),
		ui_link("quiet", "", ui_text("/device/%s", coded(s->typed)), _("Close")));
}

/* --- the page --- */

static void write_form(struct visit *v, const struct device_page *p, const struct action_type *k,
		       const struct fields *answers)
{
	const char *reserved_for = p->form->known.place.is_reserved ? p->placement.reserved_for
								    : "";
	const struct action_advice advice = action_check(p->form, k->id);
	char close[3 * TEXT_MAX + 40];
	const char *instead = "";
	if (advice.warnings.text[WARNING_STILL_AWAY])
		instead = ui_text(". <a href=\"?act=returned\">%s…</a>",
				  _(action_get(ACTION_RETURNED)->verb));
	if (advice.severity != ADVICE_NONE)
		ui_note(v, UI_WARN, _("Check first:"),
			ui_text("%s%s", foreign(advice.reason), instead));
	if (p->form->known.place.is_reserved && action_takes_away(k))
		ui_note(v, UI_OWNED, "",
			*reserved_for ? ui_text(_("This device is reserved for %s."),
						foreign(reserved_for))
				      : _("This device is reserved."));
	snprintf(close, sizeof close, "/device/%s", coded(p->form->typed));
	form_write(v, &(struct act_form){ .act = p->act,
					  .s = p->form,
					  .kind = k,
					  .answers = answers,
					  .close = close,
					  .tabs = device_action_tabs(v, p, k),
					  .recipient = reserved_for,
					  .shelf = device_has_left(p->form) ? ""
									    : p->placement.shelf });
}

static void write_task(struct visit *v, const struct device_page *p, const struct action_type *k,
		       const struct fields *answers)
{
	if (write_doubt(v, p->form) || !form_is_ready(p->form))
		return;
	if (*visit_arg(v, "same"))
		write_same(v, p->form);
	else if (k && k->id == ACTION_REPLACED)
		device_write_replace(v, p);
	else if (k && p->form->kind)
		write_form(v, p, k, answers);
	else
		device_write_next(v, p);
}

static void write_columns(struct visit *v, const struct device_page *p, const struct action_type *k,
			  const struct fields *answers)
{
	const bool is_known = p->view && !p->form->known.is_new;
	html(v, "<div class=\"cols\">\n<div class=\"stack\">\n");
	write_task(v, p, k, answers);
	if (p->life)
		device_write_specifications(v, p);
	if (is_known)
		device_write_disks(v, p);
	if (p->life)
		write_notes(v, p);
	html(v, "</div>\n<div class=\"stack\">\n");
	if (p->life && p->life->cycle_count && !life_is_void(p->life))
		device_write_origin(v, p);
	if (is_known || p->life) /* A device whose events were all undone counts as new. */
		device_write_history(v, p);
	html(v, "</div>\n</div>\n");
}

/* Returns the HTML of the sentences about events that may be missing, or "". */
static const char *describe_gaps(const struct visit *v, const struct view *view)
{
	struct buffer *gaps = text_new();
	view_write_gaps(view, v->page.french, gaps);
	return foreign(text_end(gaps));
}

void device_write(struct visit *v, struct selection *a, const struct action_type *k,
		  const struct fields *answers)
{
	struct device_page p;
	struct fault f;
	if (k && k->id == ACTION_EDITED && action_can_edit(a->device)) {
		edit_write_page(v, a, answers);
		return;
	}
	if (k && (k->id == ACTION_EDITED || k->id == ACTION_NOT_COMING)) {
		const struct action_advice advice = action_check(a->device, k->id);
		write_format(&a->notes, "%s", advice.reason);
		k = advice.severity == ADVICE_WARNING ? NULL : k;
	}
	if (k)                                 /* it may ask whether a new thing is a disk */
		action_choose(a, a->device, k);
	const int rc = device_page_open(&p, a, &f);
	frame_begin(v, a->device->typed);
	if (rc < 0)
		frame_note(v, "warn", visit_fault(v, &f));
	if (a->notes.used)
		ui_note(v, UI_WARN, "", foreign(text_end(&a->notes)));
	const bool is_cut_off = p.view && reach_is_here(&p.view->reach) && !p.view->reach.kept;
	if (is_cut_off)
		ui_note(v, UI_PLAIN, "", describe_gaps(v, p.view));
	device_write_status(v, &p);
	if (p.view && *visit_arg(v, "proofs"))
		write_proofs(v, p.view);
	else
		write_columns(v, &p, k, answers);
	const char *gaps = p.view && !is_cut_off ? describe_gaps(v, p.view) : "";
	if (*gaps)
		html(v, "<small>%s</small>\n", gaps);
	frame_end(v);
	device_page_close(&p);
}

/* A wrong maker makes two devices of one, and neither has a page of its own. */
static void write_makers(struct visit *v, const struct lives *all)
{
	char value[TEXT_MAX + 1], maker[TEXT_MAX + 1];
	ident_query(v->rest, value);
	for (const struct life *l = all->life; l < all->life + all->count; l++) {
		const struct ident *serial = life_serial(l, value, NULL);
		if (!serial || !*serial->scope || life_imei(l) || !life_arrival(l, v->web->member))
			continue;
		model_name(serial->scope, NULL, maker);
		html(v, "<p>%s</p>\n",
		     ui_link("", "", ui_text("?act=edited&amp;maker=%s", coded(serial->scope)),
			     ui_text(_("Edit the device that was received as %s…"), foreign(maker))));
	}
}

/* Several devices, a part in one of them, an event: as trac show says it. */
static int show_other(struct visit *v, struct selection *a, struct fault *f)
{
	struct query k;
	struct answer_lines lines = { .visit = v };
	const struct brief b = { .view = &k.view, .french = v->page.french,
				 .sink = &answer_lines, .ctx = &lines };
	int rc = query_ask(&k, v->web->c->home, v->rest, TRAC__LOOKUP_SCOPE__LOOKUP_DEVICE, f);
	if (rc == 0)
		rc = query_whole(&k, v->web->c->home, f);
	if (rc == 0)
		rc = query_complete(&k, false, f);
	if (rc == 0) {
		frame_begin(v, v->rest);
		if (!k.view.count)                 /* no number: "inconnu" */
			frame_note(v, "warn", text_end(&a->notes));
		else
			brief_print(&b);
		answer_end(&lines);
		write_makers(v, &k.view.lives);
		if (*visit_arg(v, "proofs"))
			write_proofs(v, &k.view);
		else if (k.view.count)
			html(v, "<p>%s</p>\n", ui_link("", "", "?proofs=1", _("Proofs")));
		frame_end(v);
	}
	query_clear(&k);
	return rc;
}

int device_show(struct visit *v, struct fault *f)
{
	const struct action_context by = act_by(v);
	const char *with = visit_arg(v, "with"), *replaced = visit_arg(v, ANSWER_REPLACES);
	char room[CODE_MAX + 1];
	struct fields answers = { 0 };
	struct selection a;
	if (!*v->rest)
		return visit_go(v, "/devices");
	if (*with)
		return visit_go(v, "/device/%s?act=replacement&" ANSWER_REPLACES "=%s",
				coded(code_serial(with, room)), coded(v->rest));
	int rc = action_select(&a, &by, (char *const[]){ (char *)v->rest }, 1, f);
	const struct form *s = a.device;
	const size_t size = strlen(v->web->member);    /* alpha/1 is an entry */
	const bool is_entry = !strncmp(v->rest, v->web->member, size) && v->rest[size] == '/';
	const bool is_open = rc == 0 && !is_entry && s->is_open;
	if (rc == 0 && *replaced)
		rc = device_replacement_answers(v, replaced, &answers, f);
	if (rc == 0 && (!is_open || view_is_of_event(&s->known.life->view)))
		rc = show_other(v, &a, f);
	else if (rc == 0)
		device_write(v, &a, action_named(visit_arg(v, "act")), &answers);
	fields_clear(&answers);
	selection_clear(&a);
	return rc;
}

/* --- what is said of it --- */

int web_same(struct visit *v, struct fault *f)
{
	struct same s = { .typed = { visit_arg(v, "device"), visit_arg(v, "other") },
			  .one = !*visit_arg(v, "not") };
	if (!v->is_post)
		return visit_go(v, "/devices");
	return same_record(v->web->c->home, &s, f) < 0 ? -1
	       : visit_go(v, "/device/%s", coded(s.ident[0].value));
}

int web_note(struct visit *v, struct fault *f)
{
	const char *home = v->web->c->home, *device = visit_arg(v, "device"),
		   *text = visit_arg(v, "text");
	struct query k;
	if (!v->is_post)
		return visit_go(v, "/devices");
	int rc = query_ask(&k, home, device, TRAC__LOOKUP_SCOPE__LOOKUP_DEVICE, f);
	if (rc == 0)
		rc = *text ? device_remark_add(home, &k.view, text, f)
			: device_remark_remove(home, &k.view, visit_arg(v, "remove"), f);
	query_clear(&k);
	return rc < 0 ? -1 : visit_go(v, "/device/%s", coded(device));
}
