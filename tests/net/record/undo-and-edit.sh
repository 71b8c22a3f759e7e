#!/usr/bin/env bash
# trac undo, trac edit and PATCH correct a mistake, and say what follows from that.
# area: record
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/record/shop.bash
confirming already_gone unknown_request

stock_is() { assert_json "[.devices[] | $1] | sort == $2" trac shop stock --json; }
effects() { assert_json "[.effects[].code] == $1" trac shop "${@:2}" --json; }
# Undoes the last command, as its output advises.
revert() { exits 0 trac shop undo "$(sed -n 's/^To undo this: trac undo //p' "$WORK/out")"; }
at_terminal() { script -qec "$BIN/trac --home $WORK/shop $1" /dev/null <<<"$2"; }

say "undo by device, by reference, and at a terminal"
arrive 5CG8301XYZ 1 lot=L-9 agreement=SIEG && wipe 5CG8301XYZ 2
says L-9 trac shop show --detail 5CG8301XYZ
says SIEG trac shop show --detail 5CG8301XYZ
refused 64 "specify what to undo" trac shop undo </dev/null
says "no longer erased" trac shop undo 5CG8301XYZ
revert
erased 5CG8301XYZ true
at_terminal undo no && fail "a refusal must not succeed"
erased 5CG8301XYZ true
says "data erased" at_terminal undo yes
erased 5CG8301XYZ false
refused 65 "already undone" trac shop undo shop/1
wipe 5CG8301XYZ 2 id=wipe

say "the maker, the serial number, the donor, the lot and the sensitivity of a device"
trac shop record edited 5CG8301XYZ maker=Dell device_type=laptop
stock_is .device '["5CG8301XYZ"]'
says "shop/0 " trac shop show --detail 5CG8301XYZ
effects '["number_free", "in_stock", "erased"]' edit 5CG8301XYZ serial=8CC4404DDD
trac shop record edited 8CC4404DDD serial=8CC4404DDE
erased 8CC4404DDE true
trac shop undo 8CC4404DDE
stock_is .device '["8CC4404DDD"]'
trac shop edit 8CC4404DDD donor=35600000000048 lot=L-10
assert_json '.found == 1' trac shop stock --donor 35600000000048 --lot L-10 --json
erased 8CC4404DDD true
says "not enough for its donor" trac shop edit 8CC4404DDD sensitivity=restricted
revert
trac shop edit 8CC4404DDD "donor=Odile Vasseur" donor_type=individual memory_bytes=8589934592
assert_json '.devices | length == 1' trac shop stock --donor "Odile Vasseur" --json
trac shop edit 8CC4404DDD "donor=Garage Lemercier" donor_type=company
assert_json '.devices | length == 0' trac shop stock --donor "Odile Vasseur" --json
counts I01 1

say "a device without a type, and a number that another device has"
rec received PF3333CCCC 1 maker=HP donor_type=company
trac shop edit PF3333CCCC fabricant=Lenovo
refused 65 "with --merge" trac shop edit PF3333CCCC serial=8CC4404DDD
refused 65 "not a field of a device" trac shop edit PF3333CCCC colour=red
stock_is .device '["8CC4404DDD", "PF3333CCCC"]'

say "a price is corrected at each entrance, always by the first name of the sale"
sale=$(rec sold 8CC4404DDD 9 price=800 "${HOUSEHOLD[@]}" "person=Nadia Benali" id=sale --json |
	jq -r '.events[0].reference')
says "800.00 EUR -> 80.00 EUR" trac shop edit "$sale" price=80
counts I25 8000
trac shop record corrected target=sale reason=incorrect_data price=70
counts I25 7000
for recorded in 2 0; do
	api 200 PATCH /events/sale '{"price_cents": 6000}'
	[ "$(jq .recorded "$WORK/out")" = $recorded ] || fail "$(<"$WORK/out")"
done
exits 0 trac shop edit 8CC4404DDD price=50
revert
counts I25 6000
says "Nadia Benali -> Nadia Belkacem" trac shop edit sale "person=Nadia Belkacem"
api 422 PATCH /events/sale '{"colour": "red"}'
api 422 PATCH /events/sale '{"serial": "5CG0000AAA"}'
api 404 PATCH /events/nothing '{"price_cents": 1}'
counts I03t 1

say "the consequences of an edit"
effects '["not_erased", "alarm"]' edit wipe result=failure
effects '["erased", "no_alarm"]' undo 8CC4404DDD
effects '["in_stock"]' undo sale
counts I03t 0

say "each kind of event keeps its body when another field is edited"
body() { trac shop show "$1" --json | jq -c --arg r "$1" '.. | select(.reference? == $r) | .body // empty'; }
while IFS=$'\t' read -r kind words _; do
	[[ $kind != @(\#*|corrected|identity_linked|need_requested|receipt_issued) ]] || continue
	[ "$kind" != reserved ] || words+=" expires_on=$(date -d '14 days' +%F)"
	first=$(xargs "$BIN/trac" --home "$WORK/shop" record --json "$kind" <<<"$words" |
		jq -r '.events[0].reference')
	second=$(trac shop edit "$first" "agreement=FNE-${first#*/}" --json | jq -r .current)
	[[ $first != "$second" && $(body "$first") = "$(body "$second")" ]] || fail "$kind has changed"
done <conf/data/examples.tsv

commit shop
! grep -aE 'Vasseur|Lemercier|Benali|Belkacem' "$WORK/shop/store/data.mdb" >/dev/null ||
	fail "a name is in the log"
curl_answers 200 GET /openapi.json
validate_responses
check_all
