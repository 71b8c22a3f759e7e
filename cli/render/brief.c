/*
 * The short answer about devices: what each is, where it is, whether data are on it, and what it
 * may be called; then what happened, and whether it is proved.
 */
#include "cli/render/brief.h"

#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "cli/core/contacts/contacts.h"
#include "cli/core/home/home.h"
#include "cli/core/output/json.h"
#include "cli/core/output/text.h"
#include "cli/core/parties/parties.h"
#include "cli/core/wording/dispute.h"
#include "cli/core/wording/erasure_text.h"
#include "cli/core/wording/event_sentence.h"
#include "cli/core/wording/lock.h"
#include "cli/core/wording/name.h"
#include "cli/terminal/wrap.h"
#include "proto/base/shell.h"
#include "proto/calendar/commune.h"
#include "proto/device/device.h"
#include "proto/event/id.h"
#include "proto/event/keys.h"
#include "proto/history/history.h"
#include "proto/verdict/verdict.h"

#define DAY_COLUMNS 10
/* A server has more disks than people read: those with data come first, the others are counted. */
#define DISKS_SHOWN 3

/* --- lines: printed here, or given to whoever shows them otherwise --- */

void brief_tell(const struct brief *b, enum ink i, const char *text)
{
	if (b->sink) {
		b->sink->say(b, i, text);
		return;
	}
	fputs(i == INK_PLAIN ? "" : ink(b->out, i), b->out);
	wrap_print(b->out, text, 0, 2);
	fputs(i == INK_PLAIN ? "" : ink(b->out, INK_PLAIN), b->out);
}

void brief_say(const struct brief *b, enum ink i, struct buffer *sentence)
{
	brief_tell(b, i, text_end(sentence));
	buffer_reset(sentence);
}

/* The same for a sentence of one piece. */
__attribute__((format(printf, 3, 4)))
static void say(const struct brief *b, enum ink i, const char *fmt, ...)
{
	char text[BRIEF_TEXT_MAX];
	va_list args;
	va_start(args, fmt);
	vsnprintf(text, sizeof text, fmt, args);
	va_end(args);
	brief_tell(b, i, text);
}

void brief_heading(const struct brief *b, const char *title)
{
	if (b->sink)
		b->sink->heading(b, title);
	else
		fprintf(b->out, "\n%s%s", title, *title ? "\n" : "");
}

void brief_row(const struct brief *b, const char *day, const char *who, unsigned columns,
	       const char *text)
{
	unsigned at = DAY_COLUMNS + 2;
	if (b->sink) {
		b->sink->row(b, day, who, text);
		return;
	}
	fprintf(b->out, "%s  ", day);
	if (columns) {
		wrap_cell(b->out, who, columns);
		fputs("  ", b->out);
		at += columns + 2;
	}
	wrap_print(b->out, text, at, at);
}

/* Says what to look up to see only the device that was just named. */
static void say_query(const struct brief *b, const char *query)
{
	if (b->sink)
		b->sink->query(b, query);
	else
		fprintf(b->out, "  %s\n", shell_command("trac show %s", query).text);
}

void brief_lead(const struct brief *b, const struct life *l)
{
	const int at = life_ident(l);
	if (b->sink && at >= 0)
		say_query(b, l->ident[at].value);
}

static const char *colon(const struct brief *b)
{
	return b->french ? "\u00a0: " : ": ";
}

/* Names a device with what is known of it in one line each, and what to type to see it alone. */
static void print_named(const struct brief *b, const struct life *l, bool says_place)
{
	const struct lives *all = &b->view->lives;
	const int at = life_ident(l);
	char reference[REFERENCE_MAX];
	unsigned bearers = 0;
	struct buffer text;
	buffer_init(&text, BRIEF_TEXT_MAX);
	brief_title(b, l, &text);
	brief_say(b, INK_STRONG, &text);
	if (says_place) {
		brief_place(b, l, &text);
		brief_say(b, INK_PLAIN, &text);
	}
	for (unsigned i = 0; at >= 0 && i < all->count; i++)
		bearers += life_bears(&all->life[i], l->ident[at].value);
	say_query(b, bearers == 1 ? l->ident[at].value :
		  bundle_reference(view_entry(b->view, &l->line[l->line_count - 1]), reference));
	buffer_clear(&text);
}

/* --- what it may be called --- */

/* The size of the reason without its source, which stands in brackets at its end. */
static size_t reason_size(const struct verdict *d, const char *reason)
{
	char source[VERDICT_REASON_MAX];
	size_t size = strlen(reason), tail;
	snprintf(source, sizeof source, " (%s)", d->source ? d->source : "");
	tail = strlen(source);
	return size > tail && !strcmp(reason + size - tail, source) ? size - tail : size;
}

/* The size of the reasons up to the end of the one that begins at `from`. */
static size_t reason_end(const char *reason, size_t from, size_t size, const char *between)
{
	const char *end = memmem(reason + from, size - from, between, strlen(between));
	return end ? (size_t)(end - reason) : size;
}

/* The work that an event records, in its order. */
static const struct { unsigned tag; const char *work, *action; } works[] = {
	{ TRAC__EVENT__BODY_RECEIVED, N_("find out who donated it"), NULL },
	{ TRAC__EVENT__BODY_IDENTIFIED, N_("check its type and model"), NULL },
	{ TRAC__EVENT__BODY_DATA_ERASED, N_("wipe its disk"), "wiped" },
	{ TRAC__EVENT__BODY_REPAIRED, N_("repair it"), "repaired" },
	{ TRAC__EVENT__BODY_TESTED, N_("test it"), "tested" },
	{ TRAC__EVENT__BODY_UNLOCKED, N_("ask the donor to unlock the device"), "unlocked" },
};

