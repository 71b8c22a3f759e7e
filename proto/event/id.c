/* The error for an event id that is already in use; tracd sets it, and trac tests for it. */
#include "proto/event/id.h"

#include "proto/wire/fault.h"

const char event_id_reused[] = FAULT_WORDS(
	"this %1s already belongs to event %s, which differs in %1s. Give each event its own id. "
	"To change a recorded event, record a correction");
