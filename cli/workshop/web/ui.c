/* The common components of the stylesheet. */
#include "cli/workshop/web/ui.h"

#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include "cli/core/output/clock.h"
#include "cli/core/output/day.h"
#include "cli/core/output/text.h"

const char *ui_text(const char *format, ...)
{
	char *text;
	va_list args;
	va_start(args, format);
	const int size = vasprintf(&text, format, args);
	va_end(args);
	if (size < 0)
		return "";
	struct buffer *out = text_new();
	write_bytes(out, text, (size_t)size);
	free(text);
	return text_end(out);
}

const char *ui_day(int64_t ms, int zone_minutes)
{
	char day[TIME_TEXT];
	return ui_text("%s", day_short(ms, zone_minutes, day));
}

const char *ui_local_day(int64_t ms)
{
	return ui_day(ms, clock_zone(ms));
}

const char *ui_clock(int64_t ms)
{
	struct civil at;
	civil_from_ms(ms, clock_zone(ms), &at);
	return ui_text(_("%d:%02d"), at.hour, at.minute);
}

const char *ui_time(int64_t ms)
{
	return ui_text("%s, %s", ui_local_day(ms), ui_clock(ms));
}

const char *ui_badge(const char *status, const char *icon, const char *text)
{
	struct buffer *out = text_new();
	write_format(out, "<span class=\"badge %s\"%s>%s</span>", status, icon, text);
	return text_end(out);
}

const char *ui_tile(const char *status, const char *icon)
{
	struct buffer *out = text_new();
	write_format(out, "<span class=\"tile %s\"%s></span>", status, icon);
	return text_end(out);
}

const char *ui_link(const char *kind, const char *icon, const char *path, const char *text)
{
	struct buffer *out = text_new();
	write_format(out, "<a class=\"button %s\" href=\"%s\"%s>%s</a>", kind, path, icon, text);
	return text_end(out);
}

void ui_head(struct visit *v, const char *title, const char *line, const char *actions)
{
	html(v, "<header class=\"head\"><div><h1>%s</h1>", title);
	if (*line)
		html(v, "<p>%s</p>", line);
	html(v, "</div>");
	if (*actions)
		html(v, "<div class=\"actions\">%s</div>", actions);
	html(v, "</header>\n");
}

void ui_note(struct visit *v, const char *status, const char *lead, const char *text)
{
	const bool is_alert = strstr(status, UI_WARN) || strstr(status, UI_RISK);
	html(v, "<div class=\"note %s\" role=\"%s\"%s><p>", status, is_alert ? "alert" : "status",
	     *status ? "" : ICON("info-circle"));
	if (*lead)
		html(v, "<b>%s</b> ", lead);
	html(v, "%s</p></div>\n", text);
}

void ui_card_begin(struct visit *v, const char *title, const char *aside)
{
	html(v, "<section class=\"card\">\n<header><h2>%s</h2>%s</header>\n", title, aside);
}

void ui_card_end(struct visit *v)
{
	html(v, "</section>\n");
}

void ui_table_begin(struct visit *v, const char *name, const char *const *column)
{
	html(v, "<div class=\"table\" role=\"region\" aria-label=\"%s\" tabindex=\"0\">", name);
	html(v, "<table>\n<caption class=\"unseen\">%s</caption>\n", name);
	frame_columns(v, column);
}

void ui_table_end(struct visit *v)
{
	html(v, "</tbody></table></div>\n");
}

void ui_fact(struct visit *v, const char *name, const char *value)
{
	html(v, "<div><dt>%s</dt><dd>%s</dd></div>\n", name, value);
}

void ui_empty(struct visit *v, const char *icon, const char *title, const char *text)
{
	html(v, "<div class=\"empty\">%s<p><strong>%s</strong> <small>%s</small></p></div>\n",
	     ui_tile("big", icon), title, text);
}

void ui_row_begin(struct visit *v, const char *tile, const char *path, const char *title,
		  const char *line)
{
	if (path)
		html(v, "<li>%s<p><a href=\"%s\">%s</a>", tile, path, title);
	else
		html(v, "<li>%s<p><strong>%s</strong>", tile, title);
	if (*line)
		html(v, " <small>%s</small>", line);
	html(v, "</p>");
}

void ui_row_end(struct visit *v)
{
	html(v, "</li>\n");
}

void ui_record_begin(struct visit *v, const char *sentence)
{
	html(v, "<div class=\"record\"><p><small>%s</small> %s</p>\n<div class=\"actions\">",
	     _("Will be recorded"), sentence);
}

void ui_record_end(struct visit *v)
{
	html(v, "</div></div>\n");
}

const char *ui_worker(const char *name)
{
	const size_t size = strlen("Station ");
	const char *number = strncmp(name, "Station ", size) ? "" : name + size;
	return *number && !number[strspn(number, "0123456789")] ? ui_text(_("Station %s"), number)
								: name;
}
