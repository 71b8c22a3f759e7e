#!/usr/bin/env bash
# A corrected serial number takes its events with it, and frees the old number.
# area: web
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/device/network.bash
confirming not_arrived other_maker disputed
network alpha beta
export PYTHONDONTWRITEBYTECODE=1
tests/net/web/edit_serial.py "$BIN" "$WORK/alpha" || fail "see above"

say "the edit ends a dispute about the mistyped number"
arrive_other beta 5CG3021AAA 01
arrive alpha 5CG3021AAA 02
wipe alpha 5CG3021AAA 03 success WD5CG3027AAA
settle
assert_json '.disputes != []' trac hub disputes --json
tests/net/web/edit_serial.py "$BIN" "$WORK/alpha" 5CG3021AAA 5CG3027AAA || fail "see above"
settle
assert_json '.disputes == []' trac hub disputes --json
assert_json '.erased == 1 and .disputed == []' certificate alpha 5CG3027AAA
assert_json '.erased == 0 and .disputed == []' certificate beta 5CG3021AAA

say "trac reassess lists the link that version 1.1.0 recorded for an edit"
arrive alpha 5CG3031AAA 01
evidence=$(trac alpha record identified serial=5CG3037AAA maker=HP device_type=laptop --json |
	jq -r '.events[0].id')
trac alpha record -q identity_linked a.kind=serial a.value=5CG3031AAA a.maker=HP b.kind=serial \
	b.value=5CG3037AAA b.maker=HP direction=link "evidence=$evidence"
assert_json '[.edits[] | [.old_serial, .device]] == [["5CG3031AAA", "5CG3037AAA"]]' \
	trac alpha reassess --json
check_all
