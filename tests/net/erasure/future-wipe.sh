#!/usr/bin/env bash
# A wipe that a wrong clock has dated in the future does not hide a later failure.
# area: erasure
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
. tests/net/record/clocks.bash

data_is() { json_matches ".devices[0].data == \"$3\"" trac "$1" show "$2" --json; }

make_authority
make_node workshop alpha --commune 31555
restart_at 0 alpha
arrive alpha 5CG0000001
arrive alpha 5CG0000002

say "a day ahead, while no server can contradict it"
stop authority
restart_at "$DAY" alpha
wipe alpha 5CG0000001 success
wipe alpha 5CG0000002 failure
restart_at 0 authority alpha
wipe alpha 5CG0000001 failure
wipe alpha 5CG0000002 success
wait_for 60 "the authority has all events" knows_all authority alpha
data_is authority 5CG0000001 failed || fail "the later failure is hidden"
data_is authority 5CG0000002 erased || fail "the later success is hidden"

say "two days later, both devices are given away"
restart_at $((2 * DAY)) authority alpha
give alpha 5CG0000001
give alpha 5CG0000002
wait_for 60 "the authority has all events" knows_all authority alpha
assert_json '.alarms | length == 1' trac authority alarms --json
assert_json '.erased == 1' certify alpha
check_all
