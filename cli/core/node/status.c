/* Conclusions from tracd's status. */
#include "cli/core/node/status.h"

#include "cli/core/home/home.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/said.h"
#include "proto/members/standalone.h"
#include "proto/wire/control.pb-c.h"

bool status_is_standalone(const Trac__StatusReply *s)
{
	return s->network && is_standalone(s->network);
}

bool status_is_restored(const Trac__StatusReply *s)
{
	return !s->admitted && !s->members_size && s->recovery && s->recovery->quarantine;
}

const char *status_regain_members(const char *home, char out[SAID_ROOM])
{
	char trac[COMMAND_MAX];
	home_trac_command(home, trac);
	snprintf(
		out, SAID_ROOM,
		_("wait for a member to connect, which brings the list back. If this machine's "
		  "address has changed, run trac join on a hub to print its key and address on one "
		  "line. Copy that line, and run on this machine: %sjoin LINE. If the network has "
		  "no hub, run trac join here, and trac join LINE at a workshop"),
		trac);
	return out;
}

/* A shorter time without a hub is not reported. */
#define HUBLESS_MS (10 * INT64_C(60000))

bool status_is_hubless(const Trac__StatusReply *s)
{
	return s->has_no_hub_ms && clock_now_ms() - s->no_hub_ms > HUBLESS_MS;
}

uint64_t status_unsent(const Trac__StatusReply *s)
{
	const uint64_t there = s->has_delivered ? s->delivered : s->published_size;
	return (s->own_size > there ? s->own_size - there : 0)
	       + (s->recovery && s->recovery->quarantine ? s->recovery->waiting : 0);
}
