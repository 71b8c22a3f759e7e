#!/usr/bin/env bash
# The tray states a total price, follows a colleague's arrivals, and knows phones by their IMEI.
# area: web
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"

DONOR=12345678200010 FROM=(donor_type=company "donor=$DONOR")
trac alpha init standalone --name alpha --commune 31555 >/dev/null
start alpha
enter_web alpha

record() { exits 0 trac alpha record -q "$@"; }
arrive() { record received "serial=$1" maker=HP "${FROM[@]}" device_type=laptop; }
get() { curl -sL -b "$WORK/jar" "$site$1" "${@:2}"; }
hidden() { grep -o "name=\"$1\" value=\"[^\"]*" | sed 's/.*"//'; }
secret=$(get '/who?lang=en' | hidden form | sed -n 1p)
# post PATH FIELD=VALUE...
post() {
	local field fields=()
	for field in "form=$secret" "${@:2}"; do fields+=(--data-urlencode "$field"); done
	get "$1" -H "Origin: $site" "${fields[@]}"
}
# submit PATH ACTION FIELD=VALUE...: sends the form of the tray
submit() {
	get "/tray?act=$2" >"$WORK/form"
	mapfile -t devices < <(hidden device <"$WORK/form")
	post "$1" "act=$2" "id=$(hidden id <"$WORK/form" | sed -n 1p)" tray=1 \
		"${devices[@]/#/device=}" "${@:3}"
}
lacks() { [[ $(<"$WORK/out") != *"$1"* ]] || fail "\"$1\" in: $(<"$WORK/out")"; }

say "a device that a colleague has received is no longer missing"
for serial in 5CG1000AAA 5CG7777ZZZ; do
	record donation_announced "${FROM[@]}" count=1 announced.kind=serial announced.value=$serial
done
exits 0 post /tray do=donor code=$DONOR
says "Not scanned yet: 1" post /look at=/tray code=5CG1000AAA
arrive 5CG7777ZZZ
says "1 of 1" get /tray
lacks "Not scanned yet"
exits 0 trac alpha undo 5CG7777ZZZ
says "Not scanned yet: 1" get /tray

say "a sale of several devices states its total"
for serial in 5CG1000AAA 5CG7777ZZZ; do
	arrive $serial
	record data_erased serial=$serial medium.serial=S21$serial medium.type=hdd \
		technique=overwrite tool=nwipe verification=full result=success
done
exits 0 post /look at=/tray code=5CG7777ZZZ
for path in /preview /act; do
	says "70.00 EUR each, 140.00 EUR in all" submit $path sold a.mode=solidarity_sale \
		a.price_cents=70 a.public=low_income a.recipient_type=final_user a.department=31
done

say "phones are matched and listed by their IMEI"
announced="donation_announced;1;entreprise;$(date -d '3 days ago' +%F)"
cat >"$WORK/list.csv" <<END
N° d'inventaire;Type;Marque;N° de série;IMEI;kind;count;Type de donateur;Date
INV-200;Smartphone;Samsung;R58R31K0T0B;356938031047294;$announced
INV-212;Smartphone;Apple;;356938031997571;$announced
END
exits 0 trac alpha import --donor $DONOR "$WORK/list.csv" </dev/null
exits 0 post /tray do=donor code=$DONOR
says "2 of 2" post /look at=/tray 'code=356938031047294 356938031997571'
lacks "not on the list"
says "Recorded at" submit /act received "${FROM[@]/#/a.}" a.device_type=smartphone a.origin=external
says 356938031997571 get '/devices?csv=1'

say "a reset is named once, and a station in the language of the page"
says '"rest": ""' submit /preview reset a.result=success
says fail submit /preview reset a.result=failure
says "Poste 1" get '/device/356938031997571?lang=fr'

say "a request and the departures name the phone by its IMEI too"
need=$(trac alpha requests add device_type=smartphone public=low_income "person=Awa Sy" --json |
	jq -r .request)
record given 356938031997571 recipient_type=final_user public=low_income department=31 "need=$need"
says 356938031997571 get '/devices?step=left&csv=1'
says 356938031997571 trac alpha requests --closed --json
check_all
