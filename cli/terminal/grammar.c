/* Converts the options that all questions share to the options of one command. */
#include "cli/terminal/grammar.h"

#include <string.h>
#include <strings.h>

#include "cli/core/fields/period.h"
#include "cli/core/output/day.h"
#include "cli/core/output/lang.h"
#include "cli/terminal/wrap.h"
#include "proto/event/check.h"

/* The formats of documents. The option, if there is one, selects the format. If it has a value,
 * that is the output file. Text, JSON and the option --csv need no row. */
static const struct document_format {
	const char *command, *format, *option;
} document_formats[] = {
	{ "certificate", "pdf", NULL }, { "certificate", "xlsx", "xlsx" },
	{ "delivery", "pdf", NULL },    { "label", "pdf", NULL },
	{ "label", "svg", "svg" },      { "label", "zpl", "zpl" },
	{ "privacy", "html", NULL },    { "receipt", "pdf", NULL },
	{ "report", "pdf", "pdf" },     { "report", "xlsx", "workbook" },
	{ "show", "bundle", "proof" },  { 0 },
};

/* A file with one of these extensions must get that format, and never plain text. */
static const char *const extensions[] = {
	"json", "csv", "xlsx", "xls", "ods", "pdf", "html", "svg", "zpl", "bundle", NULL,
};

/* --- what a command accepts --- */

static const struct option_row *find_option(const struct verb *v, const char *name)
{
	for (const struct option_row *row = v->option; row && row->name; row++) {
		if (strcmp(row->name, name) == 0)
			return row;
	}
	return NULL;
}

static const struct document_format *find_format(const struct verb *v, const char *format)
{
	for (const struct document_format *d = document_formats; d->command; d++) {
		if (strcmp(d->command, v->name) == 0
		    && (!format || strcasecmp(d->format, format) == 0))
			return d;
	}
	return NULL;
}

/* Returns the name of the command's own option for its output file, or NULL. */
static const char *find_own_output(const struct verb *v)
{
	const struct option_row *pdf = find_option(v, "pdf");
	if (pdf && pdf->letter == 'o')
		return "pdf";
	return find_option(v, "output") ? "output" : NULL;
}

static bool has_letter_o(const struct verb *v)
{
	for (const struct option_row *row = v->option; row && row->name; row++) {
		if (row->letter == 'o')
			return true;
	}
	return false;
}

static bool has_period(const struct verb *v)
{
	return find_option(v, "from") && find_option(v, "to");
}

static bool has_templates(const struct verb *v)
{
	return find_option(v, "as") != NULL;
}

static bool is_question(const struct verb *v)
{
	return v->paged || has_period(v) || find_format(v, NULL);
}

void grammar_list_options(const struct verb *v, struct option_row out[GRAMMAR_OPTIONS_MAX + 1])
{
	const struct {
		bool is_accepted;
		struct option_row row;
	} shared[GRAMMAR_OPTIONS_MAX] = {
		{ has_period(v), { "year", 0, "YYYY", false, N_("only this year") } },
		{ has_period(v), { "month", 0, "YYYY-MM", false, N_("only this month") } },
		{ has_period(v), { "since", 0, "DATE", false, NULL } },
		{ has_period(v), { "until", 0, "DATE", false, NULL } },
		{ has_templates(v), { "csv", 0, NULL, false, NULL } },
		{ true, { "format", 0, "FORMAT", false, is_question(v) ? "" : NULL } },
		{ is_question(v) && !find_own_output(v),
		  { "output", has_letter_o(v) ? 0 : 'o', "FILE", false,
		    N_("write to this file; its extension sets the default format") } },
	};
	for (unsigned i = 0; i < GRAMMAR_OPTIONS_MAX; i++) {
		if (shared[i].is_accepted && !find_option(v, shared[i].row.name))
			*out++ = shared[i].row;
	}
	*out = (struct option_row){ 0 };
}

const char *grammar_list_formats(const struct verb *v, char out[GRAMMAR_FORMATS_SIZE])
{
	if (has_templates(v)) {
		snprintf(out, GRAMMAR_FORMATS_SIZE, "json, csv, xlsx, epcis");
		return out;
	}
	snprintf(out, GRAMMAR_FORMATS_SIZE, "text, json%s", find_option(v, "csv") ? ", csv" : "");
	for (const struct document_format *d = document_formats; d->command; d++) {
		const size_t used = strlen(out);
		if (strcmp(d->command, v->name) == 0)
			snprintf(out + used, GRAMMAR_FORMATS_SIZE - used, ", %s", d->format);
	}
	return out;
}

/* --- conversion --- */

/* Removes an option, and returns its value or NULL. */
static const char *remove_option(struct arguments *a, const char *name)
{
	for (unsigned i = 0; i < a->given_count; i++) {
		const char *value = a->given[i].value;
		if (strcmp(a->given[i].name, name) != 0)
			continue;
		a->given_count--;
		memmove(a->given + i, a->given + i + 1, (a->given_count - i) * sizeof *a->given);
		return value;
	}
	return NULL;
}

/* Adds an option, unless `value` is NULL. */
static int add_option(struct arguments *a, const char *name, const char *value, struct fault *f)
{
	return value ? given_add(a, &(struct option_row){ .name = name }, value, f) : 0;
}

/* Returns the option that an operand such as year=2026 names, or NULL. */
static const char *find_named_option(const struct option_row *row, const char *operand)
{
	const size_t size = strcspn(operand, "=");
	for (; operand[size] && row && row->name; row++) {
		if (row->value && strlen(row->name) == size
		    && strncmp(row->name, operand, size) == 0)
			return row->name;
	}
	return NULL;
}

