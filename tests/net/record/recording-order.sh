#!/usr/bin/env bash
# The state of a request and the agreement of an arrival do not depend on the order of recording.
# area: record
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
. tests/net/device/network.bash
confirming already_gone never_left
exec </dev/null
trac shop init standalone --name shop --commune 31555 >/dev/null
start shop

# begin SERIAL: records a laptop and a request, and sets $s and $code
begin() {
	s=$1
	arrive shop "$s" 02
	wipe shop "$s" 03 success
	code=$(trac shop requests add device_type=laptop public=low_income date=2026-03-01 \
		"person=Ana Exemple" --json | jq -r .request)
}
deliver() {
	tell shop "$s" "$1" made_available mode=donation recipient_type=final_user \
		public=low_income department=31 need="$code" "${@:2}" 2>/dev/null
}
error() { tell shop "$s" "$1" returned reason=delivery_error "${@:2}" 2>/dev/null; }
correct() { trac shop record --quiet corrected target="$1" reason=incorrect_data "${@:2}"; }
waits() { assert_json "any(.requests[]; .request == \"$code\") == $1" trac shop requests --json; }

say "a wrong delivery gets another date"
begin 5CG1111AAA
deliver 10 id=gift-a
error 15
waits true
deliver 12 id=gift-b
correct gift-a replacement=gift-b
waits true
say "and then a date after the error"
deliver 20 id=gift-c
correct gift-b replacement=gift-c
waits false

say "the error is recorded first, undone and restored"
begin 8CC2222BBB
error 15 id=error-a
deliver 10
waits true
correct error-a id=undo
waits false
correct undo
waits true
say "the error gets a date before the delivery"
error 08 id=error-b
correct error-a replacement=error-b
waits false

say "both get other dates in one request, and tracd is killed"
begin CND4444DDD
deliver 10 id=gift-d
error 15 id=error-d
device="\"serial\": \"$s\", \"maker\": \"HP\""
tr -d '\n\t' <<END | sed 's/}{/}\n{/g' | trac shop record --quiet -
{"kind": "returned", $device, "reason": "delivery_error", "date": "2026-03-05", "id": "error-e"}
{"kind": "made_available", $device, "mode": "donation", "recipient_type": "final_user",
	"public": "low_income", "department": "31", "need": "$code", "date": "2026-03-11",
	"id": "gift-e"}
{"kind": "corrected", "target": "error-d", "replacement": "error-e", "reason": "incorrect_data"}
{"kind": "corrected", "target": "gift-d", "replacement": "gift-e", "reason": "incorrect_data"}
END
waits false
{ kill -KILL "$(pid_of shop)" && wait "$(pid_of shop)"; } 2>/dev/null || true
start shop
waits false

say "a list is recorded before or after the arrivals"
announce() {
	tell shop "$1" 01 donation_announced donor="$2" donor_type=local_authority count=1 \
		agreement=SIEG "${@:3}"
}
under_agreement() {
	assert_json ".figures[0].numerator == $1" trac shop indicators I01 --agreement SIEG --json
}
announce PF3333CCCC $DONOR
for s in PF3333CCCC MXL5555EEE CZC6666FFF; do arrive shop $s 02; done
announce MXL5555EEE $DONOR id=late
announce CZC6666FFF $OTHER_DONOR
under_agreement 2
correct late
under_agreement 1
trac shop record --quiet donation_announced donor=$DONOR donor_type=local_authority count=2 \
	agreement=SIEG date=2026-03-01 id=both announced=serial:{MXL5555EEE,CZC6666FFF}:HP
under_agreement 3
correct both
under_agreement 1

say "a list that is recorded late raises the level that a device needs"
s=2UA7777GGG
arrive shop $s 02
wipe shop $s 03 success
trac shop record --quiet tested $s failed=0 date=2026-03-04
trac shop record --quiet ready $s date=2026-03-04
assert_json '(.devices | length) == 1' trac shop stock --step ready --json
tell shop $s 01 donation_announced donor=$DONOR donor_type=local_authority count=1 \
	sensitivity=classified
assert_json '.devices == []' trac shop stock --step ready --json
check_all
