#!/usr/bin/env bash
# A transfer is read alike, whoever wipes the device and however the events are dated.
# area: device
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/device/network.bash
confirming disputed held_elsewhere not_counted other_maker
network alpha beta
numbers() {
	trac hub indicators I03d I19 --member beta --json | jq -c '[.figures[].numerator]'
}

say "the receiver wipes a device whose ownership it has got"
arrive alpha 5CG1001AAA 01
tell alpha 5CG1001AAA 03 transfer_sent recipient=beta nature=ownership
tell beta 5CG1001AAA 04 received origin=network
wipe beta 5CG1001AAA 05 success
give beta 5CG1001AAA 07
settle
assert_json '.erased == 1 and .left_with_data + .left_unknown == []' certificate alpha 5CG1001AAA
[ "$(numbers)" = '[0,1]' ] || fail "I03d and I19 are $(numbers)"

say "the sender enters its events weeks after the receiver has given the device away"
tell beta 5CG1002AAA 04 received origin=network
give beta 5CG1002AAA 07
arrive alpha 5CG1002AAA 25
wipe alpha 5CG1002AAA 25 success
tell alpha 5CG1002AAA 25 transfer_sent recipient=beta nature=ownership
say "the reception is dated a year too early"
arrive alpha 5CG1003AAA 01
wipe alpha 5CG1003AAA 02 success
tell alpha 5CG1003AAA 03 transfer_sent recipient=beta nature=ownership
trac beta record -q received serial=5CG1003AAA maker=HP origin=network date=2025-03-04
give beta 5CG1003AAA 07
settle
assert_json '.erased == 2 and .distributed == 2' certificate alpha 5CG1002AAA 5CG1003AAA
assert_json 'all(.alarms[]; .device.value == "5CG1001AAA")' trac hub alarms --json
assert_json '.disputes == []' trac hub disputes --json

say "the receiver records the sender as a donor"
arrive alpha 5CG1004AAA 01
wipe alpha 5CG1004AAA 02 success
tell alpha 5CG1004AAA 03 transfer_sent recipient=732829320 nature=ownership
tell beta 5CG1004AAA 04 received donor_type=association device_type=laptop
settle
assert_json '.left_with_data + .left_unknown == []' certificate alpha 5CG1004AAA

say "a certificate leaves out another maker's device with the same number"
arrive alpha 5CG1005AAA 01
trac beta record -q received serial=5CG1005AAA maker=Dell donor=$OTHER_DONOR donor_type=company \
	device_type=laptop date=2026-03-02
settle
assert_json '.arrived == 1' certificate alpha 5CG1005AAA
