#!/usr/bin/env bash
# The listening side of a peering is stolen. Its replacement keeps the name and the private data,
# and replaces the keys. Its peers follow without a command, and the stolen copy is shut out.
# area: keys
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/keys/theft.bash

request_keys() { wait_for 60 "pont requests new keys" trac pont member rotate -o "$WORK/request"; }
approve_keys() {
	exits 0 trac authority member rotate --yes "$WORK/request" --stolen
	wait_for 60 "pont uses its new keys" test ! -e "$WORK/pont/keys/sign.key.next"
}
# add_peer NAME: makes that workshop a peer of pont, which is then its only contact
add_peer() {
	trac pont join --peer "$1" --address "$address" -q >"$WORK/line"
	trac "$1" config set peers "$(<"$WORK/line")" >/dev/null
	trac "$1" config set hubs_to_dial 0 >/dev/null
	stop "$1"
	start "$1"
	wait_for 60 "$1 is connected" is_connected pont "$1"
}

make_authority
make_node workshop pont --commune 31555
make_node workshop lac
make_node workshop rive
each start pont lac
start rive
each joined pont lac
next_port
address=127.0.0.1:$PORT
add_peer lac
add_peer rive
trac pont record -q received 5CG8000001 type=laptop maker=HP donor_type=company donor='Ets Durand'
wait_for 60 "the authority has the event" knows_all authority pont
back_up pont
steal pont
wait_for 60 "the thief is connected" is_connected authority pont

say "the replacement gets new keys; a peer that was off follows"
restore pont
request_keys
each stop lac rive
approve_keys
start rive
joined rive
publishes rive authority 5CG8000002
! shows thief 5CG8000002 2>/dev/null || fail "the thief has the new event"

say "after a second replacement, the stolen copy is refused"
request_keys
approve_keys
wait_for 60 "the authority refuses the thief" is_refused_by authority
receive thief 5CG8000BAD

say "a peer that has missed both replacements follows"
start lac
joined lac
publishes lac authority 5CG8000003
publishes pont lac 5CG8000004
says 'Ets Durand' trac pont show 5CG8000001
! shows thief 5CG8000004 2>/dev/null || fail "the thief has the new event"
! shows authority 5CG8000BAD 2>/dev/null || fail "the authority has the thief's event"
back_up pont
for name in authority pont lac; do wait_for 60 "$name has no alert" has_no_alert $name; done

say "the peering can be undone"
exits 0 trac lac join --remove pont
assert_json '.dials == []' trac lac peers --json
check_all
