#!/usr/bin/env bash
# Stories with ordinary mistakes have the same, true outcome through every entrance.
# rooms: cli/actions cli/record cli/scan cli/api/route_record cli/web/act proto/device tests/world
set -euo pipefail
cd "$(dirname "$0")/../../.."
tests/world/parity.py "${BUILD:-build}/bin" --seeds 0:9