static bool is_at_this_workshop(const struct brief *b, const struct life *l)
{
	char member[MEMBER_NAME_MAX + 1];
	if (!life_is_here(l) || !b->view->home)
		return false;
	home_member(b->view->home, member);
	return !strcmp(l->holder, member);
}

/* A repair clears only the defect that it names. */
static void write_repairs(const struct life *l, const char *number, struct buffer *out)
{
	uint32_t defects = 0;
	for (unsigned i = 0; i < l->line_count; i++) {
		if (line_counts(&l->line[i]) && l->line[i].cycle + 1 == l->cycle_count)
			defects = defects_after(defects, l->line[i].input->event);
	}
	for (int function = 1; function < 32; function++) {
		const char *word = word_of(&trac__function__descriptor, function, false);
		if (word && defects >> function & 1)
			write_format(out, "  %s\n",
				     shell_command("trac record repaired %s operation=%s", number,
						   word)
					     .text);
	}
}

/* Says what to do before a device may be called refurbished, and how trac scan calls it. */
static void print_lacks(const struct brief *b, const struct life *l, const struct verdict *d)
{
	const int at = life_ident(l);
	const char *number = at < 0 ? NULL : l->ident[at].value;
	struct buffer work, kinds, commands = { .max = BRIEF_TEXT_MAX };
	buffer_init(&work, BRIEF_TEXT_MAX / 4);
	buffer_init(&kinds, BRIEF_TEXT_MAX / 4);
	for (size_t i = 0; i < sizeof works / sizeof *works; i++) {
		const struct kind *k = kind_by_tag(works[i].tag);
		const char *between = work.used ? ", " : "";
		if (!(d->lacks & VERDICT_LACKS(k->tag)))
			continue;
		const bool is_reset = k->tag == TRAC__EVENT__BODY_DATA_ERASED && life_is_phone(l);
		write_format(&work, "%s%s", between,
			     is_reset ? _("reset it to its factory settings") : _(works[i].work));
		write_format(&kinds, b->french ? "%s«\u00a0%s\u00a0»" : "%s\"%s\"", between,
			     b->french ? k->label_fr : k->label);
		if (number && k->tag == TRAC__EVENT__BODY_TESTED)
			write_format(
				&commands, _("  %s  # passed, or failed=keyboard,battery\n"),
				shell_command(_("trac record tested %s OUTCOME"), number).text);
		else if (number && k->tag == TRAC__EVENT__BODY_REPAIRED && life_defects(l))
			write_repairs(l, number, &commands);
		else if (number && works[i].action)
			write_format(&commands, "  %s\n",
				     shell_command("trac record %s %s",
						   is_reset ? "reset" : works[i].action, number)
					     .text);
		else if (number)
			write_format(&commands, "  %s\n",
				     shell_command("trac edit %s %s", number,
						   k->tag == TRAC__EVENT__BODY_RECEIVED
							   ? "donor_type=TYPE"
							   : "type=TYPE")
					     .text);
	}
	if (commands.used && !b->sink) {
		say(b, INK_PLAIN, _("Next: %s. Then record it:"), text_end(&work));
		fputs(text_end(&commands), b->out);
	} else if (work.used)
		say(b, INK_PLAIN, _("Next: %s. Then scan the device and choose %s."),
				  text_end(&work),
		    text_end(&kinds));
	buffer_clear(&work);
	buffer_clear(&kinds);
	buffer_clear(&commands);
}

/* Nobody asks that of a device that is lost, refused, taken apart or in after-sales. */
void brief_verdict(const struct brief *b, unsigned life)
{
	struct verdict all[RULE_COUNT];
	const struct life *l = &b->view->lives.life[life];
	const struct verdict *d = &all[RULE_REFURBISHED];
	struct buffer text;
	if (!l->cycle_count || l->state == STATE_REFUSED || l->state == STATE_DISMANTLED
	    || l->state == STATE_WEEE || l->state == STATE_LOST || life_holds_user_files(l))
		return;
	verdicts_judge(&b->view->lives, &b->view->parts, life, l->cycle_count - 1, all);
	buffer_init(&text, BRIEF_TEXT_MAX);
	write_format(&text, "%s%s", _("May be called \"refurbished\": "),
		     d->truth == TRUE_ && d->unverified ? _("yes, though a disk wipe was not "
							    "verified") :
		     d->truth == TRUE_ ? _("yes") : d->truth == FALSE_ ? _("no") : _("not yet"));
	if (d->truth != TRUE_) {
		write_format(&text, " (");
		const char *reason = b->french ? d->reason_fr : d->reason;
		const char *between = b->french ? "\u00a0; " : "; ";
		size_t whole = reason_size(d, reason), size = reason_end(reason, 0, whole, between);
		size_t before = text_width((const char *)text.data, text.used) + strlen("(, ...)");
		while (size < whole) {
			size_t more = reason_end(reason, size + strlen(between), whole, between);
			if (!b->sink
			    && before + text_width(reason, more) > 2 * wrap_columns(b->out))
				break;
			size = more;
		}
		write_bytes(&text, reason, size);
		if (size < whole)
			write_format(&text, ", ...");
		write_format(&text, ")");
	}
	brief_say(b, INK_PLAIN, &text);
	buffer_clear(&text);
	if (d->truth != TRUE_ && is_at_this_workshop(b, l))
		print_lacks(b, l, d);
}

/* --- whether data are on its disks --- */

/* Says how a person settles a failed erasure that may have been done again since; nothing if none
 * was. holder: who has the disk. */
