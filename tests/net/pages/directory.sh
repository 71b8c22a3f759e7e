#!/usr/bin/env bash
# A hub lists all workshops, with a contact only while its workshop consents. Members learn the
# hub's public address. PICTURES=DIR keeps pictures of the directory there.
# area: pages
# cost: light
. "$(dirname "$0")/../begin.bash"

# setting NODE LINE
setting() { sed -i "/^${2%% *} /d" "$WORK/$1/tracd.conf" && say "$2" >>"$WORK/$1/tracd.conf"; }
page() { visit --fail "$site/$1"; }
lists() { [[ $(page workshops.csv) == *"$1"* ]]; }
omits() { [[ $(page workshops.csv) == title,* ]] && ! lists "$1"; }
titles() { page "workshops?q=$1" | sed -n 's/.*<h3>\([^<]*\)<.*/\1/p' | paste -sd,; }
# label_has NODE ADDRESS: the code of a new label begins with that address
label_has() { json_matches ".code | startswith(\"$2\")" trac "$1" label new --json; }

make_authority
next_port
site=http://127.0.0.1:$PORT
make_node hub occitanie --title 'Hub Occitanie' --commune 31555 --http "127.0.0.1:$PORT"
setting occitanie "public_url = \"$site\""
setting occitanie 'contact = "hub@hub.example"'
make_node hub bretagne --commune 35238
next_port
setting bretagne "http_public = \"127.0.0.1:$PORT\""
setting bretagne 'public_url = "https://bretagne.example"'
make_node workshop alpha --title 'Atelier <Garonne>' --commune 31555
setting alpha 'contact = "alpha@garonne.example, <b>du mardi au samedi</b>"'
setting alpha 'directory_contact = yes'
setting alpha 'directory_hours = "=9 h <i>à</i> 17 h"'
setting alpha 'directory_accepts = "portable, écran"'
make_node workshop bravo --title 'Atelier Rennes' --commune 35238
setting bravo 'contact = "private@rennes.example"'
setting bravo 'directory_hours = "private hours"'
setting bravo 'directory_accepts = "tablet"'
make_node workshop tarn --title 'Atelier Tarn' --commune 81004
for node in occitanie bretagne alpha bravo; do start $node; done
receive alpha 5CG8123ABC
receive bravo 5CG8123DEF

say "the hubs have no address to dial, so the authority relays all listings"
wait_for 120 "the hub has the first listing" lists alpha@garonne.example
wait_for 120 "the hub has the second listing" lists Tablets
wait_for 30 "the hub has the events" shows occitanie 5CG8123ABC received
omits private || fail "a contact is listed without consent"
says "\"Atelier <Garonne>\",\"31555\",\"Toulouse\",\"31\",\"Laptops and screens\"" page workshops.csv
says "\"'=9 h" page workshops.csv
says "\"$(date -u +%Y-%m)\"" page workshops.csv
says 'Atelier;Code INSEE;' page 'workshops.csv?lang=fr'
says 'href="mailto:alpha@garonne.example?subject=Donner%20du%20mat' page workshops
says 'href="mailto:hub@hub.example?subject=' page workshops
! grep -e '<Garonne>' -e '<b>' -e '<i>' -e '<script' "$WORK/out" || fail "text has become markup"
for query in 31 31000 haute+garonne Toulouse labege 31000+Toulouse St+Gaudens; do
	says 'Atelier &#60;Garonne&#62;,Atelier Tarn' titles "$query"
done
# A workshop's name, and a town whose name is in several départements
[ "$(titles atelier+rennes),$(titles St+Sulpice+la+Pointe)" = \
	'Atelier Rennes,Atelier Tarn,Atelier &#60;Garonne&#62;' ] || fail "$(titles atelier+rennes)"
[ "$(titles Saint-Alban)" = 'Atelier &#60;Garonne&#62;' ] || fail "$(titles Saint-Alban)"
says 'Aucun atelier dans ce département' page 'workshops?q=Ari%C3%A8ge'
for query in %00%ff '%22%3E%3Cscript%3E' "$(printf 'x%.0s' {1..200})" '&&=&'; do
	says 'Atelier Rennes' page "workshops?q=$query"
	! grep '<script' "$WORK/out" || fail "the query has become markup"
done
says 'workshops">Faire un don' page ''
says 'Nom;Prescripteur' page 'request.csv?lang=fr'

say "trac import reads the donor's template"
printf 'kind=received\ndonor_type=company\n' >"$WORK/map"
for language in 'fr ;' 'en ,'; do
	page "donation.csv?lang=${language% *}" >"$WORK/list.csv"
	say "5CG8999${language% *}A,,INV-${language% *}-0042,2019,2025-02-20,HP,EliteBook 840,laptop" |
		tr , "${language#* }" >>"$WORK/list.csv"
	exits 0 trac alpha import --donor 73282932000074 --map "$WORK/map" --date 2025-03-05 \
		"$WORK/list.csv" </dev/null
	assert_json '.devices[0] | any(.identifiers[]; .kind == "asset_tag") and (.events[].body
		| select(.origin) | .in_service_on and .retired_on)' \
		trac alpha show --json "5CG8999${language% *}A"
done

if can_browse; then
	ADDRESS=$site NPM=$NPM CHROMIUM=$CHROMIUM \
		PATHS='/workshops /workshops?q=31 /workshops?q=09&lang=en /workshops?q=x' \
		node tests/lib/public_body.mjs
fi

say "each workshop learns the address of its region's hub"
wait_for 120 "alpha has the address" label_has alpha "$site/d/"
wait_for 120 "bravo has the address" label_has bravo https://bretagne.example/d/
code=$(trac alpha label 5CG8123ABC --json | jq -r .code)
wait_for 30 "the label opens the device's page" visit --fail "$code"
shows alpha "$code" received || fail "a scanned label does not find its device"

say "the setting overrides it"
setting bravo 'public_url = "https://own.example"'
label_has bravo https://own.example/d/ || fail "the setting is ignored"

say "a workshop withdraws its consent, without recording anything"
setting alpha 'directory_contact = no'
exits 0 trac alpha reload
wait_for 180 "the contact is gone" omits alpha@garonne.example

say "a stopped workshop keeps the address, and still prints labels"
stop alpha
label_has alpha "$site/d/" || fail "the address is lost"
assert_json '.code == "TRAC:5CG8123ABC"' trac alpha label 5CG8123ABC --json

say "a revoked workshop leaves the directory"
exits 0 trac authority member revoke tarn --reason retired --from 0
wait_for 30 "the workshop is gone" omits 'Atelier Tarn'
check_all
