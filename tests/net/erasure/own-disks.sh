#!/usr/bin/env bash
# A desktop computer that wiped its own disks gets one inventory of them, as a laptop does. A list
# without serial numbers of disks means the disk that the device came with.
# area: erasure
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/device/network.bash
. tests/net/erasure/desktops.bash

# inventories SERIAL EXPECTED: compares the disks of each inventory, as in "A B, C"
inventories() {
	assert_json "[.devices[0].events[] | select(.kind == \"identified\")
		| [.body.medium[].serial] | join(\" \")] | join(\", \") == \"$2\"" trac lac show "$1" --json
}
adds_nothing() {
	assert_json '.recorded == 0' import "$1" --own-disks
	assert_json '.recorded == 0' import "$1"
	assert_json '.recorded == 0' trac lac import --again --json
}
answer_all() {
	local number
	for number in $(trac lac review --json | jq '.items[].number'); do
		exits 0 trac lac review --accept "$number" device="$1"
	done
}

say "a report that 1.5.0 imported adds nothing"
open_stored own-disks 1.5.0
start lac
adds_nothing CZC1000AA1
adds_nothing CZC2000BB2

say "the option records one inventory, which gives a number to a fitted disk"
desktop CZC3000CC3
tell lac CZC3000CC3 05 disk_changed destination=to_destruction part=used
report CZC3000CC3 WD3000ONE:good
import CZC3000CC3 --own-disks >/dev/null
inventories CZC3000CC3 WD3000ONE
data_is lac CZC3000CC3 erased
adds_nothing CZC3000CC3
desktop CZC4000DD4
report CZC4000DD4 WD4000ONE:good WD4000TWO:skipped
import CZC4000DD4 --own-disks >/dev/null
inventories CZC4000DD4 "WD4000ONE WD4000TWO"
adds_nothing CZC4000DD4

say "so do the answers in the review"
desktop CZC5000EE5
report CZC5000EE5 WD5000ONE:good WD5000TWO:good
import CZC5000EE5 >/dev/null
inventories CZC5000EE5 ""
answer_all CZC5000EE5
inventories CZC5000EE5 "WD5000ONE WD5000TWO"
adds_nothing CZC5000EE5

say "a disk that is recorded elsewhere, or that is answered to be, stays there"
desktop CZC6000FF6
desktop CZC7000GG7
tell lac CZC7000GG7 03 identified device_type=desktop medium.serial=WD7000ONE medium.type=hdd
trac lac record disk_received medium.serial=WD6000LOOSE medium.type=hdd donor_type=company \
	date=2026-03-03 >/dev/null
report CZC6000FF6 WD7000ONE:good WD6000LOOSE:good
import CZC6000FF6 --own-disks >/dev/null
inventories CZC6000FF6 ""
data_is lac CZC7000GG7 erased
desktop CZC8000HH8
desktop CZC9000JJ9
report CZC8000HH8 WD9000ONE:good
import CZC8000HH8 >/dev/null
answer_all CZC9000JJ9
adds_nothing CZC8000HH8
inventories CZC8000HH8 ""

say "the preview of a list explains which disk was wiped"
printf '%s\n' "N° de série;Type;Marque;Reçu le;Effacé;SSD changé" \
	"5CG1234ABC;portable;HP;02/03/2026;oui;oui" >"$WORK/sheet.csv"
printf '%s\n' kind=history donor_type=company >"$WORK/map"
trac lac import --dry-run --map "$WORK/map" "$WORK/sheet.csv" </dev/null &>"$WORK/preview" || true
grep -q "Effacé .*for the disk that the device came with" "$WORK/preview" || fail "$(<"$WORK/preview")"
grep -q "SSD changé .*not recorded" "$WORK/preview" || fail "$(<"$WORK/preview")"
