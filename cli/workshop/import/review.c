/* trac review: the list of what an import could not decide, and leaving something out. */
#include "cli/workshop/import/review.h"

#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "cli/core/attachments/attachments.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/messages.h"
#include "cli/core/output/table.h"
#include "cli/core/output/text.h"
#include "cli/workshop/import/import.h"
#include "proto/base/shell.h"
#include "proto/base/template.h"
#include "proto/event/reflect.h"

const struct review_reason review_reason[REVIEW_REASONS] = {
	{ N_("duplicate"), "doublon", N_("It is recorded already") },
	{ N_("not_ours"), "pas_a_nous", N_("It is not ours") },
	{ N_("test"), "essai", N_("It was a test") },
	{ N_("unusable"), "inutilisable", N_("It cannot be used") },
	{ N_("other"), "autre", N_("Another reason") },
};
[[maybe_unused]] static const char reason_of_tracd[] = N_("expired");

json_t *review_json(const struct waiting_item *i)
{
	json_t *row = i->row ? json_loads(i->row, 0, NULL) : NULL;
	json_t *questions = review_questions(i, row);
	return json_pack(
		"{s:I, s:s, s:s, s:o, s:s, s:I, s:s, s:o, s:s, s:o, s:o, s:o, s:o, s:o, s:o, s:o, s:b}",
		"number", (json_int_t)i->number, "state", item_state_name(i->state), "file",
		i->file, "sha256", json_hex((struct span){ i->hash.b, sizeof i->hash.b }), "format",
		i->format, "line", (json_int_t)i->line, "what", i->what, "what_parts",
		json_text(i->what_parts), "why", i->why, "why_parts", json_text(i->why_parts),
		"reason", json_text(i->reason), "at", json_time(i->at_ms, clock_zone(i->at_ms)),
		"row", row ? row : json_null(), "event", json_text(i->event), "questions",
		questions, "likely", json_text(i->likely), "may_be_other", review_may_be_other(i));
}

/* Items that are looked through for the same reason. */
#define SAME_ABOVE 200
/* What ends a part of a reason. */
#define PARTS_END (const char[]){ TEMPLATE_ARGUMENT, TEMPLATE_NEXT, '\0' }

const char *review_words(const char *text, const char *parts, char out[FAULT_TEXT_MAX])
{
	struct fault f;
	fault_take(&f, FAULT_INPUT, text, parts);
	return lang_fault(&f, out);
}

static void review_file(const struct waiting *r, const struct waiting_item *i,
			char out[REVIEW_FILE_SIZE])
{
	char name[FILE_NAME_SHORT];
	unsigned needed = 1;
	json_t *paths = waiting_namesakes(r, i);
	for (void *at = json_object_iter(paths); at; at = json_object_iter_next(paths, at))
		needed = file_steps(i->file, json_object_iter_key(at), needed);
	file_name_end(i->file, 1, needed, name);
	if (i->row && i->line)
		snprintf(out, REVIEW_FILE_SIZE, _("%s, line %u"), name, i->line);
	else
		snprintf(out, REVIEW_FILE_SIZE, "%s", name);
}

void review_name(const struct waiting *r, const struct waiting_item *i, char out[REVIEW_NAME_SIZE])
{
	char file[REVIEW_FILE_SIZE], what[FAULT_TEXT_MAX];
	review_file(r, i, file);
	review_words(i->what, i->what_parts, what);
	snprintf(out, REVIEW_NAME_SIZE, _("No. %u, %s: %s"), i->number, safe(file),
		 safe(*i->what ? what : _(i->format)));
}

/* Whether both wait for the same reason. What differs in it may only be what b names anyway, as the
 * serial of its disk. */
static bool is_like(const struct waiting_item *a, const struct waiting_item *b)
{
	const char *x = a->why_parts, *y = b->why_parts;
	char own[FAULT_TEXT_MAX];
	if (!x || !y)
		return !strcmp(a->why, b->why);
	for (;;) {
		const size_t size_x = strcspn(x, PARTS_END), size_y = strcspn(y, PARTS_END);
		snprintf(own, sizeof own, "%.*s", (int)size_y, y);
		if ((size_x != size_y || memcmp(x, y, size_x))
		    && (y == b->why_parts || y[-1] != TEMPLATE_ARGUMENT || !strstr(b->what, own)))
			return false;
		x += size_x;
		y += size_y;
		if (!*x || *x != *y)
			return *x == *y;
		x++;
		y++;
	}
}

