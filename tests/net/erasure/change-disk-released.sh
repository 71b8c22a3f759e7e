#!/usr/bin/env bash
# trac reassess finds the certificates that 1.4.0 got wrong, and one answer repairs a true one.
# area: erasure
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/device/network.bash

open_stored changed-disks 1.4.0
start_network lac
exits 0 trac lac verify "$WORK"/proof/*.pdf
assert_json '[.devices[] | [.device, .cause, (.certificates | length)]]
	== [["5CG1000AA1", "ambiguous_disk", 1]]' trac lac reassess --json
trac lac edit lac/4 medium.original=yes
assert_json '.devices == []' trac lac reassess --json
data_is lac 5CG1000AA1 erased
