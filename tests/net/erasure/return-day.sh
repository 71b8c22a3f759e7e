#!/usr/bin/env bash
# A return without a time does not make a device appear erased.
# area: erasure
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
export TZ=Europe/Paris

# record ACTION SERIAL DAY FIELD...
record() { exits 0 trac shop record "$1" "$2" date="2026-03-$3" "${@:4}"; }
arrive() { record received "$1" 10 maker=HP type=laptop donor_type=company; }
history_is() { assert_json "$2" trac shop show "$1" --json; }

make_authority
make_node workshop shop --commune 31555
start shop

say "a wipe precedes the hand-over and the return that are recorded after it with only its date"
for hour in 09 15; do
	arrive "5CG00000$hour"
	record wiped "5CG00000$hour" "11 $hour:00" medium.serial="WD00000$hour"
	record given "5CG00000$hour" 11
	record returned "5CG00000$hour" 11 reason=donated_back
	history_is "5CG00000$hour" '.devices[0].data == "to_erase"'
done
assert_json '.alarms == []' trac shop alarms --json

say "a wipe that is recorded after the return counts"
arrive 5CG0000020
record wiped 5CG0000020 10 medium.serial=WD0000020
record given 5CG0000020 11
record returned 5CG0000020 11 reason=donated_back
record wiped 5CG0000020 '11 15:00' medium.serial=WD0000020
history_is 5CG0000020 '.devices[0].data == "erased"'

say "a hand-over stays before its return, also if work is recorded between them"
arrive 5CG0000030
record upgraded 5CG0000030 11 component=disk part=new medium.serial=WD0000031
record given 5CG0000030 11
record wiped 5CG0000030 11 medium.serial=WD0000030
record returned 5CG0000030 11 reason=donated_back
history_is 5CG0000030 '.devices[0] | .state == "returned" and .data == "to_erase"'
check_all
