# shellcheck shell=bash
# The log of lac has two histories, one at the authority and one at the hub. Neither server knows
# that yet, and the revocation of lac names no final version.
# releases: 1.4.0
. tests/net/device/network.bash

network lac
arrive lac 5CG1000000 02
settle
stop lac
stop authority
mkdir "$WORK/image"
cp -a "$WORK"/lac{,.fence} "$WORK/image"
start lac
arrive lac 5CG1000001 02
wait_for 60 "the hub has the first history" knows_all hub lac
stop_all
rm -r "$WORK"/lac{,.fence}
mv "$WORK"/image/* "$WORK"
start authority
start lac
for serial in 5CG1000002 5CG1000003; do arrive lac $serial 02; done
wait_for 90 "the authority has the second history" knows_all authority lac
stop lac
exits 0 trac authority member revoke lac --reason misbehaved
