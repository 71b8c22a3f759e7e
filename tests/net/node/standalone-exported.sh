#!/usr/bin/env bash
# trac import accepts what trac export events writes.
# area: node
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/node/alone.bash

make_standalone old
refurbish old 5CG8123ABC
receive old 5CG8123ABD
device=(serial=5CG8123ABD maker=HP date=2026-03-05T10:00:00+01:00)
trac old record -q identified "${device[@]}" label=L0000012 device_type=desktop model=EliteDesk \
	medium.serial=WD123456 medium.type=ssd
trac old record -q tested "${device[@]}" asset_tag=20231234 scope=$DONOR grid=ours \
	grid_version=1 functions_expected=1 results=power:success \
	"attachment=$(printf '%064d' 7):12:text/plain" 'lot=Mairie de Labège'
trac old record -q graded "${device[@]}" grade=a id=00000000000000000000000000000001
trac old record -q corrected target=00000000000000000000000000000001 reason=did_not_occur
trac old record -q received serial=5CG8123ABE maker=HP donor_type=individual 'donor=Odile Petit'
trac old record -q transfer_sent serial=5CG8123ABE maker=HP recipient=$DONOR nature=ownership \
	'carrier=Karim Benali'
trac old export events -q -o "$WORK/events.jsonl"

make_authority
make_node workshop new --commune 31555
start new
exits 0 trac new import "$WORK/events.jsonl"
size=$(field new own_size)
exits 0 trac new import "$WORK/events.jsonl"
field_is new own_size "$size" || fail "a second import has recorded events"
events_of new | grep -v identity_linked | diff <(events_of old) - || fail "the events differ"
devices() {
	trac "$1" export devices -q |
		jq -cS '{state, data, ids: [.identifiers[]
			| if .kind == "asset_tag" then .kind else .value end] | sort}' | sort
}
diff <(devices old) <(devices new) || fail "the devices differ"

# the events of another member are in the network already
make_node workshop other --commune 31555
start other
trac new export events -q -o "$WORK/members.jsonl"
trac other import "$WORK/members.jsonl" &>"$WORK/out" || true
grep -q 'the member new' "$WORK/out" || fail "no refusal: $(cat "$WORK/out")"
field_is other own_size 0 || fail "events of another member were recorded again"
check_all
