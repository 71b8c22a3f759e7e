#!/usr/bin/env bash
# A workshop of version 1.2.0 connects to a peer of this version, and neither is harmed. The old one
# signs only for servers, but receives the log of a partner.
# area: partners
# cost: light
# releases: 1.2.0
set -euo pipefail
cd "$(dirname "$0")/../../.."
# shellcheck source=tests/net/lib.sh
. tests/net/lib.sh
# shellcheck source=tests/net/partners/peers.bash
. tests/net/partners/peers.bash

need_released
make_region
stop lac
BIN=${release[1.2.0]} start lac
make_peers lac
ship lac pont 5CG0000001
wait_for 60 "pont shows the shipment" shows_shipment pont 5CG0000001

each stop "${servers[@]}"
wait_for 60 "lac has only its peer" field_is lac nodes 1
receive lac 5CG0000002
ship pont lac PF00000003
wait_for 60 "lac shows the shipment" shows_shipment lac PF00000003
wait_for 20 "lac reports what it holds" json_matches '.peers[].behind == 0' trac pont peers --json
each start "${servers[@]}"
for name in pont lille metz; do wait_for 60 "$name has the log of lac" holds $name lac 3; done
for name in lac pont; do
	assert_json 'all(.peers[]; .faults == 0)' trac $name peers --json
	assert_json '.alerts == [] and .forks == []' trac $name status --json
done
check_all
