#!/usr/bin/env bash
# One server with a wrong clock causes warnings, but never stops a workshop, with 0, 1 or 2 hubs.
# Neither does a paused virtual machine.
# area: record
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/record/clocks.bash

# works: alpha must record an event and sign a certificate
works() {
	arrive alpha "5CG00000$((++serial))"
	wait_for 20 "alpha signs a certificate" certify alpha
}
# goes_wrong SERVER: its clock is wrong in several ways, and is then corrected
goes_wrong() {
	local error
	for error in "$YEAR" 3600 $((-16 * YEAR)); do
		restart_at "$error" "$1"
		restart_at 0 alpha
		wait_for 20 "alpha names $1" has_clock_alert alpha "the node $1 shows"
		wait_for 20 "$1 warns" has_clock_alert "$1"
		works
	done
	set_clock 0 "$1"
	wait_for 60 "the alert of alpha ends" agrees alpha
	wait_for 60 "the alert of $1 ends" agrees "$1"
	works
}
serial=10

say "no hub"
make_authority
make_node workshop alpha --commune 59350
restart_at 0 alpha
wait_for 20 "alpha has compared its clock" agrees alpha
wait_for 20 "the authority has compared its clock" agrees authority
works
goes_wrong authority

say "no hub, and the workshop is wrong"
restart_at $((10 * YEAR)) alpha
wait_for 20 "alpha warns" has_clock_alert alpha "the node authority shows"
refused 65 "trac recover --clock" arrive alpha 5CG0000001
restart_at 0 alpha

say "one hub"
start_hubs lille
goes_wrong lille

say "two hubs"
start_hubs lyon
goes_wrong lyon

say "only the wrong hub is running"
stop authority
stop lille
restart_at 3600 lyon
wait_for 60 "alpha names lyon" has_clock_alert alpha "the node lyon shows"
arrive alpha 5CG0000002
wait_signed alpha
exits 0 certify alpha --here

say "alpha is paused for the night, and NTP then corrects its date"
stop lyon
set_clock $((14 * 3600)) alpha
restart_at $((14 * 3600)) authority lille lyon
wait_for 60 "alpha is connected again" field_is alpha links 3
works
wait_for 60 "all clocks agree" agrees alpha

say "two servers contradict the workshop"
stop lyon
restart_at $((3 * DAY)) alpha
wait_for 20 "alpha is contradicted" has_clock_alert alpha "shows [^ ]*\. Set the clock\."
refused 65 "trac recover --clock" arrive alpha 5CG0000003
set_clock $((14 * 3600)) alpha
wait_for 20 "alpha agrees" agrees alpha
arrive alpha 5CG0000003
check_all