static void print_retry(const struct brief *b, const struct wipe_failure *w, const char *holder)
{
	char day[TIME_TEXT], reference[REFERENCE_MAX];
	if (!w->retry)
		return;
	const char *author = w->at->input->author;
	brief_day(b, w->retry->input, day);
	if (strcmp(author, holder))
		say(b, INK_PLAIN, _("To do: wipe the disk, because %s recorded a failed wipe. A "
				    "successful wipe is also recorded, on %s. If you are sure that "
				    "it was a retry on this disk, ask that member to correct the "
				    "record of the failure instead:"),
				  member_title(b->view, author), day);
	else
		say(b, INK_PLAIN, _("To do: wipe the disk, because a failed wipe is recorded. A "
				    "successful wipe is also recorded, on %s. If you are sure that "
				    "it was a retry on this disk, correct the record of the "
				    "failure instead:"), day);
	say(b, INK_PLAIN, "  %s",
	    shell_command("trac undo %s", bundle_reference(view_entry(b->view, w->at), reference))
		    .text);
}

/* The reception with which the device came first, if that was after the erasure; NULL: it came
 * before, or in another way. */
static const struct life_line *late_reception(const struct life *l, const struct life_line *by)
{
	const uint64_t arrivals = EVENT_KIND(RECEIVED) | EVENT_KIND(COLLECTED)
				  | EVENT_KIND(TRANSFER_RECEIVED);
	const struct life_line *first = life_find_first(l, ANY_CYCLE, arrivals);
	const Trac__Event *e = first ? first->input->event : NULL;
	return e && e->body_case == TRAC__EVENT__BODY_RECEIVED
	       && e->time_ms > by->input->event->time_ms ? first : NULL;
}

/* Explains an erasure that an arrival has made void; by is that erasure, or NULL. If the first
 * reception is dated later, it may only have been recorded late. */
static void print_late_entry(const struct brief *b, const struct life *l,
			     const struct life_line *by)
{
	char day[TIME_TEXT], reference[REFERENCE_MAX];
	if (!by || !life_is_here(l))
		return;
	const struct life_line *came = late_reception(l, by);
	say(b, INK_PLAIN, _("The wipe on %s does not count, because it is dated before the device "
			    "arrived."),
	    brief_day(b, by->input, day));
	if (!came)
		return;
	if (strcmp(came->input->author, l->holder)) {
		say(b, INK_PLAIN, _("To do: wipe the disk again. Or, if the device's arrival date "
				    "is wrong, ask %s to correct it. The earlier wipe will then "
				    "count, if the device arrived on or before %s."),
		    member_title(b->view, came->input->author), day);
		return;
	}
	say(b, INK_PLAIN, _("To do: wipe the disk again. Or, if the device really arrived on or "
			    "before %s, correct its arrival date so that the earlier wipe counts:"),
	    day);
	say(b, INK_PLAIN, "  %s",
	    shell_command(_("trac edit %s date=YYYY-MM-DD"),
			  bundle_reference(view_entry(b->view, came), reference))
		    .text);
}

/* Whether people call what holds its data a disk. */
static bool has_disks(const struct life *l)
{
	return !life_is_phone(l)
	       && (l->type <= TRAC__DEVICE_TYPE__LAPTOP || l->type == TRAC__DEVICE_TYPE__SERVER
		   || l->type == TRAC__DEVICE_TYPE__DEVICE_OTHER);
}

/* Returns a wipe or destruction that counts for a device's unnamed storage, preferably a doubtful
 * one, or NULL. In a dispute, it may belong to the other version of the history. */
static const struct life_line *find_unnamed_erasure(const struct parts *p, unsigned life)
{
	const struct life_line *by = NULL;
	for (unsigned i = 0; i < p->unnamed_count && !(by && by->doubts); i++) {
		if (p->unnamed[i].device == life && p->unnamed[i].by)
			by = p->unnamed[i].by;
	}
	return by;
}

/* Says how a device was erased whose storage nobody named. */
static void print_nameless(const struct brief *b, unsigned life)
{
	const struct life *l = &b->view->lives.life[life];
	const struct life_line *by = find_unnamed_erasure(&b->view->parts, life);
	const bool erased = by && by->input->event->body_case == TRAC__EVENT__BODY_DATA_ERASED;
	struct buffer data;
	buffer_init(&data, BRIEF_TEXT_MAX / 2);
	brief_data_state(b, !by ? l->data : erased ? DATA_ERASED : DATA_DESTROYED, by, &data);
	say(b, by && by->doubts ? INK_STRONG : INK_PLAIN, _("Storage: %s"), text_end(&data));
	buffer_clear(&data);
}

/* Says what is known of the disks for which there is no line. */
static void print_more(const struct brief *b, unsigned all, unsigned open)
{
	if (open > DISKS_SHOWN)
		say(b, INK_PLAIN, _("Disks not listed above: %u, including %u WITHOUT A VALID "
				    "WIPE"),
		    all - DISKS_SHOWN, open - DISKS_SHOWN);
	else if (all > DISKS_SHOWN)
		say(b, INK_PLAIN, _("Disks not listed above: %u, all recorded as new, wiped or destroyed"),
		    all - DISKS_SHOWN);
}

/* Prints disks without a serial: those that a person must look after, or the others. Returns their
 * number. shown: disks of the device that stand above. */
