/* /device/NUMBER: what it is, how far it is, what usually comes next, and its whole life. It only
 * shows: what is recorded is sent to /act by a person. */
#include "cli/web/devices.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "cli/device/known.h"
#include "cli/device/name.h"
#include "cli/device/note.h"
#include "cli/device/same.h"
#include "cli/output/clock.h"
#include "cli/output/text.h"
#include "cli/scan/act.h"
#include "cli/scan/talk_say.h"
#include "cli/web/form.h"
#include "proto/device/here.h"
#include "proto/device/media.h"

/* "/device/" and a number */
#define ADDRESS_SIZE (3 * TEXT_MAX + 40)

/* --- how far it is --- */

/* The last event of that kind since the device came; NULL: none. */
static const struct life_input *done_of(const struct life *l, unsigned tag)
{
	for (unsigned i = l->line_count; i-- > 0;) {
		const struct life_line *line = &l->line[i];
		if (line_counts(line) && line->cycle + 1 == l->cycle_count
		    && line->input->event->body_case == tag)
			return line->input;
	}
	return NULL;
}

/* class: "now", "wrong" or "", for a step that is not done. */
static void write_step(struct visit *v, const struct brief *b, const char *name,
		       const struct life_input *done, const char *class)
{
	char day[TIME_TEXT];
	html(v, "<li class=\"%s\">%s", done ? "done" : class, name);
	if (done)
		html(v, " <small>%s</small>", brief_day(b, done, day));
	html(v, "</li>\n");
}

static void write_steps(struct visit *v, const struct brief *b, const struct talk_known *k,
			const struct life *l)
{
	const bool is_open = data_is_left(k->data) || k->data == DATA_UNKNOWN
			     || k->data == DATA_DOUBTED;
	const struct life_input *wiped = done_of(l, TRAC__EVENT__BODY_DATA_ERASED);
	const struct life_input *came = done_of(l, TRAC__EVENT__BODY_RECEIVED);
	if (!came)
		came = done_of(l, TRAC__EVENT__BODY_TRANSFER_RECEIVED);
	html(v, "<ol class=\"steps\">\n");
	write_step(v, b, lang_plural("Received", "Received", 1), came, "now");
	if (device_has_medium(l->type) && k->data != DATA_NO_MEDIUM && !act_holds_user_files(k)
	    && l->handed_back_at < 0)
		write_step(v, b, lang_plural("Wiped", "Wiped", 1),
			   is_open ? NULL : wiped ? wiped : came,
			   k->data == DATA_FAILED ? "wrong" : came ? "now" : "");
	write_step(v, b, lang_plural("Tested", "Tested", 1),
		   k->broken ? NULL : done_of(l, TRAC__EVENT__BODY_TESTED), k->broken ? "wrong" : "");
	write_step(v, b, _("Ready"), k->is_ready ? done_of(l, TRAC__EVENT__BODY_REFURBISHED_DECLARED) : NULL, "");
	write_step(v, b, _("Left"), l->state == STATE_ANNOUNCED || life_is_here(l) ? NULL : life_since(l), "");
	html(v, "</ol>\n");
}

/* --- the device --- */

/* The device that was asked for; NULL: nothing is recorded of it. */
static const struct life *life_of(const struct talk *s)
{
	return s->known.life ? life_meant(&s->known.life->view.lives, s->typed) : NULL;
}

/* "HP EliteBook 840 G5", or what kind of thing it is. */
const char *device_name(const struct talk *s)
{
	const struct life *l = life_of(s);
	const struct life_input *at = l ? life_identified(l) : NULL;
	const char *brand = NULL, *model = NULL;
	const char *type = l ? word_of(&trac__device_type__descriptor, l->type, false) : NULL;
	char name[BRIEF_TEXT_MAX];
	if (at)
		event_model(at->event, &brand, &model);
	const bool has_both = brand && (!model || strncasecmp(brand, model, strlen(brand)) != 0);
	snprintf(name, sizeof name, "%s%s%s", has_both ? brand : "", has_both ? " " : "",
		 model ? model : l ? act_type_name(type ? type : "")
		 : s->known.is_loose ? _("disk by itself") : _("new device"));
	return foreign(name);
}

