#!/usr/bin/env bash
# Right after a jump of the clock, tracd asks the servers before it dates anything, but does not
# wait for silent ones. A hub with a wrong clock neither attests nor cosigns.
# area: record
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
. tests/net/record/clocks.bash

make_authority
start_hubs lille
make_node workshop alpha --commune 59350
restart_at 0 alpha
wait_for 20 "alpha has compared its clock" agrees alpha
arrive alpha 5CG0000001
wait_signed alpha

say "a certificate in the first moment after a start"
restart_at $((60 * DAY)) alpha
refused 65 "clock: this machine shows" certify alpha --here

say "the servers are frozen"
set_clock 0 alpha
wait_for 20 "alpha agrees again" agrees alpha
kill -STOP "$(pid_of authority)" "$(pid_of lille)"
set_clock "$DAY" alpha
status=0
arrive alpha 5CG0000002 || status=$?
kill -CONT "$(pid_of authority)" "$(pid_of lille)"
[ "$status" = 0 ] || fail "alpha does not record without an answer"

say "the servers were wrong, and are corrected before alpha would ask them again"
# An event waits only one second for the answers, which a busy machine can miss.
for attempt in {1..5}; do
	restart_at 0 alpha
	restart_at 7200 authority lille
	wait_for 60 "alpha is outvoted" has_clock_alert alpha "shows [^ ]*\. Set the clock\."
	set_clock 0 authority lille
	sleep 1.1   # For one second, an answer counts as current.
	! arrive alpha 5CG0000003 || break
	[ "$attempt" -lt 5 ] || fail "alpha does not ask again before it refuses an event"
done

say "a wrong hub"
wait_for 60 "lille has all events" knows_all lille alpha
restart_at "$YEAR" lille
wait_for 20 "lille knows it" has_clock_alert lille "Set the clock\."
arrive alpha 5CG0000004
wait_for 60 "lille has the new event" knows_all lille alpha
assert_json '.attestation.hubs == ["authority"]' certify alpha
size=$(field alpha own_size)
# is_cosigned: true if lille has cosigned the whole log of alpha
is_cosigned() {
	json_matches "any(.. | objects; .vouched_size == $size and .hubs == 1)" \
		trac lille show 5CG0000004 --json
}
! is_cosigned || fail "lille has dated a cosignature"
restart_at 0 lille
wait_for 60 "lille cosigns after the correction" is_cosigned
check_all