static unsigned print_unnamed_disks(const struct brief *b, unsigned life, bool open, unsigned shown)
{
	const struct parts *p = &b->view->parts;
	const struct life *l = &b->view->lives.life[life];
	char size[NUMBER_TEXT];
	unsigned count = 0;
	struct buffer looks, data;
	buffer_init(&looks, BRIEF_TEXT_MAX / 2);
	buffer_init(&data, BRIEF_TEXT_MAX / 2);
	for (unsigned i = 0; i < p->unnamed_count; i++) {
		const struct unnamed *u = &p->unnamed[i];
		const char *type = word_label(&trac__medium_type__descriptor, u->type, b->french);
		const bool is_open = !data_is_gone(disk_data(u->data, u->by));
		if (u->device != life || is_open != open || count++ >= DISKS_SHOWN)
			continue;
		buffer_reset(&looks);          /* "SSD, 256 GB, no serial" */
		buffer_reset(&data);
		if (type)
			write_format(&looks, "%s, ", type);
		if (u->capacity_bytes)
			write_format(&looks, "%s, ", size_text(u->capacity_bytes, b->french, size));
		write_format(&looks, "%s", _("no serial"));
		if (u->data == DATA_FAILED)
			write_format(&data, "%s", _("ERASURE FAILED"));
		else
			brief_data_state(b, u->data, u->by, &data);
		say(b, open ? INK_STRONG : INK_PLAIN, shown + count > 1 ? _("1 more disk (%s): %s")
		    : _("Disk (%s): %s"), text_end(&looks), text_end(&data));
		print_retry(b, &u->failure, l->holder);
		print_late_entry(b, l, u->outdated);
	}
	buffer_clear(&data);
	buffer_clear(&looks);
	print_more(b, count, open ? count : 0);
	return count;
}

/* Prints at most room disks, those that a person must look after, as data are on them or their
 * erasure is doubtful, or the others. Returns how many there are; adds those with data to *left. */
static unsigned print_disks(const struct brief *b, unsigned life, bool open, unsigned room,
			    unsigned *left)
{
	unsigned count = 0;
	struct buffer data;
	buffer_init(&data, BRIEF_TEXT_MAX / 2);
	for (unsigned i = 0; i < b->view->parts.count; i++) {
		const struct part_life *p = &b->view->parts.part[i];
		const struct stay *s = &p->stay[p->stay_count - 1];
		if (p->component != TRAC__COMPONENT__DISK || s->device != (int)life)
			continue;
		const struct life_line *by = s->by;
		if (data_is_gone(disk_data(s->data, by)) == open)
			continue;
		*left += data_is_left(s->data);
		if (++count > room)
			continue;
		buffer_reset(&data);
		brief_data(b, p, s, &data);
		say(b, open ? INK_STRONG : INK_PLAIN, _("Disk %s: %s"), safe(p->said), text_end(&data));
		print_retry(b, &p->failure, s->holder);
		print_late_entry(b, &b->view->lives.life[life], s->outdated);
	}
	buffer_clear(&data);
	return count;
}

/* Prints the advice about built-in storage, which has no line of its own. */
static void print_storage_advice(const struct brief *b, unsigned life)
{
	const struct life *l = &b->view->lives.life[life];
	const struct parts *p = &b->view->parts;
	for (unsigned i = 0; i < p->unnamed_count && !has_disks(l); i++) {
		if (p->unnamed[i].device != life)
			continue;
		print_retry(b, &p->unnamed[i].failure, l->holder);
		print_late_entry(b, l, p->unnamed[i].outdated);
	}
}

static void print_present_disks(const struct brief *b, unsigned life)
{
	const struct life *l = &b->view->lives.life[life];
	char day[TIME_TEXT];
	if (l->handed_back_at >= 0 && data_is_left(l->data)) {
		brief_tell(b, INK_PLAIN,
		    _("The disks contain the files of the user, who got the device back after a "
		      "repair."));
		return;
	}
	if (life_holds_user_files(l)) {
		brief_tell(b, INK_STRONG,
		    _("The disks contain the user's files. Do not wipe them unless the device goes "
		      "to somebody else."));
		if (l->has_foreign_data)
			brief_tell(b, INK_STRONG, _("Wipe only the disk that was installed during "
						    "the repair."));
		return;
	}
	if (l->came_back_at >= 0 && l->handed_back_at < 0 && l->state == STATE_DISTRIBUTED)
		say(b, INK_STRONG, _("The device was seen in a workshop on %s, after it had been "
				     "handed over. Record its return."),
		    brief_day(b, l->line[l->came_back_at].input, day));
	unsigned left = 0, open = print_disks(b, life, true, DISKS_SHOWN, &left);
	unsigned room = open < DISKS_SHOWN ? DISKS_SHOWN - open : 0;
	unsigned all = open + print_disks(b, life, false, room, &left);
	print_more(b, all, open);
	open = has_disks(l) ? print_unnamed_disks(b, life, true, all) : 0;
	all += open;
	if (has_disks(l) && (all || l->disk_count > 1))
		all += print_unnamed_disks(b, life, false, all);
	if (!left && !open) {
		/* what is known of all disks together, where no list of them says it */
		if (l->data == DATA_UNKNOWN && l->disk_missing)
			brief_tell(b, INK_STRONG,
			    _("Disks: the location of one disk is unknown. Record its removal, or "
			      "record which disks the device now contains."));
		else if (l->data == DATA_UNKNOWN && !has_disks(l)
		    && l->type != TRAC__DEVICE_TYPE__SCREEN)
			brief_tell(b, INK_STRONG, _("Data: no wipe is recorded, so the device may "
						    "still contain data"));
		else if (l->data == DATA_UNKNOWN && l->type != TRAC__DEVICE_TYPE__SCREEN
			 && !(l->disk_count && l->disk->place == DISK_DISPLACED))
			brief_tell(
				b, INK_STRONG,
				_("Disks: none is recorded, so the device may still contain data"));
		else if (l->data == DATA_WEAK)
			say(b, INK_STRONG, has_disks(l) ? _("Disks: %s") : _("Storage: %s"),
			    data_state_label(l->data, b->french));
		else if (data_is_left(l->data))
			say(b, INK_STRONG, has_disks(l) ? _("Disks: %s") : _("Storage: %s"),
			    all ? _("NO RECORDED WIPE of an unlisted disk with no serial number")
			    : l->data == DATA_FAILED ? _("DATA ON IT: the wipe failed")
						     : _("NO VALID WIPE, to be erased"));
		else if (!all
			 && (l->data == DATA_NO_MEDIUM
			     || (data_is_gone(l->data) && l->disk_count
				 && l->disk[l->disk_count - 1].place >= DISK_REMOVED)))
			say(b, INK_PLAIN, _("Disks: %s"), _("none installed"));
		else if (!all && l->data != DATA_UNKNOWN)
			print_nameless(b, life);
	}
	print_storage_advice(b, life);
}

