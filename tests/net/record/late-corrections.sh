#!/usr/bin/env bash
# A mistake is corrected after the next step: the device stays one, no wipe moves unasked, and each
# document that becomes false is named. tests/world/walk checks the same on random stories.
# area: record
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
. tests/net/device/network.bash
. tests/net/api_lib.sh
network lac pont

# step NODE ACTION DEVICE DAY [FIELD=VALUE...]: sets $REF to the reference of the event
step() {
	REF=$(trac "$1" record "$2" "$3" "date=2026-03-$4" "${@:5}" --json |
		jq -er '.events[0].reference')
}
comes() {
	step lac received "$1" 02 maker="${2:-HP}" device_type=laptop donor=$DONOR \
		donor_type=company "${@:3}"
}
WIPE=(medium.type=hdd level=clear technique=overwrite tool=nwipe verification=no_verification
	result=success)
wiped() { step lac wiped "$1" 03 "${WIPE[@]}" "${@:2}"; }
# nwipe NODE DEVICE DAY good|failed: imports the log of a laptop by HP
nwipe() {
	PYTHONPATH=tests/world python3 -B - "${@:2}" >"$WORK/nwipe.log" <<-'END'
		import datetime, sys, model, tools
		serial, day, outcome = sys.argv[1:]
		disk = model.Disk('WD' + serial, 'WD' + serial, 'hdd')
		run = model.Run(model.Computer(serial, True, [disk]), {disk: outcome})
		end = datetime.datetime(2026, 3, int(day), 15)
		print(tools.nwipe_log(run, 'nwipe 0.40', end), end='')
	END
	trac "$1" import --own-disks "$WORK/nwipe.log" &>"$WORK/import" || [ "$4" = failed ]
}
# stock_has NODE DEVICE DATA...: the stock has a row with each of these states, and no other
stock_has() {
	assert_json "[.devices[] | select(.device == \"$2\") | .data] | join(\" \") == \"${*:3}\"" \
		trac "$1" stock --json
}
# typed ANSWER WORD...: a person runs trac at a terminal
typed() { tests/lib/typist.py "$1" -- "$BIN/trac" --home "$WORK/lac" "${@:2}"; }
has_effect() {
	json_matches "any(.effects[]; .code == \"$1\")" cat "$WORK/out" ||
		fail "no effect $1: $(<"$WORK/out")"
}

say "a wrong maker is noticed in the log of the wipe"
comes 5CG1001AAA Dell
! nwipe lac 5CG1001AAA 03 good || fail "the log makes a second device"
grep -q 'in stock under another maker' "$WORK/import" || fail "no warning: $(<"$WORK/import")"
exits 0 trac lac edit 5CG1001AAA maker=HP
nwipe lac 5CG1001AAA 03 good
stock_has lac 5CG1001AAA erased

say "the addressee corrects the maker and the number"
comes 5CG1002AAA Dell && comes 5CG1003AAA
for serial in 5CG1002AAA 5CG1003AAA; do
	wiped $serial && step lac sent $serial 05 recipient=pont nature=ownership
done
settle
step pont arrived 5CG1002AAA 06 && exits 0 trac pont edit 5CG1002AAA maker=HP
nwipe pont 5CG1002AAA 09 failed
step pont arrived 5CG1003AAA 06 && exits 0 trac pont edit 5CG1003AAA serial=5CG1008AAA
settle
assert_json '[.devices[].device] | sort == ["5CG1002AAA", "5CG1008AAA"]' trac pont stock --json
assert_json '.erased == 0' certificate lac 5CG1002AAA
stock_has pont 5CG1008AAA erased
assert_json '.limbo == []' trac lac overdue --json

say "the second laptop under one number takes no wipe with it"
comes 5CG1004AAA && comes 5CG1004AAA HP confirm=already_here,repeated && second=$REF
wiped 5CG1004AAA
exits 0 trac lac edit "$second" serial=5CG7340KM2
stock_has lac 5CG1004AAA erased
stock_has lac 5CG7340KM2 unknown

say "a report stays with its number, until the user moves that event"
comes 5CG1005AAA && nwipe lac 5CG1005AAA 03 failed && nwipe lac 5CG1005AAA 04 good
assert_json 'any(.effects[]; .code == "report_kept" and .reference)' \
	trac lac edit 5CG1005AAA serial=5CG8450PR4 --json
stock_has lac 5CG8450PR4 unknown

say "a person sees each change of \"erased\" first, and may decline"
comes 5CG1006AAA && comes 5CG1007AAA && wiped 5CG1006AAA && wipe=$REF
exits 1 typed no edit "$wipe" serial=5CG1007AAA
for line in '5CG1006AAA: no longer erased' '5CG1007AAA: now erased'; do
	grep -q "$line" "$WORK/out" || fail "no \"$line\" in: $(<"$WORK/out")"
done
stock_has lac 5CG1006AAA erased
exits 0 typed yes edit "$wipe" serial=5CG1007AAA
stock_has lac 5CG1007AAA erased

