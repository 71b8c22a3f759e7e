# shellcheck shell=bash
# Eight devices, of which six count as erased although a record leaves the wiped disk open.
# releases: 1.4.0
. tests/net/device/network.bash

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
assert_json '.devices == []' trac lac reassess --json
