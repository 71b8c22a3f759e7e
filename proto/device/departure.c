/* Finds how a device left a workshop: its shipment, hand-over, loan and warranty. */
#include "proto/device/device.h"

#include <string.h>

#include "proto/calendar/civil.h"
#include "proto/calendar/month.h"
#include "proto/event/event.h"
#include "proto/event/keys.h"

/* Returns true if the event is a departure, and has taken effect. */
static bool is_departure(const struct life_line *line)
{
	static const Trac__Event__BodyCase cause[STATE_LOST + 1] = {
		[STATE_IN_TRANSFER] = TRAC__EVENT__BODY_TRANSFER_SENT,
		[STATE_DISTRIBUTED] = TRAC__EVENT__BODY_MADE_AVAILABLE,
		[STATE_REFUSED] = TRAC__EVENT__BODY_INTAKE_REFUSED,
		[STATE_DISMANTLED] = TRAC__EVENT__BODY_DISMANTLED,
		[STATE_WEEE] = TRAC__EVENT__BODY_WEEE_HANDED_OVER,
		[STATE_LOST] = TRAC__EVENT__BODY_LOST,
	};
	return cause[line->state] && cause[line->state] == line->input->event->body_case;
}

static bool is_gift_or_sale(const struct life_line *departure)
{
	return departure && departure->state == STATE_DISTRIBUTED
	       && !mode_is_lent(departure->input->event->made_available->mode);
}

const struct life_line *life_departure(const struct life *l, unsigned cycle, const char *member)
{
	const struct life_line *found = NULL;
	bool is_away = false;
	for (const struct life_line *line = l->line; line < l->line + l->line_count; line++) {
		if (line->cycle != cycle || !line_counts(line))
			continue;
		if (strcmp(line->holder, member) == 0 && line->state != STATE_IN_TRANSFER) {
			is_away = false;
		} else if (is_departure(line) && strcmp(line->input->author, member) == 0) {
			/* A hand-back, a second sale or a later loss leaves a sale as it is. */
			const bool keeps_sale = is_gift_or_sale(found)
						&& (is_away || line->handed_back);
			found = keeps_sale ? found : line;
			is_away = true;
		}
	}
	const bool is_in_repair = l->in_repair && cycle + 1 == l->cycle_count;
	return is_away || (is_in_repair && is_gift_or_sale(found)) ? found : NULL;
}

static bool is_hand_over(const struct life_line *line)
{
	return line->input->event->body_case == TRAC__EVENT__BODY_MADE_AVAILABLE
	       && !line->handed_back;
}

const struct life_line *life_hand_over(const struct life *l, unsigned cycle)
{
	for (unsigned i = l->line_count; i-- > 0;) {
		const struct life_line *line = &l->line[i];
		if ((cycle == ANY_CYCLE || line->cycle == cycle) && line_counts(line)
		    && is_hand_over(line))
			return line;
	}
	return NULL;
}

const struct hand_over *life_continued_hand_over(const struct life *l)
{
	if (l->handed_back_at < 0 || l->has_foreign_data || !l->hand_over_count)
		return NULL;
	const struct hand_over *last = &l->hand_over[l->hand_over_count - 1];
	return l->line[last->line].cycle + 1 == l->cycle_count ? last : NULL;
}

const struct life_input *life_loan(const struct life *l)
{
	if (l->state != STATE_DISTRIBUTED)
		return NULL;
	const struct life_line *last = life_find_last(l, ANY_CYCLE, EVENT_KIND(MADE_AVAILABLE));
	return last && mode_is_lent(last->input->event->made_available->mode) ? last->input : NULL;
}

static bool is_at(const struct life_line *line, const char *member)
{
	return strcmp(line->holder, member) == 0 && line->state != STATE_IN_TRANSFER;
}

static const struct hand_over *find_hand_over(const struct life *l, const struct life_line *line)
{
	for (unsigned i = 0; i < l->hand_over_count; i++) {
		if (&l->line[l->hand_over[i].line] == line)
			return &l->hand_over[i];
	}
	return NULL;
}

/* Returns true if the member has made the last hand-over that was valid at this hand-back. */
static bool continues_hand_over(const struct life *l, const struct life_line *hand_back)
{
	for (const struct life_line *line = hand_back; line-- > l->line;) {
		const struct hand_over *h = is_hand_over(line) ? find_hand_over(l, line) : NULL;
		if (h
		    && (h->status != HAND_OVER_ERROR || life_line_of(l, h->status_by) > hand_back))
			return strcmp(line->input->author, hand_back->input->author) == 0;
	}
	return false;
}

/* `last` is the member's previous departure. An event that only repeats it is no new one. */
static bool is_new_departure(const struct life *l, const struct life_line *line,
			     const struct departure *last)
{
	const char *member = line->input->author;
	if (is_hand_over(line)) {
		const struct hand_over *h = find_hand_over(l, line);
		return h && h->status != HAND_OVER_ERROR;
	}
	if (!is_departure(line) || is_at(line, member))
		return false;
	if (line->handed_back)
		return !continues_hand_over(l, line);
	return !last->line || line[-1].state != line->state || (last->back && last->back < line)
	       || last->line->state != line->state;
}

