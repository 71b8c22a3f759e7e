/* /tokens: lists, creates and revokes tokens. A phone may only list them. */
#include "cli/workshop/app/page_tokens.h"

#include <string.h>

#include "cli/core/output/clock.h"
#include "cli/core/output/text.h"
#include "cli/workshop/api/token.h"
#include "cli/workshop/api/token_usage.h"
#include "cli/workshop/web/ui.h"
#include "store/private/tokens.h"

/* The kinds of client that the form offers. */
static const struct {
	const char *scopes, *text;
} clients[] = {
	{ "upload", N_("A bench (wipe or test station) that sends its reports") },
	{ "read", N_("A program that reads data but records nothing") },
	{ "read,write", N_("A program that reads data and records events") },
	{ "read,write,documents",
	  N_("An ERP that also makes certificates, delivery notes and labels") },
	{ "read,write,documents,names",
	  N_("An ERP that also reads and erases the names of donors and recipients") },
};

static const char *scopes_text(unsigned scopes)
{
	const char *const text[] = { _("may read"), _("may record"), _("may send reports"),
				     _("may make documents"), _("may read and erase names") };
	struct buffer *out = text_new();
	for (unsigned i = 0; i < sizeof text / sizeof *text; i++) {
		if (scopes & 1u << i)
			write_format(out, "%s%s", out->used ? ", " : "", text[i]);
	}
	return text_end(out);
}

static void write_token(void *ctx, const struct token *t)
{
	struct visit *v = ctx;
	struct buffer *line = text_new();
	write_format(line, "%s · ", scopes_text(t->scopes));
	write_format(line, t->used_ms ? _("last used on %s") : _("never used"),
		     ui_local_day(t->used_ms));
	ui_row_begin(
		v, ui_tile(UI_PLAIN, t->scopes == TOKEN_UPLOAD ? ICON("pc-display") : ICON("plug")),
		NULL, foreign(t->name), text_end(line));
	if (v->who->is_here)
		html(v, "<a class=\"button quiet\" href=\"/tokens?revoke=%s\">%s</a>",
		     coded(t->name), _("Revoke…"));
	ui_row_end(v);
}

static int write_tokens(struct visit *v, struct fault *f)
{
	ui_card_begin(v, _("Who has access"), "");
	const size_t start = v->out.used;
	html(v, "<ul class=\"rows\">\n");
	const size_t first = v->out.used;
	struct private_db *db = private_open(v->web->c->home, PRIVATE_READ, f);
	const int rc = db ? tokens_each(db, write_token, v, f) : -1;
	private_close(db);
	if (v->out.used > first) {
		html(v, "</ul>\n");
	} else {
		v->out.used = start;
		ui_empty(v, ICON("key"),
			 _("No bench (wipe station) or program has access to the "
			   "API"),
			 _("Each bench (wipe station) or program needs its own access token, which "
			   "you can revoke at any time."));
	}
	ui_card_end(v);
	return rc;
}

static void ask_new(struct visit *v, const char *refusal)
{
	const char *chosen = *visit_arg(v, "scope") ? visit_arg(v, "scope") : clients->scopes;
	ui_card_begin(v, _("New token"), "");
	if (refusal)
		ui_note(v, UI_WARN, "", foreign(refusal));
	form_begin(v, "/tokens", " class=\"stack\"");
	html(v,
	     "<label>%s <small>%s</small><input name=\"name\" value=\"%s\" maxlength=\"%d\" "
	     "autocomplete=\"off\" required></label>\n<fieldset><legend>%s</legend>\n",
	     _("Name of the token"), _("such as bench-1 or erp"), foreign(visit_arg(v, "name")),
	     TOKEN_NAME_MAX, _("Who will use it?"));
	for (size_t i = 0; i < sizeof clients / sizeof *clients; i++)
		html(v,
		     "<label class=\"check\">"
		     "<input type=\"radio\" name=\"scope\" value=\"%s\"%s> %s</label>\n",
		     clients[i].scopes, strcmp(clients[i].scopes, chosen) ? "" : " checked",
		     _(clients[i].text));
	html(v,
	     "</fieldset>\n<div class=\"actions\">"
	     "<button class=\"primary\" data-records>%s</button></div>\n</form>\n",
	     _("Create the token"));
	ui_card_end(v);
}

