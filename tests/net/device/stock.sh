#!/usr/bin/env bash
# trac stock: what a workshop has on its shelves, by stage and age, and nothing that has left.
# area: device
# cost: light
. "$(dirname "$0")/../begin.bash"
export TZ=Europe/Paris

# event NAME KIND SERIAL DAY FIELD=VALUE...
event() {
	local name=$1 kind=$2 serial=$3 day=$4
	shift 4
	trac "$name" record --quiet --kind "$kind" "serial=$serial" maker=HP "date=2025-$day" "$@"
}

# expect NAME TEXT OPTION...: the serials and stages that it lists, in order
expect() {
	local name=$1 wanted=$2 got
	shift 2
	got=$(trac "$name" stock --json "$@" | /usr/bin/python3 -c 'import json, sys
print(*(d["device"] + ":" + d["stage"] for d in json.load(sys.stdin)["devices"]))')
	[ "$got" = "$wanted" ] || fail "stock $*: \"$got\", not \"$wanted\""
}

make_authority
make_node workshop alpha --title 'Atelier Garonne' --commune 31555
start alpha
make_node workshop beta --commune 31555
start beta

say "stages and ages, the oldest first"
trac alpha stock | grep -q '^0 ' || fail "an empty workshop: $(trac alpha stock)"
for n in 1 2 3 4; do
	event alpha received 5CG860000$n 03-0$n origin=external donor_type=school \
		device_type=laptop lot=LYCEE-$((n % 2))
done
event alpha identified 5CG8600002 03-10 device_type=laptop brand=HP model='EliteBook 840' \
	medium.serial=S4EUNX0M715 medium.type=ssd
event alpha stocked 5CG8600001 03-12T00:30 place=shop
expect alpha '5CG8600003:received 5CG8600004:received 5CG8600002:identified 5CG8600001:stocked'
expect alpha '5CG8600001:stocked' --stage stocked
expect alpha '5CG8600001:stocked' --stage 'en stock'
expect alpha '5CG8600003:received 5CG8600001:stocked' --lot lycee-1
expect alpha '5CG8600002:identified' --with-data
expect alpha '5CG8600003:received' --limit 1
expect alpha '' --older 36500
trac alpha stock >"$WORK/text"
grep -q '^4 devices are here; 1 device has DATA' "$WORK/text" || fail "the answer: $(cat "$WORK/text")"
grep -q 'TO BE ERASED 5CG8600002 laptop HP EliteBook 840' "$WORK/text" ||
	fail "a device: $(cat "$WORK/text")"
grep -q 'in stock *1 *0 *1 *2025-03-12$' "$WORK/text" || fail "its stage: $(cat "$WORK/text")"
if trac alpha stock --stage moon 2>"$WORK/text"; then fail "moon is a stage"; fi
grep -q 'received, identified' "$WORK/text" || fail "the stages are not named: $(cat "$WORK/text")"

say "what is sent is neither here nor there, until it arrives"
joined alpha
sent=$(trac alpha record --json --kind transfer_sent serial=5CG8600004 maker=HP recipient=beta \
	nature=ownership date=2025-03-20 | /usr/bin/python3 -c 'import json, sys
print(json.load(sys.stdin)["events"][0]["id"])')
expect alpha '5CG8600003:received 5CG8600002:identified 5CG8600001:stocked'
knows() { trac beta show 5CG8600004 --json 2>/dev/null | grep transfer_sent >/dev/null; }
wait_for 20 "beta knows the shipment" knows
expect beta ''
event beta transfer_received 5CG8600004 03-22 "shipment=$sent"
trac beta stock | grep -q '^1 device is here' || fail "at beta: $(trac beta stock)"

say "what is given away, and what is corrected, leaves the list"
event alpha made_available 5CG8600001 04-01 mode=donation recipient_type=final_user \
	public=precarious department=31
expect alpha '5CG8600003:received 5CG8600002:identified'
stop alpha
"$BIN/trac" --home "$WORK/alpha" store check >"$WORK/text" || fail "store: $(cat "$WORK/text")"
"$BIN/trac" --home "$WORK/alpha" store check --rebuild >/dev/null
start alpha
expect alpha '5CG8600003:received 5CG8600002:identified'
check_all
