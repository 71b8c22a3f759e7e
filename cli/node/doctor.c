/* trac doctor: prints the checks of this node, and how to fix each problem. */
#include <stdio.h>
#include <string.h>

#include "cli/core/home/home.h"
#include "cli/core/node/doctor.h"
#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/text.h"
#include "cli/terminal/verb.h"
#include "cli/terminal/wrap.h"

/* Width of the column with the name of the check. */
#define NAME_WIDTH 13

/* Prints "ok  home         " followed by text. */
static void print_row(struct context *c, const char *mark, const char *name, const char *text)
{
	char label[4 * (NAME_WIDTH + 5)];
	/* the width in printf() counts bytes, not characters */
	const int bytes = (int)(NAME_WIDTH + strlen(name) - text_width(name, strlen(name)));
	snprintf(label, sizeof label, "%-4s%-*s", mark, bytes, name);
	said_print(c->out, label, text);
}

static int doctor_tell(struct context *c, const struct doctor_line *line, unsigned count,
		       struct fault *f)
{
	const struct doctor_line *first = NULL;
	unsigned bad = 0;
	json_t *list = json_array();
	for (unsigned i = 0; i < count; i++) {
		const struct doctor_line *l = &line[i];
		bad += l->code != FAULT_NONE;
		if (l->code && !first)
			first = l;
		if (c->json)
			json_array_append_new(list, json_pack("{s:s, s:o, s:i, s:s, s:o}", "check",
							      l->name, "good",
							      l->known ? json_boolean(!l->code)
								       : json_null(),
							      "exit", fault_exit(l->code), "says",
							      l->says, "todo", json_text(l->todo)));
		if (c->json || !l->known || (c->quiet && !l->code))
			continue;
		print_row(c, l->code ? "!!" : l->is_notice ? "!" : "ok", _(l->name), l->says);
		if (*l->todo)
			said_print(c->out, "              -> ", l->todo);
	}
	if (!c->json && !c->quiet) {
		char text[512];
		size_t used = (size_t)snprintf(text, sizeof text, "%s", _("could not be checked:"));
		const size_t none = used;
		for (unsigned i = 0; i < count && used < sizeof text; i++) {
			if (!line[i].known)
				used += (size_t)snprintf(text + used, sizeof text - used, "%s %s",
							 used > none ? "," : "", _(line[i].name));
		}
		if (used > none)
			print_row(c, "--", "", text);
	}
	int rc = c->json ? json_print(c->out, json_pack("{s:b, s:O}", "good", !bad, "checks", list),
				      f)
			 : 0;
	json_decref(list);
	if (rc < 0 || !first)
		return rc;
	return fault_set(f, first->code, "%u of %u checks need attention: see the lines marked !!",
			 bad, count);
}

static int run(struct context *c, const struct arguments *a, struct fault *f)
{
	struct doctor_line line[DOCTOR_LINES_MAX];
	(void)a;
	if (c->json)
		lang_english();
	const unsigned count = doctor_ask(c->home, c->french && !c->json, line);
	return doctor_tell(c, line, count, f);
}

const struct verb verb_doctor = {
	.name = "doctor",
	.operands = "",
	.summary = N_("check this node, and explain how to fix each problem"),
	.manual = N_("Checks the data directory, settings, file owners, service, connections, "
		     "clock, hub\n"
		     "cosignatures, disk space and backups. Run it as root, because other users "
		     "cannot check\n"
		     "everything. Each problem is marked !!, and --quiet prints only the problems. "
		     "The exit\n"
		     "code is 0 if there is no problem. Otherwise, the first problem determines "
		     "the exit code.\n\n"
		     "Example:\n"
		     "  sudo trac doctor"),
	.json = "{\"good\": bool, \"checks\": [{\"check\", \"good\": bool or null, \"exit\": N, \"says\",\n"
		" \"todo\": string or null}]}",
	.run = run,
};
