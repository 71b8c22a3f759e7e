/* trac privacy: papers for a data-protection officer. */
#include "cli/core/privacy/privacy.h"

#include <string.h>

#include "cli/core/inventory/inventory.h"
#include "cli/core/output/files.h"
#include "cli/core/output/lang.h"
#include "cli/terminal/verb.h"
#include "cli/terminal/wrap.h"

extern const char privacy_incident[], privacy_register[], privacy_agreement[];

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
	return out->failed ? fault_set(f, FAULT_FULL, "not enough memory for the document") : 0;
}

static int print_list(struct context *c)
{
	const struct paper *p;
	char text[SAID_ROOM];
	struct exposure e;
	struct fault ignored;                  /* the list needs no tracd */
	for (unsigned i = 0; (p = paper_at(i)); i++)
		fprintf(c->out, "%-10s %s\n", p->name, p->title);
	if (exposure_ask(c->home, &e, &ignored) == 0 && !exposure_is_none(&e))
		wrap_format(c->out, "\n%s %s\n", exposure_text(&e, text), exposure_advice(&e));
	return 0;
}

static int run(struct context *c, const struct arguments *a, struct fault *f)
{
	const struct paper *p = a->count ? paper_named(a->operand[0]) : NULL;
	const char *path = given(a, "output");
	struct buffer page;
	if (!a->count)
		return print_list(c);
	if (!p)
		return fault_set(f, FAULT_USAGE, "there is no document \"%s\". Choose incident, "
						 "register or agreement", a->operand[0]);
	buffer_init(&page, PAPER_BYTES_MAX);
	int rc = paper_write(p, c->home, &page, f);
	if (rc == 0 && path)
		rc = file_write(path, (struct span){ page.data, page.used }, 0644, FILE_REPLACE, f);
	else if (rc == 0)
		fwrite(page.data, 1, page.used, c->out);
	buffer_clear(&page);
	return rc;
}

static const struct option_row option[] = {
	{ "output", 'o', "FILE", false, N_("write the document to this file") },
	{ NULL, 0, NULL, false, NULL },
};

const struct verb verb_privacy = {
	.name = "privacy", .operands = "[incident|register|agreement]",
	.summary = N_("write the documents that a data protection officer needs"),
	.manual = N_("Writes one of these data protection documents:\n"
		     "  incident   what to do when a person's name was recorded in an event\n"
		     "  register   the entry for the record of processing activities (GDPR, "
		     "article 30)\n"
		     "  agreement  the agreement between the authority, hubs and workshops, with "
		     "notices\n"
		     "             for donors and beneficiaries\n"
		     "The documents are in French, as HTML for a browser or a word processor. "
		     "Passages that\n"
		     "you must decide on are highlighted. To answer a person who asks what data "
		     "you hold\n"
		     "about them, run trac privacy person.\n\n"
		     "Example:\n"
		     "  trac privacy register -o register.html"),
	.option = option, .most = 1, .run = run,
};
