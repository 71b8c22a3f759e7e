#!/usr/bin/env bash
# Two hubs count households while they are cut off from each other. Neither shows a false number,
# the difference is reported when they meet, and they share the count of the next month again.
# area: indicators
# cost: waiting
set -euo pipefail
cd "$(dirname "$0")/../../.."
# shellcheck source=tests/net/lib.sh
. tests/net/lib.sh
export TZ=UTC
late_clock || exit 0
month() { date -d "$(date +%Y-%m-01) +$1 months" +%Y-%m; }

make_authority
declare -A site
for hub in east west; do
	next_port
	link=127.0.0.1:$PORT
	next_port
	site[$hub]=http://127.0.0.1:$PORT
	make_node hub $hub --listen "$link" --address "$link" --http "127.0.0.1:$PORT"
	start $hub
done
for shop in alpha beta; do
	make_node workshop $shop --commune 31555
	start $shop
done
running=(authority east west alpha beta)

# on_day MONTHS DAY NODE...: only these nodes run, on that day of a later month
on_day() {
	for name in "${running[@]}"; do stop "$name"; done
	export LATE_S=$(($(date -d "$(month "$1")-$2 12:00" +%s) - $(date +%s)))
	running=("${@:3}")
	for name in "${running[@]}"; do start "$name" env "LD_PRELOAD=$LATE"; done
}
RECEIVED='"origin":"external","donor_type":"company","device_type":"laptop"'
GIVEN='"mode":"donation","recipient_type":"final_user","department":"31"'
# give SHOP MONTHS COUNT OTHERS: hand-overs to low-income households, and to other recipients
give() {
	local i public device
	for ((i = 0; i < $3 + $4; i++)); do
		public=low_income
		[ "$i" -ge "$4" ] || public=everyone
		device="\"serial\":\"CUT$1$2X$i\",\"maker\":\"HP\",\"date\":\"$(month "$2")-01T0"
		cat <<-END
			{${device}1:00:00Z","kind":"received",$RECEIVED}
			{${device}2:00:00Z","kind":"refurbished_declared"}
			{${device}3:00:00Z","kind":"made_available",$GIVEN,"public":"$public"}
		END
	done | LD_PRELOAD=$LATE trac "$1" record - >/dev/null
}
# both_give MONTHS
both_give() {
	give alpha "$1" 10 5
	give beta "$1" 2 1
	for hub in east west authority; do wait_for 60 "$hub holds all" knows_all $hub alpha beta; done
}
# stay_active SHOP: records an arrival, because the last month of a silent workshop is not exact
stay_active() {
	LD_PRELOAD=$LATE trac "$1" record --quiet received "CUT0${1^^}" maker=HP donor_type=company
	wait_for 60 "east holds the arrival" knows_all east "$1"
}
# has_reports UNATTRIBUTED MONTHS HUB...
has_reports() {
	for hub in "${@:3}"; do
		LD_PRELOAD=$LATE wait_for 60 "$hub has the reports" json_matches ".unattributed == $1" \
			trac "$hub" indicators I03 --from "$(month "$2")" --to "$(month "$2")" --json
	done
}
has_counted() {
	private_sql "$1" "SELECT value FROM facts WHERE name = 'households-published'" |
		grep -q "^$(($(date -d "$(month "$2")-01" '+%Y * 12 + %-m - 1')))$"
}
# publishes HUB MONTHS NUMBER STATUS
publishes() {
	wait_for 60 "$1 has counted" has_counted "$1" "$2"
	wait_for 60 "$1 publishes $4 $3" json_matches \
		".chosen | .given == $3 and .status.given == \"$4\"" \
		visit "${site[$1]}/figures.json?department=&period=$(month "$2")"
}

on_day 1 02 authority east west alpha beta
both_give 1
on_day 2 03 authority east west alpha
has_reports 3 1 east west authority
stay_active alpha

say "west counts alone, without the report of beta"
on_day 2 09 authority east beta
has_reports 0 1 east authority
stay_active beta
LATE_X=100 on_day 2 10 west
publishes west 1 10 at_least
on_day 2 10 authority east
publishes east 1 12 exact

say "the hubs meet"
on_day 2 11 authority east west alpha beta
wait_for 60 "west reports the difference" json_matches \
	"any(.alerts[]; tostring | contains(\"households served in $(month 1)\"))" trac west status --json
has_reports 0 1 west
publishes west 1 10 at_least
exits 0 curl -sf "${site[west]}/health"
both_give 2

say "west adopts the next count of east, although it has a later report"
on_day 3 03 authority east west alpha
has_reports 3 2 east west authority
on_day 3 09 west beta
has_reports 0 2 west
on_day 3 10 authority east
publishes east 2 10 at_least
on_day 3 11 authority east west
publishes west 2 10 at_least
check_all
