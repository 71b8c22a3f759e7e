#!/usr/bin/env bash
# A typed number is refused if it never arrived, or belongs to another device.
# area: record
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/record/shop.bash

WIPE=(medium.type=hdd technique=overwrite tool=nwipe verification=no_verification result=success)
wipe_disk() { rec wiped "$1" "$2" "medium.serial=$3" "${WIPE[@]}" "${@:4}"; }
# tolerates CODES COMMAND...: strict mode accepts the event, with exactly those warnings
tolerates() { assert_json "[.warnings[].code] == $1" "${@:2}" --strict --json; }

say "work on a mistyped number names the device that has arrived"
arrive PF1ABC23 1 asset_tag=INV-4711
arrive CND7421KQX 1 lot=L1
for typed in PF1ABC32 FP1ABC23 PFIABC23 PF1ABC2 PF1ABD23; do
	contradicts not_arrived wipe $typed 2
	json_matches '.warnings[0].nearest == ["PF1ABC23"]' cat "$WORK/out" || fail "$(<"$WORK/out")"
done
refused 65 'Did you mean PF1ABC23?' wipe PF1ABC32 2
refused 65 'Did you mean CND7421KQX?' give CND7421KXQ 2
refused 65 'trac record received ZZ99887766' wipe ZZ99887766 2
assert_json '.warnings[0] | has("nearest") | not' wipe ZZ99887767 2 confirm=not_arrived --json

say "the numbers of another device"
tolerates '[]' wipe_disk PF1ABC23 3 WX12345678
tolerates '[]' wipe_disk PF1ABC23 4 WX12345678
contradicts foreign_disk wipe_disk CND7421KQX 5 WX12345678
contradicts foreign_disk wipe_disk CND7421KQX 2 WX12345678
refused 65 'trac show PF1ABC23' wipe_disk CND7421KQX 5 WX12345678
contradicts device_as_disk wipe_disk CND7421KQX 5 PF1ABC23
contradicts device_as_disk wipe_disk CND7421KQX 5 CND7421KQX
contradicts foreign_asset_tag arrive 5CG3000CCC 5 asset_tag=INV-4711
tolerates '[]' arrive 5CG3000CCC 5 asset_tag=INV-4712

say "a disk may move, and an earlier wipe may be entered late"
rec disk_removed PF1ABC23 6 medium.serial=WX12345678 medium.type=hdd destination=to_stock
tolerates '[]' wipe_disk CND7421KQX 7 WX12345678
tolerates '[]' wipe_disk PF1ABC23 5 WX12345678

say "a stream and the API get the same warnings, also in a retry"
event='{"kind": "data_erased", "id": "wipe-1", "serial": "5CG3000CCD",
	"medium.serial": "WX12345678",
	"medium.type": "hdd", "technique": "overwrite", "tool": "nwipe", "verification": "full",
	"result": "success"}'
WARNED='[.warnings[] | .code, .other_device // .nearest[0]]
	== ["foreign_disk", "CND7421KQX", "not_arrived", "5CG3000CCC"]'
jq -c '.confirm = "foreign_disk,not_arrived"' <<<"$event" >"$WORK/wipe.jsonl"
api 422 POST /events "$event"
for _ in first retry; do
	assert_json "$WARNED" trac shop record - --json <"$WORK/wipe.jsonl"
done
check_all
