#!/usr/bin/env bash
# An obligation that an event breaks is a warning and a line of trac show, for one number or many.
# area: cli
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
confirming other_maker

make_authority
make_node workshop alpha --commune 31555
start alpha
record() { trac alpha record --json "$@" | jq -r '[.warnings[].code] | join(",")'; }
warns() { [ "$(record "${@:2}")" = "$1" ] || fail "$*: $(record --dry-run "${@:2}")"; }
prepare() { # SERIAL TECHNIQUE
	warns '' received "$1" maker=HP device_type=laptop donor_type=local_authority \
		donor=21310555400017 sensitivity=personal_data
	warns '' wiped "$1" "medium.serial=D$1" medium.type=ssd "technique=$2" tool=nwipe \
		verification=full verification_result=success result=success
}
buyer=(recipient_type=final_user public=low_income department=31)
trac alpha record -q received PF3AAA00 maker=HP device_type=laptop donor_type=company
wait_for 30 "the workshop is admitted" shows alpha PF3AAA00 received

say "a declaration needs a test, and a public donation has a price cap"
for serial in PF3AAA01 PF3AAA02; do
	prepare $serial block_erase
	refused 65 not_refurbished trac alpha record --strict ready $serial
	prints "trac record tested $serial" trac alpha show $serial || fail "no command is advised"
	warns '' tested $serial failed=0
	warns '' ready $serial
done
refused 65 over_price_cap trac alpha record --strict sold PF3AAA02 price=250 "${buyer[@]}"
warns '' sold PF3AAA01 price=180 "${buyer[@]}"
warns over_price_cap sold PF3AAA02 price=181 "${buyer[@]}"
prepare PF3AAA03 overwrite
warns below_level given PF3AAA03 "${buyer[@]}"
warns over_value_limit donation_announced PF3AAA04 maker=HP donor_type=state \
	donor=21310555400017 device_type=laptop count=1 unit_value_cents=40000
wait_for 30 "the events are signed" field_is alpha unpublished 0

say "each broken obligation is a line, and the usual order is expected"
! prints 'NOT MET' trac alpha show PF3AAA01 || fail "a lawful sale is flagged"
prints 'NOT MET, "price within the cap": sold at 181.00' trac alpha show PF3AAA02 || fail "no cap"
prints 'NOT MET, "erased well enough' trac alpha show PF3AAA03 || fail "no weak wipe"
assert_json '[.devices[0].events[].notes[]] == []' trac alpha show PF3AAA01 --json

say "a hand-over that misses I03 says so, and the advice makes it count"
step() { trac alpha record "$1" PF3AAA05 "date=2026-11-$2" "${@:3}" 2>&1; }
i03() { trac alpha indicators I03 --year 2026 --json | jq '.figures[0].numerator'; }
step received 10 maker=HP device_type=laptop donor_type=company >/dev/null
step wiped 11 medium.serial=DPF3AAA05 medium.type=ssd technique=block_erase tool=nwipe \
	verification=full verification_result=success result=success >/dev/null
prints 'does not count in the FNE' step given 14 "${buyer[@]}" || fail "the hand-over is silent"
[ "$(i03)" = 0 ] || fail "an undeclared device counts"
step tested 12 failed=0 >/dev/null
step ready 13 >/dev/null
wait_for 30 "the hand-over counts" prints '^1$' i03

say "many numbers get one verdict each, in their order"
trac alpha record -q received PF3AAA00 maker=Dell device_type=laptop donor_type=company
verdicts() { jq -r '[.numbers[].verdict] | join(" ")'; }
status=0
printf '%b' '\xef\xbb\xbfpf3aaa01\r\n\r\n PF3AAA02 \r\nZZ9999999\n' \
	'DPF3AAA01\nPF3AAA03\nPF3AAA00\nPF3AAA01' |
	trac alpha show - --json >"$WORK/out" 2>/dev/null || status=$?
[ "$status $(head -1 <(verdicts <"$WORK/out"))" = \
	'1 erased rule_broken not_found erased alarm ambiguous erased' ] ||
	fail "$status $(cat "$WORK/out")"
exits 0 trac alpha show PF3AAA01 PF3AAA02
prints 'PF3AAA02 .*NOT MET' trac alpha show PF3AAA01 PF3AAA02 || fail "the table hides the breach"
refused 64 'one number' trac alpha show PF3AAA01 PF3AAA02 --proof "$WORK/proof"
refused 64 'no number' trac alpha show - </dev/null
printf '{"kind": "received", "serial": "5CG%sXY", "maker": "HP", "donor_type": "company"}\n' \
	{1000..1599} | trac alpha record -q -
printf '5CG%sXY\n' {1000..1599} >"$WORK/list"
trac alpha show - --json <"$WORK/list" | jq -r '.numbers[] | select(.matches == 1).number' |
	cmp - <(printf '5CG%sXY\n' {1000..1599}) || fail "a long list is not answered in full"

say "a first use"
refused 64 'trac show PF3AAA01' trac alpha PF3AAA01
refused 64 'trac show' trac alpha provenance
assert_json '.devices[-1].brand == "HP"' trac alpha stock --json
year=$(date +%Y)
[ "$(trac alpha indicators I01 --year "$year" --json | jq -c .figures)" = \
	"$(trac alpha indicators I01 --from "$year-01" --to "$year" --json | jq -c .figures)" ] ||
	fail "a year is not its twelve months"
make_node workshop beta --commune 31555
wait_for 30 "the members are listed" prints 'recipient .*beta' \
	bash -c "'$BIN/trac' --home '$WORK/alpha' record sent 5CG1000XY 2>&1 || true"
complete() { TRAC_HOME=$WORK/alpha "$BIN/trac" --complete "$@"; }
prints '^recipient=beta$' complete record sent 5CG1000XY recipient= || fail "no member is offered"
prints '^model=$' complete edit 5CG1000XY mo || fail "no field is offered"
