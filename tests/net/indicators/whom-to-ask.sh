#!/usr/bin/env bash
# A number has the same status in every output, and the hub names each workshop that makes it
# inexact. A network in one region is not called France.
# area: indicators
# cost: light
. "$(dirname "$0")/../begin.bash"
export TZ=UTC

make_authority
make_node hub rennes --http 127.0.0.1:0
make_node workshop vitre --commune 35360 --title 'Atelier de Vitré'
make_node workshop brest --commune 29019 --title 'Atelier du Port'
nodes=(authority rennes vitre brest)
for name in "${nodes[@]:1}"; do start "$name"; done

# go_to DAY NAME...: stops all nodes, and starts these on that day
go_to() {
	for name in "${nodes[@]}"; do stop "$name"; done
	set_date "$1 12:00"
	nodes=("${@:2}")
	for name in "${nodes[@]}"; do start "$name"; done
}
serial=100
# give WORKSHOP DAY COUNT DEPARTMENT [PUBLIC]
give() {
	local i device to="\"department\":\"$4\"${5:+,\"public\":\"$5\"}"
	local from='"origin":"external","device_type":"laptop"'
	to+=',"mode":"donation","recipient_type":"final_user"'
	for ((i = 0; i < $3; i++)); do
		device="\"serial\":\"5CG8ASK$((++serial))\",\"maker\":\"HP\",\"date\":\"$2\""
		say "{\"kind\":\"received\",$device,$from}"
		say "{\"kind\":\"data_erased\",$device,\"result\":\"success\"}"
		say "{\"kind\":\"refurbished_declared\",$device}"
		say "{\"kind\":\"made_available\",$device,$to}"
	done >"$WORK/events"
	exits 0 trac "$1" record --quiet - <"$WORK/events"
	wait_for 30 "the hub has the events of $1" knows_all rennes "$1"
}
at_terminal() { script -qec "stty cols 200 rows 500; $BIN/trac --home $WORK/$*" /dev/null </dev/null; }
lacks() { ! grep -q -- "$1" "$WORK/out" || fail "\"$1\" in: $(cat "$WORK/out")"; }
page() { visit "http://127.0.0.1:$(field rennes http_port)/$1"; }
row_of() { curl -sfL -b "$WORK/jar" "$site/region?lang=en" | grep "<a href=\"/region/$1"; }

give vitre 2026-10-10 10 35 low_income
give vitre 2026-10-10 6 35 everyone
give vitre 2026-11-10 10 35 low_income
give vitre 2026-11-10 6 35
give vitre 2027-01-10 2 35 low_income
give brest 2027-01-10 1 29 low_income

say "the hub names the workshops whose totals wait, and first those that are overdue"
says 'Atelier du Port (brest) widens I03 by 1: 1 recent hand-over waits for a total' \
	trac rennes indicators I03 --month 2027-01
says '- Atelier de Vitré (vitre) widens I03 by 34: 32 hand-overs of past months' \
	at_terminal rennes indicators
grep -m 1 -A 1 'these workshops' "$WORK/out" | grep -q vitre || fail "the late workshop is not first"
says vitre trac rennes indicators I03 --to 2026-11
lacks brest
exits 0 trac rennes indicators I01
lacks 'vitre\|brest'
says brest trac rennes indicators I03 --department 29
lacks vitre
says 'Only hubs know' trac vitre indicators I03
lacks 'past months\|brest'
enter_web rennes
says 'Totals waiting' row_of vitre
says 'Up to date' row_of brest

say "the advice brings the overdue totals"
exits 0 trac vitre stock --step incomplete
exits 0 trac vitre indicators send --yes
wait_for 30 "the totals arrive" json_matches 'all(.workshops[]; .overdue == 0)' \
	trac rennes workshops --json
says 'Up to date' row_of vitre

say "a recipient without a situation makes I03 a range in every output"
exits 0 trac brest indicators send --yes
wait_for 60 "the totals arrive" has_reports rennes vitre brest
for expected in '2026-10 exact 10' '2026-11 at_least 16'; do
	read -r month status most <<<"$expected"
	range="[.value, .status, .at_most] == [\"10\", \"$status\", \"$most\"]"
	assert_json ".figures[0] | $range" trac rennes indicators I03 --month "$month" --json
	low=".figures[] | select(.id == \"low_income\").period | $range"
	assert_json "$low" trac vitre report --month "$month" --json
	assert_json "$low" trac rennes report --month "$month" --json
	assert_json "$low" trac rennes report --month "$month" --json --pdf "$WORK/$month.pdf"
done
says '10 to 16' pdftotext "$WORK/2026-11.pdf" -
says '>10 to 16<' curl -sfL -b "$WORK/jar" "$site/region?lang=en"
says ',at_least,0,16' trac rennes indicators I03 --month 2026-11 --csv
says '(vitre) widens I03 by 6: 6 hand-overs lack a detail' trac rennes indicators I03
says 'Left out of I03: incomplete = 6' trac rennes indicators explain I03
give vitre 2027-01-10 1 35 low_income
go_to 2027-02-11 "${nodes[@]}"
exits 0 trac vitre indicators send --yes
wait_for 60 "the hub has the last total of vitre" knows_all rennes vitre
wait_for 60 "the year is published" json_matches '.chosen | .given > 0 and .status.given == "at_least"' \
	page 'figures.json?period=2026'
trac rennes indicators --quiet --publish "$WORK/open" >/dev/null
says ',pays,FR,Tout le réseau,' tr -d '"' <"$WORK/open/indicateurs.csv"

say "the public page has no national target"
says 'FNE indicator, I03' page '?lang=en'
lacks '<progress\|>France<'
says '"The whole network"' page months.csv

say "the last month of a silent workshop is inexact, and its silence is not an awaited number"
exits 0 trac brest record --quiet received 5CG8ASKLAST maker=HP type=laptop
wait_for 30 "the hub has the last event of brest" knows_all rennes brest
go_to 2027-04-01 authority rennes
# vitre last recorded in January, but its report of that month shows that nothing is missing.
assert_json '[.figures[].status] == ["exact", "exact", "exact", "at_least"]' \
	trac rennes indicators I01 --by month --json
says '(brest): nothing recorded for 4' trac rennes indicators I01
exits 0 trac rennes indicators I01 --to 2026-11
lacks brest
says I08l trac rennes indicators
lacks 'not yet known'
says I06 at_terminal rennes indicators --all
lacks 'I08l\|I12s\|Left out of'
says '(WEEE)</th><td class="num">none recorded' page '?lang=en'
check_all
