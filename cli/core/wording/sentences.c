/* What happened to a device, in short lines. */
#include "cli/core/wording/sentences.h"

#include <string.h>

#include "cli/core/contacts/contacts.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/text.h"
#include "cli/core/wording/event_sentence.h"
#include "cli/core/wording/name.h"
#include "proto/calendar/commune.h"
#include "proto/event/fact.h"
#include "proto/event/keys.h"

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
		return event_medium(e) ? "?" : NULL;
	return m->serial ? m->serial : medium_wwn(m) ? m->wwn : "?";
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
	if (entry_is_discarded(e))
		return e->counts ? _("from a discarded version of its author's log, but a failure "
				     "always counts")
			: _("not counted: this event is not proved to be in the version of its "
			    "author's log that the authority chose");
	if (e->proof == LINE_REVOKED)
		return e->counts ? _("void because its author was revoked, but a failure always counts")
			: _("not counted: this event's author was revoked from the network");
	if (e->proof == LINE_ORPHAN)
		return _("in doubt: this event comes from an old log that its author has since "
			 "replaced");
	if (line->notes & NOTE_CORRECTED)
		return is_taken_back(v, line->input) ? _("undone later") : _("corrected later");
	if (line->notes & NOTE_REPEATED)
		return _("repeated, counted once");
	if (line->notes & NOTE_NOT_KEEPER)
		return _("not counted: another workshop had the device or the disk");
	if (line->notes & NOTE_AMBIGUOUS)
		return _("not counted: it can mean several disks");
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

unsigned brief_last_events(const struct brief *b, const struct life_line *line, unsigned count,
			   struct buffer *out)
{
	unsigned first = count - 1;
	while (first > 0 && is_together(b, &line[first - 1], &line[count - 1]))
		first--;
	const char *mark = mark_of(b->view, &line[first]);
	write_sentences(b, &line[first], count - first, out);
	if (mark)
		write_format(out, " (%s)", mark);
	return first;
}

const char *brief_day(const struct brief *b, const struct life_input *at, char out[TIME_TEXT])
{
	return event_day_text(at->event, b->french, out);
}

void brief_title(const struct brief *b, const struct life *l, struct buffer *out)
{
	const char *type = word_label(&trac__device_type__descriptor, l->type, b->french);
	const char *brand = NULL, *model = NULL;
	const struct life_input *said = life_identified(l);
	const int at = life_ident(l);
	const struct ident *id = at < 0 ? NULL : &l->ident[at];
	const bool serial = id && id->kind == TRAC__IDENTIFIER_KIND__SERIAL;
	text_capitals(out, l->type == TRAC__DEVICE_TYPE__DEVICE_OTHER || !type ? _("device")
		      : type);
	if (said)
		event_model(said->event, &brand, &model);
	/* the maker of a serial stands for a brand that nobody recorded */
	brand = brand ? brand : serial ? id->scope : "";
	if (*brand && (!model || strncasecmp(model, brand, strlen(brand))))
		write_format(out, " %s", safe(brand));
	if (model && *model)
		write_format(out, " %s", safe(model));
	if (!id)
		write_format(out, "%s", _(", without an identifier of its own"));
	else if (serial)
		write_format(out, _(", serial %s"), safe(id->value));
	else
		write_format(out, ", %s %s", word_label(&trac__identifier_kind__descriptor,
							id->kind, b->french), safe(id->value));
}

/* With the member who has it, or who did that. */
static const char *const place[] = {
	[STATE_COLLECTED] = N_("Collected by %s, not in a workshop yet"),
	[STATE_RECEIVED] = N_("Received at %s"),
	[STATE_IDENTIFIED] = N_("Model identified by %s, condition not assessed yet"),
	[STATE_AUDITED] = N_("Audited at %s"),
	[STATE_IN_WORK] = N_("Being refurbished at %s"),
	[STATE_REFURBISHED] = N_("Declared refurbished at %s"),
	[STATE_STOCKED] = N_("In stock at %s"),
	[STATE_RESERVED] = N_("Reserved, in stock at %s"),
	[STATE_IN_TRANSFER] = N_("On its way, sent by %s"),
	[STATE_DISTRIBUTED] = N_("Handed over to a recipient by %s"),
	[STATE_RETURNED] = N_("Came back to %s"),
	[STATE_REFUSED] = N_("Refused by %s"),
	[STATE_DISMANTLED] = N_("Dismantled for parts by %s"),
	[STATE_WEEE] = N_("Handed over as waste (WEEE) by %s"),
	[STATE_LOST] = N_("Lost or stolen, according to %s"),
};

