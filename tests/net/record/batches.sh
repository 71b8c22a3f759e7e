#!/usr/bin/env bash
# A batch gives the same histories, warnings and private data as its records one by one.
# area: record
# cost: light
. "$(dirname "$0")/../begin.bash"
tests/world/batches.py "$BUILD/bin" "${SEED:-5}"
