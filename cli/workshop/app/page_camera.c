/*
 * /camera: shows what the camera has read, and puts it on the tray. camera.js posts each code here
 * and replaces the element #seen with that of the answer, so that the camera keeps running.
 */
#include "cli/workshop/app/page_camera.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "cli/workshop/app/device_page.h"
#include "cli/workshop/app/look.h"
#include "cli/workshop/web/barcode.h"
#include "proto/ident/code.h"

#define SEEN_MAX 5
/* No frame may occupy the computer for longer. */
#define DECODE_MAX_S 10

/* The identifiers that were scanned last, the newest first. */
struct seen {
	unsigned count;
	char code[SEEN_MAX][TEXT_MAX + 1];
};

static void seen_add(struct seen *s, const char *code, size_t size)
{
	if (s->count == SEEN_MAX || !size || size > TEXT_MAX)
		return;
	snprintf(s->code[s->count], TEXT_MAX + 1, "%.*s", (int)size, code);
	for (unsigned i = 0; i < s->count; i++) {
		if (!strcmp(s->code[i], s->code[s->count]))
			return;
	}
	s->count++;
}

static const char *badge_of(const struct form *s)
{
	if (s->known.is_new && device_is_ean(s->typed))
		return ui_badge(UI_WARN, "", _("Not a serial number"));
	return device_badges(s, 1);
}

static void write_newest(struct visit *v, const struct form *s, const struct tray *tray)
{
	const struct tray_item *item = tray ? tray_find(tray, s->typed, false) : NULL;
	const bool is_late = item && item->place == TRAY_LATE;
	const bool is_on = item && item->place <= TRAY_SURE;
	html(v, "<section class=\"card next\">\n<header><h2>%s</h2>%s</header>\n",
	     is_on ? _("On the tray") : _("Last scan"), badge_of(s));
	html(v,
	     "<p><strong><a href=\"/device/%s\">%s</a></strong> <small><code>%s</code></small>"
	     "</p>\n",
	     coded(s->typed), device_name(s), foreign(s->typed));
	if (is_late)
		ui_note(v, UI_WARN, "",
			_("Your tray still holds devices that you scanned a while ago. Open the "
			  "tray, and choose whether to add this device to it or to start a new "
			  "tray."));
	html(v, "<div class=\"actions\">");
	if (is_on || is_late) {
		html(v, "<a class=\"button primary\" href=\"/tray\">%s (%u)</a> ",
		     _("Open the tray"), tray_load(tray));
		html(v, "<button type=\"button\" data-drop=\"%s\">%s</button>", foreign(s->typed),
		     _("Remove"));
	} else {
		html(v, "<a class=\"button primary\" href=\"/device/%s\">%s</a>", coded(s->typed),
		     _("Open its page"));
	}
	html(v, "</div>\n");
	ui_card_end(v);
}

static void write_earlier(struct visit *v, const struct selection *a)
{
	ui_card_begin(v, _("Scanned just before"), "");
	html(v, "<ul class=\"rows\">\n");
	for (const struct form *s = a->device + 1; s < a->device + a->count; s++)
		html(v,
		     "<li><p><a href=\"/device/%s\">%s</a> <small><code>%s</code></small>"
		     "</p>%s</li>\n",
		     coded(s->typed), device_name(s), foreign(s->typed), badge_of(s));
	html(v, "</ul>\n");
	ui_card_end(v);
}

static int write_seen(struct visit *v, struct seen *seen, bool is_foreign, struct fault *f)
{
	const struct action_context by = act_by(v);
	struct selection a = { 0 };
	struct trays trays = { 0 };
	char *code[SEEN_MAX];
	html(v, "<div id=\"seen\" class=\"stack\" data-codes=\"");
	for (unsigned i = 0; i < seen->count; i++) {
		code[i] = seen->code[i];
		html(v, "%s&#10;", foreign(code[i]));
	}
	html(v, "\">\n");
	if (is_foreign)
		ui_note(v, UI_WARN, "",
			_("This code does not identify a device. Aim at its label or its serial "
			  "number."));
	int rc = seen->count ? action_select(&a, &by, code, seen->count, f) : 0;
	if (rc == 0 && seen->count)
		rc = trays_open_own(&trays, v->web->c->home, v->who->station, false, f);
	if (rc == 0 && seen->count)
		write_newest(v, a.device, tray_of(&trays, v->who->station));
	ui_note(v, UI_PLAIN, "", _("A scan records nothing."));
	if (rc == 0 && seen->count > 1)
		write_earlier(v, &a);
	html(v, "</div>\n");
	trays_close(&trays);
	if (seen->count)
		selection_clear(&a);
	return rc;
}

