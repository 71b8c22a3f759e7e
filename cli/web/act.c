/* /act records what a person has seen and pressed, and /undo takes it back. No other page of the
 * bench records anything: a scan only shows. */
#include <stdlib.h>
#include <string.h>

#include "cli/output/clock.h"
#include "cli/output/text.h"
#include "cli/web/devices.h"
#include "cli/web/form.h"

static int do_act(struct visit *v, struct act *a, const uint32_t *mark, struct fields *answers,
		  struct fault *f)
{
	const bool is_tray = *visit_arg(v, "tray");
	struct act_said said = { .kind = act_kind_named(visit_arg(v, "act")), .answers = answers,
				 .who = visit_who(v) };
	bool is_other = false;
	if (!said.kind || hex_read(said.id, EVENT_ID_SIZE, visit_arg(v, "id")) < 0 || !a->count)
		return fault_set(f, FAULT_INPUT, "this form is not whole: load the page again");
	/* recorded since they were shown, and not by this act itself */
	for (unsigned i = 0; i < a->count; i++)
		is_other |= a->device[i].known.mark != mark[i] && !act_is_recorded(a, i, said.id);
	if (is_other) {
		write_format(&a->said, "%s\n", _("Somebody has recorded something of it meanwhile: nothing was "
						 "recorded now. This is how it is."));
	} else {
		form_take_disk(a->device, answers);
		if (is_tray && tray_sending(v, f) < 0)
			return -1;
		if (act_record(a, &said, f) == 0) {
			tray_recorded(v, a, is_tray);
			return is_tray ? 0 : visit_go(v, "/device/%s", coded(a->device->typed));
		}
		if (f->code != FAULT_INPUT)
			return -1;
		write_format(&a->said, "%s\n", visit_fault(v, f));
	}
	if (is_tray)
		return tray_show(v, text_end(&a->said), f);
	/* tracd refused the event, after the dialogue had closed the device */
	if (!act_is_open(a->device))
		return fault_set(f, FAULT_INPUT, "%s", text_end(&a->said));
	device_write(v, a, said.kind, answers);
	return 0;
}

/* Answers with the sentence of what would be recorded, or with the reason for a refusal. */
static int do_preview(struct visit *v, struct act *a, struct fields *answers, struct fault *f)
{
	const struct act_said said = { .kind = act_kind_named(visit_arg(v, "act")),
				       .answers = answers, .who = "" };
	struct buffer *text = text_new();
	if (!said.kind || !a->count)
		return fault_set(f, FAULT_INPUT, "this form is not whole: load the page again");
	form_take_disk(a->device, answers);
	buffer_reset(&a->said);
	const int rc = act_preview(a, &said, text, f);
	if (rc < 0 && f->code != FAULT_INPUT)
		return -1;
	const char *head = text_end(text), *rest = head + strcspn(head, "\t");
	json_t *reply = rc == 0 ? json_pack("{s:s%, s:s}", "head", head, (size_t)(rest - head),
					    "rest", rest + 1)
				: json_pack("{s:s}", "problem",
					    a->said.used ? text_end(&a->said) : visit_fault(v, f));
	char *json = reply ? json_dumps(reply, 0) : NULL;
	snprintf(v->type, sizeof v->type, "application/json");
	html(v, "%s", json ? json : "null");
	free(json);
	json_decref(reply);
	f->code = FAULT_NONE;
	return 0;
}

/* The devices are sent as the page has shown them: "1a2b3c4d 5CG8123ABC", the first being their
 * mark. */
static int web_act(struct visit *v, struct fault *f)
{
	const struct act_by by = act_by(v);
	const bool is_preview = !strcmp(v->path, "/preview");
	char **device = calloc(v->args.count + 1, sizeof *device);
	uint32_t *mark = calloc(v->args.count + 1, sizeof *mark);
	struct fields answers = { 0 };
	struct act a = { 0 };
	unsigned count = 0;
	int rc = device && mark ? form_answers(v, &answers, f)
				: fault_set(f, FAULT_IO, "no memory");
	for (unsigned i = 0; rc == 0 && i < v->args.count; i++) {
		const struct field *one = &v->args.at[i];
		char *space = strcmp(one->name, "device") ? NULL : strchr(one->value, ' ');
		if (!space)
			continue;
		mark[count] = (uint32_t)strtoul(one->value, NULL, 16);
		device[count++] = space + 1;
	}
	if (rc == 0 && !v->is_post)
		visit_go(v, "/");
	else if (rc == 0 && (rc = act_open(&a, &by, device, count, f)) == 0)
		rc = is_preview ? do_preview(v, &a, &answers, f) : do_act(v, &a, mark, &answers, f);
	if (rc < 0 && f->code == FAULT_UNAVAILABLE && count == 1 && !*visit_arg(v, "tray")
	    && !is_preview)
		tray_press(v, *device, &answers);      /* a tray keeps its own */
	act_close(&a);
	fields_clear(&answers);
	free(device);
	free(mark);
	return rc;
}

/* --- what was recorded, and taking it back --- */

/* So long after an act nobody thinks of it as the last one. */
#define LAST_MS (12 * 3600 * INT64_C(1000))
/* Acts that a page shows: those of some weeks. */
#define SHOWN_ACTS 300
/* Beside what waits; a link leads to the others. */
#define SHOWN_TODAY 4

