/* The documents for a data protection officer. */
#include "cli/core/privacy/privacy.h"

#include <string.h>

#include "cli/core/inventory/inventory.h"
#include "cli/core/output/files.h"
#include "cli/core/output/lang.h"

static const char privacy_incident[] = {
#embed "incident.html" suffix(, 0)
};
static const char privacy_register[] = {
#embed "register.html" suffix(, 0)
};
static const char privacy_agreement[] = {
#embed "agreement.html" suffix(, 0)
};

static const struct paper papers[] = {
	{ "incident", "Que faire si un nom a été enregistré par erreur", privacy_incident },
	{ "register", "Entrée du registre des traitements", privacy_register },
	{ "agreement", "Convention entre autorité, hubs et ateliers", privacy_agreement },
};

const struct paper *paper_at(unsigned i)
{
	return i < sizeof papers / sizeof *papers ? &papers[i] : NULL;
}

const struct paper *paper_named(const char *name)
{
	const struct paper *p;
	for (unsigned i = 0; (p = paper_at(i)); i++) {
		if (!strcmp(p->name, name))
			return p;
	}
	return NULL;
}

int paper_write(const struct paper *p, const char *home, struct buffer *out, struct fault *f)
{
	write_format(out, "<!DOCTYPE html>\n<html lang=\"fr\">\n<head>\n<meta charset=\"utf-8\">\n"
		     "<title>%s</title>\n<style>\n"
		     "body { font: 11pt/1.4 sans-serif; max-width: 48rem; margin: 1rem auto; padding: 0 1rem }\n"
		     "h1 { font-size: 1.5rem } h2 { font-size: 1.15rem; margin-top: 1.5rem }\n"
		     "table { border-collapse: collapse; width: 100%% }\n"
		     "th, td { border: 1px solid #999; padding: .3rem .5rem; text-align: left; "
		     "vertical-align: top }\n"
		     "tr { break-inside: avoid }\n"
		     "mark { background: #ffe58a }\n"
		     ".notice { break-before: page }\n"
		     "</style>\n</head>\n<body>\n", p->title);
	if (paper_fill(p, home, out, f) < 0)
		return -1;
	write_format(out, "</body>\n</html>\n");
	return buffer_check(out, FAULT_WORDS("the document"), f);
}
