# shellcheck shell=bash
# A certificate for a lot, which has the devices of all lots of that name.
# releases: 1.2.0
. tests/net/device/network.bash

network alpha beta
trac alpha record --quiet donation_announced donor_type=company donor=$DONOR count=1 lot=MAIRIE-7
tell alpha 5CG1000AAA 02 received donor_type=company device_type=laptop lot=MAIRIE-7
tell beta 5CG7777BBB 02 received donor_type=company device_type=laptop lot=MAIRIE-7 \
	donor=$OTHER_DONOR
settle
assert_json '.devices == 2' trac hub certificate --lot MAIRIE-7 --donor $DONOR -o "$WORK/old" --json
stop_all
rm -r "$WORK"/{authority,hub,alpha,beta}{,.fence}
