/* What pages are written with: escaping, forms, notes and errors. */
#include "cli/workshop/web/web.h"

#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include "cli/core/output/text.h"
#include "cli/workshop/web/ui.h"

const char *visit_arg(const struct visit *v, const char *name)
{
	return fields_text(&v->args, name);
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

/* The texts of the current request, the newest first. A process writes one page at a time. */
static struct request_text {
	struct buffer buffer;
	struct request_text *next;
} *request_texts;

struct buffer *text_new(void)
{
	struct request_text *text = malloc(sizeof *text);
	buffer_init(&text->buffer, WEB_PAGE_MAX);
	text->next = request_texts;
	request_texts = text;
	return &text->buffer;
}

void text_free_all(void)
{
	while (request_texts) {
		struct request_text *text = request_texts;
		request_texts = text->next;
		buffer_clear(&text->buffer);
		free(text);
	}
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

void frame_count_text(struct visit *v, uint64_t count, const char *text)
{
	char n[NUMBER_TEXT], bold[NUMBER_TEXT + sizeof "<strong></strong>"];
	snprintf(bold, sizeof bold, "<strong>%s</strong>", number_text(count, v->who->french, n));
	html(v, text, bold);
}

void frame_count(struct visit *v, uint64_t count, const char *text)
{
	html(v, "<p class=\"total\">");
	frame_count_text(v, count, text);
	html(v, "</p>\n");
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
	ui_note(v, strcmp(level, "good") ? level : UI_OK, "", foreign(text));
}

void frame_admin(struct visit *v, const char *details)
{
	html(v, "<details class=\"admin\"><summary>%s</summary>\n<pre>%s</pre>\n</details>\n",
		_("Details for the administrator"), foreign(details));
}

void frame_fault(struct visit *v, const struct fault *f)
{
	const bool is_away = f->code == FAULT_UNAVAILABLE || f->code == FAULT_BUSY;
	const bool is_system = f->code == FAULT_IO || f->code == FAULT_FULL || f->code == FAULT_BUG
			       || f->code == FAULT_CONFIG || f->code == FAULT_PROTOCOL;
	/* what shows, or records once however often it is sent, is sent again (show.js) */
	const bool is_again = is_away && (!v->is_post || !strcmp(v->path, "/look")
					  || !strcmp(v->path, "/act"));
	const char *ask = _("If the problem continues, contact the administrator of this "
			    "computer.");
	char text[FAULT_TEXT_MAX];
	if (!is_again) {
		frame_note(v, UI_WARN, visit_fault(v, f));
		if (is_system || is_away)
			html(v, "<p>%s</p>\n", ask);
		return;
	}
	html(v, "<div class=\"card\" data-again>\n");
	ui_note(v, UI_WARN, f->code == FAULT_BUSY ? _("The workshop's program is busy.")
		: _("The workshop's program does not answer."),
		_("This page will continue automatically as soon as possible."));
	html(v, "<progress aria-label=\"%s\"></progress>\n<p>%s</p>\n", _("Progress"), ask);
	frame_admin(v, lang_fault(f, text));
	html(v, "</div>\n");
}

/* --- what verbs say --- */

void frame_sentence(struct visit *v, const char *text)
{
	html_text(&v->page, text);
}

void frame_lines(struct visit *v, char *text)
{
	for (const char *line; (line = strsep(&text, "\n"));) {
		if (*line)
			html(v, "<p>%s</p>\n", foreign(line));
	}
}