/* The paper that goes with it: for who got the devices, or who gave them. */
static void write_paper(struct visit *v, const struct act_done *one)
{
	const struct act_kind *k = act_kind_named(one->kind);
	const bool is_gift = k && act_is_gift(k);
	if (!k || act_hands_back(k)
	    || (!is_gift && strcmp(k->kind, "made_available") && strcmp(k->kind, "transfer_sent")))
		return;
	form_about(v, is_gift ? "/print/proof" : "/print/delivery", FORM_ONE, "act", one->id);
	html(v, "<button class=\"quiet\">%s</button></form>\n",
		is_gift ? _("Certificate") : _("Delivery note"));
}

void undo_button(struct visit *v, const char *name, const char *value, const char *text)
{
	form_about(v, "/undo", FORM_ONE, name, value);
	html(v, "<input type=\"hidden\" name=\"back\" value=\"%s%s%s\">"
		"<button class=\"quiet\" data-records>%s</button></form>\n", v->path,
		*v->rest ? "/" : "", coded(v->rest), text);
}

/* What an act was, then the markup `after`, then its way back. */
static void write_act(struct visit *v, const struct acts *all, struct people *book,
		      const struct act_done *one, const char *after)
{
	const char *back = one->undone_by;
	const bool is_undone = back || !strcmp(one->kind, ACT_UNDO);
	struct buffer *text = text_new();
	act_say(all, one, book, v->page.french, text);
	html(v, "<span class=\"what\">%s</span>%s", foreign(text_end(text)), after);
	if (!is_undone && v->who->is_here)
		write_paper(v, one);
	undo_button(v, "act", back ? back : one->id, is_undone ? _("Restore") : _("Undo"));
}

unsigned acts_write(struct visit *v, const char *asked, bool today)
{
	const int64_t now_ms = clock_now_ms();
	const unsigned most = today ? SHOWN_TODAY : SHOWN_ACTS;
	struct acts all = { .home = v->web->c->home, .with_recipients = true };
	struct people book;
	struct fault f;
	char now[TIME_TEXT], time[TIME_TEXT];
	unsigned shown = 0;
	date_text(now_ms, clock_zone(now_ms), v->page.french, now);
	people_open(&book, v->web->c->home);
	/* an undo is not listed: its act shows that it was taken back */
	const int rc = *asked ? acts_find_by_name(&all, &book, asked, most, &f)
		: acts_find(&all, ACTIONS_EXCEPT_UNDO, NULL, most, &f);
	if (rc < 0)
		frame_note(v, "warn", visit_fault(v, &f));
	html(v, "<ul class=\"life\">\n");
	for (unsigned i = 0; i < all.count && shown < most; i++) {
		const struct act_done *one = &all.at[i];
		const char *person = act_person(one, &book);
		const char *device = strchr(one->what, '=');
		time_text(one->ms, clock_zone(one->ms), v->page.french, time);
		if (today && strncmp(time, now, strlen(now)) != 0)
			break;
		if (!*one->entries || (*asked && !(person && people_is_meant(person, asked))))
			continue;
		shown++;
		html(v, "<li%s><span class=\"day\">%s %s</span> ",
			one->undone_by ? " class=\"undone\"" : "",
			today ? strrchr(time, ' ') + 1 : time, foreign(one->who));
		write_act(v, &all, &book, one, " ");
		html(v, "%s</li>\n", device ? device_link(device + 1, "") : "");
	}
	html(v, "</ul>\n");
	people_close(&book);
	acts_clear(&all);
	return shown + (rc < 0);
}

static int show_acts(struct visit *v, struct fault *f)
{
	(void)f;
	frame_titled(v, _("All that was recorded"));
	acts_write(v, "", false);
	frame_end(v);
	return 0;
}

void act_last_write(struct visit *v)
{
	struct acts all = { .home = v->web->c->home, .with_recipients = true,
			    .is_offline = !v->may_wait };
	struct people book;
	struct fault f;
	char time[TIME_TEXT];
	const int rc = v->is_handed_out ? 0
		: acts_find(&all, ACTIONS_OF_WORKER, visit_who(v), 1, &f);
	const struct act_done *one = all.count ? all.at : NULL;
	html(v, "<div id=\"said\" role=\"status\">");
	if (rc < 0)
		frame_note(v, "warn", visit_fault(v, &f));
	/* while the last act is in doubt, offering the one before would undo the wrong device */
	if (one && *one->entries && clock_now_ms() - one->ms < LAST_MS) {
		people_open(&book, v->web->c->home);
		time_text(one->ms, clock_zone(one->ms), v->page.french, time);
		html(v, "<div class=\"note ok\"><p><b>");
		html(v, _("Recorded at %s:"), strrchr(time, ' ') + 1);
		html(v, "</b> ");
		write_act(v, &all, &book, one, "</p>");
		html(v, "</div>");
		people_close(&book);
	}
	html(v, "</div>\n");
	acts_clear(&all);
}

static int web_undo(struct visit *v, struct fault *f)
{
	const char *act = visit_arg(v, "act"), *back = visit_arg(v, "back");
	if (!v->is_post)
		return visit_go(v, "/");
	if (undo_act(v->web->c->home, visit_who(v), *act ? act : visit_arg(v, "entries"), f) < 0)
		return -1;
	return visit_go(v, "%s", *back == '/' && back[1] != '/' ? back : "/");
}

const struct web_page pages_act[] = {
	{ "/act", NULL, WEB_APART, web_act },
	{ "/preview", NULL, WEB_APART, web_act },
	{ "/undo", NULL, WEB_APART, web_undo },
	{ "/acts", NULL, WEB_APART, show_acts },
	{ 0 },
};
