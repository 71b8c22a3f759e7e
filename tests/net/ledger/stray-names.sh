#!/usr/bin/env bash
# After a change of name, the first release left earlier events in the log of
# the member that has the old name. This version moves them to the right log, and
# the other member's log can be fetched.
# area: ledger
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"

credited() { trac "$1" show --detail "$2" | grep -E " $3/[0-9]+ +proved" >/dev/null; }

open_stored former-names 0.1.0
start authority
start lyon
start second
wait_for 60 "what was left behind arrives" field_is authority entries 8
wait_for 60 "the log of lyon arrives" field_is second entries 8
field_is second missing 0 || fail "something is missing"
for node in authority lyon second; do
	wait_for 20 "$node credits lyon-2" credited $node SECOND01 lyon-2
	wait_for 20 "$node credits lyon-2" credited $node SECOND03 lyon-2
	wait_for 20 "$node credits lyon" credited $node LYON0001 lyon
done
check_all
