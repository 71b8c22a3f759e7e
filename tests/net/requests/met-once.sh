#!/usr/bin/env bash
# Each existing request counts once, whichever rows cite it, and the other rows must be confirmed.
# area: requests
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
. tests/net/requests/lib.bash

make_authority
make_node workshop alpha --commune 31555
start alpha
ready alpha laptop 5CG{1..5}000AAA

say "a member without requests of its own serves those of another member"
give alpha 5CG5000AAA final_user need=elsewhere-1 >/dev/null
prints 1/0 met_and_received alpha

code=$(ask alpha device_type=laptop "date=$(days_ago 20)")
ask alpha device_type=laptop "date=$(days_ago 20)" >/dev/null
row() { say "made_available,$1,donation,final_user,low_income,31,$2,$(days_ago "$3")"; }
{
	say kind,serial,mode,recipient_type,public,department,need,date
	row 5CG1000AAA "$code" 3
	row 5CG2000AAA "$code" 2
	row 5CG3000AAA no-such-request 1
} >"$WORK/rows.csv"
refused 65 "has already met this request" trac alpha import "$WORK/rows.csv"
refused 65 "has no such request" trac alpha import "$WORK/rows.csv"
exits 0 trac alpha import "$WORK/rows.csv" --confirm request_met,unknown_request
prints 2/2 met_and_received alpha
refused 65 "no such request" trac alpha record made_available 5CG4000AAA mode=donation \
	recipient_type=final_user public=low_income department=31 need=no-such-request

say "the second hand-over meets the request once the first is undone"
exits 0 trac alpha undo 5CG1000AAA
prints 2/2 met_and_received alpha
request_is alpha "$code" '.device == "5CG2000AAA"' --closed
exits 0 trac alpha undo 5CG2000AAA
prints 1/2 met_and_received alpha
check_all
