#!/usr/bin/env bash
# When one user's trac is killed during a write, tracd and the other users continue.
# area: privatedb
# cost: light
. "$(dirname "$0")/../begin.bash"
if [ "$(id -u)" != 0 ] || ! setpriv --reuid 61001 true 2>/dev/null; then
	say "not possible: this test needs root, to act as several users"
	exit 0
fi
open_programs
build_preload "$WORK/kill_at.so" tests/net/privatedb/kill_at.c
chmod 755 "$WORK/kill_at.so"
home=$WORK/alpha daemon=61000 alice=61001 bob=61002
# as UID COMMAND...: each user has their own primary group, and is in that of the node
as() { setpriv --reuid "$1" --regid "$1" --groups $daemon "${@:2}"; }

make_authority
make_node workshop alpha --commune 31555
mkdir -p "$home.fence"
chown -R $daemon:$daemon "$home" "$home.fence"
chmod 750 "$home"
start_tracd() { start alpha setpriv --reuid $daemon --regid $daemon --clear-groups; }
# killed AT ARGUMENT...: Alice's trac is killed at that step
killed() {
	{ KILL_AT=$1 as $alice env LD_PRELOAD="$WORK/kill_at.so" "$BIN/trac" --home "$home" \
		"${@:2}" || true; } &>/dev/null
}
others_continue() {
	exits 0 as $bob "$BIN/trac" --home "$home" record - \
		< <(tests/net/privatedb/workshop.py events "$1" $(($1 + 1)))
	exits 0 as $bob "$BIN/trac" --home "$home" people --add "Bob Number$1"
}

say "a command that needs the keys advises sudo"
refused 78 "with sudo" as $bob "$BIN/trac" --home "$home" member request

say "while tracd runs"
start_tracd
for at in 1 2; do
	killed $at people --add "Anne Killed$at"
	others_continue $at
done

say "while tracd is stopped, with a journal"
journals=0
for at in {2..5}; do
	stop alpha
	killed "$at" people --add "Yann Killed$at"
	[ ! -s "$home/bench/private.db-journal" ] || journals=$((journals + 1))
	start_tracd
	others_continue $((10 + at))
done
((journals >= 2)) || fail "only $journals kills left a journal"

say "after a crash of tracd, when Alice's trac creates the files of the WAL"
created=0
for at in {1..6}; do
	kill -KILL "$(pid_of alpha)"
	wait "$(pid_of alpha)" 2>/dev/null || true
	as $daemon sqlite3 "$home/bench/private.db" 'SELECT count(*) FROM person' >/dev/null
	killed "$at" people --add "Lea Killed$at"
	[ "$(stat -c %u "$home/bench/private.db-wal" 2>&1)" != $alice ] || created=$((created + 1))
	start_tracd
	others_continue $((20 + at))
done
((created >= 2)) || fail "Alice has created only $created WAL files"
check_all
