#!/usr/bin/env bash
# A request stays listed until it is met or closed, whichever command records its events.
# area: requests
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
. tests/net/requests/lib.bash

make_authority
make_node workshop alpha --commune 31555
start alpha
ready alpha laptop 5CG1000AAA 5CG1001AAA

old=$(ask alpha device_type=laptop "person=Odile Petit" prescriber=CCAS "date=$(days_ago 20)")
new=$(ask alpha device_type=laptop "person=Yann Morvan" public=low_income)
urgent=$(ask alpha device_type=portable "person=Léa Roux" urgent=oui "date=$(days_ago 3)")
say "urgent requests come first, and each device is offered once, the oldest first"
assert_json "[.requests[] | [.request, .offer, .days]] == [[\"$urgent\", \"5CG1000AAA\", 3],
	[\"$old\", \"5CG1001AAA\", 20], [\"$new\", null, 0]]" trac alpha requests --json
request_is alpha "roux lea" '.public == "not_known" and .urgent'
refused 65 "type of device" trac alpha requests add person=X
refused 65 "no field" trac alpha requests add device_type=laptop phone=0102030405
refused 65 "person contains" trac alpha requests add device_type=laptop $'person=A\eB'

say "a reservation binds its device, until it is cancelled or the device goes elsewhere"
trac alpha record -q reserved serial=5CG1000AAA "need=$new"
request_is alpha "$new" '.state == "reserved" and .device == "5CG1000AAA"'
request_is alpha "$urgent" '.offer == "5CG1001AAA"'
other=$(give alpha 5CG1000AAA final_user)
request_is alpha "$new" '.state == "waiting" and .device == null'
undo alpha "$other" >/dev/null
request_is alpha "$new" '.state == "reserved"'

say "a hand-over meets the request; an undo opens it again, and the undo can be undone"
given=$(give alpha 5CG1001AAA final_user "need=$old")
request_is alpha "$old" '.state == "met" and .days == 20 and .device == "5CG1001AAA"' --closed
[ "$(met_and_received alpha)" = 1/3 ] || fail "I03n is $(met_and_received alpha)"
correction=$(undo alpha "$given")
request_is alpha "$old" '.state == "waiting"'
undo alpha "$correction" >/dev/null
request_is alpha "$old" '.state == "met"' --closed
refused 65 "already closed" trac alpha requests close "$old" withdrawn

say "closing frees the device, and a mistake leaves the indicators"
refused 64 "not a reason" trac alpha requests close "$new" bored
trac alpha requests close -q "$new" equipped_elsewhere
request_is alpha "$new" '.state == "equipped_elsewhere"' --closed
request_is alpha "$urgent" '.offer == "5CG1000AAA"'
trac alpha requests close -q "$urgent" mistake
assert_json '.requests == []' trac alpha requests --json
assert_json '.requests | length == 2' trac alpha requests --json --closed
[ "$(met_and_received alpha)" = 1/2 ] || fail "I03n is $(met_and_received alpha)"

say "a program's own code for a request is followed too"
trac alpha record -q need_requested need=BN-2026-17 device_type=laptop public=low_income 2>/dev/null
request_is alpha BN-2026-17 '.state == "waiting"'
trac alpha record -q --dry-run reserved serial=5CG1000AAA need=BN-2026-17
request_is alpha BN-2026-17 '.state == "waiting"'
give alpha 5CG1000AAA final_user need=BN-2026-17 >/dev/null 2>&1
request_is alpha BN-2026-17 '.state == "met"' --closed
check_all
