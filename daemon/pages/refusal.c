/* A page for everything that went wrong. */
#include "daemon/pages/assets.h"
#include "daemon/pages/pages.h"

static const char *title_of(const struct page *p, unsigned status)
{
	if (status == 404)
		return say(p, "Page introuvable", "Page not found");
	if (status == 429)
		return say(p, "Trop de demandes", "Too many requests");
	if (status >= 500)
		return say(p, "Indisponible pour le moment", "Not available right now");
	return say(p, "Demande incorrecte", "Invalid request");
}

void page_refusal(const struct page *p, unsigned status, const char *french, const char *english)
{
	char lang[16];
	page_begin(p, title_of(p, status), TAB_NONE);
	html_write(p, "<section class=\"card empty\"><span class=\"tile big\"%s></span>\n"
		   "<h1>%s</h1>\n<p>", status == 429 || status >= 500 ? ICON("hourglass-split") :
		   ICON("signpost-split"), title_of(p, status));
	html_text(p, say(p, french, english));
	html_write(p, "</p>\n");
	if (p->groups & (GROUP_FIGURES | GROUP_DEVICES))
		html_write(p, "<a class=\"button primary\" href=\"%s%s%s\">%s</a>\n", p->root,
			   p->groups & GROUP_FIGURES ? "" : "d/", page_lang(p, lang),
			   p->groups & GROUP_FIGURES ? say(p, "Voir les chiffres", "See the figures") :
			   say(p, "Chercher un appareil", "Look up a device"));
	html_write(p, "</section>\n");
	page_end(p, "");
}
