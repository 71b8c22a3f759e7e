#!/usr/bin/env bash
# The coordinator of a region asks its hub: what has each workshop recorded, when last, and what is
# missing from its figures?
# area: indicators
# cost: light
. "$(dirname "$0")/../begin.bash"
confirming never_received
export TZ=UTC COLUMNS=200

make_authority
make_node hub occitanie
start occitanie
make_node workshop alpha --title 'Atelier Garonne' --commune 31555
start_before_report alpha
make_node workshop bravo --title 'Atelier Tarn' --commune 81004
make_node workshop paris --title 'Atelier Seine' --commune 75101

rec() { # SERIAL KIND FIELD=VALUE...
	trac alpha record --quiet "$2" serial="$1" maker=HP "${@:3}"
}
for serial in WSH0TEST01 WSH0TEST02; do
	rec $serial received origin=external donor_type=school device_type=laptop date=2026-03-02
	rec $serial refurbished_declared date=2026-03-03
done
rec WSH0TEST01 made_available mode=donation recipient_type=final_user public=not_known \
	department=31 date=2026-03-04
for given in 3:everyone 4:not_known; do
	rec "WSH0TEST0${given%:*}" made_available mode=donation recipient_type=final_user \
		public="${given#*:}" department=31 date=2025-12-04
done
wait_for 30 "a report that is due is missing" json_matches \
	'.workshops[0].missing | test("3 hand-overs of past months") and (test("lack a detail") | not)' \
	trac occitanie workshops 76 --json
report_households occitanie alpha

line() { grep -- "$1" "$WORK/out" || fail "no $1 in: $(cat "$WORK/out")"; }
row_has() { [[ $(line "$1" | tr -s ' ') == *"$2"* ]] || fail "$1 has no \"$2\": $(cat "$WORK/out")"; }

say "the workshops of a region, by its number or its name"
for region in 76 Occitanie occitanie; do
	trac occitanie workshops $region >"$WORK/out"
	row_has 'Atelier Garonne' ' 2 2 3'
	row_has 'Atelier Garonne' ' 31555 '
	row_has 'Atelier Garonne' '2 devices refurbished without a proved erasure'
	row_has 'Atelier Garonne' '2 hand-overs lack a detail that I03 needs'
	row_has 'Atelier Tarn' 'it has recorded nothing'
	! grep -q 'Atelier Seine' "$WORK/out" || fail "Paris is in Occitanie"
done
trac occitanie workshops --from 2026-04 76 >"$WORK/out"
row_has 'Atelier Garonne' ' 0 0 0'
trac occitanie workshops >"$WORK/out"
row_has 'Atelier Seine' ' 75101 '
trac authority member delegate occitanie 76 >/dev/null
own_region() { trac occitanie workshops >"$WORK/out" && ! grep -q 'Atelier Seine' "$WORK/out"; }
wait_for 20 "the hub lists its own region" own_region
row_has 'Atelier Garonne' ' 2 2 3'
trac occitanie workshops all >"$WORK/out"
row_has 'Atelier Seine' ' 75101 '
status=0
trac occitanie workshops Atlantide >"$WORK/out" 2>&1 || status=$?
[ "$status" = 64 ] || fail "a region that there is not: exit $status"
row_has 'Atlantide' 'Occitanie'

say "as a table for a spreadsheet, and for programs"
trac occitanie workshops 76 --csv >"$WORK/out"
row_has 'Atelier Garonne' 'alpha,"Atelier Garonne",31,Occitanie,2,2,3,'
trac occitanie workshops 76 --json >"$WORK/out"
row_has '"collected": 2' '"collected": 2'
row_has '"recorded"' "$(date -u -d '2 days ago' +%Y-%m-02)"
LANGUAGE=fr trac occitanie workshops 76 >"$WORK/out"
row_has 'Atelier Tarn' "n'a rien enregistré"

say "--to limits the gaps to that period"
# The period ends with a year, because a small total counts in the last month that it covers.
trac occitanie workshops --to 2025-12 76 >"$WORK/out"
row_has 'Atelier Garonne' '1 hand-over lacks a detail that I03 needs'

say "a hand-over whose report is not due is no gap"
missing=$(trac occitanie workshops 76 --json | jq '.workshops[0].missing')
rec WSH0TEST05 received origin=external donor_type=school device_type=screen # It needs no wipe.
rec WSH0TEST05 made_available mode=donation recipient_type=final_user public=low_income \
	department=31
wait_for 30 "the hub counts the hand-over" json_matches '.workshops[0].given == 4' \
	trac occitanie workshops 76 --json
assert_json ".workshops[0].missing == $missing" trac occitanie workshops 76 --json

say "a median has no numerator and denominator"
trac occitanie indicators I05m >"$WORK/out"
[[ $(line I05m) != */* ]] || fail "a fraction beside a median: $(cat "$WORK/out")"
check_all
