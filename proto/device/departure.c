/* Finds how a device left a workshop: its shipment, hand-over, loan and warranty. */
#include "proto/device/device.h"

#include <string.h>

#include "proto/event/event.h"
#include "proto/event/keys.h"

#define DAY_MS INT64_C(86400000)

static bool is_temporary(const Trac__MadeAvailable *b)
{
	return b->mode == TRAC__MODE__LOAN || b->mode == TRAC__MODE__RENTAL;
}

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
	       && !is_temporary(departure->input->event->made_available);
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

const struct life_input *life_loan(const struct life *l)
{
	if (l->state != STATE_DISTRIBUTED)
		return NULL;
	const struct life_line *last = life_find_last(l, ANY_CYCLE, EVENT_KIND(MADE_AVAILABLE));
	return last && is_temporary(last->input->event->made_available) ? last->input : NULL;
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

/* Returns noon of the first day of the month that is `months` after that of `from`. */
static int64_t month_start_ms(const struct civil *from, unsigned months)
{
	const int month = from->month - 1 + (int)(months % 12);
	return civil_to_ms(&(struct civil){ .year = from->year + (int)(months / 12) + month / 12,
					    .month = month % 12 + 1,
					    .day = 1,
					    .hour = 12,
					    .zone_minutes = from->zone_minutes });
}

int64_t warranty_end_ms(int64_t from_ms, int zone_minutes, unsigned months)
{
	struct civil from;
	civil_from_ms(from_ms, zone_minutes, &from);
	const int64_t same_day = month_start_ms(&from, months) + (from.day - 1) * DAY_MS;
	const int64_t last_day = month_start_ms(&from, months + 1) - DAY_MS;
	return same_day < last_day ? same_day : last_day;
}
