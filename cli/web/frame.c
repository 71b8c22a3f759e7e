/* What pages are written with: escaping, forms, notes and errors. */
#include "cli/web/web.h"

#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include "cli/output/text.h"
#include "cli/web/advice.h"
#include "cli/web/ui.h"

const char *visit_arg(const struct visit *v, const char *name)
{
	const char *value = fields_value(&v->args, name);
	return value ? value : "";
}

int visit_go(struct visit *v, const char *fmt, ...)
{
	va_list args;
	va_start(args, fmt);
	vsnprintf(v->go, sizeof v->go, fmt, args);
	va_end(args);
	return 0;
}

/* --- texts of others --- */

struct buffer *text_new(void)
{
	static struct buffer ring[64];
	static unsigned turn;
	struct buffer *out = &ring[turn++ % 64];
	buffer_clear(out);
	buffer_init(out, WEB_PAGE_MAX);
	return out;
}

const char *foreign(const char *text)
{
	struct buffer *out = text_new();
	html_text(&(struct page){ .out = out }, text);
	return text_end(out);
}

const char *coded(const char *text)
{
	struct buffer *out = text_new();
	text_url(out, text);
	return text_end(out);
}

const char *device_link(const char *ident, const char *text)
{
	struct buffer *out = text_new();
	write_format(out, "<a href=\"/device/%s\">%s</a>", coded(ident),
		     foreign(*text ? text : ident));
	return text_end(out);
}

/* --- tables, forms and notes --- */

void frame_columns(struct visit *v, const char *const *title)
{
	html(v, "<thead><tr>");
	for (; *title; title++)
		html(v, "<th scope=\"col\">%s</th>", _(*title));
	html(v, "</tr></thead>\n<tbody>\n");
}

void frame_count(struct visit *v, uint64_t count, const char *text)
{
	char n[NUMBER_TEXT];
	html(v, "<p><span class=\"big\">%s</span> %s</p>\n", number_text(count, v->who->french, n),
		text);
}

void form_begin(struct visit *v, const char *path, const char *more)
{
	html(v, "<form method=\"post\" action=\"%s\"%s>\n", path, more);
	form_hidden(v, "form", v->who->form);
}

void form_about(struct visit *v, const char *path, const char *more, const char *name,
		const char *value)
{
	form_begin(v, path, more);
	form_hidden(v, name, value);
}

void form_hidden(struct visit *v, const char *name, const char *value)
{
	html(v, "<input type=\"hidden\" name=\"%s\" value=\"%s\">\n", name, foreign(value));
}

void form_check(struct visit *v, const char *name, const char *label)
{
	html(v, "<label class=\"check\"><input type=\"checkbox\" name=\"%s\" value=\"1\"> %s"
		"</label>\n", name, label);
}

void frame_note(struct visit *v, const char *level, const char *text)
{
	html(v, "<div class=\"note %s\" role=\"%s\"%s><p>", strcmp(level, "good") ? level : UI_OK,
		!strcmp(level, UI_WARN) ? "alert" : "status", *level ? "" : ICON("info-circle"));
	frame_sentence(v, text);
	html(v, "</p></div>\n");
}

void frame_fault(struct visit *v, const struct fault *f)
{
	const bool is_away = f->code == FAULT_UNAVAILABLE || f->code == FAULT_BUSY;
	/* what shows, or records once however often it is sent, is sent again (show.js) */
	const bool is_again = is_away && (!v->is_post || !strcmp(v->path, "/look")
					  || !strcmp(v->path, "/act"));
	html(v, "<div class=\"stack\"%s>", is_again ? " data-again" : "");
	frame_note(v, "warn", visit_fault(v, f));
	if (is_again)
		html(v, "<p>%s</p>\n", _("This page goes on by itself as soon as it can."));
	html(v, "</div>\n");
}

/* --- what verbs say --- */

void frame_sentence(struct visit *v, const char *text)
{
	struct advice a;
	bool has_asked = false;
	for (; advice_find(v->web->c->verbs, text, &a); text = a.rest) {
		while (!a.path && has_asked && a.kept && strchr(" :;(", text[a.kept - 1]))
			a.kept--;
		char *before = strndup(text, a.kept);
		html_text(&v->page, before ? before : "");
		free(before);
		if (a.path)
			html(v, "<a href=\"%s\">%s</a>", a.path, _(a.name));
		else if (!has_asked)
			html(v, "%s%s", a.kept && text[a.kept - 1] != '(' ? " " : "",
				_("ask whoever looks after this computer"));
		has_asked |= !a.path;
	}
	html_text(&v->page, text);
}

void frame_lines(struct visit *v, char *text)
{
	char *line;
	while ((line = strsep(&text, "\n")) != NULL) {
		const bool needs = !strncmp(line, "! ", 2);
		if (!*line)
			continue;
		html(v, needs ? "<div class=\"note warn\"><p>" : "<p>");
		frame_sentence(v, line + (needs ? 2 : 0));
		html(v, needs ? "</p></div>\n" : "</p>\n");
	}
}
