#!/usr/bin/env bash
# An unknown type of device is a question, and its answer corrects what 1.5.0 omitted or guessed.
# A new import also restores a failed wipe that 1.5.0 lost.
# area: import
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/import/types.bash
export COLUMNS=100

types_are() {
	local n found=
	for n in 1 2 3 4; do
		found+=" $(trac shop show "$1$n" --json | jq -r '.devices[0].type')"
	done
	[ "$found" = " $2" ] || fail "$1: the types are$found, not $2"
}
arrives_once() {
	assert_json '[.devices[0].events[] | select(.kind == "received"
		and (.notes | index("corrected") | not))] | length == 1' trac shop show "$1" --json
}
ANSWERS=('device_type:Ordi portable=laptop' device_type:Périphérique=other)
declare -A prefix=([own]=8TXA00 [donor]=8TXB00 [disks]=8TXC00)
open_stored types 1.5.0
start shop

say "the newest copy restores the failure that an older copy has hidden"
assert_json '.devices[0].data == "erased"' trac shop show 8TXW001 --json
wiped '16/11/2026;Échec'
assert_json '.devices[0].data == "failed"' trac shop show 8TXW001 --json
refused 65 failed:8TXW001:2026-11-16=real wiped '15/01/2026;OK'

for name in own donor disks; do
	say "$name: without an answer, the list is refused, and the recorded types stay"
	refused 65 'device_type:Ordi portable=' import $name
	assert_json '.devices[0].type == "laptop"' trac shop show "${prefix[$name]}2" --json
	say "$name: the answers correct them once, and are remembered"
	cp "$WORK/$name.map" "$WORK/plain"
	printf '%s\n' "${ANSWERS[@]}" >>"$WORK/$name.map"
	assert_json '.recorded > 0 and all(.doubts[].text; test("type|mapping") | not)' \
		import $name --json
	types_are "${prefix[$name]}" 'laptop other desktop laptop'
	assert_json '.recorded == 0' import $name --json
	cp "$WORK/plain" "$WORK/$name.map"
	assert_json '.recorded == 0 and all(.doubts[].text; test("type") | not)' import $name --json
	say "$name: another answer replaces the first"
	echo 'device_type:Ordi portable=tablet' >>"$WORK/$name.map"
	import $name -q
	types_are "${prefix[$name]}" 'tablet other desktop laptop'
	arrives_once "${prefix[$name]}1"
done
assert_json '.figures[0].numerator == 3' trac shop indicators I03 --json

say "an unread column of types is a question, and a dry run counts the corrections"
refused 65 'Nature -> device_type' import nature
map nature "${DONOR[@]}" 'Nature -> device_type' "${ANSWERS[@]}"
says 'type will be corrected: 2' import nature --dry-run
types_are 8TXG00 'null laptop desktop laptop'
assert_json '[.recorded, .types_corrected] == [2, 2]' import nature --json
types_are 8TXG00 'laptop other desktop laptop'

say "a new device of the type other is no disk, and a computer without a model is a question"
printf '%s\n' 'N° de série;Type' '8TXH001;Autre' '8TXH002;Périphérique' '8TXH00'{3,4}';PC' \
	>"$WORK/other.csv"
map other "${DONOR[@]}" device_type:Périphérique=other
refused 65 device_type:PC= import other
map other "${DONOR[@]}" device_type:Périphérique=other device_type:PC=unknown
import other -q
types_are 8TXH00 'other other null null'
map other "${DONOR[@]}" device_type:PC=desktop
import other -q
types_are 8TXH00 'other other desktop desktop'

say "a later edit of the type stays"
trac shop edit 8TXB002 device_type=laptop >/dev/null
assert_json '.recorded == 0' import donor --json

say "a model never overrules a filled cell, and a donor can be added meanwhile"
list new 8TXD00 ';Lieu' ';Muret'
map new "${DONOR[@]}" device_type:{'Ordi portable',Périphérique}=unknown
import new -q
import new -q --donor 21310395500018
types_are 8TXD00 'null null desktop laptop'
arrives_once 8TXD002

say "a person is asked, and may leave the type to the model"
list asked 8TXE00 ';Bureau' ';B12'
map asked "${DONOR[@]}" donor_siret=21310395500018 donor_data=
exits 0 python3 "$PYTHONPATH/typist.py" 2 computer yes -- \
	"$BIN/trac" --home "$WORK/shop" import --map "$WORK/asked.map" "$WORK/asked.csv"
types_are 8TXE00 'laptop laptop desktop laptop'

say "the lines of a mapping that apply to nothing are reported"
map donor "${DONOR[@]}" device_type:Ordi_fixe=desktop 'Tipe -> device_type' 'Marque -> maker'
refused 0 'remove them: Tipe -> device_type; device_type:Ordi_fixe=desktop' import donor
map own status:Parti=given status:Donné=given
refused 0 'in this list: 1. Check their spelling, or remove them: status:Parti=given' import own

say "a second column of types is not dropped in silence"
printf '%s\n' 'serial;maker;type;device_type' '8TXF00'{1,2}';HP;Informatique;laptop' \
	'8TXF00'{3,4}';HP;Fixe;tablet' >"$WORK/two.csv"
map two "${DONOR[@]}"
refused 65 'device_type -> device_type' import two
map two "${DONOR[@]}" 'device_type -> device_type'
import two -q
types_are 8TXF00 'laptop laptop tablet tablet'
arrives_once 8TXF003
