/*
 * Decides what a corrected number or maker does to the recorded events.
 *
 * The events of this workshop normally move to the new identifier, which frees the old one. Events
 * of other workshops and of tools cannot move, so a move alone could split the device. Both
 * identifiers are then linked. A link is refused if the old number may belong to a real device,
 * which it would merge with this one. Each workshop must then move its own events, in their order.
 */
#include <ctype.h>
#include <string.h>

#include "cli/core/attachments/attachments.h"
#include "cli/core/corrections/internal.h"
#include "proto/event/check.h"
#include "proto/event/keys.h"

static const struct life *other_life(const struct edit *e)
{
	const struct life *l = e->other.count ? form_life(e->other.device) : NULL;
	return l && !life_is_void(l) ? l : NULL;
}

const char *edit_new_number(const struct edit *e)
{
	return e->changed[e->number] ? e->wanted.of[e->number] : e->act->device->typed;
}

/* A serial number that is already recorded keeps its maker, or it would name a third device. */
struct ident identity_new(const struct edit *e, const struct form *s)
{
	const struct life *own = form_life(s), *other = other_life(e);
	const struct ident *old = &own->ident[life_ident(own)];
	const char *serial = e->changed[EDIT_SERIAL] ? e->wanted.of[EDIT_SERIAL] : old->value;
	const char *maker = e->wanted.of[EDIT_BRAND];
	if (e->changed[EDIT_IMEI])
		return ident_of(TRAC__IDENTIFIER_KIND__IMEI, e->wanted.of[EDIT_IMEI], "");
	if (!*maker && old->kind == TRAC__IDENTIFIER_KIND__SERIAL)
		maker = old->scope;
	const struct ident wanted = ident_of(TRAC__IDENTIFIER_KIND__SERIAL, serial, maker);
	const struct ident *known = other && !life_serial(other, wanted.value, wanted.scope)
					    ? life_serial(other, wanted.value, NULL)
					    : NULL;
	return known && *known->scope ? *known : wanted;
}

struct move edit_move(const struct edit *e, const struct form *s)
{
	struct move m = move_begin(form_life(s), s->member, e->answers);
	m.reports = e->reports;
	return m;
}

bool edit_replaces_number(const struct edit *e)
{
	return e->changed[e->number] && *e->present.of[e->number];
}

static bool is_sent_to(const struct life *l, const char *member)
{
	const struct life_line *last = life_find_last(l, ANY_CYCLE, EVENT_KIND(TRANSFER_SENT));
	return last && last->cycle + 1 == l->cycle_count
	       && !strcmp(last->input->event->transfer_sent->recipient, member);
}

/* Returns true if one number names the device at its sender, and the other at its recipient. Work
 * under the wrong one of the two may have followed the shipment. */
static bool is_transfer_between(const struct form *s, const struct form *other)
{
	const struct life *own = form_life(s), *theirs = form_life(other);
	const struct life_input *arrival = life_arrival(theirs, other->known.place.last_holder);
	return *other->known.place.shipment
	       || life_estimated_arrival(own, other->known.place.last_holder)
	       || (is_sent_to(theirs, s->member) && !life_arrival(theirs, s->member))
	       || (arrival && !life_arrival(own, arrival->author)
		   && is_sent_to(own, arrival->author))
	       || (own->state == STATE_IN_TRANSFER
		   && is_sent_to(own, other->known.place.last_holder));
}

/* Returns true if another workshop has recorded the device under its old identifier. The addressee
 * of an open shipment may have done so offline. */
static bool is_shared(const struct edit *e, const struct form *s, const struct move *m)
{
	if (other_life(e) && is_transfer_between(s, e->other.device))
		return false;
	return move_count(m).foreign > 0 || m->life->state == STATE_IN_TRANSFER;
}

static enum identity_change change_maker(const struct edit *e, const struct form *s)
{
	const struct life *l = form_life(s);
	const struct ident *old = &l->ident[life_ident(l)], serial = identity_new(e, s);
	const struct move m = edit_move(e, s);
	if (old->kind != TRAC__IDENTIFIER_KIND__SERIAL || !*old->scope || !*serial.scope
	    || !strcmp(old->scope, serial.scope))
		return IDENTITY_KEPT;
	return move_count(&m).left || is_shared(e, s, &m) || l->dispute ? IDENTITY_LINKED
									: IDENTITY_MOVED;
}

