#!/usr/bin/env bash
# A conversion of the private database that is killed before any write, flush, rename or removal
# ends with the same rows, and leaves no other file.
# usage: conversion-killed.sh [STEP]    kills at every STEP-th of these calls
# area: privatedb
# cost: light
. "$(dirname "$0")/../begin.bash"
step=${1:-11}
build_preload "$WORK/kill_at.so" tests/net/privatedb/kill_at.c
home=$WORK/lac

open_stored workshop 2.0.0
mkdir "$WORK/original"
cp -a "$home" "$home.fence" "$WORK/original"

# Completes the conversion, and prints the rows and the files that result.
outcome() {
	start lac
	stop lac
	private_sql lac .dump | grep -v '^INSERT INTO \(history\|facts\|member_listings\|counter_\)'
	ls "$home/bench"
}
has_ended() { ! kill -0 "$1" || trac lac status; }

outcome >"$WORK/expected"
grep -q 'INSERT INTO request_steps' "$WORK/expected" || fail "nothing was converted"
kills=0
for ((at = 1; ; at += step)); do
	rm -r "$home" "$home.fence"
	cp -a "$WORK"/original/* "$WORK"
	KILL_AT=$at KILL_AT_WRITES=1 LD_PRELOAD=$WORK/kill_at.so "$BIN/tracd" --home "$home" \
		2>>"$home/tracd.log" &
	pid=$!
	PIDS+=("$pid")
	wait_for 20 "tracd is killed or answers" has_ended "$pid"
	kill -9 "$pid" 2>/dev/null || true
	wait "$pid" 2>/dev/null || true
	if grep -q 'was converted' "$home/tracd.log"; then break; fi
	outcome >"$WORK/actual"
	diff "$WORK"/{expected,actual} || fail "killed at call $at: the result differs"
	kills=$((kills + 1))
done 2> >(grep -v ' Killed ' >&2)
((kills * step >= 100)) || fail "only $kills kills fell into the conversion"
say "$kills kills, each with the same result"
