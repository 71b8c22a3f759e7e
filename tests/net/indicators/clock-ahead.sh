#!/usr/bin/env bash
# A workshop that starts with its clock ahead signs no report and deletes no recipient. Reports that
# 1.2.0 signed for future months are superseded.
# area: indicators
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/record/clocks.bash

# counts HUB WORKSHOP HOUSEHOLDS
counts() {
	json_matches ".figures[0].value | tostring == \"$3\"" trac "$1" indicators I03 --member "$2" --json
}

open_stored future-reports 1.2.0
restart_at 0 authority lille
make_node workshop alpha --commune 31555
restart_at 0 alpha
hand_over alpha 5CG0000001
size=$(field alpha own_size)

for error in $((10 * YEAR)) $((60 * DAY)); do
	say "$((error / DAY)) days ahead"
	restart_at "$error" alpha
	wait_for 20 "the servers contradict alpha" has_clock_alert alpha "the node"
	field_is alpha own_size "$size" || fail "alpha has signed reports"
	knows_recipient alpha 5CG0000001 || fail "the recipient was deleted"
done
restart_at 0 alpha
hand_over alpha 5CG0000002

say "1.2.0 has reported a year in advance"
restart_at 0 beta
wait_for 20 "beta accepts the corrected clock" agrees beta
hand_over beta 5CG1000002

say "70 days later"
for name in alpha beta; do stop "$name"; done
restart_at $((70 * DAY)) authority lille alpha beta
for name in alpha beta; do
	wait_for 60 "$name sends its totals" trac "$name" indicators send --yes --quiet
	wait_for 60 "the hub counts both households of $name" counts lille "$name" 2
done

say "an offline member reports too, after a short wait for the servers"
hand_over beta 5CG1000003
wait_for 60 "the hub has the events" knows_all lille beta
for name in alpha authority lille; do stop "$name"; done
restart_at $((105 * DAY)) beta
wait_for 60 "beta sends its totals" trac beta indicators send --yes --quiet
is_calm beta || fail "a month without servers needs attention"
restart_at $((105 * DAY)) authority lille
wait_for 60 "the hub counts three households" counts lille beta 3
check_all
