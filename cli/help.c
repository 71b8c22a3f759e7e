/* trac help, and --help of every verb, from the table. */
#include <assert.h>
#include <ctype.h>
#include <string.h>

#include "cli/output/lang.h"
#include "cli/output/text.h"
#include "cli/output/wrap.h"
#include "cli/verb.h"

enum group { WORK, DOCUMENTS, PRIVACY, NETWORK, API, MAINTENANCE, AUTHORITY };

static const char *const group_title[] = {
	[WORK] = N_("Daily work:"),
	[DOCUMENTS] = N_("Documents:"),
	[PRIVACY] = N_("Privacy:"),
	[NETWORK] = N_("Network:"),
	[API] = N_("Other programs:"),
	[MAINTENANCE] = N_("Maintenance:"),
	[AUTHORITY] = N_("Authority:"),
};

/* Returns the untranslated title of the group that begins with the i-th command, or NULL if that
 * command continues a group. */
static const char *group_heading(const struct context *c, unsigned i)
{
#define GROUP_OF(name, when, group) group,
	static const enum group group_of[] = { VERBS(GROUP_OF) };
	assert(c->all);
	return i == 0 || group_of[i] != group_of[i - 1] ? group_title[group_of[i]] : NULL;
}

/* What stands for a value in a usage line. */
static const char *const stand_in[] __attribute__((unused)) = {
	N_("ADDRESS"), N_("AFTER"), N_("BEFORE"), N_("BUNDLE"), N_("DAYS"), N_("DIR"), N_("FIELD"),
	N_("FILE"), N_("GROUP"), N_("HASH"), N_("HOST"), N_("INDEX"), N_("INDICATOR"),
	N_("KEYFILE"),
	N_("KEYHEX"), N_("KIND"), N_("LINE"), N_("MEMBER"), N_("MONTHS"), N_("NAME"),
	N_("NETWORK"), N_("PATH"), N_("REASON"), N_("REFERENCE"), N_("REGION"),
	N_("REQUEST"), N_("ROLE"), N_("SECONDS"),
	N_("SERIAL"), N_("STAGE"), N_("TEXT"), N_("TOKEN"), N_("VALUE"), N_("COMMAND"), N_("VKEY"),
	N_("WORD"), N_("YEAR"), N_("YYYY-MM"), N_("LIST"), N_("CURSOR"), N_("KEY"), N_("PLACE"),
};

const char *usage_text(const char *usage, char out[USAGE_ROOM])
{
	struct buffer text;
	char word[32];
	buffer_init(&text, USAGE_ROOM - 1);
	while (*usage) {
		size_t size = strspn(usage, "ABCDEFGHIJKLMNOPQRSTUVWXYZ-");
		size_t other = size ? 0 : strcspn(usage, "ABCDEFGHIJKLMNOPQRSTUVWXYZ");
		snprintf(word, sizeof word, "%.*s", (int)size, usage);
		/* a single letter is a number */
		write_format(&text, "%s%.*s", size > 1 ? _(word) : word, (int)other, usage);
		usage += size + other;
	}
	snprintf(out, USAGE_ROOM, "%s", text_end(&text));
	buffer_clear(&text);
	return out;
}

/* Prints a name and, from the same column in each line, what it means. */
static void print_named(struct context *c, const char *name, unsigned columns, const char *text)
{
	/* a longer name pushes its text to the right */
	unsigned width = (unsigned)text_width(name, strlen(name));
	unsigned gap = width < columns ? columns - width : 0;
	fprintf(c->out, "  %s%*s ", name, (int)gap, "");
	wrap_print(c->out, text, 3 + width + gap, 3 + columns);
}

static void print_verb(struct context *c, const struct verb *v)
{
	print_named(c, v->name, 19, _(v->summary));
}

/* Breaks only the lines that are too long: a manual has its own. */
static void print_lines(struct context *c, const char *text)
{
	char line[1000];
	for (const char *end; *text; text = *end ? end + 1 : end) {
		end = text + strcspn(text, "\n");
		snprintf(line, sizeof line, "%.*s", (int)(end - text), text);
		wrap_print(c->out, line, 0, 0);
	}
}

static void print_rows(struct context *c, const struct option_row *row)
{
	for (; row && row->name; row++) {
		char left[48], value[USAGE_ROOM];
		snprintf(left, sizeof left, "%c%c%s --%s%s%s", row->letter ? '-' : ' ',
			 row->letter ? row->letter : ' ', row->letter ? "," : " ", row->name,
			 row->value ? " " : "", row->value ? usage_text(row->value, value) : "");
		print_named(c, left, 26, _(row->help));
	}
}