void review_tabulate(const struct waiting *r, bool all, struct text_table *t)
{
	char file[REVIEW_FILE_SIZE], what[FAULT_TEXT_MAX], why[FAULT_TEXT_MAX];
	table_start(t);
	table_column(t, _("No."), COLUMN_RIGHT);
	table_column(t, _("File"), COLUMN_WRAP);
	table_column(t, _("What"), COLUMN_WRAP);
	table_column(t, _("Why"), COLUMN_WRAP);
	for (unsigned n = 0; n < r->count; n++) {
		const struct waiting_item *i = &r->item[n];
		/* the first of the items above that waits for the same reason */
		const struct waiting_item *first = n > SAME_ABOVE ? i - SAME_ABOVE : r->item;
		if (!all && i->state != ITEM_WAITS)
			continue;
		review_file(r, i, file);
		review_words(i->what, i->what_parts, what);
		table_line(t);
		table_cell(t, "%u", i->number);
		table_cell(t, "%s", safe(file));
		table_cell(t, "%s", safe(*i->what ? what : _(i->format)));
		while (first < i && (first->state != ITEM_WAITS || !is_like(first, i)))
			first++;
		if (i->state != ITEM_WAITS)
			table_cell(t, "%s", _(i->reason ? i->reason : item_state_name(i->state)));
		else if (first != i)
			table_cell(t, _("as No. %u"), first->number);
		else
			table_cell(t, "%s",
				   safe_sentence(review_words(i->why, i->why_parts, why)));
	}
}

json_t *review_list(const struct waiting *r, bool all)
{
	json_t *items = json_array();
	for (unsigned i = 0; i < r->count; i++) {
		if (all || r->item[i].state == ITEM_WAITS)
			json_array_append_new(items, review_json(&r->item[i]));
	}
	return items;
}

struct waiting_item *review_find_number(struct waiting *r, const char *number, struct fault *f)
{
	char *end;
	unsigned long n = strtoul(number, &end, 10);
	struct waiting_item *i = *end || !*number || n > UINT_MAX ? NULL
		: waiting_number(r, (unsigned)n);
	if (!i)
		fault_set(f, FAULT_ABSENT, MESSAGE_NO_REVIEW_ITEM, number);
	return i;
}

int review_decided(const struct waiting_item *i, struct fault *f)
{
	return fault_set(f, FAULT_ABSENT, "item %u has already been accepted or dismissed",
					  i->number);
}

/* The English word for a reason typed in either language; NULL with a fault: it is none. */
static const char *reason_typed(const char *typed, struct fault *f)
{
	const struct review_reason *r = review_reason;
	for (; typed && r < review_reason + REVIEW_REASONS; r++) {
		if (word_is(typed, r->word) || word_is(typed, r->french))
			return r->word;
	}
	fault_set(f, FAULT_USAGE, "--reason must be duplicate, not_ours, test, unusable or other");
	return NULL;
}

/* The items of one command. */
struct several {
	const struct review_request *request;
	struct waiting list;
	struct day_said day;
	unsigned done, left;           /* left: they go on waiting */
	json_t *devices;               /* those of the decided items, as keys */
	json_t *dismissed;             /* [number, has a copy, is a failure] until they are saved */
};

static int dismiss(struct several *s, struct waiting_item *i, struct fault *f)
{
	const char *typed = s->request->reason;
	const bool asks = !typed && observer_can_ask();
	const char *reason = asks ? NULL : reason_typed(typed, f);
	if (!asks && !reason)
		return -1;
	if (i->state != ITEM_WAITS)
		return review_decided(i, f);
	if (asks)
		reason = review_ask_reason(&s->list, i, f);
	if (!reason || waiting_check_unchanged(&s->list, i, f) < 0)
		return -1;
	json_array_append_new(s->dismissed,
			      json_pack("[ibb]", (int)i->number, !review_is_list(i) && !i->row,
					(i->about.causes & CAUSE_FAILED_WIPE) != 0));
	waiting_dismiss(i, reason);
	return asks ? waiting_save(&s->list, f) : 0;
}

