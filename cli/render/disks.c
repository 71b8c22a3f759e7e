/* The lines of a lookup about disks that have left their device, and about the donor's data. */
#include "cli/core/output/shell.h"
#include "cli/core/output/text.h"
#include "cli/core/wording/disk_text.h"
#include "cli/core/wording/name.h"
#include "cli/render/brief.h"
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
	static const char *const commands[] = {
		"  trac record disk_removed %s disk=%s destination=DESTINATION",
		"  trac record wiped %s disk=%s",
		"  trac record disk_destroyed %s disk=%s",
	};
	char word[DISK_WORD_SIZE], device[SHELL_WORD_MAX], disk[SHELL_WORD_MAX];
	const int name = life_ident(l);
	brief_tell(b, INK_PLAIN,
		   _("To do: wipe that disk, destroy it, or give it back to the donor."));
	for (size_t i = 0; name >= 0 && i < sizeof commands / sizeof *commands; i++) {
		write_format(text, commands[i], safe(shell_word(l->ident[name].value, device)),
			     safe(shell_word(disk_word(l, d, word), disk)));
		print_line(b, INK_PLAIN, text);
	}
}

static bool has_unique_type(const struct life *l, const struct disk_entry *d)
{
	for (const struct disk_entry *other = l->disk; other < l->disk + l->disk_count; other++) {
		if (!other->type || other->type == TRAC__MEDIUM_TYPE__MEDIUM_OTHER
		    || (other != d && other->type == d->type))
			return false;
	}
	return true;
}

/* Writes the fields by which the line can state its disk, or returns false if there are none. An
 * event can cite only an earlier one. */
static bool write_answer(const struct life *l, const struct life_line *line,
			 const struct disk_entry *d, struct buffer *text)
{
	char id[2 * EVENT_ID_SIZE + 1];
	if (d->serial) {
		write_format(text, "medium.%s=%s", d->is_wwn ? "wwn" : "serial", safe(d->serial));
	} else if (disk_is_cited_as_original(l, d)) {
		write_format(text, "medium.original=yes");
	} else if (d->opened && d->opened->event->id.len == EVENT_ID_SIZE
		   && order_compare(d->opened, line->input) < 0) {
		hex_write(id, d->opened->event->id.data, EVENT_ID_SIZE);
		write_format(text, "medium.entry=%s", id);
		if (d->position)
			write_format(text, " medium.entry_position=%u", d->position);
	} else if (!d->is_fitted && has_unique_type(l, d)) {
		write_format(text, "medium.type=%s",
			     word_of(&trac__medium_type__descriptor, d->type, false));
	} else {
		return false;
	}
	return true;
}

static void print_ambiguous(const struct brief *b, const struct life *l,
			    const struct life_line *line, struct buffer *text)
{
	char reference[REFERENCE_MAX], word[DISK_WORD_SIZE];
	const int name = life_ident(l);
	bundle_reference(view_entry(b->view, line), reference);
	write_format(text, _("Event %s does not count until its author states which disk it was:"),
		     safe(reference));
	print_line(b, INK_STRONG, text);
	for (const struct disk_entry *d = l->disk; d < l->disk + l->disk_count; d++) {
		write_format(text, "  trac edit %s ", safe(reference));
		if (!write_answer(l, line, d, text)) {
			buffer_reset(text);
			if (d->is_fitted || name < 0)
				continue;
			write_format(text, "  trac record %s %s disk=%s",
				     kind_by_tag(line->input->event->body_case)->name,
				     safe(l->ident[name].value), disk_word(l, d, word));
		}
		write_format(text, "  # ");
		disk_write_name(l, d, b->french, text);
		print_line(b, INK_PLAIN, text);
	}
}

/* A wipe on the day of a fitting counts for its own number, which may be that of either disk. */
static void print_possible_originals(const struct brief *b, const struct life *l,
				     struct buffer *text)
{
	char reference[REFERENCE_MAX];
	for (const struct disk_entry *d = l->disk; d < l->disk + l->disk_count; d++) {
		if (!d->may_be_original || !data_is_gone(d->data) || !d->by
		    || !life_line_of(l, d->by->input))
			continue;
		bundle_reference(view_entry(b->view, d->by), reference);
		write_format(text, _("If event %s was about that disk, state it instead:"),
			     safe(reference));
		print_line(b, INK_PLAIN, text);
		write_format(text, "  trac edit %s medium.original=yes", safe(reference));
		print_line(b, INK_PLAIN, text);
	}
}

void brief_former_disks(const struct brief *b, unsigned life)
{
	const struct life *l = &b->view->lives.life[life];
	struct buffer text = { .max = BRIEF_TEXT_MAX };
	bool has_open = false;
	unsigned shown = 0;
	for (const struct disk_entry *d = l->disk; d < l->disk + l->disk_count; d++) {
		has_open |= disk_is_open(d);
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
		if (disk_is_open(d) && d->is_original && !d->serial)
			print_possible_originals(b, l, &text);
	}
	for (const struct life_line *line = l->line + l->line_count;
	     has_open && line-- > l->line;) {
		if (line->notes & NOTE_AMBIGUOUS && event_medium(line->input->event)
		    && shown++ < LINES_MAX)
			print_ambiguous(b, l, line, &text);
	}
	const bool is_gone = data_is_gone(donor_data(&b->view->parts, l, l->cycle_count - 1));
	if (shown && is_gone)
		brief_tell(b, INK_PLAIN, _("The donor's data is gone."));
	else if (!is_gone && (shown || data_is_gone(l->data)))
		brief_tell(b, INK_STRONG, _("THE DONOR'S DATA MAY REMAIN on one of its disks."));
	buffer_clear(&text);
}