/* Says who announced a device: its donor, not the workshop that recorded it. */
static void write_announced(const struct brief *b, const struct life *l, struct buffer *out)
{
	const struct device_origin origin = life_origin(l, l->cycle_count - 1);
	const char *number = origin.donor ? origin.donor : "";
	char name[DONOR_NAME_SIZE];
	if (!*number)
		write_format(out, _("Announced as a donation %s, not received yet"),
				  donor_text(origin.donor_type));
	else if (b->view->home && donors_name(b->view->home, number, name))
		write_format(out, _("Announced by %s, not received yet"), safe(name));
	else
		write_format(out, strspn(number, "0123456789") == SIRET_SIZE
			     ? _("Donation announced by SIRET %s, not received yet")
			     : _("Announced by %s, not received yet"), safe(number));
}

void brief_place(const struct brief *b, const struct life *l, struct buffer *out)
{
	const struct life_input *at = life_since(l);
	const char *other = life_other_worker(l);
	const char *who = other ? other : *l->holder ? l->holder : at ? at->author : "";
	char day[TIME_TEXT];
	bool refused;
	const struct life_line *sent = life_limbo(l, &refused);
	if (life_is_void(l)) {
		write_format(out, "%s", _("Every event recorded for this item was undone or corrected"));
		return;
	}
	if (!*who || l->state == STATE_UNKNOWN) {
		write_format(out, "%s", _("Location unknown"));
		return;
	}
	if (l->state == STATE_ANNOUNCED)
		write_announced(b, l, out);
	else
		write_format(out, _(place[l->state]), member_title(b->view, who));
	if (sent) {
		const char *to = sent->input->event->transfer_sent->recipient;
		write_format(out, refused ? _(" to %s, which refused it") : _(" to %s"),
			     member_title(b->view, to));
		const struct member *m = registry_by_name(b->view->bundle.registry, to ? to : "");
		if (m && !refused && !member_may_link(m))
			write_format(out, "%s", _(", which has closed or left the network"));
	}
	if (!other && life_is_abandoned(l))
		write_format(out, "%s", _(", which has closed or left the network"));
	if (other)
		write_format(out, _(" (its arrival from %s was not recorded)"),
			     member_title(b->view, l->holder));
	if (at && (!*l->holder || sent))
		write_format(out, _(", on %s"), brief_day(b, at, day));
}

/* Appends what is known of data in this state. by: the erasure that left none; NULL: none did. */
void brief_data_state(const struct brief *b, enum data_state data, const struct life_line *by,
		       struct buffer *out)
{
	char day[TIME_TEXT] = "";
	if (by)
		brief_day(b, by->input, day);
	if (data == DATA_ERASED && by)
		write_format(out, event_is_unverified(by->input->event)
			     ? _("erased on %s, not verified") : _("erased on %s"), day);
	else if (data == DATA_ERASED)
		write_format(out, "%s", _("came new, without data"));
	else if (data == DATA_DESTROYED && by)
		write_format(out, _("destroyed on %s"), day);
	else if (data == DATA_TO_ERASE)
		write_format(out, "%s", _("NO VALID WIPE, to be erased"));
	else if (data == DATA_FAILED)
		write_format(out, "%s", _("DATA ON IT: the wipe failed"));
	else
		write_format(out, "%s", data_state_label(data, b->french));
	/* the lowest bit is the gravest */
	if (by && by->doubts)
		write_format(out, _(", BUT IN DOUBT: %s"),
			     doubt_label((enum doubt)(by->doubts & -by->doubts), b->french));
}

void brief_data(const struct brief *b, const struct part_life *p, const struct stay *s,
		struct buffer *out)
{
	const struct life_line *by = s->by;
	char name[NAME_TEXT];
	brief_data_state(b, s->data, by, out);
	/* one that was erased elsewhere is told as such: a person knows if it was used since */
	for (const struct stay *at = p->stay; by && at < s; at++) {
		if (at->erased == by->input && at->device >= 0 && at->device != s->device)
			write_format(out, _(" (the disk was wiped while it was in device %s)"),
				     life_text(&b->view->lives.life[at->device], b->french, name));
	}
}

void brief_entry(const struct brief *b, const struct life_line *line, const struct life *of,
		 struct buffer *out)
{
	char name[NAME_TEXT], day[TIME_TEXT];
	const Trac__Event *e = line->input->event;
	const Trac__Medium *m = brief_medium(e);
	write_format(out, "%s, ", brief_day(b, line->input, day));
	if (of) {
		write_format(out, "%s, ", life_text(of, b->french, name));
		brief_event(b, line->input, out);
		return;
	}
	if (m && (m->serial || medium_wwn(m)))
		write_format(out, _("disk %s, "), safe(m->serial ? m->serial : m->wwn));
	else if (e->lot)
		write_format(out, _("lot %s, "), safe(e->lot));
	event_sentence(e, "", b->french, out);
}
