#!/usr/bin/env bash
# When one user's trac is killed during a write, tracd and the other users continue.
# rooms: store/private
set -euo pipefail
cd "$(dirname "$0")/../../.."
# shellcheck source=tests/net/lib.sh
. tests/net/lib.sh
if [ "$(id -u)" != 0 ] || ! setpriv --reuid 61001 true 2>/dev/null; then
	say "not possible: this test needs root, to act as several users"
	exit 0
fi
open_programs
"${CC:-cc}" -D_GNU_SOURCE -shared -fPIC -o "$WORK/kill_at.so" tests/net/private/kill_at.c
chmod 755 "$WORK/kill_at.so"
home=$WORK/alpha daemon=61000 alice=61001 bob=61002
# as UID COMMAND...: each user has their own primary group, and is in that of the node
as() { setpriv --reuid "$1" --regid "$1" --groups $daemon "${@:2}"; }

make_authority
make_node workshop alpha --commune 31555
mkdir -p "$home.fence"
chown -R $daemon:$daemon "$home" "$home.fence"
chmod 750 "$home"
start alpha setpriv --reuid $daemon --regid $daemon --clear-groups

journals=0
for at in {1..6}; do
	{ KILL_AT=$at as $alice env LD_PRELOAD="$WORK/kill_at.so" "$BIN/trac" --home "$home" \
		people --add "Anne Killed$at" || true; } &>/dev/null
	[ ! -s "$home/bench/private.db-journal" ] || journals=$((journals + 1))
	exits 0 as $bob "$BIN/trac" --home "$home" record - \
		< <(tests/net/private/workshop.py events "$at" $((at + 1)))
	exits 0 as $bob "$BIN/trac" --home "$home" people --add "Bob Number$at"
done
((journals >= 2)) || fail "only $journals kills left a journal"
check_all
