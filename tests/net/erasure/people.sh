#!/usr/bin/env bash
# No laptop with somebody's data counts as erased, and complete records end as erased.
# area: erasure
# cost: heavy
. "$(dirname "$0")/../begin.bash"
. tests/net/device/network.bash

network lac pont
tests/world/people_laws.py "$BIN" "$WORK" "${1:-1}" "${2:-600}"
