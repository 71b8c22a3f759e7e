#!/usr/bin/env bash
# Without a ready device, a request lists the nearest workshops that have one.
# area: requests
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/requests/lib.bash

make_authority
start_hubs lille metz
make_node workshop alpha --commune 31555
start alpha
wait_for 60 "alpha keeps only its own log" field_is alpha scope own
# stock NAME COMMUNE COUNT: a workshop with so many tablets
stock() {
	local serials
	make_node workshop "$1" --commune "$2" --title "Atelier $1"
	echo "contact = \"$1@example.org\"" >>"$WORK/$1/tracd.conf"
	start "$1"
	mapfile -t serials < <(seq -f "R5T$2%03gA" "$3")
	ready "$1" tablet "${serials[@]}"
	wait_for 30 "the hub has the stock of $1" knows_all lille "$1"
	stop "$1"
}
stock nord 59350 9
stock herault 34172 4
stock tarn 81004 2
stock muret 31395 1
ask alpha device_type=tablet person=Roux >/dev/null
ask alpha device_type=desktop person=Petit >/dev/null

wait_for 30 "the hub answers" json_matches '.nearby.tablet | length == 3' trac alpha requests --json
assert_json '[.nearby.tablet[] | [.member, .ready]] == [["muret", 1], ["tarn", 2], ["herault", 4]]
	and .nearby.tablet[0].contact == "muret@example.org" and all(.nearby.tablet[]; .counted)
	and .nearby.desktop == []' trac alpha requests --json
says "Atelier tarn    Tarn" trac alpha requests

say "the page offers an e-mail that names no household"
enter_web alpha
curl -sf -b "$WORK/jar" "$site/requests" | grep -o 'mailto:[^"]*' >"$WORK/links"
[ "$(grep -c 'mailto:[a-z]*@example.org?subject=.*tablet' "$WORK/links")" = 3 ] || fail "$(cat "$WORK/links")"
! grep Roux "$WORK/links" || fail "an e-mail names the household"

say "without a hub, the stock of others is unknown, not zero"
stop lille
stop metz
stop authority
wait_for 60 "the hub is missed" json_matches '.nearby == {tablet: null, desktop: null}' \
	trac alpha requests --json
says "No hub has answered" trac alpha requests
check_all
