/* This node: whether it works, what it needs, whom it is linked with; the stick that carries logs
 * from one node to the next; and the end of the work. */
#include "cli/web/web.h"

#include <stdlib.h>
#include <string.h>

#include "cli/home/client.h"
#include "cli/node/doctor.h"
#include "cli/node/sync.h"
#include "cli/output/text.h"
#include "cli/web/tablets.h"
#include "proto/wire/unpack.h"

void node_say(struct visit *v)
{
	struct buffer *said = text_new();
	struct fault f = { 0 };
	if (verb_text(v, (const char *const[]){ "status", "--quiet", NULL }, said, &f) < 0)
		frame_fault(v, &f);
	else
		frame_lines(v, (char *)text_end(said));
}

/* --- a stick that is plugged in --- */

/* A button for each stick, to exchange by it, or to sign for it. */
static void write_buttons(struct visit *v, char folder[][PATH_MAX], unsigned count, bool signs)
{
	for (unsigned i = 0; i < count; i++) {
		html(v, "<button name=\"folder\" value=\"%s\">", foreign(folder[i]));
		html(v, signs ? _("Sign by the stick \"%s\"") : _("Exchange by the stick \"%s\""),
			foreign(strrchr(folder[i], '/') + 1));
		html(v, "</button>\n");
	}
}

void stick_offer(struct visit *v, const char *none)
{
	char folder[STICKS_SHOWN_MAX][PATH_MAX];
	const unsigned count = sticks_find(folder);
	html(v, "<div data-sticks=\"%u\">\n", sticks_count());
	if (count) {
		form_begin(v, "/stick/exchange", "");
		html(v, "<p>%s</p>\n", _("A USB stick is plugged in. It carries what was "
					 "recorded from one node to the next, without a network."));
		write_buttons(v, folder, count, false);
		html(v, "</form>\n");
	} else if (none) {
		html(v, "<p>%s</p>\n", none);
	}
	html(v, "</div>\n");
}

/* Nobody types the name of a node by habit. */
static void ask_sign(struct visit *v)
{
	char folder[STICKS_SHOWN_MAX][PATH_MAX];
	const unsigned count = sticks_find(folder);
	if (!count || !v->who->is_here)
		return;
	html(v, "<h2>%s</h2>\n<p>%s</p>\n", _("Does this workshop have no network?"),
		_("Then a hub answers on the stick, and what waits is signed when it comes back."));
	form_begin(v, "/stick/exchange", "");
	html(v, "<p>%s</p>\n<label>", _(SYNC_QUESTION));
	html(v, _("Type the name of this node, %s, to go on: "), foreign(v->web->member));
	html(v, "<input name=\"node\" required autocomplete=\"off\"></label>\n");
	write_buttons(v, folder, count, true);
	html(v, "</form>\n");
}

static void show_done(struct visit *v, const struct task *t, const json_t *done)
{
	struct sync_told told;
	struct fault f;
	char *text = NULL;
	size_t size = 0;
	(void)t;
	if (sync_read(done, &told) < 0) {
		fault_set(&f, FAULT_BUG, "trac sync printed no JSON: please report it");
		frame_fault(v, &f);
		return;
	}
	FILE *out = open_memstream(&text, &size);
	if (out) {
		sync_say(&told, v->who->french, out);
		fclose(out);
	}
	frame_lines(v, text);
	free(text);
	if (sync_may_ask(&told))
		ask_sign(v);
	frame_note(v, "good", _("All is written: you may take the stick out."));
	html(v, "<p><a href=\"/stick\">%s</a></p>\n", _("Exchange once more"));
}

static int exchange(struct visit *v, struct fault *f)
{
	/* node: typed to confirm that this machine alone runs it; NULL: nobody was asked */
	const char *folder = visit_arg(v, "folder"), *node = fields_value(&v->args, "node");
	const char *const argv[] = { "sync", folder, node ? "--sign" : NULL, "--yes", NULL };
	if (!v->is_post)
		return visit_go(v, "/stick");
	/* two would write one file; who clicked twice sees the first */
	for (unsigned k = 0; k < TASKS_MAX; k++) {
		const struct task *t = v->web->task[k];
		if (t && t->show == show_done && t->state == TASK_RUNS)
			return visit_go(v, "/task/%u", t->id);
	}
	if (!sticks_has(folder))
		return fault_set(f, FAULT_ABSENT, "the stick is no longer there: plug it in again");
	if (node && !v->who->is_here)
		return fault_set(f, FAULT_REFUSED, "this is confirmed at the computer of trac web only: "
				 "open this page there");
	if (node && strcmp(node, v->web->member) != 0)
		return fault_set(f, FAULT_REFUSED, "not confirmed: nothing was changed");
	return task_start(v, N_("USB stick"), argv, "", "/stick", show_done, f);
}

/* /stick, and /stick/count for the script. */
static int show_stick(struct visit *v, struct fault *f)
{
	(void)f;
	if (!strcmp(v->rest, "count")) {
		snprintf(v->type, sizeof v->type, "text/plain");
		write_format(&v->out, "%u", sticks_count());
		return 0;
	}
	frame_titled(v, _("USB stick"));
	stick_offer(v, _("No USB stick is there: plug one in."));
	frame_end(v);
	return 0;
}

