# shellcheck shell=bash disable=SC2034
# The sizes and the functions that run.sh and users.sh share. Source it after setting BUILD.

# /tmp may be in memory, but flushes must reach a disk.
export TMPDIR=${TMPDIR:-/var/tmp}
. tests/net/lib.sh
. tests/bench/members.sh
. tests/bench/postgres.sh

EVENTS=${BENCH_EVENTS:-200000} ROUNDS=${BENCH_ROUNDS:-5} WORKSHOPS=${BENCH_WORKSHOPS:-397}
BATCH=1000
BENCH=$BUILD/bench

# Removes the clusters before the usual cleanup, which needs the exit status.
finish() {
	local status=$?
	set +e
	pg_remove "${!PG_PID[@]}"
	(exit "$status")
	cleanup
}
trap finish EXIT
((EVENTS >= 10000)) || fail "BENCH_EVENTS must be at least 10000, so that devices have all events"

# settle NAME: waits until that node and the disk are idle
settle() {
	wait_for $((EVENTS / 1000)) "$1 has no background work" is_resting "$1"
	sync -f "$WORK"
}
