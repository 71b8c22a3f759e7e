#!/usr/bin/env bash
# A workshop whose line has gone silent makes no certificate, unless it is told to.
# area: erasure
# cost: waiting
. "$(dirname "$0")/../begin.bash"
. tests/net/device/network.bash

network lac
stop lac
keep_all_logs lac
start lac
arrive lac 5CG1000AA1 02
wipe lac 5CG1000AA1 03 success
settle
certify() { trac lac certificate --donor $DONOR --year 2026 -o "$WORK/out.pdf" --json; }
assert_json '.erased == 1' certify

descendants() { for child in $(pgrep -P "$1"); do say "$child" && descendants "$child"; done; }
line=$(ps -o pid=,comm= -p "$(descendants "$(pid_of lac)" | paste -sd,)" | awk '/tracd-net/ { print $1 }')
kill -STOP "$line"
status=0
certify >/dev/null 2>"$WORK/refusal" || status=$?
kill -CONT "$line"
[ $status = 69 ] || fail "exit status $status: $(cat "$WORK/refusal")"
grep -q -- 'no hub answers.*--here' "$WORK/refusal"
wait_for 60 "the certificate is made once the hub answers" certify
