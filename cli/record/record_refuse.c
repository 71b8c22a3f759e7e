/* Describes the problems of an event, and writes the command with a placeholder for each. */
#include "cli/record/record_refuse.h"

#include <stdlib.h>
#include <string.h>

#include "cli/core/home/home.h"
#include "cli/core/output/text.h"
#include "cli/core/wording/example.h"
#include "cli/record/explain.h"
#include "cli/record/typed_action.h"
#include "cli/terminal/wrap.h"
#include "proto/base/shell.h"

#define DETAILS_MAX 32768

static const char *name_of(const struct context *c, const struct problem *p,
			   char out[FIELD_NAME_SIZE])
{
	const char *field = p->is_missing && *p->example && strcmp(p->field, PROBLEM_DEVICE) != 0
				    ? p->example_field
				    : p->field;
	if (!strcmp(field, PROBLEM_DEVICE))
		return _("DEVICE");
	return c->french ? field_name_french(field, out) : field;
}

static void write_workshops(const struct form *form, struct buffer *out)
{
	enum { LISTED_MAX = 8 };
	unsigned i = 0;
	for (const struct member *m; i < LISTED_MAX && (m = form_member_at(form, i)); i++)
		write_format(out, "%s%s", i ? ", " : "", m->name);
	if (form_member_at(form, i))
		write_format(out, "%s", _(", or another that trac members lists"));
}

static void write_reason(const struct context *c, const struct form *form, const struct problem *p,
			 struct buffer *out)
{
	char text[ACCEPTED_SIZE];
	const struct kind *kind = form->kind;
	if (!strcmp(p->field, ANSWER_OLD_DESTINATION))
		kind = kind_by_tag(TRAC__EVENT__BODY_MEDIUM_REMOVED);
	if (p->is_missing && !strcmp(p->field, "price_cents"))
		write_format(out, "%s", _("an amount in euros"));
	else if (p->is_missing && form->kind->tag == TRAC__EVENT__BODY_TRANSFER_SENT
		 && !strcmp(p->field, "recipient") && form_member_at(form, 0))
		write_workshops(form, out);
	else if (p->is_missing && !strcmp(p->field, "mode")
		 && field_accepted(kind, p->field, c->french, text))
		write_format(out, _("%s; or use the action given, sold or lent"), text);
	else if (p->is_missing && field_accepted(kind, p->field, c->french, text))
		write_format(out, "%s", text);
	else
		write_format(out, "%s", safe_sentence(lang_fault(&p->why, text)));
}

static void write_problems(const struct context *c, const struct form *form,
			   const struct problems *all, struct buffer *out)
{
	char room[FIELD_NAME_SIZE];
	size_t columns = 0;
	for (const struct problem *p = all->at; p < all->at + all->count; p++) {
		const char *name = safe(name_of(c, p, room));
		const size_t width = text_width(name, strlen(name));
		columns = width > columns ? width : columns;
	}
	for (const struct problem *p = all->at; p < all->at + all->count; p++) {
		const char *name = safe(name_of(c, p, room));
		const int gap = (int)(columns - text_width(name, strlen(name)));
		write_format(out, "  %s%*s  ", name, gap, "");
		write_reason(c, form, p, out);
		if (*p->suggestion)
			write_format(out, _(". Did you mean \"%s\"?"), p->suggestion);
		write_u8(out, '\n');
	}
}

/* --- the command to complete --- */

static void write_word(struct buffer *out, const char *word)
{
	write_format(out, " %s", shell_command("%s", word).text);
}

static void write_field(const struct context *c, const struct problem *p, struct buffer *out)
{
	char room[FIELD_NAME_SIZE], placeholder[FIELD_NAME_SIZE];
	const char *name = c->french ? field_name_french(p->example_field, room) : p->example_field;
	const char *value = p->has_typed_value ? p->example
					       : statement_placeholder(name, placeholder);
	write_format(out, " %s", shell_command("%s=%s", name, value).text);
}

/* False if the command would have to omit a field that the user typed. */
static bool has_command(const struct problems *all)
{
	for (unsigned i = 0; i < all->count; i++) {
		if (all->at[i].is_unknown)
			return false;
	}
	return all->is_example_valid;
}

