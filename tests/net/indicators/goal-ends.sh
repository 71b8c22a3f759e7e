#!/usr/bin/env bash
# The national goal counts the hand-overs from 2023 to 2027, also those that 1.3.0 reports.
# area: indicators
# cost: light
# releases: 1.3.0
set -euo pipefail
cd "$(dirname "$0")/../../.."
# shellcheck source=tests/net/lib.sh
. tests/net/lib.sh
need_released
set_date 2028-03-15

make_authority
make_node hub hub --http 127.0.0.1:0
echo 'publish_threshold = 0' >>"$WORK/hub/tracd.conf"
start hub
declare -A programs=([new]=$TODAY [old]=${release[1.3.0]})
for node in new old; do
	BIN=${programs[$node]}
	make_node workshop $node --commune 31555
	start $node
	for day in 2022-12-31 2023-01-01 2027-12-31 2028-01-01; do
		device=5CG8${node^^}${day%%-*}
		exits 0 trac $node record received "$device" maker=HP donor_type=company \
			device_type=laptop date=2022-06-01
		exits 0 trac $node record ready "$device" date=2022-06-02
		exits 0 trac $node record given "$device" recipient_type=final_user \
			public=low_income department=31 date=$day
	done
done
BIN=$TODAY
counts() { json_matches "[.figures[].numerator] == $2" trac "$1" indicators I03 I04 --json "${@:3}"; }
counts new '[4, 2]' --member new || fail "the workshop: $(trac new indicators I03 I04 --member new)"

for node in new old hub authority; do stop $node; done
set_date 2028-04-15
for node in authority hub new old; do BIN=${programs[$node]:-$TODAY} start $node; done
wait_for 60 "the hub counts 8 households, 4 of them for the goal" counts hub '[8, 4]'

say "the dashboard shows the same four as the contribution to the goal"
for node in new old hub authority; do stop $node; done
set_date 2028-05-15
for node in authority hub; do start $node; done
has_goal() {
	visit "http://127.0.0.1:$(field hub http_port)/" | grep -A 1 'Contribution à France' |
		grep -E '<strong>(au moins.*)?4</strong>'
}
wait_for 240 "the goal's number" has_goal
check_all
