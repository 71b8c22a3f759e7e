#!/usr/bin/env bash
# Two workshops with a limited scope become peers with one command at each. They exchange their logs
# while all servers are off, and one carries the events of the other to the hubs.
# area: partners
# cost: waiting
. "$(dirname "$0")/../begin.bash"
. tests/net/partners/peers.bash

make_region

say "mistakes change nothing"
cp "$WORK/pont/tracd.conf" "$WORK/before"
refused 1 "--peer" trac pont join --address 127.0.0.1:7500
refused 64 "--address" trac pont join --peer lac
refused 64 "is not HOST:PORT" trac pont join --peer lac --address nowhere
refused 1 "knows no member" trac pont join --peer lake --address 127.0.0.1:7500
refused 77 "two different workshops" trac pont join --peer pont --address 127.0.0.1:7500
refused 77 "two different workshops" trac pont join --peer lille --address 127.0.0.1:7500
refused 1 "is not a peer" trac pont join --remove lac
refused 69 "cannot listen" trac pont join --peer lac --address "${JOIN#*@}"
cmp "$WORK/pont/tracd.conf" "$WORK/before"
assert_json '.alerts == []' trac pont status --json
next_port
exits 0 trac pont join --peer lac --address "127.0.0.1:$PORT"
wait_for 20 "pont names the missing peer" prints_words "has not connected" trac pont peers

say "first contact while all servers are off"
each stop "${servers[@]}"
ship lac pont 5CG0000001
ship pont lac PF00000002
make_peers lac
wait_for 60 "pont shows the shipment" shows_shipment pont 5CG0000001
wait_for 60 "lac shows the shipment" shows_shipment lac PF00000002
for name in lac pont; do
	assert_json '.scope == "own" and .alerts == []' trac $name status --json
	assert_json 'any(.dials[]; .linked and .why == null)' trac $name peers --json
done

say "after a restart of both"
each stop lac pont
each start lac pont
ship lac pont 5CG0000003
ship pont lac PF00000004
wait_for 60 "pont shows the shipment" shows_shipment pont 5CG0000003
wait_for 60 "lac shows the shipment" shows_shipment lac PF00000004
for name in lac pont; do
	wait_for 20 "the peer of $name is up to date" json_matches '.peers[].behind == 0' trac $name peers --json
done

say "pont gives the hubs the events of lac, which is off"
each stop lac pont
each start "${servers[@]}" pont
for hub in lille metz; do wait_for 60 "$hub has them" holds $hub lac 4; done

say "lac reaches only pont, and learns of a new member"
trac lac config set peers "$(trac pont join)" >/dev/null
trac lac config set hubs_to_dial 0 >/dev/null
start lac
receive lac 5CG0000005
add_workshop rive
joined lac
wait_for 60 "two hubs confirm the event" field_is lac at_two_hubs 5
assert_json '[.peers[].member] == ["pont"]' trac lac peers --json

say "a workshop that pont has not named is told why its events wait"
each stop "${servers[@]}"
wait_for 60 "rive has lost the servers" field_is rive links 0
exits 0 trac rive join "$(trac pont join)"
receive rive 5CG0000006
wait_for 60 "rive explains" prints_words "no connected workshop is a peer" trac rive status
prints_words "run trac join --peer" trac rive peers || fail "trac peers: $(trac rive peers)"
prints_words "run trac join --peer" trac rive doctor || fail "trac doctor: $(trac rive doctor)"
exits 0 trac pont join --peer rive
wait_for 60 "pont has the event" holds pont rive 1
each start "${servers[@]}"
for hub in lille metz; do wait_for 60 "$hub has it" holds $hub rive 1; done

say "the log of a peer is not pruned until the peering is undone, even after a change of keys"
trac rive member rotate -o "$WORK/rotate" &>/dev/null
trac authority member rotate --yes "$WORK/rotate" >/dev/null
each joined pont rive
receive rive 5CG0000007
for name in pont lille metz; do wait_for 60 "$name has the event" holds $name rive 2; done
wait_for 60 "pont has all connections" field_is pont nodes 5
assert_json '.shown == 0 and .not_shown == 0' trac pont scope own --json
says "trac join --remove pont" trac pont join --remove rive
exits 0 trac rive join --remove pont
assert_json '.shown == 2' trac pont scope own --json
wait_for 60 "they are disconnected" json_matches 'all(.peers[], .dials[]; .member != "rive")' \
	trac pont peers --json

say "a revoked peer is forgotten"
retire lac
wait_for 60 "lac learns it from pont" field_is lac revoked true
wait_for 60 "pont has dropped lac" json_matches 'all(.peers[], .dials[]; .member != "lac")' \
	trac pont peers --json
refused 77 revoked trac pont join --peer lac
exits 0 trac pont join --remove lac
check_all
