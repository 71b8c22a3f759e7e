# shellcheck shell=bash
# Shared by the tests that use control.py. Source it after lib.sh.

. tests/lib/member.bash

build_preload "$WORK/brakes.so" tests/net/server/brakes.c tests/lib/gate.c

# start_with_brakes NAME: starts a node whose clocks, flushes and threads control.py can hold
start_with_brakes() {
	head -c 32 /dev/zero >"$WORK/$1.brakes"
	start "$1" env "LD_PRELOAD=$WORK/brakes.so" "BRAKES_FILE=$WORK/$1.brakes" "GATE=$WORK/$1/gate"
}
# await_exit NAME: waits for a node that was told to stop
await_exit() { wait "$(pid_of "$1")" || fail "$1 did not stop cleanly"; }
# await_hub NAME: waits until that node has compared its clock with that of a hub
await_hub() {
	wait_for 60 "$1 has an answer of a hub" json_matches '.clock_ahead_ms' trac "$1" status --json
}
# receive_laptop NAME: records the device that the requests ask about
receive_laptop() {
	trac "$1" record --quiet received 5CG8123ABC maker=HP device_type=laptop lot=L-1 \
		donor=21310555400017 donor_type=local_authority
}
