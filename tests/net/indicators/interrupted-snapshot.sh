#!/usr/bin/env bash
# A snapshot whose client leaves, or whose daemon stops, does not affect the next one.
# area: indicators
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"

# These are requests of control.proto, for a snapshot of the present and for a stop.
SNAPSHOT=fa0100 STOP=4a00

# send_together REQUEST...: tracd finds them all waiting, each on a connection that is closed
send_together() {
	kill -STOP "$(pid_of authority)"
	python3 -c '
import socket, sys
from control_socket import framed
for request in sys.argv[2:]:
    with socket.socket(socket.AF_UNIX) as connection:
        connection.connect(sys.argv[1])
        connection.sendall(framed(bytes.fromhex(request)))' "$WORK/authority/tracd.sock" "$@"
	kill -CONT "$(pid_of authority)"
}
# publish_with COUNT: records one more device, and checks that a publication counts them all
publish_with() {
	receive authority "5CG8123AB$1"
	exits 0 trac authority indicators --publish "$WORK/with-$1" --to "$(date +%Y-%m)"
	assert_json ".figures[0].numerator == $1" \
		trac authority indicators I01 --at "$WORK/with-$1" --json
}

make_authority
say "the client leaves"
send_together $SNAPSHOT $SNAPSHOT
publish_with 1

say "tracd stops"
stop authority
start authority
send_together $SNAPSHOT $STOP
wait "$(pid_of authority)" || fail "tracd did not stop cleanly"
start authority
publish_with 2