bool grammar_is_value(const struct verb *v, const char *word)
{
	const char *value;
	struct period p;
	return (has_period(v) && period_parse(word, &p))
	       || (v->find_option && v->find_option(word, &value));
}

/* Returns 1 if the operand is NAME=VALUE, a listed value or a period, and was added as options. */
static int convert_operand(const struct verb *v, struct arguments *a, const char *operand,
			   struct fault *f)
{
	struct option_row shared[GRAMMAR_OPTIONS_MAX + 1];
	struct period p;
	const char *value;
	grammar_list_options(v, shared);
	const char *name = find_named_option(v->option, operand);
	if (!name)
		name = find_named_option(shared, operand);
	if (name)
		return add_option(a, name, strchr(operand, '=') + 1, f) < 0 ? -1 : 1;
	name = v->find_option ? v->find_option(operand, &value) : NULL;
	if (name)
		return add_option(a, name, value, f) < 0 ? -1 : 1;
	if (!has_period(v) || !period_parse(operand, &p))
		return 0;
	return add_option(a, "from", operand, f) < 0 || add_option(a, "to", operand, f) < 0 ? -1
											    : 1;
}

static int convert_operands(const struct verb *v, struct arguments *a, struct fault *f)
{
	if (!has_period(v) && !find_option(v, "year"))
		return 0;
	for (int i = a->count - 1; i >= 0; i--) {
		char *operand = a->operand[i];
		const int converted = convert_operand(v, a, operand, f);
		if (converted < 0)
			return -1;
		if (!converted)
			continue;
		for (int k = i + 1; k < a->count; k++)
			a->operand[k - 1] = a->operand[k];
		a->operand[--a->count] = operand;
	}
	return 0;
}

static int convert_period(struct arguments *a, struct fault *f)
{
	if (add_option(a, "from", remove_option(a, "since"), f) < 0
	    || add_option(a, "to", remove_option(a, "until"), f) < 0)
		return -1;
	struct period_options o = {
		.year = remove_option(a, "year"),
		.month = remove_option(a, "month"),
		.from = remove_option(a, "from"),
		.to = remove_option(a, "to"),
	};
	if (period_resolve(&o, f) || add_option(a, "from", o.from, f) < 0)
		return -1;
	return add_option(a, "to", o.to, f);
}

static const char *format_of_file(const char *path)
{
	const char *dot = path ? strrchr(path, '.') : NULL;
	for (const char *const *extension = extensions; dot && *extension; extension++) {
		if (strcasecmp(dot + 1, *extension) == 0)
			return *extension;
	}
	return NULL;
}

/* Passes the output file to the option that writes the document. */
static int select_document(const struct verb *v, struct arguments *a,
			   const struct document_format *d, const char **output, struct fault *f)
{
	if (!d->option)
		return 0;
	if (!find_option(v, d->option)->value)
		return given(a, d->option) ? 0 : add_option(a, d->option, "", f);
	const char *path = find_own_output(v) ? remove_option(a, find_own_output(v)) : *output;
	*output = NULL;
	if (!path && !given(a, d->option))
		return fault_set(f, FAULT_USAGE, "the format %s needs a file. Add -o FILE.%s",
				 d->format, d->format);
	return add_option(a, d->option, path, f);
}

static int select_format(struct context *c, const struct verb *v, struct arguments *a,
			 const char *format, const char **output, struct fault *f)
{
	char formats[GRAMMAR_FORMATS_SIZE];
	const struct document_format *document = find_format(v, format);
	if (has_templates(v))
		return add_option(a, "as", format, f);
	if (document)
		return select_document(v, a, document, output, f);
	const bool is_json = strcasecmp(format, "json") == 0;
	const bool is_csv = strcasecmp(format, "csv") == 0 && find_option(v, "csv");
	if (!is_json && !is_csv && strcasecmp(format, "text") != 0)
		return fault_set(f, FAULT_USAGE,
				 "trac %s cannot write the format \"%s\". Choose one of: %s",
				 v->name, quote_text(format).text,
				 grammar_list_formats(v, formats));
	if ((c->json && !is_json) || (given(a, "csv") && !is_csv))
		return fault_set(f, FAULT_USAGE,
				 "two formats were given. Keep only one of --format, --json and "
				 "--csv, and a file name that matches it");
	c->json = is_json;
	return is_csv && !given(a, "csv") ? add_option(a, "csv", "", f) : 0;
}

int grammar_apply(struct context *c, const struct verb *v, struct arguments *a,
		  const char **redirect, struct fault *f)
{
	static char day[TIME_TEXT]; /* Like argv, it lasts as long as the process. */
	const char *date = remove_option(a, "date");
	*redirect = NULL;
	if (date && add_option(a, "date", day_resolve(date, day), f) < 0)
		return -1;
	if (convert_operands(v, a, f) < 0 || (has_period(v) && convert_period(a, f) < 0))
		return -1;
	if (has_templates(v) && remove_option(a, "csv") && add_option(a, "format", "csv", f) < 0)
		return -1;
	if (c->json && remove_option(a, "csv"))
		wrap_format(c->err, "%s\n", _("--csv has no effect, because --json was given."));
	if (!find_own_output(v))
		*redirect = remove_option(a, "output");
	const char *format = remove_option(a, "format");
	if (!format)
		format = format_of_file(*redirect);
	return format ? select_format(c, v, a, format, redirect, f) : 0;
}
