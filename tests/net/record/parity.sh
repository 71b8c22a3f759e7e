#!/usr/bin/env bash
# Stories with ordinary mistakes have the same, true outcome through every entrance.
# area: record
# cost: light short
set -euo pipefail
cd "$(dirname "$0")/../../.."
# shellcheck source=tests/environment.bash
. tests/environment.bash
seeds=0:9
[ "${1:-}" != --short ] || seeds=0:1
tests/world/parity.py "${BUILD:-build}/bin" --seeds $seeds
