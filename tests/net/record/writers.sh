#!/usr/bin/env bash
# Simultaneous commands end as they would in some order, and a killed correction can be repeated.
# area: record
# cost: heavy
. "$(dirname "$0")/../begin.bash"
installed strace || { say "missing: strace" && exit 0; }
# LeakSanitizer cannot run in a process that strace is tracing.
ASAN_OPTIONS+=:detect_leaks=0
tests/world/writers.py "$BIN" "${SEED:-1}"
