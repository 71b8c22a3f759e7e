#!/usr/bin/env bash
# Nodes of 1.0.0 take part in disputes, and trac reassess lists what they had counted as erased.
# area: device
# cost: light
# releases: 1.0.0
set -euo pipefail
cd "$(dirname "$0")/../../.."
# shellcheck source=tests/net/lib.sh
. tests/net/lib.sh
# shellcheck source=tests/net/device/network.bash
. tests/net/device/network.bash
need_released
old=${release[1.0.0]}
network beta
BIN=$old make_node workshop alpha --commune 31555
BIN=$old start alpha
old_data_is() { BIN=$old json_matches ".devices[0].data == \"$2\"" trac alpha show "$1" --json; }

say "1.0.0 counts the wipes of a stranger"
for s in 5CG8301AAA 5CG8302AAA 5CG8303AAA; do
	BIN=$old arrive alpha $s 02
	BIN=$old wipe alpha $s 03 failure
done
BIN=$old arrive alpha 5CG8304AAA 02
BIN=$old wipe alpha 5CG8304AAA 03 success
wipe beta 5CG8301AAA 05 success
destroy beta WD5CG8302AAA 05
wait_for 30 "alpha counts the wipe" old_data_is 5CG8301AAA erased
wait_for 30 "alpha counts the destruction" old_data_is 5CG8302AAA destroyed
wait_for 30 "the hub has the events" knows_all hub alpha beta
data_is hub 5CG8301AAA failed
data_is hub 5CG8302AAA failed

say "both versions agree on a confirmed shipment"
arrive beta 5CG8305AAA 02
BIN=$old tell alpha 5CG8305AAA 05 received origin=network
BIN=$old wipe alpha 5CG8305AAA 06 success
wait_for 30 "beta is told" json_matches 'any(.disputes[]; .can_confirm)' trac beta disputes --json
trac beta disputes --confirm 5CG8305AAA >/dev/null
is_transferred='.devices | length == 1 and .[0].holder == "alpha" and .[0].data == "erased"
	and any(.[0].events[]; .kind == "transfer_sent") and all(.[0].events[]; .notes == [])'
BIN=$old wait_for 30 "alpha reads a transfer" json_matches "$is_transferred" \
	trac alpha show 5CG8305AAA --json
assert_json "$is_transferred" trac beta show 5CG8305AAA --json

say "after the upgrade"
BIN=$old exits 0 trac alpha indicators
stop alpha
start alpha
WORKSHOPS+=(alpha)
settle
wait_for 30 "the reminder" prints "run trac reassess" trac alpha status --json
assert_json '[.devices[] | [.device, .cause]] | sort
	== [["5CG8301AAA", "not_keeper"], ["5CG8302AAA", "not_keeper"]]' trac alpha reassess --json
check_all
