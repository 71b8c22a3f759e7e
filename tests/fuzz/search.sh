#!/usr/bin/env bash
# Runs libFuzzer on each target in turn, for an equal share of the time. Exits with 1 if a target
# crashes, leaks or hangs. New inputs go to BUILD/corpus and findings to BUILD/findings; the corpus
# in the repository is only read.
#
# A finding is saved as TARGET-KIND-HASH, and the command that reproduces it is printed. After the
# fix, copy that file to tests/fuzz/corpus/TARGET/, where make check replays it.
#
# Run this script as make fuzz TIME=60 TARGETS='csv nwipe'.
# usage: search.sh BUILD SECONDS TARGET...
set -euo pipefail
cd "$(dirname "$0")/../.."
build=$1 seconds=$2
shift 2
if [[ ! $seconds =~ ^[1-9][0-9]*$ ]] || [ $# -eq 0 ] || [ "$seconds" -lt $# ]; then
	echo "search.sh: TIME must be a number of seconds, at least 1 for each of the $# targets" >&2
	exit 64
fi
share=$((seconds / $#)) failed=0
export UBSAN_OPTIONS=print_stacktrace=1
mkdir -p "$build"/{findings,logs}

for target; do
	program=$build/fuzz/fuzz_$target log=$build/logs/$target.log
	mkdir -p "$build/corpus/$target"
	# libFuzzer writes to the first of the directories
	if "$program" -max_total_time="$share" -timeout=25 -print_final_stats=1 \
		-artifact_prefix="$build/findings/$target-" \
		"$build/corpus/$target" "tests/fuzz/corpus/$target" >"$log" 2>&1; then
		printf 'ok      %-12s %9d inputs\n' "$target" \
			"$(sed -n 's/^stat::number_of_executed_units: *//p' "$log")"
		continue
	fi
	failed=$((failed + 1))
	printf 'FAILED  %-12s see %s\n' "$target" "$log"
	sed -n "s|^SUMMARY: |        |p; s|.*Test unit written to |        reproduce: $program |p" "$log"
done
echo "$failed of $# targets failed, in $share s each"
[ "$failed" -eq 0 ]
