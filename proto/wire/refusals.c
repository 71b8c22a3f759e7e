/* Defines the refusals that tracd and its clients share. */
#include "proto/wire/refusals.h"

#include "proto/base/fault.h"

const char refusal_unknown_member[] =
	FAULT_WORDS("there is no member '%.64s'. Run trac members to list the members");
const char refusal_name_not_found[] = FAULT_WORDS("no event of this node contains \"%s\"");
const char refusal_unknown_field[] =
	FAULT_WORDS("%1s has a field %u that this version does not know: update tracd");
const char refusal_other_version[] = FAULT_WORDS(
	"trac (%s) and the running tracd have different versions. After an upgrade, restart "
	"tracd, and every trac that is still running");
