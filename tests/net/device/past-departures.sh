#!/usr/bin/env bash
# The list keeps each departure when its device comes back, and its sales are those of the report.
# area: device
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/device/network.bash
. tests/net/device/departures.bash
MARCH=(--from 2026-03-01 --to 2026-03-31) JUNE=(--from 2026-06-01 --to 2026-06-30)

# rows JSON OPTION...: the departures, oldest first
rows() {
	assert_json "[.devices[] | [.way, .price_cents, .sale, .came_back[5:10]]] | reverse == $1" \
		trac "$node" stock --step left "${@:2}" --json
}
check_year() {
	local period
	rows '[["lent", null, null, "06-01"], ["sold", 8000, "reported", "06-01"],
		["sold", 7000, "reported", "06-03"], ["sold", 20000, "other", null]]' "${MARCH[@]}"
	assert_json '.totals == {sold: 3, price_cents: 35000, unpriced: 0, reported: 2,
		reported_cents: 15000, not_counted: 0} and all(.devices[]; .data == "erased")' \
		trac "$node" stock --step left "${MARCH[@]}" --json
	rows '[["other", null, null, null], ["sold", 6000, "not_counted", null]]' "${JUNE[@]}"
	assert_json '.found == 0' trac "$node" stock --step lent --json
	for period in 03:03 06:06 01:12; do
		set -- --from "2026-${period%:*}" --to "2026-${period#*:}" --json
		assert_json "[.totals.reported, .totals.reported_cents / 100] == $(trac "$node" report "$@" |
			jq -c '[.figures[] | {(.id): .period.value}] | add | [.sold, .sales] |
				map(. // 0 | tonumber)')" trac "$node" stock --way sold "$@"
	done
}

say "the list that a released version has stored is rebuilt"
open_stored departures 1.4.0
node=lac
start $node
check_year
says "3 sales (350.00 EUR); the activity report counts 2 solidarity sales" \
	trac $node stock --step left "${MARCH[@]}"
says ",2026-06-01,reported,false" trac $node stock --way sold "${MARCH[@]}" --csv

say "the application has the same rows"
enter_web $node
get() { curl -sL -b "$WORK/jar" -H 'Accept-Language: en' "$site$1"; }
says "<small>Back on 3" get '/devices?step=left&from=2026-03-01&to=2026-03-31'
says "<small>not counted" get '/devices?step=left&from=2026-06-01'
says '"Replacement"' get '/devices?step=left&csv=1'
says '"2026-06-01","yes"' get '/devices?step=left&csv=1'

say "an undo removes the mark, and a delivery error cancels its departure"
exits 0 trac $node undo $LENT
rows '[["lent", null, null, null]]' --way lent
assert_json '.found == 1' trac $node stock --step lent --json
step $RESOLD 06-08 returned reason=delivery_error
rows '[]' --way sold "${JUNE[@]}"

check_all
