#!/usr/bin/env bash
# A command that follows another needs no pause: tracd-run waits for the first exchange, trac join
# --peer for a new member, and trac record arrived for the shipment.
# An offline node waits for nothing.
# area: node
# cost: waiting
. "$(dirname "$0")/../begin.bash"

stop_nodes() {
	local status=$? name
	for name in lac pont; do trac "$name" stop &>/dev/null || true; done
	return "$status"
}
trap 'stop_nodes && true; cleanup' EXIT

admit() { exits 0 trac "$1" join --yes "$(trac authority invite "$1" --commune 31555 --quiet)"; }
run_node() { TRAC_HOME=$WORK/authority exits 0 "$BIN/tracd-run" --background --home "$WORK/$1"; }
# late NODE COMMAND...: runs the command while that node is suspended for a second
late() {
	kill -STOP "$(pid_of "$1")"
	{ sleep 1 && kill -CONT "$(pid_of "$1")"; } &
	"${@:2}"
	wait $!
}

say "tracd-run starts the node of --home, and waits for a slow server"
make_authority
admit lac
admit pont
late authority run_node lac
assert_json '.admitted and .members_size == 3' trac lac status --json
run_node pont

say "a member that this node does not know yet"
next_port
trac pont join --peer mont --address "127.0.0.1:$PORT" >"$WORK/peer" 2>&1 &
peer=$!
admit mont
wait "$peer" || fail "$(<"$WORK/peer")"
assert_json '.nodes == 1' trac pont status --json

say "a shipment that is still on its way, of a known device and of an unknown one"
receive lac 5CG0000001
wait_for 20 "pont knows the device" shows pont 5CG0000001
ship() {
	[ "$1" = 5CG0000001 ] || receive lac "$1"
	exits 0 trac lac record sent "$1" recipient=pont nature=ownership
	exits 0 trac pont record arrived "$1"
}
for serial in 5CG0000001 5CG0000002; do
	late authority ship "$serial"
	shows pont "$serial" transfer_received || fail "$(trac pont show "$serial")"
done
refused 65 'no shipment' trac pont record arrived 5CG0000003

say "ordinary recording never waits, nor does an offline workshop"
cat >"$WORK/no_pause.c" <<'END'
#include <poll.h>
#include <unistd.h>
int poll(struct pollfd *fds, nfds_t count, int ms)
{
	if (count == 0)
		_exit(99);
	const struct timespec limit = { ms / 1000, ms % 1000 * 1000000 };
	return ppoll(fds, count, ms < 0 ? NULL : &limit, NULL);
}
END
build_preload "$WORK/no_pause.so" "$WORK/no_pause.c" || { say "not possible: no compiler"; exit 0; }
never_pauses() { LD_PRELOAD=$WORK/no_pause.so exits "$1" trac pont "${@:2}"; }
never_pauses 99 record arrived 5CG0000003
never_pauses 0 record received 5CG0000004
stop authority
wait_for 20 "pont is offline" field_is pont nodes 0
never_pauses 0 record arrived 5CG0000003
never_pauses 1 join --peer nobody
