/* What happened to a device, in short lines. */
#include <string.h>

#include "cli/device/brief.h"
#include "cli/device/event_sentence.h"
#include "cli/device/name.h"
#include "cli/output/lang.h"
#include "cli/output/text.h"
#include "cli/output/wrap.h"

/* A long sentence about another event is cut at its colon, behind which details stand. */
#define NAME_COLUMNS 32

static bool is_id(const ProtobufCBinaryData *a, const ProtobufCBinaryData *b)
{
	return a->len && a->len == b->len && !memcmp(a->data, b->data, a->len);
}

/* The event with that id, of this author if there are several; NULL: the answer has none. */
static const struct life_input *cited(const struct view *v, const ProtobufCBinaryData *id,
				      const char *author)
{
	const struct life_input *found = NULL;
	for (unsigned i = 0; i < v->count; i++) {
		if (is_id(&v->event[i]->id, id)
		    && (!found || !strcmp(v->input[i].author, author)))
			found = &v->input[i];
	}
	return found;
}

/* The member on the other side of a transfer; "": not known. */
static const char *other_side(const struct view *v, const struct life_input *at)
{
	const Trac__Event *e = at->event;
	if (e->body_case == TRAC__EVENT__BODY_TRANSFER_SENT)
		return e->transfer_sent->recipient ? e->transfer_sent->recipient : "";
	if (e->body_case != TRAC__EVENT__BODY_TRANSFER_RECEIVED)
		return "";
	const struct life_input *sent = cited(v, &e->transfer_received->shipment, "");
	return sent ? sent->author : "";
}

/* --- disks --- */

const Trac__Medium *brief_medium(const Trac__Event *e)
{
	if (e->body_case == TRAC__EVENT__BODY_DATA_ERASED)
		return e->data_erased->medium;
	if (e->body_case == TRAC__EVENT__BODY_MEDIUM_REMOVED)
		return e->medium_removed->medium;
	if (e->body_case == TRAC__EVENT__BODY_MEDIUM_DESTROYED)
		return e->medium_destroyed->medium;
	if (e->body_case == TRAC__EVENT__BODY_MEDIUM_RECEIVED)
		return e->medium_received->medium;
	return e->body_case == TRAC__EVENT__BODY_UPGRADED ? e->upgraded->medium : NULL;
}

/* Whether readers could take one disk for another. */
static bool has_several_disks(const struct view *v)
{
	unsigned count = 0;
	for (unsigned i = 0; i < v->parts.count && count < 2; i++)
		count += v->parts.part[i].component == TRAC__COMPONENT__DISK;
	return count > 1;
}

/* The disk of the event, as it was read; "?": not said; NULL: it is about none. */
static const char *disk_of(const Trac__Event *e)
{
	const Trac__Medium *m = brief_medium(e);
	if (!m)
		return e->body_case == TRAC__EVENT__BODY_DATA_ERASED ? "?" : NULL;
	return m->serial ? m->serial : m->wwn ? m->wwn : "?";
}

/* Appends which disks these events are about, where there are several. Returns how many it named;
 * one that follows itself is named once. */
static unsigned write_disks(const struct brief *b, const struct life_line *line, unsigned count,
			    struct buffer *out)
{
	const char *before = "";
	unsigned named = 0;
	struct buffer list;
	if (!disk_of(line->input->event) || !has_several_disks(b->view))
		return 0;
	buffer_init(&list, BRIEF_TEXT_MAX);
	for (unsigned i = 0; i < count; i++) {
		const char *disk = disk_of(line[i].input->event);
		if (!disk || !strcmp(disk, before))
			continue;
		write_format(&list, "%s%s", named++ ? ", " : "", safe(disk));
		before = disk;
	}
	if (named == 1 && !strcmp(before, "?"))
		write_format(out, "%s", _(" (disk not specified)"));
	else
		write_format(out, named == 1 ? _(" (disk %s)") : _(" (disks %s)"), text_end(&list));
	buffer_clear(&list);
	return named;
}

/* Appends the event that a correction is about, in the words of its own line, and its day. */
static void write_target(const struct brief *b, const struct life_input *at, struct buffer *out)
{
	const char *other = other_side(b->view, at);
	const struct life_line line = { .input = at };
	struct buffer words;
	char day[TIME_TEXT];
	buffer_init(&words, BRIEF_TEXT_MAX / 2);
	input_sentence(at, *other ? member_title(b->view, other) : "", b->french, &words);
	const char *text = text_end(&words);
	const char *colon = strstr(text, b->french ? "\u00a0:" : ":");
	const size_t size = strlen(text);
	words.used = colon && text_width(text, size) > NAME_COLUMNS ? (size_t)(colon - text) : size;
	write_disks(b, &line, 1, &words);
	write_format(out, _("\"%s\" of %s"), text_end(&words), brief_day(b, at, day));
	buffer_clear(&words);
}

static void write_sentence(const struct brief *b, const struct life_input *at, struct buffer *out)
{
	const Trac__Event *e = at->event;
	const bool corrects = e->body_case == TRAC__EVENT__BODY_CORRECTED;
	const struct life_input *target =
		corrects ? cited(b->view, &e->corrected->target, at->author) : NULL;
	const char *other = other_side(b->view, at);
	struct buffer name;
	buffer_init(&name, BRIEF_TEXT_MAX);
	if (target)
		write_target(b, target, &name);
	else if (*other)
		write_format(&name, "%s", member_title(b->view, other));
	input_sentence(at, text_end(&name), b->french, out);
	buffer_clear(&name);
}

void brief_event(const struct brief *b, const struct life_input *at, struct buffer *out)
{
	const struct life_line line = { .input = at };
	write_sentence(b, at, out);
	write_disks(b, &line, 1, out);
}

