#!/usr/bin/env bash
# The public pages of a hub: the figures, a device by its label, what they never say, two doors,
# and a browser, where there is one.
# area: pages
# cost: heavy
. "$(dirname "$0")/../begin.bash"
confirming not_arrived

get() { visit -o "$WORK/page" -w '%{http_code}' "$@"; }
is() { # STATUS CURL-ARGUMENT...
	local got
	got=$(get "${@:2}")
	[ "$got" = "$1" ] || fail "${*:2}: $got, not $1: $(head -c 300 "$WORK/page")"
}
page_has() { grep -qF -- "$1" "$WORK/page" || fail "no \"$1\" in: $(head -c 3000 "$WORK/page")"; }
never() { ! grep -qiF -- "$1" "$WORK/page" || fail "the page says \"$1\""; }

make_authority
make_node hub rhinocc --title 'Hub <RhinOcc> & Cie' --http 127.0.0.1:0
cat >>"$WORK/rhinocc/tracd.conf" <<-END
	http_public = "127.0.0.1:0"
	public_url = "https://hub.example"
	publish_threshold = 0
END
start rhinocc
make_node workshop alpha --title 'Atelier Garonne' --commune 31555
echo 'contact = "sav@garonne.example, 05 00 00 00 00"' >>"$WORK/alpha/tracd.conf"
start_before_report alpha
has_port() { [ "$(field rhinocc http_port)" -gt 0 ] && public; }
public() {
	port=$(sed -n 's/.*public pages on port \([0-9]*\).*/\1/p' "$WORK/rhinocc/tracd.log" |
		tail -n 1)
	[ "$port" ]
}
wait_for 20 "HTTP is up" has_port
url=http://127.0.0.1:$(field rhinocc http_port)
world=http://127.0.0.1:$port

say "a hub without data has a page"
is 200 "$url/"
page_has 'lang="fr"'
page_has 'Hub &#60;RhinOcc&#62; &#38; Cie'
is 200 -H 'Accept-Language: en-GB,fr;q=0.5' "$url/"
page_has 'lang="en"'

say "a laptop is refurbished, and given to a household"
year=$(published_year)
pc=(serial=5CG8123ABC maker=HP)
label=$(trac alpha label new --json | sed -n 's/.*"value": "\([^"]*\)".*/\1/p')
rec() { # KIND FIELD=VALUE...
	trac alpha record --json --kind "$1" date="$year-01-02T10:00:00+01:00" "${pc[@]}" "${@:2}" \
		>"$WORK/out" 2>&1 || fail "$1: $(cat "$WORK/out")"
}
disk=(medium.serial=S4EUNX0M715 medium.type=ssd medium.capacity_bytes=256GB)
functions=power,display,keyboard,pointer,storage,memory,battery,sound,wireless,ports,charger
rec received origin=external donor_type=company donor=73282932000074
rec identified device_type=laptop brand=HP model='EliteBook 840' cpu='Core i5-8350U' \
	label="$label" scope=alpha "${disk[@]}"
rec data_erased "${disk[@]}" level=purge technique=block_erase tool=nwipe verification=full \
	verification_result=success result=success
rec tested grid=standard grid_version=1 functions_expected=11 \
	results="${functions//,/:success,}:success"
rec refurbished_declared warranty_months=6
rec made_available mode=solidarity_sale price_cents=9900 recipient_type=final_user \
	public=low_income department=82
report_households rhinocc alpha
size=$(field alpha own_size)
signed() { is 200 "$url/d/$label" && grep -q 'sont signés' "$WORK/page"; }
wait_for 20 "all is signed" signed
page_has "Reconditionné en janvier $year, "
page_has "Reçu <small>2"
page_has 'Core i5-8350U'
page_has 'Haute-Garonne (31)'
page_has 'Ordinateur portable HP EliteBook 840'
page_has 'Sans anciennes données, selon'
page_has 'tout marche'
page_has '11 fonctions testées'
page_has '6 mois'
page_has '<strong>Atelier Garonne</strong>'
page_has '<a href="mailto:sav@garonne.example">sav@garonne.example</a>, <a href="tel:0500000000">'
for secret in 73282932000074 5CG8123ABC S4EUNX0M715 9900 '99,00' low_income modeste Tarn; do
	never "$secret"
done
/usr/bin/python3 - "$WORK/page" <<-'END' || fail "programs read something else"
	import json, re, sys
	data = json.loads(re.search(r'ld\+json">(.*?)</script>', open(sys.argv[1]).read(), re.S)[1])
	told = {p["name"]: p["value"] for p in data["additionalProperty"]}
	assert data["itemCondition"].endswith("RefurbishedCondition"), data
	assert told == {"dataErased": True, "functionsTested": 11, "functionsFaulty": 0,
			"warrantyMonths": 6}, told
END
is 200 "$url/d/?code=$label"
is 200 "$world/d/$label"
is 404 "$world/d/alpha/0"
is 404 "$world/d/alpha%2F0"
is 404 "$world/d/S4EUNX0M715"
is 404 "$url/d/5CG8123ABC"
is 404 "$world/d/%00"

say "a label leads to the page by a code, not by the serial"
echo 'public_url = "https://hub.example"' >>"$WORK/alpha/tracd.conf"
label_of() { # KEY
	sed -n "s/^ *\"$1\": \"\{0,1\}\([^\",]*\).*/\1/p" "$WORK/out"
}
trac alpha label 5CG8123ABC --json >"$WORK/out"
[ "$(label_of code) $(label_of new)" = "https://hub.example/d/$label false" ] ||
	fail "not the label that it has: $(cat "$WORK/out")"