static bool has_placeholder(const struct problems *all)
{
	for (unsigned i = 0; i < all->count; i++) {
		if (!all->at[i].has_typed_value)
			return true;
	}
	return false;
}

/* Returns true if the operand gives a field that is invalid. */
static bool is_invalid(const struct action *s, const struct problems *all, char *operand)
{
	struct action one = {};
	bool is_found = false;
	action_read_words(&one, s->kind->name, &operand, 1, &(struct fault){ 0 });
	for (unsigned i = 0; i < all->count; i++)
		is_found |= !all->at[i].is_missing && fields_value(&one.fields, all->at[i].field);
	action_clear(&one);
	return is_found;
}

static void write_options(const struct arguments *a, struct buffer *out)
{
	for (unsigned i = 0; i < a->given_count; i++) {
		if (!strcmp(a->given[i].name, "kind"))
			continue;
		write_format(out, " --%s", a->given[i].name);
		if (*a->given[i].value)
			write_word(out, a->given[i].value);
	}
}

static void write_start(const struct context *c, const struct action *s, struct buffer *out)
{
	const char *home = getenv("TRAC_HOME");
	write_format(out, "  trac");
	if (home && *home ? strcmp(c->home, home) != 0 : !home_is_service(c->home)) {
		write_format(out, " --home");
		write_word(out, c->home);
	}
	write_format(out, " record");
	write_word(out, s->word);
}

static void write_command(const struct context *c, const struct arguments *a,
			  const struct action *s, const struct problems *all, struct buffer *out)
{
	write_format(out, "%s\n",
		     has_placeholder(all) ? _("Replace the words in capitals, and run:")
					  : _("If you meant that, run:"));
	write_start(c, s, out);
	for (int i = 0; i < a->count; i++) {
		if (!is_invalid(s, all, a->operand[i]))
			write_word(out, a->operand[i]);
	}
	for (const struct problem *p = all->at; p < all->at + all->count; p++)
		write_field(c, p, out);
	write_options(a, out);
	write_u8(out, '\n');
}

void record_write_confirmed(const struct typed_action *t, const char *codes, struct buffer *out)
{
	const struct arguments *a = t->arguments;
	write_start(t->context, &t->action, out);
	for (int i = 0; i < a->count; i++) {
		if (strncmp(a->operand[i], FIELD_CONFIRM "=", strlen(FIELD_CONFIRM "=")) != 0)
			write_word(out, a->operand[i]);
	}
	write_format(out, " %s=%s", FIELD_CONFIRM, codes);
	write_options(a, out);
	write_u8(out, '\n');
}

/* --- the error --- */

static void set_summary(const struct context *c, const struct action *s, const struct problems *all,
			struct fault *f)
{
	char room[FIELD_NAME_SIZE];
	struct buffer names;
	buffer_init(&names, FAULT_TEXT_MAX / 2);
	for (const struct problem *p = all->at; p < all->at + all->count; p++) {
		if (*p->field)
			write_format(&names, "%s%s", names.used ? ", " : "",
				     c->json ? p->field : name_of(c, p, room));
	}
	if (c->json)
		fault_prefix(f, "missing or invalid fields (%s)", text_end(&names));
	else if (all->missing < all->count)
		fault_set(f, FAULT_INPUT, "\"%s\" has missing or invalid fields (%s)", s->word,
			  text_end(&names));
	else if (all->count > 1)
		fault_set(f, FAULT_INPUT, "\"%s\" needs %u more fields", s->word, all->count);
	else
		fault_set(f, FAULT_INPUT, "\"%s\" needs one more field", s->word);
	buffer_clear(&names);
}

int record_refuse(struct context *c, const struct arguments *a, const struct action *s,
		  const struct form *form, const struct problems *problems, struct fault *f)
{
	const struct problem *first = problems->at;
	struct buffer details;
	buffer_init(&details, DETAILS_MAX);
	*f = first->why;
	if (problems->count > 1 || (problems->missing && !c->json)) {
		set_summary(c, s, problems, f);
		write_problems(c, form, problems, &details);
	} else if (*first->suggestion) {
		write_format(&details, _("Did you mean \"%s\"?\n"), first->suggestion);
	}
	if (has_command(problems))
		write_command(c, a, s, problems, &details);
	c->details = strdup(text_end(&details));
	buffer_clear(&details);
	return -1;
}
