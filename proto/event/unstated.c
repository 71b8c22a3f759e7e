/* Gives unstated details the values that mean "unknown". */
#include "proto/event/unstated.h"

static bool mark_types(Trac__Medium **medium, size_t count)
{
	bool has_changed = false;
	for (size_t i = 0; i < count; i++) {
		if (!medium[i] || medium[i]->has_type)
			continue;
		medium[i]->has_type = true;
		medium[i]->type = TRAC__MEDIUM_TYPE__MEDIUM_OTHER;
		has_changed = true;
	}
	return has_changed;
}

/* Released versions omit an event without a disk from their certificates. */
static bool mark_disk(Trac__Medium **medium, struct unstated *storage)
{
	if (!*medium) {
		trac__medium__init(&storage->medium);
		*medium = &storage->medium;
	}
	return mark_types(medium, 1);
}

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
static bool mark_lock(Trac__Locked *b, struct unstated *storage)
{
	if (b->n_lock)
		return false;
	storage->lock = TRAC__LOCK_TYPE__LOCK_OTHER;
	b->lock = &storage->lock;
	b->n_lock = 1;
	return true;
}

bool event_mark_unstated(Trac__Event *e, struct unstated *storage)
{
	switch ((unsigned)e->body_case) {
	case TRAC__EVENT__BODY_IDENTIFIED:
		return mark_types(e->identified->medium, e->identified->n_medium);
	case TRAC__EVENT__BODY_DISMANTLED:
		return mark_types(e->dismantled->medium, e->dismantled->n_medium);
	case TRAC__EVENT__BODY_UPGRADED:
		return mark_types(&e->upgraded->medium, 1);
	case TRAC__EVENT__BODY_MEDIUM_RECEIVED:
		return mark_types(&e->medium_received->medium, 1);
	case TRAC__EVENT__BODY_MEDIUM_REMOVED:
		return mark_disk(&e->medium_removed->medium, storage);
	case TRAC__EVENT__BODY_MEDIUM_DESTROYED:
		return mark_disk(&e->medium_destroyed->medium, storage);
	case TRAC__EVENT__BODY_DATA_ERASED:
		return mark_disk(&e->data_erased->medium, storage);
	case TRAC__EVENT__BODY_MADE_AVAILABLE:
		return mark_public(e->made_available);
	case TRAC__EVENT__BODY_LOCKED:
		return mark_lock(e->locked, storage);
	default:
		return false;
	}
}

bool event_lacks_price(const Trac__Event *e)
{
	if (e->body_case != TRAC__EVENT__BODY_MADE_AVAILABLE)
		return false;
	const Trac__MadeAvailable *b = e->made_available;
	return mode_is_sale(b->mode) && !b->has_price_cents && !b->to_owner;
}
