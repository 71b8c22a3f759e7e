#!/usr/bin/env bash
# No data is reported gone while a wipe may have been that of another disk.
# area: erasure
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
confirming foreign_disk

# record ACTION SERIAL DAY FIELD...
record() { exits 0 trac shop record "$1" "$2" date="2026-03-$3" "${@:4}"; }
arrive() { record received "$1" 10 maker=HP type=laptop donor_type=company; }
donor_data_is() { assert_json ".devices[0].donor_data == \"$2\"" trac shop show "$1" --json; }

make_authority
make_node workshop shop --commune 31555
start shop

say "a wiped disk that is found in another device may be the fitted one"
arrive 5CG0000030
arrive 5CG0000031
record upgraded 5CG0000030 11 component=disk part=new
record wiped 5CG0000030 12 medium.serial=WD0000030
record upgraded 5CG0000031 13 component=disk part=used medium.serial=WD0000030
donor_data_is 5CG0000030 unknown
record wiped 5CG0000030 14 disk=original
donor_data_is 5CG0000030 erased

say "two removals without numbers are of two disks"
arrive 5CG0000040
record disk_removed 5CG0000040 11 destination=to_stock
record disk_removed 5CG0000040 12 destination=to_stock
record wiped 5CG0000040 13 disk=original-1
record wiped 5CG0000040 14 medium.original=yes
donor_data_is 5CG0000040 to_erase
record wiped 5CG0000040 29 disk=original-2
donor_data_is 5CG0000040 erased

say "an inventory that is recorded after a fitting may show the fitted disk"
arrive 5CG0000050
record wiped 5CG0000050 '11 15:00' medium.serial=WD0000050
record disk_removed 5CG0000050 11 destination=to_stock
record upgraded 5CG0000050 11 component=disk part=used
record identified 5CG0000050 11 medium=WD0000051:hdd
assert_json '.devices[0].data | IN("to_erase", "unknown")' trac shop show 5CG0000050 --json
check_all
