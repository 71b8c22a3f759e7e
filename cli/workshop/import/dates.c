/* The answer comes from --date-order, from an earlier import of the same kind of file, or from the
 * person at the terminal, in that order. Answers are saved in the private database. */
#include "cli/workshop/import/dates.h"

#include <string.h>
#include <unistd.h>

#include "cli/core/contacts/contacts.h"
#include "cli/core/output/json.h"
#include "cli/core/output/messages.h"
#include "cli/core/output/text.h"
#include "cli/workshop/import/dialogue.h"

#define SOURCE_KEY_SIZE 17

static const char *const words[] = {
	[DATES_DAY_FIRST] = "day-first",
	[DATES_MONTH_FIRST] = "month-first",
};

static enum date_order parse_word(const char *text)
{
	if (strcmp(text, words[DATES_DAY_FIRST]) == 0)
		return DATES_DAY_FIRST;
	return strcmp(text, words[DATES_MONTH_FIRST]) == 0 ? DATES_MONTH_FIRST : DATES_UNDECIDED;
}

int dates_parse_option(const char *value, enum date_order *out, struct fault *f)
{
	*out = value ? parse_word(value) : DATES_UNDECIDED;
	if (value && !*out)
		return fault_set(f, FAULT_USAGE, "--date-order must be day-first or month-first");
	return 0;
}

/* source: what files with the same order have in common, such as their titles. */
static void hash_source(struct span source, char key[SOURCE_KEY_SIZE])
{
	struct hash h;
	hash_bytes(source.data, source.size, &h);
	hex_write(key, h.b, SOURCE_KEY_SIZE / 2);
}

static enum date_order recall_order(const char *home, const char *key)
{
	struct buffer word;
	struct fault ignored; /* an answer that cannot be read is asked for again */
	buffer_init(&word, ANSWER_MAX);
	answer_recall(home, SAVED_DATES, key, &word, &ignored);
	const enum date_order order = parse_word(text_end(&word));
	buffer_clear(&word);
	return order;
}

static enum date_order ask_person(const char *home, const char *file, const char *example)
{
	struct map answers = { 0 };
	json_t *question = lists_date_question(example);
	/* A report can be recorded in part without the answer. */
	json_object_set_new(question, "state", json_string("offered"));
	json_object_set_new(question, "examples", json_path(file));
	dialogue_ask(home, question, &answers, &(struct fault){ 0 });
	const char *word = fields_value(&answers.settings, MAP_DATE_ORDER);
	const enum date_order order = parse_word(word ? word : "");
	map_clear(&answers);
	json_decref(question);
	return order;
}

static enum date_order get_answer(struct import *i, const char *file, struct span source,
				  const char *example)
{
	const struct import_caller *c = i->c;
	char key[SOURCE_KEY_SIZE];
	struct fault ignored; /* an answer that cannot be stored is asked for again */
	hash_source(source, key);
	const enum date_order before = recall_order(c->home, key);
	enum date_order order = i->dates ? i->dates : before;
	if (order && !i->dates && !i->dates_told)
		observer_explain(_("%s: dates are read with --date-order %s, as answered before\n"),
				 safe(file), words[order]);
	if (!order && !i->dates_unknown && observer_can_ask()) {
		order = ask_person(c->home, file, example);
		i->dates_unknown = !order;
		/* A dry run stores nothing, so it keeps the answer in memory. */
		if (i->dry)
			i->dates = order;
	}
	if (!*i->ambiguous || (!order && i->ambiguous_read)) {
		found_text(i->ambiguous, example, strlen(example));
		i->ambiguous_read = words[order];
	}
	i->dates_told |= order != DATES_UNDECIDED;
	if (order && order != before && !i->dry)
		answer_save(c->home, SAVED_DATES, key, words[order], &ignored);
	return order;
}

int dates_decide_list(struct import *i, const char *path, struct list *l, struct fault *f)
{
	const char *example = list_order_dates(l, DATES_UNDECIDED);
	enum date_order order = i->dates;
	if (example) {
		struct buffer titles;
		buffer_init(&titles, CSV_ROW_MAX);
		for (unsigned k = 0; k < l->columns; k++)
			write_format(&titles, "%s\n", l->column[k].title);
		order = get_answer(i, path, (struct span){ titles.data, titles.used }, example);
		buffer_clear(&titles);
	}
	if (example && !order)
		return fault_set(f, FAULT_INPUT, MESSAGE_AMBIGUOUS_DATES, example);
	list_order_dates(l, order);
	return 0;
}

int import_order_dates(const char *home, enum date_order answer, bool is_dry_run, const char *path,
		       struct list *l, bool *is_ambiguous, struct fault *f)
{
	struct import i = { .c = &(struct import_caller){ .home = home },
			    .dates = answer,
			    .dry = is_dry_run };
	const int rc = dates_decide_list(&i, path, l, f);
	*is_ambiguous = *i.ambiguous;
	return rc;
}

enum date_order dates_decide_table(struct import *i, const struct import_file *file,
				   enum report_format format, struct span text)
{
	char example[FOUND_TEXT] = "";
	if (format != REPORT_BLANCCO_CSV)
		return DATES_UNDECIDED;
	blancco_date_order(text, DATES_UNDECIDED, example);
	if (!*example)
		return i->dates;
	return get_answer(i, file->path, blancco_find_header(text), example);
}

static void resolve_time(struct import *i, const struct import_file *file, struct found_time *t)
{
	const char *tool = report_name(file->format);
	const struct span source = { (const uint8_t *)tool, strlen(tool) };
	if (t->is_ambiguous)
		*t = found_when_ordered(t->unread, get_answer(i, file->path, source, t->unread));
}

void dates_decide_report(struct import *i, struct import_file *file)
{
	struct report *r = &file->found;
	if (file->format == REPORT_BLANCCO_CSV)
		return;
	resolve_time(i, file, &r->began);
	resolve_time(i, file, &r->time);
	for (unsigned k = 0; k < r->wipe_count; k++) {
		resolve_time(i, file, &r->wipe[k].began);
		resolve_time(i, file, &r->wipe[k].ended);
	}
}
