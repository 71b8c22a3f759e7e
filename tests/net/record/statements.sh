#!/usr/bin/env bash
# A short command means the same at every entrance, and trac edit can complete it.
# area: record
# cost: light
. "$(dirname "$0")/../begin.bash"
tests/world/statements.py "$BUILD/bin" 4
