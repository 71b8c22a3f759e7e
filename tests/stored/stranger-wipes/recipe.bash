# shellcheck shell=bash
# The workshop alpha counts two devices as erased by the events of a member that never had them.
# releases: 1.0.0
. tests/net/device/network.bash

network alpha beta
for serial in 5CG8301AAA 5CG8302AAA 5CG8303AAA; do
	arrive alpha $serial 02
	wipe alpha $serial 03 failure
done
arrive alpha 5CG8304AAA 02
wipe alpha 5CG8304AAA 03 success
wipe beta 5CG8301AAA 05 success
destroy beta WD5CG8302AAA 05
counts() { json_matches ".devices[0].data == \"$2\"" trac alpha show "$1" --json; }
wait_for 30 "alpha counts the wipe" counts 5CG8301AAA erased
wait_for 30 "alpha counts the destruction" counts 5CG8302AAA destroyed
exits 0 trac alpha indicators
