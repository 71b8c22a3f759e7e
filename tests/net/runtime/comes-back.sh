#!/usr/bin/env bash
# After a port was in use, a file was deleted or a disk was full, the node
# recovers without a restart, and the alert ends.
# area: runtime
# cost: light
. "$(dirname "$0")/../begin.bash"

status_has() { trac "$1" status --json | grep -F -- "$2" >/dev/null; }
silent() { ! status_has "$@"; }
answers() { trac "$1" status >/dev/null 2>&1; }
health() { curl -s "http://127.0.0.1:$http/health"; }
healthy() { [ "$(health)" = ok ]; }
# take PORT: listens on the port until $taker is killed
take() {
	/usr/bin/python3 -c 'import socket, sys, time
s = socket.create_server(("127.0.0.1", int(sys.argv[1])))
time.sleep(3600)' "$1" &
	taker=$!
	PIDS+=("$taker")
	wait_for 20 "port $1 is taken" eval "exec 3<>/dev/tcp/127.0.0.1/$1"
}

say "the address is taken, then free"
next_port
port=$PORT
next_port
http=$PORT
trac alpha init authority --network "$NETWORK" --name alpha --listen "127.0.0.1:$port" \
	--address "127.0.0.1:$port" --http "127.0.0.1:$http" >/dev/null
take "$port"
start alpha
wait_for 20 "the operator is told" status_has alpha "cannot listen on tcp://127.0.0.1:$port"
health | grep -q 'cannot listen' || fail "/health: $(health)"
kill "$taker"
wait_for 20 "it listens" eval "exec 3<>/dev/tcp/127.0.0.1/$port"
wait_for 20 "the alert ends" silent alpha "cannot listen"
wait_for 20 "/health is well" healthy

say "the socket on which trac asks is deleted, and is made again"
rm "$WORK/alpha/tracd.sock"
wait_for 30 "tracd answers" answers alpha
[ "$(stat -c %a "$WORK/alpha/tracd.sock")" = 660 ] || fail "others than before may ask"

say "there is no room for it, then there is"
stop alpha
small=$WORK/small
mkdir "$small"
if ! mount -t tmpfs -o size=64m,nr_inodes=200,mode=700 none "$small" 2>/dev/null; then
	say "not possible: a small disk needs root to mount one"
	check_all
	exit 0
fi
trap 'umount -l "$small"; cleanup' EXIT
cp -a "$WORK/alpha/." "$small"
echo "fence = \"$WORK/alpha.fence\"" >>"$small/tracd.conf"
i=0
while : >"$small/filler-$i" 2>/dev/null; do i=$((i + 1)); done
"$BIN/tracd" --home "$small" 2>>"$WORK/small.log" &
PIDS+=($!)
wait_for 20 "/health status_has why" eval 'health | grep "cannot connect to this node: .*No space left"'
rm "$small"/filler-*
wait_for 30 "tracd answers" answers small
wait_for 20 "/health is well" healthy
