/* Records the hand-overs of a device, and the returns that follow them. */
#include "proto/history/cycle.h"

const Trac__MadeAvailable *hand_over_body(const struct life *l, const struct hand_over *h)
{
	return l->line[h->line].input->event->made_available;
}

void hand_overs_close(struct life *l, unsigned line)
{
	struct hand_over *last = l->hand_over_count ? &l->hand_over[l->hand_over_count - 1] : NULL;
	if (last && line < last->end)
		last->end = line;
}

void hand_overs_add(struct life *l, unsigned line, uint32_t passage, int declared_at)
{
	hand_overs_close(l, line);
	l->hand_over[l->hand_over_count++] = (struct hand_over){
		.line = line,
		.end = l->line_count,
		.declared_at = declared_at,
		.passage = passage,
	};
}

enum hand_over_status hand_over_status_after(const Trac__Returned *b)
{
	if (b->reason == TRAC__RETURN_REASON__DELIVERY_ERROR
	    || b->reason == TRAC__RETURN_REASON__REFUNDED)
		return HAND_OVER_ERROR;
	if (b->reason != TRAC__RETURN_REASON__REPLACED)
		return HAND_OVER_VALID;
	return b->exchange ? HAND_OVER_EXCHANGED : HAND_OVER_SUPERSEDED;
}

/* A delivery error also cancels the step through an intermediary, but not an earlier loan. */
static bool shares_status(const struct life *l, const struct hand_over *h)
{
	const struct hand_over *next = h + 1;
	const bool is_entrusted = hand_over_body(l, h)->recipient_type
				  == TRAC__RECIPIENT_TYPE__INTERMEDIARY;
	return h->returned == next->returned
	       && (is_entrusted || next->status == HAND_OVER_SUPERSEDED);
}

void hand_overs_note_return(struct life *l, unsigned line, bool has_user)
{
	const struct life_input *at = l->line[line].input;
	const enum hand_over_status status = hand_over_status_after(at->event->returned);
	for (unsigned i = l->hand_over_count; i-- > 0 && !l->hand_over[i].returned;)
		l->hand_over[i].returned = at;
	if (!has_user || !l->hand_over_count || status == HAND_OVER_VALID)
		return;
	struct hand_over *h = &l->hand_over[l->hand_over_count];
	/* The sale was that of another device, and still counts. This one must not count again. */
	if (at->event->returned->reason == TRAC__RETURN_REASON__REFUNDED
	    && hand_over_body(l, h - 1)->exchange)
		return;
	do {
		h--;
		h->status = status;
		h->status_by = at;
	} while (h > l->hand_over && shares_status(l, h - 1));
}

const struct hand_over *hand_over_next(const struct life *l, unsigned cycle,
				       const struct hand_over *h)
{
	for (size_t i = h ? (size_t)(h - l->hand_over) + 1 : 0; i < l->hand_over_count; i++) {
		h = &l->hand_over[i];
		if (l->line[h->line].cycle == cycle && h->status != HAND_OVER_ERROR)
			return h;
	}
	return NULL;
}

bool is_fne_public(Trac__Public p)
{
	return p == TRAC__PUBLIC__LOW_INCOME || p == TRAC__PUBLIC__PRECARIOUS;
}

bool is_fne_type(Trac__DeviceType t)
{
	return t == TRAC__DEVICE_TYPE__DESKTOP || t == TRAC__DEVICE_TYPE__LAPTOP
	       || t == TRAC__DEVICE_TYPE__TABLET || t == TRAC__DEVICE_TYPE__SMARTPHONE;
}

static bool is_fne_mode(Trac__Mode m)
{
	return m == TRAC__MODE__DONATION || m == TRAC__MODE__SOLIDARITY_SALE
	       || m == TRAC__MODE__LOAN || m == TRAC__MODE__RENTAL;
}

bool hand_over_is_fne(const struct life *l, const struct hand_over *h)
{
	const Trac__MadeAvailable *b = hand_over_body(l, h);
	return b->recipient_type == TRAC__RECIPIENT_TYPE__FINAL_USER && h->declared_at >= 0
	       && is_fne_type(l->type) && is_fne_mode(b->mode) && is_fne_public(b->public_);
}

unsigned hand_over_fne_gaps(const Trac__MadeAvailable *b, Trac__DeviceType type)
{
	const bool has_public = b->public_ && b->public_ != TRAC__PUBLIC__PUBLIC_NOT_KNOWN;
	if (b->recipient_type != TRAC__RECIPIENT_TYPE__FINAL_USER || b->to_owner || b->exchange)
		return 0;
	if ((has_public && !is_fne_public(b->public_)) || (type && !is_fne_type(type))
	    || (b->mode && !is_fne_mode(b->mode)))
		return 0;
	return (has_public ? 0 : FNE_GAP_PUBLIC) | (type ? 0 : FNE_GAP_TYPE)
	       | (b->mode ? 0 : FNE_GAP_MODE);
}

int cycle_reused_at(const struct life *l, unsigned cycle)
{
	const struct cycle *c = &l->cycle[cycle];
	const struct hand_over *first = hand_over_next(l, cycle, NULL);
	while (first && event_goes_to_intermediary(l->line[first->line].input->event))
		first = hand_over_next(l, cycle, first);
	const int declared_at = c->refurbished ? c->counted_at : -1;
	return first && (declared_at < 0 || (int)first->line < declared_at) ? (int)first->line
									    : declared_at;
}
