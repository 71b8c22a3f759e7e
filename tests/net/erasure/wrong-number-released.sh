#!/usr/bin/env bash
# The upgrade steps find a wipe to which 1.4.0 has added the number of the wrong disk.
# area: erasure
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/device/network.bash
pc=5CG1000AA1

open_stored wrong-disk-number 1.4.0
start_network lac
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
