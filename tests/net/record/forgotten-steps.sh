#!/usr/bin/env bash
# The advice about a forgotten or misdated step guesses nothing, and ends the question. A hand-over
# is compared with its borrower and its request.
# area: record
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
. tests/net/record/shop.bash

# advises COMMAND WORD...: rec is refused with that advice
advises() {
	exits 65 rec "${@:2}" --json
	json_matches "any(.warnings[]; .advice == \"$1\")" cat "$WORK/out" || fail "$(cat "$WORK/out")"
}
first_entry() { trac shop show "$1" --json | jq -r '.devices[0].events[0].reference'; }
request_state() {
	trac shop requests --json |
		jq -r --arg code "$1" '.requests[] | select(.request == $code).state'
}

say "a placeholder that is not replaced records nothing"
advises "trac record received 5CG1101AAA date=DATE" wiped 5CG1101AAA 5
exits 65 trac shop record received 5CG1101AAA date=DATE
ready 5CG1101AAA
give 5CG1101AAA 5 -q
advises "trac record returned 5CG1101AAA reason=REASON date=DATE" wiped 5CG1101AAA 9
exits 65 rec returned 5CG1101AAA 8 reason=REASON

say "a step before the arrival, and a second arrival, offer to edit the first"
arrive 5CG2202BBB 10 -q
entry=$(first_entry 5CG2202BBB)
refused 65 "before its arrival" give 5CG2202BBB 3
advises "trac edit $entry date=DATE" given 5CG2202BBB 3
advises "trac edit $entry date=$(day 1)" received 5CG2202BBB 1
exits 0 trac shop edit "$entry" "date=$(day 1)"
wipe 5CG2202BBB 2 -q
erased 5CG2202BBB true

say "the latest complete test decides, and a refusal needs no arrival"
rec tested 5CG2202BBB 3 failed=keyboard -q
advises "trac record tested 5CG2202BBB OUTCOME date=DATE" refurbished 5CG2202BBB 5
rec tested 5CG2202BBB 4 failed=0 -q
assert_json '.warnings == []' rec refurbished 5CG2202BBB 5 --json
assert_json '.warnings == []' rec refused 5CG3303CCC 1 reason=too_old --json

say "the days around the night when the clocks go forward keep their order"
trac shop record -q received 5CG6606FFF type=laptop date=2026-03-20
trac shop record -q wiped 5CG6606FFF date=2026-03-29
trac shop record -q given 5CG6606FFF date=2026-03-28
assert_json '.devices[0].alarms != []' trac shop show 5CG6606FFF --json

say "a borrower may buy the device, and the delivery note is that of the sale"
rec lent 5CG2202BBB 6 "${HOUSEHOLD[@]}" 'person=Anne Roux' -q
assert_json '.warnings == []' rec sold 5CG2202BBB 9 price=45 'person=ROUX Anne' --json
exits 0 trac shop delivery 5CG2202BBB -o "$WORK/note.pdf"
! installed pdftotext || prints '45[.,]00' pdftotext "$WORK/note.pdf" - || fail "it has no price"

say "a hand-over to somebody else never meets a request"
lucie=$(new_request 'Lucie Moreau')
for need in "" "need=$lucie"; do
	serial=5CG4404D${#need}
	ready "$serial"
	rec reserved "$serial" 5 "need=$lucie" -q
	refused 65 confirm=reserved rec given "$serial" 6 'person=Bruno Leroy' ${need:+"$need"}
	rec given "$serial" 6 'person=Bruno Leroy' ${need:+"$need"} confirm=reserved -q
	[ "$(request_state "$lucie")" = waiting ] || fail "the request is $(request_state "$lucie")"
done
refused 65 "another person" trac shop requests close "$lucie" served "$serial"

say "a hand-over for a request takes its situation"
ready 5CG5505EEE
rec given 5CG5505EEE 6 "need=$lucie" -q
assert_json '.devices[0].events[-1].body.public == "low_income"' trac shop show 5CG5505EEE --json
check_all