static void ask_revoke(struct visit *v, const char *name)
{
	form_about(v, "/tokens", " class=\"card next\"", "revoke", name);
	html(v, "<h2>");
	html(v, _("Revoke the token of %s?"), foreign(name));
	html(v,
	     "</h2>\n<p>%s</p>\n<div class=\"actions\">"
	     "<button class=\"primary\" data-records>%s</button>"
	     "%s</div>\n</form>\n",
	     _("The token stops working at once. Anything that was sent with it is kept."),
	     _("Revoke the token"), ui_link("quiet", "", "/tokens", _("Close")));
}

/* refusal: why no token was created, or NULL. */
static int write_page(struct visit *v, const char *refusal, struct fault *f)
{
	frame_begin(v, _("Benches and programs"));
	ui_head(v, _("Benches and programs"), _("API tokens"),
		ui_link("", ICON("envelope"), "/inbox", _("Reports from benches")));
	html(v, "<div class=\"cols\">\n");
	const int rc = write_tokens(v, f);
	if (!v->who->is_here)
		ui_note(v, UI_PLAIN, "",
			_("Tokens are created and revoked only at the workshop's computer."));
	else if (*visit_arg(v, "revoke"))
		ask_revoke(v, visit_arg(v, "revoke"));
	else
		ask_new(v, refusal);
	html(v, "</div>\n");
	frame_end(v);
	return rc;
}

static void write_usage(void *ctx, const char *text, const char *lines)
{
	struct visit *v = ctx;
	if (lines)
		html(v, "<div><h3>%s</h3>\n<pre class=\"paste\">%s</pre></div>\n", foreign(text),
		     foreign(lines));
	else
		ui_note(v, UI_WARN, "", foreign(text));
}

/* The secret is only in the answer to this form, which has no address and is not cached. */
static int create(struct visit *v, struct fault *f)
{
	const char *name = visit_arg(v, "name"), *scope = visit_arg(v, "scope");
	unsigned scopes;
	if (token_scopes_parse(scope, &scopes, f) < 0)
		return -1;
	char secret[TOKEN_SECRET_SIZE];
	if (token_create(v->web->c->home, name, scopes, secret, f) < 0)
		return write_page(v, visit_fault(v, f), f);
	frame_begin(v, _("New token"));
	ui_head(v, _("New token"), foreign(name),
		ui_link("", "", "/tokens", _("I have copied the token")));
	html(v,
	     "<section class=\"card next\">\n<h2>%s</h2>\n"
	     "<pre id=\"token\" class=\"paste\">%s</pre>\n"
	     "<p>%s</p>\n</section>\n",
	     _("Copy the token now: it is shown only this once"), secret,
	     _("Keep the token as secret as a password. If you lose it, revoke it and create "
	       "another."));
	ui_card_begin(v, _("Lines to paste"), "");
	token_usage_each(v->web->c->home, secret, scopes, write_usage, v);
	ui_card_end(v);
	frame_end(v);
	return 0;
}

static int show_tokens(struct visit *v, struct fault *f)
{
	const char *revoked = visit_arg(v, "revoke");
	if (!v->is_post)
		return write_page(v, NULL, f);
	if (!v->who->is_here)
		return fault_set(
			f, FAULT_REFUSED,
			"tokens are created and revoked only at the workshop's computer: open "
			"this page there");
	if (!*revoked)
		return create(v, f);
	return token_revoke(v->web->c->home, revoked, f) < 0 ? -1 : visit_go(v, "/tokens");
}

const struct web_page pages_tokens[] = {
	{ "/tokens", WEB_APART, show_tokens },
	{ 0 },
};
