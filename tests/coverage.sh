#!/usr/bin/env bash
# Runs tests on a build that counts executed lines, and writes the report of gcovr. The report is
# also written after a test has failed.
#
# The report is BUILD/report/index.html. A process that is killed or calls _exit() writes no data,
# so the true coverage may be higher.
#
# usage: coverage.sh BUILD [REGEX]    REGEX selects lines of pick.py; the default is all
set -uo pipefail
cd "$(dirname "$0")/.." || exit
build=${1:?usage: coverage.sh BUILD [REGEX]} selection=${2:-.}

# This build has no sandbox, because the sandbox would forbid writing the counters.
excluded='test_(sandbox|spawner|net_why)|net/runtime/(settings|child)[.]|tests/bench/| make '
tests=$(tests/pick.py "$build" | grep -vE "$excluded" | grep -E -- "$selection") ||
	{ echo "coverage.sh: no test matches $selection" >&2; exit 64; }

find "$build" -name '*.gcda' -delete
# Some tests run programs as another user, who cannot write the counters.
GCOV_ERROR_FILE=/dev/null tests/run.sh <<<"$tests"
status=$?
rm -rf "$build/report"
mkdir "$build/report"
gcovr -j "$(nproc)" --root . --filter '(proto|store|daemon|cli)/' --print-summary \
	--html-details "$build/report/index.html" "$build"/obj/{proto,store,daemon,cli} || exit
echo "report: $build/report/index.html"
exit "$status"
