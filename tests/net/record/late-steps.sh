#!/usr/bin/env bash
# Steps that are typed late, or forgotten, end in the true state, and no gap is asked about twice.
# usage: late-steps.sh [FIRST:END [LATE_PERCENT FORGOTTEN_PERCENT]]
# area: record
# cost: heavy
# seeds: 100:140
. "$(dirname "$0")/../begin.bash"

make_authority
start_hubs lille
for name in alpha beta; do
	make_node workshop "$name" --commune 31555
	start "$name"
done
joined alpha
joined beta
tests/world/late.py "$BIN" "$WORK" "${1:-50:53}" "${2:-25}" "${3:-15}"
check_all
