#!/usr/bin/env bash
# No laptop with somebody's data counts as erased, and complete records end as erased.
# area: erasure
# cost: heavy
set -euo pipefail
cd "$(dirname "$0")/../../.."
# shellcheck source=tests/net/lib.sh
. tests/net/lib.sh
# shellcheck source=tests/net/device/network.bash
. tests/net/device/network.bash

network lac pont
tests/world/people_laws.py "$BIN" "$WORK" "${1:-1}" "${2:-600}"