void brief_disks(const struct brief *b, unsigned life)
{
	print_present_disks(b, life);
	brief_former_disks(b, life);
}

static void print_required_method(const struct brief *b, const struct life *l)
{
	const struct view *v = b->view;
	const struct device_erasure e = device_erasure(&v->lives, l);
	if (life_is_here(l) && life_step(l) == STEP_WIPE
	    && e.method)
		say(b, INK_STRONG, _("Not ready: %s."), _(erasure_method_advice(e.method)));
}

/* Prints one line for each obligation that the current cycle breaks. */
static void print_breaches(const struct brief *b, unsigned life)
{
	const struct life *l = &b->view->lives.life[life];
	struct verdict all[RULE_COUNT];
	if (!l->cycle_count)
		return;
	verdicts_judge(&b->view->lives, &b->view->parts, life, l->cycle_count - 1, all);
	const unsigned broken = obligations_broken(l, l->cycle_count - 1, all);
	for (enum rule r = 0; r < RULE_COUNT; r++) {
		if (broken >> r & 1)
			say(b, INK_STRONG, _("RULE NOT MET, \"%s\": %s"), rule_label(r, b->french),
			    b->french ? all[r].reason_fr : all[r].reason);
	}
}

/* --- alarms: what happened to which disk, and what to do now --- */

/* Explains an alarm that may come from an event that was not recorded, or was recorded wrongly. */
static void print_other_cause(const struct brief *b, const struct alarm *a)
{
	char day[TIME_TEXT], reference[REFERENCE_MAX];
	const struct life *l = a->device < 0 ? NULL : &b->view->lives.life[a->device];
	const Trac__Event *e = a->at->event;
	const int name = l ? life_ident(l) : -1;
	if (a->is_weak)
		brief_tell(b, INK_PLAIN,
			   _("A wipe is recorded, but the donor's data require a stronger one."));
	if (a->late)
		say(b, INK_PLAIN, _("An event dated %s reports that the device still held data, "
				    "after its recorded departure. If the device had come back to "
				    "the workshop by then, record its return with the true "
				    "date."), brief_day(b, a->late, day));
	if (!a->after_sales || name < 0 || e->body_case != TRAC__EVENT__BODY_MADE_AVAILABLE)
		return;
	brief_tell(b, INK_PLAIN, _("If the device went back to the user who brought it for repair, "
				   "correct the record with these commands:"));
	say(b, INK_PLAIN, "  %s",
	    shell_command("trac undo %s",
			  bundle_reference(view_entry_at(b->view, a->at), reference))
		    .text);
	say(b, INK_PLAIN, "  %s",
	    shell_command("trac record handed_back %s=%s date=%s",
			  word_of(&trac__identifier_kind__descriptor, l->ident[name].kind, false),
			  l->ident[name].value, date_text(e->time_ms, event_zone(e), false, day))
		    .text);
}

void brief_alarm(const struct brief *b, const struct alarm *a, bool device)
{
	const unsigned kind = a->at->event->body_case;
	struct buffer text;
	char day[TIME_TEXT];
	buffer_init(&text, BRIEF_TEXT_MAX);
	if (a->unknown)
		write_format(&text, "%s", _("ALARM: the device left the workshop without a "
					    "recorded wipe"));
	else if (a->said)
		write_format(&text, a->kind == ALARM_REUSED
			     ? _("ALARM: disk %s was put into another device without a valid wipe")
			     : _("ALARM: disk %s left without a valid wipe"), safe(a->said));
	else
		write_format(&text, "%s", a->kind == ALARM_REUSED
			     ? _("ALARM: a disk (serial unknown) that has no valid wipe was put "
				 "into another device")
			     : _("ALARM: a disk (serial unknown) left the workshop without a valid "
				 "wipe"));
	write_format(&text, "%s", colon(b));
	brief_event(b, a->at, &text);
	write_format(&text, " (%s, %s)", member_title(b->view, a->at->author),
		     brief_day(b, a->at, day));
	brief_say(b, INK_ALARM, &text);
	if (device && a->device >= 0) {
		write_format(&text, "%s", _("Device: "));
		brief_title(b, &b->view->lives.life[a->device], &text);
		brief_say(b, INK_PLAIN, &text);
		brief_lead(b, &b->view->lives.life[a->device]);
	}
	brief_tell(b, INK_PLAIN, a->kind == ALARM_REUSED
		   ? _("To do: wipe the disk in the device where it is now installed, and record "
		       "the wipe.")
		   : kind == TRAC__EVENT__BODY_LOST
		   ? _("To do: inform the donor now, because the data on the lost or stolen disk "
		       "may be read.")
		   : kind == TRAC__EVENT__BODY_TRANSFER_SENT
		   ? _("To do: ask the receiving workshop to wipe the disk and record the wipe.")
		   : _("To do: get the disk back and wipe it, or inform the donor. If the disk was "
		       "wiped before it left the workshop, record that wipe."));
	print_other_cause(b, a);
	brief_heading(b, "");
	buffer_clear(&text);
}

void brief_alarms(const struct brief *b, int life)
{
	const struct parts *p = &b->view->parts;
	for (unsigned i = p->alarm_count; i-- > 0;) {
		if (p->alarm[i].device == life && !p->alarm[i].healed)
			brief_alarm(b, &p->alarm[i], false);
	}
}

/* --- a disk, a memory module or a battery that was asked for --- */