static void write_life(struct visit *v, const struct talk *s, const struct brief *b,
		       const struct life *l)
{
	const unsigned at = (unsigned)(l - b->view->lives.life);
	const bool is_open = life_is_here(l) && l->state != STATE_ANNOUNCED
			     && act_holds_data(&s->known);
	struct buffer *text = text_new();
	html(v, "<article class=\"device%s\">\n<h1>%s</h1>\n<p class=\"id\">%s</p>\n",
		is_open ? " holds" : "", device_name(s), foreign(s->typed));
	brief_place(b, l, text);
	html(v, "<p>%s</p>\n", foreign(text_end(text)));
	if (is_open)
		html(v, "<p class=\"warn\">%s</p>\n", life_holds_user_files(l)
			? _("In after-sales: do not wipe it") : s->known.data == DATA_FAILED
			? _("Its wipe FAILED: data are on it") : _("Never wiped: data may be on it"));
	if (s->known.broken) {
		buffer_reset(text);
		talk_say_broken(s, text);
		html(v, "<p class=\"warn\">%s</p>\n", foreign(text_end(text)));
	}
	brief_alarms(b, (int)at);
	if (l->state != STATE_ANNOUNCED && !life_is_void(l)) {
		if (s->known.disks || s->known.unnamed_left || l->disk_missing)
			brief_disks(b, at);
		answer_end(b->ctx);
		write_steps(v, b, &s->known, l);
	}
	answer_end(b->ctx);
	html(v, "</article>\n");
}

/* --- what comes next --- */

/* Who unloads a van goes on after lunch. */
#define AGAIN_MS (4 * 3600 * INT64_C(1000))

/* A button that records at once says all that it records; one with "…" asks first. */
static void write_offer(struct visit *v, const struct act *a, const struct act_offer *o, bool first)
{
	const struct act_kind *k = o->kind;
	const char *name = lang_plural(k->one, k->many, 1);
	struct buffer *text = text_new();
	if (!o->field) {
		html(v, "<a class=\"button%s\" href=\"?act=%s%s%s\">%s…</a>\n", first ? " first" : "",
			k->name, *a->by.thing ? "&amp;thing=" : "", coded(a->by.thing), name);
		return;
	}
	act_say_answer(k, strcmp(o->field, "failed") ? o->field : "results", o->value, v->page.french, text);
	act_begin(v, a, k, FORM_ONE);
	html(v, "<input type=\"hidden\" name=\"" ANSWER "%s\" value=\"%s\">\n"
		"<button class=\"record\">%s%s</button>\n</form>\n", o->field, o->value, name,
		text_end(text));
}

/* "Received from Mme Vasseur, laptop": what this person recorded last, as long as it is an arrival of
 * today. It is offered, and never applied by itself. */
static void write_again(struct visit *v, const struct act *a)
{
	struct acts all = { .home = v->web->c->home };
	struct people book;
	struct fault ignored;                  /* the frame shows it */
	acts_find(&all, ACTIONS_OF_WORKER, visit_who(v), 1, &ignored);
	const struct act_done *one = all.count ? all.at : NULL;
	if (one && !strcmp(one->kind, "received") && !strchr(one->what, ' ')
	    && strstr(one->answers, "donor_type=")
	    && clock_now_ms() - one->ms < AGAIN_MS && a->device->known.is_new
	    && !a->device->known.is_loose) {
		char copy[TALK_LINE_MAX + 1], field[FIELD_NAME_SIZE + 8], *at = copy, *answer;
		struct buffer *text = text_new();
		act_begin(v, a, act_kind_named(one->kind), FORM_ONE);
		people_open(&book, v->web->c->home);
		act_say_again(one, &book, v->page.french, text);
		people_close(&book);
		snprintf(copy, sizeof copy, "%s", one->answers);
		while ((answer = strsep(&at, "\t")) != NULL) {
			snprintf(field, sizeof field, ANSWER "%s", strsep(&answer, "="));
			form_hidden(v, field, answer ? answer : "");
		}
		form_hidden(v, ANSWER ACT_PERSON, one->person);
		html(v, "<button class=\"record\">%s <small>%s</small></button>\n</form>\n",
			foreign(text_end(text)), _("like the one before"));
	}
	acts_clear(&all);
}

