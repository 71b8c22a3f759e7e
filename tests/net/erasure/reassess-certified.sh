#!/usr/bin/env bash
# trac reassess lists a certified device whose wipe has become too weak, and no device that merely
# came back.
# area: erasure
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/device/network.bash
confirming wrong_reason
WEAK=5CG1000AA1 LENT=5CG2000BB2 GIVEN=5CG3000CC3 REPAIRED=5CG4000DD4 PARTNER=5CG5000EE5
AGAIN=5CG6000FF6
all=("$WEAK" "$LENT" "$GIVEN" "$REPAIRED" "$PARTNER" "$AGAIN")

network lac
for serial in "${all[@]}"; do
	arrive lac "$serial" 02
	wipe lac "$serial" 03 success
done
tell lac $LENT 04 lent public=low_income
for serial in $GIVEN $REPAIRED $AGAIN; do give lac "$serial" 04; done
tell lac $PARTNER 04 given recipient_type=intermediary public=association department=31
settle
assert_json '.erased == 6' certificate lac "${all[@]}"
tell lac $LENT 10 returned reason=loan_ended
tell lac $GIVEN 10 returned reason=donated_back
tell lac $PARTNER 10 returned reason=donated_back
tell lac $REPAIRED 10 returned reason=after_sales
arrive_other lac $AGAIN 10
assert_json '.devices == []' trac lac reassess --json

exits 0 trac lac edit $WEAK sensitivity=restricted
assert_json "[.devices[] | .device, .cause, (.certificates | length)] ==
	[\"$WEAK\", \"below_level\", 1]" trac lac reassess --json
says 'counts 5CG1000AA1 as erased' trac lac reassess
destroy lac WD$WEAK 12
assert_json '.devices == []' trac lac reassess --json
