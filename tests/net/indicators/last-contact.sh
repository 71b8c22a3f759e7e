#!/usr/bin/env bash
# A server shows each workshop's version, last contact, and present title and commune, and reports
# a month of silence. A restart changes none of these.
# area: indicators
# cost: light
. "$(dirname "$0")/../begin.bash"
export TZ=UTC
set_date "2027-03-15 12:00"
make_authority
next_port
link=127.0.0.1:$PORT
next_port
site=http://127.0.0.1:$PORT
make_node hub lille --listen "$link" --address "$link" --http "127.0.0.1:$PORT" --title Hub
make_node workshop lac --commune 31555 --title 'Atelier du Lac'
make_node workshop idle --commune 31555
make_node workshop absent --commune 31555
start lille
start lac
start idle
version=$(field lac version)

# listed NAME FILTER: waits until the hub's row of that workshop passes the filter
listed() {
	wait_for 90 "$1: $2" json_matches ".workshops[] | select(.name == \"$1\") | $2" \
		trac lille workshops --json
}
# go_to DAY: restarts the hub on that day
go_to() {
	stop lille
	LATE_S=$(($(date -d "$1 12:00" +%s) - EPOCHSECONDS))
	start lille
}
silent() { trac lille status --json | grep -o 'for over a month: [^.]*' || true; }
silent_are() { [ "$(silent)" = "${1:+for over a month: $1}" ]; }
is_stored() { prints "$1" private_sql lille \
	"SELECT 'listing ' || member, hex(listing) FROM member_listings
	UNION SELECT 'connected ' || member, '' FROM member_contacts"; }
hex() { printf %s "$1" | od -An -tx1 | tr -d ' \n' | tr a-f A-F; }

listed lac ".version == \"$version\" and (.last_contact | startswith(\"2027-03-15\"))"
listed idle '.commune == "31555" and .last_contact != null'
listed absent '.version == null and .last_contact == null'
silent_are '' || fail "a false alert: $(silent)"

say "a move and a new title reach the list and the public directory"
trac lac config set commune 81004 >/dev/null
trac lac config set title "Atelier du Tarn" >/dev/null
listed lac '.title == "Atelier du Tarn" and .commune == "81004" and .department == "81"'
wait_for 90 "the directory follows" prints 'Atelier du Tarn.*Albi' visit "$site/workshops.csv"

say "a restart keeps the last contact, also of a node that records nothing"
wait_for 90 "the contact is stored" is_stored 'connected idle'
wait_for 90 "the listing is stored" is_stored "$(hex 'du Tarn')"
stop lac
stop idle
stop authority
go_to 2027-04-10
listed idle '.last_contact | startswith("2027-03-15")'
silent_are '' || fail "a false alert: $(silent)"

say "a month of silence raises an alert, until the workshop is back"
go_to 2027-04-20
silent_are 'lac, idle, absent' || fail "the alert: $(silent)"
says 'tracd_last_contact_seconds{member="lac"} 18051' visit "$site/metrics"
start lac
wait_for 60 "the alert follows" silent_are 'idle, absent'
check_all
