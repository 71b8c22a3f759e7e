#!/usr/bin/env bash
# A workshop whose clock the servers contradict refuses to date events and certificates, but accepts
# a date that the user gives. The trouble ends when the clock is corrected or confirmed.
# area: record
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/record/clocks.bash

make_authority
start_hubs lille
make_node workshop alpha --commune 59350
restart_at 0 alpha
wait_for 20 "alpha compares its clock before it has recorded anything" agrees alpha
arrive alpha 5CG0000001
wait_signed alpha

say "a wrong year"
restart_at $((2 * YEAR)) alpha
wait_for 20 "alpha knows that it is ahead" has_clock_alert alpha "shows [^ ]*\. Set the clock\."
refused 65 "clock: this machine shows" arrive alpha 5CG0000002
refused 65 "clock: this machine shows" certify alpha
arrive alpha 5CG0000002 date=2026-12-01
is_calm lille || fail "one workshop makes a hub doubt its clock"

say "corrected while tracd runs; the last event was recorded in the future"
set_clock 0 alpha
arrive alpha 5CG0000003
wait_for 20 "the alert ends" agrees alpha
wait_signed alpha
exits 0 certify alpha

for error in $((-2 * DAY)) 3600; do
	say "wrong by $error seconds, and confirmed against both servers"
	restart_at "$error" alpha
	wait_for 20 "alpha knows it" has_clock_alert alpha "node .*Z\?\. Set the clock\. If"
	refused 65 "trac recover --clock" arrive alpha "5CG1${error#-}"
	says "The clock is confirmed" trac alpha recover --clock --yes
	arrive alpha "5CG1${error#-}"
	restart_at "$error" alpha
	wait_for 20 "a warning remains" has_clock_alert alpha "Set the clock that is wrong"
	arrive alpha "5CG2${error#-}"
done

say "ten minutes cause only a warning"
restart_at 600 alpha
wait_for 20 "alpha warns" has_clock_alert alpha "Set the clock that is wrong"
arrive alpha 5CG0000004

say "the servers' verdict outlasts a restart without them, but not the correction"
restart_at $((60 * DAY)) alpha
wait_for 20 "alpha knows that it is ahead" has_clock_alert alpha "shows [^ ]*\. Set the clock\."
stop lille
stop authority
restart_at $((60 * DAY)) alpha
wait_for 60 "alpha remembers" has_clock_alert alpha "are suspended"
refused 65 "are suspended" certify alpha --here
set_clock 0 alpha
wait_for 20 "the alert ends" is_calm alpha

say "an empty battery"
restart_at $((-1500 * DAY)) alpha
refused 65 "this program was not released until" arrive alpha 5CG0000005
restart_at 0 alpha
arrive alpha 5CG0000005
check_all
