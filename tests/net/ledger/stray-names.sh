#!/usr/bin/env bash
# After a change of name, the first release left earlier events in the log of
# the member that has the old name. This version moves them to the right log, and
# the other member's log can be fetched.
# area: ledger
# cost: light sanitized
# releases: 0.1.0
set -euo pipefail
cd "$(dirname "$0")/../../.."
# shellcheck source=tests/net/lib.sh
. tests/net/lib.sh

need_released
# old COMMAND...: runs a command with the released version
old() { local BIN=${release[0.1.0]}; "$@"; }
rename() {
	stop second
	sed -i "s/^member *=.*/member = \"$1\"/" "$WORK/second/tracd.conf"
	old start second
}
credited() { trac "$1" show --detail "$2" | grep -E " $3/[0-9]+ +proved" >/dev/null; }
knows_lyon() { [ "$(old field second missing)" -gt 0 ]; }

make_authority
make_node workshop lyon
start lyon
for serial in LYON0001 LYON0002 LYON0003 LYON0004; do receive lyon $serial; done
wait_for 20 "lyon publishes" field_is authority entries 4
make_node workshop nantes   # never records anything

old trac second init workshop --authority "$VKEY" --name lyon --peer "$JOIN" --commune 31555 \
	>/dev/null
old start second
old receive second SECOND01
old receive second SECOND02
rename nantes
old receive second SECOND03
rename lyon-2
old trac second member request -o "$WORK/request" >/dev/null
trac authority member admit "$WORK/request" >/dev/null
old receive second SECOND04
wait_for 20 "one event arrives" field_is authority entries 5
wait_for 20 "the head of lyon arrives, its entries do not" knows_lyon
stop second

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
