#!/usr/bin/env bash
# Lists of requests follow the rules of trac import, and a recorded request can be changed.
# area: requests
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
. tests/net/requests/lib.bash

make_authority
make_node workshop alpha --commune 31555
start alpha
ready alpha laptop 5CG3000AAA 5CG3001AAA
list() { printf '%s\n' "$@" >"$WORK/list.csv"; }
import() { trac alpha requests import "$WORK/list.csv" "$@" </dev/null; }
counts() { import --json "$@" 2>/dev/null || true; }

say "what the titles leave open is asked, and nothing is recorded"
list 'Quand ?;Demandeur;Bénéficiaire;Matériel' \
	'2025/03/04 3:49:23 PM UTC+2;Claire Durand;Léa Roux;PC'
refused 65 '"Demandeur" and "Bénéficiaire"' import
echo 'Demandeur -> prescriber' >"$WORK/map"
refused 65 '"Quand ?" has dates' import --map "$WORK/map"
echo 'Quand ? -> date' >>"$WORK/map"
says "taken to be a laptop: 1" import --map "$WORK/map"
request_is alpha Roux '.requested[:10] == "2025-03-04" and .prescriber == "Claire Durand"'
list 'Name,Device,Date' 'Ann Grey,tablet,03/04/2025' 'Bob Grey,tablet,'
refused 65 "--date-order" import
assert_json '[.recorded, .refused[].line] == [1, 3]' counts --date-order month-first
request_is alpha Grey '.requested[:10] == "2025-03-04"'

say "one file number has several requests, and a changed row updates its request"
titles='N° dossier;Nom;Matériel;Date;Urgence;Situation;Tél;Statut'
list "$titles" '114;Tom Petit;Tablette;03/02/2025;;RSA;;'
refused 65 'public is "RSA"' import
list "$titles" '114;Tom Petit;Tablette;03/02/2025;Moyenne;;06 11 22 33 44;' \
	'114;Eve Petit;Smartphone;03/02/2025;;;;' '115;Ali Vert;Tablette;03/02/2025;;;;Annulée'
says "cannot be read in column Urgence: 1" import
assert_json '[.recorded, .updated, .repeated, .skipped] == [0, 0, 2, 1]' counts
tom=$(trac alpha requests "Tom Petit" --json | jq -r '.requests[0].request')
list "$titles" '114;Eve Petit;Smartphone;03/02/2025;;;;' '114;Tom Petit;Portable;03/02/2025;x;;;'
assert_json '[.would_record, .updated, .repeated] == [0, 1, 1]' counts --dry-run
request_is alpha "$tom" '.device_type == "tablet"'
assert_json '[.recorded, .updated, .repeated] == [0, 1, 1]' counts
request_is alpha "$tom" '[.device_type, .urgent, .contact, .requested[:10]]
	== ["laptop", true, "06 11 22 33 44", "2025-02-03"]'
list 'Nom;Matériel;Date' 'Ann Grey;Portable;04/03/2025'
refused 65 "another type of device" import
refused 65 "has other details" trac alpha requests add reference=114 device_type=laptop person=Other

say "a request is edited, and served by a hand-over that did not name it"
trac alpha record -q reserved serial=5CG3001AAA "need=$tom"
trac alpha requests edit -q "$tom" urgent=no note="après 17 h"
request_is alpha "$tom" '[.state, .urgent, .note] == ["reserved", false, "après 17 h"]'
refused 65 "has not handed over" trac alpha requests close "$tom" served 5CG3000AAA
give alpha 5CG3000AAA final_user "person=Tom Petit" "date=$(days_ago 3)" >/dev/null
trac alpha requests close -q "$tom" served 5CG3000AAA
request_is alpha "$tom" '.state == "met" and .device == "5CG3000AAA"' --closed
says "Tom Petit" trac alpha household 5CG3000AAA
[ "$(met_and_received alpha)" = 1/4 ] || fail "requests met: $(met_and_received alpha)"
list "$titles" '114;Tom Petit;Portable;03/02/2025;x;;;'
assert_json '[.recorded, .closed, .repeated] == [0, 1, 0]' counts

say "a partner's row is a repetition only if it states the same"
day=$(date -d "$(days_ago 3)" +%d/%m/%Y)
list 'Date de la demande;N° de série;Nom;Date de remise' "01/01/2025;5CG3000AAA;PETIT Tom;$day" \
	"01/01/2025;5CG3000AAA;Zoé Gris;$day" "01/01/2025;5CG3001AAA;Zoé Gris;"
assert_json '[.repeated, .undated, .refused[].line] == [1, 1, 3]' counts

say "the erasure of a person removes their contact"
trac alpha privacy erase --yes <<<"Tom Petit" >/dev/null
request_is alpha "$tom" '.contact == null and .note == null' --closed
list "$titles" '114;Tom Petit;Portable;03/02/2025;;;06 11 22 33 44;'
assert_json '[.recorded, .updated, .repeated] == [0, 0, 1]' counts
request_is alpha "$tom" '.person | test("Petit") | not' --closed
check_all
