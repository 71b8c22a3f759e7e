#!/usr/bin/env bash
# A device that comes for repair keeps its user's files, and goes back without an alarm.
# area: erasure
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
export TZ=UTC
donor=35600000000048
given=(mode=donation recipient_type=final_user public=low_income department=31)

t() { trac shop "$@"; }
# record KIND SERIAL DAY FIELD...
record() { exits 0 t record "$1" serial="$2" maker=HP date="2026-$3" "${@:4}"; }
# comes_for_repair SERIAL: the device is wiped and sold in March, and comes back in August
comes_for_repair() {
	local disk=(medium.serial="D$1" medium.type=ssd)
	record received "$1" 03-01 donor_type=company donor=$donor device_type=laptop
	record data_erased "$1" 03-03 "${disk[@]}" level=purge technique=block_erase tool=nwipe \
		verification=full result=success
	record refurbished_declared "$1" 03-04 warranty_months=6
	record made_available "$1" 03-10 "${given[@]}"
	record returned "$1" 08-01 reason=after_sales
}
# counted INDICATOR MONTH VALUE
counted() {
	assert_json ".figures[0].numerator == $3" t indicators "$1" --from "2026-$2" --to "2026-$2" --json
}

make_authority
make_node workshop shop --commune 31555
start shop
for serial in 5CG0000001 5CG0000002 5CG0000003 5CG0000004; do comes_for_repair $serial; done

say "nothing advises to wipe it"
assert_json '.devices[0] | .in_repair and .data == "to_erase"' t show 5CG0000001 --json
says 'Do not wipe' t show 5CG0000001
! grep -i 'wipe its' "$WORK/out" || fail "trac show advises a wipe"
assert_json '.with_data == 0 and .in_repair == 4 and all(.devices[]; .in_repair)' t stock --json
enter_web shop
page() { curl -sL -b "$WORK/jar" "$site$1"; }
says 'Do not wipe' page /device/5CG0000001
grep -q 'act=handed_back' "$WORK/out" || fail "the page does not offer to hand it back"
says '' page '/devices?step=wipe'
! grep 5CG0000001 "$WORK/out" || fail "it is listed among the devices to wipe"

say "it goes back by a command, at a terminal and on a page, whatever was done to it"
record os_installed 5CG0000001 08-02 system='Linux Mint' version=22 licence=free_software
record made_available 5CG0000001 08-05 to_owner=yes
# type_in LINE...: a person answers trac scan, and agrees to record
type_in() { AGREES=1 tests/lib/typist.py "$@" q -- "$BIN/trac" --home "$WORK/shop" scan; }
says "contains its user's files" type_in 5CG0000002 made_available no made_available yes
grep -q 'data: files of its user' "$WORK/out" || fail "trac scan asks to erase it"
says 'act=handed_back' page /device/5CG0000003
says 'name="id"' page '/device/5CG0000003?act=handed_back'
form=()
while read -r field; do form+=(--data-urlencode "$field"); done < <(
	sed -n '/<form[^>]*action="\/act"/,/<\/form>/p' "$WORK/out" |
		grep -o 'type="hidden" name="[^"]*" value="[^"]*"' | cut -d'"' -f4,6 | tr '"' =)
exits 0 curl -sf -b "$WORK/jar" "${form[@]}" "$site/act"
for serial in 5CG0000001 5CG0000002 5CG0000003; do
	assert_json '.devices[0] | .state == "distributed" and .cycles == 1 and .alarms == []
		and any(.events[]; .body.to_owner)' t show $serial --json
done

say "anybody else needs a wipe, but the data of the donor did not leave"
record made_available 5CG0000004 08-05 "${given[@]}"
assert_json '[.alarms[].device.value] == ["5CG0000004"]' t alarms --json
assert_json '.erased == 4 and .left_with_data == []' \
	t proof --donor $donor --year 2026 --pending --out "$WORK/proof" --json

say "the commands that the alarm prints settle it"
says 'correct the record with' t alarms
while read -ra words; do exits 0 t "${words[@]:1}"; done < <(grep -E '^ *trac (record|undo)' "$WORK/out")
assert_json '.alarms == []' t alarms --json

say "each device counts once, in the month of its first hand-over"
counted I03 03 4
counted I03 08 0
assert_json 'select(.kind == "made_available") | .body.to_owner or (.time | test("2026-03"))
	or any(.notes[]; . == "corrected")' t export events --as json

say "a hand-back is refused for a device that no user had, and cannot restart the warranty"
record received 5CG0000005 03-01 origin=external donor_type=company device_type=laptop
refused 65 'reason=after_sales' t record made_available serial=5CG0000005 maker=HP to_owner=yes
record returned 5CG0000001 09-01 reason=after_sales
refused 65 warranty_months t record made_available serial=5CG0000001 maker=HP to_owner=yes \
	warranty_months=12
check_all
