#!/usr/bin/env bash
# A device is received in the wrong lot. That arrival is retracted, and recorded again in the lot of
# another donor. The export of the first lot agrees with its stock.
# area: export
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"

FIRST=55208131766522 SECOND=21310395500018
# arrive SERIAL LOT DONOR
arrive() {
	trac alpha record --quiet received serial="$1" maker=HP type=laptop donor_type=company \
		lot="$2" donor="$3"
}
trac alpha init standalone --name alpha --commune 31555 >/dev/null
start alpha
arrive 5CG8301AAA 2026-01 $FIRST
arrive 5CG8301BBB 2026-01 $FIRST
wrong=$(trac alpha show 5CG8301BBB --json | jq -r '.devices[0].events[0].reference')
trac alpha record --quiet corrected target="$wrong" reason=did_not_occur
arrive 5CG8301BBB 2026-02 $SECOND

assert_json '[.devices[].device] == ["5CG8301AAA"]' trac alpha stock --lot 2026-01 --json
assert_json '.identifiers[0].value == "5CG8301AAA"' trac alpha export devices --lot 2026-01
assert_json '.identifiers[0].value == "5CG8301BBB"' trac alpha export devices --lot 2026-02
says $FIRST trac alpha export events --lot 2026-01
! grep $SECOND "$WORK/out" || fail "the export names the other donor"