/* What is said in words between the shapes of JSON, which are the same in every language. */
static const char *const in_json[] = {
	N_("with "), N_("With --dry-run: "), N_("With "), N_("Without LOT:"),
	N_("at a hub also"), N_(" also "), N_("When nothing is found:"),
	N_("\"said\" is true if the workshop recorded that the device is missing."),
	N_("\"events\" lists at most the first 1,000 events. If an event is refused, \"repeat_with\"\n"
	   "gives the argument to add to the command to record the rest without duplicates."),
	N_("newly generated token"), N_("For several labels:"), N_("even for one label:"),
	N_("the object above"), N_("the requested identifier if the label differs, or null"),
	N_("when only a list is imported:"), N_("for report files:"), N_("for lists and reports:"),
	N_("the templates of \"what\" and \"why\""), N_("the fields of the imported row"),
	N_("0 if --stock was not given"), N_(" or "), N_(" and "),
};

#define JSON_HELP_MAX 16384

static void print_json(struct context *c, const char *text)
{
	struct buffer shape;
	buffer_init(&shape, JSON_HELP_MAX);
	while (*text) {
		const char *words = NULL;
		for (unsigned i = 0; i < sizeof in_json / sizeof *in_json && !words; i++) {
			if (!strncmp(text, in_json[i], strlen(in_json[i])))
				words = in_json[i];
		}
		if (words)
			write_format(&shape, "%s", _(words));
		else
			write_u8(&shape, (uint8_t)*text);
		text += words ? strlen(words) : 1;
	}
	print_lines(c, text_end(&shape));
	buffer_clear(&shape);
}

static void print_exits(struct context *c)
{
	fprintf(c->out, "\n%s\n", _("Exit codes:"));
	for (unsigned i = 0; i < FAULT_COUNT; i++) {
		fprintf(c->out, "  %3d  %s\n", fault_exit((enum fault_code)i),
			_(fault_meaning((enum fault_code)i)));
	}
}

void help_first(struct context *c)
{
	static const struct { const char *command, *what; } row[] = {
		{ "trac web", N_("do all of this in a browser, without typing commands") },
		{ "trac scan", N_("receive, wipe, test and hand out devices with a scanner") },
		{ N_("trac import DIR"), N_("import wipe reports, test reports and device lists") },
		{ N_("trac show DEVICE"), N_("show the history of a device") },
		{ "trac proof --donor SIRET", N_("write the certificate for a donor") },
		{ "trac status", N_("check that this node works and has sent all its events") },
	};
	fprintf(c->out, "%s\n\n", _("What do you want to do?"));
	for (unsigned i = 0; i < sizeof row / sizeof *row; i++)
		print_named(c, _(row[i].command), 26, _(row[i].what));
	fputc('\n', c->out);
}

void help_all(struct context *c)
{
	fprintf(c->out, "%s\n\n%s\n", _("trac records and verifies the history of refurbished "
					"devices."),
		_("usage: trac [OPTIONS] COMMAND ..."));
	const struct verb *v;
	for (unsigned i = 0; (v = c->verbs[i]); i++) {
		const char *heading = group_heading(c, i);
		if (heading)
			fprintf(c->out, "\n%s\n", _(heading));
		print_verb(c, v);
	}
	fprintf(c->out, "\n%s\n", _("Options of every command:"));
	print_rows(c, global_options);
	print_exits(c);
	fprintf(c->out, "\n%s\n", _("For the help of one command, run: trac help COMMAND"));
}

/* Prints the summary of a command as a sentence. */
static void print_summary(struct context *c, const char *summary)
{
	char first[5];
	unsigned size;
	struct buffer text;
	character_at(summary, &size);
	snprintf(first, sizeof first, "%.*s", (int)size, summary);
	buffer_init(&text, strlen(summary) + sizeof ".");
	text_capitals(&text, first);
	write_format(&text, "%s.", summary + size);
	wrap_print(c->out, text_end(&text), 0, 0);
	buffer_clear(&text);
}

