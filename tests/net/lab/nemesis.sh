#!/usr/bin/env bash
# Under random partitions, slow lines, kills, restores and wrong clocks, the laws still hold.
# usage: nemesis.sh [SEED SECONDS HUBS]
# area: lab
# cost: waiting
set -euo pipefail
cd "$(dirname "$0")/../../.."
# shellcheck source=tests/environment.bash
. tests/environment.bash
exec tests/lab/run.sh tests/net/lab/nemesis.py "${1:-1}" "${2:-100}" "${3:-2}"
