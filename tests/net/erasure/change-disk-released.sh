#!/usr/bin/env bash
# trac reassess finds the certificates that 1.4.0 got wrong, and one answer repairs a true one.
# A hub of 1.4.0 does not credit the shredding of an old disk to the fitted one.
# area: erasure
# cost: light
# releases: 1.4.0
set -euo pipefail
cd "$(dirname "$0")/../../.."
# shellcheck source=tests/net/lib.sh
. tests/net/lib.sh
# shellcheck source=tests/net/device/network.bash
. tests/net/device/network.bash
need_released
WIPE=(medium.type=other technique=overwrite tool=nwipe verification=full result=success)
FIT=(component=disk before_bytes=500GB after_bytes=256GB part=new)

BIN=${release[1.4.0]}
network lac
for serial in 5CG1000AA1 5CG2000BB2 5CG3000CC3; do arrive lac $serial 02; done
tell lac 5CG1000AA1 03 upgraded "${FIT[@]}"
tell lac 5CG1000AA1 04 data_erased "${WIPE[@]}"
tell lac 5CG2000BB2 03 data_erased "${WIPE[@]}"
tell lac 5CG2000BB2 04 upgraded "${FIT[@]}"
settle
assert_json '.erased == 2' certificate lac 5CG1000AA1 5CG2000BB2
stop lac
BIN=$TODAY
start lac
exits 0 trac lac verify "$WORK"/proof/*.pdf
assert_json '[.devices[] | [.device, .cause, (.certificates | length)]]
	== [["5CG1000AA1", "ambiguous_disk", 1]]' trac lac reassess --json
trac lac edit lac/4 medium.original=yes
assert_json '.devices == []' trac lac reassess --json
data_is lac 5CG1000AA1 erased

trac lac record disk_changed 5CG3000CC3 destination=to_destruction part=used
trac lac record disk_destroyed 5CG3000CC3 disk=original method=shredding result=success
settle
BIN=${release[1.4.0]} data_is hub 5CG3000CC3 to_erase
trac lac record wiped 5CG3000CC3 disk=fitted "${WIPE[@]}"
settle
BIN=${release[1.4.0]} data_is hub 5CG3000CC3 erased
data_is lac 5CG3000CC3 erased
