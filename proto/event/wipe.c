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

Trac__ErasureLevel technique_level(Trac__ErasureTechnique technique)
{
	const bool is_clear = !technique || technique == TRAC__ERASURE_TECHNIQUE__OVERWRITE
			      || technique == TRAC__ERASURE_TECHNIQUE__FACTORY_RESET;
	return is_clear ? TRAC__ERASURE_LEVEL__CLEAR : TRAC__ERASURE_LEVEL__PURGE;
}

bool event_counts_despite_fork(const Trac__Event *e)
{
	if (e->body_case == TRAC__EVENT__BODY_MEDIUM_DESTROYED)
		return e->medium_destroyed->result != TRAC__OUTCOME__SUCCESS;
	return e->body_case == TRAC__EVENT__BODY_DATA_ERASED && !erasure_succeeded(e->data_erased);
}

bool erasure_is_verified(const Trac__DataErased *b)
{
	return b->verification == TRAC__VERIFICATION_TYPE__SAMPLED
	       || b->verification == TRAC__VERIFICATION_TYPE__FULL;
}

bool event_is_unverified(const Trac__Event *e)
{
	return e->body_case == TRAC__EVENT__BODY_DATA_ERASED
	       && !erasure_is_verified(e->data_erased);
}

const ProtobufCBinaryData *event_cited_report(const Trac__Event *e)
{
	if (e->body_case == TRAC__EVENT__BODY_DATA_ERASED && e->data_erased->has_certificate_sha256)
		return &e->data_erased->certificate_sha256;
	return e->n_attachment && e->attachment[0]->has_sha256 ? &e->attachment[0]->sha256 : NULL;
}
