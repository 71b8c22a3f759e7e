#!/usr/bin/env bash
# A hub is refused, then admitted. When the authority dials it, the hub is linked
# at once and does not wait for its own next attempt.
# area: replication
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"

status_has() { trac hub status --json | grep -F -- "$1" >/dev/null; }
has_greeted() { trac hub peers --detail | grep -q '^authority .* connected '; }

make_authority
next_port
door=$PORT
/usr/bin/python3 tests/lib/line.py "$door" "${JOIN##*:}" &
PIDS+=($!)
door_pid=$!
next_port
trac hub init hub --authority "$VKEY" --name metz --listen "127.0.0.1:$PORT" \
	--address "127.0.0.1:$PORT" --peer "${JOIN%:*}:$door" >/dev/null
start hub
wait_for 20 "the hub knows what it waits for" status_has "waits for the authority to admit this node"

# its own attempts fail from here on: only the link from the other side helps
kill "$door_pid"
trac hub member request -o "$WORK/request" >/dev/null
trac authority member admit "$WORK/request" >/dev/null
wait_for 60 "the authority has linked with the hub" has_greeted
status_has "waits for the authority" && fail "the alert stays: $(trac hub status)"
trac hub peers --detail >"$WORK/peers"
grep -q 'refuses' "$WORK/peers" && fail "it is still said to be refused: $(cat "$WORK/peers")"
# the member log has the address of the authority, which the hub may have dialled by now
grep -Eq "^tcp://127.0.0.1:$door .* not needed: (the peer has already|the same node is connected)" \
	"$WORK/peers" || fail "trac peers: $(cat "$WORK/peers")"
check_all
