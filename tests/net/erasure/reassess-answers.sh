#!/usr/bin/env bash
# trac reassess lists exactly the devices that lose "erased" since 1.4.0. The command that trac show
# prints for the right disk repairs each of them.
# area: erasure
# cost: light
# releases: 1.4.0
set -euo pipefail
cd "$(dirname "$0")/../../.."
# shellcheck source=tests/net/lib.sh
. tests/net/lib.sh
# shellcheck source=tests/net/device/network.bash
. tests/net/device/network.bash
need_released
SWAPPED=5CG1000AA1 SAME_DAY=5CG2000BB2 LATE_DISK=5CG3000CC3 TWO_DISKS=5CG4000DD4
UNWIPED=5CG5000EE5 NEVER=5CG6000FF6 PLAIN=5CG7000GG7 REPORTED=5CG8000HH8

wiped() {
	tell lac "$1" "$2" data_erased technique=overwrite tool=nwipe verification=full \
		result=success "medium.type=$3" "${@:4}"
}
fitted() {
	tell lac "$1" "$2" upgraded component=disk before_bytes=500GB after_bytes=256GB "part=$3"
}
# import_report SERIAL DAY: imports the log of a wipe on that morning
import_report() {
	PYTHONPATH=tests/world python3 -B - "$@" >"$WORK/nwipe.log" <<-'END'
		import datetime, sys, model, tools
		disk = model.Disk('WD' + sys.argv[1], 'WD' + sys.argv[1], 'hdd')
		run = model.Run(model.Computer(sys.argv[1], True, [disk]), {disk: 'good'})
		start = datetime.datetime(2026, 3, int(sys.argv[2]), 7)
		print(tools.nwipe_log(run, 'nwipe 0.40', start), end='')
	END
	exits 0 trac lac import --own-disks "$WORK/nwipe.log"
}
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

BIN=${release[1.4.0]}
network lac
for serial in $SWAPPED $SAME_DAY $LATE_DISK $TWO_DISKS $UNWIPED $NEVER $PLAIN $REPORTED; do
	arrive lac "$serial" 02
done
for serial in $SWAPPED $UNWIPED; do
	fitted "$serial" 03 new
	wiped "$serial" 04 other
done
import_report $SAME_DAY 03
fitted $SAME_DAY 03 new
fitted $REPORTED 03 new
import_report $REPORTED 04
wiped $LATE_DISK 03 other
wiped $LATE_DISK 04 ssd
tell lac $LATE_DISK 05 identified device_type=laptop medium.type=hdd
tell lac $TWO_DISKS 03 identified device_type=laptop medium=:hdd,:hdd
wiped $TWO_DISKS 04 hdd
wiped $TWO_DISKS 05 hdd
fitted $NEVER 03 new
wiped $PLAIN 03 other
settle
lists
stop lac
BIN=$TODAY
start lac
lists $SWAPPED $SAME_DAY $LATE_DISK $TWO_DISKS $UNWIPED $REPORTED

say "the only edit that is offered is not presented as the right answer"
says 'If it was another disk, do not run this command' trac lac show $SAME_DAY

say "one answer repairs a device"
for serial in $SWAPPED $SAME_DAY $REPORTED; do answer "$serial" medium.original; done
answer $LATE_DISK medium.type=hdd
lists $TWO_DISKS $UNWIPED

say "the rest of a wipe with a report still cannot be edited"
wipe=$(trac lac show $REPORTED --json |
	jq -r '[.devices[0].events[] | select(.kind == "data_erased")] | max_by(.index).reference')
exits 65 trac lac edit "$wipe" medium.original=yes medium.type=ssd
grep -q 'cannot be edited' "$WORK/err" "$WORK/out" || fail "the edit has another error"

say "two ambiguous wipes need two answers, and a device that was not erased stays listed"
answer $TWO_DISKS entry_position=1
answer $UNWIPED medium.entry
lists $TWO_DISKS $UNWIPED
answer $TWO_DISKS medium.entry
lists $UNWIPED
settle
assert_json '.erased == 5' certificate lac $SWAPPED $SAME_DAY $LATE_DISK $TWO_DISKS $REPORTED
