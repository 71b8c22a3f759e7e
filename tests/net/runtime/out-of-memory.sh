#!/usr/bin/env bash
# Whichever allocation fails, a command gives the right result or ends with status 73 and one line.
# A node that ends so has lost no acknowledged event, and is right after its restart.
# usage: out-of-memory.sh [SEED [RUNS]]    RUNS is the number of failures for each command
# area: runtime
# cost: heavy
. "$(dirname "$0")/../begin.bash"
is_unsanitized "another allocator" || exit 0
. tests/net/device/network.bash

build_preload "$WORK/fail_allocation.so" tests/net/runtime/fail_allocation.c
network lac
for serial in 5CG1000AA1 5CG2000BB2; do
	arrive lac $serial 02
	wipe lac $serial 03 success
done
wipe lac 5CG2000BB2 04 failure
settle
stop hub
stop lac
python3 tests/net/runtime/out_of_memory.py "$BIN" "$WORK" $DONOR "${1:-1}" "${2:-40}"
for node in hub lac; do exits 0 trac $node store check; done
