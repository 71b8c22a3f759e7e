#!/usr/bin/env bash
# A thief publishes to a hub while the authority, which is cut off, approves the new keys. The hub
# and the restored workshop discard those entries, and the hub cosigns the workshop's log again.
# area: keys
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/keys/keys.bash


may_be_apart || exit 0
is_cosigned() { prints "alpha: cosigned by 1 hub" trac "$1" show --detail "$2"; }
make_authority
start_hubs lille
make_node workshop alpha --peer "$(trac lille join)"
start alpha
publishes alpha SERIAL0001
back_up alpha
steal alpha
start thief
wait_for 20 "the thief is connected" field_is thief nodes 2
restore alpha
start alpha
wait_for 20 "alpha requests new keys" trac alpha member rotate -o "$WORK/rotation"
receive alpha SERIAL0002

say "the hub and the workshop get an entry that the authority lacks"
stop authority
start authority unshare -rn
receive thief STOLEN0001
wait_for 20 "alpha has the entry" field_is alpha published_size 2
wait_for 20 "the hub has cosigned it" is_cosigned lille STOLEN0001
assert_json '.from == 1' trac authority member rotate --yes "$WORK/rotation" --stolen --json
stop authority
start authority

wait_for 20 "alpha publishes what waited" shows lille SERIAL0002
publishes alpha SERIAL0003
wait_for 20 "the hub cosigns again" is_cosigned lille SERIAL0003
for node in authority lille alpha; do
	exits 1 trac $node show STOLEN0001
	wait_for 20 "$node has the workshop's events" field_is $node entries 3
	assert_json '.forks == []' trac $node evidence --json
	assert_json '.alerts | all(test("backup|sealed"))' trac $node status --json
done
assert_json '.figures[0].numerator == 3' trac lille indicators I01 --json
check_all
