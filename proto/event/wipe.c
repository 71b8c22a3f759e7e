/* The outcome of wipes and destructions. */
#include "proto/event/wipe.h"

bool erasure_succeeded(const Trac__DataErased *b)
{
	if (b->result != TRAC__OUTCOME__SUCCESS)
		return false;
	if (b->has_hidden_areas && b->hidden_areas == TRAC__HIDDEN_AREAS__HIDDEN_LEFT)
		return false;
	return !b->has_verification_result || b->verification_result == TRAC__OUTCOME__SUCCESS;
}

bool event_counts_despite_fork(const Trac__Event *e)
{
	if (e->body_case == TRAC__EVENT__BODY_MEDIUM_DESTROYED)
		return e->medium_destroyed->result != TRAC__OUTCOME__SUCCESS;
	return e->body_case == TRAC__EVENT__BODY_DATA_ERASED && !erasure_succeeded(e->data_erased);
}
