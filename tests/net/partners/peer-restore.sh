#!/usr/bin/env bash
# A workshop that is restored on a new machine signs no second history, whether its newest events
# are only at the servers or only at its peer.
# area: partners
# cost: waiting
. "$(dirname "$0")/../begin.bash"
. tests/net/partners/peers.bash

back_up() {
	rm -rf "$WORK/backup" "$WORK/keys"
	cp -r "$WORK/$1/keys" "$WORK/keys"
	trac "$1" backup "$WORK/backup" --quiet
}
# restore NAME SERIAL: restores a stopped node without its high-water mark, and records an event
restore() {
	rm -r "${WORK:?}/$1" "$WORK/$1.fence"
	trac "$1" restore --from "$WORK/backup" --keys "$WORK/keys" --quiet
	start "$1"
	receive "$1" "$2"
}
# stays_in_quarantine NAME NODES: once that many nodes are connected, no passing of time may
# end the quarantine
stays_in_quarantine() {
	stop "$1"
	start "$1" env LATE_X=20 "LD_PRELOAD=$LATE"
	wait_for 60 "$1 is connected" field_is "$1" nodes "$2"
	sleep 4 # more than twice the longest delay of a quarantine, on that clock
	assert_json '.quarantine and .waiting == 1' trac "$1" status --json
	stop "$1"
	start "$1"
}

late_clock || exit 0
make_region
make_peers lac
receive lac 5CG0000001
receive pont PF00000001
wait_for 60 "pont has the event" holds pont lac 1
wait_for 60 "lac has the event" holds lac pont 1

say "the peer lacks the newest event, and is the only node in the settings"
trac lac config set peers "$(trac pont join)" >/dev/null
back_up lac
stop pont
receive lac 5CG0000002
wait_for 60 "the hubs have it" field_is lac at_two_hubs 2
each stop lac "${servers[@]}"
start pont
restore lac 5CG0000003
stays_in_quarantine lac 1
each start "${servers[@]}"
for name in pont lille metz; do wait_for 60 "$name has one history" holds $name lac 3; done

say "only the peer has the newest event of the workshop that listens"
back_up pont
each stop "${servers[@]}"
receive pont PF00000002
wait_for 60 "lac has it" holds lac pont 2
each stop lac pont
each start "${servers[@]}"
restore pont PF00000003
stays_in_quarantine pont 3
wait_for 20 "the hubs lack the event that waits" prints '^lille .* behind by 1 entry' trac pont peers
prints_words "lac that workshop has not connected" trac pont peers || fail "$(trac pont peers)"
start lac
for name in lac lille metz; do wait_for 60 "$name has one history" holds $name pont 3; done
for name in lac pont lille; do assert_json '.forks == []' trac $name status --json; done
check_all
