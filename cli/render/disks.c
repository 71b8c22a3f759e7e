/* The lines of a lookup about disks that have left their device, and about the donor's data. */
#include "cli/core/actions/actions.h"
#include "cli/core/output/text.h"
#include "cli/core/wording/disk_question.h"
#include "cli/core/wording/disk_text.h"
#include "cli/core/wording/name.h"
#include "cli/render/brief.h"
#include "proto/base/shell.h"
#include "proto/event/fact.h"
#include "proto/verdict/verdict.h"

#define LINES_MAX 8

static void print_line(const struct brief *b, enum ink colour, struct buffer *text)
{
	brief_say(b, colour, text);
	buffer_reset(text);
}

static void write_state(const struct brief *b, const struct disk_entry *d, struct buffer *text)
{
	write_format(text, "%s", disk_place_label(d->place));
	if (d->place == DISK_RETURNED)
		return;
	write_format(text, ", ");
	if (d->data == DATA_UNKNOWN)
		write_format(text, "%s", _("may contain data"));
	else
		brief_data_state(b, d->data == DATA_DOUBTED ? DATA_ERASED : d->data, d->by, text);
}

static void print_task(const struct brief *b, const struct life *l, const struct disk_entry *d,
		       struct buffer *text)
{
	char word[DISK_WORD_SIZE];
	const int name = life_ident(l);
	brief_tell(b, INK_PLAIN,
		   _("To do: wipe that disk, destroy it, or give it back to the donor."));
	if (name < 0)
		return;
	const char *device = l->ident[name].value, *disk = disk_word(l, d, word);
	const struct shell_command commands[] = {
		shell_command("trac record disk_removed %s disk=%s destination=DESTINATION", device,
			      disk),
		shell_command("trac record wiped %s disk=%s", device, disk),
		shell_command("trac record disk_destroyed %s disk=%s", device, disk),
	};
	for (size_t i = 0; i < sizeof commands / sizeof *commands; i++) {
		write_format(text, "  %s", commands[i].text);
		print_line(b, INK_PLAIN, text);
	}
}

/* Writes the command that states the disk of an event, or returns false if there is none. */
static bool write_answer(const struct brief *b, const struct life *l, const struct life_line *line,
			 const struct disk_entry *d, struct buffer *text)
{
	char word[DISK_WORD_SIZE], reference[REFERENCE_MAX];
	struct fields changes = { 0 };
	const int name = life_ident(l);
	if (disk_question_answer(l, line, d, &changes)) {
		struct buffer ignored = { .max = TEXT_MAX };
		disk_question_describe(l, line, d, word, &ignored);
		buffer_clear(&ignored);
		bundle_reference(view_entry(b->view, line), reference);
		write_format(text, "  %s",
			     shell_command("trac edit %s disk=%s", reference,
					   d->serial ? d->serial : word)
				     .text);
		fields_clear(&changes);
		return true;
	}
	if (!(line->notes & NOTE_AMBIGUOUS) || d->is_fitted || d->serial || !disk_is_open(d)
	    || name < 0)
		return false;
	const Trac__Event *e = line->input->event;
	const char *action = activity_name(action_named(kind_by_tag(e->body_case)->name)->id);
	char time[30];
	civil_format(e->time_ms, event_zone(e), time);
	write_format(text, "  %s",
		     shell_command("trac record %s %s disk=%s date=%s", action,
				   l->ident[name].value, disk_word(l, d, word), time)
			     .text);
	return true;
}

static void print_question(const struct brief *b, const struct life *l,
			   const struct life_line *line, struct buffer *text)
{
	char reference[REFERENCE_MAX], word[DISK_WORD_SIZE];
	unsigned answers = 0;
	bundle_reference(view_entry(b->view, line), reference);
	write_format(
		text,
		line->notes & NOTE_AMBIGUOUS
			? _("Event %s does not count until its author states which disk it was:")
			: _("Event %s can mean several disks. Its author can state which it was:"),
		safe(reference));
	print_line(b, INK_STRONG, text);
	for (const struct disk_entry *d = l->disk; d < l->disk + disk_question_choices(l); d++) {
		if (!write_answer(b, l, line, d, text))
			continue;
		write_format(text, "  # ");
		disk_question_describe(l, line, d, word, text);
		print_line(b, INK_PLAIN, text);
		answers++;
	}
	/* A single command would look like the remedy, although it may state something false. */
	if (answers == 1)
		brief_tell(b, INK_PLAIN, _("If it was another disk, do not run this command."));
}

static void print_questions(const struct brief *b, const struct life *l, unsigned *shown,
			    struct buffer *text)
{
	for (const struct life_line *line = l->line + l->line_count; line-- > l->line;) {
		if (disk_question_is_open(l, line) && (*shown)++ < LINES_MAX)
			print_question(b, l, line, text);
	}
}

void brief_former_disks(const struct brief *b, unsigned life)
{
	const struct life *l = &b->view->lives.life[life];
	struct buffer text = { .max = BRIEF_TEXT_MAX };
	unsigned shown = 0;
	for (const struct disk_entry *d = l->disk; d < l->disk + l->disk_count; d++) {
		if (d->place == DISK_INSIDE || (d->place == DISK_DISPLACED && !disk_is_task(l, d))
		    || shown++ >= LINES_MAX)
			continue;
		write_format(&text, "%s (", _("Earlier disk"));
		if (d->serial)
			write_format(&text, "%s", safe(d->serial));
		else
			disk_write_name(l, d, b->french, &text);
		write_format(&text, ")%s", _(": "));
		write_state(b, d, &text);
		print_line(b, disk_is_open(d) ? INK_STRONG : INK_PLAIN, &text);
		if (disk_is_open(d))
			print_task(b, l, d, &text);
	}
	for (unsigned other = 0; other < b->view->lives.count; other++) {
		if (disk_question_concerns(&b->view->parts, other, life))
			print_questions(b, &b->view->lives.life[other], &shown, &text);
	}
	const bool is_gone = data_is_gone(donor_data(&b->view->parts, l, l->cycle_count - 1));
	if (shown && is_gone)
		brief_tell(b, INK_PLAIN, _("No recorded disk holds the donor's data."));
	else if (!is_gone && (shown || data_is_gone(l->data)))
		brief_tell(b, INK_STRONG, _("THE DONOR'S DATA MAY REMAIN on one of its disks."));
	buffer_clear(&text);
}
