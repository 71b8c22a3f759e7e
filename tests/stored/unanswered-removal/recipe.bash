# shellcheck shell=bash
# A certified device whose removal of a disk does not say which disk came out.
# releases: 1.5.0
. tests/net/device/network.bash

network lac
arrive lac 5CG9000AA9 02
trac lac record wiped 5CG9000AA9 date=2026-03-03 medium.serial=WD90OLD77
tell lac 5CG9000AA9 04 medium_removed destination=to_stock medium=:other
settle
assert_json '.erased == 1' certificate lac 5CG9000AA9
