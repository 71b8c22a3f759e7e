#!/usr/bin/env bash
# A hub gives the same indicators as version 1.4.0 after an upgrade, after going back to 1.4.0 and
# receiving more events there, and after upgrading again. Each version accepts the other's store.
# area: indicators
# cost: light
# releases: 1.4.0
set -euo pipefail
cd "$(dirname "$0")/../../.."
# shellcheck source=tests/net/lib.sh
. tests/net/lib.sh
need_built bench/client
need_released
OLD=${release[1.4.0]}

indicators() {
	local ids
	for ids in 'I01 I03 I03t' 'I01 I13 I24d'; do
		# shellcheck disable=SC2086 # several names
		trac authority indicators $ids --json | jq -c '[.figures[] | del(.label)]'
	done
}
# switch_to PROGRAMS: restarts the hub with them, and checks that no answer changes
switch_to() {
	local before
	before=$(indicators)
	stop authority
	BIN=$1
	says intact trac authority store check
	start authority
	[ "$(indicators)" = "$before" ] || fail "the indicators were $before, and are $(indicators)"
}
has_status() { assert_json ".figures[0].status == \"$1\"" trac authority indicators I01 --json; }

BIN=$OLD
make_authority
make_node workshop lac --commune 31555
start lac
say "a workshop whose events are from January 2026 is silent"
"$BUILD/bench/client" import "$WORK/lac" 1 20 20 >/dev/null
wait_for 60 "the hub has the events" knows_all authority lac
has_status at_least
switch_to "$TODAY"
switch_to "$OLD"

say "it records a device while the hub runs 1.4.0"
receive lac 5CG8301000
wait_for 60 "the hub has the event" knows_all authority lac
has_status exact
switch_to "$TODAY"
stop authority
says intact trac authority store check
