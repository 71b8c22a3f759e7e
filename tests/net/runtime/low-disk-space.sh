#!/usr/bin/env bash
# A disk that fills up: the operator is warned while everything still works, and
# the warning ends when there is space.
# area: runtime
# cost: light
. "$(dirname "$0")/../begin.bash"
confirming not_arrived

make_authority
home=$WORK/alpha
mkdir "$home"
if ! mount -t tmpfs -o size=64m,mode=700 none "$home" 2>/dev/null; then
	say "not possible: a small disk needs root to mount one"
	exit 0
fi
trap 'umount -l "$home"; cleanup' EXIT
make_node workshop alpha --commune 31555 --http 127.0.0.1:0
start alpha
told() { trac alpha status --json | grep '"disk: [0-9]* MiB are left' >/dev/null; }
calm() { ! told; }
calm || fail "there is room, and the operator is told to make some"

head -c 60M /dev/zero >"$home/ballast"
wait_for 20 "the operator is told" told
trac alpha record --quiet --kind stocked serial=5CG0000001 maker=HP place=shop ||
	fail "it is told too late: nothing can be recorded any more"
health=$(curl -s "http://127.0.0.1:$(field alpha http_port)/health")
[ "$health" = ok ] || fail "the node itself is well, and /health says: $health"

rm "$home/ballast"
wait_for 20 "there is room again" calm
check_all
