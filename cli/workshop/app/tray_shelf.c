/* Shows which devices of a shelf have not been scanned onto the tray. */
#include "cli/workshop/app/tray_shelf.h"

#include <string.h>

#include "cli/workshop/app/devices.h"
#include "cli/workshop/app/form.h"
#include "cli/workshop/web/ui.h"
#include "proto/event/keys.h"

#define MISSING_LISTED_MAX 100
/* A longer list is folded, so that the last scan stays on the screen. */
#define MISSING_UNFOLDED_MAX 3

int shelf_count_ask(struct shelf_count *c, const char *home, struct fault *f)
{
	Trac__StockRequest filters = TRAC__STOCK_REQUEST__INIT;
	const struct stock_query q = { .filters = &filters,
				       .most = c->scanned + MISSING_LISTED_MAX };
	filters.shelf = (char *)c->shelf;
	return stock_ask(&c->listed, home, &q, f);
}

static bool is_scanned(const struct selection *scanned, const char *device)
{
	for (unsigned i = 0; i < scanned->count; i++) {
		const struct life *l = form_life(&scanned->device[i]);
		if (l && life_is_meant(l, device))
			return true;
	}
	return false;
}

static void write_missing(struct visit *v, const struct stock *listed,
			  const struct selection *scanned, unsigned missing, bool is_open)
{
	unsigned written = 0;
	html(v, "<details%s><summary>%s</summary>\n<ul>\n", is_open ? " open" : "",
	     ui_text(_("Not scanned yet: %u"), missing));
	for (unsigned i = 0; i < listed->count && written < MISSING_LISTED_MAX; i++) {
		const struct stock_row *row = &listed->row[i];
		const char *device = *row->device ? row->device : row->reference;
		char model[TEXT_MAX + 1];
		if (is_scanned(scanned, device))
			continue;
		model_name(row->brand, row->model, model);
		html(v, "<li><code>%s</code> %s</li>\n", device_link(device, ""), foreign(model));
		written++;
	}
	html(v, "%s</ul></details>\n", written < missing ? "<li>…</li>" : "");
}

void shelf_count_write(struct visit *v, const struct shelf_count *c,
		       const struct selection *scanned, bool is_recorded)
{
	const unsigned total = (unsigned)c->listed.found;
	const unsigned missing = total > c->scanned ? total - c->scanned : 0;
	html(v, "<section class=\"card due\"><p>%s%s", ui_text(_("Shelf %s"), foreign(c->shelf)),
	     _(": "));
	if (total)
		html(v, "<strong>%s</strong>", ui_text(_("%u of %u"), c->scanned, total));
	else
		html(v, "%s", _("no device is recorded there yet"));
	if (total && c->newcomers)
		html(v, _(", plus %u from elsewhere"), c->newcomers);
	html(v, "</p>\n");
	if (total)
		html(v, "<progress max=\"%u\" value=\"%u\" aria-hidden=\"true\"></progress>\n",
		     total, c->scanned);
	if (missing)
		write_missing(v, &c->listed, scanned, missing, missing <= MISSING_UNFOLDED_MAX);
	if (is_recorded) {
		html(v, "<div class=\"actions\">");
		tray_button(v, "stock", "", _("Next shelf"));
		html(v, "</div>\n");
	}
	html(v, "</section>\n");
}

void shelf_write_question(struct visit *v, const char *shelf)
{
	form_about(v, "/tray", " class=\"stack\"", "do", "shelf");
	form_hidden(v, "tray", "1");
	html(v,
	     "<label><span>%s</span> <small>%s</small><input name=\"" ANSWER ANSWER_SHELF
	     "\" autocomplete=\"off\" maxlength=\"30\" value=\"%s\"></label></form>\n",
	     _("Shelf"), _("The tray then shows which of its devices are missing."),
	     foreign(shelf ? shelf : ""));
}