static void write_next(struct visit *v, const struct act *a)
{
	struct act_offer likely[ACT_OFFERS_MAX];
	const unsigned count = act_offers(a->device, likely);
	const struct act_kind *k;
	struct trays t;
	struct fault ignored;
	char text[200];
	html(v, "<section class=\"next\">\n<h2>%s</h2>\n<div class=\"buttons\">\n", _("And now?"));
	write_again(v, a);
	for (unsigned i = 0; i < count; i++)
		write_offer(v, a, &likely[i], !i);
	html(v, "</div>\n<details><summary>%s</summary>\n<div class=\"buttons\">\n",
		_("Something else"));
	for (unsigned i = 0; (k = act_kind_at(i)); i++) {
		bool is_offered = false;
		for (unsigned n = 0; n < count; n++)
			is_offered |= likely[n].kind == k;
		is_offered |= act_hands_back(k) && !a->device->known.in_repair;
		if (!is_offered && talk_kind_fits(a->device, kind_by_name(k->kind)))
			write_offer(v, a, &(struct act_offer){ .kind = k }, false);
	}
	html(v, "</div></details>\n");
	/* who forgot the tray scans nothing again */
	const unsigned seen = trays_open_own(&t, v->web->c->home, visit_who(v), false,
					     &ignored) == 0
		? tray_count(tray_of(&t, visit_who(v)), TRAY_SEEN) : 0;
	trays_close(&t);
	snprintf(text, sizeof text, _("Put these %u together on a tray"), seen);
	if (seen > 1)
		tray_button(v, "gather", "", text);
	html(v, "</section>\n");
}

/* --- what is not clear yet --- */

