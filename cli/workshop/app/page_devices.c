/* The steps that devices wait for, and how pages write what trac show says of devices. */
#include <stdlib.h>
#include <string.h>

#include "cli/core/output/text.h"
#include "cli/workshop/app/devices.h"
#include "cli/workshop/web/listing.h"
#include "proto/history/history.h"

/* --- what they wait for --- */

enum device_step device_step_named(const char *name)
{
	static const char *const step[STEPS] = {
		[STEP_WIPE] = "wipe", [STEP_WORK] = "work", [STEP_REPAIR] = "repair",
		[STEP_READY] = "ready",
	};
	unsigned i = 0;
	while (i < STEPS && strcmp(step[i], name) != 0)
		i++;
	return (enum device_step)i;
}

/* --- the lines of trac show --- */

void answer_end(struct answer_lines *a)
{
	if (a->in_list)
		html(a->visit, "</li>\n</ul>\n");
	if (a->in_alarm)
		html(a->visit, "</div>\n");
	a->in_list = a->in_alarm = false;
}

static void write_element(struct answer_lines *a, const char *name, const char *class,
			  const char *text)
{
	html(a->visit, *class ? "<%s class=\"%s\">" : "<%s>", name, class);
	frame_sentence(a->visit, text);
	html(a->visit, "</%s>\n", name);
}

static void on_say(const struct brief *b, enum ink i, const char *text)
{
	static const char *const class[] = {
		[INK_STRONG] = "open", [INK_ALARM] = "open",    [INK_GOOD] = "good",
		[INK_FAINT] = "faint", [INK_PLAIN] = "capital",
	};
	struct answer_lines *a = b->ctx;
	const bool in_alarm = a->in_alarm && i != INK_ALARM;
	a->in_alarm &= !in_alarm;              /* which stays open */
	answer_end(a);
	if (i == INK_ALARM)
		html(a->visit, "<div class=\"note alarm\">\n");
	a->in_alarm = in_alarm || i == INK_ALARM;
	const bool is_title = !a->titled && !a->in_alarm;
	write_element(a, is_title ? "h1" : "p", is_title ? "" : class[i], text);
	a->titled |= is_title;
}

static void on_heading(const struct brief *b, const char *title)
{
	answer_end(b->ctx);
	if (*title)
		write_element(b->ctx, "h2", "", title);
}

static void on_row(const struct brief *b, const char *day, const char *who, const char *text)
{
	struct answer_lines *a = b->ctx;
	/* the last row stays open for a link */
	html(a->visit, a->in_list ? "</li>\n" : "<ul class=\"life\">\n");
	a->in_list = true;
	html(a->visit, "<li><span class=\"day\">%s</span> ", day);
	if (*who)
		write_element(a, "span", "who", who);
	write_element(a, "span", "what", text);
}

static void on_query(const struct brief *b, const char *query)
{
	struct answer_lines *a = b->ctx;
	html(a->visit, "<p class=\"lead\">%s</p>\n", device_link(query, ""));
}

const struct brief_sink answer_lines = { on_say, on_heading, on_row, on_query };

const struct web_page pages_devices[] = {
	{ .path = "/devices/tray", .where = WEB_APART, .show = devices_put_checked },
	{ .path = "/devices", .where = WEB_APART, .show = devices_show },
	{ "/device", WEB_APART, device_show },
	{ "/same", WEB_APART, web_same },
	{ "/note", WEB_APART, web_note },
	{ 0 },
};
