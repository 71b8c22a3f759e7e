#!/usr/bin/env bash
# A retry with the same id records nothing. Another event with that id is refused, not lost.
# area: record
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
confirming not_arrived
export TZ=UTC
late_clock || exit 0

record() { LD_PRELOAD=$LATE trac alpha record "$@"; }
is_new() { assert_json '.recorded == 1' record --json "$@"; }
is_repeat() { assert_json '.recorded == 0 and .repeated == 1' record --json "$@"; }
differs_in() { refused 65 "which differs in $1." record "${@:2}"; }

make_authority
make_node workshop alpha --commune 31555
start alpha
receive authority 5CG0000000 >/dev/null
wait_for 60 "alpha knows that it may keep households private" shows alpha 5CG0000000

say "any short text is an id, and the log does not contain it"
arrival=(received id=ERP-2026-000123 maker=HP origin=external donor_type=company)
is_new "${arrival[@]}" serial=5CG0000001
is_repeat "${arrival[@]}" serial=5CG0000001
if grep -rqa ERP-2026 "$WORK/alpha"; then fail "the text of the id is stored"; fi
refused 65 "1 to 128 bytes" record stocked serial=5CG0000001 "id=$(printf '%0129d' 1)"
refused 64 "Omit the id" record stocked --lot any place=shop id=one

say "each kind of difference is refused"
differs_in device "${arrival[@]}" serial=5CG0000002
differs_in lot "${arrival[@]}" serial=5CG0000001 lot=2026-03
differs_in date "${arrival[@]}" serial=5CG0000001 date=2026-03-01
differs_in commune "${arrival[@]}" serial=5CG0000001 commune=59350
differs_in device_type "${arrival[@]}" serial=5CG0000001 device_type=laptop
differs_in kind stocked id=ERP-2026-000123 serial=5CG0000001 maker=HP place=shop
timed=(stocked id=0123456789abcdef0123456789abcdef serial=5CG0000009 maker=HP place=shop)
is_new "${timed[@]}" date=2026-03-01T10:00:00Z
is_repeat "${timed[@]}" date=2026-03-01T11:00:00+01:00
differs_in date "${timed[@]}" date=2026-03-01T10:00:01Z

say "a stream stops at the reused id, also when both events are in one batch"
line() { printf '{"kind":"stocked","id":"%s","serial":"%s","place":"shop"}\n' "$@"; }
line s/1 5CG0000011 s/1 5CG0000011 s/1 5CG0000012 s/2 5CG0000013 >"$WORK/stream"
exits 65 record --json - <"$WORK/stream"
jq -e '.recorded == 1 and .repeated == 1 and .repeat_with == "--from 3"' "$WORK/out" >/dev/null ||
	fail "$(cat "$WORK/out")"

say "a correction cites the text"
is_new corrected target=s/1 reason=incorrect_data
refused 65 target record corrected target=never-used reason=incorrect_data

say "private texts and households are compared too"
named=(received id=named serial=5CG0000003 maker=HP origin=external donor_type=individual)
is_new "${named[@]}" "donor=Aline Kowalczyk" "lot=don Kowalczyk"
is_repeat "${named[@]}" "donor=Aline Kowalczyk" "lot=don Kowalczyk"
differs_in donor "${named[@]}" "donor=Paul Guichaoua" "lot=don Kowalczyk"
differs_in lot "${named[@]}" "donor=Aline Kowalczyk" "lot=don Guichaoua"
model=(identified id=model serial=5CG0000003 maker=HP device_type=laptop)
is_new "${model[@]}" "model=EliteBook Kowalczyk"
is_repeat "${model[@]}" "model=EliteBook Kowalczyk"
differs_in model "${model[@]}" "model=EliteBook Guichaoua"
clear=(stocked --no-names id=clear serial=5CG0000003 maker=HP place=shop label=PC-Kowalczyk)
is_new "${clear[@]}"
gift=(made_available id=gift serial=5CG0000001 maker=HP mode=donation recipient_type=final_user
	public=low_income)
is_new "${gift[@]}" department=31 "person=Fatou Sissoko" beneficiary=new
token=$(jq -r '.beneficiaries[0]' "$WORK/out")
prints 1 private_sql alpha "SELECT 1 FROM facts WHERE name LIKE 'households%'" || fail "not private"
differs_in department "${gift[@]}" department=59 "person=Fatou Sissoko" beneficiary=new
stop alpha
start alpha
is_repeat "${gift[@]}" department=31 "person=Fatou Sissoko" beneficiary=new
json_matches ".beneficiaries == [\"$token\"]" cat "$WORK/out" || fail "a retry gets another token"
is_repeat "${gift[@]}" department=31 "person=Fatou Sissoko" "beneficiary=$token"
differs_in department "${gift[@]}" department=59 "person=Fatou Sissoko"
differs_in person "${gift[@]}" department=31 "person=Awa Sissoko"

say "a retry is a repeat a day later, after a redaction and after a household was forgotten"
exits 0 trac alpha erase --name Kowalczyk --yes
exits 0 trac alpha forget "$token"
stop alpha
export LATE_S=90000
start alpha env "LD_PRELOAD=$LATE"
is_repeat "${arrival[@]}" serial=5CG0000001
is_repeat "${named[@]}" "donor=Aline Kowalczyk" "lot=don Kowalczyk"
is_repeat "${model[@]}" "model=EliteBook Kowalczyk"
is_repeat "${clear[@]}"
is_repeat "${gift[@]}" department=31 "person=Fatou Sissoko" "beneficiary=$token"
is_repeat "${gift[@]}" department=31 "person=Fatou Sissoko" beneficiary=new
json_matches '.beneficiaries == []' cat "$WORK/out" || fail "a forgotten token has come back"
[ -z "$(ls "$WORK/alpha/private")" ] || fail "a retry has left keys"
differs_in place "${clear[@]/shop/storeroom}"

say "a list with ids is recorded once, and a changed row is reported"
printf '%s\n' id,kind,serial,maker,place L-1,stocked,5CG0000021,HP,shop >"$WORK/list.csv"
says "recorded: 1" trac alpha import "$WORK/list.csv" --date 2026-03-01
echo L-2,stocked,5CG0000022,HP,shop >>"$WORK/list.csv"
says "recorded: 1, recorded before: 1" trac alpha import "$WORK/list.csv" --date 2026-03-02
sed -i s/5CG0000021/5CG0000023/ "$WORK/list.csv"
refused 65 "which differs in device" trac alpha import "$WORK/list.csv" --date 2026-03-02
