#!/usr/bin/env bash
# Another workshop finds out later that a wipe had failed. The one that gave the device away is
# told, also when the event names only the disk.
# area: partners
# cost: light
. "$(dirname "$0")/../begin.bash"
confirming disputed

rec() { # NODE KIND FIELD=VALUE...
	trac "$1" record --json --kind "${@:2}" >"$WORK/out" 2>&1 ||
		fail "${*:1:2}: $(cat "$WORK/out")"
}
wipe=(medium.type=hdd level=clear technique=overwrite tool=nwipe verification=full)
alarms() { trac alpha alarms | grep "$1"; }

make_authority
start_hubs lille metz
for name in alpha beta gamma delta; do
	make_node workshop $name --commune 31555
	start $name
done
for name in alpha beta gamma delta; do
	wait_for 60 "$name keeps its own" field_is $name scope own
done

say "alpha wipes two computers and gives them away"
for i in 1 2; do
	rec alpha received date=2026-03-10T10:00:00Z serial=5CG8LATE0$i maker=HP origin=external \
		donor_type=company
	rec alpha data_erased date=2026-03-13T10:00:00Z serial=5CG8LATE0$i maker=HP \
		medium.serial=S4EULATE0$i "${wipe[@]}" verification_result=success result=success
	rec alpha made_available date=2026-03-16T10:00:00Z serial=5CG8LATE0$i maker=HP \
		mode=donation recipient_type=final_user public=low_income department=31
done

say "it has asked for its partners by then"
receive delta 5CG8DELTA1
wait_for 20 "lille knows it" trac lille show 5CG8DELTA1
receive alpha 5CG8DELTA1
wait_for 60 "alpha knows delta" grep -q 'delta is now a partner' "$WORK/alpha/tracd.log"
alarms 5CG8LATE && fail "there is an alarm already"

say "one gets a computer, and finds that the wipe had failed; another gets a disk alone"
rec gamma data_erased date=2026-03-14T10:00:00Z serial=5CG8LATE01 maker=HP \
	medium.serial=S4EULATE01 "${wipe[@]}" verification_result=failure result=failure
rec beta data_erased date=2026-03-14T10:00:00Z medium.serial=S4EULATE02 "${wipe[@]}" \
	verification_result=failure result=failure
wait_for 90 "alpha hears of the computer" alarms 5CG8LATE01
wait_for 90 "alpha hears of the disk" alarms 5CG8LATE02
field_is alpha alarms 2 || fail "status does not tell of both"
check_all