enum identity_change identity_change(const struct edit *e, const struct form *s)
{
	if (!e->changed[e->number])
		return *e->wanted.of[EDIT_BRAND] ? change_maker(e, s) : IDENTITY_KEPT;
	/* A link can name a device only by its serial number. */
	if (e->number == EDIT_IMEI)
		return edit_replaces_number(e) ? IDENTITY_MOVED : IDENTITY_KEPT;
	if (!edit_replaces_number(e) || fields_value(e->answers, EDIT_MAINBOARD))
		return IDENTITY_LINKED;
	const struct move m = edit_move(e, s);
	return is_shared(e, s, &m) && !move_number_is_real(&m) ? IDENTITY_LINKED : IDENTITY_MOVED;
}

bool edit_moves_events(const struct edit *e)
{
	return edit_replaces_number(e) && identity_change(e, e->act->device) == IDENTITY_MOVED;
}

/* --- checks --- */

static int select_other(struct edit *e, const char *number, const char *maker, struct fault *f)
{
	struct action_context context = e->act->context;
	char typed[TEXT_MAX + 10];
	context.thing = "device";
	context.maker = maker;
	snprintf(typed, sizeof typed, "%s=%s", edit_name(e->number), number);
	selection_clear(&e->other);
	return action_select(&e->other, &context, (char *const[]){ typed }, 1, f);
}

static bool is_own_life(const struct edit *e, const struct life *other)
{
	const struct ident wanted = identity_new(e, e->act->device);
	const struct life *own = form_life(e->act->device);
	return life_is_meant(own, wanted.value)
	       && (e->number == EDIT_IMEI
		   || life_serial(own, wanted.value, other->ident[life_ident(other)].scope));
}

/* Looks up the new number, which may be invalid or belong to something else. */
static int look_up_number(struct edit *e, struct fault *f)
{
	char *number = e->wanted.of[e->number];
	const char *brand = *e->wanted.of[EDIT_BRAND] ? e->wanted.of[EDIT_BRAND]
						      : e->present.of[EDIT_BRAND];
	const struct ident wanted = ident_of(TRAC__IDENTIFIER_KIND__SERIAL, number, brand);
	/* The maker decides between several devices that have this number. */
	if (select_other(e, number, NULL, f) < 0
	    || (!e->other.device->is_open && select_other(e, number, wanted.scope, f) < 0))
		return -1;
	const struct form *other = e->other.device;
	if (!other->is_open || other->known.is_loose)
		return fault_set(f, FAULT_INPUT,
				 "\"%s\" is not a usable serial number, or belongs to a disk or to "
				 "several devices. Enter the number that is printed on this device",
				 quote_text(number).text);
	snprintf(number, TEXT_MAX + 1, "%s",
		 strcmp(other->query, e->present.of[e->number]) != 0 ? other->typed : "");
	e->changed[e->number] = *number != '\0';
	return 0;
}

/* Returns true if the other history has no arrival, and only work by workshops that have had this
 * device. Their tools have then read the right number. */
static bool is_work_of_holders(const struct life *other, const struct life *own)
{
	for (const struct life_line *line = other->line; line < other->line + other->line_count;
	     line++) {
		const char *author = line->input->author;
		if (line_stands(line)
		    && (life_arrival(other, author)
			|| !(life_arrival(own, author)
			     || life_arrival(own->first_version, author))))
			return false;
	}
	return true;
}

static bool has_word(const struct buffer *file, const char *word)
{
	const uint8_t *end = file->data + file->used;
	const size_t size = strlen(word);
	for (const uint8_t *at = file->data; (at = memmem(at, (size_t)(end - at), word, size));
	     at++) {
		if ((at == file->data || !isalnum(at[-1]))
		    && (at + size == end || !isalnum(at[size])))
			return true;
	}
	return false;
}

/* Somebody has assigned such a report to the mistyped number, although its tool read the right one.
 * A file that cannot be read leaves its event where it is. */
static void find_reports(struct edit *e, const struct form *s)
{
	const struct life *l = form_life(s);
	char id[2 * EVENT_ID_SIZE + 1];
	struct fault ignored;
	struct client c = { .fd = -1 };
	e->reports = json_object();
	for (const struct life_line *line = l->line; line < l->line + l->line_count; line++) {
		const Trac__Event *event = line->input->event;
		struct buffer file = { .max = ATTACHMENT_BYTES_MAX };
		if (!move_cites_report(event) || !line_stands(line)
		    || strcmp(line->input->author, s->member) != 0
		    || (c.fd < 0 && client_open(&c, e->act->context.home, &ignored) < 0))
			continue;
		hex_write(id, event->id.data, EVENT_ID_SIZE);
		if (attach_read(&c, event_cited_report(event)->data, &file, &ignored) == 0
		    && has_word(&file, identity_new(e, s).value))
			json_object_set_new(e->reports, id, json_true());
		buffer_clear(&file);
	}
	client_close(&c);
}