/* Stores the dismissals in one transaction, and deletes the copies of files that tracd keeps. */
static int finish_dismissals(struct several *s, struct fault *f)
{
	struct client client = { .fd = -1 };
	struct fault ignored;
	if (waiting_save(&s->list, f) < 0)
		return -1;
	for (size_t k = 0; k < json_array_size(s->dismissed); k++) {
		int number, has_copy, is_failure;
		json_unpack(json_array_get(s->dismissed, k), "[ibb]", &number, &has_copy,
			    &is_failure);
		const struct waiting_item *i = waiting_number(&s->list, (unsigned)number);
		if (has_copy && waiting_is_whole(&s->list, i)
		    && (client.fd >= 0 || client_open(&client, s->list.home, &ignored) == 0))
			attach_delete(&client, i->kept.b, &ignored);
		observer_explain(_("dismissed: %s\n"), safe(i->file));
		if (is_failure)
			observer_explain(_("Any failed wipe that was already recorded from a report "
					      "stays on record. That disk does not count as erased until "
					      "it is wiped again.\n"));
		json_array_append_new(s->request->decided, review_json(i));
	}
	client_close(&client);
	return 0;
}

/* --- several at once: 2-6,8 9, each as if it were given alone --- */

#define NUMBERS "0123456789,-"

bool review_is_numbers(const char *word)
{
	return *word >= '0' && *word <= '9' && !word[strspn(word, NUMBERS)];
}

/* Reads "4" or "2-6", and moves behind it and the comma. false: it is neither. */
static bool next_range(const char **text, unsigned long *from, unsigned long *to)
{
	char *end;
	if (**text < '0' || **text > '9')
		return false;
	*from = *to = strtoul(*text, &end, 10);
	if (*end == '-' && end[1] >= '0' && end[1] <= '9')
		*to = strtoul(end + 1, &end, 10);
	*text = end + (*end == ',');
	return (!*end || *end == ',') && *from <= *to && *to <= UINT_MAX;
}

static int several_check(const char *word, struct fault *f)
{
	unsigned long from, to;
	for (const char *at = word; *at;) {
		if (!next_range(&at, &from, &to))
			return fault_set(f, FAULT_USAGE,
				"\"%.40s\" is not a list of item numbers, such as 2-6 or 2,3,5",
				word);
	}
	return 0;
}

static int decide_item(struct several *s, const char *number, struct fault *f)
{
	struct waiting_item *i = review_find_number(&s->list, number, f);
	if (!i)
		return -1;
	backlog_add_item_keys(i->row, i->likely, s->devices);
	return s->request->dismisses ? dismiss(s, i, f)
				     : review_accept(s->request, &s->list, i->number, &s->day, f);
}

static int decide_one(struct several *s, unsigned number, struct fault *f)
{
	const struct waiting_item *was = waiting_number(&s->list, number);
	struct fault why;
	char text[16];
	int rc;
	/* The same command goes on where somebody left it, and one item may settle others. */
	if (was && was->state == (s->request->dismisses ? ITEM_DISMISSED : ITEM_ACCEPTED)) {
		review_decided(was, &why);
		if (was->was_pending)
			s->done++;
		else
			observer_refuse_answer(&why);
		return 0;
	}
	snprintf(text, sizeof text, "%u", number);
	if ((rc = decide_item(s, text, f)) > 0) {
		observer_refuse_answer(f);
		s->left++;
		return 0;
	}
	if (rc < 0)
		return fault_prefix(f, "stopped at item %u (items completed: %u)", number, s->done);
	s->done++;
	return 0;
}

static int decide_word(struct several *s, const char *word, struct fault *f)
{
	unsigned long from, to;
	int rc = 0;
	while (rc == 0 && *word && next_range(&word, &from, &to)) {
		for (unsigned long n = from; rc == 0 && n <= to; n++)
			rc = decide_one(s, (unsigned)n, f);
	}
	return rc;
}

