#!/usr/bin/env bash
# A device that a program has flooded with events keeps its alarm, and is not silently left out.
# area: device
# cost: heavy
. "$(dirname "$0")/../begin.bash"
. tests/net/device/network.bash
network alpha beta
arrive alpha 5CG8001AAA 01
wipe alpha 5CG8001AAA 02 failure
give alpha 5CG8001AAA 05
arrive alpha 5CG8002AAA 01
arrive beta 5CG8003AAA 01
settle
flood() {
	tests/lib/flood.py "$WORK/alpha" 5CG8001AAA 2026-03-03 "$1"
	settle
}
check() {
	assert_json '.alarms == 1 and .large_devices == [{device: "5CG8001AAA", author: "alpha"}]' \
		trac "$1" status --json
	trac "$1" status >"$WORK/status"
	grep -q 'device 5CG8001AAA has too many events' "$WORK/status" || fail "$(<"$WORK/status")"
	assert_json '.alarms[0].device.value == "5CG8001AAA"' trac "$1" alarms --json
	assert_json '.figures[0] | .numerator == 1 and .status == "at_least"' \
		trac "$1" indicators I01 --member alpha --json
}
flood 4200
for node in alpha hub; do check $node; done
assert_json '.large_devices == []' trac beta status --json
assert_json '.figures[0].status == "exact"' trac hub indicators I01 --member beta --json
trac hub indicators --publish "$WORK/publication" >/dev/null
grep -q ',FR,.*,at_least,' "$WORK/publication/indicateurs.csv" || fail "no count is a lower bound"
! grep ,exact, "$WORK/publication/indicateurs.csv" || fail "a published count is called exact"

say "the same holds after further events, and after everything is counted again"
flood 10
trac hub indicators I01 --recompute >/dev/null
for node in alpha hub; do check $node; done
check_all
