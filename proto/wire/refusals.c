/* Defines the refusals that tracd and its clients share. */
#include "proto/wire/refusals.h"

#include "proto/base/fault.h"

const char refusal_unknown_member[] =
	FAULT_WORDS("there is no member '%.64s'. Run trac members to list the members");
const char refusal_name_not_found[] = FAULT_WORDS("no event of this node contains \"%s\"");
