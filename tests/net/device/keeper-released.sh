#!/usr/bin/env bash
# trac reassess lists the devices that 1.0.0 counted as erased by a stranger's events.
# area: device
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/device/network.bash

open_stored stranger-wipes 1.0.0
start_network alpha beta
settle
data_is hub 5CG8301AAA failed
data_is hub 5CG8302AAA failed
wait_for 30 "the reminder" prints "run trac reassess" trac alpha status --json
assert_json '[.devices[] | [.device, .cause]] | sort
	== [["5CG8301AAA", "not_keeper"], ["5CG8302AAA", "not_keeper"]]' trac alpha reassess --json
check_all
