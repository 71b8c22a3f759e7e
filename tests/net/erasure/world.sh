#!/usr/bin/env bash
# A simulated workshop with known truth: no device that holds data counts as erased.
# usage: world.sh [FIRST:END]
# area: erasure
# cost: heavy
# seeds: 1000:1100
. "$(dirname "$0")/../begin.bash"
[ $# = 0 ] || { tests/world/world.py "$BUILD/bin" --seeds "$1"; exit; }
tests/world/world.py "$BUILD/bin" --seeds 0:18
# With --first 24, these seeds keep their stories when mishaps are added.
# A loan and its return on the day when summer time begins.
tests/world/world.py "$BUILD/bin" --first 24 --seeds 593:594
# A success is credited to the wrong one of two disks with one serial number.
tests/world/world.py "$BUILD/bin" --first 24 --seeds 737:738
