/* Prints a table with the verdict of each number that trac show was given. */
#include "cli/commands/show_many.h"

#include <stdlib.h>
#include <string.h>

#include "cli/core/output/files.h"
#include "cli/core/output/json.h"
#include "cli/core/output/text.h"
#include "cli/core/wording/name.h"
#include "cli/core/wording/sentences.h"
#include "cli/terminal/rows.h"
#include "cli/terminal/wrap.h"
#include "proto/base/bytes.h"
#include "proto/device/device.h"
#include "proto/verdict/verdict.h"

#define NUMBERS_MAX 100000
#define INPUT_MAX (16 << 20)

struct listing {
	struct rows rows;
	unsigned unknown;
	bool is_incomplete;
	struct buffer gaps; /* the sentences of the first incomplete answer */
};

/* Appends the verdict for people, and returns its key. */
static const char *write_verdict(const struct number_verdict *n, bool french, struct buffer *out)
{
	const bool is_elsewhere = data_is_gone(n->data) && !data_is_gone(n->donor_data);
	const bool is_screen = n->device && n->device->type == TRAC__DEVICE_TYPE__SCREEN;
	if (!n->matches) {
		write_format(out, "%s", _("NOT FOUND"));
		return "not_found";
	}
	if (n->matches > 1) {
		write_format(out, _("%u devices have this number"), n->matches);
		return "ambiguous";
	}
	if (n->alarm)
		write_format(out, _("ALARM: %s"), alarm_label(n->alarm->kind, french));
	else if (is_elsewhere)
		write_format(out, "%s", _("DATA MAY REMAIN on a removed disk"));
	else if (n->data == DATA_UNKNOWN)
		write_format(out, "%s",
			     is_screen ? _("no storage expected") : _("may contain data"));
	else if (n->device && n->data == n->device->data)
		write_format(out, "%s", life_data_label(n->device, french));
	else
		write_format(out, "%s", data_state_label(n->data, french));
	for (enum rule r = 0; r < RULE_COUNT; r++) {
		if (n->broken >> r & 1)
			write_format(out, _("; NOT MET: %s"), rule_label(r, french));
	}
	if (!n->is_proved)
		write_format(out, "%s", _(" (not verified)"));
	if (n->alarm || n->broken)
		return n->alarm ? "alarm" : "rule_broken";
	if (is_elsewhere)
		return data_state_name(n->donor_data);
	return data_state_name(n->data);
}

/* A cell of a CSV file has the names with spaces between them. */
static void add_broken(struct rows *r, unsigned broken)
{
	struct buffer names = { .max = BRIEF_TEXT_MAX };
	json_t *list = json_array();
	for (enum rule rule = 0; rule < RULE_COUNT; rule++) {
		if (!(broken >> rule & 1))
			continue;
		json_array_append_new(list, json_string(rule_name(rule)));
		write_format(&names, "%s%s", names.used ? " " : "", rule_name(rule));
	}
	row_json(r, "broken",
		 r->as == ROWS_CSV ? json_string(text_end(&names)) : json_incref(list));
	json_decref(list);
	buffer_clear(&names);
}

static void add_row(void *context, const struct view *v, const struct number_verdict *n)
{
	struct listing *l = context;
	struct rows *r = &l->rows;
	const struct brief b = { .view = v, .french = r->french };
	const struct stay *stay = n->part ? &n->part->stay[n->part->stay_count - 1] : NULL;
	struct buffer text = { .max = BRIEF_TEXT_MAX };
	row_next(r);
	row_name(r, "number", _("Number"), n->number);
	const char *key = write_verdict(n, r->french, &text);
	row_word(r, "verdict", _("Verdict"), key, text_end(&text));
	buffer_reset(&text);
	if (n->device)
		brief_place(&b, n->device, &text);
	else if (stay && n->data != DATA_DESTROYED)
		write_format(&text, _("Loose part, in stock at %s"), member_title(v, stay->holder));
	row_text(r, NULL, _("Where"), text_end(&text));
	buffer_clear(&text);
	row_count(r, "matches", NULL, n->matches);
	row_name(r, "data", NULL, n->matches == 1 ? data_state_name(n->data) : NULL);
	row_name(r, "donor_data", NULL, n->matches == 1 ? data_state_name(n->donor_data) : NULL);
	row_name(r, "state", NULL, n->device ? life_state_name(n->device->state) : NULL);
	row_name(r, "holder", NULL, n->device ? n->device->holder : stay ? stay->holder : NULL);
	add_broken(r, n->broken);
	row_json(r, "proved", json_boolean(n->is_proved));
	l->unknown += !n->matches;
	if (!l->is_incomplete && !view_is_complete(v)) {
		l->is_incomplete = true;
		view_write_gaps(v, r->french, &l->gaps);
	}
}