int identity_look_up(struct edit *e, struct fault *f)
{
	const struct form *s = e->act->device;
	if (*e->wanted.of[EDIT_IMEI] && *e->wanted.of[EDIT_SERIAL])
		return fault_set(f, FAULT_INPUT,
				 "correct the serial number and the IMEI one after the other");
	if (*e->wanted.of[e->number] && look_up_number(e, f) < 0)
		return -1;
	const bool is_renumbered = e->changed[e->number];
	if (is_renumbered)
		find_reports(e, s);
	else
		selection_clear(&e->other);
	if (!is_renumbered && identity_change(e, s) != IDENTITY_KEPT) {
		const struct ident serial = identity_new(e, s);
		if (select_other(e, serial.value, serial.scope, f) < 0)
			return -1;
		e->other.context.maker = NULL;
	}
	const struct life *l = other_life(e);
	/* Reports under the right maker are about this device, unless a second one has arrived. */
	const bool is_foreign = l && *e->other.device->known.place.last_holder
				&& !action_can_edit(e->other.device);
	e->joins = l && l->state != STATE_ANNOUNCED && !is_own_life(e, l)
		   && (is_renumbered || is_foreign || life_arrival(l, s->member));
	e->changed[e->number] = 0;
	if (!e->joins || !is_foreign || is_transfer_between(s, e->other.device)
	    || is_work_of_holders(l, form_life(s)))
		return 0;
	return fault_set(f, FAULT_INPUT,
			 "%s is the serial number of a device that another workshop has "
			 "recorded. Check the number. If it is right, ask that workshop to "
			 "record the shipment",
			 quote_text(e->other.device->typed).text);
}

/* Returns the first arrival of the cycle that stands, by any workshop. */
static const struct life_line *find_first_arrival(const struct move *m)
{
	for (const struct life_line *line = m->life->line; line < m->arrival; line++) {
		if (line->cycle == m->arrival->cycle && line_counts(line)
		    && move_is_arrival(line, line->input->author))
			return line;
	}
	return m->arrival;
}

int identity_check(const struct edit *e, struct fault *f)
{
	const struct form *s = e->act->device;
	char reference[REFERENCE_MAX];
	if (!edit_moves_events(e))
		return 0;
	const struct move m = edit_move(e, s);
	if (!move_count(&m).moved)
		return fault_set(f, FAULT_INPUT,
				 "no event would move to the new number. Choose at least one");
	if (!m.arrival || !is_shared(e, s, &m)
	    || !(m.arrival->is_reception || event_is_from_workshop(m.arrival->input->event)))
		return 0;
	const struct life_input *first = find_first_arrival(&m)->input;
	if (first == m.arrival->input)
		return 0;
	return fault_set(f, FAULT_INPUT,
			 "another device may have the number %s, so the first arrival must be "
			 "corrected first. The workshop %s can do that with: trac edit %s %1s=%s",
			 s->typed, first->author,
			 member_reference(first->author, first->epoch, first->index, reference),
			 edit_name(e->number), e->wanted.of[e->number]);
}

/* --- links --- */

static int add_side(struct fields *l, const char *side, const struct ident *i, struct fault *f)
{
	char name[20];
	const bool is_tag = i->kind == TRAC__IDENTIFIER_KIND__LABEL
			    || i->kind == TRAC__IDENTIFIER_KIND__ASSET_TAG;
	snprintf(name, sizeof name, "%s.kind", side);
	const char *kind = word_of(&trac__identifier_kind__descriptor, (int)i->kind, false);
	if (fields_add(l, name, kind, f) < 0)
		return -1;
	snprintf(name, sizeof name, "%s.value", side);
	if (fields_add(l, name, i->value, f) < 0)
		return -1;
	snprintf(name, sizeof name, "%s.%s", side, is_tag ? "scope" : "maker");
	return *i->scope ? fields_add(l, name, i->scope, f) : 0;
}

int identity_add_link(struct fields *l, const struct ident *a, const struct ident *b, bool is_one,
		      struct fault *f)
{
	if (fields_add(l, "kind", "identity_linked", f) < 0 || add_side(l, "a", a, f) < 0
	    || add_side(l, "b", b, f) < 0)
		return -1;
	return fields_add(l, "direction", is_one ? "link" : "split", f);
}
