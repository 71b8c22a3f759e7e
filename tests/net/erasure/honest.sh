#!/usr/bin/env bash
# True records about disks end as erased, and no disk is invented.
# area: erasure
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/device/network.bash

network lac pont
record() { trac "${AT:-lac}" record "$@" >/dev/null; }
comes() { record received "$1" maker=HP type=laptop donor=$DONOR donor_type=company date=2026-03-02 "${@:2}"; }
with_disk() { comes "$1" && record described "$1" medium="$2:hdd" date=2026-03-02; }
has_disks() { assert_json ".devices[0].disks | length == $2" trac "${AT:-lac}" show "$1" --json; }
is_certified() { json_matches ".erased == $#" certificate lac "$@"; }
# answer DEVICE DISK: runs the command by which trac show asks for the disk of an event
answer() { trac lac edit "$(trac lac show "$1" | grep -oP "edit \K\S+(?= disk=$2 )")" "disk=$2"; }
ends_erased() {
	has_disks "$1" "$2"
	data_is "${AT:-lac}" "$1" erased
	settle
	is_certified "$1" || fail "$1 is not certified: $(trac lac show "$1")"
}

say "two wiped laptops exchange their disks"
with_disk 5CG1000AA1 WD1000A001
with_disk 5CG1000BB2 WD1000B002
record wiped 5CG1000AA1 5CG1000BB2 date=2026-03-03
swap() { record disk_changed "$1" old_disk="$2" destination=to_device part=used medium.serial="$3" "${@:4}"; }
swap 5CG1000AA1 WD1000A001 WD1000B002 confirm=foreign_disk
swap 5CG1000BB2 WD1000B002 WD1000A001
for laptop in 5CG1000AA1 5CG1000BB2; do
	data_is lac $laptop erased
	record given $laptop public=low_income department=31
done
settle
is_certified 5CG1000AA1 5CG1000BB2 || fail "the swap is not certified"
assert_json '.alarms == []' trac lac alarms --json

say "a mistyped disk number is edited"
comes 5CG2000AA1
describe() { trac lac record described "$@" date=2026-03-02 --json | jq -r '.events[0].reference'; }
trac lac edit "$(describe 5CG2000AA1 medium=WD2000A0O1:hdd)" medium.serial=WD2000A077
record wiped 5CG2000AA1 medium.serial=WD2000A077
ends_erased 5CG2000AA1 1
comes 5CG2000BB2
refused 65 'several items' trac lac edit "$(describe 5CG2000BB2 medium=WD2000B001:hdd medium=WD2000B002:hdd)" \
	medium.serial=WD2000B003

say "the only disk is changed, and its replacement is wiped before that is recorded"
comes 5CG3000AA1 disks=1
record wiped 5CG3000AA1 medium.serial=WD3000NEW1
record disk_changed 5CG3000AA1 old_disk=another destination=to_destruction disk=WD3000NEW1
! is_certified 5CG3000AA1 || fail "the old disk is forgotten"
record disk_destroyed 5CG3000AA1 disk=original method=shredding
ends_erased 5CG3000AA1 2

say "two disks have no numbers"
comes 5CG4000AA1 disks=2
refused 65 'original-1, original-2' trac lac record wiped 5CG4000AA1 disk=original
record wiped 5CG4000AA1 disk=original-1
data_is lac 5CG4000AA1 to_erase
record wiped 5CG4000AA1
answer 5CG4000AA1 original-2
ends_erased 5CG4000AA1 2

say "a disk that is found inherits no wipe"
with_disk 5CG5000AA1 WD5000A001
comes 5CG5000BB2
comes 5CG5000CC3
record wiped 5CG5000AA1 5CG5000BB2 5CG5000CC3 date=2026-03-03
record sent 5CG5000BB2 to=pont date=2026-03-04
settle
AT=pont record arrived 5CG5000BB2 date=2026-03-05
record disk_found 5CG5000AA1
AT=pont record disk_found 5CG5000BB2 medium.serial=WD5000B002 medium.type=ssd
record disk_found 5CG5000CC3
settle
for laptop in 5CG5000AA1 5CG5000BB2 5CG5000CC3; do
	has_disks $laptop 2
	data_is lac $laptop to_erase
done
exits 65 trac lac record disk_found 5CG5000AA1 medium.serial=WD5000A001
answer 5CG5000AA1 WD5000A001
data_is lac 5CG5000AA1 to_erase
record wiped 5CG5000AA1 disk=original-2
ends_erased 5CG5000AA1 2

say "loose disks go to the workshop that wipes or shreds them"
with_disk 5CG6000AA1 TEAVUKAC1234
record disk_changed 5CG6000AA1 old_disk=TEAVUKAC1234 destination=to_stock part=new date=2026-03-03
prints TEAVUKAC1234 trac lac stock || fail "the stock lacks the number of the removed disk"
with_disk 5CG6000BB2 WD6000B002
record disk_changed 5CG6000BB2 old_disk=WD6000B002 destination=to_stock part=new date=2026-03-03
record disk_received WD6000C003 medium.type=hdd donor=$DONOR donor_type=company date=2026-03-03
exits 65 trac lac record sent WD6000B002 to=nowhere
record sent WD6000B002 WD6000C003 to=pont date=2026-03-04
record disk_destroyed TEAVUKAC1234 method=shredding
settle
AT=pont record disk_destroyed WD6000B002 method=shredding
AT=pont record wiped WD6000C003
settle
is_certified 5CG6000AA1 5CG6000BB2 || fail "the removed disks are not certified"
for node in lac pont; do assert_json '.disputes == []' trac $node disputes --json; done
! prints WD6000 trac lac stock || fail "the sender still lists a disk"

say "a server has 100 disks"
record received CZJ7000AA1 maker=HP type=server donor=$DONOR donor_type=company date=2026-03-02
mapfile -t disks < <(seq -f 'medium=ZC7000%03g:hdd' 100)
record described CZJ7000AA1 "${disks[@]}" date=2026-03-02
wipe_all() {
	seq -f '{"action": "wiped", "serial": "CZJ7000AA1", "medium.serial": "ZC7000%03g"}' "$@" |
		record -
}
wipe_all 99
data_is lac CZJ7000AA1 to_erase
wipe_all 100 100
ends_erased CZJ7000AA1 100
valid_pdf "$WORK"/proof/*.pdf