/* Splits the text in place into its lines that are not blank. `out` has NUMBERS_MAX elements. */
static int split_lines(char *text, char **out, unsigned *count, struct fault *f)
{
	char *rest;
	text += text_mark_size(text, strlen(text));
	for (char *line = strtok_r(text, "\r\n", &rest); line;
	     line = strtok_r(NULL, "\r\n", &rest)) {
		line += strspn(line, " \t\"");
		for (size_t size = strlen(line); size && strchr(" \t\"", line[size - 1]);)
			line[--size] = '\0';
		if (*line && *count == NUMBERS_MAX)
			return fault_set(f, FAULT_LIMIT,
					 "the list has more than %d numbers. Split it",
					 NUMBERS_MAX);
		if (*line)
			out[(*count)++] = line;
	}
	if (!*count)
		return fault_set(f, FAULT_USAGE,
				 "standard input has no number. Give one number on each line");
	return 0;
}

static int print_list(struct context *c, const struct arguments *a, char *const *number,
		      unsigned count, struct fault *f)
{
	struct listing l = { .gaps.max = BRIEF_TEXT_MAX };
	for (unsigned i = 0; i < count; i++) {
		const size_t size = strlen(number[i]);
		if (!size || size > TEXT_MAX || !text_is_clean(number[i], size))
			return fault_set(f, FAULT_USAGE,
					 "entry %u of the list is not an identifier. Give one on "
					 "each line, as plain text of at most %d bytes",
					 i + 1, TEXT_MAX);
	}
	rows_start(&l.rows, c, a);
	client_await_hubs();
	struct fault failure;
	const int checked = numbers_check(c->home, number, count, add_row, &l, &failure);
	int rc = 0;
	if (checked < 0 && l.rows.as != ROWS_TEXT)
		json_decref(rows_json(&l.rows));
	else if (!c->json)
		rc = rows_print(&l.rows, c->out, f);
	else
		rc = json_print(c->out,
				json_pack("{s:b, s:o}", "complete", !l.is_incomplete, "numbers",
					  rows_json(&l.rows)),
				f);
	if (l.gaps.used && l.rows.as == ROWS_TEXT)
		wrap_format(c->out, "\n%s\n", text_end(&l.gaps));
	else if (l.gaps.used && l.rows.as == ROWS_CSV)
		wrap_format(c->err, "%s\n", text_end(&l.gaps));
	buffer_clear(&l.gaps);
	if (checked < 0)
		*f = failure;
	if (checked < 0 || rc < 0)
		return -1;
	return l.unknown ? fault_set(f, FAULT_ABSENT,
				     "numbers that were not found: %u of %u. For similar ones, run "
				     "trac show with one of them",
				     l.unknown, count)
			 : 0;
}

static int print_input(struct context *c, const struct arguments *a, struct buffer *input,
		       struct fault *f)
{
	unsigned count = 0;
	if (file_read("-", input, f) < 0)
		return -1;
	if (input->used && memchr(input->data, 0, input->used))
		return fault_set(
			f, FAULT_INPUT,
			"standard input is not text in UTF-8. Save the list as plain text, "
			"with one number on each line");
	write_u8(input, 0);
	if (buffer_check(input, FAULT_WORDS("the list"), f) < 0)
		return -1;
	char **number = (char **)calloc(NUMBERS_MAX, sizeof *number);
	int rc = split_lines((char *)input->data, number, &count, f);
	if (rc == 0)
		rc = print_list(c, a, number, count, f);
	free((void *)number);
	return rc;
}

int show_many(struct context *c, const struct arguments *a, struct fault *f)
{
	struct buffer input = { .max = INPUT_MAX };
	if (given(a, "detail") || given(a, "proof"))
		return fault_set(
			f, FAULT_USAGE,
			"--detail and --proof take one number, and have no CSV form. For a "
			"proof of many devices, run trac certificate");
	if (a->count > 1 || strcmp(a->operand[0], "-") != 0)
		return print_list(c, a, a->operand, (unsigned)a->count, f);
	const int rc = print_input(c, a, &input, f);
	buffer_clear(&input);
	return rc;
}
