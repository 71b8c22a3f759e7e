#!/usr/bin/env bash
# The keeper is told of each event that does not count, and one confirmation ends each dispute.
# area: device
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/device/network.bash
confirming never_received disputed foreign_disk held_elsewhere not_counted
network alpha beta gamma
# confirm ITEM AUTHOR: alpha confirms that it sent the item there, which ends all disputes
confirm() {
	settle
	assert_json ".disputes != [] and all(.disputes[]; .can_confirm and .author == \"$2\")" \
		trac alpha disputes --json
	trac alpha disputes | tr -s ' \n' ' ' >"$WORK/advice"
	grep -q "trac disputes --confirm $1" "$WORK/advice" || fail "$(<"$WORK/advice")"
	trac alpha disputes -q --confirm "$1"
	settle
	assert_json '.disputes == []' trac hub disputes --json
}
loose_disks() { trac "$1" stock --json | jq -c '[.disks[].disk]'; }

say "a confirmation replaces a shipment to the wrong workshop"
arrive alpha 5CG1001AAA 01
tell alpha 5CG1001AAA 03 transfer_sent recipient=beta nature=possession
tell gamma 5CG1001AAA 04 received origin=network
wipe gamma 5CG1001AAA 05 success
confirm 5CG1001AAA gamma
grep -q 'Its last record is: sent to beta' "$WORK/advice" || fail "$(<"$WORK/advice")"
assert_json '.erased == 1 and .disputed == []' certificate alpha 5CG1001AAA
assert_json '.limbo == 0' trac hub status --json

say "neither workshop has recorded the move, and the device has left with its data"
arrive alpha 5CG1002AAA 01
give beta 5CG1002AAA 05
confirm 5CG1002AAA beta
assert_json 'any(.alarms[]; .device.value == "5CG1002AAA")' trac alpha alarms --json

say "the two arrivals are less than a second apart"
arrive alpha 5CG1003AAA 01T10:00:00.400Z
tell beta 5CG1003AAA 01T10:00:01.100Z received origin=network
confirm 5CG1003AAA beta

say "a loose disk stays its keeper's until the keeper confirms that it was sent"
arrive alpha 5CG1004AAA 01
tell alpha 5CG1004AAA 02 medium_removed medium=WD5CG1004AAA:hdd destination=to_stock
arrive_other beta 5CG1005BBB 04
tell beta 5CG1005BBB 04 identified device_type=laptop medium=WD5CG1004AAA:hdd
wipe beta 5CG1005BBB 06 success WD5CG1004AAA
settle
assert_json '.erased == 0' certificate alpha 5CG1004AAA
[ "$(loose_disks alpha)" = '["WD5CG1004AAA"]' ] || fail "alpha lists $(loose_disks alpha)"
confirm WD5CG1004AAA beta
assert_json '.erased == 1' certificate alpha 5CG1004AAA
[ "$(loose_disks alpha)" = '[]' ] || fail "alpha still lists $(loose_disks alpha)"
check_all
