# shellcheck shell=bash
# Two certified devices whose disks were changed, one before its wipe and one after it.
# releases: 1.4.0
. tests/net/device/network.bash

WIPE=(medium.type=other technique=overwrite tool=nwipe verification=full result=success)
FIT=(component=disk before_bytes=500GB after_bytes=256GB part=new)

network lac
for serial in 5CG1000AA1 5CG2000BB2 5CG3000CC3; do arrive lac $serial 02; done
tell lac 5CG1000AA1 03 upgraded "${FIT[@]}"
tell lac 5CG1000AA1 04 data_erased "${WIPE[@]}"
tell lac 5CG2000BB2 03 data_erased "${WIPE[@]}"
tell lac 5CG2000BB2 04 upgraded "${FIT[@]}"
settle
assert_json '.erased == 2' certificate lac 5CG1000AA1 5CG2000BB2
