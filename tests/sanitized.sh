#!/usr/bin/env bash
# Runs a test of the sanitized build, and fails if any of its processes reports an error. The exit
# status alone would miss a command that is expected to fail, and a child whose server survives.
# usage: sanitized.sh COMMAND...
set -u
SANITIZER_REPORTS=$(mktemp -d /tmp/trac-reports-XXXXXX)
trap 'rm -rf "$SANITIZER_REPORTS"' EXIT
# The test receives these signals too, and needs time to stop its daemons.
trap : INT TERM HUP
# Some tests run programs as other users.
chmod 1777 "$SANITIZER_REPORTS"

# The default quarantine of 256 MB for freed memory would double the time of the tests.
export SANITIZER_REPORTS ASAN_OPTIONS=log_path=$SANITIZER_REPORTS/report:quarantine_size_mb=2
export UBSAN_OPTIONS=log_path=$SANITIZER_REPORTS/report:print_stacktrace=1
"$@"
status=$?

# A process that is killed during its search for leaks leaves a file with only a warning.
mapfile -t reports < <(grep -rlE 'ERROR: |runtime error: ' "$SANITIZER_REPORTS")
[ ${#reports[@]} -gt 0 ] || exit "$status"
echo "FAILED: a sanitizer has reported an error in ${#reports[@]} of the test's processes" >&2
head -n 40 "${reports[@]:0:3}" >&2
exit 1
