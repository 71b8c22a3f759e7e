/* trac merge: joins two records of one device, or separates them. */
#include "cli/core/corrections/corrections.h"
#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/text.h"
#include "cli/core/wording/name.h"
#include "cli/terminal/verb.h"
#include "cli/terminal/wrap.h"
#include "proto/base/shell.h"

static int run(struct context *c, const struct arguments *a, struct fault *f)
{
	char first[NAME_TEXT], other[NAME_TEXT];
	struct same s = { .typed = { a->operand[0], a->operand[1] }, .one = !given(a, "not") };
	if (same_record(c->home, &s, f) < 0)
		return -1;
	if (c->json)
		return json_print(c->out,
				  json_pack("{s:o, s:o, s:b}", "a", ident_json(&s.ident[0]), "b",
					    ident_json(&s.ident[1]), "one", (int)s.one),
				  f);
	ident_text(&s.ident[0], c->french, first);
	ident_text(&s.ident[1], c->french, other);
	if (c->quiet)
		return 0;
	const char *one = s.ident[0].value, *two = s.ident[1].value;
	if (s.one)
		wrap_format(c->out, _("%s and %s are now one device. To undo this: %s\n"), first,
			    other, shell_command("trac merge --not %s %s", one, two).text);
	else
		wrap_format(c->out, _("%s and %s are now two devices. To undo this: %s\n"), first,
			    other, shell_command("trac merge %s %s", one, two).text);
	return 0;
}

static const struct option_row option[] = {
	{ "not", 0, NULL, false, N_("separate two devices that are wrongly recorded as one") },
	{ NULL, 0, NULL, false, NULL },
};

const struct verb verb_merge = {
	.name = "merge",
	.alias = "same",
	.operands = "IDENT IDENT",
	.summary = N_("merge two records of the same device"),
	.manual = N_(
		"A device can be recorded twice under two identifiers that are both right, such as a\n"
		"label and a serial number. This command makes their events count for one device.\n"
		"For a mistyped serial number, use trac edit, which frees the wrong one.\n\n"
		"Example:\n"
		"  trac merge 5CD1234XYZ MUR-0231"),
	.json = "{\"a\": identifier, \"b\": identifier, \"one\": bool}",
	.option = option,
	.least = 2,
	.most = 2,
	.run = run,
};
