#!/usr/bin/env bash
# An inventory number leaves only as a code. A device that has no other identifier keeps one history
# across an upgrade and a shipment, and only its own donor reads the number.
# area: privacy
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/device/network.bash

# record NODE KIND NUMBER DAY FIELD...
record() { exits 0 trac "$1" record "$2" "asset_tag=$3" "date=2026-03-$4" "${@:5}"; }
gift=("scope=$DONOR" "donor=$DONOR" donor_type=local_authority device_type=laptop)
# history REFERENCE: prints the hub's history of the device of that event
history() {
	local number
	number=$(trac hub show "$1" --json | jq -r '.devices[0].identifiers[0].value')
	trac hub show "$number" --json |
		jq --arg event "$1" '.devices[] | select(any(.events[]; .reference == $event))'
}
# has_history REFERENCE KIND...: it has these events, apart from links
has_history() {
	[ "$(history "$1" | jq -r '[.events[].kind] - ["identity_linked"] | join(" ")')" = "${*:2}" ]
}
last_of() { say "$1/$(($(field "$1" own_size) - 1))"; }
is_in_log() { grep -qai -e "$1" -e "${1/-/}" "$WORK/hub/store/data.mdb"; }
# certify NODE OPTION...: prints the pages of a certificate
certify() {
	exits 0 trac "$1" certificate "${@:2}" -o "$WORK/gift.pdf"
	exits 0 trac hub verify "$WORK/gift.pdf"
	pdftotext "$WORK/gift.pdf" - | tee "$WORK/pages"
}

open_stored clear-numbers 1.6.0
start_network lac pont

say "a number that is in the log stays, but not the same number of another donor"
record lac tested OLD-0001 04 "scope=$DONOR" failed=display
record lac received OLD-0001 04 "scope=$OTHER_DONOR" "donor=$OTHER_DONOR" donor_type=company
other=$(last_of lac)
record lac stocked OLD-0001 05 "scope=$DONOR" place=shop
record lac stocked old0001 05 "scope=$OTHER_DONOR" place=shop
settle
has_history lac/0 received tested stocked || fail "$(history lac/0)"
has_history "$other" received stocked || fail "$(trac hub show "$other")"
if trac hub show "$other" --json | grep -i 'old-\?0001'; then fail "the new number has left"; fi

say "shipments from before and after the upgrade are answered by the number"
record pont transfer_received OLD-0002 04 "scope=$DONOR"
record lac transfer_sent OLD-0003 04 "scope=$DONOR" recipient=pont nature=ownership
record lac received P01JDUPONT 02 "${gift[@]}" lot=L-1
new=$(last_of lac)
exits 0 trac lac record sent P01JDUPONT to=pont date=2026-03-04
exits 0 trac lac edit "$(last_of lac)" nature=possession
settle
record pont transfer_received OLD-0003 05 "scope=$DONOR"
exits 0 trac pont record arrived P01JDUPONT date=2026-03-05
exits 0 trac pont record stocked P01JDUPONT place=shop date=2026-03-06
for old in lac/1 lac/2; do
	wait_for 60 "$old has one history" has_history $old received transfer_sent transfer_received
done
settle
assert_json '.holder == "pont" and .state == "stocked"' history "$new"
assert_json '.devices | length == 1 and .[0].holder == "pont"' trac lac show P01JDUPONT --json

say "the arrival may be recorded before the shipment"
record lac received W10-MLEFEBVRE 02 "${gift[@]}"
early=$(last_of lac)
record pont received W10-MLEFEBVRE 05 "scope=$DONOR" origin=network
record lac transfer_sent W10-MLEFEBVRE 04 "scope=$DONOR" recipient=pont nature=ownership
settle
has_history "$early" received transfer_sent received || fail "$(trac hub show "$early")"

say "a device with a serial number is shipped without a code that could be guessed"
record lac received PC01DURAND 02 serial=5CG1000AAA maker=HP "${gift[@]}" lot=L-2
record lac transfer_sent PC01DURAND 04 "scope=$DONOR" recipient=pont nature=ownership
record lac received PC02ROUX 02 serial=5CG1000BBB maker=HP "${gift[@]}" lot=L-2 --no-names
settle
exits 1 trac hub show PC01DURAND
for number in P01JDUPONT W10-MLEFEBVRE PC01DURAND PC02ROUX; do
	! is_in_log $number || fail "the hub has $number"
done

say "the workshop's documents print the number, and those of a hub omit it"
says PC02ROUX certify lac --donor $DONOR --year 2026
says PC02ROUX certify lac --lot L-2
says PC02ROUX certify lac 5CG1000BBB
says 5CG1000BBB certify hub 5CG1000BBB
if grep -i 'ROUX\|x-[b-v]\{12\}' "$WORK/pages"; then fail "the hub prints a number"; fi
exits 0 trac lac receipt --donor $DONOR -o "$WORK/receipt.pdf"
says PC02ROUX pdftotext "$WORK/receipt.pdf" -

say "the next donor of a device does not get the number of the first"
tell lac 5CG1000BBB 07 given public=everyone
record lac received NEXT-7 20 serial=5CG1000BBB maker=HP "scope=$OTHER_DONOR" \
	"donor=$OTHER_DONOR" donor_type=company lot=L-3
settle
says NEXT-7 certify lac --lot L-3
if grep -ai ROUX "$WORK/pages" "$WORK/gift.pdf"; then fail "another donor reads the number"; fi
check_all
