/* Decides which recorded events need the question "which disk?", and how an edit answers it. */
#include "cli/core/wording/disk_question.h"

#include <stdio.h>
#include <string.h>

#include "cli/core/output/lang.h"
#include "proto/event/fact.h"
#include "proto/event/reflect.h"

static bool is_type_known(Trac__MediumType type)
{
	return type && type != TRAC__MEDIUM_TYPE__MEDIUM_OTHER;
}

static bool has_serial(const Trac__Medium *m)
{
	return m->serial && !ident_of(TRAC__IDENTIFIER_KIND__MEDIUM_SERIAL, m->serial, "").junk;
}

/* --- the question --- */

/* Returns true if the event is the last wipe of the disk, or its own removal. */
static bool is_record_of(const struct life_line *line, const struct disk_entry *d)
{
	return (d->by && d->by->input == line->input)
	       || (d->moved_by == line->input && d->place >= DISK_REMOVED
		   && !d->is_presumed_removed);
}

/* Returns true if the rule has kept two entries apart that may be one disk. */
static bool may_be_same(const struct disk_entry *a, const struct disk_entry *b)
{
	if (a == b || (a->serial && b->serial) || a->opened == b->opened)
		return false;
	const bool is_later = !b->opened || (a->opened && order_compare(a->opened, b->opened) > 0);
	return is_later ? a->may_be_duplicate : b->may_be_duplicate;
}

/* Returns true if an entry that the event is about may be that disk, and one of both is open. */
static bool may_settle(const struct life *l, const struct life_line *line,
		       const struct disk_entry *d)
{
	for (const struct disk_entry *own = l->disk; own < l->disk + l->disk_count; own++) {
		if (is_record_of(line, own) && may_be_same(own, d)
		    && (own->may_be_duplicate || (!own->serial && own->moved_by != line->input))
		    && (disk_is_open(own) || disk_is_open(d)))
			return true;
	}
	return false;
}

/* A failure counts for every disk that it can mean, and has no note that says so. It has done that
 * if another disk bears it too, or may have borne it until a later event. */
static bool may_fail_other_disk(const struct life *l, const struct life_line *line,
				const struct disk_entry *open)
{
	const Trac__Medium *m = event_medium(line->input->event);
	if (open->data != DATA_FAILED || !open->by || open->by->input != line->input
	    || medium_cites_entry(m))
		return false;
	if (has_serial(m) || medium_wwn(m))
		return !open->serial;
	for (const struct disk_entry *d = l->disk; d < l->disk + l->disk_count; d++) {
		const bool came_later = d->is_fitted && d->opened
					&& order_compare(d->opened, line->input) > 0;
		const bool differs = is_type_known(m->type) && is_type_known(d->type)
				     && m->type != d->type;
		if (d != open && !came_later && !differs && d->by
		    && order_compare(d->by->input, line->input) >= 0)
			return true;
	}
	return false;
}

bool disk_question_is_open(const struct life *l, const struct life_line *line)
{
	if (!event_medium(line->input->event))
		return false;
	if (line->notes & NOTE_AMBIGUOUS && l->moved_on_count)
		return true;
	for (const struct disk_entry *d = l->disk; d < l->disk + l->disk_count; d++) {
		if (may_settle(l, line, d)
		    || (d->is_presumed_removed && d->moved_by == line->input && l->moved_on_count)
		    || (disk_is_open(d)
			&& (line->notes & NOTE_AMBIGUOUS || may_fail_other_disk(l, line, d))))
			return true;
	}
	return false;
}

bool disk_question_concerns(const struct parts *all, unsigned other, unsigned life)
{
	for (const struct part_life *p = all->part; p < all->part + all->count; p++) {
		bool was_here = false, was_there = false;
		for (const struct stay *s = p->stay; s < p->stay + p->stay_count; s++) {
			was_here |= s->device == (int)life;
			was_there |= s->device == (int)other;
		}
		if (was_here && was_there && data_is_left(p->stay[p->stay_count - 1].data))
			return true;
	}
	return other == life;
}

/* --- the answers --- */

unsigned disk_question_choices(const struct life *l)
{
	return l->disk_count + l->moved_on_count;
}

static bool has_unique_type(const struct life *l, const struct disk_entry *d)
{
	for (const struct disk_entry *other = l->disk; other < l->disk + l->disk_count; other++) {
		if (!is_type_known(other->type) || (other != d && other->type == d->type))
			return false;
	}
	return true;
}

/* An event can cite only an earlier one. */
static bool can_cite(const struct life_input *from, const struct life_input *cited)
{
	return cited && cited->event->id.len == EVENT_ID_SIZE && order_compare(cited, from) < 0;
}

static void add_change(struct fields *out, const char *name, const char *value)
{
	fields_add(out, name, value, &(struct fault){ 0 });
}

