#!/usr/bin/env bash
# A migration that meets a full disk loses nothing, and completes once there is room.
# area: privatedb
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
enter_namespaces --map-root-user --mount
. tests/net/privatedb/old_home.bash

open_stored text-files 0.3.0
add_bench_files alpha
mkdir "$WORK/disk"
mount -t tmpfs -o size=24m none "$WORK/disk"
home=$WORK/disk/alpha

has_ended() { ! kill -0 "$1" || trac disk/alpha status; }
# Runs tracd until it answers or gives up.
run_tracd() {
	"$BIN/tracd" --home "$home" 2>"$WORK/tracd.log" &
	PIDS+=($!)
	wait_for 20 "tracd answers or exits" has_ended $!
	kill $! 2>/dev/null || true
	wait $! || true
}
reset_home() {
	rm -rf "${WORK:?}"/disk/*
	cp -a "$WORK"/alpha{,.fence} "$WORK/disk"
}

reset_home
run_tracd
private_rows disk/alpha >"$WORK/expected"
grep -q Guivarch "$WORK/expected" || fail "the undisturbed migration has no names"
interrupted=0
for free_kib in 0 100 200 300 400 600; do
	reset_home
	fallocate -l $(($(df -k --output=avail "$home" | tail -1) - free_kib))K "$WORK/disk/ballast"
	run_tracd
	if [ -e "$home/bench/people" ]; then
		interrupted=$((interrupted + 1))
		grep -qiE 'space|full' "$WORK/tracd.log" || fail "no reason: $(cat "$WORK/tracd.log")"
		has_people_or_refuses disk/alpha
	fi
	rm "$WORK/disk/ballast"
	run_tracd
	private_rows disk/alpha | diff "$WORK/expected" - ||
		fail "with $free_kib KiB free, the result differs"
done
((interrupted >= 3)) || fail "the disk was full in only $interrupted runs"
say "$interrupted migrations met a full disk, each with the same result"
umount "$WORK/disk"
