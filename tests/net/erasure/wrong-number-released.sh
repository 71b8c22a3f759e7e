#!/usr/bin/env bash
# The upgrade steps find a wipe to which 1.4.0 has added the number of the wrong disk.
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
pc=5CG1000AA1

BIN=${release[1.4.0]}
network lac
arrive lac $pc 02
tell lac $pc 02 identified device_type=laptop medium=WD0000001:hdd
tell lac $pc 03 upgraded component=disk before_bytes=500GB after_bytes=256GB part=new
trac lac record wiped $pc date=2026-03-04 technique=overwrite tool=nwipe verification=full \
	result=success
settle
assert_json '.erased == 1' certificate lac $pc
stop lac
BIN=$TODAY
start lac
assert_json '.devices == []' trac lac reassess --json

say "the search of doc/UPGRADING.md lists the device, and its history shows the number"
pattern=$(sed -n "s/.*trac export events --as csv | grep -E '\(.*\)'$/\1/p" doc/UPGRADING.md)
changes=$(trac lac export events --as csv | grep -E "${pattern:?}" | cut -d , -f 4)
[ "$changes" = "\"$pc\"" ] || fail "the search lists: $changes"
prints 'data erased: medium: WD0000001' trac lac show --detail $pc || fail "no number is shown"

say "without the number, the wipe no longer supports the certificate"
exits 0 trac lac edit lac/3 medium.serial=
assert_json "[.devices[] | [.device, (.certificates | length)]] == [[\"$pc\", 1]]" \
	trac lac reassess --json