void help_verb(struct context *c, const struct verb *v)
{
	char operands[USAGE_ROOM];
	fprintf(c->out, _("usage: trac %s"), v->name);
	fprintf(c->out, "%s%s%s\n\n", v->option ? " [OPTIONS]" : "", *v->operands ? " " : "",
		usage_text(v->operands, operands));
	print_summary(c, _(v->summary));
	if (v->manual) {
		fputc('\n', c->out);
		print_lines(c, _(v->manual));
	}
	if (v->option)
		fprintf(c->out, "\n%s\n", _("Options:"));
	print_rows(c, v->option);
	fprintf(c->out, "\n%s\n", _("Options of every command:"));
	print_rows(c, global_options);
	if (v->json) {
		fprintf(c->out, "\n%s\n", _("With --json:"));
		print_json(c, v->json);
	}
}

/* --- the verbs of the manual page, for `make man` --- */

/* Writes a sentence a line, as mdoc wants it; lines that begin with two spaces are examples. */
static void man_text(FILE *out, const char *text)
{
	bool is_example = false, is_start = true;
	for (; *text; text++) {
		if (is_start && is_example != !strncmp(text, "  ", 2)) {
			is_example = !is_example;
			fputs(is_example ? ".Bd -literal -offset indent\n" : ".Ed\n", out);
		}
		if (is_start && is_example)
			text += 2;
		if (is_start && *text == '\n')
			fputs(".Pp", out);
		const bool ends = strchr(".?:", *text) && text[1] == ' ' && isupper(text[2]);
		fputs(*text == '\\' ? "\\e" : (char[]){ *text, 0 }, out);
		is_start = *text == '\n' || (ends && !is_example);
		if (is_start && ends) {
			fputc('\n', out);
			text++;
		}
	}
	fputs(is_example ? "\n.Ed\n" : "\n", out);
}

static void man_verb(FILE *out, const struct verb *v)
{
	const bool has_options = v->option && v->option->name;
	fprintf(out, *v->operands ? ".It Cm %s Ar \"%s\"\n" : ".It Cm %s\n", v->name, v->operands);
	/* "print the version" becomes a sentence */
	fprintf(out, "%c%s.\n", toupper(*v->summary), v->summary + 1);
	if (v->manual)
		man_text(out, v->manual);
	if (has_options)
		fputs(".Bl -tag -width 4n\n", out);
	for (const struct option_row *row = v->option; row && row->name; row++) {
		fprintf(out, ".It Fl -%s%s%s", row->name, row->value ? " Ar " : "",
			row->value ? row->value : "");
		if (row->letter)
			fprintf(out, " , Fl %c", row->letter);
		fputc('\n', out);
		man_text(out, row->help);
	}
	if (has_options)
		fputs(".El\n", out);
}

/* Writes one subsection for each group. */
static void man_groups(const struct context *c)
{
	for (unsigned i = 0; c->verbs[i]; i++) {
		const char *heading = group_heading(c, i);
		if (heading)
			fprintf(c->out, "%s.Ss Commands: %.*s\n.Bl -tag -width 4n\n", i ? ".El\n" : "",
				(int)strcspn(heading, ":"), heading);
		man_verb(c->out, c->verbs[i]);
	}
	fputs(".El\n", c->out);
}

static int run(struct context *c, const struct arguments *a, struct fault *f)
{
	if (given(a, "man")) {
		man_groups(c);
		return 0;
	}
	if (!a->count) {
		help_all(c);
		return 0;
	}
	int words;
	const struct verb *v = verb_find(c, a->count, a->operand, &words);
	/* "trac help member" lists every verb that begins with "member" */
	bool family = false;
	const struct verb *other;
	for (unsigned i = 0; !v && (other = c->verbs[i]); i++) {
		size_t size = strlen(a->operand[0]);
		if (strncmp(other->name, a->operand[0], size) || other->name[size] != ' ')
			continue;
		print_verb(c, other);
		family = true;
	}
	if (!v && !family) {
		return fault_set(f, FAULT_USAGE, "unknown command \"%s\". Run trac help for the "
						 "list of commands",
				 a->operand[0]);
	}
	if (v && v->explain)
		return v->explain(c, a->count > words ? a->operand[words] : NULL, f);
	if (v)
		help_verb(c, v);
	return 0;
}

static const struct option_row option[] = {
	{ "man", 0, NULL, false, N_("print the help of all commands in the format of the manual "
				    "page") },
	{ 0 },
};

const struct verb verb_help = {
	.name = "help", .operands = "[COMMAND]",
	.summary = N_("list the commands, or explain one of them"),
	.manual = N_("Example:\n  trac help member admit"),
	.option = option, .least = 0, .most = 3, .paged = true, .run = run,
};
