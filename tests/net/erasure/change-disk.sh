#!/usr/bin/env bash
# After a change of disks, buyers and donors each get their own fact, and the old disk stays a task.
# area: erasure
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
. tests/net/device/network.bash
START_HUB=start_public_hub network lac pont
WIPE=(technique=overwrite tool=nwipe verification=full result=success)
SHRED=(method=shredding result=success)

# on DAY ACTION [FIELD=VALUE...]: records about $PC
on() { trac lac record "$2" "$PC" "date=2026-03-$1" "${@:3}"; }
facts_are() {
	assert_json ".devices[0] | .data == \"$1\" and .donor_data == \"$2\"" trac lac show "$PC" --json
}
tasks_are() { assert_json "[.disks[].disk] == $1" trac lac stock --json; }
certified() { settle; assert_json ".erased == $1" certificate lac "$PC"; }

say "a change is recorded whole or not at all"
PC=5CG1000AA1
arrive lac $PC 02
refused 65 destination=DESTINATION on 03 disk_changed part=new
exits 65 on 03 disk_changed destination=to_stock part=shiny
exits 65 on 03 disk_changed destination=attic part=new
field_is lac own_size 1 || fail "half of a change was recorded"
on 03 disk_changed destination=to_destruction part=new id=change-1
says 'already recorded' on 03 disk_changed destination=to_destruction part=new id=change-1
field_is lac own_size 3 || fail "a repeated change was recorded twice"

say "the buyer reads about the new disk, and the donor about the old one"
facts_are erased to_erase
tasks_are "[\"$PC\"]"
certified 0
assert_json '.numbers[0].verdict == "to_erase"' trac lac show $PC $PC --json
says to_erase trac lac export devices --donor $DONOR --as csv
give lac $PC 05
exits 0 trac lac delivery $PC -o "$WORK/note.pdf"
! grep 'not hand' "$WORK"/{out,err} || fail "the delivery note warns of a removed disk"
wait_for 60 "the workshop knows the pages" knows_pages lac
address=$(trac lac label $PC --json | jq -r .code)
settle
says 'new, without data' visit -fL -H 'Accept-Language: en' "$address"

say "the old disk is wiped after the device has left"
says "trac record wiped $PC disk=original" trac lac show $PC
on 09 wiped disk=original "${WIPE[@]}"
facts_are erased erased
tasks_are '[]'
certified 1

say "the workshop that has the old disk closes it, although the device is elsewhere"
PC=5CG2000BB2
arrive lac $PC 02
on 03 disk_changed destination=to_stock part=used
refused 65 'has no disk "second"' on 04 wiped disk=second "${WIPE[@]}"
on 05 sent recipient=pont nature=possession
settle
tell pont $PC 06 received origin=network
settle
on 07 disk_destroyed disk=original "${SHRED[@]}"
facts_are to_erase destroyed
tasks_are '[]'

say "a failed disk goes back to its donor, and its number is not signed for the new one"
PC=5CG3000CC3
arrive lac $PC 02
wipe lac $PC 03 failure
on 04 upgraded component=disk before_bytes=500GB after_bytes=256GB part=new
on 05 wiped medium.type=ssd "${WIPE[@]}"
facts_are failed failed
on 06 disk_removed disk=original destination=back_to_donor
facts_are erased erased
tasks_are '[]'

say "a program's ambiguous event is recorded with a warning, and the printed edit repairs it"
PC=5CG4000DD4
arrive lac $PC 02
on 03 disk_changed destination=to_stock part=used
assert_json '.warnings[0].code == "ambiguous_disk"' trac lac record data_erased serial=$PC \
	maker=HP date=2026-03-04 medium.type=other "${WIPE[@]}" --json
facts_are to_erase to_erase
read -ra edit < <(trac lac show $PC | grep -o 'edit lac/[0-9]* disk=fitted[0-9-]*')
trac lac "${edit[@]}"
facts_are erased to_erase
