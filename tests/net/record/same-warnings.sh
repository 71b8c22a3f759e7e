#!/usr/bin/env bash
# Programs and pipes get the warnings that the application shows.
# area: record
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
. tests/net/record/shop.bash

say "a second device meets a request if the first was delivered in error"
code=$(new_request "Ana Exemple")
ready 8CC2222BBB && ready PF3333CCCC
give 8CC2222BBB 10 "need=$code" --strict
rec returned 8CC2222BBB 11 reason=delivery_error --strict
give PF3333CCCC 12 "need=$code" --strict
counts I03n 1

say "a pipe ends a loan, and gives the laptop away without a wipe"
ready 5CG8305EEE
rec lent 5CG8305EEE 9 "${HOUSEHOLD[@]}"
printf '%s\n' 5CG8305EEE returned loan_ended 5CG8305EEE made_available made_available \
	donation final_user low_income 31 '' | trac shop scan &>"$WORK/said"
assert_json '.devices[0].state == "distributed"' trac shop show 5CG8305EEE --json
grep -q 'CAREFUL: never wiped' "$WORK/said" || fail "no warning: $(cat "$WORK/said")"

say "a placeholder beside another identifier is not recorded"
phone='{"kind": "received", "id": "phone", "serial": "0123456789ABCDEF", "maker": "Wiko",
	"imei": "356938035643809", "origin": "external", "donor_type": "company"}'
for _ in 1 2; do api 200 POST /events "$phone"; done
trac shop record received "serial=To Be Filled By O.E.M." maker=Asus asset_tag=INV-7 scope=$DONOR \
	origin=external donor_type=company
for device in 356938035643809 INV-7; do
	assert_json '.devices[0].identifiers | length == 1' trac shop show $device --json
done
says Wiko trac shop show 356938035643809
check_all