/* Links that answer a question about what was scanned; each changes nothing but the page. */
static void write_question(struct visit *v, const char *ask, const char *const answer[][2])
{
	html(v, "<h2>%s</h2>\n<p class=\"buttons\">\n", foreign(ask));
	for (unsigned i = 0; answer[i][0]; i++)
		html(v, "<a class=\"button%s\" href=\"%s\">%s</a>\n", i ? "" : " first", answer[i][0],
			answer[i][1]);
	html(v, "</p>\n");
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
static bool write_doubt(struct visit *v, const struct talk *s)
{
	const bool is_doubtful = s->known.is_new && !*visit_arg(v, "new");
	char like[ADDRESS_SIZE], words[2 * TEXT_MAX + 100];
	if (is_doubtful && *s->known.alike) {
		snprintf(like, sizeof like, "/device/%s", coded(s->known.alike));
		snprintf(words, sizeof words, _("%s was scanned. Is it %s?"), s->typed, s->known.alike);
		write_question(v, words, (const char *const[][2]){
			{ like, _("Yes, that one") }, { "?new=1", _("No, another one") }, { NULL } });
	} else if (is_doubtful && device_is_ean(s->typed)) {
		write_question(v, _("This is the code of the model, the same on each box. Scan the serial "
				    "number, often behind S/N."), (const char *const[][2]){
			{ "?new=1", _("It is its serial number all the same") }, { NULL } });
	} else if (s->want == WANT_THING) {
		write_question(v, _("What is it?"), (const char *const[][2]){
			{ "?thing=disk", _("disk by itself") },
			{ "?thing=device", _("computer or other device") }, { NULL } });
	} else {
		return false;
	}
	return true;
}

/* --- its whole life --- */

static void write_event(struct visit *v, const struct brief *b, const struct life *l,
			const struct life_line *line)
{
	const bool is_ours = !strcmp(line->input->author, v->web->member);
	const bool is_undone = !line_counts(line);
	const ProtobufCBinaryData *id = &line->input->event->id;
	const struct life_line *back = is_undone ? NULL : line;
	char day[TIME_TEXT], entry[REFERENCE_MAX];
	struct buffer *text = text_new();
	/* the correction that took it back; none: another one stands for it */
	for (unsigned i = 0; !back && i < l->line_count; i++) {
		const Trac__Event *e = l->line[i].input->event;
		if (e->body_case == TRAC__EVENT__BODY_CORRECTED && line_counts(&l->line[i])
		    && e->corrected->target.len == id->len
		    && !memcmp(e->corrected->target.data, id->data, id->len))
			back = &l->line[i];
	}
	brief_event(b, line->input, text);
	html(v, "<li%s><span class=\"day\">%s</span> <span class=\"what\">%s",
		is_undone ? " class=\"undone\"" : "", brief_day(b, line->input, day),
		foreign(text_end(text)));
	if (!is_ours)
		html(v, " <small>%s</small>", foreign(member_title(b->view, line->input->author)));
	html(v, "</span>");
	if (is_ours && back)
		undo_button(v, "entries", bundle_reference(view_entry(b->view, back), entry),
			    is_undone ? _("Restore") : _("Undo"));
	html(v, "</li>\n");
}

/* As trac show --detail prints it. */
static void write_detail(struct visit *v, const struct view *view)
{
	struct fault ignored;
	char *text = NULL;
	size_t size = 0;
	FILE *detail = open_memstream(&text, &size);
	if (!detail)
		return;
	view_print(view, true, v->page.french, detail, &ignored);
	fclose(detail);
	html(v, "<details>\n<summary>%s</summary>\n<pre tabindex=\"0\">", _("Proofs and rules"));
	frame_sentence(v, text);
	html(v, "</pre>\n</details>\n");
	free(text);
}

static void write_notes(struct visit *v, const struct view *view, const char *device)
{
	struct remarks n;
	struct fault f;
	char day[TIME_TEXT];
	if (device_remarks_read(&n, v->web->c->home, view, &f) < 0)
		frame_note(v, "warn", visit_fault(v, &f));
	html(v, "<details%s>\n<summary>%s</summary>\n<ul class=\"life\">\n", n.count ? " open" : "",
		_("Notes, which stay at this workshop"));
	for (unsigned i = 0; i < n.count; i++) {
		html(v, "<li>");
		form_about(v, "/note", "", "device", device);
		html(v, "<span class=\"faint\">%s</span> %s <button class=\"second\" "
			"name=\"remove\" value=\"%u\">%s</button></form></li>\n",
			remark_day(&n.at[i], v->page.french, day), foreign(n.at[i].text), i + 1,
			_("Remove"));
	}
	html(v, "</ul>\n");
	form_about(v, "/note", "", "device", device);
	html(v, "<label for=\"note\">%s</label>\n"
		"<input id=\"note\" name=\"text\" maxlength=\"%d\" required>\n"
		"<button>%s</button>\n</form>\n</details>\n", _("New note"), REMARK_MAX, _("Keep it"));
	remarks_clear(&n);
}

static void write_rest(struct visit *v, const struct talk *s, const struct brief *b,
		       const struct life *l)
{
	html(v, "<details class=\"all\"><summary>%s</summary>\n", _("Its whole life"));
	if (l->state != STATE_ANNOUNCED && !life_is_void(l))
		brief_verdict(b, (unsigned)(l - b->view->lives.life));
	answer_end(b->ctx);
	html(v, "<ul class=\"life\">\n");
	for (unsigned i = l->line_count; i-- > 0;) {
		if (l->line[i].input->event->body_case != TRAC__EVENT__BODY_CORRECTED)
			write_event(v, b, l, &l->line[i]);
	}
	html(v, "</ul>\n</details>\n");
	write_notes(v, b->view, s->typed);
	form_about(v, "/print/labels", FORM_ONE, "devices", s->typed);
	html(v, "<button>%s</button>\n</form>\n", _("Print its label"));
	write_detail(v, b->view);
	/* a serial that was mistyped makes a second record of a device */
	html(v, "<details>\n<summary>%s</summary>\n", _("Is it recorded twice?"));
	form_about(v, "/same", "", "device", s->typed);
	html(v, "<label for=\"other\">%s</label>\n<input id=\"other\" name=\"other\" data-scan "
		"required>\n<button>%s</button>\n<button name=\"not\" value=\"1\">%s</button>\n"
		"</form>\n</details>\n", _("Scan or type the other number"),
		_("It is the same device"), _("They are two devices"));
}

/* --- the page --- */

void device_write(struct visit *v, struct act *a, const struct act_kind *k,
		  const struct fields *answers)
{
	struct talk *s = a->device;
	const struct life *l = life_of(s);
	struct answer_lines lines = { .visit = v, .titled = true };
	const struct brief b = { .view = l ? &s->known.life->view : NULL, .french = v->page.french,
				 .out = stdout, .sink = &answer_lines, .ctx = &lines };
	char close[ADDRESS_SIZE];
	if (k)                                 /* it may ask whether a new thing is a disk */
		act_choose(a, s, k);
	frame_begin(v, s->typed);
	html(v, "<div class=\"two\">\n<div>\n");
	if (a->said.used)
		frame_note(v, "warn", text_end(&a->said));
	if (l) {
		write_life(v, s, &b, l);
	} else {
		html(v, "<article class=\"device\">\n<h1>%s</h1>\n<p>%s</p>\n", foreign(s->typed),
			s->known.is_loose ? _("A disk by itself.") : _("Not known here until now."));
		if (*s->known.summary)
			html(v, "<p class=\"%s\">%s</p>\n", data_is_left(s->known.data) ? "warn" : "",
				foreign(s->known.summary));
		html(v, "</article>\n");
	}
	const bool is_clear = !write_doubt(v, s) && act_is_open(s);
	if (is_clear && k) {
		struct buffer *why = text_new();
		if (act_against(s, k, why) != AGAINST_NOTHING)
			html(v, "<p class=\"note warn\">%s</p>\n", foreign(text_end(why)));
		snprintf(close, sizeof close, "/device/%s", coded(s->typed));
		form_write(v, &(struct act_form){ a, s, k, answers, close, false });
	} else if (is_clear) {
		write_next(v, a);
	}
	html(v, "</div>\n<aside>\n");
	if (l)
		write_rest(v, s, &b, l);
	html(v, "</aside>\n</div>\n");
	frame_end(v);
}

/* Several devices, a part in one of them, an event: as trac show says it. */
static int show_other(struct visit *v, struct act *a, struct fault *f)
{
	struct query k;
	struct answer_lines lines = { .visit = v };
	const struct brief b = { .view = &k.view, .french = v->page.french, .out = stdout,
				 .sink = &answer_lines, .ctx = &lines };
	int rc = query_ask(&k, v->web->c->home, v->rest, TRAC__LOOKUP_SCOPE__LOOKUP_DEVICE, f);
	if (rc == 0)
		rc = query_whole(&k, v->web->c->home, f);
	if (rc == 0)
		rc = query_complete(&k, f);
	if (rc == 0) {
		frame_begin(v, v->rest);
		if (!k.view.count)                 /* no number: "inconnu" */
			frame_note(v, "warn", text_end(&a->said));
		else
			brief_print(&b);
		answer_end(&lines);
		write_detail(v, &k.view);
		frame_end(v);
	}
	query_clear(&k);
	return rc;
}

int device_show(struct visit *v, struct fault *f)
{
	const struct act_by by = act_by(v);
	struct act a;
	if (!*v->rest)
		return visit_go(v, "/devices");
	int rc = act_open(&a, &by, (char *const[]){ (char *)v->rest }, 1, f);
	const struct talk *s = a.device;
	const size_t size = strlen(v->web->member);    /* alpha/1 is an entry */
	const bool is_entry = !strncmp(v->rest, v->web->member, size) && v->rest[size] == '/';
	const bool is_open = rc == 0 && !is_entry && (act_is_open(s) || s->want == WANT_THING);
	if (rc == 0 && (!is_open || view_is_of_event(&s->known.life->view)))
		rc = show_other(v, &a, f);
	else if (rc == 0)
		device_write(v, &a, act_kind_named(visit_arg(v, "act")),
			     &(const struct fields){ 0 });
	act_close(&a);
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
	const char *home = v->web->c->home, *device = visit_arg(v, "device"), *text = visit_arg(v, "text");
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
