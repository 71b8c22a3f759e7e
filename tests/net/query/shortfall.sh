#!/usr/bin/env bash
# Hubs that are unreachable, busy, or asked for too much cause three different messages.
# area: query
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/query/donor.bash
confirming not_arrived
need_built liar/tracd
LIAR=$(cd "$BUILD/liar" && pwd)

# restart_hubs LIE: see tests/lib/liar.c.
restart_hubs() {
	local hub
	for hub in lille metz; do stop $hub; done
	wait_for 30 "alpha has lost both hubs" field_is alpha links 0
	for hub in lille metz; do LIE=$1 BIN=$LIAR start $hub; done
	wait_for 30 "alpha reaches both hubs" asks_both alpha
}
certificate() { trac alpha certificate --donor $DONOR --name Donor -o "$WORK" "$@"; }

make_network alpha
record_devices alpha 5CG 3
replicated alpha

restart_hubs busy
refused 69 "hubs are busy" certificate
refused 69 "hubs are busy" trac alpha indicators
assert_json '.only_here' certificate --here --json

restart_hubs large
refused 75 "too many events for the hubs" certificate
refused 75 "too large for a hub" trac alpha indicators

restart_hubs none
certify alpha 3
trac alpha indicators >/dev/null

for hub in lille metz; do stop $hub; done
refused 69 "no hub answers" certificate
refused 69 "no hub supplied" trac alpha indicators
