#!/usr/bin/env bash
# A batch gives the same histories, warnings and private data as its records one by one.
# area: record
# cost: light
set -euo pipefail
cd "$(dirname "$0")/../../.."
# shellcheck source=tests/environment.bash
. tests/environment.bash
tests/world/batches.py "${BUILD:-build}/bin" "${SEED:-5}"
