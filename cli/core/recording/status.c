/* Reads from a history the facts on which warnings depend. */
#include "cli/core/recording/internal.h"

const struct stay *disk_stay_in(const struct part_life *part, int device)
{
	const struct stay *last = part->stay_count ? &part->stay[part->stay_count - 1] : NULL;
	const bool is_disk = part->ident.kind != TRAC__IDENTIFIER_KIND__PART_SERIAL;
	return is_disk && last && last->device == device && !last->to ? last : NULL;
}

static unsigned find_doubts(const struct life *l)
{
	unsigned doubts = 0;
	for (const struct disk_entry *d = l->disk; d < l->disk + l->disk_count; d++) {
		if (d->data == DATA_DOUBTED && d->place <= DISK_DISPLACED)
			doubts |= d->by->doubts;
	}
	return doubts;
}

struct device_status device_status(const struct lives *all, const struct life *l)
{
	struct device_status s = {
		.type = l->type,
		.state = l->state,
		.data = l->data,
		.erasure = device_erasure(all, l),
		.doubts = find_doubts(l),
		.in_repair = l->in_repair,
		.locks = life_locks(l, l->cycle_count),
		.broken = life_defects(l),
		.is_tested = life_is_tested(l),
		.is_ready = life_is_declared(l) && !life_locks(l, l->cycle_count),
	};
	snprintf(s.holder, sizeof s.holder, "%s", life_is_here(l) ? l->holder : "");
	snprintf(s.sender, sizeof s.sender, "%s", l->state == STATE_IN_TRANSFER ? l->holder : "");
	const struct life_input *arrival = *s.holder ? life_arrival(l, s.holder) : NULL;
	s.has_arrived = arrival != NULL;
	s.is_collected = arrival && arrival->event->body_case == TRAC__EVENT__BODY_COLLECTED;
	const struct life_line *given = life_find_last(l, l->cycle_count - 1,
						       EVENT_KIND(MADE_AVAILABLE));
	if (given) {
		s.mode = given->input->event->made_available->mode;
		s.recipient_type = given->input->event->made_available->recipient_type;
	}
	return s;
}

bool status_holds_data(const struct device_status *s)
{
	return device_may_hold_data(s->data, s->type) && s->data != DATA_DOUBTED;
}

bool status_holds_user_files(const struct device_status *s)
{
	return s->in_repair && status_holds_data(s) && s->data != DATA_FAILED
	       && s->data != DATA_WEAK;
}

bool status_fits_return(const struct device_status *s, Trac__ReturnReason reason)
{
	const bool is_away = s->state == STATE_DISTRIBUTED;
	const bool has_partner = is_away && s->recipient_type == TRAC__RECIPIENT_TYPE__INTERMEDIARY;
	const bool is_lent = is_away
			     && (s->mode == TRAC__MODE__LOAN || s->mode == TRAC__MODE__RENTAL);
	/* The action "Replace" records both halves of a replacement. */
	if (reason == TRAC__RETURN_REASON__REPLACED)
		return false;
	if (s->state == STATE_LOST)
		return reason == TRAC__RETURN_REASON__FOUND;
	/* The log shows every loan to a final user, but not whether a household has paid. */
	const bool is_unknown = !is_away || !s->mode;
	const bool is_owned = is_away && s->recipient_type == TRAC__RECIPIENT_TYPE__FINAL_USER;
	switch ((unsigned)reason) {
	case TRAC__RETURN_REASON__FOUND:
		return !is_away;
	case TRAC__RETURN_REASON__FROM_PARTNER:
		return !is_away || has_partner;
	case TRAC__RETURN_REASON__DONATED_BACK:
		return !has_partner && !is_lent;
	case TRAC__RETURN_REASON__LOAN_ENDED:
		return is_lent || (is_unknown && !is_owned);
	case TRAC__RETURN_REASON__REFUNDED:
		return is_unknown || mode_is_sale(s->mode);
	default:
		return true;
	}
}

const char *status_return_reason(const struct device_status *s)
{
	if (s->state == STATE_LOST)
		return "found";
	return s->state == STATE_DISTRIBUTED ? REASON_UNKNOWN : NULL;
}