/* What names a device or a disk is said of one item, or several would become one. */
static int check_shared_fields(const struct review_request *q, struct fault *f)
{
	struct fields said = { 0 };
	int rc = fields_add_words(&said, NULL, q->field, q->count, f);
	if (rc == 0 && (fields_device(&said) || fields_value(&said, "device")
			|| fields_value(&said, "medium.serial")))
		rc = fault_set(f, FAULT_USAGE, "a serial number applies to only one device. Accept "
					       "each item separately");
	fields_clear(&said);
	return rc;
}

static int decide_all(struct several *s, struct fault *f)
{
	const struct review_request *q = s->request;
	if (!review_is_numbers(q->items) || !strpbrk(q->items, ",-"))
		return decide_item(s, q->items, f) ? -1 : 0;
	s->day.has_several = true;
	if (several_check(q->items, f) < 0 || check_shared_fields(q, f) < 0
	    || decide_word(s, q->items, f) < 0)
		return -1;
	return !s->left ? 0
		: fault_set(f, FAULT_USAGE, "items recorded: %u; items that still need an "
					    "answer: %u", s->done, s->left);
}

int review_decide(const struct review_request *q, struct fault *f)
{
	struct several s = { q, .devices = json_object(), .dismissed = json_array() };
	struct fault later;
	int rc = waiting_open(&s.list, q->caller.home, f) < 0 ? -1 : decide_all(&s, f);
	if (json_array_size(s.dismissed) && finish_dismissals(&s, rc < 0 ? &later : f) < 0)
		rc = -1;
	waiting_close(&s.list);
	backlog_judge_again(q->caller.home, s.devices, observer_explains());
	json_decref(s.devices);
	json_decref(s.dismissed);
	return rc;
}

/* --- judging items again --- */

/* Returns true if it has recorded an item. A row stays behind an earlier one that still waits. */
static bool retry_once(struct several *s, const json_t *chosen)
{
	json_t *blocked = json_object();
	bool has_recorded = false;
	for (unsigned k = 0; k < s->list.count; k++) {
		const struct waiting_item *i = &s->list.item[k];
		json_t *keys = json_object();
		char number[16];
		struct fault why;
		snprintf(number, sizeof number, "%u", i->number);
		if (i->state == ITEM_WAITS && !waiting_is_back(i))
			backlog_add_item_keys(i->row, i->likely, keys);
		const bool is_row = i->row,
			   is_behind = i->about.codes & WARNING_BIT(WARNING_BEHIND_REVIEW);
		const bool is_due = json_object_size(keys) && i->about.codes
				    && json_object_get(chosen, number)
				    && !(is_behind && backlog_keys_meet(keys, blocked));
		if (is_due && review_accept(s->request, &s->list, i->number, &s->day, &why) == 0)
			has_recorded = true;
		else if (is_row)
			json_object_update(blocked, keys);
		json_decref(keys);
	}
	json_decref(blocked);
	return has_recorded;
}

int review_retry(const struct review_request *q, struct fault *f)
{
	struct several s = { .request = q };
	json_t *chosen = json_object();
	unsigned long from, to;
	char number[24];
	const int rc = several_check(q->items, f) < 0 ? -1
						      : waiting_open(&s.list, q->caller.home, f);
	for (const char *at = q->items; rc == 0 && *at && next_range(&at, &from, &to);) {
		for (; from <= to && from <= s.list.last; from++) {
			snprintf(number, sizeof number, "%lu", from);
			json_object_set_new(chosen, number, json_true());
		}
	}
	while (rc == 0 && retry_once(&s, chosen))
		continue;
	waiting_close(&s.list);
	json_decref(chosen);
	return rc;
}

/* --- a list that waits as a whole is imported alone, which asks what it needs --- */

bool review_is_list(const struct waiting_item *i)
{
	return i->state == ITEM_WAITS && !i->line && !i->row && !strcmp(i->format, "list")
	       && access(i->file, R_OK) == 0;
}

void review_tell_list(const struct waiting *r,
		      const struct waiting_item *i)
{
	char name[REVIEW_FILE_SIZE];
	if (!observer_explains() || !review_is_list(i))
		return;
	review_file(r, i, name);
	/* the command has a line of its own: it is copied, and must not be wrapped */
	observer_explain(_("\n"
			      "To record the list %s, run this command and answer its "
			      "questions:\n"),
		    safe(name));
	observer_suggest(shell_command("trac import %s", i->file).text);
}
