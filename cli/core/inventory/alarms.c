/* Looks up a part of the alarms, so that a page need not verify all of them. */
#include "cli/core/home/home.h"
#include "cli/core/inventory/inventory.h"
#include "proto/wire/unpack.h"

/* Asks for the part of the watch that `lookup` selects. */
static int ask_part(struct query *k, const char *home, Trac__LookupRequest lookup,
		    int64_t *until_ms, struct fault *f)
{
	Trac__Request request = TRAC__REQUEST__INIT;
	struct buffer bundle = { .max = BUNDLE_WIDE_BYTES_MAX };
	struct verifier authority;
	char network[NETWORK_MAX + 1];
	*k = (struct query){ 0 };
	*until_ms = INT64_MAX;
	if (home_authority(home, &authority, network, f) < 0)
		return -1;
	lookup.query = (char *)watch_name(WATCH_ALARM);
	lookup.has_scope = true;
	lookup.scope = TRAC__LOOKUP_SCOPE__LOOKUP_WATCH;
	request.body_case = TRAC__REQUEST__BODY_LOOKUP;
	request.lookup = &lookup;
	Trac__Reply *r = client_ask_once(home, &request, TRAC__REPLY__BODY_BUNDLE, f);
	if (!r && f->code == FAULT_INPUT) /* An older tracd refuses the selection. */
		return query_ask(k, home, lookup.query, lookup.scope, f);
	if (!r)
		return -1;
	if (r->has_until_ms)
		*until_ms = r->until_ms;
	const struct reach reach = reach_of_list(reach_of_reply(r));
	pack(r->bundle, &bundle);
	unpack_free(r);
	const struct span bytes = { bundle.data, bundle.used };
	const int rc = query_read(k, bytes, authority.key, &(struct query_request){ .home = home },
				  f);
	buffer_clear(&bundle);
	k->view.reach = reach;
	return rc;
}

int alarms_ask_own(struct query *k, const char *home, unsigned most, struct fault *f)
{
	Trac__LookupRequest lookup = TRAC__LOOKUP_REQUEST__INIT;
	int64_t ignored;
	lookup.has_own_newest = true;
	lookup.own_newest = most;
	return ask_part(k, home, lookup, &ignored, f);
}

int alarms_ask_from(struct query *k, const char *home, int64_t from_ms, unsigned most,
		    int64_t *until_ms, struct fault *f)
{
	Trac__LookupRequest lookup = TRAC__LOOKUP_REQUEST__INIT;
	lookup.has_oldest = lookup.has_from_ms = true;
	lookup.oldest = most;
	lookup.from_ms = from_ms;
	return ask_part(k, home, lookup, until_ms, f);
}
