#!/usr/bin/env bash
# Prints a line for each simulation: its name, the hash of all effects and messages (trace.c), and
# the numbers of steps and messages. Compare the output before and after a change of the gossip
# code that must keep its behaviour.
# usage: trace.sh [--short]
set -euo pipefail
cd "$(dirname "$0")/../.."
for program in "${BUILD:-build}"/sim/test_*; do
	trace=$(SIM_TRACE=1 "$program" "$@" 2>&1 | sed -n 's/^trace //p')
	echo "${program##*/} $trace"
done