/* Follows the device from its departure. A hand-back takes back the return for that repair. */
static void follow_departure(const struct life *l, struct departure *d)
{
	const struct life_line *arrival = NULL;
	for (const struct life_line *line = d->line + 1; line < l->line + l->line_count; line++) {
		if (!line_counts(line))
			continue;
		if (d->back && (!d->hand_over || is_hand_over(line)))
			break;
		const struct kind *k = kind_by_tag(line->input->event->body_case);
		if (!arrival && kind_movement(k) == MOVEMENT_ARRIVAL)
			arrival = line;
		if (!d->back && is_at(line, d->line->input->author))
			d->back = line;
		if (line->handed_back)
			d->back = NULL;
	}
	d->data = arrival ? arrival->data_before : l->data;
	d->is_open_loan = life_loan(l) && !d->back
			  && (life_loan(l) == d->line->input
			      || life_hand_over(l, ANY_CYCLE) == d->line);
}

bool life_next_departure(const struct life *l, const char *member, struct departure *d)
{
	const struct life_line *line = d->line ? d->line + 1 : l->line;
	for (; line < l->line + l->line_count; line++) {
		if (!line_counts(line) || strcmp(line->input->author, member) != 0
		    || !is_new_departure(l, line, d))
			continue;
		*d = (struct departure){ .line = line, .hand_over = find_hand_over(l, line) };
		follow_departure(l, d);
		return true;
	}
	return false;
}

const struct hand_over *hand_over_counted_before(const struct life *l, const struct hand_over *h)
{
	const unsigned cycle = l->line[h->line].cycle;
	while (h > l->hand_over && l->line[(--h)->line].cycle == cycle) {
		const Trac__RecipientType to = hand_over_body(l, h)->recipient_type;
		if (h->status == HAND_OVER_EXCHANGED && to != TRAC__RECIPIENT_TYPE__INTERMEDIARY)
			break;
		if (h->status == HAND_OVER_VALID && to == TRAC__RECIPIENT_TYPE__FINAL_USER)
			return h;
	}
	return NULL;
}

const struct life_line *life_limbo(const struct life *l, bool *is_refused)
{
	*is_refused = false;
	for (unsigned i = l->line_count; l->state == STATE_IN_TRANSFER && i-- > 0;) {
		const Trac__Event *e = l->line[i].input->event;
		if (!line_counts(&l->line[i]))
			continue;
		if (e->body_case == TRAC__EVENT__BODY_TRANSFER_SENT)
			return &l->line[i];
		if (e->body_case == TRAC__EVENT__BODY_TRANSFER_RECEIVED)
			*is_refused |= e->transfer_received->refused && !event_reports_missing(e);
	}
	return NULL;
}

bool life_is_reported_missing(const struct life *l)
{
	const struct life_line *last = life_find_last(l, ANY_CYCLE,
						      EVENT_KIND(TRANSFER_SENT) | EVENT_NO_ARRIVAL);
	return l->state == STATE_IN_TRANSFER && last && event_reports_missing(last->input->event);
}

const struct life_line *life_open_shipment(const struct life *l)
{
	const struct life_line *sent = life_find_last(l, ANY_CYCLE, EVENT_KIND(TRANSFER_SENT));
	for (const struct life_line *line = sent; line && ++line < l->line + l->line_count;) {
		const Trac__Event *e = line->input->event;
		const enum movement movement = kind_movement(kind_by_tag(e->body_case));
		const bool is_given_up = e->body_case == TRAC__EVENT__BODY_LOST
					 && !strcmp(line->input->author, sent->input->author);
		if (line_counts(line) && !event_reports_missing(e) && !is_given_up
		    && (movement == MOVEMENT_ARRIVAL || movement == MOVEMENT_DEPARTURE))
			return nullptr;
	}
	return sent;
}

const struct life_line *life_awaited_shipment(const struct life *l, const char *member)
{
	const struct life_line *sent = l ? life_open_shipment(l) : nullptr;
	return sent && shipment_names(sent->input, member) ? sent : nullptr;
}

bool cycle_is_sent_back(const struct life *l, unsigned cycle)
{
	const struct cycle *c = &l->cycle[cycle];
	return c->fate == STATE_REFUSED && c->ended_at >= 0
	       && l->line[c->ended_at].input->event->intake_refused->sent_back;
}

/* --- The warranty --- */

unsigned warranty_months(const struct life *l, unsigned cycle)
{
	for (unsigned i = l->line_count; i-- > 0;) {
		const struct life_line *line = &l->line[i];
		const Trac__Event *e = line->input->event;
		if (line->cycle != cycle || !line_counts(line))
			continue;
		if (e->body_case == TRAC__EVENT__BODY_REFURBISHED_DECLARED)
			return e->refurbished_declared->warranty_months;
		if (is_hand_over(line) && e->made_available->has_warranty_months)
			return e->made_available->warranty_months;
	}
	return 0;
}
