/* Defines and recognises the refusals of a tracd that is computing derived data. */
#include "proto/wire/deriving.h"

const char deriving_indicators[] = FAULT_WORDS(
	"the indicators are being computed (%lld entries remain). Try again in a moment");
const char deriving_snapshot[] = FAULT_WORDS(
	"the requested indicators are still being computed (%lld log entries left to "
	"process). Try again in a moment");
const char deriving_hand_overs[] = FAULT_WORDS(
	"the hand-overs of devices to recipients are still being counted. Try again in a moment");

bool fault_is_deriving(const struct fault *f, uint64_t *remaining)
{
	char digits[20] = "";
	if (!fault_is(f, deriving_indicators) && !fault_is(f, deriving_snapshot)
	    && !fault_is(f, deriving_hand_overs))
		return false;
	*remaining = 0;
	fault_argument(f, 1, digits, sizeof digits);
	for (const char *at = digits; *at >= '0' && *at <= '9'; at++)
		*remaining = 10 * *remaining + (uint64_t)(*at - '0');
	return true;
}
