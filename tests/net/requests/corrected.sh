#!/usr/bin/env bash
# A request can be reopened, an edit reaches its reservation, a duplicate is questioned, and a form
# saves only what its user has changed.
# area: requests
# cost: light
. "$(dirname "$0")/../begin.bash"

trac lac init standalone --name lac --commune 31555 >/dev/null
start lac
enter_web lac
add() { trac lac requests add device_type=laptop "$@"; }
page() { curl -s -b "$WORK/jar" "$site$1"; }
# hidden PATH: prints the hidden fields of the page's forms, as a browser sends them
hidden() {
	page "$1" | grep -o 'type="hidden" name="[^"]*" value="[^"]*"' |
		sed -E 's/.*name="([^"]*)" value="([^"]*)"/\1=\2/; s/ /+/g' | sort -u | paste -sd'&'
}
post() { curl -s -b "$WORK/jar" -H "Origin: $site" -d "$2" "$site$1"; }
code=$(add 'person=Eve Marin' contact=0600000000 date=2026-11-02 --json | jq -r .request)

say "a duplicate is questioned"
refused 65 "open request $code" add 'person=MARIN Ève'
says 'name="a.confirm"' post /requests "$(hidden /requests)&a.device_type=laptop&a.person=Eve+Marin"
exits 0 trac lac requests add device_type=tablet 'person=Eve Marin'
second=$(add 'person=Eve Marin' confirm=repeated --json | jq -r .request)
exits 0 trac lac requests close "$second" mistake

say "a closed request is reopened with its date, also twice"
is_open() {
	assert_json '.requests[0] | .state == "waiting" and (.requested | startswith("2026-11-02"))' \
		trac lac requests "$code" --json
}
exits 0 trac lac requests close "$code" unreachable
exits 0 trac lac requests reopen "$code"
exits 0 trac lac requests reopen "$code"
is_open
exits 0 trac lac requests close "$code" withdrawn
says '/requests/reopen' page "/requests?edit=$code"
exits 0 post /requests/reopen "$(hidden "/requests?edit=$code")"
is_open

say "two people save the same form"
form="$(hidden "/requests?edit=$code")&a.device_type=laptop&a.person=Eve+Marin"
exits 0 post /requests "$form&a.public=low_income&a.contact=0600000000"
exits 0 post /requests "$form&a.public=not_known&a.contact=0611111111"
assert_json '.requests[0] | .public == "low_income" and .contact == "0611111111"' \
	trac lac requests "$code" --json

say "an edit reaches the reservation, and a met request stays closed"
exits 0 trac lac record received 5CG8301XYZ type=laptop maker=HP
exits 0 trac lac record wiped 5CG8301XYZ
exits 0 trac lac record refurbished 5CG8301XYZ
exits 0 post /act "$(hidden "/requests?q=$code")"
says 'Eve Marin' page /device/5CG8301XYZ
exits 0 trac lac requests edit "$code" 'person=Eva Martin'
says 'Eva Martin' page /device/5CG8301XYZ
! grep -q 'Eve Marin' "$WORK/out" || fail "the device's page has the former name"
exits 0 trac lac record given 5CG8301XYZ "need=$code"
refused 65 'Undo its hand-over' trac lac requests reopen "$code"
check_all
