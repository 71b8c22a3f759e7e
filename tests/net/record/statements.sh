#!/usr/bin/env bash
# A short command means the same at every entrance, and trac edit can complete it.
# area: record
# cost: light
set -euo pipefail
cd "$(dirname "$0")/../../.."
# shellcheck source=tests/environment.bash
. tests/environment.bash
tests/world/statements.py "${BUILD:-build}/bin" 4
