# shellcheck shell=bash
# A certified device. The wipe of its new disk was given the number of its old disk.
# releases: 1.4.0
. tests/net/device/network.bash

pc=5CG1000AA1
network lac
arrive lac $pc 02
tell lac $pc 02 identified device_type=laptop medium=WD0000001:hdd
tell lac $pc 03 upgraded component=disk before_bytes=500GB after_bytes=256GB part=new
trac lac record wiped $pc date=2026-03-04 technique=overwrite tool=nwipe verification=full \
	result=success
settle
assert_json '.erased == 1' certificate lac $pc