/* camera.js shows the note that is named after the error. */
static void write_viewfinder(struct visit *v)
{
	static const char *const problem[][2] = {
		{ "NotAllowedError",
		  N_("The browser is not allowed to use the camera. Allow the camera in the site "
		     "settings, next to the address bar, and try again.") },
		{ "NotFoundError",
		  N_("The browser cannot find a camera. Type the serial number in the field at the "
		     "top of the page.") },
		{ "other",
		  N_("The camera does not start. Close the other applications that use it, "
		     "and try again.") },
	};
	html(v, "<div class=\"stack\">\n<div class=\"camera\" data-form=\"%s\" data-side=\"%d\">",
	     v->who->form, BARCODE_SIDE_MAX);
	html(v,
	     "<video muted playsinline aria-hidden=\"true\"></video>"
	     "<svg viewBox=\"0 0 250 150\" aria-hidden=\"true\">"
	     "<path d=\"M2 28V14Q2 2 14 2h16M220 2h16"
	     "q12 0 12 12v14M248 122v14q0 12-12 12h-16M30 148H14q-12 0-12-12v-14\"/></svg>"
	     "<button type=\"button\"%s"
	     " aria-pressed=\"false\" hidden>%s</button>"
	     "<p>%s</p></div>\n",
	     ICON("lightbulb"), _("Light"), _("Aim at the label or the bar code"));
	for (size_t i = 0; i < sizeof problem / sizeof *problem; i++)
		html(v,
		     "<div class=\"note warn\" role=\"alert\" data-problem=\"%s\" hidden>"
		     "<p>%s</p>%s"
		     "</div>\n",
		     problem[i][0], _(problem[i][1]),
		     ui_link("quiet", "", "/camera", _("Try again")));
	html(v, "</div>\n");
}

static int drop_from_tray(const struct visit *v, const char *code, struct fault *f)
{
	struct trays t;
	int rc = trays_open_own(&t, v->web->c->home, v->who->station, true, f);
	struct tray *mine = rc == 0 ? tray_of(&t, v->who->station) : NULL;
	if (mine) {
		tray_drop(mine, code);
		rc = trays_save(&t, f);
	}
	trays_close(&t);
	return rc;
}

static int show_camera(struct visit *v, struct fault *f)
{
	const char *code = v->is_post ? code_start(visit_arg(v, "code")) : "";
	char plain[TEXT_MAX + 1];
	struct seen seen = { 0 };
	const bool is_device = look_is_device(code) && look_read_code(code, plain);
	if (is_device && !strcmp(visit_arg(v, "mode"), "tray") && look_put_on_tray(v, code, f) < 0)
		return -1;
	if (v->is_post && *visit_arg(v, "drop") && drop_from_tray(v, visit_arg(v, "drop"), f) < 0)
		return -1;
	if (is_device)
		seen_add(&seen, plain, strlen(plain));
	for (const char *at = visit_arg(v, "before"); *at; at += *at != '\0') {
		seen_add(&seen, at, strcspn(at, "\n"));
		at += strcspn(at, "\n");
	}
	frame_begin(v, _("Scan with the camera"));
	html(v, "<h1 class=\"unseen\">%s</h1>\n<div class=\"cols\">\n", _("Scan with the camera"));
	write_viewfinder(v);
	html(v,
	     "<div class=\"stack\">\n<fieldset><legend class=\"unseen\">%s</legend>"
	     "<div class=\"chips\">"
	     "<label><input type=\"radio\" name=\"mode\" value=\"tray\" checked>%s</label>"
	     "<label><input type=\"radio\" name=\"mode\" value=\"look\">%s</label></div>"
	     "</fieldset>\n"
	     "<div aria-live=\"polite\">\n",
	     _("At each scan"), _("Fill the tray"), _("Only view"));
	const int rc = write_seen(v, &seen, *code && !is_device, f);
	html(v, "</div>\n</div>\n</div>\n");
	frame_end(v);
	return rc;
}

/* For browsers without a BarcodeDetector. */
static int decode_frame(struct visit *v, struct fault *f)
{
	alarm(DECODE_MAX_S);
	json_t *found = barcodes_find(v->body, strtoul(visit_arg(v, "width"), NULL, 10),
				      strtoul(visit_arg(v, "height"), NULL, 10), f);
	if (!found)
		return -1;
	char *text = json_dumps(found, JSON_COMPACT);
	snprintf(v->type, sizeof v->type, "application/json");
	write_format(&v->out, "%s", text ? text : "[]");
	free(text);
	json_decref(found);
	return 0;
}

const struct web_page pages_camera[] = {
	{ "/camera/frame", WEB_APART, decode_frame },
	{ "/camera", WEB_APART, show_camera },
	{ 0 },
};
