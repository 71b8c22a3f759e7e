#!/usr/bin/env bash
# Stories with ordinary mistakes have the same, true outcome through every entrance.
# area: record
# cost: light short
. "$(dirname "$0")/../begin.bash"
seeds=0:9
[ "${1:-}" != --short ] || seeds=0:1
tests/world/parity.py "$BUILD/bin" --seeds $seeds
