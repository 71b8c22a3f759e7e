#!/usr/bin/env bash
# Stories with ordinary mistakes have the same, true outcome through every entrance.
# area: record
# cost: light quick
set -euo pipefail
cd "$(dirname "$0")/../../.."
tests/world/parity.py "${BUILD:-build}/bin" --seeds 0:9
