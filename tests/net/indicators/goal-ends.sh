#!/usr/bin/env bash
# The national goal counts the hand-overs from 2023 to 2027, also those that 1.3.0 has reported.
# area: indicators
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/indicators/goal.bash

open_stored goal 1.3.0
set_date 2028-04-15
echo 'publish_threshold = 0' >>"$WORK/authority/tracd.conf" # as at the hub
for node in authority hub; do start $node; done
make_node workshop new --commune 31555
start new
give_four new
counts() { json_matches "[.figures[].numerator] == $2" trac "$1" indicators I03 I04 --json "${@:3}"; }
counts new '[4, 2]' --member new || fail "the workshop: $(trac new indicators I03 I04 --member new)"

stop_all
set_date 2028-05-15
for node in authority hub new; do start $node; done
trac new indicators send --yes --quiet
wait_for 60 "the hub counts 8 households, 4 of them for the goal" counts hub '[8, 4]'

say "the dashboard shows the same four as the contribution to the goal"
stop_all
set_date 2028-06-15
for node in authority hub; do start $node; done
has_goal() {
	visit "http://127.0.0.1:$(field hub http_port)/" | grep -A 1 'Contribution à France' |
		grep -E '<strong>≥.*4</strong>'
}
wait_for 90 "the goal's number" has_goal
check_all