static void write_part(const struct brief *b, const struct part_life *p, struct buffer *out)
{
	char size[NUMBER_TEXT];
	const char *type = word_label(&trac__medium_type__descriptor, p->medium_type, b->french);
	if (p->component == TRAC__COMPONENT__DISK)
		write_format(out, _("DISK %s"), safe(p->said));
	else if (p->component == TRAC__COMPONENT__RAM)
		write_format(out, _("MEMORY %s"), safe(p->said));
	else if (p->component == TRAC__COMPONENT__BATTERY_PACK)
		write_format(out, _("BATTERY %s"), safe(p->said));
	else
		write_format(out, _("PART %s"), safe(p->said));
	if (type)
		write_format(out, ", %s", type);
	if (p->capacity_bytes)
		write_format(out, ", %s", size_text(p->capacity_bytes, b->french, size));
}

/* Prints where it is now, and first of all whether data are on it. */
static void print_part(const struct brief *b, const struct part_life *p)
{
	const struct stay *now = &p->stay[p->stay_count - 1];
	const struct life *l = now->device < 0 ? NULL : &b->view->lives.life[now->device];
	const struct life_line *by = now->by;
	struct buffer text;
	buffer_init(&text, BRIEF_TEXT_MAX);
	write_part(b, p, &text);
	if (p->component == TRAC__COMPONENT__DISK) {
		write_format(&text, "%s", colon(b));
		brief_data(b, p, now, &text);
		if (by && !data_is_left(now->data))
			write_format(&text, " (%s)", member_title(b->view, by->input->author));
	}
	brief_say(b, INK_STRONG, &text);
	print_retry(b, &p->failure, now->holder);
	if (l) {
		print_late_entry(b, l, now->outdated);
		write_format(&text, "%s", _("In: "));
		brief_title(b, l, &text);
		brief_say(b, INK_PLAIN, &text);
		brief_lead(b, l);
		brief_place(b, l, &text);
	} else if (now->data == DATA_DESTROYED) {
		write_format(&text, "%s", _("This part is no longer in any device"));
	} else {
		write_format(&text, _("Loose part, in stock at %s"),
				    member_title(b->view, now->holder));
	}
	brief_say(b, INK_PLAIN, &text);
	buffer_clear(&text);
}

/* Prints where the parts that the query names are and were, now first. */
static void print_parts(const struct brief *b)
{
	const struct parts *all = &b->view->parts;
	for (unsigned i = 0; i < all->count; i++) {
		const struct part_life *p = &all->part[i];
		if (!view_asks_for(b->view, p))
			continue;
		for (unsigned k = all->alarm_count; k-- > 0;) {
			const struct alarm *a = &all->alarm[k];
			if (!a->healed && !strcmp(a->medium.value, p->ident.value))
				brief_alarm(b, a, false);
		}
		print_part(b, p);
		brief_heading(b, _("Where this part has been, and since when:"));
		for (unsigned k = p->stay_count; k-- > 0;) {
			const struct stay *s = &p->stay[k];
			struct buffer text;
			char day[TIME_TEXT];
			buffer_init(&text, BRIEF_TEXT_MAX);
			if (s->device < 0)
				write_format(&text, "%s", _("in stock"));
			else
				brief_title(b, &b->view->lives.life[s->device], &text);
			if (*s->holder)
				write_format(&text, " (%s)", member_title(b->view, s->holder));
			if (p->component == TRAC__COMPONENT__DISK) {
				write_format(&text, "%s", colon(b));
				brief_data(b, p, s, &text);
			}
			brief_row(b, brief_day(b, s->from, day), "", 0, text_end(&text));
			buffer_clear(&text);
		}
	}
}

/* Whether the event is about a disk other than the one that is asked for. */
static bool is_of_other_disk(const struct view *v, const Trac__Event *e)
{
	const Trac__Medium *m = brief_medium(e);
	Trac__Identifier i = TRAC__IDENTIFIER__INIT;
	struct part_life p = { .said = NULL };
	if (!m || !m->serial)
		return false;
	i.kind = TRAC__IDENTIFIER_KIND__MEDIUM_SERIAL;
	i.value = m->serial;
	ident_normalise(&i, &p.ident);
	return !view_asks_for(v, &p);
}

/* Says what is known of the disk that is asked for when all events that name it were taken back. */
static void print_void_disk(const struct brief *b)
{
	const struct view *v = b->view;
	for (unsigned i = 0; i < v->lives.other_count && !v->lives.count; i++) {
		const struct life_line *line = &v->lives.other[i];
		const Trac__Medium *m = brief_medium(line->input->event);
		struct buffer text;
		if (!m || !m->serial || !(line->notes & NOTE_CORRECTED)
		    || is_of_other_disk(v, line->input->event))
			continue;
		const struct part_life p = {
			.said = m->serial, .component = TRAC__COMPONENT__DISK,
			.medium_type = m->type, .capacity_bytes = m->capacity_bytes,
		};
		buffer_init(&text, BRIEF_TEXT_MAX);
		write_part(b, &p, &text);
		write_format(&text, "%s%s", colon(b),
			_("MAY CONTAIN DATA, no valid wipe is recorded"));
		brief_say(b, INK_STRONG, &text);
		buffer_clear(&text);
		brief_tell(b, INK_PLAIN, _("Every event recorded for this item was undone"));
		brief_heading(b, "");
		return;
	}
}

/* --- devices --- */

static bool share_event(const struct life *a, const struct life *b)
{
	for (unsigned i = 0; i < a->line_count; i++) {
		if (life_line_of(b, a->line[i].input))
			return true;
	}
	return false;
}

static void print_disputes(const struct brief *b, const struct life *l)
{
	struct buffer text;
	buffer_init(&text, BRIEF_TEXT_MAX);
	for (struct dispute d = { 0 }; l->dispute && dispute_next(b->view, NULL, &d);) {
		if (!dispute_is_about(&d, l) || dispute_kind(&d) == DISPUTE_NOT_COUNTED)
			continue;
		write_format(&text, "%s", _("DISPUTE: "));
		dispute_write(b, &d, &text);
		brief_say(b, INK_ALARM, &text);
	}
	buffer_clear(&text);
}

