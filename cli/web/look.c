/* /look takes what was scanned or typed into the field on top, and only shows: it leads to the page
 * of a device, of a lot, of what somebody gave or got, or of what looks like it. While a tray is in
 * front, a device is put on that. */
#include "cli/web/look.h"

#include <ctype.h>
#include <string.h>

#include "cli/device/search.h"
#include "cli/files/donors.h"
#include "cli/output/clock.h"
#include "cli/output/text.h"
#include "cli/scan/act_kind.h"
#include "cli/scan/talk_steps.h"
#include "cli/web/devices.h"
#include "cli/web/form.h"
#include "proto/ident/code.h"
#include "proto/ident/label.h"
#include "proto/wire/unpack.h"

/* Whether it may be the number of a device that is not known yet. */
static bool is_number(const char *typed)
{
	return strlen(typed) >= 5 && strpbrk(typed, "0123456789") && !strpbrk(typed, " \t");
}

bool look_is_device(const char *code)
{
	char value[TEXT_MAX + 1];
	return code_read(code, value) || label_read(code, value)
	       || (is_number(code) && strlen(code) <= TEXT_MAX && !strstr(code, "://"));
}

/* --- what was scanned --- */

/* The number by which the tray expects what was scanned, also by another; NULL: it does not. */
static const char *due_as(const struct tray *t, const struct query *k)
{
	const struct lives *l = &k->view.lives;
	for (unsigned i = 0; l->count == 1 && i < t->count; i++) {
		if (t->item[i].place == TRAY_DUE && life_is_meant(l->life, t->item[i].code))
			return t->item[i].code;
	}
	return NULL;
}

/* The tray gets the device, and what was answered so far. Elsewhere it is kept in mind: who has
 * forgotten the tray scans nothing again. */
static int look_put(struct visit *v, const char *code, bool on_tray, struct fault *f)
{
	const int64_t now_ms = clock_now_ms();
	char plain[TEXT_MAX + 1];              /* without what our labels put around it */
	struct fault ignored;
	struct query k = { 0 };
	struct trays t;
	if (label_typed(code, plain) == TYPED_WRONG)
		snprintf(plain, sizeof plain, "%s", code);
	if (on_tray)                           /* nobody else waits for it */
		query_ask(&k, v->web->c->home, plain, TRAC__LOOKUP_SCOPE__LOOKUP_DEVICE,
			  &ignored);
	int rc = trays_open_own(&t, v->web->c->home, visit_who(v), true, f);
	struct tray *mine = rc == 0 ? tray_for(&t, visit_who(v)) : NULL;
	const char *due = mine ? due_as(mine, &k) : NULL;
	if (due)
		snprintf(plain, sizeof plain, "%s", due);
	query_clear(&k);
	if (mine && on_tray && v->args.count)
		rc = form_answers(v, &mine->answers, f);
	if (mine && rc == 0)
		rc = !on_tray ? tray_see(mine, plain, now_ms, f)
			: tray_put(mine, plain, tray_sleeps(mine, now_ms) ? TRAY_LATE : TRAY_ON,
				   now_ms, f);
	if (mine && rc == 0)
		rc = trays_save(&t, f);
	trays_close(&t);
	return rc;
}

int look_put_on_tray(const struct visit *v, const char *code, struct fault *f)
{
	struct visit without_answers = { .web = v->web, .who = v->who };
	return look_put(&without_answers, code, true, f);
}

static int web_look(struct visit *v, struct fault *f)
{
	char room[CODE_MAX + 1];
	const char *typed = *visit_arg(v, "code") ? visit_arg(v, "code") : visit_arg(v, "device");
	const char *at = visit_arg(v, "at");
	const bool is_here = *at == '/' && at[1] != '/', on_tray = !strncmp(at, "/tray", 5);
	struct fault ignored;
	while (isspace((unsigned char)*typed))
		typed++;
	const char *code = code_serial(typed, room);
	const struct kind *card = strncmp(code, "TRAC-", 5) ? NULL : talk_kind_named(code);
	const struct act_kind *act = card ? act_kind_named(card->name) : NULL;
	/* printed cards choose an act for what is in front */
	if (act && (on_tray || !strncmp(at, "/device/", 8)))
		return visit_go(v, "%.*s?act=%s", (int)strcspn(at, "?"), at, act->name);
	/* a card that recorded in earlier versions does not do it any more */
	if (!*code || card || talk_command(code) != COMMAND_NONE)
		return visit_go(v, "%s", is_here ? at : "/");
	if (on_tray && look_is_device(code))
		return look_put(v, code, true, f) < 0 ? -1 : visit_go(v, "/tray");
	const int rc = devices_find(v, code, f);
	if (rc == 0 && !strncmp(v->go, "/device/", 8))
		look_put(v, code, false, &ignored);
	return rc;
}

/* --- what is meant --- */

/* Whether tracd knows events about it. reach: on whose word; or NULL. */
static bool is_known(struct visit *v, const char *typed, Trac__LookupScope scope,
		     struct reach *reach)
{
	struct fault ignored;
	struct query k;
	const bool known = query_ask(&k, v->web->c->home, typed, scope, &ignored) == 0
			   && k.view.count > 0;
	if (reach)
		*reach = k.view.reach;
	query_clear(&k);
	return known;
}

