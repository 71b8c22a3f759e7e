#!/usr/bin/env bash
# The hub's public address reaches certificates, the application and an offline workshop.
# area: pages
# cost: light
. "$(dirname "$0")/../begin.bash"
may_be_apart || exit 0

label_has() { json_matches ".code | startswith(\"$2\")" trac "$1" label new --json; }
lists() { [[ $(visit --fail "$pages/workshops.csv") == *"$1"* ]]; }
publish_contact() {
	printf 'contact = "%s@atelier.example"\ndirectory_contact = yes\n' "$1" >>"$WORK/$1/tracd.conf"
}
# exchange NODE...: the USB drive visits these nodes
exchange() { for node; do exits 0 trac "$node" sync "$WORK/stick"; done; }

make_authority
next_port
pages=http://127.0.0.1:$PORT
next_port
make_node hub lille --listen "127.0.0.1:$PORT" --address "127.0.0.1:$PORT" --http "${pages#*//}"
next_port
make_node hub metz --listen "127.0.0.1:$PORT" --address "127.0.0.1:$PORT"
for node in alpha beta offline; do make_node workshop $node --commune 59350; done
publish_contact alpha
publish_contact offline
for node in lille metz alpha beta; do start $node; done
start offline unshare -rn

say "the application says that there is no address"
enter_web alpha
settings() { curl -sf -b "$WORK/jar" -H 'Accept-Language: en' "$site/node"; }
says "No address is known" settings

say "the hub gets an address, and restarts"
wait_for 60 "the hub lists the workshop" lists alpha@atelier.example
stop lille
say 'public_url = "https://lille.example"' >>"$WORK/lille/tracd.conf"
start lille
wait_for 60 "alpha has the address" label_has alpha https://lille.example/d/
says https://lille.example settings

say "the certificate names /verify, and the identifiers of an export do not change"
exits 0 trac alpha record received serial=5CG8123ABC maker=HP origin=external donor_type=company \
	donor=552081317 device_type=laptop
wait_for 60 "a certificate is made" trac alpha proof --donor 552081317 --out "$WORK/proof"
says https://lille.example/verify pdftotext "$WORK"/proof/*.pdf -
says "https://$NETWORK/epcis/" trac alpha export events --as epcis

say "a USB drive carries the address one way, and the contact the other way"
mkdir "$WORK/stick"
exchange offline lille
exchange offline
exchange metz beta
exchange lille
wait_for 30 "the offline workshop has the address" label_has offline https://lille.example/d/
wait_for 30 "the hub lists the offline workshop's contact" lists offline@atelier.example

say "the hub keeps the listings on disk"
saved_listings() { [ "$(private_sql lille "SELECT count(*) FROM member_listings")" = 6 ]; }
wait_for 30 "the hub has saved them" saved_listings
stop lille
start lille
lists offline@atelier.example || fail "the contact is lost"
lists '"beta"' || fail "the workshop without a contact is not listed"
wait_for 30 "the other hub replicates" shows metz 5CG8123ABC received
check_all
