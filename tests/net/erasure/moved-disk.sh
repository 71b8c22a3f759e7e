#!/usr/bin/env bash
# In the records of a script, a removed disk never inherits the wipe of another disk, and ordinary
# changes of disks still end with a certificate.
# area: erasure
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
. tests/net/erasure/reports.bash
trac shop init standalone --name shop --commune 31555 >/dev/null
start shop

count=10
# device TYPE: receives $PC. $OLD and $NEW are the numbers of two disks.
device() {
	count=$((count + 1))
	PC=5CG${count}0AA$count OLD=WD${count}OLD77 NEW=S4E${count}NEW88 CHASSIS=Notebook
	[ "$1" = laptop ] || CHASSIS=Desktop
	arrives "$PC" "$1"
}
on() { exits 0 trac shop record "$2" "$PC" "date=2026-03-$1" "${@:3}"; }
change() { on "$1" disk_changed destination=to_stock "${@:2}"; }
# nwipe DAY DISK [OUTCOME]
nwipe() {
	wipe_log "$PC-$1/log" "2026/03/$1 11:00" $CHASSIS "$PC" "$2:${3:-good}"
	import 0 "$PC-$1" --own-disks
}
# certified COUNT: the number of devices that the certificate of $PC counts as erased
certified() {
	wait_signed shop
	say "$PC" >"$WORK/list"
	assert_json ".erased == $1" trac shop certificate --devices "$WORK/list" --out "$WORK/$PC" --json
}
is_handed_over() {
	leaves "$PC" 2026-03-21
	is_erased "$PC"
	! grep "$PC" <(trac shop alarms --json) || fail "a false alarm"
}

say "a change or a removal is typed after the wipe of the other disk"
device laptop; nwipe 11 "$NEW"; change 12 part=used
certified 0
device laptop; nwipe 11 "$NEW"; change 12 part=new medium.serial="$NEW"
certified 0
device desktop; nwipe 11 "$NEW"; on 11T17:00 disk_removed destination=to_destruction
certified 0

say "a disk is removed, and another one is then wiped"
device desktop; on 11 disk_removed destination=to_destruction; nwipe 12 "$NEW"
certified 0
device laptop; on 11 disk_removed destination=to_destruction; nwipe 11 "$NEW"
certified 0

say "a script names the disk that came out"
device laptop; nwipe 11 "$OLD"; change 12 old_disk="$OLD" part=new
is_handed_over; certified 1
device desktop; nwipe 11 "$OLD"; change 11 old_disk="$OLD" part=new medium.serial="$NEW"
is_handed_over; certified 1
device laptop; on 11 wiped; change 12 old_disk=original part=new
is_handed_over; certified 1
device laptop; nwipe 11 "$OLD"; change 12 old_disk="$OLD" part=used; nwipe 13 "$NEW"
is_handed_over; certified 1
device laptop; on 11 wiped result=failure; change 12 part=new; on 13 disk_destroyed disk=original
is_handed_over; certified 1

say "an answer confirms the records of its disk that have no number"
device laptop; on 10 identified medium="$OLD:hdd"; on 11 wiped; change 12 old_disk="$OLD" part=new
is_handed_over; certified 1
device laptop; nwipe 11 "$OLD"; change 12 old_disk="$OLD" part=used; nwipe 13 "$NEW" failed
change 14 old_disk="$NEW" part=new
is_handed_over; certified 1

say "a late change follows a typed wipe of the old disk, and one answer gives it that wipe"
device laptop; on 11 wiped; nwipe 12 "$NEW"; change 13 old_disk=another part=used disk="$NEW"
is_handed_over; certified 0
read -ra words < <(trac shop show "$PC" | sed -n '/came with/{s/#.*//; s/^ *trac edit //p}')
exits 0 trac shop edit "${words[@]}"
certified 1

say "an empty line of a pipe signs no number for the only disk"
device laptop; nwipe 11 "$OLD"
printf '%s\n' "$PC" identified '' HP 840 '' '' quit | trac shop scan >"$WORK/scan"
assert_json '.devices[0].events[-1].body | .model == "840" and (has("medium") | not)' \
	trac shop show "$PC" --json

say "a device that came without a disk has none for its donor"
device laptop; on 10 identified no_medium=yes; on 11 upgraded component=disk part=used; on 12 wiped
is_handed_over; certified 0
assert_json "all(.devices[]; .device != \"$PC\")" trac shop reassess --json

say "if a script does not name the disk, only the certificate waits"
device laptop; nwipe 11 "$OLD"; change 12 part=new
is_handed_over; certified 0
device laptop; nwipe 11 "$OLD"; change 12 part=used; nwipe 13 "$NEW"
is_handed_over; certified 0
device laptop; nwipe 11 "$OLD" failed; change 12 part=new; on 13 disk_destroyed disk=original
is_handed_over
check_all