/* Whether it is the name or the whole number of a donor. Short names are looked for among all
 * words. */
static bool is_donor(struct visit *v, const char *typed, char donor[TEXT_MAX + 1])
{
	struct fault ignored;
	const int found = donors_typed(v->web->c->home, typed, donor, &ignored);
	return (found > 0 || (found == 0 && strspn(donor, "0123456789") == SIRET_SIZE))
	       && is_known(v, donor, TRAC__LOOKUP_SCOPE__LOOKUP_DONOR, NULL);
}

/* Lists identifiers, each with what bears it. */
static void write_values(struct visit *v, const char *title, const Trac__SearchReply *s)
{
	if (!s->n_value)
		return;
	html(v, "<h2>%s</h2>\n<ul class=\"life\">\n", title);
	for (size_t i = 0; i < s->n_value; i++) {
		struct fault ignored;
		struct query k;
		struct buffer *line = text_new();
		const struct brief b = { .view = &k.view, .french = v->page.french, .out = stdout };
		if (query_ask(&k, v->web->c->home, s->value[i], TRAC__LOOKUP_SCOPE__LOOKUP_DEVICE,
			      &ignored) == 0)
			brief_line(&b, line);
		query_clear(&k);
		html(v, "<li>%s <span class=\"what\">%s</span></li>\n", device_link(s->value[i], ""),
			foreign(text_end(line)));
	}
	html(v, "</ul>\n");
	if (s->more)
		html(v, "<p>%s</p>\n", _("There are more: type more of it."));
}

/* Shows whatever has it as a word, looks like it, begins so or has it inside. reach: on whose word
 * nothing has exactly this name. */
static int find_alike(struct visit *v, const char *typed, const struct reach *reach,
		      struct fault *f)
{
	const char *home = v->web->c->home;
	Trac__Reply *like = search_ask(home, typed, true, NULL, f);
	Trac__Reply *begin = like ? search_ask(home, typed, false, NULL, f) : NULL;
	const int rc = begin ? 0 : -1;
	const size_t found = rc == 0 ? like->search->n_value + begin->search->n_value : 0;
	struct search_inside inside = { 0 }, words = { 0 };
	if (rc == 0 && (!found || search_is_words(typed)))
		search_words(home, typed, &words);
	if (rc == 0 && !found && !words.found.n_value)
		search_inside(home, typed, &inside);
	const bool is_new = is_number(typed) && !words.found.n_value && !inside.found.n_value;
	if (rc == 0 && is_new && (!found || (found == 1 && like->search->n_value))) {
		visit_go(v, "/device/%s", coded(typed));     /* which asks whether it was misread */
	} else if (found == 1 && !words.found.n_value) {
		visit_go(v, "/device/%s", coded(begin->search->value[0]));
	} else if (rc == 0 && v->is_post) {    /* an address that can be shown again */
		visit_go(v, "/devices?q=%s", coded(typed));
	} else if (rc == 0) {
		frame_titled(v, typed);
		write_values(v, _("By maker, model, donor or lot:"), &words.found);
		if (!words.found.n_value)
			frame_note(v, "", found + inside.found.n_value
				? _("Nothing here has exactly this name.")
				: _("Nothing here has this name, or one like it. Type only a part of it, or scan it."));
		struct buffer *text = text_new();
		reach_write(reach, text);
		if (text->used)
			frame_note(v, "", text_end(text));
		write_values(v, _("Did you mean one of these, which look alike?"), like->search);
		write_values(v, _("These begin so:"), begin->search);
		write_values(v, _("These have it in them:"), &inside.found);
		if (is_number(typed))
			html(v, "<p>%s</p>\n", device_link(typed, _("None of them: it is a new device")));
		frame_end(v);
	}
	unpack_free(like);
	unpack_free(begin);
	return rc;
}

int devices_find(struct visit *v, const char *typed, struct fault *f)
{
	char room[CODE_MAX + 1], donor[TEXT_MAX + 1];
	struct reach reach;
	typed = code_serial(typed, room);
	if (is_known(v, typed, TRAC__LOOKUP_SCOPE__LOOKUP_DEVICE, &reach))
		return visit_go(v, "/device/%s", coded(typed));
	if (is_known(v, typed, TRAC__LOOKUP_SCOPE__LOOKUP_LOT, NULL))
		return visit_go(v, "/lots/%s", coded(typed));
	if (is_donor(v, typed, donor))
		return visit_go(v, "/donors/%s", coded(donor));
	if (!strpbrk(typed, "0123456789")) {   /* who is named: what they gave or got */
		frame_titled(v, typed);
		const bool is_person = acts_write(v, typed, false);
		if (is_person && !v->is_post) {
			frame_end(v);
			return 0;
		}
		buffer_reset(&v->out);
		if (is_person)
			return visit_go(v, "/devices?q=%s", coded(typed));
	}
	return find_alike(v, typed, &reach, f);
}

const struct web_page pages_look[] = {
	{ "/look", NULL, WEB_APART, web_look },
	{ "/scan", NULL, WEB_APART, web_look },        /* of released pages */
	{ 0 },
};
