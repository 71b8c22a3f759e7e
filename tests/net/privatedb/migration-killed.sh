#!/usr/bin/env bash
# A migration that is killed before any flush, rename or removal ends with the same database.
# area: privatedb
# cost: light sanitized
# usage: migration-killed.sh [STEP]    kills at every STEP-th of these calls
. "$(dirname "$0")/../begin.bash"
. tests/net/privatedb/old_home.bash
step=${1:-2}
build_preload "$WORK/kill_at.so" tests/net/privatedb/kill_at.c
preload=$WORK/kill_at.so
home=$WORK/alpha

open_stored text-files 0.3.0
add_bench_files alpha
mkdir "$WORK/original"
cp -a "$home" "$home.fence" "$WORK/original"

reset_home() {
	rm -r "$home" "$home.fence"
	cp -a "$WORK"/original/* "$WORK"
}
# Completes the migration, and prints the rows and the files that result.
outcome() {
	start alpha
	stop alpha
	private_rows alpha
	(cd "$home" && find bench private households -type f ! -name 'private.db*.new*' | sort)
}
has_ended() { ! kill -0 "$1" || trac alpha status; }

outcome >"$WORK/expected"
kills=0
for ((at = 1; ; at += step)); do
	reset_home
	KILL_AT=$at LD_PRELOAD=$preload "$BIN/tracd" --home "$home" 2>>"$home/tracd.log" &
	pid=$!
	PIDS+=("$pid")
	wait_for 20 "tracd is killed or answers" has_ended "$pid"
	kill -9 "$pid" 2>/dev/null || true
	wait "$pid" 2>/dev/null || true
	if grep -q 'files were moved' "$home/tracd.log"; then break; fi
	has_people_or_refuses alpha
	outcome >"$WORK/actual"
	diff "$WORK"/{expected,actual} || fail "killed at call $at: the result differs"
	kills=$((kills + 1))
done 2> >(grep -v ' Killed ' >&2)
((kills * step >= 15)) || fail "only $kills kills fell into the migration"
say "$kills kills, each with the same result"
