/* Asks "which disk?" about the events that an import has recorded. An edit records each answer. */
#include <stdlib.h>
#include <string.h>

#include "cli/core/corrections/corrections.h"
#include "cli/core/output/json.h"
#include "cli/core/output/text.h"
#include "cli/core/provenance/provenance.h"
#include "cli/core/wording/disk_question.h"
#include "cli/core/wording/sentences.h"
#include "cli/workshop/import/machine_import.h"
#include "proto/base/shell.h"

void import_note_range(const struct import *i)
{
	const struct batch_result *r = &i->batch.result;
	struct import_range *range = i->c->recorded;
	if (!range || !r->recorded)
		return;
	if (!range->end)
		range->first = r->run->first;
	range->end = r->next;
}

/* --- finding the questions --- */

int import_read_devices(const struct query *events, struct query *out, struct fault *f)
{
	const struct lives *all = &events->view.lives;
	char *list[LOOKUP_LIST_MAX];
	struct query_request q = { .home = events->view.home, .list = list, .is_local = true };
	for (const struct life *l = all->life; l < all->life + all->count; l++) {
		if (life_ident(l) >= 0 && q.count < LOOKUP_LIST_MAX)
			list[q.count++] = l->ident[life_ident(l)].value;
	}
	*out = (struct query){ 0 };
	const int rc = q.count ? query_run(out, &q, f) : 0;
	out->view.listed_count = 0;
	return rc;
}

static int look_up(struct batch *b, struct import_range range, struct query *out, struct fault *f)
{
	const unsigned count = range.end - range.first < LOOKUP_LIST_MAX
				       ? (unsigned)(range.end - range.first)
				       : LOOKUP_LIST_MAX;
	char (*reference)[REFERENCE_MAX] = calloc(count, sizeof *reference);
	char *list[LOOKUP_LIST_MAX];
	for (unsigned k = 0; k < count; k++) {
		member_reference(b->member, b->epoch, range.end - count + k, reference[k]);
		list[k] = reference[k];
	}
	const struct query_request q = {
		.client = &b->client, .list = list, .count = count, .is_local = true
	};
	struct query events;
	const int rc = query_run(&events, &q, f) < 0 ? -1 : import_read_devices(&events, out, f);
	query_clear(&events);
	free(reference);
	return rc;
}

static json_t *describe(const struct brief *b, const struct life *l, const struct life_line *line)
{
	char reference[REFERENCE_MAX];
	struct buffer text = { .max = CORRECTION_TEXT_MAX };
	brief_entry(b, line, l, &text);
	json_t *one = json_pack("{s:s, s:o, s:o}", "reference",
				bundle_reference(view_entry(b->view, line), reference), "device",
				json_text(l->ident[life_ident(l)].value), "event",
				json_text(text_end(&text)));
	buffer_clear(&text);
	return one;
}

json_t *import_find_disk_questions(const struct import_caller *c, struct import_range range,
				   struct fault *f)
{
	struct query q = { 0 };
	struct batch b;
	const struct life_line *line;
	if (range.end <= range.first)
		return json_array();
	const bool is_read = batch_open(&b, c->home, f) == 0 && look_up(&b, range, &q, f) == 0;
	const struct brief brief = { .view = &q.view, .french = c->french };
	json_t *all = is_read ? json_array() : NULL;
	for (unsigned life = 0, n = 0; is_read && (line = lives_next(&q.view.lives, &life, &n));) {
		const struct life_input *at = line->input;
		const struct life *l = life < q.view.lives.count ? &q.view.lives.life[life] : NULL;
		const bool is_in_range = !strcmp(at->author, b.member) && at->epoch == b.epoch
					 && at->index >= range.first && at->index < range.end;
		if (is_in_range && l && !l->is_shadowed && life_ident(l) >= 0
		    && disk_question_is_open(l, line))
			json_array_append_new(all, describe(&brief, l, line));
	}
	query_clear(&q);
	batch_close(&b);
	return all;
}

/* --- asking at a terminal --- */

/* Sets *word to the chosen disk, or to NULL if the person does not know. Fails if they quit. */
static int ask(const struct correction_result *event, const char *serial, const char **word)
{
	struct buffer above = { .max = FORM_TEXT_MAX };
	char answer[ANSWER_MAX], *end;
	const json_t *choice;
	struct fault f;
	int rc;
	write_format(&above, "\n%s\n", safe(event->subject));
	if (serial)
		write_format(&above, "%s%s%s\n", _("Serial number of its disk"), _(": "),
			     safe(serial));
	write_format(&above, "%s\n", _("This record can mean several disks."));
	for (size_t k = 0; (choice = json_array_get(event->disks, k)); k++)
		write_format(&above, "  %zu. %s\n", k + 1,
			     json_string_value(json_array_get(choice, 1)));
	struct question q = {
		.above = text_end(&above),
		.ask = _("Which disk? Type its number in this list (Enter: not stated): "),
		.help = _("If you are not sure, do not guess: wipe the disks again."),
	};
	*word = NULL;
	while (!*word && (rc = observer_ask(&q, answer, &f)) == 0 && *answer
	       && !answer_is_unknown(answer)) {
		choice = json_array_get(event->disks, strtoul(answer, &end, 10) - 1);
		*word = *end ? NULL : json_string_value(json_array_get(choice, 0));
	}
	buffer_clear(&above);
	return rc;
}

static void record_answer(struct correction_request q, const char *word)
{
	struct correction_result r = { 0 };
	struct fields changes = { 0 };
	struct buffer text = { .max = CORRECTION_TEXT_MAX };
	struct fault f;
	q.changes = &changes;
	if (fields_add(&changes, STATED_DISK, word, &f) < 0 || correction_edit(&q, &r, &f) < 0)
		observer_refuse_answer(&f);
	else
		observer_explain(_("recorded: %s\n"), safe(r.current));
	for (size_t k = 0; k < json_array_size(r.effects); k++) {
		buffer_reset(&text);
		effect_write(json_array_get(r.effects, k), &text);
		observer_explain("%s\n", text_end(&text));
	}
	if (r.recorded)
		observer_explain(_("To undo this: %s\n"),
				 shell_command("trac undo %s",
					       text_in(json_array_get(r.events, r.recorded - 1),
						       "reference"))
					 .text);
	buffer_clear(&text);
	fields_clear(&changes);
	correction_clear(&r);
}

/* Reads the event again, because an earlier answer may have settled it. Fails like ask(). */
static int ask_about(const struct import_caller *c, const char *reference)
{
	const struct correction_request q = { .by = { .home = c->home, .french = c->french },
					      .worker = "",
					      .target = reference,
					      .only_events = true,
					      .is_current = true };
	struct correction_result event;
	struct fields present = { 0 };
	const char *word = NULL;
	int rc = 0;
	if (correction_read_event(&q, &event, &present, &(struct fault){ 0 }) == 0
	    && json_array_size(event.disks))
		rc = ask(&event, fields_value(&present, "medium.serial"), &word);
	if (word)
		record_answer(q, word);
	fields_clear(&present);
	correction_clear(&event);
	return rc;
}

void import_ask_disks(const struct import_caller *c)
{
	struct fault f;
	if (!observer_can_ask())
		return;
	json_t *all = import_find_disk_questions(c, *c->recorded, &f);
	if (!all)
		observer_refuse_answer(&f);
	for (size_t k = 0; k < json_array_size(all); k++) {
		if (ask_about(c, text_in(json_array_get(all, k), "reference")) < 0)
			break;
	}
	json_decref(all);
}