say "an undone report is imported again"
comes 5CG1009AAA && nwipe lac 5CG1009AAA 03 good
exits 0 trac lac undo 5CG1009AAA
assert_json '.recorded == 0 and .undone > 0' trac lac import --own-disks "$WORK/nwipe.log" --json
exits 0 trac lac import --again --own-disks "$WORK/nwipe.log"
stock_has lac 5CG1009AAA erased

say "an edit is no sighting"
comes 5CG1010AAA && arrival=$REF
exits 0 trac lac edit 5CG1010AAA model=ProBook
exits 0 trac lac undo "$arrival"
stock_has lac 5CG1010AAA

say "an undo covers a whole command, says when it ran, and asks only a person"
for i in 1 2 3; do comes "5CG200${i}AAA" HP lot=L7; done
erased_in_lot() {
	assert_json "[.devices[] | select(.data == \"erased\")] | length == $1" \
		trac lac stock --lot L7 --json
}
exits 0 trac lac record wiped --lot L7 "${WIPE[@]}"
exits 1 typed no undo 5CG2001AAA
grep -q "Recorded on $(date +%Y).* by a command" "$WORK/out" || fail "no origin: $(<"$WORK/out")"
erased_in_lot 3
exits 0 typed yes undo
erased_in_lot 0
wiped 5CG2001AAA
exits 0 tests/lib/typist.py -- sh -c '"$@"; exit' - "$BIN/trac" --home "$WORK/lac" undo 5CG2001AAA
erased_in_lot 0

say "a correction names the certificate or the receipt that it makes false"
comes 5CG3001AAA && arrival=$REF && wiped 5CG3001AAA && wipe=$REF
comes 5CG3002AAA && wiped 5CG3002AAA && uncertified=$REF
settle
assert_json '.erased == 1' certificate lac 5CG3001AAA
assert_json 'all(.effects[]; .document == null)' trac lac undo "$uncertified" --json
exits 0 trac lac edit "$wipe" result=failure --json && has_effect certificate
exits 0 trac lac undo 5CG3001AAA
assert_json 'any(.warnings[]; .code == "certificate" and .document.devices == 1)' \
	trac lac record corrected "target=$wipe" reason=did_not_occur --strict --json
exits 0 trac lac receipt --donor $DONOR -o "$WORK/receipt.pdf"
exits 0 trac lac edit 5CG3002AAA donor=$OTHER_DONOR --json && has_effect receipt

start_api lac
token=(-H "Authorization: Bearer $(new_token lac erp read,write,documents)" -H 'Content-Type: application/json')
step lac received 5CG3003AAA 02 maker=HP device_type=laptop donor=73282932000074 donor_type=company
wiped 5CG3003AAA id=wipe-3003 && settle
curl_answers 200 POST /certificates "${token[@]}" -d '{"donor": "73282932000074", "year": 2026}'
rm "$WORK"/responses/*
curl_answers 200 PATCH /events/wipe-3003 "${token[@]}" -d '{"result": "failure"}'
has_effect certificate
curl_answers 200 GET /openapi.json
validate_responses
stop_api

say "trac show prints what stands"
comes 5CG4001AAA && wiped 5CG4001AAA
step lac sold 5CG4001AAA 10 price=80 recipient_type=final_user public=low_income department=31
for price in 60 70; do exits 0 trac lac edit 5CG4001AAA price=$price; done
exits 0 trac lac undo 5CG4001AAA
says '3 corrections were made' trac lac show 5CG4001AAA
[ "$(grep -c '2026-03-10.*sold' "$WORK/out")" = 1 ] || fail "not one sale: $(<"$WORK/out")"
says 'target: lac/' trac lac show 5CG4001AAA --detail

say "advice leads to a command that works"
step lac received imei=356938035643809 02 device_type=smartphone donor_type=company
exits 0 trac lac edit 356938035643809 imei=490154203237518
assert_json 'any(.devices[]; .device == "490154203237518")' trac lac stock --json
comes 5CG4002AAA
refused 65 "$REF" trac lac edit 5CG4002AAA date=2026-03-01
exits 0 trac lac edit "$REF" date=2026-03-01
exits 0 trac lac edit 5CG4002AAA device_type=other
assert_json '.devices[0].type == "other"' trac lac show 5CG4002AAA --json
assert_json '.warnings[0] | .code == "unknown_recipient" and .nearest[0] == "pont"' \
	trac lac record sent 5CG4002AAA recipient=pnot nature=ownership --dry-run --json \
	confirm=unknown_recipient
exits 65 trac lac record sent 5CG4002AAA recipient=pnot nature=ownership
assert_json '.warnings[0].nearest[0] == "pont"' \
	trac lac record sent 5CG4002AAA recipient=Pont nature=ownership --dry-run --json \
	confirm=unknown_recipient

say "the application does the same"
tests/net/web/late_corrections.py "$BIN" "$WORK/lac" || fail "see above"
check_all
