/* Requests the private details of a hand-over from tracd. */
#include "cli/device/ownership.h"

#include "cli/home/client.h"
#include "proto/wire/unpack.h"

int ownership_details(const char *home, const Trac__Event *logged, Trac__Event **out,
		      struct fault *f)
{
	ProtobufCBinaryData id = logged->id;
	Trac__Reply *r;
	*out = NULL;
	if (client_hand_overs(home, &id, 1, &r, f) < 0)
		return -1;
	const ProtobufCBinaryData *bytes = r && r->recipients->n_event ? r->recipients->event
								       : NULL;
	Trac__Event *e = bytes ? event_open((struct span){ bytes->data, bytes->len }, f) : NULL;
	const int rc = bytes && !e ? -1 : 0;
	unpack_free(r);
	if (e && e->body_case == TRAC__EVENT__BODY_MADE_AVAILABLE)
		*out = e;
	else
		unpack_free(e);
	return rc;
}
