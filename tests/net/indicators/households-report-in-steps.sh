#!/usr/bin/env bash
# The monthly report has the right sums when it is counted in the smallest steps. On a clock that
# runs 400 times as fast, the time of a step is up after each household.
# area: indicators
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
confirming wrong_reason
export TZ=UTC
late_clock || exit 0

has_reported() {
	local node
	for node in alpha authority; do
		trac $node indicators --member alpha --json --to 2026-11 --by month \
			>"$WORK/$node.json"
	done
	tests/lib/hand_overs.py compare "$WORK"/{alpha,authority}.json --by month
}

make_authority
make_node workshop alpha --commune 31555
start alpha
tests/lib/hand_overs.py lives 120 | trac alpha record -q - >/dev/null
wait_for 60 "the authority holds all" knows_all authority alpha
if has_reported >/dev/null; then fail "the authority knows the households before the report"; fi

size=$(field alpha own_size)
stop alpha
stop authority
LATE_S=$((40 * 86400)) LATE_X=400 start alpha env "LD_PRELOAD=$LATE"
wait_for 60 "three months are reported" has_recorded alpha $((size + 3))
stop alpha
for node in authority alpha; do LATE_S=$((41 * 86400)) start $node env "LD_PRELOAD=$LATE"; done
wait_for 60 "the authority counts the same" has_reported
check_all