/* Whether its author says that it did not take place, not only that it was recorded wrongly. */
static bool is_taken_back(const struct view *v, const struct life_input *at)
{
	for (unsigned i = 0; i < v->count; i++) {
		const Trac__Event *e = v->event[i];
		if (e->body_case == TRAC__EVENT__BODY_CORRECTED
		    && e->corrected->reason == TRAC__CORRECTION_REASON__DID_NOT_OCCUR
		    && is_id(&e->corrected->target, &at->event->id)
		    && !strcmp(v->input[i].author, at->author))
			return true;
	}
	return false;
}

/* What makes the event less than it says; NULL: nothing. */
static const char *mark_of(const struct view *v, const struct life_line *line)
{
	const struct proved_entry *e = view_entry(v, line);
	if (e->contested && e->proof != LINE_PENDING)
		return e->counts ? _("in doubt, because the author's log exists in two conflicting "
				     "versions; this event still counts in the device's history")
			: _("IN DOUBT, not counted: this event comes from a log that exists in two "
			    "conflicting versions");
	if (e->proof == LINE_REVOKED)
		return _("not counted: this event's author was revoked from the network");
	if (e->proof == LINE_ORPHAN)
		return _("in doubt: this event comes from an old log that its author has since "
			 "replaced");
	if (line->notes & NOTE_CORRECTED)
		return is_taken_back(v, line->input) ? _("undone later") : _("corrected later");
	if (line->notes & NOTE_REPEATED)
		return _("repeated, counted once");
	if (line->notes & NOTE_NOT_KEEPER)
		return _("not counted: another workshop had the device or the disk");
	if (line->notes & NOTE_DISPUTED)
		return _("disputed");
	if (line->notes & NOTE_OUT_OF_ORDER
	    && line->input->event->body_case == TRAC__EVENT__BODY_CORRECTED)
		return _("this correction has no effect: only the author of an event can correct "
			 "it");
	if (line->notes & NOTE_IMPLAUSIBLE)
		return _("doubtful");
	if (e->proof == LINE_PENDING)
		return _("not signed yet");
	return line->notes & NOTE_CLOCK_SUSPECT ? _("date doubtful") : NULL;
}

/* Whether both events can share a line: of one author and day, with nothing to say against them. */
static bool is_together(const struct brief *b, const struct life_line *one,
			const struct life_line *two)
{
	char day[2][TIME_TEXT];
	bool same = !strcmp(one->input->author, two->input->author)
		    && !strcmp(brief_day(b, one->input, day[0]), brief_day(b, two->input, day[1]));
	return same && !mark_of(b->view, one) && !mark_of(b->view, two);
}

/* What stands between two sentences: a sentence that has a comma or a colon ends more clearly. */
static const char *between(const struct brief *b, const char *before, const char *text)
{
	bool plain = !strpbrk(before, ",:") && !strpbrk(text, ",:");
	return !*before ? "" : plain ? ", " : b->french ? "\u00a0; " : "; ";
}

/* The number of lines, from the first, that say the same but for the disk. text: what the first one
 * says. */
static unsigned count_same(const struct brief *b, const struct life_line *line, unsigned count,
			   const char *text)
{
	unsigned same = 1;
	bool again = true;
	while (same < count && again) {
		struct buffer now;
		buffer_init(&now, BRIEF_TEXT_MAX);
		write_sentence(b, line[same].input, &now);
		again = !strcmp(text_end(&now), text);
		same += again;
		buffer_clear(&now);
	}
	return same;
}

/* Appends what these events say, in their order; what is said again is counted. */
static void write_sentences(const struct brief *b, const struct life_line *line, unsigned count,
			    struct buffer *out)
{
	char before[BRIEF_TEXT_MAX] = "";
	for (unsigned i = 0, same; i < count; i += same) {
		struct buffer now;
		buffer_init(&now, sizeof before);
		write_sentence(b, line[i].input, &now);
		const char *text = text_end(&now);
		same = count_same(b, &line[i], count - i, text);
		write_format(out, "%s%s", between(b, before, text), text);
		if (write_disks(b, &line[i], same, out) < 2 && same > 1)
			write_format(out, _(" (%u times)"), same);
		snprintf(before, sizeof before, "%s", text);
		buffer_clear(&now);
	}
}

/* The width of the longest author, but at most a quarter of the line. */
static unsigned author_columns(const struct brief *b, const struct life_line *line, unsigned count)
{
	size_t widest = 0, most = wrap_columns(b->out) / 4;
	for (unsigned i = 0; i < count; i++) {
		const char *title = member_title(b->view, line[i].input->author);
		size_t width = text_width(title, strlen(title));
		widest = width > widest ? width : widest;
	}
	return (unsigned)(widest < most ? widest : most);
}

void brief_events(const struct brief *b, const struct life_line *line, unsigned count)
{
	unsigned columns = author_columns(b, line, count);
	for (unsigned end = count, first; end > 0; end = first) {
		first = end - 1;
		while (first > 0 && is_together(b, &line[first - 1], &line[end - 1]))
			first--;
		const struct life_line *group = &line[first];
		const struct proved_entry *e = view_entry(b->view, group);
		const char *mark = mark_of(b->view, group);
		struct buffer text;
		char day[TIME_TEXT];
		buffer_init(&text, BRIEF_TEXT_MAX);
		write_sentences(b, group, end - first, &text);
		if (mark)
			write_format(&text, " (%s)", mark);
		brief_row(b, brief_day(b, group->input, day),
			  member_title(b->view, e->author->name), columns, text_end(&text));
		buffer_clear(&text);
	}
}
