#!/usr/bin/env bash
# A prescriber's list gives requests, and a partner's list brings its devices into the indicators.
# area: requests
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
. tests/net/requests/lib.bash

make_authority
make_node workshop alpha --commune 31555
start alpha
ready alpha laptop 5CG2000AAA 5CG2001AAA 5CG2002AAA 5CG2003AAA 5CG2004AAA
french_day() { date -d "$(days_ago "$1")" +%d/%m/%Y; }

iconv -t WINDOWS-1252 >"$WORK/demandes.csv" <<EOF
Demandes du CCAS;;;
;;;
Prénom;Nom;Date de naissance;Matériel demandé;Public;Urgence;QPV;Commune;Date de la demande
Léa;Roux;01/02/1990;PC portable;modeste;X;oui;Stains;$(french_day 40)
Yann;Morvan;;Tablette;précaire;normale;;;$(french_day 30)
Paul;Blanc;;grille-pain;modeste;;;;$(french_day 30)
;;;Tablette;;;;;
EOF
import() { trac alpha requests import "$@" --json 2>/dev/null || true; }
assert_json '.would_record == 2' import "$WORK/demandes.csv" --dry-run
assert_json '.requests == []' trac alpha requests --json
refused 65 'Line 6: device_type is "grille-pain"' trac alpha requests import "$WORK/demandes.csv" prescriber=CCAS
grep -q 'not read: Date de naissance' "$WORK/out" || fail "the ignored column is not named"
request_is alpha Roux '[.person, .prescriber, .device_type, .urgent, .priority_district, .commune,
	.days] == ["Léa Roux", "CCAS", "laptop", true, true, "Stains", 40]'
say "the corrected list adds only the new row"
sed -i 's/grille-pain/portable/; $d' "$WORK/demandes.csv"
assert_json '[.recorded, .repeated, .refused] == [1, 2, []]' \
	import "$WORK/demandes.csv" prescriber=CCAS
echo 'a,b' >"$WORK/other.csv"
refused 65 "no column titles" trac alpha requests import "$WORK/other.csv"

say "devices with a partner count for no household yet"
roux=$(trac alpha requests Roux --json | jq -r '.requests[0].request')
entrust() { give alpha "$1" intermediary "person=$2" "date=$(days_ago 35)" "${@:3}" >/dev/null; }
entrust 5CG2000AAA "Centre social" "need=$roux"
entrust 5CG2001AAA "Association Relais"
entrust 5CG2002AAA "Centre social"
entrust 5CG2003AAA "Centre social"
assert_json '[.devices[] | [.partner, .days]] == [["Association Relais", 35]] + [range(3) | ["Centre social", 35]]
	and [.devices[].person | values] == ["Léa Roux"]' trac alpha requests --partners --json
request_is alpha "$roux" '.state == "with_partner"'
refused 65 "a partner has" trac alpha requests close "$roux" withdrawn
[ "$(indicator alpha I03)" = 0/null ] || fail "I03 is $(indicator alpha I03)"

cat >"$WORK/suivi.csv" <<EOF
N° de série,Remis le,Remis à,Public,Charte signée
5CG2000AAA,$(french_day 10),,,oui
5cg2001aaa,$(french_day 9),Odile Petit,modeste,
5CG2002AAA,,,,
5CG2003AAA,$(french_day 9),Anne Kerbrat,,
5CG2004AAA,$(french_day 9),Jean Noir,modeste,
EOF
assert_json '[.recorded, .undated, [.refused[].line]] == [2, 1, [5, 6]]' import "$WORK/suivi.csv"
assert_json '[.recorded, .repeated] == [0, 2]' import "$WORK/suivi.csv"
request_is alpha "$roux" '.state == "met" and .days == 30' --closed
for expected in I03=2/null I03t=2/null I03q=1/1 I03n=1/null I03r=3/null; do
	[ "$(indicator alpha "${expected%=*}")" = "${expected#*=}" ] ||
		fail "$expected, but it is $(indicator alpha "${expected%=*}")"
done
says "Léa Roux" trac alpha household 5CG2000AAA

say "a device that comes back leaves the partner's list"
trac alpha record -q returned serial=5CG2002AAA reason=delivery_error
assert_json '[.devices[].device] == ["5CG2003AAA"]' trac alpha stock --step partner --json
check_all
