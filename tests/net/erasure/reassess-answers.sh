#!/usr/bin/env bash
# trac reassess lists exactly the devices that lose "erased" since 1.4.0. The command that trac show
# prints for the right disk repairs each of them.
# area: erasure
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/device/network.bash
SWAPPED=5CG1000AA1 SAME_DAY=5CG2000BB2 LATE_DISK=5CG3000CC3 TWO_DISKS=5CG4000DD4
UNWIPED=5CG5000EE5 REPORTED=5CG8000HH8

lists() {
	assert_json "[.devices[].device] | sort | join(\" \") == \"$*\"" trac lac reassess --json
}
# answer SERIAL PATTERN: runs the first edit that trac show prints with that pattern
answer() {
	local words
	trac lac show "$1" >"$WORK/shown" || true
	read -ra words < <(sed -n "/$2/{s/#.*//; s/^ *trac edit //p}" "$WORK/shown") ||
		fail "no such edit: $(<"$WORK/shown")"
	exits 0 trac lac edit "${words[@]}"
}

open_stored ambiguous-wipes 1.4.0
start_network lac
lists $SWAPPED $SAME_DAY $LATE_DISK $TWO_DISKS $UNWIPED $REPORTED

say "the only edit that is offered is not presented as the right answer"
says 'If it was another disk, do not run this command' trac lac show $SAME_DAY

say "one answer repairs a device"
for serial in $SWAPPED $SAME_DAY $REPORTED; do answer "$serial" disk=original; done
answer $LATE_DISK "hard disk)"
lists $TWO_DISKS $UNWIPED

say "the rest of a wipe with a report still cannot be edited"
wipe=$(trac lac show $REPORTED --json |
	jq -r '[.devices[0].events[] | select(.kind == "data_erased")] | max_by(.index).reference')
exits 65 trac lac edit "$wipe" medium.original=yes medium.type=ssd
grep -q 'cannot be edited' "$WORK/err" "$WORK/out" || fail "the edit has another error"

say "two ambiguous wipes need two answers, and a device that was not erased stays listed"
answer $TWO_DISKS disk=original-1
answer $UNWIPED disk=fitted
lists $TWO_DISKS $UNWIPED
answer $TWO_DISKS disk=original-2
lists $UNWIPED
settle
assert_json '.erased == 5' certificate lac $SWAPPED $SAME_DAY $LATE_DISK $TWO_DISKS $REPORTED
