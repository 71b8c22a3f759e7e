/* Gives unstated details the values that mean "unknown". */
#include "proto/event/unstated.h"

/* An absent target group means that the workshop keeps it private. */
static bool mark_public(Trac__MadeAvailable *b)
{
	if (b->has_public_)
		return false;
	b->has_public_ = true;
	b->public_ = TRAC__PUBLIC__PUBLIC_NOT_KNOWN;
	return true;
}

/* An empty list would leave the device unlocked. */
static bool mark_lock(Trac__Locked *b, Trac__LockType *storage)
{
	if (b->n_lock)
		return false;
	*storage = TRAC__LOCK_TYPE__LOCK_OTHER;
	b->lock = storage;
	b->n_lock = 1;
	return true;
}

bool event_mark_unstated(Trac__Event *e, Trac__LockType *storage)
{
	if (e->body_case == TRAC__EVENT__BODY_MADE_AVAILABLE)
		return mark_public(e->made_available);
	return e->body_case == TRAC__EVENT__BODY_LOCKED && mark_lock(e->locked, storage);
}

bool event_lacks_price(const Trac__Event *e)
{
	if (e->body_case != TRAC__EVENT__BODY_MADE_AVAILABLE)
		return false;
	const Trac__MadeAvailable *b = e->made_available;
	return mode_is_sale(b->mode) && !b->has_price_cents && !b->to_owner;
}