static void print_other_versions(const struct brief *b)
{
	const struct lives *all = &b->view->lives;
	for (unsigned i = 0; i < all->count; i++) {
		if (!view_is_other_version(b->view, i))
			continue;
		brief_heading(b, _("The other workshop's version of this history:"));
		brief_alarms(b, (int)i);
		brief_events(b, all->life[i].line, all->life[i].line_count);
	}
}

/* Names the donor if this node knows the name. Others may see the screen, so a private person is
 * not named. The place of an announced device already names its donor. */
static void print_donor(const struct brief *b, const struct life *l)
{
	struct donor donor;
	struct fault ignored; /* The history is complete without the name. */
	if (!b->view->home || !l->cycle_count || l->state == STATE_ANNOUNCED)
		return;
	const struct device_origin origin = life_origin(l, l->cycle_count - 1);
	if (!origin.donor_line || origin.donor_type == TRAC__DONOR_TYPE__INDIVIDUAL)
		return;
	if (parties_find_donor(b->view->home, origin.donor_line, &donor, &ignored) == 0
	    && *donor.name)
		say(b, INK_PLAIN, "%s%s%s", _("Donor"), colon(b), safe(donor.name));
}

static void print_device(const struct brief *b, unsigned life)
{
	const struct lives *all = &b->view->lives;
	const struct life *l = &all->life[life];
	bool any = false;
	struct buffer text;
	brief_alarms(b, (int)life);
	print_disputes(b, l);
	buffer_init(&text, BRIEF_TEXT_MAX);
	brief_title(b, l, &text);
	brief_say(b, INK_STRONG, &text);
	brief_place(b, l, &text);
	brief_say(b, INK_PLAIN, &text);
	print_donor(b, l);
	locks_write(life_locks(l, l->cycle_count), b->french, &text);
	if (text.used)
		say(b, INK_STRONG, _("Locked: %s"), text_end(&text));
	buffer_clear(&text);
	if (l->state != STATE_ANNOUNCED && !life_is_void(l)) {
		brief_disks(b, life);
		print_required_method(b, l);
		brief_verdict(b, life);
	}
	print_breaches(b, life);
	brief_heading(b, "");
	brief_events(b, l->line, l->line_count);
	print_other_versions(b);
	/* the devices that were taken for this one: it may be one of them, typed wrongly */
	for (unsigned i = 0; i < all->count && life_is_void(l); i++) {
		if (i == life || !share_event(l, &all->life[i]))
			continue;
		if (!any)
			brief_heading(b, _("The undone events also named these devices:"));
		any = true;
		print_named(b, &all->life[i], true);
	}
}

static void print_several(const struct brief *b)
{
	const struct view *v = b->view;
	const bool is_event = view_is_of_event(v);
	if (is_event) {                        /* all that the view knows of these devices */
		brief_events(b, v->lives.life[0].line, v->lives.life[0].line_count);
		brief_heading(b, "");
	}
	say(b, INK_PLAIN, _("%u devices have this identifier. To see one of them:"),
			  v->asked_count);
	for (unsigned i = 0; i < v->lives.count; i++) {
		if (!v->asked[i])
			continue;
		brief_heading(b, "");
		/* an event alone does not say where its devices are now */
		print_named(b, &v->lives.life[i], !is_event);
	}
}

/* --- what is proved --- */

/* Appends how many lines are not proved for this reason. */
static void write_unproved(struct buffer *out, const char *why, unsigned count)
{
	if (count)
		write_format(out, "%s%s (%u)", out->used ? ", "
			: _("All events are signed and verified, EXCEPT: "),
			     why, count);
}

void brief_tell_reach(const struct brief *b)
{
	struct buffer text;
	buffer_init(&text, BRIEF_TEXT_MAX);
	view_write_gaps(b->view, b->french, &text);
	if (text.used)
		brief_say(b, reach_is_here(&b->view->reach) ? INK_STRONG : INK_PLAIN, &text);
	buffer_clear(&text);
}

static void print_proof(const struct brief *b)
{
	const struct view *v = b->view;
	unsigned forked = 0;
	struct buffer text;
	/* what is not signed yet is in no history */
	for (unsigned i = 0; i < v->bundle.count; i++)
		forked += v->bundle.entry[i].contested && v->bundle.entry[i].proof != LINE_PENDING;
	buffer_init(&text, BRIEF_TEXT_MAX);
	write_unproved(&text, _("not signed yet"), v->pending);
	write_unproved(&text, _("from a revoked member"), v->revoked);
	write_unproved(&text, _("events in doubt because their author's log exists in two "
				"conflicting versions"), forked);
	write_unproved(&text, _("signed events that are not proved to be in the final version of "
				"their author's log"),
			      v->orphans);
	write_unproved(&text, _("events written by a newer version of tracd and unreadable here"),
			      v->unreadable);
	write_unproved(&text, _("the list of network members, in doubt because it exists in two "
				"conflicting versions"),
		       bundle_members_forked(&v->bundle));
	bool proved = !text.used;
	if (proved)
		write_format(&text, "%s", _("All lines are signed and verified."));
	brief_say(b, proved ? INK_GOOD : INK_STRONG, &text);
	buffer_clear(&text);
	if (v->bundle.message->cut)
		brief_tell(b, INK_PLAIN, _("The result is incomplete, because there are too many "
					   "events. Use a more specific identifier."));
}

/* --- all of it --- */