/* --- checks, and links --- */

static void table_begin(struct visit *v, const char *title, const char *first, const char *last)
{
	html(v, "<h2>%s</h2>\n<div class=\"rows\"><table>\n", title);
	frame_columns(v, (const char *const[]){ first, N_("How"), last, NULL });
}

static void write_checks(struct visit *v)
{
	struct doctor_line line[DOCTOR_LINES_MAX];
	const char *home = v->web->c->home;
	struct fault silence = { 0 };
	/* Not doctor_ask(), which reads the whole private database. tracd reports damage itself. */
	Trac__Reply *r = client_ask_plain(home, TRAC__REQUEST__BODY_STATUS,
					  TRAC__REPLY__BODY_STATUS, &silence);
	const unsigned count =
		doctor_check(home, v->who->french, r ? r->status : NULL, &silence, line);
	unpack_free(r);
	table_begin(v, _("Checks"), N_("What"), N_("Why, and what to do"));
	for (unsigned i = 0; i < 2 * count; i++) {          /* what needs something comes first */
		const struct doctor_line *l = &line[i % count];
		if ((l->code == FAULT_NONE) != (i >= count))
			continue;
		html(v, "<tr><th scope=\"row\">%s</th><td class=\"%s\">%s</td><td>", _(l->name),
			!l->known ? "faint" : l->code || l->is_notice ? "warn" : "good",
			!l->known ? _("not seen") : l->code ? _("to do") :
			l->is_notice ? _("please note") : _("good"));
		frame_sentence(v, l->known ? l->says : "");
		if (*l->todo) {
			html(v, "<br><strong>");
			frame_sentence(v, l->todo);
			html(v, "</strong>");
		}
		html(v, "</td></tr>\n");
	}
	html(v, "</tbody></table></div>\n");
}

static void write_links(struct visit *v)
{
	struct fault ignored = { 0 };      /* the checks say that tracd does not answer */
	json_t *peers = verb_json(v, (const char *const[]){ "peers", NULL }, &ignored);
	const json_t *dials = json_object_get(peers, "dials"), *dial;
	size_t i;
	if (json_array_size(dials) > 0)
		table_begin(v, _("Other nodes"), N_("Which"), N_("Why"));
	json_array_foreach(dials, i, dial) {
		const char *member = text_in(dial, "member"), *why = text_in(dial, "why");
		const bool linked = json_is_true(json_object_get(dial, "linked"));
		char words[SAID_ROOM];
		html(v, "<tr><th scope=\"row\">%s</th><td class=\"%s\">%s</td><td>%s</td></tr>\n",
			foreign(*member ? member : text_in(dial, "address")), linked ? "good" : "warn",
			linked ? _("linked") : _("not linked"), foreign(*why ? said(why, words) : ""));
	}
	if (json_array_size(dials) > 0)
		html(v, "</tbody></table></div>\n");
	json_decref(peers);
}

/* --- the page, and the end of the work --- */

static void write_others(struct visit *v)
{
	bool any = false;
	for (unsigned i = 0; i < BROWSERS_MAX; i++) {
		const struct browser *p = &v->web->browser[i];
		if (p == v->who || !browser_is_here(p))
			continue;
		if (!any)
			html(v, "<p>%s</p>\n<ul>\n", _("Others work here, and go on:"));
		any = true;
		html(v, "<li>%s%s%s</li>\n", foreign(p->name), *p->name ? ", " : "",
			p->is_here ? _("another browser of this computer") : _("a tablet"));
	}
	if (any)
		html(v, "</ul>\n");
	else
		html(v, "<p>%s</p>\n", _("Nobody else works here now."));
}

static int show_node(struct visit *v, struct fault *f)
{
	(void)f;
	frame_titled(v, _("This node"));
	node_say(v);
	write_checks(v);
	write_links(v);
	html(v, "<h2>%s</h2>\n", _("USB stick"));
	stick_offer(v, _("Without a network, a USB stick carries what was recorded from node to node: plug "
			 "one in."));
	tablets_say(v);
	html(v, "<h2>%s</h2>\n", _("End of work"));
	write_others(v);
	form_begin(v, "/end", "");
	html(v, "<button>%s</button>\n</form>\n", _("Close these pages"));
	frame_end(v);
	return 0;
}

static int show_end(struct visit *v, struct fault *f)
{
	(void)f;
	if (!v->is_post)
		return visit_go(v, "/node");
	v->leaves = true;
	*v->who->cookie = '\0';                /* its menu would lead nowhere */
	frame_begin(v, _("Closed"));
	html(v, "<h1 data-close>%s</h1>\n<p>%s</p>\n", _("Closed"),
		_("You may close this window; tracd goes on."));
	write_others(v);
	frame_end(v);
	return 0;
}

const struct web_page pages_node[] = {
	{ "/node", N_("This node"), WEB_APART, show_node },
	{ "/room", NULL, WEB_HERE, tablets_page },
	{ "/end", NULL, WEB_APART, show_end },
	{ "/stick/exchange", NULL, WEB_HERE, exchange },
	{ "/stick", NULL, WEB_APART, show_stick },
	{ 0 },
};