static void add_citation(struct fields *out, const struct life_input *cited, unsigned position)
{
	char text[2 * EVENT_ID_SIZE + 1];
	hex_write(text, cited->event->id.data, EVENT_ID_SIZE);
	add_change(out, "medium.entry", text);
	snprintf(text, sizeof text, "%u", position);
	if (position)
		add_change(out, "medium.entry_position", text);
}

/* If the disk is known only from a later wipe, removal or destruction, that one cites the line. */
static const struct life_line *cite_from_later(const struct life *l, const struct life_line *line,
					       const struct disk_entry *d, struct fields *out)
{
	const Trac__Medium *m = d->opened ? event_medium(d->opened->event) : NULL;
	const struct life_line *later = m ? life_line_of(l, d->opened) : NULL;
	if (!later || !can_cite(d->opened, line->input))
		return NULL;
	/* The later event already calls it the original, and both events can say so. */
	if (m->original && d->is_original) {
		add_change(out, "medium.original", "yes");
		return line;
	}
	if (medium_cites_entry(m) || strcmp(d->opened->author, line->input->author) != 0)
		return NULL;
	add_citation(out, line->input, 0);
	return later;
}

/* Appends the citation of a disk, or returns false if the event cannot cite it. */
static bool cite_disk(const struct life *l, const struct life_line *line,
		      const struct disk_entry *d, struct fields *out)
{
	/* "Another disk" differs from the original, even if it has turned out to be the first. */
	const bool is_other = d->opened && medium_is_other_disk(event_medium(d->opened->event));
	if (disk_is_cited_as_original(l, d) && !is_other)
		add_change(out, "medium.original", "yes");
	else if (can_cite(line->input, d->opened))
		add_citation(out, d->opened, d->position);
	else
		return false;
	return true;
}

/* Returns true if the entry exists only because the event, a removal, names no recorded disk. */
static bool is_other_disk(const struct life_line *line, const struct disk_entry *d)
{
	return d->opened == line->input && d->may_be_duplicate
	       && line->input->event->body_case == TRAC__EVENT__BODY_MEDIUM_REMOVED;
}

static const struct life_line *state_other_disk(const struct life_line *removal, struct fields *out)
{
	const Trac__Event *e = removal->input->event;
	char wwn[TEXT_MAX + 1];
	if (medium_wwn(event_medium(e)) || e->id.len != EVENT_ID_SIZE)
		return NULL;
	wwn_write_other_disk(get_u64(e->id.data + EVENT_ID_SIZE - 8), wwn);
	add_change(out, "medium.wwn", wwn);
	return removal;
}

void disk_question_describe(const struct life *l, const struct life_line *line,
			    const struct disk_entry *d, char word[DISK_WORD_SIZE],
			    struct buffer *name)
{
	const struct disk_entry *end = l->disk + l->disk_count;
	if (d >= end) {
		snprintf(word, DISK_WORD_SIZE, "moved-%u", (unsigned)(d - end) + 1);
		write_format(name, "%s", _("a disk that is now in another device"));
		return;
	}
	if (is_other_disk(line, d)) {
		snprintf(word, DISK_WORD_SIZE, "another");
		write_format(name, "%s", _("another disk"));
		return;
	}
	/* If the removal was of this disk, the disk has the name that the removed one has now. */
	for (const struct disk_entry *removed = l->disk; removed < end; removed++) {
		if (is_other_disk(line, removed) && removed->is_original && d->is_presumed_removed)
			d = removed;
	}
	disk_word(l, d, word);
	disk_write_name(l, d, lang_is_french(), name);
}

const struct life_line *disk_question_answer(const struct life *l, const struct life_line *line,
					     const struct disk_entry *d, struct fields *out)
{
	const Trac__Medium *m = event_medium(line->input->event);
	const bool is_removal = line->input->event->body_case == TRAC__EVENT__BODY_MEDIUM_REMOVED;
	if (is_other_disk(line, d))
		return state_other_disk(line, out);
	if (is_removal && d->is_fitted && !can_cite(line->input, d->opened))
		return NULL;
	if (d->serial && (d->is_wwn ? medium_wwn(m) != NULL : has_serial(m)))
		return NULL;
	if (d->serial) {
		add_change(out, d->is_wwn ? "medium.wwn" : "medium.serial", d->serial);
		/* The citation confirms that the disk's records without a number are about it. */
		if (is_removal
		    || (!can_cite(line->input, d->opened) && !(line->notes & NOTE_AMBIGUOUS)))
			cite_disk(l, line, d, out);
	} else if (!cite_disk(l, line, d, out)) {
		if (d->is_fitted || is_type_known(m->type) || !has_unique_type(l, d))
			return cite_from_later(l, line, d, out);
		add_change(out, "medium.type",
			   word_of(&trac__medium_type__descriptor, d->type, false));
	}
	/* The answer replaces a citation that has become void, for example of an undone event. */
	if (m->has_entry && !fields_value(out, "medium.entry"))
		add_change(out, "medium.entry", "");
	if (m->entry_position && !fields_value(out, "medium.entry_position"))
		add_change(out, "medium.entry_position", "");
	return line;
}