/* Whether the query is an identifier of a part, and of no device itself. */
static bool asks_part(const struct view *v)
{
	char value[IDENT_READINGS_MAX][TEXT_MAX + 1];
	const char *query = v->bundle.message->query;
	const unsigned count = ident_readings(query ? query : "", value);
	for (unsigned i = 0; i < v->lives.count; i++) {
		for (unsigned k = 0; k < count; k++) {
			if (life_bears(&v->lives.life[i], value[k]))
				return false;
		}
	}
	return view_asks_part(v);
}

void brief_line(const struct brief *b, struct buffer *out)
{
	const struct view *v = b->view;
	const bool part = asks_part(v);
	for (unsigned i = 0; i < (part ? v->parts.count : v->lives.count); i++) {
		const struct part_life *p = part ? &v->parts.part[i] : NULL;
		if (part ? !view_asks_for(v, p) : !v->asked[i])
			continue;
		if (out->used)
			write_format(out, "%s", b->french ? "\u00a0; " : "; ");
		if (!part) {
			brief_title(b, &v->lives.life[i], out);
			continue;
		}
		const int device = p->stay[p->stay_count - 1].device;
		const char *what = word_label(&trac__component__descriptor, p->component,
					      b->french);
		write_format(out, "%s %s", what ? what : _("part"),
			     device < 0 ? _("in stock") : _("in "));
		if (device >= 0)
			brief_title(b, &v->lives.life[device], out);
	}
}

/* Prints what is about no device; of a disk only what is about that one. */
static void print_others(const struct brief *b, bool part)
{
	const struct view *v = b->view;
	struct life_line *line = calloc(v->lives.other_count + 1, sizeof *line);
	const char *title = _("Events about a loose disk, a lot or a workshop:");
	unsigned count = 0;
	for (unsigned i = 0; i < v->lives.other_count; i++) {
		if (!part || !is_of_other_disk(v, v->lives.other[i].input->event))
			line[count++] = v->lives.other[i];
	}
	if (count && (part || v->lives.count))
		brief_heading(b, title);
	else if (count)
		brief_tell(b, INK_PLAIN, title);
	if (count)
		brief_events(b, line, count);
	free(line);
}

void brief_print(const struct brief *b)
{
	const struct view *v = b->view;
	const bool part = asks_part(v);
	if (!v->lives.count && !v->lives.other_count && !part)
		return;
	brief_tell_reach(b);   /* the whole answer depends on it */
	if (part)
		print_parts(b);
	else
		print_void_disk(b);
	if (!part && v->asked_count > 1)
		print_several(b);
	for (unsigned i = 0; i < v->lives.count && !part && v->asked_count == 1; i++) {
		if (v->asked[i])
			print_device(b, i);
	}
	if (v->lives.other_count)
		print_others(b, part);
	brief_heading(b, "");
	print_proof(b);
}

/* The width of the longest author, but at most a quarter of the line. */
static unsigned author_columns(const struct brief *b, const struct life_line *line, unsigned count)
{
	size_t widest = 0, most = b->sink ? 0 : wrap_columns(b->out) / 4;
	for (unsigned i = 0; i < count; i++) {
		const char *title = member_title(b->view, line[i].input->author);
		size_t width = text_width(title, strlen(title));
		widest = width > widest ? width : widest;
	}
	return (unsigned)(widest < most ? widest : most);
}

static void print_rows(const struct brief *b, const struct life_line *line, unsigned count)
{
	const unsigned columns = author_columns(b, line, count);
	while (count > 0) {
		struct buffer text;
		char day[TIME_TEXT];
		buffer_init(&text, BRIEF_TEXT_MAX);
		count = brief_last_events(b, line, count, &text);
		brief_row(b, brief_day(b, line[count].input, day),
			  member_title(b->view, view_entry(b->view, &line[count])->author->name),
			  columns, text_end(&text));
		buffer_clear(&text);
	}
}

static bool is_correction(const Trac__Event *e)
{
	return e->body_case == TRAC__EVENT__BODY_CORRECTED || event_is_edit(e);
}

/* The events of one edit or undo have ids that begin with the same time. Copies are no such. */
static unsigned count_corrections(const struct life_line *line, unsigned count)
{
	unsigned found = 0;
	for (unsigned i = 0; i < count; i++) {
		const Trac__Event *e = line[i].input->event;
		bool is_new = is_correction(e) && e->id.len == EVENT_ID_SIZE
			      && !(event_is_edit(e) && event_id_is_of_copy(e->id.data));
		for (unsigned k = 0; is_new && k < i; k++) {
			const Trac__Event *other = line[k].input->event;
			is_new = !is_correction(other) || other->id.len != EVENT_ID_SIZE
				 || memcmp(other->id.data, e->id.data, COPY_ID_HEAD) != 0;
		}
		found += is_new;
	}
	return found;
}

/* A correction without effect stays visible, and so does the event that the user has named. */
static bool is_listed(const struct view *v, const struct life_line *line)
{
	char reference[REFERENCE_MAX];
	if (view_is_of_event(v)
	    && !strcmp(bundle_reference(view_entry(v, line), reference), v->bundle.message->query))
		return true;
	return is_correction(line->input->event)
		       ? line->notes & NOTE_OUT_OF_ORDER && !event_is_edit(line->input->event)
		       : !(line->notes & NOTE_CORRECTED);
}

void brief_events(const struct brief *b, const struct life_line *line, unsigned count)
{
	struct life_line *listed = calloc(count + 1, sizeof *listed);
	unsigned n = 0;
	for (unsigned i = 0; i < count; i++) {
		if (is_listed(b->view, &line[i]))
			listed[n++] = line[i];
	}
	print_rows(b, listed, n);
	const unsigned corrections = n < count ? count_corrections(line, count) : 0;
	if (corrections)
		say(b, INK_PLAIN,
		    dngettext("trac", "%u correction was made: trac show --detail lists it.",
			      "%u corrections were made: trac show --detail lists them.", corrections),
		    corrections);
	free(listed);
}