trac alpha record received serial=5CG8124DEF maker=HP origin=external donor_type=company \
	device_type=laptop date="$year-01-02" >/dev/null
trac alpha label 5CG8124DEF --json >"$WORK/out"
drawn=$(label_of value)
[ "$(label_of code) $(label_of new)" = "https://hub.example/d/$drawn true" ] ||
	fail "no label was drawn: $(cat "$WORK/out")"
trac alpha label 5CG8124DEF --json >"$WORK/out"
[ "$(label_of value) $(label_of new)" = "$drawn false" ] || fail "drawn twice: $(cat "$WORK/out")"
field_is alpha own_size $((size + 2)) || fail "recorded: $(field alpha own_size), not $size + 2"
trac alpha show "$drawn" >"$WORK/out"
grep -q 5CG8124DEF "$WORK/out" || fail "the label is not of the device: $(cat "$WORK/out")"
known() { [ "$(get "$world/d/$drawn")" = 200 ]; }
wait_for 20 "the hub knows the label" known
page_has 'Ordinateur portable'

say "a disk that was erased in another device is told with its day"
trac alpha record --quiet data_erased serial=5CG8125GHI maker=HP medium.serial=S4EUALONE \
	medium.type=ssd level=clear technique=overwrite tool=nwipe verification=full \
	verification_result=success result=success date="$year-01-03"
trac alpha record --quiet medium_removed serial=5CG8125GHI maker=HP medium=S4EUALONE:ssd \
	date="$year-01-04"
trac alpha record --quiet identified serial=5CG8124DEF maker=HP device_type=laptop \
	medium=S4EUALONE:ssd date="$year-01-05"
erased() { is 200 "$world/d/$drawn" && grep -q "effacé le 3 janvier $year\|effacé le 03/01/$year" "$WORK/page"; }
wait_for 20 "the page says when its disk was erased" erased

say "a partly tested device names the functions that were not tested"
trac alpha record --quiet tested serial=5CG8124DEF maker=HP grid=standard grid_version=1 \
	functions_expected=3 results=power:success,display:success,keyboard:success \
	date="$year-01-06"
partly() { is 200 "$world/d/$drawn?lang=en" && grep -q 'Partly tested</h2>' "$WORK/page"; }
wait_for 20 "the page shows the test" partly
page_has 'Not tested: pointer, storage, memory, battery'
never 'everything works'

stop alpha
status=0
trac alpha label 5CG8124DEF --json >"$WORK/out" 2>&1 || status=$?
[ "$status" = 69 ] || fail "without tracd: exit $status: $(cat "$WORK/out")"
start alpha

say "the figures follow"
counted() { is 200 "$url/figures.json?department=31" && grep -q '"refurbished": 1' "$WORK/page"; }
# a page keeps figures a hundred times as long as it waited for them
wait_for 600 "the laptop is counted" counted
page_has '"source": "Hub <RhinOcc> & Cie"'
page_has '"since_2023": {"given": null, "given_confirmed": null, "refurbished": 1'
is 200 "$url/?department=31&period=$year"
page_has '<strong>1</strong> remis à des bénéficiaires'
is 200 "$url/departments.csv"
page_has '31,Haute-Garonne,,,1,1,'
is 200 "$url/months.csv"
is 400 "$url/?department=99"

say "after a repair the files on it are its user's, and the warranty goes on"
later() { # DAY KIND FIELD=VALUE...
	trac alpha record --quiet --kind "$2" date="$year-02-$1T10:00:00+01:00" "${pc[@]}" "${@:3}"
}
later 01 returned reason=after_sales
says_so() { is 200 "$world/d/$label" && grep -qF "$1" "$WORK/page"; }
wait_for 20 "the page says that it is back" says_so 'Cet appareil est dans un atelier'
later 02 repaired operation=keyboard result=success
later 03 made_available to_owner=yes
wait_for 20 "the page says that its user has it" says_so 'Rendu à son utilisateur après une réparation'
page_has "mois a pris fin le 2 juillet $year"
never 'ouvrez pas'

say "two doors: the world gets the pages alone"
for path in /metrics /health /ready /witness/add-checkpoint /logs/alpha/checkpoint; do
	is 404 -H 'Accept: text/html' "$world$path"
	page_has '<html lang="fr">'
done
is 200 "$url/metrics"
is 200 -H 'Host: hub.example' "$world/"
is 200 -H 'Host: hub.example:443' "$world/"
is 403 -H 'Host: evil.example' "$world/"
is 403 -H 'Host: hub.example' "$url/"
! curl -sI "$world/" | grep -qi '^set-cookie' || fail "a cookie"

say "codes cannot be gone through"
get -H "X-Forwarded-For: 192.0.2.7" -w '%{http_code}\n' "$world/d/K7QX3M[100-400]" >"$WORK/out"
grep -q 429 "$WORK/out" || fail "300 codes were answered"
is 200 -H "X-Forwarded-For: 198.51.100.7" "$world/d/$label"

say "the page that checks proofs has the key of the authority"
is 200 "$world/verify"
page_has "content=\"$VKEY\""

say "a setting turns pages off"
stop rhinocc
echo 'pages = "devices"' >>"$WORK/rhinocc/tracd.conf"
start rhinocc
wait_for 20 "HTTP is up" has_port
url=http://127.0.0.1:$(field rhinocc http_port)
is 404 "$url/"
is 200 "$url/d/$label"
check_all
